#include "catalog/reader/xml/iso_plain.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/format/build/build.h"
#include "catalog/vocabulary/reader_language.h"

/* Maps a record's locale ids to language tags: "FR" -> "fr". */
struct naming {
	struct catalog_value *locales;
	int error; /* 0, -ENOMEM */
};

static void check(struct naming *naming, int r)
{
	if (r != 0)
		naming->error = r;
}

/* Type names, unlike property names, are capitalised: "CI_Citation", "CharacterString". */
static bool is_type(const char *name)
{
	return isupper((unsigned char)name[0]);
}

/* Attributes that carry no content. */
static bool is_noise(const char *name)
{
	static const char *const names[] = {"id", "uuid", "codeList", "frame", "isoType"};

	return catalog_one_of_texts(name, names, COUNT(names));
}

/* --- languages ------------------------------------------------------------------------------- */

/* Find the code in PT_Locale/languageCode/LanguageCode; the element names may vary. */
static const char *find_code(const struct catalog_value *value, unsigned depth)
{
	const char *code = catalog_value_text(catalog_value_get(value, "codeListValue"));

	for (size_t i = 0; code == NULL && depth > 0 && i < catalog_value_count(value); i++) {
		const char *key; /* NULL in a list */
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		if (key == NULL ||
		    (strcmp(key, "characterEncoding") != 0 && strcmp(key, "country") != 0))
			code = find_code(child, depth - 1);
	}
	return code;
}

/* Record the language of each PT_Locale with an id in a property. */
static void learn(struct naming *naming, const struct catalog_value *property)
{
	for (size_t i = 0; i < catalog_reader_build_count(property); i++) {
		const struct catalog_value *locale =
			catalog_value_get(catalog_reader_build_at(property, i), "PT_Locale");
		const char *id = catalog_value_text(catalog_value_get(locale, "id"));
		const char *code = find_code(locale, 3);
		char tag[CATALOG_READER_LANGUAGE_BYTES];

		if (id != NULL && code != NULL && catalog_reader_language_find(code, tag) == 0)
			check(naming, catalog_value_set(naming->locales, id,
							catalog_value_new_string(tag)));
	}
}

/* The language of locale="#FR": as declared, or else the id read as a language.  NULL if none. */
static const char *language_of(const struct naming *naming, const struct catalog_value *text,
			       char room[CATALOG_READER_LANGUAGE_BYTES])
{
	const char *locale = catalog_value_text(catalog_value_get(text, "locale")), *declared;

	if (locale == NULL)
		return NULL;
	locale += *locale == '#';
	declared = catalog_value_text(catalog_value_get(naming->locales, locale));
	if (declared != NULL)
		return declared;
	return catalog_reader_language_find(locale, room) == 0 ? room : NULL;
}

/* --- text ------------------------------------------------------------------------------------ */

/* The first element of list if it has this text and no language; otherwise NULL. */
static struct catalog_value *same_text(struct catalog_value *list, const char *text)
{
	const struct catalog_value *first = catalog_value_first(list);
	const char *said = catalog_value_text(catalog_value_get(first, "@value"));

	if (said == NULL || strcmp(said, text) != 0 ||
	    catalog_value_get(first, "@language") != NULL)
		return NULL;
	return (struct catalog_value *)(uintptr_t)first; /* we own the list */
}

/* Append a text with its language.  If it equals the main text, tag that one instead. */
static void append_text(struct naming *naming, const struct catalog_value *value,
			struct catalog_value *list)
{
	char room[CATALOG_READER_LANGUAGE_BYTES], number[32];
	const char *language = language_of(naming, value, room);
	const char *text = catalog_reader_build_text(value, number);
	const struct catalog_value *id = catalog_value_get(value, "@id");
	struct catalog_value *one, *made = NULL;

	if (text == NULL)
		return;
	one = same_text(list, text);
	if (one == NULL) {
		one = made = catalog_value_new_map();
		if (made == NULL) {
			naming->error = -ENOMEM;
			return;
		}
		check(naming, catalog_value_set(made, "@value", catalog_value_new_string(text)));
	}
	if (language != NULL)
		check(naming,
		      catalog_value_set(one, "@language", catalog_value_new_string(language)));
	if (id != NULL)
		check(naming, catalog_value_set(one, "@id", catalog_value_clone(id)));
	if (made != NULL)
		check(naming, catalog_value_append(list, made));
}

/* Append the texts in value, at any depth. */
static void gather_texts(struct naming *naming, const struct catalog_value *value,
			 struct catalog_value *list)
{
	enum catalog_value_type type = catalog_value_type(value);

	if (type == CATALOG_VALUE_STRING || catalog_value_get(value, "@value") != NULL) {
		append_text(naming, value, list);
		return;
	}
	for (size_t i = 0; i < catalog_value_count(value) && naming->error == 0; i++) {
		const char *key; /* NULL in a list */
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		/* An empty translation has only its attributes. */
		if (key == NULL || (strcmp(key, "locale") != 0 && !is_noise(key)))
			gather_texts(naming, child, list);
	}
}

/* Text in several languages: CharacterString or an anchor, and PT_FreeText (or PT_FreeURL). */
static struct catalog_value *texts_of(struct naming *naming, const struct catalog_value *property)
{
	struct catalog_value *list = catalog_value_new_list();

	if (list == NULL) {
		naming->error = -ENOMEM;
		return NULL;
	}
	/* The text in the main language comes first. */
	for (int is_free = 0; is_free < 2; is_free++)
		for (size_t i = 0; i < catalog_value_count(property); i++) {
			const char *key;
			const struct catalog_value *child = catalog_value_at(property, i, &key);

			if (is_type(key) && (strncmp(key, "PT_Free", 7) == 0) == is_free)
				gather_texts(naming, child, list);
		}
	return list;
}

/* --- everything ------------------------------------------------------------------------------ */

static struct catalog_value *plain_of(struct naming *naming, const struct catalog_value *value);

/* Add a copy of child without types under key, keeping the existing values. */
static void put(struct naming *naming, struct catalog_value *map, const char *key,
		const struct catalog_value *child)
{
	struct catalog_value *plain = plain_of(naming, child);

	/* ISO 19115-3: a party is an organisation with individuals, or an individual. */
	if (plain != NULL && strcmp(key, "party") == 0 &&
	    catalog_value_get(child, "CI_Individual") != NULL) {
		struct catalog_value *party = catalog_value_new_map();

		check(naming,
		      party == NULL ? -ENOMEM : catalog_value_set(party, "individual", plain));
		plain = party;
	}
	if (catalog_value_type(plain) != CATALOG_VALUE_LIST) {
		if (plain != NULL)
			check(naming, catalog_reader_build_add(map, key, plain));
		return;
	}
	for (size_t i = 0; i < catalog_value_count(plain) && naming->error == 0; i++)
		check(naming,
		      catalog_reader_build_add(
			      map, key, catalog_value_clone(catalog_value_at(plain, i, NULL))));
	catalog_value_free(plain);
}

static struct catalog_value *plain_of_list(struct naming *naming, const struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_new_list();

	if (list == NULL)
		naming->error = -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(value) && naming->error == 0; i++) {
		struct catalog_value *plain = plain_of(naming, catalog_value_at(value, i, NULL));

		check(naming, plain == NULL ? 0 : catalog_reader_build_gather(list, plain));
		catalog_value_free(plain);
	}
	return list;
}

/* The only type in a property; NULL if it holds none or several. */
static const struct catalog_value *only_type(const struct catalog_value *property,
					     bool *ret_is_free)
{
	const struct catalog_value *found = NULL;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(property); i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(property, i, &key);

		if (!is_type(key))
			continue;
		*ret_is_free = *ret_is_free || strncmp(key, "PT_Free", 7) == 0;
		found = child;
		count++;
	}
	return count == 1 ? found : NULL;
}

static struct catalog_value *plain_of_map(struct naming *naming, const struct catalog_value *value)
{
	struct catalog_value *map = catalog_value_new_map(), *text;

	if (map == NULL)
		naming->error = -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(value) && naming->error == 0; i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		if (!is_noise(key))
			put(naming, map, key, child);
	}
	if (catalog_value_count(map) > 1 || naming->error != 0)
		return map;
	text = catalog_value_take(map, "@value"); /* text that had attributes */
	if (text == NULL && catalog_value_count(map) == 1)
		return map;
	catalog_value_free(map);
	return text;
}

/* A copy without types; NULL if it is empty. */
static struct catalog_value *plain_of(struct naming *naming, const struct catalog_value *value)
{
	const struct catalog_value *code = catalog_value_get(value, "codeListValue"), *type;
	bool is_free = false;

	if (naming->error != 0)
		return NULL;
	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		return plain_of_list(naming, value);
	if (code == NULL && catalog_value_get(value, "codeList") != NULL) {
		code = catalog_value_get(value, "@value"); /* codeListValue="" */
		if (code == NULL)
			return NULL;
	}
	if (catalog_value_type(value) != CATALOG_VALUE_MAP || code != NULL) {
		struct catalog_value *copy = catalog_value_clone(code != NULL ? code : value);

		if (copy == NULL)
			naming->error = -ENOMEM;
		return copy;
	}
	type = only_type(value, &is_free);
	if (is_free)
		return texts_of(naming, value);
	return type != NULL ? plain_of(naming, type) : plain_of_map(naming, value);
}

int catalog_reader_iso_plain_copy(const struct catalog_value *record,
				  struct catalog_value **ret_plain)
{
	static const char *const properties[] = {"locale", "defaultLocale", "otherLocale"};
	struct naming naming = {.locales = catalog_value_new_map()};
	struct catalog_value *plain = NULL;

	if (naming.locales == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < sizeof properties / sizeof *properties; i++)
		learn(&naming, catalog_value_get(record, properties[i]));
	if (naming.error == 0)
		plain = plain_of_map(&naming, record);
	if (catalog_value_type(plain) != CATALOG_VALUE_MAP && naming.error == 0) {
		catalog_value_free(plain);
		plain = catalog_value_new_map();
	}
	catalog_value_free(naming.locales);
	if (naming.error != 0 || plain == NULL) {
		catalog_value_free(plain);
		return -ENOMEM;
	}
	*ret_plain = plain;
	return 0;
}
