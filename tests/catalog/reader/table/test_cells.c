/* What stands in a cell.  Each test is one habit. */
#include "tests/catalog/reading.h"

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

TEST_MAIN("catalog/reader_cells",
	  cmocka_unit_test(test_a_comma_within_a_name_does_not_divide_a_list_of_creators))
