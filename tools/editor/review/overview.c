#include "tools/editor/review/overview.h"

#include <string.h>

#include "tools/editor/account/session.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/input_counts.h"
#include "tools/editor/review/limit.h"
#include "tools/editor/review/sections.h"
#include "tools/editor/review/settings.h"

#define STAYING_MAX 5 /* named in the warning */

bool editor_overview_may_discard(const struct editor_review *review)
{
	const struct editor_user *user = &review->request->user;

	return user->role == EDITOR_ROLE_APPROVER ||
	       editor_draft_is_author(&review->draft, user->name);
}

struct editor_proposal editor_overview_read_choices(const struct editor_request *request)
{
	return (struct editor_proposal){
		strcmp(editor_request_field(request, "withdraw_missing"), "yes") == 0,
		strcmp(editor_request_field(request, "erase_older"), "yes") == 0};
}

bool editor_overview_delays_erasure(const struct editor_review *review,
				    struct editor_proposal choices)
{
	const struct editor_plan_summary *summary = review->summary;

	return summary != NULL &&
	       (summary->counts[EDITOR_OUTCOME_ERASE] > 0 ||
		(summary->older > 0 &&
		 (choices.erases_older || review->draft.kind == EDITOR_DRAFT_PERSONAL_DATA))) &&
	       editor_session_is_restricted(review->request);
}

static struct editor_proposal get_choices(const struct editor_draft *draft)
{
	struct editor_proposal choices = editor_proposal_get(draft);

	if (draft->is_partial)
		choices.erases_older = draft->erases_older;
	return choices;
}

/* In 0.3.0, one approver could start to erase older versions without a proposal. */
static bool has_unproposed_erasure(const struct editor_draft *draft)
{
	return draft->is_partial && draft->erases_older && !editor_proposal_get(draft).erases_older;
}

/* Why the user cannot publish, or "none".  editor_publisher_start() enforces these rules. */
static const char *find_obstacle(const struct editor_review *review)
{
	const struct editor_request *request = review->request;
	const struct editor_proposal choices = get_choices(&review->draft);

	if (editor_plan_signed(review->summary, choices.withdraws_missing, choices.erases_older) ==
		    0 &&
	    !editor_draft_source_saves(review->summary))
		return "nothing";
	if (editor_hosted_is_applicant(request))
		return "admission";
	if (request->user.role != EDITOR_ROLE_APPROVER)
		return "role";
	if (editor_overview_delays_erasure(review, choices))
		return "restricted";
	if (request->editor->settings.needs_two_people &&
	    !editor_draft_may_approve(&review->draft, request->user.name))
		return "author";
	if (request->editor->settings.needs_two_people && has_unproposed_erasure(&review->draft))
		return "unproposed";
	return "none";
}

/* Missing listings are decided by row, and erasing is a task of its own.  A proposal for all of
 * them comes from that task, or from the form of 0.4.0. */
static void add_choices(const struct editor_review *review, struct node_view *view,
			const char *obstacle)
{
	const struct editor_plan_summary *summary = review->summary;
	const struct editor_draft *draft = &review->draft;
	const struct editor_proposal choices = get_choices(draft);
	bool withdraws = choices.withdraws_missing;

	node_view_flag(
		view, "may_submit",
		strcmp(obstacle, "nothing") != 0 &&
			(draft->state != EDITOR_DRAFT_SUBMITTED || has_unproposed_erasure(draft) ||
			 (review->request->editor->settings.needs_two_people &&
			  editor_draft_awaits_submission(draft, review->request->user.name))));
	node_view_flag(view, "choices_expired", editor_proposal_has_expired(draft));
	node_view_flag(view, "withdraws_missing", withdraws);
	node_view_flag(view, "erases_older", choices.erases_older);
	node_view_count(view, "older", (int64_t)summary->older);
	node_view_flag(view, "saves_source", editor_draft_source_saves(summary));
	node_view_flag(view, "may_rename",
		       summary->source != NULL && summary->counts[EDITOR_OUTCOME_NEW] > 0);
	node_view_flag(view, "may_keep_licences", summary->source != NULL && !draft->is_partial);
	node_view_flag(view, "may_leave_out", editor_draft_is_file(draft) && !draft->is_partial);
	node_view_flag(view, "counts_one_source",
		       summary->is_inventory && !summary->is_all_sources &&
			       summary->source != NULL);
	node_view_count(view, "needs_number",
			editor_plan_needs_number(summary, withdraws)
				? (int64_t)editor_plan_withdrawals(summary, withdraws)
				: 0);
}

/* What the included rows bring back: "dataset", "text" or "". */
static const char *releases_erased(const struct editor_plan *plan)
{
	const char *what = "";
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(plan, EDITOR_OUTCOME_NEW, i, &item) == 0; i++)
		if (strcmp(item.hold, "like_erased") == 0 && item.expected[0] == '\0')
			what = "text";
		else if (strcmp(item.hold, "erased") == 0 || strcmp(item.hold, "like_erased") == 0)
			return "dataset";
	return what;
}

/* Rows that the input does not mark as public, but whose listings are not withdrawn. */
static void add_staying(struct editor_review *review, struct node_view *view)
{
	struct node_view *list = node_view_list(view, "staying");
	struct editor_item item;
	int64_t count = 0;

	for (uint64_t i = 0; editor_plan_at(review->plan, EDITOR_OUTCOME_LEFT_OUT, i, &item) == 0;
	     i++)
		if (item.hidden != 0 && item.old.len > 0 && count++ < STAYING_MAX)
			editor_review_add_item(review, node_view_map(list, NULL), &item);
	node_view_count(view, "staying_count", count);
	node_view_flag(view, "staying_more", count > STAYING_MAX);
}

static void add_decision(struct editor_review *review, struct node_view *view)
{
	const struct editor_request *request = review->request;
	const char *obstacle = find_obstacle(review);

	node_view_text(view, "obstacle", obstacle);
	node_view_text(view, "releases_erased", releases_erased(review->plan));
	node_view_flag(view, "may_return",
		       review->draft.state == EDITOR_DRAFT_SUBMITTED &&
			       request->user.role == EDITOR_ROLE_APPROVER);
	node_view_flag(view, "may_discard", editor_overview_may_discard(review));
	add_staying(review, view);
	add_choices(review, view, obstacle);
	node_view_text(view, "typed_number", editor_request_field(request, "number"));
	node_view_text(view, "typed_comment", editor_request_field(request, "comment"));
}

int editor_overview_write(struct editor_review *review, const char *mistake)
{
	const struct editor_plan_summary *summary = review->summary;
	struct node_view *view = review->request->view, *counts = node_view_map(view, "counts");
	const struct editor_proposal choices = get_choices(&review->draft);
	int r;

	for (enum editor_outcome outcome = 0; outcome < EDITOR_OUTCOME_COUNT; outcome++)
		node_view_count(counts, editor_outcome_name(outcome),
				(int64_t)summary->counts[outcome]);
	node_view_text(view, "doubt", summary->doubt);
	node_view_text(view, "doubt_text", summary->doubt_text);
	node_view_text(view, "mistake", mistake);
	node_view_flag(view, "settings_only",
		       review->draft.kind == EDITOR_DRAFT_SOURCE || summary->removes_source);
	add_decision(review, view);
	editor_review_add_settings(review);
	editor_review_add_input_counts(review);
	editor_limit_add(review);
	editor_response_warn_rotation(review->request);
	r = editor_sections_add(review, editor_plan_signed(summary, choices.withdraws_missing,
							   choices.erases_older));
	return r != 0 ? r
		      : editor_response_page(review->request, "review",
					     NODE_WORDS("Review changes"));
}
