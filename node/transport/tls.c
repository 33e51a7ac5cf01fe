#include "node/transport/tls.h"

#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include <gnutls/gnutls.h>

#define LIBRARY      "libgnutls.so.30"
#define RECORD_BYTES 16384
#define PRIORITIES   "-VERS-TLS1.0:-VERS-TLS1.1" /* appended to the system's defaults */

/* clang-format off */
#define FUNCTIONS(X) \
	X(bye) X(certificate_allocate_credentials) X(certificate_free_credentials) \
	X(certificate_set_x509_system_trust) X(certificate_set_x509_trust_file) X(credentials_set) \
	X(deinit) X(error_is_fatal) X(handshake) X(handshake_set_timeout) X(init) X(record_recv) \
	X(record_send) X(server_name_set) X(session_get_verify_cert_status) \
	X(session_set_verify_cert) X(set_default_priority_append) X(strerror) \
	X(transport_set_errno) X(transport_set_ptr) X(transport_set_pull_function) \
	X(transport_set_pull_timeout_function) X(transport_set_push_function)
/* clang-format on */

/* NOLINTNEXTLINE(bugprone-macro-parentheses) */
#define DECLARE(name) __typeof__(&gnutls_##name) name;
#define FIND(name)                                                                                 \
	gnutls.name = (__typeof__(gnutls.name))dlsym(library, "gnutls_" #name);                    \
	missing += gnutls.name == NULL;

static struct {
	FUNCTIONS(DECLARE)
	bool is_loaded;
} gnutls;

struct node_tls_trust {
	pthread_mutex_t mutex;
	gnutls_certificate_credentials_t credentials; /* NULL until loaded */
	char ca_file[];
};

struct tls {
	struct node_layer layer;
	struct node_tls_trust *trust;
	gnutls_session_t session;
	struct catalog_span input;   /* during a call: what GnuTLS has not read yet */
	struct catalog_buffer *down; /* during a call: where it writes */
	char host[];
};

static void load_library(void)
{
	void *library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
	int missing = 0;

	if (library == NULL)
		return;
	FUNCTIONS(FIND)
	gnutls.is_loaded = missing == 0;
}

int node_tls_trust_new(const char *ca_file, struct node_tls_trust **ret_trust)
{
	struct node_tls_trust *trust = calloc(1, sizeof *trust + strlen(ca_file) + 1);

	if (trust == NULL || pthread_mutex_init(&trust->mutex, NULL) != 0) {
		free(trust);
		return -ENOMEM;
	}
	memcpy(trust->ca_file, ca_file, strlen(ca_file) + 1);
	*ret_trust = trust;
	return 0;
}

void node_tls_trust_free(struct node_tls_trust *trust)
{
	if (trust == NULL)
		return;
	if (trust->credentials != NULL)
		gnutls.certificate_free_credentials(trust->credentials);
	(void)pthread_mutex_destroy(&trust->mutex); /* it is not locked */
	free(trust);
}

static int load_authorities(struct node_tls_trust *trust, struct node_error *ret_error)
{
	gnutls_certificate_credentials_t credentials;

	if (gnutls.certificate_allocate_credentials(&credentials) != 0)
		return -ENOMEM;
	if (trust->ca_file[0] != '\0' &&
	    gnutls.certificate_set_x509_trust_file(credentials, trust->ca_file,
						   GNUTLS_X509_FMT_PEM) <= 0) {
		gnutls.certificate_free_credentials(credentials);
		return node_error_set(ret_error, -EBADMSG,
				      "cannot read a PEM certificate from %s; check ca-file",
				      trust->ca_file);
	}
	/* A system without authorities can still use those of ca-file. */
	(void)gnutls.certificate_set_x509_system_trust(credentials);
	trust->credentials = credentials;
	return 0;
}

static int prepare(struct node_layer *layer, struct node_error *ret_error)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct node_tls_trust *trust = ((struct tls *)layer)->trust;
	int r = 0;

	if (pthread_once(&once, load_library) != 0 || !gnutls.is_loaded)
		return node_error_set(ret_error, -ENOENT,
				      "cannot load " LIBRARY "; install GnuTLS 3.7 or later");
	pthread_mutex_lock(&trust->mutex);
	if (trust->credentials == NULL)
		r = load_authorities(trust, ret_error);
	pthread_mutex_unlock(&trust->mutex);
	return r;
}

static ssize_t push(gnutls_transport_ptr_t arg, const void *bytes, size_t len)
{
	struct tls *tls = arg;

	if (catalog_buffer_append(tls->down, bytes, len) == 0)
		return (ssize_t)len;
	gnutls.transport_set_errno(tls->session, ENOMEM);
	return -1;
}

static ssize_t pull(gnutls_transport_ptr_t arg, void *bytes, size_t len)
{
	struct tls *tls = arg;

	if (tls->input.len == 0) {
		gnutls.transport_set_errno(tls->session, EAGAIN);
		return -1;
	}
	if (len > tls->input.len)
		len = tls->input.len;
	memcpy(bytes, tls->input.bytes, len);
	tls->input.bytes += len;
	tls->input.len -= len;
	return (ssize_t)len;
}

static int has_input(gnutls_transport_ptr_t arg, unsigned timeout_ms)
{
	(void)timeout_ms;
	return ((struct tls *)arg)->input.len > 0;
}

static const char *certificate_problem(unsigned status)
{
	if (status & (GNUTLS_CERT_SIGNER_NOT_FOUND | GNUTLS_CERT_SIGNER_NOT_CA))
		return "is not from a trusted authority; add the authority to ca-file";
	if (status & GNUTLS_CERT_UNEXPECTED_OWNER)
		return "is for another host name; check the URL";
	if (status & GNUTLS_CERT_EXPIRED)
		return "has expired; check the clock, or ask the member to renew it";
	if (status & GNUTLS_CERT_NOT_ACTIVATED)
		return "is not valid yet; check the clock";
	if (status & GNUTLS_CERT_INSECURE_ALGORITHM)
		return "uses an insecure algorithm; ask the member to replace it";
	return "is invalid; ask the member to replace it";
}

static int fail(const struct tls *tls, int code, struct node_error *ret_error)
{
	if (code == GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR)
		return node_error_set(
			ret_error, -EKEYREJECTED, "the certificate of %s %s", tls->host,
			certificate_problem(gnutls.session_get_verify_cert_status(tls->session)));
	return node_error_set(ret_error, -EPROTO, "TLS with %s failed: %s", tls->host,
			      gnutls.strerror(code));
}

static int shake_hands(struct tls *tls, struct node_error *ret_error)
{
	int r;

	do
		r = gnutls.handshake(tls->session);
	while (r < 0 && !gnutls.error_is_fatal(r) && tls->input.len > 0);
	tls->layer.is_open = r == 0;
	return r < 0 && gnutls.error_is_fatal(r) ? fail(tls, r, ret_error) : 0;
}

static bool is_numeric(const char *host)
{
	struct in6_addr address;

	return inet_pton(AF_INET, host, &address) == 1 || inet_pton(AF_INET6, host, &address) == 1;
}

static int start(struct node_layer *layer, const struct node_layer_output *output)
{
	struct tls *tls = (struct tls *)layer;
	gnutls_session_t session;
	int r = gnutls.init(&session, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_TICKETS);

	if (r != 0)
		return fail(tls, r, output->error);
	tls->session = session;
	r = gnutls.set_default_priority_append(session, PRIORITIES, NULL, 0);
	if (r == 0)
		r = gnutls.credentials_set(session, GNUTLS_CRD_CERTIFICATE,
					   tls->trust->credentials);
	if (r == 0 && !is_numeric(tls->host)) /* RFC 6066 section 3 */
		r = gnutls.server_name_set(session, GNUTLS_NAME_DNS, tls->host, strlen(tls->host));
	if (r != 0)
		return fail(tls, r, output->error);
	gnutls.session_set_verify_cert(session, tls->host, 0);
	gnutls.handshake_set_timeout(session, 0); /* the connection has a timer */
	gnutls.transport_set_ptr(session, tls);
	gnutls.transport_set_push_function(session, push);
	gnutls.transport_set_pull_function(session, pull);
	gnutls.transport_set_pull_timeout_function(session, has_input);
	tls->down = output->down;
	return shake_hands(tls, output->error);
}

static int read_records(struct tls *tls, const struct node_layer_output *output)
{
	struct catalog_buffer *up = output->up;

	for (;;) {
		size_t before = tls->input.len;
		ssize_t n;

		if (catalog_buffer_reserve(up, RECORD_BYTES) != 0)
			return -ENOMEM;
		n = gnutls.record_recv(tls->session, up->bytes + up->len, RECORD_BYTES);
		if (n > 0) {
			up->len += (size_t)n;
		} else if (n == 0) {
			tls->layer.has_ended = true;
			return 0;
		} else if (gnutls.error_is_fatal((int)n)) {
			return fail(tls, (int)n, output->error);
		} else if (tls->input.len == before) {
			/* GNUTLS_E_AGAIN also follows a ticket or key update, with input left. */
			return before == 0 ? 0 : fail(tls, (int)n, output->error);
		}
	}
}

static int receive(struct node_layer *layer, struct catalog_span bytes,
		   const struct node_layer_output *output)
{
	struct tls *tls = (struct tls *)layer;
	int r = 0;

	tls->input = bytes;
	tls->down = output->down;
	if (!layer->is_open)
		r = shake_hands(tls, output->error);
	if (r == 0 && layer->is_open && !layer->has_ended)
		r = read_records(tls, output);
	tls->input = (struct catalog_span){0};
	return r;
}

static int send_records(struct node_layer *layer, struct catalog_span bytes,
			const struct node_layer_output *output)
{
	struct tls *tls = (struct tls *)layer;

	tls->down = output->down;
	for (size_t at = 0; at < bytes.len;) {
		ssize_t n = gnutls.record_send(tls->session, bytes.bytes + at, bytes.len - at);

		if (n < 0)
			return fail(tls, (int)n, output->error);
		at += (size_t)n;
	}
	return 0;
}

static int end(struct node_layer *layer, const struct node_layer_output *output)
{
	struct tls *tls = (struct tls *)layer;
	int r;

	tls->down = output->down;
	r = gnutls.bye(tls->session, GNUTLS_SHUT_WR);
	return r == 0 ? 0 : fail(tls, r, output->error);
}

static void free_tls(struct node_layer *layer)
{
	struct tls *tls = (struct tls *)layer;

	if (tls->session != NULL)
		gnutls.deinit(tls->session);
	free(tls);
}

int node_tls_new(struct node_tls_trust *trust, const char *host, struct node_layer **ret_layer)
{
	static const struct node_layer_type type = {
		.prepare = prepare,
		.start = start,
		.receive = receive,
		.send = send_records,
		.end = end,
		.free = free_tls,
	};
	size_t len = strlen(host);
	struct tls *tls = calloc(1, sizeof *tls + len + 1);

	if (tls == NULL)
		return -ENOMEM;
	tls->layer = (struct node_layer){.type = &type, .step = NODE_STEP_CERTIFICATE};
	tls->trust = trust;
	/* Certificates and SNI omit the final dot of an absolute name. */
	memcpy(tls->host, host, len > 0 && host[len - 1] == '.' ? len - 1 : len);
	*ret_layer = &tls->layer;
	return 0;
}
