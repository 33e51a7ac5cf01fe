#include "node/reader/read.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/model/id.h"
#include "node/reader/facts.h"
#include "node/reader/records.h"

#define FORMAT_BYTES_MAX 40

struct reading {
	struct node_reader *reader;
	const struct catalog_reader_options *options;
	node_reader_read_each each;
	void *arg;
	size_t note_count, fact_count, question_count, row_count;
	bool is_counted;
	struct node_reader_read_tape *tape; /* NULL: the responses are not recorded */
	struct node_error *error;
};

static int take_record(struct reading *reading, struct node_reader_in *in)
{
	struct catalog_value *repairs = NULL;
	struct node_reader_record record;
	struct catalog_problem problem;
	int r = node_reader_records_take(in, &record, &problem);

	if (r == 0 && record.repairs.len > 0)
		r = catalog_value_decode(record.repairs, &repairs);
	if (r == -ENOMEM)
		return node_error_set(reading->error, r, "out of memory");
	if (r != 0) {
		in->is_bad = true;
		return 0;
	}
	reading->row_count += record.it.is_row;
	r = reading->each(reading->arg, &record.it, repairs);
	catalog_value_free(repairs);
	return r;
}

static void take_note(struct reading *reading, struct node_reader_in *in)
{
	const struct catalog_reader_options *options = reading->options;
	struct catalog_reader_note note;

	note.kind = node_reader_wire_text(in, NODE_READER_READ_NOTE_BYTES_MAX);
	note.name = node_reader_wire_text(in, NODE_READER_READ_NOTE_BYTES_MAX);
	note.text = node_reader_wire_text(in, NODE_READER_READ_NOTE_BYTES_MAX);
	note.code = node_reader_wire_text(in, NODE_READER_READ_NOTE_BYTES_MAX);
	if (node_reader_wire_is_done(in) && options->noted != NULL &&
	    reading->note_count++ < NODE_READER_READ_NOTES_MAX)
		options->noted(options->noted_arg, &note);
}

static void take_fact(struct reading *reading, struct node_reader_in *in)
{
	const struct catalog_reader_options *options = reading->options;
	struct catalog_reader_fact fact;

	if (node_reader_facts_take(in, &fact) == 0 &&
	    reading->fact_count++ < NODE_READER_READ_FACTS_MAX)
		options->described(options->described_arg, &fact);
}

static void take_counts(struct reading *reading, struct node_reader_in *in)
{
	const char *format = node_reader_wire_text(in, FORMAT_BYTES_MAX);
	struct catalog_input_counts rest;

	for (size_t unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		rest.totals[unit] = node_reader_wire_number(in, UINT32_MAX);
		for (size_t i = 0; i < CATALOG_INPUT_OUTCOMES; i++)
			rest.outcomes[unit][i] = node_reader_wire_number(in, UINT32_MAX);
	}
	in->is_bad |= reading->is_counted || !catalog_utf8_is_text(format, strlen(format), false);
	reading->is_counted = true;
	if (node_reader_wire_is_done(in))
		reading->options->counted(reading->options->counted_arg, format, &rest);
}

static void take_progress(const struct catalog_reader_options *options, struct node_reader_in *in)
{
	uint64_t done_bytes = node_reader_wire_number(in, INT64_MAX);
	uint64_t total_bytes = node_reader_wire_number(in, INT64_MAX);

	if (node_reader_wire_is_done(in) && options->progress != NULL)
		options->progress(options->progress_arg, done_bytes, total_bytes);
}

static int take_question(struct reading *reading, struct node_reader_in *in)
{
	const struct catalog_reader_options *options = reading->options;
	struct catalog_reader_record record = {.place = ""};
	int r = 0;

	record.id = node_reader_wire_text(in, CATALOG_ID_BYTES_MAX);
	record.encoded = node_reader_wire_bytes(in, CATALOG_LISTING_BYTES_MAX);
	in->is_bad |= catalog_id_check(record.id) != 0;
	if (!node_reader_wire_is_done(in))
		return 0;
	if (reading->question_count++ < NODE_READER_READ_QUESTIONS_MAX)
		r = options->is_published(options->is_published_arg, &record);
	if (r < 0)
		return r;
	node_reader_answer(reading->reader, r > 0);
	return 0;
}

/* Append a message of which no field has been taken, or stop recording. */
static void record_message(struct reading *reading, const struct node_reader_in *in)
{
	struct catalog_buffer *responses = &reading->tape->responses;
	size_t len = NODE_READER_WIRE_HEADER_BYTES + in->rest.len;

	if (responses->len + len <= NODE_READER_READ_TAPE_BYTES_MAX &&
	    catalog_buffer_append(responses, in->rest.bytes - NODE_READER_WIRE_HEADER_BYTES, len) ==
		    0)
		return;
	catalog_buffer_close(responses);
	reading->tape = NULL;
}

/* A node_reader_response. */
static int take(void *arg, struct node_reader_in *in)
{
	struct reading *reading = arg;

	if (reading->tape != NULL)
		record_message(reading, in);
	if (in->type == NODE_READER_RECORD)
		return take_record(reading, in);
	if (in->type == NODE_READER_QUESTION && reading->options->is_published != NULL)
		return take_question(reading, in);
	if (in->type == NODE_READER_NOTE)
		take_note(reading, in);
	else if (in->type == NODE_READER_PROGRESS)
		take_progress(reading->options, in);
	else if (in->type == NODE_READER_ITEM && reading->options->described != NULL)
		take_fact(reading, in);
	else if (in->type == NODE_READER_RESULT && reading->options->counted != NULL)
		take_counts(reading, in);
	return 0;
}

int node_reader_read_begin(struct node_reader *reader, struct node_error *ret_error)
{
	(void)node_reader_request(reader, NODE_READER_BEGIN); /* it has no fields */
	return node_reader_call(reader, -1, NULL, NULL, ret_error);
}

static void put_request(struct node_reader_out *request, enum node_reader_read_role role,
			const struct catalog_reader_options *options)
{
	node_reader_wire_put_number(request, role);
	node_reader_wire_put_number(
		request,
		(options->progress != NULL ? NODE_READER_READ_WANTS_PROGRESS : 0) |
			(options->described != NULL ? NODE_READER_READ_WANTS_FACTS : 0) |
			(options->counted != NULL ? NODE_READER_READ_WANTS_COUNTS : 0) |
			(options->is_published != NULL ? NODE_READER_READ_WANTS_QUESTIONS : 0));
	node_reader_records_put_options(request, options);
}

int node_reader_read_file(struct node_reader *reader, int file, enum node_reader_read_role role,
			  const struct catalog_reader_options *options, node_reader_read_each each,
			  void *arg, struct node_error *ret_error)
{
	struct reading reading = {
		.reader = reader, .options = options, .each = each, .arg = arg, .error = ret_error};

	put_request(node_reader_request(reader, NODE_READER_READ), role, options);
	return node_reader_call(reader, file, take, &reading, ret_error);
}

/* The responses were checked when they were recorded. */
static int replay(struct reading *reading, struct catalog_span rest)
{
	struct node_reader_in in;
	size_t len;
	int r = 0;

	for (; r == 0 && node_reader_wire_open(rest, &in, &len) == 0; rest.len -= len) {
		r = take(reading, &in);
		rest.bytes += len;
	}
	return r;
}

int node_reader_read_taped(struct node_reader *reader, int file, enum node_reader_read_role role,
			   const struct catalog_reader_options *options, node_reader_read_each each,
			   void *arg, struct node_reader_read_tape *tape,
			   struct node_error *ret_error)
{
	struct reading reading = {
		.reader = reader, .options = options, .each = each, .arg = arg, .error = ret_error};
	struct node_reader_out request = {0};
	int r;

	assert(options->is_published == NULL);
	put_request(&request, NODE_READER_READ_FILE, options);
	if (tape->is_complete && request.error == 0 && request.bytes.len == tape->request.len &&
	    memcmp(request.bytes.bytes, tape->request.bytes, request.bytes.len) == 0) {
		catalog_buffer_close(&request.bytes);
		return replay(&reading, catalog_buffer_span(&tape->responses));
	}
	node_reader_read_tape_close(tape);
	tape->request = request.bytes;
	reading.tape = request.error == 0 ? tape : NULL;
	r = node_reader_read_begin(reader, ret_error);
	if (r != 0)
		return r;
	put_request(node_reader_request(reader, NODE_READER_READ), role, options);
	r = node_reader_call(reader, file, take, &reading, ret_error);
	if (r == 0)
		r = node_reader_read_extent(reader, &tape->extent, ret_error);
	tape->is_complete =
		r == 0 && reading.tape != NULL &&
		(role == NODE_READER_READ_FILE || reading.row_count < NODE_READER_READ_SAMPLE_ROWS);
	return r;
}

void node_reader_read_tape_close(struct node_reader_read_tape *tape)
{
	catalog_buffer_close(&tape->request);
	catalog_buffer_close(&tape->responses);
	*tape = (struct node_reader_read_tape){0};
}

static int call_for_flag(struct node_reader *reader, enum node_reader_type type, const char *text,
			 bool *ret_flag, struct node_error *error)
{
	uint64_t flag;
	int r;

	node_reader_wire_put_text(node_reader_request(reader, type), text);
	r = node_reader_call_for_numbers(reader, -1, &flag, 1, error);
	if (r == 0)
		*ret_flag = flag != 0;
	return r;
}

int node_reader_read_has(struct node_reader *reader, const char *id, bool *ret_has,
			 struct node_error *ret_error)
{
	return call_for_flag(reader, NODE_READER_HAS, id, ret_has, ret_error);
}

int node_reader_read_extent(struct node_reader *reader, struct node_reader_read_extent *ret_extent,
			    struct node_error *ret_error)
{
	uint64_t numbers[3];
	int r;

	(void)node_reader_request(reader, NODE_READER_WHOLE); /* it has no fields */
	r = node_reader_call_for_numbers(reader, -1, numbers, 3, ret_error);
	if (r == 0)
		*ret_extent =
			(struct node_reader_read_extent){numbers[0] != 0, numbers[1], numbers[2]};
	return r;
}

int node_reader_read_knows(struct node_reader *reader, const char *property, bool *ret_knows,
			   struct node_error *ret_error)
{
	return call_for_flag(reader, NODE_READER_PROPERTY, property, ret_knows, ret_error);
}
