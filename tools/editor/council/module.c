#include "tools/editor/council/module.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/entry.h"
#include "node/http/page/amendment.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/council/propose.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/concerns.h"

#define CLOSED_SHOWN 20
#define REFRESH_S    "5"

/* Read one motion in full, or a summary of all if id is NULL.  Adopted motions are found reliably
 * only with has_closed, which is slower. */
static int read_council(struct editor_request *request, const char *id, bool has_closed,
			struct catalog_value **ret_council)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("council"));
	int r;

	catalog_map_optional(&message, "id", id);
	catalog_map_bool(&message, "brief", id == NULL);
	catalog_map_bool(&message, "earlier", has_closed);
	r = editor_request_ask(request, message, ret_council);
	if (r == 0)
		node_view_copy(request->view, *ret_council, "is_voter");
	return r;
}

static void add_motion(struct editor_request *request, struct node_view *view,
		       const struct catalog_value *motion, enum node_amendment_detail detail)
{
	struct node_page *page = &request->page;
	const struct catalog_value *names = catalog_value_get(motion, "waiting_for");
	struct node_view *awaited = node_view_list(view, "waiting_for");

	node_view_copy(view, motion,
		       "id state title signed needed council_changes new_signed new_needed "
		       "has_voted invalid cancelled");
	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));
		const struct catalog_member *member =
			catalog_charter_member_named(page->reader.charter, name);

		node_view_text(node_view_map(awaited, NULL), "member",
			       member != NULL ? member->title : name);
	}
	node_view_flag(view, "has_objected",
		       catalog_values_find(catalog_value_get(motion, "objections"), "member",
					   request->member) != NULL);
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
	int r = read_council(request, NULL, closed_max > 0, &council);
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
		add_motion(request, node_view_map(rows[i].is_open ? open : closed, NULL),
			   rows[i].motion, NODE_AMENDMENT_BRIEF);
	}
	free(rows);
	catalog_value_free(council);
	return r;
}

static int show_concerns(struct editor_request *request)
{
	int r = editor_concerns_add(request, false);

	return r != 0 ? r
		      : editor_response_page(request, "concerns",
					     NODE_WORDS("Motions about your institution"));
}

void editor_council_add_home(struct editor_request *request)
{
	(void)editor_concerns_add(request, true);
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

/* Sort the seats into the lists "in_favour", "objected" and "silent", and fill the vote meter. */
static void add_seats(const struct editor_request *request, struct node_view *view,
		      const struct catalog_value *seats, const struct catalog_value *motion)
{
	const struct catalog_value *voters = catalog_value_get(motion, "voters");
	const struct catalog_value *objections = catalog_value_get(motion, "objections");
	struct node_view *in_favour = node_view_list(view, "in_favour");
	struct node_view *objected = node_view_list(view, "objected");
	struct node_view *silent = node_view_list(view, "silent"),
			 *meter = node_view_list(view, "meter");
	int64_t needed = catalog_value_get_int(motion, "needed", 0);
	int64_t missing = needed - catalog_value_get_int(motion, "signed", 0);
	bool is_proposer = strcmp(catalog_value_get_text(motion, "member"), request->member) == 0;
	bool may_clear = is_proposer && (catalog_value_get(motion, "note") != NULL ||
					 catalog_value_get(motion, "marks") != NULL);

	for (size_t i = 0; i < catalog_value_count(seats); i++) {
		const struct catalog_value *seat = catalog_value_at(seats, i, NULL);
		const struct catalog_value *name = catalog_value_get(seat, "name");
		struct node_view *list = silent;

		for (size_t j = 0; j < catalog_value_count(objections); j++)
			if (catalog_value_equal(
				    catalog_value_get(catalog_value_at(objections, j, NULL),
						      "member"),
				    name))
				list = objected;
		may_clear |= list == objected &&
			     strcmp(catalog_value_get_text(seat, "name"), request->member) == 0;
		for (size_t j = 0; j < catalog_value_count(voters); j++)
			if (catalog_value_equal(catalog_value_at(voters, j, NULL), name))
				list = in_favour;
		node_view_copy(node_view_map(list, NULL), seat, "title contact");
	}
	if (view == NULL || view->arena->failed != 0)
		return;
	node_view_number(view, "in_favour_count", in_favour->number);
	node_view_number(view, "objected_count", objected->number);
	node_view_number(view, "silent_count", silent->number);
	for (int64_t i = needed; i > 0; i--)
		node_view_flag(node_view_map(meter, NULL), "given", i > missing);
	node_view_count(view, "missing", missing);
	node_view_flag(view, "may_clear", may_clear);
	node_view_flag(view, "decisive",
		       missing == 1 && !catalog_value_get_bool(motion, "council_changes"));
}

static const struct action {
	const char *name, *label, *notice;
} actions[] = {
	{"object", NODE_WORDS("Record objection"), NODE_WORDS("Your objection is recorded.")},
	{"clear", NODE_WORDS("Clear your statement"), NODE_WORDS("Your statement is cleared.")},
	{"vote", NODE_WORDS("Vote for this motion"), NODE_WORDS("Your vote is recorded.")},
};

static int show_motion(struct editor_request *request)
{
	const struct action *action = actions;
	struct node_view *view = node_view_map(request->view, "motion");
	struct catalog_value *council = NULL;
	const struct catalog_value *motion;
	int r = editor_officer_identify(request, "motions");
	bool is_officer = r == 1;

	while (strcmp(action->name, "vote") != 0 &&
	       strcmp(action->name, editor_request_query(request, "action")) != 0)
		action++;
	if (r >= 0 && request->is_post) {
		r = is_officer ? editor_officer_act(request, action->name, request->segment, NULL)
			       : -EPERM;
		if (r == 0)
			return editor_response_redirect(request, action->notice,
							"/council/motions/%s", request->segment);
	}
	if (r >= 0)
		r = read_council(request, request->segment, true, &council);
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
	add_motion(request, view, motion, is_officer ? NODE_AMENDMENT_FULL : NODE_AMENDMENT_PUBLIC);
	editor_keys_add_motion(request, motion);
	editor_concerns_add_informed(request->editor, view, motion);
	add_seats(request, view, catalog_value_get(council, "seats"), motion);
	node_view_text(view, "action", action->name);
	node_view_text(view, "typed_note", editor_request_field(request, "note"));
	node_view_flag(view, "may_object",
		       catalog_charter_edition(request->charter) >=
			       catalog_entry_edition(CATALOG_ENTRY_REMARK));
	if (catalog_value_get_count(motion, "more") == 0)
		editor_officer_add_passkey(request, action->name, request->segment, action->label);
	/* The adoption normally follows within seconds.  A reload must not interrupt a form. */
	if (catalog_value_get_bool(motion, "approved") && !request->is_post &&
	    catalog_value_get_bool(motion, "has_voted") && strcmp(action->name, "vote") == 0)
		r = editor_response_header(request, "Refresh", REFRESH_S);
	catalog_value_free(council);
	return r != 0 ? r : editor_response_page(request, "council-motion", NODE_WORDS("Motion"));
}

static const struct editor_route routes[] = {
	{"GET", "/council", EDITOR_ROLE_EDITOR, 0, show_motions},
	{"GET", "/decisions", EDITOR_ROLE_EDITOR, 0, show_concerns},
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
