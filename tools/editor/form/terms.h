/* tools/editor/form/terms.h - the fields for the terms (catalog/vocabulary/terms.h) of a working
 * copy (model.h).  The licence and the conditions are ordinary fields of rows.h.
 *
 *   /terms/KEY                 access, fee, sample; contract and personal_data are "yes" or "no"
 *   /policy/purposes/PURPOSE   PURPOSE if it is permitted, or "prohibited"
 *   /policy/countries/ANY      a country or group, to which /policy/rule applies
 *   /policy/shown              present if the form has the purposes and countries
 */
#ifndef TOOLS_EDITOR_FORM_TERMS_H
#define TOOLS_EDITOR_FORM_TERMS_H

#include "catalog/vocabulary/terms.h"
#include "node/http/page/page.h"

#define EDITOR_FORM_TERMS_FEE_PATH "/extra/" CATALOG_TERMS_FEE /* in a listing */

/* Apply the fields that differ from shown, which is work before its other fields were applied.
 * Returns 0, -ENOMEM. */
int editor_form_terms_apply(struct catalog_value *work, const struct catalog_value *shown,
			    const struct catalog_value *fields);

/* As catalog_terms_write(), but also drop the originals of changed properties. */
int editor_form_terms_write(struct catalog_value *work, const struct catalog_value *terms);

/* The fee of a working copy or listing, borrowed; "" if it has none. */
const char *editor_form_terms_fee(const struct catalog_value *work);

/* Change only the fee and the duty to pay it.  A blank text removes both.  Returns an enum
 * editor_form_error, or -ENOMEM. */
int editor_form_terms_set_fee(struct catalog_value *work, const char *text);

/* Add the data of form-terms.html, and append to errors as rows.h does. */
void editor_form_terms_add(struct node_page *page, struct node_view *view, struct node_view *errors,
			   const struct catalog_value *work);

#endif
