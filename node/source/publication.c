#include "node/source/publication.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"

#define PART       NODE_SOURCE_PUBLICATION
#define NAME_BYTES (NODE_SOURCE_NAME_BYTES_MAX + 24)
#define PAUSE_S    60 /* separates batches whose state entries and checkpoints are gone */

/* The complement puts the newest first.  A source has an index of its own publications. */
static const char *name_of(const char *source, uint64_t first, char name[NAME_BYTES])
{
	(void)snprintf(name, NAME_BYTES, "%.40s/%016" PRIx64, source, ~first); /* it fits */
	return name;
}

static int keep_name(void *room, const char *name, struct catalog_span bytes)
{
	(void)bytes;
	(void)snprintf(room, NAME_BYTES, "%s", name); /* as name_of() made it */
	return 1;
}

/* The last record that starts before an entry, or NULL. */
static int find_record(struct catalog_txn *txn, uint32_t log, const char *source, uint64_t before,
		       struct catalog_value **ret_record)
{
	char after[NAME_BYTES], name[NAME_BYTES];
	size_t len = strlen(name_of(source, before, after)) - 16;
	int r = node_source_store_each(txn, log, PART, after, keep_name, name);

	*ret_record = NULL;
	if (r != 1 || strncmp(name, after, len) != 0)
		return r == 1 ? 0 : r;
	return node_source_store_get(txn, log, PART, name + len - 1, ret_record);
}

/* Store a record, which may be NULL when out of memory, or remove it. */
static int put(struct catalog_txn *txn, uint32_t log, const struct catalog_value *record,
	       bool removes)
{
	const char *source = catalog_value_get_text(record, "source");
	uint64_t first = catalog_value_get_count(record, "first");
	char name[NAME_BYTES];
	int r = record == NULL ? -ENOMEM
			       : node_source_store_put(txn, log, PART, name_of("", first, name),
						       removes ? NULL : record);

	if (r != 0 || source[0] == '\0')
		return r;
	return node_source_store_write(txn, log, PART, name_of(source, first, name),
				       (struct catalog_span){(const uint8_t *)"", !removes});
}

int node_publication_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			   struct catalog_buffer *bytes, struct catalog_entry *ret_entry)
{
	int r;

	bytes->len = 0;
	r = catalog_log_read(txn, log, index, bytes);
	if (r == 0)
		return catalog_entry_decode(catalog_buffer_span(bytes), ret_entry) == 0 ? 0 : -EIO;
	*ret_entry = (struct catalog_entry){.kind = CATALOG_ENTRY_STATE};
	return r == -ENOENT ? catalog_log_checkpoint_at(txn, log, index + 1, bytes) : r;
}

/* Make a publication of the batch that ends at end, and starts at floor or later. */
static int find_batch(struct catalog_txn *txn, uint32_t log, uint64_t floor, uint64_t end,
		      struct catalog_value **ret_publication)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	uint64_t first = end;
	int64_t time_s = 0;
	int r = 0;

	for (; first > floor && end - first < CATALOG_LOG_BATCH_ENTRIES_MAX; first--) {
		r = node_publication_entry(txn, log, first - 1, &bytes, &entry);
		if (r == -ENOENT)
			continue;
		if (r != 0 || (first < end && (entry.kind == CATALOG_ENTRY_STATE ||
					       entry.time_s < time_s - PAUSE_S)))
			break;
		time_s = entry.time_s;
	}
	catalog_buffer_close(&bytes);
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_publication = catalog_map_new();
	catalog_map_count(ret_publication, "first", first);
	catalog_map_count(ret_publication, "end", end);
	return *ret_publication != NULL ? 0 : -ENOMEM;
}

int node_publication_find(struct catalog_txn *txn, uint32_t log, const char *source,
			  uint64_t before, struct catalog_value **ret_publication)
{
	struct catalog_log_status status = {0};
	int r = catalog_log_status(txn, log, &status);
	uint64_t end;

	*ret_publication = NULL;
	if (before > status.size)
		before = status.size;
	if (r == 0)
		r = find_record(txn, log, source, before, ret_publication);
	end = catalog_value_get_count(*ret_publication, "end");
	if (end > status.size) { /* a cut-off has revoked the rest */
		catalog_map_count(ret_publication, "end", status.size);
		return *ret_publication != NULL ? 0 : -ENOMEM;
	}
	if (r != 0 || source[0] != '\0' || end >= before)
		return r;
	catalog_map_drop(ret_publication);
	return find_batch(txn, log, end, before, ret_publication);
}

int node_publication_has_record(struct catalog_txn *txn, uint32_t log, uint64_t before)
{
	struct catalog_value *record;
	int r = find_record(txn, log, "", before, &record);

	if (r == 0)
		r = record != NULL;
	catalog_value_free(record);
	return r;
}

int node_publication_has_gap(struct catalog_txn *txn, uint32_t log, uint64_t first, uint64_t end)
{
	return node_publication_search_gaps(txn, log, first, end, NULL, NULL);
}

int node_publication_search_gaps(struct catalog_txn *txn, uint32_t log, uint64_t first,
				 uint64_t end, node_publication_test *test, void *arg)
{
	struct catalog_log_status status = {0};
	struct catalog_buffer bytes = {0};
	int r = catalog_log_status(txn, log, &status);

	for (end = end < status.size ? end : status.size; r == 0 && end > first;) {
		struct catalog_value *record;
		struct catalog_entry entry;

		r = find_record(txn, log, "", end, &record);
		while (r == 0 && end > first && end > catalog_value_get_count(record, "end")) {
			r = node_publication_entry(txn, log, --end, &bytes, &entry);
			if (r == -ENOENT)
				r = 0;
			else if (r == 0 && catalog_entry_is_listing(entry.kind))
				r = test != NULL ? test(arg, &entry) : 1;
		}
		end = catalog_value_get_count(record, "first");
		catalog_value_free(record);
	}
	catalog_buffer_close(&bytes);
	return r;
}

struct catalog_value *node_publication_describe(const struct catalog_value *request, const char *by,
						const char *author, const char *run)
{
	const struct catalog_value *given = catalog_value_get(request, "publication");
	const char *account = catalog_value_get_text(request, "account");
	const char *source = catalog_value_get_text(catalog_value_get(request, "source"), "name");
	const char *preparer = catalog_value_get_text(given, "preparer");
	struct catalog_value *record = catalog_map_new();

	if (strcmp(catalog_value_get_text(given, "by"), "harvest") == 0) {
		by = "harvest";
		author = "";
	}
	if (catalog_value_get_text(given, "run")[0] != '\0' &&
	    strlen(catalog_value_get_text(given, "run")) < NAME_BYTES)
		run = catalog_value_get_text(given, "run");
	catalog_map_text(&record, "by", account[0] != '\0' ? "editor" : by);
	catalog_map_text(&record, "author", account[0] != '\0' ? account : author);
	catalog_map_text(&record, "source", source);
	catalog_map_text(&record, "run", run);
	catalog_map_count(&record, "undoes", catalog_value_get_count(given, "undoes"));
	if (catalog_value_get_bool(given, "partial"))
		catalog_map_bool(&record, "partial", true);
	if (account[0] != '\0' && preparer[0] != '\0' && strcmp(preparer, account) != 0 &&
	    strlen(preparer) < 2 * NAME_BYTES)
		catalog_map_text(&record, "preparer", preparer);
	return record;
}

static bool continues(const struct catalog_value *last, uint64_t first,
		      const struct catalog_value *description)
{
	static const char *const keys[] = {"run", "by", "author"};
	uint64_t count = first - catalog_value_get_count(last, "first");
	bool is_same = last != NULL && catalog_value_get_count(last, "end") == first;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		is_same &= strcmp(catalog_value_get_text(last, keys[i]),
				  catalog_value_get_text(description, keys[i])) == 0;
	/* A signer that does not name its run continues it only after a full batch. */
	return is_same && (catalog_value_get_text(last, "run")[0] != '\0' ||
			   count % CATALOG_LOG_BATCH_ENTRIES_MAX == 0);
}

/* An undo belongs to the source of what it undoes.  If that was an undo too, its own target is in
 * effect again. */
static int mark_undone(struct catalog_txn *txn, uint32_t log, struct catalog_value **undo)
{
	uint64_t end = catalog_value_get_count(*undo, "undoes");
	bool is_partial = catalog_value_get_bool(*undo, "partial"), is_left = false;
	int r = 0;

	for (size_t depth = 0;
	     r == 0 && end > 0 && end <= catalog_value_get_count(*undo, "first") &&
	     depth < CATALOG_LOG_BATCH_ENTRIES_MAX;
	     depth++) {
		struct catalog_value *undone;

		r = node_publication_find(txn, log, "", end, &undone);
		end = catalog_value_get_count(undone, "undoes");
		catalog_map_text(undo, "source", catalog_value_get_text(undone, "source"));
		catalog_map_bool(&undone, "undone", depth % 2 == 0 && !is_partial);
		catalog_map_bool(&undone, "partly_undone",
				 is_partial && (depth % 2 == 0 || is_left));
		is_left = is_partial;
		is_partial |= catalog_value_get_bool(undone, "partial");
		if (r == 0)
			r = put(txn, log, undone, false);
		catalog_value_free(undone);
	}
	return r;
}

int node_publication_add(struct catalog_txn *txn, uint32_t log, uint64_t first, uint64_t end,
			 const struct catalog_value *description)
{
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_STATE};
	struct catalog_value *record = NULL;
	struct catalog_buffer bytes = {0};
	int r = 0;

	assert(first <= end);
	for (uint64_t i = first; r == 0 && i < end && !catalog_entry_is_listing(entry.kind); i++)
		if ((r = node_publication_entry(txn, log, i, &bytes, &entry)) == -ENOENT)
			r = 0;
	catalog_buffer_close(&bytes);
	if (r != 0 || !catalog_entry_is_listing(entry.kind))
		return r;
	/* After a cut-off, these entry numbers may have records already. */
	while (r == 0 && (r = find_record(txn, log, "", UINT64_MAX, &record)) == 0 &&
	       catalog_value_get_count(record, "end") > first) {
		catalog_map_count(&record, "end", first);
		r = put(txn, log, record, catalog_value_get_count(record, "first") >= first);
		catalog_map_drop(&record);
	}
	if (r == 0 && !continues(record, first, description)) {
		catalog_value_free(record);
		record = catalog_value_clone(description);
		catalog_map_count(&record, "first", first);
		catalog_map_time(&record, "time", entry.time_s);
		r = mark_undone(txn, log, &record);
	}
	catalog_map_count(&record, "end", end);
	if (r == 0)
		r = put(txn, log, record, false);
	catalog_value_free(record);
	return r;
}
