#include "catalog/reader/core/hosts.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/model/exact.h"
#include "catalog/base/iri.h"
#include "catalog/format/text/relative.h"
#include "catalog/format/text/text.h"

/* Put a link where the listing has none.  One that --base does not make whole stays left out. */
static int put(const struct catalog_reader_hosts *hosts, struct catalog_value *listing,
	       const char *path, const char *text)
{
	struct catalog_buffer url = {0};
	int r = catalog_iri_resolve(hosts->base_url, text, &url);

	if (r == 0)
		r = catalog_exact_put(listing, path, (const char *)url.bytes);
	catalog_buffer_close(&url);
	return r == -ENOMEM ? r : 0;
}

int catalog_reader_hosts_settle(struct catalog_reader_hosts *hosts,
				struct catalog_reader_build *build)
{
	static const char *const links[] = {"/landingPage", "/accessURL", "/downloadURL"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(build->original); i++) {
		const char *path;
		const char *text = catalog_value_text(catalog_value_at(build->original, i, &path));
		const char *name = strrchr(path, '/');

		if (text == NULL || name == NULL ||
		    !catalog_one_of_texts(name, links, sizeof links / sizeof *links) ||
		    !catalog_reader_relative_is(text) ||
		    catalog_exact_find(build->listing, path) != NULL)
			continue;
		if (hosts->base_url != NULL)
			r = put(hosts, build->listing, path, text);
		else if (hosts->left_out++ == 0)
			snprintf(hosts->example, sizeof hosts->example, "%.*s",
				 (int)catalog_reader_text_cut(text, strlen(text),
							      sizeof hosts->example - 1),
				 text);
	}
	return r;
}
