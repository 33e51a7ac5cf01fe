/* DataCite qualifies values with attributes: a date is "Issued", a title is an "AlternativeTitle".
 * Each such property has a small table that maps the attribute to a listing property. */
#include "catalog/reader/xml/datacite.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/formats.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/shape.h"
#include "catalog/format/build/tree.h"

/* Maps an attribute value to a key. */
struct kind {
	const char *said;
	const char *key;
};

static const char *key_of(const struct kind *kinds, size_t count, const struct catalog_value *value,
			  const char *attribute)
{
	const char *said = catalog_value_text(catalog_value_get(value, attribute));

	for (size_t i = 0; said != NULL && i < count; i++)
		if (strcasecmp(said, kinds[i].said) == 0)
			return kinds[i].key;
	return NULL;
}

/* Keep a value in "extra", with the value of its attribute as the key. */
static void keep_as(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value, const char *attribute)
{
	struct catalog_value *copy = catalog_value_clone(value);
	struct catalog_value *type = catalog_value_take(copy, attribute);

	catalog_reader_tree_keep(build, target->into, catalog_value_text(type), copy);
	catalog_value_free(type);
	catalog_value_free(copy);
}

static void keep(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	catalog_reader_tree_keep(build, target->into, target->from, value);
}

/* --- names ----------------------------------------------------------------------------------- */

/* Convert an identifier to a URL: the DOI "10.5072/a" becomes "https://doi.org/10.5072/a".  Other
 * identifiers are unchanged.  Returns NULL if there is no text. */
static struct catalog_value *address_of(struct catalog_reader_build *build,
					const struct catalog_value *value, const char *attribute)
{
	static const struct kind resolvers[] = {
		{"DOI", "https://doi.org/"},
		{"Handle", "https://hdl.handle.net/"},
		{"ORCID", "https://orcid.org/"},
		{"ROR", "https://ror.org/"},
	};
	const char *resolver = key_of(resolvers, COUNT(resolvers), value, attribute);
	char room[32];
	const char *text = catalog_reader_build_text(value, room);
	struct catalog_buffer address = {0};
	struct catalog_value *made;
	int r;

	if (text == NULL)
		return NULL;
	r = catalog_buffer_print(&address, "%s%s",
				 resolver == NULL || strstr(text, "://") != NULL ? "" : resolver,
				 text);
	made = r == 0 ? catalog_value_new_string_n((const char *)address.bytes, address.len) : NULL;
	if (made == NULL)
		build->error = -ENOMEM;
	catalog_buffer_close(&address);
	return made;
}

/* A DOI is both the identifier and the landing page. */
static void identifier(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	const struct catalog_reader_build_target page = {target->into, "", "landingPage",
							 target->from};
	struct catalog_value *address = address_of(build, value, "identifierType");
	const char *text = catalog_value_text(address);

	catalog_reader_field_lines(build, target, value);
	if (text != NULL && strncmp(text, "http", 4) == 0)
		catalog_reader_field_url(build, &page, address);
	catalog_value_free(address);
}

static void titles(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *type = catalog_value_text(catalog_value_get(one, "titleType"));

		if (type == NULL || (strcasecmp(type, "TranslatedTitle") == 0 &&
				     catalog_value_get(one, "@language") != NULL))
			catalog_reader_field_title(build, target, one);
		else
			keep_as(build, target, one, "titleType");
	}
}

static void agents(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"creatorName", "name"}, {"contributorName", "name"}, {"nameIdentifier", "id"}};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *type = catalog_value_text(catalog_value_get(one, "contributorType"));
		bool is_contact = type != NULL && strcasecmp(type, "ContactPerson") == 0;
		struct catalog_value *source, *node, *id;

		if (strcmp(target->from, "contributor") == 0 && !is_contact) {
			keep(build, target, one);
			continue;
		}
		source = catalog_value_clone(one);
		node = catalog_reader_tree_node(build, moves, COUNT(moves), source);
		id = catalog_value_take(node, "id");
		if (id != NULL)
			catalog_reader_tree_set(build, node, "id",
						address_of(build, catalog_reader_build_at(id, 0),
							   "nameIdentifierScheme"));
		catalog_value_free(catalog_value_take(source, "contributorType"));
		catalog_value_free(id);
		if (node != NULL)
			catalog_reader_tree_keep_all(build, node, source);
		catalog_value_free(source);
		if (build->error == 0 && is_contact)
			catalog_reader_part_contacts(build, target, node);
		else if (build->error == 0)
			catalog_reader_part_agents(build, target, node);
		catalog_value_free(node);
	}
}

static void publisher(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value)
{
	static const struct catalog_reader_tree_move moves[] = {{"publisherIdentifier", "id"}};
	struct catalog_value *node = catalog_reader_tree_named(
		build, catalog_reader_build_at(value, 0), moves, COUNT(moves));

	if (node != NULL)
		catalog_reader_part_agent(build, target, node);
	catalog_value_free(node);
}

/* --- dates, descriptions, relations ---------------------------------------------------------- */

static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const struct kind kinds[] = {
		{"Issued", "issued"},     {"Available", "issued"},   {"Updated", "modified"},
		{"Coverage", "temporal"}, {"Collected", "temporal"},
	};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *key = key_of(kinds, COUNT(kinds), one, "dateType");
		const char *type = catalog_value_text(catalog_value_get(one, "dateType"));
		const struct catalog_reader_build_target to = {target->into, "", key,
							       type == NULL ? target->from : type};
		char room[32];
		const char *text = catalog_reader_build_text(one, room);
		struct catalog_value *plain = text == NULL ? NULL : catalog_value_new_string(text);

		if (plain != NULL && catalog_reader_tree_has(one, "dateType", "Withdrawn"))
			catalog_reader_hidden_add(&build->hidden, CATALOG_READER_DELETED, false);
		if (plain != NULL && key != NULL && strcmp(key, "temporal") == 0) {
			catalog_reader_part_periods(build, &to, plain);
		} else if (plain != NULL && key != NULL &&
			   catalog_value_get(to.into, key) == NULL) {
			catalog_reader_field_date(build, &to, plain);
		} else {
			catalog_reader_tree_keep(build, to.into, to.from, plain);
		}
		catalog_value_free(plain);
	}
}

/* The publication year is the fallback for the issue date. */
static void year(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	if (catalog_value_get(target->into, target->key) == NULL)
		catalog_reader_field_date(build, target, value);
}

static void descriptions(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value)
{
	static const struct kind kinds[] = {{"Abstract", "description"}, {"Methods", "provenance"}};
	struct catalog_value *groups = catalog_map_check(&build->error, catalog_value_new_map());

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *key = key_of(kinds, COUNT(kinds), one, "descriptionType");
		const char *type = catalog_value_text(catalog_value_get(one, "descriptionType"));

		if (key == NULL && type == NULL)
			key = "description";
		if (key == NULL)
			keep_as(build, target, one, "descriptionType");
		else if (catalog_reader_build_add(groups, key, catalog_value_clone(one)) != 0)
			build->error = -ENOMEM;
	}
	for (size_t i = 0; i < catalog_value_count(groups) && build->error == 0; i++) {
		struct catalog_reader_build_target to = *target;
		const struct catalog_value *texts = catalog_value_at(groups, i, &to.key);

		catalog_reader_tree_paragraphs(build, &to, texts);
	}
	catalog_value_free(groups);
}

static void relations(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_value *value)
{
	static const struct kind kinds[] = {
		{"IsNewVersionOf", "isVersionOf"},    {"IsVersionOf", "isVersionOf"},
		{"HasVersion", "hasVersion"},         {"IsPreviousVersionOf", "hasVersion"},
		{"IsCitedBy", "isReferencedBy"},      {"IsReferencedBy", "isReferencedBy"},
		{"IsDocumentedBy", "isReferencedBy"}, {"IsSupplementTo", "isReferencedBy"},
		{"IsDerivedFrom", "source"},
	};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *key = key_of(kinds, COUNT(kinds), one, "relationType");
		struct catalog_reader_build_target to = *target;
		struct catalog_value *address = address_of(build, one, "relatedIdentifierType");

		if (key != NULL)
			to.key = key;
		if (address != NULL)
			catalog_reader_field_lines(build, &to, address);
		catalog_value_free(address);
	}
}

/* --- rights, subjects, types ----------------------------------------------------------------- */

/* <rights rightsURI="..." rightsIdentifier="CC-BY-4.0">text</rights> */
static void rights(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	struct catalog_value *list = catalog_map_check(&build->error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *one = catalog_value_clone(catalog_reader_build_at(value, i));
		struct catalog_value *url = NULL, *name = NULL;

		if (catalog_value_type(one) == CATALOG_VALUE_MAP) {
			url = catalog_value_take(one, "rightsURI");
			name = catalog_value_take(one, "rightsIdentifier");
		}
		catalog_reader_tree_set(build, one, "@id", url);
		if (name != NULL && catalog_value_get(one, "@value") == NULL)
			catalog_reader_tree_set(build, one, "@value", name);
		else
			catalog_value_free(name);
		catalog_map_push(&build->error, list, one);
	}
	if (build->error == 0)
		catalog_reader_rights_field(build, target, list);
	catalog_value_free(list);
}

static void subjects(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	const struct catalog_reader_build_target theme = {target->into, "", "theme", target->from};

	catalog_reader_field_keywords(build, target, value);
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *url =
			catalog_value_get(catalog_reader_build_at(value, i), "valueURI");

		if (url != NULL)
			catalog_reader_field_lines(build, &theme, url);
	}
}

static void type(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	const struct catalog_value *one = catalog_reader_build_at(value, 0);
	const struct catalog_value *general = catalog_value_get(one, "resourceTypeGeneral");
	const char *said = catalog_value_text(general);
	char room[32];
	const char *text = catalog_reader_build_text(one, room);

	if (said != NULL && strcasecmp(said, "Dataset") != 0)
		catalog_reader_field_line(build, target, general);
	if (text != NULL && strcasecmp(text, "Dataset") != 0) {
		if (said == NULL)
			catalog_reader_field_line(build, target, one);
		else if (strcasecmp(text, said) != 0)
			catalog_reader_tree_keep(build, target->into, target->from,
						 catalog_value_get(one, "@value"));
	}
}

/* --- places ---------------------------------------------------------------------------------- */

/* Read a box: "south west north east" in kernel 3, or four members in kernel 4. */
static struct catalog_value *box_of(struct catalog_reader_build *build,
				    const struct catalog_value *box)
{
	static const char *const sides[] = {"westBoundLongitude", "southBoundLatitude",
					    "eastBoundLongitude", "northBoundLatitude"};
	const char *old = catalog_value_text(box);
	char parts[4][32], text[160];

	if (old != NULL &&
	    sscanf(old, "%31s %31s %31s %31s", parts[1], parts[0], parts[3], parts[2]) != 4)
		return NULL;
	for (size_t i = 0; old == NULL && i < COUNT(sides); i++) {
		char room[32];
		const char *side =
			catalog_reader_build_text(catalog_value_get(box, sides[i]), room);

		if (side == NULL)
			return NULL;
		snprintf(parts[i], sizeof parts[i], "%s", side);
	}
	snprintf(text, sizeof text, "%s,%s,%s,%s", parts[0], parts[1], parts[2], parts[3]);
	return catalog_map_check(&build->error, catalog_value_new_string(text));
}

/* Convert "latitude longitude", or two members, to a WKT point. */
static struct catalog_value *point_of(struct catalog_reader_build *build,
				      const struct catalog_value *point)
{
	const char *old = catalog_value_text(point);
	const char *longitude = catalog_value_text(catalog_value_get(point, "pointLongitude"));
	const char *latitude = catalog_value_text(catalog_value_get(point, "pointLatitude"));
	char parts[2][32], text[100];

	if (old != NULL && sscanf(old, "%31s %31s", parts[0], parts[1]) == 2) {
		latitude = parts[0];
		longitude = parts[1];
	}
	if (longitude == NULL || latitude == NULL)
		return NULL;
	snprintf(text, sizeof text, "POINT (%.31s %.31s)", longitude, latitude);
	return catalog_map_check(&build->error, catalog_value_new_string(text));
}

/* Take the polygons out of a geoLocation as WKT; NULL if it has none that can be read. */
static struct catalog_value *take_polygons(struct catalog_reader_build *build,
					   struct catalog_value *source)
{
	static const struct catalog_reader_shape_names names = {"polygonPoint", "pointLongitude",
								"pointLatitude", NULL};
	const struct catalog_value *group = catalog_value_get(source, "geoLocationPolygons");
	struct catalog_value *text = NULL;
	int r = catalog_reader_shape_polygons(
		catalog_value_get(group != NULL ? group : source, "geoLocationPolygon"), &names,
		&text);

	if (r == -ENOMEM)
		build->error = r;
	if (r == 0)
		catalog_value_free(catalog_reader_tree_take(
			build, source,
			group != NULL ? "geoLocationPolygons/geoLocationPolygon/polygonPoint"
				      : "geoLocationPolygon/polygonPoint"));
	return text;
}

/* A geoLocation has a name, a box, a point and polygons of one place. */
static void places(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *source =
			catalog_value_clone(catalog_reader_build_at(value, i));
		struct catalog_value *node = catalog_value_new_map();
		struct catalog_value *name =
			catalog_reader_tree_take(build, source, "geoLocationPlace");
		struct catalog_value *box =
			catalog_reader_tree_take(build, source, "geoLocationBox");
		struct catalog_value *point =
			catalog_reader_tree_take(build, source, "geoLocationPoint");
		struct catalog_value *polygons = take_polygons(build, source);

		if (source == NULL || node == NULL)
			build->error = -ENOMEM;
		catalog_reader_tree_set(build, node, "name", name);
		if (box != NULL)
			catalog_reader_tree_set(build, node, "bbox",
						box_of(build, catalog_reader_build_at(box, 0)));
		if (point != NULL)
			catalog_reader_tree_set(build, node, "geometry",
						point_of(build, catalog_reader_build_at(point, 0)));
		else if (polygons != NULL)
			catalog_reader_tree_set(build, node, "geometry",
						catalog_value_clone(polygons));
		if (build->error == 0)
			catalog_reader_part_places(build, target, node);
		if (point != NULL && polygons != NULL && build->error == 0)
			catalog_reader_part_places(build, target, polygons);
		catalog_value_free(polygons);
		catalog_reader_tree_keep(build, target->into, target->from, source);
		catalog_value_free(source);
		catalog_value_free(node);
		catalog_value_free(box);
		catalog_value_free(point);
	}
}

/* --- the table ------------------------------------------------------------------------------- */

static const struct catalog_reader_build_row rows[] = {
	{"identifier", "identifier", identifier},
	{"alternateIdentifiers/alternateIdentifier", "identifier", catalog_reader_field_lines},
	{"titles/title", "title", titles},
	{"creators/creator", "creator", agents},
	{"contributors/contributor", "contact", agents},
	{"publisher", "publisher", publisher},
	{"dates/date", "issued", dates},
	{"publicationYear", "issued", year},
	{"subjects/subject", "keyword", subjects},
	{"language", "language", catalog_reader_tree_languages},
	{"resourceType", "type", type},
	{"version", "version", catalog_reader_field_line},
	{"rightsList/rights", "rights", rights},
	{"rights", "rights", rights}, /* kernel 2 */
	{"descriptions/description", "description", descriptions},
	{"geoLocations/geoLocation", "spatial", places},
	{"relatedIdentifiers/relatedIdentifier", "relation", relations},
};

void catalog_reader_datacite_build(const char *language, struct catalog_value *record,
				   struct catalog_reader_build *build)
{
	struct catalog_value *formats, *sizes;
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(catalog_value_get(record, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, language);
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	formats = catalog_reader_tree_take(build, record, "formats/format");
	sizes = catalog_reader_tree_take(build, record, "sizes/size");
	catalog_reader_formats_put(build, formats, sizes);
	catalog_value_free(formats);
	catalog_value_free(sizes);
	catalog_reader_tree_keep_all(build, build->listing, record);
}
