/* node/item/policy.h - the options that apply to all items of a run or a comparison. */
#ifndef NODE_ITEM_POLICY_H
#define NODE_ITEM_POLICY_H

#include "catalog/base/value.h"

struct node_policy {
	bool is_review;          /* a person sees each outcome before it is signed */
	bool is_verified;        /* the plan has just passed, so copies are not searched again */
	bool erases_older;       /* versions of each listing that is put */
	bool permits_duplicates; /* of another source's listings */
	bool absence_removes;    /* a restriction that a record lacks */
	bool is_from_portal;     /* the whole input comes from public servers */
	bool only_restricts; /* a new or changed record is left out, except for stricter terms */
};

/* Read "review", "verified", "erase_older", "yes", "only_restrict", "absent_terms" and
 * "from_portal" of a request.  The last two have the defaults of the source, whose settings may be
 * NULL. */
struct node_policy node_policy_decode(const struct catalog_value *request,
				      const struct catalog_value *settings, bool has_public_portal);

#endif
