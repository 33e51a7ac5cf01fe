#include "node/answer/copies.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/index/holders.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/search/text/readable.h"
#include "node/answer/answer.h"
#include "node/memo.h"

#define FILES_MAX     CATALOG_INDEX_VERBATIM_NAMES_MAX /* the index has no others */
#define DOIS_MAX      8
#define ADDRESSES_MAX (DOIS_MAX + 1 + 2 * FILES_MAX)
#define READS_MAX     (2 * NODE_COPIES_MAX) /* candidates that are read for one listing */
#define TEXTS_BYTES   480                   /* of a candidate that is cached */

struct addresses {
	const char *texts[ADDRESSES_MAX]; /* borrowed from the listing */
	size_t count;
};

/* What was read of a candidate that has an address.  Hits are often copies of each other, and
 * different queries have hits in common. */
struct checked {
	char texts[TEXTS_BYTES]; /* its id, title and the title's language, each with a NUL */
};
static struct node_memo checked_memo = NODE_MEMO_OF(struct checked, 2048);

struct node_copies {
	const struct catalog_charter *charter;
	const char *lang;
	struct catalog_txn *txn;
	struct catalog_index_holders *holders;
	struct node_answer_room own, other;
	struct catalog_hash key; /* of the snapshot and the language */
	/* Of the current listing: */
	struct catalog_index_holder self, copies[NODE_COPIES_MAX];
	size_t count, reads;
	struct catalog_value *list; /* NULL until it has a copy */
};

/* The largest parts of a listing, which have no address. */
static const struct catalog_value_unread unread_of_files[] = {
	{"checksum", NULL}, {"description", NULL}, {"extra", NULL}, {"title", NULL}, {NULL, NULL}};
static const struct catalog_value_unread unread[] = {
	{"contact", NULL}, {"description", NULL}, {"distribution", unread_of_files},
	{"extra", NULL},   {"keyword", NULL},     {"original", NULL},
	{"spatial", NULL}, {"theme", NULL},       {NULL, NULL}};

/* --- addresses ---------------------------------------------------------------------------- */

static bool is_doi(const char *text)
{
	return catalog_index_facet_doi(text, strlen(text)) != NULL;
}

/* Text without a scheme, such as "n/a", is no address. */
static void add_address(struct addresses *addresses, const char *text)
{
	if (text == NULL || (strchr(text, ':') == NULL && !is_doi(text)))
		return;
	addresses->texts[addresses->count++] = text;
}

static void read_addresses(const struct catalog_value *listing, size_t files_max,
			   struct addresses *ret_addresses)
{
	const struct catalog_value *ids = catalog_value_get(listing, "identifier");
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	ret_addresses->count = 0;
	for (size_t i = 0; i < catalog_value_count(ids) && ret_addresses->count < DOIS_MAX; i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));

		if (id != NULL && is_doi(id) &&
		    !catalog_one_of_texts(id, ret_addresses->texts, ret_addresses->count))
			add_address(ret_addresses, id);
	}
	add_address(ret_addresses, catalog_value_get_text(listing, "landingPage"));
	for (size_t i = 0; i < catalog_value_count(files) && i < files_max; i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		add_address(ret_addresses, catalog_value_get_text(file, "downloadURL"));
		add_address(ret_addresses, catalog_value_get_text(file, "accessURL"));
	}
}

/* The bare DOI, or the URL without its scheme, "www." and final slash. */
static const char *significant_part(const char *text, size_t *ret_len)
{
	const char *doi = catalog_index_facet_doi(text, strlen(text));
	const char *scheme_end = text + strcspn(text, ":");
	size_t len;

	if (doi != NULL)
		text = doi;
	else if (strncmp(scheme_end, "://", 3) == 0)
		text = scheme_end + (strncasecmp(scheme_end, "://www.", 7) == 0 ? 7 : 3);
	for (len = strlen(text); len > 0 && text[len - 1] == '/';)
		len--;
	*ret_len = len;
	return text;
}

/* The index ignores punctuation, so it cannot tell "/1/23" from "/12/3". */
static bool has_address(const struct catalog_value *listing, const char *address)
{
	struct addresses addresses;
	size_t len, other_len;

	address = significant_part(address, &len);
	read_addresses(listing, FILES_MAX, &addresses);
	for (size_t i = 0; i < addresses.count; i++) {
		const char *other = significant_part(addresses.texts[i], &other_len);

		if (other_len == len && strncasecmp(other, address, len) == 0)
			return true;
	}
	return false;
}

/* --- copies ------------------------------------------------------------------------------- */

static bool is_known(const struct node_copies *finder, const struct catalog_index_holder *holder)
{
	for (size_t i = 0; i < finder->count; i++)
		if (finder->copies[i].log == holder->log &&
		    finder->copies[i].index == holder->index)
			return true;
	return false;
}

static int add_copy(struct node_copies *finder, const struct catalog_member *member,
		    const struct catalog_index_holder *holder, const char *id, const char *title,
		    const char *tag)
{
	struct catalog_value *fields;

	if (finder->list == NULL && (finder->list = catalog_value_new_list()) == NULL)
		return -ENOMEM;
	finder->copies[finder->count++] = *holder;
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "member_title", member->title);
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "title", title);
	catalog_map_text(&fields, "title_lang", tag);
	return catalog_map_append(&fields, finder->list);
}

/* Add a listing to the copies if it really has the address. */
static int add_candidate(struct node_copies *finder, const struct catalog_index_holder *holder,
			 const char *address)
{
	const struct catalog_member *member = catalog_charter_member(finder->charter, holder->log);
	const uint64_t numbers[] = {holder->log, holder->index};
	const struct catalog_span inputs[] = {{finder->key.bytes, sizeof finder->key.bytes},
					      {(const uint8_t *)numbers, sizeof numbers},
					      {(const uint8_t *)address, strlen(address)}};
	const struct catalog_value *listing;
	const char *title, *tag = NULL;
	struct catalog_entry entry;
	struct checked checked = {0};
	struct catalog_hash key;
	int r;

	if (member == NULL || finder->count == NODE_COPIES_MAX || finder->reads == READS_MAX ||
	    is_known(finder, holder))
		return 0;
	finder->reads++;
	catalog_hash_of_parts(inputs, 3, &key);
	if (node_memo_get(&checked_memo, &key, &checked)) {
		title = strchr(checked.texts, '\0') + 1;
		return add_copy(finder, member, holder, checked.texts, title,
				strchr(title, '\0') + 1);
	}
	r = node_answer_look(finder->txn, holder->log, holder->index, unread, &finder->other,
			     &entry, &listing);
	if (r != 0 || !has_address(listing, address))
		return r == CATALOG_HIDDEN_ERROR || r == -EBADMSG ? 0 : r;
	title = catalog_readable_text(catalog_value_get(listing, "title"), finder->lang, &tag);
	title = title != NULL ? title : entry.id;
	if (tag != NULL && snprintf(checked.texts, sizeof checked.texts, "%s%c%s%c%s", entry.id, 0,
				    title, 0, tag) < TEXTS_BYTES)
		node_memo_put(&checked_memo, &key, &checked);
	return add_copy(finder, member, holder, entry.id, title, tag);
}

static size_t count_in_log(const struct catalog_index_holder *found, size_t count, uint32_t log)
{
	size_t same = 0;

	for (size_t i = 0; i < count; i++)
		same += found[i].log == log;
	return same;
}

static int add_holders(struct node_copies *finder, const char *address)
{
	struct catalog_index_holder found[CATALOG_INDEX_HOLDERS_MAX];
	size_t count;
	int r = catalog_index_holders_find(finder->holders, address, found, &count);

	if (r != 0 || count_in_log(found, count, finder->self.log) != 1)
		return r == -E2BIG ? 0 : r;
	for (size_t i = 0; r == 0 && i < count; i++)
		if (found[i].log != finder->self.log &&
		    count_in_log(found, count, found[i].log) == 1)
			r = add_candidate(finder, &found[i], address);
	return r;
}

static int find(struct node_copies *finder, uint32_t log, uint64_t index,
		const struct catalog_value *listing, size_t files_max,
		struct catalog_value **ret_copies)
{
	struct addresses addresses;
	int r = 0;

	finder->self = (struct catalog_index_holder){log, index};
	finder->count = finder->reads = 0;
	finder->list = NULL;
	read_addresses(listing, files_max, &addresses);
	for (size_t i = 0; r == 0 && i < addresses.count; i++)
		if (!catalog_one_of_texts(addresses.texts[i], addresses.texts, i))
			r = add_holders(finder, addresses.texts[i]);
	if (r == 0)
		*ret_copies = finder->list;
	else
		catalog_value_free(finder->list);
	return r;
}

int node_copies_new(struct catalog_txn *txn, const struct catalog_charter *charter,
		    const char *lang, struct node_copies **ret_finder)
{
	struct node_copies *finder = calloc(1, sizeof *finder);
	int r = finder == NULL ? -ENOMEM : catalog_index_holders_new(txn, &finder->holders);

	if (r != 0) {
		free(finder);
		return r;
	}
	finder->txn = txn;
	finder->charter = charter;
	finder->lang = lang;
	node_memo_key(txn, lang, strlen(lang), &finder->key);
	*ret_finder = finder;
	return 0;
}

void node_copies_free(struct node_copies *finder)
{
	if (finder == NULL)
		return;
	catalog_index_holders_free(finder->holders);
	node_answer_room_close(&finder->own);
	node_answer_room_close(&finder->other);
	free(finder);
}

int node_copies_of(struct node_copies *finder, uint32_t log, uint64_t index,
		   const struct catalog_value *listing, struct catalog_value **ret_copies)
{
	*ret_copies = NULL;
	return find(finder, log, index, listing, NODE_COPIES_HIT_FILES_MAX, ret_copies);
}

bool node_copies_shares_page(struct catalog_txn *txn, const struct catalog_charter *charter,
			     uint32_t log, const struct catalog_value *listing)
{
	const char *address = catalog_value_get_text(listing, "landingPage");
	struct catalog_index_holder found[CATALOG_INDEX_HOLDERS_MAX];
	const struct catalog_value *other;
	struct node_copies *finder;
	struct catalog_entry entry;
	size_t count = 0, same = 0;
	int r;

	if (address[0] == '\0' || node_copies_new(txn, charter, "", &finder) != 0)
		return false;
	r = catalog_index_holders_find(finder->holders, address, found, &count);
	for (size_t i = 0; r == 0 && i < count && same < 2; i++)
		same += found[i].log == log &&
			node_answer_look(txn, log, found[i].index, unread, &finder->other, &entry,
					 &other) == 0 &&
			has_address(other, address);
	node_copies_free(finder);
	return r == -E2BIG || same > 1;
}

int node_copies_find(struct catalog_store *store, const struct catalog_charter *charter,
		     const char *member, uint64_t entry, const char *lang,
		     struct catalog_value **ret_copies)
{
	const struct catalog_member *owner = catalog_charter_member_named(charter, member);
	const struct catalog_value *listing;
	struct catalog_value *copies = NULL;
	struct node_copies *finder = NULL;
	struct catalog_entry decoded;
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = node_copies_new(txn, charter, lang, &finder);
	if (r == 0 && owner != NULL &&
	    (r = node_answer_look(txn, owner->index, entry, unread, &finder->own, &decoded,
				  &listing)) == 0)
		r = find(finder, owner->index, entry, listing, FILES_MAX, &copies);
	if (r == CATALOG_HIDDEN_ERROR || r == -EBADMSG)
		r = 0; /* it may have been hidden since the caller read it */
	node_copies_free(finder);
	catalog_store_end(txn);
	if (r == 0 && copies == NULL && (copies = catalog_value_new_list()) == NULL)
		r = -ENOMEM;
	if (r == 0)
		*ret_copies = copies;
	return r;
}
