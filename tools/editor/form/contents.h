/* tools/editor/form/contents.h - collects what a steward must know about the cells of a data file.
 *
 * It receives every sheet once, and produces the findings of attachment/pending.h.  Plain digits
 * are a telephone number only below a heading such as "Mobile", which is looked for in each sheet.
 */
#ifndef TOOLS_EDITOR_FORM_CONTENTS_H
#define TOOLS_EDITOR_FORM_CONTENTS_H

#include "node/reader/profile.h"

struct editor_form_contents;

/* NULL when out of memory. */
struct editor_form_contents *editor_form_contents_new(void);

/* The functions of a struct node_reader_profile_visitor, with the contents as their argument. */
int editor_form_contents_row(void *arg, const struct node_reader_cells_row *row);
int editor_form_contents_sheet(void *arg, const struct catalog_reader_result_sheet *sheet);

/* The same for a row of text, whose number counts lines and not rows. */
int editor_form_contents_line(void *arg, const struct node_reader_cells_row *row);

/* Whether most rows of the current sheet have more than so many cells. */
bool editor_form_contents_is_wider(const struct editor_form_contents *contents, size_t cells);

/* Free the contents, which may be NULL, and return the findings and the first rows of the described
 * sheet, as [{line, cells: [text]}].  result, which may be NULL, names that sheet's columns.  The
 * caller owns both; they are NULL if nothing was read. */
struct catalog_value *editor_form_contents_close(struct editor_form_contents *contents,
						 const struct node_reader_profile_result *result,
						 struct catalog_value **ret_top);

#endif
