/* Lists as hospitals, museums and ports keep them, and as their programs write them.  Each test is
 * one kind. */
#include "tests/catalog/reading.h"

#include <stdlib.h>

static void test_totals_of_groups_are_none(void **state)
{
	struct reading reading;

	(void)state;
	reading_of("Department,Title,Files\nHealth,Malaria,3\n,Hospitals,1\nHealth Total,,4\n"
		   "Roads,Bridges,2\nRoads Total,,2\nGrand Total,,6\n",
		   &reading);
	assert_string_equal(reading.ids, "Malaria Hospitals Bridges ");
	assert_string_equal(reading.problems, "");
	reading_close(&reading);
}

TEST_MAIN("catalog/reader_lists", cmocka_unit_test(test_totals_of_groups_are_none))
