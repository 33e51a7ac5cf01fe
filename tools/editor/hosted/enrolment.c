#include "tools/editor/hosted/enrolment.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"
#include "node/file.h"
#include "node/home/state.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/state.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/settings.h"

#define INVITATION_FILE "invitation" /* an `admit` change without a key */
#define NEXT_KEY_FILE   "next-key"   /* 32 bytes */
#define FILE_BYTES_MAX  ((size_t)2 * CATALOG_JOIN_BYTES_MAX)
#define ARMOUR          "JOIN REQUEST"
#define KEYS_MAX        32 /* a further key replaces any one of them */

static struct editor_state_file keys_file =
	EDITOR_STATE_FILE(EDITOR_ENROLMENT_KEYS_FILE, (size_t)KEYS_MAX * 128, true);

/* --- files ------------------------------------------------------------------------------------ */

/* A missing or oversized file is read as empty. */
static int read_file(const char *dir, const char *name, struct catalog_buffer *ret_bytes)
{
	int r, fd = editor_directory_open(dir, NULL, false);

	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	r = editor_directory_read(fd, name, FILE_BYTES_MAX, ret_bytes);
	(void)close(fd); /* only read */
	if (r != 0)
		ret_bytes->len = 0;
	return r == -ENOENT || r == -E2BIG ? 0 : r;
}

/* Empty content deletes the file. */
static int write_file(const char *dir, const char *name, struct catalog_span bytes)
{
	int r, fd = editor_directory_open(dir, NULL, false);

	if (fd < 0)
		return fd;
	r = flock(fd, LOCK_EX) == 0 ? 0 : -errno;
	if (r == 0 && bytes.len > 0)
		r = editor_directory_replace(fd, name, bytes);
	else if (r == 0 && unlinkat(fd, name, 0) != 0 && errno != ENOENT)
		r = -errno;
	(void)close(fd); /* a directory */
	return r;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* Without an invitation, the name of *ret_applicant is empty. */
static int read_invitation(const char *dir, struct catalog_member *ret_applicant)
{
	struct catalog_change *change = malloc(sizeof *change);
	struct catalog_buffer bytes = {0};
	int r = change != NULL ? read_file(dir, INVITATION_FILE, &bytes) : -ENOMEM;

	*ret_applicant = (struct catalog_member){0};
	if (r == 0 && bytes.len > 0 &&
	    catalog_change_decode(catalog_buffer_span(&bytes), change, NULL) == 0 &&
	    change->verb == CATALOG_CHANGE_ADMIT)
		*ret_applicant = change->as.admit;
	catalog_buffer_close(&bytes);
	free(change);
	return r;
}

static bool is_as_invited(const struct catalog_member *asking, const struct catalog_member *invited)
{
	return strcmp(asking->name, invited->name) == 0 &&
	       strcmp(asking->title, invited->title) == 0 &&
	       strcmp(asking->country, invited->country) == 0 &&
	       strcmp(asking->sector, invited->sector) == 0 && asking->address_count == 0 &&
	       asking->node_count == 0;
}

/* Verify a request and give its key to the applicant.  Only the verified block is appended to
 * ret_text, which may be NULL, so that no other request can reach the council with it. */
static int verify(const struct catalog_charter *charter, struct catalog_span text,
		  struct catalog_member *applicant, struct catalog_buffer *ret_text)
{
	struct catalog_buffer request = {0};
	struct catalog_member asking;
	int r = text.len > 0 ? catalog_armour_read(ARMOUR, text, &request) : -EBADMSG;

	if (r == 0)
		r = catalog_join_read(catalog_buffer_span(&request),
				      catalog_charter_federation(charter), &asking);
	if (r == 0 && !is_as_invited(&asking, applicant))
		r = -ESTALE;
	if (r == 0)
		applicant->key = asking.key;
	if (r == 0 && ret_text != NULL)
		r = catalog_armour_write(ARMOUR, catalog_buffer_span(&request), ret_text);
	catalog_buffer_close(&request);
	return r;
}

bool editor_enrolment_had_key(const struct catalog_charter *charter,
			      const struct catalog_member *member, const struct catalog_key *key)
{
	struct catalog_charter_line line;

	for (size_t i = 0; catalog_charter_line(charter, member->index, i, &line) == 0; i++)
		if (memcmp(&line.key, key, sizeof *key) == 0)
			return true;
	return memcmp(&member->key, key, sizeof *key) == 0;
}

/* Anyone can copy a public key, so its adoption does not show that the tenant is the member. */
static int read_next_key(const char *dir, const struct catalog_charter *charter,
			 struct editor_enrolment *enrolment)
{
	struct catalog_buffer bytes = {0};
	int r = read_file(dir, NEXT_KEY_FILE, &bytes);

	if (r == 0 && bytes.len == sizeof enrolment->next_key.bytes) {
		memcpy(enrolment->next_key.bytes, bytes.bytes, bytes.len);
		enrolment->has_next_key =
			!editor_enrolment_had_key(charter, enrolment->member, &enrolment->next_key);
	}
	catalog_buffer_close(&bytes);
	return r;
}

/* A motion can name a key that the applicant has replaced before that motion reached this host. */
static int find_earlier_key(const char *dir, const struct catalog_charter *charter,
			    struct editor_enrolment *enrolment)
{
	struct catalog_value *keys = NULL;
	int r = editor_state_read(dir, &keys_file, &keys, NULL);

	for (size_t i = 0; i < catalog_value_count(keys); i++) {
		struct catalog_key key;
		const char *hex = "";

		(void)catalog_value_at(keys, i, &hex); /* any keeper will do */
		if (sodium_hex2bin(key.bytes, sizeof key.bytes, hex, strlen(hex), NULL, NULL,
				   NULL) != 0 ||
		    strlen(hex) != 2 * sizeof key.bytes ||
		    !editor_enrolment_had_key(charter, enrolment->member, &key))
			continue;
		enrolment->step = EDITOR_ENROLMENT_ADMITTED;
		enrolment->has_next_key = enrolment->has_request;
		enrolment->next_key = enrolment->applicant.key;
		enrolment->applicant.key = key;
		break;
	}
	catalog_value_free(keys);
	return r;
}

int editor_enrolment_read(const char *dir, const char *name, const struct catalog_charter *charter,
			  struct editor_enrolment *ret_enrolment,
			  struct catalog_buffer *ret_request)
{
	const struct catalog_member *member = catalog_charter_member_named(charter, name);
	struct catalog_member *applicant = &ret_enrolment->applicant;
	struct catalog_buffer text = {0};
	bool has_request = false;
	int r;

	*ret_enrolment = (struct editor_enrolment){.member = member};
	r = read_invitation(dir, applicant);
	if (r == 0)
		r = read_file(dir, EDITOR_ENROLMENT_REQUEST_FILE, &text);
	if (r == 0) {
		r = verify(charter, catalog_buffer_span(&text), applicant, ret_request);
		has_request = r == 0;
		r = r == -ENOMEM ? r : 0;
	}
	catalog_buffer_close(&text);
	ret_enrolment->has_request = has_request;
	if (member == NULL)
		ret_enrolment->step = has_request                  ? EDITOR_ENROLMENT_WAITING
				      : applicant->name[0] != '\0' ? EDITOR_ENROLMENT_INVITED
								   : EDITOR_ENROLMENT_UNINVITED;
	else
		ret_enrolment->step =
			applicant->name[0] == '\0' ? EDITOR_ENROLMENT_MEMBER
			: has_request && editor_enrolment_had_key(charter, member, &applicant->key)
				? EDITOR_ENROLMENT_ADMITTED
				: EDITOR_ENROLMENT_TAKEN;
	if (r == 0 && ret_enrolment->step == EDITOR_ENROLMENT_TAKEN)
		r = find_earlier_key(dir, charter, ret_enrolment);
	return r == 0 && member != NULL ? read_next_key(dir, charter, ret_enrolment) : r;
}

bool editor_enrolment_describes(const struct editor_enrolment *enrolment,
				const struct catalog_member *member)
{
	return strcasecmp(enrolment->applicant.title, member->title) == 0 &&
	       strcmp(enrolment->applicant.country, member->country) == 0;
}

bool editor_enrolment_is_owner(const char *dir, const char *id)
{
	struct catalog_buffer owner = {0};
	bool is_owner = read_file(dir, EDITOR_ENROLMENT_OWNER_FILE, &owner) == 0 && owner.len > 0 &&
			owner.len == strlen(id) && memcmp(owner.bytes, id, owner.len) == 0;

	catalog_buffer_close(&owner);
	return is_owner;
}

bool editor_enrolment_has_owner(const char *dir)
{
	struct catalog_buffer owner = {0};
	bool has_owner = read_file(dir, EDITOR_ENROLMENT_OWNER_FILE, &owner) == 0 && owner.len > 0;

	catalog_buffer_close(&owner);
	return has_owner;
}

bool editor_enrolment_was_kept(const char *dir, const struct catalog_key *key)
{
	struct catalog_value *keys = NULL;
	bool was_kept = editor_state_read(dir, &keys_file, &keys, NULL) == 0 &&
			strcmp(catalog_value_get_text(keys, editor_enrolment_key_text(key).hex),
			       "host") == 0;

	catalog_value_free(keys);
	return was_kept;
}

const struct catalog_value *editor_enrolment_find_motion(const struct catalog_value *council,
							 const char *key)
{
	const struct catalog_value *motions = catalog_value_get(council, "motions");

	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL);

		if (strcmp(catalog_value_get_text(motion, "state"), "open") == 0 &&
		    catalog_values_find(catalog_value_get(motion, "changes"), "key", key) != NULL)
			return motion;
	}
	return NULL;
}

/* --- changing --------------------------------------------------------------------------------- */

static int end_unused_offer(const char *dir)
{
	int fd = editor_directory_open(dir, EDITOR_STORE_DIR, false);

	if (fd == -ENOENT)
		return write_file(dir, EDITOR_ENROLMENT_OWNER_FILE, (struct catalog_span){0});
	return fd < 0 ? fd : close(fd);
}

int editor_enrolment_invite(const char *node_dir, const struct catalog_member *applicant)
{
	struct catalog_change *change = calloc(1, sizeof *change);
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r;

	if (change == NULL)
		return -ENOMEM;
	change->verb = CATALOG_CHANGE_ADMIT;
	change->as.admit = *applicant;
	r = catalog_change_encode(change, &bytes);
	if (r == 0)
		r = editor_directory_make(node_dir, applicant->name, dir);
	if (r == 0)
		r = end_unused_offer(dir);
	if (r == 0)
		r = write_file(dir, INVITATION_FILE, catalog_buffer_span(&bytes));
	catalog_buffer_close(&bytes);
	free(change);
	return r;
}

int editor_enrolment_set_aside(const char *node_dir, const char *member,
			       char ret_name[EDITOR_ENROLMENT_ASIDE_BYTES])
{
	char dir[NODE_DATADIR_PATH_BYTES], from[128];
	int r = editor_directory_make(node_dir, NULL, dir);
	int to = r == 0 ? editor_directory_open(dir, strchr(NODE_STATE_SET_ASIDE, '/') + 1, true)
			: r;
	long long now_s = time(NULL);

	if (to < 0)
		return to;
	do
		(void)snprintf(ret_name, EDITOR_ENROLMENT_ASIDE_BYTES, "%s.%lld", member,
			       now_s++); /* it fits */
	while (faccessat(to, ret_name, F_OK, AT_SYMLINK_NOFOLLOW) == 0);
	(void)snprintf(from, sizeof from, "../" EDITOR_HOSTED_DIR "/%s", member); /* likewise */
	r = node_file_move(to, from, ret_name, NODE_FILE_REPLACE);
	(void)close(to); /* a directory */
	return r;
}

bool editor_enrolment_had_owner(const char *node_dir, const char *member)
{
	char pattern[128];
	glob_t found = {0};
	size_t count;

	(void)snprintf(pattern, sizeof pattern, "/" NODE_STATE_SET_ASIDE "/%s.*",
		       member);                           /* fits */
	(void)tools_tree_find(node_dir, pattern, &found); /* or none */
	count = found.gl_pathc;
	globfree(&found);
	return count > 0;
}

/* A key that the council has replaced may be stolen. */
static bool has_replaced_key(const struct catalog_charter *charter,
			     const struct catalog_member *applicant)
{
	const struct catalog_member *member =
		catalog_charter_member_named(charter, applicant->name);

	return member != NULL && memcmp(&member->key, &applicant->key, sizeof member->key) != 0 &&
	       editor_enrolment_had_key(charter, member, &applicant->key);
}

int editor_enrolment_note_key(const char *dir, const struct catalog_key *key, bool is_kept)
{
	struct editor_enrolment_key_text text = editor_enrolment_key_text(key);
	struct editor_state keys;
	const char *dropped = "";
	int r = editor_state_open(dir, &keys_file, &keys, NULL);

	if (r == 0 && catalog_value_get(keys.map, text.hex) == NULL) {
		if (catalog_value_count(keys.map) >= KEYS_MAX &&
		    catalog_value_at(keys.map, 0, &dropped) != NULL)
			catalog_value_free(catalog_value_take(keys.map, dropped));
		catalog_map_named(&keys.map, text.hex,
				  catalog_value_new_string(is_kept ? "host" : "member"));
		r = editor_state_save(&keys, NULL);
	}
	editor_state_close(&keys);
	return r;
}

int editor_enrolment_request(const char *dir, const struct catalog_charter *charter,
			     struct catalog_span text, bool is_kept, struct catalog_key *ret_key)
{
	struct catalog_buffer verified = {0};
	struct catalog_member applicant;
	int r = read_invitation(dir, &applicant);

	if (r == 0)
		r = verify(charter, text, &applicant, &verified);
	if (r == 0 && has_replaced_key(charter, &applicant))
		r = -ESTALE;
	if (r == 0)
		r = editor_enrolment_note_key(dir, &applicant.key, is_kept);
	if (r == 0)
		r = write_file(dir, EDITOR_ENROLMENT_REQUEST_FILE, catalog_buffer_span(&verified));
	*ret_key = applicant.key;
	catalog_buffer_close(&verified);
	return r;
}

int editor_enrolment_finish(const char *dir)
{
	int r = write_file(dir, INVITATION_FILE, (struct catalog_span){0});

	return r != 0 ? r
		      : write_file(dir, EDITOR_ENROLMENT_REQUEST_FILE, (struct catalog_span){0});
}

int editor_enrolment_set_next_key(const char *dir, const struct catalog_key *key)
{
	return write_file(dir, NEXT_KEY_FILE,
			  key != NULL ? (struct catalog_span){key->bytes, sizeof key->bytes}
				      : (struct catalog_span){0});
}

struct editor_enrolment_key_text editor_enrolment_key_text(const struct catalog_key *key)
{
	struct editor_enrolment_key_text text;
	const char *hex = sodium_bin2hex(text.hex, sizeof text.hex, key->bytes, sizeof key->bytes);

	(void)snprintf(text.fingerprint, sizeof text.fingerprint, "%.4s %.4s %.4s %.4s", hex,
		       hex + 4, hex + 8, hex + 12); /* it fits */
	return text;
}
