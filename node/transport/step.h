/* node/transport/step.h - the steps of opening a connection to a peer. */
#ifndef NODE_TRANSPORT_STEP_H
#define NODE_TRANSPORT_STEP_H

#include "node/error.h"

enum node_step {
	NODE_STEP_DNS,
	NODE_STEP_CONNECT,
	NODE_STEP_PROXY,       /* reaching the proxy, or its response to CONNECT */
	NODE_STEP_PROXY_AUTH,  /* status 407 */
	NODE_STEP_CERTIFICATE, /* the TLS handshake */
	NODE_STEP_UPGRADE,     /* the WebSocket handshake */
	NODE_STEP_HANDSHAKE,   /* the Noise handshake */
};

struct node_step_failure {
	enum node_step step;
	struct node_error error; /* never contains credentials */
};

/* "dns", "connect", "proxy", "proxy-auth", "certificate", "upgrade" or "handshake". */
const char *node_step_name(enum node_step step);

#endif
