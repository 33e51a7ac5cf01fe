/* tools/editor/review/index.h - sorts the items of a plan into the lists of the review.
 *
 * An item can be in several lists: one for each changed property and each open question.  The index
 * is built at first use, and kept in a file of the draft until its plan changes.
 */
#ifndef TOOLS_EDITOR_REVIEW_INDEX_H
#define TOOLS_EDITOR_REVIEW_INDEX_H

#include "tools/editor/review/session.h"

#define EDITOR_INDEX_NAME_BYTES 80

/* In display order. */
enum editor_list {
	/* Needs your decision.  The first two have a row for each dataset, the next two for each
	 * conflict. */
	EDITOR_LIST_LOOSENED,
	EDITOR_LIST_ABSENT,
	EDITOR_LIST_ERASED,
	EDITOR_LIST_WORDING,
	EDITOR_LIST_UNCHECKED,
	EDITOR_LIST_RULES,   /* a row for each dataset */
	EDITOR_LIST_DIFFERS, /* edits that stay; they ask nothing, and have only a link */
	EDITOR_LIST_EDITED,
	EDITOR_LIST_HELD,
	EDITOR_LIST_NO_TERMS,   /* held, because a column of terms has gone */
	EDITOR_LIST_SUPERSEDED, /* held, because Undo would replace a later change */
	EDITOR_LIST_WAITING,    /* held by a cell, while an earlier version is published */
	EDITOR_LIST_RENAMED,
	EDITOR_LIST_MISSING,
	/* Will change. */
	EDITOR_LIST_ERASE,
	EDITOR_LIST_WITHDRAW,
	EDITOR_LIST_MOVED,
	EDITOR_LIST_REMOVED, /* this and the next: one list for each property */
	EDITOR_LIST_TERMS,
	EDITOR_LIST_PRICES,
	EDITOR_LIST_NEW,
	EDITOR_LIST_FIELD, /* likewise */
	EDITOR_LIST_ADDED,
	EDITOR_LIST_AGAIN,   /* equal to a version before a cut-off */
	EDITOR_LIST_CHANGED, /* all changed listings */
	/* Stays as it is. */
	EDITOR_LIST_REJECTED,
	EDITOR_LIST_CONFLICT,
	EDITOR_LIST_LEFT_OUT,
	EDITOR_LIST_UNCHANGED,
	EDITOR_LIST_REPAIRS,    /* examples for the notes */
	EDITOR_LIST_FILES,      /* items that may add, change or remove attached files */
	EDITOR_LIST_LICENSED,   /* listings that newly combine closed data with a public licence */
	EDITOR_LIST_LINKED,     /* listings that newly combine closed data with a public page */
	EDITOR_LIST_NO_ENGLISH, /* new and changed listings without an English title */
	EDITOR_LIST_NO_LINK,    /* likewise without a link, unless they are closed or sold */
	EDITOR_LIST_ON_REQUEST, /* the first new or changed listing that is on request */
};

struct editor_index_row {
	uint32_t cursor;  /* for editor_plan_next() */
	uint32_t part;    /* the position of a conflict or repair */
	uint16_t list;    /* an enum editor_list */
	uint8_t property; /* 1 + its position in the property table; 0: none */
	bool is_open;     /* a question is undecided, a change not left out, a repair new */
};

/* The rows of one list, which are borrowed from the index. */
struct editor_index_list {
	const struct editor_index_row *rows;
	size_t count, open_count;
	enum editor_list kind;
	const struct catalog_property *property; /* may be NULL */
	const char *kind_name;
	char name[EDITOR_INDEX_NAME_BYTES]; /* "new", "removed-license" */
};

/* Read or build the index of the review's plan.  The caller closes the buffer, also after a
 * failure.  Returns 0, -EBADMSG, -ENOMEM. */
int editor_index_open(const struct editor_review *review, struct catalog_buffer *index);

/* Move to the next list that has rows; *list is {0} at first.  Returns false after the last. */
bool editor_index_next(const struct catalog_buffer *index, struct editor_index_list *list);

/* Find a list by its name.  If it has no rows, *ret_list is {0} and the result false. */
bool editor_index_find(const struct catalog_buffer *index, const char *name,
		       struct editor_index_list *ret_list);

/* Move the fee of a listing, which may be NULL, to a new listing that has nothing else.  The caller
 * owns that.  A failure sets *error. */
struct catalog_value *editor_index_take_fee(int *error, struct catalog_value *listing);

/* The item of a row.  Returns as editor_plan_next(). */
int editor_index_item(const struct editor_review *review, const struct editor_index_row *row,
		      struct editor_item *ret_item);

#endif
