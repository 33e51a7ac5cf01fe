/* catalog/ledger/log/hidden.h - tells which listings this node hides, and why.
 *
 * A listing is hidden if an operator's rule or a delisting in the charter names it or its member.
 * The id need not have arrived, and all its versions and its withdrawal are hidden alike.  The
 * answers depend only on the transaction's snapshot, never on the clock: a rule applies until
 * catalog_hiding_expire() removes it.  catalog/ledger/hiding/hiding.h changes the rules.
 */
#ifndef CATALOG_LEDGER_LOG_HIDDEN_H
#define CATALOG_LEDGER_LOG_HIDDEN_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/ledger/log/log.h"
#include "catalog/store/store.h"

/* The numbers are stored. */
enum catalog_hidden_reason {
	CATALOG_HIDDEN_PERSONAL_DATA,
	CATALOG_HIDDEN_LEGAL,
	CATALOG_HIDDEN_COPYRIGHT,
	CATALOG_HIDDEN_OTHER,
	CATALOG_HIDDEN_REASON_COUNT
};

/* What readers may be told about a hidden listing.  The operator's note is not part of it. */
struct catalog_hidden {
	enum catalog_hidden_reason reason;
	bool is_delisted;     /* by the council; otherwise by this node's operator */
	bool is_whole_member; /* the rule names the member, not the id */
	int64_t until_s;      /* when the rule expires, in seconds since 1970; 0: never */
};

/* "personal-data", "legal", "copyright" or "other". */
const char *catalog_hidden_reason_name(enum catalog_hidden_reason reason);

/* Parse the name of a reason.  Returns 0, -EINVAL. */
[[nodiscard]] int catalog_hidden_reason_parse(const char *name,
					      enum catalog_hidden_reason *ret_reason);

/* The error of everything that refuses to show a hidden listing.  Needs <errno.h>. */
#define CATALOG_HIDDEN_ERROR (-EKEYREVOKED)

/* Check whether a listing may be shown.  With id NULL, check whether the whole member is hidden.
 * Of several rules, a delisting is reported first, then the rule that lasts longest, then the rule
 * for the id.  ret_hidden may be NULL.  Returns 0 if it may be shown, CATALOG_HIDDEN_ERROR with
 * *ret_hidden if it is hidden, -EIO. */
[[nodiscard]] int catalog_hidden_check(struct catalog_txn *txn, uint32_t log, const char *id,
				       struct catalog_hidden *ret_hidden);

/* The same for a record key from catalog_entry_thing(), or NULL. */
[[nodiscard]] int catalog_hidden_check_record(struct catalog_txn *txn, uint32_t log,
					      const struct catalog_hash *record,
					      struct catalog_hidden *ret_hidden);

/* Whether any rule or delisting applies to a log, or to any log with CATALOG_HIDDEN_ALL_LOGS.
 * This costs one lookup.  Returns 0, -ENOMEM, -EIO. */
#define CATALOG_HIDDEN_ALL_LOGS UINT32_MAX
[[nodiscard]] int catalog_hidden_any(struct catalog_txn *txn, uint32_t log, bool *ret_any);

/* The same, with the result of catalog_hidden_check(), and one of the rules in *ret_hidden. */
[[nodiscard]] int catalog_hidden_check_log(struct catalog_txn *txn, uint32_t log,
					   struct catalog_hidden *ret_hidden);

/* A number that grows with every change of the rules or delistings, for caches and ETags.  It is 0
 * if there never was one.  Returns 0, -EIO. */
[[nodiscard]] int catalog_hidden_generation(struct catalog_txn *txn, uint64_t *ret_generation);

/* The number of current listings that are hidden, each under the reason that
 * catalog_hidden_check() reports. */
struct catalog_hidden_counts {
	uint64_t total;
	uint64_t by_reason[CATALOG_HIDDEN_REASON_COUNT]; /* by the operator or the council */
	uint64_t delisted[CATALOG_HIDDEN_REASON_COUNT];  /* those of them by the council */
};

/* Count in one log or in CATALOG_HIDDEN_ALL_LOGS.  The time is proportional to the number of
 * rules, not of listings.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_hidden_count(struct catalog_txn *txn, uint32_t log,
				       struct catalog_hidden_counts *ret_counts);

/* Call each for every current listing of a log that is hidden, until it returns non-zero, which
 * is then returned and must not be -ENOENT.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_hidden_each(struct catalog_txn *txn, uint32_t log, catalog_log_each each,
				      void *arg);

#endif
