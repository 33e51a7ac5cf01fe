/* catalog/search/index/facets.h - the table of facets, by which listings are filtered and counted.
 *
 * The control socket, the HTTP API and its description, the pages, the command line and its
 * completion are all generated from it. To add a facet, add a row here and its values in
 * catalog_index_facet_values(); nodes then rebuild their index automatically.
 *
 *   FACET(number on disk, ID, name, title on the page, VALUE in a command's help, choices, help)
 *
 * Rows are in display order. Numbers are never reused: 11, 12 and 17 are unnamed facets
 * (catalog/search/index/facet.h). Choices are separated by spaces; NULL allows any text.
 */
#ifndef CATALOG_SEARCH_INDEX_FACETS_H
#define CATALOG_SEARCH_INDEX_FACETS_H

/* clang-format off */
#define CATALOG_INDEX_FACETS(FACET)                                                                \
	FACET(18, AVAILABILITY, "availability", "Access to data", "STATE",                         \
	      "open request none unspecified",                                                     \
	      "Filter by availability: open, request (on request), none (not available) or "       \
	      "unspecified (no terms).")                                                           \
	FACET(19, PERMITS, "permits", "Permitted use", "PURPOSE",                                  \
	      "research education commercial ai-training",                                         \
	      "Filter by a purpose that the terms permit: research, education, commercial or "     \
	      "ai-training. If you give several, all must be permitted.")                          \
	FACET(20, PLACE, "place", "Place covered", "COUNTRY", NULL,                                \
	      "Filter by a country or area that the listing states or its title names: a code, "   \
	      "such as KE, or a name.")                                                            \
	FACET(21, INDUSTRY, "industry", "Sector (estimated)", "SECTOR",                            \
	      "agriculture manufacturing energy water construction trade transport tourism "       \
	      "information finance science government education health",                           \
	      "Filter by the estimated sector: agriculture, manufacturing, energy, water, "        \
	      "construction, trade, transport, tourism, information, finance, science, "           \
	      "government, education or health.")                                                  \
	FACET(3, THEME, "theme", "Theme", "THEME", NULL,                                           \
	      "Filter by EU data theme (heal or Health), industry (finance), or the name or URL "  \
	      "of any other theme.")                                                               \
	FACET(2, COUNTRY, "country", "Country of data or member", "COUNTRY", NULL,                 \
	      "Filter by the country or area that the data covers, or by the member's if no "      \
	      "country is recognised in the listing: a code, such as KE, or a name.")              \
	FACET(15, REGION, "region", "Region of data or member", "REGION", NULL,                    \
	      "Filter by United Nations region, such as Eastern Africa, or by "                    \
	      "\"least developed countries\".")                                                    \
	FACET(0, MEMBER, "member", "Member", "MEMBER", NULL,                                       \
	      "Filter by the short name of a member.")                                             \
	FACET(13, PUBLISHER, "publisher", "Publisher", "NAME", NULL,                               \
	      "Filter by the name of the publisher.")                                              \
	FACET(1, SECTOR, "sector", "Sector of the member", "WORD", NULL,                           \
	      "Filter by the sector of the member.")                                               \
	FACET(5, FORMAT, "format", "Format", "FORMAT", NULL,                                       \
	      "Filter by file format or media type, such as csv.")                                 \
	FACET(16, USE, "use", "Terms of use", "ANSWER",                                            \
	      "yes free source alike unchanged noncommercial no ask unsaid",                       \
	      "Filter by reuse terms: yes (any permitted reuse), free (no conditions), source "    \
	      "(attribution required), alike (share-alike), unchanged (no derivatives), "          \
	      "noncommercial, no (not permitted), ask (ask the publisher) or unsaid (not stated).") \
	FACET(4, LICENCE, "licence", "Licence", "LICENCE", NULL,                                   \
	      "Filter by licence URL or name.")                                                    \
	FACET(6, ACCESS, "access", "Access rights", "RIGHTS", NULL,                                \
	      "Filter by access rights, such as public.")                                          \
	FACET(7, LANGUAGE, "language", "Language", "LANG", NULL,                                   \
	      "Filter by the language of the data: a tag or code, such as sw, or a name.")         \
	FACET(14, FREQUENCY, "frequency", "Update frequency", "WORD", NULL,                        \
	      "Filter by update frequency, such as daily, weekly, monthly, quarterly or yearly.")  \
	FACET(8, KEYWORD, "keyword", "Keyword", "WORD", NULL,                                      \
	      "Filter by a complete keyword.")                                                     \
	FACET(9, YEAR, "year", "Year issued", "YEAR", NULL,                                        \
	      "Filter by year of publication.")                                                    \
	FACET(22, COORDINATES, "coordinates", "Coordinates", "yes|no", "yes no",                   \
	      "Filter by whether the dataset has a bounding box.")                                 \
	FACET(10, DOI, "doi", "DOI", "yes|no", "yes no",                                           \
	      "Filter by whether the dataset has a DOI.")
/* clang-format on */

/* The facet names as a list with a comma after each, as one string with a space after each, and
 * their count. */
#define CATALOG_INDEX_FACETS_NAME(number, id, name, ...) name,
#define CATALOG_INDEX_FACETS_WORD(number, id, name, ...) name " "
#define CATALOG_INDEX_FACETS_ONE(number, ...)            +1
#define CATALOG_INDEX_FACETS_NAMES CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_NAME)
#define CATALOG_INDEX_FACETS_WORDS CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_WORD)
#define CATALOG_INDEX_FACETS_COUNT (0 CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_ONE))

#endif
