#include "catalog/search/query/joined.h"

#include <errno.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/search/lists/terms.h"

#define NONE   CATALOG_INDEX_PLAN_NONE
#define MOST   3  /* words that are joined */
#define JOINED 5  /* bytes of what they are together */
#define LEAST  6  /* bytes of a word that is taken apart */
#define PART   3  /* bytes of either part of it */
#define FEW    10 /* listings that have such a word */

/* The same of a word that no listing has. */
#define SHORT      5
#define SHORT_PART 2
#define WAYS       3 /* in which it is taken apart */

/* The same of a word in Chinese characters, of three bytes each. */
#define CHINESE_LEAST 12
#define CHINESE_PART  6

/* The leaf of a word that has no quotes around it and no field before it; NULL if it is none. */
static struct catalog_index_leaf *word_of(struct catalog_index_plan *plan, uint16_t node)
{
	struct catalog_index_leaf *leaf = NULL;

	if (node != NONE && plan->nodes[node].kind == CATALOG_INDEX_NODE_LEAF)
		leaf = &plan->leaves[plan->nodes[node].leaf];
	return leaf != NULL && leaf->kind == CATALOG_INDEX_LEAF_WORD && leaf->scored &&
			       !leaf->quoted && !leaf->small && leaf->fields == 0 && leaf->count > 0
		       ? leaf
		       : NULL;
}

static bool is_chinese(uint8_t first)
{
	return first >= 0xe3 && first <= 0xe9;
}

/* Whether a listing has a word as it was typed; of Chinese also in the other script. */
static int is_there(const struct catalog_index_prepared *question, struct catalog_span word,
		    bool *ret_is)
{
	struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];
	int r = 0;

	*ret_is = false;
	for (size_t s = question->state->count; r == 0 && !*ret_is && s > 0; s--) {
		r = catalog_index_terms_find_forms(
			question->cursor, question->state->segments[s - 1].id, word, lists);
		*ret_is = r == 0 &&
			  (lists[0].count > 0 || (is_chinese(word.bytes[0]) && lists[1].count > 0));
	}
	return r;
}

/* "2.5" is two words, of which the first may belong to what stands before it: "PM2.5". */
static uint16_t first_of(const struct catalog_index_plan *plan, uint16_t node)
{
	return plan->nodes[node].kind == CATALOG_INDEX_NODE_AND ? plan->nodes[node].child : node;
}

/* Whether a word begins with a letter and has a digit, as short names of things do: "h5n1". */
static bool is_code(const uint8_t *bytes, size_t len)
{
	size_t at = 0;

	while (at < len && bytes[at] > '9')
		at++;
	return at > 0 && at < len;
}

/* Join the words of a node and its neighbours, one after the other. */
static int join(struct catalog_index_prepared *question, uint16_t first, bool *changed)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_leaf *leaves[MOST];
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t count = 0, len = 0;
	int r = 0;

	for (uint16_t at = first; r == 0 && count < MOST && at != NONE; at = plan->nodes[at].next) {
		struct catalog_index_leaf *leaf =
			word_of(plan, count > 0 ? first_of(plan, at) : at);
		const struct catalog_index_term *typed;
		bool is = false;

		if (leaf == NULL)
			break;
		typed = &plan->terms[leaf->first];
		if (len + typed->len > sizeof bytes)
			break;
		memcpy(bytes + len, typed->bytes, typed->len);
		len += typed->len;
		leaves[count++] = leaf;
		if (count > 1 && (len >= JOINED || is_code(bytes, len)))
			r = is_there(question, (struct catalog_span){bytes, len}, &is);
		for (size_t i = 0; r == 0 && is && i < count; i++)
			r = catalog_index_plan_add_term(plan, leaves[i],
							(struct catalog_span){bytes, len},
							CATALOG_INDEX_PLAN_WORD);
		*changed = *changed || is;
	}
	return r;
}

int catalog_index_joined_add(struct catalog_index_prepared *question, bool *ret_changed)
{
	const struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	*ret_changed = false;
	for (uint16_t at = plan->nodes[plan->root].child; r == 0 && at != NONE;
	     at = plan->nodes[at].next)
		r = join(question, at, ret_changed);
	return r == -E2BIG ? 0 : r; /* then without the rest */
}

/* Whether a word can be divided before a byte: within no character, and no number. */
static bool is_between(const struct catalog_index_term *word, size_t at)
{
	return !U8_IS_TRAIL(word->bytes[at]) &&
	       (word->bytes[at - 1] > '9' || word->bytes[at] > '9');
}

/* Where a word can be divided so that listings have both parts as words, the nearest to its middle
 * first.  Of one that is nowhere the parts may be shorter, and several ways are kept, as only a
 * search tells which stand together: "danang" is Da Nang, though "dan" and "ang" are words. */
static int find_parts(const struct catalog_index_prepared *question,
		      const struct catalog_index_term *word, uint64_t found, size_t ret_ats[WAYS],
		      size_t *ret_count)
{
	bool chinese = is_chinese(word->bytes[0]);
	size_t least = chinese ? CHINESE_PART : found == 0 ? SHORT_PART : PART;
	size_t middle = word->len / 2, most = chinese || found > 0 ? 1 : WAYS, count = 0;

	for (size_t n = 1; count < most && n / 2 + least <= word->len - middle; n++) {
		size_t at = n % 2 == 0 ? middle + n / 2 : middle - n / 2;
		struct catalog_span first = {word->bytes, at},
				    second = {word->bytes + at, word->len - at};
		bool is = false;
		int r = at < least || !is_between(word, at) ? 0 : is_there(question, first, &is);

		if (r == 0 && is)
			r = is_there(question, second, &is);
		if (r != 0)
			return r;
		if (is)
			ret_ats[count++] = at;
	}
	*ret_count = count;
	return 0;
}

/* Whether a word may be two: of Chinese characters, or of small letters of ASCII; if it is nowhere,
 * also with digits after the first. */
static bool may_be_two(const struct catalog_index_term *word, uint64_t found)
{
	bool digit = false;

	if (is_chinese(word->bytes[0]))
		return word->len >= CHINESE_LEAST;
	for (size_t i = 0; i < word->len; i++) {
		if (word->bytes[i] > 'z' || (word->bytes[i] < 'a' && (i == 0 || found > 0)))
			return false;
		digit = digit || word->bytes[i] <= '9';
	}
	return digit || word->len >= (found == 0 ? SHORT : LEAST);
}

/* Let a word be met by two: one after the other, but for Chinese, where others may stand between:
 * 營養午餐. */
static int divide(struct catalog_index_prepared *question, uint16_t node, size_t at)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_term word = plan->terms[plan->leaves[plan->nodes[node].leaf].first];
	int r;

	if (is_chinese(word.bytes[0]))
		return catalog_index_plan_add_parts(
			plan, question->text, node, (struct catalog_span){word.bytes, at},
			(struct catalog_span){word.bytes + at, word.len - at}, 0);
	r = catalog_index_plan_add_apart(plan, node, at);
	if (r == 0)
		plan->leaves[plan->leaf_count - 1].divided = true;
	return r;
}

int catalog_index_joined_divide(struct catalog_index_prepared *question, bool *ret_changed)
{
	struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	*ret_changed = false;
	for (uint16_t node = plan->nodes[plan->root].child; r == 0 && node != NONE;
	     node = plan->nodes[node].next) {
		const struct catalog_index_leaf *leaf = word_of(plan, node);
		size_t ats[WAYS], count = 0;
		uint16_t own = node;

		if (leaf == NULL || leaf->found >= FEW ||
		    !may_be_two(&plan->terms[leaf->first], leaf->found))
			continue;
		r = find_parts(question, &plan->terms[leaf->first], leaf->found, ats, &count);
		for (size_t i = 0; r == 0 && i < count; i++) {
			r = divide(question, own, ats[i]);
			own = plan->nodes[own].child; /* the word itself */
			*ret_changed = true;
		}
	}
	return r == -E2BIG ? 0 : r; /* then without the rest */
}
