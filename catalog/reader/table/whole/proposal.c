#include "catalog/reader/table/whole/proposal.h"

#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/reader/header/names.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/term_columns.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/price.h"

extern const struct catalog_wordlist catalog_list_cells_form_help, catalog_list_remarks_notes,
	catalog_list_signs_billing, catalog_list_signs_conditions, catalog_list_signs_contact,
	catalog_list_signs_cost, catalog_list_signs_currency, catalog_list_signs_organisation,
	catalog_list_signs_person, catalog_list_signs_price, catalog_list_signs_pricing_unit,
	catalog_list_signs_vague;

bool catalog_reader_proposal_has_names(const struct catalog_reader_column *column)
{
	return catalog_reader_columns_is(column, "contact contact.name") ||
	       ((column->header.property == NULL ||
		 catalog_reader_columns_is(column, "publisher.name")) &&
		catalog_reader_words_has(column->name, &catalog_list_signs_person) &&
		!catalog_reader_words_has(column->name, &catalog_list_signs_organisation));
}

/* The target that the values of an unrecognised column suggest, or NULL. */
static const char *find_by_values(const struct catalog_reader_column *column,
				  const struct catalog_reader_census *census)
{
	if (!is_unused(column) || census->filled == 0)
		return NULL;
	/* The other cells are usually terms that are stricter than a licence. */
	if (2 * census->kinds[CATALOG_READER_CENSUS_LICENCE] >= census->filled)
		return "license";
	if (HOLDS(census, TEXT) && catalog_reader_names_is_among(column->name, strlen(column->name),
								 &catalog_list_signs_conditions))
		return "rights";
	return NULL;
}

/* Whether several datasets have the same cell in a column. */
static bool has_shared_cells(const struct catalog_reader_columns *columns,
			     const struct catalog_reader_census *census)
{
	return columns->group == 0 && !columns->has_fields && census->distinct < census->filled;
}

/* Whether column i has DOIs, and another column should supply the ids.  DOIs that come first remain
 * the ids, unless several datasets share one. */
static bool is_doi_beside_id(const struct catalog_reader_columns *columns,
			     const struct catalog_reader_census *censuses, size_t i)
{
	const struct catalog_reader_column *column = &columns->columns[i];
	const char *target = listed_target(column);
	bool is_shared = has_shared_cells(columns, &censuses[i]);

	if (target == NULL || strcmp(target, "identifier.doi") != 0 ||
	    !catalog_reader_columns_is(column, "identifier"))
		return false;
	if (column->better != CATALOG_READER_COLUMNS_NONE)
		return censuses[column->better].filled > 0;
	for (size_t k = 0; is_shared && k < columns->count; k++)
		if (columns->columns[k].better == i && censuses[k].distinct > censuses[i].distinct)
			return true;
	return false;
}

/* Whether a column is free to be a price, unlike one of links, dates, currencies or periods. */
static bool suits_price(const struct catalog_reader_column *column,
			const struct catalog_reader_census *census)
{
	return is_free(column) && !HOLDS(census, LINK) && !HOLDS(census, DATE) &&
	       !catalog_wordlist_has(&catalog_list_signs_billing, column->key) &&
	       !catalog_wordlist_has(&catalog_list_signs_currency, column->key);
}

bool catalog_reader_proposal_may_be_price(const struct catalog_reader_column *column,
					  const struct catalog_reader_census *census)
{
	return suits_price(column, census) && census->amounts > 0 &&
	       (column->header.property == NULL || HOLDS(census, NUMBER) ||
		catalog_reader_columns_is(column,
					  "temporal temporal.start temporal.end frequency")) &&
	       catalog_price_is_mentioned(column->name);
}

/* Whether a table has the keys of a dataset in CKAN, which calls its description "notes". */
static bool is_from_ckan(const struct catalog_reader_columns *columns)
{
	size_t found = 0;

	for (size_t i = 0; i < columns->count; i++)
		found += catalog_one_of_words(columns->columns[i].name, "name title notes");
	return found == 3 && !catalog_reader_term_columns_lists_products(columns);
}

/* Whether a column of descriptions has remarks instead: it is "Notes", or any column beside a
 * better one with text. */
static bool has_remarks(const struct catalog_reader_columns *columns,
			const struct catalog_reader_census *censuses, size_t i)
{
	const struct catalog_reader_column *column = &columns->columns[i];

	if (column->better != CATALOG_READER_COLUMNS_NONE)
		return column->is_notes || censuses[column->better].filled > 0;
	return column->is_notes && !is_from_ckan(columns);
}

static bool may_have_links(const struct catalog_reader_column *column,
			   const struct catalog_reader_census *census)
{
	const struct catalog_reader_property *property = column->header.property;
	unsigned links = 1U << CATALOG_READER_COLUMNS_LINKS | 1U << CATALOG_READER_COLUMNS_LINKED;

	return census->kinds[CATALOG_READER_CENSUS_LINK] > 0 ||
	       catalog_url_has_bare_host(census->first) ||
	       (property != NULL && property->kind == CATALOG_READER_PROPERTY_LINK) ||
	       (column->contents & links) != 0;
}

/* Repeated links are the terms of a vocabulary, and any other cell may be a restriction. */
static bool has_only_pages(const struct catalog_reader_census *census)
{
	return census->kinds[CATALOG_READER_CENSUS_LINK] == census->filled &&
	       2 * census->distinct > census->filled + 1 &&
	       catalog_access_read(census->first) == 'u';
}

/* The target of column i, or NULL if its present one stays.  censuses has one for each column. */
static const char *proposal_target(const struct catalog_reader_columns *columns,
				   const struct catalog_reader_census *censuses, size_t i)
{
	const struct catalog_reader_column *column = &columns->columns[i];
	const struct catalog_reader_census *census = &censuses[i];
	const char *target = catalog_reader_term_columns_target(column);
	bool is_contact = column->is_below_contact ||
			  catalog_reader_words_has(column->name, &catalog_list_signs_contact);

	if (!is_free(column))
		return NULL;
	if (column->is_tier)
		return "omit"; /* a person chooses the prices that buyers may see */
	if (suits_price(column, census) && catalog_price_is_clear(column->name))
		return "fee";
	if (target != NULL && (strcmp(target, "fee") != 0 || strchr(column->name, '%') == NULL))
		return target;
	if ((column->header.property != NULL &&
	     catalog_reader_proposal_may_be_price(column, census)) ||
	    (catalog_reader_columns_is(column, "temporal") && /* "Revenue EUR/year" */
	     catalog_price_read(column->name, strlen(column->name)).has_currency))
		return "omit";
	if (!columns->has_fields && catalog_reader_term_columns_names_sample(column) &&
	    may_have_links(column, census))
		return "sample";
	if (catalog_reader_fields_is_schema(columns, column))
		return "keyword"; /* it tells tables with the same name apart */
	if (catalog_reader_columns_is(column, "description") && has_remarks(columns, censuses, i))
		return "omit";
	if (catalog_reader_columns_is(column, "license") && 2 * census->answers > census->filled)
		return "omit"; /* "Licensed?" */
	if (catalog_reader_columns_is(column, "temporal spatial") &&
	    catalog_wordlist_has(&catalog_list_signs_vague, column->key))
		return "extra";
	if (catalog_reader_columns_is(column, "accessRights") && has_only_pages(census))
		return "landingPage";
	if (is_doi_beside_id(columns, censuses, i))
		return "identifier.doi";
	if (catalog_reader_columns_is(column, "identifier") && has_shared_cells(columns, census) &&
	    2 * census->phrases > census->filled)
		return "omit"; /* a "Reference" with citations, which several datasets share */
	/* Names cannot be recognised by their values. */
	if (catalog_reader_columns_is(column, "contact.email contact.phone") ||
	    (column->header.property != NULL && catalog_reader_proposal_has_names(column)))
		return is_contact ? NULL : "omit";
	target = find_by_values(column, census);
	for (size_t k = 0; target != NULL && k < columns->count; k++)
		if (catalog_reader_columns_is(&columns->columns[k], target) ||
		    (k < i && find_by_values(&columns->columns[k], &censuses[k]) == target))
			target = NULL;
	return target;
}

/* The target that proposed_columns.txt has for a column whose cells suit it, or NULL. */
static const char *find_by_heading(const struct catalog_reader_columns *columns,
				   const struct catalog_reader_column *column,
				   const struct catalog_reader_census *census)
{
	const char *target = listed_target(column);
	bool has_lists = 2 * census->lists >= census->filled && HOLDS(census, TEXT);
	bool is_certain =
		column->header.property != NULL && !column->header.is_likely && !column->is_guessed;

	if (columns->has_fields) { /* perhaps only because a list of names was mapped */
		for (size_t i = 0; i < columns->count; i++)
			has_lists &= !catalog_reader_columns_is(
				&columns->columns[i],
				"column.type column.description column.table");
		if (has_lists && columns->options->rows != KIND(COLUMN) &&
		    catalog_reader_columns_is(column, "column.name"))
			return "column.names";
		if (columns->options->rows != KIND(DATASET))
			return NULL;
	}
	if (target == NULL || census->filled == 0 || !is_free(column) ||
	    (is_certain && !is_target(target, column->header.property->name)))
		return NULL;
	if (strcmp(target, "identifier.doi") == 0)
		return NULL; /* is_doi_beside_id() decides */
	if (strcmp(target, "identifier") == 0)
		return census->distinct == census->filled ? target : NULL;
	if (strcmp(target, "title") == 0)
		return has_titles(census) ? target : NULL;
	return strcmp(target, "column.names") != 0 || has_lists ? target : NULL;
}

/* Whether a column without a proposal already has a target, in the same language. */
static bool has_target(const struct catalog_reader_column *column, const char *target)
{
	const char *language = strchr(target, '@');

	return column->header.property != NULL &&
	       is_target(target, column->header.property->name) &&
	       strcmp(column->header.language, language != NULL ? language + 1 : "") == 0;
}

/* Propose a target for the column with one of these headings, unless there are several. */
static void propose_only(const struct catalog_reader_columns *columns,
			 const struct catalog_wordlist *headings, const char *target,
			 const char **targets)
{
	size_t count = 0, found = 0;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (catalog_reader_columns_is(column, target) ||
		    catalog_reader_names_is_among(column->name, strlen(column->name), headings)) {
			found = i;
			count++;
		}
	}
	if (count == 1 && is_free(&columns->columns[found]))
		targets[found] = target;
}

/* Propose a column of "EUR/year" or "per call" for the part of the fee that no other gives. */
static void propose_unit(const struct catalog_reader_columns *columns,
			 const struct catalog_reader_census *census, size_t i, const char **targets)
{
	const char *target = 2 * census->currencies > census->units ? "fee.currency" : "fee.period";

	for (size_t k = 0; k < columns->count; k++)
		if (may_give(&columns->columns[k], targets[k], target))
			return;
	if (2 * census->units > census->filled && !columns->has_fields &&
	    is_free(&columns->columns[i]))
		targets[i] = target;
}

/* Whether a heading says only "cost", with or without a currency; unlike "Access cost". */
static bool is_bare_cost(const char *heading)
{
	return catalog_price_is_clear(heading) &&
	       catalog_price_read(heading, strlen(heading)).has_cost;
}

/* Omit a cost, which may be the seller's own, and give a fee its currency and billing period. */
static void propose_fees(const struct catalog_reader_columns *columns,
			 const struct catalog_reader_census *censuses, const char **targets)
{
	bool has_price = false, has_fee = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		has_price |= !catalog_reader_words_has(column->name, &catalog_list_signs_cost) &&
			     (may_give(column, targets[i], "fee") ||
			      catalog_reader_words_has(column->name, &catalog_list_signs_price));
	}
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		bool is_cost = has_price &&
			       catalog_reader_words_has(column->name, &catalog_list_signs_cost);

		has_fee |= may_give(column, targets[i], "fee");
		if (is_target(targets[i], "fee") && (is_cost || is_bare_cost(column->name)))
			targets[i] = "omit";
	}
	has_fee |= has_price; /* the steward may yet choose that column */
	if (has_fee)
		propose_only(columns, &catalog_list_signs_currency, "fee.currency", targets);
	/* A billing period is neither the period that the data covers nor its frequency. */
	propose_only(columns, &catalog_list_signs_billing, has_fee ? "fee.period" : "omit",
		     targets);
	for (size_t i = 0; has_fee && i < columns->count; i++)
		if (censuses[i].units > 0)
			propose_unit(columns, &censuses[i], i, targets);
}

void catalog_reader_proposal_make(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_census *censuses,
				  const char **targets)
{
	for (size_t i = 0; i < columns->count; i++)
		targets[i] = find_by_heading(columns, &columns->columns[i], &censuses[i]);
	for (size_t i = 0; i < columns->count; i++) {
		for (size_t k = 0; targets[i] != NULL && k < columns->count; k++)
			if (targets[k] == NULL ? has_target(&columns->columns[k], targets[i])
					       : k < i && strcmp(targets[k], targets[i]) == 0)
				targets[i] = NULL;
		if (targets[i] == NULL)
			targets[i] = proposal_target(columns, censuses, i);
	}
	propose_fees(columns, censuses, targets);
}

/* Whether a heading begins or ends with a word for remarks: "Comments by sales", "Legal notes". */
static bool names_remarks(const struct catalog_reader_column *column)
{
	constexpr size_t word_bytes_min = 4; /* a single Chinese character ends too many words */
	const size_t len = strcspn(column->key, "#");
	const struct catalog_wordlist_entry *help =
		catalog_wordlist_suffix(&catalog_list_cells_form_help, column->key, len);
	struct catalog_reader_header header = {.property = NULL};

	if (catalog_wordlist_suffix(&catalog_list_remarks_notes, column->key, len) != NULL ||
	    catalog_reader_names_is_among(column->name, strcspn(column->name, " _-/("),
					  &catalog_list_remarks_notes))
		return true;
	if (help == NULL || help->len < word_bytes_min)
		return false;
	catalog_reader_property_read(help->word, &header); /* that list also has "Description" */
	return header.property == NULL || column->is_notes;
}

const char *catalog_reader_proposal_question(const struct catalog_reader_columns *columns,
					     const struct catalog_reader_column *column,
					     bool has_fee)
{
	if (columns->has_fields || column->is_hidden)
		return NULL;
	if (column->is_tier)
		return "tier";
	if (names_remarks(column))
		return "remarks";
	if (has_fee && !column->has_name && (column->is_omitted || !column->is_left_out))
		return "unnamed"; /* unless it only numbers the rows */
	return has_fee && catalog_wordlist_has(&catalog_list_signs_pricing_unit, column->key)
		       ? "unit"
		       : NULL;
}
