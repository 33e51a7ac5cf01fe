/* catalog/model/password.h - finds and removes the passwords of URLs, anywhere in a value.
 *
 *   ftp://delivery:secret@example.org/a.csv      becomes   ftp://example.org/a.csv
 *   https://example.org/a?password=secret&id=7   becomes   https://example.org/a?id=7
 *
 * A user name without a password stays, as do keys and tokens, which portals publish on purpose.
 * A URL may stand amid other text.  Pure functions.
 */
#ifndef CATALOG_MODEL_PASSWORD_H
#define CATALOG_MODEL_PASSWORD_H

#include "catalog/base/value.h"

bool catalog_password_is_in_text(const char *text);
bool catalog_password_is_in(const struct catalog_value *value);

/* A copy without passwords, which the caller owns; NULL when out of memory. */
struct catalog_value *catalog_password_remove(const struct catalog_value *value);

#endif
