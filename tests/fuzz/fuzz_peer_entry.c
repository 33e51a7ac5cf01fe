/* A peer signs a well-formed but otherwise arbitrary value as a listing or as any other entry.  A
 * node stores the log, and answers every public request (peer_requests.h).
 *
 * An input has a header (enum header), which selects valid entries (peer_entry_seeds.h), and then
 * changes to one of them (mutate.h).  Some inputs change the rest of the entry instead of its body.
 * With FUZZ_VERBOSE set, the changed value and the status of each request are printed.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "catalog/base/pack.h"
#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/seat.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/cosignature.h"
#include "catalog/search/index/subscriber.h"
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/peer_entry_seeds.h"
#include "tests/fuzz/peer_requests.h"
#include "tests/fuzz/target.h"

#define NOW_S          1798000000
#define RARITY         12 /* one input in so many sends a request that is unlikely to matter */
#define LARGE_BYTES    16384
#define CHANGES_MAX    6
#define BODY_BYTES_MAX (CATALOG_ENTRY_BYTES_MAX - 300)

/* The first three members are the council.  The node is the first one's. */
enum { LOCAL, PEER, THIRD, FOURTH, MEMBERS, ROTATED = MEMBERS + 1, KEYS };

/* In the last charter, amendment 1 has rotated the node's key, so motions are renumbered. */
enum charter { EDITION_4, EDITION_3, AMENDED, CHARTERS };

/* A scenario is a listing, the entries about a member, or a motion. */
#define MEMBER_SCENARIO COUNT(listings)
#define SCENARIOS       (MEMBER_SCENARIO + 1 + COUNT(amendments))

/* Mostly, a byte of 0 is the ordinary choice. */
enum header { SCENARIO, CHANGED_VALUE, HISTORY, TIME, LANGUAGE, ID, SAMPLE, CHANGES, HEADER };

/* The byte ID, modulo 8. */
enum { ANY_FIELD = 5, ODD_ID, LONG_ID };

#define INPUT_BYTES (HEADER + CHANGES_MAX * MUTATE_CHANGE_BYTES)

const unsigned fuzz_random_inputs = 300;

static struct {
	struct catalog_key keys[KEYS];
	struct catalog_secret secrets[KEYS];
	struct catalog_buffer charters[CHARTERS];
	struct catalog_buffer donors;
	char long_id[CATALOG_ID_BYTES_MAX + 1];
	/* The requests whose responses a scenario does not affect, or that repeat another. */
	bool is_rare[SCENARIOS][PEER_REQUESTS_MAX];
} fixed;

static struct world {
	const uint8_t *header;
	struct catalog_span changes;
	bool changes_entry;
	size_t changed_len;
	size_t countdown; /* of values before the one that is changed */
	struct peer_requests_node node;
	struct catalog_buffer body; /* of the amendment */
	struct catalog_hash hash;
} world;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
time_t __wrap_time(time_t *ret_time);

/* The linker's --wrap option stops the clock, so that runs can be repeated. */
time_t __wrap_time(time_t *ret_time)
{
	if (ret_time != NULL)
		*ret_time = NOW_S;
	return NOW_S;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static int64_t now_s(void)
{
	return NOW_S;
}

/* --- values ----------------------------------------------------------------------------------- */

/* Append what a text such as "$key1" stands for.  The digit is the number of a key. */
static int put_reference(const char *name, struct catalog_buffer *out)
{
	static const char png[40] = "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\1\0\0\0\1";
	size_t key = (size_t)(name[strlen(name) - 1] - '0');
	struct catalog_signature signature;
	struct catalog_hash empty;

	catalog_hash_of("", 0, &empty);
	if (strcmp(name, "$later") == 0)
		return catalog_pack_int(out, NOW_S + 86400);
	if (strcmp(name, "$png") == 0)
		return catalog_pack_bin(out, png, sizeof png);
	if (strcmp(name, "$body") == 0)
		return catalog_pack_bin(out, world.body.bytes, world.body.len);
	if (strcmp(name, "$hash") == 0 || strcmp(name, "$empty") == 0)
		return catalog_pack_bin(out, name[1] == 'h' ? &world.hash : &empty, sizeof empty);
	require(key < KEYS);
	if (strncmp(name, "$key", 4) == 0)
		return catalog_pack_bin(out, &fixed.keys[key], sizeof fixed.keys[key]);
	if (strncmp(name, "$vote", 5) == 0)
		(void)catalog_votes_sign(world.node.charter, &world.hash, &fixed.secrets[key],
					 &signature); /* the caller knows the kind */
	else
		catalog_amendment_sign(&world.hash, &fixed.secrets[key], &signature);
	return catalog_pack_bin(out, signature.bytes, sizeof signature.bytes);
}

static int put_value(const struct catalog_value *value, struct catalog_buffer *out)
{
	const char *text = catalog_value_text(value), *key;
	uint32_t count = (uint32_t)catalog_value_count(value);
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;

	if (text != NULL && text[0] == '$')
		return put_reference(text, out);
	if (count == 0)
		return catalog_value_encode(value, out);
	require((is_map ? catalog_pack_map : catalog_pack_array)(out, count) == 0);
	for (size_t i = 0; i < count; i++) {
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		require((!is_map || catalog_pack_text(out, key) == 0) &&
			put_value(child, out) == 0);
	}
	return 0;
}

static struct catalog_value *read_seed(const char *seed)
{
	struct catalog_value *value = NULL;
	char *json = strdup(seed);

	require(json != NULL);
	for (char *at = json; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	require(catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL) == 0);
	free(json);
	return value;
}

static void put_seed(const char *seed, struct catalog_buffer *out)
{
	struct catalog_value *value = read_seed(seed);

	require(put_value(value, out) == 0);
	catalog_value_free(value);
}

/* Apply the input's changes, if it is this value's turn. */
static void change(struct catalog_buffer *value, size_t len_max)
{
	struct catalog_buffer json = {0};
	struct catalog_value *decoded = NULL;

	if (world.countdown-- != 0 || world.changes_entry)
		return;
	for (size_t at = 0; at + MUTATE_CHANGE_BYTES <= world.changes.len;
	     at += MUTATE_CHANGE_BYTES)
		mutate_value(value, catalog_buffer_span(&fixed.donors), world.changes.bytes + at,
			     len_max);
	world.changed_len = value->len;
	if (getenv("FUZZ_VERBOSE") == NULL || world.changes.len == 0)
		return;
	if (catalog_value_decode(catalog_buffer_span(value), &decoded) == 0)
		require(catalog_json_write(decoded, CATALOG_JSON_COMPACT, &json) == 0);
	for (size_t i = 0; decoded == NULL && i < value->len; i++)
		require(catalog_buffer_print(&json, "%02x", value->bytes[i]) == 0);
	fprintf(stderr, "value: %.*s\n", (int)json.len, (const char *)json.bytes);
	catalog_value_free(decoded);
	catalog_buffer_close(&json);
}

/* --- logs ------------------------------------------------------------------------------------- */

static int64_t time_of(uint32_t log)
{
	static const int64_t times[] = {0,         -1,        INT64_MAX,    INT64_MIN,
					INT32_MAX, 1LL << 55, -62167219201, 253402300800};
	size_t i = UINT8_MAX - world.header[TIME];

	return log == PEER && i < 4 * COUNT(times) ? times[i % COUNT(times)] : NOW_S - 60;
}

/* Change the kind, id, time and salt of the peer's listings, as far as a log accepts the result. */
static void change_entry(struct catalog_entry *entry)
{
	static const char *const ids[] = {
		"rice 2026",    " ", "a\nb", "\x1b[2J", "\x01", "a\xc2\xa0", "\xe2\x80\x8b",
		"\xef\xbf\xbf", ".", "..",   "/",       "%",    "<a>\"'\\",  "?#",
		"a.json",       "-"};
	struct catalog_entry bare = *entry, changed;
	struct catalog_buffer bytes = {0};

	if (world.header[ID] % 8 == ODD_ID) {
		(void)snprintf(entry->id, sizeof entry->id, "%s",
			       ids[world.header[ID] / 8 % COUNT(ids)]); /* it fits */
		return;
	}
	bare.body = (struct catalog_span){(const uint8_t *)"\xc0", 1};
	for (size_t at = 0; at + MUTATE_CHANGE_BYTES <= world.changes.len;
	     at += MUTATE_CHANGE_BYTES) {
		bytes.len = 0;
		require(catalog_entry_encode(&bare, &bytes) == 0);
		mutate_value(&bytes, catalog_buffer_span(&fixed.donors), world.changes.bytes + at,
			     LARGE_BYTES);
		if (catalog_entry_decode(catalog_buffer_span(&bytes), &changed) != 0 ||
		    changed.kind == CATALOG_ENTRY_STATE)
			continue;
		changed.body = bare.body;
		bare = changed;
	}
	bare.body = entry->body;
	*entry = bare;
	catalog_buffer_close(&bytes);
}

/* Unlike a publisher, this takes the path of replicated entries, which nobody has checked. */
static void append(struct catalog_txn *txn, uint32_t log, struct catalog_entry entry)
{
	struct catalog_buffer bytes = {0};
	struct catalog_span span;

	entry.time_s = time_of(log);
	if (world.changes_entry && log == PEER && catalog_entry_is_listing(entry.kind))
		change_entry(&entry);
	if (entry.kind == CATALOG_ENTRY_STATE ||
	    catalog_log_find(txn, log, entry.kind, entry.id, &entry.prev, NULL) != 0)
		entry.prev = CATALOG_ENTRY_PREV_NONE;
	require(catalog_entry_encode(&entry, &bytes) == 0);
	span = catalog_buffer_span(&bytes);
	require(catalog_log_append(txn, catalog_charter_member(world.node.charter, log), &span,
				   1) == 0);
	catalog_buffer_close(&bytes);
}

static void add(struct catalog_txn *txn, uint32_t log, unsigned kind, const char *id,
		const char *seed)
{
	struct catalog_entry entry = {.kind = (enum catalog_entry_kind)kind};
	struct catalog_value *listing = NULL;
	struct catalog_buffer body = {0};

	(void)snprintf(entry.id, sizeof entry.id, "%s", id); /* it fits */
	put_seed(seed, &body);
	change(&body, BODY_BYTES_MAX);
	entry.body = catalog_buffer_span(&body);
	if (kind == CATALOG_ENTRY_PUT && (catalog_value_decode(entry.body, &listing) != 0 ||
					  catalog_listing_check(listing, NULL) != 0))
		world.node.may_be_invalid = true;
	append(txn, log, entry);
	catalog_value_free(listing);
	catalog_buffer_close(&body);
}

/* Close a log with a state entry and a checkpoint, unless it is empty. */
static void sign(struct catalog_txn *txn, uint32_t log)
{
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_STATE};
	struct catalog_checkpoint checkpoint = {.attested_s = time_of(log) > 0 ? time_of(log) : 0};
	struct catalog_buffer body = {0}, note = {0};
	struct catalog_log_status status;

	require(catalog_log_status(txn, log, &status) == 0);
	if (status.size == 0)
		return;
	require(catalog_entry_encode_state(
			&(struct catalog_state){status.live, status.withdrawn, status.view_root},
			&body) == 0);
	entry.body = catalog_buffer_span(&body);
	catalog_edition_write(entry.salt);
	append(txn, log, entry);
	require(catalog_log_status(txn, log, &status) == 0);
	checkpoint.size = status.size;
	checkpoint.root = status.root;
	catalog_checkpoint_origin(catalog_charter_federation(world.node.charter),
				  catalog_charter_member(world.node.charter, log)->name,
				  checkpoint.origin);
	require(catalog_checkpoint_sign(&checkpoint, &fixed.secrets[log], &note) == 0);
	require(catalog_cosignature_add(&note, checkpoint.origin, &fixed.secrets[log],
					checkpoint.attested_s) == 0);
	require(catalog_log_target(txn, log, &checkpoint, catalog_buffer_span(&note)) == 0);
	require(catalog_log_check(txn, log) == 0);
	catalog_buffer_close(&body);
	catalog_buffer_close(&note);
}

/* --- scenarios -------------------------------------------------------------------------------- */

/* The changed listing is the only version, the newest, an older one, or a withdrawn one. */
static void add_listing(struct catalog_txn *txn, const char *seed)
{
	unsigned history = world.header[HISTORY] % 16;
	bool has_older = history >= 8 && history < 12;
	const char *id = world.node.id;

	world.countdown = has_older ? 2 : 0;
	if (has_older) {
		add(txn, THIRD, CATALOG_ENTRY_PUT, "copy", listings[0]);
		add(txn, PEER, CATALOG_ENTRY_PUT, id, history % 2 == 0 ? seed : listings[0]);
	}
	add(txn, PEER, CATALOG_ENTRY_PUT, id, seed);
	if (history == 12 || history == 13)
		add(txn, PEER, CATALOG_ENTRY_PUT, id, seed);
	if (history >= 14)
		add(txn, PEER, CATALOG_ENTRY_WITHDRAW, id, history == 14 ? withdrawal : erasure);
}

static void add_member(struct catalog_txn *txn)
{
	/* The details are read in the most places. */
	static const size_t turns[] = {0, 0, 0, 5, 1, 2, 4, 4};
	size_t turn = turns[world.header[CHANGED_VALUE] % COUNT(turns)];

	world.countdown = turn;
	add(txn, PEER, CATALOG_ENTRY_MEMBER, "details", details);
	add(txn, PEER, CATALOG_ENTRY_NODE, "0", delegation);
	add(txn, PEER, CATALOG_ENTRY_FIRST_UNKNOWN + world.header[HISTORY] % 200, world.node.id,
	    details);
	add(txn, PEER, CATALOG_ENTRY_PUT, world.node.id, listings[0]);
	if (turn >= 4)
		add(txn, PEER, CATALOG_ENTRY_WITHDRAW, world.node.id, withdrawal);
	add(txn, PEER, CATALOG_ENTRY_MEMBER, "@logo", "{'png':'$png'}");
}

/* Append the body of amendment 1. */
static void write_amendment(const struct catalog_charter *charter, const char *seed, int64_t time_s,
			    struct catalog_buffer *body)
{
	struct catalog_buffer list = {0};

	put_seed(seed, &list); /* a short array, whose first byte has the count */
	require(catalog_amendment_write(1, catalog_charter_hash(charter, 0), time_s,
					(struct catalog_span){list.bytes + 1, list.len - 1},
					list.bytes[0] & 0x0f, body) == 0);
	catalog_buffer_close(&list);
}

/* If the amendment is changed, the votes and ballots are valid for the result. */
static void add_motion(struct catalog_txn *txn, const char *seed)
{
	const struct catalog_charter *charter = world.node.charter;
	unsigned vote = catalog_charter_edition(charter) >= CATALOG_EDITION_BALLOTS
				? CATALOG_ENTRY_APPROVAL
				: CATALOG_ENTRY_VOTE;
	char id[CATALOG_MOTION_ID_BYTES], longer[CATALOG_SEAT_ID_BYTES];
	size_t turn = world.header[CHANGED_VALUE] % 16;

	world.countdown = turn < 9 ? turn : 0;
	write_amendment(charter, seed, time_of(PEER), &world.body);
	change(&world.body, BODY_BYTES_MAX - 1000);
	catalog_hash_of(world.body.bytes, world.body.len, &world.hash);
	catalog_hash_to_hex(&world.hash, id);
	add(txn, PEER, CATALOG_ENTRY_MOTION, "0", motion);
	add(txn, PEER, vote, id, peer_vote);
	(void)snprintf(longer, sizeof longer, "%s" CATALOG_MOTION_OFFICER, id); /* it fits */
	add(txn, PEER, vote, longer, peer_vote);
	(void)snprintf(longer, sizeof longer, "%s" CATALOG_MOTION_NEW, id); /* it fits */
	add(txn, PEER, CATALOG_ENTRY_VOTE, longer, incoming_vote);
	add(txn, PEER, CATALOG_ENTRY_REMARK, id, reason);
	add(txn, THIRD, CATALOG_ENTRY_REMARK, id, objection);
	add(txn, PEER, CATALOG_ENTRY_BALLOT, "ballot", peer_ballot);
	add(txn, FOURTH, CATALOG_ENTRY_MOTION, "0", motion);
	if (world.header[HISTORY] % 2 == 1) {
		add(txn, THIRD, vote, id, third_vote);
		add(txn, THIRD, CATALOG_ENTRY_BALLOT, "ballot", third_ballot);
	}
	if (world.header[HISTORY] % 8 >= 6)
		add(txn, PEER, CATALOG_ENTRY_PUT, world.node.id, listings[0]);
}

static int write_logs(struct catalog_txn *txn, void *arg)
{
	size_t scenario = *(const size_t *)arg;

	world.body.len = 0;
	if (scenario < MEMBER_SCENARIO)
		add_listing(txn, listings[scenario]);
	else if (scenario == MEMBER_SCENARIO)
		add_member(txn);
	else if (scenario < SCENARIOS)
		add_motion(txn, amendments[scenario - MEMBER_SCENARIO - 1]);
	for (uint32_t log = 0; log < MEMBERS; log++)
		sign(txn, log);
	return 0;
}

/* Do what a seat's node does after a log has changed. */
static void follow_council(size_t key)
{
	const struct catalog_seat seat = {.charter = world.node.charter,
					  .member = LOCAL,
					  .secret = &fixed.secrets[key],
					  .now_s = NOW_S};
	struct catalog_seat_batch batch = {0};
	struct catalog_txn *txn;
	unsigned count;

	require(catalog_poll_adopt(world.node.store, world.node.charter, &count) == 0);
	require(catalog_store_begin(world.node.store, &txn) == 0);
	require(catalog_seat_next(txn, &seat, &batch) == 0);
	catalog_store_end(txn);
	catalog_seat_close(&batch);
}

/* Requests for a large value are slow, so the larger it is, the fewer of them are sent. */
static void select_requests(size_t scenario, bool ret_is_skipped[PEER_REQUESTS_MAX])
{
	size_t step = 1 + world.changed_len / LARGE_BYTES;

	for (size_t i = 0; i < PEER_REQUESTS_MAX; i++)
		ret_is_skipped[i] =
			(i + world.header[SAMPLE]) %
				(fixed.is_rare[scenario][i] && !world.changes_entry ? RARITY * step
										    : step) !=
			0;
}

/* Each input has a new store in memory.  The scenario SCENARIOS leaves it empty. */
static void run(size_t scenario, const uint8_t header[HEADER], struct catalog_span changes,
		struct peer_requests_result *ret_results)
{
	static const char *const languages[] = {"en", "fr", "ar", "zh-TW"};
	static bool is_skipped[PEER_REQUESTS_MAX];
	size_t charter = scenario > MEMBER_SCENARIO ? header[HISTORY] / 64 % CHARTERS : EDITION_4;

	world = (struct world){.header = header,
			       .changes = changes,
			       .changes_entry =
				       scenario <= MEMBER_SCENARIO &&
				       (header[ID] % 8 == ANY_FIELD || header[ID] % 8 == ODD_ID),
			       .node = {.member = "peer",
					.id = header[ID] % 8 == LONG_ID ? fixed.long_id : "rice",
					.lang = languages[header[LANGUAGE] % COUNT(languages)],
					.checks_formats = header[SAMPLE] >= 128,
					.is_skipped = ret_results != NULL ? NULL : is_skipped}};
	require(catalog_charter_new(catalog_buffer_span(&fixed.charters[charter]),
				    &world.node.charter) == 0);
	require(catalog_store_open_empty(&catalog_index_subscriber, &world.node.store) == 0);
	catalog_store_use_clock(world.node.store, now_s);
	require(catalog_charter_store_open(world.node.store, world.node.charter, NULL) == 0);
	require(catalog_store_write(world.node.store, write_logs, &scenario) == 0);
	if (scenario > MEMBER_SCENARIO)
		follow_council(charter == AMENDED ? ROTATED : LOCAL);
	if (ret_results == NULL)
		select_requests(scenario, is_skipped);
	peer_requests_send(&world.node, ret_results);
	catalog_store_close(world.node.store);
	catalog_charter_free(world.node.charter);
	catalog_buffer_close(&world.body);
}

/* --- setting up ------------------------------------------------------------------------------- */

static void found_federation(void)
{
	static struct catalog_member members[MEMBERS];
	static const char *const names[MEMBERS] = {"local", "peer", "third", "fourth"};
	struct catalog_founding founding = {.name = "Test",
					    .time_s = NOW_S - 86400,
					    .members = members,
					    .member_count = MEMBERS,
					    .council = fixed.keys,
					    .council_count = 3,
					    .threshold = 2};

	require(sodium_init() >= 0);
	for (size_t i = 0; i < KEYS; i++)
		require(crypto_sign_seed_keypair(fixed.keys[i].bytes, fixed.secrets[i].bytes,
						 (const uint8_t[32]){(uint8_t)i}) == 0);
	for (uint32_t i = 0; i < MEMBERS; i++) {
		members[i] = (struct catalog_member){.index = i,
						     .title = "Bureau",
						     .key = fixed.keys[i],
						     .country = "KE",
						     .sector = "statistics"};
		memcpy(members[i].name, names[i], strlen(names[i]) + 1);
	}
	for (unsigned i = 0; i < CHARTERS; i++) {
		founding.edition = i == EDITION_3 ? 3 : 4;
		require(catalog_founding_sign(&founding, fixed.secrets, 2, &fixed.charters[i],
					      NULL) == 0);
	}
}

static void rotate_key(struct catalog_buffer *bytes)
{
	static const size_t signers[] = {PEER, THIRD};
	struct catalog_signature signatures[COUNT(signers)];
	struct catalog_buffer body = {0};
	struct catalog_charter *charter;
	struct catalog_hash hash;

	require(catalog_charter_new(catalog_buffer_span(bytes), &charter) == 0);
	write_amendment(charter, rotation, NOW_S - 3600, &body);
	catalog_hash_of(body.bytes, body.len, &hash);
	for (size_t i = 0; i < COUNT(signers); i++)
		catalog_amendment_sign(&hash, &fixed.secrets[signers[i]], &signatures[i]);
	require(catalog_amendment_encode(catalog_buffer_span(&body), signatures, COUNT(signers),
					 bytes) == 0);
	catalog_buffer_close(&body);
	catalog_charter_free(charter);
}

static void collect_donors(void)
{
	const char *const others[] = {withdrawal, details,   delegation, reason,
				      rotation,   odd_texts, odd_texts};

	require(catalog_pack_array(&fixed.donors,
				   1 + COUNT(listings) + COUNT(amendments) + COUNT(others)) == 0);
	put_seed(special_keys, &fixed.donors);
	for (size_t i = 0; i < COUNT(listings); i++) {
		struct catalog_value *listing = read_seed(listings[i]);

		/* The last has unknown keys. */
		require((catalog_listing_check(listing, NULL) == 0) == (i + 1 < COUNT(listings)));
		catalog_value_free(listing);
		put_seed(listings[i], &fixed.donors);
	}
	for (size_t i = 0; i < COUNT(amendments); i++)
		put_seed(amendments[i], &fixed.donors);
	for (size_t i = 0; i < COUNT(others); i++)
		put_seed(others[i], &fixed.donors);
}

/* Every route must succeed for some valid entries, or its requests would test nothing. */
static void check_routes(struct peer_requests_result results[][PEER_REQUESTS_MAX], size_t count)
{
	/* These need something that no entry can give. */
	static const char exempt[] =
		"/healthz /readyz /imprint /privacy /link /api/v1/members/{member}/fork "
		"/api/v1/charter/{number}/conflict /api/v1/usage "
		"/api/v1/usage/report /api/v1/bundles/{member} /api/v1/listings/{id}";
	bool is_complete = true;

	for (const struct peer_requests_result *one = results[0]; one->route != NULL; one++) {
		bool works = catalog_one_of_words(one->route, exempt);

		for (size_t i = 0; i < count && !works; i++)
			for (const struct peer_requests_result *other = results[i];
			     other->route != NULL && !works; other++)
				works = other->route == one->route && other->status < 400;
		if (!works)
			fprintf(stderr, "%s: no request succeeds; add one to peer_requests.c\n",
				one->route);
		is_complete = is_complete && works;
	}
	require(is_complete);
}

/* Run the unchanged scenarios, to find the requests that most inputs can skip. */
static void set_up(void)
{
	static struct peer_requests_result results[SCENARIOS + 1][PEER_REQUESTS_MAX];
	static const uint8_t header[HEADER] = {0};

	found_federation();
	rotate_key(&fixed.charters[AMENDED]);
	collect_donors();
	for (size_t at = 0; at + 5 <= CATALOG_ID_BYTES_MAX; at += 5)
		memcpy(fixed.long_id + at, "水/&", 5);
	for (size_t i = 0; i <= SCENARIOS; i++)
		run(i, header, (struct catalog_span){NULL, 0}, results[i]);
	check_routes(results, SCENARIOS + 1);
	for (size_t i = 0; i < SCENARIOS; i++) {
		/* Compare a listing with the simplest one, and all else with an empty store. */
		const struct peer_requests_result *plain =
			results[i > 0 && i < MEMBER_SCENARIO ? 0 : SCENARIOS];

		for (size_t k = 0; results[i][k].route != NULL; k++)
			fixed.is_rare[i][k] =
				results[i][k].is_alias || (results[i][k].hash == plain[k].hash &&
							   results[i][k].status == plain[k].status);
	}
}

static size_t count_changes(const uint8_t header[HEADER])
{
	/* Few changes are more often valid. */
	static const size_t counts[] = {CHANGES_MAX, 1, 1, 1, 1, 2, 2, 3};

	return counts[header[CHANGES] % COUNT(counts)];
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	size_t len;

	if (fixed.donors.len == 0)
		set_up();
	if (size < HEADER)
		return 0;
	len = count_changes(data) * MUTATE_CHANGE_BYTES;
	/* The simplest listing is the fastest, and has the most room to grow. */
	run(data[SCENARIO] < 56 ? 0 : data[SCENARIO] % SCENARIOS, data,
	    (struct catalog_span){data + HEADER, len < size - HEADER ? len : size - HEADER}, NULL);
	return 0;
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed);

/* An input takes too long to be changed bit by bit, as libFuzzer would do.  This replaces all of
 * it, one of its changes or one byte. */
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed)
{
	uint8_t key[randombytes_SEEDBYTES] = {0}, fresh[INPUT_BYTES + 2];
	size_t way, at;

	if (size_max < INPUT_BYTES)
		return size;
	memcpy(key, &seed, sizeof seed);
	randombytes_buf_deterministic(fresh, sizeof fresh, key);
	way = size == INPUT_BYTES ? fresh[INPUT_BYTES] % 4 : 0;
	at = fresh[INPUT_BYTES + 1];
	if (way <= 1) {
		memcpy(data, fresh, INPUT_BYTES);
	} else if (way == 2) {
		data[CHANGES] = fresh[CHANGES];
		at = HEADER + at % count_changes(data) * MUTATE_CHANGE_BYTES;
		memcpy(data + at, fresh + at, MUTATE_CHANGE_BYTES);
	} else {
		at %= HEADER + count_changes(data) * MUTATE_CHANGE_BYTES;
		data[at] = fresh[at];
	}
	return INPUT_BYTES;
}
