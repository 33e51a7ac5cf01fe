/* node/answer/source.h - the requests about named sources (node/answer/control.h has the notation).
 * All are allowed on the restricted socket, after act-as, and without fedcatd.
 *
 * settings  {name, [title], [prefix], [salt], [kind: "config"],
 *            [layout: {[sheet], [encoding], [date_order], [language], [open], [holds: [heading]],
 *                      [sheets], [known_sheets], [heading_row], [group] (node/source/plan/shape.h),
 *                      [grouped: as is_grouped in catalog/reader/core/types.h],
 *                      [headings: {heading: its spelling in the file}],
 *                      [columns: {heading: text}], [visibility: {column, [public], [private]}]}],
 *            [defaults: part of a listing], [portal: {url, every_s}]}
 *     A field that is absent keeps its stored value, so {name} means the stored source; null
 *     removes a field.  The node chooses a new source's prefix and salt (32 hexadecimal digits) if
 *     they are absent.  Answers add these fields, which requests may repeat without effect: kind
 *     ("file", "portal", "config" for a [harvest] section, "prefix" for a plain --prefix, whose
 *     name is ":" and the prefix), revision (0: not saved), [has_run], [result], [run_requested:
 *     seconds] and, in source-list, listings, held and [unconfigured] (its section is gone).
 *     After the loss of the store they add [rebuilt: code].  publish-begin then needs dry, exact or
 *     [reviewed: code] in the settings, and the end of that run removes the mark.
 * hold      {reason: "erased"|"withdrawn"|"unticked"|"visibility", [column], [value]}
 *     The first two follow from the log: the id was erased, or withdrawn with a reason other than
 *     those of node_withdrawing_reason().  "visibility" ends when the source offers the record
 *     again; the others end when they are released.  With [undecided: true], nobody has decided
 *     about the value, and the row waits with the reason "undecided", which compare reports too.
 * row       {id, [base], [hold], [record], [release], [reset: [path]]}
 *     base is from compare.  Instead of it, a held row may have the source's record, of which only
 *     hashes are kept.  A row with base and without hold ends an "unticked" hold.  reset makes the
 *     next run take the source's values at these paths, and needs no source in the request.
 *     Nor do {id, accept: [path]} and {id, keep: [path]}, which answer for the next run.
 *     Nor does {id, move: name}, which gives a listing to that source.  The listing keeps its id,
 *     and is not missing until the source's input has had it; source-rows says [moved].
 *
 * source-list   {[name], [counts: false]} -> {sources: [settings], limit, [two_people]}, in order
 *               of name.  Without a name, long fields of results are left out.  [removed: [{name,
 *               prefix, salt}]] has the removed sources that withheld anything
 * source-set    {source: settings, [expected_revision], [dry], [adopt]} -> {source: settings}
 *               Use dry to complete a new source.  With adopt, the default prefix is "" even if
 *               there are listings without a prefix.  With dry, a new source may have
 *               [forgotten: true] (node/source/forgotten.h).
 * source-remove {name} -> {}.  Listings and holds stay, and the prefix becomes a plain one
 * source-result {name, result: map} -> {}.  Adds result.time (seconds) if it is absent, and clears
 *               run_requested.  publish-end stores {time, counts} itself.  result.waiting_runs
 *               counts the runs in which rows began to wait, and later results keep it
 * source-run    {name} -> {}.  Sets run_requested
 * source-addresses {} -> {member, addresses: [text]}.  The federation's URN, and the URLs of its
 *               nodes that the charter, the logs and the configuration state
 * source-rows   {[name], [prefix], [salt], [cursor], [held]} -> {rows: [{id, state, [entry],
 *               [hold], [keys], [file], [former], [adoptable], [stays]}], [cursor]}.  file is from
 *               node_fields_first_file().  former lists the keys of a held row's earlier
 *               versions.  state and entry are as in compare, and
 *               keys as in node/source/base.h.  An adoptable id has no source yet.  A listing that
 *               stays must not be withdrawn as missing.  Repeat while there is a cursor.
 *               Except for a table, [origin] is catalog_origin_key() of the last listing.
 *               With a grouping column or [edited: true] in the request, [edited_terms] marks an
 *               edit of access or terms.
 *               Without a name, the rows are those of a plain run, and the salt is ""
 * source-hold   {name, [hold: [id]], [release: [id]]} -> {}.  Withdraws nothing
 * source-commit {[source: settings], [rows: [row]], [phrase]} -> {}.  For a draft that signs
 *               nothing.  The gate treats the text of phrase (node/source/phrase.h) as erased
 *
 * With "source": settings, other requests change as follows.  Ids always include the prefix.
 *
 * compare       Items are {id, [listing: the source's record], [take], [keep], [release], [exact]};
 *               take and keep are as in node/source/merge.h.
 *               Results gain [listing] (what would be signed, if it is not the record), [base]
 *               (absent if it is stored already), [conflicts: [{path, listing, source}]] and the
 *               outcome "held".  Another source's id is "rejected", with taken: true.
 *               For {id, record}, a held row, [listing] is the published one with the record's
 *               stricter terms and without its omitted columns, if that is a change.
 *               A record that is held, or has [unticked: true], gives that as [restricted].
 *               With or without a source, results have [source: name] and [hold], and if the
 *               request has "edited": true, [edited: [path]].
 *               The ids of a removed source have had_source: true instead.
 * publish-begin saves the settings, unless dry, and answers with them in "source".
 * publish-put   {id, listing, [take], [keep], [release]} is a record to merge.  With base,
 *               even "", the listing is signed as it is, and its row may keep a hold.  An item
 *               without listing is a row, and its id is not missing.  If its hold has
 *               [restricts: true], its record restricts the listing as in compare.  A hold with
 *               no other key is not stored.
 *               In any run, an item with a listing may have reset.
 * publish-end   adds {held, held_ids: [{id, hold}], conflicts, conflict_ids: [{id, paths: [path]}]}
 *               with the first NODE_SOURCE_NAMED_MAX ids each.  Rows are not counted.
 *               In any run, it adds as many questions (node/source/question.h).
 * hosted-submit takes [source] with the last piece, and [rows] with any piece.  They are stored
 *               with the batch.
 *
 * The gate (node/source/gate.h) adds the following, with or without a source.
 *
 * settings      [absent_terms: "keep"|"remove"].  With "remove", absence is always a statement.
 * publish-begin and compare take [absent_terms] too, and [yes], which permits duplicates.  compare
 *               also takes [review: true] and [erase_older].
 * item          [stated: true]: absence is a statement (form, PUT, native format).  [open: true]:
 *               the portal's flags say "open", so a missing access level is one.  take and release
 *               need no source.  Outside a review, they confirm only the record that the last run
 *               reported, if it reported one.
 * conflict      gains [reason]: "absent" (a restriction has no value in the record), "erased" (the
 *               record restores an erased value) or, only in a review, "loosened".  The listing's
 *               value stays until take selects the path.  With a source, keep makes it an edit,
 *               and also stops looser terms outside a review.  node/source/wording.h explains the
 *               reason "wording", and node/source/forgotten.h the reason "unchecked".
 * hold          gains the reasons "like_erased", "like_withheld" (a withdrawn, unticked or private
 *               row), "duplicate" (another source's listing) and "replaced" (another dataset under
 *               an edited id), with [like: the matching id].  release confirms them.  Without a
 *               source, the item is rejected instead, with the problem's path "id".  A review still
 *               has the outcome "held".  With exact, publish-put signs reviewed listings unjudged.
 *               "like_erased" without like is a new row that contains a phrase.
 *               node/source/gate_holds.c explains "was_private", "old_answer" and "forgotten".
 *               "no_terms" is a new row that lacks a property of the layout's `lost`.
 * row           gains [waiting: reason] and [like] if it still waits after a review.  reset
 * confirms these paths of the record that waits, and release confirms its hold. compare Results
 * gain [reset: [path]]: edits that go because their column is now omitted. publish-end   adds
 * {loosened, loosened_ids: [{id, paths: [path]}]}, and conflict_ids gain [reason], the first one.
 * An item of loosened_ids with the reason "erased" and no paths has published erased content again.
 * Without a source, these and conflicts appear unless 0.
 * result        has counts.loosened, counts.waiting (records held or kept back by the gate),
 * counts.newly_waiting (those that no earlier run reported) and [loosened_ids], which have a time
 * and stay for 30 days.  publish-end has waiting and newly_waiting too, and rows_waiting: those
 * that wait as a whole.
 * source-rows   Rows gain [waiting: a reason of the gate] and [like].  "waiting": true in the
 * request lists only those.
 *
 * node/ask/client.h sends records with node_client_put(), and rows with node_client_put_item().
 */
#ifndef NODE_ANSWER_SOURCE_H
#define NODE_ANSWER_SOURCE_H

#include "node/answer/control.h"

#define NODE_SOURCE_NAMED_MAX 1000

/* Answer source-list, source-rows, source-addresses, and any request that writes.  The caller owns
 * *ret_answer.  Return 0, -ENOKEY, -EINVAL, -ENOENT, -EBADE (another revision), -EPERM (a limit, or
 * a prefix that is fixed or in use), -ENOSPC, -ENOMEM, -EIO. */
int node_source_answer_list(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error);
int node_source_answer_rows(const struct node_control_options *options,
			    const struct catalog_value *request, struct catalog_value **ret_answer,
			    struct node_error *ret_error);
int node_source_answer_addresses(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error);
int node_source_write_answer(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error);

#endif
