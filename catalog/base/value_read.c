/* catalog/base/value_read.c - builds values from MessagePack, in one block or on the heap.
 *
 * The bytes are checked first.  That counts the values, so the block is reserved once, and it
 * proves every length and count, so no allocation exceeds a small multiple of the input. */
#include "catalog/base/value_read.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/unpack.h"
#include "catalog/base/unpack_head.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_parts.h"

#define ALIGNED _Alignof(struct catalog_value)

static_assert(sizeof(struct catalog_value) % ALIGNED == 0, "a value may follow a value");
static_assert(sizeof(struct catalog_value_member) % ALIGNED == 0, "and a member");

struct reading {
	struct catalog_span rest;
	uint8_t *next; /* in the block; NULL: each part is allocated on the heap */
};

/* Memory for a part of a value.  NULL when out of memory. */
static inline void *allocate(struct reading *reading, size_t len)
{
	void *place = reading->next;

	if (place == NULL)
		return malloc(len);
	reading->next += catalog_value_parts_aligned(len);
	return place;
}

/* Copy the next len bytes, which must be UTF-8, and a NUL. */
static int take_text(struct reading *reading, size_t len, char *to)
{
	if (catalog_utf8_check((const char *)reading->rest.bytes, len) != 0)
		return -EBADMSG;
	memcpy(to, reading->rest.bytes, len);
	to[len] = '\0';
	reading->rest.bytes += len;
	reading->rest.len -= len;
	return 0;
}

static double double_of(struct catalog_unpack_head head)
{
	uint32_t bits = (uint32_t)head.number;
	double wide;
	float single;

	memcpy(&single, &bits, sizeof single);
	memcpy(&wide, &head.number, sizeof wide);
	return head.type == CATALOG_UNPACK_FLOAT ? (double)single : wide;
}

/* Set a value that is neither a string, a list nor a map. */
static int set_scalar(struct catalog_unpack_head head, struct catalog_value *value)
{
	if (head.type == CATALOG_UNPACK_SIGNED ||
	    (head.type == CATALOG_UNPACK_UNSIGNED && head.number <= INT64_MAX)) {
		value->type = CATALOG_VALUE_INT;
		value->i = (int64_t)head.number;
	} else if (head.type == CATALOG_UNPACK_FLOAT || head.type == CATALOG_UNPACK_DOUBLE) {
		value->type = CATALOG_VALUE_DOUBLE;
		value->d = double_of(head);
		return isfinite(value->d) ? 0 : -EBADMSG;
	} else if (head.type == CATALOG_UNPACK_BOOL) {
		value->type = CATALOG_VALUE_BOOL;
		value->b = head.number != 0;
	} else if (head.type != CATALOG_UNPACK_NIL) {
		return -EBADMSG;
	}
	return 0;
}

static int take_key(struct reading *reading, struct catalog_value_member *member)
{
	struct catalog_unpack_head head = catalog_unpack_head(&reading->rest);
	size_t len = (size_t)head.number;
	int r;

	if (head.type != CATALOG_UNPACK_STR || memchr(reading->rest.bytes, '\0', len) != NULL)
		return -EBADMSG;
	member->key = allocate(reading, len + 1);
	if (member->key == NULL)
		return -ENOMEM;
	r = take_text(reading, len, member->key);
	if (r == 0)
		member->head = catalog_value_parts_head(member->key);
	return r;
}

/* Look up a key in the table of keys to skip.  *next advances through the sorted table, so keys
 * that are out of order may be missed; their values are then read normally. */
static const struct catalog_value_unread *find_unread(const struct catalog_value_unread **next,
						      const char *key)
{
	for (; *next != NULL && (*next)->key != NULL; (*next)++) {
		const char *own = (*next)->key;
		int order = own[0] != key[0] ? (uint8_t)own[0] - (uint8_t)key[0] : strcmp(own, key);

		if (order >= 0)
			return order == 0 ? *next : NULL;
	}
	return NULL;
}

static int take_value(struct reading *reading, unsigned levels,
		      const struct catalog_value_unread *unread, struct catalog_value **ret_value);

static int take_map(struct reading *reading, unsigned levels,
		    const struct catalog_value_unread *unread, struct catalog_value *map)
{
	int r = 0;

	for (uint32_t i = 0; r == 0 && i < map->c.room; i++) {
		struct catalog_value_member *member = &map->c.members[map->count++];
		const struct catalog_value_unread *said;

		*member = (struct catalog_value_member){0};
		r = take_key(reading, member);
		if (r != 0)
			break;
		said = find_unread(&unread, member->key);
		if (said != NULL && said->within == NULL) {
			struct catalog_unpack unpack = catalog_unpack_of(reading->rest);

			assert(reading->next != NULL);     /* so the key is not leaked */
			(void)catalog_unpack_any(&unpack); /* the bytes were checked */
			reading->rest = unpack.rest;
			map->count--;
			continue;
		}
		r = take_value(reading, levels, said != NULL ? said->within : NULL, &member->child);
	}
	return r == 0 ? catalog_value_sort(map) : r;
}

/* Read a value with at most levels of nesting.  After a failure *ret_value is unchanged or a
 * partial value that catalog_value_free() accepts. */
static int take_value(struct reading *reading, unsigned levels,
		      const struct catalog_value_unread *unread, struct catalog_value **ret_value)
{
	struct catalog_unpack_head head = catalog_unpack_head(&reading->rest);
	size_t count = (size_t)head.number, members_len;
	struct catalog_value *value = allocate(
		reading, sizeof *value + (head.type == CATALOG_UNPACK_STR ? count + 1 : 0));
	int r = 0;

	if (value == NULL)
		return -ENOMEM;
	*value = (struct catalog_value){.type = CATALOG_VALUE_NULL};
	*ret_value = value;
	if (head.type == CATALOG_UNPACK_STR) {
		value->type = CATALOG_VALUE_STRING;
		value->count = (uint32_t)count;
		return take_text(reading, count, value->text);
	}
	if (head.type != CATALOG_UNPACK_ARRAY && head.type != CATALOG_UNPACK_MAP)
		return set_scalar(head, value);
	if (levels == 0)
		return -E2BIG;
	value->type = head.type == CATALOG_UNPACK_MAP ? CATALOG_VALUE_MAP : CATALOG_VALUE_LIST;
	if (count == 0)
		return 0;
	if (ckd_mul(&members_len, count, sizeof *value->c.members))
		return -ENOMEM;
	value->c.members = allocate(reading, members_len);
	if (value->c.members == NULL)
		return -ENOMEM;
	value->c.room = (uint32_t)count;
	if (head.type == CATALOG_UNPACK_MAP)
		return take_map(reading, levels - 1, unread, value);
	while (r == 0 && value->count < count) {
		struct catalog_value_member *member = &value->c.members[value->count++];

		*member = (struct catalog_value_member){0};
		r = take_value(reading, levels - 1, unread, &member->child);
	}
	return r;
}

int catalog_value_read_owned(struct catalog_span bytes, struct catalog_value **ret_value)
{
	struct reading reading = {.rest = bytes};
	struct catalog_value *value = NULL;
	int r = catalog_unpack_check(bytes, NULL);

	if (r == 0)
		r = take_value(&reading, CATALOG_VALUE_DEPTH_MAX, NULL, &value);
	if (r == 0)
		*ret_value = value;
	else
		catalog_value_free(value);
	return r;
}

int catalog_value_read(struct catalog_span bytes, unsigned depth_max, struct catalog_buffer *room,
		       const struct catalog_value **ret_value)
{
	return catalog_value_read_part(bytes, depth_max, NULL, room, ret_value);
}

int catalog_value_read_part(struct catalog_span bytes, unsigned depth_max,
			    const struct catalog_value_unread *unread, struct catalog_buffer *room,
			    const struct catalog_value **ret_value)
{
	struct reading reading = {.rest = bytes};
	struct catalog_value *value = NULL;
	size_t values = 0, len;
	int r = catalog_unpack_check(bytes, &values);

	assert(depth_max <= CATALOG_VALUE_DEPTH_MAX);
	if (r != 0)
		return r;
	/* A string needs its bytes, a NUL and alignment padding. */
	len = bytes.len + values * (sizeof *value + sizeof *value->c.members + ALIGNED);
	room->len = 0;
	r = catalog_buffer_reserve(room, len);
	if (r != 0)
		return r;
	reading.next = room->bytes;
	assert(reading.next != NULL);
	r = take_value(&reading, depth_max, unread, &value);
	assert(reading.next <= room->bytes + len);
	if (r == 0)
		*ret_value = value;
	return r;
}
