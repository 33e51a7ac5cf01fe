#include "tools/reader/catalogue.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/reader/core/files.h"
#include "catalog/reader/json/json.h"
#include "catalog/reader/reader.h"
#include "catalog/reader/header/property.h"
#include "catalog/reader/table/whole/table.h"
#include "node/reader/facts.h"
#include "node/reader/read.h"
#include "node/reader/records.h"
#include "tools/reader/channel.h"

#define FOUND 1 /* stops a trial */

/* The value of a listing at a path of "original", such as "/distribution/0/issued", or NULL. */
static const struct catalog_value *find(const struct catalog_value *value, const char *path)
{
	char key[100];

	while (value != NULL && *path == '/') {
		size_t len = strcspn(path + 1, "/");

		(void)snprintf(key, sizeof key, "%.*s", (int)len, path + 1);
		if (catalog_value_type(value) == CATALOG_VALUE_LIST) {
			size_t i = strtoul(key, NULL, 10);

			value = i < catalog_value_count(value) ? catalog_value_at(value, i, NULL)
							       : NULL;
		} else {
			value = catalog_value_get(value, key);
		}
		path += 1 + len;
	}
	return value;
}

/* Whether a repair changed more than the place of a text, or the space before a time. */
static bool is_correction(const struct catalog_value *listing, const char *path,
			  const struct catalog_value *original)
{
	const char *was = catalog_value_text(original),
		   *now = catalog_value_text(find(listing, path));
	const size_t date_len = strlen("2024-12-31");

	if (was == NULL || now == NULL)
		return true;
	if (strspn(was, "0123456789-") == date_len && was[date_len] == ' ' &&
	    strncmp(was, now, date_len) == 0 && now[date_len] == 'T')
		return strcmp(was + date_len + 1, now + date_len + 1) != 0;
	return strcmp(was, now) != 0;
}

/* Append the repairs of struct node_reader_record, except those that nobody needs to check. */
static int pack_repairs(const struct catalog_reader_record *record, struct catalog_buffer *repairs)
{
	const struct catalog_value *maps[] = {catalog_value_get(record->listing, "original"),
					      record->reported};
	struct catalog_value *pairs;
	int r = 0;

	if (catalog_value_type(maps[0]) != CATALOG_VALUE_MAP && maps[1] == NULL)
		return 0;
	pairs = catalog_map_check(&r, catalog_value_new_map());
	for (size_t k = 0; k < COUNT(maps); k++)
		for (size_t i = 0; r == 0 && catalog_value_type(maps[k]) == CATALOG_VALUE_MAP &&
				   i < catalog_value_count(maps[k]);
		     i++) {
			const char *path;
			const struct catalog_value *was = catalog_value_at(maps[k], i, &path);
			struct catalog_value *pair;

			if (!is_correction(record->listing, path, was))
				continue;
			pair = catalog_value_new_list();
			catalog_map_push(
				&r, pair,
				catalog_value_new_bool(find(record->listing, path) != NULL));
			catalog_map_push(&r, pair, catalog_value_clone(was));
			catalog_map_put(&r, pairs, path, pair);
		}
	if (r == 0)
		r = catalog_value_encode(pairs, repairs);
	catalog_value_free(pairs);
	if (repairs->len > (size_t)2 * CATALOG_LISTING_BYTES_MAX) /* no listing limits `reported` */
		repairs->len = 0;
	return r;
}

struct sender {
	struct catalog_buffer repairs;
	bool is_sample;
	uint64_t samples;
};

/* A catalog_reader_each. */
static int send_record(void *arg, const struct catalog_reader_record *record)
{
	struct sender *sender = arg;
	struct catalog_buffer *repairs = &sender->repairs;
	int r;

	repairs->len = 0;
	r = record->repairs > 0 ? pack_repairs(record, repairs) : 0;
	if (r == 0)
		r = node_reader_records_put(
			tools_channel_out(),
			&(struct node_reader_record){*record, catalog_buffer_span(repairs)});
	if (r == 0)
		r = tools_channel_drain();
	if (r == 0 && sender->is_sample && record->is_row && record->encoded.len > 0 &&
	    !record->is_repeat && record->hidden != CATALOG_READER_COPY &&
	    ++sender->samples >= NODE_READER_READ_SAMPLE_ROWS)
		return CATALOG_READER_TABLE_ENOUGH;
	return r;
}

static void put_cut(struct node_reader_out *out, const char *text)
{
	node_reader_wire_put_bytes(
		out, (struct catalog_span){(const uint8_t *)text,
					   strnlen(text, NODE_READER_READ_NOTE_BYTES_MAX)});
}

/* A catalog_reader_noted. */
static void send_note(void *arg, const struct catalog_reader_note *note)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_NOTE);

	(void)arg;
	put_cut(out, note->kind);
	put_cut(out, note->name);
	put_cut(out, note->text);
	put_cut(out, note->code != NULL ? note->code : "");
	(void)tools_channel_end(); /* a lasting failure shows at the next record */
}

/* A catalog_reader_described. */
static void send_fact(void *arg, const struct catalog_reader_fact *fact)
{
	(void)arg;
	if (node_reader_facts_put(tools_channel_out(), fact) == 0)
		(void)tools_channel_drain(); /* as above */
}

/* A catalog_reader_counted. */
static void send_counts(void *arg, const char *format, const struct catalog_input_counts *rest)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_RESULT);

	(void)arg;
	node_reader_wire_put_text(out, format);
	for (size_t unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		node_reader_wire_put_number(out, rest->totals[unit]);
		for (size_t i = 0; i < CATALOG_INPUT_OUTCOMES; i++)
			node_reader_wire_put_number(out, rest->outcomes[unit][i]);
	}
	(void)tools_channel_end(); /* as above */
}

/* A catalog_reader_progress. */
static void send_progress(void *arg, uint64_t done_bytes, uint64_t total_bytes)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_PROGRESS);

	(void)arg;
	node_reader_wire_put_number(out, done_bytes);
	node_reader_wire_put_number(out, total_bytes);
	if (tools_channel_end() == 0)
		(void)tools_channel_flush(); /* as above */
}

/* options->is_published: ask the parent. */
static int ask_published(void *arg, const struct catalog_reader_record *record)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_QUESTION);
	struct catalog_buffer buffer = {0};
	struct node_reader_in in;
	int file, r;

	(void)arg;
	node_reader_wire_put_text(out, record->id);
	node_reader_wire_put_bytes(out, record->encoded);
	r = tools_channel_end();
	if (r == 0)
		r = tools_channel_flush();
	if (r == 0)
		r = tools_channel_receive(&buffer, &in, &file);
	if (r == 0)
		r = node_reader_wire_flag(&in);
	catalog_buffer_close(&buffer);
	return r;
}

/* --- the format of a request's body ---------------------------------------------------------- */

/* A catalog_reader_each: stops at the first record that was understood. */
static int find_named(void *arg, const struct catalog_reader_record *record)
{
	(void)arg;
	return record->id != NULL ? FOUND : 0;
}

static bool is_readable_as(enum catalog_reader_format format,
			   const struct catalog_reader_options *options)
{
	struct catalog_reader_options trial = *options;
	struct catalog_reader_error error;

	trial.format = format;
	return catalog_reader_read("-", &trial, find_named, NULL, &error) == FOUND;
}

static int find_array(void *arg, const char *path)
{
	(void)arg;
	(void)path;
	return FOUND;
}

/* A record that spans lines is a document, such as a Data Package. */
static int check_line(void *arg, const struct catalog_reader_json_item *item)
{
	size_t *count = arg;

	if (item->text.len > 0 && item->text.bytes[item->text.len - 1] == '}' &&
	    memchr(item->text.bytes, '\n', item->text.len) != NULL)
		return FOUND;
	++*count;
	return 0;
}

/* Whether the file is uncompressed JSON with one object on each line. */
static bool is_json_lines(void)
{
	size_t count = 0;
	const struct catalog_reader_json_found found = {
		.record = check_line, .array = find_array, .arg = &count};
	struct catalog_reader_source source;
	struct catalog_reader_error error;
	int r = catalog_reader_source_open("-", NULL, &source);

	if (r != 0)
		return false;
	r = catalog_reader_json_scan(&source, &found, &error);
	catalog_reader_source_close(&source);
	return r != FOUND && count > 0;
}

/* JSON lines are never taken for another format, however wrong they are: their sender expects
 * rejections, not listings made of whatever members the lines have. */
static enum catalog_reader_format format_of_body(const struct catalog_reader_options *options)
{
	return is_readable_as(CATALOG_READER_NATIVE, options) || is_json_lines()
		       ? CATALOG_READER_NATIVE
		       : CATALOG_READER_AUTO;
}

/* --- requests -------------------------------------------------------------------------------- */

int tools_catalogue_begin(struct tools_request *request)
{
	catalog_reader_files_free(request->files);
	request->files = NULL;
	return catalog_reader_files_new(&request->files);
}

int tools_catalogue_read(struct tools_request *request)
{
	uint64_t role = node_reader_wire_number(&request->in, NODE_READER_READ_SAMPLE);
	uint64_t wants = node_reader_wire_number(&request->in, NODE_READER_READ_WANTS_ALL);
	struct catalog_reader_options options;
	struct sender sender = {.is_sample = role == NODE_READER_READ_SAMPLE};
	const char **maps = NULL;
	int r = role != NODE_READER_READ_BODY && request->files == NULL
			? -EINVAL
			: node_reader_records_take_options(&request->in, &options, &maps);

	if (r != 0)
		return r;
	if (role == NODE_READER_READ_BODY || role == NODE_READER_READ_BODY_AHEAD)
		options.format = format_of_body(&options);
	options.files = request->files;
	options.compiled = &request->compiled;
	options.described = (wants & NODE_READER_READ_WANTS_FACTS) != 0 ? send_fact : NULL;
	if (role == NODE_READER_READ_AHEAD || role == NODE_READER_READ_BODY_AHEAD) {
		/* Reading the file reports its errors. */
		(void)catalog_reader_read("-", &options, NULL, NULL,
					  &(struct catalog_reader_error){0});
		free(maps);
		return 0;
	}
	options.noted = send_note;
	options.progress = (wants & NODE_READER_READ_WANTS_PROGRESS) != 0 ? send_progress : NULL;
	options.counted = (wants & NODE_READER_READ_WANTS_COUNTS) != 0 ? send_counts : NULL;
	if ((wants & NODE_READER_READ_WANTS_QUESTIONS) != 0)
		options.is_published = ask_published;
	r = catalog_reader_read("-", &options, send_record, &sender, &request->error);
	if (r == 0 && role == NODE_READER_READ_PAGE)
		catalog_reader_files_exempt(request->files);
	catalog_buffer_close(&sender.repairs);
	free(maps);
	return r;
}

int tools_catalogue_has(struct tools_request *request)
{
	const char *id = node_reader_wire_text(&request->in, SIZE_MAX);

	if (request->files == NULL)
		return -EINVAL;
	return tools_channel_numbers(&(uint64_t){catalog_reader_files_has(request->files, id)}, 1);
}

int tools_catalogue_whole(struct tools_request *request)
{
	uint64_t numbers[3];

	if (request->files == NULL)
		return -EINVAL;
	numbers[0] = catalog_reader_files_are_whole(request->files, &numbers[1], &numbers[2]);
	return tools_channel_numbers(numbers, 3);
}

int tools_catalogue_property(struct tools_request *request)
{
	const char *name = node_reader_wire_text(&request->in, SIZE_MAX);
	struct catalog_reader_header header;

	catalog_reader_property_read_mapped(name, &header);
	return tools_channel_numbers(&(uint64_t){header.property != NULL}, 1);
}
