#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/json.h"
#include "catalog/vocabulary/format.h"
#include "tools/quality/assess.h"
#include "tools/quality/overdue.h"

#define TEN   "0123456789"
#define LONG  TEN TEN TEN TEN TEN TEN TEN TEN
#define FILE_ "{'downloadURL':'https://example.org/a','byteSize':1,"

static const char complete[] =
	"{'title':{'en':'Rain'},'description':{'en':'" LONG "'},'keyword':{'en':['rain']},"
	"'theme':['ENVI'],'spatial':[{'country':'KE'}],'temporal':[{'start':'2020'}],"
	"'license':'CC BY 4.0','accessRights':'public','publisher':{'name':{'en':'Met'}},"
	"'contact':[{'email':'data@example.org'}],'issued':'2010','modified':'2020-01-01',"
	"'distribution':[" FILE_ "'format':'CSV'}]}";

/* Changes to the complete listing, where null removes a property, and the expected problems. */
static const char *const cases[][2] = {
	{"{}", ""},
	{"{'keyword':null}", "keywords"},
	{"{'keyword':{'en':['n/a']}}", "keywords"},
	{"{'theme':null}", "theme"},
	{"{'spatial':null}", "place"},
	{"{'spatial':[{'country':'NA'}]}", ""},
	{"{'temporal':null}", "period"},
	{"{'accessRights':null}", "access-rights"},
	{"{'publisher':null}", ""},
	{"{'issued':null}", "issued"},
	{"{'modified':null}", "modified"},
	{"{'contact':[{'name':'Data team'}]}", "contact"},
	{"{'license':null}", "licence"},
	{"{'license':'notspecified'}", "licence"},
	{"{'license':'https://example.org/terms'}", "known-licence"},
	{"{'license':null,'distribution':[" FILE_ "'format':'csv','license':'CC0'}]}", ""},

	{"{'title':{'und':'港口船期'}}", "english-title"},
	{"{'title':{'de':'Regen'}}", "english-title"},
	{"{'title':{'und':'Barcos'},'description':{'und':'La edad de los barcos. " LONG "'}}",
	 "english-title"},
	{"{'title':{'und':'港口船期','en-GB':'Sailings'}}", ""},
	{"{'title':{'und':'Barcos'}}", ""},
	{"{'title':{'und':'Fuel per trip, e.g. per day in port'}}", ""},
	{"{'title':{'und':'La qualité des eaux'}}", "english-title"},
	{"{'title':{'de':'The state of the forests'}}", ""},
	{"{'title':{'zh':'AIS tracks'}}", ""},
	{"{'title':{'fr':'2024'}}", ""},

	{"{'description':null}", "description"},
	{"{'description':{'en':'Rain by station.'}}", "short-description"},
	{"{'description':{'en':'Rain.','fr':'" LONG "'}}", ""},
	{"{'title':{'en':'" LONG "'}}", "short-description"},
	{"{'description':{'zh':'本资料集提供各气象站每月的降雨量，包括测站名称、位置和观测方法。'}"
	 "}",
	 ""},
	{"{'description':{'ja':'"
	 "県内の各観測所における月ごとの降水量と、観測所の名称、位置をまとめたものです。'}}",
	 ""},
	{"{'description':{'zh':'每月降雨量'}}", "short-description"},
	{"{'description':{'ru':'Количество осадков по месяцам на всех станциях страны'}}",
	 "short-description"},

	{"{'distribution':null}", "link"},
	{"{'distribution':null,'landingPage':'https://example.org/'}", "download"},
	{"{'distribution':[{'accessURL':'https://example.org/a.php'}]}", "download format"},
	{"{'distribution':[{'accessURL':'https://example.org/a.CSV?v=1','format':'csv'}]}", "size"},
	{"{'distribution':[{'accessURL':'https://example.org/ows','format':'WFS'}]}", ""},
	{"{'distribution':[" FILE_ "'mediaType':'text/csv'}]}", ""},
	{"{'distribution':[" FILE_ "'format':'PDF'}]}", "machine-readable open-format"},
	{"{'distribution':[" FILE_ "'format':'Excel'},{'format':'html'}]}", "open-format"},
	{"{'distribution':[" FILE_ "'format':'PDF'},{'format':'ods'}]}", ""},
	{"{'distribution':[" FILE_ "'format':'zip'}]}", ""},
	{"{'distribution':[" FILE_ "'format':'FASTQ'}]}", ""},
	{"{'distribution':[" FILE_ "'format':'csv'},{'accessURL':'https://example.org/dead'}]}",
	 "dead-link"},

	{"{'accessRights':'restricted','distribution':null}", ""},
	{"{'accessRights':'non-public','distribution':[{'accessURL':'https://example.org/'}]}", ""},
	{"{'accessRights':'restricted','license':null,'rights':'Apply to the committee.'}", ""},
	{"{'accessRights':'restricted','distribution':[{'accessURL':'https://example.org/dead'}]}",
	 "dead-link"},

	/* The date is 2020-12-31. */
	{"{'frequency':'monthly'}", "overdue"},
	{"{'frequency':'R/P1M','modified':'2020-10-31'}", ""},
	{"{'frequency':'R/P1M','modified':'2020-10-30T23:00:00Z'}", "overdue"},
	{"{'frequency':'monthly','modified':'2020'}", ""},
	{"{'frequency':'monthly','modified':'2031'}", ""},
	{"{'frequency':'monthly','distribution':[" FILE_ "'format':'csv','issued':'2020-12-01'}]}",
	 ""},
	{"{'frequency':'monthly','modified':null}", "overdue modified"},
	{"{'frequency':'monthly','modified':null,'issued':null}", "issued modified"},
	{"{'frequency':'yearly'}", ""},
	{"{'frequency':'irregular','modified':'2011'}", ""},
	{"{'frequency':'NEVER','modified':'2011'}", ""},
	{"{'frequency':'R/P10Y','modified':'2011'}", ""},
	{"{'frequency':'http://example.org/frequency/BIENNIAL','modified':'2011'}", "overdue"},
};

/* Read JSON that has single quotes. */
static struct catalog_value *parse(const char *text)
{
	struct catalog_value *value = NULL;
	uint8_t json[1024];
	size_t len = strlen(text);

	assert_true(len <= sizeof json);
	for (size_t i = 0; i < len; i++)
		json[i] = text[i] == '\'' ? '"' : (uint8_t)text[i];
	assert_int_equal(catalog_json_read((struct catalog_span){json, len}, &value, NULL), 0);
	return value;
}

static struct catalog_value *changed_listing(const char *json)
{
	struct catalog_value *listing = parse(complete), *changes = parse(json);

	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(changes, i, &key);

		catalog_value_free(catalog_value_take(listing, key));
		if (catalog_value_type(value) != CATALOG_VALUE_NULL)
			assert_int_equal(
				catalog_value_set(listing, key, catalog_value_clone(value)), 0);
	}
	catalog_value_free(changes);
	return listing;
}

static void test_each_change_causes_its_problems(void **state)
{
	struct catalog_value *dead = parse("{'https://example.org/dead':{}}");
	struct tools_quality_context context = {.now_s = (int64_t)catalog_date_days(2020, 12, 31) *
							 TOOLS_QUALITY_DAY_S,
						.dead = dead};
	unsigned failures = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *listing = changed_listing(cases[i][0]);
		struct tools_quality_assessment found = tools_quality_assess(&context, listing);
		char names[400] = "";
		size_t len = 0;

		for (size_t k = 0; k < TOOLS_QUALITY_INDICATORS; k++)
			if (tools_quality_assess_has(&found, k))
				len += (size_t)snprintf(names + len, sizeof names - len, "%s%s",
							len > 0 ? " " : "",
							tools_quality_indicators_table[k].name);
		if (strcmp(names, cases[i][1]) != 0) {
			print_error("%s: found \"%s\"\n", cases[i][0], names);
			failures++;
		}
		catalog_value_free(listing);
	}
	catalog_value_free(dead);
	assert_int_equal(failures, 0);
}

static void test_format_table_uses_normalised_names(void **state)
{
	(void)state;
	for (size_t i = 0; i < tools_quality_formats_count; i++)
		for (const char *const *name = tools_quality_formats_table[i].names; *name != NULL;
		     name++) {
			struct catalog_span found = catalog_format_find(*name, strlen(*name));

			assert_int_equal(found.len, strlen(*name));
			assert_memory_equal(found.bytes, *name, found.len);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_change_causes_its_problems),
		cmocka_unit_test(test_format_table_uses_normalised_names),
	};

	return cmocka_run_group_tests_name("quality_assess", tests, NULL, NULL) == 0 ? 0 : 1;
}
