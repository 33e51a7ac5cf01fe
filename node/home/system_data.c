#include "node/home/system_data.h"

#include <libgen.h>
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

bool node_system_data_model(char ret_path[PATH_MAX])
{
	const char *given = getenv("_FEDCAT_MODEL"), *dir = "/usr/bin", *last;
	char program[PATH_MAX / 2] = "";

	if (readlink("/proc/self/exe", program, sizeof program - 1) > 0)
		dir = dirname(program);
	last = strrchr(dir, '/');
	if (given != NULL)
		(void)snprintf(ret_path, PATH_MAX, "%s", given);
	else if (last != NULL && strcmp(last, "/bin") == 0)
		(void)snprintf(ret_path, PATH_MAX, "%.*s/share/fedcat/embedding.model",
			       (int)(last - dir), dir);
	else
		(void)snprintf(ret_path, PATH_MAX, "%s/embedding.model", dir);
	return access(ret_path, F_OK) == 0;
}
