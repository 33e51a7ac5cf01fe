#include "node/officer/draft.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/rebase.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/address.h"
#include "node/officer/policy.h"

#define DRAFT_S (24 * 3600)

static int refuse(const struct node_officer_draft *draft, const char *code, const char *text)
{
	return node_error_refuse(draft->error, code, "%s", text);
}

/* Returns whether the field fits. */
static bool copy(const struct catalog_value *item, const char *key, char *ret_text, size_t room)
{
	return (size_t)snprintf(ret_text, room, "%s", catalog_value_get_text(item, key)) < room;
}

static int read_admission(const struct node_officer_draft *draft, const char *text,
			  struct catalog_buffer *bytes, struct catalog_member *ret_member)
{
	int r = catalog_armour_read(
		"JOIN REQUEST", (struct catalog_span){(const uint8_t *)text, strlen(text)}, bytes);

	if (r == 0)
		r = catalog_join_read(catalog_buffer_span(bytes),
				      catalog_charter_federation(draft->charter), ret_member);
	if (r != 0)
		return refuse(draft, "invalid-request", "not a join request for this federation");
	if (catalog_charter_member_named(draft->charter, ret_member->name) != NULL)
		return refuse(draft, "name-taken", ret_member->name);
	return 0;
}

static int read_cut_off(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *note,
			struct catalog_line *ret_line)
{
	struct catalog_log_status status = {0};
	int r = catalog_log_status(txn, log, &status);

	if (r == 0 && status.size > 0)
		r = catalog_log_checkpoint(txn, log, note);
	/* These disagree while the log is partial, but the policy then refuses the draft. */
	*ret_line = (struct catalog_line){status.size, status.root, catalog_buffer_span(note)};
	return r;
}

static bool has_listing(const struct node_officer_draft *draft, uint32_t log, const char *id)
{
	enum catalog_entry_kind kind;
	uint64_t index;

	return catalog_id_check(id) == 0 &&
	       catalog_log_find(draft->txn, log, CATALOG_ENTRY_PUT, id, &index, &kind) == 0;
}

/* The member whose listing a URN, a URL, MEMBER/ID or a bare id names, or NULL. */
static const struct catalog_member *find_owner(const struct node_officer_draft *draft,
					       const char *text,
					       char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const struct catalog_charter *charter = draft->charter;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	size_t len = strcspn(text, "/");

	if (catalog_address_read(catalog_charter_federation(charter), text, name, ret_id) == 0)
		return catalog_charter_member_named(charter, name);
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		bool is_named = text[len] == '/' && strlen(member->name) == len &&
				strncmp(member->name, text, len) == 0;

		if (is_named ? catalog_id_check(text + len + 1) == 0
			     : has_listing(draft, member->index, text)) {
			snprintf(ret_id, CATALOG_ID_BYTES_MAX + 1, "%s",
				 is_named ? text + len + 1 : text);
			return member;
		}
	}
	return NULL;
}

/* Read the id of a delisting or relisting.  An id can look like an address, so one that the member
 * has is taken literally.  One that no member has is accepted, because it may still arrive. */
static int read_id(const struct node_officer_draft *draft, const char *text,
		   struct catalog_change *change)
{
	uint32_t log = change->as.delist.member;
	const struct catalog_member *owner;
	struct catalog_delisting found;

	snprintf(change->as.delist.id, sizeof change->as.delist.id, "%s", text);
	if (text[0] == '\0' || has_listing(draft, log, text) ||
	    (change->verb == CATALOG_CHANGE_RELIST &&
	     catalog_delisting_find(catalog_charter_delistings(draft->charter), log, text, &found)))
		return 0;
	owner = find_owner(draft, text, change->as.delist.id);
	if (owner != NULL)
		return owner->index == log
			       ? 0
			       : node_error_refuse(draft->error, "other-member", "%s (%s)",
						   owner->title, owner->name);
	if (strlen(text) > CATALOG_ID_BYTES_MAX)
		return refuse(draft, "invalid-change", "the id is too long");
	if (strstr(text, "://") != NULL || strcmp(text, change->as.delist.id) != 0 ||
	    strstr(text, "urn:fedcat:") != NULL)
		return refuse(draft, "unknown-listing",
			      "not the address of a listing in this federation");
	return 0;
}

/* change starts as zeros, and borrows from bytes. */
static int read_change(const struct node_officer_draft *draft, const struct catalog_value *item,
		       struct catalog_buffer *bytes, struct catalog_change *change)
{
	const char *verb = catalog_value_get_text(item, "verb"),
		   *name = catalog_value_get_text(item, "member");
	const struct catalog_member *member = catalog_charter_member_named(draft->charter, name);
	uint32_t index = member != NULL ? member->index : 0;
	struct catalog_hash key = {{0}};
	bool is_valid;
	int r = 0;

	while (change->verb < CATALOG_CHANGE_OTHER &&
	       strcmp(catalog_change_word(change->verb), verb) != 0)
		change->verb++;
	switch (change->verb) {
	case CATALOG_CHANGE_ADMIT:
		return read_admission(draft, catalog_value_get_text(item, "request"), bytes,
				      &change->as.admit);
	case CATALOG_CHANGE_RENAME:
		change->as.rename.member = index;
		is_valid = copy(item, "title", change->as.rename.title, sizeof member->title) &&
			   copy(item, "country", change->as.rename.country, sizeof member->country);
		break;
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST:
		change->as.delist.member = index;
		is_valid =
			copy(item, "reason", change->as.delist.reason, CATALOG_CHANGE_WORD_BYTES);
		r = read_id(draft, catalog_value_get_text(item, "id"), change);
		break;
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
		change->as.move.member = index;
		is_valid = change->verb != CATALOG_CHANGE_ROTATE ||
			   catalog_hash_from_hex(catalog_value_get_text(item, "key"), &key) == 0;
		memcpy(change->as.move.key.bytes, key.bytes, sizeof key.bytes);
		r = read_cut_off(draft->txn, index, bytes, &change->as.move.line);
		break;
	default: return refuse(draft, "reserved-change", "use 'fedcat charter propose'");
	}
	if (member == NULL)
		return refuse(draft, "unknown-member", name);
	if (change->verb == CATALOG_CHANGE_SUSPEND &&
	    member->standing == CATALOG_STANDING_SUSPENDED)
		return refuse(draft, "no-effect", "the member is already suspended");
	return is_valid ? r : refuse(draft, "invalid-change", "a value is malformed or too long");
}

int node_officer_draft_write(const struct node_officer_draft *draft,
			     const struct catalog_value *changes, struct catalog_buffer *body)
{
	uint32_t next_index = catalog_rebase_next_index(draft->charter);
	struct catalog_buffer encoded = {0}, bytes = {0};
	size_t count = catalog_value_count(changes);
	struct catalog_change change;
	int r = 0;

	if (count == 0 || count > NODE_OFFICER_CHANGES_MAX)
		return refuse(draft, "invalid-change", "a motion must have 1 to 200 changes");
	for (size_t i = 0; r == 0 && i < count; i++) {
		memset(&change, 0, sizeof change);
		bytes.len = 0;
		r = read_change(draft, catalog_value_at(changes, i, NULL), &bytes, &change);
		if (change.verb == CATALOG_CHANGE_ADMIT)
			change.as.admit.index = next_index++;
		if (r == 0 && catalog_change_wrong(&change) != NULL)
			r = refuse(draft, "invalid-change", catalog_change_wrong(&change));
		if (r == 0)
			r = catalog_change_encode(&change, &encoded);
	}
	if (r == 0)
		r = catalog_latest_append(draft->charter, &encoded, &count);
	if (r == 0)
		r = catalog_amendment_write(catalog_charter_number(draft->charter) + 1,
					    catalog_charter_head(draft->charter), time(NULL),
					    catalog_buffer_span(&encoded), count, body);
	catalog_buffer_close(&encoded);
	catalog_buffer_close(&bytes);
	return r != 0 ? r : node_officer_draft_check(draft, catalog_buffer_span(body), NULL);
}

int node_officer_draft_check(const struct node_officer_draft *draft, struct catalog_span body,
			     const struct catalog_motion *motion)
{
	bool is_new = motion == NULL;
	char why[CATALOG_CHANGE_WHY_BYTES] = "not a valid amendment";
	struct catalog_amendment amendment;
	struct catalog_charter_tally tally;
	const char *code;
	int r;

	if (!catalog_motion_is_enabled(draft->charter))
		return refuse(draft, "edition-required",
			      "the council must first " CATALOG_MOTION_ENABLING);
	if (catalog_amendment_decode_body(body, &amendment) != 0)
		return refuse(draft, "invalid-change", why);
	if (!catalog_hash_equal(&amendment.prev, catalog_charter_head(draft->charter)) ||
	    (is_new &&
	     (amendment.time_s < time(NULL) - DRAFT_S || amendment.time_s > time(NULL) + DRAFT_S)))
		return refuse(draft, "stale-draft", "the draft is out of date; prepare it again");
	r = node_officer_policy_check(draft->txn, draft->charter, body, motion, &code);
	if (r != 0 || code != NULL)
		return r != 0 ? r : refuse(draft, code, "only the operator can sign this change");
	r = catalog_charter_judge(draft->charter, &amendment, &tally, why);
	if (r != 0)
		return r == -ENOMEM ? r : refuse(draft, "invalid-change", why);
	return is_new && tally.ignored.cause != NULL
		       ? refuse(draft, "no-effect", tally.ignored.cause)
		       : 0;
}
