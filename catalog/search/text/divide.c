/* catalog/search/text/divide.c - Chinese is divided alike in both its scripts: by the words that
 * the dictionary has in the traditional one, which are more.  Else who asks in simplified
 * characters would miss half of what is written in the others. */
#include "catalog/search/text/divide.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/ubrk.h>

#include "catalog/search/text/letter.h"
#include "catalog/search/text/run.h"
#include "catalog/vocabulary/memo.h"

#define KANA_FIRST 0x3041
#define KANA_END   0x3100
#define SHORT_MAX  64 /* units of a run whose words are remembered */

struct catalog_index_divide {
	UBreakIterator *breaker;
	UChar run[CATALOG_INDEX_RUN_BYTES_MAX];       /* at hand */
	uint16_t usual[CATALOG_INDEX_LETTER_CHINESE]; /* see catalog_index_letter_fill() */
	/* Names of offices and of columns come over and over.  Of each short run, a bit for the
	 * last unit of each word. */
	struct catalog_memo recent;
	uint64_t ends[CATALOG_MEMO_COUNT];
	bool is_short; /* the one at hand */
	uint64_t left; /* of its ends */
};

int catalog_index_divide_new(struct catalog_index_divide **ret_divide)
{
	struct catalog_index_divide *divide = calloc(1, sizeof *divide);
	UErrorCode status = U_ZERO_ERROR;

	if (divide == NULL)
		return -ENOMEM;
	divide->breaker = ubrk_open(UBRK_WORD, "", NULL, 0, &status);
	if (U_FAILURE(status)) {
		free(divide);
		return -ENOMEM; /* ICU's data is linked in: nothing else can fail */
	}
	catalog_index_letter_fill(divide->usual);
	*ret_divide = divide;
	return 0;
}

void catalog_index_divide_free(struct catalog_index_divide *divide)
{
	if (divide != NULL)
		ubrk_close(divide->breaker);
	free(divide);
}

static int give_to_icu(struct catalog_index_divide *divide, const uint16_t *units, int32_t count)
{
	UErrorCode status = U_ZERO_ERROR;
	bool kana = false;

	assert(count <= CATALOG_INDEX_RUN_BYTES_MAX);
	for (int32_t i = 0; i < count; i++) {
		size_t place = (size_t)units[i] - CATALOG_INDEX_LETTER_FIRST;

		kana = kana || (units[i] >= KANA_FIRST && units[i] < KANA_END);
		divide->run[i] =
			place < CATALOG_INDEX_LETTER_CHINESE ? divide->usual[place] : units[i];
	}
	if (kana) /* Japanese has characters of its own */
		memcpy(divide->run, units, (size_t)count * sizeof *units);
	ubrk_setText(divide->breaker, divide->run, count, &status);
	if (U_FAILURE(status))
		return -ENOMEM;
	(void)ubrk_first(divide->breaker); /* 0 */
	return 0;
}

int catalog_index_divide_begin(struct catalog_index_divide *divide, const uint16_t *units,
			       int32_t count)
{
	size_t number;
	int r = 0;

	divide->is_short = count > 0 && count <= SHORT_MAX;
	if (!divide->is_short)
		return give_to_icu(divide, units, count);
	if (!catalog_memo_find(&divide->recent, (const char *)units, (size_t)count * sizeof *units,
			       &number))
		divide->ends[number] = 0;
	if (divide->ends[number] == 0 && (r = give_to_icu(divide, units, count)) == 0)
		for (int32_t end; (end = ubrk_next(divide->breaker)) != UBRK_DONE;)
			divide->ends[number] |= UINT64_C(1) << (end - 1);
	divide->left = divide->ends[number];
	return r;
}

int32_t catalog_index_divide_next(struct catalog_index_divide *divide)
{
	int32_t end;

	if (divide->is_short) {
		end = divide->left == 0 ? -1 : 1 + __builtin_ctzll(divide->left);
		divide->left &= divide->left - 1;
		return end;
	}
	end = ubrk_next(divide->breaker);
	return end == UBRK_DONE ? -1 : end;
}
