#include "tools/scan/target.h"

#include "catalog/base/url.h"
#include "catalog/model/file.h"
#include "catalog/model/scanned.h"
#include "node/source/derived.h"

enum tools_scan_target tools_scan_target_of(const struct catalog_value *listing, bool is_public,
					    const struct catalog_value *distribution)
{
	const char *url = catalog_scanned_url(distribution);

	if (!is_public || !node_derived_is_public_file(distribution))
		return TOOLS_SCAN_TARGET_RESTRICTED;
	if (!catalog_url_is_http(url))
		return TOOLS_SCAN_TARGET_OTHER;
	if (catalog_url_split(url).host != catalog_url_split(url).authority)
		return TOOLS_SCAN_TARGET_RESTRICTED;
	if (!catalog_file_is(listing, distribution))
		return TOOLS_SCAN_TARGET_OTHER;
	return (catalog_file_classes(distribution) & CATALOG_FILE_TABULAR) != 0
		       ? TOOLS_SCAN_TARGET_TABLE
		       : TOOLS_SCAN_TARGET_FILE;
}
