#include "node/disk_health.h"

#include <errno.h>
#include <stdlib.h>

#include "node/clock.h"
#include "node/periodic.h"

#define PERIOD_MS   1000 /* between checks of the latest write's result */
#define PROBE_TICKS 60   /* between test writes while the disk is healthy */

struct node_disk_health {
	struct node_periodic periodic;
	struct catalog_store *store;
	struct node_log *log;
	struct node_disk_health_retry retry;
	unsigned ticks;
	const char *logged; /* the last problem reported, or NULL */
};

static const char *words_of(int code)
{
	switch (-code) {
	case 0: return NULL;
	case ENOSPC:
		return NODE_DISK_HEALTH_PREFIX
			"the disk is full, or a quota or file size limit "
			"was reached; free some space, and writing resumes automatically";
	case EROFS:
		return NODE_DISK_HEALTH_PREFIX
			"the file system is read-only, possibly after a "
			"disk error; check the kernel log and the file system, then remount it";
	case EACCES:
	case EPERM:
		return NODE_DISK_HEALTH_PREFIX "permission denied; change the owner of the "
					       "files in store/ to the user that runs fedcatd";
	case ENOMEM:
		return NODE_DISK_HEALTH_PREFIX "the address space limit was reached; raise it "
					       "(ulimit -v, LimitAS=)";
	default:
		return NODE_DISK_HEALTH_PREFIX "disk write error (stored data can still be "
					       "read); check the kernel log and replace the disk";
	}
}

const char *node_disk_health_trouble(struct catalog_store *store)
{
	return words_of(catalog_store_try(store, node_clock_ms()));
}

static void log_change(void *arg)
{
	struct node_disk_health *health = arg;
	const char *trouble = words_of(catalog_store_trouble(health->store));

	if (trouble == health->logged)
		return;
	if (trouble != NULL)
		node_log_line(health->log, NODE_LOG_ERROR, "%s", trouble);
	else
		node_log_line(health->log, NODE_LOG_INFO, "the store is writable again");
	health->logged = trouble;
}

/* On a worker. */
static void run(void *arg)
{
	struct node_disk_health *health = arg;

	(void)catalog_store_try(health->store, node_clock_ms()); /* the store records the result */
	if (health->retry.is_due())
		health->retry.run(health->retry.arg);
}

static bool is_due(void *arg)
{
	struct node_disk_health *health = arg;

	log_change(health);
	if (health->logged == NULL && !health->retry.is_due() && ++health->ticks < PROBE_TICKS)
		return false;
	health->ticks = 0;
	return true;
}

int node_disk_health_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
			 struct node_log *log, struct node_disk_health_retry retry,
			 struct node_disk_health **ret_health)
{
	static const struct node_periodic_calls calls = {is_due, run, log_change};
	struct node_disk_health *health = calloc(1, sizeof *health);

	if (health == NULL)
		return -ENOMEM;
	health->store = store;
	health->log = log;
	health->retry = retry;
	node_periodic_init(&health->periodic, loop, jobs, &calls, health);
	node_periodic_schedule(&health->periodic, PERIOD_MS, PERIOD_MS);
	*ret_health = health;
	return 0;
}

void node_disk_health_stop(struct node_disk_health *health)
{
	if (health != NULL)
		node_periodic_stop(&health->periodic);
}
