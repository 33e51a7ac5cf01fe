/* The codes are those of the tables that DCAT-AP names, (c) European Union, CC BY 4.0. */
#include "catalog/export/authority.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uloc.h>

#include "catalog/base/count.h"
#include "catalog/export/file_type.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/url.h"

#define TABLES "http://publications.europa.eu/resource/authority/"

/* A code, its label, and what else means the same. */
struct row {
	const char *code, *label;
	const char *other; /* how often: ISO 8601's interval; who may see it: a word of others */
};

static const struct row frequencies[] = {
	{"ANNUAL", "annual", "R/P1Y"},
	{"ANNUAL_2", "semiannual", "R/P6M"},
	{"ANNUAL_3", "three times a year", "R/P4M"},
	{"BIDECENNIAL", "bidecennial", "R/P20Y"},
	{"BIENNIAL", "biennial", "R/P2Y"},
	{"BIHOURLY", "bihourly", "R/PT2H"},
	{"BIMONTHLY", "bimonthly", "R/P2M"},
	{"BIWEEKLY", "biweekly", "R/P2W"},
	{"CONT", "continuous", "R/PT1S"},
	{"DAILY", "daily", "R/P1D"},
	{"DAILY_2", "twice a day", "R/PT12H"},
	{"DECENNIAL", "decennial", "R/P10Y"},
	{"HOURLY", "hourly", "R/PT1H"},
	{"IRREG", "irregular", "irregular"},
	{"MONTHLY", "monthly", "R/P1M"},
	{"MONTHLY_2", "semimonthly", "R/P0.5M"},
	{"MONTHLY_3", "three times a month", "R/P0.33M"},
	{"NEVER", "never", NULL},
	{"QUADRENNIAL", "quadrennial", "R/P4Y"},
	{"QUARTERLY", "quarterly", "R/P3M"},
	{"QUINQUENNIAL", "quinquennial", "R/P5Y"},
	{"TRIDECENNIAL", "tridecennial", "R/P30Y"},
	{"TRIENNIAL", "triennial", "R/P3Y"},
	{"TRIHOURLY", "trihourly", "R/PT3H"},
	{"UNKNOWN", "unknown", NULL},
	{"UPDATE_CONT", "continuously updated", "R/PT1S"},
	{"WEEKLY", "weekly", "R/P1W"},
	{"WEEKLY_2", "semiweekly", "R/P3.5D"},
	{"WEEKLY_3", "three times a week", "R/P0.33W"},
};

/* The words of catalog/vocabulary/frequency.h that mean one interval. */
static const struct {
	const char *word, *code;
} words[] = {
	{"continuous", "CONT"},
	{"hourly", "HOURLY"},
	{"daily", "DAILY"},
	{"weekly", "WEEKLY"},
	{"every two weeks", "BIWEEKLY"},
	{"monthly", "MONTHLY"},
	{"every two months", "BIMONTHLY"},
	{"quarterly", "QUARTERLY"},
	{"half-yearly", "ANNUAL_2"},
	{"yearly", "ANNUAL"},
	{"irregular", "IRREG"},
	{"not updated", "NEVER"},
};

/* Beside the table's own those of DCAT-US, OpenAIRE, COAR and INSPIRE. */
static const struct row rights[] = {
	{"CONFIDENTIAL", "confidential", NULL},
	{"NON_PUBLIC", "non-public", "closedAccess"},
	{"NON_PUBLIC", "closed", "c_14cb"},
	{"PUBLIC", "public", "openAccess"},
	{"PUBLIC", "open", "c_abf2"},
	{"PUBLIC", "open access", "noLimitations"},
	{"RESTRICTED", "restricted", "restrictedAccess"},
	{"RESTRICTED", "restricted public", "c_16ec"},
	{"SENSITIVE", "sensitive", NULL},
};

static bool is_text(const char *name, const char *text, size_t len)
{
	return name != NULL && strlen(name) == len && strncasecmp(name, text, len) == 0;
}

/* The row whose code, label or other word text is, or a URL ends in; NULL if there is none. */
static const struct row *find(const struct row *rows, size_t count, const char *text)
{
	struct catalog_span tail = catalog_url_tail(text, strlen(text));

	for (size_t i = 0; i < count; i++)
		if (is_text(rows[i].code, (const char *)tail.bytes, tail.len) ||
		    is_text(rows[i].label, text, strlen(text)) ||
		    is_text(rows[i].other, text, strlen(text)) ||
		    is_text(rows[i].other, (const char *)tail.bytes, tail.len))
			return &rows[i];
	return NULL;
}

static const struct row *find_frequency(const char *text)
{
	const struct row *row = find(frequencies, COUNT(frequencies), text);
	const char *word;

	if (row != NULL)
		return row;
	word = catalog_frequency_find(text, strlen(text));
	for (size_t i = 0; word != NULL && i < COUNT(words); i++)
		if (strcmp(words[i].word, word) == 0)
			return find(frequencies, COUNT(frequencies), words[i].code);
	return NULL;
}

const char *catalog_export_authority_interval(const char *text)
{
	const struct row *row;

	/* An interval that no code has is one all the same: "R/P18M". */
	if (strncmp(text, "R/P", 3) == 0 && text[3] != '\0' &&
	    text[3 + strspn(text + 3, "0123456789.YMWDTHS")] == '\0')
		return text;
	row = find_frequency(text);
	return row != NULL ? row->other : NULL;
}

const char *catalog_export_authority_language(const char *tag)
{
	const char *code = uloc_getISO3Language(tag);

	return code[0] != '\0' ? code : NULL;
}

/* --- IRIs ----------------------------------------------------------------------------- */

static int write_iri(char *ret_iri, const char *table, const char *code)
{
	int len = code == NULL ? -1
			       : snprintf(ret_iri, CATALOG_EXPORT_AUTHORITY_IRI_BYTES,
					  TABLES "%s/%s", table, code);

	return len > 0 && len < CATALOG_EXPORT_AUTHORITY_IRI_BYTES ? 0 : -ENOENT;
}

static void write_upper(const char *code, char ret_code[16])
{
	size_t i;

	for (i = 0; code[i] != '\0' && i < 15; i++)
		ret_code[i] = (char)toupper((unsigned char)code[i]);
	ret_code[i] = '\0';
}

static int write_language(const char *tag, char *ret_iri)
{
	const char *code = catalog_export_authority_language(tag);
	char name[16];

	if (code == NULL)
		return -ENOENT;
	write_upper(code, name);
	return write_iri(ret_iri, "language", name);
}

static int write_theme(const char *text, char *ret_iri)
{
	struct catalog_theme theme;
	char name[16];

	if (catalog_theme_find(text, strlen(text), &theme) != 0 || theme.code == NULL)
		return -ENOENT;
	write_upper(theme.code, name);
	return write_iri(ret_iri, "data-theme", name);
}

/* The table's code, else where the licence can be read. */
static int write_licence(const char *text, char *ret_iri)
{
	struct catalog_licence licence;

	if (catalog_licence_text_name(text, strlen(text), &licence) != 0)
		return -ENOENT;
	if (licence.eu[0] != '\0')
		return write_iri(ret_iri, "licence", licence.eu);
	if (licence.url[0] == '\0' || strlen(licence.url) >= CATALOG_EXPORT_AUTHORITY_IRI_BYTES)
		return -ENOENT;
	memcpy(ret_iri, licence.url, strlen(licence.url) + 1);
	return 0;
}

int catalog_export_authority_find(enum catalog_export_authority table, const char *text,
				  char ret_iri[CATALOG_EXPORT_AUTHORITY_IRI_BYTES])
{
	const struct catalog_export_file_type *type;
	const struct row *row;

	switch (table) {
	case CATALOG_EXPORT_AUTHORITY_NONE: break;
	case CATALOG_EXPORT_AUTHORITY_ACCESS_RIGHT:
		row = find(rights, COUNT(rights), text);
		return write_iri(ret_iri, "access-right", row != NULL ? row->code : NULL);
	case CATALOG_EXPORT_AUTHORITY_DATA_THEME: return write_theme(text, ret_iri);
	case CATALOG_EXPORT_AUTHORITY_FILE_TYPE:
		type = catalog_export_file_type_find(text);
		return write_iri(ret_iri, "file-type", type != NULL ? type->code : NULL);
	case CATALOG_EXPORT_AUTHORITY_FREQUENCY:
		row = find_frequency(text);
		return write_iri(ret_iri, "frequency", row != NULL ? row->code : NULL);
	case CATALOG_EXPORT_AUTHORITY_LANGUAGE: return write_language(text, ret_iri);
	case CATALOG_EXPORT_AUTHORITY_LICENCE: return write_licence(text, ret_iri);
	}
	return -ENOENT;
}
