/* tools/editor/removal/places.h - the one list of the places that keep a member's text.
 *
 * "Remove personal data" visits the list three times.  For example, for "Ann Lee":
 *
 *   search   a dataset and a saved draft have the text, and so does the id ann-lee-2020
 *   removal  the approved draft has corrected the dataset; the saved draft now loses the text
 *   result   a second search finds the id, so the page names it and claims no success
 *
 * The result is searched whenever its page is shown, so it also reports a removal that failed.
 * phrase is the option of that name in a draft (draft/drafts.h).
 */
#ifndef TOOLS_EDITOR_REMOVAL_PLACES_H
#define TOOLS_EDITOR_REMOVAL_PLACES_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

enum editor_place_fate {
	EDITOR_PLACE_REMOVED,
	EDITOR_PLACE_STAYS,
	EDITOR_PLACE_UNREAD, /* it may have the text, but cannot be searched */
};

struct editor_places_visit;

struct editor_place {
	const char *name; /* as in templates/removal-place.html */
	enum editor_place_fate fate;
	/* Notes the items of this place, and of those without a function that share its paths.  In
	 * a removal, it removes the text from the places with that fate. */
	void (*visit)(struct editor_places_visit *visit);
	const char *paths; /* the rows of node_state_table that it covers, separated by spaces */
};

/* The last row has no name. */
extern const struct editor_place editor_places[];

/* Add the data of removal-places.html to the view.  Returns as editor_request_ask() or
 * editor_search_begin(). */
int editor_places_show(struct editor_request *request, const char *phrase);

/* The same for the review or the result of a draft, if it is a removal.  The page reports a
 * failure. */
void editor_places_show_draft(struct editor_request *request, const struct editor_draft *draft);

/* If a draft that has just been signed is a removal, remove its text.  Failures are logged. */
void editor_places_remove(struct editor *editor, const struct editor_draft *draft);

#endif
