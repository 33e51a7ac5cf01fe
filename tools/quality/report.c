#include "tools/quality/report.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/translate/language.h"

struct scan {
	struct node_client *client;
	const char *member;
	struct tools_quality_context context;
	struct tools_quality_report *report;
	size_t room;
	const struct tools_quality_report *base; /* the report to update, or NULL */
	const char *after;                       /* the export position of the first change */
	struct node_error *error;
};

static int out_of_memory(struct node_error *error)
{
	return node_error_set(error, -ENOMEM, "out of memory");
}

static struct catalog_value *new_request(const char *op)
{
	return catalog_map_of("op", catalog_value_new_string(op));
}

/* The URLs arrive in ascending order, so each is appended to the map.  A hosted member's keys do
 * not, but they are few. */
static int add_dead_links(struct tools_quality_report *report, const struct catalog_value *links)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(links); i++) {
		const struct catalog_value *link = catalog_value_at(links, i, NULL);
		const char *url = catalog_value_get_text(
			link, catalog_value_get(link, "key") != NULL ? "key" : "url");

		if (url[0] != '\0')
			r = catalog_value_set(report->dead, url, catalog_value_clone(link));
	}
	return r;
}

static int read_dead_links(struct scan *scan)
{
	struct tools_quality_report *report = scan->report;
	uint64_t after = 0;
	int r;

	do {
		struct catalog_value *request = new_request("dead-links"), *page = NULL;

		catalog_map_count(&request, "after", after);
		r = node_client_call(scan->client, request, &page, scan->error);
		if (r != 0)
			return r;
		if (after == 0 && catalog_value_count(catalog_value_get(page, "summary")) > 0)
			report->link_check = catalog_value_take(page, "summary");
		r = add_dead_links(report, catalog_value_get(page, "links"));
		after = catalog_value_get_count(page, "after");
		catalog_value_free(page);
	} while (r == 0 && after > 0);
	return r == 0 ? 0 : out_of_memory(scan->error);
}

static void close_listing(struct tools_quality_listing *listing)
{
	free(listing->id);
	catalog_value_free(listing->title);
	free((char *)(uintptr_t)listing->assessment.dead_url);
}

static int add_copy(struct scan *scan, const char *id, const struct catalog_value *title,
		    struct tools_quality_listing one)
{
	struct tools_quality_report *report = scan->report;

	if (CATALOG_ARRAY_RESERVE(&report->listings, &scan->room, report->count + 1) != 0)
		return out_of_memory(scan->error);
	one.sequence = report->count;
	one.id = strdup(id);
	one.title = title != NULL ? catalog_value_clone(title) : catalog_value_new_map();
	if (one.assessment.dead_url != NULL)
		one.assessment.dead_url = strdup(one.assessment.dead_url);
	report->listings[report->count++] = one;
	if (one.id == NULL || one.title == NULL ||
	    (one.assessment.dead_url == NULL &&
	     tools_quality_assess_has(&one.assessment, TOOLS_QUALITY_DEAD_LINK)))
		return out_of_memory(scan->error);
	return 0;
}

/* item has an id, and a listing unless it is a withdrawal. */
static int add_listing(struct scan *scan, const struct catalog_value *item)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	struct tools_quality_listing one = {.is_withdrawn = listing == NULL};

	if (listing != NULL)
		one.assessment = tools_quality_assess(&scan->context, listing);
	return add_copy(scan, catalog_value_get_text(item, "id"),
			catalog_value_get(listing, "title"), one);
}

static int read_one(struct scan *scan, const char *id)
{
	struct catalog_value *request = new_request("show"), *answer = NULL;
	int r;

	catalog_map_text(&request, "member", scan->member);
	catalog_map_bool(&request, "own", true);
	catalog_map_text(&request, "id", id);
	r = node_client_call(scan->client, request, &answer, scan->error);
	if (r == 0 && catalog_value_count(catalog_value_get(answer, "listing")) == 0)
		r = node_error_set(scan->error, -ENOENT,
				   "the listing \"%.200s\" is withdrawn, so it is not assessed",
				   id);
	if (r == 0)
		r = add_listing(scan, answer);
	catalog_value_free(answer);
	return r;
}

static int read_export(struct scan *scan, bool wants_withdrawn)
{
	struct catalog_value *page = NULL;
	const char *after = scan->after;
	int r;

	do {
		struct catalog_value *request = new_request("export");
		const struct catalog_value *items;

		catalog_map_text(&request, "member", scan->member);
		catalog_map_bool(&request, "own", true);
		if (wants_withdrawn)
			catalog_map_bool(&request, "withdrawn", true);
		catalog_map_optional(&request, "after", after);
		catalog_value_free(page);
		page = NULL;
		r = node_client_call(scan->client, request, &page, scan->error);
		items = catalog_value_get(page, "items");
		for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++)
			r = add_listing(scan, catalog_value_at(items, i, NULL));
		after = catalog_value_text(catalog_value_get(page, "after"));
	} while (r == 0 && after != NULL);
	catalog_value_free(page);
	return r;
}

static int read_all(struct scan *scan)
{
	const struct tools_quality_report *base = scan->base;
	int r = 0;

	for (size_t i = 0; r == 0 && base != NULL && i < base->count; i++)
		r = add_copy(scan, base->listings[i].id, base->listings[i].title,
			     base->listings[i]);
	if (r == 0 && base != NULL)
		r = read_export(scan, true);
	return r != 0 ? r : read_export(scan, false);
}

static int by_id_oldest_first(const void *a, const void *b)
{
	const struct tools_quality_listing *left = a, *right = b;
	int order = strcmp(left->id, right->id);

	return order != 0 ? order
			  : (left->sequence > right->sequence) - (left->sequence < right->sequence);
}

static int by_points(const void *a, const void *b)
{
	const struct tools_quality_listing *left = a, *right = b;

	if (left->assessment.points != right->assessment.points)
		return left->assessment.points > right->assessment.points ? -1 : 1;
	return strcmp(left->id, right->id);
}

/* A listing that has changed occurs several times; only its newest version counts. */
static void keep_newest(struct tools_quality_report *report)
{
	struct tools_quality_listing *listings = report->listings;
	size_t kept = 0;

	if (report->count == 0)
		return;
	qsort(listings, report->count, sizeof *listings, by_id_oldest_first);
	for (size_t i = 0; i < report->count; i++) {
		if (listings[i].is_withdrawn ||
		    (i + 1 < report->count && strcmp(listings[i].id, listings[i + 1].id) == 0))
			close_listing(&listings[i]);
		else
			listings[kept++] = listings[i];
	}
	report->count = kept;
}

/* The longest prefix of an id stands for its source, which would cost a request for each listing.
 */
static const char *prefix_of(const struct catalog_value *sources, const char *id)
{
	const char *best = "";

	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const char *prefix =
			catalog_value_get_text(catalog_value_at(sources, i, NULL), "prefix");

		if (strlen(prefix) > strlen(best) && strncmp(id, prefix, strlen(prefix)) == 0)
			best = prefix;
	}
	return best;
}

/* Give the titles that are too short for detection the language of their source. */
static int assess_short_titles(struct scan *scan)
{
	struct catalog_value *request = new_request("source-list"), *answer = NULL;
	struct tools_quality_report *report = scan->report;
	struct tools_translate_tally *tally = NULL;
	const struct catalog_value *sources;
	int r = 0;

	catalog_map_bool(&request, "counts", false);
	(void)node_client_call(scan->client, request, &answer, NULL); /* else all are one source */
	sources = catalog_value_get(answer, "sources");
	for (size_t i = 0; r == 0 && i < report->count; i++) {
		const struct tools_quality_listing *one = &report->listings[i];

		r = tools_translate_language_count_text(&tally, prefix_of(sources, one->id),
							catalog_value_get_text(one->title, "und"),
							one->assessment.english.detected);
	}
	for (size_t i = 0; r == 0 && i < report->count; i++) {
		struct tools_quality_listing *one = &report->listings[i];

		if (one->assessment.english.needs_majority)
			tools_quality_assess_title(&one->assessment,
						   catalog_value_get_text(one->title, "und"),
						   tools_translate_language_majority(
							   tally, prefix_of(sources, one->id)));
	}
	tools_translate_language_free(tally);
	catalog_value_free(answer);
	return r == 0 ? 0 : out_of_memory(scan->error);
}

static size_t benefit(const struct tools_quality_report *report, size_t indicator)
{
	return report->affected[indicator] * tools_quality_indicators_table[indicator].weight;
}

static void rank_indicators(struct tools_quality_report *report)
{
	for (size_t i = 0; i < report->count; i++) {
		const struct tools_quality_assessment *assessment = &report->listings[i].assessment;

		report->advised_count += assessment->problems != 0;
		report->foreign_descriptions += report->count <= TOOLS_QUALITY_BY_HAND_MAX &&
						assessment->english.lacks_description;
		for (size_t k = 0; k < TOOLS_QUALITY_INDICATORS; k++)
			report->affected[k] += tools_quality_assess_has(assessment, k);
	}
	for (size_t k = 0; k < TOOLS_QUALITY_INDICATORS; k++) {
		size_t at = report->ranking_count;

		if (report->affected[k] == 0)
			continue;
		for (; at > 0 && benefit(report, report->ranking[at - 1]) < benefit(report, k);
		     at--)
			report->ranking[at] = report->ranking[at - 1];
		report->ranking[at] = k;
		report->ranking_count++;
	}
}

/* The member's address and place count for every listing, so a change of them needs a whole report.
 */
static void read_details(struct scan *scan)
{
	struct catalog_value *request = catalog_map_of("op", catalog_value_new_string("member")),
			     *answer = NULL;

	catalog_map_optional(&request, "member", scan->member);
	(void)node_client_call(scan->client, request, &answer, NULL); /* else it has none */
	scan->report->has_contact = scan->context.has_contact =
		catalog_value_get_text(catalog_value_get(answer, "details"), "contact")[0] != '\0';
	scan->report->has_place = scan->context.has_place =
		catalog_value_get(catalog_value_get(answer, "details"), "place") != NULL;
	if (scan->base != NULL && (scan->base->has_contact != scan->report->has_contact ||
				   scan->base->has_place != scan->report->has_place)) {
		scan->base = NULL;
		scan->after = NULL;
	}
	catalog_value_free(answer);
}

static int build(struct scan *scan, const char *id, struct tools_quality_report **ret_report)
{
	struct tools_quality_report *report = scan->report = calloc(1, sizeof *report);
	int r;

	if (report == NULL)
		return out_of_memory(scan->error);
	read_details(scan);
	scan->context.dead = report->dead = catalog_value_new_map();
	r = report->dead != NULL ? read_dead_links(scan) : out_of_memory(scan->error);
	if (r == 0)
		r = id != NULL ? read_one(scan, id) : read_all(scan);
	if (r == 0) {
		keep_newest(report);
		r = assess_short_titles(scan);
	}
	if (r != 0) {
		tools_quality_report_free(report);
		return r;
	}
	if (report->count > 0)
		qsort(report->listings, report->count, sizeof *report->listings, by_points);
	rank_indicators(report);
	*ret_report = report;
	return 0;
}

int tools_quality_report_new(struct node_client *client, const char *member, const char *id,
			     int64_t now_s, struct tools_quality_report **ret_report,
			     struct node_error *ret_error)
{
	struct scan scan = {
		.client = client, .member = member, .context.now_s = now_s, .error = ret_error};

	return build(&scan, id, ret_report);
}

int tools_quality_report_update(struct node_client *client, const char *member,
				const struct tools_quality_report *base, uint64_t from,
				int64_t now_s, struct tools_quality_report **ret_report,
				struct node_error *ret_error)
{
	struct scan scan = {
		.client = client, .member = member, .context.now_s = now_s, .error = ret_error};
	char after[128];

	(void)snprintf(after, sizeof after, "%.100s/%" PRIu64, member, from); /* it fits */
	scan.base = base;
	scan.after = after;
	return build(&scan, NULL, ret_report);
}

void tools_quality_report_free(struct tools_quality_report *report)
{
	if (report == NULL)
		return;
	for (size_t i = 0; i < report->count; i++)
		close_listing(&report->listings[i]);
	free(report->listings);
	catalog_value_free(report->dead);
	catalog_value_free(report->link_check);
	free(report);
}
