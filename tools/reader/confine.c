#include "tools/reader/confine.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/landlock.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include <proj.h>
#include <seccomp.h>

#include "node/reader/child.h"

#define FILES_MAX 256

/* The rights of Landlock's first three ABI versions; the third adds truncation. */
#define RIGHTS_1 ((1u << 13) - 1)
#define RIGHTS_2 ((1u << 14) - 1)
#define RIGHTS_3 ((1u << 15) - 1)

/* --- resources ------------------------------------------------------------------------------- */

/* The data that is mapped already: a sanitizer's shadow memory takes terabytes. */
static uint64_t mapped_bytes(void)
{
	FILE *file = NODE_READER_CHILD_IS_SANITIZED ? fopen("/proc/self/status", "re") : NULL;
	uint64_t bytes = 0;
	char line[256];

	while (file != NULL && fgets(line, sizeof line, file) != NULL)
		if (strncmp(line, "VmData:", 7) == 0)
			bytes = strtoull(line + 7, NULL, 10) * 1024;
	if (file != NULL)
		(void)fclose(file); /* only read */
	return bytes;
}

static void lower_limit(int resource, rlim_t value)
{
	struct rlimit limit;

	if (getrlimit(resource, &limit) != 0)
		return;
	limit.rlim_max = limit.rlim_cur = value < limit.rlim_cur ? value : limit.rlim_cur;
	(void)setrlimit(resource, &limit); /* lowering is always permitted */
}

/* If the service reaches its memory limit, the kernel then kills this process and not its parent.
 */
static void volunteer_for_oom_killer(void)
{
	FILE *file = fopen("/proc/self/oom_score_adj", "we");

	if (file == NULL)
		return;
	(void)fputs("1000", file); /* the reader also works without it */
	(void)fclose(file);
}

/* --- files ----------------------------------------------------------------------------------- */

/* Allow reading a file, or everything below a directory.  One that does not exist is skipped. */
static void allow_path(int ruleset, const char *path)
{
	struct landlock_path_beneath_attr rule = {.allowed_access = LANDLOCK_ACCESS_FS_READ_FILE,
						  .parent_fd = open(path, O_PATH | O_CLOEXEC)};
	struct stat status;

	if (rule.parent_fd < 0)
		return;
	if (fstat(rule.parent_fd, &status) == 0 && S_ISDIR(status.st_mode))
		rule.allowed_access |= LANDLOCK_ACCESS_FS_READ_DIR;
	/* On failure the path stays forbidden. */
	(void)syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
	(void)close(rule.parent_fd);
}

/* The same for each path of a list with colons, which may be NULL. */
static void allow_paths(int ruleset, const char *list)
{
	while (list != NULL && *list != '\0') {
		size_t len = strcspn(list, ":");
		char path[PATH_MAX];

		if ((size_t)snprintf(path, sizeof path, "%.*s", (int)len, list) < sizeof path)
			allow_path(ruleset, path);
		list += len + (list[len] == ':');
	}
}

/* libxml2 converts with iconv(), which loads its modules from a directory beside the C library. */
static void allow_iconv(int ruleset)
{
	void *symbol = dlsym(RTLD_DEFAULT, "gnu_get_libc_version");
	char paths[2 * PATH_MAX];
	const char *slash;
	Dl_info library;
	int len;

	allow_paths(ruleset, getenv("GCONV_PATH"));
	if (symbol == NULL || dladdr(symbol, &library) == 0)
		return;
	slash = strrchr(library.dli_fname, '/');
	len = slash != NULL ? (int)(slash - library.dli_fname) : 0;
	if ((size_t)snprintf(paths, sizeof paths, "%.*s/gconv:/usr%.*s/gconv", len,
			     library.dli_fname, len, library.dli_fname) < sizeof paths)
		allow_paths(ruleset, paths);
}

/* A sanitizer reads the process's maps, its symbols, and LeakSanitizer's suppressions. */
static void allow_sanitizer(int ruleset)
{
	const char *option = getenv("LSAN_OPTIONS");

	allow_paths(ruleset, "/proc/self:/proc/self/exe:/lib:/usr/lib");
	while (option != NULL && (option = strstr(option, "suppressions=")) != NULL) {
		char path[PATH_MAX];

		option += strlen("suppressions=");
		(void)snprintf(path, sizeof path, "%.*s", (int)strcspn(option, ":, "),
			       option); /* a cut path does not exist */
		allow_path(ruleset, path);
	}
}

static int restrict_files(void)
{
	long abi = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
	const struct landlock_ruleset_attr rights = {.handled_access_fs = abi == 1   ? RIGHTS_1
									  : abi == 2 ? RIGHTS_2
										     : RIGHTS_3};
	int ruleset =
		abi < 0 ? -1 : (int)syscall(SYS_landlock_create_ruleset, &rights, sizeof rights, 0);
	int error;

	if (ruleset < 0)
		return errno;
	allow_path(ruleset, "/dev/null");
	allow_paths(ruleset, proj_info().searchpath);
	allow_iconv(ruleset);
	if (NODE_READER_CHILD_IS_SANITIZED)
		allow_sanitizer(ruleset);
	error = syscall(SYS_landlock_restrict_self, ruleset, 0) == 0 ? 0 : errno;
	(void)close(ruleset);
	return error;
}

/* --- system calls ---------------------------------------------------------------------------- */

/* Names that an architecture lacks are skipped. */
static const char allowed_calls[] =
	"read readv pread64 write writev pwrite64 lseek _llseek close dup dup2 dup3 ftruncate "
	"ftruncate64 recvmsg "
	"fstat fstat64 stat stat64 lstat lstat64 newfstatat fstatat64 statx access faccessat "
	"faccessat2 readlink readlinkat getcwd getdents64 "
	"brk mmap mmap2 mremap munmap mprotect madvise "
	"futex futex_time64 set_robust_list rseq sched_yield sched_getaffinity "
	"rt_sigaction rt_sigprocmask rt_sigreturn sigreturn sigaltstack restart_syscall "
	"clock_gettime clock_gettime64 gettimeofday time getrandom sysinfo uname getrusage "
	"getpid gettid getuid geteuid getgid getegid getuid32 geteuid32 getgid32 getegid32 "
	"exit exit_group";

/* LeakSanitizer stops the process from a task of its own. */
static const char sanitizer_calls[] =
	"clone ptrace wait4 prctl getppid getdents pipe pipe2 nanosleep clock_nanosleep";

static int allow_calls(scmp_filter_ctx filter, const char *names)
{
	int r = 0;

	while (r == 0 && *names != '\0') {
		size_t len = strcspn(names, " ");
		char name[32];
		int call;

		(void)snprintf(name, sizeof name, "%.*s", (int)len, names); /* it fits */
		call = seccomp_syscall_resolve_name(name);
		if (call != __NR_SCMP_ERROR)
			r = seccomp_rule_add(filter, SCMP_ACT_ALLOW, call, 0);
		names += len + (names[len] == ' ');
	}
	return r;
}

/* The calls that are allowed only if an argument, masked, has a certain value. */
static int allow_arguments(scmp_filter_ctx filter)
{
	const uint64_t writing = O_ACCMODE | O_CREAT | O_TRUNC;
	const struct {
		int call;
		unsigned argument;
		uint64_t mask, value;
	} rules[] = {
		{SCMP_SYS(open), 1, writing, O_RDONLY},
		{SCMP_SYS(openat), 2, writing, O_RDONLY},
		{SCMP_SYS(clone), 0, CLONE_THREAD, CLONE_THREAD},
		{SCMP_SYS(tgkill), 0, UINT32_MAX, (uint64_t)getpid()}, /* abort() */
		{SCMP_SYS(prlimit64), 2, UINTPTR_MAX, 0},              /* getrlimit() */
		/* The commands up to F_SETLKW; F_SETOWN could signal another process. */
		{SCMP_SYS(fcntl), 1, UINT32_MAX & ~7u, 0},
		{SCMP_SYS(fcntl64), 1, UINT32_MAX & ~7u, 0},
		{SCMP_SYS(fcntl64), 1, UINT32_MAX, F_SETLK64}, /* SQLite, for PROJ */
	};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof rules / sizeof *rules; i++)
		r = seccomp_rule_add(filter, SCMP_ACT_ALLOW, rules[i].call, 1,
				     SCMP_CMP(rules[i].argument, SCMP_CMP_MASKED_EQ, rules[i].mask,
					      rules[i].value));
	return r;
}

/* ENOSYS makes glibc fall back to an older call, such as from clone3(), whose flags a filter cannot
 * read, to clone(). */
static int restrict_calls(void)
{
	scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(ENOSYS));
	int r = filter == NULL ? -ENOMEM : seccomp_attr_set(filter, SCMP_FLTATR_API_SYSRAWRC, 1);

	if (r == 0)
		r = allow_calls(filter, allowed_calls);
	if (r == 0 && NODE_READER_CHILD_IS_SANITIZED)
		r = allow_calls(filter, sanitizer_calls);
	if (r == 0)
		r = allow_arguments(filter);
	if (r == 0)
		r = seccomp_load(filter);
	seccomp_release(filter);
	return -r;
}

struct tools_confine tools_confine_process(uint64_t memory_bytes)
{
	struct tools_confine result;

	volunteer_for_oom_killer();
	lower_limit(RLIMIT_DATA,
		    mapped_bytes() + memory_bytes * (NODE_READER_CHILD_IS_SANITIZED ? 4 : 1));
	lower_limit(RLIMIT_NOFILE, FILES_MAX);
	lower_limit(RLIMIT_CORE, 0);                  /* the working directory may be the node's */
	tzset();                                      /* it reads a file */
	(void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); /* else both of the following fail */
	result.landlock_errno = restrict_files();
	result.seccomp_errno = restrict_calls();
	return result;
}
