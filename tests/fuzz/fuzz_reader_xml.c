/* The bytes as metadata in XML, as a page in HTML, and between the beginnings and ends of the
 * formats that are read: the first byte says which. */
#include <stdio.h>
#include <stdlib.h>

#include "tests/fuzz/reading.h"
#include "tests/fuzz/target.h"

#define GMD "http://www.isotc211.org/2005/gmd"

static const struct {
	const char *begin, *end;
} frames[] = {
	{"<MD_Metadata xmlns=\"" GMD "\">", "</MD_Metadata>"},
	{"<codeBook>", "</codeBook>"},
	{"<resource xmlns=\"http://datacite.org/schema/kernel-4\">", "</resource>"},
	{"<dc>", "</dc>"},
	{"<eml xmlns=\"eml://ecoinformatics.org/eml-2.1.1\"><dataset>", "</dataset></eml>"},
	{"<Dataflow xmlns=\"http://www.sdmx.org/x\" id=\"a\">", "</Dataflow>"},
	{"<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\"><ListRecords><record>",
	 "</record></ListRecords></OAI-PMH>"},
	{"<metadata><idinfo>", "</metadata>"},
	{"<eml xmlns=\"eml://ecoinformatics.org/eml-2.1.1\"><dataset><abstract>",
	 "</abstract></dataset></eml>"},
};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	size_t which = size == 0 ? 0 : data[0] % (sizeof frames / sizeof *frames);
	char *text;
	int len;

	reading_of(data, size, CATALOG_READER_XML);
	reading_of(data, size, CATALOG_READER_HTML);
	if (size < 2 || size > 1000000)
		return 0;
	len = asprintf(&text, "%s%.*s%s", frames[which].begin, (int)size - 1,
		       (const char *)data + 1, frames[which].end);
	require(len > 0);
	reading_of((const uint8_t *)text, (size_t)len, CATALOG_READER_XML);
	free(text);
	return 0;
}
