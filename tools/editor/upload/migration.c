#include "tools/editor/upload/migration.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/shown.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/target.h"
#include "node/home/columns.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/source/plan/plan.h"
#include "node/source/plan/recognise.h"
#include "node/source/source.h"
#include "tools/editor/draft/description.h"
#include "node/source/layout/layout.h"

#define FILE_BYTES_MAX ((size_t)1024 * 1024)
#define DIGEST_LEN     16
#define KEY_BYTES      (CATALOG_HEADING_BYTES_MAX + 1)

/* The content of upload.json, which the caller owns; NULL if it is missing or damaged. */
static struct catalog_value *load(const struct editor_drafts *drafts)
{
	const char *hosted = editor_drafts_hosted(drafts);
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *memory = NULL;

	(void)snprintf(path, sizeof path,
		       "%s/editor%s%s/upload.json", /* a draft's path is longer */
		       editor_drafts_node_dir(drafts), hosted[0] != '\0' ? "/hosted/" : "", hosted);
	(void)node_jsonfile_load(path, FILE_BYTES_MAX, &memory, NULL); /* or NULL */
	return memory;
}

/* The key in "layouts" is a digest of the format and the headings, or else the file name. */
static const struct catalog_value *find_settings(const struct editor_pass *pass,
						 const struct catalog_value *memory)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	const char *text = catalog_value_get_text(pass->description, "format");
	size_t count = catalog_value_count(columns);
	struct catalog_span *parts = calloc(count + 2, sizeof *parts);
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	if (parts == NULL)
		return NULL; /* as when load() runs out of memory */
	parts[0] = (struct catalog_span){(const uint8_t *)text, strlen(text) + 1};
	parts[1] = (struct catalog_span){(const uint8_t *)pass->draft->title,
					 strlen(pass->draft->title)};
	for (size_t i = 0; i < count; i++) {
		text = catalog_value_get_text(catalog_value_at(columns, i, NULL), "name");
		parts[i + 1] = (struct catalog_span){(const uint8_t *)text, strlen(text) + 1};
	}
	catalog_hash_of_parts(parts, count > 0 ? count + 1 : 2, &hash);
	free(parts);
	catalog_hash_to_hex(&hash, hex);
	hex[DIGEST_LEN] = '\0';
	return catalog_value_get(catalog_value_get(memory, "layouts"), hex);
}

bool editor_migration_knows(const struct editor_pass *pass)
{
	struct catalog_value *memory = load(pass->drafts);
	bool is_known = find_settings(pass, memory) != NULL;

	catalog_value_free(memory);
	return is_known;
}

static void copy(int *error, struct catalog_value *to, const struct catalog_value *from,
		 const char *key)
{
	if (catalog_value_get_text(from, key)[0] != '\0')
		catalog_map_put(error, to, key, catalog_value_clone(catalog_value_get(from, key)));
}

static int recall_settings(const struct editor_pass *pass, const struct catalog_value *memory,
			   struct catalog_value *layout)
{
	const struct catalog_value *settings = find_settings(pass, memory);
	const char *detected = catalog_value_get_text(pass->description, "encoding");
	int r = 0;

	if (editor_description_find(pass->description, "sheets", "name",
				    catalog_value_get_text(memory, "sheet")) != NULL)
		copy(&r, layout, memory, "sheet");
	if (strcmp(detected, "UTF-8") != 0 &&
	    strcmp(detected, catalog_value_get_text(memory, "detected")) == 0)
		copy(&r, layout, memory, "encoding");
	copy(&r, layout, settings, "sheet");
	copy(&r, layout, settings, "date_order");
	copy(&r, layout, settings, "language");
	return r;
}

static bool omits(const char *target)
{
	return strcmp(target, "omit") == 0 || strcmp(target, "none") == 0;
}

static int recall_maps(struct editor_pass *pass, bool adopts, struct catalog_value *layout)
{
	struct node_columns saved = {0};
	struct node_error error; /* is also set if there is no such file */
	int r = node_columns_open(editor_drafts_node_dir(pass->drafts), 0, &saved, &error);

	if (r != 0)
		pass->error = error;
	for (size_t i = 0; r == 0 && i < saved.count; i++) {
		const char *sign = strrchr(saved.maps[i], '=');
		char key[KEY_BYTES];

		if (sign == NULL)
			continue;
		catalog_heading_normalise(saved.maps[i], (size_t)(sign - saved.maps[i]), key);
		if (strcmp(sign + 1, "visibility") == 0 &&
		    editor_description_column(pass->description, key) == NULL)
			continue;
		if (adopts || strcmp(sign + 1, "extra") != 0)
			r = node_layout_set_column(layout, key,
						   !adopts && omits(sign + 1) ? "omit" : sign + 1);
	}
	node_columns_close(&saved);
	return r;
}

/* Copy the targets that a person chose for an automatic source, or only its omissions. */
static int recall_targets(const struct editor_pass *pass, const struct catalog_value *from,
			  bool only_omits, struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(from, "columns");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));
		const struct catalog_value *column =
			editor_description_column(pass->description, key);
		const char *read = catalog_value_get_text(column, "target");
		bool is_proposed = !catalog_value_get_bool(column, "mapped") &&
				   strcmp(target, strcmp(read, "extra") == 0 ? "omit" : read) == 0;

		if (!is_proposed && (omits(target) ? column != NULL || !only_omits : !only_omits))
			r = node_layout_set_column(layout, key, target);
	}
	return r;
}

/* Take the choices of the automatic source whose rows the file has, and the omissions of similar
 * ones. */
static int recall_automatic(struct editor_pass *pass, bool adopts, struct catalog_value *layout)
{
	static const char *const options[] = {"sheet", "heading_row", "date_order", "language"};
	struct catalog_value *request = catalog_map_new(), *answer = NULL;
	const struct catalog_value *sources, *own = NULL;
	int r, best = 0;

	catalog_map_text(&request, "op", "source-list");
	catalog_map_bool(&request, "automatic", true);
	catalog_map_bool(&request, "counts", false);
	r = editor_listings_call(pass->listings, request, &answer, &pass->error);
	sources = catalog_value_get(answer, "sources");
	for (size_t i = 0; r >= 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *its = catalog_value_get(source, "layout");

		if (!node_source_is_automatic(source) ||
		    node_layout_match(its, pass->description) <
			    NODE_LAYOUT_MATCH_MIN / (adopts ? 2 : 1))
			continue;
		r = adopts && pass->survey.evidence != NULL
			    ? node_recognise_score(&pass->survey, source,
						   (struct node_source_evidence_target){0})
			    : 0;
		if (r > best) {
			best = r;
			own = its;
		}
	}
	for (size_t i = 0; r >= 0 && own == NULL && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *its = catalog_value_get(source, "layout");

		if (node_source_is_automatic(source) &&
		    node_layout_match(its, pass->description) >= NODE_LAYOUT_MATCH_MIN)
			r = recall_targets(pass, its, true, layout);
	}
	if (r >= 0)
		r = recall_targets(pass, own, false, layout);
	for (size_t i = 0; i < sizeof options / sizeof *options; i++)
		copy(&r, layout, own, options[i]);
	catalog_value_free(answer);
	return r;
}

int editor_migration_recall(struct editor_pass *pass, bool adopts, struct catalog_value *layout)
{
	struct catalog_value *memory = load(pass->drafts);
	const struct catalog_value *columns = catalog_value_get(memory, "columns");
	size_t count =
		catalog_value_type(columns) == CATALOG_VALUE_MAP ? catalog_value_count(columns) : 0;
	/* The node's saved mappings are those of its own member. */
	int r = editor_drafts_hosted(pass->drafts)[0] == '\0' ? recall_maps(pass, adopts, layout)
							      : 0;

	if (r == 0)
		r = recall_automatic(pass, adopts, layout);
	for (size_t i = 0; r == 0 && i < count; i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));

		if (target != NULL && (adopts || omits(target)))
			r = node_layout_set_column(layout, key, adopts ? target : "omit");
	}
	if (r == 0 && adopts)
		r = recall_settings(pass, memory, layout);
	catalog_value_free(memory);
	return r;
}

struct usage {
	const struct editor_pass *pass;
	const char *prefix;
	struct catalog_value *unused;     /* keys: the normalised headings that no listing has */
	struct catalog_value *languages;  /* keys: those of titles, up to two */
	struct catalog_value *properties; /* keys: those that any listing has */
	bool is_contract, shows_kept;
};

static void note_heading(struct usage *usage, const char *name)
{
	char key[KEY_BYTES];

	catalog_heading_normalise(name, strlen(name), key);
	catalog_value_free(catalog_value_take(usage->unused, key));
}

/* A catalog_columns_fn.  The headings of a data contract are "TABLE" and "TABLE.COLUMN". */
static int note_element(void *usage, const struct catalog_columns_table *table,
			const struct catalog_column *column)
{
	char path[2 * KEY_BYTES], name[KEY_BYTES];

	(void)snprintf(path, sizeof path, "%s.%s", table->name, column->name); /* is cut anyway */
	catalog_reader_excerpt(path, name, sizeof name);
	note_heading(usage, table->name);
	note_heading(usage, name);
	return 0;
}

/* An editor_listings_visit. */
static int note_usage(void *arg, const char *id, int64_t entry, const struct catalog_value *listing)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	const struct catalog_value *title = catalog_value_get(listing, "title");
	struct usage *usage = arg;
	const char *name;
	int r = 0;

	(void)entry;
	if (strncmp(id, usage->prefix, strlen(usage->prefix)) != 0 ||
	    !node_source_evidence_covers(usage->pass->survey.evidence, listing))
		return 0;
	for (size_t i = 0; i < catalog_value_count(extra); i++) {
		(void)catalog_value_at(extra, i, &name); /* the key */
		note_heading(usage, name);
	}
	usage->shows_kept |= catalog_shown_headings(listing) != NULL;
	if (usage->is_contract)
		r = catalog_columns_walk(listing, note_element, usage);
	for (size_t i = 0; i < catalog_value_count(listing); i++) {
		(void)catalog_value_at(listing, i, &name); /* the key */
		catalog_map_put(&r, usage->properties, name, catalog_value_new_null());
	}
	if (r != 0 || catalog_value_count(title) != 1 || catalog_value_count(usage->languages) > 1)
		return r;
	(void)catalog_value_at(title, 0, &name); /* the key */
	return catalog_value_set(usage->languages, name, catalog_value_new_null());
}

static const char *heading_of(const struct catalog_value *column, char room[KEY_BYTES])
{
	const char *name = catalog_value_get_text(column, "name");

	catalog_heading_normalise(name, strlen(name), room);
	return room;
}

/* The target that the listings show for a column, or NULL to leave the proposal to the planner. */
static const char *follow_column(const struct usage *usage, const struct catalog_value *column,
				 bool is_strict)
{
	const char *target = catalog_value_get_text(column, "target");
	char heading[KEY_BYTES], room[NODE_LAYOUT_KEY_BYTES];
	bool is_in_extra = catalog_value_get(usage->unused, heading_of(column, heading)) == NULL;

	if (!is_strict || (usage->is_contract && catalog_value_count(usage->properties) > 0))
		return strcmp(target, "extra") == 0 && !is_in_extra ? "omit" : NULL;
	if (strcmp(target, "extra") == 0)
		return is_in_extra ? "extra" : NULL;
	if (catalog_value_count(usage->properties) == 0 ||
	    catalog_one_of_words(target, "title identifier omit") ||
	    catalog_reader_target_gives_terms(target))
		return NULL;
	/* A column of links gives files as well as pages. */
	if (strcmp(target, "landingPage") == 0 &&
	    catalog_value_get(usage->properties, "distribution") != NULL)
		return NULL;
	return catalog_value_get(usage->properties, node_plan_columns_property(target, room)) ==
			       NULL
		       ? "omit"
		       : NULL;
}

int editor_migration_follow(struct editor_pass *pass, const char *prefix, bool is_strict,
			    struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(pass->description, "columns");
	const struct catalog_value *title =
		editor_description_find(pass->description, "columns", "target", "title");
	struct usage usage = {pass,
			      prefix,
			      catalog_value_new_map(),
			      catalog_value_new_map(),
			      catalog_value_new_map(),
			      catalog_value_get_bool(catalog_value_first(columns), "table"),
			      false};
	const char *language = "und";
	char room[KEY_BYTES];
	int r = usage.unused == NULL || usage.languages == NULL || usage.properties == NULL
			? -ENOMEM
			: 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++)
		catalog_map_put(&r, usage.unused,
				heading_of(catalog_value_at(columns, i, NULL), room),
				catalog_value_new_null());
	if (r == 0 && (title != NULL || usage.is_contract))
		r = editor_listings_each(pass->listings, note_usage, &usage, &pass->error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *target = follow_column(&usage, column, is_strict);

		if (target != NULL)
			r = node_layout_set_column(layout, catalog_value_get_text(column, "key"),
						   target);
	}
	/* Without either value, a source whose layout was lost would count as new. */
	if (usage.shows_kept || (is_strict && node_layout_gives(layout, "extra")))
		catalog_map_put(&r, layout, "shows_kept", catalog_value_new_bool(usage.shows_kept));
	if (catalog_value_count(usage.languages) == 1 &&
	    catalog_value_get_text(title, "language")[0] == '\0')
		(void)catalog_value_at(usage.languages, 0, &language); /* the key */
	if (strcmp(language, "und") != 0)
		catalog_map_put(&r, layout, "language", catalog_value_new_string(language));
	catalog_value_free(usage.unused);
	catalog_value_free(usage.languages);
	catalog_value_free(usage.properties);
	return r;
}
