/* catalog/format/written.h - the source's text for a property that could not be converted.
 *
 * A listing without "modified" may have {"original": {"/modified": "2019 (first release)"}}. People
 * are then shown that text in the property's place.  It never replaces a value, which a steward may
 * have corrected, and it applies only to languages, dates and sizes.
 */
#ifndef CATALOG_FORMAT_WRITTEN_H
#define CATALOG_FORMAT_WRITTEN_H

#include "catalog/base/value.h"

#define CATALOG_WRITTEN_BYTES 400 /* a longer text is cut */

/* Whether a path names a language, a date or a size: "/issued", "/distribution/0/byteSize". */
bool catalog_written_applies(const char *path);

/* The text for a path, in room; "" if the listing has a value there, or if the text is only a
 * placeholder or a local path. */
const char *catalog_written_text(const struct catalog_value *listing, const char *path,
				 char room[CATALOG_WRITTEN_BYTES]);

/* The same for a member of the nth item of a list: "temporal", 0, "start". */
const char *catalog_written_member(const struct catalog_value *listing, const char *list, size_t n,
				   const char *member, char room[CATALOG_WRITTEN_BYTES]);

#endif
