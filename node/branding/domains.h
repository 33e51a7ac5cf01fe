/* node/branding/domains.h - the setting member-sites: "ferries=data.ferries.example, ...".
 *
 * Host names are compared without their case, their port and a final dot.  Pure functions.
 */
#ifndef NODE_BRANDING_DOMAINS_H
#define NODE_BRANDING_DOMAINS_H

#include "node/branding/branding.h"

/* Check the setting.  If charter is NULL, the members are not checked.  Returns 0, -EINVAL. */
int node_branding_domains_check(const struct node_config *config,
				const struct catalog_charter *charter,
				struct node_error *ret_error);

/* Whether a checked setting has the value of a Host header, and for which member. */
bool node_branding_domains_find(const char *setting, const char *host,
				char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1]);

/* Whether any of some comma-separated URLs has that host. */
bool node_branding_domains_is_in(const char *host, const char *urls);

#endif
