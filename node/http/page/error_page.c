#include "node/http/page/error_page.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "node/answer/display.h"
#include "node/answer/translations.h"
#include "node/answer/search.h"
#include "node/answer/search_query.h"
#include "node/http/reply.h"
#include "node/http/request.h"

/* A search parameter that can be invalid, and its sentence in error.html. */
static const struct parameter {
	const char *name, *cause, *example;
	int64_t least, most; /* of a number; most is 0 for any other parameter */
} parameters[] = {
	{.name = "member", .cause = "member"},
	{.name = "country", .cause = "country"},
	{.name = "since", .cause = "date"},
	{.name = "time", .cause = "period"},
	{.name = "bbox", .cause = "area"},
	{.name = "usage", .cause = "usage"},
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
};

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
		node_view_text(page->view, "value", value);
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
	for (size_t i = 0; i < sizeof parameters / sizeof *parameters; i++)
		if (add_invalid(page, &parameters[i]))
			return parameters[i].cause;
	if (node_page_is_given(page, "cursor"))
		return "cursor";
	if (node_page_is_given(page, "offset"))
		return "offset";
	return strchr(node_page_parameter(page, "q"), '*') != NULL ? "wildcard" : "search";
}

/* Add the details of a page that does not exist, and return its cause. */
static const char *explain_missing(struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;
	const struct catalog_member *member;

	if (request == NULL || request->member == NULL)
		return "path";
	member = catalog_charter_member_named(page->reader.charter, request->member);
	if (member == NULL) {
		node_view_text(page->view, "value", request->member);
		return "member";
	}
	node_view_text(page->view, "member", member->title);
	node_view_text(page->view, "value", request->id);
	return "listing";
}

void node_error_page_write(struct node_page *page, unsigned status, const char *detail)
{
	const char *title = NODE_WORDS("Invalid request"), *cause = "request";
	struct catalog_hidden hidden;

	if (status == 451 && node_display_cause_in(detail, &hidden)) {
		title = NODE_WORDS("This dataset is hidden");
		cause = "hidden";
		node_view_text(page->view, "reason", catalog_hidden_reason_name(hidden.reason));
		node_view_text(page->view, "by", node_display_decider(&hidden));
	} else if (page->search != NULL && status < 500) {
		title = NODE_WORDS("Check your filters");
		cause = explain_search(page);
	} else if (status == 404) {
		title = NODE_WORDS("Page not found");
		cause = explain_missing(page);
	} else if (status == 400 || status == 414) {
		title = NODE_WORDS("Invalid URL");
		cause = status == 400 ? "url" : "length";
	} else if (status == 503) {
		title = NODE_WORDS("Temporarily unavailable");
		cause = "busy";
	} else if (status >= 500) {
		title = NODE_WORDS("Server error");
		cause = "server";
	}
	page->search = NULL; /* the search form and the feeds must not repeat the invalid values */
	node_view_text(page->view, "cause", cause);
	node_view_text(page->view, "detail", detail);
	node_view_print(page->view, "status", "%u %s", status, node_http_reply_words(status));
	node_page_render(page, "error", node_words_text(page->words, title));
}
