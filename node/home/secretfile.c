#include "node/home/secretfile.h"

#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/quote.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/group.h"
#include "node/home/owner.h"

/* Have what is at draft be at path, where nothing may be. */
static int give_name(const char *draft, const char *path)
{
	if (link(draft, path) == 0)
		return 0;
	if (errno == EEXIST || access(path, F_OK) == 0)
		return -EEXIST;
	/* Not every file system has two names for one file. */
	return rename(draft, path) == 0 ? 0 : -errno;
}

/* Whole or not at all: half a key would be in the way of another. */
int node_secretfile_write(const char *path, struct catalog_span bytes, struct node_error *ret_error)
{
	static const char end[] = ".XXXXXX";
	char draft[NODE_DATADIR_PATH_BYTES + sizeof end];
	int fd, r;

	if (strlen(path) >= NODE_DATADIR_PATH_BYTES)
		return node_error_set(ret_error, -ENAMETOOLONG, "%.100s...: path too long", path);
	(void)snprintf(draft, sizeof draft, "%s%s", path, end); /* it fits */
	fd = mkostemp(draft, O_CLOEXEC);                        /* which makes it 0600 */
	if (fd < 0) {
		r = -errno;
		return node_error_set(ret_error, r, "cannot create the key file %s: %s", path,
				      node_error_words(r));
	}
	r = node_file_append(fd, bytes);
	if (r == 0 && fsync(fd) != 0)
		r = -errno;
	node_owner_give(fd, path);
	if (close(fd) != 0 && r == 0)
		r = -errno;
	if (r == 0)
		r = give_name(draft, path);
	(void)unlink(draft); /* it has its other name, or is of no use */
	if (r == 0)
		r = node_datadir_sync_parent(path);
	if (r == -EEXIST)
		return node_error_set(ret_error, r,
				      "%s: a key file already exists and will not be overwritten; "
				      "move it away if it is not needed",
				      path);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot write the key file %s: %s", path,
				       node_error_words(r));
}

int node_secretfile_replace(const char *path, struct catalog_span bytes,
			    struct node_error *ret_error)
{
	return node_datadir_write(path, bytes, 0600, ret_error);
}

/* Say whose it is, and how to be that user. */
static int refuse_owner(const char *path, uid_t owner, struct node_error *ret_error)
{
	const struct passwd *user = getpwuid(owner);

	if (user == NULL || geteuid() != 0)
		return node_error_set(ret_error, -EPERM,
				      "%s: owned by user %u, not by the current user (%u); run the "
				      "command as the owner",
				      path, (unsigned)owner, (unsigned)geteuid());
	return node_error_set(ret_error, -EPERM,
			      "%s: only the owner, %s, may sign with this key; run the command as "
			      "'runuser -u %s -- fedcat ...', with input files that %s can read",
			      path, user->pw_name, user->pw_name, user->pw_name);
}

int node_secretfile_check(int fd, const char *path, enum node_secretfile_use use,
			  struct node_error *ret_error)
{
	struct stat st;
	int r;

	if (fstat(fd, &st) != 0) {
		r = -errno;
		return node_error_set(ret_error, r, "%s: %s", path, node_error_words(r));
	}
	if (!S_ISREG(st.st_mode))
		return node_error_set(ret_error, -EBADMSG, "%s: not a regular file", path);
	/* Kubernetes' fsGroup adds g+rw to every file in a volume, at each mount.  With an access
	 * control list, the same bits stand for the users that it names. */
	if ((st.st_mode & 077) == 060 && fgetxattr(fd, "system.posix_acl_access", NULL, 0) < 0 &&
	    node_group_is_private(st.st_gid, st.st_uid)) {
		st.st_mode &= ~(mode_t)060;
		if (st.st_uid == geteuid())
			(void)fchmod(fd, st.st_mode & 0700); /* the mount may be read-only */
	}
	/* How secrets are mounted in a container, and systemd's credentials: root, who could read
	 * it anyway, lets one group read it, and it is ours. */
	if (st.st_uid == 0 && geteuid() != 0 && (st.st_mode & 037) == 0)
		return 0;
	if ((st.st_mode & 077) != 0)
		return node_error_set(ret_error, -EPERM,
				      "%s: permissions %04o allow other users to access this "
				      "secret; run \"chmod 600 %s\"; if the key may have been "
				      "exposed, ask the council to replace it",
				      path, (unsigned)(st.st_mode & 07777),
				      catalog_quote_word((char[CATALOG_QUOTE_WORD_BYTES]){0}, "%s", path));
	if (st.st_uid != geteuid() && !(use == NODE_SECRETFILE_TO_KEEP && geteuid() == 0))
		return refuse_owner(path, st.st_uid, ret_error);
	return 0;
}

/* Read up to room bytes.  Returns how many, or a negative errno. */
static ssize_t read_all(int fd, char *bytes, size_t room)
{
	size_t len = 0;

	while (len < room) {
		ssize_t n = read(fd, bytes + len, room - len);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return -errno;
		if (n == 0)
			break;
		len += (size_t)n;
	}
	return (ssize_t)len;
}

int node_secretfile_read(const char *path, enum node_secretfile_use use, char *ret_bytes,
			 size_t room, size_t *ret_len, struct node_error *ret_error)
{
	ssize_t len;
	int fd, r;

	fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0) {
		r = -errno;
		return node_error_set(ret_error, r, "cannot open the key file %s: %s", path,
				      node_error_words(r));
	}
	r = node_secretfile_check(fd, path, use, ret_error);
	if (r != 0)
		goto out;
	len = read_all(fd, ret_bytes, room);
	if (len < 0)
		r = node_error_set(ret_error, (int)len, "cannot read the key file %s: %s", path,
				   node_error_words((int)len));
	else
		*ret_len = (size_t)len;
out:
	(void)close(fd); /* read only: nothing to lose */
	return r;
}

int node_secretfile_copy(const char *from, const char *to, struct node_error *ret_error)
{
	char bytes[NODE_SECRETFILE_COPY_MAX + 1];
	size_t len;
	int r = node_secretfile_read(from, NODE_SECRETFILE_TO_KEEP, bytes, sizeof bytes, &len,
				     ret_error);

	if (r == 0 && len > NODE_SECRETFILE_COPY_MAX)
		r = node_error_set(ret_error, -EBADMSG, "%s: too large for a key file", from);
	if (r == 0)
		r = node_secretfile_write(to, (struct catalog_span){(uint8_t *)bytes, len},
					  ret_error);
	sodium_memzero(bytes, sizeof bytes);
	return r;
}
