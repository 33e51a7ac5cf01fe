#include "catalog/export/dcat_us.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/export/authority.h"
#include "catalog/export/facts.h"
#include "catalog/export/conform.h"
#include "catalog/model/listing.h"

struct catalog_value *catalog_export_dcat_us_text(struct catalog_export_make *maker,
						  const char *said)
{
	return said != NULL ? catalog_map_check(&maker->error, catalog_value_new_string(said))
			    : NULL;
}

/* A list of one; takes value, which may be NULL. */
struct catalog_value *catalog_export_dcat_us_alone(struct catalog_export_make *maker,
						   struct catalog_value *value)
{
	struct catalog_value *list =
		value != NULL ? catalog_map_check(&maker->error, catalog_value_new_list()) : NULL;

	if (list != NULL)
		catalog_map_push(&maker->error, list, value);
	else
		catalog_value_free(value);
	return list;
}

/* The text in the record's language, or the best. */
struct catalog_value *catalog_export_dcat_us_lang(struct catalog_export_make *maker,
						  const struct catalog_value *map)
{
	return catalog_export_dcat_us_text(maker, catalog_listing_text(map, maker->tag, NULL));
}

/* All catalog_export_dcat_us_keywords, those in the record's language first. */
struct catalog_value *catalog_export_dcat_us_keywords(struct catalog_export_make *maker,
						      const struct catalog_value *map)
{
	struct catalog_value *all = catalog_map_check(&maker->error, catalog_value_new_list());

	for (int pass = 0; pass < 2 && all != NULL; pass++)
		for (size_t i = 0; i < catalog_value_count(map); i++) {
			const char *tag;
			const struct catalog_value *list = catalog_value_at(map, i, &tag);

			if ((strcmp(tag, maker->tag) == 0) != (pass == 0))
				continue;
			for (size_t k = 0; k < catalog_value_count(list); k++)
				catalog_map_push(
					&maker->error, all,
					catalog_value_clone(catalog_value_at(list, k, NULL)));
		}
	return all;
}

/* A node of one type with some of a part's properties. */
struct catalog_value *catalog_export_dcat_us_node(struct catalog_export_make *maker,
						  const struct catalog_value *part,
						  const char *type,
						  const struct catalog_export_make_profile *profile,
						  enum catalog_property_type class)
{
	struct catalog_value *node = catalog_export_make_pair(maker, "@type", type, NULL, NULL);

	if (node != NULL)
		catalog_export_make_properties(maker, profile, class, part, node);
	return node;
}

void catalog_export_dcat_us_fit(struct catalog_export_make *maker, struct catalog_value *node,
				const struct catalog_export_conform_row *rows, size_t count)
{
	if (node != NULL && maker->error == 0)
		maker->error = catalog_export_conform_members(node, rows, count);
}

struct catalog_value *catalog_export_dcat_us_interval(struct catalog_export_make *maker,
						      const struct catalog_value *value)
{
	const char *often = catalog_value_text(value);

	return often != NULL ? catalog_export_dcat_us_text(maker,
							   catalog_export_authority_interval(often))
			     : NULL;
}

/* Who answers questions: the schemas want a name and an address.  Where nobody has told one it ends
 * in ".invalid", to which no mail goes (RFC 2606). */
struct catalog_value *
catalog_export_dcat_us_contact(struct catalog_export_make *maker, const char *type,
			       const struct catalog_export_make_profile *profile,
			       const struct catalog_export_catalogue *catalogue)
{
	const struct catalog_value *said =
		catalog_value_first(catalog_value_get(maker->item->listing, "contact"));
	struct catalog_value *node =
		catalog_export_dcat_us_node(maker, said, type, profile, CATALOG_PROPERTY_CONTACT);
	const char *name = catalog_export_facts_name(said);
	char email[CATALOG_EXPORT_FACTS_EMAIL_BYTES], address[400];

	if (catalog_export_facts_email(maker->item, email))
		(void)snprintf(address, sizeof address, "mailto:%s", email);
	else if (maker->item->member_email != NULL)
		(void)snprintf(address, sizeof address, "mailto:%.300s", maker->item->member_email);
	else if (catalogue->contact != NULL)
		(void)snprintf(address, sizeof address, "mailto:%.300s", catalogue->contact);
	else
		(void)snprintf(address, sizeof address, "mailto:unknown@%s.invalid",
			       maker->item->member);
	if (name == NULL)
		name = catalog_export_facts_publisher(maker->item);
	if (node != NULL) {
		catalog_map_put(&maker->error, node, "fn",
				catalog_export_dcat_us_text(maker, name));
		catalog_map_put(&maker->error, node, "hasEmail",
				catalog_export_dcat_us_text(maker, address));
	}
	return node;
}

/* What must be there whatever the listing says. */
void catalog_export_dcat_us_complete(struct catalog_export_make *maker,
				     struct catalog_value *record)
{
	const struct catalog_export_item *item = maker->item;
	const struct catalog_value *themes = catalog_value_get(item->listing, "theme");
	const char *type = catalog_value_text(catalog_value_get(item->listing, "type"));

	catalog_map_put(&maker->error, record, "identifier", catalog_value_new_string(item->uri));
	if (catalog_value_get(record, "title") == NULL)
		catalog_map_put(
			&maker->error, record, "title",
			catalog_export_dcat_us_text(maker, catalog_export_facts_title(item)));
	if (catalog_value_get(record, "description") == NULL)
		catalog_map_put(
			&maker->error, record, "description",
			catalog_export_dcat_us_text(maker, catalog_export_facts_description(item)));
	if (catalog_value_get(record, "keyword") == NULL)
		catalog_map_put(
			&maker->error, record, "keyword",
			themes != NULL
				? catalog_value_clone(themes)
				: catalog_export_dcat_us_alone(
					  maker,
					  catalog_export_dcat_us_text(
						  maker,
						  type != NULL
							  ? type
							  : catalog_export_facts_publisher(item))));
	if (catalog_value_get(record, "modified") == NULL)
		catalog_map_put(
			&maker->error, record, "modified",
			catalog_export_dcat_us_text(maker, catalog_export_facts_some_date(item)));
}
