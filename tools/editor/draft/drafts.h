/* tools/editor/draft/drafts.h - the drafts in NODE-DIR/editor/drafts/.
 *
 * A draft is a directory with draft.json, its plan, the result of publishing it and attached
 * files.  Every file is written under a name that begins with ".tmp-", synchronised and renamed, so
 * the directory can be copied at any time.
 *
 * A change by a user (options, an attached file) makes the plan out of date: the state becomes
 * "preparing" until a builder (builder.h) commits a new plan.  So attach first, then build.
 *
 * Changing or discarding a partly published draft first records its signed part in the audit log.
 * That needs the node, and can also fail as in listings.h.
 *
 * Errors   -ENOENT no such draft, also for a malformed id; -EBUSY it is being published; -EROFS it
 *          is published; EDITOR_DRAFTS_TOO_MANY, EDITOR_DRAFTS_TOO_LARGE; -ENOSPC, -EDQUOT, -EIO,
 *          -ENOMEM.
 * Threads  any, several at once.  One process.
 */
#ifndef TOOLS_EDITOR_DRAFT_DRAFTS_H
#define TOOLS_EDITOR_DRAFT_DRAFTS_H

#include <errno.h>

#include "node/error.h"
#include "tools/editor/draft/plan.h"

#define EDITOR_DRAFT_PHRASES_MAX   51   /* texts that one draft removes as personal data */
#define EDITOR_DRAFT_ID_BYTES      33   /* 32 hexadecimal digits and the NUL */
#define EDITOR_DRAFT_TEXT_MAX      4000 /* bytes of a title or comment; the rest is cut off */
#define EDITOR_DRAFT_META_MAX      ((size_t)1024 * 1024) /* draft.json, with the options */
#define EDITOR_DRAFTS_OPEN_MAX     500                   /* drafts that are not published */
#define EDITOR_DRAFTS_DONE_MAX     1000 /* published drafts; the oldest are removed */
#define EDITOR_DRAFTS_BYTES_MAX    ((uint64_t)4 * 1024 * 1024 * 1024)
#define EDITOR_DRAFTS_KEEP_FILES_S ((int64_t)30 * 86400) /* plan and files of a published draft */

/* The limits of a hosted member.  The space holds the largest upload with a plan and a result for
 * the most listings that such a member may have. */
#define EDITOR_DRAFTS_HOSTED_OPEN_MAX  100
#define EDITOR_DRAFTS_HOSTED_DONE_MAX  200
#define EDITOR_DRAFTS_HOSTED_BYTES_MAX ((uint64_t)256 * 1024 * 1024)

/* Drafts that withdraw, erase or restrict may exceed these limits by the following factors, so that
 * other drafts never prevent them.  A form counts as one of them if it has this option. */
#define EDITOR_DRAFTS_REMOVAL_OPEN_FACTOR  10
#define EDITOR_DRAFTS_REMOVAL_BYTES_FACTOR 2
#define EDITOR_DRAFT_RESTRICTS             "restricts"

/* The option with the name of the token that approves a draft as its creator. */
#define EDITOR_DRAFT_TOKEN "token"

/* The errors for the number of open drafts and for their space.  The subject is the limit. */
#define EDITOR_DRAFTS_TOO_MANY  (-ETOOMANYREFS)
#define EDITOR_DRAFTS_TOO_LARGE (-EXFULL)

enum editor_draft_kind {
	EDITOR_DRAFT_UPLOAD,
	EDITOR_DRAFT_FORM,
	EDITOR_DRAFT_WORKBOOK,
	EDITOR_DRAFT_WITHDRAWAL,
	EDITOR_DRAFT_ERASURE,
	EDITOR_DRAFT_RESTORE,
	EDITOR_DRAFT_SOURCE, /* a source's settings; this and the next two have its name as title */
	EDITOR_DRAFT_SOURCE_REMOVAL,
	EDITOR_DRAFT_HARVEST, /* the records of a portal */
	EDITOR_DRAFT_BULK,    /* one change to many listings; its title must not quote a listing */
	EDITOR_DRAFT_SCAN,    /* the scan results of a hosted member */
	EDITOR_DRAFT_TRANSLATION,
	/* "Remove personal data".  Publishing always erases the older versions of its items, so its
	 * review shows a warning and no choice; editor_proposal_get() has erases_older set.  Items
	 * may also have the outcome "erase".  It has no title, and never has the searched text: the
	 * option "phrase" has its fingerprint (node/source/phrase.h), directly followed by those of
	 * the contact details that are removed with it. */
	EDITOR_DRAFT_PERSONAL_DATA,
	EDITOR_DRAFT_KIND_COUNT
};

enum editor_draft_state {
	EDITOR_DRAFT_PREPARING, /* there is no current plan */
	EDITOR_DRAFT_READY,
	EDITOR_DRAFT_SUBMITTED,
	EDITOR_DRAFT_RETURNED,
	EDITOR_DRAFT_PUBLISHING,
	EDITOR_DRAFT_PUBLISHED,
	EDITOR_DRAFT_FAILED, /* it can be published again */
	EDITOR_DRAFT_STATE_COUNT
};

/* A copy of a draft's metadata.  Texts are never NULL; "" means none.  All are borrowed from meta.
 */
struct editor_draft {
	const char *id, *title;
	enum editor_draft_kind kind;
	enum editor_draft_state state;
	const char *creator, *submitter, *approver;
	const struct catalog_value *people;  /* names of the creator and all who changed it */
	const struct catalog_value *options; /* the producer's map */
	const char *comment, *commenter;     /* of the last return */
	/* Why the last attempt to publish did not complete: "changed" (listings changed meanwhile;
	 * the plan was compared again and needs a new approval), "source-changed" (likewise),
	 * "interrupted" (the editor stopped), "unreachable", "busy", "unconfirmed", "disk-full",
	 * "drafts-full", "node", "entries-lost", "forked", "superseded" or those of allowance.h and
	 * browser.h; and the English detail. */
	const char *problem, *problem_text;
	bool is_partial;   /* an attempt that did not complete may have signed a part */
	bool erases_older; /* as last approved; it cannot be changed while is_partial */
	int64_t created_s, changed_s, submitted_s, published_s; /* 0: never */
	uint64_t revision;                                      /* counts changes by users */
	const char *digest;                    /* of the plan; "" while preparing */
	uint64_t counts[EDITOR_OUTCOME_COUNT]; /* likewise */
	struct catalog_value *meta;
};

struct editor_drafts;

/* Open the drafts of a node directory, creating editor/drafts/ if needed.  Removes temporary files,
 * and marks drafts that were being published as failed, unless a browser signs them.  Unless hosted
 * is "", they are the drafts of that member, in editor/hosted/NAME/drafts/.  The caller owns
 * *ret_drafts. */
int editor_drafts_open(const char *node_dir, const char *hosted, struct editor_drafts **ret_drafts,
		       struct node_error *ret_error);
void editor_drafts_close(struct editor_drafts *drafts); /* NULL is allowed */
const char *editor_drafts_node_dir(const struct editor_drafts *drafts);
const char *editor_drafts_hosted(const struct editor_drafts *drafts);

/* Create a draft.  options is a map, which is copied, or NULL.  Removes old published drafts. */
int editor_drafts_create(struct editor_drafts *drafts, enum editor_draft_kind kind,
			 const char *title, const char *user, const struct catalog_value *options,
			 char ret_id[EDITOR_DRAFT_ID_BYTES], struct node_error *ret_error);

/* Read a draft.  The caller ends *ret_draft with editor_draft_close(), which accepts {0}. */
int editor_drafts_get(struct editor_drafts *drafts, const char *id, struct editor_draft *ret_draft,
		      struct node_error *ret_error);
void editor_draft_close(struct editor_draft *draft);

/* The drafts whose state has its bit, 1 << state, in states; the most recently changed first.  The
 * caller ends the array with editor_drafts_list_free(). */
#define EDITOR_DRAFTS_ALL         (~0U)
#define EDITOR_DRAFTS_UNPUBLISHED (~(1U << EDITOR_DRAFT_PUBLISHED))
int editor_drafts_list(struct editor_drafts *drafts, unsigned states,
		       struct editor_draft **ret_list, size_t *ret_count,
		       struct node_error *ret_error);
void editor_drafts_list_free(struct editor_draft *list, size_t count);

/* Change the title, unless it is NULL, and set the options that the map has; a null removes one.
 * With user NULL, here and below, the data is derived (a cache): state and people stay as they are.
 * Also returns -E2BIG. */
int editor_drafts_update(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *title, const struct catalog_value *options,
			 struct node_error *ret_error);

/* Attach a file or replace it: bytes, or a copy of all of a regular file, whose descriptor is
 * borrowed.  name has 1 to 40 of a-z, 0-9, "-" and "."; else -EINVAL. */
int editor_drafts_attach(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *name, struct catalog_span bytes, struct node_error *ret_error);
int editor_drafts_attach_file(struct editor_drafts *drafts, const char *id, const char *user,
			      const char *name, int file, struct node_error *ret_error);

/* Delete the attached files whose names begin with prefix, unless they are keys of the map kept. */
int editor_drafts_detach(struct editor_drafts *drafts, const char *id, const char *prefix,
			 const struct catalog_value *kept, struct node_error *ret_error);

/* Open an attached file to read (the caller closes *ret_file), or append it to a buffer. */
int editor_drafts_open_file(struct editor_drafts *drafts, const char *id, const char *name,
			    int *ret_file, struct node_error *ret_error);
int editor_drafts_read_file(struct editor_drafts *drafts, const char *id, const char *name,
			    struct catalog_buffer *buffer, struct node_error *ret_error);

/* Open a draft's last plan, which is out of date while it is preparing, or the result of publishing
 * it.  A result has only the signed items, without listings; entry is the new entry, seen the one
 * it replaced, and withdrawn missing listings have the outcome "withdraw" and the kind "missing".
 * -ENOENT also if there is none, or none any more.  The caller owns *ret_plan. */
int editor_drafts_plan(struct editor_drafts *drafts, const char *id, struct editor_plan **ret_plan,
		       struct node_error *ret_error);
int editor_drafts_result(struct editor_drafts *drafts, const char *id,
			 struct editor_plan **ret_plan, struct node_error *ret_error);

/* Submit a draft for approval; -ESTALE if digest is not that of its current plan. */
int editor_drafts_submit(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *digest, struct node_error *ret_error);

/* Return a draft to its authors; -ESTALE unless it is submitted.  The caller checks the role. */
int editor_drafts_return(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *comment, struct node_error *ret_error);

/* Remove a draft that is not published, with all its files. */
int editor_drafts_discard(struct editor_drafts *drafts, const char *id,
			  struct node_error *ret_error);

/* Whether the draft is named after a file, a source or a bulk edit.  Other drafts have the title of
 * their listing, which must not be kept where an erasure cannot remove it. */
bool editor_draft_is_file(const struct editor_draft *draft);

/* Whether the user created or changed the draft. */
bool editor_draft_is_author(const struct editor_draft *draft, const char *user);

/* The two-people rule.  Anybody who is not an author may approve a draft.  So may an author, if
 * somebody else changed it last and has submitted this version. */
bool editor_draft_may_approve(const struct editor_draft *draft, const char *user);

/* Whether the user changed the draft last, and has not submitted this version. */
bool editor_draft_awaits_submission(const struct editor_draft *draft, const char *user);

/* "upload", "form", "workbook", "withdrawal", "erasure", "restore", "source", "source-removal",
 * "harvest", "bulk", "scan", "translation", "personal-data"; and "preparing", "ready", "submitted",
 * "returned", "publishing", "published", "failed". */
const char *editor_draft_kind_name(enum editor_draft_kind kind);
const char *editor_draft_state_name(enum editor_draft_state state);

/* Whether a plan adds no listing, and changes listings only by restricting them. */
bool editor_drafts_only_reduce(const struct editor_plan *plan);

#endif
