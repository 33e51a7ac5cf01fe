/* libyaml tells the file piece by piece, and each piece is written as JSON has it, so memory does
 * not grow with the file.  A number stays one only if JSON would give it back as it was typed: of
 * "1.10" as a version the zero counts.  Aliases are refused: a few lines of them stand for
 * gigabytes.
 */
#include "catalog/reader/yaml.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <yaml.h>

#include "catalog/base/json.h"

#define DIGITS     "0123456789"
#define NUMBER_MAX 15 /* digits, which a double holds */
#define KEY_BYTES  80 /* by which a key is known again */

/* These end the file.  The lower limits of a record apply to the JSON, and cost only that record.
 */
#define DEPTH_MAX       200
#define VALUE_BYTES_MAX ((size_t)64 << 20)

#define REPORTED_MAX 100 /* keys of a file that are named in the report */

/* What stands around the next value. */
enum around { DOCUMENT, LIST, KEY, VALUE };

struct writing {
	struct catalog_reader_source *source;
	FILE *json;
	yaml_parser_t parser;
	struct catalog_reader_error *error;
	uint8_t block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	size_t block_len, block_done;
	size_t unread; /* bytes since the last piece */
	int source_error;
	enum around around[DEPTH_MAX + 1];
	bool has_before[DEPTH_MAX + 1]; /* another value in the same list or map */
	char first_keys[DEPTH_MAX + 1][KEY_BYTES];
	size_t last_line; /* on which a value ended */
	size_t depth;
	size_t line; /* of the JSON, from 0 */
	size_t documents;
	off_t end; /* of the last whole document in the JSON */
};

/* --- the file ---------------------------------------------------------------------------- */

/* A yaml_read_handler_t. */
static int read_more(void *data, unsigned char *buffer, size_t size, size_t *size_read)
{
	struct writing *writing = data;
	size_t len;

	if (writing->block_done == writing->block_len) {
		writing->block_done = 0;
		writing->source_error = catalog_reader_source_read(writing->source, writing->block,
								   &writing->block_len);
		if (writing->source_error == 0 && writing->unread > VALUE_BYTES_MAX)
			writing->source_error = -E2BIG;
		if (writing->source_error != 0)
			return 0;
	}
	len = writing->block_len - writing->block_done;
	len = len < size ? len : size;
	memcpy(buffer, writing->block + writing->block_done, len);
	writing->block_done += len;
	writing->unread += len;
	*size_read = len;
	return 1;
}

static int fail(struct writing *writing, size_t line, const char *what)
{
	snprintf(writing->error->text, sizeof writing->error->text, "line %zu: %s", line + 1, what);
	return -EBADMSG;
}

/* Why the parser stopped. */
static int fail_parser(struct writing *writing)
{
	const yaml_parser_t *parser = &writing->parser;

	if (writing->source_error == -E2BIG)
		return fail(writing, writing->line, "a value is too long (limit 64 MiB)");
	if (writing->source_error != 0)
		return writing->source_error;
	if (parser->error == YAML_MEMORY_ERROR)
		return -ENOMEM;
	snprintf(writing->error->text, sizeof writing->error->text,
		 "line %zu: invalid YAML: %.100s; correct this line, or save the file as JSON",
		 parser->problem_mark.line + 1,
		 parser->problem == NULL ? "syntax error" : parser->problem);
	return -EBADMSG;
}

/* --- JSON -------------------------------------------------------------------------------- */

static int put(struct writing *writing, const char *text, size_t len)
{
	return fwrite(text, 1, len, writing->json) == len ? 0 : -errno;
}

/* Write what stands before a value that begins on a line. */
static int begin_value(struct writing *writing, size_t line)
{
	enum around around = writing->around[writing->depth];
	int r = 0;

	if (writing->has_before[writing->depth] && around != VALUE && around != DOCUMENT)
		r = put(writing, ",", 1);
	for (; r == 0 && writing->line < line; writing->line++)
		r = put(writing, "\n", 1);
	writing->has_before[writing->depth] = true;
	return r;
}

/* Write what stands behind a value, and turn from a key to its value and back. */
static int end_value(struct writing *writing)
{
	enum around *around = &writing->around[writing->depth];

	if (*around == KEY) {
		*around = VALUE;
		return put(writing, ":", 1);
	}
	if (*around == VALUE)
		*around = KEY;
	return 0;
}

/* Whether JSON gives a number back as it was typed. */
static bool is_number(const char *text)
{
	size_t whole, decimals = 0;

	text += *text == '-';
	whole = strspn(text, DIGITS);
	if (whole == 0 || (whole > 1 && *text == '0'))
		return false;
	if (text[whole] == '.') {
		decimals = strspn(text + whole + 1, DIGITS);
		if (decimals == 0 || text[whole + decimals] == '0')
			return false;
	}
	return whole + decimals <= NUMBER_MAX &&
	       text[whole + decimals + (decimals > 0 ? 1 : 0)] == '\0';
}

/* What a plain scalar is in JSON, if it is no text; else NULL. */
static const char *literal_of(const char *text)
{
	static const char *const words[][2] = {
		{"", "null"},       {"~", "null"},      {"null", "null"},  {"Null", "null"},
		{"NULL", "null"},   {"true", "true"},   {"True", "true"},  {"TRUE", "true"},
		{"false", "false"}, {"False", "false"}, {"FALSE", "false"}};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcmp(text, words[i][0]) == 0)
			return words[i][1];
	return is_number(text) ? text : NULL;
}

/* Look at a key: where the first one of a map comes again, another record begins.  People write
 * records below one another with an empty line between them; anywhere else it is a mistake that
 * would hide the first value. */
static int take_key(struct writing *writing, const yaml_event_t *event)
{
	const char *key = (const char *)event->data.scalar.value;
	char *first = writing->first_keys[writing->depth];

	if (!writing->has_before[writing->depth]) {
		snprintf(first, KEY_BYTES, "%s", key);
		return 0;
	}
	if (strncmp(first, key, KEY_BYTES - 1) != 0)
		return 0;
	if (writing->depth > 1 || event->start_mark.line < writing->last_line + 2) {
		char what[KEY_BYTES + 80];

		snprintf(what, sizeof what,
			 "duplicate key \"%s\" in one record; separate records with \"---\"",
			 first);
		return fail(writing, event->start_mark.line, what);
	}
	writing->has_before[writing->depth] = false;
	return put(writing, "}{", 2);
}

static int put_scalar(struct writing *writing, const yaml_event_t *event)
{
	const char *text = (const char *)event->data.scalar.value;
	bool is_plain = event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
			event->data.scalar.tag == NULL;
	const char *literal =
		is_plain && writing->around[writing->depth] != KEY ? literal_of(text) : NULL;
	struct catalog_buffer json = {0};
	struct catalog_value *value;
	int r = writing->around[writing->depth] == KEY ? take_key(writing, event) : 0;

	writing->last_line = event->end_mark.line;
	if (r == 0)
		r = begin_value(writing, event->start_mark.line);
	if (r != 0 || literal != NULL) {
		r = r != 0 ? r : put(writing, literal, strlen(literal));
		return r != 0 ? r : end_value(writing);
	}
	value = catalog_value_new_string_n(text, event->data.scalar.length);
	r = value == NULL ? -ENOMEM : catalog_json_write(value, CATALOG_JSON_COMPACT, &json);
	if (r == 0)
		r = put(writing, (const char *)json.bytes, json.len);
	catalog_buffer_close(&json);
	catalog_value_free(value);
	return r != 0 ? r : end_value(writing);
}

static int open_bracket(struct writing *writing, const yaml_event_t *event, enum around inside)
{
	int r;

	if (writing->around[writing->depth] == KEY)
		return fail(writing, event->start_mark.line, "a key must be a string");
	if (writing->depth == DEPTH_MAX)
		return fail(writing, event->start_mark.line,
			    "lists and maps are nested too deeply (limit 200 levels)");
	r = begin_value(writing, event->start_mark.line);
	if (r != 0)
		return r;
	writing->depth++;
	writing->around[writing->depth] = inside;
	writing->has_before[writing->depth] = false;
	return put(writing, inside == LIST ? "[" : "{", 1);
}

static int close_bracket(struct writing *writing, const char *bracket)
{
	int r = put(writing, bracket, 1);

	writing->depth--;
	return r != 0 ? r : end_value(writing);
}

static int put_event(struct writing *writing, const yaml_event_t *event)
{
	switch (event->type) {
	case YAML_SCALAR_EVENT: return put_scalar(writing, event);
	case YAML_SEQUENCE_START_EVENT: return open_bracket(writing, event, LIST);
	case YAML_MAPPING_START_EVENT: return open_bracket(writing, event, KEY);
	case YAML_SEQUENCE_END_EVENT: return close_bracket(writing, "]");
	case YAML_MAPPING_END_EVENT: return close_bracket(writing, "}");
	case YAML_ALIAS_EVENT:
		return fail(writing, event->start_mark.line,
			    "YAML aliases (*name) are not supported; replace the alias with its "
			    "value, or save the file as JSON");
	case YAML_DOCUMENT_END_EVENT:
		writing->documents++;
		writing->end = ftello(writing->json);
		writing->line++;
		return put(writing, "\n", 1);
	case YAML_NO_EVENT:
	case YAML_STREAM_START_EVENT:
	case YAML_STREAM_END_EVENT:
	case YAML_DOCUMENT_START_EVENT: break;
	}
	return 0;
}

/* --- documents --------------------------------------------------------------------------- */

/* Behind the first document a page may go on with its text, which is no YAML, or a text alone. */
static bool is_page(const struct writing *writing, const yaml_event_t *event)
{
	return writing->documents == 1 &&
	       (event == NULL || (event->type == YAML_SCALAR_EVENT && writing->depth == 0));
}

/* Drop what was written of a page's text, and say so. */
static int end_page(struct writing *writing, const struct catalog_reader_options *options)
{
	const struct catalog_reader_note note = {
		.kind = "rows",
		.name = "",
		.text = "only the front matter at the top of the page was read; the text below it "
			"was ignored"};

	if (options->noted != NULL)
		options->noted(options->noted_arg, &note);
	return fflush(writing->json) == 0 && ftruncate(fileno(writing->json), writing->end) == 0 &&
			       fseeko(writing->json, writing->end, SEEK_SET) == 0
		       ? 0
		       : -errno;
}

static int convert(struct writing *writing, const struct catalog_reader_options *options)
{
	bool has_ended = false;
	int r = 0;

	while (r == 0 && !has_ended) {
		yaml_event_t event;

		if (yaml_parser_parse(&writing->parser, &event) == 0)
			return writing->source_error == 0 && is_page(writing, NULL)
				       ? end_page(writing, options)
				       : fail_parser(writing);
		writing->unread = 0;
		has_ended = event.type == YAML_STREAM_END_EVENT;
		if (is_page(writing, &event)) {
			r = end_page(writing, options);
			has_ended = true;
		} else {
			r = put_event(writing, &event);
		}
		yaml_event_delete(&event);
	}
	return r;
}

int catalog_reader_yaml_open(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_error *ret_error)
{
	struct writing *writing = calloc(1, sizeof *writing);
	int r = writing == NULL ? -ENOMEM : catalog_reader_source_rewind(source);

	if (r == 0)
		r = catalog_reader_temporary_open(options->temporary_dir, &writing->json);
	if (r == 0 && yaml_parser_initialize(&writing->parser) == 0)
		r = -ENOMEM;
	if (r != 0)
		goto out;
	writing->source = source;
	writing->error = ret_error;
	yaml_parser_set_encoding(&writing->parser, YAML_UTF8_ENCODING);
	yaml_parser_set_input(&writing->parser, read_more, writing);
	r = convert(writing, options);
	yaml_parser_delete(&writing->parser);
	if (r == 0 && fflush(writing->json) != 0)
		r = -errno;
	if (r != 0)
		goto out;
	(void)fclose(source->file); /* only read */
	source->file = writing->json;
	source->total_bytes = (uint64_t)ftello(writing->json);
	writing->json = NULL;
	r = catalog_reader_source_decode(source, "UTF-8", NULL);
out:
	if (writing != NULL && writing->json != NULL)
		(void)fclose(writing->json); /* it goes away */
	free(writing);
	return r;
}

/* --- keys -------------------------------------------------------------------------------- */

int catalog_reader_yaml_report(void *arg, const struct catalog_reader_record *record)
{
	struct catalog_reader_yaml_keys *keys = arg;
	const struct catalog_value *extra = catalog_value_get(record->listing, "extra");
	struct catalog_reader_note note = {
		.kind = "column", .text = "key not recognised and kept under its own name"};

	if (keys->reported == NULL && (keys->reported = catalog_value_new_map()) == NULL)
		return -ENOMEM;
	for (size_t i = 0;
	     i < catalog_value_count(extra) && catalog_value_count(keys->reported) < REPORTED_MAX;
	     i++) {
		(void)catalog_value_at(extra, i, &note.name); /* only for the name */
		if (catalog_value_get(keys->reported, note.name) != NULL)
			continue;
		if (catalog_value_set(keys->reported, note.name, catalog_value_new_null()) != 0)
			return -ENOMEM;
		keys->options->noted(keys->options->noted_arg, &note);
	}
	return keys->each(keys->arg, record);
}

/* --- signs ------------------------------------------------------------------------------- */

/* Whether a line begins with a key of YAML: the cells of a table end with a delimiter. */
static bool has_key(const char *line)
{
	const char *end = line + strcspn(line, ":,;|\t\n");

	return *end == ':' && strchr(" \r\n", end[1]) != NULL &&
	       strspn(end + 1 + strspn(end + 1, " "), ",;|\t") == 0;
}

bool catalog_reader_yaml_is(const char *text)
{
	size_t keys = 0, lines = 0;

	for (size_t len; *text != '\0'; text += len + (text[len] == '\n')) {
		bool is_member = *text == '-' && strchr(" \r\n", text[1]) != NULL;
		bool is_key = has_key(is_member ? text + 1 : text);

		len = strcspn(text, "\n");
		lines += text[strspn(text, " \t\r")] != '\n';
		keys += is_key;
		if (!is_key && !is_member && strchr(" \t\r\n#%", *text) == NULL &&
		    strncmp(text, "---", 3) != 0 && text[len] == '\n')
			return false;
	}
	return keys > 0 && lines > 1;
}
