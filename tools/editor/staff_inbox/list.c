#include "tools/editor/staff_inbox/list.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/casefold.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/record.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"

#define ITEMS_PER_PAGE  25
#define READERS_SHOWN   8
#define QUERY_BYTES_MAX 800
#define WARNING_PERCENT 90 /* of a limit */
#define EXPIRY_NOTICE_S ((int64_t)30 * 24 * 3600)

/* A request has exactly one of the first three, which say whose turn it is. */
enum show { OPEN, ASKED, DONE, GRANTED, REFUSED, ENDED, ALL, SHOW_COUNT };

static const char *const show_names[SHOW_COUNT] = {"open",    "asked", "done", "granted",
						   "refused", "ended", "all"};

struct row {
	char id[EDITOR_INBOX_ID_BYTES];
	bool is_open;
	int64_t changed_s;
};

/* The requests that match a search and one value of "show", and the counts for all its values. */
struct selection {
	enum editor_staff_inbox_list list;
	enum show show;                  /* SHOW_COUNT: only count */
	char words[2 * QUERY_BYTES_MAX]; /* in lower case, each with a NUL */
	size_t words_len;
	struct catalog_buffer rows; /* of struct row */
	size_t counts[SHOW_COUNT];
	size_t unanswered_count;
	int64_t expiry_s; /* the earliest of a request that was ever granted; 0: none */
};

static enum show turn_of(const struct editor_inbox_request *item)
{
	if (item->state == EDITOR_INBOX_NEW || item->state == EDITOR_INBOX_ANSWERED)
		return OPEN;
	return editor_inbox_decision(item) != NULL ? DONE : ASKED;
}

void editor_staff_inbox_list_describe(struct node_view *view,
				      const struct editor_inbox_request *item)
{
	const struct editor_inbox_message *decision = editor_inbox_decision(item);

	node_view_text(view, "id", item->id);
	node_view_print(view, "revision", "%zu", item->message_count);
	node_view_text(view, "kind", editor_inbox_kind_name(item->kind));
	node_view_text(view, "state", editor_inbox_state_name(item->state));
	node_view_text(view, "turn", show_names[turn_of(item)]);
	node_view_text(view, "title",
		       item->title[0] != '\0' ? editor_inbox_staff_title(item) : item->listing);
	node_view_text(view, "name", item->name);
	node_view_text(view, "institution", item->institution);
	node_view_text(view, "purpose", item->purpose);
	node_view_flag(view, "was_granted", editor_inbox_grant(item) != NULL);
	node_view_flag(view, "conflicts", item->terms.broken != 0);
	editor_response_add_time(view, "ago", NODE_VIEW_AGO, item->changed_s);
	if (decision == NULL) {
		node_view_flag(view, "decision", false);
		return;
	}
	view = node_view_map(view, "decision");
	node_view_text(view, "state", editor_inbox_state_name(decision->state));
	editor_response_add_time(view, "date", NODE_VIEW_DATE, decision->time_s);
}

static const char *const separators[] = {" ", "\"", "'", "‘", "’", "“", "”"};

static bool has_word(const struct editor_inbox_request *item, const char *word)
{
	const char *const texts[] = {item->name,      item->email,   item->institution, item->title,
				     item->own_title, item->listing, item->purpose};
	size_t len;

	for (size_t i = 0; i < COUNT(texts); i++)
		if (catalog_casefold_find(texts[i], word, true, &len) != NULL)
			return true;
	for (size_t i = 0; i < item->message_count; i++)
		if (catalog_casefold_find(item->messages[i].text, word, true, &len) != NULL)
			return true;
	return strcmp(item->id, word) == 0; /* the reference in an email */
}

static int select_one(void *arg, const struct editor_inbox_request *item)
{
	struct selection *selection = arg;
	const struct editor_inbox_message *decision = editor_inbox_decision(item);
	struct row row = {.changed_s = item->changed_s, .is_open = turn_of(item) == OPEN};
	bool is_in[SHOW_COUNT + 1] = {
		[GRANTED] = decision != NULL && decision->state == EDITOR_INBOX_GRANTED,
		[REFUSED] = decision != NULL && decision->state == EDITOR_INBOX_REFUSED,
		[ENDED] = decision != NULL && decision->state == EDITOR_INBOX_ENDED,
		[ALL] = true};

	if (item->kind == EDITOR_INBOX_APPLICATION ||
	    (item->kind == EDITOR_INBOX_COMPLAINT) !=
		    (selection->list == EDITOR_STAFF_INBOX_COMPLAINTS))
		return 0;
	for (const char *word = selection->words; word < selection->words + selection->words_len;
	     word += strlen(word) + 1)
		if (word[0] != '\0' && !has_word(item, word))
			return 0;
	is_in[turn_of(item)] = true;
	for (size_t i = 0; i < SHOW_COUNT; i++)
		selection->counts[i] += is_in[i];
	selection->unanswered_count += editor_inbox_is_unanswered(item);
	if (editor_inbox_grant(item) != NULL &&
	    (selection->expiry_s == 0 || item->expires_s < selection->expiry_s))
		selection->expiry_s = item->expires_s;
	memcpy(row.id, item->id, sizeof row.id);
	return is_in[selection->show] ? catalog_buffer_append(&selection->rows, &row, sizeof row)
				      : 0;
}

/* Waiting requests come first, and then the newest. */
static int compare_rows(const void *a, const void *b)
{
	const struct row *one = a, *other = b;

	if (one->is_open != other->is_open)
		return one->is_open ? -1 : 1;
	if (one->changed_s != other->changed_s)
		return one->changed_s > other->changed_s ? -1 : 1;
	return strcmp(one->id, other->id);
}

static int read_query(struct editor_request *request, struct selection *selection)
{
	const char *text = editor_request_query(request, "q");

	if (strlen(text) > QUERY_BYTES_MAX)
		return node_error_set(&request->error, -EINVAL,
				      "the search is too long (limit %d bytes)", QUERY_BYTES_MAX);
	selection->show = selection->list == EDITOR_STAFF_INBOX_REQUESTS ? ALL : OPEN;
	for (enum show show = OPEN; show < SHOW_COUNT; show++)
		if (strcmp(editor_request_query(request, "show"), show_names[show]) == 0)
			selection->show = show;
	selection->words_len =
		catalog_casefold_write_as(text, true, selection->words, sizeof selection->words);
	/* Keyboards differ in their quotes and apostrophes, so these separate words too. */
	for (char *at = selection->words; at < selection->words + selection->words_len; at++)
		for (size_t i = 0; i < COUNT(separators); i++)
			if (strncmp(at, separators[i], strlen(separators[i])) == 0)
				memset(at, 0, strlen(separators[i]));
	return 0;
}

/* The caller closes selection->rows, also after a failure. */
static int select_all(struct editor_request *request, struct selection *selection)
{
	int r = editor_inbox_each(request->editor->dir, select_one, selection);

	if (r != 0)
		return node_error_set(&request->error, -EIO, "cannot read the inbox: %s",
				      node_error_words(r));
	if (selection->rows.len > 0)
		qsort(selection->rows.bytes, selection->counts[selection->show], sizeof(struct row),
		      compare_rows);
	return 0;
}

static int visit_range(const struct editor_request *request, const struct selection *selection,
		       struct editor_paging range, editor_inbox_visit each, void *arg)
{
	const struct row *rows = (const void *)selection->rows.bytes;
	int r = 0;

	for (size_t i = range.first;
	     r == 0 && i < range.end && i < selection->rows.len / sizeof *rows; i++) {
		struct editor_inbox_request item;

		r = editor_inbox_get(request->editor->dir, rows[i].id, &item);
		if (r == 0)
			r = each(arg, &item);
		editor_inbox_close(&item);
		r = r == -ENOENT ? 0 : r; /* it has just been deleted */
	}
	return r;
}

struct listing {
	const struct editor_request *request;
	struct node_view *list;
};

static int add_row(void *arg, const struct editor_inbox_request *item)
{
	const struct listing *listing = arg;
	struct node_view *view = node_view_map(listing->list, NULL);

	editor_staff_inbox_list_describe(view, item);
	node_view_print(view, "url", "/inbox/%s%s", item->id,
			strchrnul(listing->request->target, '?'));
	node_view_flag(view, "current", strcmp(item->id, listing->request->segment) == 0);
	return 0;
}

static void add_counts(struct node_view *view, const struct selection *selection)
{
	const struct row *rows = (const void *)selection->rows.bytes;
	struct node_view *counts = node_view_map(view, "counts");

	for (size_t i = 0; i < SHOW_COUNT; i++)
		node_view_number(counts, show_names[i], (int64_t)selection->counts[i]);
	node_view_text(view, "show", show_names[selection->show]);
	node_view_count(view, "open", (int64_t)selection->counts[OPEN]);
	if (selection->rows.len > 0)
		editor_response_add_time(view, "oldest", NODE_VIEW_AGO,
					 rows[selection->counts[selection->show] - 1].changed_s);
}

static void warn_of_limit(struct node_view *list, const char *name, size_t count, size_t limit)
{
	struct node_view *view;

	if (count * 100 < limit * WARNING_PERCENT)
		return;
	view = node_view_map(list, NULL);
	node_view_text(view, "counted", name);
	node_view_number(view, "used", (int64_t)count);
	node_view_number(view, "limit", (int64_t)limit);
	node_view_flag(view, "is_full", count >= limit);
}

/* For Home, whose selection has no search. */
static void add_warnings(const struct editor_request *request, struct node_view *view,
			 const struct selection *selection)
{
	struct node_view *limits = node_view_list(view, "limits");
	bool is_due = selection->expiry_s <= request->page.now_s + EXPIRY_NOTICE_S;

	warn_of_limit(limits, "unanswered", selection->unanswered_count,
		      editor_inbox_waiting_max(request->editor->hosted));
	warn_of_limit(limits, "stored", selection->counts[ALL], EDITOR_INBOX_REQUESTS_MAX);
	editor_response_add_time(view, "expires", NODE_VIEW_DATE, is_due ? selection->expiry_s : 0);
}

int editor_staff_inbox_list_fill(struct editor_request *request, enum editor_staff_inbox_list list,
				 struct node_view *view, size_t count_max)
{
	struct selection selection = {.list = list, .show = OPEN};
	struct editor_paging range = {0, count_max};
	int r = count_max == 0 ? read_query(request, &selection) : 0;

	if (r == 0)
		r = select_all(request, &selection);
	if (r == 0) {
		if (count_max == 0)
			range = editor_paging_add(request, selection.counts[selection.show],
						  ITEMS_PER_PAGE);
		else if (list == EDITOR_STAFF_INBOX_REQUESTS)
			add_warnings(request, view, &selection);
		add_counts(view, &selection);
		r = visit_range(request, &selection, range, add_row,
				&(struct listing){request, node_view_list(view, "requests")});
	}
	catalog_buffer_close(&selection.rows);
	return r;
}

/* --- the stewards' lists ---------------------------------------------------------------------- */

int editor_staff_inbox_list_each(struct editor_request *request, editor_inbox_visit each, void *arg)
{
	struct selection selection = {.list = EDITOR_STAFF_INBOX_REQUESTS};
	int r = read_query(request, &selection);

	if (r == 0)
		r = select_all(request, &selection);
	if (r == 0)
		r = visit_range(request, &selection, (struct editor_paging){0, SIZE_MAX}, each,
				arg);
	catalog_buffer_close(&selection.rows);
	return r;
}

size_t editor_staff_inbox_list_count(const char *dir)
{
	struct selection selection = {.list = EDITOR_STAFF_INBOX_REQUESTS, .show = SHOW_COUNT};

	(void)editor_inbox_each(dir, select_one, &selection); /* Home reports a failure */
	return selection.counts[OPEN];
}

/* Say who can read the requests. */
static int add_readers(struct editor_request *request)
{
	struct node_view *view = node_view_map(request->view, "readers"),
			 *names = node_view_list(view, "names");
	struct catalog_value *all = catalog_value_new_map();
	int64_t count = 0;
	int r = all != NULL
			? editor_store_each(request->editor->dir, editor_record_collect, all, NULL)
			: -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const char *name;

		if (catalog_value_get_bool(catalog_value_at(all, i, &name), "requests") &&
		    count++ < READERS_SHOWN)
			node_view_text(names, NULL, name);
	}
	node_view_number(view, "count", count);
	node_view_number(view, "total", (int64_t)catalog_value_count(all));
	node_view_flag(view, "more", count > READERS_SHOWN);
	node_view_flag(
		view, "is_admin",
		strcmp(catalog_value_get_text(catalog_value_get(all, request->user.name), "role"),
		       "admin") == 0);
	catalog_value_free(all);
	return r;
}

int editor_staff_inbox_list_show(struct editor_request *request, const char *title)
{
	int r = editor_staff_inbox_list_fill(request, EDITOR_STAFF_INBOX_REQUESTS, request->view,
					     0);

	if (r == 0)
		r = add_readers(request);
	node_view_text(request->view, "q", editor_request_query(request, "q"));
	return r != 0 ? r : editor_response_page(request, "desk-list", title);
}

void editor_staff_inbox_list_add(struct editor_request *request, size_t count_max)
{
	struct node_view *view;

	if (!request->user.reads_requests)
		return;
	view = node_view_map(request->view, "inbox");
	node_view_text(view, "problem",
		       editor_staff_inbox_list_fill(request, EDITOR_STAFF_INBOX_REQUESTS, view,
						    count_max) != 0
			       ? request->error.text
			       : "");
}
