#include "catalog/search/translate/topics.h"

#include <errno.h>
#include <string.h>

#include "catalog/search/text/detect.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/synonyms.h"
#include "catalog/search/translate/titles.h"

#define NONE CATALOG_INDEX_PLAN_NONE

/* The leaf of a node if it is a plain word, or NULL. */
static const struct catalog_index_leaf *plain_word(const struct catalog_index_plan *plan,
						   uint16_t node)
{
	const struct catalog_index_leaf *leaf;

	if (plan->nodes[node].kind != CATALOG_INDEX_NODE_LEAF)
		return NULL;
	leaf = &plan->leaves[plan->nodes[node].leaf];
	return leaf->kind == CATALOG_INDEX_LEAF_WORD && leaf->scored && !leaf->quoted &&
			       leaf->fields == 0 && leaf->count > 0
		       ? leaf
		       : NULL;
}

/* Whether any of the spans overlaps the text from start to end. */
static bool overlaps(const char *start, const char *end, const struct catalog_span *spans,
		     size_t count)
{
	for (size_t i = 0; i < count; i++)
		if ((uintptr_t)spans[i].bytes < (uintptr_t)end &&
		    (uintptr_t)spans[i].bytes + spans[i].len > (uintptr_t)start)
			return true;
	return false;
}

/* Read a leaf's word in the language of the query. Its first term is the typed word, folded. */
static int read_word(struct catalog_index_text *text, const struct catalog_index_plan *plan,
		     const struct catalog_index_leaf *leaf, const char *language,
		     struct catalog_words_word *ret_word, struct catalog_span *ret_typed)
{
	const struct catalog_index_term *term = &plan->terms[leaf->first];
	struct catalog_words_phrase phrase;
	int r = catalog_words_phrase_read(
		text, language, (struct catalog_span){(const uint8_t *)leaf->text, leaf->text_len},
		&phrase);

	for (size_t i = 0; r == 0 && i < phrase.count; i++)
		if (strlen(phrase.words[i].form) == term->len &&
		    memcmp(phrase.words[i].form, term->bytes, term->len) == 0) {
			*ret_word = phrase.words[i];
			*ret_typed = phrase.count == 1
					     ? (struct catalog_span){(const uint8_t *)leaf->text,
								     leaf->text_len}
					     : (struct catalog_span){(uint8_t *)ret_word->form,
								     term->len};
			return 0;
		}
	r = catalog_words_phrase_read(text, language, (struct catalog_span){term->bytes, term->len},
				      &phrase);
	if (r == 0) {
		*ret_word = phrase.words[0];
		*ret_typed =
			(struct catalog_span){(uint8_t *)ret_word->form, strlen(ret_word->form)};
	}
	return r;
}

/* Whether two words come from one typed word, or have only a hyphen between them. */
static bool are_joined(const struct catalog_index_leaf *first,
		       const struct catalog_index_leaf *next)
{
	const char *end = first->text + first->text_len;

	return next->text == first->text ||
	       ((uintptr_t)next->text == (uintptr_t)end + 1 && *end == '-');
}

/* The text from the first plain word to the last; empty if there is none. */
static struct catalog_span plain_text(const struct catalog_index_plan *plan)
{
	const char *start = NULL, *end = NULL;

	for (uint16_t at = plan->nodes[plan->root].child; at != NONE; at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = plain_word(plan, at);

		if (leaf == NULL)
			continue;
		if (start == NULL || leaf->text < start)
			start = leaf->text;
		if (end == NULL || leaf->text + leaf->text_len > end)
			end = leaf->text + leaf->text_len;
	}
	return (struct catalog_span){(const uint8_t *)start,
				     start != NULL ? (size_t)(end - start) : 0};
}

static int read_words(struct catalog_words_topics *topics,
		      const struct catalog_index_prepared *prepared,
		      const struct catalog_span *skipped, size_t skipped_count)
{
	struct catalog_words_question *question = &topics->question;
	const struct catalog_index_plan *plan = &prepared->plan;
	const struct catalog_index_leaf *before = NULL;

	for (uint16_t at = plan->nodes[plan->root].child;
	     at != NONE && question->count < CATALOG_WORDS_TRANSLATE_WORDS_MAX;
	     at = plan->nodes[at].next) {
		const struct catalog_index_leaf *leaf = plain_word(plan, at);
		struct catalog_words_word *word = &question->words[question->count];
		int r;

		if (leaf == NULL ||
		    overlaps(leaf->text, leaf->text + leaf->text_len, skipped, skipped_count))
			continue;
		r = read_word(prepared->text, plan, leaf, question->language, word,
			      &topics->typed[question->count]);
		if (r != 0)
			return r;
		if (topics->typed[question->count].bytes == (const uint8_t *)leaf->text)
			topics->typed[question->count].bytes =
				memcpy(topics->text + (leaf->text - prepared->query->text),
				       leaf->text, leaf->text_len);
		word->is_joined = before != NULL && are_joined(before, leaf);
		if (before != NULL &&
		    overlaps(before->text + before->text_len, leaf->text, skipped, skipped_count))
			question->gaps |= UINT32_C(1) << question->count;
		if (leaf->small && !word->is_small)
			word->is_small = catalog_index_detect_is_asking(
				(struct catalog_span){(const uint8_t *)word->form,
						      strlen(word->form)},
				0, question->language);
		question->is_missed |= leaf->found == 0 && !leaf->small;
		topics->nodes[question->count++] = at;
		before = leaf;
	}
	return 0;
}

static bool knows_any(const struct catalog_words_table *table,
		      const struct catalog_words_question *question)
{
	for (size_t i = 0; i < question->count; i++)
		if (catalog_words_language_match(table, question->language, &question->words[i]) !=
		    CATALOG_WORDS_MATCH_NONE)
			return true;
	return false;
}

int catalog_words_topics_find(struct catalog_words_topics *topics,
			      struct catalog_index_prepared *prepared,
			      const struct catalog_span *skipped, size_t skipped_count)
{
	struct catalog_words_question *question = &topics->question;
	struct catalog_words_table table = *topics->table;
	struct catalog_span text = plain_text(&prepared->plan);
	int r;

	topics->count = question->count = 0;
	topics->is_damaged = topics->is_uncovered = question->is_missed = false;
	question->gaps = 0;
	question->typed = topics->typed;
	if (text.len == 0)
		return 0;
	r = catalog_words_titles_skip_outdated(prepared->txn, &table);
	if (r != 0)
		return r;
	r = catalog_words_language_find(&table, prepared->text, text, topics->given,
					question->language);
	topics->is_uncovered = r == -ENOENT;
	if (r == 0)
		r = read_words(topics, prepared, skipped, skipped_count);
	if (r == 0 && strcmp(question->only, question->language) != 0)
		r = catalog_words_translate_find(&table, prepared->text, prepared->txn,
						 prepared->state, question, topics->meant,
						 &topics->count);
	if (r == 0 && table.source_count > 0 &&
	    (question->only[0] == '\0' || strcmp(question->only, question->language) == 0))
		r = catalog_words_synonyms_add(&table, prepared, question, topics->meant,
					       &topics->count);
	if (r != 0)
		topics->count = 0;
	if (r == 0 && topics->count == 0 && question->is_missed)
		topics->is_uncovered = !knows_any(&table, question);
	topics->is_damaged = r == -EBADMSG;
	return r == -ENOENT || r == -E2BIG || r == -EBADMSG ? 0 : r;
}
