#include "node/ask/hosting.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/control.h"
#include "node/base64.h"

#define PIECE_BYTES ((size_t)NODE_CONTROL_REQUEST_MAX / 2)

/* Add the rows from *next on that fit in one request. */
static void add_rows(struct catalog_value **request, const struct catalog_value *rows, size_t *next)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t total = 0, len = 0;
	     r == 0 && total < PIECE_BYTES / 2 && *next < catalog_value_count(rows); total += len) {
		const struct catalog_value *row = catalog_value_at(rows, (*next)++, NULL);

		r = catalog_value_measure(row, CATALOG_VALUE_DEPTH_MAX, &len);
		catalog_map_push(&r, list, catalog_value_clone(row));
	}
	catalog_map_value(request, "rows", list);
	if (r != 0)
		catalog_map_drop(request);
}

int node_hosting_submit(struct node_client *client, const char *member, struct catalog_span bundle,
			const struct catalog_value *local, const char *account,
			const char *account_client, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const struct catalog_value *rows = catalog_value_get(local, "rows"),
				   *source = catalog_value_get(local, "source"),
				   *publication = catalog_value_get(local, "publication");

	for (size_t next = 0;;) {
		bool has_rows = next < catalog_value_count(rows),
		     has_more = has_rows || bundle.len > PIECE_BYTES;
		struct catalog_span piece = {bundle.bytes, has_rows   ? 0
							   : has_more ? PIECE_BYTES
								      : bundle.len};
		struct catalog_value *request = catalog_map_new(), *answer = NULL;
		int r;

		catalog_map_text(&request, "op", "hosted-submit");
		catalog_map_text(&request, "member", member);
		catalog_map_value(&request, "bundle", node_base64_value(piece));
		catalog_map_bool(&request, "more", has_more);
		if (catalog_value_get_bool(local, "resend"))
			catalog_map_bool(&request, "resend", true);
		catalog_map_optional(&request, "account", account);
		catalog_map_optional(&request, "account_client", account_client);
		if (has_rows)
			add_rows(&request, rows, &next);
		if (!has_more && source != NULL)
			catalog_map_value(&request, "source", catalog_value_clone(source));
		if (!has_more && publication != NULL)
			catalog_map_value(&request, "publication",
					  catalog_value_clone(publication));
		r = node_client_call(client, request, has_more ? &answer : ret_answer, ret_error);
		catalog_value_free(answer);
		if (r != 0 || !has_more)
			return r;
		bundle.bytes += piece.len;
		bundle.len -= piece.len;
	}
}
