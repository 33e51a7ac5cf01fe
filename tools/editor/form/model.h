/* tools/editor/form/model.h - a listing while it is edited, and the effect of a submitted form.
 *
 * The working copy is the listing with a few more keys, which move with their part and which
 * editor_form_model_finish() removes:
 *
 *   @languages  on the listing: {tag: whether the user added it}
 *   @language   on the listing: the tag that an empty multilingual field gets
 *   @reset      on the listing: {name: path} of the properties that its source is to replace
 *   @typed      on any part: {"issued" or "title/en": {text, error}}, input that was not valid
 *   @upload     on a distribution: see files.h
 *   @omitted    on a distribution: see grid.h
 *   @edited     on any part: it is left out if it is empty
 *
 * A field is named by its path: "/issued", "/title/en", "/distribution/3/accessURL".  A field that
 * is not submitted, or that is submitted as it was shown, changes nothing.  A picker has a second
 * field, PATH/other, for a value that it does not offer.  A picker of several values submits PATH
 * as a marker, PATH/keep/N for each current item that stays, and PATH/add/N for new ones.
 *
 * Pure functions.
 */
#ifndef TOOLS_EDITOR_FORM_MODEL_H
#define TOOLS_EDITOR_FORM_MODEL_H

#include "catalog/model/property.h"

#define EDITOR_FORM_PATH_BYTES    256
#define EDITOR_FORM_ADDITIONS_MAX 32 /* N of PATH/add/N */
#define EDITOR_FORM_LANGUAGES_MAX 50
#define EDITOR_FORM_KEY_BYTES     17

/* A working copy of a valid listing, or of a new one if listing is NULL.  language is the tag that
 * the user prefers.  The caller owns the result; NULL when out of memory. */
struct catalog_value *editor_form_model_new(const struct catalog_value *listing,
					    const char *language);

/* Apply fields, a map from name to text.  Returns 0, -ENOMEM. */
int editor_form_model_apply(struct catalog_value *work, const struct catalog_value *fields);

/* Add an empty part to the list at path ("/contact").  Returns its index, -ENOENT, -E2BIG, -ENOMEM.
 */
int editor_form_model_add(struct catalog_value *work, const char *path);

/* Remove a part ("/contact/1") or a member of "extra" or "original" ("/contact/1/extra/KEY", with
 * KEY from editor_form_model_key()).  Returns 0, -ENOENT, -ENOMEM. */
int editor_form_model_remove(struct catalog_value *work, const char *path);

/* Give each multilingual field a language, by tag or English name.  Returns 0, -EINVAL, -E2BIG,
 * -ENOMEM. */
int editor_form_model_add_language(struct catalog_value *work, const char *language);

/* The listing of a working copy, without invalid input.  The caller owns it and must check it with
 * catalog_listing_check(); NULL when out of memory. */
struct catalog_value *editor_form_model_finish(const struct catalog_value *work);

/* Whether a part of a working copy, or a part inside it, has invalid input. */
bool editor_form_model_has_errors(enum catalog_property_type class,
				  const struct catalog_value *part);

/* Remove the members of "original" that are at, above or below path. */
void editor_form_model_drop_original(struct catalog_value *work, const char *path);

/* Set a property of the listing to a copy of value, or remove it if value is NULL.  A change drops
 * its original.  Returns 0, -ENOMEM. */
int editor_form_model_replace(struct catalog_value *work, const char *name,
			      const struct catalog_value *value);

/* A short name for a key of "extra" or "original", which can be any text. */
void editor_form_model_key(const char *key, char ret_name[EDITOR_FORM_KEY_BYTES]);

/* Whether path is at or below outer. */
bool editor_form_model_is_within(const char *path, const char *outer);

bool editor_form_model_is_part(const struct catalog_property *property);
bool editor_form_model_has_picker(const struct catalog_property *property);

#endif
