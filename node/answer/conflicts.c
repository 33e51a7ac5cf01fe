#include "node/answer/conflicts.h"

#include <errno.h>
#include <inttypes.h>

#include "catalog/base/map.h"
#include "node/answer/answer.h"
#include "node/base64.h"

#define REPLY_SPARE 4096 /* for what is beside the proof */

struct catalog_value *node_conflicts_value(const struct catalog_charter *charter)
{
	struct catalog_value *list = catalog_value_new_list();
	size_t count;
	const uint64_t *numbers = catalog_charter_conflicts(charter, &count);

	for (size_t i = 0; i < count && list != NULL; i++)
		if (catalog_value_append(list, catalog_value_new_int((int64_t)numbers[i])) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	return list;
}

struct catalog_value *node_conflicts_proof_value(const struct catalog_conflict *conflict)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < 2 && list != NULL; i++) {
		char hex[CATALOG_HASH_HEX_BYTES];

		catalog_hash_to_hex(&conflict->hashes[i], hex);
		if (catalog_value_append(list, catalog_value_new_string(hex)) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

/* Read the proof that is kept of a number, and what it shows. */
static int read_proof(const struct node_control_options *options, uint64_t number,
		      struct catalog_buffer *proof, struct catalog_conflict *ret_conflict)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	r = catalog_conflict_read(txn, number, proof);
	catalog_store_end(txn);
	if (r == 0 && catalog_conflict_decode(catalog_buffer_span(proof), ret_conflict) != 0)
		r = -EIO; /* it was verified when it was kept */
	return r;
}

static int make_answer(const struct catalog_buffer *proof, const struct catalog_conflict *conflict,
		       struct catalog_value **ret_answer)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "number", conflict->number);
	catalog_map_value(&fields, "hashes", node_conflicts_proof_value(conflict));
	catalog_map_value(&fields, "proof", node_base64_value(catalog_buffer_span(proof)));
	return catalog_map_close(&fields, ret_answer);
}

int node_conflicts_answer(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error)
{
	int64_t number = catalog_value_int(catalog_value_get(request, "number"));
	struct catalog_buffer proof = {0};
	struct catalog_conflict conflict;
	int r;

	r = number > 0 ? read_proof(options, (uint64_t)number, &proof, &conflict) : -ENOENT;
	if (r == 0 && proof.len / 3 * 4 > NODE_CONTROL_REPLY_MAX - REPLY_SPARE)
		r = node_error_set(ret_error, -E2BIG,
				   "the two amendments exceed the response size limit (%u bytes); "
				   "copy the store to inspect them elsewhere",
				   NODE_CONTROL_REPLY_MAX);
	else if (r == 0)
		r = make_answer(&proof, &conflict, ret_answer);
	catalog_buffer_close(&proof);
	if (r == -ENOENT)
		return node_error_set(ret_error, r,
				      "no conflict is known for amendment %" PRId64, number);
	return r == 0 || r == -E2BIG ? r : node_answer_failed(ret_error, r, "charter-conflict");
}
