#include "node/mcp/receipt.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/publish/receipt.h"
#include "catalog/base/value_get.h"
#include "node/answer/prove.h"
#include "node/mcp/response.h"

/* Explain a claim in words that a language model can pass on. */
static const char *meaning_of(const struct catalog_receipt_outcome *outcome)
{
	switch (outcome->claim) {
	case CATALOG_RECEIPT_CURRENT:
		return "at the time as_of, the member listed this dataset, and this was the latest "
		       "version; a saved receipt does not show later changes";
	case CATALOG_RECEIPT_WITHDRAWN: return "the member has withdrawn this dataset";
	case CATALOG_RECEIPT_SUPERSEDED:
		return "the member signed this version and later replaced it";
	case CATALOG_RECEIPT_ABSENT: return "the member has never listed a dataset with this id";
	case CATALOG_RECEIPT_OTHER:
		if (outcome->entry.kind == CATALOG_ENTRY_MEMBER)
			return "the member signed these details about itself";
		if (outcome->entry.kind == CATALOG_ENTRY_APPROVAL ||
		    outcome->entry.kind == CATALOG_ENTRY_BALLOT)
			return "the member signed this council vote or ballot";
		return "the member signed an entry that requires a newer version of fedcat";
	}
	return "";
}

static int tell_outcome(const struct node_mcp *mcp, const struct catalog_receipt_outcome *outcome,
			struct catalog_value **ret_answer)
{
	const struct catalog_member *member =
		catalog_charter_member_named(mcp->charter, outcome->member);
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_bool(&fields, "valid", true);
	catalog_map_text(&fields, "member", outcome->member);
	if (member != NULL)
		catalog_map_text(&fields, "member_title", member->title);
	catalog_map_text(&fields, "id", outcome->id);
	catalog_map_text(&fields, "claim", node_prove_claim(outcome));
	catalog_map_text(&fields, "meaning", meaning_of(outcome));
	if (outcome->claim != CATALOG_RECEIPT_ABSENT)
		catalog_map_time(&fields, "signed", outcome->time_s);
	catalog_map_time(&fields, "as_of", outcome->state_time_s);
	return catalog_map_close(&fields, ret_answer);
}

/* Verify a receipt as a third party would, using only the charter. */
static int check(const struct node_mcp *mcp, const struct catalog_value *text,
		 struct catalog_value **ret_answer, struct node_error *error)
{
	const struct catalog_receipt_trust trust = {.charter = mcp->charter};
	struct catalog_span bytes = {(const uint8_t *)catalog_value_text(text),
				     catalog_value_text_len(text)};
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	struct catalog_receipt_outcome outcome;
	struct catalog_receipt receipt = {0};
	int r = catalog_receipt_init(&receipt, bytes, why);

	if (r == 0)
		r = catalog_receipt_verify(&receipt, &trust, &outcome, why);
	if (r == 0)
		r = tell_outcome(mcp, &outcome, ret_answer);
	else if (r != -ENOMEM)
		r = node_error_set(error, r, "invalid receipt: %s", why);
	catalog_receipt_close(&receipt);
	return r;
}

/* Request a proof of a listing, or of its absence. */
static int prove(const struct node_mcp *mcp, const char *member, const char *id, bool is_absent,
		 struct catalog_value **ret_proved, struct node_error *error)
{
	struct catalog_value *request = node_mcp_response_request("prove");

	if (request != NULL &&
	    (catalog_value_set(request, "member", catalog_value_new_string(member)) != 0 ||
	     catalog_value_set(request, "id", catalog_value_new_string(id)) != 0 ||
	     (is_absent &&
	      catalog_value_set(request, "absent", catalog_value_new_bool(true)) != 0))) {
		catalog_value_free(request);
		request = NULL;
	}
	return mcp->ask(mcp->arg, request, ret_proved, error);
}

int node_mcp_receipt_answer(const struct node_mcp *mcp, struct catalog_value *given,
			    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *text = catalog_value_get(given, "receipt");
	const char *member = catalog_value_text(catalog_value_get(given, "member")),
		   *id = catalog_value_text(catalog_value_get(given, "id"));
	struct catalog_value *proved = NULL;
	int r;

	if (catalog_value_text(text) != NULL)
		return check(mcp, text, ret_answer, ret_error);
	if (member == NULL || id == NULL)
		return node_error_set(ret_error, -EINVAL,
				      "check_receipt requires either member and id, or receipt");
	r = prove(mcp, member, id, false, &proved, ret_error);
	if (r == -ENOENT)
		r = prove(mcp, member, id, true, &proved, ret_error);
	if (r != 0)
		return r;
	r = check(mcp, catalog_value_get(proved, "receipt"), ret_answer, ret_error);
	catalog_value_free(proved);
	return r;
}
