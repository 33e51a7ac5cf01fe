#include "node/daemon/sweeper.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "node/answer/custody.h"
#include "node/periodic.h"

#define FIRST_MS 60000

struct node_sweeper {
	struct node_periodic periodic;
	struct node_control *control;
	struct node_links *links;
};

/* The sweep needs to know which logs are confirmed now. */
static bool is_due(void *arg)
{
	node_links_show(((struct node_sweeper *)arg)->links);
	return true;
}

static void run(void *arg)
{
	struct catalog_value *request =
		catalog_map_of("op", catalog_value_new_string("custody-sweep"));
	struct catalog_value *answer = NULL;
	struct node_session *session = NULL;
	struct node_error error;

	if (request != NULL &&
	    node_control_session_new(((struct node_sweeper *)arg)->control, &session) == 0 &&
	    node_control_handle(session, request, &answer, &error) != 0)
		node_log_line(node_control_options(session)->log, NODE_LOG_WARNING, "%s",
			      error.text);
	node_control_session_free(session);
	catalog_value_free(request);
	catalog_value_free(answer);
}

static void done(void *arg)
{
	(void)arg; /* the timer repeats */
}

int node_sweeper_new(uv_loop_t *loop, struct node_jobs *jobs, struct node_control *control,
		     struct node_links *links, struct node_sweeper **ret_sweeper)
{
	static const struct node_periodic_calls calls = {is_due, run, done};
	struct node_sweeper *sweeper = malloc(sizeof *sweeper);

	if (sweeper == NULL)
		return -ENOMEM;
	*sweeper = (struct node_sweeper){.control = control, .links = links};
	node_periodic_init(&sweeper->periodic, loop, jobs, &calls, sweeper);
	node_periodic_schedule(&sweeper->periodic, FIRST_MS, NODE_CUSTODY_SWEEP_MS);
	*ret_sweeper = sweeper;
	return 0;
}

void node_sweeper_stop(struct node_sweeper *sweeper)
{
	if (sweeper != NULL)
		node_periodic_stop(&sweeper->periodic);
}
