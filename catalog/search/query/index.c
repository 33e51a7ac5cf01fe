#include "catalog/search/query/index.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/impact.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/query.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/query/close_set.h"
#include "catalog/search/query/facet_filter.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/optional.h"
#include "catalog/search/query/results.h"
#include "catalog/search/query/shorten.h"
#include "catalog/search/query/spell.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/text.h"
#include "catalog/store/integrity.h"

/* Where a query has the filter of a facet. */
static const char **filter_of(struct catalog_query *query, enum catalog_index_facet facet)
{
	if (facet == CATALOG_INDEX_FACET_MEMBER && query->member != NULL)
		return &query->member;
	if (facet == CATALOG_INDEX_FACET_COUNTRY && query->country != NULL)
		return &query->country;
	if (facet == CATALOG_INDEX_FACET_THEME && query->theme != NULL)
		return &query->theme;
	return &query->values[facet];
}

/* Count a facet over what is found without its own filter, by a search of its own. */
static int count_freely(struct catalog_txn *txn, const struct catalog_query *query,
			enum catalog_index_facet facet, struct catalog_found *found)
{
	struct catalog_query free_query = *query;
	struct catalog_found other;
	struct catalog_facet counted;
	const char *why;
	uint32_t none;
	int r;

	*filter_of(&free_query, facet) = NULL;
	free_query.facets = UINT32_C(1) << facet;
	free_query.cursor = NULL;
	free_query.vectors = NULL;
	free_query.explain = free_query.gather = free_query.continues = false;
	free_query.offset = 0;
	free_query.limit = 1;
	r = catalog_index_query_run(txn, &free_query, &other, &none, &why);
	if (r != 0)
		return r;
	counted = found->facets[facet];
	found->facets[facet] = other.facets[facet];
	other.facets[facet] = counted;
	found->partial = found->partial || other.partial;
	catalog_index_found_close(&other);
	return 0;
}

bool catalog_index_wants_set(const struct catalog_query *query)
{
	return (query->partial == CATALOG_QUERY_PARTIAL_CLOSE ||
		query->partial == CATALOG_QUERY_PARTIAL_ALL) &&
	       query->text[0] != '\0' && query->lenient && query->least <= 0 && !query->rarest;
}

int catalog_index_find(struct catalog_txn *txn, const struct catalog_query *query,
		       struct catalog_found *ret_found, const char **ret_why)
{
	struct catalog_found found;
	struct catalog_query searched = *query;
	uint32_t free_facets = 0, left;
	char *shortened = NULL;
	struct catalog_close_set own = {0}, *set = query->set != NULL ? query->set : &own;
	int r;

	searched.set = catalog_index_wants_set(query) ? set : NULL;
	searched.for_reader |= searched.set != NULL;
	r = catalog_index_query_run(txn, &searched, &found, &free_facets, ret_why);
	if (r == -E2BIG || r == -ESTALE) { /* a long question's cursor is for the shortened text */
		int status = catalog_index_shorten(txn, query, &shortened);

		if (searched.set != NULL)
			catalog_close_set_close(searched.set);
		if (status != 0)
			return status == -ENOENT ? r : status;
		searched.text = shortened;
		r = catalog_index_query_run(txn, &searched, &found, &free_facets, ret_why);
	}
	if (r != 0) {
		catalog_close_set_close(&own);
		free(shortened);
		return catalog_integrity_report(r);
	}
	found.shortened = shortened;
	left = catalog_index_facet_filter_of(query) & ~free_facets;
	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((left >> f & 1) != 0)
			r = count_freely(txn, &searched, (enum catalog_index_facet)f, &found);
	catalog_close_set_close(&own);
	if (r == 0)
		*ret_found = found;
	else
		catalog_index_found_close(&found);
	return r;
}

void catalog_index_found_close(struct catalog_found *found)
{
	catalog_index_results_clear(found);
	free(found->shortened);
	free(found->did_you_mean);
	free(found->understood);
	*found = (struct catalog_found){0};
}

int catalog_index_search(struct catalog_txn *txn, const struct catalog_query *query,
			 struct catalog_hit *ret_hits, size_t *ret_count, uint64_t *ret_total)
{
	struct catalog_found found;
	const char *why;
	int r = catalog_index_find(txn, query, &found, &why);

	if (r != 0)
		return r;
	for (size_t i = 0; i < found.count; i++) {
		ret_hits[i] = found.hits[i];
		ret_hits[i].explanation = ret_hits[i].missing = NULL;
		ret_hits[i].by_translation = ret_hits[i].matched = NULL;
	}
	*ret_count = found.count;
	*ret_total = found.total;
	catalog_index_found_close(&found);
	return 0;
}

/* --- suggestions -------------------------------------------------------------------------- */

#define WINDOW_WORDS         CATALOG_INDEX_LIST_WINDOW_WORDS
#define UNSPACED             0xe0    /* first byte of the scripts that have no spaces */
#define SUGGEST_POSTINGS_MAX 2000000 /* read for the earlier words */

/* A query that is being typed. */
struct typing {
	struct catalog_index_text *text;
	const char *tag;              /* of its language, or NULL */
	struct catalog_buffer words;  /* folded, and joined as in optional terms */
	size_t last, topic_at;        /* offsets in words of the last word and of the topic */
	const char *last_run, *topic; /* starts of the last word and of the first topic word */
	struct catalog_index_state state;
	uint64_t **among; /* matches of the earlier words (catalog/search/query/spell.h) */
	int error;
};

static int last_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct typing *typing = arg;
	struct catalog_buffer *words = &typing->words;
	int r;

	if (form != CATALOG_INDEX_TEXT_WORD)
		return 0;
	r = catalog_buffer_print(words, "%s%.*s", word.bytes[0] < UNSPACED ? " " : "",
				 (int)word.len, (const char *)word.bytes);
	if (r != 0)
		return r;
	typing->last = words->len - word.len;
	typing->last_run = (const char *)catalog_index_text_run(typing->text).bytes;
	if (typing->topic == NULL)
		typing->topic_at = typing->last;
	if (typing->topic == NULL && !catalog_index_detect_is_small(word, 0) &&
	    !catalog_index_detect_is_asking(word, UINT32_MAX, typing->tag))
		typing->topic = typing->last_run;
	/* A topic that turns out to be in "csv" or "data set" is none. */
	for (size_t at = 0; at <= typing->topic_at; at++)
		if ((at == 0 || words->bytes[at - 1] == ' ' || words->bytes[at] >= UNSPACED) &&
		    catalog_index_optional_is_term(words->bytes + at, words->len - at))
			typing->topic = NULL;
	return 0;
}

/* A sieve that keeps the matches for itself, so that none is ranked. */
static void take_matches(void *arg, size_t segment, uint32_t window, uint64_t *bits)
{
	struct typing *typing = arg;
	size_t windows = typing->state.segments[segment].slots / CATALOG_INDEX_LIST_WINDOW + 1;
	uint64_t **own = &typing->among[segment];

	if (*own == NULL && (*own = calloc(windows * WINDOW_WORDS, sizeof *bits)) == NULL)
		typing->error = -ENOMEM;
	else
		memcpy(*own + (size_t)window * WINDOW_WORDS, bits, WINDOW_WORDS * sizeof *bits);
	memset(bits, 0, WINDOW_WORDS * sizeof *bits);
}

/* Set typing->among, unless the text before the last space restricts nothing. */
static int match_earlier(struct catalog_txn *txn, const char *text, struct typing *typing)
{
	char earlier[CATALOG_QUERY_BYTES_MAX + 1];
	const struct catalog_query query = {.text = earlier,
					    .sort = CATALOG_QUERY_BY_ENTRY,
					    .partial = CATALOG_QUERY_PARTIAL_NONE,
					    .lenient = true,
					    .recognise = true,
					    .limit = 1,
					    .postings_max = SUGGEST_POSTINGS_MAX,
					    .sieve = take_matches,
					    .sieve_arg = typing};
	const char *end = memrchr(text, ' ', (size_t)(typing->last_run - text)), *why;
	struct catalog_found found = {0};
	bool is_open = false; /* a quotation */
	uint32_t none;
	int r;

	if (end == NULL || typing->topic == NULL || typing->topic > end ||
	    (end - text > 3 && memcmp(end - 3, " OR", 3) == 0))
		return 0;
	for (const char *at = text; at < end; at++)
		is_open ^= *at == '"';
	(void)snprintf(earlier, sizeof earlier, "%.*s%s", (int)(end - text), text,
		       is_open ? "\"" : "");
	typing->among = calloc(typing->state.count + 1, sizeof *typing->among);
	if (typing->among == NULL)
		return -ENOMEM;
	r = catalog_index_query_run(txn, &query, &found, &none, &why);
	catalog_index_found_close(&found);
	return r == 0 || r == -E2BIG || r == -EINVAL ? typing->error : r;
}

static int give_words(const struct catalog_index_spelled *words, size_t count,
		      struct catalog_facet *ret_words)
{
	struct catalog_facet given = {.values = calloc(count + 1, sizeof *given.values)};

	if (given.values == NULL)
		return -ENOMEM;
	for (; given.count < count; given.count++) {
		const struct catalog_index_spelled *word = &words[given.count];
		char *text = strndup((const char *)word->bytes, word->len);

		if (text == NULL) {
			catalog_index_suggest_close(&given);
			return -ENOMEM;
		}
		given.values[given.count] = (struct catalog_facet_value){text, word->count};
	}
	given.distinct = count;
	*ret_words = given;
	return 0;
}

int catalog_index_suggest(struct catalog_txn *txn, const char *text,
			  struct catalog_facet *ret_words)
{
	struct catalog_index_lender *lender = catalog_index_lender_of(catalog_store_of(txn));
	struct catalog_index_spelled words[CATALOG_INDEX_SUGGEST_MAX];
	struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};
	struct typing typing = {.tag = catalog_index_detect_tag(bytes)};
	size_t count = 0;
	int r = catalog_index_segment_state_open(txn, &typing.state);

	if (r != 0)
		return r;
	r = catalog_index_lender_borrow(lender, &typing.text);
	if (r == 0 && bytes.len <= CATALOG_QUERY_BYTES_MAX)
		r = catalog_index_text_words(typing.text, bytes, 0, last_word, &typing);
	catalog_index_lender_give_back(lender, typing.text);
	if (r == 0 && typing.words.len > 0 && (r = match_earlier(txn, text, &typing)) == 0)
		r = catalog_index_spell_begin(
			txn, &typing.state,
			(struct catalog_span){typing.words.bytes + typing.last,
					      typing.words.len - typing.last},
			1u << CATALOG_INDEX_FIELD_TITLE, typing.among, words,
			CATALOG_INDEX_SUGGEST_MAX, &count);
	for (size_t i = 0; typing.among != NULL && i < typing.state.count; i++)
		free(typing.among[i]);
	free(typing.among);
	catalog_index_segment_state_close(&typing.state);
	catalog_buffer_close(&typing.words);
	return r == 0 ? give_words(words, count, ret_words) : r;
}

void catalog_index_suggest_close(struct catalog_facet *words)
{
	for (size_t i = 0; i < words->count; i++)
		free(words->values[i].value);
	free(words->values);
	*words = (struct catalog_facet){0};
}
