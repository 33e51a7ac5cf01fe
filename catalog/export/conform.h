/* catalog/export/conform.h - adjusts or removes the members of a JSON object that a schema would
 * reject.
 */
#ifndef CATALOG_EXPORT_CONFORM_H
#define CATALOG_EXPORT_CONFORM_H

#include <stddef.h>

#include "catalog/base/value.h"

enum catalog_export_conform_kind {
	CATALOG_EXPORT_CONFORM_TEXT,
	CATALOG_EXPORT_CONFORM_SHORT_TEXT, /* at most 255 characters: cut */
	CATALOG_EXPORT_CONFORM_LONG_TEXT,  /* at most 10,000 characters: cut */
	CATALOG_EXPORT_CONFORM_TEXTS,      /* a list of up to 1,000 different texts, cut likewise to
					      1,000 characters; a single one becomes a list */
	CATALOG_EXPORT_CONFORM_URL,
	CATALOG_EXPORT_CONFORM_URLS,
	CATALOG_EXPORT_CONFORM_DATE,
	CATALOG_EXPORT_CONFORM_MOMENT, /* a date, or a time in its zone (RFC 3339); else its day */
	CATALOG_EXPORT_CONFORM_TIME,   /* a date, or how often: "R/P1W" */
	CATALOG_EXPORT_CONFORM_MEDIA_TYPE, /* without parameters */
	CATALOG_EXPORT_CONFORM_TRUTH,
	CATALOG_EXPORT_CONFORM_CODES,      /* of US agencies: "015:11" */
	CATALOG_EXPORT_CONFORM_SHORT_TAGS, /* languages of two letters, without region */
	CATALOG_EXPORT_CONFORM_NEVER,      /* has another meaning in the format */
};

struct catalog_export_conform_row {
	const char *name;
	enum catalog_export_conform_kind kind;
};

/* Change map.  Returns 0, -ENOMEM. */
int catalog_export_conform_members(struct catalog_value *map,
				   const struct catalog_export_conform_row *rows, size_t count);

/* Copy UTF-8 text.  If it exceeds either limit, the copy is cut between characters and ends in an
 * ellipsis, within the limits.  The caller owns the result; NULL when out of memory. */
struct catalog_value *catalog_export_conform_cut(const char *text, size_t characters_max,
						 size_t bytes_max);

#endif
