/* catalog/ledger/charter/founding.h - how a federation begins: the amendment 0 that all later ones hang from. */
#ifndef CATALOG_LEDGER_CHARTER_FOUNDING_H
#define CATALOG_LEDGER_CHARTER_FOUNDING_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/change.h"
#include "catalog/ledger/proof/checkpoint.h"

struct catalog_founding {
	const char *name; /* of the federation */
	int64_t time_s;
	const struct catalog_member *members;
	size_t member_count;
	const struct catalog_key *council;
	size_t council_count;
	unsigned threshold; /* 1..council_count */
	unsigned edition;   /* 0: the current one; others reproduce stored charters in tests */
};

/* Append amendment 0, signed by secrets[] (keys of the council, at least threshold of them).
 * Returns 0, -EINVAL if the founding breaks a rule of catalog/ledger/charter/charter.h (with a sentence in
 * ret_why, may be NULL), -ENOMEM. */
int catalog_founding_sign(const struct catalog_founding *founding,
			  const struct catalog_secret *secrets, size_t secret_count,
			  struct catalog_buffer *ret_amendment,
			  char ret_why[CATALOG_CHANGE_WHY_BYTES]);

#endif
