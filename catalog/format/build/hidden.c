/* The keys and states that hide a record are in catalog/data/tables, as hidden_keys.txt and
 * hidden_states.txt.  DKAN writes "state": "Active", capitalised, and "private": true for open
 * datasets. */
#include "catalog/format/build/hidden.h"

#include <assert.h>
#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define BIT(reason) (1u << (reason))
#define NAME_BYTES  24

static const char *const names[CATALOG_READER_HIDDEN_COUNT] = {
	[CATALOG_READER_SHOWN] = "",
	[CATALOG_READER_DELETED] = "deleted",
	[CATALOG_READER_DRAFT] = "draft",
	[CATALOG_READER_PRIVATE] = "private",
	[CATALOG_READER_EMBARGOED] = "embargoed",
	[CATALOG_READER_ROW_HIDDEN] = "hidden",
	[CATALOG_READER_COPY] = "copy",
};

const char *catalog_reader_hidden_name(enum catalog_reader_hidden hidden)
{
	assert((size_t)hidden < CATALOG_READER_HIDDEN_COUNT);
	return names[hidden];
}

int catalog_reader_hidden_named(const char *name, enum catalog_reader_hidden *ret_hidden)
{
	for (size_t i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		if (strcmp(name, names[i]) == 0) {
			*ret_hidden = (enum catalog_reader_hidden)i;
			return 0;
		}
	return -EINVAL;
}

static bool is_date(const char *text)
{
	return strspn(text, "0123456789") == 4 && text[4] == '-';
}

enum answer { NOTHING, NO, YES };

/* Interpret a field as a boolean.  true, 1, "true", "yes" and a date all mean yes. */
static enum answer answer_of(const struct catalog_value *value)
{
	static const char *const words[][2] = {{"false", "true"}, {"no", "yes"}, {"0", "1"}};
	const char *text = catalog_value_text(value);

	if (catalog_value_type(value) == CATALOG_VALUE_BOOL)
		return catalog_value_bool(value) ? YES : NO;
	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return catalog_value_int(value) == 1   ? YES
		       : catalog_value_int(value) == 0 ? NO
						       : NOTHING;
	for (size_t i = 0; text != NULL && i < sizeof words / sizeof *words; i++)
		for (int yes = 0; yes < 2; yes++)
			if (strcasecmp(text, words[i][yes]) == 0)
				return yes ? YES : NO;
	return text != NULL && is_date(text) ? YES : NOTHING;
}

static enum catalog_reader_hidden reason_of_state(const char *state)
{
	const struct catalog_reader_hidden_key *states = catalog_reader_hidden_states_table;

	for (size_t i = 0; i < catalog_reader_hidden_states_count; i++)
		if (strncasecmp(state, states[i].name, strlen(states[i].name)) == 0)
			return states[i].reason;
	return CATALOG_READER_SHOWN;
}

void catalog_reader_hidden_add(struct catalog_reader_hidden_flags *flags,
			       enum catalog_reader_hidden reason, bool is_plain)
{
	if (reason == CATALOG_READER_SHOWN)
		return;
	flags->plain |= is_plain ? BIT(reason) : 0;
	flags->reasons |= BIT(reason);
}

/* Whether a text gave the year of a date in the 1900s as two digits. */
static bool has_short_year(const char *text, const char *date)
{
	char year[5];

	(void)snprintf(year, sizeof year, "%.4s", date); /* it fits */
	return strncmp(year, "19", 2) == 0 && strstr(text, year) == NULL &&
	       strstr(text, year + 2) != NULL && strspn(text, "0123456789") <= 2;
}

void catalog_reader_hidden_embargo(struct catalog_reader_hidden_flags *flags, const char *text)
{
	static const char *const none[] = {"no", "none", "false", "0", "n", "n/a", "-", "never"};

	for (size_t i = 0; i < sizeof none / sizeof *none; i++)
		if (strcasecmp(text, none[i]) == 0)
			return;
	if (catalog_date_check(text) == 0)
		(void)snprintf(flags->until, sizeof flags->until, "%s", text); /* it fits */
	else if (catalog_date_repair(text, flags->until) != 0)
		flags->until[0] = '\0';
	if (has_short_year(text, flags->until)) {
		flags->until[0] = '2';
		flags->until[1] = '0';
	}
	catalog_reader_hidden_add(flags, CATALOG_READER_EMBARGOED,
				  flags->until[0] != '\0' || strcasecmp(text, "yes") == 0 ||
					  strcasecmp(text, "true") == 0);
}

/* Find the row for a field.  Returns NULL if the field does not affect visibility. */
static const struct catalog_reader_hidden_key *find_row(const char *key)
{
	char name[NAME_BYTES];
	const struct catalog_reader_hidden_key *rows = catalog_reader_hidden_keys_table;
	size_t len = 0;

	for (; *key != '\0' && len + 1 < sizeof name; key++)
		if (*key != '_' && *key != '-' && *key != ' ')
			name[len++] = (char)(*key >= 'A' && *key <= 'Z' ? *key | 0x20 : *key);
	name[len] = '\0';
	for (size_t i = 0; *key == '\0' && len > 1 && i < catalog_reader_hidden_keys_count; i++)
		if (memcmp(name, rows[i].name, 2) == 0 && strcmp(name, rows[i].name) == 0)
			return &rows[i];
	return NULL;
}

/* Extract a state from a string, the first element of a list, or {"key": "BACKEND"}. */
static const char *state_of(const struct catalog_value *value)
{
	static const char *const keys[] = {"key", "step", "value", "id"};
	const char *text = NULL;

	if (catalog_value_type(value) == CATALOG_VALUE_LIST && catalog_value_count(value) > 0)
		value = catalog_value_first(value);
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return catalog_value_text(value);
	for (size_t i = 0; text == NULL && i < sizeof keys / sizeof *keys; i++)
		text = catalog_value_text(catalog_value_get(value, keys[i]));
	return text;
}

static void heed(const struct catalog_reader_hidden_key *row, const struct catalog_value *value,
		 struct catalog_reader_hidden_flags *flags)
{
	const char *text = state_of(value);

	switch (row->meaning) {
	case CATALOG_READER_HIDDEN_IF_YES:
	case CATALOG_READER_HIDDEN_IF_NO:
		if (answer_of(value) == (row->meaning == CATALOG_READER_HIDDEN_IF_YES ? YES : NO))
			catalog_reader_hidden_add(flags, row->reason, row->is_plain);
		break;
	case CATALOG_READER_HIDDEN_STATE:
		if (text != NULL)
			catalog_reader_hidden_add(flags, reason_of_state(text), row->is_plain);
		break;
	case CATALOG_READER_HIDDEN_EMBARGO:
		if (text != NULL && *text != '\0')
			catalog_reader_hidden_embargo(flags, text);
		else if (answer_of(value) == YES)
			catalog_reader_hidden_add(flags, row->reason, row->is_plain);
		break;
	}
}

/* Collect the flags of a record, or of its "extra" map of unrecognised columns. */
static void gather(const struct catalog_value *record, struct catalog_reader_hidden_flags *flags,
		   bool *is_dkan)
{
	const char *key = NULL;

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const struct catalog_value *value = catalog_value_at(record, i, &key);
		const struct catalog_reader_hidden_key *row = find_row(key);

		if (row != NULL)
			heed(row, value, flags);
		if (strcasecmp(key, "state") == 0 && catalog_value_text(value) != NULL)
			*is_dkan = strcmp(catalog_value_text(value), "Active") == 0;
	}
}

/* Collect the flags in CKAN's "extras".  Institutions define these keys themselves, so a flag may
 * hide only the data, and "state" may be Texas. */
static void gather_extras(const struct catalog_value *extras,
			  struct catalog_reader_hidden_flags *flags)
{
	for (size_t i = 0; i < catalog_value_count(extras); i++) {
		const struct catalog_value *extra = catalog_value_at(extras, i, NULL);
		const char *key = catalog_value_text(catalog_value_get(extra, "key"));
		const struct catalog_reader_hidden_key *found = key == NULL ? NULL : find_row(key);

		if (found != NULL && (found->meaning == CATALOG_READER_HIDDEN_IF_YES ||
				      found->meaning == CATALOG_READER_HIDDEN_EMBARGO)) {
			struct catalog_reader_hidden_key row = *found;

			row.is_plain = false;
			heed(&row, catalog_value_get(extra, "value"), flags);
		}
	}
}

struct catalog_reader_hidden_flags catalog_reader_hidden_of(const struct catalog_value *record)
{
	const struct catalog_value *extra = catalog_value_get(record, "extra");
	const struct catalog_value *extras = catalog_value_get(record, "extras");
	static const char *const within[] = {"metadata", "properties"}; /* Socrata; OGC */
	struct catalog_reader_hidden_flags flags = {0};
	bool is_dkan = false;

	gather(record, &flags, &is_dkan);
	if (catalog_value_type(extra) == CATALOG_VALUE_MAP)
		gather(extra, &flags, &is_dkan);
	for (size_t i = 0; i < sizeof within / sizeof *within; i++)
		if (catalog_value_type(catalog_value_get(extra, within[i])) == CATALOG_VALUE_MAP)
			gather(catalog_value_get(extra, within[i]), &flags, &is_dkan);
	if (catalog_value_type(extras) == CATALOG_VALUE_LIST)
		gather_extras(extras, &flags);
	if (is_dkan)
		flags.plain &= ~BIT(CATALOG_READER_PRIVATE);
	return flags;
}

/* "Until 2027-03-01" expires on that day; "until 2027" expires after that year. */
static bool is_over(const char *until, const char *today)
{
	size_t len = strlen(until) < strlen("2027-03-01") ? strlen(until) : strlen("2027-03-01");

	return len > 0 && today != NULL &&
	       strncmp(until, today, len) < (len == strlen("2027-03-01"));
}

enum catalog_reader_hidden
catalog_reader_hidden_why(const struct catalog_reader_hidden_flags *flags, unsigned leave_out,
			  const char *today)
{
	if (is_over(flags->until, today))
		leave_out &= ~BIT(CATALOG_READER_EMBARGOED);
	for (size_t i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		if ((flags->reasons & leave_out & BIT(i)) != 0)
			return (enum catalog_reader_hidden)i;
	return flags->has_unclear_terms ? CATALOG_READER_PRIVATE : CATALOG_READER_SHOWN;
}

bool catalog_reader_hidden_is_doubtful(const struct catalog_reader_hidden_flags *flags,
				       unsigned leave_out, const char *today)
{
	struct catalog_reader_hidden_flags plain = *flags;

	plain.has_unclear_terms = false;
	return catalog_reader_hidden_why(&plain, leave_out & flags->plain, today) ==
	       CATALOG_READER_SHOWN;
}
