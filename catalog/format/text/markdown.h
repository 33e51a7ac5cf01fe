/* catalog/format/text/markdown.h - converts Markdown (CommonMark) to plain text. */
#ifndef CATALOG_FORMAT_TEXT_MARKDOWN_H
#define CATALOG_FORMAT_TEXT_MARKDOWN_H

#include <stddef.h>

#include "catalog/base/buffer.h"

/* Append text without heading and emphasis markers, with one line per list item and each link's URL
 * in brackets after its text.  HTML is preserved and text that resembles it is escaped, ready for
 * catalog_reader_text_clean(); *ret_has_html reports whether there is any.  Tables and code blocks
 * remain Markdown.  Text that catalog_reader_markdown_tree_parse() rejects is appended unchanged.
 * The parser aborts the process when out of memory.  Returns 0, -ENOMEM. */
int catalog_reader_markdown_read(const char *text, size_t len, struct catalog_buffer *buffer,
				 bool *ret_has_html);

#endif
