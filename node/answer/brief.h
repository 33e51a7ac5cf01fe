/* node/answer/brief.h - a summary of a dataset for result lists: publisher, terms of use, formats,
 * period and place.
 */
#ifndef NODE_ANSWER_BRIEF_H
#define NODE_ANSWER_BRIEF_H

#include "catalog/base/map.h"
#include "catalog/vocabulary/use_wording.h"
#include "catalog/base/value.h"
#include "catalog/vocabulary/licence.h"

/* Add publisher, licence, use, formats, issued, temporal and countries of a listing, as
 * node/answer/control.h has them under `search`; member_country stands in for a listing without one
 * of its own, and the memory goes from one listing to the next. */
void node_brief_add(struct catalog_value **fields, const struct catalog_value *listing,
		    const char *lang, const char *member_country,
		    struct catalog_licence_memory *memory);

/* "use" alone: {value, answer, reason, url|null, because}.  The caller owns it; NULL: out of
 * memory. */
struct catalog_value *node_brief_use(const struct catalog_value *listing);

/* "because" of it, or of another question about use: the reason for programs, and for pages in
 * other languages than English: {why, by|null, terms}.  Likewise. */
struct catalog_value *node_brief_because(const struct catalog_use_wording *wording);

#endif
