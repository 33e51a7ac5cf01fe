/* tools/editor/council/members.h - the officers' list of members that need help. */
#ifndef TOOLS_EDITOR_COUNCIL_MEMBERS_H
#define TOOLS_EDITOR_COUNCIL_MEMBERS_H

#include "tools/editor/http/request.h"

/* GET /council/members; "?show=NEED" selects one kind of problem. */
int editor_members_show(struct editor_request *request);

#endif
