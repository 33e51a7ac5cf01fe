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

/* Strings are borrowed for the call; each but what and kind may be NULL. */
struct tools_publish_find {
	const char *what; /* "rejected", "repaired", "dropped", "left out", "withdrawn", "missing",
			       "note" */
	const char *kind;
	const char *file, *place, *id; /* where */
	const char *path;              /* of a property, as in catalog/model/listing.h */
	const char *found, *expected;
};

struct tools_publish_findings;

/* sheet gets a row for each find; borrowed, may be NULL.  The caller owns *ret_finds.  Returns 0,
 * -ENOMEM. */
int tools_publish_findings_new(struct tools_sheet *sheet,
			       struct tools_publish_findings **ret_finds);
void tools_publish_findings_free(struct tools_publish_findings *finds); /* NULL is allowed */

/* Begin the spreadsheet at path.  Returns as tools_sheet_open(). */
int tools_publish_findings_sheet(const char *path, struct tools_sheet **ret_sheet,
				 struct node_error *ret_error);

void tools_publish_findings_add(struct tools_publish_findings *finds,
				const struct tools_publish_find *find);

/* Add a record that was rejected: what and kind are made here. */
void tools_publish_findings_rejected(struct tools_publish_findings *finds,
				     const struct tools_publish_find *find);

/* Add what a reader repaired in a listing, or dropped from it: the repairs of a
 * node_reader_read_each, but for what the source left empty.  *ret_repaired is whether there was
 * any, *ret_dropped whether something was dropped. */
void tools_publish_findings_repairs(struct tools_publish_findings *finds,
				    const struct catalog_value *repairs, const char *file,
				    const char *place, const char *id, bool *ret_repaired,
				    bool *ret_dropped);

/* All kinds in the order in which they were found: [{what, kind, count, first: [{file, place, id,
 * found}]}].  The caller owns it.  NULL if there is no memory. */
struct catalog_value *tools_publish_findings_list(const struct tools_publish_findings *finds);

/* Show those of such a list that the rest of the report does not name. */
void tools_publish_findings_show(const struct tools_terminal *terminal,
				 const struct catalog_value *list);

#endif
