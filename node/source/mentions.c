#include "node/source/mentions.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/renaming.h"
#include "node/source/phrase.h"
#include "node/source/source.h"

#define PIECE_BYTES   ((size_t)256 * 1024)
#define OVERLAP_BYTES ((size_t)4096) /* holds the longest text with percent-encoding */

void node_mentions_init(struct node_mentions *mentions, const char *digits)
{
	*mentions = (struct node_mentions){0};
	mentions->error = node_phrase_parse(digits, &mentions->fingerprints);
	mentions->found = catalog_map_check(&mentions->error, catalog_value_new_map());
}

int node_mentions_close(struct node_mentions *mentions)
{
	catalog_buffer_close(&mentions->fingerprints);
	catalog_map_drop(&mentions->found);
	return mentions->error;
}

void node_mentions_fail(struct node_mentions *mentions, int r)
{
	if (mentions->error == 0)
		mentions->error = r;
}

/* --- finding ---------------------------------------------------------------------------------- */

static bool is_in(struct node_mentions *mentions, const char *key, const char *text,
		  const struct catalog_value *value)
{
	const struct node_phrase_set set = {catalog_buffer_span(&mentions->fingerprints), NULL};
	int r = 0;
	bool is_found = node_phrase_is_in(&r, &set, key, text, value);

	node_mentions_fail(mentions, r);
	return is_found;
}

bool node_mentions_in_text(struct node_mentions *mentions, const char *text)
{
	return text[0] != '\0' && is_in(mentions, NULL, text, NULL);
}

bool node_mentions_in(struct node_mentions *mentions, const struct catalog_value *value,
		      bool reads_keys)
{
	return value != NULL && is_in(mentions, reads_keys ? "extra" : NULL, NULL, value);
}

static enum node_mentions_file search_bytes(struct node_mentions *mentions, const char *bytes,
					    size_t len)
{
	char *piece = malloc(PIECE_BYTES + 1);
	bool is_found = false;

	if (piece == NULL)
		node_mentions_fail(mentions, -ENOMEM);
	for (size_t at = 0; piece != NULL && !is_found && at < len;
	     at += PIECE_BYTES - OVERLAP_BYTES) {
		size_t size = MIN(PIECE_BYTES, len - at);

		for (size_t i = 0; i < size; i++)
			piece[i] = (char)(bytes[at + i] != '\0' ? bytes[at + i] : '\1');
		piece[size] = '\0';
		is_found = node_mentions_in_text(mentions, piece);
	}
	free(piece);
	if (is_found)
		return NODE_MENTIONS_PRESENT;
	return memchr(bytes, '\0', len) == NULL && catalog_utf8_check(bytes, len) == 0
		       ? NODE_MENTIONS_ABSENT
		       : NODE_MENTIONS_UNREAD;
}

enum node_mentions_file node_mentions_in_file(struct node_mentions *mentions, int file)
{
	enum node_mentions_file result = NODE_MENTIONS_UNREAD;
	struct stat status = {0};
	void *bytes = MAP_FAILED;

	if (file < 0)
		return result;
	if (fstat(file, &status) == 0 && status.st_size == 0)
		result = NODE_MENTIONS_ABSENT;
	else if ((uint64_t)status.st_size <= NODE_MENTIONS_FILE_BYTES - mentions->file_bytes)
		bytes = mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, file, 0);
	if (bytes != MAP_FAILED) {
		mentions->file_bytes += (uint64_t)status.st_size;
		result = search_bytes(mentions, bytes, (size_t)status.st_size);
		(void)munmap(bytes, (size_t)status.st_size); /* it is mapped */
	}
	(void)close(file); /* only read */
	return result;
}

void node_mentions_note(struct node_mentions *mentions, const char *place, const char *name,
			const char *label)
{
	struct catalog_value *names = catalog_value_take(mentions->found, place);
	int r = 0;

	names = names != NULL ? names : catalog_value_new_map();
	if (catalog_value_count(names) <= NODE_MENTIONS_NAMED_MAX)
		catalog_map_put(&r, names, name, catalog_value_new_string(label));
	catalog_map_put(&r, mentions->found, place, names);
	node_mentions_fail(mentions, r);
}

/* --- removing --------------------------------------------------------------------------------- */

struct catalog_value *node_mentions_remove(struct node_mentions *mentions,
					   const struct catalog_value *value)
{
	struct catalog_value *phrases = catalog_value_new_list(), *result;
	struct catalog_value *wrapped = catalog_map_of("value", catalog_value_clone(value));
	int r = node_phrase_recover(catalog_buffer_span(&mentions->fingerprints), value, phrases);

	for (size_t i = 0; wrapped != NULL && i < catalog_value_count(phrases); i++) {
		result = catalog_renaming_replace(
			wrapped, catalog_value_text(catalog_value_at(phrases, i, NULL)), "");
		catalog_value_free(wrapped);
		wrapped = result;
	}
	result = catalog_map_check(&r, wrapped) != NULL && r == 0
			 ? catalog_value_take(wrapped, "value")
			 : NULL;
	node_mentions_fail(mentions, r);
	catalog_value_free(wrapped);
	catalog_value_free(phrases);
	return result;
}

struct catalog_value *node_mentions_remove_text(struct node_mentions *mentions, const char *text)
{
	struct catalog_value *given = catalog_value_new_string(text);
	struct catalog_value *result = node_mentions_remove(mentions, given);

	catalog_value_free(given);
	return result;
}

struct catalog_value *node_mentions_remove_part(struct node_mentions *mentions,
						const struct catalog_value *part)
{
	struct catalog_value *result = node_mentions_remove(mentions, part), *listing;

	result = result != NULL ? result : catalog_value_new_map();
	listing = catalog_value_clone(result);
	catalog_map_value(&listing, "title", catalog_map_of("en", catalog_value_new_string("A")));
	if (listing == NULL || catalog_listing_check(listing, NULL) != 0) {
		catalog_value_free(result);
		result = catalog_value_clone(part);
	}
	catalog_value_free(listing);
	return catalog_map_check(&mentions->error, result);
}

struct catalog_value *node_mentions_remove_settings(struct node_mentions *mentions,
						    const struct catalog_value *settings)
{
	const struct catalog_value *title = catalog_value_get(settings, "title");
	const struct catalog_value *defaults = catalog_value_get(settings, "defaults");
	struct catalog_value *copy = catalog_value_clone(settings), *rest;

	if (node_mentions_in(mentions, title, false)) {
		rest = node_mentions_remove(mentions, title);
		catalog_map_text(&copy, "title", rest != NULL ? catalog_value_text(rest) : "…");
		catalog_value_free(rest);
	}
	if (node_mentions_in(mentions, defaults, false))
		catalog_map_value(&copy, "defaults", node_mentions_remove_part(mentions, defaults));
	return catalog_map_check(&mentions->error, copy);
}

/* --- sources ---------------------------------------------------------------------------------- */

struct walk {
	struct node_mentions *mentions;
	struct catalog_txn *txn;
	uint32_t log;
	bool removes;
	const struct catalog_value *all; /* the settings, by name */
	struct catalog_value *held;      /* the ids whose holds quote the text */
};

/* A source that has no page is named by "". */
static void note_source(const struct walk *walk, const char *place, const char *name)
{
	const struct catalog_value *settings = catalog_value_get(walk->all, name);
	const char *title = catalog_value_get_text(settings, "title");

	node_mentions_note(walk->mentions, place, node_source_is_named(settings) ? name : "",
			   title[0] != '\0' ? title : name);
}

/* A result only informs, so the questions and other items that quote the text are dropped. */
static struct catalog_value *without_items(struct node_mentions *mentions,
					   const struct catalog_value *result)
{
	struct catalog_value *copy = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(result); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(result, i, &key);
		bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
		struct catalog_value *rest =
			is_list ? catalog_value_new_list() : node_mentions_remove(mentions, value);

		for (size_t k = 0; is_list && k < catalog_value_count(value); k++)
			if (!node_mentions_in(mentions, catalog_value_at(value, k, NULL), false))
				catalog_map_push(
					&mentions->error, rest,
					catalog_value_clone(catalog_value_at(value, k, NULL)));
		if (rest != NULL)
			catalog_map_put(&mentions->error, copy, key, rest);
	}
	return catalog_map_check(&mentions->error, copy);
}

/* Takes value. */
static void store(const struct walk *walk, enum node_source_part part, const char *name,
		  struct catalog_value *value)
{
	if (walk->mentions->error == 0)
		walk->mentions->error =
			node_source_store_put(walk->txn, walk->log, part, name, value);
	catalog_value_free(value);
}

static void visit_source(const struct walk *walk, const char *name,
			 const struct catalog_value *settings)
{
	struct node_mentions *mentions = walk->mentions;
	const char *prefix = catalog_value_get_text(settings, "prefix");
	struct catalog_value *result = NULL;

	if (node_mentions_in_text(mentions, name))
		node_mentions_note(mentions, "ids", name, name);
	else if (node_mentions_in_text(mentions, prefix))
		node_mentions_note(mentions, "ids", prefix, prefix);
	if (node_mentions_in(mentions, catalog_value_get(settings, "layout"), true) ||
	    node_mentions_in(mentions, catalog_value_get(settings, "portal"), false))
		note_source(walk, "layouts", name);
	if (node_mentions_in(mentions, catalog_value_get(settings, "title"), false) ||
	    node_mentions_in(mentions, catalog_value_get(settings, "defaults"), false)) {
		note_source(walk, "sources", name);
		if (walk->removes)
			store(walk, NODE_SOURCE_SETTINGS, name,
			      node_mentions_remove_settings(mentions, settings));
	}
	node_mentions_fail(mentions, node_source_store_get(walk->txn, walk->log, NODE_SOURCE_RESULT,
							   name, &result));
	if (node_mentions_in(mentions, result, false)) {
		note_source(walk, "sources", name);
		if (walk->removes)
			store(walk, NODE_SOURCE_RESULT, name, without_items(mentions, result));
	}
	catalog_value_free(result);
}

static int visit_row(void *arg, const char *id, const struct node_source_row *row)
{
	const struct walk *walk = arg;

	if (node_mentions_in_text(walk->mentions, id))
		node_mentions_note(walk->mentions, "ids", id, id);
	if (node_mentions_in_text(walk->mentions, row->column) ||
	    node_mentions_in_text(walk->mentions, row->value)) {
		note_source(walk, "sources", row->source);
		catalog_map_push(&walk->mentions->error, walk->held, catalog_value_new_string(id));
	}
	return walk->mentions->error;
}

/* The hold itself stays. */
static void clean_hold(const struct walk *walk, const char *id)
{
	struct catalog_value *column = NULL, *value = NULL;
	struct catalog_buffer scratch = {0}, queue = {0};
	struct node_source_state state;
	int r = node_source_row_state(walk->txn, walk->log, id, &scratch, &state);

	if (r == 0) {
		column = node_mentions_remove_text(walk->mentions, state.row.column);
		value = node_mentions_remove_text(walk->mentions, state.row.value);
		state.row.column = column != NULL ? catalog_value_text(column) : "…";
		state.row.value = value != NULL ? catalog_value_text(value) : "…";
		state.row.versions[0] = state.valid;
		r = node_source_row_queue(id, &state.row, &queue);
	}
	if (r == 0)
		r = node_source_row_store(walk->txn, walk->log, catalog_buffer_span(&queue));
	node_mentions_fail(walk->mentions, r);
	catalog_value_free(column);
	catalog_value_free(value);
	catalog_buffer_close(&scratch);
	catalog_buffer_close(&queue);
}

void node_mentions_visit_sources(struct node_mentions *mentions, struct catalog_txn *txn,
				 uint32_t log, bool removes)
{
	struct walk walk = {mentions, txn, log, removes, NULL, catalog_value_new_list()};
	struct catalog_value *all = NULL;

	node_mentions_fail(mentions, node_source_store_load(txn, log, &all));
	walk.all = all;
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const char *name;
		const struct catalog_value *settings = catalog_value_at(all, i, &name);

		visit_source(&walk, name, settings);
	}
	node_mentions_fail(mentions, node_source_row_each(txn, log, "", visit_row, &walk));
	for (size_t i = 0; removes && i < catalog_value_count(walk.held); i++)
		clean_hold(&walk, catalog_value_text(catalog_value_at(walk.held, i, NULL)));
	catalog_value_free(walk.held);
	catalog_value_free(all);
}
