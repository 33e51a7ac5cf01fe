/* node/answer/parameters.h - declares and validates the parameters of control socket requests. */
#ifndef NODE_ANSWER_PARAMETERS_H
#define NODE_ANSWER_PARAMETERS_H

#include "catalog/base/value.h"
#include "node/error.h"

#define NODE_PARAMETERS_MAX 48 /* of one request */

struct node_parameter {
	const char *name;             /* NULL behind the last */
	enum catalog_value_type type; /* a string has no NULs and at most bytes_max bytes */
	enum {
		NODE_PARAMETERS_OPTIONAL,
		NODE_PARAMETERS_NEEDED,
		NODE_PARAMETERS_SEVERAL /* optional; a list of them, too */
	} need;
	size_t bytes_max;
};

/* Whether a request, which is called op, has what it takes and nothing else.  Returns 0, -EINVAL,
 * -E2BIG with a sentence. */
int node_parameters_check(const char *op,
			  const struct node_parameter parameters[NODE_PARAMETERS_MAX],
			  const struct catalog_value *request, struct node_error *ret_error);

#endif
