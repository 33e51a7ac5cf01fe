#include "node/ask/restricted.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/answer/requests.h"
#include "node/home/datadir.h"

static_assert(sizeof NODE_RESTRICTED_SOCKET <= sizeof NODE_DATADIR_CONTROL, "see the header");

static bool is_allowed(enum node_restricted_access access, unsigned allow)
{
	return (allow & NODE_REQUESTS_READER) != 0 ||
	       ((allow & NODE_REQUESTS_PUBLISHER) != 0 && access >= NODE_RESTRICTED_PUBLISH) ||
	       ((allow & NODE_REQUESTS_SIGNER) != 0 && access >= NODE_RESTRICTED_VIA);
}

int node_restricted_check(enum node_restricted_access access, const struct catalog_value *request,
			  struct node_error *ret_error)
{
	const char *op = catalog_value_get_text(request, "op");

	if (access < NODE_RESTRICTED_FORCE && catalog_value_get_bool(request, "force_new_log"))
		return node_error_set(
			ret_error, -EPERM,
			"--force-new-log is not allowed on the restricted socket; run "
			"the command with access to " NODE_DATADIR_CONTROL);
	/* Other nodes connect to this URL. */
	if (strcmp(op, "member-set") == 0 && catalog_value_get(request, "url") != NULL)
		return node_error_set(ret_error, -EPERM,
				      "changing the node URL is not allowed on the restricted "
				      "socket; run 'fedcat member set --url'");
	/* Other nodes neither wait for a hosted member nor expect its attestations. */
	if (access < NODE_RESTRICTED_VIA && strcmp(op, "member-set") == 0 &&
	    catalog_value_get(request, "host") != NULL)
		return node_error_set(ret_error, -EPERM,
				      "changing the host is not allowed on the restricted socket");
	if (is_allowed(access, node_requests_find(request)->allow))
		return 0;
	return node_error_set(ret_error, -EPERM,
			      "the request \"%.40s\" is not allowed on the restricted socket; send "
			      "it to " NODE_DATADIR_CONTROL,
			      op);
}
