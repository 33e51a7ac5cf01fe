/* tools/command/get/name.h - derives safe file names from the URLs and titles in a listing.
 *
 * A name is one path component that is valid on Linux, macOS and Windows.  Its ASCII characters are
 * letters, digits and "._+-", and it starts with neither a dot nor a dash.
 *
 * `fedcat verify` derives the names again from the signed listing, so these rules are a stored
 * format (docs/formats.md).  They must not change, and they use no data file.
 */
#ifndef TOOLS_COMMAND_GET_NAME_H
#define TOOLS_COMMAND_GET_NAME_H

#include "catalog/base/hash.h"
#include "catalog/base/value.h"

#define TOOLS_NAME_BYTES         160 /* with the NUL */
#define TOOLS_NAME_FOLDERS_BYTES 201

/* Reduce len arbitrary bytes to a name; to fallback, if nothing is left of them. */
void tools_name_reduce(const char *text, size_t len, const char *fallback,
		       char ret_name[TOOLS_NAME_BYTES]);

/* The name for a distribution's file at url. */
void tools_name_of_file(const struct catalog_value *distribution, const char *url,
			char ret_name[TOOLS_NAME_BYTES]);

/* The partition folders in the path of a URL, each with a final slash: "year=2024/month=1/".  Their
 * "=" keeps them apart from all names.  The result is "" if there are none, or they do not fit. */
void tools_name_of_folders(const char *url, char ret_folders[TOOLS_NAME_FOLDERS_BYTES]);

/* Whether release 0.3.0 took an access URL for a file, which decides the order of naming. */
bool tools_name_is_of_file(const struct catalog_value *distribution, const char *url);

/* Change name, if necessary, so that it differs from count earlier names on file systems that
 * ignore case and Unicode normalisation, and set keys[count].  number is the preferred suffix.
 * Returns 0, -ENOMEM. */
int tools_name_claim(char name[TOOLS_NAME_BYTES], size_t number, struct catalog_hash *keys,
		     size_t count);

/* The same for a name in these folders. */
int tools_name_claim_in(const char *folders, char name[TOOLS_NAME_BYTES], size_t number,
			struct catalog_hash *keys, size_t count);

#endif
