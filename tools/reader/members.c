#include "tools/reader/members.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/format/text/text.h"
#include "catalog/reader/core/source.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/csv/csv.h"
#include "catalog/reader/header/names.h"
#include "tools/reader/channel.h"

#define HEADER_ROWS_MAX 20
#define CELL_BYTES_MAX  4096 /* more than any field of a charter holds */

enum column { NAME, TITLE, COUNTRY, SECTOR, ADDRESS, COLUMNS }; /* in the order of an ITEM */

/* --- the header ------------------------------------------------------------------------------ */

/* Normalised names of columns that mean something else in a catalogue, or nothing. */
static const struct {
	const char *name;
	enum column column;
} names[] = {
	{"name", NAME},
	{"shortname", NAME},
	{"acronym", NAME},
	{"abbreviation", NAME},
	{"code", NAME},
	{"member", NAME},
	{"kurzname", NAME},
	{"kurzel", NAME},
	{"abkurzung", NAME},
	{"sigle", NAME},
	{"sigla", NAME},
	{"institution", TITLE},
	{"institutionname", TITLE},
	{"organisation", TITLE},
	{"organization", TITLE},
	{"organisationname", TITLE},
	{"organizationname", TITLE},
	{"fullname", TITLE},
	{"agency", TITLE},
	{"einrichtung", TITLE},
	{"organisme", TITLE},
	{"institucion", TITLE},
	{"organizacion", TITLE},
	{"instituicao", TITLE},
	{"organizacao", TITLE},
	{"country", COUNTRY},
	{"countrycode", COUNTRY},
	{"iso", COUNTRY},
	{"iso2", COUNTRY},
	{"iso3", COUNTRY},
	{"land", COUNTRY},
	{"pays", COUNTRY},
	{"pais", COUNTRY},
	{"paese", COUNTRY},
	{"sector", SECTOR},
	{"sektor", SECTOR},
	{"secteur", SECTOR},
	{"settore", SECTOR},
	{"setor", SECTOR},
	{"field", SECTOR},
	{"domain", SECTOR},
	{"address", ADDRESS},
	{"nodeaddress", ADDRESS},
	{"node", ADDRESS},
	{"host", ADDRESS},
	{"server", ADDRESS},
};

/* And what the columns of a catalogue mean here, by whatever name. */
static const struct {
	const char *property;
	enum column column;
} properties[] = {
	{"title", TITLE},     {"publisher", TITLE}, {"publisher.name", TITLE},
	{"spatial", COUNTRY}, {"theme", SECTOR},
};

struct header {
	size_t at[COLUMNS]; /* SIZE_MAX: there is none */
	size_t known, cells;
};

static enum column column_of(const char *text)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const char *property;

	catalog_heading_normalise(text, strlen(text), normal);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(names[i].name, normal) == 0)
			return names[i].column;
	property = catalog_reader_names_find(normal);
	for (size_t i = 0; property != NULL && i < sizeof properties / sizeof *properties; i++)
		if (strcmp(properties[i].property, property) == 0)
			return properties[i].column;
	return COLUMNS;
}

static void read_header(const struct catalog_value *cells, struct header *ret_header)
{
	struct header header = {.cells = catalog_value_count(cells)};
	char room[32];

	for (size_t i = 0; i < COLUMNS; i++)
		header.at[i] = SIZE_MAX;
	for (size_t i = 0; i < header.cells; i++) {
		const char *text = catalog_reader_columns_cell(cells, i, room);
		enum column column = text != NULL ? column_of(text) : COLUMNS;

		if (column == COLUMNS || header.at[column] != SIZE_MAX)
			continue;
		header.at[column] = i;
		header.known++;
	}
	if (header.at[TITLE] == SIZE_MAX) { /* then "name" is no short one */
		header.at[TITLE] = header.at[NAME];
		header.at[NAME] = SIZE_MAX;
	}
	*ret_header = header;
}

/* Go behind the row that names the most columns, a title and a country among them.  Returns 0,
 * -ENOENT if there is none, or as the rows do. */
static int find_header(const struct catalog_reader_rows *rows, struct header *ret_header)
{
	struct header best = {.known = 0}, header;
	struct catalog_reader_row row;
	size_t best_at = 0;
	int r = rows->rewind(rows->arg);

	for (size_t i = 0; r == 0 && i < HEADER_ROWS_MAX; i++) {
		r = rows->next(rows->arg, &row);
		if (r != 0 || row.cells == NULL)
			continue;
		read_header(row.cells, &header);
		if (header.at[TITLE] == SIZE_MAX || header.at[COUNTRY] == SIZE_MAX ||
		    header.known <= best.known)
			continue;
		best = header;
		best_at = i;
	}
	if (r == 0 || r == -ENODATA)
		r = best.known > 0 ? rows->rewind(rows->arg) : -ENOENT;
	for (size_t i = 0; r == 0 && i <= best_at; i++)
		r = rows->next(rows->arg, &row);
	if (r != 0)
		return r;
	rows->expect(rows->arg, best.cells);
	*ret_header = best;
	return 0;
}

/* Open the table with the delimiter that gives the best header. */
static int open_table(struct catalog_reader_source *source, struct catalog_reader_csv **ret_csv,
		      struct header *ret_header)
{
	static const char delimiters[] = ",;\t|";
	struct catalog_reader_csv *csv = NULL;
	struct header header;
	size_t known = 0;
	char best = ',';
	int r = 0;

	for (size_t i = 0; r == 0 && delimiters[i] != '\0'; i++) {
		r = catalog_reader_csv_open(source, delimiters[i], &csv);
		if (r != 0)
			break;
		r = find_header(catalog_reader_csv_rows(csv), &header);
		if (r == 0 && header.known > known) {
			known = header.known;
			best = delimiters[i];
		}
		r = r == -ENOENT ? 0 : r;
		catalog_reader_csv_close(csv);
	}
	if (r == 0)
		r = known == 0 ? -ENOENT : catalog_reader_csv_open(source, best, &csv);
	if (r != 0)
		return r;
	r = find_header(catalog_reader_csv_rows(csv), ret_header);
	if (r != 0)
		catalog_reader_csv_close(csv);
	else
		*ret_csv = csv;
	return r;
}

/* --- rows ------------------------------------------------------------------------------------ */

/* Append the text of the cell at a position, or "". */
static int put_cell(struct node_reader_out *out, const struct catalog_value *cells, size_t at)
{
	struct catalog_buffer text = {0};
	char number[32];
	const char *cell = at == SIZE_MAX ? NULL : catalog_reader_columns_cell(cells, at, number);
	bool is_repaired;
	int r = 0;

	if (cell != NULL)
		r = catalog_reader_text_clean(
			(struct catalog_span){(const uint8_t *)cell, strlen(cell)}, &text,
			&is_repaired);
	if (text.len > CELL_BYTES_MAX)
		text.len = CELL_BYTES_MAX;
	for (size_t i = 0; i < text.len; i++)
		if (text.bytes[i] == '\n' || text.bytes[i] == '\t')
			text.bytes[i] = ' ';
	node_reader_wire_put_bytes(out, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}

static int send_row(const struct header *header, const struct catalog_reader_row *row)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_ITEM);

	node_reader_wire_put_number(out, row->line);
	node_reader_wire_put_text(out, row->cells == NULL ? row->found : "");
	for (size_t i = 0; row->cells != NULL && i < COLUMNS; i++)
		if (put_cell(out, row->cells, header->at[i]) != 0)
			out->error = -ENOMEM;
	return tools_channel_end();
}

int tools_members_read(struct tools_request *request)
{
	struct catalog_reader_csv *csv = NULL;
	struct catalog_reader_source source;
	struct catalog_reader_row row;
	struct header header;
	int r = catalog_reader_source_open("-", NULL, &source);

	(void)request; /* it has no fields */
	if (r != 0)
		return r;
	r = catalog_reader_source_decode(&source, NULL, NULL);
	if (r == 0)
		r = open_table(&source, &csv, &header);
	while (r == 0) {
		const struct catalog_reader_rows *rows = catalog_reader_csv_rows(csv);

		r = rows->next(rows->arg, &row);
		if (r == 0)
			r = send_row(&header, &row);
	}
	catalog_reader_csv_close(csv);
	catalog_reader_source_close(&source);
	return r == -ENODATA ? 0 : r;
}
