/* CSV is sent as NODE_READER_PROFILE_STREAM, ITEMs with pieces of the file, and DONE.  A workbook
 * is the file of NODE_READER_PROFILE_WORKBOOK.  Both requests have the confirmed header.  The
 * response is one RESULT: the outcome, the row count, the columns, the dialect, the candidates and
 * the rest of the table's description.  If a workbook's request also names a sheet, or "", each
 * sheet's rows come first, as in cells.h, and end with a NOTE.
 */
#include "node/reader/profile.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/format/spool/temporary.h"
#include "node/temporary.h"

#define MAGIC_BYTES   NODE_READER_PROFILE_MAGIC_BYTES
#define MESSAGE_BYTES ((size_t)64 * 1024) /* several fit in the socket's buffer */

struct node_reader_profile {
	struct node_reader *reader;
	struct catalog_reader_result_header confirmed;
	const struct node_reader_profile_visitor *visitor;
	uint8_t magic[MAGIC_BYTES];
	uint64_t len;                  /* of the file so far */
	struct node_reader_out *items; /* the open message, while CSV is being sent */
	FILE *workbook;
	int failure;
	struct node_error error;
	bool has_result;
	struct node_reader_profile_result result;
	struct catalog_value *table; /* of result */
	char names[NODE_READER_PROFILE_NAMES_BYTES];
};

static const char *const types[CATALOG_READER_RESULT_TYPE_COUNT] = {
	[CATALOG_READER_RESULT_STRING] = "string", [CATALOG_READER_RESULT_INTEGER] = "integer",
	[CATALOG_READER_RESULT_NUMBER] = "number", [CATALOG_READER_RESULT_BOOLEAN] = "boolean",
	[CATALOG_READER_RESULT_DATE] = "date",     [CATALOG_READER_RESULT_DATETIME] = "datetime",
};

static const char *const hints[CATALOG_READER_RESULT_HINT_COUNT] = {
	[CATALOG_READER_RESULT_NO_HINT] = "",       [CATALOG_READER_RESULT_INTEGERS] = "integer",
	[CATALOG_READER_RESULT_NUMBERS] = "number", [CATALOG_READER_RESULT_FRAGILE] = "fragile",
	[CATALOG_READER_RESULT_MIXED] = "mixed",
};

static const char *const flaws[CATALOG_READER_RESULT_FLAW_COUNT] = {
	[CATALOG_READER_RESULT_TITLE_ROWS] = "title_rows",
	[CATALOG_READER_RESULT_WIDTH] = "width",
	[CATALOG_READER_RESULT_EXTRA_CELLS] = "extra_cells",
	[CATALOG_READER_RESULT_ERROR_CELLS] = "error_cells",
	[CATALOG_READER_RESULT_SHEETS] = "sheets",
};

static const char *const reasons[CATALOG_READER_RESULT_OUTCOME_COUNT] = {
	[CATALOG_READER_RESULT_NO_HEADER] = "no row is clearly a header",
	[CATALOG_READER_RESULT_TOO_WIDE] =
		"the table exceeds the limit of 500 columns or 16 KiB of column names",
	[CATALOG_READER_RESULT_NO_TABLE] = "the file does not contain a table",
	[CATALOG_READER_RESULT_OPEN_QUOTE] = "a quotation mark is never closed",
	[CATALOG_READER_RESULT_BAD_WORKBOOK] = "the file is not a readable workbook",
};

int node_reader_profile_new(struct node_reader *reader, struct node_reader_profile **ret_profile)
{
	struct node_reader_profile *profile = calloc(1, sizeof *profile);

	if (profile == NULL)
		return -ENOMEM;
	profile->reader = reader;
	*ret_profile = profile;
	return 0;
}

void node_reader_profile_confirm(struct node_reader_profile *profile,
				 const struct catalog_reader_result_header *header)
{
	profile->confirmed = *header;
}

void node_reader_profile_visit(struct node_reader_profile *profile,
			       const struct node_reader_profile_visitor *visitor)
{
	profile->visitor = visitor;
}

void node_reader_profile_free(struct node_reader_profile *profile)
{
	if (profile == NULL)
		return;
	if (profile->items != NULL) /* the process is waiting for more */
		node_reader_cancel(profile->reader);
	if (profile->workbook != NULL)
		(void)fclose(profile->workbook); /* it is discarded */
	catalog_value_free(profile->table);
	free(profile);
}

/* --- sending --------------------------------------------------------------------------------- */

/* Send the open message, and begin an ITEM. */
static void post(struct node_reader_profile *profile)
{
	profile->failure = node_reader_post(profile->reader, &profile->error);
	profile->items = profile->failure == 0
				 ? node_reader_request(profile->reader, NODE_READER_ITEM)
				 : NULL;
}

static void pass_on(struct node_reader_profile *profile, struct catalog_span bytes)
{
	if (profile->failure != 0)
		return;
	if (profile->workbook != NULL && profile->len <= NODE_READER_PROFILE_WORKBOOK_BYTES &&
	    fwrite(bytes.bytes, 1, bytes.len, profile->workbook) != bytes.len)
		profile->failure = node_temporary_failed(&profile->error, -errno);
	while (profile->items != NULL && bytes.len > 0) {
		size_t len = bytes.len < MESSAGE_BYTES ? bytes.len : MESSAGE_BYTES;

		node_reader_wire_put_bytes(profile->items, (struct catalog_span){bytes.bytes, len});
		if (profile->items->bytes.len >= MESSAGE_BYTES)
			post(profile);
		bytes = (struct catalog_span){bytes.bytes + len, bytes.len - len};
	}
}

static void request(struct node_reader_profile *profile, enum node_reader_type type)
{
	struct node_reader_out *out = node_reader_request(profile->reader, type);

	if (type == NODE_READER_DONE)
		return;
	node_reader_wire_put_number(out, profile->confirmed.row);
	node_reader_wire_put_text(out, profile->confirmed.digest);
	if (type == NODE_READER_PROFILE_WORKBOOK && profile->visitor != NULL) {
		node_reader_wire_put_text(out, profile->visitor->wanted);
		node_reader_wire_put_number(out, profile->visitor->lists_members);
	}
}

/* Workbooks are ZIP or OLE2 files. */
bool node_reader_profile_is_workbook(const uint8_t magic[MAGIC_BYTES])
{
	return memcmp(magic, "PK\x03\x04", MAGIC_BYTES) == 0 ||
	       memcmp(magic, "\xd0\xcf\x11\xe0", MAGIC_BYTES) == 0;
}

static void begin(struct node_reader_profile *profile)
{
	if (node_reader_profile_is_workbook(profile->magic) ||
	    (profile->visitor != NULL && profile->visitor->tries_xml)) {
		int r = catalog_reader_temporary_open(NULL, &profile->workbook);

		profile->failure = r != 0 ? node_temporary_failed(&profile->error, r) : 0;
	} else {
		request(profile, NODE_READER_PROFILE_STREAM);
		post(profile);
	}
	pass_on(profile, (struct catalog_span){profile->magic, (size_t)profile->len});
}

void node_reader_profile_feed(struct node_reader_profile *profile, struct catalog_span bytes)
{
	while (profile->len < MAGIC_BYTES && bytes.len > 0) {
		profile->magic[profile->len++] = *bytes.bytes;
		bytes = (struct catalog_span){bytes.bytes + 1, bytes.len - 1};
		if (profile->len == MAGIC_BYTES)
			begin(profile);
	}
	profile->len += bytes.len;
	if (bytes.len > 0)
		pass_on(profile, bytes);
}

/* --- the result ------------------------------------------------------------------------------ */

static bool is_new_name(const struct node_reader_profile_result *result, const char *name)
{
	for (size_t i = 0; i < result->column_count; i++)
		if (strcmp(result->columns[i].name, name) == 0)
			return false;
	return name[0] != '\0' && catalog_utf8_is_text(name, strlen(name), false);
}

static void take_columns(struct node_reader_profile *profile, struct node_reader_in *in,
			 size_t count)
{
	struct node_reader_profile_result *result = &profile->result;

	for (size_t used = 0; !in->is_bad && result->column_count < count;) {
		const char *name = node_reader_wire_text(in, NODE_READER_PROFILE_NAME_BYTES_MAX);
		uint64_t type = node_reader_wire_number(in, CATALOG_READER_RESULT_TYPE_COUNT - 1);
		size_t size = strlen(name) + 1;

		in->is_bad |= size > sizeof profile->names - used || !is_new_name(result, name);
		if (in->is_bad)
			return;
		memcpy(profile->names + used, name, size);
		result->columns[result->column_count++] =
			(struct node_reader_profile_column){profile->names + used, types[type]};
		used += size;
	}
}

static void take_word(struct node_reader_in *in, const char *allowed, char *ret_word, size_t room)
{
	node_reader_wire_copy(in, ret_word, room);
	in->is_bad |= ret_word[strspn(ret_word, allowed)] != '\0';
}

static void take_layout(struct node_reader_profile_result *result, struct node_reader_in *in)
{
	struct catalog_dialect *dialect = &result->dialect;

	take_word(in, CATALOG_DIALECT_DELIMITERS, dialect->delimiter, sizeof dialect->delimiter);
	take_word(in, CATALOG_DIALECT_DECIMALS, dialect->decimal, sizeof dialect->decimal);
	take_word(in, CATALOG_DIALECT_ENCODING_CHARS, dialect->encoding, sizeof dialect->encoding);
	dialect->header_row = (uint32_t)node_reader_wire_number(in, INT32_MAX);
	result->candidate_count =
		(size_t)node_reader_wire_number(in, CATALOG_READER_RESULT_CANDIDATES_MAX);
	for (size_t i = 0; i < result->candidate_count; i++) {
		struct catalog_reader_result_candidate *one = &result->candidates[i];

		one->header.row = (uint32_t)node_reader_wire_number(in, INT32_MAX);
		take_word(in, "0123456789abcdef", one->header.digest, sizeof one->header.digest);
		node_reader_wire_copy(in, one->text, sizeof one->text);
		in->is_bad |= !catalog_utf8_is_text(one->text, strlen(one->text), false);
	}
}

static const char *take_heading(struct node_reader_in *in)
{
	const char *text = node_reader_wire_text(in, NODE_READER_PROFILE_NAME_BYTES_MAX);

	in->is_bad |= !catalog_reader_result_is_heading(text);
	return in->is_bad ? "" : text;
}

/* Set a field of the table to list, or free the list if it has only the default values. */
static void keep_list(int *error, struct catalog_value *table, const char *key,
		      struct catalog_value *list, bool is_needed)
{
	if (is_needed)
		catalog_map_put(error, table, key, list);
	else
		catalog_value_free(list);
}

static int take_lists(const struct node_reader_profile_result *result, struct node_reader_in *in,
		      struct catalog_value *table)
{
	size_t count = (size_t)node_reader_wire_number(
		in, result->column_count > 0 ? NODE_READER_PROFILE_COLUMNS_MAX : 0);
	struct catalog_value *list = catalog_value_new_list();
	bool is_needed = count != result->column_count;
	int r = 0;

	for (size_t i = 0; i < count; i++) {
		const char *heading = take_heading(in);

		is_needed = is_needed || strcmp(heading, result->columns[i].name) != 0;
		catalog_map_push(&r, list, catalog_value_new_string(heading));
	}
	keep_list(&r, table, "headings", list, is_needed);
	list = catalog_value_new_list();
	is_needed = false;
	for (size_t i = 0; i < result->column_count; i++) {
		uint64_t hint = node_reader_wire_number(in, CATALOG_READER_RESULT_HINT_COUNT - 1);

		is_needed |= hint != CATALOG_READER_RESULT_NO_HINT;
		catalog_map_push(&r, list, catalog_value_new_string(hints[hint]));
	}
	keep_list(&r, table, "hints", list, is_needed);
	return r;
}

static int take_table(struct node_reader_profile *profile, struct node_reader_in *in)
{
	char format[sizeof((struct catalog_reader_result *)NULL)->format] = "";
	const char *sheet;

	take_word(in, CATALOG_DIALECT_ENCODING_CHARS, format, sizeof format);
	sheet = take_heading(in);
	catalog_value_free(profile->table); /* of an earlier result, which is an error */
	profile->table = catalog_map_new();
	catalog_map_text(&profile->table, "format", in->is_bad ? "" : format);
	catalog_map_optional(&profile->table, "sheet", sheet[0] != '\0' ? sheet : NULL);
	for (size_t i = 0; i < CATALOG_READER_RESULT_FLAW_COUNT; i++) {
		uint64_t count = node_reader_wire_number(in, INT64_MAX);

		if (count > 0)
			catalog_map_count(&profile->table, flaws[i], count);
	}
	profile->result.table = format[0] != '\0' ? profile->table : NULL;
	return profile->table == NULL ? -ENOMEM : take_lists(&profile->result, in, profile->table);
}

static int take_result(struct node_reader_profile *profile, struct node_reader_in *in)
{
	struct node_reader_profile_result *result = &profile->result;
	uint64_t outcome = node_reader_wire_number(in, CATALOG_READER_RESULT_OUTCOME_COUNT - 1);
	/* A row of CSV takes at least one byte; a workbook is compressed. */
	uint64_t rows_max = profile->workbook != NULL ? UINT32_MAX : profile->len;
	size_t count;

	result->reason = reasons[outcome];
	result->has_rows = outcome == CATALOG_READER_RESULT_COMPLETE;
	result->row_count = node_reader_wire_number(in, result->has_rows ? rows_max : 0);
	count = (size_t)node_reader_wire_number(in, NODE_READER_PROFILE_COLUMNS_MAX);
	in->is_bad |= in->type != NODE_READER_RESULT || profile->has_result ||
		      (count > 0) != (outcome == CATALOG_READER_RESULT_COMPLETE);
	profile->has_result = true;
	take_columns(profile, in, count);
	take_layout(result, in);
	return take_table(profile, in);
}

/* A node_reader_response.  node_reader_call() reports a message that is marked as bad. */
static int take_response(void *arg, struct node_reader_in *in)
{
	const struct node_reader_profile_visitor *visitor =
		((struct node_reader_profile *)arg)->visitor;
	struct catalog_reader_result_sheet sheet;
	struct node_reader_cells_row row;

	if (visitor != NULL && in->type == NODE_READER_ITEM)
		return node_reader_cells_take(in, &row) == 0 ? visitor->row(visitor->arg, &row) : 0;
	if (visitor == NULL || in->type != NODE_READER_NOTE)
		return take_result(arg, in);
	(void)snprintf(sheet.name, sizeof sheet.name, "%s", take_heading(in)); /* it fits */
	sheet.is_hidden = node_reader_wire_flag(in);
	sheet.is_described = node_reader_wire_flag(in);
	sheet.is_unread = node_reader_wire_flag(in);
	sheet.has_other_data = node_reader_wire_flag(in);
	sheet.hidden_rows = node_reader_wire_number(in, INT64_MAX);
	sheet.hidden_columns = node_reader_wire_number(in, INT64_MAX);
	sheet.hidden_cells = node_reader_wire_number(in, INT64_MAX);
	sheet.comments = node_reader_wire_number(in, INT64_MAX);
	return node_reader_wire_is_done(in) ? visitor->sheet(visitor->arg, &sheet) : 0;
}

static int call(struct node_reader_profile *profile, enum node_reader_type type, int file)
{
	int r;

	profile->items = NULL;
	request(profile, type);
	r = node_reader_call(profile->reader, file, take_response, profile, &profile->error);
	if (r != 0 || profile->has_result)
		return r;
	node_reader_cancel(profile->reader);
	return node_error_set(&profile->error, -ECHILD,
			      "fedcat-reader sent no result; report this as a bug");
}

static int end_workbook(struct node_reader_profile *profile)
{
	if (profile->len > NODE_READER_PROFILE_WORKBOOK_BYTES) {
		profile->result.reason = "the workbook exceeds the limit of 256 MiB";
		return 0;
	}
	if (fflush(profile->workbook) != 0)
		return node_temporary_failed(&profile->error, -errno);
	return call(profile, NODE_READER_PROFILE_WORKBOOK, fileno(profile->workbook));
}

int node_reader_profile_end(struct node_reader_profile *profile,
			    const struct node_reader_profile_result **ret_result,
			    struct node_error *ret_error)
{
	if (profile->len < MAGIC_BYTES)
		begin(profile);
	if (profile->items != NULL)
		post(profile);
	if (profile->failure == 0)
		profile->failure = profile->workbook != NULL ? end_workbook(profile)
							     : call(profile, NODE_READER_DONE, -1);
	if (profile->failure != 0)
		return node_error_set(ret_error, profile->failure, "%s", profile->error.text);
	*ret_result = &profile->result;
	return 0;
}

int node_reader_profile_file(struct node_reader_profile *profile, int file,
			     const struct node_reader_profile_result **ret_result,
			     struct node_error *ret_error)
{
	uint8_t bytes[16 * 1024];
	ssize_t len;

	for (off_t at = 0; (len = pread(file, bytes, sizeof bytes, at)) > 0; at += len)
		node_reader_profile_feed(profile, (struct catalog_span){bytes, (size_t)len});
	return len < 0 ? -EIO : node_reader_profile_end(profile, ret_result, ret_error);
}
