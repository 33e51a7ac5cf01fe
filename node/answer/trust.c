#include "node/answer/trust.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/map.h"
#include "node/answer/answer.h"
#include "node/base64.h"

bool node_trust_is_old(const struct catalog_member *member, const struct catalog_log_status *status,
		       int64_t now_s)
{
	return member->standing == CATALOG_STANDING_MEMBER && status->target_size > 0 &&
	       (now_s - status->attested_s > NODE_TRUST_OLD_S ||
		status->attested_s - now_s > NODE_TRUST_OLD_S);
}

struct catalog_value *node_trust_fork_value(const struct catalog_fork *fork)
{
	struct catalog_value *list = catalog_value_new_list(), *map = NULL;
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
	(void)catalog_map_close(&fields, &map); /* NULL says it */
	return map;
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
	int r = 0;

	if (status->attested_s > 0)
		catalog_map_time(fields, "current", status->attested_s);
	else
		catalog_map_null(fields, "current");
	catalog_map_bool(fields, "old", node_trust_is_old(member, status, now_s));
	if (status->health == CATALOG_LOG_FORKED)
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
