/* tools/load/pq.c - the functions of libpq that fedcat calls (tools/load/load.h). */
#include <libpq-fe.h>

#include "tools/load/load.h"
#include "tools/load/sonames.h"

#define FORWARD(...)      TOOLS_LOAD_FORWARD(TOOLS_LOAD_PQ, __VA_ARGS__)
#define FORWARD_VOID(...) TOOLS_LOAD_FORWARD_VOID(TOOLS_LOAD_PQ, __VA_ARGS__)

/* clang-format off */
FORWARD(PGconn *, PQconnectdb, (const char *conninfo), (conninfo))
FORWARD(ConnStatusType, PQstatus, (const PGconn *conn), (conn))
FORWARD(char *, PQerrorMessage, (const PGconn *conn), (conn))
FORWARD(int, PQsetClientEncoding, (PGconn *conn, const char *encoding), (conn, encoding))
FORWARD(PGresult *, PQexec, (PGconn *conn, const char *query), (conn, query))
FORWARD(PGresult *, PQexecParams,
	(PGconn *conn, const char *command, int nParams, const Oid *paramTypes,
	 const char *const *paramValues, const int *paramLengths, const int *paramFormats,
	 int resultFormat),
	(conn, command, nParams, paramTypes, paramValues, paramLengths, paramFormats, resultFormat))
FORWARD(ExecStatusType, PQresultStatus, (const PGresult *res), (res))
FORWARD(char *, PQresultErrorField, (const PGresult *res, int fieldcode), (res, fieldcode))
FORWARD(int, PQntuples, (const PGresult *res), (res))
FORWARD(int, PQgetisnull, (const PGresult *res, int tup_num, int field_num),
	(res, tup_num, field_num))
FORWARD(char *, PQgetvalue, (const PGresult *res, int tup_num, int field_num),
	(res, tup_num, field_num))
FORWARD_VOID(PQclear, (PGresult *res), (res))
FORWARD_VOID(PQfinish, (PGconn *conn), (conn))
/* clang-format on */
