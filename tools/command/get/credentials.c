#include "tools/command/get/credentials.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "node/home/secretfile.h"
#include "node/transport/url.h"
#include "tools/web/address.h"
#include "tools/web/web.h"

constexpr size_t FILE_BYTES_MAX = (size_t)64 * 1024;

static bool is_loopback(const char *host)
{
	uint8_t address[4];

	return catalog_one_of_words(host, "localhost ::1") ||
	       (inet_pton(AF_INET, host, address) == 1 && address[0] == 127);
}

/* Write the normal form of a URL's origin.  Returns false unless it may get a credential.  A user
 * name, a backslash or an escape makes the host invalid, so libcurl cannot read another one. */
static bool read_origin(const char *url, struct node_url *ret_origin)
{
	struct catalog_buffer ascii = {0};
	bool is_valid = catalog_url_is_http(url) && tools_address_ascii(url, &ascii) == 0;

	if (is_valid) {
		char *text = (char *)ascii.bytes;

		text[catalog_url_split(text).path - text] = '\0';
		is_valid = node_url_parse(text, ret_origin, NULL) == 0 &&
			   (ret_origin->is_tls || is_loopback(ret_origin->place.host));
	}
	catalog_buffer_close(&ascii);
	return is_valid;
}

static bool is_header(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	size_t len = text != NULL ? catalog_value_text_len(value) : 0;

	for (size_t i = 0; i < len; i++)
		if (text[i] < ' ' || text[i] > '~')
			return false;
	return len > 0 && len <= TOOLS_WEB_HEADER_BYTES_MAX && text[0] != ' ' &&
	       text[len - 1] != ' ';
}

/* Copy the file's object with the normal form of each origin.  Returns its problem, or NULL. */
static const char *normalise(const struct catalog_value *given, struct catalog_value **credentials)
{
	if (given == NULL || catalog_value_type(given) != CATALOG_VALUE_MAP)
		return "expected JSON such as {\"https://files.example.org\": \"Bearer ...\"}, "
		       "of at most 64 KiB";
	for (size_t i = 0; i < catalog_value_count(given); i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(given, i, &name);
		const char *path = catalog_url_split(name).path;
		struct node_url origin;

		if (!read_origin(name, &origin) || (path[0] != '\0' && strcmp(path, "/") != 0))
			return "each key must be an origin such as https://files.example.org; "
			       "http:// is only for loopback";
		if (catalog_value_get(*credentials, origin.text) != NULL)
			return "an origin is named twice";
		if (!is_header(value))
			return "each value must be one line of ASCII, such as \"Bearer ...\", of "
			       "at most 8,000 characters";
		catalog_map_named(credentials, origin.text, catalog_value_clone(value));
	}
	return NULL;
}

int tools_credentials_read(const char *path, struct catalog_value **ret_credentials,
			   struct node_error *ret_error)
{
	struct catalog_value *given = NULL, *credentials;
	char text[FILE_BYTES_MAX + 1];
	const char *problem;
	size_t len;
	int r = node_secretfile_read(path, NODE_SECRETFILE_TO_USE, text, sizeof text, &len,
				     ret_error);

	if (r != 0)
		return r;
	if (len <= FILE_BYTES_MAX) /* the parser's own message could quote a credential */
		(void)catalog_json_read((struct catalog_span){(const uint8_t *)text, len}, &given,
					NULL);
	sodium_memzero(text, sizeof text);
	credentials = catalog_map_new();
	problem = normalise(given, &credentials);
	catalog_value_free(given);
	if (problem != NULL) {
		catalog_value_free(credentials);
		return node_error_set(ret_error, -EINVAL, "%s: %s", path, problem);
	}
	r = catalog_map_close(&credentials, ret_credentials);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

const char *tools_credentials_find(const struct catalog_value *credentials, const char *url)
{
	struct node_url origin;

	return credentials != NULL && read_origin(url, &origin)
		       ? catalog_value_text(catalog_value_get(credentials, origin.text))
		       : NULL;
}
