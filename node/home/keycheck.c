#include "node/home/keycheck.h"

#include <errno.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "node/home/config.h"
#include "node/home/datadir.h"
#include "node/home/keyseal.h"
#include "node/home/secretfile.h"

#define RESULTS_MAX 8 /* more than a node has key files */

const char *const node_keycheck_names[] = {
	NODE_DATADIR_KEY,      NODE_DATADIR_KEY ".next",      "custody.key",
	NODE_DATADIR_NODE_KEY, NODE_DATADIR_NODE_KEY ".next", NULL};

/* The most recently used result comes first. */
static struct result {
	uint8_t digest[crypto_generichash_BYTES]; /* of the key file and the passphrase */
	int code;
} results[RESULTS_MAX];
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* Returns as node_keyseal_open(). */
static int try_passphrase(const char *text, const struct node_passphrase *passphrase)
{
	uint8_t seed[NODE_KEYSEAL_SEED_BYTES];
	crypto_generichash_state state;
	struct result result;
	size_t at = 0;

	/* These calls cannot fail with valid lengths. */
	(void)crypto_generichash_init(&state, NULL, 0, sizeof result.digest);
	(void)crypto_generichash_update(&state, (const uint8_t *)text, strlen(text) + 1);
	(void)crypto_generichash_update(&state, (const uint8_t *)passphrase->bytes,
					passphrase->len);
	(void)crypto_generichash_final(&state, result.digest, sizeof result.digest);
	sodium_memzero(&state, sizeof state);
	pthread_mutex_lock(&mutex);
	while (at < RESULTS_MAX &&
	       memcmp(results[at].digest, result.digest, sizeof result.digest) != 0)
		at++;
	result.code =
		at < RESULTS_MAX ? results[at].code : node_keyseal_open(text, passphrase, seed);
	if (result.code != -ENOMEM) {
		memmove(results + 1, results, (at - (at == RESULTS_MAX)) * sizeof *results);
		results[0] = result;
	}
	pthread_mutex_unlock(&mutex);
	sodium_memzero(seed, sizeof seed);
	return result.code;
}

int node_keycheck_file(const char *path, struct node_error *ret_error)
{
	struct node_passphrase *passphrase = NULL;
	char text[NODE_KEYSEAL_BYTES_MAX] = "";
	size_t len;
	int r = 0;

	if (node_passphrase_is_in_file() &&
	    node_secretfile_read(path, NODE_SECRETFILE_TO_KEEP, text, sizeof text - 1, &len,
				 NULL) == 0 &&
	    (node_keyseal_is(text, NODE_KEYSEAL_MEMBER) ||
	     node_keyseal_is(text, NODE_KEYSEAL_NODE)))
		r = node_passphrase_reread(&passphrase, ret_error);
	if (passphrase != NULL && (r = try_passphrase(text, passphrase)) == 0)
		r = 1;
	else if (passphrase != NULL && r != -ENOMEM)
		r = node_error_set(ret_error, -EKEYREJECTED, "%s does not open",
				   strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path);
	node_passphrase_free(passphrase);
	sodium_memzero(text, sizeof text);
	/* A shortage in this process says nothing about the file. */
	return r == -ENOMEM || r == -EMFILE || r == -ENFILE ? 0 : r;
}

int node_keycheck_node(const struct node_config *config, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error cause;
	bool opens_one = false;
	int r = 0;

	for (const char *const *name = node_keycheck_names; *name != NULL; name++) {
		const char *mounted = strcmp(*name, NODE_DATADIR_KEY) == 0 ? config->member_key_file
				      : strcmp(*name, NODE_DATADIR_NODE_KEY) == 0
					      ? config->node_key_file
					      : "";
		int opens = 0;

		if (mounted[0] != '\0' || node_datadir_path(config->dir, *name, path, NULL) == 0)
			opens = node_keycheck_file(mounted[0] != '\0' ? mounted : path,
						   r == 0 ? &cause : NULL);
		opens_one |= opens == 1;
		r = r == 0 && opens < 0 ? opens : r;
	}
	if (r == -EPERM || r == -EACCES)
		return node_error_set(ret_error, r,
				      "the passphrase file has the wrong owner or mode; give it to "
				      "user %u with mode 0600 before any restart",
				      geteuid());
	if (r != 0 && opens_one)
		return node_error_set(
			ret_error, r,
			"the passphrase file opens only some keys (%.100s); before any restart, "
			"give all keys one passphrase, as in 'fedcat key encrypt --help'",
			cause.text);
	return r == 0 ? 0
		      : node_error_set(ret_error, r,
				       "the passphrase file no longer opens the keys (%.300s); put "
				       "the old one back before any restart",
				       cause.text);
}
