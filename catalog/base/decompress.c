/* The compression libraries are called directly because their usual wrappers accept damaged input.
 * libarchive ignores gzip's checksum and length, stops silently at a damaged member, and can start
 * external programs.  libcurl does not report a stream that lacks its end.
 */
#include "catalog/base/decompress.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <bzlib.h>
#include <lzma.h>
#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

#define BLOCK_BYTES         65536u
#define GZIP_WINDOW_BITS    (MAX_WBITS + 16)
#define XZ_MEMORY_BYTES_MAX ((uint64_t)2 << 30) /* xz writes dictionaries of up to 1.5 GiB */
#define MEMBER_END          1

/* A member is one complete compressed stream; the input may have several. */
struct catalog_decompress {
	enum catalog_decompress_format format;
	catalog_decompress_output output;
	void *arg;
	bool is_in_member;
	bool has_member; /* one has ended */
	union {
		z_stream zlib;
		bz_stream bzip2;
		lzma_stream xz;
		ZSTD_DStream *zstd;
	};
	uint8_t block[BLOCK_BYTES];
};

/* The room that one call of a library has left. */
struct step {
	const uint8_t *input;
	size_t input_left, output_left;
};

/* --- the libraries: each step returns 0, MEMBER_END, -EBADMSG or -ENOMEM --------------------- */

static int step_zlib(struct catalog_decompress *stream, struct step *step)
{
	z_stream *z = &stream->zlib;
	int code;

	z->next_in = (Bytef *)(uintptr_t)step->input;
	z->avail_in = (uInt)step->input_left;
	z->next_out = stream->block;
	z->avail_out = BLOCK_BYTES;
	code = inflate(z, Z_NO_FLUSH);
	step->input_left = z->avail_in;
	step->output_left = z->avail_out;
	if (code == Z_OK || code == Z_BUF_ERROR)
		return 0;
	return code == Z_STREAM_END ? MEMBER_END : code == Z_MEM_ERROR ? -ENOMEM : -EBADMSG;
}

static int step_bzip2(struct catalog_decompress *stream, struct step *step)
{
	bz_stream *z = &stream->bzip2;
	int code;

	z->next_in = (char *)(uintptr_t)step->input;
	z->avail_in = (unsigned)step->input_left;
	z->next_out = (char *)stream->block;
	z->avail_out = BLOCK_BYTES;
	code = BZ2_bzDecompress(z);
	step->input_left = z->avail_in;
	step->output_left = z->avail_out;
	if (code == BZ_OK)
		return 0;
	return code == BZ_STREAM_END ? MEMBER_END : code == BZ_MEM_ERROR ? -ENOMEM : -EBADMSG;
}

static int step_xz(struct catalog_decompress *stream, struct step *step)
{
	lzma_stream *z = &stream->xz;
	lzma_ret code;

	z->next_in = step->input;
	z->avail_in = step->input_left;
	z->next_out = stream->block;
	z->avail_out = BLOCK_BYTES;
	code = lzma_code(z, LZMA_RUN);
	step->input_left = z->avail_in;
	step->output_left = z->avail_out;
	if (code == LZMA_OK)
		return 0;
	return code == LZMA_STREAM_END ? MEMBER_END : code == LZMA_MEM_ERROR ? -ENOMEM : -EBADMSG;
}

static int step_zstd(struct catalog_decompress *stream, struct step *step)
{
	ZSTD_inBuffer in = {step->input, step->input_left, 0};
	ZSTD_outBuffer out = {stream->block, BLOCK_BYTES, 0};
	size_t code = ZSTD_decompressStream(stream->zstd, &out, &in);

	step->input_left = in.size - in.pos;
	step->output_left = out.size - out.pos;
	if (ZSTD_isError(code) != 0)
		return ZSTD_getErrorCode(code) == ZSTD_error_memory_allocation ? -ENOMEM : -EBADMSG;
	return code == 0 ? MEMBER_END : 0;
}

static int run_step(struct catalog_decompress *stream, struct step *step)
{
	switch (stream->format) {
	case CATALOG_DECOMPRESS_BZIP2: return step_bzip2(stream, step);
	case CATALOG_DECOMPRESS_XZ: return step_xz(stream, step);
	case CATALOG_DECOMPRESS_ZSTD: return step_zstd(stream, step);
	case CATALOG_DECOMPRESS_GZIP:
	case CATALOG_DECOMPRESS_DEFLATE: break;
	}
	return step_zlib(stream, step);
}

/* Some servers send "deflate" without the zlib wrapper (RFC 9110, 8.4.1.2).  The wrapper starts
 * with method 8, which in raw data would be a stored block with non-zero padding bits. */
static int deflate_window_bits(uint8_t first)
{
	return (first & 0x0f) == Z_DEFLATED ? MAX_WBITS : -MAX_WBITS;
}

static int begin_member(struct catalog_decompress *stream, uint8_t first)
{
	switch (stream->format) {
	case CATALOG_DECOMPRESS_GZIP:
		stream->zlib = (z_stream){0};
		stream->is_in_member = inflateInit2(&stream->zlib, GZIP_WINDOW_BITS) == Z_OK;
		break;
	case CATALOG_DECOMPRESS_DEFLATE:
		if (stream->has_member)
			return -EBADMSG; /* this format has only one */
		stream->zlib = (z_stream){0};
		stream->is_in_member =
			inflateInit2(&stream->zlib, deflate_window_bits(first)) == Z_OK;
		break;
	case CATALOG_DECOMPRESS_BZIP2:
		stream->bzip2 = (bz_stream){0};
		stream->is_in_member = BZ2_bzDecompressInit(&stream->bzip2, 0, 0) == BZ_OK;
		break;
	case CATALOG_DECOMPRESS_XZ:
		stream->xz = (lzma_stream)LZMA_STREAM_INIT;
		stream->is_in_member = lzma_stream_decoder(&stream->xz, XZ_MEMORY_BYTES_MAX,
							   LZMA_TELL_UNSUPPORTED_CHECK) == LZMA_OK;
		break;
	case CATALOG_DECOMPRESS_ZSTD:
		stream->zstd = ZSTD_createDStream();
		stream->is_in_member = stream->zstd != NULL;
		break;
	}
	return stream->is_in_member ? 0 : -ENOMEM;
}

/* These calls only free memory. */
static void end_member(struct catalog_decompress *stream)
{
	switch (stream->format) {
	case CATALOG_DECOMPRESS_GZIP:
	case CATALOG_DECOMPRESS_DEFLATE: (void)inflateEnd(&stream->zlib); break;
	case CATALOG_DECOMPRESS_BZIP2: (void)BZ2_bzDecompressEnd(&stream->bzip2); break;
	case CATALOG_DECOMPRESS_XZ: lzma_end(&stream->xz); break;
	case CATALOG_DECOMPRESS_ZSTD: (void)ZSTD_freeDStream(stream->zstd); break;
	}
	stream->is_in_member = false;
	stream->has_member = true;
}

/* --- streams --------------------------------------------------------------------------------- */

int catalog_decompress_new(enum catalog_decompress_format format,
			   struct catalog_decompress **ret_stream, catalog_decompress_output output,
			   void *arg)
{
	struct catalog_decompress *stream = calloc(1, sizeof *stream);

	if (stream == NULL)
		return -ENOMEM;
	stream->format = format;
	stream->output = output;
	stream->arg = arg;
	*ret_stream = stream;
	return 0;
}

void catalog_decompress_free(struct catalog_decompress *stream)
{
	if (stream != NULL && stream->is_in_member)
		end_member(stream);
	free(stream);
}

/* Consume input until it or the current member ends. */
static int read_member(struct catalog_decompress *stream, struct catalog_span *input)
{
	struct step step;

	do {
		size_t len = input->len < BLOCK_BYTES ? input->len : BLOCK_BYTES;
		int r;

		step = (struct step){.input = input->bytes, .input_left = len};
		r = run_step(stream, &step);
		if (r < 0)
			return r;
		if (r == MEMBER_END)
			end_member(stream);
		input->bytes += len - step.input_left;
		input->len -= len - step.input_left;
		len = BLOCK_BYTES - step.output_left;
		r = len > 0 ? stream->output(stream->arg, stream->block, len) : 0;
		if (r != 0)
			return r;
	} while (stream->is_in_member && (input->len > 0 || step.output_left == 0));
	return 0;
}

int catalog_decompress_feed(struct catalog_decompress *stream, struct catalog_span input)
{
	int r = 0;

	while (r == 0 && input.len > 0) {
		uint8_t first = input.bytes[0];

		if (stream->is_in_member)
			r = read_member(stream, &input);
		else if (stream->has_member && (first == '\0' || first == '\r' || first == '\n'))
			input = (struct catalog_span){input.bytes + 1, input.len - 1};
		else
			r = begin_member(stream, first);
	}
	return r;
}

int catalog_decompress_finish(const struct catalog_decompress *stream)
{
	return stream->has_member && !stream->is_in_member ? 0 : -EBADMSG;
}

/* --- files ----------------------------------------------------------------------------------- */

bool catalog_decompress_detect(FILE *file, enum catalog_decompress_format *ret_format)
{
	static const char *const signatures[] = {[CATALOG_DECOMPRESS_GZIP] = "\x1f\x8b",
						 [CATALOG_DECOMPRESS_BZIP2] = "BZh",
						 [CATALOG_DECOMPRESS_XZ] = "\xfd\x37zXZ",
						 [CATALOG_DECOMPRESS_ZSTD] = "\x28\xb5\x2f\xfd"};
	char head[8] = "";
	size_t len;

	rewind(file);
	len = fread(head, 1, sizeof head, file);
	rewind(file);
	for (size_t i = 0; i < sizeof signatures / sizeof *signatures; i++)
		if (signatures[i] != NULL && len >= strlen(signatures[i]) &&
		    memcmp(head, signatures[i], strlen(signatures[i])) == 0) {
			*ret_format = (enum catalog_decompress_format)i;
			return true;
		}
	return false;
}

struct copy {
	FILE *file;
	uint64_t bytes_left;
};

static int write_copy(void *arg, const void *bytes, size_t len)
{
	struct copy *copy = arg;

	if (len > copy->bytes_left)
		return -E2BIG;
	copy->bytes_left -= len;
	return fwrite(bytes, 1, len, copy->file) == len ? 0 : -errno;
}

int catalog_decompress_file(enum catalog_decompress_format format, FILE *from, uint64_t bytes_max,
			    FILE *to)
{
	struct copy copy = {to, bytes_max};
	struct catalog_decompress *stream = NULL;
	uint8_t block[BLOCK_BYTES / 4];
	size_t len;
	int r = catalog_decompress_new(format, &stream, write_copy, &copy);

	while (r == 0 && (len = fread(block, 1, sizeof block, from)) > 0)
		r = catalog_decompress_feed(stream, (struct catalog_span){block, len});
	if (r == 0)
		r = ferror(from) != 0 ? -EIO : catalog_decompress_finish(stream);
	if (r == 0 && fflush(to) != 0)
		r = -errno;
	catalog_decompress_free(stream);
	return r;
}
