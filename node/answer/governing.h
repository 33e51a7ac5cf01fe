/* node/answer/governing.h - what a node answers about its charter: charter-line and
 * charter-submit of node/answer/control.h.
 *
 * charter-line also has "announced" (the size of the largest known checkpoint, unless the log is
 * faulty), "unheard" (node_confirm_is_unheard()) and "key_spent" (node/hosting/spent.h).
 */
#ifndef NODE_ANSWER_GOVERNING_H
#define NODE_ANSWER_GOVERNING_H

#include "catalog/base/value.h"
#include "node/answer/control.h"
#include "node/error.h"

/* The newest checkpoint that is held whole of a member's log, to draw a line at.
 * Returns 0, or a negative errno with a sentence. */
int node_governing_line(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* Take an amendment.  On the writer.  Returns likewise. */
int node_governing_submit(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error);

#endif
