/* node/ask/client.c - a request takes one of two ways: over the channel to fedcatd, or, as the same
 * bytes, to a control of our own.  That reads the store and leaves the directory as it is, until a
 * request comes that writes.
 *
 * Listings are gathered as bytes of the request that they will be part of, since a listing that was
 * put belongs to the caller and is gone by then. */
#include "node/ask/client.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/base/number.h"
#include "catalog/base/pack.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/ask/standalone.h"
#include "node/ask/channel.h"
#include "node/reader/input_counts.h"
#include "node/answer/control.h"
#include "node/ask/reply.h"
#include "node/ask/signer.h"
#include "node/home/datadir.h"
#include "node/wipe.h"

#define GATHERED_BYTES (256u * 1024) /* send when it is more */
#define OPEN_TRIES     200
#define OPEN_WAIT_MS   25 /* 5 s in all */
#define SILENCE_MS     30000

/* A request that is being gathered: {list: [its children], "op": op}, as msgpack in the order of
 * its keys.  What follows the children is appended when it is sent. */
struct gathered {
	const char *op, *list;
	struct catalog_buffer frame; /* empty without children */
	size_t count_at;             /* where their number is in it */
	uint32_t count;
};

struct node_client {
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_channel *channel; /* to fedcatd or to a signer, or */
	struct node_standalone *alone;     /* we answer ourselves */
	struct node_session *session; /* or this one does; borrowed */
	pid_t signer;                 /* 0: none */
	bool is_signer_alone;         /* no fedcatd is behind it */
	bool is_same_version;         /* fedcatd has confirmed that */
	/* Publishing. */
	struct gathered items, ids;
	unsigned under_way; /* requests whose replies have not been read */
	struct node_client_counts counts;
	node_client_rejected rejected;
	void *rejected_arg;
	struct node_input_counts *account; /* borrowed; may be NULL */
};

/* --- opening ---------------------------------------------------------------------------------- */

static int fail_to_ask(const struct node_client *client, int r, struct node_error *error)
{
	return node_error_set(error, r, "cannot connect to fedcatd at %s/%s: %s", client->dir,
			      NODE_DATADIR_CONTROL, node_error_words(r));
}

/* Find fedcatd, or take the directory.  Returns 0, -EBUSY, ... */
static int find_way(struct node_client *client, enum node_standalone_use use, struct node_error *error)
{
	const struct timespec pause = {.tv_nsec = OPEN_WAIT_MS * 1000000L};
	bool is_denied;
	int r = -EBUSY;

	/* fedcatd holds the lock before it listens, for seconds where the store is large, and
	 * another command for as long as it works. */
	for (unsigned i = 0; i < OPEN_TRIES && r == -EBUSY; i++) {
		if (i > 0)
			(void)nanosleep(&pause, NULL); /* a shorter one does no harm */
		r = node_channel_open(client->dir, &client->channel);
		if (r == 0)
			break;
		/* In a snapshot lies the socket of another user, and nobody listens. */
		is_denied = r == -EACCES && use == NODE_STANDALONE_READ;
		if (r != -ENOENT && r != -ECONNREFUSED && !is_denied)
			return fail_to_ask(client, r, error);
		/* Before the lock, so that it is not made where there is no node. */
		r = client->alone == NULL ? node_standalone_new(client->dir, use, &client->alone, error)
					  : 0;
		if (r == 0)
			r = node_standalone_begin(client->alone, error);
		if (r == -EBUSY && is_denied)
			return fail_to_ask(client, -EACCES, error);
	}
	if (r == 0 && client->channel != NULL) {
		node_standalone_free(client->alone);
		client->alone = NULL;
	}
	return r;
}

/* Whether this process sees only the restricted socket's part of the directory, as a service of
 * tools/systemd does. */
static bool is_confined(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return node_datadir_path(dir, NODE_RESTRICTED_DIR, path, NULL) == 0 &&
	       access(path, F_OK) == 0 &&
	       node_datadir_path(dir, NODE_DATADIR_CHARTER, path, NULL) == 0 &&
	       access(path, F_OK) != 0;
}

/* Wait for a fedcatd that may be restarting. */
static int await_restricted(struct node_client *client, struct node_error *error)
{
	const struct timespec pause = {.tv_nsec = OPEN_WAIT_MS * 1000000L};

	for (unsigned i = 0; i < OPEN_TRIES; i++) {
		if (node_channel_open_restricted(client->dir, &client->channel) == 0)
			return 0;
		(void)nanosleep(&pause, NULL); /* a shorter one does no harm */
	}
	return node_error_set(error, -EBUSY,
			      "%s/" NODE_RESTRICTED_SOCKET
			      ": fedcatd is not responding, and this process cannot sign without "
			      "it; start fedcatd",
			      client->dir);
}

static int receive(struct node_client *client, struct catalog_value **ret_answer,
		   struct node_error *error);

/* Find fedcatd's restricted socket, or start a signer. */
static int find_restricted(struct node_client *client, enum node_restricted_access access,
			   struct node_error *error)
{
	struct catalog_value *greeting = NULL;
	int r;

	if (is_confined(client->dir))
		return await_restricted(client, error);
	if (access < NODE_RESTRICTED_FORCE &&
	    node_channel_open_restricted(client->dir, &client->channel) == 0)
		return 0;
	client->is_signer_alone = true;
	r = node_signer_start(client->dir, access, &client->channel, &client->signer, error);
	if (r == 0)
		r = receive(client, &greeting, error);
	client->is_signer_alone = !catalog_value_get_bool(greeting, "running");
	catalog_value_free(greeting);
	return r;
}

static int new_client(const char *dir, struct node_client **ret_client, struct node_error *error)
{
	struct node_client *client = NULL;
	size_t len = strlen(dir);

	if (len >= sizeof client->dir)
		return node_error_set(error, -ENAMETOOLONG, "%.100s...: path too long", dir);
	client = calloc(1, sizeof *client);
	if (client == NULL)
		return node_error_set(error, -ENOMEM, "%s: out of memory", dir);
	memcpy(client->dir, dir, len + 1);
	client->items = (struct gathered){.op = "publish-put", .list = "items"};
	client->ids = (struct gathered){.op = "publish-reject", .list = "ids"};
	*ret_client = client;
	return 0;
}

/* Give the client to the caller if r is 0, else close it.  Returns r. */
static int hand_over(int r, struct node_client *client, struct node_client **ret_client)
{
	if (r == 0)
		*ret_client = client;
	else
		node_client_close(client);
	return r;
}

static int open_for(const char *dir, enum node_standalone_use use, struct node_client **ret_client,
		    struct node_error *ret_error)
{
	struct node_client *client = NULL;
	int r = new_client(dir, &client, ret_error);

	return r != 0 ? r : hand_over(find_way(client, use, ret_error), client, ret_client);
}

int node_client_open(const char *dir, struct node_client **ret_client, struct node_error *ret_error)
{
	return open_for(dir, NODE_STANDALONE_SIGN, ret_client, ret_error);
}

int node_client_open_to_read(const char *dir, struct node_client **ret_client,
			     struct node_error *ret_error)
{
	return open_for(dir, NODE_STANDALONE_READ, ret_client, ret_error);
}

int node_client_open_restricted(const char *dir, enum node_restricted_access access,
				struct node_client **ret_client, struct node_error *ret_error)
{
	struct node_client *client = NULL;
	int r = new_client(dir, &client, ret_error);

	return r != 0 ? r
		      : hand_over(find_restricted(client, access, ret_error), client, ret_client);
}

int node_client_open_socket(const char *dir, struct node_client **ret_client,
			    struct node_error *ret_error)
{
	struct node_client *client = NULL;
	int r = new_client(dir, &client, ret_error);

	if (r != 0)
		return r;
	r = node_channel_open_restricted(dir, &client->channel);
	if (r != 0)
		r = node_error_set(ret_error, -ENOTCONN,
				   "cannot connect to " NODE_RESTRICTED_SOCKET
				   ": %s; check that fedcatd is running",
				   node_error_words(r));
	return hand_over(r, client, ret_client);
}

int node_client_open_session(struct node_session *session, struct node_client **ret_client,
			     struct node_error *ret_error)
{
	int r = new_client("", ret_client, ret_error);

	if (r == 0)
		(*ret_client)->session = session;
	return r;
}

void node_client_close(struct node_client *client)
{
	if (client == NULL)
		return;
	node_channel_free(client->channel);
	if (client->signer != 0)
		node_signer_wait(client->signer);
	node_standalone_free(client->alone);
	catalog_buffer_close(&client->items.frame);
	catalog_buffer_close(&client->ids.frame);
	free(client);
}

bool node_client_is_there(const char *dir)
{
	struct node_channel *channel = NULL;
	bool is_there = node_channel_open(dir, &channel) == 0;

	node_channel_free(channel);
	return is_there;
}

void node_client_watch(struct node_client *client, int fd)
{
	if (client->channel != NULL)
		node_channel_watch(client->channel, fd);
}

bool node_client_running(const struct node_client *client)
{
	return client->channel != NULL && !client->is_signer_alone;
}

const struct node_client_counts *node_client_counts(const struct node_client *client)
{
	return &client->counts;
}

void node_client_on_rejected(struct node_client *client, node_client_rejected rejected, void *arg)
{
	client->rejected = rejected;
	client->rejected_arg = arg;
}

void node_client_set_account(struct node_client *client, struct node_input_counts *account)
{
	client->account = account;
}

/* --- one request, one reply --------------------------------------------------------------------
 */

static int no_memory(struct node_error *error)
{
	return node_error_set(error, -ENOMEM, "out of memory");
}

/* The next reply over the channel, taken apart. */
static int receive(struct node_client *client, struct catalog_value **ret_answer,
		   struct node_error *error)
{
	struct catalog_value *reply = NULL;
	int r = node_channel_receive(client->channel, &reply);

	if (r == 0)
		r = node_reply_outcome(reply, ret_answer, error);
	else if (r == -EPIPE && client->is_signer_alone)
		r = node_error_set(
			error, r,
			"the signer process for %s ended unexpectedly; repeat the command",
			client->dir);
	else if (r == -EPIPE)
		r = node_error_set(
			error, r,
			"fedcatd in %s closed the connection without responding (acknowledged "
			"changes are kept); check its log, start it and try again",
			client->dir);
	else if (r == -ETIMEDOUT)
		r = node_error_set(
			error, r,
			"fedcatd in %s has not responded for %d s; check its log; if the problem "
			"persists, kill the process (its id is in %s/" NODE_DATADIR_LOCK
			") and start it again",
			client->dir, SILENCE_MS / 1000, client->dir);
	else if (r == -EPROTO)
		r = node_error_set(error, r,
				   "invalid response from fedcatd in %s; check that fedcat and "
				   "fedcatd are the same version",
				   client->dir);
	else
		r = node_error_set(error, r, "request to fedcatd in %s failed: %s", client->dir,
				   node_error_words(r));
	node_wipe_free(reply);
	return r;
}

/* --- publishing --------------------------------------------------------------------------------
 */

static void report_rejected(struct node_client *client, const char *id, const char *path,
			    const char *found, const char *expected)
{
	client->counts.rejected++;
	if (client->rejected != NULL)
		client->rejected(client->rejected_arg, id, path, found, expected);
}

/* What a publish-put or a publish-reject came to. */
static void take_counts(struct node_client *client, const struct catalog_value *answer)
{
	const struct catalog_value *rejected = catalog_value_get(answer, "rejected");

	client->counts.created += catalog_value_get_count(answer, "new");
	client->counts.changed += catalog_value_get_count(answer, "changed");
	client->counts.unchanged += catalog_value_get_count(answer, "unchanged");
	client->counts.erased_older += catalog_value_get_count(answer, "erased_older");
	client->counts.kept = catalog_value_get_count(answer, "kept");
	if (client->account != NULL)
		node_input_counts_response(client->account, answer);
	if (catalog_value_type(rejected) != CATALOG_VALUE_LIST)
		return;
	for (size_t i = 0; i < catalog_value_count(rejected); i++) {
		const struct catalog_value *one = catalog_value_at(rejected, i, NULL);

		report_rejected(client, catalog_value_get_text(one, "id"),
				catalog_value_get_text(one, "path"),
				catalog_value_get_text(one, "found"),
				catalog_value_get_text(one, "expected"));
	}
}

/* Read replies until at most so many are under way.  The first error is the one that counts: those
 * after it follow from it. */
static int settle(struct node_client *client, unsigned under_way_max, struct node_error *error)
{
	struct node_error later;
	int r = 0;

	while (client->under_way > (r == 0 ? under_way_max : 0)) {
		struct catalog_value *answer = NULL;
		int r2 = receive(client, &answer, r == 0 ? error : &later);

		client->under_way--;
		if (r2 == 0)
			take_counts(client, answer);
		catalog_value_free(answer);
		if (r == 0)
			r = r2;
		if (r2 == -EPIPE || r2 == -EPROTO)
			client->under_way = 0; /* there is no more to come */
	}
	return r;
}

static int ask_here(struct node_client *client, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *error)
{
	return client->session != NULL
		       ? node_control_handle(client->session, request, ret_answer, error)
		       : node_standalone_ask(client->alone, request, ret_answer, error);
}

static int answer_ourselves(struct node_client *client, struct catalog_span request,
			    struct node_error *error)
{
	struct catalog_value *value = NULL, *answer = NULL;
	int r = catalog_value_decode(request, &value);

	if (r != 0)
		return node_error_set(error, r, "cannot build the request for the listings: %s",
				      node_error_words(r));
	r = ask_here(client, value, &answer, error);
	if (r == 0)
		take_counts(client, answer);
	catalog_value_free(value);
	catalog_value_free(answer);
	return r;
}

/* Have the request begun.  Returns 0, -ENOMEM. */
static int begin(struct gathered *gathered)
{
	static const uint8_t many[5] = {0xdd}; /* a list, and room for how many it has */
	struct catalog_buffer *frame = &gathered->frame;
	int r;

	if (frame->len > 0)
		return 0;
	assert(strcmp(gathered->list, "op") < 0);
	r = catalog_buffer_append(frame, "\0\0\0\0", NODE_CONTROL_HEADER_BYTES);
	if (r == 0)
		r = catalog_pack_map(frame, 2);
	if (r == 0)
		r = catalog_pack_text(frame, gathered->list);
	if (r == 0)
		r = catalog_buffer_append(frame, many, sizeof many);
	gathered->count_at = frame->len - 4;
	return r;
}

/* End the request.  Returns 0, -ENOMEM. */
static int end(struct gathered *gathered)
{
	struct catalog_buffer *frame = &gathered->frame;
	int r = catalog_pack_text(frame, "op");

	if (r == 0)
		r = catalog_pack_text(frame, gathered->op);
	if (r != 0)
		return r;
	assert(frame->len <= NODE_CONTROL_HEADER_BYTES + NODE_CONTROL_REQUEST_MAX);
	catalog_number_put(frame->bytes + gathered->count_at, gathered->count, 4);
	catalog_number_put(frame->bytes, frame->len - NODE_CONTROL_HEADER_BYTES,
			   NODE_CONTROL_HEADER_BYTES);
	return 0;
}

static void drop(struct gathered *gathered)
{
	gathered->frame.len = gathered->count = 0;
}

/* Send what is gathered.  On failure all that is gathered is dropped: the run is over. */
static int send_gathered(struct node_client *client, struct gathered *gathered,
			 struct node_error *error)
{
	struct catalog_span frame;
	int r;

	if (gathered->count == 0)
		return 0;
	r = end(gathered);
	frame = catalog_buffer_span(&gathered->frame);
	if (r != 0) {
		r = no_memory(error);
	} else if (client->channel == NULL) {
		frame.bytes += NODE_CONTROL_HEADER_BYTES;
		frame.len -= NODE_CONTROL_HEADER_BYTES;
		r = answer_ourselves(client, frame, error);
	} else {
		r = settle(client, NODE_CONTROL_WINDOW - 1, error);
		if (r == 0) {
			r = node_channel_send(client->channel, frame);
			client->under_way++;
			if (r != 0)
				r = no_memory(error);
		}
	}
	drop(gathered);
	return r;
}

static void drop_gathered(struct node_client *client)
{
	drop(&client->items);
	drop(&client->ids);
}

/* Append {id, listing}.  Returns 0, -E2BIG if it would not fit a request, -ENOMEM. */
static int append_item(struct gathered *items, const char *id, struct catalog_span listing)
{
	struct catalog_buffer *frame = &items->frame;
	int r = begin(items);
	size_t before = frame->len;

	if (r == 0)
		r = catalog_pack_map(frame, 2);
	if (r == 0)
		r = catalog_pack_text(frame, "id");
	if (r == 0)
		r = catalog_pack_text(frame, id);
	if (r == 0)
		r = catalog_pack_text(frame, "listing");
	if (r == 0)
		r = catalog_buffer_append(frame, listing.bytes, listing.len);
	/* A listing may be longer than allowed: that the node says better.  Much longer is ours. */
	if (r == 0 && frame->len - before > NODE_CONTROL_REQUEST_MAX / 2)
		r = -E2BIG;
	if (r != 0)
		frame->len = before;
	else
		items->count++;
	return r;
}

static bool is_id(const char *id)
{
	return catalog_utf8_check(id, strlen(id)) == 0 && catalog_id_check(id) == 0;
}

int node_client_put(struct node_client *client, const char *id, struct catalog_span listing,
		    struct node_error *ret_error)
{
	int r;

	if (!is_id(id)) {
		report_rejected(client, id, "id", id,
				"1 to 200 bytes without white space or control characters");
		return 0;
	}
	r = append_item(&client->items, id, listing);
	if (r == -E2BIG) {
		report_rejected(client, id, "", "a listing that is too large",
				"a listing of at most 255 KiB");
		return node_client_reject(client, id, ret_error);
	}
	if (r != 0)
		r = no_memory(ret_error);
	else if (client->items.frame.len >= GATHERED_BYTES)
		r = send_gathered(client, &client->items, ret_error);
	if (r != 0)
		drop_gathered(client);
	return r;
}

int node_client_put_item(struct node_client *client, const struct catalog_value *item,
			 struct node_error *ret_error)
{
	struct gathered *items = &client->items;
	int r = 0;

	if (begin(items) != 0 || catalog_value_encode(item, &items->frame) != 0)
		r = no_memory(ret_error);
	items->count++;
	if (r == 0 && items->frame.len >= GATHERED_BYTES)
		r = send_gathered(client, items, ret_error);
	if (r != 0)
		drop_gathered(client);
	return r;
}

int node_client_reject(struct node_client *client, const char *id, struct node_error *ret_error)
{
	struct gathered *ids = &client->ids;
	int r;

	if (!is_id(id))
		return 0; /* it was never listed */
	r = begin(ids);
	if (r == 0)
		r = catalog_pack_text(&ids->frame, id);
	if (r != 0) {
		r = no_memory(ret_error);
	} else {
		ids->count++;
		if (ids->frame.len >= GATHERED_BYTES)
			r = send_gathered(client, ids, ret_error);
	}
	if (r != 0)
		drop_gathered(client);
	return r;
}

/* --- calls -------------------------------------------------------------------------------------
 */

/* Whether a fedcatd that does its work answers at once: then one that hangs is told from one that is
 * busy. */
static bool is_quick(const struct catalog_value *request)
{
	static const char *const ops[] = {"status", "config", "stop", "problems"};
	const char *op = catalog_value_get_text(request, "op");

	return catalog_one_of_texts(op, ops, COUNT(ops));
}

/* Send the request over the channel and wait. */
static int ask(struct node_client *client, const struct catalog_value *request,
	       struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_buffer frame = {0};
	int r = node_reply_frame(request, NODE_CONTROL_REQUEST_MAX, &frame);

	node_channel_limit(client->channel,
			   is_quick(request) && node_client_running(client) ? SILENCE_MS : -1);
	if (r == -E2BIG)
		r = node_error_set(error, r,
				   "the request is too large for fedcatd (limit %u bytes)",
				   NODE_CONTROL_REQUEST_MAX);
	else if (r != 0 || node_channel_send(client->channel, catalog_buffer_span(&frame)) != 0)
		r = no_memory(error);
	else
		r = receive(client, ret_answer, error);
	node_wipe_close(&frame);
	return r;
}

/* Compare the versions before the first request.  The quick ones must work regardless, because they
 * show the mismatch and stop fedcatd.  A signer is this program, and compares for itself. */
static int check_version(struct node_client *client, const struct catalog_value *next,
			 struct node_error *error)
{
	struct catalog_value *request, *answer = NULL;
	int r;

	if (client->is_same_version || client->channel == NULL || client->signer != 0 ||
	    is_quick(next))
		return 0;
	request = catalog_map_of("op", catalog_value_new_string("hello"));
	r = request != NULL ? ask(client, request, &answer, error) : no_memory(error);
	r = node_reply_check_version(r, answer, error);
	client->is_same_version = r == 0;
	catalog_value_free(request);
	catalog_value_free(answer);
	return r;
}

/* Ask ourselves.  Who is there to read cannot read a search index that an earlier fedcat wrote: who
 * may write makes it anew. */
static int ask_alone(struct node_client *client, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *error)
{
	struct node_error why = {0};
	int r = ask_here(client, request, ret_answer, error);

	if (r != -EPROTONOSUPPORT || client->alone == NULL || !node_standalone_reads(client->alone))
		return r;
	node_standalone_free(client->alone);
	client->alone = NULL;
	if (find_way(client, NODE_STANDALONE_TAKE, &why) != 0)
		return r;
	return client->channel != NULL ? ask(client, request, ret_answer, error)
				       : node_standalone_ask(client->alone, request, ret_answer, error);
}

/* The members' details can exceed one reply, so fetch them page by page and join the lists. */
static int ask_members(struct node_client *client, const struct catalog_value *request,
		       struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_value *paged = catalog_value_clone(request), *page = NULL;
	struct catalog_value *all = catalog_value_new_list();
	int r;

	do {
		const struct catalog_value *members;

		catalog_map_count(&paged, "from", catalog_value_get_count(page, "next"));
		catalog_value_free(page);
		page = NULL;
		r = paged == NULL || all == NULL ? no_memory(error)
		    : client->channel != NULL    ? ask(client, paged, &page, error)
						 : ask_alone(client, paged, &page, error);
		members = catalog_value_get(page, "members");
		for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++)
			if (catalog_value_append(all, catalog_value_clone(catalog_value_at(
							      members, i, NULL))) != 0)
				r = no_memory(error);
	} while (r == 0 && catalog_value_get(page, "next") != NULL);
	catalog_value_free(paged);
	catalog_map_value(&page, "members", all);
	if (r == 0 && catalog_map_close(&page, ret_answer) != 0)
		r = no_memory(error);
	catalog_map_drop(&page);
	return r;
}

int node_client_call(struct node_client *client, struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *op = catalog_value_text(catalog_value_get(request, "op"));
	struct catalog_value *unwanted = NULL;
	int r;

	if (ret_answer == NULL)
		ret_answer = &unwanted;
	if (request == NULL)
		return no_memory(ret_error);
	r = send_gathered(client, &client->items, ret_error);
	if (r == 0)
		r = send_gathered(client, &client->ids, ret_error);
	if (r == 0)
		r = settle(client, 0, ret_error);
	if (r == 0 && client->alone != NULL && !node_standalone_may(client->alone, request)) {
		node_standalone_free(client->alone);
		client->alone = NULL;
		r = find_way(client, NODE_STANDALONE_TAKE, ret_error);
	}
	if (r == 0)
		r = check_version(client, request, ret_error);
	if (r != 0) {
		drop_gathered(client);
	} else {
		if (op != NULL && strcmp(op, "publish-begin") == 0)
			client->counts = (struct node_client_counts){0};
		if (op != NULL && strcmp(op, "members") == 0)
			r = ask_members(client, request, ret_answer, ret_error);
		else
			r = client->channel != NULL
				    ? ask(client, request, ret_answer, ret_error)
				    : ask_alone(client, request, ret_answer, ret_error);
	}
	node_wipe_free(request);
	catalog_value_free(unwanted);
	return r;
}
