#include "tools/editor/review/module.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "node/http/page/assets/embedded.h"
#include "tools/editor/account/session.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/review/browser.h"
#include "tools/editor/review/choices.h"
#include "tools/editor/review/files.h"
#include "tools/editor/review/item.h"
#include "tools/editor/review/overview.h"
#include "tools/editor/review/result.h"
#include "tools/editor/review/trail.h"
#include "tools/editor/signing/custody.h"

#define WAIT_MS   1500 /* a draft that is published within this time needs no progress page */
#define REFRESH_S "2"

#define ROWS_FORM_BYTES  ((size_t)1000 * 1000)     /* a page of long ids, escaped */
#define BATCH_FORM_BYTES ((size_t)8 * 1000 * 1000) /* the largest bundle in base64, escaped */

static int go_to_draft(const struct editor_review *review)
{
	return editor_response_redirect(review->request, NULL, "/drafts/%s", review->draft.id);
}

/* --- pages -------------------------------------------------------------------------------- */

static int show_progress(struct editor_review *review)
{
	struct node_view *view = review->request->view;
	struct editor_progress progress;
	int r;

	if (review->draft.state != EDITOR_DRAFT_PUBLISHING)
		return go_to_draft(review);
	if (editor_browser_is_signing(review->request->editor->drafts, &review->draft))
		return editor_review_show_signing(review);
	if (!editor_publisher_progress(review->request->editor->host->publisher, review->draft.id,
				       0, &progress))
		progress = (struct editor_progress){.step = "finishing"};
	node_view_text(view, "step", progress.step);
	node_view_number(view, "done", (int64_t)progress.done);
	node_view_number(view, "total", (int64_t)progress.total);
	node_view_print(view, "percent", "%u",
			progress.total > 0 ? (unsigned)(100 * progress.done / progress.total) : 0);
	r = editor_response_header(review->request, "Refresh", REFRESH_S);
	return r != 0 ? r
		      : editor_response_page(review->request, "review-progress",
					     NODE_WORDS("Publishing"));
}

static int show_unfinished(struct editor_review *review)
{
	struct editor_request *request = review->request;

	if (review->draft.kind == EDITOR_DRAFT_UPLOAD)
		return editor_response_redirect(request, NULL, "/drafts/%s/columns",
						review->draft.id);
	if (review->draft.kind == EDITOR_DRAFT_HARVEST)
		return editor_response_redirect(request, NULL, "/drafts/%s/fetching",
						review->draft.id);
	if (review->draft.kind == EDITOR_DRAFT_FORM)
		return editor_response_redirect(request, NULL, "/drafts/%s/form", review->draft.id);
	return editor_response_page(request, "review-unfinished", NODE_WORDS("Draft"));
}

static int show_draft(struct editor_review *review)
{
	if (review->draft.state == EDITOR_DRAFT_PREPARING)
		return show_unfinished(review);
	if (review->draft.state == EDITOR_DRAFT_PUBLISHING)
		return editor_response_redirect(review->request, NULL, "/drafts/%s/progress",
						review->draft.id);
	if (review->draft.state == EDITOR_DRAFT_PUBLISHED)
		return editor_result_write(review);
	return editor_overview_write(review, "");
}

/* The outline of the map in a preview. */
static int get_world(struct editor_request *request)
{
	return editor_response_bytes(request, "image/svg+xml", NULL,
				     (struct catalog_span){(const uint8_t *)node_embedded_world,
							   strlen(node_embedded_world)});
}

/* --- actions ------------------------------------------------------------------------------ */

/* Show the review again, with the form as it was typed. */
static int show_mistake(struct editor_review *review, const char *mistake)
{
	if (review->plan == NULL || review->draft.state == EDITOR_DRAFT_PUBLISHED)
		return go_to_draft(review);
	review->request->status = 422;
	return editor_overview_write(review, mistake);
}

/* After a double click, or if somebody else was faster, the draft's page explains its state. */
static int show_refusal(struct editor_review *review, int code)
{
	if (code == -ESTALE)
		return editor_response_redirect(review->request, NULL, "/drafts/%s?seen=older",
						review->draft.id);
	return code == -EBUSY || code == -EROFS ? go_to_draft(review) : code;
}

/* A number as the page shows it, in any script and with any group separator; 0 if it is none. */
static uint64_t read_number(const char *typed)
{
	uint64_t number = 0;
	char text[32];

	(void)catalog_casefold_write(typed, text, sizeof text); /* "" if it is too long */
	for (const char *at = text; *at != '\0' && number <= EDITOR_PLAN_ITEMS_MAX; at++)
		if (*at >= '0' && *at <= '9')
			number = 10 * number + (uint64_t)(*at - '0');
		else if (strchr(" ,.'", *at) == NULL && (unsigned char)*at < 0x80)
			return 0;
	return number;
}

/* Pass an approved draft to the node or to the browser, whichever has the key. */
static int start(struct editor_review *review, struct editor_approval *approval, bool needs_key)
{
	struct editor *editor = review->request->editor;
	struct node_error *error = &review->request->error;
	const char *id = review->draft.id;
	struct catalog_value *batch = NULL, *details = NULL;
	struct editor_progress progress;
	struct editor_custody custody;
	int r = editor_custody_read(editor, editor->hosted, NULL, &custody, error);

	if (r == 0)
		r = editor_files_keep(review, approval);
	if (r != 0)
		return r;
	if (custody.is_kept)
		approval->first_details = details = editor_custody_first_details(review->request);
	if (editor->hosted[0] == '\0' || custody.is_kept) {
		r = editor_publisher_start(editor->host->publisher, editor->drafts, id, approval,
					   error);
		catalog_value_free(details);
		if (r == 0) /* only waits */
			(void)editor_publisher_progress(editor->host->publisher, id, WAIT_MS,
							&progress);
		return r;
	}
	r = editor_browser_start(editor->drafts, id, approval, error);
	if (r == 0 && !needs_key) /* this ends the draft */
		r = editor_browser_next(editor->drafts, id, approval->digest, &batch, error);
	catalog_value_free(batch);
	return r;
}

static int publish(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const struct editor_proposal choices = editor_overview_read_choices(request);
	struct editor_approval approval = {
		.user = request->user.name,
		.client = request->peer,
		.is_approver = request->user.role == EDITOR_ROLE_APPROVER,
		.needs_two_people = request->editor->settings.needs_two_people,
		.digest = editor_request_field(request, "digest"),
		.withdraws_missing = choices.withdraws_missing,
		.erases_older = choices.erases_older,
		.typed_number = read_number(editor_request_field(request, "number")),
	};
	bool needs_key = true;
	int r;

	if (editor_hosted_is_applicant(request))
		return go_to_draft(review);
	if (review->plan != NULL && strcmp(approval.digest, review->summary->digest) != 0 &&
	    editor_session_is_restricted(request)) /* the check below would concern another plan */
		return show_refusal(review, -ESTALE);
	if (editor_overview_delays_erasure(review, choices))
		return editor_response_error(
			request, 403, NODE_WORDS("You cannot publish this draft"),
			NODE_WORDS("Your account cannot erase for seven days after a reset or "
				   "succession. You can withdraw the datasets, and ask your host "
				   "to hide them."));
	if (review->plan != NULL && strcmp(approval.digest, review->summary->digest) == 0 &&
	    review->draft.state != EDITOR_DRAFT_PUBLISHED &&
	    editor_plan_signed(review->summary, approval.withdraws_missing,
			       approval.erases_older ||
				       review->draft.kind == EDITOR_DRAFT_PERSONAL_DATA) == 0) {
		if (!editor_draft_source_saves(review->summary))
			return show_mistake(review, "nothing");
		needs_key = false;
	}
	r = start(review, &approval, needs_key);
	if (r == -ERANGE || r == -ENODATA || r == -EDQUOT)
		return show_mistake(review, r == -ERANGE    ? "number"
					    : r == -ENODATA ? "file"
							    : "quota");
	if (r == -EPERM)
		return editor_response_error(
			request, 403, NODE_WORDS("You cannot publish this draft"),
			NODE_WORDS(
				"Two different people are required. You worked on this draft, so "
				"another approver must publish it."));
	if (r == -ENOTSUP)
		return editor_response_error(
			request, 409, NODE_WORDS("You cannot publish this draft"),
			NODE_WORDS("The missing datasets cannot be withdrawn, because the file may "
				   "be incomplete."));
	return r != 0 ? show_refusal(review, r) : go_to_draft(review);
}

static int submit(struct editor_review *review)
{
	struct editor_request *request = review->request;
	struct editor_drafts *drafts = request->editor->drafts;
	const char *digest = editor_request_field(request, "digest");
	int r = editor_proposal_save(drafts, review->draft.id, request->user.name, digest,
				     editor_overview_read_choices(request), &request->error);

	if (r == 0)
		r = editor_drafts_submit(drafts, review->draft.id, request->user.name, digest,
					 &request->error);
	if (r != 0)
		return show_refusal(review, r);
	if (review->draft.state != EDITOR_DRAFT_SUBMITTED ||
	    strcmp(review->draft.submitter, request->user.name) != 0)
		editor_notify_draft(request->editor, review->draft.id, request->user.name);
	editor_trail_note(review, "submit", editor_trail_file_name(&review->draft));
	return go_to_draft(review);
}

/* Return to the row of a choice, and warn if the page that posted it was outdated. */
static int go_to_row(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const struct editor_choice choice = editor_choices_read(request);
	bool is_outdated =
		strcmp(editor_request_field(request, "digest"), review->summary->digest) != 0;

	if (is_outdated)
		return show_refusal(review, -ESTALE);
	if (choice.verb[0] == '\0' || strcmp(choice.verb, "rename") == 0)
		return editor_response_redirect(request,
						NODE_WORDS("Your choices were saved in the draft."),
						"/drafts/%s", review->draft.id);
	return editor_response_redirect(
		request, NULL, "/drafts/%s?show=%s&page=%s&q=%s&open=%s#list-%s%s%s",
		review->draft.id, editor_request_field(request, "show"),
		editor_request_field(request, "page"), editor_request_field(request, "q"),
		choice.list, choice.list, choice.number[0] != '\0' ? "-" : "", choice.number);
}

/* If the posted choices change the draft, they are saved and shown for review, and next (may be
 * NULL) is not called. */
static int save_rows(struct editor_review *review, int (*next)(struct editor_review *review))
{
	const struct editor_fields *form = &review->request->form;
	bool has_choices = editor_fields_at(form, "choice", 0) != NULL ||
			   editor_fields_at(form, "row", 0) != NULL ||
			   editor_fields_at(form, "runs", 0) != NULL;
	int r = has_choices ? editor_choices_save(review) : -EALREADY;

	if (r == -EALREADY && next != NULL)
		return next(review);
	if (review->plan == NULL || (r != 0 && r != -EALREADY))
		return show_refusal(review, review->plan == NULL ? -ESTALE : r);
	if (r == 0)
		editor_trail_note(review, "edit", editor_trail_file_name(&review->draft));
	return go_to_row(review);
}

/* In the form of 0.4.0, Enter in any field pressed the same button.  It publishes only if a number
 * was typed. */
static bool is_confirmation(const struct editor_request *request)
{
	return request->user.role == EDITOR_ROLE_APPROVER &&
	       editor_request_field(request, "enter")[0] != '\0' &&
	       editor_request_field(request, "number")[0] != '\0';
}

static int send_back(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const char *comment = editor_request_field(request, "comment");
	int r;

	if (comment[strspn(comment, " \t\r\n")] == '\0')
		return show_mistake(review, "comment");
	r = editor_drafts_return(request->editor->drafts, review->draft.id, request->user.name,
				 comment, &request->error);
	if (r != 0)
		return show_refusal(review, r);
	editor_trail_note(review, "return", comment);
	return go_to_draft(review);
}

static int discard(struct editor_review *review)
{
	struct editor_request *request = review->request;
	int r;

	if (!editor_overview_may_discard(review))
		return editor_response_error(
			request, 403, NODE_WORDS("You cannot discard this draft"),
			NODE_WORDS("Only its authors and approvers can discard a draft."));
	r = editor_drafts_discard(request->editor->drafts, review->draft.id, &request->error);
	if (r != 0)
		return show_refusal(review, r);
	editor_trail_note(review, "discard", editor_trail_file_name(&review->draft));
	return editor_response_redirect(request, NODE_WORDS("The draft was discarded."), "/");
}

/* --- the table ---------------------------------------------------------------------------- */

#define HANDLER(name, function)                                                                    \
	static int name(struct editor_request *request)                                            \
	{                                                                                          \
		return editor_review_run(request, function);                                       \
	}
#define ROWS_HANDLER(name, next)                                                                   \
	static int name##_run(struct editor_review *review)                                        \
	{                                                                                          \
		return save_rows(review, next);                                                    \
	}                                                                                          \
	HANDLER(name, name##_run)
HANDLER(get_draft, show_draft)
HANDLER(get_changes, editor_item_write_changes)
HANDLER(get_preview, editor_item_write_preview)
HANDLER(get_attachment, editor_files_send)
HANDLER(get_progress, show_progress)
HANDLER(get_receipt, editor_result_send_receipt)
ROWS_HANDLER(post_rows, is_confirmation(review->request) ? publish : NULL)
ROWS_HANDLER(post_submit, submit)
HANDLER(post_discard, discard)
HANDLER(post_return, send_back)
ROWS_HANDLER(post_publish, publish)

#define EDITOR   EDITOR_ROLE_EDITOR
#define APPROVER EDITOR_ROLE_APPROVER

static const struct editor_route routes[] = {
	{"GET", "/drafts/{draft}", EDITOR, 0, get_draft},
	{"GET", "/drafts/{draft}/changes", EDITOR, 0, get_changes},
	{"GET", "/drafts/{draft}/preview", EDITOR, 0, get_preview},
	{"GET", "/drafts/{draft}/attachment", EDITOR, 0, get_attachment},
	{"GET", "/drafts/{draft}/progress", EDITOR, 0, get_progress},
	{"GET", "/drafts/{draft}/receipt", EDITOR, 0, get_receipt},
	{"GET", "/world.svg", EDITOR, 0, get_world},
	{"POST", "/drafts/{draft}/rows", EDITOR, ROWS_FORM_BYTES, post_rows},
	{"POST", "/drafts/{draft}/submit", EDITOR, ROWS_FORM_BYTES, post_submit},
	{"POST", "/drafts/{draft}/discard", EDITOR, EDITOR_BODY_FORM, post_discard},
	{"POST", "/drafts/{draft}/return", APPROVER, EDITOR_BODY_FORM, post_return},
	{"POST", "/drafts/{draft}/publish", APPROVER, ROWS_FORM_BYTES, post_publish},
	{"POST", "/drafts/{draft}/sign", APPROVER, EDITOR_BODY_FORM, editor_review_send_changes},
	{"POST", "/drafts/{draft}/stop", APPROVER, EDITOR_BODY_FORM, editor_review_stop_signing},
	{"POST", "/signing/batch", APPROVER, BATCH_FORM_BYTES, editor_review_receive_batch},
	{0},
};

static int on_publishing(void *arg, const struct editor_publish_event *event)
{
	struct editor *editor = arg;

	if (strcmp(event->what, "published") == 0) /* after a failure, the copies expire */
		(void)editor_pending_prune(editor->drafts, event->draft->id, NULL, NULL);
	return editor_trail_note_publishing(editor, event);
}

static int open_module(struct editor *editor, struct node_error *ret_error)
{
	struct editor_publisher *publisher = NULL;
	int r;

	if (editor->hosted[0] != '\0') {
		editor_browser_init(editor->drafts, on_publishing, editor);
		return 0;
	}
	r = editor_publisher_new(editor->drafts, on_publishing, editor, &publisher);
	editor->publisher = publisher;
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot start the publisher: %s",
				       strerror(-r));
}

static void close_module(struct editor *editor)
{
	editor_publisher_free(editor->publisher);
	editor->publisher = NULL;
}

const struct editor_module editor_review_module = {routes, open_module, close_module};
