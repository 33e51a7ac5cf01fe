/* catalog/model/translations.h - machine translations of a listing's title and description.
 *
 * This is the only module that knows their layout (docs/formats.md). All functions accept listings
 * from any member: a translation counts as none if it is malformed, if its original has changed, or
 * if the property has a person's text in that language. node/source/derived.h copies translations
 * to a new version of a listing.
 */
#ifndef CATALOG_MODEL_TRANSLATIONS_H
#define CATALOG_MODEL_TRANSLATIONS_H

#include "catalog/base/value.h"

#define CATALOG_TRANSLATIONS_KEY             "fedcat:translations" /* in the listing's "extra" */
#define CATALOG_TRANSLATIONS_HASH_KEY        "original_sha256"
#define CATALOG_TRANSLATIONS_TAG_END         "-t0-und" /* RFC 6497: by an unspecified machine */
#define CATALOG_TRANSLATIONS_MAX             24        /* languages of one property */
#define CATALOG_TRANSLATIONS_TITLE_BYTES_MAX 4096

/* "title" and "description". */
extern const char *const catalog_translations_properties[2];

/* All texts are borrowed. */
struct catalog_translation {
	const char *from, *to; /* language tags */
	const char *text;
	bool is_corrected; /* by a person */
};

/* Whether a listing has anything under CATALOG_TRANSLATIONS_KEY. */
bool catalog_translations_any(const struct catalog_value *listing);

/* Whether two listings, which may be NULL, have the same under that key. */
bool catalog_translations_equal(const struct catalog_value *a, const struct catalog_value *b);

/* Remove the key. Returns 0, -ENOMEM. */
int catalog_translations_strip(struct catalog_value *listing);

/* The text of a property under the tag from, or else under "und". Borrowed; NULL if it has none. */
const char *catalog_translations_original(const struct catalog_value *listing, const char *property,
					  const char *from);

/* Whether two language tags have the same first subtag. */
bool catalog_translations_is_same_language(const char *a, const char *b);

/* Whether to and from are valid tags of different languages, and the property has no person's text
 * in the language to. Only the first subtags are compared. */
bool catalog_translations_is_allowed(const struct catalog_value *listing, const char *property,
				     const char *from, const char *to);

/* Read the translations of a property, which all have the same original. Returns their number. */
size_t catalog_translations_read(const struct catalog_value *listing, const char *property,
				 struct catalog_translation ret_all[CATALOG_TRANSLATIONS_MAX]);

/* Find the translation for a reader: that with the tag lang, or else the closest in the same
 * language. NULL and "" mean English. */
bool catalog_translations_find(const struct catalog_value *listing, const char *property,
			       const char *lang, struct catalog_translation *ret_translation);

/* Add or replace a translation, or remove it if its text is NULL. Translations of another original
 * are removed. Pointers to the listing's translations become invalid.
 * Returns 0, -ENOMEM, or without a change: -ENOENT if there is no original, -EEXIST if the
 * translation is not allowed or would replace a correction without being one, -EINVAL if the text
 * is blank, has control characters or is too long for a title, -E2BIG if there are too many
 * languages or the encoded listing would exceed bytes_max. */
int catalog_translations_set(struct catalog_value *listing, const char *property,
			     const struct catalog_translation *translation, size_t bytes_max);

#endif
