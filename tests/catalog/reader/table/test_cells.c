/* What stands in a cell.  Each test is one habit. */
#include "tests/catalog/reading.h"

#include "catalog/reader/table/csv/cells.h"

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

static void test_the_components_of_a_dcmi_value_stay_together(void **state)
{
	static const char *const cases[][3] = {
		{"temporal", "start=2010; end=2015", "[{\"end\":\"2015\",\"start\":\"2010\"}]"},
		{"temporal", "name=Drought;\nEnd=2015;\nstart=2010; scheme=W3C-DTF;",
		 "[{\"end\":\"2015\",\"start\":\"2010\"}]"},
		{"temporal", "start=2001; end=2002; start=2005",
		 "[{\"end\":\"2002\",\"start\":\"2001\"},{\"start\":\"2005\"}]"},
		{"temporal", "start=2001; 2005",
		 "[{\"start\":\"2001\"},{\"end\":\"2005\",\"start\":\"2005\"}]"},
		{"spatial", "northlimit=5; southlimit=-5; westlimit=33; eastlimit=42",
		 "[{\"bbox\":[33.0,-5.0,42.0,5.0]}]"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct reading reading;
		char table[200];

		snprintf(table, sizeof table, "title,description,%s\nRain,Daily,\"%s\"\n",
			 cases[i][0], cases[i][1]);
		reading_of(table, &reading);
		reading_has(&reading, 0, cases[i][0], cases[i][2]);
		reading_close(&reading);
	}
}

/* Split the first row of text.  Returns the number of bytes consumed. */
static size_t split(const char *text, size_t len, bool takes_text,
		    struct catalog_reader_cells *cells)
{
	size_t at = 0;

	while (at < len &&
	       catalog_reader_cells_take(cells, text[at++]) == CATALOG_READER_CELLS_MORE)
		if (takes_text)
			at += catalog_reader_cells_take_text(
				cells, (struct catalog_span){(const uint8_t *)text + at, len - at});
	(void)catalog_reader_cells_end(cells); /* an open quote shows in the state */
	return at;
}

static void test_taking_text_at_once_equals_taking_each_byte(void **state)
{
	static const char alphabet[] = "a |\"\\\n\r,";
	enum { LEN = 6, BITS = 3 };

	(void)state;
	for (unsigned number = 0; number < 1u << LEN * BITS; number++) {
		struct catalog_reader_cells slow = {.delimiter = '|', .expected = 2}, fast = slow;
		char text[LEN];

		for (size_t i = 0; i < LEN; i++)
			text[i] = alphabet[(number >> i * BITS) % (1u << BITS)];
		assert_int_equal(split(text, LEN, true, &fast), split(text, LEN, false, &slow));
		assert_true(catalog_value_equal(fast.row, slow.row));
		assert_int_equal(fast.len, slow.len);
		assert_int_equal(fast.state, slow.state);
		assert_int_equal(fast.line_cells, slow.line_cells);
		assert_int_equal(fast.before, slow.before);
		catalog_reader_cells_close(&fast);
		catalog_reader_cells_close(&slow);
	}
}

TEST_MAIN("catalog/reader_cells",
	  cmocka_unit_test(test_taking_text_at_once_equals_taking_each_byte),
	  cmocka_unit_test(test_the_components_of_a_dcmi_value_stay_together),
	  cmocka_unit_test(test_a_comma_within_a_name_does_not_divide_a_list_of_creators))
