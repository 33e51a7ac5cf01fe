#include "tools/editor/workbook/cell.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/format/build/build.h"
#include "catalog/format/text/separator.h"
#include "catalog/model/listing.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/text.h"

#define BLANK         " \t\r\n"
#define EXCERPT_BYTES 1000
#define EXCERPT_END   " […]"
#define ESCAPE_UNITS  (sizeof "_x0000_" - 1)
#define ITEMS_MAX     5000
#define DIGITS        "0123456789"
#define ENDLESS_LEN   14 /* characters of a number that was calculated, not typed */

/* --- .xlsx text ------------------------------------------------------------------------------ */

/* Read a character, and return its length.  LibreOffice also decodes escapes of fewer than four
 * digits. */
static size_t next_character(const char *text, uint32_t *ret_character, bool *ret_is_escaped)
{
	int len = catalog_utf8_next(text, strnlen(text, 4), ret_character);
	uint32_t character = len > 0 ? *ret_character : 0xfffd;
	size_t digits = 0;

	while (character == '_' && text[1] == 'x' && digits < 4 && text[2 + digits] != '\0' &&
	       strchr("0123456789abcdefABCDEF", text[2 + digits]) != NULL)
		digits++;
	*ret_character = character;
	*ret_is_escaped = len < 0 || digits == 4 || (digits > 0 && text[2 + digits] == '_') ||
			  character == 0xfffe || character == 0xffff ||
			  (character < ' ' && character != '\n' && character != '\t');
	return len > 0 ? (size_t)len : 1;
}

int editor_workbook_cell_escape(const char *text, struct catalog_buffer *ret_text)
{
	const char *plain = text;
	int r = 0;

	ret_text->len = 0;
	while (r == 0 && *text != '\0') {
		uint32_t character;
		bool is_escaped;
		size_t len = next_character(text, &character, &is_escaped);

		if (is_escaped) {
			r = catalog_buffer_print(ret_text, "%.*s_x%04" PRIX32 "_",
						 (int)(text - plain), plain, character);
			plain = text + len;
		}
		text += len;
	}
	return r != 0 ? r : catalog_buffer_append(ret_text, plain, (size_t)(text - plain) + 1);
}

bool editor_workbook_cell_shorten(struct catalog_buffer *text)
{
	size_t units = 0, len = EXCERPT_BYTES;

	if (text->len <= EDITOR_WORKBOOK_CELL_UNITS_MAX / ESCAPE_UNITS)
		return false;
	for (const char *at = (const char *)text->bytes; *at != '\0';) {
		uint32_t character;
		bool is_escaped;

		at += next_character(at, &character, &is_escaped);
		units += is_escaped ? ESCAPE_UNITS : 1 + (size_t)(character > 0xffff);
	}
	if (units <= EDITOR_WORKBOOK_CELL_UNITS_MAX)
		return false;
	len = catalog_utf8_start(text->bytes, len);
	memcpy(text->bytes + len, EXCERPT_END, sizeof EXCERPT_END);
	text->len = len + sizeof EXCERPT_END;
	return true;
}

/* --- listing to text ------------------------------------------------------------------------- */

enum side { VALUE, LABEL };

struct catalog_value *editor_workbook_cell_choice(const char *value, const char *label)
{
	struct catalog_value *choice = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, choice, catalog_value_new_string(value));
	catalog_map_push(&r, choice, catalog_value_new_string(label));
	if (r == 0)
		return choice;
	catalog_value_free(choice);
	return NULL;
}

/* The other side of the choice whose one side is text; else text. */
static const char *translate(const struct editor_workbook_column *column,
			     const struct catalog_value *choices, const char *text, enum side from)
{
	const struct catalog_value *list = catalog_value_get(choices, column->field->name);

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *choice = catalog_value_at(list, i, NULL);
		const char *side = catalog_value_text(catalog_value_at(choice, from, NULL));

		if ((from == LABEL ? strcasecmp(side, text) : strcmp(side, text)) == 0)
			return catalog_value_text(
				catalog_value_at(choice, from == LABEL ? VALUE : LABEL, NULL));
	}
	return text;
}

/* The listing, or its only or first part that holds the field; NULL if there is none. */
static const struct catalog_value *holder_of(const struct editor_workbook_column *column,
					     const struct catalog_value *listing)
{
	const struct catalog_value *part;

	if (column->field->part == NULL)
		return listing;
	part = catalog_value_get(listing, column->field->part);
	return catalog_value_type(part) == CATALOG_VALUE_LIST ? catalog_value_first(part) : part;
}

static const struct catalog_value *slot_of(const struct editor_workbook_column *column,
					   const struct catalog_value *listing)
{
	const struct catalog_value *value =
		catalog_value_get(holder_of(column, listing), column->field->name);

	return column->language[0] != '\0' ? catalog_value_get(value, column->language) : value;
}

/* The values or parts that a cell lists, as a loose value of catalog/format/build/build.h. */
static const struct catalog_value *items_of(const struct editor_workbook_column *column,
					    const struct catalog_value *listing)
{
	return column->field->shape == EDITOR_WORKBOOK_VALUE ||
			       column->field->shape == EDITOR_WORKBOOK_FEE
		       ? slot_of(column, listing)
		       : catalog_value_get(listing, column->field->part);
}

static const char *link_name(const struct catalog_value *file)
{
	return catalog_value_get(file, "downloadURL") != NULL ? "downloadURL" : "accessURL";
}

/* The text of item i; "" if the cell does not show it. */
static const char *item_text(const struct editor_workbook_column *column,
			     const struct catalog_value *items, size_t i)
{
	const struct catalog_value *item = catalog_reader_build_at(items, i);
	const char *country = catalog_value_get_text(item, "country");

	if (column->field->shape == EDITOR_WORKBOOK_FILES)
		return catalog_value_get_text(item, link_name(item));
	if (column->field->shape != EDITOR_WORKBOOK_COUNTRIES)
		return catalog_value_text(item) != NULL ? catalog_value_text(item) : "";
	while (country[0] != '\0' && i-- > 0)
		if (strcmp(catalog_value_get_text(catalog_value_at(items, i, NULL), "country"),
			   country) == 0)
			return "";
	return country;
}

/* Whether item i is the label of a choice whose code is also an item.  Sources often give both, and
 * a cell shows them as one. */
static bool is_twin(const struct editor_workbook_column *column,
		    const struct catalog_value *choices, const struct catalog_value *items,
		    size_t i)
{
	const char *text = item_text(column, items, i);
	const char *code = translate(column, choices, text, LABEL);

	for (size_t k = 0; strcmp(code, text) != 0 && k < catalog_reader_build_count(items); k++)
		if (strcmp(item_text(column, items, k), code) == 0)
			return true;
	return false;
}

int editor_workbook_cell_show(const struct editor_workbook_column *column,
			      const struct catalog_value *choices,
			      const struct catalog_value *listing, struct catalog_buffer *ret_text)
{
	const struct catalog_value *items = items_of(column, listing);
	const char *separator = column->field->shape == EDITOR_WORKBOOK_FILES ? "\n" : "; ";
	size_t count = catalog_reader_build_count(items);
	int r = 0;

	for (size_t i = 0; count > 1 && i < count; i++) {
		const char *text = translate(column, choices, item_text(column, items, i), VALUE);

		if (text[catalog_reader_separator_find(text, ";")] != '\0')
			separator = "\n";
	}
	ret_text->len = 0;
	for (size_t i = 0; r == 0 && i < count; i++) {
		const char *text = item_text(column, items, i);

		if (text[0] != '\0' && !is_twin(column, choices, items, i))
			r = catalog_buffer_print(ret_text, "%s%s",
						 ret_text->len > 0 ? separator : "",
						 translate(column, choices, text, VALUE));
	}
	return r != 0 ? r : catalog_buffer_append(ret_text, "", 1);
}

/* --- text to items --------------------------------------------------------------------------- */

/* The stored text of the item that is shown as text; NULL if there is none. */
static const char *find_shown(const struct editor_workbook_column *column,
			      const struct catalog_value *choices,
			      const struct catalog_value *items, const char *text)
{
	const char *value = translate(column, choices, text, LABEL);

	for (size_t i = 0; i < catalog_reader_build_count(items); i++) {
		const char *stored = item_text(column, items, i);

		if (stored[0] != '\0' && (strcmp(stored, text) == 0 || strcmp(stored, value) == 0))
			return stored;
	}
	return NULL;
}

/* Append the value that is typed as text.  A label keeps both its code and its twin. */
static int add_typed(const struct editor_workbook_column *column,
		     const struct catalog_value *choices, const struct catalog_value *items,
		     const char *text, struct catalog_value *ret_values)
{
	const char *stored = find_shown(column, choices, items, text);
	const char *code = translate(column, choices, text, LABEL);
	int r = 0;

	/* Older workbooks show the label once for each of them. */
	for (size_t i = 0; strcmp(code, text) != 0 && i < catalog_value_count(ret_values); i++)
		if (strcmp(catalog_value_text(catalog_value_at(ret_values, i, NULL)), code) == 0)
			return 0;
	for (size_t i = 0; strcmp(code, text) != 0 && i < catalog_reader_build_count(items); i++)
		if (strcasecmp(item_text(column, items, i), text) == 0 &&
		    is_twin(column, choices, items, i)) {
			catalog_map_push(&r, ret_values, catalog_value_new_string(code));
			stored = item_text(column, items, i);
			break;
		}
	catalog_map_push(&r, ret_values, catalog_value_new_string(stored != NULL ? stored : code));
	return r;
}

/* The length of the first link in a line such as "https://a.example; https://b.example". */
static size_t link_len(const char *text, size_t *ret_gap)
{
	size_t line = strcspn(text, "\n"), len = strcspn(text, " \n");

	for (; len < line; len += strcspn(text + len, " \n")) {
		size_t end = len > 0 && strchr(";,|", text[len - 1]) != NULL ? len - 1 : len;

		len += strspn(text + len, " ;,|");
		if (strncasecmp(text + len, "http", 4) == 0 ||
		    strncasecmp(text + len, "ftp", 3) == 0) {
			*ret_gap = len - end;
			return end;
		}
	}
	*ret_gap = text[line] != '\0';
	return line;
}

/* Append the values that text names to the list ret_values.  A cell with several lines has an item
 * on each; otherwise semicolons separate the items.  Returns as editor_workbook_cell_apply(). */
static int split(const struct editor_workbook_column *column, const struct catalog_value *choices,
		 const struct catalog_value *items, const char *text,
		 struct catalog_value *ret_values)
{
	bool is_list = column->field->shape != EDITOR_WORKBOOK_VALUE || column->property->is_list ||
		       column->property->type == CATALOG_PROPERTY_KEYWORDS;
	const char *signs = strchr(text, '\n') != NULL ? "\n" : ";";
	int r = 0;

	if (!is_list || find_shown(column, choices, items, text) != NULL)
		signs = "";
	while (r == 0 && *(text += strspn(text, BLANK)) != '\0') {
		size_t len = catalog_reader_separator_find(text, signs);
		size_t gap = catalog_reader_separator_at(text + len, signs);
		char *item;

		if (column->field->shape == EDITOR_WORKBOOK_FILES)
			len = link_len(text, &gap);
		for (; len > 0 && strchr(BLANK, text[len - 1]) != NULL; len--)
			gap++;
		if (catalog_value_count(ret_values) >= ITEMS_MAX)
			return EDITOR_FORM_TOO_LONG;
		item = strndup(text, len);
		if (item == NULL)
			return -ENOMEM;
		if (len > 0)
			r = add_typed(column, choices, items, item, ret_values);
		free(item);
		text += len + gap;
	}
	return r;
}

/* --- changing the listing -------------------------------------------------------------------- */

/* The accessors lend children as const, but the working copy is ours to change. */
static struct catalog_value *own(const struct catalog_value *value)
{
	return (struct catalog_value *)(uintptr_t)value;
}

/* map[key], which is created if it is missing; NULL when out of memory. */
static struct catalog_value *child_of(struct catalog_value *map, const char *key, bool is_list)
{
	if (map != NULL && catalog_value_get(map, key) == NULL &&
	    catalog_value_set(map, key,
			      is_list ? catalog_value_new_list() : catalog_value_new_map()) != 0)
		return NULL;
	return own(catalog_value_get(map, key));
}

/* Set a property of the part at path, or one of its languages.  Takes slot; NULL removes it. */
static int store(struct catalog_value *work, struct catalog_value *part, const char *path,
		 const char *name, const char *language, struct catalog_value *slot)
{
	struct catalog_value *map = language[0] != '\0' ? child_of(part, name, false) : part;
	const char *key = language[0] != '\0' ? language : name;
	char full[EDITOR_FORM_PATH_BYTES];

	if (map == NULL) {
		catalog_value_free(slot);
		return -ENOMEM;
	}
	(void)snprintf(full, sizeof full, "%.100s/%s%s%s", path, name, /* it fits */
		       language[0] != '\0' ? "/" : "", language);
	editor_form_model_drop_original(work, full);
	if (slot != NULL)
		return catalog_value_set(map, key, slot);
	catalog_value_free(catalog_value_take(map, key));
	if (map != part && catalog_value_count(map) == 0)
		catalog_value_free(catalog_value_take(part, name));
	return part == work ? 0 : catalog_value_set(part, "@edited", catalog_value_new_bool(true));
}

/* The holder of a field, which is created if it is missing; NULL when out of memory. */
static struct catalog_value *make_holder(const struct editor_workbook_column *column,
					 struct catalog_value *work,
					 char ret_path[EDITOR_FORM_PATH_BYTES])
{
	const char *name = column->field->part;
	struct catalog_value *part;
	bool is_list;

	ret_path[0] = '\0';
	if (name == NULL)
		return work;
	is_list = catalog_property_find(CATALOG_PROPERTY_DATASET, name)->is_list;
	(void)snprintf(ret_path, EDITOR_FORM_PATH_BYTES, "/%s%s", name, is_list ? "/0" : "");
	part = child_of(work, name, is_list);
	if (part != NULL && is_list && catalog_value_count(part) == 0 &&
	    catalog_value_append(part, catalog_value_new_map()) != 0)
		return NULL;
	return own(holder_of(column, work));
}

static int apply_value(const struct editor_workbook_column *column,
		       const struct catalog_value *values, struct catalog_value *work)
{
	const struct catalog_value *old = slot_of(column, work);
	struct catalog_value *slot = NULL, *holder;
	struct catalog_buffer lines = {0};
	char path[EDITOR_FORM_PATH_BYTES];
	int r = editor_form_text_show(column->property, values, &lines);

	if (r == 0)
		r = editor_form_text_read(column->property, (const char *)lines.bytes, old, &slot);
	catalog_buffer_close(&lines);
	if (r != 0 || slot == old ||
	    (slot != NULL && old != NULL && catalog_value_equal(slot, old))) {
		catalog_value_free(slot);
		return r;
	}
	holder = make_holder(column, work, path);
	return store(work, holder, path, column->field->name, column->language, slot);
}

static bool is_same_tail(const char *a, const char *b, const char *after)
{
	struct catalog_span x = catalog_url_last(a, after), y = catalog_url_last(b, after);

	return x.len == y.len && memcmp(x.bytes, y.bytes, x.len) == 0;
}

/* Give file i another link.  The size and checksum do not apply to a file of another name, nor the
 * format to one with another extension. */
static int relink(struct catalog_value *work, size_t i, const char *url)
{
	struct catalog_value *file =
		own(catalog_value_at(catalog_value_get(work, "distribution"), i, NULL));
	const char *old = catalog_value_get_text(file, link_name(file));
	const bool is_renamed = !is_same_tail(old, url, "/");
	const bool is_retyped = !is_same_tail(old, url, "/.");
	const struct {
		const char *name, *value;
		bool is_changed;
	} changes[] = {
		{"downloadURL", url, catalog_value_get(file, "downloadURL") != NULL},
		{"accessURL", url, strcmp(catalog_value_get_text(file, "accessURL"), old) == 0},
		{"byteSize", NULL, is_renamed},
		{"checksum", NULL, is_renamed},
		{"format", NULL, is_retyped},
		{"mediaType", NULL, is_retyped},
	};
	char path[EDITOR_FORM_PATH_BYTES];
	int r = 0;

	(void)snprintf(path, sizeof path, "/distribution/%zu", i); /* it fits */
	for (size_t k = 0; r == 0 && k < sizeof changes / sizeof *changes; k++) {
		struct catalog_value *slot = NULL;

		if (!changes[k].is_changed)
			continue;
		if (changes[k].value != NULL && (slot = catalog_value_new_string(url)) == NULL)
			return -ENOMEM;
		r = store(work, file, path, changes[k].name, "", slot);
	}
	return r;
}

/* The pairing of the parts of a list with the values of its cell. */
struct pairing {
	struct catalog_value *values; /* converted */
	size_t part_of[ITEMS_MAX];    /* by value; SIZE_MAX: the value is new */
	bool is_kept[ITEMS_MAX];      /* by part */
};

static const char *part_value(const struct editor_workbook_column *column,
			      const struct catalog_value *parts, size_t i)
{
	const struct catalog_value *part = catalog_value_at(parts, i, NULL);

	return catalog_value_get_text(part, column->field->shape == EDITOR_WORKBOOK_FILES
						    ? link_name(part)
						    : column->field->name);
}

/* A link belongs to one file, but a country to all its places. */
static size_t claim(const struct editor_workbook_column *column, const struct catalog_value *parts,
		    const char *value, struct pairing *pairing)
{
	bool is_file = column->field->shape == EDITOR_WORKBOOK_FILES;
	size_t found = SIZE_MAX;

	for (size_t i = 0; i < catalog_value_count(parts); i++) {
		if ((is_file && pairing->is_kept[i]) ||
		    strcmp(part_value(column, parts, i), value) != 0)
			continue;
		pairing->is_kept[i] = true;
		found = i;
		if (is_file)
			break;
	}
	return found;
}

static int pair(const struct editor_workbook_column *column, const struct catalog_value *parts,
		const struct catalog_value *typed, struct pairing *pairing)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(parts); i++)
		pairing->is_kept[i] = part_value(column, parts, i)[0] == '\0';
	for (size_t i = 0; r == 0 && i < catalog_value_count(typed); i++) {
		const struct catalog_value *text = catalog_value_at(typed, i, NULL);
		struct catalog_value *value = NULL;

		pairing->part_of[i] = claim(column, parts, catalog_value_text(text), pairing);
		if (pairing->part_of[i] != SIZE_MAX) {
			value = catalog_value_clone(text);
		} else {
			r = editor_form_text_read(column->property, catalog_value_text(text), NULL,
						  &value);
			if (value != NULL)
				pairing->part_of[i] =
					claim(column, parts, catalog_value_text(value), pairing);
		}
		if (r == 0)
			r = catalog_value_append(pairing->values, value);
	}
	return r;
}

/* Lines that replace the same number of lines are corrected links: their files keep their titles
 * and other details. */
static int relink_replaced(struct catalog_value *work, struct pairing *pairing)
{
	size_t parts = catalog_value_count(catalog_value_get(work, "distribution"));
	size_t values = catalog_value_count(pairing->values), from = 0;
	int r = 0;

	for (size_t start = 0, end = 0; r == 0 && start < values; start = ++end) {
		size_t to, removed = 0;

		while (end < values && pairing->part_of[end] == SIZE_MAX)
			end++;
		to = end < values ? pairing->part_of[end] : parts;
		for (size_t i = from; i < to; i++)
			removed += !pairing->is_kept[i];
		for (size_t i = from, k = start; r == 0 && removed == end - start && i < to; i++) {
			if (pairing->is_kept[i])
				continue;
			r = relink(work, i,
				   catalog_value_text(catalog_value_at(pairing->values, k, NULL)));
			pairing->is_kept[i] = true;
			pairing->part_of[k++] = i;
		}
		from = to + 1;
	}
	return r;
}

/* A place with coordinates keeps them when its country is removed. */
static int remove_part(const struct editor_workbook_column *column, struct catalog_value *work,
		       size_t i)
{
	struct catalog_value *part =
		own(catalog_value_at(catalog_value_get(work, column->field->part), i, NULL));
	char path[EDITOR_FORM_PATH_BYTES];

	(void)snprintf(path, sizeof path, "/%s/%zu", column->field->part, i); /* it fits */
	if (catalog_value_get(part, "bbox") != NULL || catalog_value_get(part, "geometry") != NULL)
		return store(work, part, path, "country", "", NULL);
	return editor_form_model_remove(work, path);
}

/* New parts go to the end, and the others keep their order. */
static int apply_parts(const struct editor_workbook_column *column,
		       const struct catalog_value *typed, struct catalog_value *work)
{
	const struct editor_workbook_field *field = column->field;
	const struct catalog_value *parts = catalog_value_get(work, field->part);
	struct pairing *pairing = calloc(1, sizeof *pairing);
	size_t count = catalog_value_count(parts);
	int r;

	if (pairing == NULL)
		return -ENOMEM;
	pairing->values = catalog_value_new_list();
	r = count > ITEMS_MAX         ? EDITOR_FORM_TOO_LONG
	    : pairing->values == NULL ? -ENOMEM
				      : pair(column, parts, typed, pairing);
	if (r == 0 && field->shape == EDITOR_WORKBOOK_FILES)
		r = relink_replaced(work, pairing);
	while (r == 0 && count-- > 0)
		if (!pairing->is_kept[count])
			r = remove_part(column, work, count);
	for (size_t i = 0; r == 0 && i < catalog_value_count(pairing->values); i++) {
		const struct catalog_value *value = catalog_value_at(pairing->values, i, NULL);
		struct catalog_value *list;

		if (pairing->part_of[i] != SIZE_MAX ||
		    find_shown(column, NULL, catalog_value_get(work, field->part),
			       catalog_value_text(value)) != NULL)
			continue;
		list = child_of(work, field->part, true);
		r = list == NULL ? -ENOMEM
				 : catalog_value_append(
					   list,
					   catalog_map_of(field->name, catalog_value_clone(value)));
	}
	catalog_value_free(pairing->values);
	free(pairing);
	return r;
}

/* A formula gives 83.3333333333333, which is published as 83.33.  A price below 1 keeps three
 * significant digits. */
static int apply_fee(const char *text, struct catalog_value *work)
{
	const char *point = text + strspn(text, DIGITS);
	char rounded[2 * ENDLESS_LEN];

	if (*point == '.' && point[1 + strspn(point + 1, DIGITS)] == '\0' &&
	    strlen(text) >= ENDLESS_LEN) {
		double amount = strtod(text, NULL);
		int places = amount < 1 ? (int)strspn(point + 1, "0") + 3 : 2;

		if ((size_t)snprintf(rounded, sizeof rounded, "%.*f", places, amount) <
		    sizeof rounded)
			text = rounded;
	}
	return editor_form_terms_set_fee(work, text);
}

int editor_workbook_cell_apply(const struct editor_workbook_column *column,
			       const struct catalog_value *choices, const char *text,
			       struct catalog_value *work)
{
	struct catalog_value *values;
	int r;

	if (column->field->shape == EDITOR_WORKBOOK_FEE)
		return apply_fee(text, work);
	values = catalog_value_new_list();
	r = values == NULL ? -ENOMEM : split(column, choices, items_of(column, work), text, values);
	if (r == 0 && column->field->shape == EDITOR_WORKBOOK_VALUE)
		r = apply_value(column, values, work);
	else if (r == 0)
		r = apply_parts(column, values, work);
	catalog_value_free(values);
	return r;
}
