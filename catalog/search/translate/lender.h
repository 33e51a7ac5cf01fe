/* catalog/search/translate/lender.h - shares one open translation table among searches, and reopens
 * it when the file is replaced.
 *
 * Threads  any.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_LENDER_H
#define CATALOG_SEARCH_TRANSLATE_LENDER_H

#include "catalog/search/translate/table.h"

struct catalog_words_lender;

/* Lend the table at path, copied, where none need be yet.  The caller owns *ret_lender.  Returns 0,
 * -ENOMEM. */
int catalog_words_lender_new(const char *path, struct catalog_words_lender **ret_lender);
/* After all that was lent has come back.  NULL is allowed. */
void catalog_words_lender_free(struct catalog_words_lender *lender);

/* Returns 0, -ENOENT if there is no table, -EBADMSG if it is damaged, or what the file system says.
 */
int catalog_words_lender_borrow(struct catalog_words_lender *lender,
				struct catalog_words_table **ret_table);
void catalog_words_lender_give_back(struct catalog_words_lender *lender,
				    struct catalog_words_table *table); /* NULL is allowed */

/* A number that changes when another file takes the table's place; 0 while there is none. */
uint64_t catalog_words_lender_stamp(const struct catalog_words_lender *lender);

#endif
