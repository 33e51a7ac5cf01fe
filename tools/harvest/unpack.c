#include "tools/harvest/unpack.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "catalog/base/decompress.h"
#include "node/home/datadir.h"

#define LAYERS_MAX 3 /* any further ones are left to catalog/reader/packed.h */

/* Replace the file at path, which is open as from, by its decompressed content. */
static int replace(const char *path, FILE *from, enum catalog_decompress_format format,
		   uint64_t bytes_max)
{
	char draft[NODE_DATADIR_PATH_BYTES];
	FILE *file;
	int r;

	if ((size_t)snprintf(draft, sizeof draft, "%s.new", path) >= sizeof draft)
		return -ENAMETOOLONG;
	file = fopen(draft, "we");
	if (file == NULL)
		return -errno;
	r = catalog_decompress_file(format, from, bytes_max, file);
	if (fclose(file) != 0 && r == 0)
		r = -EIO;
	if (r == 0 && rename(draft, path) != 0)
		r = -errno;
	if (r != 0)
		(void)unlink(draft); /* a rest, with a name that says so */
	return r;
}

int tools_unpack_file(const char *path, uint64_t bytes_max)
{
	bool is_compressed = true;
	int r = 0;

	for (int i = 0; r == 0 && is_compressed && i < LAYERS_MAX; i++) {
		enum catalog_decompress_format format;
		FILE *from = fopen(path, "re");

		if (from == NULL)
			return -errno;
		is_compressed = catalog_decompress_detect(from, &format);
		if (is_compressed)
			r = replace(path, from, format, bytes_max);
		(void)fclose(from); /* only read */
	}
	return r;
}
