#include "node/transport/step.h"

const char *node_step_name(enum node_step step)
{
	static const char *const names[] = {
		[NODE_STEP_DNS] = "dns",
		[NODE_STEP_CONNECT] = "connect",
		[NODE_STEP_PROXY] = "proxy",
		[NODE_STEP_PROXY_AUTH] = "proxy-auth",
		[NODE_STEP_CERTIFICATE] = "certificate",
		[NODE_STEP_UPGRADE] = "upgrade",
		[NODE_STEP_HANDSHAKE] = "handshake",
	};

	return names[step];
}
