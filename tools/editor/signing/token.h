/* tools/editor/signing/token.h - the token with which a connection may use kept keys. */
#ifndef TOOLS_EDITOR_SIGNING_TOKEN_H
#define TOOLS_EDITOR_SIGNING_TOKEN_H

/* Make the request act-as with the token, if there is one.  NULL if memory ran out. */
struct catalog_value *editor_token_act_as(const char *node_dir, const char *member);

#endif
