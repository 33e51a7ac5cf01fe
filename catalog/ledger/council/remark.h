/* catalog/ledger/council/remark.h - encodes, decodes and finds a council member's remark on a
 * motion: [role, text, marks], or nil after it was cleared.
 *
 * The entry's id is the motion's id in hexadecimal, so a member has one remark for each motion.
 * Remarks are only displayed: no vote, ballot or amendment depends on them.
 *
 * Threads  any.
 */
#ifndef CATALOG_LEDGER_COUNCIL_REMARK_H
#define CATALOG_LEDGER_COUNCIL_REMARK_H

#include "catalog/base/buffer.h"
#include "catalog/base/hash.h"
#include "catalog/store/store.h"

/* These limits are part of the format. */
#define CATALOG_REMARK_TEXT_BYTES_MAX 2000
#define CATALOG_REMARK_MARKS_MAX      1024

/* A reason has a mark for each of the motion's first changes, not counting "latest". */
#define CATALOG_REMARK_CONFIRMED 'c' /* the key's fingerprint was confirmed with its holder */
#define CATALOG_REMARK_INVITED   'i' /* the key was only received through the invited address */
#define CATALOG_REMARK_SUCCESSOR 's' /* confirmed, and its holder replaces the accounts */
#define CATALOG_REMARK_UNMARKED  '-'

enum catalog_remark_role {
	CATALOG_REMARK_CLEARED,
	CATALOG_REMARK_REASON,    /* counts only in the proposer's log */
	CATALOG_REMARK_OBJECTION, /* has text, and no marks */
};

struct catalog_remark {
	enum catalog_remark_role role;
	char text[CATALOG_REMARK_TEXT_BYTES_MAX + 1]; /* no control characters but tab and LF */
	char marks[CATALOG_REMARK_MARKS_MAX + 1];
	int64_t time_s; /* set by catalog_remark_read() */
};

/* Append a body.  Returns 0, -EINVAL if readers would ignore it, -ENOMEM. */
[[nodiscard]] int catalog_remark_encode(enum catalog_remark_role role, const char *text,
					const char *marks, struct catalog_buffer *buffer);

/* Decode untrusted bytes.  Returns 0, or -EBADMSG, also for a cleared remark. */
[[nodiscard]] int catalog_remark_decode(struct catalog_span bytes,
					struct catalog_remark *ret_remark);

/* Read a log's remark on a motion, without applying the hiding rules.  Returns 0, -ENOENT if it is
 * absent, cleared or malformed, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_remark_read(struct catalog_txn *txn, uint32_t log,
				      const struct catalog_hash *motion,
				      struct catalog_remark *ret_remark);

#endif
