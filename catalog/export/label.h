/* catalog/export/label.h - gives IRIs to nodes that a listing describes only in words.
 *
 * For some properties, CKAN's harvester (ckanext-dcat) stores the object of a statement as text.
 * For a blank node that is a random label, so these nodes get an IRI that contains their words.
 */
#ifndef CATALOG_EXPORT_LABEL_H
#define CATALOG_EXPORT_LABEL_H

#include "catalog/base/value.h"

struct catalog_export_label {
	const char *base;           /* the IRI of the outermost node; NULL: no node gets one */
	struct catalog_value *uses; /* a map from each IRI given so far to its number of uses */
};

/* Set the "@id" of node, the object of property, if it needs one.  A theme gets the same IRI in
 * all datasets; any other node gets its own fragment of the base.  Returns 0, -ENOMEM. */
int catalog_export_label_name(struct catalog_export_label *label, const char *property,
			      struct catalog_value *node);

#endif
