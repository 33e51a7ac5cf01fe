#include "tools/editor/upload/source.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/layout/encoding.h"
#include "node/source/layout/layout.h"
#include "node/source/plan/on_request.h"
#include "node/source/plan/plan.h"
#include "node/source/plan/renamed.h"
#include "node/source/plan/shape.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/upload/choices.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/upload/migration.h"

#define STEM_LEN_MAX 20 /* of a name, without its number */
#define NAME_BYTES   48
#define TITLE_BYTES  200
#define TRIALS_MAX   8 /* stored layouts with which an unrecognised file is read again */

struct search {
	struct editor_pass *pass;
	const struct catalog_value *choices;
	const char *fixed; /* the name of a portal's source, or NULL */
	struct catalog_value
		*all; /* sources by name; those with ":" stand for adoptable listings */
	struct catalog_value *first;                         /* the description of the first pass */
	char name[NAME_BYTES], title[TITLE_BYTES], salt[80]; /* of a new source */
	const struct catalog_value *found, *similar;         /* in all, or NULL */
	bool has_rival; /* another draft creates a source, which may take the empty prefix */
	uint64_t owned; /* listings that have a source */
};

/* --- the layout ------------------------------------------------------------------------------- */

/* Combines a stored or proposed layout with the user's choices. */

/* The origin of a layout; {0} for a new source.  Everything is borrowed, and may be NULL. */
struct layout {
	const struct catalog_value *source, *stored; /* the settings, and their layout */
	const struct catalog_value *similar; /* a proposal keeps back whatever this layout does */
	const struct catalog_value *first;   /* the description of the first pass */
	const struct catalog_value *answers; /* instead of the draft's choices */
	const char *adopted;                 /* the prefix of the listings that the source adopts */
	bool is_forgotten; /* they had a layout, so the questions of a first upload are asked again
			    */
};

static struct node_plan_input input_of(const struct editor_pass *pass, const struct layout *origin)
{
	return (struct node_plan_input){
		.stored = origin->stored,
		.answers = origin->answers != NULL
				   ? origin->answers
				   : catalog_value_get(pass->draft->options, "choices"),
		.similar = origin->similar,
		.salt = pass->draft->id,
		.is_migrated = (origin->adopted != NULL && !origin->is_forgotten) ||
			       catalog_value_get_bool(origin->stored, "open"),
		.is_reviewed = !pass->state->is_unattended,
		.notes_empty = editor_pass_is_attended(pass)};
}

/* Drop the stored settings that cannot apply because the file was saved in another way. */
static void suit_file(const struct catalog_value *description, struct catalog_value *layout)
{
	const char *sheet = catalog_value_get_text(layout, "sheet");

	if (catalog_value_count(catalog_value_get(description, "sheets")) < 2 &&
	    strcmp(sheet, "all") != 0 &&
	    editor_description_find(description, "sheets", "name", sheet) == NULL)
		catalog_value_free(catalog_value_take(layout, "sheet"));
}

/* Read the file as such a source would.  Returns as editor_pass_run(). */
static int layout_try(struct editor_pass *pass, const struct layout *origin)
{
	struct catalog_value *layout = editor_choices_merge(origin->stored, NULL), *plan = NULL;
	struct node_plan_input input = input_of(pass, origin);
	int r = layout == NULL ? -ENOMEM : 0;

	if (r == 0 && origin->first != NULL)
		suit_file(origin->first, layout);
	if (!node_layout_is_closed(origin->stored))
		catalog_map_put(&r, layout, "open", catalog_value_new_bool(true));
	/* A recalled sheet or encoding gives other headings, which have their own saved settings.
	 */
	for (int i = 0; r == 0 && i < (origin->adopted != NULL ? 2 : 1); i++) {
		if (origin->stored == NULL)
			r = editor_migration_recall(pass, origin->adopted != NULL, layout);
		input.read = layout;
		if (r == 0)
			r = node_layout_plan(&input, &plan, &pass->error);
		if (r == 0)
			r = editor_pass_run(pass, catalog_value_get(plan, "layout"));
		catalog_map_drop(&plan);
	}
	catalog_value_free(layout);
	return r;
}

/* Read the file again with the suggested title, sheets and grouping. */
static int suggest_layout(struct editor_pass *pass)
{
	struct catalog_value *layout = catalog_value_clone(pass->layout);
	int r = layout != NULL ? 0 : -ENOMEM;

	if (r == 0 && pass->failure == -EBADMSG &&
	    (r = node_shape_suggest_title(layout, pass->description)) == 1)
		r = editor_pass_run(pass, layout);
	while (r == 0 && pass->failure == 0 &&
	       (r = node_shape_suggest(layout, pass->description)) == 1)
		r = editor_pass_run(pass, layout);
	catalog_value_free(layout);
	return r;
}

/* Look for a column under a new heading, or in the place of its twin.  If one is found,
 * *ret_answers has that besides the draft's choices; otherwise it is NULL. */
static int find_renamed(struct editor_pass *pass, const struct layout *origin,
			struct node_plan_input input, const struct catalog_value *plan,
			struct catalog_value **ret_answers)
{
	struct catalog_value *answers = editor_choices_merge(input.answers, NULL);
	size_t count = catalog_value_count(catalog_value_get(answers, "columns"));
	const struct catalog_reader_options options = editor_pass_options(pass);
	int failure = pass->failure;
	int r = input.is_stopped ? node_renamed_find(&pass->survey, origin->source, &options,
						     &input, plan, &answers)
				 : 0;

	if (r == 0 && node_renamed_has_twins(origin->stored))
		r = node_renamed_find_twins(&pass->survey, origin->source, &options, &input,
					    &answers);

	pass->failure = failure;
	if (catalog_value_count(catalog_value_get(answers, "columns")) == count)
		catalog_map_drop(&answers);
	*ret_answers = answers;
	return r;
}

/* A column that was recognised under its new heading needs no decision. */
static void unmark(const struct catalog_value *replaced, const struct catalog_value *answers,
		   struct catalog_value **findings)
{
	for (size_t i = 0; i < catalog_value_count(replaced); i++) {
		const char *key;

		(void)catalog_value_at(replaced, i, &key); /* only for the key */
		if (catalog_value_get(catalog_value_get(answers, "columns"), key) != NULL)
			node_plan_answers_put(findings, "marks", key, catalog_value_new_string(""));
	}
}

/* Add the members of the plan (node/source/plan/plan.h) to the map *findings.  Returns as
 * editor_upload_source_find(). */
static int layout_make(struct editor_pass *pass, const struct layout *origin,
		       struct catalog_value **findings)
{
	struct node_plan_input input = input_of(pass, origin);
	bool is_first = !node_layout_is_closed(origin->stored);
	struct catalog_value *layout = NULL, *plan = NULL, *answers = NULL;
	int r = layout_try(pass, origin);

	if (r == 0 && origin->stored == NULL && !input.is_migrated && pass->failure == 0 &&
	    catalog_value_count(catalog_value_get(pass->description, "columns")) > 0)
		r = editor_pass_check(pass);
	if (r == 0 && is_first && !input.is_migrated)
		r = suggest_layout(pass);
	if (r == 0)
		input.read = layout = catalog_map_check(&r, catalog_value_clone(pass->layout));
	if (r == 0 && origin->adopted != NULL)
		r = editor_migration_follow(pass, origin->adopted, origin->is_forgotten, layout);
	input.description = pass->description;
	input.is_stopped = pass->failure != 0;
	if (r == 0)
		r = node_layout_plan(&input, &plan, &pass->error);
	if (r == 0 && !is_first && origin->answers == NULL &&
	    (input.is_stopped || node_renamed_has_twins(origin->stored)))
		r = find_renamed(pass, origin, input, plan, &answers);
	if (r == 0 && answers != NULL) {
		struct layout renamed = *origin;

		renamed.answers = answers;
		r = layout_make(pass, &renamed, findings);
		unmark(catalog_value_get(plan, "replaced"), answers, findings);
	} else if (r == 0) {
		struct catalog_value *before = *findings;

		/* The reading that follows finds out whether a missing column stops it. */
		catalog_value_free(catalog_value_take(plan, "missing"));
		/* Only this reading checks the rows, because the next one has a closed layout. */
		if ((origin->source == NULL || origin->is_forgotten) &&
		    catalog_value_get(pass->description, "rows") != NULL)
			catalog_map_value(
				&before, "rows",
				catalog_value_clone(catalog_value_get(pass->description, "rows")));
		*findings = before != NULL ? editor_choices_merge(before, plan) : NULL;
		catalog_value_free(before);
	}
	catalog_value_free(layout);
	catalog_value_free(plan);
	catalog_value_free(answers);
	if (*findings == NULL)
		return -ENOMEM;
	return r != 0 || !is_first ? r : pass->failure;
}

/* --- the source ------------------------------------------------------------------------------- */

static bool is_adoption(const struct catalog_value *source)
{
	return catalog_value_get_text(source, "name")[0] == ':';
}

static bool is_candidate(const struct search *search, const struct catalog_value *source)
{
	return is_adoption(source) || (search->fixed == NULL &&
				       strcmp(catalog_value_get_text(source, "kind"), "file") == 0);
}

static int load_sources(struct search *search)
{
	struct catalog_value *request = catalog_map_new(), *answer = NULL;
	const struct catalog_value *list;
	int r;

	catalog_map_text(&request, "op", "source-list");
	r = editor_listings_call(search->pass->listings, request, &answer, &search->pass->error);
	list = catalog_value_get(answer, "sources");
	search->all = catalog_map_of(":", catalog_map_of("name", catalog_value_new_string(":")));
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *source = catalog_value_at(list, i, NULL);

		search->owned += catalog_value_get_count(source, "listings");
		catalog_map_named(&search->all, catalog_value_get_text(source, "name"),
				  catalog_value_clone(source));
		if (catalog_value_get(source, "salt") != NULL)
			(void)snprintf(search->salt, sizeof search->salt, "%s", /* it fits */
				       catalog_value_get_text(source, "salt"));
	}
	catalog_value_free(answer);
	return search->all == NULL ? -ENOMEM : r;
}

/* --- a new source ---------------------------------------------------------------------------- */

/* Reserve the names and prefixes in other people's drafts and in submitted ones.  Any other draft
 * with this title is probably an earlier attempt at the same upload.  One with another title keeps
 * its name, because different titles can give the same name, as all those in Chinese do. */
static int reserve_names(struct search *search)
{
	struct editor_pass *pass = search->pass;
	struct editor_draft *list = NULL;
	size_t count = 0;
	int r = editor_drafts_list(pass->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				   &pass->error);

	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_value *description =
			editor_description_load(pass->drafts, list[i].id);
		const struct catalog_value *source = catalog_value_get(description, "source");
		const char *name = catalog_value_get_text(source, "name");
		const char *prefix = catalog_value_get_text(source, "prefix");
		bool is_rival = list[i].state == EDITOR_DRAFT_SUBMITTED ||
				strcmp(list[i].creator, pass->draft->creator) != 0;

		if (name[0] != '\0' && catalog_value_get(search->all, name) == NULL &&
		    strcmp(list[i].id, pass->draft->id) != 0 &&
		    (is_rival ||
		     strcmp(catalog_value_get_text(source, "title"), search->title) != 0)) {
			catalog_map_put(&r, search->all, name,
					catalog_map_of("prefix", catalog_value_new_string(prefix)));
			search->has_rival |= is_rival;
		}
		catalog_value_free(description);
	}
	editor_drafts_list_free(list, count);
	return r;
}

static void make_title(struct search *search)
{
	const char *title = catalog_value_get_text(search->choices, "title"), *dot = NULL;
	size_t len;

	if (search->fixed != NULL)
		title = catalog_value_get_text(search->pass->draft->options, "source_title");
	else if (title[0] == '\0')
		dot = strrchr(title = search->pass->draft->title, '.');
	len = dot != NULL ? (size_t)(dot - title) : strlen(title);
	while (len >= sizeof search->title || (title[len] & 0xc0) == 0x80)
		len--;
	memcpy(search->title, title, len);
}

static bool is_taken(const struct search *search)
{
	char prefix[EDITOR_DRAFT_SOURCE_PREFIX_BYTES];

	editor_draft_source_prefix(search->salt, search->name, prefix);
	return catalog_values_find(search->all, "prefix", prefix) != NULL ||
	       catalog_value_get(search->all, search->name) != NULL;
}

static void make_name(struct search *search)
{
	char stem[STEM_LEN_MAX + 1] = "list";
	size_t len = 0;

	for (const char *at = search->title; *at != '\0' && len < STEM_LEN_MAX; at++) {
		char lower = (char)(*at | 0x20);

		if ((lower >= 'a' && lower <= 'z') || (*at >= '0' && *at <= '9'))
			stem[len++] = lower;
		else if (len > 0 && stem[len - 1] != '-' && (*at & 0x80) == 0)
			stem[len++] = '-';
	}
	if (len > 0)
		stem[len - (stem[len - 1] == '-')] = '\0';
	/* Both fit. */
	(void)snprintf(search->name, sizeof search->name, "%s",
		       search->fixed != NULL ? search->fixed : stem);
	for (unsigned number = 2; search->fixed == NULL && is_taken(search); number++)
		(void)snprintf(search->name, sizeof search->name, "%s-%u", stem, number);
}

/* The settings of an entry of search->all, or of a new source; NULL when out of memory. */
static struct catalog_value *settings_of(const struct search *search,
					 const struct catalog_value *source)
{
	const char *prefix =
		catalog_value_get_text(source != NULL ? source : search->choices, "prefix");
	const char *shown = catalog_value_get_text(search->choices, "shown_prefix");
	const struct catalog_value *defaults = catalog_value_get(search->choices, "defaults");
	struct catalog_value *settings;
	char room[EDITOR_DRAFT_SOURCE_PREFIX_BYTES];

	if (source != NULL && !is_adoption(source))
		return catalog_value_clone(source);
	editor_draft_source_prefix(search->salt, search->name, room);
	if (source == NULL && prefix[0] == '\0' &&
	    catalog_values_find(search->all, "prefix", shown) == NULL)
		prefix = shown;
	if (source == NULL && prefix[0] == '\0' && search->has_rival)
		prefix = room;
	settings = catalog_map_new();
	catalog_map_text(&settings, "name", search->name);
	catalog_map_optional(&settings, "title", search->title[0] != '\0' ? search->title : NULL);
	catalog_map_text(&settings, "salt", search->salt);
	catalog_map_optional(&settings, "prefix",
			     source != NULL || prefix[0] != '\0' ? prefix : NULL);
	if (source == NULL && catalog_value_count(defaults) > 0)
		catalog_map_value(&settings, "defaults", catalog_value_clone(defaults));
	return settings;
}

/* Have the node check and complete settings, without saving them. */
static int complete(struct search *search, struct catalog_value **settings)
{
	struct catalog_value *completed;
	int r;

	if (*settings == NULL)
		return -ENOMEM;
	r = editor_draft_source_complete(search->pass->listings, *settings,
					 is_adoption(search->found), &completed,
					 &search->pass->error);
	if (r == 0) {
		catalog_value_free(*settings);
		*settings = completed;
	}
	return r;
}

static int ask_salt(struct search *search)
{
	struct catalog_value *settings =
		catalog_map_of("name", catalog_value_new_string(search->name));
	int r = complete(search, &settings);

	(void)snprintf(search->salt, sizeof search->salt, "%s",
		       catalog_value_get_text(settings, "salt")); /* it fits */
	catalog_value_free(settings);
	return r;
}

/* --- the suggestion -------------------------------------------------------------------------- */

static struct layout origin_of(const struct search *search, const struct catalog_value *source)
{
	return (struct layout){
		.stored = catalog_value_get(source, "layout"),
		.similar = source == NULL ? catalog_value_get(search->similar, "layout") : NULL,
		.source = source,
		.first = search->first,
		.adopted = is_adoption(source) ? catalog_value_get_text(source, "prefix") : NULL};
}

static bool has_title(const struct search *search, const struct catalog_value *source)
{
	return !is_adoption(source) &&
	       (strcmp(catalog_value_get_text(source, "title"), search->title) == 0 ||
		strcmp(catalog_value_get_text(source, "name"), search->title) == 0);
}

static bool has_columns(const struct catalog_value *source, const struct catalog_value *description)
{
	return node_layout_match(catalog_value_get(source, "layout"), description) >=
	       NODE_LAYOUT_MATCH_MIN;
}

/* Release 0.3.0 recorded only the headings of its uploads, which identify a list until a source
 * has them. */
static bool is_namesake(const struct search *search, const struct catalog_value *source)
{
	const struct catalog_value *description = search->pass->description;

	if (source == catalog_value_get(search->all, ":"))
		return search->fixed == NULL && search->similar == NULL &&
		       editor_migration_knows(search->pass);
	return has_title(search, source) &&
	       (catalog_value_count(catalog_value_get(description, "columns")) == 0 ||
		has_columns(source, description));
}

/* Returns the score of node/source/evidence.h, or as in listings.h. */
static int score_of(const struct search *search, const struct catalog_value *settings,
		    bool has_name)
{
	const struct node_source_evidence_target target = {
		.adopts = catalog_value_get_count(settings, "revision") == 0 ||
			  catalog_value_get(settings, "rebuilt") != NULL,
		.is_namesake = has_name,
		/* A merged list must not attract the files that it copied: it may omit their terms.
		 */
		.ignores_copies =
			!has_name && node_layout_match(catalog_value_get(settings, "layout"),
						       search->pass->description) != 100};

	return node_recognise_score(&search->pass->survey, settings, target);
}

/* Find the candidate that best matches the records of the latest pass. */
static int compare(struct search *search, int *best)
{
	const struct node_error reading = search->pass->error;

	for (size_t i = 0; i < catalog_value_count(search->all); i++) {
		const struct catalog_value *source = catalog_value_at(search->all, i, NULL);
		struct catalog_value *settings;
		int score;

		if (!is_candidate(search, source))
			continue;
		settings = settings_of(search, source);
		score = settings == NULL ? -ENOMEM
					 : score_of(search, settings, is_namesake(search, source));
		catalog_value_free(settings);
		if (score == -EPERM) { /* this source cannot be created */
			search->pass->error = reading;
			continue;
		}
		if (score < 0)
			return score;
		if (score > *best) {
			*best = score;
			search->found = source;
		}
	}
	return 0;
}

/* Whether a source's layout may reveal rows that the reader's guesses did not. */
static bool is_worth_trying(const struct search *search, const struct catalog_value *source)
{
	const char *sheet = catalog_value_get_text(catalog_value_get(source, "layout"), "sheet");

	return is_candidate(search, source) &&
	       (source == catalog_value_get(search->all, ":") || has_title(search, source) ||
		catalog_value_get_text(catalog_value_get(source, "layout"), "mapping")[0] != '\0' ||
		catalog_value_get(catalog_value_get(source, "layout"), "heading_row") != NULL ||
		(catalog_value_get(catalog_value_get(source, "layout"), "encoding") != NULL &&
		 catalog_value_get(search->first, "proposed_encoding") != NULL) ||
		has_columns(source, search->first) ||
		(strcmp(sheet, catalog_value_get_text(search->first, "sheet")) != 0 &&
		 editor_description_find(search->first, "sheets", "name", sheet) != NULL));
}

static int suggest(struct search *search)
{
	size_t count = catalog_value_count(search->all), trials = 0;
	bool is_readable = search->pass->failure == 0;
	int best = 0, r = compare(search, &best);

	/* Sources with the name of the file have the first turn. */
	for (size_t i = 0; r == 0 && best < 2 && trials < TRIALS_MAX && i < 2 * count; i++) {
		const struct catalog_value *source =
			catalog_value_at(search->all, i < count ? i : i - count, NULL);
		const struct layout origin = origin_of(search, source);

		if (has_title(search, source) != (i < count) || !is_worth_trying(search, source))
			continue;
		trials++;
		r = layout_try(search->pass, &origin);
		is_readable = is_readable || search->pass->failure == 0;
		if (r == 0)
			r = compare(search, &best);
	}
	/* The page can then name the column that is missing. */
	if (search->found == NULL && !is_readable)
		search->found = search->similar;
	return r;
}

static int select_source(struct search *search)
{
	const char *name = search->fixed != NULL
				   ? search->fixed
				   : catalog_value_get_text(search->choices, "source");
	const char *prefix = catalog_value_get_text(search->choices, "prefix");
	const struct catalog_value *named = catalog_value_get(search->all, name);

	for (size_t i = 0; i < catalog_value_count(search->all); i++) {
		const struct catalog_value *source = catalog_value_at(search->all, i, NULL);

		if (!is_candidate(search, source))
			continue;
		if (has_columns(source, search->first) &&
		    (search->similar == NULL || has_title(search, source)))
			search->similar = source;
		if (name[0] == '\0' && prefix[0] != '\0' &&
		    strcmp(prefix, catalog_value_get_text(source, "prefix")) == 0)
			search->found = source;
	}
	if (search->fixed != NULL ? named != NULL : is_candidate(search, named))
		search->found = named;
	if (search->found != NULL || prefix[0] != '\0' || strcmp(name, EDITOR_CHOICES_NEW) == 0)
		return 0;
	return suggest(search);
}

/* --- the result ------------------------------------------------------------------------------ */

static struct catalog_value *summarise(const struct catalog_value *source)
{
	struct catalog_value *summary = catalog_map_new();

	catalog_map_text(&summary, "name", catalog_value_get_text(source, "name"));
	catalog_map_text(&summary, "title", catalog_value_get_text(source, "title"));
	catalog_map_text(&summary, "prefix", catalog_value_get_text(source, "prefix"));
	catalog_map_bool(&summary, "adopts", is_adoption(source));
	return summary;
}

static void report(const struct search *search, const struct catalog_value *settings,
		   struct catalog_value **findings)
{
	struct catalog_value *list = catalog_value_new_list(), *summary = summarise(settings);
	int r = 0;

	for (size_t i = 0; search->fixed == NULL && i < catalog_value_count(search->all); i++) {
		const struct catalog_value *source = catalog_value_at(search->all, i, NULL);

		if (is_candidate(search, source) &&
		    (source == search->found || !is_adoption(source) ||
		     editor_listings_count(search->pass->listings) > search->owned))
			catalog_map_push(&r, list, summarise(source));
	}
	catalog_map_text(&summary, "choice",
			 search->found != NULL ? catalog_value_get_text(search->found, "name")
					       : EDITOR_CHOICES_NEW);
	catalog_map_text(&summary, "state",
			 search->found == NULL        ? "new"
			 : is_adoption(search->found) ? "adopting"
						      : "saved");
	catalog_map_bool(&summary, "portal", search->fixed != NULL);
	catalog_map_value(findings, "source", summary);
	catalog_map_value(findings, "sources", list);
	if (search->found == NULL && search->similar != NULL)
		catalog_map_value(findings, "similar", summarise(search->similar));
	if (catalog_value_get_text(search->choices, "encoding")[0] == '\0')
		catalog_map_text(findings, "detected",
				 catalog_value_get_text(search->first, "encoding"));
	if (r != 0)
		catalog_map_drop(findings);
}

/* Even a new source adopts listings if it has the name of their removed source.  Any error of the
 * node recurs in complete(). */
static void check_forgotten(const struct search *search, const struct catalog_value *settings,
			    struct layout *origin)
{
	bool adopts = is_adoption(search->found);
	struct catalog_value *completed = NULL;

	if (settings != NULL && (adopts || search->found == NULL) &&
	    !editor_migration_knows(search->pass))
		(void)editor_draft_source_complete(search->pass->listings, settings, adopts,
						   &completed, &(struct node_error){0});
	origin->is_forgotten = catalog_value_get_bool(completed, "forgotten");
	if (origin->is_forgotten)
		origin->adopted = ""; /* their prefix may be lost too */
	catalog_value_free(completed);
}

/* Offer a new price list on request, until the user has chosen its access.  The plan then has this
 * default, so the review shows it. */
static void propose_request(const struct search *search, struct catalog_value **findings,
			    struct catalog_value **settings)
{
	if (search->found != NULL || search->fixed != NULL ||
	    catalog_value_get(*findings, "rows") == NULL ||
	    node_on_request_is_default(search->choices) ||
	    catalog_value_get_bool(search->choices, "saw_request") ||
	    !node_on_request_is_proposed(*findings, search->pass->description))
		return;
	node_plan_answers_put(settings, "defaults", "accessRights",
			      catalog_value_new_string(NODE_ON_REQUEST));
	catalog_map_bool(findings, "on_request", true);
}

static int conclude(struct search *search, struct catalog_value **findings,
		    struct catalog_value **ret_settings)
{
	const struct catalog_value *portal =
		catalog_value_get(search->pass->draft->options, "portal");
	struct layout origin = origin_of(search, search->found);
	struct catalog_value *settings = settings_of(search, search->found);
	int r;

	check_forgotten(search, settings, &origin);
	r = layout_make(search->pass, &origin, findings);
	if (node_layout_encoding_is_doubtful(origin.stored, search->pass->description))
		catalog_map_bool(findings, "new_encoding", true);
	if (portal != NULL)
		catalog_map_value(&settings, "portal", catalog_value_clone(portal));
	if (r == 0) {
		search->pass->failure = 0;
		propose_request(search, findings, &settings);
		catalog_map_value(&settings, "layout",
				  catalog_value_clone(catalog_value_get(*findings, "layout")));
		r = complete(search, &settings);
	} else if (r == search->pass->failure) {
		struct node_error first = search->pass->error;

		(void)complete(search, &settings); /* only to show the prefix */
		search->pass->error = first;
	}
	report(search, settings, findings);
	if (r != 0)
		catalog_map_drop(&settings);
	return r != 0 ? r : catalog_map_close(&settings, ret_settings);
}

/* A program names its source.  If that layout fits, this pass also serves all later ones, which
 * saves half of the work. */
static int read_first(const struct search *search)
{
	const struct catalog_value *named =
		catalog_value_get(search->all, catalog_value_get_text(search->choices, "source"));
	const struct layout origin = origin_of(search, named);
	struct editor_pass *pass = search->pass;
	int r;

	if (pass->state->is_unattended && node_layout_is_closed(origin.stored) &&
	    ((r = layout_try(pass, &origin)) != 0 || pass->failure == 0))
		return r;
	return layout_try(pass, &(struct layout){0});
}

int editor_upload_source_find(struct editor_pass *pass, struct catalog_value **findings,
			      struct catalog_value **ret_settings)
{
	struct search search = {.pass = pass,
				.choices = catalog_value_get(pass->draft->options, "choices"),
				.fixed = catalog_value_text(
					catalog_value_get(pass->draft->options, "source_name"))};
	int r = load_sources(&search);

	make_title(&search);
	if (r == 0 && search.fixed == NULL)
		r = reserve_names(&search);
	make_name(&search);
	if (r == 0 && search.salt[0] == '\0')
		r = ask_salt(&search);
	make_name(&search); /* its prefix depends on the salt */
	if (r == 0)
		r = node_source_evidence_new(search.salt, &pass->survey.evidence);
	if (r == 0)
		r = read_first(&search);
	if (r == 0)
		search.first = catalog_map_check(&r, catalog_value_clone(pass->description));
	if (r == 0)
		r = select_source(&search);
	if (r == 0)
		r = conclude(&search, findings, ret_settings);
	catalog_value_free(search.first);
	catalog_value_free(search.all);
	return r;
}
