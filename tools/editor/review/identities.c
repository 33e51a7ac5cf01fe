#include "tools/editor/review/identities.h"

#include <string.h>
#include <strings.h>

#include "catalog/vocabulary/tables.h"

#define CHINESE_LEN  18
#define IBAN_LEN_MIN 15
#define IBAN_LEN_MAX 34
#define GROUP_LEN    4
#define DIGITS       "0123456789"
#define NO_BREAK     "\xc2\xa0"

enum verdict { OTHER, INVALID, VALID };

/* 0 to 9 for a digit, 10 to 35 for a letter, and otherwise -1. */
static int value_of(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	return (c | 0x20) >= 'a' && (c | 0x20) <= 'z' ? (c | 0x20) - 'a' + 10 : -1;
}

static size_t word_len(const char *text)
{
	size_t len = 0;

	while (value_of(text[len]) >= 0)
		len++;
	return len;
}

static bool has_two_digits(const char *text, int least, int most)
{
	int number = 10 * value_of(text[0]) + value_of(text[1]);

	return number >= least && number <= most;
}

/* Whether 18 characters are the credit code of an organisation (GB 32100), which may have only
 * digits.  Those of companies start with 9, which no identity number does. */
static bool is_credit_code(const char *word)
{
	int sum = word[CHINESE_LEN - 1] > '9' ? 29 : value_of(word[CHINESE_LEN - 1]);

	for (int i = 0, weight = 1; i < CHINESE_LEN - 1; i++, weight = 3 * weight % 31)
		sum += weight * value_of(word[i]);
	return word[0] == '9' || sum % 31 == 0;
}

/* The number has six digits for a place, a date of birth, three digits and a check character. */
static enum verdict judge_chinese(const char *word, size_t len)
{
	int sum = 0;

	if (len != CHINESE_LEN || strspn(word, DIGITS) < len - 1 ||
	    strchr(DIGITS "Xx", word[len - 1]) == NULL)
		return OTHER;
	if (!has_two_digits(word, 11, 83) || !has_two_digits(word + 6, 19, 20) ||
	    !has_two_digits(word + 10, 1, 12) || !has_two_digits(word + 12, 1, 31))
		return is_credit_code(word) ? OTHER : INVALID;
	for (size_t i = 0; i < len; i++)
		sum = (2 * sum + (word[i] > '9' ? 10 : value_of(word[i]))) % 11;
	return sum == 1 ? VALID : is_credit_code(word) ? OTHER : INVALID;
}

static int extend_remainder(int remainder, const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		remainder = (remainder * (text[i] > '9' ? 100 : 10) + value_of(text[i])) % 97;
	return remainder;
}

static bool starts_with_country(const char *text)
{
	for (size_t i = 0; i < catalog_countries_count; i++)
		if (strncasecmp(text, catalog_countries_table[i].alpha2, 2) == 0)
			return true;
	return false;
}

/* The first four characters count last.  A word may follow the last group, so each end is tried. */
static enum verdict judge_iban(const char *word, size_t len)
{
	enum verdict verdict = OTHER;
	const char *end = word + len;
	int remainder;

	if (len < GROUP_LEN || word[0] <= '9' || word[1] <= '9' || word[2] > '9' || word[3] > '9')
		return OTHER;
	remainder = extend_remainder(0, word + GROUP_LEN, len - GROUP_LEN);
	for (size_t total = len; total <= IBAN_LEN_MAX; total += len) {
		size_t gap =
			strncmp(end, NO_BREAK, 2) == 0 ? 2 : (size_t)(*end == ' ' || *end == '-');

		if (total >= IBAN_LEN_MIN)
			verdict = INVALID;
		if (total >= IBAN_LEN_MIN && extend_remainder(remainder, word, GROUP_LEN) == 1 &&
		    starts_with_country(word))
			return VALID;
		if (len != GROUP_LEN || gap == 0)
			break;
		len = word_len(end + gap);
		if (len > GROUP_LEN)
			break;
		remainder = extend_remainder(remainder, end + gap, len);
		end += gap + len;
	}
	return verdict;
}

void editor_identities_search(struct editor_identities *column, const char *text)
{
	while (*text != '\0') {
		size_t len = word_len(text);
		const enum verdict verdicts[] = {[EDITOR_IDENTITIES_CHINESE] =
							 judge_chinese(text, len),
						 [EDITOR_IDENTITIES_IBAN] = judge_iban(text, len)};

		for (size_t kind = 0; kind < EDITOR_IDENTITIES_KINDS; kind++) {
			column->shaped[kind] += verdicts[kind] != OTHER;
			column->valid[kind] += verdicts[kind] == VALID;
		}
		text += len > 0 ? len : 1;
	}
}

uint32_t editor_identities_count(const struct editor_identities *column,
				 enum editor_identities_kind kind)
{
	return (uint64_t)3 * column->valid[kind] >= column->shaped[kind] ? column->valid[kind] : 0;
}
