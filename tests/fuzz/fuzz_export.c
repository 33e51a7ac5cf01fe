/* A valid listing with arbitrary open-ended values passes through every writer and the dataset
 * page. Each must succeed, and other projects' parsers must accept the result (export_oracle.h).  A
 * catalogue also has an ordinary listing, which they must find.
 *
 * The input generates the listing (odd_listing.h).  With FUZZ_VERBOSE set, it is printed. */
#include <stdio.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/export/cite.h"
#include "catalog/export/ckan.h"
#include "catalog/export/croissant.h"
#include "catalog/export/dublin.h"
#include "catalog/export/export.h"
#include "catalog/export/ogc_record.h"
#include "catalog/export/schema_org.h"
#include "catalog/vocabulary/terms_wording.h"
#include "node/answer/brief.h"
#include "node/http/page/dataset/listing.h"
#include "tests/fuzz/export_oracle.h"
#include "tests/fuzz/odd_listing.h"
#include "tests/fuzz/small_node.h"
#include "tests/fuzz/target.h"

#define SITE     "https://data.example.org"
#define TIME     "2026-12-20T10:00:00Z"
#define ORDINARY "An ordinary listing that follows"

const unsigned fuzz_random_inputs = 150;

static const struct catalog_export_catalogue catalogue = {
	.uri = SITE "/catalog", .title = "Test", .contact = "data@example.org"};
static struct small_node node;
static struct node_pool *locales;
static struct catalog_export_item ordinary = {
	.member = "other",
	.member_title = "Office",
	.id = "wheat",
	.uri = SITE "/dataset/other/wheat",
	.urn = "urn:uuid:6ba7b811-9dad-51d1-80b4-00c04fd430c8",
	.slug = "other_wheat",
	.taken = TIME};

static void check_catalogues(const struct catalog_export_item *item)
{
	static const enum export_oracle_syntax syntaxes[] = {
		[CATALOG_EXPORT_JSONLD] = EXPORT_ORACLE_JSON_LD,
		[CATALOG_EXPORT_TURTLE] = EXPORT_ORACLE_TURTLE,
		[CATALOG_EXPORT_RDFXML] = EXPORT_ORACLE_RDF_XML,
		[CATALOG_EXPORT_NTRIPLES] = EXPORT_ORACLE_N_TRIPLES,
		[CATALOG_EXPORT_DATAJSON] = EXPORT_ORACLE_JSON,
		[CATALOG_EXPORT_DCAT_US_3] = EXPORT_ORACLE_JSON,
		[CATALOG_EXPORT_CKAN] = EXPORT_ORACLE_JSON,
		[CATALOG_EXPORT_NATIVE] = EXPORT_ORACLE_JSON,
	};

	for (unsigned format = 0; format < sizeof syntaxes / sizeof *syntaxes; format++) {
		struct catalog_export file = {.format = format, .catalogue = catalogue};
		struct catalog_buffer text = {0};

		require(catalog_export_begin(&file, &text) == 0);
		require(catalog_export_listing(&file, item, &text) == 0);
		require(catalog_export_listing(&file, &ordinary, &text) == 0);
		require(catalog_export_end(&file, &text) == 0);
		export_oracle_check(syntaxes[format], &text, ORDINARY);
	}
}

static void check_json(struct catalog_value *value)
{
	struct catalog_buffer text = {0};

	require(catalog_json_write(value, CATALOG_JSON_COMPACT, &text) == 0);
	export_oracle_check(EXPORT_ORACLE_JSON, &text, NULL);
	catalog_value_free(value);
}

static void check_records(const struct catalog_export_item *item)
{
	const struct catalog_export_ckan_since since = {TIME, TIME};
	struct catalog_buffer text = {0};
	struct catalog_value *value;

	require(catalog_export_ckan_make(item, &since, &value) == 0);
	check_json(value);
	require(catalog_export_ckan_organization(item, &since, &value) == 0);
	check_json(value);
	require(catalog_export_croissant_make(item, &value) == 0);
	check_json(value);
	require(catalog_export_ogc_record_make(item, SITE "/collections/all", &value) == 0);
	check_json(value);
	require(catalog_export_schema_org_make(&catalogue, item, &value) == 0);
	check_json(value);
	require(catalog_export_dublin_write(item, &text) == 0);
	export_oracle_check(EXPORT_ORACLE_XML, &text, NULL);
}

static void check_citations(const struct catalog_export_item *item)
{
	static const enum export_oracle_syntax syntaxes[] = {
		[CATALOG_EXPORT_CITE_TEXT] = EXPORT_ORACLE_TEXT,
		[CATALOG_EXPORT_CITE_BIBTEX] = EXPORT_ORACLE_BIBTEX,
		[CATALOG_EXPORT_CITE_RIS] = EXPORT_ORACLE_RIS,
		[CATALOG_EXPORT_CITE_CSL] = EXPORT_ORACLE_JSON,
		[CATALOG_EXPORT_CITE_DATACITE] = EXPORT_ORACLE_XML,
	};

	for (unsigned style = 0; style < sizeof syntaxes / sizeof *syntaxes; style++) {
		struct catalog_buffer text = {0};

		require(catalog_export_cite_write(style, item, &text) == 0);
		export_oracle_check(syntaxes[style], &text, NULL);
	}
}

static void check_page(const struct catalog_export_item *item)
{
	const struct node_page_reader reader = {.charter = node.charter,
						.store = node.store,
						.target = "/listing/peer/rice",
						.locales = locales};
	struct catalog_value *show = catalog_map_new(), *member = catalog_map_new();
	struct catalog_buffer text = {0}, policy = {0};
	struct node_listing_answers answers = {.cite = ORDINARY, .base = SITE, .policy = &policy};
	struct node_page page;

	catalog_map_text(&member, "name", item->member);
	catalog_map_text(&member, "title", item->member_title);
	catalog_map_value(&show, "member", member);
	catalog_map_text(&show, "id", item->id);
	catalog_map_value(&show, "use", node_brief_use(item->listing));
	catalog_map_value(&show, "terms", catalog_terms_wording_statement(item->listing));
	catalog_map_value(&show, "listing", catalog_value_clone(item->listing));
	require(show != NULL);
	answers.show = show;
	node_page_open(&page, &reader, &text);
	node_listing_write(&page, &answers);
	require(node_page_close(&page) == 0);
	export_oracle_check(EXPORT_ORACLE_HTML, &text, ORDINARY);
	catalog_buffer_close(&policy);
	catalog_value_free(show);
}

static void remove_node(void)
{
	small_node_close(&node);
}

static void print(const struct catalog_value *listing)
{
	struct catalog_buffer json = {0};

	require(catalog_json_write(listing, CATALOG_JSON_COMPACT, &json) == 0);
	fprintf(stderr, "listing: %.*s\n", (int)json.len, (const char *)json.bytes);
	catalog_buffer_close(&json);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_value *listing = odd_listing_new((struct catalog_span){data, size});
	const struct catalog_export_item item = {
		.member = "peer",
		.member_title = "Bureau",
		.id = "rice",
		.uri = SITE "/dataset/peer/rice",
		.urn = "urn:uuid:6ba7b810-9dad-51d1-80b4-00c04fd430c8",
		.slug = "peer_rice",
		.page = SITE "/listing/peer/rice",
		.pin = "1-6e340b9cffb37a989ca544e6bb780a2c",
		.taken = TIME,
		.receipt = SITE "/api/v1/listings/peer/rice/receipt",
		.log = SITE "/log/peer",
		.listing = listing};

	if (ordinary.listing == NULL) {
		ordinary.listing = catalog_map_of(
			"title", catalog_map_of("en", catalog_value_new_string(ORDINARY)));
		small_node_open(&node, false);
		require(atexit(remove_node) == 0);
		require(node_pool_new(&locales) == 0);
	}
	if (getenv("FUZZ_VERBOSE") != NULL)
		print(listing);
	check_catalogues(&item);
	check_records(&item);
	check_citations(&item);
	check_page(&item);
	catalog_value_free(listing);
	return 0;
}
