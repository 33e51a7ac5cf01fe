/* node/transport/tls.h - a TLS client that verifies the server's certificate and host name.
 *
 * GnuTLS and the certificate authorities are loaded when the first connection needs them, so that
 * commands start quickly and nodes without URL peers do not hold the authorities in memory.
 *
 * Threads  a trust store may be shared between threads.
 */
#ifndef NODE_TRANSPORT_TLS_H
#define NODE_TRANSPORT_TLS_H

#include "node/transport/layer.h"

struct node_tls_trust;

/* The system's authorities and those in the PEM file ca_file ("" for none; copied).  Nothing is
 * read yet.  Free it after its layers.  Returns 0, -ENOMEM. */
int node_tls_trust_new(const char *ca_file, struct node_tls_trust **ret_trust);
void node_tls_trust_free(struct node_tls_trust *trust);

/* Create the layer for a host name or numeric address (without brackets; copied).  Returns 0,
 * -ENOMEM.  The layer fails with -EKEYREJECTED if it rejects the certificate. */
int node_tls_new(struct node_tls_trust *trust, const char *host, struct node_layer **ret_layer);

#endif
