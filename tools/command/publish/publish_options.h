/* tools/command/publish/publish_options.h - the state of `fedcat publish`, and its options. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_OPTIONS_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_OPTIONS_H

#include "tools/command/progress.h"
#include "tools/command/publish/publish_sources.h"

/* The harvester sets this environment variable: to 1 if an earlier run saved the source, otherwise
 * to 0.  With 1, the run fails if the store lacks the source, instead of creating it with default
 * settings. */
#define TOOLS_PUBLISH_SAVED_VARIABLE "_FEDCAT_SOURCE_SAVED"

/* It also sets this one, because a scheduled run has no options to add. */
#define TOOLS_PUBLISH_CONFIRMATION_VARIABLE "_FEDCAT_CONFIRMATION"

struct tools_publish_run {
	struct node_ingest run; /* its arg is this structure */
	const struct tools_call *call;
	struct node_ingest_given given;
	struct tools_publish_sources sources;
	struct tools_via *via;           /* NULL: without a host */
	unsigned long witnesses;         /* cosignatures to collect after publishing */
	struct catalog_value *questions; /* of the last report, for --ask; or NULL */
	bool needs_consent;              /* a layout was just confirmed on a terminal */
	struct tools_progress progress;
};

/* Parse the options of command->call.  The caller frees command->given.list in any case.  Returns
 * 0, or an exit status after reporting the error. */
int tools_publish_options_read(struct tools_publish_run *command);

#endif
