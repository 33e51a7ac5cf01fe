/* node/branding/filter.h - parses the filter that the home page starts with, such as
 * country:KE region:"Eastern Africa". */
#ifndef NODE_BRANDING_FILTER_H
#define NODE_BRANDING_FILTER_H

#include "catalog/ledger/charter/charter.h"
#include "node/error.h"

#define NODE_BRANDING_FILTER_TERMS_MAX   8
#define NODE_BRANDING_FILTER_VALUE_BYTES 256 /* with the NUL */

struct node_branding_filter {
	struct node_branding_filter_term {
		const char *facet; /* a constant */
		char value[NODE_BRANDING_FILTER_VALUE_BYTES];
	} terms[NODE_BRANDING_FILTER_TERMS_MAX];
	size_t count;
};

/* Read terms FACET:VALUE, separated by spaces, and check that a search accepts them.  Countries
 * become codes.  If charter is NULL, members are not checked.  Returns 0, -EINVAL, -E2BIG,
 * -ENOMEM. */
int node_branding_filter_read(const char *text, const struct catalog_charter *charter,
			      struct node_branding_filter *ret_filter,
			      struct node_error *ret_error);

#endif
