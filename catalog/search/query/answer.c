#include "catalog/search/query/answer.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/search/index/mask.h"
#include "catalog/search/index/value.h"

/* The word of a leaf. The terms of titles and identifiers are binary, so those show as typed. */
static struct catalog_span word_of(const struct catalog_index_plan *plan,
				   const struct catalog_index_leaf *leaf)
{
	const struct catalog_index_term *term = leaf->count > 0 ? &plan->terms[leaf->first] : NULL;

	if (term != NULL && !leaf->title && term->len > 0 &&
	    (term->bytes[0] >= 'a' || (term->bytes[0] >= '0' && term->bytes[0] <= '9')) &&
	    catalog_utf8_is_text((const char *)term->bytes, term->len, false))
		return (struct catalog_span){term->bytes, term->len};
	return (struct catalog_span){(const uint8_t *)(leaf->text != NULL ? leaf->text : ""),
				     leaf->text_len};
}

static int explain_leaf(const struct catalog_index_plan *plan,
			const struct catalog_index_leaf *leaf, float gives, const char *plus,
			struct catalog_buffer *buffer)
{
	static const struct catalog_index_term none = {.len = 0};
	const struct catalog_span typed = word_of(plan, leaf);
	const struct catalog_index_term *meant =
		leaf->meant > 0 ? &plan->terms[leaf->first + leaf->meant] : &none;
	int r = catalog_buffer_print(buffer, "%s %.3f (%s\"%.*s\"", plus, (double)gives,
				     leaf->title                                 ? "whole title "
				     : leaf->kind != CATALOG_INDEX_LEAF_VALUE    ? ""
				     : leaf->facet == CATALOG_INDEX_FACET_FORMAT ? "format "
										 : "sector ",
				     (int)typed.len, (const char *)typed.bytes);

	if (r == 0 && meant->len > 0)
		r = catalog_buffer_print(buffer, ", corrected to \"%.*s\"", (int)meant->len,
					 (const char *)meant->bytes);
	return r != 0 ? r
		      : catalog_buffer_print(buffer, ": rarity %.3f, weight in the listing %.3f)",
					     (double)leaf->idf,
					     leaf->idf > 0 ? (double)(gives / leaf->idf) : 0.0);
}

int catalog_index_answer_explain(const struct catalog_index_plan *plan, const float *gives,
				 const struct catalog_index_hit *hit, enum catalog_query_sort sort,
				 struct catalog_buffer *buffer)
{
	const char *plus = "";
	int r = catalog_buffer_print(buffer, "%.3f =", hit->key);

	if (r == 0 && hit->is_foreign)
		r = catalog_buffer_print(buffer, " %.1f (in another language) *",
					 CATALOG_INDEX_PLAN_FOREIGN);

	for (size_t i = 0; r == 0 && i < plan->leaf_count; i++) {
		if (gives[i] <= 0)
			continue;
		r = explain_leaf(plan, &plan->leaves[i], gives[i], plus, buffer);
		plus = " +";
	}
	if (r == 0 && plus[0] == '\0')
		r = catalog_buffer_print(buffer, " no search terms: sorted by %s",
					 sort == CATALOG_QUERY_BY_MODIFIED ? "modification time"
									   : "entry age");
	return r == 0 ? catalog_buffer_append(buffer, "", 1) : r;
}

struct counted {
	uint32_t id, count;
	struct catalog_span value; /* empty unless it breaks ties */
};

static bool is_before(const struct counted *a, const struct counted *b)
{
	size_t len = a->value.len < b->value.len ? a->value.len : b->value.len;
	int order;

	if (a->count != b->count)
		return a->count > b->count;
	order = len > 0 ? memcmp(a->value.bytes, b->value.bytes, len) : 0;
	return order != 0 ? order < 0 : a->value.len < b->value.len;
}

/* The next value from id on whose count is at least `least`, or end.  Counts the used values up to
 * and including it in *distinct. */
static uint32_t next_candidate(const uint32_t *counts, uint32_t id, uint32_t end, uint32_t least,
			       uint64_t *distinct)
{
	typedef int32_t four __attribute__((vector_size(16)));
	four used = {0}, low, high, enough;

	for (; id + 8 <= end; id += 8) {
		uint64_t halves[2];

		memcpy(&low, counts + id, sizeof low);
		memcpy(&high, counts + id + 4, sizeof high);
		enough = (low > (int32_t)(least - 1)) | (high > (int32_t)(least - 1));
		memcpy(halves, &enough, sizeof halves);
		if ((halves[0] | halves[1]) != 0)
			break;
		used -= (low > 0) + (high > 0); /* true is -1 */
	}
	*distinct += (uint32_t)(used[0] + used[1] + used[2] + used[3]);
	for (; id < end && counts[id] < least; id++)
		*distinct += counts[id] > 0;
	*distinct += id < end;
	return id;
}

int catalog_index_answer_facet(struct catalog_txn *txn, enum catalog_index_facet facet,
			       const uint32_t *counts, uint32_t value_count, size_t most,
			       struct catalog_facet *given)
{
	struct counted *best = calloc(most, sizeof *best);
	struct catalog_index_value_group group = {0};
	uint64_t generation;
	size_t count = 0;
	int r = catalog_index_mask_generation(txn, &generation);

	given->values = calloc(most, sizeof *given->values);
	if (best == NULL || given->values == NULL) {
		free(best);
		return -ENOMEM;
	}
	for (uint32_t id = 0; r == 0 && id < value_count; id++) {
		uint32_t least = count < most ? 1 : best[most - 1].count + (generation == 0);
		struct counted one;
		size_t at;

		id = next_candidate(counts, id, value_count, least, &given->distinct);
		if (id == value_count)
			break;
		one = (struct counted){.id = id, .count = counts[id]};
		if (generation > 0)
			r = catalog_index_value_get(txn, facet, id, &group, &one.value);
		if (count == most && !is_before(&one, &best[most - 1]))
			continue;
		for (at = count < most ? count++ : most - 1;
		     at > 0 && is_before(&one, &best[at - 1]); at--)
			best[at] = best[at - 1];
		best[at] = one;
	}
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_span value;

		r = catalog_index_value_get(txn, facet, best[i].id, &group, &value);
		if (r != 0)
			break;
		given->values[i].value = strndup((const char *)value.bytes, value.len);
		given->values[i].count = best[i].count;
		given->count++;
		r = given->values[i].value == NULL ? -ENOMEM : 0;
	}
	free(best);
	return r;
}

int catalog_index_answer_usage(struct catalog_txn *txn, const char *asked, const uint32_t *counts,
			       uint32_t value_count, uint64_t all, uint64_t *usage)
{
	struct catalog_odrl_question question;
	struct catalog_use_text text;
	struct catalog_index_value_group group = {0};
	uint64_t told = 0;

	if (catalog_use_question(asked, &text, &question) != 0)
		return 0;
	for (uint32_t id = 0; id < value_count; id++) {
		struct catalog_span line;
		struct catalog_use use;
		int r;

		if (counts[id] == 0)
			continue;
		r = catalog_index_value_get(txn, CATALOG_INDEX_FACET_POLICY, id, &group, &line);
		if (r != 0)
			return r;
		catalog_use_ask(line, &question, &use);
		usage[use.answer] += counts[id];
		told += counts[id];
	}
	usage[CATALOG_USE_UNSAID] += all - told;
	return 0;
}
