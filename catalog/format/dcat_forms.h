/* catalog/format/dcat_forms.h - rewrites other usual forms of a dataset's properties, such as
 * dct:abstract and RDF collections, to those that the property table maps. */
#ifndef CATALOG_FORMAT_DCAT_FORMS_H
#define CATALOG_FORMAT_DCAT_FORMS_H

#include "catalog/base/value.h"

/* Rewrite a dataset's node, as catalog/format/graph.h describes it, in place.  Returns 0, -ENOMEM.
 */
int catalog_reader_dcat_forms_rewrite(struct catalog_value *node);

#endif
