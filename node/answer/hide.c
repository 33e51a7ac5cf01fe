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
#include "catalog/ledger/log/hole.h"
#include "node/answer/answer.h"
#include "node/log.h"

#define TARGET_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + 1 + CATALOG_ID_BYTES_MAX + 1)
#define UNTIL_MAX_S  INT64_C(253402300799) /* the end of the year 9999 */

/* What a change does to one of its rules. */
struct outcome {
	const struct catalog_member *member;
	bool existed;
	uint64_t listings, still_hidden;
	const char *state;
	bool is_covered; /* after the removal; then by cover */
	struct catalog_hidden cover;
};

/* Distinct rules that are added or removed in one transaction. */
struct change {
	const struct catalog_charter *charter;
	struct catalog_hiding_rule *rules;
	struct outcome *outcomes; /* one for each rule */
	size_t count;
	size_t missing; /* the first rule to remove that does not exist, or count */
	uint64_t changed;
	bool keeps_notes; /* the request has no note */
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
		r = catalog_hole_status(txn, member->index, &status);
		*ret_count = status.live;
		return r;
	}
	r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, id, &index, &kind);
	*ret_count = r == 0 && kind == CATALOG_ENTRY_PUT;
	*ret_state = r != 0 ? "absent" : *ret_count > 0 ? "current" : "withdrawn";
	if (r == -ENOENT &&
	    catalog_log_find(txn, member->index, CATALOG_ENTRY_REMARK, id, &index, NULL) == 0)
		*ret_state = "remark";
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

/* Add the rule for MEMBER[/ID] to a change, unless it is there already. */
static int read_target(const struct node_control_options *options, const char *target,
		       struct change *change, struct node_error *error)
{
	struct catalog_hiding_rule *rule = &change->rules[change->count];
	const struct catalog_member **member = &change->outcomes[change->count].member;
	size_t len = strcspn(target, "/");
	const char *id = target[len] == '/' ? target + len + 1 : NULL;
	char name[TARGET_BYTES];
	int r;

	(void)snprintf(name, sizeof name, "%.*s", (int)len, target); /* no member is that long */
	r = node_answer_member(options, name, member, error);
	if (r != 0)
		return r;
	if (id != NULL && catalog_id_check(id) != 0)
		return node_error_set(error, -EINVAL,
				      "\"%.100s\" is not a valid listing id; expected 1 to %d "
				      "bytes without white space",
				      id, CATALOG_ID_BYTES_MAX);
	/* Both were checked, so they fit. */
	(void)snprintf(rule->member, sizeof rule->member, "%s", (*member)->name);
	(void)snprintf(rule->id, sizeof rule->id, "%s", id != NULL ? id : "");
	for (size_t i = 0; i < change->count; i++)
		if (change->outcomes[i].member == *member &&
		    strcmp(change->rules[i].id, rule->id) == 0)
			return 0;
	change->count++;
	return 0;
}

/* The caller closes the change, also after an error. */
static int open_change(const struct node_control_options *options,
		       const struct catalog_value *request, struct change *change,
		       struct node_error *error)
{
	const struct catalog_value *targets = catalog_value_get(request, "targets");
	size_t count = catalog_value_count(targets);
	int r = 0;

	*change = (struct change){.charter = options->charter};
	if (count == 0 || count > NODE_HIDE_TARGETS_MAX)
		return node_error_set(error, -EINVAL, "expected 1 to %d members or listings",
				      NODE_HIDE_TARGETS_MAX);
	change->rules = calloc(count, sizeof *change->rules);
	change->outcomes = calloc(count, sizeof *change->outcomes);
	if (change->rules == NULL || change->outcomes == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	for (size_t i = 0; i < count && r == 0; i++) {
		const struct catalog_value *value = catalog_value_at(targets, i, NULL);
		const char *target = catalog_value_text(value);

		if (target == NULL || strlen(target) != catalog_value_text_len(value))
			return node_error_set(error, -EINVAL,
					      "targets: expected strings without NUL bytes");
		r = read_target(options, target, change, error);
	}
	return r;
}

static void close_change(struct change *change)
{
	free(change->rules);
	free(change->outcomes);
}

/* Log and describe one rule of a change that was made.  NULL when out of memory. */
typedef struct catalog_value *(*report_rule)(struct node_log *log,
					     const struct catalog_hiding_rule *rule,
					     const struct outcome *outcome);

static int close_answer(struct catalog_value **fields, struct catalog_value **ret_answer,
			struct node_error *error)
{
	int r = catalog_map_close(fields, ret_answer);

	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

static int report_change(struct node_log *log, const struct change *change, report_rule report,
			 struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_value *rules = catalog_value_new_list(), *fields = catalog_map_new();
	int r = 0;

	for (size_t i = 0; i < change->count; i++)
		catalog_map_push(&r, rules, report(log, &change->rules[i], &change->outcomes[i]));
	catalog_map_value(&fields, "rules", rules);
	if (r != 0)
		catalog_map_drop(&fields);
	catalog_map_count(&fields, "changed", change->changed);
	return close_answer(&fields, ret_answer, error);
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
	struct change *change = arg;
	int r;

	for (size_t i = 0; i < change->count; i++) {
		struct catalog_hiding_rule *rule = &change->rules[i], old;
		struct outcome *outcome = &change->outcomes[i];

		r = catalog_hiding_rule_get(txn, rule->member, rule->id, &old);
		outcome->existed = r == 0;
		if (outcome->existed)
			rule->time_s = old.time_s;
		if (outcome->existed && change->keeps_notes &&
		    strncmp(old.note, NODE_HIDE_OFFICER_NOTE, strlen(NODE_HIDE_OFFICER_NOTE)) != 0)
			memcpy(rule->note, old.note, sizeof rule->note);
		if (r == 0 || r == -ENOENT)
			r = count_covered(txn, outcome->member, rule->id, &outcome->listings,
					  &outcome->state);
		if (r != 0)
			return r;
	}
	return catalog_hiding_change(txn, change->charter, change->rules, change->count, false,
				     &change->changed);
}

static struct catalog_value *report_added(struct node_log *log,
					  const struct catalog_hiding_rule *rule,
					  const struct outcome *outcome)
{
	char target[TARGET_BYTES], until[CATALOG_DATE_BYTES_MAX + 1] = "further notice";
	struct catalog_value *fields = describe_rule(rule, outcome->listings);

	print_target(rule, target);
	if (rule->until_s != 0)
		catalog_date_from_seconds(rule->until_s, until);
	if (log != NULL)
		node_log_line(log, NODE_LOG_INFO,
			      "%s the hiding rule for %s (%s, until %s); listings hidden: %" PRIu64,
			      outcome->existed ? "replaced" : "added", target,
			      catalog_hidden_reason_name(rule->reason), until, outcome->listings);
	catalog_map_bool(&fields, "replaced", outcome->existed);
	catalog_map_text(&fields, "state", outcome->state);
	return fields;
}

static int write_added(struct catalog_store *store, struct change *change, struct node_error *error)
{
	int r = catalog_store_write(store, add, change);

	if (r == -E2BIG)
		return node_error_set(error, r,
				      "no rule was added, because a node can have only %d; remove "
				      "some with 'fedcat unhide', or hide a whole member instead",
				      CATALOG_HIDING_RULES_MAX);
	return r == 0 ? 0 : node_error_set(error, r, "no rule was added: %s", node_error_words(r));
}

int node_hide_add(const struct node_control_options *options, const struct catalog_value *request,
		  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct change change;
	int r = open_change(options, request, &change, ret_error);

	change.keeps_notes = catalog_value_get(request, "note") == NULL;
	for (size_t i = 0; i < change.count && r == 0; i++)
		r = read_terms(request, &change.rules[i], ret_error);
	if (r == 0)
		r = write_added(options->store, &change, ret_error);
	if (r == 0)
		r = report_change(options->log, &change, report_added, ret_answer, ret_error);
	close_change(&change);
	return r;
}

/* --- unhide ---------------------------------------------------------------------------------- */

/* Find what hides the listings of a rule that is not stored. */
static int find_cover(struct catalog_txn *txn, const char *id, struct outcome *outcome)
{
	uint32_t log = outcome->member->index;
	struct catalog_hidden_counts counts;
	int r = catalog_hidden_check(txn, log, id[0] != '\0' ? id : NULL, &outcome->cover);

	outcome->is_covered = r == CATALOG_HIDDEN_ERROR;
	if (r != 0 && !outcome->is_covered)
		return r;
	r = count_covered(txn, outcome->member, id, &outcome->listings, &outcome->state);
	outcome->still_hidden = outcome->is_covered ? outcome->listings : 0;
	if (r == 0 && id[0] == '\0' && (r = catalog_hidden_count(txn, log, &counts)) == 0)
		outcome->still_hidden = counts.total;
	return r;
}

/* Remove all the rules, or none if one does not exist. */
static int remove_rules(struct catalog_txn *txn, void *arg)
{
	struct change *change = arg;
	int r;

	for (change->missing = 0; change->missing < change->count; change->missing++) {
		struct catalog_hiding_rule *rule = &change->rules[change->missing], old;

		r = catalog_hiding_rule_get(txn, rule->member, rule->id, &old);
		if (r == -ENOENT)
			return find_cover(txn, rule->id, &change->outcomes[change->missing]);
		/* A rule that is damaged can still be removed. */
	}
	r = catalog_hiding_change(txn, change->charter, change->rules, change->count, true,
				  &change->changed);
	for (size_t i = 0; i < change->count && r == 0; i++)
		r = find_cover(txn, change->rules[i].id, &change->outcomes[i]);
	return r;
}

static int fail_without_rule(const struct catalog_hiding_rule *rule, const struct outcome *outcome,
			     struct node_error *error)
{
	char target[TARGET_BYTES];

	print_target(rule, target);
	if (!outcome->is_covered)
		return node_error_set(error, -ENOENT,
				      "there is no hiding rule for %s; see 'fedcat hidden'",
				      target);
	if (outcome->cover.is_delisted)
		return node_error_set(
			error, -EPERM,
			"%s was delisted by the council, so an operator cannot unhide "
			"it; see 'fedcat charter propose --relist'",
			outcome->cover.is_whole_member ? rule->member : target);
	return node_error_set(error, -EPERM,
			      "%s is hidden by the rule for its whole member; remove that rule "
			      "with 'fedcat unhide %s'",
			      target, rule->member);
}

static struct catalog_value *report_removed(struct node_log *log,
					    const struct catalog_hiding_rule *rule,
					    const struct outcome *outcome)
{
	struct catalog_value *fields = describe_target(rule->member, rule->id), *cover;
	uint64_t shown = outcome->listings - outcome->still_hidden;
	char target[TARGET_BYTES];

	print_target(rule, target);
	if (log != NULL)
		node_log_line(log, NODE_LOG_INFO,
			      "removed the hiding rule for %s; listings shown again: %" PRIu64,
			      target, shown);
	catalog_map_count(&fields, "shown", shown);
	catalog_map_count(&fields, "still_hidden", outcome->still_hidden);
	catalog_map_null(&fields, "hidden_by");
	if (outcome->is_covered) {
		cover = catalog_map_new();
		catalog_map_text(&cover, "by", outcome->cover.is_delisted ? "council" : "operator");
		catalog_map_bool(&cover, "whole_member", outcome->cover.is_whole_member);
		catalog_map_value(&fields, "hidden_by", cover);
	}
	return fields;
}

int node_hide_remove(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	struct change change;
	int r = open_change(options, request, &change, ret_error);

	if (r == 0 && (r = catalog_store_write(options->store, remove_rules, &change)) != 0)
		r = node_error_set(ret_error, r, "no rule was removed: %s", node_error_words(r));
	if (r == 0 && change.missing < change.count)
		r = fail_without_rule(&change.rules[change.missing],
				      &change.outcomes[change.missing], ret_error);
	if (r == 0)
		r = report_change(options->log, &change, report_removed, ret_answer, ret_error);
	close_change(&change);
	return r;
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

static_assert(NODE_HIDE_AFTER_BYTES_MAX >= 2 + TARGET_BYTES, "a position must fit");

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
