/* tools/editor/secretariat/pages.h - the pages of the register.  Each returns as a handler. */
#ifndef TOOLS_EDITOR_SECRETARIAT_PAGES_H
#define TOOLS_EDITOR_SECRETARIAT_PAGES_H

#include "tools/editor/secretariat/rows.h"

/* The list, and its forms that propose admissions and delete spam (list.c). */
int editor_pages_list(struct editor_rows *rows);

/* One institution's contact and key (contact.c). */
int editor_pages_contact(struct editor_rows *rows);

/* Uploading a list, or adding one institution, and checking the result (import.c). */
int editor_pages_import(struct editor_rows *rows);

/* The register as a workbook (export.c). */
int editor_pages_export(struct editor_rows *rows);

/* Sending invitations and reminders (invite.c). */
int editor_pages_invite(struct editor_rows *rows);

/* Add the error that the page was out of date.  Returns 1. */
int editor_pages_reject_stale(struct editor_request *request);

/* Add the data of register-language.html.  If chosen is "", the language follows the country. */
void editor_pages_add_languages(struct editor_request *request, const char *chosen);

#endif
