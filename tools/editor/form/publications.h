/* tools/editor/form/publications.h - the page "History", and the draft that undoes a publication.
 * In a URL, "before" is the end of a publication (node/source/publication.h). */
#ifndef TOOLS_EDITOR_FORM_PUBLICATIONS_H
#define TOOLS_EDITOR_FORM_PUBLICATIONS_H

#include "tools/editor/http/request.h"

/* Handlers: the list, all changes of one publication, and its undo. */
int editor_publications_list(struct editor_request *request);
int editor_publications_show(struct editor_request *request);
int editor_publications_undo(struct editor_request *request);

/* Add the author and the changes of the version at an entry; for the newest, also add "erased" to
 * the page.  Returns as editor_request_ask(). */
int editor_publications_add_version(struct editor_request *request, struct node_view *view,
				    uint64_t entry, bool is_newest);

#endif
