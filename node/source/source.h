/* node/source/source.h - applies a source to a member's log: which ids it owns, what becomes of a
 * record, and which rows to store.  node/answer/source.h describes items and rows.
 * Start with source.c, which has an overview of this directory and a worked example.
 *
 * Threads  one caller at a time.  Unless stated, functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_SOURCE_H
#define NODE_SOURCE_SOURCE_H

#include "catalog/ledger/charter/charter.h"
#include "node/source/closed_links.h"
#include "node/source/merge.h"
#include "node/source/row.h"

#define NODE_SOURCE_SALT_BYTES 16
/* An automatic source's name is this text and so many hexadecimal digits. */
#define NODE_SOURCE_AUTOMATIC        "auto-"
#define NODE_SOURCE_AUTOMATIC_DIGITS 16
#define NODE_SOURCE_IS_SECTION                                                                     \
	"source %s is a [harvest] section; change it in the configuration file"
#define NODE_SOURCE_HELD_MAX 100000    /* rows of one source that were never published */
#define NODE_SOURCE_FULL     (-EMLINK) /* the error for more */

struct node_source {
	uint32_t log;
	size_t bytes_max;                     /* of a listing */
	struct catalog_value *all, *prefixes; /* as in node/source/store.h */
	struct catalog_value *sections;       /* a map of the names in the configuration file */
	struct catalog_value *settings;       /* of the selected source; NULL: whole listings */
	const char *name, *prefix;
	bool is_config, is_automatic;
	size_t unpublished; /* rows; 0 until they are counted */
	struct node_base_source hashing;
	struct catalog_buffer entry, bytes; /* scratch */
	/* For node/source/gate_record.h: */
	bool is_stated, is_review, is_reviewed, erases_older, permits_duplicates;
	bool is_hosted, may_have_forgotten, has_lost_removal; /* see forgotten.h */
	struct catalog_value *changes;
	struct catalog_buffer hashings, erased_texts, phrases;
	struct catalog_licence_memory *memory;
	bool is_from_portal; /* as in closed_links.h */
	struct node_closed_links links;
};

enum node_source_claim {
	NODE_SOURCE_OWN,
	NODE_SOURCE_ADOPTABLE, /* it has no named source, and is under this one's prefix */
	NODE_SOURCE_OUTSIDE,   /* it has no named source, and is not */
	NODE_SOURCE_TAKEN,
};

struct node_source_decision {
	enum {
		NODE_SOURCE_PUT, /* merged.listing or, if that is NULL, the item's */
		NODE_SOURCE_SAME,
		NODE_SOURCE_HELD,
		NODE_SOURCE_INVALID, /* this and the next with merged.problem */
		NODE_SOURCE_FOREIGN,
	} verdict;
	uint64_t index; /* of the newest entry about the id */
	struct node_merge_result merged;
	struct catalog_value *held; /* {id, hold} */
	struct catalog_buffer row;  /* a queue of node/source/row.h; empty if nothing changes */
	struct catalog_span
		current;     /* the encoded listing, if any; valid until the next decision */
	bool waits, is_news; /* at the gate; and no earlier run has reported that */
	/* Without a source: the item without its withheld links, which replaces it; or NULL. */
	struct catalog_value *unlinked;
	bool asks_links;     /* the record has links about which closed_links.h asks */
	unsigned held_files; /* those of its files that lose their links for that reason */
};

/* Whether settings, which may be NULL, are of a kind, or of a source that exists and has a name. */
bool node_source_is_kind(const struct catalog_value *settings, const char *kind);
bool node_source_is_named(const struct catalog_value *settings);

/* Whether they are of an automatic source (run/automatic.c), which has no name that a person chose.
 * Its listings pass to any source that has the same datasets in its input. */
bool node_source_is_automatic(const struct catalog_value *settings);

/* Whether they are of a named or an automatic source. */
bool node_source_exists(const struct catalog_value *settings);

/* Whether they are of a rebuilt source without a prefix, whose listings cannot be told from others.
 */
bool node_source_is_rebuilt_bare(const struct catalog_value *settings);

/* Whether they are of a successor of the automatic source with this name (run/automatic.c). */
bool node_source_continues(const struct catalog_value *settings, const char *name);

/* Delete the automatic sources that have no rows.  Also returns -ENOSPC. */
int node_source_delete_empty(struct catalog_txn *txn, uint32_t log);

/* Whether a listing can be moved to a source.  A [harvest] section finds its own by their ids. */
bool node_source_takes_moves(const struct catalog_value *settings);

/* Count the named sources with a prefix, or with any if it is NULL. */
size_t node_source_count(const struct catalog_value *all, const char *prefix);

/* Load a log's sources, with none selected.  The caller closes *ret_source in any case. */
int node_source_open(struct catalog_txn *txn, const struct catalog_charter *charter, uint32_t log,
		     struct node_source *ret_source);
void node_source_close(struct node_source *source);

/* Prepare to hash records with the salt and defaults of these settings. */
int node_source_hashing(const struct catalog_value *settings, struct node_base_source *ret_hashing);

/* Select a source.  Takes settings. */
int node_source_select(struct node_source *source, struct catalog_value *settings);

/* Store the selected settings, with a new revision if they have changed.  Also returns -ENOSPC. */
int node_source_save(struct node_source *source, struct catalog_txn *txn, bool has_run);

enum node_source_claim node_source_claim(const struct node_source *source, const char *id,
					 const struct node_source_row *row);

/* Whether the selected source may change or withdraw this listing. */
bool node_source_may_change(const struct node_source *source, const char *id,
			    const struct node_source_row *row);

/* Whether a run withdraws this listing if its input lacks it. */
bool node_source_can_miss(const struct node_source *source, const char *id,
			  const struct node_source_row *row);

/* Whether the ids of an item may be matched by node/answer/publishing/alias.h. */
bool node_source_uses_aliases(const struct node_source *source, const struct catalog_value *item);

/* The id's base if the selected source can compare with it; otherwise empty. */
struct catalog_span node_source_base(const struct node_source *source,
				     const struct node_source_state *state);

/* Decide about an item or a row.  With needs_listing, an unchanged record is NODE_SOURCE_PUT too.
 * The caller closes *ret_decision in any case.  Also returns -EINVAL for a malformed item, and
 * NODE_SOURCE_FULL. */
int node_source_decide(struct node_source *source, struct catalog_txn *txn, const char *id,
		       const struct catalog_value *item, bool needs_listing,
		       struct node_source_decision *ret_decision);
void node_source_decision_close(struct node_source_decision *decision);

/* Store the selected settings, if any, and a list of rows.  Also returns -EINVAL, -ENOSPC, and
 * -EPERM if an id belongs to another source. */
int node_source_commit(struct node_source *source, struct catalog_txn *txn,
		       const struct catalog_value *rows);

/* Add "source" and "hold" to a map of catalog/base/map.h.  With wants_edited, also add the paths at
 * which listing (NULL: the published one) differs from the base. */
int node_source_describe(struct node_source *source, struct catalog_txn *txn, const char *id,
			 bool wants_edited, const struct catalog_value *listing,
			 struct catalog_value **fields);

#endif
