#include "tools/command/charter/charter_profile.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/model/entry.h"
#include "catalog/vocabulary/licence.h"
#include "tools/command/output.h"

#define ANY "any"

bool tools_charter_profile_is(const char *option)
{
	static const char *const options[] = {
		"name",     "licences",  "vocabularies",      "listing-bytes",
		"listings", "retention", "checkpoint-seconds"};

	return catalog_one_of_texts(option, options, COUNT(options));
}

/* A list separated by commas; "any" is none. */
static const char *
read_terms(const char *value, size_t *ret_count,
	   char terms[CATALOG_CHARTER_TERMS_MAX][CATALOG_CHARTER_TERM_BYTES_MAX + 1])
{
	size_t count = 0;

	memset(terms, 0,
	       sizeof(char[CATALOG_CHARTER_TERMS_MAX][CATALOG_CHARTER_TERM_BYTES_MAX + 1]));
	for (bool is_more = strcmp(value, ANY) != 0; is_more; count++) {
		size_t len = strcspn(value, ",");

		if (count == CATALOG_CHARTER_TERMS_MAX)
			return "too many values (limit 32)";
		if (len == 0 || len > CATALOG_CHARTER_TERM_BYTES_MAX)
			return "expected a comma-separated list of values of 1 to 200 bytes each, "
			       "or \"any\"";
		memcpy(terms[count], value, len);
		is_more = value[len] == ',';
		value += len + is_more;
	}
	*ret_count = count;
	return NULL;
}

/* Licences are compared by their addresses, so a name that people use becomes that. */
static const char *read_licences(const char *value, struct catalog_profile *profile)
{
	struct catalog_profile *read = calloc(1, sizeof *read);
	const char *wrong = read == NULL ? "out of memory"
					 : read_terms(value, &read->licence_count, read->licences);

	for (size_t i = 0; wrong == NULL && i < read->licence_count; i++) {
		struct catalog_licence licence;
		char *text = read->licences[i];

		if (strstr(text, "://") != NULL)
			continue;
		if (catalog_licence_read(text, strlen(text), &licence) != 0 || licence.url[0] == '\0')
			wrong = "unknown licence name; give the licence URL, such as "
				"https://creativecommons.org/licenses/by/4.0/";
		else
			(void)snprintf(text, sizeof read->licences[i], "%s", licence.url); /* it fits */
	}
	if (wrong == NULL) {
		profile->licence_count = read->licence_count;
		memcpy(profile->licences, read->licences, sizeof profile->licences);
	}
	free(read);
	return wrong;
}

/* A number from 1 to max; "any" is 0. */
static bool read_number(const char *value, uint64_t max, uint64_t *ret_number)
{
	char *end;
	unsigned long long number;

	if (strcmp(value, ANY) == 0) {
		*ret_number = 0;
		return true;
	}
	if (strspn(value, "0123456789") != strlen(value) || strlen(value) > 18)
		return false;
	number = strtoull(value, &end, 10);
	if (*end != '\0' || number == 0 || number > max)
		return false;
	*ret_number = number;
	return true;
}

const char *tools_charter_profile_set(const char *option, const char *value,
				      struct catalog_profile *profile)
{
	uint64_t days, seconds;

	if (strcmp(option, "licences") == 0)
		return read_licences(value, profile);
	if (strcmp(option, "vocabularies") == 0)
		return read_terms(value, &profile->vocabulary_count, profile->vocabularies);
	if (strcmp(option, "listing-bytes") == 0)
		return read_number(value, CATALOG_ENTRY_BYTES_MAX, &profile->listing_bytes_max)
			       ? NULL
			       : "expected a number of bytes up to 262144, or \"any\"";
	if (strcmp(option, "listings") == 0)
		return read_number(value, INT64_MAX, &profile->listings_max)
			       ? NULL
			       : "expected a number of listings, or \"any\"";
	if (strcmp(option, "retention") == 0) {
		if (!read_number(value, CATALOG_CHARTER_RETENTION_MAX, &days))
			return "expected a number of days up to 36500, or \"any\"";
		profile->retention_days = (uint32_t)days;
		return NULL;
	}
	if (strcmp(option, "checkpoint-seconds") == 0) {
		if (!read_number(value, CATALOG_CHARTER_CHECKPOINT_S_MAX, &seconds))
			return "expected a number of seconds up to 3600, or \"any\"";
		profile->checkpoint_seconds = (uint32_t)seconds;
		return NULL;
	}
	if (strlen(value) >= sizeof profile->name)
		return "the name is too long (limit 200 bytes)";
	(void)snprintf(profile->name, sizeof profile->name, "%s", value); /* it fits */
	return NULL;
}

void tools_charter_profile_print(const struct tools_terminal *terminal,
				 const struct catalog_profile *profile)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	for (size_t i = 0; i < profile->licence_count; i++) {
		tools_terminal_print(terminal, i == 0 ? "  licences: " : "            ");
		tools_terminal_text(terminal, TOOLS_TERMINAL_PLAIN, profile->licences[i]);
		tools_terminal_print(terminal, "\n");
	}
	for (size_t i = 0; i < profile->vocabulary_count; i++) {
		tools_terminal_print(terminal, i == 0 ? "  vocabularies: " : "                ");
		tools_terminal_text(terminal, TOOLS_TERMINAL_PLAIN, profile->vocabularies[i]);
		tools_terminal_print(terminal, "\n");
	}
	if (profile->listing_bytes_max > 0) {
		tools_output_count(profile->listing_bytes_max, text);
		tools_terminal_print(terminal, "  at most %s bytes per listing\n", text);
	}
	if (profile->listings_max > 0) {
		tools_output_count(profile->listings_max, text);
		tools_terminal_print(terminal, "  at most %s listings per member\n", text);
	}
	if (profile->checkpoint_seconds > 0)
		tools_terminal_print(
			terminal,
			"  at most one checkpoint announcement per member every %" PRIu32
			" s, after an initial burst\n",
			profile->checkpoint_seconds);
	if (profile->retention_days > 0)
		tools_terminal_print(
			terminal, "  superseded entries are kept for at least %" PRIu32 " day%s\n",
			profile->retention_days, profile->retention_days == 1 ? "" : "s");
}
