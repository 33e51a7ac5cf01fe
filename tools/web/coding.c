#include "tools/web/coding.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/span.h"

#define SEPARATORS ", \t"

static int feed_layer(void *arg, const void *bytes, size_t len)
{
	struct tools_coding_layer *layer = arg;

	if (len > layer->bytes_left)
		return -E2BIG;
	layer->bytes_left -= len;
	return catalog_decompress_feed(layer->stream, (struct catalog_span){bytes, len});
}

static int add_layer(struct tools_coding *coding, const char *name, size_t len)
{
	struct tools_coding_layer *layer = coding->layers + coding->count;
	enum catalog_decompress_format format;
	int r;

	if (catalog_is_word(name, len, "identity") || catalog_is_word(name, len, "none"))
		return 0; /* libcurl accepts both */
	if (catalog_is_word(name, len, "gzip") || catalog_is_word(name, len, "x-gzip"))
		format = CATALOG_DECOMPRESS_GZIP;
	else if (catalog_is_word(name, len, "deflate"))
		format = CATALOG_DECOMPRESS_DEFLATE;
	else if (catalog_is_word(name, len, "zstd"))
		format = CATALOG_DECOMPRESS_ZSTD;
	else
		return -ENOTSUP;
	if (coding->count == TOOLS_CODING_LAYERS_MAX)
		return -ENOTSUP;
	layer->bytes_left = coding->bytes_max;
	if (coding->count == 0)
		r = catalog_decompress_new(format, &layer->stream, coding->output, coding->arg);
	else
		r = catalog_decompress_new(format, &layer->stream, feed_layer, layer - 1);
	if (r == 0)
		coding->count++;
	return r;
}

int tools_coding_add(struct tools_coding *coding, const char *header)
{
	int r = 0;

	header += strspn(header, SEPARATORS);
	while (r == 0 && *header != '\0') {
		size_t len = strcspn(header, SEPARATORS);

		r = add_layer(coding, header, len);
		header += len + strspn(header + len, SEPARATORS);
	}
	return r;
}

bool tools_coding_is_compression(const char *header)
{
	return strcasestr(header, "gzip") != NULL || strcasestr(header, "deflate") != NULL ||
	       strcasestr(header, "zstd") != NULL;
}

int tools_coding_feed(struct tools_coding *coding, const void *bytes, size_t len)
{
	return coding->count == 0 ? coding->output(coding->arg, bytes, len)
				  : feed_layer(&coding->layers[coding->count - 1], bytes, len);
}

int tools_coding_finish(const struct tools_coding *coding)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < coding->count; i++)
		r = catalog_decompress_finish(coding->layers[i].stream);
	return r;
}

void tools_coding_close(struct tools_coding *coding)
{
	while (coding->count > 0)
		catalog_decompress_free(coding->layers[--coding->count].stream);
}
