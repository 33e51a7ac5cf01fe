/* tools/command/search/phrase.h - what a property of a listing says, in the words of people.
 *
 * Most properties have one of a few shapes, and each shape has one way to be put into words.
 */
#ifndef TOOLS_COMMAND_SEARCH_PHRASE_H
#define TOOLS_COMMAND_SEARCH_PHRASE_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

enum tools_phrase_shape {
	TOOLS_PHRASE_TEXT,      /* text, number, or list of them: one line each */
	TOOLS_PHRASE_DATE,      /* a moment; of midnight, the day */
	TOOLS_PHRASE_CONCEPTS,  /* URLs: what they stand for, on one line */
	TOOLS_PHRASE_LANGUAGES, /* tags, likewise */
	TOOLS_PHRASE_LICENCE,   /* what the URL stands for, and the URL, which says the rest */
	TOOLS_PHRASE_LANG,      /* map from tag to text */
	TOOLS_PHRASE_RIGHTS,    /* likewise, with the name of a known URL */
	TOOLS_PHRASE_KEYWORDS,  /* map from tag to list of text */
	TOOLS_PHRASE_AGENT,     /* {name, email, url, ...} or a list of them */
	TOOLS_PHRASE_PLACE,
	TOOLS_PHRASE_PERIOD,
	TOOLS_PHRASE_BYTES,
	TOOLS_PHRASE_CHECKSUM,
	TOOLS_PHRASE_POLICY, /* what it says of use; and as it is, which says the rest */
	TOOLS_PHRASE_JSON,   /* as it is */
};

/* Append what value says: of its languages in lang (NULL: any), else in another.  Returns 0,
 * -ENOMEM. */
int tools_phrase_say(struct catalog_buffer *words, const char *lang, enum tools_phrase_shape shape,
		     const struct catalog_value *value);

#endif
