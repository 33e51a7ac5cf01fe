/* tools/editor/upload/layout.h - combines a stored or proposed layout with the user's choices. */
#ifndef TOOLS_EDITOR_UPLOAD_LAYOUT_H
#define TOOLS_EDITOR_UPLOAD_LAYOUT_H

#include "tools/editor/upload/pass.h"

/* The origin of a layout; {0} for a new source.  Everything is borrowed, and may be NULL. */
struct editor_upload_layout {
	const struct catalog_value *source, *stored; /* the settings, and their layout */
	const struct catalog_value *similar; /* a proposal keeps back whatever this layout does */
	const struct catalog_value *first;   /* the description of the first pass */
	const struct catalog_value *answers; /* instead of the draft's choices */
	const char *adopted;                 /* the prefix of the listings that the source adopts */
};

/* Read the file as such a source would.  Returns as editor_pass_run(). */
int editor_upload_layout_try(struct editor_pass *pass, const struct editor_upload_layout *origin);

/* Add the members of the plan (node/source/plan.h) to the map *findings.  Returns as
 * editor_upload_source_find(). */
int editor_upload_layout_make(struct editor_pass *pass, const struct editor_upload_layout *origin,
			      struct catalog_value **findings);

#endif
