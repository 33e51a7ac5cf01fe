/* catalog/vocabulary/region.c - M49 has no row for Taiwan and Kosovo: they stand where they lie. */
#include "catalog/vocabulary/region.h"

#include <ctype.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#define AMERICAS "Latin America and the Caribbean"

static const struct {
	const char *region, *part; /* NULL: it has none */
	const char *countries;
} regions[] = {
	{"Africa", "Northern Africa", "DZ EG EH LY MA SD TN"},
	{"Africa", "Eastern Africa",
	 "BI DJ ER ET IO KE KM MG MU MW MZ RE RW SC SO SS TF TZ UG YT ZM ZW"},
	{"Africa", "Middle Africa", "AO CD CF CG CM GA GQ ST TD"},
	{"Africa", "Southern Africa", "BW LS NA SZ ZA"},
	{"Africa", "Western Africa", "BF BJ CI CV GH GM GN GW LR ML MR NE NG SH SL SN TG"},
	{AMERICAS, "Caribbean",
	 "AG AI AW BB BL BQ BS CU CW DM DO GD GP HT JM KN KY LC MF MQ MS PR SX TC TT VC VG VI"},
	{AMERICAS, "Central America", "BZ CR GT HN MX NI PA SV"},
	{AMERICAS, "South America", "AR BO BR BV CL CO EC FK GF GS GY PE PY SR UY VE"},
	{"Northern America", NULL, "BM CA GL PM US"},
	{"Antarctica", NULL, "AQ"},
	{"Asia", "Central Asia", "KG KZ TJ TM UZ"},
	{"Asia", "Eastern Asia", "CN HK JP KP KR MN MO TW"},
	{"Asia", "South-eastern Asia", "BN ID KH LA MM MY PH SG TH TL VN"},
	{"Asia", "Southern Asia", "AF BD BT IN IR LK MV NP PK"},
	{"Asia", "Western Asia", "AE AM AZ BH CY GE IL IQ JO KW LB OM PS QA SA SY TR YE"},
	{"Europe", "Eastern Europe", "BG BY CZ HU MD PL RO RU SK UA"},
	{"Europe", "Northern Europe", "AX DK EE FI FO GB GG IE IM IS JE LT LV NO SE SJ"},
	{"Europe", "Southern Europe", "AD AL BA ES GI GR HR IT ME MK MT PT RS SI SM VA XK"},
	{"Europe", "Western Europe", "AT BE CH DE FR LI LU MC NL"},
	{"Oceania", "Australia and New Zealand", "AU CC CX HM NF NZ"},
	{"Oceania", "Melanesia", "FJ NC PG SB VU"},
	{"Oceania", "Micronesia", "FM GU KI MH MP NR PW UM"},
	{"Oceania", "Polynesia", "AS CK NU PF PN TK TO TV WF WS"},
};

#define LEAST_DEVELOPED "Least developed countries"

/* 44, as of 13 December 2024. */
static const char least_developed[] =
	"AF AO BD BF BI BJ CD CF DJ ER ET GM GN GW HT KH KI KM LA LR LS MG ML MM MR MW MZ NE NP RW "
	"SB SD SL SN SO SS TD TG TL TV TZ UG YE ZM";

static bool is_among(const char country[2], const char *countries)
{
	for (const char *at = countries; *at != '\0'; at += at[2] == '\0' ? 2 : 3)
		if (at[0] == country[0] && at[1] == country[1])
			return true;
	return false;
}

int catalog_region_find(const char *country, const char *ret_names[CATALOG_REGION_OF_COUNTRY_MAX])
{
	char code[2];
	int count = 0;

	if (strlen(country) != 2)
		return 0;
	code[0] = (char)toupper((unsigned char)country[0]);
	code[1] = (char)toupper((unsigned char)country[1]);
	for (size_t i = 0; count == 0 && i < sizeof regions / sizeof *regions; i++) {
		if (!is_among(code, regions[i].countries))
			continue;
		ret_names[count++] = regions[i].region;
		if (regions[i].part != NULL)
			ret_names[count++] = regions[i].part;
	}
	if (count > 0 && is_among(code, least_developed))
		ret_names[count++] = LEAST_DEVELOPED;
	return count;
}

const char *catalog_region_title(const char *name)
{
	for (size_t i = 0; i < sizeof regions / sizeof *regions; i++) {
		if (strcasecmp(regions[i].region, name) == 0)
			return regions[i].region;
		if (regions[i].part != NULL && strcasecmp(regions[i].part, name) == 0)
			return regions[i].part;
	}
	return strcasecmp(LEAST_DEVELOPED, name) == 0 ? LEAST_DEVELOPED : NULL;
}

const char *catalog_region_meant(const char *name, size_t nth)
{
	static const struct {
		const char *name, *regions[4];
	} others[] = {
		/* Of M49, too */
		{"Sub-Saharan Africa",
		 {"Eastern Africa", "Middle Africa", "Southern Africa", "Western Africa"}},
		{"Americas", {AMERICAS, "Northern America"}},
		/* As people say it */
		{"Latin America", {AMERICAS}},
		{"North Africa", {"Northern Africa"}},
		{"East Africa", {"Eastern Africa"}},
		{"Central Africa", {"Middle Africa"}},
		{"West Africa", {"Western Africa"}},
		{"North America", {"Northern America"}},
		{"East Asia", {"Eastern Asia"}},
		{"Southeast Asia", {"South-eastern Asia"}},
		{"South Asia", {"Southern Asia"}},
		{"West Asia", {"Western Asia"}},
		{"LDC", {LEAST_DEVELOPED}},
		{"LDCs", {LEAST_DEVELOPED}},
	};

	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (strcasecmp(others[i].name, name) == 0)
			return nth < sizeof others[i].regions / sizeof *others[i].regions
				       ? others[i].regions[nth]
				       : NULL;
	return nth == 0 ? catalog_region_title(name) : NULL;
}
