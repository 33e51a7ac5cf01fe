/* What harvesters, search engines and reference managers ask a node for. */
#include "tests/node/asking.h"

#include "node/http/oai/oai.h"

#define PUBLIC    "https://data.example.org"
#define PUBLISHED 230 /* listings beside the two below: three pages of OAI-PMH */

static void publish(void)
{
	struct catalog_buffer many = {0};

	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'rice','listing':{'title':{'en':'Rice </script> ]]> yield'},"
		   "'description':{'en':'Tonnes per hectare & province.'},'theme':['AGRI'],"
		   "'license':'CC BY 4.0','identifier':['10.5072/rice'],'issued':'2025-03-01',"
		   "'distribution':[{'downloadURL':'https://nbs.example.org/rice.csv','format':"
		   "'CSV','extra':{'schema':{'fields':[{'name':'year','type':'integer'}]}},'"
		   "checksum':{'algorithm':'sha256','value':"
		   "'0f343b0931126a20f133d67c2b018a3b0f343b0931126a20f133d67c2b018a3b'}}]}},"
		   "{'id':'a/b.ttl','listing':{'title':{'en':'Odd id'},"
		   "'license':'For members of the club','distribution':[{'accessURL':"
		   "'arn:aws:sns:us-east-1:1:new'}]}},"
		   "{'id':'gone','listing':{'title':{'en':'Wheat yield'},'theme':['AGRI']}}]}");
	assert_int_equal(catalog_buffer_print(&many, "{'op':'publish-put','items':["), 0);
	for (int i = 0; i < PUBLISHED; i++)
		assert_int_equal(catalog_buffer_print(&many,
						      "%s{'id':'n%03d','listing':{'title':{'en':"
						      "'Number %d'}}}",
						      i > 0 ? "," : "", i, i),
				 0);
	assert_int_equal(catalog_buffer_print(&many, "]}%c", '\0'), 0);
	do_control((const char *)many.bytes);
	catalog_buffer_close(&many);
	do_control("{'op':'publish-end'}");
	do_control("{'op':'withdraw','id':'gone','reason':'wrong'}");
}

static int set_up_public(void **state)
{
	f.public_url = PUBLIC;
	return set_up(state);
}

static size_t count(const char *text)
{
	size_t n = 0;

	for (const char *at = f.body; (at = strstr(at, text)) != NULL; at++)
		n++;
	return n;
}

/* Copy what stands between two texts in the body; "" if there is none. */
static void between(const char *before, const char *after, char *ret_text, size_t room)
{
	const char *at = strstr(f.body, before), *end = NULL;

	ret_text[0] = '\0';
	if (at != NULL)
		end = strstr(at + strlen(before), after);
	if (end != NULL)
		snprintf(ret_text, room, "%.*s", (int)(end - at - (long)strlen(before)),
			 at + strlen(before));
}

static void test_each_description_has_its_type(void **state)
{
	static const struct {
		const char *target, *type, *text;
	} cases[] = {
		{"/dataset/nbs/rice.ttl", "text/turtle\r", "dcat:Dataset"},
		{"/dataset/nbs/rice.rdf", "application/rdf+xml\r", "<dcat:Dataset rdf:about"},
		{"/dataset/nbs/rice.xml", "application/rdf+xml\r", "<dcat:Dataset rdf:about"},
		{"/dataset/nbs/rice.jsonld", "application/ld+json\r", "\"dcat:Dataset\""},
		{"/dataset/nbs/rice.nt", "application/n-triples\r", "ns/dcat#Dataset> ."},
		{"/dataset/nbs/a%2Fb.ttl", "text/turtle\r", "Odd id"},
		{"/dataset/nbs/a%2Fb.ttl.ttl", "text/turtle\r", "Odd id"},
		{"/listing/nbs/rice.bib", "application/x-bibtex", "doi = {10.5072/rice}"},
		{"/listing/nbs/rice.ris", "application/x-research-info-systems", "DO  - 10.5072"},
		{"/listing/nbs/rice.csl.json", "application/vnd.citationstyles.csl+json",
		 "\"DOI\": \"10.5072/rice\""},
		{"/listing/nbs/rice.datacite.xml", "application/vnd.datacite.datacite+xml",
		 "identifierType=\"DOI\">10.5072/rice<"},
		{"/listing/nbs/rice.croissant.json", "application/ld+json", "cr:FileObject"},
		{"/listing/nbs/rice.croissant.json", "application/ld+json",
		 "\"dataType\":\"sc:Integer\",\"name\":\"year\",\"source\":{\"extract\":{"
		 "\"column\":"
		 "\"year\"},\"fileObject\":{\"@id\":\"distribution-0\"}}"},
		{"/linkset/nbs/rice", "application/linkset+json", "\"describedby\":[{"},
		{"/unapi", "text/xml", "<format name=\"ris\" type=\"application/x-research-"},
		{"/unapi?id=nbs/%22a", "text/xml", "<formats id=\"nbs/&quot;a\">"},
		{"/unapi?id=nbs/a%2Fb.ttl&format=ris", "application/x-research-info-systems",
		 "TI  - Odd id"},
		{"/unapi?id=nbs/rice&format=bibtex", "application/x-bibtex", "10.5072/rice"},
		{"/opensearch.xml", "application/opensearchdescription+xml",
		 "<Url type=\"text/html\" template=\"" PUBLIC "/?q={searchTerms}\"/>"},
		{"/suggest.json?q=yield%20ri", "application/x-suggestions+json",
		 "[\"yield ri\",[\"yield rice\"]]"},
		{"/suggest.json", "application/x-suggestions+json", "[\"\",[]]"},
		{"/robots.txt", "text/plain", "Sitemap: " PUBLIC "/sitemap.xml"},
		{"/sitemap.xml", "text/xml", "<loc>" PUBLIC "/sitemap-1.xml</loc>"},
		{"/sitemap-1.xml", "text/xml",
		 "<loc>" PUBLIC "/members/nbs/listing/nbs/a%2Fb.ttl</loc>"},
		{"/oai/rdf.xsd", "text/xml", "name=\"RDF\""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char header[100];

		get(cases[i].target);
		snprintf(header, sizeof header, "Content-Type: %s", cases[i].type);
		expect(200, header);
		expect_text(cases[i].text);
	}
	get("/listing/nbs/n001.croissant.json");
	expect(200, "Content-Type: application/ld+json");
	expect_text("\"name\":\"nbs_n001\"");
	get("/unapi?id=nbs/rice&format=mods");
	expect_problem(400, "ris or bibtex");
	get("/unapi?id=rice&format=ris");
	expect(404, NULL);
	get("/dataset/nbs/gone.ttl");
	expect_problem(410, "withdrawn");
	get("/dataset/nbs/nothing.ttl");
	expect(404, NULL);
	get("/sitemap-2.xml");
	expect(404, NULL);
}

static void test_a_dataset_is_answered_as_the_client_accepts(void **state)
{
	(void)state;
	ask_with("GET", "/dataset/nbs/rice", "Accept: text/turtle\r\n");
	expect(200, "Content-Type: text/turtle");
	ask_with("GET", "/dataset/nbs/rice", "Accept: text/html,*/*;q=0.8\r\n");
	expect(303, "Location: " PUBLIC "/listing/nbs/rice");
	ask_with("GET", "/catalog", "Accept: application/ld+json\r\n");
	expect(200, "Content-Type: application/ld+json");
	ask_with("GET", "/catalog", "Accept: application/json\r\n");
	expect(200, "Content-Type: application/ld+json");
	ask_with("GET", "/catalog", "Accept: image/png\r\n");
	expect_problem(406, "use text/turtle or application/rdf+xml");
	ask_with("HEAD", "/catalog.ttl", "");
	expect(200, "Content-Type: text/turtle\r");
}

static void test_the_page_tells_programs_where_to_go(void **state)
{
	(void)state;
	get("/listing/nbs/rice");
	expect(200, "Link: <" PUBLIC "/linkset/nbs/rice>; rel=\"linkset\"");
	assert_non_null(strstr(f.answer, ", <https://doi.org/10.5072/rice>; rel=\"cite-as\""));
	assert_non_null(strstr(f.answer, "<https://nbs.example.org/rice.csv>; rel=\"item\"; "
					 "type=\"text/csv\""));
	expect_text("<link rel=\"canonical\" href=\"" PUBLIC "/members/nbs/listing/nbs/rice\">");
	expect_text("<link rel=\"unapi-server\" type=\"application/xml\" title=\"unAPI\" "
		    "href=\"/unapi\">");
	expect_text("<abbr class=\"unapi-id\" title=\"nbs/rice\"></abbr>");
	expect_text("<script type=\"application/ld+json\">{");
	expect_text("Rice \\u003c/script\\u003e ]]\\u003e yield");
	expect_text("<link rel=\"search\" type=\"application/opensearchdescription+xml\" "
		    "href=\"/opensearch.xml\"");
	/* Search engines take no text for a licence, and no name of a topic for a file. */
	get("/listing/nbs/a%2Fb.ttl");
	expect_text(
		"\"license\":{\"@type\":\"CreativeWork\",\"name\":\"For members of the club\"}");
	assert_int_equal(count("\"contentUrl\""), 0);
}

/* Follow hydra:next; returns how many datasets there were on all pages. */
static size_t follow(const char *target)
{
	char next[400];
	size_t datasets = 0, pages = 0;

	get(target);
	do {
		expect(200, "Content-Type: text/turtle");
		assert_true(++pages < 20);
		datasets += count(" a dcat:Dataset");
		between("core#next> <" PUBLIC, ">", next, sizeof next);
		if (next[0] != '\0')
			get(next);
	} while (next[0] != '\0');
	return datasets;
}

static void test_pages_of_rdf_hold_every_listing_once(void **state)
{
	(void)state;
	assert_int_equal(follow("/catalog.ttl?limit=50"), PUBLISHED + 2);
	assert_int_equal(follow("/catalog.ttl?member=nbs"), PUBLISHED + 2);
	assert_int_equal(follow("/catalog.ttl?member=uni"), 0);
	assert_int_equal(follow("/catalog.ttl?q=number&limit=90"), PUBLISHED);
	assert_int_equal(follow("/catalog.ttl?q=rice"), 1);
	assert_int_equal(follow("/catalog.ttl?modified_since=2100-01-01"), 0);
	assert_int_equal(follow("/catalog.ttl?member=uni&member=nbs&limit=90"), PUBLISHED + 2);
	get("/catalog.ttl?q=number&modified_since=2100-01-01");
	expect_problem(400, "use since and cursor instead");
	get("/catalog.ttl?limit=232");
	expect_no_text("core#next>"); /* to a page without anything */
	get("/catalog.ttl?limit=1");
	expect_text("core#totalItems> 232");
	get("/catalog.ttl?modified_since=soon");
	expect_problem(400, "a date or a UTC time");
	get("/catalog.ttl?after=x");
	expect_problem(400, "from the previous response");
	get("/catalog.ttl?limit=5000");
	expect_problem(400, "from 1 to 1000");
}

static void test_a_table_has_the_rows_that_are_asked_for(void **state)
{
	(void)state;
	get("/search.csv?q=number");
	assert_int_equal(count("\r\n\""), PUBLISHED);
	get("/search.csv?q=number&offset=30");
	assert_int_equal(count("\r\n\""), PUBLISHED - 30);
	get("/search.csv?q=number&limit=7");
	assert_int_equal(count("\r\n\""), 7);
	get("/search.bib?q=number&limit=7");
	assert_int_equal(count("@misc{"), 7);
	get("/?q=number&limit=7");
	expect_text("href=\"/search.csv?bom=true&amp;q=number&amp;partial=close&amp;semantic=no\"");
}

/* The day on which it came to this node would be another at the next. */
static void test_a_reference_has_a_year_and_a_link(void **state)
{
	(void)state;
	get("/listing/nbs/rice.bib");
	expect_text("year = {2025}");
	get("/listing/nbs/n001.bib");
	expect(200, NULL);
	expect_no_text("year = {");
	expect_no_text("urldate");
	get("/listing/nbs/n001");
	expect_text("(n.d.)");
	expect_text("<cite dir=\"auto\" translate=\"no\">");
	expect_text("/listing/nbs/n001?entry=");
}

static void test_data_json_has_every_listing(void **state)
{
	static const char *const targets[] = {"/data.json", "/dcat-us-3.json"};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		get(targets[i]);
		expect(200, "Content-Type: application/json");
		assert_int_equal(count("\"fedcat:id\""), PUBLISHED + 2);
	}
	get("/data.json?member=nobody");
	expect(404, NULL);
}

/* --- OAI-PMH -------------------------------------------------------------------------------- */

static void ask_oai(const char *query)
{
	char target[800];

	snprintf(target, sizeof target, "/oai?%s", query);
	get(target);
	expect(200, "Content-Type: text/xml; charset=utf-8");
}

static void test_oai_answers_errors_by_their_codes(void **state)
{
	static const struct {
		const char *query, *code;
	} cases[] = {
		{"junk", "badVerb"},
		{"verb=junk", "badVerb"},
		{"verb=Identify&verb=Identify", "badVerb"},
		{"verb=Identify&from=2020-01-01", "badArgument"},
		{"verb=GetRecord&identifier=x", "badArgument"},
		{"verb=GetRecord&metadataPrefix=oai_dc", "badArgument"},
		{"verb=GetRecord&metadataPrefix=oai_dc&identifier=invalid%22id", "idDoesNotExist"},
		{"verb=ListRecords", "badArgument"},
		{"verb=ListRecords&metadataPrefix=marc", "cannotDisseminateFormat"},
		{"verb=ListRecords&metadataPrefix=oai_dc&from=junk", "badArgument"},
		{"verb=ListRecords&metadataPrefix=oai_dc&from=2020-01-01&until=2021-01-01T00:00:"
		 "00Z",
		 "badArgument"},
		{"verb=ListRecords&metadataPrefix=oai_dc&from=2021-01-01&until=2020-01-01",
		 "badArgument"},
		{"verb=ListRecords&metadataPrefix=oai_dc&until=1971-01-01", "noRecordsMatch"},
		{"verb=ListRecords&metadataPrefix=oai_dc&set=member:nobody", "noRecordsMatch"},
		{"verb=ListRecords&resumptionToken=junk", "badResumptionToken"},
		{"verb=ListSets&resumptionToken=junk", "badResumptionToken"},
		{"verb=ListMetadataFormats&identifier=x", "idDoesNotExist"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char code[80];

		ask_oai(cases[i].query);
		snprintf(code, sizeof code, "<error code=\"%s\">", cases[i].code);
		expect_text(code);
		if (strncmp(cases[i].code, "badV", 4) == 0 ||
		    strncmp(cases[i].code, "badA", 4) == 0)
			expect_text("<request>" PUBLIC "/oai</request>");
	}
}

/* Harvest all pages; returns how many records there were. */
static size_t harvest(const char *arguments)
{
	char query[600], token[300], total[20], first_total[20] = "";
	size_t records = 0;

	snprintf(query, sizeof query, "verb=ListRecords&%s", arguments);
	for (;;) {
		size_t here;

		ask_oai(query);
		here = count("<record>");
		assert_true(here > 0 && here <= NODE_HTTP_OAI_RECORDS);
		records += here;
		between("completeListSize=\"", "\"", total, sizeof total);
		if (first_total[0] != '\0')
			assert_string_equal(total, first_total);
		memcpy(first_total, total, sizeof total);
		between("<resumptionToken expirationDate", "/resumptionToken>", token,
			sizeof token);
		if (token[0] == '\0')
			return records;
		between("\">1.", "</resumptionToken>", token, sizeof token);
		snprintf(query, sizeof query, "verb=ListRecords&resumptionToken=1.%s", token);
	}
}

static void test_oai_harvests_every_record_once(void **state)
{
	(void)state;
	assert_int_equal(harvest("metadataPrefix=oai_dc"), PUBLISHED + 3);
	assert_int_equal(harvest("metadataPrefix=oai_dc&set=member:nbs"), PUBLISHED + 3);
	assert_int_equal(harvest("metadataPrefix=dcat_ap&set=theme:AGRI"), 2);
	expect_text("<header status=\"deleted\">");
	expect_text("<rdf:RDF");
	assert_int_equal(harvest("metadataPrefix=oai_datacite&from=2020-01-01&until=2100-01-01"),
			 PUBLISHED + 3);
}

/* Mark the numbered listings that the last answer has, by what stands before and after a number. */
static void see(bool seen[PUBLISHED], const char *before)
{
	for (const char *at = f.body; (at = strstr(at, before)) != NULL; at++) {
		unsigned long number = strtoul(at + strlen(before), NULL, 10);

		if (number < PUBLISHED)
			seen[number] = true;
	}
}

/* One listing changes and one is withdrawn while pages are read: all others are on them. */
static void misses_nothing(const char *first, const char *after, const char *end, const char *go_on,
			   const char *number, int changed)
{
	bool seen[PUBLISHED] = {false};
	char target[600], next[400], change[300];
	size_t pages = 0;

	get(first);
	for (;;) {
		expect(200, NULL);
		see(seen, number);
		between(after, end, next, sizeof next);
		if (next[0] == '\0')
			break;
		if (pages++ == 0) {
			snprintf(change, sizeof change,
				 "{'op':'publish-put','items':[{'id':'n%03d','listing':{'title':"
				 "{'en':'Number %d again'}}}]}",
				 changed, changed);
			do_control("{'op':'publish-begin'}");
			do_control(change);
			do_control("{'op':'publish-end'}");
			snprintf(change, sizeof change, "{'op':'withdraw','id':'n%03d'}",
				 changed + 1);
			do_control(change);
		}
		snprintf(target, sizeof target, "%s%s", go_on, next);
		get(target);
	}
	assert_true(pages > 1);
	for (int i = 0; i < PUBLISHED; i++)
		if (!seen[i] && i != changed && i != changed + 1 && i != 11)
			fail_msg("%s: listing %d is on no page", first, i);
}

static void test_harvests_miss_nothing_while_listings_change(void **state)
{
	(void)state;
	misses_nothing("/oai?verb=ListRecords&metadataPrefix=oai_dc", "\">1.", "</resumptionToken>",
		       "/oai?verb=ListRecords&resumptionToken=1.",
		       "<dc:title xml:lang=\"en\">Number ", 10);
	misses_nothing("/catalog.ttl?limit=70", "core#next> <" PUBLIC, ">", "",
		       "dct:title \"Number ", 20);
}

static void test_oai_tells_of_itself_and_of_one_record(void **state)
{
	char urn[300], query[700];

	(void)state;
	ask_oai("verb=Identify");
	expect_text("<baseURL>" PUBLIC "/oai</baseURL>");
	expect_text("<deletedRecord>persistent</deletedRecord>");
	ask_oai("verb=ListSets");
	expect_text("<setSpec>theme:AGRI</setSpec>");
	ask_oai("verb=ListIdentifiers&metadataPrefix=oai_dc&set=theme:AGRI");
	assert_int_equal(count("<record>"), 0);
	between("<identifier>", "</identifier>", urn, sizeof urn);
	snprintf(query, sizeof query, "verb=GetRecord&metadataPrefix=oai_dc&identifier=%s", urn);
	ask_oai(query);
	expect_text("<dc:title xml:lang=\"en\">Rice &lt;/script&gt; ]]&gt; yield</dc:title>");
	expect_text("<dc:identifier>https://doi.org/10.5072/rice</dc:identifier>");
	ask_with("POST", "/oai?verb=Identify", "Content-Length: 0\r\n");
	expect(200, "Content-Type: text/xml");
	expect_text("<protocolVersion>2.0</protocolVersion>");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_description_has_its_type),
		cmocka_unit_test(test_a_dataset_is_answered_as_the_client_accepts),
		cmocka_unit_test(test_the_page_tells_programs_where_to_go),
		cmocka_unit_test(test_pages_of_rdf_hold_every_listing_once),
		cmocka_unit_test(test_a_table_has_the_rows_that_are_asked_for),
		cmocka_unit_test(test_a_reference_has_a_year_and_a_link),
		cmocka_unit_test(test_data_json_has_every_listing),
		cmocka_unit_test(test_oai_answers_errors_by_their_codes),
		cmocka_unit_test(test_oai_harvests_every_record_once),
		cmocka_unit_test(test_oai_tells_of_itself_and_of_one_record),
		cmocka_unit_test(test_harvests_miss_nothing_while_listings_change), /* the last */
	};

	return cmocka_run_group_tests(tests, set_up_public, tear_down);
}
