#include "catalog/reader/table/footer.h"

#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/columns.h"

#define LEGEND_CELLS_MAX 2 /* a sign and its meaning; a dataset has more */

/* Whether the one cell that holds something is the heading of notes, or of what follows the
 * datasets in a document. */
static bool heads_notes(const struct catalog_value *cells)
{
	char room[32];
	size_t at = 0;
	const char *text;

	if (catalog_reader_annotation_count(cells, &at) != 1)
		return false;
	text = catalog_reader_columns_cell(cells, at, room);
	return catalog_reader_annotation_heads_notes(text) ||
	       catalog_reader_annotation_is_chapter(text);
}

bool catalog_reader_footer_explains(const struct catalog_reader_footer *foot,
				    const struct catalog_value *cells)
{
	size_t last;

	return foot->has_legend &&
	       catalog_reader_annotation_count(cells, &last) <= LEGEND_CELLS_MAX;
}

void catalog_reader_footer_look(struct catalog_reader_footer *foot,
				const struct catalog_reader_row *row, bool is_alone, bool was_empty)
{
	if (catalog_reader_footer_explains(foot, row->cells))
		return;
	foot->has_legend = is_alone && was_empty && foot->has_datasets && heads_notes(row->cells);
	if (!is_alone) {
		foot->has_gaps = foot->has_gaps || was_empty;
		foot->line = 0;
	} else if (foot->has_legend ||
		   (was_empty && foot->line == 0 && foot->has_datasets && !foot->has_gaps)) {
		foot->line = row->line;
	}
}
