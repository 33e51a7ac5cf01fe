#include "catalog/reader/table/section.h"

#include <stdio.h>

#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/withhold_marker.h"

/* The only text of a row; NULL if it has several, or none. */
static const char *text_alone(const struct catalog_value *cells, char room[32])
{
	size_t at = 0;

	return catalog_reader_annotation_count(cells, &at) == 1
		       ? catalog_reader_columns_cell(cells, at, room)
		       : NULL;
}

bool catalog_reader_section_is(const struct catalog_value *cells)
{
	enum catalog_reader_hidden why;
	char room[32];
	const char *text = text_alone(cells, room);

	return text != NULL && catalog_reader_withhold_marker_is(
				       text, CATALOG_READER_WITHHOLD_MARKER_HEADING, &why);
}

void catalog_reader_section_apply(struct catalog_reader_section *section,
				  const struct catalog_value *cells)
{
	enum catalog_reader_hidden why;
	char room[32];
	const char *text = text_alone(cells, room);

	if (text == NULL || catalog_reader_annotation_is_note(text))
		return;
	if (catalog_reader_withhold_marker_is(text, CATALOG_READER_WITHHOLD_MARKER_HEADING, &why)) {
		section->why = why;
		snprintf(section->text, sizeof section->text, "%s", text);
	} else if (section->has_rows) {
		section->why = CATALOG_READER_SHOWN;
	}
	section->has_rows = false;
}
