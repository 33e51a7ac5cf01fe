/* tools/command/prove/bundle.h - write entries into a file, for where there is no network
 * (catalog/bundle); tools/command_import takes them. */
#ifndef TOOLS_COMMAND_PROVE_BUNDLE_H
#define TOOLS_COMMAND_PROVE_BUNDLE_H

#include "tools/command/call.h"

/* Run `fedcat bundle export` and `fedcat bundle vector`.  Return an exit status (enum tools_exit)
 * after saying what is wrong. */
int tools_command_bundle_export(const struct tools_call *call);
int tools_command_bundle_vector(const struct tools_call *call);

/* Export to path the entries after a vector such as "nbs=1204,moh=88"; with NULL, after --since. */
int tools_command_bundle_save(const struct tools_call *call, const char *path, const char *vector);

/* Refuse if dir is a hosted member's and has unsent batches, which an imported log could
 * contradict.  Returns 0 or an exit status. */
int tools_command_bundle_check_sent(const struct tools_call *call, const char *dir);

#endif
