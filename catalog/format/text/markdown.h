/* catalog/format/text/markdown.h - converts Markdown (CommonMark) to plain text. */
#ifndef CATALOG_FORMAT_TEXT_MARKDOWN_H
#define CATALOG_FORMAT_TEXT_MARKDOWN_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/buffer.h"

/* Append what text says: without the signs of headings and emphasis, a line for each item of a
 * list, the address of a link in brackets behind its text.  HTML in it stays, and what only looks
 * like it is escaped, so that catalog_reader_text_clean() makes the whole plain.  *ret_has_html
 * says whether there is any.  Tables and blocks of code stay Markdown, and a text that
 * catalog_reader_markdown_tree_parse() refuses is appended unchanged.
 * The parser ends the process where there is no memory.  Returns 0,
 * -ENOMEM. */
int catalog_reader_markdown_read(const char *text, size_t len, struct catalog_buffer *buffer,
				 bool *ret_has_html);

#endif
