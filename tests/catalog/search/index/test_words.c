/* Words as people write them: in each language, with slips, and of a question some that are there.
 */
#include "tests/catalog/search/index/asking.h"

#include <errno.h>
#include <string.h>

#include "catalog/search/query/spell.h"

static struct catalog_value *titled(const char *tag, const char *title)
{
	struct catalog_value *listing = catalog_value_new_map(), *lang = catalog_value_new_map();

	put(lang, tag, catalog_value_new_string(title));
	put(listing, "title", lang);
	return listing;
}

struct one {
	const struct catalog_member *member;
	struct catalog_value *listing;
	uint64_t index;
};

static int apply_one(struct catalog_txn *txn, void *arg)
{
	const struct one *one = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	if (r == 0)
		r = catalog_index_batch_add(batch, one->member, one->index, one->listing,
					    INT64_MAX);
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static void add(struct fixture *fixture, uint64_t index, struct catalog_value *listing)
{
	struct one one = {&fixture->member, listing, index};

	assert_int_equal(catalog_store_write(fixture->store, apply_one, &one), 0);
	catalog_value_free(listing);
}

static void test_words_are_found_as_people_of_each_language_write_them(void **state)
{
	static const struct {
		const char *tag, *title, *found, *not_found;
	} cases[] = {
		/* Without spaces: dictionaries divide; of a long name the beginning does. */
		{"th", "รายชื่อโรงพยาบาลในกรุงเทพมหานคร", "กรุงเทพ", "เชียงใหม่"},
		{"km", "ទិន្នន័យផលិតកម្មស្រូវតាមខេត្ត", "ស្រូវ", "ភ្នំពេញ"},
		{"ja", "東京都の地震観測データ", "ﾃﾞｰﾀ 地震", "人口"},
		{"zh", "河川水質監測", "水質", "公園"},
		/* Divided alike in both scripts, though dictionaries have more words of one. */
		{"zh", "鳥松區垃圾車路線", "鸟松区 垃圾车", "公園"},
		{"zh", "銀髮族服務", "银发族服务", "公園"},
		{"zh", "公厠位置", "公廁", "公園"},
		/* Vowel points, hamzas, the article, and what is written together with it. */
		{"ar", "إِحْصَاءَاتُ السُّكَّانِ", "احصاءات سكان", "مدارس"},
		{"ar", "تعداد للسكان والمساكن", "السكان مساكن", "مدارس"},
		{"ar", "أسعـــار المياه", "اسعار مياه", "مدارس"},
		/* The dot below a letter, which is left out or a part of it. */
		{"hi", "सड़क और पेड", "सडक पेड़", "स्कूल"},
		{"ar", "بيانات المدرسة", "المدرسه", "سكان"},
		{"pt", "Registro de cães", "cão", "cães do mar"},
		/* One and many, and where. */
		{"sw", "Chanjo za watoto vijijini", "mtoto kijiji", "shule"},
		{"sw", "Idadi ya watu na vifo", "mtu kifo", "maji"},
		/* Nobody told the language: small words do, or the script. */
		{"und", "The prices of houses and where they are", "price house", "taxes"},
		{"und", "Les prix des maisons dans la ville", "maison", "mais"},
		{"und", "Больницы и поликлиники", "больница", "школа"},
		/* Exact forms are kept. */
		{"en", "Papers of Wangari Maathai", "\"wangari maathai\"", "\"paper of wangari\""},
		{"en", "Children by school", "schools", "\"schools\""},
	};
	struct fixture *fixture = *state;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		add(fixture, i, titled(cases[i].tag, cases[i].title));
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_query query = {.text = cases[i].found, .lenient = true};
		struct catalog_found found = ask(fixture, query);
		bool there = false;

		for (size_t k = 0; k < found.total; k++)
			there = there || found.hits[k].index == i;
		if (!there)
			fail_msg("\"%s\" is not found by \"%s\"", cases[i].title, cases[i].found);
		catalog_index_found_close(&found);
		query.text = cases[i].not_found;
		found = ask(fixture, query);
		for (size_t k = 0; k < found.total; k++)
			if (found.hits[k].index == i)
				fail_msg("\"%s\" is found by \"%s\"", cases[i].title,
					 cases[i].not_found);
		catalog_index_found_close(&found);
	}
}

static void test_a_question_may_be_a_sentence(void **state)
{
	static const struct {
		const char *tag, *title, *question;
	} cases[] = {
		{"en", "Hospitals of Nakuru", "how many hospitals are there in Nakuru?"},
		{"de", "Schulen der Stadt Krefeld", "Welche Schulen gibt es in Krefeld?"},
		{"es", "Hogares por debajo de la línea de pobreza",
		 "¿dónde puedo encontrar datos sobre la pobreza?"},
		{"fr", "Communes : bibliothèques",
		 "quelles sont les communes avec une bibliothèque"},
		{"ru", "Школы Казани", "сколько школ в Казани"},
		{"hi", "दिल्ली के अस्पताल", "दिल्ली में कितने अस्पताल हैं"},
		{"zh", "桃園市游泳池一覽表", "請問桃園有哪些游泳池"},
		{"zh", "中壢公園", "中壢區公園"},
		{"zh", "學校營養餐點、午餐統計", "營養午餐"}, /* one word, which no listing has */
	};
	struct fixture *fixture = *state;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		add(fixture, i, titled(cases[i].tag, cases[i].title));
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_found found =
			ask(fixture, (struct catalog_query){
					     .text = cases[i].question,
					     .languages = catalog_index_text_language(cases[i].tag),
					     .lenient = true});

		if (found.total != 1 || found.hits[0].index != i)
			fail_msg("\"%s\" finds %u", cases[i].question, (unsigned)found.total);
		catalog_index_found_close(&found);
	}
}

static void test_a_stem_of_two_letters_is_none(void **state)
{
	struct fixture *fixture = *state;

	add(fixture, 0, titled("en", "ECS cases"));
	add(fixture, 1, titled("ca", "Mapa de les escoles"));
	assert_int_equal(total_of(fixture, "école"), 0);
}

static void test_a_doi_finds_its_listing(void **state)
{
	static const char *const texts[] = {"10.5281/zenodo.12345", "doi:10.5281/zenodo.12345",
					    "https://doi.org/10.5281/ZENODO.12345",
					    "corals 10.5281/zenodo.12345"};
	struct fixture *fixture = *state;
	struct catalog_value *listing = titled("en", "Corals");

	put(listing, "identifier",
	    list_of(catalog_value_new_string("https://doi.org/10.5281/zenodo.12345")));
	add(fixture, 0, listing);
	add(fixture, 1, titled("en", "Zenodo 12345 corals of 10 seas"));
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		assert_int_equal(total_of(fixture, texts[i]), 1);
	assert_int_equal(total_of(fixture, "10.5281/zenodo.1234"), 0);
	assert_int_equal(total_of(fixture, "doi:yes"), 1);
}

static void test_a_slip_of_the_finger_is_forgiven(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_found found;
	struct catalog_facet words;
	struct catalog_txn *txn;

	add(fixture, 0, titled("en", "Population of the counties"));
	add(fixture, 1, titled("en", "Rainfall"));
	found = ask(fixture,
		    (struct catalog_query){.text = "popluation", .lenient = true, .explain = true});
	assert_int_equal(found.total, 1);
	assert_string_equal(found.did_you_mean, "population");
	assert_non_null(
		strstr(found.hits[0].explanation, "\"popluation\", corrected to \"population\""));
	catalog_index_found_close(&found);
	found = ask(fixture,
		    (struct catalog_query){.text = "rainfall -popluaton", .lenient = true});
	assert_int_equal(found.total, 1);
	assert_null(found.did_you_mean); /* what is not wanted need not be there */
	catalog_index_found_close(&found);
	/* The stem of a word is found as that, and told as the word. */
	found = ask(fixture, (struct catalog_query){.text = "Rainfal popluaton", .lenient = true});
	assert_int_equal(found.total + found.more, 2);
	assert_string_equal(found.did_you_mean, "rainfall population");
	catalog_index_found_close(&found);
	assert_int_equal(total_of(fixture, "popluation"), 0);
	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	assert_int_equal(catalog_index_suggest(txn, "the pop", &words), 0);
	catalog_store_end(txn);
	assert_int_equal(words.count, 1);
	assert_string_equal(words.values[0].value, "population");
	catalog_index_suggest_close(&words);
}

/* Assert a lenient query's number of full matches, and its correction or NULL. */
static void expect(struct fixture *fixture, const char *text, uint64_t total, const char *meant)
{
	struct catalog_found found =
		ask(fixture, (struct catalog_query){.text = text, .lenient = true});
	const char *told = found.did_you_mean != NULL ? found.did_you_mean : "";

	if (found.total != total || strcmp(told, meant != NULL ? meant : "") != 0)
		fail_msg("\"%s\" finds %u, as \"%s\"", text, (unsigned)found.total, told);
	catalog_index_found_close(&found);
}

static void test_a_misspelling_is_corrected_although_it_matches(void **state)
{
	static const char *const titles[] = {
		"Road accidents",   "Accident causes", "Amino acid", "Satellite images",
		"Satellite orbits", "Satelite",        "Boat",       "Boots",
		"Nitrite",          "Managment plan"};
	struct fixture *fixture = *state;
	size_t count = sizeof titles / sizeof *titles;

	for (size_t i = 0; i < count; i++)
		add(fixture, i, titled("en", titles[i]));
	add(fixture, count++, titled("ca", "Escoles")); /* its stemmer makes "acid" of "acidents" */
	expect(fixture, "acidents", 2, "accidents");
	expect(fixture, "road-acidents?", 1, "road-accidents?");
	expect(fixture, "\"acidents\"", 0, NULL);
	expect(fixture, "sattelite", 2, "satellite");
	expect(fixture, "boats", 1, NULL);
	for (size_t i = 0; i < 30; i++) {
		if (i == 29) /* the right word is not yet frequent enough */
			expect(fixture, "managment plan", 1, NULL);
		add(fixture, count++, titled("en", "Nitrate management"));
	}
	expect(fixture, "managment plan", 1, "management plan");
	expect(fixture, "nitrite", 1, NULL);
}

/* "export" is a correct word that no listing has, so its correction is only a guess. */
static void test_a_typed_word_outweighs_a_corrected_one(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_found found;

	add(fixture, 0, titled("en", "Milk"));
	add(fixture, 1, titled("en", "Expert"));
	found = ask(fixture, (struct catalog_query){.text = "milk export", .lenient = true});
	assert_int_equal(found.count, 2);
	assert_int_equal(found.hits[0].index, 0);
	assert_true(found.hits[1].score < 0.65f * found.hits[0].score);
	catalog_index_found_close(&found);
}

static void test_a_corrected_place_is_a_place(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_found found;

	add(fixture, 0, titled("en", "Hospitals of Tanzania"));
	found = ask(fixture, (struct catalog_query){.text = "hosptals Tanzannia 2019",
						    .lenient = true,
						    .recognise = true});
	assert_string_equal(found.did_you_mean, "hospitals tanzania 2019");
	assert_int_equal(found.understood_count, 2);
	assert_int_equal(found.understood[0].start, strlen("hosptals "));
	assert_int_equal(found.understood[0].len, strlen("Tanzannia"));
	assert_int_equal(found.understood[1].start, strlen("hosptals Tanzannia "));
	catalog_index_found_close(&found);
}

static void test_words_for_dataset_are_optional_beside_a_topic(void **state)
{
	static const char *const texts[] = {"rainfall data set",
					    "Datensatz rainfall",
					    "jeu de données rainfall",
					    "空气质量数据集",
					    "空氣質量 資料集",
					    "rainfall データセット",
					    "rainfall ชุดข้อมูล",
					    "(rainfall OR snow) dataset",
					    "周末市集",
					    "dataset"};
	struct fixture *fixture = *state;

	add(fixture, 0, titled("en", "Rainfall"));
	add(fixture, 1, titled("zh", "城市空气质量日报"));
	add(fixture, 2, titled("zh", "周末市集数据"));
	add(fixture, 3, titled("zh", "河流数据集"));
	add(fixture, 4, titled("en", "Soil dataset"));
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		expect(fixture, texts[i], 1, NULL);
	expect(fixture, "rainfall \"data set\"", 0, NULL);
	expect(fixture, "rainfall title:csv", 0, NULL);
	expect(fixture, "rainfall set", 0, NULL);
	expect(fixture, "数据集", 2, NULL); /* both of its pieces */
	expect(fixture, "空气 市集", 0, NULL);
}

static void test_a_format_is_preferred_and_hides_nothing(void **state)
{
	static const char *const formats[] = {"text/csv", "XLSX", "PDF"};
	static const char *const texts[] = {"rainfall CSV file", "excel rainfall", "rain* pdf"};
	struct fixture *fixture = *state;

	for (size_t i = 0; i < 3; i++) {
		struct catalog_value *listing = titled("en", "Rainfall");
		struct catalog_value *file = catalog_value_new_map();

		put(file, "format", catalog_value_new_string(formats[i]));
		put(listing, "distribution", list_of(file));
		add(fixture, i, listing);
	}
	add(fixture, 3, titled("en", "Rainfall"));
	add(fixture, 4, titled("en", "CSV guide"));
	for (size_t i = 0; i < 3; i++) {
		struct catalog_found found =
			ask(fixture, (struct catalog_query){.text = texts[i], .lenient = true});

		assert_int_equal(found.total, 4);
		assert_int_equal(found.hits[0].index, i);
		catalog_index_found_close(&found);
	}
	expect(fixture, "csv dataset", 1, NULL);
	expect(fixture, "rainfall.csv", 0, NULL);
	expect(fixture, "rainfall file", 0, NULL);
}

static void test_suggestions_fit_the_earlier_words(void **state)
{
	static const struct {
		const char *text, *first;
		size_t count;
	} cases[] = {{"qu", "quarterly", 2},
		     {"air qu", "quality", 1},
		     {"where is qu", "quarterly", 2},
		     {"air OR qu", "quarterly", 2},
		     {"sales -air qu", "quarterly", 1},
		     {"\"air qu", "quality", 1},
		     {"title:\"air qu", "quality", 1},
		     {"(air qu", "quality", 1},
		     {"csv qu", "quarterly", 2},
		     {"data set csv file qu", "quarterly", 2},
		     {"jeu de données qu", "quarterly", 2},
		     {"数据集 qu", "quarterly", 2},
		     {"csv air qu", "quality", 1},
		     {"air csv qu", "quality", 1},
		     {"fish qu", NULL, 0}};
	struct fixture *fixture = *state;

	add(fixture, 0, titled("en", "Air quality"));
	add(fixture, 1, titled("en", "Quarterly sales"));
	add(fixture, 2, titled("en", "Quarterly prices"));
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_facet words;
		struct catalog_txn *txn;

		assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
		assert_int_equal(catalog_index_suggest(txn, cases[i].text, &words), 0);
		catalog_store_end(txn);
		assert_int_equal(words.count, cases[i].count);
		if (words.count > 0)
			assert_string_equal(words.values[0].value, cases[i].first);
		catalog_index_suggest_close(&words);
	}
}

static void test_words_inside_a_camel_case_title_are_found(void **state)
{
	static const char *const found[] = {"invoices", "monthlyInvoiceLines", "title:lines",
					    "gdp capita", "écoles"};
	struct fixture *fixture = *state;

	add(fixture, 0, titled("en", "monthlyInvoiceLines"));
	add(fixture, 1, titled("en", "GDPPerCapita of NGOs in kWh"));
	add(fixture, 2, titled("fr", "nombreÉcoles"));
	for (size_t i = 0; i < sizeof found / sizeof *found; i++)
		assert_int_equal(total_of(fixture, found[i]), 1);
	assert_int_equal(total_of(fixture, "wh OR os"), 0);
}

/* --- spelling against a plain comparison -------------------------------------------------- */

#define LISTINGS 12
#define EACH     80 /* words of a listing */
#define LONGEST  10 /* characters */
#define ASKED    200
#define ROOM     5
#define SEED     5u

/* A word of four letters, of Latin or of Cyrillic, which has two bytes for each. */
struct word {
	unsigned letters[LONGEST], len;
};

static struct word make_word(uint32_t *seed)
{
	unsigned script, letters[LONGEST + 2];
	struct word word;

	for (size_t i = 0; i < LONGEST + 2; i++)
		letters[i] = (*seed = *seed * 1664525u + 1013904223u) >> 16;
	script = letters[0] % 3 == 0 ? 0x431 : 'a';
	word.len = 4 + letters[1] % (LONGEST - 3);
	for (size_t i = 0; i < word.len; i++)
		word.letters[i] = script + letters[2 + i] % 4;
	return word;
}

static size_t write_word(const struct word *word, char *to)
{
	size_t len = 0;

	for (size_t i = 0; i < word->len; i++) {
		unsigned c = word->letters[i];

		if (c >= 0x80)
			to[len++] = (char)(0xc0 | c >> 6);
		to[len++] = (char)(c >= 0x80 ? 0x80 | (c & 0x3f) : c);
	}
	to[len] = '\0';
	return len;
}

static unsigned edits_between(const struct word *a, const struct word *b)
{
	unsigned rows[LONGEST + 1][LONGEST + 1];

	for (size_t i = 0; i <= a->len; i++)
		for (size_t k = 0; k <= b->len; k++) {
			unsigned best = (unsigned)(i + k);

			if (i > 0 && k > 0)
				best = rows[i - 1][k - 1] +
				       (a->letters[i - 1] != b->letters[k - 1]);
			if (i > 0 && rows[i - 1][k] + 1 < best)
				best = rows[i - 1][k] + 1;
			if (k > 0 && rows[i][k - 1] + 1 < best)
				best = rows[i][k - 1] + 1;
			if (i > 1 && k > 1 && a->letters[i - 1] == b->letters[k - 2] &&
			    a->letters[i - 2] == b->letters[k - 1] && rows[i - 2][k - 2] + 1 < best)
				best = rows[i - 2][k - 2] + 1;
			rows[i][k] = best;
		}
	return rows[a->len][b->len];
}

/* How many different words are so many edits away, with the same first letter or with another. */
static void count_near(const struct word *words, const struct word *asked, unsigned counts[2][3])
{
	memset(counts, 0, 2 * sizeof *counts);
	for (size_t i = 0; i < LISTINGS * EACH; i++) {
		unsigned edits = edits_between(&words[i], asked);
		bool again = false;

		for (size_t k = 0; k < i && edits < 3; k++)
			again = again || edits_between(&words[k], &words[i]) == 0;
		if (edits < 3 && !again)
			counts[words[i].letters[0] != asked->letters[0]][edits]++;
	}
}

/* Each term that does not begin as one does is reached as if all between had been read. */
static void check_leave(struct catalog_cursor *cursor, uint32_t segment)
{
	static const uint8_t first[] = {CATALOG_INDEX_TERMS_WORD};
	struct catalog_index_reader reader = {0}, other = {0};
	struct catalog_span from = {first, 1};
	int r = catalog_index_terms_begin(cursor, &reader, segment, from, CATALOG_INDEX_AT);

	for (size_t n = 1; r == 0; n++) {
		size_t len = 1 + n % 4 < reader.term_len ? 1 + n % 4 : reader.term_len;
		uint8_t begun[4];
		int left;

		memcpy(begun, reader.term, len);
		from = (struct catalog_span){reader.term, reader.term_len};
		assert_int_equal(
			catalog_index_terms_begin(cursor, &other, segment, from, CATALOG_INDEX_AT),
			0);
		left = catalog_index_terms_leave(cursor, &other, len);
		do
			r = catalog_index_terms_next(cursor, &reader);
		while (r == 0 && reader.term_len >= len && memcmp(reader.term, begun, len) == 0);
		assert_int_equal(left, r);
		if (r == 0) {
			assert_int_equal(other.term_len, reader.term_len);
			assert_memory_equal(other.term, reader.term, reader.term_len);
			assert_int_equal(other.list.count, reader.list.count);
		}
	}
	assert_int_equal(r, -ENOENT);
	catalog_index_terms_end(&reader);
	catalog_index_terms_end(&other);
}

static void test_words_that_are_nearly_one_are_found_as_if_all_were_compared(void **state)
{
	static struct word words[LISTINGS * EACH];
	struct catalog_index_spelled found[ROOM];
	struct catalog_index_state index;
	struct catalog_cursor *cursor;
	struct catalog_txn *txn;
	uint32_t seed = SEED;

	for (size_t i = 0; i < LISTINGS; i++) {
		char title[EACH * (2 * LONGEST + 1) + 1];
		size_t len = 0;

		for (size_t k = 0; k < EACH; k++) {
			words[i * EACH + k] = make_word(&seed);
			len += write_word(&words[i * EACH + k], title + len);
			title[len++] = ' ';
		}
		title[len - 1] = '\0';
		add(*state, i, titled("und", title));
	}
	assert_int_equal(catalog_store_begin(((struct fixture *)*state)->store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &index), 0);
	for (size_t i = 0; i < ASKED; i++) {
		struct word asked = make_word(&seed);
		char text[2 * LONGEST + 1];
		size_t len = write_word(&asked, text), count, all = 0;
		unsigned most = catalog_index_spell_edits(asked.len), counts[2][3], at = 0;
		const unsigned *near = counts[0];

		count_near(words, &asked, counts);
		for (size_t e = 0; e <= most; e++)
			all += near[e];
		near = all > 0 ? counts[0] : counts[1];
		for (size_t e = 0; all == 0 && e <= most; e++)
			at += near[e];
		all += at;
		assert_int_equal(catalog_index_spell_near(
					 txn, &index, (struct catalog_span){(uint8_t *)text, len},
					 found, ROOM, &count),
				 0);
		assert_int_equal(count, all < ROOM ? all : ROOM);
		at = 0;
		for (size_t k = 0, given = 0; k < count; k++, given++) {
			for (; given == near[at]; given = 0)
				at++;
			assert_int_equal(found[k].edits, at);
		}
	}
	assert_int_equal(catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &cursor), 0);
	for (size_t i = 0; i < index.count; i++)
		check_leave(cursor, index.segments[i].id);
	catalog_store_cursor_close(cursor);
	catalog_index_segment_state_close(&index);
	catalog_store_end(txn);
}

static void test_what_has_some_words_follows_where_few_have_all(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_query query = {.text = "population rainfall", .lenient = true};
	struct catalog_found found;

	add(fixture, 0, titled("en", "Population"));
	add(fixture, 1, titled("en", "Rainfall"));
	assert_int_equal(total_of(fixture, "population rainfall"), 0);
	found = ask(fixture, query);
	assert_int_equal(found.total, 0);
	assert_int_equal(found.more, 2);
	assert_int_equal(found.count, 2);
	catalog_index_found_close(&found);
	/* Long, so that its score is the least, but it has both. */
	add(fixture, 2,
	    titled("en", "On the many ways in which the population of a region may be "
			 "told from its rainfall, and the other way round"));
	found = ask(fixture, query);
	assert_int_equal(found.total, 1);
	assert_int_equal(found.more, 2);
	assert_int_equal(found.hits[0].index, 2);
	assert_int_equal(found.count, 3);
	catalog_index_found_close(&found);
	query.sort = CATALOG_QUERY_BY_ENTRY;
	found = ask(fixture, query);
	assert_int_equal(found.total, 1);
	assert_int_equal(found.more, 0);
	catalog_index_found_close(&found);
	/* Small words need not be there. */
	found = ask(fixture,
		    (struct catalog_query){.text = "what is the rainfall", .lenient = true});
	assert_int_equal(found.total, 2);
	assert_int_equal(found.more, 0);
	catalog_index_found_close(&found);
}

static void test_words_by_the_way_in_another_language_come_last(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_value *listing = titled("fr", "Pompiers"), *text = catalog_value_new_map();
	char long_text[1000];
	int len = snprintf(long_text, sizeof long_text, "accidents, car");
	struct catalog_found found;

	while (len < 800)
		len += snprintf(long_text + len, sizeof long_text - (size_t)len, " selon la ville");
	put(text, "fr", catalog_value_new_string(long_text));
	put(listing, "description", text);
	add(fixture, 0, titled("en", "Car sales"));
	add(fixture, 1, listing);
	found = ask(fixture, (struct catalog_query){.text = "car accidents",
						    .languages = catalog_index_text_language("en"),
						    .lenient = true});
	assert_int_equal(found.total, 1);
	assert_int_equal(found.count, 2);
	assert_int_equal(found.hits[0].index, 0);
	catalog_index_found_close(&found);
}

static void test_what_has_a_part_follows_where_nobody_has_the_compound(void **state)
{
	static const struct {
		const char *text;
		size_t first, total, count;
	} questions[] = {{"Trinkwasserbrunnen", 0, 0, 2}, /* either part is a word */
			 {"Höhenbaumbrunnen", 0, 0, 3},   /* the first and the last of three */
			 {"Trinkwasserspender", 1, 0, 1}, /* the first alone */
			 {"Baumhöhe", 2, 1, 3}};          /* both, in one listing */
	struct fixture *fixture = *state;

	add(fixture, 0, titled("de", "Brunnen"));
	add(fixture, 1, titled("de", "Analysen von Trinkwasser der Stadt und ihrer Nachbarn"));
	add(fixture, 2, titled("de", "Baum: Art, Höhe"));
	add(fixture, 3, titled("de", "Baum"));
	add(fixture, 4, titled("de", "Höhe"));
	for (size_t i = 0; i < sizeof questions / sizeof *questions; i++) {
		struct catalog_found found =
			ask(fixture,
			    (struct catalog_query){.text = questions[i].text,
						   .languages = catalog_index_text_language("de"),
						   .lenient = true});

		assert_int_equal(found.total, questions[i].total);
		assert_int_equal(found.count, questions[i].count);
		assert_int_equal(found.hits[0].index, questions[i].first);
		catalog_index_found_close(&found);
	}
}

static void test_a_compound_is_found_by_whoever_types_it(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_found found;

	add(fixture, 0, titled("de", "Belastung durch Feinstaub"));
	add(fixture, 1, titled("en", "Dust in the air"));
	found = ask(fixture, (struct catalog_query){.text = "Feinstaubbelastung",
						    .languages = catalog_index_text_language("en"),
						    .lenient = true});
	assert_int_equal(found.total, 1);
	assert_int_equal(found.hits[0].index, 0);
	catalog_index_found_close(&found);
}

static void test_a_title_as_a_filter_is_never_left_out(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_found first, found;

	add(fixture, 0, titled("en", "Wells"));
	add(fixture, 1, titled("en", "Wells and pumps of the north"));
	first = ask(fixture, (struct catalog_query){.text = "wells", .gather = true});
	assert_int_equal(first.count, 2);
	found = ask(fixture, (struct catalog_query){.text = "wells",
						    .title = first.hits[0].title,
						    .lenient = true});
	assert_int_equal(found.count, 1);
	assert_int_equal(found.more, 0);
	catalog_index_found_close(&found);
	catalog_index_found_close(&first);
}

static void test_a_filter_finds_what_its_facet_counts(void **state)
{
	struct catalog_value *issued = titled("en", "Wells"), *modified = titled("en", "Lakes");
	struct catalog_value *file = catalog_value_new_map();
	struct fixture *fixture = *state;

	put(issued, "issued", catalog_value_new_string("2019-03-01"));
	put(issued, "frequency", catalog_value_new_string("yearly"));
	put(issued, "theme", list_of(catalog_value_new_string("休閒旅遊 (72)")));
	put(issued, "license",
	    catalog_value_new_string("https://creativecommons.org/licenses/by/3.0/"));
	put(modified, "modified", catalog_value_new_string("2020-05-01"));
	put(modified, "license",
	    catalog_value_new_string("https://creativecommons.org/licenses/by/3.0/us/"));
	put(modified, "theme", list_of(catalog_value_new_string("Environment")));
	put(file, "format", catalog_value_new_string("text/csv"));
	put(modified, "distribution", list_of(file));
	add(fixture, 0, issued);
	add(fixture, 1, modified);
	assert_int_equal(total_of(fixture, "year:2020"), 1);
	assert_int_equal(total_of(fixture, "year:2019..2020"), 2);
	assert_int_equal(total_of(fixture, "year:..2019"), 1);
	assert_int_equal(total_of(fixture, "year:2021.."), 0);
	assert_int_equal(total_of(fixture, "year:2019-03"), 1);
	assert_int_equal(total_of(fixture, "frequency:annual"), 1);
	assert_int_equal(total_of(fixture, "theme:休閒旅遊"), 1);
	assert_int_equal(total_of(fixture, "licence:creativecommons.org/licenses/by/3.0/us"), 1);
	/* One text for several values. */
	assert_int_equal(total_of(fixture, "licence:\"CC BY\""), 2);
	assert_int_equal(total_of(fixture, "licence:cc-by"), 2);
	assert_int_equal(total_of(fixture, "licence:cc-by-sa"), 0);
	assert_int_equal(total_of(fixture, "region:\"sub-saharan africa\""), 2);
	assert_int_equal(total_of(fixture, "region:\"West Africa\""), 0);
	assert_int_equal(total_of(fixture, "format:json,csv"), 1);
	assert_int_equal(total_of(fixture, "theme:heal,envi"), 1);
}

static void test_the_last_part_of_a_compound_is_found_in_others(void **state)
{
	static const char *const titles[] = {"Baumstandorte", "Baum", "Wege", "Standorte"};
	struct fixture *fixture = *state;
	struct catalog_found found;

	for (unsigned i = 0; i < sizeof titles / sizeof *titles; i++)
		add(fixture, i, titled("de", titles[i]));
	found = ask(fixture, (struct catalog_query){.text = "Wegebaum",
						    .languages = catalog_index_text_language("de"),
						    .lenient = true});
	assert_int_equal(found.total, 0);
	assert_int_equal(found.count, 3); /* all but the last */
	for (size_t i = 0; i < found.count; i++)
		assert_int_not_equal(found.hits[i].index, 3);
	catalog_index_found_close(&found);
}

static void test_a_compound_may_begin_with_a_form_of_the_word(void **state)
{
	static const char *const questions[] = {"Hund", "Kind", "Straße"};
	static const char *const titles[] = {"Hundewiesen",    "Kindergärten", "Straßenverzeichnis",
					     "Hunderttausend", "Wiesen",       "Gärten",
					     "Verzeichnis",    "Hunde",        "Kinder",
					     "Straßen"};
	struct fixture *fixture = *state;

	for (unsigned i = 0; i < sizeof titles / sizeof *titles; i++)
		add(fixture, i, titled("de", titles[i]));
	for (size_t i = 0; i < sizeof questions / sizeof *questions; i++) {
		struct catalog_found found =
			ask(fixture,
			    (struct catalog_query){.text = questions[i],
						   .languages = catalog_index_text_language("de"),
						   .lenient = true});

		if (found.total != 2) /* the word itself, and its compound */
			fail_msg("\"%s\" finds %u", questions[i], (unsigned)found.total);
		catalog_index_found_close(&found);
	}
}

static void test_a_language_has_one_name_for_its_filter_and_stems(void **state)
{
	static const char *const names[] = {"spa", "Spanish", "es-AR", "es"};
	struct fixture *fixture = *state;

	for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
		struct catalog_value *listing = titled("und", "Tasas");

		put(listing, "language", list_of(catalog_value_new_string(names[i])));
		add(fixture, i, listing);
	}
	assert_int_equal(total_of(fixture, "tasa language:es"), sizeof names / sizeof *names);
}

static struct catalog_value *constraint(const char *left, const char *right)
{
	struct catalog_value *map = catalog_value_new_map();

	put(map, "leftOperand", catalog_value_new_string(left));
	put(map, "operator", catalog_value_new_string("eq"));
	put(map, "rightOperand", catalog_value_new_string(right));
	return map;
}

static void test_usage_filters_and_counts_listings(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_value *listing = titled("en", "Wells"), *rule = catalog_value_new_map();
	struct catalog_value *policy = catalog_value_new_map();
	struct catalog_query query = {.text = "wells",
				      .usage = "research in KE",
				      .usage_answer = CATALOG_USE_YES,
				      .facets = 1u << CATALOG_INDEX_FACET_POLICY};
	struct catalog_found found;

	put(rule, "action", catalog_value_new_string("odrl:use"));
	put(rule, "constraint", list_of(constraint("odrl:purpose", "research")));
	put(policy, "permission", list_of(rule));
	put(listing, "policy", list_of(policy));
	add(fixture, 0, listing);
	add(fixture, 1, titled("en", "Wells"));
	found = ask(fixture, query);
	assert_int_equal(found.total, 1);
	assert_int_equal(found.hits[0].index, 0);
	assert_int_equal(found.usage[CATALOG_USE_YES], 1);
	catalog_index_found_close(&found);
	query.usage_answer = CATALOG_USE_ASK;
	found = ask(fixture, query);
	assert_int_equal(found.total, 1);
	assert_int_equal(found.hits[0].index, 1);
	assert_int_equal(found.usage[CATALOG_USE_UNSAID], 1);
	catalog_index_found_close(&found);
}

TEST_MAIN("catalog/search/index/words",
	  A_TEST(test_words_are_found_as_people_of_each_language_write_them),
	  A_TEST(test_a_question_may_be_a_sentence), A_TEST(test_a_stem_of_two_letters_is_none),
	  A_TEST(test_a_doi_finds_its_listing), A_TEST(test_a_slip_of_the_finger_is_forgiven),
	  A_TEST(test_a_misspelling_is_corrected_although_it_matches),
	  A_TEST(test_a_typed_word_outweighs_a_corrected_one),
	  A_TEST(test_a_corrected_place_is_a_place),
	  A_TEST(test_words_for_dataset_are_optional_beside_a_topic),
	  A_TEST(test_a_format_is_preferred_and_hides_nothing),
	  A_TEST(test_suggestions_fit_the_earlier_words),
	  A_TEST(test_words_inside_a_camel_case_title_are_found),
	  A_TEST(test_words_that_are_nearly_one_are_found_as_if_all_were_compared),
	  A_TEST(test_what_has_some_words_follows_where_few_have_all),
	  A_TEST(test_words_by_the_way_in_another_language_come_last),
	  A_TEST(test_what_has_a_part_follows_where_nobody_has_the_compound),
	  A_TEST(test_a_compound_is_found_by_whoever_types_it),
	  A_TEST(test_a_title_as_a_filter_is_never_left_out),
	  A_TEST(test_a_filter_finds_what_its_facet_counts),
	  A_TEST(test_the_last_part_of_a_compound_is_found_in_others),
	  A_TEST(test_a_compound_may_begin_with_a_form_of_the_word),
	  A_TEST(test_a_language_has_one_name_for_its_filter_and_stems),
	  A_TEST(test_usage_filters_and_counts_listings))
