/* node/item/reason.h - the reasons for which a row or one of its values is not published.
 *
 * Stores, plans and reports have a reason's name.  Parse it here, and test the result.
 * node/source/README.md gives the cause of each, and what ends it.
 */
#ifndef NODE_ITEM_REASON_H
#define NODE_ITEM_REASON_H

#include "catalog/base/value.h"

enum node_reason : uint8_t {
	NODE_REASON_NONE, /* rows store the first three numbers */
	NODE_REASON_UNTICKED,
	NODE_REASON_VISIBILITY,
	NODE_REASON_UNDECIDED,
	NODE_REASON_REMARK,
	NODE_REASON_WITHDRAWN,
	NODE_REASON_ERASED, /* a hold if the listing was erased, a conflict if only a text was */
	NODE_REASON_LIKE_ERASED,
	NODE_REASON_LIKE_WITHHELD,
	NODE_REASON_DUPLICATE,
	NODE_REASON_REPLACED,
	NODE_REASON_NO_TERMS,
	NODE_REASON_WAS_PRIVATE,
	NODE_REASON_OLD_ANSWER,
	NODE_REASON_FORGOTTEN,
	NODE_REASON_ABSENT,
	NODE_REASON_LOOSENED,
	NODE_REASON_WORDING,
	NODE_REASON_UNCHECKED,
	NODE_REASON_RULES,
	NODE_REASON_EDITED,  /* it is stored only to bind answers */
	NODE_REASON_CHANGED, /* these three are only in plans */
	NODE_REASON_DIFFERS,
	NODE_REASON_OMITTED,
	NODE_REASON_UNKNOWN, /* any other name; it holds the row */
};

constexpr size_t NODE_REASON_SENTENCES_MAX = 4;

struct node_reason_facts {
	const char *name;
	const char *text; /* for a terminal; NULL if the name will do */
	bool waits_cell;  /* the row waits for an answer about one of its cells */
	bool waits_whole; /* the row waits with a `row` question */
	bool waits_value; /* one value waits with a `change` question */
	bool is_erasure;
	bool is_copy; /* of the row that `like` names */
	/* The wordings of its question.  The first applies whose {fields} the question has. */
	const char *sentences[NODE_REASON_SENTENCES_MAX];
};

/* NULL and "" give NODE_REASON_NONE. */
enum node_reason node_reason_parse(const char *name);

/* The reason whose name a map has under a key. */
enum node_reason node_reason_in(const struct catalog_value *map, const char *key);

/* Neither returns NULL. */
const struct node_reason_facts *node_reason_get(enum node_reason reason);
const struct node_reason_facts *node_reason_named(const char *name);

/* Set a field of a map of catalog/base/map.h to a reason's name, unless there is no reason. */
void node_reason_add(struct catalog_value **map, const char *key, enum node_reason reason);

#endif
