/* catalog/ledger/log/entry.h - an entry made ready for its log: read, hashed, packed for the disk
 * and prepared for the subscriber.
 *
 * All that wants no store, so that it is done before the one transaction that writes begins, and on
 * as many threads as there are.
 */
#ifndef CATALOG_LEDGER_LOG_ENTRY_H
#define CATALOG_LEDGER_LOG_ENTRY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/store/codec.h"
#include "catalog/model/entry.h"
#include "catalog/base/hash.h"

struct catalog_log_entry {
	struct catalog_span bytes; /* as they were written; borrowed */
	struct catalog_hash leaf;  /* their leaf hash */
	/* What they say; kind 0 if they are no entry, which the log then refuses. */
	enum catalog_entry_kind kind;
	struct catalog_hash thing; /* catalog_entry_thing(); not of a state entry */
	uint64_t prev;
	int64_t time_s;
	bool is_checked;            /* the body is a listing that catalog_listing_check() accepts */
	struct catalog_span body;   /* in bytes */
	struct catalog_span packed; /* one byte of room, then as by catalog_codec_pack(); borrowed.
				       Empty until it is packed */
	/* Set by the subscriber's prepare(), which defines their meaning; NULL before.  Borrowed.
	 */
	const void *prepared;
	uint32_t prepared_slot;
};

/* Read and hash an entry. */
void catalog_log_entry_read(struct catalog_span bytes, struct catalog_log_entry *ret_entry);

/* Read an entry that is already in its log, and leave its leaf hash zero. */
void catalog_log_entry_decode(struct catalog_span bytes, struct catalog_log_entry *ret_entry);

/* Pack entries into *packed, an empty buffer, from which their packed spans are borrowed then.
 * Returns 0, -ENOMEM. */
int catalog_log_entry_pack(const struct catalog_codec *codec, struct catalog_log_entry *entries,
			   size_t count, struct catalog_buffer *packed);

#endif
