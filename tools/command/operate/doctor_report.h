/* tools/command/operate/doctor_report.h - what `fedcat doctor` knows about a node, and the findings
 * that its checks collect. */
#ifndef TOOLS_COMMAND_OPERATE_DOCTOR_REPORT_H
#define TOOLS_COMMAND_OPERATE_DOCTOR_REPORT_H

#include "node/home/datadir.h"
#include "tools/command/call.h"
#include "tools/command/operate/network.h"

#define TOOLS_DOCTOR_FINDINGS_MAX 48

enum tools_doctor_state { TOOLS_DOCTOR_GOOD, TOOLS_DOCTOR_WARNING, TOOLS_DOCTOR_BAD };

struct tools_doctor_finding {
	enum tools_doctor_state state;
	const char *check;
	const char *step; /* of a connection that failed; else NULL */
	char text[NODE_ERROR_BYTES], advice[NODE_ERROR_BYTES];
};

struct tools_doctor {
	const struct tools_call *call;
	char dir[NODE_DATADIR_PATH_BYTES];
	const struct catalog_value *settings; /* of the running fedcatd; NULL: none runs */
	const struct catalog_value *status;
	struct tools_network *network; /* NULL if it could not be read */
	struct tools_doctor_finding findings[TOOLS_DOCTOR_FINDINGS_MAX];
	size_t count;
	enum tools_doctor_state worst;
};

/* Add a finding, unless the report is full.  advice says what to do, or is "". */
void tools_doctor_report_add(struct tools_doctor *doctor, enum tools_doctor_state state,
			     const char *check, const char *advice, const char *format, ...)
	__attribute__((format(printf, 5, 6)));

/* Print the findings as text or JSON.  Returns the command's exit status. */
int tools_doctor_report_print(const struct tools_doctor *doctor);

#endif
