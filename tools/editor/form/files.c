#include "tools/editor/form/files.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/compose.h"
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/file.h"
#include "catalog/model/id.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/omitted.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/tree.h"

#define UPLOAD         EDITOR_FORM_FILES_UPLOAD
#define SAMPLE         EDITOR_FORM_FILES_SAMPLE
#define STEM_BYTES_MAX 140 /* leaves room for a number and an extension */

/* Item i of map[key]; NULL after the last. */
static struct catalog_value *item_at(const struct catalog_value *map, const char *key, size_t i)
{
	const struct catalog_value *list = catalog_value_get(map, key);

	return catalog_value_type(list) == CATALOG_VALUE_LIST && i < catalog_value_count(list)
		       ? editor_form_tree_own(catalog_value_at(list, i, NULL))
		       : NULL;
}

static struct catalog_value *file_at(const struct catalog_value *listing, size_t i)
{
	return item_at(listing, "distribution", i);
}

static struct catalog_value *table_at(const struct catalog_value *listing, size_t i)
{
	return item_at(catalog_value_get(listing, "extra"), CATALOG_COLUMNS_KEY, i);
}

static bool is_uploaded(const struct catalog_value *file)
{
	return catalog_value_get(file, UPLOAD) != NULL;
}

bool editor_form_files_is(const char *id, const struct catalog_value *file)
{
	return is_uploaded(file) || (id[0] != '\0' && catalog_attached_read(id, file, NULL));
}

/* The name of an attached file; NULL for another distribution. */
static const char *name_of(const struct editor_form_state *state, const struct catalog_value *file,
			   struct catalog_attached *room)
{
	if (is_uploaded(file))
		return catalog_value_get_text(file, UPLOAD);
	return !state->is_new && catalog_attached_read(catalog_value_text(state->id), file, room)
		       ? room->name
		       : NULL;
}

const struct catalog_value *editor_form_files_find(const struct editor_form_state *state,
						   const char *name)
{
	const struct catalog_value *file;
	struct catalog_attached room;
	const char *own;

	for (size_t i = 0; (file = file_at(state->work, i)) != NULL; i++)
		if ((own = name_of(state, file, &room)) != NULL && strcmp(own, name) == 0)
			break;
	return file;
}

/* A typed link does not make a file the sample. */
static bool is_sample(const struct editor_form_state *state, const struct catalog_value *file)
{
	if (is_uploaded(file))
		return catalog_value_get(file, SAMPLE) != NULL;
	return catalog_attached_is_sample(state->base, file) &&
	       name_of(state, file, &(struct catalog_attached){0}) != NULL;
}

const struct catalog_value *editor_form_files_sample(const struct editor_form_state *state)
{
	const struct catalog_value *file;

	for (size_t i = 0; (file = file_at(state->work, i)) != NULL; i++)
		if (is_sample(state, file))
			break;
	return file;
}

/* sampleURL reserves its name even if the file has gone. */
static bool is_taken(const struct editor_form_state *state, const char *name)
{
	struct catalog_attached sample;

	return editor_form_files_find(state, name) != NULL ||
	       (catalog_attached_parse(catalog_attached_sample_url(state->work), &sample) &&
		strcmp(sample.name, name) == 0);
}

void editor_form_files_place(const struct editor_form_state *state, const char *given,
			     char name[CATALOG_ATTACHED_NAME_BYTES])
{
	size_t len = strlen(name), stem = len - catalog_file_extension_len(name, len);
	char first[CATALOG_ATTACHED_NAME_BYTES], numbered[2 * CATALOG_ATTACHED_NAME_BYTES];
	const struct catalog_value *file;
	struct catalog_attached room;

	for (size_t i = 0; (file = file_at(state->work, i)) != NULL; i++) {
		const char *own = name_of(state, file, &room);
		/* Release 0.6.0 kept only the sanitised name, which may be cut, and no release
		 * date. */
		bool is_old = catalog_value_get(file, "issued") == NULL && stem <= STEM_BYTES_MAX;

		if (own != NULL && given != NULL && !is_sample(state, file) &&
		    catalog_compose_are_same(catalog_attached_label(file, own),
					     is_old ? name : given)) {
			snprintf(name, CATALOG_ATTACHED_NAME_BYTES, "%s", own);
			return;
		}
	}
	memcpy(first, name, len + 1);
	for (unsigned number = 2; is_taken(state, name); number++) {
		snprintf(numbered, sizeof numbered, "%.*s-%u%s",
			 stem < STEM_BYTES_MAX ? (int)stem : STEM_BYTES_MAX, first, number,
			 first + stem);
		(void)catalog_attached_name(numbered, name); /* its type was accepted */
	}
}

size_t editor_form_files_count(const struct editor_form_state *state)
{
	struct catalog_attached room;
	size_t count = 0;

	for (size_t i = 0; file_at(state->work, i) != NULL; i++)
		count += name_of(state, file_at(state->work, i), &room) != NULL;
	return count;
}

static bool has_access(const struct catalog_value *listing, const char *access)
{
	struct catalog_value *terms = listing != NULL ? catalog_terms_read(listing) : NULL;
	bool has = strcmp(catalog_value_get_text(terms, "access"), access) == 0;

	catalog_value_free(terms);
	return has;
}

bool editor_form_files_bars_sample(const struct catalog_value *work)
{
	return has_access(work, "none");
}

bool editor_form_files_is_closed(const struct catalog_value *work, const struct catalog_value *file)
{
	struct catalog_value *terms = work != NULL ? catalog_terms_read(work) : NULL;
	bool is_closed =
		catalog_one_of_words(catalog_value_get_text(terms, "access"), "request none") &&
		(file == NULL || !catalog_attached_is_open(terms, file));

	catalog_value_free(terms);
	return is_closed;
}

/* --- changes ---------------------------------------------------------------------------- */

/* Move the steward's entries from the dataset's table with the same names into grid, and remove
 * that table.  With stays, grid takes its place, or is added if there is no such table. */
static int absorb_table(struct catalog_value *work, struct catalog_value *grid, bool stays)
{
	struct catalog_value *tables = catalog_value_new_list(), *table;
	bool is_found = false;
	int r = 0;

	for (size_t i = 0; r == 0 && (table = table_at(work, i)) != NULL; i++) {
		bool matches = !is_found && editor_form_grid_matches(grid, table);

		is_found |= matches;
		r = matches ? editor_form_grid_inherit(grid, table, NULL) : 0;
		if (matches && stays)
			catalog_map_put(&r, table, "columns",
					catalog_value_clone(editor_form_grid_columns(grid)));
		if (!matches || stays)
			catalog_map_push(&r, tables, catalog_value_clone(table));
	}
	if (stays && !is_found)
		catalog_map_push(&r, tables, catalog_value_clone(grid));
	if (r == 0 && catalog_value_count(tables) > 0)
		return editor_form_tree_set(work, "extra", CATALOG_COLUMNS_KEY, tables);
	if (r == 0 && is_found)
		editor_form_tree_remove(work, "extra", CATALOG_COLUMNS_KEY);
	catalog_value_free(tables);
	return r;
}

int editor_form_files_describe(struct catalog_value *work, const struct catalog_value *file)
{
	const struct catalog_value *grid = editor_form_grid_of(file);
	struct catalog_value *table;
	int r;

	if (catalog_columns_count_left_out(file) ==
	    catalog_value_count(editor_form_grid_columns(grid)))
		return 0;
	table = catalog_map_of("columns", editor_form_grid_named(grid));
	if (catalog_value_get(grid, EDITOR_FORM_GRID_UNCONFIRMED) != NULL)
		catalog_map_bool(&table, EDITOR_FORM_GRID_UNCONFIRMED, true);
	r = table == NULL ? -ENOMEM : absorb_table(work, table, true);
	catalog_value_free(table);
	return r;
}

static bool has_same_bytes(const struct catalog_value *a, const struct catalog_value *b)
{
	return catalog_values_match(catalog_value_get(a, "checksum"),
				    catalog_value_get(b, "checksum"));
}

static int take_columns(struct catalog_value *old, struct catalog_value *file)
{
	static const char *const extras[] = {"schema", CATALOG_SCANNED_KEY,
					     CATALOG_COLUMNS_REMOVED_KEY};
	struct catalog_value *extra = editor_form_tree_own(catalog_value_get(file, "extra"));
	struct catalog_scanned scan = {0};
	int r;

	(void)catalog_scanned_read(old, &scan); /* else nothing was measured */
	r = editor_form_grid_inherit(editor_form_tree_own(editor_form_grid_of(file)),
				     editor_form_grid_of(old), catalog_scanned_columns(&scan));
	for (size_t i = 0; r == 0 && i < COUNT(extras); i++) {
		editor_form_tree_remove(old, "extra", extras[i]);
		if (catalog_value_get(extra, extras[i]) != NULL)
			r = editor_form_tree_set(old, "extra", extras[i],
						 catalog_value_take(extra, extras[i]));
	}
	if (catalog_value_get(file, EDITOR_FORM_GRID_OMITTED) != NULL)
		catalog_map_put(&r, old, EDITOR_FORM_GRID_OMITTED,
				catalog_value_take(file, EDITOR_FORM_GRID_OMITTED));
	return r;
}

int editor_form_files_describe_again(struct editor_form_state *state, const char *name,
				     struct catalog_value *file)
{
	struct catalog_value *old = editor_form_tree_own(editor_form_files_find(state, name));
	int r = has_same_bytes(old, file) ? editor_form_omitted_reread(file, old) : -ESTALE;

	return r != 0 ? r : take_columns(old, file);
}

/* The URL and all that the steward has added stay. */
static int replace(struct catalog_value *work, struct catalog_value *old,
		   struct catalog_value *file)
{
	static const char *const own[] = {"byteSize", "checksum", "modified", UPLOAD};
	const struct catalog_value *today = catalog_value_get(file, "modified"),
				   *then = catalog_value_get(old, "modified");
	bool is_same = has_same_bytes(old, file);
	int r = 0;

	if (is_same &&
	    catalog_values_match(catalog_value_get(old, "title"), catalog_value_get(file, "title")))
		return 0;
	if (catalog_value_get(old, "issued") == NULL)
		catalog_map_put(&r, old, "issued",
				catalog_value_clone(then != NULL ? then : today));
	catalog_map_put(&r, old, "title", catalog_value_take(file, "title"));
	if (r != 0 || is_same)
		return r;
	r = editor_form_omitted_again(file, old);
	editor_form_tree_unset(old, EDITOR_FORM_GRID_OMITTED);
	if (r == 0)
		r = take_columns(old, file);
	if (catalog_value_get(work, "modified") != NULL ||
	    catalog_value_get(work, "issued") != NULL)
		catalog_map_put(&r, work, "modified", catalog_value_clone(today));
	for (size_t i = 0; i < COUNT(own); i++)
		catalog_map_put(&r, old, own[i], catalog_value_take(file, own[i]));
	return r;
}

/* Takes file. */
static int append(struct catalog_value *work, struct catalog_value *file)
{
	int r = 0;

	if (file_at(work, 0) == NULL)
		catalog_map_put(&r, work, "distribution", catalog_value_new_list());
	catalog_map_push(&r, editor_form_tree_own(catalog_value_get(work, "distribution")), file);
	return r;
}

static int ask_if_wider(const struct catalog_value *work, struct catalog_value *file)
{
	return editor_form_grid_ask_if_wider(
		editor_form_tree_own(editor_form_grid_of(file)),
		catalog_value_get(catalog_value_get(work, "extra"), CATALOG_COLUMNS_KEY));
}

int editor_form_files_attach(struct editor_form_state *state, const char *name,
			     struct catalog_value *file)
{
	struct catalog_value *old = editor_form_tree_own(editor_form_files_find(state, name));
	int r = catalog_value_set(file, UPLOAD, catalog_value_new_string(name));

	if (r == 0 && old == NULL)
		r = ask_if_wider(state->work, file);
	if (r == 0)
		r = old != NULL
			    ? replace(state->work, old, file)
			    : absorb_table(state->work,
					   editor_form_tree_own(editor_form_grid_of(file)), false);
	if (r != 0 || old != NULL) {
		catalog_value_free(file);
		return r;
	}
	return append(state->work, file);
}

static int remove_file(struct editor_form_state *state, const struct catalog_value *file)
{
	char path[EDITOR_FORM_PATH_BYTES];
	size_t i = 0;

	while (file_at(state->work, i) != file)
		i++;
	snprintf(path, sizeof path, "/distribution/%zu", i);
	state->is_shifted = true;
	return editor_form_model_remove(state->work, path);
}

static bool has_same_extension(const char *a, const char *b)
{
	return strcasecmp(a + strlen(a) - catalog_file_extension_len(a, strlen(a)),
			  b + strlen(b) - catalog_file_extension_len(b, strlen(b))) == 0;
}

int editor_form_files_attach_sample(struct editor_form_state *state, const char *name,
				    struct catalog_value *file)
{
	const struct catalog_value *old = editor_form_files_sample(state);
	struct catalog_attached room;
	const char *old_name = old != NULL ? name_of(state, old, &room) : NULL;
	char own[CATALOG_ATTACHED_NAME_BYTES];
	struct catalog_scanned scan = {0};
	int r = 0;
	struct catalog_value *terms;

	editor_form_tree_remove(state->work, "extra", CATALOG_TERMS_SAMPLE);
	editor_form_tree_remove(state->work, "@typed", "terms/sample");
	terms = catalog_map_check(&r, catalog_terms_read(state->work));
	snprintf(own, sizeof own, "%s",
		 old_name != NULL && has_same_extension(old_name, name) ? old_name : name);
	(void)catalog_scanned_read(old, &scan); /* else nothing was measured */
	if (r == 0)
		r = old != NULL ? editor_form_omitted_again(file, old)
				: ask_if_wider(state->work, file);
	if (r == 0 && old != NULL)
		r = editor_form_grid_inherit(editor_form_tree_own(editor_form_grid_of(file)),
					     editor_form_grid_of(old),
					     catalog_scanned_columns(&scan));
	if (r == 0 && old != NULL)
		r = remove_file(state, old);
	editor_form_files_place(state, NULL, own);
	/* The dates of a file count as updates of the data. */
	editor_form_tree_unset(file, "issued");
	editor_form_tree_unset(file, "modified");
	catalog_map_put(&r, file, UPLOAD, catalog_value_new_string(own));
	catalog_map_put(&r, file, SAMPLE, catalog_value_new_bool(true));
	if (r == 0)
		r = append(state->work, file);
	else
		catalog_value_free(file);
	/* If only the terms of the other files closed the data, a file without terms could open it.
	 */
	if (r == 0 && strcmp(catalog_value_get_text(terms, "access"), "request") == 0 &&
	    !has_access(state->work, "request"))
		r = editor_form_terms_write(state->work, terms);
	catalog_value_free(terms);
	return r;
}

static bool fills_columns(const struct catalog_value *work, const struct catalog_value *sample)
{
	struct catalog_columns_table table = {0};

	while (catalog_columns_next(work, &table))
		if (table.file != sample)
			return false;
	return is_uploaded(sample);
}

int editor_form_files_fill_columns(const struct editor_form_state *state,
				   struct catalog_value *listing)
{
	const struct catalog_value *sample = editor_form_files_sample(state);

	return sample != NULL && fills_columns(state->work, sample)
		       ? editor_form_files_describe(listing, sample)
		       : 0;
}

void editor_form_files_unlink_sample(struct catalog_value *work, const struct catalog_value *shown)
{
	if (catalog_attached_parse(catalog_attached_sample_url(work),
				   &(struct catalog_attached){0}) &&
	    catalog_attached_sample_in(work, shown) != NULL &&
	    catalog_attached_sample_in(work, work) == NULL)
		editor_form_tree_remove(work, "extra", CATALOG_TERMS_SAMPLE);
}

/* A published sample outlasts "Not available", like the fee, but goes with its link. */
static bool must_go(const struct editor_form_state *state, const struct catalog_value *file)
{
	if (is_sample(state, file))
		return is_uploaded(file) ? editor_form_files_bars_sample(state->work)
					 : !catalog_attached_is_sample(state->work, file);
	return name_of(state, file, &(struct catalog_attached){0}) != NULL &&
	       editor_form_files_is_closed(state->work, file) &&
	       (is_uploaded(file) || !editor_form_files_is_closed(state->base, file));
}

int editor_form_files_close(struct editor_form_state *state)
{
	const struct catalog_value *file;
	int r = 0;

	for (size_t i = 0; r == 0 && (file = file_at(state->work, i)) != NULL;) {
		if (!must_go(state, file)) {
			i++;
			continue;
		}
		r = is_sample(state, file) ? 0 : editor_form_files_describe(state->work, file);
		if (r == 0)
			r = remove_file(state, file);
	}
	return r;
}

int editor_form_files_link(struct editor_form_state *state, const char *inbox)
{
	const char *id = catalog_value_text(state->id);
	char url[CATALOG_URL_BYTES_MAX];
	struct catalog_value *file;
	int r = 0;

	for (size_t i = 0; catalog_id_check(id) == 0 && (file = file_at(state->work, i)) != NULL;
	     i++)
		if (is_uploaded(file) && !catalog_attached_read(id, file, NULL) &&
		    catalog_attached_url(inbox, id, catalog_value_get_text(file, UPLOAD), url) == 0)
			catalog_map_put(&r, file, "downloadURL", catalog_value_new_string(url));
	file = editor_form_tree_own(editor_form_files_sample(state));
	if (r == 0 && is_uploaded(file) && catalog_value_get(file, "downloadURL") != NULL)
		r = editor_form_tree_set(
			state->work, "extra", CATALOG_TERMS_SAMPLE,
			catalog_value_clone(catalog_value_get(file, "downloadURL")));
	return r;
}

/* --- questions and the view ------------------------------------------------------------- */

static bool has_link(const struct catalog_value *listing)
{
	const struct catalog_value *file;

	for (size_t i = 0; (file = file_at(listing, i)) != NULL; i++)
		if (!catalog_attached_is_sample(listing, file) &&
		    (is_uploaded(file) || catalog_scanned_url(file) != NULL ||
		     catalog_value_get(file, "accessService") != NULL))
			return true;
	return catalog_value_get(listing, "landingPage") != NULL;
}

/* A published dataset that never had a link stays editable, and may get a licence. */
static bool lacks_link(const struct catalog_value *work, const struct catalog_value *base)
{
	if (has_link(work) || !has_access(work, "open"))
		return false;
	if (base == NULL || has_link(base) || editor_form_files_is_closed(base, NULL))
		return true;
	return !has_access(base, "open") &&
	       !catalog_values_match(catalog_value_get(base, "accessRights"),
				     catalog_value_get(work, "accessRights"));
}

static const char *question_about_uploads(const struct editor_form_state *state,
					  const struct catalog_value *terms)
{
	const struct catalog_value *work = state->work, *file;

	for (size_t i = 0; (file = file_at(work, i)) != NULL; i++) {
		if (catalog_attached_is_sample(work, file) && !is_sample(state, file) &&
		    name_of(state, file, &(struct catalog_attached){0}) != NULL)
			return "sample";
		if (is_uploaded(file) && !catalog_attached_is_open(terms, file))
			return "access";
		if (is_uploaded(file) &&
		    strcmp(catalog_value_get_text(terms, "access"), "open") == 0 &&
		    catalog_value_get(work, "license") == NULL &&
		    catalog_value_get(file, "license") == NULL)
			return "licence";
	}
	return NULL;
}

const char *editor_form_files_question(const struct editor_form_state *state)
{
	struct catalog_value *terms;
	const char *question;

	if (editor_form_grid_any_unconfirmed(state->work))
		return "headings";
	terms = catalog_terms_read(state->work);
	question = question_about_uploads(state, terms);
	catalog_value_free(terms);
	return question == NULL && lacks_link(state->work, state->base) ? "link" : question;
}

/* Whether a table of the dataset shows all columns of a file. */
static bool is_in_table(const struct catalog_value *work, const struct catalog_value *file)
{
	for (size_t i = 0; table_at(work, i) != NULL; i++)
		if (editor_form_grid_covers(table_at(work, i), editor_form_grid_of(file)))
			return true;
	return false;
}

void editor_form_files_add(struct node_view *view, const struct editor_form_state *state,
			   struct editor_drafts *drafts, const char *draft)
{
	struct node_view *list = node_view_list(view, "attached");
	const struct catalog_value *sample = editor_form_files_sample(state), *file;

	node_view_flag(view, "is_split",
		       state->is_new && (table_at(state->work, 0) != NULL ||
					 editor_form_files_count(state) > 0));
	for (size_t i = 0; (file = file_at(state->work, i)) != NULL; i++) {
		struct catalog_scanned_digest digest = {0};
		struct catalog_scanned scan = {0};
		struct catalog_value *findings;
		struct catalog_attached room;
		const char *name = name_of(state, file, &room);
		struct node_view *item;

		if (name == NULL)
			continue;
		(void)catalog_scanned_read(file, &scan);     /* else the rows are not shown */
		(void)catalog_scanned_digest(file, &digest); /* an attached file has one */
		item = file == sample ? node_view_map(view, "attached_sample")
				      : node_view_map(list, NULL);
		node_view_text(item, "file", name);
		node_view_text(item, "file_label", catalog_attached_label(file, name));
		node_view_print(item, "index", "%zu", i);
		node_view_bytes(item, "size", catalog_value_get_int(file, "byteSize", 0));
		if (catalog_value_get(editor_form_grid_of(file), EDITOR_FORM_GRID_UNCONFIRMED) !=
		    NULL)
			scan.rows = 0; /* no row is the header yet */
		node_view_count(item, "row_count", scan.rows);
		node_view_flag(item, "stays",
			       !is_uploaded(file) &&
				       editor_form_files_is_closed(state->base, NULL));
		findings = editor_pending_findings(drafts, draft, digest.hex);
		node_view_flag(item, "may_choose", findings != NULL);
		editor_pending_add_sheets(item, findings);
		node_view_flag(item, "is_sample", file == sample);
		node_view_flag(item, "keeps_omitted",
			       editor_form_grid_omits(file) && scan.table != NULL &&
				       scan.dialect.delimiter[0] == '\0');
		if (file != sample || !is_in_table(state->work, file) ||
		    catalog_value_get(editor_form_grid_of(file), EDITOR_FORM_GRID_UNCONFIRMED) !=
			    NULL)
			editor_form_grid_add(item, editor_form_grid_of(file), digest.hex, file,
					     findings);
		catalog_value_free(findings);
	}
}
