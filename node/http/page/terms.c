#include "node/http/page/terms.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/use.h"

/* The values of the facets "use", "availability" and "permits". */
static const struct {
	const char *value, *english;
} labels[] = {
	{"free", NODE_WORDS("Free to reuse")},
	{"source", NODE_WORDS("Attribution required")},
	{"alike", NODE_WORDS("Attribution and share-alike required")},
	{"unchanged", NODE_WORDS("No derivatives")},
	{"noncommercial", NODE_WORDS("Non-commercial use only")},
	{"no", NODE_WORDS("Permission required")},
	{"ask", NODE_WORDS("Check with the publisher")},
	{"unsaid", NODE_WORDS("Terms not specified")},
	{"open", NODE_WORDS("Open")},
	{"request", NODE_WORDS("On request")},
	{"none", NODE_WORDS("Not available")},
	{"unspecified", NODE_WORDS("Terms missing or unclear")},
	{"research", NODE_WORDS("Research")},
	{"education", NODE_WORDS("Education")},
	{"commercial", NODE_WORDS("Commercial use")},
	{"ai-training", NODE_WORDS("AI training")},
};

const char *node_terms_english(const char *value)
{
	for (size_t i = 0; i < COUNT(labels); i++)
		if (strcmp(labels[i].value, value) == 0)
			return labels[i].english;
	return NULL;
}

static bool has_duty(const struct catalog_value *use, const char *duty)
{
	const struct catalog_value *duties =
		catalog_value_get(catalog_value_get(use, "because"), "terms");

	for (size_t i = 0; i < catalog_value_count(duties); i++)
		if (strcmp(catalog_value_text(catalog_value_at(duties, i, NULL)), duty) == 0)
			return true;
	return false;
}

static bool is(const struct catalog_value *map, const char *key, const char *text)
{
	return strcmp(catalog_value_get_text(map, key), text) == 0;
}

/* The text beside the badge; NULL if the badge says as much. */
static const char *label_of(const struct catalog_value *use)
{
	if (is(catalog_value_get(use, "because"), "why", "embargo"))
		return NODE_WORDS("Under embargo");
	if (!is(use, "availability", "open"))
		return is(use, "availability", "request") && is(use, "value", "no")
			       ? node_terms_english("no")
			       : NULL;
	/* "unchanged" also covers terms that allow derivatives but prohibit redistribution. */
	if (is(use, "value", "unchanged") && !has_duty(use, "no-changes"))
		return NODE_WORDS("No redistribution");
	return node_terms_english(catalog_value_get_text(use, "value"));
}

struct node_view *node_terms_add_use(const struct node_page *page, struct node_view *view,
				     const struct catalog_value *use)
{
	const char *state = node_terms_english(catalog_value_get_text(use, "availability"));
	const char *label = label_of(use);

	if (state == NULL) {
		node_view_flag(view, "use", false);
		return NULL;
	}
	if (is(use, "availability", "unspecified"))
		state = is(use, "value", "ask") ? NODE_WORDS("Check the terms")
						: node_terms_english("unsaid");
	view = node_view_map(view, "use");
	node_view_copy(view, use, "availability");
	node_page_label(page, view, "state", state);
	node_view_text(view, "label", label != NULL ? node_words_text(page->words, label) : "");
	node_view_flag(view, "limited",
		       !is(use, "value", "free") && !is(use, "value", "source") &&
			       !is(use, "value", "alike"));
	return view;
}

void node_terms_add_reason(struct node_view *view, const struct catalog_value *because)
{
	node_view_copy(view, because, "why by");
}

static enum catalog_use_answer ask(const char *line, const char *purpose)
{
	struct catalog_use use;

	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)},
			&(struct catalog_odrl_question){.purpose = purpose}, &use);
	return use.answer;
}

/* Sort the common purposes by their answers, unless they add nothing to the general answer. */
static void add_purposes(const struct node_page *page, struct node_view *view,
			 const struct catalog_value *listing)
{
	static const char *const purposes[][2] = {
		{"research", NODE_WORDS("Research")},
		{"education", NODE_WORDS("Education")},
		{"commercial", NODE_WORDS("Commercial use")},
		{"ai training", NODE_WORDS("AI training")},
		{"redistribution", NODE_WORDS("Redistribution")},
	};
	struct node_view *lists[CATALOG_USE_ANSWERS];
	enum catalog_use_answer answers[COUNT(purposes)], general;
	char line[CATALOG_USE_LINE_BYTES];
	size_t same = 0;

	catalog_use_write(listing, NULL, line);
	general = ask(line, NULL);
	for (size_t i = 0; i < COUNT(purposes); i++)
		same += (answers[i] = ask(line, purposes[i][0])) == general;
	if (same == COUNT(purposes) && general != CATALOG_USE_YES)
		return;
	/* A purpose that is not recognised is permitted only if the terms ban nothing. */
	if (same == COUNT(purposes) && ask(line, "unrecognised") == CATALOG_USE_YES) {
		node_view_flag(view, "any_purpose", true);
		return;
	}
	lists[CATALOG_USE_YES] = node_view_list(view, "permitted");
	lists[CATALOG_USE_NO] = node_view_list(view, "prohibited");
	lists[CATALOG_USE_ASK] = lists[CATALOG_USE_UNSAID] = node_view_list(view, "undecided");
	for (size_t i = 0; i < COUNT(purposes); i++)
		node_page_label(page, lists[answers[i]], NULL, purposes[i][1]);
}

void node_terms_add_statement(const struct node_page *page, struct node_view *view,
			      const struct catalog_value *use, const struct catalog_value *listing)
{
	const struct catalog_value *because = catalog_value_get(use, "because");
	const struct catalog_value *duties = catalog_value_get(because, "terms");
	const char *url = catalog_value_get_text(use, "url");
	struct node_view *list;

	view = node_terms_add_use(page, view, use);
	node_terms_add_reason(view, because);
	node_view_text(view, "terms_url", node_html_is_safe(url) ? url : "");
	list = node_view_list(view, "duties");
	for (size_t i = 0; i < catalog_value_count(duties); i++)
		node_view_text(node_view_map(list, NULL), "duty",
			       catalog_value_text(catalog_value_at(duties, i, NULL)));
	if (!is(use, "value", "unsaid"))
		add_purposes(page, view, listing);
}
