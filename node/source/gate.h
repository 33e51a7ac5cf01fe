/* node/source/gate.h - only a statement lifts a restriction.  These are the rules for the
 * properties of a listing; node/source/gate_record.h applies them to a record.  Pure functions.
 *
 * A restriction is an access level other than public, a policy, a ban on commerce, changes or
 * sharing, or unrecognised terms.
 */
#ifndef NODE_SOURCE_GATE_H
#define NODE_SOURCE_GATE_H

#include "node/item/item.h"
#include "node/source/fields.h"
#include "node/source/forgotten.h"
#include "node/source/wording.h"

#define NODE_GATE_TERMS "license rights policy"

struct catalog_licence_memory;
struct node_erased;

/* What happens to a value that would lose a restriction. */
enum node_care : uint8_t {
	NODE_ASKS_IF_ABSENT, /* it waits unless the record states the change */
	NODE_ASKS_IF_LOOSER, /* it waits in any case, because a person is there to answer */
	NODE_REPORTS,        /* it is published, because no source is involved */
};

/* What is known about one record.  Pointers are borrowed, and may be NULL. */
struct node_gate {
	enum node_care care;
	enum node_history history;
	enum node_statement statement;
	const struct catalog_value *changes; /* from node_gate_changes() */
	const struct catalog_value *missed;  /* likewise, since the base of this row */
	const struct catalog_value *take;    /* the confirmed paths */
	const struct catalog_value *listing; /* as published */
	const struct node_erased *erased;
	struct catalog_licence_memory *memory;
	struct node_wording wording;
};

/* A dataset or file as the source gave it, with defaults, and as it was published. */
struct node_gate_parts {
	const struct catalog_value *raw, *record, *listing;
};

struct node_gate_verdict {
	enum node_reason reason; /* why the listing's value stays unless confirmed */
	bool loosens;
};

/* Judge a field whose value the record would replace.  Errors are set in *error. */
struct node_gate_verdict node_gate_judge(int *error, const struct node_gate *gate,
					 const struct node_gate_parts *parts,
					 const struct node_field *field);

/* Whether the record's value denies something that the listing's allows. */
[[nodiscard]] bool node_gate_is_stricter(int *error, const struct node_field *field);

/* Whether the record's value would lift a restriction of the listing's. */
[[nodiscard]] bool node_gate_loosens(int *error, const struct node_gate *gate,
				     const struct node_gate_parts *parts,
				     const struct node_field *field);

/* Whether the record's value is a new or looser licence. */
[[nodiscard]] bool node_gate_grants(int *error, const struct node_field *field);

/* Give a listing whose policy waits the record's new bans.  Returns whether there were any. */
[[nodiscard]] bool node_gate_add_bans(int *error, struct catalog_value *listing,
				      const struct catalog_value *record);

enum node_gate_direction { NODE_GATE_LOOSER, NODE_GATE_SAME, NODE_GATE_STRICTER };

/* Compare the terms of two versions of a dataset.  A stricter access level decides.  Otherwise the
 * new one is looser if it lifts any restriction, and after a failure. */
enum node_gate_direction node_gate_compare(const struct catalog_value *old,
					   const struct catalog_value *now);

/* Make field the nth field of a published dataset or file that can hold a restriction.  Its value
 * may be NULL.  Returns false after the last. */
[[nodiscard]] bool node_gate_term(const struct catalog_value *part, size_t n,
				  struct node_field *ret_field);

/* A quick test: if false, the record has all terms of the listing and its files. */
[[nodiscard]] bool node_gate_terms_differ(const struct catalog_value *listing,
					  const struct catalog_value *record);

/* Whether a new version of a listing, or of a part of it, has a value that the old one lacks.
 * Standard access levels, licences and policies do not count, nor does an update's date, size or
 * checksum.
 */
[[nodiscard]] bool node_gate_reveals(const struct catalog_value *old,
				     const struct catalog_value *now);
[[nodiscard]] bool node_gate_reveals_field(const struct node_field *field);

/* The part of a source's settings that node_gate_changes() compares; NULL when out of memory. */
struct catalog_value *node_gate_choices(const struct catalog_value *settings);

/* Find the properties whose column or default differs from earlier choices.  The caller owns the
 * result; NULL when out of memory. */
struct catalog_value *node_gate_changes(const struct catalog_value *choices,
					const struct catalog_value *settings);

/* Whether an edit goes because a column that supplied the field is now omitted. */
[[nodiscard]] bool node_gate_resets(const struct node_gate *gate, const struct node_field *field);

#endif
