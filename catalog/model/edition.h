/* catalog/model/edition.h - the edition number, which states the features that a node supports.
 *
 * An edition is a set of entry kinds, charter changes and protocol messages. Edition 1 is fedcat
 * 0.1.0 (commit 7998aae). From edition 2, a node stores and forwards data that it does not
 * understand. The charter enables an edition with the change `edition`. Charters of editions 1 to 3
 * are still replayed, but their council can only enable edition 4, with an amendment file.
 *
 * A member announces its node's edition in the salt of its newest state entry. That salt protects
 * nothing, and older nodes accept any value.
 */
#ifndef CATALOG_MODEL_EDITION_H
#define CATALOG_MODEL_EDITION_H

#include <stdint.h>

#include "catalog/model/entry.h"

#define CATALOG_EDITION_FIRST 1 /* does not announce its edition */
#define CATALOG_EDITION       4 /* this build's edition */
#define CATALOG_EDITION_MAX   255

#define CATALOG_EDITION_DISPLAY 3 /* adds the changes delist, relist and rename */
#define CATALOG_EDITION_BALLOTS 4 /* adds approvals, ballots and the change latest */

#define CATALOG_EDITION_VERSION_BYTES 12 /* "255.255.255", with the NUL */

struct catalog_edition {
	bool is_known;   /* false: nothing signed by the member is stored here */
	unsigned number; /* CATALOG_EDITION_FIRST also covers older nodes */
	char version[CATALOG_EDITION_VERSION_BYTES]; /* fedcat version; "" if not announced */
};

/* Encode this build's edition and version in a state entry's salt, keeping its last bytes. */
void catalog_edition_write(uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* Decode a state entry's salt; catalog_log_edition() finds a log's newest. */
void catalog_edition_read(const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
			  struct catalog_edition *ret_edition);

/* Test whether edition describes this build. */
bool catalog_edition_is_ours(const struct catalog_edition *edition);

#endif
