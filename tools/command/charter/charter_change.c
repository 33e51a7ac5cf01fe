#include "tools/command/charter/charter_change.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/model/edition.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/rebase.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/base64.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "tools/command/charter/charter_display.h"
#include "tools/command/charter/charter_profile.h"
#include "tools/command/charter/charter_request.h"
#include "tools/command/seats.h"
#include "tools/command/question.h"
#include "tools/command/signing.h"

/* What is being read. */
struct reading {
	const struct tools_call *call;
	const struct catalog_charter *charter;
	struct node_client *client;
	struct catalog_change *change;
	struct catalog_buffer *changes;
	size_t count;
	uint32_t next_index; /* of who is admitted next */
	struct catalog_profile profile;
	bool is_profile_new;
	struct catalog_council
		council; /* the current one after --rotate, --expel and --threshold */
	bool is_council_new;
	const struct catalog_value *recorded; /* the cut-off of a routine rotation, or NULL */
	bool is_own_rotation; /* "rotation-begin" has its own rule for a recovering node */
};

static int refuse(const struct reading *reading, const char *option, const char *value,
		  const char *what)
{
	return tools_call_fail(reading->call, TOOLS_EXIT_USAGE, "--%s \"%.80s\": %s", option, value,
			       what);
}

static int read_key(const char *hex, struct catalog_key *ret_key)
{
	struct catalog_hash hash;
	int r = catalog_hash_from_hex(hex, &hash);

	if (r == 0)
		memcpy(ret_key->bytes, hash.bytes, sizeof ret_key->bytes);
	return r;
}

static int add(struct reading *reading, const char *option, const char *value)
{
	const char *wrong = catalog_change_wrong(reading->change);

	if (wrong != NULL)
		return refuse(reading, option, value, wrong);
	if (reading->count == CATALOG_AMENDMENT_CHANGES_MAX)
		return refuse(reading, option, value, "too many changes in one amendment (limit 8,192)");
	if (catalog_change_encode(reading->change, reading->changes) != 0)
		return tools_call_fail(reading->call, TOOLS_EXIT_FAILED, "out of memory");
	reading->count++;
	return 0;
}

/* --- admit ----------------------------------------------------------------------------------- */

/* End text at the comma before its next field, and return that field, such as "country=KE", or
 * NULL.  Only known keys start a field, so that titles may have commas. */
static char *next_field(char *text)
{
	static const char *const keys[] = {"key=", "country=", "sector=", "address=", "node="};

	for (char *comma = strchr(text, ','); comma != NULL; comma = strchr(comma + 1, ',')) {
		char *field = comma + 1 + strspn(comma + 1, " ");

		for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
			if (strncmp(field, keys[i], strlen(keys[i])) != 0)
				continue;
			while (comma > text && comma[-1] == ' ')
				comma--;
			*comma = '\0';
			return field;
		}
	}
	return NULL;
}

/* What does not fit becomes nothing, which catalog_change_wrong() refuses with the limit. */
static void copy(const char *value, char *ret_text, size_t room)
{
	(void)snprintf(ret_text, room, "%s", strlen(value) < room ? value : "");
}

/* Whether the value is a key, where it is to be one; all else is judged at the end. */
static bool read_field(const char *key, const char *value, struct catalog_member *member)
{
	if (strcmp(key, "key") == 0)
		return read_key(value, &member->key) == 0;
	if (strcmp(key, "country") == 0) {
		if (catalog_reader_country_find(value, member->country) == 0)
			return true; /* "Kenya", too */
		copy(value, member->country, sizeof member->country);
		for (char *c = member->country; *c != '\0'; c++)
			if (*c >= 'a' && *c <= 'z')
				*c = (char)(*c - 'a' + 'A');
	} else if (strcmp(key, "sector") == 0) {
		copy(value, member->sector, sizeof member->sector);
	} else if (strcmp(key, "address") == 0) {
		if (member->address_count < CATALOG_CHARTER_ADDRESSES_MAX)
			copy(value, member->addresses[member->address_count],
			     sizeof member->addresses[0]);
		member->address_count++;
	} else {
		if (member->node_count < CATALOG_CHARTER_NODES_MAX &&
		    node_nodekey_parse(value, &member->nodes[member->node_count]) != 0)
			return false;
		member->node_count++;
	}
	return true;
}

int tools_charter_change_member(const struct tools_call *call, const char *option, const char *spec,
				enum tools_charter_change_key key,
				struct catalog_member *ret_member)
{
	struct catalog_change change = {.verb = CATALOG_CHANGE_ADMIT,
					.as.admit = {.sector = "general"}};
	struct catalog_member *member = &change.as.admit;
	char *text = strdup(spec), *title, *field, prefix[32] = "";
	bool is_good, has_key = false;
	const char *wrong;

	if (text == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (option != NULL)
		(void)snprintf(prefix, sizeof prefix, "--%s ", option); /* it fits */
	field = next_field(text);
	title = strchr(text, '=');
	is_good = title != NULL;
	if (is_good) {
		*title++ = '\0';
		copy(text, member->name, sizeof member->name);
		copy(title, member->title, sizeof member->title);
	}
	while (is_good && field != NULL) {
		char *value = strchr(field, '='), *next = next_field(field);

		*value++ = '\0'; /* next_field() finds "key=" only */
		has_key |= strcmp(field, "key") == 0;
		is_good = read_field(field, value, member);
		field = next;
	}
	free(text);
	if (!is_good || has_key != (key == TOOLS_CHARTER_CHANGE_KEY))
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"%s\"%.80s\": expected "
			"NAME=TITLE%s,country=CC[,sector=WORD][,address=HOST:PORT][,node=KEY]; a "
			"key is 64 hexadecimal digits, as printed by 'fedcat key show'",
			prefix, spec, key == TOOLS_CHARTER_CHANGE_KEY ? ",key=KEY" : "");
	wrong = catalog_change_wrong(&change);
	if (wrong != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "%s\"%.80s\": %s", prefix, spec,
				       wrong);
	*ret_member = *member;
	return 0;
}

static int read_admission(struct reading *reading, const char *spec)
{
	struct catalog_member *member = &reading->change->as.admit;
	int status = tools_charter_change_member(reading->call, "admit", spec,
						 TOOLS_CHARTER_CHANGE_KEY, member);

	reading->change->verb = CATALOG_CHANGE_ADMIT;
	member->index = reading->next_index++;
	return status != 0 ? status : add(reading, "admit", spec);
}

/* What `fedcat join` printed, once or many times. */
static int read_requests(struct reading *reading, const char *path)
{
	struct catalog_member *members;
	size_t count;
	int status =
		tools_charter_request_read(reading->call, path, reading->charter, &members, &count);

	if (status != 0)
		return status;
	for (size_t i = 0; i < count && status == 0; i++) {
		reading->change->verb = CATALOG_CHANGE_ADMIT;
		reading->change->as.admit = members[i];
		reading->change->as.admit.index = reading->next_index++;
		status = add(reading, "admit-request", members[i].name);
	}
	free(members);
	return status;
}

/* --- lines ----------------------------------------------------------------------------------- */

/* --after N found no checkpoint, so the cut-off falls back to 0. */
static int confirm_empty_log(const struct tools_call *call, const char *name, unsigned long after)
{
	char question[NODE_ERROR_BYTES];

	(void)snprintf(question, sizeof question,
		       "This node has no checkpoint of %s up to entry %lu. Revoke its whole log?",
		       name, after); /* it fits */
	if (tools_question_confirm(call, question))
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_REFUSED,
			       "--after %lu: this node has no checkpoint of %s up to that entry; "
			       "choose one from 'fedcat log --member %s --checkpoints', or use "
			       "--after 0 to revoke the whole log",
			       after, name, name);
}

/* Whether --rotate names this member. */
static bool is_being_rotated(const struct tools_call *call, const char *name)
{
	size_t len = strlen(name);

	for (size_t i = 0; i < call->given_count; i++)
		if (strcmp(call->given[i].option->name, "rotate") == 0 &&
		    strncmp(call->given[i].value, name, len) == 0 && call->given[i].value[len] == '=')
			return true;
	return false;
}

/* Refuse to readmit a key that can only fork its log, or to choose a default cut-off from an
 * outdated copy.  answer is the node's response to "charter-line". */
static int check_cut_off(const struct reading *reading, const char *name,
			 const struct catalog_value *answer)
{
	const struct tools_call *call = reading->call;
	uint64_t size = catalog_value_get_count(answer, "size");
	uint64_t announced = catalog_value_get_count(answer, "announced");

	if (reading->change->verb == CATALOG_CHANGE_READMIT &&
	    catalog_value_get_bool(answer, "key_spent") && !is_being_rotated(call, name))
		return tools_call_fail(call, TOOLS_EXIT_REFUSED,
				       "cannot readmit %s with its current key, which has signed "
				       "entries after the cut-off and would fork the log; ask %s "
				       "for a new key, and add --rotate %s=KEY",
				       name, name, name);
	if (tools_call_option(call, "after") != NULL || reading->recorded != NULL)
		return 0;
	if (size < announced)
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"%s has signed %" PRIu64 " entries, but this node's copy is complete only up "
			"to entry %" PRIu64 "; repeat the command when 'fedcat status' shows that log "
			"as complete, or add --after %" PRIu64 " to revoke the rest, including any "
			"withdrawals",
			name, announced, size, size);
	if (catalog_value_get_bool(answer, "unheard") && !reading->is_own_rotation)
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"this node was restored or is new, and no peer has answered it, so %s may "
			"have more than the %" PRIu64 " entries stored here; repeat the command when "
			"fedcatd has connected to a peer, or add --after %" PRIu64 " to revoke any "
			"later entries, including withdrawals",
			name, size, size);
	return 0;
}

/* Ask the node for the newest checkpoint of a member, and draw the line there. */
static int read_line(struct reading *reading, const char *option, const char *name,
		     const char *value)
{
	const struct catalog_member *member = catalog_charter_member_named(reading->charter, name);
	struct catalog_line *line = &reading->change->as.move.line;
	struct catalog_value *answer = NULL;
	const struct catalog_value *note, *size;
	struct catalog_value *request;
	const char *root;
	unsigned long after = 0;
	int status;

	if (member == NULL)
		return refuse(reading, option, value, "no such member in the charter");
	status = tools_call_number(reading->call, "after", 0, LONG_MAX, 0, &after);
	if (status != 0)
		return status;
	request = tools_call_request("charter-line");
	catalog_map_optional(&request, "member", name);
	if (tools_call_option(reading->call, "after") != NULL)
		catalog_map_value(&request, "after", catalog_value_new_int((int64_t)after));
	if (reading->recorded != NULL)
		catalog_map_value(&request, "after", catalog_value_clone(reading->recorded));
	status = tools_call_ask(reading->call, reading->client, request, &answer);
	if (status != 0)
		return status;
	reading->change->as.move.member = member->index;
	note = catalog_value_get(answer, "note");
	size = catalog_value_get(answer, "size");
	root = catalog_value_text(catalog_value_get(answer, "root"));
	if (catalog_value_type(size) != CATALOG_VALUE_INT || root == NULL ||
	    catalog_value_text(note) == NULL || catalog_hash_from_hex(root, &line->root) != 0) {
		status = tools_call_fail(reading->call, TOOLS_EXIT_FAILED,
					 "the node's response is not a valid checkpoint");
	} else {
		line->size = (uint64_t)catalog_value_int(size);
		line->note = (struct catalog_span){(const uint8_t *)catalog_value_text(note),
						   catalog_value_text_len(note)};
		status = check_cut_off(reading, name, answer);
		if (status == 0 && line->size == 0 && after > 0)
			status = confirm_empty_log(reading->call, name, after);
		if (status == 0)
			status = add(reading, option, value);
	}
	catalog_value_free(answer);
	return status;
}

/* Whether a member, which may be NULL, is named by --expel. */
static bool is_being_expelled(const struct tools_call *call, const struct catalog_member *member)
{
	for (size_t i = 0; member != NULL && i < call->given_count; i++)
		if (strcmp(call->given[i].option->name, "expel") == 0 &&
		    strcmp(call->given[i].value, member->name) == 0)
			return true;
	return false;
}

/* Put a key in another's place.  Returns whether the council had that one. */
static bool replace_key(struct catalog_council *council, const struct catalog_key *old,
			const struct catalog_key *key)
{
	for (size_t i = 0; i < council->count; i++) {
		if (memcmp(&council->keys[i], old, sizeof *old) != 0)
			continue;
		council->keys[i] = *key;
		return true;
	}
	return false;
}

/* A key that is lost or stolen must not stay on the council: the new one takes its place, if the
 * others are enough to decide that. */
static void rotate_on_council(struct reading *reading, const struct catalog_key *old,
			      const struct catalog_key *key)
{
	const struct catalog_council *current = catalog_charter_council(reading->charter);

	if (tools_call_option(reading->call, "council") == NULL &&
	    current->count > current->threshold &&
	    replace_key(&reading->council, old, key))
		reading->is_council_new = true;
}

static int read_rotation(struct reading *reading, const char *value)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	const char *key = strchr(value, '=');
	struct catalog_key next;
	int status;

	reading->change->verb = CATALOG_CHANGE_ROTATE;
	if (key == NULL || (size_t)(key - value) >= sizeof name ||
	    read_key(key + 1, &reading->change->as.move.key) != 0)
		return refuse(reading, "rotate", value,
			      "expected NAME=KEY, where KEY is 64 hexadecimal digits");
	(void)snprintf(name, sizeof name, "%.*s", (int)(key - value), value); /* it fits */
	next = reading->change->as.move.key;
	status = read_line(reading, "rotate", name, value);
	if (status == 0)
		rotate_on_council(
			reading, &catalog_charter_member_named(reading->charter, name)->key, &next);
	return status;
}

/* --- the council ----------------------------------------------------------------------------- */

static int read_council(struct reading *reading, const char *names)
{
	struct catalog_council *council = &reading->change->as.council;
	char *text = strdup(names), *rest = text, *name;
	unsigned long threshold = 0;
	int status = 0;

	if (text == NULL)
		return tools_call_fail(reading->call, TOOLS_EXIT_FAILED, "out of memory");
	reading->change->verb = CATALOG_CHANGE_COUNCIL;
	while (status == 0 && (name = strsep(&rest, ",")) != NULL) {
		const struct catalog_member *member =
			catalog_charter_member_named(reading->charter, name);
		struct catalog_key key;

		if (member != NULL)
			key = member->key;
		else if (read_key(name, &key) != 0)
			status = refuse(reading, "council", name,
					"expected a member name or a key of 64 hexadecimal digits");
		member = status == 0 ? node_seats_owner(reading->charter, &key) : NULL;
		if (member != NULL && (member->standing == CATALOG_STANDING_EXPELLED ||
				       is_being_expelled(reading->call, member)))
			status = refuse(reading, "council", name,
					"an expelled member cannot have a seat; omit it");
		if (status == 0 && council->count == CATALOG_CHARTER_COUNCIL_MAX)
			status = refuse(reading, "council", names,
					"too many council keys (limit 64)");
		if (status == 0)
			council->keys[council->count++] = key;
	}
	free(text);
	if (status == 0)
		status = tools_call_number(reading->call, "threshold", 1, council->count,
					   council->count / 2 + 1, &threshold);
	council->threshold = (unsigned)threshold;
	return status != 0 ? status : add(reading, "council", names);
}

/* This precedes the other options, so that --threshold applies to the remaining seats. */
static int remove_expelled_seats(struct reading *reading)
{
	struct catalog_council *council = &reading->council;
	size_t count = 0;

	if (tools_call_option(reading->call, "council") != NULL)
		return 0;
	for (size_t i = 0; i < council->count; i++)
		if (!is_being_expelled(reading->call,
				       node_seats_owner(reading->charter, &council->keys[i])))
			council->keys[count++] = council->keys[i];
	if (count == 0)
		return refuse(reading, "expel", tools_call_option(reading->call, "expel"),
			      "no council seat would remain; name a new council with --council");
	reading->is_council_new = count < council->count;
	council->count = count;
	if (council->threshold > count)
		council->threshold = (unsigned)count;
	return 0;
}

/* Whether an older version expelled the member without removing its seat. */
static bool has_leftover_seat(const struct catalog_charter *charter, const char *name)
{
	const struct catalog_council *council = catalog_charter_council(charter);

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member = node_seats_owner(charter, &council->keys[i]);

		if (member != NULL && strcmp(member->name, name) == 0)
			return member->standing == CATALOG_STANDING_EXPELLED;
	}
	return false;
}

/* --threshold alone: the council stays. */
static int read_threshold(struct reading *reading)
{
	unsigned long threshold;
	int status;

	if (tools_call_option(reading->call, "council") != NULL)
		return 0; /* it is that council's */
	status = tools_call_number(reading->call, "threshold", 1, reading->council.count, 1,
				   &threshold);
	if (status != 0)
		return status;
	reading->council.threshold = (unsigned)threshold;
	reading->is_council_new = true;
	return 0;
}

/* The edition comes first in the amendment, because the other changes may need it. */
static int read_edition(struct reading *reading)
{
	const char *value = tools_call_option(reading->call, "edition");
	unsigned current = catalog_charter_edition(reading->charter);
	unsigned long edition;
	int status = tools_call_number(reading->call, "edition", CATALOG_EDITION_FIRST,
				       current > CATALOG_EDITION ? current : CATALOG_EDITION, current,
				       &edition);

	if (status != 0 || edition <= current)
		return status;
	reading->change->verb = CATALOG_CHANGE_EDITION;
	reading->change->as.edition = (unsigned)edition;
	return add(reading, "edition", value);
}

/* NAME=TITLE[,country=CC] */
static int read_rename(struct reading *reading, const char *spec)
{
	char *text = strdup(spec), *title, *field;
	const struct catalog_member *member;
	struct catalog_member given = {0};
	const char *wrong = NULL;

	if (text == NULL)
		return tools_call_fail(reading->call, TOOLS_EXIT_FAILED, "out of memory");
	field = next_field(text);
	title = strchr(text, '=');
	if (title != NULL)
		*title++ = '\0';
	member = catalog_charter_member_named(reading->charter, text);
	if (title == NULL ||
	    (field != NULL && (strncmp(field, "country=", 8) != 0 || next_field(field) != NULL)))
		wrong = "expected NAME=TITLE[,country=CC]";
	else if (member == NULL)
		wrong = "no such member in the charter";
	else if (field != NULL && read_field("country", field + 8, &given) &&
		 given.country[0] == '\0')
		wrong = "unknown country; expected an ISO 3166-1 code such as KE";
	if (wrong == NULL) {
		reading->change->as.rename.member = member->index;
		copy(title, reading->change->as.rename.title, sizeof given.title);
		memcpy(reading->change->as.rename.country, given.country, sizeof given.country);
	}
	free(text);
	return wrong == NULL ? 0 : refuse(reading, "rename", spec, wrong);
}

/* Refuse to delist another member's listing, with the check for officers' motions.  Its other
 * failures are ignored, because a proposal must work with a damaged store. */
static int check_owner(const struct reading *reading, const char *value)
{
	struct catalog_value *request = tools_call_request("officer-draft"),
			     *changes = catalog_value_new_list(),
			     *item = catalog_map_of("verb", catalog_value_new_string("delist"));
	struct node_error error = {0};

	catalog_map_text_n(&item, "member", value, strcspn(value, "/"));
	catalog_map_text(&item, "id", reading->change->as.delist.id);
	catalog_map_push(&(int){0}, changes, item); /* an empty list is not checked */
	catalog_map_value(&request, "changes", changes);
	if (node_client_call(reading->client, request, NULL, &error) != -EPERM ||
	    !node_error_is(&error, "other-member"))
		return 0;
	return tools_call_fail(reading->call, TOOLS_EXIT_REFUSED,
			       "cannot delist %s: it belongs to %s; give that member's name and the id",
			       value, error.text + strlen("other-member: "));
}

/* --delist, --relist or --rename. */
static int read_display(struct reading *reading, enum catalog_change_verb verb, const char *value)
{
	const char *option = catalog_change_word(verb);
	int status;

	reading->change->verb = verb;
	status = verb == CATALOG_CHANGE_RENAME
			 ? read_rename(reading, value)
			 : tools_charter_display_read(reading->call, reading->charter, value,
						      reading->change);
	if (status == 0 && verb == CATALOG_CHANGE_DELIST && strchr(value, '/') != NULL)
		status = check_owner(reading, value);
	return status != 0 ? status : add(reading, option, value);
}

/* "none", or where the federation is for others; a slash at its end is left out. */
static int read_base(struct reading *reading, const char *value)
{
	char *base = reading->change->as.base;
	size_t len = strlen(value);

	while (len > 0 && value[len - 1] == '/')
		len--;
	reading->change->verb = CATALOG_CHANGE_BASE;
	if (strcmp(value, "none") == 0)
		return add(reading, "base", value);
	if (len == 0 || len > CATALOG_CHARTER_BASE_BYTES_MAX)
		return refuse(reading, "base", value, "expected a URL of at most 200 bytes");
	memcpy(base, value, len);
	return add(reading, "base", value);
}

/* --- all ------------------------------------------------------------------------------------- */

static int read_option(struct reading *reading, const char *option, const char *value)
{
	static const struct {
		const char *option;
		enum catalog_change_verb verb;
	} moves[] = {{"suspend", CATALOG_CHANGE_SUSPEND},
		     {"readmit", CATALOG_CHANGE_READMIT},
		     {"expel", CATALOG_CHANGE_EXPEL}};

	memset(reading->change, 0, sizeof *reading->change);
	if (strcmp(option, "admit") == 0)
		return read_admission(reading, value);
	if (strcmp(option, "admit-request") == 0)
		return read_requests(reading, value);
	if (strcmp(option, "rotate") == 0)
		return read_rotation(reading, value);
	if (strcmp(option, "council") == 0)
		return read_council(reading, value);
	if (strcmp(option, "threshold") == 0)
		return read_threshold(reading);
	for (unsigned verb = CATALOG_CHANGE_DELIST; verb <= CATALOG_CHANGE_RENAME; verb++)
		if (strcmp(option, catalog_change_word(verb)) == 0)
			return read_display(reading, verb, value);
	if (strcmp(option, "reason") == 0 && tools_call_option(reading->call, "delist") == NULL)
		return refuse(reading, option, value, "this option requires --delist");
	if (strcmp(option, "base") == 0)
		return read_base(reading, value);
	if (tools_charter_profile_is(option)) {
		const char *wrong = tools_charter_profile_set(option, value, &reading->profile);

		reading->is_profile_new = true; /* they make one change together */
		return wrong == NULL ? 0 : refuse(reading, option, value, wrong);
	}
	if (strcmp(option, "expel") == 0 && has_leftover_seat(reading->charter, value))
		return 0; /* only the council changes */
	for (size_t i = 0; i < sizeof moves / sizeof *moves; i++) {
		if (strcmp(moves[i].option, option) != 0)
			continue;
		reading->change->verb = moves[i].verb;
		return read_line(reading, option, value, value);
	}
	return 0; /* it says no change */
}

int tools_charter_change_read(const struct tools_call *call, const struct catalog_charter *charter,
			      struct node_client *client, struct catalog_buffer *changes,
			      size_t *ret_count)
{
	struct reading reading = {
		.call = call, .charter = charter, .client = client, .changes = changes};
	int status = 0;

	reading.change = malloc(sizeof *reading.change);
	if (reading.change == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	reading.next_index = catalog_rebase_next_index(charter);
	reading.profile = *catalog_charter_profile(charter);
	reading.council = *catalog_charter_council(charter);
	status = remove_expelled_seats(&reading);
	if (status == 0)
		status = read_edition(&reading);
	for (size_t i = 0; i < call->given_count && status == 0; i++)
		status = read_option(&reading, call->given[i].option->name, call->given[i].value);
	if (status == 0 && reading.is_profile_new) {
		memset(reading.change, 0, sizeof *reading.change);
		reading.change->verb = CATALOG_CHANGE_PROFILE;
		reading.change->as.profile = reading.profile;
		status = add(&reading, "name", reading.profile.name);
	}
	if (status == 0 && reading.is_council_new) {
		memset(reading.change, 0, sizeof *reading.change);
		reading.change->verb = CATALOG_CHANGE_COUNCIL;
		reading.change->as.council = reading.council;
		status = add(&reading, "council", "current members");
	}
	free(reading.change);
	if (status == 0 && tools_call_option(call, "online") != NULL &&
	    tools_call_option(call, "after") == NULL &&
	    catalog_latest_append(charter, changes, &reading.count) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status == 0 && reading.count == 0 && tools_call_option(call, "edition") == NULL)
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "no change specified; give an option such as --suspend "
					 "NAME, or see 'fedcat charter propose --help'");
	*ret_count = reading.count;
	return status;
}

static struct catalog_value *begin_rotation(const struct catalog_key *key)
{
	struct catalog_value *request = tools_call_request("rotation-begin");

	catalog_map_value(&request, "key",
			  node_base64_value((struct catalog_span){key->bytes, sizeof *key}));
	return request;
}

/* A routine rotation uses the cut-off that the node records for it.  --after cancels the records,
 * because this node may have signed an intruder's changes. */
static int read_own_cut_off(struct reading *reading, const char *name, const struct catalog_key *key)
{
	bool is_routine = tools_call_option(reading->call, "after") == NULL;
	int r, status = is_routine ? 0 : read_line(reading, "rotate", name, name);
	struct catalog_value *request, *answer = NULL;
	struct node_error error;

	if (status != 0)
		return status;
	request = is_routine ? begin_rotation(key) : tools_call_request("rotation-cancel");
	r = node_client_call(reading->client, request, &answer, &error);
	if (r == -EINPROGRESS && tools_call_option(reading->call, "output") != NULL) {
		request = begin_rotation(key);
		catalog_map_bool(&request, "to_file", true);
		if ((r = node_client_call(reading->client, request, &answer, &error)) == 0)
			tools_terminal_say(&reading->call->err,
					   "Warning: no other node has confirmed that your log is empty. "
					   "If you have published before, this amendment revokes all of "
					   "it; propose again once this node has fetched the log.");
	}
	if (r == -EINPROGRESS)
		status = tools_signing_ask(reading->call, reading->client, begin_rotation(key), &answer);
	else if (r != 0)
		status = tools_call_fail_code(reading->call, r, &error);
	if (status != 0)
		return status;
	if (catalog_value_get_bool(answer, "was_pending"))
		tools_terminal_say(&reading->call->err,
				   "Warning: the record of the pending routine rotation is cancelled, "
				   "even if this proposal fails. If the council adopts that rotation, "
				   "all changes after its cut-off are revoked.");
	reading->recorded = catalog_value_get(answer, "size");
	if (is_routine)
		status = read_line(reading, "rotate", name, name);
	reading->recorded = NULL;
	catalog_value_free(answer);
	return status;
}

int tools_charter_change_rotate(const struct tools_call *call,
				const struct catalog_charter *charter, struct node_client *client,
				const struct catalog_member *member, const struct catalog_key *key,
				struct catalog_buffer *changes, size_t *ret_count)
{
	struct reading reading = {
		.call = call, .charter = charter, .client = client, .changes = changes};
	int status;

	reading.change = calloc(1, sizeof *reading.change);
	if (reading.change == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	reading.is_own_rotation = true;
	reading.change->verb = CATALOG_CHANGE_ROTATE;
	reading.change->as.move.key = *key;
	status = read_own_cut_off(&reading, member->name, key);
	memset(reading.change, 0, sizeof *reading.change);
	reading.change->verb = CATALOG_CHANGE_COUNCIL;
	reading.change->as.council = *catalog_charter_council(charter);
	if (status == 0 && replace_key(&reading.change->as.council, &member->key, key))
		status = add(&reading, "rotate", "council key");
	free(reading.change);
	*ret_count = reading.count;
	return status;
}

const char *tools_charter_change_who(const struct catalog_charter *charter,
				     const struct catalog_key *key,
				     char ret_print[NODE_KEYFILE_FINGERPRINT_BYTES])
{
	const struct catalog_member *member = catalog_charter_member_with_key(charter, key);

	node_keyfile_fingerprint(key, ret_print);
	return member != NULL ? member->name : ret_print;
}
