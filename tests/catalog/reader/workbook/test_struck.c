/* No format publishes struck or hidden text.  STRUCK_SEED selects the seed. */
#include "tests/catalog/reader/workbook/book.h"

#include "catalog/base/count.h"

#define PRINT(...) assert_int_equal(catalog_buffer_print(__VA_ARGS__), 0)

static const struct catalog_reader_options options = {.leave_out = ~0U};

static void read_text(const char *text, struct reading *ret_reading)
{
	reading_with(text, strlen(text), options, ret_reading);
	assert_int_equal(ret_reading->result, 0);
}

static void read_sample(const char *name, struct reading *ret_reading)
{
	static uint8_t bytes[64 * 1024];
	char path[4096];
	FILE *file;
	size_t len;

	snprintf(path, sizeof path, "%s/tests/fuzz/corpus/%s", getenv("srcdir"), name);
	file = fopen(path, "re");
	assert_non_null(file);
	len = fread(bytes, 1, sizeof bytes, file);
	assert_int_equal(fclose(file), 0);
	reading_with(bytes, len, options, ret_reading);
}

/* Check the ids and that nothing has the word "Quince" or "Secret", and close the reading. */
static void expect(struct reading *reading, const char *ids, const char *input)
{
	struct catalog_buffer json = {};

	assert_int_equal(catalog_json_write(reading->listings, CATALOG_JSON_COMPACT, &json), 0);
	if (reading->result != 0 || strcmp(reading->ids, ids) != 0 ||
	    memmem(json.bytes, json.len, "Quince", 6) != NULL ||
	    memmem(json.bytes, json.len, "Secret", 6) != NULL)
		fail_msg("%s\ngives %.*s %s", input, (int)json.len, json.bytes,
			 reading->error.text);
	catalog_buffer_close(&json);
	reading_close(reading);
}

/* LibreOffice 7.4 saved one list in each format.  Row b is struck, and c is hidden or absent.  A
 * part of d's description and of e's title is struck, as are all runs of f's title and g's
 * description. */
static void test_files_of_libreoffice(void **state)
{
	static const char *const names[] = {
		"reader_workbook/struck.xlsx", "reader_workbook/struck.xls",
		"reader_workbook/struck.ods", "reader_workbook/struck.odt"};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < COUNT(names); i++) {
		read_sample(names[i], &reading);
		reading_has(&reading, 1, "description", "{\"und\":\"Hourly 😀 tides\"}");
		assert_non_null(strstr(reading.problems, "a title that is partly struck through"));
		assert_non_null(strstr(reading.notes, "2 rows in strikethrough text"));
		expect(&reading, "a d g ", names[i]);
	}
	read_sample("reader_workbook/struck.docx", &reading);
	assert_non_null(strstr(reading.error.text, "save it as .xlsx"));
	reading_close(&reading);
}

static void test_excel_2003(void **state)
{
	struct reading reading;

	(void)state;
	read_sample("reader_workbook/struck.xml", &reading);
	reading_has(&reading, 0, "description", "{\"und\":\"Daily calls\"}");
	expect(&reading, "Ports Wind ", "struck.xml");
}

static void test_opendocument(void **state)
{
	static const char format[] =
		"<document><styles><style name='old'><text-properties "
		"text-line-through-style='solid'/>"
		"</style><style name='red' parent-style-name='old'/><style name='new' "
		"parent-style-name="
		"'old'><text-properties text-line-through-style='none'/></style><style "
		"name='unseen'>"
		"<text-properties "
		"display='none'/></style></styles><body><%s>%s<table><table-column/>"
		"<table-column default-cell-style-name='old'/><table-row><table-cell><p>Title</p>"
		"</table-cell><table-cell "
		"style-name='new'><p>Description</p></table-cell></table-row>"
		"<table-row><table-cell "
		"style-name='new'><p>Ports</p></table-cell><table-cell><p>Quince"
		"</p></table-cell></table-row><table-row><table-cell style-name='red'><p>Quince "
		"1</p>"
		"</table-cell></table-row><table-row "
		"default-cell-style-name='old'><table-cell><p>Quince 2"
		"</p></table-cell></table-row><table-row><table-cell><p "
		"style-name='unseen'><span>Quince 3"
		"</span></p></table-cell></table-row></table></%s></body></document>";
	static const char *const cases[][2] = {
		{"spreadsheet",
		 "<tracked-changes><deletion><change-info/></deletion></tracked-changes>"},
		{"text", "<tracked-changes/>"},
		{"text", "<tracked-changes><changed-region/></tracked-changes>"},
		{"text", "<section display='none'/>"}};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_buffer text = {};
		struct reading reading;

		PRINT(&text, format, cases[i][0], cases[i][1], cases[i][0]);
		reading_with(text.bytes, text.len,
			     (struct catalog_reader_options){.format = CATALOG_READER_WORKBOOK,
							     .leave_out = ~0U},
			     &reading);
		if (i < 2)
			expect(&reading, "Ports ", cases[i][1]);
		else
			assert_non_null(strstr(reading.error.text, "save it as .xlsx"));
		reading_close(&reading);
		catalog_buffer_close(&text);
	}
}

static void test_word(void **state)
{
	static const struct {
		const char *before, *within;
		bool is_refused;
	} cases[] = {
		{"<p><r><rPr><strike/></rPr><t>Old</t></r></p>", "", false},
		{"", "<pPr><rPr><vanish/></rPr></pPr>", false},
		{"", "<r><rPr><strike val='false'/><rStyle val='plain'/></rPr></r>", false},
		{"", "<r><rPr><strike/></rPr><t>x</t></r>", true},
		{"", "<r><rPr><dstrike val='1'/></rPr><t>x</t></r>", true},
		{"", "<r><rPr><vanish/></rPr><t>x</t></r>", true},
		{"", "<pPr><pStyle val='child'/></pPr>", true},
		{"", "<ins><r><t>x</t></r></ins>", true},
		{"", "<del><r><delText>x</delText></r></del>", true},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct reading reading;
		struct book book;
		char text[500];

		snprintf(text, sizeof text,
			 "<document>%s<tbl><tr><tc><p><r><t>Dataset</t></r></p></tc></"
			 "tr><tr><tc><p>%s"
			 "<r><t>Ports</t></r></p></tc></tr></tbl></document>",
			 cases[i].before, cases[i].within);
		book_begin(&book);
		book_text(
			&book, "word/styles.xml",
			"<styles><style styleId='child'><basedOn val='old'/></style><style styleId="
			"'old'><rPr><strike/></rPr></style><style styleId='plain'><hidden/></style>"
			"</styles>");
		book_text(&book, "word/document.xml", text);
		book_end(&book);
		reading_with(book.bytes, book.len, options, &reading);
		book_close(&book);
		if (cases[i].is_refused)
			assert_non_null(strstr(reading.error.text, "save it as .xlsx"));
		else
			expect(&reading, "Ports ", text);
		reading_close(&reading);
	}
}

/* Each row of a page is marked in a random way, and the style sheet has a random order. */
static void test_random_pages(void **state)
{
	static const char *const rules[] = {
		".xl65\n\t{mso-style-parent:style0;\n\ttext-decoration:underline line-through;}",
		"/* p { */ .a, TABLE tr.old > td { color: red; TEXT-DECORATION-LINE : line-through "
		"}",
		"@import url(a.css); @media screen { .internal { display : none !important } }",
		"@media print { .wide { display: none } } @media (max-width: 9em) { td { display: "
		"none } }",
		".tab { display: none }",
		".tab.open { display: table-row }",
		"td { text-decoration: none } tr:empty, .other td { display: none }",
		"#drafts { visibility: collapse }"};
	static const struct {
		const char *row, *cell, *before, *after;
		bool is_public;
	} ways[] = {{"", "", "", "", true},
		    {"class=wide", "", "<b>", "</b>", true},
		    {"class='open tab'", "class=old", "", "", true},
		    {"", "", "<span hidden>Quince</span>", "<!-- Quince -->", true},
		    {"class=tab style='display:table-row'", "class=xl6", "", "", true},
		    {"", "", "<s>", "</s>&nbsp;", false},
		    {"", "", "<DEL><b>", "</b></DEL>", false},
		    {"", "", "<font><strike>", "", false},
		    {"", "class=xl65", "", "", false},
		    {"class='x old'", "", "", "", false},
		    {"style='text-decoration: line-through'", "", "", "", false},
		    {"", "", "<span class=a>", "</span>", false},
		    {"class=internal style='display:block'", "", "", "", false},
		    {"class=tab", "", "", "", false},
		    {"id=drafts", "", "", "", false},
		    {"hidden", "", "", "", false},
		    {"", "style='display:none'", "", "", false}};
	const char *given = getenv("STRUCK_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;

	(void)state;
	print_message("seed %u\n", seed);
	for (int run = 0; run < 60; run++) {
		struct catalog_buffer page = {}, ids = {};
		struct reading reading;

		PRINT(&page, "<html><head><style><!--\n");
		for (size_t i = 0, first = (size_t)rand_r(&seed); i < COUNT(rules); i++)
			PRINT(&page, "%s\n", rules[(first + i) % COUNT(rules)]);
		PRINT(&page, "--></style></head><table><col span=2><col style='display:none'>"
			     "<tr><th>ID<th>Title<th>Description<th hidden>Keywords<th>Licence");
		for (int i = 0; i < 8; i++) {
			const size_t way = (size_t)rand_r(&seed) % COUNT(ways);

			PRINT(&page,
			      "<tr %s><td>r%d</td><td %s>%s%s %d%s</td><td>Quince</td>"
			      "<td hidden>Quince</td><td>CC0</td></tr>\n",
			      ways[way].row, i, ways[way].cell, ways[way].before,
			      ways[way].is_public ? "Ports" : "Quince", i, ways[way].after);
			if (ways[way].is_public)
				PRINT(&ids, "r%d ", i);
		}
		PRINT(&page, "</table></html>%c", '\0');
		PRINT(&ids, "%c", '\0');
		read_text((const char *)page.bytes, &reading);
		expect(&reading, (const char *)ids.bytes, (const char *)page.bytes);
		catalog_buffer_close(&page);
		catalog_buffer_close(&ids);
	}
}

static void test_parts_of_a_cell_in_a_page(void **state)
{
	struct reading reading;

	(void)state;
	read_text("<html><meta name=ProgId content=Excel.Sheet><table><tr><td>ID<td>Title<td>Link"
		  "<tr><td>a<td>Port ca<span style='display:none'>lls</span><td><a href='https://"
		  "example.org/Quince'><s>old</s></a> <a "
		  "href='https://example.org/new'>new</a></table>",
		  &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Port calls\"}");
	reading_has(&reading, 0, "landingPage", "\"https://example.org/new\"");
	expect(&reading, "a ", "the page of Excel");
}

static void test_markdown(void **state)
{
	struct reading reading;

	(void)state;
	read_sample("reader_csv/struck.md", &reading);
	reading_has(&reading, 0, "description", "{\"und\":\"Daily, ~5 to ~~6 ships\"}");
	reading_has(&reading, 1, "description", "{\"und\":\"Hourly tides\"}");
	expect(&reading, "a d h ", "struck.md");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_files_of_libreoffice),
		cmocka_unit_test(test_excel_2003),
		cmocka_unit_test(test_opendocument),
		cmocka_unit_test(test_word),
		cmocka_unit_test(test_random_pages),
		cmocka_unit_test(test_parts_of_a_cell_in_a_page),
		cmocka_unit_test(test_markdown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
