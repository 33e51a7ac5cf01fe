#include "node/evidence.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/buffer.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/model/address.h"

static int append(struct catalog_buffer *url, const char *text)
{
	return catalog_buffer_append(url, text, strlen(text));
}

static int append_id(struct catalog_buffer *url, const char *id)
{
	int r = catalog_url_append_segment(url, id);

	if (r == 0 && catalog_address_is_ambiguous(CATALOG_ADDRESS_API, id))
		r = append(url, CATALOG_ADDRESS_TERMINATOR);
	return r;
}

/* Set key to what is in the buffer, and empty that. */
static int set_url(struct catalog_value *map, const char *key, struct catalog_buffer *url)
{
	size_t len = url->len;

	url->len = 0;
	return catalog_value_put_string(map, key, (const char *)url->bytes, len);
}

int node_evidence_set(struct catalog_value *map, const char *base, const char *member,
		      const char *id)
{
	struct catalog_buffer url = {0};
	int r;

	if (base == NULL || catalog_value_get(map, "receipt") != NULL)
		return 0;
	if ((r = append(&url, base)) == 0 && (r = append(&url, "/api/v1/listings/")) == 0 &&
	    (r = catalog_url_append_segment(&url, member)) == 0 && (r = append(&url, "/")) == 0 &&
	    (r = append_id(&url, id)) == 0 && (r = append(&url, "/receipt")) == 0)
		r = set_url(map, "receipt", &url);
	if (r == 0 && (r = append(&url, base)) == 0 && (r = append(&url, "/log/")) == 0 &&
	    (r = catalog_url_append_segment(&url, member)) == 0)
		r = set_url(map, "log", &url);
	catalog_buffer_close(&url);
	return r;
}

void node_evidence_fields(struct catalog_value **fields, const char *base, const char *member,
			  const char *id)
{
	if (*fields != NULL && node_evidence_set(*fields, base, member, id) != 0)
		catalog_map_drop(fields);
}

void node_evidence_pin(struct catalog_value **fields, const char *pin)
{
	const char *receipt = catalog_value_text(catalog_value_get(*fields, "receipt"));
	struct catalog_buffer url = {0};

	if (receipt != NULL && strchr(receipt, '?') == NULL &&
	    (catalog_buffer_print(&url, "%s?entry=%s", receipt, pin) != 0 ||
	     set_url(*fields, "receipt", &url) != 0))
		catalog_map_drop(fields);
	catalog_buffer_close(&url);
}
