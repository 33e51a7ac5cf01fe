#include "catalog/search/mention/place_name.h"

#include <strings.h>

#include "catalog/search/mention/gazetteer.h"

#define ABBREVIATION_LETTERS_MAX 3
/* Shorter names in unexpected languages are often words of the text's own language. */
#define FOREIGN_LETTERS_MIN       5
#define FOREIGN_LOWER_LETTERS_MIN 8
#define EXONYM_LETTERS_MIN        6 /* unless a capital within the text marks it as a name */
#define EXONYM_SYLLABLES_MIN      3 /* in Korean */

#define OWN_COUNTRY_PRIORITY 64

/* One meaning of the text between two positions. */
struct candidate {
	const struct catalog_folded *text;
	const struct catalog_mention_options *options;
	uint64_t languages;
	size_t start, end;
	bool has_prefix;
	const struct catalog_gazetteer_term *term;
	const struct catalog_place *place;
};

static bool is_in_language(const struct candidate *c, uint64_t languages)
{
	return (catalog_gazetteer_language_sets[c->term->languages] & languages) != 0;
}

static bool is_in_own_country(const struct candidate *c)
{
	return c->options->country != NULL &&
	       strcasecmp(catalog_place_countries(c->place), c->options->country) == 0;
}

static bool follows_preposition(const struct candidate *c)
{
	return catalog_gazetteer_before(c->text, c->start, CATALOG_GAZETTEER_PREPOSITION, NULL) !=
	       c->start;
}

/* Whether punctuation or an end of the text is at a position, as around "- Jordan -". */
static bool is_break(const struct catalog_folded *text, size_t at)
{
	return at >= text->len || text->bytes[at] == ',' ||
	       (text->info[at].sign != ' ' && catalog_folded_has(text, at, CATALOG_FOLDED_SPACED));
}

static size_t count_letters(const struct candidate *c, size_t *ret_upper_count)
{
	size_t count = 0;

	*ret_upper_count = 0;
	for (size_t i = c->start; i < c->end; i++) {
		count += c->text->info[i].sign == 0 && (c->text->bytes[i] & 0xc0) != 0x80;
		*ret_upper_count += catalog_folded_has(c->text, i, CATALOG_FOLDED_UPPER);
	}
	return count;
}

/* "in turkey" is enough for a word in lower case; "of turkey" is not. */
static bool follows_locative(const struct candidate *c)
{
	int is_locative = 0;

	(void)catalog_gazetteer_before(c->text, c->start, CATALOG_GAZETTEER_PREPOSITION,
				       &is_locative); /* the value is enough */
	return is_locative != 0;
}

/* "Turkey and Syria", "Jordan & Iraq". */
static bool precedes_country(const struct candidate *c)
{
	const struct catalog_gazetteer_term *term;
	size_t at = c->end + 1;

	if (at >= c->text->len)
		return false;
	term = catalog_gazetteer_at(c->text, at, CATALOG_GAZETTEER_AND);
	if (term != NULL)
		at = catalog_folded_skip_space(c->text, at + term->len);
	else if (c->text->info[c->end].sign != '&')
		return false;
	term = catalog_gazetteer_at(c->text, at, CATALOG_GAZETTEER_NAME);
	return term != NULL && catalog_gazetteer_places[term->value].kind == CATALOG_PLACE_COUNTRY;
}

/* A name that is also an ordinary word needs evidence from its context. */
static bool is_ordinary_word_a_place(const struct candidate *c)
{
	const struct catalog_folded *text = c->text;
	size_t next = catalog_folded_skip_space(text, c->end);
	bool is_country = c->place->kind <= CATALOG_PLACE_REGION;

	if (!is_in_language(c, c->languages | CATALOG_GAZETTEER_ENGLISH) &&
	    (c->languages != 0 || (c->text->bytes[c->start] & 0x80) == 0))
		return false;
	if (c->options->is_title && is_country) {
		if (precedes_country(c))
			return true;
		if (is_break(text, c->end))
			return c->start == 0 || is_break(text, c->start - 1) ||
			       follows_preposition(c);
		return !catalog_folded_has(text, next, CATALOG_FOLDED_UPPER) &&
		       follows_preposition(c);
	}
	if (!catalog_folded_has(text, c->start, CATALOG_FOLDED_UPPER))
		return follows_locative(c);
	if (is_country || follows_locative(c))
		return true;
	/* The capital says nothing at the start of a text, if every word has one, or in German. */
	return c->start > 0 && text->has_lower_word &&
	       c->languages != catalog_gazetteer_language("de");
}

/* "in French" and "French corpus" are about a language. */
static bool is_demonym_a_place(const struct candidate *c)
{
	size_t next = catalog_folded_skip_space(c->text, c->end);

	return !(is_break(c->text, c->end) && follows_preposition(c)) &&
	       catalog_gazetteer_at(c->text, next, CATALOG_GAZETTEER_LANGUAGE_NOUN) == NULL &&
	       catalog_gazetteer_before(c->text, c->start, CATALOG_GAZETTEER_LANGUAGE_NOUN, NULL) ==
		       c->start;
}

/* The languages that a title is assumed to be in if it states none. */
static uint64_t widespread_languages(void)
{
	return catalog_gazetteer_language("de") | catalog_gazetteer_language("es") |
	       catalog_gazetteer_language("fr") | catalog_gazetteer_language("pt");
}

/* An exonym (catalog/data/places/settings.txt) may be a word in a related language.  It therefore
 * counts only in questions, and only in its own language, unless its script shows that the stated
 * language is just a default. */
static bool is_exonym_a_place(const struct candidate *c)
{
	uint8_t first = (uint8_t)c->text->bytes[c->start];
	bool is_default = first >= 0x80 && (c->languages & ~CATALOG_GAZETTEER_ENGLISH) == 0;
	struct candidate stem = *c;
	size_t letter_count, upper_count;

	stem.end = c->start + c->term->len;
	letter_count = count_letters(&stem, &upper_count);
	if (c->options->is_title || (!is_in_language(c, c->languages) && !is_default))
		return false;
	if (is_in_language(c, catalog_gazetteer_language("ko")))
		return letter_count >= EXONYM_SYLLABLES_MIN;
	return letter_count >=
	       (upper_count > 0 && c->start > 0 ? FOREIGN_LETTERS_MIN : EXONYM_LETTERS_MIN);
}

static bool is_place(const struct candidate *c)
{
	const struct catalog_folded *text = c->text;
	size_t upper_count, letter_count = count_letters(c, &upper_count);
	bool is_lower =
		upper_count == 0 && catalog_folded_has(text, c->start, CATALOG_FOLDED_LOWER);
	bool is_small = c->place->kind > CATALOG_PLACE_REGION;
	bool is_latin = (text->bytes[c->start] & 0x80) == 0;
	bool is_expected = is_in_language(c, c->languages | CATALOG_GAZETTEER_ENGLISH);

	if (is_lower && (is_small || c->options->is_title))
		return false;
	if (c->term->role == CATALOG_GAZETTEER_EXONYM)
		return is_exonym_a_place(c);
	if (c->term->role == CATALOG_GAZETTEER_DEMONYM && !is_demonym_a_place(c))
		return false;
	if (is_latin && letter_count <= ABBREVIATION_LETTERS_MAX) {
		/* Vietnamese and Turkish have short names of countries: Nga, Çin. */
		if (upper_count < letter_count)
			return !is_small && !is_lower && is_in_language(c, c->languages) &&
			       !is_in_language(c, CATALOG_GAZETTEER_ENGLISH);
		return !is_small && is_expected && text->info[c->end].sign != '$' &&
		       (text->has_lower || !c->options->is_title || letter_count > 2);
	}
	if ((c->term->flags & CATALOG_GAZETTEER_ORDINARY) != 0)
		return is_ordinary_word_a_place(c);
	if ((c->term->flags & CATALOG_GAZETTEER_LOCAL) != 0)
		return true;
	if (!is_latin) {
		/* Without capitals, a short transcription is more often a word or part of one. */
		if (!is_small || upper_count > 0)
			return true;
		if (catalog_folded_has(text, c->start, CATALOG_FOLDED_UNSPACED))
			return letter_count >= 3 || c->place->kind == CATALOG_PLACE_CITY;
		return letter_count >= FOREIGN_LETTERS_MIN + (c->has_prefix ? 1u : 0u) ||
		       follows_preposition(c);
	}
	if (is_expected)
		return true;
	if (c->options->is_title)
		return c->languages == 0 && is_in_language(c, widespread_languages());
	if (is_lower || (is_small && c->languages != 0))
		return letter_count >= FOREIGN_LOWER_LETTERS_MIN;
	return letter_count >= FOREIGN_LETTERS_MIN;
}

/* Whether both sides of a name show that it is complete: "Bonn: trees", "Trees in Bonn", "City of
 * Bonn".  No list has all the longer names, such as "Nogent-sur-Marne" or "University of Bonn". */
static bool is_alone(const struct candidate *c)
{
	const struct catalog_folded *text = c->text;
	size_t next = catalog_folded_skip_space(text, c->end);
	const struct catalog_gazetteer_term *area =
		catalog_gazetteer_at(text, c->end, CATALOG_GAZETTEER_AREA);
	int is_suffix = 0;

	if (catalog_folded_has(text, c->start, CATALOG_FOLDED_UNSPACED) &&
	    !is_break(text, c->end)) {
		(void)catalog_gazetteer_before(text, c->end, CATALOG_GAZETTEER_AREA, &is_suffix);
		return is_suffix != 0 || (area != NULL && area->value != 0);
	}
	if (!is_break(text, c->end) && !catalog_folded_is_digit(text, next) &&
	    (text->info[c->end].sign != ' ' ||
	     catalog_folded_has(text, next, CATALOG_FOLDED_UPPER)))
		return false;
	return c->start == 0 || is_break(text, c->start - 1) ||
	       (text->info[c->start - 1].sign != '-' &&
		(follows_locative(c) ||
		 catalog_gazetteer_before(text, c->start, CATALOG_GAZETTEER_AREA, NULL) !=
			 c->start));
}

/* Among the meanings of one name, the highest wins. */
static int priority(const struct candidate *c)
{
	static const int of_kind[] = {
		[CATALOG_PLACE_COUNTRY] = 40,
		[CATALOG_PLACE_REGION] = 32,
		[CATALOG_PLACE_CITY] = 9,
		[CATALOG_PLACE_SUBDIVISION] = 8,
	};

	if (c->term->role == CATALOG_GAZETTEER_EXONYM)
		return 1;
	return of_kind[c->place->kind] + (is_in_own_country(c) ? OWN_COUNTRY_PRIORITY : 0) +
	       (is_in_language(c, c->languages) ? 4 : 0) +
	       ((c->term->flags & CATALOG_GAZETTEER_LOCAL) != 0 ? 2 : 0) -
	       (c->term->role == CATALOG_GAZETTEER_DEMONYM ? 1 : 0);
}

/* The end of the word that a name ends, after any suffix; or 0 if the word continues. */
static size_t word_end(const struct catalog_folded *text, size_t end)
{
	const struct catalog_gazetteer_term *suffix;

	if (text->info[end].sign == '\'' && text->bytes[end + 1] == 's' &&
	    !catalog_folded_has(text, end, CATALOG_FOLDED_SPACED) &&
	    catalog_folded_has(text, end + 2, CATALOG_FOLDED_BOUNDARY))
		return end + 2;
	if (catalog_folded_has(text, end, CATALOG_FOLDED_BOUNDARY))
		return end;
	if ((text->bytes[end] & 0x80) == 0)
		return 0;
	suffix = catalog_gazetteer_at(text, end, CATALOG_GAZETTEER_SUFFIX);
	return suffix != NULL ? end + suffix->len : 0;
}

/* Choose among a term at c->start and the shorter ones.  Returns the end of the name, or 0. */
static size_t choose(struct candidate *c, const struct catalog_gazetteer_term *term,
		     struct catalog_mention *ret_mention)
{
	size_t best_len = 0, best_end = 0, ordinary_count = 0;
	int best = 0;

	for (; term != NULL && term->len >= best_len; term = catalog_gazetteer_next(term)) {
		if (term->role > CATALOG_GAZETTEER_NOT_A_PLACE)
			continue;
		c->end = word_end(c->text, c->start + term->len);
		if (c->end == 0)
			continue;
		if (term->role == CATALOG_GAZETTEER_NOT_A_PLACE) {
			ret_mention->place = NULL;
			return c->end;
		}
		c->term = term;
		c->place = &catalog_gazetteer_places[term->value];
		if (!is_place(c))
			continue;
		ordinary_count += (term->flags & CATALOG_GAZETTEER_ORDINARY) != 0 &&
				  is_in_language(c, CATALOG_GAZETTEER_ENGLISH);
		if (priority(c) > best) {
			best = priority(c);
			best_len = term->len;
			best_end = c->end;
			ret_mention->place = c->place;
			ret_mention->is_demonym = term->role == CATALOG_GAZETTEER_DEMONYM;
			ret_mention->is_alone = is_alone(c);
		}
	}
	/* A title does not say which Georgia it means. */
	if (c->options->is_title && ordinary_count > 1 && best < OWN_COUNTRY_PRIORITY)
		ret_mention->place = NULL;
	return best_end;
}

size_t catalog_place_name_read(const struct catalog_folded *text, size_t at,
			       const struct catalog_mention_options *options, uint64_t languages,
			       struct catalog_mention *ret_mention)
{
	struct candidate c = {
		.text = text, .options = options, .languages = languages, .start = at};
	const struct catalog_gazetteer_term *term = catalog_gazetteer_first(text, at);
	size_t end;

	*ret_mention = (struct catalog_mention){.kind = CATALOG_MENTION_PLACE};
	end = choose(&c, term, ret_mention);
	for (; end == 0 && term != NULL; term = catalog_gazetteer_next(term)) {
		if (term->role != CATALOG_GAZETTEER_PREFIX)
			continue;
		c.start = at + term->len;
		c.has_prefix = true;
		end = choose(&c, catalog_gazetteer_first(text, c.start), ret_mention);
	}
	return end != 0 ? end : at;
}
