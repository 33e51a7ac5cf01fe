/* tools/command/operate/charter_source.h - gets the charter for a new node directory from a file or
 * a URL, with the addresses of the first peers. */
#ifndef TOOLS_COMMAND_OPERATE_CHARTER_SOURCE_H
#define TOOLS_COMMAND_OPERATE_CHARTER_SOURCE_H

#include "catalog/ledger/charter/charter.h"
#include "tools/command/call.h"

#define TOOLS_CHARTER_SOURCE_URL_BYTES 2048 /* with the NUL */

/* The caller sets name and ca_file, and frees bytes and charter. */
struct tools_charter_source {
	const char *name;                         /* as it was given */
	const char *ca_file;                      /* NULL: the system's authorities */
	char url[TOOLS_CHARTER_SOURCE_URL_BYTES]; /* "": a file */
	struct catalog_buffer bytes;
	struct catalog_charter *charter;
	bool is_known;                       /* --federation names it */
	bool is_hosted;                      /* join --hosted */
	bool is_check;                       /* join --check */
	bool is_there;                       /* the directory already has this charter */
	size_t seeds;                        /* peer addresses that were recorded */
	const struct catalog_member *server; /* whose node is a peer at the given URL; or NULL */
};

/* Read or download the charter, and verify it.  Returns 0, -EKEYREJECTED, -EBADMSG, or the error
 * from reading. */
int tools_charter_source_read(struct tools_charter_source *source, struct node_error *error);

/* Compare the charter with --federation, if given.  Returns 0 or an exit status. */
int tools_charter_source_check(const struct tools_call *call, struct tools_charter_source *source);

/* Record in dir the peer addresses that the node at the URL knows, because those in the charter may
 * be outdated.  After a failure, source->seeds is 0. */
void tools_charter_source_seeds(const char *dir, struct tools_charter_source *source);

#endif
