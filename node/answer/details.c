#include "node/answer/details.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/logo.h"
#include "node/answer/answer.h"
#include "node/answer/kept.h"
#include "node/answer/own_log.h"
#include "node/base64.h"
#include "node/peer/peers.h"

#define VERB         "change the member's details"
#define QUOTED_BYTES 60 /* of a refused value */

/* All fields are present: a missing description is empty, a flag is false, and other missing fields
 * are null.  The exception is custody, which is present only while it is current. */
static int add_details(struct catalog_value **fields, struct catalog_txn *txn,
		       const struct catalog_member *member)
{
	static const char *const keys[] = {"contact", "homepage", "url",
					   "inbox",   "host",     "interval"};
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, member->index, &details);

	if (r != 0)
		return r;
	if (!catalog_details_has_custody(details, &member->key))
		catalog_value_free(catalog_value_take(details, "custody"));
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (catalog_value_get(details, keys[i]) == NULL)
			catalog_map_null(&details, keys[i]);
	if (catalog_value_get(details, "description") == NULL)
		catalog_map_value(&details, "description", catalog_value_new_map());
	catalog_map_bool(&details, "applications", catalog_value_get_bool(details, "applications"));
	catalog_map_value(fields, "details", details);
	return 0;
}

int node_details_field(struct catalog_value **fields, struct catalog_txn *txn,
		       const struct catalog_member *member)
{
	int r = catalog_hidden_check(txn, member->index, NULL, NULL);

	if (r != CATALOG_HIDDEN_ERROR)
		return r != 0 ? r : add_details(fields, txn, member);
	catalog_map_null(fields, "details");
	return 0;
}

/* Without a member, answer for this node's own, whether or not it is hidden. */
static int answer(const struct node_control_options *options, const struct catalog_member *member,
		  struct catalog_value **ret_answer, struct node_error *error)
{
	const struct catalog_member *shown =
		member != NULL ? member
			       : catalog_charter_member(options->charter, options->member->index);
	struct catalog_value *fields;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "member", error);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	node_answer_member_fields(&fields, shown);
	r = member != NULL ? node_details_field(&fields, txn, shown)
			   : add_details(&fields, txn, shown);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_answer_failed(error, r, "member");
}

int node_details_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	const struct catalog_member *member = NULL;
	int r = name != NULL ? node_answer_member(options, name, &member, ret_error) : 0;

	if (name == NULL && options->member == NULL)
		return node_error_set(
			ret_error, -EINVAL,
			"this node has no member of its own; name one from 'fedcat members'");
	return r != 0 ? r : answer(options, member, ret_answer, ret_error);
}

static int refuse(const struct catalog_details_problem *problem, struct node_error *error)
{
	int len = (int)strnlen(problem->found, QUOTED_BYTES);

	if (len == 0)
		return node_error_set(error, -EINVAL, "invalid %s; expected %s", problem->key,
				      problem->expected);
	while (len > 0 && ((unsigned char)problem->found[len] & 0xc0) == 0x80)
		len--;
	return node_error_set(error, -EINVAL, "invalid %s \"%.*s%s\"; expected %s", problem->key,
			      len, problem->found, problem->found[len] != '\0' ? "..." : "",
			      problem->expected);
}

/* withHosting() in the editor's signer.js has the same rule. */
static void drop_inbox(const char *member, const struct catalog_value *details,
		       struct catalog_value **changes)
{
	const char *host = catalog_value_text(catalog_value_get(*changes, "host"));
	const char *inbox = catalog_value_get_text(details, "inbox");
	char path[sizeof "/hosted/" + CATALOG_MEMBER_NAME_BYTES_MAX];
	size_t len = (size_t)snprintf(path, sizeof path, "/hosted/%s", member);

	if (host != NULL && catalog_value_get(*changes, "inbox") == NULL && strlen(inbox) > len &&
	    strcmp(inbox + strlen(inbox) - len, path) == 0 &&
	    strcmp(host, catalog_value_get_text(details, "host")) != 0)
		catalog_map_text(changes, "inbox", "");
}

/* The date of a succession outlasts a replacement of the key at the same host. */
static struct catalog_value *make_custody(const struct node_kept *kept,
					  const struct catalog_value *old)
{
	const char *host = kept->host->member->name;
	struct catalog_value *custody = catalog_map_of("host", catalog_value_new_string(host));
	uint64_t succeeded_s = kept->succeeded_s;
	char digits[CATALOG_DETAILS_FINGERPRINT_DIGITS + 1];

	sodium_bin2hex(digits, sizeof digits, kept->options.member->key.bytes, sizeof digits / 2);
	catalog_map_text(&custody, "fingerprint", digits);
	if (strcmp(catalog_value_get_text(old, "host"), host) == 0)
		succeeded_s = MAX(succeeded_s, catalog_value_get_count(old, "succeeded"));
	if (succeeded_s != 0)
		catalog_map_count(&custody, "succeeded", succeeded_s);
	return custody;
}

void node_details_add_hosting(const struct node_control_options *options, const char *host,
			      struct catalog_span old, struct catalog_value **changes)
{
	struct catalog_value *details = NULL;

	if (catalog_details_decode(old, &details) != 0)
		catalog_map_drop(changes);
	if (options->kept != NULL) {
		host = options->kept->host->member->name;
		catalog_map_value(
			changes, "custody",
			make_custody(options->kept, catalog_value_get(details, "custody")));
	} else {
		catalog_map_text(changes, "custody", "");
	}
	catalog_map_optional(changes, "host", host);
	if (host != NULL && catalog_value_get(details, "interval") == NULL &&
	    catalog_value_get(*changes, "interval") == NULL)
		catalog_map_count(changes, "interval", CATALOG_DETAILS_INTERVAL_DAYS);
	drop_inbox(options->member->name, details, changes);
	catalog_value_free(details);
}

/* Write the changed body.  It is left empty if nothing changes. */
static int make_body(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_buffer *body,
		     struct node_error *error)
{
	static const uint8_t empty_map[] = {0x80};
	struct catalog_details_problem problem = {0};
	struct catalog_buffer bytes = {0};
	struct catalog_value *changes;
	struct catalog_span old = {0};
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, VERB, error);

	if (r != 0)
		return r;
	r = catalog_details_find(txn, options->member->index, &bytes, &old);
	catalog_store_end(txn);
	if (old.len == 0)
		old = (struct catalog_span){empty_map, sizeof empty_map};
	changes = catalog_value_clone(request);
	node_details_add_hosting(options, NULL, old, &changes);
	if (r == 0)
		r = changes != NULL ? catalog_details_update(old, changes, body, &problem)
				    : -ENOMEM;
	if (r == 0 && body->len == old.len && memcmp(body->bytes, old.bytes, old.len) == 0)
		body->len = 0;
	if (problem.key != NULL)
		r = refuse(&problem, error);
	else if (r == -E2BIG)
		r = node_error_set(error, r,
				   "cannot " VERB ": they would exceed %d KiB; shorten or remove a "
				   "description",
				   CATALOG_DETAILS_BYTES_MAX / 1024);
	else if (r != 0)
		r = node_answer_failed(error, r, VERB);
	catalog_value_free(changes);
	catalog_buffer_close(&bytes);
	return r;
}

static int find_logo(const struct node_control_options *options, struct catalog_buffer *bytes,
		     struct catalog_span *ret_body)
{
	struct catalog_txn *txn;
	int r = options->member != NULL ? catalog_store_begin(options->store, &txn) : -ENOKEY;

	if (r != 0)
		return r;
	r = catalog_logo_find(txn, options->member->index, bytes, ret_body);
	catalog_store_end(txn);
	return r;
}

/* A hidden logo leaves the body unchanged. */
static int find_shown_logo(struct catalog_store *store, uint32_t log, struct catalog_buffer *bytes,
			   struct catalog_span *ret_body)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_hidden_check(txn, log, CATALOG_LOGO_ID, NULL);
	if (r == 0)
		r = catalog_logo_find(txn, log, bytes, ret_body);
	catalog_store_end(txn);
	return r == CATALOG_HIDDEN_ERROR ? 0 : r;
}

int node_details_answer_logo(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error)
{
	const char *name = catalog_value_text(catalog_value_get(request, "member"));
	const struct catalog_member *member = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_span body = {0};
	struct catalog_value *fields;
	int r = name != NULL ? node_answer_member(options, name, &member, ret_error) : 0;

	if (r != 0)
		return r;
	r = member != NULL ? find_shown_logo(options->store, member->index, &bytes, &body)
			   : find_logo(options, &bytes, &body);
	fields = catalog_map_new();
	if (catalog_logo_decode(body).len > 0)
		catalog_map_value(&fields, "logo", node_base64_value(catalog_logo_decode(body)));
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	catalog_buffer_close(&bytes);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "logo");
}

int node_details_update_logo(struct catalog_span old, const struct catalog_value *logo,
			     struct catalog_buffer *body)
{
	struct catalog_buffer png = {0};
	int r = 0;

	if (logo == NULL)
		return 0;
	if (catalog_value_text(logo) == NULL || catalog_value_text_len(logo) > 0)
		r = node_base64_read(logo, &png);
	if (r == 0)
		r = catalog_logo_update(old, catalog_buffer_span(&png), body);
	catalog_buffer_close(&png);
	return r == -EBADMSG ? -EINVAL : r;
}

static int make_logo(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_buffer *body,
		     struct node_error *error)
{
	struct catalog_buffer bytes = {0};
	struct catalog_span old = {0};
	int r = find_logo(options, &bytes, &old);

	if (r == 0)
		r = node_details_update_logo(old, catalog_value_get(request, "logo"), body);
	catalog_buffer_close(&bytes);
	if (r == -EINVAL)
		return node_error_set(error, r, "invalid logo; expected " CATALOG_LOGO_EXPECTED);
	return r == 0 ? 0 : node_answer_failed(error, r, VERB);
}

int node_details_set(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	struct node_own_log_entry entries[2];
	size_t count = 0;
	struct catalog_value *fields = NULL;
	struct catalog_log_status status;
	struct catalog_buffer body = {0}, logo = {0};
	int r = node_own_log_check_key(options, ret_error);

	if (r == 0)
		r = make_body(options, request, &body, ret_error);
	if (r == 0)
		r = make_logo(options, request, &logo, ret_error);
	if (body.len > 0)
		entries[count++] = (struct node_own_log_entry){.kind = CATALOG_ENTRY_MEMBER,
							       .id = CATALOG_DETAILS_ID,
							       .body = catalog_buffer_span(&body)};
	if (logo.len > 0)
		entries[count++] = (struct node_own_log_entry){.kind = CATALOG_ENTRY_MEMBER,
							       .id = CATALOG_LOGO_ID,
							       .body = catalog_buffer_span(&logo)};
	/* "Unchanged" is only true if this node has the member's newest entries. */
	if (r == 0)
		r = count > 0
			    ? node_own_log_append(options, request, VERB, entries, count, ret_error)
			    : node_own_log_check(options, request, VERB, &status, ret_error);
	if (r == 0)
		r = answer(options, NULL, &fields, ret_error);
	if (r == 0) {
		catalog_map_bool(&fields, "changed", count > 0);
		catalog_map_count(
			&fields, "wait_s",
			count > 0 ? node_peers_wait_s(options->peers, options->member->index) : 0);
		if (catalog_map_close(&fields, ret_answer) != 0)
			r = node_answer_failed(ret_error, -ENOMEM, VERB);
	}
	catalog_buffer_close(&body);
	catalog_buffer_close(&logo);
	return r;
}
