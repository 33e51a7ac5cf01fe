#include "catalog/reader/json/dataverse_ore.h"

#include <errno.h>
#include <string.h>

#include "catalog/reader/json/terms.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define DOI          "https://doi.org/"

struct name {
	const char *ore, *native;
};

/* What is not called as in the native API, but for its prefix. */
static const struct name names[] = {
	{"schema:license", "license"},
	{"schema:version", "version"},
	{"schema:datePublished", "publicationDate"},
	{"schema:dateModified", "lastUpdateTime"},
	{"schema:creativeWorkStatus", "versionState"},
	{"ore:aggregates", "files"},
	/* Said by others, or of the server. */
	{"schema:name", NULL},
	{"schema:hasPart", NULL},
	{"schema:isPartOf", NULL},
	{"schema:includedInDataCatalog", NULL},
	{"@type", NULL},
	/* Before version 6 the names were those that people see. */
	{"Title", "title"},
	{"Author", "author"},
	{"Subject", "subject"},
	{"Language", "language"},
	{"citation:Description", "dsDescription"},
	{"citation:Keyword", "keyword"},
	{"citation:Contact", "datasetContact"},
	{"citation:Point of Contact", "datasetContact"},
	{"author:Name", "authorName"},
	{"keyword:Term", "keywordValue"},
	{"dsDescription:Text", "dsDescriptionValue"},
	{"datasetContact:Name", "datasetContactName"},
	{"datasetContact:E-mail", "datasetContactEmail"},
};

static const struct name file_names[] = {
	{"schema:name", "label"},
	{"schema:description", "description"},
	{"schema:sameAs", "file"},
	{"schema:fileFormat", "dataFile.contentType"},
	{"dvcore:filesize", "dataFile.filesize"},
	{"dvcore:checksum", "dataFile.checksum"},
};

bool catalog_reader_dataverse_ore_is(const struct catalog_value *record)
{
	return catalog_reader_terms_get(record, "ore:describes") != NULL &&
	       catalog_reader_terms_get(record, "@context.dvcore") != NULL;
}

/* The native name of a member; NULL if it is left out. */
static const char *find_name(const char *ore)
{
	const char *colon = strchr(ore, ':');

	for (size_t i = 0; i < COUNT(names); i++)
		if (strcmp(names[i].ore, ore) == 0)
			return names[i].native;
	return colon != NULL ? colon + 1 : ore;
}

/* Copy value with native names, members within members included; files have names of their own. */
static struct catalog_value *rename_all(const struct catalog_value *value, unsigned levels)
{
	enum catalog_value_type type = catalog_value_type(value);
	struct catalog_value *made;
	int r = 0;

	if (levels == 0 || (type != CATALOG_VALUE_MAP && type != CATALOG_VALUE_LIST))
		return catalog_value_clone(value);
	made = type == CATALOG_VALUE_LIST ? catalog_value_new_list() : catalog_value_new_map();
	for (size_t i = 0; made != NULL && r == 0 && i < catalog_value_count(value); i++) {
		const char *key = NULL, *name;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		if (type == CATALOG_VALUE_LIST) {
			r = catalog_value_append(made, rename_all(child, levels - 1));
			continue;
		}
		name = find_name(key);
		if (name != NULL && catalog_value_get(made, name) == NULL)
			r = catalog_value_set(made, name,
					      strcmp(name, "files") == 0
						      ? catalog_value_clone(child)
						      : rename_all(child, levels - 1));
	}
	if (r == 0)
		return made;
	catalog_value_free(made);
	return NULL;
}

/* {"@type": "MD5", "@value": "9e10..."} as {"type", "value"}. */
static int put_checksum(struct catalog_value *data, const struct catalog_value *checksum)
{
	const struct catalog_value *type = catalog_value_get(checksum, "@type");
	const struct catalog_value *value = catalog_value_get(checksum, "@value");
	struct catalog_value *made = catalog_value_new_map();
	int r = made == NULL ? -ENOMEM : 0;

	if (r == 0 && type != NULL)
		r = catalog_value_set(made, "type", catalog_value_clone(type));
	if (r == 0 && value != NULL)
		r = catalog_value_set(made, "value", catalog_value_clone(value));
	if (r == 0)
		return catalog_value_set(data, "checksum", made);
	catalog_value_free(made);
	return r;
}

/* A file as the native API has it; NULL when out of memory. */
static struct catalog_value *make_file(const struct catalog_value *ore)
{
	static const char inner[] = "dataFile.";
	struct catalog_value *file = catalog_value_new_map(), *data = catalog_value_new_map();
	int r = file == NULL || data == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < COUNT(file_names); i++) {
		const struct catalog_value *value = catalog_value_get(ore, file_names[i].ore);
		const char *name = file_names[i].native;
		bool is_inner = strncmp(name, inner, strlen(inner)) == 0;

		if (value == NULL)
			continue;
		name += is_inner ? strlen(inner) : 0;
		r = strcmp(name, "checksum") == 0 ? put_checksum(data, value)
						  : catalog_value_set(is_inner ? data : file, name,
								      catalog_value_clone(value));
	}
	if (r == 0) {
		r = catalog_value_set(file, "dataFile", data);
		data = NULL;
	}
	catalog_value_free(data);
	if (r == 0)
		return file;
	catalog_value_free(file);
	return NULL;
}

static int lift_files(struct catalog_value *record)
{
	struct catalog_value *from = catalog_value_take(record, "files");
	struct catalog_value *files = catalog_value_new_list();
	int r = files == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(from); i++)
		r = catalog_value_append(files, make_file(catalog_reader_build_at(from, i)));
	catalog_value_free(from);
	if (r == 0)
		return catalog_value_set(record, "files", files);
	catalog_value_free(files);
	return r;
}

/* The persistent id as the native API has it, "doi:10.5072/X", and its address: older exports have
 * the one, newer ones the other. */
static int put_id(struct catalog_value *record)
{
	struct catalog_value *id = catalog_value_take(record, "@id");
	const char *text = catalog_value_text(id);
	struct catalog_buffer name = {0}, url = {0};
	int r = 0;

	if (text != NULL) {
		bool is_url = strncmp(text, DOI, strlen(DOI)) == 0;
		bool is_doi = is_url || strncmp(text, "doi:", 4) == 0;
		const char *doi = text + (is_url ? strlen(DOI) : 4);

		r = catalog_buffer_print(&name, "%s%s", is_doi ? "doi:" : "", is_doi ? doi : text);
		if (r == 0 && is_doi)
			r = catalog_buffer_print(&url, DOI "%s", doi);
	}
	if (r == 0 && name.len > 0)
		r = catalog_value_set(record, "datasetPersistentId",
				      catalog_value_new_string((const char *)name.bytes));
	if (r == 0 && url.len > 0)
		r = catalog_value_set(record, "persistentUrl",
				      catalog_value_new_string((const char *)url.bytes));
	catalog_buffer_close(&name);
	catalog_buffer_close(&url);
	catalog_value_free(id);
	return r;
}

int catalog_reader_dataverse_ore_lift(struct catalog_value **record)
{
	const struct catalog_value *ore = catalog_reader_terms_get(*record, "ore:describes");
	struct catalog_value *made = catalog_value_type(ore) == CATALOG_VALUE_MAP
					     ? rename_all(ore, 4)
					     : catalog_value_new_map();
	int r = made == NULL ? -ENOMEM : lift_files(made);

	if (r == 0)
		r = put_id(made);
	if (r != 0) {
		catalog_value_free(made);
		return r;
	}
	catalog_value_free(*record);
	*record = made;
	return 0;
}
