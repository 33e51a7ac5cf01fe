/* catalog/search/encoder/tokens.c - SentencePiece's unigram tokenizer.
 *
 * The text is normalised, and each word gets the prefix U+2581, written here as "_".  The word is
 * then split into the pieces with the highest total score (the Viterbi algorithm).  For example, if
 * "_rain" and "fall" have -9 each, and "_ra", "in" and "fall" have -22 in all, "rainfall" becomes
 * the first two.  A run of characters that have no piece becomes one unknown token.
 *
 * Unlike the publisher's tokenizer, this one reads "<s>" and the like as ordinary text.
 */
#include "catalog/search/encoder/tokens.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#define MARK            "\xe2\x96\x81"
#define MARK_LEN        (sizeof MARK - 1)
#define PIECE_BYTES_MAX 48
#define UNKNOWN_SCORE   (-30.0) /* about 10 below the rarest piece */
#define GROWTH_MAX      11      /* of UTF-8 under NFKC, for U+FDFA */
#define FULLWIDTH_TILDE 0xff5e  /* SentencePiece exempts it from NFKC */

/* The best way to split the start of a word, up to some byte. */
struct way {
	double score;
	uint32_t count;       /* of tokens; 0 if no way is known */
	uint32_t token, from; /* the last token, and its first byte */
};

/* These two follow SentencePiece's rule "nmt_nfkc".  NFKC converts the other kinds of spaces. */
static bool is_space(UChar c)
{
	return c == '\t' || c == '\n' || c == '\f' || c == '\r' || c == 0x1680 ||
	       (c >= 0x200b && c <= 0x200f) || c == 0x2028 || c == 0x2029 || c == 0x2581 ||
	       c == 0xfeff || c == 0xfffd;
}

static bool is_ignored(UChar c)
{
	return c < ' ' || c == 0x7f || c == 0x8f || c == 0x9f;
}

/* Write the normalised text and a NUL.  Each call of ICU does nothing after a failure. */
static int normalise(struct catalog_span text, int32_t room, char *ret_text)
{
	UChar given[CATALOG_ENCODER_TEXT_BYTES_MAX], *normal = calloc(room, sizeof *normal);
	USet *exposed = uset_open(0, 0x10ffff);
	UErrorCode status =
		normal != NULL && exposed != NULL ? U_ZERO_ERROR : U_MEMORY_ALLOCATION_ERROR;
	UNormalizer2 *nfkc;
	int32_t count = 0, kept = 0;

	if (exposed != NULL)
		uset_remove(exposed, FULLWIDTH_TILDE);
	nfkc = unorm2_openFiltered(unorm2_getNFKCInstance(&status), exposed, &status);
	u_strFromUTF8WithSub(given, CATALOG_ENCODER_TEXT_BYTES_MAX, &count,
			     (const char *)text.bytes, (int32_t)text.len, ' ', NULL, &status);
	for (int32_t i = 0; i < count; i++)
		if (is_space(given[i]))
			given[kept++] = ' ';
		else if (!is_ignored(given[i]))
			given[kept++] = given[i];
	count = unorm2_normalize(nfkc, given, kept, normal, room, &status);
	u_strToUTF8(ret_text, room, NULL, normal, count, &status);
	unorm2_close(nfkc);
	uset_close(exposed);
	free(normal);
	return status == U_ZERO_ERROR ? 0 : -ENOMEM;
}

static uint32_t next_character(struct catalog_span word, uint32_t at)
{
	do
		at++;
	while (at < word.len && U8_IS_TRAIL(word.bytes[at]));
	return at;
}

/* Consider the way to the byte `to` that ends with this token. */
static void offer(struct way *ways, uint32_t from, uint32_t to, uint32_t token, double score)
{
	struct way way = {ways[from].score + score, ways[from].count + 1, token, from};

	if (token == CATALOG_ENCODER_UNKNOWN && ways[from].token == token) {
		way.count--;
		way.from = ways[from].from;
	}
	if (ways[to].count == 0 || way.score > ways[to].score)
		ways[to] = way;
}

/* Append a word's tokens, but leave room for the end.  ways has room for word.len + 1. */
static void split(const struct catalog_encoder_model *model, struct catalog_span word,
		  struct way *ways, struct catalog_encoder_tokens *tokens)
{
	size_t before = tokens->count;

	memset(ways, 0, (word.len + 1) * sizeof *ways);
	for (uint32_t from = 0, next; from < word.len; from = next) {
		next = next_character(word, from);
		for (uint32_t to = next; to <= word.len && to - from <= PIECE_BYTES_MAX;
		     to = next_character(word, to)) {
			const struct catalog_span piece = {word.bytes + from, to - from};
			uint32_t token = model->slots[catalog_encoder_model_slot(model, piece)];

			if (token != 0)
				offer(ways, from, to, token, model->pieces[token].score);
			else if (to == next)
				offer(ways, from, to, CATALOG_ENCODER_UNKNOWN, UNKNOWN_SCORE);
		}
	}
	for (const struct way *way = &ways[word.len]; way != ways; way = &ways[way->from])
		if (before + way->count < CATALOG_ENCODER_TOKENS_MAX) {
			tokens->ids[before + way->count - 1] = way->token;
			tokens->count++;
		}
}

int catalog_encoder_tokens_of(const struct catalog_encoder_model *model, struct catalog_span text,
			      struct catalog_encoder_tokens *ret_tokens)
{
	size_t room = GROWTH_MAX * text.len + 1;
	char *normal, *word, *rest;
	struct way *ways;
	int r;

	if (text.len > CATALOG_ENCODER_TEXT_BYTES_MAX)
		return -E2BIG;
	normal = malloc(MARK_LEN + room);
	ways = malloc((MARK_LEN + room) * sizeof *ways);
	r = normal != NULL && ways != NULL ? normalise(text, (int32_t)room, normal + MARK_LEN)
					   : -ENOMEM;
	*ret_tokens = (struct catalog_encoder_tokens){1, {CATALOG_ENCODER_START}};
	for (word = r == 0 ? strtok_r(normal + MARK_LEN, " ", &rest) : NULL; word != NULL;
	     word = strtok_r(NULL, " ", &rest)) {
		word -= MARK_LEN; /* the mark overwrites the end of the previous word */
		memcpy(word, MARK, MARK_LEN);
		split(model, (struct catalog_span){(uint8_t *)word, strlen(word)}, ways,
		      ret_tokens);
	}
	ret_tokens->ids[ret_tokens->count++] = CATALOG_ENCODER_END;
	free(normal);
	free(ways);
	return r;
}
