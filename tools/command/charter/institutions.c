#include "tools/command/charter/institutions.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/reader/core/source.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/csv.h"
#include "catalog/reader/table/header/names.h"
#include "catalog/format/text/text.h"
#include "catalog/vocabulary/reader_country.h"

#define HEADER_ROWS_MAX 20
#define WRONG_SHOWN     20
#define PORT            "7420"

enum column { NAME, TITLE, COUNTRY, SECTOR, ADDRESS, COLUMNS };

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
	char normal[CATALOG_READER_NAMES_BYTES_MAX + 1];
	const char *property;

	catalog_reader_names_normalise(text, strlen(text), normal);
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

struct reading {
	const struct tools_call *call;
	const char *path;
	struct header header;
	struct tools_institutions *institutions;
	size_t wrong_count;
};

static void refuse(struct reading *reading, uint64_t line, const char *what, const char *text)
{
	const struct tools_terminal *t = &reading->call->err;

	if (++reading->wrong_count > WRONG_SHOWN || reading->call->json)
		return;
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, reading->path);
	tools_terminal_print(t, ", line %" PRIu64 ": %s", line, what);
	if (text[0] != '\0') {
		tools_terminal_print(t, ": \"");
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, text);
		tools_terminal_print(t, "\"");
	}
	tools_terminal_print(t, "\n");
}

/* The text of a cell on one line, or "".  What does not fit is cut off, where a limit refuses it.
 */
static int read_cell(const struct reading *reading, const struct catalog_value *cells,
		     enum column column, char *ret_text, size_t room)
{
	struct catalog_buffer text = {0};
	char number[32];
	const char *cell =
		reading->header.at[column] == SIZE_MAX
			? NULL
			: catalog_reader_columns_cell(cells, reading->header.at[column], number);
	bool is_repaired;
	int r = 0;

	if (cell != NULL)
		r = catalog_reader_text_clean(
			(struct catalog_span){(const uint8_t *)cell, strlen(cell)}, &text,
			&is_repaired);
	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	if (r == 0) {
		for (size_t i = 0; i < text.len; i++)
			if (text.bytes[i] == '\n' || text.bytes[i] == '\t')
				text.bytes[i] = ' ';
		(void)snprintf(ret_text, room, "%s", (const char *)text.bytes); /* cut, as said */
	}
	catalog_buffer_close(&text);
	return r;
}

void tools_institutions_name(const char *text, char ret_name[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	size_t len = 0;

	while (*text != '\0') {
		char word[CATALOG_READER_NAMES_BYTES_MAX + 1];
		size_t count = strcspn(text, " -_/.,;:()&'\"");

		catalog_reader_names_normalise(text, count, word);
		text += count + (text[count] != '\0');
		if (word[0] == '\0' ||
		    word[strspn(word, "abcdefghijklmnopqrstuvwxyz0123456789")] != '\0')
			continue;
		if (len + (len > 0) + strlen(word) > CATALOG_MEMBER_NAME_BYTES_MAX)
			break;
		len += (size_t)snprintf(ret_name + len, CATALOG_MEMBER_NAME_BYTES_MAX + 1 - len,
					"%s%s", len > 0 ? "-" : "", word); /* it fits */
	}
	ret_name[len] = '\0';
}

/* A country by its code in any case, or by its name in a list of countries, where "Georgia" is no
 * state of another. */
static int read_country(const char *text, char ret_country[3])
{
	static const struct {
		char code[3];
		const char *name; /* normalised */
	} listed[] = {
		{"BN", "bruneidarussalam"},
		{"BO", "boliviaplurinationalstateof"},
		{"CD", "congodemocraticrepublicofthe"},
		{"CD", "drcongo"},
		{"CG", "congo"},
		{"CI", "cotedivoire"},
		{"FM", "micronesiafederatedstatesof"},
		{"GB", "unitedkingdomofgreatbritainandnorthernireland"},
		{"GE", "georgia"},
		{"GM", "gambiathe"},
		{"GM", "thegambia"},
		{"IR", "iranislamicrepublicof"},
		{"KN", "saintkittsandnevis"},
		{"KP", "democraticpeoplesrepublicofkorea"},
		{"KP", "koreademocraticpeoplesrepublicof"},
		{"KR", "korearepublicof"},
		{"LA", "laopeoplesdemocraticrepublic"},
		{"LC", "saintlucia"},
		{"MD", "republicofmoldova"},
		{"MD", "moldovarepublicof"},
		{"NL", "netherlandskingdomofthe"},
		{"NL", "thenetherlands"},
		{"PS", "palestinestateof"},
		{"PS", "stateofpalestine"},
		{"ST", "saotomeandprincipe"},
		{"TZ", "tanzaniaunitedrepublicof"},
		{"VC", "saintvincentandthegrenadines"},
		{"VE", "venezuelabolivarianrepublicof"},
	};
	char normal[CATALOG_READER_NAMES_BYTES_MAX + 1];

	if (catalog_reader_country_find(text, ret_country) == 0)
		return 0;
	catalog_reader_names_normalise(text, strlen(text), normal);
	for (size_t i = 0; i < sizeof listed / sizeof *listed; i++) {
		if (strcmp(listed[i].name, normal) == 0) {
			memcpy(ret_country, listed[i].code, 3);
			return 0;
		}
	}
	for (char *c = normal; *c != '\0'; c++)
		if (*c >= 'a' && *c <= 'z')
			*c = (char)(*c - 'a' + 'A');
	return strlen(normal) <= 3 ? catalog_reader_country_find(normal, ret_country) : -ENOENT;
}

/* An address that a node can be reached at; one for letters is none. */
static void read_address(const char *text, struct catalog_member *member)
{
	const char *port = strrchr(text, ':');

	if (text[0] == '\0' || strpbrk(text, " /,@") != NULL || strpbrk(text, ".:") == NULL)
		return;
	if (snprintf(member->addresses[0], sizeof member->addresses[0], "%s%s", text,
		     port != NULL && port[1] != '\0' && text[strlen(text) - 1] != ']'
			     ? ""
			     : ":" PORT) < (int)sizeof member->addresses[0])
		member->address_count = 1;
}

static bool is_there(const struct tools_institutions *institutions, const char *name)
{
	for (size_t i = 0; i < institutions->count; i++)
		if (strcmp(institutions->members[i].name, name) == 0)
			return true;
	return false;
}

static int read_row(struct reading *reading, const struct catalog_reader_row *row)
{
	struct tools_institutions *all = reading->institutions;
	struct catalog_change change = {.verb = CATALOG_CHANGE_ADMIT};
	struct catalog_member *member = &change.as.admit;
	char name[CATALOG_CHARTER_TITLE_BYTES_MAX + 1], country[CATALOG_CHARTER_TITLE_BYTES_MAX],
		address[CATALOG_CHARTER_ADDRESS_BYTES_MAX + 1],
		title[CATALOG_CHARTER_TITLE_BYTES_MAX + 2];
	const char *wrong;
	int r = read_cell(reading, row->cells, NAME, name, sizeof name);

	if (r == 0)
		r = read_cell(reading, row->cells, TITLE, title, sizeof title);
	if (r == 0)
		r = read_cell(reading, row->cells, COUNTRY, country, sizeof country);
	if (r == 0)
		r = read_cell(reading, row->cells, SECTOR, member->sector, sizeof member->sector);
	if (r == 0)
		r = read_cell(reading, row->cells, ADDRESS, address, sizeof address);
	if (r != 0 || (name[0] == '\0' && country[0] == '\0')) /* no institution: a note, a sum */
		return r;
	if (strlen(title) < sizeof member->title)
		memcpy(member->title, title, strlen(title) + 1);
	tools_institutions_name(name[0] != '\0' ? name : title, member->name);
	if (member->sector[0] == '\0')
		(void)snprintf(member->sector, sizeof member->sector, "general"); /* it fits */
	read_address(address, member);
	if (read_country(country, member->country) != 0) {
		refuse(reading, row->line,
		       country[0] == '\0' ? "no country" : "no country of ISO 3166-1", country);
		return 0;
	}
	wrong = member->name[0] == '\0'
			? "no short name can be made of it; write one of a-z and 0-9 into a column "
			  "\"name\""
		: is_there(all, member->name)
			? "another row has that name; write short names into a column \"name\""
			: catalog_change_wrong(&change);
	if (wrong != NULL) {
		refuse(reading, row->line, wrong, member->name[0] != '\0' ? member->name : title);
		return 0;
	}
	if (all->count == TOOLS_INSTITUTIONS_MAX)
		return -E2BIG;
	all->named_count += name[0] == '\0';
	all->members[all->count++] = *member;
	return 0;
}

static int read_rows(struct reading *reading, const struct catalog_reader_rows *rows)
{
	struct catalog_reader_row row;
	int r;

	while ((r = rows->next(rows->arg, &row)) == 0) {
		if (row.cells == NULL)
			refuse(reading, row.line, row.found, "");
		else if ((r = read_row(reading, &row)) != 0)
			break;
	}
	return r == -ENODATA ? 0 : r;
}

/* --- files ----------------------------------------------------------------------------------- */

static int fail(const struct reading *reading, int r)
{
	const struct tools_call *call = reading->call;

	if (r == -ENOENT)
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "%s: no row names the columns title and country; save the "
				       "table as CSV, with such a first row",
				       reading->path);
	if (r == -E2BIG)
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "%s: more than %d institutions, which is as many as a "
				       "federation has members",
				       reading->path, TOOLS_INSTITUTIONS_MAX);
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: %s", reading->path, strerror(-r));
}

int tools_institutions_read(const struct tools_call *call, const char *path,
			    struct tools_institutions *ret_institutions)
{
	struct tools_institutions institutions = {0};
	struct reading reading = {.call = call, .path = path, .institutions = &institutions};
	struct catalog_reader_csv *csv = NULL;
	struct catalog_reader_source source;
	int status = 0, r = catalog_reader_source_open(path, NULL, &source);

	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: %s", path, strerror(-r));
	institutions.members = calloc(TOOLS_INSTITUTIONS_MAX, sizeof *institutions.members);
	r = institutions.members == NULL ? -ENOMEM
					 : catalog_reader_source_decode(&source, NULL, NULL);
	if (r == 0)
		r = open_table(&source, &csv, &reading.header);
	if (r == 0)
		r = read_rows(&reading, catalog_reader_csv_rows(csv));
	if (r != 0)
		status = fail(&reading, r);
	else if (reading.wrong_count > 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED,
					 "%s: %zu of its rows cannot be used, so nothing was made; "
					 "mend them and run this again",
					 path, reading.wrong_count);
	else if (institutions.count == 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: no institution is in it",
					 path);
	catalog_reader_csv_close(csv);
	catalog_reader_source_close(&source);
	if (status != 0)
		tools_institutions_close(&institutions);
	else
		*ret_institutions = institutions;
	return status;
}

void tools_institutions_close(struct tools_institutions *institutions)
{
	free(institutions->members);
	*institutions = (struct tools_institutions){0};
}
