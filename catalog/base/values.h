/* catalog/base/values.h - linear searches among the children of a list or map.  All values may
 * be NULL. */
#ifndef CATALOG_BASE_VALUES_H
#define CATALOG_BASE_VALUES_H

#include "catalog/base/value.h"

/* The first child that has this text under key, borrowed; NULL if there is none. */
const struct catalog_value *catalog_values_find(const struct catalog_value *list, const char *key,
						const char *text);

/* Child number i, borrowed; NULL if there are fewer. */
const struct catalog_value *catalog_values_at(const struct catalog_value *list, size_t i);

/* Whether any child has this key. */
bool catalog_values_have_key(const struct catalog_value *list, const char *key);

/* Whether a child is equal to a value, or to a text. */
bool catalog_values_contain(const struct catalog_value *list, const struct catalog_value *item);
bool catalog_values_contain_text(const struct catalog_value *list, const char *text);

/* Whether two values are equal, or both NULL. */
bool catalog_values_match(const struct catalog_value *a, const struct catalog_value *b);

#endif
