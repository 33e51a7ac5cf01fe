/* catalog/base/value_read.c - the bytes are looked over first, which tells how many values there are: so
 * the room is reserved once, and what a length says is there needs no second look. */
#include "catalog/base/value_read.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_parts.h"
#include "catalog/base/wire.h"

#define ALIGNED _Alignof(struct catalog_value)

_Static_assert(sizeof(struct catalog_value) % ALIGNED == 0, "a value may follow a value");
_Static_assert(sizeof(struct catalog_value_member) % ALIGNED == 0, "and a member");

struct reading {
	const uint8_t *at, *end; /* of the bytes */
	uint8_t *next;           /* of the room */
};

/* The next place in the room, aligned for all that is put there. */
static void *take_room(struct reading *reading, size_t len)
{
	void *place = reading->next;

	reading->next += catalog_value_parts_aligned(len);
	return place;
}

static uint64_t take_number(struct reading *reading, size_t width)
{
	uint64_t number = catalog_number_get(reading->at, width);

	reading->at += width;
	return number;
}

/* Copy a text of the bytes, with a NUL after it. */
static int take_text(struct reading *reading, size_t len, char *to)
{
	if (catalog_utf8_check((const char *)reading->at, len) != 0)
		return -EBADMSG;
	memcpy(to, reading->at, len);
	to[len] = '\0';
	reading->at += len;
	return 0;
}

static int take_int(struct reading *reading, uint8_t tag, int64_t *ret_int)
{
	size_t width = (size_t)1 << tag % 4;
	uint64_t number = take_number(reading, width);

	if (tag < 0xd0 && number > INT64_MAX)
		return -EBADMSG;
	if (tag >= 0xd0 && width < 8 && number >> (8 * width - 1) != 0)
		number |= UINT64_MAX << 8 * width; /* the sign */
	memcpy(ret_int, &number, sizeof number);
	return 0;
}

static int take_double(struct reading *reading, uint8_t tag, double *ret_double)
{
	uint64_t bits = take_number(reading, tag == 0xca ? 4 : 8);
	uint32_t half = (uint32_t)bits;
	float single;

	memcpy(&single, &half, sizeof single);
	memcpy(ret_double, &bits, sizeof bits);
	if (tag == 0xca)
		*ret_double = (double)single;
	return isfinite(*ret_double) ? 0 : -EBADMSG;
}

/* Read the type and, of what has one, the length that a value begins with; a scalar is whole then.
 */
static inline int take_head(struct reading *reading, struct catalog_value *value)
{
	uint8_t tag = *reading->at++;

	*value = (struct catalog_value){.type = CATALOG_VALUE_INT};
	if (tag < 0x80 || tag >= 0xe0) {
		value->i = tag < 0x80 ? tag : (int64_t)tag - 256;
	} else if (tag < 0xc0) {
		value->type = tag < 0x90   ? CATALOG_VALUE_MAP
			      : tag < 0xa0 ? CATALOG_VALUE_LIST
					   : CATALOG_VALUE_STRING;
		value->count = tag & (tag < 0xa0 ? 0x0f : 0x1f);
	} else if (tag >= 0xd9 && tag <= 0xdb) {
		value->type = CATALOG_VALUE_STRING;
		value->count = (uint32_t)take_number(reading, (size_t)1 << (tag - 0xd9));
	} else if (tag >= 0xdc) {
		value->type = tag < 0xde ? CATALOG_VALUE_LIST : CATALOG_VALUE_MAP;
		value->count = (uint32_t)take_number(reading, (size_t)2 << tag % 2);
	} else if (tag >= 0xcc && tag <= 0xd3) {
		return take_int(reading, tag, &value->i);
	} else if (tag == 0xca || tag == 0xcb) {
		value->type = CATALOG_VALUE_DOUBLE;
		return take_double(reading, tag, &value->d);
	} else if (tag == 0xc0) {
		value->type = CATALOG_VALUE_NULL;
	} else if (tag == 0xc2 || tag == 0xc3) {
		value->type = CATALOG_VALUE_BOOL;
		value->b = tag == 0xc3;
	} else {
		return -EBADMSG; /* bin or ext */
	}
	return 0;
}

static int take_key(struct reading *reading, struct catalog_value_member *member)
{
	struct catalog_value head;
	int r = take_head(reading, &head);

	if (r != 0 || head.type != CATALOG_VALUE_STRING ||
	    memchr(reading->at, '\0', head.count) != NULL)
		return -EBADMSG;
	member->key = take_room(reading, (size_t)head.count + 1);
	r = take_text(reading, head.count, member->key);
	if (r == 0)
		member->head = catalog_value_parts_head(member->key);
	return r;
}

/* What is said of a key, if anything.  *next goes on from one key of a map to the next; of keys
 * that are out of order some are missed, and then read. */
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

/* Read the members of a map, which has room for them and says how many they are. */
static int take_map(struct reading *reading, unsigned levels,
		    const struct catalog_value_unread *unread, struct catalog_value *map)
{
	int r = 0;

	map->count = 0;
	for (uint32_t i = 0; r == 0 && i < map->c.room; i++) {
		struct catalog_value_member *member = &map->c.members[map->count];
		const struct catalog_value_unread *said;
		size_t len = 0;

		*member = (struct catalog_value_member){0};
		r = take_key(reading, member);
		if (r != 0)
			break;
		said = find_unread(&unread, member->key);
		if (said != NULL && said->within == NULL) {
			r = catalog_wire_measure(reading->at, (size_t)(reading->end - reading->at),
						 &len);
			reading->at += len;
			continue;
		}
		r = take_value(reading, levels, said != NULL ? said->within : NULL, &member->child);
		map->count++;
	}
	return r == 0 ? catalog_value_sort(map) : r;
}

/* Read a value; the depth is bounded by levels. */
static int take_value(struct reading *reading, unsigned levels,
		      const struct catalog_value_unread *unread, struct catalog_value **ret_value)
{
	struct catalog_value head, *value;
	int r = take_head(reading, &head);

	if (r != 0)
		return r;
	value = take_room(reading,
			  sizeof *value +
				  (head.type == CATALOG_VALUE_STRING ? (size_t)head.count + 1 : 0));
	*value = head;
	*ret_value = value;
	if (head.type == CATALOG_VALUE_STRING)
		return take_text(reading, head.count, value->text);
	if (head.type != CATALOG_VALUE_LIST && head.type != CATALOG_VALUE_MAP)
		return 0;
	if (levels == 0)
		return -E2BIG;
	value->c.room = head.count;
	value->c.members = take_room(reading, head.count * sizeof *value->c.members);
	if (head.type == CATALOG_VALUE_MAP)
		return take_map(reading, levels - 1, unread, value);
	for (uint32_t i = 0; r == 0 && i < head.count; i++) {
		struct catalog_value_member *member = &value->c.members[i];

		*member = (struct catalog_value_member){0};
		r = take_value(reading, levels - 1, unread, &member->child);
	}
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
	struct reading reading = {.at = bytes.bytes};
	struct catalog_value *value = NULL;
	size_t values = 0, len;
	int r = catalog_wire_count(bytes.bytes, bytes.len, &values);

	assert(depth_max <= CATALOG_VALUE_DEPTH_MAX);
	if (r != 0)
		return r;
	/* A text takes its bytes, a NUL, and what aligns what follows. */
	len = bytes.len + values * (sizeof *value + sizeof *value->c.members + ALIGNED);
	room->len = 0;
	r = catalog_buffer_reserve(room, len);
	if (r != 0)
		return r;
	reading.next = room->bytes;
	reading.end = bytes.bytes + bytes.len;
	r = take_value(&reading, depth_max, unread, &value);
	assert(reading.next <= room->bytes + len);
	if (r == 0)
		*ret_value = value;
	return r;
}
