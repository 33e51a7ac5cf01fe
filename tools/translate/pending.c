#include "tools/translate/pending.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/translations.h"

#define KEY_BYTES (sizeof "description " + CATALOG_LANGUAGE_TAG_BYTES)

int tools_translate_pending_ask(struct tools_translate_pending *pending,
				struct catalog_value *request, struct catalog_value **ret_answer)
{
	int status = tools_scan_batch_connect(&pending->batch);

	if (status == 0)
		return tools_call_ask(pending->batch.call, pending->batch.client, request,
				      ret_answer);
	catalog_value_free(request);
	return status;
}

/* The translation with exactly this tag; its text is NULL if there is none. */
static struct catalog_translation translation_of(const struct catalog_value *listing,
						 const char *property, const char *to)
{
	struct catalog_translation one;

	return catalog_translations_find(listing, property, to, &one) && strcmp(one.to, to) == 0
		       ? one
		       : (struct catalog_translation){.to = to};
}

/* Add, replace or remove a translation as in from, unless the listing's original or translation has
 * changed meanwhile.  Returns whether that changes the listing. */
static bool apply(struct catalog_value *listing, const struct catalog_value *from,
		  const char *property, const char *to, const char *replaced, size_t bytes_max)
{
	struct catalog_translation old = translation_of(listing, property, to),
				   new = translation_of(from, property, to);
	const char *now, *then;

	if (old.is_corrected || new.is_corrected ||
	    strcmp(old.text != NULL ? old.text : "", replaced) != 0 ||
	    strcmp(new.text != NULL ? new.text : "", replaced) == 0)
		return false;
	new.from = new.text != NULL ? new.from : old.from;
	now = catalog_translations_original(listing, property, new.from);
	then = catalog_translations_original(from, property, new.from);
	return now != NULL && then != NULL && strcmp(now, then) == 0 &&
	       catalog_translations_set(listing, property, &new, bytes_max) == 0;
}

/* Apply an item's changes to a listing.  Returns "replaces" for those that took effect. */
static struct catalog_value *merge(struct catalog_value *listing, const struct catalog_value *item,
				   size_t bytes_max)
{
	const struct catalog_value *replaces = catalog_value_get(item, "replaces");
	struct catalog_value *applied = catalog_value_new_map();

	for (size_t i = 0; i < catalog_value_count(replaces); i++) {
		const char *key, *text = catalog_value_text(catalog_value_at(replaces, i, &key));
		char property[KEY_BYTES], *to;

		(void)snprintf(property, sizeof property, "%s", key);
		if (text == NULL || (to = strchr(property, ' ')) == NULL)
			continue;
		*to++ = '\0';
		if (apply(listing, catalog_value_get(item, "listing"), property, to, text,
			  bytes_max))
			catalog_map_named(&applied, key, catalog_value_new_string(text));
	}
	return applied;
}

/* The first note for a translation has the published text. */
static void note(struct catalog_value **replaces, const char *property, const char *to,
		 const char *published)
{
	char key[KEY_BYTES];

	(void)snprintf(key, sizeof key, "%s %s", property, to);
	if (catalog_value_get(*replaces, key) == NULL)
		catalog_map_named(replaces, key, catalog_value_new_string(published));
}

void tools_translate_pending_put(struct tools_translate_pending *pending, const char *id,
				 struct catalog_value *version, const char *property,
				 const char *to, const char *published)
{
	struct catalog_value *item =
		catalog_map_of("listing", catalog_value_take(version, "listing"));
	struct catalog_value *replaces = catalog_value_take(version, "replaces");

	note(&replaces, property, to, published);
	catalog_map_value(&item, "replaces", replaces);
	catalog_map_named(&pending->batch.drafted, id, item);
}

int tools_translate_pending_read(struct tools_translate_pending *pending, const char *id,
				 struct catalog_value **ret_version)
{
	struct catalog_value *request = tools_call_request("origin"), *origin = NULL, *listing;
	const struct catalog_value *item = catalog_value_get(pending->batch.drafted, id);
	struct node_error error;
	int r;

	*ret_version = NULL;
	catalog_map_text(&request, "id", id);
	r = tools_translate_pending_ask(pending, request, &origin);
	if (r == 0 && catalog_value_get(origin, "hidden") == NULL) {
		request = tools_call_request("version");
		catalog_map_text(&request, "id", id);
		r = node_client_call(pending->batch.client, request, ret_version, &error);
		r = r == 0 || r == -ENOENT ? 0
					   : tools_call_fail_code(pending->batch.call, r, &error);
	}
	if (*ret_version != NULL &&
	    (listing = catalog_value_take(*ret_version, "listing")) != NULL) {
		catalog_map_value(ret_version, "replaces",
				  merge(listing, item, pending->listing_bytes_max));
		catalog_map_value(ret_version, "listing", listing);
		catalog_map_text(ret_version, "source", catalog_value_get_text(origin, "source"));
	}
	catalog_value_free(origin);
	return r;
}

/* Move the translations to the current versions of their listings. */
static int refresh(struct tools_translate_pending *pending)
{
	struct tools_scan_batch *batch = &pending->batch;
	struct catalog_value *items = catalog_value_new_map(), *version, *item;
	int status = 0;
	const char *id;

	for (size_t i = 0; status == 0 && i < catalog_value_count(batch->drafted); i++) {
		(void)catalog_value_at(batch->drafted, i, &id);
		status = tools_translate_pending_read(pending, id, &version);
		if (catalog_value_count(catalog_value_get(version, "replaces")) > 0) {
			item = tools_scan_batch_item(id, catalog_value_take(version, "listing"),
						     version);
			catalog_map_value(&item, "replaces",
					  catalog_value_take(version, "replaces"));
			catalog_map_named(&items, id, item);
		}
		catalog_value_free(version);
	}
	if (items == NULL)
		return tools_call_fail(batch->call, TOOLS_EXIT_FAILED, "out of memory");
	pending->is_changed |= !catalog_value_equal(items, batch->drafted);
	catalog_value_free(batch->drafted);
	batch->drafted = items;
	(void)catalog_value_measure(items, CATALOG_VALUE_DEPTH_MAX, &batch->drafted_bytes);
	return status;
}

/* Copy an item's "replaces" without the keys in some languages, or in all if count is 0. */
static struct catalog_value *read_replaces(const struct catalog_value *item,
					   const char (*dropped)[CATALOG_LANGUAGE_TAG_BYTES],
					   size_t count)
{
	struct catalog_value *replaces = catalog_value_new_map();
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	char key[KEY_BYTES];

	if (dropped != NULL && count == 0)
		return replaces;
	if (catalog_value_get(item, "replaces") != NULL) {
		catalog_value_free(replaces);
		replaces = catalog_value_clone(catalog_value_get(item, "replaces"));
	}
	for (size_t p = 0; p < COUNT(catalog_translations_properties); p++) {
		const char *property = catalog_translations_properties[p];
		size_t added = catalog_value_get(item, "replaces") != NULL
				       ? 0
				       : catalog_translations_read(
						 catalog_value_get(item, "listing"), property, all);

		for (size_t i = 0; i < added; i++)
			note(&replaces, property, all[i].to, "");
		for (size_t i = 0; replaces != NULL && i < count; i++) {
			(void)snprintf(key, sizeof key, "%s %s", property, dropped[i]);
			catalog_value_free(catalog_value_take(replaces, key));
		}
	}
	return replaces;
}

/* Read the items of a spool file, which is closed.  fd may be negative. */
static int load(struct tools_translate_pending *pending, int fd,
		const char (*dropped)[CATALOG_LANGUAGE_TAG_BYTES], size_t count)
{
	struct catalog_value *header = tools_spool_header(fd, &(off_t){0});
	const struct catalog_value *items = catalog_value_get(header, "items");
	const char *id;

	catalog_value_free(pending->batch.drafted);
	pending->batch.drafted = catalog_value_new_map();
	for (size_t i = 0;
	     catalog_value_type(items) == CATALOG_VALUE_MAP && i < catalog_value_count(items);
	     i++) {
		struct catalog_value *item = catalog_value_clone(catalog_value_at(items, i, &id));

		catalog_map_value(&item, "replaces", read_replaces(item, dropped, count));
		catalog_map_named(&pending->batch.drafted, id, item);
	}
	pending->is_changed |= header == NULL || catalog_value_get_bool(header, "unfinished");
	catalog_value_free(header);
	if (fd >= 0)
		(void)close(fd); /* only read */
	return refresh(pending);
}

int tools_translate_pending_load(struct tools_translate_pending *pending)
{
	return load(pending, pending->needs_approval ? tools_spool_open(&pending->file) : -1, NULL,
		    0);
}

static int spool(const struct tools_translate_pending *pending, bool is_last,
		 struct node_error *error)
{
	const struct tools_spool_file copy = {pending->file.dir, "run", pending->file.member, ""};
	const struct catalog_value *items = pending->batch.drafted;
	struct catalog_value *header = catalog_map_of("items", catalog_value_clone(items));
	int r = 0, kept;

	if (is_last && pending->is_changed && header != NULL)
		r = tools_spool_write(&copy, catalog_value_clone(header), NULL, error);
	catalog_map_bool(&header, "unfinished", !is_last || r != 0);
	kept = tools_spool_write(&pending->file, header, NULL, error);
	return r != 0 ? r : kept;
}

static int sign(struct tools_scan_batch *batch, struct node_error *error)
{
	int r = tools_scan_batch_sign(batch, batch->drafted, error);

	if (r == 0) {
		catalog_value_free(batch->drafted);
		batch->drafted = catalog_value_new_map();
		batch->drafted_bytes = 0;
	}
	return r;
}

int tools_translate_pending_save(struct tools_translate_pending *pending, bool is_last)
{
	struct node_error error;
	int r = pending->batch.is_dry ? 0 : -EBADE;

	for (unsigned i = 0; r == -EBADE && i < TOOLS_SCAN_CONFLICTS_MAX; i++) {
		r = refresh(pending);
		if (r == 0 && pending->needs_approval)
			r = spool(pending, is_last, &error);
		else if (r == 0 && catalog_value_count(pending->batch.drafted) > 0)
			r = sign(&pending->batch, &error);
	}
	return r < 0 ? tools_call_fail_code(pending->batch.call, r, &error) : r;
}

int tools_translate_pending_discard(struct tools_translate_pending *pending,
				    const char (*languages)[CATALOG_LANGUAGE_TAG_BYTES],
				    size_t count)
{
	struct node_error error;
	int fd = tools_spool_open(&pending->file), r = load(pending, fd, languages, count);

	if (r != 0 || pending->needs_approval)
		return r;
	if (fd >= 0 && !pending->batch.is_dry && (r = spool(pending, true, &error)) != 0)
		return tools_call_fail_code(pending->batch.call, r, &error);
	return tools_translate_pending_load(pending);
}
