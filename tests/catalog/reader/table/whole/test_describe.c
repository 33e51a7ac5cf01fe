/* The description of a file (catalog/reader/core/fact.h), and the options that correct it. */
#include "tests/test.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/reader.h"

struct result {
	int r;
	struct catalog_buffer facts, issued, listings;
};

static void on_fact(void *arg, const struct catalog_reader_fact *fact)
{
	static const char *const uses[] = {"extra", NULL, "ignored"};
	static const char *const orders[] = {" unclear", " day", " month", " year", ""};
	struct catalog_buffer *facts = &((struct result *)arg)->facts;
	int r;

	if (fact->kind == CATALOG_READER_FACT_TABLE || fact->kind == CATALOG_READER_FACT_ROW)
		return;
	r = catalog_buffer_print(facts, "%s", fact->name != NULL ? fact->name : "dates");
	if (fact->kind == CATALOG_READER_FACT_COLUMN)
		r |= catalog_buffer_print(facts, "=%s%s%s%s",
					  uses[fact->use] != NULL ? uses[fact->use]
								  : fact->property,
					  fact->language[0] != '\0' ? "@" : "", fact->language,
					  fact->is_release ? " release" : "");
	if (fact->kind == CATALOG_READER_FACT_COLUMN || fact->kind == CATALOG_READER_FACT_DATES)
		r |= catalog_buffer_print(facts, "%s", orders[fact->order]);
	if (fact->unclear > 0)
		r |= catalog_buffer_print(facts, " %" PRIu64, fact->unclear);
	for (size_t i = 0; i < CATALOG_READER_FACT_SAMPLES && fact->samples[i] != NULL; i++) {
		size_t len = strlen(fact->samples[i]);

		assert_true(len < CATALOG_READER_FACT_SAMPLE_BYTES);
		assert_true(catalog_utf8_check(fact->samples[i], len) == 0);
		r |= catalog_buffer_print(facts, " [%s]", fact->samples[i]);
	}
	assert_int_equal(r | catalog_buffer_print(facts, "\n"), 0);
}

static int on_record(void *arg, const struct catalog_reader_record *record)
{
	struct result *result = arg;

	if (record->listing == NULL)
		return 0;
	assert_int_equal(catalog_buffer_append(&result->listings, record->encoded.bytes,
					       record->encoded.len),
			 0);
	return catalog_buffer_print(&result->issued, "%s;",
				    catalog_value_get_text(record->listing, "issued"));
}

static struct result run(const char *text, struct catalog_reader_options options)
{
	struct result result = {0};
	struct catalog_reader_error error = {0};

	options.described_arg = &result;
	result.r = catalog_reader_read_bytes(
		(struct catalog_span){(const uint8_t *)text, strlen(text)}, &options, on_record,
		&result, &error);
	assert_int_equal(catalog_buffer_append(&result.facts, "", 1), 0);
	assert_int_equal(catalog_buffer_append(&result.issued, "", 1), 0);
	assert_int_equal(catalog_buffer_append(&result.listings, "", 1), 0);
	return result;
}

static void close_result(struct result *result)
{
	catalog_buffer_close(&result->facts);
	catalog_buffer_close(&result->issued);
	catalog_buffer_close(&result->listings);
}

static void expect_facts(const char *text, const char *map, int r, const char *facts)
{
	struct result result =
		run(text, (struct catalog_reader_options){
				  .described = on_fact, .maps = &map, .map_count = map != NULL});

	assert_string_equal((const char *)result.facts.bytes, facts);
	assert_int_equal(result.r, r);
	close_result(&result);
}

static void expect_issued(const char *text, const char *order, const char *issued)
{
	struct result result = run(text, (struct catalog_reader_options){.date_order = order});

	assert_int_equal(result.r, 0);
	assert_string_equal((const char *)result.issued.bytes, issued);
	close_result(&result);
}

static void test_columns(void **state)
{
	(void)state;
	expect_facts("#;Title (fr);Issued;Shelf;Publish\n"
		     "1;Puits;03/04/2019;A;yes\n2;Lacs;05/06/2019;A;no\n",
		     NULL, 0,
		     "UTF-8\n#=ignored [1] [2]\nTitle (fr)=title@fr [Puits] [Lacs]\n"
		     "Issued=issued unclear 2 [03/04/2019] [05/06/2019]\nShelf=extra [A]\n"
		     "Publish=extra release [yes] [no]\ncsv\n");
	expect_facts("Title,Description\nWells,Deep\n", "Description=extra", 0,
		     "UTF-8\nTitle=title [Wells]\nDescription=extra [Deep]\ncsv\n");
}

static void test_omitted_marker(void **state)
{
	static const char *const maps[] = {"Publish=omit", "Publish=none"};
	static const char *const issued[] = {"2019;", "2019;2020;"};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct result result =
			run("title,issued,Publish\nA,2019,yes\nB,2020,no\n",
			    (struct catalog_reader_options){
				    .maps = &maps[i], .map_count = 1, .leave_out = ~0U});

		assert_string_equal((const char *)result.issued.bytes, issued[i]);
		assert_null(memmem(result.listings.bytes, result.listings.len, "Publish", 7));
		close_result(&result);
	}
}

static void test_refused_tables(void **state)
{
	static const char csv[] = "Our stock\nFoo;Bar\nWells;a, b\n";

	(void)state;
	expect_facts(csv, NULL, -EBADMSG, "UTF-8\nFoo=extra [Wells]\nBar=extra [a, b]\n");
	expect_facts(csv, "Foo=title@de", 0,
		     "UTF-8\nFoo=title@de [Wells]\nBar=extra [a, b]\ncsv\n");
	expect_facts("<html><table><tr><th>Foo<th>Bar<tr><td>Wells<td>b</table></html>", NULL,
		     -EBADMSG, "UTF-8\nFoo=extra [Wells]\nBar=extra [b]\nhtml\n");
}

static void test_date_order(void **state)
{
	static const char unclear[] = "title,issued\nA,03/04/2019\nB,05/06/19\n";
	static const char json[] = "{\"dataset\": [{\"identifier\": \"a\", \"title\": \"A\", "
				   "\"issued\": \"03/04/2019\"}]}";
	struct result result = run(unclear, (struct catalog_reader_options){.date_order = "day"});

	(void)state;
	assert_int_equal(result.r, -EINVAL);
	close_result(&result);
	expect_issued(unclear, NULL, ";;");
	expect_issued(unclear, "day-first", "2019-04-03;2019-06-05;");
	expect_issued(unclear, "month-first", "2019-03-04;2019-05-06;");
	expect_issued(json, "month-first", "2019-03-04;");
	expect_facts(json, NULL, 0, "UTF-8\ndatajson\ndates unclear 1 [03/04/2019]\n");
	/* The column's own dates take precedence, but those of other columns do not. */
	expect_issued("title,issued\nA,03/04/2019\nB,25/04/2019\n", "month-first",
		      "2019-04-03;2019-04-25;");
	expect_issued("title,issued,modified\nA,03/04/2019,25/04/2019\n", "month-first",
		      "2019-03-04;");
}

/* Samples are valid text wherever they are cut, and describing does not change the listings. */
static void test_long_samples(void **state)
{
	(void)state;
	for (int pad = 0; pad < 8; pad++) {
		struct catalog_buffer text = {0};
		struct result plain, described;
		int r = catalog_buffer_print(&text, "title,Shelf\nA,%.*s", pad, "xxxxxxxx");

		for (int i = 0; i < 60; i++)
			r |= catalog_buffer_print(&text, "é水𝄞");
		assert_int_equal(r | catalog_buffer_append(&text, "\n", 2), 0);
		plain = run((const char *)text.bytes, (struct catalog_reader_options){0});
		described = run((const char *)text.bytes,
				(struct catalog_reader_options){.described = on_fact});
		assert_non_null(strstr((const char *)described.facts.bytes, "…]"));
		assert_int_equal(plain.listings.len, described.listings.len);
		assert_memory_equal(plain.listings.bytes, described.listings.bytes,
				    plain.listings.len);
		close_result(&plain);
		close_result(&described);
		catalog_buffer_close(&text);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_columns),        cmocka_unit_test(test_omitted_marker),
		cmocka_unit_test(test_refused_tables), cmocka_unit_test(test_date_order),
		cmocka_unit_test(test_long_samples),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
