/* What stands in a cell.  Each test is one habit. */
#include "tests/catalog/reading.h"

static void test_lists_have_the_separators_of_their_script(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("id,title,keywords,theme,language\n1,A,人口、世帯,経済；社会,中文、英文\n"
		   "2,B,هواء، بيئة,الصحة؛ البيئة,العربية\n",
		   &reading);
	reading_has(&reading, 0, "keyword", "{\"und\":[\"人口\",\"世帯\"]}");
	reading_has(&reading, 0, "theme", "[\"経済\",\"社会\"]");
	reading_has(&reading, 0, "language", "[\"zh\",\"en\"]");
	reading_has(&reading, 1, "keyword", "{\"ar\":[\"هواء\",\"بيئة\"]}");
	reading_has(&reading, 1, "theme", "[\"الصحة\",\"البيئة\"]");
	reading_close(&reading);
}

static void test_a_cell_may_hold_several_links(void **state)
{
	static const char *const between[] = {" ", "\n", ";", ", ", " | ", " ; "};
	struct reading reading;
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof between / sizeof *between; i++) {
		snprintf(text, sizeof text,
			 "title\tdownload "
			 "url\nA\t\"https://a.example/?a,b;c%shttps://a.example/2\"\n",
			 between[i]);
		reading_of(text, &reading);
		reading_has(&reading, 0, "distribution",
			    "[{\"downloadURL\":\"https://a.example/?a,b;c\"},"
			    "{\"downloadURL\":\"https://a.example/2\"}]");
		reading_close(&reading);
	}
	reading_of("title,Link 1,File 1,Format 1,File 2,Format 2\n"
		   "A,https://a.example/,https://a.example/1,CSV,https://a.example/2,XLS\n",
		   &reading);
	reading_has(&reading, 0, "distribution",
		    "[{\"downloadURL\":\"https://a.example/1\",\"format\":\"CSV\"},"
		    "{\"downloadURL\":\"https://a.example/2\",\"format\":\"XLS\"}]");
	reading_close(&reading);
}

static void test_relative_links_need_a_base(void **state)
{
	static const char csv[] = "title,file,website\nA,files/a b.csv,none\n";
	struct catalog_reader_options options = {.base_url = "https://o.example/data/"};
	struct reading reading;

	(void)state;
	reading_with(csv, sizeof csv - 1, options, &reading);
	reading_has(&reading, 0, "distribution",
		    "[{\"downloadURL\":\"https://o.example/data/files/a%20b.csv\"}]");
	reading_has(&reading, 0, "landingPage", NULL);
	assert_string_equal(reading.notes, "");
	reading_close(&reading);
	options.base_url = NULL;
	reading_with(csv, sizeof csv - 1, options, &reading);
	assert_non_null(strstr(reading.notes, "links file: 1 link without a host"));
	reading_close(&reading);
}

static void test_boxes_may_have_decimal_commas(void **state)
{
	static const char *const boxes[] = {"8,5; 47,25; 9; 48", "8,5 47,25 9 48", "8.5,47.25,9,48",
					    "8.5 47.25 9 48", "8.5, 47.25, 9, 48"};
	struct reading reading;
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof boxes / sizeof *boxes; i++) {
		snprintf(text, sizeof text, "title\tbbox\nA\t%s\n", boxes[i]);
		reading_of(text, &reading);
		reading_has(&reading, 0, "spatial", "[{\"bbox\":[8.5,47.25,9.0,48.0]}]");
		reading_close(&reading);
	}
}

static void test_utf8_taken_for_latin_1_is_put_right(void **state)
{
	static const char *const rows[][2] = {
		{"CafÃ© de la GÃ¢re", "Café de la Gâre"},
		{"lâ€™eau â€“ 5 Â°C", "l’eau – 5 °C"},
		{"Ð”Ð°Ñ‚Ð°", "Дата"},
		{"CafÃƒÂ©", "Café"},
		/* These are right as they are. */
		{"SÃO PAULO", "SÃO PAULO"},
		{"« marché »", "« marché »"},
		{"Le marché\xc2\xa0»", "Le marché\xc2\xa0»"},
		{"CAFÉ\xc2\xa0: prix", "CAFÉ\xc2\xa0: prix"},
		{"Straße…", "Straße…"},
		{"Ça, là\xc2\xa0!", "Ça, là\xc2\xa0!"},
	};
	char text[300], json[300];
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		snprintf(text, sizeof text, "TÃ­tulo,id\n\"%s\",1\n", rows[i][0]);
		snprintf(json, sizeof json, "{\"und\":\"%s\"}", rows[i][1]);
		reading_of(text, &reading);
		reading_has(&reading, 0, "title", json);
		assert_int_equal(reading.repairs, strcmp(rows[i][0], rows[i][1]) != 0);
		reading_close(&reading);
	}
}

static void test_a_link_to_a_file_is_no_page(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("Title,Format,Link\nWells,CSV,https://w.example/wells.csv?v=2\n"
		   "Pumps,Excel,https://w.example/pumps\n",
		   &reading);
	reading_has(&reading, 0, "distribution",
		    "[{\"downloadURL\":\"https://w.example/wells.csv?v=2\",\"format\":\"CSV\"}]");
	reading_has(&reading, 0, "landingPage", NULL);
	reading_has(&reading, 1, "landingPage", "\"https://w.example/pumps\"");
	assert_string_equal(reading.ids,
			    "https://w.example/wells.csv?v=2 https://w.example/pumps ");
	reading_close(&reading);
}

static void test_a_space_that_does_not_break_is_a_space(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("id,title,file\nd,Hospital\u00a0beds,https://h.example/19\n"
		   "d,Hospital  beds ,https://h.example/20\n",
		   &reading);
	assert_string_equal(reading.ids, "d ");
	assert_string_equal(reading.problems, "");
	reading_close(&reading);
}

static void test_markdown_has_links_in_cells(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("| Dataset | Owner | Updated |\n|---|:-:|---|\n"
		   "| [Pollen](https://p.example/a) | Clinic | 2024-04-01 |\n",
		   &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Pollen\"}");
	reading_has(&reading, 0, "landingPage", "\"https://p.example/a\"");
	reading_close(&reading);
}

static void test_links_may_stand_amid_text(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("id,title,Resources (format: URL)\n"
		   "1,A,\"CSV: https://a.example/a.csv\nJSON: https://a.example/a(1).json\"\n"
		   "2,B,\"b.zip (https://b.example/b.zip),notes.pdf (https://b.example/n.pdf)\"\n",
		   &reading);
	reading_has(
		&reading, 0, "distribution",
		"[{\"accessURL\":\"https://a.example/a.csv\",\"title\":{\"und\":\"CSV\"}},"
		"{\"accessURL\":\"https://a.example/a(1).json\",\"title\":{\"und\":\"JSON\"}}]");
	reading_has(
		&reading, 1, "distribution",
		"[{\"accessURL\":\"https://b.example/b.zip\",\"title\":{\"und\":\"b.zip\"}},"
		"{\"accessURL\":\"https://b.example/n.pdf\",\"title\":{\"und\":\"notes.pdf\"}}]");
	reading_close(&reading);
	reading_of("| Dataset | Description | File |\n|---|---|---|\n"
		   "| A | x \\| y | [a.sav](https://a.example/a.sav) (12 MB) |\n",
		   &reading);
	reading_has(&reading, 0, "description", "{\"und\":\"x | y\"}");
	reading_has(&reading, 0, "distribution",
		    "[{\"byteSize\":12000000,\"downloadURL\":\"https://a.example/a.sav\","
		    "\"title\":{\"und\":\"a.sav\"}}]");
	reading_close(&reading);
	/* Only those for files are of files. */
	reading_of("id,title,Homepage,Documentation,Contact page,Download\n"
		   "1,A,Portal: https://a.example/p,Guide: https://a.example/g.pdf,"
		   "Form: https://a.example/f,https://a.example/a.csv\n",
		   &reading);
	reading_has(&reading, 0, "distribution", "[{\"downloadURL\":\"https://a.example/a.csv\"}]");
	reading_has(&reading, 0, "landingPage", "\"https://a.example/p\"");
	reading_has(&reading, 0, "page", "[\"https://a.example/g.pdf\"]");
	reading_has(&reading, 0, "contact", "[{\"url\":\"https://a.example/f\"}]");
	reading_has(&reading, 0, "extra",
		    "{\"Contact page\":\"Form: https://a.example/f\","
		    "\"Documentation\":\"Guide: https://a.example/g.pdf\","
		    "\"Homepage\":\"Portal: https://a.example/p\"}");
	reading_close(&reading);
}

static void test_lists_may_be_those_of_programs(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(
		"id,title,tags,groups,resources\n"
		"1,A,\"[{'display_name': \"\"o'clock\"\", 'id': None}, {'name': 'bus'}]\",[],"
		"\"[{'format': 'CSV', 'name': 'a', 'size': 20, 'url': 'https://a.example/a'}]\"\n"
		"2,B,\"[\"\"x, y\"\", \"\"z\"\"]\",[unclear],\n",
		&reading);
	reading_has(&reading, 0, "keyword", "{\"und\":[\"o'clock\",\"bus\"]}");
	reading_has(&reading, 0, "theme", NULL);
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"https://a.example/a\",\"byteSize\":20,\"format\":\"CSV\","
		    "\"title\":{\"und\":\"a\"}}]");
	reading_has(&reading, 1, "theme", "[\"[unclear]\"]");
	reading_close(&reading);
	/* Python 2, and a publisher; arrays of PostgreSQL, and what is none. */
	reading_of("id,title,tags,organization,theme\n"
		   "1,A,\"[u'bus', u'caf\\xe9']\",\"{'name': 'pwd', 'title': 'Public works'}\",\n"
		   "2,B,\"{bus,\"\"night bus\"\"}\",,\"{not, one}\"\n",
		   &reading);
	reading_has(&reading, 0, "keyword", "{\"und\":[\"bus\",\"café\"]}");
	reading_has(&reading, 0, "publisher", "{\"name\":{\"und\":\"Public works\"}}");
	reading_has(&reading, 1, "keyword", "{\"und\":[\"bus\",\"night bus\"]}");
	reading_has(&reading, 1, "theme", "[\"{not, one}\"]");
	reading_close(&reading);
}

static void test_a_form_that_nobody_filled_in_says_nothing(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("Title,Description,Department,Licence,Updated\n"
		   "Wells,All,Water,Choose an item.,Click or tap to enter a date.\n"
		   "Rain,Click or tap here to enter text.,-- Select --,[Select one],dd/mm/yyyy\n",
		   &reading);
	assert_string_equal(reading.ids, "Wells Rain ");
	assert_int_equal(reading.repairs, 0);
	reading_has(&reading, 0, "license", NULL);
	reading_has(&reading, 1, "description", NULL);
	reading_has(&reading, 1, "publisher", NULL);
	reading_close(&reading);
}

static void test_formats_stand_between_commas(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("Title,Link,Format\nWells,https://x.example/a.xlsx,\"CSV, XLSX\"\n", &reading);
	reading_has(&reading, 0, "distribution",
		    "[{\"format\":\"CSV\"},"
		    "{\"downloadURL\":\"https://x.example/a.xlsx\",\"format\":\"XLSX\"}]");
	reading_close(&reading);
}

static void test_a_cell_that_cannot_be_what_its_column_holds_is_kept(void **state)
{
	struct reading reading;

	(void)state;
	reading_of(
		"Title,Location,Data from,Data to,Published,Created\n"
		"Wells,S:\\\\w.xlsx,2018-06-01,ongoing,1,2020-01-02\nRain,Cabinet 4,2018,2019,1,\n",
		&reading);
	reading_has(&reading, 0, "spatial", NULL);
	reading_has(&reading, 0, "temporal", "[{\"start\":\"2018-06-01\"}]");
	reading_has(&reading, 0, "issued", "\"2020-01-02\"");
	reading_close(&reading);
}

static void test_numbers_that_were_cut_name_nothing(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("ID;Title;Owner\n1,23457E+12;Wells;W\n1,23457E+12;Rain;M\n7;Roads;R\n",
		   &reading);
	assert_string_equal(reading.ids, "Wells Rain 7 ");
	assert_non_null(strstr(reading.notes, "column ID: 2 numbers such as 1.2E+12 left out"));
	reading_close(&reading);
}

#define NAMED(name) "{\"name\":{\"und\":\"" name "\"}}"

static void test_a_comma_within_a_name_does_not_divide_a_list_of_creators(void **state)
{
	static const char *const cases[][2] = {
		{"[Doe, Jane]", "[" NAMED("Doe, Jane") "]"},
		{"[O'Neill, Émile]", "[" NAMED("O'Neill, Émile") "]"},
		{"[van Dyke, J.-P.]", "[" NAMED("van Dyke, J.-P.") "]"},
		{"[Doe, Jane; Roe, John]", "[" NAMED("Doe, Jane") "," NAMED("Roe, John") "]"},
		{"['Doe, Jane', 'Roe, J.']", "[" NAMED("Doe, Jane") "," NAMED("Roe, J.") "]"},
		{"[Jane Doe, J. Roe]", "[" NAMED("Jane Doe") "," NAMED("J. Roe") "]"},
		{"['Doe', None]", "[" NAMED("Doe") "]"},
		{"[Doe, J., Roe, K., et al.]", "[" NAMED("Doe, J., Roe, K., et al.") "]"},
		{"[张三, 李四]", "[" NAMED("张三") "," NAMED("李四") "]"},
		{"[ВОЗ, ЮНЕСКО]", "[" NAMED("ВОЗ") "," NAMED("ЮНЕСКО") "]"},
		{"[Insee, Istat, Eurostat, Destatis]",
		 "[" NAMED("Insee") "," NAMED("Istat") "," NAMED("Eurostat") "," NAMED(
			 "Destatis") "]"},
		{"[Jane Doe, Roe &amp; Co]", "[" NAMED("Jane Doe") "," NAMED("Roe & Co") "]"},
		{"[KNBS, Eurostat]", "[" NAMED("KNBS") "," NAMED("Eurostat") "]"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct reading reading;
		char table[100];

		(void)snprintf(table, sizeof table, "title,creator\nBuoys,\"%s\"\n", cases[i][0]);
		reading_of(table, &reading);
		reading_has(&reading, 0, "creator", cases[i][1]);
		reading_close(&reading);
	}
}

static void test_lists_have_the_signs_of_their_programs(void **state)
{
	struct reading reading;

	(void)state;
	/* Pages of pandas; Airtable; Notion. */
	reading_of("title;tags;category;owner\n"
		   "Buoys;[wave, night bus];Transport,Mobility;"
		   "Ports (https://www.notion.so/Ports-0a1b?pvs=21)\n"
		   "Tides;wave;Health, safety;Ports\n",
		   &reading);
	reading_has(&reading, 0, "keyword", "{\"und\":[\"wave\",\"night bus\"]}");
	reading_has(&reading, 0, "theme", "[\"Transport\",\"Mobility\"]");
	reading_has(&reading, 0, "publisher", "{\"name\":{\"und\":\"Ports\"}}");
	reading_has(&reading, 1, "theme", "[\"Health, safety\"]");
	reading_close(&reading);
}

static void test_hyperlinks_of_access_are_links(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("id,title,link\n1,Wells,Data#https://a.example/w.csv#\n"
		   "2,Lakes,#https://a.example/lakes#\n3,Ponds,https://a.example/#ponds\n",
		   &reading);
	reading_has(&reading, 0, "distribution", "[{\"downloadURL\":\"https://a.example/w.csv\"}]");
	reading_has(&reading, 1, "landingPage", "\"https://a.example/lakes\"");
	reading_has(&reading, 2, "landingPage", "\"https://a.example/#ponds\"");
	reading_close(&reading);
}

static void test_a_link_within_another_is_checked_like_any(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("id,title,link\n1,Wells,Map#https://a.example/app#/page/4#\n2,Lakes,a#http#\n"
		   "3,Ponds,x#http://a.example/<b>#\n"
		   "4,Bogs,https://www.google.com/url?q=https://a.example/a%20b&sa=D\n",
		   &reading);
	assert_string_equal(reading.ids, "1 2 3 4 ");
	reading_has(&reading, 0, "landingPage", "\"https://a.example/app#/page/4\"");
	reading_has(&reading, 1, "landingPage", NULL);
	reading_has(&reading, 2, "landingPage", "\"http://a.example/%3Cb%3E\"");
	reading_has(&reading, 3, "landingPage", "\"https://a.example/a%20b\"");
	reading_close(&reading);
}

static void test_links_and_brackets_stay_whole(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("title;theme;description\n"
		   "Wells;Population (age,sex);Method (https://www.notion.so/a/M-1) and results.\n"
		   "Lakes;https://a.example/themes/a,b;All\nPonds;Health (public),Education;All\n",
		   &reading);
	reading_has(&reading, 0, "theme", "[\"Population (age,sex)\"]");
	reading_has(&reading, 0, "description",
		    "{\"und\":\"Method (https://www.notion.so/a/M-1) and results.\"}");
	reading_has(&reading, 1, "theme", "[\"https://a.example/themes/a,b\"]");
	reading_has(&reading, 2, "theme", "[\"Health (public)\",\"Education\"]");
	reading_close(&reading);
}

static void test_links_and_days_are_no_telephone_numbers(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("title;contact\nWells;https://a.example/contact/0231987654\n"
		   "Lakes;Data team, since 01.02.2020\nPonds;Phone number: 0231 9876543\n",
		   &reading);
	reading_has(&reading, 0, "contact", "[{\"url\":\"https://a.example/contact/0231987654\"}]");
	reading_has(&reading, 1, "contact", "[{\"name\":\"Data team, since 01.02.2020\"}]");
	reading_has(&reading, 2, "contact", "[{\"phone\":\"0231 9876543\"}]");
	reading_close(&reading);
}

static void test_each_link_of_each_column_is_a_file(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("title,url,CSV,XLSX\n"
		   "Wells,https://a.example/,https://a.example/1 | "
		   "https://a.example/2,https://a.example/3\n",
		   &reading);
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"https://a.example/1\",\"format\":\"CSV\"},"
		    "{\"accessURL\":\"https://a.example/2\",\"format\":\"CSV\"},"
		    "{\"accessURL\":\"https://a.example/3\",\"format\":\"XLSX\"}]");
	reading_close(&reading);
}

static void test_small_numbers_need_not_count_the_rows(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("title,description,N,2021\nWells,All,12,3\nLakes,All,8,5\nPonds,All,5,1\n",
		   &reading);
	reading_has(&reading, 0, "extra", "{\"2021\":\"3\",\"N\":\"12\"}");
	reading_close(&reading);
}

static void test_a_chinese_title_may_have_digits(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("成果名称,说明,更新频率,格式,下载地址\n"
		   "2020年人口普查,全市人口,每年,CSV,https://a.example/a.csv\n"
		   "PM2.5监测数据,空气质量,每天,CSV,https://a.example/b.csv\n",
		   &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"2020年人口普查\"}");
	reading_close(&reading);
}

static void test_rows_of_totals_are_none_in_any_language(void **state)
{
	static const char *const words[] = {"TOPLAM", "Razem",  "Összesen",
					    "합계",   "Всього", "Σύνολο"};
	struct reading reading;
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		snprintf(text, sizeof text, "title,description,rows\nWells,All,3\n%s,,3\n",
			 words[i]);
		reading_of(text, &reading);
		assert_string_equal(reading.ids, "Wells ");
		reading_close(&reading);
	}
}

TEST_MAIN("catalog/reader_cells", cmocka_unit_test(test_lists_have_the_separators_of_their_script),
	  cmocka_unit_test(test_a_cell_may_hold_several_links),
	  cmocka_unit_test(test_relative_links_need_a_base),
	  cmocka_unit_test(test_boxes_may_have_decimal_commas),
	  cmocka_unit_test(test_utf8_taken_for_latin_1_is_put_right),
	  cmocka_unit_test(test_a_link_to_a_file_is_no_page),
	  cmocka_unit_test(test_a_space_that_does_not_break_is_a_space),
	  cmocka_unit_test(test_markdown_has_links_in_cells),
	  cmocka_unit_test(test_links_may_stand_amid_text),
	  cmocka_unit_test(test_lists_may_be_those_of_programs),
	  cmocka_unit_test(test_a_form_that_nobody_filled_in_says_nothing),
	  cmocka_unit_test(test_formats_stand_between_commas),
	  cmocka_unit_test(test_a_cell_that_cannot_be_what_its_column_holds_is_kept),
	  cmocka_unit_test(test_numbers_that_were_cut_name_nothing),
	  cmocka_unit_test(test_a_comma_within_a_name_does_not_divide_a_list_of_creators),
	  cmocka_unit_test(test_lists_have_the_signs_of_their_programs),
	  cmocka_unit_test(test_hyperlinks_of_access_are_links),
	  cmocka_unit_test(test_a_link_within_another_is_checked_like_any),
	  cmocka_unit_test(test_links_and_brackets_stay_whole),
	  cmocka_unit_test(test_links_and_days_are_no_telephone_numbers),
	  cmocka_unit_test(test_each_link_of_each_column_is_a_file),
	  cmocka_unit_test(test_small_numbers_need_not_count_the_rows),
	  cmocka_unit_test(test_a_chinese_title_may_have_digits),
	  cmocka_unit_test(test_rows_of_totals_are_none_in_any_language))
