/* catalog/reader/core/hosts.h - resolves links without a host, such as "/datasets/wells", against
 * --base. Without that option they are counted for the report.
 */
#ifndef CATALOG_READER_CORE_HOSTS_H
#define CATALOG_READER_CORE_HOSTS_H

#include <stdint.h>

#include "catalog/format/build/build.h"

/* The relative links found in a file. */
struct catalog_reader_hosts {
	const char *base_url; /* borrowed; NULL if not given */
	bool is_told;         /* already reported by the table reader, with the column */
	uint64_t left_out;
	char example[80];
};

/* Resolve the links that were omitted from a listing for lack of a host, or count them.  Returns 0,
 * -ENOMEM. */
int catalog_reader_hosts_settle(struct catalog_reader_hosts *hosts,
				struct catalog_reader_build *build);

#endif
