#include "node/answer/titles.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unicode/ucol.h>

#include "catalog/base/array.h"
#include "catalog/ledger/proof/merkle.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/use.h"

#define SORTED_BYTES 200 /* of a sort key */

static struct node_titles tables[NODE_TITLES_TABLES_MAX];

/* Who has each table.  The mutex guards this array and the counter. */
static struct lease {
	uint64_t last_use; /* 0: never */
	uint32_t log;
	bool is_taken;
} leases[NODE_TITLES_TABLES_MAX];
static uint64_t use_count;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t returned = PTHREAD_COND_INITIALIZER;

static void clear(struct node_titles *titles)
{
	for (size_t i = 0; i < titles->count; i++) {
		free(titles->items[i].id);
		free(titles->items[i].sort_key);
		free(titles->items[i].sieve);
	}
	free(titles->items);
	free(titles->slots);
	memset(titles, 0, sizeof *titles);
}

static uint32_t *slot_of(const struct node_titles *titles, const char *id)
{
	uint64_t hash;

	crypto_shorthash((uint8_t *)&hash, (const uint8_t *)id, strlen(id), titles->key);
	for (;; hash++) {
		uint32_t *slot = &titles->slots[hash & (titles->slot_count - 1)];

		if (*slot == 0 || strcmp(titles->items[*slot - 1].id, id) == 0)
			return slot;
	}
}

const struct node_title *node_titles_find(const struct node_titles *titles, const char *id)
{
	uint32_t position = titles->count > 0 ? *slot_of(titles, id) : 0;

	return position > 0 ? &titles->items[position - 1] : NULL;
}

static int make_room(struct node_titles *titles)
{
	if (titles->count >= titles->slot_count / 2) {
		size_t count = titles->slot_count > 0 ? 2 * titles->slot_count : 16;
		uint32_t *slots = calloc(count, sizeof *slots);

		if (slots == NULL)
			return -ENOMEM;
		free(titles->slots);
		titles->slots = slots;
		titles->slot_count = count;
		randombytes_buf(titles->key, sizeof titles->key);
		for (size_t i = 0; i < titles->count; i++)
			*slot_of(titles, titles->items[i].id) = (uint32_t)i + 1;
	}
	return CATALOG_ARRAY_RESERVE(&titles->items, &titles->room, titles->count + 1);
}

static int store(struct node_titles *titles, uint64_t index, const struct catalog_entry *entry,
		 struct catalog_span title, const char *availability)
{
	size_t id_len = strlen(entry->id) + 1;
	uint32_t *slot;
	char *block;

	if (make_room(titles) != 0)
		return -ENOMEM;
	block = malloc(id_len + title.len);
	if (block == NULL)
		return -ENOMEM;
	memcpy(block, entry->id, id_len);
	if (title.len > 0)
		memcpy(block + id_len, title.bytes, title.len);
	assert(titles->items != NULL);
	slot = slot_of(titles, entry->id);
	if (*slot == 0) {
		*slot = (uint32_t)++titles->count;
	} else {
		free(titles->items[*slot - 1].id);
		free(titles->items[*slot - 1].sort_key);
		free(titles->items[*slot - 1].sieve);
	}
	titles->items[*slot - 1] = (struct node_title){
		.id = block,
		.title = {(uint8_t *)block + id_len, title.len},
		.availability = availability,
		.entry = index,
		.time_s = entry->time_s,
		.is_withdrawn = entry->kind == CATALOG_ENTRY_WITHDRAW,
		.is_invalid = entry->kind == CATALOG_ENTRY_PUT && availability[0] == '\0'};
	return 0;
}

/* Memory that is reused for each entry. */
struct scratch {
	struct catalog_buffer entry, listing, title;
	struct catalog_licence_memory licences;
};

/* A listing with unknown keys has a title, but this release cannot edit it. */
static int store_put(struct node_titles *titles, uint64_t index, const struct catalog_entry *entry,
		     struct scratch *scratch)
{
	const struct catalog_value *listing;
	struct catalog_use use;
	int r = catalog_stored_read(entry->body, CATALOG_LISTING_KNOWN_KEYS, NULL,
				    &scratch->listing, &listing);
	bool is_invalid = r == -EBADMSG;

	if (is_invalid)
		r = catalog_stored_read(entry->body, CATALOG_LISTING_ANY_KEYS, NULL,
					&scratch->listing, &listing);
	scratch->title.len = 0;
	if (r == 0)
		r = catalog_value_encode(catalog_value_get(listing, "title"), &scratch->title);
	if (r != 0 && r != -EBADMSG)
		return r;
	if (!is_invalid)
		catalog_use_judge(listing, &scratch->licences, &(struct catalog_odrl_question){0},
				  &use, &(struct catalog_use_licences){0});
	return store(titles, index, entry, catalog_buffer_span(&scratch->title),
		     is_invalid ? "" : catalog_use_availability(&use));
}

static int add_entry(struct node_titles *titles, struct catalog_txn *txn, uint32_t log,
		     uint64_t index, struct scratch *scratch)
{
	struct catalog_buffer *bytes = &scratch->entry;
	const struct node_title *before;
	struct catalog_entry entry;
	bool erases = false;
	int r;

	bytes->len = 0;
	r = catalog_log_read(txn, log, index, bytes);
	if (r != 0 || catalog_entry_decode(catalog_buffer_span(bytes), &entry) != 0)
		return r == -ENOMEM ? r : -EIO;
	if (entry.kind == CATALOG_ENTRY_PUT)
		return store_put(titles, index, &entry, scratch);
	if (entry.kind != CATALOG_ENTRY_WITHDRAW)
		return 0;
	if (catalog_entry_erases(entry.kind, entry.body, &erases) != 0)
		return -ENOMEM;
	before = node_titles_find(titles, entry.id);
	return store(titles, index, &entry,
		     !erases && before != NULL && before->entry == entry.prev
			     ? before->title
			     : (struct catalog_span){0},
		     "");
}

/* The lease of a log, or else the oldest free one.  NULL if the caller must wait. */
static struct lease *find_lease(uint32_t log)
{
	struct lease *oldest = NULL;

	for (struct lease *one = leases; one < leases + NODE_TITLES_TABLES_MAX; one++) {
		if (one->last_use > 0 && one->log == log)
			return one->is_taken ? NULL : one;
		if (!one->is_taken && (oldest == NULL || one->last_use < oldest->last_use))
			oldest = one;
	}
	return oldest;
}

struct node_titles *node_titles_take(uint32_t log)
{
	struct lease *lease;
	bool is_other;

	pthread_mutex_lock(&mutex);
	while ((lease = find_lease(log)) == NULL)
		pthread_cond_wait(&returned, &mutex);
	is_other = lease->log != log;
	*lease = (struct lease){++use_count, log, true};
	pthread_mutex_unlock(&mutex);
	if (is_other)
		clear(&tables[lease - leases]);
	return &tables[lease - leases];
}

void node_titles_return(struct node_titles *titles)
{
	pthread_mutex_lock(&mutex);
	leases[titles - tables].is_taken = false;
	pthread_cond_broadcast(&returned);
	pthread_mutex_unlock(&mutex);
}

int node_titles_read(struct node_titles *titles, struct catalog_txn *txn, uint32_t log)
{
	struct catalog_log_tree tree = {txn, log};
	struct scratch scratch = {0};
	struct catalog_log_status status;
	struct catalog_hash root;
	int r = catalog_log_status(txn, log, &status);

	if (r != 0)
		return r;
	if (titles->size > status.size ||
	    catalog_merkle_root_at(titles->size, catalog_log_tree_read, &tree, &root) != 0 ||
	    memcmp(&root, &titles->root, sizeof root) != 0)
		clear(titles);
	for (uint64_t index = titles->size;
	     r == 0 && (r = catalog_log_next(txn, log, index, &index)) == 0; index++)
		r = add_entry(titles, txn, log, index, &scratch);
	catalog_buffer_close(&scratch.entry);
	catalog_buffer_close(&scratch.listing);
	catalog_buffer_close(&scratch.title);
	if (r != -ENOENT) {
		clear(titles);
		return r;
	}
	titles->size = status.size;
	titles->root = status.root;
	return 0;
}

static char *new_sort_key(const UCollator *collator, const struct node_title *item,
			  const char *language)
{
	struct catalog_value *texts = NULL;
	UErrorCode status = U_ZERO_ERROR;
	uint8_t key[SORTED_BYTES + 1] = {0};
	uint32_t state[2] = {0};
	UCharIterator letters;
	const char *text;

	if (item->title.len > 0 && catalog_value_decode(item->title, &texts) != 0)
		return NULL;
	text = catalog_readable_own(texts, language);
	uiter_setUTF8(&letters, text != NULL ? text : item->id, -1);
	ucol_nextSortKeyPart(collator, &letters, state, key, SORTED_BYTES, &status);
	catalog_value_free(texts);
	return U_FAILURE(status) ? NULL : strdup((const char *)key);
}

int node_titles_collate(struct node_titles *titles, const char *language)
{
	bool is_same = strcmp(titles->language, language) == 0;
	UErrorCode status = U_ZERO_ERROR;
	UCollator *collator = ucol_open(language, &status);
	int r = 0;

	if (U_FAILURE(status))
		return -ENOMEM;
	ucol_setAttribute(collator, UCOL_NUMERIC_COLLATION, UCOL_ON, &status);
	ucol_setStrength(collator, UCOL_PRIMARY);
	snprintf(titles->language, sizeof titles->language, "%s", language);
	for (size_t i = 0; i < titles->count; i++) {
		struct node_title *item = &titles->items[i];

		if (is_same && item->sort_key != NULL)
			continue;
		free(item->sort_key);
		item->sort_key = new_sort_key(collator, item, language);
		if (item->sort_key == NULL)
			r = -ENOMEM;
	}
	ucol_close(collator);
	return r;
}
