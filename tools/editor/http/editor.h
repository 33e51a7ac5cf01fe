/* tools/editor/http/editor.h - the state that all requests share, and the connection to the node.
 *
 * Threads  any: every HTTP connection has a thread, so handlers run concurrently and may block.
 */
#ifndef TOOLS_EDITOR_HTTP_EDITOR_H
#define TOOLS_EDITOR_HTTP_EDITOR_H

#include <pthread.h>
#include <sys/stat.h>

#include "node/ask/client.h"
#include "node/log.h"
#include "tools/editor/http/download.h"
#include "tools/editor/http/settings.h"

#define EDITOR_MEMBER_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + 1)
#define EDITOR_UPLOADS_DIR  "tmp" /* in the editor's directory; emptied at the start */

/* A charter that stays valid while a request uses it. */
struct editor_charter {
	struct catalog_charter *charter;
	struct stat file;
	unsigned references;
};

struct editor_inbox_request;

struct editor {
	struct editor_settings settings;
	const char *node_dir, *dir;      /* of the settings; dir exists and has mode 0700 */
	char url[NODE_CONFIG_URL_BYTES]; /* the setting, else that of the listening socket */
	const char *prefix;              /* the path of url (node/http/prefix.h); "": none */
	bool is_secure;                  /* url is https */
	struct node_log *log;
	/* A tenant is the editor of a hosted member (tenants.h). */
	char hosted[EDITOR_MEMBER_BYTES]; /* that member; "": the node's own */
	struct editor *host;              /* the editor of the node's own member */
	struct editor_tenants *tenants;   /* of a host */
	/* The inbox's listener has no accounts, sessions or cookies. */
	bool is_public;
	struct editor
		*public_side; /* this editor's state on that listener; NULL: the inbox is off */
	struct editor *owner; /* of a public side: the editor whose inbox it serves */
	/* Set by the open() of account/, draft/ and review/ (routes.h). */
	void *accounts, *drafts, *publisher;
	/* Optional, set by a module's open(): called after a requester's action, which is "new",
	 * "answered" or "withdrawn".  It must not block.  link is the private status link. */
	void (*on_inbox)(struct editor *editor, const char *event,
			 const struct editor_inbox_request *request, const char *link);
	void *desk; /* for that module */

	void *inbox; /* of the public listener (tools/editor/inbox/listener.h) */
	struct editor_download_traffic traffic;

	/* Private to this folder.  A tenant borrows the log, locales, branding and charter. */
	struct editor *next;
	ino_t folder;                         /* the inode of a tenant's directory */
	unsigned handler_count, upload_count; /* guarded by tenants.c */
	struct node_pool *locales;
	struct node_branding *branding; /* only the place names; NULL: none */
	unsigned char notice_key[32];
	int lock_fd;
	pthread_mutex_t mutex; /* guards the fields below */
	struct editor_charter *charter;
	char member[EDITOR_MEMBER_BYTES];
};

/* Create and lock the editor's directory, and read the charter.  The caller owns *ret_editor.
 * Returns 0, -EBUSY if another editor has the directory, or an error of the file system. */
int editor_open(const struct editor_settings *settings, struct editor **ret_editor,
		struct node_error *ret_error);

/* Open the editor of a hosted member; host is borrowed.  Returns 0, -ENOENT if the member has no
 * directory, -EINVAL for its settings, or an error of the file system. */
int editor_open_tenant(struct editor *host, const char *member, struct editor **ret_editor,
		       struct node_error *ret_error);

/* Open owner->public_side at the setting inbox-url; it is closed with owner.  The host's must be
 * opened before any tenant.  Returns 0, -ENOMEM. */
int editor_open_public(struct editor *owner);
void editor_close(struct editor *editor); /* NULL is allowed */

/* Connect to the restricted socket, for work outside a request.  The caller owns *ret_client.  No
 * signer is ever started.  A tenant's connection acts as its member.  Returns 0, -ENOTCONN if
 * fedcatd is not running, -EPERM if the member is not hosted, or as node_client_call(). */
int editor_connect(const struct editor *editor, struct node_client **ret_client,
		   struct node_error *ret_error);

/* The name of the editor's member.  Only the first successful call asks the node.  Returns 0,
 * -ENOKEY before admission, -EREMOTE on a mirror, or as editor_connect(). */
int editor_member(struct editor *editor, char ret_member[EDITOR_MEMBER_BYTES],
		  struct node_error *ret_error);

/* Borrow the current charter, and return it. */
struct editor_charter *editor_take_charter(struct editor *editor);
void editor_return_charter(struct editor *editor, struct editor_charter *charter);

#endif
