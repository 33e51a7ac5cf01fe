/* catalog/search/text/readable.h - chooses the title or description that a reader sees.
 *
 * A listing has the untagged title 道路事故, and a machine translation into English.  A Chinese
 * reader sees the original, and a French reader the translation.  The order of preference is:
 *
 *   1. a person's text in the reader's language, which is stated or detected;
 *   2. a machine translation into that language;
 *   3. a person's English;
 *   4. a machine translation into English;
 *   5. the original.
 *
 * Citations and exports do not use this module.  The functions are pure, and all texts are
 * borrowed.
 */
#ifndef CATALOG_SEARCH_TEXT_READABLE_H
#define CATALOG_SEARCH_TEXT_READABLE_H

#include "catalog/model/translations.h"

struct catalog_readable {
	const char *text, *tag; /* a person's text and its key, such as "und"; NULL: none */
	/* Unless its text is NULL, show this instead, with a mark. */
	struct catalog_translation machine;
};

/* property is "title" or "description".  A lang of NULL or "" means English. */
struct catalog_readable catalog_readable_choose(const struct catalog_value *listing,
						const char *property, const char *lang);

/* As catalog_listing_text(), but an untagged text that is detected as the reader's language comes
 * before English.  It is for places that cannot mark a machine translation. */
const char *catalog_readable_text(const struct catalog_value *texts, const char *lang,
				  const char **ret_tag);

/* Likewise for the publisher's own staff, who are assumed to read an untagged text that is too
 * short for detection. */
const char *catalog_readable_own(const struct catalog_value *texts, const char *lang);

/* Detect the language of a property's untagged text from that text, or else from the other of the
 * two properties.  Returns a static tag, or NULL if the text is missing or ambiguous. */
const char *catalog_readable_detect(const struct catalog_value *listing, const char *property);

/* Describe a translation in a response, with its text or an excerpt.  The caller owns the map;
 * NULL when out of memory. */
struct catalog_value *catalog_readable_fields(const struct catalog_translation *one,
					      const void *text, size_t len);

#endif
