#include "node/http/encode.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <zlib.h>
#include <zstd.h>

#include "node/http/request.h"

#define STEP_BYTES  ((size_t)64 * 1024) /* bytes processed at a time */
#define GZIP_WINDOW (15 + 16)           /* largest window, with a gzip wrapper */
#define GZIP_LEVEL  6
#define ZSTD_LEVEL  3
#define ZSTD_BITS   17 /* a small window allows many concurrent encoders */

enum node_http_encode_coding node_http_encode_choose(const char *accept_encoding)
{
	unsigned gzip = node_http_request_coding(accept_encoding, "gzip");
	unsigned zstd = node_http_request_coding(accept_encoding, "zstd");

	if (zstd > 0 && zstd >= gzip)
		return NODE_HTTP_ENCODE_ZSTD;
	return gzip > 0 ? NODE_HTTP_ENCODE_GZIP : NODE_HTTP_ENCODE_AS_IT_IS;
}

const char *node_http_encode_name(enum node_http_encode_coding coding)
{
	switch (coding) {
	case NODE_HTTP_ENCODE_GZIP: return "gzip";
	case NODE_HTTP_ENCODE_ZSTD: return "zstd";
	case NODE_HTTP_ENCODE_AS_IT_IS: break;
	}
	return NULL;
}

bool node_http_encode_is_worth(const char *type)
{
	/* Skip binary data (hashes or already compressed) and events, which would be delayed until
	 * a block is full. */
	return strncmp(type, "application/octet-stream", 24) != 0 &&
	       strcmp(type, "text/event-stream") != 0;
}

/* --- encoders ----------------------------------------------------------------------------- */

struct encoder {
	enum node_http_encode_coding coding;
	z_stream gzip;
	ZSTD_CCtx *zstd;
};

static int encoder_open(enum node_http_encode_coding coding, struct encoder *encoder)
{
	*encoder = (struct encoder){.coding = coding};
	if (coding == NODE_HTTP_ENCODE_GZIP)
		return deflateInit2(&encoder->gzip, GZIP_LEVEL, Z_DEFLATED, GZIP_WINDOW, 8,
				    Z_DEFAULT_STRATEGY) == Z_OK
			       ? 0
			       : -ENOMEM;
	assert(coding == NODE_HTTP_ENCODE_ZSTD);
	encoder->zstd = ZSTD_createCCtx();
	if (encoder->zstd == NULL)
		return -ENOMEM;
	/* All values are in range, so these calls cannot fail. */
	(void)ZSTD_CCtx_setParameter(encoder->zstd, ZSTD_c_compressionLevel, ZSTD_LEVEL);
	(void)ZSTD_CCtx_setParameter(encoder->zstd, ZSTD_c_windowLog, ZSTD_BITS);
	(void)ZSTD_CCtx_setParameter(encoder->zstd, ZSTD_c_hashLog, ZSTD_BITS - 1);
	(void)ZSTD_CCtx_setParameter(encoder->zstd, ZSTD_c_chainLog, ZSTD_BITS - 1);
	return 0;
}

static void encoder_close(struct encoder *encoder)
{
	if (encoder->coding == NODE_HTTP_ENCODE_GZIP)
		(void)deflateEnd(&encoder->gzip); /* discards pending output */
	(void)ZSTD_freeCCtx(encoder->zstd);       /* always 0; NULL is allowed */
}

/* Encode as much of *from as fits, and advance it.  is_last means that no more input follows.
 * *ret_len is the number of bytes written, and *ret_is_done is set when the output is complete.
 * Returns 0, -EIO. */
static int encode(struct encoder *encoder, struct catalog_span *from, bool is_last, char *ret_bytes,
		  size_t room, size_t *ret_len, bool *ret_is_done)
{
	if (encoder->coding == NODE_HTTP_ENCODE_GZIP) {
		union {
			const uint8_t *in;
			uint8_t *out;
		} bytes = {.in = from->bytes}; /* zlib only reads it */
		int rc;

		encoder->gzip.next_in = bytes.out;
		encoder->gzip.avail_in = (uInt)from->len;
		encoder->gzip.next_out = (uint8_t *)ret_bytes;
		encoder->gzip.avail_out = (uInt)room;
		rc = deflate(&encoder->gzip, is_last ? Z_FINISH : Z_NO_FLUSH);
		if (rc == Z_STREAM_ERROR)
			return -EIO;
		from->bytes += from->len - encoder->gzip.avail_in;
		from->len = encoder->gzip.avail_in;
		*ret_len = room - encoder->gzip.avail_out;
		*ret_is_done = rc == Z_STREAM_END;
	} else {
		ZSTD_inBuffer in = {from->bytes, from->len, 0};
		ZSTD_outBuffer out = {ret_bytes, room, 0};
		size_t left = ZSTD_compressStream2(encoder->zstd, &out, &in,
						   is_last ? ZSTD_e_end : ZSTD_e_continue);

		if (ZSTD_isError(left))
			return -EIO;
		from->bytes += in.pos;
		from->len -= in.pos;
		*ret_len = out.pos;
		*ret_is_done = is_last && left == 0;
	}
	return 0;
}

/* --- bodies ------------------------------------------------------------------------------- */

int node_http_encode_body(enum node_http_encode_coding coding, struct catalog_buffer *body)
{
	struct catalog_span from = catalog_buffer_span(body);
	struct catalog_buffer encoded = {0};
	struct encoder encoder;
	bool is_done = false;
	int r = encoder_open(coding, &encoder);

	if (r == 0 &&
	    encoder.zstd != NULL) /* a page is small, so speed matters more; cannot fail */
		(void)ZSTD_CCtx_setParameter(encoder.zstd, ZSTD_c_compressionLevel, 1);
	while (r == 0 && !is_done) {
		size_t len = 0;

		r = catalog_buffer_reserve(&encoded, STEP_BYTES);
		if (r == 0)
			r = encode(&encoder, &from, true, (char *)encoded.bytes + encoded.len,
				   STEP_BYTES, &len, &is_done);
		encoded.len += len;
	}
	encoder_close(&encoder);
	if (r != 0) {
		catalog_buffer_close(&encoded);
		return r;
	}
	catalog_buffer_close(body);
	catalog_buffer_trim(&encoded);
	*body = encoded;
	return 0;
}

/* --- streams ------------------------------------------------------------------------------ */

struct encoding {
	struct node_http_reply_stream of;
	struct encoder encoder;
	struct catalog_span left; /* input not yet encoded */
	bool has_ended, is_done;
	char bytes[STEP_BYTES];
};

static ssize_t read_encoded(void *arg, char *ret_bytes, size_t len_max)
{
	struct encoding *encoding = arg;

	while (!encoding->is_done) {
		size_t len = 0;
		int r;

		if (encoding->left.len == 0 && !encoding->has_ended) {
			ssize_t n = encoding->of.read(encoding->of.arg, encoding->bytes,
						      sizeof encoding->bytes);

			if (n < 0)
				return n;
			encoding->has_ended = n == 0;
			encoding->left =
				(struct catalog_span){(const uint8_t *)encoding->bytes, (size_t)n};
		}
		r = encode(&encoding->encoder, &encoding->left, encoding->has_ended, ret_bytes,
			   len_max, &len, &encoding->is_done);
		if (r != 0)
			return r;
		if (len > 0)
			return (ssize_t)len;
	}
	return 0;
}

static void end_encoded(void *arg)
{
	struct encoding *encoding = arg;

	encoding->of.end(encoding->of.arg);
	encoder_close(&encoding->encoder);
	free(encoding);
}

int node_http_encode_stream(enum node_http_encode_coding coding,
			    struct node_http_reply_stream *stream)
{
	struct encoding *encoding = malloc(sizeof *encoding);

	if (encoding == NULL)
		return -ENOMEM;
	if (encoder_open(coding, &encoding->encoder) != 0) {
		encoder_close(&encoding->encoder);
		free(encoding);
		return -ENOMEM;
	}
	encoding->of = *stream;
	encoding->left = (struct catalog_span){NULL, 0};
	encoding->has_ended = encoding->is_done = false;
	*stream = (struct node_http_reply_stream){.read = read_encoded,
						  .end = end_encoded,
						  .arg = encoding,
						  .len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	return 0;
}
