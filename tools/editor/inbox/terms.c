#include "tools/editor/inbox/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/brief.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"
#include "tools/editor/inbox/terms_copy.h"

/* Whether a licence or the conditions say anything.  "Not specified" does not. */
static bool is_stated(const struct catalog_value *terms, const char *key)
{
	const char *text = catalog_value_get_text(terms, key);

	return text[0] != '\0' &&
	       catalog_licence_read(text, strlen(text), &(struct catalog_licence){0}) != -ENODATA;
}

bool editor_inbox_terms_need_acceptance(const struct catalog_value *terms)
{
	return is_stated(terms, "licence") || is_stated(terms, "conditions") ||
	       catalog_value_count(catalog_value_get(terms, "purposes")) > 0 ||
	       catalog_value_get(terms, "countries") != NULL ||
	       catalog_value_get_bool(terms, "contract") ||
	       catalog_value_get_text(terms, "policy")[0] != '\0';
}

void editor_inbox_terms_add(struct editor_request *request, struct node_view *view,
			    const struct catalog_value *listing)
{
	struct catalog_value *use = node_brief_use(listing);

	if (use == NULL)
		node_view_fail(view);
	node_terms_add_statement(&request->page, view, use, listing);
	catalog_value_free(use);
}

void editor_inbox_terms_add_conflict(struct editor_request *request, struct node_view *view,
				     const struct editor_inbox_terms *chosen)
{
	node_names_add(&request->page, view, "category", "permits", chosen->category);
	node_names_add(&request->page, view, "place", "country", chosen->country);
	node_view_flag(view, "breaks", chosen->broken != 0);
	node_view_flag(view, "breaks_purpose", (chosen->broken & CATALOG_TERMS_PURPOSE) != 0);
	node_view_flag(view, "breaks_country", (chosen->broken & CATALOG_TERMS_COUNTRY) != 0);
}

/* A sample is no part of the agreement, so the link is that of the current terms, if any. */
static void add_found(struct editor_request *request, struct node_view *view,
		      struct catalog_value *listing, const struct catalog_value *current)
{
	struct catalog_value *extra = catalog_value_take(listing, "extra"), *terms;
	int r = 0;

	if (catalog_value_type(extra) != CATALOG_VALUE_MAP) {
		catalog_value_free(extra);
		extra = catalog_map_new();
	}
	catalog_map_text(&extra, CATALOG_TERMS_SAMPLE, catalog_value_get_text(current, "sample"));
	catalog_map_put(&r, listing, "extra", extra);
	terms = catalog_terms_statement(listing);
	if (r != 0 || terms == NULL)
		node_view_fail(view);
	node_view_flag(view, "was_accepted", editor_inbox_terms_need_acceptance(terms));
	editor_inbox_terms_add(request, view, listing);
	catalog_value_free(terms);
}

void editor_inbox_terms_add_accepted(struct editor_request *request,
				     const struct editor_inbox_request *stored)
{
	const struct editor_inbox_terms *accepted = &stored->terms;
	struct catalog_value *listing = NULL, *current = NULL;
	struct node_client *client = NULL;
	struct node_view *view;
	int r;

	if (stored->kind != EDITOR_INBOX_ACCESS)
		return;
	view = node_view_map(request->view, "accepted");
	editor_inbox_terms_add_conflict(request, view, accepted);
	node_view_number(view, "entry", (int64_t)accepted->entry);
	if (accepted->entry == 0)
		return;
	(void)editor_request_node(request, &client); /* a copy needs no node */
	request->error.text[0] = '\0';
	r = editor_inbox_terms_current(client, request->member, stored, &listing);
	if ((r == 0 || r == -ESTALE) && (current = catalog_terms_statement(listing)) == NULL)
		node_view_fail(view);
	catalog_map_drop(&listing);
	node_view_flag(view, "changed", r == -ESTALE);
	node_view_flag(view, "breaks_current",
		       r == -ESTALE && catalog_terms_check(current, accepted->category,
							   accepted->country) != 0);
	if (r != CATALOG_HIDDEN_ERROR)
		r = editor_inbox_terms_find(client, request->member, stored, &listing);
	if (r == 0)
		add_found(request, view, listing, current);
	node_view_text(view, "version", r == 0 ? "shown" : r == -ENOENT ? "gone" : "unavailable");
	catalog_value_free(listing);
	catalog_value_free(current);
}
