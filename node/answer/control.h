/* node/answer/control.h - what the command asks of a node: the protocol, and the one who answers.
 *
 * The socket is <dir>/control.sock (Unix, 0600).  A frame is its length (u32 big-endian) and so
 * many bytes: one msgpack map.  Requests carry at most NODE_CONTROL_REQUEST_MAX bytes, replies
 * NODE_CONTROL_REPLY_MAX.  Each request gets one reply, in order; a client may send
 * NODE_CONTROL_WINDOW requests ahead of their replies.  A frame that breaks these rules ends the
 * connection.  <dir>/publish/sock accepts a subset of the requests (node/ask/restricted.h).
 *
 *   request   {"op": name, ...}
 *   reply     {"ok": {...}}  or  {"error": {"code": word, "text": sentence for people,
 *             ["kind", "subject", "problem_len": as in node/error.h]}}
 *   codes     bad-request, not-found, busy, refused, no-key, key-rejected, partial, stale,
 *             unconfirmed, lost, too-big, disk-full, timeout, failed, stopping, conflict, hidden
 *
 * Unknown keys and ops are refused.  [x] is optional, x|null may be null.  Times are text,
 * "2026-11-24T09:12:00Z"; hashes and keys are 64 hexadecimal digits.
 *
 * status   {} -> {version, build (the commit it was built of)|null, federation: {name, id,
 * amendment, conflicts: [number], profile: {licences: [text], vocabularies: [text],
 * listing_bytes|null, listings|null, retention_days|null, checkpoint_seconds|null}}, member:
 * name|null, standing: "member"|"suspended"|"expelled"|null (of that member), vector, listings,
 *          withdrawn, entries, disk_free_bytes, store_bytes, index_bytes, index_missing (entries
 * that are not in the search index yet), trouble (why nothing can be stored, a sentence)|null,
 *          motions (node/motion/agenda.h), dates_reset: time|null (catalog/ledger/log/arrival.h),
 *          uptime_s|null (null: fedcatd is not running), members: [{index, name,
 *          title, country, sector, entries, stored, growing (catalog_log_growth_is_fast()),
 *          target, live, over, withdrawn, state, standing:
 *          "member"|"suspended"|"expelled", newest: time|null, current: time|null, old, fork:
 *          {checkpoints: [{size, root}, {size, root}], first|null, entries|null}|null}],
 *          peers: [{member: name|null, address|null, direction: "in"|"out", greeted, equal,
 *          bytes_in, bytes_out, entries_in, entries_out, seconds, bytes_s (at which it answers; 0:
 *          not known), memory (that it makes us use), stalls (how often it left us waiting in vain
 *          since it answered last)}],
 *          work: {links_in, links_out, bytes_in, bytes_out, entries_in, entries_out,
 *          links_refused, links_rotated, slots, members_waiting, longest_wait_s, full, turned_away,
 *          key_withdrawn, decisions_unsaved
 *          (see struct gossip_totals),
 *          reads_waiting, reads_running, writes_waiting, writes_running}|null (null: no fedcatd),
 *          http: {connections, connections_max, slow (disconnected when all were taken), refused
 *          (requests, likewise), full (whether all were taken in the last 10 minutes)}|null
 *          (null: there is none),
 *          kept_out: [{member|null, offences, seconds, reason}], nodes that misbehaved, at most 16,
 *          and for how long they are not let in,
 *          fetching: {entries, bytes, bytes_s|null, seconds|null, waiting}|null (likewise), which
 *          are known of and lacking, what they will take on their way and how long, about, and
 *          whether they wait for pull,
 *          signing: {confirmed, answered, needed, lost (entries that our log has had, and are not
 *          here), recovering, key_replaced (the charter names another key), unanswered (how many
 *          members could still answer while answers are missing), waiting_for: [{member,
 *          address|null}] (the first 8 of them)}|null (null: no key)}.
 *          state is "empty", "complete", "partial", "broken" or "forked".  current is when the
 *          member last said that the newest checkpoint known here is its newest, and old that this
 *          is more than two days ago, or ahead of this node's clock.  fork: the checkpoints that no
 *          one log can have, and, when their sizes differ, the entries that are others under each
 * members  {} -> {members: [as in status, with key, fingerprint, council (whether it is
 *          on it), addresses]}
 * member   {[member]} -> {name, title, country, sector, details: {contact|null, homepage|null,
 *          url|null, description: {language: text}}|null}.  details, which `members` also has, is
 *          null if the member is hidden.  Without member: this node's own, even if it is hidden
 * member-set  {[contact], [homepage], [url], [description], [force_new_log]} -> likewise, with
 *          changed.  The fields are those of catalog_details_update(), and logo
 * member-logo  {} -> {[logo]}, of this node's own member.  A logo is a PNG image in base64
 * show     {member, id, [lang]} -> {member: {name, title, country, sector, key, fingerprint, state,
 *          current: time|null, old (all three as in status)}, id, state: "current"|"withdrawn",
 *          use|null (as in search), terms|null (catalog/vocabulary/terms.h),
 *          listing|null, reason|null, entry: {index, time, prev|null}, checkpoint: {size, root,
 *          note}|null, verified, verification, [receipt], [log]}.
 *          receipt and log are URLs of the proof (node/evidence.h), in hits and items, too: not
 *          there when the node's public-url is not set, but over HTTP always.  verified is the
 *          outcome of checking, on this request, the entry's inclusion proof and the member's
 *          signature; verification says it in a sentence, which numbers entries from 1 (index is
 *          from 0).  reason is why it was withdrawn
 * history  {member, id, [lang]} -> {member, id, versions: [{entry: index, time, state: "listed"|
 *          "withdrawn", reason|null, title|null, [changes: [{field, [from: text|null, to:
 * text|null], [added, removed]}]]}], older}.  The versions of a listing that are held, the newest
 * first, at most 20; changes are to the one before, with values where both are texts, and counts
 *          where both are lists.  older: there were more
 * coverage {[by: "place"]} -> {countries: [{country, least_developed, datasets, industries: {name:
 *          count}}], partial, [unplaced]}.  With by, the facets place and industry are counted. How
 * many listings are about each country there is, by the industries of docs/reference/search.md
 * hidden-counts {} -> {listings, reasons: [{reason, by: "operator"|"council", listings}]}.  The
 *          current listings that this node hides.  show, history and prove refuse them with code
 *          hidden and export omits them, unless the request has [own] and names this node's member.
 *          status has hiding (whether any rule applies) and
 *          hidden (how many of listings), and of each member hidden and, if all of it is hidden,
 *          hidden_reason|null and hidden_by|null
 * growth   {} -> {points: [{time, listings}]}.  How many listings there were, at most 200 points,
 * the last as of now harvests {} -> {harvests: [{name, began: time|null (it has not run), late (it
 * should have run again long ago), new, changed, withdrawn, trouble: text|null, failed, waits,
 * began_s, succeeded_s (seconds since 1970; 0: never)}]}.  What `fedcat harvest` publishes by
 * itself, and how the last run of each went prove    {member, id, [absent], [entry: index]} ->
 * {member, id, claim: "current"|"withdrawn"| "superseded"|"absent", entry: {index, time, newest:
 * index}|null, size, receipt: text}. The receipt (catalog/ledger/publish/receipt.h) of the
 * listing's newest entry, or of entry; with absent, of there being none or of its withdrawal, and
 * code refused when it is listed. size is the checkpoint's fork     {member} -> {member, fork: as
 * in status, proof: base64 of the proof (catalog/ledger/log/fork.h)} charter-line    {member,
 * [after: entries]} -> {size, root, note, forked}.  The newest checkpoint of the member's log of
 * which all is here, and of no more entries than that, for an amendment that draws a line; size 0
 * and no note: none charter-submit  {amendment: base64, [force], [replace: the node's newest hash]}
 * -> {number, taken}. Adopts and announces fully signed amendments; number is then the node's
 * newest.  code key-rejected or refused with the reason otherwise charter-conflict {number} ->
 * {number, hashes: [hash, hash], proof: base64 of the proof that the council signed two amendments
 * of that number (catalog/ledger/charter/conflict.h)}.  The first hash is the smaller; the numbers
 * are in the status charter-motions {} -> {motions: [{id, number, state:
 * "open"|"early"|"expired"|"adopted"| "overtaken", member, time, expires, [voters: [name or
 * fingerprint], signed, needed, council_changes, new_signed, new_needed, approved, waiting_for:
 * [name]], [amendment: base64 of its body]}]}.  The council's, by member, and others' for another
 * key; id is the amendment's hash as it was proposed, number the one that it has now.  What is in
 * brackets is there of those that are open; the body as long as all of them are at most 2 MiB
 * charter-propose {amendment: base64 of a body, [note], [days 1..365, default 14], [new_vote:
 * base64 of a vote's body, by the key that the amendment gives us], [force_new_log]} -> as one that
 * is open, and taken: whether the motion is adopted now.  Puts a motion and our vote into our log
 * charter-vote    {id: at least 8 of its digits, [force_new_log]} -> likewise.  Puts our vote into
 *          our log
 * charter-carry   {} -> {votes, changed, wait_ms}.  Adopts decided amendments, repeats our votes
 *          for renumbered motions and writes our ballot.  votes counts the repeated votes.  Unless
 *          wait_ms is 0, the request must be sent again after that time
 * nodes    {[member]} -> {nodes: [{member, key, fingerprint, charter, state: "good"|"expired"|
 *          "withdrawn"|"suspended"|"expelled", role|null, expires: time|null, addresses: [text]}]}.
 *          The nodes that members name (catalog/ledger/log/node.h); charter: their charter does,
 * too. role, expires and addresses are what the log says node-name       {key, [role:
 * "publisher"|"mirror"|"leaf"], [days 1..3650, default 365], [addresses: [text]], [renew], [tell],
 * [force_new_log]} -> as one of nodes, and changed. Names a node in our member's log; what is not
 * given stays as it was (a new one is a mirror without an address).  With renew nothing is written
 * that is known already, for at least half of that time, unless the log tells of another fedcat
 * than this or, with tell, of none; code key-rejected if the key was withdrawn node-withdraw   {key
 * or its fingerprint, [force_new_log]} -> likewise search   {[text], [member], [country], [theme],
 * [sector], [licence], [format], [access], [language], [keyword], [year], [doi], [usage: "research
 * in KE", or with "no:" or "unknown:" before it], [since: date], [time: "1990..2000"], [bbox:
 * "west,south,east,north"], [box: "meets"|"within"], [sort: "relevance"|"modified"|"entry"],
 * [facets: "theme,year"|"all"], [values: of each facet, 1..1000, default 50], [cursor], [explain:
 * "1"], [like: "all"|the key of a hit's], [offset], [limit 1..100, default 20], [lang], [translate:
 * "no"|"only"], [others 0..100, default 5], [literal: "yes"], [copies: "yes"], [semantic: "yes";
 * adds semantic: {used, pending}, and semantic: true to similar hits], [skip_tail, and with it
 * partial: "no" for full matches only], [skip_labels], [skip_details: no snippet or countries;
 * publisher as for_page], [for_page: fields of node_brief_add_row(), _match()]} -> {total, [more:
 * those with some of the words, which follow], offset, hits: [{member, member_title, id, title,
 * title_lang, snippet|null, snippet_lang|null, entry, score, modified|null, publisher|null,
 * licence|null (names), use: {value:
 *          "free"|"source"|"alike"|"unchanged"|"noncommercial"|"no"|"ask"|"unsaid", availability:
 *          "open"|"request"|"none"|"unspecified", answer, reason
 *          (for people), url|null (of the licence or policy that decides), because: {why: a word,
 *          by: the licences, own terms or rule|null, terms: [word]}}, formats: [text], issued|null,
 *          temporal|null (such as "1990..2000", if it is one period), countries: [code], [usage:
 *          "yes"|"no"|"unknown", usage_reason, usage_because: as because], [like: {count, key}],
 *          translated, [copies], [explanation], [receipt], [log]}], understood, [left_out],
 *          [cursor], [did_you_mean], [partial: true],
 *          [index_missing], [facets: {theme: [{value, count, [label: of a publisher or licence, as
 *          people write it]}], ..., [usage: {yes, no, unknown}]},
 *          facet_totals: {theme: how many values there are, ...}], [searched], [others: {total,
 *          hits, searched: [{word, language, translations: [text]}], [left_out: a sentence]}]}.
 *          others is what translations find, on the first page (node/answer/translations.h);
 * searched, where that is the answer itself: with a filter by language, and with translate "only".
 *          docs/reference/search.md says what they mean.  All but offset, limit, values and others
 * are text; what can be counted by may be a list of texts, of which a listing has any changes  {as
 * search, but facets, values, sort, offset, explain, like, others and translate "only"; [since:
 * date or time], [partial: "yes"]} -> {updated: time|null, items: [{member, id, title, title_lang,
 * summary|null, summary_lang|null, publisher|null, keywords: [...], entry, updated: time,
 * [receipt], [log]}], withdrawn:
 *          [{member, id, time, reason|null, entry}], [index_missing], [cursor]}.  What a search
 *          finds, as it came to this node, the newest first, and what was withdrawn
 *          (node/answer/changes.h); of what was signed since, if that is given, else of all, and
 *          all withdrawals of the last 30 days.  A page may hold fewer than limit, or none;
 *          go on while there is a cursor
 * reindex  {[begin: true]} -> {done, more}.  Makes a part of the search index anew, from the start
 *          with begin; ask again while there is more.  Searches find everything meanwhile.  fedcatd
 *          does as much by itself; where it took the last step, done is 0
 * suggest  {text} -> {words: [{word, count}]}.  Words of titles that begin as the last one does
 * export   {[member], [after], [limit 1..1000]} -> {items: [{member, id, listing, entry, time,
 *          [receipt], [log]}], after: text|null}.  time is when it was signed.  Current listings,
 * member by member, in the order in which they were published; ask again with after until it is
 * null (a page may hold fewer than limit, or none).  A listing that changes meanwhile may come
 * twice, the newer one later. What a member signed although it is no valid listing is left out wait
 * {[vector], [equal: peers], timeout_ms} -> {vector, waited_ms}.  Answers when this node's vector
 * hash is vector and at least so many peers say that theirs is the same; code timeout otherwise.
 * Only fedcatd waits witness  {count, timeout_ms} -> {wanted, found}.  Asks so many other members'
 * nodes to cosign our newest checkpoint; answers when they have, or when the time is over with how
 * many have. code busy when another asks already.  Only fedcatd can ask reader   {} -> {state:
 * "confined"|"unconfined"|"failed", problem}, of a fedcat-reader that it starts keys     {} -> {}.
 * There are new keys in the directory: fedcatd uses them when they count (node/home/rotation.h)
 * pull     {} -> {}.  What is known of and lacking is fetched now, although the setting pull says
 *          that it waits; status tells how much.  Only fedcatd does
 * confirm  {member, size} -> {}.  See gossip_confirm_report().  Needs fedcatd
 * follow   {[after], [limit]} -> {items: [{uri, member, id, version, signed: time, listing or
 * withdrawn: true, [hidden]}], after, level: whether there is nothing more now}.  What has changed
 * since a place (node/answer/follow.h); stale: the place is of another store hide, unhide and
 * hidden are described in node/answer/hide.h, the requests of a host in hosting.h config   {} ->
 * {settings: [{name, value, source: "default"|"file"|"environment"|"flag"}]}.  What is in force;
 * without fedcatd nobody answers stop     {} -> {}.  fedcatd finishes what it is writing and exits
 * bundle-take  {items: [{log: index, head: base64 of a note} | {chunk: base64}, ...], [replace:
 *          [index, ...]]} -> {results: [{result, member|null, from, to, held}, ...]}.  At most 64
 *          items, which are taken as those of a peer are, the heads first (node/answer/bundle.h).
 *          The chunks of the logs in `replace` go to their spools
 *          (catalog/ledger/chunk/spool.h).  from and to are the entries of a chunk, held how many
 *          are held of its log now.  result is "taken", "held" (already), "gap" (what comes before
 *          from is not held), "spanned" (the copy must be replaced), "no-checkpoint" (its head is
 *          not known), "no-member", "marked" (the log is forked or broken), "unproven",
 *          "contradiction" (the log is marked now), "withheld" (what was pruned hid something
 *          current), "damaged"
 *
 * Publishing, for a node with its member's key.  One run at a time; a run ends with its connection
 * or with an error (what was not acknowledged as kept may or may not be there: publish again).
 * publish-begin   {[withdraw_missing], [withdraw_percent], [dry], [prefix], [force_new_log], the
 *                 options of node/item/policy.h} -> {member, live}.  prefix is what the ids of this
 *                 source begin with (the requests give them with it): only such can be missing
 *                 (catalog/ledger/publish/prefix.h).  dry counts and changes nothing; all else is
 *                 refused with unconfirmed until enough members have told, since the start, where
 *                 our own log stands, and all of it is here (gossip/confirm.h).  force_new_log signs
 *                 without that: it forks the log if another node holds more of it
 * publish-put     {items: node/item/item.h} -> {new, changed, unchanged, [erased_older], kept,
 *                 rejected: [{id, path, found, expected}], [known_as: [{id, as}]],
 *                 [unpublished: [{id, held, files}]]}.  A listing that is not valid is counted as
 *                 seen; one whose dataset is listed under another of its identifiers stays there, as
 *                 known_as tells (node/publish/alias.h).  kept is how many of the whole run are on
 *                 disk and signed, or were before.  code conflict, and no item is put, if an id is
 *                 not as its item expects
 * publish-reject  {ids: [...]} -> {kept}.  Records that could be named but not shown: they are at
 *                 the source still, so that withdraw_missing leaves them alone
 * publish-hide    {ids: [...], reason: "private"|"draft"|"deleted", [keep]} -> {kept, listed: [id]}.
 *                 Records that the source has and does not show to the public: those that are listed
 *                 are withdrawn at the end, or with keep only told
 * publish-end     {[keep_missing]} -> {new, changed, unchanged, rejected, withdrawn, withdrawn_as:
 *                 {missing, private, draft, deleted}, missing, missing_ids: [the first 1000 that
 *                 were withdrawn, or are missing], live, checkpoint: {size, root}|null, wait_s}.
 *                 All is on disk and signed; other nodes are told of it in wait_s seconds
 *                 (gossip/pace.h).  With withdraw_missing, listings that the run did not name are
 *                 withdrawn, or with keep_missing only counted, as missing.  code refused, the puts
 *                 kept, when more than withdraw_percent of the listings before it would go
 *                 (NODE_CONTROL_MISSING_PERCENT if that is not said), unless yes.  The request may
 *                 have missing: "ask", and such a run then answers with {refusal: text, purpose,
 *                 refused: count} instead of failing; purpose is the subject of
 *                 NODE_ERROR_NEEDS_YES.  With "refuse", the missing listings of a named source also
 *                 stay in later runs
 * publish-abort   {} -> {}
 * publish-begin and member-set also take [account] and [account_client]: the editor's user and that
 * user's address, for the security log
 * publish-withdraw is described in node/answer/withdrawing.h, compare and version in compare.h
 * withdraw        {id, [reason], [erase], [expected_entry], [force_new_log]} -> {checkpoint: {size,
 *                 root}, wait_s}.  Likewise.  With erase the bodies of all its versions go from
 * every node that this reaches; one that is withdrawn already can be erased, too
 *
 * Threads  node_control_handle() runs requests of kind READ on any thread, several at once, those
 * of kind WRITE one at a time; node_control_kind() tells which is which.
 */
#ifndef NODE_ANSWER_CONTROL_H
#define NODE_ANSWER_CONTROL_H

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/proof/checkpoint.h"
#include "catalog/store/store.h"
#include "catalog/base/value.h"
#include "node/error.h"
#include "node/slots.h"

#define NODE_CONTROL_REQUEST_MAX     (1024u * 1024)
#define NODE_CONTROL_REPLY_MAX       (4u * 1024 * 1024)
#define NODE_CONTROL_WINDOW          4
#define NODE_CONTROL_MISSING_PERCENT 20
#define NODE_CONTROL_HIDDEN_FEW      10 /* so many may go whatever part of the listings they are */
#define NODE_CONTROL_HEADER_BYTES    4

struct node_log;
struct node_peers;
struct node_control;
struct node_seen;
struct node_embedder;
struct node_cache;
struct node_custody;
struct node_kept;
struct catalog_words_shared_table;
struct node_session; /* what one client has under way: its publishing run */

enum node_control_kind {
	NODE_CONTROL_READ,  /* a snapshot of the store: any thread */
	NODE_CONTROL_WRITE, /* may change the store: the writer */
	NODE_CONTROL_LOOP,  /* wait, stop: fedcatd's loop answers these itself */
	NODE_CONTROL_BAD,   /* no such request; node_control_handle() says why */
};

/* What requests are answered from.  All borrowed for the life of the control. */
struct node_display_case;

struct node_control_options {
	struct catalog_store *store;
	struct catalog_charter *charter;     /* amended as amendments come */
	const struct catalog_member *member; /* whose node this is; NULL: of none */
	const struct catalog_secret *secret; /* NULL: cannot publish */
	struct node_peers *peers;            /* NULL: no fedcatd */
	struct node_log *log;                /* NULL: no fedcatd */
	const struct node_slots *places;     /* of HTTP; NULL: no fedcatd */
	struct catalog_seat_timer *ballot_timer; /* the writer's; NULL: no fedcatd */
	struct node_embedder *embedder; /* NULL: no semantic search */
	struct node_cache *vectors;     /* likewise */
	const char *public_url; /* of our HTTP, for others (node/evidence.h); NULL: none */
	struct node_seen *seen; /* knows how long our log was; NULL: nobody does */
	size_t others; /* without fedcatd: how many members must be asked before anything is signed
			*/
	unsigned retention_days; /* the setting */
	bool is_leaf;       /* the setting leaf */
	bool is_tenant;     /* member is a hosted one (node/answer/acting.h) */
	bool is_recovering; /* without fedcatd: as node_recovery_is_needed() */
	const struct node_via *via; /* without fedcatd (node/answer/via.h); otherwise NULL */
	struct node_custody *custody; /* node/answer/custody.h; NULL: no fedcatd */
	const struct node_kept *kept; /* while a kept key signs (node/answer/kept.h); else NULL */
	const char *words;  /* path of the table of translations (catalog/search/translate/table);
			       NULL: none */
	const char *scope;  /* the only member whose listings searches find; NULL: all */
	const char *dir;    /* of the node, for what is told of it; NULL: not known */
	struct catalog_words_shared_table
		*shared_table;                  /* of that table, which node_control_new() makes */
	struct node_display_case *display_case; /* which it makes, too */
};

/* The caller owns *ret_control.  Returns 0, -ENOMEM. */
int node_control_new(const struct node_control_options *options, struct node_control **ret_control);
void node_control_free(struct node_control *control); /* after its sessions */

/* How listings write the values of facets; borrowed. */
struct node_display_case *node_control_display_case(const struct node_control *control);

/* Returns 0, -ENOMEM.  Ending a session ends its publishing run: on the writer. */
int node_control_session_new(struct node_control *control, struct node_session **ret_session);
void node_control_session_free(struct node_session *session);

/* Limit the searches of a session, which acts as no member, to the listings of one. */
void node_control_session_set_scope(struct node_session *session,
				    const struct catalog_member *member);

/* Say who makes the session's requests, for the security log (node/answer/trail.h). */
struct node_trail_origin;
void node_control_session_set_origin(struct node_session *session,
				     const struct node_trail_origin *origin);

/* Whether the session acts as a hosted member (node/answer/acting.h). */
bool node_control_session_is_acting(const struct node_session *session);

/* Whether the node has semantic search. */
bool node_control_has_embedder(const struct node_session *session);
/* Whether queries go to a service for that, instead of the built-in model. */
bool node_control_has_embedding_service(const struct node_session *session);

/* A number that changes when the dictionaries do, by which a session's searches are translated. */
uint64_t node_control_words_stamp(const struct node_session *session);

/* A number that changes when the vectors of the listings do. */
uint64_t node_control_vectors_stamp(const struct node_session *session, struct catalog_txn *txn);

const struct node_control_options *node_control_options(const struct node_session *session);

/* The node's directory; NULL if it is not known. */
const char *node_control_session_dir(const struct node_session *session);

enum node_control_kind node_control_kind(const struct catalog_value *request);

/* Carry out a request.  The answer is the inside of "ok"; the caller owns it.
 * Returns 0, or a negative errno with a sentence. */
int node_control_handle(struct node_session *session, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
