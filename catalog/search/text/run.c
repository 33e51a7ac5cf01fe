#include "catalog/search/text/run.h"

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#define RUN_BYTES_MAX CATALOG_INDEX_RUN_BYTES_MAX

/* Whether words of c's script are found in a dictionary. */
static bool is_dense(UChar32 c)
{
	if (c < 0x0e00)
		return false;
	switch ((ULineBreak)u_getIntPropertyValue(c, UCHAR_LINE_BREAK)) {
	case U_LB_COMPLEX_CONTEXT:
	case U_LB_IDEOGRAPHIC:
	case U_LB_CONDITIONAL_JAPANESE_STARTER:
	case U_LB_NONSTARTER: return true;
	default: return false; /* an enum of ICU's that grows with Unicode */
	}
}

static bool is_hangul(UChar32 c)
{
	return c >= 0xac00 && c <= 0xd7a3;
}

/* Whether a byte is a letter or a digit of ASCII. */
static const bool plain[256] = {
	['0'] = 1, ['1'] = 1, ['2'] = 1, ['3'] = 1, ['4'] = 1, ['5'] = 1, ['6'] = 1, ['7'] = 1,
	['8'] = 1, ['9'] = 1, ['A'] = 1, ['B'] = 1, ['C'] = 1, ['D'] = 1, ['E'] = 1, ['F'] = 1,
	['G'] = 1, ['H'] = 1, ['I'] = 1, ['J'] = 1, ['K'] = 1, ['L'] = 1, ['M'] = 1, ['N'] = 1,
	['O'] = 1, ['P'] = 1, ['Q'] = 1, ['R'] = 1, ['S'] = 1, ['T'] = 1, ['U'] = 1, ['V'] = 1,
	['W'] = 1, ['X'] = 1, ['Y'] = 1, ['Z'] = 1, ['a'] = 1, ['b'] = 1, ['c'] = 1, ['d'] = 1,
	['e'] = 1, ['f'] = 1, ['g'] = 1, ['h'] = 1, ['i'] = 1, ['j'] = 1, ['k'] = 1, ['l'] = 1,
	['m'] = 1, ['n'] = 1, ['o'] = 1, ['p'] = 1, ['q'] = 1, ['r'] = 1, ['s'] = 1, ['t'] = 1,
	['u'] = 1, ['v'] = 1, ['w'] = 1, ['x'] = 1, ['y'] = 1, ['z'] = 1};

static bool is_of_word(UChar32 c)
{
	if (c < 0x80)
		return plain[c];
	return (U_GET_GC_MASK(c) & (U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK)) != 0 || c == 0x200d;
}

/* Whether one hyphen is all between two words: at text[i]. */
static bool is_hyphen(struct catalog_span text, size_t i)
{
	UChar32 c, next;

	if (i >= text.len || (text.bytes[i] != '-' && text.bytes[i] < 0x80))
		return false;
	U8_NEXT(text.bytes, i, text.len, c);
	if ((c != '-' && c != 0x2010 && c != 0x2011) || i >= text.len)
		return false;
	U8_NEXT(text.bytes, i, text.len, next);
	return next >= 0 && is_of_word(next) && !is_dense(next);
}

/* Whether the word at text[*i] is one letter, which *i is moved past. */
static bool is_letter(struct catalog_span text, size_t *i)
{
	UChar32 c, next = ' ';
	size_t after;

	U8_NEXT(text.bytes, *i, text.len, c);
	after = *i;
	if (after < text.len)
		U8_NEXT(text.bytes, after, text.len, next);
	return u_isalpha(c) && !is_dense(c) && (next < 0 || !is_of_word(next));
}

/* Whether the run text[start..end) is a letter of an abbreviation that goes on: "U.S.A.". */
static bool is_initial(struct catalog_span text, size_t start, size_t end)
{
	size_t next = end + 1;

	return next < text.len && text.bytes[end] == '.' && is_letter(text, &start) &&
	       is_letter(text, &next);
}

/* Where the run that begins at start ends; *ret_next is where to go on. */
static size_t find_end(struct catalog_span text, size_t start, struct catalog_index_run *run,
		       size_t *ret_next)
{
	size_t most = RUN_BYTES_MAX - U8_MAX_LENGTH, end = start, next;
	size_t stop = text.len - start < most ? text.len : start + most;

	*run = (struct catalog_index_run){.ascii = true};
	if (stop - start >= CATALOG_SCAN_BYTES) /* most are no more than that */
		end += catalog_index_run_plain(text.bytes + start);
	while (end < stop && plain[text.bytes[end]])
		end++;
	next = end;
	while (next < stop) {
		UChar32 c = text.bytes[next];

		if (c < 0x80) {
			next++;
			if (!plain[c])
				break;
			end = next;
			continue;
		}
		U8_NEXT(text.bytes, next, text.len, c);
		if (c < 0 || !is_of_word(c))
			break;
		run->ascii = false;
		run->dense = run->dense || is_dense(c);
		run->hangul = run->hangul || is_hangul(c);
		end = next;
	}
	*ret_next = next;
	return end;
}

size_t catalog_index_run_find(struct catalog_span text, size_t at,
			      struct catalog_index_run *ret_run)
{
	while (at < text.len) {
		size_t start = at, end;

		if (text.bytes[start] == ' ') {
			at++;
			continue;
		}
		end = find_end(text, start, ret_run, &at);
		if (end > start) {
			ret_run->bytes = (struct catalog_span){text.bytes + start, end - start};
			ret_run->joins = !ret_run->dense &&
					 (is_hyphen(text, end) || is_initial(text, start, end));
			return end;
		}
	}
	ret_run->bytes.len = 0;
	return at;
}
