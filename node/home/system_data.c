#include "node/home/system_data.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

bool node_system_data_find(const char *name, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	const char *dirs = getenv("XDG_DATA_DIRS");

	if (dirs == NULL || dirs[0] == '\0')
		dirs = "/usr/local/share:/usr/share";
	for (size_t len; *dirs != '\0'; dirs += len + (dirs[len] == ':')) {
		int written;

		len = strcspn(dirs, ":");
		written = snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%.*s/%s", (int)len, dirs,
				   name);
		/* The XDG specification ignores relative directories. */
		if (dirs[0] == '/' && written > 0 && written < NODE_DATADIR_PATH_BYTES &&
		    access(ret_path, R_OK) == 0)
			return true;
	}
	return false;
}
