#include "tools/editor/inbox/terms_copy.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/stored.h"
#include "node/clock.h"
#include "node/source/gate.h"
#include "tools/command/call.h"

int editor_inbox_terms_digest(const struct catalog_value *listing,
			      char ret_digest[CATALOG_HASH_HEX_BYTES])
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_buffer bytes = {0};
	struct catalog_hash hash;
	int r = catalog_buffer_append(&bytes, "", 1);

	for (size_t i = 0; i <= catalog_value_count(files); i++) {
		const struct catalog_value *part =
			i == 0 ? listing : catalog_value_at(files, i - 1, NULL);
		struct node_field term;

		for (size_t n = 0; r == 0 && node_gate_term(part, n, &term); n++) {
			if (term.value[NODE_FIELDS_LISTING] == NULL)
				continue;
			r = catalog_buffer_print(&bytes, "%zu/%s", i,
						 term.subkey != NULL ? term.subkey : term.key);
			if (r == 0)
				r = catalog_value_encode(term.value[NODE_FIELDS_LISTING], &bytes);
		}
	}
	catalog_hash_of_parts(&(struct catalog_span){bytes.bytes, bytes.len}, 1, &hash);
	catalog_hash_to_hex(&hash, ret_digest);
	catalog_buffer_close(&bytes);
	return r;
}

/* The fields of the digest and the credit lines, of a dataset or a file. */
static struct catalog_value *copy_part(const struct catalog_value *part)
{
	const struct catalog_value *all = catalog_value_get(part, "extra");
	struct catalog_value *copy = catalog_value_new_map(), *extra = catalog_value_new_map();
	struct node_field term;

	for (size_t n = 0; node_gate_term(part, n, &term); n++)
		if (term.value[NODE_FIELDS_LISTING] != NULL)
			catalog_map_named(term.subkey != NULL ? &extra : &copy,
					  term.subkey != NULL ? term.subkey : term.key,
					  catalog_value_clone(term.value[NODE_FIELDS_LISTING]));
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const char *key = "";
		const struct catalog_value *value = catalog_value_at(all, i, &key);

		if (strstr(key, "licenseAttributionByText") != NULL)
			catalog_map_named(&extra, key, catalog_value_clone(value));
	}
	if (extra == NULL || catalog_value_count(extra) > 0)
		catalog_map_value(&copy, "extra", extra);
	else
		catalog_value_free(extra);
	return copy;
}

/* A copyright notice is no restriction if it names the publisher or the first creator. */
static void copy_owners(int *r, struct catalog_value *copy, const struct catalog_value *listing)
{
	const struct catalog_value *publisher =
		catalog_value_get(catalog_value_get(listing, "publisher"), "name");
	const struct catalog_value *creator = catalog_value_get(
		catalog_value_first(catalog_value_get(listing, "creator")), "name");

	if (publisher != NULL)
		catalog_map_put(r, copy, "publisher",
				catalog_map_of("name", catalog_value_clone(publisher)));
	if (creator != NULL) {
		struct catalog_value *list = catalog_value_new_list();

		catalog_map_push(r, list, catalog_map_of("name", catalog_value_clone(creator)));
		catalog_map_put(r, copy, "creator", list);
	}
}

int editor_inbox_terms_copy(const struct catalog_value *listing, struct catalog_buffer *ret_text)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	int r = 0;
	struct catalog_value *copy = catalog_map_check(&r, copy_part(listing));

	if (files != NULL) {
		struct catalog_value *list = catalog_value_new_list();

		for (size_t i = 0; i < catalog_value_count(files); i++)
			catalog_map_push(&r, list, copy_part(catalog_value_at(files, i, NULL)));
		catalog_map_put(&r, copy, "distribution", list);
	}
	copy_owners(&r, copy, listing);
	if (r == 0)
		r = catalog_json_write(copy, CATALOG_JSON_COMPACT, ret_text);
	catalog_value_free(copy);
	if (ret_text->len > EDITOR_INBOX_COPY_MAX)
		ret_text->len = 0;
	return r != 0 ? r : catalog_buffer_append(ret_text, "", 1);
}

/* As editor_inbox_terms_current(), but also for the request's own entry. */
static int fetch(struct node_client *client, const char *member,
		 const struct editor_inbox_request *stored, bool is_current,
		 struct catalog_value **ret_listing)
{
	struct catalog_value *message, *answer = NULL;
	char digest[CATALOG_HASH_HEX_BYTES];
	int r;

	*ret_listing = NULL;
	if (client == NULL)
		return -ENOTCONN;
	message = tools_call_request(is_current ? "show" : "version");
	catalog_map_text(&message, "id", stored->listing);
	catalog_map_text(&message, "member", member);
	if (!is_current)
		catalog_map_count(&message, "entry", stored->terms.entry - 1);
	r = node_client_call(client, message, &answer, NULL);
	*ret_listing = r == 0 ? catalog_value_take(answer, "listing") : NULL;
	if (r == 0 && catalog_value_type(*ret_listing) != CATALOG_VALUE_MAP)
		r = -ENOENT; /* withdrawn */
	catalog_value_free(answer);
	if (r == 0)
		r = editor_inbox_terms_digest(*ret_listing, digest);
	return r == 0 && strcmp(digest, stored->terms.digest) != 0 ? -ESTALE : r;
}

int editor_inbox_terms_current(struct node_client *client, const char *member,
			       const struct editor_inbox_request *stored,
			       struct catalog_value **ret_listing)
{
	return fetch(client, member, stored, true, ret_listing);
}

int editor_inbox_terms_find(struct node_client *client, const char *member,
			    const struct editor_inbox_request *stored,
			    struct catalog_value **ret_listing)
{
	const struct catalog_span copy = {(const uint8_t *)stored->terms.copy,
					  strlen(stored->terms.copy)};
	int r;

	if (stored->terms.entry == 0)
		return -ENOENT;
	if (stored->terms.copy[0] == '{' && catalog_json_read(copy, ret_listing, NULL) == 0)
		return 0;
	r = fetch(client, member, stored, true, ret_listing);
	if (r == -ESTALE || r == -ENOENT) {
		catalog_value_free(*ret_listing);
		/* After a restore, the number can belong to another entry: -ESTALE. */
		r = fetch(client, member, stored, false, ret_listing);
	}
	if (r != 0)
		catalog_map_drop(ret_listing);
	return r == -ESTALE ? -ENOENT : r;
}

struct filling {
	struct node_client *client;
	const char *member, *dir;
	uint64_t deadline_ms;
};

static bool needs_copy(const struct editor_inbox_request *stored)
{
	return stored->terms.copy[0] == '\0' && !stored->is_erased;
}

static int set_copy(void *text, struct editor_inbox_request *stored)
{
	if (needs_copy(stored))
		stored->terms.copy = text;
	return 0;
}

static int fill(void *arg, const struct editor_inbox_request *stored)
{
	const struct filling *filling = arg;
	struct catalog_value *listing = NULL;
	struct catalog_buffer text = {0};
	int r = needs_copy(stored) ? editor_inbox_terms_find(filling->client, filling->member,
							     stored, &listing)
				   : -ENOENT;

	if (r == 0)
		r = editor_inbox_terms_copy(listing, &text);
	if (r == 0 && text.len > 1) {
		r = editor_inbox_update(filling->dir, stored->id, set_copy, text.bytes, NULL);
		if (r == 0 && node_clock_ms() >= filling->deadline_ms)
			r = -EAGAIN;
	}
	catalog_buffer_close(&text);
	catalog_value_free(listing);
	return r == -ENOENT || r == CATALOG_HIDDEN_ERROR || r == CATALOG_HOLE_ERROR ||
			       r == CATALOG_STORED_INVALID_ERROR
		       ? 0
		       : r;
}

int editor_inbox_terms_fill(struct node_client *client, const char *member, const char *dir,
			    uint64_t deadline_ms)
{
	return editor_inbox_each(dir, fill, &(struct filling){client, member, dir, deadline_ms});
}
