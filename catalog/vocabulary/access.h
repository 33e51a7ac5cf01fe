/* catalog/vocabulary/access.h - classifies a dataset's accessRights, given as a term of the
 * European Union, COAR, OpenAIRE or INSPIRE, or as text. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_ACCESS_H
#define CATALOG_VOCABULARY_ACCESS_H

#include "catalog/base/value.h"

/* Classify text (may be NULL).  Returns 'r' for restricted, 'e' for embargoed, 'c' for closed, 'u'
 * for other text that is not clearly public, and 0 for public or unstated. */
char catalog_access_read(const char *text);

/* Return the access level as a rank: 0 is public, and higher is stricter. */
unsigned catalog_access_strictness(const char *text);

/* Whether a text says that access is restricted or closed, and not only embargoed. */
bool catalog_access_is_limited(const char *text);

/* Whether a text is only "yes", "no" or a mark, whose meaning depends on its heading. */
bool catalog_access_is_yes_or_no(const char *text);

/* Whether a text says more than yes, no or an access level, as "Public, no AI training" does. */
bool catalog_access_has_wording(const char *text);

/* Whether a distribution has access rights of its own that are not clearly public. */
bool catalog_access_restricts_file(const struct catalog_value *distribution);

/* Whether a text is closed or embargoed only by a word inside a sentence, as "Licensed for internal
 * business use" is.  "For internal use only" and "Confidential, ask us" begin with their level. */
bool catalog_access_is_buried(const char *text);

/* Whether a text closes with a word that may classify the description as well as the data, as
 * "Confidential" and "For internal use" do.  "Non-public" and the URL of a term describe the data.
 */
bool catalog_access_is_marking(const char *text);

/* Whether a text states neither a known level nor yes or no, as "FTP" or "Board members". */
bool catalog_access_is_unknown(const char *text);

#endif
