#include "node/officer/policy.h"

#include <errno.h>
#include <stdio.h>

#include "catalog/ledger/council/rebase.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/merkle.h"

#define TRANSIT_S 300 /* a motion's own time is believed if it arrives so soon */

struct arrival {
	uint64_t place; /* 0 if the original position is not known */
	int64_t time_s;
};

static int find_arrival(struct catalog_txn *txn, uint32_t log, uint64_t index,
			struct arrival *ret_arrival)
{
	int r = catalog_arrival_place(txn, log, index, &ret_arrival->place);

	if (r == 1)
		ret_arrival->place = 0;
	return r < 0 ? r : catalog_arrival_stored(txn, log, index, &ret_arrival->time_s);
}

/* Check that the entries from index on are newer than the motion.  The proposer chooses the
 * motion's time, so the order of arrival must agree, unless an entry overtook the motion in
 * transit. Returns 0, -EPERM, -ENOENT if the entries have not arrived, -ENOMEM, -EIO. */
static int check_newer(struct catalog_txn *txn, uint32_t log, uint64_t index,
		       const struct catalog_motion *motion)
{
	struct catalog_buffer bytes = {0};
	struct arrival revoked, proposed;
	struct catalog_entry entry;
	char id[12];
	int r = catalog_log_next(txn, log, index, &index);

	(void)snprintf(id, sizeof id, "%u", motion->place); /* it fits */
	if (r == 0 && (r = catalog_log_read(txn, log, index, &bytes)) == 0)
		r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry);
	catalog_buffer_close(&bytes);
	if (r != 0 || (r = find_arrival(txn, log, index, &revoked)) != 0 ||
	    (r = catalog_log_find(txn, motion->member, CATALOG_ENTRY_MOTION, id, &index, NULL)) !=
		    0 ||
	    (r = find_arrival(txn, motion->member, index, &proposed)) != 0)
		return r;
	if (revoked.place >= proposed.place || revoked.time_s > proposed.time_s)
		return entry.time_s >= motion->time_s ? 0 : -EPERM;
	if (motion->time_s < proposed.time_s - TRANSIT_S)
		return -EPERM;
	return entry.time_s > motion->time_s && revoked.time_s > motion->time_s ? 0 : -EPERM;
}

/* Returns 0 if the cut-off was the end of the log when it was proposed, or an error as above. */
static int check_cut_off(struct catalog_txn *txn, const struct catalog_charter *charter,
			 uint32_t log, const struct catalog_line *line,
			 const struct catalog_motion *motion)
{
	struct catalog_charter_line last;
	struct catalog_log_status status;
	struct catalog_hash root;
	int r = catalog_charter_line(charter, log, CATALOG_CHARTER_NEWEST, &last);

	if (r != 0 || (r = catalog_log_status(txn, log, &status)) != 0)
		return r;
	/* In a forked log, a cut-off chooses one of the histories. */
	if (line->size < last.size || line->size > catalog_charter_end(charter, log) ||
	    line->size > status.size || status.health == CATALOG_LOG_FORKED)
		return -EPERM;
	r = catalog_merkle_root_at(line->size, catalog_log_tree_read,
				   &(struct catalog_log_tree){txn, log}, &root);
	if (r == 0 && !catalog_hash_equal(&root, &line->root))
		r = -EPERM;
	if (r != 0 || line->size == status.target_size)
		return r;
	return motion != NULL ? check_newer(txn, log, line->size, motion) : -EPERM;
}

static bool affects_council(const struct catalog_charter *charter,
			    const struct catalog_change *change)
{
	const struct catalog_member *member =
		catalog_charter_member(charter, change->as.move.member);

	return (member != NULL && catalog_motion_is_voter(charter, member)) ||
	       (change->verb == CATALOG_CHANGE_ROTATE &&
		catalog_motion_is_voter(charter,
					&(struct catalog_member){.key = change->as.move.key}));
}

int node_officer_policy_check(struct catalog_txn *txn, const struct catalog_charter *charter,
			      struct catalog_span body, const struct catalog_motion *motion,
			      const char **ret_code)
{
	uint32_t next_index = catalog_rebase_next_index(charter);
	struct catalog_amendment amendment;
	struct catalog_change change;
	const char *code = NULL;
	int r = catalog_amendment_decode_body(body, &amendment);

	while (r == 0 && code == NULL &&
	       (r = catalog_amendment_next(&amendment.changes, &change, NULL)) == 0) {
		switch (change.verb) {
		case CATALOG_CHANGE_LATEST:
		case CATALOG_CHANGE_RENAME:
		case CATALOG_CHANGE_DELIST:
		case CATALOG_CHANGE_RELIST: break;
		case CATALOG_CHANGE_ADMIT:
			if (catalog_motion_is_voter(charter, &change.as.admit))
				code = "reserved-council";
			else if (change.as.admit.index != next_index++)
				code = "reserved-change"; /* it could use up the indexes */
			break;
		case CATALOG_CHANGE_SUSPEND:
		case CATALOG_CHANGE_READMIT:
		case CATALOG_CHANGE_ROTATE:
			if (affects_council(charter, &change))
				code = "reserved-council";
			else if ((r = check_cut_off(txn, charter, change.as.move.member,
						    &change.as.move.line, motion)) != 0)
				code = "reserved-cut-off";
			break;
		default: code = "reserved-change";
		}
	}
	*ret_code = code == NULL && r != -ENOENT ? "reserved-change" : code;
	return r == -ENOMEM || r == -EIO ? r : 0;
}
