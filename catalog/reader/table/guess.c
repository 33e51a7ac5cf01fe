#include "catalog/reader/table/guess.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/wordlist.h"
#include "catalog/reader/table/cell/links.h"
#include "catalog/reader/table/evidence.h"
#include "catalog/reader/header/names.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/resources.h"
#include "catalog/reader/table/words.h"
#include "catalog/format/text/email.h"
#include "catalog/vocabulary/format.h"

extern const struct catalog_wordlist catalog_list_headings_listed_items,
	catalog_list_headings_title_endings, catalog_list_headings_row_numbers,
	catalog_list_patterns_first_column_unless, catalog_list_headings_dates,
	catalog_list_headings_counters, catalog_list_patterns_location,
	catalog_list_titles_fallback;

#define TOLD_MIN                                                                                   \
	2 /* dataset-specific columns needed before a column such as "Survey" is the title */
#define NAMED_MIN 3 /* likewise, for a column such as "Asset name" */
#define SURE_MIN  2 /* highly specific columns needed to use the first column as title */

bool catalog_reader_guess_title(struct catalog_reader_columns *columns)
{
	/* A data table may also have such a column. */
	if (catalog_reader_evidence_count(columns).named < TOLD_MIN)
		return false;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const char *end = strrchr(column->name, ' '); /* "Series title" */

		if (column->header.property != NULL || column->is_mapped || column->is_left_out ||
		    (!catalog_reader_names_is_among(column->name, strlen(column->name),
						    &catalog_list_headings_listed_items) &&
		     (end == NULL ||
		      !catalog_reader_names_is_among(end, strlen(end),
						     &catalog_list_headings_title_endings))))
			continue;
		column->header.property = catalog_reader_property_named("title");
		return true;
	}
	return false;
}

void catalog_reader_guess_list(struct catalog_reader_columns *columns)
{
	static const char *const meanings[][2] = {
		{"property", "identifier"}, {"title", "title"}, {"value", "page"}};

	for (size_t i = 0; i < 3; i++)
		if (columns->count < 3 || columns->columns[i].is_mapped ||
		    strcmp(columns->columns[i].name, meanings[i][0]) != 0)
			return;
	for (size_t i = 0; i < 3; i++)
		columns->columns[i].header.property = catalog_reader_property_named(meanings[i][1]);
}

bool catalog_reader_guess_name(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_evidence evidence = catalog_reader_evidence_count(columns);

	if (evidence.named + evidence.likely < NAMED_MIN)
		return false;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property != NULL || column->is_mapped || column->is_left_out ||
		    !catalog_reader_words_are_title(column->name))
			continue;
		column->header.property = catalog_reader_property_named("title");
		column->header.is_likely = true;
		return true;
	}
	return false;
}

bool catalog_reader_guess_counts(const struct catalog_reader_column *column)
{
	return !column->has_name || strcmp(column->name, "#") == 0 ||
	       column->name[strspn(column->name, "0123456789")] == '\0' || /* see columns_new */
	       catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_headings_row_numbers);
}

bool catalog_reader_guess_first(struct catalog_reader_columns *columns)
{
	static const char *const before[] = {"identifier", "theme", "publisher.name", "spatial"};
	const struct catalog_reader_evidence evidence = catalog_reader_evidence_count(columns);

	if (evidence.specific < SURE_MIN || evidence.named + evidence.likely < NAMED_MIN)
		return false;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = column->header.property;
		bool may_precede = property == NULL;

		for (size_t k = 0; k < sizeof before / sizeof *before && !may_precede; k++)
			may_precede = strcmp(before[k], property->name) == 0;
		if (!may_precede)
			return false;
		if (property != NULL || column->is_mapped || column->is_left_out ||
		    column->release != CATALOG_READER_RELEASE_NONE ||
		    catalog_reader_guess_counts(column) ||
		    catalog_reader_words_has(column->name,
					     &catalog_list_patterns_first_column_unless))
			continue;
		column->header.property = catalog_reader_property_named("title");
		column->header.is_likely = column->is_guessed = true;
		return true;
	}
	return false;
}

bool catalog_reader_guess_fallback(struct catalog_reader_columns *columns)
{
	struct catalog_reader_column *found = NULL;
	bool lists_files = false;

	for (size_t i = 0; i < columns->count; i++)
		lists_files |= catalog_reader_resources_is_of_dataset(&columns->columns[i]);
	/* Without another recognised heading, the row may be a caption. */
	for (size_t i = 0; columns->known > 0 && i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->is_mapped || column->is_left_out ||
		    !catalog_reader_names_is_among(column->name, strcspn(column->name, "([\n"),
						   &catalog_list_titles_fallback))
			continue;
		if (column->header.property == NULL || column->header.is_likely) {
			found = column;
			break;
		}
		if (!lists_files && catalog_reader_columns_is(column, "distribution.title"))
			found = column; /* "Resource name" */
	}
	if (found != NULL) {
		found->header.property = catalog_reader_property_named("title");
		found->header.is_likely = false;
	}
	return found != NULL;
}

/* Use a portal's record timestamp if no column has the date, as the CKAN JSON reader does. */
static void guess_noted_day(struct catalog_reader_columns *columns, const char *name,
			    const char *property)
{
	struct catalog_reader_column *found = NULL;

	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property == catalog_reader_property_named(property))
			return;
		if (column->header.property == NULL && !column->is_mapped &&
		    strcmp(column->name, name) == 0)
			found = column;
	}
	if (found != NULL)
		found->header.property = catalog_reader_property_named(property);
}

/* "Date" is the issue date if no column has an issue or modification date. */
static bool guess_plain_day(struct catalog_reader_columns *columns)
{
	struct catalog_reader_column *found = NULL;

	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = column->header.property;

		if (property != NULL && (strcmp(property->name, "issued") == 0 ||
					 strcmp(property->name, "modified") == 0))
			return false;
		if (property == NULL && !column->is_mapped && !column->is_left_out &&
		    found == NULL &&
		    catalog_reader_names_is_among(column->name, strlen(column->name),
						  &catalog_list_headings_dates))
			found = column;
	}
	if (found != NULL)
		found->header.property = catalog_reader_property_named("issued");
	return found != NULL;
}

bool catalog_reader_guess_date(struct catalog_reader_columns *columns)
{
	bool is_found = guess_plain_day(columns);

	guess_noted_day(columns, "metadata_created", "issued");
	guess_noted_day(columns, "metadata_modified", "modified");
	guess_noted_day(columns, "lastmod", "modified"); /* EPrints */
	return is_found;
}

/* "\\\\server\\share", "S:\\list.xlsx" */
static bool is_path(const char *text)
{
	return strncmp(text, "\\\\", 2) == 0 ||
	       (text[0] != '\0' && text[1] == ':' && text[2] == '\\');
}

enum catalog_reader_columns_content catalog_reader_guess_content(const char *text)
{
	static const char *const places[] = {"geonames.org/", "wikidata.org/",
					     "publications.europa.eu/resource/authority/"};
	static const char *const images[] = {".png", ".jpg", ".jpeg", ".gif", ".svg", ".ico"};
	const char *at = strchr(text, '@'), *end = strrchr(text, '.');
	char name[CATALOG_READER_EMAIL_NAME_BYTES], email[CATALOG_READER_EMAIL_BYTES];

	if (strncasecmp(text, "http://", 7) == 0 || strncasecmp(text, "https://", 8) == 0) {
		for (size_t i = 0; i < sizeof places / sizeof *places; i++)
			if (strstr(text, places[i]) != NULL)
				return CATALOG_READER_COLUMNS_OTHER;
		for (size_t i = 0; end != NULL && i < sizeof images / sizeof *images; i++)
			if (strcasecmp(end, images[i]) == 0)
				return CATALOG_READER_COLUMNS_OTHER;
		return CATALOG_READER_COLUMNS_LINKS;
	}
	if (catalog_reader_links_are_told(text))
		return CATALOG_READER_COLUMNS_TOLD_LINKS;
	if (is_path(text))
		return CATALOG_READER_COLUMNS_PATHS;
	return at != NULL && catalog_reader_email_named(text, name, email) == 0
		       ? CATALOG_READER_COLUMNS_EMAILS
		       : CATALOG_READER_COLUMNS_OTHER;
}

/* Omit a portal's automatic counters, which would change every listing on each run. */
static void drop_tallies(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->is_mapped || !column->has_cells || column->has_other_than_digits ||
		    !catalog_reader_names_is_among(column->name, strlen(column->name),
						   &catalog_list_headings_counters))
			continue;
		column->header = (struct catalog_reader_header){.property = NULL};
		column->is_left_out = column->is_tally = true;
	}
}

/* A "Location" column with only links and paths locates files; it is not spatial coverage. */
static void free_locations(struct catalog_reader_columns *columns)
{
	const unsigned other = 1u << CATALOG_READER_COLUMNS_OTHER;

	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property != NULL && !column->is_mapped &&
		    strcmp(column->header.property->name, "spatial") == 0 && column->has_cells &&
		    (column->contents & other) == 0 &&
		    catalog_reader_words_has(column->name, &catalog_list_patterns_location))
			column->header = (struct catalog_reader_header){.property = NULL};
	}
}

/* "Updates: monthly" */
static void find_frequency(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_property *frequency =
		catalog_reader_property_named("frequency");
	struct catalog_reader_column *found = NULL;

	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property == frequency)
			return;
		if (found == NULL && column->header.property != NULL && !column->is_mapped &&
		    strcmp(column->header.property->name, "modified") == 0 &&
		    column->has_frequencies && !column->has_dates)
			found = column;
	}
	if (found != NULL) {
		found->header.property = frequency;
		found->misfits = 0;
	}
}

/* Whether a column already has the wanted property.  Any link property matches a link. */
static bool has_like(const struct catalog_reader_columns *columns,
		     const struct catalog_reader_property *wanted)
{
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_property *property =
			columns->columns[i].header.property;

		if (property != NULL &&
		    (property == wanted || (wanted->kind == CATALOG_READER_PROPERTY_LINK &&
					    property->kind == CATALOG_READER_PROPERTY_LINK)))
			return true;
	}
	return false;
}

/* Whether a column is unrecognised and its cells have only this kind of content. */
static bool holds_alone(const struct catalog_reader_column *column,
			enum catalog_reader_columns_content content)
{
	const unsigned links = 1u << CATALOG_READER_COLUMNS_LINKS,
		       all = links | 1u << CATALOG_READER_COLUMNS_TOLD_LINKS;
	/* Some files may be on internal drives: "S:\\wells.csv". */
	unsigned contents = column->contents & ~(1u << CATALOG_READER_COLUMNS_PATHS);

	/* "https://x.example/a.zip" and "WFS: https://x.example/wfs" */
	return column->header.property == NULL && !column->is_mapped && !column->is_left_out &&
	       (column->contents == 1u << content || (content == CATALOG_READER_COLUMNS_LINKS &&
						      (contents == links || contents == all)));
}

/* Assign property to the columns with this content.  Several link columns become several files. */
static size_t give(struct catalog_reader_columns *columns,
		   enum catalog_reader_columns_content content,
		   const struct catalog_reader_property *property)
{
	size_t count = 0;
	unsigned number = 0;

	for (size_t i = 0; i < columns->count; i++)
		count += holds_alone(&columns->columns[i], content);
	if (count > 1 && content == CATALOG_READER_COLUMNS_LINKS)
		property = catalog_reader_property_named("distribution.accessURL");
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (!holds_alone(column, content))
			continue;
		column->header.property = property;
		column->header.number = count > 1 ? ++number : 0;
		column->is_guessed = true;
		if (content == CATALOG_READER_COLUMNS_EMAILS)
			break; /* the owners of further addresses are unknown */
	}
	return count;
}

/* Whether a column's heading is a format or a year, as in tables with one file per column. */
static bool is_called_by_file(const struct catalog_reader_column *column)
{
	struct catalog_span format = catalog_format_find(column->name, strlen(column->name));

	return (strlen(column->name) == 4 && catalog_date_check(column->name) == 0) ||
	       (format.len > 0 && format.bytes != (const uint8_t *)column->name);
}

/* Treat link columns headed "CSV", "XLSX" or "2021" as files, even if there is a page column. */
static bool find_files(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_property *file =
		catalog_reader_property_named("distribution.accessURL");
	unsigned number = 0, last;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_header *header = &columns->columns[i].header;

		if (header->property != NULL && header->property->part == file->part &&
		    number < (header->number > 0 ? header->number : 1))
			number = header->number > 0 ? header->number : 1;
	}
	last = number;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (!holds_alone(column, CATALOG_READER_COLUMNS_LINKS) ||
		    !is_called_by_file(column))
			continue;
		column->header.property = file;
		column->header.number = ++number;
		column->is_guessed = true;
	}
	return number > last;
}

void catalog_reader_guess_file_numbers(struct catalog_reader_columns *columns)
{
	unsigned number = 0;
	size_t file_links = 0;
	bool has_known_link = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_header *header = &column->header;
		bool is_link = header->property != NULL &&
			       header->property->kind == CATALOG_READER_PROPERTY_LINK;

		has_known_link = has_known_link || (is_link && !column->is_guessed);
		if (!catalog_reader_put_is_of_file(column))
			continue;
		file_links += is_link;
		if (!column->is_guessed && number <= header->number)
			number = header->number > 0 ? header->number : 1;
	}
	if (!has_known_link)
		number = 0;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->is_guessed && column->header.number == 0 &&
		    catalog_reader_put_is_of_file(column) &&
		    (file_links > 1 || is_called_by_file(column)))
			column->header.number = ++number;
	}
}

/* Whether the title cells have hyperlinks to their datasets' pages. */
static bool is_title_linked(const struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++)
		if (columns->columns[i].header.property != NULL &&
		    strcmp(columns->columns[i].header.property->name, "title") == 0 &&
		    (columns->columns[i].contents & 1u << CATALOG_READER_COLUMNS_LINKED) != 0)
			return true;
	return false;
}

/* If no column is known to hold links, or e-mail addresses, use one that contains only those.
 * Returns whether a link column was found. */
static bool find_addresses(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_property *page = catalog_reader_property_named("landingPage");
	const struct catalog_reader_property *email =
		catalog_reader_property_named("contact.email");
	const struct catalog_reader_property *contact = catalog_reader_property_named("contact");
	bool has_link = !has_like(columns, page) &&
			(give(columns, CATALOG_READER_COLUMNS_LINKS, page) > 0 ||
			 give(columns, CATALOG_READER_COLUMNS_TOLD_LINKS, page) > 0 ||
			 (!is_title_linked(columns) &&
			  give(columns, CATALOG_READER_COLUMNS_LINKED, page) > 0));

	/* "Jane Doe, jane@example.org" */
	if (!has_like(columns, email) && !has_like(columns, contact))
		(void)give(columns, CATALOG_READER_COLUMNS_EMAILS, contact); /* not a link */
	return find_files(columns) || has_link;
}

/* If the column guessed as the title turned out to hold codes, use the next unknown text column. */
static void move_title(struct catalog_reader_columns *columns)
{
	bool is_lost = false;

	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property != NULL && column->is_guessed)
			return;
		if (is_lost && column->header.property == NULL && !column->is_mapped &&
		    !column->is_left_out && column->has_other_than_digits &&
		    column->contents == 1u << CATALOG_READER_COLUMNS_OTHER) {
			column->header.property = catalog_reader_property_named("title");
			column->is_guessed = true;
			return;
		}
		is_lost = is_lost || column->is_guessed;
	}
}

/* Links below "GeoJSON" are files, not geometries. */
static void find_geometry_files(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property != catalog_reader_property_named("spatial.geometry") ||
		    column->is_mapped || column->contents != 1u << CATALOG_READER_COLUMNS_LINKS)
			continue;
		column->header = (struct catalog_reader_header){.property = NULL};
		column->is_geometry_file = find_files(columns);
		columns->has_geometry_files |= column->is_geometry_file;
	}
}

bool catalog_reader_guess_by_cells(struct catalog_reader_columns *columns)
{
	bool has_links;

	drop_tallies(columns);
	find_frequency(columns);
	free_locations(columns);
	catalog_reader_words_settle(columns);
	move_title(columns);
	has_links = find_addresses(columns);
	find_geometry_files(columns);
	return has_links;
}
