/* tools/translate/unchanged.h - remembers the texts that a service has left without a translation.
 *
 * A name such as "COVID-19" comes back unchanged, and the translation of a title may be rejected,
 * so every run would send these texts again.  The spool file unchanged.MEMBER. has hashes of such
 * requests.  It is a cache: if it is lost or cannot be written, the texts are sent once more.  A
 * run over all listings drops the hashes that it did not need.
 */
#ifndef TOOLS_TRANSLATE_UNCHANGED_H
#define TOOLS_TRANSLATE_UNCHANGED_H

#include "tools/harvest/spool.h"
#include "tools/translate/service.h"

/* Set the first two members, which are borrowed, and zero the rest. */
struct tools_translate_unchanged {
	struct tools_spool_file file;
	const struct tools_translate_service *service;
	struct catalog_value *stored, *needed; /* their keys are the hashes */
};

void tools_translate_unchanged_load(struct tools_translate_unchanged *set);
void tools_translate_unchanged_close(struct tools_translate_unchanged *set);

/* request identifies a text and its two languages. */
bool tools_translate_unchanged_has(const struct tools_translate_unchanged *set,
				   const char *request);
void tools_translate_unchanged_keep(struct tools_translate_unchanged *set, const char *request);

/* is_complete: the run has visited all listings. */
void tools_translate_unchanged_save(struct tools_translate_unchanged *set, bool is_complete);

#endif
