#include "tools/editor/review/changes.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/model/columns.h"
#include "catalog/model/exact.h"
#include "catalog/model/listing.h"
#include "catalog/model/shown.h"
#include "catalog/model/translations.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/model/scanned.h"
#include "node/answer/brief.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/review/marks.h"
#include "tools/editor/review/wording.h"

#define BRIEF_BYTES   3000 /* of text, for one listing */
#define ENTRY_BYTES   60   /* counted for the markup of each label and value */
#define CONTEXT_BYTES 80   /* of unchanged text on each side of a change, in a brief view */
#define NAME_BYTES    80   /* of a part's name or a key, in a label */
#define MARKED_BYTES  24   /* shorter texts are read at a glance and get no marks */
#define MACHINE       '|'  /* before the tag of a machine translation; it sorts after all tags */
#define ODRL          "http://www.w3.org/ns/odrl/2/"
#define AUTHORITY     "http://publications.europa.eu/resource/authority/"

struct writer {
	struct node_page *page;
	struct node_view *list;
	size_t room_bytes; /* SIZE_MAX: no limit */
	bool is_abridged;
	bool is_in_scan;                      /* the current change is within scan results */
	const struct catalog_property *outer; /* of the whole value that is being added, or NULL */
};

const char *editor_changes_label(const struct node_page *page,
				 const struct catalog_property *property)
{
	return node_words_text(page->words, editor_wording_of(property).label);
}

/* Count len bytes against the limit.  Returns how many fit. */
static size_t spend(struct writer *writer, size_t len)
{
	if (len > writer->room_bytes) {
		len = writer->room_bytes;
		writer->is_abridged = true;
	}
	if (writer->room_bytes != SIZE_MAX)
		writer->room_bytes -= len;
	return len;
}

/* --- labels ------------------------------------------------------------------------------- */

bool editor_changes_is_in_languages(const struct catalog_property *property)
{
	return property != NULL && property->type >= CATALOG_PROPERTY_TITLE &&
	       property->type <= CATALOG_PROPERTY_KEYWORDS;
}

static const char *name_of_part(const struct node_page *page, const struct catalog_value *part)
{
	static const char *const keys[] = {"title",     "name", "email", "downloadURL",
					   "accessURL", "key",  "id"};
	const char *name = NULL;

	for (size_t i = 0; name == NULL && i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *value = catalog_value_get(part, keys[i]);

		name = catalog_value_type(value) == CATALOG_VALUE_MAP
			       ? catalog_listing_text(value, page->texts, NULL)
			       : catalog_value_text(value);
	}
	return name;
}

/* Add one step to a label such as "Files > Budget > Title > French". */
static void add_step(struct writer *writer, struct node_view *path,
		     const struct catalog_property *parent, const struct editor_diff_step *step)
{
	char room[NODE_LOCALE_NAME_BYTES];
	const char *name = step->key;
	const struct catalog_property *property = step->property;
	size_t len;

	if (name != NULL && name[0] == '/') /* an original value, such as "/issued" */
		property = catalog_property_find(CATALOG_PROPERTY_DATASET, name + 1);
	if (property != NULL) {
		node_view_text(path, NULL, editor_changes_label(writer->page, property));
		return;
	}
	if (name != NULL && parent == NULL &&
	    catalog_one_of_words(name, "columns fields name type description")) {
		node_page_label(writer->page, path, NULL,
				name[0] == 'c' || name[0] == 'f' ? NODE_WORDS("Columns")
				: name[0] == 'n'                 ? NODE_WORDS("Name")
				: name[0] == 't'                 ? NODE_WORDS("Type")
								 : NODE_WORDS("Description"));
		return;
	}
	if (name != NULL && name[0] == MACHINE && editor_changes_is_in_languages(parent)) {
		node_page_label(writer->page, path, NULL, NODE_WORDS("Machine translation"));
		name++;
	}
	if (name == NULL)
		name = name_of_part(writer->page, step->element);
	else if (strcmp(name, "und") ==
		 0) /* also in a column's description, which has no property */
		return;
	else if (editor_changes_is_in_languages(parent))
		name = node_names_of(writer->page, "language", name, room);
	if (name == NULL) {
		node_view_number(path, NULL, (int64_t)step->index + 1);
		return;
	}
	if (strncmp(name, ODRL, strlen(ODRL)) == 0)
		name += strlen(ODRL);
	/* A name is repeated for each value below it.  Keys differ at their end, as URLs do. */
	len = strlen(name);
	if (len <= NAME_BYTES)
		node_view_text(path, NULL, name);
	else if (step->key != NULL)
		node_view_print(path, NULL, "…%s",
				name + catalog_utf8_start(name, len - NAME_BYTES));
	else
		node_view_print(path, NULL, "%.*s…", (int)catalog_utf8_start(name, NAME_BYTES),
				name);
}

static bool is_in_scan(const struct writer *writer, const struct editor_diff_step *steps,
		       size_t depth)
{
	for (size_t i = 0; i < depth; i++)
		if (steps[i].key != NULL && strcmp(steps[i].key, CATALOG_SCANNED_KEY) == 0)
			return true;
	return writer->is_in_scan;
}

/* A scan's list "added" only names values that are shown themselves.  Removed columns are
 * counted with their file. */
static bool is_internal(const struct writer *writer, const struct editor_diff_step *steps,
			size_t depth)
{
	for (size_t i = 0; i < depth; i++)
		if (steps[i].key != NULL &&
		    (strcmp(steps[i].key, CATALOG_COLUMNS_REMOVED_KEY) == 0 ||
		     strcmp(steps[i].key, CATALOG_SHOWN_KEY) == 0))
			return true;
	return depth > 0 && steps[depth - 1].key != NULL &&
	       strcmp(steps[depth - 1].key, "added") == 0 && is_in_scan(writer, steps, depth);
}

/* The label of a key that fedcat itself stores in "extra" or in scan results, or NULL. */
static const char *own_label(const struct editor_diff_step *step, bool is_of_scan)
{
	static const char *const scan_keys[][2] = {
		{"date", NODE_WORDS("Date")},
		{"rows", NODE_WORDS("Rows")},
		{"size", NODE_WORDS("Size")},
		{"sha256", NODE_WORDS("Checksum")},
		{"dialect", NODE_WORDS("Format")},
		{"delimiter", NODE_WORDS("Separator")},
		{"encoding", NODE_WORDS("Encoding")},
		{"header_row", NODE_WORDS("Heading row")},
		{"table", NODE_WORDS("Table")},
		{"format", NODE_WORDS("Format")},
		{"sheet", NODE_WORDS("Sheet")},
		{"sheets", NODE_WORDS("Sheets")},
		{"blocked", NODE_WORDS("Preview")},
		{"headings", NODE_WORDS("Columns")},
		{"fields", NODE_WORDS("Columns")},
		{"hints", NODE_WORDS("Type")},
		{"decimal", NODE_WORDS("Decimal separator")},
		{"title_rows", NODE_WORDS("Rows above the headings")},
		{"width", NODE_WORDS("Cells in the first row")},
		{"extra_cells", NODE_WORDS("Cells without a heading")},
		{"error_cells", NODE_WORDS("Cells with errors")}};
	static const char *const keys[][2] = {
		{CATALOG_SCANNED_KEY, NODE_WORDS("Scan results")},
		{CATALOG_COLUMNS_KEY, NODE_WORDS("Columns")},
		{CATALOG_SHOWN_KEY, NODE_WORDS("Columns shown on the page")},
		{CATALOG_TERMS_FEE, NODE_WORDS("Fee")},
		{CATALOG_TERMS_SAMPLE, NODE_WORDS("Link to a sample")},
		{CATALOG_TERMS_CONTRACT, NODE_WORDS("Contract")},
		{CATALOG_TERMS_PERSONAL, NODE_WORDS("Personal data")},
		{CATALOG_TERMS_CLOSED, NODE_WORDS("Not available")},
	};

	for (size_t i = 0; step->key != NULL && i < COUNT(keys); i++)
		if (strcmp(step->key, keys[i][0]) == 0)
			return keys[i][1];
	for (size_t i = 0; is_of_scan && step->key != NULL && i < COUNT(scan_keys); i++)
		if (strcmp(step->key, scan_keys[i][0]) == 0)
			return scan_keys[i][1];
	return NULL;
}

const char *editor_changes_extra_label(const char *key)
{
	return own_label(&(struct editor_diff_step){.key = key}, false);
}

static bool is_extra(const struct editor_diff_step *step)
{
	return step->property != NULL && strcmp(step->property->name, "extra") == 0;
}

/* Whether step i is "schema" or the "extra" before it, in the path of a file's columns. */
static bool leads_to_columns(const struct editor_diff_step *steps, size_t i, size_t depth)
{
	i += is_extra(&steps[i]);
	return i + 1 < depth && steps[i].key != NULL && strcmp(steps[i].key, "schema") == 0 &&
	       steps[i + 1].key != NULL && strcmp(steps[i + 1].key, "fields") == 0;
}

/* Add "path", which starts in a value of `property`, or with NULL in the listing.  Returns the
 * property that gives the values at its end their type, or NULL. */
static const struct catalog_property *add_path(struct writer *writer, struct node_view *view,
					       const struct catalog_property *property,
					       const struct editor_diff_step *steps, size_t depth)
{
	struct node_view *path = node_view_list(view, "path");

	for (size_t i = 0; i < depth; i++) {
		bool is_of_scan = is_in_scan(writer, steps, i);
		const char *label = i == 0 || is_of_scan || is_extra(&steps[i - 1])
					    ? own_label(&steps[i], is_of_scan)
					    : NULL;

		if (label != NULL)
			node_page_label(writer->page, path, NULL, label);
		else if (!leads_to_columns(steps, i, depth) &&
			 (i + 1 == depth || !is_extra(&steps[i]) ||
			  own_label(&steps[i + 1], false) == NULL))
			add_step(writer, path, property, &steps[i]);
		(void)spend(writer, ENTRY_BYTES); /* a label is never cut */
		if (steps[i].key != NULL)
			property = steps[i].property;
	}
	return property;
}

/* --- values ------------------------------------------------------------------------------- */

static void add_run(struct writer *writer, struct node_view *runs, const char *text, size_t len,
		    bool is_marked)
{
	size_t fitting = spend(writer, len);
	struct node_view *run;

	if (fitting == 0)
		return;
	run = node_view_map(runs, NULL);
	node_view_text_n(run, "text", text,
			 fitting < len ? catalog_utf8_start(text, fitting) : len);
	node_view_flag(run, "marked", is_marked);
	node_view_flag(run, "cut", fitting < len);
}

/* Add unchanged text.  A brief view keeps only the parts that are next to a change. */
static void add_context(struct writer *writer, struct node_view *runs, const char *text, size_t len,
			bool is_first, bool is_last)
{
	size_t tail;

	if (writer->room_bytes == SIZE_MAX || len <= (size_t)3 * CONTEXT_BYTES) {
		add_run(writer, runs, text, len, false);
		return;
	}
	tail = catalog_utf8_start(text, len - CONTEXT_BYTES);
	if (!is_first || is_last)
		add_run(writer, runs, text, catalog_utf8_start(text, CONTEXT_BYTES), false);
	add_run(writer, runs, " … ", strlen(" … "), false);
	if (!is_last)
		add_run(writer, runs, text + tail, len - tail, false);
}

static void add_marked(struct writer *writer, struct node_view *runs, struct catalog_span span,
		       const struct editor_marks *marks)
{
	const char *text = (const char *)span.bytes;
	size_t at = 0;

	for (size_t i = 0; i < marks->count; i++) {
		size_t begin = marks->ranges[i].begin, end = marks->ranges[i].end;

		add_context(writer, runs, text + at, begin - at, i == 0, false);
		add_run(writer, runs, text + begin, end - begin, true);
		at = end;
	}
	add_context(writer, runs, text + at, span.len - at, marks->count == 0, true);
}

/* Whether a name differs from its code only in case and hyphens, as "CC BY 4.0" does. */
static bool repeats(const char *name, const char *code)
{
	for (; *name != '\0'; name++, code++)
		if (tolower((unsigned char)*name) != tolower((unsigned char)*code) &&
		    (*name != ' ' || *code != '-'))
			return false;
	return *code == '\0';
}

/* The name of a code or URL from a vocabulary; "" if it has none. */
static const char *name_of_code(struct node_page *page, const struct catalog_property *property,
				const char *text, char room[NODE_LOCALE_NAME_BYTES])
{
	static const char *const facets[CATALOG_PROPERTY_TYPES] = {
		[CATALOG_PROPERTY_ACCESS] = "access",
		[CATALOG_PROPERTY_LANGUAGE] = "language",
		[CATALOG_PROPERTY_COUNTRY] = "country",
	};
	const char *name = text, *term;

	static_assert(CATALOG_CONCEPT_NAME_BYTES <= NODE_LOCALE_NAME_BYTES, "room holds both");
	if (property == NULL)
		return "";
	if (property->type == CATALOG_PROPERTY_FREQUENCY &&
	    (term = catalog_frequency_find(text, strlen(text))) != NULL)
		name = node_names_update_phrase(page, term);
	else if (property->type == CATALOG_PROPERTY_LICENCE)
		name = editor_form_choices_name(page, property->type, text, room);
	else if (facets[property->type] != NULL)
		name = node_names_of(page, facets[property->type], text, room);
	else if (property->type == CATALOG_PROPERTY_THEME && catalog_concept_name(text, room) == 0)
		name = node_words_text(page->words, room);
	return name == NULL || repeats(name, text) ? "" : name;
}

/* Add a line for a value.  Anything but text is written as JSON. */
static void add_value(struct writer *writer, struct node_view *line,
		      const struct catalog_property *property, const struct catalog_value *value,
		      const struct editor_marks *marks)
{
	struct catalog_span text = {(const uint8_t *)catalog_value_text(value), 0};
	struct node_view *runs = node_view_list(line, "runs");
	struct catalog_buffer json = {0};
	char room[NODE_LOCALE_NAME_BYTES];
	const char *name =
		catalog_value_text_len(value) > 0
			? name_of_code(writer->page, property, catalog_value_text(value), room)
			: "";

	/* The name of a standard term says all that its URL does. */
	if (name[0] != '\0' &&
	    strncmp(catalog_value_text(value), AUTHORITY, strlen(AUTHORITY)) == 0) {
		text.bytes = (const uint8_t *)name;
		name = "";
		marks = NULL;
	}
	if (catalog_value_type(value) == CATALOG_VALUE_BOOL)
		text.bytes = (const uint8_t *)node_words_text(
			writer->page->words,
			catalog_value_bool(value) ? NODE_WORDS("Yes") : NODE_WORDS("No"));
	if (text.bytes != NULL)
		text.len = strlen((const char *)text.bytes);
	node_view_text(line, "meaning", name);
	if (text.len == 0) {
		if (catalog_json_write(value, CATALOG_JSON_COMPACT, &json) != 0)
			node_view_fail(line);
		text = catalog_buffer_span(&json);
	}
	if (marks != NULL)
		add_marked(writer, runs, text, marks);
	else
		add_run(writer, runs, (const char *)text.bytes, text.len, false);
	catalog_buffer_close(&json);
}

/* Add a line for each text in a value, with its path within the value as a label. */
static void add_lines(struct writer *writer, struct node_view *lines,
		      const struct catalog_property *property, const struct catalog_value *value,
		      struct editor_diff_step *steps, size_t depth)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	bool is_class = is_map && property != NULL && property->type < CATALOG_PROPERTY_CLASSES;
	enum catalog_value_type first = catalog_value_type(catalog_value_first(value));
	struct node_view *line;

	if (is_internal(writer, steps, depth))
		return;
	if (catalog_value_count(value) == 0 ||
	    (!is_map && first != CATALOG_VALUE_STRING && first != CATALOG_VALUE_MAP)) {
		if (spend(writer, ENTRY_BYTES) == 0)
			return;
		line = node_view_map(lines, NULL);
		(void)add_path(writer, line, writer->outer, steps,
			       depth); /* the property is known */
		add_value(writer, line, property, value, NULL);
		return;
	}
	if (is_class)
		for (const struct catalog_property *field =
			     catalog_property_table[property->type].properties;
		     field->name != NULL; field++) {
			steps[depth] =
				(struct editor_diff_step){.key = field->name, .property = field};
			if (catalog_value_get(value, field->name) != NULL)
				add_lines(writer, lines, field,
					  catalog_value_get(value, field->name), steps, depth + 1);
		}
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child =
			catalog_value_at(value, i, is_map ? &key : NULL);

		steps[depth] = (struct editor_diff_step){.key = key};
		if (!is_class || catalog_property_find(property->type, key) == NULL)
			add_lines(writer, lines, is_map ? NULL : property, child, steps,
				  depth + is_map);
	}
}

/* If words were only added or only removed, give the other text empty marks at the same places, so
 * that a brief view shows the same passages of both. */
static void mirror_marks(const struct editor_marks *marks, struct editor_marks *other)
{
	size_t skipped = 0;

	if (other->count > 0)
		return;
	for (; other->count < marks->count; other->count++) {
		size_t i = other->count;

		other->ranges[i].begin = other->ranges[i].end = marks->ranges[i].begin - skipped;
		skipped += marks->ranges[i].end - marks->ranges[i].begin;
	}
}

/* Find the changed words if one long text replaces another.  Returns 0, -ENOENT, -ENOMEM. */
static int find_marks(const struct editor_diff_change *change, struct editor_marks ret_marks[2])
{
	const char *old, *new;
	int r;

	if (change->removed.count != 1 || change->added.count != 1)
		return -ENOENT;
	old = catalog_value_text(change->removed.values[0]);
	new = catalog_value_text(change->added.values[0]);
	if (old == NULL || new == NULL || *old == '\0' || *new == '\0' ||
	    (strlen(old) < MARKED_BYTES && strlen(new) < MARKED_BYTES))
		return -ENOENT;
	r = editor_marks_find((struct catalog_span[]){{(const uint8_t *)old, strlen(old)},
						      {(const uint8_t *)new, strlen(new)}},
			      ret_marks);
	for (size_t side = 0; r == 0 && side < 2; side++)
		mirror_marks(&ret_marks[side], &ret_marks[1 - side]);
	return r;
}

static int add_change(void *context, const struct editor_diff_change *change)
{
	const struct editor_diff_values sides[] = {change->removed, change->added};
	struct editor_diff_step steps[CATALOG_VALUE_DEPTH_MAX + 1];
	const struct catalog_property *property;
	struct writer *writer = context;
	struct editor_marks marks[2];
	struct node_view *view;
	int r;

	writer->is_in_scan = false;
	if (is_internal(writer, change->steps, change->depth))
		return 0;
	if (spend(writer, ENTRY_BYTES) < ENTRY_BYTES)
		return -ECANCELED;
	view = node_view_map(writer->list, NULL);
	property = writer->outer = add_path(writer, view, NULL, change->steps, change->depth);
	writer->is_in_scan = is_in_scan(writer, change->steps, change->depth);
	r = find_marks(change, marks);
	node_view_flag(view, "by_words", r == 0);
	for (size_t side = 0; side < 2; side++) {
		struct node_view *values = node_view_list(view, side == 0 ? "removed" : "added");
		/* The old value leaves room for the new one. */
		size_t reserve = side == 0 && sides[1].count > 0 && writer->room_bytes != SIZE_MAX
					 ? writer->room_bytes / 2
					 : 0;

		writer->room_bytes -= reserve;
		for (size_t i = 0; i < sides[side].count && spend(writer, 1) > 0; i++) {
			struct node_view *lines =
				node_view_list(node_view_map(values, NULL), "lines");
			struct node_view *line = r == 0 ? node_view_map(lines, NULL) : NULL;

			node_view_flag(line, "path", false);
			if (r == 0)
				add_value(writer, line, property, sides[side].values[i],
					  &marks[side]);
			else
				add_lines(writer, lines, property, sides[side].values[i], steps, 0);
		}
		writer->room_bytes += reserve;
	}
	return r == -ENOENT ? 0 : r;
}

void editor_changes_add_value(struct node_page *page, struct node_view *view,
			      const struct catalog_property *property,
			      const struct catalog_value *value)
{
	struct writer writer = {page,    node_view_list(view, "lines"), SIZE_MAX, false, false,
				property};
	struct editor_diff_step steps[CATALOG_VALUE_DEPTH_MAX + 1];

	if (value != NULL)
		add_lines(&writer, writer.list, property, value, steps, 0);
}

/* If *listing has machine translations, replace it with a copy that has them beside their
 * originals. The caller owns *ret_copy, also on failure. */
static int move_translations(const struct catalog_value **listing, struct catalog_value **ret_copy)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	char path[64];
	int r;

	if (!catalog_translations_any(*listing))
		return 0;
	*ret_copy = catalog_value_clone(*listing);
	r = *ret_copy == NULL ? -ENOMEM : catalog_translations_strip(*ret_copy);
	for (size_t p = 0; p < COUNT(catalog_translations_properties); p++) {
		const char *property = catalog_translations_properties[p];
		size_t count = catalog_translations_read(*listing, property, all);

		for (size_t i = 0; r == 0 && i < count; i++) {
			snprintf(path, sizeof path, "/%s/%c%s", property, MACHINE, all[i].to);
			r = catalog_exact_put(*ret_copy, path, all[i].text);
		}
	}
	*listing = *ret_copy;
	return r;
}

void editor_changes_add(struct node_page *page, struct node_view *view,
			const struct catalog_value *before, const struct catalog_value *after,
			enum editor_changes_detail detail)
{
	struct writer writer = {page,
				node_view_list(view, "changes"),
				detail == EDITOR_CHANGES_BRIEF ? BRIEF_BYTES : SIZE_MAX,
				false,
				false,
				NULL};
	struct catalog_value *old = NULL, *new = NULL;
	int r = move_translations(&before, &old);

	if (r == 0)
		r = move_translations(&after, &new);
	if (r == 0)
		r = editor_diff(before, after, add_change, &writer);
	catalog_value_free(old);
	catalog_value_free(new);
	if (r != 0 && r != -ECANCELED)
		node_view_fail(view);
	node_view_flag(view, "abridged", writer.is_abridged);
}

void editor_changes_add_terms(struct node_page *page, struct node_view *view,
			      const struct catalog_value *listing)
{
	struct catalog_value *use = node_brief_use(listing);

	if (use == NULL)
		node_view_fail(view);
	node_terms_add_statement(page, view, use, listing);
	catalog_value_free(use);
}
