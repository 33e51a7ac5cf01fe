/* tools/command/operate/links.c - checks each URL once, however many listings have it.  Hosts are
 * checked concurrently and in round-robin order, so that each host gets a pause between requests
 * without delaying the whole run. */
#include "tools/command/operate/links.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "catalog/base/array.h"
#include "catalog/base/hash.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "node/home/jsonfile.h"
#include "node/home/link_report.h"
#include "tools/command/call.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/command/sheet.h"
#include "tools/command/table.h"
#include "tools/harvest/link_check.h"
#include "tools/web/web_options.h"

/* --- first failures --------------------------------------------------------------------------- */

/* Remembers between runs of `fedcat links` when each URL first failed, as {hash of the URL: day} in
 * the node directory.  The hash keeps erased URLs out of backups.
 */

#define BYTES_MAX ((size_t)256 * 1024 * 1024)

/* Load the saved map, or an empty one.  The caller owns it; NULL when out of memory. */
static struct catalog_value *load_since(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *since = NULL;
	int r = tools_call_dir(call, dir) == 0
			? node_link_report_find(dir, NODE_DATADIR_LINKS, path)
			: -EINVAL;

	if (r == 0)
		r = node_jsonfile_load(path, BYTES_MAX, &since, NULL);
	return r == 0 ? since : catalog_value_new_map(); /* every failure then counts as new */
}

/* The same for a hosted member, from its last report, whose links fit on one page. */
static struct catalog_value *load_hosted_since(const struct tools_call *call, const char *hosted)
{
	struct catalog_value *since = catalog_map_new(), *head = NULL, *page = NULL;
	const struct catalog_value *dead;
	char dir[NODE_DATADIR_PATH_BYTES];

	if (tools_call_dir(call, dir) == 0 && node_link_report_read(dir, hosted, 0, &head) == 0)
		(void)node_link_report_read(dir, hosted, catalog_value_get_int(head, "after", 0),
					    &page); /* else every failure counts as new */
	dead = catalog_value_get(page, "links");
	for (size_t i = 0; i < catalog_value_count(dead); i++) {
		const struct catalog_value *one = catalog_value_at(dead, i, NULL);

		catalog_map_text(&since, catalog_value_get_text(one, "key"),
				 catalog_value_get_text(one, "since"));
	}
	catalog_value_free(head);
	catalog_value_free(page);
	return since;
}

/* Return a URL's day, or "", and get its key. */
static const char *since_of(const struct catalog_value *since, const char *url,
			    char ret_key[CATALOG_HASH_HEX_BYTES])
{
	node_link_report_key(url, ret_key);
	/* Until version 0.3.0, the key was the URL. */
	return catalog_value_get_text(since, catalog_value_get(since, url) != NULL ? url : ret_key);
}

/* Save the map for the next run, or report why it cannot be saved. */
static void save_since(const struct tools_call *call, const struct catalog_value *since)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error = {.text = "out of memory"};
	struct catalog_buffer text = {0};
	int r = tools_call_dir(call, dir) == 0
			? 0
			: node_error_set(&error, -EINVAL, "no node directory");

	if (r == 0)
		r = catalog_json_write(since, CATALOG_JSON_COMPACT, &text);
	if (r == 0)
		r = node_link_report_save(dir, NODE_DATADIR_LINKS, catalog_buffer_span(&text),
					  &error);
	catalog_buffer_close(&text);
	if (r != 0)
		tools_terminal_print(&call->err,
				     "fedcat: cannot save the dates of broken links: %s\n",
				     error.text);
}

/* --- the command ------------------------------------------------------------------------------ */

#define SHOWN_MAX 50 /* links in the table */
#define DAY_BYTES 11

/* For each hosted member. */
#define HOSTED_URLS_MAX    1000
#define HOSTED_SECONDS_MAX 1800

struct address {
	struct tools_link_check link; /* its URL is borrowed from a link */
	size_t turn;                  /* position among the URLs of its host */
	char since[DAY_BYTES];        /* date of the first failure; "" if good */
};

/* A file of a listing. */
struct link {
	char *id, *title; /* of the listing */
	char *file;       /* its title, or "file 2" */
	char *url;
	struct address *address;
};

struct links {
	const struct tools_call *call;
	const char *hosted; /* NULL: the node's own member */
	struct link *list;
	size_t count, room;
	struct address *addresses; /* sorted by URL */
	size_t address_count;
	size_t counts[TOOLS_LINK_UNASKED + 1]; /* of addresses, by state */
	bool is_cut_short;
};

static int out_of_memory(const struct links *links)
{
	return tools_call_fail(links->call, TOOLS_EXIT_FAILED, "out of memory");
}

/* --- collecting links ------------------------------------------------------------------------ */

static void free_link(struct link *link)
{
	free(link->id);
	free(link->title);
	free(link->file);
	free(link->url);
}

/* Add a copy of like with this URL.  Returns 0, -ENOMEM. */
static int add_link(struct links *links, const struct link *like, const char *url)
{
	struct link link = {strdup(like->id), strdup(like->title), strdup(like->file), strdup(url),
			    NULL};
	int r = CATALOG_ARRAY_RESERVE(&links->list, &links->room, links->count + 1);

	if (r != 0 || link.id == NULL || link.title == NULL || link.file == NULL ||
	    link.url == NULL) {
		free_link(&link);
		return -ENOMEM;
	}
	links->list[links->count++] = link;
	return 0;
}

static int add_listing(struct links *links, const char *id, const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *title =
		catalog_listing_text(catalog_value_get(listing, "title"), links->call->lang, NULL);
	const char *sample =
		catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_SAMPLE);
	int r = 0;

	/* A sample that is among the files is checked or skipped below. */
	if (links->hosted != NULL && sample[0] != '\0' &&
	    catalog_values_find(files, "downloadURL", sample) == NULL) {
		char unnamed[] = ""; /* a hosted member's links are not printed */

		r = add_link(links,
			     &(struct link){.id = unnamed, .title = unnamed, .file = unnamed},
			     sample);
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *download = catalog_value_get_text(file, "downloadURL");
		const char *access = catalog_value_get_text(file, "accessURL");
		const char *name = catalog_listing_text(catalog_value_get(file, "title"),
							links->call->lang, NULL);
		char number[32];

		(void)snprintf(number, sizeof number, "file %zu", i + 1);

		const struct link like = {
			.id = (char *)(uintptr_t)id,
			.title = (char *)(uintptr_t)(title != NULL ? title : ""),
			.file = (char *)(uintptr_t)(name != NULL ? name : number)};

		if (download[0] != '\0' && !catalog_attached_read(id, file, NULL))
			r = add_link(links, &like, download);
		if (r == 0 && access[0] != '\0' && strcmp(access, download) != 0)
			r = add_link(links, &like, access);
	}
	return r;
}

/* Collect the links of all listings of the member.  Returns 0 or an exit status. */
static int gather(struct links *links, struct node_client *client)
{
	struct catalog_value *status_answer = NULL, *answer = NULL;
	const char *member = links->hosted;
	char *after = NULL;
	int status = 0;

	if (member == NULL) {
		status = tools_call_ask(links->call, client, tools_call_request("status"),
					&status_answer);
		member = catalog_value_text(catalog_value_get(status_answer, "member"));
	}
	if (status == 0 && member == NULL)
		status = tools_call_fail(
			links->call, TOOLS_EXIT_REFUSED,
			"nothing to check: this node awaits admission or has no member key");
	while (status == 0) {
		struct catalog_value *request = tools_call_request("export");
		const struct catalog_value *items;
		int r = 0;

		catalog_map_optional(&request, "member", member);
		catalog_map_optional(&request, "after", after);
		status = tools_call_ask(links->call, client, request, &answer);
		free(after);
		after = NULL;
		items = catalog_value_get(answer, "items");
		for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
			const struct catalog_value *item = catalog_value_at(items, i, NULL);

			r = add_listing(links, catalog_value_get_text(item, "id"),
					catalog_value_get(item, "listing"));
		}
		if (status == 0 && r == 0 && catalog_value_get_text(answer, "after")[0] != '\0') {
			after = strdup(catalog_value_get_text(answer, "after"));
			r = after == NULL ? -ENOMEM : 0;
		}
		catalog_value_free(answer);
		answer = NULL;
		if (r != 0)
			status = out_of_memory(links);
		if (after == NULL)
			break;
	}
	free(after);
	catalog_value_free(status_answer);
	return status;
}

/* --- scheduling ------------------------------------------------------------------------------ */

static int by_url(const void *a, const void *b)
{
	const struct link *const *left = a, *const *right = b;

	return strcmp((*left)->url, (*right)->url);
}

static int by_turn(const void *a, const void *b)
{
	const struct address *const *left = a, *const *right = b;

	if ((*left)->turn != (*right)->turn)
		return (*left)->turn < (*right)->turn ? -1 : 1;
	return strcmp((*left)->link.url, (*right)->link.url);
}

static bool has_same_host(const char *a, const char *b)
{
	size_t len = strstr(a, "://") == NULL ? 0 : (size_t)(catalog_url_split(a).path - a);

	return len > 0 && strncmp(a, b, len) == 0 && strchr("/?#", b[len]) != NULL;
}

/* Create one address for each distinct URL, and number it within its host.  Returns 0, -ENOMEM. */
static int find_addresses(struct links *links)
{
	struct link **sorted = calloc(links->count + 1, sizeof(void *));
	const char *before = "";
	size_t hosts = 0;

	links->addresses = calloc(links->count + 1, sizeof *links->addresses);
	if (sorted == NULL || links->addresses == NULL) {
		free(sorted);
		return -ENOMEM;
	}
	for (size_t i = 0; i < links->count; i++)
		sorted[i] = &links->list[i];
	qsort(sorted, links->count, sizeof(void *), by_url);
	for (size_t i = 0; i < links->count; i++) {
		const char *url = sorted[i]->url;

		if (links->address_count == 0 || strcmp(before, url) != 0) {
			struct address *next = &links->addresses[links->address_count++];

			next->link.url = url;
			if (has_same_host(before, url))
				next->turn = next[-1].turn + 1;
			else
				hosts++;
			next->link.host = hosts;
			before = url;
		}
		sorted[i]->address = &links->addresses[links->address_count - 1];
	}
	free(sorted);
	return 0;
}

struct showing {
	struct tools_progress progress;
	size_t total;
	bool is_shown;
};

/* A tools_link_check_progress. */
static void show_progress(void *arg, size_t done)
{
	struct showing *showing = arg;
	char count[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 20];

	if (!showing->is_shown)
		return;
	tools_output_count(done, count);
	(void)snprintf(words, sizeof words, "%s URL%s", count, done == 1 ? "" : "s");
	tools_progress_update(&showing->progress, done, showing->total, words,
			      tools_progress_now_ms());
}

/* Check each address.  Returns 0, -EINTR, -ETIMEDOUT, -ENOMEM. */
static int ask_all(struct links *links, const struct tools_web_limits *limits)
{
	struct address **order = calloc(links->address_count + 1, sizeof(void *));
	struct tools_link_check **asked = calloc(links->address_count + 1, sizeof(void *));
	size_t count =
		MIN(links->address_count, links->hosted != NULL ? HOSTED_URLS_MAX : SIZE_MAX);
	struct showing showing = {.total = count, .is_shown = !links->call->json};
	int r = order == NULL || asked == NULL ? -ENOMEM : 0;

	tools_progress_init(&showing.progress, &links->call->err, tools_progress_now_ms());
	for (size_t i = 0; r == 0 && i < links->address_count; i++)
		order[i] = &links->addresses[i];
	if (r == 0)
		qsort(order, links->address_count, sizeof(void *), by_turn);
	for (size_t i = 0; r == 0 && i < links->address_count; i++)
		asked[i] = &order[i]->link;
	if (r == 0 && count > 0)
		r = tools_link_check_run(asked, count, limits, show_progress, &showing);
	links->is_cut_short = r != 0 || count < links->address_count;
	for (size_t i = 0; i < links->address_count; i++)
		links->counts[links->addresses[i].link.outcome.state] +=
			links->addresses[i].link.is_asked;
	tools_progress_clear(&showing.progress);
	free(order);
	free(asked);
	return r;
}

/* Determine and save the date since which each bad address has failed.  Returns 0, -ENOMEM. */
static int find_since(struct links *links)
{
	struct catalog_value *before = links->hosted != NULL
					       ? load_hosted_since(links->call, links->hosted)
					       : load_since(links->call);
	struct catalog_value *now = catalog_value_new_map();
	char today[DAY_BYTES] = "";
	time_t time_now = time(NULL);
	struct tm parts;
	int r = before == NULL || now == NULL ? -ENOMEM : 0;

	if (gmtime_r(&time_now, &parts) != NULL)
		(void)strftime(today, sizeof today, "%Y-%m-%d", &parts);
	for (size_t i = 0; r == 0 && i < links->address_count; i++) {
		struct address *address = &links->addresses[i];
		char key[CATALOG_HASH_HEX_BYTES];
		const char *since = since_of(before, address->link.url, key);

		if (address->link.is_asked && (address->link.outcome.state == TOOLS_LINK_GOOD ||
					       address->link.outcome.state == TOOLS_LINK_UNASKED))
			continue;
		if (!address->link.is_asked && since[0] == '\0')
			continue;
		(void)snprintf(address->since, sizeof address->since, "%s",
			       since[0] != '\0' ? since : today);
		r = catalog_value_set(now, key, catalog_value_new_string(address->since));
	}
	if (r == 0 && links->hosted == NULL)
		save_since(links->call, now);
	catalog_value_free(before);
	catalog_value_free(now);
	return r;
}

/* Save the dead URLs for `fedcat quality` and the editor.  Returns 0, -ENOMEM. */
static int save_report(const struct links *links)
{
	struct catalog_value *summary = catalog_map_new(), *dead = catalog_value_new_list();
	char dir[NODE_DATADIR_PATH_BYTES], key[CATALOG_HASH_HEX_BYTES];
	struct timespec now = {0};
	struct node_error error;
	int r = dead == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < links->address_count; i++) {
		const struct address *address = &links->addresses[i];
		struct catalog_value *one;

		if (!address->link.is_asked || address->link.outcome.state != TOOLS_LINK_DEAD)
			continue;
		one = catalog_map_new();
		if (links->hosted != NULL)
			catalog_map_text(&one, "key", node_link_report_key(address->link.url, key));
		else
			catalog_map_text(&one, "url", address->link.url);
		catalog_map_text(&one, "since", address->since);
		catalog_map_text(&one, "what", address->link.outcome.what);
		r = catalog_map_append(&one, dead);
	}
	(void)clock_gettime(CLOCK_REALTIME, &now); /* cannot fail with this clock */
	catalog_map_count(&summary, "run",
			  (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000);
	catalog_map_time(&summary, "checked", now.tv_sec);
	catalog_map_bool(&summary, "complete", !links->is_cut_short);
	catalog_map_count(&summary, "addresses", links->address_count);
	catalog_map_count(&summary, "dead", catalog_value_count(dead));
	if (summary == NULL)
		r = -ENOMEM;
	if (r == 0 && tools_call_dir(links->call, dir) == 0 &&
	    node_link_report_write(dir, links->hosted, summary, dead, &error) != 0)
		tools_terminal_print(&links->call->err, "fedcat: cannot save the link report: %s\n",
				     error.text);
	catalog_value_free(summary);
	catalog_value_free(dead);
	return r;
}

/* --- reporting ------------------------------------------------------------------------------- */

static bool is_told(const struct link *link)
{
	assert(link->address != NULL); /* set by find_addresses() */
	return link->address->link.is_asked && link->address->link.outcome.state != TOOLS_LINK_GOOD;
}

static void add_row(struct tools_sheet *sheet, const struct link *link)
{
	const struct address *address = link->address;
	const char *const cells[] = {link->id,
				     link->title,
				     link->file,
				     link->url,
				     tools_link_state_name(address->link.outcome.state),
				     address->link.outcome.what,
				     address->since};

	tools_sheet_add(sheet, cells);
}

/* Returns 0 or an exit status. */
static int write_sheet(const struct links *links)
{
	static const char *const titles[] = {"listing", "title", "file", "address",
					     "state",   "what",  "since"};
	const char *path = tools_call_option(links->call, "output");
	struct tools_sheet *sheet = NULL;
	struct node_error error;
	int r;

	if (path == NULL)
		return 0;
	r = tools_sheet_open(path, titles, sizeof titles / sizeof *titles, &sheet, &error);
	for (size_t i = 0; r == 0 && i < links->count; i++) {
		const struct link *link = &links->list[i];

		if (is_told(link))
			add_row(sheet, link);
	}
	if (r == 0)
		r = tools_sheet_close(sheet, true, &error);
	return r == 0 ? 0 : tools_call_fail_code(links->call, r, &error);
}

static int print_json(const struct links *links)
{
	struct catalog_value *answer = catalog_value_new_map(), *list = catalog_value_new_list();
	int r = 0, status;

	for (size_t i = 0; r == 0 && i < links->count; i++) {
		const struct link *link = &links->list[i];
		const struct tools_link_outcome *outcome = &link->address->link.outcome;
		struct catalog_value *one;

		if (!is_told(link))
			continue;
		one = catalog_value_new_map();
		catalog_map_optional(&one, "id", link->id);
		catalog_map_optional(&one, "title", link->title);
		catalog_map_optional(&one, "file", link->file);
		catalog_map_optional(&one, "url", link->url);
		catalog_map_optional(&one, "state", tools_link_state_name(outcome->state));
		catalog_map_optional(&one, "what", outcome->what);
		if (link->address->since[0] != '\0')
			catalog_map_optional(&one, "since", link->address->since);
		r = catalog_value_append(list, one);
	}
	catalog_map_bool(&answer, "complete", !links->is_cut_short);
	catalog_map_count(&answer, "addresses", links->address_count);
	catalog_map_count(&answer, "good", links->counts[TOOLS_LINK_GOOD]);
	catalog_map_count(&answer, "dead", links->counts[TOOLS_LINK_DEAD]);
	catalog_map_count(&answer, "doubtful", links->counts[TOOLS_LINK_DOUBTFUL]);
	catalog_map_count(&answer, "not_asked", links->counts[TOOLS_LINK_UNASKED]);
	catalog_map_value(&answer, "links", list);
	status = r == 0 ? tools_call_print_json(links->call, answer) : out_of_memory(links);
	catalog_value_free(answer);
	return status;
}

/* Fill the table with the first SHOWN_MAX reported links, and count all of them. */
static int fill(const struct links *links, struct tools_table *table, size_t *ret_told)
{
	size_t told = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < links->count; i++) {
		const struct link *link = &links->list[i];
		const struct address *address = link->address;
		const char *const cells[] = {link->id, link->title, address->since,
					     address->link.outcome.what, link->url};

		if (!is_told(link) || ++told > SHOWN_MAX)
			continue;
		for (size_t k = 0; r == 0 && k < sizeof cells / sizeof *cells; k++)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, cells[k]);
	}
	*ret_told = told;
	return r;
}

static int print_table(const struct links *links)
{
	static const struct tools_table_column columns[] = {{"Listing", TOOLS_TABLE_LEFT, 12},
							    {"Title", TOOLS_TABLE_LEFT, 12},
							    {"Since", TOOLS_TABLE_LEFT, 0},
							    {"Problem", TOOLS_TABLE_LEFT, 20},
							    {"URL", TOOLS_TABLE_LEFT, 20}};
	const struct tools_terminal *t = &links->call->out;
	struct tools_table *table = NULL;
	char total[TOOLS_OUTPUT_TEXT_BYTES];
	size_t told = 0;
	int r = tools_table_new(columns, sizeof columns / sizeof *columns, &table);

	if (r == 0)
		r = fill(links, table, &told);
	if (r == 0 && told > 0)
		tools_table_print(table, t);
	tools_table_free(table);
	if (r != 0)
		return out_of_memory(links);
	if (told > SHOWN_MAX)
		tools_terminal_print(t,
				     "... and %zu more; use --output FILE.csv for the full list\n",
				     told - SHOWN_MAX);
	tools_output_count(links->address_count, total);
	tools_terminal_print(t, "%s%s URL%s: %zu good, %zu dead, %zu doubtful, %zu not checked.\n",
			     told > 0 ? "\n" : "", total, links->address_count == 1 ? "" : "s",
			     links->counts[TOOLS_LINK_GOOD], links->counts[TOOLS_LINK_DEAD],
			     links->counts[TOOLS_LINK_DOUBTFUL], links->counts[TOOLS_LINK_UNASKED]);
	return 0;
}

static int tell(const struct links *links, int r)
{
	int status = write_sheet(links);

	if (status == 0)
		status = links->call->json ? print_json(links) : print_table(links);
	if (status != 0 || r == 0)
		return status;
	return r == -EINTR ? tools_call_fail(links->call, TOOLS_EXIT_INTERRUPTED,
					     "interrupted; the remaining URLs were not checked")
			   : tools_call_fail(links->call, TOOLS_EXIT_BUSY,
					     "time limit reached; the remaining URLs were not "
					     "checked; increase --max-seconds");
}

/* --- the command ----------------------------------------------------------------------------- */

static void close_links(struct links *links)
{
	for (size_t i = 0; i < links->count; i++)
		free_link(&links->list[i]);
	free(links->list);
	free(links->addresses);
}

/* Check the gathered links, and save the report.  Returns as ask_all(). */
static int check_gathered(struct links *links, const struct tools_web_limits *limits)
{
	int r = find_addresses(links);

	if (r == 0)
		r = ask_all(links, limits);
	return r == -ENOMEM || find_since(links) != 0 || save_report(links) != 0 ? -ENOMEM : r;
}

/* The member chooses the URLs, so none may lead into the host's network.  It sees in its report
 * whether a limit was reached.  Returns 0 or an exit status. */
static int check_hosted(const struct tools_call *call, const char *member,
			struct tools_web_limits limits)
{
	struct links links = {.call = call, .hosted = member};
	struct node_client *client = NULL;
	int status = tools_call_open_restricted(call, &client);

	if (status != 0)
		return status;
	limits.may_private = limits.may_first = false;
	limits.seconds_max = MIN(limits.seconds_max, HOSTED_SECONDS_MAX);
	status = gather(&links, client);
	node_client_close(client);
	if (status == 0 && !tools_interrupt_came() && check_gathered(&links, &limits) == -ENOMEM)
		status = out_of_memory(&links);
	if (status == 0 && tools_interrupt_came())
		status = tools_call_fail(call, TOOLS_EXIT_INTERRUPTED,
					 "interrupted; some hosted members' URLs were not checked");
	close_links(&links);
	return status;
}

/* Check the admitted members of the host list.  Returns 0 or an exit status. */
static int check_host_list(const struct tools_call *call, const struct catalog_value *members,
			   const struct tools_web_limits *limits)
{
	int status = 0;

	(void)fflush(call->out.file); /* a failure is reported at the end */
	for (size_t i = 0; status == 0 && i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);

		if (catalog_value_get_count(member, "entries") > 0)
			status =
				check_hosted(call, catalog_value_get_text(member, "name"), *limits);
	}
	return status;
}

static int check_links(const struct tools_call *call)
{
	struct links links = {.call = call};
	struct catalog_value *hosted = NULL;
	struct tools_web_limits limits;
	struct node_client *client = NULL;
	int status = tools_web_options_read(call, &limits), r = 0;

	if (status == 0)
		status = tools_call_open_restricted(call, &client);
	if (status != 0)
		return status;
	tools_interrupt_catch();
	status = gather(&links, client);
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("hosted"), &hosted);
	node_client_close(client); /* release the store before contacting servers */
	if (status == 0) {
		r = check_gathered(&links, &limits);
		status = r == -ENOMEM ? out_of_memory(&links) : tell(&links, r);
	}
	close_links(&links);
	if (status == 0 || r == -ETIMEDOUT) {
		int later = check_host_list(call, catalog_value_get(hosted, "members"), &limits);

		status = later != 0 ? later : status;
	}
	catalog_value_free(hosted);
	return status;
}

int tools_command_links_run(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	int job, status = tools_call_dir(call, dir);

	if (status != 0)
		return status;
	job = tools_job_begin(dir, NODE_SERVICE_LINKS);
	status = check_links(call);
	/* A node without a member has nothing to check. */
	tools_job_end(job, status == TOOLS_EXIT_REFUSED ? 0 : status, &call->err);
	return status;
}
