#include "node/health/finding.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static const struct node_finding_row rows[NODE_CHECK_SERVICES + 1] = {
	[NODE_CHECK_FEDCATD] = {"fedcatd", "health", NODE_FINDING_UNHEALTHY, false},
	[NODE_CHECK_STORE] = {"store", "store", NODE_FINDING_UNHEALTHY, false},
	[NODE_CHECK_DISK] = {"disk", "disk", NODE_FINDING_UNHEALTHY, false},
	[NODE_CHECK_CRASH] = {"crash", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_SECOND_COPY] = {"second-copy", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_LOGS] = {"logs", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_PEERS] = {"peers", NULL, NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_CLOCK] = {"clock", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_REPLICATION] = {"replication", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_CHARTER] = {"charter", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_MOTIONS] = {"motions", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_KEYS] = {"keys", "revoked", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_PASSPHRASE] = {"passphrase", "keys", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_SIGNING] = {"signing", "keys", NODE_FINDING_ADVICE, true},
	[NODE_CHECK_SPARE_KEY] = {"spare-key", "spare-key", NODE_FINDING_ADVICE, true},
	[NODE_CHECK_REVOKED] = {"revoked", "revoked", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_KEY_BACKUP] = {"key-backup", "backup", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_HOST_BACKUP] = {"host-backup", "backup", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_HOST_OFFSITE] = {"host-offsite", "backup", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_HOST_SEAT] = {"host-seat", "council", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_HOSTED_FORK] = {"hosted-fork", "health", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_CUSTODY_LOST] = {"custody-lost", "custody", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_CUSTODY_BACKUP] = {"custody-backup", "backup", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_CUSTODY_KEY] = {"custody-key", "custody", NODE_FINDING_ADVICE, true},
	[NODE_CHECK_CUSTODY_SEAT] = {"custody-seat", "council", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_CERTIFICATE] = {"certificate", "certificate", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_EARLIER_NAME] = {"earlier-name", "proxy", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_EDITOR_NAME] = {"editor-name", "editor", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_INBOX_NAME] = {"inbox-name", "inbox", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_MEMBER_DOMAIN] = {"member-domain", NULL, NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_FILES] = {"files", "files", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_RECORDS] = {"records", "backup", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_CONFIG] = {"config", "config", NODE_FINDING_ADVICE, true},
	[NODE_CHECK_SETUP] = {"setup", "config", NODE_FINDING_DEGRADED, false},
	[NODE_CHECK_LOG_LEVEL] = {"log-level", "config", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_CONTACT] = {"contact", "contact", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_ADDRESS] = {"address", "address", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_TIME_SYNC] = {"time-sync", "clock", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_LIMITS] = {"limits", "limits", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_MAJORITY] = {"majority", "council", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_EXPELLED] = {"expelled-seat", "council", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_EDITION] = {"edition", "edition", NODE_FINDING_ADVICE, false},
	[NODE_CHECK_SERVICES] = {NULL, "harvest", NODE_FINDING_DEGRADED, false},
};

const struct node_finding_row *node_finding_row(enum node_finding_check check)
{
	return &rows[check < NODE_CHECK_SERVICES ? check : NODE_CHECK_SERVICES];
}

struct node_finding *node_finding_advise(struct node_finding *findings,
					 enum node_finding_check check,
					 enum node_finding_state state, const char *advice,
					 const char *format, ...)
{
	struct node_finding *finding = &findings[check];
	char text[NODE_ERROR_BYTES];
	va_list args;

	assert(state <= node_finding_row(check)->severity);
	finding->unalerted += state >= NODE_FINDING_DEGRADED;
	if (finding->id[0] != '\0' && finding->state >= state)
		return NULL;
	if (check < NODE_CHECK_SERVICES)
		(void)snprintf(finding->id, sizeof finding->id, "%s",
			       rows[check].name); /* it fits */
	finding->state = state;
	finding->advice = advice;
	finding->repeats_signing = false;
	finding->referral_at = 0;
	va_start(args, format);
	(void)vsnprintf(text, sizeof text, format, args); /* for people */
	va_end(args);
	(void)node_error_set(&finding->message, -EIO, "%s", text); /* which makes it valid UTF-8 */
	return finding;
}

void node_finding_has_rule(struct node_finding *findings, enum node_finding_check check)
{
	assert(findings[check].unalerted > 0);
	findings[check].unalerted--;
}

struct node_finding *node_finding_refer(struct node_finding *finding)
{
	if (finding != NULL) {
		struct node_error own = finding->message;

		finding->referral_at = strlen(own.text);
		(void)node_error_set(&finding->message, -EIO, "%s; see 'fedcat doctor'", own.text);
	}
	return finding;
}

const char *node_finding_word(enum node_finding_state state)
{
	return (const char *[]){"ok", "advice", "degraded", "unhealthy"}[state];
}
