/* Queries that were typed at random, and real ones that resemble them. */
#include "tests/test.h"

#include "catalog/search/semantic/nonsense.h"

static void check(const char *const *texts, bool expected)
{
	for (; *texts != NULL; texts++)
		if (catalog_nonsense_is(*texts) != expected)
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

TEST_MAIN("nonsense", cmocka_unit_test(random_keys_are_nonsense),
	  cmocka_unit_test(no_language_is_nonsense))
