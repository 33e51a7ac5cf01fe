/* tools/editor/mail/ended_tokens.h - tells the approvers when a program's token has ended.
 *
 * Pages, commands, successions and restores all change accounts, and some of them run while the
 * editor is stopped.  The editor therefore looks for ended tokens, and reports each one once.
 */
#ifndef TOOLS_EDITOR_MAIL_ENDED_TOKENS_H
#define TOOLS_EDITOR_MAIL_ENDED_TOKENS_H

#include "tools/editor/http/tenants.h"

/* Check the tokens of the host and of all hosted members.  One thread at a time. */
void editor_ended_tokens_notify(struct editor *host, struct editor_tenants *tenants);

#endif
