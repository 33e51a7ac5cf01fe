/* A decoded ballot can be copied, and the copy means the same. */
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/council/ballot.h"
#include "catalog/ledger/council/latest.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_buffer buffer = {0};
	struct catalog_ballot ballot, copy;
	struct catalog_amendment later;

	if (catalog_ballot_decode((struct catalog_span){data, size}, &ballot) != 0)
		return 0;
	ballot.state.is_signed = false;
	require(catalog_ballot_encode(&ballot.state, NULL, &buffer) == 0);
	require(catalog_ballot_decode(catalog_buffer_span(&buffer), &copy) == 0);
	require(copy.state.round == ballot.state.round);
	require(copy.state.is_firm == ballot.state.is_firm && !copy.state.is_signed);
	require(catalog_hash_equal(&copy.state.amendment, &ballot.state.amendment));
	require(copy.motion.signature_count == ballot.motion.signature_count);
	if (catalog_amendment_decode_body(ballot.amendment, &later) == 0 &&
	    catalog_latest_matches(&ballot.motion, &later))
		require(ballot.has_later_cut_offs &&
			!catalog_latest_matches(&later, &ballot.motion));
	catalog_buffer_close(&buffer);
	return 0;
}
