/* tools/command/get/verify.c - names and digests come from the listing in the receipt.  Anybody can
 * edit the other files, so SHA256SUMS counts only for a file without a signed digest. */
#include "tools/command/get/verify.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "tools/command/get/folder.h"
#include "tools/command/get/get.h"
#include "tools/command/get/report.h"
#include "tools/command/prove/belief.h"
#include "tools/command/prove/prove.h"

#define OTHERS_MAX 100 /* names of unlisted files that are reported */

struct check {
	const struct tools_call *call;
	const char *path;
	int folder;
	struct tools_belief belief;
	struct catalog_value *result; /* as for a receipt */
	struct tools_files files;
};

static int out_of_memory(const struct check *check)
{
	return tools_call_fail(check->call, TOOLS_EXIT_FAILED, "out of memory");
}

static int read_own(const struct check *check, const char *name, size_t len_max,
		    struct catalog_buffer *ret_bytes)
{
	int r = tools_folder_read(check->folder, name, len_max, ret_bytes);

	if (r == 0)
		return 0;
	return tools_call_fail(check->call, TOOLS_EXIT_UNVERIFIED,
			       "cannot read %s/%s: %s; give a folder that 'fedcat get' wrote",
			       check->path, name, tools_folder_words(r));
}

/* The folder's charter is used only if the command line names no other trust anchor. */
static int read_belief(struct check *check)
{
	const struct tools_call *call = check->call;
	struct catalog_buffer bytes = {0};
	int status = 0;

	if (tools_call_option(call, "charter") == NULL && tools_call_option(call, "key") == NULL) {
		status = read_own(check, TOOLS_FILES_CHARTER, NODE_DATADIR_CHARTER_MAX, &bytes);
		if (status == 0 &&
		    catalog_charter_new(catalog_buffer_span(&bytes), &check->belief.charter) != 0)
			status = tools_call_fail(
				call, TOOLS_EXIT_UNVERIFIED,
				"%s/" TOOLS_FILES_CHARTER " is not a valid charter", check->path);
		check->belief.trust.charter = check->belief.charter;
	}
	catalog_buffer_close(&bytes);
	return status == 0 ? tools_belief_read(call, &check->belief) : status;
}

static int read_listing(struct check *check)
{
	const struct catalog_value *listing;
	struct catalog_buffer bytes = {0};
	int r, status = read_own(check, TOOLS_FILES_RECEIPT, CATALOG_RECEIPT_BYTES_MAX, &bytes);

	if (status == 0)
		status = read_belief(check);
	if (status == 0)
		status = tools_command_prove_check(check->call, TOOLS_FILES_RECEIPT,
						   catalog_buffer_span(&bytes),
						   &check->belief.trust, &check->result);
	catalog_buffer_close(&bytes);
	if (status != 0)
		return status;
	listing = catalog_value_get(check->result, "listing");
	r = tools_files_read_all(listing, &check->files);
	if (r == -ENOMEM)
		return out_of_memory(check);
	if (r != 0 || check->files.count == 0)
		return tools_call_fail(check->call, TOOLS_EXIT_UNVERIFIED,
				       "the receipt in %s does not prove a listing with files",
				       check->path);
	r = tools_folder_read_sums(check->folder, &check->files);
	return r == 0 ? 0
		      : tools_call_fail(check->call, TOOLS_EXIT_UNVERIFIED, "cannot read %s/%s: %s",
					check->path, TOOLS_FILES_SUMS, tools_folder_words(r));
}

static void show_federation(const struct check *check)
{
	const struct tools_call *call = check->call;
	char id[CATALOG_HASH_HEX_BYTES];

	if (call->json || check->belief.charter == NULL)
		return;
	catalog_hash_to_hex(catalog_charter_federation(check->belief.charter), id);
	tools_terminal_print(&call->out, "Federation: %s\n", id);
	if (tools_call_option(call, "charter") == NULL &&
	    tools_call_option(call, "federation") == NULL)
		tools_terminal_say(&call->out,
				   "The charter came from the folder itself. Compare this id with "
				   "one from a trusted source, or use --federation ID.");
	tools_terminal_print(&call->out, "\n");
}

static void check_file(const struct check *check, struct tools_file *file)
{
	int r = tools_folder_measure(check->folder, file->name, &check->call->err, file);

	if (r == 0) {
		file->outcome = tools_folder_compare(check->folder, file);
	} else if (r == -ENOENT) {
		file->outcome = tools_call_option(check->call, "ignore-missing") != NULL ||
						(file->is_optional && file->recorded[0] == '\0')
					? TOOLS_FILE_SKIPPED
					: TOOLS_FILE_MISSING;
	} else {
		file->outcome = TOOLS_FILE_FAILED;
		(void)node_error_set(&file->note, r, "cannot read the file: %s",
				     tools_folder_words(r));
	}
	tools_report_file(check->call, file);
}

static bool is_expected(const struct check *check, const char *name)
{
	for (size_t i = 0; i < TOOLS_FILES_OWN; i++)
		if (strcmp(name, tools_files_own[i]) == 0)
			return true;
	for (size_t i = 0; i < check->files.count; i++) {
		const struct tools_file *file = &check->files.each[i];
		size_t len = strlen(file->name);

		if (strncmp(name, file->name, len) == 0 &&
		    (name[len] == '\0' || strcmp(name + len, "~accepted") == 0))
			return true;
	}
	return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/* Print and return the names in the folder that the listing does not have; NULL on failure. */
static struct catalog_value *find_others(const struct check *check)
{
	const struct tools_terminal *out = &check->call->out;
	struct catalog_value *list = catalog_value_new_list();
	struct dirent **entries = NULL;
	int r = 0, count = scandirat(check->folder, ".", &entries, NULL, alphasort);

	for (int i = 0; i < count; i++) {
		const char *name = entries[i]->d_name;

		if (catalog_value_count(list) < OTHERS_MAX && !is_expected(check, name)) {
			name = catalog_utf8_check(name, strlen(name)) == 0 ? name : "?";
			catalog_map_push(&r, list, catalog_value_new_string(name));
			if (!check->call->json) {
				tools_terminal_print(out, "not listed  ");
				tools_terminal_text(out, TOOLS_TERMINAL_PLAIN, name);
				tools_terminal_print(out, "\n");
			}
		}
		free(entries[i]);
	}
	free((void *)entries);
	if (r == 0 && count >= 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* Print and return the terms of the signed listing, since anybody can edit the folder's copy of
 * them; NULL on failure. */
static struct catalog_value *report_terms(const struct check *check)
{
	const struct tools_call *call = check->call;
	struct catalog_buffer text = {0};
	struct catalog_value *terms = NULL;

	if (tools_command_get_terms(catalog_value_get(check->result, "listing"), &check->files,
				    call->lang[0] != '\0' ? call->lang : NULL, &text) == 0)
		terms = catalog_value_new_string((const char *)text.bytes);
	if (terms != NULL && !call->json) {
		tools_terminal_print(&call->out, "\nTerms in the signed listing:\n");
		tools_terminal_wrap(&call->out, TOOLS_TERMINAL_PLAIN, (const char *)text.bytes, 0);
		tools_terminal_say(&call->out, "Not signed and not checked: " TOOLS_FILES_LICENCE
					       ", " TOOLS_FILES_CITATION ", " TOOLS_FILES_BIBTEX
					       " and datapackage.json.");
	}
	catalog_buffer_close(&text);
	return terms;
}

static int report(const struct check *check)
{
	struct catalog_value *map = catalog_value_clone(check->result);
	int status = 0;

	catalog_map_value(&map, "others", find_others(check));
	catalog_map_value(&map, "terms", report_terms(check));
	tools_report_summary(check->call, &check->files);
	tools_report_fields(&map, &check->files);
	if (check->belief.charter != NULL)
		catalog_map_hash(&map, "federation",
				 catalog_charter_federation(check->belief.charter));
	else
		catalog_map_null(&map, "federation");
	if (map == NULL)
		status = out_of_memory(check);
	else if (check->call->json)
		status = tools_call_print_json(check->call, map);
	catalog_value_free(map);
	(void)fflush(check->call->out.file); /* the error comes last */
	return status;
}

static int check_folder(struct check *check)
{
	const struct tools_files *files = &check->files;
	size_t missing, skipped, good;
	int status = read_listing(check);

	if (status != 0)
		return status;
	show_federation(check);
	for (size_t i = 0; i < files->count; i++)
		check_file(check, &files->each[i]);
	status = report(check);
	missing = tools_files_count(files, TOOLS_FILE_MISSING);
	skipped = tools_files_count(files, TOOLS_FILE_SKIPPED);
	good = tools_files_count(files, TOOLS_FILE_VERIFIED) +
	       tools_files_count(files, TOOLS_FILE_UNSIGNED);
	if (status != 0 || (good > 0 && good + skipped == files->count))
		return status;
	return tools_call_fail(check->call, TOOLS_EXIT_UNVERIFIED,
			       "%s does not match the signed listing%s", check->path,
			       good > 0 && good + missing == files->count
				       ? "; if you downloaded only some files, add --ignore-missing"
				       : "");
}

int tools_command_verify_run(const struct tools_call *call)
{
	struct check check = {.call = call, .path = call->words[0], .folder = -1};
	int status;

	if (strcmp(check.path, "-") != 0)
		check.folder = open(check.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (check.folder < 0)
		return tools_command_prove_verify(call);
	status = check_folder(&check);
	tools_files_close(&check.files);
	catalog_value_free(check.result);
	tools_belief_close(&check.belief);
	(void)close(check.folder); /* it was only read */
	return status;
}
