/* node/source/wording.h - recognises the wording of answered cells in a record's rights.
 *
 * If "Public, no AI training" means open, the reader publishes that text as one line of the rights.
 * Release 0.6.0 deleted it instead, so the author of an older answer may rely on it staying
 * private. Pure functions.
 */
#ifndef NODE_SOURCE_WORDING_H
#define NODE_SOURCE_WORDING_H

#include "catalog/base/value.h"

struct node_wording {
	bool is_all;         /* the record has rights, and they are only such wording */
	bool is_unconfirmed; /* a line has an older answer, and the listing lacks it */
	bool is_lost;        /* a line of the listing has gone, and none has taken its place */
};

/* Any argument may be NULL. */
struct node_wording node_wording_compare(const struct catalog_value *layout,
					 const struct catalog_value *record,
					 const struct catalog_value *listing);

#endif
