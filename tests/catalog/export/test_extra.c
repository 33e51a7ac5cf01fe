/* What the RDF formats leave out of "extra" and "policy".  Reading back still gives the listing. */
#include "tests/test.h"

#include "catalog/export/node.h"
#include "tests/catalog/export/items.h"

#define SELL "{'action':'sell'}"
#define USE_IF(right)                                                                              \
	"{'action':'use','constraint':{'leftOperand':'purpose','operator':'eq','rightOperand'"     \
	":" right "}}"

enum { IN_NONE, IN_TURTLE, IN_XML, IN_BOTH };

/* fields is JSON with single quotes.  Returns the formats whose graph contains the text. */
static unsigned formats_with(const char *fields, const char *text)
{
	struct catalog_export_item item = {.uri = "https://example.org/a",
					   .urn = "urn:uuid:6ba7b810-9dad-51d1-80b4-00c04fd430c8"};
	struct catalog_value *listing, *graph;
	unsigned found = IN_NONE;
	struct items items;
	char json[4096];

	(void)snprintf(json, sizeof json, "{'title':{'en':'Rice'},%s}", fields); /* it fits */
	for (char *at = json; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &listing, NULL),
		0);
	item.listing = listing;
	for (unsigned format = IN_TURTLE; format <= IN_XML; format++) {
		struct catalog_buffer written = {0};

		item.is_for_xml = format == IN_XML;
		assert_int_equal(catalog_export_node_make(&item, &graph), 0);
		assert_int_equal(catalog_json_write(graph, CATALOG_JSON_COMPACT, &written), 0);
		found |=
			memmem(written.bytes, written.len, text, strlen(text)) != NULL ? format : 0;
		catalog_buffer_close(&written);
		catalog_value_free(graph);
	}
	items_init(&items);
	items_add(&items, "rice", listing);
	all_come_back(&items);
	items_close(&items);
	catalog_value_free(listing);
	return found;
}

static void test_a_value_is_left_out_only_where_it_cannot_be_written(void **state)
{
	static const char tagged[] =
		"'extra':{'dct:audience':{'@value':'Farmers','@language':'1033'}}";

	(void)state;
	assert_int_equal(formats_with("'extra':{'dct:audience':{'@value':null}}", "audience"),
			 IN_NONE);
	assert_int_equal(formats_with("'extra':{'dct:audience':[null,'Farmers']}", "Farmers"),
			 IN_BOTH);
	assert_int_equal(formats_with(tagged, "Farmers"), IN_BOTH);
	assert_int_equal(formats_with(tagged, "1033"), IN_NONE);
}

static void test_only_xml_restricts_the_names_of_properties(void **state)
{
	static const struct {
		const char *name;
		unsigned formats;
	} cases[] = {
		{"https://example.org:8080/caf%C3%A9?v=1#a", IN_BOTH},
		{"urn:example:a", IN_BOTH},
		{"http://www.w3.org/2000/xmlns/dc", IN_TURTLE},
		{"https://example.org/1", IN_TURTLE},
		{"https://example.org/?a&b#c", IN_TURTLE},
		{"https://example.org/caf%C3%A9", IN_TURTLE},
	};
	char fields[200];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		snprintf(fields, sizeof fields, "'extra':{'%s':'Farmers'}", cases[i].name);
		assert_int_equal(formats_with(fields, "Farmers"), cases[i].formats);
	}
}

static void test_a_permission_is_whole_or_absent(void **state)
{
	static const struct {
		const char *fields;
		unsigned formats;
	} cases[] = {
		{"'policy':[{'permission':[" SELL "," USE_IF("'research'") "]}]", IN_BOTH},
		{"'policy':[{'dcterms:title':'A','permission':[" SELL "," USE_IF("1") "]}]",
		 IN_BOTH},
		{"'policy':[{'permission':[" SELL "," USE_IF("{'@value':null}") "]}]", IN_NONE},
		{"'policy':[{'permission':[" SELL "," USE_IF("[['a'],'b']") "]}]", IN_NONE},
		{"'policy':[{'permission':[" SELL "," USE_IF("{'rdf:about':'a'}") "]}]", IN_TURTLE},
		{"'policy':[{'permission':[" SELL ",{'action':'use','duty':{'@id':'_:pay'}}]}]",
		 IN_NONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(formats_with(cases[i].fields, "odrl/2/use"), cases[i].formats);
		assert_int_equal(formats_with(cases[i].fields, "odrl/2/sell"), IN_BOTH);
	}
	assert_int_equal(
		formats_with("'policy':[{'permission':" USE_IF("{'dct:source':'Survey'}") "}]",
			     "Survey"),
		IN_BOTH);
}

static void test_a_lost_restriction_removes_all_permissions(void **state)
{
	static const char *const cases[] = {
		"'policy':[{'permission':" SELL ",'prohibition':" USE_IF("{'@value':[]}") "}]",
		"'policy':[{'permission':" SELL "},{'obligation':{'@id':'_:pay'}}]",
		"'policy':[{'permission':" SELL "}],'distribution':[{'accessURL':'https://"
		"example.org/','policy':[{'prohibition':[[" SELL "]]}]}]",
		"'policy':[{'permission':{'action':'sell','duty':'pay','odrl:duty':'cite'}}]",
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(formats_with(cases[i], "odrl:permission"), IN_NONE);
		assert_int_equal(formats_with(cases[i], "odrl:hasPolicy"), IN_BOTH);
	}
}

static void test_an_incomplete_policy_says_so(void **state)
{
	static const struct {
		const char *fields;
		unsigned formats;
	} cases[] = {
		{"'policy':[{'permission':" SELL "}]", IN_NONE},
		{"'policy':[{'permission':{'action':'use','assigner':null}}]", IN_NONE},
		{"'policy':[{'dct:title':{'@value':null},'permission':" SELL "}]", IN_NONE},
		{"'policy':[{'permission':" USE_IF("{'rdf:about':'a'}") "}]", IN_XML},
		{"'policy':[{'permission':{'target':{'@id':'a'},'duty':{'action':'pay'}}}]",
		 IN_BOTH},
		{"'policy':[{'inheritFrom':'urn:a:b','prohibition':{'@set':[" SELL "]}}]", IN_BOTH},
		{"'policy':[{'@type':'Set','@graph':[{'prohibition':" SELL "}]}]", IN_BOTH},
		{"'extra':{'odrl:hasPolicy':{'odrl:permission':{'odrl:duty':[[1]]}}}", IN_BOTH},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(formats_with(cases[i].fields, "omittedRules"), cases[i].formats);
}

TEST_MAIN("export/extra",
	  cmocka_unit_test(test_a_value_is_left_out_only_where_it_cannot_be_written),
	  cmocka_unit_test(test_only_xml_restricts_the_names_of_properties),
	  cmocka_unit_test(test_an_incomplete_policy_says_so),
	  cmocka_unit_test(test_a_permission_is_whole_or_absent),
	  cmocka_unit_test(test_a_lost_restriction_removes_all_permissions))
