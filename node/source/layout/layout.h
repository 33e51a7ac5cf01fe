/* node/source/layout/layout.h - the stored decisions about how a source's file is read.
 *
 * A layout is stored and reported as a map, all of whose members are optional:
 *
 *   sheet, date_order, language, mapping, rows, currency   as the reader's options
 *   encoding, encoding_proposal                            see encoding.h
 *   links        the answer of closed_links.h
 *   has_unlisted   the latest file has values in a column without a target (closed_links.h)
 *   guesses_page   the role of the column of landing pages was only guessed (likewise)
 *   on_request   the source's default restricts access (plan/on_request.h)
 *   shows_kept   pages show the columns with the target "extra" (catalog/model/shown.h)
 *   version      NODE_LAYOUT_VERSION; an earlier one is converted when it is loaded
 *   old_rules    see below
 *   filled_down  an earlier release gave empty cells the publisher or theme above them, so the loss
 *                of either is a `rules` question
 *   sheets, known_sheets, heading_row, group               see shape.h
 *   several, grouped, open, lost, waiting                  see struct node_layout
 *   columns, headings, positions, asks   {KEY: ...}; see struct node_layout_column
 *   added, retired, empty, missing, gone   [KEY]: the states of columns
 *   visibility   {column: KEY, public: [value], private: [value]}
 *   holds        [KEY]
 *   accepted     {public: ["KEY=value"], private: [...], complete}: the values of `holds`
 *   remarks      {id: checksum}: the remark despite which a row is published; negated if it is not
 *   meanings     {salt, values: {KEY: {value: terms}}, hashes: {KEY: {hash: terms}},
 *                wording: {KEY: {hash: whether further wording of the cell is published}}}
 *
 * For example, {"columns": {"name": "title", "class": "omit"}, "holds": ["class"], "accepted":
 * {"private": ["class=Secret"]}, "meanings": {"values": {"class": {"Paid": {"access":
 * "request"}}}}} publishes titles, leaves out secret rows, and offers paid ones on request.
 *
 * Every table is read with the current rules, and each base records their number (base.h).  A
 * layout has `old_rules` if it was saved before version 3, or has adopted listings.  A listing
 * whose base is missing or older then changes only after a `rules` question, so an unchanged file
 * signs nothing.
 *
 * Only the planner (plan.h) changes a layout, in its decoded form.  Invariants:
 *   - Decoding and encoding changes nothing.
 *   - At most one column is the visibility column.
 *   - `meanings` has no text of a published column, because an erasure would not reach it.
 *
 * A `heading` argument is a heading or a key.  Functions that return int return 0 or -ENOMEM.
 */
#ifndef NODE_SOURCE_LAYOUT_LAYOUT_H
#define NODE_SOURCE_LAYOUT_LAYOUT_H

#include "catalog/base/heading.h"
#include "catalog/reader/core/types.h"
#include "node/source/layout/description.h"

#define NODE_LAYOUT_KEY_BYTES          (CATALOG_HEADING_BYTES_MAX + 12)
#define NODE_LAYOUT_VERSION            5
#define NODE_LAYOUT_CURRENCY_BYTES_MAX 96 /* 24 characters */
#define NODE_LAYOUT_MATCH_MIN          60 /* the score from which a source is worth suggesting */

enum node_layout_meaning {
	NODE_LAYOUT_UNANSWERED,
	NODE_LAYOUT_ACCEPTED, /* no effect, but in `holds` a word such as "Secret" still waits */
	NODE_LAYOUT_TERMS,    /* without any terms, it has no effect */
	NODE_LAYOUT_PRIVATE,  /* the row is not published, and its listing is withdrawn */
};

struct node_layout_value {
	struct node_layout_value *next;
	const char *text; /* of the cell, or its hash */
	bool is_hash;
	enum node_layout_meaning meaning;
	const struct catalog_value *terms; /* a part of the map of catalog/vocabulary/terms.h */
	char wording; /* with terms: a sign of catalog/reader/core/meaning.h, or 0 (wording.h) */
};

/* What a value without a meaning does to its rows. */
enum node_layout_role {
	NODE_LAYOUT_PLAIN,      /* nothing */
	NODE_LAYOUT_HOLDS,      /* they wait, unless it is a date of publication or embargo */
	NODE_LAYOUT_VISIBILITY, /* they wait */
};

enum node_layout_state {
	NODE_LAYOUT_ADDED,   /* mapped later; it holds rows as an unlisted column does */
	NODE_LAYOUT_RETIRED, /* it restricted, and has no successor: a new heading stops the run */
	NODE_LAYOUT_EMPTY,   /* it had no values, so the editor asks when it gets one */
	NODE_LAYOUT_MISSING, /* the latest file lacked it, and the rest of that file was read */
	NODE_LAYOUT_GONE,    /* the file lacks it; rows that it withheld stay out until included */
	NODE_LAYOUT_STATES
};

struct node_layout_column {
	struct node_layout_column *next;
	const char *key;
	const char *target;  /* "title@fr", ..., "extra" or "omit"; "" if it is not listed */
	const char *heading; /* as a file spelled it; "" if unknown */
	const char *asks;    /* a question about the whole column (plan/asks.h), or "" */
	int64_t position;    /* its index when the last column was added, or -1 */
	enum node_layout_role role;
	bool is[NODE_LAYOUT_STATES];
	struct node_layout_value *values;

	/* The planner's notes, which are not stored. */
	const struct catalog_value *described; /* in all sheets; NULL if the file lacks it */
	const char *answer;                    /* about its target, or NULL */
	bool has_values;                       /* in the file */
	bool is_ignored;                       /* an answer says that it does not decide */
	bool is_proposed;                      /* it decides, although no answer says so */
	bool hides;                            /* it decides only because it is omitted */
};

struct node_layout {
	/* The members that are not about single columns, among them:
	 *   open      unlisted columns are read as by plain `publish`
	 *   several   the input has several tables, each of which may lack columns
	 *   grouped   adjacent rows with one title may be the files of a dataset
	 *   lost      [property]: its column of terms has gone.  Until a column or default gives
	 *             it, listings keep their values and new rows wait
	 *   waiting   [property]: its column is missing, and nobody has answered that question.
	 *             Listings keep their values.  With the item "terms", new rows wait */
	struct catalog_value *settings;
	struct node_layout_column *columns;
	const char *salt; /* of the hashes */
	bool is_complete; /* false in layouts of version 0.4.0, which accepted no values */
	int error;        /* once it is set, changes are lost and encoding fails */
	const struct catalog_value *origin; /* the decoded map */
	struct node_layout_block *blocks;
	struct node_layout_column spare;
};

/* Decode a map (may be NULL), which must outlive the layout.  Close the layout in any case. */
void node_layout_codec_decode(const struct catalog_value *map, struct node_layout *layout);
void node_layout_close(struct node_layout *layout);

/* The caller owns the map; NULL when out of memory. */
struct catalog_value *node_layout_codec_encode(const struct node_layout *layout);

/* Write the columns back to the map that was decoded, and close the layout. */
int node_layout_codec_store(struct node_layout *layout, struct catalog_value *map);

/* Copy a text for the lifetime of the layout. */
const char *node_layout_copy(struct node_layout *layout, const char *text, size_t len);

/* Find a column, and add an unlisted one if there is none. */
struct node_layout_column *node_layout_column(struct node_layout *layout, const char *heading);

/* The entry for a cell, which is "" if it is empty.  Case is ignored.  Never NULL. */
const struct node_layout_value *node_layout_value(const struct node_layout *layout,
						  const struct node_layout_column *column,
						  const char *text);

/* Give a cell a meaning.  Its text and terms are borrowed. */
void node_layout_set_value(struct node_layout *layout, struct node_layout_column *column,
			   struct node_layout_value given);

/* A meaning as an answer (plan.h) or "terms"; "" if there is none. */
const char *node_layout_meaning_word(const struct node_layout_value *value);

/* Whether a meaning withholds rows or restricts their use. */
bool node_layout_restricts(const struct node_layout_value *value);

/* Whether a meaning has more terms than a person chooses for a single value. */
bool node_layout_is_saved_terms(const struct catalog_value *terms);

/* Set a target, which is copied.  As in --map, "none" omits the column and stops it from deciding,
 * "visibility" omits it and gives it that role, and "" removes it from the layout. */
void node_layout_set_target(struct node_layout *layout, struct node_layout_column *column,
			    const char *target);

/* Set a role.  The previous visibility column loses its role and its values. */
void node_layout_set_role(struct node_layout *layout, struct node_layout_column *column,
			  enum node_layout_role role);

/* --- the stored form -------------------------------------------------------------------------- */

/* Whether a layout lists its columns and publishes no others. */
bool node_layout_is_closed(const struct catalog_value *layout);

/* The target of a column, borrowed; NULL if the layout does not list it. */
const char *node_layout_target(const struct catalog_value *layout, const char *heading);

/* The heading to show for a key; the key itself (may be NULL) if none is stored. */
const char *node_layout_heading(const struct catalog_value *layout, const char *key);

/* Apply node_layout_set_target(). */
int node_layout_set_column(struct catalog_value *map, const char *heading, const char *target);

/* Add the restricting meanings of another state of the same layout. */
int node_layout_keep_meanings(struct catalog_value *map, const struct catalog_value *from);

/* Whether a column gives a property, in any language. */
bool node_layout_gives(const struct catalog_value *layout, const char *property);

/* Whether a layout is for tables, and has `old_rules`. */
bool node_layout_has_old_rules(const struct catalog_value *layout);

/* Whether a layout omits a column or has a column that decides. */
bool node_layout_withholds(const struct catalog_value *layout);

/* A positive checksum for `remarks`.  It is too short to disclose a remark that is erased later. */
int64_t node_layout_remark_sum(const char *remark);

/* Whether a described file may have a column. */
bool node_layout_describes(const struct catalog_value *description, const char *heading);

/* The percentage of columns that a layout and a file share; 0 if either has none. */
unsigned node_layout_match(const struct catalog_value *layout,
			   const struct catalog_value *description);

/* The key of a heading; the result is heading, key or a constant. */
const char *node_layout_key(const char *heading, char key[NODE_LAYOUT_KEY_BYTES]);

/* The memory behind the reader's options; {0} is empty. */
struct node_layout_options {
	struct catalog_buffer texts;
	const char **maps;
};

/* Set is_source and the options that layout (may be NULL) decides; its columns replace `maps`.
 * options then borrows from layout and storage.  Close storage even after a failure. */
int node_layout_apply(const struct catalog_value *layout, struct node_layout_options *storage,
		      struct catalog_reader_options *options);
void node_layout_apply_close(struct node_layout_options *storage);

#endif
