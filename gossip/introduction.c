#include "gossip/introduction.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "gossip/state.h"

#define CONTEXT "fedcat-introduction-v1"

/* The signed bytes. */
struct statement {
	char context[sizeof CONTEXT];
	struct catalog_hash federation;
	struct catalog_node_key node_key;
	uint8_t time[8];
};
static_assert(sizeof(struct statement) == sizeof CONTEXT + 72, "it has no padding");

static struct statement make_statement(const struct catalog_charter *charter,
				       const struct catalog_node_key *node_key, int64_t time_s)
{
	struct statement statement = {
		CONTEXT, *catalog_charter_federation(charter), *node_key, {0}};

	for (size_t i = 0; i < sizeof statement.time; i++)
		statement.time[i] = (uint8_t)((uint64_t)time_s >> (56 - 8 * i));
	return statement;
}

int gossip_introduction_write(const struct catalog_charter *charter, uint32_t member,
			      const struct catalog_secret *secret,
			      const struct catalog_node_key *node_key, int64_t now_s,
			      struct catalog_buffer *buffer)
{
	struct statement statement = make_statement(charter, node_key, now_s);
	uint8_t signature[crypto_sign_BYTES];

	(void)crypto_sign_detached(signature, NULL, (const uint8_t *)&statement, sizeof statement,
				   secret->bytes); /* cannot fail */
	if (catalog_pack_array(buffer, 4) != 0 ||
	    catalog_pack_number(buffer, GOSSIP_INTRODUCTION_KIND) != 0 ||
	    catalog_pack_number(buffer, member) != 0 || catalog_pack_int(buffer, now_s) != 0 ||
	    catalog_pack_bin(buffer, signature, sizeof signature) != 0)
		return -ENOMEM;
	return 0;
}

int gossip_introduction_read(const struct catalog_charter *charter, struct catalog_span message,
			     const struct catalog_node_key *node_key,
			     struct gossip_introduction *ret_introduction)
{
	struct catalog_unpack in = catalog_unpack_of(message);
	uint8_t signature[crypto_sign_BYTES];
	const struct catalog_member *member;
	struct statement statement;
	uint64_t kind;
	int64_t time_s;

	catalog_unpack_tuple(&in, 4);
	kind = catalog_unpack_unsigned(&in, UINT32_MAX);
	member =
		catalog_charter_member(charter, (uint32_t)catalog_unpack_unsigned(&in, UINT32_MAX));
	time_s = (int64_t)catalog_unpack_unsigned(&in, INT64_MAX / 2);
	catalog_unpack_bytes(&in, signature, sizeof signature);
	if (!catalog_unpack_done(&in) || kind != GOSSIP_INTRODUCTION_KIND)
		return -EBADMSG;
	statement = make_statement(charter, node_key, time_s);
	if (member == NULL || crypto_sign_verify_detached(signature, (const uint8_t *)&statement,
							  sizeof statement, member->key.bytes) != 0)
		return -EKEYREJECTED;
	*ret_introduction = (struct gossip_introduction){member->index, member->key, time_s};
	return 0;
}

bool gossip_introduction_is_valid(const struct gossip_introduction *introduction,
				  const struct catalog_charter *charter, uint32_t member,
				  int64_t now_s)
{
	const struct catalog_member *current = catalog_charter_member(charter, member);

	return introduction->time_s != 0 && introduction->member == member && current != NULL &&
	       current->standing == CATALOG_STANDING_MEMBER &&
	       memcmp(&current->key, &introduction->key, sizeof current->key) == 0 &&
	       now_s > introduction->time_s - GOSSIP_INTRODUCTION_VALID_S &&
	       now_s < introduction->time_s + GOSSIP_INTRODUCTION_VALID_S;
}

static bool is_needed(const struct gossip_node *node, const struct catalog_member *self,
		      const struct catalog_node_key *key)
{
	if (gossip_roster_judge(node->roster, self->index, key, node->now_s, NULL) !=
	    CATALOG_NODE_GOOD)
		return true;
	for (size_t i = 0; i < self->node_count; i++)
		if (memcmp(&self->nodes[i], key, sizeof *key) == 0)
			return false;
	/* The entry that authorises the key may not have left this node yet, or peers may have
	 * rolled it back for a key rotation. */
	return true;
}

void gossip_introduction_send(struct gossip_node *node, uint64_t link_id,
			      const struct catalog_secret *secret)
{
	const struct catalog_member *self =
		catalog_charter_member(node->charter, node->options.self);
	struct gossip_link *link = gossip_node_link(node, link_id);
	struct catalog_buffer message = {0};
	struct catalog_node_key key;

	if (self == NULL || link == NULL || !link->is_outgoing)
		return;
	gossip_noise_public(node->options.secret, &key);
	if (is_needed(node, self, &key) &&
	    (gossip_introduction_write(node->charter, self->index, secret, &key, node->now_s,
				       &message) != 0 ||
	     gossip_frame_writer_push(link->writer, GOSSIP_LANE_CONTROL,
				      catalog_buffer_span(&message)) != 0))
		gossip_link_close(link, GOSSIP_BOOK_FAILED, "out of memory");
	catalog_buffer_close(&message);
}
