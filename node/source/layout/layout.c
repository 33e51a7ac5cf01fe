#include "node/source/layout/layout.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/meaning.h"

struct node_layout_block {
	struct node_layout_block *next;
	max_align_t bytes[];
};

/* Zeroed memory that lasts until the layout is closed; NULL when out of memory. */
static void *allocate(struct node_layout *layout, size_t size)
{
	struct node_layout_block *block = calloc(1, sizeof *block + size);

	if (block == NULL) {
		layout->error = -ENOMEM;
		return NULL;
	}
	block->next = layout->blocks;
	layout->blocks = block;
	return block->bytes;
}

const char *node_layout_copy(struct node_layout *layout, const char *text, size_t len)
{
	char *copy = allocate(layout, len + 1);

	return copy != NULL ? memcpy(copy, text, len) : "";
}

void node_layout_close(struct node_layout *layout)
{
	catalog_map_drop(&layout->settings);
	for (struct node_layout_block *next; layout->blocks != NULL; layout->blocks = next) {
		next = layout->blocks->next;
		free(layout->blocks);
	}
}

/* See catalog_reader_layout_key(). */
const char *node_layout_key(const char *heading, char key[NODE_LAYOUT_KEY_BYTES])
{
	size_t len = strcspn(heading, "#");
	const char *number = heading + len + (heading[len] == '#');

	catalog_heading_normalise(heading, len, key);
	if (strlen(key) == len && memcmp(key, heading, len) == 0 && *number != '\0' &&
	    number[strspn(number, "0123456789")] == '\0')
		return heading;
	catalog_heading_normalise(heading, strlen(heading), key);
	return key[0] != '\0' ? key : "#1";
}

struct node_layout_column *node_layout_column(struct node_layout *layout, const char *heading)
{
	struct node_layout_column **link = &layout->columns, *column;
	char room[NODE_LAYOUT_KEY_BYTES];
	const char *key = node_layout_key(heading, room);

	for (; *link != NULL; link = &(*link)->next)
		if (strcmp((*link)->key, key) == 0)
			return *link;
	*link = allocate(layout, sizeof **link);
	column = *link != NULL ? *link : &layout->spare;
	*column = (struct node_layout_column){.key = node_layout_copy(layout, key, strlen(key)),
					      .target = "",
					      .heading = "",
					      .asks = "",
					      .position = -1};
	return column;
}

static struct node_layout_value *find_value(const struct node_layout *layout,
					    const struct node_layout_column *column,
					    const char *text, bool is_hash)
{
	struct node_layout_value *value = column->values;
	char hash[CATALOG_HASH_HEX_BYTES];

	for (; value != NULL; value = value->next) {
		if (value->is_hash != is_hash)
			catalog_reader_meaning_hash(layout->salt, is_hash ? value->text : text,
						    hash);
		if (value->is_hash == is_hash ? strcasecmp(value->text, text) == 0
					      : strcmp(hash, is_hash ? text : value->text) == 0)
			break;
	}
	return value;
}

const struct node_layout_value *node_layout_value(const struct node_layout *layout,
						  const struct node_layout_column *column,
						  const char *text)
{
	static const struct node_layout_value unanswered = {.text = ""};
	const struct node_layout_value *value = find_value(layout, column, text, false);

	return value != NULL ? value : &unanswered;
}

void node_layout_set_value(struct node_layout *layout, struct node_layout_column *column,
			   struct node_layout_value given)
{
	struct node_layout_value **link = &column->values;
	struct node_layout_value *value = find_value(layout, column, given.text, given.is_hash);

	assert(given.meaning != NODE_LAYOUT_UNANSWERED);
	while (*link != NULL && *link != value)
		link = &(*link)->next;
	if (value == NULL && (value = *link = allocate(layout, sizeof *value)) == NULL)
		return;
	given.next = value->next;
	if (value->text != NULL && !value->is_hash) {
		given.text = value->text; /* another spelling is no change */
		given.is_hash = false;
	}
	*value = given;
}

bool node_layout_is_saved_terms(const struct catalog_value *terms)
{
	return catalog_value_get(terms, "countries") != NULL ||
	       catalog_value_get(terms, "fee") != NULL ||
	       catalog_value_get(terms, "conditions") != NULL ||
	       catalog_value_get(terms, "contract") != NULL;
}

const char *node_layout_meaning_word(const struct node_layout_value *value)
{
	const char *access = catalog_value_get_text(value->terms, "access");

	if (value->meaning == NODE_LAYOUT_UNANSWERED || value->meaning == NODE_LAYOUT_PRIVATE)
		return value->meaning == NODE_LAYOUT_PRIVATE ? "private" : "";
	if (catalog_value_count(value->terms) != 1 || access[0] == '\0')
		return catalog_value_count(value->terms) == 0 ? "none" : "terms";
	return strcmp(access, "none") == 0 ? "listed" : access;
}

bool node_layout_restricts(const struct node_layout_value *value)
{
	return value->meaning == NODE_LAYOUT_PRIVATE ||
	       catalog_one_of_words(catalog_value_get_text(value->terms, "access"),
				    "request none") ||
	       catalog_values_contain_text(catalog_value_get(value->terms, "purposes"),
					   "prohibited") ||
	       catalog_value_get_bool(value->terms, "personal_data") ||
	       node_layout_is_saved_terms(value->terms);
}

void node_layout_set_role(struct node_layout *layout, struct node_layout_column *column,
			  enum node_layout_role role)
{
	for (struct node_layout_column *other = layout->columns; other != NULL; other = other->next)
		if (role == NODE_LAYOUT_VISIBILITY && other->role == role && other != column)
			node_layout_set_role(layout, other, NODE_LAYOUT_PLAIN);
	if (role == NODE_LAYOUT_PLAIN)
		column->values = NULL;
	column->role = role;
	column->is[NODE_LAYOUT_ADDED] = false;
}

void node_layout_set_target(struct node_layout *layout, struct node_layout_column *column,
			    const char *target)
{
	bool is_none = strcmp(target, "none") == 0;

	column->target = node_layout_copy(layout, target, strlen(target));
	column->is[NODE_LAYOUT_EMPTY] = false;
	if (!is_none && strcmp(target, "visibility") != 0)
		return;
	node_layout_set_role(layout, column, is_none ? NODE_LAYOUT_PLAIN : NODE_LAYOUT_VISIBILITY);
	/* In an open layout, a column that is only omitted still withholds rows. */
	if (!is_none || !catalog_value_get_bool(layout->settings, "open"))
		column->target = "omit";
}

/* --- the stored form -------------------------------------------------------------------------- */

bool node_layout_is_closed(const struct catalog_value *layout)
{
	return catalog_value_count(catalog_value_get(layout, "columns")) > 0 &&
	       !catalog_value_get_bool(layout, "open");
}

const char *node_layout_target(const struct catalog_value *layout, const char *heading)
{
	char key[NODE_LAYOUT_KEY_BYTES];

	return catalog_value_text(catalog_value_get(catalog_value_get(layout, "columns"),
						    node_layout_key(heading, key)));
}

const char *node_layout_heading(const struct catalog_value *layout, const char *key)
{
	const char *heading =
		key != NULL ? catalog_value_get_text(catalog_value_get(layout, "headings"), key)
			    : "";

	return heading[0] != '\0' ? heading : key;
}

int node_layout_set_column(struct catalog_value *map, const char *heading, const char *target)
{
	struct node_layout layout;

	node_layout_codec_decode(map, &layout);
	node_layout_set_target(&layout, node_layout_column(&layout, heading), target);
	return node_layout_codec_store(&layout, map);
}

int node_layout_keep_meanings(struct catalog_value *map, const struct catalog_value *from)
{
	struct node_layout layout, other;
	int r;

	node_layout_codec_decode(map, &layout);
	node_layout_codec_decode(from, &other);
	if (layout.salt[0] == '\0')
		layout.salt = other.salt;
	for (const struct node_layout_column *c = other.columns; c != NULL; c = c->next) {
		struct node_layout_column *column = node_layout_column(&layout, c->key);

		for (const struct node_layout_value *v = c->values; v != NULL; v = v->next) {
			const struct node_layout_value *own =
				find_value(&layout, column, v->text, v->is_hash);

			if (column->target[0] == '\0' || !node_layout_restricts(v) ||
			    (own != NULL && node_layout_restricts(own) &&
			     v->meaning != NODE_LAYOUT_PRIVATE))
				continue;
			if (column->role == NODE_LAYOUT_PLAIN && c->role != NODE_LAYOUT_PLAIN)
				node_layout_set_role(&layout, column, NODE_LAYOUT_HOLDS);
			node_layout_set_value(&layout, column, *v);
		}
	}
	r = node_layout_codec_store(&layout, map);
	node_layout_close(&other);
	return r != 0 ? r : other.error;
}

bool node_layout_gives(const struct catalog_value *layout, const char *property)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	size_t len = strlen(property);

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *target = catalog_value_text(catalog_value_at(columns, i, NULL));

		if (target != NULL && strcspn(target, "@") == len &&
		    strncmp(target, property, len) == 0)
			return true;
	}
	return false;
}

bool node_layout_has_old_rules(const struct catalog_value *layout)
{
	return catalog_value_get_bool(layout, "old_rules") && node_layout_gives(layout, "title");
}

bool node_layout_withholds(const struct catalog_value *layout)
{
	return node_layout_gives(layout, "omit") || node_layout_gives(layout, "none") ||
	       catalog_value_get(layout, "visibility") != NULL ||
	       catalog_value_get(layout, "meanings") != NULL ||
	       catalog_value_count(catalog_value_get(layout, "holds")) > 0;
}

int64_t node_layout_remark_sum(const char *remark)
{
	struct catalog_hash hash;

	catalog_hash_of(remark, strlen(remark), &hash);
	return 1 + (hash.bytes[0] << 16 | hash.bytes[1] << 8 | hash.bytes[2]);
}

bool node_layout_describes(const struct catalog_value *description, const char *heading)
{
	char key[NODE_LAYOUT_KEY_BYTES];

	return catalog_value_get_count(description, "more") > 0 ||
	       catalog_values_find(catalog_value_get(description, "columns"), "key",
				   node_layout_key(heading, key)) != NULL;
}

unsigned node_layout_match(const struct catalog_value *layout,
			   const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	const struct catalog_value *listed = catalog_value_get(layout, "columns");
	size_t shared = 0, all = catalog_value_count(listed);

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");

		if (catalog_value_get(listed, key) == NULL)
			all++;
		else
			shared += catalog_values_find(columns, "key", key) == column;
	}
	return all == 0 ? 0 : (unsigned)(100 * shared / all);
}
