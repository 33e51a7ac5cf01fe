#include "node/answer/source_settings.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/model/listing.h"
#include "catalog/reader/core/types.h"
#include "node/answer/acting.h"
#include "node/answer/answer.h"
#include "node/answer/parameters.h"
#include "node/answer/via.h"
#include "node/answer/own_log.h"
#include "node/home/config_file.h"
#include "node/hosting/list.h"
#include "node/source/forgotten.h"
#include "node/source/layout/layout.h"
#include "node/source/plan/on_request.h"
#include "node/source/plan/plan.h"
#include "node/source/plan/shape.h"

#define SOURCES_MAX        200
#define HOSTED_SOURCES_MAX 20
#define BYTES_MAX          ((size_t)64 * 1024)
#define TEXT_MAX           1000
#define EVERY_LEAST_S      5
#define EVERY_MOST_S       ((int64_t)366 * 86400)
#define SALT_DIGITS        ((size_t)2 * NODE_SOURCE_SALT_BYTES)
#define NAME_CHARACTERS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

#define OPTIONAL NODE_PARAMETERS_OPTIONAL
#define NEEDED   NODE_PARAMETERS_NEEDED

static const struct node_parameter source_fields[NODE_PARAMETERS_MAX] = {
	{"name", CATALOG_VALUE_STRING, NEEDED, NODE_SOURCE_NAME_BYTES_MAX},
	{"title", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"prefix", CATALOG_VALUE_STRING, NEEDED, CATALOG_PREFIX_BYTES_MAX},
	{"salt", CATALOG_VALUE_STRING, NEEDED, SALT_DIGITS},
	{"layout", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"defaults", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"portal", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"input", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"absent_terms", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"kind", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"revision", CATALOG_VALUE_INT, OPTIONAL, 0},
	{"rebuilt", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"has_run", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"has_opaque_ids", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"run_requested", CATALOG_VALUE_INT, OPTIONAL, 0},
};
static const struct node_parameter layout_fields[NODE_PARAMETERS_MAX] = {
	{"sheet", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"sheets", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"known_sheets", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"heading_row", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"group", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"rows", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"encoding", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"encoding_proposal", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"date_order", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"language", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"mapping", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_READER_MAPPING_BYTES_MAX},
	{"columns", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"headings", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"asks", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"visibility", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"holds", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"accepted", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"added", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"retired", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"empty", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"lost", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"missing", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"gone", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"waiting", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"meanings", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"remarks", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"positions", CATALOG_VALUE_MAP, OPTIONAL, 0},
	{"several", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"grouped", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	/* Only layouts that are yet to be converted have these three. */
	{"states_language", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"states_open", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"states_fees", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"links", CATALOG_VALUE_STRING, OPTIONAL, TEXT_MAX},
	{"has_unlisted", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"omits_price", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* only earlier releases set it */
	{"guesses_page", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"on_request", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"shows_kept", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"old_rules", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"filled_down", CATALOG_VALUE_BOOL, OPTIONAL, 0},
	{"version", CATALOG_VALUE_INT, OPTIONAL, 0},
	{"currency", CATALOG_VALUE_STRING, OPTIONAL, NODE_LAYOUT_CURRENCY_BYTES_MAX},
	{"open", CATALOG_VALUE_BOOL, OPTIONAL, 0},
};
static const struct node_parameter visibility_fields[NODE_PARAMETERS_MAX] = {
	{"column", CATALOG_VALUE_STRING, NEEDED, TEXT_MAX},
	{"public", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"private", CATALOG_VALUE_LIST, OPTIONAL, 0},
};
static const struct node_parameter portal_fields[NODE_PARAMETERS_MAX] = {
	{"url", CATALOG_VALUE_STRING, NEEDED, CATALOG_URL_BYTES_MAX},
	{"every_s", CATALOG_VALUE_INT, NEEDED, 0},
	{"review", CATALOG_VALUE_BOOL, OPTIONAL, 0},
};
static const struct node_parameter accepted_fields[NODE_PARAMETERS_MAX] = {
	{"public", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"private", CATALOG_VALUE_LIST, OPTIONAL, 0},
	{"complete", CATALOG_VALUE_BOOL, OPTIONAL, 0},
};

/* --- validation ------------------------------------------------------------------------------- */

static int check_fields(const char *what, const struct node_parameter fields[NODE_PARAMETERS_MAX],
			const struct catalog_value *map, struct node_error *error)
{
	if (catalog_value_get(map, "op") != NULL) /* only a request may have it */
		return node_error_set(error, -EINVAL, "%s: unknown parameter \"op\"", what);
	return map != NULL ? node_parameters_check(what, fields, map, error) : 0;
}

static bool are_texts(const struct catalog_value *values)
{
	for (size_t i = 0; i < catalog_value_count(values); i++)
		if (catalog_value_text(catalog_value_at(values, i, NULL)) == NULL)
			return false;
	return true;
}

static int check_layout(const struct catalog_value *layout, struct node_error *error)
{
	const struct catalog_value *visibility = catalog_value_get(layout, "visibility");
	const struct catalog_value *accepted = catalog_value_get(layout, "accepted");
	const char *heading_row = catalog_value_get_text(layout, "heading_row");
	int r = check_fields("layout", layout_fields, layout, error);
	unsigned row;

	if (r == 0 && catalog_value_get_count(layout, "version") > NODE_LAYOUT_VERSION)
		return node_error_set(error, -EINVAL,
				      "layout: a newer release saved it; upgrade fedcat");
	if (r == 0 && heading_row[0] != '\0' && node_shape_heading_row(heading_row, &row) != 0)
		return node_error_set(error, -EINVAL,
				      "layout: the heading row must be a number from 1, or none");
	if (r == 0)
		r = check_fields("visibility", visibility_fields, visibility, error);
	if (r == 0)
		r = check_fields("accepted", accepted_fields, accepted, error);
	if (r == 0 && !(are_texts(catalog_value_get(layout, "columns")) &&
			are_texts(catalog_value_get(layout, "holds")) &&
			are_texts(catalog_value_get(layout, "added")) &&
			are_texts(catalog_value_get(layout, "sheets")) &&
			are_texts(catalog_value_get(layout, "known_sheets")) &&
			are_texts(catalog_value_get(layout, "retired")) &&
			are_texts(catalog_value_get(layout, "empty")) &&
			are_texts(catalog_value_get(layout, "lost")) &&
			are_texts(catalog_value_get(layout, "waiting")) &&
			are_texts(catalog_value_get(accepted, "public")) &&
			are_texts(catalog_value_get(accepted, "private")) &&
			are_texts(catalog_value_get(visibility, "public")) &&
			are_texts(catalog_value_get(visibility, "private"))))
		return node_error_set(error, -EINVAL,
				      "layout: columns and visibility values must be strings");
	return r;
}

static int check_portal(const struct catalog_value *portal, struct node_error *error)
{
	const char *url = catalog_value_get_text(portal, "url");
	int64_t every_s = catalog_value_get_int(portal, "every_s", 0);
	int r = check_fields("portal", portal_fields, portal, error);

	if (r != 0 || portal == NULL)
		return r;
	if (!catalog_url_is_http(url) || catalog_url_check(url) != 0)
		return node_error_set(error, -EINVAL,
				      "a portal needs a valid http:// or https:// URL");
	/* Every editor sees the URL, and links that are relative to it would be published. */
	if (catalog_url_split(url).host != catalog_url_split(url).authority)
		return node_error_set(error, -EINVAL,
				      "the URL must not contain a user name or password");
	if (every_s != 0 && (every_s < EVERY_LEAST_S || every_s > EVERY_MOST_S))
		return node_error_set(error, -EINVAL,
				      "a portal's interval must be between %d seconds and a year",
				      EVERY_LEAST_S);
	return 0;
}

static int check_defaults(const struct catalog_value *defaults, struct node_error *error)
{
	struct catalog_problem problem;
	struct catalog_value *listing;
	int r;

	if (defaults == NULL)
		return 0;
	if (catalog_value_get(defaults, "title") != NULL)
		return node_error_set(error, -EINVAL, "a title cannot have a default");
	listing = catalog_value_clone(defaults);
	catalog_map_value(&listing, "title",
			  catalog_map_of("en", catalog_value_new_string("Title")));
	r = listing != NULL ? catalog_listing_check(listing, &problem) : -ENOMEM;
	catalog_value_free(listing);
	if (r == 0 || r == -ENOMEM)
		return r;
	return node_error_set(error, -EINVAL, "invalid default %s: found %s, expected %s",
			      problem.path, problem.found, problem.expected);
}

static const char *mapping_of(const struct catalog_value *settings)
{
	return catalog_value_get_text(catalog_value_get(settings, "layout"), "mapping");
}

static int check(const struct catalog_value *settings, struct node_error *error)
{
	const char *name = catalog_value_get_text(settings, "name");
	const char *prefix = catalog_value_get_text(settings, "prefix");
	size_t len;
	int r = check_fields("source", source_fields, settings, error);

	if (r != 0)
		return r;
	if (name[0] == '\0' || name[strspn(name, NAME_CHARACTERS)] != '\0')
		return node_error_set(
			error, -EINVAL,
			"\"%s\" is not a valid source name; use letters, digits, - and _", name);
	if (prefix[0] != '\0' && catalog_id_check(prefix) != 0)
		return node_error_set(
			error, -EINVAL,
			"an id prefix must not contain white space or control characters");
	if (strspn(catalog_value_get_text(settings, "salt"), "0123456789abcdef") != SALT_DIGITS)
		return node_error_set(error, -EINVAL, "source: salt must be %zu hexadecimal digits",
				      SALT_DIGITS);
	if (catalog_value_get(settings, "absent_terms") != NULL &&
	    !catalog_one_of_words(catalog_value_get_text(settings, "absent_terms"), "keep remove"))
		return node_error_set(error, -EINVAL,
				      "source: absent_terms must be keep or remove");
	if (catalog_value_measure(settings, CATALOG_LISTING_DEPTH_MAX, &len) != 0 ||
	    len > BYTES_MAX + strlen(mapping_of(settings)))
		return node_error_set(error, -E2BIG,
				      "the settings of source %s are too large (limit %zu KiB)",
				      name, BYTES_MAX / 1024);
	r = check_layout(catalog_value_get(settings, "layout"), error);
	if (r == 0)
		r = check_portal(catalog_value_get(settings, "portal"), error);
	return r != 0 ? r : check_defaults(catalog_value_get(settings, "defaults"), error);
}

/* --- the member's other sources --------------------------------------------------------------- */

int node_source_settings_limit(const struct node_control_options *options, struct catalog_txn *txn,
			       size_t *ret_limit)
{
	struct node_hosting_row row;
	int r = node_hosting_list_get(txn, options->member->name, &row);

	*ret_limit = r == 0 || (options->dir != NULL && node_via_is_hosted(options->dir))
			     ? HOSTED_SOURCES_MAX
			     : SOURCES_MAX;
	return r == -ENOENT ? 0 : r;
}

static int find_published(void *arg, const char *id, const struct node_source_row *row)
{
	const struct node_source *source = arg;

	(void)id;
	return strcmp(row->source, source->name) == 0 &&
			       row->versions[0].index != CATALOG_ENTRY_PREV_NONE
		       ? -EEXIST
		       : 0;
}

struct search {
	struct catalog_txn *txn;
	struct node_source *source;
};

/* Returns 1 if the source could adopt the listing. */
static int find_adoptable(void *arg, uint64_t index, const struct catalog_hash *thing)
{
	const struct search *search = arg;
	struct node_source *source = search->source;
	char id[CATALOG_ID_BYTES_MAX + 1];
	struct node_source_row row;
	int r = node_source_row_at(search->txn, source->log, index, &source->entry, id, &row);

	(void)thing;
	return r != 0 ? r : node_source_may_change(source, id, &row);
}

/* Returns -EEXIST if another source has the prefix.  The empty prefix can be shared to adopt
 * listings, because several lists may have been published without one. */
static int check_prefix_free(struct catalog_txn *txn, struct node_source *source)
{
	int r = 0;

	if (node_source_count(source->all, source->prefix) == 0)
		return 0;
	if (source->prefix[0] == '\0')
		r = catalog_log_current(txn, source->log, find_adoptable,
					&(struct search){txn, source});
	if (r == 0)
		return -EEXIST;
	return r < 0 ? r : 0;
}

static int check_change(const struct node_control_options *options, struct catalog_txn *txn,
			struct node_source *source, struct node_error *error)
{
	const struct catalog_value *old = catalog_value_get(source->all, source->name);
	const struct catalog_value *salt = catalog_value_get(old, "salt");
	bool exists = node_source_is_named(old);
	size_t limit;
	int r = node_source_settings_limit(options, txn, &limit);

	if (r != 0)
		return r;
	if (salt != NULL && !catalog_value_equal(salt, catalog_value_get(source->settings, "salt")))
		return node_error_set(
			error, -EBADE,
			"another source named %s was created meanwhile; read the input again",
			source->name);
	if (source->kind == NODE_SOURCE_KIND_AUTOMATIC &&
	    (old != NULL || catalog_value_count(source->all) < NODE_SOURCE_STORED_MAX))
		return 0;
	if (source->kind == NODE_SOURCE_KIND_CONFIG &&
	    ((exists && !node_source_is_kind(old, "config")) ||
	     catalog_value_get(source->settings, "portal") != NULL))
		return node_error_set(error, -EPERM,
				      "a [harvest] section and another source cannot both be named "
				      "%s; rename one",
				      source->name);
	if (!exists &&
	    (node_source_count(source->all, NULL) >= limit ||
	     (old == NULL && catalog_value_count(source->all) >= NODE_SOURCE_STORED_MAX)))
		return node_error_set(error, -EPERM,
				      "%s has too many sources (limit %zu); remove or reuse one",
				      options->member->name, limit);
	if (source->kind == NODE_SOURCE_KIND_CONFIG ||
	    (exists && strcmp(catalog_value_get_text(old, "prefix"), source->prefix) == 0))
		return 0;
	r = check_prefix_free(txn, source);
	if (r == -EEXIST)
		return node_error_set(
			error, -EPERM,
			"another source has the id prefix \"%s\"; choose a different one",
			source->prefix);
	if (r == 0 && exists)
		r = node_source_row_each(txn, source->log, "", find_published, source);
	if (r == -EEXIST)
		return node_error_set(
			error, -EPERM,
			"source %s has published listings, so its id prefix cannot change",
			source->name);
	return r;
}

/* Add the [harvest] sections, which need not have run yet.  An unreadable file has none. */
static int add_sections(const char *dir, struct node_source *source)
{
	struct catalog_value *all = source->all;
	struct node_config_file file = {0};
	int r = 0;

	source->sections = catalog_value_new_map();
	(void)node_config_file_open(dir, &file, NULL);
	while (r == 0 && node_config_file_next(&file, NULL) != 0) {
		const char *name =
			node_config_file_harvest(file.section != NULL ? file.section : "");
		const struct catalog_value *old =
			name != NULL ? catalog_value_get(all, name) : NULL;
		struct catalog_value *section;

		if (name == NULL ||
		    (node_source_is_named(old) && !node_source_is_kind(old, "config")))
			continue;
		section = old != NULL ? catalog_value_clone(old) : catalog_map_new();
		if (section != NULL)
			catalog_value_free(catalog_value_take(section, "removed"));
		catalog_map_text(&section, "name", name);
		catalog_map_text(&section, "kind", "config");
		if (file.key == NULL || strcmp(file.key, "prefix") == 0)
			catalog_map_text(&section, "prefix", file.key != NULL ? file.value : "");
		r = catalog_value_set(all, name, section);
		catalog_map_put(&r, source->sections, name, catalog_value_new_bool(true));
	}
	catalog_buffer_close(&file.text);
	return r;
}

/* --- completing ------------------------------------------------------------------------------- */

/* A member's sources share a salt, so that one recognises the erased rows of its predecessor.  It
 * is derived from the key if possible, so that records get the same ids after a store is lost. */
static void add_salt(const struct node_control_options *options, const struct catalog_value *all,
		     struct catalog_value **settings)
{
	static const uint8_t purpose[] = "fedcat source salt";
	uint8_t salt[NODE_SOURCE_SALT_BYTES];
	char digits[SALT_DIGITS + 1];
	const char *text = "";

	for (size_t i = 0; text[0] == '\0' && i < catalog_value_count(all); i++)
		text = catalog_value_get_text(catalog_value_at(all, i, NULL), "salt");
	if (options->secret != NULL)
		(void)crypto_generichash(salt, sizeof salt, purpose, sizeof purpose,
					 options->secret->bytes, crypto_sign_SEEDBYTES);
	else
		randombytes_buf(salt, sizeof salt);
	catalog_map_text(
		settings, "salt",
		text[0] != '\0' ? text : sodium_bin2hex(digits, sizeof digits, salt, sizeof salt));
}

static bool is_read_only(const char *key)
{
	static const char *const keys[] = {"kind",          "revision", "has_run",  "result",
					   "run_requested", "listings", "held",     "unconfigured",
					   "rebuilt",       "reviewed", "forgotten"};

	return catalog_one_of_texts(key, keys, COUNT(keys));
}

/* Only an empty text removes a mapping.  A layout that lacks one may come from an older draft. */
static void keep_mapping(const struct catalog_value *old, struct catalog_value **settings)
{
	const struct catalog_value *given = catalog_value_get(*settings, "layout");
	struct catalog_value *layout;

	if (mapping_of(old)[0] == '\0' || catalog_value_get(given, "mapping") != NULL ||
	    (given != NULL && catalog_value_type(given) != CATALOG_VALUE_MAP))
		return;
	layout = given != NULL ? catalog_value_clone(given) : catalog_map_new();
	catalog_map_text(&layout, "mapping", mapping_of(old));
	catalog_map_value(settings, "layout", layout);
}

static bool is_automatic(const char *name)
{
	size_t len = strlen(NODE_SOURCE_AUTOMATIC);

	return strlen(name) == len + NODE_SOURCE_AUTOMATIC_DIGITS &&
	       strncmp(name, NODE_SOURCE_AUTOMATIC, len) == 0 &&
	       strspn(name + len, "0123456789abcdef") == NODE_SOURCE_AUTOMATIC_DIGITS;
}

/* Return the stored settings with the request's changes; NULL when out of memory. */
static struct catalog_value *complete(const struct node_control_options *options,
				      const struct catalog_value *all,
				      const struct catalog_value *request, uint64_t live)
{
	const struct catalog_value *given = catalog_value_get(request, "source");
	const char *name = catalog_value_get_text(given, "name");
	const struct catalog_value *old = catalog_value_get(all, name);
	struct catalog_value *settings = old != NULL ? catalog_value_clone(old) : catalog_map_new();
	bool is_config = node_source_is_kind(given, "config") || node_source_is_kind(old, "config");
	bool is_bare = catalog_value_get_bool(request, "adopt")
			       ? node_source_count(all, "") == 0
			       : live == 0 && node_source_count(all, NULL) == 0;
	char prefix[NODE_SOURCE_NAME_BYTES_MAX + 2];

	if (settings != NULL) {
		catalog_value_free(catalog_value_take(settings, "removed"));
		catalog_value_free(catalog_value_take(settings, "withheld"));
	}
	for (size_t i = 0; settings != NULL && i < catalog_value_count(given); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(given, i, &key);

		if (is_read_only(key))
			continue;
		if (catalog_value_type(value) == CATALOG_VALUE_NULL)
			catalog_value_free(catalog_value_take(settings, key));
		else
			catalog_map_named(&settings, key, catalog_value_clone(value));
	}
	keep_mapping(old, &settings);
	/* An applicant's drafts can be published in any order, so no source is the first. */
	if (options->member->index == NODE_ACTING_APPLICANT_LOG)
		is_bare = false;
	(void)snprintf(prefix, sizeof prefix, "%.*s-", NODE_SOURCE_NAME_BYTES_MAX, name);
	if (catalog_value_get(settings, "prefix") == NULL)
		catalog_map_text(&settings, "prefix", is_config || is_bare ? "" : prefix);
	if (catalog_value_get(settings, "salt") == NULL)
		add_salt(options, all, &settings);
	catalog_map_text(&settings, "kind",
			 is_config                                          ? "config"
			 : is_automatic(name) && !node_source_is_named(old) ? "automatic"
			 : catalog_value_get(settings, "portal") != NULL    ? "portal"
									    : "file");
	catalog_map_count(&settings, "revision", catalog_value_get_count(old, "revision"));
	return settings;
}

static int select_source(const struct node_control_options *options, struct catalog_txn *txn,
			 const struct catalog_value *request, struct node_source *source,
			 struct node_error *error)
{
	char code[NODE_VIA_CODE_BYTES];
	struct catalog_log_status status;
	struct catalog_value *settings;
	int r = catalog_log_status(txn, source->log, &status), selected;

	if (r != 0)
		return r;
	settings = complete(options, source->all, request, status.live);
	/* Its edits, held rows and answers may be in another directory. */
	if (status.live > 0 && node_source_is_named(settings) &&
	    catalog_value_get_count(settings, "revision") == 0 &&
	    (r = node_via_review_code(options, txn, code)) > 0)
		catalog_map_text(&settings, "rebuilt", code);
	selected = node_source_select(source, settings);
	r = r < 0 ? r : selected;
	if (r == 0)
		r = check(source->settings, error);
	if (r == 0 && (r = node_layout_convert(source->settings)) == 0) /* as in an older draft */
		r = node_on_request_mark_layout(source->settings);
	return r != 0 ? r : check_change(options, txn, source, error);
}

/* The store and its backups may have the layouts of earlier releases. */
static int convert_all(struct catalog_value *all)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const struct catalog_value *stored = catalog_value_at(all, i, NULL);

		/* The caller owns the map, and so its members. */
		r = node_layout_convert((struct catalog_value *)(uintptr_t)stored);
	}
	return r;
}

int node_source_settings_open(const struct node_control_options *options,
			      const struct catalog_value *request, struct node_source *ret_source,
			      struct node_error *ret_error)
{
	struct catalog_txn *txn;
	int r;

	*ret_source = (struct node_source){0};
	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "cannot read the sources: %s",
				      node_own_log_no_key(options));
	r = node_answer_begin(options, &txn, "sources", ret_error);
	if (r != 0)
		return r;
	r = node_source_open(txn, options->charter, options->member->index, ret_source);
	if (r == 0)
		r = convert_all(ret_source->all);
	ret_source->is_hosted = node_hosting_list_get(txn, options->member->name,
						      &(struct node_hosting_row){0}) == 0;
	if (r == 0 && options->dir != NULL)
		r = add_sections(options->dir, ret_source);
	if (r == 0 && catalog_value_get(request, "source") != NULL)
		r = select_source(options, txn, request, ret_source, ret_error);
	if (r == 0 && ret_source->settings != NULL && catalog_value_get_bool(request, "dry") &&
	    !catalog_value_get_bool(ret_source->settings, "has_run"))
		r = node_forgotten_check(ret_source, txn, true);
	catalog_store_end(txn);
	ret_source->policy = node_policy_decode(request, ret_source->settings,
						node_closed_links_has_portal(ret_source->settings));
	return r == -ENOMEM || r == -EIO ? node_answer_failed(ret_error, r, "sources") : r;
}
