/* The page says only what this node knows.  In a chain A - B - C, A knows the version vector of B,
 * but only when C last signed.  It therefore calls C neither "in sync" nor "down". */
#include "node/http/page/federation/sites.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/answer/network.h"
#include "node/answer/trust.h"
#include "node/health/federation.h"
#include "node/http/page/map.h"
#include "node/http/page/names.h"
#include "node/http/page/search/front.h"

#define ROWS_UNFOLDED 30
#define GROUP_DIGITS  4
#define LETTERS       26

/* In the order of the table. */
enum state { HERE, EQUAL, DIFFERENT, INDIRECT, SILENT };

static const char *const state_names[] = {"here", "equal", "different", "indirect", "silent"};

struct row {
	const struct catalog_member *member;
	struct catalog_details_hosting hosting;
	char url[CATALOG_DETAILS_URL_BYTES_MAX + 1];
	enum node_network_role role;
	enum state state;
	int64_t signed_s; /* 0: unknown */
	int64_t hosted_count;
	bool is_forked;
};

struct survey {
	struct row *rows;   /* of all members */
	struct row **nodes; /* those that run a node */
	size_t row_count, node_count;
	int64_t newest_s;
	bool has_silent;
};

/* --- reading ------------------------------------------------------------------------------ */

static int read_details(struct catalog_txn *txn, struct row *row)
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, row->member->index, &details);

	strncat(row->url, catalog_value_get_text(details, "url"), sizeof row->url - 1);
	strncat(row->hosting.host, catalog_value_get_text(details, "host"),
		sizeof row->hosting.host - 1);
	row->hosting.interval_days = (unsigned)catalog_value_get_int(details, "interval", 0);
	catalog_value_free(details);
	return r;
}

static int read_row(const struct node_page *page, struct catalog_txn *txn, struct survey *survey,
		    struct row *row)
{
	int64_t latest_s = page->now_s + NODE_FEDERATION_AHEAD_S;
	struct node_trust_freshness freshness;
	struct catalog_log_status status;
	int r = catalog_log_status(txn, row->member->index, &status);

	if (r == 0)
		r = read_details(txn, row);
	if (r == 0)
		r = node_network_role(txn, row->member, &row->hosting, page->reader.member,
				      &row->role);
	if (r != 0)
		return r;
	if (row->role == NODE_NETWORK_RUNS_NODE)
		survey->nodes[survey->node_count++] = row;
	row->is_forked = status.health == CATALOG_LOG_FORKED;
	freshness = node_trust_judge(row->member, &status, &row->hosting, page->now_s);
	if (freshness.current_s > latest_s || status.time_s > latest_s)
		return 0; /* its clock is wrong, so its dates say nothing */
	row->signed_s = freshness.current_s;
	if (status.size > 0 && status.time_s > survey->newest_s)
		survey->newest_s = status.time_s;
	if (freshness.is_old && row->state == INDIRECT) {
		row->state = SILENT;
		survey->has_silent = true;
	}
	return 0;
}

static struct row *find_row(const struct survey *survey, const char *name)
{
	for (size_t i = 0; name != NULL && i < survey->row_count; i++)
		if (strcmp(survey->rows[i].member->name, name) == 0)
			return &survey->rows[i];
	return NULL;
}

/* A member with several connected nodes is in sync only if all of them are. */
static void mark_connected(const struct survey *survey, const struct catalog_value *peers)
{
	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);
		struct row *row = find_row(survey, catalog_value_get_text(peer, "member"));

		if (row != NULL && row->state != DIFFERENT)
			row->state = catalog_value_get_bool(peer, "equal") ? EQUAL : DIFFERENT;
	}
}

static int compare_rows(const void *a, const void *b, void *locale)
{
	const struct row *one = *(struct row *const *)a, *other = *(struct row *const *)b;

	return one->state != other->state
		       ? (int)one->state - (int)other->state
		       : node_locale_compare(locale, one->member->title, other->member->title);
}

static int read_survey(struct node_page *page, const struct catalog_value *peers,
		       struct survey *survey)
{
	struct catalog_txn *txn;
	struct row *row;
	int r = catalog_store_begin(page->reader.store, &txn);

	if (r != 0)
		return r;
	for (size_t i = 0; i < survey->row_count; i++) {
		survey->rows[i].member = catalog_charter_member_at(page->reader.charter, i);
		survey->rows[i].state = INDIRECT;
	}
	mark_connected(survey, peers);
	if ((row = find_row(survey, page->reader.member)) != NULL)
		row->state = HERE;
	for (size_t i = 0; r == 0 && i < survey->row_count; i++) {
		r = read_row(page, txn, survey, &survey->rows[i]);
		if (survey->rows[i].role == NODE_NETWORK_HOSTED &&
		    (row = find_row(survey, survey->rows[i].hosting.host)) != NULL)
			row->hosted_count++;
	}
	catalog_store_end(txn);
	qsort_r(survey->nodes, survey->node_count, sizeof(struct row *), compare_rows,
		&page->locale);
	return r;
}

/* --- the view ----------------------------------------------------------------------------- */

/* This and add_date() add "" for the time 0, so that a row never inherits the page's value. */
static void add_age(struct node_page *page, struct node_view *view, int64_t time_s)
{
	struct catalog_buffer text = {0};

	if (time_s > 0)
		node_page_take(view, "ago", &text,
			       node_locale_age(&page->locale, page->now_s - time_s, &text));
	else
		node_view_text(view, "ago", "");
}

static void add_date(struct node_view *view, enum node_view_kind kind, int64_t time_s)
{
	char date[CATALOG_DATE_BYTES_MAX + 1] = "";

	if (time_s > 0)
		catalog_date_from_seconds(time_s, date);
	node_view_time(view, "date", kind, date);
}

static void add_row(struct node_page *page, struct node_view *view, const struct row *row)
{
	const char *authority = strstr(row->url, "://");

	node_view_text(view, "state", row->is_forked ? "forked" : state_names[row->state]);
	node_view_text(view, "name", row->member->name);
	node_view_text(view, "title", row->member->title);
	node_names_add(page, view, "based_in", "country", row->member->country);
	node_view_number(view, "count", row->hosted_count);
	node_view_text(view, "url", row->url);
	node_view_text(view, "label", authority != NULL ? authority + strlen("://") : "");
	if (row->state == INDIRECT)
		add_age(page, view, row->signed_s);
	else if (row->state == SILENT)
		add_date(view, NODE_VIEW_DATE, row->signed_s);
}

/* A country has the state of its first row, which is the best one. */
static void add_map(struct node_view *parent, const struct survey *survey)
{
	struct node_view *pins = node_view_list(node_map_add_world(parent), "pins");
	const char *home = survey->nodes[0]->state == HERE ? survey->nodes[0]->member->country : "";
	bool is_drawn[LETTERS][LETTERS] = {{false}};

	for (size_t i = 0; i < survey->node_count; i++) {
		const struct row *row = survey->nodes[i];
		const char *code = row->member->country;
		unsigned first = (unsigned)code[0] - 'A', second = (unsigned)code[1] - 'A';
		bool is_connected = row->state == EQUAL || row->state == DIFFERENT;

		if (first >= LETTERS || second >= LETTERS || is_drawn[first][second])
			continue;
		is_drawn[first][second] = true;
		node_view_text(node_map_add_pin(pins, code, is_connected ? home : ""), "state",
			       state_names[row->state]);
	}
}

static void add_nodes(struct node_page *page, const struct survey *survey,
		      const struct catalog_value *peers)
{
	struct node_view *view = node_view_map(page->view, "network");
	struct node_view *rows = node_view_list(view, "rows");
	size_t copies = node_network_count_copies(page->reader.store, page->reader.charter,
						  page->reader.member, peers, page->now_s);

	node_view_count(view, "copies", copies > 1 ? (int64_t)copies : 0);
	add_age(page, view, survey->newest_s);
	add_map(view, survey);
	for (size_t i = 0; i < survey->node_count; i++) {
		if (i == ROWS_UNFOLDED)
			rows = node_view_list(node_view_map(view, "folded"), "rows");
		add_row(page, node_view_map(rows, NULL), survey->nodes[i]);
	}
}

static void add_federation_id(const struct node_page *page)
{
	struct node_view *groups = node_view_list(page->view, "id_groups");
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_hash_to_hex(catalog_charter_federation(page->reader.charter), hex);
	for (size_t i = 0; i + GROUP_DIGITS < sizeof hex; i += GROUP_DIGITS)
		node_view_text_n(groups, NULL, hex + i, GROUP_DIGITS);
}

int node_sites_write(struct node_page *page, const struct catalog_value *summary,
		     const struct catalog_value *network, struct node_error *ret_error)
{
	const struct catalog_value *peers = catalog_value_get(network, "peers");
	size_t count = catalog_charter_member_count(page->reader.charter);
	struct survey survey = {.rows = calloc(count + 1, sizeof(struct row)),
				.nodes = calloc(count + 1, sizeof(struct row *)),
				.row_count = count};
	int r = survey.rows != NULL && survey.nodes != NULL ? read_survey(page, peers, &survey)
							    : -ENOMEM;

	if (r != 0)
		goto out;
	node_front_add_figures(page, summary);
	node_view_copy(page->view, network, "trouble joining equal");
	node_view_flag(page->view, "late", survey.has_silent);
	node_view_count(page->view, "fetching", catalog_value_get_int(network, "fetching", 0));
	node_view_count(page->view, "links", (int64_t)catalog_value_count(peers));
	add_federation_id(page);
	if (survey.node_count > 1) {
		add_nodes(page, &survey, peers);
		node_page_render(page, "network",
				 node_words_text(page->words, NODE_WORDS("Network")));
	} else {
		add_date(page->view, NODE_VIEW_MOMENT, survey.newest_s);
		node_page_render(page, "status",
				 node_words_text(page->words, NODE_WORDS("Site status")));
	}
out:
	free(survey.rows);
	free(survey.nodes);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "network");
}
