#include "node/answer/translations.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/search/index/query.h"
#include "catalog/search/translate/dictionary.h"
#include "node/answer/answer.h"

#define DAMAGED                                                                                    \
	"the translation table is damaged; delete it, or rebuild it with 'fedcat dictionary add'"

static_assert(sizeof(struct node_translations) ==
		      offsetof(struct node_translations, widen.meant) +
			      sizeof((struct node_translations){0}.widen.meant),
	      "the translations come last, and need no clearing");

static int read_request(const struct catalog_value *request, struct node_translations *others,
			bool *ret_only, struct node_error *error)
{
	const char *translate = catalog_value_text(catalog_value_get(request, "translate"));
	int r = node_answer_number(request, "others", NODE_TRANSLATIONS_HITS_DEFAULT, 0,
				   NODE_TRANSLATIONS_HITS_MAX, &others->query.limit, error);

	if (r != 0)
		return r;
	if (translate != NULL && strcmp(translate, "no") != 0 && strcmp(translate, "only") != 0 &&
	    strcmp(translate, "yes") != 0)
		return node_error_set(error, -EINVAL,
				      "translate: \"%.40s\" is not one of yes, no, only",
				      translate);
	*ret_only = translate != NULL && strcmp(translate, "only") == 0;
	others->is_wanted = translate == NULL || strcmp(translate, "no") != 0;
	return 0;
}

/* Have a query find translations alone. */
static void ask_for_others(struct node_translations *others, struct catalog_query *query)
{
	query->widen = catalog_words_expand_others;
	query->widen_arg = &others->widen;
	query->least = NODE_TRANSLATIONS_LEAST;
	query->postings_max = NODE_TRANSLATIONS_POSTINGS_MAX;
	query->sort = CATALOG_QUERY_RELEVANCE;
	query->facets = 0;
	query->gather = query->for_reader = false;
	query->cursor = NULL;
}

bool node_translations_narrow(struct node_translations *others, const struct catalog_query *query)
{
	const char *language = query->values[CATALOG_INDEX_FACET_LANGUAGE];

	return language == NULL || strchr(language, '\n') != NULL || /* of several, any */
	       catalog_words_dictionary_language(language, others->widen.question.only) == 0;
}

int node_translations_new(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_query *query,
			  struct node_translations **ret_others, struct node_error *ret_error)
{
	struct node_translations *others = malloc(sizeof *others);
	const char *lang = catalog_value_text(catalog_value_get(request, "lang"));
	const char *language = query->values[CATALOG_INDEX_FACET_LANGUAGE];
	bool only = false, first;
	size_t limit;
	int r;

	if (others == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	memset(others, 0, offsetof(struct node_translations, widen.meant));
	r = read_request(request, others, &only, ret_error);
	if (r != 0) {
		free(others);
		return r;
	}
	*ret_others = others;
	if (!others->is_wanted || options->shared_table == NULL || query->text[0] == '\0') {
		others->is_wanted = false;
		return 0;
	}
	others->shared_table = options->shared_table;
	r = catalog_words_shared_table_acquire(others->shared_table, &others->table);
	first = query->offset == 0 && query->cursor == NULL &&
		query->sort == CATALOG_QUERY_RELEVANCE;
	others->is_wanted = r == 0 && first && language == NULL && !only &&
			    others->query.limit > 0 && !query->for_page;
	if (r != 0)
		return 0; /* search without translations */
	if (others->table->is_unreadable && others->query.limit > 0)
		others->left_out = DAMAGED;
	others->widen.table = others->table;
	others->widen.given = lang != NULL ? lang : "";
	if (only) {
		ask_for_others(others, query);
		return 0;
	}
	/* Close matches are decided before filters, so theirs do not change the translations. */
	if (query->partial != CATALOG_QUERY_PARTIAL_CLOSE &&
	    !node_translations_narrow(others, query))
		return 0;
	limit = others->query.limit;
	others->query = *query;
	others->query.limit = limit;
	ask_for_others(others, &others->query);
	query->widen = catalog_words_expand_plan;
	query->widen_arg = &others->widen;
	return 0;
}

void node_translations_free(struct node_translations *others)
{
	if (others == NULL)
		return;
	catalog_words_shared_table_release(others->shared_table, others->table);
	free(others);
}

static bool has_alternative(const struct catalog_query_tree *tree, uint16_t at, bool is_below_or)
{
	const struct catalog_query_node *node = &tree->nodes[at];

	if (node->kind != CATALOG_QUERY_AND && node->kind != CATALOG_QUERY_OR)
		return is_below_or && node->kind == CATALOG_QUERY_TEXT &&
		       node->field == CATALOG_INDEX_FIELD_COUNT;
	for (at = node->child; at != CATALOG_QUERY_NONE; at = tree->nodes[at].next)
		if (has_alternative(tree, at, is_below_or || node->kind == CATALOG_QUERY_OR))
			return true;
	return false;
}

bool node_translations_skip_alternatives(const char *text)
{
	struct catalog_query_tree tree;
	const char *why;

	return strstr(text, "OR") != NULL &&
	       catalog_query_parse(text, strlen(text), &tree, &why) == 0 &&
	       has_alternative(&tree, tree.root, false);
}

/* Count the words that a spelling correction replaces, and those of them that have a translation.
 */
static size_t count_replaced(const struct node_translations *others, const char *meant,
			     size_t *ret_translated)
{
	const struct catalog_words_topics *widen = &others->widen;
	size_t count = 0;

	*ret_translated = 0;
	for (size_t i = 0; i < widen->question.count; i++) {
		char typed[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];

		(void)snprintf(typed, sizeof typed, "%.*s", (int)widen->typed[i].len,
			       (const char *)widen->typed[i].bytes); /* cut: as good */
		if (strcasestr(meant, typed) != NULL)
			continue;
		count++;
		for (size_t k = 0; k < widen->count; k++)
			if (i >= widen->meant[k].first &&
			    i < widen->meant[k].first + widen->meant[k].count) {
				++*ret_translated;
				break;
			}
	}
	return count;
}

/* Whether only such words were spelt otherwise than they are meant as have no translation: Yilan,
 * which has one, is no "bilan". */
static bool is_mistyped(const struct node_translations *others, const char *meant)
{
	size_t translated;

	return count_replaced(others, meant, &translated) > 0 && translated == 0;
}

bool node_translations_know(const struct node_translations *others, const char *meant)
{
	size_t translated, count = count_replaced(others, meant, &translated);

	return count > 0 && translated == count;
}

int node_translations_find(struct node_translations *others, struct catalog_txn *txn,
			   const struct catalog_found *first, struct catalog_found *ret_found)
{
	const char *meant = first->did_you_mean, *why;
	size_t translated;
	int r;

	if (others->query.for_page && others->widen.is_damaged)
		others->left_out = DAMAGED;
	if (!others->is_wanted)
		return others->left_out != NULL ? 0 : -ENODATA;
	if (first->shortened != NULL)
		others->query.text = first->shortened;
	if (meant != NULL && count_replaced(others, meant, &translated) == 0)
		others->query.text = others->meant = meant; /* which the main search has used */
	/* The main search has looked the same words up. */
	r = others->widen.count > 0 ? catalog_index_find(txn, &others->query, ret_found, &why)
				    : -ENODATA;
	if (meant != NULL && !others->widen.is_damaged &&
	    (r == -ENODATA || (r == 0 && is_mistyped(others, meant)))) {
		if (r == 0)
			catalog_index_found_close(ret_found);
		*ret_found = (struct catalog_found){0};
		others->query.text = others->meant = meant;
		r = catalog_index_find(txn, &others->query, ret_found, &why);
	}
	if (others->widen.is_damaged)
		others->left_out = DAMAGED;
	if (r == -ENODATA && others->left_out != NULL)
		return 0;
	if (r == 0 && ret_found->partial) {
		catalog_index_found_close(ret_found);
		*ret_found = (struct catalog_found){0};
		others->left_out = "the search in other languages would take too long because the "
				   "words are very common; add a word or a filter";
	}
	/* The first search read the same text; what this one cannot do is only left out. */
	return r == -E2BIG || r == -EINVAL ? -ENODATA : r;
}

int node_translations_text(const struct node_translations *others, struct catalog_buffer *ret_text)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < others->widen.count; i++) {
		const struct catalog_words_meant *meant = &others->widen.meant[i];

		for (size_t k = 0; r == 0 && k < meant->term_count; k++)
			r = catalog_buffer_print(ret_text, "%s ", meant->terms[k].form);
	}
	return r == 0 ? catalog_buffer_append(ret_text, "", 1) : r;
}

/* What was typed, of some words of the question. */
static struct catalog_value *typed_of(const struct node_translations *others,
				      const struct catalog_words_meant *meant)
{
	struct catalog_buffer text = {0};
	struct catalog_value *value = NULL;
	int r = 0;

	for (size_t i = meant->first; r == 0 && i < meant->first + meant->count; i++) {
		const struct catalog_span *word = &others->widen.typed[i];
		bool apart = i > meant->first && !others->widen.question.words[i].is_dense;

		r = catalog_buffer_print(&text, "%s%.*s", apart ? " " : "", (int)word->len,
					 (const char *)word->bytes);
	}
	if (r == 0)
		value = catalog_value_new_string_n((const char *)text.bytes, text.len);
	catalog_buffer_close(&text);
	return value;
}

/* Whether two translations are of the same words, in the same language. */
static bool are_of_one(const struct catalog_words_meant *a, const struct catalog_words_meant *b)
{
	return a->first == b->first && a->count == b->count &&
	       strcmp(a->language, b->language) == 0;
}

static struct catalog_value *translations_of(const struct node_translations *others, size_t first)
{
	const struct catalog_words_meant *meant = others->widen.meant;
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = first; r == 0 && i < others->widen.count; i++)
		if (meant[i].text[0] != '\0' && are_of_one(&meant[first], &meant[i]))
			r = catalog_value_append(list, catalog_value_new_string(meant[i].text));
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

void node_translations_searched(const struct node_translations *others,
				struct catalog_value **fields)
{
	const struct catalog_words_meant *meant = others->widen.meant;
	struct catalog_value *searched = catalog_value_new_list();
	int r = searched == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < others->widen.count; i++) {
		struct catalog_value *own;
		bool known = meant[i].text[0] == '\0';

		for (size_t k = 0; k < i && !known; k++)
			known = meant[k].text[0] != '\0' && are_of_one(&meant[k], &meant[i]);
		if (known)
			continue;
		own = catalog_map_new();
		catalog_map_value(&own, "word", typed_of(others, &meant[i]));
		catalog_map_text(&own, "language", meant[i].language);
		catalog_map_value(&own, "translations", translations_of(others, i));
		r = catalog_map_append(&own, searched);
	}
	if (r != 0) {
		catalog_value_free(searched);
		searched = NULL;
	}
	catalog_map_value(fields, "searched", searched);
	if (others->widen.is_uncovered)
		catalog_map_bool(fields, "untranslated", true);
}
