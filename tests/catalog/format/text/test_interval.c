#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/format/text/duration.h"
#include "catalog/format/text/interval.h"

static void test_intervals_have_two_ends(void **state)
{
	static const struct {
		const char *text, *start, *end;
		bool is_changed;
	} cases[] = {
		{"2010-01-15/2010-06-30", "2010-01-15", "2010-06-30", false},
		{"2010/..", "2010", "", false},
		{"/2010", "", "2010", false},
		{"2010", "2010", "2010", false},
		{"2010-05", "2010-05", "2010-05", false},
		{"2010-01-01/P1Y", "2010-01-01", "2010-12-31", false},
		{"2010-01-15/P6M", "2010-01-15", "2010-07-14", false},
		{"2010-01-01/P1D", "2010-01-01", "2010-01-01", false},
		{"2010-01-01/P2W", "2010-01-01", "2010-01-14", false},
		{"2010/P5Y", "2010", "2014", false},
		{"2010/P6M", "2010", "2010-06", false},
		{"2010-11/P3M", "2010-11", "2011-01", false},
		{"P1Y/2010-12-31", "2010-01-01", "2010-12-31", false},
		{"P2Y/2010", "2009", "2010", false},
		{"2010-01-01T22:00:00Z/PT6H", "2010-01-01T22:00:00Z", "2010-01-02T04:00:00Z",
		 false},
		{"start=2010-01-01; end=2010-12-31; name=a year", "2010-01-01", "2010-12-31",
		 false},
		{"2010-2015", "2010", "2015", true},
		{"01/02/2010 - 01/12/2010", "", "", true}, /* January or February */
		{"01/02/2010 - 31/12/2010", "2010-02-01", "2010-12-31", true},
		{"13/02/2010 - 31/12/2010", "2010-02-13", "2010-12-31", true},
		{"01/03/24 - 31/12/30", "2024-03-01", "2030-12-31", true},
		{"Mar-24 to Dec-45", "2024-03", "2045-12", true},
		{"01/03/1910 - 31/12/20", "1910-03-01", "1920-12-31", true},
		{"01/03/95 - 31/12/05", "1995-03-01", "2005-12-31", true},
		{"13/03/2024 - 31/12/1930", "2024-03-13", "1930-12-31", true}, /* as written */
		{"01/03/24 - 31/12/23", "2024-03-01", "2023-12-31", true},     /* not 2123 */
		{"May 2010 to June 2011", "2010-05", "2011-06", true},
		{"2010–2015", "2010", "2015", true},
		{"2010 - present", "2010", "", true},
		{"von 2010 bis 2015", "2010", "2015", true},
		{"de janvier 2010 à décembre 2015", "2010-01", "2015-12", true},
		{"с 2010 по 2015", "2010", "2015", true},
		{"2010年～2015年", "2010", "2015", true},
		{"١٩٩٠-٢٠٠٠", "1990", "2000", true},
		{"desde 2010", "2010", "", true},
		{"2019/20", "2019", "2020", true},
		{"2005-06 to 2019-20", "2005", "2020", true},
		{"1999-00/2010-11", "1999", "2011", true},
		{"2001-02 to 2010-11", "", "", false}, /* months or financial years */
		{"2001-02 – 2010-11", "", "", false},
		{"von 2001-02 bis 2010-11", "", "", false},
		{"2001-02/2010-11", "2001-02", "2010-11", false},
		{"2001-02 to 2010-10", "2001-02", "2010-10", true},
		{"2005-03 to 2019-20", "2005-03", "2020", true},
		{"2015, 2016, 2017", "2015", "2017", true},
		{"2010年度", "2010", "2010", true},
		{"2020 s.d. 2022", "2020", "2022", true},
		{"od 2010 do 2015", "2010", "2015", true},
		{"od 2010", "2010", "", true},
		{"từ 2015 đến nay", "2015", "", true},
		{"2018 - devam ediyor", "2018", "", true},
		{"3. čtvrtletí 2021", "2021-07", "2021-09", true},
		{"[2019-01-01T00:00:00 TO 2019-12-31T23:59:59]", "2019-01-01T00:00:00",
		 "2019-12-31T23:59:59", true},
		{"2010-01-01+01:00/2010-06-30+02:00", "2010-01-01", "2010-06-30", true},
		{"R/2010-01-01/P1M", "2010-01-01", "", true},
		{"2560-2566", "2017", "2023", true},
		{"2480-2560", "1937", "2017", true},
		{"2015-2566", "2015", "2023", true},
		{"1850-2500", "1850", "2500", true},
		{"2010/P500Y", "2010", "2509", false},
		{"29/02/2563", "2020-02-29", "2020-02-29", true},
		{"2563-02-01/P1M", "2020-02-01", "2020-02-29", true},
		{"2564-02-01/P1M", "2021-02-01", "2021-02-28", true},
		{"P2D/2563-03-01", "2020-02-29", "2020-03-01", true},
		{"2564-02-29", "", "", false}, /* 2021 had no such day */
		{"2564-02-01/2564-02-29", "", "", false},
		{"9999/00", "", "", false},
		{"the dry season", "", "", false},
		{"R/P1Y", "", "", false},
		{"R/now/P1Y", "", "", false},
		{"2010/PT6H", "", "", false},
		{"2010-01-01/P", "", "", false},
		{"9999/P5Y", "", "", false},
		{"/", "", "", false},
		{"", "", "", false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char start[CATALOG_DATE_BYTES_MAX + 1] = "", end[CATALOG_DATE_BYTES_MAX + 1] = "";
		bool is_none = cases[i].start[0] == '\0' && cases[i].end[0] == '\0',
		     changed = false;
		int r = catalog_reader_interval_read(cases[i].text, start, end, &changed);

		if (r != (is_none ? -EBADMSG : 0) || strcmp(start, cases[i].start) != 0 ||
		    strcmp(end, cases[i].end) != 0 || (!is_none && changed != cases[i].is_changed))
			fail_msg("%s: %d, %s to %s, %d", cases[i].text, r, start, end, changed);
	}
}

/* A duration added to a start, and taken from the end that it leads to, is the start again. */
static void test_durations_lead_back(void **state)
{
	unsigned seed = 20261221;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		char start[24], duration[24], end[CATALOG_DATE_BYTES_MAX + 1],
			back[CATALOG_DATE_BYTES_MAX + 1];

		seed = seed * 1103515245u + 12345u;
		snprintf(start, sizeof start, "%04u-%02u-%02u", 1 + (seed >> 8) % 9000,
			 1 + (seed >> 12) % 12, 1 + (seed >> 16) % 28);
		snprintf(duration, sizeof duration, "P%uD", 1 + (seed >> 10) % 5000);
		assert_int_equal(catalog_reader_duration_add(
					 start, duration, CATALOG_READER_DURATION_FROM_START, end),
				 0);
		assert_int_equal(catalog_date_check(end), 0);
		assert_true(strcmp(start, end) <= 0);
		assert_int_equal(catalog_reader_duration_add(
					 end, duration, CATALOG_READER_DURATION_FROM_END, back),
				 0);
		assert_string_equal(start, back);
	}
}

/* Each day of forty years, alone and with a duration, is the same in the years of Thailand. */
static void test_thai_years_give_the_same_days(void **state)
{
	static const struct {
		const char *before, *after;
	} forms[] = {{"", ""}, {"", "/P1M"}, {"P40D/", ""}, {"", "/.."}};

	(void)state;
	for (int32_t day = catalog_date_days(1990, 1, 1); day < catalog_date_days(2030, 1, 1);
	     day++)
		for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
			char ends[2][2][CATALOG_DATE_BYTES_MAX + 1],
				date[CATALOG_DATE_BYTES_MAX + 1];

			catalog_date_from_seconds((int64_t)day * 86400, date);
			for (int is_thai = 0; is_thai <= 1; is_thai++) {
				char text[80];
				bool changed;

				snprintf(text, sizeof text, "%s%ld%.6s%s", forms[i].before,
					 strtol(date, NULL, 10) + 543L * is_thai, date + 4,
					 forms[i].after);
				assert_int_equal(
					catalog_reader_interval_read(text, ends[is_thai][0],
								     ends[is_thai][1], &changed),
					0);
			}
			assert_string_equal(ends[0][0], ends[1][0]);
			assert_string_equal(ends[0][1], ends[1][1]);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_intervals_have_two_ends),
		cmocka_unit_test(test_durations_lead_back),
		cmocka_unit_test(test_thai_years_give_the_same_days),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
