/* catalog/search/index/lender.h - lends out what makes words of text, which is dear to make and better
 * with every use: a word that was stemmed for one batch is still known in the next.
 *
 * Threads  a lender is for all.
 */
#ifndef CATALOG_SEARCH_INDEX_LENDER_H
#define CATALOG_SEARCH_INDEX_LENDER_H

#include <stddef.h>

struct catalog_index_lender;
struct catalog_index_lexicon;
struct catalog_index_text;
struct catalog_store;

/* The lender of a store, borrowed until that is closed.  NULL if there is no memory for it, from
 * whom nothing can be borrowed. */
struct catalog_index_lender *catalog_index_lender_of(struct catalog_store *store);
int catalog_index_lender_borrow(struct catalog_index_lender *lender,
				struct catalog_index_text **ret_text); /* 0, -ENOMEM */
/* Free what is kept for the next borrower: a MB each.  The lender may be NULL. */
void catalog_index_lender_rest(struct catalog_index_lender *lender);
/* What it makes words with (catalog/index_origin), borrowed as the lender is; NULL if that is. */
const char *catalog_index_lender_origin(const struct catalog_index_lender *lender);
/* The words of the store's index, borrowed likewise. */
struct catalog_index_lexicon *catalog_index_lender_lexicon(struct catalog_index_lender *lender);
/* Memory of one length that each search needs, and that is dear to get and give back: left as the
 * one before has left it.  NULL if there is none. */
void *catalog_index_lender_take_room(struct catalog_index_lender *lender, size_t len);
void catalog_index_lender_leave_room(struct catalog_index_lender *lender, void *room);
void catalog_index_lender_give_back(struct catalog_index_lender *lender,
				    struct catalog_index_text *text); /* NULL is allowed */

#endif
