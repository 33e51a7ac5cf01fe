#include "node/publish/alias.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/format/naming.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/stored.h"

#define NAMES_MAX 16 /* maximum number of identifiers to try */
#define URL_BYTES 1000
#define DOI_URL   "https://doi.org/"
#define WORD_MAX  64 /* maximum bytes of an identifier in an unmapped column */

/* Return the IRI of a dataset imported from RDF, otherwise NULL. */
static const char *iri_of(const struct catalog_value *listing)
{
	return catalog_value_text(catalog_value_get(catalog_value_get(listing, "extra"), "@id"));
}

static const char *title_of(const struct catalog_value *listing)
{
	const char *marked = catalog_reader_naming_marked(listing);

	return marked != NULL
		       ? marked
		       : catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);
}

/* Whether both texts are present and equal. */
static bool are_same(const char *a, const char *b)
{
	return a != NULL && b != NULL && strcmp(a, b) == 0;
}

static bool has_same_iri(const struct catalog_value *listed, const struct catalog_value *listing)
{
	return are_same(iri_of(listed), iri_of(listing));
}

/* Whether both listings agree on the title and on the properties that distinguish datasets with the
 * same title. */
static bool are_alike(const struct catalog_value *listed, const struct catalog_value *listing)
{
	static const char *const keys[] = {"title", "description", "spatial", "temporal"};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (!catalog_value_equal(catalog_value_get(listed, keys[i]),
					 catalog_value_get(listing, keys[i])))
			return false;
	return true;
}

/* Whether an unmapped column has this text. */
static bool has_beside(const struct catalog_value *listing, const char *text)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");

	for (size_t i = 0; i < catalog_value_count(extra); i++)
		if (are_same(catalog_value_text(catalog_value_at(extra, i, NULL)), text))
			return true;
	return false;
}

/* Whether a dataset that was listed without identifier is this one. */
static bool says_same(const struct catalog_value *listed, const struct catalog_value *listing)
{
	const char *names[CATALOG_READER_NAMING_MAX], *others[CATALOG_READER_NAMING_MAX];

	catalog_reader_naming_list(listed, names);
	catalog_reader_naming_list(listing, others);
	if (names[0] != NULL)
		return are_same(names[0], others[0]);
	/* Earlier releases did not turn contentUrl into a distribution. */
	if (others[3] != NULL && catalog_value_get(catalog_value_get(listed, "extra"),
						   "http://schema.org/contentUrl") != NULL)
		return are_same(title_of(listed), title_of(listing));
	return are_same(title_of(listed), title_of(listing)) &&
	       (are_same(names[1], others[1]) || are_same(names[2], others[2]) ||
		are_same(names[3], others[3]) ||
		are_same(catalog_listing_text(catalog_value_get(listed, "description"), NULL, NULL),
			 catalog_listing_text(catalog_value_get(listing, "description"), NULL,
					      NULL)));
}

/* Whether a dataset without an identifier, whose id came from the same link, is this one. */
static bool has_same_title(const struct catalog_value *listed, const struct catalog_value *listing)
{
	const char *names[CATALOG_READER_NAMING_MAX];

	catalog_reader_naming_list(listed, names);
	return names[0] == NULL && are_same(title_of(listed), title_of(listing));
}

/* Swap "http" and "https" in a URL, because a server that changed its scheme still serves the same
 * data.  Returns false if url has neither scheme or the result does not fit. */
static bool swap_scheme(const char *url, char ret_url[URL_BYTES])
{
	int len = -1;

	if (url != NULL && strncmp(url, "https://", 8) == 0)
		len = snprintf(ret_url, URL_BYTES, "http%s", url + 5);
	else if (url != NULL && strncmp(url, "http://", 7) == 0)
		len = snprintf(ret_url, URL_BYTES, "https%s", url + 4);
	return len > 0 && len < URL_BYTES;
}

/* Whether each listing has the other's identifier in an unmapped column.  This happens when columns
 * such as "ID" and "Code" are swapped, because the leftmost one is used. */
static bool has_both_names(const struct catalog_value *listed, const struct catalog_value *listing)
{
	const char *names[CATALOG_READER_NAMING_MAX], *others[CATALOG_READER_NAMING_MAX];

	catalog_reader_naming_list(listed, names);
	catalog_reader_naming_list(listing, others);
	return are_alike(listed, listing) && has_beside(listed, others[0]) &&
	       has_beside(listing, names[0]);
}

/* List the URLs of all files, whose order may have changed.  Returns their number. */
static size_t list_files(const struct catalog_value *listing, const char *names[NAMES_MAX])
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	static const char *const keys[] = {"accessURL", "downloadURL"};
	size_t count = 0;

	if (catalog_value_count(files) < 2) /* a single file's URL is tried anyway */
		return 0;
	for (size_t i = 0; i < catalog_value_count(files); i++)
		for (size_t k = 0; k < sizeof keys / sizeof *keys && count < NAMES_MAX; k++) {
			names[count] = catalog_value_text(
				catalog_value_get(catalog_value_at(files, i, NULL), keys[k]));
			count += names[count] != NULL;
		}
	return count;
}

/* Whether a dataset without an identifier, whose id came from one of its file URLs, is this one.
 * Two datasets may share a file, such as a codebook. */
static bool has_same_files(const struct catalog_value *listed, const struct catalog_value *listing)
{
	return has_same_title(listed, listing) && are_alike(listed, listing) &&
	       catalog_value_count(catalog_value_get(listed, "distribution")) ==
		       catalog_value_count(catalog_value_get(listing, "distribution"));
}

/* List the single-word values of unmapped columns, which may be identifiers.  Returns their
 * number. */
static size_t list_beside(const struct catalog_value *listing, const char *names[NAMES_MAX])
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(extra) && count < NAMES_MAX; i++) {
		const char *text = catalog_value_text(catalog_value_at(extra, i, NULL));

		if (text != NULL && strlen(text) <= WORD_MAX && strchr(text, ' ') == NULL)
			names[count++] = text;
	}
	return count;
}

/* Check that the log has a listing under id and that is_it() matches it with this listing.  Returns
 * 0, -ENOENT, -EIO, -ENOMEM. */
static int
check(const struct node_alias_search *search, const char *id, const struct catalog_value *listing,
      bool (*is_it)(const struct catalog_value *listed, const struct catalog_value *listing))
{
	struct catalog_value *listed = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_newest(search->txn, search->log, CATALOG_ENTRY_PUT, id, &bytes, &entry);

	if (r == 0)
		r = entry.kind == CATALOG_ENTRY_PUT
			    ? catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, &listed)
			    : -ENOENT;
	if (r == 0 && !is_it(listed, listing))
		r = -ENOENT;
	catalog_value_free(listed);
	catalog_buffer_close(&bytes);
	return r == -EBADMSG ? -ENOENT : r;
}

/* Derive an id from a prefix and a name.  Returns 0, or -EINVAL if there is no valid id. */
static int make_id(const char *prefix, const char *name, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	char text[CATALOG_PREFIX_BYTES_MAX + CATALOG_ID_BYTES_MAX + 1];

	if (name == NULL || catalog_id_make(name, ret_id) != 0)
		return -EINVAL;
	(void)snprintf(text, sizeof text, "%s%s", prefix, ret_id); /* both fit */
	return catalog_id_make(text, ret_id) == 0 ? 0 : -EINVAL;
}

/* Look for a dataset under each of the names, unless it is already listed under id. */
static int find(const struct node_alias_search *search, const char *id,
		const struct catalog_value *listing, const char *const *names, size_t count,
		bool (*is_it)(const struct catalog_value *listed,
			      const struct catalog_value *listing),
		char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	enum catalog_entry_kind kind = CATALOG_ENTRY_WITHDRAW;
	char other[CATALOG_ID_BYTES_MAX + 1];
	uint64_t index;
	int r = catalog_log_find(search->txn, search->log, CATALOG_ENTRY_PUT, id, &index, &kind);

	if (r == 0 && kind == CATALOG_ENTRY_PUT)
		return -ENOENT; /* it is listed under id */
	if (r == 0)
		r = -ENOENT;
	for (size_t i = 0; r == -ENOENT && i < count; i++)
		if (make_id(search->prefix, names[i], other) == 0 && strcmp(other, id) != 0)
			r = check(search, other, listing, is_it);
	if (r == 0)
		memcpy(ret_id, other, sizeof other);
	return r;
}

/* Whether id was derived from one of the listing's names rather than chosen by the publisher. */
static bool is_made(const char *prefix, const char *const *names, const char *id)
{
	char made[CATALOG_ID_BYTES_MAX + 1];

	for (size_t i = 0; i < CATALOG_READER_NAMING_MAX; i++)
		if (make_id(prefix, names[i], made) == 0 && strcmp(made, id) == 0)
			return true;
	return false;
}

static int note(struct catalog_value **known_as, const char *id, const char *as)
{
	struct catalog_value *fields;

	if (*known_as == NULL)
		*known_as = catalog_value_new_list();
	if (*known_as == NULL)
		return -ENOMEM;
	fields = catalog_map_new();
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "as", as);
	return catalog_map_append(&fields, *known_as);
}

/* Return the first URL among a listing's names, or NULL. */
static const char *link_of(const char *const *names)
{
	return names[1] != NULL ? names[1] : names[2] != NULL ? names[2] : names[3];
}

/* Whether a listing's landing page equals the listed one, or did before trailing text was
 * removed. */
static bool has_page(const char *page, const char *listed_page)
{
	return strncmp(listed_page, page, strlen(page)) == 0 &&
	       strchr("%,;", listed_page[strlen(page)]) != NULL;
}

/* Whether a dataset that is listed under a former id is this one.  One with the same title but
 * another page and another description is not. */
static bool is_same_record(const struct catalog_value *listed, const struct catalog_value *listing)
{
	const char *names[CATALOG_READER_NAMING_MAX], *others[CATALOG_READER_NAMING_MAX];
	bool has_same_description = are_same(
		catalog_listing_text(catalog_value_get(listed, "description"), NULL, NULL),
		catalog_listing_text(catalog_value_get(listing, "description"), NULL, NULL));

	catalog_reader_naming_list(listed, names);
	catalog_reader_naming_list(listing, others);
	return are_same(title_of(listed), title_of(listing)) &&
	       (has_same_description || names[1] == NULL || others[1] == NULL ||
		has_page(others[1], names[1]));
}

/* Look for a dataset under the ids that earlier releases may have given it. */
static int find_former(const struct node_alias_search *search, const char *id,
		       const struct catalog_value *listing, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	struct catalog_reader_naming_former_ids former;
	const char *names[CATALOG_READER_NAMING_FORMER_MAX];
	size_t len = strlen(search->prefix);
	int r = catalog_reader_naming_former_ids(
		listing, strncmp(id, search->prefix, len) == 0 ? id + len : id, &former);

	if (r != 0)
		return r;
	if (former.count == 0)
		return -ENOENT;
	for (size_t i = 0; i < former.count; i++)
		names[i] = former.ids[i];
	return find(search, id, listing, names, former.count, is_same_record, ret_id);
}

/* Find the first of these names that has ever been an id in the log.  NULL is skipped.  Returns 0,
 * -ENOENT, -EIO, -ENOMEM. */
static int find_known(const struct node_alias_search *search, const char *const *names,
		      size_t count, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	uint64_t index;
	int r = -ENOENT;

	for (size_t i = 0; r == -ENOENT && i < count; i++)
		if (make_id(search->prefix, names[i], ret_id) == 0)
			r = catalog_log_find(search->txn, search->log, CATALOG_ENTRY_PUT, ret_id,
					     &index, NULL);
	return r;
}

static const char *without(const char *start, const char *text)
{
	return strncmp(text, start, strlen(start)) == 0 ? text + strlen(start) : text;
}

static bool has_no_identifier(const struct catalog_value *listed,
			      const struct catalog_value *listing)
{
	(void)listing;
	return catalog_value_get(listed, "identifier") == NULL;
}

/* Find the id that was made of a title, if it is withdrawn or its listing has no identifier. */
static int find_by_title(const struct node_alias_search *search, const char *title,
			 const struct catalog_value *listing, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	enum catalog_entry_kind kind;
	uint64_t index;
	int r;

	if (make_id(search->prefix, title, ret_id) != 0)
		return -ENOENT;
	r = catalog_log_find(search->txn, search->log, CATALOG_ENTRY_PUT, ret_id, &index, &kind);
	if (r == 0 && kind == CATALOG_ENTRY_PUT)
		r = check(search, ret_id, listing, has_no_identifier);
	return r;
}

/* Find a repository record that was harvested through another protocol.  It has two identifiers;
 * the second is its OAI-PMH identifier or its bare DOI. */
static int find_harvested(const struct node_alias_search *search, const char *id,
			  const struct catalog_value *listing,
			  char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const struct catalog_value *identifiers = catalog_value_get(listing, "identifier");
	const char *names[CATALOG_READER_NAMING_MAX], *second, *bare;
	char url[URL_BYTES];
	int r;

	if (catalog_value_count(identifiers) != 2)
		return -ENOENT;
	catalog_reader_naming_list(listing, names);
	second = catalog_value_text(catalog_value_at(identifiers, 1, NULL));
	if (names[0] == NULL || second == NULL || make_id(search->prefix, names[0], ret_id) != 0 ||
	    strcmp(ret_id, id) != 0)
		return -ENOENT;
	bare = without(DOI_URL, names[0]);
	if (without("oai:", second) == second && strcmp(bare, second) != 0)
		return -ENOENT;
	if (without("10.", bare) != bare) {
		(void)snprintf(url, sizeof url, DOI_URL "%s", bare); /* a DOI always fits */
		return find_known(search, (const char *[]){names[0], url, bare, second}, 4, ret_id);
	}
	/* Without a DOI, a DCAT harvest derived the id from the first file or the title. */
	if (names[1] == NULL || strstr(names[1], "/records/") == NULL)
		return -ENOENT;
	r = find_known(search, (const char *[]){names[0], second, names[3]}, 3, ret_id);
	return r == -ENOENT ? find_by_title(search, names[4], listing, ret_id) : r;
}

static bool has_same_version(const struct catalog_value *listed,
			     const struct catalog_value *listing)
{
	return catalog_value_equal(catalog_value_get(listed, "identifier"),
				   catalog_value_get(listing, "identifier")) &&
	       are_same(catalog_value_get_text(listed, "version"),
			catalog_value_get_text(listing, "version"));
}

/* item may be NULL. */
static bool is_other_version(const struct node_item *item, const struct catalog_value *listing)
{
	return item != NULL && node_item_offers_listing(item) &&
	       catalog_value_equal(catalog_value_get(item->listing, "identifier"),
				   catalog_value_get(listing, "identifier")) &&
	       !has_same_version(item->listing, listing);
}

/* Find a version whose position among the others has changed. */
static int find_version(const struct node_alias_search *search, const char *id,
			const struct catalog_value *listing, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const char *version = catalog_value_get_text(listing, "version");
	const char *names[CATALOG_READER_NAMING_MAX];
	char versioned[2 * CATALOG_ID_BYTES_MAX], made[CATALOG_ID_BYTES_MAX + 1];
	int r;

	catalog_reader_naming_list(listing, names);
	if (version[0] == '\0' || make_id(search->prefix, names[0], made) != 0)
		return -ENOENT;
	(void)snprintf(versioned, sizeof versioned, "%.200s(%.100s)", names[0], version);
	if (strcmp(made, id) == 0)
		names[0] = versioned;
	else if (make_id(search->prefix, versioned, made) != 0 || strcmp(made, id) != 0)
		return -ENOENT;
	if (make_id(search->prefix, names[0], ret_id) != 0)
		return -ENOENT;
	/* If both ids have this version, keep the id that includes the version. */
	r = names[0] == versioned ? -ENOENT : check(search, id, listing, has_same_version);
	if (r == -ENOENT)
		r = check(search, ret_id, listing, has_same_version);
	else if (r == 0)
		r = -ENOENT;
	/* A new version that comes first leaves the plain id to the version that has it. */
	for (size_t i = 0; r == -ENOENT && names[0] == versioned && i < search->items->count; i++) {
		const struct node_item *item = &search->items->list[i];

		if (is_other_version(item, listing))
			r = check(search, id, item->listing, has_same_version);
	}
	return r;
}

/* The first item of the request with this id, or NULL. */
static const struct node_item *find_item(const struct node_alias_search *search, const char *id)
{
	for (size_t i = 0; i < search->items->count; i++)
		if (strcmp(search->items->list[i].id, id) == 0)
			return &search->items->list[i];
	return NULL;
}

/* Whether an item of the request has this id, or has been given it. */
static bool is_used(const struct node_alias_search *search, const struct catalog_value *known_as,
		    const char *id)
{
	return catalog_values_find(known_as, "as", id) != NULL || find_item(search, id) != NULL;
}

/* The same, unless that item has left the id for another. */
static bool is_kept(const struct node_alias_search *search, const struct catalog_value *known_as,
		    const char *id)
{
	return catalog_values_find(known_as, "as", id) != NULL ||
	       (find_item(search, id) != NULL && catalog_values_find(known_as, "id", id) == NULL);
}

int node_alias_find(const struct node_alias_search *search, const char *id,
		    const struct catalog_value *listing, struct catalog_value **known_as,
		    char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const struct catalog_value *identifiers = catalog_value_get(listing, "identifier");
	size_t count = catalog_value_count(identifiers);
	const char *names[NAMES_MAX] = {NULL};
	char url[URL_BYTES];
	const char *other = url;
	int r = find_harvested(search, id, listing, ret_id);

	if (r == 0 && strcmp(ret_id, id) == 0)
		return -ENOENT;
	if (r == -ENOENT)
		r = find_version(search, id, listing, ret_id);
	if (r == 0 && is_kept(search, *known_as, ret_id) &&
	    !is_other_version(find_item(search, ret_id), listing))
		r = -ENOENT;
	count = count < NAMES_MAX ? count : NAMES_MAX;
	for (size_t i = 0; i < count; i++)
		names[i] = catalog_value_text(catalog_value_at(identifiers, i, NULL));
	if (r == -ENOENT && count > 1 && iri_of(listing) != NULL)
		r = find(search, id, listing, names, count, has_same_iri, ret_id);
	if (r == -ENOENT) {
		r = find_former(search, id, listing, ret_id);
		if (r == 0 && is_used(search, *known_as, ret_id))
			r = -ENOENT;
	}
	catalog_reader_naming_list(listing, names);
	if (r == -ENOENT && is_made(search->prefix, names, id)) {
		bool has_identifier = names[0] != NULL;

		r = find(search, id, listing, names + 1, CATALOG_READER_NAMING_MAX - 1, says_same,
			 ret_id);
		if (r == -ENOENT && !has_identifier && swap_scheme(link_of(names), url))
			r = find(search, id, listing, &other, 1, has_same_title, ret_id);
		count = r != -ENOENT     ? 0
			: has_identifier ? list_beside(listing, names)
					 : list_files(listing, names);
		if (count > 0)
			r = find(search, id, listing, names, count,
				 has_identifier ? has_both_names : has_same_files, ret_id);
		if (r == 0 && is_used(search, *known_as, ret_id))
			r = -ENOENT;
	}
	return r != 0 ? r : note(known_as, id, ret_id);
}
