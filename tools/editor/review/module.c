#include "tools/editor/review/module.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms.h"
#include "node/ask/hosting.h"
#include "node/hosting/batch.h"
#include "node/hosting/daily.h"
#include "node/http/page/assets/embedded.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/session.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/draft/batch.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/draft/publisher.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/member/hosted.h"
#include "tools/editor/removal/places.h"
#include "tools/editor/review/approval.h"
#include "tools/editor/review/cache.h"
#include "tools/editor/review/choices.h"
#include "tools/editor/review/files.h"
#include "tools/editor/review/item.h"
#include "tools/editor/review/overview.h"
#include "tools/editor/review/session.h"
#include "tools/editor/review/settings.h"
#include "tools/editor/review/unpublished.h"
#include "tools/editor/signing/custody.h"
#include "tools/editor/signing/json.h"
#include "tools/editor/signing/page.h"
#include "tools/editor/signing/state.h"

#define REFRESH_S "2"

#define BATCH_FORM_BYTES ((size_t)8 * 1000 * 1000) /* the largest bundle in base64, escaped */

/* --- the audit log ---------------------------------------------------------------------------- */

/* Records the decisions about a draft in the audit log. */

static int write_event(const struct editor *editor, const struct editor_audit_event *event)
{
	int r = editor_audit_write(editor->dir, event);

	if (r != 0)
		node_log_line(editor->log, NODE_LOG_ERROR,
			      "cannot record \"%s\" of draft %s in the audit log: %s",
			      event->action, event->draft, strerror(-r));
	return r;
}

/* The detail that names a draft: its file, or NULL.  The log is never purged, so it must not have
 * the title of a listing, which may be erased. */
static const char *trail_file_name(const struct editor_draft *draft)
{
	return editor_draft_is_file(draft) ? draft->title : NULL;
}

/* Record an action that the user has completed.  A failure is logged. */
static void trail_note(const struct editor_review *review, const char *action, const char *detail)
{
	const struct editor_request *request = review->request;
	const struct editor_audit_event event = {.action = action,
						 .user = request->user.name,
						 .client = request->peer,
						 .draft = review->draft.id,
						 .digest = review->draft.digest,
						 .detail = detail};

	(void)write_event(request->editor, &event); /* logged; the action cannot be undone */
}

/* Write one event with the ids of the signed items of the outcomes first to last, if there are
 * any. */
static int note_signed(const struct editor *editor, struct editor_audit_event event,
		       const struct editor_plan *result, enum editor_outcome first,
		       enum editor_outcome last)
{
	const struct editor_plan_summary *summary = editor_plan_summary(result);
	const char **ids = calloc(editor_plan_changes(summary, false) + 1, sizeof *ids);
	struct editor_item item;
	int r = ids == NULL ? -ENOMEM : 0;

	for (enum editor_outcome outcome = first; outcome <= last; outcome++)
		for (uint64_t i = 0; r == 0 && i < summary->counts[outcome]; i++) {
			r = editor_plan_at(result, outcome, i, &item);
			if (r == 0)
				ids[event.id_count++] = item.id;
		}
	event.ids = ids;
	if (r == 0 && event.id_count > 0)
		r = write_event(editor, &event);
	free(ids);
	return r;
}

/* Write one event with the ids whose older versions were erased, if there are any. */
static int note_older(const struct editor *editor, struct editor_audit_event event,
		      const struct editor_plan *result)
{
	uint64_t count = editor_plan_summary(result)->older;
	const char **ids = calloc(count + 1, sizeof *ids);
	struct editor_item item;
	size_t cursor = 0;
	int r = ids == NULL ? -ENOMEM : 0;

	while (r == 0 && event.id_count < count &&
	       (r = editor_plan_next(result, &cursor, &item)) == 0)
		if (editor_item_has_older(&item))
			ids[event.id_count++] = item.id;
	event.action = "erase-older";
	event.ids = ids;
	if (r == 0 && event.id_count > 0)
		r = write_event(editor, &event);
	free(ids);
	return r;
}

/* An editor_publish_audit whose argument is the struct editor. */
static int trail_note_publishing(void *editor, const struct editor_publish_event *event)
{
	static const struct {
		const char *action;
		enum editor_outcome first, last;
	} groups[] = {
		{"publish", EDITOR_OUTCOME_NEW, EDITOR_OUTCOME_CHANGED},
		{"withdraw", EDITOR_OUTCOME_WITHDRAW, EDITOR_OUTCOME_WITHDRAW},
		{"erase", EDITOR_OUTCOME_ERASE, EDITOR_OUTCOME_ERASE},
	};
	const struct editor_draft *draft = event->draft;
	struct editor_audit_event entry = {.user = strcmp(event->what, "approved") == 0
							   ? draft->approver
							   : editor_browser_signer(draft),
					   .draft = draft->id,
					   .digest = draft->digest,
					   .detail = trail_file_name(draft)};
	int r = 0;

	entry.token = catalog_value_get_text(draft->options, EDITOR_DRAFT_TOKEN);
	if (strcmp(event->what, "erased") == 0) /* the draft's title may be the erased text */
		return editor_audit_write(((struct editor *)editor)->dir,
					  &(struct editor_audit_event){.action = "discard-erased",
								       .draft = draft->id});
	for (size_t i = 0; r == 0 && event->result != NULL && i < sizeof groups / sizeof *groups;
	     i++) {
		entry.action = groups[i].action;
		r = note_signed(editor, entry, event->result, groups[i].first, groups[i].last);
	}
	if (r == 0 && event->result != NULL)
		r = note_older(editor, entry, event->result);
	if (strcmp(event->what, "published") == 0) /* before any page shows the result */
		editor_places_remove(editor, draft);
	if (r != 0 || strcmp(event->what, "published") == 0 || strcmp(event->what, "partial") == 0)
		return r;
	entry.action = event->erases_older ? "approve-erase-older" : "approve";
	if (strcmp(event->what, "approved") != 0) {
		entry.action = "publish-failed";
		entry.detail =
			draft->problem_text[0] != '\0' ? draft->problem_text : draft->problem;
	}
	return write_event(editor, &entry);
}

/* --- a published draft ------------------------------------------------------------------------ */

/* The page of a published draft, and its receipts.  The functions return as a handler does. */

#define ITEMS_PER_PAGE    50
#define UNPUBLISHED_NAMED 10

static const enum editor_outcome outcomes[] = {EDITOR_OUTCOME_NEW, EDITOR_OUTCOME_CHANGED,
					       EDITOR_OUTCOME_WITHDRAW, EDITOR_OUTCOME_ERASE};

/* The listings that were signed again only to erase their older versions. */
static uint64_t count_kept(const struct editor_review *review)
{
	struct editor_item item;
	uint64_t count = 0;

	for (uint64_t i = 0; review->plan != NULL && review->summary->older > 0 &&
			     editor_plan_at(review->plan, EDITOR_OUTCOME_CHANGED, i, &item) == 0;
	     i++)
		count += (item.flags & EDITOR_ITEM_KEPT) != 0;
	return count;
}

/* Link to the only changed dataset, or else to the member. */
static void add_lead(struct editor_review *review, const char *site)
{
	struct node_view *view = node_view_map(review->request->view, "lead");
	struct editor_item item;

	if (review->plan != NULL && editor_plan_changes(review->summary, false) == 1 &&
	    (editor_plan_at(review->plan, EDITOR_OUTCOME_NEW, 0, &item) == 0 ||
	     editor_plan_at(review->plan, EDITOR_OUTCOME_CHANGED, 0, &item) == 0))
		editor_portal_url_add_listing(view, site, review->request->member, item.id, NULL);
	else if (site[0] != '\0')
		node_view_print(view, "public_url", "%s/members/%s", site, review->request->member);
}

/* Whether an item is data on request that has no sample. */
static bool lacks_sample(struct editor_listings *listings, const struct editor_item *item)
{
	struct catalog_value *listing = NULL, *terms = NULL;
	bool lacks;

	if (item->outcome <= EDITOR_OUTCOME_CHANGED &&
	    editor_listings_version(listings, item->id, EDITOR_ENTRY_ANY, &listing, NULL,
				    &(struct node_error){0}) == 0)
		terms = catalog_terms_read(listing);
	lacks = strcmp(catalog_value_get_text(terms, "access"), "request") == 0 &&
		catalog_value_get(terms, "sample") == NULL &&
		!catalog_value_get_bool(terms, "personal_data");
	catalog_value_free(terms);
	catalog_value_free(listing);
	return lacks;
}

/* listings is NULL unless samples can be attached. */
static int add_items(struct editor_review *review, const char *site,
		     struct editor_listings *listings)
{
	struct node_view *view = review->request->view, *counts = node_view_map(view, "counts");
	struct node_view *list = node_view_list(view, "items");
	struct editor_paging paging = editor_paging_add(
		review->request, editor_plan_changes(review->summary, false), ITEMS_PER_PAGE);
	size_t index = paging.first, start = 0;
	struct editor_item item;

	node_view_count(counts, "older", (int64_t)review->summary->older);
	for (size_t k = 0; k < sizeof outcomes / sizeof *outcomes; k++) {
		uint64_t count = review->summary->counts[outcomes[k]];
		uint64_t kept = outcomes[k] == EDITOR_OUTCOME_CHANGED ? count_kept(review) : 0;

		node_view_count(counts, editor_outcome_name(outcomes[k]), (int64_t)(count - kept));
		for (; index < paging.end && index - start < count; index++) {
			int r = editor_plan_at(review->plan, outcomes[k], index - start, &item);

			if (r != 0)
				return r;
			if (index == paging.first && review->summary->older == 0 &&
			    review->summary->counts[EDITOR_OUTCOME_ERASE] == 0)
				node_view_print(review->request->view, "end", "%" PRId64,
						item.entry + 1); /* within the publication */
			view = node_view_map(list, NULL);
			editor_review_add_item(review, view, &item);
			node_view_flag(view, "offers_sample",
				       listings != NULL && lacks_sample(listings, &item));
			node_view_flag(view, "is_kept", (item.flags & EDITOR_ITEM_KEPT) != 0);
			editor_portal_url_add_listing(view, site, review->request->member, item.id,
						      NULL);
		}
		start += count;
	}
	return 0;
}

/* A delisting outlasts every publication.  The result is shown even if the node is down. */
static void add_delisted(struct editor_request *request)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("overview")),
			     *answer = NULL;

	catalog_map_text(&message, "state", "delisted");
	catalog_map_count(&message, "limit", 1);
	if (editor_request_ask(request, message, &answer) == 0)
		node_view_copy(request->view, catalog_value_get(answer, "counts"), "delisted");
	catalog_value_free(answer);
}

/* Offer the page for English titles.  Home also does, if the report is not ready yet. */
static void add_missing_titles(struct editor_request *request)
{
	struct editor_cached cached = {0};

	if (editor_cache_take(request, &cached) == 0 && !cached.is_updating) {
		size_t titles = cached.report->affected[TOOLS_QUALITY_ENGLISH_TITLE];
		size_t descriptions = cached.report->foreign_descriptions;

		node_view_count(request->view, "no_english", (int64_t)titles);
		/* The second step follows once some of these datasets have their titles. */
		node_view_count(request->view, "no_english_description",
				descriptions > titles ? (int64_t)descriptions : 0);
	}
	editor_cache_return(&cached);
}

/* Add the data of review-spread.html, unless the node is down or is the only one. */
static void add_spread(struct editor_request *request, const char *site)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("network")),
			     *answer = NULL;

	catalog_map_bool(&message, "exact", true);
	if (editor_request_ask(request, message, &answer) == 0 &&
	    catalog_value_get_bool(answer, "has_others")) {
		struct node_view *view = node_view_map(request->view, "spread");
		int64_t count = (int64_t)catalog_value_count(catalog_value_get(answer, "peers"));
		int64_t equal = catalog_value_get_int(answer, "equal", 0);

		node_view_number(view, "count", count);
		node_view_number(view, "equal", equal);
		node_view_print(view, "reached", "%" PRId64, equal);
		node_view_flag(view, "is_pending", equal < count);
		if (site[0] != '\0')
			node_view_print(view, "network_url", "%s/status", site);
	}
	catalog_value_free(answer);
}

static int result_write(struct editor_review *review)
{
	struct editor_listings *listings = NULL;
	struct node_view *view = review->request->view;
	char site[NODE_CONFIG_URL_BYTES];
	int r;

	editor_portal_url(review->request, site);
	if (site[0] != '\0')
		node_view_print(view, "charter_url", "%s/charter", site);
	add_lead(review, site);
	if (review->summary != NULL && (review->summary->counts[EDITOR_OUTCOME_NEW] > 0 ||
					review->summary->counts[EDITOR_OUTCOME_CHANGED] > 0))
		add_missing_titles(review->request);
	if (catalog_charter_delistings(review->request->charter)->count > 0)
		add_delisted(review->request);
	editor_review_add_settings(review);
	if (review->summary == NULL || editor_plan_changes(review->summary, false) > 0) {
		editor_signing_add_nodes(review->request);
		add_spread(review->request, site);
	}
	editor_places_show_draft(review->request, &review->draft);
	if (review->draft.kind == EDITOR_DRAFT_UPLOAD) {
		editor_unpublished_add(review->request, view, review->draft.id, UNPUBLISHED_NAMED,
				       false);
		editor_unpublished_add_waiting(review->request, review->draft.id);
	}
	node_view_flag(view, "expired", review->plan == NULL);
	if (editor_attachment_obstacle(review->request) == EDITOR_ATTACHMENT_READY)
		(void)editor_listings_open(review->request->editor->drafts, &listings,
					   &(struct node_error){0}); /* else it stays NULL */
	r = review->summary != NULL ? add_items(review, site, listings) : 0;
	editor_listings_close(listings);
	return r != 0 ? r
		      : editor_response_page(review->request, "review-result",
					     NODE_WORDS("Changes published"));
}

static int result_write_unpublished(struct editor_review *review)
{
	if (review->draft.state != EDITOR_DRAFT_PUBLISHED)
		return editor_response_redirect(review->request, NULL, "/drafts/%s",
						review->draft.id);
	editor_unpublished_add(review->request, review->request->view, review->draft.id,
			       ITEMS_PER_PAGE, true);
	return editor_response_page(review->request, "review-unpublished",
				    NODE_WORDS("Not published"));
}

/* Send the receipt for the entry that the draft signed for "?id=", even if a newer one exists. */
static int result_send_receipt(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const char *id = editor_request_query(request, "id"), *receipt;
	char name[EDITOR_MEMBER_BYTES + sizeof "-18446744073709551615.tlog-proof"];
	struct catalog_value *message, *answer = NULL;
	struct editor_item item;
	int r;

	if (review->draft.state != EDITOR_DRAFT_PUBLISHED || review->plan == NULL ||
	    editor_plan_find(review->plan, id, &item) != 0 || item.entry < 0)
		return node_error_set(&request->error, -ENOENT,
				      "this draft has not published a listing with id \"%.200s\"",
				      id);
	message = catalog_map_new();
	catalog_map_text(&message, "op", "prove");
	catalog_map_bool(&message, "own", true);
	catalog_map_text(&message, "member", request->member);
	catalog_map_text(&message, "id", id);
	catalog_map_count(&message, "entry", (uint64_t)item.entry);
	r = editor_request_ask(request, message, &answer);
	if (r != 0)
		return r;
	receipt = catalog_value_get_text(answer, "receipt");
	(void)snprintf(name, sizeof name, "%s-%" PRId64 ".tlog-proof", request->member,
		       item.entry); /* it fits */
	r = editor_response_bytes(request, "text/plain; charset=utf-8", name,
				  (struct catalog_span){(const uint8_t *)receipt, strlen(receipt)});
	catalog_value_free(answer);
	return r;
}

/* --- signing in the browser ------------------------------------------------------------------- */

/* The handlers with which a browser signs an approved draft of a hosted member.  Those for a
 * POST return -ENOENT for the node's own member. */

/* End the draft if it is complete or abandoned, and find out whether it needs a browser. */
static int settle(struct editor_request *request, bool *ret_is_publishing)
{
	struct editor_drafts *drafts = request->editor->drafts;
	struct editor_draft draft = {0};
	int r = editor_browser_settle(drafts, request->segment, false, &request->error);

	if (r == 0)
		r = editor_drafts_get(drafts, request->segment, &draft, &request->error);
	*ret_is_publishing = r == 0 && draft.state == EDITOR_DRAFT_PUBLISHING;
	editor_draft_close(&draft);
	return r;
}

/* Show the signing page, or redirect to the draft if it is not being published any more. */
static int show_signing(struct editor_review *review)
{
	struct editor_request *request = review->request;
	struct node_view *view = node_view_map(request->view, "signing");
	const char *id = review->draft.id;
	bool is_publishing;
	int r = settle(request, &is_publishing);

	if (r != 0)
		return r;
	if (!is_publishing)
		return editor_response_redirect(request, NULL, "/drafts/%s", id);
	node_view_text(view, "subject", "draft");
	/* Another approver who opens the draft must not start to sign without being asked. */
	node_view_flag(view, "waits", strcmp(review->draft.approver, request->user.name) != 0);
	return editor_signing_page(request, "review-signing");
}

/* Send the next batch of changes as JSON (signing/page.h). */
static int send_changes(struct editor_request *request)
{
	struct catalog_value *state = NULL, *batch = NULL;
	int r;

	if (request->editor->hosted[0] == '\0')
		return -ENOENT;
	r = editor_signing_state(request, -1, &state);
	if (r != 0)
		return editor_signing_send_error(request, r);
	r = editor_browser_next(request->editor->drafts, request->segment,
				editor_request_field(request, "digest"), request->user.name, &batch,
				&request->error);
	if (batch != NULL && (r = editor_member_add_inbox(request, state, batch)) != 0)
		catalog_map_drop(&batch);
	catalog_value_free(state);
	if (r == NODE_HOSTING_DAILY_ERROR)
		return editor_signing_send_limit(request);
	if (r != 0 && r != -ENOENT) /* the draft's page explains that it is gone */
		return editor_signing_send_error(request, -EIO);
	return editor_signing_send(request, batch != NULL ? batch : catalog_map_new());
}

/* Stop the signing, so that the draft can be changed, discarded or approved again. */
static int stop_signing(struct editor_request *request)
{
	struct editor_drafts *drafts = request->editor->drafts;
	int r;

	if (request->editor->hosted[0] == '\0')
		return -ENOENT;
	r = strcmp(editor_request_field(request, "cause"), "no-key") == 0
		    ? editor_browser_lack_key(drafts, request->segment, request->user.name,
					      &request->error)
		    : editor_browser_settle(drafts, request->segment, true, &request->error);
	return r != 0 ? r : editor_response_redirect(request, NULL, "/drafts/%s", request->segment);
}

/* A browser can send a stored batch after its draft was discarded, so every batch is recorded. */
static void record_batch(struct editor_request *request, const struct catalog_value *answer)
{
	uint64_t size = node_hosting_batch_end(answer);
	char detail[64];

	(void)snprintf(detail, sizeof detail, "%" PRIu64 "–%" PRIu64,
		       size - catalog_value_get_count(answer, "entries"), size - 1); /* it fits */
	editor_gate_note(request, "batch", NULL, detail);
}

/* Pass a signed batch to the node, with the rows of its draft's source. */
static int receive_batch(struct editor_request *request)
{
	struct catalog_value *answer = NULL, *local = NULL;
	struct catalog_buffer bundle = {0};
	struct node_client *client = NULL;
	int r;

	if (request->editor->hosted[0] == '\0')
		return -ENOENT;
	r = editor_signing_decode(editor_request_field(request, "bundle"), &bundle);
	if (r == -EBADMSG)
		r = node_error_set(&request->error, -EINVAL, "invalid bundle: expected base64");
	if (r == 0)
		r = editor_batch_find_rows(request->editor->drafts, catalog_buffer_span(&bundle),
					   &local, &request->error);
	if (r == 0 && editor_request_query(request, "resend")[0] != '\0') {
		local = local != NULL ? local : catalog_map_new();
		catalog_map_bool(&local, "resend", true);
		r = local != NULL ? 0 : -ENOMEM;
	}
	if (r == 0)
		r = editor_request_node(request, &client);
	if (r == 0)
		r = node_hosting_submit(client, request->editor->hosted,
					catalog_buffer_span(&bundle), local, request->user.name,
					request->peer, &answer, &request->error);
	catalog_value_free(local);
	catalog_buffer_close(&bundle);
	if (r != 0)
		return editor_signing_send_error(request, r);
	if (catalog_value_get(answer, "code") != NULL)
		request->status = (unsigned)catalog_value_get_int(answer, "status", 400);
	else if (catalog_value_get_count(answer, "entries") > 0)
		record_batch(request, answer);
	return editor_signing_send(request, answer);
}

/* --- decisions and routes --------------------------------------------------------------------- */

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
		return show_signing(review);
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
		return result_write(review);
	node_view_flag(review->request->view, "daily_limit",
		       review->request->editor->hosted[0] != '\0' && review->plan != NULL &&
			       review->draft.kind != EDITOR_DRAFT_PERSONAL_DATA &&
			       !editor_signing_has_batches(review->request, 1) &&
			       !editor_drafts_only_reduce(review->plan));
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
			NODE_WORDS("Your account cannot erase for seven days after a reset, a "
				   "succession or a restore of the server. You can withdraw the "
				   "datasets, and ask your host to hide them."));
	if (review->plan != NULL && strcmp(approval.digest, review->summary->digest) == 0 &&
	    review->draft.state != EDITOR_DRAFT_PUBLISHED &&
	    editor_plan_signed(review->summary, approval.withdraws_missing,
			       approval.erases_older ||
				       review->draft.kind == EDITOR_DRAFT_PERSONAL_DATA) == 0) {
		if (!editor_draft_source_saves(review->summary) &&
		    review->draft.kind != EDITOR_DRAFT_PERSONAL_DATA)
			return show_mistake(review, "nothing");
		needs_key = false;
	}
	r = editor_approval_start(review, &approval, needs_key);
	if (r == -EMEDIUMTYPE || r == -EBADE)
		return show_mistake(review, r == -EBADE ? "cells" : "sample");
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
	trail_note(review, "submit", trail_file_name(&review->draft));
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
			   editor_fields_at(form, "links", 0) != NULL ||
			   editor_fields_at(form, "runs", 0) != NULL;
	int r = has_choices ? editor_choices_save(review) : -EALREADY;

	if (r == -EALREADY && next != NULL)
		return next(review);
	if (review->plan == NULL || (r != 0 && r != -EALREADY))
		return show_refusal(review, review->plan == NULL ? -ESTALE : r);
	if (r == 0)
		trail_note(review, "edit", trail_file_name(&review->draft));
	return go_to_row(review);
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
	trail_note(review, "return", comment);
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
	trail_note(review, "discard", trail_file_name(&review->draft));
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
HANDLER(get_receipt, result_send_receipt)
HANDLER(get_unpublished, result_write_unpublished)
ROWS_HANDLER(post_rows, NULL)
ROWS_HANDLER(post_submit, submit)
HANDLER(post_discard, discard)
HANDLER(post_return, send_back)
ROWS_HANDLER(post_publish, publish)

#define EDITOR   EDITOR_ROLE_EDITOR
#define APPROVER EDITOR_ROLE_APPROVER

static const struct editor_route routes[] = {
	{"GET", "/drafts/{draft}", EDITOR, 0, get_draft, NULL},
	{"GET", "/drafts/{draft}/changes", EDITOR, 0, get_changes, NULL},
	{"GET", "/drafts/{draft}/preview", EDITOR, 0, get_preview, NULL},
	{"GET", "/drafts/{draft}/attachment", EDITOR, 0, get_attachment, NULL},
	{"GET", "/drafts/{draft}/progress", EDITOR, 0, get_progress, NULL},
	{"GET", "/drafts/{draft}/receipt", EDITOR, 0, get_receipt, NULL},
	{"GET", "/drafts/{draft}/unpublished", EDITOR, 0, get_unpublished, NULL},
	{"GET", "/world.svg", EDITOR, 0, get_world, NULL},
	{"POST", "/drafts/{draft}/rows", EDITOR, EDITOR_BODY_FORM, post_rows, "edit"},
	{"POST", "/drafts/{draft}/submit", EDITOR, EDITOR_BODY_FORM, post_submit, "edit submit"},
	{"POST", "/drafts/{draft}/discard", EDITOR, EDITOR_BODY_FORM, post_discard, "discard"},
	{"POST", "/drafts/{draft}/return", APPROVER, EDITOR_BODY_FORM, post_return, "return"},
	{"POST", "/drafts/{draft}/publish", APPROVER, EDITOR_BODY_FORM, post_publish,
	 "edit approve approve-erase-older" EDITOR_SECOND("an approver other than the author")},
	{"POST", "/drafts/{draft}/sign", APPROVER, EDITOR_BODY_FORM, send_changes,
	 EDITOR_NO_AUDIT("the signed batch is recorded")
		 EDITOR_NO_SECOND("it hands out only a draft that is approved already")},
	{"POST", "/drafts/{draft}/stop", APPROVER, EDITOR_BODY_FORM, stop_signing,
	 EDITOR_NO_AUDIT("the publisher records the outcome")},
	{"POST", "/signing/batch", APPROVER, BATCH_FORM_BYTES, receive_batch,
	 "batch" EDITOR_NO_SECOND(
		 "the batch is signed already, and refusing it could fork the log")},
	{0},
};

static int on_publishing(void *arg, const struct editor_publish_event *event)
{
	struct editor *editor = arg;

	if (strcmp(event->what, "published") == 0) /* after a failure, the copies expire */
		(void)editor_pending_prune(editor->drafts, event->draft->id, NULL, NULL);
	return trail_note_publishing(editor, event);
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
