/* tools/command/publish/publish_layout.h - decides the settings of `fedcat publish --source` before
 * the run: a new source's prefix and layout, and the changes that options make. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H

#include "tools/command/publish/publish_named.h"

/* The harvester sets this environment variable: to 1 if an earlier run saved the source, otherwise
 * to 0.  With 1, the run fails if the store lacks the source, instead of creating it with default
 * settings. */
#define TOOLS_PUBLISH_SAVED_VARIABLE "_FEDCAT_SOURCE_SAVED"

/* Fill run->named, and apply it to the run's prefix and the reader's options.  Saves nothing.
 * Returns 0, or an exit status after reporting the error. */
int tools_publish_layout_decide(struct tools_publish_run *run,
				struct catalog_reader_options *options);

#endif
