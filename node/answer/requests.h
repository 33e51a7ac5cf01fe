/* node/answer/requests.h - the table of control requests, with their permissions and effects.
 *
 * The operator may send any request on control.sock.  For every other caller, a request is refused
 * unless its row allows it.  node/answer/control.h describes the requests.
 */
#ifndef NODE_ANSWER_REQUESTS_H
#define NODE_ANSWER_REQUESTS_H

#include "node/answer/control.h"
#include "node/answer/parameters.h"
#include "node/answer/trail.h"

struct node_publish;

enum node_requests_allow {
	/* The lowest level of node/ask/restricted.h that may send it: */
	NODE_REQUESTS_READER = 1 << 0,
	NODE_REQUESTS_PUBLISHER = 1 << 1,
	NODE_REQUESTS_SIGNER = 1 << 2,
	/* A connection that acts as a hosted member also needs one of these: */
	NODE_REQUESTS_TENANT = 1 << 3,      /* it is answered as that member */
	NODE_REQUESTS_GUEST = 1 << 4,       /* it is answered as the host */
	NODE_REQUESTS_NAMED_GUEST = 1 << 5, /* the same, if "member" names that member */
	/* A tenant before its admission.  Applicants share a log index, so nothing may be stored.
	 */
	NODE_REQUESTS_APPLICANT = 1 << 6,
	NODE_REQUESTS_APPLICANT_DRY = 1 << 7,       /* only with "dry" */
	NODE_REQUESTS_APPLICANT_NOT_FOUND = 1 << 8, /* the error is not-found instead of no-key */
	NODE_REQUESTS_WITH_DIR = 1 << 9, /* a tenant's handler may read the node directory */
	/* A tenant with the token of node/answer/custody.h; with SIGNS, its kept key is opened. */
	NODE_REQUESTS_KEPT = 1 << 10,
	NODE_REQUESTS_KEPT_ONLY = 1 << 11, /* the same, and nobody else */
};

enum node_requests_effect {
	NODE_REQUESTS_SIGNS = 1 << 0,     /* starts to sign listings or details, which are logged */
	NODE_REQUESTS_REVOCABLE = 1 << 1, /* its response warns of a pending cut-off */
	NODE_REQUESTS_AMENDS = 1 << 2,    /* may change the charter */
	NODE_REQUESTS_IMPORTS = 1 << 3,   /* may change any member's log */
	NODE_REQUESTS_CONTINUES_RUN = 1 << 4, /* more batches follow */
	NODE_REQUESTS_DECIDES = 1 << 5,       /* may change what node/decision/file.h saves */
};

/* The handlers in node/answer/control.c, which use the session. */
enum node_requests_handler {
	NODE_REQUESTS_NO_HANDLER,
	NODE_REQUESTS_ON_STATUS,
	NODE_REQUESTS_ON_PROBLEMS,
	NODE_REQUESTS_ON_ACT_AS,
	NODE_REQUESTS_ON_SUBMIT,
	NODE_REQUESTS_ON_DOWNLOAD,
	NODE_REQUESTS_ON_LOOP,
	NODE_REQUESTS_ON_SOURCE,
	NODE_REQUESTS_ON_BEGIN,
	NODE_REQUESTS_ON_END,
	NODE_REQUESTS_ON_ABORT,
	NODE_REQUESTS_ON_VIA, /* only a signer answers it: node/answer/via.h */
};

struct node_requests_row {
	const char *name;
	enum node_control_kind kind;
	/* Exactly one of these three answers it. */
	enum node_requests_handler handler;
	int (*answer)(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);
	int (*step)(struct node_publish *run, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error);
	bool is_alone; /* it is refused during a publishing run */
	unsigned allow, effects;
	node_trail_reporter *report; /* writes the security event of a write request; or NULL */
	struct node_parameter parameters[NODE_PARAMETERS_MAX];
};

/* A request's row.  An unknown or malformed request gets one that allows nothing. */
const struct node_requests_row *node_requests_find(const struct catalog_value *request);

/* The number of declared requests. */
size_t node_requests_count(void);

#endif
