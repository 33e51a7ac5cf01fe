/* catalog/ledger/hiding/integrity.c - audits and repairs the table of hidden listings. */
#include "catalog/ledger/hiding/integrity.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/hiding/hiding.h"
#include "catalog/ledger/log/hidden_row.h"

struct scan {
	uint8_t key[CATALOG_STORE_KEY_BYTES_MAX]; /* of the last damaged row */
	size_t key_len;
	bool has_rows;
	uint64_t rule_count; /* of intact rules before it */
};

/* Go to the next damaged row.  Returns 0, -ENOENT if there is none, -ENOMEM, -EIO. */
static int find_damaged(struct catalog_txn *txn, struct scan *scan)
{
	struct catalog_span key = {scan->key, scan->key_len}, value;
	struct catalog_hiding_rule rule;
	struct catalog_cursor *cursor;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_HIDDEN, &cursor);

	if (r != 0)
		return r;
	for (r = catalog_store_cursor_seek(cursor, key, &key, &value); r == 0;
	     r = catalog_store_cursor_next(cursor, &key, &value)) {
		scan->has_rows = true;
		if (catalog_hiding_rule_decode(key, value, &rule) == 0)
			scan->rule_count++;
		else if (!catalog_hidden_row_is_valid(key, value))
			break;
	}
	if (r == 0 && key.len > sizeof scan->key)
		r = -EIO;
	if (r == 0) {
		memcpy(scan->key, key.bytes, key.len);
		scan->key_len = key.len;
	}
	catalog_store_cursor_close(cursor);
	return r;
}

int catalog_hiding_integrity_check(struct catalog_txn *txn, const struct catalog_charter *charter,
				   const char **ret_problem)
{
	struct scan scan = {.key_len = 0};
	uint64_t count, generation;
	int r = find_damaged(txn, &scan);

	*ret_problem = r == 0 ? "a record about hidden listings cannot be read" : NULL;
	if (r != -ENOENT)
		return r;
	r = catalog_hiding_rule_count(txn, &count);
	if (r == 0)
		r = catalog_hidden_generation(txn, &generation);
	if (r == 0 && (count != scan.rule_count || (scan.has_rows && generation == 0)))
		r = -ESTALE;
	if (r == 0 && charter != NULL)
		r = catalog_hiding_check_rules(txn, charter);
	if (r != -ESTALE)
		return r;
	*ret_problem = "the hidden listings do not match the operator's rules";
	return 0;
}

/* Replace a damaged rule, or delete any other damaged row. */
static int repair_row(struct catalog_txn *txn, struct catalog_span key)
{
	struct catalog_hiding_rule rule = {.reason = CATALOG_HIDDEN_OTHER,
					   .note = "Restored by fedcat audit --repair."};
	int r = catalog_hiding_rule_decode_key(key, &rule);

	if (r == 0)
		r = catalog_hiding_rule_put(txn, &rule);
	if (r == -EBADMSG || r == -EINVAL)
		r = catalog_store_del(txn, CATALOG_TABLE_HIDDEN, key);
	return r;
}

int catalog_hiding_integrity_repair(struct catalog_txn *txn, const struct catalog_charter *charter)
{
	struct scan scan = {.key_len = 0};
	uint64_t generation;
	int r;

	while ((r = find_damaged(txn, &scan)) == 0) {
		r = repair_row(txn, (struct catalog_span){scan.key, scan.key_len});
		if (r != 0)
			return r;
	}
	if (r == -ENOENT)
		r = catalog_hidden_row_put_number(txn, CATALOG_HIDDEN_ROW_RULE_COUNT,
						  scan.rule_count);
	if (r == 0)
		r = catalog_hidden_generation(txn, &generation);
	if (r == 0) /* readers take 0 to mean that nothing was ever hidden */
		r = catalog_hidden_row_put_number(txn, CATALOG_HIDDEN_ROW_GENERATION,
						  generation + 1);
	return r != 0 ? r : catalog_hiding_reconcile(txn, charter);
}
