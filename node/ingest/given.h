/* node/ingest/given.h - the options of a run that choose columns, answer questions or give
 * defaults.
 *
 * They have the names of the command's options; POST passes its parameters under the same names.
 * For example, {"map", "Notes=omit"} and {"answer", "value:Class=Paid=request"} become answers of
 * the planner.
 *
 * Functions that return int return 0, or -EINVAL, -EPERM or -ENOMEM with given->error.  Maps are
 * changed in place, as in catalog/base/map.h.
 */
#ifndef NODE_INGEST_GIVEN_H
#define NODE_INGEST_GIVEN_H

#include "node/reader/reader.h"
#include "node/source/plan/plan.h"
#include "node/source/question.h"

struct node_ingest_option {
	const char *name, *value; /* the value of "mapping" is its text, not a path */
};

/* All fields are borrowed. */
struct node_ingest_given {
	struct node_ingest_option *list;
	size_t count;
	const char *dir; /* of the node, for saved terms; may be NULL */
	struct node_error *error;
};

/* Return the last value of an option, or NULL. */
const char *node_ingest_given_value(const struct node_ingest_given *given, const char *name);

/* Parse the next valid --answer, or an alias of it.  Returns false after the last.  *position
 * starts at 0. */
bool node_ingest_given_answer(const struct node_ingest_given *given, size_t *position,
			      struct node_question_answer *ret_answer);

/* Return the answer to a question, or "".  A refusal overrules any other answer. */
const char *node_ingest_given_answer_to(const struct node_ingest_given *given,
					enum node_question_kind kind, const char *subject);

/* Return the first given option among names, which are separated by spaces, or NULL. */
const char *node_ingest_given_find(const struct node_ingest_given *given, const char *names);

/* Return a new list of an option's values; NULL when out of memory. */
struct catalog_value *node_ingest_given_list(const struct node_ingest_given *given,
					     const char *name);

/* Return a copy of a map in settings, or an empty map; NULL when out of memory. */
struct catalog_value *node_ingest_given_copy(const struct catalog_value *settings, const char *key);

/* Validate --answer, --property and --heading-row. */
int node_ingest_given_check(const struct node_ingest_given *given);

/* Validate the properties that --map and the answers about columns name.  Also returns as
 * node_reader_call(). */
int node_ingest_given_check_maps(const struct node_ingest_given *given, struct node_reader *reader);

/* Add "COLUMN=property" to the planner's answers. */
void node_ingest_given_map(const struct catalog_value *stored, const char *map,
			   struct catalog_value **answers);

/* Add the options about a layout to the planner's answers, after both checks. */
int node_ingest_given_answers(const struct node_ingest_given *given,
			      const struct catalog_value *stored, struct catalog_value **answers);

/* Add the meaning of a value: one of the planner's words, or "terms:NAME" for saved terms. */
int node_ingest_given_meaning(const struct node_ingest_given *given, const char *heading,
			      const char *value, const char *word, struct catalog_value **answers);

/* Add the stored defaults, as --default changes them, to *changes. */
int node_ingest_given_defaults(const struct node_ingest_given *given,
			       const struct catalog_value *stored, struct catalog_value **changes);

/* The first --map that withholds a column which neither layout nor description has, or NULL.  Both
 * may be NULL. */
const char *node_ingest_given_unmatched(const struct node_ingest_given *given,
					const struct catalog_value *layout,
					const struct catalog_value *description);

#endif
