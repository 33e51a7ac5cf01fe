#include "node/home/denied.h"

#include <errno.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_BYTES 4096
#define NAME_BYTES 64
#define ROOM_BYTES 4096 /* what getpwuid_r() writes to */

static void name_user(uid_t user, char ret_name[NAME_BYTES])
{
	struct passwd entry, *found = NULL;
	char room[ROOM_BYTES];

	if (getpwuid_r(user, &entry, room, sizeof room, &found) == 0 && found != NULL)
		(void)snprintf(ret_name, NAME_BYTES, "%s", entry.pw_name); /* cut: for people */
	else
		(void)snprintf(ret_name, NAME_BYTES, "user %u", (unsigned)user); /* it fits */
}

/* The owner of the file, or of the first directory above it that can be seen. */
static bool find_owner(const char *path, uid_t *ret_user)
{
	char at[PATH_BYTES];
	struct stat found;

	if (strlen(path) >= sizeof at)
		return false;
	(void)snprintf(at, sizeof at, "%s", path); /* it fits */
	while (stat(at, &found) != 0) {
		char *slash = strrchr(at, '/');

		if (errno != EACCES || slash == NULL || slash == at)
			return false;
		*slash = '\0';
	}
	*ret_user = found.st_uid;
	return true;
}

int node_denied_say(const char *path, int r, struct node_error *ret_error)
{
	char owner[NAME_BYTES], ours[NAME_BYTES];
	uid_t user;

	if (r != -EACCES || !find_owner(path, &user) || user == geteuid())
		return node_error_set(ret_error, r, "%s: %s", path, node_error_words(r));
	name_user(user, owner);
	name_user(geteuid(), ours);
	return node_error_set(ret_error, r, "%s: permission denied (owned by %s, running as %s)",
			      path, owner, ours);
}
