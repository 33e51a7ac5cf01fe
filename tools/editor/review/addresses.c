/* The readers' functions (catalog/format/text/phone.h) expect a cell that holds a contact, and
 * accept nearly any number there.  Descriptions and portal metadata need stricter rules. */
#include "tools/editor/review/addresses.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/span.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_phones, catalog_list_contact_hints;

#define DIGITS     "0123456789"
#define LOCAL_MAX  64 /* RFC 5321 */
#define DOMAIN_MAX 253
#define DIGITS_MAX 15 /* ITU-T E.164 */
#define NUMBER_MAX 40 /* bytes */
#define KEY_BYTES  200

/* What the field names or the preceding word say about a number. */
enum hint { HINT_NONE, HINT_CONTACT, HINT_PHONE };

struct scanner {
	editor_addresses_visitor *visit;
	void *context;
	struct catalog_buffer folded;
	struct editor_address address;
};

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static bool is_letter(char c)
{
	return c >= 'a' && c <= 'z';
}

static bool is_among(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

/* --- email addresses ---------------------------------------------------------------------- */

/* Includes the accented Latin letters, U+00C0 to U+027F; at points to either of their bytes. */
static bool is_alphanumeric(const char *text, const char *at)
{
	unsigned char c = (unsigned char)*at;

	if ((c & 0xc0) == 0x80 && at > text)
		c = (unsigned char)at[-1];
	return is_letter(*at) || is_digit(*at) || (c >= 0xc3 && c <= 0xc9);
}

/* The length of "@", or of a substitute for it, at the start of text; 0 if there is none. */
static size_t measure_at_sign(const char *text)
{
	static const char *const signs[] = {"@",    "%40",  "&#64;",  "&#x40;", "[at]",
					    "(at)", "{at}", " [at] ", " (at) "};

	if (is_among(*text, "@%&[({") || (*text == ' ' && is_among(text[1], "[(")))
		for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
			if (catalog_starts_with(text, signs[i]))
				return strlen(signs[i]);
	return 0;
}

/* The length of the domain name at the start of text; 0 if there is none. */
static size_t measure_domain(const char *text)
{
	const struct catalog_wordlist_entry *word;
	size_t len = 0, last = 0;

	for (size_t at = 0; at < DOMAIN_MAX;) {
		size_t begin = at;

		while (at < DOMAIN_MAX && (is_alphanumeric(text, text + at) || text[at] == '-'))
			at++;
		if (begin > 0 && is_letter(text[begin]) && is_letter(text[begin + 1])) {
			last = begin;
			len = at;
		}
		if (at == begin || text[at++] != '.')
			break;
	}
	word = catalog_wordlist_find(&catalog_list_contact_hints, text + last, len - last);
	return word != NULL && strcmp(word->concept, "extension") == 0 ? 0 : len;
}

static int find_emails(struct scanner *scanner, const char *text)
{
	struct editor_address *address = &scanner->address;
	const char *done = text;
	int r = 0;

	for (const char *at = text; r == 0 && *at != '\0'; at++) {
		size_t sign = measure_at_sign(at),
		       domain = sign > 0 ? measure_domain(at + sign) : 0;
		const char *begin = at;

		if (domain == 0)
			continue;
		while (begin > done && at - begin < LOCAL_MAX &&
		       (is_alphanumeric(text, begin - 1) || is_among(begin[-1], "._+-'")))
			begin--;
		if (begin > done && begin[-1] == '%' && at - begin > 2) /* "%20jane@" */
			begin += 2;
		while (begin < at && (is_among(*begin, ".+-'") || (*begin & 0xc0) == 0x80))
			begin++;
		if (begin == at)
			continue;
		done = at + sign + domain;
		address->is_phone = false;
		address->written = begin;
		address->written_len = (size_t)(done - begin) - ((*done & 0xc0) == 0x80);
		(void)snprintf(address->text, sizeof address->text, "%.*s@%.*s", (int)(at - begin),
			       begin, (int)(domain - ((at[sign + domain] & 0xc0) == 0x80)),
			       at + sign); /* it fits */
		memcpy(address->key, address->text, sizeof address->key);
		r = scanner->visit(scanner->context, address);
		at = done - 1;
	}
	return r;
}

/* --- telephone numbers -------------------------------------------------------------------- */

static enum hint hint_of_word(const char *word, size_t len)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_find(&catalog_list_contact_hints, word, len);

	if (entry == NULL)
		entry = catalog_wordlist_find_ascii(&catalog_list_phones, word, len);
	if (entry != NULL && strcmp(entry->concept, "phone") == 0)
		return HINT_PHONE;
	return entry != NULL && strcmp(entry->concept, "contact") == 0 ? HINT_CONTACT : HINT_NONE;
}

/* The strongest hint among the words that end at text[end].  Scripts without spaces have no word
 * boundary to look for. */
static enum hint hint_before(const char *text, size_t end)
{
	enum hint best = HINT_NONE;

	for (size_t len = 2; len <= end && len <= catalog_list_phones.len_max; len++) {
		const char *word = text + end - len;
		enum hint hint = len == end || !is_letter(word[-1]) || !is_letter(*word)
					 ? hint_of_word(word, len)
					 : HINT_NONE;

		best = hint > best ? hint : best;
	}
	return best;
}

/* The hint of a field name such as "contactPhone", "fax_number" or "vcard:hasTelephone". */
static enum hint hint_of_key(const char *key)
{
	char spaced[KEY_BYTES], words[2 * KEY_BYTES];
	enum hint best = HINT_NONE;
	size_t len = 0;

	for (const char *at = key; *at != '\0' && len + 2 < sizeof spaced; at++) {
		if (at > key && is_letter(at[-1]) && *at >= 'A' && *at <= 'Z')
			spaced[len++] = ' ';
		spaced[len++] = *at;
	}
	spaced[len] = '\0';
	len = catalog_casefold_write(spaced, words, sizeof words);
	for (size_t end = 1; end <= len; end++) {
		enum hint hint = is_letter(words[end]) || (words[end] & 0xc0) == 0x80
					 ? HINT_NONE
					 : hint_before(words, end);

		best = hint > best ? hint : best;
	}
	return best;
}

bool editor_addresses_is_heading(const char *text)
{
	return hint_of_key(text) != HINT_NONE;
}

/* Digits with separators.  The shape has the length of each group as a letter, "a" for 1, and the
 * first separator between groups: 555-0123 is "c-d". */
struct number {
	size_t len;
	char digits[NUMBER_MAX + 1], shape[2 * NUMBER_MAX + 2];
};

/* A separator, including no-break spaces and Unicode dashes, as ASCII.  Returns its length. */
static size_t read_separator(const char *text, char *ret_separator)
{
	uint32_t c = 0;
	int len = catalog_utf8_next(text, strnlen(text, 4), &c);

	*ret_separator = *text;
	if (c == 0xa0 || c == 0x202f)
		*ret_separator = ' ';
	else if (c >= 0x2010 && c <= 0x2015)
		*ret_separator = '-';
	return len > 0 && is_among(*ret_separator, " ()-./") ? (size_t)len : 0;
}

static void read_number(const char *text, struct number *ret_number)
{
	size_t at = is_among(*text, "+("), count = 0, shape = 0;
	char first = '\0', separator;

	*ret_number = (struct number){0};
	at += catalog_starts_with(text, "(+") || catalog_starts_with(text, "+(") ||
	      catalog_starts_with(text, "+ ");
	for (size_t group; (group = strspn(text + at, DIGITS)) > 0 && at + group <= NUMBER_MAX;) {
		/* After a complete number, a space or slash may start the next one. */
		if (is_among(first, " /") && count >= 9 &&
		    count + group > (*text == '+' ? 13U : 12U))
			break;
		if (first != '\0')
			ret_number->shape[shape++] = first;
		ret_number->shape[shape++] = (char)('a' + (group < 26 ? group - 1 : 25));
		memcpy(ret_number->digits + count, text + at, group);
		count += group;
		ret_number->len = at += group;
		first = '\0';
		for (size_t i = 0, len; i < 3 && (len = read_separator(text + at, &separator)) > 0;
		     i++, at += len)
			if (i == 0)
				first = separator;
		if (first == '.' && text[at - 1] != '.') /* the end of a sentence */
			break;
	}
}

static bool is_year(const char *digits)
{
	return catalog_starts_with(digits, "19") || catalog_starts_with(digits, "20");
}

/* Whether a number begins with a date, a month or a range of years, or is a decimal fraction. */
static bool is_date_or_decimal(const struct number *number)
{
	const char *shape = number->shape, *digits = number->digits;
	size_t first = (size_t)(shape[0] - 'a') + 1;

	if (shape[1] == '.' && (shape[3] == '\0' || (shape[3] != '.' && shape[5] == '.')))
		return true;
	if (strcmp(shape, "c.c.c.c") == 0) /* an IP address */
		return true;
	if (!is_among(shape[1], "./-"))
		return false;
	if (first == 4)
		return is_year(digits) &&
		       (shape[2] == 'b' || (shape[2] == 'd' && is_year(digits + 4)));
	if (first <= 2 && shape[2] == 'd' && (shape[1] == '/' || shape[4] == 'b'))
		return is_year(digits + first);
	return first <= 2 && shape[2] <= 'b' && shape[3] == shape[1] && shape[4] == 'd' &&
	       is_year(digits + first + (size_t)(shape[2] - 'a') + 1);
}

static bool is_north_american(const char *shape)
{
	static const char *const shapes[] = {"c-c-d", "c.c.d", "c)c-d", "c)c d", "c)c.d", "c c-d"};

	shape += shape[0] == 'a' && shape[1] != '\0' ? 2 : 0;
	for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
		if (strcmp(shape, shapes[i]) == 0)
			return true;
	return false;
}

static bool is_phone(const char *text, const struct number *number, enum hint hint)
{
	bool is_international = text[0] == '+' || text[1] == '+';
	size_t count = strlen(number->digits);
	const char *digits = number->digits;

	if (count > DIGITS_MAX || strspn(digits, "0") > 2)
		return false;
	if (hint == HINT_PHONE && is_international)
		return count >= 5;
	if (is_date_or_decimal(number))
		return false;
	if (hint == HINT_PHONE)
		return count >= 5;
	if (is_international)
		return count >= 8;
	if (is_north_american(number->shape))
		return true;
	if (hint == HINT_CONTACT && count >= 8 && (digits[0] == '0' || number->shape[1] != '\0'))
		return count <= 13;
	/* A trunk prefix and an area code, then the subscriber's number. */
	return digits[0] == '0' && count >= 9 && count <= (digits[1] == '0' ? 15U : 12U) &&
	       number->shape[1] != '\0' && is_among(number->shape[0], "bcde") &&
	       strchr(number->shape, 'a') == NULL;
}

/* Whether the digits before text continue as an identifier, a time or an email address. */
static bool is_continued(const char *text)
{
	if (catalog_starts_with(text, "ext") || (*text == 'x' && is_digit(text[1])))
		return false;
	return is_letter(*text) || is_digit(*text) || is_among(*text, "@_%") ||
	       (is_among(*text, "-:") && is_digit(text[1])) || (*text == '-' && is_letter(text[1]));
}

static int find_phones(struct scanner *scanner, const char *text, enum hint field_hint)
{
	struct editor_address *address = &scanner->address;
	struct number number;
	int r = 0;

	for (size_t at = 0; r == 0 && text[at] != '\0'; at++) {
		size_t word_end = at;
		enum hint hint;

		if (text[at] == ':' && catalog_starts_with(text + at, "://") &&
		    hint_before(text, at) != HINT_PHONE)
			while ((signed char)text[at + 1] > ' ' && /* ASCII only */
			       !is_among(text[at + 1], "\"<>)]"))
				at++;
		if ((!is_digit(text[at]) && text[at] != '+' && text[at] != '(') ||
		    (at > 0 && is_digit(text[at - 1]) && text[at] != '('))
			continue;
		read_number(text + at, &number);
		if (strlen(number.digits) < 5)
			continue;
		while (word_end > 0 && at - word_end < 6 &&
		       is_among(text[word_end - 1], " .:*#/\n"))
			word_end--;
		hint = hint_before(text, word_end);
		if ((hint == HINT_PHONE || at == 0 ||
		     !(is_letter(text[at - 1]) || is_among(text[at - 1], "-_=") ||
		       (at > 1 && is_among(text[at - 1], ".:/") && is_digit(text[at - 2])))) &&
		    !is_continued(text + at + number.len) &&
		    is_phone(text + at, &number, hint > field_hint ? hint : field_hint)) {
			size_t skip = text[at] == '(' && memchr(text + at, ')', number.len) == NULL;

			address->is_phone = true;
			address->written = text + at + skip;
			address->written_len = number.len - skip;
			(void)snprintf(address->text, sizeof address->text, "%.*s",
				       (int)(number.len - skip), text + at + skip); /* it fits */
			memcpy(address->key, number.digits, sizeof number.digits);
			r = scanner->visit(scanner->context, address);
		}
		at += number.len - 1;
	}
	return r;
}

/* --- listings ----------------------------------------------------------------------------- */

/* Whether a text has the start of an at sign, five digits without a letter between them, or a
 * character that may be folded to these.  Most texts have none. */
static bool may_have_address(const char *text)
{
	size_t digits = 0;

	for (; *text != '\0' && digits < 5; text++) {
		unsigned char c = (unsigned char)*text;

		if (is_letter((char)(c | 0x20)))
			digits = 0;
		else if (is_digit(*text))
			digits++;
		else if (c == 0xc2 || c > 0xc9 || (c != ' ' && is_among(*text, "@%&[({")))
			return true;
	}
	return digits == 5;
}

static int scan_text(struct scanner *scanner, const char *text, enum hint hint)
{
	size_t room = 2 * strlen(text) + 8;
	char *folded;
	int r;

	if (!may_have_address(text))
		return 0;
	r = catalog_buffer_reserve(&scanner->folded, room);
	folded = (char *)scanner->folded.bytes;
	if (r != 0 || folded == NULL)
		return -ENOMEM;
	(void)catalog_casefold_write(text, folded, room); /* it fits */
	r = find_emails(scanner, folded);
	return r != 0 ? r : find_phones(scanner, folded, hint);
}

/* Names are looked up only when their value has enough digits, which is rare. */
static bool has_digits(const char *text)
{
	size_t count = 0;

	for (; *text != '\0' && count < 5; text++)
		count += is_digit(*text) || (unsigned char)*text >= 0xd9;
	return count == 5;
}

/* key is the name of the field that has value. */
static int scan_value(struct scanner *scanner, const char *key, const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	const char *text = catalog_value_text(value);
	size_t len = text != NULL ? catalog_value_text_len(value) : 0;
	char digits[24];
	int r = 0;

	if (catalog_value_type(value) == CATALOG_VALUE_INT && catalog_value_int(value) > 9999 &&
	    hint_of_key(key) == HINT_PHONE) {
		len = (size_t)snprintf(digits, sizeof digits, "%lld",
				       (long long)catalog_value_int(value));
		text = digits;
	}
	for (size_t at = 0; r == 0 && at < len; at += strlen(text + at) + 1)
		r = scan_text(scanner, text + at,
			      has_digits(text + at) ? hint_of_key(key) : HINT_NONE);
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *name = key;
		const struct catalog_value *child =
			catalog_value_at(value, i, is_map ? &name : NULL);

		if (is_map && strpbrk(name, "@+") != NULL)
			r = scan_text(scanner, name, HINT_NONE);
		/* CKAN's {key, value} and JSON-LD's {@value} */
		if (is_map && strcmp(name, "value") == 0)
			name = catalog_value_get_text(value, "key");
		else if (is_map && name[0] == '@')
			name = key;
		if (r == 0)
			r = scan_value(scanner, name, child);
	}
	return r;
}

int editor_addresses_find(const struct catalog_value *listing, editor_addresses_visitor *visit,
			  void *context)
{
	struct scanner scanner = {.visit = visit, .context = context};
	bool is_map = catalog_value_type(listing) == CATALOG_VALUE_MAP;
	int r = 0;

	for (size_t i = 0; r == 0 && is_map && i < catalog_value_count(listing); i++) {
		const struct catalog_value *value =
			catalog_value_at(listing, i, &scanner.address.field);

		r = scan_value(&scanner, scanner.address.field, value);
	}
	catalog_buffer_close(&scanner.folded);
	return r;
}

int editor_addresses_find_text(const char *text, editor_addresses_visitor *visit, void *context)
{
	struct scanner scanner = {.visit = visit, .context = context, .address.field = ""};
	int r = scan_text(&scanner, text, HINT_NONE);

	catalog_buffer_close(&scanner.folded);
	return r;
}
