/* mkplaces CLDR DATA - compile the names of places to C on standard output.
 *
 * CLDR is the folder "common" of Unicode CLDR, whose files have one element on each line.  DATA is
 * catalog/data; its README.md describes the files in places/.
 */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <unicode/uloc.h>

#include "tools/generate/place_table.h"

#define LINE_BYTES    4096
#define LANGUAGES_MAX 64
#define AFFIXES_MAX   1024
#define ALL_LANGUAGES UINT64_MAX

/* "Province of *" to remove from a name, or "*a > *y" to inflect one. */
struct affix {
	const char *pattern, *replacement;
	uint64_t languages;
};

static const char *languages[LANGUAGES_MAX + 1];
static uint64_t subdivision_languages;
static struct affix titles[AFFIXES_MAX], endings[AFFIXES_MAX];
static size_t language_count, title_count, ending_count;
static const char *cldr;

static FILE *open_file(const char *folder, const char *name, const char *extension, bool is_needed)
{
	char path[LINE_BYTES];
	FILE *file;

	(void)snprintf(path, sizeof path, "%s/%s%s", folder, name, extension); /* or fopen fails */
	file = fopen(path, "r");
	if (file == NULL && (is_needed || errno != ENOENT))
		place_table_fail(strerror(errno), path);
	return file;
}

/* Read a line, or close the file at its end. */
static bool read_line(FILE *file, char line[LINE_BYTES])
{
	if (file == NULL)
		return false;
	if (fgets(line, LINE_BYTES, file) != NULL)
		return true;
	if (ferror(file) || fclose(file) != 0)
		place_table_fail(strerror(errno), "cannot read");
	return false;
}

static FILE *open_cldr(const char *folder, const char *name, bool is_needed)
{
	char path[LINE_BYTES];

	(void)snprintf(path, sizeof path, "%s/%s", cldr, folder); /* or fopen fails */
	return open_file(path, name, ".xml", is_needed);
}

/* The text after the first occurrence of start, up to one of the characters in stop; or NULL. */
static const char *extract(const char *line, const char *start, const char *stop)
{
	char text[LINE_BYTES];
	const char *at = strstr(line, start);

	if (at == NULL)
		return NULL;
	at += strlen(start);
	(void)snprintf(text, sizeof text, "%.*s", (int)strcspn(at, stop), at); /* fits */
	return place_table_string(text)->text;
}

/* A copy of text in which the first occurrence of old is replaced. */
static const char *replace(const char *text, const char *old, const char *new)
{
	char copy[LINE_BYTES];
	const char *at = strstr(text, old);

	if (at == NULL)
		return text;
	(void)snprintf(copy, sizeof copy, "%.*s%s%s", (int)(at - text), text, new,
		       at + strlen(old)); /* names are short */
	return place_table_string(copy)->text;
}

/* The name in an element, without a remark or footnote mark; NULL if it is inherited. */
static const char *element_name(const char *line, bool has_remarks)
{
	const char *name = extract(line, ">", has_remarks ? "<(,[" : "<");

	if (name == NULL || strstr(name, "↑") != NULL)
		return NULL;
	name = replace(replace(replace(name, "²", ""), "³", ""), "¹", "");
	if (has_remarks)
		name = replace(replace(name, "（", "<"), "،", "<");
	for (size_t len = strcspn(name, "<"); len > 0; len--) {
		char text[LINE_BYTES];

		if (name[len - 1] != ' ') {
			(void)snprintf(text, sizeof text, "%.*s", (int)len, name); /* fits */
			return place_table_string(text)->text;
		}
	}
	return NULL;
}

static uint64_t language_set(const char *tag)
{
	size_t len = strcspn(tag, "_");
	uint64_t set = 0;

	for (size_t i = 0; i < language_count; i++)
		if (strcspn(languages[i], "_") == len && strncmp(languages[i], tag, len) == 0)
			set |= UINT64_C(1) << i;
	return set;
}

static struct place *add_place(enum catalog_place_kind kind, const char *code)
{
	char country[3] = {code[0], code[1]}, locale[] = {'u', 'n', 'd', '_', code[0], code[1], 0};
	char likely[ULOC_FULLNAME_CAPACITY] = "";
	struct place *place = place_table_add_place(kind, code, country);
	UErrorCode status = U_ZERO_ERROR;

	uloc_addLikelySubtags(locale, likely, sizeof likely - 1, &status);
	place->local_languages = language_set(likely);
	return place;
}

/* What the * of a pattern matches in a name, or NULL.  The case of A to Z is ignored. */
static const char *match(const char *pattern, const char *name)
{
	size_t before = strcspn(pattern, "*"), after = strlen(pattern) - before - 1;
	size_t len = strlen(name);
	char rest[LINE_BYTES];

	if (len <= before + after || strncasecmp(name, pattern, before) != 0 ||
	    strcasecmp(name + len - after, pattern + before + 1) != 0)
		return NULL;
	(void)snprintf(rest, sizeof rest, "%.*s", (int)(len - before - after), name + before);
	return place_table_string(rest)->text;
}

static void add_terms(struct place *place, enum catalog_gazetteer_role role, const char *name,
		      uint64_t set)
{
	place_table_add_term(name, role, place, 0, set);
	if ((set & (CATALOG_GAZETTEER_ENGLISH | place->local_languages)) != 0)
		place_table_fold(name)->marks |= PLACE_KNOWN;
	if (place->local_languages == language_set("de") && (set & place->local_languages) != 0)
		place_table_add_term(
			replace(replace(replace(name, "ä", "ae"), "ö", "oe"), "ü", "ue"), role,
			place, 0, set);
	if (strncmp(name, "ال", strlen("ال")) == 0) /* the preposition ل absorbs the article's ا */
		place_table_add_term(replace(name, "ا", "ل"), role, place, 0, set);
	if (place->kind > CATALOG_PLACE_REGION)
		return;
	for (const struct affix *ending = endings; ending < endings + ending_count; ending++) {
		const char *stem = (ending->languages & set) != 0 && set != ALL_LANGUAGES
					   ? match(ending->pattern, name)
					   : NULL;

		/* An ending that starts with + applies to demonyms, and others to names. */
		if (stem != NULL &&
		    (ending->replacement[0] == '+') == (role == CATALOG_GAZETTEER_DEMONYM))
			place_table_add_term(replace(ending->replacement, "*", stem), role, place,
					     0, set);
	}
}

static void add_name(struct place *place, const char *name, unsigned language)
{
	place_table_add_name(place, name, language);
	add_terms(place, CATALOG_GAZETTEER_NAME, name, UINT64_C(1) << language);
}

/* A subdivision's name without "Province of", unless the rest would be mistaken.  The titles of
 * a set of languages are removed in addition to the common ones. */
static const char *short_name(const char *name, uint64_t set)
{
	const char *best = name;

	for (size_t i = 0; i < title_count; i++) {
		bool applies = titles[i].languages == 0 || (titles[i].languages & set) != 0;
		const char *rest = applies ? match(titles[i].pattern, name) : NULL;

		if (rest != NULL && strlen(rest) < strlen(best))
			best = rest;
	}
	if (strlen(best) < 4 ||
	    (place_table_fold(best)->marks & (PLACE_COUNTRY | PLACE_GENERIC)) != 0)
		return name;
	return best;
}

/* Whether a name consists of words such as "Upper", "North" and "Region". */
static bool is_generic(const char *name)
{
	for (const char *at = place_table_fold(name)->text; *at != '\0'; at += *at == ' ') {
		const char *word = extract(at, "", " ");

		if ((place_table_string(word)->marks & PLACE_GENERIC) == 0)
			return false;
		at += strlen(word);
	}
	return true;
}

/* Append the countries of the members of a group to a list, each once. */
static void append_countries(const char *members, char list[LINE_BYTES])
{
	for (const char *at = members; *at != '\0'; at += *at == ' ') {
		const char *code = extract(at, "", " ");
		struct place *place = place_table_string(code)->place;

		at += strlen(code);
		if (place != NULL && place->kind == CATALOG_PLACE_REGION) {
			append_countries(place->countries->text, list);
		} else if (place != NULL && strstr(list, code) == NULL) {
			size_t len = strlen(list);

			(void)snprintf(list + len, LINE_BYTES - len, "%s%s", len > 0 ? " " : "",
				       code);
		}
	}
}

static void read_territories(void)
{
	FILE *file = open_cldr("supplemental", "supplementalData", true);
	struct place *regions[LANGUAGES_MAX];
	size_t count = 0;
	char line[LINE_BYTES];

	for (const char *const *code = uloc_getISOCountries(); *code != NULL; code++)
		if (strstr("DG EA IC CQ XK", *code) == NULL) /* not assigned; ICU versions differ */
			add_place(CATALOG_PLACE_COUNTRY, *code);
	add_place(CATALOG_PLACE_COUNTRY, "XK");
	while (read_line(file, line)) {
		const char *code = extract(line, "<group type=\"", "\"");
		const char *members = extract(line, "contains=\"", "\"");

		if (code != NULL && members != NULL && strstr(line, "status=") == NULL &&
		    strstr("001 053 057 QO UN", code) == NULL && count < LANGUAGES_MAX)
			regions[count++] =
				place_table_add_place(CATALOG_PLACE_REGION, code, members);
	}
	for (size_t i = 0; i < count; i++) {
		line[0] = '\0';
		append_countries(regions[i]->countries->text, line);
		if (strcmp(regions[i]->code->text, "009") == 0) /* its parts that were omitted */
			append_countries("AU CC CX HM NF NZ FM GU KI MH MP NR PW UM", line);
		regions[i]->countries = place_table_string(line);
	}
}

static void read_territory_names(unsigned language)
{
	FILE *file = open_cldr("main", languages[language], true);
	char line[LINE_BYTES];

	while (read_line(file, line)) {
		const char *code = extract(line, "<territory type=\"", "\"");
		struct place *place = code != NULL ? place_table_string(code)->place : NULL;
		const char *name = place != NULL ? element_name(line, false) : NULL;

		if (name == NULL)
			continue;
		if (language == 0) {
			add_terms(place, CATALOG_GAZETTEER_NAME, replace(name, "&amp;", "&"), 1);
			name = replace(name, "&amp;", "and");
			add_terms(place, CATALOG_GAZETTEER_NAME, replace(name, "St. ", "Saint "),
				  1);
		}
		name = replace(name, "&amp;", "&");
		place_table_fold(name)->marks |= PLACE_COUNTRY;
		/* Abbreviations such as "US" and "VS" are ordinary words when case is ignored. */
		if (strlen(name) <= 3 || (strchr(name, '.') != NULL && strstr(line, "\"short\"")))
			add_terms(place, CATALOG_GAZETTEER_NAME, name, UINT64_C(1) << language);
		else
			add_name(place, name, language);
	}
}

/* Create the subdivision of an English name.  Subdivisions of one country that have the same name,
 * such as a city and its county or an old code and a new one, become one place. */
static void add_subdivision(const char *id, const char *name)
{
	char code[LINE_BYTES], alias[LINE_BYTES];
	struct place_string *same;

	(void)snprintf(code, sizeof code, "%.2s-%s", id, id + 2); /* fits */
	for (char *at = code; *at != '\0'; at++)
		*at = (char)toupper((unsigned char)*at);
	if (is_generic(name) || ((place_table_fold(name)->marks & PLACE_COUNTRY) != 0 &&
				 (place_table_fold(name)->marks & PLACE_ORDINARY) == 0))
		return;
	(void)snprintf(alias, sizeof alias, "%.2s/%s", code, short_name(name, 0)); /* fits */
	same = place_table_string(alias);
	if (same->place == NULL)
		same->place = add_place(CATALOG_PLACE_SUBDIVISION, code);
	place_table_string(id)->place = same->place;
}

/* Learn a language's generic names from the subdivisions whose English name is generic.  Korean has
 * one word for Botswana's "North East" and Haiti's "Nord-Est", so it identifies neither. */
static void mark_vague_names(unsigned language)
{
	FILE *file = open_cldr("subdivisions", languages[language], language == 0);
	uint64_t set = UINT64_C(1) << language;
	char line[LINE_BYTES];

	while (read_line(file, line)) {
		const char *id = extract(line, "\t<subdivision type=\"", "\"");
		const char *name = id != NULL ? element_name(line, true) : NULL;

		if (name == NULL)
			continue;
		if (language == 0 && is_generic(name))
			place_table_string(id)->marks |= PLACE_VAGUE_ID;
		if ((place_table_string(id)->marks & PLACE_VAGUE_ID) != 0)
			place_table_fold(short_name(name, set))->marks |= PLACE_VAGUE;
	}
}

/* A marked name is omitted: it is an ordinary word, or already has a meaning. */
static void add_exonym(struct place *place, const char *name, uint64_t set)
{
	if (place_table_fold(name)->marks == 0 && !is_generic(name))
		place_table_add_term(name, CATALOG_GAZETTEER_EXONYM, place, 0, set);
}

static void read_subdivision_names(unsigned language)
{
	FILE *file = open_cldr("subdivisions", languages[language], language == 0);
	uint64_t set = UINT64_C(1) << language;
	char line[LINE_BYTES];

	while (read_line(file, line)) {
		const char *id = extract(line, "\t<subdivision type=\"", "\"");
		const char *name = id != NULL ? element_name(line, true) : NULL;
		struct place *place;

		if (name == NULL || strlen(id) < 3)
			continue;
		name = replace(name, "&amp;", "&");
		if (language == 0)
			add_subdivision(id, name);
		place = place_table_string(id)->place;
		if (place == NULL || is_generic(name))
			continue;
		if (((subdivision_languages | place->local_languages) & set) == 0) {
			add_exonym(place, short_name(name, set), set);
			if (strcmp(languages[language], "ko") ==
			    0) /* the title is usually attached */
				add_exonym(place, replace(name, " ", ""), set);
			continue;
		}
		add_name(place, short_name(name, 0), language);
		/* In other Latin-script languages, the title before the name adds little. */
		if (language == 0 || (place->local_languages & set) != 0 || (name[0] & 0x80) != 0)
			add_terms(place, CATALOG_GAZETTEER_NAME, name, set);
	}
}

/* The string under which a city is found from the last part of a time zone's name. */
static struct place_string *zone_city(const char *name)
{
	return place_table_string(replace("zone *", "*", place_table_fold(name)->text));
}

/* CLDR translates the cities after which time zones are named. */
static void read_city_names(unsigned language)
{
	FILE *file = open_cldr("main", languages[language], true);
	struct place *place = NULL;
	char line[LINE_BYTES];

	while (read_line(file, line)) {
		const char *zone = extract(line, "<zone type=\"", "\""), *name;

		if (zone != NULL && strchr(zone, '/') != NULL)
			place = zone_city(strrchr(zone, '/'))->place;
		else if (place != NULL && strstr(line, "<exemplarCity") != NULL &&
			 (name = element_name(line, true)) != NULL)
			add_name(place, name, language);
	}
}

static void add_affix(struct affix *affixes, size_t *count, const char *word, uint64_t set)
{
	const char *arrow = strstr(word, " > ");
	const char *pattern = arrow != NULL ? replace(word, arrow, "") : word;

	if (*count == AFFIXES_MAX || strchr(pattern, '*') == NULL ||
	    (arrow != NULL) != (affixes == endings))
		place_table_fail("too many patterns, or a * or > is missing", word);
	affixes[(*count)++] = (struct affix){pattern, arrow != NULL ? arrow + 3 : NULL, set};
}

/* Apply one word of a line "KIND ARGUMENT: word | word" in settings.txt. */
static void apply_setting(const char *kind, const char *argument, const char *word)
{
	if (strcmp(kind, "languages") == 0 && language_count < LANGUAGES_MAX && strlen(word) < 8)
		languages[language_count++] = word;
	else if (strcmp(kind, "subdivision-languages") == 0)
		subdivision_languages |= language_set(word);
	else if (strcmp(kind, "ordinary") == 0)
		place_table_fold(word)->marks |= PLACE_ORDINARY;
	else if (strcmp(kind, "generic") == 0)
		place_table_fold(word)->marks |= PLACE_GENERIC;
	else if (strcmp(kind, "title") == 0)
		add_affix(titles, &title_count, word, language_set(argument));
	else if (strcmp(kind, "ending") == 0)
		add_affix(endings, &ending_count, word, language_set(argument));
	else
		place_table_fail("unknown setting, or too many languages", kind);
}

static void apply_word(const char *kind, const char *argument, const char *word)
{
#define ROLE_NAME(role, name) name,
	static const char *const roles[] = {CATALOG_GAZETTEER_ROLES(ROLE_NAME)};

	for (unsigned role = CATALOG_GAZETTEER_NOT_A_PLACE; role < sizeof roles / sizeof *roles;
	     role++) {
		if (strcmp(kind, roles[role]) == 0) {
			place_table_add_term(word, role, NULL, (int)strtol(argument, NULL, 10),
					     ALL_LANGUAGES);
			return;
		}
	}
	place_table_fail("unknown kind of word", kind);
}

/* The place of a code; a city is created when it is first named. */
static struct place *find_place(const char *code)
{
	struct place *place = place_table_string(code)->place;

	if (place == NULL && (strlen(code) < 4 || code[2] != '/'))
		place_table_fail("unknown place", code);
	if (place == NULL) {
		place = add_place(CATALOG_PLACE_CITY, code);
		add_name(place, code + 3, 0);
	}
	return place;
}

/* Split "fr=Londres" into its language, which is English by default, and its name. */
static unsigned split_language(const char **word)
{
	const char *tag = extract(*word, "", "=");

	if (strchr(*word, '=') == NULL)
		return 0;
	*word += strlen(tag) + 1;
	for (unsigned i = 0; i < language_count; i++)
		if (strcmp(languages[i], tag) == 0)
			return i;
	place_table_fail("unknown language", tag);
}

static void apply_name(const char *code, const char *argument, const char *word)
{
	unsigned language = split_language(&word);

	(void)argument; /* a code has none */
	add_name(find_place(code), word, language);
}

/* An alias is recognised, but neither shown nor looked for in listings. */
static void apply_alias(const char *code, const char *argument, const char *word)
{
	uint64_t set = UINT64_C(1) << split_language(&word);
	struct place *place = find_place(code);

	(void)argument; /* a code has none */
	add_terms(place, CATALOG_GAZETTEER_NAME, word, set);
}

static void apply_demonym(const char *code, const char *argument, const char *word)
{
	uint64_t set = UINT64_C(1) << split_language(&word);

	(void)argument; /* a code has none */
	add_terms(find_place(code), CATALOG_GAZETTEER_DEMONYM, word, set);
}

static void apply_city(const char *country, const char *argument, const char *word)
{
	char code[LINE_BYTES];

	(void)argument;                                            /* a code has none */
	(void)snprintf(code, sizeof code, "%s/%s", country, word); /* fits */
	zone_city(word)->place = find_place(code);
}

static void read_data(const char *folder, const char *name,
		      void (*apply)(const char *kind, const char *argument, const char *word))
{
	FILE *file = open_file(folder, name, ".txt", true);
	const char *kind = NULL, *argument = "";
	char line[LINE_BYTES];

	while (read_line(file, line)) {
		char *at = line + strspn(line, " \t\n");

		if (*at == '#' || *at == '\0')
			continue;
		if (at == line && strchr(line, ':') != NULL) {
			kind = extract(line, "", ":");
			at += strlen(kind) + 1;
			argument = "";
			if (islower((unsigned char)kind[0]) && strchr(kind, ' ') != NULL) {
				argument = strchr(kind, ' ') + 1;
				kind = extract(kind, "", " ");
			}
		} else if (at == line || kind == NULL) {
			place_table_fail("expected \"KIND: word | word\"", line);
		}
		while (*(at += strspn(at, " |\n")) != '\0') {
			size_t len = strcspn(at, "|\n");
			char *next = at + len + (at[len] != '\0');

			while (at[len - 1] == ' ')
				len--;
			at[len] = '\0';
			apply(kind, argument, place_table_string(at)->text);
			at = next;
		}
	}
}

int main(int argc, char **argv)
{
	if (argc != 3)
		place_table_fail("mkplaces CLDR DATA", "usage");
	cldr = argv[1];
	read_data(argv[2], "places/settings", apply_setting);
	read_data(argv[2], "places/words", apply_word);
	read_territories();
	for (unsigned i = 0; i < language_count; i++)
		read_territory_names(i);
	for (unsigned i = 0; i < language_count; i++)
		mark_vague_names(i);
	for (unsigned i = 0; i < language_count; i++)
		read_subdivision_names(i);
	read_data(argv[2], "places/cities", apply_city);
	read_data(argv[2], "places/names", apply_name);
	for (unsigned i = 0; i < language_count; i++)
		read_city_names(i);
	read_data(argv[2], "places/aliases", apply_alias);
	read_data(argv[2], "places/demonyms", apply_demonym);
	place_table_write(languages);
	return 0;
}
