/* The program that libjq compiles is the prelude, the mapping, and a last line that takes
 * [FUNCTION, INPUT] and calls the function.  Since the prelude comes first, `import` and `include`
 * are syntax errors in a mapping.
 *
 * A listing distinguishes 1 from 1.0 and has 64-bit integers, but a number of jq is a double.  A jv
 * is passed by value and has two members that numbers do not use; they carry the difference.  A
 * number that is only moved keeps them, and a computed one has zeros there.
 */
#include "catalog/reader/json/filter.h"

#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jq.h>

#include "catalog/reader/json/formats.h"

#define DEPTH_MAX   (2 * CATALOG_VALUE_DEPTH_MAX) /* of a result */
#define EXACT_MAX   (INT64_C(1) << 53)            /* the integers that a double holds */
#define DOUBLE_STEP 2048                          /* a double holds each 64-bit multiple of this */
#define NAME_BYTES  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* In the offset of a jv that is a number. */
enum origin {
	ORIGIN_ANY,
	ORIGIN_DOUBLE,
	ORIGIN_LARGE, /* an integer: the double plus the size of the jv */
};

struct catalog_reader_filter {
	struct catalog_reader_filter_options options;
	jq_state *jq;
	struct catalog_value *functions; /* a map with the names that the last line calls */
	jv message;                      /* the compiler's first */
	jv converted;                    /* the result of convert(), until `input` takes it */
	bool is_out_of_memory;           /* in convert() */
};

/* --- values ------------------------------------------------------------------------------ */

static jv number_from(double number, enum origin origin, int remainder)
{
	jv made = jv_number(number);

	made.offset = (unsigned short)origin;
	made.size = remainder;
	return made;
}

static jv integer_from(const struct catalog_reader_filter *filter, int64_t n)
{
	if (n >= -EXACT_MAX && n <= EXACT_MAX)
		return jv_number((double)n);
	if (filter->options.quotes_large_integers)
		return jv_string_fmt("%" PRId64, n);
	return number_from((double)(n - n % DOUBLE_STEP), ORIGIN_LARGE, (int)(n % DOUBLE_STEP));
}

/* Recursion ends with the depth of the value. */
static jv to_jq(const struct catalog_reader_filter *filter, const struct catalog_value *value)
{
	size_t count = catalog_value_count(value);
	const char *key;
	jv made;

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: break;
	case CATALOG_VALUE_BOOL: return jv_bool(catalog_value_bool(value));
	case CATALOG_VALUE_INT: return integer_from(filter, catalog_value_int(value));
	case CATALOG_VALUE_DOUBLE:
		return number_from(catalog_value_double(value), ORIGIN_DOUBLE, 0);
	case CATALOG_VALUE_STRING:
		return jv_string_sized(catalog_value_text(value),
				       (int)catalog_value_text_len(value));
	case CATALOG_VALUE_LIST:
		made = jv_array_sized((int)count);
		for (size_t i = 0; i < count; i++)
			made = jv_array_append(made,
					       to_jq(filter, catalog_value_at(value, i, NULL)));
		return made;
	case CATALOG_VALUE_MAP:
		made = jv_object();
		for (size_t i = 0; i < count; i++) {
			jv child = to_jq(filter, catalog_value_at(value, i, &key));

			made = jv_object_set(made, jv_string(key), child);
		}
		return made;
	}
	return jv_null();
}

static struct catalog_value *number_to(jv number)
{
	double d = jv_number_value(number);

	if (number.offset == ORIGIN_LARGE)
		return catalog_value_new_int((int64_t)d + number.size);
	if (number.offset == ORIGIN_ANY && d == floor(d) && fabs(d) <= (double)EXACT_MAX)
		return catalog_value_new_int((int64_t)d);
	return catalog_value_new_double(d);
}

static bool has_nul(jv string)
{
	return strlen(jv_string_value(string)) != (size_t)jv_string_length_bytes(jv_copy(string));
}

static int from_jq(jv from, unsigned depth, struct catalog_value **ret_value);

/* Add the children of an array or object (borrowed) to into.  Returns as from_jq(). */
static int add_children(jv from, unsigned depth, struct catalog_value *into)
{
	struct catalog_value *child = NULL;
	int r = 0;

	if (jv_get_kind(from) == JV_KIND_ARRAY) {
		for (int i = 0, count = jv_array_length(jv_copy(from)); r == 0 && i < count; i++) {
			r = from_jq(jv_array_get(jv_copy(from), i), depth, &child);
			if (r == 0)
				r = catalog_value_append(into, child);
		}
		return r;
	}
	for (int i = jv_object_iter(from); r == 0 && jv_object_iter_valid(from, i);
	     i = jv_object_iter_next(from, i)) {
		jv key = jv_object_iter_key(from, i);

		r = has_nul(key) ? -EILSEQ : from_jq(jv_object_iter_value(from, i), depth, &child);
		if (r == 0)
			r = catalog_value_set(into, jv_string_value(key), child);
		jv_free(key);
	}
	return r;
}

/* Takes from.  Returns 0, -E2BIG if it is nested too deep, -EILSEQ if a string has a NUL,
 * -ENOMEM. */
static int from_jq(jv from, unsigned depth, struct catalog_value **ret_value)
{
	jv_kind kind = jv_get_kind(from);
	struct catalog_value *made = NULL;
	int r = 0;

	switch (kind) {
	case JV_KIND_INVALID:
	case JV_KIND_NULL: made = catalog_value_new_null(); break;
	case JV_KIND_FALSE:
	case JV_KIND_TRUE: made = catalog_value_new_bool(kind == JV_KIND_TRUE); break;
	case JV_KIND_NUMBER: made = number_to(from); break;
	case JV_KIND_STRING:
		r = has_nul(from) ? -EILSEQ : 0;
		made = catalog_value_new_string(jv_string_value(from));
		break;
	case JV_KIND_ARRAY:
	case JV_KIND_OBJECT:
		made = kind == JV_KIND_ARRAY ? catalog_value_new_list() : catalog_value_new_map();
		if (made != NULL)
			r = depth == DEPTH_MAX ? -E2BIG : add_children(from, depth + 1, made);
		break;
	}
	jv_free(from);
	if (r != 0 || made == NULL) {
		catalog_value_free(made);
		return r != 0 ? r : -ENOMEM;
	}
	*ret_value = made;
	return 0;
}

/* --- convert() --------------------------------------------------------------------------- */

/* Takes request, [NAME, VALUE]. */
static void on_debug(void *arg, jv request)
{
	struct catalog_reader_filter *filter = arg;
	struct catalog_value *pair = NULL, *result = NULL;
	int r = from_jq(request, 0, &pair);
	const char *name = r == 0 ? catalog_value_text(catalog_value_first(pair)) : NULL;

	if (r == 0)
		r = name == NULL
			    ? -ENOENT
			    : filter->options.convert(filter->options.arg, name,
						      catalog_value_at(pair, 1, NULL), &result);
	filter->is_out_of_memory |= r == -ENOMEM;
	jv_free(filter->converted);
	filter->converted =
		r == 0 ? to_jq(filter, result)
		       : jv_invalid_with_msg(jv_string(r == -ENOENT ? "convert: unknown converter"
								    : "convert: invalid input"));
	catalog_value_free(pair);
	catalog_value_free(result);
}

static jv on_input(jq_state *jq, void *arg)
{
	struct catalog_reader_filter *filter = arg;
	jv converted = filter->converted;

	(void)jq;
	filter->converted = jv_invalid();
	return converted;
}

/* --- compiling --------------------------------------------------------------------------- */

static void on_message(void *arg, jv message)
{
	struct catalog_reader_filter *filter = arg;

	if (jv_is_valid(filter->message) || jv_get_kind(message) != JV_KIND_STRING)
		jv_free(message);
	else
		filter->message = message;
}

static long count_lines(const char *text)
{
	long count = 0;

	for (; *text != '\0'; text++)
		count += *text == '\n' || text[1] == '\0';
	return count;
}

/* Rewrite "jq: error: PROBLEM at <top-level>, line 80:\n..." for the user's file. */
static int explain_compiler(const struct catalog_reader_filter *filter,
			    struct catalog_reader_error *ret_error)
{
	static const char prefix[] = "jq: error: ", place[] = " at <top-level>, line ";
	const char *text = jv_is_valid(filter->message) ? jv_string_value(filter->message)
							: "the mapping cannot be compiled";
	const char *at = strstr(text, place), *hint = strstr(text, " (Unix shell quoting");
	long last = count_lines(filter->options.text), line = 0;
	char number[24] = "";
	size_t len;

	if (strncmp(text, prefix, strlen(prefix)) == 0)
		text += strlen(prefix);
	len = strcspn(text, "\n");
	if (at != NULL) {
		len = (size_t)((hint != NULL && hint < at ? hint : at) - text);
		line = strtol(at + strlen(place), NULL, 10) -
		       count_lines(catalog_reader_formats_prelude());
	}
	if (line > 0)
		(void)snprintf(number, sizeof number, ":%ld", line < last ? line : last);
	if (line > last) {
		text = "unexpected end of the file; a mapping consists of definitions that end "
		       "with "
		       "a semicolon, as in \"def record: {title: .name};\"";
		len = strlen(text);
	}
	(void)snprintf(ret_error->text, sizeof ret_error->text, "%.100s%s: %.*s",
		       filter->options.name, number, (int)(len < 170 ? len : 170), text);
	return -EINVAL;
}

/* Add the names of the functions that are defined at the beginning of a line, without parameters.
 * Returns 0, -ENOMEM. */
static int find_functions(const char *text, struct catalog_value *functions)
{
	int r = 0;

	for (const char *line = text; r == 0 && *line != '\0';) {
		size_t len = strncmp(line, "def ", 4) == 0 ? strspn(line + 4, NAME_BYTES) : 0;
		char name[64];

		if (len > 0 && len < sizeof name && line[4 + len] == ':') {
			(void)snprintf(name, sizeof name, "%.*s", (int)len, line + 4); /* it fits */
			r = catalog_value_set(functions, name, catalog_value_new_bool(true));
		}
		line += strcspn(line, "\n");
		line += *line == '\n';
	}
	return r;
}

/* Append the whole program, NUL-terminated.  Returns 0, -ENOMEM. */
static int write_program(struct catalog_reader_filter *filter, struct catalog_buffer *program)
{
	static const char *const standard[] = {"record", "records", "fields", "next", "total"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof standard / sizeof *standard; i++)
		r = catalog_value_set(filter->functions, standard[i], catalog_value_new_null());
	if (r == 0)
		r = find_functions(filter->options.text, filter->functions);
	if (r == 0)
		r = catalog_buffer_print(program, "%s%s\ndef _call: .[0] as $name | .[1] | ",
					 catalog_reader_formats_prelude(), filter->options.text);
	for (size_t i = 0; r == 0 && i < catalog_value_count(filter->functions); i++) {
		const char *name;

		(void)catalog_value_at(filter->functions, i, &name); /* only for the key */
		r = catalog_buffer_print(program, "%s $name == \"%s\" then %s ",
					 i == 0 ? "if" : "elif", name, name);
	}
	return r != 0 ? r : catalog_buffer_print(program, "else . end; _call%c", '\0');
}

int catalog_reader_filter_new(const struct catalog_reader_filter_options *options,
			      struct catalog_reader_filter **ret_filter,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_filter *filter = malloc(sizeof *filter);
	struct catalog_buffer program = {0};
	int r;

	if (filter == NULL)
		return -ENOMEM;
	*filter = (struct catalog_reader_filter){.options = *options,
						 .jq = jq_init(),
						 .functions = catalog_value_new_map(),
						 .message = jv_invalid(),
						 .converted = jv_invalid()};
	r = filter->jq == NULL || filter->functions == NULL ? -ENOMEM
							    : write_program(filter, &program);
	if (r != 0)
		goto out;
	jq_set_error_cb(filter->jq, on_message, filter);
	jq_set_debug_cb(filter->jq, on_debug, filter);
	jq_set_input_cb(filter->jq, on_input, filter);
	if (!jq_compile(filter->jq, (const char *)program.bytes)) {
		r = explain_compiler(filter, ret_error);
		goto out;
	}
	*ret_filter = filter;
	filter = NULL;
out:
	catalog_buffer_close(&program);
	catalog_reader_filter_free(filter);
	return r;
}

void catalog_reader_filter_free(struct catalog_reader_filter *filter)
{
	if (filter == NULL)
		return;
	jq_teardown(&filter->jq);
	jv_free(filter->message);
	jv_free(filter->converted);
	catalog_value_free(filter->functions);
	free(filter);
}

/* --- calling ----------------------------------------------------------------------------- */

static void start(struct catalog_reader_filter *filter, const char *function,
		  const struct catalog_value *input)
{
	jv pair = jv_array_append(jv_array_sized(2), jv_string(function));

	filter->is_out_of_memory = false;
	jq_start(filter->jq, jv_array_append(pair, to_jq(filter, input)), 0);
}

bool catalog_reader_filter_has(struct catalog_reader_filter *filter, const char *function)
{
	const struct catalog_value *found = catalog_value_get(filter->functions, function);

	if (catalog_value_type(found) != CATALOG_VALUE_NULL || found == NULL)
		return found != NULL;
	start(filter, function, NULL); /* the prelude's definition halts */
	jv_free(jq_next(filter->jq));
	return !jq_halted(filter->jq);
}

static int fail(const struct catalog_reader_filter *filter, const char *function,
		const char *problem, struct catalog_reader_error *ret_error)
{
	(void)snprintf(ret_error->text, sizeof ret_error->text, "%.80s: %.40s: %.170s",
		       filter->options.name, function, problem);
	return -EBADMSG;
}

/* Takes the invalid value that ends the results.  Returns 0 if it is no error, else as fail(). */
static int finish(const struct catalog_reader_filter *filter, const char *function, jv end,
		  struct catalog_reader_error *ret_error)
{
	jv message;
	int r;

	if (!jv_invalid_has_msg(jv_copy(end))) {
		jv_free(end);
		return 0;
	}
	message = jv_invalid_get_msg(end);
	if (jv_get_kind(message) != JV_KIND_STRING)
		message = jv_dump_string(message, 0);
	r = fail(filter, function, jv_string_value(message), ret_error);
	jv_free(message);
	return r;
}

/* The next result, which the caller owns; NULL after the last.  Returns 0, -ENOMEM, or as fail().
 */
static int next(struct catalog_reader_filter *filter, const char *function,
		struct catalog_value **ret_value, struct catalog_reader_error *ret_error)
{
	jv result = jq_next(filter->jq);
	int r;

	*ret_value = NULL;
	if (filter->is_out_of_memory) {
		jv_free(result);
		return -ENOMEM;
	}
	if (!jv_is_valid(result))
		return finish(filter, function, result, ret_error);
	r = from_jq(result, 0, ret_value);
	if (r == -E2BIG)
		return fail(filter, function, "the result is nested too deeply", ret_error);
	return r == -EILSEQ ? fail(filter, function, "a string contains \\u0000", ret_error) : r;
}

int catalog_reader_filter_one(struct catalog_reader_filter *filter, const char *function,
			      const struct catalog_value *input, struct catalog_value **ret_value,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_value *first = NULL, *second = NULL;
	int r;

	start(filter, function, input);
	r = next(filter, function, &first, ret_error);
	if (r == 0 && first != NULL)
		r = next(filter, function, &second, ret_error);
	if (r == 0 && second != NULL)
		r = fail(filter, function, "more than one result; collect values with [...]",
			 ret_error);
	catalog_value_free(second);
	if (r != 0) {
		catalog_value_free(first);
		return r;
	}
	*ret_value = first;
	return 0;
}

int catalog_reader_filter_all(struct catalog_reader_filter *filter, const char *function,
			      const struct catalog_value *input, size_t count_max,
			      struct catalog_value **ret_list,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_value *list = catalog_value_new_list(), *one = NULL;
	int r = list == NULL ? -ENOMEM : 0;

	start(filter, function, input);
	while (r == 0 && (r = next(filter, function, &one, ret_error)) == 0 && one != NULL) {
		r = catalog_value_append(list, one);
		if (r == 0 && catalog_value_count(list) > count_max)
			r = fail(filter, function, "too many results", ret_error);
	}
	if (r != 0) {
		catalog_value_free(list);
		return r;
	}
	*ret_list = list;
	return 0;
}
