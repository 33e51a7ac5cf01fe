/* tools/editor/signing/first_title.h - the name in a second language that a hosted member's first
 * batch puts into its details.  It comes from the host's register (secretariat/register.h) or from
 * the member's application; from then on, only the member changes it.
 */
#ifndef TOOLS_EDITOR_SIGNING_FIRST_TITLE_H
#define TOOLS_EDITOR_SIGNING_FIRST_TITLE_H

#include "tools/editor/http/request.h"

#define EDITOR_FIRST_TITLE_BYTES (CATALOG_CHARTER_TITLE_BYTES_MAX + 1)

/* Write that name, and return ret_title.  It is "" if there is none or it cannot be read, and
 * once the member has signed anything. */
const char *editor_first_title_read(struct editor_request *request,
				    char ret_title[EDITOR_FIRST_TITLE_BYTES]);

/* The register's entry for a short name, which the caller owns.  NULL if there is none, or if it is
 * not tied to the charter's member and may therefore be that of another institution. */
struct catalog_value *editor_first_title_entry(const struct editor_request *request,
					       const char *member);

#endif
