#include "node/daemon/announce.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/entry.h"
#include "gossip/roster.h"
#include "node/error.h"
#include "node/home/nodekey.h"
#include "node/home/rotation.h"
#include "node/peer/recovery.h"
#include "node/periodic.h"

struct node_announce {
	struct node_announce_options options;
	struct catalog_node_key key;
	char addresses[CATALOG_NODE_ADDRESSES_MAX][CATALOG_CHARTER_ADDRESS_BYTES_MAX + 1];
	struct node_periodic periodic;
	bool is_asked_again;
	uint64_t pause_ms, since_ns;
	int told; /* what was logged last */
	/* Of this look: */
	bool has_next, is_next_named, has_appended, is_alone;
	struct catalog_node_key next;
	struct catalog_hash vector; /* of what is held, in which next is named */
	int outcome;
	struct node_error error;
	int64_t until_s; /* for which a mirror is named; INT64_MAX: for ever, or it is no mirror */
	bool is_end_told;
	/* Since when the new key is known to count. */
	int64_t named_s;
};

/* --- on a worker ------------------------------------------------------------------------------ */

static int ask(struct node_announce *announce, struct catalog_value *request)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *changed;
	struct node_session *session;
	int r = node_control_session_new(announce->options.control, &session);

	if (r != 0 || request == NULL) {
		catalog_value_free(request);
		return node_error_set(&announce->error, -ENOMEM, "out of memory");
	}
	r = node_control_handle(session, request, &answer, &announce->error);
	if (r == 0) {
		changed = catalog_value_get(answer, "changed");
		announce->has_appended |= catalog_value_bool(changed);
	}
	catalog_value_free(answer);
	catalog_value_free(request);
	node_control_session_free(session);
	return r;
}

/* Have the log say that a key is this node's. */
static int name(struct node_announce *announce, const struct catalog_node_key *key)
{
	const struct node_announce_options *options = &announce->options;
	char hex[NODE_NODEKEY_HEX_BYTES];
	struct catalog_value *fields;

	node_nodekey_hex(key, hex);
	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "node-name");
	catalog_map_text(&fields, "key", hex);
	catalog_map_text(&fields, "role", catalog_node_role_word(CATALOG_NODE_PUBLISHER));
	catalog_map_bool(&fields, "renew", true);
	/* Who publishes says by that what it runs; who has not for an hour begins its log so. */
	catalog_map_bool(&fields, "tell",
			 uv_hrtime() - announce->since_ns >=
				 (uint64_t)NODE_ANNOUNCE_PERIOD_MS * 1000 * 1000);
	if (options->address_count > 0)
		catalog_map_texts(&fields, "addresses", announce->addresses[0],
				  sizeof announce->addresses[0], options->address_count);
	return ask(announce, fields);
}

static int withdraw(struct node_announce *announce, const struct catalog_node_key *key)
{
	char hex[NODE_NODEKEY_HEX_BYTES];
	struct catalog_value *fields;

	node_nodekey_hex(key, hex);
	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "node-withdraw");
	catalog_map_text(&fields, "key", hex);
	return ask(announce, fields);
}

/* The URL that this node last put into the member's details; "" if there is none. */
static void read_announced(const char *path, char ret_url[CATALOG_DETAILS_URL_BYTES_MAX + 1])
{
	struct catalog_buffer bytes = {0};

	ret_url[0] = '\0';
	if (node_datadir_read(path, CATALOG_DETAILS_URL_BYTES_MAX, &bytes, NULL) == 0 &&
	    bytes.len > 0)
		(void)snprintf(ret_url, CATALOG_DETAILS_URL_BYTES_MAX + 1, "%.*s", (int)bytes.len,
			       (const char *)bytes.bytes); /* it fits */
	catalog_buffer_close(&bytes);
}

/* Keep a URL in the member's details equal to its setting, unless the operator has changed it. */
static int announce_url(struct node_announce *announce, const char *field, const char *url,
			const char *file)
{
	const struct node_announce_options *options = &announce->options;
	char current[CATALOG_DETAILS_URL_BYTES_MAX + 1], last[sizeof current];
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *details = NULL, *fields;
	struct catalog_txn *txn;
	int r = node_datadir_path(options->dir, file, path, &announce->error);

	if (r != 0)
		return r;
	read_announced(path, last);
	if (strcmp(last, url) == 0)
		return 0;
	r = catalog_store_begin(options->store, &txn);
	if (r == 0) {
		r = catalog_details_read(txn, options->log_index, &details);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(&announce->error, r, "%s", node_error_words(r));
	(void)snprintf(current, sizeof current, "%s",
		       catalog_value_get_text(details, field)); /* it fits */
	catalog_value_free(details);
	if (current[0] != '\0' && strcmp(current, last) != 0 && strcmp(current, url) != 0)
		return 0;
	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "member-set");
	catalog_map_text(&fields, field, url);
	r = ask(announce, fields);
	if (r != 0)
		return r == -EPERM ? 0 : r; /* a suspended member publishes nothing */
	return node_datadir_write(
		path, (struct catalog_span){(const uint8_t *)url, strlen(url)},
		0644, &announce->error);
}

/* Publish the second name from the member's application once, unless it already has one. */
static int announce_title(struct node_announce *announce)
{
	const struct node_announce_options *options = &announce->options;
	char path[NODE_DATADIR_PATH_BYTES], title[CATALOG_DETAILS_URL_BYTES_MAX + 1];
	struct catalog_value *details = NULL, *request;
	struct catalog_txn *txn;
	int r = node_datadir_path(options->dir, NODE_ANNOUNCE_TITLE_FILE, path, &announce->error);

	if (r != 0 || access(path, F_OK) != 0)
		return r;
	read_announced(path, title);
	r = catalog_store_begin(options->store, &txn);
	if (r == 0) {
		r = catalog_details_read(txn, options->log_index, &details);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(&announce->error, r, "%s", node_error_words(r));
	if (title[0] != '\0' && catalog_value_get(details, "other_title") == NULL) {
		request = catalog_map_of("op", catalog_value_new_string("member-set"));
		catalog_map_text(&request, "other_title", title);
		r = ask(announce, request);
	}
	catalog_value_free(details);
	if (r == 0 || r == -EINVAL)  /* an invalid name is reported once */
		(void)unlink(path); /* or the details already have the name next time */
	return r == -EPERM ? 0 : r; /* a suspended member publishes nothing */
}

/* A member with its own node attests daily, so its details name no host and no interval. */
static int end_hosting(struct node_announce *announce)
{
	const struct node_announce_options *options = &announce->options;
	struct catalog_value *fields, *details = NULL;
	struct catalog_txn *txn;
	bool is_hosted;
	int r = catalog_store_begin(options->store, &txn);

	if (r == 0) {
		r = catalog_details_read(txn, options->log_index, &details);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(&announce->error, r, "%s", node_error_words(r));
	is_hosted = catalog_value_get(details, "host") != NULL ||
		    catalog_value_get(details, "interval") != NULL ||
		    catalog_value_get(details, "custody") != NULL; /* member-set removes it */
	catalog_value_free(details);
	if (!is_hosted)
		return 0;
	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "member-set");
	catalog_map_text(&fields, "host", "");
	catalog_map_count(&fields, "interval", 0);
	r = ask(announce, fields);
	return r == -EPERM ? 0 : r; /* a suspended member publishes nothing */
}

static int read_key(const char *path, struct catalog_node_key *ret_key, struct node_error *error)
{
	struct gossip_noise_secret *secret;
	int r = node_nodekey_read(path, &secret, error);

	if (r != 0)
		return r;
	gossip_noise_public(secret, ret_key);
	node_nodekey_free(secret);
	return 0;
}

/* Whether all other members are hosted, so that no node has to learn of a new key. */
static bool is_alone(const struct node_announce_options *options,
		     const struct gossip_roster *roster)
{
	size_t count = 0;

	for (size_t i = 0; i < catalog_charter_member_count(options->charter); i++) {
		uint32_t member = catalog_charter_member_at(options->charter, i)->index;

		count += (options->is_member && member == options->log_index) ||
			 !gossip_roster_is_hosted(roster, member);
	}
	return count < 2;
}

/* Whether a member names the key that waits, in what this node holds. */
static int is_named(struct node_announce *announce, bool *ret_is_named)
{
	const struct node_announce_options *options = &announce->options;
	struct gossip_roster *roster = NULL;
	enum catalog_node_state state;
	uint32_t member;
	struct catalog_txn *txn;
	int r = gossip_roster_open(options->store, options->charter, &roster);

	if (r == 0)
		r = catalog_store_begin(options->store, &txn);
	if (r == 0) {
		r = catalog_log_vector_hash(txn, &announce->vector);
		catalog_store_end(txn);
	}
	if (r == 0)
		*ret_is_named = gossip_roster_find(roster, &announce->next, (int64_t)time(NULL),
						   &member, &state) == 0;
	announce->is_alone = r == 0 && is_alone(options, roster);
	gossip_roster_free(roster);
	return r == 0 ? 0 : node_error_set(&announce->error, r, "%s", node_error_words(r));
}

static int look_at_next(struct node_announce *announce)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r;

	announce->has_next = !announce->options.keeps_key &&
			     node_rotation_is_on(announce->options.dir, NODE_DATADIR_NODE_KEY);
	if (!announce->has_next)
		return 0;
	r = node_rotation_next(announce->options.dir, NODE_DATADIR_NODE_KEY, path,
			       &announce->error);
	if (r == 0)
		r = read_key(path, &announce->next, &announce->error);
	if (r == 0 && announce->options.is_member)
		r = name(announce, &announce->next);
	return r == 0 ? is_named(announce, &announce->is_next_named) : r;
}

/* The key before this one is withdrawn, now that this one is in use. */
static int look_at_old(struct node_announce *announce)
{
	struct catalog_node_key key;
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_rotation_old(announce->options.dir, NODE_DATADIR_NODE_KEY, path,
				  &announce->error);

	if (r != 0 || access(path, F_OK) != 0)
		return r;
	r = read_key(path, &key, &announce->error);
	if (r == 0 && memcmp(&key, &announce->key, sizeof key) != 0)
		r = withdraw(announce, &key);
	if (r == 0 || r == -ENOENT) /* nobody names it */
		r = unlink(path) == 0 ? 0 : node_error_set(&announce->error, -errno, "%s", path);
	return r;
}

/* Until when others let a mirror in. */
static void look_at_end(struct node_announce *announce)
{
	const struct node_announce_options *options = &announce->options;
	struct gossip_roster *roster = NULL;
	enum catalog_node_state state;
	uint32_t member;

	announce->until_s = INT64_MAX;
	if (gossip_roster_open(options->store, options->charter, &roster) != 0)
		return; /* it is looked at again */
	if (gossip_roster_find(roster, &announce->key, (int64_t)time(NULL), &member, &state) == 0)
		(void)gossip_roster_judge(roster, member, &announce->key, (int64_t)time(NULL),
					  &announce->until_s); /* it is good */
	gossip_roster_free(roster);
}

static void run(void *arg)
{
	struct node_announce *announce = arg;
	int r = 0;

	announce->has_next = announce->is_next_named = announce->has_appended = false;
	announce->until_s = INT64_MAX;
	if (!announce->options.is_member)
		look_at_end(announce);

	if (announce->options.is_member)
		r = ask(announce, catalog_map_of("op", catalog_value_new_string("rotation-finish")));
	if (r == 0 && announce->options.is_member)
		r = name(announce, &announce->key);
	if (r == 0 || r == -EKEYREJECTED) /* withdrawn: another takes its place */
		announce->outcome = look_at_next(announce);
	if (r == 0)
		r = announce->outcome;
	if (r == 0 && announce->options.is_member)
		r = look_at_old(announce);
	if (r == 0 && announce->options.is_member)
		r = announce_url(announce, "url", announce->options.url, NODE_ANNOUNCE_URL_FILE);
	if (r == 0 && announce->options.is_member)
		r = end_hosting(announce); /* this removes the inbox at the host */
	if (r == 0 && announce->options.is_member)
		r = announce_url(announce, "inbox", announce->options.inbox,
				 NODE_ANNOUNCE_INBOX_FILE);
	if (r == 0 && announce->options.is_member)
		r = announce_title(announce);
	announce->outcome = r;
}

/* --- on the loop ------------------------------------------------------------------------------ */

/* Say once why it is not done yet. */
static void tell(struct node_announce *announce)
{
	bool is_soon = announce->outcome == -EINPROGRESS || announce->outcome == -EBUSY ||
		       announce->outcome == -EAGAIN;

	if (announce->outcome == announce->told)
		return;
	announce->told = announce->outcome;
	if (announce->outcome != 0)
		node_log_line(announce->options.log, is_soon ? NODE_LOG_DEBUG : NODE_LOG_WARNING,
			      "cannot announce this node: %s", announce->error.text);
}

/* A mirror cannot renew what its member says of it. */
static void tell_end(struct node_announce *announce)
{
	int64_t left_s = announce->until_s - (int64_t)time(NULL);
	char hex[NODE_NODEKEY_HEX_BYTES];
	bool is_near = left_s < (int64_t)NODE_ANNOUNCE_WARN_DAYS * 24 * 60 * 60;

	if (is_near && !announce->is_end_told) {
		node_nodekey_hex(&announce->key, hex);
		node_log_line(
			announce->options.log, NODE_LOG_WARNING,
			"this node's authorisation expires in %lld day%s; to renew it for a year, "
			"run 'fedcat key delegate %s' on the node that has the member key",
			(long long)(left_s / (24 * 60 * 60)),
			(long long)(left_s / (24 * 60 * 60)) == 1 ? "" : "s", hex);
	}
	announce->is_end_told = is_near;
}

/* Whether those who must know the new key do.  Those who do not would refuse us. */
static bool is_spread(struct node_announce *announce)
{
	int64_t now_s = (int64_t)time(NULL);
	size_t linked = 0, equal = 0;

	if (announce->named_s == 0 || announce->named_s > now_s)
		announce->named_s = now_s;
	if (announce->is_alone)
		return true;
	announce->options.spread(announce->options.arg, &announce->vector, &linked, &equal);
	return equal > 0 &&
	       (equal == linked || now_s - announce->named_s >= NODE_ANNOUNCE_PATIENT_S);
}

/* Prepare node.key.next if peers refuse the current key and will accept an introduction.  Only a
 * restored node creates the key itself: any other may be a retired server, which must not become a
 * second signer.  It does so once, until node.key.old is withdrawn, because a peer can lie. */
static bool must_replace_key(struct node_announce *announce)
{
	const struct node_announce_options *options = &announce->options;
	char path[NODE_DATADIR_PATH_BYTES], mark[sizeof path], next[sizeof path];
	struct gossip_noise_secret *secret = NULL;
	struct node_error error = {.text = "out of memory"};
	bool is_encrypted;
	int r = 0;

	if (!options->is_member || options->keeps_key ||
	    !node_links_is_key_withdrawn(options->links) ||
	    catalog_charter_member(options->charter, options->log_index)->standing != CATALOG_STANDING_MEMBER ||
	    node_rotation_next(options->dir, NODE_DATADIR_NODE_KEY, next, NULL) != 0)
		return false;
	if (access(next, F_OK) != 0) {
		if (node_datadir_path(options->dir, NODE_DATADIR_RECOVERING, mark, NULL) != 0 ||
		    access(mark, F_OK) != 0 ||
		    node_rotation_old(options->dir, NODE_DATADIR_NODE_KEY, path, NULL) != 0 ||
		    access(path, F_OK) == 0 ||
		    node_datadir_path(options->dir, NODE_DATADIR_NODE_KEY, path, NULL) != 0 ||
		    node_nodekey_look(path, &is_encrypted, &announce->next, &error) != 0 || is_encrypted)
			return false;
		r = node_nodekey_generate(&secret);
		if (r == 0)
			r = node_nodekey_write(next, secret, &error);
		node_nodekey_free(secret);
	}
	if (r == 0)
		r = read_key(next, &announce->next, &error);
	if (r == 0) /* the withdrawal may be in a part of our log that this store lacks */
		r = node_recovery_begin(options->dir, &error);
	node_log_line(options->log, NODE_LOG_WARNING, "peers report that this node's key is withdrawn; %s",
		      r == 0 ? "replacing it; withdraw any lost key that 'fedcat nodes' still lists" : error.text);
	return r == 0;
}

static void use_next(struct node_announce *announce)
{
	struct node_error error;
	char print[NODE_NODEKEY_FINGERPRINT_BYTES];

	if (node_rotation_switch(announce->options.dir, NODE_DATADIR_NODE_KEY, &error) != 0) {
		node_log_line(announce->options.log, NODE_LOG_WARNING,
			      "cannot use the new node key: %s", error.text);
		return;
	}
	node_nodekey_fingerprint(&announce->next, print);
	node_log_line(
		announce->options.log, NODE_LOG_INFO,
		"restarting with the new node key %s",
		print);
	announce->options.renewed(announce->options.arg);
}

static void done(void *arg)
{
	struct node_announce *announce = arg;
	bool waits;

	if (announce->periodic.is_stopping)
		return;
	tell(announce);
	tell_end(announce);
	if (announce->has_appended) {
		node_log_line(
			announce->options.log, NODE_LOG_INFO,
			"appended a node announcement or a checkpoint to this member's log");
		announce->options.published(announce->options.arg);
	}
	if ((announce->has_next && announce->is_next_named && is_spread(announce)) ||
	    must_replace_key(announce)) {
		use_next(announce); /* has us stop */
		return;
	}
	if (announce->is_asked_again) {
		announce->is_asked_again = false;
		node_periodic_run(&announce->periodic);
		return;
	}
	waits = announce->has_next || announce->outcome == -EINPROGRESS ||
		announce->outcome == -EBUSY || announce->outcome == -EAGAIN ||
		announce->outcome == -ESTALE;
	node_periodic_schedule(&announce->periodic,
			       waits ? announce->pause_ms : NODE_ANNOUNCE_PERIOD_MS, 0);
	if (!waits)
		announce->pause_ms = NODE_ANNOUNCE_RETRY_MS;
	else if (!announce->is_next_named && announce->pause_ms < NODE_ANNOUNCE_PERIOD_MS / 2)
		announce->pause_ms *= 2;
}

int node_announce_new(const struct node_announce_options *options,
		      struct node_announce **ret_announce)
{
	static const struct node_periodic_calls calls = {.run = run, .done = done};
	struct node_announce *announce = calloc(1, sizeof *announce);

	if (announce == NULL)
		return -ENOMEM;
	assert(options->address_count <= CATALOG_NODE_ADDRESSES_MAX);
	announce->options = *options;
	announce->options.key = NULL;
	announce->key = *options->key;
	announce->pause_ms = NODE_ANNOUNCE_RETRY_MS;
	announce->since_ns = uv_hrtime();
	for (size_t i = 0; i < options->address_count; i++)
		(void)snprintf(announce->addresses[i], sizeof announce->addresses[i], "%s",
			       options->addresses[i]); /* it fits */
	node_periodic_init(&announce->periodic, options->loop, options->jobs, &calls, announce);
	node_periodic_schedule(&announce->periodic, 0, 0);
	*ret_announce = announce;
	return 0;
}

void node_announce_look(struct node_announce *announce)
{
	announce->pause_ms = NODE_ANNOUNCE_RETRY_MS;
	if (announce->periodic.is_busy)
		announce->is_asked_again = true;
	else
		node_periodic_schedule(&announce->periodic, 0, 0);
}

void node_announce_stop(struct node_announce *announce)
{
	if (announce != NULL)
		node_periodic_stop(&announce->periodic);
}
