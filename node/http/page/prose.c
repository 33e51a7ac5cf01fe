#include "node/http/page/prose.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/export/conform.h"
#include "catalog/format/text/markdown_tree.h"

#define URL_MAX   2000
#define FULL_LINE 55 /* bytes, from which on a line may have been wrapped */

/* --- plain text --------------------------------------------------------------------------- */

/* Whether a URL ends before text: at a space, a quotation mark, a mark of direction, or the
 * punctuation of Arabic, Hindi, Chinese or Japanese. */
static bool ends_address(const char *text)
{
	uint32_t c = 0;

	return catalog_utf8_next(text, strnlen(text, 4), &c) > 0 &&
	       (catalog_utf8_is_space(c) || c == 0xbb || (c >= 0x60c && c <= 0x61f) || c == 0x964 ||
		c == 0x200e || c == 0x200f || (c >= 0x201c && c <= 0x206f) || c == 0x3001 ||
		c == 0x3002 || (c >= 0x3008 && c <= 0x3011) || (c >= 0xff01 && c <= 0xff0f) ||
		(c >= 0xff1a && c <= 0xff1f));
}

/* How long the address is that text begins with; 0: it begins with none.  A sentence's full stop
 * and a closing bracket that nothing in it has opened are not of it. */
static size_t address_len(const char *text)
{
	size_t len, opened = 0, closed = 0;

	if (!catalog_url_is_http(text))
		return 0;
	len = strcspn(text, " \t\r\n<>\"|\\^`{}");
	for (size_t i = 0; i < len; i++) {
		if (ends_address(text + i))
			len = i;
		opened += text[i] == '(';
		closed += text[i] == ')';
	}
	while (len > 8 && (strchr(".,;:!?'*_", text[len - 1]) != NULL ||
			   (text[len - 1] == ')' && closed > opened))) {
		closed -= text[len - 1] == ')';
		len--;
	}
	return len > 10 && len < URL_MAX ? len : 0;
}

/* Text, in which addresses are links. */
static void write_text(struct node_html *html, const char *text, bool in_link)
{
	const char *at = text, *written = text;
	char url[URL_MAX + 1];

	while (!in_link && (at = strcasestr(at, "http")) != NULL) {
		size_t len = address_len(at);

		if (len == 0) {
			at += 4;
			continue;
		}
		node_html_text_n(html, written, (size_t)(at - written));
		memcpy(url, at, len);
		url[len] = '\0';
		node_html_link(html, url, url);
		at = written = at + len;
	}
	node_html_text(html, written);
}

/* Paragraphs are what empty lines divide. */
static void write_paragraphs(struct node_html *html, const char *text)
{
	while (*text != '\0') {
		const char *end = strstr(text, "\n\n");
		size_t len = end != NULL ? (size_t)(end - text) : strlen(text);

		node_html_raw(html, "<p class=\"lines\">");
		node_html_text_n(html, text, len);
		node_html_raw(html, "</p>\n");
		text += len;
		text += strspn(text, "\n");
	}
}

/* --- Markdown ----------------------------------------------------------------------------- */

/* What stands around a node. */
static const char *markup_of(cmark_node *node, bool is_begin)
{
	switch (cmark_node_get_type(node)) {
	case CMARK_NODE_BLOCK_QUOTE: return is_begin ? "<blockquote>" : "</blockquote>\n";
	case CMARK_NODE_LIST:
		if (cmark_node_get_list_type(node) == CMARK_ORDERED_LIST)
			return is_begin ? "<ol>\n" : "</ol>\n";
		return is_begin ? "<ul>\n" : "</ul>\n";
	case CMARK_NODE_ITEM: return is_begin ? "<li>" : "</li>\n";
	case CMARK_NODE_HEADING:
		return is_begin ? "<p><b>" : "</b></p>\n"; /* the page has its own */
	case CMARK_NODE_PARAGRAPH:
		if (cmark_node_get_type(cmark_node_parent(node)) == CMARK_NODE_ITEM)
			return is_begin ? "" : " ";
		return is_begin ? "<p>" : "</p>\n";
	case CMARK_NODE_EMPH: return is_begin ? "<em>" : "</em>";
	case CMARK_NODE_STRONG: return is_begin ? "<strong>" : "</strong>";
	default: return "";
	}
}

/* Whether the text of a link is worth one: a safe address, which is not the text of another. */
static bool is_link(cmark_node *node, bool is_document)
{
	const char *url = cmark_node_get_url(node);

	return url != NULL && (catalog_url_is_http(url) || strncasecmp(url, "mailto:", 7) == 0 ||
			       (is_document && url[0] == '?'));
}

static void write_link(struct node_html *html, cmark_node *node, bool is_begin, bool is_document)
{
	if (!is_link(node, is_document))
		return;
	if (!is_begin) {
		node_html_raw(html, "</a>");
		return;
	}
	node_html_raw(html, "<a rel=\"nofollow noopener\" href=\"");
	node_html_text(html, cmark_node_get_url(node));
	node_html_raw(html, "\">");
}

/* Whether a line only ends since it was full: a short one was meant to end. */
static bool is_wrapped(cmark_node *line_break)
{
	size_t len = 0;

	for (cmark_node *node = cmark_node_previous(line_break);
	     node != NULL && len < FULL_LINE && cmark_node_get_type(node) != CMARK_NODE_SOFTBREAK &&
	     cmark_node_get_type(node) != CMARK_NODE_LINEBREAK;
	     node = cmark_node_previous(node)) {
		cmark_node *child = cmark_node_first_child(node);
		const char *text = cmark_node_get_literal(child != NULL ? child : node);
		const char *url = cmark_node_get_url(node);

		len += text != NULL ? strlen(text) : 0;
		/* A line that ends with a link is mostly an item of a list. */
		if (url != NULL && cmark_node_next(node) == line_break)
			return false;
		len += url != NULL ? strlen(url) : 0;
	}
	return len >= FULL_LINE;
}

/* The only way to break a line in a cell. */
static bool is_break(const char *tag)
{
	return strcasecmp(tag, "<br>") == 0 || strcasecmp(tag, "<br/>") == 0 ||
	       strcasecmp(tag, "<br />") == 0;
}

static void enter(struct node_html *html, cmark_node *node, bool in_link)
{
	switch (cmark_node_get_type(node)) {
	case CMARK_NODE_TEXT: write_text(html, cmark_node_get_literal(node), in_link); return;
	case CMARK_NODE_HTML_INLINE:
		if (is_break(cmark_node_get_literal(node)))
			node_html_raw(html, "<br>");
		else
			write_text(html, cmark_node_get_literal(node), in_link);
		return;
	case CMARK_NODE_CODE:
		node_html_raw(html, "<code>");
		node_html_text(html, cmark_node_get_literal(node));
		node_html_raw(html, "</code>");
		return;
	case CMARK_NODE_CODE_BLOCK:
	case CMARK_NODE_HTML_BLOCK:
		if (cmark_node_get_type(node) == CMARK_NODE_CODE_BLOCK &&
		    catalog_reader_markdown_tree_is_code(node)) {
			node_html_raw(html, "<pre dir=\"ltr\" tabindex=\"0\"><code>");
			node_html_text(html, cmark_node_get_literal(node));
			node_html_raw(html, "</code></pre>\n");
			return;
		}
		node_html_raw(html, "<p class=\"lines\">");
		write_text(html, cmark_node_get_literal(node), in_link);
		node_html_raw(html, "</p>\n");
		return;
	case CMARK_NODE_SOFTBREAK: node_html_raw(html, is_wrapped(node) ? "\n" : "<br>"); return;
	case CMARK_NODE_LINEBREAK: node_html_raw(html, "<br>"); return;
	default: node_html_raw(html, markup_of(node, true));
	}
}

static void write_heading(struct node_html *html, cmark_node *node, bool is_begin)
{
	node_html_raw(html, is_begin ? "<h" : "</h");
	node_html_print(html, "%d", cmark_node_get_heading_level(node));
	node_html_raw(html, ">");
}

/* alignment is 'l', 'c', 'r' or 0.  An empty cell cannot be a header. */
static void write_cell(struct node_html *html, cmark_node *cell, uint8_t alignment, bool is_begin)
{
	bool is_header = cmark_node_first_child(cell) != NULL &&
			 cmark_gfm_extensions_get_table_row_is_header(cmark_node_parent(cell)) != 0;

	node_html_raw(html, is_begin ? "<t" : "</t");
	node_html_raw(html, is_header ? "h" : "d");
	if (is_begin && (alignment == 'r' || alignment == 'c'))
		node_html_raw(html, alignment == 'r' ? " class=\"end\"" : " class=\"centre\"");
	node_html_raw(html, ">");
}

/* *column counts the cells of the current row. */
static void write_table_part(struct node_html *html, cmark_node *node, bool is_begin,
			     size_t *column)
{
	cmark_node *table;

	switch (catalog_reader_markdown_tree_part(node)) {
	case CATALOG_READER_MARKDOWN_TABLE:
		node_html_raw(html, is_begin ? "<div class=\"scroll\" tabindex=\"0\"><table>"
					     : "</table></div>\n");
		break;
	case CATALOG_READER_MARKDOWN_HEADER:
		node_html_raw(html, is_begin ? "<thead><tr>" : "</tr></thead>\n");
		*column = 0;
		break;
	case CATALOG_READER_MARKDOWN_ROW:
		node_html_raw(html, is_begin ? "<tr>" : "</tr>\n");
		*column = 0;
		break;
	case CATALOG_READER_MARKDOWN_CELL:
		table = cmark_node_parent(cmark_node_parent(node));
		write_cell(html, node,
			   *column < cmark_gfm_extensions_get_table_columns(table)
				   ? cmark_gfm_extensions_get_table_alignments(table)[*column]
				   : 0,
			   is_begin);
		*column += !is_begin;
		break;
	case CATALOG_READER_MARKDOWN_OTHER: break;
	}
}

static void write_prose(struct node_html *html, const char *text, bool is_document)
{
	size_t links = 0, column = 0;
	cmark_node *document = catalog_reader_markdown_tree_parse(text, strlen(text));
	cmark_iter *iter;
	cmark_event_type event;

	if (document != NULL)
		cmark_consolidate_text_nodes(document); /* an address with "_" in it is one text */
	iter = document != NULL ? cmark_iter_new(document) : NULL;
	if (iter == NULL)
		write_paragraphs(html, text);
	while (iter != NULL && (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE) {
		cmark_node *node = cmark_iter_get_node(iter);
		bool is_begin = event == CMARK_EVENT_ENTER;

		if (cmark_node_get_type(node) == CMARK_NODE_LINK) {
			write_link(html, node, is_begin, is_document);
			links = is_begin ? links + 1 : links - 1;
		} else if (is_document && cmark_node_get_type(node) == CMARK_NODE_HEADING) {
			write_heading(html, node, is_begin);
		} else if (catalog_reader_markdown_tree_part(node) !=
			   CATALOG_READER_MARKDOWN_OTHER) {
			write_table_part(html, node, is_begin, &column);
		} else if (is_begin) {
			enter(html, node, links > 0);
		} else {
			node_html_raw(html, markup_of(node, false));
		}
	}
	if (iter != NULL)
		cmark_iter_free(iter);
	if (document != NULL)
		cmark_node_free(document);
}

void node_prose_write(struct node_html *html, const char *text)
{
	write_prose(html, text, false);
}

void node_prose_write_plain(struct node_html *html, const char *text)
{
	write_text(html, text, false);
}

void node_prose_write_document(struct node_html *html, const char *text)
{
	write_prose(html, text, true);
}

/* --- summaries ---------------------------------------------------------------------------- */

#define SUMMARY_CHARACTERS_MAX 200
#define SUMMARY_SOURCE_MAX     2000 /* bytes that are parsed */

/* Append text with one space for each run of white space. */
static int append_words(struct catalog_buffer *line, const char *text)
{
	int r = 0;

	for (; r == 0 && *text != '\0'; text++)
		if ((unsigned char)*text > ' ')
			r = catalog_buffer_append(line, text, 1);
		else if (line->len > 0 && line->bytes[line->len - 1] != ' ')
			r = catalog_buffer_append(line, " ", 1);
	return r;
}

static int append_tree(struct catalog_buffer *line, cmark_node *document)
{
	cmark_iter *iter = cmark_iter_new(document);
	int r = iter != NULL ? 0 : -ENOMEM;

	while (r == 0 && cmark_iter_next(iter) != CMARK_EVENT_DONE) {
		cmark_node *node = cmark_iter_get_node(iter);
		cmark_node_type type = cmark_node_get_type(node);
		const char *text = cmark_node_get_literal(node);

		if (text != NULL)
			r = append_words(line, is_break(text) ? " " : text);
		else if (type != CMARK_NODE_EMPH && type != CMARK_NODE_STRONG &&
			 type != CMARK_NODE_LINK)
			r = append_words(line, " ");
	}
	if (iter != NULL)
		cmark_iter_free(iter);
	return r;
}

int node_prose_summarise(const char *text, struct catalog_buffer *summary)
{
	size_t len = strnlen(text, SUMMARY_SOURCE_MAX);
	struct catalog_buffer line = {0};
	cmark_node *document;
	int r;

	len = catalog_utf8_start(text, len);
	document = catalog_reader_markdown_tree_parse(text, len);
	r = document != NULL ? append_tree(&line, document) : append_words(&line, text);
	if (document != NULL)
		cmark_node_free(document);
	if (r == 0 && (r = append_words(&line, " ")) == 0 && line.len > 0) {
		struct catalog_value *cut;

		line.bytes[line.len - 1] = '\0'; /* replaces the final space */
		cut = catalog_export_conform_cut((const char *)line.bytes, SUMMARY_CHARACTERS_MAX,
						 SIZE_MAX);
		r = cut != NULL ? catalog_buffer_print(summary, "%s", catalog_value_text(cut))
				: -ENOMEM;
		catalog_value_free(cut);
	}
	catalog_buffer_close(&line);
	return r;
}
