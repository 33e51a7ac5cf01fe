/* tests/cli/later.c - what a later version writes, for tests: later DIR entry KIND ID TEXT appends
 * an entry of that kind to the log of the member whose node is stopped and in DIR; later DIR
 * amendment WORD OTHER-DIR prints an amendment that comes next, with that change and the signatures
 * of both members.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/ledger/charter/armour.h"
#include "catalog/base/pack.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/search/index/subscriber.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"

struct node {
	const char *dir;
	struct catalog_charter *charter;
	struct catalog_secret *secret;
	const struct catalog_member *member;
	struct node_error error;
};

static int append(struct node *node, unsigned kind, const char *id, const char *text)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {0};
	int64_t now_s = (int64_t)time(NULL);
	enum catalog_publisher_outcome outcome;
	struct catalog_publisher *publisher = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_store *store = NULL;
	struct catalog_buffer body = {0};
	int r = node_datadir_path(node->dir, NODE_DATADIR_STORE, path, &node->error);

	if (r == 0)
		r = catalog_store_open(path, 0, &catalog_index_subscriber, &store);
	if (r == 0)
		r = node_datadir_amended(node->dir, store, node->charter, &node->error);
	if (r == 0)
		r = catalog_publisher_new(store, node->charter, node->member->index, node->secret,
					  &publisher);
	if (r == 0)
		r = catalog_pack_text(&body, text);
	if (r == 0)
		r = catalog_publisher_append(publisher, (enum catalog_entry_kind)kind, id,
					     catalog_buffer_span(&body), now_s, salt, &outcome);
	if (r == 0)
		r = catalog_publisher_flush(publisher, now_s, salt);
	catalog_publisher_free(publisher);
	catalog_store_close(store);
	catalog_buffer_close(&body);
	return r;
}

static int amend(struct node *node, const char *word, const char *other)
{
	static const struct catalog_span nothing = {(const uint8_t *)"\x80", 1};
	struct catalog_change *change = calloc(1, sizeof *change);
	struct catalog_buffer changes = {0}, body = {0}, amendment = {0}, text = {0};
	const struct catalog_member *member;
	struct catalog_signature signatures[2];
	struct catalog_hash hash;
	int r = change == NULL ? -ENOMEM : 0;

	if (r == 0) {
		change->verb = CATALOG_CHANGE_OTHER;
		(void)snprintf(change->as.other.word, sizeof change->as.other.word, "%s", word);
		change->as.other.fields = nothing;
		r = catalog_change_encode(change, &changes);
	}
	if (r == 0)
		r = catalog_amendment_write(catalog_charter_number(node->charter) + 1,
					    catalog_charter_head(node->charter), time(NULL),
					    catalog_buffer_span(&changes), 1, &body);
	if (r == 0) {
		catalog_hash_of(body.bytes, body.len, &hash);
		catalog_amendment_sign(&hash, node->secret, &signatures[0]);
		r = node_datadir_member(other, node->charter, node->secret, &member, &node->error);
	}
	if (r == 0) {
		catalog_amendment_sign(&hash, node->secret, &signatures[1]);
		r = catalog_amendment_encode(catalog_buffer_span(&body), signatures, 2, &amendment);
	}
	if (r == 0)
		r = catalog_armour_write("AMENDMENT", catalog_buffer_span(&amendment), &text);
	if (r == 0 && fwrite(text.bytes, 1, text.len, stdout) != text.len)
		r = -EIO;
	catalog_buffer_close(&changes);
	catalog_buffer_close(&body);
	catalog_buffer_close(&amendment);
	catalog_buffer_close(&text);
	free(change);
	return r;
}

int main(int argc, char **argv)
{
	struct node node = {.dir = argc > 1 ? argv[1] : ""};
	int r = node_keyfile_new(&node.secret);

	if (r == 0)
		r = node_datadir_charter(node.dir, &node.charter, &node.error);
	if (r == 0)
		r = node_datadir_member(node.dir, node.charter, node.secret, &node.member,
					&node.error);
	if (r == 0 && argc == 6 && strcmp(argv[2], "entry") == 0)
		r = append(&node, (unsigned)strtoul(argv[3], NULL, 10), argv[4], argv[5]);
	else if (r == 0 && argc == 5 && strcmp(argv[2], "amendment") == 0)
		r = amend(&node, argv[3], argv[4]);
	else if (r == 0)
		r = -EINVAL;
	if (r != 0)
		(void)fprintf(stderr, "later: %s %s\n", strerror(-r), node.error.text);
	catalog_charter_free(node.charter);
	node_keyfile_free(node.secret);
	return r == 0 ? 0 : 1;
}
