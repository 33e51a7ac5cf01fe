/* node/answer/brief.h - a summary of a dataset for result lists: publisher, terms of use, formats,
 * period and place.
 */
#ifndef NODE_ANSWER_BRIEF_H
#define NODE_ANSWER_BRIEF_H

#include "catalog/base/map.h"
#include "catalog/vocabulary/use_wording.h"
#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/search/query/index.h"
#include "catalog/vocabulary/licence.h"

/* Add a listing's publisher, licence, use, formats, issued, temporal and countries, as specified
 * for `search` in node/answer/control.h.  member_country is the default for a listing without a
 * place, unless the member's details (may be NULL) have a default place; NULL adds only use.
 * memory is a cache shared between listings; NULL omits licence, use and formats. */
void node_brief_add(struct catalog_value **fields, const struct catalog_value *listing,
		    const char *lang, const char *member_country,
		    const struct catalog_value *details, struct catalog_licence_memory *memory);

/* Add the publisher that a web page shows, unless it is the member: publisher, publisher_lang and
 * publisher_value (of the facet; null if it has no name).  The member's details may be NULL. */
void node_brief_add_publisher(struct catalog_value **fields, const struct catalog_value *listing,
			      const char *lang, const struct catalog_member *member,
			      const struct catalog_value *details);

/* Add the coverage that a row of a web page shows: [places: the codes of the facet, as in "KEUG"],
 * [locality: a city or district], [from], [to] (years).  The member's details may be NULL.
 * key identifies the listing in this snapshot (node_memo_key()). */
void node_brief_add_origin(struct catalog_value **fields, const struct catalog_value *listing,
			   const struct catalog_hash *key, const char *lang,
			   const struct catalog_member *member,
			   const struct catalog_value *details);

/* Add the fields that only web pages show, from struct catalog_hit: [missing], [by_translation],
 * [matched], [other_members], [series: a key, as in like], [years: [{id, from, to}]].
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
