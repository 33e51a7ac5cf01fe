/* catalog/search/index/facets.h - the one table of what listings are filtered and counted by.
 *
 * The control socket, HTTP and its description, the page, the command and its completion are made
 * of it.  A new facet is a row here, and a value for it in catalog_index_facet_values(); a node
 * indexes what it has anew by itself then.
 *
 *   FACET(number on disk, ID, name, title on the page, VALUE in a command's help, choices, help)
 *
 * The order is that in which people see them.  A number is never used again for something else: 11
 * and 12 are facets without a name (catalog/search/index/facet.h).  choices are separated by
 * spaces; NULL: any text.
 */
#ifndef CATALOG_SEARCH_INDEX_FACETS_H
#define CATALOG_SEARCH_INDEX_FACETS_H

/* clang-format off */
#define CATALOG_INDEX_FACETS(FACET)                                                                \
	FACET(3, THEME, "theme", "Theme", "THEME", NULL,                                           \
	      "Only listings of this theme of the EU's (heal, or Health), of this industry "       \
	      "(finance), or with a theme of this name or URL.")                                   \
	FACET(2, COUNTRY, "country", "Country or area", "COUNTRY", NULL,                           \
	      "Only data about this country: its code, such as KE, or its name.")               \
	FACET(15, REGION, "region", "Region", "REGION", NULL,                                      \
	      "Only data about countries of this region of the United Nations' (Eastern Africa), " \
	      "or about \"least developed countries\".")                                          \
	FACET(0, MEMBER, "member", "Member", "MEMBER", NULL,                                       \
	      "Only listings of this member, by its short name.")                                  \
	FACET(13, PUBLISHER, "publisher", "Publisher", "NAME", NULL,                               \
	      "Only what this institution publishes, by its name.")                                \
	FACET(1, SECTOR, "sector", "Sector", "WORD", NULL, "Only listings of members of this sector.") \
	FACET(5, FORMAT, "format", "Format", "FORMAT", NULL,                                       \
	      "Only with a file of this format or media type: csv.")                               \
	FACET(16, USE, "use", "Terms of use", "ANSWER",                                            \
	      "yes free source alike unchanged noncommercial no ask unsaid",                       \
	      "Only what may be used: yes; free (on no condition), source (if you name it), "      \
	      "alike, unchanged or noncommercial; or no, ask (the publisher), unsaid.")            \
	FACET(4, LICENCE, "licence", "Licence", "LICENCE", NULL,                                   \
	      "Only under this licence: its URL or words.")                                        \
	FACET(6, ACCESS, "access", "Access rights", "RIGHTS", NULL, "Only with these access rights: public.") \
	FACET(7, LANGUAGE, "language", "Language", "LANG", NULL,                                   \
	      "Only data in this language: its tag, code or name, such as sw.")                    \
	FACET(14, FREQUENCY, "frequency", "Update frequency", "WORD", NULL,                        \
	      "Only what is updated so often: daily, weekly, monthly, quarterly, yearly, ...")      \
	FACET(8, KEYWORD, "keyword", "Keyword", "WORD", NULL, "Only with this keyword, as a whole.") \
	FACET(9, YEAR, "year", "Year issued", "YEAR", NULL, "Only issued in this year.")           \
	FACET(10, DOI, "doi", "DOI", "yes|no", "yes no", "Only with, or without, a DOI.")
/* clang-format on */

/* The names alone: one after another with a comma behind each, in one text with a space behind
 * each, and how many there are. */
#define CATALOG_INDEX_FACETS_NAME(number, id, name, ...) name,
#define CATALOG_INDEX_FACETS_WORD(number, id, name, ...) name " "
#define CATALOG_INDEX_FACETS_ONE(number, ...)            +1
#define CATALOG_INDEX_FACETS_NAMES                       CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_NAME)
#define CATALOG_INDEX_FACETS_WORDS                       CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_WORD)
#define CATALOG_INDEX_FACETS_COUNT                       (0 CATALOG_INDEX_FACETS(CATALOG_INDEX_FACETS_ONE))

#endif
