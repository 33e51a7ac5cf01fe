#include "node/reader/account.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/unpack.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/text/text.h"
#include "catalog/vocabulary/terms.h"

#define NAME_BYTES    160
#define EXAMPLE_BYTES 100
#define PREFIX        "distribution."

struct node_account_field {
	char name[NAME_BYTES];
	char example[EXAMPLE_BYTES]; /* "" while its values were also in properties */
	uint64_t count;              /* of listings */
	uint64_t last;               /* the number of the last of them */
};

void node_account_close(struct node_account *account)
{
	catalog_value_free(account->formats);
	free(account->fields);
	catalog_reader_duplicates_close(&account->moved);
	*account = (struct node_account){0};
}

/* --- fields in "extra" ----------------------------------------------------------------------- */

/* Returns NULL past the limit.  Records repeat their fields in order, so the search starts after
 * the previous result. */
static struct node_account_field *find_field(struct node_account *account, const char *name)
{
	size_t at = account->field_count;

	for (size_t i = 0; i < account->field_count && at == account->field_count; i++) {
		size_t k = (account->next_field + i) % account->field_count;

		if (strcmp(account->fields[k].name, name) == 0)
			at = k;
	}
	if (account->fields == NULL)
		account->fields = calloc(NODE_ACCOUNT_FIELDS_MAX, sizeof *account->fields);
	if (account->fields == NULL)
		account->error = -ENOMEM;
	account->has_more_fields |= at == NODE_ACCOUNT_FIELDS_MAX;
	if (account->fields == NULL || at == NODE_ACCOUNT_FIELDS_MAX)
		return NULL;
	if (at == account->field_count)
		memcpy(account->fields[account->field_count++].name, name, strlen(name) + 1);
	account->next_field = at + 1;
	return &account->fields[at];
}

/* Whether an encoded value is nil, or an empty string, list or map. */
static bool is_blank(struct catalog_span value)
{
	static const uint8_t blanks[] = {0xc0, 0xa0, 0x90, 0x80};

	return value.len == 1 && memchr(blanks, value.bytes[0], sizeof blanks) != NULL;
}

/* Whether an encoded value also occurs in an object outside its "extra".  Short values, such as
 * numbers and "no", would match by chance. */
static bool is_also_property(struct catalog_span value, struct catalog_span object,
			     struct catalog_span extra)
{
	size_t before = (size_t)(extra.bytes - object.bytes);

	return value.len > 8 && (memmem(object.bytes, before, value.bytes, value.len) != NULL ||
				 memmem(extra.bytes + extra.len, object.len - before - extra.len,
					value.bytes, value.len) != NULL);
}

static void set_example(struct node_account_field *field, struct catalog_span encoded)
{
	struct catalog_value *value = NULL;
	struct catalog_buffer json = {0};
	const char *text;
	size_t len, kept;

	if (catalog_value_decode(encoded, &value) != 0)
		return; /* a later listing may give one */
	text = catalog_value_text(value);
	len = text != NULL ? strlen(text) : 0;
	if (text == NULL && catalog_json_write(value, CATALOG_JSON_COMPACT, &json) == 0) {
		text = (const char *)json.bytes;
		len = json.len;
	}
	if (len > 0) {
		kept = catalog_reader_text_cut(text, len, EXAMPLE_BYTES - sizeof "…");
		(void)snprintf(field->example, EXAMPLE_BYTES, "%.*s%s", (int)kept, text,
			       kept < len ? "…" : "");
	}
	catalog_buffer_close(&json);
	catalog_value_free(value);
}

static void add_extra(struct node_account *account, struct catalog_span object,
		      struct catalog_span extra, const char *prefix)
{
	struct catalog_unpack in = catalog_unpack_of(extra);
	size_t start = strlen(prefix);
	char name[NAME_BYTES];

	memcpy(name, prefix, start + 1);
	for (size_t n = catalog_unpack_map(&in, extra.len); n > 0; n--) {
		struct catalog_span key = catalog_unpack_str(&in), value = catalog_unpack_any(&in);
		struct node_account_field *field;

		if (in.is_bad)
			return;
		if (key.len == 0 || key.bytes[0] == '@' || is_blank(value))
			continue;
		key.len = catalog_reader_text_cut((const char *)key.bytes, key.len,
						  NAME_BYTES - sizeof PREFIX);
		memcpy(name + start, key.bytes, key.len);
		name[start + key.len] = '\0';
		if (catalog_one_of_words(name, CATALOG_TERMS_FEE " " CATALOG_TERMS_CONTRACT
								 " " CATALOG_TERMS_PERSONAL
								 " " CATALOG_TERMS_CLOSED))
			continue; /* readers see these as terms */
		field = find_field(account, name);
		if (field == NULL || field->last == account->listings)
			continue;
		field->last = account->listings;
		field->count++;
		if (field->example[0] == '\0' && !is_also_property(value, object, extra))
			set_example(field, value);
	}
}

static bool is_key(struct catalog_span key, const char *name)
{
	return key.len == strlen(name) && memcmp(key.bytes, name, key.len) == 0;
}

/* Add the fields of an encoded listing or, with PREFIX, of a distribution. */
static void add_fields(struct node_account *account, struct catalog_span object, const char *prefix)
{
	struct catalog_unpack in = catalog_unpack_of(object);

	for (size_t n = catalog_unpack_map(&in, object.len); n > 0 && !in.is_bad; n--) {
		struct catalog_span key = catalog_unpack_str(&in), value;

		if (prefix[0] == '\0' && is_key(key, "distribution")) {
			for (size_t k = catalog_unpack_array(&in, object.len); k > 0; k--)
				add_fields(account, catalog_unpack_any(&in), PREFIX);
			continue;
		}
		value = catalog_unpack_any(&in);
		if (!in.is_bad && is_key(key, "extra"))
			add_extra(account, object, value, prefix);
	}
}

/* --- counts ---------------------------------------------------------------------------------- */

static void count(struct node_account *account, const struct catalog_reader_record *record,
		  enum catalog_account_outcome outcome)
{
	account->parts.counts[CATALOG_ACCOUNT_ROWS][outcome] += record->is_row;
	account->parts.counts[CATALOG_ACCOUNT_RECORDS][outcome]++;
	account->parts.counts[CATALOG_ACCOUNT_FILES][outcome] += record->files;
}

void node_account_repeat(struct node_account *account, const struct catalog_reader_record *record)
{
	count(account, record, CATALOG_ACCOUNT_MERGED);
}

void node_account_record(struct node_account *account, const struct catalog_reader_record *record)
{
	enum catalog_account_outcome outcome = record->hidden != CATALOG_READER_SHOWN
						       ? CATALOG_ACCOUNT_HELD
					       : record->problem != NULL ? CATALOG_ACCOUNT_REJECTED
					       : record->is_repeat       ? CATALOG_ACCOUNT_MERGED
								   : CATALOG_ACCOUNT_PUBLISHED;

	count(account, record, outcome);
	if (outcome != CATALOG_ACCOUNT_PUBLISHED || record->is_export)
		return; /* an export's fields were in "extra" already */
	account->listings++;
	add_fields(account, record->encoded, "");
}

void node_account_counted(void *arg, const char *format, const struct catalog_account *rest)
{
	struct node_account *account = arg;

	for (size_t unit = 0; unit < CATALOG_ACCOUNT_UNITS; unit++) {
		account->parts.totals[unit] += rest->totals[unit];
		for (size_t i = 0; i < CATALOG_ACCOUNT_OUTCOMES; i++)
			account->parts.counts[unit][i] += rest->counts[unit][i];
	}
	if (account->formats == NULL)
		account->formats = catalog_value_new_list();
	if (format != NULL && !catalog_values_contain_text(account->formats, format))
		catalog_map_push(&account->error, account->formats,
				 catalog_value_new_string(format));
}

void node_account_response(struct node_account *account, const struct catalog_value *response)
{
	const struct catalog_value *list = catalog_value_get(response, "unpublished");

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		const char *id = catalog_value_get_text(item, "id");

		if (catalog_reader_duplicates_has_any(&account->moved, id))
			continue; /* a repetition, which is counted as merged */
		if (catalog_reader_duplicates_add(&account->moved, id) != 0)
			account->error = -ENOMEM;
		catalog_account_move(&account->parts,
				     catalog_value_get_bool(item, "held")
					     ? CATALOG_ACCOUNT_HELD
					     : CATALOG_ACCOUNT_REJECTED,
				     catalog_value_get_count(item, "files"));
	}
}

/* --- the result ------------------------------------------------------------------------------ */

static struct catalog_value *list_fields(const struct node_account *account)
{
	const struct node_account_field *sorted[NODE_ACCOUNT_FIELDS_MAX];
	struct catalog_value *list = catalog_value_new_list();
	size_t listed = 0;
	int r = 0;

	for (size_t i = 0; i < account->field_count; i++) {
		const struct node_account_field *field = &account->fields[i];
		size_t at = listed;

		if (field->example[0] == '\0')
			continue;
		for (listed++; at > 0 && sorted[at - 1]->count < field->count; at--)
			sorted[at] = sorted[at - 1];
		sorted[at] = field;
	}
	for (size_t i = 0; i < listed; i++) {
		struct catalog_value *item = catalog_map_new();

		catalog_map_text(&item, "field", sorted[i]->name);
		catalog_map_count(&item, "count", sorted[i]->count);
		catalog_map_text(&item, "example", sorted[i]->example);
		catalog_map_push(&r, list, item);
	}
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

struct catalog_value *node_account_value(const struct node_account *account)
{
	struct catalog_value *map = account->error == 0 ? catalog_map_new() : NULL;

	catalog_map_value(&map, "formats",
			  account->formats != NULL ? catalog_value_clone(account->formats)
						   : catalog_value_new_list());
	catalog_account_write(&account->parts, &map);
	catalog_map_value(&map, "extra", list_fields(account));
	catalog_map_bool(&map, "more_extra", account->has_more_fields);
	return map;
}
