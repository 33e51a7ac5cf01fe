#include "tests/test.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "tools/web/address.h"
#include "tools/harvest/entry_point.h"
#include "tools/harvest/scope.h"
#include "tools/reader/oai.h"
#include "tools/reader/page.h"

static void expect_url(int r, struct catalog_buffer *url, const char *wanted)
{
	assert_int_equal(r, 0);
	if (strcasecmp((const char *)url->bytes, wanted) != 0) /* "%2f" is "%2F" */
		fail_msg("%s is not %s", (const char *)url->bytes, wanted);
	catalog_buffer_close(url);
}

static void test_parameters_take_the_place_of_their_namesakes(void **state)
{
	static const struct tools_address_parameter parameters[] = {
		{"start", "100"}, {"q", NULL}, {"token", "a&b=c/%"}};
	struct catalog_buffer url = {0};

	(void)state;
	expect_url(tools_address_with("https://a.example/x?Start=0&fq=a%3Ab&q=1#top", parameters, 3,
				      &url),
		   &url, "https://a.example/x?fq=a%3Ab&start=100&token=a%26b%3Dc%2F%25");
	expect_url(tools_address_bare("https://a.example/x?y=1#top", &url), &url,
		   "https://a.example/x");
	assert_int_equal(tools_address_bare("no url", &url), -EINVAL);
}

static void test_ckan_begins_at_its_first_page(void **state)
{
	struct catalog_buffer url = {0};

	(void)state;
	expect_url(tools_entry_point_ckan("https://a.example/api/3/", true, &url), &url,
		   "https://a.example/api/3/action/package_search?rows=100&start=0&sort=id+asc");
	expect_url(
		tools_entry_point_ckan(
			"https://a.example/api/3/action/package_search?fq=organization:b&rows=5",
			false, &url),
		&url,
		"https://a.example/api/3/action/package_search?fq=organization:b&rows=100&start=0&"
		"sort=id+asc");
}

static const char formats[] =
	"<OAI-PMH><ListMetadataFormats>"
	"<metadataFormat><metadataPrefix>marc21</metadataPrefix>"
	"<metadataNamespace>http://www.loc.gov/MARC21/slim</metadataNamespace></metadataFormat>"
	"<metadataFormat><metadataPrefix>dc</metadataPrefix>"
	"<metadataNamespace>http://www.openarchives.org/OAI/2.0/oai_dc/</metadataNamespace>"
	"</metadataFormat><metadataFormat><metadataPrefix>oai_datacite</metadataPrefix>"
	"<metadataNamespace>http://datacite.org/schema/kernel-4</metadataNamespace>"
	"</metadataFormat></ListMetadataFormats></OAI-PMH>";

static const char ours[] =
	"<OAI-PMH><ListMetadataFormats><metadataFormat><metadataPrefix>dcat_ap</metadataPrefix>"
	"<metadataNamespace>http://www.w3.org/1999/02/22-rdf-syntax-ns#</metadataNamespace>"
	"</metadataFormat><metadataFormat><metadataPrefix>oai_datacite</metadataPrefix>"
	"<metadataNamespace>http://datacite.org/schema/kernel-4</metadataNamespace>"
	"</metadataFormat></ListMetadataFormats></OAI-PMH>";

static void test_oai_is_read_in_the_format_that_says_the_most(void **state)
{
	struct catalog_span list = {(const uint8_t *)formats, strlen(formats)};
	const char *eprints = "<metadataPrefix>oai_bibl</metadataPrefix><metadataNamespace>"
			      "http://www.openarchives.org/OAI/2.0/oai_dc/</metadataNamespace>"
			      "<metadataPrefix>oai_dc</metadataPrefix><metadataNamespace>"
			      "http://www.openarchives.org/OAI/2.0/oai_dc/</metadataNamespace>";
	struct tools_oai_formats found;
	struct catalog_buffer url = {0};

	(void)state;
	tools_oai_read_formats(list, &found);
	assert_int_equal(found.count, 2);
	assert_string_equal(found.list[0].prefix, "oai_datacite");
	assert_string_equal(found.list[1].prefix, "dc");
	expect_url(
		tools_entry_point_oai("https://a.example/oai?verb=Identify&set=data", "dc", &url),
		&url, "https://a.example/oai?set=data&verb=ListRecords&metadataPrefix=dc");
	list.len = (size_t)(strstr(formats, "<metadataFormat><metadataPrefix>dc") - formats);
	tools_oai_read_formats(list, &found);
	assert_int_equal(found.count, 0);
	assert_string_equal(found.names, "marc21");
	/* as a node of fedcat has it */
	tools_oai_read_formats((struct catalog_span){(const uint8_t *)ours, strlen(ours)}, &found);
	assert_string_equal(found.list[0].prefix, "dcat_ap");
	tools_oai_read_formats((struct catalog_span){(const uint8_t *)eprints, strlen(eprints)},
			       &found);
	assert_string_equal(found.list[0].prefix, "oai_dc");
}

static void test_csw_is_asked_for_records(void **state)
{
	struct catalog_buffer url = {0};

	(void)state;
	assert_int_equal(
		tools_entry_point_csw("https://a.example/csw?request=GetCapabilities", false, &url),
		0);
	assert_non_null(strstr((const char *)url.bytes, "&request=GetRecords&"));
	assert_null(strstr((const char *)url.bytes, "GetCapabilities"));
	assert_true(tools_entry_point_is_first(TOOLS_PAGE_CSW, (const char *)url.bytes));
	catalog_buffer_close(&url);
}

static void test_scope_is_never_widened(void **state)
{
	/* The URL, the target of its redirect, the widest directory, and the collection. */
	static const char *const rows[][4] = {
		{"http://a", NULL, "http://a"},
		{"http://data/", NULL, "http://data"},
		{"http://a/pt_BR/dataset/?q=&page=2#top", NULL, "http://a"},
		{"http://a/geo/index.html", NULL, "http://a/geo"},
		{"http://a/index.php/catalog", NULL, "http://a"},
		{"http://a/index.php/catalog/water", NULL, "http://a/index.php/catalog/water"},
		{"http://a/dataset/data", NULL, "http://a/dataset"},
		{"http://a/it", NULL, "http://a/it"},
		{"http://a/hr/index.html", NULL, "http://a/hr"},
		{"http://a/organization/it", NULL, "http://a", "it"},
		{"http://a/it/organization/it", NULL, "http://a", "it"},
		{"http://a/it", "http://a/", "http://a/it"},
		{"http://b/", "http://a/it", "http://a/it"},
		{"http://a/", "http://a/it/", "http://a"},
		{"http://a/water.html", NULL, "http://a/water.html"},
		{"http://a/?publisher=water", NULL, ""},
		{"http://a/#/organization/water", NULL, ""},
		{"http://a/group/water?tags=wells", NULL, ""},
		{"http://a/x/fr/group/water/", NULL, "http://a/x", "water"},
		{"http://a/dataset/?q=&organization=water", NULL, "http://a", "water"},
		{"http://a/dataverse/water;jsessionid=1", NULL, "http://a", "water"},
		{"http://a/group/water", "http://a/", "http://a", "water"},
		{"http://b/", "http://a/dataverse/water", "http://a", "water"},
		{"http://b/", "http://a/water", "http://a/water"},
		{"http://a/water", "http://a/en/", "http://a/water"},
		{"http://a/?q=water", "http://a/", ""},
		{"http://a/", "https://www.a/site/welcome", "https://www.a"},
	};
	struct tools_scope scope;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		tools_scope_of(rows[i][0], rows[i][rows[i][1] != NULL], &scope);
		assert_string_equal(scope.collection != NULL ? scope.url + scope.name_at : "",
				    rows[i][3] != NULL ? rows[i][3] : "");
		scope.url[scope.root_count > 0 ? scope.roots[scope.root_count - 1].len : 0] = '\0';
		assert_string_equal(scope.url, rows[i][2]);
	}
}

TEST_MAIN("tools/harvest/entry_point",
	  cmocka_unit_test(test_parameters_take_the_place_of_their_namesakes),
	  cmocka_unit_test(test_ckan_begins_at_its_first_page),
	  cmocka_unit_test(test_oai_is_read_in_the_format_that_says_the_most),
	  cmocka_unit_test(test_csw_is_asked_for_records),
	  cmocka_unit_test(test_scope_is_never_widened))
