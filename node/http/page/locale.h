/* node/http/page/locale.h - formats numbers, sizes, dates, and country and language names for the
 * reader's locale (ICU).
 *
 * Creating a formatter costs far more than using it, so each is created at first use and the server
 * keeps locales in a pool (pool.h). A function that cannot format appends its input unchanged.
 *
 * Threads  one struct per thread.
 */
#ifndef NODE_HTTP_PAGE_LOCALE_H
#define NODE_HTTP_PAGE_LOCALE_H

#include <stdint.h>

#include "catalog/base/buffer.h"

#define NODE_LOCALE_NAME_BYTES 160
#define NODE_LOCALE_DATES      5 /* year, month, day, timestamp */
#define NODE_LOCALE_SIZES      6 /* bytes to petabytes */

struct node_locale {
	char id[64];                    /* ICU locale id */
	char tag[36];                   /* BCP 47 */
	void *number, *result;          /* UNumberFormatter, UFormattedNumber */
	void *sizes[NODE_LOCALE_SIZES]; /* UNumberFormatter */
	void *dates[NODE_LOCALE_DATES]; /* UDateFormat */
	void *ago;                      /* URelativeDateTimeFormatter */
	void *collator;                 /* UCollator */
	struct node_locale_name *names; /* the cache of node_locale_name() */
};

/* Initialise a locale from a language tag.  Release it with node_locale_close(). */
void node_locale_init(struct node_locale *locale, const char *tag);
void node_locale_close(struct node_locale *locale);

/* Return whether the language is written from right to left. */
bool node_locale_is_rtl(const struct node_locale *locale);

/* Compare two names in the alphabetical order of the language, like strcmp().  Digits compare as
 * numbers. */
int node_locale_compare(struct node_locale *locale, const char *a, const char *b);

/* Format a number.  This and the next five functions append to text and return 0, -ENOMEM. */

int node_locale_number(struct node_locale *locale, int64_t number, struct catalog_buffer *text);

/* Format digits, of which the last ones are decimals, without rounding: "1,200.50". */
int node_locale_decimal(struct node_locale *locale, int64_t digits, int decimals,
			struct catalog_buffer *text);

/* Format a number of years, quarters, months, weeks, days or hours.  unit is the English singular.
 * The number 1 is omitted, as in "year" and "7 days". */
int node_locale_period(struct node_locale *locale, const char *unit, int64_t count,
		       struct catalog_buffer *text);

/* Format a size: "91 MB". */
int node_locale_bytes(struct node_locale *locale, int64_t bytes, struct catalog_buffer *text);

/* Format an ISO 8601 date at its own precision: "2026", "March 2026", "9 March 2026".  with_time
 * adds the time of day in UTC. */
int node_locale_date(struct node_locale *locale, const char *date, bool with_time,
		     struct catalog_buffer *text);
/* The same without a time, and with the short name of the month. */
int node_locale_short_date(struct node_locale *locale, const char *date,
			   struct catalog_buffer *text);

/* Format the age of a recent event: "2 minutes ago" or "30 hours ago".  The minimum is a second. */
int node_locale_age(struct node_locale *locale, int64_t age_s, struct catalog_buffer *text);

/* Format a date relative to now_s: "14 months ago". */
int node_locale_ago(struct node_locale *locale, const char *date, int64_t now_s,
		    struct catalog_buffer *text);

/* Write the localised name of a country (by two-letter code), language (by tag) or United Nations
 * region (by English name) to ret_name.  Each returns whether a name exists. */
bool node_locale_country(const struct node_locale *locale, const char *code,
			 char ret_name[NODE_LOCALE_NAME_BYTES]);
bool node_locale_language(const struct node_locale *locale, const char *tag,
			  char ret_name[NODE_LOCALE_NAME_BYTES]);
bool node_locale_region(const struct node_locale *locale, const char *english,
			char ret_name[NODE_LOCALE_NAME_BYTES]);

/* Find the name of key into ret_name, which depends on nothing but the locale and key.  Returns
 * whether there is one. */
typedef bool node_locale_finder(const struct node_locale *locale, const char *key,
				char ret_name[NODE_LOCALE_NAME_BYTES]);

/* Call find, or take its earlier result from the locale's cache. */
bool node_locale_name(struct node_locale *locale, node_locale_finder *find, const char *key,
		      char ret_name[NODE_LOCALE_NAME_BYTES]);

#endif
