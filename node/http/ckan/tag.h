/* node/http/ckan/tag.h - the actions for tags. */
#ifndef NODE_HTTP_CKAN_TAG_H
#define NODE_HTTP_CKAN_TAG_H

#include "node/http/ckan/call.h"

node_ckan_call_action node_ckan_tag_list, node_ckan_tag_search, node_ckan_tag_complete,
	node_ckan_tag_show;

#endif
