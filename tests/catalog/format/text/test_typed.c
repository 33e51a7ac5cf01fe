/* What people type where a form asks for a place, a period or a contact. */
#include "tests/test.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "catalog/format/text/contact.h"
#include "catalog/format/text/degrees.h"
#include "catalog/format/text/quarter.h"

static void test_points_are_read_in_degrees_and_minutes(void **state)
{
	static const struct {
		const char *text;
		double longitude, latitude;
	} cases[] = {
		{"4°03'S, 39°40'E", 39.6666667, -4.05},
		{"6° 9′ 30″ S; 39° 11′ 24″ E", 39.19, -6.1583333},
		{"S 6° 9.5' E 39° 11.4'", 39.19, -6.1583333},
		{"39,5° W 4,25° N", -39.5, 4.25},
		{"5 04 S 39 06 E", 39.1, -5.0666667},
	};
	static const char *const others[] = {"", "-2.27, 40.90", "4°03'S", "95°N 10°E",
					     "4°60'S 39°E", "4°S 5°S", "-4°S 39°E", "Estuary 4",
					     "4°S 39°E and more",
					     /* east in German, west in Spanish */
					     "39,5° O 4,25° N"};
	double longitude = 0, latitude = 0;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		int r = catalog_reader_degrees_point(cases[i].text, &longitude, &latitude);

		if (r != 0 || fabs(longitude - cases[i].longitude) > 1e-7 ||
		    fabs(latitude - cases[i].latitude) > 1e-7)
			fail_msg("%s: %d, %.8f %.8f", cases[i].text, r, longitude, latitude);
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (catalog_reader_degrees_point(others[i], &longitude, &latitude) != -EBADMSG)
			fail_msg("%s is no point", others[i]);
}

/* Whatever the degrees, minutes and seconds, they are read as they were written. */
static void test_degrees_come_back(void **state)
{
	unsigned seed = 20261221;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		unsigned degrees, minutes, seconds;
		enum catalog_reader_degrees_axis axis;
		char text[80];
		const char *at = text;
		double read;

		seed = seed * 1103515245u + 12345u;
		degrees = (seed >> 8) % 90;
		minutes = (seed >> 12) % 60;
		seconds = (seed >> 16) % 60;
		snprintf(text, sizeof text, "%u°%02u'%02u\"%c", degrees, minutes, seconds,
			 seed & 1 << 20 ? 'S' : 'N');
		assert_int_equal(catalog_reader_degrees_read(&at, &read, &axis), 0);
		assert_int_equal(axis, CATALOG_READER_DEGREES_LATITUDE);
		assert_string_equal(at, "");
		assert_true(fabs(fabs(read) * 3600 -
				 (degrees * 3600.0 + minutes * 60.0 + seconds)) < 0.001);
	}
}

static void test_a_contact_has_a_name_an_address_and_a_telephone(void **state)
{
	static const struct {
		const char *text;
		struct catalog_reader_contact contact;
	} cases[] = {
		{"Ann Otieno, ann@c.example, +254 20 123456",
		 {"Ann Otieno", "ann@c.example", "+254 20 123456"}},
		{"Ann Otieno, Tel. 0231 9876, ann@c.example",
		 {"Ann Otieno", "ann@c.example", "0231 9876"}},
		{"Ben Moyo <ben@c.example> Phone: 555-1234",
		 {"Ben Moyo", "ben@c.example", "555-1234"}},
		{"Data office\ndata@c.example\n+44 (0)20 7946 0000",
		 {"Data office", "data@c.example", "+44 (0)20 7946 0000"}},
		{"Office 2019-2020, data@c.example", {"Office 2019-2020", "data@c.example", ""}},
		{"data@c.example", {"", "data@c.example", ""}},
		{"0231 9878", {"", "", "0231 9878"}},
		{"Іваненко О. П., тел. 044 123-45-67", {"Іваненко О. П.", "", "044 123-45-67"}},
		{"Dr. Meier (Tel. 0341/12345)", {"Dr. Meier", "", "0341/12345"}},
	};
	struct catalog_reader_contact contact;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const struct catalog_reader_contact *right = &cases[i].contact;
		int r = catalog_reader_contact_read(cases[i].text, &contact);

		if (r != 0 || strcmp(contact.name, right->name) != 0 ||
		    strcmp(contact.email, right->email) != 0 ||
		    strcmp(contact.phone, right->phone) != 0)
			fail_msg("%s: %d, %s, %s, %s", cases[i].text, r, contact.name,
				 contact.email, contact.phone);
	}
	assert_int_equal(catalog_reader_contact_read("Eve Sato, Room 114", &contact), -ENOENT);
	assert_int_equal(catalog_reader_contact_read("a@c.example, b@c.example", &contact),
			 -ENOENT);
}

static void test_quarters_and_halves_are_months(void **state)
{
	static const char *const quarters[] = {"Q3 2021",          "2021-Q3", "2021Q3",
					       "3T 2021",          "T3/2021", "3. Quartal 2021",
					       "3e trimestre 2021"};
	char start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];

	(void)state;
	for (size_t i = 0; i < sizeof quarters / sizeof *quarters; i++) {
		if (catalog_reader_quarter_read(quarters[i], start, end) != 0)
			fail_msg("%s is no quarter", quarters[i]);
		assert_string_equal(start, "2021-07");
		assert_string_equal(end, "2021-09");
	}
	assert_int_equal(catalog_reader_quarter_read("H1 2020", start, end), 0);
	assert_string_equal(end, "2020-06");
	assert_int_equal(catalog_reader_quarter_read("Q5 2020", start, end), -EBADMSG);
	assert_int_equal(catalog_reader_quarter_read("FY2020", start, end), -EBADMSG);
	assert_int_equal(catalog_reader_quarter_read("2020-03", start, end), -EBADMSG);
}

TEST_MAIN("catalog/reader_typed", cmocka_unit_test(test_points_are_read_in_degrees_and_minutes),
	  cmocka_unit_test(test_degrees_come_back),
	  cmocka_unit_test(test_a_contact_has_a_name_an_address_and_a_telephone),
	  cmocka_unit_test(test_quarters_and_halves_are_months))
