#include "node/http/page/trust.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "node/answer/trust.h"
#include "node/memo.h"

static struct node_memo departures = NODE_MEMO_OF(int64_t, 64);

static void add_progress(struct node_view *view, const struct catalog_value *summary)
{
	int64_t all = (int64_t)node_display_shown(summary, "listings");
	int64_t done = catalog_value_get_int(summary, "indexed", 0);

	done = done < all ? done : all; /* a listing that changes meanwhile counts twice */
	node_view_number(view, "done", done);
	node_view_number(view, "all", all);
	node_view_print(view, "percent", "%" PRId64, all > 0 ? 100 * done / all : 0);
}

void node_trust_add_warnings(struct node_page *page, const struct catalog_value *summary)
{
	const struct catalog_value *forked = catalog_value_get(summary, "forks");
	struct node_view *conflicts = node_view_list(page->view, "conflicts");
	struct node_view *forks = node_view_list(page->view, "forks");
	size_t count;
	const uint64_t *numbers = catalog_charter_conflicts(page->reader.charter, &count);

	for (size_t i = 0; i < count; i++) {
		struct node_view *conflict = node_view_map(conflicts, NULL);

		node_view_number(conflict, "number", (int64_t)numbers[i]);
		node_view_print(conflict, "id", "%" PRIu64, numbers[i]);
	}
	for (size_t i = 0; i < catalog_value_count(forked); i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(forked, i, NULL), "name");
		struct node_view *fork;

		if (page->reader.scope != NULL &&
		    strcmp(name, page->reader.scope->member->name) != 0)
			continue;
		fork = node_view_map(forks, NULL);
		node_view_copy(fork, catalog_value_at(forked, i, NULL), "name");
		node_view_text(fork, "member",
			       catalog_value_get_text(catalog_value_at(forked, i, NULL), "title"));
	}
	node_view_copy(page->view, summary,
		       page->reader.scope != NULL ? "cut_off" : "hiding cut_off");
	if (catalog_value_get(summary, "indexed") != NULL)
		add_progress(node_view_map(page->view, "indexing"), summary);
}

int node_trust_count_visible(struct catalog_txn *txn, const struct catalog_member *member,
			     struct catalog_log_status *ret_status, int64_t *ret_count)
{
	struct catalog_hidden_counts hidden = {0};
	int r = catalog_hole_status(txn, member->index, ret_status);

	if (r == 0 && ret_status->live > 0)
		r = catalog_hidden_count(txn, member->index, &hidden);
	*ret_count = r == 0 && ret_status->live > hidden.total
			     ? (int64_t)(ret_status->live - hidden.total)
			     : 0;
	return r;
}

void node_trust_add_former(const struct node_page *page, const struct catalog_member *member)
{
	const struct catalog_charter *charter = page->reader.charter;
	const struct catalog_hash *head = catalog_charter_head(charter);
	char date[CATALOG_DATE_BYTES_MAX + 1] = "";
	struct catalog_hash key;
	struct node_view *view;
	int64_t left_s;

	if (!catalog_membership_is_former(charter, member))
		return;
	catalog_hash_of_parts(
		(struct catalog_span[]){{head->bytes, sizeof head->bytes},
					{(const uint8_t *)&member->index, sizeof member->index}},
		2, &key);
	if (!node_memo_get(&departures, &key, &left_s)) {
		struct catalog_membership_events events;
		const struct catalog_membership_event *last = NULL;

		if (catalog_membership_history(charter, &events) == 0)
			last = catalog_membership_find(&events, member->index, true);
		left_s = last != NULL ? last->time_s : 0;
		free(events.items);
		if (last == NULL) {
			node_view_fail(page->view);
			return;
		}
		node_memo_put(&departures, &key, &left_s);
	}
	catalog_date_from_seconds(left_s, date);
	view = node_view_map(page->view, "former");
	node_view_text(view, "title", member->title);
	node_view_time(view, "date", NODE_VIEW_DATE, date);
}

int node_trust_add_problem(const struct node_page *page, struct node_view *parent,
			   struct catalog_txn *txn, const struct catalog_member *member,
			   const struct catalog_log_status *status)
{
	const char *state = node_answer_state(status);
	char date[CATALOG_DATE_BYTES_MAX + 1] = "";
	struct node_view *view;

	if (catalog_membership_is_former(page->reader.charter, member))
		return 0;
	if (member->standing != CATALOG_STANDING_MEMBER) {
		state = catalog_change_standing_word(member->standing);
	} else if (strcmp(state, "empty") == 0) {
		return 0;
	} else if (strcmp(state, "complete") == 0) {
		struct catalog_details_hosting hosting;
		struct node_trust_freshness freshness;
		int r = catalog_details_hosting(txn, member->index, &hosting);

		if (r != 0)
			return r;
		freshness = node_trust_judge(member, status, &hosting, page->now_s);
		if (!freshness.is_old)
			return 0;
		if (freshness.current_s > 0)
			catalog_date_from_seconds(freshness.current_s, date);
		state = hosting.host[0] != '\0' ? "overdue" : "silent";
	}
	view = node_view_map(parent, "problem");
	node_view_text(view, "state", state);
	node_view_number(view, "held", (int64_t)status->size);
	node_view_number(view, "all", (int64_t)status->target_size);
	node_view_time(view, "date", NODE_VIEW_DATE, date);
	return 0;
}
