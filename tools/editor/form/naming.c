#include "tools/editor/form/naming.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/format/text/text.h"
#include "catalog/model/listing.h"
#include "tools/editor/form/history.h"

#define PROPOSAL_BYTES_MAX 60 /* of an id that is made from a title */
#define PROPOSALS_MAX      100

int editor_form_naming_is_used(struct editor_request *request, struct editor_listings *listings,
			       const char *id)
{
	struct catalog_value *history = NULL;
	int r = editor_form_history_ask(request, listings, id, &history);

	catalog_value_free(history);
	if (r == -ENOENT)
		request->error = (struct node_error){0};
	return r == 0 ? 1 : r == -ENOENT ? 0 : r;
}

/* The words of a title in lower case, joined by hyphens. */
static void make_slug(const char *title, char ret_slug[PROPOSAL_BYTES_MAX + 1])
{
	char start[4 * PROPOSAL_BYTES_MAX], lower[4 * sizeof start];
	size_t len = 0;

	snprintf(start, sizeof start, "%s", title);
	catalog_casefold_write(start, lower, sizeof lower);
	for (const char *c = lower; *c != '\0'; c++) {
		if ((unsigned char)*c >= 0x80 || (*c >= 'a' && *c <= 'z') ||
		    (*c >= '0' && *c <= '9'))
			lower[len++] = *c;
		else if (len > 0 && lower[len - 1] != ' ')
			lower[len++] = ' ';
	}
	lower[len] = '\0';
	len = catalog_reader_text_cut(lower, len, PROPOSAL_BYTES_MAX);
	memcpy(ret_slug, lower, len);
	ret_slug[len] = '\0';
}

int editor_form_naming_propose(struct editor_request *request, struct editor_listings *listings,
			       const struct catalog_value *listing,
			       char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), "en", NULL);
	char slug[PROPOSAL_BYTES_MAX + 1];

	make_slug(title != NULL ? title : "", slug);
	for (unsigned number = 1; number <= PROPOSALS_MAX; number++) {
		char text[sizeof slug + 16];
		int r;

		snprintf(text, sizeof text, "%s %.0u", slug, number > 1 ? number : 0);
		if (catalog_id_make(text, ret_id) != 0)
			return 0;
		r = editor_form_naming_is_used(request, listings, ret_id);
		if (r != 1)
			return r == 0 ? 1 : r;
	}
	return 0;
}
