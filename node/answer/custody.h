/* node/answer/custody.h - the requests for kept keys (node/answer/control.h has the notation).
 *
 * At each start, a fedcatd that offers custody or keeps a key writes a new token to
 * NODE_CUSTODY_TOKEN_FILE: 64 hexadecimal digits without a line break.  The editor reads it for
 * each connection, and sends it with act-as.  A wrong token is no error, but grants nothing.
 *
 * act-as {member, [token]} also answers, with or without the token:
 *   custody: {offered     new keys can be created: the setting, a member's node and edition 3
 *             kept        this node keeps the key that the charter names, and custody has not ended
 *             ended       it has that key, but the member has signed elsewhere without the field
 *             is_current  kept, and the member's details say so (false before the first batch)
 *             downloaded  of that key, in seconds since 1970; 0: never
 *             succeeded   the last succession in the details, likewise
 *             waiting: [key]  its kept keys that the charter has never named}
 * hosted has the same map for each member of which the node has a key.
 *
 * With the token, the connection may also send:
 *
 * custody-create {[title], [country], [sector]} -> {key, fingerprint, [request]}.  Before the
 *     admission, request is the join request in text form, and repeating this keeps the key.  For a
 *     member, each call creates another key for the council to adopt.  Refused with the kinds
 *     custody-off and too-many-keys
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
 * entries-lost (restore them or replace the key) or too-many-batches.
 */
#ifndef NODE_ANSWER_CUSTODY_H
#define NODE_ANSWER_CUSTODY_H

#define NODE_CUSTODY_TOKEN_FILE  "editor/custody-token" /* in the node directory */
#define NODE_CUSTODY_TOKEN_BYTES 65                     /* with a NUL */

/* Kinds of errors (node/error.h). */
#define NODE_CUSTODY_OFF                "custody-off"
#define NODE_CUSTODY_ENDED              "custody-ended"
#define NODE_CUSTODY_DOWNLOADED         "downloaded"
#define NODE_CUSTODY_ENTRIES_LOST       "entries-lost"
#define NODE_CUSTODY_TOO_MANY_BATCHES   "too-many-batches"
#define NODE_CUSTODY_TOO_MANY_DOWNLOADS "too-many-downloads"
#define NODE_CUSTODY_TOO_MANY_KEYS      "too-many-keys"

#endif
