/* tools/command/get/documents.h - the texts that accompany downloaded files: terms of use,
 * SHA256SUMS and datapackage.json.  Each function appends to ret_text and returns 0 or -ENOMEM.
 */
#ifndef TOOLS_COMMAND_GET_DOCUMENTS_H
#define TOOLS_COMMAND_GET_DOCUMENTS_H

#include "catalog/export/item.h"
#include "tools/command/get/files.h"

/* The reuse summary, licences, rights and policies of a listing and its files, in lines without
 * control characters.  lang may be NULL. */
int tools_documents_terms(const struct catalog_value *listing, const struct tools_files *files,
			  const char *lang, struct catalog_buffer *ret_text);

/* The input for `sha256sum -c`: a line for each file with a recorded digest. */
int tools_documents_sums(const struct tools_files *files, struct catalog_buffer *ret_text);

/* A Frictionless Data Package of the same files, valid in versions 1 and 2 of the standard. */
int tools_documents_package(const struct catalog_export_item *item, const struct tools_files *files,
			    struct catalog_buffer *ret_text);

#endif
