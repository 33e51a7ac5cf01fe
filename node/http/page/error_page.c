#include "node/http/page/error_page.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/search/index/facet.h"
#include "node/answer/display.h"
#include "node/answer/translations.h"
#include "node/answer/search.h"
#include "node/answer/search_query.h"
#include "node/answer/version.h"
#include "node/http/page/form.h"
#include "node/http/reply.h"
#include "node/http/request.h"

/* A search parameter that can be invalid, and its sentence in error.html. */
static const struct parameter {
	const char *name, *cause, *example;
	int64_t least, most;   /* of a number; most is 0 for any other parameter */
	const char *fields[4]; /* of refine.html, in which it is entered */
} parameters[] = {
	{.name = "member", .cause = "member"},
	{.name = "country", .cause = "country"},
	{.name = "place", .cause = "country"},
	{.name = "availability", .cause = "value", .example = "open"},
	{.name = "permits", .cause = "value", .example = "research"},
	{.name = "industry", .cause = "value", .example = "health"},
	{.name = "coordinates", .cause = "value", .example = "yes"},
	{.name = "since", .cause = "date", .fields = {"since"}},
	{.name = "time", .cause = "period", .fields = {"from", "to"}},
	{.name = "bbox", .cause = "area", .fields = {"west", "south", "east", "north"}},
	{.name = "usage", .cause = "usage", .fields = {"purpose", "where"}},
	{.name = "region", .cause = "value", .example = "Eastern Africa"},
	{.name = "use", .cause = "value", .example = "yes"},
	{.name = "frequency", .cause = "value", .example = "monthly"},
	{.name = "box", .cause = "value", .example = "within"},
	{.name = "sort", .cause = "value", .example = "modified"},
	{.name = "facets", .cause = "value", .example = "theme,format"},
	{.name = "like", .cause = "value", .example = "all"},
	{.name = "limit", .cause = "number", .least = 1, .most = NODE_SEARCH_HITS_MAX},
	{.name = "offset", .cause = "number", .most = CATALOG_INDEX_WINDOW_MAX},
	{.name = "values", .cause = "number", .least = 1, .most = CATALOG_INDEX_VALUES_MAX},
	{.name = "others", .cause = "number", .most = NODE_TRANSLATIONS_HITS_MAX},
	{.name = "translate", .cause = "search"},
	{.name = "literal", .cause = "value", .example = "yes"},
	{.name = "semantic", .cause = "value", .example = "no"},
};
#define PARAMETERS (sizeof parameters / sizeof *parameters)
#define FIELDS     (sizeof parameters[0].fields / sizeof parameters[0].fields[0])

/* Whether a search with only this value would be rejected.  No search is run. */
static bool is_invalid(const struct node_page *page, const struct parameter *parameter,
		       const char *value)
{
	const struct node_control_options options = {0}; /* used only to look up a member */
	struct node_search_query query;
	struct catalog_value *request;
	int r;

	if (parameter->most > 0) {
		int64_t number = strtoll(value, NULL, 10);

		return value[strspn(value, "0123456789")] != '\0' || number < parameter->least ||
		       number > parameter->most;
	}
	if (strcmp(parameter->name, "member") == 0)
		return catalog_charter_member_named(page->reader.charter, value) == NULL;
	if (strcmp(parameter->name, "translate") == 0)
		return !catalog_one_of_texts(value, (const char *const[]){"yes", "no", "only"}, 3);
	request = catalog_map_new();
	catalog_map_text(&request, "bbox", "0,0,0,0"); /* "box" is read only with it */
	catalog_map_text(&request, parameter->name, value);
	r = request != NULL ? node_search_query_read(&options, request, &query, NULL) : -ENOMEM;
	catalog_map_drop(&request);
	return r == -EINVAL;
}

/* Add the first invalid value of a parameter, which has one value on each line, if there is one. */
static bool add_invalid(struct node_page *page, const struct parameter *parameter)
{
	const char *lines = node_page_parameter(page, parameter->name);
	char value[NODE_HTTP_REQUEST_TARGET_MAX];

	for (size_t len; *lines != '\0'; lines += len + (lines[len] == '\n')) {
		len = strcspn(lines, "\n");
		(void)snprintf(value, sizeof value, "%.*s", (int)len, lines); /* it fits */
		if (!is_invalid(page, parameter, value))
			continue;
		node_view_text(page->view, "parameter", parameter->name);
		if (strcmp(parameter->name, "time") == 0 && len > 2 &&
		    strcmp(value + len - 2, "..") == 0)
			value[len - 2] =
				'\0'; /* the user did not type the dots of an open period */
		node_view_text(page->view, "value", value + (strncmp(value, "..", 2) == 0 ? 2 : 0));
		node_view_text(page->view, "example", parameter->example);
		node_view_number(page->view, "least", parameter->least);
		node_view_number(page->view, "most", parameter->most);
		return true;
	}
	return false;
}

/* Add the details of a rejected search, and return its cause. */
static const char *explain_search(struct node_page *page)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	size_t given = 0;

	for (size_t i = 0; i < 4; i++)
		given += node_http_request_parameter(page->reader.request, sides[i]) != NULL;
	if (given > 0 && given < 4)
		return "sides";
	for (size_t i = 0; i < PARAMETERS; i++)
		if (add_invalid(page, &parameters[i]))
			return parameters[i].cause;
	if (node_page_is_given(page, "cursor"))
		return "cursor";
	if (node_page_is_given(page, "offset"))
		return "offset";
	return strchr(node_page_parameter(page, "q"), '*') != NULL ? "wildcard" : "search";
}

/* Whether one field of a rejected parameter is wrong, whatever the others have. */
static bool is_mistyped(const char *name, const char *field, const char *value)
{
	char *end;

	if (strcmp(name, "bbox") == 0) {
		if (value == NULL)
			return true;
		(void)strtod(value, &end); /* only its end matters */
		return *end != '\0';
	}
	if (value == NULL)
		return false;
	if (strcmp(name, "usage") == 0)
		return strcmp(field, "where") == 0 &&
		       (strlen(value) != 2 || !isalpha((unsigned char)value[0]) ||
			!isalpha((unsigned char)value[1]));
	return catalog_index_facet_day(value, CATALOG_INDEX_FIRST) == CATALOG_INDEX_FACET_NO_DAY;
}

/* Mark the fields of a parameter that is entered in refine.html, if it is invalid: those that are
 * wrong by themselves, or else all of them.  Returns whether it is invalid. */
static bool mark_fields(const struct node_page *page, struct node_view *invalid,
			const struct parameter *parameter)
{
	const char *whole = node_page_parameter(page, parameter->name);
	bool is_wrong[FIELDS] = {false}, has_typed = false, has_wrong = false;

	for (size_t i = 0; i < FIELDS && parameter->fields[i] != NULL; i++) {
		const char *value =
			node_http_request_parameter(page->reader.request, parameter->fields[i]);

		is_wrong[i] = is_mistyped(parameter->name, parameter->fields[i], value);
		has_typed |= value != NULL;
		has_wrong |= is_wrong[i];
	}
	if (whole[0] != '\0' ? !is_invalid(page, parameter, whole) : !has_typed)
		return false;
	for (size_t i = 0; i < FIELDS && parameter->fields[i] != NULL; i++)
		node_view_flag(invalid, parameter->fields[i], is_wrong[i] || !has_wrong);
	return true;
}

/* The index in parameters of a name in the request; PARAMETERS if it has none. */
static size_t find_parameter(const char *name)
{
	for (size_t i = 0; i < PARAMETERS; i++) {
		if (strcmp(parameters[i].name, name) == 0)
			return i;
		for (size_t k = 0; k < FIELDS && parameters[i].fields[k] != NULL; k++)
			if (strcmp(parameters[i].fields[k], name) == 0)
				return i;
	}
	return PARAMETERS;
}

/* Write the page of a rejected search.  Its form has all that was entered, with the invalid fields
 * marked; the search box and the feeds get the valid parameters only. */
static void write_rejected(struct node_page *page, const char *cause, const char *title)
{
	const struct node_http_request *request = page->reader.request;
	const struct node_http_search *rejected_search = page->search;
	struct node_view *invalid = node_view_map(page->view, "invalid");
	struct node_view *rejected = node_view_list(page->view, "rejected");
	struct node_http_request valid = {0};
	struct node_http_search search;
	bool is_marked[PARAMETERS + 1] = {false}, has_form = false;

	for (size_t i = 0; i < PARAMETERS; i++)
		is_marked[i] = parameters[i].fields[0] != NULL &&
			       mark_fields(page, invalid, &parameters[i]);
	for (size_t i = 0; i < request->parameter_count; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];
		size_t k = find_parameter(one->name);

		if (is_marked[k]) {
			has_form = true;
		} else if (k < PARAMETERS && parameters[k].fields[0] == NULL &&
			   one->value[0] != '\0' && is_invalid(page, &parameters[k], one->value)) {
			struct node_view *field = node_view_map(rejected, NULL);

			node_view_text(field, "name", one->name);
			node_view_text(field, "value", one->value);
			has_form = true;
		} else {
			valid.parameters[valid.parameter_count++] = *one;
		}
	}
	node_view_flag(invalid, "q",
		       !has_form &&
			       (strcmp(cause, "wildcard") == 0 || strcmp(cause, "search") == 0));
	(void)node_http_search_read(&valid, &search, NULL); /* it has the query in any case */
	page->search = &search;
	if (has_form)
		node_form_add_refine(page, node_view_map(page->view, "refine"), true);
	node_page_render(page, "error", title);
	page->search = rejected_search;
}

static const struct catalog_member *member_in_path(const struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;

	return request != NULL && request->member != NULL
		       ? catalog_charter_member_named(page->reader.charter, request->member)
		       : NULL;
}

/* Add the details of a page that does not exist, and return its cause. */
static const char *explain_missing(struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;
	const struct catalog_member *member = member_in_path(page);

	if (request == NULL || request->member == NULL)
		return "path";
	if (member == NULL) {
		node_view_text(page->view, "value", request->member);
		return "member";
	}
	node_view_text(page->view, "member", member->title);
	node_view_text(page->view, "value", request->id);
	return "listing";
}

/* Add the link to the current version, for a request that names another one. */
static bool add_current(struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;
	struct node_view *view;

	if (member_in_path(page) == NULL || request->id == NULL ||
	    (node_http_request_parameter(request, "entry") == NULL &&
	     node_http_request_parameter(request, "history") == NULL))
		return false;
	view = node_view_map(page->view, "current");
	node_view_text(view, "name", request->member);
	node_view_text(view, "id", request->id);
	node_page_terminator(view, CATALOG_ADDRESS_PAGE, request->id);
	return true;
}

void node_error_page_write(struct node_page *page, unsigned status, const struct node_error *error)
{
	const char *title = NODE_WORDS("Invalid request"), *cause = "request";
	const struct catalog_member *member;
	struct catalog_hidden hidden;

	if (status == 451 && node_display_cause(error, &hidden)) {
		title = NODE_WORDS("This dataset is hidden");
		cause = "hidden";
		node_view_text(page->view, "reason", catalog_hidden_reason_name(hidden.reason));
		node_view_text(page->view, "by", node_display_decider(&hidden));
	} else if (status == 422 && (member = member_in_path(page)) != NULL) {
		title = NODE_WORDS("This dataset cannot be displayed");
		cause = "invalid";
		node_view_text(page->view, "member", member->title);
	} else if (node_error_is(error, NODE_DISPLAY_UNAVAILABLE) &&
		   (member = member_in_path(page)) != NULL) {
		title = NODE_WORDS("This dataset is unavailable");
		cause = "unavailable";
		node_view_text(page->view, "member", member->title);
	} else if (page->search != NULL && status < 500) {
		title = NODE_WORDS("Check your filters");
		cause = explain_search(page);
	} else if ((status == 404 || status == 410) && add_current(page)) {
		title = node_error_is(error, NODE_VERSION_GONE)
				? NODE_WORDS("The cited version is not stored here")
				: NODE_WORDS("Page not found");
		cause = node_error_is(error, NODE_VERSION_GONE) ? "lost" : "version";
	} else if (status == 404) {
		title = NODE_WORDS("Page not found");
		cause = explain_missing(page);
	} else if (status == 400 || status == 414) {
		title = NODE_WORDS("Invalid URL");
		cause = status == 400 ? "url" : "length";
	} else if (status == 503 || status == 429) {
		title = NODE_WORDS("Temporarily unavailable");
		cause = "busy";
	} else if (status >= 500) {
		title = NODE_WORDS("Server error");
		cause = "server";
	}
	node_view_text(page->view, "cause", cause);
	node_view_text(page->view, "detail", error->text);
	node_view_print(page->view, "status", "%u %s", status, node_http_reply_words(status));
	if (page->search != NULL && status < 500)
		write_rejected(page, cause, node_words_text(page->words, title));
	else
		node_page_render(page, "error", node_words_text(page->words, title));
}
