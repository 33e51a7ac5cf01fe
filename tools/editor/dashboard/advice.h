/* tools/editor/dashboard/advice.h - the page /advice: overall, for one indicator (?indicator=NAME)
 * or for one listing (?id=ID). */
#ifndef TOOLS_EDITOR_DASHBOARD_ADVICE_H
#define TOOLS_EDITOR_DASHBOARD_ADVICE_H

#include "tools/editor/http/request.h"
#include "tools/quality/report.h"

int editor_advice_show(struct editor_request *request);

/* Add "improvements", at most count_max of them, and "link_check" to the page. */
void editor_advice_add_summary(struct editor_request *request,
			       const struct tools_quality_report *report, size_t count_max);

/* Add to a list the listings from number first to before end, among those with a problem. A
 * negative indicator stands for any problem. */
void editor_advice_add_listings(struct editor_request *request, struct node_view *list,
				const struct tools_quality_report *report, int indicator,
				size_t first, size_t end);

#endif
