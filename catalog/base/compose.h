/* catalog/base/compose.h - composes letters and their accents (Unicode's form C). */
#ifndef CATALOG_BASE_COMPOSE_H
#define CATALOG_BASE_COMPOSE_H

/* The caller frees *ret_text, which is NULL if text is composed already.  Returns 0, -ENOMEM. */
int catalog_compose_text(const char *text, char **ret_text);

/* Whether two texts differ at most in their Unicode form.  Without memory, they must be equal. */
bool catalog_compose_are_same(const char *a, const char *b);

#endif
