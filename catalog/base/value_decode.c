/* catalog/base/value_decode.c - values from msgpack, each part in an allocation of its own. */
#include "catalog/base/value.h"

#include <errno.h>
#include <math.h>
#include <string.h>

#include <msgpack.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_parts.h"
#include "catalog/base/wire.h"

static int from_object(const msgpack_object *o, int depth, struct catalog_value **ret_value);

static int list_from_object(const msgpack_object_array *array, int depth,
			    struct catalog_value **ret_value)
{
	struct catalog_value *list = catalog_value_new_list();
	struct catalog_value *child;
	uint32_t i;
	int r = -ENOMEM;

	if (list == NULL || catalog_value_parts_reserve(list, array->size) != 0)
		goto out;
	for (i = 0; i < array->size; i++) {
		r = from_object(&array->ptr[i], depth, &child);
		if (r != 0)
			goto out;
		list->c.members[list->count++] = (struct catalog_value_member){.child = child};
	}
	r = 0;
	*ret_value = list;
	list = NULL;
out:
	catalog_value_free(list);
	return r;
}

static int key_from_object(const msgpack_object *o, char **ret_key)
{
	const char *bytes;
	size_t len;
	char *key;

	if (o->type != MSGPACK_OBJECT_STR)
		return -EBADMSG;
	len = o->via.str.size;
	bytes = len > 0 ? o->via.str.ptr : ""; /* an empty string has no ptr */
	if (memchr(bytes, '\0', len) != NULL || catalog_utf8_check(bytes, len) != 0)
		return -EBADMSG;
	key = strndup(bytes, len);
	if (key == NULL)
		return -ENOMEM;
	*ret_key = key;
	return 0;
}

static int map_from_object(const msgpack_object_map *object, int depth,
			   struct catalog_value **ret_value)
{
	struct catalog_value *map = catalog_value_new_map();
	uint32_t i;
	int r = -ENOMEM;

	if (map == NULL || catalog_value_parts_reserve(map, object->size) != 0)
		goto out;
	for (i = 0; i < object->size; i++) {
		struct catalog_value_member *member = &map->c.members[i];

		*member = (struct catalog_value_member){0};
		map->count++;
		r = key_from_object(&object->ptr[i].key, &member->key);
		if (r == 0)
			r = from_object(&object->ptr[i].val, depth, &member->child);
		if (r != 0)
			goto out;
		member->head = catalog_value_parts_head(member->key);
	}
	r = catalog_value_sort(map);
	if (r != 0)
		goto out;
	*ret_value = map;
	map = NULL;
out:
	catalog_value_free(map);
	return r;
}

static int scalar_from_object(const msgpack_object *o, struct catalog_value **ret_value)
{
	struct catalog_value *value = NULL;
	const char *bytes;

	switch (o->type) {
	case MSGPACK_OBJECT_NIL: value = catalog_value_new_null(); break;
	case MSGPACK_OBJECT_BOOLEAN: value = catalog_value_new_bool(o->via.boolean); break;
	case MSGPACK_OBJECT_POSITIVE_INTEGER:
		if (o->via.u64 > INT64_MAX)
			return -EBADMSG;
		value = catalog_value_new_int((int64_t)o->via.u64);
		break;
	case MSGPACK_OBJECT_NEGATIVE_INTEGER: value = catalog_value_new_int(o->via.i64); break;
	case MSGPACK_OBJECT_FLOAT32:
	case MSGPACK_OBJECT_FLOAT64:
		if (!isfinite(o->via.f64))
			return -EBADMSG;
		value = catalog_value_new_double(o->via.f64);
		break;
	case MSGPACK_OBJECT_STR:
		bytes = o->via.str.size > 0 ? o->via.str.ptr : "";
		if (catalog_utf8_check(bytes, o->via.str.size) != 0)
			return -EBADMSG;
		value = catalog_value_new_string_n(bytes, o->via.str.size);
		break;
	case MSGPACK_OBJECT_ARRAY:
	case MSGPACK_OBJECT_MAP:
	case MSGPACK_OBJECT_BIN:
	case MSGPACK_OBJECT_EXT: return -EBADMSG;
	}
	if (value == NULL)
		return -ENOMEM;
	*ret_value = value;
	return 0;
}

static int from_object(const msgpack_object *o, int depth, struct catalog_value **ret_value)
{
	if (o->type != MSGPACK_OBJECT_ARRAY && o->type != MSGPACK_OBJECT_MAP)
		return scalar_from_object(o, ret_value);
	if (depth == CATALOG_VALUE_DEPTH_MAX)
		return -E2BIG;
	if (o->type == MSGPACK_OBJECT_ARRAY)
		return list_from_object(&o->via.array, depth + 1, ret_value);
	return map_from_object(&o->via.map, depth + 1, ret_value);
}

int catalog_value_decode(struct catalog_span bytes, struct catalog_value **ret_value)
{
	msgpack_unpacked unpacked;
	size_t used = 0;
	int r;

	r = catalog_wire_check(bytes.bytes, bytes.len);
	if (r != 0)
		return r;
	msgpack_unpacked_init(&unpacked);
	switch (msgpack_unpack_next(&unpacked, (const char *)bytes.bytes, bytes.len, &used)) {
	case MSGPACK_UNPACK_SUCCESS: r = from_object(&unpacked.data, 0, ret_value); break;
	/* msgpack-c says this beyond its own 32 levels, which is the likely case by far. */
	case MSGPACK_UNPACK_NOMEM_ERROR: r = -E2BIG; break;
	case MSGPACK_UNPACK_EXTRA_BYTES:
	case MSGPACK_UNPACK_CONTINUE:
	case MSGPACK_UNPACK_PARSE_ERROR: r = -EBADMSG; break;
	}
	msgpack_unpacked_destroy(&unpacked);
	return r;
}
