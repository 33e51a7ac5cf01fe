/* tools/editor/form/text.h - converts between the value of a property and the text of its field.
 *
 * A "slot" is the value that one field edits: the whole property, or one language of multilingual
 * text.  Lists have one item on each line.  Pure functions.
 */
#ifndef TOOLS_EDITOR_FORM_TEXT_H
#define TOOLS_EDITOR_FORM_TEXT_H

#include "catalog/base/buffer.h"
#include "catalog/model/property.h"

/* The numbers are stored in drafts. */
enum editor_form_error {
	EDITOR_FORM_VALID,
	EDITOR_FORM_INVALID,
	EDITOR_FORM_AMBIGUOUS,
	EDITOR_FORM_TOO_LONG,
};

/* Whether the property is a map from language tag to text. */
bool editor_form_text_is_multilingual(const struct catalog_property *property);

/* Replace the content of ret_text with the NUL-terminated text of a slot, which may be NULL.
 * Returns 0, -ENOMEM. */
int editor_form_text_show(const struct catalog_property *property, const struct catalog_value *slot,
			  struct catalog_buffer *ret_text);

/* Whether a browser could have submitted one text for an untouched field that showed the other. */
bool editor_form_text_is_same(const char *a, const char *b);

/* Convert typed text with the importer's converters.  Lines of a list that are already in the slot
 * `old` are kept exactly.  The caller owns *ret_slot, which is NULL for blank text or an error.
 * Returns an enum editor_form_error, or -ENOMEM. */
int editor_form_text_read(const struct catalog_property *property, const char *text,
			  const struct catalog_value *old, struct catalog_value **ret_slot);

/* The value of an extra property if "extra" had only this member.  The caller owns *ret_value,
 * which is NULL if the key belongs to another property or the value is invalid.
 * Returns 0, -ENOMEM. */
int editor_form_text_probe(const struct catalog_property *property, const char *key,
			   const struct catalog_value *member, struct catalog_value **ret_value);

/* Whether a language tag is "en", with or without a region. */
bool editor_form_text_is_english(const char *tag);

#endif
