#include "node/source/plan/published.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/stored.h"

/* Whether two maps from languages to titles share a title. */
static bool share_title(const struct catalog_value *a, const struct catalog_value *b)
{
	for (size_t i = 0; i < catalog_value_count(a); i++)
		if (catalog_values_contain(b, catalog_value_at(a, i, NULL)))
			return true;
	return false;
}

static struct catalog_value *make_request(const char *prefix, const char *id,
					  const struct catalog_value *listing)
{
	const struct node_item item = {.operation = NODE_OP_EDIT, .id = id, .listing = listing};
	struct catalog_value *request = catalog_map_of("items", node_item_encode_alone(&item));

	catalog_map_text(&request, "op", "compare");
	if (prefix != NULL && prefix[0] != '\0')
		catalog_map_text(&request, "prefix", prefix);
	return request;
}

int node_published_has(node_item_ask ask, void *arg, const char *prefix, const char *id,
		       struct catalog_span encoded, struct node_error *ret_error)
{
	struct catalog_value *listing = NULL, *answer = NULL;
	const struct catalog_value *results;
	int r = 0;

	if (catalog_stored_decode(encoded, CATALOG_LISTING_KNOWN_KEYS, &listing) == 0)
		r = ask(arg, make_request(prefix, id, listing), &answer, ret_error);
	results = catalog_value_get(answer, "results");
	if (r == 0 && catalog_value_count(results) > 0) {
		const struct catalog_value *result = catalog_value_first(results);

		r = strcmp(catalog_value_get_text(result, "outcome"), "unchanged") == 0 ||
		    share_title(catalog_value_get(catalog_value_get(result, "old"), "title"),
				catalog_value_get(listing, "title"));
	}
	catalog_value_free(answer);
	catalog_value_free(listing);
	return r;
}

int node_published_rows(node_item_ask ask, void *arg, const struct catalog_value *source,
			int (*visit)(void *arg, const struct catalog_value *rows), void *visit_arg,
			struct node_error *ret_error)
{
	struct catalog_value *cursor = NULL;
	int r;

	do {
		struct catalog_value *request = catalog_map_new(), *answer = NULL;

		catalog_map_text(&request, "op", "source-rows");
		catalog_map_text(&request, "name", catalog_value_get_text(source, "name"));
		catalog_map_text(&request, "prefix", catalog_value_get_text(source, "prefix"));
		catalog_map_text(&request, "salt", catalog_value_get_text(source, "salt"));
		if (catalog_value_get_bool(source, "edited"))
			catalog_map_bool(&request, "edited", true);
		if (cursor != NULL)
			catalog_map_value(&request, "cursor", cursor);
		r = ask(arg, request, &answer, ret_error);
		if (r == 0 && (r = visit(visit_arg, catalog_value_get(answer, "rows"))) < 0)
			(void)node_error_set(ret_error, r,
					     "cannot process the rows of the source: %s",
					     node_error_words(r));
		cursor = r == 0 ? catalog_value_take(answer, "cursor") : NULL;
		catalog_value_free(answer);
	} while (cursor != NULL);
	return r;
}

int node_published_addresses(const struct catalog_value *answer, const struct catalog_value *others,
			     struct catalog_buffer *storage, struct catalog_reader_options *options)
{
	const struct catalog_value *lists[] = {catalog_value_get(answer, "addresses"), others};
	const char *member = catalog_value_get_text(answer, "member");
	int r = catalog_buffer_append(storage, member, strlen(member) + 1);

	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		for (size_t k = 0; r == 0 && k < catalog_value_count(lists[i]); k++)
			r = catalog_buffer_print(
				storage, "%s\n",
				catalog_value_text(catalog_value_at(lists[i], k, NULL)));
	if (r != 0 || (r = catalog_buffer_append(storage, "", 1)) != 0)
		return r;
	options->member = (const char *)storage->bytes;
	options->addresses = options->member + strlen(member) + 1;
	return 0;
}
