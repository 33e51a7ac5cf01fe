#include "tools/editor/home/cache.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/quality/overdue.h"

/* Everything that a report depends on. */
struct version {
	uint64_t entries, link_run;
	int64_t day;
};

struct tools_editor_snapshot {
	struct tools_quality_report *report;
	struct version version;
	unsigned references;
};

static struct {
	pthread_mutex_t mutex;
	pthread_cond_t finished;
	struct tools_editor_snapshot *snapshot;
	pthread_t thread;
	bool has_thread, is_building;
	struct version building;
	struct timespec deadline; /* requests wait for the thread until then */
	int failure;              /* of the last build, until a request reports it */
	struct node_error error;
} cache = {.mutex = PTHREAD_MUTEX_INITIALIZER, .finished = PTHREAD_COND_INITIALIZER};

/* The caller holds the mutex in this and the next function. */
static void release(struct tools_editor_snapshot *snapshot)
{
	if (snapshot == NULL || --snapshot->references > 0)
		return;
	tools_quality_report_free(snapshot->report);
	free(snapshot);
}

static bool is_current(const struct version *version)
{
	const struct tools_editor_snapshot *snapshot = cache.snapshot;

	return snapshot != NULL && snapshot->version.entries == version->entries &&
	       snapshot->version.link_run == version->link_run &&
	       snapshot->version.day == version->day;
}

static void *build(void *arg)
{
	struct tools_editor *editor = arg;
	struct tools_editor_snapshot *snapshot = calloc(1, sizeof *snapshot);
	struct node_error error = {"out of memory"};
	char member[TOOLS_EDITOR_MEMBER_BYTES];
	struct node_client *client = NULL;
	int r = snapshot != NULL ? tools_editor_member(editor, member, &error) : -ENOMEM;

	if (r == 0)
		r = tools_editor_connect(editor, &client, &error);
	if (r == 0)
		r = tools_quality_report_new(client, member, NULL, time(NULL), &snapshot->report,
					     &error);
	node_client_close(client);
	pthread_mutex_lock(&cache.mutex);
	if (r == 0) {
		snapshot->version = cache.building;
		snapshot->references = 1;
		release(cache.snapshot);
		cache.snapshot = snapshot;
	} else {
		free(snapshot);
		cache.error = error;
	}
	cache.failure = r;
	cache.is_building = false;
	pthread_cond_broadcast(&cache.finished);
	pthread_mutex_unlock(&cache.mutex);
	return NULL;
}

/* Start a build unless one is running, and wait for it until its deadline. The caller holds the
 * mutex. */
static int refresh(struct tools_editor_request *request, const struct version *version)
{
	int r = 0;

	if (!cache.is_building && cache.failure == 0) {
		if (cache.has_thread)
			pthread_join(cache.thread, NULL);
		r = -pthread_create(&cache.thread, NULL, build, request->editor);
		cache.has_thread = cache.is_building = r == 0;
		if (r != 0)
			return node_error_set(&request->error, r, "cannot start a thread: %s",
					      node_error_words(r));
		cache.building = *version;
		(void)clock_gettime(CLOCK_MONOTONIC, &cache.deadline); /* cannot fail */
		cache.deadline.tv_sec += TOOLS_EDITOR_CACHE_WAIT_S;
	}
	for (struct timespec deadline = cache.deadline; cache.is_building && r == 0;)
		r = pthread_cond_clockwait(&cache.finished, &cache.mutex, CLOCK_MONOTONIC,
					   &deadline);
	r = cache.failure;
	cache.failure = 0;
	if (r != 0)
		request->error = cache.error;
	return r;
}

static int ask(struct tools_editor_request *request, const char *op,
	       struct catalog_value **ret_answer)
{
	return tools_editor_request_ask(request, catalog_map_of("op", catalog_value_new_string(op)),
					ret_answer);
}

static int read_version(struct tools_editor_request *request, struct version *ret_version,
			uint64_t *ret_listing_count)
{
	struct catalog_value *status = NULL, *links = NULL;
	int r = ask(request, "status", &status);
	const struct catalog_value *members = catalog_value_get(status, "members");

	if (r == 0)
		r = ask(request, "dead-links", &links);
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);

		if (strcmp(catalog_value_get_text(member, "name"), request->member) != 0)
			continue;
		ret_version->entries = catalog_value_get_count(member, "entries");
		*ret_listing_count = catalog_value_get_count(member, "live");
	}
	ret_version->link_run = catalog_value_get_count(catalog_value_get(links, "summary"), "run");
	ret_version->day = request->page.now_s / TOOLS_QUALITY_DAY_S;
	catalog_value_free(status);
	catalog_value_free(links);
	return r;
}

int tools_editor_cache_take(struct tools_editor_request *request,
			    struct tools_editor_cached *ret_cached)
{
	struct version version = {0};
	int r;

	*ret_cached = (struct tools_editor_cached){0};
	r = read_version(request, &version, &ret_cached->listing_count);
	if (r != 0)
		return r;
	pthread_mutex_lock(&cache.mutex);
	if (!is_current(&version))
		r = refresh(request, &version);
	ret_cached->is_updating = r == 0 && !is_current(&version);
	if (r == 0 && cache.snapshot != NULL) {
		cache.snapshot->references++;
		ret_cached->snapshot = cache.snapshot;
		ret_cached->report = cache.snapshot->report;
	}
	pthread_mutex_unlock(&cache.mutex);
	return r;
}

void tools_editor_cache_return(struct tools_editor_cached *cached)
{
	pthread_mutex_lock(&cache.mutex);
	release(cached->snapshot);
	pthread_mutex_unlock(&cache.mutex);
	*cached = (struct tools_editor_cached){0};
}

void tools_editor_cache_close(struct tools_editor *editor)
{
	(void)editor;
	if (cache.has_thread)
		pthread_join(cache.thread, NULL);
	release(cache.snapshot);
	cache.snapshot = NULL;
	cache.has_thread = false;
}
