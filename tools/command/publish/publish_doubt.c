#include "tools/command/publish/publish_doubt.h"

#include <stdio.h>

#include "tools/command/output.h"

void tools_publish_doubt_find(const struct tools_publish_tally *tally,
			      const struct node_reader_read_extent *extent, bool yes,
			      char ret_why[NODE_ERROR_BYTES])
{
	struct tools_publish_tally_unnamed nameless = tools_publish_tally_nameless(tally);
	char count[TOOLS_OUTPUT_TEXT_BYTES], of[TOOLS_OUTPUT_TEXT_BYTES];

	ret_why[0] = '\0';
	if (tally->broken != NULL || tally->doubt != NULL) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES, "%s",
			       tally->broken != NULL ? tally->broken : tally->doubt);
	} else if (!extent->is_whole && extent->total == 0) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "the source has a next page that was not read; publish all pages in "
			       "one command");
	} else if (!extent->is_whole) {
		tools_output_count(extent->read, count);
		tools_output_count(extent->total, of);
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "the source reports %s records, but %s were read; publish all pages "
			       "in one command",
			       of, count);
	} else if (tally->bad_file != NULL) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%.200s contains no valid records; correct the file, or specify its "
			       "format with --format",
			       tally->bad_file);
	} else if (nameless.count > 0 && !yes) {
		tools_output_count(nameless.count, count);
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%s rejected record%s no known id and may belong to a missing "
			       "listing (%s%s); correct %s, or add --yes",
			       count, nameless.count == 1 ? " has" : "s have", nameless.first,
			       nameless.count > 3 ? "; ..." : "",
			       nameless.count == 1 ? "it" : "them");
	} else if (tally->empty_file != NULL && !yes) {
		(void)snprintf(ret_why, NODE_ERROR_BYTES,
			       "%.200s contains no records; if this is intended, add --yes",
			       tally->empty_file);
	}
}
