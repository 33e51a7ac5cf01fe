#include "tests/scratch.h"

#include <errno.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/model/mention.h"
#include "catalog/vocabulary/renaming.h"
#include "node/source/phrase.h"

#define TEXT_BYTES 256

struct storing {
	const char *fingerprint;
	struct catalog_buffer loaded;
};

static int store_and_load(struct catalog_txn *txn, void *arg)
{
	struct storing *storing = arg;
	int r = node_phrase_store(txn, 0, storing->fingerprint);

	if (r == 0)
		r = node_phrase_load(txn, 0, &storing->loaded);
	return r != 0 ? r : -ECANCELED; /* the store stays empty */
}

static struct catalog_span fingerprints_of(const char *lower, struct catalog_buffer *all)
{
	char digits[NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES];

	assert_int_equal(node_phrase_fingerprints(lower, digits), 0);
	assert_int_equal(node_phrase_parse(digits, all), 0);
	return catalog_buffer_span(all);
}

static void make_text(unsigned *seed, int count, char ret_text[TEXT_BYTES])
{
	/* U+023A grows by a byte in lower case. */
	static const char *const parts[] = {"a",      "A",      "b",      " ",       "\n",
					    "\u00a0", "\u3000", "\u00cb", "e\u0308", "\uff22",
					    "\u023a", "\u2c65", "%C3",    "%AB",     "%20",
					    "%",      "-",      "_",      ".",       "+"};
	size_t len = 0;

	for (int i = 0; i < count; i++)
		len += (size_t)snprintf(
			ret_text + len, TEXT_BYTES - len, "%s",
			parts[(size_t)rand_r(seed) % (sizeof parts / sizeof *parts)]);
}

/* Everything that the search finds is recognised.  Only white space and accents add matches. */
static void test_a_fingerprint_matches_as_the_search_does(void **state)
{
	const char *given = getenv("SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : (unsigned)time(NULL);
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	size_t found = 0;

	(void)state;
	print_message("SEED=%u\n", seed);
	for (int i = 0; i < 3000; i++) {
		char typed[TEXT_BYTES], lower[TEXT_BYTES], text[TEXT_BYTES];
		struct catalog_buffer all = {0};
		struct node_phrase_set set = {0};
		struct catalog_value *listing;
		bool is_in, is_mentioned;
		int error = 0;

		make_text(&seed, 1 + i % 3, typed);
		make_text(&seed, 1 + i % 40, text);
		assert_true(catalog_casefold_write(typed, lower, sizeof lower) > 0);
		if (catalog_casefold_words(lower) == 0)
			continue; /* the editor refuses it */
		set.fingerprints = fingerprints_of(lower, &all);
		listing = i % 2 == 0 ? catalog_map_of("title", catalog_value_new_string(text))
				     : catalog_map_of(
					       "extra",
					       catalog_map_of(text, catalog_value_new_bool(true)));
		is_in = node_phrase_is_in(&error, &set, NULL, NULL, listing);
		is_mentioned = catalog_mention_each(listing, lower, NULL, NULL) > 0;
		if (is_mentioned ||
		    (strpbrk(lower, " \n") == NULL && strstr(lower, "\u00a0") == NULL &&
		     strstr(lower, "\u00eb") == NULL))
			assert_int_equal(is_in, is_mentioned);
		found += is_in;
		set.listing = listing;
		assert_false(node_phrase_is_in(&error, &set, NULL, NULL, listing));
		assert_int_equal(error, 0);
		catalog_value_free(listing);
		catalog_buffer_close(&all);
	}
	assert_in_range(found, 300, 2700);
	assert_int_equal(catalog_store_write(store, store_and_load,
					     &(struct storing){.fingerprint = "00ff"}),
			 -EINVAL);
	catalog_store_close(store);
	scratch_remove(dir);
}

/* Scatter separators and other signs over a name or number, on both sides. */
static void scatter(unsigned *seed, const char *const *letters, char ret_text[TEXT_BYTES])
{
	static const char *const signs[] = {" ",      "-",      ".",      "\n",     "(",
					    "/",      "\u2019", "\u2013", "\u00a0", "\u3000",
					    "\uff09", ",",      "x",      "7"};

	for (char *end = ret_text;; end = stpcpy(end, *letters++)) {
		for (*end = '\0'; rand_r(seed) % 4 == 0 && end < ret_text + 100;)
			end = stpcpy(end, signs[(size_t)rand_r(seed) % COUNT(signs)]);
		if (*letters == NULL)
			return;
	}
}

static void test_a_joined_mention_is_recognised_and_removed(void **state)
{
	static const char *const texts[][12] = {
		{"J", "o", "s", "\u00e9", "M", "u\u0308", "l"},
		{"1", "3", "6", "\uff11", "2", "3", "4", "5", "6", "7", "8"},
		{"\u5f20", "\u4f1f"},
		{"L", "i", "N", "a"}};
	unsigned seed = 171, found = 0;

	(void)state;
	print_message("SEED=%u\n", seed);
	for (size_t i = 0; i < 8000; i++) {
		char typed[TEXT_BYTES], lower[TEXT_BYTES], text[TEXT_BYTES];
		struct catalog_value *listing, *phrases = catalog_value_new_list();
		struct catalog_buffer all = {0};
		struct node_phrase_set set;
		bool is_mentioned, is_recovered = false;

		scatter(&seed, texts[i % COUNT(texts)], typed);
		scatter(&seed, texts[i % COUNT(texts)], text);
		assert_true(catalog_casefold_write(typed, lower, sizeof lower) > 0);
		set = (struct node_phrase_set){fingerprints_of(lower, &all), NULL};
		listing = catalog_map_of("title", catalog_value_new_string(text));
		is_mentioned = catalog_mention_each(listing, lower, NULL, NULL) > 0;
		assert_int_equal(node_phrase_recover(set.fingerprints, listing, phrases), 0);
		for (size_t k = 0; k < catalog_value_count(phrases); k++)
			is_recovered |=
				catalog_mention_each(
					listing,
					catalog_value_text(catalog_value_at(phrases, k, NULL)),
					NULL, NULL) > 0;
		if (is_mentioned &&
		    !(is_recovered && node_phrase_is_in(&(int){0}, &set, NULL, NULL, listing)))
			fail_msg("\"%s\" in \"%s\"", lower, text);
		found += is_mentioned;
		catalog_value_free(listing);
		catalog_value_free(phrases);
		catalog_buffer_close(&all);
	}
	assert_in_range(found, 2000, 6000);
}

/* Whether a fingerprint without a mark, as in releases up to 0.11.0, matches a text. */
static bool older_matches(const char *hashed, const char *text)
{
	uint8_t stored[(NODE_PHRASE_TEXT_BYTES - 1) / 2] = {0, (uint8_t)strlen(hashed), 0, 1};
	const struct node_phrase_set set = {{stored, sizeof stored}, NULL};

	for (const char *at = hashed; *at != '\0'; at++)
		stored[2] = (uint8_t)(stored[2] + *at);
	crypto_shorthash_siphash24(stored + 19, (const uint8_t *)hashed, strlen(hashed),
				   stored + 3);
	return node_phrase_is_in(&(int){0}, &set, NULL, text, NULL);
}

static void test_an_older_fingerprint_matches_as_before(void **state)
{
	(void)state;
	/* Release 0.10.0 hashed the punctuation of a text too. */
	assert_true(older_matches("a.lee@example.org", "Ask A.Lee@example.org."));
	assert_false(older_matches("a.lee@example.org", "Ask b.lee@example.org."));
	assert_true(older_matches("peñalosa", "Pen\u0303alosa"));
	assert_true(older_matches("jose muller", "José-Müller.csv"));
	assert_true(older_matches("newman", "MrNewman"));
	assert_false(older_matches("newman", "A new man"));
}

static void test_renamed_files_keep_distinct_links(void **state)
{
#define LINK "https://a.example/files/" HALF HALF "/"
#define HALF "0123456789abcdef0123456789abcdef"
#define LISTING(title, first, second)                                                              \
	"{\"extra\":{\"sampleURL\":\"" LINK first                                                  \
	"\"},\"distribution\":[{\"title\":{\"und\":\"" title "\"},\"downloadURL\":\"" LINK first   \
	"\"},{\"downloadURL\":\"" LINK second "\"},{\"downloadURL\":\"" LINK "a.csv\"}]}"
	static const char *const texts[] = {
		LISTING("Ann Lee a.csv", "Ann-Lee-a.csv", "ann_lee.csv"),
		LISTING("2-a.csv", "2-a.csv", "data.csv")};
	struct catalog_value *values[2], *copy;

	(void)state;
	for (size_t i = 0; i < 2; i++)
		assert_int_equal(catalog_json_read(catalog_span_of(texts[i]), &values[i], NULL), 0);
	copy = catalog_renaming_replace(values[0], "ann lee", "");
	assert_true(catalog_value_equal(copy, values[1]));
	catalog_value_free(copy);
	catalog_value_free(values[0]);
	catalog_value_free(values[1]);
}

static void test_word_boundaries_and_accents(void **state)
{
	static const struct {
		const char *lower, *text, *replaced; /* NULL: it is not mentioned */
	} cases[] = {
		{"ali", "Water quality", NULL},
		{"ali", "Alice in Mali", NULL},
		{"ali", "Quality by Mr Ali's team", "Quality by Mr X's team"},
		{"ali", "ali_2020 ALI2", "X_2020 X2"},
		{"ali", "Ali\u00e9", NULL},
		{"ali", "\u8054\u7cfbAli\u5148\u751f", "\u8054\u7cfbX\u5148\u751f"},
		{"\u674e", "\u7531\u674e\u660e", "\u7531X\u660e"},
		{"\u044f\u043d", "\u042f\u043d\u0432\u0430\u0440\u044c", NULL},
		{"1234", "912345", NULL},
		{"maria", "Mariana", NULL},
		{"hassan", "MrHassanAli", "MrXAli"},
		{"ann lee", "Ann-Lee.csv ann_lee ANN.LEE ann+lee Ann - Lee", "X.csv X X X X"},
		{"ann-lee", "Ann Lee", "X"},
		{"ann lee", "Ann, Lee; JoannLee AnnLeeds", NULL},
		{"ann lee", "Annlee, Ann Lee and AnnLee2020.csv", "X, X and X2020.csv"},
		{"josé müller", "By JoseMuller (josemuller@a.example)", "By X ()"},
		{"josemuller", "By José Müller.", "By X."},
		{"o'brien", "O’Brien, OBrien, O Brien, no brien", "X, X, X, no brien"},
		{"therese", "the research", NULL},
		{"li na", "Lina", NULL},
		{"136 1234 5678", "电话13612345678，+8613612345678", "电话X，+86X"},
		{"13612345678", "136 1234 5678, 136–1234–5678, １３６ 1234 5678", "X, X, X"},
		{"13612345678", "136,1234,5678", NULL},
		{"(030) 123 456", "030/123456 or (030) 123 456", "X or X"},
		{"123 456", "9123456 1234567", NULL},
		{"张伟", "联系人：张　伟", "联系人：X"},
		{"买买提·艾力", "买买提艾力", "X"},
		{"ann lee", "See https://a.example/ann-lee or ann.lee@a.example.", "See  or ."},
		{"+49 30 1234", "Call +49-30-1234 or 49 30 1234.", "Call X or X."},
		{"zoe lee", "<p>By Zo&euml;&nbsp;Lee and Zo&#235; Lee.</p>", "By X and X."},
		{"soren lee", "S&oslash;ren<br>Lee &amp; sons", "X & sons"},
		{"ann lee", "By **Ann** Lee, `Ann` <b>Lee</b>", "By X, X"},
		{"ann lee", "**Ann Lee** &amp; <b>sons</b>", "**X** &amp; <b>sons</b>"},
		{"张伟", "由<b>张</b>伟整理", "由X整理"},
		{"ann lee", "Ann < Lee > Ann &c Lee <b", NULL},
		{"penalosa", "Marta Peñalosa, PEN\u0303ALOSA.", "Marta X, X."},
		{"jose", "Jose\u0301 and Josef", "X and Josef"},
		{"lukasz", "Łukasz", "X"},
		{"nguyen", "Nguyễn Nguye\u0302\u0303n", "X X"},
		{"петр", "Пётр", "X"},
		{"маиа", "Майа Маи\u0306а", NULL},
		{"محمد", "مُحَمَّد", "X"},
		{"कमल", "कोमल", NULL},
		{"सरश", "सुरेश", NULL},
		{"สดา", "สุดา", NULL},
		{"かとう", "がとう か\u3099とう", NULL},
		{"ごとう", "こ\u3099とう", "X"},
		{"김하", "\u1100\u1175\u11b7\u1112\u1161 김한", "X 김한"},
		{"peñalosa", "Pen\u0303alosa", "X"},
		{"đức", "Đức, Duc, giáo dục, product", "X, X, giáo dục, product"},
		{"lê", "Lê et le lac", "X et le lac"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing =
			catalog_map_of("title", catalog_value_new_string(cases[i].text));
		struct catalog_value *copy = catalog_mention_replace(listing, cases[i].lower, "X");
		struct catalog_buffer all = {0};
		struct node_phrase_set set = {0};
		bool is_mentioned = cases[i].replaced != NULL;

		assert_string_equal(catalog_value_text(catalog_value_get(copy, "title")),
				    is_mentioned ? cases[i].replaced : cases[i].text);
		set.fingerprints = fingerprints_of(cases[i].lower, &all);
		assert_int_equal(node_phrase_is_in(&(int){0}, &set, NULL, NULL, listing),
				 is_mentioned);
		catalog_buffer_close(&all);
		catalog_value_free(listing);
		catalog_value_free(copy);
	}
}

static void test_a_short_text_does_not_match_other_accents(void **state)
{
	static const struct {
		const char *lower, *text;
		bool is_in;
	} cases[] = {
		{"đức", "Ông ĐỨC", true},
		{"đức", "Đu\u031b\u0301c", true},
		{"đức", "Mr Duc", true},
		{"đức", "giáo dục", false},
		{"đức", "giáo du\u0323c", false},
		{"hùng", "Hưng Yên", false},
		{"josé garcía", "José Garcia", true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing =
			catalog_map_of("title", catalog_value_new_string(cases[i].text));
		struct catalog_buffer all = {0};
		struct node_phrase_set set = {0};

		set.fingerprints = fingerprints_of(cases[i].lower, &all);
		assert_int_equal(node_phrase_is_in(&(int){0}, &set, NULL, NULL, listing),
				 cases[i].is_in);
		catalog_buffer_close(&all);
		catalog_value_free(listing);
	}
}

static int fill(struct catalog_txn *txn, void *arg)
{
	const struct catalog_span mark = {(const uint8_t *)"", 1};
	char digits[NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES];

	(void)arg;
	for (int i = 1; i < NODE_PHRASE_STORED_MAX; i++) {
		(void)snprintf(digits, sizeof digits, "%0*d", NODE_PHRASE_TEXT_BYTES - 1, i);
		assert_int_equal(
			node_source_store_write(txn, 0, NODE_SOURCE_ERASED_PHRASE, digits, mark),
			0);
	}
	assert_int_equal(node_phrase_fingerprints("", digits), -EINVAL);
	assert_int_equal(node_phrase_fingerprints("last", digits), 0);
	assert_int_equal(node_phrase_store(txn, 0, digits), 0);
	assert_int_equal(node_phrase_store(txn, 0, digits), 0); /* a repeated attempt */
	assert_int_equal(node_phrase_fingerprints("more", digits), 0);
	assert_int_equal(node_phrase_store(txn, 1, digits), 0);
	return node_phrase_store(txn, 0, digits);
}

static void test_each_log_has_a_limit(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	assert_int_equal(catalog_store_write(store, fill, NULL), -E2BIG);
	catalog_store_close(store);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_fingerprint_matches_as_the_search_does),
		cmocka_unit_test(test_a_joined_mention_is_recognised_and_removed),
		cmocka_unit_test(test_an_older_fingerprint_matches_as_before),
		cmocka_unit_test(test_renamed_files_keep_distinct_links),
		cmocka_unit_test(test_word_boundaries_and_accents),
		cmocka_unit_test(test_a_short_text_does_not_match_other_accents),
		cmocka_unit_test(test_each_log_has_a_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
