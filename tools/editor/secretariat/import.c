/* Adding institutions.  The table travels in the form, so nothing is stored until it is accepted.
 */
#include <assert.h>
#include <errno.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/heading.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/reader_language.h"
#include "node/http/page/groups.h"
#include "node/http/page/names.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/secretariat/rows.h"
#include "tools/editor/secretariat/sheet.h"
#include "tools/editor/secretariat/short_name.h"

#define CORRECTABLE     (EDITOR_SHEET_SECTOR + 1) /* the fields up to the sector */
#define SHOWN_LINES_MAX 20 /* a longer list of lines without doubts starts closed */

static const char *const fields[EDITOR_SHEET_FIELDS] = {"title",       "country", "email",
							"language",    "sector",  "name",
							"other_title", "phone",   "person"};

/* --- lines of the list ------------------------------------------------------------------------ */

/* Compares an uploaded list with the register, and chooses short names for its new institutions. */

/* Hashes of the letters of a name, with and without its accents; 0: there is no name. */
struct line_spelling {
	uint64_t accented, plain;
};

/* The forms in which institutions are compared. */
struct line_keys {
	struct line_spelling names[2];
	char title[CATALOG_HEADING_BYTES_MAX + 1], mailbox[EDITOR_STORE_EMAIL_BYTES];
};

struct line {
	struct editor_row row; /* only name, title, country and email */
	const struct catalog_value *cells;
	/* The cells of the first fields, or the corrections that replace them. */
	const char *texts[CORRECTABLE];
	bool is_corrected[CORRECTABLE], is_wrong[CORRECTABLE];
	char other_title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1]; /* "": none */
	char sector[CATALOG_CHARTER_SECTOR_BYTES_MAX + 1];
	const char *language; /* one of the editor's; NULL: not given or not available */
	struct line_keys keys;
	const struct editor_row *same;    /* has the same title and country, so it is not added */
	const struct editor_row *similar; /* otherwise, one that may be the same institution */
	bool is_new;
	bool is_protected; /* same has a contact that did not come from a list */
	bool replaces;     /* the line's contact replaces that of same */
	/* Why it is left out: "title", "country", "email", "emails", "repeated" or "sector". */
	const char *problem;
	const char *refusal; /* of a typed short name: "invalid", "taken"; NULL */
};

#define SIMILAR_PERCENT 80
#define HASH_PRIME      0x100000001b3 /* of FNV-1 */

struct known {
	struct line_keys keys;
	bool is_listed; /* a line has its title and country */
};

/* The vowel signs of Indian scripts are marks, but not accents. */
static struct line_spelling spell(const char *name)
{
	enum { UNITS = 4 * CATALOG_CHARTER_TITLE_BYTES_MAX };
	struct line_spelling hashes = {0};
	UErrorCode status = U_ZERO_ERROR;
	UChar units[UNITS], folded[UNITS];
	int32_t count = 0;

	u_strFromUTF8(units, UNITS, &count, name, -1, &status);
	count = unorm2_normalize(unorm2_getNFKCCasefoldInstance(&status), units, count, folded,
				 UNITS, &status);
	count = unorm2_normalize(unorm2_getNFDInstance(&status), folded, count, units, UNITS,
				 &status);
	for (int32_t i = 0; U_SUCCESS(status) && i < count; i++) {
		UChar c = units[i];

		if ((U_GET_GC_MASK(c) & (U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK | U_GC_CS_MASK)) ==
		    0)
			continue;
		hashes.accented = (hashes.accented ^ c) * HASH_PRIME;
		if ((c < 0x300 || c > 0x36f) && (c < 0x64b || c > 0x65f))
			hashes.plain = (hashes.plain ^ c) * HASH_PRIME;
	}
	return hashes;
}

/* Accents may be left out, but different ones make different words, as in Vietnamese. */
static bool is_spelled_alike(struct line_spelling a, struct line_spelling b)
{
	return a.accented != 0 &&
	       (a.accented == b.accented || a.accented == b.plain || a.plain == b.accented);
}

static bool shares_name(const struct line_keys *a, const struct line_keys *b)
{
	for (size_t i = 0; i < 4; i++)
		if (is_spelled_alike(a->names[i / 2], b->names[i % 2]))
			return true;
	return false;
}

static void make_keys(const struct editor_row *row, const char *other_title, struct line_keys *keys)
{
	keys->names[0] = spell(row->title);
	keys->names[1] = spell(other_title);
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

/* A name that is too long, or that has no letter or digit, is copied as "". */
static void copy_title(const char *text, char ret_title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1])
{
	char *clean = editor_sheet_clean(text, false);
	bool is_valid = clean != NULL && strlen(clean) <= CATALOG_CHARTER_TITLE_BYTES_MAX &&
			spell(clean).plain != 0;

	snprintf(ret_title, CATALOG_CHARTER_TITLE_BYTES_MAX + 1, "%s", is_valid ? clean : "");
	free(clean);
}

static void read_sector(struct line *line)
{
	char *clean = editor_sheet_clean(line->texts[EDITOR_SHEET_SECTOR], false);
	bool is_wrong = clean == NULL || strlen(clean) >= sizeof line->sector;

	line->is_wrong[EDITOR_SHEET_SECTOR] = is_wrong;
	snprintf(line->sector, sizeof line->sector, "%s",
		 !is_wrong && clean[0] != '\0' ? clean : "general");
	free(clean);
}

/* A known institution keeps its sector once it is invited, or if the cell is empty. */
static bool sets_sector(const struct line *line)
{
	return line->is_new || (line->same != NULL && line->same->stage == EDITOR_ROW_UNINVITED &&
				strcmp(line->sector, "general") != 0);
}

static void read_line(const struct editor_rows *rows, const int *columns,
		      const struct editor_fields *form, size_t position, struct line *line)
{
	const char *other = editor_sheet_cell(line->cells, columns[EDITOR_SHEET_OTHER_TITLE]);
	struct editor_row *row = &line->row;
	unsigned addresses;
	char field[32];

	for (size_t i = 0; i < CORRECTABLE; i++) {
		const char *typed;

		snprintf(field, sizeof field, "%s-%zu", fields[i], position);
		typed = form != NULL ? editor_fields_at(form, field, 0) : NULL;
		line->is_corrected[i] = typed != NULL;
		line->texts[i] = typed != NULL ? typed : editor_sheet_cell(line->cells, columns[i]);
	}
	copy_title(line->texts[EDITOR_SHEET_TITLE], row->title);
	copy_title(other, row->title[0] != '\0' ? line->other_title : row->title);
	if (is_spelled_alike(spell(row->title), spell(line->other_title)))
		line->other_title[0] = '\0';
	read_sector(line);
	line->language =
		find_language(&rows->request->page.locale, line->texts[EDITOR_SHEET_LANGUAGE]);
	line->is_wrong[EDITOR_SHEET_TITLE] = row->title[0] == '\0';
	line->is_wrong[EDITOR_SHEET_COUNTRY] =
		!editor_sheet_country(line->texts[EDITOR_SHEET_COUNTRY], row->country);
	addresses = editor_sheet_address(line->texts[EDITOR_SHEET_EMAIL], row->email);
	line->is_wrong[EDITOR_SHEET_EMAIL] = addresses != 1;
	if (addresses > 1)
		row->email[0] = '\0';
	for (size_t i = 0; line->problem == NULL && i <= EDITOR_SHEET_EMAIL; i++)
		if (line->is_wrong[i])
			line->problem =
				i == EDITOR_SHEET_EMAIL && addresses > 1 ? "emails" : fields[i];
	make_keys(row, line->other_title, &line->keys);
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
static void find_same(const struct editor_rows *rows, struct known *known, const struct line *lines,
		      struct line *line)
{
	for (const struct line *other = lines; line->problem == NULL && other < line; other++)
		if (other->problem == NULL && strcmp(other->row.country, line->row.country) == 0 &&
		    shares_name(&other->keys, &line->keys)) {
			line->problem = "repeated";
			line->is_wrong[EDITOR_SHEET_TITLE] = true;
		}
	for (size_t i = 0; line->problem == NULL && line->same == NULL && i < rows->count; i++)
		if (shares_name(&known[i].keys, &line->keys) &&
		    strcmp(rows->items[i].country, line->row.country) == 0 &&
		    editor_rows_find(rows, rows->items[i].name) == &rows->items[i]) {
			line->same = &rows->items[i];
			known[i].is_listed = true;
			if (!is_spelled_alike(known[i].keys.names[0], line->keys.names[0]))
				memcpy(line->other_title, line->row.title,
				       sizeof line->other_title);
		}
}

static void find_similar(const struct editor_rows *rows, const struct known *known,
			 const char *name, struct line *line)
{
	for (size_t i = 0; i < rows->count; i++) {
		const struct editor_row *row = &rows->items[i];
		bool has_mailbox = strcmp(known[i].keys.mailbox, line->keys.mailbox) == 0;

		assert(row != NULL);
		if (known[i].is_listed)
			continue;
		if (has_mailbox || shares_name(&known[i].keys, &line->keys) ||
		    (line->similar == NULL && strcmp(row->country, line->row.country) == 0 &&
		     (strcasecmp(row->name, name) == 0 ||
		      is_similar(known[i].keys.title, line->keys.title))))
			line->similar = row;
	}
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

static void propose_name(const struct editor_rows *rows, const UTransliterator *latin,
			 const char *given, struct catalog_value **taken, struct line *line)
{
	const char *source = editor_short_name_is_latin(given)               ? given
			     : editor_short_name_is_latin(line->row.title)   ? line->row.title
			     : editor_short_name_is_latin(line->other_title) ? line->other_title
									     : "";
	char *name = line->row.name;

	if (source[0] == '\0') {
		editor_short_name_of_address(line->row.email, name);
		if (take_name(rows, taken, name))
			return;
		source = given[0] != '\0' ? given : line->row.title;
	}
	editor_short_name_of_title(latin, source, name);
	if (name[0] == '\0')
		snprintf(name, sizeof line->row.name, "member");
	for (size_t len = strlen(name), n = 2;
	     n < EDITOR_REGISTER_ENTRIES_MAX && !take_name(rows, taken, name); n++)
		snprintf(name + len, sizeof line->row.name - len, "-%zu", n);
}

/* Typed names come first, so that no proposal takes one of them. */
static int choose_names(const struct editor_rows *rows, const struct editor_sheet *sheet,
			const struct editor_fields *form, struct line *lines, size_t count)
{
	struct catalog_value *taken = catalog_value_clone(rows->stored.map);
	UErrorCode status = U_ZERO_ERROR;
	UTransliterator *latin = NULL;
	char field[32];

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
	for (struct line *line = lines; line < lines + count; line++) {
		const char *given =
			editor_sheet_cell(line->cells, sheet->columns[EDITOR_SHEET_NAME]);

		if (!line->is_new || line->row.name[0] != '\0' || line->refusal != NULL)
			continue;
		if (latin == NULL)
			latin = utrans_openU(u"Any-Latin; Latin-ASCII", -1, UTRANS_FORWARD, NULL, 0,
					     NULL, &status);
		propose_name(rows, latin, given, &taken, line);
	}
	utrans_close(latin);
	status = taken != NULL ? status : U_MEMORY_ALLOCATION_ERROR;
	catalog_value_free(taken);
	return U_SUCCESS(status) ? 0 : -ENOMEM;
}

/* Interpret the `count` rows below the header of a sheet.  Line i is new despite a similar row if
 * form has the field "other-i".  It takes its short name from "name-i", and corrections from
 * "title-i", "country-i" and so on.  "replace-i" chooses its contact, with "protected" even
 * over a protected one. form may be NULL.  The caller frees *ret_lines, which borrow from the
 * arguments, in every case. Returns 0, -ENOMEM. */
static int lines_read(const struct editor_rows *rows, const struct editor_sheet *sheet,
		      const struct editor_fields *form, size_t count, struct line **ret_lines)
{
	struct line *lines = *ret_lines = calloc(count + 1, sizeof *lines);
	struct known *known = lines != NULL ? calloc(rows->count + 1, sizeof *known) : NULL;
	const char *choice;
	char field[32];

	if (known == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < rows->count; i++)
		make_keys(&rows->items[i],
			  catalog_value_get_text(editor_rows_entry(rows, &rows->items[i]),
						 "other_title"),
			  &known[i].keys);
	for (size_t i = 0; i < count; i++) {
		lines[i].cells = catalog_value_at(sheet->table, i + 1, NULL);
		read_line(rows, sheet->columns, form, i, &lines[i]);
		find_same(rows, known, lines, &lines[i]);
		if (lines[i].same != NULL && lines[i].same->stage != EDITOR_ROW_UNINVITED)
			lines[i].is_wrong[EDITOR_SHEET_SECTOR] = false; /* it is not used */
		if (lines[i].problem == NULL && lines[i].is_wrong[EDITOR_SHEET_SECTOR]) {
			lines[i].problem = "sector";
			lines[i].same = NULL;
		}
		if (lines[i].same == NULL)
			continue;
		snprintf(field, sizeof field, "replace-%zu", i);
		choice = form != NULL ? editor_fields_text(form, field) : "listed";
		lines[i].is_protected =
			lines[i].same->email[0] != '\0' &&
			!catalog_value_get_bool(editor_rows_entry(rows, lines[i].same), "listed");
		lines[i].replaces = strcmp(choice, "protected") == 0 ||
				    (choice[0] != '\0' && !lines[i].is_protected);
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

/* --- the import pages ------------------------------------------------------------------------- */

static int show_form(const struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct node_groups sectors = {0};

	if (editor_request_query(request, "one")[0] == '\0')
		return editor_response_page(request, "register-upload",
					    NODE_WORDS("Upload a list"));
	node_groups_count_sectors(&sectors, request->charter);
	for (size_t i = 0; i < rows->count; i++) {
		const char *sector =
			catalog_value_get_text(editor_rows_entry(rows, &rows->items[i]), "sector");

		if (rows->items[i].member == NULL && sector[0] != '\0' &&
		    strcmp(sector, "general") != 0)
			node_groups_count(&sectors, sector, 0);
	}
	node_groups_close(&sectors, &request->page, request->view, "sectors");
	editor_form_choices_add(&request->page, request->view, CATALOG_PROPERTY_COUNTRY, NULL);
	editor_pages_add_languages(request, "");
	return editor_response_page(request, "register-add", NODE_WORDS("Add an institution"));
}

static int read_upload(struct editor_request *request, struct editor_sheet *sheet)
{
	int r = editor_sheet_read(request, sheet);

	if (r == 0 || r == -ENOMEM)
		return r;
	node_view_text(request->view, "detail", request->error.text);
	return editor_staff_inbox_reject(
		request, 422, "file",
		r == -E2BIG ? NODE_WORDS("This list is too large. Delete the columns that are not "
					 "needed, and upload at most 2,000 rows at a time.")
			    : NODE_WORDS("This file has no readable table with email addresses. "
					 "Save the list as an Excel or CSV file."));
}

/* Read the table of the page that checks it, or the one row of register-add.html. */
static int read_form(struct editor_request *request, struct editor_sheet *sheet)
{
	const char *json = editor_request_field(request, "table"), *text;
	struct catalog_value *row;
	int r = 0;

	for (int i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		text = editor_fields_at(&request->form, "column", (size_t)i);
		sheet->columns[i] = text != NULL ? (int)strtol(text, NULL, 10)
				    : editor_fields_at(&request->form, "column", 0) != NULL ? -1
											    : i;
	}
	if (json[0] != '\0') {
		r = catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				      &sheet->table, NULL);
		return r == 0 && catalog_value_count(sheet->table) - 1 > EDITOR_SHEET_ROWS_MAX
			       ? -EINVAL
			       : r;
	}
	row = catalog_value_new_list();
	for (size_t i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		char *clean = editor_sheet_clean(editor_request_field(request, fields[i]), false);

		catalog_map_push(&r, row, clean != NULL ? catalog_value_new_string(clean) : NULL);
		free(clean);
	}
	sheet->table = catalog_value_new_list();
	catalog_map_push(&r, sheet->table, catalog_value_new_list());
	catalog_map_push(&r, sheet->table, row);
	return r;
}

/* The number of cells in a row of the table, which may be NULL, and its number in the file or 0. */
static size_t count_cells(const struct catalog_value *row, int64_t *ret_number)
{
	size_t count = catalog_value_count(row);
	const struct catalog_value *last =
		count > 0 ? catalog_value_at(row, count - 1, NULL) : NULL;

	*ret_number = last != NULL && catalog_value_type(last) == CATALOG_VALUE_INT
			      ? catalog_value_int(last)
			      : 0;
	return count - (*ret_number != 0);
}

/* A column is named by its heading and its first value. */
static void add_columns(struct node_view *view, const struct editor_sheet *sheet)
{
	const struct catalog_value *header = catalog_value_first(sheet->table),
				   *first = catalog_value_count(sheet->table) > 1
						    ? catalog_value_at(sheet->table, 1, NULL)
						    : NULL;
	struct node_view *list = node_view_list(view, "columns");
	int64_t number;

	for (size_t i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		struct node_view *field = node_view_map(list, NULL),
				 *options = node_view_list(field, "options");

		node_view_text(field, "field", fields[i]);
		for (int k = 0; (size_t)k < count_cells(header, &number) ||
				(size_t)k < count_cells(first, &number);
		     k++) {
			struct node_view *option = node_view_map(options, NULL);
			const char *heading = editor_sheet_cell(header, k);

			node_view_print(option, "value", "%d", k);
			node_view_print(option, "label", "%d. %s", k + 1,
					heading[0] != '\0' ? heading : editor_sheet_cell(first, k));
			node_view_flag(option, "selected", k == sheet->columns[i]);
		}
	}
}

/* A telephone number or a person; "" if it is too long. */
static const char *text_of(const struct editor_sheet *sheet, const struct line *line,
			   enum editor_sheet_field field)
{
	const char *text = editor_sheet_cell(line->cells, sheet->columns[field]);

	return strlen(text) <= EDITOR_REGISTER_TEXT_BYTES_MAX ? text : "";
}

static const char *language_of(const struct line *line)
{
	return line->language != NULL ? line->language
				      : editor_register_language_of(line->row.country);
}

/* Add a field for each cell that is wrong or was corrected.  Returns whether there is any. */
static bool add_cells(struct node_view *view, const struct line *line)
{
	struct node_view *list = node_view_list(view, "cells");
	bool has_any = false;

	for (size_t i = 0; i < CORRECTABLE; i++)
		if (line->is_wrong[i] || line->is_corrected[i]) {
			struct node_view *cell = node_view_map(list, NULL);

			node_view_text(cell, "field", fields[i]);
			node_view_text(cell, "value", line->texts[i]);
			node_view_flag(cell, "is_wrong", line->is_wrong[i]);
			has_any = true;
		}
	return has_any;
}

/* Whether a line differs from the register, whose value an empty cell keeps.  The differences are
 * added to list, and the line's values to *entry; both may be NULL. */
static bool add_changes(const struct editor_rows *rows, const struct editor_sheet *sheet,
			const struct line *line, struct node_view *list,
			struct catalog_value **entry)
{
	const struct catalog_value *known =
		line->same != NULL ? editor_rows_entry(rows, line->same) : NULL;
	const char *const values[][2] = {
		{"email", line->row.email},
		{"other_title", line->other_title},
		{"person", text_of(sheet, line, EDITOR_SHEET_PERSON)},
		{"phone", text_of(sheet, line, EDITOR_SHEET_PHONE)},
		{"language", line->is_new ? language_of(line) : line->language}};
	bool has_any = false;

	for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
		const char *text = values[i][1],
			   *old = i == 0 && line->same != NULL
					  ? line->same->email
					  : catalog_value_get_text(known, values[i][0]);
		struct node_view *view;

		if (text == NULL || text[0] == '\0' || strcmp(text, old) == 0)
			continue;
		has_any = true;
		view = node_view_map(list, NULL);
		node_view_text(view, "old", old);
		node_view_text(view, "new", text);
		if (entry != NULL)
			catalog_map_text(entry, values[i][0], text);
	}
	return has_any;
}

static void describe(struct editor_request *request, const struct editor_sheet *sheet,
		     const struct line *line, struct node_view *view)
{
	char language[NODE_LOCALE_NAME_BYTES] = "";
	int64_t number;

	(void)count_cells(line->cells, &number); /* for the number */
	node_view_number(view, "row", number);
	node_view_text(view, "title", line->row.title);
	node_view_text(view, "other_title", line->other_title);
	node_names_add(&request->page, view, "country", "country", line->row.country);
	node_view_text(view, "address", line->row.email);
	node_view_text(view, "person", text_of(sheet, line, EDITOR_SHEET_PERSON));
	node_view_text(view, "phone", text_of(sheet, line, EDITOR_SHEET_PHONE));
	node_names_add_sector(&request->page, view, "sector", line->sector);
	(void)node_locale_language(&request->page.locale, language_of(line),
				   language); /* each has a name */
	node_view_text(view, "language", language);
	node_view_text(view, "problem", line->problem);
	node_view_text(view, "refusal", line->refusal);
	node_view_text(view, "similar", line->similar != NULL ? line->similar->title : "");
	node_view_flag(view, "is_new", line->is_new);
	node_view_flag(view, "is_known", line->same != NULL);
	node_view_flag(view, "is_protected", line->is_protected);
	node_view_flag(view, "replaces", line->replaces);
	add_cells(view, line);
}

/* The lines that need attention come first. */
static void add_lines(const struct editor_rows *rows, const struct editor_sheet *sheet,
		      const struct line *lines, const struct editor_fields *form)
{
	struct editor_request *request = rows->request;
	struct node_view *doubts = node_view_list(request->view, "doubts"),
			 *others = node_view_list(request->view, "lines");
	int64_t added = 0, known = 0, plain = 0,
		count = (int64_t)catalog_value_count(sheet->table) - 1;
	struct node_groups sectors = {0};
	char field[32];

	for (const struct line *line = lines; line < lines + count; line++) {
		bool is_doubt = add_cells(NULL, line) || line->refusal != NULL ||
				line->similar != NULL ||
				(line->same != NULL && add_changes(rows, sheet, line, NULL, NULL));
		struct node_view *view = node_view_map(is_doubt ? doubts : others, NULL);

		snprintf(field, sizeof field, "name-%td", line - lines);
		node_view_print(view, "number", "%td", line - lines);
		node_view_text(view, "name",
			       line->refusal != NULL ? editor_fields_text(form, field)
						     : line->row.name);
		describe(request, sheet, line, view);
		add_changes(rows, sheet, line, node_view_list(view, "differences"), NULL);
		added += line->is_new;
		known += line->same != NULL;
		plain += !is_doubt;
		if (sets_sector(line))
			node_groups_count(&sectors, line->sector, 0);
	}
	node_groups_close(&sectors, &request->page, request->view, "sectors");
	if (plain < count)
		editor_form_choices_add(&request->page, node_view_map(request->view, "countries"),
					CATALOG_PROPERTY_COUNTRY, NULL);
	node_view_number(request->view, "plain", plain);
	node_view_flag(request->view, "is_short", plain <= SHOWN_LINES_MAX);
	node_view_number(request->view, "added", added);
	node_view_number(request->view, "known", known);
	node_view_number(request->view, "left_out", count - added - known);
}

/* batch marks the entries, so that the next page offers to invite only these. */
static int save(struct editor_rows *rows, const struct editor_sheet *sheet,
		const struct line *lines, const char *batch)
{
	size_t count = catalog_value_count(sheet->table) - 1;
	struct editor_request *request = rows->request;
	bool has_uninvited = false;
	int r = editor_gate_record_first(request, "register-change", NULL);

	for (const struct line *line = lines; r == 0 && line < lines + count; line++) {
		struct catalog_value *entry;
		int64_t number; /* only a row of a file has one */

		if (!line->is_new && line->same == NULL)
			continue;
		entry = catalog_map_of("batch", catalog_value_new_string(batch));
		catalog_map_text(&entry, "email", (line->is_new ? &line->row : line->same)->email);
		if ((line->is_new || line->replaces) &&
		    add_changes(rows, sheet, line, NULL, &entry))
			catalog_map_bool(&entry, "listed",
					 !line->is_corrected[EDITOR_SHEET_EMAIL] &&
						 count_cells(line->cells, &number) > 0 &&
						 number != 0);
		if (sets_sector(line))
			catalog_map_text(&entry, "sector", line->sector);
		has_uninvited |= line->is_new || line->same->stage == EDITOR_ROW_UNINVITED;
		has_uninvited |= !line->is_new && line->same->may_move && !line->same->has_editor;
		r = editor_rows_put(rows, line->is_new ? &line->row : line->same, entry);
	}
	if (r == -E2BIG)
		return node_error_set(&request->error, r, "the register is limited to %d contacts",
				      EDITOR_REGISTER_ENTRIES_MAX);
	if (r == 0)
		r = editor_state_save(&rows->stored, &request->error);
	if (r != 0 || has_uninvited)
		return r != 0 ? r
			      : editor_response_redirect(
					request,
					NODE_WORDS("The register is updated. Next, invite the "
						   "institutions "
						   "below, now or later."),
					"/council/invitations?show=uninvited&batch=%s", batch);
	return editor_response_redirect(request, NODE_WORDS("The register is updated."),
					EDITOR_REGISTER_PATH);
}

/* Hash the cells that the page shows, with any corrections. */
static void hash_texts(const struct line *lines, size_t count, char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash hash = {0};

	for (const struct line *line = lines; line < lines + count; line++)
		for (size_t i = 0; i < CORRECTABLE; i++) {
			struct catalog_hash last = hash;

			catalog_hash_of_parts(
				(struct catalog_span[]){
					{last.bytes, sizeof last.bytes},
					{(const uint8_t *)line->texts[i], strlen(line->texts[i])}},
				2, &hash);
		}
	catalog_hash_to_hex(&hash, ret_hex);
}

/* The form is accepted only if it showed these columns, the result of every correction, and a valid
 * name for every new line. */
static int check(struct editor_rows *rows, const struct editor_sheet *sheet)
{
	struct editor_request *request = rows->request;
	const struct editor_fields *form = &request->form;
	size_t count = catalog_value_count(sheet->table) - 1;
	char shown[CATALOG_HASH_HEX_BYTES], texts[CATALOG_HASH_HEX_BYTES], field[32];
	struct line *lines = NULL;
	struct catalog_buffer json = {0};
	struct catalog_hash hash;
	int r = catalog_json_write(sheet->table, CATALOG_JSON_COMPACT, &json);
	bool is_accepted;

	catalog_hash_of_parts(
		(struct catalog_span[]){catalog_buffer_span(&json),
					{(const uint8_t *)sheet->columns, sizeof sheet->columns}},
		2, &hash);
	catalog_hash_to_hex(&hash, shown);
	node_page_take(request->view, "table", &json, r);
	form = strcmp(editor_request_field(request, "shown"), shown) == 0 ? form : NULL;
	is_accepted = form != NULL && editor_request_field(request, "refresh")[0] == '\0';
	r = lines_read(rows, sheet, form, count, &lines);
	hash_texts(lines, r == 0 ? count : 0, texts);
	if (editor_fields_at(&request->form, "texts", 0) != NULL)
		is_accepted &= strcmp(editor_request_field(request, "texts"), texts) == 0;
	for (size_t i = 0; r == 0 && form != NULL && i < count; i++) {
		snprintf(field, sizeof field, "name-%zu", i);
		if (lines[i].refusal != NULL)
			request->status = 422;
		is_accepted &= lines[i].refusal == NULL &&
			       (!lines[i].is_new || editor_fields_text(form, field)[0] != '\0');
	}
	if (r == 0 && is_accepted) {
		r = save(rows, sheet, lines, shown);
	} else if (r == 0) {
		if (request->upload.fd >= 0 ||
		    editor_fields_at(&request->form, "column", 0) != NULL)
			add_columns(request->view, sheet);
		add_lines(rows, sheet, lines, form);
		node_view_text(request->view, "shown", shown);
		node_view_text(request->view, "texts", texts);
		node_view_flag(request->view, "has_other_sheets", sheet->has_other_sheets);
		r = editor_response_page(request, "register-check", NODE_WORDS("Check the list"));
	}
	free(lines);
	return r;
}

int editor_pages_import(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct editor_sheet sheet = {0};
	int r = !request->is_post         ? 1
		: request->upload.fd >= 0 ? read_upload(request, &sheet)
					  : read_form(request, &sheet);

	r = r == 0 ? check(rows, &sheet) : r == 1 ? show_form(rows) : r;
	catalog_value_free(sheet.table);
	return r;
}
