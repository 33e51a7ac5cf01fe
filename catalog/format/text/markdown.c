/* cmark parses, and the tree is written as text that people would type: CKAN shows descriptions as
 * Markdown, and a page of ours that shows the source of one would have signs all over it.
 */
#include "catalog/format/text/markdown.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>
#include <ctype.h>
#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/format/text/markdown_tree.h"
#include "catalog/format/text/text.h"

#define REFERENCE_BYTES_MAX 12 /* "&thetasym;" */

struct writing {
	struct catalog_buffer *buffer;
	size_t start;      /* of the text in buffer */
	size_t item_start; /* where the text of the newest item of a list begins */
	size_t depth;      /* lists within lists */
	bool has_html;
	bool in_cell;
};

/* Append text so that HTML says the same. */
static int put_text(struct catalog_buffer *buffer, const char *text)
{
	int r = 0;

	while (*text != '\0' && r == 0) {
		size_t plain = strcspn(text, "<&");
		const char *sign = text + plain;
		bool is_tag = *sign == '<' && (isalpha((unsigned char)sign[1]) || sign[1] == '/');
		bool is_reference = *sign == '&' &&
				    memchr(sign, ';', strnlen(sign, REFERENCE_BYTES_MAX)) != NULL;

		r = catalog_buffer_append(buffer, text, plain);
		if (r == 0 && *sign != '\0')
			r = is_tag         ? catalog_buffer_append(buffer, "&lt;", 4)
			    : is_reference ? catalog_buffer_append(buffer, "&amp;", 5)
					   : catalog_buffer_append(buffer, sign, 1);
		text = sign + (*sign != '\0');
	}
	return r;
}

/* End the line, and leave one empty if is_apart; at the beginning of all, or of an item, nothing.
 */
static int begin_block(struct writing *w, bool is_apart)
{
	struct catalog_buffer *buffer = w->buffer;
	int r = 0;

	if (buffer->len == w->start || buffer->len == w->item_start)
		return 0;
	for (int lines = 0; lines < (is_apart ? 2 : 1) && r == 0; lines++)
		if (buffer->len < w->start + 1 + (size_t)lines ||
		    buffer->bytes[buffer->len - 1 - (size_t)lines] != '\n')
			r = catalog_buffer_append(buffer, "\n", 1);
	return r;
}

/* "- ", or the number that an ordered list gives the item, below the list around it. */
static int begin_item(struct writing *w, cmark_node *item)
{
	cmark_node *list = cmark_node_parent(item);
	int r = begin_block(w, false);

	if (r == 0)
		r = catalog_buffer_print(w->buffer, "%*s", (int)(2 * (w->depth - 1)), "");
	if (r == 0 && cmark_node_get_list_type(list) == CMARK_ORDERED_LIST) {
		/* The list counts its items in its user data. */
		uintptr_t before = (uintptr_t)cmark_node_get_user_data(list);

		r = catalog_buffer_print(w->buffer, "%zu. ",
					 (size_t)cmark_node_get_list_start(list) + before);
		(void)cmark_node_set_user_data(list, (void *)(before + 1)); /* it is a node */
	} else if (r == 0) {
		r = catalog_buffer_append(w->buffer, "- ", 2);
	}
	w->item_start = w->buffer->len;
	return r;
}

/* Begin a link or an image: where its text begins is in its user data. */
static void begin_link(const struct writing *w, cmark_node *node)
{
	(void)cmark_node_set_user_data(node, (void *)(uintptr_t)w->buffer->len); /* it is a node */
}

static int end_link(struct writing *w, cmark_node *node)
{
	struct catalog_buffer address = {0};
	int r = put_text(&address, cmark_node_get_url(node));

	if (r == 0)
		r = catalog_buffer_append(&address, "", 1);
	if (r == 0)
		r = catalog_reader_text_address((const char *)address.bytes,
						(uintptr_t)cmark_node_get_user_data(node),
						w->buffer);
	catalog_buffer_close(&address);
	return r;
}

static int put_html(struct writing *w, cmark_node *node)
{
	const char *html = cmark_node_get_literal(node);

	if (w->in_cell && strncasecmp(html, "<br", 3) == 0) /* a row is one line */
		return catalog_buffer_append(w->buffer, " ", 1);
	w->has_html = true;
	return catalog_buffer_append(w->buffer, html, strlen(html));
}

/* In a table, a bar in a text must not end the cell. */
static int put_literal(struct writing *w, cmark_node *node)
{
	char *text, *rest, *part;
	int r = 0;

	if (!w->in_cell)
		return put_text(w->buffer, cmark_node_get_literal(node));
	text = rest = strdup(cmark_node_get_literal(node));
	if (text == NULL)
		return -ENOMEM;
	while (r == 0 && (part = strsep(&rest, "|")) != NULL) {
		r = put_text(w->buffer, part);
		if (r == 0 && rest != NULL)
			r = catalog_buffer_append(w->buffer, "\\|", 2);
	}
	free(text);
	return r;
}

/* Code keeps its backticks if a page would otherwise read it as Markdown. */
static int put_code(struct writing *w, cmark_node *node)
{
	const char *code = cmark_node_get_literal(node);
	bool is_quoted =
		strchr(code, '`') == NULL &&
		(code[0] == '_' || strpbrk(code, "*\\") != NULL || strstr(code, "__") != NULL);
	int r = is_quoted ? catalog_buffer_append(w->buffer, "`", 1) : 0;

	if (r == 0)
		r = put_literal(w, node);
	return r == 0 && is_quoted ? catalog_buffer_append(w->buffer, "`", 1) : r;
}

/* Code keeps a fence, except for a single indented line. */
static int put_code_block(struct writing *w, cmark_node *node)
{
	const char *code = cmark_node_get_literal(node);
	const char *fence = strstr(code, "```") == NULL ? "```" : "~~~~";
	int fence_len, fence_offset, r;
	char sign;

	if (!catalog_reader_markdown_tree_is_code(node) ||
	    (cmark_node_get_fenced(node, &fence_len, &fence_offset, &sign) == 0 &&
	     strchr(code, '\n') == strrchr(code, '\n')))
		return put_text(w->buffer, code);
	r = catalog_buffer_print(w->buffer, "%s\n", fence);
	if (r == 0)
		r = put_text(w->buffer, code);
	return r == 0 ? catalog_buffer_print(w->buffer, "%s\n", fence) : r;
}

/* The row of hyphens below the header of a table. */
static int put_delimiter(struct writing *w, cmark_node *table)
{
	const uint8_t *alignments = cmark_gfm_extensions_get_table_alignments(table);
	int r = catalog_buffer_append(w->buffer, "|", 1);

	for (size_t i = 0; r == 0 && i < cmark_gfm_extensions_get_table_columns(table); i++)
		r = catalog_buffer_print(w->buffer, "%s|",
					 alignments[i] == 'r'   ? "---:"
					 : alignments[i] == 'c' ? ":---:"
								: "---");
	return r == 0 ? catalog_buffer_append(w->buffer, "\n", 1) : r;
}

/* A table has no other form in plain text, so it stays Markdown. */
static int put_table_part(struct writing *w, cmark_node *node, bool is_begin)
{
	enum catalog_reader_markdown_part part = catalog_reader_markdown_tree_part(node);
	int r;

	if (part == CATALOG_READER_MARKDOWN_TABLE)
		return begin_block(w, true);
	if (part == CATALOG_READER_MARKDOWN_CELL) {
		w->in_cell = is_begin;
		return catalog_buffer_print(w->buffer, "%s", is_begin ? " " : " |");
	}
	r = catalog_buffer_append(w->buffer, is_begin ? "|" : "\n", 1);
	if (r == 0 && !is_begin && part == CATALOG_READER_MARKDOWN_HEADER)
		r = put_delimiter(w, cmark_node_parent(node));
	return r;
}

static int enter(struct writing *w, cmark_node *node)
{
	int r = 0;

	switch (cmark_node_get_type(node)) {
	case CMARK_NODE_LIST: w->depth++; return w->depth > 1 ? 0 : begin_block(w, true);
	case CMARK_NODE_ITEM: return begin_item(w, node);
	case CMARK_NODE_PARAGRAPH:
	case CMARK_NODE_HEADING: return begin_block(w, w->depth == 0);
	case CMARK_NODE_CODE_BLOCK:
		r = begin_block(w, w->depth == 0);
		return r == 0 ? put_code_block(w, node) : r;
	case CMARK_NODE_HTML_BLOCK:
		r = begin_block(w, w->depth == 0);
		return r == 0 ? put_html(w, node) : r;
	case CMARK_NODE_TEXT: return put_literal(w, node);
	case CMARK_NODE_CODE: return put_code(w, node);
	case CMARK_NODE_HTML_INLINE: return put_html(w, node);
	case CMARK_NODE_SOFTBREAK:
	case CMARK_NODE_LINEBREAK: return catalog_buffer_append(w->buffer, "\n", 1);
	case CMARK_NODE_LINK:
	case CMARK_NODE_IMAGE: begin_link(w, node); return 0;
	/* These say nothing in plain text. */
	case CMARK_NODE_NONE:
	case CMARK_NODE_DOCUMENT:
	case CMARK_NODE_BLOCK_QUOTE:
	case CMARK_NODE_THEMATIC_BREAK:
	case CMARK_NODE_CUSTOM_BLOCK:
	case CMARK_NODE_CUSTOM_INLINE:
	case CMARK_NODE_FOOTNOTE_DEFINITION:
	case CMARK_NODE_FOOTNOTE_REFERENCE:
	case CMARK_NODE_EMPH:
	case CMARK_NODE_STRONG: break;
	}
	return 0;
}

static int leave(struct writing *w, cmark_node *node)
{
	cmark_node_type type = cmark_node_get_type(node);

	if (type == CMARK_NODE_LIST)
		w->depth--;
	return type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE ? end_link(w, node) : 0;
}

int catalog_reader_markdown_read(const char *text, size_t len, struct catalog_buffer *buffer,
				 bool *ret_has_html)
{
	struct writing w = {.buffer = buffer, .start = buffer->len, .item_start = SIZE_MAX};
	cmark_node *document = catalog_reader_markdown_tree_parse(text, len);
	cmark_iter *iter = document == NULL ? NULL : cmark_iter_new(document);
	cmark_event_type event;
	int r = iter == NULL ? catalog_buffer_append(buffer, text, len) : 0;

	while (r == 0 && iter != NULL && (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE) {
		cmark_node *node = cmark_iter_get_node(iter);

		if (catalog_reader_markdown_tree_part(node) != CATALOG_READER_MARKDOWN_OTHER)
			r = put_table_part(&w, node, event == CMARK_EVENT_ENTER);
		else
			r = event == CMARK_EVENT_ENTER ? enter(&w, node) : leave(&w, node);
	}
	if (iter != NULL)
		cmark_iter_free(iter);
	if (document != NULL)
		cmark_node_free(document);
	if (r == 0)
		*ret_has_html = w.has_html;
	return r;
}
