#include "node/answer/export.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/mask.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "node/evidence.h"

/* Where an export is: the next entry to look at, of the member at place in the charter. */
struct export
{
	const struct node_control_options *options;
	struct catalog_txn *txn;
	const struct catalog_member *only; /* NULL: all members */
	bool wants_withdrawn;              /* instead of the current listings */
	bool wants_titles;                 /* of each listing only the title */
	bool is_own;                       /* hidden listings are included */
	size_t place;
	uint64_t index;
	size_t limit, scanned, bytes_len;
	struct catalog_value *items;
	struct catalog_buffer bytes;
};

/* Read "member/index". */
static int read_after(struct export *export, const char *after, struct node_error *error)
{
	const struct catalog_charter *charter = export->options->charter;
	const char *slash = strrchr(after, '/');
	char *end = NULL;
	size_t i, len;

	errno = 0;
	if (slash != NULL && slash[1] >= '0' && slash[1] <= '9') {
		export->index = strtoull(slash + 1, &end, 10);
		len = (size_t)(slash - after);
		for (i = 0; i < catalog_charter_member_count(charter); i++) {
			const char *name = catalog_charter_member_at(charter, i)->name;

			if (errno == 0 && *end == '\0' && strlen(name) == len &&
			    memcmp(name, after, len) == 0) {
				export->place = i;
				return 0;
			}
		}
	}
	return node_error_set(error, -EINVAL,
			      "after: \"%.60s\" is not a valid export position; use the \"after\" "
			      "value from the previous response",
			      after);
}

static bool is_full(const struct export *export)
{
	return catalog_value_count(export->items) >= export->limit ||
	       export->bytes_len >= NODE_EXPORT_ITEMS_BYTES ||
	       export->scanned >= NODE_EXPORT_SCANNED_MAX;
}

/* Add a withdrawal, with the title of the version before it if that is still stored. */
static int export_withdrawal(struct export *export, const struct catalog_member *member,
			     const struct catalog_entry *entry)
{
	struct catalog_value *fields = catalog_map_new(), *listing = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_entry before;

	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "id", entry->id);
	catalog_map_count(&fields, "entry", export->index);
	catalog_map_time(&fields, "time", entry->time_s);
	if (entry->prev != CATALOG_ENTRY_PREV_NONE &&
	    node_display_read(export->txn, member->index, entry->prev, export->is_own,
			      &bytes) == 0 &&
	    catalog_entry_decode(catalog_buffer_span(&bytes), &before) == 0 &&
	    before.kind == CATALOG_ENTRY_PUT &&
	    catalog_stored_decode(before.body, CATALOG_LISTING_ANY_KEYS, &listing) == 0)
		catalog_map_value(&fields, "title", catalog_value_take(listing, "title"));
	export->bytes_len += bytes.len;
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return catalog_map_append(&fields, export->items);
}

/* Add the entry at hand if it is a current listing. */
static int export_entry(struct export *export, const struct catalog_member *member)
{
	struct catalog_value *listing = NULL;
	struct catalog_entry entry;
	struct catalog_value *fields;
	uint64_t newest;
	int r;

	export->scanned++;
	export->bytes.len = 0;
	r = node_display_read(export->txn, member->index, export->index, export->is_own,
			      &export->bytes);
	if (r == CATALOG_HIDDEN_ERROR)
		return 0;
	if (r != 0)
		return r == -ENOENT ? -EIO : r;
	if (catalog_entry_decode(catalog_buffer_span(&export->bytes), &entry) != 0)
		return -EIO;
	if (entry.kind != (export->wants_withdrawn ? CATALOG_ENTRY_WITHDRAW : CATALOG_ENTRY_PUT))
		return 0;
	r = catalog_log_find(export->txn, member->index, CATALOG_ENTRY_PUT, entry.id, &newest,
			     NULL);
	if (r != 0 || newest != export->index)
		return r == -ENOENT ? -EIO : r;
	if (export->wants_withdrawn)
		return export_withdrawal(export, member, &entry);
	r = catalog_stored_decode(entry.body, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r != 0)
		return r == -ENOMEM ? r : 0; /* signed, and no listing: nothing for others */
	export->bytes_len += entry.body.len;
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "id", entry.id);
	if (export->wants_titles) {
		catalog_map_value(&fields, "title", catalog_value_take(listing, "title"));
		catalog_value_free(listing);
		return catalog_map_append(&fields, export->items);
	}
	catalog_map_value(&fields, "listing", listing);
	catalog_map_count(&fields, "entry", export->index);
	catalog_map_count(&fields, "number", export->index + 1);
	catalog_map_time(&fields, "time", entry.time_s);
	node_evidence_fields(&fields, export->options->public_url, member->name, entry.id);
	return catalog_map_append(&fields, export->items);
}

/* Go on with the member at hand.  Returns 0 when its log is through, 1 when the answer is full. */
static int export_log(struct export *export, const struct catalog_member *member)
{
	int r;

	while ((r = catalog_log_next(export->txn, member->index, export->index, &export->index)) ==
	       0) {
		if (is_full(export))
			return 1;
		if ((r = export_entry(export, member)) != 0)
			return r;
		export->index++;
	}
	return r == -ENOENT ? 0 : r;
}

static int export_logs(struct export *export)
{
	const struct catalog_charter *charter = export->options->charter;

	for (; export->place < catalog_charter_member_count(charter); export->place++) {
		const struct catalog_member *member =
			catalog_charter_member_at(charter, export->place);
		int r = export->only == NULL || export->only == member ? export_log(export, member)
								       : 0;

		if (r != 0)
			return r;
		export->index = 0;
	}
	return 0;
}

static void after_field(struct catalog_value **fields, const struct export *export)
{
	char after[CATALOG_MEMBER_NAME_BYTES_MAX + 24];

	(void)snprintf(after, sizeof after, "%s/%" PRIu64,
		       catalog_charter_member_at(export->options->charter, export->place)->name,
		       export->index); /* it fits */
	catalog_map_text(fields, "after", after);
}

int node_export_answer(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	const char *after = catalog_value_text(catalog_value_get(request, "after"));
	struct export export = {.options = options,
				.wants_titles = catalog_value_get_bool(request, "titles"),
				.wants_withdrawn = catalog_value_get_bool(request, "withdrawn")};
	struct catalog_value *fields;
	uint64_t generation = 0;
	int more, r;

	r = node_answer_number(request, "limit", NODE_EXPORT_ITEMS_MAX, 1, NODE_EXPORT_ITEMS_MAX,
			       &export.limit, ret_error);
	if (r == 0 && name != NULL)
		r = node_answer_member(options, name, &export.only, ret_error);
	if (r == 0 && after != NULL)
		r = read_after(&export, after, ret_error);
	if (r == 0)
		r = node_answer_begin(options, &export.txn, "export", ret_error);
	if (r != 0)
		return r;
	export.is_own = node_display_is_own(options, request, export.only);
	export.items = catalog_value_new_list();
	more = export.items == NULL ? -ENOMEM : export_logs(&export);
	if (more >= 0 && (r = catalog_index_mask_generation(export.txn, &generation)) != 0)
		more = r;
	catalog_store_end(export.txn);
	catalog_buffer_close(&export.bytes);
	if (more < 0) {
		catalog_value_free(export.items);
		return node_answer_failed(ret_error, more, "export");
	}
	fields = catalog_map_new();
	catalog_map_value(&fields, "items", export.items);
	if (generation > 0)
		catalog_map_count(&fields, "generation", generation);
	if (more == 1)
		after_field(&fields, &export);
	else
		catalog_map_null(&fields, "after");
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "export");
}
