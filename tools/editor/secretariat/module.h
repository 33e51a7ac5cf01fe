/* tools/editor/secretariat/module.h - the officers' register of members, and the applications. */
#ifndef TOOLS_EDITOR_SECRETARIAT_MODULE_H
#define TOOLS_EDITOR_SECRETARIAT_MODULE_H

#include "tools/editor/http/routes.h"

extern const struct editor_module editor_secretariat_module;

/* Add "applications" to an officer's home page: at most count_max rows that wait for an officer.
 * Also add the hosted members with "hosted_changes" for an officer, and with "exposed_keys". */
void editor_secretariat_add(struct editor_request *request, size_t count_max);

#endif
