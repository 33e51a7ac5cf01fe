#include "node/home/jsonfile.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "node/home/datadir.h"

int node_jsonfile_parse(struct catalog_span text, struct catalog_value **ret_map)
{
	struct catalog_value *value = NULL;
	int r = text.len > 0 ? catalog_json_read(text, &value, NULL) : -EBADMSG;

	if (r == 0 && catalog_value_type(value) != CATALOG_VALUE_MAP) {
		catalog_map_drop(&value);
		r = -EBADMSG;
	}
	*ret_map = value;
	return r;
}

int node_jsonfile_load(const char *path, size_t len_max, struct catalog_value **ret_map,
		       struct node_error *ret_error)
{
	struct catalog_buffer text = {0};
	int r = node_datadir_read(path, len_max, &text, ret_error);

	*ret_map = NULL;
	if (r == 0 && (r = node_jsonfile_parse(catalog_buffer_span(&text), ret_map)) != 0)
		r = node_error_set(ret_error, r, "cannot read %s: %s", path,
				   r == -EBADMSG ? "the file is damaged" : node_error_words(r));
	catalog_buffer_close(&text);
	return r;
}

int node_jsonfile_save(const char *path, const struct catalog_value *map,
		       enum catalog_json_style style, unsigned mode, struct node_error *ret_error)
{
	struct catalog_buffer text = {0};
	int r = map != NULL ? catalog_json_write(map, style, &text) : -ENOMEM;

	r = r == 0 ? node_datadir_write(path, catalog_buffer_span(&text), mode, ret_error)
		   : node_error_set(ret_error, r, "out of memory");
	catalog_buffer_close(&text);
	return r;
}
