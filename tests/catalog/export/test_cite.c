#include "tests/test.h"

#include <string.h>

#include "catalog/export/cite.h"
#include "catalog/base/json.h"

#define PIN  "41-6e340b9cffb37a989ca544e6bb780a2c"
#define PAGE "https://node.example.org/listing/nbs/a"

/* Check that a listing as a reference holds a text, or, after "!", does not.  page may be NULL. */
static void cites_at(const char *page, const char *listing, enum catalog_export_cite_style style,
		     const char *text)
{
	struct catalog_export_item item = {.member = "nbs",
					   .member_title = "Bureau",
					   .id = "a",
					   .uri = "urn:fedcat:0:nbs:a",
					   .urn = "urn:fedcat:0:nbs:a",
					   .slug = "nbs_a",
					   .page = page,
					   .pin = PIN,
					   .receipt = "https://node.example.org/receipt",
					   .taken = "2026-12-20T10:00:00Z"};
	struct catalog_value *value = NULL;
	struct catalog_buffer reference = {0};
	bool is_absent = text[0] == '!';

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)listing, strlen(listing)},
				  &value, NULL),
		0);
	item.listing = value;
	assert_int_equal(catalog_export_cite_write(style, &item, &reference), 0);
	assert_int_equal(catalog_buffer_append(&reference, "", 1), 0);
	if ((strstr((const char *)reference.bytes, text + is_absent) == NULL) != is_absent)
		fail_msg("%s: %s", text, (const char *)reference.bytes);
	catalog_buffer_close(&reference);
	catalog_value_free(value);
}

static void cites(const char *listing, enum catalog_export_cite_style style, const char *text)
{
	cites_at(NULL, listing, style, text);
}

static void test_a_reference_names_its_version(void **state)
{
	static const char bare[] = "{\"title\":{\"en\":\"Rain\"}}";
	static const char doi[] = "{\"title\":{\"en\":\"Rain\"},\"identifier\":[\"10.5072/a\"]}";

	(void)state;
	cites_at(PAGE, bare, CATALOG_EXPORT_CITE_TEXT, "[Data set]. " PAGE "?entry=" PIN "\n");
	cites_at(PAGE, bare, CATALOG_EXPORT_CITE_BIBTEX, "url = {" PAGE "?entry=" PIN "}");
	cites_at(PAGE, bare, CATALOG_EXPORT_CITE_RIS, "UR  - " PAGE "?entry=" PIN "\r");
	cites_at(PAGE, bare, CATALOG_EXPORT_CITE_CSL, "\"URL\": \"" PAGE "?entry=" PIN "\"");
	cites_at(PAGE, doi, CATALOG_EXPORT_CITE_TEXT,
		 " https://doi.org/10.5072/a Cited version: " PAGE "?entry=" PIN "\n");
	cites_at(PAGE, doi, CATALOG_EXPORT_CITE_BIBTEX, "version: \\url{" PAGE "?entry=" PIN "}");
	cites_at(PAGE, doi, CATALOG_EXPORT_CITE_RIS, "N1  - Cited version: " PAGE "?entry=" PIN);
	cites_at(PAGE, doi, CATALOG_EXPORT_CITE_CSL, "\"Cited version: " PAGE "?entry=" PIN);
	for (unsigned style = 0; style < CATALOG_EXPORT_CITE_DATACITE; style++) {
		cites(bare, style, "Catalogue entry " PIN);
		cites(doi, style, "Catalogue entry " PIN);
	}
}

static void test_only_a_person_has_a_comma_in_ris(void **state)
{
	static const char listing[] =
		"{\"title\":{\"en\":\"Rain\"},\"creator\":[{\"name\":{\"en\":\"Fish,Game , "
		"Ltd.,\"}},"
		"{\"name\":{\"und\":\"Okafor, Ada\"},\"extra\":{\"nameType\":\"Personal\"}}],"
		"\"publisher\":{\"name\":{\"en\":\"Harbour Co., Ltd.\"}}}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_RIS, "AU  - Fish Game Ltd.\r\nAU  - Okafor, Ada\r\n");
	cites(listing, CATALOG_EXPORT_CITE_RIS, "PB  - Harbour Co., Ltd.\r");
}

static void test_a_reference_has_the_year_of_the_data(void **state)
{
	static const char dated[] = "{\"title\":{\"en\":\"Rain\"},\"issued\":\"1998-05\"}";
	static const char undated[] =
		"{\"title\":{\"en\":\"Rain\"},\"landingPage\":\"https://example.org/rain\"}";

	(void)state;
	cites(dated, CATALOG_EXPORT_CITE_TEXT, "Bureau (1998). Rain");
	cites(dated, CATALOG_EXPORT_CITE_BIBTEX, "year = {1998}");
	cites(undated, CATALOG_EXPORT_CITE_TEXT, "Bureau (n.d.). Rain");
	cites(undated, CATALOG_EXPORT_CITE_BIBTEX, "!year");
	cites(undated, CATALOG_EXPORT_CITE_RIS, "!PY  -");
	cites(undated, CATALOG_EXPORT_CITE_CSL, "!issued");
	for (unsigned style = 0; style < CATALOG_EXPORT_CITE_DATACITE; style++)
		cites(undated, style, "!2026"); /* the day of signing is no day of retrieval */
}

static void test_a_reference_names_the_member_once(void **state)
{
#define RAIN(name, more)                                                                           \
	"{\"title\":{\"en\":\"Rain\"},\"publisher\":{\"name\":{\"en\":\"" name "\"}" more "}"
	static const char unit[] = RAIN("Retail", "}");
	static const char other[] = RAIN("Bonn", "},\"landingPage\":\"https://example.org/rain\"");

	(void)state;
	cites_at(PAGE, unit, CATALOG_EXPORT_CITE_TEXT,
		 "Retail (n.d.). Rain [Data set]. Bureau. https");
	cites(unit, CATALOG_EXPORT_CITE_BIBTEX, "author = {{Retail}}");
	cites(unit, CATALOG_EXPORT_CITE_BIBTEX, "!year");
	cites_at(PAGE, other, CATALOG_EXPORT_CITE_TEXT,
		 "Bonn (n.d.). Rain [Data set]. Bureau. https");
	cites(other, CATALOG_EXPORT_CITE_BIBTEX, "organization = {{Bureau}}");
	cites(other, CATALOG_EXPORT_CITE_RIS, "DB  - Bureau");
	cites(other, CATALOG_EXPORT_CITE_CSL, "archive");
	cites(RAIN("The BUREAU of Rain", "}"), CATALOG_EXPORT_CITE_TEXT, "!Bureau");
}

static void test_the_member_stands_for_a_publisher_without_a_name(void **state)
{
	static const char listing[] =
		"{\"title\":{\"en\":\"Rain\"},\"publisher\":{\"id\":\"urn:example:7\"}}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_TEXT, "Bureau (n.d.). Rain");
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "author = {{Bureau}}");
	cites(listing, CATALOG_EXPORT_CITE_RIS, "!example:7");
	cites(listing, CATALOG_EXPORT_CITE_CSL, "!example:7");
}

static void test_a_publisher_without_a_name_is_cited_by_its_site(void **state)
{
	static const char listing[] =
		"{\"title\":{\"en\":\"Rain\"},\"publisher\":{\"id\":\"https://www.met.example/\"}}";

	(void)state;
	cites_at(PAGE, listing, CATALOG_EXPORT_CITE_TEXT,
		 "met.example (n.d.). Rain [Data set]. Bureau.");
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "author = {{met.example}}");
	cites(listing, CATALOG_EXPORT_CITE_RIS, "AU  - met.example");
	cites(listing, CATALOG_EXPORT_CITE_CSL, "\"met.example\"");
}

/* BibTeX counts braces whatever stands before them. */
static void test_braces_do_not_end_a_field_of_bibtex(void **state)
{
	(void)state;
	cites("{\"title\":{\"en\":\"Set {a\"}}", CATALOG_EXPORT_CITE_BIBTEX,
	      "title = {Set \\textbraceleft{}a},");
	cites("{\"title\":{\"en\":\"a} and\"}}", CATALOG_EXPORT_CITE_BIBTEX,
	      "title = {a\\textbraceright{} and},");
	cites("{\"title\":{\"en\":\"a} {b\"}}", CATALOG_EXPORT_CITE_BIBTEX,
	      "title = {a\\textbraceright{} \\textbraceleft{}b},");
	cites("{\"title\":{\"en\":\"Set {a}\"}}", CATALOG_EXPORT_CITE_BIBTEX,
	      "title = {Set \\{a\\}},");
}

static void test_a_page_of_references_has_an_address_and_no_urn(void **state)
{
	static const char listing[] =
		"{\"title\":{\"en\":\"Rain\"},\"landingPage\":\"https://example.org/rain\"}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_TEXT, ". https://example.org/rain\n");
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "urn:fedcat:0:nbs:a");
}

static void test_a_list_of_references_names_no_receipt(void **state)
{
	static const char listing[] = "{\"title\":{\"en\":\"Rain\"}}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_TEXT, ". urn:fedcat:0:nbs:a\n");
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "node.example.org/receipt");
	cites(listing, CATALOG_EXPORT_CITE_RIS, "node.example.org/receipt");
}

static void test_nothing_is_claimed_that_the_listing_does_not_say(void **state)
{
	static const char unsaid[] = "{\"title\":{\"en\":\"Rain\"}}";
	static const char asked[] =
		"{\"title\":{\"en\":\"Rain\"},\"accessRights\":\"Only on request\"}";

	(void)state;
	cites(unsaid, CATALOG_EXPORT_CITE_DATACITE, "!open access");
	cites(unsaid, CATALOG_EXPORT_CITE_DATACITE, "the publisher gives no date\">2026</date>");
	cites(asked, CATALOG_EXPORT_CITE_DATACITE, "restricted access");
	cites("{\"title\":{\"en\":\"Rain\"},\"accessRights\":\"public\"}",
	      CATALOG_EXPORT_CITE_DATACITE, "open access");
}

static void test_bibtex_keeps_titles_and_publishers_whole(void **state)
{
	static const char listing[] = "{\"title\":{\"en\":\"#Rain in Kenya\"},"
				      "\"publisher\":{\"name\":{\"en\":\"Food and Water\"}}}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "title = {{{}\\#Rain in Kenya}}");
	cites(listing, CATALOG_EXPORT_CITE_BIBTEX, "publisher = {{Food and Water}}");
}

static void test_a_doi_is_preferred_and_a_urn_is_no_url(void **state)
{
	static const char doi[] = "{\"title\":{\"en\":\"Rain\"},\"identifier\":[\"10.5072/a#{b\"],"
				  "\"landingPage\":\"https://example.org/rain\"}";
	static const char bare[] = "{\"title\":{\"en\":\"Rain\"}}";

	(void)state;
	cites(doi, CATALOG_EXPORT_CITE_BIBTEX,
	      "note = {\\texttt{https://doi.org/10.5072/a\\%23\\%7Bb}");
	cites(doi, CATALOG_EXPORT_CITE_RIS, "UR  - https://doi.org/10.5072/a%23%7Bb\r");
	cites(doi, CATALOG_EXPORT_CITE_CSL, "\"URL\": \"https://doi.org/10.5072/a%23%7Bb\"");
	cites(doi, CATALOG_EXPORT_CITE_TEXT, ". https://doi.org/10.5072/a%23%7Bb\n");
	cites(bare, CATALOG_EXPORT_CITE_BIBTEX, "!url =");
	cites(bare, CATALOG_EXPORT_CITE_RIS, "!UR  -");
	cites(bare, CATALOG_EXPORT_CITE_CSL, "!\"URL\"");
	cites(bare, CATALOG_EXPORT_CITE_DATACITE, "identifierType=\"URN\"");
}

static void test_datacite_has_orcid_and_ror_ids(void **state)
{
	static const char listing[] =
		"{\"title\":{\"en\":\"Rain\"},\"creator\":["
		"{\"name\":{\"und\":\"A\"},\"id\":\"0000-0000-0000-001X\"},"
		"{\"name\":{\"und\":\"B\"},\"url\":\"http://www.orcid.org/0000-0000-0000-0028\"},"
		"{\"name\":{\"und\":\"C\"},\"id\":\"https://mirror.org/0abcdef34\"},"
		"{\"name\":{\"und\":\"D\"},\"id\":\"0abcdef56\"}],"
		"\"publisher\":{\"name\":{\"und\":\"R&D\"},\"id\":\"https://ror.org/0abcdef12\"}}";
	static const char alone[] =
		"{\"title\":{\"en\":\"Rain\"},"
		"\"publisher\":{\"name\":{\"und\":\"R\"},\"id\":\"ror.org/0abcdef12\"}}";

	(void)state;
	cites(listing, CATALOG_EXPORT_CITE_DATACITE,
	      "A</creatorName>\n<nameIdentifier nameIdentifierScheme=\"ORCID\" "
	      "schemeURI=\"https://orcid.org/\">https://orcid.org/0000-0000-0000-001X<");
	cites(listing, CATALOG_EXPORT_CITE_DATACITE, ">https://orcid.org/0000-0000-0000-0028<");
	cites(listing, CATALOG_EXPORT_CITE_DATACITE,
	      "<publisher publisherIdentifier=\"https://ror.org/0abcdef12\" "
	      "publisherIdentifierScheme=\"ROR\" schemeURI=\"https://ror.org/\">R&amp;D<");
	cites(listing, CATALOG_EXPORT_CITE_DATACITE, "!0abcdef34");
	cites(listing, CATALOG_EXPORT_CITE_DATACITE, "!0abcdef56");
	cites(alone, CATALOG_EXPORT_CITE_DATACITE, ">https://ror.org/0abcdef12</nameIdentifier>");
}

TEST_MAIN("cite", cmocka_unit_test(test_datacite_has_orcid_and_ror_ids),
	  cmocka_unit_test(test_a_reference_names_its_version),
	  cmocka_unit_test(test_only_a_person_has_a_comma_in_ris),
	  cmocka_unit_test(test_bibtex_keeps_titles_and_publishers_whole),
	  cmocka_unit_test(test_a_doi_is_preferred_and_a_urn_is_no_url),
	  cmocka_unit_test(test_a_reference_has_the_year_of_the_data),
	  cmocka_unit_test(test_a_reference_names_the_member_once),
	  cmocka_unit_test(test_the_member_stands_for_a_publisher_without_a_name),
	  cmocka_unit_test(test_a_publisher_without_a_name_is_cited_by_its_site),
	  cmocka_unit_test(test_braces_do_not_end_a_field_of_bibtex),
	  cmocka_unit_test(test_a_page_of_references_has_an_address_and_no_urn),
	  cmocka_unit_test(test_a_list_of_references_names_no_receipt),
	  cmocka_unit_test(test_nothing_is_claimed_that_the_listing_does_not_say))
