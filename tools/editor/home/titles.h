/* tools/editor/home/titles.h - the page /advice/titles, which adds English titles to many listings.
 *
 * Each row sends the fields "id", "original" and "english".  The filled rows become one draft of
 * ordinary edits.  An original keeps its language tag, so its source can still change it.  The page
 * stores nothing.  The functions are handlers of tools/editor/http/routes.h.
 */
#ifndef TOOLS_EDITOR_HOME_TITLES_H
#define TOOLS_EDITOR_HOME_TITLES_H

#include "tools/editor/http/request.h"

int editor_titles_show(struct editor_request *request);
int editor_titles_submit(struct editor_request *request);

#endif
