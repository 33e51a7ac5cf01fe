/* tools/command/prove/prove.c - both commands verify the receipt by the same function and say in the same
 * words what it shows: the one who makes it reads what the one who gets it will read.  Entries are
 * numbered from 1 in words, as `fedcat show` does, and from 0 in JSON. */
#include "tools/command/prove/prove.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/log/attest.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/ledger/publish/receipt.h"
#include "node/file.h"
#include "node/home/keyfile.h"
#include "node/answer/prove.h"
#include "node/answer/verify.h"
#include "node/answer/version.h"
#include "tools/command/prove/belief.h"
#include "tools/command/prove/conflict.h"
#include "tools/command/prove/fork.h"
#include "tools/command/output.h"

/* A receipt that was verified. */
struct proven {
	struct catalog_receipt receipt;
	struct catalog_receipt_outcome outcome;
	const struct catalog_member *member; /* NULL: there is no charter to say who it is */
	size_t witness_count;                /* likewise 0 */
	struct catalog_attest_witness witnesses[CATALOG_NOTE_SIGNATURES_MAX];
};

static int out_of_memory(const struct tools_call *call)
{
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Who cosigned the checkpoint, and whether that are as many as is demanded.  Returns 0 or an exit
 * status. */
static int check_witnesses(const struct tools_call *call, const char *name,
			   const struct catalog_charter *charter, struct proven *proven)
{
	unsigned long wanted = 0;
	int count, status = tools_call_option(call, "witnesses") == NULL
				    ? 0
				    : tools_call_number(call, "witnesses", 0,
							CATALOG_NOTE_SIGNATURES_MAX, 0, &wanted);

	if (status != 0)
		return status;
	if (charter == NULL)
		return wanted == 0 ? 0
				   : tools_call_fail(call, TOOLS_EXIT_USAGE,
						     "--witnesses requires the charter; use "
						     "--charter FILE instead of --key");
	count = catalog_attest_witnesses(charter, proven->member->index, proven->receipt.note,
					 proven->witnesses, CATALOG_NOTE_SIGNATURES_MAX);
	if (count < 0)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: not proven: a member's cosignature of the checkpoint "
				       "is not valid",
				       name);
	if ((unsigned long)count < wanted)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: not proven: too few witnesses cosigned the checkpoint "
				       "(%d of %lu required)",
				       name, count, wanted);
	proven->witness_count = (size_t)count;
	return 0;
}

/* Verify the receipt in bytes, called name.  Returns 0, and the caller closes the receipt, or an
 * exit status. */
static int verify(const struct tools_call *call, const char *name, struct catalog_span bytes,
		  const struct catalog_receipt_trust *trust, struct proven *ret_proven)
{
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	struct proven proven = {0};
	int r = catalog_receipt_init(&proven.receipt, bytes, why);

	if (r == 0)
		r = catalog_receipt_verify(&proven.receipt, trust, &proven.outcome, why);
	if (r == 0) {
		int status;

		if (trust->charter != NULL)
			proven.member =
				catalog_charter_member_named(trust->charter, proven.outcome.member);
		status = check_witnesses(call, name, trust->charter, &proven);
		if (status == 0)
			*ret_proven = proven;
		else
			catalog_receipt_close(&proven.receipt);
		return status;
	}
	catalog_receipt_close(&proven.receipt);
	if (r == -ENOMEM)
		return out_of_memory(call);
	return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED, "%s: not proven: %s", name, why);
}

/* --- what it shows, as JSON --------------------------------------------------------------------
 */

static struct catalog_value *checkpoint_value(const struct catalog_receipt_outcome *outcome)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "size", outcome->checkpoint.size);
	catalog_map_hash(&fields, "root", &outcome->checkpoint.root);
	catalog_map_time(&fields, "time", outcome->state_time_s);
	if (outcome->checkpoint.attested_s > 0)
		catalog_map_time(&fields, "current", outcome->checkpoint.attested_s);
	else
		catalog_map_null(&fields, "current");
	return fields;
}

/* Who cosigned the checkpoint, and when. */
static struct catalog_value *witnesses_value(const struct proven *proven)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < proven->witness_count && list != NULL; i++) {
		struct catalog_value *fields;

		fields = catalog_map_new();
		catalog_map_text(&fields, "member", proven->witnesses[i].member->name);
		catalog_map_time(&fields, "time", proven->witnesses[i].time_s);
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

/* The entry's body: a listing, or {reason}.  Null if there is none, or none that we can read. */
static struct catalog_value *body_value(const struct catalog_receipt_outcome *outcome)
{
	struct catalog_value *body = NULL;

	if (outcome->claim == CATALOG_RECEIPT_ABSENT ||
	    catalog_value_decode(outcome->entry.body, &body) != 0)
		return catalog_value_new_null();
	return body;
}

/* The caller owns *ret_value.  Returns 0 or an exit status. */
static int to_value(const struct tools_call *call, const struct proven *proven,
		    struct catalog_value **ret_value)
{
	const struct catalog_receipt_outcome *outcome = &proven->outcome;
	bool is_put = outcome->entry.kind == CATALOG_ENTRY_PUT;
	struct catalog_value *body = body_value(outcome);
	char print[NODE_KEYFILE_FINGERPRINT_BYTES];
	struct catalog_value *fields;
	struct catalog_hash key;

	_Static_assert(sizeof key == sizeof outcome->key, "a key is written as a hash is");
	memcpy(key.bytes, outcome->key.bytes, sizeof key.bytes);
	node_keyfile_fingerprint(&outcome->key, print);
	fields = catalog_map_new();
	catalog_map_text(&fields, "claim", node_prove_claim(outcome));
	catalog_map_text(&fields, "member", outcome->member);
	catalog_map_text(&fields, "title", proven->member != NULL ? proven->member->title : NULL);
	catalog_map_hash(&fields, "key", &key);
	catalog_map_text(&fields, "fingerprint", print);
	catalog_map_text(&fields, "id", outcome->id);
	catalog_map_value(&fields, "entry", node_prove_entry(outcome));
	catalog_map_value(&fields, "checkpoint", checkpoint_value(outcome));
	catalog_map_value(&fields, "witnesses", witnesses_value(proven));
	catalog_map_count(&fields, "live", outcome->live);
	catalog_map_count(&fields, "withdrawn", outcome->withdrawn);
	catalog_map_text(&fields, "reason",
			 is_put ? NULL : catalog_value_text(catalog_value_get(body, "reason")));
	if (!is_put) {
		catalog_value_free(body);
		body = catalog_value_new_null();
	}
	catalog_map_value(&fields, "listing", body);
	return catalog_map_close(&fields, ret_value) == 0 ? 0 : out_of_memory(call);
}

/* --- what it shows, in words -------------------------------------------------------------------
 */

/* Who, with the title if the charter tells it. */
static int say_who(struct catalog_buffer *words, const struct proven *proven)
{
	if (proven->member == NULL)
		return catalog_buffer_print(words, "%s", proven->outcome.member);
	return catalog_buffer_print(words, "%s (%s)", proven->outcome.member,
				    proven->member->title);
}

static int say_claim(struct catalog_buffer *words, const struct catalog_receipt_outcome *outcome)
{
	char number[NODE_VERIFY_NUMBER_BYTES], newest[NODE_VERIFY_NUMBER_BYTES];

	node_verify_number(outcome->index + 1, number);
	node_verify_number(outcome->newest + 1, newest);
	switch (outcome->claim) {
	case CATALOG_RECEIPT_CURRENT:
		return catalog_buffer_print(
			words, " lists %s (entry %s), and this is its newest version as of",
			outcome->id, number);
	case CATALOG_RECEIPT_WITHDRAWN:
		return catalog_buffer_print(
			words, " withdrew %s (entry %s), and had not listed it again as of",
			outcome->id, number);
	case CATALOG_RECEIPT_SUPERSEDED:
		return catalog_buffer_print(words,
					    " listed %s (entry %s); this is an OLDER version, and "
					    "entry %s is the newest version as of",
					    outcome->id, number, newest);
	case CATALOG_RECEIPT_ABSENT:
		return catalog_buffer_print(words, " has never listed the id \"%s\" as of",
					    outcome->id);
	case CATALOG_RECEIPT_OTHER:
		if (outcome->entry.kind == CATALOG_ENTRY_MEMBER)
			return catalog_buffer_print(
				words, " signed entry %s with its member details, as of", number);
		if (outcome->entry.kind == CATALOG_ENTRY_APPROVAL ||
		    outcome->entry.kind == CATALOG_ENTRY_BALLOT)
			return catalog_buffer_print(
				words, " signed entry %s with a council vote or ballot, as of", number);
		return catalog_buffer_print(words,
					    " signed entry %s about %s, whose kind (%u) is not "
					    "supported by this version, as of",
					    number, outcome->id, (unsigned)outcome->entry.kind);
	}
	return 0;
}

/* The sentence, NUL-terminated. */
static int say(struct catalog_buffer *words, const struct proven *proven)
{
	char size[NODE_VERIFY_NUMBER_BYTES], print[NODE_KEYFILE_FINGERPRINT_BYTES];
	int r = say_who(words, proven);

	node_verify_number(proven->outcome.checkpoint.size, size);
	node_keyfile_fingerprint(&proven->outcome.key, print);
	if (r == 0)
		r = say_claim(words, &proven->outcome);
	if (r == 0)
		r = catalog_buffer_print(
			words, " the checkpoint of %s %s signed with key %s.", size,
			proven->outcome.checkpoint.size == 1 ? "entry" : "entries", print);
	return r == 0 ? catalog_buffer_append(words, "", 1) : r;
}

/* When, by the member's clock; NUL-terminated. */
static int say_times(struct catalog_buffer *words, const struct catalog_value *value)
{
	const struct catalog_value *entry = catalog_value_get(value, "entry");
	const struct catalog_value *checkpoint = catalog_value_get(value, "checkpoint");
	const char *text = catalog_value_text(catalog_value_get(checkpoint, "time"));
	char time[TOOLS_OUTPUT_TEXT_BYTES];
	int r;

	tools_output_time(text != NULL ? text : "?", time);
	r = catalog_buffer_print(
		words, "According to the member's clock, the checkpoint was written at %s", time);
	text = catalog_value_text(catalog_value_get(entry, "time"));
	if (r == 0 && text != NULL) {
		tools_output_time(text, time);
		r = catalog_buffer_print(words, " and the entry at %s", time);
	}
	text = catalog_value_text(catalog_value_get(checkpoint, "current"));
	if (r == 0 && text != NULL) {
		tools_output_time(text, time);
		r = catalog_buffer_print(words, "; the checkpoint was confirmed as current at %s",
					 time);
	}
	return r == 0 ? catalog_buffer_append(words, ".", 2) : r;
}

/* The names of the witnesses; NUL-terminated. */
static int say_witnesses(struct catalog_buffer *words, const struct proven *proven)
{
	int r = 0;

	for (size_t i = 0; i < proven->witness_count && r == 0; i++)
		r = catalog_buffer_print(words, "%s%s", i == 0 ? "" : ", ",
					 proven->witnesses[i].member->name);
	return r == 0 ? catalog_buffer_append(words, "", 1) : r;
}

static void print_line(const struct tools_terminal *terminal, const char *label, const char *text)
{
	tools_terminal_print(terminal, "%s: ", label);
	tools_terminal_wrap(terminal, TOOLS_TERMINAL_PLAIN, text, (unsigned)strlen(label) + 2);
}

static int show(const struct tools_call *call, const struct tools_terminal *terminal,
		const struct proven *proven, const struct catalog_value *value)
{
	bool is_full = proven->outcome.claim == CATALOG_RECEIPT_CURRENT ||
		       proven->outcome.claim == CATALOG_RECEIPT_SUPERSEDED;
	const char *title = catalog_listing_text(
		catalog_value_get(catalog_value_get(value, "listing"), "title"),
		call->lang[0] != '\0' ? call->lang : NULL, NULL);
	const char *reason = catalog_value_text(catalog_value_get(value, "reason"));
	struct catalog_buffer words = {0}, times = {0}, witnesses = {0};
	int r = say(&words, proven);

	if (r == 0)
		r = say_times(&times, value);
	if (r == 0)
		r = say_witnesses(&witnesses, proven);
	if (r != 0) {
		catalog_buffer_close(&witnesses);
		catalog_buffer_close(&words);
		catalog_buffer_close(&times);
		return out_of_memory(call);
	}
	tools_terminal_text(terminal,
			    proven->outcome.claim == CATALOG_RECEIPT_SUPERSEDED
				    ? TOOLS_TERMINAL_WORSE
				    : TOOLS_TERMINAL_GOOD,
			    "Proven:");
	tools_terminal_print(terminal, " ");
	tools_terminal_wrap(terminal, TOOLS_TERMINAL_PLAIN, (const char *)words.bytes, 8);
	if (is_full && title != NULL)
		print_line(terminal, "Title", title);
	if (reason != NULL)
		print_line(terminal, "Reason", reason);
	tools_terminal_wrap(terminal, TOOLS_TERMINAL_PLAIN, (const char *)times.bytes, 0);
	if (proven->witness_count > 0)
		print_line(terminal, "Cosigned by", (const char *)witnesses.bytes);
	catalog_buffer_close(&witnesses);
	if (proven->member == NULL)
		tools_terminal_wrap(terminal, TOOLS_TERMINAL_PLAIN,
				    "To verify which member owns this key, use --charter.", 0);
	catalog_buffer_close(&words);
	catalog_buffer_close(&times);
	return 0;
}

/* --- prove -------------------------------------------------------------------------------------
 */

/* The member and id that the words name: of this node's member if they name none.
 * Returns 0 or an exit status. */
static int read_name(const struct tools_call *call, struct node_client *client,
		     const struct catalog_charter *charter,
		     char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], const char **ret_id)
{
	struct catalog_value *answer = NULL;
	const char *own;
	int status = tools_call_split(call, charter, call->words[0], ret_member, ret_id);

	if (status != 0 || ret_member[0] != '\0')
		return status;
	status = tools_call_ask(call, client, tools_call_request("status"), &answer);
	if (status != 0)
		return status;
	own = catalog_value_text(catalog_value_get(answer, "member"));
	if (own != NULL)
		(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%s", own);
	else
		status = tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"no member given for \"%s\"; use MEMBER/%s (see 'fedcat members')", *ret_id,
			*ret_id);
	catalog_value_free(answer);
	return status;
}

static int make_request(const struct tools_call *call, const char *member, const char *id,
			struct catalog_value **ret_request)
{
	bool absent = tools_call_option(call, "absent") != NULL;
	struct catalog_value *request;
	const char *entry = tools_call_option(call, "entry");
	struct catalog_entry_pin pin = {0};
	struct node_error error;
	int r = entry != NULL ? node_version_parse("entry", entry, strlen(entry), &pin, &error) : 0;

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	if (pin.number != 0 && absent)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--entry cannot be combined with --absent");
	request = tools_call_request("prove");
	catalog_map_optional(&request, "member", member);
	catalog_map_optional(&request, "id", id);
	if (absent)
		catalog_map_bool(&request, "absent", true);
	node_version_request(&request, &pin);
	catalog_map_bool(&request, "any_kind", true);
	*ret_request = request;
	return 0;
}

/* Put the receipt where it was asked for, and say what it shows. */
static int deliver(const struct tools_call *call, struct catalog_span bytes,
		   const struct proven *proven)
{
	const char *path = tools_call_option(call, "output");
	struct catalog_value *value = NULL;
	struct node_error error;
	int r, status;

	if (path != NULL && strcmp(path, "-") == 0)
		path = NULL;
	status = to_value(call, proven, &value);
	if (status != 0)
		return status;
	r = path != NULL ? node_file_write(AT_FDCWD, path, 0644, NODE_FILE_OUTPUT, bytes, &error)
			 : 0;
	if (r != 0) {
		status = tools_call_fail_code(call, r, &error);
	} else if (call->json) {
		if (path != NULL)
			catalog_map_text(&value, "output", path);
		else
			catalog_map_text_n(&value, "receipt", (const char *)bytes.bytes, bytes.len);
		status = value != NULL ? tools_call_print_json(call, value) : out_of_memory(call);
	} else {
		status = show(call, path != NULL ? &call->out : &call->err, proven, value);
		if (path == NULL && fwrite(bytes.bytes, 1, bytes.len, stdout) != bytes.len)
			status = tools_call_fail(call, TOOLS_EXIT_FAILED,
						 "cannot write to standard output");
	}
	catalog_value_free(value);
	return status;
}

/* Ask for the receipt and verify it by our own copy of the charter. */
static int prove(const struct tools_call *call, struct node_client *client,
		 const struct catalog_charter *charter)
{
	const struct catalog_receipt_trust trust = {.charter = charter};
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "";
	struct catalog_value *request = NULL, *answer = NULL;
	const struct catalog_value *text;
	struct catalog_span bytes;
	struct proven proven;
	const char *id = NULL;
	int status = read_name(call, client, charter, member, &id);

	if (status == 0)
		status = make_request(call, member, id, &request);
	if (status == 0)
		status = tools_call_ask(call, client, request, &answer);
	if (status != 0)
		return status;
	text = catalog_value_get(answer, "receipt");
	if (catalog_value_text(text) == NULL) {
		catalog_value_free(answer);
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "the node's response contains no receipt");
	}
	bytes = (struct catalog_span){(const uint8_t *)catalog_value_text(text),
				      catalog_value_text_len(text)};
	status = verify(call, "the node's receipt", bytes, &trust, &proven);
	if (status == 0) {
		status = deliver(call, bytes, &proven);
		catalog_receipt_close(&proven.receipt);
	}
	catalog_value_free(answer);
	return status;
}

int tools_command_prove_with(const struct tools_call *call, tools_command_prove_step *step)
{
	struct catalog_charter *charter = NULL;
	struct node_client *client = NULL;
	int status = tools_call_open(call, &client);

	if (status == 0)
		status = tools_call_charter(call, &charter);
	if (status == 0)
		status = step(call, client, charter);
	catalog_charter_free(charter);
	node_client_close(client);
	return status;
}

int tools_command_prove_run(const struct tools_call *call)
{
	return tools_command_prove_with(call, prove);
}

/* --- verify ------------------------------------------------------------------------------------
 */

int tools_command_prove_check(const struct tools_call *call, const char *name,
			      struct catalog_span bytes, const struct catalog_receipt_trust *trust,
			      struct catalog_value **ret_value)
{
	struct proven proven;
	int status = verify(call, name, bytes, trust, &proven);

	if (status != 0)
		return status;
	status = to_value(call, &proven, ret_value);
	if (status == 0 && !call->json)
		status = show(call, &call->out, &proven, *ret_value);
	catalog_receipt_close(&proven.receipt);
	return status;
}

static int verify_file(const struct tools_call *call, const char *path, struct catalog_span bytes,
		       const struct catalog_receipt_trust *trust)
{
	struct catalog_value *value = NULL;
	int status;

	if (tools_command_conflict_is(bytes))
		return tools_command_conflict_verify(call, path, trust->charter, bytes);
	if (tools_command_fork_is(bytes))
		return tools_command_fork_verify(call, path, trust->charter, bytes);
	status = tools_command_prove_check(call, path, bytes, trust, &value);
	if (status == 0 && call->json)
		status = tools_call_print_json(call, value);
	catalog_value_free(value);
	return status;
}

int tools_command_prove_verify(const struct tools_call *call)
{
	struct tools_belief belief = {0};
	const char *path = call->words[0];
	struct catalog_buffer bytes = {0};
	struct node_error error;
	int status, r = node_datadir_read(strcmp(path, "-") == 0 ? "/dev/stdin" : path,
					  CATALOG_RECEIPT_BYTES_MAX, &bytes, &error);

	status = r == 0 ? tools_belief_read(call, &belief) : tools_call_fail_code(call, r, &error);
	if (status == 0)
		status = verify_file(call, path, catalog_buffer_span(&bytes), &belief.trust);
	catalog_buffer_close(&bytes);
	tools_belief_close(&belief);
	return status;
}
