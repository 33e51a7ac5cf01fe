#include "catalog/search/translate/rarity.h"

#include <errno.h>
#include <math.h>
#include <string.h>

#include "catalog/search/query/filter.h"
#include "catalog/search/lists/terms.h"

#define LEAST 0.3f /* of the average in a language */

/* Count the listings that are in a language. */
static int count_spoken(struct catalog_index_prepared *question, const char *language,
			uint64_t *ret_count)
{
	struct catalog_buffer values = {0};
	int r = catalog_index_filter_read(question->txn, question->state, question->text,
					  CATALOG_INDEX_FACET_LANGUAGE, language, strlen(language),
					  &values);
	size_t len;

	*ret_count = 0;
	for (size_t at = 0; r == 0 && at < values.len; at += 2 + len) {
		len = values.bytes[at] | (size_t)values.bytes[at + 1] << 8;
		for (size_t s = 0; r == 0 && s < question->state->count; s++) {
			struct catalog_index_list list = {.count = 0};

			r = catalog_index_terms_find(
				question->cursor, question->state->segments[s].id,
				(struct catalog_span){values.bytes + at + 2, len}, &list);
			*ret_count += list.count;
			r = r == -ENOENT ? 0 : r;
		}
	}
	catalog_buffer_close(&values);
	return r;
}

/* How rare a word is among the listings of a language; 0 if it means nothing there. */
static float weigh_word(const struct catalog_words_meant *meant, size_t count, const char *language,
			size_t nth, double spoken)
{
	double found = 0;

	for (size_t i = 0; i < count; i++)
		if (nth >= meant[i].first && nth < meant[i].first + meant[i].count &&
		    strcmp(meant[i].language, language) == 0)
			found += (double)meant[i].found * (double)meant[i].weight;
	if (found <= 0)
		return 0;
	found = fmin(found, spoken);
	return (float)log(1 + (spoken - found + 0.5) / (found + 0.5));
}

/* Let the words tell as much together in each language as they do on average. */
static void level(struct catalog_words_rarity *rarity, size_t words)
{
	float sums[CATALOG_WORDS_LANGUAGE_MAX] = {0}, sum = 0;
	size_t known[CATALOG_WORDS_LANGUAGE_MAX] = {0}, all = 0;

	for (size_t i = 0; i < rarity->count; i++) {
		for (size_t w = 0; w < words; w++) {
			sums[i] += rarity->spoken[i].words[w];
			known[i] += rarity->spoken[i].words[w] > 0;
		}
		sum += sums[i];
		all += known[i];
	}
	for (size_t i = 0; i < rarity->count; i++)
		for (size_t w = 0; w < words; w++) {
			float *own = &rarity->spoken[i].words[w];

			*own = fmaxf(LEAST, sums[i] > 0 ? *own * (float)known[i] / sums[i] : 1) *
			       (all > 0 ? sum / (float)all : 1);
		}
}

int catalog_words_rarity_weigh(struct catalog_index_prepared *question, size_t words,
			       const struct catalog_words_meant *meant, size_t count,
			       struct catalog_words_rarity *ret_rarity)
{
	struct catalog_words_rarity *rarity = ret_rarity;

	rarity->count = 0;
	for (size_t i = 0; i < count; i++) {
		const char *language = meant[i].language;
		uint64_t spoken;
		size_t at = 0;
		int r;

		while (at < rarity->count && strcmp(rarity->spoken[at].language, language) != 0)
			at++;
		if (at < rarity->count || at == CATALOG_WORDS_LANGUAGE_MAX)
			continue;
		r = count_spoken(question, language, &spoken);
		if (r != 0)
			return r;
		rarity->count++;
		memcpy(rarity->spoken[at].language, language, sizeof meant[i].language);
		for (size_t w = 0; w < words; w++)
			rarity->spoken[at].words[w] =
				weigh_word(meant, count, language, w, (double)spoken);
	}
	level(rarity, words);
	return 0;
}

float catalog_words_rarity_of(const struct catalog_words_rarity *rarity, const char *language,
			      size_t nth)
{
	for (size_t i = 0; i < rarity->count; i++)
		if (strcmp(rarity->spoken[i].language, language) == 0)
			return rarity->spoken[i].words[nth];
	return 1; /* nobody asks */
}
