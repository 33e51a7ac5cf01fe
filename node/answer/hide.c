#include "node/answer/hide.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/hiding/hiding.h"
#include "node/answer/answer.h"
#include "node/log.h"

#define TARGET_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + 1 + CATALOG_ID_BYTES_MAX + 1)
#define UNTIL_MAX_S  INT64_C(253402300799) /* the end of the year 9999 */

/* A rule that is being added or removed. */
struct edit {
	const struct catalog_charter *charter;
	const struct catalog_member *member;
	struct catalog_hiding_rule rule;
	char target[TARGET_BYTES];
	bool existed;
	uint64_t changed, listings;
	const char *state;
	bool is_covered; /* after the removal; then by cover */
	struct catalog_hidden cover;
};

/* --- rules ----------------------------------------------------------------------------------- */

static void print_target(const struct catalog_hiding_rule *rule, char ret_target[TARGET_BYTES])
{
	(void)snprintf(ret_target, TARGET_BYTES, "%s%s%s", rule->member,
		       rule->id[0] != '\0' ? "/" : "", rule->id); /* it fits */
}

/* Count the current listings that a rule covers.  *ret_state is NULL for a whole member. */
static int count_covered(struct catalog_txn *txn, const struct catalog_member *member,
			 const char *id, uint64_t *ret_count, const char **ret_state)
{
	struct catalog_log_status status = {0};
	enum catalog_entry_kind kind = CATALOG_ENTRY_WITHDRAW;
	uint64_t index;
	int r;

	*ret_count = 0;
	*ret_state = NULL;
	if (member == NULL) /* it was admitted on another branch of the charter */
		return 0;
	if (id[0] == '\0') {
		r = catalog_log_status(txn, member->index, &status);
		*ret_count = status.live;
		return r;
	}
	r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, id, &index, &kind);
	*ret_count = r == 0 && kind == CATALOG_ENTRY_PUT;
	*ret_state = r != 0 ? "absent" : *ret_count > 0 ? "current" : "withdrawn";
	return r == -ENOENT ? 0 : r;
}

static struct catalog_value *describe_target(const char *member, const char *id)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "member", member);
	catalog_map_text(&fields, "id", id[0] != '\0' ? id : NULL);
	return fields;
}

static struct catalog_value *describe_rule(const struct catalog_hiding_rule *rule,
					   uint64_t listings)
{
	struct catalog_value *fields = describe_target(rule->member, rule->id);

	catalog_map_text(&fields, "by", "operator");
	catalog_map_text(&fields, "reason", catalog_hidden_reason_name(rule->reason));
	catalog_map_text(&fields, "note", rule->note[0] != '\0' ? rule->note : NULL);
	catalog_map_time(&fields, "since", rule->time_s);
	if (rule->until_s != 0)
		catalog_map_time(&fields, "until", rule->until_s);
	else
		catalog_map_null(&fields, "until");
	catalog_map_null(&fields, "amendment");
	catalog_map_count(&fields, "listings", listings);
	return fields;
}

static int read_target(const struct node_control_options *options,
		       const struct catalog_value *request, struct edit *edit,
		       struct node_error *error)
{
	const char *id = catalog_value_text(catalog_value_get(request, "id"));
	int r = node_answer_member(options, catalog_value_get_text(request, "member"),
				   &edit->member, error);

	if (r != 0)
		return r;
	if (id != NULL && catalog_id_check(id) != 0)
		return node_error_set(error, -EINVAL,
				      "\"%.100s\" is not a valid listing id; expected 1 to %d "
				      "bytes without white space",
				      id, CATALOG_ID_BYTES_MAX);
	edit->charter = options->charter;
	/* Both were checked, so they fit. */
	(void)snprintf(edit->rule.member, sizeof edit->rule.member, "%s", edit->member->name);
	(void)snprintf(edit->rule.id, sizeof edit->rule.id, "%s", id != NULL ? id : "");
	print_target(&edit->rule, edit->target);
	return 0;
}

static int close_answer(struct catalog_value **fields, struct catalog_value **ret_answer,
			struct node_error *error)
{
	int r = catalog_map_close(fields, ret_answer);

	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

/* --- hide ------------------------------------------------------------------------------------ */

static int read_terms(const struct catalog_value *request, struct catalog_hiding_rule *rule,
		      struct node_error *error)
{
	const char *reason = catalog_value_get_text(request, "reason");
	char until[CATALOG_DATE_BYTES_MAX + 1];

	if (catalog_hidden_reason_parse(reason, &rule->reason) != 0)
		return node_error_set(error, -EINVAL,
				      "reason: \"%.40s\" is not one of personal-data, legal, "
				      "copyright, other",
				      reason);
	(void)snprintf(rule->note, sizeof rule->note, "%s",
		       catalog_value_get_text(request, "note")); /* its length was checked */
	rule->time_s = (int64_t)time(NULL);
	if (catalog_value_get(request, "until") == NULL)
		return 0;
	rule->until_s = catalog_value_get_int(request, "until", 0);
	if (rule->until_s <= 0 || rule->until_s > UNTIL_MAX_S)
		return node_error_set(error, -EINVAL,
				      "the rule must end in the future and before the year 10000; "
				      "change or omit --until");
	if (rule->until_s > rule->time_s)
		return 0;
	catalog_date_from_seconds(rule->until_s, until);
	return node_error_set(error, -EINVAL,
			      "the rule would end at %s, which is in the past; change or omit "
			      "--until",
			      until);
}

static int add(struct catalog_txn *txn, void *arg)
{
	struct edit *edit = arg;
	struct catalog_hiding_rule old;
	int r = catalog_hiding_rule_get(txn, edit->rule.member, edit->rule.id, &old);

	edit->existed = r == 0;
	if (edit->existed)
		edit->rule.time_s = old.time_s;
	if (r == 0 || r == -ENOENT)
		r = catalog_hiding_add(txn, edit->charter, &edit->rule, &edit->changed);
	return r != 0 ? r
		      : count_covered(txn, edit->member, edit->rule.id, &edit->listings,
				      &edit->state);
}

int node_hide_add(const struct node_control_options *options, const struct catalog_value *request,
		  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	char until[CATALOG_DATE_BYTES_MAX + 1] = "further notice";
	struct catalog_value *fields;
	struct edit edit = {0};
	int r = read_target(options, request, &edit, ret_error);

	if (r == 0)
		r = read_terms(request, &edit.rule, ret_error);
	if (r != 0)
		return r;
	r = catalog_store_write(options->store, add, &edit);
	if (r == -E2BIG)
		return node_error_set(ret_error, r,
				      "cannot hide %s: this node already has %d rules; remove some "
				      "with 'fedcat unhide', or hide a whole member instead",
				      edit.target, CATALOG_HIDING_RULES_MAX);
	if (r != 0)
		return node_error_set(ret_error, r, "cannot hide %s: %s", edit.target,
				      node_error_words(r));
	if (edit.rule.until_s != 0)
		catalog_date_from_seconds(edit.rule.until_s, until);
	if (options->log != NULL)
		node_log_line(options->log, NODE_LOG_INFO,
			      "%s the hiding rule for %s (%s, until %s); listings hidden: %" PRIu64,
			      edit.existed ? "replaced" : "added", edit.target,
			      catalog_hidden_reason_name(edit.rule.reason), until, edit.listings);
	fields = describe_rule(&edit.rule, edit.listings);
	catalog_map_count(&fields, "changed", edit.changed);
	catalog_map_bool(&fields, "replaced", edit.existed);
	catalog_map_text(&fields, "state", edit.state);
	return close_answer(&fields, ret_answer, ret_error);
}

/* --- unhide ---------------------------------------------------------------------------------- */

/* Remove the rule if it exists, and find what still hides its listings. */
static int remove_rule(struct catalog_txn *txn, void *arg)
{
	struct edit *edit = arg;
	const char *id = edit->rule.id;
	int r = catalog_hiding_remove(txn, edit->charter, edit->rule.member, id, &edit->changed);

	edit->existed = r == 0;
	if (r != 0 && r != -ENOENT)
		return r;
	r = catalog_hidden_check(txn, edit->member->index, id[0] != '\0' ? id : NULL, &edit->cover);
	edit->is_covered = r == CATALOG_HIDDEN_ERROR;
	if (r != 0 && !edit->is_covered)
		return r;
	return count_covered(txn, edit->member, id, &edit->listings, &edit->state);
}

static int fail_without_rule(const struct edit *edit, struct node_error *error)
{
	if (!edit->is_covered)
		return node_error_set(error, -ENOENT,
				      "there is no hiding rule for %s; see 'fedcat hidden'",
				      edit->target);
	if (edit->cover.is_delisted)
		return node_error_set(
			error, -EPERM,
			"%s was delisted by the council, so an operator cannot unhide "
			"it; see 'fedcat charter propose --relist'",
			edit->cover.is_whole_member ? edit->rule.member : edit->target);
	return node_error_set(error, -EPERM,
			      "%s is hidden by the rule for its whole member; remove that rule "
			      "with 'fedcat unhide %s'",
			      edit->target, edit->rule.member);
}

int node_hide_remove(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	struct catalog_value *fields, *cover;
	struct edit edit = {0};
	int r = read_target(options, request, &edit, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_write(options->store, remove_rule, &edit);
	if (r != 0)
		return node_error_set(ret_error, r, "cannot unhide %s: %s", edit.target,
				      node_error_words(r));
	if (!edit.existed)
		return fail_without_rule(&edit, ret_error);
	if (options->log != NULL)
		node_log_line(options->log, NODE_LOG_INFO,
			      "removed the hiding rule for %s; listings shown again: %" PRIu64,
			      edit.target, edit.changed);
	fields = describe_target(edit.rule.member, edit.rule.id);
	catalog_map_count(&fields, "changed", edit.changed);
	catalog_map_count(&fields, "still_hidden", edit.listings - edit.changed);
	catalog_map_null(&fields, "hidden_by");
	if (edit.is_covered) {
		cover = catalog_map_new();
		catalog_map_text(&cover, "by", edit.cover.is_delisted ? "council" : "operator");
		catalog_map_bool(&cover, "whole_member", edit.cover.is_whole_member);
		catalog_map_value(&fields, "hidden_by", cover);
	}
	return close_answer(&fields, ret_answer, ret_error);
}

/* --- hidden ---------------------------------------------------------------------------------- */

/* The position after a page is "r:MEMBER/ID" among the rules, or "d:NUMBER" among the delistings.
 */
struct page {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	struct catalog_value *rules;
	char after[NODE_HIDE_AFTER_BYTES_MAX + 1];
};

_Static_assert(NODE_HIDE_AFTER_BYTES_MAX >= 2 + TARGET_BYTES, "a position must fit");

/* Returns 1 when the page is full. */
static int list_rule(void *arg, const struct catalog_hiding_rule *rule)
{
	struct page *page = arg;
	struct catalog_value *fields;
	const char *state;
	uint64_t listings;
	int r = count_covered(page->txn, catalog_charter_member_named(page->charter, rule->member),
			      rule->id, &listings, &state);

	if (r != 0)
		return r;
	fields = describe_rule(rule, listings);
	r = catalog_map_append(&fields, page->rules);
	if (r != 0 || catalog_value_count(page->rules) < NODE_HIDE_PAGE_MAX)
		return r;
	(void)snprintf(page->after, sizeof page->after, "r:%s/%s", rule->member, rule->id);
	return 1;
}

static int list_delistings(struct page *page, size_t first)
{
	const struct catalog_delisting_set *set = catalog_charter_delistings(page->charter);
	size_t i = first;
	int r = 0;

	for (; r == 0 && i < set->count && catalog_value_count(page->rules) < NODE_HIDE_PAGE_MAX;
	     i++) {
		struct catalog_delisting delisting = catalog_delisting_at(set, i);
		const struct catalog_member *member =
			catalog_charter_member(page->charter, delisting.member);
		struct catalog_value *fields;
		const char *state;
		uint64_t listings;

		if (member == NULL) /* the charter has just changed to another branch */
			continue;
		r = count_covered(page->txn, member, delisting.id, &listings, &state);
		if (r != 0)
			return r;
		fields = describe_target(member->name, delisting.id);
		catalog_map_text(&fields, "by", "council");
		catalog_map_text(&fields, "reason", delisting.reason);
		catalog_map_null(&fields, "note");
		catalog_map_null(&fields, "since");
		catalog_map_null(&fields, "until");
		catalog_map_count(&fields, "amendment", delisting.amendment);
		catalog_map_count(&fields, "listings", listings);
		r = catalog_map_append(&fields, page->rules);
	}
	if (i < set->count)
		(void)snprintf(page->after, sizeof page->after, "d:%zu", i); /* it fits */
	return r;
}

/* Returns 0, -EINVAL if after is not a position, -ENOMEM, -EIO. */
static int fill_page(struct page *page, const char *after)
{
	struct catalog_hiding_rule last = {0};
	const char *slash = strchr(after, '/');
	int r;

	if (strncmp(after, "d:", 2) == 0)
		return list_delistings(page, strtoul(after + 2, NULL, 10));
	if (strncmp(after, "r:", 2) == 0 && slash != NULL) {
		/* A position that is cut was not ours, and only selects another page. */
		(void)snprintf(last.member, sizeof last.member, "%.*s", (int)(slash - after - 2),
			       after + 2);
		(void)snprintf(last.id, sizeof last.id, "%s", slash + 1);
	} else if (after[0] != '\0') {
		return -EINVAL;
	}
	r = catalog_hiding_rule_each(page->txn, after[0] != '\0' ? &last : NULL, list_rule, page);
	return r == 0 ? list_delistings(page, 0) : r < 0 ? r : 0;
}

int node_hide_list(const struct node_control_options *options, const struct catalog_value *request,
		   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct page page = {.charter = options->charter};
	struct catalog_hidden_counts counts;
	struct catalog_value *fields;
	int r = node_answer_begin(options, &page.txn, "hidden", ret_error);

	if (r != 0)
		return r;
	page.rules = catalog_value_new_list();
	r = page.rules == NULL ? -ENOMEM
			       : fill_page(&page, catalog_value_get_text(request, "after"));
	if (r == 0)
		r = catalog_hidden_count(page.txn, CATALOG_HIDDEN_ALL_LOGS, &counts);
	catalog_store_end(page.txn);
	if (r != 0) {
		catalog_value_free(page.rules);
		return r == -EINVAL ? node_error_set(ret_error, r,
						     "after: invalid position; use the value from "
						     "the previous response")
				    : node_answer_failed(ret_error, r, "hidden");
	}
	fields = catalog_map_new();
	catalog_map_value(&fields, "rules", page.rules);
	catalog_map_count(&fields, "listings", counts.total);
	catalog_map_text(&fields, "after", page.after[0] != '\0' ? page.after : NULL);
	return close_answer(&fields, ret_answer, ret_error);
}

/* --- expiry ---------------------------------------------------------------------------------- */

struct expiry {
	const struct catalog_charter *charter;
	int64_t now_s;
	struct catalog_buffer targets; /* each ends with a NUL */
};

bool node_hide_is_due(struct catalog_store *store, int64_t now_s)
{
	struct catalog_txn *txn;
	int64_t until_s = 0;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return false;
	r = catalog_hiding_rule_next_expiry(txn, &until_s);
	catalog_store_end(txn);
	return r == 0 && until_s != 0 && until_s <= now_s;
}

static int note_if_expired(void *arg, const struct catalog_hiding_rule *rule)
{
	struct expiry *expiry = arg;
	char target[TARGET_BYTES];

	if (rule->until_s == 0 || rule->until_s > expiry->now_s)
		return 0;
	print_target(rule, target);
	return catalog_buffer_append(&expiry->targets, target, strlen(target) + 1);
}

static int expire(struct catalog_txn *txn, void *arg)
{
	struct expiry *expiry = arg;
	uint64_t count;
	int r;

	expiry->targets.len = 0; /* the transaction can be repeated */
	r = catalog_hiding_rule_each(txn, NULL, note_if_expired, expiry);
	return r != 0 ? r : catalog_hiding_expire(txn, expiry->charter, expiry->now_s, &count);
}

int node_hide_expire(struct catalog_store *store, const struct catalog_charter *charter,
		     struct node_log *log, int64_t now_s)
{
	struct expiry expiry = {.charter = charter, .now_s = now_s};
	int r = node_hide_is_due(store, now_s) ? catalog_store_write(store, expire, &expiry) : 0;

	for (size_t at = 0; r == 0 && log != NULL && at < expiry.targets.len;) {
		const char *target = (const char *)expiry.targets.bytes + at;

		node_log_line(log, NODE_LOG_INFO, "the hiding rule for %s has expired", target);
		at += strlen(target) + 1;
	}
	catalog_buffer_close(&expiry.targets);
	return r;
}
