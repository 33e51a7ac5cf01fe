#include "node/answer/version.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/lineage.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/file.h"
#include "catalog/model/scanned.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/facet.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"

#define WALK_MAX 20000 /* entries that are searched for an erasure */
#define ALNUM    "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define OMITTED  "[\xe2\x80\xa6]"

/* The properties whose URLs name a term or an institution.  Any other URL may lead to data. */
#define TERMS                                                                                      \
	"accessRights algorithm availability conformsTo contact creator format frequency "         \
	"language license mediaType policy publisher spatial theme type"
#define DATA "accessURL downloadURL endpointURL " CATALOG_TERMS_SAMPLE

/* --- links ------------------------------------------------------------------------------------ */

/* A walk over the links of a value, which either collects them or copies the value without some. */
struct walk {
	struct catalog_value *found;
	const struct catalog_value *known;
	bool omits_data; /* also if its link is known */
	size_t omitted;
	int error;
};

/* Whether the len bytes at word are a scheme, a host, or the prefix of a DOI or handle. */
static bool starts_link(const char *word, size_t len, bool is_mail)
{
	char host[256];

	if (strncmp(word + len, "://", 3) == 0 ||
	    catalog_index_facet_doi(word, strnlen(word, len + 2)) == word ||
	    ((strncasecmp(word, "doi:", 4) == 0 || strncasecmp(word, "hdl:", 4) == 0) &&
	     isdigit((unsigned char)word[4])))
		return true;
	if (word[len] == '/') /* with a path, any top-level domain counts */
		return memchr(word, '.', len) != NULL && isalpha((unsigned char)word[len - 1]);
	(void)snprintf(host, sizeof host, "%.*s", (int)len - (word[len - 1] == '.'), word);
	return !is_mail && (strncasecmp(host, "www.", 4) == 0 || catalog_url_has_bare_host(host));
}

/* Return the next link in a text, or NULL.  The whole value of a URL property is one. */
static const char *find_link(const char *key, const char *text, size_t *ret_len)
{
	size_t len;

	if (text[0] != '\0' && catalog_one_of_words(key, DATA " landingPage page")) {
		*ret_len = strlen(text);
		return text;
	}
	for (const char *word = text; (word = strpbrk(word, ALNUM)) != NULL; word += len) {
		len = strspn(word, ALNUM ".-");
		if (!starts_link(word, len, word > text && word[-1] == '@'))
			continue;
		*ret_len = strcspn(word, " \t\r\n<>\"");
		while (strchr(".,;)]", word[*ret_len - 1]) != NULL)
			--*ret_len;
		return word;
	}
	return NULL;
}

static bool keeps_link(struct walk *walk, const char *key, const char *start, size_t len)
{
	bool is_data = catalog_one_of_words(key, DATA), keeps;
	char *link = strndup(start, len);

	if (link == NULL) {
		walk->error = -ENOMEM;
		return false;
	}
	is_data |= catalog_value_get_bool(walk->known, link);
	if (walk->found != NULL)
		catalog_map_put(&walk->error, walk->found, link, catalog_value_new_bool(is_data));
	keeps = catalog_value_get(walk->known, link) != NULL && !(is_data && walk->omits_data);
	walk->omitted += !keeps;
	free(link);
	return keeps;
}

/* Returns NULL if the text is nothing but an omitted link. */
static struct catalog_value *copy_text(struct walk *walk, const char *key, const char *text)
{
	struct catalog_buffer copy = {0};
	struct catalog_value *value = NULL;
	const char *link, *rest = text;
	size_t len;

	for (; walk->error == 0 && (link = find_link(key, rest, &len)) != NULL; rest = link + len) {
		bool keeps = keeps_link(walk, key, link, len);

		if (!keeps && link == text && link[len] == '\0')
			return NULL;
		if (catalog_buffer_print(&copy, "%.*s%s",
					 (int)(link - rest) + (keeps ? (int)len : 0), rest,
					 keeps ? "" : OMITTED) != 0)
			walk->error = -ENOMEM;
	}
	if (catalog_buffer_append(&copy, rest, strlen(rest) + 1) == 0)
		value = catalog_value_new_string((const char *)copy.bytes);
	catalog_buffer_close(&copy);
	return catalog_map_check(&walk->error, value);
}

/* Returns NULL if nothing is left.  Within "extra" and "original", any key may have a link. */
static struct catalog_value *copy_value(struct walk *walk, const char *key,
					const struct catalog_value *value, bool is_free)
{
	enum catalog_value_type type = catalog_value_type(value);
	bool is_term = !is_free && catalog_one_of_words(key, TERMS);
	struct catalog_value *copy;

	if (type == CATALOG_VALUE_STRING && !is_term)
		return copy_text(walk, key, catalog_value_text(value));
	if (is_term || catalog_value_count(value) == 0)
		return catalog_map_check(&walk->error, catalog_value_clone(value));
	is_free |= catalog_one_of_words(key, "extra original");
	copy = catalog_map_check(&walk->error, type == CATALOG_VALUE_MAP
						       ? catalog_value_new_map()
						       : catalog_value_new_list());
	for (size_t i = 0; walk->error == 0 && i < catalog_value_count(value); i++) {
		const char *name = key;
		const struct catalog_value *at =
			catalog_value_at(value, i, type == CATALOG_VALUE_MAP ? &name : NULL);
		struct catalog_value *child = copy_value(walk, name, at, is_free);

		if (child != NULL && type == CATALOG_VALUE_MAP)
			catalog_map_put(&walk->error, copy, name, child);
		else if (child != NULL)
			catalog_map_push(&walk->error, copy, child);
	}
	if (catalog_value_count(copy) == 0)
		catalog_map_drop(&copy);
	return copy;
}

bool node_version_withholds(const struct node_version *version, const struct catalog_value *listing,
			    const char *key)
{
	const struct catalog_value *value = key != NULL ? catalog_value_get(listing, key) : listing;
	struct walk walk = {.known = version->links};

	if (version->links != NULL && value != NULL)
		catalog_value_free(copy_value(&walk, key != NULL ? key : "", value, false));
	return (walk.omitted > 0 || walk.error != 0) &&
	       (version->openness != CATALOG_TERMS_OPEN ||
		catalog_terms_openness(listing) != CATALOG_TERMS_OPEN);
}

bool node_version_offers_data(const struct node_version *version)
{
	return !version->is_withheld && version->openness != CATALOG_TERMS_LIMITED;
}

int node_version_unlink(const struct node_version *version, struct catalog_value **listing)
{
	struct walk walk = {.known = version->links, .omits_data = true};
	struct catalog_value *copy;

	if (version->index == version->newest || node_version_offers_data(version))
		return 0;
	copy = copy_value(&walk, "", *listing, false);
	catalog_value_free(*listing);
	*listing = copy != NULL ? copy : catalog_map_check(&walk.error, catalog_value_new_map());
	return walk.error;
}

int node_version_check_signed(const struct node_version *version, struct node_error *ret_error)
{
	if (!version->is_withheld)
		return 0;
	return node_error_set(
		ret_error, -EPERM,
		"entry %" PRIu64 " of \"%s\" is not available, because %s "
		"and this version has a link that the current one lacks; its web page "
		"shows the rest",
		version->index + 1, version->entry.id,
		version->is_withdrawn                     ? "the dataset has been withdrawn"
		: version->openness == CATALOG_TERMS_OPEN ? "the dataset was not open then"
							  : "the dataset is not open now");
}

/* --- entries ---------------------------------------------------------------------------------- */

static int read_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
		      struct catalog_buffer *bytes, struct catalog_entry *ret_entry)
{
	int r;

	bytes->len = 0;
	r = catalog_display_read(txn, log, index, bytes, NULL);
	return r == 0 && catalog_entry_decode(catalog_buffer_span(bytes), ret_entry) != 0 ? -EIO
											  : r;
}

/* Compare the entry with the newest one.  An invalid listing is not open. */
static int read_current(struct node_version *version, const struct catalog_entry *newest)
{
	struct catalog_value *listing = NULL;
	struct walk walk = {0};

	version->is_withdrawn = newest->kind != CATALOG_ENTRY_PUT;
	if (!version->is_withdrawn &&
	    catalog_stored_decode(newest->body, CATALOG_LISTING_ANY_KEYS, &listing) == -ENOMEM)
		return -ENOMEM;
	version->openness = catalog_terms_openness(listing);
	walk.known = walk.found = version->links =
		catalog_map_check(&walk.error, catalog_value_new_map());
	if (walk.found != NULL && listing != NULL)
		catalog_value_free(copy_value(&walk, "", listing, false));
	version->current = listing;
	listing = NULL;
	if (version->index != version->newest && version->entry.kind == CATALOG_ENTRY_PUT)
		version->is_withheld =
			catalog_stored_decode(version->entry.body, CATALOG_LISTING_ANY_KEYS,
					      &listing) != 0 ||
			node_version_withholds(version, listing, NULL);
	catalog_value_free(listing);
	return walk.error;
}

/* Return -ENOENT if an erasure may have followed the version.  An erasure leaves earlier reasons
 * for withdrawals in the store, and an archive also keeps the versions before a gap.  Equal
 * lineages rule it out; otherwise the chain from *later must be complete. */
static int check_unerased(struct catalog_txn *txn, uint32_t log, const struct node_version *version,
			  struct catalog_buffer *bytes, struct catalog_entry *later)
{
	int r = 0;

	for (size_t count = 0;
	     r == 0 && memcmp(later->salt, version->entry.salt, CATALOG_LINEAGE_BYTES) != 0;
	     count++) {
		bool erases = false;

		r = catalog_entry_erases(later->kind, later->body, &erases);
		if (r == 0)
			r = erases || count == WALK_MAX || later->prev == CATALOG_ENTRY_PREV_NONE
				    ? -ENOENT
				    : read_entry(txn, log, later->prev, bytes, later);
	}
	return r;
}

/* Returns 0, -ENOENT if it is not stored, -EDOM if it is no version of the listing, or an error. */
static int read_version(struct catalog_txn *txn, uint32_t log, const char *id,
			struct node_version *version)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry newest;
	int r = version->index > version->newest
			? -EDOM
			: read_entry(txn, log, version->index, &version->bytes, &version->entry);

	if (r == CATALOG_HIDDEN_ERROR ||
	    (r == 0 && (!catalog_entry_is_listing(version->entry.kind) ||
			strcmp(version->entry.id, id) != 0)))
		r = -EDOM;
	if (r == 0)
		r = read_entry(txn, log, version->newest, &bytes, &newest);
	if (r == 0)
		r = read_current(version, &newest);
	if (r == 0)
		r = check_unerased(txn, log, version, &bytes, &newest);
	catalog_buffer_close(&bytes);
	return r;
}

int node_version_parse(const char *name, const char *text, size_t len,
		       struct catalog_entry_pin *ret_pin, struct node_error *ret_error)
{
	if (catalog_entry_pin_read(text, len, ret_pin) == 0)
		return 0;
	return node_error_set(
		ret_error, -EINVAL,
		"%s: \"%.*s\" is not an entry number; expected N from 1, or N-HASH "
		"with the 32 hexadecimal digits of a citation",
		name, (int)(len < CATALOG_ENTRY_PIN_BYTES ? len : CATALOG_ENTRY_PIN_BYTES), text);
}

void node_version_request(struct catalog_value **request, const struct catalog_entry_pin *pin)
{
	if (pin->number > 0)
		catalog_map_count(request, "entry", pin->number - 1);
	if (pin->hash[0] != '\0')
		catalog_map_text(request, "entry_hash", pin->hash);
}

int node_version_gone(const struct catalog_member *member, uint64_t number,
		      struct node_error *ret_error)
{
	int r = node_error_set(
		ret_error, -ENOENT,
		"the cited version (entry %" PRIu64
		") of %s (%s) is not stored here: it may have been pruned, erased or "
		"revoked; try another node, or use a saved receipt",
		number, member->title, member->name);

	return node_error_classify(ret_error, r, NODE_VERSION_GONE, "");
}

/* Returns -EAGAIN if the entry at index is still to be fetched, and otherwise 0. */
static int check_arrived(struct catalog_txn *txn, const struct catalog_member *member,
			 uint64_t index, struct node_error *error)
{
	struct catalog_log_status status;

	if (catalog_log_status(txn, member->index, &status) != 0 || index < status.size ||
	    index >= status.target_size)
		return 0;
	return node_error_set(error, -EAGAIN,
			      "entry %" PRIu64 " of %s (%s) has not arrived yet; try again later",
			      index + 1, member->title, member->name);
}

int node_version_check_hash(struct catalog_txn *txn, const struct catalog_member *member,
			    const struct catalog_value *request, struct node_error *ret_error)
{
	const char *hash = catalog_value_get_text(request, "entry_hash");
	int64_t index = catalog_value_get_int(request, "entry", -1);
	struct catalog_buffer bytes = {0};
	bool matches;
	int r;

	if (hash[0] == '\0')
		return 0;
	if (index < 0)
		return node_error_set(ret_error, -EINVAL, "entry_hash needs the index of an entry");
	if ((r = check_arrived(txn, member, (uint64_t)index, ret_error)) != 0)
		return r;
	r = catalog_log_read(txn, member->index, (uint64_t)index, &bytes);
	matches = r == 0 && catalog_entry_pin_matches(hash, catalog_buffer_span(&bytes));
	catalog_buffer_close(&bytes);
	if (r != 0 && r != -ENOENT)
		return node_answer_failed(ret_error, r, "version");
	return matches ? 0 : node_version_gone(member, (uint64_t)index + 1, ret_error);
}

int node_version_open(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_value *request, struct node_version *ret_version,
		      struct node_error *ret_error)
{
	const char *id = catalog_value_get_text(request, "id");
	uint64_t index;
	int r = node_display_check(txn, member->index, id, ret_error);

	*ret_version = (struct node_version){0};
	if (r != 0 || (r = node_version_check_hash(txn, member, request, ret_error)) != 0)
		return r;
	if (catalog_value_get_int(request, "entry", 0) < 0)
		return node_error_set(ret_error, -EINVAL, "the entry index must not be negative");
	r = catalog_log_find(txn, member->index, CATALOG_ENTRY_PUT, id, &ret_version->newest, NULL);
	ret_version->index = index =
		(uint64_t)catalog_value_get_int(request, "entry", (int64_t)ret_version->newest);
	if (r == 0 && index == ret_version->newest &&
	    (r = node_display_check_text(txn, member, id, ret_error)) != 0)
		return r;
	r = r == 0 ? read_version(txn, member->index, id, ret_version) : r == -ENOENT ? -EDOM : r;
	if (r == -ENOENT)
		return node_error_classify(ret_error,
					   node_error_set(ret_error, r,
							  "entry %" PRIu64
							  " of %s (%s) is no longer stored: it was "
							  "erased, or superseded and then pruned",
							  index + 1, member->title, member->name),
					   NODE_VERSION_GONE, "");
	if (r != -EDOM)
		return r == 0 ? 0 : node_answer_failed(ret_error, r, "version");
	if ((r = check_arrived(txn, member, index, ret_error)) != 0)
		return r;
	return node_error_set(ret_error, -ENOENT,
			      "entry %" PRIu64
			      " of %s (%s) is not a version of \"%s\"; its history "
			      "has the entry numbers, which start at 1",
			      index + 1, member->title, member->name, id);
}

int node_version_check_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			     const struct catalog_entry *entry)
{
	struct node_version version = {.index = index};
	bool is_listing = catalog_entry_is_listing(entry->kind);
	int r;

	if (!is_listing && entry->kind != CATALOG_ENTRY_REMARK &&
	    entry->kind != CATALOG_ENTRY_MEMBER)
		return 0;
	if ((r = node_display_has_erased_reason(txn, log, index, entry)) != 0)
		return r > 0 ? -EPERM : r;
	r = catalog_log_find(txn, log, entry->kind, entry->id, &version.newest, NULL);
	if (r != 0 || version.newest == index)
		return r == -ENOENT ? -EIO : r;
	if (!is_listing)
		return -EPERM;
	r = read_version(txn, log, entry->id, &version);
	if (r == -ENOENT || r == -EDOM || (r == 0 && version.is_withheld))
		r = -EPERM;
	node_version_close(&version);
	return r;
}

void node_version_close(struct node_version *version)
{
	catalog_buffer_close(&version->bytes);
	catalog_map_drop(&version->links);
	catalog_map_drop(&version->current);
}

/* --- comparison ------------------------------------------------------------------------------- */

/* Whether two distributions have digests of the same kind that differ. */
static bool has_other_digest(const struct catalog_value *old, const struct catalog_value *new)
{
	struct catalog_scanned_digest was, is;
	struct catalog_scanned before, after;

	if (catalog_scanned_digest(old, &was) && catalog_scanned_digest(new, &is) &&
	    was.algorithm == is.algorithm && strcmp(was.hex, is.hex) != 0)
		return true;
	if (catalog_scanned_source_digest(old, &was) && catalog_scanned_source_digest(new, &is) &&
	    was.algorithm == is.algorithm && strcmp(was.hex, is.hex) != 0)
		return true;
	return catalog_scanned_read(old, &before) && catalog_scanned_read(new, &after) &&
	       before.size >= 0 && after.size >= 0 && strcmp(before.sha256, after.sha256) != 0;
}

/* Map the link of each file to its index, or to -1 if several files share it. */
static struct catalog_value *index_files(int *error, const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_value *map = catalog_map_check(error, catalog_value_new_map());

	for (size_t i = 0; *error == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *url = catalog_scanned_url(file);

		if (url != NULL && catalog_file_is(listing, file))
			catalog_map_put(error, map, url,
					catalog_value_new_int(catalog_value_get(map, url) == NULL
								      ? (int64_t)i
								      : -1));
	}
	return map;
}

/* List the files of earlier that have another digest in current: their links, or else copies. */
static struct catalog_value *list_replaced(const struct catalog_value *earlier,
					   const struct catalog_value *current, bool wants_links)
{
	const struct catalog_value *old = catalog_value_get(earlier, "distribution"),
				   *new = catalog_value_get(current, "distribution");
	int r = 0;
	struct catalog_value *before = index_files(&r, earlier), *after = index_files(&r, current);
	struct catalog_value *links = catalog_map_check(&r, catalog_value_new_list());

	for (size_t i = 0; r == 0 && i < catalog_value_count(before); i++) {
		const char *url;
		int64_t was = catalog_value_int(catalog_value_at(before, i, &url));
		int64_t is = catalog_value_get_int(after, url, -1);

		if (was >= 0 && is >= 0 &&
		    has_other_digest(catalog_value_at(old, (size_t)was, NULL),
				     catalog_value_at(new, (size_t)is, NULL)))
			catalog_map_push(&r, links,
					 wants_links ? catalog_value_new_string(url)
						     : catalog_value_clone(catalog_value_at(
							       old, (size_t)was, NULL)));
	}
	catalog_value_free(before);
	catalog_value_free(after);
	if (r != 0)
		catalog_map_drop(&links);
	return links;
}

struct catalog_value *node_version_replaced(const struct catalog_value *earlier,
					    const struct catalog_value *current)
{
	return list_replaced(earlier, current, true);
}

struct catalog_value *node_version_replaced_files(const struct catalog_value *listing,
						  const struct catalog_value *other)
{
	return list_replaced(listing, other, false);
}

struct catalog_value *node_version_unknown(const char *reason)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text(&fields, "state", "unknown");
	catalog_map_text(&fields, "reason", reason);
	return fields;
}

/* The sorted names of the properties that differ; NULL when out of memory. */
static struct catalog_value *list_changed(const struct catalog_value *old,
					  const struct catalog_value *new)
{
	struct catalog_value *all = catalog_value_clone(old), *names = catalog_value_new_list();
	const char *key;
	int r = all != NULL && names != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(new); i++)
		if (catalog_value_at(new, i, &key) != NULL && catalog_value_get(old, key) == NULL)
			catalog_map_put(&r, all, key, catalog_value_new_null());
	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const struct catalog_value *was = catalog_value_at(all, i, &key),
					   *is = catalog_value_get(new, key);

		if (is == NULL || !catalog_value_equal(was, is))
			catalog_map_push(&r, names, catalog_value_new_string(key));
	}
	catalog_value_free(all);
	if (r != 0)
		catalog_map_drop(&names);
	return names;
}

struct catalog_value *node_version_compare(uint64_t index, const struct catalog_value *saved,
					   const struct catalog_value *show)
{
	const struct catalog_value *entry = catalog_value_get(show, "entry");
	struct catalog_value *fields, *changed;

	if (!catalog_value_get_bool(show, "verified"))
		return node_version_unknown(catalog_value_get_text(show, "verification"));
	if (catalog_value_get_count(entry, "index") < index)
		return node_version_unknown("the node has only an older version; it is behind, or "
					    "the entry was revoked");
	fields = catalog_map_new();
	catalog_map_count(&fields, "number", catalog_value_get_count(entry, "index") + 1);
	catalog_map_text(&fields, "time", catalog_value_get_text(entry, "time"));
	if (catalog_value_has(show, "state", "withdrawn")) {
		catalog_map_text(&fields, "state", "withdrawn");
		catalog_map_text(&fields, "reason", catalog_value_find_text(show, "reason"));
		return fields;
	}
	changed = list_changed(saved, catalog_value_get(show, "listing"));
	catalog_map_text(&fields, "state",
			 catalog_value_count(changed) > 0 ? "changed" : "current");
	catalog_map_value(&fields, "changed", changed);
	return fields;
}
