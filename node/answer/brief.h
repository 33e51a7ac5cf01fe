/* node/answer/brief.h - a summary of a dataset for result lists: publisher, terms of use, formats,
 * period and place.
 */
#ifndef NODE_ANSWER_BRIEF_H
#define NODE_ANSWER_BRIEF_H

#include "catalog/base/map.h"
#include "catalog/search/index/derive.h"
#include "catalog/vocabulary/use_wording.h"
#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/search/query/index.h"
#include "catalog/vocabulary/licence.h"

/* The places and years that the index derives for a listing. */
struct node_brief_origin {
	struct catalog_mention_coverage titles;
	struct catalog_index_derive_places places; /* with the member's default */
	const char *member_country, *default_city; /* borrowed from the member and its details */
};

/* key identifies the listing in this snapshot (node_memo_key()).  details may be NULL. */
void node_brief_read_origin(const struct catalog_value *listing, const struct catalog_hash *key,
			    const struct catalog_member *member,
			    const struct catalog_value *details,
			    struct node_brief_origin *ret_origin);

/* Add a listing's publisher, licence, use, formats, issued, temporal and countries, as specified
 * for `search` in node/answer/control.h.  Without an origin, add only use.  memory is a cache
 * shared between listings; NULL omits licence, use and formats. */
void node_brief_add(struct catalog_value **fields, const struct catalog_value *listing,
		    const char *lang, const struct node_brief_origin *origin,
		    struct catalog_licence_memory *memory);

/* Append a period as "1990..2000", "2020-03..", or its words.  Returns 0, -ENOMEM. */
int node_brief_write_period(const struct catalog_value *period, struct catalog_buffer *text);

/* Add the publisher that a web page shows, unless it is the member: publisher, publisher_lang and
 * publisher_value (of the facet; null if it has no name).  The member's details may be NULL. */
void node_brief_add_publisher(struct catalog_value **fields, const struct catalog_value *listing,
			      const char *lang, const struct catalog_member *member,
			      const struct catalog_value *details);

/* The codes of the facet "place" as a new list; NULL when out of memory.  *ret_locality is a city
 * or district, or NULL.  It does not borrow from the listing. */
struct catalog_value *node_brief_place(const struct catalog_value *listing, const char *lang,
				       const struct node_brief_origin *origin,
				       const char **ret_locality);

/* Add what else a row of a web page shows: [regions], [from], [to] (years), [period_estimated]
 * and formats; and [place_name] if it states a place in which no country or region is recognised.
 */
void node_brief_add_row(struct catalog_value **fields, const struct catalog_value *listing,
			const char *lang, const struct node_brief_origin *origin);

/* Whether a file states no format, so that "formats" needs its link and its scan. */
bool node_brief_lacks_format(const struct catalog_value *listing);

/* Add the fields that only web pages show, from struct catalog_hit: [missing], [by_translation],
 * [matched], [undated], [other_members], [series: a key, as in like], [years: [{id, from, to}]].
 * Returns 0, -ENOMEM, -EIO. */
int node_brief_add_match(struct catalog_txn *txn, const struct catalog_hit *hit,
			 struct catalog_value **fields);

/* Build only "use": {value, answer, reason, url|null, because}.  The caller owns it; NULL: out of
 * memory. */
struct catalog_value *node_brief_use(const struct catalog_value *listing);

/* Build "because" for this or another usage question: {why, by|null, terms}, the reason for
 * programs and for translated pages.  Ownership and failure are as above. */
struct catalog_value *node_brief_because(const struct catalog_use_wording *wording);

#endif
