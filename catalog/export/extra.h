/* catalog/export/extra.h - converts "extra" and "policy", which may contain any value, to terms
 * that the RDF writers can write without further checks.
 *
 * A value that the format cannot express, such as {"@value": null}, is left out.  Terms must not
 * look looser as a result.  A permission that loses any part is therefore left out as a whole.  If
 * another part of a policy loses something, such as a prohibition, maker->omits_permissions is set,
 * and the caller must convert the listing again, which then leaves out all its permissions.  A
 * policy that lacks a rule inherits from an unknown one, or a licence beside it would seem to be
 * the whole terms.
 *
 * A node with properties loses its IRI to an owl:sameAs, because other listings may describe the
 * same resource differently.
 */
#ifndef CATALOG_EXPORT_EXTRA_H
#define CATALOG_EXPORT_EXTRA_H

#include "catalog/export/make.h"

/* Add to node what part has under "extra" and node does not say yet. */
void catalog_export_extra_add(struct catalog_export_make *maker, const struct catalog_value *part,
			      struct catalog_value *node);

/* A list of policies (ODRL). */
struct catalog_value *catalog_export_extra_policies(struct catalog_export_make *maker,
						    const struct catalog_value *list);

/* The same for a distribution.  DCAT-AP allows it one policy, so one inherits from several. */
struct catalog_value *catalog_export_extra_one_policy(struct catalog_export_make *maker,
						      const struct catalog_value *list);

#endif
