/* catalog/base/casefold.h - normalises typed text for comparison and for parsing numbers. */
#ifndef CATALOG_BASE_CASEFOLD_H
#define CATALOG_BASE_CASEFOLD_H

#include <stddef.h>

/* Copy text in lower case, with the digits of every script, wide letters ("ＣＳＶ"), and Arabic
 * decimal and thousands separators as ASCII has them, and accents joined to their letters.  What is
 * no UTF-8 is left out.  Returns the length; 0 and "" if that would be room bytes or more. */
size_t catalog_casefold_write(const char *text, char *ret_lower, size_t room);

#endif
