#include "tools/quality/assess.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/use.h"
#include "node/home/link_report.h"
#include "tools/quality/overdue.h"

static_assert(TOOLS_QUALITY_INDICATORS <= 32, "problems has one bit for each indicator");

/* What at least one of a listing's files has. */
struct files {
	bool has_link, has_download, has_service, has_size, has_issued, has_modified;
	bool has_format, has_unassessed_format, has_open, has_readable, has_open_readable;
	const char *dead_url;
};

static void report(struct tools_quality_assessment *assessment,
		   enum tools_quality_indicator indicator, bool is_problem)
{
	if (!is_problem)
		return;
	assessment->problems |= UINT32_C(1) << indicator;
	assessment->points += tools_quality_indicators_table[indicator].weight;
}

/* Whether a value contains anything but placeholders such as "n/a". */
static bool has_content(const struct catalog_value *value)
{
	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return false;
	case CATALOG_VALUE_STRING:
		return !catalog_placeholder_is(catalog_value_text(value),
					       catalog_value_text_len(value));
	case CATALOG_VALUE_LIST:
	case CATALOG_VALUE_MAP:
		for (size_t i = 0; i < catalog_value_count(value); i++)
			if (has_content(catalog_value_at(value, i, NULL)))
				return true;
		return false;
	default: return true;
	}
}

static bool has(const struct catalog_value *map, const char *key)
{
	return has_content(catalog_value_get(map, key));
}

/* The approximate number of Latin letters that carry as much information as a character. */
static unsigned letters_of(uint32_t c)
{
	if ((c >= 0x3400 && c <= 0x9fff) || (c >= 0xf900 && c <= 0xfaff) ||
	    (c >= 0x20000 && c <= 0x3ffff))
		return 3;
	return (c >= 0x3040 && c <= 0x30ff) || (c >= 0xac00 && c <= 0xd7a3) ? 2 : 1;
}

static bool is_long(const char *text, size_t len)
{
	unsigned letters = 0;
	bool after_space = true;

	for (size_t at = 0; at < len && letters < TOOLS_QUALITY_DESCRIPTION_MIN;) {
		uint32_t c = 0;
		int step = catalog_utf8_next(text + at, len - at, &c);

		if (step < 0)
			break;
		if (!after_space || !catalog_utf8_is_space(c))
			letters += letters_of(c);
		after_space = catalog_utf8_is_space(c);
		at += (size_t)step;
	}
	return letters >= TOOLS_QUALITY_DESCRIPTION_MIN;
}

/* Whether the description is long enough in one language, and is not a copy of the title. */
static bool has_full_description(const struct catalog_value *listing)
{
	const struct catalog_value *texts = catalog_value_get(listing, "description");

	for (size_t i = 0; i < catalog_value_count(texts); i++) {
		const char *lang = "";
		const struct catalog_value *text = catalog_value_at(texts, i, &lang);
		const char *title =
			catalog_value_get_text(catalog_value_get(listing, "title"), lang);

		if (catalog_value_text(text) != NULL &&
		    is_long(catalog_value_text(text), catalog_value_text_len(text)) &&
		    strcmp(catalog_value_text(text), title) != 0)
			return true;
	}
	return false;
}

static const struct tools_quality_format *find_format(struct catalog_span name)
{
	for (size_t i = 0; name.len > 0 && i < tools_quality_formats_count; i++)
		for (const char *const *known = tools_quality_formats_table[i].names;
		     *known != NULL; known++)
			if (strlen(*known) == name.len && memcmp(*known, name.bytes, name.len) == 0)
				return &tools_quality_formats_table[i];
	return NULL;
}

/* Returns whether the text names a format. */
static bool add_formats(struct files *files, const char *text)
{
	struct catalog_span names[CATALOG_FORMAT_NAMES_MAX];
	size_t count = catalog_format_find_all(text, strlen(text), names);

	for (size_t i = 0; i < count; i++) {
		const struct tools_quality_format *format = find_format(names[i]);
		unsigned traits = format != NULL ? format->traits : 0;
		bool is_open = (traits & TOOLS_QUALITY_OPEN) != 0;
		bool is_readable = (traits & TOOLS_QUALITY_READABLE) != 0;

		files->has_format = true;
		files->has_unassessed_format |=
			format == NULL || (traits & TOOLS_QUALITY_ARCHIVE) != 0;
		files->has_service |= (traits & TOOLS_QUALITY_SERVICE) != 0;
		files->has_open |= is_open;
		files->has_readable |= is_readable;
		files->has_open_readable |= is_open && is_readable;
	}
	return count > 0;
}

/* Whether the path of a URL ends with the extension of a file. Many sources, including CKAN, give
 * downloads as access URLs. */
static bool is_file_url(const char *url)
{
	struct catalog_span extension = catalog_url_last(url, "/.");
	const char *start = (const char *)extension.bytes;
	const struct tools_quality_format *format;

	if (start == url || start[-1] != '.')
		return false;
	format = find_format(catalog_format_find(start, extension.len));
	return format != NULL && (format->traits & TOOLS_QUALITY_PAGE) == 0;
}

const struct catalog_value *tools_quality_assess_dead(const struct catalog_value *dead,
						      const char *url)
{
	const struct catalog_value *link = catalog_value_get(dead, url);
	char key[CATALOG_HASH_HEX_BYTES];

	return link != NULL || url[0] == '\0' || catalog_value_count(dead) == 0
		       ? link
		       : catalog_value_get(dead, node_link_report_key(url, key));
}

static void add_file(struct files *files, const struct catalog_value *file,
		     const struct catalog_value *dead)
{
	const char *download = catalog_value_get_text(file, "downloadURL");
	const char *access = catalog_value_get_text(file, "accessURL");

	files->has_link |= download[0] != '\0' || access[0] != '\0';
	files->has_download |= download[0] != '\0' || is_file_url(access);
	files->has_service |= has(file, "service");
	files->has_size |= has(file, "byteSize");
	files->has_issued |= has(file, "issued");
	files->has_modified |= has(file, "modified");
	if (!add_formats(files, catalog_value_get_text(file, "format")))
		add_formats(files, catalog_value_get_text(file, "mediaType"));
	if (files->dead_url == NULL && tools_quality_assess_dead(dead, download) != NULL)
		files->dead_url = download;
	if (files->dead_url == NULL && tools_quality_assess_dead(dead, access) != NULL)
		files->dead_url = access;
}

/* The indicators that apply only to public data. */
static void assess_files(struct tools_quality_assessment *a, const struct files *files,
			 const struct catalog_value *listing)
{
	bool has_service = files->has_service || has(listing, "service");
	bool has_link = files->has_link || has_service || has(listing, "landingPage");
	bool can_assess = files->has_format && !files->has_unassessed_format;

	report(a, TOOLS_QUALITY_LINK, !has_link);
	report(a, TOOLS_QUALITY_DOWNLOAD, has_link && !files->has_download && !has_service);
	report(a, TOOLS_QUALITY_FORMAT, files->has_link && !files->has_format);
	report(a, TOOLS_QUALITY_MACHINE_READABLE, can_assess && !files->has_readable);
	/* A web page beside a workbook does not make the data available in an open format. */
	report(a, TOOLS_QUALITY_OPEN_FORMAT,
	       can_assess && !(files->has_readable ? files->has_open_readable : files->has_open));
	report(a, TOOLS_QUALITY_SIZE, files->has_download && !files->has_size);
}

static void assess_licence(struct tools_quality_assessment *a,
			   struct tools_quality_context *context,
			   const struct catalog_value *listing, bool is_restricted)
{
	const struct catalog_odrl_question any_use = {NULL, NULL};
	struct catalog_use_licences licences;
	struct catalog_use use;
	bool is_known = false;

	catalog_use_judge(listing, &context->licences, &any_use, &use, &licences);
	for (size_t i = 0; i < licences.count && i < CATALOG_USE_NAMES_MAX; i++)
		is_known |= licences.each[i].licence.name[0] != '\0';
	/* A public licence would let the recipients of closed or sold data pass it on. */
	report(a, TOOLS_QUALITY_LICENCE,
	       licences.count == 0 &&
		       !catalog_access_is_limited(
			       catalog_value_text(catalog_value_get(listing, "accessRights"))) &&
		       !catalog_terms_is_marked(catalog_value_get(listing, "extra")) &&
		       !(is_restricted && (has(listing, "rights") || has(listing, "policy"))));
	report(a, TOOLS_QUALITY_KNOWN_LICENCE, licences.count > 0 && !is_known && !is_restricted);
}

struct tools_quality_assessment tools_quality_assess(struct tools_quality_context *context,
						     const struct catalog_value *listing)
{
	const struct catalog_value *list = catalog_value_get(listing, "distribution");
	const struct catalog_value *contacts = catalog_value_get(listing, "contact");
	const char *access = catalog_value_text(catalog_value_get(listing, "accessRights"));
	const char *sample =
		catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_SAMPLE);
	bool is_restricted = catalog_access_read(access) != '\0';
	bool has_description = has(listing, "description");
	struct tools_quality_assessment a = {.english = tools_quality_english_assess(listing)};
	struct files files = {0};

	for (size_t i = 0; i < catalog_value_count(list); i++)
		add_file(&files, catalog_value_at(list, i, NULL), context->dead);
	a.dead_url = files.dead_url;
	if (a.dead_url == NULL && tools_quality_assess_dead(context->dead, sample) != NULL)
		a.dead_url = sample;
	a.overdue_days = tools_quality_overdue_days(listing, context->now_s);
	report(&a, TOOLS_QUALITY_DEAD_LINK, a.dead_url != NULL);
	report(&a, TOOLS_QUALITY_OVERDUE, a.overdue_days > 0);
	report(&a, TOOLS_QUALITY_ENGLISH_TITLE, a.english.is_missing);
	report(&a, TOOLS_QUALITY_DESCRIPTION, !has_description);
	report(&a, TOOLS_QUALITY_SHORT_DESCRIPTION,
	       has_description && !has_full_description(listing));
	report(&a, TOOLS_QUALITY_KEYWORDS, !has(listing, "keyword"));
	report(&a, TOOLS_QUALITY_THEME, !has(listing, "theme"));
	report(&a, TOOLS_QUALITY_PLACE,
	       !context->has_place && !has(listing, "spatial") &&
		       !catalog_values_have_key(catalog_value_get(listing, "spatial"),
						"country")); /* NA: Namibia */
	report(&a, TOOLS_QUALITY_PERIOD, !has(listing, "temporal"));
	report(&a, TOOLS_QUALITY_CONTACT,
	       !context->has_contact && !catalog_values_have_key(contacts, "email") &&
		       !catalog_values_have_key(contacts, "url") &&
		       !catalog_values_have_key(contacts, "phone"));
	report(&a, TOOLS_QUALITY_ACCESS_RIGHTS, !is_restricted && !has(listing, "accessRights"));
	report(&a, TOOLS_QUALITY_ISSUED, !has(listing, "issued") && !files.has_issued);
	report(&a, TOOLS_QUALITY_MODIFIED, !has(listing, "modified") && !files.has_modified);
	assess_licence(&a, context, listing, is_restricted);
	if (!is_restricted)
		assess_files(&a, &files, listing);
	return a;
}

void tools_quality_assess_title(struct tools_quality_assessment *assessment, const char *title,
				const char *majority)
{
	const enum tools_quality_indicator indicator = TOOLS_QUALITY_ENGLISH_TITLE;

	if (assessment->english.is_missing) {
		assessment->problems &= ~(UINT32_C(1) << indicator);
		assessment->points -= tools_quality_indicators_table[indicator].weight;
	}
	assessment->english.is_missing = tools_quality_english_is_foreign(title, majority);
	report(assessment, indicator, assessment->english.is_missing);
}

bool tools_quality_assess_has(const struct tools_quality_assessment *assessment, size_t indicator)
{
	return (assessment->problems >> indicator & 1) != 0;
}

int tools_quality_assess_indicator(const char *name)
{
	for (int i = 0; i < TOOLS_QUALITY_INDICATORS; i++)
		if (strcmp(tools_quality_indicators_table[i].name, name) == 0)
			return i;
	return -ENOENT;
}
