#include "tools/command/backup/facts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"
#include "node/home/services.h"
#include "node/hosting/custody.h"
#include "node/peer/second_copy.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/tree.h"

#define FACTS     "offsite/facts"
#define RESTORED  "offsite/restored"
#define ID_DIGITS 8
#define SPARE_KEY "council-spare.key"

/* The tag is on the recovery sheet, so neither the admission nor a new key may change it. */
static int append_tag(const char *backup, const struct tools_keys *keys,
		      struct catalog_buffer *text)
{
	const struct catalog_hash *federation = catalog_charter_federation(keys->charter);
	const struct catalog_member *member = keys->member;
	char id[CATALOG_HASH_HEX_BYTES], node[CATALOG_HASH_HEX_BYTES];
	struct catalog_buffer armour = {0}, request = {0};
	struct catalog_member applicant;

	if (member == NULL && tools_tree_read(backup, NODE_DATADIR_JOINING, &armour) == 0 &&
	    catalog_armour_read("JOIN REQUEST", catalog_buffer_span(&armour), &request) == 0 &&
	    catalog_join_read(catalog_buffer_span(&request), federation, &applicant) == 0)
		member = &applicant;
	catalog_buffer_close(&armour);
	catalog_buffer_close(&request);
	catalog_hash_to_hex(federation, id);
	sodium_bin2hex(node, sizeof node, keys->node_key.bytes, 8); /* for a mirror */
	return catalog_buffer_print(text, "tag fedcat-%.16s-%s\n", id,
				    member != NULL ? member->name : node);
}

static int append_lost(const struct tools_call *call, const char *dir, struct catalog_buffer *text)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *lost;
	int r = 0;

	(void)tools_running_ask(dir, "hosted", &answer, &(struct node_error){0}); /* or NULL */
	lost = catalog_value_get(answer, "lost");
	if (lost == NULL && tools_tree_check_absent(dir, NULL, NODE_HOSTING_CUSTODY_DIR, NULL) != 0)
		r = catalog_buffer_print(text, "unchecked-keys\n");
	for (size_t i = 0; r == 0 && i < catalog_value_count(lost); i++) {
		const char *member,
			*problem = catalog_value_text(catalog_value_at(lost, i, &member));

		if (problem == NULL || strcmp(problem, "unlisted") == 0)
			continue;
		r = catalog_buffer_print(text, "lost-key %s\n", member);
		if (!call->json)
			tools_terminal_say(&call->err,
					   "Warning: the kept key of %s is missing or does not "
					   "open; see 'fedcat doctor'.",
					   member);
	}
	catalog_value_free(answer);
	return r;
}

/* The backup is still useful, because the old passphrase opens it. */
static int append_passphrase(const struct tools_call *call, const char *dir,
			     struct catalog_buffer *text)
{
	struct catalog_value *answer = NULL;
	bool is_wrong;

	(void)tools_running_ask(dir, "passphrase", &answer, &(struct node_error){0}); /* or NULL */
	is_wrong = catalog_value_get_text(answer, "problem")[0] != '\0';
	catalog_value_free(answer);
	if (is_wrong && !call->json)
		tools_terminal_say(&call->err, "Warning: the passphrase file does not open all "
					       "keys; see 'fedcat doctor'.");
	return is_wrong ? catalog_buffer_print(text, "wrong-passphrase\n") : 0;
}

int tools_facts_write(const struct tools_call *call, const char *dir, const char *backup,
		      const struct tools_keys *keys, int64_t verified_s,
		      struct node_error *ret_error)
{
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text, "verified %" PRId64 "\n", verified_s);
	char restored[ID_DIGITS + 1];

	if (r == 0)
		r = catalog_buffer_print(&text, "id %08" PRIx32 "\n", randombytes_random());
	if (r == 0 && node_services_read(dir, RESTORED, restored, sizeof restored) != 0)
		r = catalog_buffer_print(&text, "restored %s\n", restored);
	if (r == 0)
		r = append_tag(backup, keys, &text);
	if (r == 0)
		r = append_lost(call, dir, &text);
	if (r == 0)
		r = append_passphrase(call, dir, &text);
	if (r == 0 && tools_tree_check_absent(dir, NULL, SPARE_KEY, NULL) != 0)
		r = catalog_buffer_print(&text, "omitted " SPARE_KEY "\n");
	if (r == 0)
		r = tools_tree_write(backup, FACTS, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot write %s/" FACTS ": %s", backup,
				       node_error_words(r));
}

/* Read a file into text, and return what follows `words` in it, or NULL. */
static const char *find_after(const char *dir, const char *name, const char *words,
			      struct catalog_buffer *text)
{
	const char *found = NULL;

	if (tools_tree_read(dir, name, text) == 0 && catalog_buffer_append(text, "", 1) == 0)
		found = strstr((const char *)text->bytes, words);
	return found != NULL ? found + strlen(words) : NULL;
}

void tools_facts_note_restored(const char *backup, const char *dir)
{
	struct catalog_buffer facts = {0}, alert = {0};
	const char *id = find_after(backup, FACTS, "\nid ", &facts);
	char line[sizeof "\nrestore " + ID_DIGITS];

	(void)tools_tree_unlink(dir, RESTORED); /* usually absent */
	if (id != NULL && strcspn(id, "\n") == ID_DIGITS &&
	    tools_tree_write(dir, RESTORED,
			     (struct catalog_span){(const uint8_t *)id, ID_DIGITS}) == 0) {
		(void)snprintf(line, sizeof line, "\nrestore %.*s", ID_DIGITS, id); /* it fits */
		if (find_after(dir, NODE_SECOND_COPY_ASIDE, line, &alert) != NULL)
			(void)tools_tree_unlink(dir,
						NODE_SECOND_COPY_ASIDE); /* or the upload does */
	}
	catalog_buffer_close(&facts);
	catalog_buffer_close(&alert);
}

void tools_facts_warn(const struct tools_call *call, const char *backup, bool is_new_machine)
{
	struct catalog_buffer text = {0};
	char *rest, *line = NULL;

	if (tools_tree_read(backup, FACTS, &text) == 0 && catalog_buffer_append(&text, "", 1) == 0)
		line = strtok_r((char *)text.bytes, "\n", &rest);
	for (; line != NULL; line = strtok_r(NULL, "\n", &rest))
		if (strncmp(line, "lost-key ", strlen("lost-key ")) == 0)
			tools_terminal_say(
				&call->err,
				"Warning: this backup has no usable kept key of %s. Unless it has "
				"been repaired, restore an earlier backup over this node.",
				line + strlen("lost-key "));
		else if (strcmp(line, "omitted " SPARE_KEY) == 0 && is_new_machine)
			tools_terminal_say(&call->err,
					   "Warning: " SPARE_KEY
					   " was still on the old machine, and backups never "
					   "contain it. If you have no copy, replace its seat with "
					   "'fedcat charter propose --council'.");
	catalog_buffer_close(&text);
}

int64_t tools_facts_verified(const char *backup)
{
	char line[24];

	(void)node_services_read(backup, FACTS, line, sizeof line); /* or "" */
	return strtoll(line + strcspn(line, " "), NULL, 10);
}

bool tools_facts_has_lost_key(const char *backup, const char *member)
{
	char line[CATALOG_MEMBER_NAME_BYTES_MAX + sizeof "lost-key \n"];
	struct catalog_buffer text = {0};
	bool has;

	(void)snprintf(line, sizeof line, "lost-key %s\n", member); /* it fits */
	has = tools_tree_read(backup, FACTS, &text) == 0 && text.len > 0 &&
	      memmem(text.bytes, text.len, line, strlen(line)) != NULL;
	catalog_buffer_close(&text);
	return has;
}
