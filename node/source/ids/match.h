/* node/source/ids/match.h - gives ids to the records of a source.
 *
 * A record takes the id of the source's row with the same content, or else the same link, title or
 * description where that is unique on both sides, alone or with a file. A record that closely
 * resembles a missing held or erased row takes that id, and so stays held; if several do, they are
 * rejected. Any other gets an opaque id that depends only on the salt and its content. The order of
 * records never matters.
 *
 * A record with other digits in its title may be a new edition, so it does not take the id of a
 * held row.  Nor does a record that resembles a private row.  node_match_withheld() names that row.
 *
 * A record that combines several rows is rejected if one of them has the title of a held row, which
 * it could otherwise publish as a file.
 *
 * Identifiers may be row numbers, so records that have one are matched too. Without a match they
 * keep their id, unless another record has been given it.  One with another identifier and other
 * digits in its title is a new edition, and matches no row.
 *
 * Before all this, a record with an origin (catalog/format/origin.h) takes the id of the listing
 * that was made of it. A copy gets no other id. A new CKAN dataset whose identifier names the
 * listing of another one gets its UUID.
 *
 * If the question about a row's cell is open when its column leaves the file, the record gets that
 * cell as its remark, so the question stays.
 *
 * Unchanged records, and those of the native format, are passed on at once. The others wait in a
 * temporary file until node_match_finish(). Like the reader's, their ids lack the prefix.
 */
#ifndef NODE_SOURCE_IDS_MATCH_H
#define NODE_SOURCE_IDS_MATCH_H

#include "node/reader/read.h"

struct node_match;

/* All pointers are borrowed until node_match_free(). */
struct node_match_options {
	const char *salt, *prefix;
	/* The rows may come from several inputs.  A record then keeps its identifier, and one
	 * without it needs more than a title to take the id of a listing with another link. */
	bool trusts_identifiers;
	/* Some rows were published without an identifier, so a new one may belong to such a row. */
	bool has_opaque_ids;
	const struct catalog_value *layout;  /* whose `remarks` no longer withhold their rows */
	const char *temporary_dir;           /* NULL: $TMPDIR or /tmp */
	const struct catalog_value *renames; /* accepted: {new id: old id} with prefixes, or NULL */
	/* Called once, at the first record, to add the rows. May be NULL if
	 * they are added in advance. */
	int (*load)(void *arg, struct node_match *match);
	node_reader_read_each each;
	void *arg;
};

/* Returns 0, -ENOMEM. */
int node_match_new(const struct node_match_options *options, struct node_match **ret_match);
void node_match_free(struct node_match *match);

/* Add a page of source-rows, a list of {id, state, hold?, waiting?, keys?, file?, former?,
 * origin?}. Returns 0, -EBADMSG, -ENOMEM, or the error of a temporary file. */
int node_match_add_rows(struct node_match *match, const struct catalog_value *rows);

/* A node_reader_read_each whose arg is the struct node_match. This and node_match_finish() return
 * 0, a callback's error, -ENOMEM, or the error of the temporary file. */
int node_match_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *repairs);

/* Match the waiting records and pass them on. A rejected one that matches no row has a NULL id. */
int node_match_finish(struct node_match *match);

/* During `each`: the id, with its prefix, of the missing listing of which this new record may be a
 * renamed version; or NULL. */
const char *node_match_renamed(const struct node_match *match);

/* Likewise, the missing row that it resembles and that is held or private.  Send it to the node as
 * the item's `resembles`, so that the record waits. */
const char *node_match_withheld(const struct node_match *match);

#endif
