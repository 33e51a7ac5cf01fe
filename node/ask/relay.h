/* node/ask/relay.h - the signer process (node/ask/signer.h): opens the node, and answers the
 * restricted requests of its parent.
 *
 * It works on the store itself, or forwards to control.sock if a fedcatd without a restricted
 * socket is running.  Its first reply comes unrequested: {running: whether fedcatd answers}, or
 * the reason why the node cannot be opened.
 */
#ifndef NODE_ASK_RELAY_H
#define NODE_ASK_RELAY_H

/* Serve until the parent closes the connection.  args are the count words after
 * NODE_SIGNER_OPTION.  Returns an exit status. */
int node_relay_main(int count, char *const *args);

#endif
