/* catalog/format/ckan.h - imports a CKAN package. */
#ifndef CATALOG_FORMAT_CKAN_H
#define CATALOG_FORMAT_CKAN_H

#include "catalog/format/build/build.h"
#include "catalog/format/build/own.h"

/* Turn package, which has no empty members (catalog_reader_build_without_nothing()) and is changed,
 * into build, which is begun here and the caller's to close; own was taken out of it before.
 * language is that of text that does not say.  Returns 0, -ENOMEM. */
int catalog_reader_ckan_build(const char *language, struct catalog_value *package,
			      const struct catalog_reader_own *own,
			      struct catalog_reader_build *build);

#endif
