#include "catalog/search/index/bits.h"

#include <string.h>
#ifdef __x86_64__
#include <immintrin.h>
#endif

#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS
#define TOGETHER     16 /* words: eight bits each fill no byte */
#define HALF         32 /* a word's bits */

static_assert(WINDOW_WORDS % TOGETHER == 0, "a window is whole groups of words");
static_assert(TOGETHER * 8 <= UINT8_MAX, "so many bits are counted in a byte");

/* Two words, which need one instruction on most processors. */
typedef uint64_t pair __attribute__((vector_size(16), aligned(8), may_alias));

bool catalog_index_bits_are_none(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	pair any = {0};

	for (size_t i = 0; (any[0] | any[1]) == 0 && i < WINDOW_WORDS; i += TOGETHER)
#pragma GCC unroll 8
		for (size_t k = 0; k < TOGETHER; k += 2)
			any |= *(const pair *)(bits + i + k);
	return (any[0] | any[1]) == 0;
}

void catalog_index_bits_and(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			    const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS])
{
#pragma GCC unroll 8
	for (size_t i = 0; i < WINDOW_WORDS / 2; i++)
		((pair *)bits)[i] &= ((const pair *)others)[i];
}

void catalog_index_bits_or(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			   const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS])
{
#pragma GCC unroll 8
	for (size_t i = 0; i < WINDOW_WORDS / 2; i++)
		((pair *)bits)[i] |= ((const pair *)others)[i];
}

void catalog_index_bits_remove(uint64_t bits[restrict CATALOG_INDEX_LIST_WINDOW_WORDS],
			       const uint64_t others[restrict CATALOG_INDEX_LIST_WINDOW_WORDS])
{
#pragma GCC unroll 8
	for (size_t i = 0; i < WINDOW_WORDS / 2; i++)
		((pair *)bits)[i] &= ~((const pair *)others)[i];
}

void catalog_index_bits_keep_first(uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS], uint32_t slots)
{
	for (uint32_t i = slots / 64; i < WINDOW_WORDS; i++)
		bits[i] = i * 64 >= slots ? 0 : bits[i] & ((UINT64_C(1) << slots % 64) - 1);
}

#ifdef __x86_64__
__attribute__((target("popcnt"))) static uint64_t count_natively(const uint64_t bits[WINDOW_WORDS])
{
	uint64_t count = 0;

#pragma GCC unroll 8
	for (size_t i = 0; i < WINDOW_WORDS; i++)
		count += (uint64_t)__builtin_popcountll(bits[i]);
	return count;
}
#endif

/* Without an instruction for it, the bits are counted within the bytes of several words, whose sums
 * are then added up once. */
uint64_t catalog_index_bits_count(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	static const uint64_t evens = UINT64_C(0x00ff00ff00ff00ff);
	uint64_t count = 0;

#ifdef __x86_64__
	if (__builtin_cpu_supports("popcnt"))
		return count_natively(bits);
#endif
	for (size_t i = 0; i < WINDOW_WORDS; i += TOGETHER) {
		uint64_t bytes = 0;

		for (size_t k = i; k < i + TOGETHER; k++) {
			uint64_t n = bits[k];

			n -= n >> 1 & UINT64_C(0x5555555555555555);
			n = (n & UINT64_C(0x3333333333333333)) +
			    (n >> 2 & UINT64_C(0x3333333333333333));
			bytes += (n + (n >> 4)) & UINT64_C(0x0f0f0f0f0f0f0f0f);
		}
		bytes = (bytes & evens) + (bytes >> 8 & evens);
		count += bytes * UINT64_C(0x0001000100010001) >> 48;
	}
	return count;
}

/* Most words have none, one or two bits, and nothing foresees how many: so two are written for each
 * word, and those that are not there written over. */
static size_t list_word(uint64_t left, size_t first, uint16_t *ret_set)
{
	static const uint64_t last = UINT64_C(1) << 63; /* for a word without bits */
	size_t count;

	if (left == UINT64_MAX) {
		typedef uint16_t eight __attribute__((vector_size(16)));
		eight slots = (eight){0, 1, 2, 3, 4, 5, 6, 7} + (uint16_t)first;

		for (count = 0; count < 64; count += 8, slots += 8)
			memcpy(ret_set + count, &slots, sizeof slots);
		return count;
	}
	ret_set[0] = (uint16_t)(first + (size_t)__builtin_ctzll(left | last));
	count = left != 0;
	left &= left - 1;
	ret_set[count] = (uint16_t)(first + (size_t)__builtin_ctzll(left | last));
	count += left != 0;
	for (left &= left - 1; left != 0; left &= left - 1)
		ret_set[count++] = (uint16_t)(first + (size_t)__builtin_ctzll(left));
	return count;
}

#ifdef __x86_64__
/* Half a word at once, where the processor can: the numbers of 32 slots, without those that are not
 * set.  All 32 places are written, of which there are never fewer left than bits.  Words without
 * any are passed over eight at a time. */
__attribute__((target("avx512bw,avx512vbmi2,popcnt"))) static size_t
list_window(const uint64_t bits[WINDOW_WORDS], uint16_t ret_set[CATALOG_INDEX_LIST_WINDOW])
{
	static const uint16_t first[HALF] = {0,  1,  2,  3,  4,  5,  6,  7,  8,  9,  10,
					     11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21,
					     22, 23, 24, 25, 26, 27, 28, 29, 30, 31};
	const __m512i slots = _mm512_loadu_si512(first);
	size_t count = 0;

	for (size_t i = 0; i < WINDOW_WORDS; i += 8) {
		__m512i words = _mm512_loadu_si512(bits + i);
		unsigned left = _mm512_test_epi64_mask(words, words);

		for (; left != 0; left &= left - 1) {
			size_t word = i + (size_t)__builtin_ctz(left);

			for (size_t half = 0; half < 2; half++) {
				__mmask32 set = (__mmask32)(bits[word] >> half * HALF);
				short start = (short)(word * 64 + half * HALF);

				_mm512_storeu_si512(
					ret_set + count,
					_mm512_maskz_compress_epi16(
						set,
						_mm512_add_epi16(slots, _mm512_set1_epi16(start))));
				count += (size_t)__builtin_popcount(set);
			}
		}
	}
	return count;
}

static bool can_list_window(void)
{
	return __builtin_cpu_supports("avx512bw") && __builtin_cpu_supports("avx512vbmi2");
}
#endif

bool catalog_index_bits_list(const uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS], size_t most,
			     uint16_t *ret_set, size_t *ret_count)
{
	uint16_t own[64]; /* of a word for which there may be no room */
	uint16_t used[WINDOW_WORDS];
	size_t count = 0, used_count = 0;

#ifdef __x86_64__
	if (most >= CATALOG_INDEX_LIST_WINDOW && can_list_window()) {
		*ret_count = list_window(bits, ret_set);
		return true;
	}
#endif
	if (catalog_index_bits_are_none(bits)) {
		*ret_count = 0;
		return true;
	}
	/* Most windows are sparse, so first find the words with bits, without a branch. */
#pragma GCC unroll 8
	for (size_t i = 0; i < WINDOW_WORDS; i++) {
		used[used_count] = (uint16_t)i;
		used_count += bits[i] != 0;
	}
	for (size_t k = 0; k < used_count; k++) {
		size_t i = used[k];
		bool has_room = count + 64 <= most;
		size_t more = list_word(bits[i], i * 64, has_room ? ret_set + count : own);

		if (!has_room && more > most - count)
			return false;
		if (!has_room)
			memcpy(ret_set + count, own, more * sizeof *own);
		count += more;
	}
	*ret_count = count;
	return true;
}
