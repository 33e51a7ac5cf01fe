#include "node/http/page/facts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/model/listing.h"
#include "catalog/model/property.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/http/page/map.h"
#include "node/http/page/names.h"
#include "node/http/page/prose.h"
#include "node/http/page/say.h"
#include "node/http/page/terms.h"

#define TERMS_MAX 40 /* keywords, themes: of each */

/* The English label of a property of the listing. */
static const char *label_of(const char *name)
{
	return catalog_property_find(CATALOG_PROPERTY_DATASET, name)->label;
}

static void begin_fact(struct node_page *page, const char *english)
{
	node_html_raw(&page->html, "<div><dt>");
	node_say_words(page, english);
	node_html_raw(&page->html, "</dt><dd>");
}

static void end_fact(struct node_page *page)
{
	node_html_raw(&page->html, "</dd></div>\n");
}

/* A URL as a link, anything else as text, called what it stands for where that is known. */
static void write_named(struct node_page *page, const char *text)
{
	char name[CATALOG_CONCEPT_NAME_BYTES];

	node_html_raw(&page->html, "<bdi>");
	node_html_link(&page->html, text,
		       catalog_concept_name(text, name) == 0 ? node_words_text(page->words, name)
							     : text);
	node_html_raw(&page->html, "</bdi>");
}

/* A text, or a list of texts. */
static void write_plain(struct node_page *page, const char *english,
			const struct catalog_value *value)
{
	bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
	size_t count = is_list ? catalog_value_count(value) : catalog_value_text(value) != NULL;

	if (count == 0)
		return;
	begin_fact(page, english);
	for (size_t i = 0; i < count && i < TERMS_MAX; i++) {
		const char *text =
			catalog_value_text(is_list ? catalog_value_at(value, i, NULL) : value);

		node_html_raw(&page->html, i > 0 ? "<br>" : "");
		if (text != NULL)
			write_named(page, text);
	}
	end_fact(page);
}

/* --- who ---------------------------------------------------------------------------------- */

static void write_agent(struct node_page *page, const struct catalog_value *agent)
{
	const char *url = catalog_value_get_text(agent, "url");
	const char *name =
		catalog_listing_text(catalog_value_get(agent, "name"), page->texts, NULL);

	if (url[0] == '\0')
		url = catalog_value_get_text(agent, "id");
	if (name == NULL && url[0] == '\0')
		return;
	node_html_raw(&page->html, "<p><bdi>");
	node_html_link(&page->html, url, name != NULL ? name : url);
	node_html_raw(&page->html, "</bdi></p>");
}

static void write_agents(struct node_page *page, const char *english,
			 const struct catalog_value *agents)
{
	if (catalog_value_count(agents) == 0)
		return;
	begin_fact(page, english);
	if (catalog_value_type(agents) == CATALOG_VALUE_MAP)
		write_agent(page, agents);
	for (size_t i = 0; catalog_value_type(agents) == CATALOG_VALUE_LIST &&
			   i < catalog_value_count(agents) && i < TERMS_MAX;
	     i++)
		write_agent(page, catalog_value_at(agents, i, NULL));
	end_fact(page);
}

static void write_email(struct node_page *page, const char *email)
{
	const char *address = strncasecmp(email, "mailto:", 7) == 0 ? email + 7 : email;

	if (address[0] == '\0')
		return;
	node_html_raw(&page->html, "<br><a dir=\"ltr\" href=\"mailto:");
	node_html_text(&page->html, address);
	node_html_raw(&page->html, "\">");
	node_html_text(&page->html, address);
	node_html_raw(&page->html, "</a>");
}

void node_facts_contacts(struct node_page *page, const struct catalog_value *contacts)
{
	for (size_t i = 0; i < catalog_value_count(contacts) && i < 5; i++) {
		const struct catalog_value *contact = catalog_value_at(contacts, i, NULL);
		const char *url = catalog_value_get_text(contact, "url"),
			   *phone = catalog_value_get_text(contact, "phone");

		node_html_raw(&page->html, "<p><bdi>");
		node_html_text(&page->html, catalog_value_get_text(contact, "name"));
		node_html_raw(&page->html, "</bdi>");
		write_email(page, catalog_value_get_text(contact, "email"));
		if (phone[0] != '\0')
			node_html_raw(&page->html, "<br>");
		node_html_text(&page->html, phone);
		if (url[0] != '\0') {
			node_html_raw(&page->html, "<br>");
			node_html_link(&page->html, url, url);
		}
		node_html_raw(&page->html, "</p>\n");
	}
}

/* --- when --------------------------------------------------------------------------------- */

void node_facts_rhythm(struct node_page *page, const struct catalog_value *listing)
{
	const char *frequency = catalog_value_get_text(listing, "frequency"),
		   *modified = catalog_value_get_text(listing, "modified");
	const char *word = catalog_frequency_find(frequency, strlen(frequency));
	const char *said = word != NULL ? node_words_text(page->words, word) : frequency;

	if (modified[0] == '\0')
		modified = catalog_value_get_text(listing, "issued");
	if (strcasecmp(frequency, "unknown") == 0)
		said = "";
	if (said[0] == '\0' && modified[0] == '\0')
		return;
	node_html_raw(&page->html, "<span>");
	if (said[0] != '\0' && modified[0] != '\0')
		NODE_SAY(page, "{rhythm}, last {ago}", NODE_SAY_TEXT("rhythm", said),
			 NODE_SAY_AGO("ago", modified));
	else if (modified[0] != '\0')
		NODE_SAY(page, "last changed {ago}", NODE_SAY_AGO("ago", modified));
	else
		node_html_text(&page->html, said);
	node_html_raw(&page->html, "</span> ");
}

static void write_date(struct node_page *page, const char *english, const char *date)
{
	if (date == NULL || date[0] == '\0')
		return;
	begin_fact(page, english);
	NODE_SAY(page, "{date}", NODE_SAY_DATE("date", date));
	end_fact(page);
}

/* A period as a bar on the years from 1900, or from where it begins, to this one or its end. */
static void write_bar(struct node_page *page, long start, long end)
{
	long this = 1970 + (long)(page->now_s / 31556952), from = 1900, to;

	if (start <= 0)
		start = end;
	if (end <= 0)
		end = this;
	if (start < 1 || end < start || end > 9999)
		return;
	from = start < from ? start : from;
	to = end > this ? end : this;
	node_html_raw(&page->html, "<svg class=\"span\" aria-hidden=\"true\" "
				   "preserveAspectRatio=\"none\" viewBox=\"0 0 ");
	node_html_print(&page->html, "%ld", to - from + 1);
	node_html_raw(&page->html,
		      " 1\"><rect class=\"all\" width=\"100%\" height=\"1\"/><rect x=\"");
	node_html_print(&page->html, "%ld", start - from);
	node_html_raw(&page->html, "\" width=\"");
	node_html_print(&page->html, "%ld", end - start + 1);
	node_html_raw(&page->html, "\" height=\"1\"/></svg>");
}

static void write_times(struct node_page *page, const struct catalog_value *times)
{
	if (catalog_value_count(times) == 0)
		return;
	begin_fact(page, label_of("temporal"));
	for (size_t i = 0; i < catalog_value_count(times) && i < 5; i++) {
		const struct catalog_value *time = catalog_value_at(times, i, NULL);
		const char *start = catalog_value_get_text(time, "start"),
			   *end = catalog_value_get_text(time, "end");

		node_html_raw(&page->html, "<p>");
		if (start[0] != '\0' && end[0] != '\0' && strcmp(start, end) == 0)
			NODE_SAY(page, "{date}", NODE_SAY_DATE("date", start));
		else if (start[0] != '\0' && end[0] != '\0')
			NODE_SAY(page, "{start} to {end}", NODE_SAY_DATE("start", start),
				 NODE_SAY_DATE("end", end));
		else if (start[0] != '\0')
			NODE_SAY(page, "since {start}", NODE_SAY_DATE("start", start));
		else if (end[0] != '\0')
			NODE_SAY(page, "until {end}", NODE_SAY_DATE("end", end));
		node_html_text(&page->html, start[0] != '\0' || end[0] != '\0' ? " " : "");
		node_html_text(&page->html, catalog_value_get_text(time, "text"));
		node_html_raw(&page->html, "</p>");
		write_bar(page, strtol(start, NULL, 10), strtol(end, NULL, 10));
	}
	end_fact(page);
}

/* --- where -------------------------------------------------------------------------------- */

static void write_places(struct node_page *page, const struct catalog_value *places)
{
	size_t written = 0;

	if (catalog_value_count(places) == 0)
		return;
	begin_fact(page, label_of("spatial"));
	for (size_t i = 0; i < catalog_value_count(places) && written < TERMS_MAX; i++) {
		const struct catalog_value *place = catalog_value_at(places, i, NULL);
		const char *country = catalog_value_get_text(place, "country");
		const char *name =
			catalog_listing_text(catalog_value_get(place, "name"), page->texts, NULL);

		if (country[0] == '\0' && name == NULL)
			continue;
		node_html_raw(&page->html, written++ > 0 ? "<br>" : "");
		if (name != NULL && strcasecmp(name, country) != 0) /* "KE" of Kenya */
			node_page_text(page, catalog_value_get(place, "name"));
		if (country[0] != '\0') {
			node_html_raw(&page->html, " <a");
			node_page_href_search(page, "country", country);
			node_html_raw(&page->html, ">");
			node_names_write(page, "country", country);
			node_html_raw(&page->html, "</a>");
		}
	}
	node_map_places(page, places);
	end_fact(page);
}

/* --- about what --------------------------------------------------------------------------- */

static void write_keywords(struct node_page *page, const struct catalog_value *map)
{
	size_t written = 0;

	if (catalog_value_count(map) == 0)
		return;
	begin_fact(page, label_of("keyword"));
	node_html_raw(&page->html, "<ul class=\"tags\">");
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const char *tag;
		const struct catalog_value *list = catalog_value_at(map, i, &tag);

		for (size_t k = 0; k < catalog_value_count(list) && written < TERMS_MAX; k++) {
			const char *word = catalog_value_text(catalog_value_at(list, k, NULL));

			node_html_raw(&page->html, "<li><a");
			node_page_tongue(page, tag);
			node_page_href_search(page, "keyword", word != NULL ? word : "");
			node_html_raw(&page->html, ">");
			node_html_text(&page->html, word);
			node_html_raw(&page->html, "</a></li>");
			written++;
		}
	}
	node_html_raw(&page->html, "</ul>");
	end_fact(page);
}

/* A theme by its English name, in room or not, if it has one: of a URL, a code ("gove") or its
 * label in some language. */
static const char *name_theme(const char *text, char room[CATALOG_CONCEPT_NAME_BYTES])
{
	const char *code;

	if (catalog_concept_name(text, room) == 0)
		return room;
	return catalog_theme_ask(text, strlen(text), &code) == CATALOG_THEME_CODE
		       ? catalog_theme_label(code)
		       : text;
}

/* Themes once each: catalogues give the URL and the label of the same. */
static void write_themes(struct node_page *page, const struct catalog_value *themes)
{
	struct catalog_value *written = catalog_value_new_map();

	if (catalog_value_count(themes) > 0 && written != NULL) {
		begin_fact(page, label_of("theme"));
		for (size_t i = 0; i < catalog_value_count(themes) && i < TERMS_MAX; i++) {
			const char *text = catalog_value_text(catalog_value_at(themes, i, NULL));
			char name[CATALOG_CONCEPT_NAME_BYTES];
			const char *called = text != NULL ? name_theme(text, name) : NULL;

			if (called == NULL || catalog_value_get(written, called) != NULL ||
			    catalog_value_set(written, called, catalog_value_new_null()) != 0)
				continue;
			node_html_raw(&page->html,
				      catalog_value_count(written) > 1 ? "<br><a" : "<a");
			node_page_href_search(page, "theme", text);
			node_html_raw(&page->html, " dir=\"auto\">");
			node_html_text(&page->html, node_words_text(page->words, called));
			node_html_raw(&page->html, "</a>");
		}
		end_fact(page);
	}
	catalog_value_free(written);
}

static void write_languages(struct node_page *page, const struct catalog_value *languages)
{
	if (catalog_value_count(languages) == 0)
		return;
	begin_fact(page, label_of("language"));
	for (size_t i = 0; i < catalog_value_count(languages) && i < TERMS_MAX; i++) {
		node_html_raw(&page->html, i > 0 ? "<br>" : "");
		node_names_write(page, "language",
				 catalog_value_text(catalog_value_at(languages, i, NULL)));
	}
	end_fact(page);
}

/* --- terms -------------------------------------------------------------------------------- */

/* Its name as a link, where it is known; else the source's words, whose links can be followed. */
static void write_licence_name(struct node_page *page, const char *text)
{
	struct catalog_licence licence;

	if (catalog_url_check(text) != 0 &&
	    catalog_licence_text_name(text, strlen(text), &licence) == 0 &&
	    licence.url[0] != '\0') {
		node_html_raw(&page->html, "<bdi>");
		node_html_link(&page->html, licence.url, licence.name);
		node_html_raw(&page->html, "</bdi>");
	} else if (strstr(text, "](http") != NULL) {
		node_prose_write(page, text);
	} else {
		write_named(page, text);
	}
}

/* Whether one may use it, why, and under which licence. */
static void write_licence(struct node_page *page, const struct catalog_value *listing,
			  const struct catalog_value *use)
{
	const char *licence = catalog_value_get_text(listing, "license");
	const struct catalog_value *because = catalog_value_get(use, "because");
	const char *by = catalog_value_get_text(because, "by");
	size_t uncut = strlen(by) > 3 ? strlen(by) - 3 : strlen(by); /* without "..." */

	node_html_raw(&page->html, "<div id=\"use\"><dt>");
	node_say_words(page, "May I use it?");
	node_html_raw(&page->html, "</dt><dd>");
	node_terms_write(page, use);
	/* Words of its own that are its licence stand below. */
	if (strcmp(catalog_value_get_text(because, "why"), "own-terms") != 0 ||
	    strncmp(by, licence, uncut) != 0) {
		node_html_raw(&page->html, "<p class=\"soft\">");
		node_terms_reason(page, because);
		node_html_raw(&page->html, "</p>");
	}
	node_terms_asked(page, because);
	end_fact(page);
	/* "notspecified" is none. */
	if (licence[0] == '\0' || strcmp(catalog_value_get_text(because, "why"), "unsaid") == 0)
		return;
	begin_fact(page, label_of("license"));
	write_licence_name(page, licence);
	end_fact(page);
}

static void write_access(struct node_page *page, const char *access)
{
	if (access[0] == '\0')
		return;
	begin_fact(page, label_of("accessRights"));
	node_names_write(page, "access", access);
	end_fact(page);
}

static void write_prose(struct node_page *page, const char *english,
			const struct catalog_value *map)
{
	const char *text = catalog_listing_text(map, page->texts, NULL);

	if (text == NULL)
		return;
	begin_fact(page, english);
	node_html_raw(&page->html, "<div dir=\"auto\">");
	node_prose_write(page, text);
	node_html_raw(&page->html, "</div>");
	end_fact(page);
}

/* A property whose type needs no code of its own; nothing for any other. */
static void write_property(struct node_page *page, const struct catalog_property *property,
			   const struct catalog_value *part)
{
	struct catalog_property_value found;
	enum catalog_property_type type = property->type;

	if (catalog_property_get(property, part, &found) != 0)
		return; /* out of memory: the page lacks this row */
	if (type == CATALOG_PROPERTY_DATE && !property->is_list)
		write_date(page, property->label, catalog_value_text(found.value));
	else if (type == CATALOG_PROPERTY_TEXT || type == CATALOG_PROPERTY_RIGHTS)
		write_prose(page, property->label, found.value);
	else if (property->extra_keys != NULL || type == CATALOG_PROPERTY_LINE ||
		 type == CATALOG_PROPERTY_TERM || type == CATALOG_PROPERTY_PHRASE ||
		 type == CATALOG_PROPERTY_URL)
		write_plain(page, property->label, found.value);
	catalog_value_free(found.owned);
}

void node_facts_write(struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");

	node_html_raw(&page->html, "<dl class=\"facts\">\n");
	write_licence(page, listing, catalog_value_get(show, "use"));
	write_access(page, catalog_value_get_text(listing, "accessRights"));
	write_agents(page, label_of("publisher"), catalog_value_get(listing, "publisher"));
	write_agents(page, label_of("creator"), catalog_value_get(listing, "creator"));
	if (catalog_value_count(catalog_value_get(listing, "contact")) > 0) {
		begin_fact(page, label_of("contact"));
		node_facts_contacts(page, catalog_value_get(listing, "contact"));
		end_fact(page);
	}
	write_times(page, catalog_value_get(listing, "temporal"));
	write_places(page, catalog_value_get(listing, "spatial"));
	write_themes(page, catalog_value_get(listing, "theme"));
	write_keywords(page, catalog_value_get(listing, "keyword"));
	write_languages(page, catalog_value_get(listing, "language"));
	for (const struct catalog_property *property =
		     catalog_property_table[CATALOG_PROPERTY_DATASET].properties;
	     property->name != NULL; property++)
		write_property(page, property, listing);
	node_html_raw(&page->html, "</dl>\n");
}
