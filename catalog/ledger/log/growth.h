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

#define CATALOG_LOG_GROWTH_MAX 16 /* points of one log */

struct catalog_log_growth {
	int64_t time_s; /* as the member's clock had it */
	uint64_t live;  /* listings that there were from then on */
};

/* At most `most` (1 to CATALOG_LOG_GROWTH_MAX) points in the order of the log, the last of which is
 * what there is now; none of a log that holds nothing.  Returns 0, -ENOMEM, -EIO. */
int catalog_log_growth_read(struct catalog_txn *txn, uint32_t log, size_t most,
			    struct catalog_log_growth ret_points[CATALOG_LOG_GROWTH_MAX],
			    size_t *ret_count);

#endif
