/* node/source/closed_links.h - withholds a download link until there is a reason to publish it.
 *
 * A seller's table has "EUR 500" and the link that paying customers get.  Publishing that link
 * would give the data away, unless it needs a sign-in.  So the row is published without it, and the
 * question `links:` opens.  A link is *closed* if:
 *
 *   1. its record has a fee or an access level other than public, its own or the default one;
 *   2. a table's row states neither public access nor a known licence, and either it has an unknown
 *      licence, or the table has prices or a column that is not published; or
 *   3. a table's link contains a key (catalog/vocabulary/delivery.h).
 *
 * Under 1 and 2, a landing page counts if it looks like a delivery, or if the role of its column
 * was only guessed.  A sample never counts, nor does an attached file, whose terms the inbox
 * checks. A catalogue from a public portal has no closed links, because they are public already.
 *
 * The answer is in a source's layout, or else in the item:
 *
 *   ""      a closed link stays only if the listing has it already.  Under 1, the listing must be
 *           closed too, so a dataset loses its link when it becomes restricted
 *   "yes"   the links are published
 *   "no"    none is published
 *
 * Invariants
 * - gate_record.c judges every item that is merged, whichever program has sent it.
 * - Omitting a column never publishes a link.
 * - Without an answer, no link is added to a listing by a change of these rules, and none is
 * removed.
 *
 * Pure functions.
 */
#ifndef NODE_SOURCE_CLOSED_LINKS_H
#define NODE_SOURCE_CLOSED_LINKS_H

#include "catalog/base/value.h"

struct catalog_licence_memory;

/* What the items of one input share.  {0} is for whole listings. */
struct node_closed_links {
	const struct catalog_value *settings;  /* borrowed */
	struct catalog_licence_memory *memory; /* a cache; borrowed, and may be NULL */
	bool is_table, is_exempt;
	bool needs_terms; /* the table has prices, or a column that is not published */
};

/* Everything is borrowed. */
struct node_closed_links_item {
	const char *id;
	const struct catalog_value *record;
	const struct catalog_value *listing; /* the published one, or NULL */
	const char *answer;
	bool only_asks; /* only `first` is needed */
};

struct node_closed_links_verdict {
	const char *first;              /* the first closed link, whatever the answer; or NULL */
	const char *first_unanswered;   /* the first that needs an answer to be published */
	bool adds;                      /* one of those is not in the listing at all */
	struct catalog_value *unlinked; /* the record without the withheld links; NULL: none is */
};

/* The answer in a source's settings, which may be NULL. */
const char *node_closed_links_answer(const struct catalog_value *settings);

/* Whether a URL is that of a public server, as far as its host shows that. */
[[nodiscard]] bool node_closed_links_is_public(const char *url);

/* Whether a source's settings, which may be NULL, name a portal on such a server. */
[[nodiscard]] bool node_closed_links_has_portal(const struct catalog_value *settings);

/* settings and memory may be NULL.  is_from_portal: the whole input comes from public servers. */
struct node_closed_links node_closed_links_open(const struct catalog_value *settings,
						bool is_from_portal,
						struct catalog_licence_memory *memory);

/* Judge the links of an item.  The caller owns `unlinked`; the texts belong to the record.  Sets
 * *error when out of memory. */
[[nodiscard]] struct node_closed_links_verdict
node_closed_links_judge(int *error, const struct node_closed_links *input,
			const struct node_closed_links_item *item);

#endif
