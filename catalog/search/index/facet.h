/* catalog/search/index/facet.h - what listings are filtered and counted by, besides their words: values of
 * facets, as terms of the index, and numbers.
 *
 * A value is folded (catalog/index_text) and at most CATALOG_INDEX_FACET_BYTES_MAX long, and has a
 * number in the store that it keeps for ever, so that what is kept of a document need not change
 * when segments are merged.
 */
#ifndef CATALOG_SEARCH_INDEX_FACET_H
#define CATALOG_SEARCH_INDEX_FACET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/model/name.h"
#include "catalog/search/index/facets.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/store/store.h"
#include "catalog/base/value.h"

#define CATALOG_INDEX_FACET_BYTES_MAX  400
#define CATALOG_INDEX_FACET_TRIGRAM_BYTES ((size_t)16)
#define CATALOG_INDEX_FACET_VALUES_MAX 255 /* of one facet of a listing */

/* Those of the table (catalog/search/index/facets.h), and three without a name.  The numbers are bytes on
 * disk. */
enum catalog_index_facet {
#define NUMBER(number, id, ...) CATALOG_INDEX_FACET_##id = (number),
	CATALOG_INDEX_FACETS(NUMBER)
#undef NUMBER
		CATALOG_INDEX_FACET_POLICY = 11, /* the line of catalog/vocabulary/use */
	CATALOG_INDEX_FACET_THEME_URL = 12,      /* only filtered by, never counted */
	CATALOG_INDEX_FACET_TAG = 17,            /* catalog_name_tag(), not folded */
	CATALOG_INDEX_FACET_COUNTED = CATALOG_INDEX_FACETS_COUNT + 3,
	CATALOG_INDEX_FACET_COUNT = CATALOG_INDEX_FACET_COUNTED
};
#define BIT(number, ...) | UINT64_C(1) << (number)
_Static_assert((UINT64_C(1) << CATALOG_INDEX_FACET_POLICY | UINT64_C(1) << CATALOG_INDEX_FACET_TAG |
		UINT64_C(1) << CATALOG_INDEX_FACET_THEME_URL CATALOG_INDEX_FACETS(BIT)) ==
		       (UINT64_C(1) << CATALOG_INDEX_FACET_COUNTED) - 1,
	       "each number below COUNTED is of one facet");
#undef BIT

/* "member", "sector", ...; NULL for one that people do not name. */
const char *catalog_index_facet_name(enum catalog_index_facet facet);
/* All values of a facet that has few, with spaces between them; NULL: it may have any. */
const char *catalog_index_facet_choices(enum catalog_index_facet facet);
/* Whether a text, in any case, is one of those. */
bool catalog_index_facet_may_have(enum catalog_index_facet facet, const char *text, size_t len);
/* The facet of that name; CATALOG_INDEX_FACET_COUNT if there is none. */
enum catalog_index_facet catalog_index_facet_of(const char *name, size_t len);

/* Sort keys of a listing (catalog/search/index/keys.h). */
struct catalog_index_keys {
	uint64_t place; /* of its arrival (catalog/ledger/log/arrival.h) */
	uint64_t title; /* catalog_index_keys_title() */
	uint32_t uuid;  /* the first four bytes */
	bool is_first;  /* it had no earlier place */
};

/* Numbers of a listing, each with a value for "none". */
#define CATALOG_INDEX_FACET_NO_DAY INT32_MIN
struct catalog_index_numbers {
	uint32_t modified;  /* seconds since 1970; 0: not said, or before */
	int32_t issued;     /* days since 1970-01-01 */
	int32_t start, end; /* days of the time that the data is about, first and last */
	float bbox[4];      /* west, south, east, north; west is NAN if there is none */
	uint32_t title;     /* catalog/search/index/verbatim; 0: none */
	uint32_t series;    /* like title, of its series (catalog/search/index/series.h); 0: none */
	uint32_t years;     /* of a series' title: the last << 16 | the first; 0: none */
	uint32_t languages; /* of its texts, a set (catalog/search/text/text); 0: not known */
	struct catalog_index_keys keys;
	char slug[CATALOG_NAME_SLUG_BYTES];
	uint8_t trigrams[2][CATALOG_INDEX_FACET_TRIGRAM_BYTES]; /* catalog/search/index/trigrams.h */
};

/* Days since 1970-01-01 of an ISO 8601 date, the first or the last that a shorter one (2020,
 * 2020-03) covers; CATALOG_INDEX_FACET_NO_DAY if it is none. */
enum catalog_index_end { CATALOG_INDEX_FIRST, CATALOG_INDEX_LAST };
int32_t catalog_index_facet_day(const char *date, enum catalog_index_end end);

/* Read the numbers of a listing that was signed at signed_s (seconds since 1970).  It was not
 * modified later than that: one typing error would else be the newest of all for years. */
void catalog_index_facet_numbers(const struct catalog_value *listing, int64_t signed_s,
				 struct catalog_index_numbers *ret_numbers);

/* Call each for the values that a listing has of facets, as they stand (not folded, perhaps more
 * than once), until it returns non-zero, which is then returned.  The memories are those of who asks
 * for those of many listings. */
typedef int (*catalog_index_facet_each)(void *arg, enum catalog_index_facet facet, const char *text,
					size_t len);
int catalog_index_facet_values(const struct catalog_value *listing,
			       struct catalog_licence_memory *memory,
			       struct catalog_theme_memory *themes, catalog_index_facet_each each,
			       void *arg);

/* Access rights as a value: the last part of a URL, and one way to write what Europe and the United
 * States write differently. */
struct catalog_span catalog_index_facet_access(const char *text, size_t len);

/* What a listing of an industry (catalog/vocabulary/theme) has among its CATALOG_INDEX_FACET_THEME_URL, where
 * themes are also as they stand. */
#define CATALOG_INDEX_FACET_INDUSTRY_BYTES 40
void catalog_index_facet_industry(const char *name,
				  char ret_value[CATALOG_INDEX_FACET_INDUSTRY_BYTES]);

/* Where the DOI in text[0..len) begins, which may be in a URL or after "doi:"; NULL: it names none.
 */
const char *catalog_index_facet_doi(const char *text, size_t len);

/* Call each for every DOI that names the listing.  As catalog_index_facet_values(). */
int catalog_index_facet_dois(const struct catalog_value *listing, catalog_index_facet_each each,
			     void *arg);

/* A theme without the final count that some portals add, as in "Safety (12)".  The result is empty
 * for a number or a placeholder. */
struct catalog_span catalog_index_facet_bare_theme(struct catalog_span theme);

#endif
