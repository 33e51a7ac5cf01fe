/* catalog/base/value.c - one allocation for a scalar or a string, two for a list or a map.  A map with
 * room has its members and its scalars behind it, in the same one: an answer has hundreds of them.
 *
 * A map is an array of (key, child) sorted by key: small, quick to search, and its order is that
 * of the encoding.  A hash table would cost more for the dozen keys that a listing has, and would
 * have to be sorted at each encoding.  Keys that arrive in order (as those of our own encoding do)
 * are appended; whoever has many in another order sorts them first, as the decoder does.
 */
#include "catalog/base/value.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/base/value_parts.h"

#define ROOM_MIN 4
#define INSIDE_MAX (32 * 1024)
#define FEW_KEYS 24 /* that are quicker to go through than to halve */

static bool has_children(const struct catalog_value *value)
{
	return value != NULL &&
	       (value->type == CATALOG_VALUE_LIST || value->type == CATALOG_VALUE_MAP);
}

static struct catalog_value *new_value(enum catalog_value_type type, size_t text_room)
{
	struct catalog_value *value = malloc(sizeof *value + text_room);

	if (value == NULL)
		return NULL;
	*value = (struct catalog_value){.type = type};
	return value;
}

struct catalog_value *catalog_value_new_null(void)
{
	return new_value(CATALOG_VALUE_NULL, 0);
}

struct catalog_value *catalog_value_new_bool(bool b)
{
	struct catalog_value *value = new_value(CATALOG_VALUE_BOOL, 0);

	if (value != NULL)
		value->b = b;
	return value;
}

struct catalog_value *catalog_value_new_int(int64_t i)
{
	struct catalog_value *value = new_value(CATALOG_VALUE_INT, 0);

	if (value != NULL)
		value->i = i;
	return value;
}

struct catalog_value *catalog_value_new_double(double d)
{
	struct catalog_value *value;

	if (!isfinite(d))
		return catalog_value_new_null();
	value = new_value(CATALOG_VALUE_DOUBLE, 0);
	if (value != NULL)
		value->d = d;
	return value;
}

struct catalog_value *catalog_value_new_string(const char *text)
{
	return catalog_value_new_string_n(text, strlen(text));
}

static void write_text(struct catalog_value *string, const char *bytes, size_t len)
{
	if (len > 0)
		memcpy(string->text, bytes, len);
	string->text[len] = '\0';
	string->count = (uint32_t)len;
}

struct catalog_value *catalog_value_new_string_n(const char *bytes, size_t len)
{
	struct catalog_value *value;

	if (len >= UINT32_MAX)
		return NULL;
	value = new_value(CATALOG_VALUE_STRING, len + 1);
	if (value != NULL)
		write_text(value, bytes, len);
	return value;
}

struct catalog_value *catalog_value_new_list(void)
{
	return new_value(CATALOG_VALUE_LIST, 0);
}

struct catalog_value *catalog_value_new_map(void)
{
	return new_value(CATALOG_VALUE_MAP, 0);
}

struct catalog_value *catalog_value_new_map_with_room(size_t members, size_t bytes)
{
	size_t front = members * sizeof(struct catalog_value_member);
	struct catalog_value *map;

	assert(members > 0 && front + bytes <= INSIDE_MAX);
	map = new_value(CATALOG_VALUE_MAP, front + bytes);
	if (map == NULL)
		return NULL;
	map->c.members = (void *)map->text;
	map->c.room = (uint32_t)members;
	map->c.spare_at = (uint16_t)front;
	map->c.spare_end = (uint16_t)(front + bytes);
	return map;
}

static bool has_members_inside(const struct catalog_value *value)
{
	return value->c.spare_end > 0 && (const void *)value->c.members == value->text;
}

static void free_child(const struct catalog_value_member *member)
{
	if (!member->is_inside)
		catalog_value_free(member->child);
}

static void free_key(const struct catalog_value_member *member)
{
	if (!member->is_lasting)
		free(member->key);
}

void catalog_value_free(struct catalog_value *value)
{
	uint32_t i;

	if (value == NULL)
		return;
	if (has_children(value)) {
		for (i = 0; i < value->count; i++) {
			free_key(&value->c.members[i]);
			free_child(&value->c.members[i]);
		}
		if (!has_members_inside(value))
			free(value->c.members);
	}
	free(value);
}

int catalog_value_parts_reserve(struct catalog_value *value, uint32_t room)
{
	bool are_inside = has_members_inside(value);
	struct catalog_value_member *members;

	if (room <= value->c.room)
		return 0;
	members = reallocarray(are_inside ? NULL : value->c.members, room, sizeof *members);
	if (members == NULL)
		return -ENOMEM;
	if (are_inside)
		memcpy(members, value->c.members, value->count * sizeof *members);
	value->c.members = members;
	value->c.room = room;
	return 0;
}

static int grow(struct catalog_value *value)
{
	if (value->count < value->c.room)
		return 0;
	if (value->c.room > UINT32_MAX / 2)
		return -ENOMEM;
	return catalog_value_parts_reserve(value,
					   value->c.room == 0 ? ROOM_MIN : value->c.room * 2);
}

static struct catalog_value *clone_children(const struct catalog_value *value)
{
	struct catalog_value *copy = new_value(value->type, 0);
	struct catalog_value *done = NULL;
	uint32_t i;

	if (copy == NULL || catalog_value_parts_reserve(copy, value->count) != 0)
		goto out;
	for (i = 0; i < value->count; i++) {
		const struct catalog_value_member *from = &value->c.members[i];
		struct catalog_value_member *to = &copy->c.members[i];

		*to = (struct catalog_value_member){0};
		copy->count++;
		to->head = from->head;
		to->is_lasting = from->is_lasting;
		if (to->is_lasting)
			to->key = from->key;
		else if (from->key != NULL && (to->key = strdup(from->key)) == NULL)
			goto out;
		to->child = catalog_value_clone(from->child);
		if (to->child == NULL)
			goto out;
	}
	done = copy;
	copy = NULL;
out:
	catalog_value_free(copy);
	return done;
}

struct catalog_value *catalog_value_clone(const struct catalog_value *value)
{
	struct catalog_value *copy;

	assert(value != NULL);
	if (has_children(value))
		return clone_children(value);
	if (value->type == CATALOG_VALUE_STRING)
		return catalog_value_new_string_n(value->text, value->count);
	copy = new_value(value->type, 0);
	if (copy != NULL)
		*copy = *value;
	return copy;
}

enum catalog_value_type catalog_value_type(const struct catalog_value *value)
{
	return value == NULL ? CATALOG_VALUE_NULL : value->type;
}

bool catalog_value_bool(const struct catalog_value *value)
{
	assert(catalog_value_type(value) == CATALOG_VALUE_BOOL);
	return value->b;
}

int64_t catalog_value_int(const struct catalog_value *value)
{
	assert(catalog_value_type(value) == CATALOG_VALUE_INT);
	return value->i;
}

double catalog_value_double(const struct catalog_value *value)
{
	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return (double)value->i;
	assert(catalog_value_type(value) == CATALOG_VALUE_DOUBLE);
	return value->d;
}

const char *catalog_value_text(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_STRING ? value->text : NULL;
}

size_t catalog_value_text_len(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_STRING ? value->count : 0;
}

size_t catalog_value_count(const struct catalog_value *value)
{
	return has_children(value) ? value->count : 0;
}

const struct catalog_value *catalog_value_at(const struct catalog_value *value, size_t i,
					     const char **ret_key)
{
	assert(has_children(value));
	assert(i < value->count);
	if (ret_key != NULL)
		*ret_key = value->c.members[i].key;
	return value->c.members[i].child;
}

const struct catalog_value *catalog_value_first(const struct catalog_value *value)
{
	return catalog_value_count(value) > 0 ? catalog_value_at(value, 0, NULL) : NULL;
}

/* Where key is in map, or where it belongs. */
static bool find(const struct catalog_value *map, const char *key, uint32_t *ret_i)
{
	const struct catalog_value_member *members = map->c.members;
	uint32_t head = catalog_value_parts_head(key), low = 0, high = map->count;

	if (high <= FEW_KEYS) {
		while (low < high && members[low].head < head)
			low++;
		if (low == high || members[low].head != head)
			high = low;
	} else if (catalog_value_parts_order(&members[high - 1], head, key) < 0) {
		low = high; /* in order is the common case of building */
	}
	for (uint32_t mid = low; low < high; mid = low + (high - low) / 2) {
		int c = catalog_value_parts_order(&members[mid], head, key);

		if (c == 0) {
			*ret_i = mid;
			return true;
		}
		if (c < 0)
			low = mid + 1;
		else
			high = mid;
	}
	*ret_i = low;
	return false;
}

const struct catalog_value *catalog_value_get(const struct catalog_value *map, const char *key)
{
	uint32_t i;

	if (catalog_value_type(map) != CATALOG_VALUE_MAP || !find(map, key, &i))
		return NULL;
	return map->c.members[i].child;
}

int catalog_value_append(struct catalog_value *list, struct catalog_value *child)
{
	assert(catalog_value_type(list) == CATALOG_VALUE_LIST);
	if (child == NULL || grow(list) != 0) {
		catalog_value_free(child);
		return -ENOMEM;
	}
	list->c.members[list->count++] = (struct catalog_value_member){.child = child};
	return 0;
}

/* Put member's child under key; member has the child and the flags. */
static int set(struct catalog_value *map, const char *key, struct catalog_value_member member)
{
	struct catalog_value_member *members;
	uint32_t i;

	assert(catalog_value_type(map) == CATALOG_VALUE_MAP);
	if (member.child == NULL)
		return -ENOMEM;
	members = map->c.members;
	if (find(map, key, &i)) {
		free_child(&members[i]);
		members[i].child = member.child;
		members[i].is_inside = member.is_inside;
		return 0;
	}
	member.head = catalog_value_parts_head(key);
	member.key = member.is_lasting ? (char *)(uintptr_t)key : strdup(key);
	if (member.key == NULL || grow(map) != 0) {
		free_key(&member);
		free_child(&member);
		return -ENOMEM;
	}
	members = map->c.members;
	memmove(members + i + 1, members + i, (map->count - i) * sizeof *members);
	members[i] = member;
	map->count++;
	return 0;
}

int catalog_value_set(struct catalog_value *map, const char *key, struct catalog_value *child)
{
	return set(map, key, (struct catalog_value_member){.child = child});
}

int catalog_value_set_lasting(struct catalog_value *map, const char *key,
			      struct catalog_value *child)
{
	return set(map, key, (struct catalog_value_member){.child = child, .is_lasting = true});
}

/* A scalar for a map: in its room, while that lasts.  The child is NULL when out of memory. */
static struct catalog_value_member new_member(struct catalog_value *map,
					      enum catalog_value_type type, size_t text_room)
{
	struct catalog_value_member member = {.is_lasting = true};
	size_t len = catalog_value_parts_aligned(sizeof *map + text_room);

	assert(catalog_value_type(map) == CATALOG_VALUE_MAP);
	member.is_inside = len <= (size_t)(map->c.spare_end - map->c.spare_at);
	if (!member.is_inside) {
		member.child = new_value(type, text_room);
		return member;
	}
	member.child = (void *)(map->text + map->c.spare_at);
	*member.child = (struct catalog_value){.type = type};
	map->c.spare_at = (uint16_t)(map->c.spare_at + len);
	return member;
}

int catalog_value_put_string(struct catalog_value *map, const char *key, const char *bytes,
			     size_t len)
{
	struct catalog_value_member member;

	if (len >= UINT32_MAX)
		return -ENOMEM;
	member = new_member(map, CATALOG_VALUE_STRING, len + 1);
	if (member.child != NULL)
		write_text(member.child, bytes, len);
	return set(map, key, member);
}

int catalog_value_put_int(struct catalog_value *map, const char *key, int64_t i)
{
	struct catalog_value_member member = new_member(map, CATALOG_VALUE_INT, 0);

	if (member.child != NULL)
		member.child->i = i;
	return set(map, key, member);
}

int catalog_value_put_null(struct catalog_value *map, const char *key)
{
	return set(map, key, new_member(map, CATALOG_VALUE_NULL, 0));
}

struct catalog_value *catalog_value_take(struct catalog_value *map, const char *key)
{
	struct catalog_value *child;
	struct catalog_value_member *members;
	uint32_t i;

	if (catalog_value_type(map) != CATALOG_VALUE_MAP || !find(map, key, &i))
		return NULL;
	members = map->c.members;
	child = members[i].is_inside ? catalog_value_clone(members[i].child) : members[i].child;
	if (child == NULL)
		return NULL;
	free_key(&members[i]);
	map->count--;
	memmove(members + i, members + i + 1, (map->count - i) * sizeof *members);
	return child;
}

static bool equal_children(const struct catalog_value *a, const struct catalog_value *b)
{
	uint32_t i;

	for (i = 0; i < a->count; i++) {
		const struct catalog_value_member *of_a = &a->c.members[i];
		const struct catalog_value_member *of_b = &b->c.members[i];

		if (of_a->key != NULL && strcmp(of_a->key, of_b->key) != 0)
			return false;
		if (!catalog_value_equal(of_a->child, of_b->child))
			return false;
	}
	return true;
}

bool catalog_value_equal(const struct catalog_value *a, const struct catalog_value *b)
{
	if (catalog_value_type(a) != catalog_value_type(b))
		return false;
	switch (catalog_value_type(a)) {
	case CATALOG_VALUE_NULL: return true;
	case CATALOG_VALUE_BOOL: return a->b == b->b;
	case CATALOG_VALUE_INT: return a->i == b->i;
	/* Bits: 0.0 and -0.0 have two encodings. */
	case CATALOG_VALUE_DOUBLE: return memcmp(&a->d, &b->d, sizeof a->d) == 0;
	case CATALOG_VALUE_STRING:
		return a->count == b->count && memcmp(a->text, b->text, a->count) == 0;
	case CATALOG_VALUE_LIST:
	case CATALOG_VALUE_MAP: return a->count == b->count && equal_children(a, b);
	}
	return false;
}

static int pack(struct catalog_buffer *buffer, const struct catalog_value *value, int depth)
{
	int r;

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return catalog_pack_nil(buffer);
	case CATALOG_VALUE_BOOL: return catalog_pack_bool(buffer, value->b);
	case CATALOG_VALUE_INT: return catalog_pack_int(buffer, value->i);
	case CATALOG_VALUE_DOUBLE: return catalog_pack_double(buffer, value->d);
	case CATALOG_VALUE_STRING: return catalog_pack_text_n(buffer, value->text, value->count);
	case CATALOG_VALUE_LIST:
	case CATALOG_VALUE_MAP: break;
	}
	if (depth == CATALOG_VALUE_DEPTH_MAX)
		return -E2BIG;
	r = value->type == CATALOG_VALUE_LIST ? catalog_pack_array(buffer, value->count)
					      : catalog_pack_map(buffer, value->count);
	for (uint32_t i = 0; r == 0 && i < value->count; i++) {
		const struct catalog_value_member *member = &value->c.members[i];

		if (member->key != NULL)
			r = catalog_pack_text(buffer, member->key);
		if (r == 0)
			r = pack(buffer, member->child, depth + 1);
	}
	return r;
}

/* How many bytes a text takes: its tag, maybe a length, and itself. */
static size_t measure_text(size_t len)
{
	return 1 + (len < 32 ? 0 : len <= UINT8_MAX ? 1 : len <= UINT16_MAX ? 2 : 4) + len;
}

/* Add how many bytes a value takes to *len; levels are how many lists and maps may be in one
 * another.
 */
static int measure(const struct catalog_value *value, unsigned levels, size_t *len)
{
	uint8_t room[16];
	struct catalog_buffer scalar = {room, 0, sizeof room};
	int r = 0;

	if (catalog_value_type(value) == CATALOG_VALUE_STRING) {
		*len += measure_text(value->count);
		return 0;
	}
	if (!has_children(value)) {
		r = pack(&scalar, value, 0);
		*len += scalar.len;
		return r;
	}
	if (levels == 0)
		return -E2BIG;
	*len += value->count < 16 ? 1 : value->count <= UINT16_MAX ? 3 : 5;
	for (uint32_t i = 0; r == 0 && i < value->count; i++) {
		const struct catalog_value_member *member = &value->c.members[i];

		if (member->key != NULL)
			*len += measure_text(strlen(member->key));
		r = measure(member->child, levels - 1, len);
	}
	return r;
}

int catalog_value_measure(const struct catalog_value *value, unsigned depth_max, size_t *ret_len)
{
	size_t len = 0;
	int r = measure(value, depth_max, &len);

	if (r == 0)
		*ret_len = len;
	return r;
}

int catalog_value_encode(const struct catalog_value *value, struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	int r = pack(buffer, value, 0);

	if (r != 0)
		buffer->len = len;
	return r;
}

static int compare_members(const void *a, const void *b)
{
	const struct catalog_value_member *other = b;

	return catalog_value_parts_order(a, other->head, other->key);
}

int catalog_value_sort(struct catalog_value *map)
{
	struct catalog_value_member *members = map->c.members;
	bool sorted = true;
	uint32_t i;

	for (i = 1; i < map->count && sorted; i++)
		sorted = compare_members(&members[i - 1], &members[i]) < 0;
	if (sorted)
		return 0;
	qsort(members, map->count, sizeof *members, compare_members);
	for (i = 1; i < map->count; i++)
		if (compare_members(&members[i - 1], &members[i]) == 0)
			return -EBADMSG;
	return 0;
}

int catalog_value_decode(struct catalog_span bytes, struct catalog_value **ret_value)
{
	return catalog_value_read_owned(bytes, ret_value);
}
