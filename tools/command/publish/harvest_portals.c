#include "tools/command/publish/harvest_portals.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/file.h"
#include "tools/command/activity.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/publish_own.h"
#include "tools/harvest/harvest.h"
#include "tools/harvest/skipped.h"
#include "tools/web/outgoing.h"

#define SPOOL_BYTES_MAX ((uint64_t)2000 * 1000 * 1000)
#define MEMBER_PACKS    3 /* a member's share of the spool, in packs of the largest size */
#define KEEP_S          86400
#define CACHE_KEEP_S    (90 * 86400L)
#define FETCH_S         1800
#define HOSTED_FETCH_S  600

/* Returns the answer, or NULL.  client may be NULL. */
static struct catalog_value *ask(struct node_client *client, struct catalog_value *request)
{
	struct catalog_value *answer = NULL;
	struct node_error error;

	if (client != NULL)
		return node_client_call(client, request, &answer, &error) == 0 ? answer : NULL;
	catalog_value_free(request);
	return NULL;
}

/* The same on a new connection, for a hosted member unless that is "". */
static struct catalog_value *ask_as(const char *dir, const char *member, bool may_open,
				    struct catalog_value *request)
{
	struct catalog_value *acting = NULL, *answer;
	struct node_client *client = NULL;
	struct node_error error;

	if (node_client_open_socket(dir, &client, &error) != 0 &&
	    (!may_open ||
	     node_client_open_restricted(dir, NODE_RESTRICTED_READ, &client, &error) != 0))
		client = NULL;
	if (member[0] != '\0') {
		acting = tools_call_request("act-as");
		catalog_map_text(&acting, "member", member);
		acting = ask(client, acting);
	}
	answer = ask(member[0] == '\0' || acting != NULL ? client : NULL, request);
	catalog_value_free(acting);
	node_client_close(client);
	return answer;
}

/* Returns false if the member certainly has no portal. */
static bool add_member(const char *dir, const char *member, bool may_open, struct tools_plan *plan)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer;
	const struct catalog_value *list;
	bool has_portal;

	catalog_map_bool(&request, "counts", false);
	answer = ask_as(dir, member, may_open, request);
	has_portal = answer == NULL;
	list = catalog_value_get(answer, "sources");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		tools_plan_add_portal(plan, member, catalog_value_at(list, i, NULL));
		has_portal |=
			strcmp(catalog_value_get_text(catalog_value_at(list, i, NULL), "kind"),
			       "portal") == 0;
	}
	catalog_value_free(answer);
	return has_portal;
}

/* While the store is unchanged, only the hosted members that had a portal are asked again. */
void tools_harvest_portals_add(const char *dir, bool may_open, struct tools_plan *plan)
{
	static struct tools_activity activity; /* a process serves one node */
	static struct catalog_value *hosted, *without_portal;
	const struct catalog_value *members;

	if (tools_activity_check(&activity, dir) || hosted == NULL) {
		catalog_value_free(hosted);
		catalog_value_free(without_portal);
		without_portal = catalog_map_new();
		hosted = ask_as(dir, "", false, tools_call_request("hosted"));
	}
	members = catalog_value_get(hosted, "members");
	(void)add_member(dir, "", may_open, plan);
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");

		if (strcmp(catalog_value_get_text(member, "state"), "member") == 0 &&
		    catalog_value_get(member, "moved_to") == NULL &&
		    catalog_value_get(without_portal, name) == NULL &&
		    !add_member(dir, name, false, plan))
			catalog_map_named(&without_portal, name, catalog_value_new_null());
	}
}

char *tools_harvest_portals_mapping(const char *dir, const char *member, const char *name,
				    const char *url)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer;
	const struct catalog_value *list;
	char *copy = NULL;

	catalog_map_bool(&request, "counts", false);
	catalog_map_optional(&request, "name", name);
	answer = ask_as(dir, member, name != NULL && member[0] == '\0', request);
	list = catalog_value_get(answer, "sources");
	for (size_t i = 0; copy == NULL && i < catalog_value_count(list); i++) {
		const struct catalog_value *source = catalog_value_at(list, i, NULL);
		const struct catalog_value *portal = catalog_value_get(source, "portal");
		const char *text =
			catalog_value_get_text(catalog_value_get(source, "layout"), "mapping");

		if (text[0] != '\0' &&
		    (name != NULL || strcmp(catalog_value_get_text(portal, "url"), url) == 0))
			copy = strdup(text);
	}
	catalog_value_free(answer);
	return copy;
}

static struct catalog_value *request_about(const char *op, const struct tools_plan_source *source)
{
	struct catalog_value *request = tools_call_request(op);

	catalog_map_text(&request, "name",
			 source->portal != NULL ? catalog_value_get_text(source->portal, "name")
						: source->name);
	return request;
}

bool tools_harvest_portals_is_stale(const char *dir, const struct tools_plan_source *source)
{
	struct catalog_value *answer = source->portal == NULL
					       ? NULL
					       : ask_as(dir, tools_plan_hosted(source), true,
							request_about("source-list", source));
	const struct catalog_value *portal = catalog_value_get(
		catalog_value_first(catalog_value_get(answer, "sources")), "portal");
	bool is_stale = answer != NULL &&
			(strcmp(catalog_value_get_text(portal, "url"), source->url) != 0 ||
			 catalog_value_get_bool(portal, "review") !=
				 catalog_value_get_bool(catalog_value_get(source->portal, "portal"),
							"review"));

	catalog_value_free(answer);
	return is_stale;
}

void tools_harvest_portals_fail(const char *dir, const struct tools_plan_source *source,
				const char *problem, bool has_counts)
{
	struct catalog_value *request = request_about("source-result", source), *answer, *result;
	const struct catalog_value *stored;

	answer =
		ask_as(dir, tools_plan_hosted(source), false, request_about("source-list", source));
	stored = catalog_value_get(catalog_value_first(catalog_value_get(answer, "sources")),
				   "result");
	result = stored != NULL ? catalog_value_clone(stored) : catalog_map_new();
	catalog_value_free(answer);
	if (!has_counts)
		catalog_map_value(&result, "counts", catalog_map_new());
	catalog_map_count(&result, "time", (uint64_t)time(NULL));
	catalog_map_text(&result, "problem", problem);
	catalog_map_value(&request, "result", result);
	catalog_value_free(ask_as(dir, tools_plan_hosted(source), false, request));
}

static int write_pack(const struct tools_spool_file *file, const struct tools_harvest *harvest,
		      uint64_t bytes_max, struct node_error *error)
{
	const struct tools_pages *pages = tools_harvest_pages(harvest);
	const struct catalog_value *skipped = tools_harvest_skipped(harvest);
	struct catalog_value *header = catalog_map_new(), *list = catalog_value_new_list();
	uint64_t bytes = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < pages->count; i++) {
		struct catalog_value *page = catalog_map_new();
		struct stat status = {0};

		r = stat(pages->items[i].path, &status) == 0 ? 0 : -errno;
		bytes += (uint64_t)status.st_size;
		catalog_map_text(&page, "url", pages->items[i].url);
		catalog_map_text(&page, "type", pages->items[i].type);
		catalog_map_count(&page, "bytes", (uint64_t)status.st_size);
		catalog_map_bool(&page, "supplement", pages->items[i].is_supplement);
		catalog_map_push(&r, list, page);
	}
	catalog_map_text(&header, "url", tools_harvest_url(harvest));
	catalog_map_bool(&header, "paged", tools_harvest_is_paged(harvest));
	catalog_map_bool(&header, "whole",
			 tools_harvest_doubt(harvest)[0] == '\0' &&
				 catalog_value_count(tools_harvest_retained(harvest)) == 0 &&
				 tools_skipped_are_named(skipped));
	catalog_map_optional(&header, "format", tools_harvest_page_format(harvest));
	if (skipped != NULL)
		catalog_map_value(&header, "skipped", catalog_value_clone(skipped));
	catalog_map_value(&header, "pages", list);
	if (r == 0 && bytes <= bytes_max)
		return tools_spool_write(file, header, pages, error);
	catalog_value_free(header);
	return node_error_set(error, -EIO, "cannot store the catalogue: %s",
			      node_error_words(r != 0 ? r : -EFBIG));
}

static int download(const struct tools_call *call, const struct tools_spool_file *file,
		    const char *url, struct tools_harvest_options *options,
		    struct node_error *error)
{
	const struct node_reader_options limits = {.is_interrupted = tools_interrupt_came};
	struct tools_harvest *harvest = NULL;
	char runs[NODE_DATADIR_PATH_BYTES];
	int r;

	if (node_reader_new(&limits, &options->reader) != 0)
		return node_error_set(error, -ENOMEM, "out of memory");
	tools_outgoing_load(call);
	r = tools_harvest_new(url, options, &harvest, error);
	/* Later runs would publish the pages that the reviewer did not see. */
	if (r == 0 && tools_harvest_broken(harvest)->text[0] != '\0')
		r = node_error_copy(error, -EIO, tools_harvest_broken(harvest));
	if (r == 0 && tools_harvest_pages(harvest)->count > 0 &&
	    tools_publish_own_refuse(call, options->reader, tools_harvest_pages(harvest)->items) !=
		    0)
		r = node_error_set(error, -EINVAL,
				   "%.300s may be a node of this federation, whose listings would "
				   "be duplicated",
				   url);
	if (r == 0)
		r = write_pack(file, harvest, options->limits.bytes_max, error);
	/* Automatic runs must read the catalogue that was reviewed. */
	if (r == 0 && file->member[0] == '\0' &&
	    node_datadir_path(file->dir, NODE_DATADIR_HARVEST "/portals", runs, NULL) == 0)
		tools_harvest_share_protocol(harvest, runs);
	tools_harvest_free(harvest, true);
	node_reader_free(options->reader);
	return r;
}

static uint64_t cached_bytes; /* nftw() passes no argument */

/* Remove old files, responses beyond the size limit, and empty directories.  A response's name is a
 * number; the other files record the protocol. */
static int prune(const char *path, const struct stat *status, int type, struct FTW *place)
{
	if (type != FTW_DP && status->st_mtime >= time(NULL) - CACHE_KEEP_S &&
	    (isdigit((unsigned char)path[place->base]) == 0 ||
	     (cached_bytes += (uint64_t)status->st_size) <= TOOLS_SPOOL_PACK_MAX))
		return 0;
	return place->level == 0 || remove(path) == 0 || type == FTW_DP ? 0 : -1;
}

/* Lock and prune the cache for these downloads.  It is separate from that of the operator's
 * harvests, which may contain responses from private addresses.  Returns a descriptor, or a
 * negative errno. */
static int open_cache(const char *dir, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	struct stat status;
	int fd, r;

	if (geteuid() == 0 && stat(dir, &status) == 0 && status.st_uid != 0)
		return -EACCES; /* root would follow another user's links */
	if (node_datadir_path(dir, NODE_DATADIR_HARVEST, ret_path, NULL) == 0)
		(void)node_file_mkdir(ret_path, 0700); /* open() reports a failure */
	if (node_datadir_path(dir, NODE_DATADIR_HARVEST "/review", ret_path, NULL) != 0)
		return -ENAMETOOLONG;
	(void)node_file_mkdir(ret_path, 0700); /* likewise */
	fd = open(ret_path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	cached_bytes = 0;
	if (flock(fd, LOCK_EX) == 0 && nftw(ret_path, prune, 4, FTW_DEPTH | FTW_PHYS) == 0)
		return fd;
	r = -errno;
	(void)close(fd); /* only read */
	return r;
}

static uint64_t bytes_used(const char *dir, const char *member)
{
	return tools_spool_each(&(struct tools_spool_file){.dir = dir, .member = member}, NULL,
				NULL)
		.bytes;
}

int tools_harvest_portals_fetch(const struct tools_call *call, const struct tools_spool_file *file,
				const char *url, struct node_error *ret_error)
{
	const char *private = tools_call_option(call, "private-addresses");
	bool is_hosted = file->member[0] != '\0';
	uint64_t bytes_max = is_hosted ? TOOLS_SPOOL_HOSTED_MAX : TOOLS_SPOOL_PACK_MAX;
	char cache[NODE_DATADIR_PATH_BYTES];
	struct tools_harvest_options options = {
		.dir = cache,
		.keeps_little = true,
		.limits = {.may_private = private != NULL && strcmp(private, "yes") == 0,
			   .may_first = private != NULL && strcmp(private, "given") == 0,
			   .tries = 3,
			   .a_minute = 120,
			   .bytes_max = bytes_max,
			   .seconds_max = is_hosted ? HOSTED_FETCH_S : FETCH_S}};
	char *mapping;
	int lock, r;

	if (!catalog_url_is_http(url))
		return node_error_set(ret_error, -EINVAL, "a portal needs an http or https URL");
	if (bytes_used(file->dir, NULL) + bytes_max > SPOOL_BYTES_MAX ||
	    bytes_used(file->dir, file->member) + bytes_max > MEMBER_PACKS * bytes_max)
		return node_error_set(ret_error, -EDQUOT,
				      "the spool is full; open the waiting drafts in the editor, "
				      "or try again tomorrow");
	lock = open_cache(file->dir, cache);
	if (lock < 0)
		return node_error_set(ret_error, lock, "cannot use harvest/review: %s",
				      node_error_words(lock));
	mapping = tools_harvest_portals_mapping(
		file->dir, file->member, strcmp(file->kind, "run") == 0 ? file->key : NULL, url);
	options.mapping = mapping;
	options.mapping_name = "mapping";
	r = download(call, file, url, &options, ret_error);
	free(mapping);
	(void)close(lock); /* only read */
	return r;
}

static void answer_request(void *arg, const struct tools_spool_file *request,
			   const struct stat *status)
{
	const struct tools_call *call = *(const struct tools_call **)arg;
	const struct tools_spool_file result = {request->dir, "result", request->member,
						request->key};
	int fd = tools_interrupt_came() ? -1 : tools_spool_open(request), r;
	struct catalog_value *header = tools_spool_header(fd, &(off_t){0});
	struct node_error error;

	(void)status;
	if (fd < 0)
		return;
	(void)close(fd); /* only read */
	r = tools_harvest_portals_fetch(call, &result, catalog_value_get_text(header, "url"),
					&error);
	catalog_value_free(header);
	if (r != 0 && tools_interrupt_came())
		return;
	if (r != 0) {
		header = catalog_map_of("problem", catalog_value_new_string(error.text));
		catalog_map_text(&header, "kind", error.kind);
		if (tools_spool_write(&result, header, NULL, &error) != 0)
			tools_terminal_say(&call->err, "warning: %s", error.text);
	}
	(void)tools_spool_remove(request); /* it may have expired */
}

uint64_t tools_harvest_portals_serve(const struct tools_call *call, const char *dir)
{
	if (call->word_count > 0)
		return 0;
	tools_spool_expire(dir, NULL, (int64_t)time(NULL) - KEEP_S);
	return tools_spool_each(&(struct tools_spool_file){.dir = dir, .kind = "request"},
				answer_request, &call)
		.count;
}
