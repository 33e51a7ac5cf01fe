#include "node/answer/trust.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/scratch.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/node.h"
#include "node/answer/answer.h"
#include "node/base64.h"
#include "node/motion/disclosure.h"

#define DAY_S (24 * 60 * 60)

static int64_t interval_days(const struct catalog_details_hosting *hosting)
{
	return hosting->interval_days > 0 ? hosting->interval_days : CATALOG_DETAILS_INTERVAL_DAYS;
}

struct node_trust_freshness node_trust_judge(const struct catalog_member *member,
					     const struct catalog_log_status *status,
					     const struct catalog_details_hosting *hosting,
					     int64_t now_s)
{
	struct node_trust_freshness freshness = {.current_s = status->attested_s};
	int64_t allowed_s = NODE_TRUST_OLD_S;

	if (hosting->host[0] != '\0') {
		/* The time of the newest batch is unknown until it has arrived. */
		if (status->size < status->target_size && status->attested_s == 0)
			return freshness;
		if (status->time_s > freshness.current_s)
			freshness.current_s = status->time_s;
		allowed_s += (interval_days(hosting) + interval_days(hosting) / 10) * DAY_S;
	}
	if (member->standing != CATALOG_STANDING_MEMBER || status->target_size == 0)
		return freshness;
	if (freshness.current_s <= now_s + NODE_TRUST_OLD_S)
		freshness.due_s = freshness.current_s + allowed_s;
	freshness.is_old = now_s > freshness.due_s;
	return freshness;
}

static void add_time(struct catalog_value **fields, const char *key, int64_t time_s)
{
	if (time_s > 0)
		catalog_map_time(fields, key, time_s);
	else
		catalog_map_null(fields, key);
}

static struct catalog_value *hosting_value(const struct catalog_charter *charter,
					   const struct catalog_member *member,
					   const struct catalog_details_hosting *hosting,
					   int64_t due_s, bool is_kept)
{
	const struct catalog_member *host = catalog_charter_member_named(charter, hosting->host);
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "host",
			 host != NULL && host->index != member->index ? host->name : NULL);
	catalog_map_count(&fields, "interval", (uint64_t)interval_days(hosting));
	add_time(&fields, "due", due_s);
	if (is_kept)
		catalog_map_bool(&fields, "custody", true);
	return fields;
}

int node_trust_names_node(struct catalog_txn *txn, const struct catalog_member *member,
			  bool *ret_names)
{
	CATALOG_SCRATCH struct catalog_node nodes[CATALOG_NODE_PLACES];
	size_t count = member->node_count + member->address_count;
	int r = count > 0 ? 0 : catalog_node_list(txn, member->index, nodes, &count);

	*ret_names = count > 0;
	return r;
}

int node_trust_freshness_fields(struct catalog_value **fields,
				const struct catalog_charter *charter, struct catalog_txn *txn,
				const struct catalog_member *member,
				const struct catalog_log_status *status, int64_t now_s)
{
	struct catalog_details_hosting hosting = {0};
	struct node_trust_freshness freshness;
	bool has_node = false;
	int r = status->size > 0 ? catalog_details_hosting(txn, member->index, &hosting) : 0;

	if (r == 0 && hosting.host[0] == '\0')
		r = node_trust_names_node(txn, member, &has_node);
	else if (r == 0)
		r = node_disclosure_is_current(txn, member);
	if (r < 0)
		return r;
	freshness = node_trust_judge(member, status, &hosting, now_s);
	add_time(fields, "current", freshness.current_s);
	catalog_map_bool(fields, "old", freshness.is_old);
	catalog_map_bool(fields, "has_node", has_node);
	if (hosting.host[0] != '\0')
		catalog_map_value(fields, "hosting",
				  hosting_value(charter, member, &hosting, freshness.due_s, r > 0));
	else
		catalog_map_null(fields, "hosting");
	return 0;
}

bool node_trust_is_hosted(const struct catalog_value *member)
{
	return catalog_value_count(catalog_value_get(member, "hosting")) > 0;
}

size_t node_trust_count_with_node(const struct catalog_value *status)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	const char *own = catalog_value_get_text(status, "member");
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);

		if (strcmp(catalog_value_get_text(member, "standing"), "expelled") == 0 &&
		    strcmp(catalog_value_get_text(member, "name"), own) != 0)
			continue;
		count += catalog_value_get_bool(member, "has_node") ||
			 strcmp(catalog_value_get_text(member, "name"), own) == 0;
	}
	return count;
}

struct catalog_value *node_trust_fork_value(const struct catalog_fork *fork)
{
	struct catalog_value *list = catalog_value_new_list();
	struct catalog_value *fields;

	for (size_t i = 0; i < 2 && list != NULL; i++) {
		fields = catalog_map_new();
		catalog_map_count(&fields, "size", fork->checkpoints[i].size);
		catalog_map_hash(&fields, "root", &fork->checkpoints[i].root);
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	fields = catalog_map_new();
	catalog_map_value(&fields, "checkpoints", list);
	if (fork->has_node) {
		catalog_map_count(&fields, "first", fork->index << fork->level);
		catalog_map_count(&fields, "entries", (uint64_t)1 << fork->level);
	} else {
		catalog_map_null(&fields, "first");
		catalog_map_null(&fields, "entries");
	}
	return fields;
}

/* Read the proof that is kept of a log, and what it shows. */
static int read_fork(const struct node_control_options *options, struct catalog_txn *txn,
		     uint32_t log, struct catalog_buffer *proof, struct catalog_value **ret_value)
{
	struct catalog_fork fork;
	int r = catalog_fork_read(txn, log, proof);

	if (r != 0)
		return r;
	r = catalog_fork_verify(options->charter, catalog_buffer_span(proof), &fork);
	if (r != 0)
		return r == -ENOMEM ? r : -EIO; /* it was verified when it was kept */
	*ret_value = node_trust_fork_value(&fork);
	return *ret_value != NULL ? 0 : -ENOMEM;
}

int node_trust_fields(struct catalog_value **fields, const struct node_control_options *options,
		      struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_log_status *status, int64_t now_s)
{
	struct catalog_buffer proof = {0};
	struct catalog_value *fork = NULL;
	int r = node_trust_freshness_fields(fields, options->charter, txn, member, status, now_s);

	if (r == 0 && status->health == CATALOG_LOG_FORKED)
		r = read_fork(options, txn, member->index, &proof, &fork);
	catalog_buffer_close(&proof);
	if (r != 0 && r != -ENOENT)
		return r;
	if (fork != NULL)
		catalog_map_value(fields, "fork", fork);
	else
		catalog_map_null(fields, "fork");
	return 0;
}

int node_trust_answer_fork(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	struct catalog_buffer proof = {0};
	struct catalog_value *fork = NULL;
	const struct catalog_member *member;
	struct catalog_value *fields;
	struct catalog_txn *txn;
	int r = node_answer_member(options, name, &member, ret_error);

	if (r != 0)
		return r;
	r = node_answer_begin(options, &txn, "fork", ret_error);
	if (r != 0)
		return r;
	r = read_fork(options, txn, member->index, &proof, &fork);
	catalog_store_end(txn);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "member", member->name);
		catalog_map_value(&fields, "fork", fork);
		fork = NULL; /* taken */
		catalog_map_value(&fields, "proof", node_base64_value(catalog_buffer_span(&proof)));
		r = catalog_map_close(&fields, ret_answer);
	}
	catalog_value_free(fork);
	catalog_buffer_close(&proof);
	if (r == -ENOENT)
		return node_error_set(ret_error, r, "no fork of the log of %s (%s) is known",
				      member->title, member->name);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "fork");
}
