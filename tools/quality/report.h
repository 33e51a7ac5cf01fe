/* tools/quality/report.h - assesses the current listings of a member, with requests that the
 * restricted socket allows.
 *
 * Memory  the id, titles and assessment of each listing; listings are read one page at a time.
 */
#ifndef TOOLS_QUALITY_REPORT_H
#define TOOLS_QUALITY_REPORT_H

#include "node/ask/client.h"
#include "tools/quality/assess.h"

/* A member with more listings needs a translation service for its descriptions. */
#define TOOLS_QUALITY_BY_HAND_MAX 200

struct tools_quality_listing {
	char *id;
	struct catalog_value *title;                /* a language map */
	struct tools_quality_assessment assessment; /* dead_url is a copy */
	size_t sequence;                            /* the position in which it was read */
	bool is_withdrawn;                          /* only while the report is built */
};

struct tools_quality_report {
	/* The summary of node/home/link_report.h; NULL if the links have never been checked. */
	struct catalog_value *link_check;
	bool has_contact;           /* the member has published an address */
	bool has_place;             /* and a default place */
	struct catalog_value *dead; /* {URL: {url, since, what}} */

	struct tools_quality_listing *listings; /* by descending points, then by id */
	size_t count;
	size_t advised_count; /* the first listings, which have at least one problem */

	size_t affected[TOOLS_QUALITY_INDICATORS]; /* the number of listings with each problem */
	/* The indicators that affect a listing, by descending weight times listings affected. */
	size_t ranking[TOOLS_QUALITY_INDICATORS];
	size_t ranking_count;

	/* The listings without an English description; 0 above TOOLS_QUALITY_BY_HAND_MAX listings.
	 */
	size_t foreign_descriptions;
};

/* Assess all listings of member, or only the one with this id if it is not NULL. The caller owns
 * *ret_report. Returns 0, -ENOENT if id is unknown or withdrawn, or as node_client_call(). */
int tools_quality_report_new(struct node_client *client, const char *member, const char *id,
			     int64_t now_s, struct tools_quality_report **ret_report,
			     struct node_error *ret_error);

/* Copy a report of all listings, and assess only the log entries from index `from` on. The day and
 * the link check must be the same, and the log must only have grown. Returns as above. */
int tools_quality_report_update(struct node_client *client, const char *member,
				const struct tools_quality_report *base, uint64_t from,
				int64_t now_s, struct tools_quality_report **ret_report,
				struct node_error *ret_error);
void tools_quality_report_free(struct tools_quality_report *report);

#endif
