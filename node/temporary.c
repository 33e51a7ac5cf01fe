#include "node/temporary.h"

#include <errno.h>
#include <stdlib.h>

int node_temporary_failed(struct node_error *ret_error, int code)
{
	const char *dir = getenv("TMPDIR");

	return node_error_set(ret_error, code == -ENOSPC || code == -EDQUOT ? code : -EIO,
			      "cannot write to the temporary directory %.200s: %s; set TMPDIR to a "
			      "writable directory with enough free space",
			      dir != NULL && dir[0] != '\0' ? dir : "/tmp", node_error_words(code));
}
