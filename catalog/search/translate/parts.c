#include "catalog/search/translate/parts.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/search/index/ending.h"

#define CHINESE     "zh"
#define PART_BYTES  6 /* two characters */
#define SLOTS       1024
#define VOTES_LEAST 3 /* also of one word in two scripts and another */
#define VOTES_MOST  6
#define VOTE        0.1f /* what each counts, beside 1 of a sure translation */
#define FIRST_LEAST 3    /* bytes */
#define LAST_LEAST  4
#define PIECE_MAX   2 /* bytes */

/* Whether a table has a phrase with these stems. */
static int is_known(const struct catalog_words_table *table, const char *language,
		    const struct catalog_words_phrase *phrase, bool *ret_is)
{
	struct catalog_words_row row;
	struct catalog_words_reader reader;
	int r = catalog_words_table_seek_stems(table, language, phrase->stems, &reader);

	*ret_is = false;
	if (r == 0)
		r = catalog_words_table_next(&reader, &row);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	*ret_is = strcmp(row.from, language) == 0 && strcmp(row.stems, phrase->stems) == 0;
	return 0;
}

int catalog_words_parts_is_piece(const struct catalog_words_table *table, const char *language,
				 const struct catalog_words_word *words, size_t count, size_t nth,
				 bool *ret_is)
{
	int r = 0;

	*ret_is = false;
	if (strlen(words[nth].form) > PIECE_MAX)
		return 0;
	for (size_t i = nth > 0 ? nth - 1 : 0; r == 0 && !*ret_is && i <= nth && i + 1 < count;
	     i++) {
		struct catalog_words_phrase phrase;

		if (words[i + 1].is_joined &&
		    catalog_words_phrase_join(words + i, 2, &phrase) == 0 && !words[i].is_small &&
		    !words[i + 1].is_small)
			r = is_known(table, language, &phrase, ret_is);
	}
	return r;
}

/* --- German compounds --------------------------------------------------------------------- */

/* Read a part, and tell whether it is one word that the table has. */
static int read_part(const struct catalog_words_table *table, struct catalog_index_text *text,
		     const char *language, struct catalog_span bytes,
		     struct catalog_words_word *ret_part, bool *ret_is)
{
	struct catalog_words_phrase phrase;
	int r = catalog_words_phrase_read(text, language, bytes, &phrase);

	*ret_is = false;
	if (r != 0 || phrase.count != 1 || phrase.words[0].is_small)
		return r == -ENOENT || r == -E2BIG ? 0 : r;
	*ret_part = phrase.words[0];
	return is_known(table, language, &phrase, ret_is);
}

/* The first part, also without what joins it to the next: the "s" of "Haushaltsplan". */
static int read_first(const struct catalog_words_table *table, struct catalog_index_text *text,
		      const char *language, struct catalog_span bytes,
		      struct catalog_words_word *ret_part, bool *ret_is)
{
	static const char *const joints[] = {"", "s", "es", "n", "en", "er", "e"};
	int r = 0;

	*ret_is = false;
	for (size_t i = 0; r == 0 && !*ret_is && i < sizeof joints / sizeof *joints; i++) {
		size_t len = strlen(joints[i]);

		if (bytes.len >= len + FIRST_LEAST &&
		    memcmp(bytes.bytes + bytes.len - len, joints[i], len) == 0)
			r = read_part(table, text, language,
				      (struct catalog_span){bytes.bytes, bytes.len - len}, ret_part,
				      ret_is);
	}
	return r;
}

/* The longest first part that leaves another word. */
static int split_chinese(const struct catalog_words_table *table, struct catalog_index_text *text,
			 const uint8_t *bytes, size_t len, struct catalog_words_word ret_parts[2])
{
	for (size_t at = len; at >= PART_BYTES; at--) {
		bool is = false;
		int r;

		if (at == len || U8_IS_TRAIL(bytes[at]))
			continue;
		r = read_part(table, text, CHINESE, (struct catalog_span){bytes, at}, &ret_parts[0],
			      &is);
		if (r == 0 && is)
			r = read_part(table, text, CHINESE,
				      (struct catalog_span){bytes + at, len - at}, &ret_parts[1],
				      &is);
		if (r != 0 || is)
			return r;
	}
	return -ENOENT;
}

int catalog_words_parts_split(const struct catalog_words_table *table,
			      struct catalog_index_text *text, const char *language,
			      const char *word, struct catalog_words_word ret_parts[2])
{
	const uint8_t *bytes = (const uint8_t *)word;
	size_t len = strlen(word);

	if (strcmp(language, CHINESE) == 0)
		return split_chinese(table, text, bytes, len, ret_parts);
	if ((catalog_index_text_language(language) & catalog_index_ending_languages()) == 0)
		return -ENOENT;
	/* The longest last part: it is the least likely to be one by chance. */
	for (size_t at = FIRST_LEAST; at + LAST_LEAST <= len; at++) {
		bool is = false;
		int r;

		if (U8_IS_TRAIL(bytes[at]))
			continue;
		r = read_part(table, text, language, (struct catalog_span){bytes + at, len - at},
			      &ret_parts[1], &is);
		if (r == 0 && is)
			r = read_first(table, text, language, (struct catalog_span){bytes, at},
				       &ret_parts[0], &is);
		if (r != 0 || is)
			return r;
	}
	return -ENOENT;
}

static bool has_word(const char *text, const char *word)
{
	for (const char *at = strcasestr(text, word); at != NULL; at = strcasestr(at + 1, word))
		if (at == text || at[-1] == ' ' || at[-1] == '-')
			return true;
	return false;
}

bool catalog_words_parts_tells(const struct catalog_words_step *part, size_t part_count,
			       const struct catalog_words_step *whole, size_t whole_count)
{
	for (size_t i = 0; i < part_count; i++)
		for (size_t k = 0; k < whole_count; k++)
			if (has_word(whole[k].text, part[i].text))
				return true;
	return false;
}

/* --- Chinese ones ------------------------------------------------------------------------- */

struct vote {
	char part[PART_BYTES + 1];
	unsigned count;
};

static void vote(struct vote votes[SLOTS], const char *part)
{
	uint32_t hash = 2166136261u; /* FNV-1a */
	size_t at;

	for (size_t i = 0; i < PART_BYTES; i++)
		hash = (hash ^ (uint8_t)part[i]) * 16777619u;
	for (at = hash % SLOTS;
	     votes[at].count > 0 && memcmp(votes[at].part, part, PART_BYTES) != 0;)
		at = (at + 1) % SLOTS;
	memcpy(votes[at].part, part, PART_BYTES);
	votes[at].count++;
}

/* Whether a part is of two characters that are Chinese, and no number: 三七開 is thirty percent
 * failure, but 三七 is found in leases of 37.5 percent. */
static bool is_part(const char *part)
{
	static const char numerals[] = "一二三四五六七八九十百千";

	if (memmem(numerals, sizeof numerals - 1, part, PART_BYTES / 2) != NULL &&
	    memmem(numerals, sizeof numerals - 1, part + PART_BYTES / 2, PART_BYTES / 2) != NULL)
		return false;
	return (uint8_t)part[0] >= 0xe3 && (uint8_t)part[0] <= 0xe9 && (uint8_t)part[3] >= 0xe3 &&
	       (uint8_t)part[3] <= 0xe9;
}

int catalog_words_parts_add_common(struct catalog_words_pool *pool,
				   const struct catalog_words_table *table,
				   struct catalog_index_text *text)
{
	struct vote votes[SLOTS] = {{.count = 0}};
	struct catalog_words_phrase phrase; /* in the loop, it would be cleared for every slot */
	int r = 0;

	static_assert(2 * CATALOG_WORDS_POOL_MAX < SLOTS, "there is always a free slot");
	for (size_t i = 0; i < pool->count; i++) {
		const char *word = pool->items[i].text;
		size_t len = strlen(word);

		if (strcmp(pool->items[i].language, CHINESE) != 0 || len <= PART_BYTES)
			continue;
		if (is_part(word))
			vote(votes, word);
		if (is_part(word + len - PART_BYTES))
			vote(votes, word + len - PART_BYTES);
	}
	for (size_t i = 0; r == 0 && i < SLOTS; i++) {
		unsigned count = votes[i].count < VOTES_MOST ? votes[i].count : VOTES_MOST;
		bool is = false;

		if (count < VOTES_LEAST)
			continue;
		r = catalog_words_phrase_read(
			text, CHINESE,
			(struct catalog_span){(const uint8_t *)votes[i].part, PART_BYTES}, &phrase);
		if (r == 0)
			r = is_known(table, CHINESE, &phrase, &is);
		if (is)
			catalog_words_pool_add(pool, CHINESE, votes[i].part, VOTE * (float)count);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	return r;
}
