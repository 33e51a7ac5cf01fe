/* catalog/search/translate/dictionary.c - an .index of dictd's names places in a file that is
 * packed, so the places are put in order and the file is read once, from front to back. */
#include "catalog/search/translate/dictionary.h"

#include <ctype.h>
#include <errno.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/buffer.h"
#include "catalog/search/translate/entry.h"
#include "catalog/search/translate/input.h"
#include "catalog/search/translate/pair.h"
#include "catalog/search/translate/transducer.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/reader_language.h"

#define PATH_BYTES      4200
#define PLACES_MAX      (8u * 1024 * 1024)
#define ENTRY_BYTES_MAX ((size_t)64 * 1024) /* longer ones are read so far */
#define DENSE           0xe2                /* first byte of scripts without spaces, or nearly */

struct reading {
	const struct catalog_words_dictionary_options *options;
	struct catalog_index_text *text;
	struct catalog_words_builder *maker;
	char from[CATALOG_WORDS_TABLE_TAG_BYTES], to[CATALOG_WORDS_TABLE_TAG_BYTES];
	struct catalog_words_source source;
	bool is_begun; /* the source has a number */
	uint8_t number;
	uint64_t rows, bad_rows;
	char *why;
};

/* Where an entry is. */
struct place {
	uint32_t at, len;
	bool is_about; /* the dictionary, not a word */
};

static int fail(struct reading *reading, int r, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* --- the licence ------------------------------------------------------------------------------ */

/* Extracts a short licence statement from a dictionary's own description. Pure functions. */

/* What a text says has to hold all of these, whatever the white space between words. */
static const struct {
	const char *parts[3];
	const char *spdx;
} licences[] = {
	{{"creative commons attribution-sharealike 4.0", "", ""}, "CC-BY-SA-4.0"},
	{{"creativecommons.org/licenses/by-sa/4.0", "", ""}, "CC-BY-SA-4.0"},
	{{"creative commons attribution-sharealike 3.0", "", ""}, "CC-BY-SA-3.0"},
	{{"creativecommons.org/licenses/by-sa/3.0", "", ""}, "CC-BY-SA-3.0"},
	{{"affero general public license", "version 3", ""}, "GPL-3.0 and AGPL-3.0"},
	{{"general public license", "version 3", "later"}, "GPL-3.0-or-later"},
	{{"general public license", "version 3", ""}, "GPL-3.0"},
	{{"general public license", "2", "any later version"}, "GPL-2.0-or-later"},
	{{"general public license", "2", "or later"}, "GPL-2.0-or-later"},
	{{"general public license", "", ""}, "GPL"},
	{{"public domain", "", ""}, "public domain"},
};

/* Copy the SPDX identifier of the first licence that text names, or nothing. */
static void licence_find(struct catalog_span text, char *ret_licence, size_t room)
{
	char plain[32 * 1024];
	size_t len = 0;

	for (size_t i = 0; i < text.len && len + 1 < sizeof plain; i++) {
		char c = (char)tolower(text.bytes[i]);

		c = (char)(c == '\n' || c == '\t' ? ' ' : c);
		if (c != '\0' && (c != ' ' || len == 0 || plain[len - 1] != ' '))
			plain[len++] = c;
	}
	plain[len] = '\0';
	for (size_t i = 0; i < sizeof licences / sizeof *licences; i++) {
		bool all = true;

		for (size_t k = 0; k < 3; k++)
			all = all && strstr(plain, licences[i].parts[k]) != NULL;
		if (!all)
			continue;
		(void)snprintf(ret_licence, room, "%s", licences[i].spdx); /* they are short */
		return;
	}
}

/* --- dictionary files ------------------------------------------------------------------------- */

static int fail(struct reading *reading, int r, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	(void)vsnprintf(reading->why, CATALOG_WORDS_DICTIONARY_WHY_BYTES, format, args); /* cut */
	va_end(args);
	return r;
}

/* --- names -------------------------------------------------------------------------------- */

int catalog_words_dictionary_language(const char *text, char ret_tag[CATALOG_WORDS_TABLE_TAG_BYTES])
{
	char tag[CATALOG_READER_LANGUAGE_BYTES], name[CATALOG_CONCEPT_NAME_BYTES];
	size_t len;

	if (catalog_reader_language_find(text, tag) != 0)
		return -ENOENT;
	len = strcspn(tag, "-");
	tag[len] = '\0';
	if (len >= CATALOG_WORDS_TABLE_TAG_BYTES || catalog_concept_language(tag, name) != 0)
		return -ENOENT;
	memcpy(ret_tag, tag, len + 1);
	return 0;
}

void catalog_words_dictionary_name(const char *path, char *ret_name, size_t room)
{
	const char *base = basename(path);

	(void)snprintf(ret_name, room, "%.*s", (int)strcspn(base, "."), base); /* cut: a name */
	for (char *at = ret_name; *at != '\0'; at++)
		if (*at == '\t' || *at == '\n')
			*at = ' ';
}

int catalog_words_dictionary_pair(const char *path, char ret_from[CATALOG_WORDS_TABLE_TAG_BYTES],
				  char ret_to[CATALOG_WORDS_TABLE_TAG_BYTES])
{
	char before[CATALOG_WORDS_TABLE_TAG_BYTES] = "", tag[CATALOG_WORDS_TABLE_TAG_BYTES];
	const char *at = basename(path), *end = at + strcspn(at, ".");
	int r = -ENOENT;

	/* The last two neighbours that are languages: other words may look like one. */
	while (at < end) {
		size_t len = 0;
		char word[CATALOG_WORDS_TABLE_TAG_BYTES];

		while (at + len < end && isalnum((unsigned char)at[len]))
			len++;
		(void)snprintf(word, sizeof word, "%.*s", (int)len, at); /* only short ones count */
		if ((len == 2 || len == 3) && catalog_words_dictionary_language(word, tag) == 0) {
			if (before[0] != '\0' && strcmp(before, tag) != 0) {
				memcpy(ret_from, before, sizeof before);
				memcpy(ret_to, tag, sizeof tag);
				r = 0;
			}
			memcpy(before, tag, sizeof tag);
		} else if (len > 0) {
			before[0] = '\0';
		}
		at += len + 1;
	}
	return r;
}

/* --- rows --------------------------------------------------------------------------------- */

/* Note that rows of a pair come, for people. */
static void note_pair(struct reading *reading)
{
	char pair[2 * CATALOG_WORDS_TABLE_TAG_BYTES];
	char *pairs = reading->source.pairs;
	size_t len = strlen(pairs);

	(void)snprintf(pair, sizeof pair, "%s-%s", reading->from, reading->to); /* it fits */
	if (strstr(pairs, pair) == NULL)
		(void)snprintf(pairs + len, sizeof reading->source.pairs - len, "%s%s",
			       len > 0 ? " " : "", pair); /* the rest is left out */
}

/* Add a translation as a row of one of its languages. */
static int add_row(struct reading *reading, const char *from, const char *word, const char *to,
		   const char *translation, unsigned rank, bool is_reverse)
{
	const struct catalog_words_row row = {.from = from,
					      .to = to,
					      .text = translation,
					      .source = reading->number,
					      .rank = (uint8_t)rank,
					      .is_reverse = is_reverse};

	return catalog_words_pair_add_row(reading->maker, reading->text, word, &row);
}

/* Dictionaries of Chinese explain where others translate: what is a "public cemetery" is also found
 * by "cemetery", after all that is just that. */
static int add_kind(struct reading *reading, const char *word, const char *translation)
{
	const char *kind = strrchr(translation, ' ');

	if ((uint8_t)word[0] < DENSE || kind == NULL || strncmp(translation, "to ", 3) == 0)
		return 0;
	return add_row(reading, reading->to, kind + 1, reading->from, word,
		       CATALOG_WORDS_TABLE_RANK_MAX, true);
}

static int add_pair(void *arg, const char *word, const char *translation, unsigned rank)
{
	struct reading *reading = arg;
	int r = add_row(reading, reading->from, word, reading->to, translation, rank, false);

	reading->rows++;
	if (r == 0)
		r = add_row(reading, reading->to, translation, reading->from, word, rank, true);
	return r == 0 ? add_kind(reading, word, translation) : r;
}

/* --- dictd -------------------------------------------------------------------------------- */

/* A number as dictd writes them: digits A-Z a-z 0-9 + /, the greatest first. */
static bool read_number(const char *text, size_t len, uint32_t *ret_number)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	uint64_t number = 0;

	if (len == 0 || len > 6)
		return false;
	for (size_t i = 0; i < len; i++) {
		const char *digit = text[i] != '\0' ? strchr(digits, text[i]) : NULL;

		if (digit == NULL)
			return false;
		number = number * 64 + (uint64_t)(digit - digits);
	}
	*ret_number = (uint32_t)number;
	return number <= UINT32_MAX;
}

static int compare_places(const void *a, const void *b)
{
	const struct place *x = a, *y = b;

	return (x->at > y->at) - (x->at < y->at);
}

static int read_index(struct reading *reading, const char *path, struct place **ret_places,
		      size_t *ret_count)
{
	struct catalog_words_input *input;
	struct place *places = NULL;
	struct catalog_span line;
	size_t count = 0, room = 0;
	int r = catalog_words_input_open(path, &input);

	if (r != 0)
		return fail(reading, r, "%s: %s", path, strerror(-r));
	while ((r = catalog_words_input_line(input, &line)) == 0) {
		const char *text = (const char *)line.bytes, *at = memchr(text, '\t', line.len);
		const char *len = at != NULL ? strchr(at + 1, '\t') : NULL;

		if (count == room) {
			struct place *more;

			room = room * 2 + 1024;
			more = room <= PLACES_MAX ? reallocarray(places, room, sizeof *places)
						  : NULL;
			if (more == NULL) {
				r = -ENOMEM;
				break;
			}
			places = more;
		}
		if (len == NULL ||
		    !read_number(at + 1, (size_t)(len - at - 1), &places[count].at) ||
		    !read_number(len + 1, strcspn(len + 1, "\t"), &places[count].len)) {
			r = fail(reading, -EBADMSG,
				 "%s: line %zu is not a valid dictionary index entry: expected a "
				 "word, an offset and a length, separated by tabs",
				 path, count + 1);
			break;
		}
		places[count++].is_about = strncmp(text, "00database", 10) == 0 ||
					   strncmp(text, "00-database", 11) == 0;
	}
	catalog_words_input_close(input);
	if (r != -ENOENT) {
		free(places);
		return reading->why[0] != '\0' ? r : fail(reading, r, "%s: %s", path, strerror(-r));
	}
	if (count > 0)
		qsort(places, count, sizeof *places, compare_places);
	*ret_places = places;
	*ret_count = count;
	return 0;
}

/* Begin the source once it is known what the dictionary says of itself, which stands before its
 * words. */
static int begin(struct reading *reading)
{
	if (reading->is_begun)
		return 0;
	reading->is_begun = true;
	note_pair(reading);
	return catalog_words_builder_add_source(reading->maker, &reading->source, &reading->number);
}

static int take_entry(struct reading *reading, struct catalog_span entry, bool is_about)
{
	int r;

	if (is_about) {
		if (reading->options->licence == NULL && reading->source.licence[0] == '\0')
			licence_find(entry, reading->source.licence,
				     sizeof reading->source.licence);
		return 0;
	}
	r = begin(reading);
	return r == 0 ? catalog_words_entry_dictd(entry, add_pair, reading) : r;
}

static int read_entries(struct reading *reading, struct catalog_words_input *input,
			const struct place *places, size_t count)
{
	struct catalog_buffer entry = {0};
	uint64_t at = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		size_t len = places[i].len < ENTRY_BYTES_MAX ? places[i].len : ENTRY_BYTES_MAX;

		if (places[i].at < at) /* another word for the same entry */
			continue;
		entry.len = 0;
		r = catalog_words_input_skip(input, places[i].at - at);
		if (r == 0)
			r = catalog_words_input_take(input, len, &entry);
		at = places[i].at + len;
		if (r == 0)
			r = take_entry(reading, catalog_buffer_span(&entry), places[i].is_about);
	}
	catalog_buffer_close(&entry);
	return r;
}

static int read_dictd(struct reading *reading, const char *path)
{
	char dict[PATH_BYTES];
	struct catalog_words_input *input;
	struct place *places = NULL;
	size_t count = 0;
	int stem = (int)(strlen(path) - strlen(".index")), r;

	(void)snprintf(dict, sizeof dict, "%.*s.dict.dz", stem, path); /* cut: not found */
	if (access(dict, F_OK) != 0)
		(void)snprintf(dict, sizeof dict, "%.*s.dict", stem, path);
	r = read_index(reading, path, &places, &count);
	if (r != 0)
		return r;
	r = catalog_words_input_open(dict, &input);
	if (r == -ENOENT)
		r = fail(reading, r, "%s: cannot find the dictionary data file %s or %s.dz", path,
			 dict, dict);
	else if (r != 0)
		r = fail(reading, r, "%s: %s", dict, strerror(-r));
	if (r == 0) {
		r = read_entries(reading, input, places, count);
		if (r == 0)
			r = catalog_words_input_finish(input);
		catalog_words_input_close(input);
		if (r == -ENODATA)
			r = fail(reading, -EBADMSG,
				 "%s points beyond the end of %s: one file is truncated, or the "
				 "files belong to different dictionaries",
				 path, dict);
	}
	free(places);
	return r;
}

/* --- texts -------------------------------------------------------------------------------- */

/* The place among translations that a weight of 0 to 1 stands for. */
static unsigned rank_of(const char *weight)
{
	double value = strtod(weight, NULL);
	unsigned rank = 1;

	while (rank < CATALOG_WORDS_TABLE_RANK_MAX && value < 2.0 / (rank + 1.5))
		rank++;
	return rank;
}

/* A row between tabs: word, translation and perhaps a weight; or before them the word's language,
 * and then the translation is English. */
static int take_row(struct reading *reading, char *line)
{
	char *fields[4] = {line, NULL, NULL, NULL};
	size_t count = 1;
	int r;

	for (char *tab = strchr(line, '\t'); tab != NULL && count < 4; tab = strchr(tab, '\t')) {
		*tab++ = '\0';
		fields[count++] = tab;
	}
	if (count == 4) {
		if (catalog_words_dictionary_language(fields[0], reading->from) != 0)
			return -EINVAL;
		memcpy(reading->to, "en", 3);
		note_pair(reading);
		fields[0] = fields[1];
		fields[1] = fields[2];
		fields[2] = fields[3];
	}
	if (count < 2 || fields[0][0] == '\0' || fields[1][0] == '\0') {
		reading->bad_rows++;
		return 0;
	}
	if (reading->from[0] == '\0')
		return -ENOENT;
	r = begin(reading);
	return r == 0 ? add_pair(reading, fields[0], fields[1],
				 fields[2] != NULL ? rank_of(fields[2]) : 1)
		      : r;
}

static bool is_cedict(struct catalog_span line)
{
	const char *text = (const char *)line.bytes;

	return strstr(text, "CC-CEDICT") != NULL ||
	       (strstr(text, "] /") != NULL && text[line.len - 1] == '/');
}

static int read_text(struct reading *reading, const char *path)
{
	struct catalog_words_input *input;
	struct catalog_span line;
	bool cedict = false;
	size_t number = 0;
	int r = catalog_words_input_open(path, &input);

	if (r != 0)
		return fail(reading, r, "%s: %s", path, strerror(-r));
	while ((r = catalog_words_input_line(input, &line)) == 0) {
		number++;
		if (number == 1 && line.len > 0 && is_cedict(line)) {
			cedict = true;
			if (reading->from[0] == '\0') {
				memcpy(reading->from, "zh", 3);
				memcpy(reading->to, "en", 3);
			}
		}
		if (line.len == 0 || line.bytes[0] == '#') {
			if (reading->source.licence[0] == '\0' && !reading->is_begun)
				licence_find(line, reading->source.licence,
					     sizeof reading->source.licence);
			continue;
		}
		if (cedict && (r = begin(reading)) == 0)
			r = catalog_words_entry_cedict(line, add_pair, reading);
		else if (!cedict)
			r = take_row(reading, (char *)(uintptr_t)line.bytes);
		if (r != 0)
			break;
	}
	catalog_words_input_close(input);
	if (r == -ENOENT && number > 0 && reading->from[0] == '\0')
		return fail(reading, -EINVAL,
			    "%s: cannot determine the languages; use --from and --to, or name the "
			    "file like eng-fra.tsv",
			    path);
	if (r == -ENOENT && reading->bad_rows > number / 10)
		return fail(reading, -EBADMSG,
			    "%s: %llu of %zu lines are invalid: expected a word and its "
			    "translation, separated by a tab",
			    path, (unsigned long long)reading->bad_rows, number);
	if (r == -EINVAL)
		return fail(reading, -EBADMSG,
			    "%s: line %zu does not begin with a language code or name", path,
			    number);
	return r == -ENOENT ? 0 : r;
}

static int read_transducer(struct reading *reading, const char *path)
{
	struct catalog_words_input *input;
	struct catalog_buffer text = {0};
	struct catalog_span line;
	int r = catalog_words_input_open(path, &input);

	if (r != 0)
		return r;
	while (r == 0 && (r = catalog_words_input_line(input, &line)) == 0)
		r = text.len < CATALOG_WORDS_TRANSDUCER_BYTES_MAX
			    ? catalog_buffer_print(&text, "%s\n", (const char *)line.bytes)
			    : -E2BIG;
	catalog_words_input_close(input);
	if (r == -ENOENT)
		r = begin(reading);
	if (r == 0)
		r = catalog_words_transducer_read(catalog_buffer_span(&text), add_pair, reading);
	catalog_buffer_close(&text);
	return r == -EBADMSG ? fail(reading, r, "%s: not a valid transducer", reading->source.name)
			     : r;
}

/* --- any ---------------------------------------------------------------------------------- */

static int read_languages(struct reading *reading, const char *path)
{
	const struct catalog_words_dictionary_options *options = reading->options;

	if (catalog_words_dictionary_pair(path, reading->from, reading->to) != 0)
		reading->from[0] = reading->to[0] = '\0';
	if (options->from != NULL &&
	    catalog_words_dictionary_language(options->from, reading->from) != 0)
		return fail(reading, -EINVAL,
			    "--from: \"%.40s\" is not a valid language code or name",
			    options->from);
	if (options->to != NULL && catalog_words_dictionary_language(options->to, reading->to) != 0)
		return fail(reading, -EINVAL,
			    "--to: \"%.40s\" is not a valid language code or name", options->to);
	if (reading->from[0] != '\0' && strcmp(reading->from, reading->to) == 0)
		return fail(reading, -EINVAL, "%s: the source and target languages are the same",
			    path);
	if (reading->from[0] == '\0' || reading->to[0] == '\0')
		reading->from[0] = reading->to[0] = '\0'; /* a text may tell */
	return 0;
}

int catalog_words_dictionary_add(const char *path,
				 const struct catalog_words_dictionary_options *options,
				 struct catalog_index_text *text,
				 struct catalog_words_builder *maker,
				 char ret_why[CATALOG_WORDS_DICTIONARY_WHY_BYTES])
{
	struct reading reading = {.options = options, .text = text, .maker = maker, .why = ret_why};
	size_t len = strlen(path);
	bool index = len > 6 && strcmp(path + len - 6, ".index") == 0;
	int r;

	ret_why[0] = '\0';
	catalog_words_dictionary_name(options->name != NULL ? options->name : path,
				      reading.source.name, sizeof reading.source.name);
	if (options->licence != NULL)
		(void)snprintf(reading.source.licence, sizeof reading.source.licence, "%s",
			       options->licence); /* cut: for people */
	r = read_languages(&reading, path);
	if (r == 0 && index && reading.from[0] == '\0')
		r = fail(&reading, -EINVAL,
			 "%s: cannot determine the languages; use --from and --to, or name the "
			 "file like freedict-eng-fra.index",
			 path);
	if (r == 0 && options->is_transducer)
		r = read_transducer(&reading, path);
	else if (r == 0)
		r = index ? read_dictd(&reading, path) : read_text(&reading, path);
	if (reading.is_begun) /* rows may have brought more languages */
		catalog_words_builder_set_pairs(maker, reading.number, &reading.source);
	if (r == 0 && reading.rows == 0)
		r = fail(&reading, -EBADMSG, "%s: no translations found", path);
	if (r != 0 && ret_why[0] == '\0')
		(void)fail(&reading, r, "%s: %s", path,
			   r == -EBADMSG ? "cannot decompress the file: it is truncated or damaged"
					 : strerror(-r));
	return r;
}
