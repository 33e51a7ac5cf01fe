/* catalog/base/value_parts.h - the layout of a value, private to value.c, value_read.c and
 * json_read.c. */
#ifndef CATALOG_BASE_VALUE_PARTS_H
#define CATALOG_BASE_VALUE_PARTS_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/value.h"

struct catalog_value_member {
	char *key; /* NULL in a list */
	struct catalog_value *child;
	uint32_t head;   /* the key's first four bytes, as a number in the order of keys */
	bool is_lasting; /* the key, which is then not the map's to free */
	bool is_inside;  /* the child: a scalar that lies in the map's own allocation */
};

/* The head of a key: most comparisons need no more of it. */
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

/* As strcmp() of a member's key and another. */
static inline int catalog_value_parts_order(const struct catalog_value_member *member,
					    uint32_t head, const char *key)
{
	if (member->head != head)
		return member->head < head ? -1 : 1;
	return (head & 0xff) == 0 ? 0 : strcmp(member->key + sizeof head, key + sizeof head);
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
	char text[]; /* of a string: count bytes and a NUL; of a map with room: members, then
			scalars */
};

/* How many bytes a part takes where another may follow it. */
static inline size_t catalog_value_parts_aligned(size_t len)
{
	const size_t unit = _Alignof(struct catalog_value);

	return (len + unit - 1) / unit * unit;
}

/* Give a list or map room for so many members in all.  Returns 0, -ENOMEM. */
int catalog_value_parts_reserve(struct catalog_value *value, uint32_t room);

/* Bring the members of a map into order.  Returns 0, -EBADMSG if a key is there twice. */
int catalog_value_sort(struct catalog_value *map);

/* The implementation of catalog_value_decode(), in value_read.c. */
int catalog_value_read_owned(struct catalog_span bytes, struct catalog_value **ret_value);

#endif
