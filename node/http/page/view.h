/* node/http/page/view.h - the data that a template is filled in from.
 *
 * A view is a tree of maps, lists and typed values.  Numbers, sizes and dates are formatted for the
 * reader's locale when they are rendered.
 *
 * Ownership  all items of a tree live in one arena and end with it.  Texts are copied.  Keys are
 *            borrowed: use string constants.  The key of a list item is NULL.
 * Errors     the arena records a failed allocation.  A function then returns NULL, which all
 *            functions accept as a parent, so callers need no checks.
 */
#ifndef NODE_HTTP_PAGE_VIEW_H
#define NODE_HTTP_PAGE_VIEW_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"

enum node_view_kind {
	NODE_VIEW_MAP,
	NODE_VIEW_LIST,
	NODE_VIEW_FLAG,
	NODE_VIEW_TEXT,
	NODE_VIEW_NUMBER,
	NODE_VIEW_BYTES,
	NODE_VIEW_DATE, /* "9 March 2026" */
	NODE_VIEW_SHORT_DATE,
	NODE_VIEW_MOMENT, /* with the time of day */
	NODE_VIEW_AGO,    /* "14 months ago" */
};

/* {0} is an empty arena. */
struct node_view_arena {
	struct node_view_block *block;
	size_t used_bytes, room_bytes; /* of the newest block */
	int failed;                    /* 0, -ENOMEM */
};

struct node_view {
	enum node_view_kind kind;
	const char *key;
	size_t key_len;
	const char *text; /* never NULL */
	int64_t number;   /* also of a flag, and the number of children */
	struct node_view *first, *last, *next;
	struct node_view_arena *arena;
};

/* Make an empty map in an arena; node_view_close() ends all items of the arena. */
struct node_view *node_view_root(struct node_view_arena *arena);
void node_view_close(struct node_view_arena *arena);

/* Record that memory for the tree of view could not be allocated. */
void node_view_fail(struct node_view *view);

/* Each adds a child to a map or list. */

struct node_view *node_view_map(struct node_view *parent, const char *key);
struct node_view *node_view_list(struct node_view *parent, const char *key);
void node_view_flag(struct node_view *parent, const char *key, bool is_set);
void node_view_number(struct node_view *parent, const char *key, int64_t number);
void node_view_bytes(struct node_view *parent, const char *key, int64_t bytes);

/* NULL is "". */
void node_view_text(struct node_view *parent, const char *key, const char *text);
void node_view_text_n(struct node_view *parent, const char *key, const char *text, size_t len);
void node_view_print(struct node_view *parent, const char *key, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* An ISO 8601 date, "" if there is none; kind is NODE_VIEW_DATE, _MOMENT or _AGO. */
void node_view_time(struct node_view *parent, const char *key, enum node_view_kind kind,
		    const char *date);

/* A map with the number "count", for a sentence with plural forms; false if count is not positive.
 */
void node_view_count(struct node_view *parent, const char *key, int64_t count);

/* The strings, integers and booleans of a map under keys, which are separated by spaces.  A key
 * with any other value, or none, becomes "". */
void node_view_copy(struct node_view *parent, const struct catalog_value *map, const char *keys);

/* The child of a map under a key of len bytes, borrowed; NULL if there is none. */
const struct node_view *node_view_get(const struct node_view *map, const char *key, size_t len);

#endif
