/* tools/command/get/credentials.h - a buyer's credentials, each of which belongs to one origin.
 *
 * The file is a JSON object: {"https://files.example.org": "Bearer ..."}.  That credential is for
 * https://FILES.example.org:443/a.csv, but not for another scheme, port or subdomain.
 * tools/python/fedcat/_credentials.py has the same rules.
 */
#ifndef TOOLS_COMMAND_GET_CREDENTIALS_H
#define TOOLS_COMMAND_GET_CREDENTIALS_H

#include "catalog/base/value.h"
#include "node/error.h"

/* Read a file that only its owner can read.  The caller owns *ret_credentials.  An error quotes
 * nothing from the file.  Returns 0, -EINVAL, -ENOMEM, or as node_secretfile_read(). */
int tools_credentials_read(const char *path, struct catalog_value **ret_credentials,
			   struct node_error *ret_error);

/* The Authorization header for a URL, which is borrowed; or NULL.  credentials may be NULL. */
const char *tools_credentials_find(const struct catalog_value *credentials, const char *url);

#endif
