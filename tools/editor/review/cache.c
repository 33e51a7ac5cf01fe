#include "tools/editor/review/cache.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "tools/quality/overdue.h"

/* Everything that a report depends on. */
struct version {
	uint64_t entries, link_run;
	uint64_t amendment; /* which may have truncated the log */
	int64_t day;
};

struct editor_snapshot {
	struct tools_quality_report *report;
	struct version version;
	unsigned references;
};

struct cache {
	struct editor *editor; /* NULL: unused */
	uint64_t last_use;
	struct editor_snapshot *snapshot;
	pthread_t thread;
	struct version building;
	struct timespec deadline; /* requests wait for the thread until then */
	int failure;              /* of the last build, until a request reports it */
	unsigned waiting_count;   /* requests that wait for the thread */
	bool has_thread, is_building;
	struct node_error error;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t finished = PTHREAD_COND_INITIALIZER;
static struct cache caches[1 + EDITOR_CACHE_TENANTS_MAX]; /* the first is the host's */
static uint64_t use_count;

/* The caller holds the mutex in this and the next two functions. */
static void release(struct editor_snapshot *snapshot)
{
	if (snapshot == NULL || --snapshot->references > 0)
		return;
	tools_quality_report_free(snapshot->report);
	free(snapshot);
}

static void clear(struct cache *cache)
{
	if (cache->has_thread)
		pthread_join(cache->thread, NULL);
	release(cache->snapshot);
	*cache = (struct cache){0};
}

/* Returns NULL if reports of other tenants are being built in all places. */
static struct cache *find_cache(struct editor *editor)
{
	struct cache *found = editor == editor->host ? &caches[0] : NULL, *oldest = NULL;

	for (size_t i = 1; found == NULL && i <= EDITOR_CACHE_TENANTS_MAX; i++) {
		struct cache *cache = &caches[i];

		if (cache->editor == editor)
			found = cache;
		else if (!cache->is_building && cache->waiting_count == 0 &&
			 (oldest == NULL || cache->last_use < oldest->last_use))
			oldest = cache;
	}
	if (found == NULL && oldest != NULL) {
		clear(oldest);
		found = oldest;
	}
	if (found != NULL && found->editor == NULL) /* a running thread reads this field */
		found->editor = editor;
	if (found != NULL)
		found->last_use = ++use_count;
	return found;
}

/* Whether a snapshot lacks nothing but new entries. */
static bool can_update(const struct editor_snapshot *snapshot, const struct version *version)
{
	return snapshot != NULL && snapshot->version.entries <= version->entries &&
	       snapshot->version.amendment == version->amendment &&
	       snapshot->version.link_run == version->link_run &&
	       snapshot->version.day == version->day;
}

/* The caller holds the mutex. */
static bool is_current(const struct cache *cache, const struct version *version)
{
	return can_update(cache->snapshot, version) &&
	       cache->snapshot->version.entries == version->entries;
}

static void *build(void *arg)
{
	struct cache *cache = arg;
	struct editor *editor = cache->editor;
	const struct editor_snapshot *base = cache->snapshot; /* only this thread replaces it */
	struct editor_snapshot *snapshot = calloc(1, sizeof *snapshot);
	struct node_error error = {.text = "out of memory"};
	char member[EDITOR_MEMBER_BYTES];
	struct node_client *client = NULL;
	int r = snapshot != NULL ? editor_member(editor, member, &error) : -ENOMEM;

	if (r == 0)
		r = editor_connect(editor, &client, &error);
	if (r == 0 && can_update(base, &cache->building))
		r = tools_quality_report_update(client, member, base->report, base->version.entries,
						time(NULL), &snapshot->report, &error);
	else if (r == 0)
		r = tools_quality_report_new(client, member, NULL, time(NULL), &snapshot->report,
					     &error);
	node_client_close(client);
	pthread_mutex_lock(&mutex);
	if (r == 0) {
		snapshot->version = cache->building;
		snapshot->references = 1;
		release(cache->snapshot);
		cache->snapshot = snapshot;
	} else {
		free(snapshot);
		cache->error = error;
	}
	cache->failure = r;
	cache->is_building = false;
	pthread_cond_broadcast(&finished);
	pthread_mutex_unlock(&mutex);
	return NULL;
}

/* Start a build unless one is running, and wait for it until its deadline. The caller holds the
 * mutex. */
static int refresh(struct cache *cache, struct editor_request *request,
		   const struct version *version)
{
	int r = 0;

	if (!cache->is_building && cache->failure == 0) {
		if (cache->has_thread)
			pthread_join(cache->thread, NULL);
		cache->building = *version;
		r = -pthread_create(&cache->thread, NULL, build, cache);
		cache->has_thread = cache->is_building = r == 0;
		if (r != 0)
			return node_error_set(&request->error, r, "cannot start a thread: %s",
					      node_error_words(r));
		(void)clock_gettime(CLOCK_MONOTONIC, &cache->deadline); /* cannot fail */
		cache->deadline.tv_sec += EDITOR_CACHE_WAIT_S;
	}
	cache->waiting_count++;
	for (struct timespec deadline = cache->deadline; cache->is_building && r == 0;)
		r = pthread_cond_clockwait(&finished, &mutex, CLOCK_MONOTONIC, &deadline);
	cache->waiting_count--;
	r = cache->failure;
	cache->failure = 0;
	if (r != 0)
		request->error = cache->error;
	return r;
}

static int ask(struct editor_request *request, const char *op, struct catalog_value **ret_answer)
{
	return editor_request_ask(request, catalog_map_of("op", catalog_value_new_string(op)),
				  ret_answer);
}

static int read_version(struct editor_request *request, struct version *ret_version,
			struct editor_cached *ret_cached)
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
		ret_cached->listing_count = catalog_value_get_count(member, "live");
		ret_cached->shown_count = node_display_shown(member, "live");
	}
	ret_version->link_run = catalog_value_get_count(catalog_value_get(links, "summary"), "run");
	ret_version->amendment =
		catalog_value_get_count(catalog_value_get(status, "federation"), "amendment");
	ret_version->day = request->page.now_s / TOOLS_QUALITY_DAY_S;
	catalog_value_free(status);
	catalog_value_free(links);
	return r;
}

int editor_cache_take(struct editor_request *request, struct editor_cached *ret_cached)
{
	struct version version = {0};
	struct cache *cache;
	int r;

	*ret_cached = (struct editor_cached){0};
	r = read_version(request, &version, ret_cached);
	if (r != 0)
		return r;
	pthread_mutex_lock(&mutex);
	cache = find_cache(request->editor);
	if (cache != NULL && !is_current(cache, &version))
		r = refresh(cache, request, &version);
	ret_cached->is_updating = r == 0 && (cache == NULL || !is_current(cache, &version));
	if (r == 0 && cache != NULL && cache->snapshot != NULL) {
		cache->snapshot->references++;
		ret_cached->snapshot = cache->snapshot;
		ret_cached->report = cache->snapshot->report;
	}
	pthread_mutex_unlock(&mutex);
	return r;
}

void editor_cache_return(struct editor_cached *cached)
{
	pthread_mutex_lock(&mutex);
	release(cached->snapshot);
	pthread_mutex_unlock(&mutex);
	*cached = (struct editor_cached){0};
}

void editor_cache_close(struct editor *editor)
{
	for (size_t i = 0; editor == editor->host && i <= EDITOR_CACHE_TENANTS_MAX; i++)
		clear(&caches[i]);
}
