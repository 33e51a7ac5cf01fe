#include "node/http/page/past.h"

#include <string.h>

#include "catalog/vocabulary/concept.h"
#include "catalog/base/value_get.h"
#include "catalog/model/property.h"
#include "node/http/page/say.h"

#define CHANGES_MAX 12  /* of one version */
#define VALUE_MAX   120 /* bytes: a longer value is only said to have changed */

static const char *field_of(const char *key)
{
	const struct catalog_property *property =
		catalog_property_find(CATALOG_PROPERTY_DATASET, key);

	return property != NULL && property->label != NULL ? property->label : key;
}

/* What a value is called; dates and licences have names. */
static const char *name_of(struct node_page *page, const char *text,
			   char room[CATALOG_CONCEPT_NAME_BYTES])
{
	return catalog_concept_name(text, room) == 0 ? node_words_text(page->words, room) : text;
}

static void write_change(struct node_page *page, const struct catalog_value *change)
{
	const char *field =
		node_words_text(page->words, field_of(catalog_value_get_text(change, "field")));
	const char *from = catalog_value_get_text(change, "from"),
		   *to = catalog_value_get_text(change, "to");
	char was[CATALOG_CONCEPT_NAME_BYTES], is[CATALOG_CONCEPT_NAME_BYTES];
	int64_t added = catalog_value_get_int(change, "added", 0),
		removed = catalog_value_get_int(change, "removed", 0);

	node_html_raw(&page->html, "<li>");
	if (strlen(from) > VALUE_MAX || strlen(to) > VALUE_MAX || strcmp(from, to) == 0)
		from = to = "";
	if (from[0] != '\0' && to[0] != '\0')
		NODE_SAY(page, "{field}: from {old} to {new}", NODE_SAY_TEXT("field", field),
			 NODE_SAY_TEXT("old", name_of(page, from, was)),
			 NODE_SAY_TEXT("new", name_of(page, to, is)));
	else if (to[0] != '\0')
		NODE_SAY(page, "{field}: now {new}", NODE_SAY_TEXT("field", field),
			 NODE_SAY_TEXT("new", name_of(page, to, is)));
	else if (from[0] != '\0')
		NODE_SAY(page, "{field}: no longer {old}", NODE_SAY_TEXT("field", field),
			 NODE_SAY_TEXT("old", name_of(page, from, was)));
	else if (added > 0 || removed > 0)
		NODE_SAY(page, "{field}: {added} added, {removed} removed",
			 NODE_SAY_TEXT("field", field), NODE_SAY_NUMBER("added", added),
			 NODE_SAY_NUMBER("removed", removed));
	else
		NODE_SAY(page, "{field}: rewritten", NODE_SAY_TEXT("field", field));
	node_html_raw(&page->html, "</li>");
}

static void write_version(struct node_page *page, const struct catalog_value *version,
			  bool is_first)
{
	const struct catalog_value *changes = catalog_value_get(version, "changes");
	const char *reason = catalog_value_get_text(version, "reason");

	node_html_raw(&page->html, "<li><b>");
	NODE_SAY(page, "{date}", NODE_SAY_DATE("date", catalog_value_get_text(version, "time")));
	node_html_raw(&page->html, "</b> ");
	if (strcmp(catalog_value_get_text(version, "state"), "withdrawn") == 0) {
		if (reason[0] != '\0')
			NODE_SAY(page, "Withdrawn: {reason}",
				 NODE_SAY_TEXT("reason", node_words_text(page->words, reason)));
		else
			node_say_words(page, "Withdrawn without a reason.");
	} else if (is_first) {
		node_say_words(page, "First listed.");
	} else if (changes == NULL) {
		node_say_words(page, "Listed.");
	}
	if (catalog_value_count(changes) > 0) {
		node_html_raw(&page->html, "<ul>");
		for (size_t i = 0; i < catalog_value_count(changes) && i < CHANGES_MAX; i++)
			write_change(page, catalog_value_at(changes, i, NULL));
		node_html_raw(&page->html, "</ul>");
	}
	node_html_raw(&page->html, "</li>\n");
}

void node_past_write(struct node_page *page, const struct catalog_value *history)
{
	const struct catalog_value *versions = catalog_value_get(history, "versions");
	size_t count = catalog_value_count(versions);
	bool is_older = catalog_value_get_bool(history, "older");

	if (count == 0)
		return;
	node_html_raw(&page->html, "<section class=\"past\"><h2>");
	node_say_words(page, "History");
	node_html_raw(&page->html, "</h2>\n<ol>\n");
	for (size_t i = 0; i < count; i++)
		write_version(page, catalog_value_at(versions, i, NULL),
			      i + 1 == count && !is_older);
	node_html_raw(&page->html, "</ol>\n");
	if (is_older) {
		node_html_raw(&page->html, "<p class=\"soft\">");
		node_say_words(page, "This node no longer holds older versions.");
		node_html_raw(&page->html, "</p>\n");
	}
	node_html_raw(&page->html, "</section>\n");
}
