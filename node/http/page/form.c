#include "node/http/page/form.h"

#include <ctype.h>
#include <string.h>

#include "catalog/search/index/facets.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/map.h"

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

/* Add the part of text before the separator; return what comes after it. */
static const char *add_part(struct node_view *view, const char *key, const char *text,
			    const char *separator)
{
	const char *end = strstr(text, separator);
	size_t len = end != NULL ? (size_t)(end - text) : strlen(text);

	node_view_text_n(view, key, text, len < PART_BYTES_MAX ? len : PART_BYTES_MAX - 1);
	return end != NULL ? end + strlen(separator) : "";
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

/* Whether a field of this form says it. */
static bool has_field(const char *name)
{
	static const char *const fields[] = {"usage", "since", "time", "bbox", "box"};

	for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
		if (strcmp(fields[i], name) == 0)
			return true;
	return false;
}

void node_form_add_refine(struct node_page *page, struct node_view *view)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	struct node_view *hidden = node_view_list(view, "hidden");
	const char *bbox = node_page_parameter(page, "bbox");
	const char *time = node_page_parameter(page, "time");
	const char *until = add_part(view, "from", time, "..");
	struct catalog_use_text usage;

	add_hidden(hidden, "q", node_page_parameter(page, "q"));
	for (size_t i = 0; i < UNSEEN; i++)
		if (!has_field(unseen[i]))
			add_hidden(hidden, unseen[i], node_page_parameter(page, unseen[i]));
	node_map_add_field(view, bbox);
	for (size_t i = 0; i < sizeof sides / sizeof sides[0]; i++)
		bbox = add_part(view, sides[i], bbox, ",");
	node_view_text(view, "box", node_page_parameter(page, "box"));
	/* A single year is both ends. */
	add_part(view, "to", strstr(time, "..") != NULL ? until : time, "..");
	node_view_text(view, "since", node_page_parameter(page, "since"));
	node_view_text(view, "may", split_usage(node_page_parameter(page, "usage"), &usage));
	for (char *c = usage.country; *c != '\0'; c++)
		*c = (char)toupper((unsigned char)*c);
	node_view_text(view, "purpose", usage.purpose);
	node_view_text(view, "where", usage.country);
}
