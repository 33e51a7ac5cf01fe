#include "catalog/search/query/compound.h"

#include <errno.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/base/text.h"
#include "catalog/search/index/ending.h"
#include "catalog/search/query/spell.h"

#define WORD_LEAST 4       /* minimum length of a query word */
#define SURE       6       /* a prefix or suffix of this many characters is unlikely to be chance */
#define REST_LEAST 4       /* minimum length after the word; before it, one fewer suffices */
#define WORDS_MAX  12      /* most frequent compounds kept for each side */
#define FEW        10      /* a compound in this many listings is not split */
#define PARTS_MAX  4       /* a word and its stems */
#define CUT_MAX    48      /* stems tried for a word that loses more of its ending in compounds */
#define LONG       "tatat" /* padding that lets a stemmer remove any ending */
#define TERMS_MAX  500     /* examined per segment */

struct search {
	struct catalog_cursor *cursor;
	struct catalog_index_reader reader; /* reused, with its memory, by successive scans */
	struct catalog_index_text *text;
	const struct catalog_index_state *state;
	struct catalog_index_plan *plan;
	uint32_t languages;
	size_t rest;                 /* minimum length of the rest of a compound */
	size_t joints;               /* how many joints may precede the rest of a compound */
	bool typed;                  /* the words are the user's, not translations */
	const char *const *partners; /* see catalog_index_compound_add_of(); or NULL */
	uint8_t asked, forms; /* bit masks of joints: tested for this part; found to inflect it */
	struct catalog_index_spelled words[CUT_MAX]; /* the most frequent first */
	size_t count, most;
};

/* --- index lookups ------------------------------------------------------------------------ */

static int each_form(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct search *search = arg;
	struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];

	for (size_t s = search->state->count; s > 0 && form != CATALOG_INDEX_TEXT_PART; s--) {
		int r = catalog_index_terms_find_forms(
			search->cursor, search->state->segments[s - 1].id, word, lists);

		if (r != 0 || lists[0].count > 0 || lists[1].count > 0)
			return r != 0 ? r : 1;
	}
	return 0;
}

/* Whether some listing has a word in any of its forms.  Returns 0, -ENOMEM, -EIO. */
static int is_word(struct search *search, struct catalog_span word, bool *ret_is)
{
	int r = catalog_index_text_words(search->text, word, search->languages, each_form, search);

	*ret_is = r == 1;
	return r < 0 ? r : 0;
}

/* Linking elements in compounds, like the "s" of "Belastungsgrenze".  All are tried at the end of
 * the first part.  "er" is not tried at the start of the rest, where it usually makes another word
 * ("Schüler"). */
static const char *const joints[] = {"", "s", "es", "n", "en", "e", "er"};
#define JOINTS       (sizeof joints / sizeof *joints)
#define JOINTS_REST  (JOINTS - 1)
#define JOINTS_SURE  2 /* joints accepted without a test for a typed word */
#define JOINED_LEAST 3 /* minimum bytes in a joined part */

/* Whether the first part of a compound is a word, with or without a joint.  If so, *part is set to
 * that word. */
static int is_first(struct search *search, struct catalog_span *part, bool *ret_is)
{
	int r = 0;

	*ret_is = false;
	for (size_t i = 0; r == 0 && !*ret_is && i < JOINTS; i++) {
		size_t len = strlen(joints[i]);
		struct catalog_span first = {part->bytes, part->len - len};

		if (part->len < len + JOINED_LEAST ||
		    memcmp(part->bytes + first.len, joints[i], len) != 0)
			continue;
		r = is_word(search, first, ret_is);
		if (*ret_is)
			*part = first;
	}
	return r;
}

struct form {
	struct catalog_span of;
	bool is;
};

static int each_form_of(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct form *wanted = arg;

	wanted->is = wanted->is || (form == CATALOG_INDEX_TEXT_STEM && word.len == wanted->of.len &&
				    memcmp(word.bytes, wanted->of.bytes, word.len) == 0);
	return 0;
}

/* Whether a part plus the nth joint is an inflection of it, as "Hunde" is of "Hund".  The result is
 * cached. */
static int is_form(struct search *search, struct catalog_span part, size_t nth, bool *ret_is)
{
	uint8_t bit = (uint8_t)(1u << nth);
	struct form form = {part, false};
	int r;

	if ((search->asked & bit) == 0) {
		r = catalog_index_text_words(
			search->text,
			(struct catalog_span){part.bytes, part.len + strlen(joints[nth])},
			search->languages, each_form_of, &form);
		if (r != 0)
			return r;
		search->asked |= bit;
		search->forms |= form.is ? bit : 0;
	}
	*ret_is = (search->forms & bit) != 0;
	return 0;
}

/* Whether the rest of a compound, after a joint, is a word: "steuer" in "Hundesteuer".  For a typed
 * word, the part plus the joint must be an inflection of it, unless the joint is "" or "s". */
static int is_rest(struct search *search, struct catalog_span part, struct catalog_span rest,
		   bool *ret_is)
{
	int r = 0;

	*ret_is = false;
	for (size_t i = 0; r == 0 && !*ret_is && i < search->joints; i++) {
		size_t len = strlen(joints[i]);
		bool joins = !search->typed || i < JOINTS_SURE;

		if (rest.len < len + JOINED_LEAST || memcmp(rest.bytes, joints[i], len) != 0)
			continue;
		if (!joins)
			r = is_form(search, part, i, &joins);
		if (r == 0 && joins)
			r = is_word(search, (struct catalog_span){rest.bytes + len, rest.len - len},
				    ret_is);
	}
	return r;
}

static void keep(struct search *search, const struct catalog_index_spelled *word)
{
	size_t at = 0;

	while (at < search->count && (search->words[at].len != word->len ||
				      memcmp(search->words[at].bytes, word->bytes, word->len) != 0))
		at++;
	if (at == search->count) {
		if (search->count < search->most)
			search->count++;
		else if (search->words[--at].count >= word->count)
			return;
		search->words[at] = *word;
	} else {
		search->words[at].count += word->count;
	}
	for (; at > 0 && search->words[at].count > search->words[at - 1].count; at--) {
		struct catalog_index_spelled other = search->words[at];

		search->words[at] = search->words[at - 1];
		search->words[at - 1] = other;
	}
}

/* Keep a segment's compounds that begin with part, or that end with it if it is a reversed term. */
static int scan(struct search *search, uint32_t segment, struct catalog_span part)
{
	bool ending = part.bytes[0] == CATALOG_INDEX_TERMS_ENDING;
	struct catalog_index_reader *reader = &search->reader;
	int r = catalog_index_terms_begin(search->cursor, reader, segment, part, CATALOG_INDEX_AT);

	for (unsigned n = 0; r == 0 && n < TERMS_MAX;
	     n++, r = catalog_index_terms_next(search->cursor, reader)) {
		struct catalog_index_spelled word = {.count = reader->list.count};
		size_t more = ending ? 0 : 1; /* the form byte */

		if (reader->term_len < part.len || memcmp(reader->term, part.bytes, part.len) != 0)
			break;
		if (reader->term_len - more > part.len + CATALOG_INDEX_TEXT_WORD_BYTES_MAX ||
		    reader->term_len < part.len + more + search->rest - ending ||
		    (!ending && reader->term[reader->term_len - 1] != CATALOG_INDEX_TEXT_WORD))
			continue;
		word.len = reader->term_len - more - ending;
		if (word.len > sizeof word.bytes)
			continue;
		if (ending)
			catalog_index_ending_reverse(
				(struct catalog_span){reader->term + 1, word.len}, word.bytes);
		else
			memcpy(word.bytes, reader->term, word.len);
		keep(search, &word);
	}
	return r == -ENOENT ? 0 : r;
}

/* --- words within compounds --------------------------------------------------------------- */

/* Whether the first part of a compound is a partner, perhaps with a joint. */
static bool is_partner(const struct search *search, struct catalog_span first)
{
	for (const char *const *at = search->partners; at != NULL && *at != NULL; at++) {
		size_t len = strlen(*at);

		if (len < WORD_LEAST || len > first.len || memcmp(first.bytes, *at, len) != 0)
			continue;
		for (size_t i = 0; i < JOINTS; i++)
			if (len + strlen(joints[i]) == first.len &&
			    memcmp(first.bytes + len, joints[i], first.len - len) == 0)
				return true;
	}
	return false;
}

/* Whether a candidate is a real compound.  If part is short, the remainder must also be a word. */
static int is_compound(struct search *search, const struct catalog_index_spelled *word,
		       struct catalog_span part, bool ending, bool *ret_is)
{
	struct catalog_span rest = {word->bytes, word->len - part.len};

	*ret_is = true;
	if (catalog_text_characters(part.bytes, part.len) >= SURE)
		return 0;
	if (ending)
		return is_partner(search, rest) ? 0 : is_first(search, &rest, ret_is);
	rest.bytes += part.len;
	return is_rest(search, (struct catalog_span){word->bytes, part.len}, rest, ret_is);
}

/* Replace the candidates with the most frequent compounds that begin or end with a part. */
static int gather(struct search *search, struct catalog_span part, bool ending, size_t most)
{
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];
	struct catalog_span sought = part;
	int r = 0;

	if (ending) {
		bytes[0] = CATALOG_INDEX_TERMS_ENDING;
		catalog_index_ending_reverse(part, bytes + 1);
		sought = (struct catalog_span){bytes, part.len + 1};
	}
	search->count = 0;
	search->most = most;
	search->asked = search->forms = 0;
	for (size_t s = 0; r == 0 && s < search->state->count; s++)
		r = scan(search, search->state->segments[s].id, sought);
	return r;
}

/* Add the compounds that were kept, which begin or end with a part. */
static int add_kept(struct search *search, struct catalog_index_leaf *leaf,
		    struct catalog_span part, bool ending, bool *ret_changed)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < search->count; i++) {
		const struct catalog_index_spelled *word = &search->words[i];
		size_t before = leaf->count;
		bool is = false;

		/* If the word never occurs alone, accept any word that contains it. */
		is = leaf->found == 0;
		if (!is)
			r = is_compound(search, word, part, ending, &is);
		if (r == 0 && is) {
			r = catalog_index_plan_add_term_of(
				search->plan, leaf, (struct catalog_span){word->bytes, word->len},
				CATALOG_INDEX_PLAN_COMPOUND,
				search->plan->asked == 0 && leaf->found == 0
					? CATALOG_INDEX_PLAN_ANYWHERE /* language unknown */
					: search->languages);
			/* If the word never occurs alone, its compounds determine its rarity. */
			if (r == 0 && leaf->count > before)
				search->plan->terms[leaf->first + before].is_compound =
					leaf->found > 0;
			*ret_changed = true;
		}
	}
	return r == -E2BIG ? 0 : r; /* the plan is full: omit the rest */
}

/* Add the compounds that begin or end with a word, or with its stem. */
static int add_compounds(struct search *search, struct catalog_index_leaf *leaf,
			 struct catalog_span part, bool ending, bool *ret_changed)
{
	int r = gather(search, part, ending, WORDS_MAX);

	return r == 0 ? add_kept(search, leaf, part, ending, ret_changed) : r;
}

static int each_shortest(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_span *shortest = arg;

	if (form == CATALOG_INDEX_TEXT_STEM && word.len < shortest->len &&
	    memcmp(word.bytes, shortest->bytes, word.len) == 0)
		shortest->len = word.len;
	return 0;
}

/* Stemmers remove more from long words than from short ones: "Messung" is its own stem, but the
 * stem of "Verkehrsmessung" ends in "mess", as does that of "Buchmesse".  So find such stems, and
 * add only their words that continue like the short stem. */
static int add_cut(struct search *search, struct catalog_index_leaf *leaf, struct catalog_span stem,
		   bool *ret_changed)
{
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + sizeof LONG] = LONG;
	struct catalog_span cut = {bytes, strlen(LONG) + stem.len};
	struct catalog_index_spelled longer[CUT_MAX];
	size_t count, lost, rest = search->rest;
	int r;

	memcpy(bytes + strlen(LONG), stem.bytes, stem.len);
	r = catalog_index_text_words(search->text, cut, search->languages, each_shortest, &cut);
	lost = strlen(LONG) + stem.len - cut.len;
	if (r != 0 || lost < JOINED_LEAST || lost + JOINED_LEAST > stem.len)
		return r;
	r = gather(search, (struct catalog_span){stem.bytes, stem.len - lost}, true, CUT_MAX);
	count = search->count;
	memcpy(longer, search->words, count * sizeof *longer);
	search->count = search->rest = 0;
	search->most = WORDS_MAX;
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_span begun = {bytes, longer[i].len + lost};

		memcpy(bytes, longer[i].bytes, longer[i].len);
		if (begun.len > CATALOG_INDEX_TEXT_WORD_BYTES_MAX)
			continue;
		memcpy(bytes + longer[i].len, stem.bytes + stem.len - lost, lost);
		for (size_t s = 0; r == 0 && s < search->state->count; s++)
			r = scan(search, search->state->segments[s].id, begun);
	}
	search->rest = rest;
	return r == 0 ? add_kept(search, leaf, stem, true, ret_changed) : r;
}

static int find_compounds(struct search *search, uint16_t nth, bool *ret_changed)
{
	struct catalog_index_leaf *leaf = &search->plan->leaves[nth];
	struct catalog_index_term parts[PARTS_MAX] = {search->plan->terms[leaf->first]};
	size_t count = 1;
	int r = 0;

	/* The stems that the word has in these languages. */
	for (size_t i = leaf->first + 1; i < leaf->first + leaf->count && count < PARTS_MAX; i++)
		if ((search->plan->terms[i].languages[1] & search->languages) != 0 &&
		    search->plan->terms[i].languages[1] != UINT32_MAX)
			parts[count++] = search->plan->terms[i];
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_span part = {parts[i].bytes, parts[i].len};

		if (catalog_text_characters(part.bytes, part.len) < WORD_LEAST)
			continue;
		/* "Kinder" is a form of "Kind", but "Schüler" is not one of "Schule", despite the
		 * stem. */
		search->joints = i == 0 ? JOINTS : JOINTS_REST;
		r = add_compounds(search, leaf, part, false, ret_changed);
		if (r == 0)
			r = add_compounds(search, leaf, part, true, ret_changed);
		if (r == 0)
			r = add_cut(search, leaf, part, ret_changed);
	}
	return r;
}

/* --- parts of a compound ------------------------------------------------------------------ */

/* Split an unknown compound after the longest known word that it begins with, even though the rest
 * is unknown too: "Krankenhausbett" is about a Krankenhaus. */
static int divide_unknown(struct search *search, uint16_t node, struct catalog_span word,
			  bool *ret_changed)
{
	for (size_t at = word.len - REST_LEAST; at >= SURE; at--) {
		struct catalog_span first = {word.bytes, at},
				    second = {word.bytes + at, word.len - at};
		bool is = false;
		int r = U8_IS_TRAIL(second.bytes[0]) ? 0 : is_first(search, &first, &is);

		if (r != 0)
			return r;
		if (!is || catalog_text_characters(first.bytes, first.len) < SURE)
			continue;
		*ret_changed = true;
		r = catalog_index_plan_add_parts(search->plan, search->text, node, first, second,
						 search->languages);
		return r == -E2BIG ? 0 : r;
	}
	return 0;
}

/* Also match the head of a compound, its last part, within other compounds: "Straßenbaum" finds
 * "Baumstandorte". */
static int widen_last(struct search *search, bool *ret_changed)
{
	struct catalog_index_leaf *last = &search->plan->leaves[search->plan->leaf_count - 1];
	const struct catalog_index_term part = search->plan->terms[last->first];
	size_t own = last->count;
	int r = 0;

	last->found = 1; /* non-zero, so that only real compounds count */
	search->joints = JOINTS_REST;
	for (int side = 0; r == 0 && side < 2; side++)
		r = add_compounds(search, last, (struct catalog_span){part.bytes, part.len},
				  side == 1, ret_changed);
	for (size_t i = last->first + own; i < last->first + last->count; i++)
		for (size_t f = 0; f < CATALOG_INDEX_TERMS_FORMS; f++)
			search->plan->terms[i].weights[f] *= CATALOG_INDEX_PLAN_COMPOUND;
	return r;
}

/* Split a compound into two words, as near to the middle as possible.  *ret_first excludes the
 * joint; its length is 0 if there is no such split. */
static int find_parts(struct search *search, struct catalog_span word,
		      struct catalog_span *ret_first, struct catalog_span *ret_second)
{
	size_t middle = word.len / 2;

	ret_first->len = 0;
	for (size_t off = 0; middle + off + REST_LEAST <= word.len; off++) {
		for (int side = 0; side < 2; side++) {
			size_t at = side == 0 ? middle + off : middle - off;
			struct catalog_span first = {word.bytes, at},
					    second = {word.bytes + at, word.len - at};
			bool is = false;
			int r;

			if (at < REST_LEAST || U8_IS_TRAIL(second.bytes[0]))
				continue;
			r = is_word(search, second, &is);
			if (r == 0 && is)
				r = is_first(search, &first, &is);
			if (r != 0)
				return r;
			if (!is)
				continue;
			*ret_first = first;
			*ret_second = second;
			return 0;
		}
	}
	return 0;
}

/* Split a compound into three words, as in "Solardachkataster", and return the first and the last,
 * which carry the most meaning. */
static int find_three(struct search *search, struct catalog_span word,
		      struct catalog_span *ret_first, struct catalog_span *ret_last)
{
	ret_first->len = 0;
	for (size_t at = word.len - REST_LEAST; at >= 2 * REST_LEAST; at--) {
		struct catalog_span rest = {word.bytes, at}, second,
				    last = {word.bytes + at, word.len - at};
		bool is = false;
		int r = U8_IS_TRAIL(last.bytes[0]) ? 0 : is_word(search, last, &is);

		if (r == 0 && is)
			r = find_parts(search, rest, ret_first, &second);
		if (r != 0)
			return r;
		if (ret_first->len == 0)
			continue;
		*ret_last = last;
		return 0;
	}
	return 0;
}

/* Let a rare compound also match listings that have its parts. */
static int divide(struct search *search, uint16_t node, bool *ret_changed)
{
	const struct catalog_index_leaf *leaf =
		&search->plan->leaves[search->plan->nodes[node].leaf];
	const struct catalog_index_term typed = search->plan->terms[leaf->first];
	struct catalog_span word = {typed.bytes, typed.len}, first = {word.bytes, 0}, last = first;
	size_t found = leaf->found;
	int r;

	if (found >= FEW ||
	    catalog_text_characters(word.bytes, word.len) < CATALOG_INDEX_ENDING_CHARACTERS_MIN)
		return 0;
	r = find_parts(search, word, &first, &last);
	if (r == 0 && first.len == 0 && found == 0)
		r = find_three(search, word, &first, &last);
	if (r != 0)
		return r;
	if (first.len == 0)
		return found > 0 ? 0 : divide_unknown(search, node, word, ret_changed);
	*ret_changed = true;
	r = catalog_index_plan_add_parts(search->plan, search->text, node, first, last,
					 search->languages);
	if (r == 0)
		r = widen_last(search, ret_changed);
	return r == -E2BIG ? 0 : r;
}

int catalog_index_compound_add(struct catalog_txn *txn, struct catalog_index_text *text,
			       const struct catalog_index_state *state,
			       struct catalog_index_plan *plan, uint32_t languages,
			       bool *ret_changed)
{
	struct search search = {.text = text,
				.state = state,
				.plan = plan,
				.languages = languages,
				.rest = REST_LEAST,
				.typed = true};
	uint16_t nodes = plan->node_count;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &search.cursor);

	*ret_changed = false;
	if (r != 0)
		return r;
	for (uint16_t n = 0; r == 0 && n < nodes; n++) {
		const struct catalog_index_node *node = &plan->nodes[n];
		const struct catalog_index_leaf *leaf;

		if (node->kind != CATALOG_INDEX_NODE_LEAF || node->optional)
			continue;
		leaf = &plan->leaves[node->leaf];
		if (leaf->kind != CATALOG_INDEX_LEAF_WORD || !leaf->scored || leaf->quoted ||
		    leaf->small || leaf->count == 0 || plan->terms[leaf->first].bytes[0] <= '9')
			continue;
		if (leaf->found > 0 && plan->asked != 0 && (plan->asked & languages) == 0)
			continue;
		r = find_compounds(&search, node->leaf, ret_changed);
		if (r == 0)
			r = divide(&search, n, ret_changed);
	}
	catalog_index_terms_end(&search.reader);
	catalog_store_cursor_close(search.cursor);
	return r;
}

int catalog_index_compound_add_of(struct catalog_txn *txn, struct catalog_index_text *text,
				  const struct catalog_index_state *state,
				  struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				  struct catalog_span word, uint32_t languages,
				  const char *const *partners)
{
	bool compounds = (languages & catalog_index_ending_languages()) != 0;
	struct search search = {.text = text,
				.state = state,
				.plan = plan,
				.languages = languages,
				.partners = partners,
				.rest = compounds ? REST_LEAST : 1,
				.joints = JOINTS_REST};
	bool changed;
	int r;

	if (catalog_text_characters(word.bytes, word.len) < WORD_LEAST)
		return 0;
	r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &search.cursor);
	if (r != 0)
		return r;
	r = add_compounds(&search, leaf, word, false, &changed);
	if (r == 0)
		r = add_compounds(&search, leaf, word, true, &changed);
	catalog_index_terms_end(&search.reader);
	catalog_store_cursor_close(search.cursor);
	return r;
}
