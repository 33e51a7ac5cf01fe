/* tools/command/operate/seeds.h - gives a joining node its first peer addresses, and the
 * certificate authorities that it needs to use them. */
#ifndef TOOLS_COMMAND_OPERATE_SEEDS_H
#define TOOLS_COMMAND_OPERATE_SEEDS_H

#include "catalog/ledger/charter/charter.h"
#include "node/error.h"
#include "node/peer/seen.h"

/* Note the URL of the node at base_url and the URLs that other members announce.  *ret_member is
 * the member whose node is at base_url, or NULL if that URL was not noted.  Returns the number of
 * URLs noted; a node that does not answer yields none. */
size_t tools_seeds_note_urls(const char *base_url, const char *ca_file,
			     const struct catalog_charter *charter, struct node_seen *seen,
			     const struct catalog_member **ret_member);

/* Copy ca_file into the node directory, where it is the default of the setting ca-file.
 * Returns 0, or the error from reading or writing. */
int tools_seeds_keep_ca(const char *dir, const char *ca_file, struct node_error *ret_error);

#endif
