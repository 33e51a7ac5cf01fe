/* node/home/state.h - declares every path of a node directory.
 *
 * Backup, restore and erasure read this table.  tools/dev/state_table.py reads it for the manual,
 * and for the tests of the units and containers.
 */
#ifndef NODE_HOME_STATE_H
#define NODE_HOME_STATE_H

#include <stdint.h>

#define NODE_STATE_DECISIONS "decisions"
#define NODE_STATE_RESTORING "restoring"
#define NODE_STATE_LINK_DIR  "link-check"
/* The public keys in the last backup; see node/health/setup.c. */
#define NODE_STATE_KEYS_SAVED "keys-saved"
/* The attached files and records that the last backup found damaged, one relative path per line. */
#define NODE_STATE_DAMAGED_FILES "damaged-files"
/* In a folder of accounts: the last one was removed, so an empty folder is not a lost one. */
#define NODE_STATE_EMPTIED ".emptied"

/* The folders NAME.TIME of institutions whose short names were given to others. */
#define NODE_STATE_SET_ASIDE     "editor/set-aside"
#define NODE_STATE_KEY_SET_ASIDE "custody/set-aside." /* precedes the names of their keys */

enum node_state_class {
	NODE_STATE_SECRET,
	NODE_STATE_SETTING,
	NODE_STATE_DECISION, /* a restore keeps later restrictions */
	NODE_STATE_WORK,
	NODE_STATE_CACHE, /* a restore or an erasure deletes it */
	NODE_STATE_RUNTIME,
};

/* Selects the code that copies, merges or cleans a path. */
enum node_state_format {
	NODE_STATE_PLAIN,
	NODE_STATE_IDENTITY, /* part of a key backup */
	NODE_STATE_STORE,
	NODE_STATE_STORE_COPY, /* backed up only if the store is missing */
	NODE_STATE_CONFIG,
	NODE_STATE_COLUMNS,
	NODE_STATE_TOKENS,
	NODE_STATE_ACCOUNTS,
	NODE_STATE_MARKER,    /* its presence is a restriction */
	NODE_STATE_LATEST,    /* a restore keeps the replaced directory's copy */
	NODE_STATE_GRANTS,    /* a JSON object of permissions */
	NODE_STATE_REGISTER,  /* a JSON object of entries with the time of their last change */
	NODE_STATE_ENROLMENT, /* as LATEST, but a later deletion also applies */
	NODE_STATE_HEADERS,
	NODE_STATE_DRAFTS,
	NODE_STATE_INBOX,
	NODE_STATE_FILES, /* KEY/SHA256; a restore keeps those of both directories */
};

enum node_state_flag {
	/* The sandboxed services that may mount the path. */
	NODE_STATE_EDITOR = 1 << 0,
	NODE_STATE_HARVESTER = 1 << 1,
	NODE_STATE_SCANNER = 1 << 2,
	NODE_STATE_LINKS = 1 << 3,
	NODE_STATE_OFFSITE = 1 << 13,

	NODE_STATE_WRITABLE = 1 << 4,  /* by these services */
	NODE_STATE_REQUIRED = 1 << 5,  /* they do not start without it */
	NODE_STATE_DIRECTORY = 1 << 6, /* only the declared paths belong in it */
	NODE_STATE_TREE = 1 << 7,      /* a directory with any contents */
	NODE_STATE_PUBLIC = 1 << 8,    /* other users may read the file */
	NODE_STATE_OMITTED = 1 << 9,   /* from backups, unless a setting names it */
	NODE_STATE_MACHINE = 1 << 10,  /* a restore does not replace it */
	NODE_STATE_HOSTED = 1 << 11,   /* it belongs to a hosted member */
	NODE_STATE_SWEPT = 1 << 12,    /* a cache that removes erased data itself */
};

struct node_state {
	const char *pattern; /* for glob(), relative to the node directory */
	enum node_state_class class;
	enum node_state_format format;
	unsigned flags;
	const char *description; /* for the manual; "": an internal file */
};

#define NODE_STATE_ROWS_MAX 160

/* In the order of copying.  The last row has no pattern. */
extern const struct node_state node_state_table[];

/* Whether a backup contains the path. */
bool node_state_is_saved(const struct node_state *state);

/* Whether the path is in a directory that a backup copies as a whole. */
bool node_state_has_saved_parent(const struct node_state *state);

/* Whether a relative path is in or at a directory with the format FILES. */
bool node_state_is_files(const char *path);

/* Delete the files in dir that match a pattern and were last changed until until_s.  Returns
 * whether some remain because a command has locked their directory. */
bool node_state_remove(const char *dir, const char *pattern, int64_t until_s);

#endif
