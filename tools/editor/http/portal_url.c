#include "tools/editor/http/portal_url.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/address.h"
#include "node/branding/domains.h"
#include "node/home/datadir.h"

#define ADDRESSES_BYTES_MAX 4096

/* The caller owns the result.  It is NULL after a failure, and pages then have no public links. */
static struct catalog_value *ask_config(struct editor_request *request)
{
	struct catalog_value *config = NULL;

	(void)editor_request_ask(request, catalog_map_of("op", catalog_value_new_string("config")),
				 &config);
	return config;
}

static const char *setting_of(const struct catalog_value *config, const char *name)
{
	const struct catalog_value *settings = catalog_value_get(config, "settings");

	return catalog_value_get_text(catalog_values_find(settings, "name", name), "value");
}

/* The port that the node got for the setting ":0"; 0 if its file of addresses is not visible. */
static unsigned long assigned_port(const char *node_dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	const char *line = NULL, *port;
	unsigned long number;

	if (node_datadir_path(node_dir, NODE_DATADIR_ADDRESSES, path, NULL) == 0 &&
	    node_datadir_read(path, ADDRESSES_BYTES_MAX, &text, NULL) == 0 &&
	    catalog_buffer_append(&text, "", 1) == 0)
		line = strstr((const char *)text.bytes, "\nhttp "); /* the last line */
	port = line != NULL ? strrchr(line, ':') : NULL;
	number = port != NULL ? strtoul(port + 1, NULL, 10) : 0;
	catalog_buffer_close(&text);
	return number;
}

bool editor_portal_url(struct editor_request *request, char ret_url[NODE_CONFIG_URL_BYTES])
{
	static const char loopback[] = "http://127.0.0.1:";
	struct catalog_value *config = ask_config(request);
	const char *url, *port;
	unsigned long number;
	bool is_public;

	url = setting_of(config, "public-url");
	is_public = node_html_is_safe(url);
	port = strrchr(setting_of(config, "http"), ':');
	number = port != NULL ? strtoul(port + 1, NULL, 10) : 0;
	if (port != NULL && number == 0)
		number = assigned_port(request->editor->node_dir);
	/* A browser that reaches the editor on this computer also reaches the node there. */
	if (!is_public && number != 0 &&
	    strncmp(request->editor->url, loopback, strlen(loopback)) == 0)
		(void)snprintf(ret_url, NODE_CONFIG_URL_BYTES, "%s%lu", loopback, number);
	else
		(void)snprintf(ret_url, NODE_CONFIG_URL_BYTES, "%s", is_public ? url : "");
	catalog_value_free(config);
	return is_public;
}

bool editor_portal_url_shows_logos(struct editor_request *request)
{
	struct catalog_value *config = ask_config(request);
	bool is_on = config != NULL && strcmp(setting_of(config, "member-logos"), "off") != 0;

	catalog_value_free(config);
	return is_on;
}

bool editor_portal_url_serves_domain(struct editor_request *request, const char *url)
{
	const char *host = strstr(url, "://");
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct catalog_value *config;
	bool is_listed;

	if (host == NULL)
		return false;
	config = ask_config(request);
	is_listed = node_branding_domains_find(setting_of(config, "member-sites"),
					       host + strlen("://"), member);
	catalog_value_free(config);
	return is_listed && strcmp(member, request->member) == 0;
}

void editor_portal_url_add_listing(struct node_view *view, const char *site, const char *member,
				   const char *id, const char *lang)
{
	struct catalog_buffer text = {0};
	struct node_html url = {.buffer = &text};

	if (site[0] == '\0')
		return;
	node_html_raw(&url, site);
	node_html_raw(&url, "/listing/");
	node_html_segment(&url, member);
	node_html_raw(&url, "/");
	node_html_segment(&url, id);
	if (catalog_address_is_ambiguous(CATALOG_ADDRESS_PAGE, id))
		node_html_raw(&url, CATALOG_ADDRESS_TERMINATOR);
	if (lang != NULL) {
		node_html_raw(&url, "?lang=");
		node_html_segment(&url, lang);
	}
	node_page_take(view, "public_url", &text, url.failed);
}
