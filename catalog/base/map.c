#include "catalog/base/map.h"

#include <errno.h>
#include <stddef.h>
#include <string.h>
#include <sys/param.h>

#include "catalog/base/date.h"

#define FEW_COUNT   4
#define USUAL_COUNT 5
#define USUAL_BYTES 224

struct catalog_value *catalog_map_new(void)
{
	return catalog_value_new_map_with_room(USUAL_COUNT, USUAL_BYTES);
}

struct catalog_value *catalog_map_of(const char *key, struct catalog_value *value)
{
	struct catalog_value *map = catalog_value_new_map_with_room(FEW_COUNT, 0);

	catalog_map_value(&map, key, value);
	return map;
}

void catalog_map_value(struct catalog_value **map, const char *key, struct catalog_value *value)
{
	if (*map == NULL)
		catalog_value_free(value);
	else if (catalog_value_set_lasting(*map, key, value) != 0)
		catalog_map_drop(map);
}

void catalog_map_named(struct catalog_value **map, const char *key, struct catalog_value *value)
{
	if (*map == NULL)
		catalog_value_free(value);
	else if (catalog_value_set(*map, key, value) != 0)
		catalog_map_drop(map);
}

void catalog_map_text(struct catalog_value **map, const char *key, const char *text)
{
	if (text != NULL)
		catalog_map_text_n(map, key, text, strlen(text));
	else
		catalog_map_null(map, key);
}

void catalog_map_optional(struct catalog_value **map, const char *key, const char *text)
{
	if (text != NULL)
		catalog_map_text(map, key, text);
}

void catalog_map_text_n(struct catalog_value **map, const char *key, const char *text, size_t len)
{
	if (*map != NULL && catalog_value_put_string(*map, key, text, len) != 0)
		catalog_map_drop(map);
}

void catalog_map_count(struct catalog_value **map, const char *key, uint64_t count)
{
	if (*map != NULL && catalog_value_put_int(*map, key, (int64_t)count) != 0)
		catalog_map_drop(map);
}

void catalog_map_bool(struct catalog_value **map, const char *key, bool b)
{
	catalog_map_value(map, key, catalog_value_new_bool(b));
}

void catalog_map_null(struct catalog_value **map, const char *key)
{
	if (*map != NULL && catalog_value_put_null(*map, key) != 0)
		catalog_map_drop(map);
}

void catalog_map_hash(struct catalog_value **map, const char *key, const struct catalog_hash *hash)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_hash_to_hex(hash, hex);
	catalog_map_text(map, key, hex);
}

void catalog_map_time(struct catalog_value **map, const char *key, int64_t time_s)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	/* An entry's time can be any number, but readers of a date expect the years 1 to 9999. */
	catalog_date_from_seconds(MIN(MAX(time_s, -62135596800), 253402300799), date);
	catalog_map_text(map, key, date);
}

void catalog_map_texts(struct catalog_value **map, const char *key, const char *texts,
		       size_t stride, size_t count)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < count && list != NULL; i++) {
		if (catalog_value_append(list, catalog_value_new_string(texts + i * stride)) == 0)
			continue;
		catalog_value_free(list);
		list = NULL;
	}
	catalog_map_value(map, key, list);
}

int catalog_map_close(struct catalog_value **map, struct catalog_value **ret_map)
{
	struct catalog_value *done = *map;

	if (done == NULL)
		return -ENOMEM;
	*map = NULL; /* the caller's now */
	*ret_map = done;
	return 0;
}

int catalog_map_append(struct catalog_value **map, struct catalog_value *list)
{
	struct catalog_value *child = *map;

	*map = NULL; /* the list's now */
	return catalog_value_append(list, child);
}

void catalog_map_drop(struct catalog_value **map)
{
	catalog_value_free(*map);
	*map = NULL;
}

void catalog_map_put(int *error, struct catalog_value *map, const char *key,
		     struct catalog_value *child)
{
	if (catalog_map_check(error, map) == NULL || *error != 0)
		catalog_value_free(child);
	else
		*error = catalog_value_set(map, key, child);
}

void catalog_map_push(int *error, struct catalog_value *list, struct catalog_value *child)
{
	if (catalog_map_check(error, list) == NULL)
		catalog_value_free(child);
	else if (catalog_value_append(list, child) != 0)
		*error = -ENOMEM;
}

struct catalog_value *catalog_map_check(int *error, struct catalog_value *value)
{
	if (value == NULL && *error == 0)
		*error = -ENOMEM;
	return value;
}
