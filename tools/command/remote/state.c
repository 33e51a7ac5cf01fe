#include "tools/command/remote/state.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "catalog/base/digest.h"
#include "catalog/ledger/charter/pin.h"
#include "node/file.h"
#include "node/home/datadir.h"

#define NODE_BYTES_MAX 512
#define ID_DIGITS      (CATALOG_HASH_HEX_BYTES - 1)

void tools_remote_state_init(struct tools_remote_state *state)
{
	const char *base = getenv("XDG_STATE_HOME"), *below = "/fedcat";

	*state = (struct tools_remote_state){0};
	if (base == NULL || base[0] != '/') {
		base = getenv("HOME");
		below = "/.local/state/fedcat";
	}
	if (base != NULL && base[0] == '/' &&
	    (size_t)snprintf(state->dir, sizeof state->dir, "%s%s", base, below) >=
		    sizeof state->dir)
		state->dir[0] = '\0';
}

/* The paths below always fit, because dir leaves room for them. */
static void select_node(struct tools_remote_state *state, const char *url)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_digest(url, strlen(url), hex);
	(void)snprintf(state->path, sizeof state->path, "%s/nodes/%s", state->dir, hex);
}

static void select_file(struct tools_remote_state *state, const struct catalog_hash *federation,
			const char *name)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_hash_to_hex(federation, hex);
	(void)snprintf(state->path, sizeof state->path, "%s/federations/%s/%.128s", state->dir, hex,
		       name);
}

static int read_file(const struct tools_remote_state *state, size_t len_max,
		     struct catalog_buffer *bytes, struct node_error *error)
{
	if (state->dir[0] == '\0')
		return node_error_set(error, -ENOENT, "there is no state directory");
	return node_datadir_read(state->path, len_max, bytes, error);
}

static int damaged(const struct tools_remote_state *state, struct node_error *error)
{
	return node_error_set(error, -EBADMSG, "%s is damaged; remove it", state->path);
}

/* Create the directories of the selected file and take the lock.  Returns its descriptor, or a
 * negative errno. */
static int lock(const struct tools_remote_state *state, struct node_error *error)
{
	char path[TOOLS_REMOTE_STATE_PATH_BYTES];
	int fd, r;

	if (state->dir[0] == '\0')
		return node_error_set(error, -ENOENT, "neither XDG_STATE_HOME nor HOME is set");
	node_datadir_make_parents(state->dir);
	if (node_file_mkdir(state->dir, 0700) != 0 && errno != EEXIST)
		return node_error_set(error, -EACCES, "cannot create the directory %s", state->dir);
	node_datadir_make_parents(state->path);
	(void)snprintf(path, sizeof path, "%s/lock", state->dir); /* it fits */
	fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd >= 0 && flock(fd, LOCK_EX) == 0)
		return fd;
	r = -errno;
	if (fd >= 0)
		(void)close(fd); /* nothing was written */
	return node_error_set(error, r, "cannot write to %s: %s", state->dir, node_error_words(r));
}

static int unlock(int fd, int r)
{
	(void)close(fd); /* nothing was written */
	return r;
}

int tools_remote_state_parse_node(struct catalog_span bytes, const char *url,
				  struct catalog_hash *ret_federation)
{
	char hex[CATALOG_HASH_HEX_BYTES] = "";
	size_t len = strlen(url);

	if (bytes.len != ID_DIGITS + len + 2 || bytes.bytes[ID_DIGITS] != ' ' ||
	    memcmp(bytes.bytes + ID_DIGITS + 1, url, len) != 0 ||
	    bytes.bytes[bytes.len - 1] != '\n')
		return -EBADMSG;
	memcpy(hex, bytes.bytes, ID_DIGITS);
	return catalog_hash_from_hex(hex, ret_federation);
}

int tools_remote_state_read_node(struct tools_remote_state *state, const char *url,
				 struct catalog_hash *ret_federation, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	int r;

	select_node(state, url);
	r = read_file(state, NODE_BYTES_MAX, &bytes, ret_error);
	if (r == 0)
		r = tools_remote_state_parse_node(catalog_buffer_span(&bytes), url, ret_federation);
	catalog_buffer_close(&bytes);
	return r == -EBADMSG || r == -E2BIG ? damaged(state, ret_error) : r;
}

int tools_remote_state_write_node(struct tools_remote_state *state, const char *url,
				  const struct catalog_hash *federation,
				  struct node_error *ret_error)
{
	char hex[CATALOG_HASH_HEX_BYTES], line[NODE_BYTES_MAX];
	struct catalog_span bytes = {(const uint8_t *)line, 0};
	int fd;

	select_node(state, url);
	fd = lock(state, ret_error);
	if (fd < 0)
		return fd;
	catalog_hash_to_hex(federation, hex);
	(void)snprintf(line, sizeof line, "%s %s\n", hex, url); /* a node's URL is short */
	bytes.len = strlen(line);
	return unlock(fd, node_datadir_write(state->path, bytes, 0600, ret_error));
}

int tools_remote_state_read_charter(struct tools_remote_state *state,
				    const struct catalog_hash *federation,
				    struct catalog_charter **ret_charter,
				    struct node_error *ret_error)
{
	struct catalog_charter *charter = NULL;
	struct catalog_buffer bytes = {0};
	int r;

	select_file(state, federation, "charter");
	r = read_file(state, CATALOG_CHARTER_BYTES_MAX, &bytes, ret_error);
	if (r == 0) {
		r = catalog_charter_new(catalog_buffer_span(&bytes), &charter);
		if (r == -ENOMEM)
			r = node_error_set(ret_error, r, "out of memory");
		else if (r != 0 ||
			 !catalog_hash_equal(catalog_charter_federation(charter), federation))
			r = damaged(state, ret_error);
	}
	catalog_buffer_close(&bytes);
	if (r == 0)
		*ret_charter = charter;
	else
		catalog_charter_free(charter);
	return r;
}

static void select_checkpoint(struct tools_remote_state *state,
			      const struct catalog_charter *charter,
			      const struct catalog_member *member, bool is_unchecked)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 40];
	struct catalog_charter_line line = {0};

	/* Every member has a line, and the name fits. */
	(void)catalog_charter_line(charter, member->index, CATALOG_CHARTER_NEWEST, &line);
	(void)snprintf(name, sizeof name, "%s.%" PRIu64 "%s", member->name, line.size,
		       is_unchecked ? ".unchecked" : "");
	select_file(state, catalog_charter_federation(charter), name);
}

/* A readmission keeps the key and may repeat an earlier cut-off, so neither the signature nor the
 * file name shows that a checkpoint was revoked. */
static void forget_readmitted(const struct tools_remote_state *state,
			      const struct catalog_charter *charter, uint64_t number)
{
	struct tools_remote_state file = *state;
	struct catalog_amendment amendment;
	struct catalog_change change;

	if (catalog_amendment_decode(catalog_charter_amendment(charter, number), &amendment) != 0)
		return;
	while (catalog_amendment_next(&amendment.changes, &change, NULL) == 0) {
		if (change.verb != CATALOG_CHANGE_READMIT)
			continue;
		for (int i = 0; i < 2; i++) {
			select_checkpoint(&file, charter,
					  catalog_charter_member(charter, change.as.move.member),
					  i == 1);
			(void)unlink(file.path); /* it rarely exists */
		}
	}
}

/* Another branch may have other members, keys and cut-offs. */
static int forget_checkpoints(const struct tools_remote_state *state,
			      const struct catalog_hash *federation, struct node_error *error)
{
	struct tools_remote_state folder = *state;
	const struct dirent *entry;
	DIR *dir;
	int r;

	select_file(&folder, federation, "");
	dir = opendir(folder.path);
	r = dir == NULL ? -errno : 0;
	while (dir != NULL && (entry = readdir(dir)) != NULL)
		if (entry->d_name[0] != '.' && strchr(entry->d_name, '.') != NULL &&
		    unlinkat(dirfd(dir), entry->d_name, 0) != 0)
			r = -errno;
	if (dir != NULL)
		(void)closedir(dir); /* it was only read */
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot remove the checkpoints in %s: %s",
				       folder.path, node_error_words(r));
}

static bool extends(const struct catalog_charter *charter, const struct catalog_charter *known)
{
	uint64_t number = catalog_charter_number(known);

	return number < catalog_charter_number(charter) &&
	       catalog_hash_equal(catalog_charter_hash(charter, number),
				  catalog_charter_head(known));
}

bool tools_remote_state_replaces(const struct catalog_charter *charter,
				 const struct catalog_charter *known, const char *pin)
{
	return known == NULL || extends(charter, known) ||
	       (pin != NULL && !catalog_pin_matches(known, pin));
}

int tools_remote_state_write_charter(struct tools_remote_state *state,
				     const struct catalog_charter *charter, const char *pin,
				     struct node_error *ret_error)
{
	const struct catalog_hash *federation = catalog_charter_federation(charter);
	struct catalog_charter *known = NULL;
	bool replaces;
	int fd, r = 0;

	select_file(state, federation, "charter");
	fd = lock(state, ret_error);
	if (fd < 0)
		return fd;
	(void)tools_remote_state_read_charter(state, federation, &known, NULL); /* or NULL */
	replaces = tools_remote_state_replaces(charter, known, pin);
	if (known != NULL && extends(charter, known))
		for (uint64_t i = catalog_charter_number(known);
		     i < catalog_charter_number(charter); i++)
			forget_readmitted(state, charter, i + 1);
	else if (known != NULL && replaces)
		r = forget_checkpoints(state, federation, ret_error);
	if (r == 0 && replaces)
		r = node_datadir_write(state->path, catalog_charter_bytes(charter), 0600,
				       ret_error);
	catalog_charter_free(known);
	return unlock(fd, r);
}

int tools_remote_state_read_checkpoint(struct tools_remote_state *state,
				       const struct catalog_charter *charter,
				       const struct catalog_member *member, bool is_unchecked,
				       struct catalog_checkpoint *ret_checkpoint,
				       struct node_error *ret_error)
{
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0};
	int r;

	select_checkpoint(state, charter, member, is_unchecked);
	r = read_file(state, CATALOG_CHECKPOINT_BYTES_MAX, &note, ret_error);
	if (r == 0) {
		r = catalog_charter_verify(charter, member->index, catalog_buffer_span(&note),
					   &checkpoint);
		if (r == -EKEYREJECTED || r == -EROFS)
			r = node_error_set(ret_error, -ENOENT, "the checkpoint is revoked");
		else if (r != 0)
			r = damaged(state, ret_error);
		else
			*ret_checkpoint = checkpoint;
	}
	catalog_buffer_close(&note);
	return r;
}

int tools_remote_state_write_checkpoint(struct tools_remote_state *state,
					const struct catalog_charter *charter,
					const struct catalog_member *member, bool is_unchecked,
					struct catalog_checkpoint *expected,
					struct catalog_span note, struct node_error *ret_error)
{
	struct catalog_checkpoint known = {0};
	int fd;

	select_checkpoint(state, charter, member, is_unchecked);
	fd = lock(state, ret_error);
	if (fd < 0)
		return fd;
	if (tools_remote_state_read_checkpoint(state, charter, member, is_unchecked, &known,
					       NULL) == 0 &&
	    !catalog_hash_equal(&known.root, &expected->root)) {
		*expected = known;
		return unlock(fd, TOOLS_REMOTE_STATE_CHANGED);
	}
	return unlock(fd, node_datadir_write(state->path, note, 0600, ret_error));
}
