/* catalog/ledger/log/hidden_row.h - the rows of the table of hidden listings.
 *
 * The first byte of a key gives the kind of row.  Marks are derived from the operator's rules and
 * the charter, so that a lookup needs neither a member's name nor the charter.
 */
#ifndef CATALOG_LEDGER_LOG_HIDDEN_ROW_H
#define CATALOG_LEDGER_LOG_HIDDEN_ROW_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/store/store.h"

enum catalog_hidden_row_kind {
	CATALOG_HIDDEN_ROW_GENERATION = 'g', /* -> u64 */
	CATALOG_HIDDEN_ROW_MARK = 'm', /* log u32, record, council u8 -> reason u8, until u64 */
	CATALOG_HIDDEN_ROW_RULE_COUNT = 'n', /* -> u64 */
	CATALOG_HIDDEN_ROW_PLACE = 'p',      /* log u32, record -> index u64, place u64 */
	CATALOG_HIDDEN_ROW_RULE = 'r',       /* see catalog/ledger/hiding/rule.c */
};

/* The effect of one rule or delisting.  A listing or member has at most one mark of each. */
struct catalog_hidden_mark {
	uint32_t log;
	struct catalog_hash record; /* all zero for a whole member, which therefore sorts first */
	struct catalog_hidden hidden;
};

/* Whether a row is well-formed and of any kind except a rule. */
[[nodiscard]] bool catalog_hidden_row_is_valid(struct catalog_span key, struct catalog_span value);

/* Compare marks in the order of their keys, for qsort(). */
[[nodiscard]] int catalog_hidden_row_compare(const void *a, const void *b);

/* Read the stored mark that has the key of mark.  Returns 0, -ENOENT, -EIO. */
[[nodiscard]] int catalog_hidden_row_get(struct catalog_txn *txn,
					 const struct catalog_hidden_mark *mark,
					 struct catalog_hidden *ret_hidden);

/* Write or delete a mark.  Return 0, -ENOENT (deletion only), -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hidden_row_put(struct catalog_txn *txn,
					 const struct catalog_hidden_mark *mark);
[[nodiscard]] int catalog_hidden_row_delete(struct catalog_txn *txn,
					    const struct catalog_hidden_mark *mark);

/* Call each for the marks of a log or of CATALOG_HIDDEN_ALL_LOGS, in key order, until it returns
 * non-zero, which is then returned.  Returns 0, -ENOMEM, -EIO. */
typedef int (*catalog_hidden_row_visit)(void *arg, const struct catalog_hidden_mark *mark);
[[nodiscard]] int catalog_hidden_row_each(struct catalog_txn *txn, uint32_t log,
					  catalog_hidden_row_visit each, void *arg);

/* Read or write the generation or the rule count; a missing row is 0.  Return 0, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hidden_row_get_number(struct catalog_txn *txn,
						enum catalog_hidden_row_kind kind,
						uint64_t *ret_number);
[[nodiscard]] int catalog_hidden_row_put_number(struct catalog_txn *txn,
						enum catalog_hidden_row_kind kind, uint64_t number);

/* The arrival position that a listing got when it was last hidden or unhidden. */
struct catalog_hidden_place {
	uint64_t index; /* of the entry that was current then */
	uint64_t place;
};

/* Read or write it.  Return 0, -ENOENT (reading only), -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hidden_row_get_place(struct catalog_txn *txn, uint32_t log,
					       const struct catalog_hash *record,
					       struct catalog_hidden_place *ret_place);
[[nodiscard]] int catalog_hidden_row_put_place(struct catalog_txn *txn, uint32_t log,
					       const struct catalog_hash *record,
					       const struct catalog_hidden_place *place);

/* Call each for all of them, like catalog_hidden_row_each(). */
typedef int (*catalog_hidden_row_moved)(void *arg, uint32_t log,
					const struct catalog_hidden_place *place);
[[nodiscard]] int catalog_hidden_row_each_place(struct catalog_txn *txn,
						catalog_hidden_row_moved each, void *arg);

#endif
