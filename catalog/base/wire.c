/* catalog/base/wire.c - counts the values still owed; each owes at least one byte. */
#include "catalog/base/wire.h"

#include <assert.h>
#include <errno.h>

/* What follows one type byte: a length field, then payload and child values. */
struct shape {
	uint8_t length_bytes; /* size of a big-endian length field: 0, 1, 2, 4 */
	uint8_t payload;      /* fixed payload bytes (an ext's type included) */
	uint8_t children;     /* fixed child values */
	uint8_t per_length;   /* children per unit of the length field; 0: bytes */
};

static int shape_of(uint8_t type, struct shape *ret_shape)
{
	static const struct shape shapes[0xe0 - 0xc4] = {
		[0xc4 - 0xc4] = {1, 0, 0, 0},  {2, 0, 0, 0}, {4, 0, 0, 0}, /* bin */
		[0xc7 - 0xc4] = {1, 1, 0, 0},  {2, 1, 0, 0}, {4, 1, 0, 0}, /* ext */
		[0xca - 0xc4] = {0, 4, 0, 0},  {0, 8, 0, 0},               /* float */
		[0xcc - 0xc4] = {0, 1, 0, 0},  {0, 2, 0, 0}, {0, 4, 0, 0}, {0, 8, 0, 0},
		[0xd0 - 0xc4] = {0, 1, 0, 0},  {0, 2, 0, 0}, {0, 4, 0, 0}, {0, 8, 0, 0},
		[0xd4 - 0xc4] = {0, 2, 0, 0},  {0, 3, 0, 0}, {0, 5, 0, 0}, {0, 9, 0, 0},
		[0xd8 - 0xc4] = {0, 17, 0, 0},                             /* fixext */
		[0xd9 - 0xc4] = {1, 0, 0, 0},  {2, 0, 0, 0}, {4, 0, 0, 0}, /* str */
		[0xdc - 0xc4] = {2, 0, 0, 1},  {4, 0, 0, 1},               /* array */
		[0xde - 0xc4] = {2, 0, 0, 2},  {4, 0, 0, 2},               /* map */
	};
	struct shape shape = {0};

	if (type >= 0x80 && type <= 0x8f)
		shape.children = (uint8_t)(2 * (type & 0x0f));
	else if (type >= 0x90 && type <= 0x9f)
		shape.children = type & 0x0f;
	else if (type >= 0xa0 && type <= 0xbf)
		shape.payload = type & 0x1f;
	else if (type == 0xc1)
		return -EBADMSG; /* the one byte MessagePack never uses */
	else if (type >= 0xc4 && type <= 0xdf)
		shape = shapes[type - 0xc4];
	*ret_shape = shape;
	return 0;
}

/* Go over a value; *ret_values is how many it is, with those inside it. */
static int measure(const void *bytes, size_t len, size_t *ret_len, size_t *ret_values)
{
	const uint8_t *pos = bytes;
	uint64_t left = len;
	uint64_t owed = 1; /* values still to come */
	size_t values = 0;

	while (owed > 0) {
		struct shape shape;
		uint64_t length = 0;

		if (owed > left || shape_of(*pos, &shape) != 0)
			return -EBADMSG;
		pos++, left--, owed--, values++;

		if (shape.length_bytes > left)
			return -EBADMSG;
		for (; shape.length_bytes > 0; shape.length_bytes--, left--)
			length = length << 8 | *pos++;

		owed += shape.children + length * shape.per_length;
		length = shape.per_length > 0 ? 0 : length;
		if (shape.payload + length > left)
			return -EBADMSG;
		pos += shape.payload + length;
		left -= shape.payload + length;
	}
	assert(pos + left == (const uint8_t *)bytes + len);
	*ret_len = len - (size_t)left;
	*ret_values = values;
	return 0;
}

int catalog_wire_measure(const void *bytes, size_t len, size_t *ret_len)
{
	size_t values;

	return measure(bytes, len, ret_len, &values);
}

int catalog_wire_check(const void *bytes, size_t len)
{
	size_t values;

	return catalog_wire_count(bytes, len, &values);
}

int catalog_wire_count(const void *bytes, size_t len, size_t *ret_values)
{
	size_t used = 0, values = 0;
	int r = measure(bytes, len, &used, &values);

	if (r != 0 || used != len)
		return -EBADMSG;
	*ret_values = values;
	return 0;
}
