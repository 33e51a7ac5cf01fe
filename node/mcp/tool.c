#include "node/mcp/tool.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/export/cite.h"
#include "catalog/format/contact.h"
#include "catalog/ledger/publish/receipt.h"
#include "catalog/model/columns.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/facets.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/display.h"
#include "node/answer/prove.h"
#include "node/answer/repeats.h"
#include "node/answer/show.h"
#include "node/answer/version.h"
#include "node/evidence.h"
#include "node/mcp/names.h"
#include "node/mcp/response.h"

#define PARAMETERS_MAX (CATALOG_INDEX_FACETS_COUNT + 16)
#define DIGITS_MAX     9

/* --- search_datasets -------------------------------------------------------------------------- */

/* The search_datasets tool: a few results, with just enough detail to choose one. */

#define SEARCH_HITS       5
#define SEARCH_HITS_MAX   20
#define SEARCH_OTHERS     3   /* hits in other languages */
#define SEARCH_CHARACTERS 300 /* of a hit's description */

/* Make the request of what was given, which is taken apart.  Returns 0, -ENOMEM. */
static int make_request(struct catalog_value *given, struct catalog_value **ret_request)
{
	int64_t limit = catalog_value_get_int(given, "limit", SEARCH_HITS);
	struct catalog_value *request = node_mcp_response_request("search");
	struct catalog_value *words = catalog_value_take(given, "q");
	int r = request == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(given) && r == 0; i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(given, i, &key);

		r = catalog_value_set(request, key, catalog_value_clone(value));
	}
	if (words != NULL && r == 0 && catalog_value_get(given, "semantic") == NULL)
		r = catalog_value_set(request, "semantic", catalog_value_new_string("yes"));
	if (words != NULL && r == 0) {
		r = catalog_value_set(request, "text", words);
		words = NULL; /* taken */
	}
	catalog_value_free(words);
	if (limit > SEARCH_HITS_MAX)
		limit = SEARCH_HITS_MAX;
	if (r == 0)
		r = catalog_value_set(request, "limit", catalog_value_new_int(limit));
	if (r == 0)
		r = catalog_value_set(request, "others", catalog_value_new_int(SEARCH_OTHERS));
	if (r == 0)
		*ret_request = request;
	else
		catalog_value_free(request);
	return r;
}

/* Whether one may use it, in words. */
static struct catalog_value *tell_use(const struct catalog_value *use)
{
	struct catalog_value *fields = catalog_map_new();

	node_mcp_response_copy(&fields, use, "answer");
	node_mcp_response_copy(&fields, use, "reason");
	return fields;
}

static struct catalog_value *tell_hits(const struct node_mcp *mcp, const struct catalog_value *hits)
{
	static const char *const kept[] = {"member",       "member_title", "id",      "title",
					   "publisher",    "licence",      "formats", "countries",
					   "temporal",     "modified",     "issued",  "usage",
					   "usage_reason", "like",         "copies",  "column",
					   "place",        "locality",     "number"};
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(hits) && list != NULL; i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);
		const char *snippet = catalog_value_get_text(hit, "snippet");
		struct catalog_value *fields;

		fields = catalog_map_new();
		for (size_t k = 0; k < sizeof kept / sizeof *kept; k++)
			node_mcp_response_copy(&fields, hit, kept[k]);
		node_mcp_response_copy(&fields, hit, "title_translation");
		if (catalog_value_get(hit, "fee") != NULL)
			catalog_map_value(&fields, "fee",
					  node_mcp_response_cut(catalog_value_get_text(hit, "fee"),
								SEARCH_CHARACTERS));
		if (catalog_value_get_bool(hit, "partial_match"))
			catalog_map_bool(&fields, "partial_match", true);
		if (catalog_value_get_bool(hit, "translated"))
			catalog_map_bool(&fields, "translated", true);
		if (catalog_value_get_bool(hit, "semantic")) {
			catalog_map_bool(&fields, "semantic", true);
			catalog_map_text(&fields, "match", "Similar in meaning");
		}
		if (snippet[0] != '\0')
			catalog_map_value(&fields, "description",
					  node_mcp_response_cut(snippet, SEARCH_CHARACTERS));
		catalog_map_value(&fields, "use", tell_use(catalog_value_get(hit, "use")));
		node_mcp_response_links(&fields, mcp, hit, catalog_value_get_text(hit, "member"),
					catalog_value_get_text(hit, "id"));
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

static int search_datasets(const struct node_mcp *mcp, struct catalog_value *given,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = NULL, *found = NULL, *others;
	struct catalog_value *fields;
	int r = make_request(given, &request);

	if (r == 0)
		r = mcp->ask(mcp->arg, request, &found, ret_error);
	if (r != 0)
		return r;
	others = node_repeats_remove(found);
	if (others == NULL) {
		catalog_value_free(found);
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	fields = catalog_map_new();
	node_mcp_response_copy(&fields, found, "total");
	node_mcp_response_copy(&fields, found, "more");
	catalog_map_value(&fields, "hits", tell_hits(mcp, catalog_value_get(found, "hits")));
	if (catalog_value_count(others) > 0)
		catalog_map_value(&fields, "in_other_languages", tell_hits(mcp, others));
	if (catalog_value_get_bool(catalog_value_get(found, "semantic"), "used"))
		node_mcp_response_copy(&fields, found, "semantic");
	node_mcp_response_copy(&fields, found, "facets");
	node_mcp_response_copy(&fields, found, "facet_totals");
	node_mcp_response_copy(&fields, found, "understood");
	node_mcp_response_copy(&fields, found, "left_out");
	node_mcp_response_copy(&fields, found, "shortened");
	node_mcp_response_copy(&fields, found, "note");
	node_mcp_response_copy(&fields, found, "did_you_mean");
	node_mcp_response_copy(&fields, found, "partial");
	node_mcp_response_copy(&fields, found, "cursor");
	catalog_value_free(others);
	catalog_value_free(found);
	return catalog_map_close(&fields, ret_answer);
}

/* --- get_dataset ------------------------------------------------------------------------------ */

/* The get_dataset tool: one listing in the reader's language, with its files, citation and
 * proof. Long texts and lists are truncated and marked as such. */

#define DATASET_CHARACTERS      3000 /* dataset description, rights, etc. */
#define DATASET_PART_CHARACTERS 300  /* text about a part of the dataset */
#define DATASET_ITEMS           50   /* per list: files, keywords, etc. */

#define COLUMNS_MAX 300

/* Texts in several languages, of which one is told. */
static const char *const worded[] = {"title",  "description",  "name",
				     "rights", "versionNotes", "provenance"};

/* What nobody asks an assistant for: shapes of places, machines' policies, the source's own form.
 */
static const char *const left_out[] = {"geometry", "policy", "original", "extra"};

static struct catalog_value *tell(const struct catalog_value *value, const char *lang,
				  size_t characters_max);

/* The first items of a list. */
static struct catalog_value *tell_list(const struct catalog_value *value, const char *lang)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(value) && i < DATASET_ITEMS; i++) {
		const struct catalog_value *item = catalog_value_at(value, i, NULL);

		if (list == NULL)
			return NULL;
		if (catalog_value_append(list, tell(item, lang, DATASET_PART_CHARACTERS)) == 0)
			continue;
		catalog_value_free(list);
		return NULL;
	}
	return list;
}

static struct catalog_value *tell_map(const struct catalog_value *value, const char *lang,
				      size_t characters_max)
{
	struct catalog_value *map = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(value) && map != NULL; i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(value, i, &key);
		const char *text = catalog_value_type(child) == CATALOG_VALUE_MAP &&
						   catalog_one_of_texts(key, worded, COUNT(worded))
					   ? catalog_listing_text(child, lang, NULL)
					   : NULL;

		if (catalog_one_of_texts(key, left_out, COUNT(left_out)))
			continue;
		if (catalog_value_set(map, key,
				      text != NULL ? node_mcp_response_cut(text, characters_max)
						   : tell(child, lang, characters_max)) == 0)
			continue;
		catalog_value_free(map);
		map = NULL;
	}
	return map;
}

/* A value as short as it is read. */
static struct catalog_value *tell(const struct catalog_value *value, const char *lang,
				  size_t characters_max)
{
	enum catalog_value_type type = catalog_value_type(value);

	if (type == CATALOG_VALUE_STRING)
		return node_mcp_response_cut(catalog_value_text(value), characters_max);
	if (type == CATALOG_VALUE_LIST)
		return tell_list(value, lang);
	return type == CATALOG_VALUE_MAP ? tell_map(value, lang, characters_max)
					 : catalog_value_clone(value);
}

/* The reader's language may be that of an untagged title or description. */
static struct catalog_value *tell_listing(const struct catalog_value *listing, const char *lang)
{
	struct catalog_value *map = tell(listing, lang, DATASET_CHARACTERS);

	for (size_t i = 0; i < COUNT(catalog_translations_properties); i++) {
		const char *property = catalog_translations_properties[i];
		const char *text = catalog_readable_choose(listing, property, lang).text;

		if (text != NULL)
			catalog_map_named(&map, property,
					  node_mcp_response_cut(text, DATASET_CHARACTERS));
	}
	return map;
}

static void add_translation(const struct catalog_value *listing, const char *property,
			    const char *lang, const char *key, struct catalog_value **fields)
{
	struct catalog_translation one = catalog_readable_choose(listing, property, lang).machine;
	struct catalog_value *whole;

	if (one.text == NULL)
		return;
	whole = catalog_readable_fields(&one, one.text, strlen(one.text));
	catalog_map_value(fields, key,
			  whole != NULL ? tell(whole, lang, DATASET_CHARACTERS) : NULL);
	catalog_value_free(whole);
}

struct columns {
	struct catalog_value *list;
	size_t count;
};

/* A catalog_columns_fn. */
static int add_column(void *arg, const struct catalog_columns_table *table,
		      const struct catalog_column *column)
{
	const char *const texts[][2] = {{"table", table->name},
					{"name", column->name},
					{"title", column->title},
					{"type", column->type},
					{"description", column->description}};
	struct columns *columns = arg;
	struct catalog_value *fields;

	if (columns->count++ >= COLUMNS_MAX)
		return 0;
	fields = catalog_map_new();
	for (size_t i = 0; i < COUNT(texts); i++)
		if (texts[i][1][0] != '\0')
			catalog_map_value(
				&fields, texts[i][0],
				node_mcp_response_cut(texts[i][1], DATASET_PART_CHARACTERS));
	return catalog_map_append(&fields, columns->list);
}

static int add_columns(const struct catalog_value *listing, struct catalog_value **fields)
{
	struct columns columns = {.list = catalog_value_new_list()};
	int r = columns.list == NULL ? -ENOMEM
				     : catalog_columns_walk(listing, add_column, &columns);

	if (columns.count > COLUMNS_MAX)
		catalog_map_count(fields, "columns_in_all", columns.count);
	if (columns.count > 0)
		catalog_map_value(fields, "columns", columns.list);
	else
		catalog_value_free(columns.list);
	return r;
}

/* Long texts are cut, but a list of countries is not. */
static struct catalog_value *tell_terms(const struct catalog_value *terms)
{
	struct catalog_value *map = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(terms); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(terms, i, &key);

		catalog_map_named(&map, key,
				  catalog_value_text(value) != NULL
					  ? tell(value, NULL, DATASET_CHARACTERS)
					  : catalog_value_clone(value));
	}
	return map;
}

/* How to cite it, in a line; the links of the fields that are there already are its own. */
static int add_citation(const struct node_mcp *mcp, const struct catalog_value *show,
			struct catalog_value **fields)
{
	const struct catalog_value *member = catalog_value_get(show, "member");
	const char *name = catalog_value_get_text(member, "name"),
		   *id = catalog_value_get_text(show, "id");
	struct catalog_buffer site = {0}, iri = {0}, text = {0};
	struct catalog_name names;
	bool has_site = false;
	int r = node_mcp_response_site(mcp, show, &site);

	catalog_name_of(catalog_charter_federation(mcp->charter), name, id, &names);
	if (r == 0) {
		has_site = site.bytes[0] != '\0';
		r = catalog_name_iri((const char *)site.bytes, name, id, &names, &iri);
	}
	if (r >= 0) {
		const struct catalog_export_item item = {
			.member = name,
			.member_title = catalog_value_get_text(member, "title"),
			.id = id,
			.uri = (const char *)iri.bytes,
			.urn = names.urn,
			.slug = names.slug,
			.page = has_site ? catalog_value_text(catalog_value_get(*fields, "page"))
					 : NULL,
			.receipt =
				has_site ? catalog_value_text(catalog_value_get(*fields, "receipt"))
					 : NULL,
			.pin = node_show_pin(show),
			.shares_landing_page = catalog_value_get_bool(show, "shares_landing_page"),
			.listing = catalog_value_get(show, "listing")};

		r = catalog_export_cite_write(CATALOG_EXPORT_CITE_TEXT, &item, &text);
	}
	if (r >= 0) {
		while (text.len > 0 && text.bytes[text.len - 1] == '\n')
			text.len--;
		catalog_map_value(fields, "citation",
				  catalog_value_new_string_n((const char *)text.bytes, text.len));
	}
	catalog_buffer_close(&site);
	catalog_buffer_close(&iri);
	catalog_buffer_close(&text);
	return r < 0 ? r : 0;
}

/* Add where to send questions, and where to request access.  Returns 0, -ENOMEM. */
static int add_contacts(const struct node_mcp *mcp, const struct catalog_value *show,
			struct catalog_value **fields)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing"), *details;
	struct catalog_value *request = node_mcp_response_request("member"), *member = NULL;
	char room[CATALOG_READER_EMAIL_BYTES];
	struct catalog_buffer text = {0};
	struct node_error error;
	const char *email;
	int r = -ENOENT;

	catalog_map_text(&request, "member",
			 catalog_value_get_text(catalog_value_get(show, "member"), "name"));
	(void)mcp->ask(mcp->arg, request, &member, &error); /* else only the listing's are known */
	details = catalog_value_get(member, "details");
	email = catalog_contact_email(listing, details, room);
	if (email[0] != '\0')
		catalog_map_text(fields, "contact_email", email);
	if (catalog_value_get_bool(catalog_value_get(show, "terms"), "requestable") &&
	    catalog_value_get(show, "current") == NULL)
		r = catalog_contact_for_request(listing, details,
						catalog_value_get_text(show, "id"), &text);
	if (r == 0)
		catalog_map_text_n(fields, "request_access", (const char *)text.bytes, text.len);
	catalog_buffer_close(&text);
	catalog_value_free(member);
	return r == -ENOENT ? 0 : r;
}

/* Make a request about the given listing and version.  Returns 0, -EINVAL, -ENOMEM. */
static int name_version(const char *op, const struct catalog_value *given,
			struct catalog_value **ret_request, struct node_error *error)
{
	const char *text = catalog_value_find_text(given, "entry");
	struct catalog_value *request;
	struct catalog_entry_pin pin = {0};
	int r = text != NULL ? node_version_parse("entry", text, strlen(text), &pin, error) : 0;

	if (r != 0)
		return r;
	request = catalog_value_clone(given);
	catalog_map_text(&request, "op", op);
	node_version_request(&request, &pin);
	return catalog_map_close(&request, ret_request);
}

static int get_dataset(const struct node_mcp *mcp, struct catalog_value *given,
		       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	static const char *const kept[] = {"id",       "state",        "reason", "use",
					   "verified", "verification", "current"};
	const char *lang = catalog_value_text(catalog_value_get(given, "lang"));
	const struct catalog_value *member, *listing;
	struct catalog_value *request = NULL, *show = NULL;
	struct catalog_value *fields, *copy;
	size_t files;
	int r = name_version("show", given, &request, ret_error);

	if (r == 0)
		r = mcp->ask(mcp->arg, request, &show, ret_error);
	if (r != 0)
		return r;
	member = catalog_value_get(show, "member");
	listing = catalog_attached_omit_sample(&r, catalog_value_get(show, "listing"), &copy);
	files = catalog_value_count(catalog_value_get(listing, "distribution"));
	fields = catalog_map_new();
	catalog_map_text(&fields, "member", catalog_value_get_text(member, "name"));
	catalog_map_text(&fields, "member_title", catalog_value_get_text(member, "title"));
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		node_mcp_response_copy(&fields, show, kept[i]);
	if (catalog_value_count(catalog_value_get(show, "terms")) > 0)
		catalog_map_value(&fields, "terms", tell_terms(catalog_value_get(show, "terms")));
	node_mcp_response_links(&fields, mcp, show, catalog_value_get_text(member, "name"),
				catalog_value_get_text(show, "id"));
	if (r == 0 && catalog_value_type(listing) == CATALOG_VALUE_MAP) {
		catalog_map_value(&fields, "listing", tell_listing(listing, lang));
		add_translation(listing, "title", lang, "title_translation", &fields);
		add_translation(listing, "description", lang, "description_translation", &fields);
		r = add_citation(mcp, show, &fields);
		if (r == 0)
			r = add_contacts(mcp, show, &fields);
	}
	catalog_map_count(&fields, "entry",
			  catalog_value_get_count(catalog_value_get(show, "entry"), "number"));
	node_mcp_response_copy(&fields, catalog_value_get(show, "entry"), "number");
	node_mcp_response_copy(&fields, catalog_value_get(show, "entry"), "pin");
	if (catalog_value_get(show, "current") != NULL)
		node_evidence_pin(&fields, node_show_pin(show));
	if (r == 0)
		r = add_columns(listing, &fields);
	if (files > DATASET_ITEMS)
		catalog_map_count(&fields, "files_in_all", files);
	catalog_value_free(copy);
	catalog_value_free(show);
	if (r == 0)
		return catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}

/* --- list_members ----------------------------------------------------------------------------- */

/* The list_members tool: one line for each member. */

#define MEMBER_LINES     50
#define MEMBER_LINES_MAX 200

#define DESCRIPTION_CHARACTERS 300

/* Whether a member is one of those that were asked for. */
static bool is_wanted(const struct catalog_value *given, const struct catalog_value *member)
{
	const char *words = catalog_value_get_text(given, "q");
	const char *country = catalog_value_get_text(given, "country");
	const char *sector = catalog_value_get_text(given, "sector");

	if (catalog_value_get_bool(member, "former") && node_display_shown(member, "live") == 0)
		return false;
	return (words[0] == '\0' ||
		strcasestr(catalog_value_get_text(member, "name"), words) != NULL ||
		strcasestr(catalog_value_get_text(member, "title"), words) != NULL) &&
	       (country[0] == '\0' ||
		strcasecmp(catalog_value_get_text(member, "country"), country) == 0) &&
	       (sector[0] == '\0' ||
		strcasecmp(catalog_value_get_text(member, "sector"), sector) == 0);
}

static int compare(const void *a, const void *b)
{
	const struct catalog_value *const *one = a, *const *other = b;
	uint64_t x = node_display_shown(*one, "live"), y = node_display_shown(*other, "live");

	if (x != y)
		return x > y ? -1 : 1;
	return strcmp(catalog_value_get_text(*one, "name"), catalog_value_get_text(*other, "name"));
}

static void add_details(struct catalog_value **fields, const struct catalog_value *details)
{
	const char *text =
		catalog_listing_text(catalog_value_get(details, "description"), NULL, NULL);

	node_mcp_response_copy(fields, details, "contact");
	node_mcp_response_copy(fields, details, "homepage");
	node_mcp_response_copy(fields, details, "inbox");
	if (text != NULL)
		catalog_map_value(fields, "description",
				  node_mcp_response_cut(text, DESCRIPTION_CHARACTERS));
}

static struct catalog_value *tell_members(const struct catalog_value *const *members, size_t count)
{
	static const char *const kept[] = {"name", "title", "country", "sector"};
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < count && list != NULL; i++) {
		struct catalog_value *fields;

		fields = catalog_map_new();
		for (size_t k = 0; k < sizeof kept / sizeof *kept; k++)
			node_mcp_response_copy(&fields, members[i], kept[k]);
		add_details(&fields, catalog_value_get(members[i], "details"));
		catalog_map_count(&fields, "datasets", node_display_shown(members[i], "live"));
		if (catalog_value_get_count(members[i], "hidden") > 0)
			node_mcp_response_copy(&fields, members[i], "hidden");
		if (strcmp(catalog_value_get_text(members[i], "standing"), "member") != 0)
			node_mcp_response_copy(&fields, members[i], "standing");
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

/* Those who are wanted, from offset on. */
static int choose(const struct catalog_value *given, const struct catalog_value *all,
		  struct catalog_value **fields)
{
	int64_t limit = catalog_value_get_int(given, "limit", MEMBER_LINES);
	size_t offset = catalog_value_get_count(given, "offset"), count = 0;
	const struct catalog_value **members =
		calloc(catalog_value_count(all) + 1, sizeof *members);

	if (members == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all); i++)
		if (is_wanted(given, catalog_value_at(all, i, NULL)))
			members[count++] = catalog_value_at(all, i, NULL);
	qsort(members, count, sizeof *members, compare);
	catalog_map_count(fields, "total", count);
	offset = offset < count ? offset : count;
	limit = limit < 1 ? 1 : limit > MEMBER_LINES_MAX ? MEMBER_LINES_MAX : limit;
	count = count - offset < (size_t)limit ? count - offset : (size_t)limit;
	catalog_map_value(fields, "members", tell_members(members + offset, count));
	free(members);
	return 0;
}

static int list_members(const struct node_mcp *mcp, struct catalog_value *given,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	struct catalog_value *fields;
	int r = mcp->ask(mcp->arg, node_mcp_response_request("members"), &answer, ret_error);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_text(&fields, "federation", catalog_charter_name(mcp->charter));
	r = choose(given, catalog_value_get(answer, "members"), &fields);
	catalog_value_free(answer);
	if (r == 0)
		return catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}

/* --- check_receipt ---------------------------------------------------------------------------- */

/* The check_receipt tool: verifies a receipt from any node (catalog/ledger/publish/receipt.h). */

/* Explain a claim in words that a language model can pass on. */
static const char *meaning_of(const struct catalog_receipt_outcome *outcome)
{
	switch (outcome->claim) {
	case CATALOG_RECEIPT_CURRENT:
		return "at the time as_of, the member listed this dataset, and this was the latest "
		       "version; a saved receipt does not show later changes, but the field now "
		       "does";
	case CATALOG_RECEIPT_WITHDRAWN: return "the member has withdrawn this dataset";
	case CATALOG_RECEIPT_SUPERSEDED:
		return "the member signed this version and later replaced it";
	case CATALOG_RECEIPT_ABSENT: return "the member has never listed a dataset with this id";
	case CATALOG_RECEIPT_OTHER:
		if (outcome->entry.kind == CATALOG_ENTRY_MEMBER)
			return "the member signed these details about itself";
		if (outcome->entry.kind == CATALOG_ENTRY_APPROVAL ||
		    outcome->entry.kind == CATALOG_ENTRY_BALLOT)
			return "the member signed this council vote or ballot";
		return "the member signed an entry that requires a newer version of fedcat";
	}
	return "";
}

/* Compare the listing of a receipt with the current version.  NULL when out of memory. */
static struct catalog_value *tell_now(const struct node_mcp *mcp,
				      const struct catalog_receipt_outcome *outcome)
{
	struct catalog_value *request = node_mcp_response_request("show"), *show = NULL;
	struct catalog_value *saved = NULL, *now;
	struct node_error error = {.text = "the receipt has no valid listing"};

	catalog_map_text(&request, "member", outcome->member);
	catalog_map_text(&request, "id", outcome->id);
	if (mcp->ask(mcp->arg, request, &show, &error) == 0 &&
	    catalog_stored_decode(outcome->entry.body, CATALOG_LISTING_ANY_KEYS, &saved) == 0)
		now = node_version_compare(outcome->index, saved, show);
	else
		now = node_version_unknown(error.text);
	catalog_value_free(saved);
	catalog_value_free(show);
	return now;
}

static int tell_outcome(const struct node_mcp *mcp, const struct catalog_receipt_outcome *outcome,
			struct catalog_value **ret_answer)
{
	const struct catalog_member *member =
		catalog_charter_member_named(mcp->charter, outcome->member);
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_bool(&fields, "valid", true);
	catalog_map_text(&fields, "member", outcome->member);
	if (member != NULL)
		catalog_map_text(&fields, "member_title", member->title);
	catalog_map_text(&fields, "id", outcome->id);
	catalog_map_text(&fields, "claim", node_prove_claim(outcome));
	catalog_map_text(&fields, "meaning", meaning_of(outcome));
	if (outcome->claim != CATALOG_RECEIPT_ABSENT)
		catalog_map_time(&fields, "signed", outcome->time_s);
	catalog_map_time(&fields, "as_of", outcome->state_time_s);
	if (outcome->claim != CATALOG_RECEIPT_ABSENT && outcome->entry.kind == CATALOG_ENTRY_PUT) {
		catalog_map_count(&fields, "entry", outcome->index + 1);
		catalog_map_count(&fields, "number", outcome->index + 1);
		catalog_map_value(&fields, "now", tell_now(mcp, outcome));
	}
	return catalog_map_close(&fields, ret_answer);
}

/* Verify a receipt as a third party would, using only the charter. */
static int check(const struct node_mcp *mcp, const struct catalog_value *text,
		 struct catalog_value **ret_answer, struct node_error *error)
{
	const struct catalog_receipt_trust trust = {.charter = mcp->charter};
	struct catalog_span bytes = {(const uint8_t *)catalog_value_text(text),
				     catalog_value_text_len(text)};
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	struct catalog_receipt_outcome outcome;
	struct catalog_receipt receipt = {0};
	int r = catalog_receipt_init(&receipt, bytes, why);

	if (r == 0)
		r = catalog_receipt_verify(&receipt, &trust, &outcome, why);
	if (r == 0)
		r = tell_outcome(mcp, &outcome, ret_answer);
	else if (r != -ENOMEM)
		r = node_error_set(error, r, "invalid receipt: %s", why);
	catalog_receipt_close(&receipt);
	return r;
}

/* Request a proof of a listing, or of its absence. */
static int prove(const struct node_mcp *mcp, const struct catalog_value *given, bool is_absent,
		 struct catalog_value **ret_proved, struct node_error *error)
{
	struct catalog_value *request = NULL;
	int r = name_version("prove", given, &request, error);

	if (r != 0)
		return r;
	catalog_value_free(catalog_value_take(request, "receipt"));
	catalog_map_bool(&request, "absent", is_absent);
	return mcp->ask(mcp->arg, request, ret_proved, error);
}

static int check_receipt(const struct node_mcp *mcp, struct catalog_value *given,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *text = catalog_value_get(given, "receipt");
	const char *member = catalog_value_text(catalog_value_get(given, "member")),
		   *id = catalog_value_text(catalog_value_get(given, "id"));
	struct catalog_value *proved = NULL;
	int r;

	if (catalog_value_text(text) != NULL)
		return check(mcp, text, ret_answer, ret_error);
	if (member == NULL || id == NULL)
		return node_error_set(ret_error, -EINVAL,
				      "check_receipt requires either member and id, or receipt");
	r = prove(mcp, given, false, &proved, ret_error);
	if (r == -ENOENT && catalog_value_get(given, "entry") == NULL)
		r = prove(mcp, given, true, &proved, ret_error);
	if (r != 0)
		return r;
	r = check(mcp, catalog_value_get(proved, "receipt"), ret_answer, ret_error);
	catalog_value_free(proved);
	return r;
}

/* --- the table -------------------------------------------------------------------------------- */

enum kind { TEXT, NUMBER, ENTRY /* a number or a pin, read as text */ };
enum need { OPTIONAL, NEEDED };

struct parameter {
	const char *name;
	enum kind kind;
	enum need need;
	const char *choices; /* separated by spaces; NULL: any */
	const char *text;
};

struct node_mcp_tool {
	const char *name, *title, *text;
	node_mcp_tool_answer *answer;
	struct parameter parameters[PARAMETERS_MAX]; /* the rest: a NULL name */
};

/* clang-format off: rows are read as text */

#define LANG_PARAMETER                                                                             \
	{"lang", TEXT, OPTIONAL, NULL,                                                             \
	 "Preferred language for titles and descriptions, such as fr, pt-BR or zh."}
#define ENTRY_PARAMETER                                                                            \
	{"entry", ENTRY, OPTIONAL, NULL,                                                           \
	 "An exact version: its number, or the N-HASH of a citation (default: the current one)."}
#define FACET_PARAMETER(number, id, name, title, value, choices, help)                             \
	{name, TEXT, OPTIONAL, choices, help},

static const struct node_mcp_tool tools[] = {
	{"search_datasets",
	 "Search datasets",
	 "Search the datasets of all members by keywords and filters. Results are sorted by "
	 "relevance and include the publisher and reuse terms. Places and periods in q raise "
	 "matching datasets but do not filter; understood lists them. total counts full matches, "
	 "and more the partial matches, which have partial_match. place has the "
	 "countries "
	 "that the data covers. A result with translated matched through a "
	 "translation or synonym. A result with semantic is only similar in meaning, and may be "
	 "unrelated. left_out counts the matches that each filter excluded because "
	 "they state no value. title_translation is a machine translation of the title. "
	 "Pass the member and id of a result to get_dataset for full details.",
	 search_datasets,
	 {{"q", TEXT, OPTIONAL, NULL,
	   "Topic words, and optionally a place and a period, such as: traffic accidents Taiwan "
	   "2015. Use \"double quotes\" for a phrase, -word to exclude a word and column:name for "
	   "a column name. Omit q to list all datasets, newest first."},
	  CATALOG_INDEX_FACETS(FACET_PARAMETER){
		  "usage", TEXT, OPTIONAL, NULL,
		  "Filter by permitted purposes, country or both, such as \"research in KE\" or "
		  "\"commercial ai-training\". Every purpose must be permitted."},
	  {"time", TEXT, OPTIONAL, NULL,
	   "Filter by temporal coverage that overlaps this interval, such as 1990..2000."},
	  {"bbox", TEXT, OPTIONAL, NULL,
	   "Filter by spatial coverage that intersects this bounding box: west,south,east,north in "
	   "degrees."},
	  {"since", TEXT, OPTIONAL, NULL,
	   "Only datasets modified on or after this date, such as 2024-01-31."},
	  {"sort", TEXT, OPTIONAL, "relevance modified entry",
	   "Sort order: relevance (default), modified (recently modified first) or entry (newest "
	   "log entry first)."},
	  {"facets", TEXT, OPTIONAL, NULL,
	   "Comma-separated names of filters to count by, such as country,year. Each gives its 50 "
	   "most frequent values. The counts are of the full matches, or of the partial matches if "
	   "total is 0."},
	  {"limit", NUMBER, OPTIONAL, NULL, "Maximum number of results, 1 to 20 (default 5)."},
	  {"cursor", TEXT, OPTIONAL, NULL,
	   "Cursor from the previous response, to get the next page."},
	  {"literal", TEXT, OPTIONAL, "yes no",
	   "yes searches for the words only, without recognising places and periods."},
	  {"translate", TEXT, OPTIONAL, "yes no", "no turns off translations and synonyms."},
	  {"semantic", TEXT, OPTIONAL, "yes no",
	   "no turns off results that are similar in meaning, on nodes that offer them."},
	  {"copies", TEXT, OPTIONAL, "yes no",
	   "yes lists the same dataset at other members with each result."},
	  {"like", TEXT, OPTIONAL, NULL,
	   "Datasets with the same title are one result. Pass the like.key of a result to list "
	   "them, or all to turn off grouping."},
	  {"lang", TEXT, OPTIONAL, NULL,
	   "Language of q, and preferred language of results, such as fr, pt-BR or zh."}}},
	{"get_dataset",
	 "Get a dataset",
	 "Get the details of a dataset: description, files, columns, terms of use, contact, "
	 "where to request access, citation and signature verification status. "
	 "title_translation and description_translation are machine translations.",
	 get_dataset,
	 {{"member", TEXT, NEEDED, NULL, "Short name or title of the member."},
	  {"id", TEXT, NEEDED, NULL, "Dataset id, from a search result."},
	  ENTRY_PARAMETER,
	  LANG_PARAMETER}},
	{"list_members",
	 "List members",
	 "List the member institutions and their contact details, sorted by number of datasets, "
	 "highest first.",
	 list_members,
	 {{"q", TEXT, OPTIONAL, NULL, "Only members whose name or title contains this text."},
	  {"country", TEXT, OPTIONAL, NULL,
	   "Only members in this country: a code, such as KE, or a name."},
	  {"sector", TEXT, OPTIONAL, NULL, "Only members in this sector."},
	  {"limit", NUMBER, OPTIONAL, NULL, "Maximum number of members, 1 to 200 (default 50)."},
	  {"offset", NUMBER, OPTIONAL, NULL, "Number of members to skip."}}},
	{"check_receipt",
	 "Check a receipt",
	 "Verify the signed proof that a member lists a dataset, has changed or withdrawn it, or "
	 "never listed it. Pass either member and id, or the text of an existing receipt. "
	 "now says whether that version is still current, or what has changed.",
	 check_receipt,
	 {{"member", TEXT, OPTIONAL, NULL, "Short name or title of the member."},
	  {"id", TEXT, OPTIONAL, NULL, "Dataset id."},
	  ENTRY_PARAMETER,
	  {"receipt", TEXT, OPTIONAL, NULL,
	   "Full text of a receipt (a .tlog-proof file), instead of member and id."}}},
};

/* clang-format on */

const struct node_mcp_tool *node_mcp_tool_named(const char *name)
{
	for (size_t i = 0; i < sizeof tools / sizeof *tools; i++)
		if (strcmp(tools[i].name, name) == 0)
			return &tools[i];
	return NULL;
}

/* --- as JSON Schema ------------------------------------------------------------------------ */

/* Append to a list that may be NULL, and is then or when out of memory. */
static struct catalog_value *with(struct catalog_value *list, struct catalog_value *child)
{
	if (list != NULL && catalog_value_append(list, child) == 0)
		return list;
	if (list == NULL)
		catalog_value_free(child);
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *type_schema(const char *type)
{
	return catalog_map_of("type", catalog_value_new_string(type));
}

static struct catalog_value *parameter_schema(const struct parameter *parameter)
{
	struct catalog_value *choices = catalog_value_new_list();
	struct catalog_value *fields;

	fields = catalog_map_new();
	if (parameter->kind == ENTRY)
		catalog_map_value(&fields, "anyOf",
				  with(with(catalog_value_new_list(), type_schema("integer")),
				       type_schema("string")));
	else
		catalog_map_text(&fields, "type", parameter->kind == NUMBER ? "integer" : "string");
	catalog_map_text(&fields, "description", parameter->text);
	for (const char *at = parameter->choices; at != NULL && *at != '\0';
	     at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");

		choices = with(choices, catalog_value_new_string_n(at, len));
		at += len;
	}
	if (parameter->choices != NULL)
		catalog_map_value(&fields, "enum", choices);
	else
		catalog_value_free(choices);
	return fields;
}

static struct catalog_value *tool_schema(const struct node_mcp_tool *tool)
{
	struct catalog_value *required = catalog_value_new_list();
	struct catalog_value *properties, *schema;

	properties = catalog_map_new();
	for (const struct parameter *one = tool->parameters; one->name != NULL; one++) {
		catalog_map_value(&properties, one->name, parameter_schema(one));
		if (one->need == NEEDED)
			required = with(required, catalog_value_new_string(one->name));
	}
	schema = catalog_map_new();
	catalog_map_text(&schema, "type", "object");
	catalog_map_value(&schema, "properties", properties);
	catalog_map_value(&schema, "required", required);
	catalog_map_bool(&schema, "additionalProperties", false);
	return schema;
}

struct catalog_value *node_mcp_tool_list(void)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
		struct catalog_value *hints, *fields;

		hints = catalog_map_new(); /* that it may be called without asking anybody */
		catalog_map_bool(&hints, "readOnlyHint", true);
		catalog_map_bool(&hints, "openWorldHint", false);
		fields = catalog_map_new();
		catalog_map_text(&fields, "name", tools[i].name);
		catalog_map_text(&fields, "title", tools[i].title);
		catalog_map_text(&fields, "description", tools[i].text);
		catalog_map_value(&fields, "inputSchema", tool_schema(&tools[i]));
		catalog_map_value(&fields, "annotations", hints);
		list = with(list, fields);
	}
	return list;
}

/* --- arguments ----------------------------------------------------------------------------- */

/* A whole number, also where it came as text or with a point; NULL if it is none. */
static struct catalog_value *read_number(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return catalog_value_clone(value);
	if (catalog_value_type(value) == CATALOG_VALUE_DOUBLE && catalog_value_double(value) >= 0 &&
	    catalog_value_double(value) < 1e9)
		return catalog_value_new_int((int64_t)catalog_value_double(value));
	if (text == NULL || text[0] == '\0' || strlen(text) > DIGITS_MAX ||
	    text[strspn(text, "0123456789")] != '\0')
		return NULL;
	return catalog_value_new_int(strtol(text, NULL, 10));
}

/* A text, or a list of them, also where a number or a yes came; NULL if it is none. */
static struct catalog_value *read_text(const struct catalog_value *value)
{
	char number[24];

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_INT:
		(void)snprintf(number, sizeof number, "%" PRId64, catalog_value_int(value));
		return catalog_value_new_string(number);
	case CATALOG_VALUE_BOOL:
		return catalog_value_new_string(catalog_value_bool(value) ? "yes" : "no");
	case CATALOG_VALUE_STRING:
	case CATALOG_VALUE_LIST: return catalog_value_clone(value);
	case CATALOG_VALUE_NULL:
	case CATALOG_VALUE_DOUBLE:
	case CATALOG_VALUE_MAP: break;
	}
	return NULL;
}

/* A number or a pin, as text; NULL if it is neither a number nor a text. */
static struct catalog_value *read_version(const struct catalog_value *value)
{
	struct catalog_value *number, *text;

	if (catalog_value_text(value) != NULL)
		return catalog_value_clone(value);
	number = read_number(value);
	text = read_text(number);
	catalog_value_free(number);
	return text;
}

static int unknown(const struct node_mcp_tool *tool, const char *name, struct node_error *error)
{
	char names[400] = "";
	size_t len = 0;

	for (const struct parameter *one = tool->parameters; one->name != NULL; one++)
		if (len < sizeof names)
			len += (size_t)snprintf(names + len, sizeof names - len, "%s%s",
						len > 0 ? ", " : "", one->name);
	return node_error_set(error, -EINVAL,
			      "%s: unknown parameter \"%.40s\"; valid parameters: %s", tool->name,
			      name, names);
}

/* Put one argument into given.  What is null or empty was not given. */
static int read_argument(const struct node_mcp_tool *tool, const char *name,
			 const struct catalog_value *value, struct catalog_value *given,
			 struct node_error *error)
{
	const struct parameter *parameter = tool->parameters;
	const char *text = catalog_value_text(value);
	struct catalog_value *read;

	while (parameter->name != NULL && strcmp(parameter->name, name) != 0)
		parameter++;
	if (parameter->name == NULL)
		return unknown(tool, name, error);
	if (catalog_value_type(value) == CATALOG_VALUE_NULL || (text != NULL && text[0] == '\0'))
		return 0;
	read = parameter->kind == NUMBER  ? read_number(value)
	       : parameter->kind == ENTRY ? read_version(value)
					  : read_text(value);
	if (read == NULL)
		return node_error_set(error, -EINVAL, "%s: %s must be %s", tool->name, name,
				      parameter->kind == TEXT ? "a string" : "an integer");
	return catalog_value_set(given, name, read);
}

int node_mcp_tool_call(const struct node_mcp_tool *tool, const struct node_mcp *mcp,
		       const struct catalog_value *arguments, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct catalog_value *given = catalog_value_new_map();
	int r = given != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(arguments) && r == 0; i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(arguments, i, &name);

		r = read_argument(tool, name, value, given, ret_error);
	}
	for (const struct parameter *one = tool->parameters; r == 0 && one->name != NULL; one++)
		if (one->need == NEEDED && catalog_value_get(given, one->name) == NULL)
			r = node_error_set(ret_error, -EINVAL, "%s: missing parameter \"%s\"",
					   tool->name, one->name);
	if (r == 0)
		r = node_mcp_names_resolve(mcp, given, ret_error);
	if (r == 0)
		r = tool->answer(mcp, given, ret_answer, ret_error);
	catalog_value_free(given);
	return r;
}
