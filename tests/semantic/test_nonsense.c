/* Queries that were typed at random, and real ones that resemble them. */
#include "tests/test.h"

#include "catalog/search/semantic/nonsense.h"

static void check(const char *const *texts, bool expected)
{
	for (; *texts != NULL; texts++)
		if (catalog_nonsense_is(*texts, false) != expected ||
		    catalog_nonsense_is(*texts, true) != expected)
			fail_msg("%s", *texts);
}

static void random_keys_are_nonsense(void **state)
{
	static const char *const texts[] = {
		"asdfgh qwerty", "ASDF",       "zxcvbnm",           "xqzvk wprtn", "aaaaaa",
		"zzzz xxxx",     "ajsdhakjsd", "йцукен фывап",      "ЖЖЖЖЖ",       "شسيبل",
		"ㅁㄴㅇㄹ",      "?!? 123",    "the hjkhjk lkjlkj", NULL};

	(void)state;
	check(texts, true);
}

static void no_language_is_nonsense(void **state)
{
	static const char *const texts[] = {
		"poverty",  "Wert",    "Angstschweiß", "strč prst skrz krk",
		"zmrzl",    "bwrdd",   "szczepienia",  "jäääär",
		"barabara", "flasks",  "Afghanistan",  "PKB",
		"LGBTQ",    "Ashghal", "пролив",       "การว่างงาน",
		"실업률",   "失业率",  "უმუშევრობა",   "sales of qwerty keyboards",
		"\xff\xfe", NULL};

	(void)state;
	check(texts, false);
}

static void one_word_decides_if_nothing_matches(void **state)
{
	static const char *const random[] = {"zxqv blorft", "wibble, frobnitz qwxz",
					     "bcdfgh snarfle"};
	static const char *const real[] = {"ukosefu wa ajira xlsx", "diweithdra yng Nghymru",
					   "ripoti ya mwaka ya NCPWDS", "kibodi za qwerty nchini"};

	(void)state;
	for (size_t i = 0; i < sizeof random / sizeof *random; i++)
		assert_true(catalog_nonsense_is(random[i], true) &&
			    !catalog_nonsense_is(random[i], false));
	for (size_t i = 0; i < sizeof real / sizeof *real; i++)
		assert_false(catalog_nonsense_is(real[i], true));
}

TEST_MAIN("nonsense", cmocka_unit_test(random_keys_are_nonsense),
	  cmocka_unit_test(no_language_is_nonsense),
	  cmocka_unit_test(one_word_decides_if_nothing_matches))
