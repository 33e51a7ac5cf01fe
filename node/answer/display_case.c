#include "node/answer/display_case.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/log/hidden.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/text/text.h"
#include "catalog/base/casefold.h"
#include "node/answer/answer.h"

struct known {
	char *value, *text; /* both or neither */
	enum catalog_index_facet facet;
	uint64_t generation; /* of the hiding rules: the text may be from a listing hidden since */
};

struct node_display_case {
	pthread_mutex_t mutex;
	struct known known[NODE_DISPLAY_CASE_MAX]; /* indexed by hash */
};

int node_display_case_new(struct node_display_case **ret_written)
{
	struct node_display_case *cache = calloc(1, sizeof *cache);

	if (cache == NULL)
		return -ENOMEM;
	(void)pthread_mutex_init(&cache->mutex, NULL); /* cannot fail with these attributes */
	*ret_written = cache;
	return 0;
}

void node_display_case_free(struct node_display_case *cache)
{
	if (cache == NULL)
		return;
	for (size_t i = 0; i < NODE_DISPLAY_CASE_MAX; i++) {
		free(cache->known[i].value);
		free(cache->known[i].text);
	}
	(void)pthread_mutex_destroy(&cache->mutex); /* not locked */
	free(cache);
}

/* --- cache -------------------------------------------------------------------------------- */

static struct known *place_of(struct node_display_case *cache, const char *value)
{
	uint32_t number = 0;

	for (; *value != '\0'; value++) /* a collision only costs a lookup */
		number = (number + (uint8_t)*value) * UINT32_C(2654435761);
	return &cache->known[(number >> 16) % NODE_DISPLAY_CASE_MAX];
}

static bool recall(struct node_display_case *cache, enum catalog_index_facet facet,
		   const char *value, uint64_t generation, char text[NODE_DISPLAY_CASE_BYTES])
{
	const struct known *known = place_of(cache, value);
	bool is_known;

	(void)pthread_mutex_lock(&cache->mutex); /* not held by this thread */
	is_known = known->value != NULL && known->facet == facet &&
		   known->generation == generation && strcmp(known->value, value) == 0;
	if (is_known)
		(void)snprintf(text, NODE_DISPLAY_CASE_BYTES, "%s", known->text);
	(void)pthread_mutex_unlock(&cache->mutex);
	return is_known;
}

/* Cache a spelling, replacing the entry in its slot.  Nothing is cached if memory runs out. */
static void keep(struct node_display_case *cache, enum catalog_index_facet facet, const char *value,
		 uint64_t generation, const char *text)
{
	struct known *known = place_of(cache, value);
	struct known kept = {strdup(value), strdup(text), facet, generation}, before = kept;

	if (kept.value != NULL && kept.text != NULL) {
		(void)pthread_mutex_lock(&cache->mutex); /* not held by this thread */
		before = *known;
		*known = kept;
		(void)pthread_mutex_unlock(&cache->mutex);
	}
	free(before.value);
	free(before.text);
}

/* --- lookup ------------------------------------------------------------------------------- */

/* The value to find, in its indexed form and in lower case. */
struct wanted {
	struct catalog_index_text *folder;
	const char *value;
	char lower[NODE_DISPLAY_CASE_BYTES];
};

/* Whether text equals the value after the index's folding, which also removes accents. */
static bool is_folded(const struct wanted *wanted, const char *text)
{
	struct catalog_buffer folded = {0};
	size_t len = strlen(wanted->value);
	bool is_it =
		catalog_index_text_fold(wanted->folder,
					(struct catalog_span){(const uint8_t *)text, strlen(text)},
					&folded) == 0 &&
		folded.len == len && memcmp(folded.bytes, wanted->value, len) == 0;

	catalog_buffer_close(&folded);
	return is_it;
}

/* Copy the matching text from a value, searching maps and lists recursively. */
static bool take_text(const struct catalog_value *value, const struct wanted *wanted,
		      char text[NODE_DISPLAY_CASE_BYTES])
{
	const char *one = catalog_value_text(value);
	char small[NODE_DISPLAY_CASE_BYTES];

	if (one == NULL) {
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (take_text(catalog_value_at(value, i, NULL), wanted, text))
				return true;
		return false;
	}
	if (strlen(one) >= NODE_DISPLAY_CASE_BYTES)
		return false;
	if ((catalog_casefold_write(one, small, sizeof small) == 0 ||
	     strcmp(small, wanted->lower) != 0) &&
	    !is_folded(wanted, one))
		return false;
	(void)snprintf(text, NODE_DISPLAY_CASE_BYTES, "%s", one);
	return true;
}

/* Return the listing property that a facet comes from, or NULL if the facet is not supported. */
static const char *property_of(enum catalog_index_facet facet)
{
	switch ((int)facet) {
	case CATALOG_INDEX_FACET_KEYWORD: return "keyword";
	case CATALOG_INDEX_FACET_PUBLISHER: return "publisher";
	case CATALOG_INDEX_FACET_THEME: return "theme";
	case CATALOG_INDEX_FACET_LICENCE: return "license";
	case CATALOG_INDEX_FACET_FORMAT: return "distribution";
	default: return NULL;
	}
}

/* Returns whether a listing has the value; text is empty if the listing spells it otherwise. */
static bool look(struct catalog_txn *txn, enum catalog_index_facet facet, const char *value,
		 char text[NODE_DISPLAY_CASE_BYTES])
{
	static const struct catalog_value_unread unread[] = {
		{"description", NULL}, {"distribution", NULL}, {"extra", NULL},
		{"original", NULL},    {"spatial", NULL},      {NULL, NULL}};
	const char *property = property_of(facet);
	struct catalog_query query = {.text = "", .limit = 1, .sort = CATALOG_QUERY_BY_ENTRY};
	const struct catalog_value *listing = NULL;
	struct catalog_found found = {0};
	struct node_answer_room room = {0};
	struct catalog_index_lender *lender = catalog_index_lender_of(catalog_store_of(txn));
	struct wanted wanted = {.value = value};
	struct catalog_entry entry;
	const char *why;
	bool is_there;

	query.values[facet] = value;
	if (property == NULL ||
	    catalog_casefold_write(value, wanted.lower, sizeof wanted.lower) == 0 ||
	    catalog_index_lender_borrow(lender, &wanted.folder) != 0)
		return false;
	if (catalog_index_find(txn, &query, &found, &why) != 0) {
		catalog_index_lender_give_back(lender, wanted.folder);
		return false;
	}
	is_there = found.count > 0 &&
		   node_answer_look(txn, found.hits[0].log, found.hits[0].index,
				    facet == CATALOG_INDEX_FACET_FORMAT ? NULL : unread, &room,
				    &entry, &listing) == 0;
	if (is_there && !take_text(catalog_value_get(listing, property), &wanted, text))
		text[0] = '\0';
	catalog_index_lender_give_back(lender, wanted.folder);
	catalog_index_found_close(&found);
	node_answer_room_close(&room);
	return is_there;
}

bool node_display_case_find(struct node_display_case *cache, struct catalog_txn *txn,
			    enum catalog_index_facet facet, const char *value,
			    char ret_text[NODE_DISPLAY_CASE_BYTES])
{
	uint64_t generation;

	if (catalog_hidden_generation(txn, &generation) != 0)
		return false;
	if (recall(cache, facet, value, generation, ret_text))
		return ret_text[0] != '\0';
	if (!look(txn, facet, value, ret_text))
		return false;
	keep(cache, facet, value, generation, ret_text);
	return ret_text[0] != '\0';
}
