/* catalog/vocabulary/concept.c - a URL without scheme and "www." is looked up by its beginning, which says
 * what kind of thing the rest names.
 */
#include "catalog/vocabulary/concept.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uloc.h>

#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/url.h"

struct pair {
	const char *code, *name;
};

/* INSPIRE's concepts, which the metadata of geoportals name: what they limit, and the themes. */
static const struct pair inspire[] = {
	{"metadata-codelist/ConditionsApplyingToAccessAndUse/conditionsUnknown",
	 "Conditions unknown"},
	{"metadata-codelist/ConditionsApplyingToAccessAndUse/noConditionsApply",
	 "No conditions apply"},
	{"metadata-codelist/LimitationsOnPublicAccess/noLimitations", "No limitations"},
	{"theme/ac", "Atmospheric conditions"},
	{"theme/ad", "Addresses"},
	{"theme/af", "Agricultural and aquaculture facilities"},
	{"theme/am", "Area management, restriction and regulation zones"},
	{"theme/au", "Administrative units"},
	{"theme/br", "Bio-geographical regions"},
	{"theme/bu", "Buildings"},
	{"theme/cp", "Cadastral parcels"},
	{"theme/ef", "Environmental monitoring facilities"},
	{"theme/el", "Elevation"},
	{"theme/er", "Energy resources"},
	{"theme/ge", "Geology"},
	{"theme/gg", "Geographical grid systems"},
	{"theme/gn", "Geographical names"},
	{"theme/hb", "Habitats and biotopes"},
	{"theme/hh", "Human health and safety"},
	{"theme/hy", "Hydrography"},
	{"theme/lc", "Land cover"},
	{"theme/lu", "Land use"},
	{"theme/mf", "Meteorological geographical features"},
	{"theme/mr", "Mineral resources"},
	{"theme/nz", "Natural risk zones"},
	{"theme/of", "Oceanographic geographical features"},
	{"theme/oi", "Orthoimagery"},
	{"theme/pd", "Population distribution and demography"},
	{"theme/pf", "Production and industrial facilities"},
	{"theme/ps", "Protected sites"},
	{"theme/rs", "Coordinate reference systems"},
	{"theme/sd", "Species distribution"},
	{"theme/so", "Soil"},
	{"theme/sr", "Sea regions"},
	{"theme/su", "Statistical units"},
	{"theme/tn", "Transport networks"},
	{"theme/us", "Utility and governmental services"},
	{NULL, NULL},
};

/* The frequency table of the European Union, and what DCAT-US has in its place. */
static const struct pair frequencies[] = {
	{"1MIN", "every minute"},
	{"5MIN", "every 5 minutes"},
	{"10MIN", "every 10 minutes"},
	{"15MIN", "every 15 minutes"},
	{"30MIN", "every 30 minutes"},
	{"HOURLY", "every hour"},
	{"BIHOURLY", "every 2 hours"},
	{"TRIHOURLY", "every 3 hours"},
	{"12HRS", "every 12 hours"},
	{"DAILY", "every day"},
	{"DAILY_2", "twice a day"},
	{"WEEKLY", "every week"},
	{"WEEKLY_2", "twice a week"},
	{"WEEKLY_3", "three times a week"},
	{"WEEKLY_5", "five times a week"},
	{"BIWEEKLY", "every 2 weeks"},
	{"MONTHLY", "every month"},
	{"MONTHLY_2", "twice a month"},
	{"MONTHLY_3", "three times a month"},
	{"BIMONTHLY", "every 2 months"},
	{"QUARTERLY", "every 3 months"},
	{"ANNUAL", "every year"},
	{"ANNUAL_2", "twice a year"},
	{"ANNUAL_3", "three times a year"},
	{"BIENNIAL", "every 2 years"},
	{"TRIENNIAL", "every 3 years"},
	{"QUADRENNIAL", "every 4 years"},
	{"QUINQUENNIAL", "every 5 years"},
	{"DECENNIAL", "every 10 years"},
	{"BIDECENNIAL", "every 20 years"},
	{"TRIDECENNIAL", "every 30 years"},
	{"CONT", "all the time"},
	{"UPDATE_CONT", "all the time"},
	{"AS_NEEDED", "as needed"},
	{"IRREG", "now and then"},
	{"NEVER", "never"},
	{"NOT_PLANNED", "not planned"},
	{"OTHER", "other"},
	{"UNKNOWN", "unknown"},
	{NULL, NULL},
};

static const struct pair access_rights[] = {
	{"PUBLIC", "Public"},       {"RESTRICTED", "Restricted"},     {"NON_PUBLIC", "Not public"},
	{"SENSITIVE", "Sensitive"}, {"CONFIDENTIAL", "Confidential"}, {NULL, NULL},
};

/* The intervals that DCAT-US gives as how often. */
static const struct pair intervals[] = {
	{"R/PT1S", "all the time"},
	{"R/PT1M", "every minute"},
	{"R/PT1H", "every hour"},
	{"R/P1D", "every day"},
	{"R/P0.33W", "three times a week"},
	{"R/P3.5D", "twice a week"},
	{"R/P1W", "every week"},
	{"R/P7D", "every week"},
	{"R/P0.5M", "twice a month"},
	{"R/P2W", "every 2 weeks"},
	{"R/P0.33M", "three times a month"},
	{"R/P1M", "every month"},
	{"R/P2M", "every 2 months"},
	{"R/P3M", "every 3 months"},
	{"R/P4M", "three times a year"},
	{"R/P6M", "twice a year"},
	{"R/P1Y", "every year"},
	{"R/P2Y", "every 2 years"},
	{"R/P3Y", "every 3 years"},
	{"R/P4Y", "every 4 years"},
	{"R/P5Y", "every 5 years"},
	{"R/P10Y", "every 10 years"},
	{NULL, NULL},
};

static int give(const char *name, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	if (name == NULL || strlen(name) >= CATALOG_CONCEPT_NAME_BYTES)
		return -ENOENT;
	memcpy(ret_name, name, strlen(name) + 1);
	return 0;
}

static int find(const struct pair *pairs, const char *code,
		char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	for (; pairs->code != NULL; pairs++)
		if (strcasecmp(pairs->code, code) == 0)
			return give(pairs->name, ret_name);
	return -ENOENT;
}

/* "by-nc-sa/4.0" and what may follow it, "BYNCSA_4_0": "CC BY-NC-SA 4.0". */
static int name_creative_commons(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	static const char *const parts[] = {"BY", "NC", "ND", "SA"};
	char name[CATALOG_CONCEPT_NAME_BYTES] = "CC ";
	size_t len = 3, count = 0;

	for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
		if (strncasecmp(code, parts[i], 2) != 0)
			continue;
		len += (size_t)snprintf(name + len, sizeof name - len, "%s%s",
					count++ > 0 ? "-" : "", parts[i]);
		code += code[2] == '-' ? 3 : 2;
	}
	if (count > 0 && code[0] == '\0')
		return give(name, ret_name);
	if (count == 0 || (code[0] != '/' && code[0] != '_') || !isdigit((unsigned char)code[1]) ||
	    (code[2] != '.' && code[2] != '_') || !isdigit((unsigned char)code[3]))
		return -ENOENT;
	(void)snprintf(name + len, sizeof name - len, " %c.%c", code[1], code[3]); /* it fits */
	return give(name, ret_name);
}

/* Any licence that is known by its address. */
static int name_address(const char *core, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	struct catalog_licence licence;

	return strchr(core, '/') != NULL &&
			       catalog_licence_read(core, strlen(core), &licence) == 0
		       ? give(licence.name, ret_name)
		       : -ENOENT;
}

static int name_licence(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	if (strcmp(code, "CC0") == 0)
		return give("CC0 1.0", ret_name);
	return strncmp(code, "CC_", 3) == 0 ? name_creative_commons(code + 3, ret_name) : -ENOENT;
}

static int name_frequency(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(frequencies, code, ret_name);
}

static int name_access(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(access_rights, code, ret_name);
}

static int name_inspire(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(inspire, code, ret_name);
}

static int name_theme(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	struct catalog_theme theme;

	if (catalog_theme_find(code, strlen(code), &theme) != 0 || theme.code == NULL)
		return -ENOENT;
	return give(catalog_theme_label(theme.code), ret_name);
}

static int name_country(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	char country[3];

	return catalog_reader_country_find(code, country) == 0
		       ? catalog_concept_country(country, ret_name)
		       : -ENOENT;
}

static int name_language(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	return catalog_reader_language_find(code, tag) == 0
		       ? catalog_concept_language(tag, ret_name)
		       : -ENOENT;
}

static int name_file_type(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return give(code, ret_name);
}

int catalog_concept_name(const char *text, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
#define AUTHORITY "publications.europa.eu/resource/authority/"
	static const struct {
		const char *start;
		int (*name)(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES]);
	} kinds[] = {
		{"creativecommons.org/licenses/", name_creative_commons},
		{AUTHORITY "frequency/", name_frequency},
		{AUTHORITY "access-right/", name_access},
		{AUTHORITY "licence/", name_licence},
		{AUTHORITY "data-theme/", name_theme},
		{AUTHORITY "country/", name_country},
		{AUTHORITY "language/", name_language},
		{AUTHORITY "file-type/", name_file_type},
		{"inspire.ec.europa.eu/", name_inspire},
	};
	struct catalog_span url = catalog_url_core(text);
	char core[160];

	if (url.len >= sizeof core)
		return -ENOENT;
	memcpy(core, url.bytes, url.len);
	core[url.len] = '\0';
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
		if (strncmp(core, kinds[i].start, strlen(kinds[i].start)) == 0)
			return kinds[i].name(core + strlen(kinds[i].start), ret_name);
	return find(intervals, core, ret_name) == 0 ? 0 : name_address(core, ret_name);
}

int catalog_concept_language(const char *tag, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	UErrorCode status = U_ZERO_ERROR;
	UChar name[CATALOG_CONCEPT_NAME_BYTES];
	int32_t len = uloc_getDisplayName(tag, "en", name, CATALOG_CONCEPT_NAME_BYTES, &status);

	/* What ICU does not know comes back as it was, with a warning; nothing is the machine's
	 * own. */
	if (tag[0] == '\0' || status != U_ZERO_ERROR || len <= 0)
		return -ENOENT;
	for (int32_t i = 0; i < len; i++)
		if (name[i] > 0x7f)
			return -ENOENT;
	for (int32_t i = 0; i <= len; i++)
		ret_name[i] = (char)name[i];
	return 0;
}

int catalog_concept_country(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return give(catalog_reader_country_name(code), ret_name);
}
