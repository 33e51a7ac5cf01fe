#include "node/motion/description.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/hiding/display.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/entry.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "node/home/keyfile.h"

#define TITLE_BYTES_MAX 200 /* of a listing, so that a long motion fits into one reply */
#define VOTES_READ_MAX  32  /* entries after a cut-off */

struct description {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	struct catalog_value *changes;
	bool delists;
	int error;
	bool has_later_cut_offs;
	struct catalog_membership_events events;
};

static void add_key(struct catalog_value **fields, const struct catalog_key *key)
{
	char print[NODE_KEYFILE_FINGERPRINT_BYTES], hex[2 * sizeof key->bytes + 1];

	node_keyfile_fingerprint(key, print);
	catalog_map_text(fields, "fingerprint", print);
	catalog_map_text(fields, "key",
			 sodium_bin2hex(hex, sizeof hex, key->bytes, sizeof key->bytes));
}

static void add_names(struct catalog_value **fields, const char *name, const char *title)
{
	catalog_map_text(fields, "member", name);
	catalog_map_text(fields, "title", title);
}

/* Whether the entries from index to end are all stored, and are only motions and votes.  A council
 * member that proposes its own key rotation always writes these after the cut-off. */
static bool has_only_votes(struct catalog_txn *txn, uint32_t log, uint64_t index, uint64_t end)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	bool has = end - index <= VOTES_READ_MAX;

	for (; has && index < end; index++) {
		bytes.len = 0;
		has = catalog_log_read(txn, log, index, &bytes) == 0 &&
		      catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0 &&
		      (entry.kind == CATALOG_ENTRY_MOTION || entry.kind == CATALOG_ENTRY_VOTE ||
		       entry.kind == CATALOG_ENTRY_APPROVAL || entry.kind == CATALOG_ENTRY_BALLOT ||
		       entry.kind == CATALOG_ENTRY_REMARK || entry.kind == CATALOG_ENTRY_STATE);
	}
	catalog_buffer_close(&bytes);
	return has;
}

/* Add the title of the host that keeps a member's current key, if any. */
static void add_custody(const struct description *d, struct catalog_value **fields,
			const struct catalog_member *member)
{
	struct catalog_value *details = NULL;

	if (d->txn != NULL && member != NULL &&
	    catalog_details_read(d->txn, member->index, &details) == 0 &&
	    catalog_details_has_custody(details, &member->key)) {
		const char *name =
			catalog_value_get_text(catalog_value_get(details, "custody"), "host");
		const struct catalog_member *host = catalog_charter_member_named(d->charter, name);

		catalog_map_text(fields, "kept_by", host != NULL ? host->title : name);
	}
	catalog_value_free(details);
}

/* Add the member that a change applies to.  Returns NULL if the charter does not have it. */
static const struct catalog_member *add_member(struct description *d, struct catalog_value **fields,
					       uint32_t index, const struct catalog_line *cut_off)
{
	const struct catalog_member *member = catalog_charter_member(d->charter, index);
	struct catalog_log_status log = {0};
	char number[16];

	(void)snprintf(number, sizeof number, "#%u", index); /* it fits */
	add_names(fields, member != NULL ? member->name : number,
		  member != NULL ? member->title : number);
	if (cut_off != NULL)
		catalog_map_count(fields, "cut_off", cut_off->size);
	if (member == NULL || d->txn == NULL)
		return member;
	d->error = catalog_hole_status(d->txn, index, &log);
	add_custody(d, fields, member);
	catalog_map_count(fields, "listings", log.live);
	catalog_map_bool(fields, "on_council", catalog_motion_is_voter(d->charter, member));
	if (cut_off != NULL && d->has_later_cut_offs && log.health == CATALOG_LOG_GOOD) {
		catalog_map_bool(fields, "keeps", true);
	} else if (cut_off != NULL && cut_off->size < log.target_size) {
		catalog_map_count(fields, "revoked", log.target_size - cut_off->size);
		catalog_map_bool(fields, "only_votes",
				 has_only_votes(d->txn, index, cut_off->size, log.target_size));
	}
	if (cut_off != NULL && cut_off->size > catalog_charter_end(d->charter, index))
		catalog_map_bool(fields, "restores", true);
	return member;
}

/* The seats of a council, without those that are also in except. */
static struct catalog_value *list_seats(struct description *d,
					const struct catalog_council *council,
					const struct catalog_council *except)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_key *key = &council->keys[i];
		const struct catalog_member *member =
			catalog_charter_member_with_key(d->charter, key);
		struct catalog_value *seat;

		if (except != NULL && catalog_votes_has_seat(except, key))
			continue;
		seat = catalog_map_new();
		add_key(&seat, key);
		add_custody(d, &seat, member);
		if (member != NULL)
			add_names(&seat, member->name, member->title);
		/* The same amendment may give this key to a member. */
		for (size_t j = 0; member == NULL && j < catalog_value_count(d->changes); j++) {
			const struct catalog_value *earlier = catalog_value_at(d->changes, j, NULL);

			if (strcmp(catalog_value_get_text(earlier, "key"),
				   catalog_value_get_text(seat, "key")) == 0)
				add_names(&seat, catalog_value_get_text(earlier, "member"),
					  catalog_value_get_text(earlier, "title"));
		}
		catalog_map_push(&d->error, list, seat);
	}
	return list;
}

void node_description_add_profile(struct catalog_value **fields,
				  const struct catalog_profile *profile)
{
	catalog_map_text(fields, "title", profile->name);
	catalog_map_texts(fields, "licences", profile->licences[0], sizeof profile->licences[0],
			  profile->licence_count);
	catalog_map_texts(fields, "vocabularies", profile->vocabularies[0],
			  sizeof profile->vocabularies[0], profile->vocabulary_count);
	catalog_map_count(fields, "listings_max", profile->listings_max);
	catalog_map_count(fields, "bytes_max", profile->listing_bytes_max);
	catalog_map_count(fields, "retention", profile->retention_days);
	catalog_map_count(fields, "checkpoint_s", profile->checkpoint_seconds);
}

static void add_admission(struct catalog_value **fields, const struct catalog_member *member)
{
	add_names(fields, member->name, member->title);
	add_key(fields, &member->key);
	catalog_map_text(fields, "country", member->country);
	catalog_map_text(fields, "sector", member->sector);
	catalog_map_texts(fields, "addresses", member->addresses[0], sizeof member->addresses[0],
			  member->address_count);
	catalog_map_count(fields, "nodes", member->node_count);
}

/* Add the short name of another member that has this title. */
static void add_namesake(const struct description *d, struct catalog_value **fields,
			 const struct catalog_member *except, const char *title)
{
	for (size_t i = 0; d->txn != NULL && i < catalog_charter_member_count(d->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(d->charter, i);

		if (member != except && strcasecmp(member->title, title) == 0) {
			catalog_map_text(fields, "namesake", member->name);
			return;
		}
	}
}

/* Add the title of the listing in an entry, unless it is hidden or has not arrived. */
static int add_listing_title(struct catalog_txn *txn, struct catalog_value **fields, uint32_t log,
			     uint64_t index)
{
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	const char *title = NULL;
	int r = catalog_display_read(txn, log, index, &bytes, NULL);

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0 &&
	    catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, &listing) == 0)
		title = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);
	if (title != NULL) {
		size_t len = strnlen(title, TITLE_BYTES_MAX);

		while (catalog_utf8_check(title, len) != 0)
			len--;
		catalog_map_text_n(fields, "listing_title", title, len);
	}
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return r == CATALOG_HIDDEN_ERROR ? 0 : r;
}

static void add_delisting(struct description *d, struct catalog_value **fields,
			  const struct catalog_change *change)
{
	const char *id = change->as.delist.id;
	struct catalog_delisting current;
	enum catalog_entry_kind kind;
	uint64_t index;
	int r;

	add_member(d, fields, change->as.delist.member, NULL);
	catalog_map_text(fields, "id", id);
	if (change->verb == CATALOG_CHANGE_DELIST) {
		catalog_map_text(fields, "reason",
				 catalog_delisting_reason(change->as.delist.reason));
		d->delists = true;
	} else if (d->txn != NULL &&
		   catalog_delisting_find(catalog_charter_delistings(d->charter),
					  change->as.delist.member, id, &current)) {
		catalog_map_text(fields, "reason", current.reason);
	}
	if (d->txn == NULL || id[0] == '\0')
		return;
	r = catalog_log_find(d->txn, change->as.delist.member, CATALOG_ENTRY_PUT, id, &index,
			     &kind);
	catalog_map_count(fields, "listings", r == 0 && kind == CATALOG_ENTRY_PUT);
	if (r == 0 && kind == CATALOG_ENTRY_PUT)
		r = add_listing_title(d->txn, fields, change->as.delist.member, index);
	if (r != 0 && r != -ENOENT)
		d->error = r;
}

/* Returns the verb. */
static const char *add_change(struct description *d, struct catalog_value **fields,
			      const struct catalog_change *change)
{
	char print[NODE_KEYFILE_FINGERPRINT_BYTES] = "";
	const struct catalog_member *member;

	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE:
		node_description_add_profile(fields, &change->as.profile);
		break;
	case CATALOG_CHANGE_COUNCIL:
		catalog_map_count(fields, "needed", change->as.council.threshold);
		catalog_map_value(fields, "seats", list_seats(d, &change->as.council, NULL));
		catalog_map_value(
			fields, "leaving",
			list_seats(d, catalog_charter_council(d->charter), &change->as.council));
		break;
	case CATALOG_CHANGE_ADMIT:
		add_admission(fields, &change->as.admit);
		add_namesake(d, fields, NULL, change->as.admit.title);
		break;
	case CATALOG_CHANGE_ROTATE:
		member = add_member(d, fields, change->as.move.member, &change->as.move.line);
		if (member != NULL)
			node_keyfile_fingerprint(&member->key, print);
		catalog_map_text(fields, "old_fingerprint", print);
		add_key(fields, &change->as.move.key);
		break;
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL:
		add_member(d, fields, change->as.move.member, &change->as.move.line);
		break;
	case CATALOG_CHANGE_EDITION: catalog_map_count(fields, "number", change->as.edition); break;
	case CATALOG_CHANGE_BASE: catalog_map_text(fields, "address", change->as.base); break;
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST: add_delisting(d, fields, change); break;
	case CATALOG_CHANGE_RENAME:
		member = add_member(d, fields, change->as.rename.member, NULL);
		catalog_map_text(fields, "old_title", member != NULL ? member->title : "");
		catalog_map_text(fields, "title", change->as.rename.title);
		catalog_map_text(fields, "country", change->as.rename.country);
		add_namesake(d, fields, member, change->as.rename.title);
		break;
	case CATALOG_CHANGE_LATEST: break;
	case CATALOG_CHANGE_OTHER:
		catalog_map_text(fields, "word", change->as.other.word);
		return change->as.other.is_malformed ? "malformed" : "other";
	}
	return catalog_change_word(change->verb);
}

/* Mark the changes that together end or restore a membership.  The one with a cut-off stands for
 * both, because it has the warnings. */
static void add_membership(const struct description *d, struct catalog_value **fields,
			   const struct catalog_change *change)
{
	bool is_move =
		change->verb == CATALOG_CHANGE_SUSPEND || change->verb == CATALOG_CHANGE_READMIT;
	const struct catalog_membership_event *event;

	if (!is_move &&
	    ((change->verb != CATALOG_CHANGE_DELIST && change->verb != CATALOG_CHANGE_RELIST) ||
	     change->as.delist.id[0] != '\0'))
		return;
	event = catalog_membership_find(
		&d->events, is_move ? change->as.move.member : change->as.delist.member, true);
	if (event == NULL || event->standing == CATALOG_STANDING_EXPELLED ||
	    (!event->has_left && event->standing != CATALOG_STANDING_MEMBER))
		return;
	if (event->has_left || event->reason == NULL)
		catalog_map_text(fields, "membership",
				 is_move != event->is_moved ? "included"
				 : event->has_left          ? "end"
							    : "return");
	if (d->txn == NULL || is_move != event->is_moved)
		return;
	if (event->reason != NULL && event->earlier_reason != NULL)
		catalog_map_bool(fields, "was_delisted", true);
	if (event->has_left && (!is_move || (event->earlier_reason != NULL &&
					     strcmp(event->earlier_reason, event->reason) == 0)))
		catalog_map_bool(fields, "completes_end", true);
}

/* A hosted member is admitted without a node, and names its host when it first publishes. */
static bool has_node(struct description *d, const struct catalog_member *member, bool has_published)
{
	struct catalog_details_hosting hosting = {0};

	if (!has_published)
		return member->node_count + member->address_count > 0;
	d->error = catalog_details_hosting(d->txn, member->index, &hosting);
	return hosting.host[0] == '\0';
}

/* The nodes of an expelled member receive no more amendments. */
static struct catalog_value *list_old_nodes(struct description *d)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; d->error == 0 && i < catalog_charter_member_count(d->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(d->charter, i);
		struct catalog_edition edition = {0};
		struct catalog_value *fields;

		if (member->standing != CATALOG_STANDING_EXPELLED ||
		    (d->error = catalog_log_edition(d->txn, member->index, &edition)) != 0 ||
		    !has_node(d, member, edition.is_known))
			continue;
		fields = catalog_map_new();
		add_names(&fields, member->name, member->title);
		catalog_map_push(&d->error, list, fields);
	}
	return list;
}

int node_description_add(struct catalog_value **fields, struct catalog_txn *txn,
			 const struct catalog_charter *charter,
			 const struct catalog_amendment *amendment, size_t limit)
{
	struct description d = {.txn = txn,
				.charter = charter,
				.changes = catalog_value_new_list(),
				.has_later_cut_offs =
					txn != NULL && catalog_latest_applies(charter, amendment)};
	const struct catalog_hash *adopted = catalog_charter_hash(charter, amendment->number);
	struct catalog_change *change = malloc(sizeof *change);
	struct catalog_span changes = amendment->changes;
	size_t count = 0;

	if (change == NULL)
		d.error = -ENOMEM;
	else if (limit > 0)
		d.error = catalog_membership_effects(
			charter, txn != NULL ? UINT64_MAX : amendment->number, changes, &d.events);
	for (; d.error == 0 && catalog_amendment_next(&changes, change, NULL) == 0; count++) {
		struct catalog_value *one;

		if (change->verb == CATALOG_CHANGE_LATEST)
			continue; /* it appears as "keeps" */
		if (count >= limit)
			break;
		one = catalog_map_new();
		catalog_map_text(&one, "verb", add_change(&d, &one, change));
		add_membership(&d, &one, change);
		if (adopted != NULL && catalog_hash_equal(adopted, &amendment->hash) &&
		    catalog_charter_ignored_cause(charter, amendment->number, count) != NULL)
			catalog_map_bool(&one, "ignored", true);
		catalog_map_push(&d.error, d.changes, one);
	}
	free(change);
	free(d.events.items);
	catalog_map_value(fields, "changes", d.changes);
	catalog_map_count(fields, "more", amendment->change_count - count);
	catalog_map_bool(fields, "pending", txn != NULL);
	if (txn != NULL && d.delists)
		catalog_map_value(fields, "old_nodes", list_old_nodes(&d));
	return *fields == NULL ? -ENOMEM : d.error;
}

const char *node_description_subject(const struct catalog_value *change)
{
	bool is_new = strcmp(catalog_value_get_text(change, "verb"), "admit") == 0;

	return is_new ? "" : catalog_value_get_text(change, "member");
}

struct catalog_value *node_description_summarise(const struct catalog_value *description,
						 const char *member)
{
	const struct catalog_value *all = catalog_value_get(description, "changes");
	struct catalog_value *changes = catalog_value_new_list(), *fields;
	uint64_t more = catalog_value_get_count(description, "more");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const struct catalog_value *change = catalog_value_at(all, i, NULL);

		if (member != NULL && strcmp(node_description_subject(change), member) != 0)
			continue;
		if (catalog_value_count(changes) == NODE_DESCRIPTION_BRIEF) {
			more++;
			continue;
		}
		fields = catalog_value_clone(change);
		catalog_map_null(&fields, "listing_title");
		catalog_map_push(&r, changes, fields);
	}
	fields = catalog_map_of("changes", changes);
	catalog_map_count(&fields, "more", more);
	return fields;
}
