/* node/answer/custody.c - the life of a key that a host keeps for a member.
 *
 * A member without staff for keys lets its host create the key and sign for it.  The member can
 * download the key and leave at any time, without telling the host.  If both then signed, the log
 * would fork.  So the host stores no flag that says "I am in charge".  read_state() derives that
 * from the member's signed details, which name the host and the key while custody lasts.
 *
 *   state      condition                                          the host
 *   waiting    the charter has never named the key                signs only a join request
 *   kept       the charter names it, and custody has not ended    signs (kept.c)
 *   ended      the key has signed, the log is complete, and its   refuses to sign
 *              details do not name this custody
 *   released   ended, the key was downloaded, and the details     deletes the key, once peers
 *              name no custody at all                             have confirmed the log
 *   retired    the key was replaced, or the member was expelled   deletes the key after 30 days
 *              or removed from the host                           of running time
 *
 * For example, ngo downloads its recovery file.  That changes nothing: the host still signs.  Then
 * ngo publishes with that file, and its batch has details without the custody field.  When the host
 * has that batch, it refuses to sign, and the hourly sweep deletes its copy of the key.
 *
 * Invariants
 * - A key is deleted at once only if its member has downloaded it and has signed elsewhere.
 * - The 30 days are counted on the monotonic clock, so a wrong date deletes no key.  They start
 *   again if the reason goes away.
 * - A log that is shorter than it is known to have been never ends custody, because the missing
 *   entries may have the details.
 *
 * node/hosting/custody.c stores the keys.
 */
#include "node/answer/custody.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/log/details.h"
#include "node/answer/acting.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/clock.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/recovery_file.h"
#include "node/home/services.h"
#include "node/hosting/key_list.h"
#include "node/hosting/limits.h"
#include "node/hosting/list.h"
#include "node/hosting/lost.h"
#include "node/security.h"
#include "node/wipe.h"

#define READING   "custody"
#define NAMED_MAX 25 /* admissions recorded in one sweep; each write delays all publishing */

/* After a start on a full disk, publishing must resume when there is space, without a restart. */
static bool reuse_token(struct node_custody *custody, const char *path)
{
	struct catalog_buffer text = {0};
	bool is_whole = node_datadir_read(path, sizeof custody->token, &text,
					  &(struct node_error){0}) == 0 &&
			text.len == sizeof custody->token - 1;

	if (is_whole)
		memcpy(custody->token, text.bytes, text.len);
	catalog_buffer_close(&text);
	return is_whole;
}

int node_custody_init(struct node_custody *custody, const char *dir, struct node_error *ret_error)
{
	uint8_t bytes[NODE_CUSTODY_TOKEN_BYTES / 2];
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, NODE_CUSTODY_TOKEN_FILE, path, ret_error);

	custody->swept_ms = node_clock_ms();
	randombytes_buf(bytes, sizeof bytes);
	sodium_bin2hex(custody->token, sizeof custody->token, bytes, sizeof bytes);
	if (r != 0 || (!custody->is_on && node_hosting_custody_count(dir) == 0))
		return r;
	*strrchr(path, '/') = '\0';
	(void)node_file_mkdir(path, 0700); /* it exists, or writing fails */
	path[strlen(path)] = '/';
	r = node_datadir_write(
		path, (struct catalog_span){(uint8_t *)custody->token, strlen(custody->token)},
		0600, ret_error);
	return r != 0 && reuse_token(custody, path) ? 0 : r;
}

bool node_custody_is_token(const struct node_custody *custody, const char *token)
{
	return custody != NULL && strlen(token) == sizeof custody->token - 1 &&
	       sodium_memcmp(token, custody->token, sizeof custody->token) == 0;
}

/* --- the state of a key ----------------------------------------------------------------------- */

/* The member, if the charter names this key for it. */
static const struct catalog_member *holder_of(const struct node_control_options *options,
					      const struct node_hosting_custody_key *kept)
{
	const struct catalog_member *member =
		catalog_charter_member_named(options->charter, kept->member);

	return member != NULL && memcmp(&member->key, &kept->key, sizeof kept->key) == 0 ? member
											 : NULL;
}

/* The charter forgets a replaced key if none of its entries remain, so the file remembers. */
static bool was_named(const struct node_hosting_custody_key *kept)
{
	return kept->is_named || kept->signed_size > 0 || kept->downloaded_s > 0;
}

/* Signed details can be empty, as after a move to a node without a public URL. */
static bool has_details(struct catalog_txn *txn, const struct catalog_member *member)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_newest(txn, member->index, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID,
				   &bytes, &entry);

	catalog_buffer_close(&bytes);
	return r == 0;
}

/* A restored file may predate the key's first signature, so the log is also consulted. */
static int read_state(const struct node_control_options *options, struct catalog_txn *txn,
		      const struct catalog_member *member,
		      const struct node_hosting_custody_key *kept,
		      struct node_custody_state *ret_state)
{
	struct catalog_value *details = NULL;
	struct catalog_charter_line line = {0};
	struct catalog_log_status log = {0};
	uint64_t first = UINT64_MAX; /* the key signs the entries from here on */
	int r = catalog_log_status(txn, member->index, &log);

	if (r == 0)
		r = catalog_details_read(txn, member->index, &details);
	for (size_t i = 0; catalog_charter_line(options->charter, member->index, i, &line) == 0;
	     i++)
		if (memcmp(&line.key, &kept->key, sizeof line.key) == 0)
			first = MIN(first, line.size);
	*ret_state = (struct node_custody_state){
		.size = log.size,
		.is_frozen = log.health != CATALOG_LOG_GOOD,
		.needed_size = MAX(MAX(kept->signed_size, line.size), log.target_size),
		.is_current = catalog_details_has_custody(details, &kept->key),
		.succeeded_s = catalog_value_get_count(catalog_value_get(details, "custody"),
						       "succeeded")};
	ret_state->has_ended = !ret_state->is_current && log.size >= ret_state->needed_size &&
			       (kept->signed_size > 0 || log.size > first);
	ret_state->is_released = ret_state->has_ended && kept->downloaded_s > 0 &&
				 log.health == CATALOG_LOG_GOOD && has_details(txn, member) &&
				 catalog_value_get(details, "custody") == NULL;
	catalog_value_free(details);
	return r;
}

static bool is_offered(const struct node_control_options *options)
{
	return options->custody != NULL && options->custody->is_on &&
	       options->custody->secret != NULL;
}

static struct catalog_value *describe_none(const struct node_control_options *options)
{
	struct catalog_value *map = catalog_map_of("waiting", catalog_value_new_list());

	catalog_map_bool(&map, "offered", is_offered(options));
	catalog_map_bool(&map, "kept", false);
	catalog_map_bool(&map, "ended", false);
	catalog_map_bool(&map, "is_current", false);
	catalog_map_count(&map, "downloaded", 0);
	catalog_map_count(&map, "succeeded", 0);
	return map;
}

struct description {
	const struct node_control_options *options;
	struct catalog_txn *txn;
	struct catalog_value *all;
	struct catalog_buffer restored, uploaded; /* as in key_list.h */
	bool awaits_uploads;
};

static int describe_key(const struct node_hosting_custody_key *kept, void *arg)
{
	struct description *it = arg;
	const struct catalog_member *member = holder_of(it->options, kept);
	struct catalog_value *map = catalog_value_take(it->all, kept->member);
	char hex[CATALOG_HASH_HEX_BYTES];
	struct node_custody_state state;
	int r = 0;

	if (map == NULL)
		map = describe_none(it->options);
	if (member != NULL && (r = read_state(it->options, it->txn, member, kept, &state)) == 0) {
		catalog_map_bool(&map, "kept", !state.has_ended);
		catalog_map_bool(&map, "ended", state.has_ended);
		catalog_map_bool(&map, "is_current", state.is_current);
		catalog_map_count(&map, "downloaded", (uint64_t)kept->downloaded_s);
		catalog_map_count(&map, "succeeded", state.succeeded_s);
		if (node_hosting_key_list_has(&it->restored, kept->member, &kept->key))
			catalog_map_bool(&map, "restored", true);
	} else if (member == NULL && !was_named(kept) && map != NULL) {
		struct catalog_value *list = catalog_value_take(map, "waiting");

		sodium_bin2hex(hex, sizeof hex, kept->key.bytes, sizeof kept->key.bytes);
		catalog_map_push(&r, list, catalog_value_new_string(hex));
		catalog_map_value(&map, "waiting", list);
		if (it->awaits_uploads &&
		    !node_hosting_key_list_has(&it->uploaded, kept->member, &kept->key))
			catalog_map_bool(&map, "unsaved", true);
	}
	catalog_map_named(&it->all, kept->member, map);
	return it->all != NULL ? r : -ENOMEM;
}

struct catalog_value *node_custody_find_lost(const struct node_control_options *options,
					     struct catalog_txn *txn, const char *member)
{
	struct node_hosting_keeper keeper = {.dir = options->dir,
					     .charter = options->charter,
					     .txn = txn,
					     .is_running = options->custody != NULL};

	if (options->dir == NULL || options->member == NULL)
		return catalog_map_new();
	keeper.name = options->member->name;
	keeper.secret = keeper.is_running ? options->custody->secret : NULL;
	return node_hosting_lost_find(&keeper, member);
}

static void describe_lost(struct description *it, const char *only)
{
	struct catalog_value *lost = node_custody_find_lost(it->options, it->txn, only);

	for (size_t i = 0; it->all != NULL && i < catalog_value_count(lost); i++) {
		const char *member,
			*problem = catalog_value_text(catalog_value_at(lost, i, &member));
		struct catalog_value *map = catalog_value_take(it->all, member);

		if (map == NULL)
			map = describe_none(it->options);
		catalog_map_text(&map, "lost", problem);
		catalog_map_named(&it->all, member, map);
	}
	catalog_value_free(lost);
}

int node_custody_describe(const struct node_control_options *options, struct catalog_txn *txn,
			  const char *member, struct catalog_value **ret_all)
{
	struct description it = {.options = options, .txn = txn, .all = catalog_map_new()};
	int r = 0;

	if (member != NULL)
		catalog_map_named(&it.all, member, describe_none(options));
	if (options->dir != NULL && it.all != NULL) {
		it.awaits_uploads = node_services_is_on(options->dir, NODE_SERVICE_OFFSITE);
		node_hosting_key_list_read(options->dir, NODE_HOSTING_KEY_LIST_RESTORED,
					   &it.restored);
		node_hosting_key_list_read(options->dir, NODE_HOSTING_KEY_LIST_UPLOADED,
					   &it.uploaded);
		r = node_hosting_custody_each(options->dir, member, describe_key, &it);
		catalog_buffer_close(&it.restored);
		catalog_buffer_close(&it.uploaded);
		describe_lost(&it, member);
	}
	/* A user who may only read the catalogue is shown no keys. */
	if (r == 0 || r == -EACCES)
		r = catalog_map_close(&it.all, ret_all);
	catalog_map_drop(&it.all);
	return r;
}

/* --- creation and download -------------------------------------------------------------------- */

/* The member may have been removed since act-as. */
static int check_listed(const struct node_control_options *options, struct node_error *error)
{
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, READING, error);

	if (r != 0)
		return r;
	r = node_hosting_list_get(txn, options->member->name, &row);
	catalog_store_end(txn);
	if (r == -ENOENT || options->member->standing == CATALOG_STANDING_EXPELLED)
		return node_error_set(error, -EPERM, "%s %s; contact the host's operator",
				      options->member->name,
				      r != 0 ? "is not hosted here" : "has been expelled");
	return r == 0 ? 0 : node_answer_failed(error, r, READING);
}

static int open_secret(const struct node_control_options *options,
		       const struct node_hosting_custody_key *kept,
		       struct catalog_secret *ret_secret, struct node_error *error)
{
	if (options->custody->secret == NULL)
		return node_error_set(error, -ENOKEY,
				      "fedcatd could not open " NODE_HOSTING_CUSTODY_SECRET
				      " at its start; see its log");
	return node_hosting_custody_open(kept, options->custody->secret,
					 catalog_charter_federation(options->charter), ret_secret,
					 error);
}

int node_custody_open(const struct node_control_options *options,
		      struct node_hosting_custody_key *ret_kept,
		      struct node_custody_state *ret_state, struct catalog_secret *ret_secret,
		      struct node_error *ret_error)
{
	const struct catalog_member *member = options->member;
	struct catalog_txn *txn;
	int r = check_listed(options, ret_error);

	if (r == 0)
		r = node_hosting_custody_read(options->dir, member->name, &member->key, ret_kept,
					      ret_error);
	if (r == -EBADMSG)
		return node_error_set(
			ret_error, -EKEYREJECTED,
			"the kept key of %s is damaged; ask the host's operator to restore it",
			member->name);
	if (r == -ENOENT)
		return node_error_set(ret_error, -ENOKEY,
				      "this host does not keep the key of %s; sign with the "
				      "recovery file, or ask the council to replace the key",
				      member->name);
	if (r != 0 || (r = node_answer_begin(options, &txn, READING, ret_error)) != 0)
		return r;
	r = read_state(options, txn, member, ret_kept, ret_state);
	catalog_store_end(txn);
	if (r != 0)
		return node_answer_failed(ret_error, r, READING);
	if (ret_state->has_ended)
		return node_error_refuse(ret_error, NODE_CUSTODY_ENDED,
					 "%s has signed with its key elsewhere, so this host no "
					 "longer uses it; sign with the recovery file",
					 member->name);
	return open_secret(options, ret_kept, ret_secret, ret_error);
}

static int answer_key(const struct node_hosting_custody_key *kept, const char *field,
		      const struct catalog_buffer *text, struct catalog_value **ret_answer,
		      struct node_error *error)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "member", kept->member);
	node_answer_key_fields(&map, &(struct catalog_member){.key = kept->key});
	if (text->len > 0)
		catalog_map_text_n(&map, field, (const char *)text->bytes, text->len);
	return catalog_map_close(&map, ret_answer) == 0
		       ? 0
		       : node_answer_failed(error, -ENOMEM, READING);
}

/* The kept keys that the council has not adopted. */
struct unused {
	const struct node_control_options *options;
	size_t count;
	struct node_hosting_custody_key last;
};

static int count_unused(const struct node_hosting_custody_key *kept, void *arg)
{
	struct unused *unused = arg;

	if (!was_named(kept) && holder_of(unused->options, kept) == NULL) {
		unused->count++;
		unused->last = *kept;
	}
	return 0;
}

static int sign_request(const struct node_control_options *options,
			const struct node_hosting_custody_key *kept,
			const struct catalog_value *request, struct catalog_buffer *text,
			struct node_error *error)
{
	struct catalog_member member = {.key = kept->key};
	struct catalog_buffer bytes = {0};
	struct catalog_secret secret;
	int r = open_secret(options, kept, &secret, error);

	if (r != 0)
		return r;
	memcpy(member.name, kept->member, sizeof member.name);
	/* The request's row limits these lengths. */
	strncpy(member.title, catalog_value_get_text(request, "title"), sizeof member.title - 1);
	strncpy(member.country, catalog_value_get_text(request, "country"),
		sizeof member.country - 1);
	strncpy(member.sector, catalog_value_get_text(request, "sector"), sizeof member.sector - 1);
	r = catalog_join_write(catalog_charter_federation(options->charter), &member, &secret,
			       &bytes);
	node_keyfile_wipe(&secret);
	if (r == 0)
		r = catalog_armour_write("JOIN REQUEST", catalog_buffer_span(&bytes), text);
	catalog_buffer_close(&bytes);
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot create the join request: %s",
				       r == -EINVAL ? "the title, country or sector is not valid"
						    : node_error_words(r));
}

/* A member gets another key each time, because a successor's must differ from its staff's. */
int node_custody_create(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *name = options->member->name;
	bool is_applicant = catalog_charter_member_named(options->charter, name) == NULL;
	bool may_reuse = is_applicant && !catalog_value_get_bool(request, "fresh");
	struct unused unused = {.options = options};
	struct catalog_buffer text = {0};
	int r = check_listed(options, ret_error);

	if (r == 0)
		r = node_confirm_check_newest(options, "create a key", ret_error);
	if (r == 0 && !is_offered(options))
		r = node_error_refuse(ret_error, NODE_CUSTODY_OFF,
				      "this host keeps no new keys; that needs 'custody = on' "
				      "and a readable " NODE_HOSTING_CUSTODY_SECRET);
	if (r == 0 && !is_applicant && options->member->index == NODE_ACTING_APPLICANT_LOG)
		r = node_error_set(ret_error, -EPERM, "%s has just been admitted", name);
	if (r != 0)
		return r;
	r = node_hosting_custody_each(options->dir, name, count_unused, &unused);
	if (r != 0)
		return node_answer_failed(ret_error, r, READING);
	if (!may_reuse && unused.count >= NODE_HOSTING_UNUSED_KEYS_MAX)
		return node_error_refuse(ret_error, NODE_CUSTODY_TOO_MANY_KEYS,
					 "%s has %zu kept keys that the council has not adopted; "
					 "ask the operator to delete those without a motion",
					 name, unused.count);
	if (!may_reuse || unused.count == 0)
		r = node_hosting_custody_create(options->dir, options->custody->secret,
						catalog_charter_federation(options->charter), name,
						&unused.last, ret_error);
	if (r == 0 && is_applicant)
		r = sign_request(options, &unused.last, request, &text, ret_error);
	if (r == 0)
		r = answer_key(&unused.last, "request", &text, ret_answer, ret_error);
	catalog_buffer_close(&text);
	return r;
}

static int count_download(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return node_hosting_list_count_download(txn, (int64_t)time(NULL));
}

static int seal(const struct node_control_options *options, const struct catalog_secret *secret,
		const char *words, struct catalog_buffer *text, struct node_error *error)
{
	struct node_recovery_file file = {.federation =
						  *catalog_charter_federation(options->charter),
					  .iterations = NODE_RECOVERY_FILE_ITERATIONS};
	struct node_passphrase passphrase = {.len = strlen(words)};
	int r;

	memcpy(file.member, options->member->name, sizeof file.member);
	memcpy(passphrase.bytes, words, passphrase.len); /* the request's row limits it */
	r = node_recovery_file_seal(&file, secret, &passphrase, error);
	sodium_memzero(&passphrase, sizeof passphrase);
	if (r == 0 && node_recovery_file_format(&file, text) != 0)
		r = node_answer_failed(error, -ENOMEM, READING);
	sodium_memzero(&file, sizeof file);
	return r;
}

int node_custody_download(const struct node_control_options *options,
			  const struct catalog_value *request, bool is_limited,
			  struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *words = catalog_value_get_text(request, "passphrase");
	struct node_hosting_custody_key kept;
	struct catalog_buffer text = {0};
	struct node_custody_state state;
	struct catalog_secret secret;
	int r;

	if (strlen(words) < NODE_PASSPHRASE_BYTES_MIN)
		return node_error_set(ret_error, -EINVAL, "the passphrase needs at least %d bytes",
				      NODE_PASSPHRASE_BYTES_MIN);
	r = node_custody_open(options, &kept, &state, &secret, ret_error);
	if (r == 0 && is_limited &&
	    (r = catalog_store_write(options->store, count_download, NULL)) != 0)
		r = r == -E2BIG ? node_error_refuse(ret_error, NODE_CUSTODY_TOO_MANY_DOWNLOADS,
						    "this host allows %d downloads of keys a day; "
						    "try again after 00:00 UTC",
						    NODE_HOSTING_DOWNLOADS_MAX)
				: node_answer_failed(ret_error, r, READING);
	if (r == 0)
		r = seal(options, &secret, words, &text, ret_error);
	node_keyfile_wipe(&secret);
	kept.downloaded_s = MAX((int64_t)time(NULL), 1);
	if (r == 0)
		r = node_hosting_custody_write(options->dir, &kept, ret_error);
	if (r == 0)
		r = answer_key(&kept, "file", &text, ret_answer, ret_error);
	node_wipe_close(&text);
	return r;
}

/* --- deletion --------------------------------------------------------------------------------- */

struct sweep {
	const struct node_control_options *options;
	uint64_t running_s, deleted, named;
};

static int find_only_copy(const struct node_hosting_custody_key *kept, void *arg)
{
	const struct node_control_options *options = ((struct sweep *)arg)->options;

	return kept->downloaded_s == 0 &&
	       (holder_of(options, kept) != NULL ||
		catalog_charter_member_named(options->charter, kept->member) == NULL);
}

/* The member's details still name this host, so the removal must outlast the key's file. */
static int note_removal(const struct node_control_options *options, const char *name)
{
	const struct catalog_member *member = catalog_charter_member_named(options->charter, name);
	struct catalog_buffer list = {0};
	int r, saved;

	if (member == NULL)
		return 0;
	node_hosting_key_list_read(options->dir, NODE_HOSTING_KEY_LIST_REMOVED, &list);
	r = node_hosting_key_list_add(&list, name, &member->key);
	saved = node_hosting_key_list_save(options->dir, NODE_HOSTING_KEY_LIST_REMOVED, &list,
					   NULL);
	return r != 0 ? r : saved;
}

static int mark_removed(const struct node_hosting_custody_key *kept, void *arg)
{
	struct node_hosting_custody_key marked = *kept;

	marked.retired_s = 1;
	return node_hosting_custody_write(((struct sweep *)arg)->options->dir, &marked, NULL);
}

int node_custody_remove(const struct node_control_options *options, const char *member, bool yes,
			struct node_error *ret_error)
{
	struct sweep sweep = {.options = options};
	int r = yes ? 0 : node_hosting_custody_each(options->dir, member, find_only_copy, &sweep);

	if (r > 0) {
		(void)node_error_set(ret_error, -EPERM,
				     "%s has never downloaded the key that this node keeps, and "
				     "would need a vote of the council to publish elsewhere; add "
				     "--yes to remove it, and to delete the key in 30 days",
				     member);
		return node_error_classify(ret_error, -EPERM, NODE_ERROR_NEEDS_YES, "to remove it");
	}
	if (r == 0)
		r = node_hosting_custody_each(options->dir, member, mark_removed, &sweep);
	if (r == 0)
		r = note_removal(options, member);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot update the kept keys of %s: %s",
				       member, node_error_words(r));
}

/* Why a key is no longer needed, or NULL.  A name that is missing from the host list was removed
 * only if host-remove has marked the key, because the list can be lost with the store. */
static const char *find_reason(const struct node_control_options *options,
			       const struct node_hosting_custody_key *kept, bool is_listed)
{
	const struct catalog_member *member =
		catalog_charter_member_named(options->charter, kept->member);

	if (member != NULL && member->standing == CATALOG_STANDING_EXPELLED)
		return "expelled";
	if (member != NULL && was_named(kept) && holder_of(options, kept) == NULL)
		return "replaced";
	return !is_listed && kept->retired_s > 0 ? "removed" : NULL;
}

static void delete_key(struct sweep *sweep, const struct node_hosting_custody_key *kept,
		       const char *reason)
{
	const struct node_control_options *options = sweep->options;
	struct node_security_fields event;
	char hex[CATALOG_HASH_HEX_BYTES];
	struct node_error error;

	if (node_hosting_custody_delete(options->dir, kept, &error) != 0) {
		node_log_line(options->log, NODE_LOG_WARNING, "%s", error.text);
		return;
	}
	sweep->deleted++;
	node_security_init(&event, "custody-delete", NULL);
	node_security_text(&event, "member", kept->member);
	node_security_text(
		&event, "key",
		sodium_bin2hex(hex, sizeof hex, kept->key.bytes, sizeof kept->key.bytes));
	node_security_text(&event, "reason", reason);
	node_security_write(options->log, &event);
}

static int sweep_key(const struct node_hosting_custody_key *kept, void *arg)
{
	struct sweep *sweep = arg;
	const struct node_control_options *options = sweep->options;
	const struct catalog_member *member = holder_of(options, kept);
	struct node_hosting_custody_key next = *kept;
	struct node_custody_state state = {0};
	struct node_hosting_row row;
	struct catalog_txn *txn;
	const char *reason;
	int listed, r = catalog_store_begin(options->store, &txn);

	if (r != 0)
		return r;
	listed = node_hosting_list_get(txn, kept->member, &row);
	if (member != NULL)
		r = read_state(options, txn, member, kept, &state);
	catalog_store_end(txn);
	if (r != 0 || (listed != 0 && listed != -ENOENT))
		return 0; /* this key stays, and the others are still swept */
	reason = find_reason(options, kept, listed == 0);
	/* The delay begins now, however long the time since the last sweep was. */
	next.retired_s = reason == NULL         ? 0
			 : kept->retired_s <= 1 ? 2
						: kept->retired_s + sweep->running_s;
	next.is_named = kept->is_named ||
			(member != NULL && !was_named(kept) && sweep->named++ < NAMED_MAX);
	if (state.is_released && node_confirm_check_hosted(options, member, "delete", NULL) == 0)
		delete_key(sweep, kept, "ended");
	else if (next.retired_s > NODE_HOSTING_RETIRED_S)
		delete_key(sweep, kept, reason);
	else if (next.retired_s != kept->retired_s || next.is_named != kept->is_named)
		(void)node_hosting_custody_write(options->dir, &next, NULL); /* or the key stays */
	return 0;
}

/* Only running time counts, on the monotonic clock. */
int node_custody_sweep(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct sweep sweep = {.options = options};
	int r;

	(void)request; /* it has no parameters */
	if (options->custody == NULL)
		return node_error_set(ret_error, -ENOENT, "fedcatd is not running; start it first");
	sweep.running_s = MIN((node_clock_ms() - options->custody->swept_ms) / 1000,
			      2 * NODE_CUSTODY_SWEEP_MS / 1000);
	options->custody->swept_ms = node_clock_ms();
	r = node_hosting_custody_each(options->dir, NULL, sweep_key, &sweep);
	if (r == 0 && (*ret_answer = catalog_map_of(
			       "deleted", catalog_value_new_int((int64_t)sweep.deleted))) == NULL)
		r = -ENOMEM;
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot check the kept keys: %s",
				       node_error_words(r));
}
