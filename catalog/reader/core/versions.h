/* catalog/reader/core/versions.h - ids for records that share an identifier and differ in their
 * version, as SDMX dataflows do.
 *
 * The first of them has the id "ID", so that a listing survives when its only version is replaced.
 * The others have "ID(VERSION)".  If their order changes, node/publish/alias.h keeps the
 * ids.
 */
#ifndef CATALOG_READER_CORE_VERSIONS_H
#define CATALOG_READER_CORE_VERSIONS_H

#include "catalog/reader/core/sink.h"

/* Deliver such a record, as catalog_reader_sink_put() does. */
int catalog_reader_versions_put(struct catalog_reader_sink *sink,
				const struct catalog_reader_place *place,
				struct catalog_reader_build *build);

#endif
