/* tools/command/prove/bundle_file.h - the records of a bundle (catalog/bundle) in a file, one after the other. */
#ifndef TOOLS_COMMAND_PROVE_BUNDLE_FILE_H
#define TOOLS_COMMAND_PROVE_BUNDLE_FILE_H

#include <stdbool.h>
#include <stdio.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/chunk/bundle.h"

struct tools_bundle_file {
	FILE *file; /* borrowed */
	struct catalog_bundle_reader *reader;
	struct catalog_buffer bytes;
	size_t at; /* in bytes: what comes next */
};

/* Begin at the place where file is.  The caller ends it with tools_bundle_file_close(), also when
 * this fails.  Returns 0, -ENOMEM. */
int tools_bundle_file_init(struct tools_bundle_file *bundle, FILE *file);
void tools_bundle_file_close(struct tools_bundle_file *bundle);

/* The next record, which is borrowed until the one after it.  Returns 0, -ENODATA if the file ends
 * before the bundle does, -EBADMSG, -ENOMEM. */
int tools_bundle_file_next(struct tools_bundle_file *bundle,
			   struct catalog_bundle_record *ret_record);

/* Whether the file ends where the bundle did. */
bool tools_bundle_file_is_at_end(const struct tools_bundle_file *bundle);

#endif
