#include "tools/command/operate/running.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/buffer.h"
#include "node/ask/channel.h"
#include "node/ask/reply.h"
#include "node/home/datadir.h"
#include "tools/command/call.h"

#define REQUEST_BYTES_MAX 256
#define SILENCE_MS        10000

enum tools_running tools_running_ask(const char *dir, const char *op,
				     struct catalog_value **ret_answer,
				     struct node_error *ret_error)
{
	return tools_running_send(dir, tools_call_request(op), ret_answer, ret_error);
}

enum tools_running tools_running_send(const char *dir, struct catalog_value *request,
				      struct catalog_value **ret_answer,
				      struct node_error *ret_error)
{
	struct catalog_value *reply = NULL;
	enum tools_running running = TOOLS_RUNNING_SILENT;
	struct node_channel *channel = NULL;
	struct catalog_buffer frame = {0};
	int r = node_channel_open(dir, &channel);

	*ret_answer = NULL;
	if (r == -ENOENT || r == -ECONNREFUSED) {
		(void)node_error_set(ret_error, r, "fedcatd is not running in %s", dir);
		catalog_value_free(request);
		return TOOLS_RUNNING_NOT;
	}
	if (r == 0) {
		node_channel_limit(channel, SILENCE_MS);
		r = request != NULL ? node_reply_frame(request, REQUEST_BYTES_MAX, &frame)
				    : -ENOMEM;
	}
	if (r == 0)
		r = node_channel_send(channel, catalog_buffer_span(&frame));
	if (r == 0)
		r = node_channel_receive(channel, &reply);
	if (r != 0) {
		(void)node_error_set(ret_error, r, "fedcatd in %s is not responding: %s", dir,
				     node_error_words(r));
	} else {
		running = TOOLS_RUNNING_ANSWERS;
		if (node_reply_outcome(reply, ret_answer, ret_error) != 0)
			*ret_answer = NULL;
	}
	catalog_value_free(reply);
	catalog_value_free(request);
	catalog_buffer_close(&frame);
	node_channel_free(channel);
	return running;
}

bool tools_running_has_systemd(const char *dir)
{
	/* sd_booted(3): containers have the same directory, and no systemd. */
	return strcmp(dir, NODE_DATADIR_SERVICE) == 0 && access("/run/systemd/system", F_OK) == 0;
}

void tools_running_print_start(const struct tools_terminal *t, const char *dir)
{
	if (tools_running_has_systemd(dir)) {
		tools_terminal_print(t, "systemctl start fedcatd");
		return;
	}
	tools_terminal_print(t, "fedcatd --dir ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, dir);
}
