/* Whatever the bytes: no crash; a change that is read is written and read as the same; and changes
 * that the council signs, together or one after the other, leave a charter that is read as it was
 * made. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/join.h"
#include "tests/founder.h"
#include "tests/fuzz/target.h"

/* Read a change, write it, read it again.  Returns how many bytes it took, 0 if it is none. */
static size_t try_change(struct catalog_span changes, struct catalog_change *change)
{
	struct catalog_span rest = changes;
	struct catalog_buffer once = {0}, twice = {0};
	struct catalog_change *again;

	if (catalog_amendment_next(&rest, change, NULL) != 0)
		return 0;
	require(catalog_change_encode(change, &once) == 0);
	again = malloc(sizeof *again);
	require(again != NULL);
	require(catalog_change_decode(catalog_buffer_span(&once), again, NULL) == 0);
	require(catalog_change_encode(again, &twice) == 0);
	require(once.len == twice.len && memcmp(once.bytes, twice.bytes, once.len) == 0);
	free(again);
	catalog_buffer_close(&once);
	catalog_buffer_close(&twice);
	return changes.len - rest.len;
}

/* The charter with one more amendment, which the founder signs; NULL if it does not allow it. */
static struct catalog_charter *amend(const struct catalog_charter *charter,
				     const struct catalog_secret *secret,
				     struct catalog_span changes, size_t count)
{
	struct catalog_buffer body = {0}, amendment = {0};
	char why[CATALOG_CHANGE_WHY_BYTES] = "";
	struct catalog_charter *amended = NULL;
	struct catalog_signature signature;
	struct catalog_hash hash;

	require(catalog_amendment_write(catalog_charter_number(charter) + 1,
					catalog_charter_head(charter), 1, changes, count,
					&body) == 0);
	catalog_hash_of(body.bytes, body.len, &hash);
	catalog_amendment_sign(&hash, secret, &signature);
	require(catalog_amendment_encode(catalog_buffer_span(&body), &signature, 1, &amendment) ==
		0);
	require(catalog_charter_amend(charter, catalog_buffer_span(&amendment), &amended, why) ==
			0 ||
		why[0] != '\0');
	catalog_buffer_close(&body);
	catalog_buffer_close(&amendment);
	return amended;
}

/* Whether the founder's signature is still enough. */
static bool may_amend(const struct catalog_charter *charter, const struct catalog_secret *secret)
{
	static const uint8_t unknown[] = "\x92\xa1x\x80";
	struct catalog_charter *amended =
		amend(charter, secret, (struct catalog_span){unknown, sizeof unknown - 1}, 1);
	bool may = amended != NULL;

	catalog_charter_free(amended);
	return may;
}

/* What was made of a charter is read from its bytes. */
static void check(const struct catalog_charter *charter)
{
	const struct catalog_delisting_set *delistings = catalog_charter_delistings(charter);
	struct catalog_charter *read = NULL;

	require(catalog_charter_new(catalog_charter_bytes(charter), &read) == 0);
	require(catalog_charter_member_count(read) == catalog_charter_member_count(charter));
	require(catalog_hash_equal(catalog_charter_head(read), catalog_charter_head(charter)));
	for (size_t i = 0; i < catalog_charter_member_count(read); i++)
		require(catalog_charter_member_at(read, i)->standing ==
			catalog_charter_member_at(charter, i)->standing);
	for (size_t i = 0; i < catalog_charter_member_count(read); i++)
		require(strcmp(catalog_charter_member_at(read, i)->title,
			       catalog_charter_member_at(charter, i)->title) == 0);
	require(strcmp(catalog_charter_base(read), catalog_charter_base(charter)) == 0);
	require(catalog_charter_delistings(read)->count == delistings->count);
	for (size_t i = 0; i < delistings->count; i++) {
		struct catalog_delisting one = catalog_delisting_at(delistings, i);

		require(catalog_delisting_find(catalog_charter_delistings(read), one.member, one.id,
					       NULL));
	}
	catalog_charter_free(read);
}

/* Each change as an amendment of its own, after those before it that were allowed. */
static void try_each(const struct catalog_charter *founded, const struct catalog_secret *secret,
		     struct catalog_span changes, struct catalog_change *change)
{
	struct catalog_charter *charter = NULL, *amended;
	struct catalog_span rest = changes;

	require(catalog_charter_new(catalog_charter_bytes(founded), &charter) == 0);
	while (catalog_amendment_next(&rest, change, NULL) == 0) {
		changes.len -= rest.len;
		amended = amend(charter, secret, changes, 1);
		/* Edition 2 nodes accept these unread, so they must never be refused. */
		if (change->verb >= CATALOG_CHANGE_DELIST)
			require(amended != NULL || !may_amend(charter, secret));
		if (amended != NULL) {
			catalog_charter_free(charter);
			charter = amended;
		}
		changes = rest;
	}
	check(charter);
	catalog_charter_free(charter);
}

/* Append a change; what it says of a checkpoint the founder has signed, which the input cannot. */
static void add_signed(const struct catalog_charter *charter, const struct catalog_secret *secret,
		       struct catalog_change *change, struct catalog_buffer *changes)
{
	struct catalog_line *line = &change->as.move.line;
	struct catalog_checkpoint checkpoint = {.size = line->size, .root = line->root};
	struct catalog_buffer note = {0};
	bool has_line = change->verb >= CATALOG_CHANGE_ROTATE &&
			change->verb <= CATALOG_CHANGE_EXPEL && line->size > 0;

	if (has_line) {
		catalog_checkpoint_origin(catalog_charter_federation(charter), "nbs",
					  checkpoint.origin);
		require(catalog_checkpoint_sign(&checkpoint, secret, &note) == 0);
		line->note = catalog_buffer_span(&note);
	}
	require(catalog_change_encode(change, changes) == 0);
	catalog_buffer_close(&note);
}

/* Who is to be admitted asks for it, with the founder's key; a request that was changed is none. */
static void try_join(const struct catalog_charter *charter, const struct catalog_secret *secret,
		     const struct catalog_member *member)
{
	const struct catalog_hash *federation = catalog_charter_federation(charter);
	struct catalog_buffer request = {0};
	struct catalog_member read;

	if (catalog_join_write(federation, member, secret, &request) != 0)
		return;
	require(catalog_join_read(catalog_buffer_span(&request), federation, &read) == 0);
	require(strcmp(read.name, member->name) == 0 && strcmp(read.title, member->title) == 0);
	require(read.address_count == member->address_count);
	request.bytes[request.len / 2] ^= 1;
	require(catalog_join_read(catalog_buffer_span(&request), federation, &read) != 0);
	catalog_buffer_close(&request);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const uint8_t seed[32] = {9};
	struct catalog_member founder = {
		.name = "nbs", .title = "Statistics", .country = "KE", .sector = "statistics"};
	struct catalog_span all = {data, size}, rest = all;
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	struct catalog_change *change = malloc(sizeof *change);
	struct catalog_charter *charter, *amended;
	struct catalog_buffer lines = {0};
	struct catalog_secret secret;
	struct catalog_member member;
	size_t count = 0, len;

	require(amendment != NULL && change != NULL);
	(void)crypto_sign_seed_keypair(founder.key.bytes, secret.bytes, seed); /* always 0 */
	/* The corpus is signed for this federation. */
	charter = founder_edition(1, "Test", &founder, 1, &secret);
	require(charter != NULL);
	(void)catalog_amendment_decode(all, amendment); /* as it may be */
	(void)catalog_amendment_decode_body(all, amendment);
	(void)catalog_join_read(all, catalog_charter_federation(charter), &member);
	while (count < 64 && (len = try_change(rest, change)) > 0) {
		if (count == 0 && change->verb == CATALOG_CHANGE_ADMIT)
			try_join(charter, &secret, &change->as.admit);
		add_signed(charter, &secret, change, &lines);
		rest.bytes += len;
		rest.len -= len;
		count++;
	}
	all.len -= rest.len;
	amended = amend(charter, &secret, all, count);
	if (amended != NULL)
		check(amended);
	try_each(charter, &secret, catalog_buffer_span(&lines), change);
	catalog_buffer_close(&lines);
	catalog_charter_free(amended);
	catalog_charter_free(charter);
	free(amendment);
	free(change);
	return 0;
}
