/* tools/command/search/dictionary.c - every change rebuilds the word table from its existing rows
 * and the new ones.  fedcatd loads the new table at the next search. */
#include "tools/command/search/dictionary.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/search/text/text.h"
#include "catalog/base/value_get.h"
#include "catalog/search/translate/dictionary.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/names.h"
#include "catalog/search/translate/titles.h"
#include "node/file.h"
#include "node/home/owner.h"
#include "node/home/system_data.h"
#include "tools/command/output.h"
#include "tools/command/table.h"

struct making {
	const struct tools_call *call;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_words_table old; /* empty if there is none */
	struct catalog_words_builder *maker;
	struct node_client *client; /* source of the listings' titles, or NULL */
	const struct tools_dictionary_change *change;
	bool has_skipped; /* a file turned out to be unusable */
};

/* --- the existing table ------------------------------------------------------------------- */

int tools_dictionary_find(const struct tools_call *call, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	struct catalog_charter *charter = NULL;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r, status = tools_call_charter(call, &charter);

	catalog_charter_free(charter);
	if (status == 0)
		status = tools_call_dir(call, dir);
	if (status != 0)
		return status;
	r = node_datadir_path(dir, NODE_DATADIR_WORDS, ret_path, &error);
	return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
}

int tools_dictionary_open(const struct tools_call *call, const char *path,
			  struct catalog_words_table *ret_table)
{
	char system[NODE_DATADIR_PATH_BYTES];
	const char *why;
	int r = catalog_words_table_open(path, ret_table, &why);

	if (r == -ENOENT && node_system_data_find(NODE_SYSTEM_DATA_WORDS, system)) {
		path = system;
		r = catalog_words_table_open(path, ret_table, &why);
	}
	if (r == -ENOENT) {
		*ret_table = (struct catalog_words_table){0};
		return 0;
	}
	if (r == -EBADMSG)
		return tools_call_fail(call, TOOLS_EXIT_DAMAGED,
				       "%s: %s; delete the file and add the dictionaries again",
				       path, why);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: %s", path, strerror(-r));
}

static int damaged(const struct tools_call *call, const char *path)
{
	return tools_call_fail(call, TOOLS_EXIT_DAMAGED,
			       "%s: a row is damaged or out of order; delete the file and add the "
			       "dictionaries again",
			       path);
}

/* Read all rows to detect damage. */
static int check_rows(const struct tools_call *call, const struct catalog_words_table *table,
		      const char *path)
{
	struct catalog_words_reader reader;
	struct catalog_words_row row;
	uint64_t count = 0;
	int r = catalog_words_table_seek(table, (struct catalog_span){0}, &reader);

	while (r == 0 && (r = catalog_words_table_next(&reader, &row)) == 0)
		count++;
	return r == -ENOENT && count == table->row_count ? 0 : damaged(call, path);
}

/* --- fedcat dictionary -------------------------------------------------------------------- */

static int print_json(const struct tools_call *call, const struct catalog_words_table *table)
{
	struct catalog_value *list = catalog_value_new_list(), *answer;
	struct catalog_words_source source;
	int status, r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && catalog_words_table_source(table, i, &source); i++) {
		struct catalog_value *one = catalog_value_new_map();

		catalog_map_optional(&one, "name", source.name);
		catalog_map_optional(&one, "licence",
				     source.licence[0] != '\0' ? source.licence : NULL);
		catalog_map_optional(&one, "pairs", source.pairs);
		catalog_map_value(&one, "rows", catalog_value_new_int((int64_t)source.rows));
		r = one == NULL ? -ENOMEM : catalog_value_append(list, one);
	}
	answer = r == 0 ? catalog_map_of("dictionaries", list) : NULL;
	if (r != 0)
		catalog_value_free(list);
	catalog_map_value(&answer, "bytes", catalog_value_new_int((int64_t)table->mapped.len));
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

static int print_table(const struct tools_call *call, const struct catalog_words_table *table)
{
	static const struct tools_table_column columns[] = {
		{"Dictionary", TOOLS_TABLE_LEFT, 0},
		{"Languages", TOOLS_TABLE_LEFT, 12},
		{"Rows", TOOLS_TABLE_RIGHT, 0},
		{"Licence", TOOLS_TABLE_LEFT, 12},
	};
	struct catalog_words_source source;
	char count[TOOLS_OUTPUT_TEXT_BYTES];
	struct tools_table *shown;
	int r = tools_table_new(columns, sizeof columns / sizeof *columns, &shown);

	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; r == 0 && catalog_words_table_source(table, i, &source); i++) {
		tools_output_count(source.rows, count);
		r = tools_table_add(shown, TOOLS_TERMINAL_BOLD, source.name);
		if (r == 0)
			r = tools_table_add(shown, TOOLS_TERMINAL_PLAIN, source.pairs);
		if (r == 0)
			r = tools_table_add(shown, TOOLS_TERMINAL_PLAIN, count);
		if (r == 0)
			r = tools_table_add(shown, TOOLS_TERMINAL_PLAIN,
					    source.licence[0] != '\0' ? source.licence
								      : "not stated");
	}
	if (r == 0)
		tools_table_print(shown, &call->out);
	tools_table_free(shown);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

static int show(const struct tools_call *call, const char *path)
{
	struct catalog_words_table table;
	int status = tools_dictionary_open(call, path, &table);

	if (status != 0)
		return status;
	status = table.source_count > 0 ? check_rows(call, &table, path) : 0;
	if (status == 0 && call->json)
		status = print_json(call, &table);
	else if (status == 0 && table.source_count > 0)
		status = print_table(call, &table);
	else if (status == 0)
		tools_terminal_wrap(
			&call->out, TOOLS_TERMINAL_PLAIN,
			"No dictionaries are installed, so searches use only the built-in "
			"vocabulary. Add dictionaries with 'fedcat dictionary install "
			"LANG...'; see docs/reference/dictionaries.md.",
			0);
	if (status == 0 && !call->json && table.source_count > 0 &&
	    table.origin != catalog_words_table_origin())
		tools_terminal_wrap(
			&call->out, TOOLS_TERMINAL_WORSE,
			"The dictionary table was built with another version of fedcat or its text "
			"libraries, so searches may miss some words. Add the dictionaries again.",
			0);
	catalog_words_table_close(&table);
	return status;
}

int tools_command_dictionary_list(const struct tools_call *call)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int status = tools_dictionary_find(call, path);

	return status == 0 ? show(call, path) : status;
}

/* --- rebuilding the table ----------------------------------------------------------------- */

static int fail_to_write(const struct making *making, int r)
{
	if (r == -EBUSY)
		return tools_call_fail(making->call, TOOLS_EXIT_BUSY,
				       "%s is locked by another 'fedcat dictionary' command; try "
				       "again when it has finished",
				       making->path);
	if (r == -E2BIG)
		return tools_call_fail(
			making->call, TOOLS_EXIT_FAILED,
			"the dictionaries exceed the maximum table size; add fewer dictionaries");
	return tools_call_fail(making->call, TOOLS_EXIT_FAILED, "%s: %s", making->path,
			       strerror(-r));
}

/* Whether a dictionary is generated on every change, rather than added by the user. */
static bool is_ours(const char *name)
{
	return strcmp(name, CATALOG_WORDS_NAMES_SOURCE) == 0 ||
	       strcmp(name, CATALOG_WORDS_TITLES_SOURCE) == 0;
}

size_t
tools_dictionary_languages(const struct catalog_words_table *table,
			   char ret_tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES])
{
	struct catalog_words_source source;
	size_t count = 0;

	for (size_t i = 0; catalog_words_table_source(table, i, &source); i++)
		if (!is_ours(source.name))
			catalog_words_language_add(&source, ret_tags, &count);
	return count;
}

/* Whether to drop a dictionary of the old table, because it is being replaced or removed. */
static bool is_to_go(const struct making *making, const char *name)
{
	if (is_ours(name))
		return true;
	for (size_t i = 0; i < making->change->count; i++) {
		const struct tools_dictionary_file *file = &making->change->files[i];
		char own[sizeof((struct catalog_words_source *)NULL)->name];

		catalog_words_dictionary_name(file->options.name != NULL ? file->options.name
									 : file->path,
					      own, sizeof own);
		if (file->status == 0 && strcmp(own, name) == 0)
			return true;
	}
	return false;
}

/* Copy the rows of the dictionaries that stay.  Returns 0 or an exit status. */
static int copy_old(struct making *making)
{
	uint8_t numbers[CATALOG_WORDS_TABLE_SOURCES_MAX];
	bool stays[CATALOG_WORDS_TABLE_SOURCES_MAX] = {false};
	struct catalog_words_source source;
	struct catalog_words_reader reader;
	struct catalog_words_row row;
	int r = 0;

	for (size_t i = 0; r == 0 && catalog_words_table_source(&making->old, i, &source); i++) {
		stays[i] = !is_to_go(making, source.name);
		if (stays[i])
			r = catalog_words_builder_add_source(making->maker, &source, &numbers[i]);
	}
	if (r == 0)
		r = catalog_words_table_seek(&making->old, (struct catalog_span){0}, &reader);
	while (r == 0 && making->old.source_count > 0 &&
	       (r = catalog_words_table_next(&reader, &row)) == 0) {
		if (!stays[row.source])
			continue;
		row.source = numbers[row.source];
		r = catalog_words_builder_add(making->maker, &row);
	}
	if (r == -EBADMSG)
		return damaged(making->call, making->path);
	return r == 0 || r == -ENOENT ? 0 : fail_to_write(making, r);
}

/* Add a page of the node's listings.  *after is the start of the next page, or NULL after the
 * last. */
static int add_page(struct making *making, struct catalog_words_titles *titles, char **after)
{
	struct catalog_value *answer = NULL, *request = tools_call_request("export");
	const struct catalog_value *items;
	int r = 0, status;

	catalog_map_optional(&request, "after", *after);
	status = tools_call_ask(making->call, making->client, request, &answer);
	if (*after == NULL) /* a listing that is hidden from now on makes the result outdated */
		titles->source.generation = catalog_value_get_count(answer, "generation");
	free(*after);
	*after = NULL;
	items = catalog_value_get(answer, "items");
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++)
		r = catalog_words_titles_add(
			titles, catalog_value_get(catalog_value_at(items, i, NULL), "listing"));
	if (status == 0 && r == 0 && catalog_value_get_text(answer, "after")[0] != '\0') {
		*after = strdup(catalog_value_get_text(answer, "after"));
		r = *after == NULL ? -ENOMEM : 0;
	}
	catalog_value_free(answer);
	return r == 0 ? status : fail_to_write(making, r);
}

/* Add the multilingual titles of the node's listings. */
static int add_titles(struct making *making, struct catalog_index_text *text)
{
	struct catalog_words_titles titles = {.maker = making->maker, .text = text};
	char *after = NULL;
	int status;

	do
		status = add_page(making, &titles, &after);
	while (status == 0 && after != NULL);
	free(after);
	return status;
}

/* Add files[0..count), the listings' titles, and the names of countries and languages. */
static int add_files(struct making *making, size_t count)
{
	const struct tools_call *call = making->call;
	struct tools_dictionary_file *files = making->change->files;
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	char why[CATALOG_WORDS_DICTIONARY_WHY_BYTES];
	struct catalog_index_text *text;
	int r = catalog_index_text_new(&text), status = 0;

	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; i < count; i++) {
		if (files[i].status != 0)
			continue;
		r = catalog_words_dictionary_add(files[i].path, &files[i].options, text,
						 making->maker, why);
		if (r != 0)
			status = files[i].status =
				tools_call_fail(call,
						r == -EINVAL    ? TOOLS_EXIT_USAGE
						: r == -ENOENT  ? TOOLS_EXIT_NOT_FOUND
						: r == -EBADMSG ? TOOLS_EXIT_DAMAGED
								: TOOLS_EXIT_FAILED,
						"%s", why);
	}
	making->has_skipped = status != 0;
	if (status == 0 && making->client != NULL)
		status = add_titles(making, text);
	if (status == 0) {
		r = catalog_words_names_add(tags,
					    catalog_words_builder_languages(making->maker, tags),
					    text, making->maker);
		status = r == 0 ? 0 : fail_to_write(making, r);
	}
	catalog_index_text_free(text);
	return status;
}

/* Copy a finished table to the file that the user named. */
static int write_output(int table, const char *path)
{
	struct node_file file;
	int r = node_file_begin(AT_FDCWD, path, 0644, NODE_FILE_OUTPUT, &file, NULL);

	return r != 0 ? r : node_file_end(&file, node_file_copy(table, file.stream, NULL), NULL);
}

static int try_change(const struct tools_call *call, const char *path,
		      const struct tools_dictionary_change *change, bool *ret_has_skipped)
{
	struct making making = {.call = call, .change = change};
	int r, status = change->without_node ? 0 : tools_dictionary_open(call, path, &making.old);

	if (status != 0)
		return status;
	(void)snprintf(making.path, sizeof making.path, "%s", path); /* it fits */
	if (!change->without_node)
		status = tools_call_open_restricted(call, &making.client);
	if (status == 0) {
		r = catalog_words_builder_new(change->without_node ? "" : path, &making.maker);
		if (r == 0)
			node_owner_give(catalog_words_builder_fd(making.maker), path);
		status = r == 0 ? copy_old(&making) : fail_to_write(&making, r);
	}
	if (status == 0)
		status = add_files(&making, change->removes ? 0 : change->count);
	if (status == 0) {
		r = catalog_words_builder_finish(making.maker);
		if (r == 0)
			r = change->without_node
				    ? write_output(catalog_words_builder_fd(making.maker), path)
				    : node_datadir_sync_parent(path);
		status = r == 0 ? 0 : fail_to_write(&making, r);
	}
	node_client_close(making.client);
	catalog_words_builder_free(making.maker);
	catalog_words_table_close(&making.old);
	*ret_has_skipped = making.has_skipped;
	return status;
}

/* Start again without unusable files, so that none leaves rows or removes its earlier version. */
int tools_dictionary_change(const struct tools_call *call, const char *path,
			    const struct tools_dictionary_change *change)
{
	for (size_t i = 0; i < change->count; i++)
		while (change->files[i].status == 0) {
			bool has_skipped = false;
			int status = try_change(call, path, change, &has_skipped);

			if (!has_skipped)
				return status;
		}
	return 0;
}

/* Add or remove the dictionaries that the arguments name. */
static int make_anew(const struct tools_call *call, const char *path, bool is_adding)
{
	struct tools_dictionary_file *files = calloc(call->word_count + 1, sizeof *files);
	const struct tools_dictionary_change change = {
		.files = files, .count = call->word_count, .removes = !is_adding};
	bool has_usable = false;
	int status, skipped = 0;

	if (files == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; i < call->word_count; i++) {
		files[i].path = call->words[i];
		if (is_adding)
			files[i].options = (struct catalog_words_dictionary_options){
				.from = tools_call_option(call, "from"),
				.to = tools_call_option(call, "to"),
				.licence = tools_call_option(call, "licence")};
	}
	status = tools_dictionary_change(call, path, &change);
	for (size_t i = 0; i < change.count; i++) {
		skipped = skipped != 0 ? skipped : files[i].status;
		has_usable |= files[i].status == 0;
	}
	if (status == 0 && skipped != 0 && has_usable && !call->json)
		tools_terminal_say(&call->err, "The other dictionaries were added.");
	free(files);
	return status != 0 ? status : skipped;
}

int tools_command_dictionary_add(const struct tools_call *call)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int status = tools_dictionary_find(call, path);

	if (status == 0)
		status = make_anew(call, path, true);
	return status == 0 ? show(call, path) : status;
}

int tools_command_dictionary_remove(const struct tools_call *call)
{
	char path[NODE_DATADIR_PATH_BYTES], system[NODE_DATADIR_PATH_BYTES];
	struct catalog_words_source source;
	struct catalog_words_table table;
	size_t left = 0;
	int status = tools_dictionary_find(call, path);

	if (status == 0)
		status = tools_dictionary_open(call, path, &table);
	if (status != 0)
		return status;
	for (size_t i = 0; status == 0 && i < call->word_count; i++) {
		bool is_there = false;

		for (size_t k = 0; catalog_words_table_source(&table, k, &source); k++)
			is_there = is_there || strcmp(source.name, call->words[i]) == 0;
		if (!is_there)
			status = tools_call_fail(
				call, TOOLS_EXIT_NOT_FOUND,
				"dictionary \"%.80s\" not found; see 'fedcat dictionary'",
				call->words[i]);
	}
	for (size_t k = 0; catalog_words_table_source(&table, k, &source); k++) {
		bool goes = is_ours(source.name);

		for (size_t i = 0; i < call->word_count; i++)
			goes = goes || strcmp(source.name, call->words[i]) == 0;
		left += !goes;
	}
	catalog_words_table_close(&table);
	/* Without a table of its own, the node would return to the system's. */
	if (status == 0 && (left > 0 || node_system_data_find(NODE_SYSTEM_DATA_WORDS, system)))
		status = make_anew(call, path, false);
	else if (status == 0 && unlink(path) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "%s: %s", path, strerror(errno));
	return status == 0 ? show(call, path) : status;
}
