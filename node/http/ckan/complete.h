/* node/http/ckan/complete.h - the autocomplete actions for datasets, organizations, groups and
 * formats.
 */
#ifndef NODE_HTTP_CKAN_COMPLETE_H
#define NODE_HTTP_CKAN_COMPLETE_H

#include "node/http/ckan/call.h"

node_ckan_call_action node_ckan_complete_package, node_ckan_complete_organization,
	node_ckan_complete_group, node_ckan_complete_format;

#endif
