#include "node/item/item.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/model/id.h"

const struct catalog_problem node_item_too_large = {
	.found = "a listing that is too large or too deeply nested",
	.expected = "a listing that fits in a log entry (256 KiB)"};

static const char *const operations[NODE_OP_COUNT + 1] = {
	"present", "record", "private", "doubtful", "missing", "edit",
	"restore", "derive", "return",  "withdraw", "erase",   "answer"};
static const char *const statements[] = {"values", "open", "absence", "all", NULL};
static const char *const expectations[] = {"any", "entry", "absent", "unlisted", "listed", NULL};
static const char *const choices[] = {"", "accept", "refuse", NULL};

#define AT(member) offsetof(struct node_item, member)

/* The socket form.  A field that is zero, empty or NULL is left out. */
static const struct field {
	const char *key;
	size_t offset;
	enum { TEXT, FLAG, NUMBER, WORD, REASON, HIDDEN, LIST, ANY } type;
	const char *const *words; /* the names of an enum's values, and NULL */
} fields[] = {
	{"id", AT(id), TEXT, NULL},
	{"listing", AT(listing), ANY, NULL},
	{"operation", AT(operation), WORD, operations},
	{"states", AT(statement), WORD, statements},
	{"hidden", AT(hidden), HIDDEN, NULL},
	{"hold", AT(hold.reason), REASON, NULL},
	{"column", AT(hold.column), TEXT, NULL},
	{"value", AT(hold.value), TEXT, NULL},
	{"resembles", AT(resembles), TEXT, NULL},
	{"reason", AT(reason), TEXT, NULL},
	{"expects", AT(expects), WORD, expectations},
	{"entry", AT(entry), NUMBER, NULL},
	{"keeps_id", AT(keeps_id), FLAG, NULL},
	{"has_derived", AT(has_derived), FLAG, NULL},
	{"row", AT(choices.row), WORD, choices},
	{"links", AT(choices.links), WORD, choices},
	{"take", AT(choices.take), LIST, NULL},
	{"keep", AT(choices.keep), LIST, NULL},
	{"reset", AT(choices.reset), LIST, NULL},
	{"move", AT(choices.move), TEXT, NULL},
	{"base", AT(approval.base), TEXT, NULL},
	{"approved", AT(approval.listing), ANY, NULL},
	{"waits", AT(approval.waits), REASON, NULL},
	{"like", AT(approval.like), TEXT, NULL},
};

bool node_item_offers_listing(const struct node_item *item)
{
	if (node_item_is_approved(item))
		return item->approval.listing != NULL;
	return item->listing != NULL && item->hold.reason == NODE_REASON_NONE &&
	       item->choices.row != NODE_CHOICE_REFUSE;
}

void node_item_expect(struct node_item *item, int64_t entry)
{
	item->expects = entry >= 0 ? NODE_EXPECTS_ENTRY : NODE_EXPECTS_UNLISTED;
	item->entry = entry >= 0 ? (uint64_t)entry : 0;
}

enum node_choice node_item_choice(const char *answer)
{
	if (answer != NULL && catalog_one_of_words(answer, "accept yes"))
		return NODE_CHOICE_ACCEPT;
	return answer != NULL && catalog_one_of_words(answer, "refuse no") ? NODE_CHOICE_REFUSE
									   : NODE_CHOICE_NONE;
}

/* Takes the value, which may be NULL. */
static struct catalog_value *list_of(struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, list, value);
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

struct catalog_value *node_item_all_paths(void)
{
	return list_of(catalog_value_new_string(""));
}

bool node_item_refuses_id(const char *id, struct catalog_problem *ret_problem)
{
	size_t len;

	if (catalog_id_check(id) == 0)
		return false;
	*ret_problem = (struct catalog_problem){
		.path = "id",
		.expected = "1 to 200 bytes without white space or control characters"};
	for (len = strnlen(id, sizeof ret_problem->found - 4); catalog_utf8_check(id, len) != 0;)
		len--;
	memcpy(ret_problem->found, id, len);
	return true;
}

/* --- encoding --------------------------------------------------------------------------------- */

static bool is_set(const struct node_item *item, const struct field *field)
{
	const void *member = (const char *)item + field->offset;

	switch (field->type) {
	case TEXT: {
		const char *text = *(const char *const *)member;

		/* An empty base still marks an approval. */
		return text != NULL && (text[0] != '\0' || field->offset == AT(approval.base));
	}
	case FLAG: return *(const bool *)member;
	case NUMBER: return *(const uint64_t *)member != 0;
	case WORD:
	case REASON: return *(const uint8_t *)member != 0;
	case HIDDEN: return item->hidden != CATALOG_READER_SHOWN;
	case LIST:
	case ANY: break;
	}
	return *(const struct catalog_value *const *)member != NULL;
}

static struct catalog_value *encode_field(const struct node_item *item, const struct field *field)
{
	const void *member = (const char *)item + field->offset;

	switch (field->type) {
	case TEXT: return catalog_value_new_string(*(const char *const *)member);
	case FLAG: return catalog_value_new_bool(true);
	case NUMBER: return catalog_value_new_int((int64_t)*(const uint64_t *)member);
	case WORD: return catalog_value_new_string(field->words[*(const uint8_t *)member]);
	case REASON:
		return catalog_value_new_string(
			node_reason_get(*(const enum node_reason *)member)->name);
	case HIDDEN: return catalog_value_new_string(catalog_reader_hidden_name(item->hidden));
	case LIST:
	case ANY: break;
	}
	return catalog_value_clone(*(const struct catalog_value *const *)member);
}

static void add_encoded(struct catalog_value **form, const char *key, struct catalog_span bytes)
{
	struct catalog_value *value = NULL;

	if (bytes.len == 0)
		return;
	(void)catalog_value_decode(bytes, &value); /* without a value, the form is dropped */
	catalog_map_value(form, key, value);
}

bool node_item_is_plain(const struct node_item *item)
{
	for (size_t i = 0; i < COUNT(fields); i++)
		if (fields[i].offset > AT(listing) && is_set(item, &fields[i]))
			return false;
	return item->operation == NODE_OP_RECORD;
}

struct catalog_value *node_item_encode(const struct node_item *item)
{
	struct catalog_value *form = catalog_map_of("id", catalog_value_new_string(item->id));

	for (size_t i = 1; i < COUNT(fields); i++)
		if (is_set(item, &fields[i]))
			catalog_map_value(&form, fields[i].key, encode_field(item, &fields[i]));
	add_encoded(&form, "listing", item->encoded);
	add_encoded(&form, "approved", item->approval.encoded);
	return form;
}

struct catalog_value *node_item_encode_alone(const struct node_item *item)
{
	return list_of(node_item_encode(item));
}

/* --- decoding --------------------------------------------------------------------------------- */

/* The position of a word in a list, or of the NULL that ends it. */
static uint8_t find_word(const char *const *words, const char *word)
{
	uint8_t i = 0;

	while (words[i] != NULL && strcmp(words[i], word) != 0)
		i++;
	return i;
}

enum node_operation node_item_operation_of(const struct catalog_value *form)
{
	const char *name = catalog_value_find_text(form, "operation");

	if (name != NULL)
		return find_word(operations, name);
	return catalog_value_get(form, "listing") != NULL ? NODE_OP_RECORD : NODE_OP_PRESENT;
}

/* Returns whether the value has the field's type. */
static bool decode_field(const struct field *field, const struct catalog_value *value,
			 struct node_item *item)
{
	void *member = (char *)item + field->offset;
	enum catalog_value_type type = catalog_value_type(value);
	const char *text = catalog_value_text(value);

	switch (field->type) {
	case TEXT:
		*(const char **)member = text;
		return text != NULL && strlen(text) == catalog_value_text_len(value);
	case FLAG:
		*(bool *)member = type == CATALOG_VALUE_BOOL && catalog_value_bool(value);
		return type == CATALOG_VALUE_BOOL;
	case NUMBER:
		*(uint64_t *)member =
			type == CATALOG_VALUE_INT ? (uint64_t)catalog_value_int(value) : 0;
		return type == CATALOG_VALUE_INT && catalog_value_int(value) >= 0;
	case WORD:
		*(uint8_t *)member = text != NULL ? find_word(field->words, text) : 0;
		return text != NULL && field->words[*(uint8_t *)member] != NULL;
	case REASON:
		*(enum node_reason *)member = node_reason_parse(text);
		return text != NULL && node_reason_parse(text) != NODE_REASON_UNKNOWN;
	case HIDDEN: return text != NULL && catalog_reader_hidden_named(text, &item->hidden) == 0;
	case LIST:
	case ANY: break;
	}
	*(const struct catalog_value **)member = value;
	return field->type == ANY || type == CATALOG_VALUE_LIST;
}

/* The key that the operation lacks or must not have, or NULL. */
static const char *find_misfit(const struct node_item *item, bool has_source)
{
	bool is_approved = node_item_is_approved(item);
	bool has_listing = item->listing != NULL || item->approval.listing != NULL;

	if (item->id == NULL)
		return "id";
	if (!is_approved &&
	    (item->approval.listing != NULL || item->approval.waits != NODE_REASON_NONE))
		return "base";
	if (strlen(item->reason) > NODE_ITEM_REASON_BYTES_MAX)
		return "reason";
	if (item->operation == NODE_OP_PRIVATE || item->operation == NODE_OP_DOUBTFUL)
		return item->hold.reason == NODE_REASON_NONE ? "hold" : NULL;
	if (item->hold.reason != NODE_REASON_NONE && item->operation != NODE_OP_RECORD)
		return "hold";
	if (item->operation == NODE_OP_RECORD || item->operation == NODE_OP_EDIT)
		return has_listing || is_approved ? NULL : "listing";
	if (item->operation < NODE_OP_RESTORE || item->operation > NODE_OP_RETURN)
		return has_listing ? "listing" : NULL;
	if (has_source || (is_approved && item->operation != NODE_OP_RESTORE))
		return "operation";
	if (item->operation != NODE_OP_RESTORE && item->expects == NODE_EXPECTS_ANY)
		return "expects";
	return has_listing || is_approved ? NULL : "listing";
}

/* Returns NULL, or the key that is wrong. */
static const char *decode(const struct catalog_value *form, bool has_source, struct node_item *item)
{
	*item = (struct node_item){.hold = {.column = "", .value = ""},
				   .resembles = "",
				   .reason = "",
				   .choices.move = "",
				   .approval.like = ""};
	for (size_t i = 0;
	     catalog_value_type(form) == CATALOG_VALUE_MAP && i < catalog_value_count(form); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(form, i, &key);
		const struct field *field = fields;

		while (field < fields + COUNT(fields) && strcmp(field->key, key) != 0)
			field++;
		if (field == fields + COUNT(fields) || !decode_field(field, value, item))
			return key;
	}
	item->operation = node_item_operation_of(form);
	if (item->operation == NODE_OP_RECORD || item->operation == NODE_OP_EDIT)
		item->operation = has_source ? NODE_OP_RECORD : NODE_OP_EDIT;
	return find_misfit(item, has_source);
}

int node_item_decode_all(const struct catalog_value *list, bool has_source,
			 struct node_items *ret_items, struct node_error *ret_error)
{
	size_t count = catalog_value_count(list);

	*ret_items = (struct node_items){malloc((count + 1) * sizeof *ret_items->list), count};
	if (ret_items->list == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	for (size_t i = 0; i < count; i++) {
		const char *key =
			decode(catalog_value_at(list, i, NULL), has_source, &ret_items->list[i]);

		if (key != NULL)
			return node_error_set(ret_error, -EINVAL,
					      "item %zu: \"%s\" is missing, unknown or invalid", i,
					      key);
	}
	return 0;
}
