/* node/http/ckan/call.h - the state of one Action API call: its arguments, errors and result. */
#ifndef NODE_HTTP_CKAN_CALL_H
#define NODE_HTTP_CKAN_CALL_H

#include <stdbool.h>

#include "node/http/ckan/ckan.h"

struct node_ckan_call {
	const struct node_http_context *http;
	const char *action;
	struct catalog_value *given; /* a map */
	struct node_http_reply *reply;
	struct catalog_buffer before, after; /* of the envelope, around the result */
	struct catalog_value *result;        /* the ask's; NULL: the reply is made */
	unsigned status;                     /* of a refusal; 0: none */
	const char *type;                    /* CKAN's __type of it */
	char key[40];                        /* of what is wrong; "": the message alone */
	struct node_error error;
};

/* Read what was given: a JSON object, or parameters, of which one that comes often is a list.  The
 * caller owns *ret_given.  Returns 0, -EBADMSG with a sentence, -ENOMEM. */
int node_ckan_call_read(const struct node_http_request *request, struct catalog_value **ret_given,
			struct node_error *ret_error);

/* What was given under a name: text (of a list the first), NULL if there is none; a list, whatever
 * it came as, that the caller owns (NULL when out of memory); a yes. */
const char *node_ckan_call_text(const struct node_ckan_call *ask, const char *name);
struct catalog_value *node_ckan_call_list(const struct node_ckan_call *ask, const char *name);
bool node_ckan_call_bool(const struct node_ckan_call *ask, const char *name, bool standard);

/* Like node_ckan_call_list(), but also split at commas and spaces. */
struct catalog_value *node_ckan_call_words(const struct node_ckan_call *ask, const char *name);

/* Whether the name of len bytes is one of names, which are separated by spaces. */
bool node_ckan_call_is_among(const char *name, size_t len, const char *names);

/* A whole number, or standard.  What is over most is most.  Returns 0, -EINVAL, and the ask is
 * refused, if it is none or below least. */
int node_ckan_call_number(struct node_ckan_call *ask, const char *name, int64_t standard,
			  int64_t least, int64_t most, int64_t *ret_number);

/* Refuse it: as a value that is wrong or missing; as a query that is, with what front says before
 * ask->error.  Return -EINVAL. */
int node_ckan_call_refuse(struct node_ckan_call *ask, const char *key, const char *what);
int node_ckan_call_refuse_query(struct node_ckan_call *ask, unsigned status, const char *type,
				const char *front);

/* The id of what is asked for, under one of two names.  NULL, and the ask is refused, if there is
 * none. */
const char *node_ckan_call_id(struct node_ckan_call *ask, const char *name);

/* Actions: each sets ask->result, or makes the reply.  Returns 0, -ENOENT, -EINVAL if the ask was
 * refused, -EAGAIN, -EBUSY, -ENOMEM, -EIO. */
typedef int node_ckan_call_action(struct node_ckan_call *ask);

#endif
