#include "node/http/ckan/tag.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/ckan_part.h"
#include "node/http/ckan/search.h"
#include "node/http/ckan/tag_table.h"

#define TERMS_MAX    8 /* of a query */
#define FOLDED_BYTES (3 * CATALOG_EXPORT_CKAN_PART_TAG_BYTES)

static int visit(struct node_ckan_call *ask, node_ckan_tag_table_visit *each, void *arg)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	struct catalog_txn *txn;
	int r;

	if (node_ckan_call_text(ask, "vocabulary_id") != NULL) {
		ask->status = 404;
		ask->type = "Not Found Error";
		return node_error_set(&ask->error, -ENOENT,
				      "Not found: this catalogue has no tag vocabularies");
	}
	r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn);
	if (r != 0)
		return r;
	r = node_ckan_tag_table_each(ckan, txn, each, arg);
	node_ckan_registry_end(ckan->registry, txn);
	return r;
}

static struct catalog_value *make_tag(const char *name)
{
	struct catalog_export_make make = {.error = 0};
	struct catalog_value *tag = catalog_export_ckan_part_make_tag(&make, name);

	if (make.error == 0)
		return tag;
	catalog_value_free(tag);
	return NULL;
}

/* --- lists -------------------------------------------------------------------------------- */

struct listing {
	char terms[TERMS_MAX][FOLDED_BYTES]; /* in lower case; a tag must contain all */
	size_t term_count;
	int64_t offset, limit, count;
	bool is_whole; /* objects rather than names */
	struct catalog_value *tags;
};

static const char *query_name(const struct node_ckan_call *ask)
{
	return node_ckan_call_text(ask, "query") != NULL ? "query" : "q";
}

static int read_terms(struct node_ckan_call *ask, struct listing *listing)
{
	struct catalog_value *terms = node_ckan_call_list(ask, query_name(ask));
	int r = terms != NULL ? 0 : -ENOMEM;

	if (catalog_value_count(terms) > TERMS_MAX)
		r = node_ckan_call_refuse(ask, "query", "Too many terms (limit 8)");
	for (size_t i = 0; r == 0 && i < catalog_value_count(terms); i++) {
		const char *text = catalog_value_text(catalog_value_at(terms, i, NULL));
		char *term = listing->terms[listing->term_count++];
		size_t len;

		text += strspn(text, " ");
		len = catalog_casefold_write(text, term, FOLDED_BYTES);
		if (len == 0 && text[0] != '\0')
			r = node_ckan_call_refuse(ask, "query", "Longer than any tag");
		while (len > 0 && term[len - 1] == ' ')
			term[--len] = '\0';
	}
	catalog_value_free(terms);
	return r;
}

static int add_if_wanted(void *arg, const char *name, const char *folded)
{
	struct listing *listing = arg;

	for (size_t i = 0; i < listing->term_count; i++)
		if (strstr(folded, listing->terms[i]) == NULL)
			return 0;
	listing->count++;
	if (listing->count <= listing->offset || listing->count > listing->offset + listing->limit)
		return 0;
	return catalog_value_append(
		listing->tags, listing->is_whole ? make_tag(name) : catalog_value_new_string(name));
}

/* Set ask->result to the requested tags.  ret_count, which may be NULL, ignores limit and offset.
 */
static int list(struct node_ckan_call *ask, bool is_whole, uint64_t *ret_count)
{
	struct listing listing = {.is_whole = is_whole, .tags = catalog_value_new_list()};
	int r = listing.tags != NULL ? read_terms(ask, &listing) : -ENOMEM;

	ask->result = listing.tags;
	if (r == 0)
		r = node_ckan_call_number(ask, "limit", UINT32_MAX, 0, UINT32_MAX, &listing.limit);
	if (r == 0)
		r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &listing.offset);
	if (r == 0)
		r = visit(ask, add_if_wanted, &listing);
	if (ret_count != NULL)
		*ret_count = (uint64_t)listing.count;
	return r;
}

int node_ckan_tag_list(struct node_ckan_call *ask)
{
	return list(ask, node_ckan_call_bool(ask, "all_fields", false), NULL);
}

int node_ckan_tag_complete(struct node_ckan_call *ask)
{
	if (node_ckan_call_text(ask, query_name(ask)) == NULL)
		return node_ckan_call_refuse(ask, "query", "Missing value");
	return list(ask, false, NULL);
}

int node_ckan_tag_search(struct node_ckan_call *ask)
{
	struct catalog_value *fields;
	uint64_t count;
	int r = list(ask, true, &count);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_count(&fields, "count", count);
	catalog_map_value(&fields, "results", ask->result);
	ask->result = NULL; /* taken */
	return catalog_map_close(&fields, &ask->result);
}

/* --- one tag ------------------------------------------------------------------------------ */

struct lookup {
	const char *id;
	bool is_uuid;
	char folded[FOLDED_BYTES];
	char name[CATALOG_EXPORT_CKAN_PART_TAG_BYTES]; /* the best match so far; "": none */
};

/* Stop at the tag with this name or UUID.  A name in another case is only remembered. */
static int compare(void *arg, const char *name, const char *folded)
{
	struct lookup *lookup = arg;
	bool is_exact = strcmp(name, lookup->id) == 0;

	if (!is_exact && lookup->is_uuid) {
		struct catalog_value *tag = make_tag(name);

		if (tag == NULL)
			return -ENOMEM;
		is_exact = strcmp(catalog_value_get_text(tag, "id"), lookup->folded) == 0;
		catalog_value_free(tag);
	}
	if (is_exact || strcmp(folded, lookup->folded) == 0)
		(void)snprintf(lookup->name, sizeof lookup->name, "%s", name); /* it fits */
	return is_exact;
}

int node_ckan_tag_show(struct node_ckan_call *ask)
{
	struct lookup lookup = {.id = node_ckan_call_id(ask, "id")};
	char filter[sizeof "tags:\"\"" + sizeof lookup.name];
	struct catalog_value *packages = NULL;
	struct catalog_name_uuid uuid;
	int r;

	if (lookup.id == NULL)
		return -EINVAL;
	lookup.is_uuid = catalog_name_uuid_read(lookup.id, &uuid) == 0;
	(void)catalog_casefold_write(lookup.id, lookup.folded,
				     sizeof lookup.folded); /* "" is no tag */
	r = visit(ask, compare, &lookup);
	if (r < 0 || lookup.name[0] == '\0')
		return r < 0 ? r : -ENOENT;
	ask->result = make_tag(lookup.name);
	if (ask->result == NULL)
		return -ENOMEM;
	if (!node_ckan_call_bool(ask, "include_datasets", false))
		return 0;
	(void)snprintf(filter, sizeof filter, "tags:\"%s\"", lookup.name); /* tags have no quotes */
	r = node_ckan_search_first(ask, filter, NODE_CKAN_SEARCH_ROWS_MAX, &packages);
	return r == 0 ? catalog_value_set(ask->result, "packages", packages) : r;
}
