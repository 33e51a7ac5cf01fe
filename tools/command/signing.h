/* tools/command/signing.h - a request that has the node sign: waits until the other members have told it
 * where its own log stands, or insists.
 */
#ifndef TOOLS_COMMAND_SIGNING_H
#define TOOLS_COMMAND_SIGNING_H

#include "catalog/base/value.h"
#include "node/ask/client.h"
#include "tools/command/call.h"

#define TOOLS_SIGNING_TIMEOUT_S     60
#define TOOLS_SIGNING_ARRIVAL_S     120 /* news of a log is passed on once a minute at least */
#define TOOLS_SIGNING_TIMEOUT_S_MAX 86400

/* As tools_call_ask(), but where the node answers "unconfirmed": ask again for as long as --timeout
 * says, with a bar on a terminal; or, with --force-new-log, say what that does and insist.
 * publish-begin with items also waits for another run, and returns -EBADE without a message. */
int tools_signing_ask(const struct tools_call *call, struct node_client *client,
		      struct catalog_value *request, struct catalog_value **ret_answer);

/* The same about something that another node may have sent just now: while fedcatd does not know
 * it, say that the awaited thing has not come yet, and ask again, for as long as --timeout says. */
int tools_signing_ask_awaited(const struct tools_call *call, struct node_client *client,
			      struct catalog_value *request, const char *awaited,
			      struct catalog_value **ret_answer);

/* On a node that keeps keys, warn that an action which confirms or forces its own log also releases
 * the other logs, and require --yes.  Returns 0 or an exit status. */
int tools_signing_check_custody(const struct tools_call *call, const char *action);

/* Whether the node knows of a pending key rotation for its member, and the warning about it, which
 * the functions above print before signing, also during a vote on the member's suspension. */
bool tools_signing_is_rotating(struct node_client *client);
void tools_signing_warn_rotation(const struct tools_call *call);

/* Say so if the signed change must wait before the node announces it. */
void tools_signing_show_wait(const struct tools_terminal *terminal,
			     const struct catalog_value *answer);

#endif
