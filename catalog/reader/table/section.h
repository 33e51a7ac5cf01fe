/* catalog/reader/table/section.h - recognises section headings that withhold the rows below them,
 * such as "Not for publication" alone in a row.
 */
#ifndef CATALOG_READER_TABLE_SECTION_H
#define CATALOG_READER_TABLE_SECTION_H

#include "catalog/format/build/hidden.h"
#include "catalog/base/value.h"

struct catalog_reader_section {         /* begins as {0} */
	enum catalog_reader_hidden why; /* the rows below it are not for the public */
	bool has_rows;                  /* datasets */
	char text[200];                 /* the heading */
};

/* Whether cells are such a heading, and nothing else. */
bool catalog_reader_section_is(const struct catalog_value *cells);

/* Heed a row with one cell alone: another heading ends the section, but for one just below it. */
void catalog_reader_section_apply(struct catalog_reader_section *section,
				  const struct catalog_value *cells);

#endif
