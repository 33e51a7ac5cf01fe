/* catalog/reader/core/hosts.h - resolves links without a host, such as "/datasets/wells", against
 * --base. Without that option they are counted for the report.
 */
#ifndef CATALOG_READER_CORE_HOSTS_H
#define CATALOG_READER_CORE_HOSTS_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/format/build/build.h"

/* What was found in a file. */
struct catalog_reader_hosts {
	const char *base_url; /* borrowed; NULL: nobody says it */
	bool is_told;         /* by the table, which names the column */
	uint64_t left_out;
	char example[80];
};

/* Complete the links that a listing lacks since they have no host, or count them.  Returns 0,
 * -ENOMEM. */
int catalog_reader_hosts_settle(struct catalog_reader_hosts *hosts,
				struct catalog_reader_build *build);

#endif
