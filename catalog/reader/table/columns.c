#include "catalog/reader/table/columns.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/quote.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/format/build/hidden.h"
#include "catalog/format/text/redirect.h"
#include "catalog/format/text/relative.h"
#include "catalog/format/text/text.h"
#include "catalog/reader/core/dates.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/cell/placeholder.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/guess.h"
#include "catalog/reader/header/names.h"
#include "catalog/reader/header/unit.h"
#include "catalog/reader/table/layout.h"
#include "catalog/reader/table/listopad.h"
#include "catalog/reader/table/order.h"
#include "catalog/reader/table/resources.h"
#include "catalog/reader/table/rules.h"
#include "catalog/reader/table/sizes.h"
#include "catalog/reader/table/term_columns.h"
#include "catalog/reader/table/withheld.h"
#include "catalog/reader/table/words.h"
#include "catalog/vocabulary/frequency.h"

extern const struct catalog_wordlist catalog_list_headings_preferred,
	catalog_list_headings_form_columns, catalog_list_headings_form_times,
	catalog_list_signs_contact;

#define SPACE       " \t\r\n"
#define LETTERS     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define COUNTED_MIN 3  /* rows that show that a column counts them */
#define FALLS_SHARE 4  /* one of so many rows may have been moved */
#define GAP_MAX     10 /* how far the last number of a short table may be from the rows' */

/* --- notes about a column --------------------------------------------------------------------- */

/* The report's notes about a column. */

static void tell(const struct catalog_reader_column *column,
		 const struct catalog_reader_options *options, const char *kind, const char *code,
		 const char *text)
{
	catalog_reader_sink_note(options, kind, column->name, code, "%s", text);
}

/* Report a release column that leaves rows undecided.  Returns whether it is one. */
static bool tell_unclear_release(const struct catalog_reader_column *column,
				 const struct catalog_reader_options *options)
{
	char text[200];

	if (column->is_release_unclear && column->answers > 0) {
		tell(column, options, "column", "unclear",
		     "column not used to decide which rows are public, because its heading is "
		     "ambiguous; if it should decide, rename it to \"Publish\" or "
		     "\"Confidential\"");
		return true;
	}
	if (column->non_answers == 0 || column->header.property != NULL ||
	    (column->answers == 0 && column->is_release_likely) ||
	    (column->release != CATALOG_READER_RELEASE_PUBLISH &&
	     column->release != CATALOG_READER_RELEASE_PUBLIC &&
	     column->release != CATALOG_READER_RELEASE_SECRET))
		return false;
	snprintf(text, sizeof text,
		 "%zu row%s not withheld by this column, because the cell is neither yes nor no; "
		 "write \"yes\" or \"no\" in each cell",
		 column->non_answers, column->non_answers == 1 ? "" : "s");
	tell(column, options, "column", "undecided", text);
	return true;
}

/* Report a column that holds rows until the user decides what it means. */
static void tell_undecided(const struct catalog_reader_column *column,
			   const struct catalog_reader_options *options)
{
	char text[2 * CATALOG_QUOTE_WORD_BYTES + 200];
	char decides[CATALOG_QUOTE_WORD_BYTES], ignored[CATALOG_QUOTE_WORD_BYTES];
	const char *name = strpbrk(column->name, "\r\n") == NULL ? column->name : column->key;
	bool has_marks =
		column->has_mark && !column->has_other_than_mark && !column->is_release_likely;

	if (column->gate != CATALOG_READER_GATE_UNDECIDED ||
	    column->release == CATALOG_READER_RELEASE_OPEN ||
	    !(column->has_secrets || has_marks || (column->has_tick && column->has_x)))
		return;
	(void)snprintf(text, sizeof text,
		       "new and changed rows that this column may mark as not public are held; use "
		       "--map %s to let it withdraw listings, or --map %s to "
		       "ignore it and publish these rows",
		       catalog_quote_word(decides, "%s=visibility", name),
		       catalog_quote_word(ignored, "%s=none", name));
	tell(column, options, "column", "doubtful", text);
}

/* What a column as a whole was taken for. */
static void tell_column(const struct catalog_reader_column *column,
			const struct catalog_reader_options *options)
{
	enum catalog_reader_hidden reason;

	if (column->is_internal && !column->is_mapped) {
		tell(column, options, "column", "internal",
		     "column skipped because its heading marks it as internal; use --map "
		     "'COLUMN=extra' to publish it");
		return;
	}
	if (column->is_hidden && column->has_cells &&
	    column->release == CATALOG_READER_RELEASE_NONE)
		tell(column, options, "column", "hidden",
		     "hidden column skipped; to publish it, unhide it in the workbook or use "
		     "--include hidden");
	if (column->is_left_out && !column->is_mapped && !column->is_hidden && !column->is_omitted)
		tell(column, options, "column", "skipped",
		     column->is_tally ? "column skipped because it contains usage statistics, such "
					"as views or downloads"
				      : "column skipped because it contains row numbers");
	if (column->is_unit)
		return;
	if (!tell_unclear_release(column, options) && column->header.property == NULL &&
	    !column->is_left_out &&
	    (column->release == CATALOG_READER_RELEASE_NONE || column->has_other_than_answers) &&
	    catalog_reader_hidden_named(column->name, &reason) != 0 && /* "private" */
	    (column->has_name || column->has_cells))
		tell(column, options, "column", "unknown",
		     "column not recognised and kept under its own name; use --map "
		     "'COLUMN=property' to assign a property");
	if (column->is_guessed && column->header.property == catalog_reader_property_named("title"))
		tell(column, options, "column", "guessed",
		     "column not recognised, but read as the title because of its position; use "
		     "--map 'COLUMN=title' to select the title column");
	else if (column->is_guessed && column->header.property != NULL)
		tell(column, options, "column", "guessed",
		     column->header.property->kind == CATALOG_READER_PROPERTY_LINK
			     ? "column not recognised, but read as links because it contains URLs; "
			       "use --map 'COLUMN=property' to assign another property"
			     : "column not recognised, but read as the contact because it contains "
			       "email addresses; use --map 'COLUMN=property' to assign another "
			       "property");
}

/* Which of its cells were left out. */
static void tell_cells(const struct catalog_reader_columns *columns,
		       const struct catalog_reader_column *column,
		       const struct catalog_reader_options *options)
{
	const struct catalog_reader_column_dates *short_dates =
		&column->dates[CATALOG_READER_YEAR_SHORT];
	size_t unclear = catalog_reader_order_unclear(column);
	char text[400];

	if (unclear > 0) {
		snprintf(text, sizeof text,
			 "%zu date%s such as %s omitted because the order of day and month is "
			 "ambiguous; write dates as YYYY-MM-DD",
			 unclear, unclear == 1 ? "" : "s",
			 catalog_reader_order_dates(column)->example);
		tell(column, options, "dates", "ambiguous", text);
	}
	if (short_dates->is_assumed) {
		snprintf(
			text, sizeof text,
			"dates such as %s read with the two-digit year %s; if this is wrong, write "
			"dates as YYYY-MM-DD",
			short_dates->example,
			short_dates->order == CATALOG_DATE_ORDER_YEAR ? "first" : "last");
		tell(column, options, "dates", "short-year", text);
	}
	if (column->cut_numbers > 0) {
		const char *them = column->cut_numbers == 1 ? "it" : "them";

		snprintf(text, sizeof text,
			 "%zu number%s such as 1.2E+12 omitted because a spreadsheet program has "
			 "rounded %s; format the column as text and enter %s again",
			 column->cut_numbers, column->cut_numbers == 1 ? "" : "s", them, them);
		tell(column, options, "column", "rounded", text);
	}
	if (column->relative_links > 0 && columns->base_url == NULL) {
		snprintf(text, sizeof text,
			 "%zu relative link%s omitted; use --base URL to set the location of the "
			 "files",
			 column->relative_links, column->relative_links == 1 ? "" : "s");
		tell(column, options, "links", "relative", text);
	}
}

/* Report an unrecognised, guessed or omitted column, and any such values in it, to options->noted,
 * which must be set. */
static void notes_report(const struct catalog_reader_columns *columns,
			 const struct catalog_reader_column *column,
			 const struct catalog_reader_options *options)
{
	if (!options->is_closed)
		tell_column(column, options);
	tell_undecided(column, options);
	tell_cells(columns, column, options);
	catalog_reader_listopad_note(columns, column, options);
}

/* --- the header ------------------------------------------------------------------------ */

/* Append text with "?" for each byte that is none. */
static int append_readable(const char *text, struct catalog_buffer *buffer)
{
	size_t len = strlen(text);
	int r = 0;

	for (size_t i = 0; r == 0 && i < len;) {
		uint32_t character;
		int used = catalog_utf8_next(text + i, len - i, &character);

		r = used < 0 ? catalog_buffer_append(buffer, "?", 1)
			     : catalog_buffer_append(buffer, text + i, (size_t)used);
		i += used < 0 ? 1 : (size_t)used;
	}
	return r;
}

/* Copy the name without white space around it, cut before a character that does not fit.  Returns
 * 0, -ENOMEM. */
static int read_name(struct catalog_reader_column *column, const char *text, size_t i)
{
	struct catalog_buffer name = {0};
	size_t len;
	int r = append_readable(text, &name);

	if (r == 0)
		r = catalog_buffer_append(&name, "", 1);
	if (r != 0) {
		catalog_buffer_close(&name);
		return r;
	}
	text = (const char *)name.bytes;
	text += strspn(text, SPACE);
	len = catalog_trim_end(text, strlen(text), SPACE);
	while (len >= sizeof column->name || (len > 0 && ((unsigned char)text[len] & 0xc0) == 0x80))
		len--;
	memcpy(column->name, text, len);
	column->name[len] = '\0';
	column->has_name = len > 0;
	if (len == 0)
		snprintf(column->name, sizeof column->name, "column %zu", i + 1);
	catalog_buffer_close(&name);
	return 0;
}

/* What the caller says that a column means: the last that does counts. */
static bool read_map(const struct catalog_reader_columns *columns,
		     struct catalog_reader_column *column,
		     const struct catalog_reader_options *options)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1], name[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(column->name, strlen(column->name), normal);
	for (size_t i = options->map_count; i > 0; i--) {
		const char *map = options->maps[i - 1], *equals = strrchr(map, '=');

		if (equals == NULL)
			continue;
		catalog_heading_normalise(map, (size_t)(equals - map), name);
		if (strcmp(normal, name) != 0 &&
		    (strncmp(map, column->key, (size_t)(equals - map)) != 0 ||
		     column->key[equals - map] != '\0'))
			continue;
		if (!catalog_one_of_words(equals + 1, "omit none") &&
		    catalog_reader_layout_is_for_twin(columns, column, map, (size_t)(equals - map)))
			continue;
		catalog_reader_property_read_mapped(equals + 1, &column->header);
		column->is_visibility = strcmp(equals + 1, "visibility") == 0;
		column->is_extra = strcmp(equals + 1, "extra") == 0;
		column->is_omitted = strcmp(equals + 1, "omit") == 0;
		column->is_left_out = column->is_omitted || strcmp(equals + 1, "none") == 0;
		return true;
	}
	return false;
}

/* Whether two columns are for the same single value. */
static bool collide(const struct catalog_reader_header *a, const struct catalog_reader_header *b)
{
	return a->property != NULL && a->property == b->property && a->number == b->number &&
	       strcmp(a->language, b->language) == 0 &&
	       (a->property->split == CATALOG_READER_PROPERTY_ONE ||
		a->property->part == CATALOG_READER_PROPERTY_DISTRIBUTION);
}

/* Whether a column is called as its property is, "dct:issued", or so that it is meant for people
 * ("displayName" beside "name") or for other institutions ("idno" beside "id"). */
static bool has_own_name(const struct catalog_reader_column *column)
{
	const struct catalog_reader_property *property = column->header.property;
	const char *tail = strpbrk(column->name, ".:");

	if (property == NULL)
		return false;
	tail = tail == NULL || property->part != CATALOG_READER_PROPERTY_DATASET ? column->name
										 : tail + 1;
	return strcasecmp(column->name, property->name) == 0 ||
	       strcasecmp(tail, property->name) == 0 || strcasecmp(tail, property->key) == 0 ||
	       catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_headings_preferred);
}

/* Of columns for the same single value the one that has the property's own name counts first
 * ("title" beside "name"), then the others from left to right. */
static bool precedes(const struct catalog_reader_columns *columns, size_t a, size_t b)
{
	bool is_own = has_own_name(&columns->columns[a]);

	return is_own == has_own_name(&columns->columns[b]) ? a < b : is_own;
}

/* Find the next better column of each, which knows the one that is better still. */
static void rank(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_property *field = catalog_reader_property_named("column.name");

	columns->has_fields = false;
	for (size_t i = 0; i < columns->count; i++) {
		size_t better = CATALOG_READER_COLUMNS_NONE;

		columns->has_fields |= columns->columns[i].header.property == field;
		for (size_t k = 0; k < columns->count; k++)
			if (collide(&columns->columns[i].header, &columns->columns[k].header) &&
			    precedes(columns, k, i) &&
			    (better == CATALOG_READER_COLUMNS_NONE || precedes(columns, better, k)))
				better = k;
		columns->columns[i].better = better;
	}
}

/* The texts above the header's cells, each of which counts up to the next: one alone is a title. */
static void read_groups(struct catalog_reader_columns *columns, const struct catalog_value *above)
{
	const char *group = NULL, *first = NULL;
	char room[32];
	bool has_groups = false;

	for (size_t i = 0; i < columns->count; i++) {
		const char *text = catalog_reader_columns_cell(above, i, room);

		if (first == NULL)
			first = text;
		has_groups = has_groups || (text != NULL && strcmp(text, first) != 0);
	}
	for (size_t i = 0; has_groups && i < columns->count; i++) {
		const char *text = catalog_reader_columns_cell(above, i, room);

		group = text != NULL ? text : group;
		columns->columns[i].is_below_contact =
			group != NULL &&
			catalog_reader_words_has(group, &catalog_list_signs_contact);
		if (group != NULL && !columns->columns[i].is_mapped)
			catalog_reader_property_read_below(group, &columns->columns[i].header);
	}
}

bool catalog_reader_columns_is(const struct catalog_reader_column *column, const char *targets)
{
	return column->header.property != NULL &&
	       catalog_one_of_words(column->header.property->name, targets);
}

static bool is_title(const struct catalog_reader_column *column)
{
	return catalog_reader_columns_is(column, "title");
}

/* ODK, KoBoToolbox and the like note when somebody filled the form in, as "start" and "end": that
 * is no period of a dataset. */
static void leave_out_filling(struct catalog_reader_columns *columns)
{
	bool is_form = false;

	for (size_t i = 0; i < columns->count && !is_form; i++)
		is_form = catalog_reader_names_is_among(columns->columns[i].name,
							strlen(columns->columns[i].name),
							&catalog_list_headings_form_columns);
	for (size_t i = 0; i < columns->count && is_form; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (!column->is_mapped &&
		    catalog_reader_names_is_among(column->name, strlen(column->name),
						  &catalog_list_headings_form_times))
			column->header = (struct catalog_reader_header){.property = NULL};
	}
}

/* Read what its heading says of column i. */
static void read_header(struct catalog_reader_columns *columns, size_t i,
			const struct catalog_reader_options *options)
{
	struct catalog_reader_column *column = &columns->columns[i];

	column->is_mapped = !options->is_closed && read_map(columns, column, options);
	/* Google Sheets writes the number of each row into a page, that of the header too. */
	if (column->has_name && strspn(column->name, "0123456789") == strlen(column->name))
		column->counted = strtoul(column->name, NULL, 10);
	if (!column->is_mapped && column->has_name)
		catalog_reader_property_read(column->name, &column->header);
	if ((!column->is_mapped || column->is_omitted || column->is_extra) && column->has_name)
		column->release = catalog_reader_release_column(column->name);
	column->may_have_units = !column->is_mapped && catalog_reader_unit_is_heading(column->name);
}

/* A ban must not be lost, so a column of a purpose is read even without a source. */
static void find_purpose(struct catalog_reader_column *column)
{
	const char *target = catalog_reader_term_columns_target(column);

	if (target != NULL && strchr(target, '.') != NULL)
		column->header = (struct catalog_reader_header){
			.property = catalog_reader_property_named(target)};
}

/* Apply what follows from the final targets. */
static void follow_targets(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		column->is_likely_rights |= catalog_reader_term_columns_is(column);
		if (columns->options->rows == CATALOG_READER_ROWS_FILE &&
		    columns->options->group_column == NULL && columns->group == 0 &&
		    is_title(column))
			columns->group = i + 1;
	}
}

int catalog_reader_columns_new(const struct catalog_value *cells, const struct catalog_value *above,
			       const struct catalog_reader_options *options,
			       struct catalog_reader_columns **ret_columns)
{
	struct catalog_reader_columns *columns;
	size_t count = catalog_value_count(cells);
	bool has_title = false;

	if (count > CATALOG_READER_ROWS_CELLS_MAX)
		return -E2BIG;
	columns = calloc(1, sizeof *columns);
	if (columns == NULL)
		return -ENOMEM;
	columns->count = count;
	columns->options = options;
	columns->base_url = options->base_url;
	for (size_t i = 0; i < count; i++) {
		char room[32];
		const char *text = catalog_reader_columns_cell(cells, i, room);

		if (read_name(&columns->columns[i], text != NULL ? text : "", i) != 0) {
			catalog_reader_columns_free(columns);
			return -ENOMEM;
		}
		catalog_reader_layout_key(columns, i);
	}
	for (size_t i = 0; i < count; i++)
		read_header(columns, i, options);
	leave_out_filling(columns);
	catalog_reader_guess_list(columns);
	if (above != NULL)
		read_groups(columns, above);
	catalog_reader_resources_find(columns);
	catalog_reader_fields_find(columns);
	for (size_t i = 0; i < count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property == NULL)
			continue;
		if (column->header.property->kind == CATALOG_READER_PROPERTY_SIZE)
			column->unit = catalog_reader_unit_in(column->name);
		/* "Dataset 1", "Dataset 2" above a table on its side say it once. */
		columns->known += !column->header.is_phrase &&
				  !(has_title && column->header.number > 1 && is_title(column));
		has_title = has_title || is_title(column);
	}
	if (has_title && columns->known == 0)
		columns->known = 1;
	columns->has_title = has_title;
	catalog_reader_rules_names(columns);
	if (!columns->has_title)
		columns->known = 0;
	for (size_t i = 0; i < count; i++) {
		catalog_reader_withheld_classify(&columns->columns[i]);
		find_purpose(&columns->columns[i]);
	}
	catalog_reader_layout_apply(columns, options);
	follow_targets(columns);
	rank(columns);
	*ret_columns = columns;
	return 0;
}

void catalog_reader_columns_hide(struct catalog_reader_columns *columns,
				 bool (*hides)(void *arg, size_t column), void *arg)
{
	bool shows_title = false;

	for (size_t i = 0; i < columns->count; i++)
		shows_title = shows_title || (is_title(&columns->columns[i]) && !hides(arg, i));
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (!hides(arg, i) || column->is_mapped || (is_title(column) && !shows_title) ||
		    catalog_reader_columns_is(column, "identifier") ||
		    catalog_reader_term_columns_is(column))
			continue;
		column->header = (struct catalog_reader_header){.property = NULL};
		column->is_hidden = column->is_left_out = true;
	}
	rank(columns);
}

void catalog_reader_columns_free(struct catalog_reader_columns *columns)
{
	free(columns);
}

/* --- cells ----------------------------------------------------------------------------- */

const char *catalog_reader_columns_cell(const struct catalog_value *cells, size_t i, char room[32])
{
	const char *text =
		i < catalog_value_count(cells)
			? catalog_reader_build_text(catalog_value_at(cells, i, NULL), room)
			: NULL;

	if (text == NULL || (unsigned char)*text > ' ')
		return text;
	return text[strspn(text, SPACE)] == '\0' ? NULL : text;
}

/* The text of a link, which may lead elsewhere; NULL if there is no memory. */
static struct catalog_value *make_target(struct catalog_span url)
{
	struct catalog_value *text = catalog_value_new_string_n((const char *)url.bytes, url.len);
	struct catalog_buffer target = {0};
	int r = text == NULL ? -ENOMEM
			     : catalog_reader_redirect_find(catalog_value_text(text), &target);

	if (r != -ENOENT) {
		catalog_value_free(text);
		text = r == 0 ? catalog_value_new_string((const char *)target.bytes) : NULL;
	}
	catalog_buffer_close(&target);
	return text;
}

struct catalog_value *catalog_reader_columns_link(struct catalog_value *text,
						  struct catalog_span url)
{
	struct catalog_value *map = catalog_map_of("@value", text);

	catalog_map_value(&map, "@id", make_target(url));
	return map;
}

struct catalog_value *catalog_reader_columns_strike(struct catalog_value *cell)
{
	if (catalog_value_type(cell) == CATALOG_VALUE_STRING)
		cell = catalog_map_of("@value", cell);
	catalog_map_bool(&cell, "@struck", true);
	return cell;
}

bool catalog_reader_columns_is_struck(const struct catalog_value *cells, size_t i)
{
	return i < catalog_value_count(cells) &&
	       catalog_value_get(catalog_value_at(cells, i, NULL), "@struck") != NULL;
}

const char *catalog_reader_columns_linked(const struct catalog_value *cells, size_t i)
{
	const char *link = i < catalog_value_count(cells)
				   ? catalog_value_text(catalog_value_get(
					     catalog_value_at(cells, i, NULL), "@id"))
				   : NULL;

	return link != NULL && strncasecmp(link, "http", 4) == 0 ? link : NULL;
}

/* Every cell is tested several times, so most names are told apart without a call. */
static inline bool has_name(const struct catalog_reader_property *property, const char *name)
{
	return property->name[0] == name[0] && strcmp(property->name, name) == 0;
}

static bool is_placeholder(const struct catalog_reader_property *property, const char *text)
{
	if (has_name(property, "temporal.end") && catalog_reader_placeholder_is_to_come(text))
		return true;
	/* In a column of places NA is Namibia, and a field may be called "na" or "unknown". */
	if (has_name(property, "spatial") ||
	    (has_name(property, "column.name") && text[strspn(text, LETTERS)] == '\0'))
		return false;
	return catalog_reader_placeholder_is(text) ||
	       ((has_name(property, "identifier") || has_name(property, "identifier.doi")) &&
		(catalog_reader_placeholder_is_awaited(text) ||
		 catalog_reader_placeholder_is_cut(text)));
}

static const char *second_text(const struct catalog_value *cells, size_t i, const char *key)
{
	return i < catalog_value_count(cells) ? catalog_value_text(catalog_value_get(
							catalog_value_at(cells, i, NULL), key))
					      : NULL;
}

const char *catalog_reader_columns_marker(const struct catalog_value *cells, size_t i,
					  const char *text)
{
	const char *concealed = second_text(cells, i, "@concealed");

	return concealed != NULL ? concealed : text;
}

/* The ids of a dataset and of its version do not depend on a format's text, and a title may give
 * the id.  A price of zero is not free if it is shown as a dash or left blank. */
static const char *choose_text(const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells, size_t i, const char *text)
{
	const struct catalog_reader_column *column = &columns->columns[i];
	const char *other = NULL;

	if (i + 1 == columns->group ||
	    catalog_reader_columns_is(column, "identifier identifier.doi title version"))
		other = second_text(cells, i, "@plain");
	else if (catalog_reader_columns_is(column, "fee") && strtod(text, NULL) == 0)
		other = second_text(cells, i, "@shown");
	return other == NULL ? text : strcmp(other, " ") != 0 ? other : NULL;
}

const char *catalog_reader_columns_value(const struct catalog_reader_columns *columns,
					 const struct catalog_value *cells, size_t i, char room[32])
{
	const struct catalog_reader_property *property = columns->columns[i].header.property;
	const char *text = catalog_reader_columns_cell(cells, i, room);
	bool is_map = i < catalog_value_count(cells) &&
		      catalog_value_type(catalog_value_at(cells, i, NULL)) == CATALOG_VALUE_MAP;
	const char *link = is_map ? catalog_reader_columns_linked(cells, i) : NULL;

	if (is_map && catalog_reader_columns_is_struck(cells, i) && !is_title(&columns->columns[i]))
		return NULL;
	if (is_map && text != NULL)
		text = choose_text(columns, cells, i, text);
	if (text != NULL && property != NULL && is_placeholder(property, text))
		text = NULL;
	return link != NULL && property != NULL && property->kind == CATALOG_READER_PROPERTY_LINK &&
			       (text == NULL || strncasecmp(text, "http", 4) != 0)
		       ? link
		       : text;
}

const char *catalog_reader_columns_page(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells)
{
	const char *link = NULL;

	for (size_t i = 0; i < columns->count && link == NULL; i++)
		if (columns->columns[i].header.property != NULL &&
		    strcmp(columns->columns[i].header.property->name, "title") == 0)
			link = catalog_reader_columns_linked(cells, i);
	return link;
}

/* Whether a cell only says if its row is for the public: "Published: 1" is no day. */
static bool is_answer(const struct catalog_reader_column *column, const char *text)
{
	enum catalog_reader_hidden hidden;

	return catalog_reader_release_answers(column->release, text, &hidden) ||
	       catalog_reader_release_is_unrestricted(column->name, text);
}

bool catalog_reader_columns_counts(const struct catalog_reader_columns *columns,
				   const struct catalog_value *cells, size_t i)
{
	char room[32];

	for (i = columns->columns[i].better; i != CATALOG_READER_COLUMNS_NONE;
	     i = columns->columns[i].better)
		if (catalog_reader_columns_cell(cells, i, room) != NULL &&
		    !is_answer(&columns->columns[i], catalog_reader_columns_cell(cells, i, room)))
			return false;
	return true;
}

const char *catalog_reader_columns_text(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells,
					const struct catalog_reader_property *property,
					char room[32])
{
	for (size_t i = 0; i < columns->count; i++) {
		const char *text = columns->columns[i].header.property == property
					   ? catalog_reader_columns_value(columns, cells, i, room)
					   : NULL;

		if (text != NULL && !columns->columns[i].is_geometry_file &&
		    catalog_reader_columns_counts(columns, cells, i))
			return text;
	}
	if (property != NULL && strcmp(property->name, "identifier") == 0)
		return catalog_reader_columns_text(
			columns, cells, catalog_reader_property_named("identifier.doi"), room);
	return property != NULL && strcmp(property->name, "landingPage") == 0
		       ? catalog_reader_columns_page(columns, cells)
		       : NULL;
}

/* "1", "2", "3" */
static void look_at_count(struct catalog_reader_column *column, const char *text)
{
	char digits[24], *end;
	unsigned long number;

	if (catalog_casefold_write(text, digits, sizeof digits) > 0)
		text = digits; /* "١", too */
	number = strtoul(text, &end, 10);
	if (strcmp(end, ".0") == 0)
		end += 2; /* as pandas writes numbers where one is missing */
	if (end == text || strcmp(end + (*end == '.'), "") != 0)
		column->has_other_than_integers = true;
	column->integers++;
	/* Each section may begin with 1, and the newest row may stand first. */
	column->falls += number <= column->last && number > 1 && number + 1 != column->last;
	column->last = number;
	column->largest = number > column->largest ? number : column->largest;
	/* From 0, as pandas does. */
	if (strcmp(text, "0") == 0 && column->counted == 0 && !column->is_from_zero) {
		column->is_from_zero = true;
		return;
	}
	if (number == column->counted + 1 && strcmp(end + (*end == '.'), "") == 0)
		column->counted++;
	else
		column->is_other_than_count = true;
}

void catalog_reader_columns_look(struct catalog_reader_columns *columns,
				 const struct catalog_value *cells)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);

		if (text == NULL) {
			text = catalog_reader_columns_cell(cells, i, room);
			column->cut_numbers += text != NULL && column->header.property != NULL &&
					       catalog_reader_placeholder_is_cut(text);
			continue;
		}
		column->has_cells = true;
		catalog_reader_annotation_look(column, text);
		catalog_reader_sizes_look(column, text);
		if (strchr("0123456789", *text) == NULL)
			column->has_other_than_digits = true;
		if (text[strspn(text, "0123456789.,-+% \u00a0")] != '\0')
			column->has_other_than_numbers = true;
		/* "No" beside links is none. */
		if (catalog_reader_withheld_look(column, text) && column->header.property == NULL)
			continue;
		if (column->header.property == NULL || column->header.is_likely)
			look_at_count(column, text);
		column->contents |= 1u << (catalog_reader_columns_linked(cells, i) != NULL
						   ? CATALOG_READER_COLUMNS_LINKED
						   : catalog_reader_guess_content(text));
		if (column->header.is_likely)
			catalog_reader_words_try(column, text);
		if (column->header.property == NULL)
			continue;
		if (column->header.property->kind == CATALOG_READER_PROPERTY_LINK)
			column->relative_links += catalog_reader_relative_is(text);
		if (catalog_reader_order_year(column, text, strlen(text)) ==
		    CATALOG_READER_ORDER_OTHER_CALENDAR)
			columns->has_other_calendar = true;
		if (column->header.property->kind != CATALOG_READER_PROPERTY_DATE)
			continue;
		catalog_reader_order_look(column, text);
		column->listopads += catalog_reader_listopad_is_in(text);
		column->has_dates = column->has_dates || catalog_reader_words_is_date(text);
		if (!column->has_dates && catalog_frequency_find(text, strlen(text)) != NULL)
			column->has_frequencies = true;
	}
}

/* --- after the first reading ------------------------------------------------------------- */

/* Whether a column numbers the rows: without a gap, or called so and with gaps where somebody took
 * rows out or put them in. */
static bool counts_rows(const struct catalog_reader_column *column)
{
	bool is_named = catalog_reader_guess_counts(column);

	return (!column->is_other_than_count && column->counted >= (is_named ? 1 : COUNTED_MIN)) ||
	       (is_named && column->has_name && catalog_date_check(column->name) != 0 &&
		!column->has_other_than_integers &&
		column->falls <= column->integers / FALLS_SHARE &&
		column->largest <= 2 * column->integers + GAP_MAX);
}

void catalog_reader_columns_settle(struct catalog_reader_columns *columns,
				   const struct catalog_reader_options *options)
{
	catalog_reader_withheld_omit_internal(columns);
	catalog_reader_sizes_settle(columns);
	rank(columns); /* cells have told what some hold */
	catalog_reader_order_settle(columns, catalog_reader_dates_order(options->date_order));
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		/* "Dataset" with links beside "Title".  A landing page would change the ids. */
		if (is_title(column) && !column->is_mapped &&
		    column->better != CATALOG_READER_COLUMNS_NONE &&
		    column->contents == 1u << CATALOG_READER_COLUMNS_LINKS) {
			column->header.property = catalog_reader_property_named("page");
			column->better = CATALOG_READER_COLUMNS_NONE;
			column->is_guessed = true;
		}
		/* A row that comes in would change all listings behind it. */
		if (column->header.property == NULL && column->has_cells && !options->is_closed &&
		    counts_rows(column))
			column->is_left_out = true;
		if (options->noted != NULL)
			notes_report(columns, column, options);
	}
}
