/* The table of words: what is put in comes out, in order, however it came; what is damaged is
 * refused, wherever it is cut. */
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/search/translate/dictionary.h"
#include "catalog/search/translate/entry.h"
#include "catalog/search/translate/shared_table.h"
#include "catalog/search/translate/builder.h"
#include "catalog/search/translate/pair.h"
#include "catalog/search/translate/pool.h"
#include "catalog/search/translate/cache.h"
#include "tests/scratch.h"
#include "tests/test.h"

#define WORDS 3000
#define SEED  11u

static void make(const char *dir, char path[SCRATCH_BYTES + 8], unsigned seed)
{
	const struct catalog_words_source source = {
		.name = "ours", .licence = "none", .pairs = "en-de"};
	struct catalog_words_builder *maker;
	uint8_t number;

	(void)snprintf(path, SCRATCH_BYTES + 8, "%s/words", dir);
	assert_int_equal(catalog_words_builder_new(path, &maker), 0);
	assert_int_equal(catalog_words_builder_add_source(maker, &source, &number), 0);
	for (unsigned i = 0; i < WORDS; i++) {
		unsigned nth = (i * 1231 + seed) % WORDS; /* each once, in some order */
		char form[16], text[16];
		const struct catalog_words_row row = {.from = "en",
						      .stems = form,
						      .form = form,
						      .to = "de",
						      .text = text,
						      .source = number,
						      .rank = 1};

		(void)snprintf(form, sizeof form, "w%u", nth);
		(void)snprintf(text, sizeof text, "W%u", nth * 7);
		assert_int_equal(catalog_words_builder_add(maker, &row), 0);
		if (i % 5 == 0) /* twice is once */
			assert_int_equal(catalog_words_builder_add(maker, &row), 0);
	}
	assert_int_equal(catalog_words_builder_finish(maker), 0);
	catalog_words_builder_free(maker);
}

static void test_each_word_is_found_with_its_translation(void **state)
{
	char dir[SCRATCH_BYTES], path[SCRATCH_BYTES + 8];
	struct catalog_words_pool *pool = calloc(1, sizeof *pool);
	struct catalog_words_table table;
	struct catalog_words_source source;
	const char *why;

	(void)state;
	assert_non_null(pool);
	scratch_make(dir);
	print_message("seed %u\n", SEED);
	make(dir, path, SEED);
	assert_int_equal(catalog_words_table_open(path, &table, &why), 0);
	assert_int_equal(table.row_count, WORDS);
	assert_true(catalog_words_table_source(&table, 0, &source));
	assert_string_equal(source.name, "ours");
	assert_int_equal(source.rows, WORDS);
	assert_false(catalog_words_table_source(&table, 1, &source));
	for (unsigned i = 0; i < WORDS + 20; i++) {
		struct catalog_words_phrase phrase;
		char text[16];

		(void)snprintf(phrase.form, sizeof phrase.form, "w%u", i);
		(void)snprintf(phrase.stems, sizeof phrase.stems, "w%u", i);
		(void)snprintf(text, sizeof text, "W%u", i * 7);
		pool->count = 0;
		assert_int_equal(catalog_words_pool_look_up(pool, &table, "en", &phrase, "", 1), 0);
		assert_int_equal(pool->count, i < WORDS);
		if (i < WORDS)
			assert_string_equal(pool->items[0].text, text);
	}
	catalog_words_table_close(&table);
	scratch_remove(dir);
	free(pool);
}

static void test_a_table_is_lent_until_another_takes_its_place(void **state)
{
	char dir[SCRATCH_BYTES], path[SCRATCH_BYTES + 8];
	struct catalog_words_table *first, *same, *next;
	struct catalog_words_shared_table *shared_table;
	struct catalog_words_source source;

	(void)state;
	scratch_make(dir);
	(void)snprintf(path, sizeof path, "%s/words", dir);
	assert_int_equal(catalog_words_shared_table_new(path, &shared_table), 0);
	assert_int_equal(catalog_words_shared_table_acquire(shared_table, &first), 0);
	assert_int_equal(first->row_count, 0);
	assert_true(first->vocabulary->row_count > 0);
	catalog_words_shared_table_release(shared_table, first);
	make(dir, path, SEED);
	assert_int_equal(catalog_words_shared_table_acquire(shared_table, &first), 0);
	assert_int_equal(catalog_words_shared_table_acquire(shared_table, &same), 0);
	assert_ptr_equal(first, same);
	make(dir, path, SEED + 1);
	assert_int_equal(catalog_words_shared_table_acquire(shared_table, &next), 0);
	assert_ptr_not_equal(first, next);
	/* Who still has the old one reads it to the end. */
	catalog_words_shared_table_release(shared_table, same);
	assert_true(catalog_words_table_source(first, 0, &source));
	assert_string_equal(source.name, "ours");
	catalog_words_shared_table_release(shared_table, first);
	catalog_words_shared_table_release(shared_table, next);
	assert_int_equal(unlink(path), 0);
	assert_int_equal(catalog_words_shared_table_acquire(shared_table, &next), 0);
	assert_int_equal(next->row_count, 0);
	catalog_words_shared_table_release(shared_table, next);
	catalog_words_shared_table_free(shared_table);
	scratch_remove(dir);
}

static void test_what_was_found_is_remembered_while_the_index_is_as_it_was(void **state)
{
	struct catalog_words_frequency found = {.segments = {3, 1}, .count = 2};
	struct catalog_words_meant meant[2] = {
		{.language = "de",
		 .text = "öffentliche Gärten",
		 .terms = {{.form = "garten", .stem = "gart"}, {.form = "offentliche"}},
		 .term_count = 2,
		 .rarest = 1,
		 .found = UINT64_C(1) << 40,
		 .weight = 0.3f,
		 .place = 7},
		{.language = "zh", .text = "園", .terms = {{.is_dense = true}}, .term_count = 1}};
	struct catalog_words_meant got[2] = {{.first = 0}, {.first = 0}};
	struct catalog_words_cache *cache;
	size_t count = 0;
	char key[16];

	(void)state;
	assert_int_equal(catalog_words_cache_new(&cache), 0);
	for (unsigned i = 0; i < 2 * CATALOG_WORDS_CACHE_COUNT;
	     i++) { /* more than there is room for */
		struct catalog_span bytes = {(uint8_t *)key,
					     (size_t)snprintf(key, sizeof key, "%u", i)};

		assert_false(catalog_words_cache_get(cache, &found, bytes, got, 2, &count));
		meant[0].place = i;
		catalog_words_cache_put(cache, &found, bytes, meant, i % 3);
		assert_false(i % 3 == 2 &&
			     catalog_words_cache_get(cache, &found, bytes, got, 1, &count));
		assert_true(catalog_words_cache_get(cache, &found, bytes, got, 2, &count));
		assert_int_equal(count, i % 3);
		assert_memory_equal(got, meant, count * sizeof *got);
	}
	found.segments[0] = 4;
	assert_false(catalog_words_cache_get(
		cache, &found, (struct catalog_span){(uint8_t *)key, strlen(key)}, got, 2, &count));
	catalog_words_cache_free(cache);
}

/* Read all rows; 0 at the end, or why not. */
static int read_all(struct catalog_span bytes, uint64_t *ret_rows)
{
	struct catalog_words_table table;
	struct catalog_words_reader reader;
	struct catalog_words_row row;
	const char *why = NULL;
	int r = catalog_words_table_read(bytes, &table, &why);

	*ret_rows = 0;
	if (r != 0) {
		assert_non_null(why);
		return r;
	}
	r = catalog_words_table_seek(&table, (struct catalog_span){0}, &reader);
	while (r == 0 && (r = catalog_words_table_next(&reader, &row)) == 0)
		++*ret_rows;
	return r == -ENOENT && *ret_rows == table.row_count ? 0 : -EBADMSG;
}

static void test_a_table_that_is_cut_off_is_refused(void **state)
{
	char dir[SCRATCH_BYTES], path[SCRATCH_BYTES + 8];
	struct stat info;
	uint8_t *bytes;
	uint64_t rows;
	FILE *file;

	(void)state;
	scratch_make(dir);
	make(dir, path, SEED);
	assert_int_equal(stat(path, &info), 0);
	bytes = malloc((size_t)info.st_size);
	file = fopen(path, "r");
	assert_non_null(bytes);
	assert_non_null(file);
	assert_int_equal(fread(bytes, 1, (size_t)info.st_size, file), info.st_size);
	(void)fclose(file);
	assert_int_equal(read_all((struct catalog_span){bytes, (size_t)info.st_size}, &rows), 0);
	assert_int_equal(rows, WORDS);
	for (size_t len = 0; len < (size_t)info.st_size; len += len < 100 ? 1 : 97)
		assert_int_equal(read_all((struct catalog_span){bytes, len}, &rows), -EBADMSG);
	/* The second row before the first. */
	bytes[CATALOG_WORDS_TABLE_HEADER_BYTES + 2] = 0xff;
	assert_int_equal(read_all((struct catalog_span){bytes, (size_t)info.st_size}, &rows),
			 -EBADMSG);
	free(bytes);
	scratch_remove(dir);
}

static int note(void *arg, const char *word, const char *translation, unsigned rank)
{
	char *said = arg;
	size_t len = strlen(said);

	(void)snprintf(said + len, 600 - len, "%s=%s%u;", word, translation, rank);
	return 0;
}

static void says(int (*read)(struct catalog_span, catalog_words_entry_each, void *),
		 const char *entry, const char *wanted)
{
	char said[600] = "";

	assert_int_equal(
		read((struct catalog_span){(const uint8_t *)entry, strlen(entry)}, note, said), 0);
	assert_string_equal(said, wanted);
}

static void test_translations_are_told_from_remarks(void **state)
{
	(void)state;
	says(catalog_words_entry_dictd,
	     "well /wel/ <n>\nBrunnen <masc>, Quelle <fem> [geol.]\n      \"deep well\"  - tiefer "
	     "Brunnen\n   Synonym: {spring}\n",
	     "well=Brunnen1;well=Quelle2;");
	says(catalog_words_entry_dictd,
	     "puits /pɥi/ <n, masc>\n1. Schacht\nTrou dans le sol\n2. Brunnen\n",
	     "puits=Schacht1;puits=Brunnen2;");
	says(catalog_words_entry_dictd, "Lohn /loːn/ <n>\n1. salaire 2., brigada# de paie\n",
	     "Lohn=salaire1;Lohn=brigada de paie2;");
	says(catalog_words_entry_dictd, "hewa <n>\n1.\nair\n; wind\n2.\ngas\nwhat is breathed\n",
	     "hewa=air1;hewa=wind2;hewa=gas3;");
	says(catalog_words_entry_dictd, "pop /pop/ <Abbr:population>\n1. जनसंख्या\n",
	     "population=जनसंख्या1;");
	says(catalog_words_entry_dictd, "fem <Abbr:female/feminine>\n1. स्त्री\n", "fem=स्त्री1;");
	says(catalog_words_entry_dictd, "masoko <n>\nPlural of : market\n", "masoko=market1;");
	says(catalog_words_entry_dictd, "vyakula <n>\n\n Plural of {chakula}: 1. food 2. meal\n",
	     "vyakula=food1;vyakula=meal2;");
	says(catalog_words_entry_dictd, "kisima <n>\n\nwell; (water) hole\n",
	     "kisima=well1;kisima=hole2;");
	says(catalog_words_entry_cedict, "水庫 水库 [shui3 ku4] /reservoir/CL:座[zuo4]/",
	     "水庫=reservoir1;水库=reservoir1;");
	says(catalog_words_entry_cedict, "巴勒莫 巴勒莫 [Ba1 le4 mo4] /Palermo, Italy/",
	     "巴勒莫=Palermo1;");
	says(catalog_words_entry_cedict,
	     "桃園 桃园 [Tao2 yuan2] /Taoyuan city and county 桃園縣|桃园县/",
	     "桃園=Taoyuan1;桃园=Taoyuan1;");
	says(catalog_words_entry_cedict, "糟糠 糟糠 [zao1 kang1] /chaff, husks/",
	     "糟糠=chaff1;糟糠=husks2;");
	says(catalog_words_entry_cedict,
	     "貓 猫 [mao1] /cat (CL:隻|只[zhi1])/(loanword) modem/used in 貓腰|猫腰[mao2 yao1]/",
	     "貓=cat1;貓=modem2;猫=cat1;猫=modem2;");
	says(catalog_words_entry_cedict, "# a remark", "");
}

static void test_a_word_is_found_in_the_plural(void **state)
{
	static const struct {
		const char *language, *word, *asked;
	} words[] = {{"es", "hogar", "hogares"},      {"es", "hogar", "hogar"},
		     {"es", "azúcar", "azúcares"},    {"pt", "museu", "museus"},
		     {"fr", "passager", "passagers"}, {"es", "casa", "casas"},
		     {"en", "home", "homes"}};
	const struct catalog_words_source source = {.name = "ours", .licence = "", .pairs = ""};
	char dir[SCRATCH_BYTES], path[SCRATCH_BYTES + 8];
	struct catalog_words_pool *pool = calloc(1, sizeof *pool);
	struct catalog_words_builder *maker;
	struct catalog_words_table table;
	struct catalog_index_text *text;
	const char *why;
	uint8_t number;

	(void)state;
	assert_non_null(pool);
	scratch_make(dir);
	(void)snprintf(path, sizeof path, "%s/words", dir);
	assert_int_equal(catalog_index_text_new(&text), 0);
	assert_int_equal(catalog_words_builder_new(path, &maker), 0);
	assert_int_equal(catalog_words_builder_add_source(maker, &source, &number), 0);
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		assert_int_equal(catalog_words_pair_add(maker, number, text, words[i].language,
							words[i].word, "de", "Wort"),
				 0);
	assert_int_equal(catalog_words_builder_finish(maker), 0);
	catalog_words_builder_free(maker);
	assert_int_equal(catalog_words_table_open(path, &table, &why), 0);
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		struct catalog_span asked = {(const uint8_t *)words[i].asked,
					     strlen(words[i].asked)};
		struct catalog_words_phrase phrase;

		pool->count = 0;
		assert_int_equal(catalog_words_phrase_read(text, words[i].language, asked, &phrase),
				 0);
		assert_int_equal(
			catalog_words_pool_look_up(pool, &table, words[i].language, &phrase, "", 1),
			0);
		assert_int_equal(pool->count, 1);
	}
	catalog_words_table_close(&table);
	catalog_index_text_free(text);
	scratch_remove(dir);
	free(pool);
}

static void test_a_file_s_name_tells_the_languages(void **state)
{
	static const struct {
		const char *path, *from, *to;
	} names[] = {
		{"/usr/share/dictd/freedict-eng-fra.index", "en", "fr"},
		{"eng-swh.index", "en", "sw"},
		{"apertium-fr-es.tsv", "fr", "es"},
		{"my-words-en-pt.tsv.gz", "en", "pt"},
		{"words.tsv", NULL, NULL},
		{"en.tsv", NULL, NULL},
	};
	char from[CATALOG_WORDS_TABLE_TAG_BYTES], to[CATALOG_WORDS_TABLE_TAG_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		int r = catalog_words_dictionary_pair(names[i].path, from, to);

		assert_int_equal(r, names[i].from != NULL ? 0 : -ENOENT);
		if (r == 0) {
			assert_string_equal(from, names[i].from);
			assert_string_equal(to, names[i].to);
		}
	}
}

TEST_MAIN("words/table", cmocka_unit_test(test_each_word_is_found_with_its_translation),
	  cmocka_unit_test(test_a_table_is_lent_until_another_takes_its_place),
	  cmocka_unit_test(test_what_was_found_is_remembered_while_the_index_is_as_it_was),
	  cmocka_unit_test(test_a_table_that_is_cut_off_is_refused),
	  cmocka_unit_test(test_translations_are_told_from_remarks),
	  cmocka_unit_test(test_a_word_is_found_in_the_plural),
	  cmocka_unit_test(test_a_file_s_name_tells_the_languages))
