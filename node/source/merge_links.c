#include "node/source/merge_links.h"

#include "catalog/base/count.h"
#include "catalog/base/values.h"
#include "catalog/model/property.h"
#include "node/source/merge_state.h"

struct search {
	const struct catalog_value *known;
	struct catalog_value *found; /* receives the new links, unless it is NULL */
	bool has_new;
	int error;
};

static enum catalog_property_type type_of(enum catalog_property_type class, const char *key)
{
	const struct catalog_property *property =
		class < CATALOG_PROPERTY_CLASSES ? catalog_property_find(class, key) : NULL;

	return property != NULL ? property->type : CATALOG_PROPERTY_MAP;
}

static void visit(struct search *search, enum catalog_property_type type,
		  const struct catalog_value *value)
{
	const char *link = catalog_value_text(value);

	if (type != CATALOG_PROPERTY_URL && type != CATALOG_PROPERTY_DISTRIBUTION &&
	    type != CATALOG_PROPERTY_SERVICE)
		return;
	if (link != NULL && catalog_value_get(search->known, link) == NULL) {
		search->has_new = true;
		if (search->found != NULL)
			catalog_map_put(&search->error, search->found, link,
					catalog_value_new_bool(true));
	}
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		visit(search, key != NULL ? type_of(type, key) : type, child);
	}
}

static enum catalog_property_type type_of_field(const struct node_field *field)
{
	if (field->key == NULL)
		return is_in_file(field) ? CATALOG_PROPERTY_DISTRIBUTION : CATALOG_PROPERTY_MAP;
	if (field->subkey != NULL && strcmp(field->subkey, CATALOG_TERMS_SAMPLE) == 0)
		return CATALOG_PROPERTY_URL;
	return type_of(is_in_file(field) ? CATALOG_PROPERTY_DISTRIBUTION : CATALOG_PROPERTY_DATASET,
		       field->key);
}

struct catalog_value *node_merge_links_published(int *error, const struct node_fields *fields)
{
	struct search search = {.error = *error};

	search.found = catalog_map_check(&search.error, catalog_value_new_map());
	for (size_t i = 0; i < fields->count; i++)
		if (fields->items[i].key != NULL)
			visit(&search, type_of_field(&fields->items[i]),
			      fields->items[i].value[LISTING]);
	*error = search.error;
	return search.found;
}

bool node_merge_links_has_new(const struct node_field *field, enum node_fields_side side,
			      const struct catalog_value *known)
{
	struct search search = {.known = known};

	visit(&search, type_of_field(field), field->value[side]);
	return search.has_new;
}

/* A table's column of links gives a file or the landing page, depending on the cell. */
static bool is_main_link(const struct node_field *field)
{
	return field->key == NULL ? is_in_file(field) : strcmp(field->key, "landingPage") == 0;
}

unsigned node_merge_links_likeness(const struct node_field *old, const struct node_field *added)
{
	static const char *const keys[] = {"downloadURL", "title", "accessURL", "format"};
	unsigned score = 1;

	if (old->value[LISTING] == NULL || old->value[RECORD] != NULL)
		return 0;
	if (!is_main_link(old) || !is_main_link(added)) /* another link of the same file */
		return is_in_file(old) && old->path >> 32 == added->path >> 32 &&
		       node_merge_links_has_new(old, LISTING, NULL);
	if (old->key == NULL && node_derived_is_attached(old->value[LISTING]))
		return 0;
	if (old->key != NULL || added->key != NULL)
		return node_merge_links_has_new(old, LISTING, NULL);
	/* Each comparison is one binary digit, so an earlier key outweighs all later ones. */
	for (size_t k = 0; k < COUNT(keys); k++) {
		const struct catalog_value *own = catalog_value_get(old->value[LISTING], keys[k]);
		const struct catalog_value *given =
			catalog_value_get(added->value[RECORD], keys[k]);

		score = 2 * score + (own != NULL && catalog_values_match(own, given));
	}
	return 2 * score + node_gate_terms_differ(old->value[LISTING], NULL);
}
