#include "catalog/search/encoder/model.h"

#include <errno.h>
#include <string.h>

#define SLOTS_PER_PIECE ((size_t)2)

uint64_t catalog_encoder_model_len(const struct catalog_encoder_header *header)
{
	const uint64_t layer = sizeof(struct catalog_encoder_layer);
	const uint64_t piece = sizeof(struct catalog_encoder_piece) +
			       sizeof(struct catalog_encoder_row) +
			       SLOTS_PER_PIECE * sizeof(uint32_t);

	return sizeof *header + sizeof(struct catalog_encoder_input) + header->layer_count * layer +
	       header->piece_count * piece + header->text_len;
}

void catalog_encoder_model_locate(void *file, struct catalog_encoder_model *ret_model)
{
	struct catalog_encoder_header *header = file;

	ret_model->header = header;
	ret_model->input = (void *)(header + 1);
	ret_model->layers = (void *)(ret_model->input + 1);
	ret_model->pieces = (void *)(ret_model->layers + header->layer_count);
	ret_model->rows = (void *)(ret_model->pieces + header->piece_count);
	ret_model->slots = (void *)(ret_model->rows + header->piece_count);
	ret_model->text = (void *)(ret_model->slots + SLOTS_PER_PIECE * header->piece_count);
}

void catalog_encoder_model_hash(struct catalog_span file, struct catalog_hash *ret_hash)
{
	const size_t start = offsetof(struct catalog_encoder_header, layer_count);

	catalog_hash_of(file.bytes + start, file.len - start, ret_hash);
}

static bool has_valid_tables(const struct catalog_encoder_model *model)
{
	size_t count = model->header->piece_count;
	bool has_empty_slot = false;

	for (size_t i = 0; i < count; i++)
		if ((uint64_t)model->pieces[i].start + model->pieces[i].len >
		    model->header->text_len)
			return false;
	for (size_t i = 0; i < SLOTS_PER_PIECE * count; i++) {
		if (model->slots[i] >= count)
			return false;
		has_empty_slot = has_empty_slot || model->slots[i] == 0;
	}
	return has_empty_slot;
}

int catalog_encoder_model_open(struct catalog_span file, struct catalog_encoder_model *ret_model)
{
	struct catalog_encoder_header *header = (void *)(uintptr_t)file.bytes;
	struct catalog_hash hash;

	if (file.len < sizeof *header)
		return -EMSGSIZE;
	if (memcmp(header->magic, CATALOG_ENCODER_MAGIC, sizeof header->magic) != 0)
		return -EPROTONOSUPPORT;
	if (header->layer_count > CATALOG_ENCODER_LAYERS_MAX ||
	    header->piece_count <= CATALOG_ENCODER_UNKNOWN ||
	    header->piece_count > CATALOG_ENCODER_PIECES_MAX)
		return -EBADMSG;
	if (file.len != catalog_encoder_model_len(header))
		return -EMSGSIZE;
	catalog_encoder_model_locate(header, ret_model);
	if (!has_valid_tables(ret_model))
		return -EBADMSG;
	catalog_encoder_model_hash(file, &hash);
	return catalog_hash_equal(&hash, &header->hash) ? 0 : -EBADMSG;
}

size_t catalog_encoder_model_slot(const struct catalog_encoder_model *model,
				  struct catalog_span piece)
{
	size_t count = SLOTS_PER_PIECE * model->header->piece_count, slot;
	uint32_t hash = 2166136261u; /* FNV-1a */

	for (size_t i = 0; i < piece.len; i++)
		hash = (hash ^ piece.bytes[i]) * 16777619u;
	for (slot = hash % count; model->slots[slot] != 0; slot = (slot + 1) % count) {
		const struct catalog_encoder_piece *other = &model->pieces[model->slots[slot]];

		if (other->len == piece.len &&
		    memcmp(model->text + other->start, piece.bytes, piece.len) == 0)
			break;
	}
	return slot;
}
