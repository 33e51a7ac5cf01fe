#include "catalog/reader/json/datajson_put.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/format/datajson.h"
#include "catalog/reader/core/versions.h"

int catalog_reader_datajson_put(struct catalog_reader_sink *sink,
				const struct catalog_reader_place *place, const char *language,
				const struct catalog_value *marks, struct catalog_value *record)
{
	struct catalog_reader_build build;
	struct catalog_reader_own own;
	uint64_t omitted = catalog_value_get_count(marks, "@omitted");
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	int r;

	catalog_reader_own_take(record, &own);
	if (catalog_value_has(marks, "@language", "und")) /* its "language" is only the data's */
		(void)snprintf(own.language, sizeof own.language, "%s",
			       language != NULL ? language : "und"); /* a tag fits */
	else if (catalog_reader_build_language(catalog_value_get(marks, "@language"), tag) == 0)
		memcpy(own.language, tag, sizeof tag);
	catalog_reader_datajson_build(language, false, record, &own, &build);
	if (catalog_value_get_bool(marks, "@copy"))
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_COPY, false);
	/* The draft of a new version does not withdraw the published one. */
	if (catalog_value_get_bool(marks, "@draft"))
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_DRAFT, false);
	/* A classification may concern only the data, so it withdraws nothing. */
	if (catalog_value_get(marks, "@classified") != NULL)
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_PRIVATE, false);
	if (catalog_value_get_bool(marks, "@private"))
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_PRIVATE, true);
	if (catalog_value_get_bool(marks, "@deleted"))
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_DELETED, true);
	if (omitted > 0) {
		const char *title =
			catalog_listing_text(catalog_value_get(build.listing, "title"), NULL, NULL);

		catalog_reader_sink_omit_files(sink, title != NULL ? title : "", omitted);
	}
	/* The first identifier is the name; the sink knows where it is. */
	r = catalog_value_get_bool(marks, "@versions")
		    ? catalog_reader_versions_put(sink, place, &build)
		    : catalog_reader_sink_put(sink, place, own.is_ours ? own.id : NULL, &build);
	catalog_reader_own_close(&own);
	return r;
}
