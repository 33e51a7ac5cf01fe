#include "catalog/ledger/publish/prefix.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/number.h"

#define KEY "prefixes"

struct key {
	uint8_t bytes[sizeof KEY - 1 + 4];
};

static struct catalog_span key_of(uint32_t log, struct key *key)
{
	memcpy(key->bytes, KEY, sizeof KEY - 1);
	(void)catalog_number_put(key->bytes + sizeof KEY - 1, log, 4); /* the place after them */
	return (struct catalog_span){key->bytes, sizeof key->bytes};
}

int catalog_prefix_load(struct catalog_txn *txn, uint32_t log, struct catalog_value **ret_prefixes)
{
	struct catalog_span bytes;
	struct key key;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, key_of(log, &key), &bytes);

	if (r == -ENOENT) {
		*ret_prefixes = catalog_value_new_list();
		return *ret_prefixes == NULL ? -ENOMEM : 0;
	}
	if (r == 0)
		r = catalog_value_decode(bytes, ret_prefixes);
	return r == 0 || r == -ENOMEM ? r : -EIO;
}

/* Write the log's prefixes without this one, or with it. */
static int write(struct catalog_txn *txn, uint32_t log, const char *prefix, bool with)
{
	struct catalog_value *old = NULL, *list = catalog_value_new_list();
	struct catalog_buffer bytes = {0};
	struct key key;
	int r = list == NULL ? -ENOMEM : catalog_prefix_load(txn, log, &old);

	for (size_t i = 0; r == 0 && i < catalog_value_count(old); i++) {
		const struct catalog_value *one = catalog_value_at(old, i, NULL);

		if (catalog_value_text(one) != NULL && strcmp(catalog_value_text(one), prefix) != 0)
			r = catalog_value_append(list, catalog_value_clone(one));
	}
	if (r == 0 && with && catalog_value_count(list) == CATALOG_PREFIX_COUNT_MAX)
		r = -E2BIG;
	if (r == 0 && with)
		r = catalog_value_append(list, catalog_value_new_string(prefix));
	if (r == 0 && catalog_value_count(list) != catalog_value_count(old)) {
		r = catalog_value_encode(list, &bytes);
		if (r == 0)
			r = catalog_store_put(txn, CATALOG_TABLE_META, key_of(log, &key),
					      catalog_buffer_span(&bytes));
	}
	catalog_buffer_close(&bytes);
	catalog_value_free(list);
	catalog_value_free(old);
	return r;
}

int catalog_prefix_note(struct catalog_txn *txn, uint32_t log, const char *prefix)
{
	assert(prefix[0] != '\0');
	assert(strlen(prefix) <= CATALOG_PREFIX_BYTES_MAX);
	return write(txn, log, prefix, true);
}

int catalog_prefix_forget(struct catalog_txn *txn, uint32_t log, const char *prefix)
{
	return write(txn, log, prefix, false);
}

const char *catalog_prefix_apply(const char *prefix, const char *id,
				 char room[CATALOG_ID_BYTES_MAX + 1])
{
	char text[CATALOG_PREFIX_BYTES_MAX + CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (prefix[0] == '\0')
		return id;
	(void)snprintf(text, sizeof text, "%s%s", prefix, id); /* both fit */
	r = catalog_id_make(text, room);
	assert(r == 0); /* it is not empty */
	return room;
}

bool catalog_prefix_owns(const struct catalog_value *prefixes, const char *prefix, const char *id)
{
	size_t len = strlen(prefix);

	if (strncmp(id, prefix, len) != 0)
		return false;
	for (size_t i = 0; i < catalog_value_count(prefixes); i++) {
		const char *other = catalog_value_text(catalog_value_at(prefixes, i, NULL));

		if (other != NULL && strlen(other) > len && strncmp(id, other, strlen(other)) == 0)
			return false;
	}
	return true;
}
