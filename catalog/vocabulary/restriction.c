/* catalog/vocabulary/restriction.c - detects restrictions in free text.  A text is restrictive if
 * it contains a listed word, unless the context clearly cancels it.  A wrong yes is worse than no
 * answer, so unknown context cancels nothing. */
#include "catalog/vocabulary/restriction.h"

#include <ctype.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/url.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/denial.h"
#include "catalog/vocabulary/open_words.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/fold.h"

#define SENTENCE_BYTES 300 /* maximum context on either side of a word */
#define NEAR_BYTES     56  /* the same for disclaimers */
#define PAIR_BYTES     20  /* enough for "commercial, and non-" */
#define DENIAL_WORDS   3   /* maximum distance from a negation to its word */
#define BAN_BYTES      900 /* a longer sentence is read in parts */
#define TOPIC_BYTES    100 /* maximum distance from a purpose to its restriction */
#define SIGNS          " \n-.,;:!?()[]\"/"
#define LIST(name)     (&catalog_list_restrictions_##name)

extern const struct catalog_wordlist catalog_list_restrictions_forbids,
	catalog_list_restrictions_stamp, catalog_list_restrictions_permission,
	catalog_list_restrictions_obstacle, catalog_list_restrictions_between,
	catalog_list_restrictions_demands, catalog_list_restrictions_aside,
	catalog_list_restrictions_may, catalog_list_restrictions_allowed,
	catalog_list_restrictions_refuses, catalog_list_restrictions_narrows,
	catalog_list_restrictions_cannot, catalog_list_restrictions_use,
	catalog_list_restrictions_disclaimer, catalog_list_restrictions_commerce,
	catalog_list_restrictions_non_commercial, catalog_list_restrictions_harmless,
	catalog_list_restrictions_reported, catalog_list_restrictions_negation_end,
	catalog_list_restrictions_before_commerce, catalog_list_restrictions_neutral,
	catalog_list_restrictions_purposes, catalog_list_restrictions_uses,
	catalog_list_restrictions_other_uses, catalog_list_restrictions_excludes,
	catalog_list_restrictions_before_purpose, catalog_list_restrictions_limits;

/* A part of a text. */
struct part {
	const char *start, *end;
};

/* --- words -------------------------------------------------------------------------------- */

/* Whether a word starts here: "restricted" matches in "accessRestricted" but not in
 * "unrestricted". */
static bool begins_word(const char *text, const char *at)
{
	return at == text || isalpha((unsigned char)at[-1]) == 0 ||
	       (islower((unsigned char)at[-1]) != 0 && isupper((unsigned char)*at) != 0);
}

/* Whether a phrase occurs at this position.  A line feed matches a space. */
static bool stands(const char *at, const char *phrase, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (at[i] != phrase[i] && (at[i] != '\n' || phrase[i] != ' '))
			return false;
	return true;
}

static size_t len_without_star(const struct catalog_wordlist_entry *entry)
{
	return entry->word[entry->len - 1] == '*' ? entry->len - 1u : entry->len;
}

/* Return the first occurrence of a list entry in part of a text, or NULL. */
static const char *find(const char *text, struct part in,
			const struct catalog_wordlist_entry *entry)
{
	const char *word = entry->word;
	size_t len = entry->len;
	bool is_latin = (unsigned char)word[0] < 0xc4, is_whole = is_latin && word[len - 1] != '*';
	const char *space = memchr(word, ' ', len);
	size_t first;

	len -= word[len - 1] == '*';
	first = space != NULL ? (size_t)(space - word) : len;
	for (const char *at = in.start;
	     (at = memmem(at, (size_t)(in.end - at), word, first)) != NULL; at++)
		if (len <= (size_t)(in.end - at) && stands(at, word, len) &&
		    (!is_latin || (begins_word(text, at) &&
				   (!is_whole || isalpha((unsigned char)at[len]) == 0))))
			return at;
	return NULL;
}

static bool has_any(const char *text, struct part in, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++)
		if (find(text, in, &list->entries[i]) != NULL)
			return true;
	return false;
}

/* Return the first occurrence of any word of a list in a part, or the end of the part. */
static const char *first_of(const char *text, struct part in, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++) {
		const char *at = find(text, in, &list->entries[i]);

		if (at != NULL)
			in.end = at;
	}
	return in.end;
}

/* Whether the whole part is a word of a list. */
static bool is_any(struct part part, const struct catalog_wordlist *list)
{
	return catalog_fold_concept(list, part.start, (size_t)(part.end - part.start)) != NULL;
}

/* --- sentences ---------------------------------------------------------------------------- */

static bool ends_sentence(const char *at)
{
	return strchr("\n;!?", at[0]) != NULL || (at[0] == '.' && at[1] == ' ') ||
	       strncmp(at, "。", strlen("。")) == 0;
}

static bool ends_clause(const char *at)
{
	static const char *const joints[] = {",",      "(",    " - ",    " and ", " but ",  " und ",
					     " aber ", " et ", " mais ", " y ",   " pero ", "，"};

	for (size_t i = 0; i < sizeof joints / sizeof *joints; i++)
		if (*at == joints[i][0] && strncmp(at, joints[i], strlen(joints[i])) == 0)
			return true;
	return ends_sentence(at);
}

/* Return the context of a position: up to a boundary, and at most `most` bytes on each side. */
static struct part around(const char *text, const char *at, bool (*ends)(const char *),
			  ptrdiff_t most)
{
	struct part own = {at, at};

	while (own.start > text && at - own.start < most && !ends(own.start - 1))
		own.start--;
	while (*own.end != '\0' && own.end - at < most && !ends(own.end))
		own.end++;
	return own;
}

/* --- negations ---------------------------------------------------------------------------- */

static bool is_before_or(struct part word)
{
	return stands(word.end, " or ", strlen(" or ")) ||
	       stands(word.end, " oder ", strlen(" oder "));
}

/* Find a negation among the `most` words before a position.  Only words of the list, or a word
 * followed by "or", may come between.  If the list is NULL, any word may, except one that ends the
 * scope of a negation. */
static enum catalog_denial denial_before(const char *text, const char *at, int most,
					 const struct catalog_wordlist *list)
{
	for (int count = 0; count < most && at > text && strchr(" -", at[-1]) != NULL; count++) {
		struct part word = {.end = --at};
		enum catalog_denial denial;

		while (at > text && strchr(SIGNS, at[-1]) == NULL)
			at--;
		word.start = at;
		denial = catalog_denial_of(at, (size_t)(word.end - at));
		if (denial != CATALOG_DENIAL_NONE) /* not in "non-public internal" */
			return count == 0 || *word.end == ' ' ? denial : CATALOG_DENIAL_NONE;
		if (at == word.end || is_any(word, LIST(negation_end)) ||
		    (list != NULL && !is_any(word, list) && !is_before_or(word)))
			break;
	}
	return CATALOG_DENIAL_NONE;
}

static size_t count_denials(struct part in)
{
	size_t count = 0;

	for (const char *word = in.start, *end; word < in.end; word = end + 1) {
		for (end = word; end < in.end && strchr(SIGNS, *end) == NULL;)
			end++;
		count += catalog_denial_of(word, (size_t)(end - word)) != CATALOG_DENIAL_NONE;
	}
	return count;
}

/* Whether a second negation cancels the one before a position, as in "no use without permission"
 * and "use without a login is not possible", but not in "no fee, no login". */
static bool denies_twice(const char *text, const char *at, enum catalog_denial denial)
{
	struct part own = around(text, at, ends_clause, SENTENCE_BYTES);

	if (denial == CATALOG_DENIAL_NOT)
		return count_denials((struct part){own.start, at}) > 1;
	own.start = around(text, at, ends_sentence, SENTENCE_BYTES).start;
	return count_denials(own) > 1 || has_any(text, own, LIST(refuses));
}

/* --- whether a word counts in its context ------------------------------------------------- */

static bool forbids(const char *text, struct part word)
{
	return denial_before(text, word.start, 1, NULL) == CATALOG_DENIAL_NONE;
}

static bool is_affirmed(const char *text, struct part word)
{
	return denial_before(text, word.start, DENIAL_WORDS, LIST(between)) == CATALOG_DENIAL_NONE;
}

/* Whether ": no" occurs here and ends the clause. */
static bool is_answered_no(const char *at)
{
	size_t len;

	if (*at != ':')
		return false;
	at += strspn(at, ": ");
	len = strcspn(at, SIGNS);
	return catalog_denial_of(at, len) == CATALOG_DENIAL_NOT && strchr("\n.,;", at[len]) != NULL;
}

static bool stands_alone(const char *text, struct part word)
{
	static const char signs[] = "\n.,;:!()[]\"/*|";
	const char *before = word.start, *after = word.end;

	while (before > text && before[-1] == ' ')
		before--;
	after += strspn(after, " ");
	if (is_answered_no(after))
		return false;
	return (before == text || strchr(signs, before[-1]) != NULL ||
		(before[-1] == '-' && before < word.start)) &&
	       (strchr(signs, *after) != NULL || (*after == '-' && after > word.end));
}

static bool is_in_the_way(const char *text, struct part word)
{
	enum catalog_denial denial = denial_before(text, word.start, DENIAL_WORDS, LIST(between));

	return denial == CATALOG_DENIAL_NONE || denies_twice(text, word.start, denial);
}

/* Permission is needed unless the text says that it is not, or allows something without it. */
static bool is_needed(const char *text, struct part word)
{
	struct part clause, before;

	if (is_in_the_way(text, word))
		return true;
	clause = around(text, word.start, ends_clause, SENTENCE_BYTES);
	if (denial_before(text, word.start, DENIAL_WORDS, LIST(between)) == CATALOG_DENIAL_NOT) {
		clause.end = first_of(text, (struct part){word.end, clause.end}, LIST(aside));
		return !has_any(text, clause, LIST(demands));
	}
	before = around(text, word.start, ends_sentence, SENTENCE_BYTES);
	before.end = word.start;
	return !has_any(text, before, LIST(may)) && !has_any(text, clause, LIST(allowed));
}

static bool narrows(const char *text, struct part word)
{
	return !has_any(text, around(text, word.start, ends_clause, NEAR_BYTES), LIST(disclaimer));
}

static bool denies_use(const char *text, struct part word)
{
	struct part rest = {word.start, around(text, word.start, ends_clause, NEAR_BYTES).end};

	return has_any(text, rest, LIST(use)) && narrows(text, word);
}

static bool is_reported(const char *text, struct part word)
{
	return !has_any(text, around(text, word.start, ends_sentence, SENTENCE_BYTES),
			LIST(demands));
}

static bool is_not_commerce(const char *text, struct part word)
{
	return denial_before(text, word.start, 2, LIST(before_commerce)) != CATALOG_DENIAL_NONE;
}

static bool ends_phrase(const char *at)
{
	return *at == ',' || *at == '(' || ends_sentence(at);
}

/* Whether commercial use is not also named next to a word, as it is in "commercial and
 * non-commercial use". */
static bool is_unpaired(const char *text, struct part word)
{
	struct part in = around(text, word.start, ends_phrase, SENTENCE_BYTES);
	const char *close = around(text, word.start, ends_sentence, PAIR_BYTES).start;
	const struct catalog_wordlist *list = LIST(commerce);

	in.start = close < in.start ? close : in.start;
	for (size_t i = 0; i < list->count; i++)
		for (const char *at = in.start;
		     (at = find(text, (struct part){at, in.end}, &list->entries[i])) != NULL; at++)
			if (!is_not_commerce(text, (struct part){at, at}))
				return false;
	return true;
}

static bool denies_commerce(const char *text, struct part word)
{
	return is_not_commerce(text, word) && is_unpaired(text, word);
}

/* --- texts -------------------------------------------------------------------------------- */

typedef bool (*judge)(const char *text, struct part word);

/* Whether a text contains a word of a list in a context where it counts. */
static bool has(const char *text, const struct catalog_wordlist *list, judge counts)
{
	struct part all = {text, text + strlen(text)};

	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];
		size_t len = len_without_star(entry);

		for (const char *at = text;
		     (at = find(text, (struct part){at, all.end}, entry)) != NULL; at++)
			if (counts(text, (struct part){at, at + len}))
				return true;
	}
	return false;
}

/* Replace the phrases of a list with spaces where they count. */
static void blank(char *text, const struct catalog_wordlist *list, judge counts)
{
	struct part all = {text, text + strlen(text)};

	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];
		size_t len = len_without_star(entry);

		for (const char *at = text;
		     (at = find(text, (struct part){at, all.end}, entry)) != NULL; at++)
			if (counts(text, (struct part){at, at + len}))
				memset(text + (at - text), ' ', len);
	}
}

/* Normalise a text: lower case, ASCII apostrophes, and one space or line feed between words.
 * Returns false if it is too long or contains no valid UTF-8. */
static bool write_plain(const char *text, char ret_plain[CATALOG_RESTRICTION_TEXT_BYTES])
{
	char *to = ret_plain;

	if (catalog_casefold_write(text, ret_plain, CATALOG_RESTRICTION_TEXT_BYTES) == 0)
		return text[0] == '\0';
	for (const char *from = ret_plain; *from != '\0'; from++) {
		char c = *from;

		if (strncmp(from, "’", strlen("’")) == 0) {
			c = '\'';
			from += strlen("’") - 1;
		} else if (strncmp(from, "\u00a0", strlen("\u00a0")) == 0) {
			c = ' ';
			from += strlen("\u00a0") - 1;
		} else if (c == '\t' || c == '\r') {
			c = c == '\t' ? ' ' : '\n';
		}
		if ((c != ' ' && c != '\n') || to == ret_plain || (to[-1] != ' ' && to[-1] != '\n'))
			*to++ = c;
		else if (c == '\n')
			to[-1] = c;
	}
	*to = '\0';
	return true;
}

bool catalog_restriction_is_said(const char *text)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];

	if (!write_plain(text, plain))
		return true;
	blank(plain, LIST(harmless), is_affirmed);
	blank(plain, LIST(reported), is_reported);
	return has(plain, LIST(forbids), forbids) || has(plain, LIST(stamp), stands_alone) ||
	       has(plain, LIST(permission), is_needed) ||
	       has(plain, LIST(obstacle), is_in_the_way) || has(plain, LIST(narrows), narrows) ||
	       has(plain, LIST(cannot), denies_use);
}

static bool is_neutral_sentence(const char *sentence, size_t len)
{
	struct catalog_span core = catalog_url_core(sentence);

	return catalog_wordlist_find(LIST(neutral), (const char *)core.bytes, core.len) != NULL ||
	       catalog_open_words_are(sentence, len) || catalog_permission_is_open(sentence, len);
}

bool catalog_restriction_is_absent(const char *text)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES], *start = plain;

	if (!write_plain(text, plain))
		return false;
	for (char *at = plain, *end = plain + strlen(plain); at <= end; at++) {
		if (at < end && !(*at == '.' && strchr(" \n", at[1]) != NULL))
			continue;
		*at = '\0';
		start += strspn(start, " \n");
		if (start < at && !is_neutral_sentence(start, (size_t)(at - start)))
			return false;
		start = at + 1;
	}
	return !catalog_restriction_is_said(text);
}

bool catalog_restriction_is_of_commerce(const char *text)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];

	if (!write_plain(text, plain))
		return true;
	return has(plain, LIST(commerce), denies_commerce) ||
	       has(plain, LIST(non_commercial), is_unpaired);
}

bool catalog_restriction_holds(const char *text, const char *at)
{
	enum catalog_denial denial = denial_before(text, at, DENIAL_WORDS, NULL);

	return begins_word(text, at) &&
	       (denial == CATALOG_DENIAL_NONE || denies_twice(text, at, denial));
}

/* --- bans in other text ------------------------------------------------------------------- */

/* The pairs of adjacent bytes in a text, hashed.  They rule out most words without a search. */
struct pairs {
	uint64_t bits[64];
};

static unsigned pair_at(const char *at)
{
	return ((unsigned char)at[0] * 67U + (unsigned char)at[1]) % 4096;
}

static bool may_have(const struct pairs *pairs, const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++) {
		const char *at = list->entries[i].word;
		const char *last = at + len_without_star(&list->entries[i]) - 1;

		while (at < last && (pairs->bits[pair_at(at) / 64] >> pair_at(at) % 64 & 1) != 0)
			at++;
		if (at == last)
			return true;
	}
	return false;
}

static bool always(const char *text, struct part word)
{
	(void)text;
	(void)word;
	return true;
}

/* Normalise a sentence, and find what it is about. */
static enum catalog_restriction_topic read_topic(const char *sentence,
						 char ret_plain[CATALOG_RESTRICTION_TEXT_BYTES])
{
	struct pairs pairs = {{0}};

	if (!write_plain(sentence, ret_plain))
		return CATALOG_RESTRICTION_OTHER;
	for (const char *at = ret_plain; at[0] != '\0'; at++)
		pairs.bits[pair_at(at) / 64] |= UINT64_C(1) << pair_at(at) % 64;
	if (!may_have(&pairs, LIST(purposes)) && !may_have(&pairs, LIST(uses)))
		return CATALOG_RESTRICTION_OTHER;
	blank(ret_plain, LIST(other_uses), always);
	return has(ret_plain, LIST(purposes), always) ? CATALOG_RESTRICTION_PURPOSE
	       : has(ret_plain, LIST(uses), always)   ? CATALOG_RESTRICTION_USE
						      : CATALOG_RESTRICTION_OTHER;
}

static bool restricts(const char *plain)
{
	return catalog_restriction_is_said(plain) || catalog_restriction_is_of_commerce(plain) ||
	       has(plain, LIST(excludes), forbids);
}

/* "No AI training", "Resale: no". */
static bool denies_purpose(const char *text, struct part word)
{
	while (isalpha((unsigned char)*word.end) != 0)
		word.end++;
	return is_answered_no(word.end) || strncmp(word.start, "no ", 3) == 0 ||
	       strncmp(word.start, "not ", 4) == 0 ||
	       denial_before(text, word.start, DENIAL_WORDS + 1, LIST(before_purpose)) !=
		       CATALOG_DENIAL_NONE;
}

static bool restricts_in(struct part clause)
{
	char copy[2 * TOPIC_BYTES + 1];

	while ((*clause.start & 0xc0) == 0x80)
		clause.start++;
	while ((*clause.end & 0xc0) == 0x80)
		clause.end--;
	(void)snprintf(copy, sizeof copy, "%.*s", (int)(clause.end - clause.start), /* it fits */
		       clause.start);
	return restricts(copy);
}

static bool restricts_use(const char *text, struct part word)
{
	return restricts_in(around(text, word.start, ends_clause, NEAR_BYTES));
}

static bool restricts_purpose(const char *text, struct part word)
{
	return denies_purpose(text, word) ||
	       restricts_in(around(text, word.start, ends_sentence, TOPIC_BYTES));
}

static bool bans(const char *sentence, enum catalog_restriction_topic context)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];
	enum catalog_restriction_topic topic = read_topic(sentence, plain);
	unsigned terms;

	if (topic == CATALOG_RESTRICTION_PURPOSE && has(plain, LIST(purposes), restricts_purpose))
		return true;
	if (context != CATALOG_RESTRICTION_OTHER)
		return restricts(plain);
	if (topic != CATALOG_RESTRICTION_OTHER)
		return has(plain, LIST(uses), restricts_use);
	/* "Non-commercial" alone, unlike "non-commercial vehicles". */
	return (strstr(plain, "commerc") != NULL || strstr(plain, "comerci") != NULL) &&
	       catalog_permission_read_limits(plain, strlen(plain), &terms) == 0;
}

enum catalog_restriction_topic catalog_restriction_topic_of(const char *heading)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];
	enum catalog_restriction_topic topic;

	if (strlen(heading) > NEAR_BYTES) /* it mentions many things */
		return CATALOG_RESTRICTION_OTHER;
	topic = read_topic(heading, plain);
	if (topic == CATALOG_RESTRICTION_PURPOSE && bans(heading, CATALOG_RESTRICTION_OTHER))
		return CATALOG_RESTRICTION_BAN;
	if (topic != CATALOG_RESTRICTION_OTHER || !write_plain(heading, plain))
		return topic;
	return has(plain, LIST(limits), always) ? CATALOG_RESTRICTION_USE : topic;
}

struct catalog_span catalog_restriction_find_ban(const char *text,
						 enum catalog_restriction_topic context)
{
	for (const char *end; *(text += strspn(text, " \t\r\n")) != '\0'; text = end) {
		char sentence[BAN_BYTES + 1];
		size_t len;

		for (end = text + 1;
		     *end != '\0' && end - text < BAN_BYTES - 4 && !ends_sentence(end);)
			end++;
		while ((*end & 0xc0) == 0x80 && end - text < BAN_BYTES)
			end++;
		len = (size_t)(end - text);
		memcpy(sentence, text, len);
		sentence[len] = '\0';
		if (bans(sentence, context))
			return (struct catalog_span){(const uint8_t *)text, len};
		if (*end != '\0' && ends_sentence(end))
			end += *end == "。"[0] ? strlen("。") : 1;
	}
	return (struct catalog_span){0};
}
