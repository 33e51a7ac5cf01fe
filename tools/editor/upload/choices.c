#include "tools/editor/upload/choices.h"

#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/datadir.h"

#define FILE_BYTES_MAX ((size_t)1024 * 1024)

/* Serialises the updates of the memory. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes)
{
	struct catalog_value *merged = catalog_value_type(choices) == CATALOG_VALUE_MAP
					       ? catalog_value_clone(choices)
					       : catalog_value_new_map();

	for (size_t i = 0; merged != NULL && i < catalog_value_count(changes); i++) {
		const char *key;
		const struct catalog_value *change = catalog_value_at(changes, i, &key);

		if (catalog_value_type(change) == CATALOG_VALUE_MAP)
			catalog_map_named(
				&merged, key,
				editor_choices_merge(catalog_value_get(merged, key), change));
		else if (catalog_value_text_len(change) > 0)
			catalog_map_named(&merged, key, catalog_value_clone(change));
		else
			catalog_value_free(catalog_value_take(merged, key));
	}
	return merged;
}

/* --- the memory ------------------------------------------------------------------------------ */

/* The caller owns the map; NULL when out of memory. */
static struct catalog_value *load(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	struct catalog_value *memory = NULL;

	if (node_datadir_path(dir, EDITOR_CHOICES_FILE, path, NULL) == 0 &&
	    node_datadir_read(path, FILE_BYTES_MAX, &text, NULL) == 0)
		(void)catalog_json_read(catalog_buffer_span(&text), &memory, NULL); /* else empty */
	catalog_buffer_close(&text);
	if (catalog_value_type(memory) == CATALOG_VALUE_MAP)
		return memory;
	catalog_value_free(memory);
	return catalog_value_new_map();
}

/* Move a member from one map to another, if it exists. */
static void move(struct catalog_value **to, struct catalog_value *from, const char *key)
{
	if (catalog_value_get(from, key) != NULL)
		catalog_map_value(to, key, catalog_value_take(from, key));
}

struct catalog_value *editor_choices_recall(const char *dir)
{
	struct catalog_value *choices = load(dir), *hints = catalog_map_new(), *options;

	move(&hints, choices, "sheet");
	move(&hints, choices, "encoding");
	move(&hints, choices, "detected");
	move(&hints, choices, "layouts");
	options = catalog_map_of("choices", choices);
	catalog_map_value(&options, "hints", hints);
	return options;
}

static int save(const char *dir, const struct catalog_value *memory, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r = node_datadir_path(dir, EDITOR_CHOICES_FILE, path, error);

	if (r == 0 &&
	    (memory == NULL || catalog_json_write(memory, CATALOG_JSON_INDENTED, &text) != 0))
		r = node_error_set(error, -ENOMEM, "out of memory");
	if (r == 0)
		r = node_datadir_write(path, catalog_buffer_span(&text), 0600, error);
	catalog_buffer_close(&text);
	return r;
}

/* Record the changes that suit only files of one layout. */
static void remember_layout(struct catalog_value **memory, const struct catalog_value *changes,
			    const char *layout)
{
	struct catalog_value *own = catalog_map_new(), *layouts = catalog_map_new(), *outer,
			     *merged;
	const char *sheet = catalog_value_text(catalog_value_get(changes, "sheet"));

	if (catalog_value_get(changes, "date_order") != NULL)
		catalog_map_text(&own, "date_order", catalog_value_get_text(changes, "date_order"));
	if (catalog_value_get(changes, "language") != NULL)
		catalog_map_text(&own, "language", catalog_value_get_text(changes, "language"));
	if (sheet != NULL)
		catalog_map_text(&own, "sheet", strcmp(sheet, "all") == 0 ? sheet : "");
	catalog_map_named(&layouts, layout, own);
	outer = catalog_map_of("layouts", layouts);
	merged = outer != NULL && *memory != NULL ? editor_choices_merge(*memory, outer) : NULL;
	catalog_value_free(outer);
	catalog_value_free(*memory);
	*memory = merged;
}

int editor_choices_remember(const char *dir, const struct catalog_value *changes,
			    const struct catalog_value *description, struct node_error *ret_error)
{
	struct catalog_value *old, *memory;
	int r;

	(void)pthread_mutex_lock(&mutex); /* cannot fail for a default mutex */
	old = load(dir);
	if (catalog_value_count(catalog_value_get(old, "columns")) > EDITOR_CHOICES_COLUMNS_MAX)
		catalog_value_free(catalog_value_take(old, "columns"));
	if (catalog_value_count(catalog_value_get(old, "layouts")) > EDITOR_CHOICES_LAYOUTS_MAX)
		catalog_value_free(catalog_value_take(old, "layouts"));
	memory = editor_choices_merge(old, changes);
	remember_layout(&memory, changes, catalog_value_get_text(description, "layout"));
	if (catalog_value_get(changes, "encoding") != NULL)
		catalog_map_text(&memory, "detected",
				 catalog_value_get_text(description, "detected"));
	if (memory != NULL)
		catalog_value_free(catalog_value_take(memory, "prefix"));
	r = save(dir, memory, ret_error);
	(void)pthread_mutex_unlock(&mutex);
	catalog_value_free(memory);
	catalog_value_free(old);
	return r;
}

/* --- the reader's options -------------------------------------------------------------------- */

static const char *text_or_null(const struct catalog_value *choices, const char *key)
{
	return catalog_value_text(catalog_value_get(choices, key));
}

int editor_choices_options_open(struct editor_choices_options *options, const char *node_dir,
				const struct catalog_value *choices, struct node_error *ret_error)
{
	const struct catalog_value *columns = catalog_value_get(choices, "columns");
	size_t count =
		catalog_value_type(columns) == CATALOG_VALUE_MAP ? catalog_value_count(columns) : 0;
	int r = 0;

	*options = (struct editor_choices_options){
		.reader = {.sheet = text_or_null(choices, "sheet"),
			   .encoding = text_or_null(choices, "encoding"),
			   .date_order = text_or_null(choices, "date_order"),
			   .default_language = text_or_null(choices, "language"),
			   .today = options->today}};
	for (unsigned i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		options->reader.leave_out |= 1U << i;
	catalog_date_from_seconds((int64_t)time(NULL), options->today);
	if (node_dir != NULL)
		r = node_columns_open(node_dir, count, &options->saved, ret_error);
	else if ((options->saved.maps = calloc(count + 1, sizeof *options->saved.maps)) == NULL)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	for (size_t i = 0; r == 0 && i < count; i++) {
		const char *heading;

		(void)catalog_value_at(columns, i, &heading);
		if (catalog_buffer_print(&options->maps, "%s=%s%c", heading,
					 catalog_value_get_text(columns, heading), '\0') != 0)
			r = node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	for (size_t at = 0; r == 0 && at < options->maps.len;) {
		const char *map = (const char *)options->maps.bytes + at;

		options->saved.maps[options->saved.count++] = map;
		at += strlen(map) + 1;
	}
	options->reader.maps = options->saved.maps;
	options->reader.map_count = options->saved.count;
	return r;
}

void editor_choices_options_close(struct editor_choices_options *options)
{
	node_columns_close(&options->saved);
	catalog_buffer_close(&options->maps);
}
