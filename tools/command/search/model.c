#include "tools/command/search/model.h"

#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/format/spool/temporary.h"
#include "catalog/search/encoder/convert.h"
#include "catalog/search/encoder/model.h"
#include "node/file.h"
#include "node/home/system_data.h"
#include "tools/command/progress.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define CONNECT_SECONDS 10
#define SECONDS_MAX     (6 * 3600)

enum { TOKENIZER, WEIGHTS, SOURCES };

static const struct source {
	const char *name, *hash;
	uint64_t len;
} sources[SOURCES] = {
	[TOKENIZER] = {"tokenizer.json", TOOLS_MODEL_TOKENIZER, 9081382},
	[WEIGHTS] = {"model.safetensors", TOOLS_MODEL_WEIGHTS, 214000232},
};

struct download {
	const struct source *source;
	FILE *file;
	uint64_t len;
	struct tools_progress progress;
};

/* Map a file and close it.  If fd is negative, this returns errno's error. */
static int map_file(int fd, struct catalog_span *ret_bytes)
{
	struct stat status = {0};
	int r = fd >= 0 && fstat(fd, &status) == 0 ? 0 : -errno;
	size_t len = S_ISREG(status.st_mode) ? (size_t)status.st_size : 0;
	void *bytes = len > 0 ? mmap(NULL, len, PROT_READ, MAP_PRIVATE, fd, 0) : NULL;

	if (bytes == MAP_FAILED)
		r = -errno;
	else
		*ret_bytes = (struct catalog_span){bytes, len};
	if (fd >= 0)
		(void)close(fd); /* it was only read */
	return r;
}

static int map_path(const char *path, struct catalog_span *ret_bytes)
{
	return map_file(open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK), ret_bytes);
}

static void unmap(struct catalog_span bytes)
{
	if (bytes.len > 0)
		(void)munmap((void *)(uintptr_t)bytes.bytes, bytes.len); /* it was mapped */
}

/* Nothing is parsed before this check. */
static int check(const struct source *source, const char *origin, struct catalog_span bytes,
		 struct node_error *ret_error)
{
	char hex[CATALOG_HASH_HEX_BYTES] = "";
	struct catalog_hash hash;

	if (bytes.len == source->len) {
		catalog_hash_of(bytes.bytes, bytes.len, &hash);
		catalog_hash_to_hex(&hash, hex);
	}
	if (strcmp(hex, source->hash) == 0)
		return 0;
	(void)node_error_set(ret_error, -EIO, "%.300s has the wrong %s", origin,
			     bytes.len == source->len ? "checksum" : "size");
	return node_error_advise(ret_error, -EIO,
				 "download it again from revision " TOOLS_MODEL_REVISION
				 " of " TOOLS_MODEL_NAME);
}

static int read_source(const struct source *source, const char *folder,
		       struct catalog_span *ret_bytes, struct node_error *ret_error)
{
	char path[PATH_MAX];
	int r = (size_t)snprintf(path, sizeof path, "%s/%s", folder, source->name) < sizeof path
			? map_path(path, ret_bytes)
			: -ENAMETOOLONG;

	if (r != 0)
		return node_error_set(ret_error, r,
				      "cannot read %.300s: %s; the folder needs tokenizer.json and "
				      "model.safetensors of " TOOLS_MODEL_NAME,
				      path, node_error_words(r));
	return check(source, path, *ret_bytes, ret_error);
}

static int take_bytes(void *arg, const void *bytes, size_t len)
{
	struct download *download = arg;

	download->len += len;
	tools_progress_update(&download->progress, download->len, download->source->len,
			      download->source->name, tools_progress_now_ms());
	return node_file_append(fileno(download->file), (struct catalog_span){bytes, len});
}

/* The download is an unnamed file in dir, because /tmp may be in memory. */
static int fetch_source(const struct tools_call *call, const struct source *source, const char *dir,
			struct catalog_span *ret_bytes, struct node_error *ret_error)
{
	const struct tools_web_limits limits = {.may_private = true,
						.tries = 1,
						.a_minute = 60,
						.bytes_max = 2 * source->len,
						.seconds_max = SECONDS_MAX,
						.connect_s = CONNECT_SECONDS};
	const char *given = getenv("HF_ENDPOINT");
	const char *endpoint = given != NULL && given[0] != '\0' ? given : TOOLS_MODEL_ENDPOINT;
	struct download download = {.source = source};
	char url[TOOLS_WEB_URL_BYTES];
	const struct tools_web_request request = {
		.url = url, .is_file = true, .take = take_bytes, .arg = &download};
	struct tools_web_answer answer;
	struct tools_web *web = NULL;
	int r = catalog_reader_temporary_open(dir, &download.file);

	if (r != 0)
		return node_error_set(ret_error, r, "cannot write to %.300s: %s", dir,
				      node_error_words(r));
	(void)snprintf(url, sizeof url,
		       "%.1000s%s" TOOLS_MODEL_NAME "/resolve/" TOOLS_MODEL_REVISION "/%s",
		       endpoint, endpoint[strlen(endpoint) - 1] == '/' ? "" : "/",
		       source->name); /* it fits */
	tools_progress_init(&download.progress, &call->err, tools_progress_now_ms());
	if ((r = tools_web_new(&limits, &web)) != 0)
		(void)node_error_set(ret_error, r, "out of memory");
	else if ((r = tools_web_ask(web, &request, &answer, ret_error)) == 0 &&
		 answer.status != 200)
		r = node_error_set(ret_error, -EIO, "cannot fetch %.300s: HTTP status %d", url,
				   answer.status);
	if (r == 0 && (r = map_file(dup(fileno(download.file)), ret_bytes)) != 0)
		(void)node_error_set(ret_error, r, "cannot read the download: %s",
				     node_error_words(r));
	if (r == 0)
		r = check(source, url, *ret_bytes, ret_error);
	tools_progress_clear(&download.progress);
	tools_web_free(web);
	(void)fclose(download.file); /* nothing is buffered */
	if (r == 0 || r == -ENOSPC)
		return r;
	return node_error_advise(
		ret_error, r,
		"set HF_ENDPOINT to a mirror, or save tokenizer.json and model.safetensors in a "
		"folder and run 'fedcat model install FOLDER'");
}

/* Create the directories above a file.  A failure shows when the file is created. */
static void make_parents(char *path)
{
	for (char *slash = strchr(path, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		(void)node_file_mkdir(path, 0755);
		*slash = '/';
	}
}

/* The file is created first, so that a lack of permission wastes no download. */
static int install(const struct tools_call *call, char *path, struct node_error *ret_error)
{
	const char *folder = call->word_count > 0 ? call->words[0] : NULL;
	const char *dir = dirname(strdupa(path));
	struct catalog_span files[SOURCES] = {0};
	struct catalog_buffer model = {0};
	struct node_file file;
	int r;

	(void)umask(022); /* the nodes run as other users */
	make_parents(path);
	r = node_file_begin(AT_FDCWD, path, 0644, NODE_FILE_REPLACE, &file, ret_error);
	if (r != 0)
		return geteuid() != 0 ? node_error_advise(ret_error, r, "run this command as root")
				      : r;
	if (folder == NULL)
		tools_outgoing_load(call);
	if (folder == NULL && !call->json)
		tools_terminal_say(&call->err,
				   "Downloading the model for search by meaning (223 MB)...");
	for (size_t i = 0; r == 0 && i < SOURCES; i++)
		r = folder != NULL ? read_source(&sources[i], folder, &files[i], ret_error)
				   : fetch_source(call, &sources[i], dir, &files[i], ret_error);
	if (r == 0 &&
	    ((r = catalog_encoder_convert(files[WEIGHTS], files[TOKENIZER], &model)) != 0 ||
	     (r = node_file_append(fileno(file.stream), catalog_buffer_span(&model))) != 0))
		(void)node_error_set(ret_error, r, "cannot write %.300s: %s", path,
				     node_error_words(r));
	for (size_t i = 0; i < SOURCES; i++)
		unmap(files[i]);
	catalog_buffer_close(&model);
	return node_file_end(&file, r, r == 0 ? ret_error : NULL);
}

static bool is_intact(const char *path)
{
	struct catalog_encoder_model model;
	struct catalog_span bytes = {0};
	bool is_valid =
		map_path(path, &bytes) == 0 && catalog_encoder_model_open(bytes, &model) == 0;

	unmap(bytes);
	return is_valid;
}

int tools_command_model_install(const struct tools_call *call)
{
	char path[PATH_MAX];
	bool is_kept = node_system_data_model(path) && call->word_count == 0 && is_intact(path);
	struct catalog_value *report;
	struct node_error error;
	int status;

	if (!is_kept && install(call, path, &error) != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s", error.text);
	if (!call->json) {
		tools_terminal_print(&call->out,
				     is_kept ? "The model is already installed as %s.\n"
					     : "Installed the model as %s.\nA running node uses it "
					       "after a reload: systemctl reload fedcatd\n",
				     path);
		return TOOLS_EXIT_OK;
	}
	report = catalog_map_new();
	catalog_map_text(&report, "path", path);
	catalog_map_bool(&report, "changed", !is_kept);
	status = tools_call_print_json(call, report);
	catalog_value_free(report);
	return status;
}
