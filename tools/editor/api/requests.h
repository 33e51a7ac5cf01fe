/* tools/editor/api/requests.h - access requests for a member's sales system.
 *
 * A program polls the list with the cursor of its last answer, and gets each request that has
 * changed since.  The cursor is the position of the last request in the order of stored_us and id.
 * The list is read under the inbox's lock, so a change cannot get a position that a cursor has
 * passed, unless the clock is set back.
 *
 * A request's entity tag is its number of messages, as in the forms of the inbox.
 */
#ifndef TOOLS_EDITOR_API_REQUESTS_H
#define TOOLS_EDITOR_API_REQUESTS_H

#include "tools/editor/http/request.h"

/* In the notation of node/http/api/schema.h. */
#define EDITOR_API_REQUEST_SHAPE                                                                   \
	"{id:text,kind:text,revision:int,state:text,decision:text|null,created:text,changed:text," \
	"delete_by:text|null,editor_url:text,listing:text,title:text,language:text,name:text,"     \
	"email:text,email_confirmed:bool,institution:text,country:text,country_code:text,"         \
	"period:text,purpose:text,category:text,accepted_entry:int,breaks_terms:bool,"             \
	"terms:map|null,redacted:bool,messages:[{state:text,time:text,user:text,text:text}]}"

int editor_api_requests_list(struct editor_request *request);
int editor_api_requests_get(struct editor_request *request);
int editor_api_requests_answer(struct editor_request *request);

#endif
