/* Any list of items, as JSON, is refused or gets outcomes that keep the invariants of the
 * evaluation. They are only compared, so every input meets the same store. */
#include <errno.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "tests/fuzz/small_node.h"

static struct small_node node;
static struct node_session *session;

static void close_node(void)
{
	node_control_session_free(session);
	small_node_close(&node);
}

/* Returns NULL if the text is not JSON. */
static struct catalog_value *parse(const void *text, size_t len)
{
	struct catalog_json_error error;
	struct catalog_value *value = NULL;

	(void)catalog_json_read((struct catalog_span){text, len}, &value,
				&error); /* or it stays NULL */
	return value;
}

/* Takes items, which may be NULL. */
static int ask(const char *json, struct catalog_value *items)
{
	struct catalog_value *request = parse(json, strlen(json)), *answer = NULL;
	struct node_error error;
	int r;

	if (items != NULL)
		catalog_map_value(&request, "items", items);
	r = node_control_handle(session, request, &answer, &error);
	catalog_value_free(request);
	catalog_value_free(answer);
	return r;
}

static void open_node(void)
{
	small_node_open(&node, true);
	require(node_control_session_new(node.control, &session) == 0);
	require(atexit(close_node) == 0);
	require(ask("{\"op\":\"publish-begin\",\"source\":{\"name\":\"s\"},\"items\":["
		    "{\"id\":\"a\",\"listing\":{\"title\":{\"en\":\"Wells\"},\"accessRights\":"
		    "\"restricted\"}},"
		    "{\"id\":\"b\",\"listing\":{\"title\":{\"en\":\"Pipes\"}}},"
		    "{\"id\":\"c\",\"listing\":{\"title\":{\"en\":\"Meters\"}}}]}",
		    NULL) == 0);
	require(ask("{\"op\":\"withdraw\",\"id\":\"b\"}", NULL) == 0);
	require(ask("{\"op\":\"withdraw\",\"id\":\"c\",\"erase\":true}", NULL) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char *const requests[] = {
		"{\"op\":\"compare\"}", "{\"op\":\"compare\",\"review\":true,\"erase_older\":true}",
		"{\"op\":\"compare\",\"source\":{\"name\":\"s\"}}",
		"{\"op\":\"compare\",\"source\":{\"name\":\"s\"},\"review\":true}"};
	struct catalog_value *items = parse(data, size);

	if (node.control == NULL)
		open_node();
	for (size_t i = 0; items != NULL && i < sizeof requests / sizeof *requests; i++) {
		int r = ask(requests[i], catalog_value_clone(items));

		require(r == 0 || r == -EINVAL || r == -E2BIG);
	}
	catalog_value_free(items);
	return 0;
}
