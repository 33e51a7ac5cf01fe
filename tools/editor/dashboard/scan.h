/* tools/editor/dashboard/scan.h - the page on which approvers request `fedcat scan` and follow it.
 *
 * The editor downloads nothing.  It leaves a request for a separate service, and shows the status
 * that the service writes (tools/scan/directory.h).  With two-people, one approver proposes a scan
 * and another starts it.  A hosted member's results become a draft (tools/scan/hosted.h).
 */
#ifndef TOOLS_EDITOR_DASHBOARD_SCAN_H
#define TOOLS_EDITOR_DASHBOARD_SCAN_H

#include "tools/editor/http/request.h"
#include "tools/editor/http/tenants.h"

/* Add "scan" to the view, for scan-state.html. */
void editor_scan_add(struct editor_request *request);

/* The handlers of GET and POST /scan. */
int editor_scan_show(struct editor_request *request);
int editor_scan_post(struct editor_request *request);

/* Tell the node whether its own member's scans need an approver.  Returns 0 or a negative errno. */
int editor_scan_declare_rule(const struct editor *host, struct node_error *ret_error);

/* Schedule the scans that the node asks for after publishing (node/answer/scan_results.h). */
void editor_scan_tick(struct editor *host, struct editor_tenants *tenants);

#endif
