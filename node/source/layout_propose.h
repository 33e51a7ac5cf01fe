/* node/source/layout_propose.h - proposes a layout (layout.h) from the description of a file. */
#ifndef NODE_SOURCE_LAYOUT_PROPOSE_H
#define NODE_SOURCE_LAYOUT_PROPOSE_H

#include "node/source/layout.h"

enum node_layout_proposal {
	NODE_LAYOUT_NEW,      /* unrecognised columns are not published unless they were mapped */
	NODE_LAYOUT_MIGRATED, /* whatever plain `publish` publishes stays published */
};

/* Propose a closed layout.  given (may be NULL) is the layout with which the file was read; its
 * decisions are kept.  The caller owns the result; NULL when out of memory. */
struct catalog_value *node_layout_propose(const struct catalog_value *description,
					  const struct catalog_value *given,
					  enum node_layout_proposal proposal);

/* Propose the public values of a described column in `holds`.  Returns 0, -ENOMEM. */
int node_layout_propose_accepted(struct catalog_value *layout, const struct catalog_value *column,
				 enum node_layout_proposal proposal);

#endif
