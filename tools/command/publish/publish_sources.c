#include "tools/command/publish/publish_sources.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/array.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/file.h"
#include "node/ingest/record.h"
#include "node/temporary.h"
#include "tools/harvest/skipped.h"
#include "node/home/datadir.h"
#include "tools/command/publish/publish_options.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/command/publish/harvest_portals.h"
#include "tools/command/publish/publish_own.h"
#include "tools/web/web_options.h"

static void on_progress(void *arg, size_t pages, uint64_t records, uint64_t total)
{
	char count[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 40];

	tools_output_count(pages, count);
	(void)snprintf(words, sizeof words, "%s response%s fetched", count, pages == 1 ? "" : "s");
	tools_progress_update(arg, records, total, words, tools_progress_now_ms());
}

/* Returns 0, -ENOMEM. */
static int add(struct tools_publish_sources *sources, const struct node_ingest_part *source)
{
	if (CATALOG_ARRAY_RESERVE(&sources->input.list, &sources->input.room,
				  sources->input.count + 1) != 0)
		return -ENOMEM;
	sources->input.list[sources->input.count++] = *source;
	return 0;
}

static int add_harvest(struct tools_publish_sources *sources, const struct tools_harvest *harvest)
{
	const struct tools_pages *pages = tools_harvest_pages(harvest);
	int r = 0;

	for (size_t i = 0; r == 0 && i < pages->count; i++) {
		const struct node_ingest_part source = {
			.path = pages->items[i].path,
			.name = pages->items[i].url,
			.given = tools_harvest_url(harvest),
			.format = tools_harvest_format(harvest),
			.page_format = tools_harvest_page_format(harvest),
			.type = pages->items[i].type,
			.is_page = tools_harvest_is_paged(harvest),
			.is_supplement = pages->items[i].is_supplement};

		sources->input.has_supplements |= source.is_supplement;
		r = add(sources, &source);
	}
	return r;
}

int tools_publish_sources_list(const struct tools_call *call, struct tools_publish_sources *sources)
{
	size_t harvest = 0;
	int r = 0;

	sources->input.count = 0;
	for (size_t i = 0; r == 0 && i < call->word_count; i++) {
		const char *word = call->words[i];
		size_t first = sources->input.count;

		r = catalog_url_is_http(word)
			    ? add_harvest(sources, sources->harvests[harvest++])
			    : add(sources, &(struct node_ingest_part){
						   .path = word, .name = word, .given = word});
		while (first < sources->input.count)
			sources->input.list[first++].word = i;
	}
	return r;
}

/* Root would write through the links that another user may have made in his own directory.  Returns
 * 0 or an exit status. */
static int check_owner(const struct tools_call *call, const char *dir)
{
	struct stat status;

	if (geteuid() != 0 || stat(dir, &status) != 0 || status.st_uid == 0)
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_REFUSED,
			       "%s belongs to another user, and downloads are stored in it; run "
			       "this command as that user, with sudo -u '#%u'",
			       dir, (unsigned)status.st_uid);
}

/* A scheduled harvest is not configured by the options of this command. */
static void advise_harvest(const char *name, struct node_error *error)
{
	if (name == NULL || !node_error_is(error, NODE_ERROR_PRIVATE_ADDRESS))
		return;
	if (getenv(TOOLS_PUBLISH_PORTAL_VARIABLE) != NULL)
		(void)node_error_advise(
			error, -EPERM,
			"if this is your own server, the operator can allow the source %s with the "
			"option --private-addresses of 'fedcat harvest'; see 'man fedcat-harvest'",
			name);
	else if (getenv(TOOLS_PUBLISH_SAVED_VARIABLE) != NULL)
		(void)node_error_advise(error, -EPERM,
					"if this is your own server, add private-addresses = yes "
					"to the section [harvest %s] of the configuration file",
					name);
}

/* Fetch what url serves.  Returns 0 or an exit status. */
static int fetch(const struct tools_call *call, struct tools_publish_sources *sources,
		 const char *url)
{
	char dir[NODE_DATADIR_PATH_BYTES], below[NODE_DATADIR_PATH_BYTES];
	struct tools_harvest_options options = {.dir = below,
						.reader = sources->input.reader,
						.mapping = sources->mapping,
						.mapping_name = tools_call_option(call, "mapping")};
	const char *name = tools_call_option(call, "source");
	struct tools_harvest *harvest = NULL;
	const struct tools_pages *pages;
	struct tools_progress progress;
	struct node_error error;
	int status = tools_call_dir(call, dir), r;

	if (status == 0)
		status = check_owner(call, dir);
	if (status == 0)
		status = tools_web_options_read(call, &options.limits);
	if (status != 0)
		return status;
	if (name != NULL && options.mapping_name == NULL) { /* a mapping also selects the pages */
		if (sources->harvest_count == 0)
			sources->stored_mapping = tools_harvest_portals_mapping(dir, "", name, url);
		options.mapping = sources->stored_mapping;
		options.mapping_name = "mapping";
	}
	r = node_datadir_path(dir, NODE_DATADIR_HARVEST, below, &error);
	if (r == 0 && getenv(TOOLS_PUBLISH_PORTAL_VARIABLE) != NULL) {
		(void)node_file_mkdir(below, 0700); /* opening the cache reports a failure */
		r = node_datadir_path(dir, NODE_DATADIR_HARVEST "/portals", below, &error);
	}
	tools_progress_init(&progress, &call->err, tools_progress_now_ms());
	if (!call->json) {
		options.progress = on_progress;
		options.progress_arg = &progress;
	}
	if (r == 0)
		r = tools_harvest_new(url, &options, &harvest, &error);
	tools_progress_clear(&progress);
	if (r == -EINTR)
		return tools_call_fail(
			call, TOOLS_EXIT_INTERRUPTED,
			"interrupted: nothing was changed; repeat the command to resume");
	advise_harvest(name, r != 0 ? &error : tools_harvest_broken(harvest));
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	sources->harvests[sources->harvest_count++] = harvest;
	pages = tools_harvest_pages(harvest);
	return pages->count == 0
		       ? 0
		       : tools_publish_own_refuse(call, sources->input.reader, &pages->items[0]);
}

int tools_publish_sources_open(const struct tools_call *call, struct node_reader *reader,
			       const char *mapping, struct tools_publish_sources *ret_sources)
{
	struct tools_publish_sources sources = {
		.input = {.reader = reader,
			  .words = (const char *const *)call->words,
			  .word_count = call->word_count},
		.mapping = mapping,
		.harvests = calloc(call->word_count + 1, sizeof(void *))};
	int status = 0;

	if (sources.harvests == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; status == 0 && i < call->word_count; i++)
		if (catalog_url_is_http(call->words[i]))
			status = fetch(call, &sources, call->words[i]);
	if (status == 0 && tools_publish_sources_list(call, &sources) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status != 0)
		tools_publish_sources_close(&sources, false);
	else
		*ret_sources = sources;
	return status;
}

void tools_publish_sources_close(struct tools_publish_sources *sources, bool is_done)
{
	for (size_t i = 0; i < sources->harvest_count; i++)
		tools_harvest_free(sources->harvests[i], is_done);
	if (sources->input.stream != NULL)
		(void)fclose(sources->input.stream); /* it is discarded */
	free(sources->harvests);
	free(sources->input.list);
	free(sources->stored_mapping);
	*sources = (struct tools_publish_sources){0};
}

static void note_retained(const struct tools_harvest *harvest, struct node_ingest_tally *tally)
{
	const struct catalog_value *names = tools_harvest_retained(harvest);
	bool is_sure = tools_harvest_doubt(harvest)[0] == '\0' &&
		       catalog_value_count(tools_harvest_skipped(harvest)) == 0;
	char text[400];

	for (size_t i = 0; i < catalog_value_count(names) && i < tally->named_max; i++) {
		(void)snprintf(text, sizeof text,
			       "%.200s %s at the source, but its record was not "
			       "returned; the listing is unchanged",
			       catalog_value_text(catalog_value_at(names, i, NULL)),
			       is_sure ? "still exists" : "may still exist");
		node_ingest_tally_noted(
			tally, tools_harvest_url(harvest),
			&(struct catalog_reader_note){.kind = "listed", .name = "", .text = text});
	}
}

void tools_publish_sources_note(const struct tools_publish_sources *sources,
				struct node_ingest_tally *tally)
{
	for (size_t i = 0; i < sources->harvest_count; i++) {
		struct tools_harvest *harvest = sources->harvests[i];
		const char *doubt = tools_harvest_doubt(harvest);
		size_t pages = tools_harvest_pages(harvest)->count;
		char count[TOOLS_OUTPUT_TEXT_BYTES], text[sizeof(struct node_error) + 80];

		tools_output_count(pages, count);
		(void)snprintf(text, sizeof text, "fetched in %s response%s%s%s", count,
			       pages == 1 ? "" : "s", doubt[0] != '\0' ? "; " : "", doubt);
		node_ingest_tally_noted(
			tally, tools_harvest_url(harvest),
			&(struct catalog_reader_note){.kind = "source",
						      .name = tools_harvest_format(harvest),
						      .text = text});
		note_retained(harvest, tally);
		if (tools_harvest_broken(harvest)->text[0] != '\0')
			tally->broken = tools_harvest_broken(harvest)->text;
		if (doubt[0] != '\0')
			tally->doubt = doubt;
	}
}

/* Count the records that a portal did not deliver as rejected, unless another list had them. */
static void reject_skipped(struct node_ingest *run, const struct tools_harvest *harvest)
{
	const struct catalog_value *list = tools_harvest_skipped(harvest);
	const struct node_ingest_part *last = run->part;
	const struct node_ingest_part source = {.is_supplement = true};

	run->part = &source;
	for (size_t i = 0; i < catalog_value_count(list) && run->ending == NODE_INGEST_WHOLE; i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		struct node_ingest_tally_places damaged = run->tally.damaged;
		bool is_named = catalog_value_get(item, "name") != NULL;
		int r;

		run->tally.file = tools_harvest_url(harvest);
		run->tally.input_counts.parts.totals[CATALOG_INPUT_RECORDS]++;
		r = tools_skipped_report(
			item, is_named ? node_ingest_record_receive : node_ingest_record_take, run);
		/* Its listing is safe without an id, since every removal is confirmed. */
		run->tally.damaged = damaged;
		if (r != 0 && run->ending == NODE_INGEST_WHOLE) {
			run->ending = r == -EINTR ? NODE_INGEST_INTERRUPTED : NODE_INGEST_BAD_FILE;
			run->error_code = node_temporary_failed(&run->error, r);
		}
	}
	run->part = last;
}

/* Tell the node of the records that still exist at a portal although none of its pages has them. */
static void retain(struct node_ingest *run, const struct catalog_value *names)
{
	char id[CATALOG_ID_BYTES_MAX + 1], room[CATALOG_ID_BYTES_MAX + 1];

	for (size_t i = 0; i < catalog_value_count(names) && run->ending == NODE_INGEST_WHOLE;
	     i++) {
		if (catalog_id_make(catalog_value_text(catalog_value_at(names, i, NULL)), id) != 0)
			continue; /* it was never listed */
		run->error_code = node_client_reject(
			run->client, node_ingest_record_id(run, id, room), &run->error);
		if (run->error_code != 0)
			run->ending = NODE_INGEST_NODE;
	}
}

void tools_publish_sources_add_unread(const struct tools_publish_sources *sources,
				      struct node_ingest *run)
{
	for (size_t i = 0; i < sources->harvest_count; i++)
		reject_skipped(run, sources->harvests[i]);
	for (size_t i = 0; i < sources->harvest_count; i++)
		retain(run, tools_harvest_retained(sources->harvests[i]));
}
