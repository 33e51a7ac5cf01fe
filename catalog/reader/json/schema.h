/* catalog/reader/json/schema.h - selects the tables and columns of a data contract to publish.
 *
 * A mapping lists them as [{name, depth, type, description, classification}].  A table has depth 0,
 * and each element is followed by those that it contains.  In options->maps they are called "TABLE"
 * and "TABLE.COLUMN".  The target "extra" publishes an element without a classification, and
 * "extra@CLASSIFICATION" also one with that classification.  Without a target, an unclassified
 * element is published unless the layout is closed.  Omitting an element omits its contents.
 */
#ifndef CATALOG_READER_JSON_SCHEMA_H
#define CATALOG_READER_JSON_SCHEMA_H

#include "catalog/reader/core/types.h"

/* Add a contract's outline, {id, rank, names}, to a map for the whole run, in any order.  The map
 * has the highest rank by id, and for each key its name, or "" if names share it.  Returns 0,
 * -ENOMEM. */
int catalog_reader_schema_add(struct catalog_value *run, const struct catalog_value *outline);

/* Describe all elements, and add the selected ones to a data.json dataset.  Returns 0, -ENOMEM. */
int catalog_reader_schema_select(const struct catalog_value *elements,
				 const struct catalog_reader_options *options,
				 const struct catalog_value *run, struct catalog_value *dataset);

/* Whether a layout that withholds something was made for contracts, and not for a table. */
bool catalog_reader_schema_fits(const struct catalog_reader_options *options);

#endif
