/* tests/bench/fedcat.c - our own index, filled by publishing: entries, tree, view, checkpoint and
 * index in one synchronised transaction for each thousand.  More comes as others bring it: a node
 * pulls it, which is searched meanwhile. */
#include "tests/bench/engine.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/query/index.h"
#include "catalog/search/index/later.h"
#include "catalog/ledger/hiding/hiding.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/search/index/subscriber.h"
#include "tests/bench/corpus.h"
#include "tests/bench/log.h"
#include "tests/bench/peer.h"

#define TIME_S      1700000000
#define TEXT_BYTES  384
#define KNOWN       256
#define KNOWN_BYTES 80
#define THEIRS      0 /* the member whose log tests/bench/peer.h serves */
#define OURS        1 /* and the one who pulls it */
#define OFFERED     "offered"

struct tools_bench_store {
	struct catalog_store *store;
	struct catalog_charter *charter;
	struct catalog_publisher *publisher;
	char dir[TOOLS_BENCH_PLACE_BYTES];
	struct tools_bench_peer_server server;
	uint64_t offered; /* entries of their log */
};

/* A value of a facet that was met, by its hash: what it is called is not what is measured. */
struct known {
	char value[KNOWN_BYTES];
	unsigned number;
};

struct tools_bench_reader {
	struct catalog_store *store;
	struct known known[TOOLS_BENCH_FACETS][KNOWN];
};

static void close_store(struct tools_bench_store *store)
{
	if (store == NULL)
		return;
	catalog_publisher_free(store->publisher);
	catalog_charter_free(store->charter);
	catalog_store_close(store->store);
	free(store);
}

static struct catalog_charter *make_charter(void)
{
	struct catalog_node_key keys[TOOLS_BENCH_PEER_NODES];
	struct catalog_secret secret;

	tools_bench_peer_keys(keys);
	return tools_bench_place_found(keys, TOOLS_BENCH_PEER_NODES, &secret);
}

static int open_store(const char *dir, struct tools_bench_store **ret_store)
{
	struct tools_bench_store *store = calloc(1, sizeof *store);
	struct catalog_secret secret;
	int r;

	if (store == NULL)
		return -ENOMEM;
	snprintf(store->dir, sizeof store->dir, "%s", dir);
	store->charter = make_charter();
	tools_bench_place_secret(OURS, &secret);
	r = catalog_store_open(dir, 1, &catalog_index_subscriber, &store->store);
	if (r == 0)
		r = catalog_publisher_new(store->store, store->charter, OURS, &secret,
					  &store->publisher);
	if (r != 0) {
		close_store(store);
		return r;
	}
	*ret_store = store;
	return 0;
}

static int open_bare(const char *dir, struct tools_bench_store **ret_store)
{
	int r = open_store(dir, ret_store);

	if (r == 0)
		catalog_store_leave_search((*ret_store)->store);
	return r;
}

static int publish(struct catalog_publisher *publisher, const struct tools_bench_doc *docs,
		   size_t count)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	int r = 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		enum catalog_publisher_outcome outcome;
		uint32_t seed = docs[i].number;
		char id[32];

		snprintf(id, sizeof id, "%u", docs[i].number);
		/* Salts are random, and so do not compress. */
		for (size_t k = 0; k < sizeof salt; k++)
			salt[k] = (uint8_t)((seed = seed * 1664525 + 1013904223) >> 24);
		r = catalog_publisher_put(publisher, id, docs[i].listing, TIME_S, salt, &outcome);
	}
	return r;
}

static int flush(struct catalog_publisher *publisher)
{
	static const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};

	return catalog_publisher_flush(publisher, TIME_S, salt);
}

static int add(struct tools_bench_store *store, const struct tools_bench_doc *docs, size_t count)
{
	int r = publish(store->publisher, docs, count);

	/* What the publisher's own threads do belongs to it, too. */
	return r == 0 ? flush(store->publisher) : r;
}

static int finish(struct tools_bench_store *store)
{
	return flush(store->publisher);
}

static int tidy_piece(struct catalog_txn *txn, void *more)
{
	return catalog_index_tidy(txn, more);
}

/* What a node does while nobody writes. */
static int optimize(struct tools_bench_store *store)
{
	bool more = catalog_store_subscriber(store->store) != NULL;
	int r = 0;

	while (more && r == 0)
		r = catalog_store_write(store->store, tidy_piece, &more);
	return r;
}

struct rules {
	const struct catalog_charter *charter;
	uint32_t first, count;
};

static int put_rules(struct catalog_txn *txn, void *arg)
{
	const struct rules *rules = arg;
	struct catalog_hiding_rule rule = {.reason = CATALOG_HIDDEN_OTHER};
	int r = 0;

	snprintf(rule.member, sizeof rule.member, "%s",
		 catalog_charter_member(rules->charter, OURS)->name);
	for (uint32_t i = 0; i < rules->count && r == 0; i++) {
		snprintf(rule.id, sizeof rule.id, "%u", rules->first + i);
		r = catalog_hiding_rule_put(txn, &rule);
	}
	return r == 0 ? catalog_hiding_reconcile(txn, rules->charter) : r;
}

int tools_bench_fedcat_hide(struct tools_bench_store *store, uint32_t first, uint32_t count)
{
	return catalog_store_write(store->store, put_rules,
				   &(struct rules){store->charter, first, count});
}

/* Another member publishes them, in a store of its own, and its node serves that.  What an earlier
 * run has published there stays: the log goes on. */
static int offer(struct tools_bench_store *store, const struct tools_bench_doc *docs, size_t count)
{
	struct catalog_store *other = tools_bench_place_open(store->dir, OFFERED);
	struct catalog_publisher *publisher = NULL;
	struct catalog_secret secret;
	int r;

	catalog_store_leave_search(other);
	tools_bench_place_secret(THEIRS, &secret);
	r = catalog_publisher_new(other, store->charter, THEIRS, &secret, &publisher);
	if (r == 0)
		r = publish(publisher, docs, count);
	if (r == 0)
		r = flush(publisher);
	catalog_publisher_free(publisher);
	if (r == 0)
		store->offered = tools_bench_log_status(other).size;
	tools_bench_place_close(other);
	if (r == 0)
		tools_bench_peer_serve(store->dir, OFFERED, store->charter, &store->server);
	return r;
}

/* Pull them, with the search index left for later as a node does it that is not told otherwise. */
static int take(struct tools_bench_store *store)
{
	struct tools_bench_place_cost searched;
	uint64_t wire_bytes;

	catalog_store_search_later(store->store, CATALOG_INDEX_LATER_DEFAULT);
	(void)tools_bench_peer_pull(store->store, store->charter, store->server.port,
				    store->offered, &wire_bytes, &searched);
	(void)tools_bench_peer_stop(&store->server); /* how busy it was is not asked */
	return 0;
}

static uint64_t bytes(struct tools_bench_store *store)
{
	uint64_t total, index;

	return catalog_store_bytes(store->store, &total, &index) == 0 ? index : 0;
}

static uint64_t bytes_of_all(struct tools_bench_store *store)
{
	uint64_t total, index;

	return catalog_store_bytes(store->store, &total, &index) == 0 ? total : 0;
}

static int reader_new(struct tools_bench_store *store, struct tools_bench_reader **ret_reader)
{
	*ret_reader = calloc(1, sizeof **ret_reader);
	if (*ret_reader == NULL)
		return -ENOMEM;
	(*ret_reader)->store = store->store;
	return 0;
}

/* As people type it.  A filter that is typed holds for the counts of its own facet, too. */
static void write_text(const struct tools_bench_query *query, char text[TEXT_BYTES])
{
	size_t len;

	switch (query->how) {
	case TOOLS_BENCH_PHRASE: snprintf(text, TEXT_BYTES, "\"%s\"", query->text); break;
	case TOOLS_BENCH_PREFIX: snprintf(text, TEXT_BYTES, "%s*", query->text); break;
	case TOOLS_BENCH_ANY:
	case TOOLS_BENCH_WORDS: snprintf(text, TEXT_BYTES, "%s", query->text); break;
	}
	len = strlen(text);
	if (!query->sideways && query->country != NULL)
		snprintf(text + len, TEXT_BYTES - len, " country:%s", query->country);
	else if (!query->sideways && query->theme_url != NULL)
		snprintf(text + len, TEXT_BYTES - len, " theme:%s", query->theme_url);
}

static unsigned number_of(struct tools_bench_reader *reader, enum tools_bench_engine_facet which,
			  const char *value)
{
	uint32_t hash = 2166136261u; /* FNV-1a */
	struct known *known;

	for (const char *c = value; *c != '\0'; c++)
		hash = (hash ^ (uint8_t)*c) * 16777619u;
	known = &reader->known[which][(hash ^ hash >> 16) % KNOWN];
	if (known->value[0] == '\0' || strcmp(known->value, value) != 0) {
		snprintf(known->value, sizeof known->value, "%s", value);
		known->number = tools_bench_corpus_number(which, value);
	}
	return known->number;
}

static void take_counts(struct tools_bench_reader *reader, const struct catalog_facet *facet,
			enum tools_bench_engine_facet which, struct tools_bench_answer *answer)
{
	for (size_t i = 0; i < facet->count; i++) {
		unsigned number = number_of(reader, which, facet->values[i].value);

		if (number < TOOLS_BENCH_ENGINE_FACET_MAX)
			answer->counts[which][number] = facet->values[i].count;
	}
}

static int search(struct tools_bench_reader *reader, const struct tools_bench_query *query,
		  struct tools_bench_answer *ret_answer)
{
	static const enum catalog_index_facet facets[TOOLS_BENCH_FACETS] = {
		[TOOLS_BENCH_COUNTRY] = CATALOG_INDEX_FACET_COUNTRY,
		[TOOLS_BENCH_LICENCE] = CATALOG_INDEX_FACET_LICENCE,
		[TOOLS_BENCH_YEAR] = CATALOG_INDEX_FACET_YEAR,
		[TOOLS_BENCH_LANGUAGE] = CATALOG_INDEX_FACET_LANGUAGE,
		[TOOLS_BENCH_THEME] = CATALOG_INDEX_FACET_THEME};
	char text[TEXT_BYTES];
	struct catalog_query ours = {.text = text,
				     .country = query->sideways ? query->country : NULL,
				     .theme = query->sideways ? query->theme_url : NULL,
				     .facet_values = TOOLS_BENCH_ENGINE_FACET_MAX,
				     .lenient = query->how == TOOLS_BENCH_ANY,
				     .recognise = query->how == TOOLS_BENCH_ANY,
				     .anywhere = query->anywhere,
				     .offset = query->offset,
				     .limit = TOOLS_BENCH_ENGINE_HITS_MAX};
	struct catalog_found found;
	struct catalog_txn *txn;
	const char *why;
	int r = catalog_store_begin(reader->store, &txn);

	if (r != 0)
		return r;
	write_text(query, text);
	for (int f = 0; f < TOOLS_BENCH_FACETS && query->facets; f++)
		ours.facets |= UINT32_C(1) << facets[f];
	r = catalog_index_find(txn, &ours, &found, &why);
	catalog_store_end(txn);
	if (r != 0)
		return r;
	*ret_answer = (struct tools_bench_answer){.count = found.count};
	ret_answer->total = found.total;
	for (size_t i = 0; i < found.count; i++)
		ret_answer->hits[i] = found.hits[i].index;
	for (int f = 0; f < TOOLS_BENCH_FACETS && query->facets; f++)
		take_counts(reader, &found.facets[facets[f]], f, ret_answer);
	catalog_index_found_close(&found);
	return 0;
}

/* The id of the entry that puts a listing is its number. */
static int number(struct tools_bench_reader *reader, uint64_t hit, uint32_t *ret_number)
{
	struct catalog_buffer buffer = {0};
	struct catalog_entry entry;
	struct catalog_txn *txn;
	int r = catalog_store_begin(reader->store, &txn);

	if (r != 0)
		return r;
	r = catalog_log_read(txn, OURS, hit, &buffer);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_entry_decode(catalog_buffer_span(&buffer), &entry);
	if (r == 0)
		*ret_number = (uint32_t)strtoul(entry.id, NULL, 10);
	catalog_buffer_close(&buffer);
	return r;
}

static void reader_free(struct tools_bench_reader *reader)
{
	free(reader);
}

const struct tools_bench_engine tools_bench_fedcat = {
	.name = "fedcat",
	.open = open_store,
	.add = add,
	.finish = finish,
	.optimize = optimize,
	.bytes = bytes,
	.offer = offer,
	.take = take,
	.close = close_store,
	.reader_new = reader_new,
	.search = search,
	.number = number,
	.reader_free = reader_free,
};
const struct tools_bench_engine tools_bench_fedcat_bare = {
	.name = "fedcat, no search",
	.open = open_bare,
	.add = add,
	.finish = finish,
	.bytes = bytes_of_all,
	.close = close_store,
	.reader_new = reader_new,
	.search = search,
	.number = number,
	.reader_free = reader_free,
};
