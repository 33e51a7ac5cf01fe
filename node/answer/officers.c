#include "node/answer/officers.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/digest.h"
#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/answer/hosting.h"
#include "node/answer/motions.h"
#include "node/answer/remarks.h"
#include "node/base64.h"
#include "node/motion/description.h"
#include "node/officer/draft.h"
#include "node/answer/powers.h"
#include "node/officer/roster.h"

/* A vote or proposal whose assertion has been verified. */
struct act {
	struct node_officer_draft draft;
	const struct catalog_member *member;
	struct catalog_hash subject;
};

int node_officers_roster(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	return node_officer_roster_answer(options->store,
					  catalog_charter_federation(options->charter),
					  options->member != NULL ? options->member->name : "",
					  request, ret_answer, ret_error);
}

int node_officers_draft(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct node_officer_draft draft = {NULL, options->charter, ret_error};
	struct catalog_amendment amendment;
	struct catalog_buffer body = {0};
	int r = node_answer_begin(options, &draft.txn, "officer-draft", ret_error);

	if (r != 0)
		return r;
	r = node_officer_draft_write(&draft, catalog_value_get(request, "changes"), &body);
	if (r == 0)
		r = catalog_amendment_decode_body(catalog_buffer_span(&body), &amendment);
	if (r == 0) {
		struct catalog_value *answer = catalog_map_new();

		catalog_map_hash(&answer, "id", &amendment.hash);
		catalog_map_value(&answer, "amendment",
				  node_base64_value(catalog_buffer_span(&body)));
		node_remarks_add_marks(&answer, catalog_value_get(request, "changes"),
				       amendment.body);
		r = node_description_add(&answer, draft.txn, draft.charter, &amendment, SIZE_MAX);
		if (r == 0)
			r = catalog_map_close(&answer, ret_answer);
		catalog_value_free(answer);
	}
	catalog_store_end(draft.txn);
	catalog_buffer_close(&body);
	return r == 0 || r == -EPERM ? r : node_answer_failed(ret_error, r, "officer-draft");
}

/* Returns 1 if this is the subject and the officer may vote for it, or 0 for another motion. */
static int check_motion(void *arg, const struct catalog_motion *motion)
{
	const struct act *act = arg;
	const struct node_officer_draft *draft = &act->draft;
	enum catalog_motion_vote vote;
	int64_t time_s;
	int r;

	if (!catalog_hash_equal(&motion->id, &act->subject))
		return 0;
	if (catalog_motion_state(draft->charter, motion, time(NULL)) != CATALOG_MOTION_OPEN)
		return node_error_refuse(draft->error, "motion-closed", "the motion is not open");
	r = catalog_motion_find_vote(draft->txn, draft->charter, motion, act->member->index, &vote,
				     &time_s);
	if (r == 0 && vote == CATALOG_MOTION_VOTED)
		return node_error_refuse(draft->error, "already-voted", "%s has already voted",
					 act->member->name);
	if (r == 0)
		r = node_officer_draft_check(draft, motion->body, motion);
	return r == 0 ? 1 : r;
}

static int check_proposal(const struct act *act, const struct catalog_value *amendment)
{
	const struct node_officer_draft *draft = &act->draft;
	struct catalog_buffer body = {0};
	struct catalog_hash id;
	unsigned place;
	int r = node_base64_read(amendment, &body);

	catalog_hash_of(body.bytes, body.len, &id);
	if (r != 0 || !catalog_hash_equal(&id, &act->subject))
		r = node_error_refuse(draft->error, "assertion-invalid",
				      "the passkey signed another amendment");
	if (r == 0)
		r = node_officer_draft_check(draft, catalog_buffer_span(&body), NULL);
	catalog_buffer_close(&body);
	/* The cut-off of a draft was the end of the log. */
	if (r == -EPERM && node_error_is(draft->error, "reserved-cut-off"))
		return node_error_refuse(draft->error, "stale-draft",
					 "the member's log has changed; prepare the draft again");
	if (r == 0)
		r = catalog_motion_place(draft->txn, draft->charter, act->member->index, time(NULL),
					 &place);
	if (r == -ENOSPC)
		return node_error_refuse(draft->error, "too-many-motions", "%d motions are open",
					 CATALOG_MOTION_PLACES);
	return r;
}

static int check_act(const struct node_control_options *options,
		     const struct catalog_value *request, bool is_vote, struct node_error *error)
{
	struct act act = {.draft = {NULL, options->charter, error}, .member = options->member};
	int r;

	if (act.member == NULL || !catalog_motion_is_voter(options->charter, act.member))
		return node_error_refuse(error, "not-voter", "this node has no council key");
	if (catalog_hash_from_hex(catalog_value_get_text(request, "subject"), &act.subject) != 0)
		return node_error_set(error, -EINVAL, "subject must have 64 hexadecimal digits");
	r = node_answer_begin(options, &act.draft.txn, "officer-act", error);
	if (r != 0)
		return r;
	r = catalog_motion_walk(act.draft.txn, options->charter, time(NULL), check_motion, &act);
	if (r >= 0 && !is_vote)
		r = check_proposal(&act, catalog_value_get(request, "amendment"));
	else if (r == 0)
		r = node_error_refuse(error, "motion-closed", "there is no such motion");
	catalog_store_end(act.draft.txn);
	if (r >= 0)
		return 0;
	return r == -EPERM ? r : node_answer_failed(error, r, "officer-act");
}

/* The subject of the assertion is the hash of the list. */
static int host_list(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *error)
{
	const char *list = catalog_value_get_text(request, "list");
	struct catalog_value *officer = NULL;
	char hex[CATALOG_HASH_HEX_BYTES];
	int r = node_officers_roster(options, request, &officer, error);

	catalog_value_free(officer);
	catalog_digest(list, strlen(list), hex);
	if (r == 0 && strcmp(hex, catalog_value_get_text(request, "subject")) != 0)
		r = node_error_refuse(error, "assertion-invalid",
				      "the passkey signed another list");
	return r != 0 ? r : node_hosting_add_list(options, list, ret_answer, error);
}

/* Only the writer amends the charter, so it cannot change between the check and the signature. */
int node_officers_act(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	const char *action = catalog_value_get_text(request, "action");
	bool is_vote = strcmp(action, "vote") == 0, is_host = strcmp(action, "host") == 0;
	bool is_clear = strcmp(action, "clear") == 0,
	     is_remark = is_clear || strcmp(action, "object") == 0;
	const char *subject = catalog_value_get_text(request, "subject");
	struct catalog_value *officer = NULL, *inner;
	int r;

	if (node_powers_has(action)) {
		r = node_officers_roster(options, request, &officer, ret_error);
		catalog_value_free(officer);
		return r != 0 ? r : node_powers_act(options, request, ret_answer, ret_error);
	}
	if (!is_vote && !is_host && !is_remark && strcmp(action, "propose") != 0)
		return node_error_set(ret_error, -EINVAL, "unknown action \"%s\"", action);
	if (is_host && catalog_value_get(request, "list") != NULL)
		return host_list(options, request, ret_answer, ret_error);
	if (is_host && strlen(subject) > CATALOG_MEMBER_NAME_BYTES_MAX)
		return node_error_set(ret_error, -EINVAL, "the member name is too long");
	r = node_officers_roster(options, request, &officer, ret_error);
	catalog_value_free(officer);
	if (r != 0 ||
	    (!is_host && !is_remark && (r = check_act(options, request, is_vote, ret_error)) != 0))
		return r;
	inner = catalog_map_new();
	catalog_map_text(&inner, "officer", catalog_value_get_text(request, "officer"));
	catalog_map_text(&inner, "amendment", catalog_value_get_text(request, "amendment"));
	catalog_map_optional(&inner, "note",
			     is_clear ? NULL : catalog_value_get_text(request, "note"));
	catalog_map_text(&inner, "marks", catalog_value_get_text(request, "marks"));
	catalog_map_text(&inner, is_host ? "member" : "id", subject);
	if (inner == NULL)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	else if (is_host)
		r = node_hosting_add(options, inner, ret_answer, ret_error);
	else if (is_remark)
		r = node_motions_remark(options, inner, ret_answer, ret_error);
	else if (is_vote)
		r = node_motions_vote(options, inner, ret_answer, ret_error);
	else
		r = node_motions_propose(options, inner, ret_answer, ret_error);
	catalog_value_free(inner);
	return r;
}
