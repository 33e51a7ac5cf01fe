/* tools/command/publish/source_options.h - the command-line options of a source
 * (node/answer/source.h).
 *
 * Functions return 0, or an exit status after reporting the error.
 */
#ifndef TOOLS_COMMAND_PUBLISH_SOURCE_OPTIONS_H
#define TOOLS_COMMAND_PUBLISH_SOURCE_OPTIONS_H

#include "node/ingest/given.h"
#include "tools/command/call.h"

/* Report the result of a function of node/ingest/.  A positive one was reported already. */
int tools_source_options_fail(const struct tools_call *call, int r, const struct node_error *error);

/* Convert and validate the options.  The caller frees ret_given->list, also after a failure. */
int tools_source_options_open(const struct tools_call *call, struct node_error *error,
			      struct node_ingest_given *ret_given);

/* Apply --sheet, --heading-row and --group-by to the reader's options, which borrow static memory.
 */
int tools_source_options_shape(const struct tools_call *call, const struct node_ingest_given *given,
			       struct catalog_reader_options *reader);

/* Add the fields that --default, --title, --url and --every change to *changes.  Refuses to change
 * a [harvest] section. */
int tools_source_options_settings(const struct tools_call *call,
				  const struct node_ingest_given *given,
				  const struct catalog_value *stored,
				  struct catalog_value **changes);

#endif
