/* tools/editor/council/propose.h - the forms for new motions. */
#ifndef TOOLS_EDITOR_COUNCIL_PROPOSE_H
#define TOOLS_EDITOR_COUNCIL_PROPOSE_H

#include "tools/editor/http/request.h"

/* GET and POST /council/propose: choose a verb and a member, fill in the form, and preview. */
int editor_propose_show(struct editor_request *request);

/* POST /council/motions: propose the motion of a preview. */
int editor_propose_sign(struct editor_request *request);

#endif
