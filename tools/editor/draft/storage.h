/* tools/editor/draft/storage.h - the files and the lock behind drafts.h.  Private to this folder.
 *
 * Metadata is changed as: lock, load, set fields of draft.meta, save, unlock.
 */
#ifndef TOOLS_EDITOR_DRAFT_STORAGE_H
#define TOOLS_EDITOR_DRAFT_STORAGE_H

#include <pthread.h>

#include "catalog/model/listing.h"
#include "node/home/datadir.h"
#include "node/log.h"
#include "tools/editor/draft/publisher.h"

#define EDITOR_STORAGE_META      "draft.json"
#define EDITOR_STORAGE_PLAN      "plan"
#define EDITOR_STORAGE_RESULT    "result"
#define EDITOR_STORAGE_ATTACHED  "file-" /* before the name of an attached file */
#define EDITOR_STORAGE_TEMPORARY ".tmp-"

/* The key of draft.json for the value that erased_end had when the draft was created. */
#define EDITOR_STORAGE_ERASED_END "erased_end"

/* Keys of draft.json that last as long as the plan. */
#define EDITOR_STORAGE_RECORDED "recorded"     /* signed items that are in the audit log */
#define EDITOR_STORAGE_OLDER    "erases_older" /* the last approval included the older versions */
#define EDITOR_STORAGE_ENDORSED "endorsed"     /* the digest that the last author has submitted */
#define EDITOR_STORAGE_MISSING  "withdrew_missing" /* an approval included the missing listings */
#define EDITOR_STORAGE_KEPT_KEY "kept_key"         /* the last approval had the host sign */

#define EDITOR_STORAGE_PATH_BYTES NODE_DATADIR_PATH_BYTES
#define EDITOR_STORAGE_DIR_BYTES  (EDITOR_STORAGE_PATH_BYTES - 400) /* leaves room for any name */

struct editor_drafts {
	char node_dir[EDITOR_STORAGE_DIR_BYTES], dir[EDITOR_STORAGE_DIR_BYTES];
	char hosted[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* "": the node's own member */
	size_t open_max, done_max;
	uint64_t bytes_max;
	pthread_mutex_t mutex;
	uint64_t
		erased_end; /* one past the entry of the last erasure that this process has shown */
	editor_publish_audit audit; /* the publisher's; may be NULL */
	void *audit_arg;
	struct node_log *log; /* for deletions by age; may be NULL */
};

/* A file that is being written.  {0} is none. */
struct editor_temporary {
	char path[EDITOR_STORAGE_PATH_BYTES]; /* "" once it is renamed */
	int file;
	bool is_open;
};

void editor_storage_lock(struct editor_drafts *drafts);
void editor_storage_unlock(struct editor_drafts *drafts);

bool editor_storage_is_id(const char *id);

/* The path of a draft's file, or with name "" of its directory.  id is valid. */
void editor_storage_path(const struct editor_drafts *drafts, const char *id, const char *name,
			 char ret_path[EDITOR_STORAGE_PATH_BYTES]);

/* Describe an error of the file system or a limit, unless r is 0.  Returns r. */
int editor_storage_fail(int r, struct node_error *ret_error);

/* Create a temporary file; synchronise it and make it a draft's file; close it, and remove it
 * unless it was installed.  They return 0 or a negative errno. */
int editor_storage_begin(const struct editor_drafts *drafts,
			 struct editor_temporary *ret_temporary);
int editor_storage_install(const struct editor_drafts *drafts, struct editor_temporary *temporary,
			   const char *id, const char *name);
void editor_storage_end(struct editor_temporary *temporary);

/* As editor_drafts_get(), but -EBUSY or -EROFS if the draft can no longer be changed. */
int editor_storage_load_open(struct editor_drafts *drafts, const char *id,
			     struct editor_draft *ret_draft, struct node_error *ret_error);

/* Replace draft.json with draft->meta, which is NULL if memory ran out, and update the other fields
 * of draft from it. */
int editor_storage_save(struct editor_drafts *drafts, const char *id, struct editor_draft *draft,
			struct node_error *ret_error);

/* Set fields of draft->meta: a text, which is shortened and made valid UTF-8; the state and the
 * time of the change; the problem; the digest and counts of a plan, or with NULL of none; and a
 * change by a user, which adds the user to the people and increments the revision. */
void editor_storage_set_text(struct editor_draft *draft, const char *key, const char *text);
void editor_storage_set_state(struct editor_draft *draft, enum editor_draft_state state);
void editor_storage_set_problem(struct editor_draft *draft, const char *problem, const char *text);
void editor_storage_set_plan(struct editor_draft *draft, const struct editor_plan_summary *summary);
void editor_storage_set_author(struct editor_draft *draft, const char *user);

/* Only add the user to the authors. */
void editor_storage_add_person(struct editor_draft *draft, const char *user);

/* The state in which a draft waits for a new approval: submitted if it was, else ready. */
enum editor_draft_state editor_storage_waiting_state(const struct editor_draft *draft);

/* Copy as much of text as fits in room_len bytes, in whole characters; invalid bytes become "?". */
void editor_storage_shorten(const char *text, char *room, size_t room_len);

/* Let the last author's submission also cover the next plan, which publishes only a part of the
 * current one. */
void editor_storage_keep_endorsement(struct editor_draft *draft, const char *digest);

#endif
