#include "node/answer/history.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/model/file.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "catalog/ledger/log/log.h"
#include "catalog/base/value_get.h"
#include "catalog/model/stored.h"
#include "catalog/search/text/readable.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "node/answer/version.h"

#define COMPARISONS_MAX 250000 /* for longer lists only the field name is reported */

constexpr size_t NAME_BYTES_MAX = 200; /* a file's title that is longer is no name */

struct history {
	struct catalog_txn *txn;
	uint32_t log;
	bool is_own, is_step; /* the latter: the next version to add only erases older ones */
	bool is_erased;       /* a newer version is an erasure, so no reason is shown */
	const char *lang;
	struct node_version first; /* of the page; zero for the member's own request */
	struct catalog_buffer bytes;
	struct catalog_value *versions;
	char pin[CATALOG_ENTRY_PIN_BYTES]; /* of the next version to add */
	uint64_t next; /* the number of the next page's first entry; 0 if there is none */
};

/* Whether a key holds source data that readers preserve.  Its changes are not reported. */
static bool is_kept(const char *key)
{
	return strcmp(key, "extra") == 0 || strcmp(key, "original") == 0;
}

/* Count the elements of one list that have no equal in another. */
static uint64_t count_missing(const struct catalog_value *of, const struct catalog_value *in)
{
	uint64_t count = 0;

	for (size_t i = 0; i < catalog_value_count(of); i++)
		count += !catalog_values_contain(in, catalog_value_at(of, i, NULL));
	return count;
}

/* Describe one change: "from" and "to" if each side is text or absent, "added" and "removed" for
 * lists, and otherwise only the field name.  NULL when out of memory. */
static struct catalog_value *describe_change(const char *key, const struct catalog_value *older,
					     const struct catalog_value *newer,
					     const struct history *history)
{
	const struct catalog_value *before = catalog_value_get(older, key),
				   *after = catalog_value_get(newer, key);
	enum catalog_value_type was = catalog_value_type(before), is = catalog_value_type(after);
	const char *lang = history->lang;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "field", key);
	if (was != CATALOG_VALUE_LIST && is != CATALOG_VALUE_LIST &&
	    (node_version_withholds(&history->first, older, key) ||
	     node_version_withholds(&history->first, newer, key)))
		return fields;
	if (strcmp(key, "title") == 0) { /* short enough to report in the user's language */
		catalog_map_text(&fields, "from", catalog_listing_text(before, lang, NULL));
		catalog_map_text(&fields, "to", catalog_listing_text(after, lang, NULL));
	} else if ((was == CATALOG_VALUE_STRING || before == NULL) &&
		   (is == CATALOG_VALUE_STRING || after == NULL)) {
		catalog_map_text(&fields, "from", catalog_value_text(before));
		catalog_map_text(&fields, "to", catalog_value_text(after));
	} else if ((was == CATALOG_VALUE_LIST || before == NULL) &&
		   (is == CATALOG_VALUE_LIST || after == NULL) &&
		   catalog_value_count(before) * catalog_value_count(after) <= COMPARISONS_MAX) {
		catalog_map_count(&fields, "added", count_missing(after, before));
		catalog_map_count(&fields, "removed", count_missing(before, after));
	}
	return fields;
}

/* Whether two listings have the same files apart from scan results; false without memory. */
static bool has_same_files(const struct catalog_value *before, const struct catalog_value *after)
{
	struct catalog_value *older, *newer;
	bool is_same;

	if (!catalog_scanned_any(before) && !catalog_scanned_any(after))
		return false;
	older = catalog_value_clone(before);
	newer = catalog_value_clone(after);
	is_same = older != NULL && newer != NULL && catalog_scanned_strip(older) == 0 &&
		  catalog_scanned_strip(newer) == 0 &&
		  catalog_value_equal(catalog_value_get(older, "distribution"),
				      catalog_value_get(newer, "distribution"));
	catalog_value_free(older);
	catalog_value_free(newer);
	return is_same;
}

/* The title of a file, or else the last segment of its link, or else that link.  The result may be
 * in room. */
static const char *name_file(const struct catalog_value *file, const char *lang,
			     char room[CATALOG_URL_BYTES_MAX + 1])
{
	const char *title = catalog_listing_text(catalog_value_get(file, "title"), lang, NULL);
	size_t len;

	if (title != NULL && strlen(title) <= NAME_BYTES_MAX)
		return title;
	len = catalog_file_segment(catalog_scanned_url(file), room);
	room[len] = '\0';
	return len > 0 && catalog_utf8_is_text(room, len, false) ? room : catalog_scanned_url(file);
}

/* Add the files whose checksums differ to a change, as "replaced".  A name can reveal a link, so it
 * is null if readers may not see all links of the newer version. */
static void add_replaced(struct catalog_value **change, const struct catalog_value *older,
			 const struct catalog_value *newer, const struct history *history)
{
	struct catalog_value *files = node_version_replaced_files(newer, older), *list;
	char room[CATALOG_URL_BYTES_MAX + 1];
	bool is_withheld;
	int r = files != NULL ? 0 : -ENOMEM;

	if (catalog_value_count(files) > 0) {
		is_withheld = node_version_withholds(&history->first, newer, "distribution");
		list = catalog_map_check(&r, catalog_value_new_list());
		for (size_t i = 0; i < catalog_value_count(files) && r == 0; i++) {
			struct catalog_value *fields = catalog_map_new();

			catalog_map_text(&fields, "name",
					 is_withheld ? NULL
						     : name_file(catalog_value_at(files, i, NULL),
								 history->lang, room));
			r = catalog_map_append(&fields, list);
		}
		catalog_map_value(change, "replaced", list);
	}
	if (r != 0)
		catalog_map_drop(change);
	catalog_value_free(files);
}

static int add_change(const char *key, const struct catalog_value *older,
		      const struct catalog_value *newer, const struct history *history,
		      struct catalog_value *changes)
{
	bool is_files = strcmp(key, "distribution") == 0 && catalog_value_get(older, key) != NULL &&
			catalog_value_get(newer, key) != NULL;
	struct catalog_value *fields;

	if (is_files && has_same_files(older, newer)) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "field", key);
		catalog_map_bool(&fields, "scan", true);
	} else {
		fields = describe_change(key, older, newer, history);
	}
	if (is_files)
		add_replaced(&fields, older, newer, history);
	return catalog_map_append(&fields, changes);
}

/* Return the changes between two listings, or NULL when out of memory. */
static struct catalog_value *compare(const struct catalog_value *before,
				     const struct catalog_value *after,
				     const struct history *history)
{
	struct catalog_value *changes = catalog_value_new_list();
	int r = changes == NULL ? -ENOMEM : 0;
	const char *key;

	for (size_t i = 0; i < catalog_value_count(after) && r == 0; i++) {
		const struct catalog_value *is = catalog_value_at(after, i, &key),
					   *was = catalog_value_get(before, key);

		if (!is_kept(key) && (was == NULL || !catalog_value_equal(was, is)))
			r = add_change(key, before, after, history, changes);
	}
	for (size_t i = 0; i < catalog_value_count(before) && r == 0; i++) {
		(void)catalog_value_at(before, i, &key); /* only the key is needed */
		if (!is_kept(key) && catalog_value_get(after, key) == NULL)
			r = add_change(key, before, after, history, changes);
	}
	if (r == 0)
		return changes;
	catalog_value_free(changes);
	return NULL;
}

/* Read the entry at index.  *ret_body is NULL if it is invalid.
 * Returns 0, -ENOENT if it is no longer stored, -ENOMEM, -EIO. */
static int read_version(struct history *history, uint64_t index, struct catalog_entry *ret_entry,
			struct catalog_value **ret_body)
{
	int r;

	history->bytes.len = 0;
	r = node_display_read(history->txn, history->log, index, history->is_own, &history->bytes);
	if (r != 0)
		return r;
	if (catalog_entry_decode(catalog_buffer_span(&history->bytes), ret_entry) != 0)
		return -EIO;
	r = ret_entry->kind == CATALOG_ENTRY_PUT
		    ? catalog_stored_decode(ret_entry->body, CATALOG_LISTING_ANY_KEYS, ret_body)
		    : node_display_withdrawal(history->txn, history->log, index, ret_entry,
					      ret_body);
	return r == -EBADMSG ? 0 : r;
}

/* Add a version.  body is its listing or its withdrawal reason.  before is the previous listing, or
 * NULL if there is none or it is not stored. */
static int add_version(struct history *history, uint64_t index, int64_t time_s,
		       enum catalog_entry_kind kind, const struct catalog_value *body,
		       const struct catalog_value *before)
{
	const struct catalog_value *title = catalog_value_get(body, "title");
	bool is_put = kind == CATALOG_ENTRY_PUT;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "entry", index);
	catalog_map_count(&fields, "number", index + 1);
	catalog_map_text(&fields, "pin", history->pin);
	catalog_map_time(&fields, "time", time_s);
	catalog_map_text(&fields, "state", is_put ? "listed" : "withdrawn");
	catalog_map_text(&fields, "reason",
			 is_put || history->is_erased
				 ? NULL
				 : catalog_value_text(catalog_value_get(body, "reason")));
	history->is_erased |= !is_put && catalog_value_get_bool(body, "erase");
	catalog_map_text(&fields, "title",
			 is_put && !node_version_withholds(&history->first, body, "title")
				 ? catalog_readable_text(title, history->lang, NULL)
				 : NULL);
	if (history->is_step)
		catalog_map_bool(&fields, "erases_older", true);
	else if (is_put && body == NULL)
		catalog_map_bool(&fields, "invalid", true);
	else if (is_put && before != NULL)
		catalog_map_value(&fields, "changes", compare(before, body, history));
	return catalog_map_append(&fields, history->versions);
}

/* Add a page of versions from index backwards.  *ret_older is set if there were older versions,
 * whether or not they are stored.  An erasure and the entry after it stay on one page. */
static int walk(struct history *history, uint64_t index, bool *ret_older)
{
	struct catalog_value *body = NULL;
	struct catalog_entry entry = {.prev = CATALOG_ENTRY_PREV_NONE};
	size_t count = 0;
	int r = read_version(history, index, &entry, &body);

	while (r == 0) {
		struct catalog_entry older = {.prev = CATALOG_ENTRY_PREV_NONE};
		struct catalog_value *before = NULL;
		enum catalog_entry_kind kind = entry.kind;
		int64_t time_s = entry.time_s;
		uint64_t prev = entry.prev;

		(void)catalog_entry_pin_write(index, catalog_buffer_span(&history->bytes),
					      history->pin);
		if (prev != CATALOG_ENTRY_PREV_NONE)
			r = read_version(history, prev, &older, &before);
		else
			r = -ENODATA;
		*ret_older = r != 0 && prev != CATALOG_ENTRY_PREV_NONE;
		if (r == 0 || r == -ENOENT || r == -ENODATA) {
			int added = add_version(history, index, time_s, kind, body,
						older.kind == CATALOG_ENTRY_PUT ? before : NULL);

			r = added != 0 ? added : r;
		}
		/* A batch ends with a state entry, so readers never saw this withdrawal. */
		history->is_step = false;
		if (r == 0 && kind == CATALOG_ENTRY_PUT && prev + 1 == index)
			(void)catalog_entry_erases(older.kind, older.body, &history->is_step);
		if (r == 0 && ++count >= NODE_HISTORY_VERSIONS_MAX && !history->is_step) {
			history->next = history->is_erased ? 0 : prev + 1;
			*ret_older = true;
			r = -ENODATA;
		}
		catalog_value_free(body);
		body = before;
		entry = older;
		index = prev;
	}
	catalog_value_free(body);
	return r == -ENOENT || r == -ENODATA ? 0 : r;
}

/* Find the first entry of the page.  The history of an erased current version is empty. */
static int find_first(struct history *history, const struct catalog_member *member,
		      const struct catalog_value *request, uint64_t *ret_index,
		      struct node_error *error)
{
	const char *id = catalog_value_get_text(request, "id");
	int r = history->is_own ? 0 : node_display_check(history->txn, member->index, id, error);

	if (r != 0 || (r = node_version_check_hash(history->txn, member, request, error)) != 0)
		return r;
	r = catalog_log_find(history->txn, member->index, CATALOG_ENTRY_PUT, id, ret_index, NULL);
	if (r == -ENOENT)
		return node_error_set(error, r, "%s (%s) has no listing with id \"%s\"",
				      member->title, member->name, id);
	if (r != 0)
		return node_answer_failed(error, r, "history");
	if (history->is_own && catalog_value_get(request, "entry") == NULL)
		return 0;
	r = node_version_open(history->txn, member, request, &history->first, error);
	*ret_index = history->first.index;
	return r == -ENOENT && catalog_value_get(request, "entry") == NULL ? 0 : r;
}

int node_history_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *id = catalog_value_text(catalog_value_get(request, "id"));
	struct history history = {.lang = catalog_value_text(catalog_value_get(request, "lang"))};
	const struct catalog_member *member = NULL;
	struct catalog_value *fields;
	bool is_older = false, is_hole;
	uint64_t index = 0;
	int r;

	r = node_answer_member(options, catalog_value_text(catalog_value_get(request, "member")),
			       &member, ret_error);
	if (r == 0)
		r = node_answer_begin(options, &history.txn, "history", ret_error);
	if (r != 0)
		return r;
	history.log = member->index;
	history.is_own = node_display_is_own(options, request, member);
	r = find_first(&history, member, request, &index, ret_error);
	if (r != 0) {
		node_version_close(&history.first);
		catalog_store_end(history.txn);
		return r;
	}
	is_hole =
		catalog_hole_is(history.txn, member->index, index) > 0; /* walk() reports errors */
	history.versions = catalog_value_new_list();
	r = history.versions == NULL ? -ENOMEM : walk(&history, index, &is_older);
	node_version_close(&history.first);
	catalog_store_end(history.txn);
	catalog_buffer_close(&history.bytes);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "member", member->name);
		catalog_map_text(&fields, "id", id);
		catalog_map_value(&fields, "versions", history.versions);
		catalog_map_bool(&fields, "older", is_older);
		if (is_hole)
			catalog_map_count(&fields, "hole", index);
		if (history.next > 0)
			catalog_map_count(&fields, "next", history.next);
		r = catalog_map_close(&fields, ret_answer);
		history.versions = NULL; /* now owned by the response */
	}
	catalog_value_free(history.versions);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "history");
}
