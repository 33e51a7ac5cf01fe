/* tools/editor/attachment/store.c - stores the data files that the listings of a member link to.
 *
 * A signed listing names a file by its checksum, but the file is not in the log.  It must exist
 * before the listing is signed, and must stay until the listing no longer needs it.  For
 * example, wells.csv passes through these modules:
 *
 *   pending.c        the upload is kept in the draft, and is not public
 *   review/files.c   the approval calls editor_attachment_keep(), before any signing
 *   inbox/file.c     it is served if the node reports it as a public file of the listing
 *   deletion.c       it is deleted after an erasure, or some time after it was replaced
 *
 * Storing a file thus does not publish it.  If the signing fails, the file only uses some of the
 * quota.
 *
 * Invariants:
 * - The digest is checked while the file is copied, and the copy gets its name only if the
 *   digest matches.
 * - A file belongs to one listing.  Equal files of two listings are stored twice, so that
 *   erasing one listing does not affect the other.
 * - The directory decides which files exist.  The notes are rebuilt from it at each visit, so a
 *   missing or damaged files.json loses no file.
 * - Keeping a file sets its note's `since` to the size of the log.  An older withdrawal or
 *   erasure of the same id therefore cannot delete it (deletion.h).
 */
#include "tools/editor/attachment/store.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/addresses.h"
#include "node/file.h"
#include "node/health/health.h"
#include "node/home/jsonfile.h"
#include "node/http/prefix.h"
#include "tools/command/call.h"

#define NOTES_FILE "files.json" /* {"KEY/SHA256": {id, since, wall, steady, proposer, hides}} */
#define NOTES_BYTES_MAX ((size_t)16 * 1024 * 1024)
#define NAME_BYTES      (2 * CATALOG_HASH_HEX_BYTES)
#define DIRECTORY       (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

/* Guards the files and notes of all members.  It is recursive, because editor_attachment_keep()
 * holds it across its visits, so that no other thread takes the room or deletes the new file. */
static pthread_mutex_t changing = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;

static bool is_digest(const char *text)
{
	return strspn(text, "0123456789abcdef") == CATALOG_HASH_HEX_BYTES - 1 &&
	       text[CATALOG_HASH_HEX_BYTES - 1] == '\0';
}

static int path_of(const char *dir, const char *key, const char *sha256,
		   char path[NODE_DATADIR_PATH_BYTES])
{
	char name[sizeof EDITOR_ATTACHMENT_DIR + NAME_BYTES];

	if (!is_digest(key) || !is_digest(sha256))
		return -ENOENT;
	(void)snprintf(name, sizeof name, EDITOR_ATTACHMENT_DIR "/%s/%s", key,
		       sha256); /* it fits */
	return node_datadir_path(dir, name, path, NULL);
}

int editor_attachment_open(const char *dir, const char *key, const char *sha256, int *ret_file)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = path_of(dir, key, sha256, path);

	if (r == 0 && (*ret_file = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC)) < 0)
		r = -errno;
	return r;
}

bool editor_attachment_has(const char *dir, const char *key, const char *sha256)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return path_of(dir, key, sha256, path) == 0 && access(path, F_OK) == 0;
}

/* --- the notes ---------------------------------------------------------------------------- */

struct visit {
	void (*each)(void *arg, struct editor_attachment *file);
	void *arg;
	struct catalog_value *old_notes, *notes;
	int error; /* the last one; the other files are still visited */
};

static void visit_file(struct visit *visit, int folder, struct editor_attachment *file)
{
	const struct catalog_value *old;
	struct catalog_value *note;
	char name[NAME_BYTES];

	(void)snprintf(name, sizeof name, "%s/%s", file->key, file->sha256); /* both fit */
	old = catalog_value_get(visit->old_notes, name);
	(void)snprintf(file->id, sizeof file->id, "%s", catalog_value_get_text(old, "id"));
	file->proposal = editor_consent_read(old, "proposer");
	file->since = catalog_value_get_count(old, "since");
	file->released = (struct node_age_mark){(int64_t)catalog_value_get_count(old, "wall"),
						(int64_t)catalog_value_get_count(old, "steady")};
	file->is_read = catalog_value_get(old, "hides") != NULL;
	file->hides = catalog_value_get_bool(old, "hides");
	visit->each(visit->arg, file);
	if (file->is_deleted && unlinkat(folder, file->sha256, 0) == 0 && fsync(folder) == 0)
		return;
	if (file->is_deleted)
		visit->error = -errno;
	note = catalog_map_new();
	catalog_map_text(&note, "id", file->id);
	catalog_map_count(&note, "since", file->since);
	catalog_map_count(&note, "wall", (uint64_t)file->released.wall_s);
	catalog_map_count(&note, "steady", (uint64_t)file->released.steady_s);
	editor_consent_write(&file->proposal, "proposer", &note);
	if (file->is_read)
		catalog_map_bool(&note, "hides", file->hides);
	catalog_map_named(&visit->notes, name, note);
}

/* Visit the folders in name, or with a key the files.  Returns 0 or a negative errno. */
static int visit_folder(struct visit *visit, int parent, const char *name, const char *key)
{
	int r = 0, fd = openat(parent, name, DIRECTORY);
	DIR *folder = fd >= 0 ? fdopendir(fd) : NULL;
	const struct dirent *entry;

	if (folder == NULL) {
		/* A link instead of the whole store is refused, because backups would not follow
		 * it. */
		r = errno == ENOENT || (errno == ENOTDIR && key != NULL) ? 0 : -errno;
		if (fd >= 0)
			(void)close(fd); /* only read */
		return r;
	}
	while (r == 0 && (entry = readdir(folder)) != NULL) {
		struct editor_attachment file = {0};
		struct stat status;

		/* A process that was killed may have left a part of a file (node/file.h). */
		if (strncmp(entry->d_name, ".fedcat~", 8) == 0)
			(void)unlinkat(fd, entry->d_name, 0); /* the next visit retries */
		if (!is_digest(entry->d_name))
			continue;
		if (key == NULL) {
			r = visit_folder(visit, fd, entry->d_name, entry->d_name);
		} else if (fstatat(fd, entry->d_name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
			memcpy(file.key, key, sizeof file.key);
			memcpy(file.sha256, entry->d_name, sizeof file.sha256);
			file.bytes = (uint64_t)status.st_size;
			visit_file(visit, fd, &file);
		}
	}
	(void)closedir(folder); /* only read */
	if (key != NULL)
		(void)unlinkat(parent, name, AT_REMOVEDIR); /* fails unless it is empty */
	return r;
}

int editor_attachment_visit(const char *dir,
			    void (*each)(void *arg, struct editor_attachment *file), void *arg)
{
	char path[NODE_DATADIR_PATH_BYTES], notes_path[NODE_DATADIR_PATH_BYTES];
	struct visit visit = {each, arg, NULL, catalog_map_new(), 0};
	bool has_file;
	int r = node_datadir_path(dir, NOTES_FILE, notes_path, NULL);

	pthread_mutex_lock(&changing);
	if (r == 0)
		r = node_datadir_path(dir, EDITOR_ATTACHMENT_DIR, path, NULL);
	if (r == 0)
		r = node_jsonfile_load(notes_path, NOTES_BYTES_MAX, &visit.old_notes, NULL);
	has_file = r != -ENOENT;
	if (r == 0 || r == -ENOENT || r == -EBADMSG)
		r = visit_folder(&visit, AT_FDCWD, path, NULL);
	if (r == 0 && visit.notes == NULL)
		r = -ENOMEM;
	if (r == 0 && (has_file || catalog_value_count(visit.notes) > 0) &&
	    !catalog_values_match(visit.old_notes, visit.notes))
		r = node_jsonfile_save(notes_path, visit.notes, CATALOG_JSON_COMPACT, 0600, NULL);
	pthread_mutex_unlock(&changing);
	catalog_value_free(visit.old_notes);
	catalog_value_free(visit.notes);
	return r != 0 ? r : visit.error;
}

/* --- limits ------------------------------------------------------------------------------- */

static bool is_disk_low(const char *dir, uint64_t bytes)
{
	struct statvfs disk;

	return statvfs(dir, &disk) != 0 ||
	       (uint64_t)disk.f_bavail * disk.f_frsize < NODE_HEALTH_DISK_WORSE + bytes;
}

bool editor_attachment_shares_origin(const struct editor *editor)
{
	const char *url = editor->host->url, *inbox = editor->host->settings.inbox_url;
	size_t len = strlen(url) - strlen(node_http_prefix_of(url));

	return strncmp(url, inbox, len) == 0 && (inbox[len] == '\0' || inbox[len] == '/');
}

/* A hosted member announces the inbox with its first batch at this host, unless it has chosen
 * another one.  withHosting() in signer.js has the same rule.  After a change of domain, its next
 * publication does so. */
static bool will_announce(const struct editor *editor, const struct catalog_value *details)
{
	const char *inbox = catalog_value_get_text(details, "inbox");
	char host[EDITOR_MEMBER_BYTES];

	return editor->hosted[0] != '\0' && editor_member(editor->host, host, NULL) == 0 &&
	       (strcmp(catalog_value_get_text(details, "host"), host) != 0
			? inbox[0] == '\0' || strstr(inbox, "/" EDITOR_HOSTED_DIR "/") != NULL
			: node_addresses_is_outdated(details, editor->hosted, host,
						     editor->public_side->url));
}

enum editor_attachment_obstacle editor_attachment_obstacle(struct editor_request *request)
{
	const struct editor *editor = request->editor;
	const struct catalog_value *details;
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	struct node_error ignored;
	const char *inbox;
	bool is_announced;
	size_t len;

	if (editor->settings.files_quota == 0)
		return EDITOR_ATTACHMENT_OFF;
	if (editor->public_side == NULL || (editor->is_secure && !editor->public_side->is_secure))
		return EDITOR_ATTACHMENT_NO_INBOX;
	if (editor_attachment_shares_origin(editor))
		return EDITOR_ATTACHMENT_SAME_ORIGIN;
	/* Not editor_request_ask(): `fedcat` links this file, and must not need the HTTP server. */
	if (editor_connect(editor, &client, &ignored) == 0) /* an applicant has no details yet */
		(void)node_client_call(client, tools_call_request("member"), &answer, &ignored);
	node_client_close(client);
	details = catalog_value_get(answer, "details");
	inbox = catalog_value_get_text(details, "inbox");
	len = strlen(editor->public_side->url);
	is_announced = (strncasecmp(inbox, editor->public_side->url, len) == 0 &&
			inbox[len + strspn(inbox + len, "/")] == '\0') ||
		       will_announce(editor, details);
	catalog_value_free(answer);
	node_view_flag(request->view, "unannounced", !is_announced);
	if (!is_announced)
		return EDITOR_ATTACHMENT_UNANNOUNCED;
	return is_disk_low(editor->dir, 0) ? EDITOR_ATTACHMENT_DISK_LOW : EDITOR_ATTACHMENT_READY;
}

const char *editor_attachment_explain(enum editor_attachment_obstacle obstacle)
{
	static const char *const sentences[] = {
		[EDITOR_ATTACHMENT_OFF] = NODE_WORDS(
			"This server does not store files. Its operator can turn that on."),
		[EDITOR_ATTACHMENT_NO_INBOX] =
			NODE_WORDS("Files are downloaded from your inbox, which is off or not "
				   "announced. Ask the server's operator."),
		[EDITOR_ATTACHMENT_UNANNOUNCED] = NODE_WORDS(
			"Files are downloaded from your inbox, which is not announced yet. Select "
			"“Announce this address” under Settings, Member details."),
		[EDITOR_ATTACHMENT_SAME_ORIGIN] =
			NODE_WORDS("Files cannot be stored until the server's operator gives the "
				   "inbox its own host name."),
		[EDITOR_ATTACHMENT_DISK_LOW] =
			NODE_WORDS("The server's disk is almost full. Ask its operator."),
	};

	return sentences[obstacle];
}

struct usage {
	uint64_t bytes, count;
};

static void add_usage(void *arg, struct editor_attachment *file)
{
	struct usage *usage = arg;

	usage->bytes += file->bytes;
	usage->count++;
}

int editor_attachment_room(const struct editor *editor, uint64_t bytes,
			   struct node_error *ret_error)
{
	uint64_t quota = editor->settings.files_quota;
	struct usage usage = {0};
	int r = editor_attachment_visit(editor->dir, add_usage, &usage);

	if (r != 0)
		return node_error_set(ret_error, r, "cannot read the stored files: %s",
				      node_error_words(r));
	if (quota == 0 || bytes > quota || usage.bytes > quota - bytes ||
	    usage.count >= EDITOR_ATTACHMENT_FILES_MAX)
		return node_error_set(ret_error, -EDQUOT,
				      "no room for the file; delete unused files under Settings, "
				      "Files, or ask the operator to raise %sfiles-quota",
				      editor != editor->host ? "hosted-" : "");
	if (is_disk_low(editor->dir, bytes))
		return node_error_set(ret_error, -ENOSPC,
				      "the server's disk is almost full; ask the operator");
	return 0;
}

/* --- keeping ------------------------------------------------------------------------------ */

/* Read a file, and write it to copy unless that is NULL. */
static int read_file(int file, FILE *copy, char hex[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_hash digest;
	int r = node_file_copy(file, copy, &digest);

	if (r == 0)
		catalog_hash_to_hex(&digest, hex);
	return r;
}

int editor_attachment_digest(int file, char ret_sha256[CATALOG_HASH_HEX_BYTES])
{
	return read_file(file, NULL, ret_sha256);
}

static int verify(int file, const char *sha256, FILE *copy)
{
	char hex[CATALOG_HASH_HEX_BYTES];
	int r = read_file(file, copy, hex);

	return r == 0 && strcmp(hex, sha256) != 0 ? -EBADMSG : r;
}

int editor_attachment_open_whole(const char *dir, const char *key, const char *sha256, int64_t size,
				 int *ret_file)
{
	struct stat status;
	int r = editor_attachment_open(dir, key, sha256, ret_file);

	if (r != 0 || (fstat(*ret_file, &status) == 0 && status.st_size == size))
		return r;
	r = verify(*ret_file, sha256, NULL);
	if (r != 0) {
		(void)close(*ret_file); /* only read */
		*ret_file = -1;
	}
	return r == -EBADMSG ? -ENOENT : r;
}

static int install(const char *dir, const struct editor_attachment *kept, int file)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_file copy;
	int r = path_of(dir, kept->key, kept->sha256, path);

	for (char *slash = path + strlen(dir) + 1;
	     r == 0 && (slash = strchr(slash, '/')) != NULL;) {
		*slash = '\0';
		r = node_file_mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : -errno;
		*slash++ = '/';
	}
	if (r == 0)
		r = node_file_begin(AT_FDCWD, path, 0600, NODE_FILE_REPLACE, &copy, NULL);
	return r != 0 ? r : node_file_end(&copy, verify(file, kept->sha256, copy.stream), NULL);
}

static void renew_note(void *arg, struct editor_attachment *file)
{
	const struct editor_attachment *kept = arg;

	if (strcmp(file->key, kept->key) == 0 && strcmp(file->sha256, kept->sha256) == 0)
		*file = *kept;
}

static int read_log_size(const struct editor *editor, uint64_t *ret_size, struct node_error *error)
{
	struct catalog_value *request, *answer = NULL;
	struct node_client *client = NULL;
	int r = editor_connect(editor->host, &client, error);

	if (r != 0)
		return r;
	request = tools_call_request("files");
	catalog_map_optional(&request, "member", editor->hosted[0] != '\0' ? editor->hosted : NULL);
	catalog_map_value(&request, "keys", catalog_value_new_list());
	r = node_client_call(client, request, &answer, error);
	*ret_size = catalog_value_get_count(answer, "size");
	catalog_value_free(answer);
	node_client_close(client);
	return r == -ENOENT ? 0 : r; /* an applicant has no log yet */
}

int editor_attachment_keep(const struct editor *editor, const char *id, const char *sha256,
			   int file, struct node_error *ret_error)
{
	struct editor_attachment kept = {0};
	struct stat status = {0};
	int stored = -1, r = read_log_size(editor, &kept.since, ret_error);

	if (r != 0)
		return r;
	catalog_attached_key(id, kept.key);
	(void)snprintf(kept.id, sizeof kept.id, "%s", id); /* an id fits */
	if (is_digest(sha256))
		memcpy(kept.sha256, sha256, sizeof kept.sha256);
	pthread_mutex_lock(&changing);
	r = editor_attachment_open(editor->dir, kept.key, kept.sha256, &stored);
	if (r == -ENOENT && file >= 0 && fstat(file, &status) == 0 &&
	    (r = editor_attachment_room(editor, (uint64_t)status.st_size, ret_error)) != 0)
		goto out;
	/* A damaged copy is replaced. */
	if (file >= 0 && (stored < 0 || verify(stored, sha256, NULL) != 0))
		r = install(editor->dir, &kept, file);
	if (r == 0)
		r = editor_attachment_visit(editor->dir, renew_note, &kept);
	if (r != 0)
		r = node_error_set(ret_error, r, "cannot store a file of %s: %s", id,
				   r == -EBADMSG ? "its checksum differs; upload it again"
						 : node_error_words(r));
out:
	pthread_mutex_unlock(&changing);
	if (stored >= 0)
		(void)close(stored); /* only read */
	return r;
}
