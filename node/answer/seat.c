#include "node/answer/seat.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/ledger/council/poll.h"
#include "node/answer/answer.h"
#include "node/answer/own_log.h"
#include "node/clock.h"
#include "node/home/keyfile.h"
#include "node/home/rotation.h"
#include "node/officer/policy.h"

#define KEY_CHECK_MS 5000 /* between checks that the key of an open rotation still exists */

int node_seat_append(const struct node_control_options *options,
		     const struct catalog_value *request, const char *verb,
		     const struct catalog_seat_batch *batch, struct node_error *ret_error)
{
	struct node_own_log_entry *entries = calloc(batch->count + 1, sizeof *entries);
	int r;

	if (entries == NULL)
		return node_answer_failed(ret_error, -ENOMEM, verb);
	for (size_t i = 0; i < batch->count; i++) {
		const struct catalog_seat_entry *entry = &batch->entries[i];

		entries[i] = (struct node_own_log_entry){entry->kind, entry->id,
							 catalog_buffer_span(&entry->body)};
	}
	r = node_own_log_append(options, request, verb, entries, batch->count, ret_error);
	free(entries);
	return r;
}

static int is_routine(struct catalog_txn *txn, const struct catalog_charter *charter,
		      const struct catalog_motion *motion)
{
	const char *reserved = NULL;
	int r = node_officer_policy_check(txn, charter, motion->body, motion, &reserved);

	return r != 0 ? r : reserved == NULL;
}

struct rotations {
	const char *dir;
	struct catalog_txn *txn;
	struct catalog_seat *seat;
	struct catalog_seat_batch *batch;
	struct catalog_key lost_key;
	int64_t lost_s; /* when it was proposed; the latest one counts */
	uint64_t wait_ms;
};

/* The new key of an own rotation, if it was on this node: it has voted in our log, or it was set
 * aside by a cancellation.  Returns 0, -ENOENT, -EBADMSG, -ENOMEM, -EIO. */
static int find_key(const struct rotations *own, const struct catalog_motion *motion,
		    struct catalog_key *ret_key)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_amendment amendment;
	struct catalog_buffer bytes = {0};
	struct catalog_change change;
	struct catalog_entry entry;
	int r;

	if (motion->member != own->seat->member ||
	    catalog_amendment_decode_body(motion->body, &amendment) != 0)
		return -ENOENT;
	do {
		if (catalog_amendment_next(&amendment.changes, &change, NULL) != 0)
			return -ENOENT;
	} while (change.verb != CATALOG_CHANGE_ROTATE || change.as.move.member != motion->member);
	*ret_key = change.as.move.key;
	if (node_rotation_cancelled(own->dir, ret_key, path, NULL) == 0 && access(path, F_OK) == 0)
		return 0;
	r = catalog_motion_read_vote(own->txn, motion->member, &motion->id, CATALOG_MOTION_NEW,
				     &bytes, &entry);
	catalog_buffer_close(&bytes);
	return r;
}

/* Cancel an own rotation whose key is no longer member.key.next: the motion is written again with
 * the expiry 0. */
static int review_rotation(void *arg, const struct catalog_motion *motion)
{
	struct rotations *own = arg;
	struct catalog_seat *seat = own->seat;
	char path[NODE_DATADIR_PATH_BYTES], place[12];
	struct catalog_buffer bytes = {0};
	struct catalog_key key, next;
	int r = find_key(own, motion, &key);

	if (r != 0 || catalog_charter_member_with_key(seat->charter, &key) != NULL ||
	    catalog_motion_is_adopted(seat->charter, motion->body))
		return r == -ENOENT || r == -EBADMSG ? 0 : r;
	if ((r = node_rotation_next(own->dir, NODE_DATADIR_KEY, path, NULL)) == 0)
		r = node_keyfile_look(path, &(bool){false}, &next, NULL);
	if (r == 0 ? memcmp(&next, &key, sizeof next) == 0 : r != -ENOENT) {
		own->wait_ms = motion->expires_s >= seat->now_s ? KEY_CHECK_MS : own->wait_ms;
		return 0; /* an unreadable file may still be the key */
	}
	if (motion->time_s >= own->lost_s &&
	    node_rotation_cancelled(own->dir, &key, path, NULL) == 0 && access(path, F_OK) != 0) {
		own->lost_s = motion->time_s;
		own->lost_key = key;
		seat->lost_key = &own->lost_key;
	}
	if (motion->expires_s < seat->now_s)
		return 0;
	(void)snprintf(place, sizeof place, "%u", motion->place); /* it fits */
	if ((r = catalog_motion_encode(motion->body, 0, &bytes)) == 0)
		r = catalog_seat_add(own->batch, CATALOG_ENTRY_MOTION, place,
				     catalog_buffer_span(&bytes));
	catalog_buffer_close(&bytes);
	return r;
}

static int find_due(const struct node_control_options *options, struct catalog_seat_batch *batch,
		    uint64_t *ret_wait_ms)
{
	struct catalog_seat seat = {.charter = options->charter,
				    .member = options->member->index,
				    .secret = options->secret,
				    .now_s = (int64_t)time(NULL),
				    .now_ms = node_clock_ms(),
				    .random = randombytes_random(),
				    .timer = options->ballot_timer,
				    .may_repeat = is_routine};
	const struct catalog_member *member = catalog_charter_member(seat.charter, seat.member);
	struct rotations own = {.dir = options->dir, .seat = &seat, .batch = batch};
	int r = catalog_store_begin(options->store, &own.txn);

	if (r != 0)
		return r;
	/* A suspended member cannot write.  At INT64_MAX, no motion is renumbered. */
	if (own.dir != NULL && member != NULL && member->standing == CATALOG_STANDING_MEMBER)
		r = catalog_motion_walk(own.txn, seat.charter, INT64_MAX, review_rotation, &own);
	if (r == 0 && batch->count == 0)
		r = catalog_seat_next(own.txn, &seat, batch);
	catalog_store_end(own.txn);
	*ret_wait_ms = seat.timer != NULL && seat.timer->due_ms > 0
			       ? seat.timer->due_ms - seat.now_ms
			       : own.wait_ms;
	return r;
}

/* Returns 1 after committing a batch, 0 if none is due, or a negative errno. */
static int step(const struct node_control_options *options, const struct catalog_value *request,
		struct node_seat_result *result, struct node_error *error)
{
	struct catalog_seat_batch batch = {0};
	unsigned adopted;
	int r = catalog_poll_adopt(options->store, options->charter, &adopted);

	if (r == 0 && options->member != NULL && options->secret != NULL)
		r = find_due(options, &batch, &result->wait_ms);
	if (r != 0)
		r = node_answer_failed(error, r, "vote");
	else if (batch.count > 0 &&
		 (r = node_seat_append(options, request, "vote", &batch, error)) == 0)
		r = 1;
	for (size_t i = 0; r == 1 && i < batch.count; i++)
		if (batch.entries[i].kind != CATALOG_ENTRY_BALLOT &&
		    batch.entries[i].kind != CATALOG_ENTRY_MOTION &&
		    strstr(batch.entries[i].id, CATALOG_MOTION_OFFICER) == NULL)
			result->vote_count++;
	catalog_seat_close(&batch);
	return r;
}

int node_seat_run(const struct node_control_options *options, const struct catalog_value *request,
		  struct node_seat_result *ret_result, struct node_error *ret_error)
{
	int r;

	*ret_result = (struct node_seat_result){0};
	while ((r = step(options, request, ret_result, ret_error)) == 1)
		ret_result->has_appended = true;
	return r;
}
