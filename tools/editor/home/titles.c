#include "tools/editor/home/titles.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/detect.h"
#include "catalog/vocabulary/placeholder.h"
#include "tools/editor/form/selection.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/review/cache.h"
#include "tools/editor/workbook/row.h"
#include "tools/translate/language.h"

#define ROWS_MAX        100 /* of a page */
#define TITLE_BYTES_MAX 1000
#define HEADING         NODE_WORDS("English titles")

/* The texts are borrowed. */
struct row {
	const char *id, *original, *typed;
	struct catalog_value *english; /* owned; NULL if the field is blank */
	const char *error;
};

struct form {
	struct row rows[ROWS_MAX];
	size_t count;
};

static const char *detect(const char *text)
{
	return catalog_index_detect_tag((struct catalog_span){(const uint8_t *)text, strlen(text)});
}

/* --- the page --------------------------------------------------------------------------------- */

static void add_rows(struct editor_request *request, const struct row *rows, size_t count)
{
	struct node_view *list = node_view_list(request->view, "titles");

	for (size_t i = 0; i < count; i++) {
		struct node_view *view = node_view_map(list, NULL);

		node_view_print(view, "index", "%zu", i);
		node_view_text(view, "id", rows[i].id);
		node_view_text(view, "text", rows[i].original);
		node_page_lang(view, detect(rows[i].original));
		node_view_text(view, "typed", rows[i].typed);
		if (rows[i].error != NULL)
			node_page_label(&request->page, view, "error", rows[i].error);
	}
}

/* "A9" precedes "A10", as in the steward's list. */
static int by_id(const void *a, const void *b)
{
	return strverscmp(((const struct row *)a)->id, ((const struct row *)b)->id);
}

static int add_report(struct editor_request *request, const struct tools_quality_report *report)
{
	size_t total = report->affected[TOOLS_QUALITY_ENGLISH_TITLE], count = 0;
	struct editor_paging paging = editor_paging_add(request, total, ROWS_MAX);
	struct row *rows = calloc(total + 1, sizeof *rows);

	if (rows == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < report->advised_count; i++) {
		const struct tools_quality_listing *one = &report->listings[i];

		if (tools_quality_assess_has(&one->assessment, TOOLS_QUALITY_ENGLISH_TITLE))
			rows[count++] = (struct row){
				.id = one->id,
				.original = catalog_listing_text(one->title, "en", NULL),
				.typed = ""};
	}
	assert(count == total);
	qsort(rows, count, sizeof *rows, by_id);
	add_rows(request, rows + paging.first, paging.end - paging.first);
	node_view_count(request->view, "no_english", (int64_t)total);
	free(rows);
	return 0;
}

int editor_titles_show(struct editor_request *request)
{
	struct editor_cached cached;
	int r = editor_cache_take(request, &cached);

	if (r != 0)
		return r;
	/* An older report may have titles that are already translated or erased. */
	node_view_flag(request->view, "updating", cached.is_updating);
	if (!cached.is_updating)
		r = add_report(request, cached.report);
	editor_cache_return(&cached);
	return r != 0 ? r : editor_response_form(request, "titles", HEADING);
}

/* --- the draft -------------------------------------------------------------------------------- */

/* A name in Latin letters may stay as it is, but other text was pasted back without translation. */
static bool is_untranslated(const struct row *row)
{
	const char *lang = detect(row->original);

	return tools_translate_language_letters(row->typed, "en", NULL) == 0 ||
	       (lang != NULL && editor_form_text_is_same(row->typed, row->original) &&
		tools_translate_language_letters(row->typed, lang, "en") > 0);
}

/* The title is taken as it was typed.  The converters of imports would remove "<b>" and the like.
 */
static int read_title(struct row *row)
{
	char *text = editor_inbox_text_clean(row->typed, false);
	size_t len = text != NULL ? strlen(text) : 0;
	int r = text != NULL ? 0 : -ENOMEM;

	if (len > TITLE_BYTES_MAX)
		row->error = NODE_WORDS("This title is too long.");
	else if (len > 0 && (is_untranslated(row) || catalog_placeholder_is(text, len) ||
			     !catalog_utf8_is_text(text, len, false)))
		row->error = NODE_WORDS("Enter the title in English, or leave the field empty.");
	else if (len > 0)
		row->english = catalog_map_check(&r, catalog_value_new_string(text));
	free(text);
	return r;
}

static int read_form(struct editor_request *request, struct form *form)
{
	const char *id;
	int r = 0;

	for (size_t i = 0; r == 0 && (id = editor_fields_at(&request->form, "id", i)) != NULL;
	     i++) {
		const struct row row = {.id = id,
					.original = editor_fields_at(&request->form, "original", i),
					.typed = editor_fields_at(&request->form, "english", i)};

		if (i == ROWS_MAX || row.original == NULL || row.typed == NULL ||
		    catalog_id_check(id) != 0)
			return node_error_set(&request->error, -EINVAL,
					      "invalid list of titles; open the page again");
		form->rows[form->count++] = row;
		r = read_title(&form->rows[i]);
	}
	return r;
}

/* The review shows the typed title, so that it is not lost. */
static int reject(struct editor_builder *builder, const struct row *row, const char *current)
{
	struct catalog_problem problem;

	editor_workbook_row_problem(NULL, row->typed,
				    NODE_WORDS("The title has changed since you opened the page."),
				    &problem);
	return editor_builder_reject(builder, row->id, current, "", "advice", &problem);
}

static int add_listing(const void *arg, struct editor_builder *builder, const char *id,
		       struct catalog_value *listing, int64_t entry)
{
	struct catalog_value *titles = editor_form_tree_own(catalog_value_get(listing, "title"));
	const char *current = catalog_listing_text(titles, "en", NULL);
	const struct row *row = ((const struct form *)arg)->rows;
	struct catalog_buffer bytes = {0};
	int r = 0;

	if (current == NULL) /* withdrawn or erased since the page was shown */
		return 0;
	while (row->english == NULL || strcmp(row->id, id) != 0) /* the id is from such a row */
		row++;
	if (!editor_form_text_is_same(current, row->original) &&
	    !catalog_values_match(catalog_value_get(titles, "en"), row->english))
		return reject(builder, row, current);
	catalog_map_put(&r, titles, "en", catalog_value_clone(row->english));
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put(builder, id, catalog_buffer_span(&bytes), entry, NULL);
	catalog_buffer_close(&bytes);
	return r;
}

int editor_titles_submit(struct editor_request *request)
{
	struct catalog_value *ids = catalog_value_new_list();
	struct form form = {0};
	bool has_errors = false;
	int r = ids != NULL ? read_form(request, &form) : -ENOMEM;

	for (size_t i = 0; r == 0 && i < form.count; i++) {
		has_errors |= form.rows[i].error != NULL;
		if (form.rows[i].english != NULL)
			catalog_map_push(&r, ids, catalog_value_new_string(form.rows[i].id));
	}
	if (r == 0 && (has_errors || catalog_value_count(ids) == 0)) {
		request->status = 422;
		node_view_text(request->view, "mistake", has_errors ? "invalid" : "empty");
		add_rows(request, form.rows, form.count);
		r = editor_response_form(request, "titles", HEADING);
	} else if (r == 0) {
		r = editor_form_selection_review(request, EDITOR_DRAFT_BULK,
						 editor_request_words(request, HEADING), NULL, ids,
						 add_listing, &form);
	}
	for (size_t i = 0; i < form.count; i++)
		catalog_value_free(form.rows[i].english);
	catalog_value_free(ids);
	return r;
}
