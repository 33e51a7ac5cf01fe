#include "node/motion/disclosure.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "node/hosting/custody.h"
#include "node/hosting/list.h"

int node_disclosure_is_current(struct catalog_txn *txn, const struct catalog_member *member)
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, member->index, &details);

	if (r == 0)
		r = catalog_details_has_custody(details, &member->key);
	catalog_value_free(details);
	return r;
}

int node_disclosure_add_names(struct catalog_value **fields, struct catalog_txn *txn,
			      const struct catalog_charter *charter, struct catalog_span changes)
{
	struct catalog_value *names = catalog_value_new_list();
	struct catalog_change change;
	int r = 0;

	while (r == 0 && catalog_amendment_next(&changes, &change, NULL) == 0) {
		const struct catalog_member *member = NULL;

		if (change.verb == CATALOG_CHANGE_ROTATE ||
		    (change.verb >= CATALOG_CHANGE_SUSPEND && change.verb <= CATALOG_CHANGE_EXPEL))
			member = catalog_charter_member(charter, change.as.move.member);
		if (member != NULL && (r = node_disclosure_is_current(txn, member)) > 0) {
			r = 0;
			catalog_map_push(&r, names, catalog_value_new_string(member->name));
		}
	}
	if (catalog_value_count(names) > 0)
		catalog_map_value(fields, "custody", names);
	else
		catalog_value_free(names);
	return r;
}

static int refuse_seat(const char *member, struct node_error *error)
{
	return node_error_set(error, -EPERM,
			      "%s cannot have a council seat, because its host keeps its key and "
			      "could vote with it; it must first replace its key",
			      member);
}

struct seats {
	struct catalog_council added;
	struct node_error *error;
};

static int check_stored_key(const struct node_hosting_custody_key *kept, void *arg)
{
	const struct seats *seats = arg;

	return catalog_votes_has_seat(&seats->added, &kept->key)
		       ? refuse_seat(kept->member, seats->error)
		       : 0;
}

/* A member names its host in its first batch.  Until then, only the host's list shows it. */
static int warn_if_hosted(struct catalog_txn *txn, const struct catalog_member *member,
			  struct catalog_value *warnings)
{
	struct catalog_details_hosting hosting;
	struct catalog_log_status log;
	struct node_hosting_row row;
	struct catalog_value *fields;
	int r = catalog_details_hosting(txn, member->index, &hosting);

	if (r != 0 || (r = catalog_log_status(txn, member->index, &log)) != 0)
		return r;
	if (hosting.host[0] == '\0' &&
	    (log.size > 0 || node_hosting_list_get(txn, member->name, &row) != 0))
		return 0;
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "text",
			 "it is a hosted member, and its editor has no voting pages; it needs its "
			 "own node to use a council seat");
	return catalog_map_append(&fields, warnings);
}

int node_disclosure_check_seats(struct catalog_txn *txn, const char *dir,
				const struct catalog_charter *charter, struct catalog_span changes,
				struct catalog_value *warnings, struct node_error *ret_error)
{
	struct seats seats = {.error = ret_error};
	struct catalog_council next;
	int r = 0;

	catalog_votes_council(charter, changes, &next);
	for (size_t i = 0; r == 0 && i < next.count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(charter, &next.keys[i]);

		if (catalog_votes_has_seat(catalog_charter_council(charter), &next.keys[i]))
			continue;
		seats.added.keys[seats.added.count++] = next.keys[i];
		if (member != NULL && (r = node_disclosure_is_current(txn, member)) > 0)
			return refuse_seat(member->name, ret_error);
		if (r == 0 && member != NULL && warnings != NULL)
			r = warn_if_hosted(txn, member, warnings);
	}
	if (r != 0 || dir == NULL || seats.added.count == 0)
		return r;
	/* An unreadable directory must not stop the council. */
	return node_hosting_custody_each(dir, NULL, check_stored_key, &seats) == -EPERM ? -EPERM
											: 0;
}
