#include "tools/command/missing_file.h"

#include <dirent.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/spelling.h"

/* The name in dir that is nearest to this one, if at most one letter in three differs. */
static void find_nearest(const char *dir, const char *name,
			 char ret_nearest[NODE_SPELLING_BYTES_MAX + 1])
{
	size_t best = (strlen(name) + 2) / 3 + 1;
	DIR *entries = opendir(dir);
	struct dirent *entry;

	ret_nearest[0] = '\0';
	while (entries != NULL && (entry = readdir(entries)) != NULL) {
		size_t distance = node_spelling_distance(name, entry->d_name);

		if (entry->d_name[0] == '.' || distance >= best)
			continue;
		best = distance; /* names that are too long for it are never near */
		memcpy(ret_nearest, entry->d_name, strlen(entry->d_name) + 1);
	}
	if (entries != NULL)
		(void)closedir(entries);
}

const char *tools_missing_file_words(const char *path, char ret_words[TOOLS_MISSING_FILE_BYTES])
{
	const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
	char dir[300] = ".", nearest[NODE_SPELLING_BYTES_MAX + 1] = "";
	size_t len = (size_t)(name - path);

	if (len < sizeof dir) {
		if (len > 0)
			(void)snprintf(dir, sizeof dir, "%.*s", (int)len, path);
		find_nearest(dir, name, nearest);
	}
	if (nearest[0] != '\0')
		(void)snprintf(ret_words, TOOLS_MISSING_FILE_BYTES,
			       "no such file; did you mean %.*s%s?",
			       (int)(len < sizeof dir ? len : 0), path, nearest);
	else if (path[0] != '/' && getcwd(dir, sizeof dir) != NULL)
		(void)snprintf(ret_words, TOOLS_MISSING_FILE_BYTES, "no such file in %s", dir);
	else
		(void)snprintf(ret_words, TOOLS_MISSING_FILE_BYTES, "no such file");
	return ret_words;
}
