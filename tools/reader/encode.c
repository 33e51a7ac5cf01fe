#include "tools/reader/encode.h"

#include <errno.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/search/encoder/layers.h"
#include "tools/reader/channel.h"

static struct catalog_encoder_model model;
static struct catalog_encoder_layers *layers; /* NULL unless the model is loaded */

int tools_encode_load(struct tools_request *request)
{
	struct stat status;
	size_t len;
	void *bytes;
	int r;

	(void)request;
	if (fstat(STDIN_FILENO, &status) != 0)
		return -errno;
	if (!S_ISREG(status.st_mode))
		return -EPROTONOSUPPORT;
	len = (size_t)status.st_size;
	bytes = len > 0 ? mmap(NULL, len, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0) : NULL;
	if (bytes == MAP_FAILED)
		return -errno;
	catalog_encoder_layers_free(layers);
	layers = NULL;
	r = catalog_encoder_model_open((struct catalog_span){bytes, len}, &model);
	if (r != 0)
		return r;
	return catalog_encoder_layers_new(&model, catalog_encoder_products_best(), &layers);
}

int tools_encode_text(struct tools_request *request)
{
	struct catalog_span text =
		node_reader_wire_bytes(&request->in, CATALOG_ENCODER_TEXT_BYTES_MAX);
	struct catalog_encoder_tokens tokens;
	double vector[CATALOG_ENCODER_WIDTH];
	int r;

	if (layers == NULL || !node_reader_wire_is_done(&request->in))
		return -EINVAL;
	r = catalog_encoder_tokens_of(&model, text, &tokens);
	if (r != 0)
		return r;
	catalog_encoder_layers_run(layers, &tokens, vector);
	node_reader_wire_put_bytes(tools_channel_begin(NODE_READER_RESULT),
				   (struct catalog_span){(const uint8_t *)vector, sizeof vector});
	return tools_channel_end();
}
