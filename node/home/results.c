#include "node/home/results.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/store/integrity.h"
#include "node/home/owner.h"

#define BLOCK_BYTES 4096
#define DAMAGED     NODE_DATADIR_STORE "/damaged"
#define UNREADABLE  NODE_DATADIR_STORE "/unreadable"
#define OPEN_FLAGS  (O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

/* If the block cannot be written, the size of the file has the result. */
enum { SIZE_UNKNOWN, SIZE_SUCCEEDED, SIZE_FAILED };

/* Returns a descriptor or a negative errno.  Root gives a new file to the node's owner. */
static int open_file(const char *dir, const char *name, int flags)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd = node_datadir_path(dir, name, path, NULL);

	if (fd == 0 && (fd = open(path, flags | OPEN_FLAGS, 0644)) < 0)
		return -errno;
	if (fd >= 0 && (flags & O_CREAT) != 0)
		(void)node_datadir_sync_parent(path); /* a failing disk must still be reported */
	if (fd >= 0 && (flags & O_CREAT) != 0 &&
	    node_datadir_path(dir, NODE_DATADIR_STORE, path, NULL) == 0)
		node_owner_give(fd, path);
	return fd;
}

/* --- jobs ------------------------------------------------------------------------------------ */

/* Each run shares a lock on the first byte.  The lock on the second lets one run at a time change
 * the mark, or two that end together would each leave it for the other. */
enum { RUN_BYTE, MARK_BYTE };

static int lock_byte(int fd, off_t byte, short type)
{
	struct flock lock = {.l_type = type, .l_start = byte, .l_len = 1};
	int r;

	do
		r = fcntl(fd, F_OFD_SETLKW, &lock);
	while (r != 0 && errno == EINTR);
	return r;
}

static bool has_other_run(int fd)
{
	struct flock lock = {.l_type = F_WRLCK, .l_start = RUN_BYTE, .l_len = 1};

	return fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

/* Returns whether the file has the mark of a run; an unreadable one counts as marked. */
static bool load(int fd, struct node_result *ret_result)
{
	uint8_t block[BLOCK_BYTES];
	ssize_t len = pread(fd, block, sizeof block, 0);
	struct catalog_value *fields = NULL;
	struct stat file;
	bool is_marked =
		len <= 0 ||
		catalog_json_read((struct catalog_span){block, (size_t)len}, &fields, NULL) != 0 ||
		catalog_value_get_bool(fields, "running");

	/* A sandboxed job writes the file, so no arithmetic may overflow with its times. */
	ret_result->time_s = (uint32_t)catalog_value_get_count(fields, "time_s");
	ret_result->success_s = (uint32_t)catalog_value_get_count(fields, "success_s");
	(void)node_error_set(&ret_result->failure, -EIO, "%s",
			     catalog_value_get_text(fields, "failure"));
	(void)node_error_classify(&ret_result->failure, -EIO,
				  catalog_value_get_text(fields, "kind"), "");
	catalog_value_free(fields);
	if ((len != SIZE_SUCCEEDED && len != SIZE_FAILED) || fstat(fd, &file) != 0)
		return is_marked;
	ret_result->time_s = (uint32_t)file.st_mtime;
	if (len == SIZE_SUCCEEDED)
		ret_result->success_s = ret_result->time_s;
	else
		(void)node_error_set(&ret_result->failure, -EIO,
				     "there was no space to save the reason; see its log");
	return false;
}

/* The lock is tested twice, because a run may start or end while the file is read. */
static void examine(int fd, struct node_result *ret_result)
{
	bool was_running = has_other_run(fd);
	struct stat file = {0};

	if (!load(fd, ret_result) || was_running || has_other_run(fd))
		return;
	(void)fstat(fd, &file); /* or the time is unknown */
	ret_result->time_s = file.st_mtime;
	(void)node_error_set(&ret_result->failure, -EIO,
			     "it left no result: it was killed or crashed, or the disk was full");
}

static int save(int fd, const struct node_result *result, bool is_running, bool is_success)
{
	off_t size = result->failure.text[0] != '\0' ? SIZE_FAILED
		     : is_success && !is_running     ? SIZE_SUCCEEDED
						     : SIZE_UNKNOWN;
	struct catalog_value *fields = catalog_map_new();
	struct catalog_buffer json = {0};
	char block[BLOCK_BYTES];
	int r;

	catalog_map_bool(&fields, "running", is_running);
	catalog_map_count(&fields, "time_s", (uint64_t)result->time_s);
	catalog_map_count(&fields, "success_s", (uint64_t)result->success_s);
	catalog_map_text(&fields, "failure", result->failure.text);
	catalog_map_text(&fields, "kind", result->failure.kind);
	r = fields != NULL ? catalog_json_write(fields, CATALOG_JSON_COMPACT, &json) : -ENOMEM;
	if (r == 0) {
		static_assert(6 * (NODE_ERROR_BYTES + NODE_ERROR_KIND_BYTES) + 200 < BLOCK_BYTES,
			      "room for JSON escapes");
		memset(block, ' ', sizeof block);
		memcpy(block, json.bytes, json.len);
		errno = ENOSPC; /* for a short write */
		r = pwrite(fd, block, sizeof block, 0) == BLOCK_BYTES && fdatasync(fd) == 0
			    ? 0
			    : -errno;
	}
	/* An earlier success must not remain, even if the file cannot grow again. */
	if (r != 0 && ftruncate(fd, 0) == 0 && size != SIZE_UNKNOWN && ftruncate(fd, size) == 0)
		r = 0;
	catalog_buffer_close(&json);
	catalog_value_free(fields);
	return r;
}

void node_results_read(const char *dir, const char *name, struct node_result *ret_result)
{
	int fd = open_file(dir, name, O_RDONLY);

	*ret_result = (struct node_result){0};
	if (fd < 0)
		return;
	examine(fd, ret_result);
	(void)close(fd); /* only read */
}

int node_results_begin(const char *dir, const char *name)
{
	struct node_result result;
	int fd;

	node_results_read(dir, name, &result);
	fd = open_file(dir, name, O_RDWR | O_CREAT);
	/* Without a lock, the mark would make every running job look killed. */
	if (fd < 0 || lock_byte(fd, MARK_BYTE, F_WRLCK) != 0)
		return fd;
	if (lock_byte(fd, RUN_BYTE, F_RDLCK) == 0)
		(void)save(fd, &result, true, false); /* the end reports an error */
	(void)lock_byte(fd, MARK_BYTE, F_UNLCK);      /* or the end releases it */
	return fd;
}

int node_results_end(int fd, const char *failure, const char *kind)
{
	struct node_result result;
	int r;

	(void)lock_byte(fd, MARK_BYTE, F_WRLCK); /* the result is saved without it too */
	(void)load(fd, &result);                 /* the mark is ours */
	if (failure != NULL) {
		result.time_s = time(NULL);
		result.success_s = failure[0] == '\0' ? result.time_s : result.success_s;
		(void)node_error_set(&result.failure, -EIO, "%s", failure);
		(void)node_error_classify(&result.failure, -EIO, kind, "");
	}
	r = save(fd, &result, has_other_run(fd), failure != NULL && failure[0] == '\0');
	(void)close(fd); /* it is synchronised, and both locks end together */
	return r;
}

/* --- the store ------------------------------------------------------------------------------- */

static char unreadable_path[NODE_DATADIR_PATH_BYTES];
static atomic_bool is_unrecorded; /* the mark could not be created yet */

/* Safe in a signal handler. */
static void mark_unreadable(void)
{
	int saved = errno, fd = open(unreadable_path, O_RDONLY | O_CREAT | OPEN_FLAGS, 0644);

	is_unrecorded = fd < 0;
	if (fd >= 0)
		(void)close(fd); /* nothing was written */
	errno = saved;
}

void node_results_watch_store(const char *dir)
{
	if (node_datadir_path(dir, UNREADABLE, unreadable_path, NULL) == 0)
		catalog_integrity_watch(mark_unreadable);
}

/* Returns whether the mark exists. */
static bool read_mark(const char *dir, const char *name, char ret_text[NODE_ERROR_BYTES])
{
	int fd = open_file(dir, name, O_RDONLY);
	ssize_t len = fd >= 0 ? read(fd, ret_text, NODE_ERROR_BYTES - 1) : 0;

	ret_text[len > 0 ? len : 0] = '\0';
	if (fd >= 0)
		(void)close(fd); /* only read */
	return fd >= 0;
}

enum node_results_store node_results_store(const char *dir, struct node_error *ret_problem)
{
	char text[NODE_ERROR_BYTES];
	bool is_unreadable, is_damaged;

	if (is_unrecorded)
		mark_unreadable();
	is_unreadable = read_mark(dir, UNREADABLE, text) || is_unrecorded;
	is_damaged = read_mark(dir, DAMAGED, text);
	if (!is_unreadable && !is_damaged)
		return NODE_RESULTS_INTACT;
	if (text[0] != '\0')
		(void)node_error_set(ret_problem, -EIO, "the store is damaged: %s", text);
	else
		(void)node_error_set(ret_problem, -EIO,
				     "%s; check the kernel log and run 'fedcat audit', which says "
				     "whether to repair or restore the store",
				     is_damaged ? "an audit found damage"
						: "fedcatd could not read the store");
	return is_unreadable ? NODE_RESULTS_UNREADABLE : NODE_RESULTS_DAMAGED;
}

static int remove_mark(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, name, path, NULL);

	return r != 0 || access(path, F_OK) != 0 || unlink(path) == 0 ? r : -errno;
}

int node_results_audited(const char *dir, const char *problem)
{
	int r = problem == NULL ? remove_mark(dir, DAMAGED)
				: open_file(dir, DAMAGED, O_WRONLY | O_CREAT | O_TRUNC);

	if (r < 0 || problem == NULL)
		return r < 0 ? r : remove_mark(dir, UNREADABLE);
	(void)!write(r, problem, strlen(problem)); /* the mark counts without its text */
	(void)fsync(r);
	(void)close(r);
	return 0;
}
