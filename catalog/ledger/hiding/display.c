/* catalog/ledger/hiding/display.c - reads entries in order to show them. */
#include "catalog/ledger/hiding/display.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/logo.h"

static int check_entry(struct catalog_txn *txn, uint32_t log, struct catalog_span bytes,
		       struct catalog_hidden *ret_hidden)
{
	struct catalog_entry entry;

	if (catalog_entry_decode(bytes, &entry) != 0)
		return -EIO; /* it was validated when it was stored */
	if (entry.kind == CATALOG_ENTRY_MEMBER)
		return catalog_hidden_check(
			txn, log, strcmp(entry.id, CATALOG_LOGO_ID) == 0 ? entry.id : NULL,
			ret_hidden);
	if (!catalog_entry_is_listing(entry.kind) && entry.kind != CATALOG_ENTRY_REMARK)
		return 0;
	return catalog_hidden_check(txn, log, entry.id, ret_hidden);
}

int catalog_display_read(struct catalog_txn *txn, uint32_t log, uint64_t index,
			 struct catalog_buffer *buffer, struct catalog_hidden *ret_hidden)
{
	size_t start = buffer->len;
	bool has_rules;
	int r = catalog_hidden_any(txn, log, &has_rules);

	if (r == 0)
		r = catalog_log_read(txn, log, index, buffer);
	if (r == 0 && has_rules)
		r = check_entry(txn, log,
				(struct catalog_span){buffer->bytes + start, buffer->len - start},
				ret_hidden);
	if (r != 0)
		buffer->len = start;
	return r;
}
