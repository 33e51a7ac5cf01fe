/* catalog/format/text/unwrap.h - removes the line wrapping and indentation that a text had in its
 * file.
 */
#ifndef CATALOG_FORMAT_TEXT_UNWRAP_H
#define CATALOG_FORMAT_TEXT_UNWRAP_H

#include <stddef.h>

/* Change text of len bytes in place: white space at its ends goes; a line that a program broke,
 * which shows by the far indentation of the next, is whole again, with an empty line between
 * paragraphs. Returns how many bytes are left. */
size_t catalog_reader_unwrap_text(char *text, size_t len);

#endif
