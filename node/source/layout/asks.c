#include "node/source/layout/asks.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/access.h"

static const struct {
	const char *asks, *answers;
} questions[] = {{"remarks", "extra none decides"},
		 {"unit", "fee.period none decides"},
		 {"unnamed", "extra none decides"},
		 {"tier", "fee none decides"},
		 {NODE_ASKS_ACCESS, "decides written none"}};

const char *node_layout_asks_answers(const struct node_layout_column *column)
{
	for (size_t i = 0; i < COUNT(questions); i++)
		if (strcmp(column->asks, questions[i].asks) == 0)
			return questions[i].answers;
	return NULL;
}

bool node_layout_asks_is_open(const struct catalog_value *layout, const char *heading,
			      const char *cell)
{
	char key[NODE_LAYOUT_KEY_BYTES];
	const struct node_layout_column column = {
		.asks = catalog_value_get_text(catalog_value_get(layout, "asks"),
					       node_layout_key(heading, key))};

	return node_layout_asks_answers(&column) != NULL &&
	       (strcmp(column.asks, NODE_ASKS_ACCESS) != 0 || catalog_access_is_unknown(cell));
}
