#include "catalog/base/unpack.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/unpack_head.h"

struct catalog_unpack catalog_unpack_of(struct catalog_span bytes)
{
	return (struct catalog_unpack){bytes, false};
}

void catalog_unpack_require(struct catalog_unpack *unpack, bool condition)
{
	if (!condition)
		*unpack = (struct catalog_unpack){.is_bad = true};
}

/* The number of the next head, which must have this type and be at most max. */
static uint64_t take_head(struct catalog_unpack *unpack, enum catalog_unpack_type type,
			  uint64_t max)
{
	struct catalog_unpack_head head = catalog_unpack_head(&unpack->rest);

	catalog_unpack_require(unpack, !unpack->is_bad && head.type == type && head.number <= max);
	return unpack->is_bad ? 0 : head.number;
}

static struct catalog_span take_bytes(struct catalog_unpack *unpack, uint64_t len)
{
	struct catalog_span taken = {unpack->rest.bytes, (size_t)len};

	catalog_unpack_require(unpack, !unpack->is_bad && len <= unpack->rest.len);
	if (unpack->is_bad)
		return (struct catalog_span){NULL, 0};
	unpack->rest.bytes += len;
	unpack->rest.len -= taken.len;
	return taken;
}

/* The type of the next value, by its first byte alone: the rest may not have arrived yet. */
static enum catalog_unpack_type peek(const struct catalog_unpack *unpack)
{
	uint8_t bytes[1 + sizeof(uint64_t)] = {0};
	struct catalog_span padded = {bytes, sizeof bytes};

	if (unpack->rest.len == 0)
		return CATALOG_UNPACK_INVALID;
	bytes[0] = unpack->rest.bytes[0];
	return catalog_unpack_head(&padded).type;
}

size_t catalog_unpack_map(struct catalog_unpack *unpack, size_t max)
{
	return (size_t)take_head(unpack, CATALOG_UNPACK_MAP, max);
}

size_t catalog_unpack_array(struct catalog_unpack *unpack, size_t max)
{
	return (size_t)take_head(unpack, CATALOG_UNPACK_ARRAY, max);
}

void catalog_unpack_tuple(struct catalog_unpack *unpack, size_t count)
{
	catalog_unpack_require(unpack, catalog_unpack_array(unpack, count) == count);
}

bool catalog_unpack_is_array(const struct catalog_unpack *unpack)
{
	return peek(unpack) == CATALOG_UNPACK_ARRAY;
}

bool catalog_unpack_nil(struct catalog_unpack *unpack)
{
	if (peek(unpack) != CATALOG_UNPACK_NIL)
		return false;
	(void)take_bytes(unpack, 1); /* the nil */
	return true;
}

uint64_t catalog_unpack_unsigned(struct catalog_unpack *unpack, uint64_t max)
{
	struct catalog_unpack_head head = catalog_unpack_head(&unpack->rest);
	bool is_unsigned = head.type == CATALOG_UNPACK_UNSIGNED ||
			   (head.type == CATALOG_UNPACK_SIGNED && head.number <= INT64_MAX);

	catalog_unpack_require(unpack, !unpack->is_bad && is_unsigned && head.number <= max);
	return unpack->is_bad ? 0 : head.number;
}

uint64_t catalog_unpack_number(struct catalog_unpack *unpack, uint64_t max)
{
	return take_head(unpack, CATALOG_UNPACK_UNSIGNED, max);
}

int64_t catalog_unpack_int(struct catalog_unpack *unpack)
{
	struct catalog_unpack_head head = catalog_unpack_head(&unpack->rest);
	bool fits = head.type == CATALOG_UNPACK_SIGNED ||
		    (head.type == CATALOG_UNPACK_UNSIGNED && head.number <= INT64_MAX);

	catalog_unpack_require(unpack, !unpack->is_bad && fits);
	return unpack->is_bad ? 0 : (int64_t)head.number;
}

struct catalog_span catalog_unpack_str(struct catalog_unpack *unpack)
{
	return take_bytes(unpack, take_head(unpack, CATALOG_UNPACK_STR, UINT32_MAX));
}

struct catalog_span catalog_unpack_bin(struct catalog_unpack *unpack)
{
	return take_bytes(unpack, take_head(unpack, CATALOG_UNPACK_BIN, UINT32_MAX));
}

struct catalog_span catalog_unpack_bin_prefix(struct catalog_unpack *unpack)
{
	uint64_t len = take_head(unpack, CATALOG_UNPACK_BIN, UINT32_MAX);

	return take_bytes(unpack, len < unpack->rest.len ? len : unpack->rest.len);
}

void catalog_unpack_text(struct catalog_unpack *unpack, char *ret_text, size_t room)
{
	struct catalog_span text = catalog_unpack_str(unpack);
	bool fits = text.len > 0 && text.len < room && memchr(text.bytes, '\0', text.len) == NULL;

	assert(room > 0);
	catalog_unpack_require(unpack, fits);
	if (fits)
		memcpy(ret_text, text.bytes, text.len);
	ret_text[fits ? text.len : 0] = '\0';
}

void catalog_unpack_bytes(struct catalog_unpack *unpack, uint8_t *ret_bytes, size_t len)
{
	struct catalog_span bytes = catalog_unpack_bin(unpack);

	catalog_unpack_require(unpack, bytes.len == len);
	if (unpack->is_bad || len == 0)
		memset(ret_bytes, 0, len);
	else
		memcpy(ret_bytes, bytes.bytes, len);
}

/* Skip one value without recursion, by counting the values that are still owed.  Each of them takes
 * at least one byte.  Returns how many values were skipped; 0 if the bytes are invalid. */
static size_t skip(struct catalog_span *bytes)
{
	struct catalog_span rest = *bytes;
	size_t values = 0;

	for (uint64_t owed = 1; owed > 0; owed--, values++) {
		struct catalog_unpack_head head;

		if (owed > rest.len)
			return 0;
		head = catalog_unpack_head(&rest);
		if (head.type >= CATALOG_UNPACK_STR) {
			if (head.number > rest.len)
				return 0;
			rest.bytes += head.number;
			rest.len -= (size_t)head.number;
		} else if (head.type == CATALOG_UNPACK_MAP) {
			owed += 2 * head.number;
		} else if (head.type == CATALOG_UNPACK_ARRAY) {
			owed += head.number;
		} else if (head.type == CATALOG_UNPACK_INVALID) {
			return 0;
		}
	}
	*bytes = rest;
	return values;
}

struct catalog_span catalog_unpack_any(struct catalog_unpack *unpack)
{
	size_t len = 0;

	catalog_unpack_require(unpack, catalog_unpack_measure(unpack->rest, &len) == 0);
	return take_bytes(unpack, len);
}

bool catalog_unpack_done(const struct catalog_unpack *unpack)
{
	return !unpack->is_bad && unpack->rest.len == 0;
}

int catalog_unpack_measure(struct catalog_span bytes, size_t *ret_len)
{
	struct catalog_span rest = bytes;

	if (skip(&rest) == 0)
		return -EBADMSG;
	*ret_len = bytes.len - rest.len;
	return 0;
}

int catalog_unpack_check(struct catalog_span bytes, size_t *ret_values)
{
	size_t values = skip(&bytes);

	if (values == 0 || bytes.len > 0)
		return -EBADMSG;
	if (ret_values != NULL)
		*ret_values = values;
	return 0;
}
