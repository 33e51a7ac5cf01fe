/* catalog/export/xml.h - writes escaped text into XML. */
#ifndef CATALOG_EXPORT_XML_H
#define CATALOG_EXPORT_XML_H

#include "catalog/base/buffer.h"

/* Append text for an element or an attribute's value between double quotes, which has no
 * lines.  What XML 1.0 has no place for becomes U+FFFD.  Returns 0, -ENOMEM. */
int catalog_export_xml_text(const char *text, struct catalog_buffer *buffer);

/* A document in the making. */
struct catalog_export_xml {
	struct catalog_buffer *buffer;
	int error; /* 0, -ENOMEM; then nothing more is written */
};

/* Append markup as it is; an element of its own line with text in it and at most one attribute
 * (NULL: none).  Without text (NULL) there is no element. */
void catalog_export_xml_put(struct catalog_export_xml *xml, const char *markup);
void catalog_export_xml_element(struct catalog_export_xml *xml, const char *name,
				const char *attribute, const char *value, const char *text);

#endif
