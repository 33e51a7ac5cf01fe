/* catalog/export/croissant.c - files are named by their places in the listing, and tables after
 * them.  What was read from Croissant keeps its names, so that its record sets still point to its
 * files; they go out as they came, under short names again. */
#include "catalog/export/croissant.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/export/authority.h"
#include "catalog/export/cite.h"
#include "catalog/export/conform.h"
#include "catalog/export/facts.h"
#include "catalog/export/file_type.h"
#include "catalog/export/make.h"
#include "catalog/export/measured.h"
#include "catalog/export/schema_org.h"
#include "catalog/export/table.h"
#include "catalog/format/build/tree.h"
#include "catalog/model/columns.h"
#include "catalog/model/listing.h"
#include "catalog/format/build/build.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/storage.h"

#define CROISSANT  "http://mlcommons.org/croissant/"
#define SCHEMA     "http://schema.org/"
#define NAME_BYTES 256 /* mlcroissant allows 255 characters */

/* The context that the specification gives; with a type where values are no plain text. */
static const struct {
	const char *name, *iri, *type;
} terms[] = {
	{"citeAs", "cr:citeAs", NULL},
	{"column", "cr:column", NULL},
	{"conformsTo", "dct:conformsTo", NULL},
	{"containedIn", "cr:containedIn", NULL},
	{"data", "cr:data", "@json"},
	{"dataType", "cr:dataType", "@vocab"},
	{"examples", "cr:examples", "@json"},
	{"extract", "cr:extract", NULL},
	{"field", "cr:field", NULL},
	{"fileObject", "cr:fileObject", NULL},
	{"fileProperty", "cr:fileProperty", NULL},
	{"fileSet", "cr:fileSet", NULL},
	{"format", "cr:format", NULL},
	{"includes", "cr:includes", NULL},
	{"isLiveDataset", "cr:isLiveDataset", NULL},
	{"jsonPath", "cr:jsonPath", NULL},
	{"key", "cr:key", NULL},
	{"md5", "cr:md5", NULL},
	{"parentField", "cr:parentField", NULL},
	{"path", "cr:path", NULL},
	{"recordSet", "cr:recordSet", NULL},
	{"references", "cr:references", NULL},
	{"regex", "cr:regex", NULL},
	{"repeated", "cr:repeated", NULL},
	{"replace", "cr:replace", NULL},
	{"separator", "cr:separator", NULL},
	{"source", "cr:source", NULL},
	{"subField", "cr:subField", NULL},
	{"transform", "cr:transform", NULL},
};

static struct catalog_value *make_context(struct catalog_export_make *maker)
{
	static const char *const prefixes[][2] = {
		{"@vocab", "https://schema.org/"},
		{"sc", "https://schema.org/"},
		{"cr", CROISSANT},
		{"rai", CROISSANT "RAI/"},
		{"dct", "http://purl.org/dc/terms/"},
	};
	struct catalog_value *context =
		catalog_export_make_pair(maker, "@language", maker->tag, NULL, NULL);

	for (size_t i = 0; i < COUNT(prefixes) && context != NULL; i++)
		catalog_map_put(&maker->error, context, prefixes[i][0],
				catalog_value_new_string(prefixes[i][1]));
	for (size_t i = 0; i < COUNT(terms) && context != NULL; i++)
		catalog_map_put(&maker->error, context, terms[i].name,
				terms[i].type == NULL
					? catalog_value_new_string(terms[i].iri)
					: catalog_export_make_pair(maker, "@id", terms[i].iri,
								   "@type", terms[i].type));
	return context;
}

static void set_text(struct catalog_export_make *maker, struct catalog_value *map, const char *key,
		     const char *text)
{
	if (text != NULL && text[0] != '\0')
		catalog_map_put(&maker->error, map, key, catalog_value_new_string(text));
}

/* --- files -------------------------------------------------------------------------------- */

/* Write text with "_" for each character in signs and each that an id cannot have.  mlcroissant
 * also rejects an encoded space.  Returns whether that is all of text, unchanged. */
static bool write_safe(const char *text, const char *signs, char ret_id[NAME_BYTES])
{
	size_t len = strlen(text), to = 0;

	for (size_t from = 0; from < len && to + 4 < NAME_BYTES;) {
		uint32_t c = 0;
		int used = catalog_utf8_next(text + from, len - from, &c);
		bool is_encoded = strncmp(text + from, "%20", 3) == 0;

		if (used < 0 || is_encoded || c < ' ' || catalog_utf8_is_space(c) ||
		    (c < 0x80 && (strchr("<>\"{}|\\^`", (int)c) || strchr(signs, (int)c))))
			c = '_';
		to += catalog_utf8_write(c, ret_id + to);
		from += is_encoded ? 3 : used < 0 ? 1 : (size_t)used;
	}
	ret_id[to] = '\0';
	return strcmp(ret_id, text) == 0;
}

/* Set the id of a node that came from Croissant, or of a reference to one. */
static void set_id(struct catalog_export_make *maker, struct catalog_value *node, const char *text)
{
	char id[NAME_BYTES];

	(void)write_safe(text != NULL ? text : "", "", id); /* references change likewise */
	set_text(maker, node, "@id", id);
}

/* What a file is called in the description. */
static void write_id(const struct catalog_value *part, size_t place, char ret_id[NAME_BYTES])
{
	const char *id = catalog_value_find_text(part, "id");

	if (id != NULL && catalog_reader_tree_has(catalog_value_get(part, "extra"), "@type",
						  CROISSANT "FileObject"))
		(void)write_safe(id, "", ret_id); /* references change likewise */
	else
		(void)snprintf(ret_id, NAME_BYTES, "distribution-%zu", place);
}

/* The name of the file at an address; "" if it has none. */
static void write_file_name(const char *url, char ret_name[NAME_BYTES])
{
	struct catalog_span name = catalog_url_last(url, "/");

	(void)snprintf(ret_name, NAME_BYTES, "%.*s", (int)name.len, (const char *)name.bytes);
}

/* "sha256" or "md5", if the checksum is one. */
static const char *find_digest(const struct catalog_value *checksum)
{
	const char *algorithm = catalog_value_find_text(checksum, "algorithm"),
		   *digits = catalog_value_find_text(checksum, "value");
	bool is_sha = algorithm != NULL && strcasestr(algorithm, "sha") != NULL &&
		      strstr(algorithm, "256") != NULL;

	if (algorithm == NULL || digits == NULL || (!is_sha && strcasecmp(algorithm, "md5") != 0) ||
	    strlen(digits) != (is_sha ? 64 : 32) ||
	    digits[strspn(digits, "0123456789abcdefABCDEF")] != '\0')
		return NULL;
	return is_sha ? "sha256" : "md5";
}

/* Whether the listing says that its data changes.  The files of such a dataset need no digests. */
static bool is_live(const struct catalog_value *listing)
{
	const struct catalog_value *said =
		catalog_value_get(catalog_value_get(listing, "extra"), CROISSANT "isLiveDataset");
	const char *frequency = catalog_value_find_text(listing, "frequency");
	const char *interval =
		frequency != NULL ? catalog_export_authority_interval(frequency) : NULL;

	if (catalog_value_type(said) == CATALOG_VALUE_BOOL)
		return catalog_value_bool(said);
	return interval != NULL && strncmp(interval, "R/P", 3) == 0;
}

/* The media type of a file that was scanned, and so is known to exist, by its name. */
static const char *guess_type(const char *url)
{
	const struct catalog_export_file_type *type;
	char name[NAME_BYTES];
	const char *dot;

	write_file_name(url, name);
	dot = strrchr(name, '.');
	type = dot != NULL ? catalog_export_file_type_find(dot + 1) : NULL;
	return type != NULL && type->media_type != NULL ? type->media_type
							: "application/octet-stream";
}

/* A file that a program can load; NULL: not enough is known. */
static struct catalog_value *make_file(struct catalog_export_make *maker,
				       const struct catalog_value *part, size_t place)
{
	const struct catalog_value *checksum = catalog_value_get(part, "checksum");
	const struct catalog_value *size = catalog_value_get(part, "byteSize");
	const char *url = catalog_value_find_text(part, "downloadURL"),
		   *digest = find_digest(checksum);
	const char *type = catalog_export_facts_media_type(part);
	char id[NAME_BYTES], name[NAME_BYTES], bytes[40];
	struct catalog_storage storage;
	struct catalog_export_table table;
	bool is_scanned = catalog_export_table_read(part, &table);
	bool has_sha256 = is_scanned && table.scan.sha256[0] != '\0';
	const struct catalog_export_file_type *found =
		table.format != NULL ? catalog_export_file_type_find(table.format) : NULL;
	struct catalog_value *node;

	if (is_scanned)
		url = catalog_scanned_url(part);
	if (found != NULL) /* loaders choose their parser by it */
		type = found->media_type;
	if (is_scanned && url != NULL && type == NULL)
		type = guess_type(url);
	if (url == NULL || type == NULL ||
	    (digest == NULL && !has_sha256 && !is_live(maker->item->listing)))
		return NULL;
	if (catalog_storage_read(url, &storage) == 0)
		url = storage.url;
	node = catalog_export_make_pair(maker, "@type", "cr:FileObject", "contentUrl", url);
	if (node == NULL)
		return NULL;
	write_id(part, place, id);
	write_file_name(url, name);
	set_text(maker, node, "@id", id);
	set_text(maker, node, "name", name[0] != '\0' ? name : id);
	set_text(maker, node, "description",
		 catalog_listing_text(catalog_value_get(part, "title"), "en", NULL));
	set_text(maker, node, "encodingFormat", type);
	if (catalog_value_type(size) == CATALOG_VALUE_INT) {
		(void)snprintf(bytes, sizeof bytes, "%lld B", (long long)catalog_value_int(size));
		set_text(maker, node, "contentSize", bytes);
	}
	if (has_sha256) /* a SHA-256 from the source replaces it */
		set_text(maker, node, "sha256", table.scan.sha256);
	if (digest != NULL)
		set_text(maker, node, digest, catalog_value_find_text(checksum, "value"));
	catalog_export_measured_dialect(maker, part, node);
	return node;
}

/* --- tables ------------------------------------------------------------------------------- */

/* The type of a column by Table Schema, of data packages; what is not known is text. */
static const char *type_of(const char *type)
{
	static const char *const types[][2] = {
		{"integer", "sc:Integer"}, {"year", "sc:Integer"},      {"number", "sc:Float"},
		{"boolean", "sc:Boolean"}, {"datetime", "sc:DateTime"}, {"date", "sc:Date"},
		{"time", "sc:Time"},
	};

	for (size_t i = 0; i < COUNT(types); i++)
		if (type != NULL && strcmp(type, types[i][0]) == 0)
			return types[i][1];
	return "sc:Text";
}

/* {"fileObject": {"@id": file}, "extract": {"column": column}} */
static struct catalog_value *make_source(struct catalog_export_make *maker, const char *file,
					 const char *column)
{
	struct catalog_value *source = catalog_map_check(&maker->error, catalog_value_new_map());

	if (source == NULL)
		return NULL;
	catalog_map_put(&maker->error, source, "fileObject",
			catalog_export_make_pair(maker, "@id", file, NULL, NULL));
	catalog_map_put(&maker->error, source, "extract",
			catalog_export_make_pair(maker, "column", column, NULL, NULL));
	return source;
}

/* "file/column", and the position too if the name had to change or is in ids already. */
static struct catalog_value *make_field(struct catalog_export_make *maker, const char *file,
					const char *name, size_t place, struct catalog_value *ids)
{
	char safe[NAME_BYTES], id[3 * NAME_BYTES];
	bool is_plain = write_safe(name, "%#?[]/:", safe) && strcmp(safe, "records") != 0 &&
			catalog_value_get(ids, safe) == NULL;
	struct catalog_value *field;

	if (is_plain) {
		catalog_map_put(&maker->error, ids, safe, catalog_value_new_null());
		(void)snprintf(id, sizeof id, "%s/%s", file, safe);
	} else {
		(void)snprintf(id, sizeof id, "%s/%s/%zu", file, safe, place);
	}
	field = catalog_export_make_pair(maker, "@type", "cr:Field", "@id", id);
	catalog_map_put(&maker->error, field, "name",
			catalog_export_conform_cut(name, NAME_BYTES - 1, SIZE_MAX));
	return field;
}

/* A map from the names in a table schema to their descriptions. */
static struct catalog_value *make_notes(struct catalog_export_make *maker,
					const struct catalog_columns_table *stated)
{
	struct catalog_value *notes = catalog_map_check(&maker->error, catalog_value_new_map());

	for (size_t i = 0; i < stated->count; i++) {
		struct catalog_column column = catalog_columns_at(stated, i);
		const char *about =
			column.description[0] != '\0' ? column.description : column.title;

		if (about[0] != '\0')
			set_text(maker, notes, column.name, about);
	}
	return notes;
}

/* A column as the listing states it. */
static struct catalog_export_table_column stated_column(struct catalog_column column)
{
	return (struct catalog_export_table_column){column.name, column.name, column.type};
}

/* The fields for the columns of a file.  mlcroissant has no options for reading, so those that it
 * would not find, or would change, are left out. */
static struct catalog_value *make_fields(struct catalog_export_make *maker,
					 const struct catalog_value *part, const char *file)
{
	struct catalog_columns_table stated = {0};
	bool is_stated = catalog_columns_of_file(part, &stated);
	struct catalog_value *fields = catalog_map_check(&maker->error, catalog_value_new_list());
	struct catalog_value *ids = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_value *seen = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_value *notes =
		make_notes(maker, is_stated ? &stated : &(struct catalog_columns_table){0});
	struct catalog_export_table table;
	bool has_format = catalog_export_table_read(part, &table) && table.format != NULL;
	bool is_scanned = has_format && table.columns != NULL;
	size_t count = is_scanned  ? catalog_value_count(table.columns)
		       : is_stated ? stated.count
				   : 0;

	if (has_format && !catalog_export_table_is_plain(&table))
		count = 0;
	for (size_t i = 0; i < count && maker->error == 0; i++) {
		struct catalog_export_table_column column =
			is_scanned ? catalog_export_table_plain_column(&table, i)
				   : stated_column(catalog_columns_at(&stated, i));
		bool is_repeated = is_scanned && catalog_value_get(seen, column.heading) != NULL;
		struct catalog_value *field;

		catalog_map_put(&maker->error, seen, column.heading, catalog_value_new_null());
		if (column.name[0] == '\0' || column.heading[0] == '\0' || is_repeated ||
		    column.type == NULL)
			continue;
		field = make_field(maker, file, column.name, i, ids);
		set_text(maker, field, "description", catalog_value_find_text(notes, column.name));
		set_text(maker, field, "dataType", type_of(column.type));
		catalog_map_put(&maker->error, field, "source",
				make_source(maker, file, column.heading));
		catalog_map_push(&maker->error, fields, field);
	}
	catalog_value_free(ids);
	catalog_value_free(seen);
	catalog_value_free(notes);
	return fields;
}

/* The record set of a file; NULL if it has no fields. */
static struct catalog_value *make_table(struct catalog_export_make *maker,
					const struct catalog_value *part, const char *file)
{
	struct catalog_value *fields = make_fields(maker, part, file), *table = NULL;
	char id[2 * NAME_BYTES], rows[CATALOG_EXPORT_MEASURED_ROWS_BYTES];

	if (catalog_value_count(fields) > 0 && maker->error == 0) {
		(void)snprintf(id, sizeof id, "%s/records", file);
		table = catalog_export_make_pair(maker, "@type", "cr:RecordSet", "@id", id);
		set_text(maker, table, "name", id);
		if (catalog_export_measured_rows(part, rows))
			set_text(maker, table, "description", rows);
		catalog_map_put(&maker->error, table, "field", fields);
		return table;
	}
	catalog_value_free(fields);
	return NULL;
}

/* --- record sets that came from Croissant ------------------------------------------------- */

/* "field" for Croissant's, "name" for schema.org's; others as they are. */
static void write_key(const char *iri, char ret_key[NAME_BYTES])
{
	const char *before = "", *rest = iri;

	if (strncmp(iri, CROISSANT, strlen(CROISSANT)) == 0) {
		before = "cr:";
		rest = iri + strlen(CROISSANT);
		for (size_t i = 0; i < COUNT(terms); i++)
			before = strcmp(terms[i].name, rest) == 0 ? "" : before;
	} else if (strncmp(iri, SCHEMA, strlen(SCHEMA)) == 0) {
		rest = iri + strlen(SCHEMA);
	}
	(void)snprintf(ret_key, NAME_BYTES, "%s%s", before, rest);
}

/* "cr:Field", "sc:Text". */
static struct catalog_value *make_class(const char *iri)
{
	static const char *const prefixes[][2] = {
		{CROISSANT, "cr:"}, {SCHEMA, "sc:"}, {"https://schema.org/", "sc:"}};
	char class[NAME_BYTES];

	(void)snprintf(class, sizeof class, "%s", iri);
	for (size_t i = 0; i < COUNT(prefixes); i++)
		if (strncmp(iri, prefixes[i][0], strlen(prefixes[i][0])) == 0)
			(void)snprintf(class, sizeof class, "%s%s", prefixes[i][1],
				       iri + strlen(prefixes[i][0]));
	return catalog_value_new_string(class);
}

static struct catalog_value *shorten(struct catalog_export_make *maker,
				     const struct catalog_value *value);

/* The members of a node under short names; in a list those of a class are IRIs. */
static void shorten_members(struct catalog_export_make *maker, const struct catalog_value *from,
			    struct catalog_value *to)
{
	char key[NAME_BYTES];
	const char *name;

	for (size_t i = 0; i < catalog_value_count(from) && maker->error == 0; i++) {
		const struct catalog_value *child = catalog_value_at(from, i, &name);
		const struct catalog_value *first = catalog_reader_build_count(child) > 0
							    ? catalog_reader_build_at(child, 0)
							    : child;
		const char *iri = catalog_value_find_text(first, "@id");

		write_key(name, key);
		if (strcmp(key, "@type") == 0 || strcmp(key, "dataType") == 0) {
			iri = iri != NULL ? iri : catalog_value_text(first);
			if (iri != NULL)
				catalog_map_put(&maker->error, to, key, make_class(iri));
		} else if (strcmp(key, "@id") == 0) {
			set_id(maker, to, catalog_value_text(child));
		} else {
			catalog_map_put(&maker->error, to, key, shorten(maker, child));
		}
	}
}

static struct catalog_value *shorten(struct catalog_export_make *maker,
				     const struct catalog_value *value)
{
	struct catalog_value *node;

	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		return catalog_export_make_each(maker, value, shorten);
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return catalog_value_clone(value);
	if (catalog_value_get(value, "@value") != NULL)
		return catalog_value_clone(catalog_value_get(value, "@value"));
	node = catalog_map_check(&maker->error, catalog_value_new_map());
	if (node != NULL)
		shorten_members(maker, value, node);
	return node;
}

static bool has_file(const struct catalog_value *files, const char *key, const char *text)
{
	return text != NULL && catalog_values_find(files, key, text) != NULL;
}

/* Whether all files are there from which a node takes something. */
static bool has_sources(const struct catalog_value *node, const struct catalog_value *files)
{
	const char *name;

	for (size_t i = 0; i < catalog_value_count(node); i++) {
		const struct catalog_value *child = catalog_value_at(node, i, &name);
		bool is_file = catalog_value_type(node) == CATALOG_VALUE_MAP &&
			       (strcmp(name, "fileObject") == 0 || strcmp(name, "fileSet") == 0);

		if (is_file ? !has_file(files, "@id", catalog_value_find_text(child, "@id"))
			    : !has_sources(child, files))
			return false;
	}
	return true;
}

/* A record set as it came; NULL if it is none, or takes from a file that is not described. */
static struct catalog_value *make_records(struct catalog_export_make *maker,
					  const struct catalog_value *part,
					  const struct catalog_value *files)
{
	struct catalog_value *node;

	if (!catalog_reader_tree_has(catalog_value_get(part, "extra"), "@type",
				     CROISSANT "RecordSet"))
		return NULL;
	/* This must be a node even if it has "@value", which shorten() would take for a literal. */
	node = catalog_map_check(&maker->error, catalog_value_new_map());
	shorten_members(maker, catalog_value_get(part, "extra"), node);
	set_id(maker, node, catalog_value_find_text(part, "id"));
	set_text(maker, node, "name",
		 catalog_listing_text(catalog_value_get(part, "title"), "en", NULL));
	set_text(maker, node, "description",
		 catalog_listing_text(catalog_value_get(part, "description"), "en", NULL));
	if (catalog_value_find_text(node, "@id") != NULL && has_sources(node, files))
		return node;
	catalog_value_free(node);
	return NULL;
}

/* --- all ---------------------------------------------------------------------------------- */

/* "2024" is 2024.0.0: programs refuse a version of other than three numbers. */
static bool write_version(const char *said, char ret_version[NAME_BYTES])
{
	unsigned dots = 0;

	if (said == NULL || strlen(said) > 40 || said[strspn(said, "0123456789.")] != '\0' ||
	    said[0] == '.' || strstr(said, "..") != NULL)
		return false;
	for (const char *at = said; *at != '\0'; at++)
		dots += *at == '.';
	if (said[0] == '\0' || said[strlen(said) - 1] == '.' || dots > 2)
		return false;
	(void)snprintf(ret_version, NAME_BYTES, "%s%s", said,
		       dots == 0   ? ".0.0"
		       : dots == 1 ? ".0"
				   : "");
	return true;
}

static void add_parts(struct catalog_export_make *maker, struct catalog_value *files,
		      struct catalog_value *records)
{
	struct catalog_value *copy;
	const struct catalog_value *list = catalog_value_get(
		catalog_attached_omit_sample(&maker->error, maker->item->listing, &copy),
		"distribution");
	struct catalog_value *one;
	char id[NAME_BYTES];

	for (size_t i = 0; i < catalog_value_count(list) && maker->error == 0; i++) {
		const struct catalog_value *part = catalog_value_at(list, i, NULL);

		one = make_file(maker, part, i);
		if (one == NULL)
			continue;
		catalog_map_push(&maker->error, files, one);
		write_id(part, i, id);
		one = make_table(maker, part, id);
		if (one != NULL)
			catalog_map_push(&maker->error, records, one);
	}
	for (size_t i = 0; i < catalog_value_count(list) && maker->error == 0; i++) {
		one = make_records(maker, catalog_value_at(list, i, NULL), files);
		if (one != NULL)
			catalog_map_push(&maker->error, records, one);
	}
	catalog_value_free(copy);
}

/* Set a list, which is taken, unless it is empty. */
static void set_list(struct catalog_export_make *maker, struct catalog_value *node, const char *key,
		     struct catalog_value *list)
{
	if (catalog_value_count(list) > 0)
		catalog_map_put(&maker->error, node, key, list);
	else
		catalog_value_free(list);
}

/* The downloads of schema.org's description that are not among files. */
static struct catalog_value *make_others(struct catalog_export_make *maker,
					 const struct catalog_value *downloads,
					 const struct catalog_value *files)
{
	struct catalog_value *others = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_value_count(downloads); i++) {
		const struct catalog_value *download = catalog_value_at(downloads, i, NULL);

		if (!has_file(files, "contentUrl", catalog_value_find_text(download, "contentUrl")))
			catalog_map_push(&maker->error, others, catalog_value_clone(download));
	}
	return others;
}

/* What schema.org's description has, too, and the rest of the dataset's own. */
static void add_own(struct catalog_export_make *maker, struct catalog_value *plain,
		    struct catalog_value *node)
{
	static const char *const kept[] = {
		"license",    "publisher",          "datePublished", "dateModified", "keywords",
		"inLanguage", "conditionsOfAccess", "usageInfo",     "offers"};
	const struct catalog_export_item *item = maker->item;
	struct catalog_buffer reference = {0};
	char version[NAME_BYTES], room[CATALOG_EXPORT_FACTS_LINK_BYTES];
	const char *link = catalog_export_facts_link(item, room);

	if (catalog_export_cite_write(CATALOG_EXPORT_CITE_BIBTEX, item, &reference) != 0 ||
	    catalog_buffer_append(&reference, "", 1) != 0)
		maker->error = -ENOMEM;
	else
		set_text(maker, node, "citeAs", (const char *)reference.bytes);
	catalog_buffer_close(&reference);
	set_text(maker, node, "conformsTo", CROISSANT "1.1");
	set_text(maker, node, "name", item->slug);
	set_text(maker, node, "description", catalog_export_facts_description(item));
	set_text(maker, node, "alternateName", catalog_export_facts_title(item));
	set_text(maker, node, "url", link != NULL ? link : item->uri);
	set_text(maker, node, "license", catalog_export_facts_shared_licence(item->listing, room));
	if (catalog_value_get(item->listing, "creator") != NULL)
		catalog_map_put(&maker->error, node, "creator",
				catalog_value_take(plain, "creator"));
	if (is_live(item->listing))
		catalog_map_put(&maker->error, node, "isLiveDataset", catalog_value_new_bool(true));
	if (write_version(catalog_value_find_text(item->listing, "version"), version))
		set_text(maker, node, "version", version);
	for (size_t i = 0; i < COUNT(kept) && maker->error == 0; i++)
		if (catalog_value_get(plain, kept[i]) != NULL)
			catalog_map_put(&maker->error, node, kept[i],
					catalog_value_take(plain, kept[i]));
}

int catalog_export_croissant_make(const struct catalog_export_item *item,
				  struct catalog_value **ret_node)
{
	const struct catalog_export_catalogue none = {.title = ""};
	struct catalog_export_make maker = {.item = item, .tag = "und"};
	struct catalog_value *files = catalog_map_check(&maker.error, catalog_value_new_list());
	struct catalog_value *records = catalog_map_check(&maker.error, catalog_value_new_list());
	struct catalog_value *plain = NULL, *node = NULL;
	int r;

	(void)catalog_listing_text(catalog_value_get(item->listing, "title"), "en", &maker.tag);
	if (maker.error == 0)
		add_parts(&maker, files, records);
	r = maker.error;
	if (r == 0)
		r = catalog_export_schema_org_make(&none, item, &plain);
	if (r == 0)
		node = catalog_export_make_pair(&maker, "@type", "sc:Dataset", NULL, NULL);
	if (node == NULL) {
		catalog_value_free(files);
		catalog_value_free(records);
		catalog_value_free(plain);
		return r != 0 ? r : -ENOMEM;
	}
	catalog_map_put(&maker.error, node, "@context", make_context(&maker));
	add_own(&maker, plain, node);
	set_list(&maker, node, "associatedMedia",
		 make_others(&maker, catalog_value_get(plain, "distribution"), files));
	set_list(&maker, node, "distribution", files);
	set_list(&maker, node, "recordSet", records);
	catalog_value_free(plain);
	if (maker.error == 0)
		*ret_node = node;
	else
		catalog_value_free(node);
	return maker.error;
}
