/* node/answer/source.h - the requests about named sources (node/answer/control.h has the notation).
 * All are allowed on the restricted socket, after act-as, and without fedcatd.  Ids always include
 * the prefix.  node/source/README.md has the reasons of holds and conflicts.
 */
/* clang-format off */
/* STRUCTURES
 *
 * settings  {name, [title], [prefix], [salt], [kind: "config"],
 *            [layout: see node/source/layout/layout.h],
 *            [defaults: part of a listing], [portal: {url, every_s}],
 *            [absent_terms: "keep"|"remove"], [reviewed: code],
 *            [input: see node/ingest/automatic.c]}
 *     An absent field keeps its stored value, so {name} means the stored source; null removes a
 *     field.  The node chooses a new source's prefix and salt (32 hexadecimal digits) if they are
 *     absent.  With "remove", absence is always a statement.  Answers have further fields, which
 *     requests may repeat without effect:
 *       kind           "file", "portal", "automatic" (node/ingest/automatic.c), "config" for
 *                      a [harvest] section, or "prefix" for a plain
 *                      --prefix, whose name is ":" and the prefix
 *       revision       0 if it is not saved
 *       [has_run], [result], [run_requested: seconds]
 *       [has_opaque_ids]   as in node/source/ids/match.h; a request may set it too
 *       [rebuilt]      a code, after the loss of the store.  publish-begin then needs dry, review
 *                      or that code as `reviewed`, and the end of that run removes the mark
 *       listings, held, [unconfigured]   only in source-list; the last if its section is gone
 *
 * result    {time: seconds, counts, [loosened_ids], [waiting_runs], ...}
 *     counts are those of publish-end.  The items of loosened_ids have a time, and stay for 30
 *     days.  waiting_runs counts the runs in which rows began to wait, and later results keep it.
 *
 * hold      {reason, [column], [value], [like]}
 *     like is the matching id.  "like_erased" without it is a row that contains a phrase.
 *
 * conflict  {path, [listing], [source], [file], [applied], [reason], [with]}
 *     See node/source/merge.h.  Without a reason, it is a conflict with an edit.
 *
 * REQUESTS ABOUT SOURCES
 *
 * source-list       {[name], [counts: false], [automatic]}
 *                   -> {sources: [settings], limit, [two_people], [removed: [{name, prefix, salt}]]}
 *     In order of name.  Without a name, long fields of results are left out, and so are automatic
 *     sources unless they are requested.  removed has the
 *     removed sources that withheld anything.
 * source-set        {source: settings, [expected_revision], [dry], [adopt]} -> {source: settings}
 *     Use dry to complete a new source, which may then have [forgotten] (node/source/forgotten.h).
 *     With adopt, the default prefix is "" even if there are listings without a prefix.
 * source-remove     {name} -> {}
 *     Listings and holds stay, and the prefix becomes a plain one.
 * source-result     {name, result} -> {}
 *     Adds the time if it is absent, and clears run_requested.
 * source-run        {name} -> {}
 *     Sets run_requested.
 * source-owners     {prefix, records} -> {owners}
 *     Finds the automatic sources that have the rows of a file; see node/source/plan/owners.h.
 * source-addresses  {} -> {member, addresses: [text]}
 *     The federation's URN, and the URLs of its nodes in the charter, logs and configuration.
 * source-rows       {name, [prefix], [salt], [cursor], [held], [waiting], [edited]}
 *                   -> {rows: [{id, state, [entry], [hold], [waiting: reason], [like], ...}], [cursor]}
 *     Repeat while there is a cursor.  held and waiting select rows.  state and entry are as in
 *     compare.
 *       [keys], [former]   as in node/source/base.h; former for a held row's earlier versions
 *       [file]             from node_fields_first_file()
 *       [origin]           catalog_origin_key() of the last listing, except for a table
 *       [adoptable]        the id has no source yet
 *       [stays], [moved]   it must not be withdrawn as missing; it was given to this source
 *       [edited_terms]     access or terms are edited; only with a grouping column or `edited`
 * source-hold       {name, [hold: [id]], [release: [id]]} -> {}
 *     Withdraws nothing.
 * source-commit     {[source: settings], [rows: [item]], [phrase]} -> {}
 *     For answers, and the items of a plan that are not signed (node/publish/rows.h).
 *      The text of phrase (node/source/phrase.h) counts as erased,
 *     and is removed from the member's sources (node/source/mentions.h).
 *
 * FIELDS OF OTHER REQUESTS
 *
 * compare, publish-begin   {[source: settings]}
 *     Their items are then that source's records (node/item/item.h).  publish-begin saves the
 *     settings, unless dry, and answers with them.
 * publish-put       -> {[held_files]}
 *     The files whose links node/source/closed_links.h withholds.
 * publish-end       -> {held, held_ids: [{id, hold}], conflicts, conflict_ids: [{id, paths, [reason]}],
 *                       loosened, loosened_ids: [{id, paths, [reason]}], waiting, newly_waiting,
 *                       rows_waiting, questions: see node/source/question.h,
 *                       changes: see node/publish/change_list.h}
 *     Stores the result.  Each list has at most NODE_TALLY_NAMED_MAX items, and rows are not
 *     counted.  Without a source, conflicts and loosened appear unless they are 0.
 *       reason             that of the first conflict
 *       waiting            the records that the gate has held or kept back
 *       newly_waiting      those of them that no earlier run reported
 *       rows_waiting       those of them that wait as a whole
 * hosted-submit     {[source: settings] with the last piece, [rows: [item]] with any}
 *     They are stored with the batch.
 */
/* clang-format on */
#ifndef NODE_ANSWER_SOURCE_H
#define NODE_ANSWER_SOURCE_H

#include "node/answer/control.h"

/* Answer source-list, source-rows, source-owners, source-addresses, and any request that writes.
 * The caller owns *ret_answer.
 *  Return 0, -ENOKEY, -EINVAL, -ENOENT, -EBADE (another revision), -EPERM (a limit, or
 * a prefix that is fixed or in use), -ENOSPC, -ENOMEM, -EIO. */
int node_source_answer_list(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error);
int node_source_answer_rows(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error);
int node_source_answer_owners(const struct node_control_options *options,
			      const struct catalog_value *request,
			      struct catalog_value **ret_answer, struct node_error *ret_error);
int node_source_answer_addresses(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error);
int node_source_write_answer(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error);

#endif
