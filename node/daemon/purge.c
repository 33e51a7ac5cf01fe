#include "node/daemon/purge.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/erasures.h"
#include "node/home/state.h"
#include "node/periodic.h"

#define PERIOD_MS 1000

struct node_purge {
	struct node_periodic periodic;
	struct catalog_store *store;
	const char *dir;
	uint32_t log;
	uint64_t next;
	int64_t until_s[NODE_STATE_ROWS_MAX]; /* delete files that were changed until then; 0: none
					       */
	bool has_more;
};

/* Closes fd, which may be -1.  Returns whether a command had locked a directory.  Less privileged
 * processes write these directories, so links are not followed. */
static bool remove_matching(int fd, const char *pattern, int64_t until_s)
{
	const char *rest = pattern + strcspn(pattern, "/");
	char first[NAME_MAX + 1];
	DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
	const struct dirent *entry;
	struct stat file;
	bool is_busy = false;

	if (dir == NULL) {
		if (fd >= 0)
			(void)close(fd); /* only read */
		return false;
	}
	(void)snprintf(first, sizeof first, "%.*s", (int)(rest - pattern), pattern); /* it fits */
	while ((entry = readdir(dir)) != NULL) {
		const char *name = entry->d_name;

		if (fnmatch(first, name, FNM_PERIOD) != 0)
			continue;
		if (*rest != '\0')
			is_busy |= remove_matching(
				openat(fd, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC),
				rest + 1, until_s);
		else if (fstatat(fd, name, &file, AT_SYMLINK_NOFOLLOW) != 0 ||
			 file.st_mtime > until_s)
			continue;
		else if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
			is_busy = true;
		else
			(void)unlinkat(fd, name, 0); /* else at the next start */
	}
	(void)closedir(dir); /* only read */
	return is_busy;
}

static void run(void *arg)
{
	struct node_purge *purge = arg;
	struct catalog_value *page = NULL;
	const struct catalog_value *list;

	if (node_erasures_read_page(purge->store, purge->log, purge->next, &page) == 0)
		purge->next = catalog_value_get_count(page, "next");
	purge->has_more = purge->next < catalog_value_get_count(page, "size");
	list = catalog_value_get(page, "erasures");
	for (size_t i = 0; node_state_table[i].pattern != NULL; i++) {
		const struct node_state *state = &node_state_table[i];
		int64_t *until_s = &purge->until_s[i];
		size_t count = catalog_value_count(list);

		if (count > 0 && state->class == NODE_STATE_CACHE &&
		    (state->flags & (NODE_STATE_HOSTED | NODE_STATE_SWEPT)) == 0)
			*until_s = catalog_value_get_int(catalog_value_at(list, count - 1, NULL),
							 "time_s", 0);
		if (*until_s == 0 || purge->has_more)
			continue;
		/* A running command may write the erased text again before it ends. */
		*until_s = remove_matching(open(purge->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC),
					   state->pattern, *until_s)
				   ? INT64_MAX
				   : 0;
	}
	catalog_value_free(page);
}

static void done(void *arg)
{
	struct node_purge *purge = arg;

	if (purge->has_more)
		node_periodic_run(&purge->periodic);
}

static bool is_due(void *arg)
{
	const struct node_purge *purge = arg;
	struct catalog_log_status status;
	struct catalog_txn *txn;
	int r;

	for (size_t i = 0; i < NODE_STATE_ROWS_MAX; i++)
		if (purge->until_s[i] != 0)
			return true;
	if (catalog_store_begin(purge->store, &txn) != 0)
		return false;
	r = catalog_log_status(txn, purge->log, &status);
	catalog_store_end(txn);
	return r == 0 && status.size != purge->next;
}

int node_purge_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
		   uint32_t log, const char *dir, struct node_purge **ret_purge)
{
	static const struct node_periodic_calls calls = {is_due, run, done};
	struct node_purge *purge = malloc(sizeof *purge);

	if (purge == NULL)
		return -ENOMEM;
	*purge = (struct node_purge){.store = store, .dir = dir, .log = log};
	node_periodic_init(&purge->periodic, loop, jobs, &calls, purge);
	node_periodic_schedule(&purge->periodic, PERIOD_MS, PERIOD_MS);
	*ret_purge = purge;
	return 0;
}

void node_purge_stop(struct node_purge *purge)
{
	if (purge != NULL)
		node_periodic_stop(&purge->periodic);
}
