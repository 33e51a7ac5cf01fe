#include "tools/editor/form/terms.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "node/answer/brief.h"
#include "node/http/page/terms.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/form/policy.h"

void editor_form_terms_add_choices(struct node_page *page, struct node_view *view,
				   const struct catalog_value *work)
{
	struct node_view *purposes = node_view_list(view, "purposes"),
			 *places = node_view_list(view, "places");
	struct editor_form_policy choices;
	char key[EDITOR_FORM_KEY_BYTES];
	const char *value;
	int r = editor_form_policy_read(catalog_value_get(work, "policy"), &choices);

	node_view_flag(view, "custom", r != 0);
	editor_form_policy_key(&choices, key);
	node_view_text(view, "shown", key);
	for (size_t i = 0; (value = editor_form_policy_value(EDITOR_FORM_PURPOSES, i)) != NULL;
	     i++) {
		struct node_view *item = node_view_map(purposes, NULL);

		node_view_text(item, "purpose", value);
		node_view_flag(item, "selected", choices.has[EDITOR_FORM_PURPOSES][i]);
	}
	for (enum editor_form_policy_set set = EDITOR_FORM_PERMITTED;
	     r == 0 && set <= EDITOR_FORM_EXCLUDED; set++) {
		struct catalog_value *chosen = catalog_value_new_list();
		struct node_view *item = node_view_map(places, NULL);

		for (size_t i = 0; (value = editor_form_policy_value(set, i)) != NULL; i++)
			if (choices.has[set][i])
				catalog_map_push(&r, chosen, catalog_value_new_string(value));
		node_view_text(item, "set", editor_form_policy_name(set));
		editor_form_choices_add(page, item, CATALOG_PROPERTY_COUNTRY, chosen);
		catalog_value_free(chosen);
	}
	if (r == -ENOMEM)
		node_view_fail(view);
}

static const char *first_of(const struct editor_form_policy *choices,
			    enum editor_form_policy_set set)
{
	const bool *found = memchr(choices->has[set], true, sizeof choices->has[set]);

	return found != NULL ? editor_form_policy_value(set, (size_t)(found - choices->has[set]))
			     : NULL;
}

/* The purpose may be "", and the country NULL. */
static void add_example(struct node_page *page, struct node_view *list,
			const struct catalog_value *work, const char *purpose, const char *country)
{
	struct node_view *item = node_view_map(list, NULL);
	char room[NODE_LOCALE_NAME_BYTES], lower[8] = "";
	struct catalog_use_wording wording;

	if (country != NULL) {
		catalog_casefold_write(country, lower, sizeof lower);
		node_view_text(
			item, "country",
			editor_form_choices_name(page, CATALOG_PROPERTY_COUNTRY, country, room));
	}
	catalog_use_wording_read(
		work, NULL,
		&(struct catalog_odrl_question){purpose[0] != '\0' ? purpose : NULL,
						country != NULL ? lower : NULL},
		&wording);
	node_view_text(item, "purpose", purpose);
	node_view_text(item, "answer", catalog_use_word(wording.use.answer));
}

void editor_form_terms_add_answer(struct node_page *page, struct node_view *view,
				  const struct catalog_value *work)
{
	const struct catalog_value *policies = catalog_value_get(work, "policy");
	struct node_view *examples = node_view_list(view, "examples");
	struct catalog_value *use = node_brief_use(work);
	const char *purpose, *permitted, *excluded;
	struct editor_form_policy choices;
	struct catalog_use_licences licences;
	struct catalog_use general;

	if (use == NULL)
		node_view_fail(view);
	node_terms_add_statement(page, view, use, work);
	catalog_value_free(use);
	if (policies == NULL || editor_form_policy_read(policies, &choices) != 0)
		return;
	permitted = first_of(&choices, EDITOR_FORM_PERMITTED);
	excluded = first_of(&choices, EDITOR_FORM_EXCLUDED);
	for (size_t i = 0; (purpose = editor_form_policy_value(EDITOR_FORM_PURPOSES, i)) != NULL;
	     i++)
		add_example(page, examples, work, purpose, permitted);
	if (excluded != NULL)
		add_example(page, examples, work, "", excluded);
	catalog_use_judge(work, NULL, &(struct catalog_odrl_question){0}, &general, &licences);
	node_view_flag(view, "wider",
		       licences.yes && (permitted != NULL ||
					first_of(&choices, EDITOR_FORM_PURPOSES) != NULL));
}
