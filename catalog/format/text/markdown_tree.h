/* catalog/format/text/markdown_tree.h - parses Markdown with tables, in linear time.
 *
 * cmark-gfm 0.29.0.gfm.6 takes quadratic time or memory on deep nesting, unclosed brackets and
 * tags, repeated references and sparse tables (CVE-2023-22483, -22484, -22486, -24824 and -37463).
 * A scan estimates that work, and refuses a text for which it is out of proportion to the length.
 *
 * Threads  any.
 */
#ifndef CATALOG_FORMAT_TEXT_MARKDOWN_TREE_H
#define CATALOG_FORMAT_TEXT_MARKDOWN_TREE_H

#include <stddef.h>

struct cmark_node;

enum catalog_reader_markdown_part {
	CATALOG_READER_MARKDOWN_OTHER, /* no part of a table */
	CATALOG_READER_MARKDOWN_TABLE,
	CATALOG_READER_MARKDOWN_HEADER,
	CATALOG_READER_MARKDOWN_ROW,
	CATALOG_READER_MARKDOWN_CELL,
};

/* The tree of a text, which the caller frees with cmark_node_free(); NULL if the text is refused.
 * The parser ends the process if there is no memory. */
struct cmark_node *catalog_reader_markdown_tree_parse(const char *text, size_t len);

enum catalog_reader_markdown_part catalog_reader_markdown_tree_part(struct cmark_node *node);

/* Whether a code block is fenced, or else is not just an indented paragraph. */
bool catalog_reader_markdown_tree_is_code(struct cmark_node *block);

#endif
