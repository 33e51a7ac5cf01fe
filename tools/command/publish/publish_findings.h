/* tools/command/publish/publish_findings.h - collects the problems that a publishing run finds in
 * its source. It writes each to the CSV report, and summarises them by kind with their first
 * locations.
 *
 * Memory   TOOLS_PUBLISH_FINDINGS_KINDS_MAX kinds, whatever the number of findings.
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_FINDINGS_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_FINDINGS_H

#include <stdint.h>

#include "catalog/base/value.h"
#include "tools/command/sheet.h"
#include "tools/command/terminal.h"

#define TOOLS_PUBLISH_FINDINGS_KINDS_MAX  300 /* the rest is counted as "other" */
#define TOOLS_PUBLISH_FINDINGS_PLACES_MAX 3
#define TOOLS_PUBLISH_FINDINGS_KIND_BYTES 200

/* Strings are borrowed for the call; all except `what` and `kind` may be NULL. */
struct tools_publish_find {
	const char *what; /* "rejected", "repaired", "dropped", "left out", "withdrawn", "missing",
			       "note" */
	const char *kind;
	const char *file, *place, *id; /* location */
	const char *path;              /* of a property, as in catalog/model/listing.h */
	const char *found, *expected;
};

struct tools_publish_findings;

/* Create a collector.  sheet (borrowed, may be NULL) gets a row per finding.  The caller owns
 * *ret_finds.  Returns 0, -ENOMEM. */
int tools_publish_findings_new(struct tools_sheet *sheet,
			       struct tools_publish_findings **ret_finds);
void tools_publish_findings_free(struct tools_publish_findings *finds); /* NULL is allowed */

/* Create the spreadsheet at path.  Returns as tools_sheet_open(). */
int tools_publish_findings_sheet(const char *path, struct tools_sheet **ret_sheet,
				 struct node_error *ret_error);

void tools_publish_findings_add(struct tools_publish_findings *finds,
				const struct tools_publish_find *find);

/* The kind of a repair: "distribution.issued" for "/distribution/0/issued". */
void tools_publish_findings_property(const char *path,
				     char ret_name[TOOLS_PUBLISH_FINDINGS_KIND_BYTES]);

/* Add a rejected record; this function supplies `what` and `kind`. */
void tools_publish_findings_rejected(struct tools_publish_findings *finds,
				     const struct tools_publish_find *find);

/* Add the values that a reader repaired or dropped in a listing: the repairs of a
 * node_reader_read_each, except for fields that were empty in the source.  *ret_repaired reports
 * whether there was any repair, *ret_dropped whether a value was dropped. */
void tools_publish_findings_repairs(struct tools_publish_findings *finds,
				    const struct catalog_value *repairs, const char *file,
				    const char *place, const char *id, bool *ret_repaired,
				    bool *ret_dropped);

/* List all kinds in the order in which they were found: [{what, kind, count, first: [{file, place,
 * id, found}]}].  The caller owns it.  NULL when out of memory. */
struct catalog_value *tools_publish_findings_list(const struct tools_publish_findings *finds);

/* Print the findings in such a list that the rest of the report omits. */
void tools_publish_findings_show(const struct tools_terminal *terminal,
				 const struct catalog_value *list);

#endif
