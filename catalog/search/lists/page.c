/* catalog/search/lists/page.c - reads a page of terms.  Lookups spend most of their time skipping
 * entries, so common entries are measured from a few bytes at once, with the same bounds checks as
 * the others. */
#include "catalog/search/lists/page.h"

#include <endian.h>
#include <string.h>

#include "catalog/base/span.h"
#include "catalog/search/lists/little_endian.h"

#define SHORT CATALOG_INDEX_TERMS_SHORT

/* Read a varint, with a fast path for one or two bytes. */
static inline bool get_short(struct catalog_span *bytes, uint32_t *ret_n)
{
	const uint8_t *at = bytes->bytes;
	size_t len;

	if (bytes->len < 2 || (at[0] & at[1] & 0x80) != 0)
		return catalog_index_list_get_varint(bytes, ret_n);
	len = 1 + (at[0] >> 7);
	*ret_n = (at[0] & 0x7fu) | (len > 1 ? (uint32_t)at[1] << 7 : 0);
	bytes->bytes += len;
	bytes->len -= len;
	return true;
}

/* Take len bytes from the front of the page. */
static bool take(struct catalog_span *page, uint32_t len, struct catalog_span *ret_bytes)
{
	if (len > page->len)
		return false;
	*ret_bytes = (struct catalog_span){page->bytes, len};
	page->bytes += len;
	page->len -= len;
	return true;
}

/* Take the positions of a single posting. */
static bool take_placed(struct catalog_span *page, struct catalog_span *ret_positions)
{
	struct catalog_span left = *page;

	return catalog_index_positions_pass(&left, 1) &&
	       take(page, (uint32_t)(page->len - left.len), ret_positions);
}

/* The only posting of a term: slot, impact, fields, positions. */
static bool one_decode(struct catalog_span *page, bool placed, struct catalog_index_list *list)
{
	struct catalog_span left = *page;
	uint32_t slot;

	if (!get_short(&left, &slot) || left.len < 2)
		return false;
	list->fields = left.bytes[1];
	return take(page, (uint32_t)(page->len - left.len + 2), &list->body) &&
	       (!placed || take_placed(page, &list->positions));
}

/* Decode the posting list description in an entry. */
static bool list_decode(struct catalog_span *page, struct catalog_index_list *list)
{
	uint32_t tag, body, positions = 0;
	enum catalog_index_terms_form form;

	if (!get_short(page, &tag))
		return false;
	if (tag == 0) {
		*list = (struct catalog_index_list){.plain = true, .counted = true};
		return get_short(page, &list->count);
	}
	form = tag & ((1u << CATALOG_INDEX_TERMS_FORM_BITS) - 1);
	*list = (struct catalog_index_list){.count = tag >> CATALOG_INDEX_TERMS_FORM_BITS,
					    .plain = form == CATALOG_INDEX_TERMS_PLAIN,
					    .chunked = form == CATALOG_INDEX_TERMS_CHUNKS};
	if (form == CATALOG_INDEX_TERMS_PLAIN && list->count == 1) {
		struct catalog_span left = *page;

		return get_short(&left, &body) &&
		       take(page, (uint32_t)(page->len - left.len), &list->body);
	}
	if (form == CATALOG_INDEX_TERMS_PLAIN) {
		if (!get_short(page, &body))
			return false;
		list->chunked = body == 0;
		return body == 0 ? get_short(page, &list->id) : take(page, body, &list->body);
	}
	if (list->count == 1 && !list->chunked)
		return one_decode(page, form == CATALOG_INDEX_TERMS_PLACED, list);
	if (page->len == 0)
		return false;
	list->fields = *page->bytes++;
	page->len--;
	if (list->chunked)
		return get_short(page, &list->id);
	if (!get_short(page, &body) ||
	    (form == CATALOG_INDEX_TERMS_PLACED && !get_short(page, &positions)))
		return false;
	return take(page, body, &list->body) && take(page, positions, &list->positions);
}

static bool skip(struct catalog_span *page, uint32_t len)
{
	struct catalog_span skipped;

	return take(page, len, &skipped);
}

/* Skip the posting list description in an entry, with the same checks as list_decode(). */
static bool list_skip(struct catalog_span *page)
{
	uint32_t tag, number, positions = 0;
	enum catalog_index_terms_form form;
	struct catalog_span placed;

	if (!get_short(page, &tag))
		return false;
	if (tag == 0)
		return get_short(page, &number);
	form = tag & ((1u << CATALOG_INDEX_TERMS_FORM_BITS) - 1);
	if (form != CATALOG_INDEX_TERMS_PLAIN && form != CATALOG_INDEX_TERMS_CHUNKS &&
	    tag >> CATALOG_INDEX_TERMS_FORM_BITS == 1) /* the common case: a single posting */
		return get_short(page, &number) && skip(page, 2) &&
		       (form != CATALOG_INDEX_TERMS_PLACED || take_placed(page, &placed));
	if ((form != CATALOG_INDEX_TERMS_PLAIN && !skip(page, 1)) || !get_short(page, &number))
		return false;
	if (form == CATALOG_INDEX_TERMS_CHUNKS ||
	    (form == CATALOG_INDEX_TERMS_PLAIN && tag >> CATALOG_INDEX_TERMS_FORM_BITS == 1))
		return true; /* that was the list's id or the slot */
	if (form == CATALOG_INDEX_TERMS_PLAIN && number == 0)
		return get_short(page, &number);
	if (form == CATALOG_INDEX_TERMS_PLACED && !get_short(page, &positions))
		return false;
	return skip(page, number) && skip(page, positions);
}

/* The length of an entry's list description from its first eight bytes, or 0 if they are not
 * enough.  They suffice for an inline list with short varints, which is nearly always the case. */
static inline size_t list_len(uint64_t eight)
{
	enum catalog_index_terms_form form = eight & ((1u << CATALOG_INDEX_TERMS_FORM_BITS) - 1);
	bool placed = form == CATALOG_INDEX_TERMS_PLACED;
	bool is_one = (eight & 0xff) >> CATALOG_INDEX_TERMS_FORM_BITS == 1;
	uint64_t ends;
	size_t len;

	if ((eight & 0x80) != 0 || form == CATALOG_INDEX_TERMS_CHUNKS)
		return 0;
	if ((eight & 0xff) == 0) /* only a count */
		return (eight & 0x8000) != 0 ? 0 : 2;
	if (form == CATALOG_INDEX_TERMS_PLAIN && !is_one)
		/* A length and the list; length 0 means that it is stored elsewhere. */
		return (eight & 0x8000) != 0 || (eight & 0xff00) == 0 ? 0 : 2 + (eight >> 8 & 0xff);
	if (!is_one) { /* fields, lengths, the list */
		if ((eight & (placed ? 0x80800000 : 0x800000)) != 0)
			return 0;
		return 3 + (eight >> 16 & 0xff) + (placed ? 1 + (eight >> 24 & 0xff) : 0);
	}
	ends = ~eight & 0x80808000; /* last byte of the slot's varint */
	if (ends == 0)
		return 0;
	len = (form == CATALOG_INDEX_TERMS_PLAIN ? 1 : 3) + (size_t)__builtin_ctzll(ends) / 8;
	if (placed) {
		uint8_t head = (uint8_t)(eight >> 8 * len);

		if (len == sizeof eight || head == CATALOG_INDEX_POSITIONS_ANY)
			return 0;
		len += 1 + (head > CATALOG_INDEX_POSITIONS_SEVERAL
				    ? (size_t)head - CATALOG_INDEX_POSITIONS_SEVERAL
				    : 0);
	}
	return len;
}

/* An entry of a page.  Its term is a prefix shared with the previous term, plus a suffix. */
struct entry {
	uint32_t shared, suffix_len;
	const uint8_t *suffix, *list;
};

/* Read the lengths of the shared prefix and of the suffix. */
static bool take_front(struct catalog_span *page, uint32_t *ret_shared, uint32_t *ret_len)
{
	uint32_t more = 0;

	if (page->len == 0)
		return false;
	*ret_shared = page->bytes[0] >> 4;
	*ret_len = page->bytes[0] & 15;
	page->bytes++;
	page->len--;
	if (*ret_shared == SHORT) {
		if (!get_short(page, &more) || more > CATALOG_INDEX_TERMS_BYTES_MAX)
			return false;
		*ret_shared += more;
	}
	if (*ret_len == SHORT) {
		if (!get_short(page, &more) || more > CATALOG_INDEX_TERMS_BYTES_MAX)
			return false;
		*ret_len += more;
	}
	return true;
}

/* Read the entry at `at` without decoding its list.  Returns the start of the next entry, or NULL
 * if this one is corrupt. */
static __attribute__((noinline)) const uint8_t *pass_any(const uint8_t *at, const uint8_t *end,
							 struct entry *ret_entry)
{
	struct catalog_span left = {at, (size_t)(end - at)}, suffix;

	if (!take_front(&left, &ret_entry->shared, &ret_entry->suffix_len) ||
	    !take(&left, ret_entry->suffix_len, &suffix))
		return NULL;
	ret_entry->suffix = suffix.bytes;
	ret_entry->list = left.bytes;
	return list_skip(&left) ? left.bytes : NULL;
}

/* Fast path of pass_any().  Lookups spend most of their time here, so common entries need no
 * call. */
static inline const uint8_t *pass(const uint8_t *at, const uint8_t *end, struct entry *ret_entry)
{
	uint32_t shared = at[0] >> 4, suffix_len = at[0] & 15;
	const uint8_t *suffix = at + 1, *list;
	uint64_t eight;
	size_t len;

	if (suffix_len == SHORT || end - at < 2 + SHORT + (ptrdiff_t)sizeof eight)
		return pass_any(at, end, ret_entry);
	if (shared == SHORT) {
		if ((*suffix & 0x80) != 0)
			return pass_any(at, end, ret_entry);
		shared += *suffix++;
	}
	list = suffix + suffix_len;
	memcpy(&eight, list, sizeof eight);
	len = list_len(le64toh(eight));
	if (len == 0 || len > (size_t)(end - list))
		return pass_any(at, end, ret_entry);
	*ret_entry = (struct entry){shared, suffix_len, suffix, list};
	return list + len;
}

bool catalog_index_page_enter(struct catalog_span page, struct catalog_span target,
			      struct catalog_span *ret_entries)
{
	size_t count = page.len > 0 ? page.bytes[page.len - 1] : 0, low = 0, high = count,
	       start = 0;
	const uint8_t *places;

	if (page.len < 1 + 2 * count)
		return false;
	page.len -= 1 + 2 * count;
	places = page.bytes + page.len;
	for (size_t i = 0; i < count; i++) { /* the search would wait for each in turn */
		size_t at = catalog_index_little_endian_u16(places + 2 * i);

		if (at < page.len)
			__builtin_prefetch(page.bytes + at);
	}
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		size_t at = catalog_index_little_endian_u16(places + 2 * middle);
		struct catalog_span entry = {page.bytes + at, page.len - at}, term;
		uint32_t shared, len;

		if (at >= page.len || !take_front(&entry, &shared, &len) || shared != 0 ||
		    !take(&entry, len, &term))
			return false;
		if (catalog_span_compare(term, target) > 0) {
			high = middle;
		} else {
			low = middle + 1;
			start = at;
		}
	}
	*ret_entries = (struct catalog_span){page.bytes + start, page.len - start};
	return true;
}

bool catalog_index_page_next(struct catalog_span *page, uint8_t *term, size_t *len,
			     struct catalog_index_list *list)
{
	uint32_t shared, suffix;

	if (!take_front(page, &shared, &suffix) || shared > *len ||
	    suffix > CATALOG_INDEX_TERMS_BYTES_MAX - shared || suffix > page->len)
		return false;
	memcpy(term + shared, page->bytes, suffix);
	*len = shared + suffix;
	page->bytes += suffix;
	page->len -= suffix;
	return list_decode(page, list);
}

/* Comparing an entry's shared prefix length with `common`, the prefix that the previous term shares
 * with target, orders the entry.  Bytes are compared only if the two are equal. */
enum catalog_index_page_found catalog_index_page_find(struct catalog_span *page,
						      struct catalog_span target, size_t common,
						      struct catalog_span *ret_rest,
						      struct catalog_index_list *ret_list)
{
	const uint8_t *at = page->bytes, *end = at + page->len;
	struct catalog_span list;
	struct entry entry;

	while (at < end) {
		size_t same = 0, most;

		at = pass(at, end, &entry);
		if (at == NULL || entry.suffix_len > CATALOG_INDEX_TERMS_BYTES_MAX)
			return CATALOG_INDEX_PAGE_BAD;
		if (entry.shared == 0) /* may be a restart point */
			common = 0;
		if (entry.shared > common)
			continue;
		if (entry.shared < common)
			return CATALOG_INDEX_PAGE_BEYOND;
		most = target.len - common < entry.suffix_len ? target.len - common
							      : entry.suffix_len;
		while (same < most && entry.suffix[same] == target.bytes[common + same])
			same++;
		if (common + same == target.len) {
			list = (struct catalog_span){entry.list, (size_t)(end - entry.list)};
			if (!list_decode(&list, ret_list))
				return CATALOG_INDEX_PAGE_BAD;
			*ret_rest =
				(struct catalog_span){entry.suffix + same, entry.suffix_len - same};
			*page = (struct catalog_span){at, (size_t)(end - at)};
			return CATALOG_INDEX_PAGE_FOUND;
		}
		if (same < entry.suffix_len && entry.suffix[same] > target.bytes[common + same])
			return CATALOG_INDEX_PAGE_BEYOND;
		common += same;
	}
	return CATALOG_INDEX_PAGE_BEYOND;
}

bool catalog_index_page_skip_alike(struct catalog_span *page, struct catalog_span begun)
{
	const uint8_t *at = page->bytes, *end = at + page->len;

	while (at < end) {
		struct entry entry;
		const uint8_t *next = pass(at, end, &entry);

		if (next == NULL)
			return false;
		if (entry.shared < begun.len && (entry.shared > 0 || entry.suffix_len < begun.len ||
						 memcmp(entry.suffix, begun.bytes, begun.len) != 0))
			break;
		at = next;
	}
	*page = (struct catalog_span){at, (size_t)(end - at)};
	return true;
}

bool catalog_index_page_skip_to(struct catalog_span *page, struct catalog_span target,
				size_t *ret_shared)
{
	const uint8_t *at = page->bytes, *end = at + page->len;
	size_t common = 0;

	*ret_shared = 0;
	while (at < end) {
		struct entry entry;
		const uint8_t *next = pass(at, end, &entry);
		size_t same = 0;

		if (next == NULL || entry.shared > CATALOG_INDEX_TERMS_BYTES_MAX)
			return false;
		if (entry.shared == 0)
			common = 0;
		while (entry.shared == common && same < entry.suffix_len &&
		       common + same < target.len &&
		       entry.suffix[same] == target.bytes[common + same])
			same++;
		if (entry.shared < common ||
		    (entry.shared == common &&
		     (common + same == target.len ||
		      (same < entry.suffix_len &&
		       entry.suffix[same] > target.bytes[common + same])))) {
			*ret_shared = entry.shared;
			break;
		}
		common += same;
		at = next;
	}
	*page = (struct catalog_span){at, (size_t)(end - at)};
	return true;
}
