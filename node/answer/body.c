#include "node/answer/body.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/format/spool/duplicates.h"
#include "catalog/model/id.h"
#include "catalog/reader/core/fact.h"
#include "node/reader/records.h"

#define LINE_BYTES_MAX ((size_t)1024 * 1024) /* as for PUT; longer lines go to the reader */
#define CHECK_WAIT_MS  5000

/* --- plain lines ----------------------------------------------------------------------------- */

/* Whether a line has a valid listing, and otherwise only scalars: the reader would look for records
 * in an array. */
static bool is_plain(const struct catalog_value *line)
{
	const struct catalog_value *listing = catalog_value_get(line, "listing");

	if (listing == NULL || catalog_listing_check(listing, NULL) != 0)
		return false;
	for (size_t i = 0; i < catalog_value_count(line); i++) {
		const struct catalog_value *member = catalog_value_at(line, i, NULL);

		if (member != listing && (catalog_value_type(member) == CATALOG_VALUE_LIST ||
					  catalog_value_type(member) == CATALOG_VALUE_MAP))
			return false;
	}
	return true;
}

struct lines {
	struct node_reader_out records; /* as the reader would send them */
	struct catalog_reader_duplicates ids;
	struct catalog_buffer encoded; /* of the current listing */
	struct catalog_input_counts input_counts;
	uint64_t count, number; /* of records; of the current line */
};

/* Returns 0, -ENOMEM, or another error if the line is not plain. */
static int add_line(struct lines *lines, struct catalog_span text)
{
	char id[CATALOG_ID_BYTES_MAX + 1], place[64];
	struct catalog_reader_record record = {.place = place,
					       .id = id,
					       .has_identifier = true,
					       .is_stated = true,
					       .is_export = true};
	struct catalog_value *line = NULL;
	int r = text.len > LINE_BYTES_MAX ? -E2BIG : catalog_json_read(text, &line, NULL);
	const char *name = catalog_value_text(catalog_value_get(line, "id"));

	if (r == 0 && (name == NULL || !is_plain(line) || catalog_id_make(name, id) != 0 ||
		       catalog_reader_duplicates_has_any(&lines->ids, id)))
		r = -EBADMSG;
	lines->encoded.len = 0;
	if (r == 0)
		r = catalog_value_encode(catalog_value_get(line, "listing"), &lines->encoded);
	record.files = catalog_input_counts_files(catalog_value_get(line, "listing"));
	catalog_value_free(line);
	if (r == 0)
		r = catalog_reader_duplicates_add(&lines->ids, id);
	if (r != 0)
		return r;
	(void)snprintf(place, sizeof place, "record %" PRIu64 " (line %" PRIu64 ")", ++lines->count,
		       lines->number); /* it fits */
	record.encoded = catalog_buffer_span(&lines->encoded);
	lines->input_counts.totals[CATALOG_INPUT_RECORDS]++;
	lines->input_counts.totals[CATALOG_INPUT_FILES] += record.files;
	return node_reader_records_put(&lines->records, &(struct node_reader_record){.it = record});
}

bool node_body_convert(struct catalog_span body, struct node_body_lines *ret_lines)
{
	struct lines lines = {0};
	int r = 0;

	while (r == 0 && body.len > 0) {
		const uint8_t *end = memchr(body.bytes, '\n', body.len);
		size_t len = end != NULL ? (size_t)(end - body.bytes) + 1 : body.len;

		lines.number++;
		if (body.bytes[0] != '\n' && (len != 2 || memcmp(body.bytes, "\r\n", 2) != 0))
			r = add_line(&lines, (struct catalog_span){body.bytes, len});
		body = (struct catalog_span){body.bytes + len, body.len - len};
	}
	catalog_reader_duplicates_close(&lines.ids);
	catalog_buffer_close(&lines.encoded);
	if (r == 0)
		*ret_lines = (struct node_body_lines){lines.records.bytes, lines.input_counts};
	else
		catalog_buffer_close(&lines.records.bytes);
	return r == 0;
}

static int replay(struct catalog_span records, node_reader_read_each each, void *arg)
{
	int r = 0;

	while (r == 0 && records.len > 0) {
		struct node_reader_record record;
		struct catalog_problem problem;
		struct node_reader_in in;
		size_t len;

		r = node_reader_wire_open(records, &in, &len);
		if (r == 0)
			r = node_reader_records_take(&in, &record, &problem);
		if (r != 0)
			return r;
		r = each(arg, &record.it, NULL);
		records = (struct catalog_span){records.bytes + len, records.len - len};
	}
	return r;
}

int node_body_replay(const struct node_body_lines *lines,
		     const struct catalog_reader_options *options, node_reader_read_each each,
		     void *arg)
{
	int r = each != NULL ? replay(catalog_buffer_span(&lines->records), each, arg) : 0;

	if (options->described != NULL)
		options->described(options->described_arg,
				   &(struct catalog_reader_fact){.kind = CATALOG_READER_FACT_FORMAT,
								 .name = "native"});
	if (each != NULL && options->counted != NULL)
		options->counted(options->counted_arg, "native", &lines->input_counts);
	return r;
}

/* --- the reader ------------------------------------------------------------------------------ */

int node_body_check_reader(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error)
{
	const struct node_reader_options limits = {.wait_ms = CHECK_WAIT_MS};
	struct node_reader *reader = NULL;
	struct node_error why = {0};
	struct catalog_value *fields;
	int r = node_reader_new(&limits, &reader);

	(void)options;
	(void)request; /* it has no fields */
	if (r != 0)
		return node_error_set(ret_error, r, "out of memory");
	r = node_reader_check(reader, &why);
	node_reader_free(reader);
	fields = catalog_map_new();
	catalog_map_text(&fields, "state",
			 r == 0          ? "confined"
			 : r == -ENOTSUP ? "unconfined"
					 : "failed");
	catalog_map_text(&fields, "problem", why.text);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
