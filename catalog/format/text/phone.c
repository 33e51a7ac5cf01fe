/* Years, rooms and postcodes are numbers, too.  So a number counts that says where it is dialled
 * from (+, 00, 0 or a bracket), or that a word such as "Tel." announces.
 */
#include "catalog/format/text/phone.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_phones;

#define DIGITS        "0123456789"
#define AMONG         DIGITS " ()-./\xc2\xa0"
#define DIGITS_MIN    6  /* of a number that says where it is dialled from */
#define ANNOUNCED_MIN 3  /* of one that a word announces: an extension */
#define DIGITS_MAX    15 /* ITU-T E.164 */

/* How long the word is that announces a number, and ends before text[end] but for signs; 0: none.
 */
static size_t announced_by(const char *text, size_t end)
{
	size_t word_end = catalog_trim_end(text, end, " .:");

	for (size_t len = 1; len <= word_end && len <= catalog_list_phones.len_max; len++) {
		size_t begin = word_end - len;

		if ((begin == 0 || strchr(" \t\r\n,;/|(", text[begin - 1]) != NULL) &&
		    catalog_wordlist_find_ascii(&catalog_list_phones, text + begin, len) != NULL)
			return end - begin;
	}
	return 0;
}

/* The number that begins at text[begin]: its length without what does not belong to it. */
static size_t measure(const char *text, size_t begin, size_t *ret_digits)
{
	size_t len = text[begin] == '+', digits = 0, last = 0;

	for (; text[begin + len] != '\0' && strchr(AMONG, text[begin + len]) != NULL; len++)
		if (strchr(DIGITS, text[begin + len]) != NULL) {
			digits++;
			last = len + 1;
		}
	*ret_digits = digits;
	return last;
}

/* "01.02.2020" begins as a number does. */
static bool is_day(const char *text, size_t len)
{
	return len == strlen("01.02.2020") && strchr("./-", text[2]) != NULL &&
	       text[5] == text[2] &&
	       (strncmp(text + 6, "19", 2) == 0 || strncmp(text + 6, "20", 2) == 0);
}

/* Whether text[at] is within a link: "https://example.org/contact/0231987654". */
static bool is_in_link(const char *text, size_t at)
{
	size_t begin = at;

	while (begin > 0 && strchr(" \t\r\n,;|", text[begin - 1]) == NULL)
		begin--;
	return memmem(text + begin, at - begin, "://", 3) != NULL;
}

int catalog_reader_phone_find(const char *text, size_t *ret_begin, size_t *ret_len,
			      char ret_phone[CATALOG_READER_PHONE_BYTES])
{
	size_t len;

	for (size_t i = 0; text[i] != '\0'; i += len > 0 ? len : 1) {
		size_t digits = 0, word;
		bool is_dialled = text[i] == '+' || text[i] == '0' || text[i] == '(';

		len = 0;
		if ((!is_dialled && strchr(DIGITS, text[i]) == NULL) ||
		    (i > 0 && strchr(" \t\r\n,;:/|(.", text[i - 1]) == NULL))
			continue;
		len = measure(text, i, &digits);
		word = announced_by(text, i);
		/* "0231@example.org", "0231x" */
		if (digits < (word > 0 ? ANNOUNCED_MIN : DIGITS_MIN) || digits > DIGITS_MAX ||
		    (!is_dialled && word == 0) || len >= CATALOG_READER_PHONE_BYTES ||
		    (text[i + len] != '\0' && strchr(" \t\r\n,;)/|>", text[i + len]) == NULL))
			continue;
		if (word == 0 && (is_day(text + i, len) || is_in_link(text, i)))
			continue;
		memcpy(ret_phone, text + i, len);
		ret_phone[len] = '\0';
		*ret_begin = i - word;
		*ret_len = len + word;
		return 0;
	}
	return -ENOENT;
}
