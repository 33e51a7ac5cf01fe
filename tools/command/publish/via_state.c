#include "tools/command/publish/via_state.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/format/spool/temporary.h"
#include "node/answer/via.h"
#include "node/temporary.h"
#include "tools/web/web.h"

#define NODES_TRIED 8
#define POST_TRIES  3

/* --- the file ----------------------------------------------------------------------------- */

int tools_via_state_load(struct tools_via *via)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *file = NULL;
	struct catalog_buffer text = {0};
	struct node_url url = {0};
	int r = node_datadir_path(via->dir, NODE_DATADIR_HOST, path, &via->error);

	if (r == 0)
		r = node_datadir_read(path, NODE_VIA_FILE_BYTES_MAX, &text, &via->error);
	if (r == 0 && (catalog_json_read(catalog_buffer_span(&text), &file, NULL) != 0 ||
		       node_url_parse(catalog_value_get_text(file, "url"), &url, NULL) != 0 ||
		       catalog_value_get(file, "nodes") == NULL ||
		       catalog_value_type(catalog_value_get(file, "nodes")) != CATALOG_VALUE_MAP))
		r = node_error_set(&via->error, -EIO,
				   "%s is damaged; start in a new directory with 'fedcat init "
				   "--key'",
				   path);
	catalog_value_free(via->nodes);
	via->nodes = r == 0 ? catalog_value_take(file, "nodes") : catalog_value_new_map();
	via->published = r == 0 ? catalog_value_get_count(file, "published") : UINT64_MAX;
	memcpy(via->saved_url, url.text, sizeof url.text);
	(void)snprintf(via->newest.note, sizeof via->newest.note, "%s",
		       catalog_value_get_text(file, "newest")); /* a longer one does not verify */
	catalog_value_free(file);
	catalog_buffer_close(&text);
	if (via->nodes == NULL)
		return node_error_set(&via->error, -ENOMEM, "out of memory");
	return r == -ENOENT ? 0 : r;
}

int tools_via_state_save(struct tools_via *via)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	struct catalog_value *file;
	int r;

	if (via->saved_url[0] == '\0')
		return 0;
	file = catalog_map_new();
	catalog_map_text(&file, "url", via->saved_url);
	catalog_map_text(&file, "member", via->log.member->name);
	catalog_map_count(&file, "published", via->published);
	catalog_map_text(&file, "newest", via->newest.note);
	catalog_map_value(&file, "nodes", catalog_value_clone(via->nodes));
	if (file == NULL || catalog_json_write(file, CATALOG_JSON_COMPACT, &text) != 0)
		r = node_error_set(&via->error, -ENOMEM, "out of memory");
	else
		r = node_datadir_path(via->dir, NODE_DATADIR_HOST, path, &via->error);
	if (r == 0)
		r = node_datadir_write(path, catalog_buffer_span(&text), 0644, &via->error);
	catalog_value_free(file);
	catalog_buffer_close(&text);
	return r;
}

/* --- confirming --------------------------------------------------------------------------- */

/* Ask other members' nodes, beginning at a random one.  A node that fails, or that shows a
 * checkpoint without a valid signature, does not count. */
static int ask_others(struct tools_via *via, struct tools_via_http_checkpoint *ret_answers)
{
	size_t count = catalog_value_count(via->nodes), tried = 0;
	size_t first = count > 0 ? randombytes_uniform((uint32_t)count) : 0;

	via->asked = 0;
	for (size_t i = 0; i < count && via->asked < TOOLS_VIA_ASKED && tried < NODES_TRIED; i++) {
		const char *name;
		const char *text = catalog_value_text(
			catalog_value_at(via->nodes, (first + i) % count, &name));
		const struct catalog_member *member =
			catalog_charter_member_named(via->charter, name);
		struct node_url url;
		int r;

		if (text == NULL || member == NULL || member == via->host ||
		    member == via->log.member || member->standing != CATALOG_STANDING_MEMBER ||
		    node_url_parse(text, &url, NULL) != 0 || strcmp(url.text, via->url.text) == 0)
			continue;
		tried++;
		r = tools_via_http_checkpoint(&via->url, &url, via->charter, via->log.member,
					      &ret_answers[via->asked], &via->error);
		if (r == -EINTR)
			return r;
		via->asked += r == 0;
	}
	return 0;
}

static int download_once(struct tools_via *via)
{
	struct catalog_value *identity = NULL;
	FILE *file = NULL;
	int r = catalog_reader_temporary_open(NULL, &file);

	if (r != 0)
		return node_temporary_failed(&via->error, r);
	r = node_client_call(via->log.client, tools_call_request("via-identify"), &identity,
			     &via->error);
	if (r == 0)
		r = tools_via_http_log(&via->url, via->log.member->name, via->log.status.size,
				       catalog_value_get_text(identity, "authorization"), file,
				       &via->error);
	if (r == 0)
		r = tools_via_log_import(&via->log, file, &via->error);
	catalog_value_free(identity);
	(void)fclose(file); /* it is discarded */
	return r;
}

/* Continue the local log with the host's.  Unpublished entries are removed first, so that the store
 * never holds two histories; those that the host did receive come back. */
static int download(struct tools_via *via)
{
	const struct catalog_log_status before = via->log.status;
	const struct catalog_checkpoint end = {.size = before.size, .root = before.root};
	enum tools_via_log_relation relation = TOOLS_VIA_LOG_PREFIX;
	uint64_t start = via->published;
	int r = 0;

	if (before.size > start)
		r = tools_via_log_back(&via->log, start, false, &via->error);
	if (r == 0)
		r = download_once(via);
	if (r == -ERANGE && (r = tools_via_log_back(&via->log, start, true, &via->error)) == 0)
		r = download_once(via);
	if (r == 0)
		r = tools_via_log_compare(&via->log, &end, &relation, &via->error);
	if (r != 0)
		return r;
	if (relation == TOOLS_VIA_LOG_PREFIX)
		start = before.size;
	via->discarded += before.size - start;
	via->recovered += via->log.status.size > start ? via->log.status.size - start : 0;
	via->published = via->log.status.size;
	return 0;
}

static int refuse_old(struct tools_via *via, uint64_t known)
{
	return node_error_set(&via->error, -EPERM,
			      "%s shows an old state of the log of %s (%" PRIu64 " of %" PRIu64
			      " entries), and signing now could fork the log; wait until the host "
			      "has caught up, or use another host",
			      via->url.text, via->log.member->name, via->host_size, known);
}

static int refuse_fork(struct tools_via *via)
{
	return node_error_set(&via->error, -EPERM,
			      "the key of %s has signed two different histories of the log; ask "
			      "the council to replace the key with 'fedcat charter propose "
			      "--rotate %s=KEY'",
			      via->log.member->name, via->log.member->name);
}

/* Require that the local log contains a checkpoint that some node has shown. */
static int check_known(struct tools_via *via, const struct catalog_checkpoint *known)
{
	enum tools_via_log_relation relation;
	int r = tools_via_log_compare(&via->log, known, &relation, &via->error);

	if (r != 0)
		return r;
	if (relation == TOOLS_VIA_LOG_DIFFERENT &&
	    (known->size <= via->host_size || known->size <= via->published))
		return refuse_fork(via);
	if (relation != TOOLS_VIA_LOG_PREFIX)
		return refuse_old(via, known->size);
	if (known->size > via->published)
		via->published = known->size;
	return 0;
}

/* Make the host's log a prefix of the local one. */
static int follow_host(struct tools_via *via, const struct catalog_checkpoint *shown)
{
	enum tools_via_log_relation relation;
	int r = tools_via_log_compare(&via->log, shown, &relation, &via->error);

	if (r != 0 || relation == TOOLS_VIA_LOG_PREFIX)
		return r;
	if (shown->size <= via->published)
		return refuse_fork(via);
	r = download(via);
	if (r == 0 && via->log.status.size < shown->size)
		return node_error_set(&via->error, -EKEYREJECTED,
				      "%s sent only a part of the log of %s; repeat the command, "
				      "or use another host",
				      via->url.text, via->log.member->name);
	return r;
}

/* The remembered checkpoint, the other nodes' and the host's.  The host is asked last, so that it
 * does not appear old if another device publishes meanwhile. */
static int gather(struct tools_via *via, struct tools_via_http_checkpoint *known, size_t *ret_count)
{
	const struct catalog_span note = {(const uint8_t *)via->newest.note,
					  strlen(via->newest.note)};
	int r;

	if (catalog_charter_verify(via->charter, via->log.member->index, note,
				   &via->newest.checkpoint) != 0)
		via->newest = (struct tools_via_http_checkpoint){0}; /* none, or it is revoked */
	known[0] = via->newest;
	r = ask_others(via, &known[1]);
	if (r == 0)
		r = tools_via_http_checkpoint(&via->url, NULL, via->charter, via->log.member,
					      &known[via->asked + 1], &via->error);
	if (r != 0)
		return r;
	*ret_count = via->asked + 2;
	via->host_size = known[via->asked + 1].checkpoint.size;
	for (size_t i = 0; i < *ret_count; i++)
		if (known[i].checkpoint.size > via->newest.checkpoint.size)
			via->newest = known[i];
	return 0;
}

int tools_via_state_confirm(struct tools_via *via)
{
	struct tools_via_http_checkpoint known[TOOLS_VIA_ASKED + 2];
	const struct catalog_log_status *status = &via->log.status;
	size_t count = 0;
	int r = tools_via_log_read(&via->log, &via->error);

	if (r != 0)
		return r;
	if (status->health != CATALOG_LOG_GOOD)
		return refuse_fork(via);
	if (via->published > status->size) /* a lost store, a cut-off, or the first use */
		via->published = status->size;
	r = gather(via, known, &count);
	if (r == 0)
		r = tools_via_state_save(via);
	if (r == 0)
		r = follow_host(via, &known[count - 1].checkpoint);
	if (r == 0 && via->recovered > 0 && via->published > via->host_size)
		via->host_size = via->published; /* the log grew during the download */
	for (size_t i = count; r == 0 && i > 0; i--)
		r = check_known(via, &known[i - 1].checkpoint);
	if (r == 0 && status->size < status->target_size)
		r = refuse_old(via, status->target_size);
	return r != 0 ? r : tools_via_state_save(via);
}

/* --- sending ------------------------------------------------------------------------------ */

/* Post one batch.  The host accepts a repetition, so a request without a clear outcome is repeated.
 * ret_code is the host's error code, or "". */
static int post(struct tools_via *via, struct catalog_span bundle, uint64_t to, char ret_code[32])
{
	for (unsigned tries = 1;; tries++) {
		struct catalog_value *answer = NULL;
		int r = tools_via_http_post(&via->url, bundle, &answer, &via->error);
		bool is_final;

		if (r == 0 && catalog_value_get_count(answer, "size") != to)
			r = node_error_set(&via->error, -EIO, "%s did not acknowledge the batch",
					   via->url.text);
		(void)snprintf(ret_code, 32, "%s", catalog_value_get_text(answer, "code"));
		/* A host that has just started needs a moment to confirm the log. */
		is_final = ret_code[0] != '\0' &&
			   catalog_value_get_count(answer, "retry_after_s") != 1;
		catalog_value_free(answer);
		if (r == 0 || r == -EINTR || is_final || tries == POST_TRIES)
			return r;
		if (tools_web_pause(tries, randombytes_random()) != 0)
			return node_error_set(&via->error, -EINTR, "interrupted");
	}
}

/* Another device has published first. */
static int settle_conflict(struct tools_via *via)
{
	uint64_t discarded = via->discarded;
	int r = tools_via_state_confirm(via);

	if (r != 0)
		return r;
	return node_error_set(&via->error, -EBUSY,
			      "the log of %s changed at %s during this command, probably from "
			      "another device; %s; repeat the command",
			      via->log.member->name, via->url.text,
			      via->discarded > discarded ? "the unsent changes were discarded"
							 : "the signed batches are stored");
}

/* Add the fate of the batches and the next step to the error of post(). */
static int explain(struct tools_via *via, int r, const char *code)
{
	static const char *const never = "the signed batches stay stored, but the host will not "
					 "accept them; use another host, or discard them with "
					 "--force-new-log";
	static const struct {
		const char *code;
		int error;
		const char *advice;
	} rows[] = {
		{"not-hosted", -EPERM,
		 "the signed batches are stored; repeat the command once the host has added your "
		 "member, or use another host"},
		{"too-many-batches", -EBUSY,
		 "the remaining batches are stored; repeat the command tomorrow to send them"},
		{"behind", -EBUSY,
		 "the signed batches are stored; repeat the command when the host has caught up"},
		{"suspended", -EPERM, "contact the council"},
		{"forked", -EPERM, "contact the council"},
		{"invalid", -EPERM, NULL},
		{"too-large", -EPERM, NULL},
		{"too-many-listings", -EPERM, NULL},
	};
	const char *advice = "the signed batches are stored; repeat the command to send them";
	const struct node_error cause = via->error;

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		if (strcmp(rows[i].code, code) != 0)
			continue;
		r = rows[i].error;
		advice = rows[i].advice != NULL ? rows[i].advice : never;
	}
	return node_error_set(&via->error, r, "%s; %s", cause.text, advice);
}

static int send_next(struct tools_via *via)
{
	struct catalog_buffer bundle = {0};
	char code[32] = "";
	uint64_t to = 0;
	int r = tools_via_log_batch(&via->log, via->host_size, &bundle, &to, &via->error);

	if (r == 0)
		r = post(via, catalog_buffer_span(&bundle), to, code);
	catalog_buffer_close(&bundle);
	/* A downloaded, pruned or erased part of the log cannot be sent batch by batch. */
	if (via->host_size < via->published && (r == -ENOENT || strcmp(code, "invalid") == 0))
		return refuse_old(via, via->published);
	if (r != 0)
		return strcmp(code, "conflict") == 0 ? settle_conflict(via) : explain(via, r, code);
	via->sent++;
	via->host_size = to;
	memcpy(via->saved_url, via->url.text, sizeof via->saved_url);
	if (to > via->published) {
		via->published = to;
		r = tools_via_log_note(&via->log, to, via->newest.note, &via->error);
		via->newest.checkpoint.size = to;
	}
	return r != 0 ? r : tools_via_state_save(via);
}

int tools_via_state_deliver(struct tools_via *via)
{
	int r = tools_via_log_read(&via->log, &via->error);

	while (r == 0 && via->host_size < via->log.status.size)
		r = send_next(via);
	return r;
}
