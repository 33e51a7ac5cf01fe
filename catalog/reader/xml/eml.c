#include "catalog/reader/xml/eml.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/shape.h"
#include "catalog/format/build/tree.h"
#include "catalog/base/url.h"

#define NAME_BYTES 300

const char *const catalog_reader_eml_without[] = {"attributeList", "constraint", "unitList", NULL};

/* --- people ---------------------------------------------------------------------------------- */

static const char *text_at(const struct catalog_value *value, const char *key, char room[32])
{
	const struct catalog_value *one = catalog_value_get(value, key);

	return catalog_reader_build_count(one) == 0
		       ? NULL
		       : catalog_reader_build_text(catalog_reader_build_at(one, 0), room);
}

/* "Ann Byrne", or the organisation if nobody is named. */
static void name_party(const struct catalog_value *party, char ret_name[NAME_BYTES])
{
	const struct catalog_value *person = catalog_value_get(party, "individualName");
	char rooms[4][32];
	const char *given = text_at(person, "givenName", rooms[0]);
	const char *last = text_at(person, "surName", rooms[1]);
	const char *organisation = text_at(party, "organizationName", rooms[2]);
	const char *position = text_at(party, "positionName", rooms[3]);

	if (last != NULL)
		snprintf(ret_name, NAME_BYTES, "%s%s%s", given == NULL ? "" : given,
			 given == NULL ? "" : " ", last);
	else
		snprintf(ret_name, NAME_BYTES, "%s",
			 organisation != NULL ? organisation
			 : position != NULL   ? position
					      : "");
}

static void parties(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	static const char *const moves[][2] = {{"electronicMailAddress", "email"},
					       {"onlineUrl", "url"},
					       {"phone", "phone"},
					       {"userId", "id"}};
	bool is_contact = strcmp(target->key, "contact") == 0;

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *node = catalog_value_new_map();
		char name[NAME_BYTES], room[32];

		name_party(one, name);
		if (node == NULL)
			build->error = -ENOMEM;
		if (name[0] != '\0')
			catalog_reader_tree_set(build, node, "name",
						catalog_value_new_string(name));
		for (size_t k = 0; k < COUNT(moves); k++) {
			const char *text = text_at(one, moves[k][0], room);

			if (text != NULL && (k < 2 || (k == 2) == is_contact))
				catalog_reader_tree_set(build, node, moves[k][1],
							catalog_value_new_string(text));
		}
		if (build->error == 0 && is_contact)
			catalog_reader_part_contacts(build, target, node);
		else if (build->error == 0 && strcmp(target->key, "creator") == 0)
			catalog_reader_part_agents(build, target, node);
		else if (build->error == 0 && catalog_value_get(target->into, target->key) == NULL)
			catalog_reader_part_agent(build, target, node);
		catalog_value_free(node);
	}
}

/* Without a publisher, the organisation of the first creator is it. */
static void find_publisher(struct catalog_reader_build *build, const struct catalog_value *creator)
{
	const struct catalog_reader_build_target target = {build->listing, "", "publisher",
							   "creator"};
	const struct catalog_value *one = catalog_reader_build_count(creator) == 0
						  ? NULL
						  : catalog_reader_build_at(creator, 0);
	const struct catalog_value *name = catalog_value_get(one, "organizationName");

	if (name != NULL && catalog_reader_build_count(name) > 0 && build->error == 0 &&
	    catalog_value_get(build->listing, "publisher") == NULL)
		catalog_reader_part_agent(build, &target, catalog_reader_build_at(name, 0));
}

/* --- where and when -------------------------------------------------------------------------- */

/* The outer rings of <datasetGPolygon> as WKT; NULL if there are none. */
static struct catalog_value *polygon_of(struct catalog_reader_build *build,
					const struct catalog_value *coverage)
{
	static const struct catalog_reader_shape_names names = {"gRingPoint", "gRingLongitude",
								"gRingLatitude", "gRing"};
	struct catalog_value *copy = catalog_value_clone(coverage), *text = NULL;
	struct catalog_value *rings =
		catalog_reader_tree_take(build, copy, "datasetGPolygon/datasetGPolygonOuterGRing");

	if (copy == NULL || catalog_reader_shape_polygons(rings, &names, &text) == -ENOMEM)
		build->error = -ENOMEM;
	catalog_value_free(rings);
	catalog_value_free(copy);
	return text;
}

/* <geographicCoverage> with its four sides. */
static void places(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	static const char *const sides[] = {"westBoundingCoordinate", "southBoundingCoordinate",
					    "eastBoundingCoordinate", "northBoundingCoordinate"};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *box = catalog_value_get(one, "boundingCoordinates");
		struct catalog_value *node = catalog_value_new_map();
		char room[32], text[4 * 32] = "";
		const char *name = text_at(one, "geographicDescription", room);
		size_t len = 0, found = 0;

		if (node == NULL)
			build->error = -ENOMEM;
		if (name != NULL)
			catalog_reader_tree_set(build, node, "name",
						catalog_value_new_string(name));
		for (size_t k = 0; k < COUNT(sides); k++) {
			const char *side = text_at(box, sides[k], room);

			if (side != NULL)
				len += (size_t)snprintf(text + len, sizeof text - len, "%s%.30s",
							k > 0 ? "," : "", side);
			found += side != NULL;
		}
		if (found == COUNT(sides))
			catalog_reader_tree_set(build, node, "bbox",
						catalog_value_new_string(text));
		catalog_reader_tree_set(build, node, "geometry", polygon_of(build, one));
		if (build->error == 0)
			catalog_reader_part_places(build, target, node);
		catalog_value_free(node);
	}
}

/* The text of <beginDate><calendarDate>. */
static struct catalog_value *date_of(const struct catalog_value *value)
{
	const struct catalog_value *date = catalog_value_get(value, "calendarDate");

	return date == NULL ? NULL : catalog_value_clone(date);
}

static void periods(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *range = catalog_value_get(one, "rangeOfDates");
		const struct catalog_value *single = catalog_value_get(one, "singleDateTime");
		struct catalog_value *node = catalog_value_new_map();

		if (node == NULL)
			build->error = -ENOMEM;
		catalog_reader_tree_set(
			build, node, "start",
			date_of(range != NULL ? catalog_value_get(range, "beginDate") : single));
		catalog_reader_tree_set(
			build, node, "end",
			date_of(range != NULL ? catalog_value_get(range, "endDate") : single));
		if (build->error == 0 && catalog_value_count(node) > 0)
			catalog_reader_part_periods(build, target, node);
		catalog_value_free(node);
	}
}

/* --- the rest -------------------------------------------------------------------------------- */

/* A DOI is where the dataset is shown, too. */
static void identifiers(struct catalog_reader_build *build,
			const struct catalog_reader_build_target *target,
			const struct catalog_value *value)
{
	const struct catalog_reader_build_target page = {target->into, "", "landingPage",
							 target->from};

	catalog_reader_field_lines(build, target, value);
	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		char room[32];
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *text = catalog_reader_build_text(one, room);

		if (text != NULL && strstr(text, "://") != NULL && catalog_url_check(text) == 0 &&
		    catalog_value_get(target->into, "landingPage") == NULL)
			catalog_reader_field_url(build, &page, one);
	}
}

/* "knb-lter-and.2719.6", "0a1b...-9f/v1.5": a name that ends in the number of its revision, which
 * names the dataset only without that, and only if nothing else does. */
static void package(struct catalog_reader_build *build,
		    const struct catalog_reader_build_target *target,
		    const struct catalog_value *value)
{
	const struct catalog_reader_build_target version = {target->into, "", "version",
							    target->from};
	const char *text = catalog_value_text(value);
	const char *end = text == NULL ? NULL : strstr(text, "/v");
	struct catalog_value *name, *revision;

	if (text == NULL)
		return;
	if (end == NULL)
		end = strrchr(text, '.');
	if (end == NULL || end == text || end[1] == '\0' || strpbrk(end, "0123456789") == NULL ||
	    (*end == '.' && memchr(text, '.', (size_t)(end - text)) == NULL))
		end = strchr(text, '\0');
	name = catalog_value_new_string_n(text, (size_t)(end - text));
	revision = catalog_value_new_string(end + strcspn(end, "0123456789"));
	if (name == NULL || revision == NULL)
		build->error = -ENOMEM;
	if (build->error == 0 && catalog_value_get(target->into, target->key) == NULL)
		catalog_reader_field_lines(build, target, name);
	if (build->error == 0 && *end != '\0')
		catalog_reader_field_line(build, &version, revision);
	catalog_value_free(name);
	catalog_value_free(revision);
}

/* <url function="information"> is a page, any other gives the data. */
static void links(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	static const struct catalog_reader_build_row file_rows[] = {
		{"url", "accessURL", catalog_reader_field_url},
	};
	const struct catalog_reader_build_target page = {target->into, "", "landingPage",
							 target->from};

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const char *function = catalog_value_text(catalog_value_get(one, "function"));
		char room[32];
		const char *text = catalog_reader_build_text(one, room);
		struct catalog_value *url = text == NULL ? NULL : catalog_value_new_string(text);
		struct catalog_value *node;

		if (url == NULL)
			continue;
		if (function != NULL && strcmp(function, "information") == 0) {
			if (catalog_value_get(target->into, "landingPage") == NULL)
				catalog_reader_field_url(build, &page, url);
			catalog_value_free(url);
			continue;
		}
		node = catalog_value_new_map();
		if (node == NULL)
			build->error = -ENOMEM;
		catalog_reader_tree_set(build, node, "url", url);
		if (build->error == 0)
			catalog_reader_part_each(build, target, node, file_rows, COUNT(file_rows));
		catalog_value_free(node);
	}
}

#define DATASET "dataset/"

static const struct catalog_reader_build_row rows[] = {
	{DATASET "alternateIdentifier", "identifier", identifiers},
	{"packageId", "identifier", package},
	{DATASET "title", "title", catalog_reader_field_title},
	{DATASET "shortName", NULL, NULL},
	{DATASET "abstract/para", "description", catalog_reader_tree_paragraphs},
	{DATASET "abstract/markdown", "description", catalog_reader_field_markdown},
	{DATASET "abstract/section/title", "description", catalog_reader_tree_paragraphs},
	{DATASET "abstract/section/para", "description", catalog_reader_tree_paragraphs},
	{DATASET "abstract", "description", catalog_reader_tree_paragraphs},
	{DATASET "creator", "creator", parties},
	{DATASET "publisher", "publisher", parties},
	{DATASET "contact", "contact", parties},
	{DATASET "metadataProvider", NULL, NULL}, /* of the record */
	{DATASET "pubDate", "issued", catalog_reader_field_date},
	{DATASET "language", "language", catalog_reader_tree_languages},
	{DATASET "keywordSet/keyword", "keyword", catalog_reader_field_keywords},
	{DATASET "keywordSet", NULL, NULL}, /* which thesaurus */
	{DATASET "licensed/url", "license", catalog_reader_field_line},
	{DATASET "intellectualRights/para/ulink/url", "license", catalog_reader_field_line},
	{DATASET "intellectualRights/para", "rights", catalog_reader_rights_field},
	{DATASET "intellectualRights", "rights", catalog_reader_rights_field},
	{DATASET "distribution/online/url", "distribution", links},
	{DATASET "distribution/scope", NULL, NULL},
	{DATASET "coverage/geographicCoverage", "spatial", places},
	{DATASET "coverage/temporalCoverage", "temporal", periods},
	{DATASET "maintenance/maintenanceUpdateFrequency", "frequency", catalog_reader_field_line},
	{DATASET "maintenance/description", "versionNotes", catalog_reader_tree_paragraphs},
	{"system", NULL, NULL},
	{"scope", NULL, NULL},
	{"access", NULL, NULL},
	{"additionalMetadata", NULL, NULL}, /* what the archive adds about the record */
	{"dataset", "extra", catalog_reader_tree_rest},
};

void catalog_reader_eml_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build)
{
	const struct catalog_value *dataset = catalog_value_get(record, "dataset");
	struct catalog_value *said = catalog_value_take(record, "@language");
	struct catalog_value *creator = NULL;
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(said, tag) == 0 ||
	    catalog_reader_build_language(catalog_value_get(dataset, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, language);
	catalog_value_free(said);
	if (catalog_value_get(dataset, "creator") != NULL) {
		creator = catalog_value_clone(catalog_value_get(dataset, "creator"));
		build->error = creator == NULL ? -ENOMEM : build->error;
	}
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	find_publisher(build, creator);
	catalog_value_free(creator);
	catalog_reader_tree_keep_all(build, build->listing, record);
}
