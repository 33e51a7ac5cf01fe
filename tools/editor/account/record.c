#include "tools/editor/account/record.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/outbox.h"

static struct catalog_value *write_token(const struct editor_token *token)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "hash", token->hash);
	catalog_map_count(&map, "created", (uint64_t)token->created_s);
	catalog_map_count(&map, "expires", (uint64_t)token->expires_s);
	return map;
}

static struct catalog_value *write_reset(const struct editor_reset *reset)
{
	struct catalog_value *map = write_token(&reset->link);

	catalog_map_count(&map, "requested", (uint64_t)reset->requested.wall_s);
	catalog_map_count(&map, "requested_steady", (uint64_t)reset->requested.steady_s);
	catalog_map_text(&map, "epoch", reset->epoch);
	catalog_map_bool(&map, "delayed", reset->is_delayed);
	catalog_map_bool(&map, "officer", reset->is_from_officer);
	return map;
}

static struct catalog_value *write_restored(const struct editor_restoration *restored)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_count(&map, "wall", (uint64_t)restored->start.wall_s);
	catalog_map_count(&map, "steady", (uint64_t)restored->start.steady_s);
	catalog_map_text(&map, "backup", restored->backup);
	catalog_map_bool(&map, "delayed", restored->is_delayed);
	catalog_map_bool(&map, "announced", restored->is_announced);
	return map;
}

static struct catalog_value *write_passkey(const struct editor_passkey *passkey)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "id", passkey->id);
	catalog_map_text(&map, "key", passkey->key);
	catalog_map_text(&map, "label", passkey->label);
	catalog_map_value(&map, "algorithm", catalog_value_new_int(passkey->algorithm));
	catalog_map_count(&map, "counter", (uint64_t)passkey->counter);
	catalog_map_count(&map, "created", (uint64_t)passkey->created_s);
	catalog_map_count(&map, "used", (uint64_t)passkey->used_s);
	return map;
}

int editor_record_write(const struct editor_account *account, struct catalog_buffer *ret_text)
{
	struct catalog_value *map = catalog_map_new();
	struct catalog_value *sessions = catalog_value_new_list();
	struct catalog_value *passkeys = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < COUNT(account->sessions); i++)
		if (account->sessions[i].hash[0] != '\0')
			catalog_map_push(&r, sessions, write_token(&account->sessions[i]));
	for (size_t i = 0; i < account->passkey_count; i++)
		catalog_map_push(&r, passkeys, write_passkey(&account->passkeys[i]));
	catalog_map_text(&map, "name", account->name);
	catalog_map_text(&map, "role", editor_store_role(account));
	catalog_map_text(&map, "email", account->email);
	catalog_map_text(&map, "invited_email", account->invited_email);
	catalog_map_count(&map, "revision", (uint64_t)account->revision);
	catalog_map_count(&map, "tokens_revision", (uint64_t)account->tokens_revision);
	catalog_map_count(&map, "request_tokens_revision",
			  (uint64_t)account->request_tokens_revision);
	catalog_map_text(&map, "language", account->language);
	catalog_map_bool(&map, "declines_monthly", account->declines_monthly);
	catalog_map_bool(&map, "requests", editor_store_reads_requests(account));
	if (account->decides_requests)
		catalog_map_bool(&map, "decides_requests", true);
	catalog_map_text(&map, "handle", account->handle);
	catalog_map_text(&map, "password", account->password);
	catalog_map_bool(&map, "proxy", account->is_proxy);
	catalog_map_count(&map, "created", (uint64_t)account->created_s);
	catalog_map_count(&map, "signed_in", (uint64_t)account->signed_in_s);
	catalog_map_value(&map, "invitation", write_token(&account->invitation));
	catalog_map_count(&map, "recovered", (uint64_t)account->recovered.wall_s);
	catalog_map_count(&map, "recovered_steady", (uint64_t)account->recovered.steady_s);
	if (account->reset.link.hash[0] != '\0')
		catalog_map_value(&map, "reset", write_reset(&account->reset));
	if (account->restored.start.wall_s != 0)
		catalog_map_value(&map, "restored", write_restored(&account->restored));
	catalog_map_value(&map, "sessions", sessions);
	catalog_map_value(&map, "passkeys", passkeys);
	if (r == 0)
		r = map != NULL ? catalog_json_write(map, CATALOG_JSON_INDENTED, ret_text)
				: -ENOMEM;
	catalog_value_free(map);
	return r == 0 ? catalog_buffer_append(ret_text, "\n", 1) : r;
}

static bool read_text(const struct catalog_value *map, const char *key, char *ret_text, size_t room)
{
	const char *text = catalog_value_get_text(map, key);
	size_t len = strlen(text);

	if (len >= room)
		return false;
	memcpy(ret_text, text, len + 1);
	return true;
}

static int64_t read_count(const struct catalog_value *map, const char *key)
{
	return (int64_t)catalog_value_get_count(map, key);
}

static bool read_token(const struct catalog_value *map, struct editor_token *ret_token)
{
	ret_token->created_s = read_count(map, "created");
	ret_token->expires_s = read_count(map, "expires");
	return read_text(map, "hash", ret_token->hash, sizeof ret_token->hash);
}

static bool read_reset(const struct catalog_value *map, struct editor_reset *ret_reset)
{
	ret_reset->requested.wall_s = read_count(map, "requested");
	ret_reset->requested.steady_s = read_count(map, "requested_steady");
	ret_reset->is_delayed = catalog_value_get_bool(map, "delayed");
	ret_reset->is_from_officer = catalog_value_get_bool(map, "officer");
	return read_token(map, &ret_reset->link) &&
	       read_text(map, "epoch", ret_reset->epoch, sizeof ret_reset->epoch);
}

static bool read_restored(const struct catalog_value *map, struct editor_restoration *ret_restored)
{
	ret_restored->start =
		(struct node_age_mark){read_count(map, "wall"), read_count(map, "steady")};
	ret_restored->is_delayed = catalog_value_get_bool(map, "delayed");
	ret_restored->is_announced = catalog_value_get_bool(map, "announced");
	return read_text(map, "backup", ret_restored->backup, sizeof ret_restored->backup);
}

static bool read_passkey(const struct catalog_value *map, struct editor_passkey *ret_passkey)
{
	ret_passkey->algorithm = catalog_value_get_int(map, "algorithm", 0);
	ret_passkey->counter = read_count(map, "counter");
	ret_passkey->created_s = read_count(map, "created");
	ret_passkey->used_s = read_count(map, "used");
	return read_text(map, "id", ret_passkey->id, sizeof ret_passkey->id) &&
	       read_text(map, "key", ret_passkey->key, sizeof ret_passkey->key) &&
	       read_text(map, "label", ret_passkey->label, sizeof ret_passkey->label);
}

static bool read_account(const struct catalog_value *map, struct editor_account *account)
{
	const struct catalog_value *sessions = catalog_value_get(map, "sessions");
	const struct catalog_value *passkeys = catalog_value_get(map, "passkeys");
	const char *role = catalog_value_get_text(map, "role");
	/* Accounts of release 0.3.0 have no address. */
	bool uses_name = catalog_value_get(map, "email") == NULL &&
			 editor_outbox_is_address(catalog_value_get_text(map, "name"));

	memset(account, 0, sizeof *account);
	if (catalog_value_count(sessions) > COUNT(account->sessions) ||
	    catalog_value_count(passkeys) > COUNT(account->passkeys))
		return false;
	editor_store_set_role(account, role);
	account->revision = read_count(map, "revision");
	account->tokens_revision = read_count(map, "tokens_revision");
	account->request_tokens_revision = read_count(map, "request_tokens_revision");
	account->is_proxy = catalog_value_get_bool(map, "proxy");
	account->declines_monthly = catalog_value_get_bool(map, "declines_monthly");
	account->lacks_requests = catalog_value_get(map, "requests") != NULL &&
				  !catalog_value_get_bool(map, "requests");
	account->decides_requests = catalog_value_get_bool(map, "decides_requests") &&
				    !account->is_approver && !account->lacks_requests;
	account->created_s = read_count(map, "created");
	account->signed_in_s = read_count(map, "signed_in");
	account->recovered.wall_s = read_count(map, "recovered");
	account->recovered.steady_s = read_count(map, "recovered_steady");
	account->passkey_count = catalog_value_count(passkeys);
	for (size_t i = 0; i < catalog_value_count(sessions); i++)
		if (!read_token(catalog_value_at(sessions, i, NULL), &account->sessions[i]))
			return false;
	for (size_t i = 0; i < account->passkey_count; i++)
		if (!read_passkey(catalog_value_at(passkeys, i, NULL), &account->passkeys[i]))
			return false;
	return strcmp(role, editor_store_role(account)) == 0 &&
	       read_token(catalog_value_get(map, "invitation"), &account->invitation) &&
	       read_restored(catalog_value_get(map, "restored"), &account->restored) &&
	       read_reset(catalog_value_get(map, "reset"), &account->reset) &&
	       read_text(map, uses_name ? "name" : "email", account->email,
			 sizeof account->email) &&
	       read_text(map, "invited_email", account->invited_email,
			 sizeof account->invited_email) &&
	       read_text(map, "language", account->language, sizeof account->language) &&
	       read_text(map, "handle", account->handle, sizeof account->handle) &&
	       read_text(map, "password", account->password, sizeof account->password) &&
	       read_text(map, "name", account->name, sizeof account->name) &&
	       editor_store_is_name(account->name);
}

int editor_record_read(struct catalog_span text, struct editor_account *ret_account)
{
	struct catalog_value *map = NULL;
	int r = catalog_json_read(text, &map, NULL);

	if (r == -E2BIG || (r == 0 && !read_account(map, ret_account)))
		r = -EBADMSG;
	catalog_value_free(map);
	return r;
}

static void add_time(struct catalog_value **map, const char *key, int64_t time_s)
{
	if (time_s > 0)
		catalog_map_time(map, key, time_s);
	else
		catalog_map_null(map, key);
}

struct catalog_value *editor_record_describe(const struct editor_account *account)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "name", account->name);
	catalog_map_text(&map, "role", editor_store_role(account));
	catalog_map_text(&map, "email", account->email[0] != '\0' ? account->email : NULL);
	catalog_map_text(&map, "state", editor_store_state(account));
	catalog_map_bool(&map, "password", account->password[0] != '\0');
	catalog_map_count(&map, "passkeys", account->passkey_count);
	catalog_map_bool(&map, "proxy", account->is_proxy);
	catalog_map_bool(&map, "requests", editor_store_reads_requests(account));
	catalog_map_bool(&map, "decides_requests", editor_store_decides_requests(account));
	add_time(&map, "created", account->created_s);
	add_time(&map, "signed_in", account->signed_in_s);
	add_time(&map, "expires", account->invitation.expires_s);
	return map;
}

int editor_record_collect(const struct editor_account *account, void *by_name)
{
	return catalog_value_set(by_name, account->name, editor_record_describe(account));
}
