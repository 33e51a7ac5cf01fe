/* node/http/route.c - the table of node/http/route.h. */
#include "node/http/route.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "node/http/api/api.h"
#include "node/http/api/follow.h"
#include "node/http/ckan/ckan.h"
#include "node/http/export/browser.h"
#include "node/http/export/cite.h"
#include "node/http/export/dump.h"
#include "node/http/export/links.h"
#include "node/http/export/rdf.h"
#include "node/http/export/sitemap.h"
#include "node/http/api/llms.h"
#include "node/http/api/log.h"
#include "node/http/api/mcp.h"
#include "node/http/api/node.h"
#include "node/http/api/feeds.h"
#include "node/http/page/lists.h"
#include "node/http/page/pages.h"
#include "node/http/api/push.h"
#include "node/http/oai/oai.h"
#include "node/http/oai/record.h"
#include "node/http/api/search.h"
#include "node/http/api/shapes.h"

/* --- the table ---------------------------------------------------------------------------- */

const struct node_http_route node_http_route_table[] = {
	/* Pages */
	{.path = "/",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = NODE_HTTP_SEARCH_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_pages_search},
	{.path = "/members",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "country sector lang",
	 .answer = node_pages_members},
	{.path = "/members/{member}",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "lang",
	 .answer = node_pages_member},
	{.path = "/federation",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "lang",
	 .answer = node_pages_federation},
	{.path = "/coverage",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "region lang",
	 .answer = node_pages_coverage},
	{.path = "/operator",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "lang",
	 .answer = node_pages_operator},
	{.path = "/listing/{member}/{id}.bib",
	 .forms = {NODE_HTTP_REQUEST_BIBTEX},
	 .parameters = "lang",
	 .answer = node_http_cite_listing},
	{.path = "/listing/{member}/{id}.ris",
	 .forms = {NODE_HTTP_REQUEST_RIS},
	 .parameters = "lang",
	 .answer = node_http_cite_listing},
	{.path = "/listing/{member}/{id}.csl.json",
	 .forms = {NODE_HTTP_REQUEST_CSL},
	 .parameters = "lang",
	 .answer = node_http_cite_listing},
	{.path = "/listing/{member}/{id}.datacite.xml",
	 .forms = {NODE_HTTP_REQUEST_DATACITE},
	 .parameters = "lang",
	 .answer = node_http_cite_listing},
	{.path = "/listing/{member}/{id}.croissant.json",
	 .forms = {NODE_HTTP_REQUEST_JSONLD},
	 .parameters = "",
	 .answer = node_http_cite_croissant},
	{.path = "/listing/{member}/{id}",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "lang",
	 .answer = node_pages_listing},
	{.path = "/world.svg",
	 .forms = {NODE_HTTP_REQUEST_SVG},
	 .parameters = "v",
	 .answer = node_pages_world},

	/* Tables */
	{.path = "/search.csv",
	 .forms = {NODE_HTTP_REQUEST_CSV},
	 .parameters = NODE_HTTP_SEARCH_PARAMETERS " bom",
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_lists_answer,
	 .name = "table",
	 .summary = "What a search finds, as a table: at most 1,000 rows"},
	{.path = "/search.bib",
	 .forms = {NODE_HTTP_REQUEST_BIBTEX},
	 .parameters = NODE_HTTP_SEARCH_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_lists_answer},
	{.path = "/coverage.csv",
	 .forms = {NODE_HTTP_REQUEST_CSV},
	 .parameters = "",
	 .answer = node_pages_coverage_csv,
	 .name = "gaps",
	 .summary = "How many datasets there are about each country, by industry, as a table"},

	/* What other people's programs read: described by the standards that they follow */
	{.path = "/catalog.ttl",
	 .forms = {NODE_HTTP_REQUEST_TURTLE},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog.rdf",
	 .forms = {NODE_HTTP_REQUEST_RDFXML},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog.xml",
	 .forms = {NODE_HTTP_REQUEST_RDFXML},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog.jsonld",
	 .forms = {NODE_HTTP_REQUEST_JSONLD},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog.json",
	 .forms = {NODE_HTTP_REQUEST_JSONLD},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog.nt",
	 .forms = {NODE_HTTP_REQUEST_NTRIPLES},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/catalog",
	 .forms = {NODE_HTTP_REQUEST_TURTLE, NODE_HTTP_REQUEST_RDFXML, NODE_HTTP_REQUEST_JSONLD,
		   NODE_HTTP_REQUEST_NTRIPLES},
	 .parameters = NODE_HTTP_RDF_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_rdf_catalog},
	{.path = "/dataset/{member}/{id}.ttl",
	 .forms = {NODE_HTTP_REQUEST_TURTLE},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}.rdf",
	 .forms = {NODE_HTTP_REQUEST_RDFXML},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}.xml",
	 .forms = {NODE_HTTP_REQUEST_RDFXML},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}.jsonld",
	 .forms = {NODE_HTTP_REQUEST_JSONLD},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}.json",
	 .forms = {NODE_HTTP_REQUEST_JSONLD},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}.nt",
	 .forms = {NODE_HTTP_REQUEST_NTRIPLES},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/dataset/{member}/{id}",
	 .forms = {NODE_HTTP_REQUEST_HTML, NODE_HTTP_REQUEST_TURTLE, NODE_HTTP_REQUEST_RDFXML,
		   NODE_HTTP_REQUEST_JSONLD},
	 .parameters = "",
	 .answer = node_http_rdf_dataset},
	{.path = "/data.json",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "member page",
	 .answer = node_http_dump_data_json},
	{.path = "/dcat-us-3.json",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "member page",
	 .answer = node_http_dump_dcat_us_3},
	{.path = "/unapi",
	 .forms = {NODE_HTTP_REQUEST_XML},
	 .parameters = "id format",
	 .answer = node_http_cite_unapi},
	{.path = "/linkset/{member}/{id}",
	 .forms = {NODE_HTTP_REQUEST_LINKSET},
	 .parameters = "",
	 .answer = node_http_links_set},
	{.path = "/oai",
	 .forms = {NODE_HTTP_REQUEST_XML},
	 .parameters = NODE_HTTP_ROUTE_ANY,
	 .answer = node_http_oai_answer,
	 .takes_post = true},
	{.path = "/oai/rdf.xsd",
	 .forms = {NODE_HTTP_REQUEST_XML},
	 .parameters = "",
	 .answer = node_http_record_schema},
	{.path = "/opensearch.xml",
	 .forms = {NODE_HTTP_REQUEST_OPENSEARCH},
	 .parameters = "",
	 .answer = node_http_browser_describe},
	{.path = "/suggest.json",
	 .forms = {NODE_HTTP_REQUEST_SUGGESTIONS},
	 .parameters = "q",
	 .answer = node_http_browser_complete},
	{.path = "/robots.txt",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_sitemap_robots},
	{.path = "/sitemap.xml",
	 .forms = {NODE_HTTP_REQUEST_XML},
	 .parameters = "",
	 .answer = node_http_sitemap_index},
	{.path = "/sitemap-{number}.xml",
	 .forms = {NODE_HTTP_REQUEST_XML},
	 .parameters = "",
	 .answer = node_http_sitemap_part},

	/* Assistants */
	{.path = "/llms.txt",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_llms_answer},
	{.path = "/mcp",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_mcp_answer,
	 .takes_post = true},

	/* Feeds */
	{.path = "/feed.atom",
	 .forms = {NODE_HTTP_REQUEST_ATOM_FEED},
	 .parameters = NODE_HTTP_SEARCH_SHARED,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_feeds_answer,
	 .name = "atom",
	 .summary = "What is new in a search, as an Atom feed"},
	{.path = "/feed.json",
	 .forms = {NODE_HTTP_REQUEST_JSON_FEED},
	 .parameters = NODE_HTTP_SEARCH_SHARED,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_feeds_answer,
	 .name = "feed",
	 .summary = "What is new in a search, as a JSON feed",
	 .shape = JSON_FEED_SHAPE},

	/* The node */
	{.path = "/healthz",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_node_health,
	 .name = "health",
	 .summary = "Whether the store can be read, and connections are free",
	 .is_urgent = true},
	{.path = "/metrics",
	 .forms = {NODE_HTTP_REQUEST_OPENMETRICS, NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_node_metrics,
	 .name = "metrics",
	 .summary = "The status for Prometheus and the like",
	 .is_urgent = true},
	{.path = "/charter",
	 .forms = {NODE_HTTP_REQUEST_BYTES},
	 .parameters = "",
	 .answer = node_http_node_charter,
	 .name = "charter",
	 .summary = "The federation's charter, as a file"},

	/* The API */
	{.path = "/api/v1/status",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_api_status,
	 .name = "status",
	 .summary = "What this node holds and whom it talks to",
	 .shape = STATUS_SHAPE},
	{.path = "/api/v1/members",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_api_members,
	 .name = "members",
	 .summary = "The federation's members, with their keys",
	 .shape = MEMBERS_SHAPE},
	{.path = "/api/v1/members/{member}/fork",
	 .forms = {NODE_HTTP_REQUEST_BYTES},
	 .parameters = "",
	 .answer = node_http_api_fork,
	 .name = "fork",
	 .summary = "The proof that a member signed two histories"},
	{.path = "/api/v1/charter/{number}/conflict",
	 .forms = {NODE_HTTP_REQUEST_BYTES},
	 .parameters = "",
	 .answer = node_http_api_conflict,
	 .name = "conflict",
	 .summary = "The proof that the council signed two amendments"},
	{.path = "/api/v1/nodes",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_api_nodes,
	 .name = "nodes",
	 .summary = "The nodes that members name",
	 .shape = NODES_SHAPE},
	{.path = "/api/v1/search",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = NODE_HTTP_SEARCH_PARAMETERS,
	 .repeated = CATALOG_INDEX_FACETS_WORDS,
	 .answer = node_http_api_search,
	 .name = "search",
	 .summary = "Listings that match",
	 .shape = SEARCH_SHAPE},
	{.path = "/api/v1/suggest",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "q",
	 .answer = node_http_api_suggest,
	 .name = "suggest",
	 .summary = "Words of titles that begin as the last word does",
	 .shape = SUGGEST_SHAPE},
	{.path = "/api/v1/listings/{member}/{id}/receipt",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "absent",
	 .answer = node_http_api_receipt,
	 .name = "receipt",
	 .summary = "What proves a listing, or its absence"},
	{.path = "/api/v1/listings/{member}/{id}/history",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "lang",
	 .answer = node_http_api_history,
	 .name = "history",
	 .summary = "The versions of a listing that are held here, and what changed",
	 .shape = HISTORY_SHAPE},
	{.path = "/api/v1/listings/{member}/{id}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "lang",
	 .answer = node_http_api_listing,
	 .name = "listing",
	 .summary = "One listing, and whether it verifies",
	 .shape = LISTING_SHAPE},
	{.path = "/api/v1/listings/{id}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_push_get,
	 .name = "own",
	 .summary = "A listing of this node's member, as it was put",
	 .shape = "map"},
	{.path = "/api/v1/coverage",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_api_coverage,
	 .name = "coverage",
	 .summary = "How many datasets there are about each country, by industry",
	 .shape = COVERAGE_SHAPE},
	{.path = "/api/v1/export",
	 .forms = {NODE_HTTP_REQUEST_LINES},
	 .parameters = "member",
	 .answer = node_http_api_export,
	 .name = "export",
	 .summary = "All current listings, one JSON value a line"},
	{.path = "/api/v1/changes.ndjson",
	 .forms = {NODE_HTTP_REQUEST_LINES, NODE_HTTP_REQUEST_EVENTS},
	 .parameters = "after limit",
	 .answer = node_http_follow_changes,
	 .name = "follow",
	 .summary = "What has changed since a place, for an engine that follows"},
	{.path = "/api/openapi.json",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .answer = node_http_api_description,
	 .name = "openapi",
	 .summary = "This description",
	 .shape = "map"},

	/* CKAN */
	{.path = "/api/3",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = NODE_HTTP_ROUTE_ANY,
	 .answer = node_ckan_version},
	{.path = "/api/util/status",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = NODE_HTTP_ROUTE_ANY,
	 .answer = node_ckan_status},
	{.path = "/api/3/action/{action}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = NODE_HTTP_ROUTE_ANY,
	 .answer = node_ckan_answer,
	 .takes_post = true},
	{.path = "/api/action/{action}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = NODE_HTTP_ROUTE_ANY,
	 .answer = node_ckan_answer,
	 .takes_post = true},
	{.path = "/dataset/{name}",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "",
	 .answer = node_ckan_dataset_page},
	{.path = "/organization/{member}",
	 .forms = {NODE_HTTP_REQUEST_HTML},
	 .parameters = "",
	 .answer = node_ckan_organization_page},

	/* Members' logs, for auditors */
	{.path = "/log/{member}",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_log_checkpoint,
	 .name = "log",
	 .summary = "A member's log, as its signed checkpoint"},
	{.path = "/log/{member}/checkpoint",
	 .forms = {NODE_HTTP_REQUEST_TEXT},
	 .parameters = "",
	 .answer = node_http_log_checkpoint,
	 .name = "checkpoint",
	 .summary = "The signed checkpoint of a member's log"},
	{.path = "/log/{member}/{path}",
	 .forms = {NODE_HTTP_REQUEST_BYTES},
	 .parameters = "",
	 .answer = node_http_log_tile,
	 .name = "tile",
	 .summary = "A tile of a member's log (C2SP tlog-tiles)"},
};

const size_t node_http_route_count = sizeof node_http_route_table / sizeof node_http_route_table[0];

const struct node_http_route node_http_route_writes[] = {
	{.method = "PUT",
	 .path = "/api/v1/listings/{id}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .body_max = NODE_HTTP_PUSH_LISTING_MAX,
	 .answer = node_http_push_put,
	 .name = "put",
	 .summary = "Publish a listing of this node's member",
	 .shape = WRITTEN_SHAPE},
	{.method = "DELETE",
	 .path = "/api/v1/listings/{id}",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "reason",
	 .answer = node_http_push_withdraw,
	 .name = "withdraw",
	 .summary = "Withdraw a listing of this node's member",
	 .shape = WRITTEN_SHAPE},
	{.method = "POST",
	 .path = "/api/v1/listings",
	 .forms = {NODE_HTTP_REQUEST_JSON},
	 .parameters = "",
	 .body_max = NODE_HTTP_PUSH_LINES_MAX,
	 .answer = node_http_push_lines,
	 .name = "publish",
	 .summary = "Publish many listings, one JSON value a line, as the export has them",
	 .shape = PUBLISHED_SHAPE},
};

const size_t node_http_route_write_count =
	sizeof node_http_route_writes / sizeof node_http_route_writes[0];

/* --- paths -------------------------------------------------------------------------------- */

bool node_http_route_fits(const char *template, const char *path, size_t len,
			  struct catalog_span ret_names[2])
{
	struct catalog_span names[2];
	size_t count = 0;

	for (;;) {
		size_t taken = 0;
		bool is_rest;

		for (; *template != '{' && *template != '\0'; template ++, path++, len--)
			if (len == 0 || *path != *template)
				return false;
		if (*template == '\0')
			break;
		is_rest = strncmp(template, "{id}", 4) == 0 || strncmp(template, "{path}", 6) == 0;
		assert(count < 2);
		template += strcspn(template, "}") + 1;
		if (is_rest) /* an id may hold anything, a slash as it is, too */
			taken = len > strlen(template) ? len - strlen(template) : 0;
		while (!is_rest && taken < len && path[taken] != '/' && path[taken] != *template)
			taken++;
		if (taken == 0)
			return false;
		names[count++] = (struct catalog_span){(const uint8_t *)path, taken};
		path += taken;
		len -= taken;
	}
	if (len > 0)
		return false;
	for (size_t i = 0; i < count; i++)
		ret_names[i] = names[i];
	return true;
}

/* --- forms -------------------------------------------------------------------------------- */

/* A client may name the type that this one is a kind of. */
static unsigned weight_of(enum node_http_request_form form, const char *accept)
{
	unsigned weight = node_http_request_weight(accept, node_http_request_type(form));
	const char *kind = form == NODE_HTTP_REQUEST_ATOM_FEED || form == NODE_HTTP_REQUEST_RDFXML
				   ? "application/xml"
			   : form == NODE_HTTP_REQUEST_JSON_FEED || form == NODE_HTTP_REQUEST_JSONLD
				   ? "application/json"
				   : NULL;

	return weight == 0 && kind != NULL ? node_http_request_weight(accept, kind) : weight;
}

enum node_http_request_form node_http_route_choose(const struct node_http_route *route,
						   const char *accept)
{
	enum node_http_request_form best = NODE_HTTP_REQUEST_NO_FORM;
	unsigned best_weight = 0;

	/* Feed readers ask for any feed as RSS, and take what comes. */
	if (route->forms[1] == NODE_HTTP_REQUEST_NO_FORM)
		return route->forms[0];
	for (size_t i = 0;
	     i < NODE_HTTP_ROUTE_FORMS_MAX && route->forms[i] != NODE_HTTP_REQUEST_NO_FORM; i++) {
		unsigned weight = weight_of(route->forms[i], accept);

		if (weight > best_weight) {
			best = route->forms[i];
			best_weight = weight;
		}
	}
	return best;
}

void node_http_route_refuse(const struct node_http_route *route, struct node_error *ret_error)
{
	char types[NODE_HTTP_ROUTE_FORMS_MAX * 40] = "";
	size_t len = 0;

	for (size_t i = 0;
	     i < NODE_HTTP_ROUTE_FORMS_MAX && route->forms[i] != NODE_HTTP_REQUEST_NO_FORM; i++)
		len += (size_t)snprintf(types + len, sizeof types - len, "%s%s",
					i > 0 ? " or " : "",
					node_http_request_type(route->forms[i])); /* it fits */
	(void)node_error_set(ret_error, -EINVAL,
			     "the header Accept allows no type that there is: this comes as %s",
			     types);
}
