#include "node/health/finding.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>

void node_finding_add(struct node_finding *findings, enum node_finding_check check,
		      enum node_finding_state state, const char *format, ...)
{
	static const char *const names[NODE_CHECK_SERVICES] = {
		"fedcatd", "store",       "disk",    "logs",    "peers",
		"clock",   "replication", "charter", "motions", "keys"};
	struct node_finding *finding = &findings[check];
	char text[NODE_ERROR_BYTES];
	va_list args;

	if (finding->id[0] != '\0' && finding->state >= state)
		return;
	if (check < NODE_CHECK_SERVICES)
		(void)snprintf(finding->id, sizeof finding->id, "%s", names[check]); /* it fits */
	finding->state = state;
	va_start(args, format);
	(void)vsnprintf(text, sizeof text, format, args); /* for people */
	va_end(args);
	(void)node_error_set(&finding->message, -EIO, "%s", text); /* which makes it valid UTF-8 */
}

const char *node_finding_word(enum node_finding_state state)
{
	return (const char *[]){"ok", "degraded", "unhealthy"}[state];
}
