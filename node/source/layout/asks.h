/* node/source/layout/asks.h - the questions about columns that a layout stores.  The planner opens
 * and answers them (node/source/plan/asks.h). */
#ifndef NODE_SOURCE_LAYOUT_ASKS_H
#define NODE_SOURCE_LAYOUT_ASKS_H

#include "node/source/layout/layout.h"

#define NODE_ASKS_ACCESS  "access"
#define NODE_ASKS_VALUES  "values"
#define NODE_ASKS_WRITTEN "written"

/* The answers to a column's question; NULL if it has none that is open. */
const char *node_layout_asks_answers(const struct node_layout_column *column);

/* Whether such a question of a stored layout is about a cell. */
bool node_layout_asks_is_open(const struct catalog_value *layout, const char *heading,
			      const char *cell);

#endif
