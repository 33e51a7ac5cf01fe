#include "tools/editor/api/drafting.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/answer/custody.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/api/listings_report.h"
#include "tools/editor/draft/allowance.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/review/approval.h"
#include "tools/editor/signing/custody.h"

constexpr unsigned PUBLISHING_WAIT_MS = 60'000;

/* Options of a draft: the hash of its token and subject, and that of its content when it was left
 * for an approver, who may change it. */
#define OWNER   "program_subject"
#define CONTENT "program_content"

#define TOKEN_ID "program_id"

static struct editor_drafts *drafts_of(const struct editor_api_draft *draft)
{
	return draft->request->editor->drafts;
}

static void hash_with_token(const struct editor_api_draft *draft, const char *text,
			    char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	const char *token = draft->request->user.program.id;
	const struct catalog_span parts[] = {{(const uint8_t *)token, strlen(token) + 1},
					     {(const uint8_t *)text, strlen(text)}};
	struct catalog_hash hash;

	catalog_hash_of_parts(parts, 2, &hash);
	catalog_hash_to_hex(&hash, ret_hex);
}

/* Set the options that name the draft's token.  content and signer may be NULL. */
static int mark(const struct editor_api_draft *draft, const char *content, const char *signer)
{
	struct catalog_value *options = catalog_map_new();
	char owner[CATALOG_HASH_HEX_BYTES];
	int r;

	hash_with_token(draft, draft->subject, owner);
	catalog_map_text(&options, OWNER, owner);
	catalog_map_text(&options, TOKEN_ID, draft->request->user.program.id);
	catalog_map_text(&options, "program",
			 draft->request->user.program.name); /* for the review */
	catalog_map_text(&options, CONTENT, content);
	catalog_map_text(&options, EDITOR_DRAFT_TOKEN, signer);
	r = options == nullptr ? -ENOMEM
			       : editor_drafts_update(drafts_of(draft), draft->id, nullptr, nullptr,
						      options, &draft->request->error);
	catalog_value_free(options);
	return r;
}

int editor_api_draft_may_publish(const struct editor_api_draft *draft, bool needs_key,
				 bool *ret_may)
{
	const struct editor *editor = draft->request->editor;
	struct editor_custody custody;
	int r = editor_custody_read(editor, editor->hosted, nullptr, &custody,
				    &draft->request->error);

	*ret_may = r == 0 && !editor->settings.needs_two_people &&
		   (editor->hosted[0] == '\0' || custody.is_kept || !needs_key);
	return r;
}

/* Whether an older draft would withdraw or restrict an unclear id.  If so, note both. */
static bool keeps(int *error, struct editor_api_draft *draft, const char *older)
{
	struct editor_plan *plan = nullptr;
	struct catalog_value *ids = nullptr;
	bool is_needed = false;

	if (editor_drafts_plan(drafts_of(draft), older, &plan, nullptr) == 0)
		ids = catalog_map_check(error, editor_api_listings_reduced(plan, false));
	for (size_t i = 0; i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, nullptr));

		if (!tools_idset_has(&draft->unclear, id))
			continue;
		is_needed = true;
		if (draft->kept_ids == nullptr)
			draft->kept_ids = catalog_map_check(error, catalog_value_new_list());
		if (*error != 0 || tools_idset_has(&draft->kept_set, id))
			continue;
		*error = tools_idset_add(&draft->kept_set, id);
		catalog_map_push(error, draft->kept_ids, catalog_value_new_string(id));
	}
	if (is_needed)
		memcpy(draft->kept, older, sizeof draft->kept);
	catalog_value_free(ids);
	editor_plan_close(plan);
	return is_needed || *error != 0;
}

static void discard(struct editor_request *request, const char *id)
{
	if (editor_drafts_discard(request->editor->drafts, id, nullptr) == 0)
		editor_gate_note(request, "discard", id, nullptr);
	/* Otherwise it is being signed, or the next request tries again. */
}

int editor_api_draft_discard_all(struct editor_request *request, const char *token_id)
{
	struct editor_draft *list = nullptr;
	size_t count = 0;
	int r = editor_drafts_list(request->editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list,
				   &count, &request->error);

	for (size_t i = 0; i < count; i++)
		if (catalog_value_has(list[i].options, TOKEN_ID, token_id))
			discard(request, list[i].id);
	editor_drafts_list_free(list, count);
	return r;
}

/* Discard the older drafts, except one with this content (NULL: none), whose id is returned. */
static int discard_older(struct editor_api_draft *draft, const char *content,
			 char ret_equal[EDITOR_DRAFT_ID_BYTES])
{
	char owner[CATALOG_HASH_HEX_BYTES];
	struct editor_draft *list = nullptr;
	size_t count = 0;
	int r = editor_drafts_list(drafts_of(draft), EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				   &draft->request->error);

	hash_with_token(draft, draft->subject, owner);
	for (size_t i = 0; i < count; i++) {
		const struct editor_draft *older = &list[i];

		if (!catalog_value_has(older->options, OWNER, owner) ||
		    strcmp(older->id, draft->id) == 0)
			continue;
		if (content != nullptr && catalog_value_has(older->options, CONTENT, content))
			memcpy(ret_equal, older->id, EDITOR_DRAFT_ID_BYTES);
		else if (!keeps(&r, draft, older->id))
			discard(draft->request, older->id);
	}
	editor_drafts_list_free(list, count);
	return r;
}

int editor_api_draft_replace(struct editor_api_draft *draft)
{
	return discard_older(draft, nullptr, (char[EDITOR_DRAFT_ID_BYTES]){});
}

static int approve(const struct editor_api_draft *draft, const char *digest)
{
	struct editor_request *request = draft->request;
	struct editor_review review = {.request = request};
	struct editor_approval approval = {
		.user = request->user.name,
		.client = request->peer,
		.is_approver = request->user.role == EDITOR_ROLE_APPROVER,
		.needs_two_people = request->editor->settings.needs_two_people,
		.digest = digest,
		.withdraws_missing = draft->withdraws_missing};
	int r = editor_drafts_get(drafts_of(draft), draft->id, &review.draft, &request->error);

	if (r == 0)
		r = editor_drafts_plan(drafts_of(draft), draft->id, &review.plan, &request->error);
	if (r == 0) {
		review.summary = editor_plan_summary(review.plan);
		/* The caller has left the withdrawals beyond the limit to a person. */
		approval.typed_number =
			editor_plan_withdrawals(review.summary, draft->withdraws_missing);
		r = editor_approval_start(
			&review, &approval,
			editor_plan_changes(review.summary, draft->withdraws_missing) > 0);
	}
	editor_plan_close(review.plan);
	editor_draft_close(&review.draft);
	return r;
}

static void note_failure(struct editor_api_draft *draft, const struct editor_draft *now)
{
	bool is_daily = strcmp(now->problem, NODE_CUSTODY_TOO_MANY_BATCHES) == 0;
	bool is_full = catalog_one_of_words(now->problem,
					    EDITOR_ALLOWANCE_LISTINGS " " EDITOR_ALLOWANCE_RECORDS);

	draft->is_over_a_limit = (is_daily || is_full) && !now->is_partial;
	draft->failure = is_daily ? 429 : is_full || now->state != EDITOR_DRAFT_FAILED ? 409 : 503;
	(void)node_error_set(&draft->request->error, -EIO, "%s", now->problem_text);
}

int editor_api_draft_publish(struct editor_api_draft *draft, const char *digest)
{
	struct editor_request *request = draft->request;
	struct editor_draft now = {};
	int r = editor_api_draft_replace(draft);

	if (r == 0)
		r = mark(draft, nullptr, request->user.program.name);
	if (r == 0)
		r = approve(draft, digest);
	if (r != 0)
		return r;
	draft->waits = true;
	(void)editor_publisher_progress(request->editor->host->publisher, draft->id,
					PUBLISHING_WAIT_MS,
					&(struct editor_progress){}); /* only waits */
	r = editor_drafts_get(drafts_of(draft), draft->id, &now, &request->error);
	if (r == 0 && now.state == EDITOR_DRAFT_PUBLISHED) {
		draft->waits = false;
		draft->is_published = true;
	} else if (r == 0 && now.state != EDITOR_DRAFT_PUBLISHING) {
		r = mark(draft, nullptr, nullptr); /* the next approval may be a person's */
		if (r == 0)
			note_failure(draft, &now);
	}
	editor_draft_close(&now);
	return r;
}

static int submit(const struct editor_api_draft *draft)
{
	struct editor_request *request = draft->request;
	struct editor_draft now = {};
	int r = editor_drafts_get(drafts_of(draft), draft->id, &now, &request->error);

	if (r == 0 && now.state != EDITOR_DRAFT_PREPARING) {
		r = editor_proposal_save(
			drafts_of(draft), draft->id, request->user.name, now.digest,
			(struct editor_proposal){.withdraws_missing = draft->withdraws_missing},
			&request->error);
		if (r == 0)
			r = editor_drafts_submit(drafts_of(draft), draft->id, request->user.name,
						 now.digest, &request->error);
		if (r == 0)
			editor_gate_note(request, "submit", draft->id, nullptr);
	}
	editor_draft_close(&now);
	return r;
}

int editor_api_draft_leave(struct editor_api_draft *draft, const char *content,
			   const struct catalog_value *still_public)
{
	char hash[CATALOG_HASH_HEX_BYTES], equal[EDITOR_DRAFT_ID_BYTES] = "";
	int r;

	hash_with_token(draft, content, hash);
	r = discard_older(draft, hash, equal);
	if (r == 0 && equal[0] != '\0') {
		editor_api_draft_close(draft);
		memcpy(draft->id, equal, sizeof draft->id);
	} else if (r == 0 && (r = mark(draft, hash, nullptr)) == 0 && (r = submit(draft)) == 0) {
		editor_notify_program_draft(draft->request->editor, draft->id, still_public);
	}
	draft->waits = r == 0;
	return r;
}

int editor_api_draft_respond(const struct editor_api_draft *draft, unsigned problem,
			     struct catalog_value *report)
{
	struct editor_request *request = draft->request;
	char url[sizeof request->editor->url + sizeof "/drafts/" + sizeof draft->id];
	const bool has_kept = draft->kept[0] != '\0', waits = draft->waits || has_kept;

	(void)snprintf(url, sizeof url, "%s/drafts/%s", request->editor->url,
		       has_kept ? draft->kept : draft->id); /* it fits */
	catalog_map_text(&report, "draft", waits ? url : nullptr);
	if (report == nullptr)
		return -ENOMEM;
	if (draft->failure != 0 || problem != 0)
		return editor_response_problem(
			request, draft->failure != 0 ? draft->failure : problem, report);
	return editor_response_json(request, waits ? 202 : 200, report);
}

void editor_api_draft_close(struct editor_api_draft *draft)
{
	/* After a failure, a person can still discard it. */
	if (draft->id[0] != '\0' && !draft->waits && !draft->is_published)
		(void)editor_drafts_discard(drafts_of(draft), draft->id, nullptr);
	draft->id[0] = '\0';
}
