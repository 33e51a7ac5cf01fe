/* catalog/format/text/text.h - text as people read it: HTML becomes plain text, control characters
 * go.
 */
#ifndef CATALOG_FORMAT_TEXT_TEXT_H
#define CATALOG_FORMAT_TEXT_TEXT_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

/* Append text, cleaned: tags and character references of HTML resolved where text is HTML (the
 * address of a link stands in brackets behind it),
 * control characters dropped or, from U+0080 on, read as Windows-1252, line ends as "\n", white
 * space around it trimmed.  *ret_repaired says whether more than white space changed.  Returns 0,
 * -ENOMEM. */
int catalog_reader_text_clean(struct catalog_span text, struct catalog_buffer *buffer,
			      bool *ret_repaired);

/* Append the address of a link whose text begins at start in buffer: in brackets, or alone if it
 * has no text; nothing if its text says it, or if it is none that can be followed from elsewhere.
 * Returns 0, -ENOMEM. */
int catalog_reader_text_address(const char *address, size_t start, struct catalog_buffer *buffer);

/* Append text as one line, NUL-terminated (the NUL is not counted): white space at the ends goes,
 * line ends become spaces, control characters go.  *ret_changed is set if more than white space
 * changed, and stays else.  Returns 0, -ENOMEM. */
int catalog_reader_text_line(const char *text, struct catalog_buffer *line, bool *ret_changed);

/* How many bytes of text are to be kept so that they are at most len_max and end between two words,
 * or between two characters where words are long. */
size_t catalog_reader_text_cut(const char *text, size_t len, size_t len_max);

#endif
