#include "catalog/reader/xml/eml.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/shape.h"
#include "catalog/format/build/tree.h"
#include "catalog/base/url.h"
#include "catalog/reader/xml/download.h"

#define NAME_BYTES     300
#define REFERENCES_MAX 100 /* to parties, that are resolved in one record */
#define FILE_LINKS_MAX 8   /* files of an entity, and links of a file; the rest stays in "extra" */

const char *const catalog_reader_eml_without[] = {"attributeList", "constraint", "unitList", NULL};

static const char *const apart[] = {"value", NULL};
static const char *const prose[] = {"abstract", "intellectualRights", NULL};
const struct catalog_reader_elements_mixed catalog_reader_eml_mixed = {.apart = apart,
								       .prose = prose};

/* --- text ------------------------------------------------------------------------------------ */

static const struct catalog_value *first_at(const struct catalog_value *value, const char *key)
{
	const struct catalog_value *one = catalog_value_get(value, key);

	return catalog_reader_build_first(one);
}

/* The text of the first member of this name, or else its first translation. */
static const char *text_at(const struct catalog_value *value, const char *key, char room[32])
{
	const struct catalog_value *one = first_at(value, key);
	const char *text = catalog_reader_build_text(one, room);

	return text != NULL ? text : catalog_reader_build_text(first_at(one, "value"), room);
}

/* Give a field each text and its translations: <title>Ranas<value xml:lang="en">Frogs</value>. */
static void put_translated(struct catalog_reader_build *build,
			   const struct catalog_reader_build_target *target,
			   const struct catalog_value *value, catalog_reader_build_field field)
{
	struct catalog_value *texts = catalog_map_check(&build->error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *others = catalog_value_get(one, "value");

		if (others == NULL || catalog_value_get(one, "@value") != NULL)
			catalog_map_push(&build->error, texts, catalog_value_clone(one));
		if (catalog_reader_build_gather(texts, others) != 0)
			build->error = -ENOMEM;
	}
	if (build->error == 0)
		field(build, target,
		      catalog_value_count(texts) == 1 ? catalog_value_first(texts) : texts);
	catalog_value_free(texts);
}

static void titles(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	put_translated(build, target, value, catalog_reader_field_title);
}

static void keywords(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	put_translated(build, target, value, catalog_reader_field_keywords);
}

/* Any paragraph may name the licence, but a heading such as "Data licence" does not. */
static void rights(struct catalog_reader_build *build,
		   const struct catalog_reader_build_target *target,
		   const struct catalog_value *value)
{
	struct catalog_value *words = catalog_map_check(&build->error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *markdown = catalog_value_get(one, "markdown");

		if (catalog_value_get(one, "title") != NULL)
			catalog_map_push(&build->error, words, catalog_value_clone(one));
		else
			catalog_reader_rights_put(build, markdown != NULL ? markdown : one,
						  CATALOG_READER_RIGHTS_WORDS, words);
	}
	catalog_reader_tree_paragraphs(build, target, words);
	catalog_value_free(words);
}

/* --- people ---------------------------------------------------------------------------------- */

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

/* Keep the parts of a person's name, which citations need. */
static void add_name_parts(struct catalog_reader_build *build, const struct catalog_value *party,
			   struct catalog_value *node)
{
	const struct catalog_value *person = catalog_value_get(party, "individualName");
	const struct catalog_value *names = catalog_value_get(person, "givenName");
	struct catalog_buffer given = {0};
	char room[32];
	const char *family = text_at(person, "surName", room);

	if (family == NULL)
		return;
	catalog_map_put(&build->error, node, "familyName", catalog_value_new_string(family));
	for (size_t i = 0; i < catalog_reader_build_count(names) && build->error == 0; i++) {
		const char *text =
			catalog_reader_build_text(catalog_reader_build_at(names, i), room);

		if (text != NULL)
			build->error = catalog_buffer_print(&given, "%s%s",
							    given.len > 0 ? " " : "", text);
	}
	if (given.len > 0)
		catalog_map_put(&build->error, node, "givenName",
				catalog_value_new_string_n((const char *)given.bytes, given.len));
	catalog_buffer_close(&given);
}

static void put_party(struct catalog_reader_build *build, const char *key,
		      const struct catalog_value *party)
{
	static const char *const moves[][2] = {{"electronicMailAddress", "email"},
					       {"onlineUrl", "url"},
					       {"phone", "phone"},
					       {"userId", "id"}};
	const struct catalog_reader_build_target target = {build->listing, "", key, key};
	struct catalog_value *node = catalog_map_check(&build->error, catalog_value_new_map());
	bool is_contact = strcmp(key, "contact") == 0, is_creator = strcmp(key, "creator") == 0;
	char name[NAME_BYTES], room[32];

	name_party(party, name);
	if (name[0] != '\0')
		catalog_reader_tree_set(build, node, "name", catalog_value_new_string(name));
	for (size_t k = 0; k < COUNT(moves); k++) {
		const char *text = text_at(party, moves[k][0], room);

		if (text != NULL && (k < 2 || (k == 2) == is_contact))
			catalog_reader_tree_set(build, node, moves[k][1],
						catalog_value_new_string(text));
	}
	if (is_creator)
		add_name_parts(build, party, node);
	if (build->error == 0 && is_contact)
		catalog_reader_part_contacts(build, &target, node);
	else if (build->error == 0 && is_creator)
		catalog_reader_part_agents(build, &target, node);
	else if (build->error == 0 && catalog_value_get(build->listing, key) == NULL)
		catalog_reader_part_agent(build, &target, node);
	catalog_value_free(node);
}

/* The party that <references> names by its id; NULL if there is none. */
static const struct catalog_value *find_party(const struct catalog_value *dataset, const char *id)
{
	static const char *const keys[] = {"creator", "metadataProvider", "associatedParty",
					   "contact", "publisher"};

	for (size_t k = 0; k < COUNT(keys); k++) {
		const struct catalog_value *all = catalog_value_get(dataset, keys[k]);

		for (size_t i = 0; i < catalog_reader_build_count(all); i++) {
			const struct catalog_value *one = catalog_reader_build_at(all, i);
			const char *own = catalog_value_text(catalog_value_get(one, "id"));

			if (own != NULL && strcmp(own, id) == 0)
				return one;
		}
	}
	return NULL;
}

/* Without a publisher, the organisation of the first creator is it. */
static void put_parties(struct catalog_reader_build *build, const struct catalog_value *dataset)
{
	static const char *const keys[] = {"creator", "publisher", "contact"};
	const struct catalog_reader_build_target target = {build->listing, "", "publisher",
							   "creator"};
	const struct catalog_value *name =
		first_at(first_at(dataset, "creator"), "organizationName");
	size_t references = 0;

	for (size_t k = 0; k < COUNT(keys); k++) {
		const struct catalog_value *all = catalog_value_get(dataset, keys[k]);

		for (size_t i = 0; i < catalog_reader_build_count(all) && build->error == 0; i++) {
			const struct catalog_value *one = catalog_reader_build_at(all, i);
			char room[32];
			const char *id = text_at(one, "references", room);

			if (id != NULL && references++ < REFERENCES_MAX)
				one = find_party(dataset, id);
			put_party(build, keys[k], one);
		}
	}
	if (name != NULL && catalog_value_get(name, "@value") == NULL &&
	    first_at(name, "value") != NULL)
		name = first_at(name, "value");
	if (name != NULL && build->error == 0 &&
	    catalog_value_get(build->listing, "publisher") == NULL)
		catalog_reader_part_agent(build, &target, name);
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
		char room[32];
		const char *name = text_at(one, "geographicDescription", room);

		if (catalog_map_check(&build->error, node) != NULL && name != NULL)
			catalog_reader_tree_set(build, node, "name",
						catalog_value_new_string(name));
		catalog_reader_tree_set(build, node, "bbox",
					catalog_reader_tree_box(build, box, sides));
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
		struct catalog_value *node =
			catalog_map_check(&build->error, catalog_value_new_map());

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
		node = catalog_map_check(&build->error, catalog_value_new_map());
		catalog_reader_tree_set(build, node, "url", url);
		if (build->error == 0)
			catalog_reader_part_each(build, target, node, file_rows, COUNT(file_rows));
		catalog_value_free(node);
	}
}

/* Add the links of an entity's <physical>, a file. */
static void put_file(struct catalog_reader_build *build, const struct catalog_value *entity,
		     const struct catalog_value *physical)
{
	const struct catalog_reader_build_target page = {build->listing, "", "page", "url"};
	const struct catalog_value *places = catalog_value_get(physical, "distribution");
	const struct catalog_value *format =
		first_at(first_at(physical, "dataFormat"), "externallyDefinedFormat");
	char rooms[6][32];
	const char *name = text_at(entity, "entityName", rooms[0]);
	const char *unit = text_at(first_at(physical, "size"), "unit", rooms[1]);

	if (name == NULL)
		name = text_at(physical, "objectName", rooms[0]);
	for (size_t i = 0; i < catalog_reader_build_count(places) && i < FILE_LINKS_MAX; i++) {
		const struct catalog_value *online =
			first_at(catalog_reader_build_at(places, i), "online");
		const char *url = text_at(online, "url", rooms[2]);
		const char *function = text_at(first_at(online, "url"), "function", rooms[3]);
		struct catalog_value *link;

		/* Other schemes, such as ecogrid:, work only within one repository. */
		if (url == NULL ||
		    (strncasecmp(url, "http", 4) != 0 && strncasecmp(url, "ftp", 3) != 0))
			continue;
		if (function != NULL && strcmp(function, "information") == 0) {
			catalog_reader_field_urls(build, &page, first_at(online, "url"));
			continue;
		}
		link = catalog_map_of("downloadURL", catalog_value_new_string(url));
		catalog_map_optional(&link, "title", name);
		catalog_map_optional(&link, "description",
				     text_at(entity, "entityDescription", rooms[4]));
		catalog_map_optional(&link, "format", text_at(format, "formatName", rooms[4]));
		if (unit == NULL || strcasecmp(unit, "byte") == 0 || strcasecmp(unit, "bytes") == 0)
			catalog_map_optional(&link, "byteSize",
					     text_at(physical, "size", rooms[5]));
		catalog_reader_download_put(build, link);
	}
}

/* Add the files of entities, such as <dataTable>.  The entities themselves go to "extra". */
static void put_entities(struct catalog_reader_build *build, const struct catalog_value *entities)
{
	for (size_t i = 0; i < catalog_reader_build_count(entities); i++) {
		const struct catalog_value *entity = catalog_reader_build_at(entities, i);
		const struct catalog_value *files = catalog_value_get(entity, "physical");

		for (size_t k = 0; k < catalog_reader_build_count(files) && k < FILE_LINKS_MAX &&
				   build->error == 0;
		     k++)
			put_file(build, entity, catalog_reader_build_at(files, k));
	}
}

/* Whether one of the rules (<allow> or <deny>) concerns everybody's permission to read. */
static bool names_public(const struct catalog_value *rules)
{
	for (size_t i = 0; i < catalog_reader_build_count(rules); i++) {
		const struct catalog_value *rule = catalog_reader_build_at(rules, i);

		if (catalog_reader_tree_has(rule, "principal", "public") &&
		    (catalog_reader_tree_has(rule, "permission", "read") ||
		     catalog_reader_tree_has(rule, "permission", "all")))
			return true;
	}
	return false;
}

/* Remove the access rules at path, which name accounts, and count those that exclude the public. */
static size_t take_rules(struct catalog_reader_build *build, struct catalog_value *tree,
			 const char *path)
{
	struct catalog_value *all = catalog_reader_tree_take(build, tree, path);
	size_t count = 0;

	for (size_t i = 0; i < catalog_reader_build_count(all); i++) {
		const struct catalog_value *one = catalog_reader_build_at(all, i);
		const struct catalog_value *allow = catalog_value_get(one, "allow");

		count += (allow != NULL && !names_public(allow)) ||
			 names_public(catalog_value_get(one, "deny"));
	}
	catalog_value_free(all);
	return count;
}

static void entities(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	struct catalog_value *copy = catalog_map_check(&build->error, catalog_value_clone(value));

	if (take_rules(build, copy, "physical/distribution/access") > 0)
		catalog_reader_rights_restrict(build, "restricted",
					       NULL); /* EML has no other level */
	put_entities(build, copy);
	catalog_reader_tree_keep(build, target->into, target->from, copy);
	catalog_value_free(copy);
}

/* GBIF lists further downloads among its own metadata. */
static void gbif(struct catalog_reader_build *build,
		 const struct catalog_reader_build_target *target,
		 const struct catalog_value *value)
{
	(void)target;
	put_entities(build, value);
}

#define DATASET "dataset/"

static const struct catalog_reader_build_row rows[] = {
	{DATASET "alternateIdentifier", "identifier", identifiers},
	{"packageId", "identifier", package},
	{DATASET "title", "title", titles},
	{DATASET "shortName", NULL, NULL},
	{DATASET "abstract/markdown", "description", catalog_reader_field_markdown},
	{DATASET "abstract", "description", catalog_reader_tree_paragraphs},
	{DATASET "creator", NULL, NULL}, /* read by put_parties() */
	{DATASET "publisher", NULL, NULL},
	{DATASET "contact", NULL, NULL},
	{DATASET "metadataProvider", NULL, NULL}, /* of the record */
	{DATASET "pubDate", "issued", catalog_reader_field_date},
	{DATASET "language", "language", catalog_reader_tree_languages},
	{DATASET "keywordSet/keyword", "keyword", keywords},
	{DATASET "keywordSet", NULL, NULL}, /* which thesaurus */
	{DATASET "licensed/url", "license", catalog_reader_field_line},
	{DATASET "intellectualRights", "rights", rights},
	{DATASET "distribution/online/url", "distribution", links},
	{DATASET "distribution/scope", NULL, NULL},
	{DATASET "dataTable", "distribution", entities},
	{DATASET "spatialRaster", "distribution", entities},
	{DATASET "spatialVector", "distribution", entities},
	{DATASET "storedProcedure", "distribution", entities},
	{DATASET "view", "distribution", entities},
	{DATASET "otherEntity", "distribution", entities},
	{"additionalMetadata/metadata/gbif", "distribution", gbif},
	{DATASET "coverage/geographicCoverage", "spatial", places},
	{DATASET "coverage/temporalCoverage", "temporal", periods},
	{DATASET "maintenance/maintenanceUpdateFrequency", "frequency", catalog_reader_field_line},
	{DATASET "maintenance/description", "versionNotes", catalog_reader_tree_paragraphs},
	{"system", NULL, NULL},
	{"scope", NULL, NULL},
	{"additionalMetadata", NULL, NULL}, /* what the archive adds about the record */
	{"dataset", "extra", catalog_reader_tree_rest},
};

void catalog_reader_eml_build(const char *language, struct catalog_value *record,
			      struct catalog_reader_build *build)
{
	const struct catalog_value *dataset = catalog_value_get(record, "dataset");
	struct catalog_value *said = catalog_value_take(record, "@language");
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (catalog_reader_build_language(said, tag) == 0 ||
	    catalog_reader_build_language(catalog_value_get(dataset, "language"), tag) == 0)
		language = tag;
	catalog_reader_build_init(build, language);
	catalog_value_free(said);
	put_parties(build, dataset);
	if (take_rules(build, record, "access") + take_rules(build, record, DATASET "access") > 0)
		catalog_reader_hidden_add(&build->hidden, CATALOG_READER_PRIVATE, false);
	catalog_reader_tree_build(build, rows, COUNT(rows), record);
	catalog_reader_tree_keep_all(build, build->listing, record);
}
