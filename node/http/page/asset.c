#include "node/http/page/asset.h"

#include <pthread.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/hash.h"
#include "node/http/page/assets/embedded.h"

struct node_asset node_asset_style = {.name = "style.css", .text = node_embedded_style};
struct node_asset node_asset_script = {.name = "script.js", .text = node_embedded_script};

static void write_hash(const struct catalog_hash *hash, char ret_hash[NODE_ASSET_HASH_BYTES])
{
	char *digits = stpcpy(ret_hash, "sha256-");

	sodium_bin2base64(digits, NODE_ASSET_HASH_BYTES - (size_t)(digits - ret_hash), hash->bytes,
			  sizeof hash->bytes, sodium_base64_VARIANT_ORIGINAL);
}

void node_asset_hash(const char *text, char ret_hash[NODE_ASSET_HASH_BYTES])
{
	struct catalog_hash hash;

	catalog_hash_of(text, strlen(text), &hash);
	write_hash(&hash, ret_hash);
}

const struct node_asset *node_asset_prepare(struct node_asset *asset)
{
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	struct catalog_hash hash;

	if (asset->is_prepared)
		return asset;
	pthread_mutex_lock(&mutex);
	if (!asset->is_prepared) {
		catalog_hash_of(asset->text, strlen(asset->text), &hash);
		write_hash(&hash, asset->hash);
		sodium_bin2hex(asset->version, sizeof asset->version, hash.bytes,
			       sizeof asset->version / 2);
		asset->type = strstr(asset->name, ".css") != NULL
				      ? "text/css; charset=utf-8"
				      : "text/javascript; charset=utf-8";
		asset->is_prepared = true;
	}
	pthread_mutex_unlock(&mutex);
	return asset;
}

const struct node_asset *node_asset_find(struct node_asset *const *assets, const char *name)
{
	for (; *assets != NULL; assets++)
		if (strcmp((*assets)->name, name) == 0)
			return node_asset_prepare(*assets);
	return NULL;
}
