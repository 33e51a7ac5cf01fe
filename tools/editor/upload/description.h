/* tools/editor/upload/description.h - the result of reading a draft's file, for the columns page.
 *
 * A description is a map:
 *
 *   format, encoding   as the reader names them; absent if it has none
 *   detected           the encoding that was detected before the user chose one
 *   sheets             [{name, hidden}]
 *   sheet              the first sheet that was read
 *   columns            [{name, sheet, target, language, samples, mapped, guessed, hidden, release,
 *                        order, unclear}]; target is a property, "extra" or "omit"; order is
 *                      "day", "month", "year" or "unclear", or absent
 *   more               the number of columns beyond EDITOR_DESCRIPTION_COLUMNS_MAX
 *   unclear            the number of dates that were omitted because their order is unknown
 *   layout             a digest of the format and the headings, or without columns the file name
 *   choices            those with which the file was read (choices.h)
 *   problem, detail    if no plan was made: a kind (see reading.c), and the English message
 */
#ifndef TOOLS_EDITOR_UPLOAD_DESCRIPTION_H
#define TOOLS_EDITOR_UPLOAD_DESCRIPTION_H

#include "catalog/reader/core/fact.h"
#include "tools/editor/draft/drafts.h"

#define EDITOR_DESCRIPTION_COLUMNS_MAX  500
#define EDITOR_DESCRIPTION_SHEETS_MAX   1000
#define EDITOR_DESCRIPTION_LAYOUT_BYTES 17

/* Collects facts; {0} is empty. */
struct editor_description {
	struct catalog_value *map, *sheets, *columns;
	char sheet[256]; /* of the current table */
	uint64_t more, unclear;
	int error;
};

/* A catalog_reader_described whose argument is a struct editor_description. */
void editor_description_add(void *description, const struct catalog_reader_fact *fact);

/* The layout of the file with this name; "" if its format is not known. */
void editor_description_layout(const struct editor_description *description, const char *name,
			       char ret_layout[EDITOR_DESCRIPTION_LAYOUT_BYTES]);

/* Take the collected facts as a map, and empty the collector.  The caller owns the map; NULL when
 * out of memory. */
struct catalog_value *editor_description_take(struct editor_description *description);

/* Store a description with its draft.  Returns as editor_drafts_attach(). */
int editor_description_save(struct editor_drafts *drafts, const char *id,
			    const struct catalog_value *description, struct node_error *ret_error);

/* The latest description of a draft.  The caller owns it; NULL if there is none. */
struct catalog_value *editor_description_load(struct editor_drafts *drafts, const char *id);

#endif
