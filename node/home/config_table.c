#include "node/home/config_table.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/model/translations.h"
#include "node/home/config_embedder.h"
#include "node/home/config_list.h"
#include "node/home/config_proxy.h"
#include "node/home/config_value.h"

/* Defines enum setting and node_config_table_rows[]. */
#include "node/home/settings.h"

const size_t node_config_table_count = SETTING_COUNT;

static_assert(SETTING_COUNT <= NODE_CONFIG_TABLE_MAX, "raise NODE_CONFIG_TABLE_MAX");
static_assert(NODE_PROXY_BYPASS_BYTES > NODE_CONFIG_VALUE_MAX, "no-proxy must fit");
static_assert(NODE_PROXY_PATH_BYTES == NODE_CONFIG_PATH_BYTES, "a path must fit");
static_assert(SETTING_DIR == NODE_CONFIG_TABLE_DIR, "dir must be the first setting");

static int set_http(const char *text, struct node_config *config, struct node_error *ret_error)
{
	struct node_socket_address address;
	int r;

	if (strcmp(text, "off") == 0) {
		config->http_off = true;
		return 0;
	}
	r = node_config_address(text, &address, ret_error);
	if (r != 0)
		return r;
	config->http = address;
	config->http_off = false;
	return 0;
}

/* 0 is "auto". */
static int set_links(const char *text, unsigned most, unsigned *ret_links,
		     struct node_error *ret_error)
{
	if (strcmp(text, "auto") != 0)
		return node_config_value_count(text, 1, most, ret_links, ret_error);
	*ret_links = 0;
	return 0;
}

static int set_line(const char *text, char *ret_line, size_t room, struct node_error *ret_error)
{
	size_t len = strlen(text);

	if (len >= room || !catalog_utf8_is_text(text, len, false))
		return node_error_set(ret_error, -EINVAL,
				      "expected one line of text in UTF-8 (limit %zu bytes)",
				      room - 1);
	memcpy(ret_line, text, len + 1);
	return 0;
}

/* The "#" is optional and is not kept. */
static int set_colour(const char *text, struct node_config_site *site, struct node_error *ret_error)
{
	const char *digits = text + (text[0] == '#');

	if (text[0] != '\0' &&
	    (strlen(digits) != 6 || strspn(digits, "0123456789abcdefABCDEF") != 6))
		return node_error_set(ret_error, -EINVAL,
				      "\"%.40s\" is not valid; expected six hexadecimal digits, "
				      "such as #bb0000",
				      text);
	memcpy(site->colour, digits, strlen(digits) + 1);
	return 0;
}

/* node/branding/domains.h checks the items. */
static int set_member_sites(const char *text, struct node_config_site *site,
			    struct node_error *ret_error)
{
	if (strlen(text) >= sizeof site->member_sites)
		return node_error_set(ret_error, -EINVAL, "the list is too long (limit %zu bytes)",
				      sizeof site->member_sites - 1);
	memcpy(site->member_sites, text, strlen(text) + 1);
	return 0;
}

/* Set a row whose value is one of a few words, listed in the order of their enum. */
static int set_word(struct node_config *config, enum setting setting, const char *text,
		    struct node_error *ret_error)
{
	static const char *const levels[] = {"error", "warning", "info", "debug", NULL};
	static const char *const formats[] = {"text", "json", "journal", NULL};
	static const char *const outputs[] = {"stderr", "stdout", NULL};
	static const char *const whens[] = {"auto", "yes", "no", NULL};
	static const char *const searches[] = {"later", "on", "off", NULL};
	static const char *const switches[] = {"on", "off", NULL};
	const char *const *words = setting == SETTING_LOG_LEVEL           ? levels
				   : setting == SETTING_LOG_FORMAT        ? formats
				   : setting == SETTING_LOG_TO            ? outputs
				   : setting == SETTING_USAGE             ? switches
				   : setting == SETTING_MEMBER_LOGOS      ? switches
				   : setting == SETTING_CUSTODY           ? switches
				   : setting == SETTING_PRIVATE_ADDRESSES ? whens
									  : searches;
	unsigned at;
	int r = node_config_value_word(text, words, &at, ret_error);

	if (r != 0)
		return r;
	if (words == levels)
		config->log_level = (enum node_log_level)at;
	else if (words == formats)
		config->log_format = (enum node_log_format)at;
	else if (words == outputs)
		config->logs_to_stdout = at == 1;
	else if (setting == SETTING_CUSTODY)
		config->offers_custody = at == 0;
	else if (setting == SETTING_MEMBER_LOGOS)
		config->site.hides_member_logos = at == 1;
	else if (words == switches)
		config->counts_usage = at == 0;
	else if (words == whens)
		config->private_addresses = (enum node_config_when)at;
	else
		config->search = (enum node_config_search)at;
	return 0;
}

/* These settings have no field: `fedcat translate` reads their text. */
static int check_translator(enum setting setting, const char *text, struct node_error *ret_error)
{
	char line[NODE_CONFIG_URL_BYTES],
		tags[CATALOG_TRANSLATIONS_MAX][CATALOG_LANGUAGE_TAG_BYTES];
	int most = setting == SETTING_TRANSLATE_TO ? CATALOG_TRANSLATIONS_MAX : 1;

	if (setting == SETTING_TRANSLATOR)
		return node_config_value_url(text, line, ret_error);
	return node_config_value_languages(text, most, tags, ret_error) < 0 ? -EINVAL : 0;
}

/* These settings have no field: node/home/config_embedder.c reads their text. */
static int check_embedder(enum setting setting, const char *text, struct node_error *ret_error)
{
	char line[NODE_CONFIG_PATH_BYTES];
	struct node_url url;

	if (setting == SETTING_EMBEDDER_KEY_FILE)
		return node_config_value_path(text, line, ret_error);
	if (setting != SETTING_EMBEDDER)
		return set_line(text, line, sizeof line, ret_error);
	if (text[0] == '\0' || strcmp(text, NODE_CONFIG_EMBEDDER_OFF) == 0 ||
	    node_url_parse(text, &url, NULL) == 0)
		return 0;
	return node_error_set(
		ret_error, -EINVAL,
		"expected a URL such as http://127.0.0.1:8080/v1, without a user name "
		"or query, or \"off\"; http:// is only for loopback and private networks");
}

/* The settings of the site and of outside services. */
static int set_site_or_service(struct node_config *config, enum setting setting, const char *text,
			       struct node_error *ret_error)
{
	switch (setting) {
	case SETTING_PUBLIC_URL: return node_config_value_url(text, config->public_url, ret_error);
	case SETTING_PUBLIC_INBOX:
		return node_config_value_url(text, config->public_inbox, ret_error);
	case SETTING_OLD_URLS: return node_config_value_urls(text, config->old_urls, ret_error);
	case SETTING_TRUSTED_PROXIES:
		return node_config_value_networks(text, config->trusted_proxies, ret_error);
	case SETTING_CONTACT: return node_config_value_email(text, config->contact, ret_error);
	case SETTING_OPERATOR_CONTACT:
		return node_config_value_email(text, config->operator_contact, ret_error);
	case SETTING_SITE_TITLE:
		return set_line(text, config->site.title, sizeof config->site.title, ret_error);
	case SETTING_SITE_EDITOR:
		return node_config_value_url(text, config->site.editor, ret_error);
	case SETTING_SITE_LOGO: return node_config_value_path(text, config->site.logo, ret_error);
	case SETTING_SITE_COLOUR: return set_colour(text, &config->site, ret_error);
	case SETTING_SITE_IMPRINT:
		return node_config_value_path(text, config->site.imprint, ret_error);
	case SETTING_SITE_PRIVACY:
		return node_config_value_path(text, config->site.privacy, ret_error);
	case SETTING_SITE_FOOTER:
		return set_line(text, config->site.footer, sizeof config->site.footer, ret_error);
	case SETTING_SITE_FILTER:
		return set_line(text, config->site.filter, sizeof config->site.filter, ret_error);
	case SETTING_SITE_PLACE_NAMES:
		return node_config_value_path(text, config->site.place_names, ret_error);
	case SETTING_MEMBER_SITES: return set_member_sites(text, &config->site, ret_error);
	case SETTING_MEMBER_LOGOS:
	case SETTING_CUSTODY:
	case SETTING_USAGE: return set_word(config, setting, text, ret_error);
	case SETTING_COLLECT_USAGE:
		return node_config_value_yes(text, &config->collects_usage, ret_error);
	case SETTING_SEND_REFERRER:
		return node_config_value_yes(text, &config->sends_referrer, ret_error);
	case SETTING_BEHIND_TLS: return node_config_value_yes(text, &config->behind_tls, ret_error);
	case SETTING_TRANSLATOR:
	case SETTING_TRANSLATE_TO:
	case SETTING_TRANSLATE_FROM: return check_translator(setting, text, ret_error);
	case SETTING_TRANSLATOR_MODEL:
	case SETTING_TRANSLATOR_KEY_FILE: return 0;
	case SETTING_EMBEDDER:
	case SETTING_EMBEDDER_MODEL:
	case SETTING_EMBEDDER_KEY_FILE:
	case SETTING_EMBEDDER_QUERY_PREFIX:
	case SETTING_EMBEDDER_LISTING_PREFIX: return check_embedder(setting, text, ret_error);
	default: break;
	}
	assert(false); /* a row without a case; node_config_load() parses the default of each */
	return -EINVAL;
}

int node_config_table_set(struct node_config *config, size_t row, const char *text,
			  struct node_error *ret_error)
{
	enum setting setting = (enum setting)row;
	int r;

	if (strlen(text) > NODE_CONFIG_VALUE_MAX)
		return node_error_set(ret_error, -E2BIG, "the value is longer than %d bytes",
				      NODE_CONFIG_VALUE_MAX);
	switch (setting) {
	case SETTING_DIR:
		if (text[0] == '\0' || strlen(text) >= sizeof config->dir)
			return node_error_set(ret_error, -EINVAL, "the path is empty or too long");
		(void)snprintf(config->dir, sizeof config->dir, "%s", text); /* it fits */
		return 0;
	case SETTING_LISTEN: return node_config_address(text, &config->listen, ret_error);
	case SETTING_HTTP: return set_http(text, config, ret_error);
	case SETTING_HTTP_OPEN: return node_config_value_yes(text, &config->http_open, ret_error);
	case SETTING_LOG_LEVEL:
	case SETTING_LOG_FORMAT:
	case SETTING_LOG_TO:
	case SETTING_PRIVATE_ADDRESSES:
	case SETTING_SEARCH: return set_word(config, setting, text, ret_error);
	case SETTING_PEERS: return node_config_list_peers(text, config, ret_error);
	case SETTING_ADDRESS: return node_config_list_addresses(text, config, ret_error);
	case SETTING_PROXY: return node_config_proxy_set(text, config, ret_error);
	case SETTING_NO_PROXY:
		config->is_no_proxy_set = text[0] != '\0';
		(void)strncpy(config->proxy.bypass, text, NODE_CONFIG_VALUE_MAX); /* it fits */
		return 0;
	case SETTING_PROXY_CREDENTIALS_FILE:
		return node_config_value_path(text, config->proxy.credentials_file, ret_error);
	case SETTING_CA_FILE: return node_config_value_path(text, config->ca_file, ret_error);
	case SETTING_OUTGOING_LINKS: return set_links(text, 32, &config->outgoing_links, ret_error);
	case SETTING_INCOMING_LINKS: return set_links(text, 56, &config->incoming_links, ret_error);
	case SETTING_LIMIT_RATE:
		return node_limits_read_rate(text, &config->limits.all_bytes_s, ret_error);
	case SETTING_LIMIT_RATE_PEER:
		return node_limits_read_rate(text, &config->limits.peer_bytes_s, ret_error);
	case SETTING_LIMIT_RATE_HOURS:
		return node_limits_read_hours(text, &config->limits, ret_error);
	case SETTING_PULL: return node_limits_read_pull(text, &config->limits, ret_error);
	case SETTING_LEAF: return node_config_value_yes(text, &config->is_leaf, ret_error);
	case SETTING_COMPRESS:
		r = node_config_value_yes(text, &config->is_plain, ret_error);
		config->is_plain = r == 0 ? !config->is_plain : config->is_plain;
		return r;
	case SETTING_PEER_MEMORY:
		return node_config_value_count(text, 9, 1024, &config->peer_memory_mib, ret_error);
	case SETTING_HTTP_THREADS:
		return node_config_value_count(text, 1, 64, &config->http_threads, ret_error);
	case SETTING_RETENTION_DAYS:
		return node_config_value_count(text, 0, 3650, &config->retention_days, ret_error);
	case SETTING_CHARTER_FILE:
		return node_config_value_path(text, config->charter_file, ret_error);
	case SETTING_JOIN: return node_config_value_path(text, config->join, ret_error);
	case SETTING_JOIN_AS: return node_config_value_path(text, config->join_as, ret_error);
	case SETTING_JOIN_FEDERATION:
		return set_line(text, config->join_federation, sizeof config->join_federation,
				ret_error);
	case SETTING_MEMBER_KEY_FILE:
		return node_config_value_path(text, config->member_key_file, ret_error);
	case SETTING_NODE_KEY_FILE:
		return node_config_value_path(text, config->node_key_file, ret_error);
	default: return set_site_or_service(config, setting, text, ret_error);
	}
}
