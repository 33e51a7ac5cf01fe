#include "node/http/page/dataset/alternates.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/language_tag.h"
#include "catalog/search/text/readable.h"

#define LANGUAGES_MAX 40

struct languages {
	const char *tags[LANGUAGES_MAX];
	size_t count;
};

/* The equal tag, or else the first one of the same language, or NULL. */
static const char *find(const struct languages *all, const char *tag)
{
	const char *found = NULL;

	for (size_t i = 0; i < all->count; i++)
		if (strcasecmp(all->tags[i], tag) == 0 ||
		    (found == NULL && catalog_translations_is_same_language(all->tags[i], tag)))
			found = all->tags[i];
	return found;
}

/* Search engines accept only two-letter languages.  Portals mark machine translations with "-t-".
 */
static void add(struct languages *all, const char *tag)
{
	const char *known = find(all, tag);

	if (all->count < LANGUAGES_MAX && strcspn(tag, "-") == 2 && strstr(tag, "-t-") == NULL &&
	    catalog_language_tag_is_valid(tag) && (known == NULL || strcasecmp(known, tag) != 0))
		all->tags[all->count++] = tag;
}

static struct languages list_languages(const struct catalog_value *listing)
{
	struct languages all = {0};

	for (size_t p = 0; p < COUNT(catalog_translations_properties); p++) {
		const char *property = catalog_translations_properties[p], *tag;
		const struct catalog_value *texts = catalog_value_get(listing, property);

		for (size_t i = 0; i < catalog_value_count(texts); i++)
			if (catalog_value_at(texts, i, &tag) != NULL)
				add(&all, tag);
		tag = catalog_readable_detect(listing, property);
		if (tag != NULL && find(&all, tag) == NULL)
			add(&all, tag);
	}
	if (all.count == 1 && find(&all, "en") != NULL)
		all.count = 0;
	return all;
}

static void add_url(struct node_view *view, const char *key, struct catalog_span url,
		    const char *tag)
{
	struct catalog_buffer text = {0};

	node_page_take(view, key, &text,
		       catalog_buffer_print(&text, "%.*s%s%s", (int)url.len,
					    (const char *)url.bytes, tag != NULL ? "?lang=" : "",
					    tag != NULL ? tag : ""));
}

void node_alternates_add(const struct node_page *page, const struct catalog_value *listing,
			 struct catalog_span url)
{
	struct languages all;
	struct node_view *list;

	if (url.len == 0)
		return;
	all = list_languages(listing);
	add_url(page->view, "canonical", url, page->lang != NULL ? find(&all, page->lang) : NULL);
	list = node_view_list(page->view, "alternates");
	for (size_t i = 0; all.count > 0 && i <= all.count; i++) {
		const char *tag = i < all.count ? all.tags[i] : NULL;
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "tag", tag != NULL ? tag : "x-default");
		add_url(view, "url", url, tag);
	}
}
