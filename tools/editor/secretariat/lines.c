#include "tools/editor/secretariat/lines.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/sector.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/short_name.h"

#define SIMILAR_PERCENT 80
#define HASH_PRIME      0x100000001b3 /* of FNV-1 */

struct known {
	struct editor_line_keys keys;
	bool is_listed; /* a line has its title and country */
};

/* The vowel signs of Indian scripts are marks, but not accents. */
static struct editor_line_spelling spell(const char *name)
{
	enum { UNITS = 4 * CATALOG_CHARTER_TITLE_BYTES_MAX };
	struct editor_line_spelling hashes = {0};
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
static bool is_spelled_alike(struct editor_line_spelling a, struct editor_line_spelling b)
{
	return a.accented != 0 &&
	       (a.accented == b.accented || a.accented == b.plain || a.plain == b.accented);
}

static bool shares_name(const struct editor_line_keys *a, const struct editor_line_keys *b)
{
	for (size_t i = 0; i < 4; i++)
		if (is_spelled_alike(a->names[i / 2], b->names[i % 2]))
			return true;
	return false;
}

static void make_keys(const struct editor_row *row, const char *other_title,
		      struct editor_line_keys *keys)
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

static void read_line(const struct editor_rows *rows, const int *columns,
		      const struct editor_fields *form, size_t position, struct editor_line *line)
{
	static const char *const names[] = {"title", "country", "email"};
	const char *other = editor_sheet_cell(line->cells, columns[EDITOR_SHEET_OTHER_TITLE]),
		   *sector = catalog_sector_of_member(
			   editor_sheet_cell(line->cells, columns[EDITOR_SHEET_SECTOR]));
	struct editor_row *row = &line->row;
	char field[32];

	for (size_t i = 0; i <= EDITOR_SHEET_EMAIL; i++) {
		const char *typed;

		snprintf(field, sizeof field, "%s-%zu", names[i], position);
		typed = form != NULL ? editor_fields_at(form, field, 0) : NULL;
		line->is_corrected[i] = typed != NULL;
		line->texts[i] = typed != NULL ? typed : editor_sheet_cell(line->cells, columns[i]);
	}
	copy_title(line->texts[EDITOR_SHEET_TITLE], row->title);
	copy_title(other, row->title[0] != '\0' ? line->other_title : row->title);
	if (is_spelled_alike(spell(row->title), spell(line->other_title)))
		line->other_title[0] = '\0';
	snprintf(line->sector, sizeof line->sector, "%s", sector != NULL ? sector : "general");
	line->language =
		find_language(&rows->request->page.locale,
			      editor_sheet_cell(line->cells, columns[EDITOR_SHEET_LANGUAGE]));
	line->is_wrong[EDITOR_SHEET_TITLE] = row->title[0] == '\0';
	line->is_wrong[EDITOR_SHEET_COUNTRY] =
		!editor_sheet_country(line->texts[EDITOR_SHEET_COUNTRY], row->country);
	line->is_wrong[EDITOR_SHEET_EMAIL] =
		!editor_sheet_address(line->texts[EDITOR_SHEET_EMAIL], row->email);
	for (size_t i = 0; line->problem == NULL && i <= EDITOR_SHEET_EMAIL; i++)
		line->problem = line->is_wrong[i] ? names[i] : NULL;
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
static void find_same(const struct editor_rows *rows, struct known *known,
		      const struct editor_line *lines, struct editor_line *line)
{
	for (const struct editor_line *other = lines; line->problem == NULL && other < line;
	     other++)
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
			 const char *name, struct editor_line *line)
{
	for (size_t i = 0; i < rows->count; i++) {
		const struct editor_row *row = &rows->items[i];
		bool has_mailbox = strcmp(known[i].keys.mailbox, line->keys.mailbox) == 0;

		if (known[i].is_listed || (row->member == NULL && row->stage == EDITOR_ROW_CLOSED))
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
			 const char *given, struct catalog_value **taken, struct editor_line *line)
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
			const struct editor_fields *form, struct editor_line *lines, size_t count)
{
	struct catalog_value *taken = catalog_value_clone(rows->stored.entries);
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
	for (struct editor_line *line = lines; line < lines + count; line++) {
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

int editor_lines_read(const struct editor_rows *rows, const struct editor_sheet *sheet,
		      const struct editor_fields *form, struct editor_line **ret_lines)
{
	size_t count = catalog_value_count(sheet->table) - 1;
	struct editor_line *lines = *ret_lines = calloc(count + 1, sizeof *lines);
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
