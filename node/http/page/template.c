#include "node/http/page/template.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "node/http/page/highlight.h"
#include "node/http/page/page.h"
#include "node/http/page/prose.h"
#include "node/http/page/view.h"

/* Around a text in an attribute's sentence: FIRST STRONG ISOLATE, POP DIRECTIONAL ISOLATE. */
#define ISOLATE "\342\201\250"
#define POP     "\342\201\251"

struct renderer {
	struct node_page *page;
	struct node_html *html;
	const struct node_template *table;
	const char *name;                /* of the current template */
	struct catalog_buffer formatted; /* reused for each number and date */
	bool has_script;                 /* several partials may ask for it, but it must run once */
};

/* The values of the open sections, innermost first. */
struct scope {
	const struct node_view *view;
	const struct scope *outer;
	bool is_first; /* of the innermost list */
};

static void run(struct renderer *renderer, const struct node_template_op *ops, size_t count,
		const struct scope *scope);

/* --- names -------------------------------------------------------------------------------- */

static const struct node_view yes = {.kind = NODE_VIEW_FLAG, .text = "", .number = 1};

static const struct node_view *find_in_scope(const struct scope *scope, const char *key, size_t len)
{
	const struct node_view *view = NULL;

	for (; scope != NULL && view == NULL; scope = scope->outer)
		view = node_view_get(scope->view, key, len);
	return view;
}

/* The value of a name; NULL if it has none.  "state.open" is true if state is the text "open",
 * and "hits.length" if the list has items. */
static const struct node_view *find(const struct scope *scope, const char *name)
{
	const struct node_view *view;
	size_t len = strcspn(name, ".");

	if (len == 0)
		return scope->view;
	if (name[0] == '-') /* "-first" */
		return scope->is_first ? &yes : NULL;
	view = find_in_scope(scope, name, len);
	while (view != NULL && name[len] == '.') {
		name += len + 1;
		if (view->kind == NODE_VIEW_TEXT)
			return strcmp(view->text, name) == 0 ? &yes : NULL;
		if (view->kind == NODE_VIEW_LIST)
			return view->first != NULL && strcmp(name, "length") == 0 ? &yes : NULL;
		len = strcspn(name, ".");
		view = node_view_get(view, name, len);
	}
	return view;
}

static bool is_true(const struct node_view *view)
{
	return view != NULL &&
	       (view->kind == NODE_VIEW_MAP || view->number != 0 || view->text[0] != '\0');
}

/* --- values ------------------------------------------------------------------------------- */

/* A map, a list and a true flag have no text, so printing one is a bug.  The page is still sent,
 * but tests/timed.sh fails a test that has added a line to this file. */
static const char *text_of(const struct renderer *renderer, const struct node_view *view)
{
	bool is_wrong = view->kind == NODE_VIEW_MAP || view->kind == NODE_VIEW_LIST ||
			(view->kind == NODE_VIEW_FLAG && view->number != 0);
	const char *path = is_wrong ? getenv("_FEDCAT_TEMPLATE_FAULTS") : NULL;
	FILE *file = path != NULL ? fopen(path, "ae") : NULL;

	if (file != NULL) {
		(void)fprintf(file, "%s.html prints \"%s\", which is not a text or a number\n",
			      renderer->name, view->key != NULL ? view->key : ".");
		(void)fclose(file); /* only tests read it */
	}
	return view->text;
}

/* A value as text in the reader's locale, borrowed until the next call. */
static const char *format(struct renderer *renderer, const struct node_view *view)
{
	struct node_locale *locale = &renderer->page->locale;
	struct catalog_buffer *text = &renderer->formatted;
	int r = 0;

	text->len = 0;
	switch (view->kind) {
	case NODE_VIEW_MAP:
	case NODE_VIEW_LIST:
	case NODE_VIEW_FLAG:
	case NODE_VIEW_TEXT: return text_of(renderer, view);
	case NODE_VIEW_NUMBER: r = node_locale_number(locale, view->number, text); break;
	case NODE_VIEW_BYTES: r = node_locale_bytes(locale, view->number, text); break;
	case NODE_VIEW_DATE: r = node_locale_date(locale, view->text, false, text); break;
	case NODE_VIEW_SHORT_DATE: r = node_locale_short_date(locale, view->text, text); break;
	case NODE_VIEW_MOMENT: r = node_locale_date(locale, view->text, true, text); break;
	case NODE_VIEW_AGO:
		r = node_locale_ago(locale, view->text, renderer->page->now_s, text);
		break;
	}
	if (r == 0)
		r = catalog_buffer_append(text, "", 1);
	if (r != 0 && renderer->html->failed == 0)
		renderer->html->failed = r;
	return r == 0 ? (const char *)text->bytes : "";
}

/* Whether a URL is a path on this server.  Browsers read "//host", "/\host" and "/<tab>/host" as
 * another server. */
static bool is_local(const char *url)
{
	return url[0] == '/' &&
	       (url[1] == '\0' || ((unsigned char)url[1] > ' ' && url[1] != '/' && url[1] != '\\'));
}

static void write_prefix(struct renderer *renderer, const char *path)
{
	const struct node_page_reader *reader = &renderer->page->reader;

	node_html_text(renderer->html, reader->scope != NULL
					       ? node_http_scope_prefix(reader->scope, path)
					       : reader->prefix);
}

/* Keep a link to a search inside its frame.  Returns whether a parameter was added. */
static bool keep_frame(struct renderer *renderer, const char *url)
{
	if (!renderer->page->is_framed || url[0] != '/' || (url[1] != '\0' && url[1] != '?'))
		return false;
	node_html_raw(renderer->html, url[1] == '?' ? "&amp;embed=1" : "?embed=1");
	return true;
}

static void write_value(struct renderer *renderer, const struct node_view *view,
			enum node_template_position position)
{
	const char *text = view != NULL ? format(renderer, view) : "";
	struct node_html *html = renderer->html;
	char datetime[CATALOG_DATE_BYTES_MAX + 1];

	if (position == NODE_TEMPLATE_IN_URL) {
		node_html_segment(html, text);
	} else if (position == NODE_TEMPLATE_AS_URL) {
		if (is_local(text))
			write_prefix(renderer, text);
		node_html_text(html,
			       is_local(text) || node_html_is_safe(text) ? text : "about:invalid");
		keep_frame(renderer, text);
	} else if (position == NODE_TEMPLATE_IN_TEXT && view != NULL &&
		   view->kind >= NODE_VIEW_DATE) {
		catalog_date_whole(view->text, datetime);
		node_html_raw(html, "<time datetime=\"");
		node_html_text(html, datetime);
		node_html_raw(html, view->kind == NODE_VIEW_MOMENT ? "\" data-moment>" : "\">");
		node_html_text(html, text);
		node_html_raw(html, "</time>");
	} else {
		node_html_text(html, text);
	}
}

/* Append the reader's choice of language to a link, if that leads to a page. */
static void keep_language(struct renderer *renderer, const struct node_template_op *op)
{
	static const char *const others[] = {"/api/",     "/log/",         "/charter", "/feed",
					     "/metrics",  "/coverage.csv", "/oai",     "/ogc",
					     "/catalog.", "/data.json",    "/dcat-us", "/llms.txt"};
	const char *mark = keep_frame(renderer, op->text) ? "&amp;" : op->other;

	if (renderer->page->lang == NULL)
		return;
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		if (strncmp(op->text, others[i], strlen(others[i])) == 0)
			return;
	node_html_raw(renderer->html, mark);
	node_html_raw(renderer->html, "lang=");
	node_html_segment(renderer->html, renderer->page->lang);
}

/* --- sentences ---------------------------------------------------------------------------- */

/* Write the value of "{name}".  A text is isolated, so that an Arabic name does not reverse an
 * English sentence.  Returns whether there is a value. */
static bool write_place(struct renderer *renderer, const struct node_template_op *sentence,
			const struct scope *scope, const char *name, size_t len)
{
	const struct node_view *view = find_in_scope(scope, name, len);
	bool has_markup = sentence->position == NODE_TEMPLATE_IN_TEXT;

	if (view == NULL)
		return false;
	if (view->kind == NODE_VIEW_TEXT)
		node_html_raw(renderer->html, has_markup ? "<bdi>" : ISOLATE);
	write_value(renderer, view, sentence->position);
	if (view->kind == NODE_VIEW_TEXT)
		node_html_raw(renderer->html, has_markup ? "</bdi>" : POP);
	return true;
}

/* Write the tag for "<name>" or "</name>".  Returns whether the template defines it. */
static bool write_mark(struct renderer *renderer, const struct node_template_op *sentence,
		       const struct scope *scope, const char *name, size_t len)
{
	size_t slash = name[0] == '/';

	for (size_t i = 1; i <= sentence->number; i += 1 + sentence[i].number) {
		const struct node_template_op *mark = &sentence[i];

		if (strlen(mark->text) != len - slash ||
		    memcmp(mark->text, name + slash, len - slash) != 0)
			continue;
		if (slash)
			node_html_raw(renderer->html, mark->other);
		else
			run(renderer, mark + 1, mark->number, scope);
		return true;
	}
	return false;
}

static bool ends_in_full_stop(const struct node_view *view)
{
	size_t len = view != NULL ? strlen(view->text) : 0;

	return len > 0 && view->text[len - 1] == '.';
}

/* A translation is text: only the places and marks that the page defines are replaced in it. */
static void write_sentence(struct renderer *renderer, const struct node_template_op *op,
			   const struct scope *scope)
{
	const struct node_words *words = renderer->page->words;
	const struct node_view *count = op->other != NULL ? find(scope, "count") : NULL;
	const char *at = op->other != NULL ? node_words_plural(words, op->text, op->other,
							       count != NULL ? count->number : 0)
					   : node_words_text(words, op->text);
	bool has_stop = false; /* the last value, such as "B.V.", can also end the sentence */

	while (*at != '\0') {
		const char *end = *at == '{'   ? strchr(at, '}')
				  : *at == '<' ? strchr(at, '>')
					       : NULL;
		size_t len = end != NULL ? (size_t)(end - at) - 1 : 0;

		if (len > 0 && (*at == '{' ? write_place(renderer, op, scope, at + 1, len)
					   : write_mark(renderer, op, scope, at + 1, len))) {
			if (*at == '{')
				has_stop = ends_in_full_stop(find_in_scope(scope, at + 1, len));
			at = end + 1;
			if (has_stop && at[0] == '.' && (at[1] == '\0' || at[1] == ' '))
				at++;
			continue;
		}
		has_stop = false;
		len = 1 + strcspn(at + 1, "{<");
		node_html_text_n(renderer->html, at, len);
		at += len;
	}
}

/* --- helpers ------------------------------------------------------------------------------ */

/* JSON in a script element, in which no text can look like markup. */
static void write_jsonld(struct node_html *html, const char *json)
{
	node_html_raw(html, "<script type=\"application/ld+json\">");
	while (*json != '\0') {
		size_t len = strcspn(json, "\\<>&");

		node_html_raw_n(html, json, len);
		json += len;
		if (json[0] == '\\' && json[1] != '"') {
			len = json[1] == '\\' ? 2 : 1;
			node_html_raw_n(html, json, len);
			json += len;
		} else if (json[0] != '\0') {
			json += json[0] == '\\';
			node_html_print(html, "\\u%04x", (unsigned)*json++);
		}
	}
	node_html_raw(html, "</script>");
}

/* Write the start of a tag, followed by an asset's URL. */
static void begin_asset(struct renderer *renderer, const char *start, struct node_asset *asset)
{
	node_html_raw(renderer->html, start);
	write_prefix(renderer, NODE_ASSET_PATH);
	node_html_print(renderer->html, NODE_ASSET_PATH "%s?v=%s", asset->name,
			node_asset_prepare(asset)->version);
}

static void call_helper(struct renderer *renderer, const struct node_template_op *op,
			const struct scope *scope)
{
	const struct node_view *argument = op->text != NULL ? find(scope, op->text) : NULL;
	const char *text = argument != NULL ? text_of(renderer, argument) : "";
	const struct node_page *page = renderer->page;
	struct node_html *html = renderer->html;

	switch ((enum node_template_helper)op->number) {
	case NODE_TEMPLATE_MARKDOWN: node_prose_write(html, text); break;
	case NODE_TEMPLATE_DOCUMENT: node_prose_write_document(html, text); break;
	case NODE_TEMPLATE_AUTOLINK: node_prose_write_plain(html, text); break;
	case NODE_TEMPLATE_HIGHLIGHT:
		node_highlight_write(html,
				     is_true(find(scope, "translated")) ? &page->translations
									: &page->highlight,
				     text);
		break;
	case NODE_TEMPLATE_JSONLD: write_jsonld(html, text); break;
	case NODE_TEMPLATE_STYLESHEET:
		begin_asset(renderer, "<link rel=\"stylesheet\" href=\"", page->style);
		node_html_raw(html, "\">");
		if (page->accent[0] == '\0')
			break;
		node_html_raw(html, "<style>");
		node_html_raw(html, page->accent);
		node_html_raw(html, "</style>");
		break;
	case NODE_TEMPLATE_SCRIPT:
		if (renderer->has_script)
			break;
		renderer->has_script = true;
		begin_asset(renderer, "<script src=\"", page->script);
		node_html_raw(html, "\" integrity=\"");
		node_html_raw(html, page->script->hash);
		node_html_raw(html, "\"></script>");
		break;
	}
}

/* --- operations --------------------------------------------------------------------------- */

static void write_section(struct renderer *renderer, const struct node_template_op *op,
			  const struct scope *scope)
{
	const struct node_view *view = find(scope, op->text);

	if (is_true(view) != (op->code == NODE_TEMPLATE_SECTION))
		return;
	if (op->code == NODE_TEMPLATE_INVERTED || view->kind == NODE_VIEW_FLAG)
		run(renderer, op + 1, op->number, scope);
	else if (view->kind != NODE_VIEW_LIST)
		run(renderer, op + 1, op->number, &(struct scope){view, scope, scope->is_first});
	else
		for (const struct node_view *item = view->first; item != NULL; item = item->next)
			run(renderer, op + 1, op->number,
			    &(struct scope){item, scope, item == view->first});
}

/* The recursion is bounded: the compiler limits nesting and rejects cycles of partials. */
static void run(struct renderer *renderer, const struct node_template_op *ops, size_t count,
		const struct scope *scope)
{
	const char *name = renderer->name;

	for (size_t i = 0; i < count; i++) {
		const struct node_template_op *op = &ops[i];

		switch (op->code) {
		case NODE_TEMPLATE_TEXT:
			node_html_raw_n(renderer->html, op->text, op->number);
			break;
		case NODE_TEMPLATE_VALUE:
			write_value(renderer, find(scope, op->text), op->position);
			break;
		case NODE_TEMPLATE_SECTION:
		case NODE_TEMPLATE_INVERTED:
			write_section(renderer, op, scope);
			i += op->number;
			break;
		case NODE_TEMPLATE_PARTIAL:
			renderer->name = op->text;
			run(renderer, renderer->table[op->number].ops,
			    renderer->table[op->number].count, scope);
			renderer->name = name;
			break;
		case NODE_TEMPLATE_SENTENCE:
			write_sentence(renderer, op, scope);
			i += op->number;
			break;
		case NODE_TEMPLATE_MARK: break; /* only inside a sentence */
		case NODE_TEMPLATE_HELPER: call_helper(renderer, op, scope); break;
		case NODE_TEMPLATE_LANGUAGE: keep_language(renderer, op); break;
		case NODE_TEMPLATE_PREFIX:
			write_prefix(renderer, op[1].text); /* the literal start of the path */
			break;
		}
	}
}

void node_template_render(struct node_page *page, const struct node_template *table,
			  const char *name, const struct node_view *view)
{
	struct renderer renderer = {
		.page = page, .html = &page->html, .table = table, .name = name};

	while (table->name != NULL && strcmp(table->name, name) != 0)
		table++;
	if (page->html.failed == 0 && (view == NULL || view->arena->failed != 0))
		page->html.failed = -ENOMEM;
	if (page->html.failed == 0 && table->name == NULL)
		page->html.failed = -ENOENT;
	if (page->html.failed == 0)
		run(&renderer, table->ops, table->count, &(struct scope){.view = view});
	catalog_buffer_close(&renderer.formatted);
}
