#include "tools/editor/http/editor.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/ask/restricted.h"
#include "node/branding/branding.h"
#include "node/file.h"
#include "node/http/page/pool.h"
#include "node/http/prefix.h"
#include "tools/command/call.h"

#define LOCK_FILE "serve.lock"

/* --- the charter -------------------------------------------------------------------------- */

static void stat_charter(const char *dir, struct stat *ret_file)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, NODE_DATADIR_CHARTER, path, NULL) != 0 ||
	    stat(path, ret_file) != 0)
		*ret_file = (struct stat){0};
}

/* The directory with the current charter.  The systemd unit mounts the single file, which has no
 * links after fedcatd has replaced it.  In that case, use fedcatd's copy. */
static const char *find_charter(const struct editor *editor, char buffer[NODE_DATADIR_PATH_BYTES],
				struct stat *ret_file)
{
	stat_charter(editor->node_dir, ret_file);
	if (!S_ISREG(ret_file->st_mode) || ret_file->st_nlink > 0 ||
	    node_datadir_path(editor->node_dir, NODE_RESTRICTED_DIR, buffer, NULL) != 0)
		return editor->node_dir;
	stat_charter(buffer, ret_file);
	return buffer;
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
	return a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static void release_charter(struct editor_charter *charter)
{
	if (charter != NULL && --charter->references == 0) {
		catalog_charter_free(charter->charter);
		free(charter);
	}
}

static int load_charter(struct editor *editor, struct node_error *error)
{
	struct editor_charter *charter = calloc(1, sizeof *charter);
	char dir[NODE_DATADIR_PATH_BYTES];
	int r;

	if (charter == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	charter->references = 1;
	r = node_datadir_charter(find_charter(editor, dir, &charter->file), &charter->charter,
				 error);
	release_charter(r == 0 ? editor->charter : charter);
	if (r == 0)
		editor->charter = charter;
	return r;
}

struct editor_charter *editor_take_charter(struct editor *editor)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_charter *charter;
	struct node_error error;
	struct stat file;

	editor = editor->host;
	(void)find_charter(editor, dir, &file); /* only the file's status is needed */
	pthread_mutex_lock(&editor->mutex);
	if (!is_same_file(&file, &editor->charter->file) && load_charter(editor, &error) != 0) {
		node_log_line(editor->log, NODE_LOG_WARNING, "%s", error.text);
		editor->charter->file = file; /* keep the old charter, and warn only once */
	}
	charter = editor->charter;
	charter->references++;
	pthread_mutex_unlock(&editor->mutex);
	return charter;
}

void editor_return_charter(struct editor *editor, struct editor_charter *charter)
{
	pthread_mutex_lock(&editor->host->mutex);
	release_charter(charter);
	pthread_mutex_unlock(&editor->host->mutex);
}

/* --- the node ----------------------------------------------------------------------------- */

int editor_connect(const struct editor *editor, struct node_client **ret_client,
		   struct node_error *ret_error)
{
	struct catalog_value *request, *answer = NULL;
	int r = node_client_open_socket(editor->node_dir, ret_client, ret_error);

	if (r != 0 || editor->hosted[0] == '\0' || editor->is_public)
		return r;
	request = tools_call_request("act-as");
	catalog_map_text(&request, "member", editor->hosted);
	r = node_client_call(*ret_client, request, &answer, ret_error);
	catalog_value_free(answer);
	if (r != 0) {
		node_client_close(*ret_client);
		*ret_client = NULL;
	}
	return r;
}

int editor_member(struct editor *editor, char ret_member[EDITOR_MEMBER_BYTES],
		  struct node_error *ret_error)
{
	struct catalog_value *status = NULL;
	struct node_client *client = NULL;
	int r;

	pthread_mutex_lock(&editor->mutex);
	memcpy(ret_member, editor->member, sizeof editor->member);
	pthread_mutex_unlock(&editor->mutex);
	if (ret_member[0] != '\0')
		return 0;
	r = editor_connect(editor, &client, ret_error);
	if (r == 0)
		r = node_client_call(client, tools_call_request("status"), &status, ret_error);
	(void)snprintf(ret_member, EDITOR_MEMBER_BYTES, "%s",
		       catalog_value_get_text(status, "member")); /* a member's name fits */
	if (r == 0 && ret_member[0] == '\0')
		r = catalog_value_get_bool(status, "joining")
			    ? node_error_set(ret_error, -ENOKEY,
					     "this node's member is not admitted yet")
			    : node_error_set(ret_error, -EREMOTE,
					     "this node has no member key; see 'fedcat doctor'");
	catalog_value_free(status);
	node_client_close(client);
	if (r != 0)
		return r;
	pthread_mutex_lock(&editor->mutex);
	memcpy(editor->member, ret_member, sizeof editor->member);
	pthread_mutex_unlock(&editor->mutex);
	return 0;
}

/* Use the node's names for countries and areas, and its footer.  The editor works without them. */
static void load_place_names(struct editor *editor)
{
	char flag[NODE_DATADIR_PATH_BYTES + 8];
	const char *flags[] = {flag};
	struct node_config_site site = {0};
	struct node_config config;
	struct node_error error;

	(void)snprintf(flag, sizeof flag, "--dir=%s", editor->node_dir); /* it fits */
	if (node_config_load(1, flags, (const char *const *)environ, &config, &error) != 0)
		return; /* fedcatd reports this */
	memcpy(site.place_names, config.site.place_names, sizeof site.place_names);
	memcpy(site.footer, config.site.footer, sizeof site.footer);
	config.site = site;
	if (node_branding_load(&config, NULL, &editor->branding, &error) != 0)
		node_log_line(editor->log, NODE_LOG_WARNING, "%s", error.text);
}

/* --- the directory ------------------------------------------------------------------------ */

static int make_directory(const char *path, struct node_error *error)
{
	int r = node_file_mkdir(path, 0700) == 0 || errno == EEXIST ? 0 : -errno;

	return r == 0 ? 0
		      : node_error_set(error, r, "cannot create %s: %s", path, node_error_words(r));
}

static int lock_directory(struct editor *editor, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat dir;
	int r = node_datadir_path(editor->dir, LOCK_FILE, path, error);

	if (r != 0)
		return r;
	if (stat(editor->dir, &dir) == 0 && (dir.st_mode & 077) != 0)
		(void)chmod(editor->dir, 0700); /* a mounted volume may have another owner */
	editor->lock_fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (editor->lock_fd >= 0 && flock(editor->lock_fd, LOCK_EX | LOCK_NB) == 0)
		return 0;
	r = -errno;
	if (r == -EWOULDBLOCK)
		return node_error_set(error, -EBUSY,
				      "%s: another editor is using this directory; stop it first",
				      editor->dir);
	return node_error_set(error, r, "cannot lock %s: %s", path, node_error_words(r));
}

/* Remove the incomplete uploads of a process that was killed. */
static int clear_uploads(const struct editor *editor, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	const struct dirent *entry;
	DIR *dir;
	int fd, r = node_datadir_path(editor->dir, EDITOR_UPLOADS_DIR, path, error);

	if (r == 0)
		r = make_directory(path, error);
	if (r != 0)
		return r;
	fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	dir = fd >= 0 ? fdopendir(fd) : NULL;
	if (dir == NULL) {
		r = -errno;
		if (fd >= 0)
			(void)close(fd); /* nothing was written */
		return node_error_set(error, r, "cannot open %s: %s", path, node_error_words(r));
	}
	while ((entry = readdir(dir)) != NULL)
		(void)unlinkat(fd, entry->d_name, 0); /* fails for "." and ".." */
	(void)closedir(dir);                          /* only read */
	return 0;
}

int editor_open(const struct editor_settings *settings, struct editor **ret_editor,
		struct node_error *ret_error)
{
	struct editor *editor = malloc(sizeof *editor);
	int r = 0;

	if (editor == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	*editor = (struct editor){.settings = *settings,
				  .node_dir = editor->settings.node_dir,
				  .dir = editor->settings.dir,
				  .is_secure = strncmp(settings->url, "https:", 6) == 0,
				  .lock_fd = -1,
				  .mutex = PTHREAD_MUTEX_INITIALIZER};
	editor->host = editor;
	memcpy(editor->url, settings->url, sizeof editor->url);
	editor->prefix = node_http_prefix_of(editor->settings.url);
	randombytes_buf(editor->notice_key, sizeof editor->notice_key);
	if (node_log_new(STDERR_FILENO, NODE_LOG_INFO, &editor->log) != 0 ||
	    node_pool_new(&editor->locales) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0)
		r = load_charter(editor, ret_error);
	if (r == 0)
		r = make_directory(editor->dir, ret_error);
	if (r == 0)
		r = lock_directory(editor, ret_error);
	if (r == 0)
		r = clear_uploads(editor, ret_error);
	if (r == 0)
		load_place_names(editor);
	if (r == 0)
		*ret_editor = editor;
	else
		editor_close(editor);
	return r;
}

/* The host's lock covers the directory. */
int editor_open_tenant(struct editor *host, const char *member, struct editor **ret_editor,
		       struct node_error *ret_error)
{
	struct editor *editor = malloc(sizeof *editor);
	int r;

	if (editor == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	*editor = (struct editor){.node_dir = host->node_dir,
				  .dir = editor->settings.dir,
				  .is_secure = host->is_secure,
				  .log = host->log,
				  .host = host,
				  .locales = host->locales,
				  .branding = host->branding,
				  .lock_fd = -1,
				  .mutex = PTHREAD_MUTEX_INITIALIZER};
	(void)snprintf(editor->hosted, sizeof editor->hosted, "%s", member); /* a name fits */
	memcpy(editor->member, editor->hosted, sizeof editor->member);
	randombytes_buf(editor->notice_key, sizeof editor->notice_key);
	r = editor_settings_load_hosted(&host->settings, host->url, member, &editor->settings,
					ret_error);
	if (r == 0)
		r = clear_uploads(editor, ret_error);
	if (r == 0 && host->public_side != NULL && editor_open_public(editor) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r != 0) {
		free(editor);
		return r;
	}
	memcpy(editor->url, editor->settings.url, sizeof editor->url);
	editor->prefix = node_http_prefix_of(editor->url);
	*ret_editor = editor;
	return 0;
}

/* It has its own locales, so that a flood does not displace those of the editor's users. */
int editor_open_public(struct editor *owner)
{
	const char *url = owner->settings.inbox_url;
	struct editor *host = owner->host;
	struct editor *editor = malloc(sizeof *editor);

	if (editor == NULL)
		return -ENOMEM;
	*editor = (struct editor){.node_dir = host->node_dir,
				  .dir = owner->dir,
				  .owner = owner,
				  .is_secure = strncmp(url, "https:", 6) == 0,
				  .is_public = true,
				  .log = host->log,
				  .host = host,
				  .branding = host->branding,
				  .lock_fd = -1,
				  .mutex = PTHREAD_MUTEX_INITIALIZER};
	if (owner != host) {
		editor->locales = host->public_side->locales;
		editor->inbox = host->public_side->inbox;
		memcpy(editor->hosted, owner->hosted, sizeof editor->hosted);
		memcpy(editor->member, owner->hosted, sizeof editor->member);
	} else if (node_pool_new(&editor->locales) != 0) {
		free(editor);
		return -ENOMEM;
	}
	memcpy(editor->url, url, sizeof editor->url);
	editor->prefix = node_http_prefix_of(editor->url);
	owner->public_side = editor;
	return 0;
}

void editor_close(struct editor *editor)
{
	if (editor == NULL)
		return;
	if (editor->host == editor && editor->public_side != NULL)
		node_pool_free(editor->public_side->locales);
	free(editor->public_side);
	if (editor->host != editor) {
		free(editor);
		return;
	}
	if (editor->lock_fd >= 0)
		(void)close(editor->lock_fd); /* nothing was written */
	release_charter(editor->charter);
	node_branding_free(editor->branding);
	node_pool_free(editor->locales);
	node_log_free(editor->log);
	free(editor);
}
