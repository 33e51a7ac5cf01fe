/* node/home/config.h - the settings of fedcatd: one table says what each is called, what it may be and
 * what it does.
 *
 * A setting comes from a flag (--key=value or --key value), else from the environment (FEDCAT_KEY,
 * with _ for -), else from <dir>/config ("key = value" lines, # begins a comment), else it has its
 * default.  What is not in the table is refused, with the nearest name that is; but for
 * FEDCAT_PASSPHRASE_FILE, which is node/passphrase's.
 */
#ifndef NODE_HOME_CONFIG_H
#define NODE_HOME_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/node.h"
#include "node/home/datadir.h"
#include "node/error.h"
#include "node/limits.h"
#include "node/log.h"
#include "node/socket.h"
#include "node/transport/proxy.h"
#include "node/transport/url.h"

#define NODE_CONFIG_PEERS_MAX  64
#define NODE_CONFIG_FILE_MAX   (64u * 1024)
#define NODE_CONFIG_VALUE_MAX  4096 /* bytes of one value */
#define NODE_CONFIG_TABLE_MAX  72
#define NODE_CONFIG_PATH_BYTES 1024 /* with the NUL */
#define NODE_CONFIG_URL_BYTES  256  /* likewise */
#define NODE_CONFIG_LIST_BYTES 1024 /* likewise */
#define NODE_CONFIG_EMAIL_BYTES 200
#define NODE_CONFIG_TEXTS_BYTES (16 * 1024) /* of all values together */

/* Where to find a member, instead of where its charter says. */
struct node_config_peer {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct node_socket_place place; /* of the URL, if there is one */
	char url[NODE_URL_BYTES];       /* normalised; "": the peer was given as HOST:PORT */
};

enum node_config_when { NODE_CONFIG_AUTO, NODE_CONFIG_YES, NODE_CONFIG_NO };

/* When listings that come from others are made searchable. */
enum node_config_search {
	NODE_CONFIG_SEARCH_LATER, /* of a log that lacks many: when they are there */
	NODE_CONFIG_SEARCH_ON,    /* as they come */
	NODE_CONFIG_SEARCH_OFF,   /* not at all */
};

/* Where a value comes from, from the weakest to the strongest. */
enum node_config_source {
	NODE_CONFIG_FROM_DEFAULT,
	NODE_CONFIG_FROM_FILE,
	NODE_CONFIG_FROM_ENVIRONMENT,
	NODE_CONFIG_FROM_FLAG,
};

/* The settings for the web pages, as they were given; "": not set. */
struct node_config_site {
	char title[NODE_CONFIG_URL_BYTES], colour[8], filter[NODE_CONFIG_URL_BYTES];
	char logo[NODE_CONFIG_PATH_BYTES], place_names[NODE_CONFIG_PATH_BYTES];
	char imprint[NODE_CONFIG_PATH_BYTES], privacy[NODE_CONFIG_PATH_BYTES]; /* or a URL */
	char editor[NODE_CONFIG_URL_BYTES], member_sites[NODE_CONFIG_LIST_BYTES];
	char footer[NODE_CONFIG_LIST_BYTES];
	bool hides_member_logos;
};

struct node_config {
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_socket_address listen;
	struct node_socket_address http;
	bool http_off;
	bool http_open;  /* it may be where other machines reach it */
	bool counts_usage, collects_usage, sends_referrer;
	bool behind_tls; /* and nobody reaches it but through TLS */
	char public_url[NODE_CONFIG_URL_BYTES]; /* no slash at its end; "": none */
	char public_inbox[NODE_CONFIG_URL_BYTES]; /* likewise */
	char old_urls[NODE_CONFIG_LIST_BYTES], trusted_proxies[NODE_CONFIG_LIST_BYTES];
	char contact[NODE_CONFIG_EMAIL_BYTES];  /* "": nobody */
	char operator_contact[NODE_CONFIG_EMAIL_BYTES]; /* for legal complaints; "": nobody */
	struct node_config_site site;
	enum node_log_level log_level;
	enum node_log_format log_format;
	bool logs_to_stdout; /* else to standard error */
	struct node_config_peer peers[NODE_CONFIG_PEERS_MAX];
	size_t peer_count;
	char addresses[CATALOG_NODE_ADDRESSES_MAX][CATALOG_CHARTER_ADDRESS_BYTES_MAX + 1];
	size_t address_count;
	enum node_config_when private_addresses;
	struct node_proxy proxy;                   /* from the settings or the environment */
	bool is_proxy_set, is_no_proxy_set;        /* by a setting, not by https_proxy or no_proxy */
	char proxy_problem[NODE_CONFIG_URL_BYTES]; /* why a variable is ignored; "": none is */
	char ca_file[NODE_CONFIG_PATH_BYTES];      /* additional authorities; "": none */
	unsigned outgoing_links; /* 0: as many as a node of its kind keeps */
	unsigned incoming_links; /* 0: as many as one takes */
	struct node_limits limits;
	bool is_leaf;
	bool offers_custody;
	enum node_config_search search;
	bool is_plain; /* entries are not compressed on their way here */
	unsigned peer_memory_mib;
	unsigned http_threads;
	unsigned retention_days; /* 0: for ever */
	/* Files elsewhere than in dir; "": none. */
	char charter_file[NODE_CONFIG_PATH_BYTES];
	char member_key_file[NODE_CONFIG_PATH_BYTES];
	char node_key_file[NODE_CONFIG_PATH_BYTES];
	/* Arguments for `fedcat join` (node/daemon/join.h); "": not set. */
	char join[NODE_CONFIG_PATH_BYTES], join_as[NODE_CONFIG_PATH_BYTES];
	char join_federation[NODE_CONFIG_URL_BYTES];
	/* Each row's value as it was given, one after the other, and by whom. */
	char texts[NODE_CONFIG_TEXTS_BYTES];
	enum node_config_source sources[NODE_CONFIG_TABLE_MAX];
};

/* One row of the table. */
struct node_config_setting {
	const char *name;     /* as a flag; FEDCAT_NAME in the environment */
	const char *value;    /* what it looks like: "ADDRESS:PORT" */
	const char *standard; /* its default, as text */
	const char *sentence; /* what it does, and its limits */
	const char *details;  /* for the man page: one paragraph on each line, or NULL */
};

/* The table, for help and documentation.  Returns how many rows there are. */
size_t node_config_settings(const struct node_config_setting **ret_settings);

/* The value of a row as it was given (its default, if it was not), borrowed from config. */
const char *node_config_text(const struct node_config *config, size_t row);

/* Take the value of a row of another config as its text, and no more: for who takes the rest field
 * by field (node/home/reload.h). */
void node_config_take_text(struct node_config *config, const struct node_config *from, size_t row);

/* Read the settings.  args are the flags (without the program's name), environment is a list of
 * "NAME=value" that ends in NULL.  Returns 0, -EINVAL if something is unknown or not allowed, or
 * what reading the file says (no file is fine). */
int node_config_load(size_t arg_count, const char *const *args, const char *const *environment,
		     struct node_config *ret_config, struct node_error *ret_error);

/* Read "127.0.0.1:7420", "[::1]:7420" or "localhost:7420".  Returns 0, -EINVAL if it is no numeric
 * address and port. */
int node_config_address(const char *text, struct node_socket_address *ret_address,
			struct node_error *ret_error);

/* Read a place: "node.example.org:7420", or what node_config_address() reads but for port 0.
 * Returns 0, -EINVAL. */
int node_config_place(const char *text, struct node_socket_place *ret_place,
		      struct node_error *ret_error);

/* Whether only programs of this machine can connect to it. */
bool node_config_is_loopback(const struct node_socket_address *address);

/* The other way round; room for "[host]:65535". */
#define NODE_CONFIG_ADDRESS_BYTES 56
void node_config_print(const struct node_socket_address *address,
		       char ret_text[NODE_CONFIG_ADDRESS_BYTES]);
#define NODE_CONFIG_PLACE_BYTES (NODE_SOCKET_HOST_BYTES + 8)
void node_config_print_place(const struct node_socket_place *place,
			     char ret_text[NODE_CONFIG_PLACE_BYTES]);

#endif
