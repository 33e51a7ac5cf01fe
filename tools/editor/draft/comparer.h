/* tools/editor/draft/comparer.h - has the node compare items with the log, many in each request
 * (node/answer/compare.h).  Private to this folder.
 */
#ifndef TOOLS_EDITOR_DRAFT_COMPARER_H
#define TOOLS_EDITOR_DRAFT_COMPARER_H

#include "tools/editor/draft/listings.h"

/* Of the items of one request to the node.  A single item may add as much again. */
#define EDITOR_COMPARER_REQUEST_BYTES ((size_t)480 * 1024)

/* The node's view of an item.  Everything is borrowed for the call. */
struct editor_compared {
	const char *id; /* the item's, or an alias */
	int64_t entry, prev;
	int64_t before_erasure; /* as in node/answer/compare.h, or EDITOR_ENTRY_NONE */
	bool is_listed, is_erased, has_older;
	bool is_new;  /* there is no current text, also if the listing is a hole */
	bool is_same; /* the item's listing is equivalent to the current one */
	const struct catalog_value *problem; /* {path, found, expected} if it is rejected */
	const struct catalog_value *old;
	const struct catalog_value *listing;    /* replaces the item's; merged, with scan results */
	const struct catalog_value *restricted; /* what to sign if the record is left out */
	const char *source, *base;              /* "": none */
	const char *hold; /* the reason of a hold that needs a release, or "" */
	const struct catalog_value *visibility; /* or the hold that needs none */
	const char *like;                       /* the id that a held item matches, or "" */
	const struct catalog_value *conflicts, *differences, *reset;
	bool is_held, is_taken, changes_row;
	bool is_unlinked;  /* `listing` lacks closed links that the edit has */
	bool is_undecided; /* the node lists it as waiting for a decision about its value */
};

enum editor_question {
	EDITOR_QUESTION_NONE,    /* the item is only passed on, in its order */
	EDITOR_QUESTION_STATE,   /* of item.id */
	EDITOR_QUESTION_LISTING, /* also compare its listing */
	EDITOR_QUESTION_ALIAS,   /* also look for an alias */
	EDITOR_QUESTION_HELD,    /* the state, and the listing as its held record restricts it */
};

struct editor_comparer {
	struct editor_listings *listings;
	const char *prefix;
	const struct catalog_value *source; /* the listings are its records; may be NULL */
	bool wants_old;
	bool is_approved; /* the listings are those of an approved plan, so their links stay */
	bool releases;    /* no listing is held because it matches another */
	/* Receives each item; compared is NULL if nothing was asked.  Its error ends the
	 * comparison, and it sets the message. */
	int (*each)(void *arg, const struct editor_item *item,
		    const struct editor_compared *compared);
	void *arg;
	struct node_error *error;

	/* Private, and 0 at first. */
	struct catalog_buffer waiting;
	size_t bytes;
	uint64_t created;
};

/* Add an item, whose texts and spans must last until each has received it; and pass on the rest.
 * Return 0, the error of each, or as editor_listings_call(). */
int editor_comparer_add(struct editor_comparer *comparer, const struct editor_item *item,
			enum editor_question question);
int editor_comparer_flush(struct editor_comparer *comparer);
void editor_comparer_close(struct editor_comparer *comparer);

#endif
