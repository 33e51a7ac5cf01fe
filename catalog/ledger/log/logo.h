/* catalog/ledger/log/logo.h - a member's logo.
 *
 * It is the body of the member's newest `member` entry with the id CATALOG_LOGO_ID: {png: bin}, or
 * {} for none.  It is not among the details (details.h), because every search reads those.  No node
 * decodes the image.
 */
#ifndef CATALOG_LEDGER_LOG_LOGO_H
#define CATALOG_LEDGER_LOG_LOGO_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/store/store.h"

#define CATALOG_LOGO_ID "@logo"

/* These limits are part of the format: all nodes must ignore the same images. */
#define CATALOG_LOGO_BYTES_MAX  32768
#define CATALOG_LOGO_WIDTH_MAX  384
#define CATALOG_LOGO_HEIGHT_MAX 96
#define CATALOG_LOGO_EXPECTED   "a complete PNG image of at most 32,768 bytes and 384 x 96 pixels"

/* The image in a body, which may come from a peer; borrowed.  It is empty unless it has a PNG
 * header and is within the limits. */
struct catalog_span catalog_logo_decode(struct catalog_span body);

/* Append the body for an image, or for none if png is empty.  Nothing is appended if the old body,
 * which may be empty, says the same.  Returns 0, -EINVAL unless it is CATALOG_LOGO_EXPECTED,
 * -ENOMEM. */
[[nodiscard]] int catalog_logo_update(struct catalog_span old, struct catalog_span png,
				      struct catalog_buffer *body);

/* Find a member's body, as catalog_details_find() does. */
[[nodiscard]] int catalog_logo_find(struct catalog_txn *txn, uint32_t log,
				    struct catalog_buffer *bytes, struct catalog_span *ret_body);

#endif
