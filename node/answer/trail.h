/* node/answer/trail.h - reports a session's changes as security events (node/security.h).
 *
 * Signed changes are read back from the member's log, so the events show what was committed, also
 * when a run fails or is abandoned.  Without fedcatd they go to node/home/security_queue.h.
 *
 * The same entries are recorded as a publication, unless a run has taken that over.
 *
 * Threads  the writer.
 * Limits   a run has an event for each of its first NODE_TRAIL_NAMED_MAX changes of each kind.
 *          Later ones are reported as counts, with the range of their log entries.
 */
#ifndef NODE_ANSWER_TRAIL_H
#define NODE_ANSWER_TRAIL_H

#include <sys/types.h>

#include "node/answer/control.h"
#include "node/security.h"

#define NODE_TRAIL_NAMED_MAX 100

enum node_trail_kind {
	NODE_TRAIL_PUBLISH,
	NODE_TRAIL_WITHDRAW,
	NODE_TRAIL_ERASE,
	NODE_TRAIL_DETAILS,
	NODE_TRAIL_KINDS
};

/* Who makes the requests: actor if it is not NULL, else the local process pid if is_local, else
 * this process. */
struct node_trail_origin {
	const struct node_security_fields *actor; /* borrowed */
	bool is_local, is_restricted;             /* the latter: it uses the restricted socket */
	uid_t uid;
	pid_t pid;
};

/* {0} is an idle trail of this process. */
struct node_trail {
	struct node_trail_origin origin;
	struct node_security_fields actor; /* of the current run */
	struct catalog_value *publication; /* its record (node/source/publication.h) */
	bool is_active;
	uint64_t next; /* the first log entry that has not been reported */
	unsigned named[NODE_TRAIL_KINDS];
};

/* Attribute the entries that are signed from now on to this session.  request may state the
 * editor's "account" and "account_client". */
void node_trail_begin(struct node_trail *trail, const struct node_control_options *options,
		      const struct catalog_value *request);

/* Report the entries that were committed since the last call.  With is_over, stop afterwards. */
void node_trail_report(struct node_trail *trail, const struct node_control_options *options,
		       bool is_over);

/* Report the outcome of a request.  answer is NULL if it failed, and refusal is NULL unless it was
 * refused. */
typedef void node_trail_reporter(const struct node_trail *trail,
				 const struct node_control_options *options,
				 const struct catalog_value *request,
				 const struct catalog_value *answer,
				 const struct node_error *refusal);

node_trail_reporter node_trail_hiding;     /* the rules, without their notes */
node_trail_reporter node_trail_host_list;  /* a change of the list */
node_trail_reporter node_trail_delegation; /* a change of a node key */
node_trail_reporter node_trail_charter;    /* a proposal, vote or submitted amendment */
node_trail_reporter node_trail_batch;      /* a hosted member's new entries */
node_trail_reporter node_trail_custody;    /* a kept key's creation or download */
node_trail_reporter node_trail_officer;    /* also reports refusals */

#endif
