#include "catalog/reader/table/meanings.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/core/meaning.h"
#include "catalog/reader/core/target.h"
#include "catalog/reader/header/names.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/claim.h"
#include "catalog/vocabulary/terms.h"

extern const struct catalog_wordlist catalog_list_release_yes, catalog_list_release_no;

#define PUBLIC "http://publications.europa.eu/resource/authority/access-right/PUBLIC"

static const char *next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line != '\0');
}

static bool is_line(const char *line, const char *text, size_t len)
{
	return strncasecmp(line, text, len) == 0 && line[len] == '\n';
}

static bool has_key(const char *entry, const char *key, size_t len)
{
	return strncmp(entry, key, len) == 0 && (entry[len] == '=' || entry[len] == ':');
}

const char *catalog_reader_meanings_of(const struct catalog_reader_options *options,
				       const char *key)
{
	const char *entry = options->meanings != NULL ? options->meanings : "";

	while (*entry != '\0' && !has_key(entry, key, strlen(key)))
		entry = next_line(next_line(entry));
	return *entry != '\0' ? entry : NULL;
}

const char *catalog_reader_meanings_exact(const struct catalog_reader_columns *columns,
					  const struct catalog_reader_column *column,
					  const char *value)
{
	const char *salt = columns->options->meanings_salt;
	size_t len = strlen(column->key);
	char hash[CATALOG_HASH_HEX_BYTES] = "";

	for (const char *entry = column->meanings; has_key(entry, column->key, len);
	     entry = next_line(next_line(entry))) {
		const char *wanted = entry[len] == ':' ? hash : value;

		if (wanted == hash && hash[0] == '\0')
			catalog_reader_meaning_hash(salt != NULL ? salt : "", value, hash);
		if (is_line(entry + len + 1, wanted, strlen(wanted)))
			return next_line(entry);
	}
	return NULL;
}

const char *catalog_reader_meanings_find(const struct catalog_reader_columns *columns,
					 const struct catalog_reader_column *column,
					 const char *text)
{
	const struct catalog_wordlist *synonyms = &catalog_list_release_yes;
	const char *found;
	char value[CATALOG_READER_FACT_SAMPLE_BYTES];

	if (column->meanings == NULL)
		return NULL;
	catalog_reader_excerpt(text, value, sizeof value);
	found = catalog_reader_meanings_exact(columns, column, value);
	/* In an older source, a synonym would publish a waiting row of an unchanged file. */
	if (found != NULL || !columns->options->takes_synonyms)
		return found;
	/* The word lists ignore signs, but "-1" is not "1", and "yes?" is not "yes". */
	if (strpbrk(value, "-?") != NULL || strstr(value, "−") != NULL ||
	    strstr(value, "？") != NULL)
		return NULL;
	if (!catalog_reader_names_is_among(value, strlen(value), synonyms))
		synonyms = &catalog_list_release_no;
	if (!catalog_reader_names_is_among(value, strlen(value), synonyms))
		return NULL;
	for (size_t i = 0; i < synonyms->count; i++) {
		const char *other =
			catalog_reader_meanings_exact(columns, column, synonyms->entries[i].word);

		if (other != NULL && found != NULL &&
		    strncmp(other, found, strcspn(found, "\t\n")) != 0)
			return NULL;
		found = other != NULL ? other : found;
	}
	return found;
}

static bool has_terms(const char *meaning)
{
	return meaning != NULL && meaning[0] == '{' && meaning[1] != '}';
}

/* The access of terms, on the scale of catalog_access_strictness(); -1 if they have none. */
static int rank(const char *access)
{
	return strcmp(access, "none") == 0      ? (int)catalog_access_strictness("non-public")
	       : strcmp(access, "request") == 0 ? (int)catalog_access_strictness("restricted")
	       : strcmp(access, "open") == 0    ? 0
						: -1;
}

static struct catalog_value *parse(int *error, const char *meaning)
{
	struct catalog_value *terms = NULL;
	int r = catalog_json_read(
		(struct catalog_span){(const uint8_t *)meaning, strcspn(meaning, "\t\n")}, &terms,
		NULL);

	if (r != 0)
		*error = r == -ENOMEM ? r : -EINVAL;
	return terms;
}

/* 0 for an answer of release 0.6.0, under which an unchanged row must keep its terms. */
static int sign_of(const char *meaning)
{
	meaning += strcspn(meaning, "\t\n");
	return meaning[0] == '\t' ? meaning[1] : 0;
}

bool catalog_reader_meanings_is_unknown(const struct catalog_reader_column *column,
					const char *text)
{
	char value[CATALOG_READER_FACT_SAMPLE_BYTES];

	if (text == NULL || !catalog_reader_columns_is(column, "accessRights"))
		return false;
	catalog_reader_excerpt(text, value, sizeof value); /* the planner sees no more of it */
	return catalog_access_is_unknown(value);
}

bool catalog_reader_meanings_lack(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	const char *meaning;

	/* Without a source, an access cell is an edit in the steward's own words. */
	if (property == NULL || column->is_left_out ||
	    (!columns->options->is_source && property->part != CATALOG_READER_PROPERTY_TERMS))
		return false;
	if (column->is_asked && catalog_reader_meanings_is_unknown(column, text))
		return catalog_reader_meanings_find(columns, column, text) == NULL;
	if (!catalog_claim_is_unclear(property->name, text))
		return false;
	meaning = catalog_reader_meanings_find(columns, column, text);
	return meaning == NULL || meaning[0] == CATALOG_READER_MEANING_ACCEPTED[0];
}

enum catalog_reader_meanings_fate
catalog_reader_meanings_replace(const struct catalog_reader_columns *columns,
				const struct catalog_reader_column *column, const char *text)
{
	const struct catalog_reader_property *property = column->header.property;
	const char *meaning = catalog_reader_meanings_find(columns, column, text);
	bool stays = false, has_wording, is_old;
	struct catalog_value *terms;
	int level;

	if (catalog_reader_meanings_lack(columns, column, text))
		return CATALOG_READER_MEANINGS_REPLACED; /* a held row must not restrict by a guess
							  */
	if (!has_terms(meaning) || property == NULL ||
	    !catalog_reader_target_gives_terms(property->name) ||
	    strcasestr(property->name, "license") != NULL)
		return CATALOG_READER_MEANINGS_STAYS;
	terms = parse(&(int){0}, meaning); /* an error recurs when the terms are written */
	level = rank(catalog_value_get_text(terms, "access"));
	is_old = sign_of(meaning) == 0;
	has_wording = !column->is_left_out &&
		      catalog_reader_meaning_takes_wording(property->name) &&
		      catalog_access_has_wording(text);
	if (strcmp(property->name, "accessRights") == 0)
		stays = level < 0 ? !is_old
				  : level == (int)catalog_access_strictness(text) &&
					    (is_old || !has_wording);
	else if (!is_old && strcmp(property->name, "rights") != 0)
		stays = catalog_value_get(terms, property->key) == NULL &&
			catalog_value_get(catalog_value_get(terms, "purposes"), property->key) ==
				NULL;
	catalog_value_free(terms);
	if (stays)
		return CATALOG_READER_MEANINGS_STAYS;
	return has_wording && sign_of(meaning) != CATALOG_READER_MEANING_LABEL
		       ? CATALOG_READER_MEANINGS_CONDITION
		       : CATALOG_READER_MEANINGS_REPLACED;
}

void catalog_reader_meanings_add(struct catalog_reader_meanings *to, const char *meaning)
{
	for (size_t i = 0; i < to->count && i < CATALOG_READER_MEANINGS_MAX; i++)
		if (to->terms[i] == meaning)
			return;
	if (has_terms(meaning) && to->count++ < CATALOG_READER_MEANINGS_MAX)
		to->terms[to->count - 1] = meaning;
}

void catalog_reader_meanings_join(struct catalog_reader_meanings *to,
				  const struct catalog_reader_meanings *from)
{
	for (size_t i = 0; i < from->count && i < CATALOG_READER_MEANINGS_MAX; i++)
		catalog_reader_meanings_add(to, from->terms[i]);
	if (from->count > CATALOG_READER_MEANINGS_MAX)
		to->count = from->count;
}

/* Add the members that terms lack, and those that restrict. */
static void tighten(int *error, struct catalog_value *terms, const struct catalog_value *more)
{
	for (size_t i = 0; i < catalog_value_count(more); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(more, i, &key);
		struct catalog_value *own = catalog_value_take(terms, key);
		const char *text = catalog_value_get_text(more, key);

		if (own != NULL && strcmp(key, "purposes") == 0) {
			tighten(error, own, value);
		} else if (own == NULL || catalog_value_get_bool(more, key) ||
			   strcmp(text, "prohibited") == 0 || strcmp(key, "countries") == 0 ||
			   (strcmp(key, "access") == 0 && catalog_value_text(own) != NULL &&
			    rank(text) > rank(catalog_value_text(own)))) {
			catalog_value_free(own);
			own = catalog_value_clone(value);
		}
		catalog_map_put(error, terms, key, own);
	}
}

int catalog_reader_meanings_write(const struct catalog_reader_meanings *meanings,
				  struct catalog_value *listing)
{
	const char *stated = catalog_value_text(catalog_value_get(listing, "accessRights"));
	int r = meanings->count > CATALOG_READER_MEANINGS_MAX ? -EINVAL : 0;
	int own = stated != NULL ? (int)catalog_access_strictness(stated) : -1, answered = -1;
	struct catalog_buffer conditions = {0};
	struct catalog_value *terms;

	if (r != 0 || meanings->count == 0)
		return r;
	terms = catalog_terms_read(listing);
	if (terms == NULL)
		return -ENOMEM;
	catalog_value_free(catalog_value_take(terms, "access")); /* it may follow from a licence */
	for (size_t i = 0; r == 0 && i < meanings->count; i++) {
		struct catalog_value *more = parse(&r, meanings->terms[i]);
		int level = rank(catalog_value_get_text(more, "access"));

		tighten(&r, terms, more);
		if (r == 0 && sign_of(meanings->terms[i]) != 0) {
			answered = level > answered ? level : answered;
			r = catalog_buffer_print(&conditions, "%s\n",
						 catalog_value_get_text(more, "conditions"));
		}
		catalog_value_free(more);
	}
	if (r == 0) /* another column's answer may be about to replace the stated access */
		r = catalog_buffer_print(
			&conditions, "%s%c",
			answered > own && catalog_access_has_wording(stated) ? stated : "", '\0');
	/* Unlike a closed level, the answer also ends requests. */
	if (own >= rank(catalog_value_get_text(terms, "access")) && answered != rank("none"))
		catalog_value_free(catalog_value_take(terms, "access"));
	catalog_value_free(catalog_value_take(terms, "requestable"));
	if (r == 0)
		r = catalog_terms_write(listing, terms);
	if (r == 0)
		r = catalog_terms_add_conditions(listing, (const char *)conditions.bytes);
	catalog_buffer_close(&conditions);
	catalog_value_free(terms);
	return r;
}

int catalog_reader_meanings_state_open(const struct catalog_reader_meanings *meanings, bool is_open,
				       struct catalog_value *listing)
{
	int r = 0;

	for (size_t i = 0; i < meanings->count && i < CATALOG_READER_MEANINGS_MAX; i++) {
		struct catalog_value *terms = parse(&r, meanings->terms[i]);

		is_open |= rank(catalog_value_get_text(terms, "access")) == 0;
		catalog_value_free(terms);
	}
	if (is_open && catalog_value_get(listing, "accessRights") == NULL)
		catalog_map_put(&r, listing, "accessRights", catalog_value_new_string(PUBLIC));
	return r;
}
