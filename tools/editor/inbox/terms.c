#include "tools/editor/inbox/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/brief.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"
#include "node/source/gate.h"
#include "tools/command/call.h"

int editor_inbox_terms_digest(const struct catalog_value *listing,
			      char ret_digest[CATALOG_HASH_HEX_BYTES])
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_buffer bytes = {0};
	struct catalog_hash hash;
	int r = catalog_buffer_append(&bytes, "", 1);

	for (size_t i = 0; i <= catalog_value_count(files); i++) {
		const struct catalog_value *part =
			i == 0 ? listing : catalog_value_at(files, i - 1, NULL);
		struct node_field term;

		for (size_t n = 0; r == 0 && node_gate_term(part, n, &term); n++) {
			if (term.value[NODE_FIELDS_LISTING] == NULL)
				continue;
			r = catalog_buffer_print(&bytes, "%zu/%s", i,
						 term.subkey != NULL ? term.subkey : term.key);
			if (r == 0)
				r = catalog_value_encode(term.value[NODE_FIELDS_LISTING], &bytes);
		}
	}
	catalog_hash_of_parts(&(struct catalog_span){bytes.bytes, bytes.len}, 1, &hash);
	catalog_hash_to_hex(&hash, ret_digest);
	catalog_buffer_close(&bytes);
	return r;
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

/* Ask for a listing; entry is NULL for the current one.  Returns 0 if it has the accepted terms,
 * -ESTALE if it has others, or as the node.  The caller frees *ret_listing in any case. */
static int fetch(struct editor_request *request, const struct editor_inbox_request *stored,
		 const uint64_t *entry, struct catalog_value **ret_listing)
{
	struct catalog_value *message = tools_call_request(entry != NULL ? "version" : "show"),
			     *answer = NULL;
	char digest[CATALOG_HASH_HEX_BYTES];
	int r;

	catalog_map_text(&message, "id", stored->listing);
	catalog_map_text(&message, "member", request->member);
	if (entry != NULL)
		catalog_map_count(&message, "entry", *entry - 1);
	r = editor_request_ask(request, message, &answer);
	request->error.text[0] = '\0'; /* the page is shown without the terms */
	*ret_listing = r == 0 ? catalog_value_take(answer, "listing") : NULL;
	catalog_value_free(answer);
	if (r == 0 && catalog_value_type(*ret_listing) != CATALOG_VALUE_MAP)
		r = -ENOENT; /* withdrawn */
	if (r == 0)
		r = editor_inbox_terms_digest(*ret_listing, digest);
	return r == 0 && strcmp(digest, stored->terms.digest) != 0 ? -ESTALE : r;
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

void editor_inbox_terms_add_accepted(struct editor_request *request,
				     const struct editor_inbox_request *stored)
{
	const struct editor_inbox_terms *accepted = &stored->terms;
	struct catalog_value *listing = NULL, *terms;
	struct node_view *view;
	int r;

	if (stored->kind != EDITOR_INBOX_ACCESS)
		return;
	view = node_view_map(request->view, "accepted");
	editor_inbox_terms_add_conflict(request, view, accepted);
	node_view_number(view, "entry", (int64_t)accepted->entry);
	if (accepted->entry == 0)
		return;
	r = fetch(request, stored, NULL, &listing);
	if (r == -ESTALE) {
		terms = catalog_terms_statement(listing);
		if (terms == NULL)
			node_view_fail(view);
		node_view_flag(view, "changed", true);
		node_view_flag(view, "breaks_current",
			       catalog_terms_check(terms, accepted->category, accepted->country) !=
				       0);
		catalog_value_free(terms);
	}
	if (r == -ESTALE || r == -ENOENT) {
		catalog_value_free(listing);
		/* After a restore, the number can belong to another entry: -ESTALE. */
		r = fetch(request, stored, &accepted->entry, &listing);
	}
	if (r == 0)
		editor_inbox_terms_add(request, view, listing);
	node_view_text(view, "version",
		       r == 0                         ? "shown"
		       : r == -ENOENT || r == -ESTALE ? "gone"
						      : "unavailable");
	catalog_value_free(listing);
}
