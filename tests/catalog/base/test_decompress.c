/* Every format: damage or truncation at any byte is reported, or leaves the content intact. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include <bzlib.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>

#include "catalog/base/decompress.h"

#define TEXT       "id,title\nw,Wells\nr,Rivers\nl,Lakes and rivers and wells\n"
#define ROOM_BYTES 4096
#define FORMATS    (CATALOG_DECOMPRESS_ZSTD + 1)

static size_t zlib_compress(int window_bits, struct catalog_span text, uint8_t *to)
{
	z_stream z = {.next_in = (Bytef *)(uintptr_t)text.bytes,
		      .avail_in = (uInt)text.len,
		      .next_out = to,
		      .avail_out = ROOM_BYTES};

	assert_int_equal(deflateInit2(&z, 6, Z_DEFLATED, window_bits, 8, Z_DEFAULT_STRATEGY), Z_OK);
	assert_int_equal(deflate(&z, Z_FINISH), Z_STREAM_END);
	assert_int_equal(deflateEnd(&z), Z_OK);
	return z.total_out;
}

/* Write one member with a checksum.  Returns its length. */
static size_t pack(int format, struct catalog_span text, uint8_t *to)
{
	unsigned bzip2_len = ROOM_BYTES;
	ZSTD_CCtx *zstd;
	size_t len = 0;

	switch (format) {
	case CATALOG_DECOMPRESS_GZIP: return zlib_compress(MAX_WBITS + 16, text, to);
	case CATALOG_DECOMPRESS_DEFLATE: return zlib_compress(MAX_WBITS, text, to);
	case CATALOG_DECOMPRESS_BZIP2:
		assert_int_equal(BZ2_bzBuffToBuffCompress((char *)to, &bzip2_len,
							  (char *)(uintptr_t)text.bytes,
							  (unsigned)text.len, 1, 0, 0),
				 BZ_OK);
		return bzip2_len;
	case CATALOG_DECOMPRESS_XZ:
		assert_int_equal(lzma_easy_buffer_encode(0, LZMA_CHECK_CRC32, NULL, text.bytes,
							 text.len, to, &len, ROOM_BYTES),
				 LZMA_OK);
		return len;
	default:
		zstd = ZSTD_createCCtx();
		assert_false(ZSTD_isError(ZSTD_CCtx_setParameter(zstd, ZSTD_c_checksumFlag, 1)));
		len = ZSTD_compress2(zstd, to, ROOM_BYTES, text.bytes, text.len);
		assert_false(ZSTD_isError(len));
		ZSTD_freeCCtx(zstd);
		return len;
	}
}

static struct catalog_span span(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static int collect(void *arg, const void *bytes, size_t len)
{
	return catalog_buffer_append(arg, bytes, len);
}

/* Decompress in pieces of piece_len.  On success the output must be expected. */
static int unpack(int format, const uint8_t *bytes, size_t len, size_t piece_len,
		  struct catalog_span expected)
{
	struct catalog_buffer output = {0};
	struct catalog_decompress *stream = NULL;
	int r = catalog_decompress_new((enum catalog_decompress_format)format, &stream, collect,
				       &output);

	for (size_t i = 0; r == 0 && i < len; i += piece_len)
		r = catalog_decompress_feed(
			stream, (struct catalog_span){bytes + i,
						      len - i < piece_len ? len - i : piece_len});
	if (r == 0)
		r = catalog_decompress_finish(stream);
	if (r == 0) {
		assert_int_equal(output.len, expected.len);
		assert_memory_equal(output.bytes, expected.bytes, expected.len);
	}
	catalog_decompress_free(stream);
	catalog_buffer_close(&output);
	return r;
}

static void test_output_of_several_blocks_is_complete(void **state)
{
	static const uint8_t zeros[3 * 65536];
	const struct catalog_span text = {zeros, sizeof zeros};
	uint8_t bytes[ROOM_BYTES];
	size_t len;

	(void)state;
	for (int format = 0; format < FORMATS; format++) {
		len = pack(format, text, bytes);
		assert_int_equal(unpack(format, bytes, len, len, text), 0);
		assert_int_equal(unpack(format, bytes, len, 1, text), 0);
	}
	len = zlib_compress(-MAX_WBITS, text, bytes); /* deflate without its wrapper */
	assert_int_equal(unpack(CATALOG_DECOMPRESS_DEFLATE, bytes, len, 1, text), 0);
	assert_int_equal(unpack(CATALOG_DECOMPRESS_DEFLATE, bytes, len - 1, 1, text), -EBADMSG);
}

static void test_damage_and_truncation_are_reported(void **state)
{
	(void)state;
	for (int format = 0; format < FORMATS; format++) {
		bool has_members = format != CATALOG_DECOMPRESS_DEFLATE;
		struct catalog_span text = span(has_members ? TEXT TEXT : TEXT);
		uint8_t bytes[2 * ROOM_BYTES];
		size_t first = pack(format, span(TEXT), bytes), len = first;

		if (has_members)
			len += pack(format, span(TEXT), bytes + len);
		assert_int_equal(unpack(format, bytes, len, len, text), 0);
		for (size_t i = 0; i < len; i++) {
			int r;

			if (i != first) /* one whole member is a valid file */
				assert_int_equal(unpack(format, bytes, i, len, text), -EBADMSG);
			bytes[i] ^= (uint8_t)(1U << i % 8);
			r = unpack(format, bytes, len, len, text); /* 0 in a timestamp, say */
			assert_true(r == -EBADMSG || r == 0);
			bytes[i] ^= (uint8_t)(1U << i % 8);
		}
	}
}

static void test_only_padding_may_follow(void **state)
{
	(void)state;
	for (int format = 0; format < FORMATS; format++) {
		uint8_t bytes[ROOM_BYTES] = {0};
		size_t len = pack(format, span(TEXT), bytes);

		bytes[len + 4] = '\n';
		bytes[len + 5] = 'x';
		assert_int_equal(unpack(format, bytes, len + 5, 3, span(TEXT)), 0);
		assert_int_equal(unpack(format, bytes, len + 6, 3, span(TEXT)), -EBADMSG);
	}
}

TEST_MAIN("catalog/base/decompress", cmocka_unit_test(test_output_of_several_blocks_is_complete),
	  cmocka_unit_test(test_damage_and_truncation_are_reported),
	  cmocka_unit_test(test_only_padding_may_follow))
