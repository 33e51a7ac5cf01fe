#include "node/http/page/form.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/search/index/facets.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/map.h"
#include "node/http/page/say.h"

#define PART_BYTES_MAX 80 /* of a field that is part of a parameter */

/* What else a search has, and goes along unseen. */
static const char *const unseen[] = {CATALOG_INDEX_FACETS_NAMES "usage",
				     "since",
				     "time",
				     "bbox",
				     "box",
				     "sort",
				     "limit",
				     "lang"};
#define UNSEEN (sizeof unseen / sizeof unseen[0])

static void write_hidden(struct node_page *page, const char *name, const char *value)
{
	for (size_t len; value != NULL && *value != '\0'; value += len + (value[len] == '\n')) {
		char line[NODE_HTTP_REQUEST_TARGET_MAX]; /* facets have one value a line */

		len = strcspn(value, "\n");
		(void)snprintf(line, sizeof line, "%.*s", (int)len, value); /* it fits */
		node_html_raw(&page->html, "<input type=\"hidden\" name=\"");
		node_html_raw(&page->html, name);
		node_html_raw(&page->html, "\" value=\"");
		node_html_text(&page->html, line);
		node_html_raw(&page->html, "\">");
	}
}

void node_form_find(struct node_page *page)
{
	node_html_raw(&page->html, "<form action=\"/\" role=\"search\" class=\"find\">\n<input "
				   "type=\"search\" name=\"q\" id=\"q\" value=\"");
	node_html_text(&page->html, node_page_parameter(page, "q"));
	node_html_raw(&page->html, "\" dir=\"auto\" maxlength=\"400\" list=\"words\" "
				   "autocomplete=\"off\"");
	node_say_attribute(page, "aria-label", "Search the catalogue");
	node_say_attribute(page, "placeholder", "Search the catalogue");
	node_html_raw(&page->html, "><datalist id=\"words\"></datalist>");
	for (size_t i = 0; i < UNSEEN && page->search != NULL; i++)
		write_hidden(page, unseen[i], node_page_parameter(page, unseen[i]));
	if (page->search == NULL)
		write_hidden(page, "lang", page->lang);
	node_html_raw(&page->html, "<button>");
	node_say_words(page, "Search");
	node_html_raw(&page->html, "</button></form>\n");
}

/* --- fields ------------------------------------------------------------------------------- */

/* The attributes, which are ours, come with what a field has in it. */
static void write_field(struct node_page *page, const char *english, const char *name,
			const char *value, const char *attributes)
{
	node_html_raw(&page->html, "<label>");
	node_say_words(page, english);
	node_html_raw(&page->html, "<input dir=\"ltr\" name=\"");
	node_html_raw(&page->html, name);
	node_html_raw(&page->html, "\" value=\"");
	node_html_text(&page->html, value);
	node_html_raw(&page->html, "\" ");
	node_html_raw(&page->html, attributes);
	node_html_raw(&page->html, "></label>\n");
}

static void begin_fields(struct node_page *page, const char *english)
{
	node_html_raw(&page->html, "<fieldset><legend>");
	node_say_words(page, english);
	node_html_raw(&page->html, "</legend>\n");
}

/* Copy what is of text before the separator to part; return what comes after it. */
static const char *cut(const char *text, const char *separator, char part[PART_BYTES_MAX])
{
	const char *end = strstr(text, separator);
	size_t len = end != NULL ? (size_t)(end - text) : strlen(text);

	if (len >= PART_BYTES_MAX)
		len = PART_BYTES_MAX - 1;
	memcpy(part, text, len);
	part[len] = '\0';
	return end != NULL ? end + strlen(separator) : "";
}

static void write_time(struct node_page *page)
{
	char from[PART_BYTES_MAX], to[PART_BYTES_MAX];
	const char *rest = cut(node_page_parameter(page, "time"), "..", from);

	(void)cut(rest, "..", to);
	if (strstr(node_page_parameter(page, "time"), "..") == NULL)
		memcpy(to, from, sizeof to); /* one year is from and to */
	begin_fields(page, NODE_WORDS("Time covered"));
	write_field(page, NODE_WORDS("from"), "from", from,
		    "maxlength=\"30\" placeholder=\"1990\"");
	write_field(page, NODE_WORDS("until"), "to", to,
		    "maxlength=\"30\" placeholder=\"2000-12\"");
	write_field(page, NODE_WORDS("changed since"), "since", node_page_parameter(page, "since"),
		    "maxlength=\"30\" placeholder=\"2026-01-31\"");
	node_html_raw(&page->html, "</fieldset>\n");
}

static void write_box(struct node_page *page)
{
	static const struct {
		const char *name, *english, *example;
	} sides[] = {{"west", NODE_WORDS("west"), "33.9"},
		     {"south", NODE_WORDS("south"), "-4.7"},
		     {"east", NODE_WORDS("east"), "41.9"},
		     {"north", NODE_WORDS("north"), "5.0"}};
	const char *rest = node_page_parameter(page, "bbox");

	begin_fields(page, NODE_WORDS("Area covered, in degrees"));
	for (size_t i = 0; i < 4; i++) {
		char side[PART_BYTES_MAX], attributes[80];

		rest = cut(rest, ",", side);
		(void)snprintf(attributes, sizeof attributes,
			       "inputmode=\"decimal\" maxlength=\"12\" placeholder=\"%s\"",
			       sides[i].example); /* it fits */
		write_field(page, sides[i].english, sides[i].name, side, attributes);
	}
	node_html_raw(&page->html, "<label class=\"check\"><input type=\"checkbox\" name=\"box\" "
				   "value=\"within\"");
	if (strcmp(node_page_parameter(page, "box"), "within") == 0)
		node_html_raw(&page->html, " checked");
	node_html_raw(&page->html, "> ");
	node_say_words(page, "nothing outside it");
	node_html_raw(&page->html, "</label>\n</fieldset>\n");
}

/* Purpose and country of a usage parameter, and the word before them that says which answer is
 * wanted. */
static const char *split_usage(const char *usage, struct catalog_use_text *ret_text)
{
	static const char *const words[] = {"yes", "no", "unknown"};
	struct catalog_odrl_question question;
	const char *wanted = words[0];

	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		size_t len = strlen(words[i]);

		if (strncmp(usage, words[i], len) == 0 && usage[len] == ':') {
			wanted = words[i];
			usage += len + 1;
			break;
		}
	}
	memset(ret_text, 0, sizeof *ret_text);
	if (catalog_use_question(usage, ret_text, &question) != 0)
		memset(ret_text, 0, sizeof *ret_text);
	return wanted;
}

static void write_usage(struct node_page *page)
{
	static const char *const answers[][2] = {{"yes", NODE_WORDS("yes")},
						 {"no", NODE_WORDS("no")},
						 {"unknown", NODE_WORDS("not clear")}};
	static const char *const purposes[] = {NODE_WORDS("research"), NODE_WORDS("commercial"),
					       NODE_WORDS("education")};
	struct catalog_use_text text;
	const char *wanted = split_usage(node_page_parameter(page, "usage"), &text);

	begin_fields(page, NODE_WORDS("May I use it?"));
	write_field(page, NODE_WORDS("for"), "purpose", text.purpose,
		    "maxlength=\"60\" placeholder=\"research\" list=\"purposes\"");
	for (size_t i = 0; text.country[i] != '\0'; i++)
		text.country[i] = (char)toupper((unsigned char)text.country[i]);
	write_field(page, NODE_WORDS("in the country"), "where", text.country,
		    "maxlength=\"2\" pattern=\"[A-Za-z]{2}\" placeholder=\"KE\"");
	node_html_raw(&page->html, "<label>");
	node_say_words(page, "answer");
	node_html_raw(&page->html, "<select name=\"may\">");
	for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
		node_html_raw(&page->html, "<option value=\"");
		node_html_raw(&page->html, answers[i][0]);
		node_html_raw(&page->html,
			      strcmp(answers[i][0], wanted) == 0 ? "\" selected>" : "\">");
		node_say_words(page, answers[i][1]);
		node_html_raw(&page->html, "</option>");
	}
	node_html_raw(&page->html, "</select></label>\n<datalist id=\"purposes\">");
	for (size_t i = 0; i < sizeof purposes / sizeof *purposes; i++) {
		node_html_raw(&page->html, "<option value=\"");
		node_html_raw(&page->html, purposes[i]);
		node_html_raw(&page->html, "\">");
		node_say_words(page, purposes[i]);
		node_html_raw(&page->html, "</option>");
	}
	node_html_raw(&page->html, "</datalist>\n</fieldset>\n");
}

/* Whether a field of this form says it. */
static bool has_field(const char *name)
{
	static const char *const fields[] = {"usage", "since", "time", "bbox", "box"};

	for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
		if (strcmp(fields[i], name) == 0)
			return true;
	return false;
}

void node_form_refine(struct node_page *page)
{
	node_html_raw(&page->html, "<details class=\"refine\"><summary>");
	node_say_words(page, "By place, time and permitted use");
	node_html_raw(&page->html, "</summary>\n<form action=\"/\" class=\"panel\">\n");
	write_hidden(page, "q", node_page_parameter(page, "q"));
	for (size_t i = 0; i < UNSEEN; i++)
		if (!has_field(unseen[i]))
			write_hidden(page, unseen[i], node_page_parameter(page, unseen[i]));
	node_html_raw(&page->html, "\n<div class=\"draw\">");
	node_map_field(page, node_page_parameter(page, "bbox"));
	node_html_raw(&page->html, "<p class=\"soft scripted\" hidden>");
	node_say_words(page, "Draw a box on the map, or give its sides.");
	node_html_raw(&page->html, "</p>\n");
	write_box(page);
	node_html_raw(&page->html, "</div>\n<div>");
	write_time(page);
	write_usage(page);
	node_html_raw(&page->html, "<button>");
	node_say_words(page, "Show these");
	node_html_raw(&page->html, "</button></div>\n</form></details>\n");
}
