#include "catalog/ledger/council/ballot.h"

#include <assert.h>
#include <errno.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/votes.h"

#define MSGPACK_FALSE 0xc2
#define MSGPACK_TRUE  0xc3

/* A vote has at most 111 bytes in any encoding, so a seat can copy every valid ballot. */
static_assert(CATALOG_BALLOT_BODIES_BYTES_MAX + 111 * (size_t)CATALOG_AMENDMENT_SIGNATURES_MAX +
			      1024 <=
		      (size_t)CATALOG_ENTRY_BYTES_MAX,
	      "a ballot fits into an entry");

int catalog_ballot_write_content(const struct catalog_amendment *motion,
				 struct catalog_span amendment, struct catalog_buffer *buffer)
{
	int r = catalog_pack_bin(buffer, motion->body.bytes, motion->body.len);

	if (r == 0)
		r = catalog_pack_array(buffer, (uint32_t)motion->signature_count);
	for (size_t i = 0; r == 0 && i < motion->signature_count; i++) {
		const struct catalog_signature *vote = &motion->signatures[i];

		if ((r = catalog_pack_array(buffer, 2)) == 0 &&
		    (r = catalog_pack_bin(buffer, vote->key.bytes, sizeof vote->key.bytes)) == 0)
			r = catalog_pack_bin(buffer, vote->bytes, sizeof vote->bytes);
	}
	if (r != 0)
		return r;
	return amendment.len > 0 ? catalog_pack_bin(buffer, amendment.bytes, amendment.len)
				 : catalog_pack_nil(buffer);
}

int catalog_ballot_encode(const struct catalog_rounds_ballot *state,
			  const struct catalog_secret *secret, struct catalog_buffer *buffer)
{
	struct catalog_signature signature;
	int r;

	assert(state->round > 0);
	if ((r = catalog_pack_array(buffer, 6)) != 0 ||
	    (r = catalog_pack_number(buffer, state->round)) != 0 ||
	    (r = catalog_pack_bool(buffer, state->is_firm)) != 0 ||
	    (r = catalog_buffer_append(buffer, state->content.bytes, state->content.len)) != 0)
		return r;
	if (!state->is_signed)
		return catalog_pack_nil(buffer);
	catalog_amendment_sign(&state->amendment, secret, &signature);
	return catalog_pack_bin(buffer, signature.bytes, sizeof signature.bytes);
}

static bool unpack_bool(struct catalog_unpack *in)
{
	struct catalog_span value = catalog_unpack_any(in);
	uint8_t byte = value.len == 1 ? value.bytes[0] : 0;

	catalog_unpack_require(in, byte == MSGPACK_TRUE || byte == MSGPACK_FALSE);
	return byte == MSGPACK_TRUE;
}

int catalog_ballot_decode(struct catalog_span bytes, struct catalog_ballot *ret_ballot)
{
	struct catalog_rounds_ballot *state = &ret_ballot->state;
	struct catalog_amendment *motion = &ret_ballot->motion;
	struct catalog_unpack in = catalog_unpack_of(bytes);
	struct catalog_span body, later = {NULL, 0};

	*state = (struct catalog_rounds_ballot){0};
	catalog_unpack_tuple(&in, 6);
	state->round = (uint32_t)catalog_unpack_number(&in, CATALOG_ROUNDS_LAST);
	state->is_firm = unpack_bool(&in);
	state->content = in.rest;
	body = catalog_unpack_bin(&in);
	if (in.is_bad || state->round == 0 || catalog_amendment_decode_body(body, motion) != 0)
		return -EBADMSG;
	motion->signature_count =
		catalog_unpack_array(&in, (size_t)CATALOG_AMENDMENT_SIGNATURES_MAX);
	for (size_t i = 0; i < motion->signature_count; i++) {
		struct catalog_signature *vote = &motion->signatures[i];

		catalog_unpack_tuple(&in, 2);
		catalog_unpack_bytes(&in, vote->key.bytes, sizeof vote->key.bytes);
		catalog_unpack_bytes(&in, vote->bytes, sizeof vote->bytes);
	}
	ret_ballot->has_later_cut_offs = !catalog_unpack_nil(&in);
	if (ret_ballot->has_later_cut_offs)
		later = catalog_unpack_bin(&in);
	state->content.len -= in.rest.len;
	state->is_signed = !catalog_unpack_nil(&in);
	if (state->is_signed)
		catalog_unpack_bytes(&in, ret_ballot->signature.bytes,
				     sizeof ret_ballot->signature.bytes);
	if (!catalog_unpack_done(&in))
		return -EBADMSG;
	ret_ballot->amendment = ret_ballot->has_later_cut_offs ? later : body;
	catalog_hash_of(ret_ballot->amendment.bytes, ret_ballot->amendment.len, &state->amendment);
	return body.len + later.len > CATALOG_BALLOT_BODIES_BYTES_MAX ? -E2BIG : 0;
}

static int verify_cut_offs(const struct catalog_charter *charter,
			   const struct catalog_ballot *ballot)
{
	struct catalog_amendment amendment;
	struct catalog_charter_tally tally;

	if (catalog_amendment_decode_body(ballot->amendment, &amendment) != 0 ||
	    !catalog_latest_applies(charter, &ballot->motion) ||
	    !catalog_latest_matches(&ballot->motion, &amendment))
		return -EPROTO;
	return catalog_charter_judge(charter, &amendment, &tally, NULL);
}

int catalog_ballot_verify(const struct catalog_charter *charter,
			  const struct catalog_ballot *ballot)
{
	struct catalog_amendment motion = ballot->motion;
	char why[CATALOG_CHANGE_WHY_BYTES];
	struct catalog_charter_tally tally;
	int r = catalog_votes_judge(charter, &motion, &tally, NULL);

	if (r == 0 && !catalog_amendment_is_understood(&motion, why))
		r = -EPROTO;
	if (r == 0 && ballot->has_later_cut_offs)
		r = verify_cut_offs(charter, ballot);
	if (r != 0)
		return r == -ENOMEM ? r : -EPROTO;
	if (motion.signature_count < ballot->motion.signature_count)
		return -EKEYREJECTED;
	return catalog_charter_tally_is_full(&tally) ? 0 : -EKEYREJECTED;
}
