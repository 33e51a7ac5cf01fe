#include "node/answer/usage.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "catalog/base/digest.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/node.h"
#include "catalog/ledger/log/view.h"
#include "catalog/search/text/readable.h"
#include "node/answer/answer.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/hosting/list.h"
#include "node/transport/url.h"

#define REPORT_BYTES_MAX ((size_t)4 << 20)
#define TITLE_BYTES_MAX  4000
#define URL_NODES_MAX    16 /* behind one URL */

/* The totals of a month, or of a listing with its rows. */
struct sum {
	uint64_t views, clicks;
	const struct node_usage_row *rows;
	size_t count;
};

struct catalog_value *node_usage_report(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *report = NULL;

	if (node_datadir_path(dir, NODE_USAGE_REPORT, path, NULL) == 0)
		(void)node_jsonfile_load(path, REPORT_BYTES_MAX, &report, NULL); /* or NULL */
	return report;
}

struct catalog_value *node_usage_fields(uint32_t month, uint64_t views, uint64_t clicks)
{
	struct catalog_value *fields = catalog_map_new();
	char text[NODE_USAGE_MONTH_BYTES];

	node_usage_month_print(month, text);
	catalog_map_text(&fields, "month", text);
	catalog_map_count(&fields, "views", views);
	catalog_map_count(&fields, "clicks", clicks);
	return fields;
}

/* Keep only the rows of some listings, before the steps that are slow for many rows. */
static void select_rows(const struct catalog_value *only, struct node_usage_rows *rows)
{
	size_t count = MIN(catalog_value_count(only), NODE_USAGE_ONLY_MAX), kept = 0;
	struct catalog_hash keys[NODE_USAGE_ONLY_MAX];

	for (size_t k = 0; k < count; k++)
		catalog_entry_thing(CATALOG_ENTRY_PUT,
				    catalog_value_get_text(catalog_value_at(only, k, NULL), "id"),
				    &keys[k]);
	for (size_t i = 0; i < rows->count; i++)
		if (memmem(keys, count * sizeof *keys, &rows->items[i].record, sizeof *keys) !=
		    NULL)
			rows->items[kept++] = rows->items[i];
	rows->count = kept;
}

/* Add up the nodes.  Of several tables with one node's name the higher figure counts, so a node
 * with two URLs counts once, and one that claims another's name cannot remove anything. */
static int add_tables(const struct node_control_options *options, struct catalog_txn *txn,
		      const struct catalog_value *only, uint32_t from, struct node_usage_rows *all)
{
	const struct catalog_member *member = options->member;
	struct node_usage_rows node = {0}, rows = {0};
	struct node_usage_names names;
	int r = node_usage_table_list(options->dir, member->name, "*", &names);

	for (size_t i = 0; r == 0 && i < names.count; i++) {
		const char *name = names.items[i]->d_name;
		const char *next = i + 1 < names.count ? names.items[i + 1]->d_name : "";

		r = node_usage_table_read(options->dir, member->name, name, &rows);
		if (r == 0 && only != NULL)
			select_rows(only, &rows);
		if (r == 0)
			r = node_usage_table_filter(
				txn, member->index, from,
				only != NULL ? NODE_USAGE_LISTINGS : NODE_USAGE_TOTALS, &rows);
		if (r == 0)
			r = node_usage_table_merge(&node, &rows, NODE_USAGE_HIGHER);
		if (r == 0 && strncmp(name, next, NODE_USAGE_NODE_BYTES) != 0) {
			r = node_usage_table_merge(all, &node, NODE_USAGE_ADD);
			node.count = 0;
		}
	}
	node_usage_table_list_close(&names);
	free(node.items);
	free(rows.items);
	return r;
}

static int compare(const void *a, const void *b)
{
	const struct sum *one = a, *other = b;
	uint64_t mine = one->views + one->clicks, theirs = other->views + other->clicks;

	if (mine != theirs)
		return mine > theirs ? -1 : 1;
	return (one->rows > other->rows) - (one->rows < other->rows);
}

/* Append a listing to list.  Returns 0, -ENOMEM, -EIO. */
static int describe(struct catalog_txn *txn, uint32_t log, const struct catalog_value *request,
		    const struct sum *sum, struct catalog_value *list)
{
	struct catalog_value *fields = catalog_map_new(), *body = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_view_row row = {0};
	struct catalog_entry entry = {0};
	const char *title;
	int r = catalog_view_get(txn, log, &sum->rows->record, &row);
	bool is_withdrawn = row.kind != CATALOG_ENTRY_PUT;

	if (r == 0)
		r = node_answer_entry_head(txn, log, row.index, &bytes, &entry);
	catalog_map_text(&fields, "id", entry.id);
	if (r == 0 && node_answer_entry(txn, log, is_withdrawn ? entry.prev : row.index, &bytes,
					&entry, &body) != 0)
		body = NULL; /* the version before a withdrawal is pruned after some time */
	title = catalog_readable_own(catalog_value_get(body, "title"),
				     catalog_value_get_text(request, "lang"));
	catalog_map_text(&fields, "title",
			 title != NULL && strlen(title) <= TITLE_BYTES_MAX ? title : NULL);
	catalog_map_bool(&fields, "withdrawn", is_withdrawn);
	catalog_map_count(&fields, "views", sum->views);
	catalog_map_count(&fields, "clicks", sum->clicks);
	catalog_value_free(body);
	catalog_buffer_close(&bytes);
	if (catalog_value_get_bool(request, "by_month")) {
		struct catalog_value *months = catalog_value_new_list();

		for (const struct node_usage_row *at = sum->rows; at < sum->rows + sum->count; at++)
			catalog_map_push(&r, months,
					 node_usage_fields(at->month, at->views, at->clicks));
		catalog_map_value(&fields, "months", months);
	}
	catalog_map_push(&r, list, fields);
	return r;
}

static void add_collection(const char *dir, struct catalog_value **answer)
{
	struct catalog_value *report = node_usage_report(dir), *nodes = catalog_map_new();

	catalog_map_count(&nodes, "counted", 1 + catalog_value_get_count(report, "counted"));
	catalog_map_count(&nodes, "known", 1 + catalog_value_get_count(report, "known"));
	catalog_map_value(answer, "nodes", nodes);
	catalog_map_null(answer, "collected");
	if (report != NULL)
		catalog_map_time(answer, "collected", catalog_value_get_int(report, "time_s", 0));
	catalog_value_free(report);
}

static int summarise(const struct node_control_options *options, struct catalog_txn *txn,
		     const struct catalog_value *request, uint32_t from, uint32_t to, size_t offset,
		     size_t limit, struct catalog_value **ret_answer)
{
	struct catalog_value *months = catalog_value_new_list(), *list = catalog_value_new_list();
	struct catalog_value *answer = catalog_map_new();
	struct sum by_month[NODE_USAGE_MONTHS] = {0}, *sums;
	struct node_usage_rows all = {0};
	size_t count = 0;
	int r = add_tables(options, txn, catalog_value_get(request, "only"), from, &all);

	sums = calloc(all.count + 1, sizeof *sums);
	if (sums == NULL)
		r = -ENOMEM;
	for (size_t i = 0; r == 0 && i < all.count; i++) {
		const struct node_usage_row *row = &all.items[i];

		if (row->month > to)
			continue;
		by_month[row->month - from].views += row->views;
		by_month[row->month - from].clicks += row->clicks;
		if (node_usage_table_is_anonymous(&row->record))
			continue;
		if (count == 0 || !catalog_hash_equal(&sums[count - 1].rows->record, &row->record))
			sums[count++].rows = row;
		sums[count - 1].count++;
		sums[count - 1].views += row->views;
		sums[count - 1].clicks += row->clicks;
	}
	if (r == 0)
		qsort(sums, count, sizeof *sums, compare);
	for (size_t i = offset; r == 0 && i < count && i - offset < limit; i++)
		r = describe(txn, options->member->index, request, &sums[i], list);
	for (uint32_t i = 0; from + i <= to; i++)
		catalog_map_push(
			&r, months,
			node_usage_fields(from + i, by_month[i].views, by_month[i].clicks));
	free(sums);
	free(all.items);
	catalog_map_value(&answer, "months", months);
	catalog_map_value(&answer, "listings", list);
	catalog_map_count(&answer, "total", count);
	add_collection(options->dir, &answer);
	if (r != 0)
		catalog_map_drop(&answer);
	return r == 0 ? catalog_map_close(&answer, ret_answer) : r;
}

int node_usage_answer(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	uint32_t now = node_usage_month_now(), oldest = now - (NODE_USAGE_MONTHS - 1);
	uint32_t from = 0, to = UINT32_MAX;
	struct catalog_txn *txn;
	size_t offset, limit;
	int r;

	if (options->member == NULL || options->dir == NULL)
		return node_error_set(ret_error, -ENOKEY,
				      "this node has no member; its counts are at /api/v1/usage");
	if (node_usage_month_parse(catalog_value_text(catalog_value_get(request, "from")), &from,
				   ret_error) != 0 ||
	    node_usage_month_parse(catalog_value_text(catalog_value_get(request, "to")), &to,
				   ret_error) != 0 ||
	    node_answer_number(request, "offset", 0, 0, INT32_MAX, &offset, ret_error) != 0 ||
	    node_answer_number(request, "limit", 20, 0, NODE_USAGE_LIMIT_MAX, &limit, ret_error) !=
		    0)
		return -EINVAL;
	if (from > to)
		return node_error_set(ret_error, -EINVAL, "invalid range: from is later than to");
	r = node_answer_begin(options, &txn, "usage", ret_error);
	if (r != 0)
		return r;
	r = summarise(options, txn, request, from > oldest ? from : oldest, to < now ? to : now,
		      offset, limit, ret_answer);
	catalog_store_end(txn);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "usage");
}

static bool is_ours(const struct node_control_options *options, struct catalog_txn *txn,
		    const struct catalog_member *member)
{
	return (options->member != NULL && member->index == options->member->index) ||
	       node_hosting_list_get(txn, member->name, &(struct node_hosting_row){0}) == 0;
}

static void add_url(const struct node_control_options *options, const char *text,
		    struct catalog_value **urls)
{
	struct node_url url, own = {0};

	if (options->public_url != NULL)
		(void)node_url_parse(options->public_url, &own, NULL); /* else it equals no URL */
	if (node_url_parse(text, &url, NULL) == 0)
		catalog_map_named(urls, url.text,
				  catalog_value_new_bool(strcmp(url.text, own.text) == 0));
}

int node_usage_plan(const struct node_control_options *options, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *urls = catalog_value_new_map(), *answer;
	struct catalog_buffer members = {0};
	struct catalog_txn *txn = NULL;
	int r = catalog_store_begin(options->store, &txn);

	(void)request;
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(options->charter); i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(options->charter, i);
		char url[CATALOG_DETAILS_URL_BYTES_MAX + 1];
		struct catalog_node nodes[CATALOG_NODE_PLACES];
		size_t count = 0;

		if (is_ours(options, txn, member))
			r = catalog_buffer_print(&members, "%s,", member->name);
		if (r != 0 || member->standing != CATALOG_STANDING_MEMBER)
			continue;
		if ((r = catalog_details_url(txn, member->index, url)) == 0)
			add_url(options, url, &urls);
		for (size_t k = 0; k < member->address_count; k++)
			add_url(options, member->addresses[k], &urls);
		if (r == 0)
			r = catalog_node_list(txn, member->index, nodes, &count);
		for (const struct catalog_node *node = nodes; node < nodes + count; node++)
			for (size_t k = 0; node->expires_s > time(NULL) && k < node->address_count;
			     k++)
				add_url(options, node->addresses[k], &urls);
	}
	if (txn != NULL)
		catalog_store_end(txn);
	answer = catalog_map_of("urls", urls);
	catalog_map_text_n(&answer, "members", members.len > 0 ? (char *)members.bytes : "",
			   members.len);
	catalog_buffer_close(&members);
	if (r != 0)
		catalog_map_drop(&answer);
	r = r == 0 ? catalog_map_close(&answer, ret_answer) : r;
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "usage");
}

static int store_member(const struct node_control_options *options,
			const struct catalog_member *member, const struct catalog_value *page,
			const char *name)
{
	char pattern[2 * NODE_USAGE_NODE_BYTES];
	struct node_usage_names names = {0};
	struct node_usage_rows rows;
	struct catalog_txn *txn;
	int r = node_usage_page_read(page, member->name, node_usage_month_now(), &rows);
	size_t others = 0;

	if (r == 0 && rows.count > 0 && (r = catalog_store_begin(options->store, &txn)) == 0) {
		rows.count = is_ours(options, txn, member) ? rows.count : 0;
		r = node_usage_table_filter(txn, member->index, 0, NODE_USAGE_LISTINGS, &rows);
		catalog_store_end(txn);
	}
	if (r == 0 && rows.count > 0) {
		snprintf(pattern, sizeof pattern, "*%s", strchr(name, '.'));
		r = node_usage_table_list(options->dir, member->name, pattern, &names);
	}
	for (size_t i = 0; i < names.count; i++)
		others += strcmp(names.items[i]->d_name, name) != 0;
	if (r == 0 && rows.count > 0)
		r = others < URL_NODES_MAX
			    ? node_usage_table_update(options->dir, options->store, member, name,
						      &rows, NODE_USAGE_REPLACE)
			    : -EBADMSG;
	node_usage_table_list_close(&names);
	free(rows.items);
	return r;
}

int node_usage_store(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	const struct catalog_value *page = catalog_value_get(request, "page");
	const char *url = catalog_value_get_text(request, "url");
	const char *node = catalog_value_get_text(page, "node");
	char own[NODE_USAGE_NODE_BYTES], name[2 * NODE_USAGE_NODE_BYTES],
		hex[CATALOG_HASH_HEX_BYTES];
	int r = options->dir != NULL ? node_usage_table_node(options->dir, true, own) : -EIO;
	bool is_own = r == 0 && strcmp(node, own) == 0;

	catalog_digest(url, strlen(url), hex);
	snprintf(name, sizeof name, "%.16s.%.16s", node, hex);
	for (size_t i = 0; r == 0 && !is_own && i < catalog_charter_member_count(options->charter);
	     i++)
		r = store_member(options, catalog_charter_member_at(options->charter, i), page,
				 name);
	if (r == 0 && (*ret_answer = catalog_map_of("own", catalog_value_new_bool(is_own))) == NULL)
		r = -ENOMEM;
	if (r == -EBADMSG)
		return node_error_set(ret_error, -EINVAL,
				      "the figures are invalid or exceed a limit");
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot store the figures: %s",
				       node_error_words(r));
}
