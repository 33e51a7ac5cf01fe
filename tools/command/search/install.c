#include "tools/command/search/install.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/search/translate/language.h"
#include "catalog/vocabulary/concept.h"
#include "node/home/owner.h"
#include "node/home/system_data.h"
#include "tools/command/search/dictionary.h"
#include "tools/command/search/packages.h"

#define COMMAND_WORDS 4 /* before the packages */

enum state {
	STATE_PRESENT, /* in the node's table */
	STATE_READY,   /* its packages are installed */
	STATE_MISSING, /* a package is not */
	STATE_ADDED,
	STATE_FAILED,
};

static const char *const state_words[] = {"present", "ready", "missing", "added", "failed"};

struct item {
	const struct tools_package *package;
	enum state state;
	char name[sizeof((struct catalog_words_source *)NULL)->name];
	char path[NODE_DATADIR_PATH_BYTES];
	int converted; /* the descriptor of the converted text, or -1 */
};

struct install {
	const struct tools_call *call;
	const char *output; /* --output, or NULL */
	char table[NODE_DATADIR_PATH_BYTES];
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES]; /* the pivot first */
	bool is_covered[CATALOG_WORDS_LANGUAGE_MAX]; /* by a package, or by the node's table */
	size_t tag_count;
	struct item *items;
	size_t count;
	const char **command; /* apt-get with the missing packages, then NULL */
	size_t missing;       /* number of those packages */
	int failure;          /* the exit status for an unusable dictionary */
};

/* --- planning ------------------------------------------------------------------------------- */

/* The index of a language among those asked for, or tag_count. */
static size_t index_of(const struct install *install, const char *tag)
{
	size_t at = 0;

	while (at < install->tag_count && strcmp(install->tags[at], tag) != 0)
		at++;
	return at;
}

static int read_languages(struct install *install)
{
	const struct tools_call *call = install->call;

	memcpy(install->tags[install->tag_count++], TOOLS_PACKAGES_PIVOT,
	       sizeof TOOLS_PACKAGES_PIVOT);
	for (size_t i = 0; i < call->word_count; i++) {
		char tag[CATALOG_WORDS_TABLE_TAG_BYTES] = "";

		if (catalog_words_dictionary_language(call->words[i], tag) != 0)
			return tools_call_fail(call, TOOLS_EXIT_USAGE,
					       "\"%.40s\" is not a valid language code or name",
					       call->words[i]);
		/* max-arguments leaves room for all. */
		if (index_of(install, tag) == install->tag_count)
			memcpy(install->tags[install->tag_count++], tag, sizeof tag);
	}
	if (install->tag_count == 1)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "name at least one language other than English");
	install->is_covered[0] = true;
	return 0;
}

/* Choose the dictionaries between any two of the languages. */
static void choose(struct install *install, const struct catalog_words_table *table)
{
	char known[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	bool is_current = table->origin == catalog_words_table_origin();
	struct catalog_words_source source;
	size_t known_count = 0;

	for (size_t i = 0; i < tools_packages_count; i++) {
		const struct tools_package *package = &tools_packages_table[i];
		size_t from = index_of(install, package->from), to = index_of(install, package->to);
		struct item *item = &install->items[install->count];

		if (from == install->tag_count || to == install->tag_count)
			continue;
		install->count++;
		install->is_covered[from] = install->is_covered[to] = true;
		item->package = package;
		item->state = STATE_MISSING;
		item->converted = -1;
		tools_packages_name(package, item->name, sizeof item->name);
		for (size_t k = 0; is_current && catalog_words_table_source(table, k, &source); k++)
			if (strcmp(source.name, item->name) == 0)
				item->state = STATE_PRESENT;
	}
	known_count = tools_dictionary_languages(table, known);
	for (size_t i = 0; i < known_count; i++)
		if (index_of(install, known[i]) < install->tag_count)
			install->is_covered[index_of(install, known[i])] = true;
}

static void need(struct install *install, const char *package)
{
	const char **packages = install->command + COMMAND_WORDS;

	for (size_t i = 0; i < install->missing; i++)
		if (strcmp(packages[i], package) == 0)
			return;
	packages[install->missing++] = package;
}

/* Find the files of the dictionaries, and list the packages of those that are missing. */
static void find_files(struct install *install)
{
	bool has_converter = tools_packages_has_program(TOOLS_PACKAGES_CONVERTER);

	install->missing = 0;
	for (size_t i = 0; i < install->count; i++) {
		struct item *item = &install->items[i];

		if (item->state == STATE_PRESENT)
			continue;
		item->state = STATE_READY;
		if (!node_system_data_find(item->package->file, item->path)) {
			item->state = STATE_MISSING;
			need(install, item->package->package);
		}
		if (tools_packages_is_transducer(item->package) && !has_converter) {
			item->state = STATE_MISSING;
			need(install, TOOLS_PACKAGES_CONVERTER_PACKAGE);
		}
	}
	install->command[COMMAND_WORDS + install->missing] = NULL;
}

static int plan(struct install *install)
{
	static const char *const command[COMMAND_WORDS] = {"apt-get", "install", "--yes",
							   "--no-install-recommends"};
	const struct tools_call *call = install->call;
	struct catalog_words_table table = {0};
	int status = read_languages(install);

	if (status == 0 && install->output == NULL)
		status = tools_dictionary_find(call, install->table);
	if (status == 0 && install->output == NULL)
		status = tools_dictionary_open(call, install->table, &table);
	if (status != 0)
		return status;
	memcpy(install->command, command, sizeof command);
	choose(install, &table);
	catalog_words_table_close(&table);
	find_files(install);
	return 0;
}

/* --- installing ----------------------------------------------------------------------------- */

/* The messages of apt-get go to standard error, which keeps the output of --json valid. */
static void install_packages(struct install *install)
{
	static const char *const update[] = {"apt-get", "update", NULL};

	(void)setenv("DEBIAN_FRONTEND", "noninteractive", 0); /* it has no input anyway */
	/* A new container has no package lists. The old lists may do if this fails. */
	(void)tools_packages_run(update, STDERR_FILENO);
	(void)tools_packages_run(install->command, STDERR_FILENO); /* the files tell the result */
	find_files(install);
}

/* Continue as the owner of the node directory, so that root creates nothing in it. */
static int become_owner(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int status = tools_call_dir(call, dir);

	if (status == 0 && node_owner_become(dir, &error) != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s", error.text);
	return status;
}

/* Convert a transducer to text in memory, which item->path then names. */
static int convert(const struct tools_call *call, struct item *item)
{
	const char *const command[] = {TOOLS_PACKAGES_CONVERTER, item->path, NULL};

	item->converted = memfd_create(item->name, MFD_CLOEXEC);
	if (item->converted < 0 || !tools_packages_run(command, item->converted))
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       TOOLS_PACKAGES_CONVERTER " cannot convert %s; reinstall %s",
				       item->path, item->package->package);
	(void)snprintf(item->path, sizeof item->path, "/proc/self/fd/%d", item->converted);
	return 0;
}

static int build(struct install *install)
{
	const struct tools_call *call = install->call;
	struct tools_dictionary_file *files = calloc(install->count + 1, sizeof *files);
	struct tools_dictionary_change change = {.files = files,
						 .without_node = install->output != NULL};
	int status;

	if (files == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	status = install->output == NULL ? become_owner(call) : 0;
	for (size_t i = 0; status == 0 && i < install->count; i++) {
		struct item *item = &install->items[i];
		const struct tools_package *package = item->package;

		if (item->state != STATE_READY)
			continue;
		files[change.count++] = (struct tools_dictionary_file){
			.path = item->path,
			.status = tools_packages_is_transducer(package) ? convert(call, item) : 0,
			.options = {.from = package->from,
				    .to = package->to,
				    .licence = package->licence,
				    .name = item->name,
				    .is_transducer = tools_packages_is_transducer(package)}};
		item->state = STATE_ADDED;
	}
	if (status == 0 && change.count > 0) {
		if (!call->json)
			tools_terminal_say(&call->err, "Building the translation table...");
		status = tools_dictionary_change(
			call, install->output != NULL ? install->output : install->table, &change);
	}
	for (size_t i = 0, file = 0; i < install->count; i++) {
		struct item *item = &install->items[i];

		if (item->state == STATE_ADDED && files[file++].status != 0) {
			item->state = STATE_FAILED;
			install->failure = files[file - 1].status;
		}
		if (item->converted >= 0)
			(void)close(item->converted); /* it was only in memory */
	}
	free(files);
	return status;
}

/* --- reporting ------------------------------------------------------------------------------ */

static const char *advice_for(const char *tag)
{
	return strcmp(tag, TOOLS_PACKAGES_CHINESE) == 0
		       ? "For words beyond the built-in vocabulary, download CC-CEDICT from "
			 "https://www.mdbg.net/chinese/dictionary?page=cc-cedict "
			 "and run 'fedcat dictionary add cedict_1_0_ts_utf-8_mdbg.txt.gz'."
		       : "You can add a word list with 'fedcat dictionary add'.";
}

static int print_json(const struct install *install, const char *command)
{
	struct catalog_value *dictionaries = catalog_value_new_list(), *report = catalog_map_new();
	struct catalog_value *unavailable = catalog_value_new_list();
	struct catalog_value *missing = catalog_value_new_list();
	int status, r = 0;

	for (size_t i = 0; i < install->count; i++) {
		const struct item *item = &install->items[i];
		struct catalog_value *one = catalog_map_new();

		catalog_map_text(&one, "name", item->name);
		catalog_map_text(&one, "package", item->package->package);
		catalog_map_text(&one, "state", state_words[item->state]);
		catalog_map_push(&r, dictionaries, one);
	}
	for (size_t i = 0; i < install->tag_count; i++) {
		struct catalog_value *one;

		if (install->is_covered[i])
			continue;
		one = catalog_map_new();
		catalog_map_text(&one, "language", install->tags[i]);
		catalog_map_text(&one, "advice", advice_for(install->tags[i]));
		catalog_map_push(&r, unavailable, one);
	}
	for (size_t i = 0; i < install->missing; i++)
		catalog_map_push(&r, missing,
				 catalog_value_new_string(install->command[COMMAND_WORDS + i]));
	catalog_map_value(&report, "dictionaries", catalog_map_check(&r, dictionaries));
	catalog_map_value(&report, "unavailable", catalog_map_check(&r, unavailable));
	catalog_map_value(&report, "missing_packages", catalog_map_check(&r, missing));
	catalog_map_text(&report, "command", install->missing > 0 ? command : NULL);
	status = tools_call_print_json(install->call, report);
	catalog_value_free(report);
	return status;
}

static void print(const struct install *install, const char *command)
{
	const struct tools_terminal *t = &install->call->out;

	for (size_t i = 0; i < install->count; i++)
		tools_terminal_print(t, "%-8s %s\n", state_words[install->items[i].state],
				     install->items[i].name);
	for (size_t i = 0; i < install->tag_count; i++) {
		char name[CATALOG_CONCEPT_NAME_BYTES];

		if (!install->is_covered[i] &&
		    catalog_concept_language(install->tags[i], name) == 0)
			tools_terminal_say(t, "Debian has no dictionary for %s. %s", name,
					   advice_for(install->tags[i]));
	}
	if (install->missing > 0)
		tools_terminal_print(t, "To install the missing packages, run:\n  %s%s\n",
				     geteuid() == 0 ? "" : "sudo ", command);
}

static int report(const struct install *install)
{
	struct catalog_buffer command = {0};
	int r = 0, status = 0;

	for (const char **word = install->command; r == 0 && *word != NULL; word++)
		r = catalog_buffer_print(&command, "%s%s", command.len > 0 ? " " : "", *word);
	if (r != 0 || catalog_buffer_append(&command, "", 1) != 0)
		status = tools_call_fail(install->call, TOOLS_EXIT_FAILED, "out of memory");
	else if (install->call->json)
		status = print_json(install, (const char *)command.bytes);
	else
		print(install, (const char *)command.bytes);
	catalog_buffer_close(&command);
	return status;
}

static int run(struct install *install)
{
	const struct tools_call *call = install->call;
	bool is_dry = tools_call_option(call, "dry-run") != NULL, has_any = false;
	bool has_apt = tools_packages_has_program("apt-get"), may = has_apt && geteuid() == 0;
	int status = plan(install);

	if (status == 0 && !is_dry && may && install->missing > 0)
		install_packages(install);
	if (status == 0 && !is_dry)
		status = build(install);
	if (status == 0)
		status = report(install);
	(void)fflush(call->out.file); /* the report precedes the error */
	for (size_t i = 1; i < install->tag_count; i++)
		has_any = has_any || install->is_covered[i];
	if (status == 0 && !has_any)
		return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
				       "no packaged dictionary has these languages");
	if (status != 0 || is_dry || install->missing == 0)
		return status != 0 ? status : install->failure;
	return tools_call_fail(call, may ? TOOLS_EXIT_FAILED : TOOLS_EXIT_REFUSED,
			       "%s; install the missing packages and repeat this command",
			       may       ? "apt-get did not install all packages"
			       : has_apt ? "only root can install packages"
					 : "this system has no apt-get");
}

int tools_command_install_run(const struct tools_call *call)
{
	struct install install = {.call = call,
				  .output = tools_call_option(call, "output"),
				  .items = calloc(tools_packages_count, sizeof *install.items),
				  .command = calloc(COMMAND_WORDS + tools_packages_count + 2,
						    sizeof *install.command)};
	int status = install.items != NULL && install.command != NULL
			     ? run(&install)
			     : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");

	free(install.items);
	free((void *)install.command);
	return status;
}
