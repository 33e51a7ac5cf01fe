/* The file of a kept key is either refused as damaged, or survives being written and read again. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/hosting/custody.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char dir[] = "/tmp/fedcat_fuzz.XXXXXX", keys[64], path[160];
	struct node_hosting_custody_key kept, again;
	const struct catalog_key key = {{0}};
	FILE *file;
	int r;

	require(mkdtemp(dir) != NULL);
	snprintf(keys, sizeof keys, "%s/" NODE_HOSTING_CUSTODY_DIR, dir);
	snprintf(path, sizeof path, "%s/ngo.%064d", keys, 0);
	require(mkdir(keys, 0700) == 0);
	file = fopen(path, "we");
	require(file != NULL && fwrite(data, 1, size, file) == size && fclose(file) == 0);
	r = node_hosting_custody_read(dir, "ngo", &key, &kept, NULL);
	require(r == 0 || r == -EBADMSG);
	if (r == 0) {
		require(unlink(path) == 0 && node_hosting_custody_write(dir, &kept, NULL) == 0);
		require(node_hosting_custody_read(dir, "ngo", &key, &again, NULL) == 0);
		require(again.signed_size == kept.signed_size &&
			again.retired_s == kept.retired_s &&
			again.downloaded_s == kept.downloaded_s && again.is_named == kept.is_named);
		require(memcmp(again.sealed, kept.sealed, sizeof kept.sealed) == 0);
	}
	require(unlink(path) == 0 && rmdir(keys) == 0 && rmdir(dir) == 0);
	return 0;
}
