#include "catalog/format/spool/input.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "catalog/format/spool/temporary.h"

#define BLOCK_BYTES (64u * 1024)

/* Standard input cannot be rewound: keep a copy of it. */
static int spool(const char *temporary_dir, FILE **ret_file)
{
	char block[BLOCK_BYTES];
	FILE *file = NULL;
	size_t len;
	int r = catalog_reader_temporary_open(temporary_dir, &file);

	if (r < 0)
		return r;
	while ((len = fread(block, 1, sizeof block, stdin)) > 0) {
		if (fwrite(block, 1, len, file) != len) {
			r = -errno;
			goto out;
		}
	}
	if (ferror(stdin) != 0 || fflush(file) != 0) {
		r = ferror(stdin) != 0 ? -EIO : -errno;
		goto out;
	}
	if (fseek(file, 0, SEEK_SET) != 0) {
		r = -EIO;
		goto out;
	}
	*ret_file = file;
	file = NULL;
out:
	if (file != NULL)
		(void)fclose(file); /* it is discarded */
	return r;
}

int catalog_reader_input_open(const char *path, const char *temporary_dir, FILE **ret_file)
{
	struct stat status;
	FILE *file;
	int r;

	if (strcmp(path, "-") == 0)
		return spool(temporary_dir, ret_file);
	file = fopen(path, "rbe");
	if (file == NULL)
		return -errno;
	if (fstat(fileno(file), &status) != 0)
		r = -errno;
	else
		r = S_ISDIR(status.st_mode) ? -EISDIR : S_ISREG(status.st_mode) ? 0 : -ESPIPE;
	if (r != 0)
		(void)fclose(file); /* only read */
	else
		*ret_file = file;
	return r;
}

const char *catalog_reader_input_explain(int r)
{
	if (r == -ESPIPE)
		return "not a regular file; pipe the data to standard input and use \"-\" as the "
		       "file name";
	return r == -EISDIR ? "is a directory; specify the catalogue files in it" : strerror(-r);
}
