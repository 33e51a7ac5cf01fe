#include "tools/editor/dashboard/titles.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/entry.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/placeholder.h"
#include "node/http/page/language.h"
#include "tools/command/call.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/form/selection.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/review/cache.h"
#include "tools/editor/workbook/row.h"
#include "tools/translate/language.h"

#define ROWS_MAX 100 /* of a page */

struct step {
	const char *property;
	size_t bytes_max;
	const char *heading, *too_long, *not_english, *changed; /* NODE_WORDS() texts */
};

static const struct step titles = {
	"title",
	1000,
	NODE_WORDS("English titles"),
	NODE_WORDS("This title is too long."),
	NODE_WORDS("Enter the title in English, or leave the field empty."),
	NODE_WORDS("The title has changed since you opened the page.")};
static const struct step descriptions = {
	"description",
	10000,
	NODE_WORDS("English descriptions"),
	NODE_WORDS("This text is too long. Shorten it."),
	NODE_WORDS("Enter the description in English, or leave the field empty."),
	NODE_WORDS("The description has changed since you opened the page.")};

/* The texts are borrowed. */
struct row {
	const char *id, *original, *typed;
	const char *tag;               /* of the original; NULL if it is unknown */
	const char *seen;              /* the field "original"; NULL if no form has been sent */
	struct catalog_value *listing; /* owned; only for a description, unless it is withdrawn */
	struct catalog_value *english; /* owned; NULL if the field is blank */
	const char *error;
};

struct form {
	const struct step *step;
	struct row rows[ROWS_MAX];
	size_t count;
};

static void close_form(struct form *form)
{
	for (size_t i = 0; i < form->count; i++) {
		catalog_value_free(form->rows[i].listing);
		catalog_value_free(form->rows[i].english);
	}
}

/* The value of the field "original" for a text. */
static const char *seen_of(const struct step *step, const char *text,
			   char room[CATALOG_HASH_HEX_BYTES])
{
	if (step == &titles)
		return text;
	catalog_digest(text, strlen(text), room);
	return room;
}

/* Neither the report nor the form has the descriptions.  A withdrawn listing gets "". */
static int load_descriptions(struct editor_request *request, struct form *form)
{
	struct editor_listings *listings = NULL;
	int r = editor_listings_open(request->editor->drafts, &listings, &request->error);

	for (struct row *row = form->rows; r == 0 && row < form->rows + form->count; row++) {
		r = editor_listings_version(listings, row->id, EDITOR_ENTRY_ANY, &row->listing,
					    NULL, &request->error);
		r = r == -ENOENT ? 0 : r;
		row->original = catalog_listing_text(catalog_value_get(row->listing, "description"),
						     "en", &row->tag);
		row->original = row->original != NULL ? row->original : "";
	}
	editor_listings_close(listings);
	return r;
}

/* --- the page --------------------------------------------------------------------------------- */

static int show_form(struct editor_request *request, const struct form *form)
{
	struct node_view *list = node_view_list(request->view, "titles");
	char room[CATALOG_HASH_HEX_BYTES];

	node_view_text(request->view, "step", form->step->property);
	for (const struct row *row = form->rows; row < form->rows + form->count; row++) {
		struct node_view *view = node_view_map(list, NULL), *dataset;
		const char *title = catalog_readable_own(catalog_value_get(row->listing, "title"),
							 request->page.texts);

		node_view_print(view, "index", "%td", row - form->rows);
		node_view_text(view, "id", row->id);
		node_view_text(view, "text", row->original);
		node_page_lang(view, node_language_of_text(row->original, row->tag,
							   node_language_of_listing(row->listing)));
		node_view_text(view, "seen",
			       row->seen != NULL ? row->seen
						 : seen_of(form->step, row->original, room));
		node_view_text(view, "typed", row->typed);
		if (row->error != NULL)
			node_page_label(&request->page, view, "error", row->error);
		title = form->step == &titles ? row->original : title != NULL ? title : row->id;
		dataset = node_view_map(view, "dataset");
		node_view_text(dataset, "text", title);
		node_page_lang(dataset, node_language_of_text(title, NULL, NULL));
	}
	return editor_response_form(request, "titles", form->step->heading);
}

/* "A9" precedes "A10", as in the steward's list. */
static int by_id(const void *a, const void *b)
{
	return strverscmp(((const struct row *)a)->id, ((const struct row *)b)->id);
}

/* Fill the form with one page of the listings that lack the step's text. */
static int select_rows(struct editor_request *request, const struct tools_quality_report *report,
		       struct form *form)
{
	struct row *rows = calloc(report->count + 1, sizeof *rows);
	struct editor_paging paging;
	size_t count = 0;

	if (rows == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < report->count; i++) {
		const struct tools_quality_listing *one = &report->listings[i];
		struct row row = {.id = one->id, .typed = ""};

		row.original = catalog_listing_text(one->title, "en", &row.tag);
		if (form->step == &titles ? one->assessment.english.is_missing
					  : one->assessment.english.lacks_description &&
						    report->foreign_descriptions > 0)
			rows[count++] = row;
	}
	qsort(rows, count, sizeof *rows, by_id);
	paging = editor_paging_add(request, count, ROWS_MAX);
	form->count = paging.end - paging.first;
	memcpy(form->rows, rows + paging.first, form->count * sizeof *rows);
	free(rows);
	node_view_count(request->view, "missing", (int64_t)count);
	if (form->step == &titles)
		node_view_count(request->view, "next", (int64_t)report->foreign_descriptions);
	else if (report->count > TOOLS_QUALITY_BY_HAND_MAX)
		node_view_number(request->view, "needs_service", TOOLS_QUALITY_BY_HAND_MAX);
	return form->step == &titles ? 0 : load_descriptions(request, form);
}

/* Ask for a second name if the member has none, and its name has no Latin letters. */
static void ask_for_name(struct editor_request *request)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->member);
	struct catalog_value *answer = NULL;

	if (member != NULL && tools_translate_language_letters(member->title, "en", NULL) == 0 &&
	    editor_request_ask(request, tools_call_request("member"), &answer) == 0 &&
	    catalog_value_get_text(catalog_value_get(answer, "details"), "other_title")[0] == '\0')
		node_view_text(request->view, "needs_name", member->title);
	catalog_value_free(answer);
}

static int show(struct editor_request *request, const struct step *step)
{
	struct form form = {.step = step};
	struct editor_cached cached;
	int r = editor_cache_take(request, &cached);

	if (r != 0)
		return r;
	ask_for_name(request);
	/* An older report may have titles that are already translated or erased. */
	node_view_flag(request->view, "updating", cached.is_updating);
	if (!cached.is_updating)
		r = select_rows(request, cached.report, &form);
	if (r == 0)
		r = show_form(request, &form);
	close_form(&form);
	editor_cache_return(&cached);
	return r;
}

int editor_titles_show(struct editor_request *request)
{
	return show(request, &titles);
}

int editor_titles_show_descriptions(struct editor_request *request)
{
	return show(request, &descriptions);
}

/* --- the draft -------------------------------------------------------------------------------- */

static const char *skip_spaces(const char *text)
{
	uint32_t c;

	for (int len; *text != '\0' && (len = catalog_utf8_next(text, strnlen(text, 4), &c)) > 0 &&
		      (c <= ' ' || catalog_utf8_is_space(c));)
		text += len;
	return text;
}

/* "Copy all" joins the lines of a text, so white space is ignored. */
static bool has_same_words(const char *a, const char *b)
{
	for (;; a++, b++) {
		a = skip_spaces(a);
		b = skip_spaces(b);
		if (*a != *b || *a == '\0')
			return *a == *b;
	}
}

/* A name in Latin letters may stay as it is, but other text was pasted back without translation. */
static bool is_untranslated(const struct row *row)
{
	const char *lang = catalog_index_detect_tag(
		(struct catalog_span){(const uint8_t *)row->original, strlen(row->original)});

	return tools_translate_language_letters(row->typed, "en", NULL) == 0 ||
	       (lang != NULL && has_same_words(row->typed, row->original) &&
		tools_translate_language_letters(row->typed, lang, "en") > 0);
}

/* The text is taken as it was typed.  The converters of imports would remove "<b>" and the like. */
static int read_english(const struct step *step, struct row *row)
{
	bool has_lines = step == &descriptions;
	char *text = editor_inbox_text_clean(row->typed, has_lines);
	size_t len = text != NULL ? strlen(text) : 0;
	int r = text != NULL ? 0 : -ENOMEM;

	if (len > step->bytes_max)
		row->error = step->too_long;
	else if (len > 0 && (is_untranslated(row) || catalog_placeholder_is(text, len) ||
			     !catalog_utf8_is_text(text, len, has_lines)))
		row->error = step->not_english;
	else if (len > 0)
		row->english = catalog_map_check(&r, catalog_value_new_string(text));
	free(text);
	return r;
}

static int read_form(struct editor_request *request, struct form *form)
{
	const char *id;
	int r;

	for (size_t i = 0; (id = editor_fields_at(&request->form, "id", i)) != NULL; i++) {
		const char *seen = editor_fields_at(&request->form, "original", i);
		const char *typed = editor_fields_at(&request->form, "english", i);

		if (i == ROWS_MAX || seen == NULL || typed == NULL || catalog_id_check(id) != 0)
			return node_error_set(&request->error, -EINVAL,
					      "invalid list of texts; open the page again");
		form->rows[form->count++] =
			(struct row){.id = id, .original = seen, .seen = seen, .typed = typed};
	}
	r = form->step == &descriptions ? load_descriptions(request, form) : 0;
	for (size_t i = 0; r == 0 && i < form->count; i++)
		r = read_english(form->step, &form->rows[i]);
	return r;
}

/* The review shows the typed text, so that it is not lost. */
static int reject(struct editor_builder *builder, const struct step *step, const struct row *row,
		  const struct catalog_value *listing)
{
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), "en", NULL);
	struct catalog_problem problem;

	editor_workbook_row_problem(NULL, row->typed, step->changed, &problem);
	return editor_builder_reject(builder, row->id, title != NULL ? title : "", "", "advice",
				     &problem);
}

static int add_listing(const void *arg, struct editor_builder *builder, const char *id,
		       struct catalog_value *listing, int64_t entry)
{
	const struct form *form = arg;
	struct catalog_value *texts =
		editor_form_tree_own(catalog_value_get(listing, form->step->property));
	const char *current = catalog_listing_text(texts, "en", NULL);
	const struct row *row = form->rows;
	struct catalog_buffer bytes = {0};
	char room[CATALOG_HASH_HEX_BYTES];
	int r = 0;

	if (listing == NULL) /* withdrawn or erased since the page was shown */
		return 0;
	while (row->english == NULL || strcmp(row->id, id) != 0) /* the id is from such a row */
		row++;
	if (current == NULL ||
	    (!editor_form_text_is_same(seen_of(form->step, current, room), row->seen) &&
	     !catalog_values_match(catalog_value_get(texts, "en"), row->english)))
		return reject(builder, form->step, row, listing);
	catalog_map_put(&r, texts, "en", catalog_value_clone(row->english));
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put(builder, id, catalog_buffer_span(&bytes), entry, NULL);
	catalog_buffer_close(&bytes);
	return r;
}

static int submit(struct editor_request *request, const struct step *step)
{
	struct catalog_value *ids = catalog_value_new_list();
	struct form form = {.step = step};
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
		r = show_form(request, &form);
	} else if (r == 0) {
		r = editor_form_selection_review(request, EDITOR_DRAFT_BULK,
						 editor_request_words(request, step->heading), NULL,
						 ids, add_listing, &form);
	}
	close_form(&form);
	catalog_value_free(ids);
	return r;
}

int editor_titles_submit(struct editor_request *request)
{
	return submit(request, &titles);
}

int editor_titles_submit_descriptions(struct editor_request *request)
{
	return submit(request, &descriptions);
}
