/* tools/editor/draft/drafts.c - stores drafts, and ensures that an approval covers only the
 * reviewed version.
 *
 * Several people can have one draft open.  For example, Ann submits an upload, and Ben opens its
 * review, whose form contains the digest of the plan.  Ann then replaces the file.  That removes
 * the digest from the draft and makes it "preparing", and the next plan has another digest if
 * its contents differ.  Ben's approval is refused with -ESTALE, and he reviews the draft again.
 *
 * README.md lists all states.  This file has the changes of state that users make before an
 * approval; job.c has the later ones.
 *
 * Invariants:
 * - Metadata is read, changed and saved under one lock.  Readers need no lock, because files are
 *   replaced by renaming.
 * - A user's change invalidates the plan before it replaces a file, so a crash cannot leave a
 *   valid plan beside a different file.
 * - The signed part of a failed attempt is recorded before a user changes or discards the draft.
 *   Afterwards, the plan that identifies this part may be gone (partial.h).
 */
#include "tools/editor/draft/drafts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/file.h"
#include "tools/editor/draft/partial.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/retention.h"
#include "tools/editor/draft/storage.h"

#define NAME_MAX_BYTES 40
#define NAME_BYTES     (sizeof EDITOR_STORAGE_ATTACHED + NAME_MAX_BYTES)
#define COPY_BYTES     ((size_t)16 * 1024)

static int make_directory(const char *path)
{
	return node_file_mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : -errno;
}

int editor_drafts_open(const char *node_dir, const char *hosted, struct editor_drafts **ret_drafts,
		       struct node_error *ret_error)
{
	bool is_hosted = hosted[0] != '\0';
	struct editor_drafts *drafts;
	int len, r;

	if (strlen(node_dir) + sizeof "/editor/hosted//drafts" + sizeof drafts->hosted >
	    EDITOR_STORAGE_DIR_BYTES)
		return node_error_set(ret_error, -ENAMETOOLONG, "%.100s...: path too long",
				      node_dir);
	drafts = sodium_init() < 0 ? NULL : calloc(1, sizeof *drafts);
	if (drafts == NULL)
		return editor_storage_fail(-ENOMEM, ret_error);
	(void)pthread_mutex_init(&drafts->mutex, NULL); /* a default mutex cannot fail */
	memcpy(drafts->node_dir, node_dir, strlen(node_dir) + 1);
	(void)snprintf(drafts->hosted, sizeof drafts->hosted, "%s", hosted); /* a name fits */
	drafts->open_max = is_hosted ? EDITOR_DRAFTS_HOSTED_OPEN_MAX : EDITOR_DRAFTS_OPEN_MAX;
	drafts->done_max = is_hosted ? EDITOR_DRAFTS_HOSTED_DONE_MAX : EDITOR_DRAFTS_DONE_MAX;
	drafts->bytes_max = is_hosted ? EDITOR_DRAFTS_HOSTED_BYTES_MAX : EDITOR_DRAFTS_BYTES_MAX;
	len = snprintf(drafts->dir, sizeof drafts->dir, "%s/editor%s%s", node_dir,
		       is_hosted ? "/hosted/" : "", hosted);
	r = make_directory(drafts->dir);
	memcpy(drafts->dir + len, "/drafts", sizeof "/drafts");
	if (r == 0)
		r = make_directory(drafts->dir);
	if (r == 0)
		r = editor_retention_recover(drafts, ret_error);
	else
		r = node_error_set(ret_error, r, "cannot create %s: %s", drafts->dir,
				   node_error_words(r));
	if (r != 0) {
		editor_drafts_close(drafts);
		return r;
	}
	*ret_drafts = drafts;
	return 0;
}

void editor_drafts_close(struct editor_drafts *drafts)
{
	if (drafts == NULL)
		return;
	(void)pthread_mutex_destroy(&drafts->mutex); /* nobody holds it */
	free(drafts);
}

const char *editor_drafts_node_dir(const struct editor_drafts *drafts)
{
	return drafts->node_dir;
}

const char *editor_drafts_hosted(const struct editor_drafts *drafts)
{
	return drafts->hosted;
}

/* Merge changes into the draft's options.  Returns 0, -E2BIG, -ENOMEM. */
static int set_options(struct editor_draft *draft, const struct catalog_value *changes)
{
	struct catalog_value *options = draft->options != NULL ? catalog_value_clone(draft->options)
							       : catalog_value_new_map();
	struct catalog_buffer text = {0};
	int r = options == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(changes); i++) {
		const char *key = NULL;
		const struct catalog_value *value = catalog_value_at(changes, i, &key);

		if (catalog_value_type(value) == CATALOG_VALUE_NULL)
			catalog_value_free(catalog_value_take(options, key));
		else
			r = catalog_value_set(options, key, catalog_value_clone(value));
	}
	if (r == 0)
		r = catalog_json_write(options, CATALOG_JSON_COMPACT, &text);
	if (r == 0 && text.len > EDITOR_DRAFT_META_MAX)
		r = -E2BIG;
	catalog_buffer_close(&text);
	catalog_map_value(&draft->meta, "options", options);
	return r;
}

int editor_drafts_create(struct editor_drafts *drafts, enum editor_draft_kind kind,
			 const char *title, const char *user, const struct catalog_value *options,
			 char ret_id[EDITOR_DRAFT_ID_BYTES], struct node_error *ret_error)
{
	struct editor_draft draft = {.meta = catalog_value_new_map()};
	uint8_t random[EDITOR_DRAFT_ID_BYTES / 2];
	char path[EDITOR_STORAGE_PATH_BYTES];
	int64_t now_s = (int64_t)time(NULL);
	int r = set_options(&draft, options);

	randombytes_buf(random, sizeof random);
	(void)sodium_bin2hex(ret_id, EDITOR_DRAFT_ID_BYTES, random, sizeof random); /* ret_id */
	catalog_map_text(&draft.meta, "id", ret_id);
	catalog_map_text(&draft.meta, "kind", editor_draft_kind_name(kind));
	catalog_map_count(&draft.meta, "created_s", (uint64_t)now_s);
	catalog_map_value(&draft.meta, "people", catalog_value_new_list());
	editor_storage_set_text(&draft, "title", title);
	editor_storage_set_text(&draft, "creator", user);
	editor_storage_set_author(&draft, user);
	editor_storage_set_state(&draft, EDITOR_DRAFT_PREPARING);
	editor_storage_path(drafts, ret_id, "", path);
	editor_storage_lock(drafts);
	catalog_map_count(&draft.meta, EDITOR_STORAGE_ERASED_END, drafts->erased_end);
	r = r == 0 ? editor_retention_admit(
			     drafts, &(struct editor_draft){.kind = kind, .options = options},
			     ret_error)
		   : editor_storage_fail(r, ret_error);
	if (r == 0)
		r = editor_storage_fail(make_directory(path), ret_error);
	if (r == 0)
		r = editor_storage_save(drafts, ret_id, &draft, ret_error);
	if (r != 0)
		(void)editor_retention_remove(drafts, ret_id); /* it may not exist */
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}

static int newest_first(const void *a, const void *b)
{
	const struct editor_draft *one = a, *other = b;

	if (one->changed_s != other->changed_s)
		return one->changed_s > other->changed_s ? -1 : 1;
	return strcmp(one->id, other->id);
}

int editor_drafts_list(struct editor_drafts *drafts, unsigned states,
		       struct editor_draft **ret_list, size_t *ret_count,
		       struct node_error *ret_error)
{
	struct catalog_buffer array = {0};
	DIR *dir = opendir(drafts->dir);
	const struct dirent *entry;
	struct editor_draft draft;
	int r = 0;

	*ret_list = NULL;
	*ret_count = 0;
	if (dir == NULL)
		return editor_storage_fail(-errno, ret_error);
	while (r == 0 && (entry = readdir(dir)) != NULL) {
		r = editor_drafts_get(drafts, entry->d_name, &draft, NULL);
		if (r != 0) { /* one damaged draft must not hide the others */
			r = r == -ENOMEM ? r : 0;
			continue;
		}
		if ((states >> draft.state & 1) == 0 ||
		    (r = catalog_buffer_append(&array, &draft, sizeof draft)) != 0)
			editor_draft_close(&draft);
	}
	(void)closedir(dir); /* only read */
	if (r != 0) {
		editor_drafts_list_free((void *)array.bytes, array.len / sizeof draft);
		return editor_storage_fail(r, ret_error);
	}
	*ret_list = (void *)array.bytes;
	*ret_count = array.len / sizeof draft;
	if (*ret_count > 0)
		qsort(*ret_list, *ret_count, sizeof draft, newest_first);
	return 0;
}

void editor_drafts_list_free(struct editor_draft *list, size_t count)
{
	for (size_t i = 0; i < count; i++)
		editor_draft_close(&list[i]);
	free(list);
}

/* A change by a user makes the plan out of date. */
static void set_changed(struct editor_draft *draft, const char *user)
{
	editor_storage_set_author(draft, user);
	editor_storage_set_plan(draft, NULL);
	editor_storage_set_state(draft, EDITOR_DRAFT_PREPARING);
}

int editor_drafts_update(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *title, const struct catalog_value *options,
			 struct node_error *ret_error)
{
	struct editor_draft draft;
	int r = user != NULL ? editor_partial_record(drafts, id, ret_error) : 0;

	if (r != 0)
		return r;
	editor_storage_lock(drafts);
	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0)
		r = editor_storage_fail(set_options(&draft, options), ret_error);
	if (r == 0 && title != NULL)
		editor_storage_set_text(&draft, "title", title);
	if (r == 0 && user != NULL)
		set_changed(&draft, user);
	if (r == 0)
		r = editor_storage_save(drafts, id, &draft, ret_error);
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}

/* The file name of an attached file.  Returns 0, -EINVAL. */
static int name_attached(const char *name, char ret_name[NAME_BYTES])
{
	size_t len = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-.");

	if (len == 0 || len > NAME_MAX_BYTES || name[len] != '\0')
		return -EINVAL;
	(void)snprintf(ret_name, NAME_BYTES, EDITOR_STORAGE_ATTACHED "%.40s", name); /* it fits */
	return 0;
}

static int copy_file(int from, int to)
{
	uint8_t bytes[COPY_BYTES];
	off_t at = 0;
	int r = 0;

	while (r == 0) {
		ssize_t len = pread(from, bytes, sizeof bytes, at);

		if (len == 0)
			break;
		if (len < 0) {
			r = errno == EINTR ? 0 : -errno;
			continue;
		}
		r = editor_plan_file_write(to, (struct catalog_span){bytes, (size_t)len});
		at += len;
	}
	return r;
}

/* Attach bytes, or with file at least 0 its contents. */
static int attach(struct editor_drafts *drafts, const char *id, const char *user, const char *name,
		  struct catalog_span bytes, int file, struct node_error *error)
{
	struct editor_temporary temporary = {0};
	struct editor_draft draft = {0};
	char stored[NAME_BYTES];
	int r = user != NULL ? editor_partial_record(drafts, id, error) : 0;

	if (r != 0)
		return r;
	r = name_attached(name, stored);
	if (r == 0)
		r = editor_storage_begin(drafts, &temporary);
	if (r == 0)
		r = file >= 0 ? copy_file(file, temporary.file)
			      : editor_plan_file_write(temporary.file, bytes);
	if (r == 0 && fsync(temporary.file) != 0) /* the slow part, outside the lock */
		r = -errno;
	editor_storage_lock(drafts);
	r = r == 0 ? editor_storage_load_open(drafts, id, &draft, error)
		   : editor_storage_fail(r, error);
	if (r == 0)
		r = editor_retention_fit(drafts, &draft, error);
	if (r == 0 && user != NULL) { /* first, so that no crash leaves an old plan valid */
		set_changed(&draft, user);
		r = editor_storage_save(drafts, id, &draft, error);
	}
	if (r == 0)
		r = editor_storage_fail(editor_storage_install(drafts, &temporary, id, stored),
					error);
	editor_storage_unlock(drafts);
	editor_storage_end(&temporary);
	editor_draft_close(&draft);
	return r;
}

int editor_drafts_attach(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *name, struct catalog_span bytes, struct node_error *ret_error)
{
	return attach(drafts, id, user, name, bytes, -1, ret_error);
}

int editor_drafts_attach_file(struct editor_drafts *drafts, const char *id, const char *user,
			      const char *name, int file, struct node_error *ret_error)
{
	if (file < 0)
		return editor_storage_fail(-EBADF, ret_error);
	return attach(drafts, id, user, name, (struct catalog_span){0}, file, ret_error);
}

int editor_drafts_detach(struct editor_drafts *drafts, const char *id, const char *prefix,
			 const struct catalog_value *kept, struct node_error *ret_error)
{
	char path[EDITOR_STORAGE_PATH_BYTES], start[NAME_BYTES];
	const struct dirent *entry;
	DIR *dir;
	int r = editor_storage_is_id(id) ? name_attached(prefix, start) : -ENOENT;

	if (r != 0)
		return editor_storage_fail(r, ret_error);
	editor_storage_path(drafts, id, "", path);
	if ((dir = opendir(path)) == NULL)
		return editor_storage_fail(-errno, ret_error);
	while ((entry = readdir(dir)) != NULL)
		if (strncmp(entry->d_name, start, strlen(start)) == 0 &&
		    catalog_value_get(kept, entry->d_name + strlen(EDITOR_STORAGE_ATTACHED)) ==
			    NULL &&
		    unlinkat(dirfd(dir), entry->d_name, 0) != 0 && errno != ENOENT)
			r = -errno;
	(void)closedir(dir); /* only read */
	return editor_storage_fail(r, ret_error);
}

static int find_attached(const struct editor_drafts *drafts, const char *id, const char *name,
			 char ret_path[EDITOR_STORAGE_PATH_BYTES])
{
	char stored[NAME_BYTES];
	int r = editor_storage_is_id(id) ? name_attached(name, stored) : -ENOENT;

	if (r == 0)
		editor_storage_path(drafts, id, stored, ret_path);
	return r;
}

int editor_drafts_open_file(struct editor_drafts *drafts, const char *id, const char *name,
			    int *ret_file, struct node_error *ret_error)
{
	char path[EDITOR_STORAGE_PATH_BYTES];
	int r = find_attached(drafts, id, name, path);

	if (r == 0 && (*ret_file = open(path, O_RDONLY | O_CLOEXEC)) < 0)
		r = -errno;
	return editor_storage_fail(r, ret_error);
}

int editor_drafts_read_file(struct editor_drafts *drafts, const char *id, const char *name,
			    struct catalog_buffer *buffer, struct node_error *ret_error)
{
	char path[EDITOR_STORAGE_PATH_BYTES];
	int r = find_attached(drafts, id, name, path);

	if (r == 0)
		r = node_datadir_read(path, (size_t)EDITOR_PLAN_FILE_BYTES_MAX, buffer, NULL);
	return editor_storage_fail(r, ret_error);
}

static int open_plan(const struct editor_drafts *drafts, const char *id, const char *name,
		     struct editor_plan **ret_plan, struct node_error *error)
{
	char path[EDITOR_STORAGE_PATH_BYTES];

	if (!editor_storage_is_id(id))
		return editor_storage_fail(-ENOENT, error);
	editor_storage_path(drafts, id, name, path);
	return editor_storage_fail(editor_plan_open(path, ret_plan), error);
}

int editor_drafts_plan(struct editor_drafts *drafts, const char *id, struct editor_plan **ret_plan,
		       struct node_error *ret_error)
{
	return open_plan(drafts, id, EDITOR_STORAGE_PLAN, ret_plan, ret_error);
}

int editor_drafts_result(struct editor_drafts *drafts, const char *id,
			 struct editor_plan **ret_plan, struct node_error *ret_error)
{
	return open_plan(drafts, id, EDITOR_STORAGE_RESULT, ret_plan, ret_error);
}

int editor_drafts_submit(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *digest, struct node_error *ret_error)
{
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0 && (draft.state == EDITOR_DRAFT_PREPARING || digest == NULL ||
		       strcmp(digest, draft.digest) != 0))
		r = node_error_set(ret_error, -ESTALE, "the draft has changed; review it again");
	if (r == 0 && (draft.state != EDITOR_DRAFT_SUBMITTED ||
		       editor_draft_awaits_submission(&draft, user))) {
		if (editor_draft_awaits_submission(&draft, user))
			catalog_map_text(&draft.meta, EDITOR_STORAGE_ENDORSED, digest);
		editor_storage_set_text(&draft, "submitter", user);
		catalog_map_count(&draft.meta, "submitted_s", (uint64_t)time(NULL));
		editor_storage_set_state(&draft, EDITOR_DRAFT_SUBMITTED);
		r = editor_storage_save(drafts, id, &draft, ret_error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}

int editor_drafts_return(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *comment, struct node_error *ret_error)
{
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0 && draft.state != EDITOR_DRAFT_SUBMITTED)
		r = node_error_set(ret_error, -ESTALE,
				   "the draft is not waiting for approval; review it again");
	if (r == 0) {
		editor_storage_set_text(&draft, "comment", comment);
		editor_storage_set_text(&draft, "commenter", user);
		catalog_map_text(&draft.meta, EDITOR_STORAGE_ENDORSED, "");
		catalog_map_count(&draft.meta, "submitted_s", 0);
		editor_storage_set_state(&draft, EDITOR_DRAFT_RETURNED);
		r = editor_storage_save(drafts, id, &draft, ret_error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}

int editor_drafts_discard(struct editor_drafts *drafts, const char *id,
			  struct node_error *ret_error)
{
	struct editor_draft draft;
	int r = editor_partial_record(drafts, id, ret_error);

	if (r != 0)
		return r;
	editor_storage_lock(drafts);
	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0 || r == -EBADMSG)
		r = editor_storage_fail(editor_retention_remove(drafts, id), ret_error);
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}
