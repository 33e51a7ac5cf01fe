/* Every test runs twice: with unnamed temporary files, and with named ones as on NFS. */
#include "node/file.h"

#include <errno.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "tests/scratch.h"

static bool has_proc;
static int file_error, directory_error; /* of fsync() */

int wrapped_access(const char *path, int mode) __asm__("__wrap_access");
int wrapped_fsync(int fd) __asm__("__wrap_fsync");

int wrapped_access(const char *path, int mode)
{
	return has_proc ? faccessat(AT_FDCWD, path, mode, 0) : -1;
}

int wrapped_fsync(int fd)
{
	struct stat status;

	errno = fstat(fd, &status) == 0 && S_ISDIR(status.st_mode) ? directory_error : file_error;
	return errno == 0 ? 0 : -1;
}

static int set_up(void **state)
{
	file_error = directory_error = 0;
	umask(022);
	return scratch_set_up(state) == 0 ? chdir(*state) : -1;
}

static int put(const char *path, enum node_file_kind kind, const char *text)
{
	return node_file_write(AT_FDCWD, path, 0666, kind,
			       (struct catalog_span){(const uint8_t *)text, strlen(text)}, NULL);
}

static void expect(const char *path, const char *text)
{
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	char found[32] = "";

	assert_int_equal(read(fd, found, sizeof found - 1), strlen(text));
	assert_string_equal(found, text);
	close(fd);
}

static mode_t mode_of(const char *path)
{
	struct stat status;

	return lstat(path, &status) == 0 ? status.st_mode : 0;
}

static void test_only_output_follows_links_and_keeps_the_mode(void **state)
{
	(void)state;
	assert_int_equal(mkdir("sub", 0700), 0);
	assert_int_equal(symlink("sub/link", "link"), 0);
	assert_int_equal(symlink("../target", "sub/link"), 0);
	assert_int_equal(put("link", NODE_FILE_CREATE, "none"), -EEXIST);
	assert_int_equal(put("link", NODE_FILE_OUTPUT, "one"), 0);
	assert_int_equal(mode_of("target"), S_IFREG | 0644);
	assert_int_equal(chmod("target", 0660), 0);
	assert_int_equal(put("link", NODE_FILE_OUTPUT, "two"), 0);
	assert_int_equal(mode_of("target"), S_IFREG | 0660);
	assert_int_equal(put("link", NODE_FILE_REPLACE, "three"), 0);
	expect("target", "two");
	expect("link", "three");
	assert_int_equal(unlink("sub/link"), 0);
	assert_int_equal(rmdir("sub"), 0);
}

static void test_names(void **state)
{
	char name[NAME_MAX + 2] = "";

	memset(name, 'x', NAME_MAX);
	assert_int_equal(put(name, NODE_FILE_OUTPUT, "long"), 0);
	name[NAME_MAX] = 'x';
	assert_int_equal(put(name, NODE_FILE_REPLACE, ""), -ENAMETOOLONG);
	expect(name + 1, "long");
	assert_int_equal(symlink("loop", "loop"), 0);
	assert_int_equal(put("loop", NODE_FILE_OUTPUT, ""), -ELOOP);
	assert_int_equal(put(*state, NODE_FILE_OUTPUT, ""), -EISDIR);
	assert_int_equal(put("missing/", NODE_FILE_OUTPUT, ""), -ENOENT);
}

static void test_pipes_and_descriptors_are_written_directly(void **state)
{
	char path[32];
	int fd;

	(void)state;
	assert_int_equal(mkfifo("pipe", 0600), 0);
	fd = open("pipe", O_RDWR | O_CLOEXEC);
	assert_int_equal(put("pipe", NODE_FILE_OUTPUT, "piped"), 0);
	assert_true(S_ISFIFO(mode_of("pipe")));
	expect("pipe", "piped");
	close(fd);
	fd = open("log", O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	(void)snprintf(path, sizeof path, "/dev/fd/%d", fd);
	assert_int_equal(write(fd, "a", 1), 1);
	assert_int_equal(put(path, NODE_FILE_OUTPUT, "b"), 0);
	assert_int_equal(write(fd, "c", 1), 1);
	expect("log", "abc");
	close(fd);
}

static void test_disk_errors(void **state)
{
	(void)state;
	directory_error = EIO;
	assert_int_equal(put("file", NODE_FILE_REPLACE, ""), -EIO);
	directory_error = EINVAL;
	assert_int_equal(put("file", NODE_FILE_REPLACE, "old"), 0);
	file_error = ENOSPC;
	assert_int_equal(put("file", NODE_FILE_REPLACE, "new"), -ENOSPC);
	expect("file", "old");
	assert_int_equal(mode_of(".fedcat~0"), 0);
}

static void test_new_directories_are_synchronised(void **state)
{
	(void)state;
	directory_error = EIO;
	assert_int_equal(node_file_mkdir("new/", 0700), -1);
	assert_int_equal(errno, EIO);
	assert_int_equal(mode_of("new"), 0);
	directory_error = 0;
	assert_int_equal(node_file_mkdir("new/", 0700), 0);
	assert_int_equal(node_file_mkdir("new", 0700), -1);
	assert_int_equal(errno, EEXIST);
	assert_int_equal(rmdir("new"), 0);
}

static void test_overlapping_writers(void **state)
{
	struct node_file slow, cancelled;

	(void)state;
	assert_int_equal(node_file_begin(AT_FDCWD, "file", 0600, NODE_FILE_REPLACE, &slow, NULL),
			 0);
	assert_int_equal(
		node_file_begin(AT_FDCWD, "file", 0600, NODE_FILE_OUTPUT, &cancelled, NULL), 0);
	assert_true(fputs("slow", slow.stream) >= 0);
	assert_int_equal(put("file", NODE_FILE_REPLACE, "quick"), 0);
	expect("file", "quick");
	assert_int_equal(node_file_end(&slow, 0, NULL), 0);
	assert_int_equal(node_file_end(&cancelled, -EINTR, NULL), -EINTR);
	expect("file", "slow");
	assert_int_equal(mode_of(".fedcat~0") | mode_of(".fedcat~1"), 0);
}

static void test_files_of_killed_writers_do_not_accumulate(void **state)
{
	struct node_file file;
	int status;

	(void)state;
	for (int i = 0; i < 3; i++) {
		if (fork() == 0)
			_exit(node_file_begin(AT_FDCWD, "file", 0600, NODE_FILE_OUTPUT, &file,
					      NULL) == 0
				      ? raise(SIGKILL)
				      : 1);
		assert_true(wait(&status) > 0 && WIFSIGNALED(status));
	}
	assert_true(has_proc || mode_of(".fedcat~0") != 0);
	assert_int_equal(put("other", NODE_FILE_CREATE, ""), 0);
	assert_int_equal(mode_of("file") | mode_of(".fedcat~0") | mode_of(".fedcat~1"), 0);
}

#define IN_SCRATCH(test) cmocka_unit_test_setup_teardown(test, set_up, scratch_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		IN_SCRATCH(test_only_output_follows_links_and_keeps_the_mode),
		IN_SCRATCH(test_names),
		IN_SCRATCH(test_pipes_and_descriptors_are_written_directly),
		IN_SCRATCH(test_disk_errors),
		IN_SCRATCH(test_new_directories_are_synchronised),
		IN_SCRATCH(test_overlapping_writers),
		IN_SCRATCH(test_files_of_killed_writers_do_not_accumulate),
	};
	int failures = cmocka_run_group_tests(tests, NULL, NULL);

	has_proc = true;
	return failures + cmocka_run_group_tests(tests, NULL, NULL);
}
