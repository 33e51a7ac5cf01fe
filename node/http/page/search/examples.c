#include "node/http/page/search/examples.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/search/index/index.h"
#include "node/budget.h"
#include "node/http/page/names.h"
#include "node/memo.h"

#define EXAMPLES_MAX 3
#define TOPICS_MAX   8  /* that are tried */
#define TOPIC_BYTES  32 /* with the NUL */
#define TITLES       5  /* in which a year is looked for */
#define QUERY_BYTES  (TOPIC_BYTES + NODE_LOCALE_NAME_BYTES)

#define HOUR_S         3600
#define LARGE_LISTINGS 10000

/* Choosing takes several searches of the whole catalogue, so the choice is cached. */
struct choice {
	struct example {
		char query[QUERY_BYTES];
		uint32_t log; /* with entry: the query's best result */
		uint64_t entry;
	} items[EXAMPLES_MAX];
	size_t count;
	int64_t total; /* listings at the time */
};

static struct node_memo choices = NODE_MEMO_OF(struct choice, 256);

struct examples {
	struct node_page *page;
	struct node_session *session;
	struct catalog_value *filters; /* the fields that all searches share */
	struct choice choice;
	char tried[TOPICS_MAX][TOPIC_BYTES];
	size_t tried_count;
	bool is_partial; /* a search failed or was incomplete */
	bool is_foreign; /* the topics are not in the reader's language, in which places are named
			  */
};

/* Search with the page's filters.  The caller frees the response; NULL if the search fails. */
static struct catalog_value *search(struct examples *examples, const char *text, const char *facet,
				    const char *language)
{
	struct catalog_value *request = catalog_value_clone(examples->filters), *found = NULL;

	catalog_map_text(&request, "op", "search");
	catalog_map_text(&request, "text", text);
	catalog_map_text(&request, "facets", facet);
	catalog_map_text(&request, "translate", "no");
	catalog_map_bool(&request, "titles", true);
	catalog_map_count(&request, "limit", TITLES);
	if (examples->page->texts[0] != '\0')
		catalog_map_text(&request, "lang", examples->page->texts);
	if (language != NULL)
		catalog_map_text(&request, "language", language);
	if (request == NULL || node_control_handle(examples->session, request, &found, NULL) != 0 ||
	    catalog_value_get_bool(found, "partial"))
		examples->is_partial = true;
	catalog_value_free(request);
	return found;
}

static bool has_results(const struct catalog_value *found)
{
	return catalog_value_get_int(found, "total", 0) > 0 &&
	       catalog_value_get_text(found, "did_you_mean")[0] == '\0';
}

static const struct catalog_value *values_of(const struct catalog_value *found, const char *facet)
{
	return catalog_value_get(catalog_value_get(found, "facets"), facet);
}

/* The country with the most results, in the reader's language; "" if there is none. */
static const char *find_country(struct node_page *page, const struct catalog_value *found,
				char room[NODE_LOCALE_NAME_BYTES])
{
	const struct catalog_value *countries = values_of(found, "place");

	if (catalog_value_count(countries) == 0)
		return "";
	return node_names_of(page, "country",
			     catalog_value_get_text(catalog_value_first(countries), "value"), room);
}

/* A year in the title of a result; "" if there is none. */
static const char *find_year(const struct catalog_value *found, char room[NODE_LOCALE_NAME_BYTES])
{
	const struct catalog_value *hits = catalog_value_get(found, "hits");

	for (size_t i = 0; i < catalog_value_count(hits); i++) {
		const char *at = catalog_value_get_text(catalog_value_at(hits, i, NULL), "title");

		for (size_t len; *at != '\0'; at += len > 0 ? len : 1) {
			len = strspn(at, "0123456789");
			if (len == 4 && (strncmp(at, "19", 2) == 0 || strncmp(at, "20", 2) == 0)) {
				(void)snprintf(room, NODE_LOCALE_NAME_BYTES, "%.4s", at); /* fits */
				return room;
			}
		}
	}
	return "";
}

static bool is_new(const struct examples *examples, const char *topic)
{
	for (size_t i = 0; i < examples->tried_count; i++)
		if (strcmp(examples->tried[i], topic) == 0)
			return false;
	return true;
}

static void keep(struct examples *examples, const char *query, const struct catalog_value *found)
{
	const struct catalog_value *hit = catalog_value_first(catalog_value_get(found, "hits"));
	const struct catalog_member *member = catalog_charter_member_named(
		examples->page->reader.charter, catalog_value_get_text(hit, "member"));
	struct example *example = &examples->choice.items[examples->choice.count++];

	(void)snprintf(example->query, sizeof example->query, "%s", query); /* it fits */
	example->log = member != NULL ? member->index : UINT32_MAX;
	example->entry = catalog_value_get_count(hit, "entry");
}

/* Add an example if its topic has results: the first with a place, the others with a year. */
static void try_topic(struct examples *examples, const char *topic)
{
	char room[NODE_LOCALE_NAME_BYTES], query[QUERY_BYTES];
	struct catalog_value *found, *narrowed = NULL;
	bool with_place = examples->choice.count == 0 && !examples->is_foreign;
	const char *detail;

	if (examples->choice.count == EXAMPLES_MAX || examples->tried_count == TOPICS_MAX ||
	    topic[0] == '\0' || !is_new(examples, topic))
		return;
	(void)snprintf(examples->tried[examples->tried_count++], TOPIC_BYTES, "%s",
		       topic); /* fits */
	found = search(examples, topic, with_place ? "place" : "", NULL);
	if (!has_results(found)) {
		catalog_value_free(found);
		return;
	}
	detail = with_place ? find_country(examples->page, found, room) : find_year(found, room);
	if (detail[0] != '\0' && strcasestr(topic, detail) == NULL &&
	    snprintf(query, sizeof query, "%s %s", topic, detail) < (int)sizeof query)
		narrowed = search(examples, query, "", NULL);
	if (has_results(narrowed))
		keep(examples, query, narrowed);
	else
		keep(examples, topic, found);
	catalog_value_free(narrowed);
	catalog_value_free(found);
}

/* The length of the start of text that has no digits or ASCII punctuation. */
static size_t plain_len(const char *text)
{
	size_t len = 0;

	while ((unsigned char)text[len] >= 0x80 || isalpha((unsigned char)text[len]) ||
	       text[len] == ' ')
		len++;
	return len;
}

/* Whether a text starts in Latin script, which ends before the lead byte of Greek. */
static bool is_latin(const char *text)
{
	return (unsigned char)text[0] < 0xcd;
}

/* Try the keywords in Latin script, or those in other scripts.  Keywords with digits or punctuation
 * are mostly codes. */
static void try_keywords(struct examples *examples, const struct catalog_value *found,
			 bool in_latin)
{
	const struct catalog_value *keywords = values_of(found, "keyword");

	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		const char *keyword =
			catalog_value_get_text(catalog_value_at(keywords, i, NULL), "value");
		size_t len = strlen(keyword);

		if (len > 3 && len < TOPIC_BYTES && plain_len(keyword) == len &&
		    is_latin(keyword) == in_latin)
			try_topic(examples, keyword);
	}
}

/* Use the first words of each title. */
static void try_titles(struct examples *examples, const struct catalog_value *found)
{
	const struct catalog_value *hits = catalog_value_get(found, "hits");

	for (size_t i = 0; i < catalog_value_count(hits); i++) {
		const char *title =
			catalog_value_get_text(catalog_value_at(hits, i, NULL), "title");
		char topic[TOPIC_BYTES];
		size_t len;

		while (*title != '\0' && (*title == ' ' || plain_len(title) == 0))
			title++;
		len = plain_len(title);
		if (len >= TOPIC_BYTES) {
			const char *space = memrchr(title, ' ', TOPIC_BYTES);

			len = space != NULL ? (size_t)(space - title) : TOPIC_BYTES - 1;
		}
		while (len > 0 &&
		       (((unsigned char)title[len] & 0xc0) == 0x80 || title[len - 1] == ' '))
			len--;
		(void)snprintf(topic, sizeof topic, "%.*s", (int)len, title); /* it fits */
		try_topic(examples, topic);
	}
}

/* Try the keywords of the listings in a language, if they are in its script. */
static void try_language(struct examples *examples, const struct node_words *words)
{
	const char *tag = words->tag;
	char language[NODE_WORDS_TAG_BYTES];
	struct catalog_value *found;

	if (examples->choice.count == EXAMPLES_MAX)
		return;
	(void)snprintf(language, sizeof language, "%.*s", (int)strcspn(tag, "-"),
		       tag); /* it fits */
	found = search(examples, "", "keyword", language);
	try_keywords(examples, found, is_latin(node_words_text(words, NODE_WORDS("Search"))));
	catalog_value_free(found);
}

static void choose(struct examples *examples)
{
	try_language(examples, examples->page->words);
	examples->is_foreign = true;
	if (examples->page->words != &node_words_english)
		try_language(examples, &node_words_english);
	if (examples->choice.count < EXAMPLES_MAX) {
		struct catalog_value *found = search(examples, "", "keyword", NULL);

		try_keywords(examples, found, true);
		try_keywords(examples, found, false);
		try_titles(examples, found);
		catalog_value_free(found);
	}
}

/* Find a cached choice.  In a small catalogue, any write outdates it.  In a large one it lasts up
 * to an hour, unless the size changes by 1 %, a hiding rule changes, or the best result of an
 * example is changed or withdrawn.  Returns 0, -ENOENT with *ret_key set, -ENOMEM, -EIO. */
static int find_cached(struct examples *examples, int64_t total, struct catalog_hash *ret_key)
{
	const struct node_page *page = examples->page;
	struct choice *choice = &examples->choice;
	struct catalog_buffer text = {0};
	struct catalog_txn *txn;
	bool is_valid = false;
	uint64_t hiding;
	int r = catalog_store_begin(page->reader.store, &txn);

	if (r != 0)
		return r;
	r = catalog_hidden_generation(txn, &hiding);
	if (r == 0)
		r = catalog_buffer_print(&text,
					 "%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRId64 " %s %s ",
					 catalog_store_incarnation(page->reader.store), hiding,
					 total < LARGE_LISTINGS ? catalog_store_snapshot(txn) : 0,
					 page->now_s / HOUR_S, page->locale.tag, page->texts);
	if (r == 0)
		r = catalog_json_write(examples->filters, CATALOG_JSON_COMPACT, &text);
	if (r == 0) {
		catalog_hash_of(text.bytes, text.len, ret_key);
		is_valid = node_memo_get(&choices, ret_key, choice) &&
			   llabs(total - choice->total) <= total / 100;
	}
	for (size_t i = 0; r == 0 && is_valid && i < choice->count; i++)
		r = catalog_index_has(txn, choice->items[i].log, choice->items[i].entry, &is_valid);
	catalog_store_end(txn);
	catalog_buffer_close(&text);
	return r == 0 && !is_valid ? -ENOENT : r;
}

void node_examples_add(struct node_page *page, struct node_session *session,
		       const struct catalog_value *found)
{
	struct examples examples = {.page = page, .session = session, .filters = catalog_map_new()};
	struct node_view *list = node_view_list(page->view, "examples");
	int64_t total = catalog_value_get_int(found, "total", 0);
	struct catalog_hash key;
	int r = examples.filters != NULL
			? node_http_search_fill(page->search, "search", examples.filters, NULL)
			: -ENOMEM;

	if (r == 0 && (r = find_cached(&examples, total, &key)) == -ENOENT) {
		examples.choice = (struct choice){.total = total};
		choose(&examples);
		if (!examples.is_partial && !node_budget_is_spent())
			node_memo_put(&choices, &key, &examples.choice);
		r = 0;
	}
	for (size_t i = 0; r == 0 && i < examples.choice.count; i++) {
		const struct node_http_search_change with = {"q", examples.choice.items[i].query};
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "query", with.value);
		node_page_target(page, view, "url", "/", &with, 1);
	}
	catalog_value_free(examples.filters);
}
