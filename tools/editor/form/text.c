#include "tools/editor/form/text.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/format/build/field.h"
#include "catalog/format/build/geometry.h"
#include "catalog/format/build/types.h"
#include "catalog/format/text/email.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/reader_country.h"

/* The limits of catalog/model/listing.c. */
#define LIST_COUNT_MAX 5000
#define LINE_BYTES_MAX 4096
#define TEXT_BYTES_MAX 65536

#define POLICY_DEPTH_MAX (CATALOG_LISTING_DEPTH_MAX - 4) /* a file's policy is four levels down */

#define BLANK       " \t\r\n"
#define REPLACEMENT "\xef\xbf\xbd"

bool editor_form_text_is_multilingual(const struct catalog_property *property)
{
	return property->type >= CATALOG_PROPERTY_TITLE &&
	       property->type <= CATALOG_PROPERTY_KEYWORDS;
}

int editor_form_text_show(const struct catalog_property *property, const struct catalog_value *slot,
			  struct catalog_buffer *ret_text)
{
	bool is_box = property->type == CATALOG_PROPERTY_BOX;
	int r = 0;

	ret_text->len = 0;
	if (slot != NULL && property->type == CATALOG_PROPERTY_POLICY) {
		r = catalog_json_write(slot, CATALOG_JSON_INDENTED, ret_text);
	} else {
		for (size_t i = 0; r == 0 && i < catalog_reader_build_count(slot); i++) {
			const struct catalog_value *item = catalog_reader_build_at(slot, i);
			const char *text = catalog_value_text(item);

			r = catalog_buffer_print(ret_text, "%s%s",
						 i == 0   ? ""
						 : is_box ? ", "
							  : "\n",
						 text != NULL ? text : "");
			if (r == 0 && text == NULL)
				r = catalog_json_write(item, CATALOG_JSON_COMPACT, ret_text);
		}
	}
	return r != 0 ? r : catalog_buffer_append(ret_text, "", 1);
}

/* node_html_text() shows U+202D and U+202E as U+FFFD. */
static bool is_replaced(const char *text)
{
	return (text[0] == '\xe2' && text[1] == '\x80' &&
		(text[2] == '\xad' || text[2] == '\xae')) ||
	       strncmp(text, REPLACEMENT, 3) == 0;
}

/* Browsers submit line ends as CRLF, and drop the first line end of a textarea. */
bool editor_form_text_is_same(const char *a, const char *b)
{
	a += strspn(a, "\r\n");
	b += strspn(b, "\r\n");
	for (;;) {
		a += strspn(a, "\r");
		b += strspn(b, "\r");
		if (is_replaced(a) && is_replaced(b)) {
			a += 3;
			b += 3;
		} else if (*a != *b || *a == '\0') {
			return *a == *b;
		} else {
			a++;
			b++;
		}
	}
}

int editor_form_text_probe(const struct catalog_property *property, const char *key,
			   const struct catalog_value *member, struct catalog_value **ret_value)
{
	struct catalog_value *part = catalog_value_new_map(), *extra = catalog_value_new_map();
	struct catalog_property_value found = {0};
	int r = part == NULL || extra == NULL
			? -ENOMEM
			: catalog_value_set(extra, key, catalog_value_clone(member));

	if (r == 0)
		r = catalog_value_set(part, "extra", extra);
	else
		catalog_value_free(extra);
	if (r == 0)
		r = catalog_property_get(property, part, &found);
	catalog_value_free(part);
	*ret_value = found.owned;
	return r;
}

/* --- one value -------------------------------------------------------------------------- */

static void set_box(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *typed)
{
	double box[4];

	if (catalog_reader_geometry_box(typed, box) != 0)
		return;
	for (size_t i = 0; i < 4; i++)
		catalog_reader_build_append(build, target, catalog_value_new_double(box[i]));
}

static void set_policies(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target, const char *text)
{
	struct catalog_value *json = NULL;
	size_t len;
	int r = catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)}, &json,
				  NULL);

	if (r == -ENOMEM)
		build->error = r;
	if (r == 0 && catalog_value_measure(json, POLICY_DEPTH_MAX, &len) == 0)
		catalog_reader_field_maps(build, target, json);
	if (build->repairs > 0) /* an item is not an object */
		catalog_value_free(catalog_value_take(target->into, target->key));
	catalog_value_free(json);
}

/* Set the target if the typed string is valid for the property. */
static void import(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_property *property, const struct catalog_value *typed)
{
	const char *text = catalog_value_text(typed);
	char found[CATALOG_READER_EMAIL_BYTES];
	struct catalog_value *value = NULL;

	switch (property->type) {
	case CATALOG_PROPERTY_EMAIL:
		if (catalog_reader_email_find(text, found) == 0 &&
		    catalog_utf8_is_text(found, strlen(found), false))
			catalog_reader_build_set(build, target, catalog_value_new_string(found));
		break;
	case CATALOG_PROPERTY_COUNTRY:
		if (catalog_reader_country_find(text, found) == 0)
			catalog_reader_build_set(build, target, catalog_value_new_string(found));
		break;
	case CATALOG_PROPERTY_GEOMETRY:
		build->was_cut = strlen(text) > TEXT_BYTES_MAX;
		if (catalog_reader_geometry_is(text) &&
		    catalog_utf8_is_text(text, strlen(text), true))
			catalog_reader_build_set(build, target, catalog_value_clone(typed));
		break;
	case CATALOG_PROPERTY_DECIMAL:
	case CATALOG_PROPERTY_DURATION:
		if (editor_form_text_probe(property, property->name, typed, &value) != 0)
			build->error = -ENOMEM;
		if (value != NULL)
			catalog_reader_build_set(build, target, value);
		break;
	case CATALOG_PROPERTY_BOX: set_box(build, target, typed); break;
	case CATALOG_PROPERTY_POLICY: set_policies(build, target, text); break;
	case CATALOG_PROPERTY_DATE: catalog_reader_field_date(build, target, typed); break;
	case CATALOG_PROPERTY_PHRASE: catalog_reader_field_phrase(build, target, typed); break;
	default:
		catalog_reader_types_field(CATALOG_PROPERTY_DISTRIBUTION, property)(build, target,
										    typed);
	}
}

static enum editor_form_error diagnose(const struct catalog_property *property, const char *text)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	if (property->type == CATALOG_PROPERTY_DATE &&
	    catalog_date_repair_ordered(text, CATALOG_DATE_ORDER_DAY, date) == 0)
		return EDITOR_FORM_AMBIGUOUS;
	return strlen(text) > LINE_BYTES_MAX && property->type < CATALOG_PROPERTY_GEOMETRY
		       ? EDITOR_FORM_TOO_LONG
		       : EDITOR_FORM_INVALID;
}

/* Convert trimmed text that is not empty.  Returns as editor_form_text_read(). */
static int convert(const struct catalog_property *property, const char *text,
		   struct catalog_value **ret_value)
{
	struct catalog_value *typed = catalog_value_new_string(text);
	struct catalog_reader_build build;
	const struct catalog_value *value;
	int r = 0;

	catalog_reader_build_init(&build, "und");
	if (typed != NULL && build.error == 0)
		import(&build,
		       &(struct catalog_reader_build_target){build.listing, "", property->name,
							     property->name},
		       property, typed);
	value = catalog_value_get(build.listing, property->name);
	if (editor_form_text_is_multilingual(property))
		value = catalog_value_first(value);
	if (typed == NULL || build.error != 0)
		r = -ENOMEM;
	else if (build.was_cut || build.cut[0] != '\0')
		r = EDITOR_FORM_TOO_LONG;
	else if (value == NULL)
		r = (int)diagnose(property, text);
	*ret_value = r == 0 ? catalog_value_clone(value) : NULL;
	catalog_reader_build_close(&build);
	catalog_value_free(typed);
	return r == 0 && *ret_value == NULL ? -ENOMEM : r;
}

/* --- lists ------------------------------------------------------------------------------ */

/* The item that a line shows, or NULL.  The search starts at *next, after the previous match. */
static const struct catalog_value *find_line(const struct catalog_value *list, const char *line,
					     size_t *next)
{
	size_t count = catalog_value_count(list);

	for (size_t i = 0; i < count; i++) {
		size_t at = (*next + i) % count;
		const struct catalog_value *item = catalog_value_at(list, at, NULL);

		if (editor_form_text_is_same(catalog_value_text(item), line)) {
			*next = at + 1;
			return item;
		}
	}
	return NULL;
}

/* Append the values of a new line that the list does not have yet. */
static int add_line(const struct catalog_property *property, const char *line,
		    struct catalog_value *list)
{
	struct catalog_value *values = NULL;
	int r = line[0] == '\0' ? 0 : convert(property, line, &values);

	for (size_t i = 0, next = 0; r == 0 && i < catalog_reader_build_count(values); i++) {
		const struct catalog_value *value = catalog_reader_build_at(values, i);

		if (find_line(list, catalog_value_text(value), &next) == NULL)
			r = catalog_value_append(list, catalog_value_clone(value));
	}
	catalog_value_free(values);
	return r;
}

static int read_lines(const struct catalog_property *property, char *text,
		      const struct catalog_value *old, struct catalog_value **ret_list)
{
	struct catalog_value *list = catalog_value_new_list();
	size_t next = 0, lines = 0;
	char *rest = NULL;
	int r = list == NULL ? -ENOMEM : 0;

	for (char *line = strtok_r(text, "\n", &rest); r == 0 && line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		const struct catalog_value *kept = find_line(old, line, &next);

		r = kept != NULL ? catalog_value_append(list, catalog_value_clone(kept))
				 : add_line(property, catalog_trim(line, BLANK), list);
		if (r == 0 &&
		    (++lines > LIST_COUNT_MAX || catalog_value_count(list) > LIST_COUNT_MAX))
			r = EDITOR_FORM_TOO_LONG;
	}
	if (r == 0 && catalog_value_count(list) > 0)
		*ret_list = list;
	else
		catalog_value_free(list);
	return r;
}

int editor_form_text_read(const struct catalog_property *property, const char *text,
			  const struct catalog_value *old, struct catalog_value **ret_slot)
{
	size_t len = 0;
	char *copy;
	int r;

	*ret_slot = NULL;
	if (text[strspn(text, BLANK)] == '\0')
		return 0;
	if (catalog_utf8_check(text, strlen(text)) != 0)
		return EDITOR_FORM_INVALID;
	copy = strdup(text);
	if (copy == NULL)
		return -ENOMEM;
	for (; *text != '\0'; text++)
		if (*text != '\r')
			copy[len++] = *text;
	copy[len] = '\0';
	if (property->type == CATALOG_PROPERTY_KEYWORDS ||
	    (property->is_list && property->type != CATALOG_PROPERTY_POLICY))
		r = read_lines(property, copy, old, ret_slot);
	else
		r = convert(property, catalog_trim(copy, BLANK), ret_slot);
	free(copy);
	return r;
}

bool editor_form_text_is_english(const char *tag)
{
	return strcspn(tag, "-") == 2 && strncmp(tag, "en", 2) == 0;
}
