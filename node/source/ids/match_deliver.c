/* Passes on a record whose id is final.  Only then can an answer overrule its remark. */
#include "node/source/ids/match_state.h"

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/model/stored.h"
#include "catalog/reader/core/excerpt.h"
#include "node/source/layout/layout.h"
#include "node/source/row.h"

int node_match_deliver_note(struct node_match *match, const struct catalog_value *row)
{
	const struct catalog_value *hold = catalog_value_get(row, "hold");
	const char *column = catalog_value_get_text(hold, "column");
	const struct catalog_value *gone = catalog_value_get(match->options.layout, "gone");
	bool is_open = node_reason_named(catalog_value_get_text(row, "waiting"))->waits_cell;
	bool names_cell = column[0] != '\0' && catalog_value_get_text(hold, "value")[0] != '\0';
	char key[NODE_LAYOUT_KEY_BYTES];
	int r = 0;

	if (!is_open || !names_cell ||
	    !catalog_values_contain_text(gone, node_layout_key(column, key)))
		return 0;
	if (match->unanswered == NULL)
		match->unanswered = catalog_map_check(&r, catalog_value_new_map());
	catalog_map_put(&r, match->unanswered, catalog_value_get_text(row, "id"),
			catalog_value_clone(hold));
	return r;
}

/* Give a record the remark that its row had.  title is room for the hold's title. */
static int restore_remark(const struct catalog_value *hold, struct catalog_reader_record *record,
			  char title[CATALOG_READER_HOLD_BYTES])
{
	struct catalog_value *listing;
	int r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);

	if (r != 0)
		return r;
	catalog_reader_excerpt(
		catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL), title,
		CATALOG_READER_HOLD_BYTES);
	catalog_value_free(listing);
	record->hidden = CATALOG_READER_PRIVATE;
	record->is_doubtful = true;
	record->hold =
		(struct catalog_reader_hold){.column = catalog_value_get_text(hold, "column"),
					     .value = catalog_value_get_text(hold, "value"),
					     .title = title,
					     .is_remark = true};
	return 0;
}

int node_match_deliver(const struct node_match *match, struct catalog_reader_record record,
		       const struct catalog_value *repairs)
{
	int64_t answer = 0, sum = 1;
	char id[ID_BYTES], title[CATALOG_READER_HOLD_BYTES];
	const struct catalog_value *hold = NULL;
	int r;

	if (match->unanswered != NULL && record.id != NULL && is_publishable(&record))
		hold = catalog_value_get(
			match->unanswered,
			catalog_prefix_apply(match->options.prefix, record.id, id));
	if (hold != NULL && (r = restore_remark(hold, &record, title)) != 0)
		return r;
	if (record.hold.is_remark && record.id != NULL) {
		answer = catalog_value_get_int(
			catalog_value_get(match->options.layout, "remarks"),
			catalog_prefix_apply(match->options.prefix, record.id, id), 0);
		sum = node_layout_remark_sum(record.hold.value);
		record.hold.is_remark = answer != -sum;
		/* Whoever refuses the row has decided that its listing goes too. */
		if (answer == -sum)
			record.is_doubtful = false;
	}
	if (answer == sum) {
		record.hidden = CATALOG_READER_SHOWN;
		record.is_doubtful = false;
		record.hold = (struct catalog_reader_hold){0};
	}
	return match->options.each(match->options.arg, &record, repairs);
}

int node_match_deliver_as(struct node_match *match, const char *id,
			  struct catalog_reader_record record, const struct catalog_value *repairs)
{
	int r;

	if (id == NULL || record.id == NULL || strcmp(id, record.id) != 0)
		record.has_identifier = false;
	if (!record.has_identifier)
		record.former_id = NULL;
	record.id = id;
	r = node_match_deliver(match, record, repairs);
	match->renamed = match->withheld = NULL;
	return r;
}
