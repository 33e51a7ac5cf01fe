#include "node/answer/network.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/scratch.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/hidden.h"
#include "node/answer/answer.h"
#include "node/answer/own_log.h"
#include "node/answer/trust.h"
#include "node/disk_health.h"
#include "node/memo.h"
#include "node/peer/peers.h"

static struct node_memo last_counts = NODE_MEMO_OF(size_t, 4);

int node_network_role(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_details_hosting *hosting, const char *own,
		      enum node_network_role *ret_role)
{
	bool has_node = own != NULL && strcmp(member->name, own) == 0;
	int r = catalog_hidden_check(txn, member->index, NULL, NULL);

	if (r == 0 && !has_node && hosting->host[0] == '\0')
		r = node_trust_names_node(txn, member, &has_node);
	if (r != 0 && r != CATALOG_HIDDEN_ERROR)
		return r;
	if (r != 0 || member->standing != CATALOG_STANDING_MEMBER)
		*ret_role = NODE_NETWORK_UNLISTED;
	else if (hosting->host[0] != '\0')
		*ret_role = NODE_NETWORK_HOSTED;
	else
		*ret_role = has_node ? NODE_NETWORK_RUNS_NODE : NODE_NETWORK_UNLISTED;
	return 0;
}

static size_t count_nodes(struct catalog_txn *txn, const struct catalog_charter *charter,
			  const char *own, size_t limit)
{
	size_t count = 0;

	for (size_t i = 0; count < limit && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_details_hosting hosting;
		enum node_network_role role;

		if (catalog_details_hosting(txn, member->index, &hosting) != 0 ||
		    node_network_role(txn, member, &hosting, own, &role) != 0)
			return 0;
		count += role == NODE_NETWORK_RUNS_NODE;
	}
	return count;
}

size_t node_network_count(struct catalog_store *store, const struct catalog_charter *charter,
			  const char *own, size_t limit)
{
	const struct {
		struct catalog_hash head;
		size_t limit;
		size_t has_own; /* the name is constant; a bool would add padding */
	} inputs = {*catalog_charter_head(charter), limit, own != NULL};
	struct catalog_hash key;
	struct catalog_txn *txn;
	size_t count;

	if (store == NULL || catalog_store_begin(store, &txn) != 0)
		return 0;
	node_memo_key(txn, &inputs, sizeof inputs, &key);
	if (!node_memo_get(&last_counts, &key, &count)) {
		count = count_nodes(txn, charter, own, limit);
		if (count > 0)
			node_memo_put(&last_counts, &key, &count);
	}
	catalog_store_end(txn);
	return count;
}

static size_t count_copies(struct catalog_txn *txn, const struct catalog_charter *charter,
			   const char *own, const struct catalog_value *peers, int64_t now_s)
{
	size_t count = 0;

	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_details_hosting hosting;
		struct catalog_log_status status;
		enum node_network_role role;

		if (catalog_details_hosting(txn, member->index, &hosting) != 0 ||
		    node_network_role(txn, member, &hosting, own, &role) != 0 ||
		    catalog_log_status(txn, member->index, &status) != 0)
			return 0;
		if (role != NODE_NETWORK_RUNS_NODE)
			continue;
		count += (own != NULL && strcmp(member->name, own) == 0) ||
			 (status.target_size > 0 &&
			  !node_trust_judge(member, &status, &hosting, now_s).is_old) ||
			 catalog_values_find(peers, "member", member->name) != NULL;
	}
	return count;
}

size_t node_network_count_copies(struct catalog_store *store, const struct catalog_charter *charter,
				 const char *own, const struct catalog_value *peers, int64_t now_s)
{
	struct {
		struct catalog_hash head;
		int64_t minute;
		uint64_t has_own, peers; /* a hash of their names */
	} inputs = {*catalog_charter_head(charter), now_s / 60, own != NULL, 0};
	struct catalog_hash key;
	struct catalog_txn *txn;
	size_t count;

	for (size_t i = 0; i < catalog_value_count(peers); i++)
		for (const char *at =
			     catalog_value_get_text(catalog_value_at(peers, i, NULL), "member");
		     *at != '\0'; at++)
			inputs.peers = inputs.peers * 1000003 + (uint8_t)*at;
	if (store == NULL || catalog_store_begin(store, &txn) != 0)
		return 0;
	node_memo_key(txn, &inputs, sizeof inputs, &key);
	if (!node_memo_get(&last_counts, &key, &count)) {
		count = count_copies(txn, charter, own, peers, now_s);
		if (count > 0)
			node_memo_put(&last_counts, &key, &count);
	}
	catalog_store_end(txn);
	return count;
}

static void add_peers(struct catalog_value **fields, const struct node_control_options *options,
		      bool is_current)
{
	CATALOG_SCRATCH struct gossip_peer_status table[NODE_PEERS_MAX];
	struct catalog_value *list = catalog_value_new_list();
	uint64_t now_ms, equal = 0;
	size_t count = options->peers != NULL ? node_peers_get(options->peers, table, &now_ms) : 0;

	for (size_t i = 0; list != NULL && i < count; i++) {
		const struct catalog_member *member =
			catalog_charter_member(options->charter, table[i].member);
		struct catalog_value *peer;

		if (member == NULL || !table[i].greeted)
			continue;
		peer = catalog_map_of("member", catalog_value_new_string(member->name));
		catalog_map_bool(&peer, "equal", is_current && table[i].equal);
		equal += is_current && table[i].equal;
		if (catalog_map_append(&peer, list) != 0)
			catalog_map_drop(fields);
	}
	catalog_map_value(fields, "peers", list);
	catalog_map_count(fields, "equal", equal);
}

int node_network_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	struct node_peers_work work = {.out_count = 0};
	struct catalog_value *fields;
	struct catalog_hash stored;
	struct catalog_txn *txn;
	int r = 0;

	if (options->peers != NULL)
		node_peers_get_work(options->peers, &work);
	/* Just after a publication, the peers are still compared with the previous vector. */
	stored = work.vector;
	if (catalog_value_get_bool(request, "exact") &&
	    (r = catalog_store_begin(options->store, &txn)) == 0) {
		r = catalog_log_vector_hash(txn, &stored);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_answer_failed(ret_error, r, "network");
	fields = catalog_map_new();
	add_peers(&fields, options, catalog_hash_equal(&stored, &work.vector));
	/* options->member may be a hosted member, and not the node's own. */
	catalog_map_bool(&fields, "has_others",
			 node_network_count(options->store, options->charter, NULL, 2) > 1);
	catalog_map_bool(&fields, "trouble",
			 options->peers != NULL &&
				 node_disk_health_trouble(options->store) != NULL);
	catalog_map_bool(&fields, "joining", node_own_log_is_joining(options));
	catalog_map_count(&fields, "fetching", work.fetching.entries - work.unserved.entries);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "network");
}
