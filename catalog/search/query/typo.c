#include "catalog/search/query/typo.h"

#include <errno.h>
#include <string.h>

#include "catalog/search/query/spell.h"

#define TYPOS_MAX   3 /* words that stand in for one that is not there */
#define BEGUN_MAX   8 /* likewise, where it is the beginning of them */
#define BEGUN_SURE  5
#define BEGUN_MORE  4    /* that follow a shorter one */
#define BEGUN_LEAST 3    /* bytes of a beginning */
#define DENSE       0xe0 /* first byte of letters from U+0800 on */

/* The place of a word among a leaf's terms, of which the first is as it was typed; 0: it is none.
 */
static size_t place_of(const struct catalog_index_plan *plan, const struct catalog_index_leaf *leaf,
		       const struct catalog_index_spelled *word)
{
	size_t i = leaf->count;

	while (i > 1) {
		const struct catalog_index_term *term = &plan->terms[leaf->first + --i];

		if (term->len == word->len && memcmp(term->bytes, word->bytes, word->len) == 0)
			return i;
	}
	return 0;
}

/* The words that one may stand for that is not there: those that begin so, as it is while somebody
 * types; else those that are nearly it.  Bangkok, too, is the beginning of its own whole name. */
static int stand_ins(struct catalog_txn *txn, const struct catalog_index_state *state,
		     struct catalog_span word, bool typing,
		     struct catalog_index_spelled words[BEGUN_MAX], size_t *count)
{
	int r = 0;

	if (word.len >= (word.bytes[0] >= DENSE ? 2 * BEGUN_LEAST : BEGUN_LEAST) &&
	    word.bytes[0] > '9')
		r = catalog_index_spell_begin(txn, state, word, 0, words, BEGUN_MAX, count);
	/* A few letters more than a few are another word, unless somebody is typing the end of a
	 * question: "mais" is not "maisons". */
	for (size_t i = 0;
	     !typing && word.len < BEGUN_SURE && word.bytes[0] < DENSE && i < *count;) {
		if (words[i].len >= word.len + BEGUN_MORE) {
			i++;
			continue;
		}
		memmove(words + i, words + i + 1, (*count - i - 1) * sizeof *words);
		--*count;
	}
	return r == 0 && *count == 0
		       ? catalog_index_spell_near(txn, state, word, words, TYPOS_MAX, count)
		       : r;
}

/* A word that listings have only as a stem may lack the second of two letters at its end:
 * "rainfal". It finds what it should, so it is only told. */
static int find_doubled(struct catalog_txn *txn, const struct catalog_index_state *state,
			struct catalog_span word, struct catalog_index_spelled words[BEGUN_MAX],
			size_t *count)
{
	uint8_t doubled[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	uint8_t last = word.bytes[word.len - 1];
	size_t found = 0;
	int r;

	*count = 0;
	if (word.len < BEGUN_LEAST || word.len == sizeof doubled || last < 'a' || last > 'z' ||
	    word.bytes[word.len - 2] == last)
		return 0;
	memcpy(doubled, word.bytes, word.len);
	doubled[word.len] = last;
	r = catalog_index_spell_begin(txn, state, (struct catalog_span){doubled, word.len + 1}, 0,
				      words, BEGUN_MAX, &found);
	for (size_t i = 0; r == 0 && *count == 0 && i < found; i++)
		if (words[i].len == word.len + 1) {
			words[0] = words[i];
			*count = 1;
		}
	return r;
}

/* The question as it was understood, up to some place. */
struct told {
	struct catalog_buffer text;
	const char *done;
};

static int tell(struct told *told, const struct catalog_index_leaf *leaf,
		const struct catalog_index_spelled *word)
{
	int r;

	if (leaf->text < told->done || leaf->divided)
		return 0;
	r = catalog_buffer_append(&told->text, told->done, (size_t)(leaf->text - told->done));
	if (r == 0)
		r = catalog_buffer_append(&told->text, word->bytes, word->len);
	told->done = leaf->text + leaf->text_len;
	return r;
}

/* Let the leaf of a word that is nowhere be met by what it may stand for. */
static int stand_in(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
		    const struct catalog_index_spelled *words, size_t count)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		if (words[i].edits == words[0].edits)
			r = catalog_index_plan_add_term(
				plan, leaf, (struct catalog_span){words[i].bytes, words[i].len},
				CATALOG_INDEX_PLAN_TYPO);
	if (count > 0)
		leaf->meant = place_of(plan, leaf, &words[0]);
	return r == -E2BIG ? 0 : r; /* then without them */
}

static bool is_known(const struct catalog_index_prepared *question,
		     const struct catalog_index_leaf *leaf, struct catalog_span word)
{
	const struct catalog_query *query = question->query;
	struct catalog_span typed = {(const uint8_t *)leaf->text, leaf->text_len};

	return query->is_known != NULL &&
	       query->is_known(query->known_arg, question, word.bytes[0] >= DENSE ? word : typed);
}

int catalog_index_typo_correct(struct catalog_index_prepared *question, bool *ret_changed)
{
	struct catalog_index_plan *plan = &question->plan;
	const char *text = question->query->text;
	struct told told = {.done = text};
	int r = 0;

	*ret_changed = false;
	for (size_t l = 0; r == 0 && l < plan->leaf_count; l++) {
		struct catalog_index_spelled words[BEGUN_MAX];
		struct catalog_index_leaf *leaf = &plan->leaves[l];
		struct catalog_span word;
		uint8_t copy[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
		size_t count = 0;

		if (leaf->kind != CATALOG_INDEX_LEAF_WORD || !leaf->scored || leaf->quoted ||
		    leaf->small || leaf->typed > 0 || leaf->count == 0)
			continue;
		word = (struct catalog_span){copy, plan->terms[leaf->first].len};
		memcpy(copy, plan->terms[leaf->first].bytes, word.len);
		if (leaf->found > 0)
			r = find_doubled(question->txn, question->state, word, words, &count);
		else
			r = stand_ins(question->txn, question->state, word,
				      leaf->text > text && leaf->text[leaf->text_len] == '\0',
				      words, &count);
		if (r != 0 || count == 0)
			continue;
		/* Without spaces, a known word may still be the beginning of a longer name. */
		if ((word.bytes[0] < DENSE || words[0].edits > 0) && is_known(question, leaf, word))
			continue;
		if (leaf->found == 0) {
			r = stand_in(plan, leaf, words, count);
			*ret_changed = true;
		}
		if (r == 0)
			r = tell(&told, leaf, &words[0]);
	}
	if (r == 0 && told.done > text) {
		r = catalog_buffer_append(&told.text, told.done, strlen(told.done) + 1);
		if (r == 0) {
			question->meant = (char *)told.text.bytes;
			told.text = (struct catalog_buffer){0};
		}
	}
	catalog_buffer_close(&told.text);
	return r;
}
