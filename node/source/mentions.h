/* node/source/mentions.h - finds and removes a text of which only the fingerprints are known.
 *
 * "Remove personal data" never stores its text, and another person may approve it days later.  So
 * the search, the removal and the check after it all use fingerprints (phrase.h).  Where one
 * matches, the data itself supplies the text that is removed.
 *
 * tools/editor/removal/places.c lists the places that are searched.
 */
#ifndef NODE_SOURCE_MENTIONS_H
#define NODE_SOURCE_MENTIONS_H

#include "node/source/store.h"

#define NODE_MENTIONS_NAMED_MAX  20 /* in one place; one more shows that the list is incomplete */
#define NODE_MENTIONS_FILE_BYTES ((uint64_t)256 * 1024 * 1024) /* that one search reads */

struct node_mentions {
	struct catalog_buffer fingerprints;
	struct catalog_value *found; /* {PLACE: {name: label}} */
	uint64_t file_bytes;         /* read so far */
	int error;                   /* the first failure of the functions below */
};

enum node_mentions_file { NODE_MENTIONS_ABSENT, NODE_MENTIONS_UNREAD, NODE_MENTIONS_PRESENT };

/* digits are as in node_phrase_parse().  Closing returns the error, and is always needed. */
void node_mentions_init(struct node_mentions *mentions, const char *digits);
int node_mentions_close(struct node_mentions *mentions);

/* Keep r as the error, unless there is one. */
void node_mentions_fail(struct node_mentions *mentions, int r);

/* Whether the text is in another text, or in a value, which may be NULL.  With reads_keys, the keys
 * of all maps count. */
bool node_mentions_in_text(struct node_mentions *mentions, const char *text);
bool node_mentions_in(struct node_mentions *mentions, const struct catalog_value *value,
		      bool reads_keys);

/* Search the file at an open descriptor, and close it.  It is unread if it has no match and is not
 * UTF-8 text, or if it exceeds the limit. */
enum node_mentions_file node_mentions_in_file(struct node_mentions *mentions, int file);

/* Record that something in a place has the text. */
void node_mentions_note(struct node_mentions *mentions, const char *place, const char *name,
			const char *label);

/* A copy of a value or text without the text, as catalog_renaming_replace() makes it.  The caller
 * owns it.  NULL if nothing remains, and after an error. */
struct catalog_value *node_mentions_remove(struct node_mentions *mentions,
					   const struct catalog_value *value);
struct catalog_value *node_mentions_remove_text(struct node_mentions *mentions, const char *text);

/* The same for a part of a listing, such as terms or defaults.  The result is never NULL without an
 * error.  A part that would become invalid is copied unchanged, because it may restrict. */
struct catalog_value *node_mentions_remove_part(struct node_mentions *mentions,
						const struct catalog_value *part);

/* A copy of a source's settings, without the text in its title and defaults. */
struct catalog_value *node_mentions_remove_settings(struct node_mentions *mentions,
						    const struct catalog_value *settings);

/* Search a member's sources, for the places "sources", "layouts" and "ids".  With removes, which
 * needs a writing transaction, also remove the text from the first. */
void node_mentions_visit_sources(struct node_mentions *mentions, struct catalog_txn *txn,
				 uint32_t log, bool removes);

#endif
