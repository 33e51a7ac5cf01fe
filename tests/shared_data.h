/* tests/shared_data.h - the location of the external test data (tests/test-data.md). */
#ifndef TESTS_SHARED_DATA_H
#define TESTS_SHARED_DATA_H

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static bool shared_data_was_missing;

/* Write the path of a file or folder in FEDCAT_SHARED, which `make check` passes on as shareddir.
 * If it is missing, print the reason for skipping the test and return false. */
static inline bool shared_data_find(const char *name, char *ret_path, size_t size)
{
	const char *dir = getenv("FEDCAT_SHARED");

	if (dir == NULL || dir[0] == '\0')
		dir = getenv("shareddir");
	if (dir != NULL && dir[0] != '\0' &&
	    (size_t)snprintf(ret_path, size, "%s/%s", dir, name) < size &&
	    access(ret_path, F_OK) == 0)
		return true;
	printf("skipped: needs %s in FEDCAT_SHARED; see tests/test-data.md\n", name);
	shared_data_was_missing = true;
	return false;
}

/* Like TEST_MAIN, but a program that lacked data counts as skipped unless another case failed. */
#define SHARED_DATA_TEST_MAIN(name, ...)                                                           \
	int main(void)                                                                             \
	{                                                                                          \
		const struct CMUnitTest tests[] = {__VA_ARGS__};                                   \
		if (cmocka_run_group_tests_name(name, tests, NULL, NULL) != 0)                     \
			return 1;                                                                  \
		return shared_data_was_missing ? 77 : 0;                                           \
	}

#endif
