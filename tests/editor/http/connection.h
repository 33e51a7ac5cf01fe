/* A connection of libmicrohttpd that waits for a multipart body with the boundary "B". */
#ifndef TESTS_EDITOR_HTTP_CONNECTION_H
#define TESTS_EDITOR_HTTP_CONNECTION_H

#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <microhttpd.h>

static enum MHD_Result keep_connection(void *arg, struct MHD_Connection *connection,
				       const char *url, const char *method, const char *version,
				       const char *bytes, size_t *len, void **context)
{
	(void)url, (void)method, (void)version, (void)bytes, (void)len, (void)context;
	*(struct MHD_Connection **)arg = connection;
	return MHD_YES;
}

/* It lasts until the process ends. */
static struct MHD_Connection *multipart_connection(void)
{
	static const char head[] = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n"
				   "Content-Type: multipart/form-data; a=b; boundary=\"B\"\r\n\r\n";
	static struct MHD_Connection *connection;
	static struct MHD_Daemon *server;
	const struct sockaddr_in from = {.sin_family = AF_INET};
	int ends[2];

	if (server != NULL)
		return connection;
	server = MHD_start_daemon(MHD_USE_NO_LISTEN_SOCKET, 0, NULL, NULL, keep_connection,
				  &connection, MHD_OPTION_END);
	if (server == NULL || socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0 ||
	    write(ends[0], head, sizeof head - 1) != sizeof head - 1 ||
	    MHD_add_connection(server, ends[1], (const struct sockaddr *)&from, sizeof from) !=
		    MHD_YES)
		abort();
	for (int round = 0; connection == NULL; round++)
		if (round == 10 || MHD_run(server) != MHD_YES)
			abort();
	return connection;
}

#endif
