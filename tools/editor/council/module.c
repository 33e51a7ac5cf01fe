#include "tools/editor/council/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/http/page/amendment.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/council/propose.h"
#include "tools/editor/http/response.h"

#define CLOSED_SHOWN 20

/* Read one motion in full, or a summary of all if id is NULL. */
static int read_council(struct editor_request *request, const char *id,
			struct catalog_value **ret_council)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("council"));
	int r;

	catalog_map_optional(&message, "id", id);
	catalog_map_bool(&message, "brief", id == NULL);
	r = editor_request_ask(request, message, ret_council);
	if (r == 0)
		node_view_copy(request->view, *ret_council, "is_voter");
	return r;
}

static void add_motion(struct node_page *page, struct node_view *view,
		       const struct catalog_value *motion, enum node_amendment_detail detail)
{
	const struct catalog_value *names = catalog_value_get(motion, "waiting_for");
	struct node_view *awaited = node_view_list(view, "waiting_for");

	node_view_copy(view, motion,
		       "id state title signed needed council_changes new_signed new_needed "
		       "has_voted invalid");
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));
		const struct catalog_member *member =
			catalog_charter_member_named(page->reader.charter, name);

		node_view_text(node_view_map(awaited, NULL), "member",
			       member != NULL ? member->title : name);
	}
	node_view_text(view, "code", catalog_value_get_text(motion, "reserved"));
	node_view_print(view, "short_id", "%.16s", catalog_value_get_text(motion, "id"));
	node_view_time(view, "time", NODE_VIEW_DATE, catalog_value_get_text(motion, "time"));
	node_view_time(view, "expires", NODE_VIEW_MOMENT,
		       catalog_value_get_text(motion, "expires"));
	node_amendment_add(page, view, motion, detail);
}

struct row {
	const struct catalog_value *motion;
	bool is_open;
};

/* Open motions come first, by deadline, and then the others, newest first. */
static int compare_rows(const void *left, const void *right)
{
	const struct row *a = left, *b = right;
	const char *key = a->is_open ? "expires" : "time";
	int order = strcmp(catalog_value_get_text(a->motion, key),
			   catalog_value_get_text(b->motion, key));

	if (a->is_open != b->is_open)
		return b->is_open - a->is_open;
	return a->is_open ? order : -order;
}

static int add_lists(struct editor_request *request, size_t closed_max)
{
	struct node_view *open = node_view_list(request->view, "open_motions");
	struct node_view *closed = node_view_list(request->view, "closed_motions");
	struct catalog_value *council = NULL;
	int r = read_council(request, NULL, &council);
	const struct catalog_value *motions = catalog_value_get(council, "motions");
	size_t count = catalog_value_count(motions), closed_count = 0;
	struct row *rows = calloc(count + 1, sizeof *rows);

	if (rows == NULL) {
		catalog_value_free(council);
		return -ENOMEM;
	}
	for (size_t i = 0; i < count; i++) {
		rows[i].motion = catalog_value_at(motions, i, NULL);
		rows[i].is_open =
			strcmp(catalog_value_get_text(rows[i].motion, "state"), "open") == 0;
	}
	qsort(rows, count, sizeof *rows, compare_rows);
	for (size_t i = 0; i < count && (rows[i].is_open || closed_count < closed_max); i++) {
		if (strcmp(catalog_value_get_text(rows[i].motion, "state"), "adopted") == 0)
			continue; /* listed from the charter, since new motions overwrite old ones
				   */
		closed_count += !rows[i].is_open;
		add_motion(&request->page, node_view_map(rows[i].is_open ? open : closed, NULL),
			   rows[i].motion, NODE_AMENDMENT_BRIEF);
	}
	free(rows);
	catalog_value_free(council);
	return r;
}

void editor_council_add_home(struct editor_request *request)
{
	if (editor_officer_identify(request, "") >= 0)
		(void)add_lists(request, 0); /* the home page reports that the node is down */
}

static int show_motions(struct editor_request *request)
{
	int r = editor_officer_identify(request, "motions");

	if (r >= 0)
		r = add_lists(request, CLOSED_SHOWN);
	if (r == 0)
		node_amendment_add_history(&request->page);
	return r != 0 ? r : editor_response_page(request, "council", NODE_WORDS("Motions"));
}

static void add_seats(struct node_view *list, const struct catalog_value *seats,
		      const struct catalog_value *voters)
{
	for (size_t i = 0; i < catalog_value_count(seats); i++) {
		const struct catalog_value *seat = catalog_value_at(seats, i, NULL);
		struct node_view *view = node_view_map(list, NULL);

		node_view_copy(view, seat, "title");
		for (size_t j = 0; j < catalog_value_count(voters); j++)
			if (catalog_value_equal(catalog_value_at(voters, j, NULL),
						catalog_value_get(seat, "name")))
				node_view_flag(view, "voted", true);
	}
}

static int show_motion(struct editor_request *request)
{
	struct node_view *view = node_view_map(request->view, "motion");
	struct catalog_value *council = NULL;
	const struct catalog_value *motion;
	int r = editor_officer_identify(request, "motions");
	bool is_officer = r == 1;

	if (r >= 0 && request->is_post) {
		r = is_officer ? editor_officer_act(request, "vote", request->segment, NULL)
			       : -EPERM;
		if (r == 0)
			return editor_response_redirect(request,
							NODE_WORDS("Your vote is recorded."),
							"/council/motions/%s", request->segment);
	}
	if (r >= 0)
		r = read_council(request, request->segment, &council);
	if (r != 0)
		return r;
	motion = catalog_value_first(catalog_value_get(council, "motions"));
	if (motion == NULL) {
		catalog_value_free(council);
		return editor_response_error(
			request, 404, NODE_WORDS("Motion not available"),
			NODE_WORDS("This motion is closed, or has not arrived yet. If it was "
				   "adopted, it is among the council's recent decisions."));
	}
	add_motion(&request->page, view, motion,
		   is_officer ? NODE_AMENDMENT_FULL : NODE_AMENDMENT_PUBLIC);
	add_seats(node_view_list(view, "council_seats"), catalog_value_get(council, "seats"),
		  catalog_value_get(motion, "voters"));
	node_view_flag(view, "decisive",
		       !catalog_value_get_bool(motion, "council_changes") &&
			       catalog_value_get_count(motion, "signed") + 1 ==
				       catalog_value_get_count(motion, "needed"));
	if (catalog_value_get_count(motion, "more") == 0)
		editor_officer_add_passkey(request, "vote", request->segment,
					   NODE_WORDS("Vote for this motion"));
	catalog_value_free(council);
	return editor_response_page(request, "council-motion", NODE_WORDS("Motion"));
}

static const struct editor_route routes[] = {
	{"GET", "/council", EDITOR_ROLE_EDITOR, 0, show_motions},
	{"GET", "/council/motions/{id}", EDITOR_ROLE_EDITOR, 0, show_motion},
	{"POST", "/council/motions/{id}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, show_motion},
	{"GET", "/council/propose", EDITOR_ROLE_EDITOR, 0, editor_propose_show},
	{"POST", "/council/propose", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM,
	 editor_propose_show},
	{"POST", "/council/motions", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM,
	 editor_propose_sign},
	{"POST", "/council/challenge", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_officer_challenge},
	{"GET", "/council/register/{token}", EDITOR_ROLE_EDITOR, 0, editor_officer_register},
	{"POST", "/council/register/{token}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_officer_register},
	{0},
};

const struct editor_module editor_council_module = {routes, NULL, NULL};
