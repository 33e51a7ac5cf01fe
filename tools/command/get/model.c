#include "tools/command/get/model.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/search/encoder/convert.h"
#include "catalog/search/encoder/model.h"
#include "node/file.h"
#include "node/home/system_data.h"
#include "tools/command/get/folder.h"
#include "tools/command/get/transfer.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define CONNECT_SECONDS 10
#define TRIES           5
#define STARTS_MAX      3
#define SECONDS_MAX     (6 * 3600)

enum { TOKENIZER, WEIGHTS, SOURCES };

static const struct source {
	const char *name, *hash;
	uint64_t len;
} sources[SOURCES] = {
	[TOKENIZER] = {"tokenizer.json", TOOLS_MODEL_TOKENIZER, 9081382},
	[WEIGHTS] = {"model.safetensors", TOOLS_MODEL_WEIGHTS, 214000232},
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

	if (bytes.len == source->len) {
		catalog_digest(bytes.bytes, bytes.len, hex);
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

/* A transfer retries only after the server has answered, so a connection that drops before the
 * first byte is retried here. */
static int transfer_file(const struct tools_transfer *transfer, struct tools_file *file)
{
	char name[TOOLS_FOLDER_NAME_BYTES];
	int r;

	(void)snprintf(name, sizeof name, "%s~part", file->name); /* it fits */
	for (unsigned starts = 1; (r = tools_transfer_run(transfer, file)) == -EIO; starts++)
		if (starts == STARTS_MAX || tools_folder_has(transfer->folder, name) ||
		    node_error_is(&file->note, NODE_ERROR_PROXY_REFUSED))
			break;
	if (r != 0 || file->outcome == TOOLS_FILE_VERIFIED)
		return r;
	(void)snprintf(name, sizeof name, "%s~different-%.8s", file->name, file->content.sha256);
	(void)unlinkat(transfer->folder, name, 0); /* absent if it was far too large */
	return node_error_set(&file->note, -EIO, "%.300s has the wrong %s", file->url,
			      file->content.size == (uint64_t)file->size ? "checksum" : "size");
}

static int fetch_source(const struct tools_transfer *transfer, const struct source *source,
			struct node_error *ret_error)
{
	const char *given = getenv("HF_ENDPOINT");
	const char *endpoint = given != NULL && given[0] != '\0' ? given : TOOLS_MODEL_ENDPOINT;
	struct catalog_value *distribution = catalog_map_new();
	char url[TOOLS_WEB_URL_BYTES];
	struct tools_file file = {.url = url,
				  .has_digest = true,
				  .digest.algorithm = CATALOG_SCANNED_SHA256,
				  .size = (int64_t)source->len,
				  .is_size_exact = true};
	int r;

	(void)snprintf(url, sizeof url,
		       "%.1000s%s" TOOLS_MODEL_NAME "/resolve/" TOOLS_MODEL_REVISION "/%s",
		       endpoint, endpoint[strlen(endpoint) - 1] == '/' ? "" : "/",
		       source->name); /* all three fit */
	(void)snprintf(file.name, sizeof file.name, "%s", source->name);
	(void)snprintf(file.digest.hex, sizeof file.digest.hex, "%s", source->hash);
	catalog_map_text(&distribution, "downloadURL", url);
	if (distribution == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	file.distribution = distribution;
	r = transfer_file(transfer, &file);
	catalog_value_free(distribution);
	if (r != 0)
		*ret_error = file.note;
	if (r == 0 || r == -ENOSPC || r == -EINTR)
		return r;
	return node_error_advise(
		ret_error, r,
		"for a mirror, run 'sudo HF_ENDPOINT=URL fedcat model install', or save "
		"tokenizer.json and model.safetensors in a folder and run 'fedcat model install "
		"FOLDER'");
}

/* Download and map the files.  After a failure, they stay in PATH.download for the next run. */
static int fetch_sources(const struct tools_call *call, const char *path,
			 struct catalog_span ret_files[SOURCES], struct node_error *ret_error)
{
	const struct tools_web_limits limits = {.may_private = true,
						.tries = TRIES,
						.a_minute = 60,
						.bytes_max = UINT64_MAX,
						.seconds_max = SECONDS_MAX,
						.connect_s = CONNECT_SECONDS};
	struct tools_transfer transfer = {.terminal = &call->err};
	char dir[PATH_MAX + sizeof ".download"];
	int r = 0;

	(void)snprintf(dir, sizeof dir, "%s.download", path); /* it fits */
	if ((node_file_mkdir(dir, 0755) != 0 && errno != EEXIST) ||
	    (transfer.folder = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) < 0)
		return node_error_set(ret_error, -EIO, "cannot write to %.300s: %s", dir,
				      node_error_words(-errno));
	if (flock(transfer.folder, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
		r = node_error_set(ret_error, -EBUSY, "another command is downloading the model");
		goto out;
	}
	tools_outgoing_load(call);
	if (!call->json)
		tools_terminal_say(&call->err,
				   "Downloading the model for search by meaning (223 MB)...");
	if (tools_web_new(&limits, &transfer.web) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	for (size_t i = 0; r == 0 && i < SOURCES; i++)
		if (!tools_folder_has(transfer.folder, sources[i].name))
			r = fetch_source(&transfer, &sources[i], ret_error);
	for (size_t i = 0; r == 0 && i < SOURCES; i++) {
		r = read_source(&sources[i], dir, &ret_files[i], ret_error);
		(void)unlinkat(transfer.folder, sources[i].name, 0); /* it is mapped, or damaged */
	}
	(void)rmdir(dir); /* unless it has something to resume */
out:
	tools_web_free(transfer.web);
	(void)close(transfer.folder); /* it was only read */
	return r;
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
		r = fetch_sources(call, path, files, ret_error);
	for (size_t i = 0; folder != NULL && r == 0 && i < SOURCES; i++)
		r = read_source(&sources[i], folder, &files[i], ret_error);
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
