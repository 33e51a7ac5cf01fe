/* tools/translate/language.h - infers the language of untagged text, and recognises its letters.
 *
 * "Ventas" is too short for detection.  If most other listings of its source are detected as
 * Spanish, it counts as Spanish too.  That majority also decides whether 人口統計 is Chinese or
 * Japanese.  If no listing of a source can be detected alone, its titles are examined together.
 */
#ifndef TOOLS_TRANSLATE_LANGUAGE_H
#define TOOLS_TRANSLATE_LANGUAGE_H

#include "catalog/base/value.h"

/* The languages that were detected in each source of one member.  NULL is an empty tally. */
struct tools_translate_tally;

/* Count a listing.  Those without a source share the name "".  Returns 0, -ENOMEM. */
int tools_translate_language_count(struct tools_translate_tally **tally, const char *source,
				   const struct catalog_value *listing);
/* The same for an untagged text and its detected language, which is a static tag or NULL. */
int tools_translate_language_count_text(struct tools_translate_tally **tally, const char *source,
					const char *text, const char *tag);
void tools_translate_language_free(struct tools_translate_tally *tally);

/* The language of most of a source's detected texts as a static tag.  NULL if there is none, or if
 * it was detected in under a quarter of all texts: one foreign name says nothing about a list. */
const char *tools_translate_language_majority(const struct tools_translate_tally *tally,
					      const char *source);

/* Whether the language of a property's untagged text depends on the tally. */
bool tools_translate_language_needs_tally(const struct catalog_value *listing,
					  const char *property);

/* The language of a property's untagged text as a static tag, or "" if it is unknown. */
const char *tools_translate_language_infer(const struct tools_translate_tally *tally,
					   const char *source, const struct catalog_value *listing,
					   const char *property);

/* Count the letters of a text that the language lang uses, unless the language except uses them
 * too. except may be NULL.  A language of unknown script uses all letters. */
size_t tools_translate_language_letters(const char *text, const char *lang, const char *except);

#endif
