/* catalog/ledger/publish/publisher_batch.c - the view root of the state entry is known only after the batch's
 * other entries are in, so the commit appends twice in its one transaction: the entries, then the
 * state entry over them. */
#include "catalog/ledger/publish/publisher_batch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/proof/cosignature.h"
#include "catalog/model/edition.h"
#include "catalog/ledger/log/batch.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/log/signed.h"

#define AMENDING_PAUSES 20 /* of 10 ms: the charter follows its store at once */

void catalog_publisher_batch_empty(struct catalog_publisher_batch *batch)
{
	catalog_subscriber_prepared_close(&batch->prepared);
	batch->count = 0;
	batch->pairs = 0;
	batch->needs_state = false;
	batch->attached.len = 0;
	batch->bytes.len = 0;
	batch->packed.len = 0;
	memset(batch->table, 0, sizeof batch->table);
}

void catalog_publisher_batch_free(struct catalog_publisher_batch *batch)
{
	if (batch == NULL)
		return;
	catalog_publisher_batch_empty(batch);
	catalog_buffer_close(&batch->bytes);
	catalog_buffer_close(&batch->packed);
	catalog_buffer_close(&batch->attached);
	free(batch);
}

/* --- filling ---------------------------------------------------------------------------------- */

/* The place in the table of a thing that the batch has, or the free one where it would be. */
static size_t place_of(const struct catalog_publisher_batch *batch,
		       const struct catalog_hash *thing)
{
	size_t at =
		((size_t)thing->bytes[30] << 8 | thing->bytes[31]) % CATALOG_PUBLISHER_BATCH_PLACES;

	while (batch->table[at] != 0 &&
	       !catalog_hash_equal(&batch->things[batch->table[at] - 1], thing))
		at = (at + 1) % CATALOG_PUBLISHER_BATCH_PLACES;
	return at;
}

bool catalog_publisher_batch_has(const struct catalog_publisher_batch *batch,
				 const struct catalog_hash *thing)
{
	return batch->table[place_of(batch, thing)] != 0;
}

bool catalog_publisher_batch_has_room(const struct catalog_publisher_batch *batch, size_t count,
				      size_t len)
{
	return batch->count == 0 || (batch->count + count <= CATALOG_PUBLISHER_BATCH_MAX &&
				     batch->bytes.len + len <= CATALOG_PUBLISHER_BATCH_BYTES);
}

int catalog_publisher_batch_add(struct catalog_publisher_batch *batch, struct catalog_span entry,
				const struct catalog_hash *thing)
{
	int r = catalog_buffer_append(&batch->bytes, entry.bytes, entry.len);

	if (r != 0)
		return r;
	batch->things[batch->count] = *thing;
	batch->ends[batch->count++] = batch->bytes.len;
	batch->table[place_of(batch, thing)] = (uint16_t)batch->count;
	return 0;
}

int catalog_publisher_batch_add_pair(struct catalog_publisher_batch *batch,
				     struct catalog_span entries, size_t len,
				     const struct catalog_hash *thing)
{
	size_t start = batch->bytes.len;
	int r = catalog_publisher_batch_add(batch, entries, thing);

	if (r != 0)
		return r;
	batch->ends[batch->count - 1] = start + len;
	batch->things[batch->count] = *thing;
	batch->ends[batch->count++] = batch->bytes.len;
	batch->pairs++;
	return 0;
}

int catalog_publisher_batch_prepare(struct catalog_publisher_batch *batch)
{
	struct catalog_store *store = batch->signer->store;
	const struct catalog_subscriber *subscriber = catalog_store_subscriber(store);
	size_t start = 0;
	int r;

	for (size_t i = 0; i < batch->count; i++) {
		catalog_log_entry_read(
			(struct catalog_span){batch->bytes.bytes + start, batch->ends[i] - start},
			&batch->entries[i]);
		/* Whoever puts a listing has checked it. */
		batch->entries[i].is_checked = batch->entries[i].kind == CATALOG_ENTRY_PUT;
		start = batch->ends[i];
	}
	r = catalog_log_entry_pack(catalog_store_codec(store), batch->entries, batch->count,
				   &batch->packed);
	if (r == 0 && subscriber != NULL)
		r = subscriber->prepare(store, batch->signer->member, batch->entries, batch->count,
					&batch->prepared);
	return r;
}

/* --- committing ------------------------------------------------------------------------------- */

/* Append the state entry of what the batch has come to. */
static int append_state(struct catalog_txn *txn, const struct catalog_publisher_batch *closed,
			struct catalog_log_batch *batch)
{
	const struct catalog_member *member = closed->signer->member;
	struct catalog_buffer body = {0}, bytes = {0};
	struct catalog_log_status status;
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_STATE,
				      .time_s = closed->now_s,
				      .prev = CATALOG_ENTRY_PREV_NONE};
	struct catalog_log_entry read;
	struct catalog_state state;
	int r;

	r = catalog_log_status(txn, member->index, &status);
	if (r != 0)
		return r;
	state = (struct catalog_state){status.live, status.withdrawn, status.view_root};
	memcpy(entry.salt, closed->salt, sizeof entry.salt);
	catalog_edition_write(entry.salt);
	r = catalog_entry_encode_state(&state, &body);
	if (r != 0)
		goto out;
	entry.body = catalog_buffer_span(&body);
	r = catalog_entry_encode(&entry, &bytes);
	if (r != 0)
		goto out;
	catalog_log_entry_read(catalog_buffer_span(&bytes), &read);
	r = catalog_log_batch_append(batch, member, &read, 1);
out:
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	return r;
}

static int sign(struct catalog_txn *txn, const struct catalog_publisher_signer *signer,
		int64_t now_s)
{
	struct catalog_checkpoint checkpoint = {0};
	struct catalog_buffer note = {0};
	struct catalog_log_status status;
	int r = catalog_log_status(txn, signer->member->index, &status);

	if (r != 0)
		return r;
	catalog_checkpoint_origin(catalog_charter_federation(signer->charter), signer->member->name,
				  checkpoint.origin);
	checkpoint.size = status.size;
	checkpoint.root = status.root;
	checkpoint.attested_s = now_s > 0 ? now_s : 0;
	r = catalog_checkpoint_sign(&checkpoint, signer->secret, &note);
	if (r == 0)
		r = catalog_cosignature_add(&note, checkpoint.origin, signer->secret,
					    checkpoint.attested_s);
	if (r == 0)
		r = catalog_log_target(txn, signer->member->index, &checkpoint,
				       catalog_buffer_span(&note));
	if (r == 0)
		r = catalog_log_check(txn, signer->member->index);
	if (r == 0)
		r = catalog_signed_note(txn, &signer->member->key, status.size);
	catalog_buffer_close(&note);
	return r;
}

int catalog_publisher_batch_may_sign(const struct catalog_publisher_signer *signer)
{
	const struct catalog_member *member =
		signer->member == NULL
			? NULL
			: catalog_charter_member(signer->charter, signer->member->index);

	/* libsodium's secret ends with the key. */
	if (member == NULL ||
	    memcmp(member->key.bytes, signer->secret->bytes + 32, sizeof member->key.bytes) != 0)
		return -EKEYREJECTED;
	return member->standing == CATALOG_STANDING_MEMBER ? 0 : -EPERM;
}

/* Whether the log is as we left it, and nobody has shown a larger checkpoint meanwhile: what we
 * sign over anything else is a fork.  And whether we may sign: the charter may have drawn a line
 * just here, beyond which nobody takes what we sign.  Returns 0, -ESTALE, -EAGAIN if the charter is
 * being amended, -EKEYREJECTED, -EPERM, -EIO. */
static int check_place(struct catalog_txn *txn, const struct catalog_publisher_batch *closed,
		       const struct catalog_log_status *status)
{
	int r = 0;

	if (status->size != closed->size || status->target_size > status->size)
		r = -ESTALE;
	if (r == 0 && (r = catalog_charter_store_is_whole(txn, closed->signer->charter)) == -ESTALE)
		r = -EAGAIN;
	return r == 0 ? catalog_publisher_batch_may_sign(closed->signer) : r;
}

/* Sign the entries that a routine rotation has kept.  Returns -ESTALE for any other entries. */
static int sign_kept(struct catalog_txn *txn, const struct catalog_publisher_batch *closed)
{
	int r = catalog_rotation_is_unsigned(txn, closed->signer->member);

	return r > 0 ? sign(txn, closed->signer, closed->now_s) : r == 0 ? -ESTALE : r;
}

static int watch_withdrawals(struct catalog_txn *txn, const struct catalog_publisher_batch *closed)
{
	const struct catalog_publisher_signer *signer = closed->signer;
	const uint8_t *bytes = closed->bytes.bytes;
	int r = 0;

	for (size_t i = 0; r == 0 && signer->watch != NULL && i < closed->count; i++) {
		size_t start = i > 0 ? closed->ends[i - 1] : 0, end = closed->ends[i];
		size_t next_len = i + 1 < closed->count ? closed->ends[i + 1] - end : 0;

		if (closed->entries[i].kind == CATALOG_ENTRY_WITHDRAW)
			r = signer->watch(txn, signer->member->index,
					  (struct catalog_span){bytes + start, end - start},
					  (struct catalog_span){bytes + end, next_len});
	}
	return r;
}

static int screen(struct catalog_txn *txn, const struct catalog_publisher_batch *closed)
{
	struct catalog_span entries[CATALOG_PUBLISHER_BATCH_MAX];

	for (size_t i = 0; i < closed->count; i++)
		entries[i] = closed->entries[i].bytes;
	return closed->signer->screen(txn, closed->signer->member, entries, closed->count,
				      closed->now_s);
}

static int write_body(struct catalog_txn *txn, void *arg)
{
	const struct catalog_publisher_batch *closed = arg;
	const struct catalog_publisher_signer *signer = closed->signer;
	struct catalog_log_batch *batch = NULL;
	struct catalog_log_status before;
	int r = catalog_log_status(txn, signer->member->index, &before);

	if (r == 0)
		r = check_place(txn, closed, &before);
	if (r == 0 && signer->screen != NULL)
		r = screen(txn, closed);
	if (r == 0 && before.size > before.target_size)
		r = sign_kept(txn, closed);
	if (r == 0)
		r = watch_withdrawals(txn, closed);
	if (r != 0 || (closed->count == 0 && !closed->needs_state))
		return r;
	if ((r = catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_NOW, &batch)) == 0 &&
	    (closed->count == 0 || (r = catalog_log_batch_append(batch, signer->member,
								 closed->entries, closed->count)) == 0) &&
	    (r = catalog_log_batch_settle(batch)) == 0 &&
	    (r = append_state(txn, closed, batch)) == 0 &&
	    (r = catalog_log_batch_finish(batch)) == 0)
		r = sign(txn, signer, closed->now_s);
	catalog_log_batch_free(batch);
	if (r == 0)
		r = catalog_rotation_advance(txn, signer->member, &before.root);
	if (r == 0 && closed->attached.len > 0)
		r = closed->store_attached(txn, signer->member->index,
					   catalog_buffer_span(&closed->attached));
	return r == 0 && signer->record != NULL ? signer->record(txn, signer->record_arg) : r;
}

int catalog_publisher_batch_commit(struct catalog_publisher_batch *batch)
{
	const struct timespec pause = {.tv_nsec = 10 * 1000 * 1000};
	int r = catalog_store_write(batch->signer->store, write_body, batch);

	for (unsigned i = 0; i < AMENDING_PAUSES && r == -EAGAIN; i++) {
		(void)nanosleep(&pause, NULL);
		r = catalog_store_write(batch->signer->store, write_body, batch);
	}
	return r;
}
