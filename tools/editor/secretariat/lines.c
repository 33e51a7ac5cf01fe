#include "tools/editor/secretariat/lines.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <unicode/ustring.h>
#include <unicode/utrans.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/sector.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/inbox/offer.h"

#define PROPOSAL_BYTES  32 /* leaves room for a number */
#define SIMILAR_PERCENT 80

struct known {
	struct editor_line_keys keys;
	bool is_listed; /* a line has its title and country */
};

static void make_keys(const struct editor_row *row, struct editor_line_keys *keys)
{
	catalog_heading_normalise(row->title, strlen(row->title), keys->title);
	editor_outbox_mailbox(row->email, keys->mailbox);
}

/* Accepts a tag, or the name in English, in the language itself or in that of the page. */
static const char *find_language(const struct node_locale *page, const char *cell)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES] = "", name[NODE_LOCALE_NAME_BYTES];
	const char *found = NULL, *own;

	if (catalog_reader_language_find(cell, tag) == 0 &&
	    (strcmp(tag, "zh-TW") == 0 || strcmp(tag, "zh-HK") == 0))
		return "zh-Hant";
	for (size_t i = 0; cell[0] != '\0' && (own = editor_register_language(i)) != NULL; i++) {
		size_t len = strlen(own);
		struct node_locale locale;

		node_locale_init(&locale, own);
		if ((strncmp(tag, own, len) == 0 && (tag[len] == '\0' || tag[len] == '-') &&
		     (found == NULL || len > strlen(found))) ||
		    (node_locale_language(&locale, own, name) && strcasecmp(name, cell) == 0) ||
		    (node_locale_language(page, own, name) && strcasecmp(name, cell) == 0))
			found = own;
		node_locale_close(&locale);
	}
	return found;
}

static void read_line(const struct editor_rows *rows, const int *columns, struct editor_line *line)
{
	const char *title = editor_sheet_cell(line->cells, columns[EDITOR_SHEET_TITLE]),
		   *country = editor_sheet_cell(line->cells, columns[EDITOR_SHEET_COUNTRY]),
		   *sector = catalog_sector_of_member(
			   editor_sheet_cell(line->cells, columns[EDITOR_SHEET_SECTOR]));
	struct catalog_change change = {.verb = CATALOG_CHANGE_ADMIT,
					.as.admit = {.name = "x", .country = "KE", .sector = "x"}};
	struct editor_row *row = &line->row;

	if (strlen(title) < sizeof row->title)
		snprintf(row->title, sizeof row->title, "%s", title);
	memcpy(change.as.admit.title, row->title, sizeof row->title);
	snprintf(line->sector, sizeof line->sector, "%s", sector != NULL ? sector : "general");
	line->language =
		find_language(&rows->request->page.locale,
			      editor_sheet_cell(line->cells, columns[EDITOR_SHEET_LANGUAGE]));
	if (!editor_sheet_address(editor_sheet_cell(line->cells, columns[EDITOR_SHEET_EMAIL]),
				  row->email))
		line->problem = "email";
	if (catalog_reader_country_name(country) != NULL) /* a code in any case */
		snprintf(row->country, sizeof row->country, "%c%c", toupper(country[0]),
			 toupper(country[1]));
	else if (catalog_reader_country_find(country, row->country) != 0)
		line->problem = "country";
	make_keys(row, &line->keys);
	if (line->keys.title[0] == '\0' || catalog_change_wrong(&change) != NULL)
		line->problem = "title";
}

/* Whether the common start and end are most of the shorter text. */
static bool is_similar(const char *a, const char *b)
{
	size_t a_len = strlen(a), b_len = strlen(b), len = MIN(a_len, b_len), start = 0, end = 0;

	while (start < len && a[start] == b[start])
		start++;
	while (start + end < len && a[a_len - 1 - end] == b[b_len - 1 - end])
		end++;
	return (start + end) * 100 >= len * SIMILAR_PERCENT;
}

/* Anyone can apply in any name, so an application is never more than similar. */
static void find_same(const struct editor_rows *rows, struct known *known,
		      const struct editor_line *lines, struct editor_line *line)
{
	for (const struct editor_line *other = lines; line->problem == NULL && other < line;
	     other++)
		if (other->problem == NULL && strcmp(other->row.country, line->row.country) == 0 &&
		    strcmp(other->keys.title, line->keys.title) == 0)
			line->problem = "repeated";
	for (size_t i = 0; line->problem == NULL && line->same == NULL && i < rows->count; i++)
		if (strcmp(known[i].keys.title, line->keys.title) == 0 &&
		    strcmp(rows->items[i].country, line->row.country) == 0 &&
		    editor_rows_find(rows, rows->items[i].name) == &rows->items[i]) {
			line->same = &rows->items[i];
			known[i].is_listed = true;
		}
}

static void find_similar(const struct editor_rows *rows, const struct known *known,
			 const char *name, struct editor_line *line)
{
	for (size_t i = 0; i < rows->count; i++) {
		const struct editor_row *row = &rows->items[i];
		bool has_mailbox = strcmp(known[i].keys.mailbox, line->keys.mailbox) == 0;

		if (known[i].is_listed || (row->member == NULL && row->stage == EDITOR_ROW_CLOSED))
			continue;
		if (has_mailbox || strcmp(known[i].keys.title, line->keys.title) == 0 ||
		    (line->similar == NULL && strcmp(row->country, line->row.country) == 0 &&
		     (strcasecmp(row->name, name) == 0 ||
		      is_similar(known[i].keys.title, line->keys.title))))
			line->similar = row;
	}
}

/* The length of a shortened name without any final prepositions, articles and conjunctions. */
static size_t trim_connectives(const char *name, size_t len)
{
	static const char *const endings[] = {"-of", "-the", "-and", "-for",  "-de",  "-des",
					      "-du", "-la",  "-et",  "-del",  "-y",   "-da",
					      "-do", "-dos", "-e",   "-pour", "-para"};

	for (size_t i = 0; i < COUNT(endings); i++) {
		size_t ending_len = strlen(endings[i]);

		if (len > ending_len &&
		    memcmp(name + len - ending_len, endings[i], ending_len) == 0)
			return trim_connectives(name, len - ending_len);
	}
	return len;
}

/* Write the first words of text in lower-case Latin letters; "" if it has none. */
static void transliterate(UTransliterator *latin, const char *text, char ret_name[PROPOSAL_BYTES])
{
	UChar units[8 * CATALOG_CHARTER_TITLE_BYTES_MAX];
	UErrorCode status = U_ZERO_ERROR;
	int32_t count = 0, limit;
	size_t len = 0, word = 0;

	u_strFromUTF8(units, COUNT(units), &count, text, -1, &status);
	limit = count;
	utrans_transUChars(latin, units, &count, COUNT(units), 0, &limit, &status);
	for (int32_t i = 0; U_SUCCESS(status) && i < count; i++) {
		bool is_letter = units[i] < 0x80 && isalnum(units[i]);

		if (len == PROPOSAL_BYTES - 1) {
			len = word > 0 && (is_letter || len == word) ? word - 1 : len;
			ret_name[trim_connectives(ret_name, len)] = '\0';
			return;
		}
		if (is_letter) {
			ret_name[len++] = (char)tolower(units[i]);
		} else if (len > word && units[i] < 0x80 && units[i] != '\'') {
			ret_name[len++] = '-';
			word = len;
		}
	}
	ret_name[len - (len > 0 && len == word)] = '\0';
}

/* Add a name to those that are taken, unless it is among them or cannot be hosted. */
static bool take_name(const struct editor_rows *rows, struct catalog_value **taken,
		      const char *name)
{
	struct editor_offer_tenant tenant;

	if (catalog_value_get(*taken, name) != NULL ||
	    editor_offer_read(rows->request, name, &tenant, NULL) != 0 ||
	    !editor_offer_is_free(&tenant, NULL) ||
	    (!tenant.exists &&
	     catalog_values_find(catalog_value_get(rows->hosted, "members"), "name", name) != NULL))
		return false;
	catalog_map_named(taken, name, catalog_value_new_null());
	return true;
}

/* Typed names come first, so that no proposal takes one of them. */
static int choose_names(const struct editor_rows *rows, const struct editor_sheet *sheet,
			const struct editor_fields *form, struct editor_line *lines, size_t count)
{
	struct catalog_value *taken = catalog_value_clone(rows->stored.entries);
	UErrorCode status = U_ZERO_ERROR;
	UTransliterator *latin = NULL;
	char field[32], stem[PROPOSAL_BYTES];

	for (size_t i = 0; form != NULL && i < count; i++) {
		const char *typed;

		snprintf(field, sizeof field, "name-%zu", i);
		typed = editor_fields_text(form, field);
		if (!lines[i].is_new || typed[0] == '\0')
			continue;
		snprintf(lines[i].row.name, sizeof lines[i].row.name, "%.*s",
			 (int)strspn(typed, "abcdefghijklmnopqrstuvwxyz0123456789-"), typed);
		lines[i].refusal = !editor_settings_is_member(typed) ? "invalid"
				   : take_name(rows, &taken, typed)  ? NULL
								     : "taken";
	}
	for (struct editor_line *line = lines; line < lines + count; line++) {
		const char *given =
			editor_sheet_cell(line->cells, sheet->columns[EDITOR_SHEET_NAME]);
		char *name = line->row.name;

		if (!line->is_new || name[0] != '\0' || line->refusal != NULL)
			continue;
		if (latin == NULL)
			latin = utrans_openU(u"Any-Latin; Latin-ASCII", -1, UTRANS_FORWARD, NULL, 0,
					     NULL, &status);
		transliterate(latin, given[0] != '\0' ? given : line->row.title, stem);
		snprintf(name, sizeof line->row.name, "%s", stem[0] != '\0' ? stem : "member");
		for (size_t len = strlen(name), n = 2;
		     n < EDITOR_REGISTER_ENTRIES_MAX && !take_name(rows, &taken, name); n++)
			snprintf(name + len, sizeof line->row.name - len, "-%zu", n);
	}
	utrans_close(latin);
	status = taken != NULL ? status : U_MEMORY_ALLOCATION_ERROR;
	catalog_value_free(taken);
	return U_SUCCESS(status) ? 0 : -ENOMEM;
}

int editor_lines_read(const struct editor_rows *rows, const struct editor_sheet *sheet,
		      const struct editor_fields *form, struct editor_line **ret_lines)
{
	size_t count = catalog_value_count(sheet->table) - 1;
	struct editor_line *lines = *ret_lines = calloc(count + 1, sizeof *lines);
	struct known *known = lines != NULL ? calloc(rows->count + 1, sizeof *known) : NULL;
	char field[32];

	if (known == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < rows->count; i++)
		make_keys(&rows->items[i], &known[i].keys);
	for (size_t i = 0; i < count; i++) {
		lines[i].cells = catalog_value_at(sheet->table, i + 1, NULL);
		read_line(rows, sheet->columns, &lines[i]);
		find_same(rows, known, lines, &lines[i]);
	}
	for (size_t i = 0; i < count; i++) {
		if (lines[i].problem != NULL || lines[i].same != NULL)
			continue;
		find_similar(rows, known,
			     editor_sheet_cell(lines[i].cells, sheet->columns[EDITOR_SHEET_NAME]),
			     &lines[i]);
		snprintf(field, sizeof field, "other-%zu", i);
		lines[i].is_new = lines[i].similar == NULL ||
				  (form != NULL && editor_fields_at(form, field, 0) != NULL);
	}
	free(known);
	return choose_names(rows, sheet, form, lines, count);
}
