#include "tests/scratch.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>

#include "tools/reader/confine.h"

#define MEMORY_BYTES ((size_t)32 * 1024 * 1024)
#define NO_LANDLOCK  200

enum mode { FREE, CONFINED };

/* Each returns 0 or errno.  dir stands for a node's directory, below the temporary one. */
typedef int (*attempt)(const char *dir);

static int open_in(const char *dir, const char *name, int flags)
{
	char path[SCRATCH_BYTES + 20];

	(void)snprintf(path, sizeof path, "%s/%s", dir, name);
	return open(path, flags, 0700);
}

static void write_file(const char *dir, const char *name, const char *text)
{
	int fd = open_in(dir, name, O_WRONLY | O_CREAT);

	assert_int_equal(write(fd, text, strlen(text)), strlen(text));
	assert_int_equal(close(fd), 0);
}

static int outcome(attempt run, const char *dir, enum mode mode)
{
	pid_t pid = fork();
	int status;

	assert_true(pid >= 0);
	if (pid == 0) {
		struct tools_confine result = {0};

		if (mode == CONFINED)
			result = tools_confine_process(MEMORY_BYTES);
		status = run(dir);
		_exit(result.landlock_errno != 0 && status == 0 ? NO_LANDLOCK : status);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static void expect_refused(attempt run, const char *dir, int error)
{
	int confined = outcome(run, dir, CONFINED);

	assert_int_equal(outcome(run, dir, FREE), 0);
	if (confined == NO_LANDLOCK && error == EACCES)
		skip(); /* the kernel has none */
	assert_int_equal(confined, error);
}

static int read_key(const char *dir)
{
	return open_in(dir, "member.key", O_RDONLY) < 0 ? errno : 0;
}

static int list_dir(const char *dir)
{
	return open_in(dir, ".", O_RDONLY | O_DIRECTORY) < 0 ? errno : 0;
}

static void test_the_directory_of_a_node_cannot_be_read(void **state)
{
	write_file(*state, "member.key", "not a real key");
	expect_refused(read_key, *state, EACCES);
	expect_refused(list_dir, *state, EACCES);
}

static int create_file(const char *dir)
{
	return open_in(dir, "new", O_WRONLY | O_CREAT) < 0 ? errno : 0;
}

static int truncate_key(const char *dir)
{
	return open_in(dir, "member.key", O_RDONLY | O_TRUNC) < 0 ? errno : 0;
}

static int remove_key(const char *dir)
{
	char path[SCRATCH_BYTES + 20];

	(void)snprintf(path, sizeof path, "%s/member.key", dir);
	return unlink(path) != 0 ? errno : 0;
}

static void test_no_file_can_be_changed(void **state)
{
	write_file(*state, "member.key", "not a real key");
	expect_refused(create_file, *state, ENOSYS);
	expect_refused(truncate_key, *state, ENOSYS);
	expect_refused(remove_key, *state, ENOSYS);
}

static int run_program(const char *dir)
{
	char path[SCRATCH_BYTES + 20];

	(void)snprintf(path, sizeof path, "%s/program", dir);
	(void)execl(path, "program", (char *)NULL);
	return errno;
}

static void test_no_program_can_be_started(void **state)
{
	write_file(*state, "program", "#!/bin/sh\nexit 0\n");
	expect_refused(run_program, *state, ENOSYS);
}

static struct sockaddr_un address_in(const char *dir)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};

	(void)snprintf(address.sun_path, sizeof address.sun_path, "%s/control.sock", dir);
	return address;
}

static int connect_socket(const char *dir)
{
	struct sockaddr_un address = address_in(dir);
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	return fd < 0 || connect(fd, (struct sockaddr *)&address, sizeof address) != 0 ? errno : 0;
}

static int make_internet_socket(const char *dir)
{
	(void)dir;
	return socket(AF_INET, SOCK_DGRAM, 0) < 0 ? errno : 0;
}

static void test_no_socket_can_be_opened(void **state)
{
	struct sockaddr_un address = address_in(*state);
	int listener = socket(AF_UNIX, SOCK_STREAM, 0);

	assert_int_equal(bind(listener, (struct sockaddr *)&address, sizeof address), 0);
	assert_int_equal(listen(listener, 2), 0);
	expect_refused(connect_socket, *state, ENOSYS);
	expect_refused(make_internet_socket, *state, ENOSYS);
	assert_int_equal(close(listener), 0);
}

static int map_much(const char *dir)
{
	void *bytes = mmap(NULL, 8 * MEMORY_BYTES, PROT_READ | PROT_WRITE,
			   MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	(void)dir;
	return bytes == MAP_FAILED ? errno : 0;
}

static void test_memory_is_limited(void **state)
{
	expect_refused(map_much, *state, ENOMEM);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, scratch_set_up, scratch_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_the_directory_of_a_node_cannot_be_read),
		TEST(test_no_file_can_be_changed),
		TEST(test_no_program_can_be_started),
		TEST(test_no_socket_can_be_opened),
		TEST(test_memory_is_limited),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
