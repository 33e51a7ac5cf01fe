#include "tools/command/charter/federation.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/ledger/charter/founding.h"
#include "catalog/model/edition.h"
#include "node/file.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "node/peer/recovery.h"
#include "tools/command/charter/charter_change.h"
#include "tools/command/draft.h"
#include "tools/command/charter/institutions.h"
#include "tools/command/charter/invitation.h"
#include "tools/command/seats.h"
#include "tools/command/table.h"

#define MEMBERS_MAX TOOLS_COMMAND_FEDERATION_MEMBERS_MAX
#define SPARE_KEY   "council-spare.key"
#define COUNCIL_MAX CATALOG_CHARTER_COUNCIL_MAX

struct founding {
	struct catalog_member *members;
	struct catalog_secret *secrets;
	struct gossip_noise_secret **nodes; /* of each member's first node */
	size_t count;
	struct catalog_key *council;
	struct catalog_secret *council_secrets; /* who decides founds */
	size_t council_count;
	unsigned long threshold;
	bool has_spare;                    /* the last of the council is no member's */
	struct tools_institutions invited; /* who asks to be admitted later */
};

/* Make the keys of the member that is read next: its own, and that of its first node. */
static int make_keys(const struct tools_call *call, struct founding *founding)
{
	size_t at = founding->count;
	struct catalog_member *member = &founding->members[at];

	if (member->node_count == CATALOG_CHARTER_NODES_MAX)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--member: too many nodes for %s (limit %d, including the "
				       "node that this command creates)",
				       member->name, CATALOG_CHARTER_NODES_MAX);
	node_keyfile_generate(&founding->secrets[at]);
	node_keyfile_public(&founding->secrets[at], &member->key);
	founding->count++; /* its secret is to be wiped from here on */
	if (node_nodekey_derive(&founding->secrets[at], &founding->nodes[at]) != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	memmove(&member->nodes[1], &member->nodes[0], member->node_count * sizeof member->nodes[0]);
	gossip_noise_public(founding->nodes[at], &member->nodes[0]);
	member->node_count++;
	member->index = (uint32_t)at;
	return 0;
}

static int check_room(const struct tools_call *call, const struct founding *founding)
{
	return founding->count < MEMBERS_MAX
		       ? 0
		       : tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "too many founding members (limit %d)", MEMBERS_MAX);
}

/* Whether a list of --council has a name, as in the charter or as a table writes it. */
static bool is_listed(const char *names, const char *name)
{
	while (*names != '\0') {
		char one[CATALOG_MEMBER_NAME_BYTES_MAX + 1], text[200];
		size_t len = strcspn(names, ",");

		(void)snprintf(text, sizeof text, "%.*s", (int)(len < 200 ? len : 199), names);
		tools_institutions_name(text, one);
		if (strcmp(one, name) == 0)
			return true;
		names += len + (names[len] != '\0');
	}
	return false;
}

/* --members: the council founds, and the others are invited. */
static int read_table(const struct tools_call *call, const char *path, struct founding *founding)
{
	const char *council = tools_call_option(call, "council");
	struct tools_institutions *table = &founding->invited;
	size_t invited = 0;
	int status;

	if (council == NULL)
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--members requires --council NAME,NAME,...; this command creates keys for "
			"the council members and invitations for the other institutions in %s",
			path);
	status = tools_institutions_read(call, path, table);
	for (size_t i = 0; i < table->count && status == 0; i++) {
		if (!is_listed(council, table->members[i].name)) {
			table->members[invited++] = table->members[i];
			continue;
		}
		status = check_room(call, founding);
		if (status == 0) {
			founding->members[founding->count] = table->members[i];
			status = make_keys(call, founding);
		}
	}
	table->count = status == 0 ? invited : table->count;
	return status;
}

static int read_members(const struct tools_call *call, struct founding *founding)
{
	const char *table = tools_call_option(call, "members");

	for (size_t i = 0; i < call->given_count; i++) {
		int status;

		if (strcmp(call->given[i].option->name, "member") != 0)
			continue;
		status = check_room(call, founding);
		if (status == 0)
			status = tools_charter_change_member(call, "member", call->given[i].value,
							     TOOLS_CHARTER_CHANGE_NO_KEY,
							     &founding->members[founding->count]);
		if (status == 0)
			status = make_keys(call, founding);
		if (status != 0)
			return status;
	}
	if (table != NULL) {
		int status = read_table(call, table, founding);

		if (status != 0)
			return status;
	}
	if (founding->count == 0 && table == NULL)
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"at least one member is required, such as --member \"nbs=National Bureau "
			"of Statistics,country=KE\"; see 'fedcat federation create --help'");
	return 0;
}

/* --- the council ---------------------------------------------------------------------------- */

static void seat(struct founding *founding, const struct catalog_secret *secret)
{
	struct catalog_key *key = &founding->council[founding->council_count];

	node_keyfile_public(secret, key);
	founding->council_secrets[founding->council_count++] = *secret;
}

/* The members of --council. */
static int seat_named(const struct tools_call *call, const char *names, struct founding *founding)
{
	char *text = strdup(names), *rest = text, *name;
	int status = text != NULL ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");

	while (status == 0 && (name = strsep(&rest, ",")) != NULL) {
		const char *table = tools_call_option(call, "members");
		size_t at = 0;

		while (at < founding->count && !is_listed(name, founding->members[at].name))
			at++;
		if (at == founding->count)
			status = tools_call_fail(call, TOOLS_EXIT_USAGE,
						 "--council: \"%.40s\" does not match any %s%.200s",
						 name,
						 table != NULL ? "institution in " : "--member",
						 table != NULL ? table : "");
		else if (founding->council_count == COUNCIL_MAX)
			status = tools_call_fail(call, TOOLS_EXIT_USAGE,
						 "--council: too many council members (limit %d)",
						 COUNCIL_MAX);
		else
			seat(founding, &founding->secrets[at]);
	}
	free(text);
	return status;
}

/* Who decides, and how many of them must agree.  Where nobody says, one key may be lost without
 * the charter being fixed for ever: a majority of three and more can do without one, and one or two
 * members get a spare key. */
static int choose_council(const struct tools_call *call, struct founding *founding)
{
	const char *names = tools_call_option(call, "council");
	struct catalog_secret spare;
	unsigned long standard;
	int status = names != NULL ? seat_named(call, names, founding) : 0;

	for (size_t i = 0; names == NULL && i < founding->count && i < COUNCIL_MAX; i++)
		seat(founding, &founding->secrets[i]);
	standard = founding->council_count / 2 + 1;
	if (names == NULL && tools_call_option(call, "threshold") == NULL && founding->count <= 2) {
		node_keyfile_generate(&spare);
		seat(founding, &spare);
		node_keyfile_wipe(&spare);
		founding->has_spare = true;
		standard = founding->count; /* 1 of 2, 2 of 3 */
	}
	return status != 0 ? status
			   : tools_call_number(call, "threshold", 1, founding->council_count,
					       standard, &founding->threshold);
}

/* The directory: --out, else the federation's name as a file name. */
static int choose_out(const struct tools_call *call, char ret_out[NODE_DATADIR_PATH_BYTES])
{
	const char *out = tools_call_option(call, "out"), *name = call->words[0];
	size_t len = 0;

	if (out != NULL && out[0] != '\0' && strlen(out) < NODE_DATADIR_PATH_BYTES) {
		(void)snprintf(ret_out, NODE_DATADIR_PATH_BYTES, "%s", out); /* it fits */
		return tools_draft_check(call, ret_out);
	}
	if (out != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--out: the path is empty or too long");
	for (; *name != '\0' && len < 60; name++) {
		char c = *name >= 'A' && *name <= 'Z' ? (char)(*name | 0x20) : *name;

		if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
			ret_out[len++] = c;
		else if (len > 0 && ret_out[len - 1] != '-')
			ret_out[len++] = '-';
	}
	while (len > 0 && ret_out[len - 1] == '-')
		len--;
	ret_out[len] = '\0';
	if (len == 0)
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"cannot derive a directory name from the federation name; add --out DIR");
	return tools_draft_check(call, ret_out);
}

static int write_spare(const char *draft, const struct founding *founding,
		       struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(draft, SPARE_KEY, path, ret_error);

	return r != 0 ? r
		      : node_keyfile_write(path,
					   &founding->council_secrets[founding->council_count - 1],
					   ret_error);
}

static int write_federation(const char *draft, const struct founding *founding,
			    struct catalog_span charter, struct node_error *ret_error)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	int r;

	r = chmod(draft, 0755) == 0
		    ? tools_draft_write(draft, charter, NULL, NULL, ret_error)
		    : node_error_set(ret_error, -errno, "cannot set the permissions of %s", draft);
	if (r == 0 && founding->has_spare)
		r = write_spare(draft, founding, ret_error);
	for (size_t i = 0; i < founding->count && r == 0; i++) {
		r = node_datadir_path(draft, founding->members[i].name, dir, ret_error);
		if (r == 0 && node_file_mkdir(dir, 0700) != 0)
			r = node_error_set(ret_error, -errno, "cannot create %s: %s", dir,
					   strerror(errno));
		if (r == 0)
			r = tools_draft_write(dir, charter, &founding->secrets[i],
					      founding->nodes[i], ret_error);
		if (r == 0)
			r = node_recovery_mark_new(dir, &founding->members[i].key, ret_error);
	}
	return r;
}

/* A letter for each who is invited. */
static int write_letters(const struct tools_call *call, const char *draft,
			 const struct founding *founding, const struct catalog_charter *charter,
			 struct node_error *ret_error)
{
	struct tools_invitation invitation = {.charter = charter,
					      .url = tools_call_option(call, "join-url")};

	return founding->invited.count == 0
		       ? 0
		       : tools_invitation_write(&invitation, draft, founding->invited.members,
						founding->invited.count, ret_error);
}

static int show_json(const struct tools_call *call, const struct catalog_charter *charter,
		     const char *out, const struct founding *founding)
{
	struct catalog_value *answer, *federation, *members = catalog_value_new_list();
	char id[CATALOG_HASH_HEX_BYTES], print[NODE_KEYFILE_FINGERPRINT_BYTES];
	char path[NODE_DATADIR_PATH_BYTES + CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	int status;

	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_value *one = catalog_value_new_map();

		node_keyfile_fingerprint(&member->key, print);
		(void)snprintf(path, sizeof path, "%s/%s", out, member->name); /* it fits */
		catalog_map_optional(&one, "name", member->name);
		catalog_map_optional(&one, "fingerprint", print);
		catalog_map_optional(&one, "dir", path);
		if (members != NULL && catalog_value_append(members, one) != 0) {
			catalog_value_free(members);
			members = NULL;
		}
	}
	catalog_hash_to_hex(catalog_charter_federation(charter), id);
	federation = catalog_value_new_map();
	catalog_map_optional(&federation, "name", catalog_charter_name(charter));
	catalog_map_optional(&federation, "id", id);
	catalog_map_count(&federation, "edition", CATALOG_EDITION);
	answer = catalog_value_new_map();
	catalog_map_value(&answer, "federation", federation);
	catalog_map_optional(&answer, "dir", out);
	catalog_map_value(&answer, "threshold",
			  catalog_value_new_int((int64_t)founding->threshold));
	catalog_map_value(&answer, "council",
			  catalog_value_new_int((int64_t)founding->council_count));
	(void)snprintf(path, sizeof path, "%s/" SPARE_KEY, out); /* it fits */
	catalog_map_value(&answer, "spare_key",
			  founding->has_spare ? catalog_value_new_string(path)
					      : catalog_value_new_null());
	catalog_map_value(&answer, "members", members);
	catalog_map_value(&answer, "invited",
			  catalog_value_new_int((int64_t)founding->invited.count));
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

/* Who decides, and why it was chosen so. */
static void show_council(const struct tools_terminal *t, const struct founding *founding,
			 const char *out)
{
	const char *first = founding->members[0].name;

	if (!founding->has_spare) {
		tools_terminal_print(
			t, "%zu member%s; an amendment must be signed with %lu of %zu key%s\n",
			founding->count, founding->count == 1 ? "" : "s", founding->threshold,
			founding->council_count, founding->council_count == 1 ? "" : "s");
		if (founding->threshold == founding->council_count)
			tools_terminal_wrap(
				t, TOOLS_TERMINAL_WORSE,
				"Warning: all council keys must sign. If one key is lost, the "
				"charter can never be amended again. To avoid this, use a lower "
				"--threshold or a larger council, or add a spare key.\n",
				0);
		return;
	}
	tools_terminal_print(t, "%zu member%s; an amendment must be signed with %lu of %zu key%s: ",
			     founding->count, founding->count == 1 ? "" : "s", founding->threshold,
			     founding->council_count, founding->council_count == 1 ? "" : "s");
	if (founding->count == 1)
		tools_terminal_print(t, "%s or the spare key.\n", first);
	else
		tools_terminal_print(t, "%s, %s and the spare key.\n", first,
				     founding->members[1].name);
	tools_terminal_print(
		t,
		"If one key is lost, the remaining keys can replace it. The spare key is in\n  ");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, out);
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "/" SPARE_KEY);
	tools_terminal_print(t, founding->count == 1
					? "\nMove it to offline storage: anyone with this key can "
					  "amend the charter.\nAfter handing over to a larger council, "
					  "rotate the member key and destroy\nthe spare key.\n"
					: "\nGive it to a trusted third party: a member with this "
					  "key could amend the charter alone.\n");
}

static int show_text(const struct tools_call *call, const struct catalog_charter *charter,
		     const char *out, const struct founding *founding)
{
	static const struct tools_table_column columns[] = {{"Member", TOOLS_TABLE_LEFT, 0},
							    {"Title", TOOLS_TABLE_LEFT, 12},
							    {"Key", TOOLS_TABLE_LEFT, 0},
							    {"Directory", TOOLS_TABLE_LEFT, 10}};
	const struct tools_terminal *t = &call->out;
	char id[CATALOG_HASH_HEX_BYTES], print[NODE_KEYFILE_FINGERPRINT_BYTES];
	char path[NODE_DATADIR_PATH_BYTES + CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	size_t count = catalog_charter_member_count(charter);
	struct tools_table *table = NULL;
	int r;

	catalog_hash_to_hex(catalog_charter_federation(charter), id);
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_charter_name(charter));
	tools_terminal_print(t, " created (federation %.16s)\n", id);
	show_council(t, founding, out);
	tools_seats_warn(call, charter);
	tools_terminal_print(t, "\n");
	r = tools_table_new(columns, 4, &table);
	for (size_t i = 0; i < count && r == 0; i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		node_keyfile_fingerprint(&member->key, print);
		(void)snprintf(path, sizeof path, "%s/%s", out, member->name); /* it fits */
		r = tools_table_add(table, TOOLS_TERMINAL_BOLD, member->name);
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, member->title);
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, print);
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, path);
	}
	if (r == 0)
		tools_table_print(table, t);
	tools_table_free(table);
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	tools_terminal_print(t, "\nEach directory contains a secret member key. Give it only to "
				"that member.\nTo start a node and publish:\n");
	(void)snprintf(path, sizeof path, "%s/%s", out,
		       catalog_charter_member_at(charter, 0)->name); /* it fits */
	tools_terminal_print(t, "  fedcatd --dir ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, path);
	tools_terminal_print(t, "\n  fedcat publish data.json --dir ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, path);
	tools_terminal_print(t, "\n");
	if (count > 1)
		tools_terminal_print(t, "If the charter has no address of that node, start the others with:\n"
				     "  fedcatd --peers %s@HOST:7420\n",
				     catalog_charter_member_at(charter, 0)->name);
	if (founding->invited.count > 0)
		tools_invitation_explain(t, out, path, founding->invited.count,
					 founding->invited.named_count);
	return 0;
}

static int found(const struct tools_call *call, const struct founding *founding, const char *out)
{
	struct catalog_founding terms = {.name = call->words[0],
					 .members = founding->members,
					 .member_count = founding->count,
					 .council = founding->council,
					 .council_count = founding->council_count,
					 .threshold = (unsigned)founding->threshold};
	struct catalog_charter *charter = NULL;
	struct catalog_buffer bytes = {0};
	char draft[NODE_DATADIR_PATH_BYTES], why[200] = "out of memory";
	struct node_error error;
	uv_timeval64_t now;
	int r, status;

	r = uv_gettimeofday(&now);
	terms.time_s = r == 0 ? now.tv_sec : 0;
	r = catalog_founding_sign(&terms, founding->council_secrets, founding->council_count,
				  &bytes, why);
	if (r == 0)
		r = catalog_charter_new(catalog_buffer_span(&bytes), &charter);
	if (r != 0) {
		status = tools_call_fail(call, r == -EINVAL ? TOOLS_EXIT_USAGE : TOOLS_EXIT_FAILED,
					 "cannot create the federation: %s", why);
		goto out;
	}
	status = tools_draft_begin(call, out, draft);
	if (status != 0)
		goto out;
	r = write_federation(draft, founding, catalog_buffer_span(&bytes), &error);
	if (r == 0)
		r = write_letters(call, draft, founding, charter, &error);
	status = tools_draft_end(call, draft, out, r, &error);
	if (status != 0)
		goto out;
	status = call->json ? show_json(call, charter, out, founding)
			    : show_text(call, charter, out, founding);
out:
	catalog_charter_free(charter);
	catalog_buffer_close(&bytes);
	return status;
}

int tools_command_federation_create(const struct tools_call *call)
{
	struct founding founding = {0};
	char out[NODE_DATADIR_PATH_BYTES];
	int status;

	founding.members = calloc(MEMBERS_MAX, sizeof *founding.members);
	founding.secrets = calloc(MEMBERS_MAX, sizeof *founding.secrets);
	founding.council = calloc(COUNCIL_MAX, sizeof *founding.council);
	founding.council_secrets = calloc(COUNCIL_MAX, sizeof *founding.council_secrets);
	founding.nodes = calloc(MEMBERS_MAX, sizeof *founding.nodes);
	if (founding.members == NULL || founding.secrets == NULL || founding.council == NULL ||
	    founding.council_secrets == NULL || founding.nodes == NULL) {
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
		goto out;
	}
	status = choose_out(call, out);
	if (status == 0)
		status = read_members(call, &founding);
	if (status == 0)
		status = choose_council(call, &founding);
	if (status == 0)
		status = found(call, &founding, out);
out:
	for (size_t i = 0; founding.secrets != NULL && i < founding.count; i++)
		node_keyfile_wipe(&founding.secrets[i]);
	for (size_t i = 0; i < founding.council_count; i++)
		node_keyfile_wipe(&founding.council_secrets[i]);
	for (size_t i = 0; founding.nodes != NULL && i < MEMBERS_MAX; i++)
		node_nodekey_free(founding.nodes[i]);
	free(founding.nodes);
	free(founding.members);
	free(founding.secrets);
	free(founding.council);
	free(founding.council_secrets);
	tools_institutions_close(&founding.invited);
	return status;
}
