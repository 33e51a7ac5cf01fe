/* tools/editor/home/draft_lists.h - the lists of drafts on the home page, and the page /drafts,
 * which shows one of them in full (?show=waiting, mine, others or published). */
#ifndef TOOLS_EDITOR_HOME_DRAFT_LISTS_H
#define TOOLS_EDITOR_HOME_DRAFT_LISTS_H

#include "tools/editor/http/request.h"

int editor_draft_lists_show(struct editor_request *request);

/* Add each list of unpublished drafts that is not empty, under its name, with at most count_max
 * drafts. Returns as editor_drafts_list(). */
int editor_draft_lists_add(struct editor_request *request, size_t count_max);

#endif
