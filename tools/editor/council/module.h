/* tools/editor/council/module.h - the pages on which officers read, propose and vote on motions. */
#ifndef TOOLS_EDITOR_COUNCIL_MODULE_H
#define TOOLS_EDITOR_COUNCIL_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_council_module;

/* Add the data of the partial "council-home", unless the node is down. */
void editor_council_add_home(struct editor_request *request);

#endif
