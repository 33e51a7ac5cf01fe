#include "tools/editor/api/requests.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms_wording.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/terms_copy.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/staff_inbox/json.h"
#include "tools/editor/staff_inbox/module.h"

constexpr size_t PAGE_MAX = 100; /* requests in one answer */
constexpr size_t ETAG_BYTES = 24;

/* --- one request ------------------------------------------------------------------------------ */

/* An earlier form promised that a request could always be deleted (staff_inbox/export.h). */
static void redact(struct editor_inbox_request *item)
{
	item->name = item->email = item->purpose = item->period = "";
	for (size_t i = 0; i < item->message_count; i++)
		item->messages[i].text = "";
}

static struct catalog_value *describe_terms(const struct editor_request *request,
					    const struct editor_inbox_request *item)
{
	struct catalog_value *listing = NULL;
	struct catalog_value *terms =
		editor_inbox_terms_find(NULL, request->member, item, &listing) == 0
			? catalog_terms_wording_statement(listing)
			: catalog_value_new_null();

	catalog_value_free(listing);
	return terms;
}

/* NULL if out of memory. */
static struct catalog_value *describe(const struct editor_request *request,
				      struct editor_inbox_request *item)
{
	const struct editor_inbox_message *decision = editor_inbox_decision(item);
	bool is_redacted = item->notice < EDITOR_INBOX_NOTICE_COPY;
	struct catalog_value *map;

	if (is_redacted)
		redact(item);
	map = editor_staff_inbox_json(request->editor, item, editor_inbox_state_name);
	catalog_map_count(&map, "revision", item->message_count);
	catalog_map_text(&map, "state", editor_inbox_state_name(item->state));
	catalog_map_text(&map, "decision",
			 decision != NULL ? editor_inbox_state_name(decision->state) : NULL);
	catalog_map_time(&map, "changed", item->changed_s);
	if (editor_inbox_deletion_s(item) != 0)
		catalog_map_time(&map, "delete_by", item->expires_s);
	else
		catalog_map_null(&map, "delete_by");
	catalog_map_bool(&map, "email_confirmed", item->is_confirmed);
	catalog_map_value(&map, "terms", describe_terms(request, item));
	catalog_map_bool(&map, "redacted", is_redacted);
	return map;
}

static const char *tag(const struct editor_inbox_request *item, char room[ETAG_BYTES])
{
	(void)snprintf(room, ETAG_BYTES, "\"%zu\"", item->message_count); /* it fits */
	return room;
}

static int send_item(struct editor_request *request, struct editor_inbox_request *item)
{
	char etag[ETAG_BYTES];
	int r = editor_response_header(request, "ETag", tag(item, etag));

	return r != 0 ? r : editor_response_json(request, 200, describe(request, item));
}

static int report_missing(struct editor_request *request)
{
	return node_error_set(&request->error, -ENOENT,
			      "there is no such access request; it may have been deleted");
}

/* Read the request that the path names.  The caller closes it in any case. */
static int read_item(struct editor_request *request, struct editor_inbox_request *ret_item)
{
	char id[EDITOR_INBOX_ID_BYTES];
	int r = editor_request_check_query(request, "");

	if (r != 0)
		return r;
	r = editor_request_path(request, "id", id, sizeof id);
	if (r == 0)
		r = editor_staff_inbox_read(request, id, ret_item);
	return r == -ENOENT || r == -EINVAL || (r == 0 && ret_item->kind != EDITOR_INBOX_ACCESS)
		       ? report_missing(request)
		       : r;
}

int editor_api_requests_get(struct editor_request *request)
{
	struct editor_inbox_request item = {0};
	int r = read_item(request, &item);

	if (r == 0)
		r = editor_gate_record_first(request, "inbox-download", item.id);
	if (r == 0)
		r = send_item(request, &item);
	editor_inbox_close(&item);
	return r;
}

/* --- the list --------------------------------------------------------------------------------- */

/* Positions compare as text: the time with leading zeros, a hyphen and the id. */
struct position {
	char text[20 + sizeof "-" + EDITOR_INBOX_ID_BYTES - 1];
};
constexpr size_t ID_AT = 21;

/* The first positions after a cursor, in order.  One more than a page shows that there are more. */
struct page {
	const char *cursor;
	struct position items[PAGE_MAX + 2];
	size_t count;
};

static bool is_cursor(const char *text)
{
	return strspn(text, "0123456789") == ID_AT - 1 && text[ID_AT - 1] == '-' &&
	       strspn(text + ID_AT, "0123456789abcdef") == EDITOR_INBOX_ID_BYTES - 1 &&
	       strlen(text) == sizeof(struct position) - 1;
}

static int consider(void *arg, const struct editor_inbox_request *item)
{
	struct page *page = arg;
	struct position position;
	size_t at = page->count;

	(void)snprintf(position.text, sizeof position.text, "%020" PRIu64 "-%s",
		       (uint64_t)item->stored_us, item->id); /* it fits */
	if (item->kind != EDITOR_INBOX_ACCESS || strcmp(position.text, page->cursor) <= 0)
		return 0;
	for (; at > 0 && strcmp(page->items[at - 1].text, position.text) > 0; at--)
		page->items[at] = page->items[at - 1];
	page->items[at] = position;
	page->count += page->count <= PAGE_MAX;
	return 0;
}

/* A request that has changed since the walk is given in its newer state, and comes again later. */
static int append_item(struct editor_request *request, const char *id, struct catalog_value *list)
{
	struct editor_inbox_request item = {0};
	int r = editor_staff_inbox_read(request, id, &item);

	if (r == 0)
		catalog_map_push(&r, list, describe(request, &item));
	editor_inbox_close(&item);
	return r == -ENOENT ? 0 : r;
}

int editor_api_requests_list(struct editor_request *request)
{
	struct page page = {.cursor = editor_request_query(request, "cursor")};
	struct catalog_value *list, *answer;
	int r = editor_request_check_query(request, "cursor");

	if (r != 0)
		return r;
	if (page.cursor[0] != '\0' && !is_cursor(page.cursor))
		return node_error_set(
			&request->error, -EINVAL,
			"invalid cursor; send the cursor of the last answer, or none");
	r = editor_inbox_each_locked(request->editor->dir, consider, &page);
	if (r != 0)
		return node_error_set(&request->error, -EIO, "cannot read the inbox: %s",
				      node_error_words(r));
	list = catalog_value_new_list();
	for (size_t i = 0; r == 0 && i < page.count && i < PAGE_MAX; i++) {
		page.cursor = page.items[i].text;
		r = append_item(request, page.cursor + ID_AT, list);
	}
	if (r == 0 && catalog_value_count(list) > 0) /* like a download of the spreadsheet */
		r = editor_gate_record_first(request, "inbox-download", NULL);
	answer = catalog_map_of("requests", list);
	catalog_map_text(&answer, "cursor", page.cursor);
	catalog_map_bool(&answer, "more", page.count > PAGE_MAX);
	if (r == 0)
		return editor_response_json(request, 200, answer);
	catalog_value_free(answer);
	return r;
}

/* --- answering -------------------------------------------------------------------------------- */

static const struct action {
	const char *name;
	enum editor_inbox_state state;
} actions[] = {{"reply", EDITOR_INBOX_ASKED},
	       {"grant", EDITOR_INBOX_GRANTED},
	       {"refuse", EDITOR_INBOX_REFUSED},
	       {"end", EDITOR_INBOX_ENDED}};

/* NULL unless body is a valid answer. */
static const struct action *find_action(const struct catalog_value *body)
{
	if (body == NULL || catalog_value_type(body) != CATALOG_VALUE_MAP)
		return NULL;
	for (size_t i = 0; i < catalog_value_count(body); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(body, i, &key);

		if (!catalog_one_of_words(key, "action message") ||
		    catalog_value_text(value) == NULL ||
		    strlen(catalog_value_text(value)) != catalog_value_text_len(value))
			return NULL;
	}
	for (size_t i = 0; i < COUNT(actions); i++)
		if (strcmp(catalog_value_get_text(body, "action"), actions[i].name) == 0)
			return &actions[i];
	return NULL;
}

static int refuse(struct editor_request *request, unsigned status, const char *code,
		  const char *detail)
{
	(void)node_error_set(&request->error, -EINVAL, "%s", detail);
	return editor_response_problem(request, status,
				       catalog_map_of("code", catalog_value_new_string(code)));
}

static int explain(struct editor_request *request, const struct action *action, int error)
{
	switch (error) {
	case -ENOENT: return report_missing(request);
	case -ESTALE:
		return refuse(
			request, 412, "changed",
			"If-Match is not the request's current revision in double quotes; read "
			"the request again");
	case -EINVAL:
		return refuse(request, 409, "wrong-state",
			      action->state == EDITOR_INBOX_ENDED
				      ? "the requester has no access that could end"
				      : "a request that was granted cannot be refused; use the "
					"action \"end\"");
	case -EMLINK:
		return refuse(request, 409, "conversation-full",
			      "the conversation has no room for this message; make a decision, or "
			      "continue by email");
	case -ENOMSG:
		return refuse(request, 422, "invalid-message",
			      "this action needs a message for the requester");
	case -E2BIG:
		return refuse(request, 422, "invalid-message",
			      "the message is too long; shorten it");
	default: return error;
	}
}

static int act(struct editor_request *request, const struct editor_inbox_request *item,
	       const struct action *action, const char *message)
{
	const char *expected = editor_request_header(request, "If-Match");
	struct editor_inbox_request changed = {0};
	char etag[ETAG_BYTES], *text;
	int r;

	if (expected == NULL)
		return refuse(request, 428, "no-revision",
			      "send the revision that you have read, as in If-Match: \"0\"");
	if (!node_http_request_matches(expected, tag(item, etag)))
		return explain(request, action, -ESTALE);
	if (action->state == EDITOR_INBOX_ENDED && !editor_inbox_has_access(item))
		return explain(request, action, -EINVAL);
	if ((text = editor_inbox_text_clean(message, true)) == NULL)
		return -ENOMEM;
	r = editor_staff_inbox_send(request, item->id, item->message_count, action->state, text,
				    &changed);
	r = r == 0 ? send_item(request, &changed) : explain(request, action, r);
	editor_inbox_close(&changed);
	free(text);
	return r;
}

int editor_api_requests_answer(struct editor_request *request)
{
	struct editor_inbox_request item = {0};
	struct catalog_value *body = NULL;
	int r = read_item(request, &item);

	if (r == 0 && catalog_json_read(request->content, &body, NULL) == -ENOMEM)
		r = -ENOMEM;
	if (r == 0 && find_action(body) == NULL)
		r = node_error_set(&request->error, -EINVAL,
				   "the body must be a JSON object with \"action\" (reply, grant, "
				   "refuse or end), and optionally the text \"message\"");
	if (r == 0)
		r = act(request, &item, find_action(body), catalog_value_get_text(body, "message"));
	catalog_value_free(body);
	editor_inbox_close(&item);
	return r;
}
