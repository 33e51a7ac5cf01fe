/* tests/catalog/bad_disk.c - a disk below a store that fails when it is told to.
 *
 * The functions with which LMDB writes, in place of the C library's: linked into a test, or
 * preloaded into a program.  The file that BAD_DISK names says what to do, if it is there:
 *
 *   WHICH SKIP FAIL CODE KEPT
 *
 * of the writes that are meant (WHICH: "any", or "meta" for those to LMDB's meta pages) SKIP go
 * through, the next FAIL return the errno CODE, and then all is well.  What fails has reached the
 * file if KEPT is 1: a disk that says EIO may have written.  The file is counted down in place. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define ORDER_BYTES 64

struct order {
	char which[8];
	unsigned skip, fail;
	int code, is_kept;
};

static bool is_store(int fd)
{
	static const char name[] = "/data.mdb";
	char link[64], path[4096];
	ssize_t len;

	(void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd); /* it fits */
	len = readlink(link, path, sizeof path);
	return len >= (ssize_t)strlen(name) &&
	       memcmp(path + len - strlen(name), name, strlen(name)) == 0;
}

/* The disk's answer to a write or synchronisation: 0 or an errno.  One thread writes to a store. */
static int answer(int fd, bool *ret_is_kept)
{
	const char *path = getenv("BAD_DISK");
	int file = path != NULL ? open(path, O_RDWR | O_CLOEXEC) : -1;
	char text[ORDER_BYTES + 1] = "";
	struct order order = {.skip = 0};
	int code = 0;

	*ret_is_kept = true;
	if (file < 0)
		return 0;
	if (read(file, text, ORDER_BYTES) > 0 &&
	    /* Written by the test itself. */
	    /* NOLINTNEXTLINE(cert-err34-c,bugprone-unchecked-string-to-number-conversion) */
	    sscanf(text, "%7s %u %u %d %d", order.which, &order.skip, &order.fail, &order.code,
		   &order.is_kept) == 5 &&
	    is_store(fd) &&
	    (strcmp(order.which, "any") == 0 || (fcntl(fd, F_GETFL) & O_DSYNC) != 0)) {
		if (order.skip > 0) {
			order.skip--;
		} else if (order.fail > 0) {
			order.fail--;
			code = order.code;
			*ret_is_kept = order.is_kept == 1;
		}
		(void)snprintf(text, sizeof text, "%s %u %u %d %d%-30s\n", order.which, order.skip,
			       order.fail, order.code, order.is_kept, ""); /* it fits */
		if (syscall(SYS_pwrite64, file, text, strlen(text), 0L) < 0)
			abort();
	}
	(void)close(file);
	return code;
}

static ssize_t outcome(int code, ssize_t done)
{
	if (code == 0)
		return done;
	errno = code;
	return -1;
}

ssize_t pwrite(int fd, const void *bytes, size_t len, off_t at)
{
	bool is_kept;
	int code = answer(fd, &is_kept);

	return outcome(code, is_kept ? syscall(SYS_pwrite64, fd, bytes, len, at) : 0);
}

ssize_t writev(int fd, const struct iovec *parts, int count)
{
	bool is_kept;
	int code = answer(fd, &is_kept);

	return outcome(code, is_kept ? syscall(SYS_writev, fd, parts, count) : 0);
}

int fdatasync(int fd)
{
	bool is_kept;
	int code = answer(fd, &is_kept);

	return (int)outcome(code, 0); /* no power goes here, so there is nothing to wait for */
}
