#include "node/daemon/assembly.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/param.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/poll.h"
#include "node/error.h"
#include "node/periodic.h"

#define RETRY_MS     100
#define RETRY_MS_MAX 5000

struct node_assembly {
	struct node_assembly_options options;
	struct node_periodic periodic;
	bool is_asked_again;
	uint64_t retry_ms;
	int logged; /* the outcome that was logged last */
	/* Of this look: */
	bool is_amended, is_changed;
	struct catalog_latest_members urgent;
	uint64_t wait_ms;
	int outcome;
	struct node_error error;
};

/* On a worker. */
static void run(void *arg)
{
	struct node_assembly *assembly = arg;
	uint64_t number = catalog_charter_number(assembly->options.charter);
	struct catalog_value *request = catalog_map_new(), *answer = NULL;
	struct node_session *session = NULL;
	unsigned count;
	int r;

	catalog_map_text(&request, "op", "charter-carry");
	if (request == NULL || node_control_session_new(assembly->options.control, &session) != 0)
		r = node_error_set(&assembly->error, -ENOMEM, "out of memory");
	else
		r = node_control_handle(session, request, &answer, &assembly->error);
	/* A publishing run must not delay an adoption.  The retry reports any failure. */
	if (r == -EBUSY)
		(void)catalog_poll_adopt(assembly->options.store, assembly->options.charter, &count);
	/* The request reads the same motions, and reports any failure. */
	(void)catalog_latest_list(assembly->options.store, assembly->options.charter,
				  (int64_t)time(NULL), &assembly->urgent);
	assembly->outcome = r;
	assembly->is_amended = catalog_charter_number(assembly->options.charter) > number;
	assembly->is_changed = catalog_value_get_bool(answer, "changed");
	assembly->wait_ms = catalog_value_get_count(answer, "wait_ms");
	node_control_session_free(session);
	catalog_value_free(request);
	catalog_value_free(answer);
}

static void done(void *arg)
{
	struct node_assembly *assembly = arg;
	int r = assembly->outcome;
	bool has_news = assembly->is_amended || assembly->is_changed;
	bool is_temporary = r == -EINPROGRESS || r == -EBUSY || r == -EAGAIN || r == -ESTALE;

	if (r != 0 && r != assembly->logged)
		node_log_line(assembly->options.log, is_temporary ? NODE_LOG_DEBUG : NODE_LOG_WARNING,
			      "cannot process the council's votes: %s", assembly->error.text);
	assembly->logged = r;
	if (assembly->is_amended)
		node_log_line(assembly->options.log, NODE_LOG_INFO,
			      "a motion has enough council votes; the charter is amended");
	if (assembly->periodic.is_stopping)
		return;
	assembly->retry_ms = r == 0 ? 0 : MIN(2 * assembly->retry_ms + RETRY_MS, RETRY_MS_MAX);
	if (r != 0 || assembly->wait_ms > 0)
		node_periodic_schedule(&assembly->periodic,
				       r != 0 ? assembly->retry_ms : assembly->wait_ms, 0);
	/* Either call may start the next run, which overwrites the results. */
	node_links_set_urgent(assembly->options.links, assembly->urgent.indexes,
			      assembly->urgent.count);
	if (has_news)
		assembly->options.changed(assembly->options.arg); /* may have us stop */
	if (assembly->is_asked_again) {
		assembly->is_asked_again = false;
		node_periodic_run(&assembly->periodic);
	}
}

int node_assembly_new(const struct node_assembly_options *options,
		      struct node_assembly **ret_assembly)
{
	static const struct node_periodic_calls calls = {.run = run, .done = done};
	struct node_assembly *assembly = calloc(1, sizeof *assembly);

	if (assembly == NULL)
		return -ENOMEM;
	assembly->options = *options;
	node_periodic_init(&assembly->periodic, options->loop, options->jobs, &calls, assembly);
	*ret_assembly = assembly;
	return 0;
}

void node_assembly_look(struct node_assembly *assembly)
{
	if (assembly->periodic.is_busy)
		assembly->is_asked_again = true;
	else
		node_periodic_run(&assembly->periodic);
}

void node_assembly_stop(struct node_assembly *assembly)
{
	if (assembly != NULL)
		node_periodic_stop(&assembly->periodic);
}
