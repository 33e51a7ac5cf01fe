#include "catalog/search/translate/entry.h"

#include <ctype.h>
#include <string.h>

#define TEXT_BYTES CATALOG_WORDS_TABLE_TEXT_BYTES

struct entry {
	char word[TEXT_BYTES];
	unsigned rank; /* of the last translation */
	catalog_words_entry_each each;
	void *arg;
};

static bool begins(const char *text, size_t len, const char *with)
{
	return strlen(with) <= len && memcmp(text, with, strlen(with)) == 0;
}

/* Copy text with spaces trimmed and collapsed.  Returns false if it is too long or empty. */
static bool copy_trimmed(const char *text, size_t len, char to[TEXT_BYTES])
{
	size_t used = 0;

	for (size_t i = 0; i < len; i++) {
		bool space = text[i] == ' ' || text[i] == '\t' || text[i] == '~' ||
			     text[i] == '"' || text[i] == '#'; /* Apertium's inflection mark */

		if (space && (used == 0 || to[used - 1] == ' '))
			continue;
		if (used + 1 == TEXT_BYTES)
			return false;
		to[used++] = (char)(space ? ' ' : text[i]);
	}
	while (used > 0 && to[used - 1] == ' ')
		used--;
	if (used >= 3 && memcmp(to + used - 3, "\u2026", 3) == 0) /* Abfall... */
		used -= 3;
	if (used >= 3 && to[used - 1] == '.' && isdigit((unsigned char)to[used - 2]) &&
	    to[used - 3] == ' ') /* "salaire 2.": a sense number */
		used -= 3;
	to[used] = '\0';
	return used > 0;
}

/* The length of "12. " at the beginning; 0 if there is none. */
static size_t number_len(const char *text, size_t len)
{
	size_t i = 0;

	while (i < len && isdigit((unsigned char)text[i]))
		i++;
	return i > 0 && i + 1 < len && text[i] == '.' && text[i + 1] == ' ' ? i + 2 : 0;
}

/* Whether a line is only a sense number such as "1.".  Longer numbers may be translations. */
static bool is_number(const char *text, size_t len)
{
	return len == 2 && isdigit((unsigned char)text[0]) && text[1] == '.';
}

static int give(struct entry *entry, const char *text, size_t len)
{
	static const char plural[] = "Plural of :";
	char translation[TEXT_BYTES];
	size_t skipped;

	while (len > 0 && *text == ' ') {
		text++;
		len--;
	}
	skipped = begins(text, len, plural) ? sizeof plural - 1 : number_len(text, len);
	if (!copy_trimmed(text + skipped, len - skipped, translation))
		return 0;
	if (entry->rank < CATALOG_WORDS_TABLE_RANK_MAX)
		entry->rank++;
	else
		return 0; /* rare senses would give irrelevant matches */
	return entry->each(entry->arg, entry->word, translation, entry->rank);
}

/* Whether a sense number starts at `at`: "1. food 2. meal". */
static bool is_between(const char *text, size_t at, size_t len)
{
	return (at == 0 || text[at - 1] == ' ') && at + 2 < len &&
	       isdigit((unsigned char)text[at]) && text[at + 1] == '.' && text[at + 2] == ' ';
}

/* Report each translation between commas, semicolons or sense numbers, without bracketed text. */
static int give_all(struct entry *entry, const char *text, size_t len)
{
	char plain[4 * TEXT_BYTES];
	size_t used = 0;
	unsigned depth = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i < len; i++) {
		char c = text[i];

		if (strchr("([{<", c) != NULL && c != '\0') {
			depth++;
		} else if (strchr(")]}>", c) != NULL && c != '\0') {
			depth -= depth > 0;
		} else if (depth == 0 && (c == ',' || c == ';')) {
			r = give(entry, plain, used);
			used = 0;
		} else if (depth == 0 && is_between(text, i, len)) {
			r = give(entry, plain, used);
			used = 0;
			i++; /* skip the full stop */
		} else if (depth == 0 && used < sizeof plain) {
			plain[used++] = c;
		}
	}
	return r == 0 ? give(entry, plain, used) : r;
}

static bool is_remark(const char *text, size_t len)
{
	return text[0] == '"' || begins(text, len, "Synonym") || begins(text, len, "see:") ||
	       begins(text, len, "Note:") || begins(text, len, "Antonym");
}

/* Extract the headword from an entry's first line: "shoal /sound/ <n>".  For an abbreviation, use
 * the full form: "pop <Abbr:population>" is not about music. */
static bool read_head(const char *line, size_t len, char ret_word[TEXT_BYTES])
{
	static const char shorts[] = "<Abbr:";
	const char *sound = memmem(line, len, " /", 2), *kind = memmem(line, len, " <", 2);
	const char *whole = memmem(line, len, shorts, sizeof shorts - 1);

	if (whole != NULL) {
		size_t from = (size_t)(whole - line) + sizeof shorts - 1;
		const char *end = memchr(line + from, '>', len - from);

		if (end != NULL && memchr(line + from, '/', (size_t)(end - line) - from) == NULL)
			return copy_trimmed(line + from, (size_t)(end - line) - from, ret_word);
	}
	if (kind != NULL && (sound == NULL || kind < sound))
		sound = kind;
	len = sound != NULL ? (size_t)(sound - line) : len;
	/* JMdict starts with labels: " [news1]  (rare)  word". */
	for (size_t i = len; i > 1 && line[0] == ' '; i--)
		if (line[i - 1] == ' ' && (line[i - 2] == ']' || line[i - 2] == ')'))
			return copy_trimmed(line + i, len - i, ret_word);
	return copy_trimmed(line, len, ret_word);
}

int catalog_words_entry_dictd(struct catalog_span text, catalog_words_entry_each each, void *arg)
{
	struct entry entry = {.each = each, .arg = arg};
	const char *at = (const char *)text.bytes, *end = at + text.len;
	bool is_first = true, any = false, is_numbered = false;
	int r = 0;

	while (r == 0 && at < end) {
		const char *stop = memchr(at, '\n', (size_t)(end - at));
		size_t len = (size_t)((stop != NULL ? stop : end) - at), number;
		const char *line = at;
		unsigned before;

		at += len + 1;
		if (is_first) {
			is_first = false;
			if (!read_head(line, len, entry.word))
				return 0;
			continue;
		}
		while (len > 0 && *line == ' ') {
			line++;
			len--;
		}
		if (is_number(line, len)) {
			is_numbered = true;
			continue;
		}
		number = number_len(line, len);
		/* After the translations come explanations in the word's own language. */
		if (len == 0 || is_remark(line, len) ||
		    (any && number == 0 && !is_numbered && line[0] != ';'))
			continue;
		before = entry.rank;
		r = give_all(&entry, line + number, len - number);
		/* JMdict has a line of grammar in brackets before each translation. */
		is_numbered = entry.rank == before && (line[number] == '(' || line[number] == '{');
		any = true;
	}
	return r;
}

/* Whether a sense quotes Chinese outside parentheses.  "cat (CL:隻|只[zhi1])" does not. */
static bool has_quote(const char *text, size_t len)
{
	unsigned depth = 0;

	for (size_t i = 0; i < len; i++) {
		if (text[i] == '(')
			depth++;
		else if (text[i] == ')')
			depth -= depth > 0;
		else if (depth == 0 && (text[i] == '|' || text[i] == '['))
			return true;
	}
	return false;
}

/* Whether a sense is a note or a cross-reference rather than a translation. */
static bool is_told(const char *text, size_t len)
{
	static const char *const beginnings[] = {
		"CL:",           "surname ",   "variant of ",  "old variant of ",  "see ",
		"see also",      "abbr. for ", "also written", "Japanese variant", "Taiwan pr.",
		"erhua variant", "used in ",   "also pr.",     "classifier for "};

	for (size_t i = 0; i < sizeof beginnings / sizeof *beginnings; i++)
		if (begins(text, len, beginnings[i]))
			return true;
	return has_quote(text, len);
}

/* The length of a sense without the qualifier of a proper name: "Palermo, Italy" does not mean
 * Italy, and "Taoyuan city in north Taiwan" is just Taoyuan. */
static size_t name_len(const char *text, size_t len)
{
	static const char *const kinds[] = {
		",",          " city ",     " county ",     " district ",
		" township ", " province ", " prefecture ", " town "};
	size_t least = len;

	for (size_t i = 0; isupper((unsigned char)text[0]) && i < sizeof kinds / sizeof *kinds;
	     i++) {
		const char *kind = memmem(text, least, kinds[i], strlen(kinds[i]));

		if (kind != NULL)
			least = (size_t)(kind - text);
	}
	return least;
}

int catalog_words_entry_cedict(struct catalog_span line, catalog_words_entry_each each, void *arg)
{
	const char *text = (const char *)line.bytes;
	const char *first = memchr(text, ' ', line.len), *second, *sense, *end = text + line.len;
	size_t lens[2];
	int r = 0;

	second = first != NULL ? memchr(first + 1, ' ', (size_t)(end - first - 1)) : NULL;
	sense = second != NULL ? memmem(second, (size_t)(end - second), "] /", 3) : NULL;
	if (sense == NULL || text[0] == '#')
		return 0;
	lens[0] = (size_t)(first - text);
	lens[1] = (size_t)(second - first - 1);
	for (size_t way = 0; r == 0 && way < 2; way++) {
		struct entry entry = {.each = each, .arg = arg};
		const char *word = way == 0 ? text : first + 1, *at = sense + 3;

		if ((way == 1 && lens[0] == lens[1] && memcmp(text, word, lens[0]) == 0) ||
		    !copy_trimmed(word, lens[way], entry.word))
			continue;
		while (r == 0 && at < end) {
			const char *slash = memchr(at, '/', (size_t)(end - at));
			size_t len = (size_t)((slash != NULL ? slash : end) - at);
			size_t own = len > 0 ? name_len(at, len) : 0;

			if (own > 0 && !is_told(at, own))
				r = give_all(&entry, at, own);
			at += len + 1;
		}
	}
	return r;
}
