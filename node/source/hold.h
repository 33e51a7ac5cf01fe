/* node/source/hold.h - the reasons for which a whole row is not published.
 *
 * Requests, reports and drafts have a reason's name.  Parse it here, and test the result. */
#ifndef NODE_SOURCE_HOLD_H
#define NODE_SOURCE_HOLD_H

enum node_source_hold {
	NODE_SOURCE_NOT_HELD, /* rows store the first three numbers */
	NODE_SOURCE_UNTICKED,
	NODE_SOURCE_VISIBILITY,
	NODE_SOURCE_WITHDRAWN, /* these two follow from the log */
	NODE_SOURCE_ERASED,
	NODE_SOURCE_LIKE_ERASED, /* the others are those of gate_holds.c */
	NODE_SOURCE_LIKE_WITHHELD,
	NODE_SOURCE_DUPLICATE,
	NODE_SOURCE_REPLACED,
	NODE_SOURCE_NO_TERMS,
	NODE_SOURCE_WAS_PRIVATE,
	NODE_SOURCE_OLD_ANSWER,
	NODE_SOURCE_FORGOTTEN,
	NODE_SOURCE_OTHER_HOLD, /* an unknown name, which never counts as NODE_SOURCE_NOT_HELD */
};

struct node_hold {
	const char *name;
	const char *text; /* for a terminal; NULL if the name will do */
	bool waits_whole; /* at the gate, with a `row` question */
	bool is_erasure;
	bool is_copy; /* of the row that `like` names */
};

/* NULL and "" give NODE_SOURCE_NOT_HELD. */
enum node_source_hold node_hold_parse(const char *name);

/* Neither returns NULL. */
const struct node_hold *node_hold_get(enum node_source_hold hold);
const struct node_hold *node_hold_named(const char *name);

#endif
