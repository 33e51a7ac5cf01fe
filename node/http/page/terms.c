#include "node/http/page/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"

/* The values of the facets "use", "availability" and "permits"; purposes; groups of countries. */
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
	{"redistribution", NODE_WORDS("Redistribution")},
	{"other", NODE_WORDS("Another purpose")},
	{"african-union", NODE_WORDS("African Union")},
	{"eea", NODE_WORDS("European Economic Area")},
	{"european-union", NODE_WORDS("European Union")},
	{"asean", NODE_WORDS("ASEAN")},
	{"eac", NODE_WORDS("East African Community")},
	{"gcc", NODE_WORDS("Gulf Cooperation Council")},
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
	return catalog_values_contain_text(
		catalog_value_get(catalog_value_get(use, "because"), "terms"), duty);
}

/* The text beside the badge; NULL if the badge says as much. */
static const char *label_of(const struct catalog_value *use)
{
	if (catalog_value_has(catalog_value_get(use, "because"), "why", "embargo"))
		return NODE_WORDS("Under embargo");
	if (!catalog_value_has(use, "availability", "open"))
		return catalog_value_has(use, "availability", "request") &&
				       catalog_value_has(use, "value", "no")
			       ? node_terms_english("no")
			       : NULL;
	/* "unchanged" also covers terms that allow derivatives but prohibit redistribution. */
	if (catalog_value_has(use, "value", "unchanged") && !has_duty(use, "no-changes"))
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
	if (catalog_value_has(use, "availability", "unspecified"))
		state = catalog_value_has(use, "value", "ask") ? NODE_WORDS("Check the terms")
							       : node_terms_english("unsaid");
	view = node_view_map(view, "use");
	node_view_copy(view, use, "availability");
	node_page_label(page, view, "state", state);
	node_view_text(view, "label", label != NULL ? node_words_text(page->words, label) : "");
	node_view_flag(view, "limited",
		       !catalog_value_has(use, "value", "free") &&
			       !catalog_value_has(use, "value", "source") &&
			       !catalog_value_has(use, "value", "alike"));
	return view;
}

void node_terms_add_reason(struct node_view *view, const struct catalog_value *because)
{
	node_view_copy(view, because, "why by");
}

/* Whether a permitted purpose is only inferred from terms in free text, which do not name it. */
static bool is_inferred(const struct catalog_value *listing,
			const struct catalog_use_licences *licences, const char *purpose)
{
	struct catalog_value *own = catalog_terms_read(listing);
	bool is_stated =
		catalog_value_has(catalog_value_get(own, "purposes"), purpose, "permitted") ||
		catalog_value_get_bool(own, "custom");

	catalog_value_free(own);
	for (size_t i = 0; !is_stated && i < licences->count && i < CATALOG_USE_NAMES_MAX; i++)
		if (licences->each[i].text != NULL && licences->each[i].licence.name[0] == '\0' &&
		    !catalog_permission_names(licences->each[i].text, purpose))
			return true;
	return false;
}

/* Sort the purposes by their answers, unless none has one. */
static void add_purposes(const struct node_page *page, struct node_view *view,
			 const struct catalog_value *terms, const struct catalog_value *listing)
{
	const struct catalog_value *answers = catalog_value_get(terms, "purposes");
	struct node_view *permitted, *prohibited, *undecided;
	struct catalog_use_licences licences;
	struct catalog_use other;
	const char *purpose;
	unsigned named = 0; /* a bit for each permitted purpose */
	bool is_any;

	/* A purpose that is not recognised is permitted only if the terms ban nothing. */
	catalog_use_judge(listing, NULL, &(struct catalog_odrl_question){.purpose = "unrecognised"},
			  &other, &licences);
	is_any = other.answer == CATALOG_USE_YES;
	for (size_t i = 0; (purpose = catalog_terms_purpose(i)) != NULL; i++) {
		if (catalog_value_has(answers, purpose, "permitted") &&
		    !is_inferred(listing, &licences, purpose))
			named |= 1U << i;
		else
			is_any = false;
	}
	node_view_flag(view, "any_purpose", is_any);
	/* A fee, a licence's name and quoted conditions are not a summary. */
	node_view_flag(view, "summarised",
		       catalog_value_count(answers) > 0 ||
			       catalog_value_get(terms, "countries") != NULL ||
			       catalog_value_get(terms, "duties") != NULL ||
			       catalog_value_get_bool(terms, "contract") ||
			       catalog_value_get_text(terms, "policy")[0] != '\0');
	permitted = node_view_list(view, "permitted");
	prohibited = node_view_list(view, "prohibited");
	undecided = node_view_list(view, "undecided");
	if (is_any || catalog_value_count(answers) == 0)
		return;
	for (size_t i = 0; (purpose = catalog_terms_purpose(i)) != NULL; i++)
		node_page_label(page,
				(named & 1U << i) != 0                              ? permitted
				: catalog_value_has(answers, purpose, "prohibited") ? prohibited
										    : undecided,
				NULL, node_terms_english(purpose));
}

static void add_countries(struct node_page *page, struct node_view *view,
			  const struct catalog_value *countries)
{
	struct catalog_value *places = catalog_terms_fold(catalog_value_get(countries, "codes"));
	struct node_view *list = node_view_list(view, "places");

	if (places == NULL)
		node_view_fail(view);
	node_view_copy(view, countries, "rule");
	for (size_t i = 0; i < catalog_value_count(places); i++) {
		const char *code = catalog_value_text(catalog_value_at(places, i, NULL));

		node_names_add(page, list, NULL, strlen(code) == 2 ? "country" : "permits", code);
	}
	node_order_by_name(page, list, "");
	catalog_value_free(places);
}

/* The licence, rights and custom policy, unless the reason already has all of their text. */
static void add_texts(const struct node_page *page, struct node_view *view,
		      const struct catalog_value *terms, const struct catalog_value *because,
		      const struct catalog_value *listing)
{
	const char *name = catalog_value_get_text(terms, "licence"),
		   *rights = catalog_value_get_text(terms, "conditions");
	bool is_by_policy = strncmp(catalog_value_get_text(because, "why"), "policy-", 7) == 0;
	struct catalog_licence licence;
	bool has_rights;
	int r = catalog_licence_read(name, strlen(name), &licence);

	if (r != -ENODATA && name[0] != '\0' &&
	    !catalog_value_has(because, "why", "licence-permits") &&
	    !catalog_value_has(because, "by", name))
		node_page_link(view, "licence", r == 0 ? licence.url : name,
			       r == 0 ? licence.name : name);
	r = catalog_licence_read(rights, strlen(rights), &licence);
	has_rights =
		r != -ENODATA && rights[0] != '\0' && !catalog_value_has(because, "by", rights) &&
		(r != 0 || strstr(catalog_value_get_text(because, "by"), licence.name) == NULL);
	node_view_flag(view, "conditional",
		       has_rights || catalog_value_get_bool(terms, "contract") ||
			       catalog_value_get(terms, "duties") != NULL);
	if (has_rights && r == 0 && catalog_url_check(rights) == 0)
		node_page_link(view, "rights", rights, licence.name);
	else if (has_rights)
		node_page_text(page, view, "conditions", catalog_value_get(listing, "rights"),
			       SIZE_MAX);
	node_view_flag(view, "custom",
		       catalog_value_get_bool(terms, "custom") &&
			       (!is_by_policy ||
				strchr(catalog_value_get_text(terms, "policy"), ';') != NULL));
	/* Then the statement has all that the policy says, and says it better. */
	node_view_flag(view, "complete",
		       is_by_policy && catalog_value_get(listing, "policy") != NULL &&
			       !catalog_value_get_bool(terms, "custom"));
}

void node_terms_add_statement(struct node_page *page, struct node_view *view,
			      const struct catalog_value *use, const struct catalog_value *listing)
{
	const struct catalog_value *because = catalog_value_get(use, "because");
	const char *url = catalog_value_get_text(use, "url");
	struct catalog_value *terms = catalog_terms_statement(listing);
	const struct catalog_value *duties = catalog_value_get(terms, "duties"), *lines;
	struct node_view *list;

	if (terms == NULL)
		node_view_fail(view);
	view = node_terms_add_use(page, view, use);
	node_terms_add_reason(view, because);
	node_view_text(view, "terms_url", node_html_is_safe(url) ? url : "");
	list = node_view_list(view, "duties");
	for (size_t i = 0; i < catalog_value_count(duties); i++)
		node_view_text(node_view_map(list, NULL), "duty",
			       catalog_value_text(catalog_value_at(duties, i, NULL)));
	add_purposes(page, view, terms, listing);
	view = node_view_map(view, "stated");
	node_view_copy(view, terms, "fee policy");
	lines = catalog_value_get(terms, "attribution");
	list = node_view_list(view, "attribution");
	for (size_t i = 0; i < catalog_value_count(lines); i++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(lines, i, NULL)));
	node_view_flag(view, "requestable", catalog_value_get_bool(terms, "requestable"));
	node_view_flag(view, "contract", catalog_value_get_bool(terms, "contract"));
	if (catalog_value_get(terms, "personal_data") != NULL)
		node_view_text(view, "personal",
			       catalog_value_get_bool(terms, "personal_data") ? "yes" : "no");
	url = catalog_value_get_text(terms, "sample");
	node_view_text(view, "sample", node_html_is_safe(url) ? url : "");
	node_view_flag(view, "sample_file", catalog_attached_sample_in(listing, listing) != NULL);
	node_view_flag(view, "any",
		       !catalog_value_has(use, "value", "unsaid") || node_html_is_safe(url) ||
			       catalog_terms_is_marked(catalog_value_get(listing, "extra")) ||
			       catalog_value_get(terms, "personal_data") != NULL);
	add_countries(page, view, catalog_value_get(terms, "countries"));
	add_texts(page, view, terms, because, listing);
	catalog_value_free(terms);
}
