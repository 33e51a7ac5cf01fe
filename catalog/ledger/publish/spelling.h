/* catalog/ledger/publish/spelling.h - one spelling for texts that say the same, so that they
 * compare equal: what exporters write in another way from one day to the next.
 *
 *   white space      "Rice  yield " and "Rice yield"; lines that end as on Windows
 *   characters       an accent of its own, as files from a Mac have, and the letter with it
 *   moments          2024-05-01T12:00:00Z and 2024-05-01T14:00:00.000+02:00
 *   URLs             https://Example.org:443 and https://example.org/, %c3 and %C3
 *
 * What is written is for comparing alone and never shown.
 */
#ifndef CATALOG_LEDGER_PUBLISH_SPELLING_H
#define CATALOG_LEDGER_PUBLISH_SPELLING_H

#include "catalog/base/buffer.h"

/* Append text (NUL-terminated) in the one spelling, without a NUL.  Returns 0, -ENOMEM. */
int catalog_spelling_write(const char *text, struct catalog_buffer *out);

#endif
