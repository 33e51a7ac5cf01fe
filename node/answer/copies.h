/* node/answer/copies.h - finds the same dataset at other members.
 *
 * Two listings of different members are copies if they share an address (a DOI, landing page or
 * file URL) that no other listing of either member has.  A portal's home page, which many of its
 * listings give, therefore links nothing.  Withdrawn and hidden listings do not count.
 *
 * Any member can claim any address.  A copy is only a link, and never replaces a listing.
 *
 * Threads  any, several at once.
 */
#ifndef NODE_ANSWER_COPIES_H
#define NODE_ANSWER_COPIES_H

#include <stdint.h>

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

#define NODE_COPIES_MAX           20 /* of one listing */
#define NODE_COPIES_HIT_FILES_MAX 8  /* distributions of a search hit that are looked up */

/* List the copies of the listing in an entry of a member's log: [{member, member_title, id, title,
 * title_lang}].  lang is the preferred language of titles, or "".  The caller owns *ret_copies.
 * Returns 0, -EPROTONOSUPPORT (the index is of another version), -ENOMEM, -EIO. */
int node_copies_find(struct catalog_store *store, const struct catalog_charter *charter,
		     const char *member, uint64_t entry, const char *lang,
		     struct catalog_value **ret_copies);

/* Whether other listings in a log have the landing page of this one.  False if the index cannot
 * tell. */
bool node_copies_shares_page(struct catalog_txn *txn, const struct catalog_charter *charter,
			     uint32_t log, const struct catalog_value *listing);

/* Finds the copies of several search hits, for one caller at a time.  Free it before the
 * transaction ends.  Returns the same. */
struct node_copies;
int node_copies_new(struct catalog_txn *txn, const struct catalog_charter *charter,
		    const char *lang, struct node_copies **ret_finder);
void node_copies_free(struct node_copies *finder);

/* List the copies of a hit, whose identifiers and URLs must have been decoded.  *ret_copies is NULL
 * if there are none.  Returns 0, -ENOMEM, -EIO. */
int node_copies_of(struct node_copies *finder, uint32_t log, uint64_t index,
		   const struct catalog_value *listing, struct catalog_value **ret_copies);

#endif
