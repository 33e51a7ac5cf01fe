/* node/http/page/asset.h - style sheets and scripts under URLs that change with their content.
 *
 * A page links /assets/style.css?v=3f9c01d27ab4e855, which a browser then keeps for a year.  Any
 * other version gets the current content, which is not kept.
 *
 * Threads  any.
 */
#ifndef NODE_HTTP_PAGE_ASSET_H
#define NODE_HTTP_PAGE_ASSET_H

#define NODE_ASSET_PATH       "/assets/"
#define NODE_ASSET_CACHING    "public, max-age=31536000, immutable"
#define NODE_ASSET_HASH_BYTES 52

struct node_asset {
	const char *name; /* ends with ".css" or ".js" */
	const char *text;
	/* Set by node_asset_prepare(). */
	_Atomic bool is_prepared;
	const char *type;
	char version[17];
	char hash[NODE_ASSET_HASH_BYTES];
};

/* Those of the public site. */
extern struct node_asset node_asset_style, node_asset_script;

/* Fill in the asset's remaining fields on first use, and return it. */
const struct node_asset *node_asset_prepare(struct node_asset *asset);

/* The prepared asset with a name, in a list that ends with NULL; NULL if there is none. */
const struct node_asset *node_asset_find(struct node_asset *const *assets, const char *name);

/* Write "sha256-BASE64", as a security policy and the attribute "integrity" name a text. */
void node_asset_hash(const char *text, char ret_hash[NODE_ASSET_HASH_BYTES]);

#endif
