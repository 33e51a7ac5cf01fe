#include "node/item/record.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/format/naming.h"
#include "catalog/ledger/publish/prefix.h"

int node_item_record_id(const struct catalog_reader_record *record, const char *prefix,
			bool is_unnamed, node_item_ask ask, void *arg, const char **ret_id,
			struct node_error *ret_error)
{
	bool is_hidden = record->hidden != CATALOG_READER_SHOWN;
	char room[CATALOG_ID_BYTES_MAX + 1], title[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_value *request, *answer = NULL;
	struct node_error error;
	int r;

	*ret_id = record->id;
	if (record->former_id == NULL || (record->encoded.len > 0 && !(is_hidden && is_unnamed)))
		return 0;
	request = catalog_map_of("op", catalog_value_new_string("version"));
	catalog_map_text(&request, "id", catalog_prefix_apply(prefix, record->former_id, room));
	r = ask(arg, request, &answer, &error);
	catalog_reader_naming_title(catalog_value_get(answer, "listing"), title);
	catalog_value_free(answer);
	if (r == 0 && strcmp(title, record->title) == 0)
		*ret_id = record->former_id;
	return r == 0 || r == -ENOENT ? 0 : node_error_copy(ret_error, r, &error);
}

struct node_item node_item_record(const struct catalog_reader_record *record, const char *id)
{
	struct node_item item = {.operation = NODE_OP_RECORD, .id = id, .encoded = record->encoded};

	if (record->hidden == CATALOG_READER_SHOWN) {
		item.statement = record->is_stated ? NODE_STATES_ALL
				 : record->is_open ? NODE_STATES_OPEN
						   : NODE_STATES_VALUES;
		return item;
	}
	item.operation = record->is_doubtful ? NODE_OP_DOUBTFUL : NODE_OP_PRIVATE;
	item.hold = (struct node_hold){record->hold.is_undecided ? NODE_REASON_UNDECIDED
				       : record->hold.is_remark  ? NODE_REASON_REMARK
								 : NODE_REASON_VISIBILITY,
				       record->hold.column, record->hold.value};
	item.hidden = record->hidden;
	return item;
}
