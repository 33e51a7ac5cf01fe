#include "node/daemon/check.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/ledger/log/log.h"
#include "node/branding/branding.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/socket.h"

/* The charter of the directory, or the one to begin with where it has none. */
static int open_charter(const struct node_config *config, struct catalog_charter **ret_charter,
			struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r = node_datadir_path(config->dir, NODE_DATADIR_CHARTER, path, error);

	if (r != 0)
		return r;
	if (config->charter_file[0] == '\0' || access(path, F_OK) == 0)
		return node_datadir_charter(config->dir, ret_charter, error);
	r = node_datadir_read(config->charter_file, NODE_DATADIR_CHARTER_MAX, &bytes, error);
	if (r == 0) {
		r = catalog_charter_new(catalog_buffer_span(&bytes), ret_charter);
		if (r != 0)
			(void)node_error_set(error, r, "%s: not a valid charter file",
					     config->charter_file);
	}
	catalog_buffer_close(&bytes);
	return r;
}

static int try_passphrase(const char *path, struct node_error *error)
{
	struct catalog_secret *secret = NULL;
	int r = node_keyfile_new(&secret) == 0 ? node_keyfile_read(path, secret, error)
					       : node_error_set(error, -ENOMEM, "out of memory");

	node_keyfile_free(secret);
	return r;
}

/* The member whose key is there; NULL: a mirror, or one that waits to be admitted. */
static int find_member(const struct node_config *config, const struct catalog_charter *charter,
		       const struct catalog_member **ret_member, bool *ret_waits,
		       struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	bool is_elsewhere = config->member_key_file[0] != '\0';
	const char *file = is_elsewhere ? config->member_key_file : path;
	int r = node_datadir_path(config->dir, NODE_DATADIR_KEY, path, error);

	if (r == 0)
		r = is_elsewhere ? node_datadir_whose_at(file, charter, ret_member, error)
				 : node_datadir_whose(config->dir, charter, ret_member, error);
	if (r == -EKEYREJECTED && is_elsewhere &&
	    node_mounted_use_next(config->dir, charter, path)) {
		file = path;
		r = node_datadir_whose_at(file, charter, ret_member, error);
	}
	*ret_waits = r == -EKEYREJECTED && node_datadir_is_joining(config->dir);
	if (r != 0)
		*ret_member = NULL;
	if (r == 0 || *ret_waits)
		return node_passphrase_is_in_file() ? try_passphrase(file, error) : 0;
	return r == -ENOENT && !is_elsewhere ? 0 : r;
}

static int look_at_node_key(const struct node_config *config, const struct catalog_charter *charter,
			    const struct catalog_member *member, struct node_error *error)
{
	const struct catalog_member *named;
	char path[NODE_DATADIR_PATH_BYTES];
	const char *file = config->node_key_file;
	struct gossip_noise_secret *secret = NULL;
	struct catalog_node_key key;
	bool is_encrypted;
	int r = 0;

	if (file[0] == '\0') {
		r = node_datadir_path(config->dir, NODE_DATADIR_NODE_KEY, path, error);
		file = path;
	}
	if (r == 0)
		r = node_nodekey_look(file, &is_encrypted, &key, error);
	if (r == 0 && is_encrypted && node_passphrase_is_in_file())
		r = node_nodekey_read(file, &secret, error);
	node_nodekey_free(secret);
	if (r != 0)
		return r == -ENOENT && file == path ? 0 : r; /* fedcatd makes one */
	named = catalog_charter_member_with_node(charter, &key);
	if (member != NULL && named != NULL && named != member)
		return node_error_set(error, -EKEYREJECTED,
				      "%s: the node key belongs to %s, but the member key belongs "
				      "to %s; use keys of the same member",
				      file, named->name, member->name);
	return 0;
}

/* Whether this machine has the address.  The port may be taken, by the fedcatd that runs. */
static int look_at_address(const struct node_socket_address *address, const char *what,
			   const char *setting, struct node_error *error)
{
	char text[NODE_CONFIG_ADDRESS_BYTES];
	uint16_t port;
	int fd, r = node_socket_listen(address, 1, &fd, &port);

	if (r == 0)
		(void)close(fd); /* nothing was written */
	if (r == 0 || r == -EADDRINUSE)
		return 0;
	node_config_print(address, text);
	return node_socket_refuse(r, what, text, setting, error);
}

/* Whether what is held can be read.  Of a file that is cut short the process ends
 * (node/home/sigbus.h): what each log's state is stands all over it. */
static int look_at_store(const struct node_config *config, const struct catalog_charter *charter,
			 struct node_error *error)
{
	struct catalog_log_status status;
	struct catalog_store *store;
	struct catalog_txn *txn = NULL;
	int lock = -1, r = node_datadir_store_beside(config->dir, &lock, &store, error);

	if (r == -ENOENT || r == -EBUSY)
		return 0; /* there is none yet; a command has it */
	if (r != 0)
		return r;
	r = catalog_store_begin(store, &txn);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++)
		r = catalog_log_status(txn, catalog_charter_member_at(charter, i)->index, &status);
	if (r != 0)
		(void)node_error_set(
			error, r, "cannot read %s/" NODE_DATADIR_STORE ": %s; run 'fedcat audit'",
			config->dir, node_error_words(r));
	catalog_store_end(txn);
	catalog_store_close(store);
	if (lock >= 0)
		node_datadir_unlock(lock);
	return r;
}

int node_daemon_check_run(const struct node_config *config, char ret_words[NODE_DAEMON_CHECK_BYTES],
			  struct node_error *ret_error)
{
	const struct catalog_member *member = NULL;
	struct catalog_charter *charter = NULL;
	bool waits = false;
	int r = open_charter(config, &charter, ret_error);

	if (r == 0)
		r = find_member(config, charter, &member, &waits, ret_error);
	if (r == 0)
		r = look_at_node_key(config, charter, member, ret_error);
	if (r == 0)
		r = look_at_store(config, charter, ret_error);
	if (r == 0)
		r = node_branding_check(config, charter, ret_error);
	for (size_t i = 0; r == 0 && i < config->peer_count; i++)
		if (catalog_charter_member_named(charter, config->peers[i].member) == NULL)
			r = node_error_set(ret_error, -ENOENT,
					   "peers: the charter of %s has no member \"%s\"",
					   catalog_charter_name(charter), config->peers[i].member);
	if (r == 0)
		r = look_at_address(&config->listen, "peers", "listen", ret_error);
	if (r == 0 && !config->http_off)
		r = look_at_address(&config->http, "HTTP", "http", ret_error);
	if (r == 0)
		(void)snprintf(ret_words, NODE_DAEMON_CHECK_BYTES, "%s of %s, in %.200s",
			       member != NULL ? member->name
			       : waits        ? "not yet a member"
					      : "a mirror",
			       catalog_charter_name(charter), config->dir); /* cut: for people */
	catalog_charter_free(charter);
	return r;
}
