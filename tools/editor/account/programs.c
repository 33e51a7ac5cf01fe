#include "tools/editor/account/programs.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/account/state.h"

constexpr int64_t USE_PRECISION_S = 60;

const char *const editor_programs_rights[3] = {"preview", "publish", "requests"};

/* Both map the id of a token to its record, or to the time of its last use. */
static struct editor_state_file tokens_file =
	EDITOR_STATE_FILE("tokens.json", EDITOR_PROGRAMS_MAX * 2048, true);
static struct editor_state_file use_file =
	EDITOR_STATE_FILE("token-use.json", EDITOR_PROGRAMS_MAX * 128, true);

struct catalog_value *editor_programs_name_rights(unsigned rights)
{
	struct catalog_value *names = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < COUNT(editor_programs_rights); i++)
		if ((rights & 1u << i) != 0)
			catalog_map_push(&r, names,
					 catalog_value_new_string(editor_programs_rights[i]));
	if (r == 0)
		return names;
	catalog_value_free(names);
	return NULL;
}

static void read_program(const char *id, const struct catalog_value *record,
			 struct editor_program *ret_program)
{
	*ret_program =
		(struct editor_program){.expires_s = catalog_value_get_int(record, "expires", 0)};
	(void)snprintf(ret_program->id, sizeof ret_program->id, "%s", id); /* both fit */
	(void)snprintf(ret_program->name, sizeof ret_program->name, "%s",
		       catalog_value_get_text(record, "name"));
	for (size_t i = 0; i < COUNT(editor_programs_rights); i++)
		if (catalog_values_contain_text(catalog_value_get(record, "rights"),
						editor_programs_rights[i]))
			ret_program->rights |= 1u << i;
}

static bool is_backed(const struct catalog_value *record, unsigned rights,
		      const struct editor_account *creator)
{
	int64_t revision = catalog_value_get_int(record, "revision", -1);

	return strcmp(catalog_value_get_text(record, "handle"), creator->handle) == 0 &&
	       creator->is_approver && revision >= creator->tokens_revision &&
	       ((rights & EDITOR_RIGHT_REQUESTS) == 0 ||
		(editor_store_decides_requests(creator) &&
		 revision >= creator->request_tokens_revision));
}

static int read_token(const char *dir, const char *id, const struct catalog_value *record,
		      const struct catalog_value *uses, struct editor_program_token *ret_token,
		      struct node_error *error)
{
	struct editor_account creator;
	int r;

	*ret_token = (struct editor_program_token){
		.created_s = catalog_value_get_int(record, "created", 0),
		.used_s = catalog_value_get_int(uses, id, 0),
		.is_end_announced = catalog_value_get_bool(record, "ended")};
	read_program(id, record, &ret_token->program);
	(void)snprintf(ret_token->creator, sizeof ret_token->creator, "%s",
		       catalog_value_get_text(record, "creator")); /* it fits */
	r = editor_store_read(dir, ret_token->creator, &creator);
	if (r != 0 && r != -ENOENT && r != -EBADMSG)
		return node_error_set(error, -EIO, "cannot read the accounts: %s",
				      node_error_words(r));
	if (!ret_token->is_end_announced && ret_token->program.expires_s <= time(NULL))
		ret_token->state = EDITOR_PROGRAM_EXPIRED;
	else if (ret_token->is_end_announced || r != 0 ||
		 !is_backed(record, ret_token->program.rights, &creator))
		ret_token->state = EDITOR_PROGRAM_ENDED;
	return 0;
}

static int compare_age(const void *a, const void *b)
{
	const struct editor_program_token *one = a, *other = b;

	return one->created_s != other->created_s ? (one->created_s < other->created_s ? 1 : -1)
						  : strcmp(one->program.name, other->program.name);
}

int editor_programs_list(const char *dir, struct editor_program_tokens *ret_tokens,
			 struct node_error *ret_error)
{
	struct catalog_value *records = NULL, *uses = NULL;
	int r = editor_state_read(dir, &tokens_file, &records, ret_error);

	if (catalog_value_count(records) > 0)
		r = editor_state_read(dir, &use_file, &uses, ret_error);
	ret_tokens->count = 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(records) && i < EDITOR_PROGRAMS_MAX;
	     i++) {
		const char *id;
		const struct catalog_value *record = catalog_value_at(records, i, &id);

		r = read_token(dir, id, record, uses, &ret_tokens->items[i], ret_error);
		ret_tokens->count += r == 0;
	}
	qsort(ret_tokens->items, ret_tokens->count, sizeof *ret_tokens->items, compare_age);
	catalog_value_free(records);
	catalog_value_free(uses);
	return r;
}

/* --- using a token ---------------------------------------------------------------------------- */

/* Also forgets the tokens that are not in records.  A full disk must not lock a program out. */
static void note_use(const char *dir, const struct catalog_value *records, const char *used_id)
{
	struct catalog_value *times = catalog_map_new();
	struct editor_state state;
	int r = editor_state_open(dir, &use_file, &state, NULL);

	for (size_t i = 0; i < catalog_value_count(records); i++) {
		const char *id;

		(void)catalog_value_at(records, i, &id); /* only the key is needed */
		catalog_map_named(
			&times, id,
			catalog_value_new_int(strcmp(id, used_id) == 0
						      ? time(NULL)
						      : catalog_value_get_int(state.map, id, 0)));
	}
	catalog_value_free(state.map);
	state.map = times;
	if (r == 0)
		(void)editor_state_save(&state, NULL);
	editor_state_close(&state);
}

static const struct catalog_value *find(const struct catalog_value *records, const char *text,
					const char **ret_id)
{
	struct catalog_hash hash, stored;

	catalog_hash_of(text, strlen(text), &hash);
	for (size_t i = 0; i < catalog_value_count(records); i++) {
		const struct catalog_value *record = catalog_value_at(records, i, ret_id);

		if (catalog_hash_from_hex(catalog_value_get_text(record, "hash"), &stored) == 0 &&
		    sodium_memcmp(&hash, &stored, sizeof hash) == 0)
			return record;
	}
	return NULL;
}

int editor_programs_use(const char *dir, const char *text, struct editor_program_token *ret_token,
			struct node_error *ret_error)
{
	struct catalog_value *records = NULL, *uses = NULL;
	const char *id = "", *problem = NULL;
	int r = editor_state_read(dir, &tokens_file, &records, ret_error);
	const struct catalog_value *record = find(records, text, &id);

	if (r == 0 && record == NULL)
		problem = "is unknown to this member, or has been revoked";
	else if (r == 0 && (r = editor_state_read(dir, &use_file, &uses, ret_error)) == 0 &&
		 (r = read_token(dir, id, record, uses, ret_token, ret_error)) == 0) {
		if (ret_token->state == EDITOR_PROGRAM_EXPIRED)
			problem = "has expired";
		else if (ret_token->state == EDITOR_PROGRAM_ENDED)
			problem = "has ended, because its creator's account was removed, reset, "
				  "restored from a backup or lost a right";
		else if (llabs(time(NULL) - ret_token->used_s) >= USE_PRECISION_S)
			note_use(dir, records, id);
	}
	catalog_value_free(records);
	catalog_value_free(uses);
	return problem == NULL
		       ? r
		       : node_error_set(
				 ret_error, -EKEYREJECTED,
				 "the token %s; create a new one under " EDITOR_PROGRAMS_PAGE,
				 problem);
}

/* --- changes ---------------------------------------------------------------------------------- */

static int check_room(const char *dir, const char *name, struct node_error *error)
{
	struct editor_program_tokens tokens;
	int r = editor_programs_list(dir, &tokens, error);

	for (size_t i = 0; r == 0 && i < tokens.count; i++)
		if (tokens.items[i].state == EDITOR_PROGRAM_ACTIVE &&
		    strcmp(tokens.items[i].program.name, name) == 0)
			r = node_error_set(error, -EEXIST, "another token has this name");
	return r == 0 && tokens.count == EDITOR_PROGRAMS_MAX
		       ? node_error_set(error, -EMLINK, "too many tokens")
		       : r;
}

int editor_programs_add(const char *dir, const struct editor_account *creator,
			struct editor_program *program, char ret_text[NODE_TOKENS_TEXT_BYTES],
			struct node_error *ret_error)
{
	uint8_t id[EDITOR_PROGRAM_ID_BYTES / 2];
	struct editor_state state;
	int r = editor_state_open(dir, &tokens_file, &state, ret_error);

	if (r == 0 && (r = check_room(dir, program->name, ret_error)) == 0) {
		struct catalog_value *record = catalog_map_new();
		struct catalog_hash hash;

		randombytes_buf(id, sizeof id);
		sodium_bin2hex(program->id, sizeof program->id, id, sizeof id);
		node_tokens_make(ret_text, &hash);
		catalog_map_text(&record, "name", program->name);
		catalog_map_value(&record, "rights", editor_programs_name_rights(program->rights));
		catalog_map_hash(&record, "hash", &hash);
		catalog_map_text(&record, "creator", creator->name);
		catalog_map_text(&record, "handle", creator->handle);
		catalog_map_count(&record, "revision", (uint64_t)creator->revision);
		catalog_map_count(&record, "created", (uint64_t)time(NULL));
		catalog_map_count(&record, "expires", (uint64_t)program->expires_s);
		catalog_map_named(&state.map, program->id, record);
		r = editor_state_save(&state, ret_error);
	}
	editor_state_close(&state);
	return r;
}

int editor_programs_remove(const char *dir, const char *id, struct editor_program *ret_program,
			   struct node_error *ret_error)
{
	struct editor_state state;
	int r = editor_state_open(dir, &tokens_file, &state, ret_error);
	struct catalog_value *record = r == 0 ? catalog_value_take(state.map, id) : NULL;

	if (record != NULL) {
		read_program(id, record, ret_program);
		r = editor_state_save(&state, ret_error);
	} else if (r == 0) {
		r = node_error_set(ret_error, -ENOENT, "the token has been revoked already");
	}
	catalog_value_free(record);
	editor_state_close(&state);
	return r;
}

int editor_programs_mark_announced(const char *dir, const char *id, struct node_error *ret_error)
{
	struct editor_state state;
	int r = editor_state_open(dir, &tokens_file, &state, ret_error);
	struct catalog_value *record = r == 0 ? catalog_value_take(state.map, id) : NULL;

	if (record != NULL) {
		catalog_map_bool(&record, "ended", true);
		catalog_map_named(&state.map, id, record);
		r = editor_state_save(&state, ret_error);
	}
	editor_state_close(&state);
	return r;
}
