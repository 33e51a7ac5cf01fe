/* The JSON of an embedding service gives usable vectors, or an error on one line. */
#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "node/semantic/embeddings.h"
#include "tests/fuzz/target.h"

#define TEXTS_MAX 3

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_vector vectors[TEXTS_MAX];
	struct node_error error;

	for (size_t count = 0; count <= TEXTS_MAX; count++) {
		int r = node_embeddings_read(count == 0 ? 500 : 200,
					     (struct catalog_span){data, size}, count, true,
					     vectors, &error);

		require(r == -EIO || r == -EINVAL || (r == 0 && count > 0));
		require(r == 0 || catalog_utf8_is_text(error.text, strlen(error.text), false));
		for (size_t i = 0; r == 0 && i < count; i++)
			require(vectors[i].dimensions == vectors[0].dimensions &&
				catalog_vector_cosine(&vectors[i], vectors[i].values) > 0.999);
	}
	return 0;
}
