/* node/http/ckan/call.h - the state of one Action API call: its arguments, errors and result. */
#ifndef NODE_HTTP_CKAN_CALL_H
#define NODE_HTTP_CKAN_CALL_H

#include "node/http/ckan/ckan.h"

struct node_ckan_call {
	const struct node_http_context *http;
	const char *action;
	struct catalog_value *given; /* the arguments, as a map */
	struct node_http_reply *reply;
	struct catalog_buffer before, after; /* the envelope around the result */
	struct catalog_value *result;        /* owned by the call; NULL: the reply is complete */
	unsigned status;                     /* HTTP error status; 0: none */
	const char *type;                    /* CKAN's __type for the error */
	char key[40];                        /* the invalid argument; "": message only */
	struct node_error error;
};

/* Parse the arguments from a JSON object or from parameters; a repeated parameter becomes a list.
 * The caller owns *ret_given.  Returns 0, -EBADMSG with a message, -ENOMEM. */
int node_ckan_call_read(const struct node_http_request *request, struct catalog_value **ret_given,
			struct node_error *ret_error);

/* Get an argument as text (the first element of a list; NULL if absent), as a list that the caller
 * owns (whatever its original type; NULL when out of memory), or as a boolean. */
const char *node_ckan_call_text(const struct node_ckan_call *ask, const char *name);
struct catalog_value *node_ckan_call_list(const struct node_ckan_call *ask, const char *name);
bool node_ckan_call_bool(const struct node_ckan_call *ask, const char *name, bool standard);

/* Get a list like node_ckan_call_list(), but also split at commas and spaces. */
struct catalog_value *node_ckan_call_words(const struct node_ckan_call *ask, const char *name);

/* Return whether the name of len bytes is one of names, which are separated by spaces. */
bool node_ckan_call_is_among(const char *name, size_t len, const char *names);

/* Get an integer argument, with the default `standard`, capped at `most`.  Returns 0, or rejects
 * the call and returns -EINVAL if it is not an integer or is below `least`. */
int node_ckan_call_number(struct node_ckan_call *ask, const char *name, int64_t standard,
			  int64_t least, int64_t most, int64_t *ret_number);

/* Reject the call for an invalid or missing value, or for an invalid query, with front prepended to
 * ask->error.  Both return -EINVAL. */
int node_ckan_call_refuse(struct node_ckan_call *ask, const char *key, const char *what);
int node_ckan_call_refuse_query(struct node_ckan_call *ask, unsigned status, const char *type,
				const char *front);

/* Return the argument "id", or else the argument name.  If both are missing, reject the call and
 * return NULL. */
const char *node_ckan_call_id(struct node_ckan_call *ask, const char *name);

/* Run an action, which sets ask->result or builds the reply.
 * Returns 0, -ENOENT, -EINVAL if the call was rejected, -EAGAIN, -EBUSY, -ENOMEM, -EIO. */
typedef int node_ckan_call_action(struct node_ckan_call *ask);

#endif
