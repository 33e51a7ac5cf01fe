/* tools/quality/assess.h - finds the missing or weak metadata of one listing.
 *
 * The indicators are those of data.europa.eu's Metadata Quality Assessment. As there, one file that
 * satisfies an indicator is enough. An indicator that depends on a missing value is not reported:
 * a listing without files has no advice about their size. Pure functions.
 */
#ifndef TOOLS_QUALITY_ASSESS_H
#define TOOLS_QUALITY_ASSESS_H

#include <stdint.h>

#include "catalog/base/value.h"
#include "catalog/vocabulary/licence.h"
#include "tools/quality/english.h"
#include "tools/quality/tables.h"

/* In Latin letters. A Chinese character counts as three, a kana or Hangul syllable as two. */
#define TOOLS_QUALITY_DESCRIPTION_MIN 80

/* Set now_s and dead, and zero the rest. Reuse the context for many listings. */
struct tools_quality_context {
	int64_t now_s;
	bool has_contact;                 /* the member's own, which counts for all its listings */
	bool has_place;                   /* likewise, its default place */
	const struct catalog_value *dead; /* a map by dead URLs or their hashes; may be NULL */
	struct catalog_licence_memory licences;
};

struct tools_quality_assessment {
	uint32_t problems;    /* a bit for each enum tools_quality_indicator */
	unsigned points;      /* the sum of their weights */
	int32_t overdue_days; /* see tools/quality/overdue.h */
	const char *dead_url; /* the first one, borrowed from the listing; or NULL */
	struct tools_quality_english english;
};

struct tools_quality_assessment tools_quality_assess(struct tools_quality_context *context,
						     const struct catalog_value *listing);

/* Decide, also again, about a title with english.needs_majority.  majority may be NULL. */
void tools_quality_assess_title(struct tools_quality_assessment *assessment, const char *title,
				const char *majority);

/* The entry of a URL in the map of dead links, or NULL. */
const struct catalog_value *tools_quality_assess_dead(const struct catalog_value *dead,
						      const char *url);

bool tools_quality_assess_has(const struct tools_quality_assessment *assessment, size_t indicator);

/* The indicator with this name, or -ENOENT. */
int tools_quality_assess_indicator(const char *name);

#endif
