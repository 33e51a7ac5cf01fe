#include "tests/scratch.h"

#include <errno.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/casefold.h"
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
		char typed[TEXT_BYTES], lower[TEXT_BYTES], text[TEXT_BYTES],
			digits[NODE_PHRASE_TEXT_BYTES];
		struct storing storing = {.fingerprint = digits};
		struct node_phrase_set set = {0};
		struct catalog_value *listing;
		bool is_in, is_mentioned;
		int error = 0;

		make_text(&seed, 1 + i % 3, typed);
		make_text(&seed, 1 + i % 40, text);
		assert_true(catalog_casefold_write(typed, lower, sizeof lower) > 0);
		if (catalog_casefold_words(lower) == 0)
			continue;                                  /* the editor refuses it */
		for (int is_plain = 0; is_plain < 2; is_plain++) { /* as the editor does */
			if (catalog_casefold_write_as(lower, is_plain, typed, sizeof typed) <= 2 &&
			    is_plain)
				continue;
			assert_int_equal(node_phrase_fingerprint(
						 typed, strlen(typed) < strlen(lower), digits),
					 0);
			assert_int_equal(catalog_store_write(store, store_and_load, &storing),
					 -ECANCELED);
		}
		set.fingerprints = catalog_buffer_span(&storing.loaded);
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
		catalog_buffer_close(&storing.loaded);
	}
	assert_in_range(found, 300, 2700);
	assert_int_equal(catalog_store_write(store, store_and_load,
					     &(struct storing){.fingerprint = "00ff"}),
			 -EINVAL);
	catalog_store_close(store);
	scratch_remove(dir);
}

/* Release 0.10.0 hashed the punctuation of a text too. */
static void test_an_older_fingerprint_still_matches(void **state)
{
	static const char text[] = "a.lee@example.org";
	uint8_t stored[(NODE_PHRASE_TEXT_BYTES - 1) / 2] = {0, sizeof text - 1, 0, 1};
	const struct node_phrase_set set = {{stored, sizeof stored}, NULL};

	(void)state;
	for (const char *at = text; *at != '\0'; at++)
		stored[2] = (uint8_t)(stored[2] + *at);
	crypto_shorthash_siphash24(stored + 19, (const uint8_t *)text, sizeof text - 1, stored + 3);
	assert_true(node_phrase_is_in(&(int){0}, &set, NULL, "Ask A.Lee@example.org.", NULL));
	assert_false(node_phrase_is_in(&(int){0}, &set, NULL, "Ask b.lee@example.org.", NULL));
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
		{"ann lee", "Annlee, Ann, Lee", NULL},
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
		/* Earlier releases stored only the fingerprint with accents. */
		{"peñalosa", "Pen\u0303alosa", "X"},
		{"đức", "Đức, Duc, giáo dục, product", "X, X, giáo dục, product"},
		{"lê", "Lê et le lac", "X et le lac"},
	};
	char dir[SCRATCH_BYTES], digits[NODE_PHRASE_TEXT_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing =
			catalog_map_of("title", catalog_value_new_string(cases[i].text));
		struct catalog_value *copy = catalog_mention_replace(listing, cases[i].lower, "X");
		struct storing storing = {.fingerprint = digits};
		struct node_phrase_set set = {0};
		bool is_mentioned = cases[i].replaced != NULL;

		assert_string_equal(catalog_value_text(catalog_value_get(copy, "title")),
				    is_mentioned ? cases[i].replaced : cases[i].text);
		assert_int_equal(node_phrase_fingerprint(cases[i].lower, false, digits), 0);
		assert_int_equal(catalog_store_write(store, store_and_load, &storing), -ECANCELED);
		set.fingerprints = catalog_buffer_span(&storing.loaded);
		assert_int_equal(node_phrase_is_in(&(int){0}, &set, NULL, NULL, listing),
				 is_mentioned);
		catalog_buffer_close(&storing.loaded);
		catalog_value_free(listing);
		catalog_value_free(copy);
	}
	catalog_store_close(store);
	scratch_remove(dir);
}

static void test_a_short_text_does_not_match_other_accents(void **state)
{
	static const struct {
		const char *lower, *plain, *text;
		bool is_in;
	} cases[] = {
		{"đức", "duc", "Ông ĐỨC", true},
		{"đức", "duc", "Đu\u031b\u0301c", true},
		{"đức", "duc", "Mr Duc", true},
		{"đức", "duc", "giáo dục", false},
		{"đức", "duc", "giáo du\u0323c", false},
		{"hùng", "hung", "Hưng Yên", false},
		{"josé garcía", "jose garcia", "José Garcia", true},
	};
	char dir[SCRATCH_BYTES], digits[NODE_PHRASE_TEXT_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing =
			catalog_map_of("title", catalog_value_new_string(cases[i].text));
		struct storing storing = {.fingerprint = digits};
		struct node_phrase_set set = {0};

		for (int is_plain = 0; is_plain < 2; is_plain++) {
			const char *text = is_plain ? cases[i].plain : cases[i].lower;

			assert_int_equal(node_phrase_fingerprint(text, is_plain, digits), 0);
			assert_int_equal(catalog_store_write(store, store_and_load, &storing),
					 -ECANCELED);
		}
		set.fingerprints = catalog_buffer_span(&storing.loaded);
		assert_int_equal(node_phrase_is_in(&(int){0}, &set, NULL, NULL, listing),
				 cases[i].is_in);
		catalog_buffer_close(&storing.loaded);
		catalog_value_free(listing);
	}
	catalog_store_close(store);
	scratch_remove(dir);
}

static int fill(struct catalog_txn *txn, void *arg)
{
	const struct catalog_span mark = {(const uint8_t *)"", 1};
	char digits[NODE_PHRASE_TEXT_BYTES];

	(void)arg;
	for (int i = 1; i < NODE_PHRASE_STORED_MAX; i++) {
		(void)snprintf(digits, sizeof digits, "%0*d", NODE_PHRASE_TEXT_BYTES - 1, i);
		assert_int_equal(
			node_source_store_write(txn, 0, NODE_SOURCE_ERASED_PHRASE, digits, mark),
			0);
	}
	assert_int_equal(node_phrase_fingerprint("", false, digits), -EINVAL);
	assert_int_equal(node_phrase_fingerprint("the last", false, digits), 0);
	assert_int_equal(node_phrase_store(txn, 0, digits), 0);
	assert_int_equal(node_phrase_store(txn, 0, digits), 0); /* a repeated attempt */
	assert_int_equal(node_phrase_fingerprint("one more", false, digits), 0);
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
		cmocka_unit_test(test_an_older_fingerprint_still_matches),
		cmocka_unit_test(test_renamed_files_keep_distinct_links),
		cmocka_unit_test(test_word_boundaries_and_accents),
		cmocka_unit_test(test_a_short_text_does_not_match_other_accents),
		cmocka_unit_test(test_each_log_has_a_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
