/* Each make_ function returns a value that the caller owns, or NULL when out of memory. */
#include "catalog/reader/json/convert.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/format/build/build.h"
#include "catalog/format/text/epoch.h"
#include "catalog/format/text/markdown.h"
#include "catalog/reader/core/portal_link.h"

static struct catalog_value *string_or_null(const char *text)
{
	return text != NULL ? catalog_value_new_string(text) : catalog_value_new_null();
}

static struct catalog_value *make_base(struct catalog_reader_convert *convert,
				       const struct catalog_value *value)
{
	(void)value;
	return string_or_null(convert->base_url);
}

static struct catalog_value *make_today(struct catalog_reader_convert *convert,
					const struct catalog_value *value)
{
	(void)value;
	return string_or_null(convert->today);
}

/* The text of a string, number or boolean, or of a map's label. */
static struct catalog_value *make_scalar(struct catalog_reader_convert *convert,
					 const struct catalog_value *value)
{
	char room[32];

	(void)convert;
	return string_or_null(catalog_reader_build_text(value, room));
}

/* The digits of an integer. */
static struct catalog_value *make_integer(struct catalog_reader_convert *convert,
					  const struct catalog_value *value)
{
	return make_scalar(convert, catalog_value_type(value) == CATALOG_VALUE_INT ? value : NULL);
}

/* A path resolved against the base URL; null if there is none. */
static struct catalog_value *make_below(struct catalog_reader_convert *convert,
					const struct catalog_value *value)
{
	struct catalog_buffer url = {0};
	struct catalog_value *link = NULL;
	char path[CATALOG_URL_BYTES_MAX];

	if (catalog_value_text(value) == NULL)
		return catalog_value_new_null();
	if (convert->base_url == NULL) {
		convert->links_without_host++;
		return catalog_value_new_null();
	}
	(void)snprintf(path, sizeof path, "%s", catalog_value_text(value)); /* no URL is longer */
	if (catalog_iri_resolve(convert->base_url, path, &url) == 0)
		link = catalog_value_new_string((const char *)url.bytes);
	catalog_buffer_close(&url);
	return link;
}

/* The data query of an SDMX dataflow; null if the service is unknown. */
static struct catalog_value *make_dataflow(struct catalog_reader_convert *convert,
					   const struct catalog_value *value)
{
	char url[CATALOG_URL_BYTES_MAX];

	if (catalog_reader_portal_link_sdmx(convert->base_url, value, url))
		return catalog_value_new_string(url);
	convert->links_without_host++;
	return catalog_value_new_null();
}

/* A relative link is resolved. */
static struct catalog_value *make_link(struct catalog_reader_convert *convert,
				       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text == NULL || strchr(text, ':') != NULL || strncasecmp(text, "www.", 4) == 0)
		return catalog_value_clone(value);
	return make_below(convert, value);
}

static struct catalog_value *make_markdown(struct catalog_reader_convert *convert,
					   const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	struct catalog_buffer plain = {0};
	struct catalog_value *made = NULL;
	bool has_html;

	(void)convert;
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

/* A date of seconds since 1970. */
static struct catalog_value *make_seconds(struct catalog_reader_convert *convert,
					  const struct catalog_value *value)
{
	char room[32], date[CATALOG_DATE_BYTES_MAX + 1];
	const char *text = catalog_reader_build_text(value, room);

	(void)convert;
	return text != NULL && catalog_reader_epoch_read_seconds(text, date) == 0
		       ? catalog_value_new_string(date)
		       : catalog_value_clone(value);
}

/* "west,south,east,north" of a map whose keys begin with these words. */
static struct catalog_value *make_box(struct catalog_reader_convert *convert,
				      const struct catalog_value *value)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	const char *key, *text;
	char room[32], box[160] = "";
	size_t len = 0;

	(void)convert;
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

/* The URL of a DOI: "doi:10.5072/x", "10.5072/x". */
static struct catalog_value *make_doi(struct catalog_reader_convert *convert,
				      const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char url[CATALOG_URL_BYTES_MAX];

	(void)convert;
	if (text != NULL && strncasecmp(text, "doi:", 4) == 0)
		text += 4;
	if (text == NULL || strncmp(text, "10.", 3) != 0 || strchr(text, '/') == NULL)
		return catalog_value_clone(value);
	(void)snprintf(url, sizeof url, "https://doi.org/%s", text); /* a longer one is no DOI */
	return catalog_value_new_string(url);
}

/* A node of "sha256:9f86d0...", or of the digits of an MD5. */
static struct catalog_value *make_checksum(struct catalog_reader_convert *convert,
					   const struct catalog_value *value)
{
	struct catalog_value *node = catalog_value_new_map();
	const char *text = catalog_value_text(value);
	size_t colon = text != NULL ? strcspn(text, ":") : 0;
	bool is_named = text != NULL && text[colon] == ':';

	(void)convert;
	if (node == NULL || text == NULL)
		return node;
	catalog_map_text_n(&node, "algorithm", is_named ? text : "md5", is_named ? colon : 3);
	catalog_map_text(&node, "value", is_named ? text + colon + 1 : text);
	return node;
}

static const struct converter {
	const char *name;
	struct catalog_value *(*make)(struct catalog_reader_convert *convert,
				      const struct catalog_value *value);
} converters[] = {
	{"base", make_base},       {"below", make_below},       {"sdmx-data", make_dataflow},
	{"box", make_box},         {"checksum", make_checksum}, {"doi", make_doi},
	{"integer", make_integer}, {"link", make_link},         {"markdown", make_markdown},
	{"scalar", make_scalar},   {"seconds", make_seconds},   {"today", make_today},
};

static const struct converter *find(const char *name)
{
	for (size_t i = 0; i < COUNT(converters); i++)
		if (strcmp(converters[i].name, name) == 0)
			return &converters[i];
	return NULL;
}

bool catalog_reader_convert_exists(const char *name)
{
	return find(name) != NULL;
}

int catalog_reader_convert_value(struct catalog_reader_convert *convert, const char *name,
				 const struct catalog_value *value,
				 struct catalog_value **ret_value)
{
	const struct converter *converter = find(name);
	struct catalog_value *made;

	if (converter == NULL)
		return -ENOENT;
	made = converter->make(convert, value);
	if (made == NULL)
		return -ENOMEM;
	*ret_value = made;
	return 0;
}
