#include "tools/editor/upload/reading.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/upload/source.h"
#include "node/source/plan/asks.h"
#include "node/source/plan/plan.h"

#define UNDECIDED (-EDOM) /* as from editor_builder_commit() */

/* Whether a column that used to be empty has values in any sheet, and no answer.  They may
 * restrict their rows, so there is no plan until it has one. */
static bool has_undecided(const struct editor_pass *pass)
{
	const struct catalog_value *empty = catalog_value_get(pass->layout, "empty");
	const struct catalog_value *targets = catalog_value_get(pass->layout, "columns");
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");

		if (catalog_values_contain_text(empty, key) &&
		    strcmp(catalog_value_get_text(targets, key), "omit") == 0 &&
		    catalog_value_count(catalog_value_get(column, "samples")) > 0)
			return true;
	}
	return false;
}

/* Whether the page of an update asks about values.  Nobody attends a harvest, so that withdraws the
 * listings of such a value instead of waiting for its answer. */
static bool asks_values(const struct editor_pass *pass, const struct catalog_value *findings)
{
	return editor_pass_is_attended(pass) && catalog_value_get(findings, "rows") == NULL &&
	       (editor_description_asks(findings, "value") ||
		catalog_values_contain_text(catalog_value_get(findings, "asked"),
					    NODE_ASKS_ACCESS));
}

static int make_plan(struct editor_pass *pass, const struct catalog_value *source,
		     struct catalog_value **findings)
{
	const struct editor_builder_options options = {.source = source,
						       .file = pass->draft->title,
						       .is_inventory = true,
						       .needs_meanings =
							       asks_values(pass, *findings)};
	struct editor_draft now = {0};
	int r = editor_builder_new(pass->drafts, pass->draft->id, &options, &pass->builder,
				   &pass->error);

	node_source_evidence_free(pass->survey.evidence); /* the source has been found */
	pass->survey.evidence = NULL;
	/* The builder notices only later changes. */
	if (r == 0)
		r = editor_drafts_get(pass->drafts, pass->draft->id, &now, &pass->error);
	if (r == 0 && now.revision != pass->draft->revision)
		r = -ESTALE;
	editor_draft_close(&now);
	if (r == 0)
		r = editor_pass_run(pass, catalog_value_get(source, "layout"));
	if (atomic_load(&pass->state->is_stopped))
		return -EINTR;
	if (r == 0 && pass->failure != 0) {
		struct catalog_value *changes =
			node_layout_changes(pass->layout, pass->description);

		catalog_map_value(findings, "missing",
				  changes != NULL ? catalog_value_take(changes, "missing") : NULL);
		catalog_value_free(changes);
		return pass->failure;
	}
	if (r == 0 && editor_pass_is_attended(pass) &&
	    (has_undecided(pass) || editor_description_asks(*findings, "rows")))
		return UNDECIDED;
	return r == 0 ? editor_builder_commit(pass->builder, &pass->error) : r;
}

/* The kind of a failure; upload-problem.html has a sentence for each. */
static const char *problem_of(const struct editor_pass *pass,
			      const struct catalog_value *description, int r)
{
	if (r == UNDECIDED)
		return "undecided"; /* its question explains it */
	if (r == -ENOSPC || r == -EDQUOT)
		return "space";
	if (r == EDITOR_DRAFTS_TOO_LARGE)
		return "drafts-full";
	if (r == -ECHILD || r == -E2BIG)
		return "limit";
	if (r != pass->failure && r == -EPERM)
		return "source";
	if (r != pass->failure)
		return r == -ENOTCONN || r == -EPIPE ? "node" : "other";
	if (r != -EBADMSG && r != -EINVAL)
		return "other";
	if (node_error_is(&pass->error, CATALOG_READER_ERROR_TOO_LARGE))
		return "limit";
	if (node_error_is(&pass->error, CATALOG_READER_ERROR_DAMAGED))
		return "damaged";
	if (atomic_load(&pass->state->records) > 0) /* or a later sheet lacks a column */
		return node_error_is(&pass->error, CATALOG_READER_ERROR_MISSING_COLUMN) ? "other"
		       : node_error_is(&pass->error, CATALOG_READER_ERROR_NO_TITLE)     ? "title"
											: "damaged";
	if (catalog_value_count(catalog_value_get(description, "columns")) == 0)
		return node_error_is(&pass->error, CATALOG_READER_ERROR_NOT_A_TABLE) ? "table"
										     : "format";
	return catalog_value_count(catalog_value_get(description, "missing")) > 0 ? "missing"
										  : "title";
}

/* Complete the description of a reading that ended with r, and save it. */
static int describe(struct editor_pass *pass, const struct catalog_value *findings, int r,
		    struct node_error *error)
{
	struct catalog_value *description =
		findings != NULL ? editor_choices_merge(pass->description, findings) : NULL;

	catalog_map_value(
		&description, "choices",
		editor_choices_merge(catalog_value_get(pass->draft->options, "choices"), NULL));
	catalog_map_optional(&description, "problem",
			     r != 0 ? problem_of(pass, description, r) : NULL);
	catalog_map_optional(&description, "detail", r != 0 ? pass->error.text : NULL);
	r = editor_description_save(pass->drafts, pass->draft->id, description, error);
	catalog_value_free(description);
	return r;
}

int editor_reading_run(struct editor_drafts *drafts, const char *id,
		       struct editor_reading_state *state, struct node_error *ret_error)
{
	struct editor_draft draft;
	struct editor_pass pass = {.drafts = drafts, .draft = &draft, .state = state};
	struct catalog_value *findings, *source = NULL;
	int r = editor_drafts_get(drafts, id, &draft, ret_error);

	if (r != 0)
		return r;
	findings = catalog_map_new();
	r = editor_pass_open(&pass);
	if (r == 0)
		r = editor_upload_source_find(&pass, &findings, &source);
	if (r == 0)
		r = make_plan(&pass, source, &findings);
	if (r != -EINTR && r != -ESTALE)
		r = describe(&pass, findings, r, ret_error);
	editor_pass_close(&pass);
	catalog_value_free(findings);
	catalog_value_free(source);
	editor_draft_close(&draft);
	return r;
}
