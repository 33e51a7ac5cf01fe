/* node/source/closed_links.h - withholds the download links of data that is not open.
 *
 * A seller's table has "EUR 500" and the link that paying customers get.  Publishing that link
 * would give the data away, unless it needs a sign-in.  So the row is published without it, and the
 * source asks `links:` once.  The layout's `links` has the answer:
 *
 *   absent   a link stays only if the listing is closed and has it already, as after an upgrade
 *   "yes"    the links need a sign-in, and are published
 *   "no"     none is published
 *
 * A row is closed if it has a fee or an access level other than public, its own or the default one.
 * If the table's only price is in an omitted column, so is each row without a licence or access.
 * A landing page counts if it looks like a delivery (catalog/vocabulary/delivery.h), or if the role
 * of its column was only guessed.  Samples and the records of portals are not affected.
 *
 * The editor asks the same about a listing that a person has edited, once for each draft.
 *
 * Pure functions.
 */
#ifndef NODE_SOURCE_CLOSED_LINKS_H
#define NODE_SOURCE_CLOSED_LINKS_H

#include "catalog/base/value.h"

/* "yes", "no", or "" without an answer. */
const char *node_closed_links_answer(const struct catalog_value *settings);

/* The first link of a source's record to which the answer applies, or NULL. */
const char *node_closed_links_first(const struct catalog_value *settings,
				    const struct catalog_value *record);

/* A copy of the record without the links that must not be published, which the caller owns; NULL if
 * it has none.  listing is the published one, or NULL. */
struct catalog_value *node_closed_links_withhold(int *error, const struct catalog_value *settings,
						 const struct catalog_value *record,
						 const struct catalog_value *listing);

/* The same two for an edited version of the listing with this id.  The links that the published
 * listing has with closed terms do not count, nor do the sample and attached files. */
const char *node_closed_links_first_edited(int *error, const char *id,
					   const struct catalog_value *edited,
					   const struct catalog_value *listing);
struct catalog_value *node_closed_links_withhold_edited(int *error, const char *id,
							const struct catalog_value *edited,
							const struct catalog_value *listing);

#endif
