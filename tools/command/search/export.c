/* tools/command/search/export.c - page by page: what the node sends at once is all that is in memory. */
#include "tools/command/search/export.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/export/export.h"
#include "catalog/base/hash.h"
#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "node/file.h"
#include "tools/command/interrupt.h"
#include "tools/command/search/item.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/harvest/idset.h"

struct export
{
	const struct tools_call *call;
	struct node_client *client;
	struct catalog_export catalogue;
	struct catalog_value *status; /* the node's answer */
	FILE *file;
	char title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1];
	char uri[sizeof "urn:fedcat:" + CATALOG_HASH_HEX_BYTES]; /* of the catalogue */
	uint64_t written, total; /* total: 0 if unknown */
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* of the last listing */
	struct tools_idset ids;                         /* of that member's listings so far */
	struct catalog_buffer text;
	struct tools_progress progress;
};

/* Write what is gathered.  Returns 0 or an exit status. */
static int flush(struct export *export)
{
	bool is_terminal = isatty(fileno(export->file)) == 1;
	struct catalog_span text = catalog_buffer_span(&export->text);
	bool failed = false;

	if (text.len == 0)
		return 0;
	if (is_terminal)
		failed = tools_output_escaped(export->file, text) != 0;
	else
		failed = fwrite(text.bytes, 1, text.len, export->file) != text.len;
	export->text.len = 0;
	if (!failed)
		return 0;
	return tools_call_fail(export->call, TOOLS_EXIT_FAILED, "cannot write the export: %s",
			       strerror(errno));
}

static int out_of_memory(const struct export *export)
{
	return tools_call_fail(export->call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Each page is a new snapshot, so a listing that changes during the export comes again at the end
 * of its member's log.  Returns 0, -EEXIST for such a repetition, or -ENOMEM. */
static int remember_id(struct export *export, const char *member, const char *id)
{
	if (strcmp(member, export->member) != 0) {
		tools_idset_close(&export->ids);
		(void)snprintf(export->member, sizeof export->member, "%s", member); /* it fits */
	}
	return tools_idset_has(&export->ids, id) ? -EEXIST : tools_idset_add(&export->ids, id);
}

/* Write one page of the node's.  Returns 0 or an exit status. */
static int write_items(struct export *export, const struct catalog_value *items)
{
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const struct catalog_value *said = catalog_value_at(items, i, NULL);
		const char *member = catalog_value_get_text(said, "member");
		struct tools_item item;
		int r = remember_id(export, member, catalog_value_get_text(said, "id"));

		if (r == -EEXIST)
			continue;
		if (r != 0)
			return out_of_memory(export);
		r = tools_item_read(export->status, said, member, &item);
		if (r == -EBADMSG)
			return tools_call_fail(export->call, TOOLS_EXIT_FAILED,
					       "unexpected response from the node; check that "
					       "fedcat and fedcatd have the same version");
		if (r == 0)
			r = catalog_export_listing(&export->catalogue, &item.item, &export->text);
		tools_item_close(&item);
		if (r == 0)
			export->written++;
		else if (export->catalogue.format == CATALOG_EXPORT_NATIVE ||
			 catalog_export_lacked_memory(r))
			return out_of_memory(export);
		else
			tools_terminal_print(&export->call->err,
					     "fedcat: skipped %s/%s, which cannot be converted; "
					     "--format native includes it\n",
					     member, catalog_value_get_text(said, "id"));
	}
	return flush(export);
}

static void show_progress(struct export *export)
{
	char count[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 20];

	if (isatty(STDOUT_FILENO) == 1 && export->file == stdout)
		return; /* the listings themselves are to be seen */
	tools_output_count(export->written, count);
	(void)snprintf(words, sizeof words, "%s dataset%s", count, export->written == 1 ? "" : "s");
	tools_progress_update(&export->progress, export->written, export->total, words,
			      uv_hrtime() / 1000000);
}

static int write_pages(struct export *export)
{
	const char *member = tools_call_option(export->call, "member");
	struct catalog_value *request, *answer = NULL;
	char *after = NULL;
	const char *next;
	int status;

	do {
		request = tools_call_request("export");
		catalog_map_optional(&request, "member", member);
		catalog_map_optional(&request, "after", after);
		free(after);
		after = NULL;
		status = tools_call_ask(export->call, export->client, request, &answer);
		if (status != 0)
			return status;
		status = write_items(export, catalog_value_get(answer, "items"));
		next = catalog_value_text(catalog_value_get(answer, "after"));
		if (next != NULL && status == 0 && (after = strdup(next)) == NULL)
			status = out_of_memory(export);
		catalog_value_free(answer);
		answer = NULL;
		show_progress(export);
		if (status == 0 && tools_interrupt_came())
			status = tools_call_fail(export->call, TOOLS_EXIT_INTERRUPTED,
						 "interrupted: the export is incomplete");
	} while (status == 0 && after != NULL);
	free(after);
	return status;
}

/* Learn the names that go into the export, and how much there will be. */
static int ask_status(struct export *export)
{
	const char *only = tools_call_option(export->call, "member");
	const struct catalog_value *federation, *members;
	int status = tools_call_ask(export->call, export->client, tools_call_request("status"),
				    &export->status);

	if (status != 0)
		return status;
	federation = catalog_value_get(export->status, "federation");
	(void)snprintf(export->uri, sizeof export->uri, "urn:fedcat:%.64s",
		       catalog_value_get_text(federation, "id"));
	(void)snprintf(export->title, sizeof export->title, "%s",
		       catalog_value_get_text(federation, "name"));
	export->catalogue.catalogue.uri = export->uri;
	export->catalogue.catalogue.title = export->title;
	export->total = node_display_shown(export->status, "listings");
	members = catalog_value_get(export->status, "members");
	for (size_t i = 0; only != NULL && i < catalog_value_count(members); i++) {
		const struct catalog_value *one = catalog_value_at(members, i, NULL);

		if (strcmp(catalog_value_get_text(one, "name"), only) == 0)
			export->total = node_display_shown(one, "live");
	}
	return 0;
}

static int write_all(struct export *export)
{
	int status = ask_status(export);

	if (status != 0)
		return status;
	if (catalog_export_begin(&export->catalogue, &export->text) != 0)
		return out_of_memory(export);
	tools_progress_init(&export->progress, &export->call->err, uv_hrtime() / 1000000);
	status = write_pages(export);
	tools_progress_clear(&export->progress);
	if (catalog_export_end(&export->catalogue, &export->text) != 0 && status == 0)
		status = out_of_memory(export);
	return status == 0 ? flush(export) : status;
}

static int show_written(const struct export *export, const char *path)
{
	const struct tools_call *call = export->call;
	char count[TOOLS_OUTPUT_TEXT_BYTES];
	struct catalog_value *answer;
	int status;

	if (!call->json) {
		tools_output_count(export->written, count);
		tools_terminal_print(&call->out, "%s dataset%s written to ", count,
				     export->written == 1 ? "" : "s");
		tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, path);
		tools_terminal_print(&call->out, "\n");
		return 0;
	}
	answer = catalog_value_new_map();
	catalog_map_optional(&answer, "output", path);
	catalog_map_value(&answer, "written", catalog_value_new_int((int64_t) export->written));
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

/* To a file that takes path's place when it is whole. */
static int write_file(struct export *export, const char *path)
{
	struct node_error error;
	struct node_file file;
	int status = 0, r = node_file_begin(AT_FDCWD, path, 0666, NODE_FILE_OUTPUT, &file, &error);

	if (r == 0) {
		export->file = file.stream;
		status = write_all(export);
		r = node_file_end(&file, status == 0 ? 0 : -ECANCELED, &error);
	}
	if (r != 0 && status == 0)
		status = tools_call_fail(export->call,
					 r == -ENAMETOOLONG ? TOOLS_EXIT_USAGE : TOOLS_EXIT_FAILED,
					 "%s", error.text);
	return status == 0 ? show_written(export, path) : status;
}

int tools_command_export_run(const struct tools_call *call)
{
	static const struct {
		const char *name;
		enum catalog_export_format format;
	} formats[] = {{"jsonld", CATALOG_EXPORT_JSONLD},
		       {"turtle", CATALOG_EXPORT_TURTLE},
		       {"rdfxml", CATALOG_EXPORT_RDFXML},
		       {"ntriples", CATALOG_EXPORT_NTRIPLES},
		       {"datajson", CATALOG_EXPORT_DATAJSON},
		       {"dcat-us-3", CATALOG_EXPORT_DCAT_US_3},
		       {"ckan", CATALOG_EXPORT_CKAN},
		       {"native", CATALOG_EXPORT_NATIVE}};
	const char *name = tools_call_option(call, "format");
	const char *path = tools_call_option(call, "output");
	struct export export = {.call = call, .file = stdout};
	int status;

	if (name == NULL)
		name = call->json && path == NULL ? "native" : "jsonld";
	for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++)
		if (strcmp(formats[i].name, name) == 0)
			export.catalogue.format = formats[i].format;
	status = tools_call_open(call, &export.client);
	if (status != 0)
		return status;
	tools_interrupt_catch();
	status = path == NULL || strcmp(path, "-") == 0 ? write_all(&export)
							: write_file(&export, path);
	catalog_buffer_close(&export.text);
	tools_idset_close(&export.ids);
	catalog_value_free(export.status);
	node_client_close(export.client);
	return status;
}
