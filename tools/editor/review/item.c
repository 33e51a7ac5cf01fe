#include "tools/editor/review/item.h"

#include <errno.h>
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/export/cite.h"
#include "node/answer/brief.h"
#include "node/http/export/item.h"
#include "node/http/page/dataset/listing.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/response.h"

/* Find the item, which must have a listing, and add "item". */
static int find_item(struct editor_review *review, struct editor_item *ret_item)
{
	const char *id = editor_request_query(review->request, "id");
	int r = -ENOENT;

	if (review->plan != NULL)
		r = editor_plan_find(review->plan, id, ret_item);
	if (r == 0 && ret_item->listing.len == 0 && ret_item->old.len == 0)
		r = -ENOENT;
	if (r != 0) {
		(void)node_error_set(&review->request->error, r, /* returns r */
				     "this draft has no listing with id \"%.200s\"", id);
		return r;
	}
	editor_review_add_item(review, node_view_map(review->request->view, "item"), ret_item);
	return 0;
}

int editor_item_write_changes(struct editor_review *review)
{
	struct editor_item item;
	int r = find_item(review, &item);

	if (r == 0)
		r = editor_review_add_changes(review, review->request->view, &item, false);
	return r != 0 ? r
		      : editor_response_page(review->request, "review-changes",
					     NODE_WORDS("All changes"));
}

/* Append the citation, with a NUL, as the portal will write it, but without the unsigned entry's
 * pin. */
static int write_citation(struct editor_review *review, const struct catalog_member *member,
			  const char *id, struct catalog_span listing, struct catalog_buffer *out)
{
	char site[NODE_CONFIG_URL_BYTES];
	const struct node_http_item_place place = {review->request->charter, site};
	struct catalog_arrival arrival = {.time_s = review->request->page.now_s,
					  .log = member->index,
					  .entry = {.kind = CATALOG_ENTRY_PUT, .body = listing}};
	struct node_http_item item;
	int r;

	if (!editor_portal_url(review->request, site))
		site[0] = '\0';
	(void)snprintf(arrival.entry.id, sizeof arrival.entry.id, "%s", id); /* it fits */
	r = node_http_item_read(&place, &arrival, &item);
	if (r == 0) {
		r = catalog_export_cite_write(CATALOG_EXPORT_CITE_TEXT, &item.item, out);
		node_http_item_close(&item);
	}
	return r == 0 || r == -ENOENT ? catalog_buffer_append(out, "", 1) : r;
}

/* The parts of an answer to "show" that do not depend on the log.  An invalid listing has none. */
static int make_show(const struct catalog_member *member, const char *id, struct catalog_span bytes,
		     struct catalog_value **ret_show)
{
	struct catalog_value *show, *signer, *listing;
	int r = editor_item_decode(bytes, &listing);

	if (r != 0 || listing == NULL)
		return r;
	signer = catalog_map_new();
	catalog_map_text(&signer, "name", member->name);
	catalog_map_text(&signer, "title", member->title);
	show = catalog_map_of("member", signer);
	catalog_map_text(&show, "id", id);
	catalog_map_value(&show, "use", node_brief_use(listing));
	catalog_map_value(&show, "listing", listing);
	return catalog_map_close(&show, ret_show);
}

int editor_item_add_preview(struct editor_review *review, struct node_view *view,
			    const struct editor_item *item)
{
	struct editor_request *request = review->request;
	const struct catalog_member *member;
	struct editor_enrolment enrolment;
	struct catalog_buffer citation = {0};
	struct catalog_value *show = NULL;
	struct catalog_span listing;
	int r = editor_enrolment_read(request->editor->dir, request->member, request->charter,
				      &enrolment, NULL);

	if (r != 0)
		return r;
	member = enrolment.member != NULL ? enrolment.member : &enrolment.applicant;
	listing = item->listing.len > 0 ? item->listing : item->old;
	r = make_show(member, item->id, listing, &show);
	if (r == 0 && enrolment.member != NULL)
		r = write_citation(review, member, item->id, listing, &citation);
	if (r == 0 && show != NULL) {
		node_view_flag(view, "preview", true);
		request->page.view = view;
		node_listing_add(
			&request->page,
			&(struct node_listing_answers){
				.show = show,
				.is_local = true, /* no file is read */
				.cite = citation.len > 0 ? (const char *)citation.bytes : ""});
		request->page.view = request->view;
	}
	catalog_value_free(show);
	catalog_buffer_close(&citation);
	return r;
}

int editor_item_write_preview(struct editor_review *review)
{
	struct editor_item item;
	int r = find_item(review, &item);

	if (r == 0)
		r = editor_item_add_preview(review, review->request->view, &item);
	return r != 0 ? r
		      : editor_response_page(review->request, "review-preview",
					     NODE_WORDS("Preview"));
}
