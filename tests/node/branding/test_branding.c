/* Properties of the accent colour, the home page filter and the place names. */
#include "tests/test.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/branding/branding.h"
#include "node/http/page/assets/embedded.h"

#define SEED 40U

/* The colour of the first (light mode) or second (dark mode) definition of a CSS variable. */
static unsigned long variable(const char *css, const char *name, bool is_dark)
{
	const char *at = strstr(css, name);
	unsigned long colour;
	char *end;

	assert_non_null(at);
	at = is_dark ? strstr(at + 1, name) : at;
	assert_non_null(at);
	colour = strtoul(at + strlen(name), &end, 16);
	return colour == 0xfff && end == at + strlen(name) + 3 ? 0xffffff : colour;
}

static double channel(unsigned long value)
{
	double part = (double)(value & 255) / 255;

	return part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4);
}

static double lightness(unsigned long colour)
{
	return 0.05 + 0.2126 * channel(colour >> 16) + 0.7152 * channel(colour >> 8) +
	       0.0722 * channel(colour);
}

/* Measured against the real style sheet, so a change of its backgrounds is noticed. */
static void test_every_accent_is_legible(void **state)
{
	static const char *const backgrounds[] = {"--paper:#", "--shade:#", "--on-lead:#"};
	char style[NODE_BRANDING_COLOUR_STYLE_BYTES];
	double band;

	(void)state;
	for (uint32_t i = 0; i < 4096; i++) {
		node_branding_colour_style(((i & 0xf00) << 8 | (i & 0xf0) << 4 | (i & 0xf)) * 17,
					   style);
		band = lightness(variable(style, "--accent:#", false)) /
		       lightness(variable(style, "--on-accent:#", false));
		assert_true(band >= 4.5 || band <= 1 / 4.5);
		for (size_t k = 0; k < 6; k++) {
			double ratio =
				lightness(variable(style, "--lead:#", k % 2)) /
				lightness(variable(node_embedded_style, backgrounds[k / 2], k % 2));

			assert_true(ratio >= 4.5 || ratio <= 1 / 4.5);
		}
	}
	node_branding_colour_style(0x1a73e8, style);
	assert_int_equal(variable(style, "--on-accent:#", false), 0xffffff);
	node_branding_colour_style(0xbb0000, style);
	assert_int_equal(variable(style, "--lead:#", false), 0xbb0000);
}

static void test_filter_round_trip(void **state)
{
	static const char *const terms[][3] = {
		{"country:ke", "country", "KE"},
		{"country:XK", "country", "XK"},
		{"country:\"South Africa\"", "country", "ZA"},
		{"region:\"Eastern Africa\"", "region", "Eastern Africa"},
		{"licence:https://example.org/l", "licence", "https://example.org/l"}};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 200; round++) {
		size_t count = (size_t)rand_r(&seed) % (NODE_BRANDING_FILTER_TERMS_MAX + 2),
		       len = 0;
		size_t chosen[NODE_BRANDING_FILTER_TERMS_MAX + 1];
		struct node_branding_filter filter;
		char text[512] = "";

		for (size_t i = 0; i < count; i++) {
			chosen[i] = (size_t)rand_r(&seed) % (sizeof terms / sizeof *terms);
			len += (size_t)snprintf(text + len, sizeof text - len, "%*s%s",
						1 + rand_r(&seed) % 3, "", terms[chosen[i]][0]);
		}
		assert_int_equal(node_branding_filter_read(text, NULL, &filter, NULL),
				 count > NODE_BRANDING_FILTER_TERMS_MAX ? -E2BIG : 0);
		if (count > NODE_BRANDING_FILTER_TERMS_MAX)
			continue;
		assert_int_equal(filter.count, count);
		for (size_t i = 0; i < count; i++) {
			assert_string_equal(filter.terms[i].facet, terms[chosen[i]][1]);
			assert_string_equal(filter.terms[i].value, terms[chosen[i]][2]);
		}
	}
}

/* Every name that was written is found, and no other. */
static void test_places_round_trip(void **state)
{
	static const char *const codes[] = {"TW", "ke", "XK", "PS"};
	static const char *const langs[] = {"zh-Hant", "", "fr", "zh"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 200; round++) {
		unsigned present = (unsigned)rand_r(&seed);
		struct node_branding_places places = {0};
		char text[1024] = "", name[32];
		size_t len = 0;

		for (unsigned i = 0; i < 16; i++)
			if (present >> i & 1)
				len += (size_t)snprintf(text + len, sizeof text - len,
							"%s%s %s%*s= No #%u = é \t\n",
							rand_r(&seed) % 2 ? " # KE = x\n\n" : "",
							codes[i % 4], langs[i / 4],
							rand_r(&seed) % 3, "", i);
		assert_int_equal(node_branding_places_read(text, "names", &places, NULL), 0);
		for (unsigned i = 0; i < 16; i++) {
			const char *found =
				node_branding_places_find(&places, codes[i % 4], langs[i / 4]);

			(void)snprintf(name, sizeof name, "No #%u = é", i); /* it fits */
			assert_string_equal(found != NULL ? found : "",
					    present >> i & 1 ? name : "");
		}
		node_branding_places_close(&places);
	}
}

TEST_MAIN("branding", cmocka_unit_test(test_every_accent_is_legible),
	  cmocka_unit_test(test_filter_round_trip), cmocka_unit_test(test_places_round_trip))
