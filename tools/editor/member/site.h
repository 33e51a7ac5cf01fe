/* tools/editor/member/site.h - the part "Your data site" of the member's details. */
#ifndef TOOLS_EDITOR_MEMBER_SITE_H
#define TOOLS_EDITOR_MEMBER_SITE_H

#include "tools/editor/http/request.h"

#define EDITOR_MEMBER_SITE_BYTES 300

/* Add "site_address", with the site's URL and the HTML that embeds it, if the URL is known.
 * domain is the origin of its own domain, or "". */
void editor_member_site_add(struct editor_request *request, const char *domain);

/* Complete what people type: "17468F" is "#17468f", and "Data.example.org/" is
 * "https://data.example.org".  The result is in room, or is the text itself; it is not checked. */
const char *editor_member_site_colour(const char *text, char room[EDITOR_MEMBER_SITE_BYTES]);
const char *editor_member_site_url(const char *text, char room[EDITOR_MEMBER_SITE_BYTES]);
const char *editor_member_site_origin(const char *text, char room[EDITOR_MEMBER_SITE_BYTES]);

#endif
