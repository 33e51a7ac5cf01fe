#include "node/http/page/listing.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/model/listing.h"
#include "catalog/base/value_get.h"
#include "node/http/page/facts.h"
#include "node/http/page/files.h"
#include "node/http/page/hits.h"
#include "node/http/page/past.h"
#include "node/http/page/prose.h"
#include "node/http/page/say.h"
#include "node/http/page/terms.h"

#define LIKE       5   /* other datasets like it */
#define LONG_TITLE 140 /* bytes: longer ones stand in smaller letters */

/* --- above -------------------------------------------------------------------------------- */

static void write_head(struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *publisher = catalog_value_get(listing, "publisher");
	const struct catalog_value *member = catalog_value_get(show, "member");
	const char *name =
		catalog_listing_text(catalog_value_get(publisher, "name"), page->texts, NULL);
	const char *tag = NULL;
	const char *title =
		catalog_listing_text(catalog_value_get(listing, "title"), page->texts, &tag);

	node_html_raw(&page->html, "<p class=\"above\">");
	node_page_member(page, catalog_value_get_text(member, "name"));
	node_html_raw(&page->html, title != NULL && strlen(title) > LONG_TITLE
					   ? "</p>\n<h1 class=\"long\""
					   : "</p>\n<h1");
	node_page_tongue(page, tag);
	node_html_raw(&page->html, ">");
	node_html_text(&page->html, title != NULL ? title : catalog_value_get_text(show, "id"));
	node_html_raw(&page->html, "</h1>\n<p class=\"below\">");
	if (name != NULL && strcasecmp(name, catalog_value_get_text(member, "title")) != 0) {
		node_html_raw(&page->html, "<span>");
		node_page_text(page, catalog_value_get(publisher, "name"));
		node_html_raw(&page->html, "</span> ");
	}
	node_facts_rhythm(page, listing);
	node_html_raw(&page->html, "<a href=\"#use\">"); /* why: on a telephone that is below */
	node_terms_write(page, catalog_value_get(show, "use"));
	node_html_raw(&page->html, "</a></p>\n");
}

static void write_description(struct node_page *page, const struct catalog_value *listing)
{
	const char *tag = NULL;
	const char *text =
		catalog_listing_text(catalog_value_get(listing, "description"), page->texts, &tag);

	if (text == NULL)
		return;
	node_html_raw(&page->html, "<section><h2 class=\"unseen\">");
	node_say_words(page, "Description");
	node_html_raw(&page->html, "</h2>\n<div class=\"prose\"");
	node_page_tongue(page, tag);
	node_html_raw(&page->html, ">\n");
	node_prose_write(page, text);
	node_html_raw(&page->html, "</div></section>\n");
}

/* Title and description in one language, as far as there are any. */
static void write_language(struct node_page *page, const char *tag, const char *title,
			   const char *description)
{
	node_html_raw(&page->html, "<div class=\"prose\"");
	node_page_tongue(page, tag);
	node_html_raw(&page->html, ">");
	if (title != NULL) {
		node_html_raw(&page->html, "<p><b>");
		node_html_text(&page->html, title);
		node_html_raw(&page->html, "</b></p>\n");
	}
	if (description != NULL)
		node_prose_write(page, description);
	node_html_raw(&page->html, "</div>\n");
}

/* Title and description in all languages but those shown: a catalogue may translate one alone. */
static void write_other_languages(struct node_page *page, const struct catalog_value *listing)
{
	const struct catalog_value *title = catalog_value_get(listing, "title");
	const struct catalog_value *description = catalog_value_get(listing, "description");
	const char *shown = "", *described = "", *tag, *text;

	(void)catalog_listing_text(title, page->texts, &shown); /* for its tag */
	(void)catalog_listing_text(description, page->texts, &described);
	if (catalog_value_count(title) < 2 && catalog_value_count(description) < 2)
		return;
	node_html_raw(&page->html, "<details><summary>");
	node_say_words(page, "In other languages");
	node_html_raw(&page->html, "</summary>\n");
	for (size_t i = 0; i < catalog_value_count(title); i++) {
		text = catalog_value_text(catalog_value_at(title, i, &tag));
		if (strcmp(tag, shown) != 0)
			write_language(page, tag, text,
				       catalog_value_text(catalog_value_get(description, tag)));
	}
	for (size_t i = 0; i < catalog_value_count(description); i++) {
		text = catalog_value_text(catalog_value_at(description, i, &tag));
		if (strcmp(tag, described) != 0 &&
		    (strcmp(tag, shown) == 0 || catalog_value_get(title, tag) == NULL))
			write_language(page, tag, NULL, text);
	}
	node_html_raw(&page->html, "</details>\n");
}

/* --- citing ------------------------------------------------------------------------------- */

static void write_cite(struct node_page *page, const struct catalog_value *show, const char *cite)
{
	/* For programs that keep references (node/http/export/cite.h). */
	static const struct {
		const char *tail, *name;
	} forms[] = {{".bib", "BibTeX"}, {".ris", "RIS"}, {".csl.json", "CSL-JSON"}};

	node_html_raw(&page->html, "<section class=\"citing\"><h2>");
	node_say_words(page, "Cite");
	node_html_raw(&page->html, "</h2>\n");
	node_html_raw(&page->html, "<p class=\"command\"><cite dir=\"auto\">");
	node_html_text(&page->html, cite);
	node_html_raw(&page->html, "</cite>");
	node_page_copy(page);
	node_html_raw(&page->html, "</p>\n");
	node_html_raw(&page->html, "<p class=\"take\">");
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		node_html_raw(&page->html, "<a");
		node_page_href_listing(
			page, catalog_value_get_text(catalog_value_get(show, "member"), "name"),
			catalog_value_get_text(show, "id"), forms[i].tail);
		node_html_raw(&page->html, ">");
		node_html_raw(&page->html, forms[i].name);
		node_html_raw(&page->html, "</a> ");
	}
	node_page_reference(page, catalog_value_get_text(catalog_value_get(show, "member"), "name"),
			    catalog_value_get_text(show, "id"));
	node_html_raw(&page->html, "</p></section>\n");
}

/* --- proof -------------------------------------------------------------------------------- */

/* A link of the API to this listing, or to what is below it. */
static void print_api(const struct catalog_value *show, const char *tail,
		      struct catalog_buffer *target, struct node_page *page)
{
	struct node_html path = {.buffer = target};

	node_html_raw(&path, "/api/v1/listings/");
	node_html_segment(&path, catalog_value_get_text(catalog_value_get(show, "member"), "name"));
	node_html_raw(&path, "/");
	node_html_segment(&path, catalog_value_get_text(show, "id"));
	node_html_raw(&path, tail);
	if (path.failed == 0)
		path.failed = catalog_buffer_append(target, "", 1);
	if (path.failed != 0)
		page->html.failed = path.failed;
}

/* Whether its member could have said something newer that is not here. */
static void write_freshness(struct node_page *page, const struct catalog_value *member)
{
	const char *current = catalog_value_get_text(member, "current");

	if (strcmp(catalog_value_get_text(member, "state"), "forked") == 0) {
		node_html_raw(&page->html, "<p class=\"bad\">");
		NODE_SAY(page,
			 "This member has signed two histories of its catalogue. What is shown was "
			 "here "
			 "before that was known; others may have been shown something else. "
			 "<members>See the members</members>.",
			 NODE_SAY_LINK("members", "/members"));
		node_html_raw(&page->html, "</p>\n");
	} else if (catalog_value_get_bool(member, "old")) {
		node_html_raw(&page->html, "<p class=\"warn\">");
		if (current[0] != '\0')
			NODE_SAY(page,
				 "Its publisher's node has been silent since {date}: there may be "
				 "something newer.",
				 NODE_SAY_DATE("date", current));
		else
			node_say_words(page,
				       "Its publisher's node has not been heard from: there may be "
				       "something newer.");
		node_html_raw(&page->html, "</p>\n");
	}
}

static void write_proof(struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *member = catalog_value_get(show, "member");
	const char *title = catalog_value_get_text(member, "title");
	bool is_good = catalog_value_get_bool(show, "verified");
	struct catalog_buffer receipt = {0};

	print_api(show, "/receipt", &receipt, page);
	node_html_raw(&page->html, is_good ? "<section class=\"proof\" id=\"proof\"><h2>"
					   : "<section class=\"proof not\" id=\"proof\"><h2>");
	node_say_words(page, "Proof");
	node_html_raw(&page->html, "</h2>\n<p>");
	if (is_good)
		NODE_SAY(page, "Signed by {member} on {date}, and checked just now.",
			 NODE_SAY_TEXT("member", title),
			 NODE_SAY_DATE("date", catalog_value_get_text(
						       catalog_value_get(show, "entry"), "time")));
	else
		NODE_SAY(page, "Not verified: said to be by {member}. {why}",
			 NODE_SAY_TEXT("member", title),
			 NODE_SAY_TEXT("why", catalog_value_get_text(show, "verification")));
	node_html_raw(&page->html, " ");
	NODE_SAY(
		page,
		"Take <receipt>the receipt</receipt> and <charter>the charter</charter> along, and "
		"anybody can check it without this node:",
		NODE_SAY_LINK("receipt", receipt.len > 0 ? (const char *)receipt.bytes : "/"),
		NODE_SAY_LINK("charter", "/charter"));
	node_html_raw(&page->html, "</p>\n<p class=\"command\"><code dir=\"ltr\">fedcat verify "
				   "FILE.tlog-proof --charter charter</code>");
	node_page_copy(page);
	node_html_raw(&page->html, "</p>\n");
	write_freshness(page, member);
	node_html_raw(&page->html, "</section>\n");
	catalog_buffer_close(&receipt);
}

/* --- the rest ----------------------------------------------------------------------------- */

static void write_like(struct node_page *page, const struct catalog_value *like)
{
	const struct catalog_value *hits = catalog_value_get(like, "hits");

	if (catalog_value_count(hits) == 0)
		return;
	node_html_raw(&page->html, "<section class=\"like\"><h2>");
	node_say_words(page, "Others like it");
	node_html_raw(&page->html, "</h2>\n");
	node_hits_write_short(page, hits, LIKE);
	node_html_raw(&page->html, "</section>\n");
}

/* What has no place of its own on the page, as it is. */
static void write_rest(struct node_page *page, const char *english,
		       const struct catalog_value *value)
{
	struct catalog_buffer json = {0};
	int r;

	if (catalog_value_count(value) == 0)
		return;
	r = catalog_json_write(value, CATALOG_JSON_INDENTED, &json);
	if (r == 0)
		r = catalog_buffer_append(&json, "", 1);
	if (r == 0) {
		node_html_raw(&page->html, "<details><summary>");
		node_say_words(page, english);
		node_html_raw(&page->html, "</summary><pre dir=\"auto\" tabindex=\"0\">");
		node_html_text(&page->html, (const char *)json.bytes);
		node_html_raw(&page->html, "</pre></details>\n");
	} else if (page->html.failed == 0) {
		page->html.failed = r;
	}
	catalog_buffer_close(&json);
}

void node_listing_write(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const char *title =
		catalog_listing_text(catalog_value_get(listing, "title"), page->texts, NULL);
	struct catalog_buffer json = {0};

	node_page_begin(page, NODE_PAGE_OTHER, title != NULL ? title : "");
	node_html_raw(&page->html, "<article class=\"listing\">\n");
	write_head(page, show);
	node_html_raw(&page->html, "<div class=\"text\">\n");
	node_files_write(page, listing, catalog_value_get(show, "member"));
	write_description(page, listing);
	write_other_languages(page, listing);
	write_cite(page, show, answers->cite);
	/* Beside the text, or on a telephone between it and what few will read. */
	node_html_raw(&page->html, "</div>\n<aside><h2 class=\"unseen\">");
	node_say_words(page, "About it");
	node_html_raw(&page->html, "</h2>\n");
	node_facts_write(page, show);
	node_html_raw(&page->html, "</aside>\n<div class=\"text\">\n");
	node_past_write(page, answers->history);
	write_proof(page, show);
	write_like(page, answers->like);
	write_rest(page, NODE_WORDS("What else the source said"),
		   catalog_value_get(listing, "extra"));
	write_rest(page, NODE_WORDS("What was repaired, as it was before"),
		   catalog_value_get(listing, "original"));
	print_api(show, "", &json, page);
	node_html_raw(&page->html, "<p class=\"soft\">");
	NODE_SAY(page, "<json>This dataset as JSON</json>",
		 NODE_SAY_LINK("json", json.len > 0 ? (const char *)json.bytes : "/"));
	node_html_raw(&page->html, "</p>\n</div>\n</article>\n");
	node_page_end(page);
	catalog_buffer_close(&json);
}

void node_listing_write_gone(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *versions = catalog_value_get(answers->history, "versions");
	const char *reason = catalog_value_get_text(show, "reason"),
		   *time = catalog_value_get_text(catalog_value_get(show, "entry"), "time"),
		   *member = catalog_value_get_text(catalog_value_get(show, "member"), "title");
	const char *title = "";
	struct catalog_buffer words = {0};

	/* As it was called last, if that is still here. */
	for (size_t i = 0; i < catalog_value_count(versions) && title[0] == '\0'; i++)
		title = catalog_value_get_text(catalog_value_at(versions, i, NULL), "title");
	if (node_say_plain(page, "This dataset was withdrawn", NULL, &words) != 0 ||
	    catalog_buffer_append(&words, "", 1) != 0) {
		page->html.failed = -ENOMEM;
		return;
	}
	node_page_begin(page, NODE_PAGE_OTHER, (const char *)words.bytes);
	node_html_raw(&page->html, "<article class=\"listing gone\">\n<p class=\"above\">");
	node_page_member(page, catalog_value_get_text(catalog_value_get(show, "member"), "name"));
	node_html_raw(&page->html, "</p>\n<h1>");
	node_say_words(page, "This dataset was withdrawn");
	node_html_raw(&page->html, "</h1>\n<div class=\"text\">");
	if (title[0] != '\0') {
		node_html_raw(&page->html, "<p dir=\"auto\"><b>");
		node_html_text(&page->html, title);
		node_html_raw(&page->html, "</b></p>\n");
	}
	node_html_raw(&page->html, "<p>");
	if (reason[0] != '\0')
		NODE_SAY(page, "{member} withdrew it on {date}: {reason}",
			 NODE_SAY_TEXT("member", member), NODE_SAY_DATE("date", time),
			 NODE_SAY_TEXT("reason", node_words_text(page->words, reason)));
	else
		NODE_SAY(page, "{member} withdrew it on {date} and gave no reason.",
			 NODE_SAY_TEXT("member", member), NODE_SAY_DATE("date", time));
	node_html_raw(&page->html, "</p>\n");
	node_past_write(page, answers->history);
	write_proof(page, show);
	write_like(page, answers->like);
	node_html_raw(&page->html, "</div>\n</article>\n");
	node_page_end(page);
	catalog_buffer_close(&words);
}
