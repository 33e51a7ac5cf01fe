/* catalog/format/datajson.h - imports a dataset of DCAT-US 1.1 (data.json). */
#ifndef CATALOG_FORMAT_DATAJSON_H
#define CATALOG_FORMAT_DATAJSON_H

#include "catalog/format/build/build.h"
#include "catalog/format/build/own.h"

/* Turn record, whose members are taken out, into build, which is begun here and the caller's to
 * close; own was taken out of it before.  language is that of text that does not say,
 * unless the record names exactly one language.  With is_whole (see build.h), the language of the
 * data never becomes that of the text. */
void catalog_reader_datajson_build(const char *language, bool is_whole,
				   struct catalog_value *record,
				   const struct catalog_reader_own *own,
				   struct catalog_reader_build *build);

#endif
