#include "node/reader/records.h"

#include <errno.h>
#include <limits.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/unpack.h"
#include "catalog/base/utf8.h"
#include "catalog/model/id.h"

#define PLACE_BYTES_MAX 400

/* --- options --------------------------------------------------------------------------------- */

enum kind { TEXT, UNSIGNED, FLAG };

/* The kind follows from the member's type; any other type does not compile. */
#define KIND_OF(member)                                                                            \
	_Generic((struct catalog_reader_options){0}.member,                                        \
		const char *: TEXT,                                                                \
		unsigned: UNSIGNED,                                                                \
		bool: FLAG)
#define OPTION(member) #member, offsetof(struct catalog_reader_options, member), KIND_OF(member)

/* The members of struct catalog_reader_options that reach the reader, besides `maps`. */
static const struct option {
	const char *name;
	size_t offset;
	enum kind kind;
} table[] = {
	{OPTION(format_name)},
	{OPTION(mapping)},
	{OPTION(mapping_name)},
	{OPTION(name)},
	{OPTION(encoding)},
	{OPTION(saved_encoding)},
	{OPTION(content_type)},
	{OPTION(finds_only_encoding)},
	{OPTION(default_language)},
	{OPTION(base_url)},
	{OPTION(sheet)},
	{OPTION(member)},
	{OPTION(addresses)},
	{OPTION(leave_out)},
	{OPTION(today)},
	{OPTION(explains)},
	{OPTION(date_order)},
	{OPTION(is_source)},
	{OPTION(is_closed)},
	{OPTION(visibility_column)},
	{OPTION(meanings)},
	{OPTION(meanings_salt)},
	{OPTION(takes_synonyms)},
	{OPTION(hold_columns)},
	{OPTION(shown_columns)},
	{OPTION(is_grouped)},
	{OPTION(has_several_tables)},
	{OPTION(is_union)},
	{OPTION(is_proposed)},
	{OPTION(known_sheets)},
	{OPTION(heading_row)},
	{OPTION(group_column)},
	{OPTION(rows)},
	{OPTION(is_on_request)},
	{OPTION(currency)},
};

void node_reader_records_put_options(struct node_reader_out *out,
				     const struct catalog_reader_options *options)
{
	node_reader_wire_put_number(out, options->map_count);
	for (size_t i = 0; i < options->map_count; i++)
		node_reader_wire_put_text(out, options->maps[i]);
	for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
		const void *member = (const char *)options + table[i].offset;

		if (table[i].kind == TEXT && *(const char *const *)member == NULL)
			continue;
		node_reader_wire_put_text(out, table[i].name);
		switch (table[i].kind) {
		case TEXT: node_reader_wire_put_text(out, *(const char *const *)member); break;
		case UNSIGNED: node_reader_wire_put_number(out, *(const unsigned *)member); break;
		case FLAG: node_reader_wire_put_number(out, *(const bool *)member); break;
		}
	}
}

static void take_option(struct node_reader_in *in, struct catalog_reader_options *options)
{
	const char *name = node_reader_wire_text(in, SIZE_MAX);

	for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
		void *member = (char *)options + table[i].offset;

		if (strcmp(name, table[i].name) != 0)
			continue;
		switch (table[i].kind) {
		case TEXT: *(const char **)member = node_reader_wire_text(in, SIZE_MAX); break;
		case UNSIGNED:
			*(unsigned *)member = (unsigned)node_reader_wire_number(in, UINT_MAX);
			break;
		case FLAG: *(bool *)member = node_reader_wire_flag(in); break;
		}
		return;
	}
	in->is_bad = true;
}

int node_reader_records_take_options(struct node_reader_in *in,
				     struct catalog_reader_options *ret_options,
				     const char ***ret_maps)
{
	size_t count = (size_t)node_reader_wire_number(in, in->rest.len);
	const char **maps = calloc(count + 1, sizeof *maps);
	struct catalog_reader_options options = {.maps = maps, .map_count = count};

	if (maps == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < count; i++)
		maps[i] = node_reader_wire_text(in, SIZE_MAX);
	while (!in->is_bad && in->rest.len > 0)
		take_option(in, &options);
	if (in->is_bad) {
		free(maps);
		return -EBADMSG;
	}
	*ret_options = options;
	*ret_maps = maps;
	return 0;
}

/* --- records --------------------------------------------------------------------------------- */

enum flag {
	IS_REPEAT = 1 << 0,
	HAS_IDENTIFIER = 1 << 1,
	IS_TAKEN = 1 << 2,
	IS_DOUBTFUL = 1 << 3,
	IS_REJECTED = 1 << 4,
	IS_OPEN = 1 << 5,
	IS_STATED = 1 << 6,
	IS_EXPORT = 1 << 7,
	IS_ROW = 1 << 8,
	ALL_FLAGS = (1 << 9) - 1,
};

static void put_hold(struct node_reader_out *out, const struct catalog_reader_hold *hold)
{
	node_reader_wire_put_text(out, hold->column != NULL ? hold->column : "");
	node_reader_wire_put_text(out, hold->value != NULL ? hold->value : "");
	node_reader_wire_put_text(out, hold->title != NULL ? hold->title : "");
	node_reader_wire_put_number(out, hold->is_undecided);
	node_reader_wire_put_number(out, hold->is_remark);
}

static const char *take_hold_text(struct node_reader_in *in)
{
	const char *text = node_reader_wire_text(in, CATALOG_READER_HOLD_BYTES - 1);

	in->is_bad |= catalog_utf8_check(text, strlen(text)) != 0;
	return text;
}

int node_reader_records_put(struct node_reader_out *out, const struct node_reader_record *sent)
{
	const struct catalog_reader_record *record = &sent->it;

	node_reader_wire_begin(out, NODE_READER_RECORD);
	node_reader_wire_put_number(
		out, (record->is_repeat ? IS_REPEAT : 0) |
			     (record->has_identifier ? HAS_IDENTIFIER : 0) |
			     (record->is_taken ? IS_TAKEN : 0) | (record->is_open ? IS_OPEN : 0) |
			     (record->is_stated ? IS_STATED : 0) |
			     (record->is_export ? IS_EXPORT : 0) | (record->is_row ? IS_ROW : 0) |
			     (record->is_doubtful ? IS_DOUBTFUL : 0) |
			     (record->problem != NULL ? IS_REJECTED : 0));
	node_reader_wire_put_number(out, record->hidden);
	node_reader_wire_put_number(out, record->repairs);
	node_reader_wire_put_number(out, record->files);
	node_reader_wire_put_text(out, record->place);
	node_reader_wire_put_text(out, record->id != NULL ? record->id : "");
	node_reader_wire_put_text(out, record->former_id != NULL ? record->former_id : "");
	if (record->former_id != NULL)
		node_reader_wire_put_text(out, record->title);
	node_reader_wire_put_number(out, record->origin != NULL);
	if (record->origin != NULL)
		node_reader_wire_put_text(out, record->origin);
	if (record->problem != NULL) {
		node_reader_wire_put_text(out, record->problem->path);
		node_reader_wire_put_text(out, record->problem->found);
		node_reader_wire_put_text(out, record->problem->expected);
		node_reader_wire_put_text(out,
					  record->hold.title != NULL ? record->hold.title : "");
		if (record->duplicate.len > 0)
			node_reader_wire_put_bytes(out, record->duplicate);
	} else if (record->hidden == CATALOG_READER_SHOWN) {
		node_reader_wire_put_bytes(out, record->encoded);
		node_reader_wire_put_bytes(out, sent->repairs);
		if (record->titles != NULL)
			node_reader_wire_put_text(out, record->titles);
	} else {
		put_hold(out, &record->hold);
		node_reader_wire_put_bytes(out, record->encoded);
	}
	return node_reader_wire_end(out);
}

static bool is_consistent(const struct catalog_reader_record *record)
{
	if (record->id != NULL && catalog_id_check(record->id) != 0)
		return false;
	if (record->former_id != NULL && catalog_id_check(record->former_id) != 0)
		return false;
	if (record->problem != NULL || record->hidden != CATALOG_READER_SHOWN)
		return record->problem == NULL || record->hidden == CATALOG_READER_SHOWN;
	/* The bytes become part of a request to the node, which checks the listing itself. */
	return record->id != NULL && catalog_unpack_check(record->encoded, NULL) == 0;
}

int node_reader_records_take(struct node_reader_in *in, struct node_reader_record *ret_record,
			     struct catalog_problem *ret_problem)
{
	uint64_t flags = node_reader_wire_number(in, ALL_FLAGS);
	struct catalog_reader_record record = {.is_repeat = (flags & IS_REPEAT) != 0,
					       .has_identifier = (flags & HAS_IDENTIFIER) != 0,
					       .is_taken = (flags & IS_TAKEN) != 0,
					       .is_open = (flags & IS_OPEN) != 0,
					       .is_stated = (flags & IS_STATED) != 0,
					       .is_export = (flags & IS_EXPORT) != 0,
					       .is_row = (flags & IS_ROW) != 0,
					       .is_doubtful = (flags & IS_DOUBTFUL) != 0};
	struct catalog_span repairs = {0};

	record.hidden = (enum catalog_reader_hidden)node_reader_wire_number(
		in, CATALOG_READER_HIDDEN_COUNT - 1);
	record.repairs = (unsigned)node_reader_wire_number(in, UINT_MAX);
	record.files = (unsigned)node_reader_wire_number(in, UINT_MAX);
	record.place = node_reader_wire_text(in, PLACE_BYTES_MAX);
	record.id = node_reader_wire_text(in, CATALOG_ID_BYTES_MAX);
	if (record.id[0] == '\0')
		record.id = NULL;
	record.former_id = node_reader_wire_text(in, CATALOG_ID_BYTES_MAX);
	if (record.former_id[0] == '\0')
		record.former_id = NULL;
	else
		record.title = node_reader_wire_text(in, CATALOG_ID_BYTES_MAX);
	if (node_reader_wire_flag(in))
		record.origin = node_reader_wire_text(in, SIZE_MAX);
	if ((flags & IS_REJECTED) != 0) {
		node_reader_wire_copy(in, ret_problem->path, sizeof ret_problem->path);
		node_reader_wire_copy(in, ret_problem->found, sizeof ret_problem->found);
		node_reader_wire_copy(in, ret_problem->expected, sizeof ret_problem->expected);
		record.hold.title = take_hold_text(in);
		record.problem = ret_problem;
		if (in->rest.len > 0) {
			record.duplicate = node_reader_wire_bytes(in, CATALOG_LISTING_BYTES_MAX);
			in->is_bad |= record.id == NULL ||
				      catalog_unpack_check(record.duplicate, NULL) != 0;
		}
	} else if (record.hidden == CATALOG_READER_SHOWN) {
		record.encoded = node_reader_wire_bytes(in, CATALOG_LISTING_BYTES_MAX);
		repairs = node_reader_wire_bytes(in, (size_t)2 * CATALOG_LISTING_BYTES_MAX);
		if (in->rest.len > 0)
			record.titles = node_reader_wire_text(in, SIZE_MAX);
	} else {
		record.hold.column = take_hold_text(in);
		record.hold.value = take_hold_text(in);
		record.hold.title = take_hold_text(in);
		record.hold.is_undecided = node_reader_wire_flag(in);
		record.hold.is_remark = node_reader_wire_flag(in);
		record.encoded = node_reader_wire_bytes(in, CATALOG_LISTING_BYTES_MAX);
		in->is_bad |=
			record.encoded.len > 0 && catalog_unpack_check(record.encoded, NULL) != 0;
	}
	if (!node_reader_wire_is_done(in) || !is_consistent(&record))
		return -EBADMSG;
	*ret_record = (struct node_reader_record){record, repairs};
	return 0;
}
