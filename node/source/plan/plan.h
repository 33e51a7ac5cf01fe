/* node/source/plan/plan.h - decides the layout (layout.h) of a source, and what to ask about it.
 *
 * The command and the editor take the same steps:
 *
 *   1. Plan without a description.  This only applies the answers to the stored layout.
 *   2. Read the file with that layout, which gives a description.
 *   3. Plan with both.  Publish with the resulting layout, and show its questions.
 *
 * For a new source whose column "Class" has the values "Public", "Secret" and "Paid", step 3
 * proposes no effect for the first, does not publish the second, and asks "value:Class=Paid".
 *
 * The answers are a map, which a draft stores as its choices.  All members are optional:
 *
 *   rows         "dataset", "file" or "column"
 *   rules        true: accept every `rules` question (layout.h)
 *   shows_kept   "yes": show the kept columns on pages, as a new source does
 *   sheets, group, sheet, heading_row, encoding, date_order, language, mapping, currency, links
 *                as in a layout; "" is automatic
 *   columns      {KEY: target, as for node_layout_set_target()}; "" is no answer, "unlisted"
 *                removes the column, and "gone" drops a missing one without lifting its terms
 *   shown        {KEY: target} that a person last saw; it replaces a proposal
 *   shown_values the `deciding` of the plan that was last seen, likewise
 *   new_sheets   {name: whether to read it}
 *   holds        {KEY: whether the column decides}
 *   written      {KEY: true}: unknown text in this column of access is published (asks.h)
 *   meanings     {KEY: {value: meaning}}; the column then decides.  A meaning is "open",
 *                "request", "listed", "private", "none" or a map of terms; for a purpose, also
 *                "permitted", "prohibited" or "unspecified"; for personal data, also "yes",
 *                "no" or "unspecified"
 *   wording      {KEY: {value: whether its further wording is published as a condition}}
 *   remarks      {id: the remark despite which that row is published}
 *   refusals     {id: the remark because of which it is not}
 *   visibility   KEY, or "" for none
 *   values       {KEY: {value: whether it is public}}, for the visibility column
 *   accepted     {"KEY=value": whether it is public}, for a column that holds rows
 *   cells        {"HEADING=value" or "value": whether it is public}, as --public and --private
 *
 * Invariants:
 *   - Planning is pure, and planning again with its own result changes nothing.
 *   - A proposal never replaces an answer, and never means "open".
 *   - Only the first upload of a new source has "private" as a proposal, so no guess withdraws.
 */
#ifndef NODE_SOURCE_PLAN_PLAN_H
#define NODE_SOURCE_PLAN_PLAN_H

#include "node/error.h"
#include "node/source/layout/layout.h"

/* Everything is borrowed, and may be NULL. */
struct node_plan_input {
	const struct catalog_value *stored; /* the source's layout */
	const struct catalog_value *answers;
	/* The file's description, and the layout with which it was read; stored by default. */
	const struct catalog_value *description, *read;
	const struct catalog_value *similar; /* the layout from which a new source inherits */
	const char *salt; /* any secret of the source or draft, for its first hashed value */
	bool is_migrated; /* whatever plain `publish` has published stays published */
	bool adopts;      /* the file has listings already, so it is no new source's */
	bool is_rebuilt;  /* they come from a lost source, whose first proposal is made again */
	bool is_stopped;  /* the reading failed */
	/* Somebody sees the questions before anything is published.  New columns are then listed as
	 * omitted, and a missing column stops the reading. */
	bool is_reviewed;
	bool notes_empty; /* see NODE_LAYOUT_EMPTY */
};

/* Make a plan, which is a map that the caller owns:
 *
 *   layout        to store and to read with; it is closed if the file has columns
 *   questions     of the kinds `rows`, `column` and `value` (question.h)
 *   deciding      [{key, name, values: [{value, rows, meaning, [terms]}]}]: the columns whose
 *                 values have or may get meanings, in the order of the file.  The meaning
 *                 is a word as in the answers, "terms", or "" while its rows wait.  A value with
 *                 further wording has `wording`: "condition", "label" or "unconfirmed".  In a
 *                 published column of access, a restricting text has `effect`: "request" or "none"
 *   asked         {KEY: the open question about that whole column (asks.h)}
 *   candidates    [{key, name, values}]: the other columns with a few short values
 *   marks         {KEY: "new" | "filled" | "unknown" | "guessed" | "price" | "saved" | ""}, or the
 *                 target that a vague heading may mean, such as "temporal" for "Year"
 *   replacements  {KEY: the target that a new column seems to have, or "visibility"}
 *   replaced      {KEY: the key of the missing column that it seems to replace}
 *   gone          [KEY]: published columns that a reviewed file lacks for the first time
 *
 * and the members of node_layout_changes().  Without a description, it has only the layout.
 * Returns 0; -EINVAL for an invalid answer, with *ret_error (may be NULL); -ENOMEM. */
int node_layout_plan(const struct node_plan_input *input, struct catalog_value **ret_plan,
		     struct node_error *ret_error);

/* Convert the layout in a source's settings if an earlier release saved it.  Returns 0, -ENOMEM. */
int node_layout_convert(struct catalog_value *settings);

/* Set answers[name][key] in a map of catalog/base/map.h.  Takes value. */
void node_plan_answers_put(struct catalog_value **map, const char *name, const char *key,
			   struct catalog_value *value);

/* Compare a layout with the description of a file that was read with it:
 *
 *   new_columns        [heading]
 *   new_sheets         [name]
 *   unmatched_columns  [KEY]: omitted, but neither in this file nor known from an earlier one
 *   new_values         [{column, value, rows, [withdraws]}]
 *   missing            [{column: KEY, role: "identifier" | "title" | "visibility" | "hold" |
 *                      "published"}]
 *   questions, deciding
 *
 * The caller owns the result; NULL when out of memory. */
struct catalog_value *node_layout_changes(const struct catalog_value *layout,
					  const struct catalog_value *description);

/* The same without a file, from the stored result of a run.  It has only the `questions` that have
 * not been answered since. */
struct catalog_value *node_layout_changes_unanswered(const struct catalog_value *layout,
						     const struct catalog_value *result);

/* The member of a listing that a target fills. */
const char *node_plan_columns_property(const char *target, char room[NODE_LAYOUT_KEY_BYTES]);

#endif
