/* catalog/base/map.h - the value builder: fill a map field by field and check once at the end.
 *
 *	struct catalog_value *answer = catalog_map_new();
 *
 *	catalog_map_text(&answer, "member", name);
 *	catalog_map_count(&answer, "size", size);
 *	return catalog_map_close(&answer, ret_answer);
 *
 * Errors  when memory runs out, the map is freed and *map becomes NULL.  Every function accepts
 *         that state and a NULL child, so a failure propagates to the outermost map.
 * Keys    are not copied and must be string constants, except in catalog_map_named().  A key that
 *         is already present is replaced.
 */
#ifndef CATALOG_BASE_MAP_H
#define CATALOG_BASE_MAP_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/base/value.h"

/* An empty map with room for a few scalar fields in the same allocation.  The caller owns it; NULL
 * when out of memory.  The other functions accept any map. */
struct catalog_value *catalog_map_new(void);

/* A map with one field, whose value is taken.  The caller owns it; NULL when out of memory. */
struct catalog_value *catalog_map_of(const char *key, struct catalog_value *value);

/* Set a field to a copy of text.  If text is NULL, the field is null or, if optional, left out. */
void catalog_map_text(struct catalog_value **map, const char *key, const char *text);
void catalog_map_optional(struct catalog_value **map, const char *key, const char *text);
void catalog_map_text_n(struct catalog_value **map, const char *key, const char *text, size_t len);

/* Set a field to a scalar.  A hash is written in hexadecimal, a time in ISO 8601. */
void catalog_map_count(struct catalog_value **map, const char *key, uint64_t count);
void catalog_map_bool(struct catalog_value **map, const char *key, bool b);
void catalog_map_null(struct catalog_value **map, const char *key);
void catalog_map_hash(struct catalog_value **map, const char *key, const struct catalog_hash *hash);
void catalog_map_time(struct catalog_value **map, const char *key, int64_t time_s);

/* Set a field to a list of count strings that begin stride bytes apart. */
void catalog_map_texts(struct catalog_value **map, const char *key, const char *texts,
		       size_t stride, size_t count);

/* Set a field to a value, which is taken.  catalog_map_named() copies the key. */
void catalog_map_value(struct catalog_value **map, const char *key, struct catalog_value *value);
void catalog_map_named(struct catalog_value **map, const char *key, struct catalog_value *value);

/* Move the map to *ret_map, or to the end of a list.  *map becomes NULL.  Returns 0, -ENOMEM. */
int catalog_map_close(struct catalog_value **map, struct catalog_value **ret_map);
int catalog_map_append(struct catalog_value **map, struct catalog_value *list);

/* Free the map.  *map becomes NULL. */
void catalog_map_drop(struct catalog_value **map);

/* For a tree that several functions fill, and in which NULL can mean "no value", the failure is
 * kept in a shared *error (0 or a negative errno) and the parent is not freed.  Set a field (the
 * key is copied) unless *error is set, or append to a list.  The child is taken.  A NULL parent or
 * child sets *error to -ENOMEM. */
void catalog_map_put(int *error, struct catalog_value *map, const char *key,
		     struct catalog_value *child);
void catalog_map_push(int *error, struct catalog_value *list, struct catalog_value *child);

/* Return a new value; if it is NULL, set *error to -ENOMEM. */
struct catalog_value *catalog_map_check(int *error, struct catalog_value *value);

#endif
