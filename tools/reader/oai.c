#include "tools/reader/oai.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "tools/reader/tag.h"

/* How each namespace starts, from the poorest format on.  Prefixes differ between servers. */
static const char *const namespaces[TOOLS_OAI_FORMATS_MAX] = {
	"http://www.openarchives.org/OAI/2.0/oai_dc",
	"http://www.icpsr.umich.edu/DDI",
	"ddi:codebook",
	"http://schema.datacite.org/",
	"http://datacite.org/schema/kernel-",
	"http://www.isotc211.org/2005/gmd",
	"http://standards.iso.org/iso/19115/-3/mdb",
	"http://www.w3.org/ns/dcat"};

/* 0 if the format cannot be read.  DCAT is often declared with the namespace of RDF. */
static unsigned rank_of(const char *prefix, const char *namespace)
{
	if (strncasecmp(prefix, "dcat", 4) == 0)
		return TOOLS_OAI_RANK_DCAT;
	for (unsigned i = 0; i < TOOLS_OAI_FORMATS_MAX; i++)
		if (strncmp(namespace, namespaces[i], strlen(namespaces[i])) == 0)
			return i + 1;
	return 0;
}

void tools_oai_read_formats(struct catalog_span text, struct tools_oai_formats *ret_formats)
{
	struct tools_oai_format ranked[TOOLS_OAI_FORMATS_MAX + 1] = {0}, format;
	char namespace[200], *names = ret_formats->names;
	struct tools_tag tag;

	*ret_formats = (struct tools_oai_formats){0};
	while (tools_tag_find(text, "metadataPrefix", &tag)) {
		size_t len = strlen(names);

		text = tag.after;
		if (!tools_tag_text(&tag, format.prefix, sizeof format.prefix))
			continue;
		(void)snprintf(names + len, TOOLS_OAI_NAMES_BYTES - len, "%s%s",
			       len > 0 ? ", " : "", format.prefix); /* a long list is cut */
		if (!tools_tag_find(text, "metadataNamespace", &tag) ||
		    !tools_tag_text(&tag, namespace, sizeof namespace))
			continue;
		format.rank = rank_of(format.prefix, namespace);
		/* EPrints lists oai_bibl, which has only references, with the same namespace. */
		if (ranked[format.rank].rank == 0 || strcmp(format.prefix, "oai_dc") == 0)
			ranked[format.rank] = format;
	}
	for (size_t rank = TOOLS_OAI_FORMATS_MAX; rank > 0; rank--)
		if (ranked[rank].rank != 0)
			ret_formats->list[ret_formats->count++] = ranked[rank];
}
