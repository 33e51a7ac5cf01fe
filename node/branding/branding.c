#include "node/branding/branding.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "catalog/base/digest.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "node/branding/domains.h"

#define BYTE_ORDER_MARK "\xef\xbb\xbf"

/* --- files -------------------------------------------------------------------------------- */

bool node_branding_is_url(const char *value)
{
	return strstr(value, "://") != NULL;
}

int node_branding_path(const struct node_config *config, const char *value,
		       char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *ret_error)
{
	char name[sizeof NODE_BRANDING_DIR + NODE_CONFIG_PATH_BYTES];

	if (value[0] == '/') {
		(void)snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%s", value); /* it fits */
		return 0;
	}
	(void)snprintf(name, sizeof name, NODE_BRANDING_DIR "/%s", value); /* it fits */
	return node_datadir_path(config->dir, name, ret_path, ret_error);
}

/* Read a file into an empty buffer, and add it to the digest. */
static int read_file(struct node_branding *branding, const char *path, size_t len_max,
		     struct catalog_buffer *bytes, struct node_error *error)
{
	const struct catalog_hash before = branding->digest;
	struct stat file;
	int r;

	if (stat(path, &file) == 0 && !S_ISREG(file.st_mode)) /* a pipe would block the node */
		return node_error_set(error, -EINVAL, "%s: not a regular file", path);
	r = node_datadir_read(path, len_max, bytes, error);
	if (r == 0 && bytes->len == 0)
		return node_error_set(error, -EINVAL, "%s: the file is empty", path);
	if (r == 0)
		catalog_hash_of_parts(
			(const struct catalog_span[]){{before.bytes, sizeof before.bytes},
						      {(const uint8_t *)path, strlen(path) + 1},
						      catalog_buffer_span(bytes)},
			3, &branding->digest);
	return r;
}

/* Read UTF-8 text.  Removes the byte order mark and carriage returns, and appends a NUL. */
static int read_text(struct node_branding *branding, const char *path, size_t len_max,
		     struct catalog_buffer *text, struct node_error *error)
{
	size_t len = 0, start = 0;
	unsigned line = 1;
	int r = read_file(branding, path, len_max, text, error);

	if (r != 0)
		return r;
	for (size_t i = text->len >= 3 && memcmp(text->bytes, BYTE_ORDER_MARK, 3) == 0 ? 3 : 0;
	     i < text->len; i++)
		if (text->bytes[i] != '\r')
			text->bytes[len++] = text->bytes[i];
	text->len = len;
	for (size_t i = 0; i <= len; i++) {
		if (i < len && text->bytes[i] != '\n')
			continue;
		if (!catalog_utf8_is_text((const char *)text->bytes + start, i - start, true))
			return node_error_set(error, -EINVAL,
					      "%s line %u: invalid characters; save the file as "
					      "plain text in UTF-8",
					      path, line);
		start = i + 1;
		line++;
	}
	r = catalog_buffer_append(text, "", 1);
	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

/* --- the logo ----------------------------------------------------------------------------- */

static bool has_at(const struct catalog_buffer *file, size_t at, const char *text)
{
	return file->len >= at + strlen(text) && memcmp(file->bytes + at, text, strlen(text)) == 0;
}

static bool contains(const struct catalog_buffer *file, const char *text)
{
	return memmem(file->bytes, file->len, text, strlen(text)) != NULL;
}

/* The media type by the file's content; NULL if it is not supported. */
static const char *image_type(const struct catalog_buffer *file)
{
	size_t at = has_at(file, 0, BYTE_ORDER_MARK) ? 3 : 0;

	if (has_at(file, 0, "\x89PNG\r\n\x1a\n"))
		return "image/png";
	if (has_at(file, 0, "\xff\xd8\xff"))
		return "image/jpeg";
	if (has_at(file, 0, "RIFF") && has_at(file, 8, "WEBP"))
		return "image/webp";
	while (at < file->len && isspace(file->bytes[at]))
		at++;
	/* Browsers show nothing without the namespace. */
	if (has_at(file, at, "<") && contains(file, "<svg") &&
	    contains(file, "http://www.w3.org/2000/svg"))
		return "image/svg+xml";
	return NULL;
}

static int load_logo(struct node_branding *branding, const struct node_config *config,
		     struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], hex[CATALOG_HASH_HEX_BYTES];
	int r;

	if (config->site.logo[0] == '\0')
		return 0;
	r = node_branding_path(config, config->site.logo, path, error);
	if (r == 0)
		r = read_file(branding, path, NODE_BRANDING_LOGO_BYTES_MAX, &branding->logo, error);
	if (r != 0)
		return r;
	branding->logo_type = image_type(&branding->logo);
	if (branding->logo_type == NULL)
		return node_error_set(error, -EINVAL, "%s: not a PNG, JPEG, WebP or SVG image",
				      path);
	catalog_digest(branding->logo.bytes, branding->logo.len, hex);
	memcpy(branding->logo_version, hex, sizeof branding->logo_version - 1);
	return 0;
}

/* --- documents ---------------------------------------------------------------------------- */

/* The suffix of a file name with its dot; the end of the name if it has none. */
static const char *suffix_of(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot != NULL ? dot : name + strlen(name);
}

/* Whether name is a translation of base, as "imprint.fr.md" is of "imprint.md". */
static bool is_translation(const char *base, const char *name,
			   char ret_lang[NODE_BRANDING_PLACES_TAG_BYTES])
{
	const char *suffix = suffix_of(base);
	size_t stem = (size_t)(suffix - base), len = strlen(name), tag_len;

	if (len < strlen(base) + 2 || strncmp(name, base, stem) != 0 || name[stem] != '.' ||
	    strcmp(name + len - strlen(suffix), suffix) != 0)
		return false;
	tag_len = len - strlen(base) - 1;
	if (!node_branding_places_is_tag(name + stem + 1, tag_len))
		return false;
	memcpy(ret_lang, name + stem + 1, tag_len);
	ret_lang[tag_len] = '\0';
	return true;
}

/* Add the translations of the file `base` in dir, in sorted order for the digest. */
static int load_translations(struct node_branding *branding, const char *dir, const char *base,
			     struct node_branding_document *document, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], lang[NODE_BRANDING_PLACES_TAG_BYTES];
	struct dirent **entries;
	int count = scandir(dir, &entries, NULL, alphasort), r = 0;

	if (count < 0) {
		r = -errno;
		return node_error_set(error, r, "cannot look for translations in %s: %s", dir,
				      node_error_words(r));
	}
	for (int i = 0; i < count && r == 0; i++) {
		struct node_branding_version *version;

		if (!is_translation(base, entries[i]->d_name, lang))
			continue;
		if (document->count == NODE_BRANDING_VERSIONS_MAX) {
			r = node_error_set(error, -E2BIG, "%s%s: too many translations (limit %d)",
					   dir, base, NODE_BRANDING_VERSIONS_MAX - 1);
			break;
		}
		version = &document->versions[document->count++];
		memcpy(version->lang, lang, strlen(lang) + 1);
		r = node_datadir_path(dir, entries[i]->d_name, path, error);
		if (r == 0)
			r = read_text(branding, path, NODE_BRANDING_DOCUMENT_BYTES_MAX,
				      &version->text, error);
	}
	while (count > 0)
		free(entries[--count]);
	free((void *)entries);
	return r;
}

static int load_document(struct node_branding *branding, const struct node_config *config,
			 const char *value, struct node_branding_document *document,
			 struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], *base;
	int r;

	if (value[0] == '\0')
		return 0;
	if (node_branding_is_url(value)) {
		if (catalog_url_check(value) != 0 ||
		    (strncmp(value, "https://", 8) != 0 && strncmp(value, "http://", 7) != 0))
			return node_error_set(error, -EINVAL,
					      "\"%.100s\" is not a valid HTTP or HTTPS URL", value);
		(void)snprintf(document->url, sizeof document->url, "%s", value); /* it fits */
		return 0;
	}
	document->count = 1;
	r = node_branding_path(config, value, path, error);
	if (r == 0)
		r = read_text(branding, path, NODE_BRANDING_DOCUMENT_BYTES_MAX,
			      &document->versions[0].text, error);
	if (r != 0)
		return r;
	base = strrchr(path, '/');
	*base++ = '\0';
	document->is_markdown = strcasecmp(suffix_of(base), ".md") == 0 ||
				strcasecmp(suffix_of(base), ".markdown") == 0;
	return load_translations(branding, path[0] != '\0' ? path : "/", base, document, error);
}

/* --- all together ------------------------------------------------------------------------- */

static int load_places(struct node_branding *branding, const struct node_config *config,
		       struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r;

	if (config->site.place_names[0] == '\0')
		return 0;
	r = node_branding_path(config, config->site.place_names, path, error);
	if (r == 0)
		r = read_text(branding, path, NODE_BRANDING_PLACES_BYTES_MAX, &text, error);
	if (r == 0)
		r = node_branding_places_read((const char *)text.bytes, path, &branding->places,
					      error);
	catalog_buffer_close(&text);
	return r;
}

/* Returns the name of the last setting that was read in *ret_setting. */
static int load(struct node_branding *branding, const struct node_config *config,
		const struct catalog_charter *charter, const char **ret_setting,
		struct node_error *error)
{
	const struct node_config_site *site = &config->site;
	int r;

	memcpy(branding->title, site->title, sizeof branding->title);
	memcpy(branding->editor, site->editor, sizeof branding->editor);
	memcpy(branding->footer, site->footer, sizeof branding->footer);
	memcpy(branding->inbox, config->public_inbox, sizeof branding->inbox);
	if (site->colour[0] != '\0')
		node_branding_colour_style((uint32_t)strtoul(site->colour, NULL, 16),
					   branding->style);
	memcpy(branding->member_sites, site->member_sites, sizeof branding->member_sites);
	branding->hides_member_logos = site->hides_member_logos;
	*ret_setting = "member-sites";
	r = node_branding_domains_check(config, charter, error);
	if (r != 0)
		return r;
	*ret_setting = "site-logo";
	r = load_logo(branding, config, error);
	if (r != 0)
		return r;
	*ret_setting = "site-imprint";
	r = load_document(branding, config, site->imprint, &branding->imprint, error);
	if (r != 0)
		return r;
	*ret_setting = "site-privacy";
	r = load_document(branding, config, site->privacy, &branding->privacy, error);
	if (r != 0)
		return r;
	*ret_setting = "site-filter";
	r = node_branding_filter_read(site->filter, charter, &branding->filter, error);
	if (r != 0)
		return r;
	*ret_setting = "site-place-names";
	return load_places(branding, config, error);
}

int node_branding_load(const struct node_config *config, const struct catalog_charter *charter,
		       struct node_branding **ret_branding, struct node_error *ret_error)
{
	struct node_branding *branding = calloc(1, sizeof *branding);
	struct node_error why;
	const char *setting;
	int r;

	if (branding == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = load(branding, config, charter, &setting, &why);
	if (r != 0) {
		node_branding_free(branding);
		return node_error_set(ret_error, r, "%s: %s", setting, why.text);
	}
	memcpy(branding->contact, config->operator_contact, sizeof branding->contact);
	*ret_branding = branding;
	return 0;
}

void node_branding_free(struct node_branding *branding)
{
	if (branding == NULL)
		return;
	for (size_t i = 0; i < NODE_BRANDING_VERSIONS_MAX; i++) {
		catalog_buffer_close(&branding->imprint.versions[i].text);
		catalog_buffer_close(&branding->privacy.versions[i].text);
	}
	catalog_buffer_close(&branding->logo);
	node_branding_places_close(&branding->places);
	free(branding);
}

int node_branding_check(const struct node_config *config, const struct catalog_charter *charter,
			struct node_error *ret_error)
{
	struct node_branding *branding = NULL;
	int r = node_branding_load(config, charter, &branding, ret_error);

	node_branding_free(branding);
	return r;
}
