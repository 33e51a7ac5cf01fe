#include "tools/editor/secretariat/module.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/vocabulary/fold.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/desk/list.h"
#include "tools/editor/desk/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/inbox/status.h"

#define PATH               "/" EDITOR_APPLICATION_PATH
#define FINGERPRINT_DIGITS 16

struct queue {
	struct editor_request *request;
	struct catalog_value *council;
	struct node_view *ready;             /* the list of those that can be proposed */
	struct editor_inbox_request stored;  /* the application in the path or the form */
	struct editor_application progress;  /* of the application that was read last */
	char digest[CATALOG_HASH_HEX_BYTES]; /* of the join request of the application in the path
					      */
};

static int read_progress(struct queue *queue, const struct editor_inbox_request *stored,
			 struct catalog_buffer *ret_join)
{
	return editor_application_read(queue->request, stored, queue->council, &queue->progress,
				       ret_join);
}

static int load(struct queue *queue, const char *id, struct catalog_buffer *ret_join)
{
	int r;

	editor_inbox_close(&queue->stored);
	r = editor_desk_read(queue->request, id, &queue->stored);
	return r != 0 ? r : read_progress(queue, &queue->stored, ret_join);
}

static int load_path(struct queue *queue)
{
	struct catalog_buffer join = {0};
	struct catalog_hash hash;
	int r = load(queue, queue->request->segment, &join);

	catalog_hash_of(join.bytes, join.len, &hash);
	catalog_hash_to_hex(&hash, queue->digest);
	catalog_buffer_close(&join);
	return r;
}

static int open_queue(struct editor_request *request, struct queue *ret_queue)
{
	int r = editor_officer_require(request, "applications");

	*ret_queue = (struct queue){.request = request};
	return r != 0 ? r
		      : editor_request_ask(request, tools_call_request("council"),
					   &ret_queue->council);
}

static bool is_taken(const struct editor_application *progress)
{
	return progress->stage < EDITOR_APPLICATION_DECLINED &&
	       (progress->is_name_taken || progress->key_owner != NULL);
}

static bool is_ready(const struct editor_application *progress)
{
	return progress->stage == EDITOR_APPLICATION_CONFIRMED && !is_taken(progress);
}

static void add_progress(const struct queue *queue, struct node_view *view,
			 const struct editor_inbox_request *stored)
{
	const struct catalog_member *owner = queue->progress.key_owner;

	editor_application_describe(queue->request, view, stored, &queue->progress);
	node_view_text(view, "id", stored->id);
	node_view_text(view, "state", editor_inbox_state_name(stored->state));
	node_view_flag(view, "taken", is_taken(&queue->progress));
	node_view_text(view, "key_owner", owner != NULL ? owner->title : "");
}

static int reject_stale(struct editor_request *request)
{
	return editor_desk_reject(request, 409, request->segment[0] != '\0' ? "step" : "ready",
				  NODE_WORDS("The status has changed since you opened this page."));
}

/* --- the list --------------------------------------------------------------------------------- */

static void describe(void *queue, struct node_view *view, const struct editor_inbox_request *stored)
{
	if (read_progress(queue, stored, NULL) == 0)
		add_progress(queue, view, stored);
}

static enum editor_desk_tab classify(void *arg, const struct editor_inbox_request *stored)
{
	struct queue *queue = arg;
	enum editor_application_stage stage;

	if (stored->kind != EDITOR_INBOX_APPLICATION)
		return EDITOR_DESK_NONE;
	if (read_progress(queue, stored, NULL) != 0)
		return EDITOR_DESK_OPEN; /* its page shows the error */
	stage = queue->progress.stage;
	if (stage == EDITOR_APPLICATION_DECLINED || stage == EDITOR_APPLICATION_ADMITTED)
		return EDITOR_DESK_DONE;
	if (is_ready(&queue->progress) && queue->ready != NULL) {
		add_progress(queue, node_view_map(queue->ready, NULL), stored);
		return EDITOR_DESK_NONE;
	}
	return stored->state == EDITOR_INBOX_ASKED || stage == EDITOR_APPLICATION_PROPOSED ||
			       (stage == EDITOR_APPLICATION_OFFERED && !is_taken(&queue->progress))
		       ? EDITOR_DESK_ASKED
		       : EDITOR_DESK_OPEN;
}

static int add_list(struct queue *queue, struct node_view *view, size_t count_max)
{
	node_view_flag(view, "incomplete", editor_offer_import(queue->request) != 0);
	return editor_desk_list_fill(queue->request,
				     &(struct editor_desk_filter){classify, describe, queue}, view,
				     count_max);
}

static int show_list(struct queue *queue)
{
	struct editor_request *request = queue->request;
	int r;

	queue->ready = node_view_list(request->view, "ready");
	r = add_list(queue, request->view, 0);
	return r != 0 ? r
		      : editor_response_page(request, "secretariat-list",
					     NODE_WORDS("Applications"));
}

void editor_secretariat_add(struct editor_request *request, size_t count_max)
{
	struct queue queue;

	if (open_queue(request, &queue) == 0) /* the inbox's section reports a failure */
		(void)add_list(&queue, node_view_map(request->view, "applications"), count_max);
	catalog_value_free(queue.council);
}

/* Preview one motion for the selected applications, or download their join requests. */
static int propose(struct queue *queue, bool is_download)
{
	struct catalog_value *changes = catalog_value_new_list();
	struct editor_request *request = queue->request;
	struct catalog_buffer joins = {0};
	const char *id;
	int r = 0;

	for (size_t i = 0;
	     r == 0 && (id = editor_fields_at(&request->form, "application", i)) != NULL; i++) {
		struct catalog_value *change =
			catalog_map_of("verb", catalog_value_new_string("admit"));
		size_t start = joins.len;

		r = load(queue, id, &joins);
		if (r == -ENOENT || (r == 0 && !is_ready(&queue->progress)))
			r = reject_stale(request);
		if (r == 0)
			catalog_map_text_n(&change, "request", (char *)joins.bytes + start,
					   joins.len - start);
		if (r == 0 && is_download)
			r = editor_gate_record_first(request, "application-download", id);
		catalog_map_push(&r, changes, change);
	}
	if (r == 0 && joins.len == 0)
		r = editor_desk_reject(request, 422, "ready", NODE_WORDS("Nothing was selected."));
	if (r == 0)
		r = is_download
			    ? editor_response_bytes(request, "text/plain; charset=utf-8",
						    "join-requests.txt",
						    catalog_buffer_span(&joins))
			    : editor_officer_preview(request, catalog_value_clone(changes), PATH);
	catalog_value_free(changes);
	catalog_buffer_close(&joins);
	return r;
}

/* The list may be older than an offer or a motion, which do not change the revision. */
static int delete_spam(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *field = editor_request_field(request, "all")[0] != '\0' ? "shown" : "request",
		   *key;

	for (size_t i = 0; (key = editor_fields_at(&request->form, field, i)) != NULL; i++) {
		char id[EDITOR_INBOX_ID_BYTES];

		snprintf(id, sizeof id, "%s", key); /* without the revision */
		if (load(queue, id, NULL) == 0 &&
		    (queue->progress.is_offered ||
		     queue->progress.stage == EDITOR_APPLICATION_PROPOSED))
			return reject_stale(request);
	}
	return editor_desk_delete(request);
}

/* --- one application -------------------------------------------------------------------------- */

/* Add the short name to offer: the officer's choice, or else the application's. */
static int add_offer(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *chosen = editor_request_query(request, "name");
	const char *name = chosen[0] != '\0' ? chosen : queue->progress.member.name;
	struct node_view *view = node_view_map(request->view, "offer");
	int r = editor_offer_check(request, queue->stored.id, name);

	node_view_text(view, "member", name);
	node_view_flag(view, "chosen_name", chosen[0] != '\0');
	node_view_text(view, "refusal", r == -EINVAL ? "invalid" : r == -EEXIST ? "taken" : "");
	if (r == 0 && queue->progress.stage == EDITOR_APPLICATION_RECEIVED)
		editor_officer_add_passkey(request, "host", name, NODE_WORDS("Offer hosting"));
	return r == -EINVAL || r == -EEXIST ? 0 : r;
}

static int show_application(struct queue *queue)
{
	const struct editor_inbox_application *fields = &queue->stored.application;
	struct editor_request *request = queue->request;
	struct node_view *view = request->view;
	int r = load_path(queue);

	if (r != 0)
		return r;
	add_progress(queue, view, &queue->stored);
	editor_desk_describe(request, &queue->stored);
	node_view_text(view, "applied_as",
		       strcmp(queue->stored.institution, queue->progress.member.title) != 0
			       ? queue->stored.institution
			       : "");
	node_view_text(view, "key", queue->progress.key.hex);
	node_view_text(view, "digest", queue->digest);
	node_view_text(view, "told", editor_request_field(request, "fingerprint"));
	node_view_flag(view, "is_confirmed", queue->progress.is_confirmed);
	node_view_text(view, "officer", fields->confirmed_by);
	editor_response_add_time(view, "date", NODE_VIEW_DATE, fields->confirmed_s);
	if (!queue->progress.is_offered && queue->progress.stage < EDITOR_APPLICATION_DECLINED)
		r = add_offer(queue);
	return r != 0 ? r
		      : editor_response_page(request, "secretariat-application",
					     NODE_WORDS("Application for membership"));
}

static int offer_hosting(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *name = editor_request_query(request, "name"), *id = queue->stored.id;
	struct catalog_member *member = &queue->progress.member;
	int r = editor_offer_check(request, id, name);

	if (queue->progress.stage != EDITOR_APPLICATION_RECEIVED || r == -EEXIST)
		return reject_stale(request);
	snprintf(member->name, sizeof member->name, "%s", name);
	if (r == 0)
		r = editor_officer_act(request, "host", name, NULL);
	if (r == 0)
		r = editor_offer_make(request, id, member);
	if (r != 0)
		return r == -ESTALE ? reject_stale(request) : r;
	editor_gate_note(request, "application-offer", NULL, id);
	return editor_response_redirect(request, NULL, PATH "/%s", id);
}

static int set_confirmed(void *arg, struct editor_inbox_request *stored)
{
	const struct queue *queue = arg;
	char detail[EDITOR_INBOX_ID_BYTES + CATALOG_HASH_HEX_BYTES];

	if (strcmp(stored->application.join, queue->stored.application.join) != 0)
		return -ESTALE;
	if (queue->progress.is_from_tenant)
		stored->application.join = "";
	stored->application.confirmed_key = queue->progress.key.hex;
	stored->application.confirmed_by = queue->request->user.name;
	stored->application.confirmed_s = (int64_t)time(NULL);
	snprintf(detail, sizeof detail, "%s %s", stored->id, queue->progress.key.fingerprint);
	return editor_gate_record_first(queue->request, "application-confirm", detail);
}

static int confirm(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *told = editor_request_field(request, "fingerprint"),
		   *key = queue->progress.key.hex;
	char digits[CATALOG_HASH_HEX_BYTES];
	bool fits;
	int r;

	if (queue->progress.stage != EDITOR_APPLICATION_REQUESTED ||
	    strcmp(editor_request_field(request, "digest"), queue->digest) != 0)
		return reject_stale(request);
	fits = catalog_fold_compact(told, strlen(told), digits, sizeof digits);
	if (fits && strlen(digits) < FINGERPRINT_DIGITS)
		return editor_desk_reject(request, 422, "fingerprint",
					  NODE_WORDS("Type all 16 characters of the fingerprint."));
	if (!fits || strncmp(digits, key, strlen(digits)) != 0)
		return editor_desk_reject(
			request, 422, "fingerprint",
			NODE_WORDS("This fingerprint does not match the request. Ask for it again. "
				   "If it still differs, do not admit this key."));
	r = editor_inbox_update(request->editor->dir, queue->stored.id, set_confirmed, queue, NULL);
	return r != 0 ? r : editor_response_redirect(request, NULL, PATH "/%s", queue->stored.id);
}

/* Returns 1 to show the page again. */
static int take_form(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *action = editor_request_field(request, "do");
	bool is_deletion = strcmp(action, "delete") == 0;
	int r;

	if (request->segment[0] == '\0')
		return is_deletion ? delete_spam(queue)
				   : propose(queue, strcmp(action, "download") == 0);
	r = load_path(queue);
	if (r != 0)
		return r;
	if (strcmp(action, "host") == 0)
		return offer_hosting(queue);
	if (strcmp(action, "confirm") == 0)
		return confirm(queue);
	/* Once there is a motion, the decision is the council's. */
	if (is_deletion)
		return queue->progress.stage == EDITOR_APPLICATION_PROPOSED
			       ? reject_stale(request)
			       : editor_desk_delete(request);
	return queue->progress.stage >= EDITOR_APPLICATION_PROPOSED &&
			       strcmp(editor_request_field(request, "reply"), "refused") == 0
		       ? reject_stale(request)
		       : editor_desk_reply(request);
}

static int handle(struct editor_request *request)
{
	struct queue queue;
	int r = open_queue(request, &queue);

	if (r != 0)
		return r;
	node_view_copy(request->view, queue.council, "is_voter");
	r = request->is_post ? take_form(&queue) : 1;
	if (r == 1)
		r = request->segment[0] == '\0' ? show_list(&queue) : show_application(&queue);
	editor_inbox_close(&queue.stored);
	catalog_value_free(queue.council);
	return r == -ENOENT ? editor_inbox_status_missing(request) : r;
}

static const struct editor_route routes[] = {
	{"GET", PATH, EDITOR_ROLE_EDITOR, 0, handle},
	{"POST", PATH, EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle},
	{"GET", PATH "/{id}", EDITOR_ROLE_EDITOR, 0, handle},
	{"POST", PATH "/{id}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle},
	{0},
};

const struct editor_module editor_secretariat_module = {routes, NULL, NULL};
