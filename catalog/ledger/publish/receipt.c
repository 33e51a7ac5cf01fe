/* catalog/ledger/publish/receipt.c - reading, then judging.
 *
 * What is signed is the checkpoint alone.  Its root proves the entry and the state entry, which is
 * the last leaf; the state entry tells the view's root; and that proves which entry of the listing
 * is the newest.  Nothing else in the file is believed, and so that there is nothing else, extra is
 * encoded again and must be the same bytes. */
#include "catalog/ledger/publish/receipt.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/pack.h"
#include "catalog/base/span.h"
#include "catalog/base/unpack.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/proof/note.h"

#define HEADER       "c2sp.org/tlog-proof@v1"
#define EXTRA        "extra "
#define INDEX        "index "
#define VERSION_BYTE 1
#define FIELDS       8
#define CHECK_BYTES  8
#define HASH_BYTES   sizeof(struct catalog_hash)

#define NEWER_CHARTER                                                                              \
	"if the charter is older than the receipt, download the current charter from /charter on " \
	"any member's node"

/* Bounds of the parts, each as it is written. */
#define EXTRA_BYTES_MAX                                                                            \
	(16 + CHECK_BYTES + CATALOG_ID_BYTES_MAX + CATALOG_ENTRY_BYTES_MAX +                       \
	 CATALOG_RECEIPT_STATE_BYTES_MAX + (HASH_BYTES + 2) * CATALOG_MERKLE_PROOF_MAX + 64 +      \
	 (HASH_BYTES + 6) * CATALOG_TRIE_PROOF_MAX)
_Static_assert(EXTRA_BYTES_MAX / 3 * 4 + 45 * CATALOG_MERKLE_PROOF_MAX +
			       CATALOG_CHECKPOINT_BYTES_MAX + 200 <=
		       CATALOG_RECEIPT_BYTES_MAX,
	       "the largest entry has a receipt");

__attribute__((format(printf, 3, 4))) static int fail(char why[CATALOG_RECEIPT_WHY_BYTES], int code,
						      const char *format, ...)
{
	va_list args;

	va_start(args, format);
	(void)vsnprintf(why, CATALOG_RECEIPT_WHY_BYTES, format, args); /* cut if too long */
	va_end(args);
	return code;
}

/* --- writing --------------------------------------------------------------------------------- */

static int pack_path(struct catalog_buffer *out, const struct catalog_receipt *receipt)
{
	int r = catalog_pack_array(out, (uint32_t)receipt->step_count);

	for (size_t i = 0; i < receipt->step_count && r == 0; i++) {
		const struct catalog_trie_step *step = &receipt->steps[i];

		if ((r = catalog_pack_array(out, 2)) == 0 &&
		    (r = catalog_pack_number(out, step->bit)) == 0)
			r = catalog_pack_bin(out, step->sibling.bytes, HASH_BYTES);
	}
	return r;
}

static int pack_leaf(struct catalog_buffer *out, const struct catalog_receipt *receipt)
{
	int r;

	if (!receipt->has_leaf)
		return catalog_pack_nil(out);
	if ((r = catalog_pack_array(out, 2)) == 0 &&
	    (r = catalog_pack_bin(out, receipt->leaf.key.bytes, HASH_BYTES)) == 0)
		r = catalog_pack_number(out, receipt->leaf.index);
	return r;
}

/* Over what extra holds before it and over the note: nothing that is signed covers the id of an
 * absent listing, or the lines of those whose keys we do not know. */
static void check_of(struct catalog_span extra, struct catalog_span note,
		     uint8_t ret_check[CHECK_BYTES])
{
	crypto_hash_sha256_state state;
	struct catalog_hash hash;

	(void)crypto_hash_sha256_init(&state); /* these four always return 0 */
	(void)crypto_hash_sha256_update(&state, extra.bytes, extra.len);
	(void)crypto_hash_sha256_update(&state, note.bytes, note.len);
	(void)crypto_hash_sha256_final(&state, hash.bytes);
	memcpy(ret_check, hash.bytes, CHECK_BYTES);
}

/* Into an empty buffer. */
static int pack_extra(const struct catalog_receipt *receipt, struct catalog_buffer *buffer)
{
	size_t id_len = strlen(receipt->id);
	uint8_t check[CHECK_BYTES];
	int r;

	assert(buffer->len == 0);
	if ((r = catalog_pack_array(buffer, FIELDS)) != 0 ||
	    (r = catalog_pack_int(buffer, VERSION_BYTE)) != 0 ||
	    (r = catalog_pack_text_n(buffer, receipt->id, id_len)) != 0 ||
	    (r = receipt->entry.bytes == NULL ? catalog_pack_nil(buffer)
					      : catalog_pack_bin(buffer, receipt->entry.bytes,
								 receipt->entry.len)) != 0 ||
	    (r = catalog_pack_bin(buffer, receipt->state.bytes, receipt->state.len)) != 0 ||
	    (r = catalog_pack_array(buffer, (uint32_t)receipt->state_proof_count)) != 0)
		return r;
	for (size_t i = 0; i < receipt->state_proof_count; i++)
		if ((r = catalog_pack_bin(buffer, receipt->state_proof[i].bytes, HASH_BYTES)) != 0)
			return r;
	if ((r = pack_leaf(buffer, receipt)) != 0 || (r = pack_path(buffer, receipt)) != 0)
		return r;
	check_of(catalog_buffer_span(buffer), receipt->note, check);
	return catalog_pack_bin(buffer, check, CHECK_BYTES);
}

int catalog_receipt_encode(const struct catalog_receipt *receipt, struct catalog_buffer *buffer)
{
	struct catalog_buffer extra = {0};
	size_t before = buffer->len;
	int r;

	assert(receipt->proof_count <= CATALOG_MERKLE_PROOF_MAX);
	assert(receipt->state_proof_count <= CATALOG_MERKLE_PROOF_MAX);
	assert(receipt->step_count <= CATALOG_TRIE_PROOF_MAX);
	if ((r = pack_extra(receipt, &extra)) != 0 ||
	    (r = catalog_buffer_print(buffer, HEADER "\n" EXTRA)) != 0 ||
	    (r = catalog_note_append_base64(buffer, catalog_buffer_span(&extra))) != 0 ||
	    (r = catalog_buffer_print(buffer, "\n" INDEX "%llu\n",
				      (unsigned long long)receipt->index)) != 0)
		goto out;
	for (size_t i = 0; i < receipt->proof_count; i++)
		if ((r = catalog_note_append_base64(
			     buffer, (struct catalog_span){receipt->proof[i].bytes, HASH_BYTES})) !=
			    0 ||
		    (r = catalog_buffer_append(buffer, "\n", 1)) != 0)
			goto out;
	if ((r = catalog_buffer_append(buffer, "\n", 1)) == 0)
		r = catalog_buffer_append(buffer, receipt->note.bytes, receipt->note.len);
	if (r == 0 && buffer->len - before > CATALOG_RECEIPT_BYTES_MAX)
		r = -E2BIG;
out:
	if (r != 0)
		buffer->len = before;
	catalog_buffer_close(&extra);
	return r;
}

/* --- reading --------------------------------------------------------------------------------- */

static struct catalog_span take_bin(struct catalog_unpack *in, size_t len_max)
{
	struct catalog_span bytes = catalog_unpack_bin(in);

	catalog_unpack_require(in, bytes.len > 0 && bytes.len <= len_max);
	return bytes;
}

static int decode_extra(struct catalog_receipt *receipt)
{
	struct catalog_unpack in = catalog_unpack_of(catalog_buffer_span(&receipt->extra));

	catalog_unpack_tuple(&in, FIELDS);
	catalog_unpack_require(&in, catalog_unpack_unsigned(&in, VERSION_BYTE) == VERSION_BYTE);
	catalog_unpack_text(&in, receipt->id, CATALOG_ID_BYTES_MAX + 1);
	if (!catalog_unpack_nil(&in))
		receipt->entry = take_bin(&in, CATALOG_ENTRY_BYTES_MAX);
	receipt->state = take_bin(&in, CATALOG_RECEIPT_STATE_BYTES_MAX);
	receipt->state_proof_count = catalog_unpack_array(&in, CATALOG_MERKLE_PROOF_MAX);
	for (size_t i = 0; i < receipt->state_proof_count; i++)
		catalog_unpack_bytes(&in, receipt->state_proof[i].bytes, HASH_BYTES);
	receipt->has_leaf = !catalog_unpack_nil(&in);
	if (receipt->has_leaf) {
		catalog_unpack_tuple(&in, 2);
		catalog_unpack_bytes(&in, receipt->leaf.key.bytes, HASH_BYTES);
		receipt->leaf.index = catalog_unpack_unsigned(&in, UINT64_MAX);
	}
	receipt->step_count = catalog_unpack_array(&in, CATALOG_TRIE_PROOF_MAX);
	for (size_t i = 0; i < receipt->step_count; i++) {
		catalog_unpack_tuple(&in, 2);
		receipt->steps[i].bit = (uint16_t)catalog_unpack_unsigned(&in, UINT8_MAX);
		catalog_unpack_bytes(&in, receipt->steps[i].sibling.bytes, HASH_BYTES);
	}
	(void)catalog_unpack_any(&in); /* the check field, which is compared later */
	return catalog_unpack_done(&in) ? 0 : -EBADMSG;
}

/* Take receipt->extra apart, and see that it has no other form, by writing it again.  The check at
 * its end is looked at when the note is known. */
static int read_extra(struct catalog_receipt *receipt)
{
	struct catalog_buffer again = {0};
	int r = decode_extra(receipt);

	if (r == 0)
		r = pack_extra(receipt, &again);
	if (r == 0 && (again.len != receipt->extra.len ||
		       memcmp(again.bytes, receipt->extra.bytes, again.len - CHECK_BYTES) != 0))
		r = -EBADMSG;
	catalog_buffer_close(&again);
	return r;
}

/* The rest of a line that begins with a word. */
static int after(struct catalog_span line, const char *word, struct catalog_span *ret_rest)
{
	size_t len = strlen(word);

	if (line.len <= len || memcmp(line.bytes, word, len) != 0)
		return -EBADMSG;
	*ret_rest = (struct catalog_span){line.bytes + len, line.len - len};
	return 0;
}

static int read_proof(struct catalog_span *rest, struct catalog_receipt *receipt, char *why)
{
	struct catalog_span line = {0};
	size_t len = 0;

	for (;;) {
		if (catalog_note_line(rest, &line) != 0)
			return fail(why, -EBADMSG, "the receipt is truncated");
		if (line.len == 0)
			return 0;
		if (receipt->proof_count == CATALOG_MERKLE_PROOF_MAX ||
		    catalog_note_base64(line, receipt->proof[receipt->proof_count].bytes,
					HASH_BYTES, &len) != 0 ||
		    len != HASH_BYTES)
			return fail(why, -EBADMSG,
				    "a line of the inclusion proof is not a base64-encoded hash");
		receipt->proof_count++;
	}
}

static void judge_check(struct catalog_receipt *receipt)
{
	size_t end = receipt->extra.len - CHECK_BYTES; /* it has its form */
	struct catalog_span before = {receipt->extra.bytes, end - 2};
	uint8_t check[CHECK_BYTES];

	check_of(before, receipt->note, check);
	receipt->is_damaged = memcmp(check, receipt->extra.bytes + end, CHECK_BYTES) != 0;
}

static int read_lines(struct catalog_receipt *receipt, struct catalog_span rest, char *why)
{
	struct catalog_span line = {0}, value = {0};
	int r;

	if (rest.len > strlen(HEADER) && memcmp(rest.bytes, HEADER "\r", strlen(HEADER) + 1) == 0)
		return fail(why, -EBADMSG,
			    "the receipt has Windows line ends (CRLF); convert them to LF, or ask "
			    "for the original file");
	if (catalog_note_line(&rest, &line) != 0 || !catalog_span_is(line, HEADER))
		return fail(why, -EBADMSG, "not a receipt: the first line must be " HEADER);
	if (catalog_note_line(&rest, &line) != 0 || after(line, EXTRA, &value) != 0)
		return fail(why, -EBADMSG,
			    "the receipt has no \"extra\" line, which identifies the entry");
	r = catalog_buffer_reserve(&receipt->extra, value.len);
	if (r != 0)
		return fail(why, r, "out of memory");
	r = catalog_note_base64(value, receipt->extra.bytes, value.len, &receipt->extra.len);
	if (r == 0)
		r = read_extra(receipt);
	if (r != 0)
		return fail(why, r,
			    "the \"extra\" line of the receipt is damaged or requires a newer "
			    "version of fedcat");
	if (catalog_note_line(&rest, &line) != 0 || after(line, INDEX, &value) != 0 ||
	    catalog_note_decimal(value, &receipt->index) != 0)
		return fail(why, -EBADMSG, "the receipt has no valid \"index\" line");
	r = read_proof(&rest, receipt, why);
	if (r != 0)
		return r;
	if (rest.len == 0)
		return fail(why, -EBADMSG, "the receipt is truncated: the checkpoint is missing");
	receipt->note = rest;
	judge_check(receipt);
	return 0;
}

int catalog_receipt_init(struct catalog_receipt *receipt, struct catalog_span bytes,
			 char ret_why[CATALOG_RECEIPT_WHY_BYTES])
{
	int r;

	*receipt = (struct catalog_receipt){0};
	if (bytes.len > CATALOG_RECEIPT_BYTES_MAX)
		return fail(ret_why, -E2BIG, "the receipt is too large (limit %u bytes, got %zu)",
			    CATALOG_RECEIPT_BYTES_MAX, bytes.len);
	r = read_lines(receipt, bytes, ret_why);
	if (r != 0)
		catalog_receipt_close(receipt);
	return r;
}

void catalog_receipt_close(struct catalog_receipt *receipt)
{
	catalog_buffer_close(&receipt->extra);
	*receipt = (struct catalog_receipt){0};
}

/* --- judging --------------------------------------------------------------------------------- */

/* The first line of the note, if it could be a member's, and the name in it.  It is shown before
 * anything is proven, so it is plain. */
static int read_origin(struct catalog_span note, char ret_origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1],
		       char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	static const char shape[] = "fedcat/0123456789abcdef/";
	struct catalog_span line = {0};
	const char *member;

	if (catalog_note_line(&note, &line) != 0 || line.len < sizeof shape ||
	    line.len > CATALOG_CHECKPOINT_ORIGIN_MAX)
		return -EBADMSG;
	for (size_t i = 0; i < line.len; i++)
		if (strchr("abcdefghijklmnopqrstuvwxyz0123456789-/", line.bytes[i]) == NULL ||
		    line.bytes[i] == '\0')
			return -EBADMSG;
	memcpy(ret_origin, line.bytes, line.len);
	ret_origin[line.len] = '\0';
	member = ret_origin + sizeof shape - 1;
	if (memcmp(ret_origin, shape, strlen("fedcat/")) != 0 || member[-1] != '/' ||
	    strlen(member) > CATALOG_MEMBER_NAME_BYTES_MAX)
		return -EBADMSG;
	memcpy(ret_member, member, strlen(member) + 1);
	return 0;
}

static bool is_origin_of(const char *origin, const struct catalog_hash *federation,
			 const char *member)
{
	char expected[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];

	catalog_checkpoint_origin(federation, member, expected);
	return strcmp(origin, expected) == 0;
}

/* Find whose key must have signed. */
static int judge_signer(const struct catalog_receipt *receipt,
			const struct catalog_receipt_trust *trust,
			struct catalog_receipt_outcome *outcome,
			char ret_origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1], char *why)
{
	const struct catalog_member *member;

	if (read_origin(receipt->note, ret_origin, outcome->member) != 0)
		return fail(why, -EBADMSG, "the checkpoint origin is not a member's log");
	if (trust->charter == NULL) {
		if ((trust->federation != NULL &&
		     !is_origin_of(ret_origin, trust->federation, outcome->member)) ||
		    (trust->member != NULL && strcmp(trust->member, outcome->member) != 0))
			return fail(why, -EKEYREJECTED,
				    "the checkpoint origin %s does not match the expected origin",
				    ret_origin);
		outcome->key = *trust->key;
		return 0;
	}
	member = catalog_charter_member_named(trust->charter, outcome->member);
	if (!is_origin_of(ret_origin, catalog_charter_federation(trust->charter), outcome->member))
		return fail(
			why, -EKEYREJECTED,
			"the checkpoint origin %s and the charter belong to different federations",
			ret_origin);
	if (member == NULL)
		return fail(why, -EKEYREJECTED,
			    "the checkpoint origin names the member %s, which is not in the "
			    "charter; " NEWER_CHARTER,
			    outcome->member);
	outcome->key = member->key;
	return 0;
}

static int judge_checkpoint(const struct catalog_receipt *receipt,
			    const struct catalog_charter *charter, const char *origin,
			    struct catalog_receipt_outcome *outcome, char *why)
{
	const struct catalog_member *member =
		charter == NULL ? NULL : catalog_charter_member_named(charter, outcome->member);
	int r = member == NULL ? catalog_checkpoint_verify(receipt->note, origin, &outcome->key,
							   &outcome->checkpoint)
			       : catalog_charter_verify(charter, member->index, receipt->note,
							&outcome->checkpoint);

	if (r == 0 && member != NULL)
		outcome->key =
			*catalog_charter_key(charter, member->index, outcome->checkpoint.size);
	if (r == -EROFS)
		return fail(why, -EKEYREJECTED,
			    "the checkpoint is revoked: it is after the cut-off set when %s was "
			    "suspended or expelled",
			    outcome->member);
	if (r == -EKEYREJECTED && member != NULL)
		return fail(why, r,
			    "the checkpoint has no signature of %s that is valid under this "
			    "charter; " NEWER_CHARTER,
			    outcome->member);
	if (r == -EKEYREJECTED)
		return fail(why, r, "the signature of %s on the checkpoint is not valid",
			    outcome->member);
	if (r != 0)
		return fail(why, -EBADMSG,
			    "the checkpoint is damaged (not a valid signed note); get a new "
			    "receipt from any node that has the log of %s",
			    outcome->member);
	if (outcome->checkpoint.size == 0)
		return fail(why, -EPROTO, "the checkpoint describes an empty log");
	return 0;
}

/* The state entry is the last leaf, and tells the view's root. */
static int judge_state(const struct catalog_receipt *receipt,
		       struct catalog_receipt_outcome *outcome, struct catalog_hash *ret_view_root,
		       char *why)
{
	bool absent = receipt->entry.bytes == NULL;
	const struct catalog_checkpoint *checkpoint = &outcome->checkpoint;
	struct catalog_entry entry;
	struct catalog_state state;
	struct catalog_hash leaf;

	if (absent && receipt->index != checkpoint->size - 1)
		return fail(why, -EKEYREJECTED,
			    "the index in the receipt is not the last entry of the checkpoint");
	if (absent && receipt->state_proof_count != 0)
		return fail(why, -EBADMSG, "the receipt has a duplicate proof of the state entry");
	catalog_merkle_leaf(receipt->state, &leaf);
	if (catalog_merkle_verify_inclusion(&leaf, checkpoint->size - 1, checkpoint->size,
					    absent ? receipt->proof : receipt->state_proof,
					    absent ? receipt->proof_count
						   : receipt->state_proof_count,
					    &checkpoint->root) != 0)
		return fail(why, -EKEYREJECTED,
			    "the inclusion proof of the state entry does not match the checkpoint "
			    "root");
	if (catalog_entry_decode(receipt->state, &entry) != 0 ||
	    entry.kind != CATALOG_ENTRY_STATE ||
	    catalog_entry_decode_state(entry.body, &state) != 0)
		return fail(why, -EPROTO, "the last entry of the checkpoint is not a state entry");
	outcome->state_time_s = entry.time_s;
	outcome->live = state.live;
	outcome->withdrawn = state.withdrawn;
	*ret_view_root = state.view_root;
	return 0;
}

static int judge_entry(const struct catalog_receipt *receipt,
		       struct catalog_receipt_outcome *outcome, char *why)
{
	const struct catalog_checkpoint *checkpoint = &outcome->checkpoint;
	struct catalog_hash leaf;

	catalog_merkle_leaf(receipt->entry, &leaf);
	if (catalog_merkle_verify_inclusion(&leaf, receipt->index, checkpoint->size, receipt->proof,
					    receipt->proof_count, &checkpoint->root) != 0)
		return fail(why, -EKEYREJECTED,
			    "the inclusion proof of the entry does not match the checkpoint root");
	if (catalog_entry_decode(receipt->entry, &outcome->entry) != 0 ||
	    !catalog_entry_is_provable(outcome->entry.kind))
		return fail(why, -EPROTO, "the entry is not about a listing");
	if (strcmp(outcome->entry.id, receipt->id) != 0)
		return fail(why, -EKEYREJECTED,
			    "the id in the entry does not match the id in the receipt");
	outcome->index = receipt->index;
	outcome->time_s = outcome->entry.time_s;
	return 0;
}

static int judge_presence(const struct catalog_receipt *receipt,
			  const struct catalog_hash *view_root,
			  struct catalog_receipt_outcome *outcome, char *why)
{
	struct catalog_hash thing;
	int r = judge_entry(receipt, outcome, why);

	if (r != 0)
		return r;
	catalog_entry_thing(outcome->entry.kind, receipt->id, &thing);
	if (!receipt->has_leaf || !catalog_hash_equal(&receipt->leaf.key, &thing))
		return fail(why, -EKEYREJECTED, "the trie path belongs to another id");
	if (catalog_trie_verify(&receipt->leaf, receipt->steps, receipt->step_count, view_root) !=
	    0)
		return fail(why, -EKEYREJECTED,
			    "the trie path does not match the view root in the state entry");
	outcome->newest = receipt->leaf.index;
	if (outcome->newest < outcome->index || outcome->newest >= outcome->checkpoint.size)
		return fail(why, -EPROTO, "the view has an impossible index for the newest entry");
	if (!catalog_entry_is_listing(outcome->entry.kind))
		outcome->claim = CATALOG_RECEIPT_OTHER;
	else if (outcome->newest > outcome->index)
		outcome->claim = CATALOG_RECEIPT_SUPERSEDED;
	else if (outcome->entry.kind == CATALOG_ENTRY_WITHDRAW)
		outcome->claim = CATALOG_RECEIPT_WITHDRAWN;
	else
		outcome->claim = CATALOG_RECEIPT_CURRENT;
	return 0;
}

static int judge_absence(const struct catalog_receipt *receipt,
			 const struct catalog_hash *view_root,
			 struct catalog_receipt_outcome *outcome, char *why)
{
	struct catalog_hash thing;

	catalog_entry_thing(CATALOG_ENTRY_PUT, receipt->id, &thing);
	if (catalog_trie_verify_absent(&thing, receipt->has_leaf ? &receipt->leaf : NULL,
				       receipt->steps, receipt->step_count, view_root) != 0)
		return fail(why, -EKEYREJECTED,
			    "the trie path does not prove that the id is absent from the view in "
			    "the state entry");
	outcome->claim = CATALOG_RECEIPT_ABSENT;
	return 0;
}

int catalog_receipt_verify(const struct catalog_receipt *receipt,
			   const struct catalog_receipt_trust *trust,
			   struct catalog_receipt_outcome *ret_outcome,
			   char ret_why[CATALOG_RECEIPT_WHY_BYTES])
{
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_receipt_outcome outcome = {0};
	struct catalog_hash view_root;
	int r;

	assert(trust->charter != NULL || trust->key != NULL);
	if (catalog_id_check(receipt->id) != 0)
		return fail(ret_why, -EBADMSG, "the id in the receipt is not a valid listing id");
	memcpy(outcome.id, receipt->id, sizeof outcome.id);
	if ((r = judge_signer(receipt, trust, &outcome, origin, ret_why)) != 0 ||
	    (r = judge_checkpoint(receipt, trust->charter, origin, &outcome, ret_why)) != 0 ||
	    (r = judge_state(receipt, &outcome, &view_root, ret_why)) != 0)
		return r;
	if (receipt->entry.bytes == NULL)
		r = judge_absence(receipt, &view_root, &outcome, ret_why);
	else
		r = judge_presence(receipt, &view_root, &outcome, ret_why);
	if (r == 0 && receipt->is_damaged)
		r = fail(ret_why, -EBADMSG,
			 "the receipt is damaged: checksum mismatch in the \"extra\" line");
	if (r == 0)
		*ret_outcome = outcome;
	return r;
}
