/* tools/editor/upload/choices.h - the user's choices for reading a file, and their memory.
 *
 * Choices are a map whose members are all optional:
 *
 *   sheet, encoding, date_order, language, prefix   as the options of `fedcat publish`
 *   columns                                         normalised heading -> target, as for --map
 *
 * A draft keeps its own under the option "choices".  NODE-DIR/editor/upload.json keeps the latest
 * for the next upload.  A sheet or an encoding does not suit every file, so these two are
 * remembered as "hints", which apply only if the file has that sheet, or the same encoding is
 * detected again.  The date order, the language and the choice of all sheets would misread a file
 * from another source without any sign of it, so they are remembered under "layouts", for each
 * layout (description.h).  A prefix identifies one source, and is not remembered.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_UPLOAD_CHOICES_H
#define TOOLS_EDITOR_UPLOAD_CHOICES_H

#include "catalog/base/date.h"
#include "catalog/reader/core/types.h"
#include "node/error.h"
#include "node/home/columns.h"

#define EDITOR_CHOICES_FILE        "upload.json"
#define EDITOR_CHOICES_COLUMNS_MAX 1000 /* remembered; beyond that, the memory starts again */
#define EDITOR_CHOICES_LAYOUTS_MAX 200  /* likewise */

/* The options of a new draft, {choices, hints}, from the memory in the editor's directory.  A
 * missing or damaged memory is empty.  The caller owns the map; NULL when out of memory. */
struct catalog_value *editor_choices_recall(const char *dir);

/* Remember the members of changes, which are choices in which "" removes a member or a column.
 * description is that of the file, or NULL.  Returns 0, or as node_datadir_write(). */
int editor_choices_remember(const char *dir, const struct catalog_value *changes,
			    const struct catalog_value *description, struct node_error *ret_error);

/* A copy of choices, which may be NULL, with such changes.  The caller owns it; NULL when out of
 * memory. */
struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes);

/* The options of a reader, and the memory that they point to. */
struct editor_choices_options {
	struct catalog_reader_options reader;
	struct node_columns saved;
	struct catalog_buffer maps;
	char today[CATALOG_DATE_BYTES_MAX + 1];
};

/* Fill in the options with which `fedcat publish` would read a file, including the mappings that it
 * has saved in node_dir (NULL: none); those in choices take precedence.  choices is borrowed until
 * the close, which is needed in every case.  Returns 0, or as node_columns_open(). */
int editor_choices_options_open(struct editor_choices_options *options, const char *node_dir,
				const struct catalog_value *choices, struct node_error *ret_error);
void editor_choices_options_close(struct editor_choices_options *options);

#endif
