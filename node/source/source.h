/* node/source/source.h - a member's sources, and the ids that the selected one owns.
 * Start with source.c, which has an overview of this directory and a worked example.
 *
 * Threads  one caller at a time.  Unless stated, functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_SOURCE_H
#define NODE_SOURCE_SOURCE_H

#include "catalog/ledger/charter/charter.h"
#include "node/item/policy.h"
#include "node/source/closed_links.h"
#include "node/source/forgotten.h"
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
	const struct catalog_charter *charter; /* borrowed */
	uint32_t log;
	size_t bytes_max;                     /* of a listing */
	struct catalog_value *all, *prefixes; /* as in node/source/store.h */
	struct catalog_value *sections;       /* a map of the names in the configuration file */
	struct catalog_value *settings;       /* of the selected source; NULL: whole listings */
	const char *name, *prefix;
	enum { NODE_SOURCE_KIND_OTHER, NODE_SOURCE_KIND_CONFIG, NODE_SOURCE_KIND_AUTOMATIC } kind;
	struct node_policy policy;
	size_t unpublished; /* rows; 0 until they are counted */
	struct node_base_source hashing;
	struct catalog_buffer entry, bytes; /* scratch */
	/* For node/source/gate_record.h: */
	bool is_hosted; /* see forgotten.h */
	enum node_history history;
	struct catalog_value *changes;
	struct catalog_buffer hashings, erased_texts, phrases;
	struct catalog_licence_memory *memory;
	struct node_closed_links links;
};

enum node_source_claim {
	NODE_SOURCE_OWN,
	NODE_SOURCE_ADOPTABLE, /* it has no named source, and is under this one's prefix */
	NODE_SOURCE_OUTSIDE,   /* it has no named source, and is not */
	NODE_SOURCE_TAKEN,
};

/* Whether settings, which may be NULL, are of a kind, or of a source that exists and has a name. */
bool node_source_is_kind(const struct catalog_value *settings, const char *kind);
bool node_source_is_named(const struct catalog_value *settings);

/* Whether they are of an automatic source (ingest/automatic.c), which has no name that a person
 * chose. Its listings pass to any source that has the same datasets in its input. */
bool node_source_is_automatic(const struct catalog_value *settings);

/* Whether they are of a named or an automatic source. */
bool node_source_exists(const struct catalog_value *settings);

/* Whether they are of a rebuilt source without a prefix, whose listings cannot be told from others.
 */
bool node_source_is_rebuilt_bare(const struct catalog_value *settings);

/* Whether they are of a successor of the automatic source with this name (ingest/automatic.c). */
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

/* The id's base if the selected source can compare with it; otherwise empty. */
struct catalog_span node_source_base(const struct node_source *source,
				     const struct node_source_state *state);

/* The part of the store that has the waiting records of a request. */
static inline enum node_source_part node_source_waiting_part(const struct node_source *source)
{
	return source->settings != NULL ? NODE_SOURCE_WAITING : NODE_SOURCE_WAITING_PLAIN;
}

#endif
