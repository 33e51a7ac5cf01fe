/* tools/quality/english.h - decides whether a listing lacks an English title or description.
 *
 * 港口船期 lacks one, unless it has a signed translation.  "Ventas" is too short for detection, so
 * it lacks one only if its description or its source is evidently Spanish.  "AIS tracks" in a
 * Chinese list has no Chinese letters, and is left alone.  Pure functions.
 */
#ifndef TOOLS_QUALITY_ENGLISH_H
#define TOOLS_QUALITY_ENGLISH_H

#include "catalog/base/value.h"

struct tools_quality_english {
	bool lacks_description; /* the other fields are about the title */
	bool is_missing;
	bool needs_majority;  /* only the source's language can decide; see translate/language.h */
	const char *detected; /* the language of the untagged title, as a static tag; or NULL */
};

struct tools_quality_english tools_quality_english_assess(const struct catalog_value *listing);

/* Whether a title is not English, given the language that is stated or inferred for it, or NULL. */
bool tools_quality_english_is_foreign(const char *title, const char *lang);

#endif
