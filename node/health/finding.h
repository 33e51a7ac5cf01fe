/* node/health/finding.h - the table of checks, and their findings.
 *
 * `fedcat doctor`, `fedcat health`, the operator's page, the metrics and the alerts all report from
 * one array of findings.  A node is unhealthy if it cannot answer or store, and degraded if it has
 * any other problem.  Advice, such as "enable time synchronisation", changes neither the node's
 * state nor the exit status of `health`, and sends no alert.
 */
#ifndef NODE_HEALTH_FINDING_H
#define NODE_HEALTH_FINDING_H

#include "catalog/base/value.h"
#include "node/home/services.h"

#define NODE_FINDING_HARVESTS_MAX 16 /* further failed harvests are not listed */

enum node_finding_state {
	NODE_FINDING_OK,
	NODE_FINDING_ADVICE,
	NODE_FINDING_DEGRADED,
	NODE_FINDING_UNHEALTHY
};

/* Indexes into an array of NODE_FINDINGS findings, which starts zeroed. */
enum node_finding_check {
	NODE_CHECK_FEDCATD,
	NODE_CHECK_STORE,
	NODE_CHECK_DISK,
	NODE_CHECK_CRASH,
	NODE_CHECK_SECOND_COPY,
	NODE_CHECK_LOGS,
	NODE_CHECK_PEERS,
	NODE_CHECK_CLOCK,
	NODE_CHECK_REPLICATION,
	NODE_CHECK_CHARTER,
	NODE_CHECK_MOTIONS,
	NODE_CHECK_KEYS,
	NODE_CHECK_PASSPHRASE,
	NODE_CHECK_SIGNING,
	NODE_CHECK_SPARE_KEY,
	NODE_CHECK_REVOKED,
	NODE_CHECK_KEY_BACKUP,
	NODE_CHECK_HOST_BACKUP,
	NODE_CHECK_HOST_OFFSITE,
	NODE_CHECK_HOST_SEAT,
	NODE_CHECK_HOSTED_FORK,
	NODE_CHECK_CUSTODY_LOST,
	NODE_CHECK_CUSTODY_BACKUP,
	NODE_CHECK_CUSTODY_KEY,
	NODE_CHECK_CUSTODY_SEAT,
	NODE_CHECK_CERTIFICATE,
	NODE_CHECK_EARLIER_NAME,
	NODE_CHECK_EDITOR_NAME,
	NODE_CHECK_INBOX_NAME,
	NODE_CHECK_MEMBER_DOMAIN,
	NODE_CHECK_FILES,
	NODE_CHECK_RECORDS,
	NODE_CHECK_CONFIG,
	NODE_CHECK_SETUP,
	NODE_CHECK_LOG_LEVEL,
	NODE_CHECK_CONTACT,
	NODE_CHECK_ADDRESS,
	NODE_CHECK_TIME_SYNC,
	NODE_CHECK_LIMITS,
	NODE_CHECK_MAJORITY,
	NODE_CHECK_EXPELLED,
	NODE_CHECK_EDITION,
	NODE_CHECK_SERVICES, /* one for each service */
	NODE_CHECK_HARVESTS = NODE_CHECK_SERVICES + NODE_SERVICES,
	NODE_FINDINGS = NODE_CHECK_HARVESTS + NODE_FINDING_HARVESTS_MAX
};

struct node_finding_row {
	const char *name;
	const char *topic; /* its name in `doctor`; NULL if doctor probes the network instead */
	enum node_finding_state severity; /* the worst that it reports */
	bool is_private; /* its text concerns key files or quotes settings: never sent over HTTP */
};

struct node_finding {
	char id[80];        /* the check's name, or "harvest:NAME"; "": it was not run */
	const char *advice; /* static; NULL if the text has it */
	enum node_finding_state state;
	bool is_blocking;     /* the node cannot sign, start or become ready, so `doctor` fails */
	bool repeats_signing; /* it only says why the member cannot sign, as "signing" does */
	size_t referral_at;   /* the offset of the message's referral to `doctor`; 0: it has none */
	/* The causes that were reported, even if the message names another, less those for which
	 * alerts.yaml has a rule on another metric.  The general rule alerts only if one remains.
	 */
	int unalerted;
	struct node_error message;
};

/* Record a finding, unless the check has an equal or worse one.  advice is static, or NULL.  For a
 * service or harvest, the caller then sets the id.  Returns the finding if it was recorded. */
struct node_finding *
node_finding_advise(struct node_finding *findings, enum node_finding_check check,
		    enum node_finding_state state, const char *advice, const char *format, ...)
	__attribute__((format(printf, 5, 6)));

/* After a problem was reported: another metric shows it too, and has a rule in alerts.yaml. */
void node_finding_has_rule(struct node_finding *findings, enum node_finding_check check);

/* Append a referral to `fedcat doctor` to the message, unless finding is NULL.  Returns finding. */
struct node_finding *node_finding_refer(struct node_finding *finding);

#define node_finding_add(findings, check, state, ...)                                              \
	node_finding_advise(findings, check, state, NULL, __VA_ARGS__)

#define NODE_FINDING_ADVISE(findings, check, advice, ...)                                          \
	node_finding_advise(findings, NODE_CHECK_##check, NODE_FINDING_ADVICE, advice, __VA_ARGS__)

/* The row of a check.  That of a service or harvest has no name. */
const struct node_finding_row *node_finding_row(enum node_finding_check check);

/* "ok", "advice", "degraded" or "unhealthy". */
const char *node_finding_word(enum node_finding_state state);

#endif
