/* A text is cut where its signs are, and each part is looked at by itself, as
 * catalog_heading_normalise() leaves it: "Wells. Please do not publish!" has a part that ends
 * in "donotpublish", and "Firms whose names we do not publish here" has none.
 */
#include "catalog/reader/table/withhold_marker.h"

#include <ctype.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"
#include "catalog/vocabulary/restriction.h"

extern const struct catalog_wordlist catalog_list_remarks_draft, catalog_list_remarks_confidential,
	catalog_list_remarks_internal, catalog_list_remarks_deleted,
	catalog_list_remarks_afterwords, catalog_list_remarks_prohibitions,
	catalog_list_remarks_internal_use, catalog_list_remarks_subjects,
	catalog_list_remarks_notes, catalog_list_remarks_denials;
extern const struct catalog_wordlist catalog_list_remarks_warnings, catalog_list_remarks_conditions;

#define TEXT_BYTES_MAX   200 /* longer is a text about something else */
#define PHRASE_BYTES_MAX 60

/* These count where nothing else is said. */
static const struct {
	const struct catalog_wordlist *words;
	enum catalog_reader_hidden why;
	bool is_of_headings; /* of rows and sheets alone: "Prices (internal)" are a title */
} words[] = {
	{&catalog_list_remarks_draft, CATALOG_READER_DRAFT, false},
	{&catalog_list_remarks_confidential, CATALOG_READER_PRIVATE, false},
	{&catalog_list_remarks_internal, CATALOG_READER_PRIVATE, true},
	{&catalog_list_remarks_deleted, CATALOG_READER_DELETED, true},
};

/* Whether a part, or all of it but a last word, ends in a prohibition. */
static bool is_sentence(const char *part)
{
	size_t len = strlen(part);
	const struct catalog_wordlist_entry *last;

	if (len == 0)
		return false;
	last = catalog_wordlist_suffix(&catalog_list_remarks_afterwords, part + 1, len - 1);
	len -= last != NULL ? last->len : 0;
	return catalog_wordlist_suffix(&catalog_list_remarks_prohibitions, part, len) != NULL ||
	       catalog_wordlist_has(&catalog_list_remarks_internal_use, part);
}

/* Why a word keeps something in the house that stands apart from others; CATALOG_READER_SHOWN if it
 * does not. */
static enum catalog_reader_hidden why_of_word(const char *word, bool is_heading)
{
	for (size_t i = 0; i < COUNT(words); i++)
		if ((is_heading || !words[i].is_of_headings) &&
		    catalog_wordlist_has(words[i].words, word))
			return words[i].why;
	return CATALOG_READER_SHOWN;
}

/* --- parts of a text ------------------------------------------------------------------------- */

/* How long the sign is that stands at text and ends a part; 0 if none does. */
static size_t sign_at(const char *text)
{
	static const char *const signs[] = {" - ", "–",  "—", "（", "）", "【", "】", "。",
					    "，",  "、", "؛", "،",  "：", "！", "«",  "»"};

	if (isalnum((unsigned char)*text) || (text[0] == ' ' && text[1] != '-'))
		return 0;
	if (strchr(".,;:!?()[]{}|/\n\r\t\"*<>", *text) != NULL)
		return 1;
	for (size_t i = 0; i < COUNT(signs); i++)
		if (*text == *signs[i] && strncmp(text, signs[i], strlen(signs[i])) == 0)
			return strlen(signs[i]);
	return 0;
}

static bool is_among_signs(const char *sign, const char *const *signs, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strncmp(sign, signs[i], strlen(signs[i])) == 0)
			return true;
	return false;
}

/* Whether a part that ends at end stands between brackets; before is the sign in front of it. */
static bool is_in_brackets(const char *before, const char *end)
{
	static const char *const opening[] = {"(", "[", "{", "（", "【"};
	static const char *const closing[] = {")", "]", "}", "）", "】"};

	return before != NULL && is_among_signs(before, opening, COUNT(opening)) &&
	       is_among_signs(end, closing, COUNT(closing));
}

bool catalog_reader_withhold_marker_is(const char *text,
				       enum catalog_reader_withhold_marker_place place,
				       enum catalog_reader_hidden *ret_hidden)
{
	bool is_heading = place == CATALOG_READER_WITHHOLD_MARKER_HEADING;
	const char *before = NULL;

	if (!catalog_reader_withhold_marker_is_short(text))
		return false;
	for (const char *begin = text; *begin != '\0';) {
		char part[CATALOG_HEADING_BYTES_MAX + 1];
		enum catalog_reader_hidden why = CATALOG_READER_SHOWN;
		const char *end = begin;
		size_t sign = 0;

		while (*end != '\0' && (sign = sign_at(end)) == 0)
			end++;
		catalog_heading_normalise(begin, (size_t)(end - begin), part);
		if (is_sentence(part))
			why = CATALOG_READER_PRIVATE;
		else if (is_heading ||
			 (place != CATALOG_READER_WITHHOLD_MARKER_TEXT && begin == text &&
			  *end == '\0') ||
			 (place == CATALOG_READER_WITHHOLD_MARKER_TITLE &&
			  is_in_brackets(before, end)))
			why = why_of_word(part, is_heading);
		/* "Budget 2024 (draft)" is a title, "[DRAFT] Budget 2024" a remark on one. */
		if (why == CATALOG_READER_DRAFT && before != NULL && before != text && !is_heading)
			why = CATALOG_READER_SHOWN;
		if (why != CATALOG_READER_SHOWN) {
			*ret_hidden = why;
			return true;
		}
		before = end;
		begin = end + sign;
	}
	return false;
}

/* Whether a hyphen or underscore is beside a character of three bytes.  Scripts without spaces join
 * no words with them: "机密-客户名单". */
static bool is_dash(const char *begin, const char *at)
{
	return (*at == '-' || *at == '_') &&
	       ((unsigned char)at[1] >= 0xe0 || (at - begin >= 3 && (unsigned char)at[-3] >= 0xe0));
}

const char *catalog_reader_withhold_marker_next(const char *text,
						char ret_part[CATALOG_HEADING_BYTES_MAX + 1])
{
	const char *end = text;
	size_t sign = 0;

	while (*end != '\0' && (sign = is_dash(text, end) ? 1 : sign_at(end)) == 0)
		end++;
	catalog_heading_normalise(text, (size_t)(end - text), ret_part);
	return end + sign;
}

bool catalog_reader_withhold_marker_has_label(const char *text, bool is_title)
{
	char part[CATALOG_HEADING_BYTES_MAX + 1];
	bool is_first = true, is_label = false;

	while (*text != '\0') {
		/* "The levels are public, internal, confidential." */
		bool is_item = !is_first && !is_title && text[-1] == ',';

		text = catalog_reader_withhold_marker_next(text, part);
		if (part[0] == '\0')
			continue;
		is_label =
			!is_item && catalog_wordlist_has(&catalog_list_remarks_confidential, part);
		if (is_label && is_first)
			break;
		is_first = false;
	}
	return is_label;
}

bool catalog_reader_withhold_marker_is_within(const char *text)
{
	const struct catalog_wordlist *list = &catalog_list_remarks_prohibitions;
	char part[CATALOG_HEADING_BYTES_MAX + 1];

	for (const char *at = text; *at != '\0'; at++) {
		unsigned char byte = (unsigned char)*at;

		/* Scripts without spaces have characters of three bytes. */
		if (byte < 0xe0 && (byte < 'A' || (at > text && (unsigned char)at[-1] >= 'A')))
			continue;
		catalog_heading_normalise(at, strnlen(at, PHRASE_BYTES_MAX), part);
		if (catalog_wordlist_prefix(list, part, strlen(part)) != NULL)
			return true;
	}
	return false;
}

bool catalog_reader_withhold_marker_is_notes(const char *heading)
{
	return catalog_reader_names_is_among(heading, strlen(heading), &catalog_list_remarks_notes);
}

bool catalog_reader_withhold_marker_is_short(const char *text)
{
	return strnlen(text, TEXT_BYTES_MAX + 1) <= TEXT_BYTES_MAX;
}

/* Whether the words of a text have an entry of a list that they do not deny. */
static bool states(const char *split, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++) {
		const char *at = strstr(split, list->entries[i].word);

		if (at != NULL && catalog_restriction_holds(split, at + (*at == ' ')) &&
		    catalog_wordlist_suffix(&catalog_list_remarks_denials, split,
					    (size_t)(at - split)) == NULL)
			return true;
	}
	return false;
}

bool catalog_reader_withhold_marker_warns(const char *text, bool is_price)
{
	char split[CATALOG_HEADING_WORDS_BYTES], part[CATALOG_HEADING_BYTES_MAX + 1];

	for (const char *at = text; is_price && *at != '\0';) {
		at = catalog_reader_withhold_marker_next(at, part);
		if (why_of_word(part, true) == CATALOG_READER_PRIVATE)
			return true;
	}
	catalog_heading_split(text, split);
	return states(split, &catalog_list_remarks_warnings) ||
	       (!is_price && states(split, &catalog_list_remarks_conditions));
}

bool catalog_reader_withhold_marker_has_word(const char *heading)
{
	char split[CATALOG_HEADING_WORDS_BYTES], *rest;
	bool has_marker = false, has_subject = false;

	catalog_heading_split(heading, split);
	for (const char *word = strtok_r(split, " ", &rest); word != NULL;
	     word = strtok_r(NULL, " ", &rest)) {
		has_marker |= why_of_word(word, true) == CATALOG_READER_PRIVATE;
		has_subject |= catalog_wordlist_has(&catalog_list_remarks_subjects, word);
	}
	return has_marker && has_subject;
}
