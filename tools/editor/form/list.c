#include "tools/editor/form/list.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/http/page/terms.h"
#include "node/source/source.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"

#define LISTINGS_PER_PAGE 25

struct catalog_value *editor_form_list_request(const struct editor_request *request)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("overview"));

	catalog_map_text(&message, "q", editor_request_query(request, "q"));
	catalog_map_text(&message, "state", editor_request_query(request, "show"));
	catalog_map_text(&message, "source", editor_request_query(request, "source"));
	catalog_map_text(&message, "availability", editor_request_query(request, "terms"));
	catalog_map_text(&message, "sort", editor_request_query(request, "sort"));
	catalog_map_text(&message, "lang", request->page.locale.tag);
	return message;
}

void editor_form_list_add_filter(struct editor_request *request)
{
	static const char *const names[] = {"q", "show", "source", "terms", "sort"};
	struct node_view *view = node_view_map(request->view, "filter");

	for (size_t i = 0; i < COUNT(names); i++)
		node_view_text(view, names[i], editor_request_query(request, names[i]));
}

static const char *label_of(const struct catalog_value *sources, const char *name)
{
	const struct catalog_value *source = catalog_values_find(sources, "name", name);
	const char *title = catalog_value_get_text(source, "title");

	return title[0] != '\0' ? title : name;
}

int editor_form_list_sources(struct editor_request *request, struct catalog_value **ret_sources)
{
	struct catalog_value *message =
				     catalog_map_of("op", catalog_value_new_string("source-list")),
			     *answer = NULL;
	int r;

	catalog_map_bool(&message, "counts", false);
	r = editor_request_ask(request, message, &answer);
	*ret_sources = catalog_value_take(answer, "sources");
	catalog_value_free(answer);
	return r;
}

void editor_form_list_add_sources(struct editor_request *request,
				  const struct catalog_value *sources, bool only_targets)
{
	struct node_view *list = node_view_list(request->view, "options");
	const char *chosen = editor_request_query(request, "source");

	node_view_flag(request->view, "no_source", strcmp(chosen, ".") == 0);
	for (size_t i = 0; i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const char *name = catalog_value_get_text(source, "name");
		struct node_view *option;

		if (only_targets ? !node_source_takes_moves(source) : !node_source_is_named(source))
			continue;
		option = node_view_map(list, NULL);
		node_view_text(option, "value", name);
		node_view_text(option, "label", label_of(sources, name));
		node_view_flag(option, "selected", strcmp(name, chosen) == 0);
	}
}

/* The first tab is the default.  Empty tabs are left out, and so is one that repeats the first. */
static void add_tabs(struct editor_request *request, const struct catalog_value *counts)
{
	static const char *const states[] = {"current", "published", "invalid",  "held",
					     "hidden",  "delisted",  "withdrawn"};
	struct node_view *list = node_view_list(request->view, "tabs");
	const char *shown = editor_request_query(request, "show");

	for (size_t i = 0; i < COUNT(states); i++) {
		int64_t count = catalog_value_get_int(counts, states[i], 0);
		bool is_chosen = strcmp(shown[0] != '\0' ? shown : states[0], states[i]) == 0;
		struct node_view *tab;

		if (i > 0 && !is_chosen &&
		    (count == 0 ||
		     (i == 1 && count == catalog_value_get_int(counts, states[0], 0))))
			continue;
		tab = node_view_map(list, NULL);
		node_view_text(tab, "state", states[i]);
		node_view_number(tab, "count", count);
		node_view_flag(tab, "chosen", is_chosen);
	}
}

/* Whether an id has a hash or UUID, which tells a reader nothing. */
static bool is_opaque(const char *id)
{
	while (*id != '\0' && strspn(id, "0123456789abcdef") < 12)
		id++;
	return *id != '\0';
}

static void add_items(struct editor_request *request, const struct catalog_value *items,
		      const struct catalog_value *sources)
{
	struct node_view *list = node_view_list(request->view, "listings");
	const char *shown = editor_request_query(request, "show");
	struct catalog_value *message = catalog_map_of("only", catalog_value_clone(items)),
			     *usage = NULL;

	catalog_map_text(&message, "op", "usage");
	catalog_map_count(&message, "limit", LISTINGS_PER_PAGE);
	(void)editor_request_ask(request, message, &usage); /* the page works without views */
	node_view_flag(request->view, "editable",
		       strcmp(shown, "withdrawn") != 0 && strcmp(shown, "held") != 0);
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const struct catalog_value *item = catalog_value_at(items, i, NULL);
		const struct catalog_value *used =
			catalog_values_find(catalog_value_get(usage, "listings"), "id",
					    catalog_value_get_text(item, "id"));
		struct node_view *row = node_view_map(list, NULL);

		node_view_copy(row, item, "id title state invalid source reason");
		node_view_flag(row, "opaque", is_opaque(catalog_value_get_text(item, "id")));
		node_view_text(row, "source_label",
			       label_of(sources, catalog_value_get_text(item, "source")));
		node_view_time(row, "date", NODE_VIEW_DATE, catalog_value_get_text(item, "time"));
		node_view_copy(node_view_map(row, "hold"), catalog_value_get(item, "hold"),
			       "reason column value");
		(void)node_terms_add_use(&request->page, row, catalog_value_get(item, "use"));
		node_view_count(row, "views", catalog_value_get_int(used, "views", 0));
	}
	catalog_value_free(usage);
}

int editor_form_list_show(struct editor_request *request)
{
	struct catalog_value *message = editor_form_list_request(request), *answer = NULL,
			     *sources = NULL;
	long long page = strtoll(editor_request_query(request, "page"), NULL, 10);
	int r;

	page = page < 1 ? 1 : page > INT32_MAX ? INT32_MAX : page;
	catalog_map_count(&message, "offset", (uint64_t)(page - 1) * LISTINGS_PER_PAGE);
	catalog_map_count(&message, "limit", LISTINGS_PER_PAGE);
	r = editor_request_ask(request, message, &answer);
	if (r != 0)
		return r;
	r = editor_form_list_sources(request, &sources);
	if (r == 0) {
		editor_form_list_add_filter(request);
		node_view_text(request->view, "language", request->page.lang);
		node_view_flag(request->view, "filtered",
			       request->query.count > (request->page.lang != NULL));
		node_view_count(request->view, "total", catalog_value_get_int(answer, "total", 0));
		editor_paging_add(request, catalog_value_get_count(answer, "total"),
				  LISTINGS_PER_PAGE);
		add_tabs(request, catalog_value_get(answer, "counts"));
		editor_form_list_add_sources(request, sources, false);
		add_items(request, catalog_value_get(answer, "items"), sources);
		r = editor_response_page(request, "form-list", NODE_WORDS("Datasets"));
	}
	catalog_value_free(answer);
	catalog_value_free(sources);
	return r;
}
