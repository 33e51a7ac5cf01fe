#include "catalog/reader/table/evidence.h"

#include <stdio.h>
#include <string.h>

#include "catalog/reader/table/guess.h"
#include "catalog/reader/header/names.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/words.h"

extern const struct catalog_wordlist catalog_list_titles_any_names, catalog_list_titles_any_titles,
	catalog_list_titles_fallback, catalog_list_patterns_counter,
	catalog_list_patterns_row_count, catalog_list_patterns_column_count,
	catalog_list_patterns_address;

#define AMPLE 4 /* describing properties that outweigh any number of other columns */

static bool is_specific(const struct catalog_reader_column *column)
{
	if (column->header.is_likely && catalog_reader_columns_is(column, "rights"))
		return false; /* land and medicines have use restrictions too */
	return catalog_reader_columns_is(
		column, "license rights accessRights frequency conformsTo provenance "
			"distribution.accessURL distribution.downloadURL");
}

static bool describes(const struct catalog_reader_column *column)
{
	return is_specific(column) || catalog_reader_put_is_of_file(column) ||
	       catalog_reader_columns_is(column, "description keyword theme modified rights");
}

struct catalog_reader_evidence
catalog_reader_evidence_count(const struct catalog_reader_columns *columns)
{
	struct catalog_reader_evidence evidence = {0};

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.is_likely) {
			evidence.likely += describes(column);
		} else {
			evidence.named += describes(column);
			evidence.specific += is_specific(column);
		}
	}
	return evidence;
}

static bool is_numeric(const struct catalog_reader_column *column)
{
	return column->has_cells && !column->has_other_than_numbers;
}

/* --- the title column ------------------------------------------------------------------------ */

enum title { NONE, NAME, TITLE, UNAMBIGUOUS };

/* What the first len bytes of a heading call the title. */
static enum title classify(const char *heading, size_t len)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const char *property;

	catalog_heading_normalise(heading, len, normal);
	if (catalog_wordlist_has(&catalog_list_titles_any_names, normal))
		return NAME;
	if (catalog_wordlist_has(&catalog_list_titles_any_titles, normal))
		return TITLE;
	property = catalog_reader_names_find(normal);
	return property != NULL && strcmp(property, "title") == 0 ? UNAMBIGUOUS : NONE;
}

static enum title title_of(const struct catalog_reader_column *column)
{
	const char *name = column->name, *last = name + strlen(name);
	enum title title;

	if (!catalog_reader_columns_is(column, "title"))
		return NONE;
	if (column->is_mapped)
		return UNAMBIGUOUS;
	if (column->is_guessed || column->header.is_likely)
		return NAME;
	while (last > name && strchr(".:", last[-1]) == NULL)
		last--;
	title = classify(name, strlen(name));
	if (title == NONE) /* "Name (English)", "name_fr" */
		title = classify(name, strcspn(name, "([/|@_-:,;\n0123456789"));
	if (title == NONE) /* "properties.name" */
		title = classify(last, strlen(last));
	return title != NONE ? title : TITLE;
}

bool catalog_reader_evidence_names_datasets(const struct catalog_reader_column *column)
{
	return title_of(column) == UNAMBIGUOUS ||
	       catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_titles_fallback);
}

/* Whether the titles are counts, as in a summary.  Beside descriptions or links, they may be years.
 */
static bool has_numbers_as_titles(const struct catalog_reader_columns *columns)
{
	bool has_numbers = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (catalog_reader_columns_is(column, "title") && is_numeric(column) &&
		    !column->is_mapped &&
		    (column->contents & 1U << CATALOG_READER_COLUMNS_LINKED) == 0)
			has_numbers = true;
		else if (catalog_reader_columns_is(column, "title")
				 ? column->has_cells
				 : column->has_other_than_numbers &&
					   catalog_reader_columns_is(
						   column,
						   "description landingPage distribution.accessURL "
						   "distribution.downloadURL"))
			return false;
	}
	return has_numbers;
}

/* --- the other columns ----------------------------------------------------------------------- */

struct others {
	size_t describing; /* distinct properties, including the landing page */
	size_t unknown;    /* columns with values but without a property */
	size_t physical;   /* positions and telephones, which places and people have too */
	size_t neutral;    /* other recognised columns, including the title */
	bool has_specific, has_description, has_creator, has_positions, has_address;
};

static bool is_repeated(const struct catalog_reader_columns *columns, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (columns->columns[k].header.property == columns->columns[i].header.property)
			return true;
	return false;
}

static bool counts(const struct catalog_reader_column *column, const struct catalog_wordlist *words)
{
	return column->has_cells && !column->has_other_than_digits &&
	       catalog_reader_words_has(column->name, words);
}

static bool is_unknown(const struct catalog_reader_column *column)
{
	return column->header.property == NULL && column->release == CATALOG_READER_RELEASE_NONE &&
	       column->has_cells && !column->is_left_out && !column->is_mapped &&
	       !catalog_reader_guess_counts(column);
}

static bool is_address(const struct catalog_reader_column *column)
{
	const unsigned links =
		1U << CATALOG_READER_COLUMNS_LINKS | 1U << CATALOG_READER_COLUMNS_PATHS;

	return is_unknown(column) && (column->contents & links) == 0 &&
	       catalog_reader_words_has(column->name, &catalog_list_patterns_address);
}

/* Counts of downloads or files are no evidence of data.  Only datasets have both a number of rows
 * and a number of columns. */
static void weigh_counters(const struct catalog_reader_columns *columns, struct others *others)
{
	bool has_rows = false, has_columns = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (!is_unknown(column))
			continue;
		if (counts(column, &catalog_list_patterns_row_count))
			has_rows = true;
		else if (counts(column, &catalog_list_patterns_column_count))
			has_columns = true;
		else if (!counts(column, &catalog_list_patterns_counter))
			continue;
		others->unknown--;
	}
	if (has_rows && has_columns)
		others->describing += 2;
}

static struct others weigh(const struct catalog_reader_columns *columns)
{
	struct others others = {0};

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		bool is_position = catalog_reader_columns_is(
			column, "spatial.latitude spatial.longitude spatial.geometry");

		if (describes(column) || catalog_reader_columns_is(column, "landingPage page"))
			others.describing += !is_repeated(columns, i);
		else if (is_position || catalog_reader_columns_is(column, "contact.phone"))
			others.physical++;
		else if (column->header.property != NULL ||
			 column->release != CATALOG_READER_RELEASE_NONE)
			others.neutral +=
				!column->header.is_likely &&
				!catalog_reader_columns_is(column, "contact.email spatial");
		else
			others.unknown += is_unknown(column);
		others.has_specific |= is_specific(column) && !column->is_guessed;
		others.has_description |= catalog_reader_columns_is(column, "description");
		others.has_creator |= catalog_reader_columns_is(column, "creator");
		others.has_positions |= is_position;
		others.has_address |= is_address(column);
	}
	if (others.describing > 0)
		weigh_counters(columns, &others);
	return others;
}

static bool supports_name(const struct others *others)
{
	if (others->has_address) /* lists of shops have descriptions, links and licences too */
		return false;
	return others->describing > others->unknown + others->physical ||
	       (others->has_specific && others->describing >= 2) ||
	       (others->describing >= AMPLE && !others->has_positions);
}

static bool supports_title(const struct others *others)
{
	/* Books have an author, a publisher and a date too. */
	size_t known = others->describing + (others->has_creator ? 0 : others->neutral);

	if (others->has_specific || others->unknown == 0)
		return true;
	return !others->has_positions && (others->has_description || known >= others->unknown);
}

const struct catalog_reader_column *
catalog_reader_evidence_lacks(const struct catalog_reader_columns *columns)
{
	const struct others others = weigh(columns);
	const struct catalog_reader_column *found = NULL;
	enum title best = NONE;

	for (size_t i = 0; i < columns->count; i++) {
		enum title title = title_of(&columns->columns[i]);

		if (title > best) {
			best = title;
			found = &columns->columns[i];
		}
	}
	if (has_numbers_as_titles(columns))
		return found;
	if (best == UNAMBIGUOUS || supports_name(&others) ||
	    (best == TITLE && supports_title(&others)))
		return NULL;
	return found;
}

bool catalog_reader_evidence_lists_addresses(const struct catalog_reader_columns *columns)
{
	return weigh(columns).has_address && catalog_reader_evidence_lacks(columns) != NULL;
}

void catalog_reader_evidence_explain(const struct catalog_reader_column *title,
				     struct catalog_reader_error *ret_error)
{
	/* It names no column, because a user who copied "Name=title" could publish people's names.
	 */
	(void)snprintf(
		ret_error->text, sizeof ret_error->text,
		"the table may contain data rather than a list of datasets: %s; attach a data file "
		"in the "
		"editor or, if each row is a dataset, select its title with --map 'COLUMN=title'",
		is_numeric(title)
			? "its titles are numbers"
			: "too few of its columns describe datasets (description, link, licence)");
}
