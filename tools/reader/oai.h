/* tools/reader/oai.h - the formats that an OAI-PMH repository offers. */
#ifndef TOOLS_READER_OAI_H
#define TOOLS_READER_OAI_H

#include "tools/harvest/oai.h"

/* Extract the formats from a response to ListMetadataFormats. */
void tools_oai_read_formats(struct catalog_span text, struct tools_oai_formats *ret_formats);

#endif
