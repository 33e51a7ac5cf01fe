#include "catalog/reader/table/cell/literal.h"

#include <errno.h>
#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/json.h"
#include "catalog/format/build/build.h"
#include "catalog/reader/header/property.h"
#include "catalog/base/utf8.h"

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LETTERS  "abcdefghijklmnopqrstuvwxyz" CAPITALS

/* Convert a single- or double-quoted string to JSON, and advance past it. */
static int put_quoted(const char **text, struct catalog_buffer *json)
{
	char quote = *(*text)++;
	int r = catalog_buffer_append(json, "\"", 1);

	while (r == 0 && **text != quote) {
		size_t len = **text == '\\' ? 2 : 1;

		if (**text == '\0' || (*text)[len - 1] == '\0')
			return -ENOENT;
		if (len == 2 && (*text)[1] == '\'')
			r = catalog_buffer_append(json, "'", 1);
		else if (len == 2 && (*text)[1] == 'x') /* "\xa0" */
			r = catalog_buffer_append(json, "\\u00", 4);
		else if (len == 1 && **text == '"')
			r = catalog_buffer_append(json, "\\\"", 2);
		else
			r = catalog_buffer_append(json, *text, len);
		*text += len;
	}
	(*text)++;
	return r != 0 ? r : catalog_buffer_append(json, "\"", 1);
}

/* Convert a Python literal to JSON. */
static int to_json(const char *text, struct catalog_buffer *json)
{
	static const char *const words[][2] = {
		{"None", "null"}, {"nan", "null"}, {"True", "true"}, {"False", "false"}};
	int r = 0;

	while (r == 0 && *text != '\0') {
		size_t len = strspn(text, LETTERS), i = 0;

		if (*text == '\'' || *text == '"') {
			r = put_quoted(&text, json);
			continue;
		}
		if (len == 1 && *text == 'u' && strchr("'\"", text[1]) != NULL) {
			text++; /* Python 2's u'bus' */
			continue;
		}
		while (len > 0 && i < sizeof words / sizeof *words &&
		       (strlen(words[i][0]) != len || strncmp(words[i][0], text, len) != 0))
			i++;
		if (len > 0 && i == sizeof words / sizeof *words)
			return -ENOENT;
		r = len > 0 ? catalog_buffer_append(json, words[i][1], strlen(words[i][1]))
			    : catalog_buffer_append(json, text, 1);
		text += len > 0 ? len : 1;
	}
	return r;
}

/* Convert a PostgreSQL array, '{bus,"night bus",NULL}', to JSON.  Elements with spaces or special
 * characters are quoted in that syntax. */
static int array_to_json(const char *text, struct catalog_buffer *json)
{
	int r = *text == '{' ? 0 : -ENOENT;

	while (r == 0 && *text != '\0') {
		size_t len = strcspn(text, ",{}\"\\ \t\r\n");

		if (*text == '"') {
			r = put_quoted(&text, json);
		} else if (len == 0 && strchr(",{}", *text) == NULL) {
			r = -ENOENT;
		} else if (len == 0) {
			const char *sign = *text == '{' ? "[" : *text == '}' ? "]" : ",";

			r = catalog_buffer_append(json, sign, 1);
			text++;
		} else {
			bool is_null = len == 4 && strncmp(text, "NULL", len) == 0;
			const char *quote = is_null ? "" : "\"";

			r = catalog_buffer_append(json, quote, strlen(quote));
			if (r == 0)
				r = catalog_buffer_append(json, is_null ? "null" : text, len);
			if (r == 0)
				r = catalog_buffer_append(json, quote, strlen(quote));
			text += len;
		}
	}
	return r;
}

/* Convert "[wave, night bus]", as printed by Java and in pandas' HTML, to JSON.  A comma is
 * required, because "[unclear]" may be a remark. */
static int plain_to_json(const char *text, struct catalog_buffer *json)
{
	int r = *text == '[' && strchr(text, ',') != NULL && strpbrk(text, "\"'{}\\:\r\n\t") == NULL
			? catalog_buffer_append(json, "[", 1)
			: -ENOENT;

	while (r == 0 && *text != ']') {
		size_t len = strcspn(++text, ",[]");

		if (text[len] == '[' || (text[len] == ']' && text[len + 1] != '\0'))
			return -ENOENT;
		r = catalog_buffer_print(json, "\"%.*s\"%s", (int)(len - strspn(text, " ")),
					 text + strspn(text, " "), text[len] == ',' ? "," : "]");
		text += len;
	}
	return r;
}

static int read_form(const char *text, int (*form)(const char *, struct catalog_buffer *),
		     struct catalog_value **ret_value)
{
	struct catalog_buffer json = {0};
	int r = form(text, &json);

	if (r == 0)
		r = catalog_json_read(catalog_buffer_span(&json), ret_value, NULL);
	catalog_buffer_close(&json);
	return r;
}

/* Parse text as JSON, a Python literal or a PostgreSQL array, all of which quote commas. */
static int read_quoted(const char *text, struct catalog_value **ret_value)
{
	int r = catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
				  ret_value, NULL);

	if (r != 0 && r != -ENOMEM)
		r = read_form(text, to_json, ret_value);
	return r != 0 && r != -ENOMEM ? read_form(text, array_to_json, ret_value) : r;
}

int catalog_reader_literal_read(const char *text, struct catalog_value **ret_list)
{
	struct catalog_value *value = NULL, *list;
	size_t len = strlen(text);
	int r;

	if (len < 2 ||
	    !((*text == '[' && text[len - 1] == ']') || (*text == '{' && text[len - 1] == '}')))
		return -ENOENT;
	r = read_quoted(text, &value);
	if (r != 0 && r != -ENOMEM)
		r = read_form(text, plain_to_json, &value);
	if (r != 0)
		return r == -ENOMEM ? r : -ENOENT;
	if (catalog_value_type(value) == CATALOG_VALUE_MAP) {
		list = catalog_value_new_list();
		if (list == NULL || catalog_value_append(list, value) != 0) {
			if (list == NULL)
				catalog_value_free(value); /* otherwise the append took it */
			catalog_value_free(list);
			return -ENOMEM;
		}
		value = list;
	}
	*ret_list = value;
	return 0;
}

/* Whether text[0..len) is initials alone: "J.", "J.-P.", "J. K.". */
static bool are_initials(const char *text, size_t len)
{
	size_t at = 0;

	while (at + 1 < len && strchr(CAPITALS, text[at]) != NULL && text[at + 1] == '.')
		at += 2 + strspn(text + at + 2, " -");
	return len > 0 && at >= len;
}

/* Whether text[0..len) is one word with an initial capital and some lower-case letters. */
static bool is_one_name(const char *text, size_t len)
{
	bool has_small = false;

	for (size_t at = 0; at < len;) {
		uint32_t character;
		int used = catalog_utf8_next(text + at, len - at, &character);

		if (used < 0 || (at == 0 && !u_isupper((UChar32)character)) ||
		    (character < 0x80 && strchr(LETTERS "'-", (int)character) == NULL))
			return false;
		has_small = has_small || u_islower((UChar32)character);
		at += (size_t)used;
	}
	return has_small;
}

/* Whether a text has a ";" that does not end an HTML entity such as "&amp;". */
static bool has_semicolon(const char *text)
{
	for (const char *at = text; (at = strchr(at, ';')) != NULL; at++) {
		const char *name = at;

		while (name > text && strchr(LETTERS "#0123456789", name[-1]) != NULL)
			name--;
		if (name == text || name[-1] != '&')
			return true;
	}
	return false;
}

bool catalog_reader_literal_has_inverted_names(const char *text)
{
	size_t count = 0, names = 0, initials = 0; /* all parts, and those of each kind */
	struct catalog_value *list = NULL;
	int r;

	if (*text != '[' || text[strlen(text) - 1] != ']' || strpbrk(text + 1, "[\"{") != NULL ||
	    strchr(text, ',') == NULL)
		return false;
	r = read_quoted(text, &list);
	catalog_value_free(list);
	if (r == 0 || r == -ENOMEM) /* -ENOMEM recurs when the list is read */
		return false;
	if (has_semicolon(text))
		return true;
	for (size_t len; *text != ']'; text += len, count++) {
		text += 1 + strspn(text + 1, " ");
		len = strcspn(text, ",]");
		initials += count % 2 == 1 && are_initials(text, len);
		names += is_one_name(text, len);
	}
	return initials > 0 || (count == 2 && names == 2);
}

struct catalog_value *catalog_reader_literal_named(const struct catalog_value *map,
						   const char *property)
{
	static const char *const parts[] = {"contact", "creator", "temporal", "spatial"};
	static const char *const keys[] = {"display_name", "title", "label", "name", "value"};
	char room[32];

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (strcmp(property, parts[i]) == 0)
			return catalog_value_clone(map);
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const char *text = catalog_reader_build_text(catalog_value_get(map, keys[i]), room);

		if (text != NULL && *text != '\0')
			return catalog_value_new_string(text);
	}
	return catalog_value_clone(map);
}

int catalog_reader_literal_take_file(const struct catalog_value *map, struct catalog_value *file)
{
	static const char *const keys[][2] = {{"url", "accessURL"},
					      {"accessURL", "accessURL"},
					      {"downloadURL", "downloadURL"},
					      {"download_url", "downloadURL"},
					      {"name", "title"},
					      {"title", "title"},
					      {"description", "description"},
					      {"format", "format"},
					      {"mimetype", "mediaType"},
					      {"mediaType", "mediaType"},
					      {"size", "byteSize"},
					      {"byteSize", "byteSize"}};
	size_t count = catalog_value_type(map) == CATALOG_VALUE_MAP ? catalog_value_count(map) : 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *value = catalog_value_get(map, keys[i][0]);

		if (value == NULL || catalog_value_type(value) == CATALOG_VALUE_NULL ||
		    catalog_value_get(file, keys[i][1]) != NULL)
			continue;
		r = catalog_value_set(file, keys[i][1], catalog_value_clone(value));
	}
	/* Other keys are read like column headings: "titel", "lien". */
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_reader_header header;
		const char *name;
		const struct catalog_value *value = catalog_value_at(map, i, &name);
		char room[32];

		catalog_reader_property_read(name, &header);
		header.property = catalog_reader_property_of_file(header.property);
		if (header.property != NULL && catalog_reader_build_text(value, room) != NULL &&
		    catalog_value_get(file, header.property->key) == NULL)
			r = catalog_value_set(file, header.property->key,
					      catalog_value_clone(value));
	}
	return r;
}
