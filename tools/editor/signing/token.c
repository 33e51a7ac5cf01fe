#include "tools/editor/signing/token.h"

#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "node/answer/custody.h"
#include "tools/command/call.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/http/settings.h"

struct catalog_value *editor_token_act_as(const char *node_dir, const char *member)
{
	struct catalog_value *message = tools_call_request("act-as");
	struct catalog_buffer token = {0};
	int fd = editor_directory_open(node_dir, EDITOR_DIR, false);

	catalog_map_text(&message, "member", member);
	if (fd < 0)
		return message;
	if (editor_directory_read(fd, strchr(NODE_CUSTODY_TOKEN_FILE, '/') + 1,
				  NODE_CUSTODY_TOKEN_BYTES, &token) == 0 &&
	    token.len > 0)
		catalog_map_text_n(&message, "token", (const char *)token.bytes, token.len);
	catalog_buffer_close(&token);
	(void)close(fd); /* only read */
	return message;
}
