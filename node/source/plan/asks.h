/* node/source/plan/asks.h - the questions that a new source asks once about a whole column.
 *
 * An omitted column "Remarks" may say "Hold until legal signs off", and no word list knows every
 * way to say that.  So the rows that fill such a column wait, and one question shows its cells.
 * The `asks` of a layout's column records the question, also while the column is empty:
 *
 *   asks      the column                            publishes it   other answers
 *   remarks   has a heading such as "Notes"         extra          none, decides
 *   unit      is "Unit", beside a price             fee.period     none, decides
 *   unnamed   has no heading, beside a price        extra          none, decides
 *   tier      is below a merged price heading       fee            none, decides
 *   access    gives access rights in unknown words  written        none, decides
 *
 * An answer ends the first four questions.  A column of access rights goes on to "values", which
 * asks for the meaning of each unknown text, or to "written", which publishes all of them.
 *
 * Invariants
 * - A stored layout gains a question only for a column that is newly mapped to access rights.
 * - No proposal answers a question, or gives a meaning that publishes an unknown text.
 */
#ifndef NODE_SOURCE_PLAN_ASKS_H
#define NODE_SOURCE_PLAN_ASKS_H

#include "node/source/layout/asks.h"
#include "node/source/plan/plan_state.h"
#include "node/source/question.h"

/* Open the questions of the columns that are new, and apply the answers to all questions. */
void node_asks_follow(struct node_planner *p);

/* Whether a cell is unknown access text that needs a meaning. */
bool node_asks_is_unknown(const struct node_layout_column *column, const char *text);

/* Whether a cell is unknown access text that is published without one. */
bool node_asks_is_written(const struct node_layout_column *column, const char *text);

/* Make the question about a described column, if it has one.  The question borrows cells, which the
 * caller closes.  Returns 1, 0 if there is none, -ENOMEM. */
int node_asks_question(const struct node_layout *layout, const struct node_layout_column *column,
		       struct catalog_buffer *cells, struct node_question *ret_question);

#endif
