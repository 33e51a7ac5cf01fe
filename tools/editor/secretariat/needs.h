/* tools/editor/secretariat/needs.h - the signs that a member needs help. */
#ifndef TOOLS_EDITOR_SECRETARIAT_NEEDS_H
#define TOOLS_EDITOR_SECRETARIAT_NEEDS_H

#include "tools/editor/secretariat/rows.h"

/* The needs of a member's row, one bit each.  Higher bits are more urgent. */
unsigned editor_needs_find(const struct editor_rows *rows, const struct editor_row *row);

/* The bits for a filter: "help" or the name of a need.  0 for any other. */
unsigned editor_needs_named(const char *name);

/* Add the data of register-needs.html to a view. */
void editor_needs_add(const struct editor_rows *rows, const struct editor_row *row,
		      struct node_view *view);

/* The lowest index of a member that was admitted too recently to be expected to have connected, or
 * UINT32_MAX. */
uint32_t editor_needs_first_newcomer(const struct editor_request *request);

#endif
