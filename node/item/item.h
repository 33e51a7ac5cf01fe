/* node/item/item.h - an item: one thing that somebody wants done to one id.
 *
 * Every way of publishing makes items, and node/publish/evaluate.h gives each its outcome.  For
 * example, these are a row of a price list, the same row once it is marked "Internal", and a
 * steward's withdrawal of the version that she saw:
 *
 *   {.operation = NODE_OP_RECORD, .id = "7", .listing = record}
 *   {.operation = NODE_OP_PRIVATE, .id = "7", .hold = {NODE_REASON_VISIBILITY, "Status",
 * "Internal"}}
 *   {.operation = NODE_OP_WITHDRAW, .id = "7", .expects = NODE_EXPECTS_ENTRY, .entry = 12}
 *
 * A field that is left out grants nothing.  Everything is borrowed, and texts may be NULL, except
 * in a decoded item, where only approval.base may be.
 *
 * On a socket, an item is a map with the keys of the table in item.c.  {id, listing} alone is a
 * record or, in a request without a source, an edit.  {id} alone is NODE_OP_PRESENT.
 */
#ifndef NODE_ITEM_ITEM_H
#define NODE_ITEM_ITEM_H

#include "catalog/format/build/hidden.h"
#include "catalog/model/listing.h"
#include "node/error.h"
#include "node/item/reason.h"

#define NODE_ITEM_REASON_BYTES_MAX 1000 /* of a withdrawal */

enum node_operation : uint8_t {
	NODE_OP_PRESENT,  /* nothing changes, but the id is not missing */
	NODE_OP_RECORD,   /* a source's public record, which is merged with the listing */
	NODE_OP_PRIVATE,  /* a record that is not public, so its listing is withdrawn */
	NODE_OP_DOUBTFUL, /* one that may be public, which can only restrict its listing */
	NODE_OP_MISSING,  /* the input lacks the id */
	NODE_OP_EDIT,     /* a whole listing, without a source */
	NODE_OP_RESTORE,  /* an earlier version */
	NODE_OP_DERIVE,   /* only the scan results and translations are taken */
	NODE_OP_RETURN,   /* a version that a cut-off has revoked */
	NODE_OP_WITHDRAW,
	NODE_OP_ERASE,
	NODE_OP_ANSWER, /* the choices are stored for the source's next run */
	NODE_OP_COUNT
};

/* What a listing says by leaving something out.  Each level includes the earlier ones. */
enum node_statement : uint8_t {
	NODE_STATES_VALUES,  /* nothing: an absent restriction stays */
	NODE_STATES_OPEN,    /* a portal's flags say that access is open */
	NODE_STATES_ABSENCE, /* an absent value is removed on purpose */
	NODE_STATES_ALL,     /* unrecognised terms are meant as they are written, too */
};

/* The state of the id that the item was made for. */
enum node_expectation : uint8_t {
	NODE_EXPECTS_ANY,
	NODE_EXPECTS_ENTRY, /* `entry` is the newest about it */
	NODE_EXPECTS_ABSENT,
	NODE_EXPECTS_UNLISTED, /* it is absent, withdrawn or erased */
	NODE_EXPECTS_LISTED,
};

enum node_choice : uint8_t { NODE_CHOICE_NONE, NODE_CHOICE_ACCEPT, NODE_CHOICE_REFUSE };

/* A person's answers.  Outside a review, an acceptance covers only the record that the last run
 * reported, if it reported one. */
struct node_choices {
	/* Accepting ends a hold.  Refusing leaves the row out, or keeps a missing listing. */
	enum node_choice row;
	enum node_choice links; /* without a source, the answer of node/source/closed_links.h */
	/* Lists of paths (node/source/merge.h), or NULL: the changes that are accepted, those that
	 * are refused, and the edits that the source's next run may replace. */
	const struct catalog_value *take, *keep, *reset;
	const char *move; /* the source to which an answer gives the listing */
};

/* Why a source's record is not published, and the cell that says so. */
struct node_hold {
	enum node_reason reason;
	const char *column, *value;
};

/* What a reviewed plan adds to its item: the result of the review, which is not merged again. */
struct node_approval {
	const char *base; /* from the outcome; "" if it has none, and NULL if nobody has approved */
	const struct catalog_value *listing; /* exactly this is signed; NULL: nothing is put */
	struct catalog_span encoded;         /* a sender may give the listing like this instead */
	enum node_reason waits;              /* what still waits */
	const char *like;
};

struct node_item {
	enum node_operation operation;
	const char *id; /* with its prefix */
	const struct catalog_value
		*listing;            /* as it was given; a record that is not public may lack it */
	struct catalog_span encoded; /* a sender may give the listing like this instead */
	enum node_statement statement;
	enum catalog_reader_hidden hidden; /* the kind of a record that is not public */
	struct node_hold hold;
	const char *resembles; /* a withheld row that the input lacks (node_match_withheld()) */
	const char *reason;    /* of a withdrawal; it becomes public */
	enum node_expectation expects;
	uint64_t entry;
	bool keeps_id;    /* no alias applies, as for any item that expects something */
	bool has_derived; /* its scan results and translations replace the published ones */
	struct node_choices choices;
	struct node_approval approval;
};

/* The decoded items of a request. */
struct node_items {
	struct node_item *list;
	size_t count;
};

static inline bool node_item_is_approved(const struct node_item *item)
{
	return item->approval.base != NULL;
}

/* Whether the item brings a listing for publication, and not only the record of a held row. */
bool node_item_offers_listing(const struct node_item *item);

/* Whether {id, listing} says all. */
bool node_item_is_plain(const struct node_item *item);

/* Expect an entry or, if that is negative, no listing. */
void node_item_expect(struct node_item *item, int64_t entry);

/* The choice that an answer makes: "accept" or "yes", and "refuse" or "no".  It may be NULL. */
enum node_choice node_item_choice(const char *answer);

/* The list of paths that selects everything, which the caller owns; NULL when out of memory. */
struct catalog_value *node_item_all_paths(void);

/* The socket form, and a list of only that.  The caller owns it; NULL when out of memory, or if
 * `encoded` is invalid. */
struct catalog_value *node_item_encode(const struct node_item *item);
struct catalog_value *node_item_encode_alone(const struct node_item *item);

/* Decode a list of socket forms, which the items borrow.  With a source every edit is a record, and
 * without one every record is an edit.  The caller frees ret_items->list in any case.
 * Returns 0, -ENOMEM, or -EINVAL for an unknown key, a wrong type or a missing part. */
[[nodiscard]] int node_item_decode_all(const struct catalog_value *list, bool has_source,
				       struct node_items *ret_items, struct node_error *ret_error);

/* The operation that a socket form names or implies; NODE_OP_COUNT if it is unknown. */
enum node_operation node_item_operation_of(const struct catalog_value *form);

/* Whether an id cannot be published.  If so, *ret_problem says why. */
bool node_item_refuses_id(const char *id, struct catalog_problem *ret_problem);

/* The problem of a listing that does not fit in an entry. */
extern const struct catalog_problem node_item_too_large;

#endif
