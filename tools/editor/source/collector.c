#include "tools/editor/source/collector.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "node/source/derived.h"
#include "tools/command/call.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/source/fetch.h"
#include "tools/scan/hosted.h"

#define CREATOR "fedcat harvest"
#define DIGEST  "run_digest" /* an option: the digest of the plan before anybody changed it */

struct run {
	struct editor *editor;
	const char *name;
	char id[EDITOR_DRAFT_ID_BYTES]; /* of the new draft; "": none */
	bool is_kept, has_earlier;
	struct catalog_value *result;
	struct node_error error;
};

/* --- scans and translations ------------------------------------------------------------------- */

/* Turns scan results or machine translations into a draft. */

static int add_item(struct editor_builder *builder, struct editor_listings *listings,
		    const char *id, const struct catalog_value *item, struct node_error *error)
{
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	int64_t entry;
	int r = editor_listings_version(listings, id, EDITOR_ENTRY_ANY, &listing, &entry, error);

	if (r == 0 && entry != catalog_value_get_int(item, "expected_entry", -1))
		r = -ENOENT;
	if (r == 0)
		r = node_derived_carry(listing, catalog_value_get(item, "listing"),
				       CATALOG_LISTING_BYTES_MAX);
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put_scanned(builder, id, catalog_buffer_span(&bytes), entry);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

/* Keep only the draft id, and only if it changes something. */
static int discard_others(struct editor_drafts *drafts, enum editor_draft_kind kind, const char *id,
			  struct node_error *error)
{
	struct editor_draft *list = NULL;
	size_t count = 0;
	int r = editor_drafts_list(drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count, error);

	for (size_t i = 0; i < count; i++)
		if (list[i].kind == kind &&
		    (strcmp(list[i].id, id) != 0 || list[i].counts[EDITOR_OUTCOME_CHANGED] == 0))
			(void)editor_drafts_discard(drafts, list[i].id, error); /* unless in use */
	editor_drafts_list_free(list, count);
	return r;
}

/* Replace earlier drafts of this kind.  Only scan results and translations are taken from the items
 * (tools/scan/hosted.h), and only for listings that have not changed since.  Returns as in
 * draft/builder.h. */
static int scans_draft(struct editor_drafts *drafts, struct editor_listings *listings,
		       enum editor_draft_kind kind, const struct catalog_value *items,
		       struct node_error *ret_error)
{
	const char *creator = kind == EDITOR_DRAFT_SCAN ? "fedcat scan" : "fedcat translate";
	struct editor_builder *builder = NULL;
	char draft[EDITOR_DRAFT_ID_BYTES] = "";
	int r = catalog_value_type(items) != CATALOG_VALUE_MAP
			? node_error_set(ret_error, -EBADMSG, "the results are invalid")
			: editor_drafts_create(drafts, kind, "", creator, NULL, draft, ret_error);

	if (r == 0)
		r = editor_builder_new(drafts, draft, &(struct editor_builder_options){0}, &builder,
				       ret_error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const char *id;
		const struct catalog_value *item = catalog_value_at(items, i, &id);

		r = add_item(builder, listings, id, item, ret_error);
	}
	if (r == 0)
		r = editor_builder_commit(builder, ret_error);
	editor_builder_free(builder);
	if (r != 0) /* report the first error */
		(void)editor_drafts_discard(drafts, draft, &(struct node_error){0});
	return r != 0 ? r : discard_others(drafts, kind, draft, ret_error);
}

/* --- the collector ---------------------------------------------------------------------------- */

/* Discard the drafts of earlier runs.  One stays instead of the new draft if it has the same
 * changes, so that its review is not lost, or if it is being signed. */
static int replace_earlier(struct run *run, const char *digest)
{
	struct editor_draft *list = NULL;
	size_t count = 0;
	int r = editor_drafts_list(run->editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				   &run->error);

	for (size_t i = 0; i < count; i++) {
		const struct editor_draft *draft = &list[i];

		if (draft->kind != EDITOR_DRAFT_HARVEST || strcmp(draft->creator, CREATOR) != 0 ||
		    strcmp(draft->title, run->name) != 0 || strcmp(draft->id, run->id) == 0)
			continue;
		run->has_earlier = true;
		if ((run->is_kept &&
		     strcmp(catalog_value_get_text(draft->options, DIGEST), digest) == 0) ||
		    editor_drafts_discard(run->editor->drafts, draft->id, &run->error) == -EBUSY)
			run->is_kept = false;
	}
	editor_drafts_list_free(list, count);
	return r;
}

/* Whether a row waits for a reason that no published draft has recorded. */
static bool needs_decision(const struct editor_plan *plan)
{
	struct editor_item item;
	size_t cursor = 0;

	while (editor_plan_next(plan, &cursor, &item) == 0)
		if (editor_item_may_be_renamed(&item) ||
		    ((editor_item_waiting(&item) != NODE_REASON_NONE ||
		      (item.flags & EDITOR_ITEM_UNDECIDED) != 0) &&
		     (item.flags & EDITOR_ITEM_SAVES_ROW) != 0))
			return true;
	return false;
}

static int conclude(struct run *run, const struct editor_plan *plan)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	struct catalog_value *options =
		catalog_map_of(DIGEST, catalog_value_new_string(summary->digest));
	struct catalog_value *counts = catalog_map_new();
	int r = editor_drafts_update(run->editor->drafts, run->id, NULL, NULL, options,
				     &run->error);

	catalog_value_free(options);
	run->is_kept =
		editor_plan_changes(summary, summary->doubt[0] == '\0') > 0 || needs_decision(plan);
	catalog_map_count(&counts, "rejected", summary->counts[EDITOR_OUTCOME_REJECTED]);
	catalog_map_count(&counts, "conflicts", summary->questions);
	catalog_map_value(&run->result, "counts", counts);
	catalog_map_bool(&run->result, "drafted", run->is_kept);
	if (summary->doubt[0] != '\0')
		catalog_map_text(&run->result, "problem", summary->doubt_text);
	return r != 0 ? r : replace_earlier(run, summary->digest);
}

static int make_draft(struct run *run, const struct catalog_value *source, int fd,
		      struct editor_reading_state *state)
{
	struct editor_drafts *drafts = run->editor->drafts;
	struct editor_plan *plan = NULL;
	int r = editor_fetch_create(run->editor, source, CREATOR, run->id, &run->error);

	if (r == 0)
		r = editor_drafts_attach_file(drafts, run->id, NULL, EDITOR_READING_ATTACHMENT, fd,
					      &run->error);
	if (r == 0)
		r = editor_reading_run(drafts, run->id, state, &run->error);
	if (r == 0 && editor_drafts_plan(drafts, run->id, &plan, &run->error) != 0)
		/* The reader's message may quote a record, and results cannot be erased. */
		r = node_error_set(&run->error, -EBADMSG,
				   "the fetched catalogue cannot be read with the source's layout; "
				   "review the portal in the editor");
	if (r == 0)
		r = conclude(run, plan);
	editor_plan_close(plan);
	if (r != 0)
		catalog_map_text(&run->result, "problem", run->error.text);
	if (r != 0 || !run->is_kept)
		(void)editor_drafts_discard(drafts, run->id,
					    &run->error); /* or the next run does */
	else if (!run->has_earlier)
		editor_notify_source(run->editor, "harvest", run->name);
	return r;
}

static void report(struct run *run, struct editor_listings *listings)
{
	struct catalog_value *request = tools_call_request("source-result");

	catalog_map_text(&request, "name", run->name);
	catalog_map_value(&request, "result", run->result);
	run->result = NULL;
	if (editor_listings_call(listings, request, NULL, &run->error) != 0)
		node_log_line(run->editor->log, NODE_LOG_WARNING,
			      "cannot store the result of source %s: %s", run->name,
			      run->error.text);
}

/* The file stays for another attempt if the node is down or the editor is stopping. */
static void collect(void *arg, const struct tools_spool_file *file, const struct stat *status)
{
	struct editor_collector *collector = arg;
	struct run run = {.editor = collector->host,
			  .name = file->key,
			  .result =
				  catalog_map_of("time", catalog_value_new_int(status->st_mtime))};
	struct editor_listings *listings = NULL;
	int fd = tools_spool_open(file), r = atomic_load(&collector->state.is_stopped) ? -EINTR : 0;
	struct catalog_value *header = tools_spool_header(fd, &(off_t){0}), *source = NULL;
	bool is_scan = strcmp(file->dir, collector->host->node_dir) != 0;
	bool is_translation = !is_scan && file->key[0] == '\0';
	struct stat now;

	if (r == 0 && file->member[0] != '\0')
		r = editor_tenants_find(collector->tenants, file->member, &run.editor);
	else if (r == 0 && is_scan)
		r = -ENOENT;
	if (r == 0)
		r = editor_listings_open(run.editor->drafts, &listings, &run.error);
	if (r == 0 && !is_scan && !is_translation) {
		r = editor_listings_source(listings, run.name, &source, &run.error);
	} else if (r == 0) {
		r = scans_draft(run.editor->drafts, listings,
				is_scan ? EDITOR_DRAFT_SCAN : EDITOR_DRAFT_TRANSLATION,
				catalog_value_get(header, "items"), &run.error);
		if (r != 0)
			node_log_line(run.editor->log, NODE_LOG_WARNING,
				      "cannot make a draft of %s/spool/run.%s.: %s", file->dir,
				      file->member, run.error.text);
		else if (is_translation)
			editor_notify_translations(run.editor);
	}
	/* The source may have been changed or removed since the run. */
	if (r == 0 && catalog_value_get(source, "portal") != NULL &&
	    strcmp(catalog_value_get_text(catalog_value_get(source, "portal"), "url"),
		   catalog_value_get_text(header, "url")) == 0) {
		r = make_draft(&run, source, fd, &collector->state);
		if (r != -EINTR)
			report(&run, listings);
	}
	/* Without links, the file has been replaced by a later run. */
	if (r != -EINTR && r != -ENOTCONN && (fd < 0 || fstat(fd, &now) != 0 || now.st_nlink > 0))
		(void)tools_spool_remove(file); /* it may have expired */
	if (fd >= 0)
		(void)close(fd); /* only read */
	editor_listings_close(listings);
	catalog_value_free(run.result);
	catalog_value_free(source);
	catalog_value_free(header);
}

static uint64_t visit_runs(struct editor_collector *collector, tools_spool_visit visit)
{
	const struct tools_spool_file runs = {.dir = collector->host->node_dir, .kind = "run"};
	char room[NODE_DATADIR_PATH_BYTES];
	const struct tools_spool_file scans = tools_scan_hosted_file(runs.dir, "run", NULL, room);

	return tools_spool_each(&runs, visit, collector).count +
	       tools_spool_each(&scans, visit, collector).count;
}

static void *collect_all(void *collector)
{
	visit_runs(collector, collect);
	return NULL;
}

void editor_collector_tick(struct editor_collector *collector)
{
	if (!collector->has_thread || pthread_tryjoin_np(collector->thread, NULL) == 0)
		collector->has_thread =
			visit_runs(collector, NULL) > 0 &&
			pthread_create(&collector->thread, NULL, collect_all, collector) == 0;
}

void editor_collector_close(struct editor_collector *collector)
{
	atomic_store(&collector->state.is_stopped, true);
	if (collector->has_thread)
		(void)pthread_join(collector->thread, NULL); /* cannot fail */
}
