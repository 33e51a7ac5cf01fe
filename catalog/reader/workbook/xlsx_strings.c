#include "catalog/reader/workbook/xlsx_strings.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/table/struck.h"

void catalog_reader_xlsx_strings_unescape(struct catalog_buffer *text, size_t offset)
{
	size_t to = offset;

	for (size_t at = offset; at < text->len;) {
		const char *from = (const char *)text->bytes + at;
		char hex[5] = "";
		uint32_t character = 0;

		if (text->len - at >= 7 && from[0] == '_' && from[1] == 'x' && from[6] == '_') {
			memcpy(hex, from + 2, 4);
			if (strspn(hex, "0123456789abcdefABCDEF") == 4)
				character = (uint32_t)strtoul(hex, NULL, 16);
		}
		if (character == 0 || (character >= 0xd800 && character <= 0xdfff)) {
			text->bytes[to++] = text->bytes[at++];
			continue;
		}
		if (character >= ' ' || character == '\t' || character == '\n')
			to += catalog_utf8_write(character, (char *)text->bytes + to);
		at += 7;
	}
	text->len = to;
}

int catalog_reader_xlsx_strings_mark(const struct catalog_reader_zip_element *element,
				     struct catalog_buffer *text)
{
	char value[8];

	if (text->len > CATALOG_READER_RECORD_BYTES_MAX)
		return 0;
	if (strcmp(element->name, "r") == 0)
		return catalog_reader_struck_mark(text, CATALOG_READER_STRUCK_INHERITED);
	if (strcmp(element->name, "rPr") == 0)
		return catalog_reader_struck_mark(text, CATALOG_READER_STRUCK_NO);
	if (strcmp(element->name, "strike") != 0 ||
	    (catalog_reader_zip_attribute(element, "val", value, sizeof value) &&
	     catalog_one_of_words(value, "0 false")))
		return 0;
	return catalog_reader_struck_mark(text, CATALOG_READER_STRUCK_YES);
}

struct texts {
	struct catalog_reader_strings *strings;
	struct catalog_buffer text;
	bool is_text, is_spoken; /* within <t>; within <rPh>, which tells how to pronounce it */
};

static int on_text_begin(void *arg, const struct catalog_reader_zip_element *element)
{
	struct texts *texts = arg;

	if (strcmp(element->name, "si") == 0)
		texts->text.len = 0;
	else if (strcmp(element->name, "rPh") == 0)
		texts->is_spoken = true;
	else if (strcmp(element->name, "t") == 0)
		texts->is_text = !texts->is_spoken;
	else
		return catalog_reader_xlsx_strings_mark(element, &texts->text);
	return 0;
}

static int on_text_text(void *arg, const char *text, size_t len)
{
	struct texts *texts = arg;

	/* One over the limit makes its rows so, too. */
	if (!texts->is_text || texts->text.len > CATALOG_READER_RECORD_BYTES_MAX)
		return 0;
	return catalog_buffer_append(&texts->text, text, len);
}

static int on_text_end(void *arg, const char *name)
{
	struct texts *texts = arg;

	if (strcmp(name, "t") == 0)
		texts->is_text = false;
	else if (strcmp(name, "rPh") == 0)
		texts->is_spoken = false;
	if (strcmp(name, "si") != 0)
		return 0;
	catalog_reader_xlsx_strings_unescape(&texts->text, 0);
	return catalog_reader_strings_add(texts->strings, catalog_buffer_span(&texts->text));
}

int catalog_reader_xlsx_strings_read(struct catalog_reader_zip *zip, const char *part,
				     struct catalog_reader_strings *strings,
				     struct catalog_reader_error *ret_error)
{
	struct texts texts = {.strings = strings};
	const struct catalog_reader_zip_told told = {on_text_begin, on_text_text, on_text_end,
						     &texts};
	int r = catalog_reader_zip_read(zip, part, &told, ret_error);

	catalog_buffer_close(&texts.text);
	return r;
}
