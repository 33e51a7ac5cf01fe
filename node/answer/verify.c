#include "node/answer/verify.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/merkle.h"
#include "node/home/keyfile.h"
#include "node/memo.h"

static struct node_memo verified_notes = NODE_MEMO_OF(struct catalog_checkpoint, 1024);

void node_verify_number(uint64_t number, char ret_text[NODE_VERIFY_NUMBER_BYTES])
{
	char digits[24];
	size_t len, to = 0;

	len = (size_t)snprintf(digits, sizeof digits, "%" PRIu64, number); /* at most 20 */
	for (size_t i = 0; i < len; i++) {
		if (i > 0 && (len - i) % 3 == 0)
			ret_text[to++] = ',';
		ret_text[to++] = digits[i];
	}
	ret_text[to] = '\0';
}

/* Say how it ended; a sentence that is too long is cut. */
static int __attribute__((format(printf, 3, 4)))
say(struct node_verify *verify, bool verified, const char *format, ...)
{
	va_list args;

	verify->verified = verified;
	va_start(args, format);
	(void)vsnprintf(verify->sentence, sizeof verify->sentence, format, args);
	va_end(args);
	return 0;
}

/* As catalog_charter_verify(), but the same bytes are verified only once under the same charter. */
static int verify_note(const struct catalog_charter *charter, uint32_t log, struct catalog_span note,
		       struct catalog_checkpoint *ret_checkpoint)
{
	struct catalog_hash key;
	const struct catalog_span inputs[] = {{catalog_charter_head(charter)->bytes, sizeof key},
					      {(const uint8_t *)&log, sizeof log},
					      note};
	int r;

	catalog_hash_of_parts(inputs, sizeof inputs / sizeof *inputs, &key);
	if (node_memo_get(&verified_notes, &key, ret_checkpoint))
		return 0;
	r = catalog_charter_verify(charter, log, note, ret_checkpoint);
	if (r == 0)
		node_memo_put(&verified_notes, &key, ret_checkpoint);
	return r;
}

/* The checkpoint that covers the entry: read, and its signature checked.  Returns 1 when the rest
 * can be checked, 0 when the sentence says why not, or a negative errno. */
static int check_note(struct catalog_txn *txn, const struct catalog_charter *charter,
		      const struct catalog_member *member, uint64_t index,
		      struct catalog_buffer *note, struct node_verify *verify)
{
	char print[NODE_KEYFILE_FINGERPRINT_BYTES];
	char held[NODE_VERIFY_NUMBER_BYTES], target[NODE_VERIFY_NUMBER_BYTES];
	struct catalog_log_status status;
	size_t before = note->len;
	bool is_arriving;
	int r = catalog_log_status(txn, member->index, &status);

	if (r != 0)
		return r;
	node_verify_number(status.size, held);
	node_verify_number(status.target_size, target);
	is_arriving = status.health == CATALOG_LOG_GOOD && status.size < status.target_size;
	r = catalog_log_checkpoint_held(txn, member->index, note);
	verify->is_pending = is_arriving && r == -ENOENT;
	if (r == -ENOENT)
		return say(verify, false,
			   "not verified yet: received %s of %s entries of %s (%s), and no "
			   "complete checkpoint covers them",
			   held, target, member->title, member->name);
	if (r != 0)
		return r;
	r = verify_note(charter, member->index,
			(struct catalog_span){note->bytes + before, note->len - before},
			&verify->checkpoint);
	node_keyfile_fingerprint(
		catalog_charter_key(charter, member->index, verify->checkpoint.size), print);
	if (r == -ENOMEM)
		return r;
	if (r != 0)
		return say(
			verify, false,
			"NOT VERIFIED: the stored checkpoint of %s (%s) is not signed with key %s",
			member->title, member->name, print);
	verify->has_checkpoint = true;
	if (verify->checkpoint.size > status.size)
		return -EIO;
	if (index >= verify->checkpoint.size) {
		verify->is_pending = is_arriving;
		node_verify_number(verify->checkpoint.size, target);
		return say(verify, false,
			   "not verified yet: the latest complete checkpoint of %s (%s) covers %s "
			   "of the %s stored entries and does not include this entry",
			   member->title, member->name, target, held);
	}
	return 1;
}

int node_verify_entry(struct catalog_txn *txn, const struct catalog_charter *charter,
		      const struct catalog_member *member, uint64_t index,
		      struct catalog_span bytes, const char *id, struct catalog_buffer *ret_note,
		      struct node_verify *ret_verify)
{
	struct catalog_hash leaf, proof[CATALOG_MERKLE_PROOF_MAX];
	struct catalog_log_tree tree = {txn, member->index};
	char number[NODE_VERIFY_NUMBER_BYTES], of[NODE_VERIFY_NUMBER_BYTES];
	char print[NODE_KEYFILE_FINGERPRINT_BYTES];
	struct catalog_entry entry;
	size_t count;
	int r;

	*ret_verify = (struct node_verify){0};
	r = check_note(txn, charter, member, index, ret_note, ret_verify);
	if (r != 1)
		return r;
	node_verify_number(index + 1, number);
	node_verify_number(ret_verify->checkpoint.size, of);
	if (catalog_entry_decode(bytes, &entry) != 0 || strcmp(entry.id, id) != 0 ||
	    !catalog_entry_is_listing(entry.kind))
		return say(ret_verify, false,
			   "NOT VERIFIED: entry %s of %s (%s) does not refer to this listing; the "
			   "store is damaged",
			   number, member->title, member->name);
	catalog_merkle_leaf(bytes, &leaf);
	r = catalog_merkle_prove_inclusion(index, ret_verify->checkpoint.size,
					   catalog_log_tree_read, &tree, proof, &count);
	if (r == -ENOENT)
		r = -EIO; /* the tree goes as far as the entries */
	if (r != 0)
		return r;
	r = catalog_merkle_verify_inclusion(&leaf, index, ret_verify->checkpoint.size, proof, count,
					    &ret_verify->checkpoint.root);
	if (r != 0)
		return say(ret_verify, false,
			   "NOT VERIFIED: entry %s of %s differs from the entry signed by %s (%s); "
			   "its proof does not match the checkpoint's root hash",
			   number, of, member->title, member->name);
	node_keyfile_fingerprint(
		catalog_charter_key(charter, member->index, ret_verify->checkpoint.size), print);
	return say(
		ret_verify, true,
		"signed by %s (%s) with key %s; entry %s of %s; checkpoint verified by this node",
		member->title, member->name, print, number, of);
}
