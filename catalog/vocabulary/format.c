#include "catalog/vocabulary/format.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/base/url.h"

extern const struct catalog_wordlist catalog_list_formats, catalog_list_format_fillers;

static const char *find_name(struct catalog_span text)
{
	return catalog_fold_concept(&catalog_list_formats, (const char *)text.bytes, text.len);
}

static bool is_filler(struct catalog_span text, const char *kind)
{
	const char *found = catalog_fold_concept(&catalog_list_format_fillers,
						 (const char *)text.bytes, text.len);

	return found != NULL && strcmp(found, kind) == 0;
}

static bool is(struct catalog_span text, const char *name, size_t len)
{
	return text.len == len && strncasecmp((const char *)text.bytes, name, len) == 0;
}

static bool is_none(struct catalog_span text)
{
	size_t digits = 0;

	while (digits < text.len && (isdigit(text.bytes[digits]) || text.bytes[digits] == '.'))
		digits++;
	return digits == text.len || is_filler(text, "none") ||
	       catalog_placeholder_is((const char *)text.bytes, text.len);
}

/* Whether a text is a piece of an address, of a portal that took the end of a link for a format:
 * "fr/", "fr/cs/satellite?c=carto".  A media type has one slash, within it; "SHP/DBF/PRJ" is a
 * list. */
static bool is_path(struct catalog_span text)
{
	const uint8_t *slash = memchr(text.bytes, '/', text.len);
	const uint8_t *last = memrchr(text.bytes, '/', text.len);
	bool is_list = slash != NULL && isupper(text.bytes[0]);

	return slash != NULL && memchr(text.bytes, ' ', text.len) == NULL &&
	       ((slash != last && !is_list) || last == text.bytes + text.len - 1 ||
		memchr(text.bytes, '?', text.len) != NULL);
}

static struct catalog_span trim(struct catalog_span text)
{
	while (text.len > 0 && isspace(text.bytes[text.len - 1]))
		text.len--;
	while (text.len > 0 && isspace(text.bytes[0])) {
		text.bytes++;
		text.len--;
	}
	if (text.len > 1 && text.bytes[0] == '.') {
		text.bytes++;
		text.len--;
	}
	return text;
}

/* A media type that nobody here knows says at its end what it is written in (RFC 6839). */
static const char *look_up_suffix(struct catalog_span text)
{
	const uint8_t *plus = memrchr(text.bytes, '+', text.len);

	if (plus == NULL || memchr(text.bytes, '/', text.len) == NULL)
		return NULL;
	plus++;
	return find_name((struct catalog_span){plus, (size_t)(text.bytes + text.len - plus)});
}

/* Also of a file that is packed ("csv.gz"), and with remarks after it ("shp (wgs84)"). */
static const char *know(struct catalog_span text)
{
	static const char *const packed[] = {".zip", ".gz", ".bz2", ".xz", ".7z", " zip"};
	const char *name = find_name(text), *remark;

	if (name != NULL)
		return name;
	remark = text.len > 2 && text.bytes[text.len - 1] == ')' ? memchr(text.bytes, '(', text.len)
								 : NULL;
	if (remark != NULL)
		text.len = (size_t)(remark - (const char *)text.bytes);
	for (size_t i = 0; remark == NULL && i < sizeof packed / sizeof *packed; i++) {
		size_t len = strlen(packed[i]);

		if (text.len > len &&
		    is((struct catalog_span){text.bytes + text.len - len, len}, packed[i], len)) {
			text.len -= len;
			return find_name(text);
		}
	}
	return remark != NULL ? find_name(trim(text)) : look_up_suffix(text);
}

/* The end of a part of a list of names: at a sign, a space or the end. */
static size_t part_len(struct catalog_span text, size_t from)
{
	size_t at = from;

	while (at < text.len && strchr(",;|/+& ", text.bytes[at]) == NULL)
		at++;
	return at - from;
}

/* Each part must be known, or say nothing, for a text to be a list of them. */
static size_t split(struct catalog_span text, struct catalog_span names[CATALOG_FORMAT_NAMES_MAX])
{
	size_t count = 0;

	for (size_t from = 0, len; from < text.len; from += len + 1) {
		struct catalog_span part = {text.bytes + from, len = part_len(text, from)};
		const char *name = know(trim(part));

		if (part.len == 0 || is_none(part) || is_filler(part, "and"))
			continue;
		if (name == NULL || count == CATALOG_FORMAT_NAMES_MAX)
			return 0;
		names[count++] = (struct catalog_span){(const uint8_t *)name, strlen(name)};
	}
	return count;
}

size_t catalog_format_find_all(const char *text, size_t len,
			       struct catalog_span ret_names[CATALOG_FORMAT_NAMES_MAX])
{
	static const char registry[] = "/media-types/";
	const char *media = memmem(text, len, registry, sizeof registry - 1), *parameters, *name;
	struct catalog_span whole = catalog_url_tail(text, len);
	size_t count;

	if (media != NULL) {
		whole.bytes = (const uint8_t *)media + sizeof registry - 1;
		whole.len = (size_t)(text + len - (const char *)whole.bytes);
	}
	parameters = memchr(whole.bytes, ';', whole.len);
	if (parameters != NULL &&
	    memchr(whole.bytes, '/', (size_t)(parameters - (const char *)whole.bytes)) != NULL)
		whole.len = (size_t)(parameters - (const char *)whole.bytes);
	whole = trim(whole);
	name = know(whole);
	if (name != NULL) {
		ret_names[0] = (struct catalog_span){(const uint8_t *)name, strlen(name)};
		return 1;
	}
	if (is_none(whole))
		return 0;
	count = split(whole, ret_names);
	if (count > 0 || is_path(whole))
		return count;
	ret_names[0] = whole;
	return 1;
}

struct catalog_span catalog_format_find(const char *text, size_t len)
{
	struct catalog_span names[CATALOG_FORMAT_NAMES_MAX];

	return catalog_format_find_all(text, len, names) > 0 ? names[0]
							     : (struct catalog_span){NULL, 0};
}
