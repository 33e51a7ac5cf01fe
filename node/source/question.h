/* node/source/question.h - a doubt about an input, which a person answers once.
 *
 * Reports, POST, `fedcat source show` and the editor all use the same map:
 *
 *     {name: "change:BW-004", kind: "change", subject: "BW-004", title: "Smart meter readings",
 *      reason: "absent", property: "/policy", was: "GBP 5,000 per year",
 *      answers: ["accept", "refuse"], text: "The input no longer states ..."}
 *
 * It is answered with "change:BW-004=refuse".  The name depends only on the kind and the subject,
 * so it is the same in every run.  A question is made from the input, and is never stored.
 */
#ifndef NODE_SOURCE_QUESTION_H
#define NODE_SOURCE_QUESTION_H

#include "catalog/base/value.h"
#include "node/error.h"

#define NODE_QUESTION_SUBJECT_MAX 2048 /* bytes, with the NUL */

/* In the order in which questions are shown. */
enum node_question_kind {
	NODE_QUESTION_ROWS,    /* what one row is; no subject */
	NODE_QUESTION_COLUMN,  /* the subject is a heading or a sheet */
	NODE_QUESTION_VALUE,   /* HEADING=VALUE */
	NODE_QUESTION_LINKS,   /* of closed data; no subject */
	NODE_QUESTION_CHANGE,  /* an id; each waiting property has its own question */
	NODE_QUESTION_ROW,     /* an id */
	NODE_QUESTION_MISSING, /* no subject */
};

/* Strings are borrowed.  Those that are NULL or empty are left out, as is a count of 0. */
struct node_question {
	enum node_question_kind kind;
	const char *subject;
	const char *title;     /* of the dataset */
	const char *reason;    /* a word that selects the sentence; see question.c */
	const char *property;  /* a path, or the heading of a column */
	const char *label;     /* the property in plain words */
	const char *was, *now; /* the published value and the input's, in plain words */
	const char *like;      /* the id of a listing that the row resembles */
	const char *example;   /* the id of the first dataset that `rows` counts */
	const char *answers;   /* separated by spaces, if they are not the usual ones of the kind */
	uint64_t rows;
};

struct node_question_answer {
	enum node_question_kind kind;
	char subject[NODE_QUESTION_SUBJECT_MAX];
	const char *answer; /* borrowed from the text */
};

/* Append a question to a list.  Returns 0, -ENOMEM. */
int node_question_add(struct catalog_value *list, const struct node_question *question);

/* Parse NAME=ANSWER at the last "=".  A name without a subject needs no colon.  The answers to
 * `column` and `value` depend on the source, so the caller checks them.  Returns 0, -EINVAL. */
int node_question_read_answer(const char *text, struct node_question_answer *ret_answer,
			      struct node_error *ret_error);

#endif
