/* The headings propose what one row of a table is, and the cells check that proposal.
 *
 * For example, "table_name" may be the title, which proposes one dataset for each row.  If each
 * title is repeated beside values such as "boat_id", the cells say that a row is a column.
 *
 * The cells are reliable enough to stop a run, but not to start one.  The check therefore never
 * changes how a table is read, and it never doubts an answer or the headings of a dictionary. */
#include "catalog/reader/table/whole/proposal.h"

#include "catalog/reader/header/names.h"
#include "catalog/reader/table/evidence.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/guess.h"

extern const struct catalog_wordlist catalog_list_patterns_column_count,
	catalog_list_patterns_file_count, catalog_list_patterns_row_count,
	catalog_list_patterns_title_unless, catalog_list_prices_about, catalog_list_prices_records,
	catalog_list_titles_any_names, catalog_list_titles_fallback;

/* What the filled columns of a table show. */
struct signs {
	size_t columns, numeric;
	size_t links, fields; /* the most distinct values in a column of links, or of field names */
	bool has_types, has_field_heading, has_files, has_heading;
	bool is_catalogue, is_described, is_physical;
	const struct catalog_reader_census *fee; /* or NULL */
	bool has_frequency;
	bool has_records; /* a heading of orders, people, surveys or statistics */
	bool has_product; /* a heading such as "Product", so "Name" may be a person's */
};

static void add_signs(struct signs *signs, const struct catalog_reader_column *column,
		      const struct catalog_reader_census *census, const char *proposed)
{
	bool is_unknown = (column->header.property == NULL || is_target(proposed, "fee")) &&
			  !is_target(proposed, "identifier") &&
			  !is_target(proposed, "temporal.start") &&
			  !is_target(proposed, "temporal.end");
	bool is_physical = catalog_reader_columns_is(
		column, "spatial.latitude spatial.longitude contact.phone");

	if (signs->fee != NULL && HOLDS(signs->fee, NUMBER) && is_target(proposed, "fee"))
		return; /* several prices count as one */
	signs->columns++;
	signs->numeric +=
		HOLDS(census, NUMBER) && (is_unknown || is_physical) && !column->is_left_out &&
		!catalog_reader_guess_counts(column) &&
		!catalog_reader_words_has(column->name, &catalog_list_patterns_row_count) &&
		!catalog_reader_words_has(column->name, &catalog_list_patterns_column_count) &&
		!catalog_reader_words_has(column->name, &catalog_list_patterns_file_count);
	if (HOLDS(census, LINK) && census->distinct > signs->links)
		signs->links = census->distinct;
	if (HOLDS(census, FIELD) && is_unknown && census->distinct > signs->fields)
		signs->fields = census->distinct;
	signs->has_types |= HOLDS(census, TYPE) && census->distinct > 1 &&
			    !catalog_reader_columns_is(column, "title description");
	signs->has_field_heading |= catalog_reader_fields_may_name(column);
	signs->has_heading |= census->has_heading;
	signs->has_files |= column->groups_files && !column->groups_datasets;
	signs->is_catalogue |= HOLDS(census, LICENCE) ||
			       catalog_reader_evidence_names_datasets(column) ||
			       catalog_reader_columns_is(column, "license distribution.format");
	signs->is_described |= HOLDS(census, LINK) ||
			       catalog_reader_columns_is(
				       column, "description landingPage accessRights rights "
					       "distribution.accessURL distribution.downloadURL");
	signs->is_described |=
		is_target(proposed, "description") || is_target(proposed, "column.names");
	signs->has_records |= catalog_wordlist_has(&catalog_list_prices_records, column->key);
	signs->has_product |= proposed == NULL && is_target(listed_target(column), "title");
	signs->is_physical |= is_physical;
	signs->has_frequency |= catalog_reader_columns_is(column, "frequency");
	if (is_unknown && is_target(proposed, "fee"))
		signs->fee = census;
}

/* title is NULL if the table has none.  is_supported is the verdict of evidence.h. */
static enum catalog_reader_row_kind
read_cells(const struct signs *signs, const struct catalog_reader_census *title, bool is_supported)
{
	bool repeats = title != NULL && 3 * title->distinct <= 2 * title->filled;

	if (signs->has_types)
		return KIND(COLUMN);
	if (repeats && signs->links > title->distinct)
		return KIND(FILE);
	if (repeats ? signs->has_field_heading || signs->fields > title->distinct
		    : signs->has_field_heading && title == NULL)
		return KIND(COLUMN);
	/* Beside a description, one column of numbers is usually a code. */
	if (signs->is_catalogue ||
	    (is_supported && signs->numeric <= (signs->is_described ? 1 : 0)))
		return KIND(DATASET);
	/* Lists of people and places have remarks and links too. */
	return signs->is_described && 4 * signs->numeric <= signs->columns &&
			       (is_supported || !signs->is_physical)
		       ? KIND(DATASET)
		       : KIND(DATA);
}

/* Why the proposal of the headings needs a confirmation; NULL if it needs none. */
static const char *find_doubt(const struct catalog_reader_row_check *check,
			      const struct catalog_reader_census *title, const struct signs *signs,
			      bool may_repeat)
{
	if (check->headings == KIND(COLUMN) ||
	    (check->headings == KIND(DATA) && check->cells == KIND(DATA)))
		return NULL;
	if (check->cells == KIND(COLUMN) || check->cells == KIND(DATA))
		return catalog_reader_row_kind_name(check->cells);
	if (title == NULL)
		return "title";
	if (signs->has_heading)
		return "heading";
	return !may_repeat && 2 * title->distinct < title->filled ? "repeated" : NULL;
}

/* Whether a table has distinct names, a price and sentences.
 * Unless a heading says that they name a product, the sentences must be a description, and the
 * price no "fee", which people pay too. */
static bool lists_products(const struct catalog_reader_columns *columns,
			   const struct catalog_reader_census *censuses, const char **targets,
			   const struct catalog_reader_census *title)
{
	bool is_product = is_target(targets[title - censuses], "title");
	bool has_price = false, has_sentences = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (may_give(column, targets[i], "fee") ||
		    catalog_reader_proposal_may_be_price(column, &censuses[i]))
			has_price |= is_product || strstr(column->key, "fee") == NULL;
		else if (catalog_wordlist_has(&catalog_list_prices_about, column->key))
			has_sentences |= HOLDS(&censuses[i], TEXT);
		else if (is_product && &censuses[i] != title)
			has_sentences |= 2 * censuses[i].sentences >= title->filled;
	}
	return has_price && has_sentences && has_titles(title);
}

/* Whether the telephone numbers of a table are those of sellers, and so do not suggest that its
 * rows are shops or people.  It then has prices, and a heading such as "Product" or only one
 * number. */
static bool has_sellers_phones(const struct catalog_reader_columns *columns,
			       const struct catalog_reader_census *censuses, const char **targets)
{
	bool has_price = false, has_product = false, repeats = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (catalog_wordlist_has(&catalog_list_prices_records, column->key))
			return false; /* orders have their customers' numbers */
		has_price |= may_give(column, targets[i], "fee");
		has_product |= is_target(listed_target(column), "title");
		repeats |= catalog_reader_columns_is(column, "contact.phone") &&
			   censuses[i].filled > 1 && censuses[i].distinct == 1;
	}
	return has_price && (has_product || repeats);
}

/* Omit a column "Name" if it has at most `few` distinct cells, because it may have the names
 * of staff.  Returns the title that remains, or NULL. */
static const struct catalog_reader_census *doubt_names(const struct catalog_reader_columns *columns,
						       const struct catalog_reader_census *censuses,
						       size_t few, const char **targets,
						       const struct catalog_reader_census *title)
{
	const struct catalog_reader_census *other = NULL;

	for (size_t i = columns->count; i-- > 0;) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (!catalog_reader_columns_is(column, "title") || targets[i] != NULL ||
		    censuses[i].filled == 0)
			continue;
		if (!column->is_mapped && censuses[i].distinct <= few &&
		    catalog_wordlist_has(&catalog_list_titles_any_names, column->key))
			targets[i] = "omit";
		else
			other = &censuses[i];
	}
	return is_target(targets[title - censuses], "omit") ? other : title;
}

/* Whether a heading may be that of titles, although another column was preferred. */
static bool may_name_titles(const struct catalog_reader_column *column)
{
	const char *name = column->name;

	return catalog_reader_names_is_among(name, strlen(name), &catalog_list_titles_fallback) ||
	       is_target(listed_target(column), "title") ||
	       (column->header.property == NULL && catalog_reader_words_are_title(name) &&
		!catalog_reader_proposal_has_names(column));
}

/* If a guessed title such as "Layer" has few values, they are categories.  Propose a column such as
 * "Resource name" instead, if its values differ.  Returns the title. */
static const struct catalog_reader_census *
replace_repeated(const struct catalog_reader_columns *columns,
		 const struct catalog_reader_census *censuses, const char **targets,
		 const struct catalog_reader_census *title)
{
	const struct catalog_reader_column *guessed = &columns->columns[title - censuses];
	struct catalog_reader_header header;

	catalog_reader_property_read(guessed->name, &header);
	if (guessed->is_mapped || header.property == guessed->header.property ||
	    2 * title->distinct >= title->filled)
		return title;
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (!is_free(column) || targets[i] != NULL ||
		    censuses[i].distinct <= title->distinct || !has_titles(&censuses[i]) ||
		    !may_name_titles(column))
			continue;
		targets[title - censuses] = "omit";
		targets[i] = "title";
		return &censuses[i];
	}
	return title;
}

/* Propose the first unknown column with distinct texts, other than codes or names, as the
 * title.  Returns its census, or NULL. */
static const struct catalog_reader_census *
propose_title(const struct catalog_reader_columns *columns,
	      const struct catalog_reader_census *censuses, size_t rows, const char **targets)
{
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const char *first = censuses[i].first;
		bool is_code =
			first[strspn(first, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./")] == '\0';

		if (catalog_reader_columns_is(column, "description landingPage") ||
		    is_target(targets[i], "description"))
			break; /* a title comes before these */
		if (column->has_name && is_unused(column) && targets[i] == NULL &&
		    2 * censuses[i].filled > rows && has_titles(&censuses[i]) && !is_code &&
		    !catalog_reader_proposal_has_names(column) &&
		    !catalog_reader_words_has(column->name, &catalog_list_patterns_title_unless)) {
			targets[i] = "title";
			return &censuses[i];
		}
	}
	return NULL;
}

struct catalog_reader_row_check
catalog_reader_row_check(const struct catalog_reader_columns *columns,
			 const struct catalog_reader_census *censuses, size_t count,
			 const char **targets)
{
	const struct catalog_reader_options *options = columns->options;
	const struct catalog_reader_census *title = NULL, *product = NULL;
	struct catalog_reader_row_check check = {.headings = KIND(DATASET), .count = count};
	const bool has_sellers = has_sellers_phones(columns, censuses, targets);
	struct signs signs = {0};
	bool is_supported;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		bool stays_title = catalog_reader_columns_is(column, "title") &&
				   (targets[i] == NULL || is_target(targets[i], "title"));
		bool is_better = title == NULL || title->filled == 0 ||
				 (column->better == CATALOG_READER_COLUMNS_NONE &&
				  censuses[i].filled >= title->filled);

		if (censuses[i].filled > 0 &&
		    !(has_sellers && catalog_reader_columns_is(column, "contact.phone")))
			add_signs(&signs, column, &censuses[i], targets[i]);
		if (is_target(targets[i], "title") &&
		    (product == NULL || strcmp(targets[i], "title") == 0))
			product = &censuses[i];
		if (stays_title && is_better)
			title = &censuses[i];
	}
	is_supported = title != NULL && catalog_reader_evidence_lacks(columns) == NULL;
	title = title != NULL ? title : product;
	/* A price list has no measurements besides its prices. */
	if (signs.fee != NULL && (signs.has_frequency ||
				  (product != NULL && (signs.is_described || !signs.has_records))))
		signs.is_catalogue |=
			!signs.is_physical && signs.numeric <= (HOLDS(signs.fee, NUMBER) ? 1U : 0U);
	if (title != NULL && !signs.is_physical && !signs.has_records &&
	    (title == product || !signs.has_product))
		signs.is_catalogue |= lists_products(columns, censuses, targets, title);
	check.cells = count > 0 ? read_cells(&signs, title, is_supported) : KIND(DATASET);
	if (check.cells == KIND(DATASET) && catalog_reader_evidence_lists_addresses(columns))
		check.cells = KIND(DATA);
	if (title == NULL || (!is_supported && check.cells == KIND(DATA)))
		check.headings = KIND(DATA);
	else if (columns->has_fields)
		check.headings = KIND(COLUMN);
	else if (columns->group > 0 || signs.has_files)
		check.headings = KIND(FILE);
	if (options->rows != KIND(UNSTATED))
		check.headings = options->rows;
	if (title != NULL && check.headings == KIND(DATASET) && columns->group == 0)
		title = doubt_names(columns, censuses,
				    signs.has_product && signs.fee != NULL ? count : 9 * count / 10,
				    targets, title);
	/* Without this answer, repeated titles are a doubt: the rows may be files. */
	if (title != NULL && options->rows == KIND(DATASET) && columns->group == 0)
		title = replace_repeated(columns, censuses, targets, title);
	if (options->rows == KIND(UNSTATED))
		check.doubt = find_doubt(&check, title, &signs,
					 signs.has_files || options->group_column != NULL);
	if (title == NULL && check.cells == KIND(DATASET))
		title = propose_title(columns, censuses, count, targets);
	check.example = title != NULL ? title->first : "";
	check.titles = title != NULL ? title->distinct : 0;
	return check;
}
