/* What the columns of a table mean, by their headers and what they hold.  Each test is one habit.
 */
#include "tests/catalog/reading.h"

static void test_what_programs_write_for_nothing_is_empty(void **state)
{
	static const char *const words[] = {".",       "NA",          "NULL",
					    "NULL   ", "#N/A",        "#REF!",
					    "#WERT!",  "#\u00a1REF!", "#\u0418\u041c\u042f?",
					    "#######", "#DIV/0!"};
	struct reading reading;
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		snprintf(text, sizeof text, "Title,Description,Updated\nWells,%s,%s\n", words[i],
			 words[i]);
		reading_of(text, &reading);
		reading_has(&reading, 0, "description", NULL);
		reading_has(&reading, 0, "modified", NULL);
		reading_has(&reading, 0, "original", NULL);
		reading_close(&reading);
	}
	reading_of("Title,Description\nWells,#water\nPumps,# 1!\n", &reading);
	reading_has(&reading, 0, "description", "{\"und\":\"#water\"}");
	reading_has(&reading, 1, "description", "{\"und\":\"# 1!\"}");
	reading_close(&reading);
}

TEST_MAIN("catalog/reader_columns", cmocka_unit_test(test_what_programs_write_for_nothing_is_empty))
