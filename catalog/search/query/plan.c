#include "catalog/search/query/plan.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/text/detect.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/query/left_out.h"
#include "catalog/search/query/relax.h"
#include "catalog/search/query/user_terms.h"
#include "catalog/search/index/value.h"
#include "catalog/search/index/verbatim.h"

#define NONE CATALOG_INDEX_PLAN_NONE

/* --- words ------------------------------------------------------------------------------- */

int catalog_index_plan_add_term(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				struct catalog_span word, float weight)
{
	return catalog_index_plan_add_term_of(plan, leaf, word, weight,
					      CATALOG_INDEX_PLAN_ANYWHERE);
}

int catalog_index_plan_add_term_of(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				   struct catalog_span word, float weight, uint32_t languages)
{
	struct catalog_index_term *term;
	int r;

	if (leaf->first + leaf->count != plan->term_count) {
		if ((r = catalog_index_plan_builder_room(plan, leaf->count)) != 0)
			return r;
		memcpy(&plan->terms[plan->term_count], &plan->terms[leaf->first],
		       leaf->count * sizeof *plan->terms);
		leaf->first = plan->term_count;
		plan->term_count += leaf->count;
	}
	r = catalog_index_plan_builder_term(plan, leaf, word, &term);
	if (r != 0)
		return r;
	for (size_t i = 0; i < CATALOG_INDEX_TERMS_FORMS; i++)
		catalog_index_plan_builder_allow(term, i, weight, languages);
	return 0;
}

int catalog_index_plan_add_title(struct catalog_index_plan *plan, struct catalog_span term,
				 const char *question)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	struct catalog_index_leaf *leaf;
	struct catalog_index_term *word;
	uint16_t node, last = plan->nodes[plan->root].child;
	int r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_WORD, &node, &leaf);

	if (r == 0)
		r = catalog_index_plan_builder_term(plan, leaf, term, &word);
	if (r != 0)
		return r;
	catalog_index_plan_builder_allow(word, CATALOG_INDEX_TERMS_FORMS - 1, 1.0f,
				  CATALOG_INDEX_PLAN_ANYWHERE); /* a part */
	leaf->scored = leaf->title = leaf->quoted = true;
	leaf->text = question;
	leaf->text_len = strlen(question);
	plan->nodes[node].optional = true;
	while (plan->nodes[last].next != NONE)
		last = plan->nodes[last].next;
	plan->nodes[last].next = node;
	return 0;
}

/* --- leaves ------------------------------------------------------------------------------ */

static int take_value(struct catalog_index_plan_builder *maker, enum catalog_index_facet facet,
		      const char *text, size_t len, uint16_t *ret_node)
{
	struct catalog_index_leaf *leaf;
	int r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_VALUE, ret_node, &leaf);

	if (r != 0)
		return r;
	leaf->facet = facet;
	for (const char *end = text + len, *line; r == 0 && text < end; text = line + 1) {
		line = memchr(text, '\n', (size_t)(end - text));
		line = line != NULL ? line : end;
		r = catalog_index_filter_read(maker->txn, maker->state, maker->text, facet,
					      text, (size_t)(line - text), &leaf->values);
	}
	return r;
}

/* The lines (catalog/vocabulary/use) that answer a question as is wanted. */
static int take_usage(struct catalog_index_plan_builder *maker, const struct catalog_query *query,
		      uint16_t *ret_node)
{
	struct catalog_odrl_question question;
	struct catalog_use_text text;
	struct catalog_index_leaf *leaf;
	struct catalog_index_value_group group = {0};
	bool unknown =
		query->usage_answer != CATALOG_USE_YES && query->usage_answer != CATALOG_USE_NO;
	size_t count = 0;
	uint16_t node;
	int r;

	if (catalog_use_question(query->usage, &text, &question) != 0) {
		maker->why = "invalid usage filter: expected a purpose, a country or both, as in "
			     "\"research in KE\"";
		return -EINVAL;
	}
	r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_VALUE, &node, &leaf);
	if (r != 0)
		return r;
	leaf->facet = CATALOG_INDEX_FACET_POLICY;
	*ret_node = node;
	if (unknown) { /* also those without a line: all but those that are answered */
		r = catalog_index_plan_builder_node(maker, CATALOG_INDEX_NODE_NOT, ret_node);
		if (r == 0)
			maker->plan->nodes[*ret_node].child = node;
	}
	for (uint32_t id = 0; r == 0; id++) {
		struct catalog_span line;
		struct catalog_use use;

		if (catalog_index_value_get(maker->txn, CATALOG_INDEX_FACET_POLICY, id, &group,
					    &line) != 0)
			break; /* beyond the last */
		catalog_use_ask(line, &question, &use);
		if (unknown ? use.answer != CATALOG_USE_YES && use.answer != CATALOG_USE_NO
			    : use.answer != query->usage_answer)
			continue; /* of unknown, the leaf has those that are answered */
		if (count++ == CATALOG_INDEX_PLAN_LINES_MAX) {
			maker->why = "too many different usage policies to evaluate; filter by "
				     "licence instead";
			return -E2BIG;
		}
		r = catalog_index_filter_add(&leaf->values, CATALOG_INDEX_FACET_POLICY, id);
	}
	return r;
}

static int take_range(struct catalog_index_plan_builder *maker, enum catalog_index_leaf_kind kind,
		      int64_t from, int64_t to, uint16_t *ret_node)
{
	struct catalog_index_leaf *leaf;
	int r = catalog_index_plan_builder_leaf(maker, kind, ret_node, &leaf);

	if (r == 0) {
		leaf->from = from;
		leaf->to = to;
	}
	return r;
}

/* --- the tree ---------------------------------------------------------------------------- */

static int take(struct catalog_index_plan_builder *maker, uint16_t at, uint16_t *ret_node);

static int take_children(struct catalog_index_plan_builder *maker, const struct catalog_query_node *from,
			 enum catalog_index_node_kind kind, uint16_t *ret_node)
{
	uint16_t first = NONE, last = NONE;
	int r = 0;

	for (uint16_t at = from->child; r == 0 && at != CATALOG_QUERY_NONE;
	     at = maker->tree->nodes[at].next) {
		uint16_t node = NONE;

		r = take(maker, at, &node);
		if (r != 0 || node == NONE)
			continue;
		/* Words that must all be there stand side by side, however they came. */
		if (kind == CATALOG_INDEX_NODE_AND &&
		    maker->plan->nodes[node].kind == CATALOG_INDEX_NODE_AND) {
			catalog_index_plan_builder_append(maker, &first, &last,
						   maker->plan->nodes[node].child);
			while (maker->plan->nodes[last].next != NONE)
				last = maker->plan->nodes[last].next;
			continue;
		}
		catalog_index_plan_builder_append(maker, &first, &last, node);
	}
	if (r != 0)
		return r;
	*ret_node = first;
	if (first == NONE || (first == last && kind != CATALOG_INDEX_NODE_NOT))
		return 0;
	r = catalog_index_plan_builder_node(maker, kind, ret_node);
	if (r == 0)
		maker->plan->nodes[*ret_node].child = first;
	return r;
}

static int take(struct catalog_index_plan_builder *maker, uint16_t at, uint16_t *ret_node)
{
	const struct catalog_query_node *from = &maker->tree->nodes[at];

	*ret_node = NONE;
	switch (from->kind) {
	case CATALOG_QUERY_ALL:
		return catalog_index_plan_builder_node(maker, CATALOG_INDEX_NODE_ALL, ret_node);
	case CATALOG_QUERY_TEXT: return catalog_index_user_terms_text(maker, from, ret_node);
	case CATALOG_QUERY_PHRASE: return catalog_index_user_terms_phrase(maker, from, ret_node);
	case CATALOG_QUERY_PREFIX: return catalog_index_user_terms_prefix(maker, from, ret_node);
	case CATALOG_QUERY_VALUE:
		return take_value(maker, from->facet, from->text, from->len, ret_node);
	case CATALOG_QUERY_ISSUED:
		return take_range(maker, CATALOG_INDEX_LEAF_ISSUED, from->from, from->to, ret_node);
	case CATALOG_QUERY_MODIFIED:
		return take_range(maker, CATALOG_INDEX_LEAF_MODIFIED, (int64_t)from->from * 86400,
				  (int64_t)from->to * 86400 + 86399, ret_node);
	case CATALOG_QUERY_TIME:
		return take_range(maker, CATALOG_INDEX_LEAF_TIME, from->from, from->to, ret_node);
	case CATALOG_QUERY_AND: return take_children(maker, from, CATALOG_INDEX_NODE_AND, ret_node);
	case CATALOG_QUERY_OR: return take_children(maker, from, CATALOG_INDEX_NODE_OR, ret_node);
	case CATALOG_QUERY_NOT: {
		uint16_t first = maker->plan->leaf_count;
		int r = take_children(maker, from, CATALOG_INDEX_NODE_NOT, ret_node);

		for (uint16_t i = first; i < maker->plan->leaf_count; i++)
			maker->plan->leaves[i].scored = false;
		return r;
	}
	}
	return 0;
}

/* A title, by its number. */
static int take_title(struct catalog_index_plan_builder *maker, uint32_t title, uint16_t *ret_node)
{
	uint8_t term[CATALOG_INDEX_VERBATIM_TITLE_BYTES];
	struct catalog_index_leaf *leaf;
	struct catalog_index_term *word;
	int r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_WORD, ret_node, &leaf);

	if (r != 0)
		return r;
	leaf->quoted = true;
	catalog_index_verbatim_title_term(title, term);
	r = catalog_index_plan_builder_term(maker->plan, leaf, (struct catalog_span){term, sizeof term},
				     &word);
	if (r == 0)
		catalog_index_plan_builder_allow(word, CATALOG_INDEX_TERMS_FORMS - 1, 1.0f,
					  CATALOG_INDEX_PLAN_ANYWHERE);
	return r;
}

/* Append the filter of a facet.  Its lines are alternatives, but all permitted uses must hold. */
static int take_facet(struct catalog_index_plan_builder *maker, enum catalog_index_facet facet,
		      const char *lines, uint16_t *first, uint16_t *last)
{
	do {
		size_t len = strcspn(lines, facet == CATALOG_INDEX_FACET_PERMITS ? "\n" : "");
		uint16_t node;
		int r = take_value(maker, facet, lines, len, &node);

		if (r != 0)
			return r;
		maker->plan->nodes[node].filter = (uint8_t)(1 + facet);
		catalog_index_plan_builder_append(maker, first, last, node);
		lines += len + strspn(lines + len, "\n");
	} while (*lines != '\0');
	return 0;
}

/* What the query asks for besides its text. */
static int take_filters(struct catalog_index_plan_builder *maker, const struct catalog_query *query,
			uint16_t *first, uint16_t *last)
{
	const char *values[CATALOG_INDEX_FACET_COUNTED];
	struct catalog_index_leaf *leaf;
	uint16_t node;
	int r = 0;

	memcpy(values, query->values, sizeof values);
	if (query->member != NULL)
		values[CATALOG_INDEX_FACET_MEMBER] = query->member;
	if (query->country != NULL)
		values[CATALOG_INDEX_FACET_COUNTRY] = query->country;
	if (query->theme != NULL)
		values[CATALOG_INDEX_FACET_THEME] = query->theme;
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		if (values[f] != NULL &&
		    (r = take_facet(maker, (enum catalog_index_facet)f, values[f], first, last)) != 0)
			return r;
	if (query->scope != NULL) {
		r = take_value(maker, CATALOG_INDEX_FACET_MEMBER, query->scope,
			       strlen(query->scope), &node);
		if (r != 0)
			return r;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	if (query->usage != NULL) {
		if ((r = take_usage(maker, query, &node)) != 0)
			return r;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	if (query->title != 0) {
		r = take_title(maker, query->title, &node);
		if (r != 0)
			return r;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	if (query->since > 0) {
		r = take_range(maker, CATALOG_INDEX_LEAF_MODIFIED, query->since, INT64_MAX, &node);
		if (r != 0)
			return r;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	if (query->time_from != 0 || query->time_to != 0) {
		r = take_range(maker, CATALOG_INDEX_LEAF_TIME, query->time_from, query->time_to,
			       &node);
		if (r != 0)
			return r;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	if (query->box != CATALOG_QUERY_BOX_NONE) {
		r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_BBOX, &node, &leaf);
		if (r != 0)
			return r;
		for (size_t i = 0; i < 4; i++)
			leaf->bbox[i] = (float)query->bbox[i];
		leaf->within = query->box == CATALOG_QUERY_BOX_WITHIN;
		catalog_index_plan_builder_append(maker, first, last, node);
	}
	return 0;
}

int catalog_index_plan_make(struct catalog_txn *txn, const struct catalog_index_state *state,
			    struct catalog_index_text *text, uint32_t languages, const struct catalog_query *query,
			    struct catalog_index_plan *plan, const char **ret_why)
{
	struct catalog_query_tree tree;
	struct catalog_index_plan_builder maker = {.txn = txn,
					    .state = state,
					    .text = text,
					    .languages = languages,
					    .anywhere = query->anywhere,
					    .plan = plan,
					    .tree = &tree,
					    .why = ""};
	uint16_t first = NONE, last = NONE, node;
	int r;

	plan->node_count = plan->leaf_count = 0;
	plan->term_count = plan->word_count = 0;
	plan->terms = NULL;
	plan->term_room = 0;
	plan->guessed = false;
	plan->typed_count = 0;
	plan->in_title = NONE;
	memset(&plan->concepts, 0, offsetof(struct catalog_index_concepts, items));
	plan->asked =
		query->languages | catalog_index_detect_language((struct catalog_span){
					   (const uint8_t *)query->text, strlen(query->text)});
	plan->own = query->languages != 0 ? plan->asked : 0;
	r = catalog_index_plan_builder_room(plan, 1); /* a leaf without words points at the first, too */
	if (r == 0)
		r = catalog_query_parse(query->text, strlen(query->text), &tree, &maker.why);
	if (r == 0)
		r = take(&maker, tree.root, &node);
	if (r == 0 && node == NONE)
		r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_ALL, &node);
	if (r == 0) {
		/* The filters join the words that must all be there. */
		if (plan->nodes[node].kind == CATALOG_INDEX_NODE_AND) {
			first = last = plan->nodes[node].child;
			while (plan->nodes[last].next != NONE)
				last = plan->nodes[last].next;
		} else {
			first = last = node;
		}
		node = last;
		r = take_filters(&maker, query, &first, &last);
		while (r == 0 && (node = plan->nodes[node].next) != NONE)
			plan->nodes[node].is_filter = true;
	}
	if (r == 0) {
		r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_AND, &plan->root);
		if (r == 0)
			plan->nodes[plan->root].child = first;
	}
	if (r == 0)
		r = catalog_index_left_out_plan(&maker, query);
	if (r != 0)
		*ret_why = maker.why;
	return r;
}

/* Whether a word was typed in capitals beside others that were not: "DEM Kenya". */
static bool is_abbreviation(const struct catalog_index_leaf *leaf, const char *question)
{
	bool small = false;

	for (size_t i = 0; i < leaf->text_len; i++)
		if (leaf->text[i] < 'A' || leaf->text[i] > 'Z')
			return false;
	for (; *question != '\0' && !small; question++)
		small = *question >= 'a' && *question <= 'z';
	return small && leaf->text_len > 1;
}

void catalog_index_plan_take_small(struct catalog_index_plan *plan,
				   const struct catalog_query *query)
{
	/* One without a stemmer, as Polish, is in no set. */
	const char *tag = catalog_index_detect_tag((struct catalog_span){
		(const uint8_t *)query->text, strlen(query->text)});

	for (size_t i = 0; i < plan->leaf_count; i++) {
		struct catalog_index_leaf *leaf = &plan->leaves[i];
		struct catalog_span word;

		leaf->small = false;
		if (leaf->kind != CATALOG_INDEX_LEAF_WORD || !leaf->scored || leaf->quoted ||
		    leaf->count == 0)
			continue;
		word = (struct catalog_span){plan->terms[leaf->first].bytes,
					     plan->terms[leaf->first].len};
		leaf->small = (catalog_index_detect_is_small(word, plan->asked) ||
			       (tag != NULL && catalog_index_detect_is_small_in(word, tag)) ||
			       catalog_index_detect_is_asking(word, plan->asked, tag)) &&
			      !is_abbreviation(leaf, query->text);
	}
	if (query->lenient)
		catalog_index_relax_small(plan, plan->root);
}

/* Let the word of a leaf's node be met by itself, which becomes a node of its own, or by another. */
static void let_either(struct catalog_index_plan *plan, uint16_t node, uint16_t itself,
		       uint16_t other)
{
	plan->nodes[itself].leaf = plan->nodes[node].leaf;
	plan->nodes[itself].next = other;
	plan->nodes[node] = (struct catalog_index_node){.kind = CATALOG_INDEX_NODE_OR,
							.is_word = true,
							.leaf = NONE,
							.child = itself,
							.next = plan->nodes[node].next};
}

int catalog_index_plan_add_parts(struct catalog_index_plan *plan, struct catalog_index_text *text,
				 uint16_t node, struct catalog_span first,
				 struct catalog_span second, uint32_t languages)
{
	const struct catalog_index_leaf *whole = &plan->leaves[plan->nodes[node].leaf];
	const struct catalog_query_node from = {
		.field = CATALOG_INDEX_FIELD_COUNT, .text = whole->text, .len = whole->text_len};
	struct catalog_index_plan_builder maker = {
		.text = text, .plan = plan, .from = &from, .first = NONE, .last = NONE};
	size_t leaf = plan->leaf_count, term = plan->term_count;
	uint16_t both, itself;
	int r = catalog_index_user_terms_words(&maker, first, languages);

	if (r == 0)
		r = catalog_index_user_terms_words(&maker, second, languages);
	if (r != 0 || (r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_AND, &both)) != 0 ||
	    (r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_LEAF, &itself)) != 0)
		return r;
	for (; leaf < plan->leaf_count; leaf++)
		plan->leaves[leaf].divided = true;
	for (; term < plan->term_count; term++)
		for (size_t f = 0; f < CATALOG_INDEX_TERMS_FORMS; f++)
			plan->terms[term].weights[f] *= CATALOG_INDEX_PLAN_COMPOUND;
	plan->nodes[both].child = maker.first;
	let_either(plan, node, itself, both);
	return 0;
}

int catalog_index_plan_add_apart(struct catalog_index_plan *plan, uint16_t node, size_t at)
{
	struct catalog_index_plan_builder maker = {.plan = plan};
	const struct catalog_index_leaf *whole = &plan->leaves[plan->nodes[node].leaf];
	struct catalog_index_term word = plan->terms[whole->first];
	struct catalog_index_leaf *phrase;
	uint16_t itself, apart;
	int r = catalog_index_plan_builder_room(plan, 2);

	if (r != 0 ||
	    (r = catalog_index_plan_builder_node(&maker, CATALOG_INDEX_NODE_LEAF, &itself)) != 0 ||
	    (r = catalog_index_plan_builder_leaf(&maker, CATALOG_INDEX_LEAF_PHRASE, &apart, &phrase)) != 0)
		return r;
	phrase->scored = true;
	phrase->fields = whole->fields;
	phrase->text = whole->text;
	phrase->text_len = whole->text_len;
	for (size_t part = 0; part < 2; part++) {
		struct catalog_index_term *term = &plan->terms[plan->term_count++];

		*term = (struct catalog_index_term){.len = part == 0 ? at : word.len - at,
						    .weights = {1.0f},
						    .languages = {CATALOG_INDEX_PLAN_ANYWHERE}};
		memcpy(term->bytes, word.bytes + (part == 0 ? 0 : at), term->len);
		phrase->count++;
	}
	let_either(plan, node, itself, apart);
	return 0;
}

void catalog_index_plan_close(struct catalog_index_plan *plan)
{
	for (size_t i = 0; i < plan->leaf_count; i++)
		catalog_buffer_close(&plan->leaves[i].values);
	free(plan->terms);
	plan->terms = NULL;
	plan->leaf_count = plan->node_count = 0;
}
