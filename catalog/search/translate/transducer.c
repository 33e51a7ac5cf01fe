#include "catalog/search/translate/transducer.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/span.h"
#include "catalog/base/utf8.h"

#define TEXT_BYTES     CATALOG_WORDS_TABLE_TEXT_BYTES
#define FIELDS         4
#define CLASS_LEAST    20  /* parallel arcs that form a character class, as in [A-Z]+ */
#define DEPTH_MAX      160 /* arcs of a path */
#define STEPS_PER_LINE 256 /* far more than real dictionaries need */
#define PATTERN        "0123456789.:/@%&?=" /* occur in patterns, not in words */

struct arc {
	struct catalog_span sides[2]; /* input and output */
	uint32_t to, next;            /* next: 1 + the index of the state's next arc, or 0 */
};

struct state {
	uint32_t first; /* 1 + the index of its first arc, or 0 */
	uint32_t fan;   /* scratch: arcs that lead here from one state */
	bool is_final, is_on_path;
};

struct walk {
	struct arc *arcs;
	struct state *states;
	size_t lines;                  /* both arrays have room for one more than this */
	size_t arc_count, state_count; /* in the current section */
	uint64_t steps_left;
	char texts[2][TEXT_BYTES];
	catalog_words_entry_each each;
	void *arg;
};

/* The text of a symbol. "#" marks where a phrase is inflected. */
static struct catalog_span text_of(struct catalog_span symbol)
{
	if (catalog_span_is(symbol, "@_SPACE_@"))
		return (struct catalog_span){(const uint8_t *)" ", 1};
	if (catalog_span_is(symbol, "ε") || catalog_span_is(symbol, "@0@") ||
	    catalog_span_is(symbol, "#") || (symbol.len > 2 && symbol.bytes[0] == '<'))
		symbol.len = 0;
	return symbol;
}

/* Whether a pair is capitals that stand for themselves, as the pattern for Roman numerals spells.
 */
static bool is_numeral(const char *word, const char *translation)
{
	return word[strspn(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0' &&
	       strcmp(word, translation) == 0;
}

static int visit(struct walk *walk, uint32_t at, const size_t lens[2], unsigned depth)
{
	struct state *state = &walk->states[at];
	int r = 0;

	if (state->is_final && lens[0] > 0 && lens[1] > 0) {
		walk->texts[0][lens[0]] = walk->texts[1][lens[1]] = '\0';
		if (!is_numeral(walk->texts[0], walk->texts[1]))
			r = walk->each(walk->arg, walk->texts[0], walk->texts[1], 1);
	}
	state->is_on_path = true;
	for (uint32_t n = state->first; r == 0 && n != 0; n = walk->arcs[n - 1].next) {
		const struct arc *arc = &walk->arcs[n - 1];
		const size_t longer[2] = {lens[0] + arc->sides[0].len, lens[1] + arc->sides[1].len};

		if (walk->steps_left-- == 0)
			return -E2BIG;
		if (walk->states[arc->to].is_on_path || depth == DEPTH_MAX ||
		    longer[0] >= TEXT_BYTES || longer[1] >= TEXT_BYTES)
			continue;
		for (size_t i = 0; i < 2; i++)
			memcpy(walk->texts[i] + lens[i], arc->sides[i].bytes, arc->sides[i].len);
		r = visit(walk, arc->to, longer, depth + 1);
	}
	state->is_on_path = false;
	return r;
}

/* Unlink a state's character classes: patterns for abbreviations spell millions of words. */
static void drop_classes(struct walk *walk, struct state *state)
{
	for (uint32_t n = state->first; n != 0; n = walk->arcs[n - 1].next)
		walk->states[walk->arcs[n - 1].to].fan = 0;
	for (uint32_t n = state->first; n != 0; n = walk->arcs[n - 1].next)
		walk->states[walk->arcs[n - 1].to].fan += walk->arcs[n - 1].sides[0].len > 0;
	for (uint32_t *link = &state->first; *link != 0;) {
		struct arc *arc = &walk->arcs[*link - 1];

		if (walk->states[arc->to].fan >= CLASS_LEAST)
			*link = arc->next;
		else
			link = &arc->next;
	}
}

static int end_section(struct walk *walk)
{
	int r;

	for (size_t i = 0; i < walk->state_count; i++)
		drop_classes(walk, &walk->states[i]);
	r = visit(walk, 0, (const size_t[2]){0, 0}, 0);
	memset(walk->states, 0, walk->state_count * sizeof *walk->states);
	walk->arc_count = walk->state_count = 0;
	return r;
}

/* States are numbered from 0, and each has a line, so no number exceeds the number of lines. */
static bool read_state(struct walk *walk, struct catalog_span field, uint32_t *ret_state)
{
	size_t number = 0;

	for (size_t i = 0; i < field.len; i++) {
		if (field.bytes[i] < '0' || field.bytes[i] > '9')
			return false;
		number = number * 10 + (size_t)(field.bytes[i] - '0');
		if (number > walk->lines)
			return false;
	}
	if (number >= walk->state_count)
		walk->state_count = number + 1;
	*ret_state = (uint32_t)number;
	return field.len > 0;
}

static int read_line(struct walk *walk, struct catalog_span line)
{
	struct catalog_span fields[FIELDS];
	struct arc arc;
	size_t count = 0;
	uint32_t from;

	if (line.len == 0)
		return 0;
	if (catalog_span_is(line, "--"))
		return end_section(walk);
	for (size_t at = 0; at <= line.len && count < FIELDS; at += fields[count++].len + 1) {
		const uint8_t *start = line.bytes + at, *tab = memchr(start, '\t', line.len - at);

		fields[count] = (struct catalog_span){start, tab != NULL ? (size_t)(tab - start)
									 : line.len - at};
	}
	if (!read_state(walk, fields[0], &from))
		return -EBADMSG;
	if (count < FIELDS) {
		walk->states[from].is_final = true;
		return 0;
	}
	arc = (struct arc){.sides = {text_of(fields[2]), text_of(fields[3])},
			   .next = walk->states[from].first};
	if (!read_state(walk, fields[1], &arc.to))
		return -EBADMSG;
	for (size_t i = 0; i < 2; i++)
		if (arc.sides[i].len == 1 && strchr(PATTERN, arc.sides[i].bytes[0]) != NULL)
			return 0;
	walk->arcs[walk->arc_count++] = arc;
	walk->states[from].first = (uint32_t)walk->arc_count;
	return 0;
}

int catalog_words_transducer_read(struct catalog_span text, catalog_words_entry_each each,
				  void *arg)
{
	struct walk walk = {.each = each, .arg = arg, .lines = 1};
	int r;

	if (text.len > CATALOG_WORDS_TRANSDUCER_BYTES_MAX)
		return -E2BIG;
	if (text.len == 0)
		return 0;
	if (memchr(text.bytes, '\0', text.len) != NULL ||
	    catalog_utf8_check((const char *)text.bytes, text.len) != 0)
		return -EBADMSG;
	for (size_t i = 0; i < text.len; i++)
		walk.lines += text.bytes[i] == '\n';
	walk.steps_left = (uint64_t)walk.lines * STEPS_PER_LINE;
	walk.arcs = calloc(walk.lines + 1, sizeof *walk.arcs);
	walk.states = calloc(walk.lines + 1, sizeof *walk.states);
	r = walk.arcs != NULL && walk.states != NULL ? 0 : -ENOMEM;
	for (size_t at = 0, len; r == 0 && at < text.len; at += len + 1) {
		const uint8_t *start = text.bytes + at, *end = memchr(start, '\n', text.len - at);

		len = end != NULL ? (size_t)(end - start) : text.len - at;
		r = read_line(&walk, (struct catalog_span){start, len});
	}
	if (r == 0)
		r = end_section(&walk);
	free(walk.arcs);
	free(walk.states);
	return r;
}
