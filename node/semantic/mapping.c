#include "node/semantic/mapping.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <unistd.h>

#define NAME       "scratch"
#define STEP_BYTES ((size_t)64 << 10)

/* Not every file system has O_TMPFILE.  A killed process leaves at most one empty file. */
static int create(int dir)
{
	int flags = FS_NOCOW_FL;
	int fd = openat(dir, NAME, O_RDWR | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);

	if (fd < 0)
		return -errno;
	(void)unlinkat(dir, NAME, 0); /* it was just created */
	/* With copy-on-write, Btrfs needs new space for each write.  Others refuse the flag. */
	(void)ioctl(fd, FS_IOC_SETFLAGS, &flags);
	return fd;
}

int node_mapping_reserve(struct node_mapping *mapping, int dir, size_t len)
{
	void *bytes = MAP_FAILED;
	int fd, r;

	if (len <= mapping->len)
		return 0;
	fd = mapping->len > 0 ? mapping->fd : create(dir);
	if (fd < 0)
		return fd;
	len = (len + len / 8 + STEP_BYTES - 1) / STEP_BYTES * STEP_BYTES;
	r = -posix_fallocate(fd, (off_t)mapping->len, (off_t)(len - mapping->len));
	if (r == 0)
		bytes = mapping->len > 0
				? mremap(mapping->bytes, mapping->len, len, MREMAP_MAYMOVE)
				: mmap(NULL, len, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (bytes != MAP_FAILED) {
		*mapping = (struct node_mapping){bytes, len, fd};
		return 0;
	}
	r = r != 0 ? r : -errno;
	if (mapping->len == 0)
		(void)close(fd); /* nothing was written */
	return r;
}

void node_mapping_close(struct node_mapping *mapping)
{
	if (mapping->len > 0) {
		(void)munmap(mapping->bytes, mapping->len); /* it is mapped */
		(void)close(mapping->fd);                   /* its content is discarded */
	}
	*mapping = (struct node_mapping){0};
}
