/* tools/harvest/oai.h - harvests an OAI-PMH repository in formats that cover all its records. */
#ifndef TOOLS_HARVEST_OAI_H
#define TOOLS_HARVEST_OAI_H

#include "tools/harvest/source.h"

#define TOOLS_OAI_FORMATS_MAX 8 /* readable formats that are considered */
#define TOOLS_OAI_RANK_DCAT   TOOLS_OAI_FORMATS_MAX
#define TOOLS_OAI_NAMES_BYTES 200

struct tools_oai_format {
	char prefix[TOOLS_SOURCE_PREFIX_BYTES];
	unsigned rank; /* from 1, which is Dublin Core; a richer format has a higher one */
};

struct tools_oai_formats {
	struct tools_oai_format list[TOOLS_OAI_FORMATS_MAX]; /* one for each rank, richest first */
	size_t count;
	char names[TOOLS_OAI_NAMES_BYTES]; /* of all formats, readable or not, for messages */
};

/* Harvest the repository that answered at url.  Returns 0, -ENOTSUP if it has no readable format,
 * -EAGAIN if it no longer offers the format of earlier harvests, or as tools_pager_run(). */
int tools_oai_harvest(struct tools_source *source, const char *url, struct node_error *ret_error);

#endif
