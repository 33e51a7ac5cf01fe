/* The vectors of the transparency-dev project, good and bad: conformance/merkle in
 * $FEDCAT_SHARED.  A hash that has not 32 bytes cannot even be asked about, which counts as
 * refused. */
#include "tests/test.h"

#include <dirent.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <sodium.h>

#include "catalog/ledger/proof/merkle.h"
#include "catalog/base/value_get.h"
#include "tests/json_file.h"
#include "tests/shared_data.h"

#define PROOF_MAX 70

static bool hash_from(const struct catalog_value *value, struct catalog_hash *ret_hash)
{
	const char *text = catalog_value_text(value);
	size_t len = 0;

	return text != NULL &&
	       sodium_base642bin(ret_hash->bytes, sizeof ret_hash->bytes, text, strlen(text), NULL,
				 &len, NULL, sodium_base64_VARIANT_ORIGINAL) == 0 &&
	       len == sizeof ret_hash->bytes;
}

static bool proof_from(const struct catalog_value *list, struct catalog_hash proof[PROOF_MAX],
		       size_t *ret_count)
{
	*ret_count = catalog_value_count(list);
	assert_true(*ret_count <= PROOF_MAX);
	for (size_t i = 0; i < *ret_count; i++)
		if (!hash_from(catalog_value_at(list, i, NULL), &proof[i]))
			return false;
	return true;
}

/* Some vectors have 2^64 - 1 (it is "0 - 1"), which is read as a double; all the others are small.
 */
static uint64_t number(const struct catalog_value *vector, const char *key)
{
	double value = catalog_value_double(catalog_value_get(vector, key));

	return value >= 0x1p63 ? UINT64_MAX : (uint64_t)value;
}

static bool inclusion_holds(const struct catalog_value *vector)
{
	struct catalog_hash leaf, root, proof[PROOF_MAX];
	size_t count;

	return hash_from(catalog_value_get(vector, "leafHash"), &leaf) &&
	       hash_from(catalog_value_get(vector, "root"), &root) &&
	       proof_from(catalog_value_get(vector, "proof"), proof, &count) &&
	       catalog_merkle_verify_inclusion(&leaf, number(vector, "leafIdx"),
					       number(vector, "treeSize"), proof, count,
					       &root) == 0;
}

static bool consistency_holds(const struct catalog_value *vector)
{
	struct catalog_hash old_root, root, proof[PROOF_MAX];
	size_t count;

	return hash_from(catalog_value_get(vector, "root1"), &old_root) &&
	       hash_from(catalog_value_get(vector, "root2"), &root) &&
	       proof_from(catalog_value_get(vector, "proof"), proof, &count) &&
	       catalog_merkle_verify_consistency(number(vector, "size1"), number(vector, "size2"),
						 &old_root, &root, proof, count) == 0;
}

struct tally {
	unsigned good, bad;
};

static void try_file(const char *path, bool (*holds)(const struct catalog_value *),
		     struct tally *tally)
{
	struct catalog_value *vector = json_file_read(path);
	bool want_error;

	if (vector == NULL)
		fail_msg("%s is no JSON", path);
	want_error = catalog_value_get_bool(vector, "wantErr");
	if (holds(vector) == want_error)
		fail_msg("%s is %s", path, want_error ? "accepted" : "refused");
	tally->good += !want_error;
	tally->bad += want_error;
	catalog_value_free(vector);
}

/* Each *.json below dir, two levels deep. */
static void try_all(const char *dir, bool (*holds)(const struct catalog_value *),
		    struct tally *tally)
{
	DIR *open = opendir(dir);
	struct dirent *entry;

	if (open == NULL)
		fail_msg("cannot read %s", dir);
	while ((entry = readdir(open)) != NULL) {
		char path[4096];
		struct stat st;

		if (entry->d_name[0] == '.')
			continue;
		assert_true(snprintf(path, sizeof path, "%s/%s", dir, entry->d_name) <
			    (int)sizeof path);
		assert_int_equal(stat(path, &st), 0);
		if (S_ISDIR(st.st_mode))
			try_all(path, holds, tally);
		else if (strstr(entry->d_name, ".json") != NULL)
			try_file(path, holds, tally);
	}
	closedir(open);
}

static void try_kind(const char *kind, bool (*holds)(const struct catalog_value *))
{
	struct tally tally = {0, 0};
	char name[64], dir[2048];

	snprintf(name, sizeof name, "conformance/merkle/%s", kind);
	if (!shared_data_find(name, dir, sizeof dir))
		skip();
	try_all(dir, holds, &tally);
	print_message("%s: %u good, %u bad\n", kind, tally.good, tally.bad);
	assert_true(tally.good > 0);
	assert_true(tally.bad > 0);
}

static void test_the_published_inclusion_proofs_hold_and_the_bad_do_not(void **state)
{
	(void)state;
	try_kind("inclusion", inclusion_holds);
}

static void test_the_published_consistency_proofs_hold_and_the_bad_do_not(void **state)
{
	(void)state;
	try_kind("consistency", consistency_holds);
}

/* The project's own vectors are for a tree with the leaves "entry 0" to "entry 999".  Version 0.0.2
 * of transparency-dev/merkle computed their hashes, proofs and verdicts. */
#define OWN_LEAVES 1000

static struct catalog_value *read_own_vectors(void)
{
	const char *srcdir = getenv("srcdir");
	char path[4096];

	snprintf(path, sizeof path, "%s/tests/catalog/ledger/proof/merkle_vectors.json",
		 srcdir != NULL ? srcdir : ".");
	return json_file_read(path);
}

static void test_roots_match_the_own_vectors(void **state)
{
	static struct catalog_hash leaves[OWN_LEAVES];
	struct catalog_value *vectors = read_own_vectors();
	const struct catalog_value *roots = catalog_value_get(vectors, "roots");

	(void)state;
	for (int i = 0; i < OWN_LEAVES; i++) {
		char text[32];
		size_t len = (size_t)snprintf(text, sizeof text, "entry %d", i);

		catalog_merkle_leaf((struct catalog_span){(uint8_t *)text, len}, &leaves[i]);
	}
	assert_true(catalog_value_count(roots) > 0);
	for (size_t i = 0; i < catalog_value_count(roots); i++) {
		const struct catalog_value *vector = catalog_value_at(roots, i, NULL);
		struct catalog_hash expected, root;

		assert_true(hash_from(catalog_value_get(vector, "root"), &expected));
		assert_true(number(vector, "treeSize") <= OWN_LEAVES);
		catalog_merkle_root(leaves, (size_t)number(vector, "treeSize"), &root);
		assert_memory_equal(&root, &expected, sizeof root);
	}
	catalog_value_free(vectors);
}

static void try_own(const char *kind, bool (*holds)(const struct catalog_value *))
{
	struct catalog_value *vectors = read_own_vectors();
	const struct catalog_value *list = catalog_value_get(vectors, kind);
	size_t bad = 0;

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *vector = catalog_value_at(list, i, NULL);
		bool want_error = catalog_value_get_bool(vector, "wantErr");

		if (holds(vector) == want_error)
			fail_msg("%s vector %zu is %s", kind, i, want_error ? "accepted" : "refused");
		if (want_error)
			bad++;
	}
	assert_true(bad > 0 && bad < catalog_value_count(list));
	catalog_value_free(vectors);
}

static void test_proofs_get_the_verdicts_of_the_own_vectors(void **state)
{
	(void)state;
	try_own("inclusion", inclusion_holds);
	try_own("consistency", consistency_holds);
}

SHARED_DATA_TEST_MAIN("catalog/ledger/proof/merkle, vectors",
	  cmocka_unit_test(test_roots_match_the_own_vectors),
	  cmocka_unit_test(test_proofs_get_the_verdicts_of_the_own_vectors),
	  cmocka_unit_test(test_the_published_inclusion_proofs_hold_and_the_bad_do_not),
	  cmocka_unit_test(test_the_published_consistency_proofs_hold_and_the_bad_do_not))
