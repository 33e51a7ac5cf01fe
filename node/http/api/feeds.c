#include "node/http/api/feeds.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/base/value_get.h"
#include "catalog/search/index/later.h"
#include "node/budget.h"
#include "node/http/api/feed.h"
#include "node/http/api/api.h"
#include "node/http/api/search.h"
#include "node/http/scope.h"

#define DAY_SECONDS (24 * 60 * 60)

enum target { IDENTITY, SELF, FIRST, NEXT, PAGE, TARGETS };

/* Make what a feed names; each ends with a NUL.  reader is the reader's language, "" if none. */
static int make_targets(const struct node_http_search *search, const char *path, const char *next,
			const char *reader, struct catalog_buffer targets[TARGETS])
{
	const char *named = node_http_search_get(search, "lang");
	const char *partial = node_http_search_get(search, "partial");
	bool is_wide = partial != NULL && strcmp(partial, "all") == 0;
	bool is_translated = node_http_search_is_translated(search);
	bool has_query = node_http_search_get(search, "q") != NULL;
	const char *lang = named == NULL && has_query && reader[0] != '\0' ? reader : named;
	/* How many at a time and since when does not make it another feed; nor does the language,
	 * unless a filter translates the question from it. */
	const struct node_http_search_change changes[TARGETS][5] = {
		[IDENTITY] = {{"lang", is_translated ? lang : NULL},
			      {"since", NULL},
			      {"limit", NULL}},
		[SELF] = {{"lang", lang}, {"cursor", node_http_search_get(search, "cursor")}},
		[FIRST] = {{"lang", lang}},
		[NEXT] = {{"lang", lang}, {"cursor", next}},
		[PAGE] = {{"lang", lang},
			  {"since", node_http_search_get(search, "modified")},
			  {"modified", NULL},
			  {"limit", NULL},
			  {"partial", is_wide ? "yes" : NULL}}};
	static const size_t counts[TARGETS] = {3, 2, 1, 2, 5};
	int r = 0;

	for (size_t i = 0; i < TARGETS && r == 0; i++) {
		r = node_http_search_target(search, i == PAGE ? "/" : path, changes[i], counts[i],
					    &targets[i]);
		if (r == 0)
			r = catalog_buffer_append(&targets[i], "", 1);
	}
	return r;
}

static int write_feed(const struct node_http_context *context,
		      const struct node_http_search *search, const struct catalog_value *changes,
		      const char *mark, struct node_http_reply *reply)
{
	bool atom = context->form == NODE_HTTP_REQUEST_ATOM_FEED;
	const char *cursor = catalog_value_text(catalog_value_get(changes, "cursor"));
	const char *query = node_http_search_get(search, "q");
	struct catalog_buffer targets[TARGETS] = {{0}};
	int r = make_targets(search, atom ? "/feed.atom" : "/feed.json", cursor, context->lang,
			     targets);

	if (r == 0) {
		const struct node_feed feed = {
			.charter = context->charter,
			.base = context->scope != NULL ? context->scope->url : context->base,
			.node_base = context->base,
			.member = context->scope != NULL ? context->scope->member : NULL,
			.query = query != NULL ? query : "",
			.identity = (const char *)targets[IDENTITY].bytes,
			.self = (const char *)targets[SELF].bytes,
			.first = (const char *)targets[FIRST].bytes,
			.next = cursor != NULL ? (const char *)targets[NEXT].bytes : NULL,
			.page = (const char *)targets[PAGE].bytes,
			.mark = mark};

		r = atom ? node_feed_atom(&feed, changes, &reply->body)
			 : node_feed_json(&feed, changes, &reply->body);
	}
	for (size_t i = 0; i < TARGETS; i++)
		catalog_buffer_close(&targets[i]);
	return r;
}

/* Say since when there has been nothing else to tell: the catalogue, what the search index lacks of
 * it, the charter, the hiding rules, the dictionaries and the vectors are as they were, and it is
 * the same day, with whose end old withdrawals are told no longer. */
static int date_feed(const struct node_http_context *context, struct node_http_reply *reply)
{
	int64_t now_s = (int64_t)time(NULL), today_s = now_s - now_s % DAY_SECONDS, since_s;
	uint64_t missing = 0, hiding = 0, words = node_control_words_stamp(context->session);
	uint64_t vectors;
	struct catalog_hash vector, all;
	const struct catalog_span parts[] = {
		{vector.bytes, sizeof vector.bytes},
		{(const uint8_t *)&missing, sizeof missing},
		{(const uint8_t *)&hiding, sizeof hiding},
		{(const uint8_t *)&words, sizeof words},
		{(const uint8_t *)&vectors, sizeof vectors},
		{catalog_charter_head(context->charter)->bytes, sizeof vector.bytes}};
	struct catalog_txn *txn;
	int r;

	r = catalog_store_begin(context->store, &txn);
	if (r != 0)
		return r;
	r = catalog_log_vector_hash(txn, &vector);
	if (r == 0)
		r = catalog_index_later_count(txn, &missing);
	if (r == 0)
		r = catalog_hidden_generation(txn, &hiding);
	vectors = node_control_vectors_stamp(context->session, txn);
	catalog_store_end(txn);
	if (r != 0)
		return r;
	catalog_hash_of_parts(parts, sizeof parts / sizeof parts[0], &all);
	since_s = node_http_changed_look(context->changed, &all, now_s);
	if (since_s >= 0)
		node_http_date_write(since_s > today_s ? since_s : today_s, reply->modified);
	return 0;
}

int node_http_feeds_answer(struct node_http_context *context, const char *mark,
			   struct node_http_reply *reply, struct node_error *ret_error)
{
	struct catalog_value *changes = NULL;
	struct node_http_search search;
	int r = node_http_search_read(context->request, &search, ret_error);

	if (r == 0 && date_feed(context, reply) != 0)
		r = node_error_set(ret_error, -EIO, "cannot read the store");
	if (r == 0)
		r = node_http_api_ask_search(context->session, context->request,
					     NODE_HTTP_API_CHANGES, context->lang, &changes,
					     ret_error);
	if (!node_budget_is_complete()) /* such as a feed that had to do without the model */
		reply->modified[0] = '\0';
	if (r == 0)
		r = write_feed(context, &search, changes, mark, reply);
	catalog_value_free(changes);
	return r;
}
