/* Both formats are first stripped of their type elements (catalog/reader/xml/iso_plain.h), so that
 * one table of paths serves both.  Information that ISO spreads over several elements (parties,
 * extents, licences) has its own field handlers. */
#include "catalog/reader/xml/iso.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/format/build/hidden.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/person.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"
#include "catalog/reader/xml/iso_online.h"
#include "catalog/reader/xml/iso_plain.h"

/* --- extents ---------------------------------------------------------------------------------- */

/* Imports the spatial and temporal extent of an ISO 19139 or 19115-3 record. */

#define RING_POINT_MIN 4

/* --- polygons -------------------------------------------------------------------------------- */

/* The numbers in each position of a geometry; outer if it does not say. */
static long dimension_of(const struct catalog_value *geometry, long outer)
{
	const char *dimension = catalog_value_text(catalog_value_get(geometry, "srsDimension"));

	return dimension == NULL ? outer : strcmp(dimension, "3") == 0 ? 3 : 2;
}

/* Append the positions of a ring, "x y, x y, ...", to text.  Returns 0, -EBADMSG, -ENOMEM. */
static int write_ring(const struct catalog_value *ring, long dimension, size_t point_min,
		      struct catalog_buffer *text)
{
	static const char *const keys[] = {"posList", "pos", "coordinates"};
	const struct catalog_value *list = NULL;
	size_t count = 0;
	int r = 0;

	for (size_t i = 0; i < COUNT(keys) && list == NULL; i++)
		list = catalog_value_get(ring, keys[i]);
	dimension = dimension_of(list, dimension);
	for (size_t i = 0; i < catalog_reader_build_count(list); i++) {
		char room[32];
		const char *at = catalog_reader_build_text(catalog_reader_build_at(list, i), room);

		for (; r == 0 && at != NULL && at[strspn(at, " ,\t\r\n")] != '\0'; count++) {
			size_t len;

			at += strspn(at, " ,\t\r\n");
			len = strspn(at, "+-.0123456789eE");
			if (len == 0)
				return -EBADMSG;
			if ((long)(count % (size_t)dimension) < 2)
				r = catalog_buffer_print(text, "%s%.*s",
							 count == 0                       ? ""
							 : count % (size_t)dimension == 0 ? ", "
											  : " ",
							 (int)len, at);
			at += len;
		}
	}
	if (r == 0 && (count % (size_t)dimension != 0 || count < point_min * (size_t)dimension))
		r = -EBADMSG;
	return r;
}

/* The reference system as WKT has it in front: none where longitude is known to come first. */
static int write_system(const char *name, struct catalog_buffer *text)
{
	const char *code = name == NULL ? NULL : strrchr(name, ':');

	if (name != NULL && strchr(name, '/') != NULL)
		code = strrchr(name, '/');
	if (code == NULL || strstr(name, "EPSG") == NULL || strtol(code + 1, NULL, 10) <= 0)
		return 0;
	/* "EPSG:4326" is the old way to write it, and has the old order. */
	if (strncmp(name, "EPSG:", 5) == 0 &&
	    (strcmp(code + 1, "4326") == 0 || strcmp(code + 1, "4258") == 0))
		return 0;
	return catalog_buffer_print(text, "<http://www.opengis.net/def/crs/EPSG/0/%ld> ",
				    strtol(code + 1, NULL, 10));
}

/* Append "((ring), (hole))".  Returns 0, -EBADMSG, -ENOMEM. */
static int write_polygon(const struct catalog_value *polygon, long dimension,
			 struct catalog_buffer *text)
{
	const struct catalog_value *holes = catalog_value_get(polygon, "interior");
	int r = catalog_buffer_print(text, "((");

	dimension = dimension_of(polygon, dimension);
	if (r == 0)
		r = write_ring(catalog_value_get(polygon, "exterior"), dimension, RING_POINT_MIN,
			       text);
	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(holes); i++) {
		r = catalog_buffer_print(text, "), (");
		if (r == 0)
			r = write_ring(catalog_reader_build_at(holes, i), dimension, RING_POINT_MIN,
				       text);
	}
	return r == 0 ? catalog_buffer_print(text, "))") : r;
}

/* Gather copies of the polygons in a geometry, and the first reference system that is named. */
static int gather_polygons(const struct catalog_value *value, struct catalog_value *polygons,
			   const char **system)
{
	static const char *const members[] = {"surfaceMember", "surfaceMembers", "polygonMember",
					      "patches"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (*system == NULL)
			*system = catalog_value_text(catalog_value_get(one, "srsName"));
		if (catalog_value_get(one, "exterior") != NULL)
			r = catalog_value_append(polygons, catalog_value_clone(one));
		for (size_t k = 0; r == 0 && k < COUNT(members); k++)
			r = gather_polygons(catalog_value_get(one, members[k]), polygons, system);
	}
	return r;
}

/* Append the WKT of polygons or, if there are none, of a point or line. */
static int write_geometry(const struct catalog_value *geometry,
			  const struct catalog_value *polygons, struct catalog_buffer *text)
{
	size_t count = catalog_value_count(polygons);
	long dimension = dimension_of(geometry, 2);
	struct catalog_buffer points = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		r = catalog_buffer_print(text, "%s",
					 i > 0       ? ", "
					 : count > 1 ? "MULTIPOLYGON ("
						     : "POLYGON ");
		if (r == 0)
			r = write_polygon(catalog_value_at(polygons, i, NULL), dimension, text);
	}
	if (count > 0)
		return r == 0 && count > 1 ? catalog_buffer_print(text, ")") : r;
	r = write_ring(geometry, dimension, 1, &points);
	if (r == 0)
		r = catalog_buffer_print(
			text, "%s (%.*s)",
			memchr(points.bytes, ',', points.len) == NULL ? "POINT" : "LINESTRING",
			(int)points.len, (const char *)points.bytes);
	catalog_buffer_close(&points);
	return r;
}

/* The WKT of a geometry of GML; NULL if it cannot be read. */
static struct catalog_value *geometry_of(struct catalog_reader_build *build,
					 const struct catalog_value *geometry)
{
	struct catalog_value *polygons = catalog_value_new_list(), *wkt = NULL;
	struct catalog_buffer text = {0};
	const char *system = NULL;
	int r = polygons == NULL ? -ENOMEM : gather_polygons(geometry, polygons, &system);

	if (r == 0)
		r = write_system(system, &text);
	if (r == 0)
		r = write_geometry(geometry, polygons, &text);
	catalog_value_free(polygons);
	if (r == 0)
		wkt = catalog_value_new_string_n((const char *)text.bytes, text.len);
	if (r == -ENOMEM || (r == 0 && wkt == NULL))
		build->error = -ENOMEM;
	catalog_buffer_close(&text);
	return wkt;
}

/* --- places ---------------------------------------------------------------------------------- */

/* "west,south,east,north", as the places of catalog/format/build/part.h are read; NULL if one is
 * missing.
 */
static struct catalog_value *box_of(struct catalog_reader_build *build,
				    const struct catalog_value *element)
{
	static const char *const sides[] = {"westBoundLongitude", "southBoundLatitude",
					    "eastBoundLongitude", "northBoundLatitude"};
	char text[200] = "";
	size_t len = 0;

	for (size_t i = 0; i < COUNT(sides); i++) {
		char room[32];
		const char *side =
			catalog_reader_build_text(catalog_value_get(element, sides[i]), room);

		if (side == NULL || strlen(side) > 40)
			return NULL;
		if (i > 0)
			text[len++] = ',';
		for (; *side != '\0'; side++)
			text[len++] = (char)(*side == ',' ? '.' : *side); /* "8,5" */
		text[len] = '\0';
	}
	return catalog_map_check(&build->error, catalog_value_new_string(text));
}

/* Whether an element says where the dataset is not. */
static bool is_outside(const struct catalog_value *element)
{
	const char *code = catalog_value_text(catalog_value_get(element, "extentTypeCode"));

	return code != NULL && (strcmp(code, "0") == 0 || strcmp(code, "false") == 0);
}

/* What an element says of a place, as a node; NULL if nothing that is known. */
static struct catalog_value *place_of(struct catalog_reader_build *build,
				      const struct catalog_value *element)
{
	const struct catalog_value *identifier = catalog_value_get(element, "geographicIdentifier");
	const struct catalog_value *name = catalog_value_get(identifier, "code");
	const struct catalog_value *id = catalog_value_get(catalog_reader_build_first(name), "@id");
	struct catalog_value *node;

	if (is_outside(element))
		return NULL;
	node = catalog_value_new_map();
	if (catalog_map_check(&build->error, node) == NULL)
		return NULL;
	catalog_reader_tree_set(build, node, "bbox", box_of(build, element));
	catalog_reader_tree_set(build, node, "geometry",
				geometry_of(build, catalog_value_get(element, "polygon")));
	if (name != NULL)
		catalog_reader_tree_set(build, node, "name", catalog_value_clone(name));
	if (id != NULL)
		catalog_reader_tree_set(build, node, "id", catalog_value_clone(id));
	if (catalog_value_count(node) > 0)
		return node;
	catalog_value_free(node);
	return NULL;
}

/* One name, one box and one geometry are one place; of several nobody can tell which belong
 * together.  Returns that place, or NULL. */
static struct catalog_value *join(struct catalog_reader_build *build,
				  const struct catalog_value *nodes)
{
	struct catalog_value *place = catalog_map_check(&build->error, catalog_value_new_map());

	for (size_t i = 0; i < catalog_value_count(nodes); i++) {
		const struct catalog_value *node = catalog_value_at(nodes, i, NULL);

		for (size_t k = 0; k < catalog_value_count(node); k++) {
			const char *key;
			const struct catalog_value *value = catalog_value_at(node, k, &key);

			if (catalog_value_get(place, key) != NULL) {
				catalog_value_free(place);
				return NULL;
			}
			catalog_reader_tree_set(build, place, key, catalog_value_clone(value));
		}
	}
	return place;
}

static void put_places(struct catalog_reader_build *build, struct catalog_value *extent)
{
	const struct catalog_reader_build_target target = {build->listing, "", "spatial", "extent"};
	struct catalog_value *elements =
		catalog_reader_tree_take(build, extent, "geographicElement");
	struct catalog_value *nodes = catalog_map_check(&build->error, catalog_value_new_list());
	struct catalog_value *named, *joined;
	bool has_name = false;

	for (size_t i = 0; i < catalog_reader_build_count(elements) && build->error == 0; i++) {
		const struct catalog_value *element = catalog_reader_build_at(elements, i);
		struct catalog_value *node = place_of(build, element);

		has_name = has_name || catalog_value_get(node, "name") != NULL;
		if (node == NULL)
			catalog_reader_tree_keep(build, build->listing, "geographicElement",
						 element);
		else if (catalog_value_append(nodes, node) != 0)
			build->error = -ENOMEM;
	}
	named = has_name ? NULL
			 : catalog_reader_tree_node(
				   build, &(struct catalog_reader_tree_move){"description", "name"},
				   1, extent);
	if (catalog_value_count(named) > 0 && build->error == 0) {
		catalog_map_push(&build->error, nodes, named);
		named = NULL;
	}
	joined = join(build, nodes);
	if (build->error == 0)
		catalog_reader_part_places(build, &target, joined != NULL ? joined : nodes);
	catalog_value_free(joined);
	catalog_value_free(named);
	catalog_value_free(nodes);
	catalog_value_free(elements);
}

/* --- periods --------------------------------------------------------------------------------- */

/* Leave of an end of a period only its date: "now" and "unknown" are open ends. */
static void settle(struct catalog_reader_build *build, struct catalog_value *node, const char *key)
{
	struct catalog_value *end = catalog_value_take(node, key);
	const struct catalog_value *one = catalog_reader_build_first(end);

	if (catalog_value_type(one) == CATALOG_VALUE_MAP)
		one = catalog_value_get(one, "@value");
	if (one != NULL)
		catalog_reader_tree_set(build, node, key, catalog_value_clone(one));
	catalog_value_free(end);
}

static void put_periods(struct catalog_reader_build *build, struct catalog_value *extent)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"extent/beginPosition", "start"}, {"extent/begin/timePosition", "start"},
		{"extent/endPosition", "end"},     {"extent/end/timePosition", "end"},
		{"extent/timePosition", "start"},
	};
	const struct catalog_reader_build_target target = {build->listing, "", "temporal",
							   "extent"};
	struct catalog_value *elements = catalog_reader_tree_take(build, extent, "temporalElement");

	for (size_t i = 0; i < catalog_reader_build_count(elements) && build->error == 0; i++) {
		struct catalog_value *element =
			catalog_value_clone(catalog_reader_build_at(elements, i));
		bool is_instant = catalog_value_get(catalog_value_get(element, "extent"),
						    "timePosition") != NULL;
		struct catalog_value *node =
			catalog_reader_tree_node(build, moves, COUNT(moves), element);

		settle(build, node, "start");
		settle(build, node, "end");
		if (is_instant && catalog_value_get(node, "start") != NULL)
			catalog_reader_tree_set(
				build, node, "end",
				catalog_value_clone(catalog_value_get(node, "start")));
		if (build->error == 0 && catalog_value_count(node) > 0)
			catalog_reader_part_periods(build, &target, node);
		catalog_reader_tree_keep(build, build->listing, "temporalElement", element);
		catalog_value_free(element);
		catalog_value_free(node);
	}
	catalog_value_free(elements);
}

/* Convert each EX_Extent without type elements (catalog/reader/xml/iso_plain.h) to places and
 * periods; vertical extents go to "extra".  A catalog_reader_build_field. */
static void iso_extent_field(struct catalog_reader_build *build,
			     const struct catalog_reader_build_target *target,
			     const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *extent = catalog_map_check(
			&build->error, catalog_value_clone(catalog_reader_build_at(value, i)));

		put_places(build, extent);
		put_periods(build, extent);
		catalog_reader_tree_keep(build, target->into, target->from, extent);
		catalog_value_free(extent);
	}
}

/* --- parties ---------------------------------------------------------------------------------- */

/* Imports the publisher, creators and contacts of an ISO 19139 or 19115-3 record by their roles. */

static const struct {
	const char *role;
	const char *key;   /* the property; all other roles are contacts */
	unsigned nearness; /* to a publisher; 0: not at all */
} roles[] = {
	{"publisher", "publisher", 9},
	{"author", "creator", 0},
	{"coAuthor", "creator", 0},
	{"originator", "creator", 0},
	{"principalInvestigator", "creator", 0},
	{"owner", "contact", 5},
	{"custodian", "contact", 4},
	{"distributor", "contact", 3},
	{"resourceProvider", "contact", 2},
	{"pointOfContact", "contact", 1},
};

static const struct catalog_reader_tree_move moves[] = {
	{"role", "role"},
	{"individualName", "individualName"},
	{"party/individual/name", "individualName"},
	{"organisationName", "organisationName"},
	{"party/name", "organisationName"},
	{"contactInfo/address/electronicMailAddress", "email"},
	{"party/individual/contactInfo/address/electronicMailAddress", "email"},
	{"party/contactInfo/address/electronicMailAddress", "email"},
	{"contactInfo/phone/voice", "phone"},
	{"party/contactInfo/phone/number", "phone"},
	{"party/individual/contactInfo/phone/number", "phone"},
	{"contactInfo/onlineResource/linkage", "url"},
	{"party/contactInfo/onlineResource/linkage", "url"},
	{"party/individual/partyIdentifier/code", "id"},
	{"party/partyIdentifier/code", "id"},
};

/* The organisation that may stand for a publisher. */
struct candidate {
	struct catalog_value *name;
	unsigned nearness;
};

/* Name a node by one of its names, first before second; the other one is kept. */
static void choose_name(struct catalog_reader_build *build, struct catalog_value *node,
			const char *first, const char *second, bool is_line)
{
	struct catalog_value *name = catalog_value_take(node, first);
	struct catalog_value *other = catalog_value_take(node, second);

	if (name == NULL) {
		name = other;
		other = NULL;
	}
	catalog_reader_tree_keep(build, node, second, other);
	catalog_value_free(other);
	/* Of a name in several languages, a line has the main one. */
	if (is_line && catalog_reader_build_count(name) > 1) {
		struct catalog_value *all = name;

		name = catalog_value_clone(catalog_reader_build_at(all, 0));
		catalog_value_free(all);
	}
	catalog_reader_tree_set(build, node, "name", name);
}

/* Mark a node that will be named by its individualName.  A publisher is named by its organisation,
 * and some records repeat the organisation as the individual. */
static void mark_person(struct catalog_reader_build *build, struct catalog_value *node,
			bool is_publisher)
{
	const struct catalog_value *person = catalog_value_get(node, "individualName");
	const struct catalog_value *body = catalog_value_get(node, "organisationName");
	struct catalog_value *mark;

	if (person == NULL || (body != NULL && (is_publisher || catalog_value_equal(person, body))))
		return;
	mark = catalog_map_check(&build->error,
				 catalog_value_new_string(CATALOG_READER_PERSON_VALUE));
	catalog_reader_tree_keep(build, node, CATALOG_READER_PERSON_KEY, mark);
	catalog_value_free(mark);
}

static void remember(struct catalog_reader_build *build, const struct catalog_value *node,
		     unsigned nearness, struct candidate *candidate)
{
	const struct catalog_value *name = catalog_value_get(node, "organisationName");

	if (name == NULL || nearness <= candidate->nearness)
		return;
	catalog_value_free(candidate->name);
	candidate->name = catalog_value_clone(name);
	candidate->nearness = nearness;
	if (candidate->name == NULL)
		build->error = -ENOMEM;
}

/* Whether a party is only a link, as NOAA cites web pages. */
static bool is_link(const struct catalog_value *node, const struct catalog_value *party)
{
	return catalog_value_count(node) == 1 && catalog_value_get(node, "url") != NULL &&
	       catalog_value_get(party, "positionName") == NULL;
}

/* Put such a party as a page.  Its name and description are kept with its URL. */
static void put_page(struct catalog_reader_build *build, const struct catalog_value *url,
		     struct catalog_value *party)
{
	const struct catalog_reader_build_target page = {build->listing, "", "page", "onLine"};
	struct catalog_value *link =
		catalog_reader_tree_take(build, party, "contactInfo/onlineResource");

	catalog_reader_field_urls(build, &page, url);
	if (catalog_value_type(link) == CATALOG_VALUE_MAP)
		catalog_reader_tree_set(build, link, "linkage", catalog_value_clone(url));
	catalog_reader_tree_keep(build, build->listing, "onLine", link);
	catalog_reader_tree_keep(build, build->listing, "citedResponsibleParty", party);
	catalog_value_free(link);
}

/* Put one party, which is taken. */
static void put_party(struct catalog_reader_build *build, struct catalog_value *party,
		      struct candidate *candidate)
{
	struct catalog_value *node = catalog_reader_tree_node(build, moves, COUNT(moves), party);
	struct catalog_value *role = catalog_value_take(node, "role");
	const char *text = catalog_value_text(role);
	struct catalog_reader_build_target target = {build->listing, "", "contact", "contact"};
	unsigned nearness = 0;

	for (size_t i = 0; text != NULL && i < COUNT(roles); i++)
		if (strcmp(text, roles[i].role) == 0) {
			target.key = target.from = roles[i].key;
			nearness = roles[i].nearness;
		}
	if (strcmp(target.key, "publisher") == 0 &&
	    catalog_value_get(build->listing, "publisher") != NULL)
		target.key = target.from = "contact"; /* a listing has one */
	remember(build, node, nearness, candidate);
	if (is_link(node, party)) {
		put_page(build, catalog_value_get(node, "url"), party);
	} else if (catalog_value_count(node) > 0 && build->error == 0) {
		bool is_contact = strcmp(target.key, "contact") == 0;
		bool is_publisher = strcmp(target.key, "publisher") == 0;

		if (!is_contact)
			mark_person(build, node, is_publisher);
		if (is_publisher)
			choose_name(build, node, "organisationName", "individualName", false);
		else
			choose_name(build, node, "individualName", "organisationName", is_contact);
		if (is_contact && text != NULL && strcmp(text, "pointOfContact") != 0)
			catalog_reader_tree_keep(build, node, "role", role);
		catalog_reader_tree_keep_all(build, node, party);
		if (is_contact)
			catalog_reader_part_contacts(build, &target, node);
		else if (strcmp(target.key, "creator") == 0)
			catalog_reader_part_agents(build, &target, node);
		else
			catalog_reader_part_agent(build, &target, node);
	}
	catalog_value_free(role);
	catalog_value_free(node);
	catalog_value_free(party);
}

/* Put all parties at a path. */
static void put_all(struct catalog_reader_build *build, struct catalog_value *record,
		    const char *path, struct candidate *candidate)
{
	struct catalog_value *parties = catalog_reader_tree_take(build, record, path);

	for (size_t i = 0; i < catalog_reader_build_count(parties) && build->error == 0; i++) {
		struct catalog_value *party =
			catalog_value_clone(catalog_reader_build_at(parties, i));

		if (catalog_map_check(&build->error, party) != NULL)
			put_party(build, party, candidate);
	}
	catalog_value_free(parties);
}

/* Take the first organisation that maintains the record as the candidate. */
static void remember_maintainer(struct catalog_reader_build *build,
				const struct catalog_value *contacts, struct candidate *candidate)
{
	for (size_t i = 0; i < catalog_reader_build_count(contacts) && build->error == 0; i++) {
		struct catalog_value *party =
			catalog_value_clone(catalog_reader_build_at(contacts, i));
		struct catalog_value *node = NULL;

		if (catalog_map_check(&build->error, party) != NULL)
			node = catalog_reader_tree_node(build, moves, COUNT(moves), party);
		remember(build, node, 1, candidate);
		catalog_value_free(node);
		catalog_value_free(party);
	}
}

/* Move all parties from a record without type elements (catalog/reader/xml/iso_plain.h) to build.
 * The publisher defaults to the organisation with the closest role: owner, custodian, distributor,
 * provider, point of contact.  The metadata contact is used only if the dataset has no contact. */
static void iso_party_put(struct catalog_reader_build *build, struct catalog_value *record)
{
	const struct catalog_reader_build_target publisher = {build->listing, "", "publisher",
							      "publisher"};
	struct candidate candidate = {0};
	struct catalog_value *node;

	put_all(build, record, "identificationInfo/citation/citedResponsibleParty", &candidate);
	put_all(build, record, "identificationInfo/pointOfContact", &candidate);
	put_all(build, record, "distributionInfo/distributor/distributorContact", &candidate);
	if (catalog_value_get(build->listing, "contact") == NULL)
		put_all(build, record, "contact", &candidate);
	else
		remember_maintainer(build, catalog_value_get(record, "contact"), &candidate);
	if (candidate.name != NULL && build->error == 0 &&
	    catalog_value_get(build->listing, "publisher") == NULL) {
		node = catalog_value_new_map();
		if (catalog_map_check(&build->error, node) != NULL)
			catalog_reader_tree_set(build, node, "name", candidate.name);
		candidate.name = node == NULL ? candidate.name : NULL;
		if (build->error == 0)
			catalog_reader_part_agent(build, &publisher, node);
		catalog_value_free(node);
	}
	catalog_value_free(candidate.name);
}

/* --- keywords and themes --------------------------------------------------------------------- */

/* Keywords that have an IRI or come from the INSPIRE themes are also themes. */
static void put_themes(struct catalog_reader_build *build, const struct catalog_value *keywords,
		       const struct catalog_value *thesaurus)
{
	const struct catalog_reader_build_target target = {build->listing, "", "theme", "keyword"};
	const struct catalog_value *title = catalog_value_get(thesaurus, "title");
	char room[32];
	const char *name = catalog_reader_build_first_text(title, room);
	bool has_themes = name != NULL && strcasestr(name, "INSPIRE theme") != NULL;

	for (size_t i = 0; i < catalog_reader_build_count(keywords); i++) {
		const struct catalog_value *one = catalog_reader_build_at(keywords, i);
		const char *said = catalog_value_text(catalog_value_get(one, "@language"));

		if (catalog_value_get(one, "@id") != NULL ||
		    (has_themes && (said == NULL || strcmp(said, build->language) == 0)))
			catalog_reader_field_lines(build, &target, one);
	}
}

static void keywords(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *group =
			catalog_value_clone(catalog_reader_build_at(value, i));
		struct catalog_value *words = catalog_reader_tree_take(build, group, "keyword");
		struct catalog_value *title;

		if (words != NULL) {
			catalog_reader_field_keywords(build, target, words);
			put_themes(build, words, catalog_value_get(group, "thesaurusName"));
		}
		/* Keep only the thesaurus name, once. */
		title = catalog_reader_tree_take(build, group, "thesaurusName/title");
		if (title != NULL)
			catalog_reader_tree_keep(build, build->listing, "thesaurusName",
						 catalog_reader_build_at(title, 0));
		catalog_value_free(title);
		catalog_value_free(words);
		catalog_value_free(group);
	}
}

/* --- dates ----------------------------------------------------------------------------------- */

static const struct {
	const char *type;
	const char *key; /* other types go to "extra" under their own name */
} date_types[] = {
	{"publication", "issued"},  {"released", "issued"},       {"revision", "modified"},
	{"lastUpdate", "modified"}, {"lastRevision", "modified"},
};

/* Set a date, keeping the latest revision and the earliest publication. */
static void put_date(struct catalog_reader_build *build, const char *key,
		     const struct catalog_value *date)
{
	const struct catalog_reader_build_target target = {build->listing, "", key, key};
	const char *old = catalog_value_text(catalog_value_get(build->listing, key));
	const char *text = catalog_value_text(date);
	bool is_later;

	if (old != NULL && text != NULL) {
		is_later = strcmp(text, old) > 0;
		if (is_later != (strcmp(key, "modified") == 0))
			return;
		catalog_value_free(catalog_value_take(build->listing, key));
	}
	catalog_reader_field_date(build, &target, date);
}

static void dates(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	const struct catalog_value *creation = NULL;

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *date = catalog_value_get(one, "date");
		const char *type = catalog_value_text(catalog_value_get(one, "dateType"));
		const char *key = NULL;

		if (date == NULL)
			continue;
		for (size_t k = 0; type != NULL && k < COUNT(date_types); k++)
			if (strcmp(type, date_types[k].type) == 0)
				key = date_types[k].key;
		if (key != NULL)
			put_date(build, key, date);
		else if (type != NULL && strcmp(type, "creation") == 0 && creation == NULL)
			creation = date;
		else
			catalog_reader_tree_keep(build, build->listing,
						 type == NULL ? target->from : type, date);
	}
	if (creation == NULL)
		return;
	/* As in CKAN, the creation date is the fallback for the publication date. */
	if (catalog_value_get(build->listing, "issued") == NULL)
		put_date(build, "issued", creation);
	else
		catalog_reader_tree_keep(build, build->listing, "creation", creation);
}

/* --- constraints ----------------------------------------------------------------------------- */

/* Flag a classified resource as private.  Many public geoportal records are "restricted", so that
 * value is ignored. */
static void heed_class(struct catalog_reader_build *build, const struct catalog_value *class)
{
	static const char *const secrets[] = {"secret", "topSecret", "confidential"};

	for (size_t i = 0; i < catalog_reader_build_count(class); i++) {
		const char *text = catalog_value_text(catalog_reader_build_at(class, i));

		if (text != NULL && catalog_one_of_texts(text, secrets, 3))
			catalog_reader_hidden_add(&build->hidden, CATALOG_READER_PRIVATE, false);
	}
}

/* Read one MD_LegalConstraints or MD_SecurityConstraints, removing the texts that are used. */
static void put_constraints(struct catalog_reader_build *build, struct catalog_value *constraints,
			    struct catalog_value *words)
{
	struct catalog_value *access =
		catalog_reader_tree_take(build, constraints, "accessConstraints");
	struct catalog_value *use = catalog_reader_tree_take(build, constraints, "useConstraints");
	struct catalog_value *other =
		catalog_reader_tree_take(build, constraints, "otherConstraints");
	struct catalog_value *limits =
		catalog_reader_tree_take(build, constraints, "useLimitation");
	struct catalog_value *reference =
		catalog_reader_tree_take(build, constraints, "reference/title");
	struct catalog_value *class =
		catalog_reader_tree_take(build, constraints, "classification");

	heed_class(build, class);
	/* The codes determine whether the texts concern access or use; with both kinds, either. */
	catalog_reader_rights_put(build, other,
				  access != NULL && use == NULL   ? CATALOG_READER_RIGHTS_ACCESS
				  : use != NULL && access == NULL ? CATALOG_READER_RIGHTS_LICENSE
								  : CATALOG_READER_RIGHTS_WORDS,
				  words);
	catalog_reader_rights_put(build, reference, CATALOG_READER_RIGHTS_LICENSE, words);
	catalog_reader_rights_put(build, limits, CATALOG_READER_RIGHTS_WORDS, words);
	catalog_reader_rights_put(build, class, CATALOG_READER_RIGHTS_ACCESS, words);
	/* A bare code ("copyright", "license") names no terms, so put it back for keep_codes(). */
	catalog_reader_tree_set(build, constraints, "accessConstraints", access);
	catalog_reader_tree_set(build, constraints, "useConstraints", use);
	catalog_value_free(other);
	catalog_value_free(limits);
	catalog_value_free(reference);
	catalog_value_free(class);
}

/* Keep the codes, except "otherRestrictions", which only refers to the accompanying text. */
static void keep_codes(struct catalog_reader_build *build, struct catalog_value *constraints,
		       const char *key, struct catalog_value *words)
{
	const struct catalog_reader_build_target target = {build->listing, "", "accessRights", key};
	struct catalog_value *codes = catalog_value_take(constraints, key);

	for (size_t i = 0; i < catalog_reader_build_count(codes) && build->error == 0; i++) {
		const struct catalog_value *code = catalog_reader_build_at(codes, i);
		const char *text = catalog_value_text(code);

		if (text != NULL && strcmp(text, "otherRestrictions") == 0)
			continue;
		if (strcmp(key, "accessConstraints") == 0 &&
		    catalog_value_get(build->listing, "accessRights") == NULL)
			catalog_reader_field_line(build, &target, code);
		else
			catalog_reader_tree_keep(build, build->listing, key, code);
		if (strcmp(key, "accessConstraints") == 0)
			catalog_reader_rights_restrict(build, text, words);
	}
	catalog_value_free(codes);
}

static void constraints(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			const struct catalog_value *value)
{
	struct catalog_value *words = catalog_value_new_list(), *all = catalog_value_new_list();

	if (words == NULL || all == NULL || catalog_reader_build_gather(all, value) != 0)
		build->error = -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all) && build->error == 0; i++)
		put_constraints(build,
				(struct catalog_value *)(uintptr_t)catalog_value_at(all, i, NULL),
				words); /* we own the list */
	/* Handle codes last, because a text takes precedence unless the code is stricter. */
	for (size_t i = 0; i < catalog_value_count(all) && build->error == 0; i++) {
		struct catalog_value *one =
			(struct catalog_value *)(uintptr_t)catalog_value_at(all, i, NULL);

		keep_codes(build, one, "accessConstraints", words);
		keep_codes(build, one, "useConstraints", words);
	}
	if (catalog_value_count(words) > 0 && build->error == 0)
		catalog_reader_tree_paragraphs(build, target, words);
	catalog_reader_tree_keep(build, build->listing, "resourceConstraints", all);
	catalog_value_free(all);
	catalog_value_free(words);
}

/* --- the rest -------------------------------------------------------------------------------- */

/* Passed conformance reports become conformsTo; failed and untested ones are kept in "extra". */
static void reports(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *report = catalog_reader_build_at(value, i);
		const struct catalog_value *result = catalog_value_get(report, "result");
		const char *pass = catalog_value_text(catalog_value_get(result, "pass"));
		const struct catalog_value *title =
			catalog_value_get(catalog_value_get(result, "specification"), "title");

		if (pass != NULL && title != NULL &&
		    (strcmp(pass, "true") == 0 || strcmp(pass, "1") == 0))
			catalog_reader_field_lines(build, target,
						   catalog_reader_build_at(title, 0));
		else
			catalog_reader_tree_keep(build, build->listing, "report", report);
	}
}

/* Set the resource type, unless it is "dataset", which is the default. */
static void type(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_first_text(value, room);

	if (text != NULL && strcasecmp(text, "dataset") != 0)
		catalog_reader_field_line(build, target, value);
}

static const struct catalog_reader_build_row rows[] = {
	{"fileIdentifier", "identifier", catalog_reader_field_lines},
	{"metadataIdentifier/code", "identifier", catalog_reader_field_lines},
	{"identificationInfo/citation/identifier/code", "identifier", catalog_reader_field_lines},
	{"dataSetURI", "identifier", catalog_reader_field_lines},
	{"identificationInfo/citation/title", "title", catalog_reader_field_title},
	{"identificationInfo/abstract", "description", catalog_reader_tree_paragraphs},
	{"identificationInfo/descriptiveKeywords", "keyword", keywords},
	{"identificationInfo/topicCategory", "theme", catalog_reader_field_lines},
	{"identificationInfo/resourceConstraints", "rights", constraints},
	{"identificationInfo/citation/date", "issued", dates},
	{"identificationInfo/citation/edition", "version", catalog_reader_field_line},
	{"identificationInfo/resourceMaintenance/maintenanceAndUpdateFrequency", "frequency",
	 catalog_reader_field_line},
	{"identificationInfo/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/defaultLocale/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/otherLocale/language", "language", catalog_reader_tree_languages},
	{"identificationInfo/extent", "spatial", iso_extent_field},
	{"distributionInfo", "distribution", catalog_reader_iso_online_field},
	{"metadataLinkage/linkage", "landingPage", catalog_reader_field_url},
	{"dataQualityInfo/lineage/statement", "provenance", catalog_reader_tree_paragraphs},
	{"resourceLineage/statement", "provenance", catalog_reader_tree_paragraphs},
	{"dataQualityInfo/report", "conformsTo", reports},
	{"hierarchyLevel", "type", type},
	{"metadataScope/resourceScope", "type", type},
	{"parentIdentifier", "relation", catalog_reader_field_lines},
	/* Properties of the record itself, not of the dataset. */
	{"characterSet", NULL, NULL},
	{"locale", NULL, NULL},
	{"otherLocale", NULL, NULL},
	{"defaultLocale", NULL, NULL},
	{"metadataStandardName", NULL, NULL},
	{"metadataStandardVersion", NULL, NULL},
	{"metadataStandard", NULL, NULL},
	{"identificationInfo/characterSet", NULL, NULL},
	{"identificationInfo/defaultLocale", NULL, NULL},
	{"identificationInfo/otherLocale", NULL, NULL},
	/* The dataset's remaining properties: scale, purpose, status, ... */
	{"identificationInfo", "extra", catalog_reader_tree_rest},
};

/* Find the default language of the record's text. */
static void find_language(struct catalog_value *record, const char *language,
			  char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	struct catalog_value *said = catalog_value_take(record, "language");
	const struct catalog_value *locale = catalog_value_get(record, "defaultLocale");

	if (catalog_reader_build_language(said, ret_tag) != 0 &&
	    catalog_reader_build_language(catalog_value_get(locale, "language"), ret_tag) != 0)
		snprintf(ret_tag, CATALOG_READER_LANGUAGE_BYTES, "%s", language);
	catalog_value_free(said);
}

void catalog_reader_iso_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES] = "";
	struct catalog_value *plain = NULL;
	const struct catalog_value *own; /* the constraints of the record itself */
	int r = catalog_reader_iso_plain_copy(record, &plain);

	if (r == 0)
		find_language(plain, language, tag);
	catalog_reader_build_init(build, tag);
	if (r != 0) {
		build->error = r;
		return;
	}
	own = catalog_value_get(plain, "metadataConstraints");
	for (size_t i = 0; i < catalog_reader_build_count(own); i++)
		heed_class(build,
			   catalog_value_get(catalog_reader_build_at(own, i), "classification"));
	iso_party_put(build, plain);
	catalog_reader_tree_build(build, rows, COUNT(rows), plain);
	catalog_reader_tree_keep_all(build, build->listing, plain);
	catalog_value_free(plain);
}
