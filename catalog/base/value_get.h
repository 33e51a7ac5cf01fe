/* catalog/base/value_get.h - what a map says under a key, for who reads an answer and takes what is not
 * there for nothing. */
#ifndef CATALOG_BASE_VALUE_GET_H
#define CATALOG_BASE_VALUE_GET_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/value.h"

/* The text under key, borrowed from map; "" if there is none. */
const char *catalog_value_get_text(const struct catalog_value *map, const char *key);

/* The same, but NULL if there is none. */
static inline const char *catalog_value_find_text(const struct catalog_value *map, const char *key)
{
	return catalog_value_text(catalog_value_get(map, key));
}

/* Whether catalog_value_get_text() gives this text. */
static inline bool catalog_value_has(const struct catalog_value *map, const char *key,
				     const char *text)
{
	return strcmp(catalog_value_get_text(map, key), text) == 0;
}

/* The whole number under key, or standard if there is none. */
int64_t catalog_value_get_int(const struct catalog_value *map, const char *key, int64_t standard);

/* How many of something there are under key; 0 if there is no such number, or one below 0. */
uint64_t catalog_value_get_count(const struct catalog_value *map, const char *key);

/* Whether there is a true under key. */
bool catalog_value_get_bool(const struct catalog_value *map, const char *key);

#endif
