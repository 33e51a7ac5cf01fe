#include "node/http/request.h"

#include <assert.h>
#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uchar.h>

#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/model/address.h"
#include "node/http/percent.h"
#include "node/http/route.h"

/* --- the target ------------------------------------------------------------------------- */

/* Decode len bytes at from to the place *at in text, with a NUL, and move the place on; *ret_text
 * is where it began.  There is room: nothing grows.  Returns 0, -EBADMSG. */
static int decode(const char *from, size_t len, unsigned flags, char **at, const char **ret_text)
{
	if (node_http_percent_decode(from, len, flags, *at) != 0)
		return -EBADMSG;
	*ret_text = *at;
	*at += strlen(*at) + 1;
	return 0;
}

/* "http://host/path" is "/path"; anything else is itself. */
static const char *skip_authority(const char *target)
{
	const char *slash;

	if (strncasecmp(target, "http://", 7) != 0)
		return target;
	slash = strchr(target + 7, '/');
	return slash != NULL ? slash : "/";
}

/* How long the first name in a path is, with the slash before it. */
static size_t first_len(const char *path)
{
	return path[0] == '/' ? 1 + strcspn(path + 1, "/.?") : 0;
}

enum node_http_request_form node_http_request_guess(const struct node_http_routes *routes,
						    const char *target)
{
	const struct node_http_route *found = node_http_request_route(routes, target);
	enum node_http_request_form form = NODE_HTTP_REQUEST_NO_FORM;
	size_t len = first_len(target);

	if (found != NULL)
		return found->forms[0];
	/* Where there are pages, people may have mistyped the address of one. */
	for (size_t i = 0; i < routes->read_count && form != NODE_HTTP_REQUEST_HTML; i++) {
		const struct node_http_route *route = &routes->reads[i];

		if (first_len(route->path) == len && memcmp(route->path, target, len) == 0 &&
		    (form == NODE_HTTP_REQUEST_NO_FORM ||
		     route->forms[0] == NODE_HTTP_REQUEST_HTML))
			form = route->forms[0];
	}
	return form != NODE_HTTP_REQUEST_NO_FORM ? form : NODE_HTTP_REQUEST_HTML;
}

/* The first row that a path fits, and what it names. */
static const struct node_http_route *first_that_fits(const struct node_http_routes *routes,
						     const char *path, size_t len,
						     struct catalog_span ret_names[2])
{
	for (size_t i = 0; i < routes->read_count; i++)
		if (node_http_route_fits(routes->reads[i].path, path, len, ret_names))
			return &routes->reads[i];
	return NULL;
}

static const struct node_http_route *find_route(const struct node_http_routes *routes,
						const char *path, size_t len,
						struct catalog_span ret_names[2])
{
	const struct node_http_route *route = first_that_fits(routes, path, len, ret_names);

	if (route != NULL || len < 2 || path[len - 1] != '/' || path[len - 2] == '/')
		return route;
	/* People type the address of a page with a slash at the end. */
	route = first_that_fits(routes, path, len - 1, ret_names);
	return route != NULL && route->forms[0] == NODE_HTTP_REQUEST_HTML ? route : NULL;
}

const struct node_http_route *node_http_request_route(const struct node_http_routes *routes,
						      const char *target)
{
	struct catalog_span names[2] = {{NULL, 0}, {NULL, 0}};
	const char *path = skip_authority(target);

	return find_route(routes, path, strcspn(path, "?"), names);
}

const struct node_http_route *node_http_request_write(const struct node_http_routes *routes,
						      const char *method, const char *target)
{
	struct catalog_span names[2] = {{NULL, 0}, {NULL, 0}};
	const char *path = skip_authority(target);

	for (size_t i = 0; i < routes->write_count; i++)
		if (strcmp(routes->writes[i].method, method) == 0 &&
		    node_http_route_fits(routes->writes[i].path, path, strcspn(path, "?"), names))
			return &routes->writes[i];
	return NULL;
}

/* request->route is what the path is of, or NULL: then it is looked for among what only asks. */
static int read_path(const struct node_http_routes *routes, const char *path, size_t len, char **at,
		     struct node_http_request *request, struct node_error *ret_error)
{
	struct catalog_span names[2] = {{NULL, 0}, {NULL, 0}};
	const char **const places[2] = {&request->member, &request->id};

	if (request->route == NULL)
		request->route = find_route(routes, path, len, names);
	else if (!node_http_route_fits(request->route->path, path, len, names))
		assert(false); /* it was found by it */
	if (request->route == NULL)
		return node_error_set(ret_error, -ENOENT, NODE_HTTP_REQUEST_NO_PATH);
	for (size_t k = 0; k < 2 && names[k].len > 0; k++) {
		char *decoded = *at;

		if (decode((const char *)names[k].bytes, names[k].len, 0, at, places[k]) != 0)
			return node_error_set(ret_error, -EBADMSG,
					      "the path is not valid percent-encoded UTF-8");
		catalog_address_trim(decoded);
	}
	return 0;
}

/* Whether a route ignores an unknown parameter, whose name is NULL if it is malformed.  Shared links
 * to pages and feeds gain tracking parameters. */
static bool ignores(const struct node_http_route *route, const char *name)
{
	static const char *const prefixes[] = {"utm_", "mtm_", "pk_", "mc_", "_hs"};
	static const char trackers[] = "fbclid gclid gclsrc gad_source gbraid wbraid dclid srsltid "
				       "msclkid twclid ttclid yclid igshid li_fat_id mkt_tok _ga _gl";

	if (route->forms[0] == NODE_HTTP_REQUEST_HTML)
		return true;
	if (name == NULL || (route->forms[0] != NODE_HTTP_REQUEST_ATOM_FEED &&
			     route->forms[0] != NODE_HTTP_REQUEST_JSON_FEED))
		return false;
	for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
		if (strncasecmp(name, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return catalog_one_of_words(name, trackers);
}

/* Whether "from" is the tag of a link, such as "newsletter" or "mail_2027", and not an attempt at a
 * date, such as "2027-13" or "May 2027". */
static bool is_link_tag(const struct node_http_request_parameter *parameter)
{
	const char *text = parameter->value;
	bool has_digit = false;
	size_t letters = 0;

	if (strcmp(parameter->name, "from") != 0)
		return false;
	for (size_t at = 0, len = strlen(text); at < len;) {
		uint32_t character = 0;
		int used = catalog_utf8_next(text + at, len - at, &character);

		has_digit |= u_isdigit((UChar32)character) != 0;
		letters += u_isalpha((UChar32)character) && (character < 0x80 || !has_digit);
		at += used > 0 ? (size_t)used : 1;
	}
	return has_digit ? letters > 1 && strpbrk(text, " :") == NULL : letters > 0;
}

static int read_parameter(const char *text, size_t len, char **at,
			  struct node_http_request *request, struct node_error *ret_error)
{
	struct node_http_request_parameter parameter = {NULL, NULL};
	const char *equals = memchr(text, '=', len);
	size_t name_len = equals != NULL ? (size_t)(equals - text) : len;
	const char *value = equals != NULL ? equals + 1 : NULL;
	bool takes_any = strcmp(request->route->parameters, NODE_HTTP_ROUTE_ANY) == 0;
	bool is_known =
		decode(text, name_len, NODE_HTTP_PERCENT_FORM, at, &parameter.name) == 0 &&
		(takes_any || catalog_one_of_words(parameter.name, request->route->parameters));

	if (!is_known && ignores(request->route, parameter.name))
		return 0;
	if (parameter.name != NULL && equals == NULL)
		parameter.value = parameter.name + strlen(parameter.name);
	if (parameter.name == NULL ||
	    (equals != NULL && decode(value, len - (size_t)(value - text), NODE_HTTP_PERCENT_FORM,
				      at, &parameter.value) != 0))
		return node_error_set(ret_error, -EBADMSG,
				      "the query string is not valid percent-encoded UTF-8");
	if (!is_known)
		return node_error_set(
			ret_error, -EINVAL, "unknown parameter \"%.60s\"; %s%s", parameter.name,
			request->route->parameters[0] != '\0' ? "valid parameters: "
							      : "this path takes no parameters",
			request->route->parameters);
	if (request->route->forms[0] == NODE_HTTP_REQUEST_HTML && is_link_tag(&parameter))
		return 0;
	if (request->route->repeated != NULL)
		takes_any =
			takes_any || catalog_one_of_words(parameter.name, request->route->repeated);
	for (size_t i = 0; i < request->parameter_count && !takes_any; i++) {
		if (strcmp(request->parameters[i].name, parameter.name) == 0)
			return node_error_set(ret_error, -EINVAL, "duplicate parameter \"%s\"",
					      parameter.name);
	}
	if (request->parameter_count == NODE_HTTP_REQUEST_PARAMETERS_MAX)
		return node_error_set(ret_error, -EINVAL, "too many parameters (limit %d)",
				      NODE_HTTP_REQUEST_PARAMETERS_MAX);
	request->parameters[request->parameter_count++] = parameter;
	return 0;
}

static int read_parameters(const char *from, char **at, struct node_http_request *request,
			   struct node_error *ret_error)
{
	int r = 0;

	while (*from != '\0' && r == 0) {
		size_t len = strcspn(from, "&");
		bool is_last = from[len] == '\0'; /* what is decoded in place may end there */

		if (len > 0)
			r = read_parameter(from, len, at, request, ret_error);
		from += is_last ? len : len + 1;
	}
	return r;
}

/* Whether a body is JSON or a form, by its type or else by how it begins.  Returns 0, -ENOTSUP. */
static int tell_json(const char *body, const char *content_type, bool *ret_is_json)
{
	static const char form[] = "application/x-www-form-urlencoded";
	size_t len = content_type != NULL ? strcspn(content_type, "; \t") : 0;
	char first = body[strspn(body, " \t\r\n")];

	*ret_is_json = first == '{' || first == '[';
	if (*ret_is_json || len == 0 || first == '\0' ||
	    (len == sizeof form - 1 && strncasecmp(content_type, form, len) == 0))
		return 0;
	*ret_is_json = len >= 4 && strncasecmp(content_type + len - 4, "json", 4) == 0;
	return *ret_is_json ? 0 : -ENOTSUP;
}

int node_http_request_read_body(struct node_http_request *request, struct catalog_buffer *body,
				const char *content_type, struct node_error *ret_error)
{
	char *text = (char *)body->bytes, *at = text;
	bool is_json;

	request->is_post = true;
	if (body->len == 0)
		return 0;
	if (tell_json(text, content_type, &is_json) != 0)
		return node_error_set(ret_error, -ENOTSUP,
				      "unsupported Content-Type; use application/json or "
				      "application/x-www-form-urlencoded");
	if (is_json) {
		request->json = catalog_buffer_span(body);
		return 0;
	}
	if (strlen(text) != body->len)
		return node_error_set(ret_error, -EBADMSG, "the form data contains a NUL byte");
	/* Decoded in place: nothing grows, and each "=" and "&" leaves room for a NUL. */
	return read_parameters(text, &at, request, ret_error);
}

/* request->route as above. */
static int read_target(const struct node_http_routes *routes, const char *target,
		       struct node_http_request *request, struct node_error *ret_error)
{
	const char *path = skip_authority(target), *query, *end;
	char *at = request->text;
	int r;

	if (strlen(target) > NODE_HTTP_REQUEST_TARGET_MAX)
		return node_error_set(ret_error, -ENAMETOOLONG, "URL too long (limit %d bytes)",
				      NODE_HTTP_REQUEST_TARGET_MAX);
	end = path + strlen(path);
	query = strchr(path, '?');
	/* Browsers, and curl more so, leave characters of a query as they are that a path never has. */
	if (path[0] != '/' || strpbrk(path, "# \t") != NULL ||
	    path + strcspn(path, "\"<>\\^`{|}") < (query != NULL ? query : end))
		return node_error_set(ret_error, -EBADMSG,
				      "the URL contains a character that must be percent-encoded, "
				      "such as %%20 for a space");
	r = read_path(routes, path, (size_t)((query != NULL ? query : end) - path), &at, request,
		      ret_error);
	return r == 0 ? read_parameters(query != NULL ? query + 1 : end, &at, request, ret_error)
		      : r;
}

int node_http_request_read(const struct node_http_routes *routes, const char *target,
			   struct node_http_request *ret_request,
			   enum node_http_request_form *ret_form, struct node_error *ret_error)
{
	int r;

	memset(ret_request, 0, sizeof *ret_request);
	*ret_form = node_http_request_guess(routes, skip_authority(target));
	r = read_target(routes, target, ret_request, ret_error);
	if (ret_request->route != NULL)
		*ret_form = ret_request->route->forms[0];
	return r;
}

int node_http_request_read_write(const struct node_http_route *route, const char *target,
				 struct node_http_request *ret_request,
				 struct node_error *ret_error)
{
	memset(ret_request, 0, sizeof *ret_request);
	ret_request->route = route;
	return read_target(NULL, target, ret_request, ret_error);
}

const char *node_http_request_parameter(const struct node_http_request *request, const char *name)
{
	for (size_t i = 0; i < request->parameter_count; i++) {
		const struct node_http_request_parameter *parameter = &request->parameters[i];

		if (strcmp(parameter->name, name) == 0)
			return parameter->value[0] != '\0' ? parameter->value : NULL;
	}
	return NULL;
}

static const struct {
	const char *type, *full_type;
} types[] = {
	[NODE_HTTP_REQUEST_HTML] = {"text/html", "text/html; charset=utf-8"},
	[NODE_HTTP_REQUEST_JSON] = {"application/json", "application/json"},
	[NODE_HTTP_REQUEST_LINES] = {"application/x-ndjson", "application/x-ndjson; charset=utf-8"},
	[NODE_HTTP_REQUEST_TEXT] = {"text/plain", "text/plain; charset=utf-8"},
	[NODE_HTTP_REQUEST_BYTES] = {"application/octet-stream", "application/octet-stream"},
	[NODE_HTTP_REQUEST_ATOM_FEED] = {"application/atom+xml",
					 "application/atom+xml; charset=utf-8"},
	[NODE_HTTP_REQUEST_JSON_FEED] = {"application/feed+json",
					 "application/feed+json; charset=utf-8"},
	[NODE_HTTP_REQUEST_OPENMETRICS] = {"application/openmetrics-text",
					   "application/openmetrics-text; charset=utf-8"},
	[NODE_HTTP_REQUEST_SVG] = {"image/svg+xml", "image/svg+xml"},
	[NODE_HTTP_REQUEST_CSV] = {"text/csv", "text/csv; charset=utf-8"},
	/* Without a charset: some harvesters of RDF know them so and not otherwise. */
	[NODE_HTTP_REQUEST_TURTLE] = {"text/turtle", "text/turtle"},
	[NODE_HTTP_REQUEST_RDFXML] = {"application/rdf+xml", "application/rdf+xml"},
	[NODE_HTTP_REQUEST_JSONLD] = {"application/ld+json", "application/ld+json"},
	[NODE_HTTP_REQUEST_NTRIPLES] = {"application/n-triples", "application/n-triples"},
	[NODE_HTTP_REQUEST_XML] = {"text/xml", "text/xml; charset=utf-8"},
	[NODE_HTTP_REQUEST_BIBTEX] = {"application/x-bibtex", "application/x-bibtex; charset=utf-8"},
	[NODE_HTTP_REQUEST_RIS] = {"application/x-research-info-systems",
				   "application/x-research-info-systems; charset=utf-8"},
	[NODE_HTTP_REQUEST_CSL] = {"application/vnd.citationstyles.csl+json",
				   "application/vnd.citationstyles.csl+json"},
	[NODE_HTTP_REQUEST_DATACITE] = {"application/vnd.datacite.datacite+xml",
					"application/vnd.datacite.datacite+xml"},
	[NODE_HTTP_REQUEST_LINKSET] = {"application/linkset+json", "application/linkset+json"},
	[NODE_HTTP_REQUEST_OPENSEARCH] = {"application/opensearchdescription+xml",
					  "application/opensearchdescription+xml"},
	[NODE_HTTP_REQUEST_SUGGESTIONS] = {"application/x-suggestions+json",
					   "application/x-suggestions+json"},
	[NODE_HTTP_REQUEST_EVENTS] = {"text/event-stream", "text/event-stream"},
	[NODE_HTTP_REQUEST_GEOJSON] = {"application/geo+json", "application/geo+json"},
	[NODE_HTTP_REQUEST_OGC_CATALOG] = {"application/ogc-catalog+json",
					   "application/ogc-catalog+json"},
	[NODE_HTTP_REQUEST_OPENAPI] = {NODE_HTTP_REQUEST_OPENAPI_TYPE,
				       NODE_HTTP_REQUEST_OPENAPI_TYPE},
};

const char *node_http_request_type(enum node_http_request_form form)
{
	assert(form != NODE_HTTP_REQUEST_NO_FORM);
	return types[form].type;
}

const char *node_http_request_full_type(enum node_http_request_form form)
{
	assert(form != NODE_HTTP_REQUEST_NO_FORM);
	return types[form].full_type;
}

/* --- headers ---------------------------------------------------------------------------- */

bool node_http_request_host(const char *host, const struct node_socket_address *listen)
{
	struct node_socket_address address;
	char with_port[NODE_CONFIG_ADDRESS_BYTES + 16];
	const char *colon = strrchr(host, ':'), *bracket = strrchr(host, ']');
	bool has_port = colon != NULL && (bracket == NULL ? host[0] != '[' : colon > bracket);
	size_t len = strlen(host);

	if (len == 0 || len + 3 > sizeof with_port)
		return false;
	if (!node_config_is_loopback(listen))
		return true; /* a proxy's name for us is its own affair */
	for (size_t i = 0; i <= len; i++)
		with_port[i] =
			host[i] >= 'A' && host[i] <= 'Z' ? (char)(host[i] - 'A' + 'a') : host[i];
	if (!has_port)
		memcpy(with_port + len, ":0", 3);
	if (node_config_address(with_port, &address, NULL) == 0 &&
	    node_config_is_loopback(&address))
		return true;
	with_port[has_port ? (size_t)(colon - host) : len] = '\0';
	return strcmp(with_port, listen->host) == 0;
}

/* Take an authority of len bytes apart; standard_port is that of its scheme. */
static void read_authority(const char *text, size_t len, const char *standard_port,
			   struct catalog_span *ret_host, struct catalog_span *ret_port)
{
	size_t port = len;

	while (port > 0 && text[port - 1] >= '0' && text[port - 1] <= '9')
		port--;
	if (port == 0 || text[port - 1] != ':') {
		*ret_host = (struct catalog_span){(const uint8_t *)text, len};
		port = len;
	} else {
		*ret_host = (struct catalog_span){(const uint8_t *)text, port - 1};
	}
	*ret_port = port < len ? (struct catalog_span){(const uint8_t *)text + port, len - port}
			       : (struct catalog_span){(const uint8_t *)standard_port,
						       strlen(standard_port)};
}

bool node_http_request_is_public(const char *host, const char *public_url)
{
	const char *authority = public_url != NULL ? strstr(public_url, "://") : NULL, *standard;
	struct catalog_span our_host, our_port, named_host, named_port;

	if (authority == NULL)
		return false;
	standard = strncasecmp(public_url, "https:", 6) == 0 ? "443" : "80";
	authority += 3;
	read_authority(authority, strcspn(authority, "/"), standard, &our_host, &our_port);
	read_authority(host, strlen(host), standard, &named_host, &named_port);
	return our_host.len > 0 && named_host.len == our_host.len &&
	       strncasecmp((const char *)named_host.bytes, (const char *)our_host.bytes,
			   our_host.len) == 0 &&
	       named_port.len == our_port.len &&
	       memcmp(named_port.bytes, our_port.bytes, our_port.len) == 0;
}

bool node_http_request_token(const char *name)
{
	if (name[0] == '\0')
		return false;
	for (; *name != '\0'; name++) {
		char c = *name;

		if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') && !(c >= '0' && c <= '9') &&
		    strchr("!#$%&'*+-.^_`|~", c) == NULL)
			return false;
	}
	return true;
}

/* Whether the media range of len bytes covers the type. */
static bool range_covers(const char *range, size_t len, const char *media_type)
{
	const char *slash = strchr(media_type, '/');
	size_t kind = (size_t)(slash - media_type) + 1;

	if (len == 3 && memcmp(range, "*/*", 3) == 0)
		return true;
	if (len == kind + 1 && range[kind] == '*')
		return strncasecmp(range, media_type, kind) == 0;
	return len == strlen(media_type) && strncasecmp(range, media_type, len) == 0;
}

/* The weight in thousandths that the parameters of a media range, up to the next comma, give it. */
static unsigned weight_of(const char *parameters, size_t len)
{
	unsigned weight = 0;

	for (size_t i = 0; i + 2 < len; i++) {
		if ((parameters[i] != 'q' && parameters[i] != 'Q') || parameters[i + 1] != '=' ||
		    (i > 0 && strchr("; \t", parameters[i - 1]) == NULL))
			continue;
		if (parameters[i + 2] != '0')
			return 1000;
		i += 3;
		for (unsigned digit = 100; digit > 0; digit /= 10) {
			i++; /* over the point, then over a digit */
			if (i < len && parameters[i] >= '0' && parameters[i] <= '9')
				weight += digit * (unsigned)(parameters[i] - '0');
			else
				break;
		}
		return weight;
	}
	return 1000;
}

unsigned node_http_request_weight(const char *accept, const char *media_type)
{
	size_t best = 0; /* how precise the best range is that covers it */
	unsigned found = 0;

	assert(strchr(media_type, '/') != NULL);
	if (accept == NULL || accept[strspn(accept, " \t")] == '\0')
		return 1000;
	while (*accept != '\0') {
		size_t item, range, precise;

		accept += strspn(accept, " \t,");
		item = strcspn(accept, ",");
		range = strcspn(accept, ";, \t");
		if (range > item)
			range = item;
		precise = strncmp(accept, "*/*", 3) == 0             ? 1
			  : accept[range > 0 ? range - 1 : 0] == '*' ? 2
								     : 3;
		if (range > 0 && range_covers(accept, range, media_type) && precise >= best) {
			unsigned weight = weight_of(accept + range, item - range);

			/* One type may be named with several versions. */
			found = precise > best || weight > found ? weight : found;
			best = precise;
		}
		accept += item;
	}
	return found;
}

unsigned node_http_request_coding(const char *accept_encoding, const char *coding)
{
	size_t len = strlen(coding);

	while (accept_encoding != NULL && *accept_encoding != '\0') {
		size_t item, name;

		accept_encoding += strspn(accept_encoding, " \t,");
		item = strcspn(accept_encoding, ",");
		name = strcspn(accept_encoding, ";, \t");
		if (name == len && strncasecmp(accept_encoding, coding, len) == 0)
			return weight_of(accept_encoding + name, item - name);
		accept_encoding += item;
	}
	return 0;
}

bool node_http_request_accepts(const char *accept, const char *media_type)
{
	return node_http_request_weight(accept, media_type) > 0;
}

bool node_http_request_matches(const char *if_none_match, const char *etag)
{
	size_t len = strlen(etag);

	if (if_none_match == NULL)
		return false;
	while (*if_none_match != '\0') {
		size_t item;

		if_none_match += strspn(if_none_match, " \t,");
		if (strncmp(if_none_match, "W/", 2) == 0)
			if_none_match += 2;
		item = strcspn(if_none_match, ", \t");
		if ((item == 1 && if_none_match[0] == '*') ||
		    (item == len && memcmp(if_none_match, etag, len) == 0))
			return true;
		if_none_match += item;
	}
	return false;
}

void node_http_request_language(const char *accept_language,
				char ret_lang[NODE_HTTP_REQUEST_LANG_BYTES])
{
	size_t len = 0;

	ret_lang[0] = '\0';
	if (accept_language == NULL)
		return;
	accept_language += strspn(accept_language, " \t");
	while (len < NODE_HTTP_REQUEST_LANG_BYTES - 1) {
		char c = accept_language[len];

		if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') && !(c >= '0' && c <= '9') &&
		    c != '-')
			break;
		ret_lang[len++] = c;
	}
	ret_lang[len] = '\0';
}
