/* The pages as a browser and a screen reader find them: well-formed, labelled, in order. */
#include "tests/node/asking.h"

#include <libxml/HTMLparser.h>
#include <libxml/xpath.h>

#include "catalog/reader/core/xml.h"
#define THEME "http://publications.europa.eu/resource/authority/data-theme/"

static void publish(void)
{
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'rice','listing':{'title':{'en':'Rice & <yield>'},"
		   "'description':{'en':'\\u0022Tonnes\\u0022 of rice <by> county & more.'},"
		   "'keyword':{'en':['</li>','rice']},'theme':['" THEME "HEAL',"
		   "'Health','</aside><b>'],"
		   "'license':'https://example.org/?a=1&b=2','language':['en'],"
		   "'distribution':[{'downloadURL':'https://example.org/rice.csv?x=1&y=2',"
		   "'format':'CSV'}],'issued':'2020-01-01'}},"
		   "{'id':'ar','listing':{'title':{'ar':'\\u0625\\u0646\\u062a\\u0627\\u062c "
		   "\\u0627\\u0644\\u0623\\u0631\\u0632'},'language':['ar']}},"
		   "{'id':'tea','listing':{'title':{'en':'Tea'},'issued':'2021','license':"
		   "'[By 4.0](https://creativecommons.org/licenses/by/4.0/)'}},"
		   "{'id':'salt','listing':{'title':{'en':'Salt'},'modified':'2018-04-16T03:19:16.847622',"
		   "'description':{'en':'Grains'},'license':'ODbL-1.0',"
		   "'publisher':{'name':{'en':'Mills of the lake'}},'distribution':[{'format':'CSV',"
		   "'accessURL':'https://example.org/a'},{'format':'S3 Bucket',"
		   "'accessURL':'https://example.org/b'}]}},"
		   "{'id':'oil','listing':{'title':{'en':'Oil'},'license':"
		   "'Read [our terms](https://example.org/terms).'}},"
		   "{'id':'gone','listing':{'title':{'en':'Old salt'}}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'withdraw','id':'gone','reason':'</p><h1>'}");
}

static const char *const targets[] = {
	"/",
	"/?q=rice",
	"/?q=rice+nothing&facets=all&explain=1",
	"/?limit=1",
	"/?q=%22%3E%3C%2Fform%3E&theme=%3C%2Faside%3E%3Cb%3E&sector=%22&year=%3C&format=%26",
	"/?usage=no:research+in+KE&bbox=170,-30,-170,0&box=within&time=1990..&since=2000",
	"/?q=zzzz&country=KE&member=nbs",
	"/?country=Kenya",
	"/?q=%3Cb%3E&from=%22%3E&country=%3C%2Fform%3E&west=1",
	"/help",
	"/developers",
	"/members?q=%22%3E%3Cb%3E&country=%3C",
	"/federation?amendment=0",
	"/members",
	"/members?sector=%22%3E&lang=sw",
	"/members/nbs",
	"/federation",
	"/coverage",
	"/coverage?region=%3Cb%3E",
	"/hidden",
	"/operator",
	"/status",
	"/listing/nbs/rice",
	"/listing/nbs/ar?lang=ar",
	"/listing/nbs/gone",
	"/nothing",
};
#define TARGETS (sizeof targets / sizeof targets[0])

/* The parser is older than some elements. */
static void on_error(void *arg, CATALOG_READER_XML_ERROR *error)
{
	unsigned *count = arg;

	if (error->code == XML_HTML_UNKNOWN_TAG)
		return;
	print_error("line %d: %s", error->line, error->message);
	(*count)++;
}

static htmlDocPtr parse(const char *target)
{
	unsigned errors = 0;
	htmlDocPtr doc;

	get(target);
	if (!has_header("Content-Type: text/html; charset=utf-8"))
		fail_msg("%s is no page: %.400s", target, f.answer);
	xmlSetStructuredErrorFunc(&errors, on_error);
	doc = htmlReadMemory(f.body, (int)strlen(f.body), target, "utf-8", HTML_PARSE_NONET);
	xmlSetStructuredErrorFunc(NULL, NULL);
	assert_non_null(doc);
	if (errors > 0)
		fail_msg("%s is not well-formed: %s", target, f.body);
	return doc;
}

/* How many nodes an expression finds. */
static int count(htmlDocPtr doc, const char *expression)
{
	xmlXPathContextPtr context = xmlXPathNewContext(doc);
	xmlXPathObjectPtr object;
	int n;

	assert_non_null(context);
	object = xmlXPathEvalExpression((const xmlChar *)expression, context);
	assert_non_null(object);
	n = object->type == XPATH_NUMBER ? (int)object->floatval
	    : object->nodesetval != NULL ? object->nodesetval->nodeNr
					 : 0;
	xmlXPathFreeObject(object);
	xmlXPathFreeContext(context);
	return n;
}

static void expect_count(htmlDocPtr doc, const char *target, const char *expression, int wanted)
{
	int n = count(doc, expression);

	if (n != wanted)
		fail_msg("%s: %d instead of %d of %s in %s", target, n, wanted, expression, f.body);
}

static void test_pages_are_well_formed(void **state)
{
	/* What must not be there, whatever others wrote. */
	static const char *const none[] = {
		("//b[not(ancestor::section) and not(ancestor::ul) and not(ancestor::p | "
		 "parent::h2 | parent::small[@class = 'reason'])]"),
		"//*[@id = preceding::*/@id]",
		"//img | //iframe | //object | //embed | //base | //meta[@http-equiv]",
		"//*[@onclick or @onload or @onerror or @style]",
		"//a[not(@href)] | //a[not(normalize-space()) and not(@aria-label)]",
		"//style[preceding::body]",
		"//a[starts-with(@href, 'javascript:') or starts-with(@href, 'data:')]",
		"//script[@src][not(starts-with(@src, '/assets/'))]",
		"//link[@rel = 'stylesheet'][not(starts-with(@href, '/assets/'))]",
		"//li[not(parent::ul) and not(parent::ol)]",
	};

	(void)state;
	for (size_t i = 0; i < TARGETS; i++) {
		htmlDocPtr doc = parse(targets[i]);

		for (size_t k = 0; k < sizeof none / sizeof none[0]; k++)
			expect_count(doc, targets[i], none[k], 0);
		expect_count(doc, targets[i], "//form[@role = 'search']", 1);
		xmlFreeDoc(doc);
	}
}

static void test_pages_can_be_heard(void **state)
{
	(void)state;
	for (size_t i = 0; i < TARGETS; i++) {
		htmlDocPtr doc = parse(targets[i]);

		expect_count(doc, targets[i], "/html[@lang]", 1);
		expect_count(doc, targets[i], "//main", 1);
		expect_count(doc, targets[i], "//h1", 1);
		/* No level of heading is left out, and every field has a name. */
		expect_count(doc, targets[i], "//h3[not(preceding::h2)]", 0);
		expect_count(doc, targets[i],
			     "//input[not(@type = 'hidden') and not(ancestor::label) and "
			     "not(@aria-label)]"
			     " | //select[not(ancestor::label)]",
			     0);
		expect_count(doc, targets[i], "//fieldset[not(legend)]", 0);
		expect_count(doc, targets[i], "//nav[not(@aria-label)]", 0);
		/* A list of suggestions that a field names is there. */
		expect_count(doc, targets[i], "//input[@list and not(@list = //datalist/@id)]", 0);
		xmlFreeDoc(doc);
	}
}

static void test_text_goes_its_own_way(void **state)
{
	htmlDocPtr doc = parse("/?q=%D8%A5%D9%86%D8%AA%D8%A7%D8%AC");

	(void)state;
	expect_count(doc, "Arabic", "//input[@name = 'q' and @dir = 'auto']", 1);
	expect_count(doc, "Arabic", "//li//h2/a/bdi[@lang = 'ar']", 1);
	/* Names of others are isolated from what stands around them. */
	expect_count(doc, "Arabic", "//aside//li/a[not(bdi)]", 0);
	xmlFreeDoc(doc);
}

static void test_a_member_names_whom_it_publishes_for(void **state)
{
	htmlDocPtr doc = parse("/members/nbs");

	(void)state;
	expect_count(doc, "nbs", "//span[@class = 'by']/a[. = 'Mills of the lake']", 1);
	expect_count(doc, "nbs", "//span[@class = 'by']/a", 1);
	xmlFreeDoc(doc);
}

static void test_lists_in_a_table_can_be_taken_apart(void **state)
{
	(void)state;
	get("/search.csv?q=salt");
	expect_text(",\"csv, S3 Bucket\",\"2018-04-16\",");
}

/* Whoever comes by an old link sees what there is instead. */
static void test_what_is_gone_leads_to_others(void **state)
{
	htmlDocPtr doc = parse("/listing/nbs/gone");

	(void)state;
	expect_count(doc, "gone", "//section[@class = 'like']//a[contains(@href, 'nbs/salt')]", 1);
	xmlFreeDoc(doc);
}

static void test_licences_are_links(void **state)
{
	htmlDocPtr doc = parse("/listing/nbs/tea");

	(void)state;
	expect_count(doc, "tea",
		     "//dd//a[@href = 'https://creativecommons.org/licenses/by/4.0/' and "
		     ". = 'CC BY 4.0']",
		     1);
	xmlFreeDoc(doc);
	doc = parse("/listing/nbs/salt");
	expect_count(doc, "salt", "//time[contains(@datetime, '.')]", 0);
	expect_count(doc, "salt", "//section/h2[. = 'Description']", 1);
	expect_count(doc, "salt", "//dd//a[. = 'ODbL 1.0' and contains(@href, 'opendatacommons')]",
		     1);
	xmlFreeDoc(doc);
	doc = parse("/listing/nbs/oil");
	expect_count(doc, "oil",
		     "//dd//a[@href = 'https://example.org/terms' and . = 'our terms']", 1);
	xmlFreeDoc(doc);
}

static void test_every_link_of_a_search_can_be_followed(void **state)
{
	htmlDocPtr doc = parse("/?q=rice+tea&limit=1");
	xmlXPathContextPtr context = xmlXPathNewContext(doc);
	xmlXPathObjectPtr links;
	char hrefs[64][600];
	int n = 0;

	(void)state;
	assert_non_null(context);
	links = xmlXPathEvalExpression(
		(const xmlChar *)"//main//a[starts-with(@href, '/')] | //link[@rel='alternate']",
		context);
	assert_non_null(links);
	for (int i = 0; i < links->nodesetval->nodeNr && n < 64; i++) {
		xmlChar *href = xmlGetProp(links->nodesetval->nodeTab[i], (const xmlChar *)"href");

		assert_true(strlen((char *)href) < sizeof hrefs[0]);
		memcpy(hrefs[n++], href, strlen((char *)href) + 1);
		xmlFree(href);
	}
	xmlXPathFreeObject(links);
	xmlXPathFreeContext(context);
	xmlFreeDoc(doc);
	assert_true(n > 10);
	for (int i = 0; i < n; i++) {
		get(hrefs[i]);
		if (f.status != 200)
			fail_msg("%s: %u", hrefs[i], f.status);
	}
}

static void test_what_two_values_are_called_is_there_once(void **state)
{
	htmlDocPtr doc = parse("/listing/nbs/rice");

	(void)state;
	expect_count(doc, "rice", "//dd/a[. = 'Health']", 1);
	expect_count(doc, "rice", "//dd/a[contains(., '</aside>')]", 1); /* the other theme */
	expect_count(doc, "rice", "//dd[bdi = 'English']", 1);
	xmlFreeDoc(doc);
}

static void test_who_follows_all_links_comes_to_an_end(void **state)
{
	static const struct {
		const char *target;
		int stops;
	} cases[] = {{"/", 0},
		     {"/?member=nbs&lang=fr", 0},
		     {"/?q=rice", 1},
		     {"/?theme=heal", 1},
		     {"/?member=nbs&member=uni", 1}};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		htmlDocPtr doc = parse(cases[i].target);

		expect_count(doc, cases[i].target,
			     "//meta[@name = 'robots' and contains(@content, 'nofollow')]",
			     cases[i].stops);
		xmlFreeDoc(doc);
	}
}

static void test_of_a_whole_paragraph_the_beginning_is_asked_for(void **state)
{
	char target[1200] = "/?q=rice";
	htmlDocPtr doc;

	(void)state;
	for (int i = 0; i < 60; i++)
		(void)strncat(target, "+yields", sizeof target - strlen(target) - 1);
	doc = parse(target);
	expect_count(doc, target, "//p[@class = 'notice'][contains(., 'too long')]", 1);
	expect_count(doc, target, "//li//h2/a[contains(., 'ice')]", 1);
	/* It stands in the field, and in all links. */
	expect_count(doc, target, "//input[@type = 'search' and string-length(@value) < 300]", 1);
	xmlFreeDoc(doc);
}

static void expect_on_page(const char *target, const char *expression)
{
	htmlDocPtr doc = parse(target);

	expect_count(doc, target, expression, 1);
	xmlFreeDoc(doc);
}

static void test_a_banned_purpose_keeps_the_duties_of_the_licence(void **state)
{
	(void)state;
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':[{'id':'ban','listing':{'title':{'en':'Tides'},"
		   "'license':'https://creativecommons.org/licenses/by/4.0/',"
		   "'policy':[{'prohibition':[{'action':'use','constraint':[{'leftOperand':"
		   "'purpose','operator':'eq','rightOperand':'ai-training'}]}]}]}}]}");
	do_control("{'op':'publish-end'}");
	expect_on_page("/listing/nbs/ban", "//dd[contains(., 'Credit the source.')]");
}

static void test_the_origin_of_a_harvested_listing_is_not_the_member(void **state)
{
	(void)state;
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'box','listing':{'title':{'en':'Prison census'},"
		   "'spatial':[{'bbox':[8.5,53.25,10.5,54.0]}]}},"
		   "{'id':'ref','listing':{'title':{'en':'Dykes'},"
		   "'spatial':[{'id':'https://places.example/7'},{'bbox':[3.75,4.0,3.75,4.0]}]}},"
		   "{'id':'law','listing':{'title':{'en':'Argentine prison census'},"
		   "'publisher':{'id':'https://www.law.example/'}}}]}");
	do_control("{'op':'publish-end'}");
	get("/search.csv?q=prison&country=AR");
	expect_text("\"Argentine prison census\",\"law.example\",\"AR\",");
	get("/search.csv?q=prison&country=KE");
	expect_text("\"Prison census\"");
	assert_null(strstr(f.body, "Argentine"));
	assert_null(strstr(f.body, "\"KE\"")); /* its box is in Germany */
	expect_on_page("/?q=prison", "//span[@class = 'by']/span/bdi[. = 'law.example']");
	expect_on_page("/", "//p[@class = 'by meta']/span/bdi[. = 'law.example']");
	expect_on_page("/listing/nbs/box",
		       "//section[@class = 'like']//small/bdi[2][. = 'law.example']");
	expect_on_page(
		"/listing/nbs/box",
		"//div[dt = 'Coordinates']/dd/span[contains(., 'South')][contains(., '53.25')]");
	expect_on_page("/listing/nbs/ref", "//div[dt = 'Place'][contains(., 'places.example/7')]");
	expect_on_page("/listing/nbs/ref", "//div[dt = 'Coordinates'][contains(., '3.75')]");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_pages_are_well_formed),
		cmocka_unit_test(test_pages_can_be_heard),
		cmocka_unit_test(test_text_goes_its_own_way),
		cmocka_unit_test(test_a_member_names_whom_it_publishes_for),
		cmocka_unit_test(test_lists_in_a_table_can_be_taken_apart),
		cmocka_unit_test(test_what_is_gone_leads_to_others),
		cmocka_unit_test(test_licences_are_links),
		cmocka_unit_test(test_every_link_of_a_search_can_be_followed),
		cmocka_unit_test(test_what_two_values_are_called_is_there_once),
		cmocka_unit_test(test_who_follows_all_links_comes_to_an_end),
		cmocka_unit_test(test_of_a_whole_paragraph_the_beginning_is_asked_for),
		cmocka_unit_test(test_the_origin_of_a_harvested_listing_is_not_the_member),
		cmocka_unit_test(test_a_banned_purpose_keeps_the_duties_of_the_licence),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
