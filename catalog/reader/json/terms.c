/* Values move from where a format has them to where data.json does; what is left of the record
 * moves to "extra", so that nothing is lost and nothing is said twice.
 */
#include "catalog/reader/json/terms.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/iri.h"
#include "catalog/format/build/tree.h"
#include "catalog/reader/json/datajson_put.h"
#include "catalog/reader/json/records.h"
#include "catalog/format/text/epoch.h"
#include "catalog/format/text/markdown.h"
#include "catalog/format/text/text.h"
#include "catalog/base/url.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define NAME_BYTES   64 /* one name of a path */

/* What data.json has several of. */
static const char *const lists[] = {
	"keyword",  "theme",  "references",   "contactPoint", "creator",        "spatial",
	"temporal", "source", "distribution", "conformsTo",   "isReferencedBy",
};

/* --- paths ------------------------------------------------------------------------------ */

/* The first name of a path in ret_name; what follows it, NULL if nothing does. */
static const char *split_path(const char *path, char ret_name[NAME_BYTES])
{
	size_t len = strcspn(path, ".");

	snprintf(ret_name, NAME_BYTES, "%.*s", (int)len, path);
	return path[len] == '.' ? path + len + 1 : NULL;
}

const struct catalog_value *catalog_reader_terms_get(const struct catalog_value *record,
						     const char *path)
{
	char name[NAME_BYTES];

	while (path != NULL && record != NULL) {
		path = split_path(path, name);
		if (catalog_value_type(record) == CATALOG_VALUE_LIST)
			record = catalog_value_first(record);
		record = catalog_value_get(record, name);
	}
	return record;
}

const char *catalog_reader_terms_text(const struct catalog_value *record, const char *path)
{
	const char *text = catalog_value_text(catalog_reader_terms_get(record, path));

	return text != NULL ? text : "";
}

/* A value that was lent of a tree that is ours. */
static struct catalog_value *own(const struct catalog_value *value)
{
	return (struct catalog_value *)(uintptr_t)value;
}

/* Whether there is something other than null, "" and empty lists at path. */
static bool says_something(const struct catalog_value *value, const char *path)
{
	char name[NAME_BYTES] = "";
	const char *rest = path == NULL ? NULL : split_path(path, name);

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return false;
	case CATALOG_VALUE_LIST:
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (says_something(catalog_value_at(value, i, NULL), path))
				return true;
		return false;
	case CATALOG_VALUE_MAP:
		if (path != NULL)
			return says_something(catalog_value_get(value, name), rest);
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (says_something(catalog_value_at(value, i, NULL), NULL))
				return true;
		return false;
	case CATALOG_VALUE_STRING: return path == NULL && catalog_value_text_len(value) > 0;
	case CATALOG_VALUE_BOOL:
	case CATALOG_VALUE_INT:
	case CATALOG_VALUE_DOUBLE: break;
	}
	return path == NULL;
}

/* --- rows ------------------------------------------------------------------------------- */

/* What a row makes of one value; NULL when out of memory. */
static struct catalog_value *make_one(struct catalog_reader_terms *terms,
				      const struct catalog_reader_terms_row *row,
				      const struct catalog_value *value)
{
	return row->make != NULL ? row->make(terms, value) : catalog_value_clone(value);
}

/* The map that the last name of a row's target belongs to; NULL if it has the property already.
 * *ret_name is that name. */
static struct catalog_value *find_target(struct catalog_value *node,
					 const struct catalog_reader_terms_row *row,
					 const char **ret_name, int *ret_error)
{
	char part[NAME_BYTES];
	const struct catalog_value *there;

	*ret_name = split_path(row->to, part);
	if (*ret_name == NULL) {
		bool is_list = false;

		*ret_name = row->to;
		for (size_t i = 0; i < COUNT(lists); i++)
			is_list = is_list || strcmp(lists[i], row->to) == 0;
		return is_list || catalog_value_get(node, row->to) == NULL ? node : NULL;
	}
	there = catalog_value_get(node, part);
	if (there == NULL) {
		*ret_error = catalog_value_set(node, part, catalog_value_new_map());
		there = catalog_value_get(node, part);
	}
	return catalog_value_type(there) == CATALOG_VALUE_MAP &&
			       catalog_value_get(there, *ret_name) == NULL
		       ? own(there)
		       : NULL;
}

/* Put values (a list, taken) under name: one alone as it is. */
static int put(struct catalog_value *map, const char *name, struct catalog_value *values)
{
	const struct catalog_value *old = catalog_value_get(map, name);
	struct catalog_value *all, *one;
	int r = 0;

	if (old == NULL && catalog_value_count(values) != 1)
		return catalog_value_set(map, name, values);
	if (old == NULL) {
		one = catalog_value_clone(catalog_value_first(values));
		catalog_value_free(values);
		return catalog_value_set(map, name, one);
	}
	all = catalog_value_new_list();
	r = all == NULL ? -ENOMEM : catalog_reader_build_gather(all, old);
	if (r == 0)
		r = catalog_reader_build_gather(all, values);
	catalog_value_free(values);
	if (r != 0) {
		catalog_value_free(all);
		return r;
	}
	return catalog_value_set(map, name, all);
}

/* Several texts of what a listing has one text for, as its paragraphs: list is replaced. */
static int join_texts(struct catalog_value **list)
{
	struct catalog_value *joined = catalog_value_new_list();
	struct catalog_buffer text = {0};
	int r = joined == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(*list) && r == 0; i++) {
		const char *one = catalog_value_text(catalog_value_at(*list, i, NULL));

		if (one == NULL)
			goto out; /* it says more than its text */
		r = catalog_buffer_print(&text, "%s%s", i > 0 ? "\n\n" : "", one);
	}
	if (r == 0)
		r = catalog_value_append(
			joined, catalog_value_new_string_n((const char *)text.bytes, text.len));
	if (r == 0) {
		catalog_value_free(*list);
		*list = joined;
		joined = NULL;
	}
out:
	catalog_value_free(joined);
	catalog_buffer_close(&text);
	return r;
}

/* Move what a row names from source to node. */
static int apply(struct catalog_reader_terms *terms, const struct catalog_reader_terms_row *row,
		 struct catalog_value *source, struct catalog_value *node)
{
	struct catalog_value *taken, *made, *target = NULL;
	const char *name = NULL;
	int r = 0;

	if (!says_something(source, row->from))
		return 0;
	if (row->to != NULL)
		target = find_target(node, row, &name, &r);
	if (r != 0 || (row->to != NULL && target == NULL))
		return r;
	taken = catalog_value_new_list();
	made = catalog_value_new_list();
	r = taken == NULL || made == NULL
		    ? -ENOMEM
		    : catalog_reader_tree_gather(source, row->from, '.', taken);
	for (size_t i = 0; i < catalog_value_count(taken) && r == 0 && row->to != NULL; i++) {
		struct catalog_value *one = make_one(terms, row, catalog_value_at(taken, i, NULL));

		if (one != NULL && !says_something(one, NULL))
			catalog_value_free(one);
		else
			r = catalog_value_append(made, one);
	}
	if (r == 0 && catalog_value_count(made) > 1 && name != NULL &&
	    (strcmp(name, "description") == 0 || strcmp(name, "rights") == 0))
		r = join_texts(&made);
	if (r == 0 && catalog_value_count(made) > 0) {
		r = put(target, name, made);
		made = NULL;
	}
	catalog_value_free(taken);
	catalog_value_free(made);
	return r;
}

/* What source still says, without what says nothing, to node's "extra". */
static int keep_rest(const struct catalog_value *source, struct catalog_value *node)
{
	struct catalog_value *extra = catalog_value_new_map();
	const char *key;
	int r = extra == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(source) && r == 0; i++) {
		const struct catalog_value *child = catalog_value_at(source, i, &key);

		if (says_something(child, NULL))
			r = catalog_value_set(extra, key,
					      catalog_reader_build_without_nothing(child));
	}
	if (r == 0 && catalog_value_count(extra) > 0) {
		r = catalog_value_set(node, "extra", extra);
		extra = NULL;
	}
	catalog_value_free(extra);
	return r;
}

/* A node of data.json; source is emptied.  Returns 0, -ENOMEM. */
static int make_node(struct catalog_reader_terms *terms,
		     const struct catalog_reader_terms_row *rows, size_t count,
		     struct catalog_value *source, struct catalog_value **ret_node)
{
	bool is_map = catalog_value_type(source) == CATALOG_VALUE_MAP;
	struct catalog_value *node = catalog_value_new_map();
	int r = node == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		if (is_map && rows[i].from[0] != '\0')
			r = apply(terms, &rows[i], source, node);
		else if (!is_map && rows[i].from[0] == '\0')
			r = catalog_value_set(node, rows[i].to, make_one(terms, &rows[i], source));
	}
	if (r == 0 && is_map)
		r = keep_rest(source, node);
	if (r != 0) {
		catalog_value_free(node);
		return r;
	}
	*ret_node = node;
	return 0;
}

struct catalog_value *catalog_reader_terms_node(struct catalog_reader_terms *terms,
						const struct catalog_reader_terms_row *rows,
						size_t count, const struct catalog_value *value)
{
	struct catalog_value *copy = catalog_value_clone(value), *node = NULL;

	if (copy != NULL && make_node(terms, rows, count, copy, &node) != 0)
		node = NULL; /* out of memory */
	catalog_value_free(copy);
	return node;
}

/* --- records ---------------------------------------------------------------------------- */

static int each_record(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	struct catalog_reader_terms *terms = arg;
	const struct catalog_reader_terms_format *format = terms->format;
	struct catalog_value *source = catalog_value_clone(record), *node = NULL;
	int r = source == NULL ? -ENOMEM : 0;

	if (r == 0 && format->prepare != NULL)
		r = format->prepare(terms, &source);
	if (r == 0)
		r = make_node(terms, format->rows, format->row_count, source, &node);
	catalog_value_free(source);
	if (r != 0)
		return r == 1 ? catalog_reader_sink_pass_over(terms->sink) : r;
	r = catalog_reader_datajson_put(terms->sink, place, terms->options->default_language, node);
	catalog_value_free(node);
	return r;
}

static void note_links(const struct catalog_reader_terms *terms)
{
	struct catalog_reader_note note = {.kind = "links", .name = ""};
	char text[160];

	if (terms->links_without_host == 0 || terms->options->noted == NULL)
		return;
	snprintf(text, sizeof text,
		 "%" PRIu64 " link%s without a host left out; --base URL says where the portal or "
		 "the files are",
		 terms->links_without_host, terms->links_without_host == 1 ? "" : "s");
	note.text = text;
	terms->options->noted(terms->options->noted_arg, &note);
}

int catalog_reader_terms_read(struct catalog_reader_source *source,
			      const struct catalog_reader_options *options,
			      const struct catalog_reader_terms_format *format,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_terms terms = {.options = options, .sink = sink, .format = format};
	const struct catalog_reader_records records = {each_record, NULL, &terms};
	int r = catalog_reader_records_read(source, sink, &records, ret_error);

	note_links(&terms);
	return r;
}

int catalog_reader_terms_unwrap(struct catalog_value **record, const char *name)
{
	struct catalog_value *inner;
	const char *key;
	int r = 0;

	if (catalog_value_type(catalog_value_get(*record, name)) != CATALOG_VALUE_MAP)
		return 0;
	inner = catalog_value_take(*record, name);
	for (size_t i = 0; i < catalog_value_count(*record) && r == 0; i++) {
		const struct catalog_value *child = catalog_value_at(*record, i, &key);

		if (catalog_value_get(inner, key) == NULL)
			r = catalog_value_set(inner, key, catalog_value_clone(child));
	}
	if (r != 0) {
		catalog_value_free(inner);
		return r;
	}
	catalog_value_free(*record);
	*record = inner;
	return 0;
}

/* --- values ----------------------------------------------------------------------------- */

struct catalog_value *catalog_reader_terms_below(struct catalog_reader_terms *terms,
						 const char *format, ...)
{
	struct catalog_buffer url = {0};
	struct catalog_value *link = NULL;
	char path[CATALOG_URL_BYTES_MAX];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(path, sizeof path, format, args); /* what is cut leads nowhere */
	va_end(args);
	if (terms->options->base_url == NULL) {
		terms->links_without_host++;
		return catalog_value_new_null();
	}
	if (catalog_iri_resolve(terms->options->base_url, path, &url) == 0)
		link = catalog_value_new_string((const char *)url.bytes);
	catalog_buffer_close(&url);
	return link;
}

struct catalog_value *catalog_reader_terms_link(struct catalog_reader_terms *terms,
						const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text == NULL || strchr(text, ':') != NULL || strncasecmp(text, "www.", 4) == 0)
		return catalog_value_clone(value);
	return catalog_reader_terms_below(terms, "%s", text);
}

struct catalog_value *catalog_reader_terms_markdown(struct catalog_reader_terms *terms,
						    const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_buffer plain = {0};
	struct catalog_value *made = NULL;
	bool has_html;

	(void)terms;
	if (text == NULL)
		return catalog_value_clone(value);
	if (catalog_reader_markdown_read(text, catalog_value_text_len(value), &plain, &has_html) ==
	    0)
		made = plain.len > 0
			       ? catalog_value_new_string_n((const char *)plain.bytes, plain.len)
			       : catalog_value_new_null();
	catalog_buffer_close(&plain);
	return made;
}

struct catalog_value *catalog_reader_terms_seconds(struct catalog_reader_terms *terms,
						   const struct catalog_value *value)
{
	char room[32], date[CATALOG_DATE_BYTES_MAX + 1];
	const char *text = catalog_reader_build_text(value, room);

	(void)terms;
	return text != NULL && catalog_reader_epoch_read_seconds(text, date) == 0
		       ? catalog_value_new_string(date)
		       : catalog_value_clone(value);
}

struct catalog_value *catalog_reader_terms_box(struct catalog_reader_terms *terms,
					       const struct catalog_value *value)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	const char *key, *text;
	char room[32], box[160] = "";
	size_t len = 0;

	(void)terms;
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return catalog_value_clone(value);
	for (size_t side = 0; side < COUNT(sides); side++)
		for (size_t i = 0; i < catalog_value_count(value); i++) {
			const struct catalog_value *child = catalog_value_at(value, i, &key);

			if (strncasecmp(key, sides[side], strlen(sides[side])) != 0)
				continue;
			text = catalog_reader_build_text(child, room);
			len += (size_t)snprintf(box + len, sizeof box - len, "%s%.30s",
						side > 0 ? "," : "", text != NULL ? text : "");
			break;
		}
	return catalog_value_new_string(box);
}

struct catalog_value *catalog_reader_terms_doi(struct catalog_reader_terms *terms,
					       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char url[CATALOG_URL_BYTES_MAX];

	(void)terms;
	if (text != NULL && strncasecmp(text, "doi:", 4) == 0)
		text += 4;
	if (text == NULL || strncmp(text, "10.", 3) != 0 || strchr(text, '/') == NULL)
		return catalog_value_clone(value);
	(void)snprintf(url, sizeof url, "https://doi.org/%s", text); /* a longer one is no DOI */
	return catalog_value_new_string(url);
}

struct catalog_value *catalog_reader_terms_checksum(struct catalog_reader_terms *terms,
						    const struct catalog_value *value)
{
	struct catalog_value *node = catalog_value_new_map();
	const char *text = catalog_value_text(value);
	size_t colon = text != NULL ? strcspn(text, ":") : 0;
	bool is_named = text != NULL && text[colon] == ':';

	(void)terms;
	if (node == NULL || text == NULL)
		return node;
	if (catalog_value_set(node, "algorithm",
			      is_named ? catalog_value_new_string_n(text, colon)
				       : catalog_value_new_string("md5")) != 0 ||
	    catalog_value_set(node, "value",
			      catalog_value_new_string(is_named ? text + colon + 1 : text)) != 0) {
		catalog_value_free(node);
		return NULL;
	}
	return node;
}
