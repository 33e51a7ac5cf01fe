#include "node/answer/show.h"

#include <errno.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/terms_wording.h"
#include "node/answer/answer.h"
#include "node/answer/brief.h"
#include "node/answer/copies.h"
#include "node/answer/display.h"
#include "node/evidence.h"
#include "node/answer/trust.h"
#include "node/answer/verify.h"
#include "node/answer/version.h"

/* Why there is nothing to show.  Returns -ENOENT, -EAGAIN, -EIO. */
static int not_here(struct catalog_txn *txn, const struct catalog_member *member, const char *id,
		    struct node_error *error)
{
	char held[NODE_VERIFY_NUMBER_BYTES], target[NODE_VERIFY_NUMBER_BYTES];
	enum catalog_entry_kind kind;
	struct catalog_log_status status;
	uint64_t index;
	int r = catalog_log_status(txn, member->index, &status);

	if (r != 0)
		return node_answer_failed(error, r, "show");
	if (catalog_log_find_other(txn, member->index, id, &index, &kind) == 0) {
		node_verify_number(index + 1, held);
		return node_error_set(
			error, -ENOENT,
			"%s (%s) has no readable listing with id \"%s\"; its entry %s is of a kind "
			"(%u) that this version does not support; upgrade fedcat",
			member->title, member->name, id, held, (unsigned)kind);
	}
	if (status.size >= status.target_size)
		return node_error_set(error, -ENOENT, "%s (%s) has no listing with id \"%s\"; search for its title",
			member->title, member->name, id);
	node_verify_number(status.size, held);
	node_verify_number(status.target_size, target);
	return node_error_set(error, -EAGAIN,
			      "listing \"%s\" of %s (%s) is not available yet: received %s of %s "
			      "entries; try again later",
			      id, member->title, member->name, held, target);
}

/* An erased put is still current if its erasure has arrived ahead of earlier entries. */
static int not_erased(struct catalog_txn *txn, const struct catalog_member *member, const char *id,
		      uint64_t index, struct node_error *error)
{
	bool is_erased = false;
	int r = catalog_erased_is_current(txn, member->index, index, &is_erased);

	if (r != 0)
		return node_answer_failed(error, r, "show");
	if (!is_erased)
		return 0;
	return node_error_set(error, -ENOENT,
			      "%s (%s) has erased listing \"%s\" and only its hash remains",
			      member->title, member->name, id);
}

static struct catalog_value *checkpoint_of(const struct node_verify *verify,
					   const struct catalog_buffer *note)
{
	struct catalog_value *fields;

	if (!verify->has_checkpoint)
		return catalog_value_new_null();
	fields = catalog_map_new();
	catalog_map_count(&fields, "size", verify->checkpoint.size);
	catalog_map_hash(&fields, "root", &verify->checkpoint.root);
	catalog_map_value(&fields, "note",
			  catalog_value_new_string_n((const char *)note->bytes, note->len));
	return fields;
}

static struct catalog_value *place_of(const struct catalog_entry *entry, uint64_t index,
				      const char *pin)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "index", index);
	catalog_map_count(&fields, "number", index + 1);
	catalog_map_text(&fields, "pin", pin);
	catalog_map_time(&fields, "time", entry->time_s);
	if (entry->prev != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&fields, "prev", entry->prev);
	else
		catalog_map_null(&fields, "prev");
	return fields;
}

/* The caller owns *ret_signer.  Returns 0, -ENOMEM, -EIO. */
static int read_signer(const struct catalog_charter *charter, struct catalog_txn *txn,
		       const struct catalog_member *member, struct catalog_value **ret_signer)
{
	struct catalog_log_status status;
	struct catalog_value *fields;
	int r = catalog_log_status(txn, member->index, &status);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	node_answer_member_fields(&fields, member);
	node_answer_key_fields(&fields, member);
	catalog_map_text(&fields, "state", node_answer_state(&status));
	r = node_trust_freshness_fields(&fields, charter, txn, member, &status,
					(int64_t)time(NULL));
	if (r == 0)
		r = catalog_map_close(&fields, ret_signer);
	catalog_map_drop(&fields);
	return r;
}

/* Takes signer and body, which may be NULL. */
static int make_show(const struct catalog_member *member, struct catalog_value *signer,
		     const char *id, uint64_t index, const char *pin,
		     const struct catalog_entry *entry, struct catalog_value *body,
		     const struct node_verify *verify, const struct catalog_buffer *note,
		     const char *public_url, bool shares_page, struct catalog_value **ret_answer)
{
	bool current = entry->kind == CATALOG_ENTRY_PUT;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_value(&fields, "member", signer);
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "state", current ? "current" : "withdrawn");
	catalog_map_text(&fields, "reason",
			 current ? NULL : catalog_value_text(catalog_value_get(body, "reason")));
	if (current) {
		catalog_map_value(&fields, "use", node_brief_use(body));
		catalog_map_value(&fields, "terms", catalog_terms_wording_statement(body));
		catalog_map_value(&fields, "listing", body);
	} else {
		catalog_map_null(&fields, "use");
		catalog_map_null(&fields, "terms");
		catalog_map_null(&fields, "listing");
		catalog_value_free(body);
	}
	catalog_map_value(&fields, "entry", place_of(entry, index, pin));
	catalog_map_value(&fields, "checkpoint", checkpoint_of(verify, note));
	catalog_map_bool(&fields, "verified", verify->verified);
	catalog_map_text(&fields, "verification", verify->sentence);
	if (verify->is_pending)
		catalog_map_bool(&fields, "verification_pending", true);
	if (shares_page)
		catalog_map_bool(&fields, "shares_landing_page", true);
	node_evidence_fields(&fields, public_url, member->name, id);
	return catalog_map_close(&fields, ret_answer);
}

/* Read the entry that a request names.  Unless the request is for a page or a citation, which can
 * omit links, it must be possible to send all of it. */
static int read_pinned(struct catalog_txn *txn, const struct catalog_member *member,
		       const struct catalog_value *request, struct node_version *ret_version,
		       struct node_error *error)
{
	int r = node_version_open(txn, member, request, ret_version, error);

	if (r != 0 || ret_version->index == ret_version->newest)
		return r;
	if (ret_version->entry.kind != CATALOG_ENTRY_PUT)
		return node_error_set(error, -ENOENT,
				      "this entry of \"%s\" is a withdrawal and not a version; its "
				      "history has the entry numbers",
				      ret_version->entry.id);
	return catalog_value_get_bool(request, "unlinked")
		       ? 0
		       : node_version_check_signed(ret_version, error);
}

void node_show_supersede(struct catalog_value **answer, const struct node_version *version,
			 const struct catalog_value *listing)
{
	struct catalog_value *current = catalog_map_new();
	bool offers_data = node_version_offers_data(version);

	catalog_map_count(&current, "number", version->newest + 1);
	catalog_map_bool(&current, "withdrawn", version->is_withdrawn);
	catalog_map_bool(&current, "open", version->openness == CATALOG_TERMS_OPEN);
	catalog_map_bool(&current, "allows_download", offers_data);
	catalog_map_value(&current, "replaced",
			  node_version_replaced(catalog_value_get(*answer, "listing"),
						offers_data ? listing : NULL));
	catalog_map_value(answer, "current", current);
	catalog_map_text(answer, "state", "superseded");
	node_evidence_pin(answer, node_show_pin(*answer));
}

const char *node_show_pin(const struct catalog_value *answer)
{
	return catalog_value_find_text(catalog_value_get(answer, "entry"), "pin");
}

/* Find the index of the requested entry, or else of the newest one. */
static int find_entry(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_value *request, struct node_version *ret_version,
		      struct node_error *error)
{
	const char *id = catalog_value_get_text(request, "id");
	int r;

	if (catalog_value_get(request, "entry") != NULL)
		return read_pinned(txn, member, request, ret_version, error);
	if ((r = node_display_check_text(txn, member, id, error)) != 0)
		return r;
	r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, id, &ret_version->newest, NULL);
	ret_version->index = ret_version->newest;
	if (r == 0)
		return not_erased(txn, member, id, ret_version->index, error);
	return r == -ENOENT ? not_here(txn, member, id, error)
			    : node_answer_failed(error, r, "show");
}

int node_show_answer(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	const char *id = catalog_value_text(catalog_value_get(request, "id"));
	struct catalog_buffer bytes = {0}, note = {0};
	const struct catalog_member *member = NULL;
	struct catalog_value *body = NULL, *signer = NULL;
	struct catalog_entry entry;
	struct node_verify verify;
	struct node_version version = {0};
	struct catalog_txn *txn;
	char pin[CATALOG_ENTRY_PIN_BYTES];
	bool is_own;
	int r;

	r = node_answer_member(options, catalog_value_text(catalog_value_get(request, "member")),
			       &member, ret_error);
	if (r == 0)
		r = node_answer_begin(options, &txn, "show", ret_error);
	if (r != 0)
		return r;
	is_own = node_display_is_own(options, request, member);
	r = is_own ? 0 : node_display_check(txn, member->index, id, ret_error);
	if (r == 0)
		r = find_entry(txn, member, request, &version, ret_error);
	if (r != 0)
		goto out;
	r = node_answer_entry_as(txn, member->index, version.index, is_own, &bytes, &entry);
	if (r == 0)
		r = entry.kind == CATALOG_ENTRY_PUT
			    ? catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, &body)
			    : node_display_withdrawal(txn, member->index, version.index, &entry,
						      &body);
	if (r == -EBADMSG) {
		r = node_answer_invalid(member, id, ret_error);
		goto out;
	}
	if (r == 0 && catalog_value_get_bool(request, "unlinked"))
		r = node_version_unlink(&version, &body);
	if (r == 0)
		r = node_verify_entry(txn, options->charter, member, version.index,
				      catalog_buffer_span(&bytes), id, &note, &verify);
	if (r == 0)
		r = read_signer(options->charter, txn, member, &signer);
	if (r == 0) {
		r = make_show(
			member, signer, id, version.index,
			catalog_entry_pin_write(version.index, catalog_buffer_span(&bytes), pin),
			&entry, body, &verify, &note, options->public_url,
			entry.kind == CATALOG_ENTRY_PUT &&
				node_copies_shares_page(txn, options->charter, member->index, body),
			ret_answer);
		body = NULL; /* taken */
	}
	if (r == 0 && version.index != version.newest) {
		node_show_supersede(ret_answer, &version, version.current);
		r = *ret_answer != NULL ? 0 : -ENOMEM;
	}
	if (r != 0)
		r = node_answer_failed(ret_error, r, "show");
out:
	catalog_store_end(txn);
	catalog_value_free(body);
	catalog_buffer_close(&bytes);
	catalog_buffer_close(&note);
	node_version_close(&version);
	return r;
}
