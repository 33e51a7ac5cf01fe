/* node/answer/mentions.h - where the store has a text that is being removed as personal data.
 *
 * mentions  {phrase: fingerprints} -> {PLACE: {name: label}}, as in node/source/mentions.h
 *     It reads the member's sources, and every stored entry of its log.  The log's places are
 *     "datasets", "ids", "reasons", "details", "earlier-details" and "entries".
 * phrases   {} -> {phrase: the fingerprints of all texts that the member has removed}
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_MENTIONS_H
#define NODE_ANSWER_MENTIONS_H

#include "node/answer/control.h"

#define NODE_MENTIONS_PHRASE_BYTES 16384 /* in a request */

/* Answer both.  The caller owns *ret_answer.  Returns 0, -ENOKEY, -EINVAL, -ENOMEM, -EIO. */
int node_mentions_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
