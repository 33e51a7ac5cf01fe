/* Runs the built-in model outside a node, for tests and measurements.
 *
 *   encode                write a model with generated weights to standard output
 *   encode MODEL [SET]    print a line of JSON for each NUL-terminated text on standard input
 *
 * SET is the number of an instruction set (catalog/search/encoder/products.h); the default is the
 * best.
 */
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>

#include "tests/semantic/weights.h"

static void print_text(const struct catalog_encoder_model *model,
		       struct catalog_encoder_layers *layers, const char *text,
		       enum catalog_encoder_instructions set)
{
	struct catalog_encoder_tokens tokens;
	double vector[CATALOG_ENCODER_WIDTH];
	clock_t start = clock();

	require(catalog_encoder_tokens_of(model, weights_text(text), &tokens) == 0);
	catalog_encoder_layers_run(layers, &tokens, vector);
	printf("{\"set\":%d,\"cpu_ms\":%g,\"tokens\":", (int)set,
	       (double)(clock() - start) * 1000 / CLOCKS_PER_SEC);
	for (size_t i = 0; i < tokens.count; i++)
		printf("%c%u", i == 0 ? '[' : ',', tokens.ids[i]);
	for (size_t i = 0; i < CATALOG_ENCODER_WIDTH; i++)
		printf("%s%g", i == 0 ? "],\"vector\":[" : ",", vector[i]);
	puts("]}");
	require(fflush(stdout) == 0);
}

int main(int argc, char **argv)
{
	struct catalog_encoder_model model;
	struct catalog_encoder_layers *layers;
	enum catalog_encoder_instructions set =
		argc > 2 ? (enum catalog_encoder_instructions)(argv[2][0] - '0')
			 : catalog_encoder_products_best();
	struct catalog_span bytes;
	struct stat status;
	char *text = NULL;
	size_t room = 0;
	int fd;

	if (argc == 1) {
		struct catalog_buffer file = weights_model(1, &model);

		require(fwrite(file.bytes, file.len, 1, stdout) == 1);
		catalog_buffer_close(&file);
		return 0;
	}
	require((fd = open(argv[1], O_RDONLY)) >= 0 && fstat(fd, &status) == 0);
	bytes.len = (size_t)status.st_size;
	bytes.bytes = mmap(NULL, bytes.len, PROT_READ, MAP_PRIVATE, fd, 0);
	require(bytes.bytes != MAP_FAILED && catalog_encoder_model_open(bytes, &model) == 0);
	require(catalog_encoder_layers_new(&model, set, &layers) == 0);
	while (getdelim(&text, &room, '\0', stdin) > 0)
		print_text(&model, layers, text, set);
	catalog_encoder_layers_free(layers);
	free(text);
	return 0;
}
