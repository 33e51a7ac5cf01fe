/* tools/editor/http/tenants.h - the editors of hosted members.
 *
 * A tenant is a struct tools_editor with the directory editor/hosted/NAME/ and the URL prefix
 * /hosted/NAME.  It exists if that directory does, which only commands create.  It is opened by its
 * first request and stays open.  It has no threads or descriptors of its own.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_HTTP_TENANTS_H
#define TOOLS_EDITOR_HTTP_TENANTS_H

#include "tools/editor/http/editor.h"
#include "tools/editor/http/routes.h"

/* A handler holds up to two of the node's 32 connections, and the host needs some too. */
#define TOOLS_EDITOR_TENANTS_HANDLERS_MAX 8 /* of all tenants together */
#define TOOLS_EDITOR_TENANT_HANDLERS_MAX  4
#define TOOLS_EDITOR_TENANT_UPLOADS_MAX   4 /* files that one tenant is receiving */
#define TOOLS_EDITOR_TENANTS_WAIT_S       30

struct tools_editor_tenants;

/* host and modules are borrowed.  The caller owns *ret_tenants.  Returns 0, -ENOMEM. */
int tools_editor_tenants_new(struct tools_editor *host,
			     const struct tools_editor_module *const *modules,
			     struct tools_editor_tenants **ret_tenants);

/* Call this after the host's modules are closed, because their threads also work for tenants.  NULL
 * is allowed. */
void tools_editor_tenants_free(struct tools_editor_tenants *tenants);

/* If a target starts with the segments /hosted/NAME, copy the name and return their length.
 * Otherwise return 0. */
size_t tools_editor_tenants_parse(const char *target, char ret_name[TOOLS_EDITOR_MEMBER_BYTES]);

/* Find or open a tenant, which is borrowed.  Returns 0, -ENOENT if there is none, or -EIO after it
 * has logged why the tenant cannot be opened. */
int tools_editor_tenants_find(struct tools_editor_tenants *tenants, const char *name,
			      struct tools_editor **ret_editor);

/* Take a slot for a handler, waiting for at most TOOLS_EDITOR_TENANTS_WAIT_S, and release it.  The
 * host needs none.  Returns 0, -EBUSY. */
int tools_editor_tenants_begin_handler(struct tools_editor_tenants *tenants,
				       struct tools_editor *editor);
void tools_editor_tenants_end_handler(struct tools_editor_tenants *tenants,
				      struct tools_editor *editor);

/* The same for an upload, without waiting. */
int tools_editor_tenants_begin_upload(struct tools_editor_tenants *tenants,
				      struct tools_editor *editor);
void tools_editor_tenants_end_upload(struct tools_editor_tenants *tenants,
				     struct tools_editor *editor);

#endif
