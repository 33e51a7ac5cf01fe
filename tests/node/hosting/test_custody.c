/* The files of kept keys, and the daily limit of downloads. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/hosting/custody.h"
#include "node/hosting/limits.h"
#include "node/hosting/list.h"
#include "tests/scratch.h"

static const struct catalog_secret custody = {{1}}, other_custody = {{2}};
static const struct catalog_hash federation = {{1}}, other_federation = {{2}};

static struct node_hosting_custody_key create(const char *dir, const char *member)
{
	struct node_hosting_custody_key kept;

	assert_int_equal(
		node_hosting_custody_create(dir, &custody, &federation, member, &kept, NULL), 0);
	return kept;
}

static void remove_node(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];

	snprintf(path, sizeof path, "%s/" NODE_HOSTING_CUSTODY_DIR, dir);
	scratch_remove(path);
	scratch_remove(dir);
}

static int tear_down(void **state)
{
	remove_node(*state);
	free(*state);
	return 0;
}

static int read_again(const char *dir, struct node_hosting_custody_key *kept)
{
	const struct node_hosting_custody_key old = *kept;

	return node_hosting_custody_read(dir, old.member, &old.key, kept, NULL);
}

static void test_a_key_opens_only_in_its_own_place(void **state)
{
	struct node_hosting_custody_key kept = create(*state, "ngo"), moved;
	struct catalog_secret secret;
	struct catalog_key key;

	assert_int_equal(read_again(*state, &kept), 0);
	assert_int_equal(node_hosting_custody_open(&kept, &custody, &federation, &secret, NULL), 0);
	node_keyfile_public(&secret, &key);
	assert_memory_equal(&key, &kept.key, sizeof key);
	assert_int_equal(
		node_hosting_custody_open(&kept, &other_custody, &federation, &secret, NULL),
		-EKEYREJECTED);
	assert_int_equal(
		node_hosting_custody_open(&kept, &custody, &other_federation, &secret, NULL),
		-EKEYREJECTED);
	moved = kept;
	moved.member[0] = 'm';
	assert_int_equal(node_hosting_custody_open(&moved, &custody, &federation, &secret, NULL),
			 -EKEYREJECTED);
	kept.key = create(*state, "ngo").key;
	assert_int_equal(node_hosting_custody_open(&kept, &custody, &federation, &secret, NULL),
			 -EKEYREJECTED);
}

static void test_a_merge_forgets_no_key_size_or_download(void **state)
{
	struct node_hosting_custody_key kept = create(*state, "ngo");
	char from[SCRATCH_BYTES];

	scratch_make(from);
	create(from, "lab");
	kept.signed_size = 7;
	kept.downloaded_s = 1000;
	kept.retired_s = 5000;
	assert_int_equal(node_hosting_custody_write(from, &kept, NULL), 0);
	kept.signed_size = 12;
	kept.downloaded_s = 0;
	assert_int_equal(node_hosting_custody_write(*state, &kept, NULL), 0);
	assert_int_equal(node_hosting_custody_merge(from, *state, NULL), 0);
	assert_int_equal(read_again(*state, &kept), 0);
	assert_true(kept.signed_size == 12 && kept.downloaded_s == 1000 && kept.retired_s == 1);
	assert_int_equal(node_hosting_custody_count(*state), 2);
	assert_int_equal(node_hosting_custody_delete(*state, &kept, NULL), 0);
	assert_int_equal(read_again(*state, &kept), -ENOENT);
	remove_node(from);
}

static int count_ngo(const struct node_hosting_custody_key *kept, void *count)
{
	assert_string_equal(kept->member, "ngo");
	++*(size_t *)count;
	return 0;
}

static void test_a_truncated_file_is_no_key(void **state)
{
	struct node_hosting_custody_key kept = create(*state, "ngo");
	char path[NODE_DATADIR_PATH_BYTES], hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash key;
	struct stat file;
	size_t count = 0;

	create(*state, "ngo");
	create(*state, "ngo-2");
	memcpy(key.bytes, kept.key.bytes, sizeof key.bytes);
	catalog_hash_to_hex(&key, hex);
	snprintf(path, sizeof path, "%s/custody/ngo.%s", (const char *)*state, hex);
	assert_int_equal(stat(path, &file), 0);
	while (file.st_size-- > 0) {
		assert_int_equal(truncate(path, file.st_size), 0);
		assert_int_equal(read_again(*state, &kept), -EBADMSG);
	}
	assert_int_equal(node_hosting_custody_each(*state, "ngo", count_ngo, &count), 0);
	assert_int_equal(count, 1);
}

static int download(struct catalog_txn *txn, void *now_s)
{
	return node_hosting_list_count_download(txn, *(int64_t *)now_s);
}

static void test_the_count_of_downloads_restarts_each_day(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	for (int64_t day = 1; day <= 2; day++) {
		int64_t now_s = day * NODE_HOSTING_LIST_DAY_S;

		for (int i = 0; i < NODE_HOSTING_DOWNLOADS_MAX; i++)
			assert_int_equal(catalog_store_write(store, download, &now_s), 0);
		now_s += NODE_HOSTING_LIST_DAY_S - 1;
		assert_int_equal(catalog_store_write(store, download, &now_s), -E2BIG);
	}
	scratch_end(dir, store);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, scratch_set_up, tear_down)

TEST_MAIN("custody", IN_SCRATCH(test_a_key_opens_only_in_its_own_place),
	  IN_SCRATCH(test_a_merge_forgets_no_key_size_or_download),
	  IN_SCRATCH(test_a_truncated_file_is_no_key),
	  cmocka_unit_test(test_the_count_of_downloads_restarts_each_day))
