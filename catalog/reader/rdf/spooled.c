#include "catalog/reader/rdf/spooled.h"

#include <string.h>

int catalog_reader_spooled_pack(const struct catalog_reader_spooled *statement,
				struct catalog_buffer *bytes)
{
	const char *const texts[] = {statement->predicate, statement->object, statement->qualifier};
	int r = catalog_buffer_append(bytes, &statement->head, sizeof statement->head);

	for (size_t i = 0; r == 0 && i < sizeof texts / sizeof *texts; i++)
		r = catalog_buffer_append(bytes, texts[i], strlen(texts[i]) + 1);
	return r;
}

size_t catalog_reader_spooled_unpack(const uint8_t *bytes,
				     struct catalog_reader_spooled *ret_statement)
{
	const char *text = (const char *)bytes + sizeof ret_statement->head;

	memcpy(&ret_statement->head, bytes, sizeof ret_statement->head);
	ret_statement->predicate = text;
	ret_statement->object = text + strlen(text) + 1;
	ret_statement->qualifier = ret_statement->object + strlen(ret_statement->object) + 1;
	return (size_t)(ret_statement->qualifier + strlen(ret_statement->qualifier) + 1 -
			(const char *)bytes);
}
