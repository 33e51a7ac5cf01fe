/* tools/command/get/get.c - the receipt is written before any data, and marks the folder as the
 * download of one version of a listing.  A later run continues only in a folder with that mark. */
#include "tools/command/get/get.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/file.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/export/cite.h"
#include "catalog/export/facts.h"
#include "catalog/export/item.h"
#include "catalog/export/table.h"
#include "catalog/format/contact.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/terms_wording.h"
#include "catalog/vocabulary/use_wording.h"
#include "node/file.h"
#include "tools/command/get/credentials.h"
#include "tools/command/get/files.h"
#include "tools/command/get/folder.h"
#include "tools/command/get/report.h"
#include "tools/command/get/transfer.h"
#include "tools/command/interrupt.h"
#include "tools/command/remote/listing.h"
#include "tools/command/search/item.h"
#include "tools/command/search/phrase.h"
#include "tools/web/outgoing.h"

/* --- accompanying documents ------------------------------------------------------------------- */

/* The texts that accompany downloaded files: terms of use, SHA256SUMS and datapackage.json.  Each
 * function appends to ret_text and returns 0 or -ENOMEM.
 */

#define PROFILE "https://datapackage.org/profiles/2.0/datapackage.json"

/* Replace control characters from an offset on, because people print these files on terminals. */
static void blank_controls(struct catalog_buffer *text, size_t from)
{
	for (size_t i = from; i < text->len;) {
		char *at = (char *)text->bytes + i;
		uint32_t character;
		int taken = catalog_utf8_next(at, text->len - i, &character);
		size_t len = taken > 0 ? (size_t)taken : 1;

		if (!catalog_utf8_is_text(at, len, true))
			memset(at, ' ', len);
		i += len;
	}
}

/* Indent further lines, so that a publisher's text cannot imitate the command's output. */
static int append_indented(const char *words, size_t len, struct catalog_buffer *text)
{
	int r = 0;

	for (size_t i = 0; i < len && r == 0; i++)
		r = words[i] == '\n' ? catalog_buffer_append(text, "\n  ", 3)
				     : catalog_buffer_append(text, words + i, 1);
	return r == 0 ? catalog_buffer_append(text, "\n", 1) : r;
}

/* Append the statement of terms, without the licence and rights, which have their own lines. */
static int say_statement(struct catalog_buffer *words, const struct catalog_value *part)
{
	struct catalog_value *terms = catalog_terms_statement(part), *summary;
	int r;

	if (terms == NULL)
		return -ENOMEM;
	catalog_value_free(catalog_value_take(terms, "licence"));
	catalog_value_free(catalog_value_take(terms, "conditions"));
	catalog_value_free(catalog_value_take(terms, "reason"));
	catalog_value_free(catalog_value_take(terms, "attribution"));
	summary = catalog_terms_wording(terms, true);
	r = summary != NULL ? catalog_buffer_print(words, "%s", catalog_value_text(summary))
			    : -ENOMEM;
	catalog_value_free(summary);
	catalog_value_free(terms);
	return r;
}

/* Append the terms of a listing or, if name is not NULL, those in which a file differs from it. */
static int add_terms(const struct catalog_value *listing, const struct catalog_value *part,
		     const char *name, const char *lang, struct catalog_buffer *text)
{
	static const struct {
		const char *key, *label;
		enum tools_phrase_shape shape;
	} rows[] = {{"license", "Licence", TOOLS_PHRASE_LICENCE},
		    {"accessRights", "Access rights", TOOLS_PHRASE_CONCEPTS},
		    {"rights", "Rights", TOOLS_PHRASE_RIGHTS},
		    {"policy", "Terms", TOOLS_PHRASE_POLICY}};
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	const struct catalog_value *access = catalog_value_get(listing, "accessRights");
	bool is_marked = catalog_terms_is_marked(extra) ||
			 catalog_value_get(extra, CATALOG_TERMS_SAMPLE) != NULL;
	struct catalog_buffer words = {0};
	int r = 0;

	for (size_t i = 0; i < COUNT(rows) && r == 0; i++) {
		const struct catalog_value *value = catalog_value_get(part, rows[i].key);
		const struct catalog_value *general = catalog_value_get(listing, rows[i].key);
		bool is_statement = rows[i].shape == TOOLS_PHRASE_POLICY;

		if ((value == NULL && !(is_statement && name == NULL && is_marked)) ||
		    (name != NULL && general != NULL && catalog_value_equal(value, general)))
			continue;
		/* Some portals repeat the dataset's access rights as the rights of each file. */
		if (name != NULL && catalog_value_count(value) == 1 && access != NULL &&
		    catalog_value_equal(catalog_value_first(value), access))
			continue;
		words.len = 0;
		r = is_statement ? say_statement(&words, part)
				 : tools_phrase_say(&words, lang, rows[i].shape, value);
		if (r != 0 || words.len == 0)
			continue;
		r = catalog_buffer_print(text, "%s%s%s: ", rows[i].label,
					 name != NULL ? " of " : "", name != NULL ? name : "");
		if (r == 0)
			r = append_indented((const char *)words.bytes, words.len, text);
	}
	catalog_buffer_close(&words);
	return r;
}

int tools_command_get_terms(const struct catalog_value *listing, const struct tools_files *files,
			    const char *lang, struct catalog_buffer *ret_text)
{
	const struct catalog_odrl_question question = {0};
	struct catalog_licence_memory memory = {0};
	struct catalog_value *terms = catalog_terms_statement(listing);
	const struct catalog_value *lines = catalog_value_get(terms, "attribution");
	struct catalog_use_wording wording;
	size_t from = ret_text->len;
	int r;

	if (terms == NULL)
		return -ENOMEM;
	catalog_use_wording_read(listing, &memory, &question, &wording);
	r = catalog_buffer_print(ret_text, "Reuse: %s. %s\n", wording.answer, wording.reason);
	for (size_t i = 0; i < catalog_value_count(lines) && r == 0; i++) {
		const char *line = catalog_value_text(catalog_value_at(lines, i, NULL));

		r = catalog_buffer_print(ret_text, "Credit line: ");
		if (r == 0)
			r = append_indented(line, strlen(line), ret_text);
	}
	catalog_value_free(terms);
	if (r == 0)
		r = add_terms(listing, listing, NULL, lang, ret_text);
	for (size_t i = 0; i < files->count && r == 0; i++)
		r = add_terms(listing, files->each[i].distribution, files->each[i].path, lang,
			      ret_text);
	blank_controls(ret_text, from);
	return r == 0 ? catalog_buffer_append(ret_text, "", 1) : r;
}

/* The input for `sha256sum -c`: a line for each file with a recorded digest. */
static int format_sums(const struct tools_files *files, struct catalog_buffer *ret_text)
{
	int r = 0;

	for (size_t i = 0; i < files->count && r == 0; i++)
		if (files->each[i].recorded[0] != '\0')
			r = catalog_buffer_print(ret_text, "%s  %s\n", files->each[i].recorded,
						 files->each[i].path);
	return r;
}

/* --- datapackage.json ------------------------------------------------------------------------ */

/* text if the standard accepts it as a path; otherwise NULL. */
static const char *web_path(const char *text)
{
	return text != NULL && strstr(text, "..") == NULL && strpbrk(text, " \r\n") == NULL &&
			       (strncmp(text, "http://", 7) == 0 ||
				strncmp(text, "https://", 8) == 0)
		       ? text
		       : NULL;
}

/* Set a field to a list of one element, which is taken. */
static void set_list_of(struct catalog_value **map, const char *key, struct catalog_value *element)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, list, element);
	catalog_map_value(map, key, list);
	if (r != 0)
		catalog_map_drop(map);
}

static void set_licence(struct catalog_value **map, const struct catalog_value *part)
{
	const char *text = catalog_value_text(catalog_value_get(part, "license"));
	struct catalog_licence known = {0};
	struct catalog_value *licence;
	const char *path;

	if (text == NULL)
		return;
	if (catalog_licence_read(text, strlen(text), &known) != 0)
		known = (struct catalog_licence){0};
	path = web_path(known.url[0] != '\0' ? known.url : text);
	licence = catalog_map_new();
	catalog_map_optional(&licence, "name", known.spdx[0] != '\0' ? known.spdx : NULL);
	catalog_map_optional(&licence, "title", known.name[0] != '\0' ? known.name : NULL);
	catalog_map_text(&licence, "path", path != NULL ? path : TOOLS_FILES_LICENCE);
	set_list_of(map, "licenses", licence);
}

/* frictionless does not count the bytes of these formats, and then rejects any stated size. */
static bool may_state_size(const char *name, const char *scanned_format)
{
	const char *dot = strrchr(name, '.');

	if (scanned_format != NULL)
		return strcmp(scanned_format, "xls") != 0 && strcmp(scanned_format, "ods") != 0;
	return dot == NULL || (strcasecmp(dot, ".parquet") != 0 && strcasecmp(dot, ".parq") != 0);
}

/* Version 1 allows only lower-case ASCII in names.  The number keeps them unique. */
static void set_name(struct catalog_value **resource, const struct tools_file *file)
{
	char name[TOOLS_NAME_BYTES + 24];
	size_t len = (size_t)snprintf(name, sizeof name, "%zu-", file->number);

	for (const char *at = file->name; *at != '\0'; at++)
		if (*at > '+' && *at <= 'z')
			name[len++] = (char)(*at >= 'A' && *at <= 'Z' ? *at | 0x20 : *at);
	catalog_map_text_n(resource, "name", name, len);
}

static struct catalog_value *make_resource(const struct tools_file *file)
{
	const char *type = catalog_export_facts_media_type(file->distribution);
	const char *slash = type != NULL ? strchr(type, '/') : NULL;
	struct catalog_value *resource = catalog_map_new(), *source = catalog_map_new();
	char hash[CATALOG_HASH_HEX_BYTES + 8];
	struct catalog_export_table table;
	bool is_scanned = catalog_export_table_read(file->distribution, &table);

	(void)snprintf(hash, sizeof hash, "sha256:%s", file->recorded);
	set_name(&resource, file);
	catalog_map_text(&resource, "path", file->path);
	catalog_map_optional(
		&resource, "title",
		catalog_listing_text(catalog_value_get(file->distribution, "title"), "en", NULL));
	if (slash != NULL && slash > type && slash[1] != '\0')
		catalog_map_text(&resource, "mediatype", type);
	catalog_map_text(&resource, "hash", hash);
	if (strcmp(file->recorded, file->content.sha256) == 0 &&
	    may_state_size(file->name, table.format))
		catalog_map_count(&resource, "bytes", file->content.size);
	set_licence(&resource, file->distribution);
	if (is_scanned)
		catalog_export_table_describe(&table, &resource);
	catalog_map_text(&source, "title", file->url);
	catalog_map_optional(&source, "path", web_path(file->url));
	set_list_of(&resource, "sources", source);
	return resource;
}

/* A Frictionless Data Package of the same files, valid in versions 1 and 2 of the standard. */
static int format_package(const struct catalog_export_item *item, const struct tools_files *files,
			  struct catalog_buffer *ret_text)
{
	struct catalog_value *package = catalog_map_new(), *publisher = catalog_map_new();
	struct catalog_value *resources = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < files->count; i++)
		if (files->each[i].recorded[0] != '\0')
			catalog_map_push(&r, resources, make_resource(&files->each[i]));
	catalog_map_text(&package, "$schema", PROFILE);
	catalog_map_text(&package, "name", item->slug);
	catalog_map_text(&package, "id", item->urn);
	catalog_map_optional(&package, "title", catalog_export_facts_title(item));
	catalog_map_optional(&package, "description", catalog_export_facts_description(item));
	catalog_map_optional(&package, "homepage", web_path(catalog_export_facts_address(item)));
	catalog_map_optional(&package, "version",
			     catalog_value_text(catalog_value_get(item->listing, "version")));
	catalog_map_text(&publisher, "title", catalog_export_facts_publisher(item));
	set_list_of(&publisher, "roles", catalog_value_new_string("publisher"));
	set_list_of(&package, "contributors", publisher);
	set_licence(&package, item->listing);
	catalog_map_value(&package, "resources", resources);
	if (r == 0)
		r = package != NULL ? catalog_json_write(package, CATALOG_JSON_INDENTED, ret_text)
				    : -ENOMEM;
	catalog_value_free(package);
	return r == 0 ? catalog_buffer_append(ret_text, "\n", 1) : r;
}

/* --- the command ------------------------------------------------------------------------------ */

#define TRIES_DEFAULT       5
#define TRIES_MAX           20
#define REQUESTS_PER_MINUTE 600
#define SECONDS_MAX         (365u * 24 * 3600)

struct run {
	const struct tools_call *call;
	struct tools_remote_listing remote;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_ID_BYTES_MAX + 2]; /* MEMBER/ID */
	struct tools_item item;
	struct tools_files files;
	struct catalog_buffer terms; /* NUL-terminated */
	struct catalog_buffer
		access; /* where to request it, NUL-terminated; empty if it is public */
	char default_path[TOOLS_NAME_BYTES];
	const char *path; /* NULL until the folder is opened */
	struct tools_transfer transfer;
	bool is_closed;    /* the publisher takes no requests */
	bool has_conflict; /* an existing file was in the way */
};

static int out_of_memory(const struct run *run)
{
	return tools_call_fail(run->call, TOOLS_EXIT_FAILED, "out of memory");
}

static int cannot_write(const struct run *run, const char *name, int r)
{
	return tools_call_fail(run->call, TOOLS_EXIT_FAILED, "cannot write %s/%s: %s", run->path,
			       name, tools_folder_words(r));
}

/* --- the listing ----------------------------------------------------------------------------- */

static int select_files(struct run *run)
{
	const struct tools_call *call = run->call;

	for (size_t i = 0; i < run->files.count; i++)
		run->files.each[i].is_selected = tools_call_option(call, "file") == NULL;
	for (size_t i = 0; i < call->given_count; i++) {
		const char *pattern = call->given[i].value;
		bool has_match = false;

		if (strcmp(call->given[i].option->name, "file") != 0)
			continue;
		for (size_t k = 0; k < run->files.count; k++)
			if (fnmatch(pattern, run->files.each[k].path, 0) == 0 ||
			    fnmatch(pattern, run->files.each[k].flat, 0) == 0)
				has_match = run->files.each[k].is_selected = true;
		if (!has_match)
			return tools_call_fail(
				call, TOOLS_EXIT_NOT_FOUND,
				"--file: %s has no file that matches \"%.200s\"; use "
				"--list to see the names",
				run->name, pattern);
	}
	return 0;
}

/* The local node's answer to "member", which the caller frees; NULL if it gives none. */
static struct catalog_value *ask_member(const struct run *run)
{
	struct catalog_value *request, *answer = NULL;
	struct node_client *client = NULL;
	struct node_error error;

	if (tools_call_open_restricted(run->call, &client) != 0)
		return NULL;
	request = tools_call_request("member");
	catalog_map_text(&request, "member", run->remote.outcome.member);
	(void)node_client_call(client, request, &answer,
			       &error); /* the listing may have a contact */
	node_client_close(client);
	return answer;
}

/* The terms of the current version decide, also for an earlier one.
 *
 * A receipt does not prove the member's inbox.  With --url, the user is therefore sent to the
 * listing's page on that node, which links to it. */
static int find_access(struct run *run)
{
	bool is_remote = run->remote.is_remote;
	const char *page = is_remote ? run->item.item.page : NULL;
	const struct catalog_value *earlier = run->remote.current;
	const struct catalog_value *listing =
		earlier != NULL ? catalog_value_get(earlier, "listing") : run->remote.listing;
	struct catalog_value *member, *terms;
	int r;

	if (earlier != NULL ? catalog_terms_openness(listing) != CATALOG_TERMS_LIMITED
			    : !catalog_contact_needs_request(listing))
		return 0;
	terms = catalog_terms_read(listing);
	if (terms == NULL)
		return -ENOMEM;
	run->is_closed = !catalog_value_get_bool(terms, "requestable") &&
			 (catalog_contact_needs_request(listing) ||
			  catalog_value_has(earlier, "state", "withdrawn"));
	catalog_value_free(terms);
	if (run->is_closed)
		return catalog_buffer_append(&run->access, "", 1);
	member = is_remote ? NULL : ask_member(run);
	r = page != NULL
		    ? catalog_buffer_print(&run->access, "%s", page)
		    : catalog_contact_for_request(listing, catalog_value_get(member, "details"),
						  run->remote.outcome.id, &run->access);
	catalog_value_free(member);
	return r == 0 || r == -ENOENT ? catalog_buffer_append(&run->access, "", 1) : r;
}

static int read_listing(struct run *run)
{
	const struct tools_call *call = run->call;
	struct tools_remote_listing *remote = &run->remote;
	int r, status = tools_remote_listing_fetch(call, call->words[0], remote);
	const char *reason;

	if (status != 0)
		return status;
	(void)snprintf(run->name, sizeof run->name, "%s/%s", remote->outcome.member,
		       remote->outcome.id);
	reason = catalog_value_get_text(remote->answer, "reason");
	if (remote->listing == NULL)
		return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND, "%s has been withdrawn%s%s",
				       run->name, reason[0] != '\0' ? ": " : "", reason);
	r = tools_files_read(remote->listing, &run->files);
	if (r == 0)
		r = tools_item_read(remote->about, remote->answer, remote->member->name,
				    &run->item);
	if (r == 0)
		r = tools_command_get_terms(remote->listing, &run->files,
					    call->lang[0] != '\0' ? call->lang : NULL, &run->terms);
	if (r == 0)
		r = find_access(run);
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot read %s: %s", run->name,
				       node_error_words(r));
	return select_files(run);
}

static void show_terms(const struct run *run)
{
	const struct tools_terminal *out = &run->call->out;
	const char *title =
		catalog_readable_choose(run->remote.listing, "title", run->call->lang).text;
	char age[TOOLS_REMOTE_LISTING_AGE_BYTES];

	if (run->call->json)
		return;
	tools_remote_listing_age(run->remote.attested_s, age);
	tools_terminal_wrap(out, TOOLS_TERMINAL_BOLD, title != NULL ? title : run->name, 0);
	if (run->remote.outcome.claim == CATALOG_RECEIPT_SUPERSEDED)
		tools_terminal_say(out, "%s, signed by %s; entry %" PRIu64 ", an earlier version\n",
				   run->name, run->remote.member->title,
				   run->remote.outcome.index + 1);
	else
		tools_terminal_say(out, "%s, signed by %s; entry %" PRIu64 ", current as of %s\n",
				   run->name, run->remote.member->title,
				   run->remote.outcome.index + 1, age);
	tools_terminal_wrap(out, TOOLS_TERMINAL_PLAIN, (const char *)run->terms.bytes, 0);
	(void)fflush(out->file); /* main() reports errors */
}

/* --- the folder ------------------------------------------------------------------------------ */

static int open_folder(struct run *run)
{
	const char *given = tools_call_option(run->call, "output");
	char name[sizeof run->name];

	memcpy(name, run->name, sizeof name);
	name[strlen(run->remote.outcome.member)] = '-';
	tools_name_reduce(name, strlen(name), "dataset", run->default_path);
	run->path = given != NULL ? given : run->default_path;
	node_datadir_make_parents(run->path);
	if (node_file_mkdir(run->path, 0777) == 0 || errno == EEXIST)
		run->transfer.folder = open(run->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC |
							       (given != NULL ? 0 : O_NOFOLLOW));
	if (run->transfer.folder < 0)
		return tools_call_fail(run->call, TOOLS_EXIT_FAILED,
				       "cannot use the folder %s: %s; choose another with --output",
				       run->path, node_error_words(-errno));
	if (flock(run->transfer.folder, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
		return tools_call_fail(run->call, TOOLS_EXIT_BUSY,
				       "another process is downloading to %s", run->path);
	return 0;
}

static bool has_content(const struct run *run, const char *name, struct catalog_span content)
{
	struct catalog_buffer bytes = {0};
	bool is_same = tools_folder_read(run->transfer.folder, name, content.len, &bytes) == 0 &&
		       catalog_span_equal(catalog_buffer_span(&bytes), content);

	catalog_buffer_close(&bytes);
	return is_same;
}

/* Whether the folder's receipt is for this listing, with the same content. */
static bool has_our_receipt(const struct run *run)
{
	const struct catalog_receipt_outcome *ours = &run->remote.outcome;
	const struct catalog_receipt_trust trust = {.charter = run->remote.charter};
	char why[CATALOG_RECEIPT_WHY_BYTES];
	struct catalog_receipt_outcome theirs;
	struct catalog_receipt receipt = {0};
	struct catalog_buffer bytes = {0};
	bool is_ours =
		tools_folder_read(run->transfer.folder, TOOLS_FILES_RECEIPT,
				  CATALOG_RECEIPT_BYTES_MAX, &bytes) == 0 &&
		catalog_receipt_init(&receipt, catalog_buffer_span(&bytes), why) == 0 &&
		catalog_receipt_verify(&receipt, &trust, &theirs, why) == 0 &&
		theirs.claim != CATALOG_RECEIPT_ABSENT && theirs.entry.kind == CATALOG_ENTRY_PUT &&
		strcmp(theirs.member, ours->member) == 0 && strcmp(theirs.id, ours->id) == 0 &&
		catalog_span_equal(theirs.entry.body, ours->entry.body);

	catalog_receipt_close(&receipt);
	catalog_buffer_close(&bytes);
	return is_ours;
}

/* A name in a folder without a receipt that this download needs; NULL if there is none.  An
 * existing file with a signed digest is not in the way, because it can be verified. */
static const char *find_obstacle(const struct run *run)
{
	for (size_t i = 0; i < TOOLS_FILES_OWN; i++)
		if (tools_folder_has(run->transfer.folder, tools_files_own[i]))
			return tools_files_own[i];
	for (size_t i = 0; i < run->files.count; i++)
		if (!run->files.each[i].has_digest &&
		    tools_folder_has(run->transfer.folder, run->files.each[i].path))
			return run->files.each[i].path;
	return NULL;
}

/* Write a file unless it exists. */
static int provide(const struct run *run, const char *name, struct catalog_span bytes)
{
	int r = tools_folder_has(run->transfer.folder, name)
			? 0
			: tools_folder_write(run->transfer.folder, name, bytes, false);

	return r == 0 ? 0 : cannot_write(run, name, r);
}

static int provide_citation(const struct run *run, const char *name,
			    enum catalog_export_cite_style style)
{
	struct catalog_buffer text = {0};
	int status = catalog_export_cite_write(style, &run->item.item, &text) == 0
			     ? provide(run, name, catalog_buffer_span(&text))
			     : out_of_memory(run);

	catalog_buffer_close(&text);
	return status;
}

static int claim_folder(struct run *run)
{
	bool is_ours = has_our_receipt(run);
	const char *obstacle = is_ours ? NULL : find_obstacle(run);
	int status, r;

	if (is_ours)
		tools_folder_find_flat(run->transfer.folder, &run->files);
	if (obstacle != NULL)
		return tools_call_fail(run->call, TOOLS_EXIT_REFUSED,
				       "%s/%s exists and does not belong to this version of %s; "
				       "choose another folder with --output",
				       run->path, obstacle, run->name);
	status = provide(run, TOOLS_FILES_RECEIPT, catalog_buffer_span(&run->remote.receipt_bytes));
	if (status == 0)
		status = provide(run, TOOLS_FILES_CHARTER,
				 catalog_charter_bytes(run->remote.charter));
	if (status == 0)
		status = provide(run, TOOLS_FILES_LICENCE,
				 (struct catalog_span){run->terms.bytes, run->terms.len - 1});
	if (status == 0)
		status = provide_citation(run, TOOLS_FILES_CITATION, CATALOG_EXPORT_CITE_TEXT);
	if (status == 0)
		status = provide_citation(run, TOOLS_FILES_BIBTEX, CATALOG_EXPORT_CITE_BIBTEX);
	if (status != 0)
		return status;
	r = tools_folder_read_sums(run->transfer.folder, &run->files);
	return r == 0 ? 0 : cannot_write(run, TOOLS_FILES_SUMS, r);
}

/* Bring datapackage.json and SHA256SUMS up to date.  Neither may be empty. */
static int write_manifests(const struct run *run)
{
	struct catalog_buffer sums = {0}, package = {0};
	int folder = run->transfer.folder, r = format_sums(&run->files, &sums);
	const char *name = TOOLS_FILES_PACKAGE;

	if (r == 0 && sums.len > 0 &&
	    !(has_content(run, TOOLS_FILES_SUMS, catalog_buffer_span(&sums)) &&
	      tools_folder_has(folder, name))) {
		r = format_package(&run->item.item, &run->files, &package);
		if (r == 0)
			r = tools_folder_write(folder, name, catalog_buffer_span(&package), true);
		if (r == 0) {
			name = TOOLS_FILES_SUMS;
			r = tools_folder_write(folder, name, catalog_buffer_span(&sums), true);
		}
	}
	catalog_buffer_close(&sums);
	catalog_buffer_close(&package);
	return r == 0 ? 0 : cannot_write(run, name, r);
}

/* --- the files ------------------------------------------------------------------------------- */

/* Check a file that already has its final name. */
static int check_existing(struct run *run, int folder, struct tools_file *file)
{
	int r = tools_folder_measure(folder, file->name, &run->call->err, file);

	file->outcome = r == 0 ? tools_folder_compare(folder, file) : TOOLS_FILE_FAILED;
	if (r == -EINTR)
		return node_error_set(&file->note, r, "interrupted");
	if (r == 0 && file->outcome != TOOLS_FILE_DIFFERENT) {
		file->note = (struct node_error){.text = "already downloaded"};
		return 0;
	}
	file->outcome = TOOLS_FILE_FAILED;
	run->has_conflict = true;
	return node_error_set(&file->note, -EEXIST,
			      "the existing file was not overwritten (%s); move it away and run "
			      "the command again",
			      r == 0 ? "its content differs" : tools_folder_words(r));
}

static int get_file(struct run *run, struct tools_file *file)
{
	struct tools_transfer transfer = run->transfer;
	int r = tools_folder_enter(run->transfer.folder, file->path, true, &transfer.folder);

	if (r != 0) {
		file->outcome = TOOLS_FILE_FAILED;
		run->has_conflict |= r == -ELOOP;
		return node_error_set(&file->note, r, "cannot use its folder: %s",
				      tools_folder_words(r));
	}
	if (tools_folder_has(transfer.folder, file->name)) {
		r = check_existing(run, transfer.folder, file);
	} else {
		file->recorded[0] = '\0';
		r = tools_transfer_run(&transfer, file);
	}
	(void)close(transfer.folder); /* it was only read */
	return r;
}

static void get_files(struct run *run)
{
	for (size_t i = 0; i < run->files.count && !tools_interrupt_came(); i++) {
		struct tools_file *file = &run->files.each[i];
		int r;

		if (!file->is_selected)
			continue;
		r = get_file(run, file);
		if (file->outcome == TOOLS_FILE_VERIFIED || file->outcome == TOOLS_FILE_UNSIGNED ||
		    file->outcome == TOOLS_FILE_UNVERIFIED)
			memcpy(file->recorded, file->content.sha256, sizeof file->recorded);
		tools_report_file(run->call, file);
		if (r == -ENOSPC || r == -EDQUOT)
			return;
	}
}

static int download(struct run *run, unsigned tries)
{
	const char *private = tools_call_option(run->call, "private-addresses");
	const struct tools_web_limits limits = {.may_private = private != NULL &&
							       strcmp(private, "yes") == 0,
						.tries = tries,
						.a_minute = REQUESTS_PER_MINUTE,
						.bytes_max = UINT64_MAX,
						.seconds_max = SECONDS_MAX};
	int status;

	(void)signal(SIGXFSZ, SIG_IGN); /* a limit on file sizes becomes an error of write() */
	status = open_folder(run);
	if (status == 0)
		status = claim_folder(run);
	if (status != 0)
		return status;
	tools_outgoing_load(run->call);
	if (tools_web_new(&limits, &run->transfer.web) != 0)
		return out_of_memory(run);
	tools_interrupt_catch();
	get_files(run);
	return 0;
}

/* --- the result ------------------------------------------------------------------------------ */

static int report(const struct run *run)
{
	const struct tools_call *call = run->call;
	struct catalog_value *map;
	int status;

	if (!call->json) {
		tools_report_links(call, &run->files);
		if (run->path == NULL)
			return 0;
		tools_report_summary(call, &run->files);
		if (tools_files_count(&run->files, TOOLS_FILE_VERIFIED) +
			    tools_files_count(&run->files, TOOLS_FILE_UNSIGNED) +
			    tools_files_count(&run->files, TOOLS_FILE_UNVERIFIED) ==
		    0)
			return 0; /* the folder has no data to check */
		tools_terminal_print(&call->out, "To check the folder later: fedcat verify ");
		tools_terminal_argument(&call->out, run->path);
		tools_terminal_print(&call->out, "%s\n",
				     tools_call_option(call, "file") != NULL || run->access.len > 0
					     ? " --ignore-missing"
					     : "");
		return 0;
	}
	map = catalog_map_new();
	catalog_map_hash(&map, "federation", catalog_charter_federation(run->remote.charter));
	catalog_map_text(&map, "member", run->remote.outcome.member);
	catalog_map_text(&map, "id", run->remote.outcome.id);
	catalog_map_count(&map, "entry", run->remote.outcome.index + 1);
	catalog_map_time(&map, "attested", run->remote.attested_s);
	catalog_map_optional(
		&map, "consistency",
		catalog_value_text(catalog_value_get(run->remote.answer, "consistency")));
	catalog_map_text(&map, "terms", (const char *)run->terms.bytes);
	catalog_map_bool(&map, "restricted", run->access.len > 0);
	catalog_map_text(&map, "request_access",
			 run->access.len > 1 ? (const char *)run->access.bytes : NULL);
	catalog_map_text(&map, "folder", run->path);
	tools_report_fields(&map, &run->files);
	status = map != NULL ? tools_call_print_json(call, map) : out_of_memory(run);
	catalog_value_free(map);
	return status;
}

/* Whether the current version signs another digest for every file that differs. */
static bool is_replaced(const struct run *run)
{
	const struct catalog_value *links =
		catalog_value_get(catalog_value_get(run->remote.answer, "current"), "replaced");
	size_t count = 0;

	for (size_t i = 0; i < run->files.count; i++)
		for (size_t k = 0; run->files.each[i].outcome == TOOLS_FILE_DIFFERENT &&
				   k < catalog_value_count(links);
		     k++)
			count += strcmp(catalog_value_text(catalog_value_at(links, k, NULL)),
					run->files.each[i].url) == 0;
	return count > 0 && count == tools_files_count(&run->files, TOOLS_FILE_DIFFERENT);
}

static int conclude(const struct run *run)
{
	const struct tools_call *call = run->call;

	(void)fflush(call->out.file); /* the error comes last */
	if (tools_interrupt_came())
		return tools_call_fail(call, TOOLS_EXIT_INTERRUPTED,
				       "interrupted; run the command again to continue");
	if (tools_files_count(&run->files, TOOLS_FILE_DIFFERENT) > 0 ||
	    (!run->transfer.accepts_changed &&
	     tools_files_count(&run->files, TOOLS_FILE_UNVERIFIED) > 0))
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "a file differs from the signed listing: %s%s",
				       is_replaced(run) ? "the publisher has replaced it since "
							  "this version; get the current version"
							: "it has been updated or tampered with; "
							  "ask the publisher to check it",
				       run->transfer.accepts_changed
					       ? ""
					       : ", or add --accept-changed to use it unverified");
	if (tools_files_count(&run->files, TOOLS_FILE_FAILED) > 0)
		return tools_call_fail(call,
				       run->has_conflict ? TOOLS_EXIT_REFUSED : TOOLS_EXIT_FAILED,
				       "not all files were downloaded");
	return 0;
}

/* Report a listing without downloading anything. */
static int list_only(const struct run *run)
{
	const struct tools_call *call = run->call;
	const char *hint = run->files.count > 0 ? " (to try a listed file anyway, use --file)" : "";
	int status;

	for (size_t i = 0; i < run->files.count; i++) {
		if (run->files.each[i].is_selected)
			tools_report_file(call, &run->files.each[i]);
		if (run->files.each[i].is_sample)
			hint = " (to download the sample, name it with --file)";
	}
	status = report(run);
	(void)fflush(call->out.file); /* the error comes last */
	if (status != 0 || tools_call_option(call, "list") != NULL)
		return status;
	if (run->access.len == 0)
		return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
				       "%s has no files to download over HTTP", run->name);
	if (run->is_closed)
		return tools_call_fail(call, TOOLS_EXIT_REFUSED,
				       "%s is not available, and its publisher takes no requests",
				       run->name);
	return tools_call_fail(
		call, TOOLS_EXIT_REFUSED, "access to %s is restricted; to request it, %s %s%s",
		run->name,
		strstr((const char *)run->access.bytes, "://") != NULL ? "open" : "contact",
		run->access.len > 1 ? (const char *)run->access.bytes : run->remote.member->title,
		hint);
}

static int read_credentials(struct run *run)
{
	const char *path = tools_call_option(run->call, "credentials");
	struct node_error error;
	int r = path != NULL ? tools_credentials_read(path, &run->transfer.credentials, &error) : 0;

	return r == 0 ? 0
		      : tools_call_fail(run->call, TOOLS_EXIT_USAGE, "--credentials: %s",
					error.text);
}

static bool is_bought(const struct run *run, const struct tools_file *file)
{
	return !file->is_sample &&
	       tools_credentials_find(run->transfer.credentials, file->url) != NULL;
}

/* Select those files of a restricted listing that have a credential.  Returns whether any has. */
static bool select_bought(struct run *run)
{
	bool has_any = false;

	for (size_t i = 0; i < run->files.count; i++)
		has_any |= is_bought(run, &run->files.each[i]);
	for (size_t i = 0; has_any && i < run->files.count; i++)
		run->files.each[i].is_selected = is_bought(run, &run->files.each[i]);
	return has_any;
}

static int get(struct run *run)
{
	const struct tools_call *call = run->call;
	unsigned long tries;
	int written, status = tools_call_number(call, "tries", 1, TRIES_MAX, TRIES_DEFAULT, &tries);

	if (status == 0)
		status = read_credentials(run);
	if (status == 0)
		status = read_listing(run);
	if (status != 0)
		return status;
	run->transfer.accepts_changed = tools_call_option(call, "accept-changed") != NULL;
	show_terms(run);
	if (run->files.count == 0 || tools_call_option(call, "list") != NULL ||
	    (run->access.len > 0 && tools_call_option(call, "file") == NULL && !select_bought(run)))
		return list_only(run);
	status = download(run, (unsigned)tries);
	if (status != 0)
		return status;
	written = write_manifests(run);
	status = report(run);
	if (status == 0)
		status = conclude(run);
	return status != 0 ? status : written;
}

int tools_command_get_run(const struct tools_call *call)
{
	struct run run = {.call = call, .transfer = {.folder = -1, .terminal = &call->err}};
	int status = get(&run);

	tools_web_free(run.transfer.web);
	catalog_value_free(run.transfer.credentials);
	if (run.transfer.folder >= 0)
		(void)close(run.transfer.folder); /* it was only read */
	catalog_buffer_close(&run.access);
	catalog_buffer_close(&run.terms);
	tools_item_close(&run.item);
	tools_files_close(&run.files);
	tools_remote_listing_close(&run.remote);
	return status;
}
