#include "catalog/format/spool/temporary.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

int catalog_reader_temporary_open(const char *temporary_dir, FILE **ret_file)
{
	char path[4096];
	FILE *file = NULL;
	int fd, n;

	if (temporary_dir == NULL)
		temporary_dir = getenv("TMPDIR");
	if (temporary_dir == NULL || temporary_dir[0] == '\0')
		temporary_dir = "/tmp";
	n = snprintf(path, sizeof path, "%s/fedcat-XXXXXX", temporary_dir);
	if (n < 0 || (size_t)n >= sizeof path)
		return -ENAMETOOLONG;
	fd = mkstemp(path);
	if (fd < 0)
		return -errno;
	(void)unlink(path); /* if it stays, it is a stray file and nothing worse */
	file = fdopen(fd, "w+b");
	if (file == NULL) {
		int r = -errno;

		close(fd);
		return r;
	}
	*ret_file = file;
	return 0;
}
