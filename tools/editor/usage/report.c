#include "tools/editor/usage/report.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "catalog/base/count.h"
#include "catalog/base/csv.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/search/text/readable.h"
#include "node/answer/usage.h"
#include "tools/command/call.h"
#include "tools/editor/inbox/store.h"

#define MONTH_LEN (NODE_USAGE_MONTH_BYTES - 1)

struct join {
	const struct editor_usage_query *query;
	struct catalog_value *requests; /* {MONTH: count, MONTH + id: count} */
	struct catalog_value *pending;  /* {id: count}, which is 0 once the listing is added */
	struct catalog_value *unerased; /* {id: count} of the requests since any erasure */
	struct catalog_value *months, *listings;
	char oldest[NODE_USAGE_MONTH_BYTES];
	size_t unanswered;
	int error;
};

static void increment(struct join *join, struct catalog_value *map, const char *key)
{
	catalog_map_put(&join->error, map, key,
			catalog_value_new_int(catalog_value_get_int(map, key, 0) + 1));
}

static int count_request(void *arg, const struct editor_inbox_request *request)
{
	struct join *join = arg;
	char key[MONTH_LEN + CATALOG_ID_BYTES_MAX + 1];

	join->unanswered +=
		request->kind < EDITOR_INBOX_APPLICATION && request->expires_s > time(NULL) &&
		(request->state == EDITOR_INBOX_NEW || request->state == EDITOR_INBOX_ANSWERED);
	catalog_date_from_seconds(request->created_s, key);
	key[MONTH_LEN] = '\0';
	if (request->kind != EDITOR_INBOX_ACCESS || strcmp(key, join->oldest) < 0 ||
	    (join->query->month != NULL && strcmp(key, join->query->month) != 0))
		return 0;
	increment(join, join->requests, key);
	snprintf(key + MONTH_LEN, sizeof key - MONTH_LEN, "%s", request->listing);
	increment(join, join->requests, key);
	increment(join, join->pending, request->listing);
	if (!request->is_erased)
		increment(join, join->unerased, request->listing);
	return join->error;
}

/* Append a month to list, with the requests for one listing or, if id is "", for all. */
static void add_month(struct join *join, struct catalog_value *list, const char *name,
		      const struct catalog_value *used, const char *id)
{
	struct catalog_value *month;
	char key[MONTH_LEN + CATALOG_ID_BYTES_MAX + 1];

	snprintf(key, sizeof key, "%s%s", name, id);
	if (used == NULL && catalog_value_get(join->requests, key) == NULL)
		return;
	month = used != NULL ? catalog_value_clone(used) : node_usage_fields(0, 0, 0);
	catalog_map_text(&month, "month", name);
	catalog_map_count(&month, "requests", catalog_value_get_count(join->requests, key));
	catalog_map_push(&join->error, list, month);
}

static void add_listing(struct join *join, const struct catalog_value *used)
{
	const char *id = catalog_value_get_text(used, "id");
	const struct catalog_value *rows = catalog_value_get(used, "months");
	struct catalog_value *listing = catalog_value_clone(used),
			     *months = catalog_value_new_list();

	for (size_t i = 0, next = 0; i < catalog_value_count(join->months); i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(join->months, i, NULL), "month");
		const struct catalog_value *row = next < catalog_value_count(rows)
							  ? catalog_value_at(rows, next, NULL)
							  : NULL;
		bool has_row = strcmp(catalog_value_get_text(row, "month"), name) == 0;

		add_month(join, months, name, has_row ? row : NULL, id);
		next += has_row;
	}
	catalog_map_value(&listing, "months", months);
	catalog_map_count(&listing, "requests", catalog_value_get_count(join->pending, id));
	catalog_map_push(&join->error, join->listings, listing);
	if (catalog_value_get(join->pending, id) != NULL)
		catalog_map_put(&join->error, join->pending, id, catalog_value_new_int(0));
}

/* Add a listing that has requests, but no views or clicks.  An erased one is only in the totals. */
static void add_requested(struct join *join, struct node_client *client, const char *id)
{
	struct catalog_value *request = tools_call_request("show"), *answer = NULL;
	struct catalog_value *used = catalog_map_new();
	const struct catalog_value *title;
	struct node_error ignored;

	catalog_map_text(&request, "member", join->query->member);
	catalog_map_text(&request, "id", id);
	(void)node_client_call(client, request, &answer, &ignored); /* or it has no title */
	title = catalog_value_get(catalog_value_get(answer, "listing"), "title");
	catalog_map_text(&used, "id", id);
	catalog_map_text(&used, "title", catalog_readable_own(title, join->query->lang));
	catalog_map_bool(&used, "withdrawn", title == NULL);
	catalog_map_count(&used, "views", 0);
	catalog_map_count(&used, "clicks", 0);
	if ((title != NULL || catalog_value_get(join->unerased, id) != NULL) &&
	    catalog_map_check(&join->error, used) != NULL)
		add_listing(join, used);
	catalog_value_free(used);
	catalog_value_free(answer);
}

struct requested {
	size_t position; /* in pending */
	int64_t count;
};

static int compare_requested(const void *a, const void *b)
{
	const struct requested *x = a, *y = b;

	if (x->count != y->count)
		return x->count > y->count ? -1 : 1;
	return (x->position > y->position) - (x->position < y->position);
}

/* Add the listings that are still missing, those with the most requests first. */
static void add_all_requested(struct join *join, struct node_client *client)
{
	size_t count = catalog_value_count(join->pending);
	struct requested *all = calloc(count + 1, sizeof *all);

	if (all == NULL) {
		join->error = -ENOMEM;
		return;
	}
	for (size_t i = 0; i < count; i++)
		all[i] = (struct requested){
			i, catalog_value_int(catalog_value_at(join->pending, i, NULL))};
	qsort(all, count, sizeof *all, compare_requested);
	for (size_t i = 0; join->error == 0 && all[i].count > 0 &&
			   catalog_value_count(join->listings) < join->query->limit;
	     i++) {
		const char *id;

		(void)catalog_value_at(join->pending, all[i].position, &id); /* only the key */
		add_requested(join, client, id);
	}
	free(all);
}

/* Replace *answer with the next page, and add its listings. */
static int add_page(struct join *join, struct node_client *client, struct catalog_value **answer,
		    struct node_error *ret_error)
{
	const struct editor_usage_query *query = join->query;
	struct catalog_value *request = tools_call_request("usage");
	size_t offset = catalog_value_count(join->listings);
	const struct catalog_value *months, *listings;
	int r;

	catalog_map_optional(&request, "from", query->month);
	catalog_map_optional(&request, "to", query->month);
	catalog_map_optional(&request, "lang", query->lang);
	catalog_map_bool(&request, "by_month", true);
	catalog_map_count(&request, "offset", offset);
	catalog_map_count(&request, "limit", MIN(query->limit - offset, NODE_USAGE_LIMIT_MAX));
	catalog_map_drop(answer);
	r = node_client_call(client, request, answer, ret_error);
	months = catalog_value_get(*answer, "months");
	listings = catalog_value_get(*answer, "listings");
	for (size_t i = 0; offset == 0 && i < catalog_value_count(months); i++)
		add_month(join, join->months,
			  catalog_value_get_text(catalog_value_at(months, i, NULL), "month"),
			  catalog_value_at(months, i, NULL), "");
	for (size_t i = 0; i < catalog_value_count(listings); i++)
		add_listing(join, catalog_value_at(listings, i, NULL));
	return r;
}

int editor_usage_read(struct node_client *client, const struct editor_usage_query *query,
		      struct catalog_value **ret_report, struct node_error *ret_error)
{
	struct join join = {.requests = catalog_value_new_map(),
			    .pending = catalog_value_new_map(),
			    .unerased = catalog_value_new_map(),
			    .months = catalog_value_new_list(),
			    .listings = catalog_value_new_list(),
			    .query = query};
	struct catalog_value *answer = NULL, *config = NULL;
	const struct catalog_value *setting;
	struct node_error ignored;
	int r;

	node_usage_month_print(node_usage_month_now() - (NODE_USAGE_MONTHS - 1), join.oldest);
	r = editor_inbox_each_ever(query->dir, count_request, &join);
	if (r != 0)
		r = node_error_set(ret_error, -EIO, "cannot read the inbox in %s: %s%s", query->dir,
				   node_error_words(r),
				   r == -EACCES ? "; run the command as root" : "");
	while (r == 0 && join.error == 0 &&
	       (answer == NULL ||
		catalog_value_count(join.listings) <
			MIN(query->limit, catalog_value_get_count(answer, "total"))))
		r = add_page(&join, client, &answer, ret_error);
	if (r == 0)
		add_all_requested(&join, client);
	if (r == 0) /* fails without fedcatd */
		(void)node_client_call(client, tools_call_request("config"), &config, &ignored);
	setting = catalog_values_find(catalog_value_get(config, "settings"), "name", "usage");
	catalog_map_bool(&answer, "enabled",
			 strcmp(catalog_value_get_text(setting, "value"), "off") != 0);
	catalog_value_free(config);
	catalog_map_count(&answer, "unanswered", join.unanswered);
	catalog_map_value(&answer, "months", join.months);
	catalog_map_value(&answer, "listings", join.listings);
	catalog_value_free(join.pending);
	catalog_value_free(join.unerased);
	catalog_value_free(join.requests);
	if (r == 0 && (join.error != 0 || catalog_map_close(&answer, ret_report) != 0))
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	catalog_value_free(answer);
	return r;
}

size_t editor_usage_count_months(const struct catalog_value *report)
{
	const struct catalog_value *months = catalog_value_get(report, "months");

	for (size_t i = 0; i < catalog_value_count(months); i++) {
		const struct catalog_value *month = catalog_value_at(months, i, NULL);

		if (catalog_value_get_count(month, "views") > 0 ||
		    catalog_value_get_count(month, "clicks") > 0 ||
		    catalog_value_get_count(month, "requests") > 0)
			return catalog_value_count(months) - i;
	}
	return 0;
}

static int64_t rest_of(const struct catalog_value *report, const char *figure)
{
	const struct catalog_value *months = catalog_value_get(report, "months");
	const struct catalog_value *listings = catalog_value_get(report, "listings");
	int64_t rest = 0;

	for (size_t i = 0; i < catalog_value_count(months); i++)
		rest += catalog_value_get_int(catalog_value_at(months, i, NULL), figure, 0);
	for (size_t i = 0; i < catalog_value_count(listings); i++)
		rest -= catalog_value_get_int(catalog_value_at(listings, i, NULL), figure, 0);
	return rest;
}

bool editor_usage_rest(const struct catalog_value *report, struct editor_usage_rest *ret_rest)
{
	*ret_rest = (struct editor_usage_rest){rest_of(report, "views"), rest_of(report, "clicks"),
					       rest_of(report, "requests")};
	return ret_rest->views > 0 || ret_rest->clicks > 0 || ret_rest->requests > 0;
}

int editor_usage_csv(const struct catalog_value *report, struct catalog_buffer *ret_text)
{
	static const char *const keys[] = {"id", "title", "month", "views", "clicks", "requests"};
	const struct catalog_value *listings = catalog_value_get(report, "listings");
	int r = catalog_buffer_print(ret_text, "\xef\xbb\xbf"); /* Excel needs the mark for UTF-8 */

	if (r == 0)
		r = catalog_csv_row(keys, COUNT(keys), CATALOG_CSV_QUOTE_TEXT, ret_text);
	for (size_t i = 0; i < catalog_value_count(listings); i++) {
		const struct catalog_value *listing = catalog_value_at(listings, i, NULL);
		const struct catalog_value *months = catalog_value_get(listing, "months");

		for (size_t m = 0; r == 0 && m < catalog_value_count(months); m++) {
			const struct catalog_value *month = catalog_value_at(months, m, NULL);
			const char *cells[COUNT(keys)];
			char numbers[COUNT(keys)][24];

			for (size_t k = 0; k < COUNT(keys); k++) {
				snprintf(numbers[k], sizeof numbers[k], "%" PRIu64,
					 catalog_value_get_count(month, keys[k]));
				cells[k] = k > 2 ? numbers[k]
						 : catalog_value_get_text(k < 2 ? listing : month,
									  keys[k]);
			}
			r = catalog_csv_row(cells, COUNT(cells), CATALOG_CSV_QUOTE_TEXT, ret_text);
		}
	}
	return r;
}
