/* fedcat-reader parses foreign files for fedcat and fedcatd, which start it (node/reader/reader.h).
 * It confines itself, and then answers requests until its socket is closed. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/decompress.h"
#include "catalog/reader/core/files.h"
#include "catalog/reader/json/mapping.h"
#include "tools/reader/catalogue.h"
#include "tools/reader/cells.h"
#include "tools/reader/channel.h"
#include "tools/reader/confine.h"
#include "tools/reader/encode.h"
#include "tools/reader/members.h"
#include "tools/reader/portal.h"
#include "tools/reader/profile.h"

#define MEMORY_OPTION "--memory="

/* A catalog_decompress_output. */
static int send_block(void *arg, const void *bytes, size_t len)
{
	(void)arg;
	node_reader_wire_put_bytes(tools_channel_begin(NODE_READER_ITEM),
				   (struct catalog_span){bytes, len});
	return tools_channel_end();
}

static int unpack(struct tools_request *request)
{
	uint64_t format = node_reader_wire_number(&request->in, CATALOG_DECOMPRESS_ZSTD);
	struct catalog_decompress *stream = NULL;
	int r = catalog_decompress_new((enum catalog_decompress_format)format, &stream, send_block,
				       NULL);

	if (r == 0)
		r = catalog_decompress_feed(stream, request->text);
	if (r == 0)
		r = catalog_decompress_finish(stream);
	catalog_decompress_free(stream);
	return r;
}

enum input { NO_FILE, OPEN_FILE, MAPPED_FILE };

static const struct handler {
	int (*run)(struct tools_request *request);
	enum input input;
} handlers[NODE_READER_TYPE_COUNT] = {
	[NODE_READER_BEGIN] = {tools_catalogue_begin, NO_FILE},
	[NODE_READER_READ] = {tools_catalogue_read, OPEN_FILE},
	[NODE_READER_HAS] = {tools_catalogue_has, NO_FILE},
	[NODE_READER_WHOLE] = {tools_catalogue_whole, NO_FILE},
	[NODE_READER_PROPERTY] = {tools_catalogue_property, NO_FILE},
	[NODE_READER_KIND] = {tools_portal_kind, MAPPED_FILE},
	[NODE_READER_PAGE] = {tools_portal_page, MAPPED_FILE},
	[NODE_READER_LOOKUP] = {tools_portal_lookup, MAPPED_FILE},
	[NODE_READER_FORMATS] = {tools_portal_formats, MAPPED_FILE},
	[NODE_READER_STUDIES] = {tools_portal_studies, MAPPED_FILE},
	[NODE_READER_FOREIGN] = {tools_portal_foreign, MAPPED_FILE},
	[NODE_READER_MEMBERS] = {tools_members_read, OPEN_FILE},
	[NODE_READER_UNPACK] = {unpack, MAPPED_FILE},
	[NODE_READER_CELLS] = {tools_cells_read, OPEN_FILE},
	[NODE_READER_PROFILE_STREAM] = {tools_profile_stream, NO_FILE},
	[NODE_READER_PROFILE_WORKBOOK] = {tools_profile_workbook, OPEN_FILE},
	[NODE_READER_CUT] = {tools_profile_cut, MAPPED_FILE},
	[NODE_READER_MODEL] = {tools_encode_load, OPEN_FILE},
	[NODE_READER_ENCODE] = {tools_encode_text, NO_FILE},
};

static int run_mapped(const struct handler *handler, struct tools_request *request)
{
	struct stat status;
	void *bytes;
	int r;

	if (fstat(STDIN_FILENO, &status) != 0)
		return -errno;
	request->text = (struct catalog_span){(const uint8_t *)"", (size_t)status.st_size};
	if (status.st_size == 0)
		return handler->run(request);
	bytes = mmap(NULL, request->text.len, PROT_READ, MAP_PRIVATE, STDIN_FILENO, 0);
	if (bytes == MAP_FAILED)
		return -errno;
	request->text.bytes = bytes;
	r = handler->run(request);
	(void)munmap(bytes, request->text.len); /* it was mapped */
	return r;
}

static int handle(struct tools_request *request, int file)
{
	const struct handler *handler = &handlers[request->in.type];
	int r;

	if (handler->run == NULL)
		return -EINVAL;
	if (handler->input == NO_FILE)
		return handler->run(request);
	if (dup2(file, STDIN_FILENO) < 0)
		return -errno;
	r = handler->input == MAPPED_FILE ? run_mapped(handler, request) : handler->run(request);
	(void)dup2(STDOUT_FILENO, STDIN_FILENO); /* /dev/null again */
	return r;
}

static int send_now(void)
{
	int r = tools_channel_end();

	return r == 0 ? tools_channel_flush() : r;
}

static int greet(struct tools_confine confinement)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_HELLO);

	node_reader_wire_put_number(out, NODE_READER_WIRE_VERSION);
	node_reader_wire_put_number(out, (uint64_t)confinement.landlock_errno);
	node_reader_wire_put_number(out, (uint64_t)confinement.seccomp_errno);
	return send_now();
}

/* Answer one request.  Returns 0, or as tools_channel_receive(). */
static int serve(struct tools_request *request, struct catalog_buffer *buffer)
{
	struct node_reader_out *out;
	int file, r = tools_channel_receive(buffer, &request->in, &file);

	if (r != 0)
		return r;
	request->error = (struct catalog_reader_error){0};
	r = handle(request, file);
	if (file >= 0)
		(void)close(file); /* only read */
	out = tools_channel_begin(NODE_READER_DONE);
	node_reader_wire_put_number(out, (uint64_t)abs(r));
	node_reader_wire_put_text(out, r != 0 ? request->error.text : "");
	node_reader_wire_put_text(out, request->error.kind != NULL ? request->error.kind : "");
	node_reader_wire_put_text(out, request->error.subject);
	return send_now();
}

int main(int argc, char **argv)
{
	struct tools_request request = {0};
	struct catalog_buffer buffer = {0};
	int r;

	if (argc != 2 || strncmp(argv[1], MEMORY_OPTION, strlen(MEMORY_OPTION)) != 0) {
		(void)fputs("fedcat-reader is an internal program of fedcat and fedcatd; to check "
			    "a file, run 'fedcat publish --dry-run FILE'\n",
			    stderr);
		return 2;
	}
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL); /* else it ends at its next read or write */
	(void)signal(SIGPIPE, SIG_IGN);
	r = greet(tools_confine_process(strtoull(argv[1] + strlen(MEMORY_OPTION), NULL, 10)));
	while (r == 0)
		r = serve(&request, &buffer);
	catalog_reader_files_free(request.files);
	catalog_reader_mapping_free(request.compiled);
	catalog_buffer_close(&buffer);
	return r == -EPIPE ? 0 : 1;
}
