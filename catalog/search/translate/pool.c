#include "catalog/search/translate/pool.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"

#define ROWS_MAX 4000 /* examined for one phrase */

#define LONGER 0.6f /* factor for a form longer than the query word: an unlikely lemma */
#define PHRASE 0.3f /* factor for a form with stop words: "to waste", "by birth" */
#define LIKE   0.1f /* minimum likeness */

#define GENDER 0.2f /* factor for an Arabic word without the query's feminine ending */

#define ARTICLE   "ال"
#define FEMININE  "ه" /* after folding */
#define FEMININES "ات"

static uint32_t hash_of(const char *language, const char *text)
{
	uint32_t hash = 2166136261u; /* FNV-1a */

	for (; *language != '\0'; language++)
		hash = (hash ^ (uint8_t)*language) * 16777619u;
	for (; *text != '\0'; text++)
		hash = (hash ^ (uint8_t)*text) * 16777619u;
	return hash;
}

void catalog_words_pool_add(struct catalog_words_pool *pool, const char *language, const char *text,
			    float weight)
{
	uint32_t hash = hash_of(language, text);
	uint64_t *word = &pool->hashes[hash / 64 % (sizeof pool->hashes / sizeof *pool->hashes)];
	uint64_t bit = UINT64_C(1) << hash % 64;
	struct catalog_words_candidate *item;

	if (pool->count == 0)
		memset(pool->hashes, 0, sizeof pool->hashes);
	for (size_t i = 0; (*word & bit) != 0 && i < pool->count; i++) {
		item = &pool->items[i];
		if (item->hash == hash && strcmp(item->text, text) == 0 &&
		    strcmp(item->language, language) == 0) {
			item->weight += weight;
			return;
		}
	}
	if (pool->count == CATALOG_WORDS_POOL_MAX)
		return;
	item = &pool->items[pool->count++];
	*word |= bit;
	item->hash = hash;
	item->weight = weight;
	memcpy(item->language, language, strlen(language) + 1);
	memcpy(item->text, text, strlen(text) + 1);
}

static int compare(const void *a, const void *b)
{
	const struct catalog_words_candidate *x = a, *y = b;
	int order = strcmp(x->language, y->language);

	if (order == 0)
		order = (x->weight < y->weight) - (x->weight > y->weight);
	return order != 0 ? order : strcmp(x->text, y->text);
}

void catalog_words_pool_sort(struct catalog_words_pool *pool)
{
	qsort(pool->items, pool->count, sizeof *pool->items, compare);
}

/* Adjacent rows for the same pair of words, with a weight for each dictionary direction. */
struct group {
	char form[CATALOG_WORDS_TABLE_TEXT_BYTES], to[CATALOG_WORDS_TABLE_TAG_BYTES],
		text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	float ways[2];
};

/* A form without Arabic's article, which some dictionaries give with each noun. */
static const char *without_article(const char *form)
{
	size_t len = strlen(ARTICLE);

	return strncmp(form, ARTICLE, len) == 0 && strlen(form) >= 2 * len ? form + len : form;
}

/* The length of a word without an ending; 0 if it does not have that ending. */
static size_t len_before(const char *word, const char *ending)
{
	size_t len = strlen(word), own = strlen(ending);

	return len > own && strcmp(word + len - own, ending) == 0 ? len - own : 0;
}

/* The likelihood that `asked` means a dictionary form with the same stems. */
static float likeness(const char *form, const char *asked)
{
	size_t len, asked_len, bare, same = 0;
	float part;

	form = without_article(form);
	asked = without_article(asked);
	len = strlen(form);
	asked_len = strlen(asked);

	if (strcmp(form, asked) == 0)
		return 1;
	if (strchr(form, ' ') != NULL && strchr(asked, ' ') == NULL)
		return PHRASE;
	/* An Arabic plural in "ات" usually belongs to the feminine.  A form with neither ending is
	 * usually another word: "libraries" does not mean "office". */
	bare = len_before(asked, FEMININES);
	if (bare > 0 && strncmp(form, asked, bare) == 0 && strcmp(form + bare, FEMININE) == 0)
		return 1;
	if ((len == bare || len == len_before(asked, FEMININE)) && strncmp(form, asked, len) == 0)
		return GENDER;
	while (form[same] != '\0' && form[same] == asked[same])
		same++;
	part = (float)same / (float)(len > asked_len ? len : asked_len);
	part *= len > asked_len ? LONGER * part : part;
	return part > LIKE ? part : LIKE;
}

/* Whether two words differ by more than an inflection, in a language whose stemmer gives unrelated
 * words one stem: "casos" and "casas". */
static bool is_unrelated(const char *language, const char *form, const char *asked)
{
	size_t len = strlen(form), asked_len = strlen(asked), same = 0;
	const char *rest;

	if (!catalog_one_of_words(language, "de es fr pt") || strchr(asked, ' ') != NULL)
		return false;
	while (form[same] != '\0' && form[same] == asked[same])
		same++;
	rest = (len < asked_len ? form : asked) + same;
	return rest[0] != '\0' && strcmp(rest, "ao") != 0 && /* estação, estações */
	       (rest[1] != '\0' || rest[0] == 's' ||
		(len == asked_len && strchr("ao", rest[0]) == NULL));
}

static void end_group(struct catalog_words_pool *pool, const struct group *group, const char *form,
		      float weight)
{
	float both = (group->ways[0] + group->ways[1]) / 2;

	if (both > 0)
		catalog_words_pool_add(pool, group->to, group->text,
				       both * weight * likeness(group->form, form));
}

int catalog_words_pool_look_up(struct catalog_words_pool *pool,
			       const struct catalog_words_table *table, const char *language,
			       const struct catalog_words_phrase *phrase, const char *only,
			       float weight)
{
	struct catalog_words_row row;
	struct catalog_words_reader reader;
	struct group group = {.ways = {0, 0}};
	int r = catalog_words_table_seek_stems(table, language, phrase->stems, &reader);

	for (size_t i = 0; r == 0 && i < ROWS_MAX; i++) {
		float own;

		r = catalog_words_table_next(&reader, &row);
		if (r != 0 || strcmp(row.from, language) != 0 ||
		    strcmp(row.stems, phrase->stems) != 0)
			break;
		if (only[0] != '\0' && strcmp(row.to, only) != 0)
			continue;
		/* A phrase has the stem of its main word, but "owing to" is no form of "owe". */
		if (phrase->count == 1 && strchr(row.form, ' ') != NULL &&
		    !catalog_one_of_words(phrase->form, row.form))
			continue;
		/* The vocabulary is too small for the right word to outweigh a wrong one. */
		if (row.to[0] == '\0' &&
		    (row.is_reverse ? strcmp(row.form, phrase->form) != 0
				    : is_unrelated(language, row.form, phrase->form)))
			continue;
		if (strcmp(row.form, group.form) != 0 || strcmp(row.to, group.to) != 0 ||
		    strcmp(row.text, group.text) != 0) {
			end_group(pool, &group, phrase->form, weight);
			group = (struct group){.ways = {0, 0}};
			memcpy(group.form, row.form, strlen(row.form) + 1);
			memcpy(group.to, row.to, strlen(row.to) + 1);
			memcpy(group.text, row.text, strlen(row.text) + 1);
		}
		own = 1 / (1 + 0.5f * (float)(row.rank - 1));
		if (group.ways[row.is_reverse] < own)
			group.ways[row.is_reverse] = own;
	}
	end_group(pool, &group, phrase->form, weight);
	return r == -ENOENT ? 0 : r;
}
