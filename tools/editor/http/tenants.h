/* tools/editor/http/tenants.h - the editors of hosted members.
 *
 * A tenant is a struct editor with the directory editor/hosted/NAME/ and the URL prefix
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
#define EDITOR_TENANTS_HANDLERS_MAX 8 /* of all tenants together */
#define EDITOR_TENANT_HANDLERS_MAX  4
#define EDITOR_TENANT_UPLOADS_MAX   4 /* files that one tenant is receiving */
#define EDITOR_TENANTS_WAIT_S       30

struct editor_tenants;

/* host and modules are borrowed.  The caller owns *ret_tenants.  Returns 0, -ENOMEM. */
int editor_tenants_new(struct editor *host, const struct editor_module *const *modules,
		       struct editor_tenants **ret_tenants);

/* Call this after the host's modules are closed, because their threads also work for tenants.  NULL
 * is allowed. */
void editor_tenants_free(struct editor_tenants *tenants);

/* If a target starts with the segments /hosted/NAME, copy the name and return their length.
 * Otherwise return 0. */
size_t editor_tenants_parse(const char *target, char ret_name[EDITOR_MEMBER_BYTES]);

/* Find or open a tenant, which is borrowed.  Returns 0, -ENOENT if there is none, or -EIO after it
 * has logged why the tenant cannot be opened. */
int editor_tenants_find(struct editor_tenants *tenants, const char *name,
			struct editor **ret_editor);

/* Take a slot for a handler, waiting for at most EDITOR_TENANTS_WAIT_S, and release it.  The
 * host needs none.  A program leaves half of the slots to people.  Returns 0, -EBUSY. */
int editor_tenants_begin_handler(struct editor_tenants *tenants, struct editor *editor,
				 bool is_program);
void editor_tenants_end_handler(struct editor_tenants *tenants, struct editor *editor);

/* The same for an upload, without waiting. */
int editor_tenants_begin_upload(struct editor_tenants *tenants, struct editor *editor);
void editor_tenants_end_upload(struct editor_tenants *tenants, struct editor *editor);

#endif
