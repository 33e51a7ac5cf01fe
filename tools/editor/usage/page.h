/* tools/editor/usage/page.h - the pages /usage and /usage.csv, and the card on the home page. */
#ifndef TOOLS_EDITOR_USAGE_PAGE_H
#define TOOLS_EDITOR_USAGE_PAGE_H

#include "tools/editor/http/request.h"

int editor_usage_show(struct editor_request *request);
int editor_usage_send_csv(struct editor_request *request);

/* Add "usage", the data of usage-card.html.  A failure is shown on the card. */
void editor_usage_add_home(struct editor_request *request);

#endif
