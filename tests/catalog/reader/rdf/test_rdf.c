#include "tests/catalog/reading.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <libxml/xmlversion.h>
#include <unicode/ucnv.h>

#include "catalog/reader/rdf/raptor.h"
#include "tests/shared_data.h"

#define PREFIXES                                                                                   \
	"@prefix dcat: <http://www.w3.org/ns/dcat#> .\n"                                           \
	"@prefix dct: <http://purl.org/dc/terms/> .\n"

static void reading_rdf(const char *text, enum catalog_reader_format format,
			struct reading *ret_reading)
{
	reading_of_bytes(text, strlen(text), format, ret_reading);
}

/* Read one dataset of Turtle with a title and these statements, and compare a property. */
static void turtle_makes(const char *statements, const char *property, const char *json)
{
	struct reading reading;
	char text[8000];

	snprintf(text, sizeof text,
		 PREFIXES "<http://example.org/d> a dcat:Dataset ; dct:title \"T\" ; %s",
		 statements);
	reading_rdf(text, CATALOG_READER_TURTLE, &reading);
	if (reading.result != 0 || reading.accepted != 1)
		fail_msg("%d %s %s", reading.result, reading.error.text, reading.problems);
	reading_has(&reading, 0, property, json);
	reading_close(&reading);
}

static void refused(const char *text, enum catalog_reader_format format, const char *said)
{
	struct reading reading;

	reading_rdf(text, format, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_int_equal(reading.accepted, 0);
	if (strstr(reading.error.text, said) == NULL)
		fail_msg("%s", reading.error.text);
	reading_close(&reading);
}

static int count_statement(void *arg, const struct catalog_reader_statement *statement)
{
	(void)statement;
	++*(size_t *)arg;
	return 0;
}

/* Feed a document to the wrapper byte by byte, without the reader's conversion to UTF-8. */
static int feed_encoded(const char *encoding, const char *subset, size_t *count,
			struct catalog_reader_raptor_error *ret_error)
{
	struct catalog_reader_raptor *raptor = NULL;
	UErrorCode error = U_ZERO_ERROR;
	char text[400], bytes[1000];
	int32_t len;
	int r = 0;

	snprintf(text, sizeof text,
		 "<?xml version='1.0' encoding='%s'?><!DOCTYPE RDF [%s]><RDF "
		 "xmlns='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><Bag/></RDF>",
		 encoding, subset);
	len = ucnv_convert(encoding, "UTF-8", bytes, sizeof bytes, text, -1, &error);
	assert_true(U_SUCCESS(error));
	assert_int_equal(catalog_reader_raptor_new(count_statement, count, &raptor), 0);
	assert_int_equal(catalog_reader_raptor_begin(raptor, CATALOG_READER_RDFXML), 0);
	for (int32_t i = 0; r == 0 && i < len; i++)
		r = catalog_reader_raptor_feed(raptor,
					       (struct catalog_span){(const uint8_t *)bytes + i, 1},
					       i + 1 == len, ret_error);
	catalog_reader_raptor_free(raptor);
	return r;
}

static void test_the_wrapper_checks_entities_in_every_encoding(void **state)
{
	static const char *const encodings[] = {"UTF-8", "ISO-8859-1", "UTF-16", "IBM037"};

	(void)state;
	for (size_t i = 0; i < sizeof encodings / sizeof *encodings; i++) {
		struct catalog_reader_raptor_error error;
		size_t count = 0;

		assert_int_equal(feed_encoded(encodings[i], "<!ENTITY % p SYSTEM 'none.dtd'>%p;",
					      &count, &error),
				 -EBADMSG);
		assert_non_null(strstr(error.text, "parameter entities"));
		assert_int_equal(count, 0);
		/* The reader converts the last two to UTF-8 before they reach the wrapper. */
		assert_int_equal(feed_encoded(encodings[i], "<!ENTITY a 'b'>", &count, &error),
				 i < 2 ? 0 : -EBADMSG);
		assert_int_equal(count, i < 2 ? 1 : 0);
	}
}

/* The limit of the prolog falls inside the word "DOCTYPE". */
static void test_a_long_prolog_hides_no_doctype(void **state)
{
	struct catalog_buffer text = {0};

	(void)state;
	assert_int_equal(
		catalog_buffer_print(&text, "<!--%65525s--><!DOCTYPE r [<!ENTITY %% p ''>]><r/>%c",
				     "", '\0'),
		0);
	refused((const char *)text.bytes, CATALOG_READER_RDFXML, "64 KiB");
	catalog_buffer_close(&text);
}

/* The root and the dataset are two more levels. */
static void test_the_depth_of_xml_is_limited(void **state)
{
	(void)state;
	for (size_t depth = 998; depth <= 999; depth++) {
		struct catalog_buffer text = {0};
		struct reading reading;
		int r = catalog_buffer_print(
			&text, "<!DOCTYPE r [<!ENTITY a 'A'>]><rdf:RDF "
			       "xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#' "
			       "><Dataset rdf:about='urn:d' "
			       "xmlns='http://www.w3.org/ns/dcat#'><title "
			       "xmlns='http://purl.org/dc/terms/'>&a;</title><a/><!-- <a> -->");

		for (size_t i = 0; i < 2 * depth; i++)
			r |= catalog_buffer_print(&text, "%s",
						  i < depth ? "<p rdf:parseType='Resource'>" : "</p>");
		assert_int_equal(r | catalog_buffer_print(&text, "</Dataset></rdf:RDF>%c", '\0'), 0);
		if (depth == 999) {
			refused((const char *)text.bytes, CATALOG_READER_RDFXML, "1,000 levels");
		} else {
			reading_rdf((const char *)text.bytes, CATALOG_READER_RDFXML, &reading);
			assert_int_equal(reading.result, 0);
			assert_int_equal(reading.accepted, 1);
			reading_close(&reading);
		}
		catalog_buffer_close(&text);
	}
}

static void test_a_short_entity_does_not_grow_without_end(void **state)
{
	size_t len = 300000, at;
	char *text = malloc(len + 2000);
	struct reading reading;

	(void)state;
	assert_non_null(text);
	at = (size_t)snprintf(text, 1000,
			      "<!DOCTYPE r [<!ENTITY a \"%0200d\">]>\n<rdf:RDF "
			      "xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\" "
			      "xmlns:dct=\"http://purl.org/dc/terms/\"><rdf:Description "
			      "rdf:about=\"http://example.org/d\"><dct:title>",
			      1);
	for (; at < len; at += 3)
		memcpy(text + at, "&a;", 3);
	text[at] = '\0';
	reading_rdf(text, CATALOG_READER_RDFXML, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	/* Since 2.11, libxml2 has a lower limit of its own. */
	assert_non_null(
		strstr(reading.error.text, LIBXML_VERSION >= 21100 ? "amplification" : "16 MiB"));
	reading_close(&reading);
	free(text);
}

static void test_loops_and_crowds_have_an_end(void **state)
{
	enum { LEVELS = 30 };
	struct catalog_buffer text = {0};
	struct reading reading;

	(void)state;
	turtle_makes(
		"<http://example.org/p> <http://example.org/d>, [ <http://example.org/q> "
		"<http://example.org/d> ] .",
		"extra",
		"{\"@id\":\"http://example.org/d\",\"http://example.org/p\":[{\"@id\":\"http://"
		"example.org/d\"},{\"http://example.org/q\":{\"@id\":\"http://example.org/d\"}}]"
		"}");
	turtle_makes(
		"<http://example.org/p> _:l . _:l rdf:first _:l ; rdf:rest rdf:nil .", "extra",
		"{\"@id\":\"http://example.org/d\",\"http://example.org/p\":{\"@list\":[{}]}}");
	/* Each level points ten times to the next: 10^7 nodes if each were written out. */
	assert_int_equal(catalog_buffer_print(&text, PREFIXES "_:n0 a dcat:Dataset ; dct:title "
							      "\"T\" .\n"),
			 0);
	for (int i = 0; i < LEVELS; i++)
		for (int k = 0; k < 10; k++)
			assert_int_equal(catalog_buffer_print(
						 &text, "_:n%d <http://example.org/p%d> _:n%d .\n",
						 i, k, i + 1),
					 0);
	reading_of_bytes(text.bytes, text.len, CATALOG_READER_TURTLE, &reading);
	assert_int_equal(reading.result, 0);
	assert_int_equal(reading.rejected, 1);
	assert_non_null(strstr(reading.problems, "50,000 RDF nodes"));
	reading_close(&reading);
	catalog_buffer_close(&text);
}

/* More than memory holds at once: several runs are merged, and all is found again. */
static void test_many_datasets_come_in_their_order(void **state)
{
	enum { COUNT = 120000 };
	struct catalog_buffer text = {0};
	struct reading reading;
	char expected[64];

	(void)state;
	for (int i = 0; i < COUNT; i++)
		assert_int_equal(
			catalog_buffer_print(&text,
					     "<http://example.org/p%d> "
					     "<http://xmlns.com/foaf/0.1/name> \"P%d\" .\n",
					     COUNT - i, COUNT - i),
			0);
	assert_int_equal(catalog_buffer_print(&text, "%s", PREFIXES), 0);
	for (int i = 0; i < COUNT; i += 2000)
		assert_int_equal(catalog_buffer_print(&text,
						      "<http://example.org/%d> a dcat:Dataset ; "
						      "dct:title \"T%d\" ; dct:publisher "
						      "<http://example.org/p%d> .\n",
						      i, i, i + 1),
				 0);
	for (int i = 0; i < 200000; i++)
		assert_int_equal(
			catalog_buffer_print(&text, "<x%d> dct:title \"%d\" .\n", i % 777, i), 0);
	reading_of_bytes(text.bytes, text.len, CATALOG_READER_TURTLE, &reading);
	assert_int_equal(reading.result, 0);
	assert_int_equal(reading.accepted, COUNT / 2000);
	for (size_t i = 0; i < COUNT / 2000; i++) {
		snprintf(expected, sizeof expected, "{\"und\":\"T%zu\"}", i * 2000);
		reading_has(&reading, i, "title", expected);
		snprintf(expected, sizeof expected, "P%zu", i * 2000 + 1);
		assert_string_equal(
			catalog_value_text(catalog_value_get(
				catalog_value_get(
					catalog_value_get(
						catalog_value_at(reading.listings, i, NULL),
						"publisher"),
					"name"),
				"und")),
			expected);
	}
	reading_close(&reading);
	catalog_buffer_close(&text);
}

/* --- what others have published --------------------------------------------------------- */

static void test_catalogues_of_others_are_read(void **state)
{
	static const struct {
		const char *file;
		unsigned accepted, rejected;
		const char *title; /* of the first */
	} files[] = {
		{"catalog.rdf", 2, 0, "Example dataset 1"},
		{"catalog_datasets_list.rdf", 2, 0, "Example dataset 1"},
		{"catalog_pod.jsonld", 1, 0, "U.S. Widget Manufacturing Statistics"},
		{"catalog_with_at_graph.jsonld", 1, 0, "Title dataset"},
		{"dataset.rdf", 1, 0, "Zimbabwe Regional Geochemical Survey."},
		{"dataset.ttl", 1, 1, "HealthDCAT-AP test dataset"}, /* "^^<<http" in a statement */
		{"dataset_afs.ttl", 1, 0, "A test dataset on your catalogue"},
		{"dataset_deri.ttl", 1, 0, "Abandoned Vehicles"},
		{"dataset_gob_es.ttl", 1, 0,
		 "Estudio de Satisfacci\xc3\xb3n con el Programa de Escuelas Municipales de "
		 "Promoci\xc3\xb3n Deportiva en centros escolares"},
		{"dataset_health.ttl", 1, 0, "HealthDCAT-AP test dataset"},
		{"dataset_multilingual.ttl", 1, 0, "Test DCAT dataset"},
	};
	const struct catalog_reader_options options = {0};
	char dir[2000], path[2200];

	(void)state;
	if (!shared_data_find("data/dcat", dir, sizeof dir))
		skip();
	for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
		struct reading reading = {.listings = catalog_value_new_list()};

		snprintf(path, sizeof path, "%s/%s", dir, files[i].file);
		reading.result =
			catalog_reader_read(path, &options, reading_each, &reading, &reading.error);
		if (reading.result != 0)
			fail_msg("%s: %s", path, reading.error.text);
		if (reading.accepted != files[i].accepted || reading.rejected != files[i].rejected)
			fail_msg("%s: %u accepted, %u rejected: %s", path, reading.accepted,
				 reading.rejected, reading.problems);
		assert_string_equal(
			catalog_listing_text(
				catalog_value_get(catalog_value_at(reading.listings, 0, NULL),
						  "title"),
				"en", NULL),
			files[i].title);
		reading_close(&reading);
	}
}

/* Read before, more than len bytes of a repeated filler, and after. */
static void read_filled(const char *before, const char *filler, size_t len, const char *after,
			struct reading *ret_reading)
{
	struct catalog_buffer text = {0};

	assert_int_equal(catalog_buffer_print(&text, "%s", before), 0);
	for (size_t done = 0; done <= len; done += strlen(filler))
		assert_int_equal(catalog_buffer_append(&text, filler, strlen(filler)), 0);
	assert_int_equal(catalog_buffer_print(&text, "%s", after), 0);
	reading_of_bytes((const char *)text.bytes, text.len, CATALOG_READER_AUTO, ret_reading);
	catalog_buffer_close(&text);
}

#define XML_BEFORE                                                                                 \
	"<r:RDF xmlns:r='http://www.w3.org/1999/02/22-rdf-syntax-ns#' "                            \
	"xmlns='http://www.w3.org/ns/dcat#' xmlns:t='http://purl.org/dc/terms/'>\n"                \
	"<Dataset r:about='urn:long'><t:title>Long</t:title><t:description>"
#define XML_AFTER                                                                                  \
	"</t:description></Dataset>\n"                                                             \
	"<Dataset r:about='urn:short'><t:title>Short</t:title></Dataset></r:RDF>"

static void test_a_long_text_costs_only_its_dataset(void **state)
{
	static const char *const rows[][2] = {
		{XML_BEFORE, XML_AFTER},
		{XML_BEFORE "<![CDATA[", "]]>" XML_AFTER},
		{"{\"@context\": {\"t\": \"http://purl.org/dc/terms/\"}, \"@graph\": [\n"
		 "{\"@context\": {\"dcat\": \"http://www.w3.org/ns/dcat#\"}, \"dcat:dataset\": ["
		 "{\"t:title\": \"",
		 "\"},\n{\"@id\": \"urn:short\", \"t:title\": \"Short\"}]}]}"},
		{"[{\"http://www.w3.org/ns/dcat#dataset\": [\n{\"urn:text\": \"",
		 "\"}, {\"@id\": \"urn:short\", \"http://purl.org/dc/terms/title\": \"Short\"}]}]"},
		{"# A list\n- title: Long\n  description: ", "\n- title: Short\n  identifier: urn:short\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct reading reading;

		read_filled(rows[i][0], "some words of a long text, with é and ] and &amp; in it ",
			    i < 2 ? 18U << 20 : 9U << 20, rows[i][1], &reading);
		if (reading.result != 0 || reading.rejected != 1 ||
		    strstr(reading.problems, "(line 2)") == NULL ||
		    strstr(reading.problems, "8 MiB") == NULL)
			fail_msg("row %zu: %s %s", i, reading.error.text, reading.problems);
		assert_string_equal(reading.ids, "urn:short ");
		reading_close(&reading);
	}
}

SHARED_DATA_TEST_MAIN("catalog/reader_rdf", cmocka_unit_test(test_a_long_text_costs_only_its_dataset),
	  cmocka_unit_test(test_the_wrapper_checks_entities_in_every_encoding),
	  cmocka_unit_test(test_a_long_prolog_hides_no_doctype),
	  cmocka_unit_test(test_a_short_entity_does_not_grow_without_end),
	  cmocka_unit_test(test_the_depth_of_xml_is_limited),
	  cmocka_unit_test(test_loops_and_crowds_have_an_end),
	  cmocka_unit_test(test_many_datasets_come_in_their_order),
	  cmocka_unit_test(test_catalogues_of_others_are_read))
