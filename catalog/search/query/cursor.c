#include "catalog/search/query/cursor.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/epoch.h"

#define FORMAT_VERSION 2  /* plus the basis */
#define FIXED          34 /* bytes besides the weights */
#define TIERED         64u /* among the flags; a cursor without it is stale */
#define CHOSEN_BYTES   (2 + 4 * CATALOG_INDEX_CURSOR_CHOSEN_MAX) /* after them, if semantic */

static uint64_t hash_bytes(uint64_t hash, const void *bytes, size_t len)
{
	const uint8_t *from = bytes;

	for (size_t i = 0; i < len; i++)
		hash = (hash ^ from[i]) * UINT64_C(1099511628211); /* FNV-1a */
	return hash;
}

static uint64_t hash_text(uint64_t hash, const char *text)
{
	return text == NULL ? hash_bytes(hash, "\1", 2) : hash_bytes(hash, text, strlen(text) + 1);
}

uint64_t catalog_index_cursor_hash(const struct catalog_query *query, uint64_t incarnation)
{
	uint64_t hash = UINT64_C(14695981039346656037);
	/* A page with the weaker matches can continue a list of the API. */
	int64_t partial = query->partial == CATALOG_QUERY_PARTIAL_ALL ? 0 : query->partial;
	const int64_t numbers[] = {query->since,  query->time_from,    query->time_to,
				   query->box,    query->usage_answer, query->sort,
				   query->lenient, query->gather,
				   query->title, query->recognise, partial, query->widen != NULL};

	hash = hash_bytes(hash, &incarnation, sizeof incarnation);
	hash = hash_text(hash, query->text);
	hash = hash_text(hash, query->member);
	if (query->scope != NULL)
		hash = hash_text(hash, query->scope);
	hash = hash_text(hash, query->country);
	hash = hash_text(hash, query->theme);
	hash = hash_text(hash, query->usage);
	for (size_t i = 0; i < CATALOG_INDEX_FACET_COUNTED; i++)
		hash = hash_text(hash, query->values[i]);
	hash = hash_bytes(hash, numbers, sizeof numbers);
	return query->box == CATALOG_QUERY_BOX_NONE
		       ? hash
		       : hash_bytes(hash, query->bbox, sizeof query->bbox);
}

static void put(char **to, uint64_t n, size_t len)
{
	static const char digits[] = "0123456789abcdef";

	for (size_t i = 0; i < 2 * len; i++)
		*(*to)++ = digits[n >> (4 * (2 * len - 1 - i)) & 15];
}

int catalog_index_cursor_write(const struct catalog_index_cursor *cursor, char **ret_text)
{
	char *text = malloc(2 * (FIXED + 4 * (size_t)cursor->idf_count + CHOSEN_BYTES) + 1);
	char *to = text;
	uint64_t key;
	uint32_t idf, bar;

	if (text == NULL)
		return -ENOMEM;
	memcpy(&key, &cursor->key, sizeof key);
	put(&to, FORMAT_VERSION + cursor->basis, 1);
	put(&to,
	    (uint64_t)cursor->skips_rebuilt << 7 |
		    TIERED | (uint64_t)cursor->is_one_list << 5 |
		    (uint64_t)cursor->in_tail << 4 | (uint64_t)cursor->promotes << 3 |
		    (uint64_t)cursor->titled << 2 | (uint64_t)cursor->relaxed << 1 | cursor->whole,
	    1);
	put(&to, cursor->query, 8);
	put(&to, key, 8);
	put(&to, cursor->doc, 4);
	put(&to, cursor->bound, 4);
	put(&to, cursor->idf_count, 3);
	for (size_t i = 0; i < cursor->idf_count; i++) {
		memcpy(&idf, &cursor->idfs[i], sizeof idf);
		put(&to, idf, 4);
	}
	memcpy(&bar, &cursor->bar, sizeof bar);
	put(&to, (uint8_t)cursor->tier, 1);
	put(&to, bar, 4);
	if (cursor->chosen.count > 0) {
		put(&to, cursor->chosen.count, 1);
		put(&to, cursor->chosen.returned, 1);
	}
	for (size_t i = 0; i < cursor->chosen.count; i++)
		put(&to, cursor->chosen.docs[i], 4);
	*to = '\0';
	*ret_text = text;
	return 0;
}

static uint64_t take(const char **from, size_t len, bool *good)
{
	uint64_t n = 0;

	for (size_t i = 0; *good && i < 2 * len; i++, (*from)++) {
		char c = **from;

		if (c >= '0' && c <= '9')
			n = n << 4 | (uint64_t)(c - '0');
		else if (c >= 'a' && c <= 'f')
			n = n << 4 | (uint64_t)(c - 'a' + 10);
		else
			*good = false;
	}
	return n;
}

static bool take_chosen(const char **from, struct catalog_index_chosen *chosen)
{
	bool good = true;

	chosen->count = (uint8_t)take(from, 1, &good);
	chosen->returned = (uint8_t)take(from, 1, &good);
	if (chosen->count == 0 || chosen->count > CATALOG_INDEX_CURSOR_CHOSEN_MAX ||
	    chosen->returned > chosen->count)
		return false;
	for (size_t i = 0; i < chosen->count; i++) {
		chosen->docs[i] = (uint32_t)take(from, 4, &good);
		for (size_t k = 0; k < i; k++)
			good = good && chosen->docs[k] != chosen->docs[i];
	}
	return good;
}

int catalog_index_cursor_read(const char *text, struct catalog_index_cursor *ret_cursor)
{
	struct catalog_index_cursor cursor = {0};
	bool good = true;
	uint32_t bar;
	uint64_t key, tiers, basis = take(&text, 1, &good) - FORMAT_VERSION;

	if (basis > CATALOG_INDEX_CURSOR_BY_MEANING)
		return -ESTALE;
	cursor.basis = (enum catalog_index_cursor_basis)basis;
	tiers = take(&text, 1, &good);
	cursor.skips_rebuilt = (tiers & 128) != 0;
	cursor.is_one_list = (tiers & 32) != 0;
	cursor.in_tail = (tiers & 16) != 0;
	cursor.promotes = (tiers & 8) != 0;
	cursor.titled = (tiers & 4) != 0;
	cursor.relaxed = (tiers & 2) != 0;
	cursor.whole = (tiers & 1) != 0;
	cursor.query = take(&text, 8, &good);
	key = take(&text, 8, &good);
	memcpy(&cursor.key, &key, sizeof key);
	cursor.doc = (uint32_t)take(&text, 4, &good);
	cursor.bound = (uint32_t)take(&text, 4, &good);
	cursor.idf_count = (uint16_t)take(&text, 3, &good);
	if (!good || (tiers & TIERED) == 0 || cursor.idf_count > CATALOG_INDEX_PLAN_LEAVES_MAX)
		return -ESTALE;
	for (size_t i = 0; i < cursor.idf_count; i++) {
		uint32_t idf = (uint32_t)take(&text, 4, &good);

		memcpy(&cursor.idfs[i], &idf, sizeof idf);
		good = good && isfinite(cursor.idfs[i]);
	}
	cursor.tier = (int8_t)take(&text, 1, &good);
	bar = (uint32_t)take(&text, 4, &good);
	memcpy(&cursor.bar, &bar, sizeof bar);
	if (good && *text != '\0')
		good = take_chosen(&text, &cursor.chosen);
	if (!good || *text != '\0' || !isfinite(cursor.key) || !isfinite(cursor.bar) ||
	    (cursor.is_one_list && cursor.in_tail))
		return -ESTALE;
	*ret_cursor = cursor;
	return 0;
}

/* A rebuild keeps the order, and closes the gaps of deleted documents.  If there were any, the
 * cursor lands too early in its list, which repeats hits instead of losing them. */
bool catalog_index_cursor_follow(struct catalog_txn *txn, uint32_t doc_next,
				 struct catalog_index_cursor *cursor)
{
	struct catalog_index_renumbering last = catalog_index_epoch_renumbering(txn);
	uint32_t shift = last.first - last.old_first;

	if (cursor->skips_rebuilt || cursor->bound >= last.end || cursor->bound >= doc_next)
		return true;
	if (last.end == UINT32_MAX || cursor->bound > last.first || cursor->bound <= last.old_first)
		return false;
	cursor->doc += shift;
	cursor->bound = last.end;
	if (last.end - last.first != shift)
		cursor->chosen = (struct catalog_index_chosen){0};
	for (size_t i = 0; i < cursor->chosen.count; i++)
		cursor->chosen.docs[i] += shift;
	return true;
}
