#include "catalog/ledger/chunk/submission.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/chunk/data.h"

static_assert(CATALOG_SUBMISSION_HEAD_BYTES >= 128 + 5 + 4 + CATALOG_BUNDLE_NOTE_MAX,
	      "the first line and the checkpoint record fit");
static_assert(CATALOG_SUBMISSION_RANGE_MAX >=
		      CATALOG_SUBMISSION_CHUNKS_MAX * CATALOG_CHUNK_LEAVES_MAX,
	      "the entries of all chunks fit");

struct reading {
	struct catalog_bundle_reader *reader;
	struct catalog_span rest;
	struct catalog_submission_head head;
	size_t entry_bytes;
	bool is_range, has_state;
	const char *why;
};

static int fail(struct reading *reading, int code, const char *why)
{
	reading->why = why;
	return code;
}

static int read_record(struct reading *reading, struct catalog_bundle_record *ret_record)
{
	size_t used;

	if (catalog_bundle_read(reading->reader, reading->rest, &used, ret_record) != 0)
		return fail(reading, -EBADMSG, "the bundle is damaged or incomplete");
	reading->rest.bytes += used;
	reading->rest.len -= used;
	return 0;
}

/* The caller frees reading->reader, also on failure. */
static int begin(struct reading *reading)
{
	struct catalog_bundle_record record;
	int r = catalog_bundle_reader_new(&reading->reader);

	if (r == 0)
		r = read_record(reading, &record);
	if (r != 0)
		return r;
	if (record.kind != CATALOG_BUNDLE_HEAD)
		return fail(reading, -EBADMSG, "the bundle does not start with a checkpoint");
	reading->head = (struct catalog_submission_head){
		*catalog_bundle_federation(reading->reader), record.log, record.bytes};
	return 0;
}

int catalog_submission_read_head(struct catalog_span bytes,
				 struct catalog_submission_head *ret_head)
{
	struct reading reading = {.rest = bytes};
	int r = begin(&reading);

	if (r == 0)
		*ret_head = reading.head;
	catalog_bundle_reader_free(reading.reader);
	return r;
}

static int check_batch_entry(struct reading *reading, size_t count,
			     const struct catalog_log_entry *entry)
{
	if (entry == NULL)
		return fail(reading, -EBADMSG, "the batch has a hash in place of an entry");
	if (reading->has_state)
		return fail(reading, -EBADMSG, "the bundle contains more than one batch");
	reading->has_state = entry->kind == CATALOG_ENTRY_STATE;
	if (reading->has_state)
		return 0;
	if (count == CATALOG_SUBMISSION_ENTRIES_MAX)
		return fail(reading, -E2BIG, "the batch has more than 1,000 entries");
	if (reading->entry_bytes + entry->bytes.len > CATALOG_SUBMISSION_BYTES_MAX)
		return fail(reading, -E2BIG, "the batch has more than 4 MiB of entries");
	return 0;
}

static int add_item(struct reading *reading, struct catalog_submission *submission,
		    const struct catalog_chunk_item *item)
{
	int r = reading->is_range ? 0 : check_batch_entry(reading, submission->count, item->entry);

	if (r != 0 || item->entry == NULL)
		return r;
	reading->entry_bytes += item->entry->bytes.len;
	if (reading->entry_bytes > CATALOG_SUBMISSION_RANGE_BYTES_MAX)
		return fail(reading, -E2BIG, "the bundle has more than 8 MiB of entries");
	assert(submission->count < CATALOG_SUBMISSION_RANGE_MAX);
	submission->indices[submission->count] = item->at;
	submission->entries[submission->count++] = item->entry->bytes;
	return 0;
}

static int add_chunk(struct reading *reading, struct catalog_submission *submission,
		     struct catalog_span wire)
{
	struct catalog_chunk *chunk;
	int r;

	if (submission->chunk_count == CATALOG_SUBMISSION_CHUNKS_MAX)
		return fail(reading, -E2BIG, "the batch has more than 64 chunks");
	r = catalog_chunk_new(wire, &chunk);
	if (r != 0)
		return r == -ENOMEM ? r : fail(reading, -EBADMSG, "a chunk is malformed");
	submission->chunks[submission->chunk_count++] = chunk;
	if (submission->chunk_count == 1) {
		submission->from = submission->to = chunk->from;
		submission->size = chunk->size;
	}
	if (chunk->log != reading->head.log || chunk->from != submission->to ||
	    chunk->size != submission->size)
		return fail(reading, -EBADMSG, "the chunks are not consecutive parts of one log");
	for (size_t i = 0; i < chunk->item_count && r == 0; i++)
		r = add_item(reading, submission, &chunk->items[i]);
	submission->to = chunk->to;
	return r;
}

static int read_chunks(struct reading *reading, struct catalog_submission *submission)
{
	struct catalog_bundle_record record;
	int r;

	while ((r = read_record(reading, &record)) == 0 && record.kind == CATALOG_BUNDLE_CHUNK) {
		r = add_chunk(reading, submission, record.bytes);
		if (r != 0)
			return r;
	}
	if (r != 0)
		return r;
	if (record.kind != CATALOG_BUNDLE_END)
		return fail(reading, -EBADMSG, "the bundle contains more than one log");
	if (reading->rest.len > 0)
		return fail(reading, -EBADMSG, "there is data after the end of the bundle");
	if (submission->chunk_count == 0 ||
	    (!reading->is_range && (!reading->has_state || submission->to != submission->size)))
		return fail(reading, -EBADMSG,
			    "the batch does not end with the state entry of its checkpoint");
	return 0;
}

static int read_all(struct reading reading, struct catalog_submission **ret_submission,
		    const char **ret_why)
{
	struct catalog_submission *submission = calloc(1, sizeof *submission);
	int r = submission != NULL ? begin(&reading) : -ENOMEM;

	if (r == 0)
		r = read_chunks(&reading, submission);
	catalog_bundle_reader_free(reading.reader);
	*ret_why = reading.why;
	if (r == 0)
		*ret_submission = submission;
	else
		catalog_submission_free(submission);
	return r;
}

int catalog_submission_new(struct catalog_span bytes, struct catalog_submission **ret_submission,
			   const char **ret_why)
{
	return read_all((struct reading){.rest = bytes}, ret_submission, ret_why);
}

int catalog_submission_new_range(struct catalog_span bytes,
				 struct catalog_submission **ret_submission, const char **ret_why)
{
	return read_all((struct reading){.rest = bytes, .is_range = true}, ret_submission, ret_why);
}

bool catalog_submission_spans(const struct catalog_submission *submission, uint64_t index)
{
	for (size_t i = 0; i < submission->chunk_count; i++) {
		const struct catalog_chunk *chunk = submission->chunks[i];

		for (size_t j = 0; j < chunk->item_count && chunk->items[j].at < index; j++)
			if (index - chunk->items[j].at < (uint64_t)1 << chunk->items[j].level)
				return true;
	}
	return false;
}

void catalog_submission_free(struct catalog_submission *submission)
{
	if (submission == NULL)
		return;
	for (size_t i = 0; i < submission->chunk_count; i++)
		catalog_chunk_free(submission->chunks[i]);
	free(submission);
}
