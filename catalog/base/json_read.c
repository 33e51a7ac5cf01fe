/* catalog/base/json_read.c - parses JSON directly into values.  Most published input is JSON, and a
 * library's intermediate tree cost more than the rest of reading.
 *
 * The members of unfinished objects and lists share one stack, innermost last, so that each
 * container is allocated at its exact size when it ends. */
#include "catalog/base/json.h"

#include <errno.h>
#include <math.h>
#include <stdckdint.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_parts.h"

#define FEW_MEMBERS 32

static_assert(offsetof(struct catalog_value, text) == sizeof(struct catalog_value),
	      "a text stands right behind its value");

struct open_member {
	struct catalog_value_member own;
	size_t place; /* stack position: the last duplicate key wins */
};

struct reading {
	const uint8_t *at, *end;
	struct open_member *open;
	size_t count, room;
	const char *why; /* describes the error at `at`, after -EBADMSG */
};

static int fail(struct reading *reading, const uint8_t *at, const char *why)
{
	reading->at = at;
	reading->why = why;
	return -EBADMSG;
}

/* Skip white space and return the next byte, or NUL (never valid in JSON) at the end. */
static uint8_t look(struct reading *reading)
{
	while (reading->at < reading->end && (*reading->at == ' ' || *reading->at == '\n' ||
					      *reading->at == '\r' || *reading->at == '\t'))
		reading->at++;
	return reading->at < reading->end ? *reading->at : '\0';
}

/* --- texts ---------------------------------------------------------------------------------- */

/* Find the closing quote of a string.  `at` is just after the opening quote. */
static int find_quote(struct reading *reading, const uint8_t **ret_quote, bool *ret_has_escapes)
{
	static const struct catalog_scan plain = {.stops = {'"', '\\', '"', '"'}, .below = ' '};
	const uint8_t *at = reading->at;

	*ret_has_escapes = false;
	for (;;) {
		at += catalog_scan_len(at, (size_t)(reading->end - at), &plain);
		if (at < reading->end && *at == '"')
			break;
		if (at < reading->end && *at < ' ')
			return fail(reading, at, "unescaped control character in a string");
		if (reading->end - at < 2)
			return fail(reading, reading->end, "expected '\"' at the end of a string");
		*ret_has_escapes = true;
		at += 2;
	}
	*ret_quote = at;
	return 0;
}

/* Read the four hexadecimal digits after \u, without passing end. */
static bool take_hex(const uint8_t *at, const uint8_t *end, uint32_t *ret_unit)
{
	static const char digits[] = "0123456789abcdef";

	*ret_unit = 0;
	if (end - at < 4)
		return false;
	for (int i = 0; i < 4; i++) {
		const char *digit = strchr(digits, at[i] | 0x20); /* lower case */

		if (digit == NULL)
			return false;
		*ret_unit = *ret_unit * 16 + (uint32_t)(digit - digits);
	}
	return true;
}

/* Decode the escape sequence whose backslash is at *at, and advance past it. */
static int take_escape(struct reading *reading, const uint8_t **at, const uint8_t *end,
		       uint32_t *ret_character)
{
	static const char letters[] = "\"\\/bfnrt", characters[] = "\"\\/\b\f\n\r\t";
	const uint8_t *begin = *at;
	const char *letter = begin[1] != '\0' ? strchr(letters, begin[1]) : NULL;
	uint32_t unit, low;

	*at = begin + 2;
	if (letter != NULL) {
		*ret_character = (uint8_t)characters[letter - letters];
		return 0;
	}
	if (begin[1] != 'u' || !take_hex(begin + 2, end, &unit))
		return fail(reading, begin, "invalid escape sequence");
	*at = begin + 6;
	if (unit == 0)
		return fail(reading, begin, "\\u0000 is not allowed in a string");
	if (unit >= 0xd800 && unit < 0xe000) { /* a surrogate pair encodes U+10000 and above */
		if (unit >= 0xdc00 || end - begin < 12 || begin[6] != '\\' || begin[7] != 'u' ||
		    !take_hex(begin + 8, end, &low) || low < 0xdc00 || low >= 0xe000)
			return fail(reading, begin, "unpaired UTF-16 surrogate in a string");
		*at = begin + 12;
		unit = 0x10000 + ((unit - 0xd800) << 10) + (low - 0xdc00);
	}
	*ret_character = unit;
	return 0;
}

/* Unescape the input up to end.  The output is never longer than the input. */
static int write_plain(struct reading *reading, const uint8_t *end, char *to, size_t *ret_len)
{
	const uint8_t *at = reading->at;
	char *begin = to;

	while (at < end) {
		const uint8_t *escape = memchr(at, '\\', (size_t)(end - at));
		size_t plain = (size_t)((escape != NULL ? escape : end) - at);
		uint32_t character;
		int r;

		memcpy(to, at, plain);
		to += plain;
		at += plain;
		if (escape == NULL)
			break;
		r = take_escape(reading, &at, end, &character);
		if (r != 0)
			return r;
		to += catalog_utf8_write(character, to);
	}
	*ret_len = (size_t)(to - begin);
	return 0;
}

/* Report the first invalid UTF-8 sequence before end. */
static int refuse_bytes(struct reading *reading, const uint8_t *end)
{
	const uint8_t *at = reading->at;
	uint32_t character;
	int len = 0;

	do {
		at += len;
		len = catalog_utf8_next((const char *)at, (size_t)(end - at), &character);
	} while (len > 0);
	return fail(reading, at, "invalid UTF-8");
}

/* Read the string whose opening quote is at `at` into a new allocation, at offset `before`. */
static int read_text(struct reading *reading, size_t before, char **ret_memory, size_t *ret_len)
{
	const uint8_t *begin = ++reading->at, *quote;
	bool has_escapes;
	char *memory;
	size_t len;
	int r = find_quote(reading, &quote, &has_escapes);

	if (r != 0)
		return r;
	len = (size_t)(quote - begin);
	if (len >= UINT32_MAX)
		return -ENOMEM;
	if (catalog_utf8_check((const char *)begin, len) != 0)
		return refuse_bytes(reading, quote);
	memory = malloc(before + len + 1);
	if (memory == NULL)
		return -ENOMEM;
	if (has_escapes)
		r = write_plain(reading, quote, memory + before, &len);
	else
		memcpy(memory + before, begin, len);
	if (r != 0) {
		free(memory);
		return r;
	}
	memory[before + len] = '\0';
	reading->at = quote + 1;
	*ret_memory = memory;
	*ret_len = len;
	return 0;
}

/* --- numbers and words ---------------------------------------------------------------------- */

static bool is_digit(const struct reading *reading, const uint8_t *at)
{
	return at < reading->end && *at >= '0' && *at <= '9';
}

static int read_double(struct reading *reading, const uint8_t *end,
		       struct catalog_value **ret_value)
{
	const char *begin = (const char *)reading->at;
	/* strtod() needs a terminator, so copy a number that ends the input. */
	char *copy = end == reading->end ? strndup(begin, (size_t)(end - reading->at)) : NULL;
	double number;

	if (end == reading->end && copy == NULL)
		return -ENOMEM;
	number = strtod(copy != NULL ? copy : begin, NULL);
	free(copy);
	if (!isfinite(number))
		return fail(reading, reading->at, "number out of range");
	*ret_value = catalog_value_new_double(number);
	reading->at = end;
	return 0;
}

/* An integer that does not fit in 64 bits becomes a double. */
static int read_number(struct reading *reading, struct catalog_value **ret_value)
{
	bool is_negative = *reading->at == '-', is_integer = true;
	const uint8_t *first = reading->at + is_negative, *at = first;
	uint64_t number = 0;

	while (is_digit(reading, at)) {
		uint64_t digit = *at++ - '0';

		is_integer = is_integer && !ckd_mul(&number, number, 10) &&
			     !ckd_add(&number, number, digit);
	}
	if (at == first || (*first == '0' && at - first > 1))
		return fail(reading, first, "expected a number");
	if (at < reading->end && *at == '.') {
		is_integer = false;
		if (!is_digit(reading, ++at))
			return fail(reading, at, "expected a digit");
		while (is_digit(reading, at))
			at++;
	}
	if (at < reading->end && (*at == 'e' || *at == 'E')) {
		is_integer = false;
		at++;
		at += at < reading->end && (*at == '+' || *at == '-');
		if (!is_digit(reading, at))
			return fail(reading, at, "expected a digit");
		while (is_digit(reading, at))
			at++;
	}
	if (!is_integer || number > (uint64_t)INT64_MAX + is_negative)
		return read_double(reading, at, ret_value);
	/* Avoid negating INT64_MIN, which would overflow. */
	*ret_value =
		catalog_value_new_int(is_negative ? -(int64_t)(number - 1) - 1 : (int64_t)number);
	reading->at = at;
	return 0;
}

static bool take_word(struct reading *reading, const char *word)
{
	size_t len = strlen(word);

	if ((size_t)(reading->end - reading->at) < len || memcmp(reading->at, word, len) != 0)
		return false;
	reading->at += len;
	return true;
}

static int read_word(struct reading *reading, struct catalog_value **ret_value)
{
	if (take_word(reading, "true"))
		*ret_value = catalog_value_new_bool(true);
	else if (take_word(reading, "false"))
		*ret_value = catalog_value_new_bool(false);
	else if (take_word(reading, "null"))
		*ret_value = catalog_value_new_null();
	else
		return fail(reading, reading->at, "expected a value");
	return 0;
}

/* --- objects and lists ---------------------------------------------------------------------- */

static int push(struct reading *reading, char *name)
{
	if (reading->count == reading->room) {
		size_t room = reading->room * 2 + FEW_MEMBERS;
		struct open_member *open = reallocarray(reading->open, room, sizeof *open);

		if (open == NULL) {
			free(name);
			return -ENOMEM;
		}
		reading->open = open;
		reading->room = room;
	}
	reading->open[reading->count] = (struct open_member){
		.own = {.key = name, .head = name != NULL ? catalog_value_parts_head(name) : 0},
		.place = reading->count};
	reading->count++;
	return 0;
}

/* Pop and free the members from index first on. */
static void drop(struct reading *reading, size_t first)
{
	while (reading->count > first) {
		struct catalog_value_member *member = &reading->open[--reading->count].own;

		free(member->key);
		catalog_value_free(member->child);
	}
}

static int order_of(const struct open_member *a, const struct open_member *b)
{
	return catalog_value_parts_order(&a->own, b->own.head, b->own.key);
}

/* Stable insertion sort, for the typical object with few members. */
static void sort_few(struct open_member *members, size_t count)
{
	for (size_t i = 1; i < count; i++) {
		struct open_member member = members[i];
		size_t at = i;

		for (; at > 0 && order_of(&members[at - 1], &member) > 0; at--)
			members[at] = members[at - 1];
		members[at] = member;
	}
}

static int compare_members(const void *a, const void *b)
{
	const struct open_member *of_a = a, *of_b = b;
	int order = order_of(of_a, of_b);

	return order != 0 ? order : of_a->place < of_b->place ? -1 : 1;
}

/* Sort the members of an object (from index first on) by key, and keep only the last of duplicate
 * keys. */
static void sort_members(struct reading *reading, size_t first)
{
	struct open_member *members = reading->open + first;
	size_t count = reading->count - first, kept = 0;
	bool is_sorted = true;

	for (size_t i = 1; is_sorted && i < count; i++)
		is_sorted = order_of(&members[i - 1], &members[i]) < 0;
	if (is_sorted)
		return;
	if (count <= FEW_MEMBERS)
		sort_few(members, count);
	else
		qsort(members, count, sizeof *members, compare_members);
	for (size_t i = 0; i < count; i++) {
		if (i + 1 < count && order_of(&members[i], &members[i + 1]) == 0) {
			free(members[i].own.key);
			catalog_value_free(members[i].own.child);
		} else {
			members[kept++] = members[i];
		}
	}
	reading->count = first + kept;
}

/* Pop the members from index first on into a new object or list. */
static int close_members(struct reading *reading, size_t first, bool is_map,
			 struct catalog_value **ret_value)
{
	struct catalog_value *value = is_map ? catalog_value_new_map() : catalog_value_new_list();
	uint32_t count;

	if (value == NULL)
		return -ENOMEM;
	if (is_map && reading->count > first)
		sort_members(reading, first);
	if (reading->count - first > UINT32_MAX)
		goto full;
	count = (uint32_t)(reading->count - first);
	if (count > 0) {
		value->c.members = reallocarray(NULL, count, sizeof *value->c.members);
		if (value->c.members == NULL)
			goto full;
	}
	for (uint32_t i = 0; i < count; i++)
		value->c.members[i] = reading->open[first + i].own;
	value->c.room = value->count = count;
	reading->count = first;
	*ret_value = value;
	return 0;
full:
	catalog_value_free(value);
	return -ENOMEM;
}

static int read_name(struct reading *reading, char **ret_name)
{
	size_t len;
	int r;

	if (look(reading) != '"')
		return fail(reading, reading->at, "expected a key in double quotes");
	r = read_text(reading, 0, ret_name, &len);
	if (r != 0)
		return r;
	if (look(reading) != ':') {
		free(*ret_name);
		return fail(reading, reading->at, "expected ':' after a key");
	}
	reading->at++;
	return 0;
}

static int read_value(struct reading *reading, unsigned levels, struct catalog_value **ret_value);

/* Read the object or list that begins at `at`. */
static int read_members(struct reading *reading, unsigned levels, struct catalog_value **ret_value)
{
	bool is_map = *reading->at == '{';
	uint8_t last = is_map ? '}' : ']', next;
	size_t first = reading->count;

	if (levels == 0)
		return -E2BIG;
	reading->at++;
	next = look(reading) == last ? last : ',';
	while (next == ',') {
		size_t own = reading->count;
		struct catalog_value *child;
		char *name = NULL;
		int r = is_map ? read_name(reading, &name) : 0;

		if (r != 0 || (r = push(reading, name)) != 0 ||
		    (r = read_value(reading, levels - 1, &child)) != 0)
			return r;
		reading->open[own].own.child = child;
		next = look(reading);
		if (next == ',')
			reading->at++;
	}
	if (next != last)
		return fail(reading, reading->at,
			    is_map ? "expected ',' or '}'" : "expected ',' or ']'");
	reading->at++;
	return close_members(reading, first, is_map, ret_value);
}

static int read_value(struct reading *reading, unsigned levels, struct catalog_value **ret_value)
{
	struct catalog_value *value = NULL;
	uint8_t byte = look(reading);
	char *memory = NULL;
	size_t len = 0;
	int r;

	if (byte == '{' || byte == '[')
		return read_members(reading, levels, ret_value);
	if (byte == '"') {
		r = read_text(reading, sizeof *value, &memory, &len);
		value = (struct catalog_value *)(void *)memory; /* still NULL after a failure */
		if (value != NULL)
			*value = (struct catalog_value){.type = CATALOG_VALUE_STRING,
							.count = (uint32_t)len};
	} else if (byte == '-' || (byte >= '0' && byte <= '9')) {
		r = read_number(reading, &value);
	} else {
		r = read_word(reading, &value);
	}
	if (r != 0)
		return r;
	*ret_value = value;
	return value == NULL ? -ENOMEM : 0;
}

/* --- all ------------------------------------------------------------------------------------ */

static struct catalog_json_error describe(const struct reading *reading, const uint8_t *begin)
{
	struct catalog_json_error error = {.line = 1, .column = 1};
	const uint8_t *at = reading->at;

	if (at == reading->end && at > begin) /* point at the last byte */
		at--;
	for (const uint8_t *c = begin; c < at; c++) {
		error.column += (c[1] & 0xc0) != 0x80; /* characters, not bytes */
		if (*c == '\n') {
			error.line++;
			error.column = 1;
		}
	}
	(void)snprintf(error.text, sizeof error.text, "%s", reading->why); /* always fits */
	return error;
}

int catalog_json_read(struct catalog_span text, struct catalog_value **ret_value,
		      struct catalog_json_error *ret_error)
{
	const uint8_t *begin = text.len > 0 ? text.bytes : (const uint8_t *)"";
	struct reading reading = {.at = begin, .end = begin + text.len};
	struct catalog_value *value = NULL;
	int r = read_value(&reading, CATALOG_VALUE_DEPTH_MAX, &value);

	if (r == 0) {
		(void)look(&reading); /* skip trailing white space */
		if (reading.at < reading.end)
			r = fail(&reading, reading.at, "unexpected text after the JSON value");
	}
	if (r == 0)
		*ret_value = value;
	else
		catalog_value_free(value);
	if (r == -EBADMSG && ret_error != NULL)
		*ret_error = describe(&reading, begin);
	drop(&reading, 0);
	free(reading.open);
	return r;
}
