/* tools/editor/removal/search.h - lets each member run one search for personal data at a time.
 *
 * A search reads a member's whole log, and holds a handler slot and one of the node's readers
 * meanwhile.  It therefore ends with the browser's connection.  After a double click or a reload,
 * the new search waits only for the abandoned one to end.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_REMOVAL_SEARCH_H
#define TOOLS_EDITOR_REMOVAL_SEARCH_H

#include "tools/editor/http/request.h"

constexpr unsigned EDITOR_SEARCH_WAIT_S = 2;

/* Its fields are private. */
struct editor_search {
	struct editor_search *next;
	struct editor_request *request;
	struct node_client *client;
	int fd; /* of the browser's connection */
};

/* Until the search is ended, editor_request_ask() returns -ECONNABORTED once the browser has gone.
 * Returns 0, -EUSERS if the member's other search goes on, or as editor_request_node(). */
[[nodiscard]] int editor_search_begin(struct editor_request *request, struct editor_search *search);
void editor_search_end(struct editor_search *search);

/* For a search's own long loops.  Returns 0, or -ECONNABORTED if the browser has gone. */
int editor_search_check(const struct editor_search *search);

#endif
