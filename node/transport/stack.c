#include "node/transport/stack.h"

#include <assert.h>

typedef int emit_function(struct node_layer *layer, const struct node_layer_output *output);

void node_stack_push(struct node_stack *stack, struct node_layer *layer)
{
	assert(stack->count < NODE_STACK_LAYERS_MAX);
	stack->layers[stack->count++] = layer;
}

void node_stack_close(struct node_stack *stack)
{
	while (stack->count > 0) {
		struct node_layer *layer = stack->layers[--stack->count];

		layer->type->free(layer);
	}
}

bool node_stack_needs_preparing(const struct node_stack *stack)
{
	for (size_t i = 0; i < stack->count; i++)
		if (stack->layers[i]->type->prepare != NULL)
			return true;
	return false;
}

int node_stack_prepare(struct node_stack *stack, struct node_step_failure *ret_failure)
{
	int r = 0;

	for (size_t i = 0; i < stack->count && r == 0; i++) {
		struct node_layer *layer = stack->layers[i];

		ret_failure->step = layer->step;
		if (layer->type->prepare != NULL)
			r = layer->type->prepare(layer, &ret_failure->error);
	}
	return r;
}

/* Pass bytes down through the lowest count layers. */
static int send_through(struct node_stack *stack, size_t count, struct catalog_span bytes,
			struct catalog_buffer *wire)
{
	struct catalog_buffer buffers[NODE_STACK_LAYERS_MAX] = {{0}};
	int r = 0;

	if (bytes.len == 0 || count > stack->count - stack->ended)
		return 0;
	if (count == 0)
		return catalog_buffer_append(wire, bytes.bytes, bytes.len);
	for (size_t i = count; i-- > 0 && r == 0;) {
		struct node_layer_output output = {.down = i > 0 ? &buffers[i] : wire,
						   .error = &stack->error};

		r = stack->layers[i]->type->send(stack->layers[i], bytes, &output);
		bytes = catalog_buffer_span(output.down);
	}
	for (size_t i = 0; i < count; i++)
		catalog_buffer_close(&buffers[i]);
	return r;
}

/* Call the start, tick or end function of a layer, and send what it produces. */
static int emit(struct node_stack *stack, size_t index, emit_function *function,
		struct catalog_buffer *wire)
{
	struct catalog_buffer down = {0};
	struct node_layer_output output = {.down = &down, .error = &stack->error};
	int r = function != NULL ? function(stack->layers[index], &output) : 0;

	if (r == 0)
		r = send_through(stack, index, catalog_buffer_span(&down), wire);
	catalog_buffer_close(&down);
	return r;
}

int node_stack_start(struct node_stack *stack, struct catalog_buffer *wire)
{
	int r = 0;

	while (r == 0 && stack->started < stack->count &&
	       (stack->started == 0 || stack->layers[stack->started - 1]->is_open)) {
		size_t i = stack->started++;

		if (!stack->layers[i]->is_open)
			r = emit(stack, i, stack->layers[i]->type->start, wire);
	}
	return r;
}

int node_stack_receive(struct node_stack *stack, struct catalog_span bytes,
		       struct catalog_buffer *payload, struct catalog_buffer *wire)
{
	struct catalog_buffer ups[NODE_STACK_LAYERS_MAX] = {{0}}, down = {0};
	int r = 0;

	for (size_t i = 0; i < stack->started && bytes.len > 0 && r == 0; i++) {
		struct node_layer_output output = {i + 1 < stack->count ? &ups[i] : payload, &down,
						   &stack->error};
		int sent;

		down.len = 0;
		r = stack->layers[i]->type->receive(stack->layers[i], bytes, &output);
		/* A layer that fails may have an alert to send. */
		sent = send_through(stack, i, catalog_buffer_span(&down), wire);
		if (r == 0)
			r = sent != 0 ? sent : node_stack_start(stack, wire);
		bytes = catalog_buffer_span(output.up);
	}
	for (size_t i = 0; i < stack->count; i++)
		catalog_buffer_close(&ups[i]);
	catalog_buffer_close(&down);
	return r;
}

int node_stack_send(struct node_stack *stack, struct catalog_span payload,
		    struct catalog_buffer *wire)
{
	return send_through(stack, stack->count, payload, wire);
}

int node_stack_tick(struct node_stack *stack, struct catalog_buffer *wire)
{
	size_t top = stack->count - 1;

	return stack->ended > 0 ? 0 : emit(stack, top, stack->layers[top]->type->tick, wire);
}

int node_stack_end(struct node_stack *stack, struct catalog_buffer *wire)
{
	size_t wanted = node_stack_has_ended(stack) ? stack->count : 1;
	int r = 0;

	while (r == 0 && stack->ended < wanted) {
		size_t i = stack->count - ++stack->ended;

		r = emit(stack, i, stack->layers[i]->type->end, wire);
	}
	return r;
}

const struct node_layer *node_stack_opening(const struct node_stack *stack)
{
	for (size_t i = 0; i < stack->count; i++)
		if (!stack->layers[i]->is_open)
			return stack->layers[i];
	return NULL;
}

bool node_stack_has_ended(const struct node_stack *stack)
{
	for (size_t i = 0; i < stack->count; i++)
		if (stack->layers[i]->has_ended)
			return true;
	return false;
}
