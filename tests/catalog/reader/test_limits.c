/* Several values of access or rights, of which a listing has room for one. */
#include "tests/catalog/reading.h"

#include "catalog/vocabulary/use_wording.h"

#define STATEMENT(id) "<http://rightsstatements.org/vocab/" id "/1.0/>"

/* Check what a dataset under CC0 answers that has more properties. */
static void expect(const char *properties, const char *value)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	struct catalog_use_wording wording;
	struct reading reading;
	char text[1000];

	snprintf(text, sizeof text,
		 "<http://example.org/a> a dcat:Dataset ; dct:title 'A' ; dct:license 'CC0' ; %s .",
		 properties);
	reading_of_bytes(text, strlen(text), CATALOG_READER_TURTLE, &reading);
	assert_int_equal(reading.accepted, 1);
	catalog_use_wording_read(catalog_value_first(reading.listings), NULL, &any, &wording);
	assert_string_equal(wording.value, value);
	reading_close(&reading);
}

static void test_of_several_access_rights_the_strictest_holds(void **state)
{
	(void)state;
	expect("dct:accessRights 'Public', 'Staff only'", "ask");
	expect("dct:accessRights 'Restricted', 'Non-public', 'Public'", "no");
	expect("dct:accessRights 'Public', 'Access via the portal'", "free");
	expect("dct:accessRights 'Public'@en, 'Ya umma'", "free");
	expect("dct:accessRights 'Public'@en, 'Ya umma'@sw", "free");
}

static void test_the_first_rights_hide_none_that_limit_use(void **state)
{
	(void)state;
	expect("dct:rights " STATEMENT("InC") ", " STATEMENT("NoC-CR"), "ask");
	expect("dct:rights 'Acme'@en, 'Please cite'@en, 'No redistribution'@en", "ask");
	expect("dct:rights 'Open access', 'Please cite'", "free");
	expect("dct:rights 'Open access', 'No AI training'", "ask");
}

static void test_a_label_hides_no_statement_that_limits_use(void **state)
{
	(void)state;
	expect("dct:rights " STATEMENT("NoC-CR") " . " STATEMENT(
		       "NoC-CR") " dct:title 'Vertrag'@de",
	       "ask");
	expect("dct:rights " STATEMENT("InC-NC") " . " STATEMENT("InC-NC") " dct:title 'Haki'@sw",
	       "ask"); /* the label is not recognised */
}

TEST_MAIN("catalog/reader/limits",
	  cmocka_unit_test(test_of_several_access_rights_the_strictest_holds),
	  cmocka_unit_test(test_the_first_rights_hide_none_that_limit_use),
	  cmocka_unit_test(test_a_label_hides_no_statement_that_limits_use))
