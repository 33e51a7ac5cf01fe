/* node/answer/custody.h - the requests for kept keys (node/answer/control.h has the notation).
 *
 * At each start, a fedcatd that offers custody or keeps a key writes a new token to
 * NODE_CUSTODY_TOKEN_FILE: 64 hexadecimal digits without a line break.  The editor reads it for
 * each connection, and sends it with act-as.  A wrong token is no error, but grants nothing.
 *
 * act-as {member, [token]} also answers, with or without the token:
 *   custody: {offered     new keys can be created: the setting and a member's node
 *             kept        this node keeps the key that the charter names, and custody has not ended
 *             ended       it has that key, but the member has signed elsewhere without the field
 *             is_current  kept, and the member's details say so (false before the first batch)
 *             downloaded  of that key, in seconds since 1970; 0: never
 *             succeeded   the last succession in the details, likewise
 *             waiting: [key]  its kept keys that the charter has never named
 *             [unsaved]   off-site backups are on, and one of those keys has not been uploaded
 *             [restored]  a restore may have forgotten a download of the key
 *             [lost]      the node should keep the key, but cannot use it (node/hosting/lost.h)}
 * hosted has the same map for each member of which the node has or has lost a key.  Its own "lost"
 * also covers members that are not on the host list.
 *
 * With the token, the connection may also send:
 *
 * custody-create {[title, country, sector], [fresh]} -> {member, key, fingerprint, [request]}.
 *     Before the admission, request is the join request in text form, and repeating this keeps the
 *     key.  With fresh or for a member, each call creates another key for the council to adopt.
 *     Refused with the kinds custody-off and too-many-keys
 * custody-download {passphrase} -> {file: text, key, fingerprint}.  The recovery file of the key
 *     that the charter names, also during a suspension.  The passphrase has 8 to 1,024 bytes.
 *     Refused with the kinds custody-ended and too-many-downloads
 * custody-sign {[succeeded: seconds since 1970]} -> {checkpoint}.  Signs a batch even if nothing
 * has changed, which confirms that the listings are current.  succeeded goes into the details,
 *     unless they have a later time; it is refused with the kind downloaded if the key ever was
 * publish-begin and the steps of its run, withdraw, member-set (without url and host)
 *     are answered as on the member's own node.  The first batch sets the details host, interval
 *     and custody, but not inbox.  force_new_log is refused
 *
 * The custody-* requests also take [account] and [account_client] for the security log.  A request
 * that would sign fails with code no-key if no key is kept, with unconfirmed while the node waits
 * for peers, with busy during another run, and with refused and the kinds custody-ended,
 * entries-lost (restore them or replace the key), forked or too-many-batches.
 *
 * For the operator, and for fedcatd's timer:
 * custody-sweep {} -> {deleted}.  Deletes the keys that are no longer needed
 */
#ifndef NODE_ANSWER_CUSTODY_H
#define NODE_ANSWER_CUSTODY_H

#include "node/answer/control.h"
#include "node/hosting/custody.h"

#define NODE_CUSTODY_TOKEN_FILE  "editor/custody-token" /* in the node directory */
#define NODE_CUSTODY_TOKEN_BYTES 65                     /* with a NUL */
#define NODE_CUSTODY_SWEEP_MS    ((uint64_t)3600 * 1000)

/* Kinds of errors (node/error.h). */
#define NODE_CUSTODY_OFF                "custody-off"
#define NODE_CUSTODY_ENDED              "custody-ended"
#define NODE_CUSTODY_DOWNLOADED         "downloaded"
#define NODE_CUSTODY_ENTRIES_LOST       "entries-lost"
#define NODE_CUSTODY_TOO_MANY_BATCHES   "too-many-batches"
#define NODE_CUSTODY_TOO_MANY_DOWNLOADS "too-many-downloads"
#define NODE_CUSTODY_TOO_MANY_KEYS      "too-many-keys"

/* What a running fedcatd knows.  The caller sets the first three fields. */
struct node_config;
struct node_custody {
	const struct node_config *config;    /* for the paths of its keys; may be NULL */
	const struct catalog_secret *secret; /* of custody.key; NULL: it is not open */
	bool is_on;                          /* new keys are allowed */
	char token[NODE_CUSTODY_TOKEN_BYTES];
	uint64_t swept_ms; /* on the monotonic clock; the writer's */
};

/* Choose the token, and write its file if it is needed.  If that fails, the file's earlier token
 * stays valid.  Without one, returns as node_datadir_write(). */
int node_custody_init(struct node_custody *custody, const char *dir, struct node_error *ret_error);

/* custody may be NULL. */
bool node_custody_is_token(const struct node_custody *custody, const char *token);

/* Create a map from members' names to their "custody": of one member, or if it is NULL, of all that
 * have a kept key.  The caller owns it.  Returns 0, -ENOMEM, -EIO. */
int node_custody_describe(const struct node_control_options *options, struct catalog_txn *txn,
			  const char *member, struct catalog_value **ret_all);

/* node_hosting_lost_find() for this node. */
struct catalog_value *node_custody_find_lost(const struct node_control_options *options,
					     struct catalog_txn *txn, const char *member);

/* What a member's log says about its kept key. */
struct node_custody_state {
	uint64_t size,
		needed_size; /* of the log here, and the largest that it is known to have had */
	uint64_t succeeded_s;
	bool is_frozen;   /* the log is forked or broken */
	bool is_current;  /* the details name this host and key */
	bool has_ended;   /* they do not, although the key has signed and the log is complete */
	bool is_released; /* also, the key was downloaded and the details lack the field */
};

/* The next three take the options of a session that acts as a member, with the node directory.
 *
 * Decrypt the member's current key, which the caller wipes.  Returns 0, -ENOKEY, -EKEYREJECTED,
 * -EPERM if the member was removed or expelled or has ended custody, -EBADMSG, -ENOMEM, -EIO. */
int node_custody_open(const struct node_control_options *options,
		      struct node_hosting_custody_key *ret_kept,
		      struct node_custody_state *ret_state, struct catalog_secret *ret_secret,
		      struct node_error *ret_error);

/* Answer custody-create and custody-download.  Both can also return -EINVAL and -ENOSPC. */
int node_custody_create(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);
int node_custody_download(const struct node_control_options *options,
			  const struct catalog_value *request, bool is_limited,
			  struct catalog_value **ret_answer, struct node_error *ret_error);

/* Before a member leaves the host list: start the delay after which its keys are deleted.  Returns
 * 0, -EPERM without yes if this node has the only copy, or an error of the file system. */
int node_custody_remove(const struct node_control_options *options, const char *member, bool yes,
			struct node_error *ret_error);

/* Answer custody-sweep.  Returns 0, -ENOENT without fedcatd, -ENOMEM, -EIO. */
int node_custody_sweep(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

#endif
