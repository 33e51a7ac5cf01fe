/* node/source/merge.h - merges a source's record into a listing that may have been edited.
 *
 *   source's value   listing's value     result
 *   unchanged        anything            the listing's
 *   changed          equal to the base   the source's
 *   changed          edited              a conflict: the listing's, unless the source's access or
 *                                        terms are stricter
 *
 * Absence counts as a value. A conflict is reported on every run until it is decided.
 *
 * Paths are JSON pointers: "/license", "/title/fr", "/extra/KEY", "/distribution/FILE" and
 * "/distribution/FILE/format", where FILE is a hash of the file's id or URL. In a list of paths,
 * each also selects everything below it, so "" selects all. Pure functions.
 */
#ifndef NODE_SOURCE_MERGE_H
#define NODE_SOURCE_MERGE_H

#include "catalog/model/listing.h"
#include "node/item/reason.h"
#include "node/item/reason.h"
#include "node/source/base.h"

/* Bases that mark tables of columns, from a question until a change is accepted.  They cannot
 * depend on the listing, because removals go on changing it. */
#define NODE_MERGE_TABLES_DOUBTED          UINT32_C(0x33333333)
#define NODE_MERGE_TABLES_DOUBTED_UNEDITED UINT32_C(0x33333334)

struct node_gate;

struct node_merge_input {
	const struct node_base_source *source;
	const struct catalog_value *record;  /* raw, without defaults */
	const struct catalog_value *listing; /* as published; NULL if there is none */
	struct catalog_span base;            /* if empty or invalid, the record's values apply */
	/* Lists of paths, or NULL: changes that are accepted, and refused.  A refusal also covers
	 * what the gate stops or reports as looser, and turns the listing's value into an edit. */
	const struct catalog_value *take, *keep;
	bool was_filled_down; /* a missing publisher or theme waits as a `rules` question */
	bool asks_rules;      /* without a current base, a difference waits as a `rules` question */
	bool is_unseen;   /* whoever refused saw another record, so stricter terms still apply */
	size_t bytes_max; /* the charter's limit for a listing, or 0 */
	const struct node_gate *gate; /* judges the values that would be replaced; may be NULL */
	bool is_held;     /* apply only stricter terms and omissions; needs a gate and a listing */
	bool lacks_terms; /* the record has a restriction only because it was copied from the
			     listing */
	bool erases;      /* the older versions will be erased, so no replaced link may stay */
	bool is_complete; /* the record is a whole version, so an attached file that it lacks goes
			   */
};

struct node_merge_result {
	struct catalog_value *listing; /* with defaults and derived values */
	struct catalog_buffer base;
	/* NULL, or a list of {path, listing?, source?, file?, applied?}: the two values, the URL of
	 * the file concerned, and true if the source's value replaced the edit.  A licence or link
	 * that waits with a restriction comes last, and has `with`: the path of that one's
	 * conflict, or
	 * "" if it has none. */
	struct catalog_value *conflicts;
	enum node_reason reason; /* of the first conflict that the gate added, with "reason" */
	/* In a review: NULL, or a list like conflicts, with the reason "differs", of the values
	 * that the record states but that earlier edits replace.  Possibly erased text is never in
	 * it. */
	struct catalog_value *differences;
	struct catalog_value *loosened, *reset; /* NULL, or lists of paths */
	bool has_edits, is_open;                /* an edit stays; a conflict is undecided */
	struct catalog_problem problem;
};

/* The caller closes *ret_result in any case, and checks the listing against the charter.
 * Returns 0; -EBADMSG with `problem` if the record or the merged listing is invalid or too large,
 * in which case the stored listing and base must stay; -ENOMEM. */
int node_merge_record(const struct node_merge_input *input, struct node_merge_result *ret_result);
void node_merge_close(struct node_merge_result *result);

/* Make the list of paths at which listing differs from base. A removed language or key is
 * reported as its property or file. Returns 0, -ENOMEM. */
int node_merge_edits_find(const struct node_base_source *source, struct catalog_span base,
			  const struct catalog_value *listing, struct catalog_value **ret_paths);

/* Append to out a base in which the listing's values at paths count as unedited, so that the next
 * run takes the source's. Returns 0, -EBADMSG if base is invalid, -ENOMEM. */
int node_merge_edits_reset(const struct node_base_source *source, struct catalog_span base,
			   const struct catalog_value *listing, const struct catalog_value *paths,
			   struct catalog_buffer *out);

/* Append to out a base in which each of the source's values that `restored` takes from `replaced`
 * is in conflict, so that the next run asks about it.  Returns as node_merge_edits_reset(). */
int node_merge_edits_reopen(const struct node_base_source *source, struct catalog_span base,
			    const struct catalog_value *replaced,
			    const struct catalog_value *restored, struct catalog_buffer *out);

/* Fill the empty properties of record. Default licences and terms apply only if neither the record
 * nor its files state any.  Terms with a policy or with parts in "extra" apply as a whole, and not
 * to a record with another access level.  A record whose only term is
 * a fee keeps it and takes the other terms, if they suit fees.  Returns 0, -ENOMEM. */
int node_merge_defaults(struct catalog_value *record, const struct catalog_value *defaults);

/* Remove derived values from *listing and fill in defaults.  If that changes anything, it is done
 * in *ret_copy, which the caller frees.  Returns 0, -ENOMEM. */
int node_merge_defaults_prepare(const struct catalog_value **listing,
				const struct node_base_source *source,
				struct catalog_value **ret_copy);

#endif
