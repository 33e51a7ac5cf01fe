#include "node/answer/search.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/model/id.h"
#include "catalog/model/columns.h"
#include "catalog/model/stored.h"
#include "catalog/model/translations.h"
#include "catalog/search/query/close_set.h"
#include "catalog/search/query/index.h"
#include "catalog/search/query/left_out.h"
#include "catalog/search/index/later.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/readable.h"
#include "catalog/upkeep/index_rebuild.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/answer.h"
#include "node/answer/brief.h"
#include "node/answer/copies.h"
#include "node/evidence.h"
#include "node/memo.h"
#include "node/answer/translations.h"
#include "node/answer/search_query.h"
#include "node/answer/search_semantic.h"
#include "node/answer/display_case.h"
#include "node/snippet.h"

#define HIT_FIELDS 28 /* enough for most hits */
#define HIT_BYTES  1280
#define OPENING    600 /* bytes of a description in which a row looks for a translation */
#define MEMBERS    16  /* whose details are cached */

struct search {
	const struct node_control_options *options;
	struct catalog_txn *txn;
	struct node_snippet *snippet; /* NULL: only titles are shown */
	const char *lang;
	const struct catalog_query *query;
	struct node_answer_room room; /* of the listing at hand */
	struct catalog_buffer line;
	struct node_copies *copies; /* NULL unless requested */
	const char *query_lang;     /* that translations are from */
	struct {
		uint32_t log;
		struct catalog_value *details; /* NULL: not read */
	} members[MEMBERS];
	bool marks_partial; /* not in the list of translations alone, which has no such kinds */
	bool skip_labels;
	bool skip_details; /* hits have no snippet or countries */
};

/* What takes most of a listing's bytes, and has no say in a hit. */
static const struct catalog_value_unread unshown_of_files[] = {
	{"accessURL", NULL},   {"checksum", NULL}, {"description", NULL},
	{"downloadURL", NULL}, {"extra", NULL},    {"id", NULL},
	{"service", NULL},     {"title", NULL},    {NULL, NULL}};
static const struct catalog_value_unread unshown_of_places[] = {
	{"bbox", NULL}, {"geometry", NULL}, {NULL, NULL}};
static const struct catalog_value_unread unshown[] = {{"contact", NULL},
						      {"distribution", unshown_of_files},
						      {"extra", NULL},
						      {"identifier", NULL},
						      {"keyword", NULL},
						      {"landingPage", NULL},
						      {"original", NULL},
						      {"provenance", NULL},
						      {"spatial", unshown_of_places},
						      {"theme", NULL},
						      {NULL, NULL}};

/* The same, but the addresses by which copies are found are read. */
static const struct catalog_value_unread unneeded_of_files[] = {
	{"checksum", NULL}, {"description", NULL}, {"extra", NULL}, {"id", NULL},
	{"service", NULL},  {"title", NULL},       {NULL, NULL}};
static const struct catalog_value_unread unneeded[] = {{"contact", NULL},
						       {"distribution", unneeded_of_files},
						       {"extra", NULL},
						       {"keyword", NULL},
						       {"original", NULL},
						       {"provenance", NULL},
						       {"spatial", unshown_of_places},
						       {"theme", NULL},
						       {NULL, NULL}};

/* The same, but all of the files and "extra" are read. */
static const struct catalog_value_unread unlinked[] = {
	{"contact", NULL},    {"keyword", NULL},              {"original", NULL},
	{"provenance", NULL}, {"spatial", unshown_of_places}, {NULL, NULL}};

/* Whether an encoded listing contains a key, which few do.  Comparing the key's first and last byte
 * at 16 positions at once is several times faster than memmem(). */
static bool contains(struct catalog_span body, const char *key)
{
	size_t len = strlen(key), at = 0;

	for (; at + len - 1 + CATALOG_SCAN_BYTES <= body.len; at += CATALOG_SCAN_BYTES) {
		const uint8_t *start = body.bytes + at;
		uint32_t ends = catalog_scan_bits(
			(catalog_scan_sixteen)((catalog_scan_load(start) == (uint8_t)key[0]) &
					       (catalog_scan_load(start + len - 1) ==
						(uint8_t)key[len - 1])));

		for (; ends != 0; ends &= ends - 1)
			if (memcmp(start + __builtin_ctz(ends), key, len) == 0)
				return true;
	}
	return catalog_scan_find((const char *)body.bytes + at, body.len - at, key) != NULL;
}

/* The text of a hit's modified, or of what says nearly the same. */
static const char *modified_of(const struct catalog_value *listing)
{
	const char *text = catalog_value_text(catalog_value_get(listing, "modified"));

	return text != NULL ? text : catalog_value_text(catalog_value_get(listing, "issued"));
}

/* What the listing answers to the question that was asked. */
static void add_usage(struct search *search, const struct catalog_value *listing,
		      struct catalog_value **fields)
{
	struct catalog_odrl_question question;
	struct catalog_use_text text;
	struct catalog_use_wording told;

	if (search->query->usage == NULL || search->snippet == NULL ||
	    catalog_use_question(search->query->usage, &text, &question) != 0)
		return;
	catalog_use_wording_read(listing, node_snippet_licences(search->snippet), &question, &told);
	catalog_map_text(fields, "usage", catalog_use_word(told.use.answer));
	catalog_map_text(fields, "usage_reason", told.reason);
	catalog_map_value(fields, "usage_because", node_brief_because(&told));
}

/* How many others with its title match, and the key by which they are asked for. */
static struct catalog_value *like_of(const struct catalog_hit *hit)
{
	char key[CATALOG_INDEX_VERBATIM_KEY_BYTES];
	struct catalog_value *like = NULL;
	struct catalog_value *fields;

	catalog_index_verbatim_key(hit->title, key);
	fields = catalog_map_new();
	catalog_map_count(&fields, "count", hit->like);
	catalog_map_text(&fields, "key", key);
	return catalog_map_close(&fields, &like) == 0 ? like : NULL;
}

/* Add the machine translations that the reader sees.  This overwrites the decoded listing. */
static void add_translations(struct search *search, struct catalog_span body, bool quotes,
			     struct catalog_value **fields)
{
	static const struct catalog_value_unread files[] = {{"distribution", NULL}, {NULL, NULL}};
	static const char key[] = CATALOG_TRANSLATIONS_KEY;
	const struct catalog_value *listing;
	struct catalog_readable shown;
	struct catalog_translation one;
	struct catalog_value *texts;
	const char *title;

	if (!contains(body, key) ||
	    catalog_stored_read(body, CATALOG_LISTING_ANY_KEYS, files, &search->room.body,
				&listing) != 0)
		return;
	shown = catalog_readable_choose(listing, "title", search->lang);
	title = shown.text;
	one = shown.machine;
	if (title != NULL) { /* add_texts() did not know the language that the translator found */
		catalog_map_text(fields, "title", title);
		catalog_map_text(fields, "title_lang", shown.tag);
	}
	if (one.text != NULL) {
		title = one.text;
		catalog_map_value(fields, "title_translation",
				  catalog_readable_fields(&one, title, strlen(title)));
	}
	one = catalog_readable_choose(listing, "description", search->lang).machine;
	if (!quotes || one.text == NULL)
		return;
	texts = catalog_map_new();
	catalog_map_named(&texts, one.to, catalog_value_new_string(one.text));
	search->line.len = 0;
	if (node_snippet_beyond(search->snippet, texts, search->query->for_page ? title : NULL,
				NULL, &search->line, &one.to) == 0)
		catalog_map_value(fields, "snippet_translation",
				  catalog_readable_fields(&one, search->line.bytes, search->line.len));
	catalog_value_free(texts);
}

/* Name the column that matched.  This overwrites the decoded listing. */
static void add_column(struct search *search, struct catalog_span body,
		       struct catalog_value **fields)
{
	static const struct catalog_value_unread of_files[] = {
		{"accessURL", NULL}, {"description", NULL}, {"downloadURL", NULL}, {"issued", NULL},
		{"license", NULL},   {"mediaType", NULL},   {"modified", NULL},    {NULL, NULL}};
	static const struct catalog_value_unread unread[] = {
		{"description", NULL}, {"distribution", of_files}, {"keyword", NULL},
		{"original", NULL},    {"spatial", NULL},          {NULL, NULL}};
	const struct catalog_value *listing;
	struct catalog_value *column = NULL;

	if (catalog_columns_may_be_in(body) &&
	    catalog_stored_read(body, CATALOG_LISTING_ANY_KEYS, unread, &search->room.body,
				&listing) == 0 &&
	    node_snippet_column(search->snippet, listing, search->lang, &column) != -ENOENT)
		catalog_map_value(fields, "column", column);
}

/* Name a keyword with words that the row does not show.  This overwrites the decoded listing. */
static void add_keyword(struct search *search, struct catalog_span body,
			struct catalog_value **fields)
{
	static const struct catalog_value_unread unread[] = {{"distribution", NULL},
							     {"extra", NULL},
							     {"original", NULL},
							     {"spatial", NULL},
							     {NULL, NULL}};
	uint64_t unseen =
		node_snippet_unseen(search->snippet, catalog_value_get_text(*fields, "title"),
				    catalog_value_get_text(*fields, "snippet"));
	const struct catalog_value *listing;

	if (unseen != 0 && catalog_stored_read(body, CATALOG_LISTING_ANY_KEYS, unread,
					       &search->room.body, &listing) == 0)
		catalog_map_optional(fields, "keyword",
				     node_snippet_keyword(search->snippet, listing, unseen));
}

/* A member's details, borrowed until the next call.  After a failure they are NULL, and a row only
 * lacks the default place. */
static const struct catalog_value *details_of(struct search *search, uint32_t log)
{
	struct catalog_value **details = &search->members[log % MEMBERS].details;

	if (*details == NULL || search->members[log % MEMBERS].log != log) {
		catalog_value_free(*details);
		*details = NULL;
		search->members[log % MEMBERS].log = log;
		(void)catalog_details_read(search->txn, log, details); /* see above */
	}
	return *details;
}

/* Add the title and the snippet.  Returns 0, -ENOMEM. */
static int add_texts(struct search *search, const struct catalog_value *listing, bool quotes,
		     struct catalog_value **fields)
{
	const struct catalog_value *description = catalog_value_get(listing, "description");
	bool for_page = search->query->for_page;
	struct catalog_readable title = catalog_readable_choose(listing, "title", search->lang);
	const char *tag = NULL;
	int r = -ENOENT;

	search->line.len = 0;
	if (quotes)
		r = node_snippet_beyond(
			search->snippet, description, for_page ? title.text : NULL,
			catalog_readable_choose(listing, "description", search->lang).tag,
			&search->line, &tag);
	catalog_map_text(fields, "title", title.text);
	catalog_map_text(fields, "title_lang", title.tag);
	if (for_page || search->skip_details)
		catalog_map_optional(fields, "detected_lang",
				     catalog_readable_detect(listing, "title"));
	if (r == 0)
		catalog_map_text_n(fields, "snippet", (const char *)search->line.bytes,
				   search->line.len);
	else
		catalog_map_null(fields, "snippet");
	catalog_map_text(fields, "snippet_lang", tag);
	return r == -ENOENT ? 0 : r;
}

/* Add the start of the description, which may confirm a match by translation. */
static void add_opening(const struct catalog_value *listing, const char *lang,
			struct catalog_value **fields)
{
	const char *text =
		catalog_listing_text(catalog_value_get(listing, "description"), lang, NULL);
	size_t len = text != NULL ? strnlen(text, OPENING) : 0;

	len = catalog_utf8_start(text, len);
	catalog_map_text_n(fields, "opening", len > 0 ? text : "", len);
}

/* Few listings have a fee, so the others are not decoded again. */
static void add_fee(struct search *search, struct catalog_span body, struct catalog_value **fields)
{
	static const char key[] = CATALOG_TERMS_FEE;
	const struct catalog_value *listing;
	struct catalog_value *terms;

	if (!contains(body, key) ||
	    catalog_stored_read(body, CATALOG_LISTING_ANY_KEYS, NULL, &search->room.body,
				&listing) != 0)
		return;
	terms = catalog_terms_statement(listing);
	if (terms == NULL)
		catalog_map_drop(fields);
	catalog_map_optional(fields, "fee", catalog_value_text(catalog_value_get(terms, "fee")));
	catalog_value_free(terms);
}

/* The listings that have no copies, which are nearly all. */
static struct node_memo unique = NODE_MEMO_OF(bool, 2048);

/* Decode a hit's listing, for the hit and its copies.  The caller owns *ret_copies. */
static int read_hit(struct search *search, const struct catalog_hit *hit,
		    const struct catalog_hash *key, struct catalog_entry *ret_entry,
		    const struct catalog_value **ret_listing, struct catalog_value **ret_copies)
{
	static const char sample[] = CATALOG_TERMS_SAMPLE;
	bool is_unique = true;
	int r = -EBADMSG;

	if (search->copies != NULL && !node_memo_get(&unique, key, &is_unique))
		r = node_answer_look(search->txn, hit->log, hit->index, unneeded, &search->room,
				     ret_entry, ret_listing);
	if (r == 0)
		r = node_copies_of(search->copies, hit->log, hit->index, *ret_listing, ret_copies);
	if (r == 0 && *ret_copies == NULL)
		node_memo_put(&unique, key, &is_unique);
	if (r == -EBADMSG) /* also for an invalid address, which only prevents finding copies */
		r = node_answer_look(search->txn, hit->log, hit->index, unshown, &search->room,
				     ret_entry, ret_listing);
	/* Links show which file is the sample, and an unstated format.  An invalid one stays a hit.
	 */
	if (r == 0 &&
	    (contains(ret_entry->body, sample) ||
	     (!search->skip_details && node_brief_lacks_format(*ret_listing))) &&
	    catalog_stored_read(ret_entry->body, CATALOG_LISTING_ANY_KEYS, unlinked,
				&search->room.body, ret_listing) != 0)
		r = catalog_stored_read(ret_entry->body, CATALOG_LISTING_ANY_KEYS, unshown,
					&search->room.body, ret_listing);
	if (r == -EBADMSG && catalog_id_check(ret_entry->id) != 0)
		return CATALOG_STORED_INVALID_ERROR;
	return r == -EBADMSG ? -EIO : r;
}

/* Add the fields that come from the listing's properties.  The result is the list of its places,
 * which goes after the released fields; NULL if there is none to add. */
static struct catalog_value *add_facts(struct search *search, const struct catalog_member *member,
				       const struct catalog_value *listing,
				       const struct catalog_hash *key,
				       struct catalog_value **fields, const char **ret_locality)
{
	const struct catalog_value *details = details_of(search, member->index);
	bool is_row = search->query->for_page || search->skip_details;
	struct node_brief_origin origin;

	if (!search->skip_details)
		node_brief_read_origin(listing, key, member, details, &origin);
	catalog_map_text(fields, "modified", modified_of(listing));
	node_brief_add(fields, listing, search->lang, is_row ? NULL : &origin,
		       search->snippet != NULL ? node_snippet_licences(search->snippet) : NULL);
	add_usage(search, listing, fields);
	if (is_row)
		node_brief_add_publisher(fields, listing, search->lang, member, details);
	if (search->skip_details)
		return NULL;
	if (is_row)
		node_brief_add_row(fields, listing, search->lang, &origin);
	if (origin.places.city != NULL || (origin.places.count > 0 && !origin.places.is_stated))
		catalog_map_bool(fields, "place_estimated", true);
	return node_brief_place(listing, search->lang, &origin, ret_locality);
}

static void add_match(const struct search *search, const struct catalog_hit *hit,
		      struct catalog_value **fields)
{
	if (hit->like > 0)
		catalog_map_value(fields, "like", like_of(hit));
	catalog_map_bool(fields, "translated", hit->translated);
	if (hit->is_similar)
		catalog_map_bool(fields, "semantic", true);
	if (hit->is_closest && search->query->for_page)
		catalog_map_bool(fields, "closest", true);
	if (hit->explanation != NULL)
		catalog_map_text(fields, "explanation", hit->explanation);
	if (hit->by_translation != NULL)
		catalog_map_text(fields, "query_lang", search->query_lang);
}

static int add_hit(struct search *search, const struct catalog_hit *hit, struct catalog_value *hits)
{
	const struct catalog_member *member =
		catalog_charter_member(search->options->charter, hit->log);
	bool for_page = search->query->for_page, quotes = search->snippet != NULL;
	const struct catalog_value *listing;
	struct catalog_entry entry;
	struct catalog_value *fields, *place, *copies = NULL;
	const char *locality = NULL;
	struct catalog_hash key;
	bool wants_column;
	int r;

	node_memo_key(search->txn, (uint64_t[]){hit->log, hit->index}, 2 * sizeof(uint64_t), &key);
	/* The index has listings of members alone. */
	r = member != NULL ? read_hit(search, hit, &key, &entry, &listing, &copies) : -EIO;
	if (r == CATALOG_STORED_INVALID_ERROR)
		return 0; /* another version indexed it, and the rebuild has not reached it yet */
	if (r != 0)
		return r;
	fields = catalog_value_new_map_with_room(HIT_FIELDS, HIT_BYTES);
	catalog_map_text(&fields, "member", member->name);
	catalog_map_text(&fields, "member_title", member->title);
	catalog_map_text(&fields, "id", entry.id);
	r = add_texts(search, listing, quotes && !search->skip_details, &fields);
	catalog_map_count(&fields, "entry", hit->index);
	if (!for_page) {
		catalog_map_count(&fields, "number", hit->index + 1);
		catalog_map_value(&fields, "score", catalog_value_new_double(hit->score));
	}
	place = add_facts(search, member, listing, &key, &fields, &locality);
	if (for_page && hit->by_translation != NULL)
		add_opening(listing, search->lang, &fields);
	wants_column = quotes && !search->skip_details && search->query->text[0] != '\0' &&
		       node_snippet_wants_column(search->snippet, listing, search->lang);
	add_translations(search, entry.body, quotes, &fields);
	if (wants_column)
		add_column(search, entry.body, &fields);
	if (wants_column && for_page && !hit->translated && !hit->is_partial)
		add_keyword(search, entry.body, &fields);
	add_match(search, hit, &fields);
	if (!for_page)
		node_evidence_fields(&fields, search->options->public_url, member->name, entry.id);
	if (r == 0 && for_page)
		r = node_brief_add_match(search->txn, hit, &fields);
	if (copies != NULL)
		catalog_map_value(&fields, "copies", copies);
	if (!search->skip_details) {
		catalog_map_value(&fields, "place", place);
		catalog_map_text(&fields, "locality", locality);
	}
	if (search->marks_partial)
		catalog_map_bool(&fields, "partial_match", hit->is_partial);
	add_fee(search, entry.body, &fields);
	if (r != 0) {
		catalog_map_drop(&fields);
		return r;
	}
	return catalog_map_append(&fields, hits);
}

int node_search_failed(struct node_error *error, int r, const char *why)
{
	if (r == -ESTALE)
		return node_error_set(error, -EINVAL,
				      "invalid cursor: it belongs to another query or node; repeat "
				      "the search without a cursor");
	if ((r == -E2BIG || r == -EINVAL) && why[0] != '\0')
		return node_error_set(error, r, "search: %s", why);
	if (r == -EPROTONOSUPPORT)
		return node_error_set(
			error, r,
			"search: the search index was created by another version of fedcat; wait "
			"for fedcatd to rebuild it, or run 'fedcat reindex'");
	return node_answer_failed(error, r, "search");
}

/* --- facets ------------------------------------------------------------------------------- */

/* What people call a publisher or a licence, of which the index has small letters or an address. */
static void add_label(const struct search *search, int facet, const char *value,
		      struct catalog_value **fields)
{
	char label[NODE_DISPLAY_CASE_BYTES];

	_Static_assert(CATALOG_CONCEPT_NAME_BYTES <= sizeof label, "either fits");
	if ((facet == CATALOG_INDEX_FACET_LICENCE && catalog_concept_name(value, label) == 0) ||
	    (facet == CATALOG_INDEX_FACET_PUBLISHER &&
	     node_display_case_find(search->options->display_case, search->txn, CATALOG_INDEX_FACET_PUBLISHER,
			       value, label)))
		catalog_map_text(fields, "label", label);
}

/* Values, each under name, with their counts; those of a search also with the labels of facet
 * which. */
static struct catalog_value *facet_values(const struct search *search, int which,
					  const struct catalog_facet *facet, const char *name)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < facet->count; i++) {
		struct catalog_value *fields;

		fields = catalog_map_new();
		catalog_map_text(&fields, name, facet->values[i].value);
		catalog_map_count(&fields, "count", facet->values[i].count);
		if (search != NULL && !search->skip_labels)
			add_label(search, which, facet->values[i].value, &fields);
		r = catalog_map_append(&fields, list);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *usage_counts(const struct catalog_found *found)
{
	struct catalog_value *usage = NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_count(&fields, "unknown",
			  found->usage[CATALOG_USE_UNSAID] + found->usage[CATALOG_USE_ASK]);
	catalog_map_count(&fields, "yes", found->usage[CATALOG_USE_YES]);
	catalog_map_count(&fields, "no", found->usage[CATALOG_USE_NO]);
	return catalog_map_close(&fields, &usage) == 0 ? usage : NULL;
}

/* How many values each facet has, of which only the most frequent are listed. */
static struct catalog_value *facet_totals(const struct catalog_query *query,
					  const struct catalog_found *found)
{
	struct catalog_value *totals = NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((query->facets >> f & 1) != 0 && f != CATALOG_INDEX_FACET_POLICY)
			catalog_map_count(&fields,
					  catalog_index_facet_name((enum catalog_index_facet)f),
					  found->facets[f].distinct);
	return catalog_map_close(&fields, &totals) == 0 ? totals : NULL;
}

/* The facets that were asked for; policies only as what they answer. */
static void add_facets(const struct search *search, const struct catalog_found *found,
		       struct catalog_value **to)
{
	const struct catalog_query *query = search->query;
	struct catalog_value *facets = catalog_value_new_map();
	int r = facets == NULL ? -ENOMEM : 0;

	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((query->facets >> f & 1) != 0 && f != CATALOG_INDEX_FACET_POLICY)
			r = catalog_value_set(facets,
					      catalog_index_facet_name((enum catalog_index_facet)f),
					      facet_values(search, f, &found->facets[f], "value"));
	if (r == 0 && query->usage != NULL)
		r = catalog_value_set(facets, "usage", usage_counts(found));
	if (r != 0) {
		catalog_value_free(facets);
		facets = NULL;
	}
	catalog_map_value(to, "facets", facets);
	catalog_map_value(to, "facet_totals", r == 0 ? facet_totals(query, found) : NULL);
}

/* For a page with a filter by place, count the matches without one from members in that country. */
static int add_unplaced(const struct search *search, struct catalog_found *found,
			struct catalog_value **to)
{
	struct catalog_query query = *search->query;
	uint64_t count;
	int r;

	if (!query.for_page || query.values[CATALOG_INDEX_FACET_PLACE] == NULL ||
	    query.values[CATALOG_INDEX_FACET_COUNTRY] != NULL)
		return 0;
	query.values[CATALOG_INDEX_FACET_COUNTRY] = query.values[CATALOG_INDEX_FACET_PLACE];
	r = catalog_index_left_out_count(search->txn, &query, CATALOG_INDEX_FACET_PLACE, found,
					 &count);
	catalog_map_count(to, "unplaced", count);
	return r;
}

/* For each filter, how many matches it left out for stating nothing.  Later pages do not pay for it. */
static int add_left_out(const struct search *search, struct catalog_found *found,
			struct catalog_value **to)
{
	struct catalog_value *fields, *counts = NULL;
	int r = 0;

	if (found->filters == 0 || search->query->cursor != NULL || search->snippet == NULL)
		return 0;
	fields = catalog_map_new();
	for (int f = 0; r == 0 && f < CATALOG_INDEX_LEFT_OUT_FILTERS; f++) {
		uint64_t count;

		if ((found->filters >> f & 1) == 0)
			continue;
		r = catalog_index_left_out_count(search->txn, search->query, f, found, &count);
		catalog_map_count(&fields, catalog_index_left_out_name(f), count);
	}
	catalog_map_value(to, "left_out", catalog_map_close(&fields, &counts) == 0 ? counts : NULL);
	return r == 0 ? add_unplaced(search, found, to) : r;
}

static struct catalog_value *country_list(const char *codes)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t at = 0, len = strlen(codes); r == 0 && at + 2 <= len; at += 2)
		r = catalog_value_append(list, catalog_value_new_string_n(codes + at, 2));
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* The places and periods that were recognised in the query's text. */
static struct catalog_value *understood_list(const struct catalog_query *query,
					     const struct catalog_found *found)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < found->understood_count; i++) {
		const struct catalog_understood *item = &found->understood[i];
		struct catalog_value *fields = catalog_map_new();

		catalog_map_text(&fields, "kind", item->is_place ? "place" : "period");
		catalog_map_text_n(&fields, "text", query->text + item->start, item->len);
		if (item->is_place) {
			catalog_map_text(&fields, "code", item->code);
			catalog_map_value(&fields, "countries", country_list(item->countries));
			catalog_map_text(&fields, "name", item->name);
		}
		if (query->for_page && item->is_uncovered)
			catalog_map_bool(&fields, "uncovered", true);
		if (item->from > 0)
			catalog_map_count(&fields, "from", (uint64_t)item->from);
		if (item->to > 0)
			catalog_map_count(&fields, "to", (uint64_t)item->to);
		r = catalog_map_append(&fields, list);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* Corrections come from all members' words, and a query with OR or NOT can match without them. */
static bool has_foreign_word(const struct search *search, const char *meant)
{
	static const char signs[] = " \"()-:";
	char word[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];
	const struct catalog_query query = {
		.text = word, .scope = search->query->scope, .limit = 1};

	for (size_t len; *meant != '\0'; meant += len + strspn(meant + len, signs)) {
		struct catalog_hit hit;
		uint64_t total = 0;
		size_t count;

		len = strcspn(meant, signs);
		(void)snprintf(word, sizeof word, "%.*s", (int)len,
			       meant); /* the index cuts it too */
		if (strstr(search->query->text, word) == NULL &&
		    (catalog_index_search(search->txn, &query, &hit, &count, &total) != 0 ||
		     total == 0))
			return true;
	}
	return false;
}

/* The search has included the corrected words, but its full matches may all be of the typed ones.
 */
static bool finds_correction(const struct search *search, const struct catalog_found *found)
{
	struct catalog_query query = *search->query;
	struct catalog_hit hit;
	uint64_t total = 0;
	size_t count;

	if (query.scope != NULL && has_foreign_word(search, found->did_you_mean))
		return false;
	if (found->total == 0 || (found->count > 0 && found->hits[0].translated))
		return found->total > 0;
	query.text = found->did_you_mean;
	query.partial = CATALOG_QUERY_PARTIAL_NONE;
	query.sort = CATALOG_QUERY_BY_ENTRY;
	query.widen = NULL;
	query.cursor = NULL;
	query.offset = query.facets = 0;
	query.limit = 1;
	return catalog_index_search(search->txn, &query, &hit, &count, &total) == 0 && total > 0;
}

/* Add a spelling correction that has a full match, unless the typed words have translations. others
 * is NULL if the search did not translate. */
static void add_suggestion(const struct search *search, const struct catalog_found *found,
			   const struct node_translations *others, struct catalog_value **fields)
{
	const char *meant = found->did_you_mean;

	if (meant != NULL && (others == NULL || !node_translations_know(others, meant)) &&
	    finds_correction(search, found))
		catalog_map_text(fields, "did_you_mean", meant);
}

/* What is said of the answer as a whole, where there is something to say. */
static void add_remarks(const struct catalog_found *found, uint64_t unindexed,
			struct catalog_value **fields)
{
	if (found->cursor != NULL)
		catalog_map_text(fields, "cursor", found->cursor);
	catalog_map_optional(fields, "shortened", found->shortened);
	if (found->partial || unindexed > 0)
		catalog_map_value(fields, "partial", catalog_value_new_bool(true));
	if (unindexed > 0)
		catalog_map_count(fields, "index_missing", unindexed);
}

/* Add the second list: what translations find, of the question or of what was meant by it. */
static int add_others(struct search *search, struct node_translations *others,
		      const struct catalog_found *first, struct catalog_value **fields)
{
	struct catalog_value *list = catalog_value_new_list(), *value = NULL;
	struct catalog_found found = {0};
	struct catalog_buffer text = {0};
	struct catalog_value *own;
	int r = list == NULL ? -ENOMEM : node_translations_find(others, search->txn, first, &found);

	search->marks_partial = false;
	if (r == 0)
		r = node_translations_text(others, &text);
	if (r == 0) {
		node_snippet_free(search->snippet);
		search->snippet = NULL;
		r = node_snippet_new(search->options->store, (const char *)text.bytes,
				     &search->snippet);
	}
	for (size_t i = 0; i < found.count && r == 0; i++) {
		found.hits[i].translated = true;
		r = add_hit(search, &found.hits[i], list);
	}
	if (r == 0) {
		own = catalog_map_new();
		catalog_map_count(&own, "total", found.total);
		catalog_map_value(&own, "hits", list);
		list = NULL; /* taken */
		node_translations_searched(others, &own);
		if (others->meant != NULL)
			catalog_map_text(&own, "did_you_mean", others->meant);
		if (others->left_out != NULL)
			catalog_map_text(&own, "left_out", others->left_out);
		r = catalog_map_close(&own, &value);
	}
	if (r == 0)
		catalog_map_value(fields, "others", value);
	catalog_value_free(list);
	catalog_buffer_close(&text);
	catalog_index_found_close(&found);
	return r == -ENODATA ? 0 : r;
}

/* On the last page of close matches, count the matches that partial=all would add.  This may change
 * the translations. */
static int add_weaker(const struct search *search, struct node_translations *others,
		      const struct catalog_found *found, struct catalog_value **fields)
{
	uint64_t matches = found->matches, shown = found->total + found->more - found->similar;
	struct catalog_query query = *search->query;
	struct catalog_found counted = {0};
	const char *why;
	int r = 0;

	if (!query.for_page || query.partial != CATALOG_QUERY_PARTIAL_CLOSE ||
	    !catalog_index_wants_set(&query) || found->cursor != NULL)
		return 0;
	if (!found->has_matches) {
		if (!node_translations_narrow(others, &query))
			query.widen = NULL;
		query.partial = CATALOG_QUERY_PARTIAL_BY_ORDER;
		query.sort = CATALOG_QUERY_BY_ENTRY; /* the cheapest */
		query.cursor = NULL;
		query.gather = query.explain = false;
		query.offset = query.facets = 0;
		query.limit = 1;
		r = catalog_index_find(search->txn, &query, &counted, &why);
		matches = counted.total + counted.more;
		catalog_index_found_close(&counted);
	}
	catalog_map_count(fields, "weaker", matches > shown ? matches - shown : 0);
	return r;
}

static int write_answer(struct search *search, struct node_search_semantic *semantic,
			struct node_translations *others, struct catalog_found *found,
			struct catalog_value **ret_answer)
{
	const struct catalog_query *query = search->query;
	struct catalog_value *fields, *list = catalog_value_new_list();
	uint64_t unindexed = 0;
	int r = list == NULL ? -ENOMEM : catalog_index_later_count(search->txn, &unindexed);

	for (size_t i = 0; i < found->count && r == 0; i++)
		r = add_hit(search, &found->hits[i], list);
	if (r != 0) {
		catalog_value_free(list);
		return r;
	}
	fields = catalog_map_new();
	catalog_map_count(&fields, "total", found->total);
	if (found->more > 0)
		catalog_map_count(&fields, "more", found->more);
	if (found->accidents > 0)
		catalog_map_count(&fields, "demoted", found->accidents);
	if (query->for_page && found->is_doubtful)
		catalog_map_bool(&fields, "doubtful", true);
	catalog_map_count(&fields, "offset", query->offset);
	catalog_map_value(&fields, "hits", list);
	r = add_left_out(search, found, &fields);
	catalog_map_value(&fields, "understood", understood_list(query, found));
	add_remarks(found, unindexed, &fields);
	node_search_semantic_report(semantic, found, &fields);
	add_suggestion(search, found, query->widen != NULL ? others : NULL, &fields);
	if (query->facets != 0)
		add_facets(search, found, &fields);
	if (query->widen != NULL)
		node_translations_searched(others, &fields);
	if (others->table != NULL && found->shortened == NULL &&
	    node_translations_skip_alternatives(query->text))
		catalog_map_text(&fields, "note", NODE_TRANSLATIONS_ALTERNATIVES);
	if (query->widen != NULL && query->for_page)
		catalog_map_text(&fields, "query_lang", search->query_lang);
	if (r == 0)
		r = add_others(search, others, found, &fields);
	if (r == 0)
		r = add_weaker(search, others, found, &fields);
	if (r == 0)
		return catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}

static int answer(const struct node_control_options *options, const struct catalog_value *request,
		  bool with_copies, struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *skip_labels = catalog_value_get(request, "skip_labels");
	struct search search = {.options = options,
				.skip_labels =
					skip_labels != NULL && catalog_value_bool(skip_labels),
				.skip_details = catalog_value_get_bool(request, "skip_details"),
				.lang = catalog_value_text(catalog_value_get(request, "lang"))};
	struct catalog_found found = {0};
	struct node_translations *others = NULL;
	struct node_search_query asked;
	struct node_search_semantic semantic;
	struct catalog_close_set set = {0};
	const char *why = "";
	int r;

	r = node_search_query_read(options, request, &asked, ret_error);
	asked.query.for_reader = !asked.query.rarest;
	if (r == 0)
		r = node_translations_new(options, request, &asked.query, &others, ret_error);
	/* Pages by offset must all have the order of the words. */
	asked.query.continues = !catalog_value_get_bool(request, "skip_tail") &&
				asked.query.partial != CATALOG_QUERY_PARTIAL_NONE &&
				!(catalog_index_wants_set(&asked.query) &&
				  catalog_value_get(request, "offset") != NULL);
	if (r == 0)
		r = node_search_semantic_init(options, request, &asked.query, &semantic, ret_error);
	if (r == 0)
		r = node_answer_begin(options, &search.txn, "search", ret_error);
	if (r != 0) {
		node_translations_free(others);
		return r;
	}
	asked.query.set = &set; /* add_left_out() counts within it */
	search.query = &asked.query;
	search.marks_partial = asked.query.for_reader;
	search.query_lang = others->widen.question.language;
	r = node_search_semantic_find(&semantic, search.txn, &found, &why);
	r = r == -ENODATA ? 0 : r; /* nothing to translate, and nothing else was asked for */
	if (found.shortened != NULL)
		asked.query.text = found.shortened;
	if (r == 0 && !catalog_value_get_bool(request, "titles"))
		r = node_snippet_new(options->store, asked.query.text, &search.snippet);
	if (r == 0 && with_copies)
		r = node_copies_new(search.txn, options->charter,
				    search.lang != NULL ? search.lang : "", &search.copies);
	if (r == 0)
		r = write_answer(&search, &semantic, others, &found, ret_answer);
	for (size_t i = 0; i < MEMBERS; i++)
		catalog_value_free(search.members[i].details);
	node_copies_free(search.copies);
	catalog_store_end(search.txn);
	node_translations_free(others);
	catalog_index_found_close(&found);
	catalog_close_set_close(&set);
	node_snippet_free(search.snippet);
	node_answer_room_close(&search.room);
	catalog_buffer_close(&search.line);
	return r == 0 ? 0 : node_search_failed(ret_error, r, why);
}

/* Finding copies reads other listings, so it is done only on request. */
int node_search_answer(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	const char *copies = catalog_value_text(catalog_value_get(request, "copies"));
	bool with_copies = copies != NULL && strcmp(copies, "no") != 0;

	if (with_copies && strcmp(copies, "yes") != 0)
		return node_error_set(ret_error, -EINVAL, "copies: \"%.40s\" is not one of yes, no",
				      copies);
	return answer(options, request, with_copies && options->scope == NULL, ret_answer,
		      ret_error);
}

int node_search_suggest(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *text = catalog_value_text(catalog_value_get(request, "text"));
	struct catalog_facet words = {0};
	struct catalog_value *fields;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "suggest", ret_error);

	if (r != 0)
		return r;
	r = catalog_index_suggest(txn, text != NULL ? text : "", &words);
	catalog_store_end(txn);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_value(&fields, "words", facet_values(NULL, 0, &words, "word"));
		r = catalog_map_close(&fields, ret_answer);
	}
	catalog_index_suggest_close(&words);
	return r == 0 ? 0 : node_search_failed(ret_error, r, "");
}

struct reindex {
	const struct catalog_charter *charter;
	bool begin, more;
	uint64_t done;
};

static int reindex_step(struct catalog_txn *txn, void *arg)
{
	struct reindex *reindex = arg;
	int r = reindex->begin ? catalog_index_rebuild_ask(txn) : 0;

	return r == 0 ? catalog_index_rebuild_step(txn, reindex->charter, &reindex->done,
						   &reindex->more)
		      : r;
}

int node_search_reindex(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const struct catalog_value *begin = catalog_value_get(request, "begin");
	struct reindex reindex = {.charter = options->charter,
				  .begin = begin != NULL && catalog_value_bool(begin)};
	struct catalog_value *fields;
	int r = catalog_store_write(options->store, reindex_step, &reindex);

	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_count(&fields, "done", reindex.done);
		catalog_map_bool(&fields, "more", reindex.more);
		r = catalog_map_close(&fields, ret_answer);
	}
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "reindex");
}
