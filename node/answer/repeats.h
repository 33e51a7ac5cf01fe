/* node/answer/repeats.h - removes the hits that both lists of a search answer contain. */
#ifndef NODE_ANSWER_REPEATS_H
#define NODE_ANSWER_REPEATS_H

#include "catalog/base/value.h"

/* A list of the hits in answer's "others" that its "hits" do not contain.  The caller owns it.
 * Returns NULL if out of memory. */
struct catalog_value *node_repeats_remove(const struct catalog_value *answer);

#endif
