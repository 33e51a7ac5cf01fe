/* tools/editor/attachment/store.h - the approved files of one member.
 *
 * A file is DIR/files/KEY/SHA256, where DIR is the member's editor directory and KEY the listing's
 * record key.  It is complete and has that digest, or it does not exist.  DIR/files.json has a note
 * about each file for the rules of deletion.  A lost note only prevents deletion by age.
 *
 * Keys and digests are 64 lower-case hexadecimal digits; other texts name no file.
 *
 * Threads  any.  One process.
 */
#ifndef TOOLS_EDITOR_ATTACHMENT_STORE_H
#define TOOLS_EDITOR_ATTACHMENT_STORE_H

#include "catalog/base/hash.h"
#include "catalog/model/id.h"
#include "node/home/age.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/http/request.h"

#define EDITOR_ATTACHMENT_DIR       "files"
#define EDITOR_ATTACHMENT_FILES_MAX 5000 /* of one member, with unused files */

/* Why a member cannot attach files. */
enum editor_attachment_obstacle {
	EDITOR_ATTACHMENT_READY,
	EDITOR_ATTACHMENT_OFF,         /* files-quota is 0 */
	EDITOR_ATTACHMENT_NO_INBOX,    /* this editor's inbox is off, or lacks the editor's TLS */
	EDITOR_ATTACHMENT_UNANNOUNCED, /* the member's details do not name this inbox */
	EDITOR_ATTACHMENT_SAME_ORIGIN, /* the inbox shares the editor's origin */
	EDITOR_ATTACHMENT_DISK_LOW,
};

/* Asks the node for the member's details.  If the member is ready, the INBOX of its files' URLs is
 * request->editor->public_side->url.  Also adds the data of announce-inbox.html to the view. */
enum editor_attachment_obstacle editor_attachment_obstacle(struct editor_request *request);

/* A sentence for the user, marked with NODE_WORDS(); NULL for EDITOR_ATTACHMENT_READY. */
const char *editor_attachment_explain(enum editor_attachment_obstacle obstacle);

/* Whether the inbox has the editor's origin, where no file may be served.  Any editor will do. */
bool editor_attachment_shares_origin(const struct editor *editor);

/* Check that another file of that size fits.  Returns 0, -EDQUOT, -ENOSPC if the disk check would
 * warn, or an error of the file system. */
int editor_attachment_room(const struct editor *editor, uint64_t bytes,
			   struct node_error *ret_error);

/* The SHA-256 of a regular file.  Returns 0, or an error of reading. */
int editor_attachment_digest(int file, char ret_sha256[CATALOG_HASH_HEX_BYTES]);

/* Durably store a copy of file, a borrowed descriptor, for the listing id.  Call it before signing
 * any version that adds a file.  If the file is stored already, as for Undo, the descriptor may be
 * -1, no room is needed, and a pending deletion is cancelled.  Returns 0, -ENOENT if there is
 * neither a descriptor nor a stored file, -EBADMSG if the digest differs, or as
 * editor_attachment_room() and editor_connect(). */
int editor_attachment_keep(const struct editor *editor, const char *id, const char *sha256,
			   int file, struct node_error *ret_error);

/* dir is editor->dir, also on the public side.  The caller closes *ret_file.  Returns 0, -ENOENT,
 * or an error of the file system. */
bool editor_attachment_has(const char *dir, const char *key, const char *sha256);
int editor_attachment_open(const char *dir, const char *key, const char *sha256, int *ret_file);

/* The same for a download, where a cut file counts as missing.  size is the signed one, or -1.  If
 * the file has another, its checksum decides. */
int editor_attachment_open_whole(const char *dir, const char *key, const char *sha256, int64_t size,
				 int *ret_file);

/* A stored file with its note. */
struct editor_attachment {
	char key[CATALOG_HASH_HEX_BYTES], sha256[CATALOG_HASH_HEX_BYTES];
	uint64_t bytes;
	char id[CATALOG_ID_BYTES_MAX + 1]; /* of the listing; "": unknown */
	uint64_t since;                    /* entries before this index cannot release the file */
	struct node_age_mark released;     /* all zero: it is not waiting for deletion */
	struct editor_consent proposal;    /* to delete it */
	bool is_read, hides;               /* see hidden.h */
	bool is_deleted;
};

/* Call each for every file.  It may change the note, or set is_deleted, and must not call this
 * module's other functions that take an editor.  Returns 0, or an error of the file system. */
int editor_attachment_visit(const char *dir,
			    void (*each)(void *arg, struct editor_attachment *file), void *arg);

#endif
