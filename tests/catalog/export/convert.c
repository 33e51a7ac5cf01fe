/* convert FORMAT FILE... - read catalogues and write all that they list as one export, or one
 * description of each listing after the other, for other people's programs to check.
 *
 * Those of single listings: text, bibtex, ris; csl, schema-org and croissant, of which each stands
 * on a line; datacite and oai_dc, within one element. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/export/cite.h"
#include "catalog/export/croissant.h"
#include "catalog/export/dublin.h"
#include "catalog/export/export.h"
#include "catalog/export/schema_org.h"
#include "catalog/base/json.h"
#include "catalog/reader/reader.h"

static const struct {
	const char *name;
	enum catalog_export_format format;
} formats[] = {
	{"jsonld", CATALOG_EXPORT_JSONLD},     {"turtle", CATALOG_EXPORT_TURTLE},
	{"rdfxml", CATALOG_EXPORT_RDFXML},     {"ntriples", CATALOG_EXPORT_NTRIPLES},
	{"datajson", CATALOG_EXPORT_DATAJSON}, {"dcat-us-3", CATALOG_EXPORT_DCAT_US_3},
	{"native", CATALOG_EXPORT_NATIVE},     {"ckan", CATALOG_EXPORT_CKAN},
};

typedef int (*write_function)(const struct catalog_export_item *item, struct catalog_buffer *text);

static int write_text(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	return catalog_export_cite_write(CATALOG_EXPORT_CITE_TEXT, item, text);
}

static int write_bibtex(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	return catalog_export_cite_write(CATALOG_EXPORT_CITE_BIBTEX, item, text);
}

static int write_ris(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	return catalog_export_cite_write(CATALOG_EXPORT_CITE_RIS, item, text);
}

/* On one line. */
static int write_csl(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	size_t from = text->len;
	int r = catalog_export_cite_write(CATALOG_EXPORT_CITE_CSL, item, text);

	for (size_t i = from; i + 1 < text->len; i++)
		if (text->bytes[i] == '\n')
			text->bytes[i] = ' ';
	return r;
}

static int write_datacite(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	return catalog_export_cite_write(CATALOG_EXPORT_CITE_DATACITE, item, text);
}

static int write_node(struct catalog_value *node, struct catalog_buffer *text)
{
	int r = catalog_json_write(node, CATALOG_JSON_COMPACT, text);

	catalog_value_free(node);
	return r < 0 ? r : catalog_buffer_append(text, "\n", 1);
}

static int write_schema_org(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	const struct catalog_export_catalogue catalogue = {.title = "Health and Data"};
	struct catalog_value *node = NULL;
	int r = catalog_export_schema_org_make(&catalogue, item, &node);

	return r < 0 ? r : write_node(node, text);
}

static int write_croissant(const struct catalog_export_item *item, struct catalog_buffer *text)
{
	struct catalog_value *node = NULL;
	int r = catalog_export_croissant_make(item, &node);

	return r < 0 ? r : write_node(node, text);
}

static const struct {
	const char *name;
	write_function write;
	const char *begin, *end;
} singles[] = {
	{"text", write_text, "", ""},
	{"bibtex", write_bibtex, "", ""},
	{"ris", write_ris, "", ""},
	{"csl", write_csl, "", ""},
	{"schema-org", write_schema_org, "", ""},
	{"croissant", write_croissant, "", ""},
	{"datacite", write_datacite, "<all>\n", "</all>\n"},
	{"oai_dc", catalog_export_dublin_write, "<all>\n", "</all>\n"},
};

struct conversion {
	struct catalog_export export;
	struct catalog_buffer text;
	write_function write; /* NULL: the export does */
	unsigned number;      /* of the listing, in all files */
};

static int write_listing(void *arg, const struct catalog_reader_record *record)
{
	struct conversion *conversion = arg;
	char uri[100], page[100], urn[100], slug[40];
	const struct catalog_export_item item = {
		.member = "nbs",
		.member_title = "National Bureau of Statistics",
		.id = record->id,
		.uri = uri,
		.urn = urn,
		.slug = slug,
		.page = page,
		.pin = "41-6e340b9cffb37a989ca544e6bb780a2c",
		.taken = "2026-12-20T10:00:00Z",
		.receipt = "https://data.example.org/api/v1/listings/nbs/x/receipt",
		.log = "https://data.example.org/log/nbs",
		.listing = record->listing,
	};
	int r;

	if (record->listing == NULL)
		return 0;
	(void)snprintf(uri, sizeof uri, "https://data.example.org/dataset/nbs/%u",
		       conversion->number);
	(void)snprintf(urn, sizeof urn, "urn:fedcat:0123:nbs:%u", conversion->number);
	(void)snprintf(slug, sizeof slug, "nbs_%u", conversion->number);
	(void)snprintf(page, sizeof page, "https://data.example.org/listing/nbs/%u",
		       conversion->number++);
	r = conversion->write != NULL
		    ? conversion->write(&item, &conversion->text)
		    : catalog_export_listing(&conversion->export, &item, &conversion->text);
	if (conversion->text.len > 0)
		fwrite(conversion->text.bytes, 1, conversion->text.len, stdout);
	conversion->text.len = 0;
	return r;
}

int main(int argc, char **argv)
{
	const struct catalog_reader_options options = {0};
	struct conversion conversion = {
		.export.catalogue = {.uri = "https://data.example.org/catalog",
				     .title = "Health and Data"},
	};
	struct catalog_reader_error error = {0};
	const char *end = "";
	int r = 0;

	for (size_t i = 0; argc > 2 && i < sizeof formats / sizeof *formats; i++)
		if (strcmp(formats[i].name, argv[1]) == 0)
			conversion.export.format = formats[i].format;
	for (size_t i = 0; argc > 2 && i < sizeof singles / sizeof *singles; i++)
		if (strcmp(singles[i].name, argv[1]) == 0) {
			conversion.write = singles[i].write;
			fputs(singles[i].begin, stdout);
			end = singles[i].end;
		}
	if (conversion.write == NULL)
		r = catalog_export_begin(&conversion.export, &conversion.text);
	for (int i = 2; i < argc && r == 0; i++) {
		r = catalog_reader_read(argv[i], &options, write_listing, &conversion, &error);
		if (r != 0)
			fprintf(stderr, "%s: %s\n", argv[i], error.text);
	}
	if (conversion.write == NULL &&
	    catalog_export_end(&conversion.export, &conversion.text) != 0)
		r = 1;
	if (conversion.text.len > 0)
		fwrite(conversion.text.bytes, 1, conversion.text.len, stdout);
	fputs(end, stdout);
	catalog_buffer_close(&conversion.text);
	return r == 0 ? 0 : 1;
}
