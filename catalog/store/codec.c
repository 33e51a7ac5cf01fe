/* catalog/store/codec.c - digested dictionaries are shared by all threads; contexts, which are not, are
 * lent from small pools. */
#include "catalog/store/codec.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>

#include <zstd.h>

#include "catalog/store/dictionary.h"
#include "catalog/base/hash.h"

#define ID_BYTES 4
#define LEVEL    3 /* what it costs is told in docs/decisions.md */
#define IDLE_MAX 8 /* contexts of each kind kept for the next caller */

#define LINE_BYTES  64   /* that a processor fetches at once */
#define FETCHED_MAX 2048 /* bytes of a frame that are fetched ahead */

enum use {
	USE_PACK,    /* set up for this build's dictionary */
	USE_SQUEEZE, /* some MB each */
	USES,
};

static const size_t idle_max[USES] = {[USE_PACK] = IDLE_MAX, [USE_SQUEEZE] = 2};

struct pool {
	pthread_mutex_t lock;
	ZSTD_DCtx *dctx[IDLE_MAX];
	size_t dctx_count;
	ZSTD_CCtx *cctx[USES][IDLE_MAX];
	size_t cctx_count[USES];
};

struct dictionary {
	uint32_t id;
	ZSTD_DDict *ddict;
};

struct catalog_codec {
	uint32_t id;
	ZSTD_CDict *cdict;
	struct pool *pool;
	struct dictionary dictionaries[CATALOG_CODEC_DICTIONARIES_MAX];
	size_t count;
};

static uint32_t read_id(const uint8_t *bytes)
{
	return (uint32_t)bytes[0] | (uint32_t)bytes[1] << 8 | (uint32_t)bytes[2] << 16 |
	       (uint32_t)bytes[3] << 24;
}

static uint32_t id_of(struct catalog_span dictionary)
{
	struct catalog_hash hash;

	catalog_hash_of(dictionary.bytes, dictionary.len, &hash);
	return read_id(hash.bytes);
}

struct catalog_span catalog_codec_dictionary(uint32_t *ret_id)
{
	struct catalog_span own = {catalog_dictionary_bytes, catalog_dictionary_len};

	*ret_id = id_of(own);
	return own;
}

int catalog_codec_new(struct catalog_codec **ret_codec)
{
	struct catalog_codec *codec = calloc(1, sizeof *codec);
	struct catalog_span own;
	int r = -ENOMEM;

	if (codec == NULL)
		return -ENOMEM;
	own = catalog_codec_dictionary(&codec->id);
	codec->pool = calloc(1, sizeof *codec->pool);
	if (codec->pool == NULL)
		goto out;
	r = pthread_mutex_init(&codec->pool->lock, NULL);
	assert(r == 0);
	codec->cdict = ZSTD_createCDict(own.bytes, own.len, LEVEL);
	r = codec->cdict == NULL ? -ENOMEM : catalog_codec_add(codec, codec->id, own);
	if (r != 0)
		goto out;
	*ret_codec = codec;
	codec = NULL; /* the caller's now */
out:
	catalog_codec_free(codec);
	return r;
}

void catalog_codec_rest(const struct catalog_codec *codec)
{
	struct pool *pool = codec->pool;

	pthread_mutex_lock(&pool->lock);
	while (pool->dctx_count > 0)
		ZSTD_freeDCtx(pool->dctx[--pool->dctx_count]);
	for (size_t i = 0; i < USES; i++)
		while (pool->cctx_count[i] > 0)
			ZSTD_freeCCtx(pool->cctx[i][--pool->cctx_count[i]]);
	pthread_mutex_unlock(&pool->lock);
}

void catalog_codec_free(struct catalog_codec *codec)
{
	if (codec == NULL)
		return;
	for (size_t i = 0; i < codec->count; i++)
		ZSTD_freeDDict(codec->dictionaries[i].ddict);
	if (codec->pool != NULL) {
		catalog_codec_rest(codec);
		pthread_mutex_destroy(&codec->pool->lock);
	}
	ZSTD_freeCDict(codec->cdict);
	free(codec->pool);
	free(codec);
}

uint32_t catalog_codec_id(const struct catalog_codec *codec)
{
	return codec->id;
}

static const ZSTD_DDict *find(const struct catalog_codec *codec, uint32_t id)
{
	for (size_t i = 0; i < codec->count; i++)
		if (codec->dictionaries[i].id == id)
			return codec->dictionaries[i].ddict;
	return NULL;
}

int catalog_codec_add(struct catalog_codec *codec, uint32_t id, struct catalog_span dictionary)
{
	ZSTD_DDict *ddict;

	if (id_of(dictionary) != id)
		return -EBADMSG;
	if (find(codec, id) != NULL)
		return -EEXIST;
	if (codec->count == CATALOG_CODEC_DICTIONARIES_MAX)
		return -ENOSPC;
	ddict = ZSTD_createDDict(dictionary.bytes, dictionary.len);
	if (ddict == NULL)
		return -ENOMEM;
	codec->dictionaries[codec->count++] = (struct dictionary){id, ddict};
	return 0;
}

/* --- packing ---------------------------------------------------------------------------------- */

/* Level 6 with smaller tables and a shorter search: 6 % fewer bytes than level 3 makes, for twice
 * its time.  Level 6 itself finds 1 % more in half as much time again. */
static const struct {
	ZSTD_cParameter name;
	int value;
} squeeze_settings[] = {{ZSTD_c_compressionLevel, 6},
			{ZSTD_c_hashLog, 17},
			{ZSTD_c_chainLog, 16},
			{ZSTD_c_searchLog, 3}};

static bool set_up(const struct catalog_codec *codec, enum use use, ZSTD_CCtx *cctx)
{
	size_t r = 0;

	if (use == USE_PACK) /* our own id stands before the frame */
		return !ZSTD_isError(ZSTD_CCtx_refCDict(cctx, codec->cdict)) &&
		       !ZSTD_isError(ZSTD_CCtx_setParameter(cctx, ZSTD_c_dictIDFlag, 0));
	for (size_t i = 0; i < sizeof squeeze_settings / sizeof squeeze_settings[0]; i++) {
		r = ZSTD_CCtx_setParameter(cctx, squeeze_settings[i].name,
					   squeeze_settings[i].value);
		assert(!ZSTD_isError(r)); /* all are within their bounds */
	}
	return true;
}

/* NULL if there is no memory. */
static ZSTD_CCtx *borrow_cctx(const struct catalog_codec *codec, enum use use)
{
	struct pool *pool = codec->pool;
	ZSTD_CCtx *cctx = NULL;

	pthread_mutex_lock(&pool->lock);
	if (pool->cctx_count[use] > 0)
		cctx = pool->cctx[use][--pool->cctx_count[use]];
	pthread_mutex_unlock(&pool->lock);
	if (cctx != NULL)
		return cctx;
	cctx = ZSTD_createCCtx();
	if (cctx == NULL || !set_up(codec, use, cctx)) {
		ZSTD_freeCCtx(cctx);
		return NULL;
	}
	return cctx;
}

static void give_back_cctx(const struct catalog_codec *codec, enum use use, ZSTD_CCtx *cctx)
{
	struct pool *pool = codec->pool;

	pthread_mutex_lock(&pool->lock);
	if (pool->cctx_count[use] < idle_max[use]) {
		pool->cctx[use][pool->cctx_count[use]++] = cctx;
		cctx = NULL;
	}
	pthread_mutex_unlock(&pool->lock);
	ZSTD_freeCCtx(cctx);
}

/* Append a frame; room for before bytes in front of it is left as it is. */
static int compress(const struct catalog_codec *codec, enum use use, struct catalog_span bytes,
		    size_t before, struct catalog_buffer *buffer)
{
	size_t bound = ZSTD_compressBound(bytes.len), len;
	ZSTD_CCtx *cctx;
	int r;

	assert(!ZSTD_isError(bound));
	r = catalog_buffer_reserve(buffer, before + bound);
	if (r != 0)
		return r;
	cctx = borrow_cctx(codec, use);
	if (cctx == NULL)
		return -ENOMEM;
	len = ZSTD_compress2(cctx, buffer->bytes + buffer->len + before, bound, bytes.bytes,
			     bytes.len);
	give_back_cctx(codec, use, cctx);
	if (ZSTD_isError(len))
		return -ENOMEM; /* there was room for it, so its tables were not to be had */
	buffer->len += before + len;
	return 0;
}

int catalog_codec_pack(const struct catalog_codec *codec, struct catalog_span bytes,
		       struct catalog_buffer *buffer)
{
	size_t at = buffer->len;
	int r = compress(codec, USE_PACK, bytes, ID_BYTES, buffer);

	for (size_t i = 0; i < ID_BYTES && r == 0; i++)
		buffer->bytes[at + i] = (uint8_t)(codec->id >> (8 * i));
	return r;
}

int catalog_codec_squeeze(const struct catalog_codec *codec, struct catalog_span bytes,
			  struct catalog_buffer *buffer)
{
	return compress(codec, USE_SQUEEZE, bytes, 0, buffer);
}

/* --- unpacking -------------------------------------------------------------------------------- */

static ZSTD_DCtx *borrow(struct pool *pool)
{
	ZSTD_DCtx *dctx = NULL;

	pthread_mutex_lock(&pool->lock);
	if (pool->dctx_count > 0)
		dctx = pool->dctx[--pool->dctx_count];
	pthread_mutex_unlock(&pool->lock);
	return dctx != NULL ? dctx : ZSTD_createDCtx();
}

static void give_back(struct pool *pool, ZSTD_DCtx *dctx)
{
	pthread_mutex_lock(&pool->lock);
	if (pool->dctx_count < IDLE_MAX) {
		pool->dctx[pool->dctx_count++] = dctx;
		dctx = NULL;
	}
	pthread_mutex_unlock(&pool->lock);
	ZSTD_freeDCtx(dctx);
}

/* What a frame says that it becomes, which is believed up to a limit only. */
static int content_of(struct catalog_span frame, size_t *ret_len)
{
	unsigned long long content = ZSTD_getFrameContentSize(frame.bytes, frame.len);

	if (content == ZSTD_CONTENTSIZE_ERROR || content == ZSTD_CONTENTSIZE_UNKNOWN)
		return -EBADMSG;
	*ret_len = content < SIZE_MAX ? (size_t)content : SIZE_MAX;
	return 0;
}

/* pool and ddict may be NULL. */
static int expand(struct pool *pool, const ZSTD_DDict *ddict, struct catalog_span frame,
		  size_t bytes_max, struct catalog_buffer *buffer)
{
	size_t content = 0, len;
	uint8_t nothing, *to = &nothing; /* an empty buffer has no place for it */
	ZSTD_DCtx *dctx;
	int r = content_of(frame, &content);

	if (r == 0 && content > bytes_max)
		r = -E2BIG;
	if (r == 0)
		r = catalog_buffer_reserve(buffer, content);
	if (r != 0)
		return r;
	dctx = pool != NULL ? borrow(pool) : ZSTD_createDCtx();
	if (dctx == NULL)
		return -ENOMEM;
	if (content > 0)
		to = buffer->bytes + buffer->len;
	len = ZSTD_decompress_usingDDict(dctx, to, content, frame.bytes, frame.len, ddict);
	if (pool != NULL)
		give_back(pool, dctx);
	else
		ZSTD_freeDCtx(dctx);
	if (ZSTD_isError(len) || len != content)
		return -EBADMSG;
	buffer->len += len;
	return 0;
}

static struct catalog_span frame_of(struct catalog_span packed)
{
	return (struct catalog_span){packed.bytes + ID_BYTES, packed.len - ID_BYTES};
}

int catalog_codec_measure(const struct catalog_codec *codec, struct catalog_span packed,
			  size_t *ret_len)
{
	struct catalog_span frame;
	size_t len = 0;
	int r;

	if (packed.len < ID_BYTES)
		return -EBADMSG;
	if (read_id(packed.bytes) != codec->id)
		return -ENOENT;
	frame = frame_of(packed);
	if (frame.len < sizeof(uint32_t) || read_id(frame.bytes) != ZSTD_MAGICNUMBER ||
	    ZSTD_findFrameCompressedSize(frame.bytes, frame.len) != frame.len)
		return -EBADMSG;
	r = content_of(frame, &len);
	if (r == 0 && (len == 0 || frame.len > ZSTD_compressBound(len)))
		r = -EBADMSG; /* nobody packs nothing, and empty blocks make it as long as one likes
			       */
	if (r == 0)
		*ret_len = len;
	return r;
}

int catalog_codec_unpack(const struct catalog_codec *codec, struct catalog_span packed,
			 size_t bytes_max, struct catalog_buffer *buffer)
{
	const ZSTD_DDict *ddict;

	if (packed.len < ID_BYTES)
		return -EBADMSG;
	/* zstd reads from several places at once, and backwards: no processor foresees that. */
	for (size_t at = 0; at < packed.len && at < FETCHED_MAX; at += LINE_BYTES)
		__builtin_prefetch(packed.bytes + at);
	ddict = find(codec, read_id(packed.bytes));
	return ddict == NULL ? -ENOENT
			     : expand(codec->pool, ddict, frame_of(packed), bytes_max, buffer);
}

int catalog_codec_expand(const struct catalog_codec *codec, struct catalog_span frame,
			 size_t bytes_max, struct catalog_buffer *buffer)
{
	return expand(codec != NULL ? codec->pool : NULL, NULL, frame, bytes_max, buffer);
}
