#include <errno.h>

#include "tests/catalog/export/items.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/ckan.h"
#include "catalog/export/croissant.h"

#define EVERYTHING                                                                                 \
	"{\"title\": {\"en\": \"Rice yield\", \"sw\": \"Mavuno\", \"zh-Hant\": \"稻米\"},"       \
	"\"description\": {\"en\": \"Line\\nand \\\"line\\\" \\\\ <b>bold</b>\", \"und\": \"?\"}," \
	"\"keyword\": {\"en\": [\"rice\", \"a, b\"], \"und\": [\"c\", \"c;d\"]},"                  \
	"\"theme\": [\"agriculture\", \"http://eurovoc.europa.eu/100142\"],"                       \
	"\"identifier\": [\"Rice 2020\", \"https://doi.org/10.1/x\"],"                             \
	"\"landingPage\": \"https://example.org/rice?a=1&b=%20#c\","                               \
	"\"page\": [\"https://example.org/doc\", \"ftp://example.org/d\"],"                        \
	"\"license\": \"https://creativecommons.org/licenses/by/4.0/\","                           \
	"\"accessRights\": \"public\", \"rights\": {\"en\": \"Some rights\"},"                     \
	"\"policy\": [{\"@type\": \"Offer\", \"permission\": [{\"action\": \"use\"}]},"            \
	" {\"@type\": [\"http://www.w3.org/ns/odrl/2/Offer\"], "                                   \
	"\"http://www.w3.org/ns/odrl/2/permission\": {\"http://www.w3.org/ns/odrl/2/action\": "    \
	"{\"@id\": \"http://www.w3.org/ns/odrl/2/use\"}}}],"                                       \
	"\"contact\": [{\"name\": \"Jane Doe\", \"email\": \"jane@example.org\", \"url\": "        \
	"\"https://example.org/jane\", \"phone\": \"+254 20 1\"}, {\"email\": "                    \
	"\"b@example.org\"}],"                                                                     \
	"\"creator\": [{\"name\": {\"en\": \"Bureau\", \"fr\": \"Bureau\"}, \"id\": "              \
	"\"https://ror.org/05wg1m734\", \"type\": \"Institute\"}, {\"id\": "                       \
	"\"https://ror.org/05wg1m735\"}],"                                                         \
	"\"publisher\": {\"name\": {\"en\": \"NBS\"}, \"id\": \"nbs\", \"type\": "                 \
	"\"http://purl.org/adms/publishertype/NationalAuthority\", \"email\": \"i@example.org\", " \
	"\"url\": \"https://example.org/\", \"extra\": {\"code\": 5}},"                            \
	"\"issued\": \"2020-03\", \"modified\": \"2020-03-09T14:05:00Z\", \"frequency\": "         \
	"\"R/P1Y\", \"language\": [\"en\", \"pt-BR\"],"                                            \
	"\"spatial\": [{\"name\": {\"en\": \"Kenya\"}, \"country\": \"KE\"}, {\"country\": "       \
	"\"VN\"}, {\"bbox\": [33.9, -4.7, 41.9, 5]}, {\"id\": "                                    \
	"\"http://publications.europa.eu/resource/authority/country/KEN\", \"country\": \"KE\"},"  \
	" {\"geometry\": \"POINT (36.8 -1.3)\"}, {\"geometry\": \"{\\\"type\\\": \\\"Point\\\", "  \
	"\\\"coordinates\\\": [36.8, -1.3]}\"}],"                                                  \
	"\"temporal\": [{\"start\": \"1990\", \"end\": \"2020-12-31\"}, {\"text\": \"since "       \
	"independence\"}, {\"start\": \"2001-01\"}],"                                              \
	"\"provenance\": {\"en\": \"Census\", \"fr\": \"Recensement\"}, \"version\": \"1.0\","     \
	"\"versionNotes\": {\"en\": \"First\"}, \"type\": \"Statistical\","                        \
	"\"conformsTo\": [\"Standard 1\", \"https://example.org/standard\"],"                      \
	"\"source\": [\"https://example.org/s\"], \"isVersionOf\": [\"v\"],"                       \
	"\"hasVersion\": [\"https://example.org/v2\"], \"isReferencedBy\": "                       \
	"[\"https://doi.org/10.1/y\"], \"relation\": [\"dct:title\", \"urn:x:y\"],"                \
	"\"distribution\": [{\"id\": \"d-1\", \"title\": {\"en\": \"Table\", \"und\": \"T\"}, "    \
	"\"description\": {\"fr\": \"Tableau\"}, \"accessURL\": \"https://example.org/a\", "       \
	"\"downloadURL\": \"https://example.org/a.csv\", \"mediaType\": \"text/csv\", "            \
	"\"format\": "                                                                             \
	"\"CSV\", \"byteSize\": 9007199254740993, \"checksum\": {\"algorithm\": \"sha256\", "      \
	"\"value\": \"ab\", \"extra\": {\"by\": \"us\"}}, \"license\": \"CC BY\", \"rights\": "    \
	"{\"und\": \"r\"}, \"issued\": \"2020\", \"modified\": \"2021-01-01\", \"language\": "     \
	"[\"sw\"], \"conformsTo\": [\"a\", \"b\"], \"availability\": \"stable\", \"policy\": "     \
	"[{\"uid\": \"x\"}], \"service\": {\"id\": \"https://example.org/api\", \"title\": "       \
	"{\"en\": \"API\"}, \"description\": {\"en\": \"An API\"}, \"endpointURL\": "              \
	"[\"https://example.org/api/1\"], \"endpointDescription\": "                               \
	"[\"https://example.org/api.json\"]}, \"extra\": {\"describedBy\": "                       \
	"\"https://example.org/dict\", \"http://www.w3.org/ns/dcat#packageFormat\": {\"@id\": "    \
	"\"http://example.org/tar\"}}}, {\"id\": \"https://example.org/x#2\"}],"                   \
	"\"service\": [{\"id\": \"s\", \"endpointURL\": [\"https://example.org/sparql\", "         \
	"\"https://example.org/sparql2\"]}],"                                                      \
	"\"extra\": {\"@id\": \"https://example.org/own\", \"@type\": "                            \
	"[\"http://www.w3.org/ns/dcat#DatasetSeries\"], \"bureauCode\": [\"015:11\"], \"deep\": "  \
	"{\"a\": [1, 2.5, null, true, {\"b\": []}]}, \"http://example.org/p\": [{\"@value\": "     \
	"\"1\", \"@type\": \"http://www.w3.org/2001/XMLSchema#integer\"}, {\"@value\": \"x\", "    \
	"\"@language\": \"en-GB\"}, {\"@id\": \"http://example.org/n\", "                          \
	"\"http://purl.org/dc/terms/title\": \"named\"}, {\"@list\": [\"a\", \"b\"]}], "           \
	"\"http://example.org/has space\": 1, \"fedcat:id\": \"sly\", \"\": \"empty\"},"           \
	"\"original\": {\"/issued\": \"March 2020\", \"/description/en\": \"<p>Line</p>\"}}"

static void test_a_listing_with_everything_comes_back(void **state)
{
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "rice/yield-2020", EVERYTHING);
	items_add_json(&items, "plain", "{\"title\": {\"und\": \"Plain\"}}");
	/* What one says of a place or a publisher is not what another says of it. */
	items_add_json(&items, "a",
		       "{\"title\": {\"en\": \"A\"}, \"publisher\": {\"id\": "
		       "\"https://ror.org/1\", \"name\": {\"en\": \"One\"}}, \"distribution\": "
		       "[{\"id\": \"https://example.org/x#2\", \"format\": \"A\"}]}");
	items_add_json(&items, "b",
		       "{\"title\": {\"en\": \"B\"}, \"publisher\": {\"id\": "
		       "\"https://ror.org/1\", \"name\": {\"en\": \"Two\"}}, \"distribution\": "
		       "[{\"id\": \"https://example.org/x#2\", \"format\": \"B\"}]}");
	items_add_json(&items, "一二三",
		       "{\"title\": {\"zh\": \"三\"}, \"identifier\": [\"other\"]}");
	all_come_back(&items);
	items_close(&items);
}

/* Whatever the order in which the members' listings come. */
static void test_equal_ids_of_two_members_stay_apart(void **state)
{
	static const char *const ids[] = {"1", "other:1", "2", "other:2"};
	struct items items;

	(void)state;
	items_init(&items);
	items.are_of_two = true;
	items_add_json(&items, "1", "{\"title\":{\"en\":\"Rice\"}}");
	items_add_json(&items, "1", "{\"title\":{\"en\":\"Wheat\"}}");
	items_add_json(&items, "2", "{\"title\":{\"en\":\"Rain\"}}");
	items_add_json(&items, "2", "{\"title\":{\"en\":\"Snow\"}}");
	for (size_t f = 0; f < FORMATS; f++) {
		const struct catalog_reader_options options = {.format = formats[f].reader};
		struct catalog_buffer text = {0};
		struct items read;

		items_init(&read);
		export_items(&items, formats[f].format, &text);
		assert_int_equal(catalog_reader_read_bytes(catalog_buffer_span(&text), &options,
							   keep, &read, NULL),
				 0);
		if (catalog_value_count(read.ids) != 4)
			fail_msg("%s: %zu of 4", formats[f].name, catalog_value_count(read.ids));
		for (size_t i = 0; i < 4; i++)
			assert_string_equal(catalog_value_text(catalog_value_at(read.ids, i, NULL)),
					    ids[i]);
		catalog_buffer_close(&text);
		items_close(&read);
	}
	items_close(&items);
}

static void test_an_empty_catalogue_is_one(void **state)
{
	struct items items;

	(void)state;
	items_init(&items);
	for (size_t f = 0; f < FORMATS; f++)
		if (formats[f].format != CATALOG_EXPORT_CKAN && /* of no lines: an empty file */
		    formats[f].format != CATALOG_EXPORT_NATIVE)
			comes_back(&items, f, NULL, 0);
	items_close(&items);
}

/* Those of the exporter are left out, and a listing's own, of the same names or even the same, are
 * not. */
static void test_links_to_the_proof_are_none_of_the_listing(void **state)
{
	static const char *const extras[] = {
		"{}",
		"{\"http://www.w3.org/ns/prov#has_provenance\": {\"@id\": \"http://a.b/prov\"},"
		" \"http://www.w3.org/2000/01/rdf-schema#seeAlso\": [{\"@id\": \"http://a.b/1\"},"
		" {\"@id\": \"http://a.b/2\"}]}",
		"{\"http://www.w3.org/ns/prov#has_provenance\": {\"@id\": "
		"\"https://data.example.org/api/v1/listings/member/a%2Fb/receipt\"},"
		" \"http://www.w3.org/2000/01/rdf-schema#seeAlso\": "
		"\"https://data.example.org/log/member/checkpoint\"}",
		"{\"http://www.w3.org/ns/prov#has_provenance\": [{\"@id\": "
		"\"https://data.example.org/api/v1/listings/member/a%2Fb/receipt\"}, {\"@id\": "
		"\"http://a.b/prov\", \"http://purl.org/dc/terms/title\": \"P\"}],"
		" \"fedcat:receipt\": \"http://a.b/r\", \"prov:has_provenance\": [\"x\"],"
		" \"rdfs:seeAlso\": \"y\"}",
	};
	struct items items;
	char json[1024];

	(void)state;
	items_init(&items);
	for (size_t i = 0; i < sizeof extras / sizeof *extras; i++) {
		snprintf(json, sizeof json, "{\"title\": {\"en\": \"T\"}, \"extra\": %s}",
			 extras[i]);
		/* Both with links and without. */
		for (int k = 0; k < 2; k++) {
			char id[16];

			snprintf(id, sizeof id, "%zu-%d", i, k);
			items_add_json(&items, id, i == 0 ? "{\"title\": {\"en\": \"T\"}}" : json);
		}
	}
	all_come_back(&items);
	items_close(&items);
}

static void test_an_export_links_to_the_proof(void **state)
{
	static const char *const lines[] = {
		"<http://www.w3.org/ns/prov#has_provenance> "
		"<https://data.example.org/api/v1/listings/member/a%2Fb/receipt> .\n",
		"<http://www.w3.org/2000/01/rdf-schema#seeAlso> "
		"<https://data.example.org/log/member/checkpoint> .\n",
	};
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "a/b", "{\"title\": {\"en\": \"A\"}}");
	for (size_t f = 0; f < FORMATS; f++) {
		struct catalog_buffer text = {0};

		export_items(&items, formats[f].format, &text);
		assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
		assert_non_null(strstr((char *)text.bytes, RECEIPT));
		assert_non_null(strstr((char *)text.bytes, LOG));
		for (size_t i = 0; i < 2 && formats[f].format == CATALOG_EXPORT_NTRIPLES; i++)
			assert_non_null(strstr((char *)text.bytes, lines[i]));
		catalog_buffer_close(&text);
	}
	items_close(&items);
}

/* Other tools read an export as the plain format that it is. */
#define ODRL(name) "\"http://www.w3.org/ns/odrl/2/" name "\""
#define POLICY(rule, action) "{" ODRL(rule) ": {" ODRL("action") ": {\"@id\": " ODRL(action) "}}}"

static void test_every_policy_is_exported_with_an_iri(void **state)
{
	static const char listing[] = "{\"title\": {\"en\": \"Rice\"}, \"policy\": [" POLICY("permission", "use") "," POLICY("obligation", "compensate") "]}";
	struct catalog_buffer text = {0};
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "rice", listing);
	export_items(&items, CATALOG_EXPORT_NTRIPLES, &text);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	assert_non_null(strstr((char *)text.bytes, "/rice#hasPolicy-/2> <http://www.w3.org/ns/odrl/2/obligation> "));
	assert_null(strstr((char *)text.bytes, "/hasPolicy> _:"));
	catalog_buffer_close(&text);
	items_close(&items);
}

#define ODRL_IRI(name) "<http://www.w3.org/ns/odrl/2/" name ">"

static void test_no_policy_is_lost(void **state)
{
	static const char listing[] =
		"{\"title\": {\"en\": \"Rice\"}, \"policy\": [{\"type\": \"Offer\", \"prohibition\": [{\"action\": \"sell\","
		" \"constraint\": {\"leftOperand\": \"odrl:spatial\", \"rightOperand\": \"KE\"}}]}, {\"no rule\": 1}],"
		" \"distribution\": [{\"policy\": [{\"prohibition\": {\"action\": [{\"@id\": \"odrl:derive\"}]}}]},"
		" {\"policy\": [" POLICY("permission", "use") "," POLICY("obligation", "compensate") "]}]}";
	static const char *const parts[] = {
		"#type> " ODRL_IRI("Offer"),
		ODRL_IRI("action") " " ODRL_IRI("sell"),
		ODRL_IRI("leftOperand") " " ODRL_IRI("spatial"),
		ODRL_IRI("rightOperand") " \"KE\"",
		"/rice#hasPolicy-/2> ",
		ODRL_IRI("action") " " ODRL_IRI("derive"),
		"#inheritFrom-/2> " ODRL_IRI("obligation"),
		ODRL_IRI("action") " " ODRL_IRI("compensate"),
	};
	struct catalog_buffer text = {0};
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "rice", listing);
	export_items(&items, CATALOG_EXPORT_NTRIPLES, &text);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		if (strstr((char *)text.bytes, parts[i]) == NULL)
			fail_msg("%s is not in %s", parts[i], (char *)text.bytes);
	catalog_buffer_close(&text);
	items_close(&items);
}

static void test_an_export_is_plain_dcat(void **state)
{
	struct catalog_buffer text = {0};
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "rice", EVERYTHING);
	export_items(&items, CATALOG_EXPORT_NTRIPLES, &text);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	assert_non_null(
		strstr((char *)text.bytes,
		       "<https://example.org/dataset/rice> <http://purl.org/dc/terms/title> "
		       "\"Rice yield\"@en .\n"));
	assert_non_null(strstr((char *)text.bytes,
			       "<http://www.w3.org/ns/dcat#mediaType> "
			       "<http://www.iana.org/assignments/media-types/text/csv> .\n"));
	assert_non_null(strstr((char *)text.bytes, "<http://www.w3.org/ns/dcat#servesDataset> "
						   "<https://example.org/dataset/rice> .\n"));
	assert_non_null(strstr((char *)text.bytes,
			       "<https://creativecommons.org/licenses/by/4.0/> "
			       "<http://purl.org/dc/terms/title> "
			       "\"Creative Commons Attribution\" .\n"));
	/* ckanext-dcat and udata look for this type; at a node under locn:geometry the first ends.
	 */
	assert_non_null(strstr((char *)text.bytes,
			       "[33.9,-4.7]]]}\"^^<https://www.iana.org/assignments/media-types/"
			       "application/vnd.geo+json> .\n"));
	assert_null(strstr((char *)text.bytes, "/locn#geometry"));
	text.len = 0;
	export_items(&items, CATALOG_EXPORT_DATAJSON, &text);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	assert_non_null(strstr((char *)text.bytes, "\"title\":\"Rice yield\""));
	assert_non_null(strstr((char *)text.bytes, "\"accessLevel\":\"public\""));
	assert_non_null(strstr((char *)text.bytes, "\"bureauCode\":[\"015:11\"]"));
	assert_non_null(strstr((char *)text.bytes, "\"hasEmail\":\"mailto:jane@example.org\""));
	catalog_buffer_close(&text);
	items_close(&items);
}

/* Columns, and the names by which they point to files. */
static void test_what_came_from_croissant_goes_out_so(void **state)
{
	static const char digits[] =
		"0f343b0931126a20f133d67c2b018a3b0f343b0931126a20f133d67c2b018a3b";
	static const char records[] =
		"[{\"@id\":\"r\",\"@type\":\"cr:RecordSet\",\"field\":{\"@id\":\"r/day\",\"@type\":"
		"\"cr:Field\",\"dataType\":\"sc:Date\",\"name\":\"day\",\"source\":{\"extract\":"
		"{\"column\":\"d\"},\"fileObject\":{\"@id\":\"f\"}}},\"name\":\"sightings\"}]";
	const struct catalog_reader_options options = {.format = CATALOG_READER_JSONLD};
	struct catalog_export_item item = {
		.member = "m", .id = "i", .uri = "urn:x:i", .urn = "urn:x:i", .slug = "m_i"};
	struct catalog_buffer text = {0}, made = {0};
	struct catalog_value *node = NULL;
	struct items read;

	(void)state;
	items_init(&read);
	assert_int_equal(
		catalog_buffer_print(
			&text,
			"{\"@context\":{\"@vocab\":\"https://schema.org/\",\"sc\":\"https://"
			"schema.org/"
			"\",\"cr\":\"http://mlcommons.org/croissant/"
			"\",\"recordSet\":\"cr:recordSet\","
			"\"field\":\"cr:field\",\"source\":\"cr:source\",\"extract\":\"cr:"
			"extract\","
			"\"fileObject\":\"cr:fileObject\",\"column\":\"cr:column\",\"dataType\":{"
			"\"@id\":"
			"\"cr:dataType\",\"@type\":\"@vocab\"}},\"@type\":\"sc:Dataset\",\"name\":"
			"\"Birds\",\"license\":\"CC0\",\"distribution\":[{\"@type\":\"cr:"
			"FileObject\","
			"\"@id\":\"f\",\"name\":\"f.csv\",\"contentUrl\":\"https://c.example/"
			"f.csv\","
			"\"encodingFormat\":\"text/csv\",\"sha256\":\"%s\"}],\"recordSet\":%s}",
			digits, records),
		0);
	assert_int_equal(
		catalog_reader_read_bytes(catalog_buffer_span(&text), &options, keep, &read, NULL),
		0);
	item.listing = catalog_value_at(read.listings, 0, NULL);
	assert_int_equal(catalog_export_croissant_make(&item, &node), 0);
	assert_int_equal(catalog_json_write(catalog_value_get(node, "recordSet"),
					    CATALOG_JSON_COMPACT, &made),
			 0);
	assert_int_equal(catalog_buffer_append(&made, "", 1), 0);
	assert_string_equal((char *)made.bytes, records);
	catalog_value_free(node);
	catalog_buffer_close(&text);
	catalog_buffer_close(&made);
	items_close(&read);
}

/* Whoever edits an export means it: what is under fedcat:exact does not undo it. */
static void test_an_edited_export_is_read_as_edited(void **state)
{
	const struct catalog_reader_options options = {.format = CATALOG_READER_NTRIPLES};
	struct catalog_reader_error error;
	struct catalog_buffer text = {0};
	struct items items, read;
	char *found;

	(void)state;
	items_init(&items);
	items_init(&read);
	items_add_json(&items, "rice", EVERYTHING);
	export_items(&items, CATALOG_EXPORT_NTRIPLES, &text);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	found = strstr((char *)text.bytes, "\"Rice yield\"@en");
	assert_non_null(found);
	found[1] = 'D';
	found = strstr((char *)text.bytes, "\"since independence\"");
	assert_non_null(found);
	found[1] = 'S';
	assert_int_equal(catalog_reader_read_bytes((struct catalog_span){text.bytes, text.len - 1},
						   &options, keep, &read, &error),
			 0);
	assert_int_equal(catalog_value_count(read.ids), 1);
	assert_string_equal(
		catalog_listing_text(
			catalog_value_get(catalog_value_at(read.listings, 0, NULL), "title"), "en",
			NULL),
		"Dice yield");
	assert_non_null(catalog_value_get(
		catalog_value_get(catalog_value_at(read.listings, 0, NULL), "extra"),
		"bureauCode"));
	catalog_buffer_close(&text);
	items_close(&items);
	items_close(&read);
}

static void test_a_distribution_without_a_link_is_no_ckan_file(void **state)
{
	const struct catalog_value *resources, *named, *linked;
	const struct catalog_export_ckan_since since = {0};
	struct catalog_export_item item = {.member = "member",
					   .id = "stations",
					   .slug = "stations",
					   .uri = "urn:a:stations",
					   .urn = "urn:a:stations",
					   .page = "https://example.org/page"};
	struct catalog_value *package;
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(
		&items, "stations",
		"{\"title\": {\"en\": \"Stations\"}, \"distribution\": [{\"format\": \"csv\"}, "
		"{\"title\": {\"en\": \"Stops\"}, \"format\": \"csv\", \"mediaType\": \"text/csv\"}, "
		"{\"downloadURL\": \"https://example.org/a.json\", \"format\": \"json\"}]}");
	items_add_json(&items, "register",
		       "{\"title\": {\"en\": \"Register\"}, \"distribution\": [{\"format\": \"csv\"}]}");
	item.listing = catalog_value_first(items.listings);
	assert_int_equal(catalog_export_ckan_make(&item, &since, &package), 0);
	resources = catalog_value_get(package, "resources");
	assert_int_equal(catalog_value_count(resources), 2);
	assert_int_equal(catalog_value_get_count(package, "num_resources"), 2);
	named = catalog_value_at(resources, 0, NULL);
	assert_string_equal(catalog_value_get_text(named, "url"), item.page);
	assert_string_equal(catalog_value_get_text(named, "format"), "");
	assert_string_equal(catalog_value_get_text(named, "mimetype"), "");
	linked = catalog_value_at(resources, 1, NULL);
	assert_string_equal(catalog_value_get_text(linked, "format"), "JSON");
	assert_int_equal(catalog_value_get_count(linked, "position"), 1);
	all_come_back(&items);
	catalog_value_free(package);
	items_close(&items);
}

/* Only catalog_listing_check() limits the number of files. */
static void test_more_files_than_the_limit_are_exported(void **state)
{
	struct catalog_value *listing = catalog_map_of(
		"title", catalog_map_of("en", catalog_value_new_string("Many files")));
	struct catalog_value *files = catalog_value_new_list();
	struct catalog_buffer text = {0};
	struct items items;

	(void)state;
	for (size_t i = 0; i < CATALOG_LISTING_DISTRIBUTIONS_MAX * 3 / 2; i++)
		assert_int_equal(catalog_value_append(files, catalog_value_new_map()), 0);
	assert_int_equal(catalog_value_set(listing, "distribution", files), 0);
	items_init(&items);
	items_add(&items, "many", listing);
	for (size_t i = 0; i < FORMATS; i++) {
		export_items(&items, formats[i].format, &text);
		catalog_buffer_close(&text);
	}
	items_close(&items);
	catalog_value_free(listing);
}

static void test_a_record_set_with_a_value_is_exported(void **state)
{
	struct catalog_export_item item = {
		.member = "m", .id = "i", .uri = "urn:x:i", .urn = "urn:x:i", .slug = "m_i"};
	const struct catalog_value *records;
	struct catalog_value *node = NULL;
	struct items items;

	(void)state;
	items_init(&items);
	items_add_json(&items, "i",
		       "{\"title\": {\"en\": \"A\"}, \"distribution\": [{\"id\": \"r\", \"extra\": "
		       "{\"@type\": \"http://mlcommons.org/croissant/RecordSet\", \"@value\": 1}}]}");
	item.listing = catalog_value_first(items.listings);
	assert_int_equal(catalog_export_croissant_make(&item, &node), 0);
	records = catalog_value_first(catalog_value_get(node, "recordSet"));
	assert_string_equal(catalog_value_text(catalog_value_get(records, "@id")), "r");
	catalog_value_free(node);
	items_close(&items);
}

static void test_only_a_failed_allocation_stops_an_export(void **state)
{
	(void)state;
	errno = ENOMEM;
	assert_true(catalog_export_lacked_memory(-ENOMEM));
	assert_false(catalog_export_lacked_memory(-ENOMEM));
	errno = ENOMEM;
	assert_false(catalog_export_lacked_memory(-E2BIG));
}

TEST_MAIN("catalog/export", cmocka_unit_test(test_a_listing_with_everything_comes_back),
	  cmocka_unit_test(test_equal_ids_of_two_members_stay_apart),
	  cmocka_unit_test(test_a_distribution_without_a_link_is_no_ckan_file),
	  cmocka_unit_test(test_more_files_than_the_limit_are_exported),
	  cmocka_unit_test(test_a_record_set_with_a_value_is_exported),
	  cmocka_unit_test(test_only_a_failed_allocation_stops_an_export),
	  cmocka_unit_test(test_an_empty_catalogue_is_one),
	  cmocka_unit_test(test_every_policy_is_exported_with_an_iri),
		cmocka_unit_test(test_no_policy_is_lost),
	  cmocka_unit_test(test_an_export_is_plain_dcat),
	  cmocka_unit_test(test_an_export_links_to_the_proof),
	  cmocka_unit_test(test_links_to_the_proof_are_none_of_the_listing),
	  cmocka_unit_test(test_what_came_from_croissant_goes_out_so),
	  cmocka_unit_test(test_an_edited_export_is_read_as_edited))
