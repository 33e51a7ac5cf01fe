#include "catalog/export/xml.h"

#include <string.h>

#define REPLACEMENT "\xef\xbf\xbd"

static inline bool is_forbidden(const char *at)
{
	return ((unsigned char)*at < 0x20 && *at != '\n' && *at != '\t' && *at != '\r') ||
	       (at[0] == '\xef' && at[1] == '\xbf' && (at[2] == '\xbe' || at[2] == '\xbf'));
}

struct catalog_value *catalog_export_xml_clean(const char *text, size_t len)
{
	struct catalog_buffer copy = {0};
	struct catalog_value *value;
	size_t at = 0;
	int r = 0;

	while (!is_forbidden(text + at))
		at++;
	if (at == len)
		return catalog_value_new_string_n(text, len);
	for (at = 0; at < len && r == 0;
	     at += text[at] == '\xef' && is_forbidden(text + at) ? 3 : 1)
		r = is_forbidden(text + at) ? catalog_buffer_append(&copy, REPLACEMENT, 3)
					    : catalog_buffer_append(&copy, text + at, 1);
	value = r == 0 ? catalog_value_new_string_n((const char *)copy.bytes, copy.len) : NULL;
	catalog_buffer_close(&copy);
	return value;
}

/* What stands for a character of XML's own, or one that a parser would change; NULL: itself. */
static const char *escape_of(const char *at)
{
	switch (*at) {
	case '&': return "&amp;";
	case '<': return "&lt;";
	case '>': return "&gt;";
	case '"': return "&quot;";
	case '\r': return "&#13;";
	default: return is_forbidden(at) ? REPLACEMENT : NULL;
	}
}

int catalog_export_xml_text(const char *text, struct catalog_buffer *buffer)
{
	size_t done = 0, at = 0;
	int r = 0;

	for (; text[at] != '\0' && r == 0; at++) {
		const char *escape = escape_of(text + at);

		if (escape == NULL)
			continue;
		r = catalog_buffer_append(buffer, text + done, at - done);
		if (r == 0)
			r = catalog_buffer_append(buffer, escape, strlen(escape));
		at += (unsigned char)text[at] == 0xef ? 2 : 0;
		done = at + 1;
	}
	return r < 0 ? r : catalog_buffer_append(buffer, text + done, at - done);
}

void catalog_export_xml_put(struct catalog_export_xml *xml, const char *markup)
{
	if (xml->error == 0)
		xml->error = catalog_buffer_append(xml->buffer, markup, strlen(markup));
}

static void put_text(struct catalog_export_xml *xml, const char *text)
{
	if (xml->error == 0)
		xml->error = catalog_export_xml_text(text, xml->buffer);
}

void catalog_export_xml_element(struct catalog_export_xml *xml, const char *name,
				const char *attribute, const char *value, const char *text)
{
	if (text == NULL)
		return;
	catalog_export_xml_put(xml, "<");
	catalog_export_xml_put(xml, name);
	if (attribute != NULL && value != NULL) {
		catalog_export_xml_put(xml, " ");
		catalog_export_xml_put(xml, attribute);
		catalog_export_xml_put(xml, "=\"");
		put_text(xml, value);
		catalog_export_xml_put(xml, "\"");
	}
	catalog_export_xml_put(xml, ">");
	put_text(xml, text);
	catalog_export_xml_put(xml, "</");
	catalog_export_xml_put(xml, name);
	catalog_export_xml_put(xml, ">\n");
}
