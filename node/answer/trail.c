#include "node/answer/trail.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/entry.h"
#include "catalog/search/index/index.h"
#include "node/answer/own_log.h"
#include "node/home/security_queue.h"
#include "node/hosting/batch.h"
#include "node/item/item.h"
#include "node/source/publication.h"

static const char *const names[NODE_TRAIL_KINDS] = {
	[NODE_TRAIL_PUBLISH] = "publish",
	[NODE_TRAIL_WITHDRAW] = "withdraw",
	[NODE_TRAIL_ERASE] = "erase",
	[NODE_TRAIL_DETAILS] = "member-details",
};

/* Entries of one kind that have no event of their own. */
struct range {
	uint64_t count, first, last;
};

static void record(const struct node_control_options *options,
		   const struct node_security_fields *event)
{
	if (options->log != NULL)
		node_security_write(options->log, event);
	else if (options->dir != NULL)
		node_security_queue_add(options->dir, event);
}

static void identify(const struct node_trail_origin *origin, struct node_security_fields *ret_actor)
{
	if (origin->actor != NULL)
		*ret_actor = *origin->actor;
	else if (origin->is_local)
		node_security_user(origin->uid, origin->pid, ret_actor);
	else
		node_security_self(ret_actor);
}

/* The first field of an actor is its user or token.  A scan or translation is one process that
 * makes many runs, each in a single request. */
static struct catalog_value *describe(const struct node_trail *trail,
				      const struct catalog_value *request)
{
	const char *login = strstr(trail->actor.text, " login=");
	char by[16] = "", author[128] = "", run[32];

	if (node_item_operation_of(catalog_value_first(catalog_value_get(request, "items"))) ==
	    NODE_OP_DERIVE) {
		(void)snprintf(run, sizeof run, "p%ld", /* it fits */
			       (long)(trail->origin.is_local ? trail->origin.pid : getpid()));
		return node_publication_describe(request, "derived", "", run);
	}
	(void)sscanf(trail->actor.text, "%15[a-z]=%127[!-~]", by, author); /* or they stay empty */
	if (login != NULL)
		(void)sscanf(login, " login=%127[!-~]", author);
	(void)snprintf(run, sizeof run, "%" PRIu64, trail->next); /* it fits */
	return node_publication_describe(request, by, author, run);
}

struct addition {
	const struct node_trail *trail;
	uint32_t log;
	uint64_t first;
};

static int add_publication(struct catalog_txn *txn, void *arg)
{
	const struct addition *new = arg;

	return node_publication_add(txn, new->log, new->first, new->trail->next,
				    new->trail->publication);
}

void node_trail_begin(struct node_trail *trail, const struct node_control_options *options,
		      const struct catalog_value *request)
{
	struct catalog_log_status status;

	/* If the store cannot be read, the request fails before it signs. */
	trail->is_active = options->member != NULL && node_own_log_status(options, &status) == 0;
	if (!trail->is_active)
		return;
	trail->next = status.size;
	memset(trail->named, 0, sizeof trail->named);
	identify(&trail->origin, &trail->actor);
	catalog_value_free(trail->publication);
	trail->publication = describe(trail, request);
	node_security_text(&trail->actor, "account", catalog_value_get_text(request, "account"));
	node_security_text(&trail->actor, "account_client",
			   catalog_value_get_text(request, "account_client"));
	if (options->kept != NULL)
		node_security_text(&trail->actor, "member", options->member->name);
}

/* Returns NODE_TRAIL_KINDS for an entry that is not reported. */
static enum node_trail_kind kind_of(const struct catalog_entry *entry)
{
	bool erases = false;

	if (entry->kind == CATALOG_ENTRY_PUT)
		return NODE_TRAIL_PUBLISH;
	if (entry->kind == CATALOG_ENTRY_MEMBER)
		return NODE_TRAIL_DETAILS;
	if (entry->kind != CATALOG_ENTRY_WITHDRAW)
		return NODE_TRAIL_KINDS;
	(void)catalog_entry_erases(entry->kind, entry->body, &erases); /* else a withdrawal */
	return erases ? NODE_TRAIL_ERASE : NODE_TRAIL_WITHDRAW;
}

/* Report or count the entry trail->next.  bytes is scratch space. */
static void report_entry(struct node_trail *trail, const struct node_control_options *options,
			 struct catalog_txn *txn, struct catalog_buffer *bytes,
			 struct range ranges[NODE_TRAIL_KINDS])
{
	struct node_security_fields event;
	struct catalog_entry entry;
	enum node_trail_kind kind;
	bool is_listing = false;

	/* An entry that is only counted is not read if the index shows that it is a listing. */
	if (trail->named[NODE_TRAIL_PUBLISH] == NODE_TRAIL_NAMED_MAX)
		(void)catalog_index_has(txn, options->member->index, trail->next, &is_listing);
	bytes->len = 0;
	if (is_listing || catalog_log_read(txn, options->member->index, trail->next, bytes) != 0 ||
	    catalog_entry_decode(catalog_buffer_span(bytes), &entry) != 0)
		entry = (struct catalog_entry){.kind = CATALOG_ENTRY_PUT}; /* or it is erased */
	kind = kind_of(&entry);
	if (kind == NODE_TRAIL_KINDS)
		return;
	if (trail->named[kind] == NODE_TRAIL_NAMED_MAX) {
		if (ranges[kind].count++ == 0)
			ranges[kind].first = trail->next;
		ranges[kind].last = trail->next;
		return;
	}
	trail->named[kind]++;
	node_security_init(&event, names[kind], &trail->actor);
	node_security_number(&event, "entry", trail->next);
	if (kind != NODE_TRAIL_DETAILS)
		node_security_text(&event, "id", entry.id);
	record(options, &event);
}

static void report_ranges(const struct node_trail *trail,
			  const struct node_control_options *options,
			  const struct range ranges[NODE_TRAIL_KINDS])
{
	for (size_t kind = 0; kind < NODE_TRAIL_KINDS; kind++) {
		struct node_security_fields event;
		char entries[48];

		if (ranges[kind].count == 0)
			continue;
		(void)snprintf(entries, sizeof entries, "%" PRIu64 "-%" PRIu64, ranges[kind].first,
			       ranges[kind].last); /* it fits */
		node_security_init(&event, names[kind], &trail->actor);
		node_security_text(&event, "entries", entries);
		node_security_number(&event, "count", ranges[kind].count);
		record(options, &event);
	}
}

void node_trail_report(struct node_trail *trail, const struct node_control_options *options,
		       bool is_over)
{
	struct range ranges[NODE_TRAIL_KINDS] = {{0}};
	struct catalog_buffer bytes = {0};
	struct catalog_log_status status;
	struct catalog_txn *txn;
	uint64_t first = trail->next;
	int r;

	if (!trail->is_active)
		return;
	trail->is_active = !is_over;
	r = catalog_store_begin(options->store, &txn);
	if (r == 0) {
		r = catalog_log_status(txn, options->member->index, &status);
		for (; r == 0 && trail->next < status.size; trail->next++)
			report_entry(trail, options, txn, &bytes, ranges);
		catalog_store_end(txn);
	}
	catalog_buffer_close(&bytes);
	report_ranges(trail, options, ranges);
	/* If this fails, the entries appear without an author. */
	if (trail->next > first && trail->publication != NULL)
		(void)catalog_store_write(options->store, add_publication,
					  &(struct addition){trail, options->member->index, first});
	if (is_over)
		catalog_map_drop(&trail->publication);
	if (r != 0 && is_over && options->log != NULL)
		node_log_line(options->log, NODE_LOG_ERROR,
			      "cannot report the entries from %" PRIu64 " that %s signed: %s",
			      trail->next, trail->actor.text, node_error_words(r));
}

void node_trail_hiding(const struct node_trail *trail, const struct node_control_options *options,
		       const struct catalog_value *request, const struct catalog_value *answer,
		       const struct node_error *refusal)
{
	static const char *const keys[] = {"member", "id", "reason", "until"};
	const struct catalog_value *rules = catalog_value_get(answer, "rules");
	struct node_security_fields actor, event;

	(void)refusal; /* not reported */
	identify(&trail->origin, &actor);
	for (size_t i = 0; i < catalog_value_count(rules); i++) {
		const struct catalog_value *rule = catalog_value_at(rules, i, NULL);

		node_security_init(&event, catalog_value_get_text(request, "op"), &actor);
		for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++)
			node_security_text(&event, keys[k], catalog_value_get_text(rule, keys[k]));
		record(options, &event);
	}
}

/* Start an event that is named after the request. */
static void begin_event(const struct node_trail *trail, const struct catalog_value *request,
			struct node_security_fields *ret_event)
{
	struct node_security_fields actor;

	identify(&trail->origin, &actor);
	node_security_init(ret_event, catalog_value_get_text(request, "op"), &actor);
}

void node_trail_host_list(const struct node_trail *trail,
			  const struct node_control_options *options,
			  const struct catalog_value *request, const struct catalog_value *answer,
			  const struct node_error *refusal)
{
	struct node_security_fields event;

	(void)refusal; /* not reported */
	if (!catalog_value_get_bool(answer, "changed"))
		return;
	begin_event(trail, request, &event);
	node_security_text(&event, "member", catalog_value_get_text(answer, "member"));
	record(options, &event);
}

void node_trail_custody(const struct node_trail *trail, const struct node_control_options *options,
			const struct catalog_value *request, const struct catalog_value *answer,
			const struct node_error *refusal)
{
	static const char *const keys[] = {"account", "account_client", "member", "key"};
	struct node_security_fields event;

	(void)refusal; /* not reported */
	if (answer == NULL)
		return;
	begin_event(trail, request, &event);
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
		node_security_text(&event, keys[i],
				   catalog_value_get_text(i < 2 ? request : answer, keys[i]));
	record(options, &event);
}

void node_trail_delegation(const struct node_trail *trail,
			   const struct node_control_options *options,
			   const struct catalog_value *request, const struct catalog_value *answer,
			   const struct node_error *refusal)
{
	struct node_security_fields event;

	(void)refusal; /* not reported */
	if (!catalog_value_get_bool(answer, "changed"))
		return;
	if (catalog_value_get_bool(request, "renew") && !trail->origin.is_local)
		return; /* fedcatd announces its own key */
	begin_event(trail, request, &event);
	node_security_text(&event, "key", catalog_value_get_text(answer, "key"));
	node_security_text(&event, "role", catalog_value_get_text(answer, "role"));
	record(options, &event);
}

void node_trail_charter(const struct node_trail *trail, const struct node_control_options *options,
			const struct catalog_value *request, const struct catalog_value *answer,
			const struct node_error *refusal)
{
	struct node_security_fields event;

	(void)refusal; /* not reported */
	if (answer == NULL)
		return;
	begin_event(trail, request, &event);
	node_security_text(&event, "motion", catalog_value_get_text(answer, "id"));
	node_security_number(&event, "amendment", catalog_value_get_count(answer, "number"));
	node_security_text(&event, "replaced", catalog_value_get_text(request, "replace"));
	record(options, &event);
}

void node_trail_batch(const struct node_trail *trail, const struct node_control_options *options,
		      const struct catalog_value *request, const struct catalog_value *answer,
		      const struct node_error *refusal)
{
	struct node_security_fields actor, event;

	(void)refusal; /* not reported */
	identify(&trail->origin, &actor);
	node_security_text(&actor, "account", catalog_value_get_text(request, "account"));
	node_security_text(&actor, "account_client",
			   catalog_value_get_text(request, "account_client"));
	if (answer != NULL && node_hosting_batch_event(answer, &actor, &event))
		record(options, &event);
}

void node_trail_officer(const struct node_trail *trail, const struct node_control_options *options,
			const struct catalog_value *request, const struct catalog_value *answer,
			const struct node_error *refusal)
{
	static const char *const keys[] = {"officer", "action", "subject", "account_client"};
	static const char *const failures[] = {"not-officer", "link-invalid", "nonce-invalid",
					       "assertion-invalid", "reserved"};
	struct node_security_fields fields, event;

	identify(&trail->origin, &fields);
	node_security_text(&fields, "officer", catalog_value_get_text(answer, "name"));
	node_security_text(&fields, "passkey", catalog_value_get_text(answer, "fingerprint"));
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
		node_security_text(&fields, keys[i], catalog_value_get_text(request, keys[i]));
	node_security_init(&event, catalog_value_get_text(request, "op"), &fields);
	if (answer != NULL)
		record(options, &event);
	for (size_t i = 0; i < sizeof failures / sizeof failures[0]; i++)
		if (refusal != NULL && options->log != NULL &&
		    strncmp(refusal->kind, failures[i], strlen(failures[i])) == 0)
			node_security_failure(options->log, "officer", "local", failures[i],
					      &fields);
}
