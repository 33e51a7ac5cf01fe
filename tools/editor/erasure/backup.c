#include "tools/editor/erasure/backup.h"

#include <errno.h>
#include <search.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/attached.h"
#include "node/home/state.h"
#include "tools/command/backup/backup.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/store.h"
#include "tools/editor/attachment/deletion.h"
#include "tools/editor/draft/erased.h"
#include "tools/editor/inbox/store.h"

struct cleaning {
	struct catalog_store *store;
	uint32_t log;
	struct catalog_value *erased; /* a map from the record key of a stored file to the entry */
	int error;
};

static void add_file(void *arg, struct editor_attachment *file)
{
	catalog_map_named(&((struct cleaning *)arg)->erased, file->key, catalog_value_new_int(-1));
}

static void add_erasure(const void *node, VISIT order, void *arg)
{
	const struct node_erasure *erasure = *(const struct node_erasure *const *)node;
	struct cleaning *cleaning = arg;
	char key[CATALOG_HASH_HEX_BYTES];

	if (order != postorder && order != leaf)
		return;
	catalog_attached_key(erasure->id, key);
	if (catalog_value_get(cleaning->erased, key) != NULL)
		catalog_map_named(&cleaning->erased, key, catalog_value_new_int(erasure->entry));
}

/* The log counts as unconfirmed, so no file expires. */
static void judge_file(void *arg, struct editor_attachment *file)
{
	struct cleaning *cleaning = arg;
	int64_t erased = catalog_value_get_int(cleaning->erased, file->key, -1);
	struct catalog_value *request = NULL, *page = NULL;
	struct editor_file_uses uses = {0};

	if (erased < 0 || cleaning->error != 0)
		return;
	request = catalog_map_new();
	catalog_map_texts(&request, "keys", file->key, sizeof file->key, 1);
	cleaning->error = request == NULL ? -ENOMEM
					  : node_attached_read_page(cleaning->store, cleaning->log,
								    request, &page);
	uses.listings = catalog_map_new();
	if (catalog_value_count(catalog_value_get(page, "listings")) > 0)
		catalog_map_named(&uses.listings, file->key,
				  catalog_value_clone(catalog_value_at(
					  catalog_value_get(page, "listings"), 0, NULL)));
	editor_deletion_judge(&uses, erased, NULL, 0, file);
	catalog_value_free(uses.listings);
	catalog_value_free(page);
	catalog_value_free(request);
}

static int clean_files(const char *dir, struct catalog_store *store, uint32_t log,
		       const struct node_erasures *set)
{
	struct cleaning cleaning = {store, log, catalog_map_new(), 0};
	int r = editor_attachment_visit(dir, add_file, &cleaning);

	twalk_r(set->tree, add_erasure, &cleaning);
	if (r == 0)
		r = cleaning.erased != NULL ? editor_attachment_visit(dir, judge_file, &cleaning)
					    : -ENOMEM;
	catalog_value_free(cleaning.erased);
	return r != 0 ? r : cleaning.error;
}

static int clean(const char *dir, struct catalog_store *store, uint32_t log,
		 const struct node_erasures *set)
{
	int r = 0;

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		if ((state->flags & NODE_STATE_HOSTED) != 0)
			continue; /* dir is that of one member */
		if (state->format == NODE_STATE_INBOX)
			r = editor_inbox_erase(dir, set);
		if (state->format == NODE_STATE_FILES)
			r = clean_files(dir, store, log, set);
		if (state->format == NODE_STATE_DRAFTS &&
		    (r = editor_erased_clean_copy(dir, set)) == -EBUSY)
			r = 0;
	}
	return r;
}

static int check_object(int folder, const char *name)
{
	struct catalog_value *map;
	int r = editor_directory_load(folder, name, TOOLS_TREE_READ_MAX, &map);

	catalog_value_free(map);
	return r == -E2BIG ? -EBADMSG : r;
}

int editor_backup_run(const struct tools_call *call)
{
	static const struct tools_record_kind records[] = {
		{EDITOR_STORE_DIR "/*", editor_store_check, .is_account = true},
		{EDITOR_INBOX_DIR "/*", editor_inbox_check_file, .is_erasable = true},
		{"drafts/*/draft.json", check_object, .is_erasable = true},
		{"*.json", check_object, .is_erasable = false},
		{0},
	};

	return tools_command_backup_run(call, clean, records);
}
