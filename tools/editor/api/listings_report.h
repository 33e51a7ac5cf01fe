/* tools/editor/api/listings_report.h - describes a plan as the report of the node's POST. */
#ifndef TOOLS_EDITOR_API_LISTINGS_REPORT_H
#define TOOLS_EDITOR_API_LISTINGS_REPORT_H

#include "tools/editor/draft/plan.h"

/* What becomes of the listings that the file lacks. */
enum editor_api_missing : uint8_t {
	EDITOR_API_MISSING_IGNORED,
	EDITOR_API_MISSING_WITHDRAWN,
	EDITOR_API_MISSING_WAITING, /* for a person */
};

/* The report of a source's plan and its description (draft/description.h).  The caller owns it;
 * NULL after a failure. */
struct catalog_value *editor_api_listings_report(const struct editor_plan *plan,
						 const struct catalog_value *description,
						 enum editor_api_missing missing, bool is_dry);

/* The first ids that the plan withdraws or restricts.  The list is owned likewise. */
struct catalog_value *editor_api_listings_reduced(const struct editor_plan *plan,
						  bool withdraws_missing);

/* The length of a reader's message without its advice for the command line, if it has any. */
int editor_api_listings_cause_len(const char *text);

#endif
