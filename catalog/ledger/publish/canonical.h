/* catalog/ledger/publish/canonical.h - canonicalises text for comparison, so that trivial
 * differences between exports do not count as changes.
 *
 *   white space  trailing and repeated spaces; Windows line ends
 *   characters   decomposed accents (as written by macOS) and composed ones
 *   timestamps   2024-05-01T12:00:00Z and 2024-05-01T14:00:00.000+02:00
 *   URLs         https://Example.org:443 and https://example.org/; %c3 and %C3
 *
 * The canonical form is never displayed.
 */
#ifndef CATALOG_LEDGER_PUBLISH_CANONICAL_H
#define CATALOG_LEDGER_PUBLISH_CANONICAL_H

#include "catalog/base/buffer.h"

/* Append text (NUL-terminated) in the one spelling, without a NUL.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_canonical_write(const char *text, struct catalog_buffer *out);

#endif
