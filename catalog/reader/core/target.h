/* catalog/reader/core/target.h - classifies a column's target, for the reader and its callers. */
#ifndef CATALOG_READER_CORE_TARGET_H
#define CATALOG_READER_CORE_TARGET_H

#include <stdbool.h>
#include <string.h>

/* Whether a target, such as "rights@fr" or "accessRights", gives terms of use or access. */
static inline bool catalog_reader_target_gives_terms(const char *target)
{
	return strcasestr(target, "rights") != NULL || strcasestr(target, "license") != NULL;
}

#endif
