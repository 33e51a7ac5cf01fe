#include "tools/editor/form/contents.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/core/excerpt.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/review/addresses.h"
#include "tools/editor/review/identities.h"

#define COLUMNS_MAX NODE_READER_CELLS_COLUMNS_MAX
#define MISSES_MAX  2000 /* numbers in a column, after which it has no telephone numbers */
#define TOP_ROWS    100  /* among which a header can be */
#define TOP_COLUMNS 6
#define CELL_BYTES  80

struct tally {
	uint32_t emails, phones, misses, cells;
	struct editor_identities identities;
	char heading[CELL_BYTES]; /* "" unless it suggests contact details */
	bool is_alone;            /* in its row, so it may be a title */
};

struct editor_form_contents {
	struct catalog_value *findings, *described_top;
	struct catalog_value *top; /* this and the rest are about the current sheet */
	uint64_t rows, inner_lines;
	bool has_unread_rows;
	struct tally comments, tallies[COLUMNS_MAX];
};

struct editor_form_contents *editor_form_contents_new(void)
{
	struct editor_form_contents *contents = calloc(1, sizeof *contents);

	if (contents != NULL) { /* adding to a missing list fails */
		contents->findings = catalog_value_new_list();
		contents->top = catalog_value_new_list();
	}
	return contents;
}

static int count_address(void *context, const struct editor_address *address)
{
	struct tally *tally = context;

	++*(address->is_phone ? &tally->phones : &tally->emails);
	return 0;
}

static int search(struct tally *tally, const char *text)
{
	bool is_figure = text[strspn(text, "0123456789.-")] == '\0';
	struct catalog_value *cell;
	int r;

	if (strlen(text) < 5 || (is_figure && tally->phones == 0 && ++tally->misses > MISSES_MAX))
		return 0;
	cell = catalog_map_of(tally->heading, catalog_value_new_string(text));
	r = cell == NULL ? -ENOMEM : editor_addresses_find(cell, count_address, tally);
	catalog_value_free(cell);
	return r;
}

/* Part of an IBAN can look like a telephone number, so its cell counts as having none. */
static int search_cell(struct tally *tally, const char *text)
{
	uint32_t phones = tally->phones, ibans = tally->identities.valid[EDITOR_IDENTITIES_IBAN];
	int r = search(tally, text);

	editor_identities_search(&tally->identities, text);
	if (tally->identities.valid[EDITOR_IDENTITIES_IBAN] > ibans)
		tally->phones = phones;
	return r;
}

/* Keep the start of one of the first rows, and any headings in it. */
static int add_top(struct editor_form_contents *contents, const struct node_reader_cells_row *row,
		   size_t filled)
{
	struct catalog_value *cells = catalog_value_new_list(), *item;
	int r = 0;

	for (size_t i = 0; i < row->count; i++) {
		struct tally *tally = &contents->tallies[i];
		char text[CELL_BYTES];

		catalog_reader_excerpt(row->cells[i].text, text, sizeof text);
		if (i < TOP_COLUMNS)
			catalog_map_push(&r, cells, catalog_value_new_string(text));
		if (tally->emails + tally->phones + tally->misses > 0)
			continue;
		if (tally->is_alone && filled > 1)
			tally->heading[0] = '\0';
		if (tally->heading[0] == '\0' && editor_addresses_is_heading(text)) {
			memcpy(tally->heading, text, sizeof text);
			tally->is_alone = filled == 1;
		}
	}
	item = catalog_map_of("cells", cells);
	catalog_map_count(&item, "line", row->number - contents->inner_lines);
	catalog_map_push(&r, contents->top, item);
	return r;
}

int editor_form_contents_row(void *arg, const struct node_reader_cells_row *row)
{
	struct editor_form_contents *contents = arg;
	size_t filled = 0;
	int r = 0;

	contents->has_unread_rows |= row->is_unreadable;
	for (size_t i = 0; r == 0 && i < row->count; i++) {
		struct tally *tally = row->number > 0 ? &contents->tallies[i] : &contents->comments;

		filled += row->cells[i].text[0] != '\0';
		tally->cells++;
		r = search_cell(tally, row->cells[i].text);
		if (r == 0 && strchr(row->cells[i].text, '@') == NULL)
			r = search(tally, row->cells[i].link); /* a name may link to an address */
	}
	return r == 0 && filled > 0 && row->number > 0 && contents->rows++ < TOP_ROWS
		       ? add_top(contents, row, filled)
		       : r;
}

int editor_form_contents_line(void *arg, const struct node_reader_cells_row *row)
{
	struct editor_form_contents *contents = arg;
	int r = editor_form_contents_row(contents, row);

	for (size_t i = 0; contents->rows < TOP_ROWS && i < row->count; i++)
		for (const char *at = row->cells[i].text; (at = strchr(at, '\n')) != NULL; at++)
			contents->inner_lines++;
	return r;
}

bool editor_form_contents_is_wider(const struct editor_form_contents *contents, size_t cells)
{
	return cells < COLUMNS_MAX && contents->tallies[cells].cells >= (contents->rows + 1) / 2;
}

static struct catalog_value *new_finding(const struct catalog_reader_result_sheet *sheet,
					 const struct tally *tally)
{
	struct catalog_value *finding = catalog_map_new();

	catalog_map_text(&finding, "sheet", sheet->name);
	catalog_map_bool(&finding, "described", sheet->is_described);
	catalog_map_count(&finding, "emails", tally->emails);
	catalog_map_count(&finding, "phones", tally->phones);
	return finding;
}

int editor_form_contents_sheet(void *arg, const struct catalog_reader_result_sheet *sheet)
{
	struct editor_form_contents *contents = arg;
	struct catalog_value *finding = new_finding(sheet, &contents->comments);
	int r = 0;

	for (size_t i = 0; sheet->is_described && i < catalog_value_count(contents->findings); i++)
		catalog_map_put(&r,
				editor_form_tree_own(catalog_value_at(contents->findings, i, NULL)),
				"described", catalog_value_new_bool(false));
	catalog_map_count(&finding, "rows", contents->rows);
	catalog_map_bool(&finding, "hidden", sheet->is_hidden);
	catalog_map_bool(&finding, "unread", sheet->is_unread || contents->has_unread_rows);
	catalog_map_count(&finding, "hidden_rows", sheet->hidden_rows);
	catalog_map_count(&finding, "hidden_columns", sheet->hidden_columns);
	catalog_map_count(&finding, "hidden_cells", sheet->hidden_cells);
	catalog_map_count(&finding, "comments", sheet->comments);
	catalog_map_bool(&finding, "other_data", sheet->has_other_data);
	catalog_map_push(&r, contents->findings, finding);
	for (size_t i = 0; i < COLUMNS_MAX; i++) {
		const struct tally *tally = &contents->tallies[i];
		const char letters[] = {(char)('A' + i / 26 - 1), (char)('A' + i % 26), '\0'};
		char name[sizeof sheet->name + 2 + CELL_BYTES];
		uint32_t identities =
			editor_identities_count(&tally->identities, EDITOR_IDENTITIES_CHINESE);
		uint32_t ibans =
			editor_identities_count(&tally->identities, EDITOR_IDENTITIES_IBAN);

		if (tally->emails + tally->phones + identities + ibans == 0)
			continue;
		(void)snprintf(name, sizeof name, "%s%s%s", sheet->name,
			       sheet->name[0] != '\0' ? ": " : "",
			       tally->heading[0] != '\0' ? tally->heading
							 : letters + (i < 26)); /* it fits */
		finding = new_finding(sheet, tally);
		catalog_map_text(&finding, "name", name);
		catalog_map_count(&finding, "position", i);
		catalog_map_count(&finding, "identities", identities);
		catalog_map_count(&finding, "ibans", ibans);
		catalog_map_push(&r, contents->findings, finding);
	}
	catalog_value_free(sheet->is_described ? contents->described_top : contents->top);
	*contents = (struct editor_form_contents){
		.findings = contents->findings,
		.described_top = sheet->is_described ? contents->top : contents->described_top,
		.top = catalog_value_new_list()};
	return r;
}

struct catalog_value *editor_form_contents_close(struct editor_form_contents *contents,
						 const struct node_reader_profile_result *result,
						 struct catalog_value **ret_top)
{
	struct catalog_value *findings = contents != NULL ? contents->findings : NULL;
	int r = 0;

	for (size_t i = 0; result != NULL && i < catalog_value_count(findings); i++) {
		struct catalog_value *finding =
			editor_form_tree_own(catalog_value_at(findings, i, NULL));
		size_t at = (size_t)catalog_value_get_int(finding, "position", COLUMNS_MAX);

		if (catalog_value_get_bool(finding, "described") && at < result->column_count)
			catalog_map_put(&r, finding, "name",
					catalog_value_new_string(result->columns[at].name));
	}
	if (r != 0 || catalog_value_count(findings) == 0)
		catalog_map_drop(&findings);
	*ret_top = contents != NULL ? contents->described_top : NULL;
	catalog_value_free(contents != NULL ? contents->top : NULL);
	free(contents);
	return findings;
}
