/* Each format has members that the others have not.  They are asked for in this order: our own
 * exports, RDF, the formats of the first table, CKAN, what is no catalogue, and data.json at the
 * end, since many an answer has a title.
 */
#include "catalog/reader/json/signs.h"

#include <string.h>

#include "catalog/base/among.h"
#include "catalog/reader/json/dataverse_ore.h"
#include "catalog/reader/json/terms.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* In a @context: schema.org has a title under "name", and data.json has not. */
#define SCHEMA_ORG "schema.org"

/* Paths as catalog_reader_terms_get() has them; all must be there. */
struct signs {
	const char *first, *second;
};

static const struct {
	enum catalog_reader_format format;
	struct signs signs;
} formats[] = {
	{CATALOG_READER_DATACITE, {"attributes.titles", "attributes.doi"}},
	{CATALOG_READER_DATACITE, {"data.attributes.titles", "data.attributes.doi"}},
	{CATALOG_READER_DATACITE, {"titles", "creators"}},
	{CATALOG_READER_DATAVERSE, {"data.latestVersion", "data.identifier"}},
	{CATALOG_READER_DATAVERSE, {"latestVersion", "identifier"}},
	{CATALOG_READER_DATAVERSE, {"datasetVersion", NULL}},
	{CATALOG_READER_DATAVERSE, {"data.metadataBlocks", NULL}},
	{CATALOG_READER_DATAVERSE, {"metadataBlocks", NULL}},
	{CATALOG_READER_DATAVERSE, {"global_id", "type"}},
	{CATALOG_READER_DATAVERSE, {"identifier_of_dataverse", "type"}},
	{CATALOG_READER_NADA, {"study_desc", NULL}},
	{CATALOG_READER_NADA, {"dataset.idno", NULL}},
	{CATALOG_READER_NADA, {"idno", "title"}},
	{CATALOG_READER_NADA, {"idno", "metadata"}},
	{CATALOG_READER_NADA, {"series_description", NULL}},
	{CATALOG_READER_NADA, {"table_description", NULL}},
	{CATALOG_READER_NADA, {"document_description", NULL}},
	{CATALOG_READER_OPENDATASOFT, {"dataset_id", "metas"}},
	{CATALOG_READER_OPENDATASOFT, {"datasetid", "metas"}},
	{CATALOG_READER_OPENDATASOFT, {"dataset.dataset_id", "dataset.metas"}},
	{CATALOG_READER_SOCRATA, {"resource.id", "permalink"}},
	{CATALOG_READER_SOCRATA, {"resource.id", "classification"}},
	{CATALOG_READER_SOCRATA, {"id", "viewType"}},
	{CATALOG_READER_SOCRATA, {"id", "viewLastModified"}},
	{CATALOG_READER_SOCRATA, {"dataUri", "webUri"}},
	{CATALOG_READER_STAC, {"stac_version", "extent"}},
	{CATALOG_READER_STAC, {"extent.spatial", "links.href"}},
	{CATALOG_READER_ARCGIS, {"typeKeywords", "owner"}},
	{CATALOG_READER_ARCGIS, {"properties.typeKeywords", "properties.owner"}},
	{CATALOG_READER_ZENODO, {"metadata.creators", "links.self"}},
	{CATALOG_READER_CSL, {"issued.date-parts", "type"}},
	{CATALOG_READER_CSL, {"author.family", "type"}},
	{CATALOG_READER_GEONODE, {"detail_url", "alternate"}},
	{CATALOG_READER_GEONODE, {"detail_url", "resource_type"}},
	{CATALOG_READER_PIVEAU, {"translation_meta", "id"}},
	{CATALOG_READER_PIVEAU, {"distributions.access_url", "catalog"}},
	{CATALOG_READER_PXWEB, {"text", "updated"}},
	{CATALOG_READER_PXWEB, {"label", "firstPeriod"}},
	{CATALOG_READER_PURE, {"pureId", "title"}},
	{CATALOG_READER_PURE, {"uuid", "managingOrganization"}},
	{CATALOG_READER_SDMX, {"agencyID", "name"}},
	{CATALOG_READER_SDMX, {"agencyID", "names"}},
};

struct strange {
	struct signs signs;
	struct catalog_reader_signs_stranger stranger;
};

#define DATACITE "export DataCite JSON, or list the datasets in a table"

/* What stands where CKAN has its packages, or has a title as a dataset has. */
static const struct strange answers[] = {
	{{"package_count", "display_name"},
	 {"CKAN's list of organizations or groups", "ask it for package_search?rows=1000"}},
	{{"mainTitle", "instances"}, {"an answer of OpenAIRE", DATACITE}},
	{{"_embedded.stash:datasets", NULL}, {"an answer of Dryad", DATACITE}},
	{{"_embedded.searchResult", NULL},
	 {"an answer of DSpace", "give the address of its OAI-PMH: .../server/oai/request"}},
	{{"metadata.dc.title", NULL},
	 {"an answer of DSpace", "give the address of its OAI-PMH: .../server/oai/request"}},
	{{"link.item", "class"},
	 {"a collection of JSON-stat", "list the datasets in it in a table"}},
	{{"slug", "metadata.title"},
	 {"a list of Zenodo's communities, which hold datasets and are none",
	  "give the records of one: .../api/communities/NAME/records"}},
	{{"storageIdentifier", "persistentUrl"},
	 {"Dataverse's list of what a collection holds, without titles",
	  "ask it for the search: .../api/search?q=*&type=dataset"}},
	{{"dataSets", "hitCount"}, {"an answer of Magda's search", "export DCAT"}},
	{{"Structure.Dataflows", NULL},
	 {"SDMX in an old form of JSON", "ask the server for its dataflows in SDMX-ML 2.1"}},
	{{"results", "facets"}, {"an answer of DKAN's search", "save its data.json"}},
	{{"per_page", "pages"},
	 {"an answer of the World Bank's API", "put the second list in it alone into a file"}},
};

/* What the Hugging Face Hub lists beside datasets. */
static const struct strange hub[] = {
	{{"modelId", "tags"},
	 {"a list of models of the Hugging Face Hub", "ask it for /api/datasets"}},
	{{"sdk", "tags"},
	 {"a list of programs (Spaces) of the Hugging Face Hub", "ask it for /api/datasets"}},
};

static const struct strange strangers[] = {
	{{"metadata.dbt_schema_version", NULL},
	 {"a manifest of dbt", "list the models that are datasets in a table"}},
	{{"dmp.dataset", NULL},
	 {"a plan for data (maDMP)", "list the datasets that are there already in a table"}},
	{{"data.searchAcrossEntities", NULL},
	 {"an answer of DataHub", "list the datasets in a table"}},
	{{"layers.layer.href", NULL},
	 {"GeoServer's list of names alone",
	  "give what its WMS or WFS answers to GetCapabilities"}},
	{{"stac_version", NULL},
	 {"a STAC catalogue", "give its collections: the answer of /collections"}},
	{{"metadata.geonet:info", NULL},
	 {"an answer of GeoNetwork's search", "export ISO 19139 or DCAT from it"}},
	{{"features", "type"},
	 {"GeoJSON, data and not a description of them",
	  "list the dataset with its title and link in a table"}},
	{{"geometry", "properties"},
	 {"GeoJSON, data and not a description of them",
	  "list the dataset with its title and link in a table"}},
	{{"openapi", NULL},
	 {"the description of an API", "give the catalogue that the API answers with"}},
	{{"swagger", NULL},
	 {"the description of an API", "give the catalogue that the API answers with"}},
	{{"$schema", "properties"}, {"a JSON Schema", "give the catalogue that it describes"}},
	{{"currentVersion", "services"},
	 {"an answer of ArcGIS Server",
	  "export DCAT-US (data.json) from ArcGIS Hub, or give what its WMS or WFS answers to "
	  "GetCapabilities"}},
	{{"currentVersion", "layers"},
	 {"an answer of ArcGIS Server",
	  "export DCAT-US (data.json) from ArcGIS Hub, or give what its WMS or WFS answers to "
	  "GetCapabilities"}},
	{{"attributes.name", "type"},
	 {"an answer of ArcGIS Hub's API", "export DCAT-US (data.json) from it"}},
	{{"_source", "_index"},
	 {"an answer of a search (GeoNetwork, Elasticsearch)",
	  "export ISO 19139 or DCAT from GeoNetwork"}},
	{{"cff-version", NULL},
	 {"a CITATION.cff of software", "write \"type: dataset\" into it, if it is of a dataset"}},
	{{"defined_type_name", "url_public_html"},
	 {"an answer of Figshare", "ask it for OAI-PMH (v2/oai), or export DataCite"}},
	{{"message.items", NULL},
	 {"an answer of Crossref", "export DataCite JSON, or list the datasets in a table"}},
	{{"dataSets", "structure"},
	 {"SDMX, data and not a description of them",
	  "list the dataflows with title and link in a table"}},
	{{"data.structures", NULL},
	 {"SDMX, data and not a description of them",
	  "list the dataflows with title and link in a table"}},
	{{"repository.url", "version"},
	 {"the description of a program", "give a catalogue of datasets"}},
	{{"scripts", "version"}, {"the description of a program", "give a catalogue of datasets"}},
	{{"dependencies", "version"},
	 {"the description of a program", "give a catalogue of datasets"}},
	{{"error", "success"},
	 {"an error that CKAN answered with", "ask it again for package_search?rows=1000"}},
	{{"result.records", "result.fields"},
	 {"data of CKAN's datastore, and not a description of them",
	  "ask it for package_search?rows=1000"}},
	{{"result", "success"},
	 {"CKAN's list of names alone", "ask it for package_search?rows=1000"}},
};

static bool has(const struct catalog_value *record, const char *path)
{
	return path == NULL || catalog_reader_terms_get(record, path) != NULL;
}

static bool shows(const struct catalog_value *record, const struct signs *signs)
{
	return has(record, signs->first) && has(record, signs->second);
}

/* "dct:title", "http://purl.org/dc/terms/title", "@id": no other format has such keys.  "@type" and
 * "@context" stand in data.json, too. */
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

enum catalog_reader_format catalog_reader_signs_of_path(const char *path)
{
	static const char *const of_anything[] = {
		"tables",  "objects", "items",     "records",      "entries",
		"content", "value",   "d.results", "data.results", "data.records"};

	if (strcmp(path, "result.rows") == 0 || strcmp(path, "rows") == 0)
		return CATALOG_READER_NADA;
	if (strcmp(path, "data.items") == 0)
		return CATALOG_READER_DATAVERSE;
	if (strcmp(path, "hits.hits") == 0)
		return CATALOG_READER_ZENODO;
	if (strcmp(path, "data.dataflows") == 0)
		return CATALOG_READER_SDMX;
	/* Where lists of anything are kept, a path tells nothing. */
	if (catalog_among_texts(path, of_anything, COUNT(of_anything)))
		return CATALOG_READER_AUTO;
	return is_ckan_path(path)     ? CATALOG_READER_CKAN
	       : is_jsonld_path(path) ? CATALOG_READER_JSONLD
				      : CATALOG_READER_DATAJSON;
}

/* A data package and a CKAN package both have resources: those of a data package have a path or
 * hold the data themselves, and its licences are a list. */
static bool is_datapackage(const struct catalog_value *record)
{
	const char *profile = catalog_reader_terms_text(record, "profile");
	const char *schema = catalog_reader_terms_text(record, "$schema");

	if (!has(record, "resources") || has(record, "resources.package_id") ||
	    has(record, "owner_org") || has(record, "license_id"))
		return false;
	return has(record, "resources.path") || has(record, "resources.data") ||
	       has(record, "licenses") || has(record, "datapackage_version") ||
	       strstr(profile, "data-package") != NULL || strstr(schema, "datapackage") != NULL;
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

/* A feature of GeoJSON that describes a dataset has links, and says of which kind it is; so do the
 * items of STAC, which are data. */
static bool is_ogc(const struct catalog_value *record)
{
	return has(record, "links.href") && has(record, "properties.title") &&
	       has(record, "properties.type") && !has(record, "stac_version");
}

/* Datasets of the Hugging Face Hub have no title: their tags tell, or what the Hub adds. */
static bool is_huggingface(const struct catalog_value *record)
{
	static const char *const fronts[] = {
		"license:", "language:", "task_categories:", "size_categories:", "region:"};
	const struct catalog_value *tags = catalog_value_get(record, "tags");

	if (has(record, "title") || catalog_value_text(catalog_value_get(record, "id")) == NULL)
		return false;
	for (size_t i = 0; i < catalog_value_count(tags); i++) {
		const char *tag = catalog_value_text(catalog_value_at(tags, i, NULL));

		for (size_t k = 0; tag != NULL && k < COUNT(fronts); k++)
			if (strncmp(tag, fronts[k], strlen(fronts[k])) == 0)
				return true;
	}
	return catalog_value_type(catalog_value_get(record, "cardData")) == CATALOG_VALUE_MAP ||
	       (has(record, "sha") && has(record, "likes"));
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

static const struct catalog_reader_signs_stranger csvw = {
	"what CSV on the Web (csvw) says of a file",
	"list the dataset with its title and link in a table, or write a datapackage.json"};

static const struct catalog_reader_signs_stranger *
find_stranger(const struct strange *table, size_t count, const struct catalog_value *record)
{
	for (size_t i = 0; i < count; i++)
		if (shows(record, &table[i].signs))
			return &table[i].stranger;
	return NULL;
}

enum catalog_reader_format
catalog_reader_signs_find(const struct catalog_value *record, const char *path,
			  bool has_inline_context,
			  const struct catalog_reader_signs_stranger **ret_stranger)
{
	*ret_stranger = is_csvw(record) ? &csvw : NULL;
	if (*ret_stranger != NULL)
		return CATALOG_READER_AUTO;
	if (has(record, "id") &&
	    catalog_value_type(catalog_value_get(record, "listing")) == CATALOG_VALUE_MAP)
		return CATALOG_READER_NATIVE;
	/* Our own data.json keeps what its source said, whatever the names. */
	if (strcmp(path, "dataset") == 0 && has(record, "fedcat:id"))
		return CATALOG_READER_DATAJSON;
	if (catalog_reader_dataverse_ore_is(record))
		return CATALOG_READER_DATAVERSE;
	if (has_inline_context || is_jsonld_path(path) || has_rdf_keys(record))
		return CATALOG_READER_JSONLD;
	if (strcmp(path, "data.items") == 0 || strcmp(path, "result.rows") == 0)
		return catalog_reader_signs_of_path(path);
	for (size_t i = 0; i < COUNT(formats); i++)
		if (shows(record, &formats[i].signs))
			return formats[i].format;
	if (has(record, "cff-version") &&
	    strcmp(catalog_reader_terms_text(record, "type"), "dataset") == 0)
		return CATALOG_READER_CITATION;
	if (is_ogc(record))
		return CATALOG_READER_OGC;
	*ret_stranger = find_stranger(hub, COUNT(hub), record);
	if (*ret_stranger != NULL)
		return CATALOG_READER_AUTO;
	if (is_huggingface(record))
		return CATALOG_READER_HUGGINGFACE;
	if (is_datapackage(record))
		return CATALOG_READER_DATAPACKAGE;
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
