/* Malformed and oversized chunks, submissions and proofs.  Their readers have no store, so these
 * tests check the error, and that nothing is returned. */
#include "tests/catalog/forging.h"

#include <errno.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/conflict.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/chunk/resume.h"
#include "catalog/ledger/chunk/submission.h"
#include "catalog/ledger/log/fork.h"
#include "catalog/ledger/proof/trie.h"
#include "tests/catalog/pair.h"

#define LOG 3

static uint8_t zeros[CATALOG_CHARTER_BYTES_MAX + 1];

static struct catalog_span zeros_of(size_t len)
{
	return (struct catalog_span){zeros, len};
}

/* --- chunks ----------------------------------------------------------------------------------- */

static int read_chunk(struct forged_frame frame, struct catalog_buffer *items)
{
	struct pair *pair = pair_new();
	struct catalog_chunk_reader reader = {catalog_store_codec(pair->stores[0]), SIZE_MAX, 0};
	struct catalog_buffer wire = forge_chunk(&frame, items);
	struct catalog_chunk *chunk = NULL;
	int r = catalog_chunk_read(catalog_buffer_span(&wire), &reader, &chunk);

	assert_int_equal(chunk != NULL, r == 0);
	catalog_chunk_free(chunk);
	catalog_buffer_close(&wire);
	pair_free(pair);
	return r;
}

static int read_entries(uint32_t count, size_t len)
{
	struct catalog_buffer items = {0};

	OK(catalog_pack_array(&items, count));
	for (uint32_t i = 0; i < count; i++)
		OK(catalog_pack_bin(&items, zeros, len));
	return read_chunk((struct forged_frame){.size = count, .level = 9}, &items);
}

static void test_a_chunk_has_limits(void **)
{
	struct catalog_buffer items = {0};
	struct catalog_chunk *chunk = NULL;

	OK(read_entries(CATALOG_CHUNK_LEAVES_MAX, 1));
	assert_int_equal(read_entries(CATALOG_CHUNK_LEAVES_MAX + 1, 1), -E2BIG);
	OK(read_entries(1, (size_t)CATALOG_ENTRY_BYTES_MAX));
	assert_int_equal(read_entries(1, CATALOG_ENTRY_BYTES_MAX + 1), -E2BIG);

	OK(catalog_buffer_append(&items, zeros, CATALOG_CHUNK_WIRE_MAX - 100));
	assert_int_equal(
		read_chunk((struct forged_frame){.size = 1, .packing = FORGED_KEPT}, &items),
		-E2BIG);
	assert_int_equal(catalog_chunk_new(zeros_of(CATALOG_CHUNK_WIRE_MAX + 1), &chunk), -E2BIG);
	assert_null(chunk);
}

static void test_a_malformed_item_is_refused(void **)
{
	struct catalog_buffer items = {0};

	for (size_t len = 31; len <= 33; len++) {
		OK(catalog_pack_array(&items, 1));
		forge_hash(zeros, len, &items);
		assert_int_equal(read_chunk((struct forged_frame){.size = 1}, &items),
				 len == sizeof(struct catalog_hash) ? 0 : -EBADMSG);
	}
	OK(catalog_pack_text(&items, "not an array"));
	assert_int_equal(
		read_chunk((struct forged_frame){.size = 1, .packing = FORGED_KEPT}, &items),
		-EBADMSG);
}

/* Continue the first ten bytes of a chunk with len more. */
static int resume(size_t hash_len, size_t len)
{
	struct catalog_buffer begun = {0}, rest = {0};
	struct catalog_hash hash;
	int r;

	OK(catalog_buffer_append(&begun, zeros, 10));
	catalog_hash_of(begun.bytes, begun.len, &hash);
	OK(catalog_pack_array(&rest, 2));
	OK(catalog_pack_bin(&rest, hash.bytes, hash_len));
	OK(catalog_pack_bin(&rest, zeros, len));
	r = catalog_chunk_resume_join(&begun, catalog_buffer_span(&rest));
	assert_int_equal(begun.len, r == 0 ? 10 + len : 10);
	catalog_buffer_close(&begun);
	catalog_buffer_close(&rest);
	return r;
}

static void test_a_bad_continuation_leaves_the_beginning(void **)
{
	OK(resume(32, CATALOG_CHUNK_WIRE_MAX - 10));
	assert_int_equal(resume(32, CATALOG_CHUNK_WIRE_MAX - 9), -E2BIG);
	assert_int_equal(resume(31, 1), -EBADMSG);
}

/* --- submissions ------------------------------------------------------------------------------ */

struct bundle {
	struct catalog_bundle_writer *writer;
	struct catalog_buffer bytes;
};

static void add_head(struct bundle *bundle)
{
	OK(catalog_bundle_write_head(bundle->writer, LOG, zeros_of(10), &bundle->bytes));
}

static struct bundle begin(bool has_head)
{
	struct bundle bundle = {0};

	OK(catalog_bundle_writer_new(&(struct catalog_hash){{1}}, &bundle.bytes, &bundle.writer));
	if (has_head)
		add_head(&bundle);
	return bundle;
}

/* p is a small listing, P one of 200 KiB, s a state entry, and h a hash. */
static void add_item(char letter, struct catalog_buffer *items)
{
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_PUT, .id = "rice"};
	struct catalog_buffer body = {0}, bytes = {0};

	if (letter == 'h') {
		forge_hash(zeros, sizeof(struct catalog_hash), items);
		return;
	}
	if (letter == 's')
		entry = (struct catalog_entry){.kind = CATALOG_ENTRY_STATE};
	OK(catalog_pack_bin(&body, zeros, letter == 'P' ? 200 * 1024 : 1));
	entry.body = catalog_buffer_span(&body);
	entry.prev = CATALOG_ENTRY_PREV_NONE;
	OK(catalog_entry_encode(&entry, &bytes));
	OK(catalog_pack_bin(items, bytes.bytes, bytes.len));
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
}

static void add_chunk(struct bundle *bundle, struct forged_frame frame, const char *letters,
		      size_t count)
{
	struct catalog_buffer items = {0}, wire;

	OK(catalog_pack_array(&items, (uint32_t)count));
	for (size_t i = 0; i < count; i++)
		add_item(letters[i], &items);
	wire = forge_chunk(&frame, &items);
	OK(catalog_bundle_write_chunk(bundle->writer, catalog_buffer_span(&wire), &bundle->bytes));
	catalog_buffer_close(&wire);
}

/* A bundle with a whole log, in chunks of 2 ** level items. */
static struct bundle bundle_of(const char *letters, unsigned level)
{
	struct forged_frame frame = {.log = LOG, .size = strlen(letters), .level = level};
	struct bundle bundle = begin(true);

	for (size_t count; frame.from < frame.size; frame.from += count) {
		count = strnlen(letters + frame.from, (size_t)1 << level);
		add_chunk(&bundle, frame, letters + frame.from, count);
	}
	return bundle;
}

/* So many times a letter, and a state entry. */
static const char *batch_of(size_t count, char letter)
{
	static char letters[CATALOG_SUBMISSION_ENTRIES_MAX + 3];

	memset(letters, letter, count);
	memcpy(letters + count, "s", 2);
	return letters;
}

enum form { BATCH, RANGE, BATCH_AND_A_BYTE };

/* End, read and free the bundle. */
static void expect(struct bundle bundle, enum form form, int code, const char *words)
{
	struct catalog_submission *submission = NULL;
	const char *why = NULL;
	int r;

	OK(catalog_bundle_write_end(bundle.writer, &bundle.bytes));
	if (form == BATCH_AND_A_BYTE)
		OK(catalog_buffer_append(&bundle.bytes, zeros, 1));
	r = (form == RANGE ? catalog_submission_new_range : catalog_submission_new)(
		catalog_buffer_span(&bundle.bytes), &submission, &why);
	if (r != code || (r != 0 && strstr(why, words) == NULL))
		fail_msg("expected %d (%s), but got %d (%s)", code, words, r, r != 0 ? why : "");
	assert_int_equal(submission != NULL, r == 0);
	catalog_submission_free(submission);
	catalog_bundle_writer_free(bundle.writer);
	catalog_buffer_close(&bundle.bytes);
}

static void test_a_submission_is_one_whole_batch(void **)
{
	struct bundle bundle = begin(true);

	add_chunk(&bundle, (struct forged_frame){.log = LOG, .size = 3, .level = 1}, "ps", 2);
	expect(bundle, BATCH, -EBADMSG, "does not end with the state entry");
	expect(bundle_of("pp", 1), BATCH, -EBADMSG, "does not end with the state entry");
	expect(begin(true), RANGE, -EBADMSG, "does not end with the state entry");
	expect(bundle_of("pps", 1), BATCH, 0, "");
	expect(bundle_of("phs", 1), BATCH, -EBADMSG, "a hash in place of an entry");
	expect(bundle_of("psps", 1), BATCH, -EBADMSG, "more than one batch");
	expect(bundle_of("phspsp", 1), RANGE, 0, "");
	expect(bundle_of("ps", 1), BATCH_AND_A_BYTE, -EBADMSG, "data after the end");
	expect(begin(false), BATCH, -EBADMSG, "does not start with a checkpoint");

	bundle = bundle_of("ps", 1);
	add_head(&bundle);
	expect(bundle, BATCH, -EBADMSG, "more than one log");

	bundle = begin(true);
	OK(catalog_bundle_write_chunk(bundle.writer, zeros_of(10), &bundle.bytes));
	expect(bundle, BATCH, -EBADMSG, "a chunk is malformed");
}

static void test_the_chunks_of_a_submission_are_consecutive(void **)
{
	static const struct forged_frame wrong[] = {
		{.log = LOG + 1, .size = 3, .from = 1},
		{.log = LOG, .size = 4, .from = 1},
		{.log = LOG, .size = 3, .from = 0},
		{.log = LOG, .size = 3, .from = 2},
	};

	for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
		struct bundle bundle = begin(true);

		add_chunk(&bundle, (struct forged_frame){.log = LOG, .size = 3}, "p", 1);
		add_chunk(&bundle, wrong[i], "p", 1);
		expect(bundle, RANGE, -EBADMSG, "not consecutive");
	}
}

static void test_a_submission_has_limits(void **)
{
	expect(bundle_of(batch_of(1000, 'p'), 8), BATCH, 0, "");
	expect(bundle_of(batch_of(1001, 'p'), 8), BATCH, -E2BIG, "1,000 entries");
	expect(bundle_of(batch_of(63, 'p'), 0), BATCH, 0, "");
	expect(bundle_of(batch_of(64, 'p'), 0), BATCH, -E2BIG, "64 chunks");
	expect(bundle_of(batch_of(20, 'P'), 0), BATCH, 0, "");
	expect(bundle_of(batch_of(21, 'P'), 0), BATCH, -E2BIG, "4 MiB");
	expect(bundle_of(batch_of(40, 'P'), 0), RANGE, 0, "");
	expect(bundle_of(batch_of(41, 'P'), 0), RANGE, -E2BIG, "8 MiB");
}

static void test_a_damaged_bundle_stays_refused(void **)
{
	struct bundle bundle = begin(true);
	struct catalog_span bytes = catalog_buffer_span(&bundle.bytes);
	uint8_t *digit = bundle.bytes.bytes + strlen("fedcat-bundle v1 ");
	struct catalog_bundle_reader *reader;
	struct catalog_bundle_record record;
	size_t used = 0;

	OK(catalog_bundle_reader_new(&reader));
	*digit = 'A';
	assert_int_equal(catalog_bundle_read(reader, bytes, &used, &record), -EBADMSG);
	*digit = 'a';
	assert_int_equal(catalog_bundle_read(reader, bytes, &used, &record), -EBADMSG);
	assert_int_equal(used, 0);
	catalog_bundle_reader_free(reader);

	OK(catalog_bundle_reader_new(&reader));
	OK(catalog_bundle_read(reader, bytes, &used, &record));
	catalog_bundle_reader_free(reader);
	catalog_bundle_writer_free(bundle.writer);
	catalog_buffer_close(&bundle.bytes);
}

/* --- proofs ----------------------------------------------------------------------------------- */

static void test_an_oversized_document_is_not_parsed(void **)
{
	static struct catalog_amendment amendment;
	static struct catalog_conflict conflict;
	static struct catalog_checkpoint checkpoint;
	static struct catalog_member member;
	static struct catalog_fork fork;
	struct catalog_charter *charter = NULL;

	assert_int_equal(catalog_charter_new(zeros_of(CATALOG_CHARTER_BYTES_MAX + 1), &charter),
			 -E2BIG);
	assert_null(charter);
	for (size_t over = 0; over <= 1; over++) {
		struct catalog_span large = zeros_of((size_t)CATALOG_AMENDMENT_BYTES_MAX + over);
		const int results[] = {
			catalog_amendment_decode(large, &amendment),
			catalog_amendment_decode_body(large, &amendment),
			catalog_conflict_decode(zeros_of(CATALOG_CONFLICT_BYTES_MAX + over),
						&conflict),
			catalog_join_read(zeros_of(CATALOG_JOIN_BYTES_MAX + over),
					  &(struct catalog_hash){{0}}, &member),
			catalog_checkpoint_verify(zeros_of(CATALOG_CHECKPOINT_BYTES_MAX + over),
						  "origin", &member.key, &checkpoint),
			catalog_fork_verify(NULL, zeros_of(CATALOG_FORK_BYTES_MAX + over), &fork),
		};

		for (size_t i = 0; i < sizeof results / sizeof *results; i++)
			assert_int_equal(results[i], over > 0 ? -E2BIG : -EBADMSG);
	}
}

static void test_a_proof_of_an_impossible_shape_is_refused(void **)
{
	static const struct catalog_trie_step steps[CATALOG_TRIE_PROOF_MAX + 1];
	const struct catalog_hash hash = {{1}};
	struct catalog_hash empty;

	OK(catalog_merkle_verify_range(&hash, 0, 0, 1, NULL, 0, &hash));
	assert_int_equal(catalog_merkle_verify_range(&hash, 0, 0, 0, NULL, 0, &hash),
			 -EKEYREJECTED);
	assert_int_equal(catalog_merkle_verify_range(&hash, 64, 0, 1, NULL, 0, &hash),
			 -EKEYREJECTED);
	OK(catalog_merkle_verify_consistency(5, 5, &hash, &hash, NULL, 0));
	assert_int_equal(catalog_merkle_verify_consistency(5, 5, &hash, &hash, &hash, 1),
			 -EKEYREJECTED);

	catalog_trie_hash_empty(&empty);
	OK(catalog_trie_verify_absent(&hash, NULL, steps, 0, &empty));
	assert_int_equal(catalog_trie_verify_absent(&hash, NULL, steps, 1, &empty), -EKEYREJECTED);
	assert_int_equal(catalog_trie_verify(&(struct catalog_trie_leaf){0}, steps,
					     CATALOG_TRIE_PROOF_MAX + 1, &hash),
			 -EKEYREJECTED);
}

static void test_armour_with_a_foreign_character_is_refused(void **)
{
	struct catalog_buffer text = {0}, bytes = {0};

	OK(catalog_armour_write("TEST", zeros_of(6), &text));
	*(uint8_t *)memmem(text.bytes, text.len, "AAAA\n", 5) = '!';
	assert_int_equal(catalog_armour_read("TEST", catalog_buffer_span(&text), &bytes), -EBADMSG);
	assert_int_equal(bytes.len, 0);
	catalog_buffer_close(&text);
	catalog_buffer_close(&bytes);
}

TEST_MAIN("catalog/ledger/malformed", cmocka_unit_test(test_a_chunk_has_limits),
	  cmocka_unit_test(test_a_malformed_item_is_refused),
	  cmocka_unit_test(test_a_bad_continuation_leaves_the_beginning),
	  cmocka_unit_test(test_a_submission_is_one_whole_batch),
	  cmocka_unit_test(test_the_chunks_of_a_submission_are_consecutive),
	  cmocka_unit_test(test_a_submission_has_limits),
	  cmocka_unit_test(test_a_damaged_bundle_stays_refused),
	  cmocka_unit_test(test_an_oversized_document_is_not_parsed),
	  cmocka_unit_test(test_a_proof_of_an_impossible_shape_is_refused),
	  cmocka_unit_test(test_armour_with_a_foreign_character_is_refused))
