#include "tools/editor/review/input_counts.h"

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/input_counts.h"
#include "tools/editor/draft/plan_file.h"

/* The plan's counts have every valid record as published, because the comparison and the choices of
 * the review come later.  Move the records that have this outcome now. */
static void apply_outcome(const struct editor_plan *plan, enum editor_outcome outcome,
			  enum catalog_input_outcome counted_as,
			  struct catalog_input_counts *counts)
{
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(plan, outcome, i, &item) == 0; i++) {
		struct catalog_value *record = NULL;

		if (item.action != EDITOR_ACTION_RECORD)
			continue;
		(void)editor_item_decode(item.record.len > 0 ? item.record : item.listing,
					 &record); /* without it, only the record is moved */
		catalog_input_counts_move(counts, counted_as, catalog_input_counts_files(record));
		catalog_value_free(record);
	}
}

static void add_units(struct node_view *view, const struct catalog_input_counts *counts)
{
	static const char *const columns[] = {"total", "published", "merged",
					      "held",  "rejected",  "not_read"};
	struct node_view *list = node_view_list(view, "units");
	struct catalog_value *units = catalog_map_new();
	uint64_t lost = 0;

	catalog_input_counts_write(counts, &units);
	if (units == NULL)
		node_view_fail(view);
	for (enum catalog_input_unit unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		struct node_view *row;

		if (unit < CATALOG_INPUT_RECORDS &&
		    catalog_input_counts_get(units, unit, "total") == 0)
			continue;
		row = node_view_map(list, NULL);
		node_view_text(row, "unit", catalog_input_counts_unit_name(unit));
		for (size_t i = 0; i < COUNT(columns); i++)
			node_view_number(
				row, columns[i],
				(int64_t)catalog_input_counts_get(units, unit, columns[i]));
		lost += catalog_input_counts_get(units, unit, "not_read");
	}
	node_view_flag(view, "not_read", lost > 0);
	catalog_value_free(units);
}

void editor_review_add_input_counts(struct editor_review *review)
{
	const struct catalog_value *stored = review->summary->input_counts;
	const struct catalog_value *formats = catalog_value_get(stored, "formats");
	const struct catalog_value *fields = catalog_value_get(stored, "extra");
	struct catalog_input_counts counts = catalog_input_counts_read(stored);
	struct node_view *view, *list;

	if (catalog_value_count(formats) == 0)
		return;
	view = node_view_map(review->request->view, "input");
	apply_outcome(review->plan, EDITOR_OUTCOME_LEFT_OUT, CATALOG_INPUT_HELD, &counts);
	apply_outcome(review->plan, EDITOR_OUTCOME_REJECTED, CATALOG_INPUT_REJECTED, &counts);
	add_units(view, &counts);
	list = node_view_list(view, "formats");
	for (size_t i = 0; i < catalog_value_count(formats); i++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(formats, i, NULL)));
	list = node_view_list(view, "fields");
	for (size_t i = 0; i < catalog_value_count(fields); i++)
		node_view_copy(node_view_map(list, NULL), catalog_value_at(fields, i, NULL),
			       "field count example");
}
