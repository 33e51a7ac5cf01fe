/* catalog/search/mention/mention.h - finds the places and periods that a question or a title
 * mentions.
 *
 * Titles are read more strictly than questions, because filters use the result.  A change in how
 * titles are read alters the search index: raise CATALOG_INDEX_VERSION with it.
 *
 * Threads  any: the data is constant, and nothing is allocated.
 */
#ifndef CATALOG_SEARCH_MENTION_MENTION_H
#define CATALOG_SEARCH_MENTION_MENTION_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/search/mention/place.h"

#define CATALOG_MENTION_CHARACTERS_MAX 1024 /* the rest of a longer text is ignored */
#define CATALOG_MENTION_MAX            32   /* in one text; later ones are ignored */
#define CATALOG_MENTION_COUNTRIES_MAX  8

/* The open ends of "before 1990" and "since 1990". */
#define CATALOG_MENTION_YEAR_MIN 0
#define CATALOG_MENTION_YEAR_MAX 9999

enum catalog_mention_kind { CATALOG_MENTION_PLACE, CATALOG_MENTION_PERIOD };

struct catalog_mention {
	enum catalog_mention_kind kind;
	/* The bytes of the text.  They include an attached prefix or suffix, and the words of a
	 * period ("since", "to"), but not the preposition in "in France" or "in 2015". */
	size_t at, len;
	const struct catalog_place *place; /* NULL for a period */
	bool is_demonym;                   /* "French" */
	bool is_alone;    /* not part of a longer name, unlike "Ohio" in "Ohio State University" */
	bool is_excluded; /* "except China" */
	/* In the name of an area, this excludes it too: "Europe except Benelux and UK". */
	bool follows_exclusion;
	int from, to; /* the first and the last year of a period */
};

struct catalog_mention_options {
	const char *language; /* of the text, as a BCP 47 tag; NULL, "" or "und" if unknown */
	/* ISO 3166-1 alpha-2 code of the author's country, or NULL.  It decides between places of
	 * one name.  With "TW", "105年" is the Minguo year 2016; "民國105年" always is. */
	const char *country;
	bool is_title;
};

/* Find the mentions in text, in order and without overlap; the longest name wins.  Bytes that are
 * not UTF-8 separate words.  Returns the number of mentions. */
size_t catalog_mention_find(struct catalog_span text, const struct catalog_mention_options *options,
			    struct catalog_mention ret_mentions[CATALOG_MENTION_MAX]);

/* Return the alpha-2 code of the country of a mention, even an excluded one, or NULL.  The name of
 * a subdivision or city, and a demonym that is also the name of a language, are ambiguous: they
 * count only if they agree with the author's country, which may be NULL. */
const char *catalog_mention_country(struct catalog_span text, const struct catalog_mention *mention,
				    const char *country);

/* Whether a mention is the name of a country, which may be NULL.  Its demonym does not count,
 * because "Births of non-Qataris" may well be about Qatar. */
bool catalog_mention_names(const struct catalog_mention *mention, const char *country);

/* What the titles of one listing say that it covers.  Start with all fields zero. */
struct catalog_mention_coverage {
	char countries[CATALOG_MENTION_COUNTRIES_MAX][3]; /* distinct alpha-2 codes, in capitals */
	size_t country_count;
	char places[CATALOG_MENTION_COUNTRIES_MAX][3]; /* likewise; see catalog_mention_country() */
	size_t place_count;
	char excluded[CATALOG_MENTION_COUNTRIES_MAX][3]; /* likewise */
	size_t excluded_count;
	/* The first city or subdivision that is in the author's country, or NULL. */
	const struct catalog_place *city;
	bool is_city_alone; /* at least once; see struct catalog_mention */
	bool has_other_city, has_region;
	bool has_exclusion, excludes_own; /* of any country or region; of the author's */
	bool has_years;
	int from, to; /* the earliest and the latest year; see CATALOG_MENTION_YEAR_MIN */
};

/* Add the countries, places and years of one title to coverage.  language and country are as in the
 * options.  Only the name of a country adds to .countries.  country, in capitals, is also added
 * there, but not to .places, if the title names another country as its partner ("Exports to
 * Brazil") or together with a place in it. */
void catalog_mention_add_title(struct catalog_mention_coverage *coverage, struct catalog_span title,
			       const char *language, const char *country);

#endif
