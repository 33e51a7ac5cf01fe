/* catalog/ledger/hiding/rule.c - one row for each rule:
 *
 *   'r', member, NUL, id -> reason u8, time u64, until u64, note
 */
#include "catalog/ledger/hiding/rule.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/ledger/log/hidden_row.h"

#define KEY_BYTES_MAX (1 + CATALOG_MEMBER_NAME_BYTES_MAX + 1 + CATALOG_ID_BYTES_MAX + 1)
#define HEAD_BYTES    (1 + 8 + 8)

/* The key is followed by a NUL.  Returns 0, or -ENOENT if no rule can have such a name. */
static int make_key(const char *member, const char *id, uint8_t bytes[KEY_BYTES_MAX],
		    struct catalog_span *ret_key)
{
	size_t member_len = strlen(member), id_len = strlen(id);

	if (member_len > CATALOG_MEMBER_NAME_BYTES_MAX || id_len > CATALOG_ID_BYTES_MAX)
		return -ENOENT;
	bytes[0] = CATALOG_HIDDEN_ROW_RULE;
	memcpy(bytes + 1, member, member_len + 1);
	memcpy(bytes + 1 + member_len + 1, id, id_len + 1);
	*ret_key = (struct catalog_span){bytes, 1 + member_len + 1 + id_len};
	return 0;
}

static bool copy_text(const uint8_t *from, const uint8_t *end, char *text, size_t size)
{
	size_t len = (size_t)(end - from);

	if (len >= size || memchr(from, '\0', len) != NULL)
		return false;
	memcpy(text, from, len);
	text[len] = '\0';
	return true;
}

int catalog_hiding_rule_decode_key(struct catalog_span key, struct catalog_hiding_rule *ret_rule)
{
	const uint8_t *separator = memchr(key.bytes, '\0', key.len);

	if (separator == NULL || key.bytes[0] != CATALOG_HIDDEN_ROW_RULE ||
	    !copy_text(key.bytes + 1, separator, ret_rule->member, sizeof ret_rule->member) ||
	    !copy_text(separator + 1, key.bytes + key.len, ret_rule->id, sizeof ret_rule->id))
		return -EBADMSG;
	return 0;
}

int catalog_hiding_rule_decode(struct catalog_span key, struct catalog_span value,
			       struct catalog_hiding_rule *ret_rule)
{
	if (catalog_hiding_rule_decode_key(key, ret_rule) != 0 || value.len < HEAD_BYTES ||
	    value.bytes[0] >= CATALOG_HIDDEN_REASON_COUNT ||
	    !copy_text(value.bytes + HEAD_BYTES, value.bytes + value.len, ret_rule->note,
		       sizeof ret_rule->note))
		return -EIO;
	ret_rule->reason = (enum catalog_hidden_reason)value.bytes[0];
	ret_rule->time_s = (int64_t)catalog_number_get(value.bytes + 1, 8);
	ret_rule->until_s = (int64_t)catalog_number_get(value.bytes + 9, 8);
	return 0;
}

int catalog_hiding_rule_get(struct catalog_txn *txn, const char *member, const char *id,
			    struct catalog_hiding_rule *ret_rule)
{
	uint8_t bytes[KEY_BYTES_MAX];
	struct catalog_span key, value;
	int r = make_key(member, id, bytes, &key);

	if (r == 0)
		r = catalog_store_get(txn, CATALOG_TABLE_HIDDEN, key, &value);
	return r != 0 ? r : catalog_hiding_rule_decode(key, value, ret_rule);
}

int catalog_hiding_rule_each(struct catalog_txn *txn, const struct catalog_hiding_rule *after,
			     catalog_hiding_rule_visit each, void *arg)
{
	uint8_t bytes[KEY_BYTES_MAX] = {CATALOG_HIDDEN_ROW_RULE};
	struct catalog_span from = {bytes, 1}, key, value;
	struct catalog_cursor *cursor;
	int stop = 0, r = catalog_store_cursor_open(txn, CATALOG_TABLE_HIDDEN, &cursor);

	if (r != 0)
		return r;
	if (after != NULL && make_key(after->member, after->id, bytes, &from) == 0)
		from.len++; /* with its NUL, it is the smallest key after that rule's */
	for (r = catalog_store_cursor_seek(cursor, from, &key, &value);
	     r == 0 && key.bytes[0] == CATALOG_HIDDEN_ROW_RULE;
	     r = catalog_store_cursor_next(cursor, &key, &value)) {
		struct catalog_hiding_rule rule;

		if ((stop = catalog_hiding_rule_decode(key, value, &rule)) != 0 ||
		    (stop = each(arg, &rule)) != 0)
			break;
	}
	catalog_store_cursor_close(cursor);
	return r == 0 || r == -ENOENT ? stop : r;
}

int catalog_hiding_rule_count(struct catalog_txn *txn, uint64_t *ret_count)
{
	return catalog_hidden_row_get_number(txn, CATALOG_HIDDEN_ROW_RULE_COUNT, ret_count);
}

static int keep_earliest(void *arg, const struct catalog_hiding_rule *rule)
{
	int64_t *earliest_s = arg;

	if (rule->until_s != 0 && (*earliest_s == 0 || rule->until_s < *earliest_s))
		*earliest_s = rule->until_s;
	return 0;
}

int catalog_hiding_rule_next_expiry(struct catalog_txn *txn, int64_t *ret_until_s)
{
	*ret_until_s = 0;
	return catalog_hiding_rule_each(txn, NULL, keep_earliest, ret_until_s);
}

static int count_new_rule(struct catalog_txn *txn)
{
	uint64_t count;
	int r = catalog_hiding_rule_count(txn, &count);

	if (r != 0)
		return r;
	if (count >= CATALOG_HIDING_RULES_MAX)
		return -E2BIG;
	return catalog_hidden_row_put_number(txn, CATALOG_HIDDEN_ROW_RULE_COUNT, count + 1);
}

int catalog_hiding_rule_put(struct catalog_txn *txn, const struct catalog_hiding_rule *rule)
{
	uint8_t bytes[KEY_BYTES_MAX], row[HEAD_BYTES + CATALOG_HIDING_NOTE_BYTES_MAX];
	size_t note_len = strnlen(rule->note, CATALOG_HIDING_NOTE_BYTES_MAX);
	struct catalog_span key, value;
	uint8_t *at;
	int r;

	if (rule->reason >= CATALOG_HIDDEN_REASON_COUNT || rule->until_s < 0 ||
	    (rule->id[0] != '\0' && catalog_id_check(rule->id) != 0) ||
	    make_key(rule->member, rule->id, bytes, &key) != 0)
		return -EINVAL;
	r = catalog_store_get(txn, CATALOG_TABLE_HIDDEN, key, &value);
	if (r == -ENOENT)
		r = count_new_rule(txn);
	if (r != 0)
		return r;
	at = catalog_number_put(row, rule->reason, 1);
	at = catalog_number_put(at, (uint64_t)rule->time_s, 8);
	at = catalog_number_put(at, (uint64_t)rule->until_s, 8);
	memcpy(at, rule->note, note_len);
	return catalog_store_put(txn, CATALOG_TABLE_HIDDEN, key,
				 (struct catalog_span){row, HEAD_BYTES + note_len});
}

int catalog_hiding_rule_delete(struct catalog_txn *txn, const char *member, const char *id)
{
	uint8_t bytes[KEY_BYTES_MAX];
	struct catalog_span key;
	uint64_t count;
	int r;

	if ((r = make_key(member, id, bytes, &key)) != 0 ||
	    (r = catalog_store_del(txn, CATALOG_TABLE_HIDDEN, key)) != 0 ||
	    (r = catalog_hiding_rule_count(txn, &count)) != 0)
		return r;
	return catalog_hidden_row_put_number(txn, CATALOG_HIDDEN_ROW_RULE_COUNT,
					     count > 0 ? count - 1 : 0);
}
