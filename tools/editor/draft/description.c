#include "tools/editor/draft/description.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/price.h"
#include "node/source/layout/layout.h"

#define ATTACHMENT "description"

const struct catalog_value *editor_description_find(const struct catalog_value *description,
						    const char *list, const char *member,
						    const char *text)
{
	return catalog_values_find(catalog_value_get(description, list), member, text);
}

const struct catalog_value *editor_description_column(const struct catalog_value *description,
						      const char *key)
{
	return editor_description_find(description, "columns", "key", key);
}

bool editor_description_asks(const struct catalog_value *description, const char *kind)
{
	return editor_description_find(description, "questions", "kind", kind) != NULL;
}

bool editor_description_has_period(const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const struct catalog_value *columns = catalog_value_get(layout, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		const char *heading = node_layout_heading(layout, key);
		struct catalog_price words;

		if (target == NULL || strcmp(target, "fee") != 0)
			continue;
		words = catalog_price_read(heading, strlen(heading));
		if (words.has_period || words.has_unit)
			return true;
	}
	return node_layout_gives(layout, "fee.period");
}

int editor_description_save(struct editor_drafts *drafts, const char *id,
			    const struct catalog_value *description, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	int r = description == NULL || catalog_value_encode(description, &bytes) != 0
			? node_error_set(ret_error, -ENOMEM, "out of memory")
			: editor_drafts_attach(drafts, id, NULL, ATTACHMENT,
					       catalog_buffer_span(&bytes), ret_error);

	catalog_buffer_close(&bytes);
	return r;
}

struct catalog_value *editor_description_load(struct editor_drafts *drafts, const char *id)
{
	struct catalog_buffer bytes = {0};
	struct catalog_value *description = NULL;
	struct node_error error;

	/* Without it, the page offers to read the file again. */
	if (editor_drafts_read_file(drafts, id, ATTACHMENT, &bytes, &error) == 0)
		(void)catalog_value_decode(catalog_buffer_span(&bytes), &description);
	catalog_buffer_close(&bytes);
	return description;
}
