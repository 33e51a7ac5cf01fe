/* node/home/system_data.h - finds files that the system provides, in the directories of
 * XDG_DATA_DIRS, by default /usr/local/share and /usr/share.
 */
#ifndef NODE_HOME_SYSTEM_DATA_H
#define NODE_HOME_SYSTEM_DATA_H

#include <limits.h>

#include "node/home/datadir.h"

/* The translation table of nodes that have none of their own. */
#define NODE_SYSTEM_DATA_WORDS "fedcat/" NODE_DATADIR_WORDS

/* Find the first readable file with this relative name. Returns whether there is one. */
bool node_system_data_find(const char *name, char ret_path[NODE_DATADIR_PATH_BYTES]);

/* Write the path of the built-in model, and return whether the file exists.  Its format depends on
 * the version, so it belongs to the running program's installation, whatever XDG_DATA_DIRS says: it
 * is in PREFIX/share/fedcat for PREFIX/bin, and otherwise beside the program.  Tests and build
 * scripts name another file in the variable _FEDCAT_MODEL. */
bool node_system_data_model(char ret_path[PATH_MAX]);

#endif
