#include "tools/command/search/phrase.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/bounds.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/base/date.h"
#include "catalog/base/json.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/odrl_answer.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"
#include "tools/command/output.h"

static int say(struct catalog_buffer *words, const char *text)
{
	return catalog_buffer_append(words, text, strlen(text));
}

/* Say text after what separates it from what was said before; nothing if text is empty. */
static int say_next(struct catalog_buffer *words, const char *separator, const char *text)
{
	int r = 0;

	if (text == NULL || text[0] == '\0')
		return 0;
	if (words->len > 0)
		r = say(words, separator);
	return r == 0 ? say(words, text) : r;
}

/* Likewise what was gathered in one, which is closed; r is what gathering it returned. */
static int say_gathered(struct catalog_buffer *words, const char *separator,
			struct catalog_buffer *one, int r)
{
	if (r == 0)
		r = catalog_buffer_append(one, "", 1);
	if (r == 0)
		r = say_next(words, separator, (const char *)one->bytes);
	catalog_buffer_close(one);
	return r;
}

static int say_json(struct catalog_buffer *words, const struct catalog_value *value)
{
	return catalog_json_write(value, CATALOG_JSON_COMPACT, words);
}

static int say_policy(struct catalog_buffer *words, const struct catalog_value *value)
{
	size_t before = words->len;
	int r = catalog_odrl_answer_words(value, words);

	if (r == 0 && words->len > before)
		r = catalog_buffer_append(words, "\n", 1);
	return r == 0 ? say_json(words, value) : r;
}

static int say_scalar(struct catalog_buffer *words, const char *separator,
		      const struct catalog_value *value)
{
	struct catalog_buffer json = {0};

	if (catalog_value_text(value) != NULL)
		return say_next(words, separator, catalog_value_text(value));
	return say_gathered(words, separator, &json, say_json(&json, value));
}

static int say_list(struct catalog_buffer *words, const char *separator,
		    const struct catalog_value *value)
{
	int r = 0;

	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return say_scalar(words, separator, value);
	for (size_t i = 0; i < catalog_value_count(value) && r == 0; i++)
		r = say_scalar(words, separator, catalog_value_at(value, i, NULL));
	return r;
}

/* Each value by its name where find knows one, as catalog/vocabulary/concept says.  What two are called, a
 * theme's URL and its label, is said once. */
static int say_names(struct catalog_buffer *words, const struct catalog_value *value,
		     int (*find)(const char *text, char ret_name[CATALOG_CONCEPT_NAME_BYTES]))
{
	bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
	struct catalog_value *said = catalog_value_new_map();
	char name[CATALOG_CONCEPT_NAME_BYTES];
	int r = said == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < (is_list ? catalog_value_count(value) : 1); i++) {
		const struct catalog_value *one =
			is_list ? catalog_value_at(value, i, NULL) : value;
		const char *text = catalog_value_text(one);

		if (text != NULL && find(text, name) == 0)
			text = name;
		if (text == NULL)
			r = say_scalar(words, ", ", one);
		else if (catalog_value_get(said, text) == NULL &&
			 (r = say_next(words, ", ", text)) == 0)
			r = catalog_value_set(said, text, catalog_value_new_null());
	}
	catalog_value_free(said);
	return r;
}

/* A theme may also be there by its code, "agri", and so may a frequency: "ANNUAL_2". */
static int find_concept(const char *text, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	const char *label = catalog_theme_label(text);

	if (label == NULL && strchr(text, '_') != NULL && strchr(text, '/') == NULL)
		label = catalog_frequency_find(text, strlen(text));
	if (label == NULL)
		return catalog_concept_name(text, ret_name);
	(void)snprintf(ret_name, CATALOG_CONCEPT_NAME_BYTES, "%s", label); /* it fits */
	return 0;
}

/* Many sources write a day as its midnight, or a moment to the millionth of a second. */
static int say_date(struct catalog_buffer *words, const struct catalog_value *value)
{
	static const char midnight[] = "T00:00:00";
	const char *text = catalog_value_text(value);
	const char *time = text == NULL ? NULL : strchr(text, 'T');
	char whole[CATALOG_DATE_BYTES_MAX + 1];

	if (time != NULL && strncmp(time, midnight, sizeof midnight - 1) == 0)
		return catalog_buffer_append(words, text, (size_t)(time - text));
	if (time == NULL)
		return say_list(words, "\n", value);
	catalog_date_whole(text, whole);
	return say(words, whole);
}

static int say_licence(struct catalog_buffer *words, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_licence licence;

	if (text != NULL && catalog_licence_text_name(text, strlen(text), &licence) == 0 &&
	    strcmp(licence.name, text) != 0)
		return strncmp(licence.name, text, strlen(text)) == 0 /* "CC0" for "CC0 1.0" */
			       ? say(words, licence.name)
			       : catalog_buffer_print(words, "%s, %s", licence.name,
						      text[0] == '[' ? licence.url : text);
	return say_list(words, "\n", value);
}

static int say_lang(struct catalog_buffer *words, const char *lang,
		    const struct catalog_value *value)
{
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return say_list(words, "\n", value);
	return say_next(words, " ", catalog_listing_text(value, lang, NULL));
}

/* Many portals give the URL of a licence or of an access right in place of a text. */
static int say_rights(struct catalog_buffer *words, const char *lang,
		      const struct catalog_value *value)
{
	const char *text = catalog_listing_text(value, lang, NULL);
	char name[CATALOG_CONCEPT_NAME_BYTES];
	struct catalog_licence licence;

	if (text == NULL || catalog_url_check(text) != 0)
		return say_lang(words, lang, value);
	if (catalog_licence_read(text, strlen(text), &licence) == 0)
		return catalog_buffer_print(words, "%s, %s", licence.name, text);
	if (catalog_concept_name(text, name) == 0)
		return catalog_buffer_print(words, "%s, %s", name, text);
	return say(words, text);
}

/* The keywords of the language asked for, else English, else those nobody gave a language, else the
 * first; catalog_listing_text() chooses on a map of the same tags. */
static int say_keywords(struct catalog_buffer *words, const char *lang,
			const struct catalog_value *value)
{
	struct catalog_value *tags;
	const char *tag = NULL, *key;
	int r = 0;

	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return say_list(words, ", ", value);
	tags = catalog_value_new_map();
	for (size_t i = 0; i < catalog_value_count(value) && tags != NULL; i++) {
		(void)catalog_value_at(value, i, &key);
		catalog_map_named(&tags, key, catalog_value_new_string("x"));
	}
	if (tags == NULL)
		return -ENOMEM;
	if (catalog_listing_text(tags, lang, &tag) != NULL)
		r = say_list(words, ", ", catalog_value_get(value, tag));
	catalog_value_free(tags);
	return r;
}

static int say_agent(struct catalog_buffer *words, const char *lang,
		     const struct catalog_value *value)
{
	static const char *const keys[] = {"email", "phone", "url", "type", "id"};
	struct catalog_buffer one = {0};
	const struct catalog_value *name = catalog_value_get(value, "name");
	int r = name == NULL ? 0 : say_lang(&one, lang, name); /* an address alone */

	for (size_t i = 0; i < sizeof keys / sizeof keys[0] && r == 0; i++)
		r = say_next(&one, ", ", catalog_value_get_text(value, keys[i]));
	if (r == 0 && one.len == 0) /* only an RDF reference */
		r = say_next(&one, "",
			     catalog_value_get_text(catalog_value_get(value, "extra"), "@id"));
	return say_gathered(words, "\n", &one, r);
}

static bool is_all(const struct catalog_buffer *words, const char *text)
{
	return words->len > 0 && words->len == strlen(text) &&
	       memcmp(words->bytes, text, words->len) == 0;
}

static int say_place(struct catalog_buffer *words, const char *lang,
		     const struct catalog_value *value)
{
	const struct catalog_value *name = catalog_value_get(value, "name");
	const char *code = catalog_value_get_text(value, "country");
	const char *id = catalog_value_get_text(value, "id");
	char found[CATALOG_CONCEPT_NAME_BYTES];
	const char *country = catalog_concept_country(code, found) == 0 ? found : code;
	struct catalog_buffer one = {0};
	struct catalog_bounds box;
	int r = name != NULL ? say_lang(&one, lang, name) : 0;

	/* A place may be called as its country is, and its URL may be that of the country. */
	if (r == 0 && !is_all(&one, country))
		r = say_next(&one, ", ", country);
	if (r == 0 && (one.len == 0 || catalog_concept_name(id, found) != 0))
		r = say_next(&one, ", ", id);
	if (r == 0 && catalog_bounds_read(catalog_value_get(value, "bbox"), &box))
		r = catalog_buffer_print(&one, "%swest %g, south %g, east %g, north %g",
					 one.len > 0 ? ", " : "",
					 box.west, box.south, box.east, box.north);
	else if (r == 0)
		r = say_next(&one, ", ", catalog_value_get_text(value, "geometry"));
	return say_gathered(words, "\n", &one, r);
}

static int say_period(struct catalog_buffer *words, const struct catalog_value *value)
{
	const char *start = catalog_value_get_text(value, "start"),
		   *end = catalog_value_get_text(value, "end");
	const char *text = catalog_value_get_text(value, "text");
	int r = words->len > 0 ? say(words, "\n") : 0;

	if (r == 0 && (start[0] != '\0' || end[0] != '\0'))
		r = catalog_buffer_print(words, "%s to %s%s", start[0] != '\0' ? start : "(open)",
					 end[0] != '\0' ? end : "(open)",
					 text[0] != '\0' ? ", " : "");
	return r == 0 ? say(words, text) : r;
}

/* One value of a list that is a map. */
static int say_map(struct catalog_buffer *words, const char *lang, enum tools_phrase_shape shape,
		   const struct catalog_value *value)
{
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return say_scalar(words, "\n", value);
	if (shape == TOOLS_PHRASE_AGENT)
		return say_agent(words, lang, value);
	return shape == TOOLS_PHRASE_PLACE ? say_place(words, lang, value)
					   : say_period(words, value);
}

static int say_maps(struct catalog_buffer *words, const char *lang, enum tools_phrase_shape shape,
		    const struct catalog_value *value)
{
	int r = 0;

	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return say_map(words, lang, shape, value);
	for (size_t i = 0; i < catalog_value_count(value) && r == 0; i++)
		r = say_map(words, lang, shape, catalog_value_at(value, i, NULL));
	return r;
}

int tools_phrase_say(struct catalog_buffer *words, const char *lang, enum tools_phrase_shape shape,
		     const struct catalog_value *value)
{
	char bytes[TOOLS_OUTPUT_TEXT_BYTES];

	switch (shape) {
	case TOOLS_PHRASE_TEXT: return say_list(words, "\n", value);
	case TOOLS_PHRASE_DATE: return say_date(words, value);
	case TOOLS_PHRASE_CONCEPTS: return say_names(words, value, find_concept);
	case TOOLS_PHRASE_LANGUAGES: return say_names(words, value, catalog_concept_language);
	case TOOLS_PHRASE_LICENCE: return say_licence(words, value);
	case TOOLS_PHRASE_RIGHTS: return say_rights(words, lang, value);
	case TOOLS_PHRASE_LANG: return say_lang(words, lang, value);
	case TOOLS_PHRASE_KEYWORDS: return say_keywords(words, lang, value);
	case TOOLS_PHRASE_AGENT:
	case TOOLS_PHRASE_PLACE:
	case TOOLS_PHRASE_PERIOD: return say_maps(words, lang, shape, value);
	case TOOLS_PHRASE_BYTES:
		if (catalog_value_type(value) != CATALOG_VALUE_INT || catalog_value_int(value) < 0)
			return say_scalar(words, "\n", value);
		tools_output_bytes((uint64_t)catalog_value_int(value), bytes);
		return say(words, bytes);
	case TOOLS_PHRASE_CHECKSUM:
		return catalog_buffer_print(words, "%s %s",
					    catalog_value_get_text(value, "algorithm"),
					    catalog_value_get_text(value, "value"));
	case TOOLS_PHRASE_POLICY: return say_policy(words, value);
	case TOOLS_PHRASE_JSON: return say_json(words, value);
	}
	assert(false); /* no shape */
	return 0;
}
