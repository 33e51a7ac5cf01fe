#include "node/http/ckan/site.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "catalog/export/ckan_part.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/search/index/trigrams.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/value_get.h"
#include "node/budget.h"
#include "node/clock.h"
#include "node/http/ckan/count.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/lookup.h"
#include "node/http/ckan/search.h"

/* --- organizations and groups ------------------------------------------------------------- */

/* Add the fields that an organization or group has only when it is not embedded in a dataset. */
static int complete(struct catalog_value *object, uint64_t datasets)
{
	static const char *const lists[] = {"users", "groups", "tags", "extras"};
	const char *title = catalog_value_get_text(object, "title");
	int r = catalog_value_set(object, "package_count",
				  catalog_value_new_int((int64_t)datasets));

	if (r == 0)
		r = catalog_value_set(object, "display_name", catalog_value_new_string(title));
	if (r == 0)
		r = catalog_value_set(object, "image_display_url", catalog_value_new_string(""));
	if (r == 0)
		r = catalog_value_set(object, "num_followers", catalog_value_new_int(0));
	for (size_t i = 0; i < sizeof lists / sizeof *lists && r == 0; i++)
		r = catalog_value_set(object, lists[i], catalog_value_new_list());
	return r;
}

/* Complete an object and append it to a list, taking ownership. */
static int append(struct catalog_value *list, struct catalog_value *object, uint64_t datasets)
{
	int r = object == NULL ? -ENOMEM : complete(object, datasets);

	if (r == 0)
		return catalog_value_append(list, object);
	catalog_value_free(object);
	return r;
}

/* List the members, except former ones without visible listings. */
static int list_organizations(struct node_ckan_call *ask, struct catalog_value *list)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	struct catalog_txn *txn;
	int r = catalog_store_begin(ckan->store, &txn);

	if (r != 0)
		return r;
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(ckan->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(ckan->charter, i);
		struct catalog_hidden_counts hidden;
		struct catalog_log_status status;
		struct catalog_value *one = NULL;

		if ((r = catalog_hole_status(txn, member->index, &status)) != 0 ||
		    (r = catalog_hidden_count(txn, member->index, &hidden)) != 0 ||
		    (catalog_membership_is_former(ckan->charter, member) &&
		     status.live == hidden.total))
			continue;
		(void)node_ckan_dataset_organization(ckan, member, &one); /* NULL on failure */
		r = append(list, one, status.live - hidden.total);
	}
	catalog_store_end(txn);
	return r;
}

/* List the EU data themes, including those without datasets. */
static int list_groups(struct node_ckan_call *ask, struct catalog_value *list)
{
	struct catalog_export_make make = {.error = 0};
	struct catalog_value *items = NULL;
	int r = node_ckan_count_all(ask, "groups", &items);

	for (size_t i = 0; i < CATALOG_THEME_CODES && r == 0; i++) {
		const char *code = catalog_theme_code(i);
		struct catalog_value *group = catalog_export_ckan_part_make_group(&make, code);
		uint64_t datasets = 0;

		for (size_t k = 0; k < catalog_value_count(items); k++) {
			const struct catalog_value *item = catalog_value_at(items, k, NULL);

			if (strcmp(catalog_value_get_text(item, "name"), code) == 0)
				datasets = catalog_value_get_count(item, "count");
		}
		r = make.error;
		if (r == 0)
			r = catalog_value_set(group, "type", catalog_value_new_string("group"));
		if (r == 0)
			r = catalog_value_set(group, "state", catalog_value_new_string("active"));
		if (r == 0)
			r = catalog_value_set(group, "is_organization",
					      catalog_value_new_bool(false));
		if (r == 0)
			r = append(list, group, datasets);
		else
			catalog_value_free(group);
	}
	catalog_value_free(items);
	return r;
}

typedef int list_function(struct node_ckan_call *ask, struct catalog_value *list);

static int make_list(struct node_ckan_call *ask, list_function *fill,
		     struct catalog_value **ret_list)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list != NULL ? fill(ask, list) : -ENOMEM;

	if (r == 0)
		*ret_list = list;
	else
		catalog_value_free(list);
	return r;
}

/* --- list and show actions ---------------------------------------------------------------- */

static bool is_in(const struct catalog_value *names, const char *name)
{
	return catalog_value_count(names) == 0 || catalog_values_contain_text(names, name);
}

static bool is_wanted(const struct catalog_value *one, const struct catalog_value *names,
		      const char *q)
{
	return is_in(names, catalog_value_get_text(one, "name")) &&
	       (q == NULL || strcasestr(catalog_value_get_text(one, "name"), q) != NULL ||
		strcasestr(catalog_value_get_text(one, "title"), q) != NULL);
}

/* Compare for sorts such as "name asc", "title desc", "package_count" and "packages".  The last two
 * are descending by default. */
static int compare(const void *a, const void *b, void *arg)
{
	const struct catalog_value *const *x = a, *const *y = b;
	const char *sort = arg;
	bool is_down = strstr(sort, "desc") != NULL;
	int order;

	if (strncmp(sort, "package", 7) == 0) {
		uint64_t m = catalog_value_get_count(*x, "package_count"),
			 n = catalog_value_get_count(*y, "package_count");

		is_down = strstr(sort, "asc") == NULL;
		order = (m > n) - (m < n);
	} else {
		const char *key = strncmp(sort, "name", 4) == 0 ? "name" : "title";

		order = strcasecmp(catalog_value_get_text(*x, key),
				   catalog_value_get_text(*y, key));
	}
	if (order == 0)
		return strcmp(catalog_value_get_text(*x, "name"),
			      catalog_value_get_text(*y, "name"));
	return is_down ? -order : order;
}

static int check_sort(struct node_ckan_call *ask, const char *sort)
{
	if (sort == NULL ||
	    node_ckan_call_is_among(sort, strcspn(sort, " "), "name title packages package_count"))
		return 0;
	return node_ckan_call_refuse(ask, "sort",
				     "Cannot sort by this field; use name, title or package_count");
}

/* Set the result to one page of the filtered and sorted list, as objects or as names. */
static int give_list(struct node_ckan_call *ask, const struct catalog_value *all,
		     const char *filter)
{
	bool is_whole = node_ckan_call_bool(ask, "all_fields", false);
	int64_t most = is_whole ? NODE_CKAN_SITE_OBJECTS_MAX : NODE_CKAN_SITE_NAMES_MAX;
	const char *q = node_ckan_call_text(ask, "q");
	const char *sort = node_ckan_call_text(
		ask, node_ckan_call_text(ask, "sort") != NULL ? "sort" : "order_by");
	struct catalog_value *names = node_ckan_call_words(ask, filter);
	const struct catalog_value **found = NULL;
	union {
		const char *in;
		void *out;
	} order = {.in = sort != NULL ? sort : "title asc"};
	int64_t limit = 0, offset = 0;
	size_t count = 0;
	int r = names != NULL ? check_sort(ask, sort) : -ENOMEM;

	if (r == 0)
		r = node_ckan_call_number(ask, "limit", most, 0, most, &limit);
	if (r == 0)
		r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &offset);
	if (r == 0)
		found = calloc(catalog_value_count(all) + 1, sizeof *found);
	ask->result = found != NULL ? catalog_value_new_list() : NULL;
	if (r == 0 && ask->result == NULL)
		r = -ENOMEM;
	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++)
		if (is_wanted(catalog_value_at(all, i, NULL), names, q))
			found[count++] = catalog_value_at(all, i, NULL);
	if (r == 0)
		qsort_r(found, count, sizeof *found, compare, order.out);
	for (size_t i = (size_t)offset; r == 0 && i < count && i < (size_t)(offset + limit); i++)
		r = catalog_value_append(
			ask->result,
			catalog_value_clone(is_whole ? found[i]
						     : catalog_value_get(found[i], "name")));
	catalog_value_free(names);
	free(found);
	return r;
}

static int answer_list(struct node_ckan_call *ask, list_function *fill, const char *filter)
{
	struct catalog_value *all = NULL;
	int r = make_list(ask, fill, &all);

	if (r == 0)
		r = give_list(ask, all, filter);
	catalog_value_free(all);
	return r;
}

int node_ckan_site_organizations(struct node_ckan_call *ask)
{
	return answer_list(ask, list_organizations, "organizations");
}

int node_ckan_site_groups(struct node_ckan_call *ask)
{
	return answer_list(ask, list_groups, "groups");
}

/* Return the organization or group with the requested name or id. */
static int show(struct node_ckan_call *ask, list_function *fill, const char *field, size_t datasets)
{
	const char *id = node_ckan_call_id(ask, "id");
	struct catalog_value *all = NULL, *packages = NULL;
	char filter[80];
	int r = id == NULL ? -EINVAL : make_list(ask, fill, &all);

	if (r != 0)
		return r;
	r = -ENOENT;
	for (size_t i = 0; r == -ENOENT && i < catalog_value_count(all); i++) {
		const struct catalog_value *one = catalog_value_at(all, i, NULL);

		if (strcmp(catalog_value_get_text(one, "name"), id) != 0 &&
		    strcmp(catalog_value_get_text(one, "id"), id) != 0)
			continue;
		ask->result = catalog_value_clone(one);
		r = ask->result != NULL ? 0 : -ENOMEM;
	}
	catalog_value_free(all);
	if (r != 0 || !node_ckan_call_bool(ask, "include_datasets", false))
		return r;
	(void)snprintf(filter, sizeof filter, "%s:%.40s", field,
		       catalog_value_get_text(ask->result, "name")); /* it fits */
	r = node_ckan_search_first(ask, filter, datasets, &packages);
	return r == 0 ? catalog_value_set(ask->result, "packages", packages) : r;
}

int node_ckan_site_organization(struct node_ckan_call *ask)
{
	return show(ask, list_organizations, "organization", 10);
}

int node_ckan_site_group(struct node_ckan_call *ask)
{
	return show(ask, list_groups, "groups", NODE_CKAN_SEARCH_ROWS_MAX);
}

/* --- resources ---------------------------------------------------------------------------- */

/* A resource's id is a hash of its URL, so status 451 would confirm a guess of hidden text.  All
 * unknown ids get the same message instead. */
static int explain_missing_resource(struct node_ckan_call *ask)
{
	struct catalog_txn *txn;
	bool has_rules = false;
	int r = catalog_store_begin(ask->http->store, &txn);

	if (r != 0)
		return r;
	r = catalog_hidden_any(txn, CATALOG_HIDDEN_ALL_LOGS, &has_rules);
	catalog_store_end(txn);
	if (r != 0 || !has_rules)
		return r != 0 ? r : -ENOENT;
	ask->status = 404;
	ask->type = "Not Found Error";
	return node_error_set(&ask->error, -ENOENT,
			      "Not found, or part of a dataset that this node hides; see /hidden");
}

int node_ckan_site_resource(struct node_ckan_call *ask)
{
	const char *id = node_ckan_call_id(ask, "id");
	struct catalog_name_uuid uuid;
	int r;

	if (id == NULL)
		return -EINVAL;
	if (catalog_name_uuid_read(id, &uuid) != 0)
		return -ENOENT;
	r = node_ckan_lookup_resource(ask->http, &uuid, &ask->result, &ask->error);
	return r == -ENOENT ? explain_missing_resource(ask) : r;
}

struct looking {
	const struct catalog_value *terms; /* "field:part" */
	struct catalog_value *found;
	size_t count, from, to; /* from, to: the range of matches to keep */
	bool is_partial;        /* count is a lower bound */
};

/* A field of a resource as text. */
static const char *field_text(const struct catalog_value *resource, const char *field,
			      char ret_digits[24])
{
	const struct catalog_value *value = catalog_value_get(resource, field);

	if (catalog_value_type(value) != CATALOG_VALUE_INT)
		return catalog_value_get_text(resource, field);
	(void)snprintf(ret_digits, 24, "%" PRId64, catalog_value_int(value)); /* it fits */
	return ret_digits;
}

/* Whether a resource matches every "field:part" term. */
static bool has_terms(const struct looking *looking, const struct catalog_value *resource)
{
	for (size_t i = 0; i < catalog_value_count(looking->terms); i++) {
		const char *term = catalog_value_text(catalog_value_at(looking->terms, i, NULL));
		const char *colon = strchr(term, ':');
		char field[40], digits[24];

		(void)snprintf(field, sizeof field, "%.*s", (int)(colon - term), term);
		if (strcasestr(field_text(resource, field, digits), colon + 1) == NULL)
			return false;
	}
	return true;
}

/* Count the matching resources of a listing, and keep those on the page.  With room, the complete
 * dataset is built only for the latter. */
static int look_at(struct looking *looking, const struct node_ckan_match *match,
		   struct node_ckan_entry at, struct node_answer_room *room)
{
	const struct node_http_context *http = match->http;
	struct catalog_value *brief = NULL, *whole = NULL;
	int r = room != NULL ? node_ckan_dataset_brief(http, match->txn, at, true, room, &brief)
			     : node_ckan_dataset_make(match->ckan, match->txn, at, http->site,
						      http->base, &whole);
	const struct catalog_value *list =
		catalog_value_get(room != NULL ? brief : whole, "resources");

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		if (!has_terms(looking, catalog_value_at(list, i, NULL)))
			continue;
		looking->count++;
		if (looking->count <= looking->from || looking->count > looking->to)
			continue;
		if (whole == NULL)
			r = node_ckan_dataset_make(match->ckan, match->txn, at, http->site,
						   http->base, &whole);
		if (r == 0)
			r = catalog_value_append(
				looking->found,
				catalog_value_clone(catalog_value_at(
					catalog_value_get(whole, "resources"), i, NULL)));
	}
	catalog_value_free(brief);
	catalog_value_free(whole);
	return r;
}

/* Keep the rows whose dataset or resources may have a UUID. */
static int narrow_to_uuid(struct node_ckan_match *match, const struct catalog_name_uuid *uuid)
{
	uint8_t key[CATALOG_INDEX_KEYS_TERM_BYTES];

	if (match->roster == NULL)
		return catalog_index_table_find(&match->table, catalog_index_keys_term(uuid, key),
						NULL,
						memset(match->rows, 0, match->first_gone / 8));
	for (size_t row = 0; row < match->live_end; row++)
		if (!node_ckan_roster_may_have(match->roster, row, uuid))
			catalog_index_table_remove(match->rows, row);
	return 0;
}

/* Look at the listings that the index leaves for a name or a complete UUID. */
static int look(struct node_ckan_call *ask, struct looking *looking)
{
	struct node_answer_room room = {0};
	struct node_ckan_match match;
	bool is_brief = true;
	uint64_t deadline_ms = node_clock_ms() + (uint64_t)node_ckan_of(ask->http)->count_ms;
	int r = node_ckan_match_open(node_ckan_of(ask->http), ask->http, &match, &ask->error);

	for (size_t i = 0; r == 0 && i < catalog_value_count(looking->terms); i++) {
		const char *term = catalog_value_text(catalog_value_at(looking->terms, i, NULL));
		size_t len = strcspn(term, ":");
		struct catalog_name_uuid uuid;

		is_brief &= node_ckan_call_is_among(term, len, NODE_CKAN_DATASET_BRIEF_FIELDS);
		if (node_ckan_call_is_among(term, len, "id package_id") &&
		    catalog_name_uuid_read(term + len + 1, &uuid) == 0)
			r = narrow_to_uuid(&match, &uuid);
		else if (node_ckan_call_is_among(term, len, "name"))
			r = catalog_index_trigrams_narrow(match.txn, &match.table,
							  CATALOG_INDEX_TRIGRAMS_NAMES,
							  term + len + 1, "", match.rows);
	}
	for (size_t row = 0; r == 0 && catalog_index_table_next(match.rows, match.words, &row);
	     row++) {
		looking->is_partial =
			looking->count > looking->to && node_budget_is_past(deadline_ms);
		if (looking->is_partial)
			break;
		r = node_budget_is_spent()
			    ? -EBUSY
			    : look_at(looking, &match, node_ckan_match_entry(&match, row),
				      is_brief ? &room : NULL);
	}
	node_answer_room_close(&room);
	node_ckan_match_close(&match);
	return r;
}

static int check_fields(struct node_ckan_call *ask, const struct catalog_value *terms,
			const char *order_by)
{
	static const char known[] =
		"id package_id url format description hash name resource_type "
		"mimetype size created last_modified metadata_modified state position";

	if (catalog_value_count(terms) == 0)
		return node_ckan_call_refuse(ask, "query", "Missing value");
	for (size_t i = 0; i < catalog_value_count(terms); i++) {
		const char *term = catalog_value_text(catalog_value_at(terms, i, NULL));
		const char *colon = strchr(term, ':');

		if (colon == NULL)
			return node_ckan_call_refuse(ask, "query",
						     "Must be <field>:<value> pair(s)");
		if (!node_ckan_call_is_among(term, (size_t)(colon - term), known))
			return node_ckan_call_refuse(ask, "query", "Field not recognised");
	}
	if (order_by != NULL && !node_ckan_call_is_among(order_by, strlen(order_by), known))
		return node_ckan_call_refuse(ask, "order_by", "Field not recognised");
	return 0;
}

static int by_field(const void *a, const void *b, void *arg)
{
	const struct catalog_value *const *x = a, *const *y = b;
	int64_t m = catalog_value_get_int(*x, arg, -1), n = catalog_value_get_int(*y, arg, -1);

	if (m != n)
		return m < n ? -1 : 1;
	return strcasecmp(catalog_value_get_text(*x, arg), catalog_value_get_text(*y, arg));
}

/* Sort the results and keep the requested range. */
static int order(struct looking *looking, const char *field, size_t from, size_t to)
{
	size_t count = catalog_value_count(looking->found);
	const struct catalog_value **sorted = calloc(count + 1, sizeof *sorted);
	struct catalog_value *list = catalog_value_new_list();
	union {
		const char *in;
		void *out;
	} key = {.in = field};
	int r = sorted != NULL && list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		sorted[i] = catalog_value_at(looking->found, i, NULL);
	if (r == 0)
		qsort_r(sorted, count, sizeof *sorted, by_field, key.out);
	for (size_t i = from; r == 0 && i < count && i < to; i++)
		r = catalog_value_append(list, catalog_value_clone(sorted[i]));
	free(sorted);
	catalog_value_free(looking->found);
	looking->found = list;
	return r;
}

int node_ckan_site_search_resources(struct node_ckan_call *ask)
{
	struct catalog_value *terms = node_ckan_call_list(ask, "query");
	const char *field = node_ckan_call_text(ask, "order_by");
	struct looking looking = {.terms = terms};
	int64_t limit, offset;
	struct catalog_value *fields;
	int r;

	if ((r = terms != NULL ? check_fields(ask, terms, field) : -ENOMEM) != 0 ||
	    (r = node_ckan_call_number(ask, "limit", NODE_CKAN_SITE_NAMES_MAX, 0,
				       NODE_CKAN_SITE_NAMES_MAX, &limit)) != 0 ||
	    (r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &offset)) != 0)
		goto out;
	looking.from = field != NULL ? 0 : (size_t)offset;
	looking.to = field != NULL ? NODE_CKAN_SITE_SORTED_MAX : (size_t)(offset + limit);
	looking.found = catalog_value_new_list();
	r = looking.found != NULL ? look(ask, &looking) : -ENOMEM;
	if (r == 0 && field != NULL && looking.count > NODE_CKAN_SITE_SORTED_MAX)
		r = node_ckan_call_refuse(ask, "order_by",
					  "Too many resources to sort (limit 10,000); narrow the "
					  "query or omit order_by");
	if (r == 0 && field != NULL)
		r = order(&looking, field, (size_t)offset, (size_t)(offset + limit));
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_count(&fields, "count", looking.count);
		if (looking.is_partial)
			catalog_map_bool(&fields, "partial", true);
		catalog_map_value(&fields, "results", looking.found);
		looking.found = NULL; /* now owned by fields */
		r = catalog_map_close(&fields, &ask->result);
	}
out:
	catalog_value_free(looking.found);
	catalog_value_free(terms);
	return r;
}

/* --- licences, the site ------------------------------------------------------------------- */

/* Add a licence by any of its names, unless its id is already in the list. */
static int add_licence(struct catalog_value *list, const char *name)
{
	struct catalog_licence licence;
	struct catalog_value *fields;
	bool is_open;

	if (catalog_licence_read(name, strlen(name), &licence) != 0 ||
	    strcmp(licence.ckan, "notspecified") == 0) /* added last, with CKAN's title */
		return 0;
	if (catalog_values_find(list, "id", licence.ckan) != NULL)
		return 0;
	is_open = catalog_licence_is_open(licence.terms);
	fields = catalog_map_new();
	catalog_map_text(&fields, "id", licence.ckan);
	catalog_map_text(&fields, "title", licence.name);
	catalog_map_text(&fields, "url", licence.url);
	catalog_map_text(&fields, "family", "");
	catalog_map_text(&fields, "status", "active");
	catalog_map_text(&fields, "maintainer", "");
	catalog_map_text(&fields, "od_conformance", is_open ? "approved" : "not reviewed");
	catalog_map_text(&fields, "osd_conformance", "not reviewed");
	catalog_map_bool(&fields, "domain_content", false);
	catalog_map_bool(&fields, "domain_data", is_open);
	catalog_map_bool(&fields, "domain_software", false);
	catalog_map_bool(&fields, "is_generic", licence.url[0] == '\0');
	return catalog_map_append(&fields, list);
}

int node_ckan_site_licences(struct node_ckan_call *ask)
{
	static const char *const commons[] = {"CC BY 4.0", "CC BY-SA 4.0", "CC0 1.0",
					      "CC BY-NC 4.0"};
	struct catalog_value *list = catalog_value_new_list();
	struct catalog_value *fields;
	int r = list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < sizeof commons / sizeof *commons && r == 0; i++)
		r = add_licence(list, commons[i]);
	for (size_t i = 0; i < catalog_licences_count && r == 0; i++)
		r = add_licence(list, catalog_licences_table[i].name);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "id", "notspecified");
		catalog_map_text(&fields, "title", "License not specified");
		catalog_map_text(&fields, "url", "");
		catalog_map_text(&fields, "family", "");
		catalog_map_text(&fields, "status", "active");
		catalog_map_text(&fields, "od_conformance", "not reviewed");
		catalog_map_bool(&fields, "domain_data", false);
		catalog_map_bool(&fields, "is_generic", true);
		r = catalog_map_append(&fields, list);
	}
	ask->result = list;
	return r;
}

int node_ckan_site_status(struct node_ckan_call *ask)
{
	struct catalog_value *extensions = catalog_value_new_list();
	struct catalog_value *fields;

	if (extensions == NULL ||
	    catalog_value_append(extensions, catalog_value_new_string("fedcat")) != 0) {
		catalog_value_free(extensions);
		return -ENOMEM;
	}
	fields = catalog_map_new();
	catalog_map_text(&fields, "ckan_version", "2.11.4"); /* the emulated version */
	catalog_map_text(&fields, "site_url", ask->http->base);
	catalog_map_text(&fields, "site_title", catalog_charter_name(ask->http->charter));
	catalog_map_text(&fields, "site_description", "");
	catalog_map_null(&fields, "error_emails_to");
	catalog_map_text(&fields, "locale_default", "en");
	catalog_map_value(&fields, "extensions", extensions);
	return catalog_map_close(&fields, &ask->result);
}
