/* tools/editor/draft/builder.c - collects a producer's items in a temporary plan, which classify.c
 * then compares with the log. */
#include "tools/editor/draft/builder.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/item/record.h"
#include "node/ingest/doubt.h"
#include "node/source/row.h"
#include "tools/editor/draft/classify.h"
#include "tools/editor/draft/partial.h"
#include "tools/editor/draft/plan_item.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/draft/revision.h"
#include "tools/editor/draft/source.h"
#include "node/source/ids/match.h"

#define FILE_BYTES 256
#define USER_BYTES 1024

struct editor_builder {
	struct editor_drafts *drafts;
	char id[EDITOR_DRAFT_ID_BYTES], prefix[CATALOG_PREFIX_BYTES_MAX + 1];
	char user[USER_BYTES], file[FILE_BYTES];
	bool is_inventory, needs_meanings, removes_source;
	struct catalog_value *source, *old_source;
	struct node_match *match;    /* NULL without a source */
	struct tools_idset unticked; /* the ids and places of such rows in the draft's last plan */
	uint64_t revision;           /* of the draft at the start */
	struct editor_temporary temporary;
	struct editor_plan_writer *writer;
	struct tools_idset ids; /* of the items that may change a listing */
	struct node_ingest_tally tally;
	struct node_reader_read_extent extent;
	struct catalog_buffer repairs, paths;
	struct editor_listings *listings; /* NULL until it is needed */
	int error;                        /* the first */
};

static int add_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *repairs);

static int add_rows(void *match, const struct catalog_value *rows)
{
	return node_match_add_rows(match, rows);
}

static int load_rows(void *arg, struct node_match *match)
{
	struct editor_builder *builder = arg;

	return editor_listings_rows(builder->listings, builder->source, add_rows, match, NULL);
}

static int open_source(struct editor_builder *builder, const struct catalog_value *given,
		       struct node_error *error)
{
	struct node_match_options options = {.prefix = builder->prefix,
					     .temporary_dir = builder->drafts->dir,
					     .load = load_rows,
					     .each = add_record,
					     .arg = builder};
	int r = editor_listings_open(builder->drafts, &builder->listings, error);

	if (r == 0)
		r = editor_draft_source_prepare(builder->listings, given, &builder->source,
						&builder->old_source, error);
	if (r != 0)
		return r;
	editor_storage_shorten(catalog_value_get_text(builder->source, "prefix"), builder->prefix,
			       sizeof builder->prefix);
	options.layout = catalog_value_get(builder->source, "layout");
	options.salt = catalog_value_get_text(builder->source, "salt");
	return editor_storage_fail(node_match_new(&options, &builder->match), error);
}

/* Rows stay unticked when the file is read with other columns, which may change their ids. */
static int load_unticked(struct editor_builder *builder)
{
	struct editor_plan *plan = NULL;
	struct editor_item item;
	int r = editor_drafts_plan(builder->drafts, builder->id, &plan, NULL);

	for (size_t cursor = 0; r == 0 && (r = editor_plan_next(plan, &cursor, &item)) == 0;) {
		if (!editor_item_is_left_out(&item) ||
		    (item.flags & (EDITOR_ITEM_UNTICKED | EDITOR_ITEM_REFUSED)) == 0)
			continue;
		r = tools_idset_add(&builder->unticked, item.given_id);
		if (r == 0 && item.place[0] != '\0')
			r = tools_idset_add(&builder->unticked, item.place);
	}
	editor_plan_close(plan);
	return r == -ENOENT || r == -EBADMSG ? 0 : r;
}

int editor_builder_new(struct editor_drafts *drafts, const char *id,
		       const struct editor_builder_options *options,
		       struct editor_builder **ret_builder, struct node_error *ret_error)
{
	struct editor_builder *builder;
	struct editor_draft draft;
	int r;

	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r != 0)
		return r;
	builder = calloc(1, sizeof *builder);
	if (builder != NULL)
		builder->revision = draft.revision;
	editor_draft_close(&draft);
	if (builder == NULL)
		return editor_storage_fail(-ENOMEM, ret_error);
	builder->drafts = drafts;
	builder->is_inventory = options->is_inventory;
	builder->needs_meanings = options->needs_meanings;
	builder->removes_source = options->removes_source;
	builder->extent.is_whole = true;
	memcpy(builder->id, id, sizeof builder->id);
	editor_storage_shorten(options->user, builder->user, sizeof builder->user);
	editor_storage_shorten(options->file != NULL ? options->file : "the file", builder->file,
			       sizeof builder->file);
	r = node_ingest_tally_init(&builder->tally, 0, NULL, NULL);
	builder->tally.file = builder->file;
	if (r == 0)
		r = editor_storage_begin(drafts, &builder->temporary);
	if (r == 0)
		r = editor_plan_writer_new(builder->temporary.file, &builder->writer);
	r = editor_storage_fail(r == 0 ? load_unticked(builder) : r, ret_error);
	if (r == 0 && options->source != NULL)
		r = open_source(builder, options->source, ret_error);
	if (r != 0) {
		editor_builder_free(builder);
		return r;
	}
	*ret_builder = builder;
	return 0;
}

void editor_builder_free(struct editor_builder *builder)
{
	if (builder == NULL)
		return;
	editor_plan_writer_free(builder->writer);
	editor_listings_close(builder->listings);
	editor_storage_end(&builder->temporary);
	node_match_free(builder->match);
	catalog_value_free(builder->source);
	catalog_value_free(builder->old_source);
	tools_idset_close(&builder->unticked);
	tools_idset_close(&builder->ids);
	node_ingest_tally_close(&builder->tally);
	catalog_buffer_close(&builder->repairs);
	catalog_buffer_close(&builder->paths);
	free(builder);
}

static int remember(struct editor_builder *builder, int r)
{
	if (builder->error == 0)
		builder->error = r;
	return builder->error;
}

static void set_rejected(struct editor_item *item, const char *kind,
			 const struct catalog_problem *problem)
{
	item->action = EDITOR_ACTION_FIXED;
	item->listing = (struct catalog_span){0};
	editor_plan_item_reject(item, kind, problem);
}

/* Find the title of a listing, and count its files.  Returns 0, -E2BIG if it cannot be sent to the
 * node, -ENOMEM. */
static int inspect(struct catalog_span bytes, char ret_title[EDITOR_CLASSIFY_TITLE_BYTES],
		   unsigned *ret_files)
{
	struct catalog_value *listing = NULL;
	int r = catalog_value_decode(bytes, &listing);

	editor_classify_title(listing, ret_title);
	*ret_files = catalog_input_counts_files(listing);
	if (r == 0)
		r = bytes.len > CATALOG_ENTRY_BYTES_MAX ? -E2BIG
							: catalog_listing_check_depth(listing);
	catalog_value_free(listing);
	return r == 0 || r == -ENOMEM ? r : -E2BIG;
}

/* Write an item, or reject it if the node cannot be asked about it. */
static int add(struct editor_builder *builder, struct editor_item item)
{
	struct catalog_problem problem;
	bool is_put = item.action == EDITOR_ACTION_PUT || item.action == EDITOR_ACTION_RECORD;
	char title[EDITOR_CLASSIFY_TITLE_BYTES] = "";
	bool is_record = item.action == EDITOR_ACTION_RECORD;
	unsigned files = 0;
	int r = is_put || item.listing.len > 0 ? inspect(item.listing, title, &files) : 0;

	if (builder->error != 0 || r == -ENOMEM)
		return remember(builder, -ENOMEM);
	item.id = item.given_id = item.id != NULL ? item.id : "";
	if (item.title == NULL)
		item.title = title;
	item.entry = EDITOR_ENTRY_NONE;
	if (item.action != EDITOR_ACTION_FIXED && node_item_refuses_id(item.id, &problem)) {
		item.id = item.given_id = "";
		set_rejected(&item, "node", &problem);
	} else if (r != 0) {
		set_rejected(&item, "node", &node_item_too_large);
	} else if (item.action != EDITOR_ACTION_FIXED && !editor_item_is_hidden(&item)) {
		if (tools_idset_has(&builder->ids, item.id))
			set_rejected(&item, "duplicate", NULL);
		else if (tools_idset_add(&builder->ids, item.id) != 0)
			return remember(builder, -ENOMEM);
	}
	if (is_record && item.outcome == EDITOR_OUTCOME_REJECTED)
		catalog_input_counts_move(&builder->tally.input_counts.parts,
					  CATALOG_INPUT_REJECTED, files);
	return remember(builder, editor_plan_writer_add(builder->writer, &item));
}

/* The paths of a record that resembles a withheld row.  Each comparison sends them to the node. */
static struct catalog_span resemblance(struct editor_builder *builder)
{
	const char *id = builder->match != NULL ? node_match_withheld(builder->match) : NULL;
	struct catalog_value *paths;

	if (id == NULL)
		return (struct catalog_span){0};
	paths = catalog_map_of("resembles", catalog_value_new_string(id));
	builder->paths.len = 0;
	(void)remember(builder, /* add() returns it */
		       paths != NULL ? catalog_value_encode(paths, &builder->paths) : -ENOMEM);
	catalog_value_free(paths);
	return catalog_buffer_span(&builder->paths);
}

/* A node_item_ask.  Without a source, the connection is not open yet. */
static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	struct editor_builder *builder = arg;
	int r = builder->listings == NULL
			? editor_listings_open(builder->drafts, &builder->listings, ret_error)
			: 0;

	if (r == 0)
		return editor_listings_call(builder->listings, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r;
}

static int add_record(void *arg, const struct catalog_reader_record *record,
		      const struct catalog_value *repairs)
{
	struct editor_builder *builder = arg;
	struct editor_item item = {.place = record->place, .seen = EDITOR_ENTRY_ANY};
	const struct node_item given = node_item_record(record, NULL);
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *id;
	int r = node_item_record_id(record, builder->prefix, false, ask, builder, &id,
				    &(struct node_error){0});

	node_ingest_tally_add(&builder->tally, record, repairs);
	builder->repairs.len = 0;
	if (r == 0 && repairs != NULL)
		r = catalog_value_encode(repairs, &builder->repairs);
	if (remember(builder, r) != 0)
		return builder->error;
	item.repairs = catalog_buffer_span(&builder->repairs);
	if (id != NULL)
		item.id = catalog_prefix_apply(builder->prefix, id, room);
	if (given.operation != NODE_OP_RECORD) {
		editor_plan_item_make(&given, &item);
		item.title = record->hold.title;
		if (id == NULL)
			item.action = EDITOR_ACTION_FIXED;
	} else if (record->problem == NULL && record->encoded.len > 0) {
		editor_plan_item_make(&given, &item);
		if (record->is_repeat)
			item.action = EDITOR_ACTION_FIXED;
		item.former_id = builder->match != NULL ? node_match_renamed(builder->match) : NULL;
		item.paths = resemblance(builder);
		if (tools_idset_has(&builder->unticked, record->place) ||
		    (id != NULL && tools_idset_has(&builder->unticked, item.id)))
			item.flags |= EDITOR_ITEM_UNTICKED;
	} else {
		set_rejected(&item, "record", record->problem);
	}
	return add(builder, item);
}

int editor_builder_record(void *arg, const struct catalog_reader_record *record,
			  const struct catalog_value *repairs)
{
	struct editor_builder *builder = arg;

	return builder->match != NULL
		       ? remember(builder, node_match_record(builder->match, record, repairs))
		       : add_record(builder, record, repairs);
}

void editor_builder_note(void *arg, const struct catalog_reader_note *note)
{
	struct editor_builder *builder = arg;
	struct catalog_reader_note kept = *note;

	if (strcmp(note->kind, "encoding") == 0) /* its example may be from an omitted column */
		kept.text = "the file is not UTF-8 and was read in this encoding";
	node_ingest_tally_noted(&builder->tally, builder->file, &kept);
}

void editor_builder_counted(void *arg, const char *format, const struct catalog_input_counts *rest)
{
	struct editor_builder *builder = arg;

	node_input_counts_counted(&builder->tally.input_counts, format, rest);
}

void editor_builder_extent(struct editor_builder *builder,
			   const struct node_reader_read_extent *extent)
{
	builder->extent = *extent;
	node_ingest_doubt_note(&builder->tally, extent);
}

/* Add an item that does not come from a reader, and count it as a valid record. */
static int add_valid(struct editor_builder *builder, struct editor_item item)
{
	builder->tally.read++;
	builder->tally.good++;
	return add(builder, item);
}

int editor_builder_put(struct editor_builder *builder, const char *id, struct catalog_span listing,
		       int64_t seen, const char *place)
{
	return add_valid(builder, (struct editor_item){.action = EDITOR_ACTION_PUT,
						       .id = id,
						       .listing = listing,
						       .seen = seen,
						       .place = place});
}

int editor_builder_put_scanned(struct editor_builder *builder, const char *id,
			       struct catalog_span listing, int64_t seen)
{
	return add_valid(builder, (struct editor_item){.action = EDITOR_ACTION_PUT,
						       .id = id,
						       .listing = listing,
						       .seen = seen,
						       .flags = EDITOR_ITEM_SCANNED});
}

/* Add a put whose paths are {key: value}, or absent if key is NULL.  Takes value. */
static int put_with(struct editor_builder *builder, struct editor_item item, const char *key,
		    struct catalog_value *value)
{
	struct catalog_value *paths = key != NULL ? catalog_map_of(key, value) : NULL;
	struct catalog_buffer bytes = {0};
	int r = key == NULL ? 0 : paths != NULL ? catalog_value_encode(paths, &bytes) : -ENOMEM;

	item.action = EDITOR_ACTION_PUT;
	item.paths = catalog_buffer_span(&bytes);
	if (r == 0)
		r = add_valid(builder, item);
	catalog_value_free(paths);
	catalog_buffer_close(&bytes);
	return remember(builder, r);
}

int editor_builder_put_reset(struct editor_builder *builder, const char *id,
			     struct catalog_span listing, int64_t seen,
			     const struct catalog_value *reset, bool has_derived)
{
	const struct editor_item item = {.id = id,
					 .listing = listing,
					 .seen = seen,
					 .flags = has_derived ? EDITOR_ITEM_SCANNED : 0};

	return catalog_value_count(reset) > 0
		       ? put_with(builder, item, "reset", catalog_value_clone(reset))
		       : put_with(builder, item, NULL, NULL);
}

int editor_builder_move(struct editor_builder *builder, const char *id, struct catalog_span listing,
			int64_t seen, const char *source)
{
	return put_with(builder, (struct editor_item){.id = id, .listing = listing, .seen = seen},
			"move", catalog_value_new_string(source));
}

int editor_builder_undo_new(struct editor_builder *builder, const char *id, int64_t seen,
			    bool was_held)
{
	return add_valid(builder, (struct editor_item){.action = EDITOR_ACTION_WITHDRAW,
						       .id = id,
						       .seen = seen,
						       .reason = was_held ? "" : NODE_SOURCE_UNDONE,
						       .flags = EDITOR_ITEM_RESTORES_OR_REMARK});
}

int editor_builder_restore(struct editor_builder *builder, const char *id,
			   const struct catalog_value *version, int64_t seen, bool has_derived)
{
	struct catalog_buffer bytes = {0};
	int r = catalog_value_encode(version, &bytes);
	const struct editor_item item = {.action = EDITOR_ACTION_PUT,
					 .id = id,
					 .listing = catalog_buffer_span(&bytes),
					 .seen = seen,
					 .flags = EDITOR_ITEM_RESTORES_OR_REMARK |
						  (has_derived ? EDITOR_ITEM_SCANNED : 0U)};

	if (r == 0)
		r = add_valid(builder, item);
	catalog_buffer_close(&bytes);
	return remember(builder, r);
}

int editor_builder_keep(struct editor_builder *builder, const char *id, const char *place)
{
	return add_valid(builder, (struct editor_item){.action = EDITOR_ACTION_KEEP,
						       .id = id,
						       .seen = EDITOR_ENTRY_ANY,
						       .place = place});
}

int editor_builder_reject(struct editor_builder *builder, const char *id, const char *title,
			  const char *place, const char *kind,
			  const struct catalog_problem *problem)
{
	const struct catalog_reader_record record = {.place = place != NULL ? place : "",
						     .id = id != NULL && id[0] != '\0' ? id : NULL,
						     .problem = problem,
						     .has_identifier = id != NULL && id[0] != '\0'};
	char shortened[EDITOR_CLASSIFY_TITLE_BYTES];
	struct editor_item item = {
		.id = id, .title = shortened, .place = place, .seen = EDITOR_ENTRY_ANY};

	editor_storage_shorten(title, shortened, sizeof shortened);
	node_ingest_tally_add(&builder->tally, &record, NULL);
	set_rejected(&item, kind, problem);
	return add(builder, item);
}

int editor_builder_withdraw(struct editor_builder *builder, const char *id, bool erases,
			    const char *reason, int64_t seen, const char *place)
{
	if (reason != NULL && strlen(reason) > NODE_ITEM_REASON_BYTES_MAX)
		return remember(builder, -E2BIG);
	if (reason != NULL && catalog_utf8_check(reason, strlen(reason)) != 0)
		return remember(builder, -EILSEQ);
	return add_valid(builder, (struct editor_item){.action = erases ? EDITOR_ACTION_ERASE
									: EDITOR_ACTION_WITHDRAW,
						       .id = id,
						       .reason = reason,
						       .seen = seen,
						       .place = place});
}

/* A copy of a value in which all texts are valid UTF-8: messages are cut at a number of bytes. */
static struct catalog_value *copy_valid(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value), *key = NULL;
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;
	int r = 0;

	if (text != NULL && catalog_utf8_check(text, strlen(text)) != 0) {
		char room[NODE_ERROR_BYTES];

		editor_storage_shorten(text, room, sizeof room);
		return catalog_value_new_string(room);
	}
	if (catalog_value_count(value) == 0)
		return value != NULL ? catalog_value_clone(value) : NULL;
	copy = is_map ? catalog_value_new_map() : catalog_value_new_list();
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		struct catalog_value *child =
			copy_valid(catalog_value_at(value, i, is_map ? &key : NULL));

		if (is_map)
			catalog_map_put(&r, copy, key, child);
		else
			catalog_map_push(&r, copy, child);
	}
	if (r == 0)
		return copy;
	catalog_value_free(copy);
	return NULL;
}

/* Complete the list of items, with the facts about its source, and open it. */
static int finish_input(struct editor_builder *builder, struct editor_plan **ret_input)
{
	struct node_ingest_tally *tally = &builder->tally;
	struct catalog_value *found = node_ingest_findings_list(tally->finds),
			     *findings = copy_valid(found), *notes = copy_valid(tally->notes);
	struct catalog_value *input_counts = node_input_counts_value(&tally->input_counts);
	char why[NODE_ERROR_BYTES], doubt_text[NODE_ERROR_BYTES] = "";
	struct editor_plan_summary summary = {.prefix = builder->prefix,
					      .is_inventory = builder->is_inventory,
					      .is_all_sources = builder->source == NULL,
					      .source = builder->source,
					      .old_source = builder->old_source,
					      .removes_source = builder->removes_source,
					      .doubt_text = doubt_text,
					      .notes = notes,
					      .findings = findings,
					      .input_counts = input_counts,
					      .revision = builder->revision + 1};
	int r = findings == NULL || notes == NULL || input_counts == NULL ? -ENOMEM
									  : builder->error;

	if (tally->read == 0)
		tally->empty_file = builder->file;
	else if (tally->good + tally->taken + node_ingest_tally_left_out(tally) == 0)
		tally->bad_file = builder->file;
	if (builder->is_inventory) {
		summary.doubt = node_ingest_doubt_kind(tally, &builder->extent, false);
		node_ingest_doubt_find(tally, &builder->extent, false, why);
		editor_storage_shorten(why, doubt_text, sizeof doubt_text);
	}
	if (r == 0)
		r = editor_plan_writer_finish(builder->writer, &summary);
	if (r == 0)
		r = editor_plan_open(builder->temporary.path, ret_input);
	catalog_value_free(input_counts);
	catalog_value_free(found);
	catalog_value_free(findings);
	catalog_value_free(notes);
	return r;
}

static bool has_digest(const struct editor_draft *draft, const struct editor_plan *plan)
{
	return strcmp(draft->digest, editor_plan_summary(plan)->digest) == 0;
}

static int fail_stale(struct node_error *error)
{
	return node_error_set(error, -ESTALE,
			      "somebody changed the draft at the same time; review it again");
}

/* Replace the new plan of a source's file with one that has the choices of the draft's last plan.
 */
static int keep_choices(struct editor_builder *builder, struct editor_temporary *temporary,
			struct editor_plan **plan, struct node_error *error)
{
	struct editor_plan *earlier = NULL, *fresh = *plan;
	struct catalog_value *choices;
	int r = editor_drafts_plan(builder->drafts, builder->id, &earlier, NULL);

	if (r != 0)
		return r == -ENOENT || r == -EBADMSG ? 0 : editor_storage_fail(r, error);
	choices = editor_revision_recall(earlier, fresh);
	editor_plan_close(earlier);
	if (catalog_value_count(choices) > 0) {
		*plan = NULL;
		editor_storage_end(temporary);
		r = editor_revision_classify(builder->drafts, builder->listings, fresh, choices,
					     temporary, plan, error);
		editor_plan_close(fresh);
	}
	r = choices == NULL ? editor_storage_fail(-ENOMEM, error) : r;
	catalog_value_free(choices);
	return r;
}

static bool withdraws_undecided(const struct editor_plan *plan)
{
	struct editor_item item;

	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;)
		if (item.outcome == EDITOR_OUTCOME_WITHDRAW &&
		    (item.flags & EDITOR_ITEM_UNDECIDED) != 0 && !editor_item_has_remark(&item))
			return true;
	return false;
}

int editor_builder_commit(struct editor_builder *builder, struct node_error *ret_error)
{
	struct editor_drafts *drafts = builder->drafts;
	struct editor_plan *input = NULL, *plan = NULL;
	struct editor_temporary temporary = {0};
	struct editor_draft draft = {0};
	int r = builder->match != NULL && builder->error == 0 ? node_match_finish(builder->match)
							      : 0;

	r = editor_storage_fail(r == 0 ? finish_input(builder, &input) : r, ret_error);
	if (r == 0 && builder->listings == NULL)
		r = editor_listings_open(drafts, &builder->listings, ret_error);
	if (r == 0)
		r = editor_classify(drafts, builder->listings, input, NULL, &temporary, &plan,
				    ret_error);
	editor_plan_close(input);
	editor_storage_end(&builder->temporary);
	if (r == 0 && builder->needs_meanings && withdraws_undecided(plan))
		r = -EDOM;
	if (r == 0 && builder->source != NULL)
		r = keep_choices(builder, &temporary, &plan, ret_error);
	if (r == 0)
		r = editor_partial_record(drafts, builder->id, ret_error);
	editor_storage_lock(drafts);
	if (r == 0)
		r = editor_storage_load_open(drafts, builder->id, &draft, ret_error);
	if (r == 0 && !has_digest(&draft, plan) && draft.revision != builder->revision)
		r = fail_stale(ret_error);
	if (r == 0 && !has_digest(&draft, plan)) { /* the same plan again is no change */
		editor_storage_set_author(&draft, builder->user[0] != '\0' ? builder->user : NULL);
		editor_storage_set_state(&draft, EDITOR_DRAFT_READY);
		r = editor_classify_install(drafts, builder->id, &draft, &temporary, plan,
					    ret_error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	editor_plan_close(plan);
	editor_storage_end(&temporary);
	return r;
}

int editor_builder_choose(struct editor_drafts *drafts, const char *id, const char *user,
			  const char *digest, const struct catalog_value *choices,
			  struct node_error *ret_error)
{
	struct editor_listings *listings = NULL;
	struct editor_plan *input = NULL, *plan = NULL;
	struct editor_temporary temporary = {0};
	struct editor_draft draft = {0};
	int r = editor_drafts_plan(drafts, id, &input, ret_error);

	if (r == 0 && digest != NULL && strcmp(digest, editor_plan_summary(input)->digest) != 0)
		r = fail_stale(ret_error);
	if (r == 0)
		r = editor_listings_open(drafts, &listings, ret_error);
	if (r == 0)
		r = editor_revision_classify(drafts, listings, input, choices, &temporary, &plan,
					     ret_error);
	editor_listings_close(listings);
	editor_storage_lock(drafts);
	if (r == 0)
		r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0 && draft.is_partial && choices != NULL)
		r = node_error_set(ret_error, -EBUSY,
				   "the draft is partly published; publish it again or discard it");
	if (r == 0 && !draft.is_partial && !has_digest(&draft, plan)) {
		bool is_current = has_digest(&draft, input);

		if (choices != NULL && !editor_proposal_narrow(&draft, user, input, plan)) {
			/* Without a user, the choices only refuse; otherwise this ends at once. */
			editor_storage_keep_endorsement(&draft, editor_plan_summary(plan)->digest);
			editor_storage_set_author(&draft, user);
			editor_storage_set_state(&draft, EDITOR_DRAFT_READY);
		} else if (draft.state == EDITOR_DRAFT_FAILED) {
			editor_storage_set_state(&draft, editor_storage_waiting_state(&draft));
		}
		r = is_current ? editor_classify_install(drafts, id, &draft, &temporary, plan,
							 ret_error)
			       : fail_stale(ret_error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	editor_plan_close(input);
	editor_plan_close(plan);
	editor_storage_end(&temporary);
	return r;
}
