#include "node/disk_health.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>

#define LOOK_MS   1000 /* at what came of others' writes */
#define TRY_LOOKS 60   /* when all is well, write something ourselves after so many */

struct node_disk_health {
	uv_timer_t timer;
	struct node_jobs *jobs;
	struct catalog_store *store;
	struct node_log *log;
	struct node_jobs_job job;
	unsigned looks;
	const char *said; /* the trouble that was logged last, or NULL */
	bool is_busy, is_closed;
};

static const char *words_of(int code)
{
	switch (-code) {
	case 0: return NULL;
	case ENOSPC:
		return "cannot write to the store: the disk is full, or a quota or file size limit "
		       "was reached; free some space, and writing resumes automatically";
	case EROFS:
		return "cannot write to the store: the file system is read-only, possibly after a "
		       "disk error; check the kernel log and the file system, then remount it";
	case EACCES:
	case EPERM:
		return "cannot write to the store: permission denied; change the owner of the "
		       "files in store/ to the user that runs fedcatd";
	case ENOMEM:
		return "cannot write to the store: the address space limit was reached; raise it "
		       "(ulimit -v, LimitAS=)";
	default:
		return "cannot write to the store: disk write error (stored data can still be "
		       "read); check the kernel log and replace the disk";
	}
}

static uint64_t now_ms(void)
{
	return uv_hrtime() / 1000000;
}

const char *node_disk_health_trouble(struct catalog_store *store)
{
	return words_of(catalog_store_try(store, now_ms()));
}

static void free_when_idle(struct node_disk_health *storing)
{
	if (storing->is_closed && !storing->is_busy)
		free(storing);
}

static void on_closed(uv_handle_t *handle)
{
	struct node_disk_health *storing = handle->data;

	storing->is_closed = true;
	free_when_idle(storing);
}

static void say(struct node_disk_health *storing)
{
	const char *trouble = words_of(catalog_store_trouble(storing->store));

	if (trouble == storing->said)
		return;
	if (trouble != NULL)
		node_log_line(storing->log, NODE_LOG_ERROR, "%s", trouble);
	else
		node_log_line(storing->log, NODE_LOG_INFO, "the store is writable again");
	storing->said = trouble;
}

/* On a worker. */
static void run(void *arg)
{
	struct node_disk_health *storing = arg;

	(void)catalog_store_try(storing->store, now_ms()); /* the store remembers */
}

static void done(void *arg)
{
	struct node_disk_health *storing = arg;

	storing->is_busy = false;
	if (!uv_is_closing((uv_handle_t *)&storing->timer))
		say(storing);
	free_when_idle(storing);
}

static void on_timer(uv_timer_t *timer)
{
	struct node_disk_health *storing = timer->data;

	if (storing->is_busy || uv_is_closing((uv_handle_t *)timer))
		return;
	say(storing);
	if (storing->said == NULL && ++storing->looks < TRY_LOOKS)
		return;
	storing->looks = 0;
	storing->is_busy = true;
	node_jobs_add(storing->jobs, NODE_JOBS_WRITE, &storing->job);
}

int node_disk_health_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
			 struct node_log *log, struct node_disk_health **ret_storing)
{
	struct node_disk_health *storing = calloc(1, sizeof *storing);

	if (storing == NULL)
		return -ENOMEM;
	storing->jobs = jobs;
	storing->store = store;
	storing->log = log;
	storing->job = (struct node_jobs_job){.run = run, .done = done, .arg = storing};
	(void)uv_timer_init(loop, &storing->timer); /* neither fails on a new handle */
	storing->timer.data = storing;
	(void)uv_timer_start(&storing->timer, on_timer, LOOK_MS, LOOK_MS);
	*ret_storing = storing;
	return 0;
}

void node_disk_health_stop(struct node_disk_health *storing)
{
	if (storing != NULL && !uv_is_closing((uv_handle_t *)&storing->timer))
		uv_close((uv_handle_t *)&storing->timer, on_closed);
}
