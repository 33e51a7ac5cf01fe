/* catalog/model/edition.h - what a node understands, as a number, and how the others learn it.
 *
 * An edition is what nodes agreed on at one time: kinds of entries, changes of the charter, what is
 * said on links.  1 is fedcat 0.1.0 (commit 7998aae); from 2 on a node carries what it does not
 * know.  What came with an edition is written when the charter says so (the change `edition`).
 *
 * A member's newest state entry, which every node holds, tells what its node runs.  It stands in
 * the entry's salt: that of a state entry hides nothing, and older nodes take any.
 */
#ifndef CATALOG_MODEL_EDITION_H
#define CATALOG_MODEL_EDITION_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/model/entry.h"

#define CATALOG_EDITION_FIRST 1 /* says nothing of itself */
#define CATALOG_EDITION       2 /* ours */
#define CATALOG_EDITION_MAX   255

#define CATALOG_EDITION_VERSION_BYTES 12 /* "255.255.255", with the NUL */

struct catalog_edition {
	bool is_known;   /* false: the member has signed nothing that is held here */
	unsigned number; /* CATALOG_EDITION_FIRST also of those before it */
	char version[CATALOG_EDITION_VERSION_BYTES]; /* of its fedcat; "" if it does not say */
};

/* Have the salt of a state entry tell what we run.  Its last bytes stay as they are. */
void catalog_edition_write(uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* What that of a state entry tells (catalog_log_edition() finds a log's newest). */
void catalog_edition_read(const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
			  struct catalog_edition *ret_edition);

/* Whether that is what we run. */
bool catalog_edition_is_ours(const struct catalog_edition *edition);

#endif
