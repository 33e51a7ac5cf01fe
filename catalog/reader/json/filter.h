/* catalog/reader/json/filter.h - a mapping compiled by libjq, whose functions are called by name.
 *
 * Limits   none on time or memory: a mapping is a program, and libjq aborts when memory runs out.
 *          The process that runs it sets the limits.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_JSON_FILTER_H
#define CATALOG_READER_JSON_FILTER_H

#include "catalog/base/value.h"
#include "catalog/reader/core/types.h"

struct catalog_reader_filter;

struct catalog_reader_filter_options {
	const char *name; /* of the file, for messages */
	const char *text;
	/* jq computes with doubles.  If set, an integer beyond 2^53 reaches the mapping as a string
	 * of digits; otherwise as a number that is exact only if it is returned unchanged. */
	bool quotes_large_integers;
	/* Implements convert(NAME).  Returns 0, -ENOENT if there is no such name, -ENOMEM. */
	int (*convert)(void *arg, const char *name, const struct catalog_value *value,
		       struct catalog_value **ret_value);
	void *arg;
};

/* Compile a mapping.  The strings of options are borrowed for the life of *ret_filter, which the
 * caller owns.  Returns 0, -EINVAL and "FILE:LINE: ..." in *ret_error, -ENOMEM. */
int catalog_reader_filter_new(const struct catalog_reader_filter_options *options,
			      struct catalog_reader_filter **ret_filter,
			      struct catalog_reader_error *ret_error);
void catalog_reader_filter_free(struct catalog_reader_filter *filter);

/* Whether a function can be called: the mapping defines it without parameters.  Except for record,
 * records, fields, next and total, its definition must be at the beginning of a line. */
bool catalog_reader_filter_has(struct catalog_reader_filter *filter, const char *function);

/* Call such a function with input (borrowed).  The caller owns *ret_value, which is NULL if there
 * is no result.  Returns 0, -EBADMSG and "FILE: FUNCTION: ..." in *ret_error if the function fails
 * or has several results, -ENOMEM. */
int catalog_reader_filter_one(struct catalog_reader_filter *filter, const char *function,
			      const struct catalog_value *input, struct catalog_value **ret_value,
			      struct catalog_reader_error *ret_error);

/* The same for a function with up to count_max results; *ret_list has them. */
int catalog_reader_filter_all(struct catalog_reader_filter *filter, const char *function,
			      const struct catalog_value *input, size_t count_max,
			      struct catalog_value **ret_list,
			      struct catalog_reader_error *ret_error);

#endif
