/* tools/editor/dashboard/titles.h - the pages /advice/titles and /advice/descriptions, which add
 * English texts to many listings.
 *
 * Each row sends the fields "id", "original" and "english".  A description can be long, so its
 * "original" is only a hash.  The filled rows become one draft of ordinary edits.  An original
 * keeps its language tag, so its source can still change it.  The pages store nothing.
 */
#ifndef TOOLS_EDITOR_DASHBOARD_TITLES_H
#define TOOLS_EDITOR_DASHBOARD_TITLES_H

#include "tools/editor/http/request.h"

/* Handlers of tools/editor/http/routes.h. */
int editor_titles_show(struct editor_request *request);
int editor_titles_submit(struct editor_request *request);
int editor_titles_show_descriptions(struct editor_request *request);
int editor_titles_submit_descriptions(struct editor_request *request);

#endif
