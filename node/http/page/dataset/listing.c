#include "node/http/page/dataset/listing.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/model/listing.h"
#include "catalog/base/value_get.h"
#include "catalog/model/translations.h"
#include "node/answer/trust.h"
#include "node/http/page/dataset/facts.h"
#include "node/http/page/dataset/files.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/dataset/report.h"
#include "node/http/page/dataset/snippet.h"
#include "node/http/page/dataset/versions.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"
#include "node/http/reply.h"

#define LIKE       5   /* other datasets like it */
#define LONG_TITLE 140 /* bytes: longer ones stand in smaller letters */
#define LONG_TEXT  500 /* bytes: a longer description is folded, so that the action is near */

/* Add a property in the reader's language.  A machine translation has the original beside it. */
static void add_text(const struct node_page *page, const struct catalog_value *listing,
		     const char *property, const char *key, const char *original_key,
		     size_t long_bytes)
{
	const struct catalog_value *texts = catalog_value_get(listing, property);
	const char *tag = "", *text = catalog_listing_text(texts, page->texts, &tag);
	struct catalog_translation one;
	struct node_view *view;

	if (!catalog_translations_find(listing, property, page->texts, &one)) {
		node_page_text(page, page->view, key, texts, long_bytes);
		return;
	}
	view = node_view_map(page->view, key);
	node_view_text(view, "text", one.text);
	node_page_lang(view, one.to);
	node_view_flag(view, "long", strlen(one.text) > long_bytes);
	node_page_original(view, original_key, text, tag, one.from);
}

static void add_heading(const struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *title = catalog_value_get(listing, "title");

	if (catalog_listing_text(title, page->texts, NULL) != NULL)
		add_text(page, listing, "title", "heading", "original_title", LONG_TITLE);
	else
		node_view_text(node_view_map(page->view, "heading"), "text",
			       catalog_value_get_text(show, "id"));
}

static void add_language(struct node_view *list, const char *tag, const char *title,
			 const char *description)
{
	struct node_view *view = node_view_map(list, NULL);

	node_page_lang(view, tag);
	node_view_text(view, "title", title);
	node_view_text(view, "text", description);
}

/* Title and description in all languages but those shown: a catalogue may translate one alone. */
static void add_other_languages(const struct node_page *page, const struct catalog_value *listing)
{
	const struct catalog_value *title = catalog_value_get(listing, "title");
	const struct catalog_value *description = catalog_value_get(listing, "description");
	const char *shown = "", *described = "", *tag, *text;
	struct node_view *list = node_view_list(page->view, "languages");

	(void)catalog_listing_text(title, page->texts, &shown); /* for its tag */
	(void)catalog_listing_text(description, page->texts, &described);
	if (catalog_value_count(title) < 2 && catalog_value_count(description) < 2)
		return;
	node_view_flag(page->view, "multilingual", true);
	for (size_t i = 0; i < catalog_value_count(title); i++) {
		text = catalog_value_text(catalog_value_at(title, i, &tag));
		if (strcmp(tag, shown) != 0)
			add_language(list, tag, text,
				     catalog_value_text(catalog_value_get(description, tag)));
	}
	for (size_t i = 0; i < catalog_value_count(description); i++) {
		text = catalog_value_text(catalog_value_at(description, i, &tag));
		if (strcmp(tag, described) != 0 &&
		    (strcmp(tag, shown) == 0 || catalog_value_get(title, tag) == NULL))
			add_language(list, tag, NULL, text);
	}
}

/* A part of the listing that has no section of its own, as JSON. */
static void add_json(struct node_view *view, const struct catalog_value *listing, const char *key)
{
	const struct catalog_value *value = catalog_value_get(listing, key);
	struct catalog_value *rest = NULL;
	struct catalog_buffer json = {0};

	if (catalog_value_get(value, CATALOG_TRANSLATIONS_KEY) != NULL &&
	    (value = rest = catalog_value_clone(value)) != NULL)
		catalog_value_free(catalog_value_take(rest, CATALOG_TRANSLATIONS_KEY));
	if (catalog_value_count(value) > 0)
		node_page_take(view, key, &json,
			       catalog_json_write(value, CATALOG_JSON_INDENTED, &json));
	catalog_value_free(rest);
}

/* The data that the pages of current and withdrawn listings share: the member, the proof, the
 * history and similar datasets. */
static void add_common(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *member = catalog_value_get(show, "member");
	struct node_view *view = page->view;
	char file_id[CATALOG_ID_BYTES_MAX + 1];

	node_view_copy(
		node_names_add_member(page, view, "owner", catalog_value_get_text(member, "name")),
		catalog_value_get(answers->member, "details"), "other_title");
	node_view_copy(view, show, "id verified");
	(void)snprintf(file_id, sizeof file_id, "%s", catalog_value_get_text(show, "id"));
	node_http_reply_file_id(file_id);
	node_view_text(view, "file_id", file_id);
	node_page_terminator(view, CATALOG_ADDRESS_API, catalog_value_get_text(show, "id"));
	node_view_text(view, "member", catalog_value_get_text(member, "title"));
	node_view_time(view, "date", NODE_VIEW_DATE,
		       catalog_value_get_text(catalog_value_get(show, "entry"), "time"));
	node_view_text(view, "why", catalog_value_get_text(show, "verification"));
	node_view_flag(view, "forked",
		       strcmp(catalog_value_get_text(member, "state"), "forked") == 0);
	if (catalog_value_get_bool(member, "old") && node_trust_is_hosted(member))
		node_view_flag(view, "overdue", true);
	else if (catalog_value_get_bool(member, "old"))
		node_view_time(node_view_map(view, "silent"), "date", NODE_VIEW_DATE,
			       catalog_value_get_text(member, "current"));
	node_versions_add(page, answers->history);
	node_hits_add_titles(page, view, catalog_value_get(answers->like, "hits"), LIKE);
}

bool node_listing_add(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	struct node_view *view = page->view;
	bool needs_contact = node_files_add(page, show);

	add_common(page, answers);
	add_heading(page, show);
	node_terms_add_statement(page, view, catalog_value_get(show, "use"), listing);
	add_text(page, listing, "description", "description", "original_text", LONG_TEXT);
	add_other_languages(page, listing);
	node_view_text(view, "citation", answers->cite);
	node_page_reference(view, catalog_value_get_text(catalog_value_get(show, "member"), "name"),
			    catalog_value_get_text(show, "id"));
	node_facts_add(page, show, catalog_value_get(answers->member, "details"));
	add_json(view, listing, "extra");
	add_json(view, listing, "original");
	return needs_contact;
}

void node_listing_write(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	const char *title =
		catalog_listing_text(catalog_value_get(listing, "title"), page->texts, NULL);

	if (node_listing_add(page, answers) ||
	    catalog_value_get_bool(catalog_value_get(answers->show, "terms"), "requestable"))
		node_report_add_request(page, answers, title);
	node_snippet_add(page, answers);
	node_report_add(page, answers, title);
	node_page_render(page, "listing", title != NULL ? title : "");
}

void node_listing_write_gone(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *versions = catalog_value_get(answers->history, "versions");
	const char *title = "";

	/* As it was called last, if that is still here. */
	for (size_t i = 0; i < catalog_value_count(versions) && title[0] == '\0'; i++)
		title = catalog_value_get_text(catalog_value_at(versions, i, NULL), "title");
	add_common(page, answers);
	node_view_flag(page->view, "gone", true);
	node_view_text(page->view, "last_title", title);
	node_report_add(page, answers, title);
	node_versions_add_reason(page, page->view, catalog_value_get_text(answers->show, "reason"));
	node_page_render(
		page, "withdrawn",
		node_words_text(page->words, NODE_WORDS("This dataset has been withdrawn")));
}
