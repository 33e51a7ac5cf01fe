#include "node/ask/hosting.h"

#include "catalog/base/map.h"
#include "node/answer/control.h"
#include "node/base64.h"

#define PIECE_BYTES ((size_t)NODE_CONTROL_REQUEST_MAX / 2)

int node_hosting_submit(struct node_client *client, const char *member, struct catalog_span bundle,
			const char *account, const char *account_client,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	for (;;) {
		bool has_more = bundle.len > PIECE_BYTES;
		struct catalog_span piece = {bundle.bytes, has_more ? PIECE_BYTES : bundle.len};
		struct catalog_value *request = catalog_map_new(), *answer = NULL;
		int r;

		catalog_map_text(&request, "op", "hosted-submit");
		catalog_map_text(&request, "member", member);
		catalog_map_value(&request, "bundle", node_base64_value(piece));
		catalog_map_bool(&request, "more", has_more);
		catalog_map_optional(&request, "account", account);
		catalog_map_optional(&request, "account_client", account_client);
		r = node_client_call(client, request, has_more ? &answer : ret_answer, ret_error);
		catalog_value_free(answer);
		if (r != 0 || !has_more)
			return r;
		bundle.bytes += piece.len;
		bundle.len -= piece.len;
	}
}
