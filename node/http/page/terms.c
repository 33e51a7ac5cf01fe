#include "node/http/page/terms.h"

#include <string.h>

#include "catalog/base/value_get.h"

static const struct {
	const char *value, *rating, *english;
} terms[] = {
	{"free", "good", NODE_WORDS("Free to reuse")},
	{"source", "good", NODE_WORDS("Attribution required")},
	{"alike", "good", NODE_WORDS("Attribution and share-alike required")},
	{"unchanged", "warn", NODE_WORDS("No derivatives")},
	{"noncommercial", "warn", NODE_WORDS("Non-commercial use only")},
	{"no", "bad", NODE_WORDS("Permission required")},
	{"ask", "warn", NODE_WORDS("Check with the publisher")},
	{"unsaid", "warn", NODE_WORDS("Terms not specified")},
};

/* The values of the facets "availability" and "permits". */
static const struct {
	const char *value, *english;
} labels[] = {
	{"open", NODE_WORDS("Open")},
	{"request", NODE_WORDS("On request")},
	{"none", NODE_WORDS("Not available")},
	{"unspecified", NODE_WORDS("Terms not specified")},
	{"research", NODE_WORDS("Research")},
	{"education", NODE_WORDS("Education")},
	{"commercial", NODE_WORDS("Commercial use")},
	{"ai-training", NODE_WORDS("AI training")},
};

const char *node_terms_english(const char *value)
{
	for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++)
		if (strcmp(terms[i].value, value) == 0)
			return terms[i].english;
	for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++)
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

void node_terms_add_use(const struct node_page *page, struct node_view *view,
			const struct catalog_value *use)
{
	const char *value = catalog_value_get_text(use, "value");
	const char *availability = catalog_value_get_text(use, "availability");
	/* "unchanged" also covers terms that allow derivatives but prohibit redistribution. */
	bool is_unshared = strcmp(value, "unchanged") == 0 && !has_duty(use, "no-changes");

	for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++) {
		if (strcmp(terms[i].value, value) != 0)
			continue;
		view = node_view_map(view, "use");
		node_view_text(view, "availability", availability);
		node_page_label(page, view, "state", node_terms_english(availability));
		node_view_text(view, "rating", terms[i].rating);
		node_page_label(page, view, "label",
				is_unshared ? NODE_WORDS("No redistribution") : terms[i].english);
		return;
	}
	node_view_flag(view, "use", false);
}

void node_terms_add_reason(struct node_view *view, const struct catalog_value *because)
{
	node_view_copy(view, because, "why by");
}

void node_terms_add_duties(struct node_view *view, const struct catalog_value *because)
{
	const struct catalog_value *duties = catalog_value_get(because, "terms");
	struct node_view *list = node_view_list(view, "duties");

	for (size_t i = 0; i < catalog_value_count(duties); i++)
		node_view_text(node_view_map(list, NULL), "duty",
			       catalog_value_text(catalog_value_at(duties, i, NULL)));
}
