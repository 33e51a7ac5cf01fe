#include "node/answer/prove.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/id.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/prover.h"
#include "catalog/ledger/publish/receipt.h"
#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "node/answer/verify.h"
#include "node/answer/version.h"

const char *node_prove_claim(const struct catalog_receipt_outcome *outcome)
{
	switch (outcome->claim) {
	case CATALOG_RECEIPT_CURRENT: return "current";
	case CATALOG_RECEIPT_WITHDRAWN: return "withdrawn";
	case CATALOG_RECEIPT_SUPERSEDED: return "superseded";
	case CATALOG_RECEIPT_ABSENT: return "absent";
	case CATALOG_RECEIPT_OTHER:
		return outcome->entry.kind == CATALOG_ENTRY_MEMBER ? "member details"
								   : "not understood";
	}
	return "?";
}

/* What is asked for. */
struct question {
	const struct catalog_member *member;
	const char *id;
	bool absent;
	bool has_entry;
	uint64_t entry;
};

static int read_question(const struct node_control_options *options,
			 const struct catalog_value *request, struct question *ret_question,
			 struct node_error *error)
{
	const struct catalog_value *entry = catalog_value_get(request, "entry");
	struct question question = {.absent = catalog_value_get_bool(request, "absent"),
				    .has_entry = entry != NULL};
	int r = node_answer_member(options,
				   catalog_value_text(catalog_value_get(request, "member")),
				   &question.member, error);

	if (r != 0)
		return r;
	question.id = catalog_value_text(catalog_value_get(request, "id"));
	if (catalog_id_check(question.id) != 0)
		return node_error_set(
			error, -EINVAL,
			"\"%s\" is not a valid id; expected 1 to %d bytes without white space",
			question.id, CATALOG_ID_BYTES_MAX);
	if (question.has_entry && question.absent)
		return node_error_set(error, -EINVAL,
				      "cannot prove both an entry and an absence in one request");
	if (question.has_entry && catalog_value_int(entry) < 0)
		return node_error_set(error, -EINVAL, "the entry index must not be negative");
	if (question.has_entry)
		question.entry = (uint64_t)catalog_value_int(entry);
	*ret_question = question;
	return 0;
}

/* Absence, or the withdrawal; what is listed is -EEXIST. */
static int prove_absent(struct catalog_txn *txn, const struct question *question,
			struct catalog_buffer *ret_receipt)
{
	enum catalog_entry_kind kind = CATALOG_ENTRY_PUT;
	uint64_t index = 0;
	int r = catalog_log_find(txn, question->member->index, CATALOG_ENTRY_PUT, question->id,
				 &index, &kind);

	if (r == -ENOENT)
		return catalog_prover_absent(txn, question->member->index, question->id,
					     ret_receipt);
	if (r == 0 && kind == CATALOG_ENTRY_PUT)
		return -EEXIST;
	return r != 0 ? r : catalog_prover_entry(txn, question->member->index, index, ret_receipt);
}

static int prove(struct catalog_txn *txn, const struct question *question,
		 struct catalog_buffer *ret_receipt)
{
	if (question->absent)
		return prove_absent(txn, question, ret_receipt);
	if (question->has_entry)
		return catalog_prover_entry(txn, question->member->index, question->entry,
					    ret_receipt);
	return catalog_prover_newest(txn, question->member->index, question->id, ret_receipt);
}

/* Whether the requested entry is stored, and puts or withdraws the requested listing. */
static bool is_version(struct catalog_txn *txn, const struct question *question)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_read(txn, question->member->index, question->entry, &bytes);

	if (r == 0)
		r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry);
	catalog_buffer_close(&bytes);
	if (r != 0)
		return r != -ENOENT; /* the check of a version reports the failure */
	return catalog_entry_is_listing(entry.kind) && strcmp(entry.id, question->id) == 0;
}

/* A receipt has the whole entry, so there is none for a hole or for a private reason. */
static int check_whole(struct catalog_txn *txn, const struct question *question,
		       struct node_error *error)
{
	const struct catalog_member *member = question->member;
	struct catalog_buffer bytes = {0};
	uint64_t index = question->entry;
	struct catalog_entry entry;
	int r = 0;

	if (!question->has_entry) {
		if ((r = node_display_check_text(txn, member, question->id, error)) != 0)
			return r;
		r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, question->id, &index,
				     NULL);
	}
	if (r == 0 && (r = catalog_log_read(txn, member->index, index, &bytes)) == 0 &&
	    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0)
		r = node_display_has_erased_reason(txn, member->index, index, &entry);
	catalog_buffer_close(&bytes);
	if (r <= 0)
		return r == 0 || r == -ENOENT ? 0 : node_answer_failed(error, r, "prove");
	return node_error_set(
		error, -EPERM,
		"cannot create a receipt: this withdrawal by %s (%s) has a reason that "
		"was erased; try again after the member's next publication",
		member->title, member->name);
}

/* With "any_kind", the entry may also be a vote or member details, or belong to another listing. */
static int check_shown(struct catalog_txn *txn, const struct catalog_value *request,
		       const struct question *question, struct node_error *error)
{
	struct node_version version;
	int r = node_display_check(txn, question->member->index, question->id, error);

	if (r == 0)
		r = node_version_check_hash(txn, question->member, request, error);
	if (r != 0 || (r = check_whole(txn, question, error)) != 0 || !question->has_entry)
		return r;
	if (catalog_value_get_bool(request, "any_kind") && !is_version(txn, question))
		return node_display_check_entry(txn, question->member->index, question->entry,
						error);
	r = node_version_open(txn, question->member, request, &version, error);
	if (r == 0)
		r = node_version_check_signed(&version, error);
	node_version_close(&version);
	return r;
}

/* Why there is none of the entry that was asked for. */
static int say_why_entry(struct catalog_txn *txn, const struct question *question,
			 const struct catalog_log_status *status, struct node_error *error)
{
	const struct catalog_member *member = question->member;
	struct catalog_buffer bytes = {0};
	char size[NODE_VERIFY_NUMBER_BYTES];
	int r;

	if (question->entry >= status->size) {
		node_verify_number(status->size, size);
		return node_error_set(
			error, -ENOENT, "entry not found: the log of %s (%s) has only %s %s",
			member->title, member->name, size, status->size == 1 ? "entry" : "entries");
	}
	r = catalog_log_read(txn, member->index, question->entry, &bytes);
	catalog_buffer_close(&bytes);
	if (r == -ENOENT)
		return node_error_set(error, r,
				      "the requested entry of %s (%s) is no longer stored: it was "
				      "erased, or superseded and then pruned",
				      member->title, member->name);
	if (r != 0)
		return node_answer_failed(error, r, "prove");
	return node_error_set(error, -ENOENT,
			      "the requested entry of %s (%s) does not refer to a listing",
			      member->title, member->name);
}

/* Why there is no receipt. */
static int say_why(struct catalog_txn *txn, const struct question *question, int r,
		   struct node_error *error)
{
	const struct catalog_member *member = question->member;
	char held[NODE_VERIFY_NUMBER_BYTES], target[NODE_VERIFY_NUMBER_BYTES];
	struct catalog_log_status status;

	if (catalog_log_status(txn, member->index, &status) != 0)
		return node_answer_failed(error, -EIO, "prove");
	node_verify_number(status.size, held);
	node_verify_number(status.target_size, target);
	if ((r == -ENOENT || r == -EAGAIN) && status.size < status.target_size)
		return node_error_set(error, -EAGAIN,
				      "cannot create a receipt yet: received only %s of the %s "
				      "entries of %s (%s); try again later",
				      held, target, member->title, member->name);
	if (r == -EAGAIN)
		return node_error_set(
			error, -ENOENT,
			"cannot create a receipt: %s (%s) has not signed a checkpoint yet",
			member->title, member->name);
	if (r == -ENOENT && question->has_entry)
		return say_why_entry(txn, question, &status, error);
	if (r == -ENOENT)
		return node_error_set(error, r,
				      "%s (%s) has no listing with id \"%s\"; to prove its "
				      "absence, use 'fedcat prove --absent'",
				      member->title, member->name, question->id);
	if (r == -EEXIST)
		return node_error_set(error, -EPERM,
				      "cannot prove absence: %s (%s) has a listing with id \"%s\"",
				      member->title, member->name, question->id);
	if (r == -EPROTO)
		return node_error_set(error, -EKEYREJECTED,
				      "the stored log of %s (%s) does not match its signed "
				      "checkpoint; do not rely on it",
				      member->title, member->name);
	return node_answer_failed(error, r, "prove");
}

struct catalog_value *node_prove_entry(const struct catalog_receipt_outcome *outcome)
{
	struct catalog_value *fields;

	if (outcome->claim == CATALOG_RECEIPT_ABSENT)
		return catalog_value_new_null();
	fields = catalog_map_new();
	catalog_map_count(&fields, "index", outcome->index);
	catalog_map_count(&fields, "number", outcome->index + 1);
	catalog_map_time(&fields, "time", outcome->time_s);
	catalog_map_count(&fields, "newest", outcome->newest);
	return fields;
}

/* Verify as a stranger would, then answer. */
static int answer(const struct node_control_options *options, const struct question *question,
		  struct catalog_span bytes, struct catalog_value **ret_answer,
		  struct node_error *error)
{
	struct catalog_receipt_trust trust = {.charter = options->charter};
	struct catalog_receipt_outcome outcome;
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	struct catalog_receipt receipt;
	struct catalog_value *fields;
	int r = catalog_receipt_init(&receipt, bytes, why);

	if (r == 0) {
		r = catalog_receipt_verify(&receipt, &trust, &outcome, why);
		catalog_receipt_close(&receipt); /* the outcome's entry is not looked at */
	}
	if (r == -ENOMEM)
		return node_answer_failed(error, r, "prove");
	if (r != 0)
		return node_error_set(error, -EKEYREJECTED,
				      "the stored log of %s (%s) failed verification: %s",
				      question->member->title, question->member->name, why);
	if (strcmp(outcome.id, question->id) != 0)
		return node_error_set(
			error, -ENOENT,
			"the requested entry of %s (%s) refers to another listing, \"%s\"",
			question->member->title, question->member->name, outcome.id);
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", outcome.member);
	catalog_map_text(&fields, "id", outcome.id);
	catalog_map_text(&fields, "claim", node_prove_claim(&outcome));
	catalog_map_value(&fields, "entry", node_prove_entry(&outcome));
	catalog_map_count(&fields, "size", outcome.checkpoint.size);
	catalog_map_value(&fields, "receipt",
			  catalog_value_new_string_n((const char *)bytes.bytes, bytes.len));
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(error, r, "prove");
}

int node_prove_answer(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	struct catalog_txn *txn = NULL;
	struct question question;
	int r = read_question(options, request, &question, ret_error);

	if (r == 0)
		r = node_answer_begin(options, &txn, "prove", ret_error);
	if (r != 0)
		return r;
	r = node_display_is_own(options, request, question.member)
		    ? node_version_check_hash(txn, question.member, request, ret_error)
		    : check_shown(txn, request, &question, ret_error);
	if (r == 0 && (r = prove(txn, &question, &bytes)) != 0)
		r = say_why(txn, &question, r, ret_error);
	catalog_store_end(txn);
	if (r == 0)
		r = answer(options, &question, catalog_buffer_span(&bytes), ret_answer, ret_error);
	catalog_buffer_close(&bytes);
	return r;
}
