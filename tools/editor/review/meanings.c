#include "tools/editor/review/meanings.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms.h"
#include "node/http/page/terms.h"
#include "node/source/layout/layout.h"

static void add_value(struct node_page *page, struct node_view *view,
		      const struct node_layout_value *value)
{
	const char *access = node_terms_english(catalog_value_get_text(value->terms, "access"));
	const char *word = node_layout_meaning_word(value);
	struct catalog_value *listing = strcmp(word, "terms") == 0 ? catalog_value_new_map() : NULL;

	node_view_flag(view, "is_hash", value->is_hash);
	node_view_text(view, "value", value->text);
	node_view_text(view, "meaning", word);
	node_view_text(view, "access", access != NULL ? node_words_text(page->words, access) : "");
	if (listing != NULL && catalog_terms_write(listing, value->terms) == 0)
		editor_changes_add_terms(page, node_view_map(view, "terms"), listing);
	else
		node_view_flag(view, "terms", false);
	catalog_value_free(listing);
}

void editor_meanings_add(struct node_page *page, struct node_view *view,
			 const struct catalog_value *map)
{
	struct node_view *columns = node_view_list(view, "meanings"), *column, *values;
	struct node_layout layout;

	node_layout_codec_decode(map, &layout);
	for (const struct node_layout_column *c = layout.columns; c != NULL; c = c->next) {
		if (c->role == NODE_LAYOUT_PLAIN && c->values == NULL)
			continue;
		column = node_view_map(columns, NULL);
		node_view_text(column, "column", node_layout_heading(map, c->key));
		node_view_flag(column, "others_wait", c->role != NODE_LAYOUT_PLAIN);
		values = node_view_list(column, "values");
		for (const struct node_layout_value *v = c->values; v != NULL; v = v->next)
			add_value(page, node_view_map(values, NULL), v);
	}
	if (layout.error != 0)
		node_view_fail(view);
	node_layout_close(&layout);
}
