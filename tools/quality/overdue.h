/* tools/quality/overdue.h - decides whether a dataset is overdue by its own update frequency. */
#ifndef TOOLS_QUALITY_OVERDUE_H
#define TOOLS_QUALITY_OVERDUE_H

#include <stdint.h>

#include "catalog/base/value.h"

#define TOOLS_QUALITY_DAY_S 86400

/* The number of days since the next update was due. 0 within the grace period, and if the listing
 * has no regular frequency or no date. The last update is the latest date of the dataset and its
 * files; a year or month counts as its last day. */
int32_t tools_quality_overdue_days(const struct catalog_value *listing, int64_t now_s);

#endif
