/* node/source/plan/on_request.h - offers a whole list on request.
 *
 * A price list rarely has a column of access.  Its first upload therefore offers the source's
 * default {accessRights: NODE_ON_REQUEST}.  Like every default, it fills only an empty property, so
 * a row that a deciding column makes open stays open, and a row that waits goes on waiting.
 */
#ifndef NODE_SOURCE_PLAN_ON_REQUEST_H
#define NODE_SOURCE_PLAN_ON_REQUEST_H

#include "catalog/base/value.h"

#define NODE_ON_REQUEST "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"

/* Whether the columns of a plan (plan.h) leave the access to some rows undecided. */
bool node_on_request_is_offered(const struct catalog_value *plan);

/* Whether a column of the described file takes precedence over the default. */
bool node_on_request_yields(const struct catalog_value *plan,
			    const struct catalog_value *description);

/* Whether to preselect it: it is offered, and the described file has prices but no licences. */
bool node_on_request_is_proposed(const struct catalog_value *plan,
				 const struct catalog_value *description);

/* Whether the `defaults` in a source's settings, or in a draft's choices, restrict access. */
bool node_on_request_is_default(const struct catalog_value *settings);

/* Tell the reader of a table, through the layout in the settings (may be NULL), whether the default
 * restricts access.  Returns 0, -ENOMEM. */
int node_on_request_mark_layout(struct catalog_value *settings);

/* Whether a listing's licence permits what its access level, fee or conditions restrict. */
bool node_on_request_has_licence(const struct catalog_value *listing);

#endif
