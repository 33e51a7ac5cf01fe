#include "tools/command/charter/charter_request.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"

#define ARMOUR "JOIN REQUEST"

struct requests {
	const struct tools_call *call;
	const struct catalog_charter *charter;
	struct catalog_member *members;
	size_t count;
	size_t read; /* with those who asked before */
};

static bool has_asked(const struct requests *requests, const struct catalog_member *member)
{
	for (size_t i = 0; i < requests->count; i++)
		if (memcmp(&requests->members[i].key, &member->key, sizeof member->key) == 0)
			return true;
	return false;
}

/* Whether a key is, or was, a member's. */
static bool had_key(const struct catalog_charter *charter, const struct catalog_member *member,
		    const struct catalog_key *key)
{
	struct catalog_charter_line line;

	if (memcmp(&member->key, key, sizeof *key) == 0)
		return true;
	for (size_t i = 0; catalog_charter_line(charter, member->index, i, &line) == 0; i++)
		if (memcmp(&line.key, key, sizeof *key) == 0)
			return true;
	return false;
}

/* Refuse a request whose name is another's: of a member, or of who asked before. */
static int check_name(const struct requests *requests, const char *path,
		      const struct catalog_member *asking)
{
	const struct catalog_member *member =
		catalog_charter_member_named(requests->charter, asking->name);

	if (member != NULL && !had_key(requests->charter, member, &asking->key))
		return tools_call_fail(requests->call, TOOLS_EXIT_REFUSED,
				       "%s: %s is already a member with a different key; to "
				       "replace a lost key, use --rotate",
				       path, asking->name);
	for (size_t i = 0; i < requests->count; i++)
		if (strcmp(requests->members[i].name, asking->name) == 0)
			return tools_call_fail(
				requests->call, TOOLS_EXIT_REFUSED,
				"%s: another join request for %s has a different key; compare the "
				"fingerprints and remove the wrong request",
				path, asking->name);
	return 0;
}

/* Read the first block of text, which a file holds. */
static int read_block(struct requests *requests, const char *path, struct catalog_span text)
{
	struct catalog_member *member = &requests->members[requests->count];
	struct catalog_buffer request = {0};
	int r = catalog_armour_read(ARMOUR, text, &request);

	if (requests->count == TOOLS_CHARTER_REQUEST_COUNT_MAX) {
		catalog_buffer_close(&request);
		return tools_call_fail(
			requests->call, TOOLS_EXIT_USAGE,
			"%s: too many join requests (limit %d); admit them in several amendments",
			path, TOOLS_CHARTER_REQUEST_COUNT_MAX);
	}
	if (r == 0)
		r = catalog_join_read(catalog_buffer_span(&request),
				      catalog_charter_federation(requests->charter), member);
	catalog_buffer_close(&request);
	if (r != 0)
		return tools_call_fail(
			requests->call,
			r == -EKEYREJECTED ? TOOLS_EXIT_UNVERIFIED : TOOLS_EXIT_FAILED, "%s: %s",
			path,
			r == -EPROTO ? "the join request is for another federation"
			: r == -EKEYREJECTED
				? "the join request is not signed with the key that it contains"
				: "no valid join request found");
	requests->read++;
	if (has_asked(requests, member))
		return 0;
	r = check_name(requests, path, member);
	requests->count += r == 0;
	return r;
}

static int read_file(struct requests *requests, const char *path)
{
	struct catalog_buffer bytes = {0};
	struct catalog_span text;
	struct node_error error;
	int status, r = node_datadir_read(strcmp(path, "-") == 0 ? "/dev/stdin" : path,
					  TOOLS_CHARTER_REQUEST_BYTES_MAX, &bytes, &error);

	if (r != 0) {
		catalog_buffer_close(&bytes);
		return tools_call_fail_code(requests->call, r, &error);
	}
	text = catalog_buffer_span(&bytes);
	do {
		size_t len = catalog_armour_end(ARMOUR, text);

		status = read_block(requests, path, text);
		text.bytes += len;
		text.len -= len;
	} while (status == 0 && catalog_armour_end(ARMOUR, text) > 0);
	catalog_buffer_close(&bytes);
	return status;
}

/* All files of a directory but hidden ones, by name.  People are told of each that is wrong. */
static int read_directory(struct requests *requests, const char *dir)
{
	struct dirent **entries = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int count = scandir(dir, &entries, NULL, alphasort), status = 0;

	if (count < 0)
		return tools_call_fail(requests->call, TOOLS_EXIT_FAILED, "%s: %s", dir,
				       strerror(errno));
	for (int i = 0; i < count; i++) {
		if ((status == 0 || !requests->call->json) && status != TOOLS_EXIT_USAGE &&
		    entries[i]->d_name[0] != '.') {
			int one = node_datadir_path(dir, entries[i]->d_name, path, &error);

			one = one != 0 ? tools_call_fail_code(requests->call, one, &error)
				       : read_file(requests, path);
			status = one != 0 ? one : status;
		}
		free(entries[i]);
	}
	free(entries);
	return status;
}

static void leave_out_members(struct requests *requests)
{
	size_t kept = 0;

	for (size_t i = 0; i < requests->count; i++)
		if (catalog_charter_member_named(requests->charter, requests->members[i].name) ==
		    NULL)
			requests->members[kept++] = requests->members[i];
	requests->count = kept;
}

int tools_charter_request_read(const struct tools_call *call, const char *path,
			       const struct catalog_charter *charter,
			       struct catalog_member **ret_members, size_t *ret_count)
{
	struct requests requests = {.call = call, .charter = charter};
	struct stat status_of;
	bool is_directory = stat(path, &status_of) == 0 && S_ISDIR(status_of.st_mode);
	int status;

	/* One more than may be: it is read before it is refused. */
	requests.members = calloc(TOOLS_CHARTER_REQUEST_COUNT_MAX + 1, sizeof *requests.members);
	if (requests.members == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	status = is_directory ? read_directory(&requests, path) : read_file(&requests, path);
	if (status == 0 && (is_directory || requests.read > 1))
		leave_out_members(&requests);
	if (status == 0 && requests.count == 0)
		status = tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					 "%s contains no join request from a new member", path);
	if (status != 0) {
		free(requests.members);
		return status;
	}
	*ret_members = requests.members;
	*ret_count = requests.count;
	return 0;
}
