/* catalog/ledger/hiding/display.h - reads entries in order to show them.
 *
 * Everything that shows a listing to a reader reads it here.  Replication, bundles, audits and the
 * owner's changes use catalog_log_read(), which ignores the rules.
 */
#ifndef CATALOG_LEDGER_HIDING_DISPLAY_H
#define CATALOG_LEDGER_HIDING_DISPLAY_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/store/store.h"

/* Append the bytes of an entry like catalog_log_read(), unless it puts or withdraws a hidden
 * listing or has a hidden member's details.  Other entries are never hidden.  ret_hidden may be
 * NULL.  Returns 0, CATALOG_HIDDEN_ERROR with *ret_hidden and the buffer's content unchanged,
 * -ENOENT if the entry is not held, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_display_read(struct catalog_txn *txn, uint32_t log, uint64_t index,
				       struct catalog_buffer *buffer,
				       struct catalog_hidden *ret_hidden);

#endif
