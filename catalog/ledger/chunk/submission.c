#include "catalog/ledger/chunk/submission.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/chunk/data.h"

_Static_assert(CATALOG_SUBMISSION_HEAD_BYTES >= 128 + 5 + 4 + CATALOG_BUNDLE_NOTE_MAX,
	       "the first line and the checkpoint record fit");

struct reading {
	struct catalog_bundle_reader *reader;
	struct catalog_span rest;
	struct catalog_submission_head head;
	size_t entry_bytes;
	bool has_state;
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

static int add_entry(struct reading *reading, struct catalog_submission *submission,
		     const struct catalog_log_entry *entry)
{
	uint64_t count = submission->to - submission->from;

	if (entry == NULL)
		return fail(reading, -EBADMSG, "the batch has a hash in place of an entry");
	if (reading->has_state)
		return fail(reading, -EBADMSG, "the bundle contains more than one batch");
	reading->has_state = entry->kind == CATALOG_ENTRY_STATE;
	if (!reading->has_state) {
		reading->entry_bytes += entry->bytes.len;
		if (count == CATALOG_SUBMISSION_ENTRIES_MAX)
			return fail(reading, -E2BIG, "the batch has more than 1,000 entries");
		if (reading->entry_bytes > CATALOG_SUBMISSION_BYTES_MAX)
			return fail(reading, -E2BIG, "the batch has more than 4 MiB of entries");
	}
	submission->entries[count] = entry->bytes;
	submission->to++;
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
	if (submission->chunk_count == 1)
		submission->from = submission->to = chunk->from;
	if (chunk->log != reading->head.log || chunk->from != submission->to ||
	    chunk->size != submission->chunks[0]->size)
		return fail(reading, -EBADMSG, "the chunks are not consecutive parts of one log");
	for (size_t i = 0; i < chunk->item_count && r == 0; i++)
		r = add_entry(reading, submission, chunk->items[i].entry);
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
	if (submission->chunk_count == 0 || !reading->has_state ||
	    submission->to != submission->chunks[0]->size)
		return fail(reading, -EBADMSG,
			    "the batch does not end with the state entry of its checkpoint");
	return 0;
}

int catalog_submission_new(struct catalog_span bytes, struct catalog_submission **ret_submission,
			   const char **ret_why)
{
	struct catalog_submission *submission = calloc(1, sizeof *submission);
	struct reading reading = {.rest = bytes};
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

void catalog_submission_free(struct catalog_submission *submission)
{
	if (submission == NULL)
		return;
	for (size_t i = 0; i < submission->chunk_count; i++)
		catalog_chunk_free(submission->chunks[i]);
	free(submission);
}
