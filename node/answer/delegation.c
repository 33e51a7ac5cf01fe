#include "node/answer/delegation.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/model/edition.h"
#include "catalog/ledger/council/revoked.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/node.h"
#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/answer/own_log.h"
#include "node/home/nodekey.h"

#define DAY_S ((int64_t)24 * 60 * 60)

/* The nodes of one member, as its log has them. */
struct page {
	const struct catalog_member *member;
	size_t count;
	struct catalog_node nodes[CATALOG_NODE_PLACES];
	bool is_upgraded; /* the log tells of another fedcat than ours */
	bool needs_entry; /* the log is empty, or the current member key has signed none of it */
};

static const struct catalog_node *find(const struct page *page, const struct catalog_node_key *key)
{
	for (size_t i = 0; i < page->count; i++)
		if (memcmp(&page->nodes[i].key, key, sizeof *key) == 0)
			return &page->nodes[i];
	return NULL;
}

static bool is_in_charter(const struct page *page, const struct catalog_node_key *key)
{
	for (size_t i = 0; i < page->member->node_count; i++)
		if (memcmp(&page->member->nodes[i], key, sizeof *key) == 0)
			return true;
	return false;
}

static enum catalog_node_state judge(const struct page *page, const struct catalog_node_key *key)
{
	return catalog_node_judge(page->member, page->nodes, page->count, key, (int64_t)time(NULL),
				  NULL);
}

/* --- listing ---------------------------------------------------------------------------------- */

static void node_fields(struct catalog_value **fields, const struct page *page,
			const struct catalog_node_key *key)
{
	const struct catalog_node *node = find(page, key);
	char hex[NODE_NODEKEY_HEX_BYTES], print[NODE_NODEKEY_FINGERPRINT_BYTES];

	node_nodekey_hex(key, hex);
	node_nodekey_fingerprint(key, print);
	catalog_map_text(fields, "member", page->member->name);
	catalog_map_text(fields, "key", hex);
	catalog_map_text(fields, "fingerprint", print);
	catalog_map_bool(fields, "charter", is_in_charter(page, key));
	catalog_map_text(fields, "state", catalog_node_state_word(judge(page, key)));
	catalog_map_text(fields, "role", node != NULL ? catalog_node_role_word(node->role) : NULL);
	if (node != NULL && node->expires_s > 0)
		catalog_map_time(fields, "expires", node->expires_s);
	else
		catalog_map_null(fields, "expires");
	if ((node == NULL || node->address_count == 0) && is_in_charter(page, key))
		catalog_map_texts(fields, "addresses", page->member->addresses[0],
				  sizeof page->member->addresses[0], page->member->address_count);
	else
		catalog_map_texts(fields, "addresses", node != NULL ? node->addresses[0] : NULL,
				  sizeof node->addresses[0],
				  node != NULL ? node->address_count : 0);
}

static int list_one(const struct page *page, const struct catalog_node_key *key,
		    struct catalog_value *list)
{
	struct catalog_value *fields = catalog_map_new();

	node_fields(&fields, page, key);
	return catalog_map_append(&fields, list);
}

static int list_member(const struct page *page, struct catalog_value *list)
{
	int r = 0;

	for (size_t i = 0; i < page->member->node_count && r == 0; i++)
		r = list_one(page, &page->member->nodes[i], list);
	for (size_t i = 0; i < page->count && r == 0; i++)
		if (!is_in_charter(page, &page->nodes[i].key))
			r = list_one(page, &page->nodes[i].key, list);
	return r;
}

int node_delegation_list(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	struct page *page = calloc(1, sizeof *page);
	struct catalog_value *list = catalog_value_new_list();
	const struct catalog_member *only = NULL;
	struct catalog_txn *txn = NULL;
	int r = page == NULL || list == NULL ? -ENOMEM : 0;

	if (r == 0 && name != NULL) {
		r = node_answer_member(options, name, &only, ret_error);
		if (r != 0)
			goto out;
	}
	if (r == 0)
		r = catalog_store_begin(options->store, &txn);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(options->charter); i++) {
		page->member = catalog_charter_member_at(options->charter, i);
		if (only != NULL && only->index != page->member->index)
			continue;
		r = catalog_node_list(txn, page->member->index, page->nodes, &page->count);
		if (r == 0)
			r = list_member(page, list);
	}
	if (txn != NULL)
		catalog_store_end(txn);
	if (r == 0) {
		*ret_answer = catalog_map_of("nodes", list);
		list = NULL; /* theirs now */
		r = *ret_answer != NULL ? 0 : -ENOMEM;
	}
	if (r != 0)
		r = node_answer_failed(ret_error, r, "nodes");
out:
	catalog_value_free(list);
	free(page);
	return r;
}

/* --- naming ----------------------------------------------------------------------------------- */

/* What our log says that we run is said with each batch: an old log's newest is of before. */
static int look_at_edition(struct catalog_txn *txn, struct page *page)
{
	struct catalog_edition edition;
	int r = catalog_log_edition(txn, page->member->index, &edition);

	if (r == 0)
		page->is_upgraded = edition.is_known && !catalog_edition_is_ours(&edition);
	page->needs_entry = r == 0 && !edition.is_known;
	return r;
}

/* A new member key can attest only to a checkpoint of its own.  Revoked changes come first, because
 * the member must review them before anything else is signed. */
static int look_at_key(struct catalog_txn *txn, const struct catalog_charter *charter,
		       struct page *page)
{
	const struct catalog_member *member = page->member;
	struct catalog_revoked revoked = {0};
	struct catalog_log_status log;
	const struct catalog_key *key;
	int r = catalog_log_status(txn, member->index, &log);

	if (r != 0 || log.size == 0)
		return r;
	key = catalog_charter_key(charter, member->index, log.size);
	if (key != NULL && memcmp(key, &member->key, sizeof *key) == 0)
		return 0;
	r = catalog_revoked_find(txn, charter, member->index, false, &revoked);
	page->needs_entry |= r == 0 && revoked.count == 0;
	free(revoked.changes);
	return r;
}

static int open_page(const struct node_control_options *options, const char *verb,
		     struct page **ret_page, struct node_error *error)
{
	struct page *page;
	struct catalog_txn *txn;
	int r;

	if (options->member == NULL || options->secret == NULL)
		return node_error_set(error, -ENOKEY, "cannot %s: %s", verb,
				      node_own_log_no_key(options));
	r = node_answer_begin(options, &txn, verb, error);
	if (r != 0)
		return r;
	page = calloc(1, sizeof *page);
	if (page != NULL) {
		page->member = catalog_charter_member(options->charter, options->member->index);
		r = catalog_node_list(txn, options->member->index, page->nodes, &page->count);
		if (r == 0)
			r = look_at_edition(txn, page);
		if (r == 0)
			r = look_at_key(txn, options->charter, page);
	}
	catalog_store_end(txn);
	if (page == NULL || r != 0) {
		free(page);
		return node_answer_failed(error, r != 0 ? r : -ENOMEM, verb);
	}
	if (page->member->standing != CATALOG_STANDING_MEMBER) {
		free(page);
		return node_error_set(error, -EPERM, "cannot %s: %s is suspended or expelled", verb,
				      options->member->name);
	}
	*ret_page = page;
	return 0;
}

static int read_key(const struct catalog_value *request, struct catalog_node_key *ret_key,
		    struct node_error *error)
{
	const char *hex = catalog_value_text(catalog_value_get(request, "key"));

	if (node_nodekey_parse(hex, ret_key) == 0)
		return 0;
	return node_error_set(error, -EINVAL,
			      "\"%.70s\" is not a valid node key; expected 64 hexadecimal digits, "
			      "as printed by 'fedcat key show', 'fedcat key make' or "
			      "'fedcat nodes --json'",
			      hex);
}

/* Also accept a fingerprint.  An unknown one yields a key that the member does not have. */
static int read_own_key(const struct page *page, const struct catalog_value *request,
			struct catalog_node_key *ret_key, struct node_error *error)
{
	const char *text = catalog_value_get_text(request, "key");
	size_t len, founding = page->member->node_count, count = 0;

	if (sodium_hex2bin(ret_key->bytes, 8, text, strlen(text), " ", &len, NULL) != 0 || len != 8)
		return read_key(request, ret_key, error);
	for (size_t i = 0; i < founding + page->count; i++) {
		const struct catalog_node_key *key =
			i < founding ? &page->member->nodes[i] : &page->nodes[i - founding].key;

		if (memcmp(key, ret_key, len) != 0)
			continue;
		if (count++ > 0 && memcmp(key, ret_key, sizeof *key) != 0)
			return node_error_set(error, -EINVAL, "several node keys have this "
					      "fingerprint; use the key from 'fedcat nodes --json'");
		*ret_key = *key;
	}
	return 0;
}

static int read_addresses(const struct catalog_value *list, struct catalog_node *node,
			  struct node_error *error)
{
	if (catalog_value_count(list) > CATALOG_NODE_ADDRESSES_MAX)
		return node_error_set(error, -EINVAL, "too many addresses for one node (limit %d)",
				      CATALOG_NODE_ADDRESSES_MAX);
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		const char *text = catalog_value_text(item);

		if (text == NULL || strlen(text) != catalog_value_text_len(item) ||
		    !catalog_node_is_address(text))
			return node_error_set(
				error, -EINVAL,
				"\"%.100s\" is not a valid address; expected HOST:PORT, such as "
				"node.example.org:7420, 192.0.2.1:7420 or [2001:db8::1]:7420",
				text != NULL ? text : "");
		(void)snprintf(node->addresses[node->address_count++], sizeof node->addresses[0],
			       "%s", text); /* it fits */
	}
	return 0;
}

/* What the request makes of what is known of its node. */
static int read_node(const struct page *page, const struct catalog_value *request,
		     struct catalog_node *ret_node, struct node_error *error)
{
	const char *role = catalog_value_text(catalog_value_get(request, "role"));
	const struct catalog_value *addresses = catalog_value_get(request, "addresses");
	struct catalog_node node = {.role = CATALOG_NODE_MIRROR};
	const struct catalog_node *known;
	size_t days = NODE_DELEGATION_DAYS;
	int r = read_key(request, &node.key, error);

	if (r == 0)
		r = node_answer_number(request, "days", NODE_DELEGATION_DAYS, 1,
				       CATALOG_NODE_DAYS_MAX, &days, error);
	if (r != 0)
		return r;
	known = find(page, &node.key);
	if (known != NULL)
		node = *known;
	if (role != NULL && catalog_node_role(role, &node.role) != 0)
		return node_error_set(
			error, -EINVAL,
			"\"%.40s\" is not a valid role; expected publisher, mirror or leaf", role);
	if (addresses != NULL) {
		node.address_count = 0;
		memset(node.addresses, 0, sizeof node.addresses);
		r = read_addresses(addresses, &node, error);
	}
	node.expires_s = (int64_t)time(NULL) + (int64_t)days * DAY_S;
	if (r == 0)
		*ret_node = node;
	return r;
}

static bool is_same_place(const struct catalog_node *a, const struct catalog_node *b)
{
	if (a->address_count != b->address_count || a->role != b->role)
		return false;
	for (size_t i = 0; i < a->address_count; i++)
		if (strcmp(a->addresses[i], b->addresses[i]) != 0)
			return false;
	return true;
}

/* Whether what is known of a node says the same as what it asks for, and for long enough. */
static bool is_known(const struct page *page, const struct catalog_value *request,
		     const struct catalog_node *node)
{
	const struct catalog_node *known = find(page, &node->key);
	const struct catalog_member *member = page->member;
	int64_t now_s = (int64_t)time(NULL);

	if (known != NULL)
		return is_same_place(known, node) &&
		       known->expires_s - now_s > (node->expires_s - now_s) / 2;
	if (!is_in_charter(page, &node->key))
		return false;
	if (catalog_value_get(request, "addresses") == NULL)
		return true;
	if (member->address_count != node->address_count)
		return false;
	for (size_t i = 0; i < node->address_count; i++)
		if (strcmp(member->addresses[i], node->addresses[i]) != 0)
			return false;
	return true;
}

static int append(const struct node_control_options *options, const struct catalog_value *request,
		  const char *verb, const struct page *page, const struct catalog_node *node,
		  struct node_error *error)
{
	struct node_own_log_entry entry = {.kind = CATALOG_ENTRY_NODE};
	struct catalog_buffer body = {0};
	char id[12];
	unsigned place = 0;
	int r = catalog_node_place(page->member, page->nodes, page->count, &node->key,
				   (int64_t)time(NULL), &place);

	if (r != 0)
		return node_error_set(error, -EPERM,
				      "cannot %s: %s has reached the limit of %d nodes; withdraw a "
				      "node first (see 'fedcat nodes %s')",
				      verb, page->member->name, CATALOG_NODE_PLACES,
				      page->member->name);
	r = catalog_node_encode(node, &body);
	assert(r != -EINVAL); /* its parts were looked at */
	if (r != 0)
		return node_answer_failed(error, r, verb);
	(void)snprintf(id, sizeof id, "%u", place); /* it fits */
	entry.id = id;
	entry.body = catalog_buffer_span(&body);
	r = node_own_log_append(options, request, verb, &entry, 1, error);
	catalog_buffer_close(&body);
	return r;
}

/* What is known of a node now, for the answer. */
static int answer(const struct node_control_options *options, const char *verb,
		  const struct catalog_node_key *key, bool has_changed,
		  struct catalog_value **ret_answer, struct node_error *error)
{
	struct page *page;
	struct catalog_value *fields;
	int r = open_page(options, verb, &page, error);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	node_fields(&fields, page, key);
	catalog_map_bool(&fields, "changed", has_changed);
	free(page);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(error, r, verb);
}

int node_delegation_name(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	bool is_renewal = catalog_value_get_bool(request, "renew"), has_changed, is_told;
	const char *verb = "authorise a node";
	struct catalog_node *node = calloc(1, sizeof *node);
	struct page *page = NULL;
	int r = node == NULL ? node_error_set(ret_error, -ENOMEM, "out of memory")
			     : open_page(options, verb, &page, ret_error);

	if (r == 0)
		r = read_node(page, request, node, ret_error);
	if (r == 0 && is_renewal && judge(page, &node->key) == CATALOG_NODE_WITHDRAWN)
		r = node_error_set(ret_error, -EKEYREJECTED,
				   "%s has withdrawn this node's key, so other nodes refuse it; "
				   "create a new key with 'fedcat key rotate --node'",
				   page->member->name);
	is_told = r == 0 && !page->is_upgraded &&
		  !(page->needs_entry && catalog_value_get_bool(request, "tell"));
	has_changed = r == 0 && !(is_renewal && is_told && is_known(page, request, node));
	if (has_changed)
		r = append(options, request, verb, page, node, ret_error);
	if (r == 0)
		r = answer(options, verb, &node->key, has_changed, ret_answer, ret_error);
	free(page);
	free(node);
	return r;
}

int node_delegation_withdraw(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error)
{
	const char *verb = "withdraw a node";
	struct catalog_node node = {.role = CATALOG_NODE_MIRROR};
	enum catalog_node_state state = CATALOG_NODE_UNNAMED;
	struct page *page = NULL;
	int r = open_page(options, verb, &page, ret_error);

	if (r == 0 && (r = read_own_key(page, request, &node.key, ret_error)) == 0) {
		state = judge(page, &node.key);
		if (find(page, &node.key) != NULL)
			node.role = find(page, &node.key)->role;
	}
	if (r == 0 && state == CATALOG_NODE_UNNAMED)
		r = node_error_set(ret_error, -ENOENT,
				   "%s has no node with this key; see 'fedcat nodes %s'",
				   page->member->name, page->member->name);
	if (r == 0 && state != CATALOG_NODE_WITHDRAWN)
		r = append(options, request, verb, page, &node, ret_error);
	if (r == 0)
		r = answer(options, verb, &node.key, state != CATALOG_NODE_WITHDRAWN, ret_answer,
			   ret_error);
	free(page);
	return r;
}
