/* catalog/ledger/log/growth.h - the number of listings in a log over time.
 *
 * Every batch ends with a state entry that has this number. The module samples days with
 * publications across the log and reads the last batch of each.
 */
#ifndef CATALOG_LEDGER_LOG_GROWTH_H
#define CATALOG_LEDGER_LOG_GROWTH_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/store/store.h"

#define CATALOG_LOG_GROWTH_MAX    16 /* points per log */
#define CATALOG_LOG_GROWTH_FACTOR 10
#define CATALOG_LOG_GROWTH_FLOOR  20000

struct catalog_log_growth {
	int64_t time_s; /* by the member's clock */
	uint64_t live;  /* number of listings from that time */
};

/* Read up to `most` (1 to CATALOG_LOG_GROWTH_MAX) points in log order.  The last is the current
 * state; an empty log has none.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int
catalog_log_growth_read(struct catalog_txn *txn, uint32_t log, size_t most,
			struct catalog_log_growth ret_points[CATALOG_LOG_GROWTH_MAX],
			size_t *ret_count);

/* Whether a log has gained CATALOG_LOG_GROWTH_FACTOR entries for each of its current and withdrawn
 * listings within a day, and at least CATALOG_LOG_GROWTH_FLOOR.  A daily harvest adds at most two
 * for each.  Signing times count, so fetching an old log is no growth.  Returns 1, 0, -ENOMEM,
 * -EIO. */
[[nodiscard]] int catalog_log_growth_is_fast(struct catalog_txn *txn, uint32_t log, int64_t now_s);

#endif
