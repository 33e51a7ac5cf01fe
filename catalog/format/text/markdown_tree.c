#include "catalog/format/text/markdown_tree.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>
#include <pthread.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/count.h"

/* Work is counted in units of about 30 ns, as measured with 0.29.0.gfm.6. */
#define WORK_MIN          20000
#define WORK_PER_BYTE_MAX 24
#define WORK_PER_CELL     20
#define DEPTH_MAX         128 /* of lists and quotations */
#define CODE_LINE_MAX     120 /* bytes; a longer indented line is a paragraph */

/* What the scan knows of one line. */
struct line {
	uint64_t len, depth, bars, brackets, tags;
	bool is_blank, is_delimiter, has_definition;
};

/* What it knows of the lines since the last blank one. */
struct block {
	uint64_t len, openers, cells, columns;
	bool has_definition;
};

static bool is_in(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

/* An upper bound for the nesting that a line opens; 0 if it opens no list item or quotation. */
static uint64_t depth_of(const char *text, size_t len)
{
	uint64_t markers = 0, spaces = 0;

	for (size_t i = 0; i < len && is_in(text[i], " \t>-+*.)0123456789"); i++) {
		if (text[i] == '>' ||
		    (is_in(text[i], "-+*.)") && (i + 1 == len || is_in(text[i + 1], " \t"))))
			markers++;
		spaces += text[i] == '\t' ? 4 : text[i] == ' ';
	}
	return markers > 0 ? markers + spaces / 2 : 0;
}

static struct line read_line(const char *text, size_t len)
{
	struct line line = {.is_blank = true, .is_delimiter = true};

	for (; line.len < len && !is_in(text[line.len], "\r\n"); line.len++) {
		char c = text[line.len];
		const char *next = line.len + 1 < len ? text + line.len + 1 : "";

		line.is_blank = line.is_blank && is_in(c, " \t");
		line.is_delimiter = line.is_delimiter && is_in(c, " \t\v\f|:->");
		line.has_definition = line.has_definition || (c == ']' && *next == ':');
		line.bars += c == '|';
		line.brackets += c == '[';
		line.tags += c == '<' && is_in(*next, "!?");
	}
	line.is_delimiter = line.is_delimiter && memchr(text, '-', line.len) != NULL;
	line.depth = depth_of(text, line.len);
	if (line.len + 1 < len && memcmp(text + line.len, "\r\n", 2) == 0)
		line.len++;
	line.len++;
	return line;
}

static uint64_t greater(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static bool is_affordable(const char *text, size_t len)
{
	uint64_t allowed = WORK_MIN + WORK_PER_BYTE_MAX * (uint64_t)len;
	uint64_t work = 0, depth = 0, brackets = 0, definitions_len = 0;
	struct block block = {0};
	struct line line;

	for (size_t at = 0; at < len && work <= allowed; at += line.len) {
		line = read_line(text + at, len - at);
		if (line.is_blank)
			block = (struct block){0};
		block.len += line.len;
		block.openers += line.brackets + line.tags;
		block.cells += line.bars + 1;
		block.has_definition = block.has_definition || line.has_definition;
		if (block.has_definition)
			definitions_len = greater(definitions_len, block.len);
		brackets += line.brackets;
		depth = greater(depth, line.depth);
		if (depth > DEPTH_MAX)
			return false;
		/* Each line visits the open containers, and each opener may scan its block. */
		work += 2 * depth + block.openers * line.len / 64;
		/* A row of hyphens makes the parser split the whole paragraph into cells. */
		if (line.is_delimiter) {
			block.columns = greater(block.columns, line.bars + 1);
			work += 3 * block.len + WORK_PER_CELL * block.cells;
		}
		/* Short rows are filled up with empty cells. */
		work += WORK_PER_CELL * block.columns + line.bars * line.bars / 8;
	}
	/* Each reference copies its definition. */
	return work + brackets * definitions_len / 4 <= allowed;
}

struct cmark_node *catalog_reader_markdown_tree_parse(const char *text, size_t len)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	cmark_parser *parser;
	cmark_node *document;

	if (!is_affordable(text, len))
		return NULL;
	(void)pthread_once(&once, cmark_gfm_core_extensions_ensure_registered); /* cannot fail */
	parser = cmark_parser_new(CMARK_OPT_VALIDATE_UTF8);
	/* Always succeeds. */
	(void)cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("table"));
	cmark_parser_feed(parser, text, len);
	document = cmark_parser_finish(parser);
	cmark_parser_free(parser);
	return document;
}

enum catalog_reader_markdown_part catalog_reader_markdown_tree_part(struct cmark_node *node)
{
	static const char *const names[] = {
		[CATALOG_READER_MARKDOWN_TABLE] = "table",
		[CATALOG_READER_MARKDOWN_HEADER] = "table_header",
		[CATALOG_READER_MARKDOWN_ROW] = "table_row",
		[CATALOG_READER_MARKDOWN_CELL] = "table_cell",
	};
	const char *name = cmark_node_get_type_string(node);

	for (size_t i = CATALOG_READER_MARKDOWN_TABLE; i < COUNT(names); i++)
		if (strcmp(name, names[i]) == 0)
			return (enum catalog_reader_markdown_part)i;
	return CATALOG_READER_MARKDOWN_OTHER;
}

bool catalog_reader_markdown_tree_is_code(struct cmark_node *block)
{
	int fence_len, fence_offset;
	char fence;

	if (cmark_node_get_fenced(block, &fence_len, &fence_offset, &fence) != 0)
		return true;
	for (const char *line = cmark_node_get_literal(block); *line != '\0';) {
		size_t len = strcspn(line, "\n");

		if (len > CODE_LINE_MAX ||
		    (len > 1 && line[len - 1] == '.' && line[len - 2] != ' '))
			return false;
		line += len + (line[len] == '\n');
	}
	return true;
}
