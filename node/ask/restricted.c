#include "node/ask/restricted.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/home/datadir.h"

_Static_assert(sizeof NODE_RESTRICTED_SOCKET <= sizeof NODE_DATADIR_CONTROL, "see the header");

/* A request that is not listed here is refused. */
static const struct {
	const char *op;
	enum node_restricted_access access;
} allowed[] = {
	{"status", NODE_RESTRICTED_READ},
	{"config", NODE_RESTRICTED_READ},
	{"council", NODE_RESTRICTED_READ},
	{"show", NODE_RESTRICTED_READ},
	{"history", NODE_RESTRICTED_READ},
	{"prove", NODE_RESTRICTED_READ},
	{"export", NODE_RESTRICTED_READ},
	{"follow", NODE_RESTRICTED_READ},
	{"harvests", NODE_RESTRICTED_READ},
	{"dead-links", NODE_RESTRICTED_READ},
	{"compare", NODE_RESTRICTED_READ},
	{"erasures", NODE_RESTRICTED_READ},
	{"version", NODE_RESTRICTED_READ},
	{"origin", NODE_RESTRICTED_READ},
	{"overview", NODE_RESTRICTED_READ},
	{"rotation", NODE_RESTRICTED_READ},
	{"revoked", NODE_RESTRICTED_READ},
	{"revoked-dismiss", NODE_RESTRICTED_PUBLISH},
	{"member", NODE_RESTRICTED_READ},
	{"members", NODE_RESTRICTED_READ},
	{"hosted", NODE_RESTRICTED_READ},
	{"hosted-state", NODE_RESTRICTED_READ},
	{"hosted-submit", NODE_RESTRICTED_PUBLISH},
	{"act-as", NODE_RESTRICTED_READ},
	{"member-set", NODE_RESTRICTED_PUBLISH},
	{"officer-list", NODE_RESTRICTED_READ},
	{"officer-invitation", NODE_RESTRICTED_READ},
	{"officer-draft", NODE_RESTRICTED_READ},
	{"officer-register", NODE_RESTRICTED_PUBLISH},
	{"officer-challenge", NODE_RESTRICTED_PUBLISH},
	{"officer-act", NODE_RESTRICTED_PUBLISH},
	{"source-list", NODE_RESTRICTED_READ},
	{"source-rows", NODE_RESTRICTED_READ},
	{"source-set", NODE_RESTRICTED_PUBLISH},
	{"source-remove", NODE_RESTRICTED_PUBLISH},
	{"source-result", NODE_RESTRICTED_PUBLISH},
	{"source-run", NODE_RESTRICTED_PUBLISH},
	{"source-hold", NODE_RESTRICTED_PUBLISH},
	{"source-commit", NODE_RESTRICTED_PUBLISH},
	{"publish-begin", NODE_RESTRICTED_PUBLISH},
	{"publish-put", NODE_RESTRICTED_PUBLISH},
	{"publish-reject", NODE_RESTRICTED_PUBLISH},
	{"publish-hide", NODE_RESTRICTED_PUBLISH},
	{"publish-withdraw", NODE_RESTRICTED_PUBLISH},
	{"publish-end", NODE_RESTRICTED_PUBLISH},
	{"publish-abort", NODE_RESTRICTED_PUBLISH},
	{"withdraw", NODE_RESTRICTED_PUBLISH},
	{"witness", NODE_RESTRICTED_PUBLISH},
	{"bundle-take", NODE_RESTRICTED_VIA},
	{"via-identify", NODE_RESTRICTED_VIA},
	{"via-back", NODE_RESTRICTED_VIA},
	{"via-ready", NODE_RESTRICTED_VIA},
};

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
	for (size_t i = 0; i < sizeof allowed / sizeof allowed[0]; i++)
		if (strcmp(allowed[i].op, op) == 0 && allowed[i].access <= access)
			return 0;
	return node_error_set(ret_error, -EPERM,
			      "the request \"%.40s\" is not allowed on the restricted socket; send "
			      "it to " NODE_DATADIR_CONTROL,
			      op);
}
