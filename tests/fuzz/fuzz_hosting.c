/* Bytes as what a host receives: the records of a batch or a range, and an Authorization header. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/chunk/submission.h"
#include "node/hosting/authorization.h"
#include "tests/fuzz/target.h"

#define END_BYTES (1 + 4 + 8 + 32)

static void read_batch(struct catalog_span bytes)
{
	struct catalog_submission *submission = NULL;
	struct catalog_submission_head head;
	const char *why = NULL;
	int r = catalog_submission_new(bytes, &submission, &why);

	assert(r == 0 || ((r == -EBADMSG || r == -E2BIG) && why != NULL));
	if (r != 0)
		return;
	assert(submission->to > submission->from);
	assert(submission->to - submission->from <= CATALOG_SUBMISSION_ENTRIES_MAX + 1);
	if (bytes.len > CATALOG_SUBMISSION_HEAD_BYTES)
		bytes.len = CATALOG_SUBMISSION_HEAD_BYTES;
	assert(catalog_submission_read_head(bytes, &head) == 0);
	catalog_submission_free(submission);
}

static void read_range(struct catalog_span bytes)
{
	struct catalog_submission *range = NULL;
	const char *why = NULL;
	int r = catalog_submission_new_range(bytes, &range, &why);

	assert(r == 0 || ((r == -EBADMSG || r == -E2BIG) && why != NULL));
	if (r != 0)
		return;
	assert(range->from < range->to && range->to <= range->size);
	assert(range->count <= CATALOG_SUBMISSION_RANGE_MAX);
	for (size_t i = 0; i < range->count; i++) {
		assert(range->indices[i] >= (i == 0 ? range->from : range->indices[i - 1] + 1));
		assert(range->indices[i] < range->to);
		assert(!catalog_submission_spans(range, range->indices[i]));
	}
	catalog_submission_free(range);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct catalog_hash federation;
	static const struct catalog_key key;
	uint8_t *copy = calloc(1, size + 1);
	int r;

	if (copy == NULL)
		abort();
	if (size > 0)
		memcpy(copy, data, size);
	r = node_hosting_authorization_verify((const char *)copy, &federation, "ngo", &key, 0);
	assert(r == -EBADMSG || r == -EKEYREJECTED);
	if (size >= END_BYTES) { /* correct the checksum, which would stop most inputs early */
		struct catalog_hash sum;

		catalog_hash_of(copy, size - END_BYTES, &sum);
		memcpy(copy + size - sizeof sum.bytes, sum.bytes, sizeof sum.bytes);
	}
	read_batch((struct catalog_span){copy, size});
	read_range((struct catalog_span){copy, size});
	free(copy);
	return 0;
}
