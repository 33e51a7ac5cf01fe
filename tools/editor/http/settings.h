/* tools/editor/http/settings.h - the settings of the web editor.
 *
 * A setting comes from an option of `fedcat editor serve`, else from the environment
 * (FEDCAT_EDITOR_NAME), else from NODE-DIR/editor/config.  The editor has a file of its own because
 * fedcatd refuses unknown keys and sections in theirs.
 */
#ifndef TOOLS_EDITOR_HTTP_SETTINGS_H
#define TOOLS_EDITOR_HTTP_SETTINGS_H

#include "node/home/config.h"

#define EDITOR_DIR          "editor"  /* in the node directory */
#define EDITOR_ADDRESS_FILE "address" /* in EDITOR_DIR: the URL of the last start */
#define EDITOR_HOSTED_DIR   "hosted"  /* there too: a directory for each hosted member */
#define EDITOR_HEADER_BYTES 64

struct tools_call;

struct editor_mail_settings {
	char server[NODE_CONFIG_URL_BYTES]; /* a URL; "": no mail is sent */
	struct node_socket_place place;     /* of server */
	char from[NODE_CONFIG_EMAIL_BYTES], user[NODE_CONFIG_PATH_BYTES];
	char operator_email[NODE_CONFIG_EMAIL_BYTES]; /* "": no alerts are sent */
	unsigned operator_delay_s;
	unsigned rate; /* of the register's messages, per hour */
	char password_file[NODE_DATADIR_PATH_BYTES], ca_file[NODE_DATADIR_PATH_BYTES];
};

struct editor_settings {
	char node_dir[NODE_DATADIR_PATH_BYTES];
	char dir[NODE_DATADIR_PATH_BYTES]; /* NODE-DIR/editor */
	struct node_socket_address listen;
	char url[NODE_CONFIG_URL_BYTES]; /* an origin as browsers send it, and any path; "": none */
	struct node_socket_address inbox_listen; /* host is "": there is no inbox */
	char inbox_url[NODE_CONFIG_URL_BYTES];   /* as url */
	char old_inbox_urls[NODE_CONFIG_LIST_BYTES], trusted_proxies[NODE_CONFIG_LIST_BYTES];
	char inbox_hook[NODE_CONFIG_PATH_BYTES]; /* an absolute path; "": none */
	unsigned inbox_hook_timeout_s;
	struct editor_mail_settings mail;
	uint64_t hosted_files_quota; /* the default of each hosted member */
	uint64_t files_quota;        /* in bytes; 0: no files are stored */
	uint64_t files_traffic;      /* bytes that the inbox sends in a day */
	bool is_hosted;
	_Atomic bool needs_two_people; /* an admin can turn it on while the editor runs */
	bool is_rule_fixed;            /* the command line or environment overrides the file */
	char proxy_header[EDITOR_HEADER_BYTES]; /* has the user name; "": no proxy sign-on */
	char proxy_secret_file[NODE_CONFIG_PATH_BYTES];
};

/* Read the settings for a command line.  Returns 0, -EINVAL, or an error of reading the file. */
int editor_settings_load(const struct tools_call *call, struct editor_settings *ret_settings,
			 struct node_error *ret_error);

/* Whether name is valid for a member, and therefore safe in a path. */
bool editor_settings_is_member(const char *name);

/* The settings for a hosted member, whose name is valid, below the host's URL.  Its file
 * editor/hosted/NAME/config can set two-people and files-*; the rule is not inherited.
 * Returns 0, -ENOENT if the member has no directory, -ENAMETOOLONG, or as above. */
int editor_settings_load_hosted(const struct editor_settings *host, const char *host_url,
				const char *member, struct editor_settings *ret_settings,
				struct node_error *ret_error);

/* Turn the two-people rule on, and append it to the file.  Returns 0 or an error of writing. */
int editor_settings_require_two(struct editor_settings *settings, struct node_error *ret_error);

/* The base of links that a command prints: the setting "url", else the URL at which the editor was
 * last started, else the setting "listen". */
void editor_settings_url(const struct editor_settings *settings,
			 char ret_url[NODE_CONFIG_URL_BYTES]);

#endif
