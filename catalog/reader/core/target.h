/* catalog/reader/core/target.h - classifies a column's target, for the reader and its callers. */
#ifndef CATALOG_READER_CORE_TARGET_H
#define CATALOG_READER_CORE_TARGET_H

#include <string.h>

/* Followed by a classification, it publishes a column of a data contract that has it. */
#define CATALOG_READER_TARGET_CLASSIFIED "extra@"

static inline bool catalog_reader_target_is_classified(const char *target)
{
	return strncmp(target, CATALOG_READER_TARGET_CLASSIFIED,
		       sizeof CATALOG_READER_TARGET_CLASSIFIED - 1) == 0;
}

/* Whether a target, such as "rights@fr" or "accessRights", gives terms of use or access. */
static inline bool catalog_reader_target_gives_terms(const char *target)
{
	return !catalog_reader_target_is_classified(target) &&
	       (strcasestr(target, "rights") != NULL || strcasestr(target, "license") != NULL ||
		strcasecmp(target, "fee") == 0 || strcasecmp(target, "personal_data") == 0 ||
		strncasecmp(target, "purpose.", strlen("purpose.")) == 0);
}

#endif
