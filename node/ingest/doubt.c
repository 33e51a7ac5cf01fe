#include "node/ingest/doubt.h"

#include <stdio.h>
#include <string.h>

#include "node/answer/verify.h"

const char *node_ingest_doubt_kind(const struct node_ingest_tally *tally,
				   const struct node_reader_read_extent *extent, bool yes)
{
	if (tally->broken != NULL || tally->doubt != NULL || !extent->is_whole)
		return "partial";
	if (tally->bad_file != NULL)
		return "no-valid-records";
	if (tally->damaged.count > 0 && !yes)
		return "rejected";
	return tally->empty_file != NULL && !yes ? "empty" : "";
}

void node_ingest_doubt_find(const struct node_ingest_tally *tally,
			    const struct node_reader_read_extent *extent, bool yes,
			    char ret_why[NODE_ERROR_BYTES])
{
	const struct node_ingest_tally_places *damaged = &tally->damaged;
	const char *kind = node_ingest_doubt_kind(tally, extent, yes);
	const char *confirmation = tally->confirmation != NULL ? tally->confirmation : "add --yes";
	char count[NODE_VERIFY_NUMBER_BYTES], of[NODE_VERIFY_NUMBER_BYTES];

	ret_why[0] = '\0';
	if (tally->broken != NULL || tally->doubt != NULL) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES, "%s",
			       tally->broken != NULL ? tally->broken : tally->doubt);
	} else if (!extent->is_whole && extent->total == 0) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "the source has a next page that was not read; publish all pages in "
			       "one command");
	} else if (!extent->is_whole) {
		node_verify_number(extent->read, count);
		node_verify_number(extent->total, of);
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "the source reports %s records, but %s were read; publish all pages "
			       "in one command",
			       of, count);
	} else if (strcmp(kind, "no-valid-records") == 0) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%.200s contains no valid records; correct the file, or specify its "
			       "format with --format",
			       tally->bad_file);
	} else if (strcmp(kind, "rejected") == 0) {
		node_verify_number(damaged->count, count);
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%s record%s rejected (%s%s), so the input may be damaged; correct "
			       "%s, or %s",
			       count, damaged->count == 1 ? " was" : "s were", damaged->first,
			       damaged->count > 3 ? "; ..." : "",
			       damaged->count == 1 ? "it" : "them", confirmation);
	} else if (strcmp(kind, "empty") == 0) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%.200s contains no records; if this is intended, %s",
			       tally->empty_file, confirmation);
	}
}

void node_ingest_doubt_note(struct node_ingest_tally *tally,
			    const struct node_reader_read_extent *extent)
{
	char why[NODE_ERROR_BYTES], text[NODE_ERROR_BYTES + 40];

	if (extent->is_whole)
		return;
	node_ingest_doubt_find(&(struct node_ingest_tally){0}, extent, false, why);
	(void)snprintf(text, sizeof text, "the input is only part of a list: %s",
		       why); /* it fits */
	node_ingest_tally_noted(
		tally, tally->file,
		&(struct catalog_reader_note){.kind = "partial", .name = "", .text = text});
}
