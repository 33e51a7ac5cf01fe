#include "node/http/page/form.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/search/index/facets.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/map.h"
#include "node/http/page/names.h"

/* What else a search has, and goes along unseen. */
static const char *const unseen[] = {CATALOG_INDEX_FACETS_NAMES "usage",
				     "since",
				     "time",
				     "bbox",
				     "box",
				     "sort",
				     "limit",
				     "semantic",
				     "lang"};
#define UNSEEN (sizeof unseen / sizeof unseen[0])

/* Facets have one value a line. */
static void add_hidden(struct node_view *list, const char *name, const char *value)
{
	for (size_t len; value != NULL && *value != '\0'; value += len + (value[len] == '\n')) {
		struct node_view *field = node_view_map(list, NULL);

		len = strcspn(value, "\n");
		node_view_text(field, "name", name);
		node_view_text_n(field, "value", value, len);
	}
}

void node_form_add_search(const struct node_page *page, struct node_view *view)
{
	struct node_view *hidden = node_view_list(view, "hidden");

	node_view_text(view, "query", node_page_parameter(page, "q"));
	for (size_t i = 0; i < UNSEEN && page->search != NULL; i++)
		add_hidden(hidden, unseen[i], node_page_parameter(page, unseen[i]));
	if (page->search == NULL)
		add_hidden(hidden, "lang", page->lang);
}

/* --- fields ------------------------------------------------------------------------------- */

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

/* Whether a field of this form says it. */
static bool has_field(const char *name)
{
	return catalog_one_of_words(name, "usage since time bbox box");
}

/* Add a field: as it was typed if the request has it, else its part of a whole parameter.  Returns
 * the rest of the whole. */
static const char *add_field(const struct node_page *page, struct node_view *view, const char *name,
			     const char *whole, const char *separator)
{
	const char *typed = node_http_request_parameter(page->reader.request, name);
	const char *end = separator != NULL ? strstr(whole, separator) : NULL;

	if (typed != NULL)
		node_view_text(view, name, typed);
	else
		node_view_text_n(view, name, whole,
				 end != NULL ? (size_t)(end - whole) : strlen(whole));
	return end != NULL ? end + strlen(separator) : "";
}

/* A whole parameter, also if it is invalid and therefore not in the page's search. */
static const char *whole_of(const struct node_page *page, const char *name)
{
	const char *typed = node_http_request_parameter(page->reader.request, name);

	return typed != NULL ? typed : node_page_parameter(page, name);
}

static void add_option(struct node_page *page, struct node_view *list, const char *facet,
		       const char *value, const char *chosen)
{
	struct node_view *view = node_view_map(list, NULL);

	node_view_text(view, "value", value);
	node_names_add(page, view, "name", facet, value);
	node_view_flag(view, "selected", strcasecmp(value, chosen) == 0);
}

/* A value that a URL gives is offered as well, so that the form keeps it. */
static void add_usage(struct node_page *page, struct node_view *view)
{
	static const char *const purposes[] = {"research", "education", "commercial"};
	const char *whole = whole_of(page, "usage");
	const char *purpose = node_http_request_parameter(page->reader.request, "purpose");
	struct node_view *list = node_view_list(view, "purposes");
	struct catalog_use_text usage;

	add_field(page, view, "may", split_usage(whole, &usage), NULL);
	for (char *c = usage.country; *c != '\0'; c++)
		*c = (char)toupper((unsigned char)*c);
	add_field(page, view, "where", usage.country, NULL);
	if (purpose == NULL && node_http_request_parameter(page->reader.request, "where") != NULL)
		purpose = "";
	if (purpose == NULL)
		purpose = usage.purpose[0] != '\0' || usage.country[0] != '\0' ? usage.purpose
									       : whole;
	for (size_t i = 0; i < COUNT(purposes); i++)
		add_option(page, list, "permits", purposes[i], purpose);
	if (purpose[0] != '\0' && !catalog_one_of_texts(purpose, purposes, COUNT(purposes)))
		add_option(page, list, "keyword", purpose, purpose);
}

void node_form_add_refine(struct node_page *page, struct node_view *view, bool has_coordinates)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	struct node_view *hidden = node_view_list(view, "hidden");
	const char *bbox = whole_of(page, "bbox"), *time = whole_of(page, "time");
	const char *until = add_field(page, view, "from", time, "..");

	add_hidden(hidden, "q", node_page_parameter(page, "q"));
	add_hidden(hidden, "embed", page->is_framed ? "1" : NULL);
	add_hidden(hidden, "literal", node_page_parameter(page, "literal"));
	add_hidden(hidden, "translate", node_page_parameter(page, "translate"));
	add_hidden(hidden, "partial", node_page_parameter(page, "partial"));
	for (size_t i = 0; i < UNSEEN; i++)
		if (!has_field(unseen[i]))
			add_hidden(hidden, unseen[i], node_page_parameter(page, unseen[i]));
	if (has_coordinates || bbox[0] != '\0')
		node_map_add_field(view, node_page_parameter(page, "bbox"));
	for (size_t i = 0; i < sizeof sides / sizeof sides[0]; i++)
		bbox = add_field(page, view, sides[i], bbox, ",");
	node_view_text(view, "box", node_page_parameter(page, "box"));
	/* A single year is both ends. */
	add_field(page, view, "to", strstr(time, "..") != NULL ? until : time, NULL);
	node_view_text(view, "since", whole_of(page, "since"));
	add_usage(page, view);
}
