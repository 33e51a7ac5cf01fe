#include "node/answer/attached.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/view.h"
#include "catalog/model/columns.h"
#include "catalog/model/stored.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/answer/own_log.h"

/* A page ends after so many rows of the view, or once it has so many files. */
#define PAGE_ROWS  5000
#define PAGE_FILES 500

#define NAMED_VERSIONS_MAX 1000 /* of one listing */

/* The newest entry of a listing, and the page that is being filled. */
struct reader {
	struct catalog_txn *txn;
	uint32_t log;
	struct catalog_view_row row;
	struct node_answer_room room;
	struct catalog_entry entry;
	const struct catalog_value *listing; /* NULL unless its body mentions an attached file */
	struct catalog_value *listings;
	size_t file_count;
	const char *lang; /* of titles; NULL unless names were asked for */
};

/* Returns 0, -ENOENT if the log has no listing with this key, -EIO. */
static int find_row(struct reader *reader, const struct catalog_hash *key)
{
	int r = catalog_view_get(reader->txn, reader->log, key, &reader->row);

	return r == 0 && reader->row.kind != CATALOG_ENTRY_PUT &&
			       reader->row.kind != CATALOG_ENTRY_WITHDRAW
		       ? -ENOENT
		       : r;
}

/* Read the entry of the row.  Returns 0, -ESTALE if it is a withdrawal or erased,
 * CATALOG_HOLE_ERROR, -EBADMSG, -ENOMEM, -EIO. */
static int read_listing(struct reader *reader)
{
	bool is_erased = false;
	int r = catalog_erased_is_current(reader->txn, reader->log, reader->row.index, &is_erased);
	const struct catalog_span *body = &reader->entry.body;

	reader->listing = NULL;
	reader->entry.id[0] = '\0';
	if (r == 0 && is_erased) /* a peer's word must not delete the files */
		r = catalog_hole_is_received(reader->txn, reader->log, reader->row.index);
	if (r != 0 || is_erased)
		return r > 0 ? CATALOG_HOLE_ERROR : r < 0 ? r : -ESTALE;
	r = node_answer_entry_as(reader->txn, reader->log, reader->row.index, true,
				 &reader->room.bytes, &reader->entry);
	if (r != 0 || reader->row.kind != CATALOG_ENTRY_PUT)
		return r != 0 ? r : -ESTALE;
	if (memmem(body->bytes, body->len, CATALOG_ATTACHED_PATH, strlen(CATALOG_ATTACHED_PATH)) ==
	    NULL)
		return 0;
	return catalog_stored_read(*body, CATALOG_LISTING_ANY_KEYS, NULL, &reader->room.body,
				   &reader->listing);
}

static int find_file(struct reader *reader, const struct catalog_value *request,
		     struct catalog_attached *ret_file)
{
	struct catalog_hash key;
	int r = catalog_hash_from_hex(catalog_value_get_text(request, "key"), &key);

	if (r == 0)
		r = catalog_hidden_check_record(reader->txn, reader->log, &key, NULL);
	if (r == 0)
		r = find_row(reader, &key);
	if (r == 0)
		r = read_listing(reader);
	if (r == 0)
		r = catalog_attached_find(reader->entry.id, reader->listing,
					  catalog_value_get_text(request, "name"), ret_file);
	return r == -EBADMSG || r == -EACCES ? -ENOENT : r;
}

int node_attached_file(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct catalog_value *fields;
	struct catalog_attached file;
	struct reader reader = {0};
	int r;

	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "%s", node_own_log_no_key(options));
	if (node_confirm_is_recovering(options))
		return node_error_set(ret_error, -EINPROGRESS,
				      "the log of %s is being recovered; try again later",
				      options->member->name);
	r = node_answer_begin(options, &reader.txn, "file", ret_error);
	if (r != 0)
		return r;
	reader.log = options->member->index;
	r = find_file(&reader, request, &file);
	catalog_store_end(reader.txn);
	node_answer_room_close(&reader.room);
	if (r == -ENOENT || r == -ESTALE || r == CATALOG_HIDDEN_ERROR)
		return node_error_set(ret_error, r, "%s",
				      r == -ENOENT   ? "no open listing has this file"
				      : r == -ESTALE ? "the listing is withdrawn"
						     : "the listing is hidden");
	if (r == CATALOG_HOLE_ERROR)
		return node_error_set(ret_error, r, "the listing is unavailable");
	if (r != 0)
		return node_answer_failed(ret_error, r, "file");
	fields = catalog_map_of("sha256", catalog_value_new_string(file.sha256));
	catalog_map_text(&fields, "label", file.label);
	catalog_map_value(&fields, "size", catalog_value_new_int(file.size));
	return catalog_map_close(&fields, ret_answer);
}

/* The caller owns the list; NULL when out of memory. */
static struct catalog_value *list_files(const struct reader *reader)
{
	const struct catalog_value *all = catalog_value_get(reader->listing, "distribution");
	struct catalog_value *files = catalog_value_new_list(), *terms = NULL;

	for (size_t i = 0; files != NULL && i < catalog_value_count(all); i++) {
		const struct catalog_value *one = catalog_value_at(all, i, NULL);
		struct catalog_attached file;
		struct catalog_value *fields;

		if (!catalog_attached_read(reader->entry.id, one, &file))
			continue;
		if (terms == NULL)
			terms = catalog_terms_read(reader->listing);
		fields = catalog_map_of("size", catalog_value_new_int(file.size));
		catalog_map_text(&fields, "name", file.name);
		catalog_map_text(&fields, "url", catalog_value_get_text(one, "downloadURL"));
		catalog_map_text(&fields, "sha256", file.sha256);
		catalog_map_bool(&fields, "open", catalog_attached_is_open(terms, one));
		if (catalog_columns_count_left_out(one) > 0)
			catalog_map_bool(&fields, "omits", true);
		if (catalog_map_append(&fields, files) != 0)
			catalog_map_drop(&files);
	}
	catalog_value_free(terms);
	return files;
}

static void name_files(const struct catalog_entry *entry, const struct catalog_value *listing,
		       struct catalog_value **named)
{
	const struct catalog_value *all = catalog_value_get(listing, "distribution");
	struct catalog_attached file;

	for (size_t i = 0; i < catalog_value_count(all); i++) {
		struct catalog_value *fields;

		if (!catalog_attached_read(entry->id, catalog_value_at(all, i, NULL), &file))
			continue;
		fields = catalog_value_take(*named, file.sha256);
		if (fields == NULL) /* the newest name counts */
			fields = catalog_map_of("name", catalog_value_new_string(file.label));
		catalog_map_value(&fields, "time", catalog_value_new_int(entry->time_s));
		catalog_map_named(named, file.sha256, fields);
	}
}

/* Add "title" and "named".  They only inform, so the first unreadable version ends the search. */
static void add_names(struct reader *reader, struct catalog_value **fields)
{
	struct catalog_value *named = catalog_map_new();
	struct catalog_entry entry = {.prev = reader->row.index};
	bool erases = false;

	for (size_t i = 0; i < NAMED_VERSIONS_MAX && entry.prev != CATALOG_ENTRY_PREV_NONE; i++) {
		const struct catalog_value *listing;

		if (node_answer_entry_as(reader->txn, reader->log, entry.prev, true,
					 &reader->room.bytes, &entry) != 0 ||
		    catalog_entry_erases(entry.kind, entry.body, &erases) != 0 || erases)
			break;
		if (entry.kind != CATALOG_ENTRY_PUT ||
		    catalog_stored_read(entry.body, CATALOG_LISTING_ANY_KEYS, NULL,
					&reader->room.body, &listing) != 0)
			continue;
		if (catalog_value_get(*fields, "title") == NULL)
			catalog_map_text(fields, "title",
					 catalog_readable_own(catalog_value_get(listing, "title"),
							      reader->lang));
		name_files(&entry, listing, &named);
	}
	catalog_map_value(fields, "named", named);
}

/* Add the listing of the row to the page, if it has files or was asked for. */
static int add_listing(struct reader *reader, bool is_asked)
{
	struct catalog_value *fields, *files;
	int r = read_listing(reader);

	if (r == -ENOMEM || (r != 0 && !is_asked))
		return r == -ENOMEM ? r : 0; /* a damaged entry must not hide the others */
	if (r != 0)
		reader->listing = NULL;
	files = list_files(reader);
	if (files != NULL && catalog_value_count(files) == 0 && !is_asked) {
		catalog_value_free(files);
		return 0;
	}
	reader->file_count += catalog_value_count(files);
	fields = catalog_map_of("files", files);
	catalog_map_hash(&fields, "key", &reader->row.thing);
	catalog_map_text(&fields, "id", reader->entry.id);
	catalog_map_count(&fields, "entry", reader->row.index);
	catalog_map_text(&fields, "state",
			 r == 0         ? "current"
			 : r == -ESTALE ? "withdrawn"
					: "unreadable");
	if (reader->lang != NULL)
		add_names(reader, &fields);
	return catalog_map_append(&fields, reader->listings);
}

static int add_asked(struct reader *reader, const struct catalog_value *keys)
{
	int r = catalog_value_count(keys) <= NODE_ATTACHED_KEYS_MAX ? 0 : -EINVAL;

	for (size_t i = 0; r == 0 && i < catalog_value_count(keys); i++) {
		const char *text = catalog_value_text(catalog_value_at(keys, i, NULL));
		struct catalog_hash key;

		if (text == NULL || catalog_hash_from_hex(text, &key) != 0)
			return -EINVAL;
		r = find_row(reader, &key);
		r = r == 0 ? add_listing(reader, true) : r == -ENOENT ? 0 : r;
	}
	return r;
}

/* Returns 0 at the end of the view, 1 if more rows may follow reader->row, or an error. */
static int add_current(struct reader *reader, const char *after)
{
	struct catalog_cursor *cursor = NULL;
	int r;

	if (after[0] != '\0' && catalog_hash_from_hex(after, &reader->row.thing) != 0)
		return -EINVAL;
	r = catalog_store_cursor_open(reader->txn, CATALOG_TABLE_VIEW, &cursor);
	for (size_t i = 0; r == 0 && i < PAGE_ROWS && reader->file_count < PAGE_FILES; i++) {
		struct catalog_hash last = reader->row.thing;

		r = catalog_view_next(cursor, reader->log, i > 0 || after[0] != '\0' ? &last : NULL,
				      &reader->row);
		if (r == 0 && reader->row.kind == CATALOG_ENTRY_PUT)
			r = add_listing(reader, false);
	}
	catalog_store_cursor_close(cursor);
	return r == 0 ? 1 : r == -ENOENT ? 0 : r;
}

int node_attached_read_page(struct catalog_store *store, uint32_t log,
			    const struct catalog_value *request, struct catalog_value **ret_page)
{
	const struct catalog_value *keys = catalog_value_get(request, "keys");
	struct reader reader = {.log = log,
				.lang = catalog_value_text(catalog_value_get(request, "names"))};
	struct catalog_value *fields;
	int r = catalog_store_begin(store, &reader.txn);

	if (r != 0)
		return r;
	reader.listings = catalog_value_new_list();
	r = reader.listings == NULL ? -ENOMEM
	    : keys != NULL ? add_asked(&reader, keys)
			   : add_current(&reader, catalog_value_get_text(request, "after"));
	catalog_store_end(reader.txn);
	node_answer_room_close(&reader.room);
	fields = catalog_map_of("listings", reader.listings);
	if (r > 0)
		catalog_map_hash(&fields, "next", &reader.row.thing);
	else
		catalog_map_null(&fields, "next");
	if (r >= 0)
		return catalog_map_close(&fields, ret_page);
	catalog_map_drop(&fields);
	return r;
}

/* As the pruner counts it; 0: unlimited. */
static unsigned retention_days(const struct node_control_options *options)
{
	unsigned least = catalog_charter_profile(options->charter)->retention_days;

	return options->retention_days > 0 && least > options->retention_days
		       ? least
		       : options->retention_days;
}

int node_attached_files(const struct node_control_options *node,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	struct node_control_options named = *node, *options = &named;
	struct catalog_log_status status = {0};
	struct catalog_value *page = NULL;
	bool is_confirmed, is_recovering;
	int r;

	if (name != NULL) {
		named.member = catalog_charter_member_named(node->charter, name);
		named.secret = NULL;
		if (named.member == NULL)
			return node_error_set(ret_error, -ENOENT, "files: unknown member \"%s\"",
					      name);
	}
	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "%s", node_own_log_no_key(options));
	/* The snapshot is taken afterwards, so that it has all that was confirmed. */
	is_recovering = node_confirm_is_recovering(options);
	is_confirmed =
		!is_recovering &&
		(options->secret != NULL
			 ? node_confirm_check(options, "list", NULL)
			 : node_confirm_check_hosted(options, options->member, "list", NULL)) == 0;
	r = node_own_log_status(options, &status);
	if (r == 0)
		r = node_attached_read_page(options->store, options->member->index, request, &page);
	if (r == -EINVAL)
		return node_error_set(ret_error, r,
				      "files: expected at most %d record keys in hexadecimal",
				      NODE_ATTACHED_KEYS_MAX);
	if (r != 0)
		return node_answer_failed(ret_error, r, "files");
	catalog_map_bool(&page, "confirmed", is_confirmed);
	catalog_map_bool(&page, "recovering", is_recovering);
	catalog_map_count(&page, "size", status.size);
	catalog_map_count(&page, "retention_days", retention_days(options));
	return catalog_map_close(&page, ret_answer);
}
