/* catalog/vocabulary/access.h - classifies a dataset's accessRights, given as a term of the
 * European Union, COAR, OpenAIRE or INSPIRE, or as text. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_ACCESS_H
#define CATALOG_VOCABULARY_ACCESS_H

/* 'r': some; 'e': nobody yet; 'c': nobody from outside; 'u': other words, which do not plainly say
 * that everybody has; 0: everybody, or nobody says.  text may be NULL. */
char catalog_access_read(const char *text);

/* The same as a number: 0 for everybody, and the greater the fewer have access. */
unsigned catalog_access_strictness(const char *text);

#endif
