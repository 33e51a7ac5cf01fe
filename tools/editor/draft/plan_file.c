#include "tools/editor/draft/plan_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "catalog/base/array.h"
#include "catalog/base/hash.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "node/file.h"

#define PENDING_BYTES ((size_t)256 * 1024)

struct slot {
	uint64_t key, offset;
	enum editor_outcome outcome;
};

struct editor_plan_writer {
	int file;
	uint64_t written;
	struct catalog_buffer pending;
	struct slot *slots;
	size_t count, room;
	uint64_t counts[EDITOR_OUTCOME_COUNT];
	uint64_t older, older_unchanged, erased_unlisted, rows, questions;
};

uint64_t editor_plan_file_key(const char *id)
{
	struct catalog_hash hash;

	catalog_hash_of(id, strlen(id), &hash);
	return catalog_number_get(hash.bytes, 8);
}

static const char *or_empty(const char *text)
{
	return text != NULL ? text : "";
}

static struct catalog_span with_nul(const char *text)
{
	return (struct catalog_span){(const uint8_t *)or_empty(text), strlen(or_empty(text)) + 1};
}

int editor_plan_file_digest(struct catalog_span body, const struct editor_plan_summary *summary,
			    char ret_digest[EDITOR_PLAN_DIGEST_BYTES])
{
	struct catalog_buffer settings = {0};
	int r = summary->source != NULL ? catalog_value_encode(summary->source, &settings) : 0;

	if (r == 0 && summary->old_source != NULL)
		r = catalog_value_encode(summary->old_source, &settings);
	if (r == 0 && summary->removes_source)
		r = catalog_buffer_append(&settings, "", 1);
	if (r == 0) {
		const struct catalog_span parts[] = {
			body, with_nul(summary->member), with_nul(summary->prefix),
			with_nul(summary->doubt), catalog_buffer_span(&settings)};
		struct catalog_hash hash;

		catalog_hash_of_parts(parts, sizeof parts / sizeof *parts, &hash);
		catalog_hash_to_hex(&hash, ret_digest);
	}
	catalog_buffer_close(&settings);
	return r;
}

int editor_plan_file_write(int file, struct catalog_span bytes)
{
	int r = node_file_append(file, bytes);

	return r == -EDQUOT || r == -EFBIG ? -ENOSPC : r;
}

int editor_plan_writer_new(int file, struct editor_plan_writer **ret_writer)
{
	struct editor_plan_writer *writer = calloc(1, sizeof *writer);

	if (writer == NULL || catalog_buffer_append(&writer->pending, EDITOR_PLAN_FILE_MAGIC,
						    sizeof EDITOR_PLAN_FILE_MAGIC - 1) != 0) {
		free(writer);
		return -ENOMEM;
	}
	writer->file = file;
	*ret_writer = writer;
	return 0;
}

void editor_plan_writer_free(struct editor_plan_writer *writer)
{
	if (writer == NULL)
		return;
	catalog_buffer_close(&writer->pending);
	free(writer->slots);
	free(writer);
}

static int flush(struct editor_plan_writer *writer)
{
	int r = editor_plan_file_write(writer->file, catalog_buffer_span(&writer->pending));

	writer->written += writer->pending.len;
	writer->pending.len = 0;
	return r;
}

static int put_bytes(struct editor_plan_writer *writer, struct catalog_span bytes)
{
	int r = bytes.len > 0 ? catalog_buffer_append(&writer->pending, bytes.bytes, bytes.len) : 0;

	return r == 0 && writer->pending.len >= PENDING_BYTES ? flush(writer) : r;
}

static int put_number(struct editor_plan_writer *writer, uint64_t number, size_t len)
{
	uint8_t bytes[8];

	(void)catalog_number_put(bytes, number, len); /* the place after them */
	return put_bytes(writer, (struct catalog_span){bytes, len});
}

static int add_slot(struct editor_plan_writer *writer, const struct editor_item *item)
{
	uint64_t offset = writer->written + writer->pending.len;

	if (writer->count == EDITOR_PLAN_ITEMS_MAX || offset > EDITOR_PLAN_FILE_BYTES_MAX)
		return -E2BIG;
	if (CATALOG_ARRAY_RESERVE(&writer->slots, &writer->room, writer->count + 1) != 0)
		return -ENOMEM;
	writer->slots[writer->count++] =
		(struct slot){editor_plan_file_key(or_empty(item->id)), offset, item->outcome};
	writer->counts[item->outcome]++;
	writer->rows += (item->flags & EDITOR_ITEM_SAVES_ROW) != 0;
	writer->erased_unlisted +=
		item->outcome == EDITOR_OUTCOME_ERASE && (item->flags & EDITOR_ITEM_UNLISTED) != 0;
	writer->questions += editor_item_has_question(item) && !editor_item_only_differs(item);
	if (editor_item_has_older(item)) {
		writer->older++;
		writer->older_unchanged += item->outcome == EDITOR_OUTCOME_UNCHANGED;
	}
	return 0;
}

int editor_plan_writer_add(struct editor_plan_writer *writer, const struct editor_item *item)
{
	const char *const *texts[] = {EDITOR_PLAN_FILE_TEXTS(item)};
	const struct catalog_span *spans[] = {EDITOR_PLAN_FILE_SPANS(item)};
	uint8_t head[EDITOR_PLAN_FILE_HEAD_BYTES] = {(uint8_t)item->outcome, (uint8_t)item->action,
						     (uint8_t)item->hidden};
	int r = add_slot(writer, item);

	(void)catalog_number_put(catalog_number_put(head + 3, (uint64_t)item->entry, 8),
				 (uint64_t)item->seen, 8); /* the place after them */
	head[2] |= (uint8_t)(item->flags >> 8 << 4);
	head[sizeof head - 1] = (uint8_t)item->flags;
	if (r == 0)
		r = put_bytes(writer, (struct catalog_span){head, sizeof head});
	for (size_t i = 0; r == 0 && i < sizeof texts / sizeof *texts; i++) {
		struct catalog_span text = with_nul(*texts[i]);

		r = put_number(writer, text.len - 1, 4);
		if (r == 0)
			r = put_bytes(writer, text);
	}
	for (size_t i = 0; r == 0 && i < sizeof spans / sizeof spans[0]; i++) {
		r = put_number(writer, spans[i]->len, 4);
		if (r == 0)
			r = put_bytes(writer, *spans[i]);
	}
	return r;
}

static int by_key(const void *a, const void *b)
{
	const struct slot *one = a, *other = b;

	if (one->key != other->key)
		return one->key < other->key ? -1 : 1;
	return (one->offset > other->offset) - (one->offset < other->offset);
}

static int put_indexes(struct editor_plan_writer *writer)
{
	int r = 0;

	for (enum editor_outcome outcome = 0; outcome < EDITOR_OUTCOME_COUNT; outcome++)
		for (size_t i = 0; r == 0 && i < writer->count; i++)
			if (writer->slots[i].outcome == outcome)
				r = put_number(writer, writer->slots[i].offset, 8);
	if (writer->count > 0)
		qsort(writer->slots, writer->count, sizeof *writer->slots, by_key);
	for (size_t i = 0; r == 0 && i < writer->count; i++) {
		r = put_number(writer, writer->slots[i].key, 8);
		if (r == 0)
			r = put_number(writer, writer->slots[i].offset, 8);
	}
	return r == 0 ? flush(writer) : r;
}

static struct catalog_value *summary_value(const struct editor_plan_writer *writer,
					   const struct editor_plan_summary *summary,
					   const char *digest)
{
	struct catalog_value *map = catalog_map_new(), *counts = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < EDITOR_OUTCOME_COUNT; i++)
		catalog_map_push(&r, counts, catalog_value_new_int((int64_t)writer->counts[i]));
	catalog_map_value(&map, "counts", counts);
	catalog_map_count(&map, "older", writer->older);
	catalog_map_count(&map, "older_unchanged", writer->older_unchanged);
	catalog_map_count(&map, "erased_unlisted", writer->erased_unlisted);
	catalog_map_text(&map, "digest", digest);
	catalog_map_optional(&map, "member", summary->member);
	catalog_map_optional(&map, "prefix", summary->prefix);
	catalog_map_count(&map, "live", summary->live);
	catalog_map_count(&map, "own", summary->own);
	catalog_map_bool(&map, "inventory", summary->is_inventory);
	catalog_map_bool(&map, "all_sources", summary->is_all_sources);
	catalog_map_optional(&map, "doubt", summary->doubt);
	catalog_map_optional(&map, "doubt_text", summary->doubt_text);
	catalog_map_count(&map, "rows", writer->rows);
	catalog_map_count(&map, "questions", writer->questions);
	catalog_map_bool(&map, "removes_source", summary->removes_source);
	if (summary->source != NULL)
		catalog_map_value(&map, "source", catalog_value_clone(summary->source));
	if (summary->old_source != NULL)
		catalog_map_value(&map, "old_source", catalog_value_clone(summary->old_source));
	if (summary->notes != NULL)
		catalog_map_value(&map, "notes", catalog_value_clone(summary->notes));
	if (summary->findings != NULL)
		catalog_map_value(&map, "findings", catalog_value_clone(summary->findings));
	if (summary->input_counts != NULL)
		catalog_map_value(&map, "account", catalog_value_clone(summary->input_counts));
	catalog_map_count(&map, "checkpoint_size", summary->checkpoint_size);
	catalog_map_optional(&map, "checkpoint_root", summary->checkpoint_root);
	catalog_map_count(&map, "revision", summary->revision);
	catalog_map_optional(&map, "stamp", summary->stamp);
	if (r != 0)
		catalog_map_drop(&map);
	return map;
}

int editor_plan_writer_finish(struct editor_plan_writer *writer,
			      const struct editor_plan_summary *summary)
{
	char digest[EDITOR_PLAN_DIGEST_BYTES];
	struct catalog_value *map;
	size_t len;
	void *body;
	int r = put_indexes(writer);

	if (r != 0)
		return r;
	len = (size_t)writer->written;
	body = mmap(NULL, len, PROT_READ, MAP_PRIVATE, writer->file, 0);
	if (body == MAP_FAILED)
		return -errno;
	r = editor_plan_file_digest((struct catalog_span){body, len}, summary, digest);
	(void)munmap(body, len); /* it is a valid mapping */
	if (r != 0)
		return r;
	map = summary_value(writer, summary, digest);
	r = map == NULL ? -ENOMEM : catalog_value_encode(map, &writer->pending);
	catalog_value_free(map);
	if (r == 0)
		r = put_number(writer, len, 8);
	return r == 0 ? flush(writer) : r;
}
