/* catalog/ledger/hiding/rule.h - stores and lists an operator's rules for hiding listings.
 *
 * A rule names its member by name, because a member's index can change when the council has signed
 * two amendments with the same number.
 */
#ifndef CATALOG_LEDGER_HIDING_RULE_H
#define CATALOG_LEDGER_HIDING_RULE_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/model/id.h"
#include "catalog/store/store.h"

#define CATALOG_HIDING_RULES_MAX      10000
#define CATALOG_HIDING_NOTE_BYTES_MAX 1000

struct catalog_hiding_rule {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	char id[CATALOG_ID_BYTES_MAX + 1]; /* "": all listings of the member */
	enum catalog_hidden_reason reason;
	char note[CATALOG_HIDING_NOTE_BYTES_MAX + 1]; /* private to the operator; may be "" */
	int64_t time_s;                               /* when the rule was made */
	int64_t until_s;                              /* when it expires; 0: never */
};

/* Read the rule for exactly this member and id ("" for the whole member).
 * Returns 0, -ENOENT, -EIO. */
[[nodiscard]] int catalog_hiding_rule_get(struct catalog_txn *txn, const char *member,
					  const char *id, struct catalog_hiding_rule *ret_rule);

/* Call each for every rule, ordered by member and id, until it returns non-zero, which is then
 * returned.  With after not NULL, start after that rule's member and id.
 * Returns 0, -ENOMEM, -EIO. */
typedef int (*catalog_hiding_rule_visit)(void *arg, const struct catalog_hiding_rule *rule);
[[nodiscard]] int catalog_hiding_rule_each(struct catalog_txn *txn,
					   const struct catalog_hiding_rule *after,
					   catalog_hiding_rule_visit each, void *arg);

/* The number of rules.  Returns 0, -EIO. */
[[nodiscard]] int catalog_hiding_rule_count(struct catalog_txn *txn, uint64_t *ret_count);

/* The earliest until_s of all rules, or 0 if none expires.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_hiding_rule_next_expiry(struct catalog_txn *txn, int64_t *ret_until_s);

/* Decode a row of the table.  Returns 0, or -EIO if it is not an intact rule. */
[[nodiscard]] int catalog_hiding_rule_decode(struct catalog_span key, struct catalog_span value,
					     struct catalog_hiding_rule *ret_rule);

/* Set the member and id alone, from a row's key.  Returns 0, -EBADMSG. */
[[nodiscard]] int catalog_hiding_rule_decode_key(struct catalog_span key,
						 struct catalog_hiding_rule *ret_rule);

/* Write or delete the row alone; use catalog/ledger/hiding/hiding.h to change a rule.  Return as
 * catalog_hiding_change(). */
[[nodiscard]] int catalog_hiding_rule_put(struct catalog_txn *txn,
					  const struct catalog_hiding_rule *rule);
[[nodiscard]] int catalog_hiding_rule_delete(struct catalog_txn *txn, const char *member,
					     const char *id);

#endif
