/* catalog/base/value_parts.h - the layout of a value, private to value.c, value_read.c and
 * json_read.c. */
#ifndef CATALOG_BASE_VALUE_PARTS_H
#define CATALOG_BASE_VALUE_PARTS_H

#include <stdint.h>
#include <string.h>

#include "catalog/base/value.h"

struct catalog_value_member {
	char *key; /* NULL in a list */
	struct catalog_value *child;
	uint32_t head;   /* the key's first four bytes, as an integer that sorts like the key */
	bool is_lasting; /* the key outlives the map, which must not free it */
	bool is_inside;  /* the child is a scalar within the map's own allocation */
};

/* Return a key's first four bytes as an integer, which decides most comparisons. */
static inline uint32_t catalog_value_parts_head(const char *key)
{
	const uint8_t *at = (const uint8_t *)key;
	uint32_t head = 0;

#pragma GCC unroll 4
	for (size_t i = 0; i < sizeof head; i++) {
		if (at[i] == '\0')
			break;
		head |= (uint32_t)at[i] << 8 * (sizeof head - 1 - i);
	}
	return head;
}

/* Compare a member's key with key, like strcmp(). */
static inline int catalog_value_parts_order(const struct catalog_value_member *member,
					    uint32_t head, const char *key)
{
	if (member->head != head)
		return member->head < head ? -1 : 1;
	if ((head & 0xff) == 0)
		return 0;
	if (member->key[sizeof head] != key[sizeof head]) /* many RDF names start with "dct:" */
		return (uint8_t)member->key[sizeof head] - (uint8_t)key[sizeof head];
	return strcmp(member->key + sizeof head, key + sizeof head);
}

struct catalog_value {
	enum catalog_value_type type;
	uint32_t count; /* members of a list or map, bytes of a string */
	union {
		struct {
			struct catalog_value_member *members;
			uint32_t room;
			uint16_t spare_at, spare_end; /* bytes of text that are free for scalars */
		} c; /* list or map; first, so that {0} empties it */
		bool b;
		int64_t i;
		double d;
	};
	char text[]; /* string: count bytes and a NUL; preallocated map: members, then scalars */
};

/* Round len up to the alignment of a value. */
static inline size_t catalog_value_parts_aligned(size_t len)
{
	const size_t unit = _Alignof(struct catalog_value);

	return (len + unit - 1) / unit * unit;
}

/* Reserve capacity for a total of room members in a list or map.  Returns 0, -ENOMEM. */
int catalog_value_parts_reserve(struct catalog_value *value, uint32_t room);

/* Sort the members of a map.  Returns 0, -EBADMSG for a duplicate key. */
int catalog_value_sort(struct catalog_value *map);

/* Implement catalog_value_decode(); defined in value_read.c. */
int catalog_value_read_owned(struct catalog_span bytes, struct catalog_value **ret_value);

#endif
