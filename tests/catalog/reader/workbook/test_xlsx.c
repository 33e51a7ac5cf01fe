#include "catalog/reader/workbook/sheet.h"
#include "tests/catalog/reader/workbook/book.h"

#define ONE_SHEET "<sheet name='Data' r:id='s1'/>"
#define TEXT(place, text)                                                                          \
	"<c r='" place "' t='inlineStr'><is><t xml:space='preserve'>" text "</t></is></c>"

/* A cell of a table in Word. */
#define WORD(properties, text)                                                                     \
	"<w:tc><w:tcPr>" properties "</w:tcPr><w:p><w:r><w:t>" text "</w:t></w:r></w:p></w:tc>"

static void test_cells_of_all_types_are_read(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_text(&book, "xl/sharedStrings.xml",
		  "<sst><si><t>title</t></si><si><r><rPr/><t>Rain </t></r><r><t>&amp; "
		  "snow</t></r><rPh><t>ignored</t></rPh></si><si><t>a_x000A_b_x005F_x</t></si></"
		  "sst>");
	book_sheet(&book, 1,
		   "<row r='3'><c r='A3' t='s'><v>0</v></c>" TEXT("B3", "identifier") TEXT(
			   "C3", "open") TEXT("D3", "level") TEXT("E3", "note")
			   TEXT("G3",
				"issued") "</row><row r='4'><c r='A4' t='s'><v>1</v></c><c "
					  "r='B4'><v>17</v></c>"
					  "<c r='C4' t='b'><v>1</v></c><c "
					  "r='D4'><f>1/3</f><v>0.33333333333333331</v></c>"
					  "<c r='E4' t='str'><f>A1</f><v>x</v></c><c r='G4' "
					  "t='d'><v>2020-05-01T00:00:00</v></c></row>"
					  "<row><c t='s'><v>2</v></c><c><v>1234567890123</v></c><c "
					  "t='e'><v>#REF!</v></c>"
					  "<c><f>SUM(A1)</f></c></row>");
	book_read(&book, &reading);
	assert_string_equal(reading.ids, "17 1234567890123 ");
	reading_has(&reading, 0, "title", "{\"und\":\"Rain & snow\"}");
	reading_has(&reading, 0, "issued", "\"2020-05-01\"");
	reading_has(&reading, 0, "extra",
		    "{\"level\":\"0.333333333333333\",\"note\":\"x\",\"open\":\"true\"}");
	reading_has(&reading, 1, "title", "{\"und\":\"a b_x\"}");
	reading_has(&reading, 1, "extra", NULL);
	assert_non_null(strstr(reading.notes, "cells Data: 1 cell with an error"));
	assert_non_null(strstr(reading.notes, "cells Data: 1 formula without a saved result"));
	reading_close(&reading);
}

static void read_dates(const char *properties, struct reading *ret_reading)
{
	struct book book;

	book_begin_xlsx(&book, properties, ONE_SHEET);
	book_text(&book, "xl/styles.xml",
		  "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='dd/mm/yyyy'/>"
		  "<numFmt numFmtId='165' formatCode='yyyy'/>"
		  "<numFmt numFmtId='166' formatCode='00000'/></numFmts>"
		  "<cellStyleXfs><xf numFmtId='9'/></cellStyleXfs>"
		  "<cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='164'/>"
		  "<xf numFmtId='165'/><xf numFmtId='22'/><xf "
		  "numFmtId='166'/></cellXfs></styleSheet>");
	book_sheet(
		&book, 1,
		"<row>" TEXT("A1", "title") TEXT("B1", "identifier")
			TEXT("C1", "issued") "</row><row>" TEXT(
				"A2",
				"a") "<c s='5'><v>42</v></c><c s='1'><v>43832</v></c></row>"
				     "<row>" TEXT(
					     "A3",
					     "b") "<c><v>2</v></c><c s='2'><v>43832</v></c></row>"
						  "<row>" TEXT(
							  "A4",
							  "c") "<c><v>3</v></c><c "
							       "s='3'><v>43832</v></c></row>"
							       "<row>" TEXT(
								       "A5",
								       "d") "<c><v>4</v></c><c "
									    "s='4'><v>43832.75</"
									    "v></c></row>");
	book_read(&book, ret_reading);
}

static void test_numbers_are_dates_by_their_formats(void **state)
{
	struct reading reading;

	(void)state;
	read_dates("", &reading);
	assert_string_equal(reading.ids, "00042 2 3 4 ");
	assert_int_equal(reading.repairs, 0);
	reading_has(&reading, 0, "issued", "\"2020-01-02\"");
	reading_has(&reading, 1, "issued", "\"2020-01-02\"");
	reading_has(&reading, 2, "issued", "\"2020\"");
	reading_has(&reading, 3, "issued", "\"2020-01-02T18:00:00\"");
	reading_close(&reading);
	read_dates("date1904='1'", &reading);
	reading_has(&reading, 0, "issued", "\"2024-01-03\"");
	reading_close(&reading);
}

static void test_merged_cells_count_for_all_their_rows(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	/* clang-format off */
	book_sheet(&book, 1,
		"<row r='1'>" TEXT("A1", "publisher") TEXT("B1", "title") TEXT("C1", "files") "</row>"
		"<row r='2'>" TEXT("C2", "download url") "</row>"
		"<row r='3'>" TEXT("A3", "Office") TEXT("B3", "Rain") TEXT("C3", "http://x.org/1") "</row>"
		"<row r='4'>" TEXT("C4", "http://x.org/2") "</row>"
		"<row r='5'>" TEXT("A5", "hidden") TEXT("B5", "Snow") TEXT("C5", "http://x.org/3") "</row>"
		"<row r='6'>" TEXT("B6", "Wind") "</row></sheetData><mergeCells>"
		"<mergeCell ref='A3:A5'/><mergeCell ref='B3:B4'/><mergeCell ref='A1:A2'/>"
		"<mergeCell ref='B1:B2'/></mergeCells>");
	/* clang-format on */
	book_read(&book, &reading);
	assert_int_equal(reading.accepted, 3);
	reading_has(&reading, 0, "title", "{\"und\":\"Rain\"}");
	reading_has(&reading, 0, "distribution",
		    "[{\"downloadURL\":\"http://x.org/1\"},{\"downloadURL\":\"http://x.org/2\"}]");
	reading_has(&reading, 1, "title", "{\"und\":\"Snow\"}");
	reading_has(&reading, 1, "publisher", "{\"name\":{\"und\":\"Office\"}}");
	reading_has(&reading, 2, "publisher", NULL);
	reading_close(&reading);
}

static void test_notes_stand_below_a_row_that_is_not_there(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	/* clang-format off */
	book_sheet(&book, 1,
		"<row r='1'>" TEXT("A1", "title") TEXT("B1", "description") TEXT("C1", "theme") "</row>"
		"<row r='2'>" TEXT("A2", "Rain") TEXT("B2", "Daily") TEXT("C2", "Weather") "</row>"
		"<row r='4'>" TEXT("A4", "Last checked by Ann") "</row></sheetData>");
	/* clang-format on */
	book_read(&book, &reading);
	assert_string_equal(reading.ids, "Rain ");
	assert_non_null(strstr(reading.notes, "for example line 4: \"Last checked by Ann\""));
	reading_close(&reading);
}

static void test_links_of_cells_are_found(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_text(&book, "xl/worksheets/_rels/1.xml.rels",
		  "<Relationships><Relationship Id='r1' Type='urn:x/hyperlink' "
		  "Target='https://x.org/rain?a=1&amp;b=2' TargetMode='External'/>"
		  "<Relationship Id='r2' Type='urn:x/hyperlink' Target='https://x.org/1.csv' "
		  "TargetMode='External'/></Relationships>");
	book_sheet(
		&book, 1,
		"<row>" TEXT("A1", "title") TEXT("B1", "download url") TEXT(
			"C1", "identifier") "</row><row>" TEXT("A2", "Rain") TEXT("B2", "Download")
			TEXT("C2", "1") "</row><row>" TEXT(
				"A3",
				"Snow") "<c "
					"t='str'><f>HYPERLINK(\"https://x.org/2.csv\",\"here\")</"
					"f><v>here</v></c>" TEXT("C3",
								 "2") "</row></"
								      "sheetData><hyperlinks><"
								      "hyperlink ref='A2' "
								      "r:id='r1'/>"
								      "<hyperlink ref='B2' "
								      "r:id='r2'/></hyperlinks>");
	book_read(&book, &reading);
	assert_string_equal(reading.ids, "1 2 ");
	reading_has(&reading, 0, "landingPage", "\"https://x.org/rain?a=1&b=2\"");
	reading_has(&reading, 0, "distribution", "[{\"downloadURL\":\"https://x.org/1.csv\"}]");
	reading_has(&reading, 1, "landingPage", NULL);
	reading_has(&reading, 1, "distribution", "[{\"downloadURL\":\"https://x.org/2.csv\"}]");
	reading_close(&reading);
}

/* --- sheets ------------------------------------------------------------------------------ */

static void read_three(const char *sheet, struct reading *ret_reading)
{
	struct book book;

	book_begin_xlsx(&book, "",
			"<sheet name='Read me' r:id='s1'/><sheet name='Rain' r:id='s2'/>"
			"<sheet name='Snow &amp; ice' r:id='s3'/>");
	book_sheet(&book, 1, "<row>" TEXT("A1", "This is our inventory") "</row>");
	book_sheet(&book, 2, "<row>" TEXT("A1", "title") "</row><row>" TEXT("A2", "a") "</row>");
	book_sheet(&book, 3,
		   "<row>" TEXT("A1", "title") TEXT("B1", "publisher")
			   TEXT("C1", "issued") "</row><row>" TEXT("A2", "b") "</row><row>" TEXT(
				   "B3", "no title") TEXT("C3", "2020-01-01") "</row>");
	book_read_with(&book, (struct catalog_reader_options){.sheet = sheet}, ret_reading);
}

static void test_the_first_sheet_with_a_title_is_read(void **state)
{
	struct reading reading;

	(void)state;
	read_three(NULL, &reading);
	assert_string_equal(reading.ids, "a ");
	assert_string_equal(reading.notes,
			    "sheet Read me: sheet skipped because it has no title column\nsheet "
			    "Snow & ice: sheet skipped; use --sheet NAME to read it, or --sheet "
			    "all to read every sheet that has a title column\n");
	reading_close(&reading);
}

static void test_a_sheet_that_explains_the_header_is_no_form(void **state)
{
	static const char fields[] = "<row>" TEXT("A1", "Title")
		TEXT("B1", "What it is called") "</row><row>" TEXT("A2", "Description")
			TEXT("B2", "What it holds") "</row><row>" TEXT("A3", "Licence")
				TEXT("B3", "Best CC BY 4.0") "</row>";
	struct reading reading;
	struct book book;

	(void)state;
	for (int sheets = 1; sheets <= 2; sheets++) {
		book_begin_xlsx(&book, "",
				sheets == 1 ? "<sheet name='Fields' r:id='s1'/>"
					    : "<sheet name='Fields' r:id='s1'/>"
					      "<sheet name='Data' r:id='s2'/>");
		book_sheet(&book, 1, fields);
		book_sheet(&book, 2,
			   "<row>" TEXT("A1", "title") "</row><row>" TEXT("A2", "a") "</row>");
		book_read(&book, &reading);
		assert_string_equal(reading.ids, sheets == 1 ? "What-it-is-called " : "a ");
		reading_close(&reading);
	}
}

static void test_a_sheet_is_read_by_its_name(void **state)
{
	struct reading reading;

	(void)state;
	read_three("Snow & ice", &reading);
	assert_string_equal(reading.ids, "b ");
	assert_int_equal(reading.rejected, 1);
	assert_non_null(strstr(reading.problems, "record 2 (Snow & ice, row 3): "));
	reading_close(&reading);
	read_three("all", &reading);
	assert_string_equal(reading.ids, "a b ");
	reading_close(&reading);
	read_three("Hail", &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_string_equal(reading.error.text, "sheet \"Hail\" not found; available sheets: "
						"\"Read me\", \"Rain\", \"Snow & ice\"");
	reading_close(&reading);
}

/* --- what is hidden ---------------------------------------------------------------------- */

struct left_out {
	char shown[100], hidden[100]; /* ids */
	struct catalog_value *first;  /* listing */
};

static int take(void *arg, const struct catalog_reader_record *record)
{
	struct left_out *left_out = arg;
	char *ids = record->listing != NULL ? left_out->shown : left_out->hidden;

	assert_true(record->listing != NULL ||
		    (record->hidden == CATALOG_READER_ROW_HIDDEN && record->is_doubtful));
	snprintf(ids + strlen(ids), 100 - strlen(ids), "%s ", record->id);
	if (record->listing != NULL && left_out->first == NULL)
		left_out->first = catalog_value_clone(record->listing);
	return 0;
}

static void read_hidden(unsigned leave_out, struct left_out *ret_left_out, struct reading *notes)
{
	const struct catalog_reader_options options = {
		.leave_out = leave_out, .noted = reading_noted, .noted_arg = notes};
	struct book book;

	*ret_left_out = (struct left_out){0};
	*notes = (struct reading){0};
	book_begin_xlsx(&book, "", "<sheet name='Data' r:id='s1'/>");
	book_text(&book, "xl/worksheets/1.xml",
		  "<worksheet><cols><col min='1' max='1' hidden='1'/><col min='3' max='4' "
		  "hidden='true'/></cols><sheetData>"
		  "<row hidden='1'><c t='str'><v>id</v></c><c t='str'><v>title</v></c>"
		  "<c t='str'><v>Notes</v></c><c t='str'><v>Contact e-mail</v></c></row>"
		  "<row><c t='str'><v>a</v></c><c t='str'><v>Rain</v></c>"
		  "<c t='str'><v>ask Jo</v></c><c t='str'><v>jo@a.example</v></c></row>"
		  "<row hidden='1'><c t='str'><v>b</v></c><c t='str'><v>Snow</v></c></row>"
		  "<row hidden='0'><c t='str'><v>c</v></c><c t='str'><v>Hail</v></c></row>"
		  "</sheetData></worksheet>");
	book_end(&book);
	assert_int_equal(catalog_reader_read_bytes(
				 (struct catalog_span){(const uint8_t *)book.bytes, book.len},
				 &options, take, ret_left_out, &notes->error),
			 0);
	book_close(&book);
}

static void test_notes_beside_the_table_are_left_out(void **state)
{
	struct reading reading;
	struct book book;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_sheet(&book, 1,
		   "<row>" TEXT("A1", "title") TEXT("B1", "publisher") "</row><row>" TEXT(
			   "A2", "Wells") TEXT("B2", "Water")
			   TEXT("C2", "ask Ann") "</row><row>" TEXT("A3", "Pumps")
				   TEXT("B3", "Water") TEXT("D3", "do not publish") "</row>");
	book_read_with(&book,
		       (struct catalog_reader_options){.leave_out = 1u << CATALOG_READER_PRIVATE},
		       &reading);
	assert_int_equal(catalog_value_count(reading.listings), 1);
	reading_has(&reading, 0, "extra", NULL);
	assert_non_null(strstr(reading.notes, "2 rows with an ignored note beside the table"));
	reading_close(&reading);
}

static void test_hidden_rows_and_columns_stay_in_the_house(void **state)
{
	struct left_out left_out;
	struct reading notes;

	(void)state;
	read_hidden(~0u, &left_out, &notes);
	assert_string_equal(left_out.shown, "a c "); /* by the hidden identifier */
	assert_string_equal(left_out.hidden, "b ");
	assert_null(catalog_value_get(left_out.first, "description"));
	assert_null(catalog_value_get(left_out.first, "contact"));
	assert_non_null(strstr(notes.notes, "column Notes: hidden column skipped"));
	assert_non_null(strstr(notes.notes, "1 hidden row skipped"));
	catalog_value_free(left_out.first);

	read_hidden(~(1u << CATALOG_READER_ROW_HIDDEN), &left_out, &notes);
	assert_string_equal(left_out.shown, "a b c ");
	assert_non_null(catalog_value_get(left_out.first, "description"));
	assert_non_null(catalog_value_get(left_out.first, "contact"));
	assert_null(strstr(notes.notes, "hidden"));
	catalog_value_free(left_out.first);
}

static void test_rows_that_are_struck_out_are_left_out(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_text(&book, "xl/styles.xml",
		  "<styleSheet><fonts><font/><font><strike/></font><font><strike val='0'/></font>"
		  "</fonts><cellXfs><xf fontId='0'/><xf fontId='1'/><xf fontId='2'/></cellXfs>"
		  "<dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>");
	book_sheet(&book, 1,
		   "<row>" TEXT("A1", "title")
			   TEXT("B1", "owner") "</row>"
					       "<row><c s='2' t='str'><v>a</v></c><c s='1' "
					       "t='str'><v>W</v></c></row>"
					       "<row><c s='1' t='str'><v>b</v></c><c s='1' "
					       "t='str'><v>W</v></c></row>");
	book_read_with(&book, (struct catalog_reader_options){.leave_out = ~0u}, &reading);
	assert_string_equal(reading.ids, "a ");
	reading_has(&reading, 0, "publisher", NULL);
	assert_non_null(strstr(reading.notes, "1 row in strikethrough text not published"));
	reading_close(&reading);
}

static void read_sheets(const char *sheets, struct reading *ret_reading)
{
	struct book book;

	book_begin_xlsx(&book, "", sheets);
	book_sheet(&book, 1, "<row>" TEXT("A1", "title") "</row><row>" TEXT("A2", "a") "</row>");
	book_sheet(&book, 2, "<row>" TEXT("A1", "title") "</row><row>" TEXT("A2", "b") "</row>");
	book_read_with(&book, (struct catalog_reader_options){.leave_out = ~0u}, ret_reading);
}

static void test_a_sheet_may_be_called_not_for_the_public(void **state)
{
	struct reading reading;

	(void)state;
	read_sheets("<sheet name='Not for publication' r:id='s1'/><sheet name='Open' r:id='s2'/>",
		    &reading);
	assert_string_equal(reading.ids, "b ");
	assert_non_null(
		strstr(reading.notes,
		       "sheet Not for publication: sheet skipped because its name suggests"));
	reading_close(&reading);
	read_sheets("<sheet name='Internal' r:id='s1'/>", &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_non_null(strstr(reading.error.text, "to publish it, use --sheet Internal"));
	reading_close(&reading);
}

/* --- what is refused --------------------------------------------------------------------- */

static void refuses(const void *bytes, size_t len, const char *what)
{
	struct reading reading;

	reading_of_bytes(bytes, len, CATALOG_READER_AUTO, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	if (strstr(reading.error.text, what) == NULL)
		fail_msg("\"%s\" does not say \"%s\"", reading.error.text, what);
	reading_close(&reading);
}

static void test_other_workbooks_are_named(void **state)
{
	static const struct {
		const char *part, *says;
	} books[] = {
		{"ppt/presentation.xml", "presentation"},
		{"xl/workbook.bin", ".xlsb"},
		{"Index/Document.iwa", "Numbers"},
		{"encrypted-package", "password"},
	};
	uint8_t old[2048] = {0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1};
	struct book book;

	(void)state;
	for (size_t i = 0; i < sizeof books / sizeof *books; i++) {
		book_begin(&book);
		book_text(&book, "[Content_Types].xml", "<Types/>");
		book_text(&book, books[i].part, "x");
		book_end(&book);
		refuses(book.bytes, book.len, books[i].says);
		book_close(&book);
	}
	old[30] = 9; /* sectors of 512 bytes; the directory is in the second */
	old[48] = 1;
	for (size_t i = 0; i < 8; i++)
		old[1024 + 128 + 2 * i] = (uint8_t)"Workbook"[i];
	refuses(old, sizeof old, ".xls)");
	for (size_t i = 0; i < 16; i++)
		old[1024 + 128 + 2 * i] = (uint8_t)"EncryptedPackage"[i];
	refuses(old, sizeof old, "password");
}

static void test_tables_of_a_text_document_are_read(void **state)
{
	struct book book;
	struct reading reading;

	(void)state;
	book_begin(&book);
	book_text(&book, "[Content_Types].xml", "<Types/>");
	book_text(&book, "word/_rels/document.xml.rels",
		  "<Relationships><Relationship Id='r1' Type='t/hyperlink' TargetMode='External' "
		  "Target='https://s.example/peat'/></Relationships>");
	/* clang-format off */
	book_text(&book, "word/document.xml",
		"<w:document xmlns:w='urn:w' xmlns:r='urn:r'><w:body><w:p><w:r><w:t>Our data</w:t></w:r></w:p>"
		"<w:tbl><w:tr>" WORD("", "Theme") WORD("", "Dataset") WORD("", "Link") "</w:tr>"
		"<w:tr>" WORD("<w:vMerge w:val='restart'/>", "Soil") WORD("", "Peat</w:t></w:r>"
		"<w:r><w:t> cores")
		"<w:tc><w:p><w:hyperlink r:id='r1'><w:r><w:t>here</w:t></w:r></w:hyperlink></w:p></w:tc></w:tr>"
		"<w:tr>" WORD("<w:vMerge/>", "") WORD("", "Worms") WORD("", "") "</w:tr>"
		"</w:tbl></w:body></w:document>");
	/* clang-format on */
	book_end(&book);
	reading_of_bytes(book.bytes, book.len, CATALOG_READER_AUTO, &reading);
	book_close(&book);
	assert_int_equal(reading.result, 0);
	assert_string_equal(reading.ids, "https://s.example/peat Worms ");
	reading_has(&reading, 0, "title", "{\"und\":\"Peat cores\"}");
	reading_has(&reading, 1, "theme", "[\"Soil\"]");
	reading_close(&reading);
}

static void test_a_decompression_bomb_is_refused(void **state)
{
	const size_t len = (size_t)CATALOG_READER_RECORD_BYTES_MAX;
	char *spaces = malloc(len);
	struct archive_entry *entry = archive_entry_new();
	struct book book;

	(void)state;
	assert_non_null(spaces);
	memset(spaces, ' ', len);
	book_begin_xlsx(&book, "", ONE_SHEET);
	archive_entry_set_pathname(entry, "xl/worksheets/1.xml");
	archive_entry_set_filetype(entry, AE_IFREG);
	archive_entry_set_size(entry, (la_int64_t)(10 * len));
	assert_int_equal(archive_write_header(book.archive, entry), ARCHIVE_OK);
	memcpy(spaces, "<worksheet>", 11); /* NOLINT: bytes, and no text */
	for (size_t i = 0; i < 10; i++) {
		assert_int_equal(archive_write_data(book.archive, spaces, len), len);
		memset(spaces, ' ', 11);
	}
	archive_entry_free(entry);
	book_end(&book);
	refuses(book.bytes, book.len, "200 times its size");
	book_close(&book);
	free(spaces);
}

static void test_the_limit_on_merged_cells_is_named(void **state)
{
	struct catalog_reader_sheet *sheet;

	(void)state;
	assert_int_equal(catalog_reader_sheet_new(NULL, 1000, &sheet), 0);
	for (size_t i = 0; i < CATALOG_READER_SHEET_MERGED_MAX; i++)
		assert_int_equal(catalog_reader_sheet_merge(sheet, 0, 2 * i + 1, 2 * i + 2), 0);
	assert_int_equal(catalog_reader_sheet_merge(sheet, 1, 1, 2), -E2BIG);
	assert_non_null(strstr(catalog_reader_sheet_limit(sheet), "1,048,576 merged cells"));
	catalog_reader_sheet_free(sheet);
}

static void test_a_damaged_workbook_is_refused(void **state)
{
	struct book book;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_sheet(&book, 1, "<row>" TEXT("A1", "title") "</row><row>" TEXT("A2", "a") "</row>");
	book_end(&book);
	refuses(book.bytes, book.len - 100, "damaged");
	book_close(&book);
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_text(&book, "xl/worksheets/1.xml", "<!DOCTYPE a [<!ENTITY b 'c'>]><worksheet/>");
	book_end(&book);
	refuses(book.bytes, book.len, "DOCTYPE declaration");
	book_close(&book);
}

/* --- any table --------------------------------------------------------------------------- */

/* What is written is what is read, whatever the letters and gaps. */
static void test_any_table_comes_back(void **state)
{
	unsigned seed = 20261221;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 60; round++) {
		char rows[8000] = "<row>" TEXT("A1", "identifier") TEXT("B1", "title") "</row>";
		char ids[2000] = "";
		struct book book;
		struct reading reading;

		for (unsigned row = 2, i = 0; i < 12; i++) {
			size_t len = strlen(rows), ids_len = strlen(ids);
			unsigned id;

			seed = seed * 1103515245u + 12345u;
			row += 1 + (seed >> 16) % 5;
			id = row * 1000 + (seed >> 20) % 1000;
			snprintf(rows + len, sizeof rows - len,
				 "<row r='%u'><c r='A%u'><v>%u</v></c><c r='%sB%u' t='str'><v>t%u "
				 "&lt;"
				 "&#x%x;</v></c></row>",
				 row, row, id, (seed >> 18) % 2 == 0 ? "$" : "", row, id,
				 0xa1 + (seed >> 16) % 0x5000);
			snprintf(ids + ids_len, sizeof ids - ids_len, "%u ", id);
		}
		book_begin_xlsx(&book, "", ONE_SHEET);
		book_sheet(&book, 1, rows);
		book_read(&book, &reading);
		assert_string_equal(reading.problems, "");
		assert_string_equal(reading.ids, ids);
		reading_close(&reading);
	}
}

/* Read one dataset with a number in the format `id` below `heading`.  The id 164 has this code. */
static void read_number(const char *heading, unsigned charset, unsigned id, const char *code,
			struct reading *ret_reading)
{
	struct book book;
	char text[1000];

	book_begin_xlsx(&book, "", ONE_SHEET);
	snprintf(text, sizeof text,
		 "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts><fonts>"
		 "<font><charset val='%u'/></font><font><charset val='129'/></font></fonts>"
		 "<cellXfs><xf numFmtId='%u'/></cellXfs></styleSheet>",
		 code, charset, id);
	book_text(&book, "xl/styles.xml", text);
	snprintf(text, sizeof text,
		 "<row>" TEXT("A1", "title")
			 TEXT("B1", "%s") "</row>"
					  "<row>" TEXT("A2", "Rain") "<c><v>45000</v></c></row>",
		 heading);
	book_sheet(&book, 1, text);
	snprintf(text, sizeof text, "%s=%s", heading, id == 164 ? "fee" : "version");
	book_read_with(
		&book,
		(struct catalog_reader_options){.maps = (const char *[]){text}, .map_count = 1},
		ret_reading);
}

static void test_the_first_font_decides_a_built_in_format(void **state)
{
	struct reading reading;

	(void)state;
	read_number("V", 134, 57, "", &reading);
	reading_has(&reading, 0, "version", "\"2023-03\"");
	reading_close(&reading);
	read_number("V", 128, 57, "", &reading);
	reading_has(&reading, 0, "version", "\"2023-03-15\"");
	reading_close(&reading);
}

static void test_a_price_is_published_as_shown(void **state)
{
	static const char *const cases[][3] = {
		{"Price", "\"¥\"General", "{\"accessFee\":\"¥45000\"}"},
		{"Price", "\"On request\"", "{\"accessFee\":\"On request\"}"},
		{"价格（万元）", "0\\.0,", "{\"accessFee\":\"4.5 万元\"}"},
		{"价格（万元）", "0\\.0,\"万元\"", "{\"accessFee\":\"4.5万元\"}"},
		{"价格（万元）", "0\\.0,\"万\"", "{\"accessFee\":\"价格（万元）: 4.5万\"}"},
	};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		read_number(cases[i][0], 0, 164, cases[i][1], &reading);
		reading_has(&reading, 0, "extra", cases[i][2]);
		reading_close(&reading);
	}
}

/* A heading, a format, a stored value ("'" starts a text), and the text that the sheet shows. */
static const char *const shown_cases[][4] = {
	{"fee", ";;;", "'floor price 4321", ""},
	{"fee", "0;0;0;\"Ask us\"", "'4322", "Ask us"},
	{"fee", "\"$\"@", "'500", "$500"},
	{"fee", "\"$\"0;;", "0", ""},
	{"fee", "0;0;\"-\"", "0", "-"},
	{"fee", "0%\" of revenue\"", "0.15", "15% of revenue"},
	{"fee", "0;0;\"£\"* \"-\"??", "0", "£-"},
	{"description", ";;;", "'Secret", ""},
	{"size", "0\" GB\"", "15", "15 GB"},
	{"size", "0\" rows\"", "300", "300 rows"},
	{"size (KB)", "0,", "45000", "45"},
	{"temporal", "\"since \"0", "2020", "since 2020"},
	{"temporal", "0\"年至今\"", "2020", "2020年至今"},
	{"frequency", "0\"个月\"", "3", "3个月"},
	/* These keep more than the sheet shows. */
	{"depth", "0.0", "3.14159", "3.14159"},
	{"depth", "0;0;\"-\"", "0", "0"},
	{"depth", "0;0;\"-\"??", "0", "0"},
	{"identifier", "\"DS-\"0000", "7", "0007"},
	{"identifier", "\"DS-\"@", "'7", "7"},
};

static void read_formatted(const char *const given[3], struct reading *ret_reading)
{
	char text[1000];
	bool is_text = given[2][0] == '\'';
	struct book book;

	book_begin_xlsx(&book, "", ONE_SHEET);
	snprintf(text, sizeof text,
		 "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts>"
		 "<cellXfs><xf numFmtId='0'/><xf numFmtId='164'/></cellXfs></styleSheet>",
		 given[1]);
	book_text(&book, "xl/styles.xml", text);
	/* clang-format off */
	snprintf(text, sizeof text,
		 "<row>" TEXT("A1", "title") TEXT("B1", "keywords") TEXT("C1", "%s") "</row>"
		 "<row>" TEXT("A2", "Rain") TEXT("B2", "water") "<c s='1' t='%s'><v>%s</v></c></row>",
		 given[0], is_text ? "str" : "n", given[2] + is_text);
	/* clang-format on */
	book_sheet(&book, 1, text);
	book_read_with(&book,
		       (struct catalog_reader_options){.maps = (const char *[]){"fee=fee"},
						       .map_count = strcmp(given[0], "fee") == 0,
						       .leave_out = 1u << CATALOG_READER_PRIVATE},
		       ret_reading);
}

static void test_a_formatted_cell_is_read_as_its_shown_text(void **state)
{
	struct reading formatted, plain;
	char text[100];

	(void)state;
	for (size_t i = 0; i < sizeof shown_cases / sizeof *shown_cases; i++) {
		snprintf(text, sizeof text, "'%s", shown_cases[i][3]);
		read_formatted(shown_cases[i], &formatted);
		read_formatted((const char *[]){shown_cases[i][0], "General", text}, &plain);
		assert_string_equal(formatted.ids, plain.ids);
		if (formatted.accepted != 1 ||
		    !catalog_value_equal(formatted.listings, plain.listings))
			fail_msg("%s with %s", shown_cases[i][2], shown_cases[i][1]);
		reading_close(&formatted);
		reading_close(&plain);
	}
}

static void test_a_concealed_cell_still_withholds_its_row(void **state)
{
	static const char *const values[] = {"'no", "'yes", "1"};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
		read_formatted((const char *[]){"Confidential", ";;;", values[i]}, &reading);
		assert_int_equal(catalog_value_count(reading.listings), i == 0);
		reading_close(&reading);
	}
}

#define OWN_ROW(row, column, text) "<row r='" row "'>" TEXT(column row, text) "</row>"

static void test_a_row_is_never_split(void **state)
{
	static const char *const unordered[] = {
		OWN_ROW("1", "A", "id") OWN_ROW("2", "A", "7") OWN_ROW("1", "B", "title"),
		OWN_ROW("1", "A", "title") OWN_ROW("1", "A", "Rain"),
		"<row>" TEXT("A1", "id") TEXT("A2", "7") TEXT("B1", "title") "</row>"};
	struct reading reading;
	struct book book;

	(void)state;
	book_begin_xlsx(&book, "", ONE_SHEET);
	book_sheet(&book, 1,
		   OWN_ROW("1", "A", "id") OWN_ROW("1", "B", "title") OWN_ROW("2", "A", "7")
			   OWN_ROW("2", "B", "Rain"));
	book_read(&book, &reading);
	assert_string_equal(reading.ids, "7 ");
	reading_has(&reading, 0, "title", "{\"und\":\"Rain\"}");
	reading_close(&reading);
	for (size_t i = 0; i < sizeof unordered / sizeof *unordered; i++) {
		book_begin_xlsx(&book, "", ONE_SHEET);
		book_sheet(&book, 1, unordered[i]);
		book_read_with(&book, (struct catalog_reader_options){0}, &reading);
		assert_int_equal(reading.result, -EBADMSG);
		assert_non_null(strstr(reading.error.text, "save it again"));
		reading_close(&reading);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_cells_of_all_types_are_read),
		cmocka_unit_test(test_numbers_are_dates_by_their_formats),
		cmocka_unit_test(test_merged_cells_count_for_all_their_rows),
		cmocka_unit_test(test_notes_stand_below_a_row_that_is_not_there),
		cmocka_unit_test(test_links_of_cells_are_found),
		cmocka_unit_test(test_the_first_sheet_with_a_title_is_read),
		cmocka_unit_test(test_a_sheet_that_explains_the_header_is_no_form),
		cmocka_unit_test(test_a_sheet_is_read_by_its_name),
		cmocka_unit_test(test_notes_beside_the_table_are_left_out),
		cmocka_unit_test(test_hidden_rows_and_columns_stay_in_the_house),
		cmocka_unit_test(test_rows_that_are_struck_out_are_left_out),
		cmocka_unit_test(test_a_sheet_may_be_called_not_for_the_public),
		cmocka_unit_test(test_other_workbooks_are_named),
		cmocka_unit_test(test_tables_of_a_text_document_are_read),
		cmocka_unit_test(test_a_decompression_bomb_is_refused),
		cmocka_unit_test(test_the_limit_on_merged_cells_is_named),
		cmocka_unit_test(test_a_damaged_workbook_is_refused),
		cmocka_unit_test(test_any_table_comes_back),
		cmocka_unit_test(test_the_first_font_decides_a_built_in_format),
		cmocka_unit_test(test_a_price_is_published_as_shown),
		cmocka_unit_test(test_a_formatted_cell_is_read_as_its_shown_text),
		cmocka_unit_test(test_a_concealed_cell_still_withholds_its_row),
		cmocka_unit_test(test_a_row_is_never_split),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
