#include "node/answer/confirm.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/signed.h"
#include "node/answer/own_log.h"
#include "node/health/federation.h"
#include "node/home/keyfile.h"
#include "node/hosting/batch.h"
#include "node/peer/peers.h"
#include "node/peer/recovery.h"
#include "node/answer/verify.h"
#include "node/peer/second_copy.h"

static void look(const struct node_control_options *options, struct gossip_confirm *ret_confirm)
{
	if (options->peers != NULL)
		node_peers_get_confirm(options->peers, ret_confirm);
	else
		*ret_confirm = (struct gossip_confirm){.needed = options->others,
						       .is_recovering = options->is_recovering &&
									options->others > 0,
						       .is_confirmed = options->others == 0};
}

static int look_for_lost(const struct node_control_options *options, uint64_t *ret_held,
			 uint64_t *ret_had)
{
	return node_recovery_find_loss(options->store, options->member, options->seen, ret_held,
				       ret_had);
}

/* Add the fields that list the members whose answers are missing. */
static void add_awaited(struct catalog_value **fields, const struct catalog_charter *charter,
			const struct gossip_confirm *confirm)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0;
	     i < confirm->awaited_count && i < GOSSIP_CONFIRM_AWAITED_MAX && list != NULL; i++) {
		const struct gossip_confirm_awaited *awaited = &confirm->awaited[i];
		const struct catalog_member *member =
			catalog_charter_member(charter, awaited->member);
		struct catalog_value *item;

		if (member == NULL)
			continue; /* the charter has just changed */
		item = catalog_map_new();
		catalog_map_text(&item, "member", member->name);
		catalog_map_text(&item, "address",
				 awaited->address[0] != '\0' ? awaited->address : NULL);
		if (catalog_map_append(&item, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	catalog_map_count(fields, "unanswered", confirm->awaited_count);
	catalog_map_value(fields, "waiting_for", list);
}

void node_confirm_awaited(const struct catalog_value *signing,
			  char ret_text[NODE_CONFIRM_AWAITED_BYTES])
{
	const size_t room = NODE_CONFIRM_AWAITED_BYTES - sizeof " and 4294967295 more";
	const struct catalog_value *list = catalog_value_get(signing, "waiting_for");
	uint64_t total = catalog_value_get_count(signing, "unanswered");
	size_t len = 0, count = 0;

	for (; list != NULL && count < catalog_value_count(list); count++) {
		const struct catalog_value *item = catalog_value_at(list, count, NULL);
		const char *address = catalog_value_get_text(item, "address");
		int added = snprintf(ret_text + len, room - len, "%s%.40s (%.80s)",
				     count == 0 ? "; waiting for " : ", ",
				     catalog_value_get_text(item, "member"),
				     address[0] != '\0' ? address : "no address");

		if (added < 0 || (size_t)added >= room - len)
			break;
		len += (size_t)added;
	}
	(void)stpcpy(ret_text + len, catalog_value_get_bool(signing, "awaits_mirror")
					     ? "; waiting for this node's mirror"
					     : ""); /* the list is then empty */
	if (count < total)
		(void)snprintf(ret_text + len, NODE_CONFIRM_AWAITED_BYTES - len,
			       " and %" PRIu64 " more", total - count); /* room was left for it */
}

static int refuse_unanswered(const struct node_control_options *options,
			     const struct gossip_confirm *confirm, const char *verb,
			     struct node_error *error)
{
	char awaited[NODE_CONFIRM_AWAITED_BYTES] = "";
	struct catalog_value *map = NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	add_awaited(&fields, options->charter, confirm);
	if (catalog_map_close(&fields, &map) == 0)
		node_confirm_awaited(map, awaited);
	catalog_value_free(map);
	return node_error_set(
		error, -EINPROGRESS,
		"cannot %s yet: %zu of %zu %s confirmed the state of the log of %s%s; "
		"%s; check the network with 'fedcat doctor'; " NODE_CONFIRM_ADVICE,
		verb, confirm->answered, confirm->needed,
		confirm->needed == 1 ? "member has" : "members have", options->member->name,
		awaited,
		confirm->is_recovering ? "the store was restored, empty or incomplete"
				       : "this check runs after each start to prevent a fork");
}

static int refuse_without_mirror(const struct gossip_confirm *confirm, const char *verb,
				 struct node_error *error)
{
	(void)node_error_set(error, -EINPROGRESS,
			     "cannot %s yet: the store %s, and only a mirror of this node can have "
			     "later entries; start " NODE_FEDERATION_MIRROR_ADVICE,
			     verb,
			     confirm->is_recovering ? "was restored, empty or incomplete"
						    : "may have been reverted");
	return node_error_classify(error, -EINPROGRESS, NODE_CONFIRM_MIRROR, "");
}

static int check_lost(const struct node_control_options *options, const char *verb,
		      struct node_error *error)
{
	char held[NODE_VERIFY_NUMBER_BYTES], had[NODE_VERIFY_NUMBER_BYTES];
	uint64_t held_count = 0, had_count = 0;
	int r = look_for_lost(options, &held_count, &had_count);

	if (r == 0)
		return 0;
	if (r != -ENODATA)
		return node_error_set(error, r, "cannot %s: error reading the store: %s", verb,
				      node_error_words(r));
	node_verify_number(held_count, held);
	node_verify_number(had_count, had);
	return node_error_set(
		error, r,
		"cannot %s: the log of %s had %s entries, but the store has only %s: the store was "
		"lost or restored from an older backup; stop fedcatd and restore the newest copy "
		"of store/ (see replaced-*/), or run 'fedcat bundle export FILE' on another node "
		"and 'fedcat bundle import FILE' on this node; if no copy exists, --force-new-log "
		"signs anyway, but anyone with the old entries or a receipt will see a fork",
		verb, options->member->name, had, held);
}

int node_confirm_check_newest(const struct node_control_options *options, const char *verb,
			      struct node_error *ret_error)
{
	int r;

	if (!node_second_copy_is_superseded(options->dir))
		return 0;
	r = node_error_set(ret_error, -EINPROGRESS,
			   "cannot %s: " NODE_SECOND_COPY_REASON
			   ", so this copy no longer signs; its operator should run 'fedcat doctor'",
			   verb);
	return node_error_classify(ret_error, r, NODE_CONFIRM_SUPERSEDED, "");
}

int node_confirm_check(const struct node_control_options *options, const char *verb,
		       struct node_error *ret_error)
{
	char held[NODE_VERIFY_NUMBER_BYTES], known[NODE_VERIFY_NUMBER_BYTES];
	const char *name = options->member->name;
	struct gossip_confirm confirm;

	look(options, &confirm);
	if (confirm.is_confirmed)
		return check_lost(options, verb, ret_error);
	if (options->peers == NULL)
		return node_error_set(
			ret_error, -EINPROGRESS,
			"cannot %s without fedcatd: to prevent a fork, the state of the log of %s "
			"must first be confirmed by other members (%zu required); start fedcatd in "
			"this node directory, then %s again",
			verb, name, confirm.needed, verb);
	if (confirm.awaits_mirror)
		return refuse_without_mirror(&confirm, verb, ret_error);
	if (confirm.answered < confirm.needed)
		return refuse_unanswered(options, &confirm, verb, ret_error);
	node_verify_number(confirm.held, held);
	node_verify_number(confirm.known, known);
	if (confirm.known > confirm.held)
		return node_error_set(
			ret_error, -EINPROGRESS,
			"cannot %s yet: other nodes report %s entries in the log of %s, but this "
			"node has %s; signing now would fork the log; wait until the node has "
			"fetched the missing entries or rejected the report, or import them with "
			"'fedcat bundle import'",
			verb, known, name, held);
	return node_error_set(ret_error, -EINPROGRESS,
			      "cannot %s yet: still checking another node's report on the log of "
			      "%s; try again in a moment",
			      verb, name);
}

static bool has_log(const struct node_control_options *options, uint32_t member)
{
	return options->peers != NULL ? node_peers_has_confirmed(options->peers, member, false)
				      : options->others == 0 || !options->is_recovering;
}

bool node_confirm_has_log(const struct node_control_options *options, uint32_t member)
{
	return has_log(options, member) && !node_second_copy_is_superseded(options->dir);
}

bool node_confirm_is_lost(const struct node_control_options *options, uint32_t member)
{
	struct node_peers_work work;

	if (options->peers == NULL || !node_peers_has_confirmed(options->peers, member, true))
		return false;
	node_peers_get_work(options->peers, &work);
	for (size_t i = 0; i < catalog_charter_member_count(options->charter); i++)
		if (catalog_charter_member_at(options->charter, i)->index == member)
			return gossip_unserved_at(&work.unserved, i) == GOSSIP_PULL_UNAVAILABLE;
	return false;
}

int node_confirm_check_hosted(const struct node_control_options *host,
			      const struct catalog_member *member, const char *verb,
			      struct node_error *ret_error)
{
	struct catalog_log_status status = {0};
	struct gossip_confirm confirm;
	struct catalog_txn *txn;
	int r = node_confirm_check_newest(host, verb, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_begin(host->store, &txn);
	if (r == 0) {
		r = catalog_log_status(txn, member->index, &status);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(ret_error, r, "cannot %s: error reading the store: %s", verb,
				      node_error_words(r));
	if ((host->peers != NULL ? node_peers_has_confirmed(host->peers, member->index, true)
				 : host->others == 0) &&
	    (status.size == status.target_size || status.health != CATALOG_LOG_GOOD))
		return 0;
	look(host, &confirm);
	if (confirm.awaits_mirror)
		return refuse_without_mirror(&confirm, verb, ret_error);
	return node_error_set(ret_error, -EINPROGRESS, "cannot %s yet: " NODE_HOSTING_BATCH_UNCONFIRMED,
			      verb, member->name);
}

bool node_confirm_is_recovering(const struct node_control_options *options)
{
	struct catalog_log_status status;
	struct gossip_confirm confirm;
	uint64_t held, had;

	if (node_own_log_status(options, &status) != 0 || status.size < status.target_size)
		return true;
	if (options->secret == NULL)
		return !has_log(options, options->member->index);
	look(options, &confirm);
	/* The mark covers the start of fedcatd, before its loop has reported anything. */
	confirm.is_recovering |= options->dir != NULL && node_recovery_is_marked(options->dir);
	return (confirm.is_recovering && !confirm.is_confirmed) ||
	       look_for_lost(options, &held, &had) != 0;
}

bool node_confirm_is_unheard(const struct node_control_options *options)
{
	struct gossip_confirm confirm;

	if (options->dir == NULL || !node_recovery_is_marked(options->dir) ||
	    (options->member == NULL && options->peers != NULL))
		return false;
	look(options, &confirm);
	return !confirm.is_confirmed && confirm.answered == 0;
}

static bool is_key_replaced(const struct node_control_options *options)
{
	const struct catalog_member *member =
		catalog_charter_member(options->charter, options->member->index);
	struct catalog_key key;

	node_keyfile_public(options->secret, &key);
	return member != NULL && memcmp(&member->key, &key, sizeof key) != 0;
}

/* Whether a cut-off has revoked entries that the key signed, so that it may not sign again. */
static bool is_key_spent(const struct node_control_options *options)
{
	struct catalog_txn *txn;
	struct catalog_key key = options->member->key;
	bool is_spent;

	if (catalog_store_begin(options->store, &txn) != 0)
		return false;
	if (options->secret != NULL)
		node_keyfile_public(options->secret, &key);
	is_spent = catalog_signed_is_spent(txn, options->member->index, &key) > 0;
	catalog_store_end(txn);
	return is_spent;
}

int node_confirm_check_recovered(const struct node_control_options *options, const char *verb,
				 struct node_error *ret_error)
{
	struct gossip_confirm confirm;

	look(options, &confirm);
	return confirm.is_recovering && !confirm.is_confirmed && !is_key_spent(options)
		       ? node_confirm_check(options, verb, ret_error)
		       : 0;
}

bool node_confirm_knows_no_entry(const struct node_control_options *options)
{
	struct catalog_log_status status;
	struct gossip_confirm confirm;
	uint64_t held, had;

	look(options, &confirm);
	return confirm.known == 0 && node_own_log_status(options, &status) == 0 &&
	       status.size == 0 && status.target_size == 0 &&
	       look_for_lost(options, &held, &had) == 0;
}

void node_confirm_field(struct catalog_value **fields, const struct node_control_options *options)
{
	struct gossip_confirm confirm;
	uint64_t held = 0, had = 0;
	bool is_superseded = node_second_copy_is_superseded(options->dir);
	struct catalog_value *inner;

	if (options->member == NULL || options->secret == NULL) {
		catalog_map_null(fields, "signing");
		return;
	}
	look(options, &confirm);
	if (look_for_lost(options, &held, &had) == -ENODATA || is_superseded)
		confirm.is_confirmed = false;
	if (!confirm.is_confirmed && options->dir != NULL) /* gossip may not have reported yet */
		confirm.is_recovering |= node_recovery_is_marked(options->dir);
	inner = catalog_map_new();
	catalog_map_bool(&inner, "confirmed", confirm.is_confirmed);
	catalog_map_count(&inner, "answered", confirm.answered);
	catalog_map_count(&inner, "needed", confirm.needed);
	catalog_map_count(&inner, "lost", had - held);
	catalog_map_bool(&inner, "recovering", confirm.is_recovering);
	catalog_map_bool(&inner, "key_replaced", is_key_replaced(options));
	catalog_map_bool(&inner, "key_spent", had == held && is_key_spent(options));
	catalog_map_bool(&inner, "superseded", is_superseded);
	catalog_map_bool(&inner, "awaits_mirror", confirm.awaits_mirror && !confirm.is_confirmed);
	add_awaited(&inner, options->charter, &confirm);
	catalog_map_value(fields, "signing", inner);
}
