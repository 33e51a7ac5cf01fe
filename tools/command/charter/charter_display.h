/* tools/command/charter/charter_display.h - reads and prints delistings and renames. */
#ifndef TOOLS_COMMAND_CHARTER_CHARTER_DISPLAY_H
#define TOOLS_COMMAND_CHARTER_CHARTER_DISPLAY_H

#include "catalog/ledger/charter/charter.h"
#include "tools/command/call.h"

/* Read MEMBER[/ID] and --reason into a zeroed change whose verb is DELIST or RELIST.  Returns 0 or
 * an exit status. */
int tools_charter_display_read(const struct tools_call *call, const struct catalog_charter *charter,
			       const char *target, struct catalog_change *change);

/* Print a delist, relist or rename as one line. */
void tools_charter_display_print(const struct tools_terminal *terminal,
				 const struct catalog_charter *charter,
				 const struct catalog_change *change);

/* Print which change of a proposed amendment would have no effect, if any. */
void tools_charter_display_print_ignored(const struct tools_terminal *terminal,
					 const struct catalog_charter_tally *tally);

/* Refuse an amendment in which a change would have no effect.  Returns 0 or an exit status. */
int tools_charter_display_check(const struct tools_call *call,
				const struct catalog_charter *charter,
				const struct catalog_amendment *amendment,
				const struct catalog_charter_tally *tally);

/* Print the delistings in force and the adopted changes that had no effect. */
void tools_charter_display_show(const struct tools_terminal *terminal,
				const struct catalog_charter *charter);

/* Add the same to a map (catalog/base/map.h), as the lists `delistings` and `ignored`. */
void tools_charter_display_fields(struct catalog_value **fields,
				  const struct catalog_charter *charter);

#endif
