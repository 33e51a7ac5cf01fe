#include "catalog/search/semantic/passage.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/utf8.h"

/* Append as much of a text as fits below the limit.  Returns whether all of it did. */
static bool append(struct catalog_passage *passage, size_t limit, const char *text)
{
	size_t room, len;
	bool fits;

	assert(passage->len <= limit && limit <= CATALOG_PASSAGE_BYTES_MAX);
	room = limit - passage->len;
	len = strnlen(text, room + 1);
	fits = len <= room;
	if (!fits)
		len = catalog_utf8_start(text, room);
	memcpy(passage->text + passage->len, text, len);
	passage->len += len;
	passage->text[passage->len] = '\0';
	return fits;
}

/* Append a text with a separator before it, unless either text is empty. */
static bool join(struct catalog_passage *passage, size_t limit, const char *separator,
		 const char *text)
{
	if (text == NULL || text[0] == '\0')
		return true;
	return (passage->len == 0 || append(passage, limit, separator)) &&
	       append(passage, limit, text);
}

/* Join the values of a property, which has a text or a list of texts for each language. */
static bool join_property(struct catalog_passage *passage, size_t limit, const char *separator,
			  const struct catalog_value *property)
{
	size_t start = passage->len;
	bool fits = true;

	for (size_t i = 0; fits && i < catalog_value_count(property); i++) {
		const struct catalog_value *value = catalog_value_at(property, i, NULL);
		bool is_text = catalog_value_text(value) != NULL;
		size_t count = is_text ? 1 : catalog_value_count(value);

		for (size_t k = 0; fits && k < count; k++)
			fits = join(passage, limit, passage->len == start ? separator : ", ",
				    catalog_value_text(is_text ? value
							       : catalog_value_at(value, k, NULL)));
	}
	return fits;
}

void catalog_passage_of_listing(const struct catalog_value *listing,
				struct catalog_passage *ret_passage)
{
	const struct catalog_value *title = catalog_value_get(listing, "title");
	const struct catalog_value *description = catalog_value_get(listing, "description");
	struct catalog_passage start = {0};

	*ret_passage = (struct catalog_passage){0};
	/* The end of a long description is left out, and the keywords still follow. */
	if (title == NULL || description == NULL || !catalog_value_equal(title, description))
		(void)join_property(&start, CATALOG_PASSAGE_DESCRIPTION_BYTES_MAX, "", description);
	if (join_property(ret_passage, CATALOG_PASSAGE_BYTES_MAX, "", title) &&
	    join(ret_passage, CATALOG_PASSAGE_BYTES_MAX, ". ", start.text))
		(void)join_property(ret_passage, CATALOG_PASSAGE_BYTES_MAX, ". ",
				    catalog_value_get(listing, "keyword")); /* may be cut */
}

void catalog_passage_of_query(const char *query, struct catalog_passage *ret_passage)
{
	*ret_passage = (struct catalog_passage){0};
	(void)append(ret_passage, CATALOG_PASSAGE_BYTES_MAX, query); /* may be cut */
}
