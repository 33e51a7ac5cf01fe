/* node/source/layout/encoding.h - decides when a person must confirm a file's encoding.
 *
 * A steward's list has "Plzeň" in windows-1250, and uchardet proposes windows-1252.  She sees
 * "Plzeò", and chooses the right encoding.  Next month, uchardet makes the same proposal, so her
 * choice applies.  If it then proposes GB18030, the file may be saved differently, and she is asked
 * again.  A layout therefore has two members:
 *
 *   encoding           the reader's saved_encoding; a Unicode encoding is never saved
 *   encoding_proposal  the proposal for the file with which it was confirmed.  It is "" if a person
 *                      named the encoding without such a file, and absent up to release 0.11.0.
 */
#ifndef NODE_SOURCE_LAYOUT_ENCODING_H
#define NODE_SOURCE_LAYOUT_ENCODING_H

#include "catalog/base/value.h"

/* Whether a stored layout (may be NULL) leaves the encoding of a described file in doubt. */
[[nodiscard]] bool node_layout_encoding_is_doubtful(const struct catalog_value *layout,
						    const struct catalog_value *description);

/* Save the encoding of a described file as confirmed.  error is as in catalog/base/map.h. */
void node_layout_encoding_confirm(int *error, struct catalog_value *layout,
				  const struct catalog_value *description);

#endif
