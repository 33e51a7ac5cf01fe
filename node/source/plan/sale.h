/* node/source/plan/sale.h - proposes which products of a new source are not on sale.
 *
 * Below "Lifecycle", it proposes to publish "Active", to keep "Planned" private, and to ask about
 * "Wave 2".  It also asks about "Active - do not sell".  The words are those of
 * catalog/vocabulary/sale.h.  They reach a listing only as the stored meanings of a source, so
 * adding a word withdraws nothing.
 */
#ifndef NODE_SOURCE_PLAN_SALE_H
#define NODE_SOURCE_PLAN_SALE_H

#include "node/source/plan/plan_state.h"

/* Whether a described column of a new source says which products are on sale. */
bool node_sale_decides(const struct node_planner *p, const struct node_layout_column *column);

/* The proposal for a described value of such a column.  `usual` is that of the other rules. */
enum node_layout_meaning node_sale_meaning(const struct node_layout_column *column,
					   const struct catalog_value *value,
					   enum node_layout_meaning usual);

/* Forget the accepted values of an older source's column that a new source would hold. */
void node_sale_ask_again(struct node_planner *p, struct node_layout_column *column);

#endif
