/* Each format has distinctive members.  They are tested in this order: our own exports, RDF, the
 * portal formats, CKAN, unsupported formats, and finally data.json, because many API responses have
 * a title. */
#include "catalog/reader/json/recognise.h"

#include <fnmatch.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/reader/json/formats.h"
#include "catalog/reader/json/terms.h"

/* Looked for in @context: schema.org has the title in "name", unlike data.json. */
#define SCHEMA_ORG "schema.org"

/* Paths for catalog_reader_terms_get(); all must be present. */
struct signs {
	const char *first, *second;
};

struct strange {
	struct signs signs;
	struct catalog_reader_recognise_unsupported stranger;
};

#define DATACITE "export DataCite JSON, or list the datasets in a table"

/* Unsupported responses that resemble a CKAN package list or a dataset with a title. */
static const struct strange answers[] = {
	{{"package_count", "display_name"},
	 {"a CKAN list of organisations or groups", "request package_search?rows=1000 instead"}},
	{{"mainTitle", "instances"}, {"an OpenAIRE API response", DATACITE}},
	{{"_embedded.stash:datasets", NULL}, {"a Dryad API response", DATACITE}},
	{{"_embedded.searchResult", NULL},
	 {"a DSpace API response",
	  "use the OAI-PMH URL of the repository (.../server/oai/request)"}},
	{{"metadata.dc.title", NULL},
	 {"a DSpace API response",
	  "use the OAI-PMH URL of the repository (.../server/oai/request)"}},
	{{"link.item", "class"}, {"a JSON-stat collection", "list its datasets in a table"}},
	{{"slug", "metadata.title"},
	 {"a list of Zenodo communities, not datasets",
	  "request the records of one community (.../api/communities/NAME/records)"}},
	{{"storageIdentifier", "persistentUrl"},
	 {"the contents of a Dataverse collection, without titles",
	  "request .../api/search?q=*&type=dataset instead"}},
	{{"dataSets", "hitCount"}, {"a Magda search response", "export DCAT"}},
	{{"Structure.Dataflows", NULL},
	 {"an old version of SDMX-JSON", "request the dataflows in SDMX-ML 2.1"}},
	{{"results", "facets"}, {"a DKAN search response", "use the data.json file of the portal"}},
	{{"per_page", "pages"},
	 {"a World Bank API response", "save the second array of the response as a separate file"}},
};

/* Hugging Face Hub lists of items other than datasets. */
static const struct strange hub[] = {
	{{"modelId", "tags"}, {"a list of Hugging Face models", "request /api/datasets instead"}},
	{{"sdk", "tags"}, {"a list of Hugging Face Spaces", "request /api/datasets instead"}},
};

static const struct strange strangers[] = {
	{{"metadata.dbt_schema_version", NULL},
	 {"a dbt manifest", "list the models that are datasets in a table"}},
	{{"dmp.dataset", NULL},
	 {"a data management plan (maDMP)", "list the datasets that already exist in a table"}},
	{{"data.searchAcrossEntities", NULL},
	 {"a DataHub API response", "list the datasets in a table"}},
	{{"layers.layer.href", NULL},
	 {"a GeoServer list of layer names",
	  "use the WMS or WFS GetCapabilities response of the server"}},
	{{"stac_version", NULL}, {"a STAC catalogue", "request /collections instead"}},
	{{"metadata.geonet:info", NULL},
	 {"a GeoNetwork search response", "export ISO 19139 or DCAT from GeoNetwork"}},
	{{"features", "type"},
	 {"GeoJSON data, not metadata", "list the dataset with its title and link in a table"}},
	{{"geometry", "properties"},
	 {"GeoJSON data, not metadata", "list the dataset with its title and link in a table"}},
	{{"openapi", NULL}, {"an API description", "use the API response that lists the datasets"}},
	{{"swagger", NULL}, {"an API description", "use the API response that lists the datasets"}},
	{{"$schema", "properties"},
	 {"a JSON Schema", "use the catalogue file instead of its schema"}},
	{{"currentVersion", "services"},
	 {"an ArcGIS Server response", "export DCAT-US (data.json) from ArcGIS Hub, or use the WMS "
				       "or WFS GetCapabilities response of the server"}},
	{{"currentVersion", "layers"},
	 {"an ArcGIS Server response", "export DCAT-US (data.json) from ArcGIS Hub, or use the WMS "
				       "or WFS GetCapabilities response of the server"}},
	{{"attributes.name", "type"},
	 {"an ArcGIS Hub API response", "export DCAT-US (data.json) from ArcGIS Hub"}},
	{{"_source", "_index"},
	 {"a GeoNetwork or Elasticsearch search response",
	  "export ISO 19139 or DCAT from GeoNetwork"}},
	{{"cff-version", NULL},
	 {"a CITATION.cff file for software",
	  "if the file describes a dataset, add \"type: dataset\""}},
	{{"defined_type_name", "url_public_html"},
	 {"a Figshare API response", "use the OAI-PMH URL (v2/oai), or export DataCite"}},
	{{"message.items", NULL},
	 {"a Crossref API response", "export DataCite JSON, or list the datasets in a table"}},
	{{"dataSets", "structure"},
	 {"SDMX data, not metadata", "list the dataflows with their titles and links in a table"}},
	{{"data.structures", NULL},
	 {"SDMX data, not metadata", "list the dataflows with their titles and links in a table"}},
	{{"repository.url", "version"},
	 {"a software package description", "use a file that lists datasets"}},
	{{"scripts", "version"},
	 {"a software package description", "use a file that lists datasets"}},
	{{"dependencies", "version"},
	 {"a software package description", "use a file that lists datasets"}},
	{{"error", "success"}, {"a CKAN error response", "request package_search?rows=1000 again"}},
	{{"result.records", "result.fields"},
	 {"CKAN DataStore data, not metadata", "request package_search?rows=1000 instead"}},
	{{"result", "success"},
	 {"a CKAN list of names without metadata", "request package_search?rows=1000 instead"}},
};

enum catalog_reader_format catalog_reader_recognise_declared(const char *key, const char *text)
{
	static const struct {
		const char *keys, *pattern;
		enum catalog_reader_format format;
	} declarations[] = {
		{"conformsTo describedBy @context", "*project-open-data.cio.gov/v1.*/schema*",
		 CATALOG_READER_DATAJSON},
		{"@type", "dcat:Catalog", CATALOG_READER_DATAJSON},
		{"@type", "dcat:Dataset", CATALOG_READER_DATAJSON},
		{"help", "*/action/help_show?name=package_s*", CATALOG_READER_CKAN},
	};

	for (size_t i = 0; text != NULL && i < COUNT(declarations); i++)
		if (catalog_one_of_words(key, declarations[i].keys) &&
		    fnmatch(declarations[i].pattern, text, 0) == 0)
			return declarations[i].format;
	return CATALOG_READER_AUTO;
}

static bool has(const struct catalog_value *record, const char *path)
{
	return path == NULL || catalog_reader_terms_get(record, path) != NULL;
}

static bool shows(const struct catalog_value *record, const struct signs *signs)
{
	return has(record, signs->first) && has(record, signs->second);
}

/* Whether a record has keys specific to RDF: "dct:title", "http://purl.org/dc/terms/title", "@id".
 * "@type" and "@context" also occur in data.json. */
static bool has_rdf_keys(const struct catalog_value *record)
{
	const struct catalog_value *context = catalog_value_get(record, "@context");

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const char *key;

		(void)catalog_value_at(record, i, &key); /* only for the key */
		if (strcmp(key, "@graph") == 0 || strcmp(key, "@id") == 0 ||
		    strncmp(key, "http://", 7) == 0 || strncmp(key, "https://", 8) == 0)
			return true;
		if (strncmp(key, "dct:", 4) == 0 || strncmp(key, "dcterms:", 8) == 0 ||
		    strncmp(key, "dcat:", 5) == 0 || strncmp(key, "schema:", 7) == 0)
			return true;
	}
	return catalog_value_type(context) == CATALOG_VALUE_MAP ||
	       catalog_value_type(context) == CATALOG_VALUE_LIST ||
	       (catalog_value_text(context) != NULL &&
		strstr(catalog_value_text(context), SCHEMA_ORG) != NULL);
}

static bool is_ckan_path(const char *path)
{
	return strcmp(path, "result.results") == 0 || strcmp(path, "results") == 0 ||
	       strcmp(path, "result") == 0 || strcmp(path, "packages") == 0 ||
	       strcmp(path, "result.packages") == 0;
}

static bool is_jsonld_path(const char *path)
{
	return strcmp(path, "@graph") == 0 || strcmp(path, "dcat:dataset") == 0 ||
	       strcmp(path, "http://www.w3.org/ns/dcat#dataset") == 0;
}

enum catalog_reader_format catalog_reader_recognise_of_path(const char *path)
{
	static const char *const of_anything[] = {
		"tables",  "objects", "items",     "records",      "entries",
		"content", "value",   "d.results", "data.results", "data.records"};
	enum catalog_reader_format portal = catalog_reader_formats_of_path(path);

	if (portal != CATALOG_READER_AUTO)
		return portal;
	/* Generic list names do not identify a format. */
	if (catalog_one_of_texts(path, of_anything, COUNT(of_anything)))
		return CATALOG_READER_AUTO;
	return is_ckan_path(path)     ? CATALOG_READER_CKAN
	       : is_jsonld_path(path) ? CATALOG_READER_JSONLD
				      : CATALOG_READER_DATAJSON;
}

static bool is_ckan(const struct catalog_value *record, const char *path)
{
	static const char *const names[] = {"resources", "notes", "extras", "notes_translated",
					    "owner_org"};

	for (size_t i = 0; i < COUNT(names); i++)
		if (has(record, names[i]))
			return true;
	return is_ckan_path(path) ||
	       (!has(record, "result.records") &&
		catalog_value_type(catalog_value_get(record, "result")) == CATALOG_VALUE_MAP);
}

/* https://www.w3.org/TR/tabular-metadata/ */
static bool is_csvw(const struct catalog_value *record)
{
	const struct catalog_value *context = catalog_value_get(record, "@context");
	const char *text = catalog_value_text(catalog_value_type(context) == CATALOG_VALUE_LIST &&
							      catalog_value_count(context) > 0
						      ? catalog_value_first(context)
						      : context);

	return text != NULL && strstr(text, "www.w3.org/ns/csvw") != NULL;
}

static const struct catalog_reader_recognise_unsupported csvw = {
	"CSV on the Web (CSVW) metadata",
	"list the dataset with its title and link in a table, or write a datapackage.json"};

static const struct catalog_reader_recognise_unsupported *
find_stranger(const struct strange *table, size_t count, const struct catalog_value *record)
{
	for (size_t i = 0; i < count; i++)
		if (shows(record, &table[i].signs))
			return &table[i].stranger;
	return NULL;
}

enum catalog_reader_format
catalog_reader_recognise_find(const struct catalog_value *record, const char *path,
			      bool has_inline_context,
			      const struct catalog_reader_recognise_unsupported **ret_stranger)
{
	unsigned rank;
	enum catalog_reader_format portal = catalog_reader_formats_detect(record, path, &rank);

	*ret_stranger = is_csvw(record) ? &csvw : NULL;
	if (*ret_stranger != NULL)
		return CATALOG_READER_AUTO;
	if (has(record, "id") &&
	    catalog_value_type(catalog_value_get(record, "listing")) == CATALOG_VALUE_MAP)
		return CATALOG_READER_NATIVE;
	/* Our own data.json keeps its source's keys, which may resemble any format. */
	if (strcmp(path, "dataset") == 0 && has(record, "fedcat:id"))
		return CATALOG_READER_DATAJSON;
	if (rank < CATALOG_READER_FORMATS_RANK_USUAL)
		return portal;
	if (has_inline_context || is_jsonld_path(path) || has_rdf_keys(record))
		return CATALOG_READER_JSONLD;
	if (rank < CATALOG_READER_FORMATS_RANK_WEAK)
		return portal;
	*ret_stranger = find_stranger(hub, COUNT(hub), record);
	if (*ret_stranger != NULL)
		return CATALOG_READER_AUTO;
	if (portal != CATALOG_READER_AUTO)
		return portal;
	*ret_stranger = find_stranger(answers, COUNT(answers), record);
	if (*ret_stranger == NULL && is_ckan(record, path))
		return CATALOG_READER_CKAN;
	if (*ret_stranger == NULL)
		*ret_stranger = find_stranger(strangers, COUNT(strangers), record);
	if (*ret_stranger != NULL)
		return CATALOG_READER_AUTO;
	if (has(record, "title") || has(record, "identifier") || strcmp(path, "dataset") == 0)
		return CATALOG_READER_DATAJSON;
	return has(record, "@context") ? CATALOG_READER_JSONLD : CATALOG_READER_AUTO;
}
