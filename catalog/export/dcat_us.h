/* catalog/export/dcat_us.h - values common to DCAT-US 1.1 and 3.0 (catalog/export/dcat_us_1.h,
 * dcat_us_3.h). Required fields that a listing lacks are filled from catalog/export/facts.h.
 *
 * The caller owns the returned values. NULL means that there is no value, or that maker->error is
 * set.
 */
#ifndef CATALOG_EXPORT_DCAT_US_H
#define CATALOG_EXPORT_DCAT_US_H

#include "catalog/export/conform.h"
#include "catalog/export/make.h"

/* A node of one type with the properties of part, which is of the given class. */
struct catalog_value *catalog_export_dcat_us_node(struct catalog_export_make *maker,
						  const struct catalog_value *part,
						  const char *type,
						  const struct catalog_export_make_profile *profile,
						  enum catalog_property_type class);

/* Bring the members of node to what the schema allows; NULL is allowed. */
void catalog_export_dcat_us_fit(struct catalog_export_make *maker, struct catalog_value *node,
				const struct catalog_export_conform_row *rows, size_t count);

/* Text (may be NULL); a list of value alone, which is taken. */
struct catalog_value *catalog_export_dcat_us_text(struct catalog_export_make *maker,
						  const char *said);
struct catalog_value *catalog_export_dcat_us_alone(struct catalog_export_make *maker,
						   struct catalog_value *value);

/* For profiles: the text in the record's language (maker->tag), or the best; the keywords of all
 * languages, its own first; how often, as ISO 8601 has it. */
struct catalog_value *catalog_export_dcat_us_lang(struct catalog_export_make *maker,
						  const struct catalog_value *map);
struct catalog_value *catalog_export_dcat_us_keywords(struct catalog_export_make *maker,
						      const struct catalog_value *map);
struct catalog_value *catalog_export_dcat_us_interval(struct catalog_export_make *maker,
						      const struct catalog_value *value);

/* Who answers questions, as a node of a type that also has the properties of the contact. */
struct catalog_value *
catalog_export_dcat_us_contact(struct catalog_export_make *maker, const char *type,
			       const struct catalog_export_make_profile *profile,
			       const struct catalog_export_catalogue *catalogue);

/* Set what must be there whatever the listing says. */
void catalog_export_dcat_us_complete(struct catalog_export_make *maker,
				     struct catalog_value *record);

#endif
