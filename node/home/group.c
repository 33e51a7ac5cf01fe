#include "node/home/group.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stddef.h>
#include <unistd.h>

static bool is_other_user(const struct passwd *user, uid_t owner)
{
	return user->pw_uid != owner && user->pw_uid != 0 && user->pw_uid != geteuid();
}

static bool has_other_member(gid_t group, uid_t owner)
{
	const struct group *entry;

	errno = 0;
	entry = getgrgid(group);
	if (entry == NULL) /* a container's fsGroup usually has no entry */
		return errno != 0 && errno != ENOENT;
	for (char *const *name = entry->gr_mem; *name != NULL; name++) {
		const struct passwd *user = getpwnam(*name);

		if (user == NULL || is_other_user(user, owner))
			return true;
	}
	return false;
}

static bool is_primary_group_of_other_user(gid_t group, uid_t owner)
{
	const struct passwd *user;
	bool found = false;

	setpwent();
	while (!found && (user = getpwent()) != NULL)
		found = user->pw_gid == group && is_other_user(user, owner);
	endpwent();
	return found;
}

bool node_group_is_private(gid_t group, uid_t owner)
{
	const struct passwd *user = getpwuid(owner);
	bool is_ours = group == getegid() || group_member(group) != 0 ||
		       (user != NULL && user->pw_gid == group);

	return is_ours && !has_other_member(group, owner) &&
	       !is_primary_group_of_other_user(group, owner);
}
