/* The field names come from the portals' APIs: "private" and "state" (CKAN), "deleted" (udata of
 * data.gouv.fr, a date), "hideFromCatalog" and "publicationStage" (Socrata), "is_published"
 * (OpenDataSoft), "isPublishedToAll" (GeoNetwork), "eprint_status" (EPrints), "visibility" and
 * "workflow" (Pure).  They are also checked in tables and data.json, where they have the same
 * meaning.
 *
 * DKAN writes "state": "Active", capitalised, and "private": true for open datasets. */
#include "catalog/format/build/hidden.h"

#include <assert.h>
#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define BIT(reason) (1u << (reason))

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
	static const struct {
		const char *begin;
		enum catalog_reader_hidden reason;
	} states[] = {
		{"deleted", CATALOG_READER_DELETED},
		{"deaccessioned", CATALOG_READER_DELETED},
		{"draft", CATALOG_READER_DRAFT}, /* also matches CKAN's "draft-complete" */
		{"pending", CATALOG_READER_DRAFT},
		{"unpublished", CATALOG_READER_DRAFT},
		{"private", CATALOG_READER_PRIVATE},
		{"internal", CATALOG_READER_PRIVATE},
		/* EPrints */
		{"inbox", CATALOG_READER_DRAFT},
		{"buffer", CATALOG_READER_DRAFT},
		{"deletion", CATALOG_READER_DELETED},
		{"no_search", CATALOG_READER_PRIVATE},
		{"hide", CATALOG_READER_PRIVATE},
		/* Pure */
		{"backend", CATALOG_READER_PRIVATE},
		{"campus", CATALOG_READER_PRIVATE},
		{"confidential", CATALOG_READER_PRIVATE},
		{"entryinprogress", CATALOG_READER_DRAFT},
		{"forapproval", CATALOG_READER_DRAFT},
	};

	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		if (strncasecmp(state, states[i].begin, strlen(states[i].begin)) == 0)
			return states[i].reason;
	return CATALOG_READER_SHOWN;
}

void catalog_reader_hidden_add(struct catalog_reader_hidden_flags *flags,
			       enum catalog_reader_hidden reason, bool is_plain)
{
	if (reason == CATALOG_READER_SHOWN)
		return;
	flags->is_doubtful = !is_plain && (flags->reasons == 0 || flags->is_doubtful);
	flags->reasons |= BIT(reason);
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
	catalog_reader_hidden_add(flags, CATALOG_READER_EMBARGOED, false);
}

/* The meaning of each field, by its name in lower case without "_", "-" and spaces. */
#define NAME_BYTES 24

enum meaning { HIDDEN_IF_YES, HIDDEN_IF_NO, STATE, EMBARGO };

static const struct row {
	char name[NAME_BYTES];
	enum meaning meaning;
	enum catalog_reader_hidden reason;
	bool is_plain; /* cannot refer to the data alone */
} rows[] = {
	{"private", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, true},
	{"isprivate", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, true},
	{"hidden", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, true},
	{"ishidden", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, true},
	{"hidefromcatalog", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, true},
	{"isrestricted", HIDDEN_IF_YES, CATALOG_READER_PRIVATE, false},
	{"draft", HIDDEN_IF_YES, CATALOG_READER_DRAFT, true},
	{"isdraft", HIDDEN_IF_YES, CATALOG_READER_DRAFT, true},
	{"deleted", HIDDEN_IF_YES, CATALOG_READER_DELETED, true},
	{"isdeleted", HIDDEN_IF_YES, CATALOG_READER_DELETED, true},
	{"published", HIDDEN_IF_NO, CATALOG_READER_DRAFT, true},
	{"ispublished", HIDDEN_IF_NO, CATALOG_READER_DRAFT, true},
	{"ispublishedtoall", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, true},
	{"visibletoanonymous", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, true},
	{"visible", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, true},
	{"isvisible", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, true},
	{"public", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, false},
	{"ispublic", HIDDEN_IF_NO, CATALOG_READER_PRIVATE, false},
	{"state", STATE, CATALOG_READER_SHOWN, true},
	{"visibility", STATE, CATALOG_READER_SHOWN, true},
	{"capacity", STATE, CATALOG_READER_SHOWN, true}, /* of CKAN's organizations */
	{"publicationstage", STATE, CATALOG_READER_SHOWN, true},
	{"publicationstatus", STATE, CATALOG_READER_SHOWN, true},
	{"publicationstatuses", STATE, CATALOG_READER_SHOWN, true},
	{"publishingstatus", STATE, CATALOG_READER_SHOWN, true},
	{"eprintstatus", STATE, CATALOG_READER_SHOWN, true},
	{"metadatavisibility", STATE, CATALOG_READER_SHOWN, true},
	{"workflow", STATE, CATALOG_READER_SHOWN, true},
	{"status", STATE, CATALOG_READER_SHOWN, false},
	{"embargo", EMBARGO, CATALOG_READER_EMBARGOED, false},
	{"embargoed", EMBARGO, CATALOG_READER_EMBARGOED, false},
	{"embargountil", EMBARGO, CATALOG_READER_EMBARGOED, false},
	{"embargoeduntil", EMBARGO, CATALOG_READER_EMBARGOED, false},
	{"embargodate", EMBARGO, CATALOG_READER_EMBARGOED, false},
	{"embargoenddate", EMBARGO, CATALOG_READER_EMBARGOED, false},
};

/* Find the row for a field.  Returns NULL if the field does not affect visibility. */
static const struct row *find_row(const char *key)
{
	char name[NAME_BYTES];
	size_t len = 0;

	for (; *key != '\0' && len + 1 < sizeof name; key++)
		if (*key != '_' && *key != '-' && *key != ' ')
			name[len++] = (char)(*key >= 'A' && *key <= 'Z' ? *key | 0x20 : *key);
	name[len] = '\0';
	for (size_t i = 0; *key == '\0' && len > 1 && i < sizeof rows / sizeof *rows; i++)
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

static void heed(const struct row *row, const struct catalog_value *value,
		 struct catalog_reader_hidden_flags *flags)
{
	const char *text = state_of(value);

	switch (row->meaning) {
	case HIDDEN_IF_YES:
	case HIDDEN_IF_NO:
		if (answer_of(value) == (row->meaning == HIDDEN_IF_YES ? YES : NO))
			catalog_reader_hidden_add(flags, row->reason, row->is_plain);
		break;
	case STATE:
		if (text != NULL)
			catalog_reader_hidden_add(flags, reason_of_state(text), row->is_plain);
		break;
	case EMBARGO:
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
		const struct row *row = find_row(key);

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
		const struct row *found = key == NULL ? NULL : find_row(key);

		if (found != NULL &&
		    (found->meaning == HIDDEN_IF_YES || found->meaning == EMBARGO)) {
			struct row row = *found;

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
	flags.is_doubtful |= is_dkan && flags.reasons == BIT(CATALOG_READER_PRIVATE);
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
	return CATALOG_READER_SHOWN;
}
