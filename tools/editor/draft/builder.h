/* tools/editor/draft/builder.h - makes the plan of a draft.
 *
 * A producer adds items and commits.  The node classifies them with the code that `fedcat publish`
 * uses.  Nothing is signed, and other publishers are not held up.
 *
 * Errors   after an item could not be added (-ENOSPC, -EIO, -ENOMEM, -E2BIG for too many), further
 *          calls return the same error and the commit fails, so checking the commit is enough.
 * Memory   about 60 bytes for each item.
 * Threads  one caller at a time for each builder.
 */
#ifndef TOOLS_EDITOR_DRAFT_BUILDER_H
#define TOOLS_EDITOR_DRAFT_BUILDER_H

#include "node/reader/read.h"
#include "tools/editor/draft/drafts.h"

struct editor_builder_options {
	const char *user;  /* is added to the draft's people; NULL: nobody */
	const char *file;  /* name of the file, for messages; may be NULL */
	bool is_inventory; /* the items are all listings of their source: find the missing ones */
	/* The settings of a named source, as source-set takes them (node/answer/source.h), or NULL.
	 * They are saved when the draft is published, even if it has no items.  Records are matched
	 * to the source's listings and merged with them.  Without a source, any listing can be
	 * missing. */
	const struct catalog_value *source;
	/* If a value without a meaning would withdraw a listing, no plan is made, and committing
	 * returns -EDOM. */
	bool needs_meanings;
	bool removes_source; /* publishing removes the source instead; add no items */
};

struct editor_builder;

/* The options are copied.  The caller owns *ret_builder.  Returns as in drafts.h; with a source,
 * also as in listings.h if the node refuses its settings. */
int editor_builder_new(struct editor_drafts *drafts, const char *id,
		       const struct editor_builder_options *options,
		       struct editor_builder **ret_builder, struct node_error *ret_error);
void editor_builder_free(struct editor_builder *builder); /* NULL is allowed */

/* Add a record of a reader, whether it is good, rejected or left out, as `fedcat publish` does.
 * These are a node_reader_read_each, a catalog_reader_noted and a catalog_reader_counted whose
 * argument is the builder. */
int editor_builder_record(void *builder, const struct catalog_reader_record *record,
			  const struct catalog_value *repairs);
void editor_builder_note(void *builder, const struct catalog_reader_note *note);
void editor_builder_counted(void *builder, const char *format,
			    const struct catalog_input_counts *rest);

/* After the records: what node_reader_read_extent() said.  By default the source is whole. */
void editor_builder_extent(struct editor_builder *builder,
			   const struct node_reader_read_extent *extent);

/* Add a listing, as catalog_value_encode() writes it, under exactly this id: no prefix, no alias.
 * seen is the entry that the user edited, EDITOR_ENTRY_NONE if the id must be free, or
 * EDITOR_ENTRY_ANY.  If that is no longer so, the outcome is a conflict, unless the current listing
 * is equivalent.  place may be NULL. */
int editor_builder_put(struct editor_builder *builder, const char *id, struct catalog_span listing,
		       int64_t seen, const char *place);

/* The same, and the next run of the listing's source takes the source's values for the paths in the
 * list reset, which may be NULL.  With has_derived, the listing's scan results and translations
 * replace the published ones. */
int editor_builder_put_reset(struct editor_builder *builder, const char *id,
			     struct catalog_span listing, int64_t seen,
			     const struct catalog_value *reset, bool has_derived);

/* Add the current version of a listing, which publishing gives to the named source. */
int editor_builder_move(struct editor_builder *builder, const char *id, struct catalog_span listing,
			int64_t seen, const char *source);

/* Put a hosted member's listing with new scan results, which are otherwise discarded. */
int editor_builder_put_scanned(struct editor_builder *builder, const char *id,
			       struct catalog_span listing, int64_t seen);

/* Withdraw a listing that an undone publication has added at the entry seen.  This holds its row
 * only if it was held before. */
int editor_builder_undo_new(struct editor_builder *builder, const char *id, int64_t seen,
			    bool was_held);

/* Return a listing to an earlier version, within the limits of node/source/restore.h.  Looser
 * terms need a decision, and so does a listing that is no longer at the entry seen.  has_derived is
 * as above. */
int editor_builder_restore(struct editor_builder *builder, const char *id,
			   const struct catalog_value *version, int64_t seen, bool has_derived);

/* Add a listing that the user left as it was: it is unchanged whatever its current version is, and
 * not missing. */
int editor_builder_keep(struct editor_builder *builder, const char *id, const char *place);

/* Add a record that the producer rejects; id may be NULL.  Its listing is not missing.  kind is
 * "record" or "advice", as in plan.h. */
int editor_builder_reject(struct editor_builder *builder, const char *id, const char *title,
			  const char *place, const char *kind,
			  const struct catalog_problem *problem);

/* Withdraw a listing, or erase all its versions, also if it is withdrawn.  seen is as above.
 * reason (at most 1000 bytes, else -E2BIG) and place may be NULL. */
int editor_builder_withdraw(struct editor_builder *builder, const char *id, bool erases,
			    const char *reason, int64_t seen, const char *place);

/* Compare the items with the member's listings and replace the draft's plan; the draft is then
 * ready.  Call it once.  Returns as in drafts.h and listings.h, or -ESTALE if somebody changed the
 * draft after editor_builder_new(). */
int editor_builder_commit(struct editor_builder *builder, struct node_error *ret_error);

/* Compare the items of a draft's plan again, with the same bytes.  Its people stay as they are, and
 * so does its state, except that a failed draft with a new digest is submitted or ready again.
 * A draft that is partly published keeps its plan.  Returns as editor_builder_commit().
 *
 * user, digest and choices may all be NULL.  Choices are about the items of the plan with this
 * digest: {ID: {[publish], [withdraw], [former], [renamed], [paths: {[take], [keep]}]}}.  withdraw
 * is for a missing listing, and former names the one that a row continues.  publish unticks or
 * releases a row.
 *
 * If the plan changes, the user becomes an author and the draft is ready, except as in
 * editor_proposal_narrow().  Also returns -EBUSY if it is partly published.  The key
 * EDITOR_CHOICE_PORTAL replaces the source's portal, and EDITOR_CHOICE_LINKS says whether edits
 * keep their closed links (node/source/closed_links.h). */
#define EDITOR_CHOICE_PORTAL "source portal" /* these are not valid ids */
#define EDITOR_CHOICE_LINKS  "closed links"
int editor_builder_choose(struct editor_drafts *drafts, const char *id, const char *user,
			  const char *digest, const struct catalog_value *choices,
			  struct node_error *ret_error);

#endif
