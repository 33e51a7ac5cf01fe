#include "tools/editor/form/personal.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/model/listing.h"
#include "catalog/model/mention.h"
#include "catalog/vocabulary/renaming.h"
#include "node/answer/overview.h"
#include "node/source/derived.h"
#include "node/source/phrase.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/form/selection.h"
#include "tools/editor/http/response.h"
#include "tools/editor/removal/places.h"
#include "tools/editor/removal/search.h"
#include "tools/editor/review/addresses.h"
#include "tools/editor/review/changes.h"

#define SHOWN_MAX    100
#define PHRASE_BYTES (EDITOR_DRAFT_PHRASES_MAX * NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES)
#define CONTACTS_MAX (EDITOR_DRAFT_PHRASES_MAX - 1)

struct removal {
	struct editor_request *request;
	char lower[NODE_OVERVIEW_TEXT_BYTES];
	const char *replacement; /* NULL: erase whole listings */
	/* In lower case: the contact details that the user selected, and those on the page. */
	struct contacts {
		char texts[CONTACTS_MAX][NODE_OVERVIEW_TEXT_BYTES];
		size_t count;
	} selected, offered;
	struct node_view *offers;
	bool has_more_contacts;
};

/* Write a text in lower case, without surrounding spaces.  Returns whether it can be searched. */
static bool fold(const char *text, char ret_lower[NODE_OVERVIEW_TEXT_BYTES])
{
	size_t len = catalog_casefold_write(text + strspn(text, " "), ret_lower,
					    NODE_OVERVIEW_TEXT_BYTES);

	while (len > 0 && ret_lower[len - 1] == ' ')
		ret_lower[--len] = '\0';
	return len >= 3 && strspn(ret_lower, CATALOG_CASEFOLD_GAP) < len &&
	       catalog_utf8_is_text(ret_lower, len, false);
}

static bool has_contact(const struct contacts *contacts, const char *lower)
{
	for (size_t i = 0; i < contacts->count; i++)
		if (strcmp(contacts->texts[i], lower) == 0)
			return true;
	return false;
}

static bool mentions(const char *text, const char *lower)
{
	return catalog_mention_next(text, text, lower, &(size_t){0}) != NULL;
}

static struct catalog_value *new_search(const struct removal *removal)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("overview"));

	catalog_map_text(&message, "phrase", removal->lower);
	catalog_map_text(&message, "lang", removal->request->page.locale.tag);
	return message;
}

/* The listing without the text; NULL when out of memory.  A replacement that is not valid in some
 * field, such as a URL, is left out. */
static struct catalog_value *clean(const struct catalog_value *listing, const char *lower,
				   const char *replacement)
{
	struct catalog_value *copy = catalog_renaming_replace(listing, lower, replacement);

	if (copy != NULL && catalog_value_get(copy, "title") == NULL)
		catalog_map_value(&copy, "title",
				  catalog_map_of("und", catalog_value_new_string("…")));
	if (copy != NULL && replacement[0] != '\0' && catalog_listing_check(copy, NULL) != 0) {
		catalog_value_free(copy);
		return clean(listing, lower, "");
	}
	/* This drops the translations of changed texts. */
	if (copy != NULL &&
	    (node_derived_carry(copy, listing, CATALOG_LISTING_BYTES_MAX) != 0 ||
	     (catalog_mention_each(copy, lower, NULL, NULL) > 0 && node_derived_strip(copy) != 0)))
		catalog_map_drop(&copy);
	return copy;
}

static int add_listing(const void *arg, struct editor_builder *builder, const char *id,
		       struct catalog_value *listing, int64_t entry)
{
	const struct removal *removal = arg;
	struct catalog_buffer bytes = {0};
	struct catalog_value *copy = NULL;
	const char *skipped;
	int r;

	for (size_t i = 0; i < SHOWN_MAX &&
			   (skipped = editor_fields_at(&removal->request->form, "skip", i)) != NULL;
	     i++)
		if (strcmp(skipped, id) == 0)
			return 0;
	if (listing == NULL || removal->replacement == NULL)
		return editor_builder_withdraw(builder, id, true, NULL, entry, NULL);
	/* The text goes first, because a selected name can be a part of it. */
	for (size_t i = 0; i <= removal->selected.count; i++) {
		const char *lower = i == 0 ? removal->lower : removal->selected.texts[i - 1];

		if (catalog_mention_each(listing, lower, NULL, NULL) == 0)
			continue;
		listing = clean(listing, lower, i == 0 ? removal->replacement : "");
		catalog_value_free(copy);
		if ((copy = listing) == NULL)
			return -ENOMEM;
	}
	if (copy == NULL)
		return editor_builder_keep(builder, id, NULL);
	r = catalog_value_encode(copy, &bytes);
	if (r == 0)
		r = editor_builder_put_reset(builder, id, catalog_buffer_span(&bytes), entry, NULL,
					     true);
	catalog_value_free(copy);
	catalog_buffer_close(&bytes);
	return r;
}

static void add_item(struct editor_request *request, struct node_view *view,
		     const struct catalog_value *item)
{
	const struct catalog_value *places = catalog_value_get(item, "places");
	struct node_view *list = node_view_list(view, "places");

	node_view_copy(view, item, "id title state invalid");
	for (size_t i = 0; i < catalog_value_count(places); i++) {
		const struct catalog_value *place = catalog_value_at(places, i, NULL);
		const struct catalog_property *property = catalog_property_find(
			CATALOG_PROPERTY_DATASET, catalog_value_get_text(place, "property"));
		struct node_view *row = node_view_map(list, NULL);

		node_view_copy(row, place, "property before match after older");
		if (property != NULL)
			node_view_text(row, "label",
				       editor_changes_label(&request->page, property));
	}
}

/* Offer a contact detail once, unless removing the text covers it. */
static void offer(struct removal *removal, const char *text)
{
	char lower[NODE_OVERVIEW_TEXT_BYTES];
	struct node_view *view;

	if (!fold(text, lower) || mentions(lower, removal->lower) ||
	    has_contact(&removal->offered, lower))
		return;
	if (removal->offered.count == CONTACTS_MAX) {
		removal->has_more_contacts = true;
		return;
	}
	memcpy(removal->offered.texts[removal->offered.count++], lower, sizeof lower);
	view = node_view_map(removal->offers, NULL);
	node_view_text(view, "value", text);
	node_view_flag(view, "selected", has_contact(&removal->selected, lower));
}

static int offer_address(void *removal, const struct editor_address *address)
{
	char text[2 * EDITOR_ADDRESS_BYTES];

	(void)snprintf(text, sizeof text, "%.*s", (int)address->written_len,
		       address->written); /* it fits */
	offer(removal, text);
	return 0;
}

/* Only current versions count, because the draft erases the others. */
static int add_contacts(struct removal *removal, const struct catalog_value *items)
{
	struct editor_request *request = removal->request;
	struct editor_listings *listings = NULL;
	int r = editor_listings_open(request->editor->drafts, &listings, &request->error);

	removal->offers = node_view_list(request->view, "contacts");
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const char *id = catalog_value_get_text(catalog_value_at(items, i, NULL), "id");
		const struct catalog_value *contacts;
		struct catalog_value *listing = NULL;

		r = editor_listings_version(listings, id, EDITOR_ENTRY_ANY, &listing, &(int64_t){0},
					    &request->error);
		if (r == 0 || r == -ENOENT)
			r = editor_addresses_find(listing, offer_address, removal);
		contacts = catalog_value_get(listing, "contact");
		for (size_t k = 0; k < catalog_value_count(contacts); k++) {
			const struct catalog_value *contact = catalog_value_at(contacts, k, NULL);

			offer(removal, catalog_value_get_text(contact, "name"));
			offer(removal, catalog_value_get_text(contact, "url"));
		}
		catalog_value_free(listing);
	}
	editor_listings_close(listings);
	node_view_flag(request->view, "more_contacts", removal->has_more_contacts);
	return r;
}

/* The fingerprints of the text and of the selected contact details. */
static int make_phrase(const struct removal *removal, char phrase[PHRASE_BYTES])
{
	int r = node_phrase_fingerprints(removal->lower, phrase);

	for (size_t i = 0; r == 0 && i < removal->selected.count; i++)
		r = node_phrase_fingerprints(removal->selected.texts[i], phrase + strlen(phrase));
	return r;
}

static int add_results(struct removal *removal)
{
	struct editor_request *request = removal->request;
	struct catalog_value *message, *answer = NULL;
	struct node_view *list = node_view_list(request->view, "found");
	char phrase[PHRASE_BYTES];
	const struct catalog_value *items;
	struct editor_search search;
	int r = editor_search_begin(request, &search);

	if (r != 0)
		return r;
	message = new_search(removal);
	catalog_map_count(&message, "limit", SHOWN_MAX);
	r = editor_request_ask(request, message, &answer);
	editor_search_end(&search);
	items = catalog_value_get(answer, "items");
	for (size_t i = 0; i < catalog_value_count(items); i++)
		add_item(request, node_view_map(list, NULL), catalog_value_at(items, i, NULL));
	node_view_flag(request->view, "searched", true);
	node_view_count(request->view, "total", catalog_value_get_int(answer, "total", 0));
	node_view_count(request->view, "more",
			catalog_value_get_int(answer, "total", 0) -
				(int64_t)catalog_value_count(items));
	removal->has_more_contacts = catalog_value_get_count(answer, "total") > SHOWN_MAX;
	if (r == 0)
		r = add_contacts(removal, items);
	if (r == 0)
		r = make_phrase(removal, phrase);
	if (r == 0)
		r = editor_places_show(request, phrase);
	catalog_value_free(answer);
	return r;
}

static int make_draft(const struct removal *removal)
{
	struct catalog_value *ids = catalog_value_new_list(), *options = NULL;
	struct editor_search search;
	char phrase[PHRASE_BYTES];
	int r = make_phrase(removal, phrase);

	if (r == 0)
		options = catalog_map_check(
			&r, catalog_map_of("phrase", catalog_value_new_string(phrase)));
	if (r == 0 && (r = editor_search_begin(removal->request, &search)) == 0) {
		r = editor_form_selection_match(removal->request, new_search(removal), ids);
		editor_search_end(&search);
	}
	if (r == 0)
		r = editor_form_selection_review(removal->request, EDITOR_DRAFT_PERSONAL_DATA, "",
						 options, ids, add_listing, removal);
	catalog_value_free(options);
	catalog_value_free(ids);
	return r;
}

int editor_form_personal_handle(struct editor_request *request)
{
	const char *text = editor_request_field(request, "text"),
		   *replacement = editor_request_field(request, "replacement");
	bool erases = strcmp(editor_request_field(request, "mode"), "erase") == 0;
	struct removal removal = {request, .replacement = erases ? NULL : replacement};
	bool repeats_contact = false;
	const char *problem = "", *contact;
	int r = 0;

	for (size_t i = 0; (contact = editor_fields_at(&request->form, "contact", i)) != NULL;
	     i++) {
		if (i == CONTACTS_MAX || !fold(contact, removal.selected.texts[i]))
			return -ENOENT; /* the page offers no such choice */
		repeats_contact |= mentions(replacement, removal.selected.texts[i]);
		removal.selected.count++;
	}
	if (!fold(text, removal.lower) && request->is_post)
		problem = "text";
	else if (strlen(replacement) >= sizeof removal.lower ||
		 !catalog_utf8_is_text(replacement, strlen(replacement), false) ||
		 mentions(replacement, removal.lower) || repeats_contact)
		problem = "replacement";
	else if (editor_request_field(request, "mode")[0] != '\0')
		return make_draft(&removal);
	if (request->is_post && strcmp(problem, "text") != 0)
		r = add_results(&removal);
	request->status = problem[0] != '\0' ? 422 : 200;
	node_view_text(request->view, "refused", problem);
	node_view_text(request->view, "text", text);
	return r != 0 ? r
		      : editor_response_page(request, "form-personal",
					     NODE_WORDS("Remove personal data"));
}
