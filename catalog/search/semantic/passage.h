/* catalog/search/semantic/passage.h - the text that is embedded for a listing or a query. */
#ifndef CATALOG_SEARCH_SEMANTIC_PASSAGE_H
#define CATALOG_SEARCH_SEMANTIC_PASSAGE_H

#include <stddef.h>

#include "catalog/base/value.h"

/* llama.cpp fails a whole batch if one text has more than 512 tokens. */
#define CATALOG_PASSAGE_BYTES_MAX             450
#define CATALOG_PASSAGE_DESCRIPTION_BYTES_MAX 300

struct catalog_passage {
	size_t len;
	char text[CATALOG_PASSAGE_BYTES_MAX + 1]; /* ends with a NUL; cut between characters */
};

/* Join a listing's title, the start of its description and its keywords. */
void catalog_passage_of_listing(const struct catalog_value *listing,
				struct catalog_passage *ret_passage);

/* The query must be UTF-8. */
void catalog_passage_of_query(const char *query, struct catalog_passage *ret_passage);

#endif
