/* tools/command/search/feed_postgresql.c - the database takes a batch apart itself: it gets one
 * JSON text, and an upsert that keeps the larger version of each listing. */
#include "tools/command/search/feed_engine.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libpq-fe.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/search/feed_document.h"

static const char place_table[] =
	"create table fedcat.place (federation text primary key, after text);\n"
	"comment on table fedcat.place is 'Position in the change feed';\n";

/* A new table is empty, so places that remain from a dropped one are void. */
static const char listing_table[] =
	"delete from fedcat.place;\n"
	"create table fedcat.listing (\n"
	"  uri text primary key, member text not null, id text not null, version bigint not null,\n"
	"  signed timestamptz not null, withdrawn boolean not null, listing jsonb,\n"
	"  title text generated always as (coalesce(listing #>> '{title,en}',\n"
	"    jsonb_path_query_first(listing, '$.title.*') #>> '{}')) stored,\n"
	"  words tsvector generated always as\n"
	"    (jsonb_to_tsvector('simple', coalesce(listing, '{}'), '[\"string\"]')) stored,\n"
	"  area box);\n"
	"create index listing_words on fedcat.listing using gin (words);\n"
	"create index listing_area on fedcat.listing using gist (area);\n"
	"create index listing_member on fedcat.listing (member);\n"
	"comment on table fedcat.listing is 'All listings of the federation, updated by "
	"fedcat feed';\n"
	"comment on column fedcat.listing.uri is 'Listing URI, identical on all nodes';\n"
	"comment on column fedcat.listing.member is 'Short name of the publishing member';\n"
	"comment on column fedcat.listing.id is 'Listing id, unique per member';\n"
	"comment on column fedcat.listing.version is 'Increases with every change';\n"
	"comment on column fedcat.listing.signed is 'Time when this version was signed';\n"
	"comment on column fedcat.listing.withdrawn is 'True if withdrawn or hidden';\n"
	"comment on column fedcat.listing.listing is 'Listing in the native export format';\n"
	"comment on column fedcat.listing.title is 'English title, or else the first title';\n"
	"comment on column fedcat.listing.words is 'Full-text search vector: words @@ "
	"''rice''';\n"
	"comment on column fedcat.listing.area is 'Bounding box in degrees: area && box "
	"''(41,5),(33,-4)''';\n";

/* A PostgreSQL box cannot cross the date line, so such a listing's area spans all longitudes, and
 * fedcat.boxes() returns its two halves. */
#define AREA_FUNCTIONS                                                                             \
	"create or replace function fedcat.boxes(listing jsonb) returns box[]\n"                   \
	"language plpgsql immutable strict parallel safe as $$\n"                                  \
	"declare b jsonb; boxes box[]; w float8; s float8; e float8; n float8;\n"                  \
	"begin\n"                                                                                  \
	"  for b in select jsonb_path_query(listing, '$.spatial[*].bbox') loop\n"                  \
	"    w := b->>0; s := b->>1; e := b->>2; n := b->>3;\n"                                    \
	"    continue when n is null;\n"                                                           \
	"    if w > e then boxes := boxes || box(point(w, s), point(180, n)); w := -180; end "     \
	"if;\n"                                                                                    \
	"    boxes := boxes || box(point(w, s), point(e, n));\n"                                   \
	"  end loop;\n"                                                                            \
	"  return boxes;\n"                                                                        \
	"end $$;\n"                                                                                \
	"comment on function fedcat.boxes(jsonb) is\n"                                             \
	"  'The bounding boxes of all places of a listing, split at the date line';\n"             \
	"create or replace function fedcat.set_area() returns trigger language plpgsql as $$\n"    \
	"declare b box;\n"                                                                         \
	"begin\n"                                                                                  \
	"  new.area := null;\n"                                                                    \
	"  foreach b in array coalesce(fedcat.boxes(new.listing), '{}') loop\n"                    \
	"    new.area := coalesce(bound_box(new.area, b), b);\n"                                   \
	"  end loop;\n"                                                                            \
	"  return new;\n"                                                                          \
	"end $$;\n"

/* Run the trigger on the rows that earlier releases got wrong. */
#define AREA_REFILL                                                                                \
	"update fedcat.listing set area = null\n"                                                  \
	"where cardinality(fedcat.boxes(listing)) > (area is not null)::int;\n"

/* Earlier releases made area a generated column.  A trigger replaces the expression, because
 * changing that means dropping the column before PostgreSQL 17, and the user's views and indexes
 * with it. */
static const char area_trigger[] =
	AREA_FUNCTIONS "alter table fedcat.listing alter column area drop expression if exists;\n"
		       "create trigger set_area before insert or update on fedcat.listing\n"
		       "  for each row execute function fedcat.set_area();\n" AREA_REFILL;

/* The functions of 0.3.0 read only the first place.  The lock holds up other feeds, but no readers.
 * A role that may only write rows continues with the old functions. */
static const char area_upgrade[] =
	"do $upgrade$ begin\n"
	"lock fedcat.listing in share row exclusive mode;\n" AREA_FUNCTIONS AREA_REFILL
	"exception when insufficient_privilege then\n"
	"  raise warning 'areas are incomplete; run fedcat feed once as the owner of the tables';\n"
	"end $upgrade$";

/* Each script runs only if its query returns a row.  "if not exists" would not do: it requires the
 * privilege to create the object even if the object exists. */
static const struct {
	const char *is_needed, *script;
} setup[] = {
	{"select 1 where to_regnamespace('fedcat') is null", "create schema fedcat"},
	{"select 1 where to_regclass('fedcat.place') is null", place_table},
	{"select 1 where to_regclass('fedcat.listing') is null", listing_table},
	{"select 1 from pg_attribute where attrelid = 'fedcat.listing'::regclass\n"
	 "  and attname = 'area' and atttypid = 'box'::regtype and not exists\n"
	 "  (select from pg_trigger where tgrelid = attrelid and tgname = 'set_area')",
	 area_trigger},
	{"select 1 from pg_proc, pg_trigger where pg_proc.oid = to_regproc('fedcat.boxes')\n"
	 "  and prosrc like '%{spatial,0,bbox}%'\n"
	 "  and tgrelid = 'fedcat.listing'::regclass and tgname = 'set_area'",
	 area_upgrade},
};

/* Hiding and unhiding change "withdrawn" but not the version. */
static const char upsert[] =
	"insert into fedcat.listing as l (uri, member, id, version, signed, withdrawn, listing)\n"
	"select i->>'uri', i->>'member', i->>'id', (i->>'version')::bigint, "
	"(i->>'signed')::timestamptz,\n"
	"  coalesce((i->>'withdrawn')::boolean, false), i->'listing'\n"
	"from jsonb_array_elements($1::jsonb) i\n"
	"on conflict (uri) do update set version = excluded.version, signed = excluded.signed,\n"
	"  withdrawn = excluded.withdrawn, listing = excluded.listing\n"
	"where l.version < excluded.version\n"
	"  or (l.version = excluded.version and l.withdrawn <> excluded.withdrawn)";

static const char keep_place[] = "insert into fedcat.place (federation, after) values ($1, $2)\n"
				 "on conflict (federation) do update set after = excluded.after";

struct engine {
	const struct tools_call *call;
	const char *url;
	char federation[CATALOG_HASH_HEX_BYTES];
	PGconn *database;
	bool is_lost;
	bool is_rejected; /* the last failure can have been caused by one row */
};

/* Whether an error may pass, by its SQLSTATE or class (PostgreSQL's manual, appendix A). */
static bool is_temporary(const char *state)
{
	static const char *const prefixes[] = {
		"08",    /* connection exception, also reported by poolers */
		"25006", /* read-only transaction */
		"25P03", /* idle in transaction for too long */
		"3F000", /* the schema was dropped: it is created again */
		"40",    /* deadlock or serialization failure */
		"42P01", /* a table was dropped: it is created again */
		"53",    /* insufficient resources */
		"55006", /* object in use */
		"55P03", /* lock not available */
		"57",    /* operator intervention, statement timeout */
		"58",    /* system error */
	};

	for (size_t i = 0; state != NULL && i < sizeof prefixes / sizeof *prefixes; i++)
		if (strncmp(state, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return false;
}

/* The classes of data exceptions, violated constraints and exceeded limits. */
static bool is_about_data(const char *state)
{
	return state != NULL && (strncmp(state, "22", 2) == 0 || strncmp(state, "23", 2) == 0 ||
				 strncmp(state, "54", 2) == 0);
}

/* Report the failure of a statement, or of the connection if result is NULL. */
static int say_why(struct engine *engine, const PGresult *result, struct node_error *error)
{
	bool may_pass = is_temporary(PQresultErrorField(result, PG_DIAG_SQLSTATE));
	char text[NODE_ERROR_BYTES];

	engine->is_rejected = is_about_data(PQresultErrorField(result, PG_DIAG_SQLSTATE));
	engine->is_lost = may_pass || PQstatus(engine->database) != CONNECTION_OK;
	(void)snprintf(text, sizeof text, "%s",
		       PQerrorMessage(engine->database)); /* cut: for people */
	text[strcspn(text, "\n")] = '\0';
	return node_error_set(error, may_pass ? -EAGAIN : -EIO, "database error: %s", text);
}

/* Run a statement.  *ret_value (may be NULL) is the first field of the first row, NULL if there is
 * none; the caller owns it. */
static int run(struct engine *engine, const char *statement, size_t count,
	       const char *const *values, struct catalog_value **ret_value,
	       struct node_error *error)
{
	PGresult *result =
		PQexecParams(engine->database, statement, (int)count, NULL, values, NULL, NULL, 0);
	ExecStatusType status = PQresultStatus(result);
	int r = status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK
			? 0
			: say_why(engine, result, error);

	if (r == 0 && ret_value != NULL) {
		*ret_value = NULL;
		if (PQntuples(result) > 0 && !PQgetisnull(result, 0, 0))
			*ret_value = catalog_value_new_string(PQgetvalue(result, 0, 0));
	}
	PQclear(result);
	return r;
}

/* Run statements that have no parameters. */
static int run_script(struct engine *engine, const char *script, struct node_error *error)
{
	PGresult *result = PQexec(engine->database, script);
	int r = PQresultStatus(result) == PGRES_COMMAND_OK ? 0 : say_why(engine, result, error);

	PQclear(result);
	return r;
}

/* Commit if r is 0, or else roll back.  Returns the first error. */
static int end_transaction(struct engine *engine, int r, struct node_error *error)
{
	if (r == 0)
		return run_script(engine, "commit", error);
	PQclear(PQexec(engine->database, "rollback")); /* or it ends with the connection */
	return r;
}

/* Create or upgrade what is missing.  The lock serialises feeds that start together; its key is
 * "fedcat" in ASCII. */
static int set_up(struct engine *engine, struct node_error *error)
{
	int r = run_script(engine,
			   "begin isolation level read committed;"
			   "select pg_advisory_xact_lock(x'666564636174'::bigint);"
			   "set local client_min_messages = warning",
			   error);

	for (size_t i = 0; r == 0 && i < sizeof setup / sizeof *setup; i++) {
		struct catalog_value *row = NULL;

		r = run(engine, setup[i].is_needed, 0, NULL, &row, error);
		if (row != NULL)
			r = run_script(engine, setup[i].script, error);
		catalog_value_free(row);
	}
	return end_transaction(engine, r, error);
}

/* In another encoding, listings would be rejected one by one.  SQL_ASCII stores any bytes. */
static int check_encoding(struct engine *engine, struct node_error *error)
{
	struct catalog_value *name = NULL;
	int r = run(engine,
		    "select e from current_setting('server_encoding') e\n"
		    "where e not in ('UTF8', 'SQL_ASCII')",
		    0, NULL, &name, error);

	if (name != NULL) {
		engine->is_lost = false;
		r = node_error_set(error, -EIO,
				   "the database's encoding %s cannot store all listings; use a "
				   "database made with 'createdb -E UTF8 -T template0'",
				   catalog_value_text(name));
	}
	catalog_value_free(name);
	return r;
}

static int open_engine(void *arg, struct catalog_value **ret_after, struct node_error *error)
{
	struct engine *engine = arg;
	const char *const federation[] = {engine->federation};
	int r;

	if (engine->database != NULL)
		PQfinish(engine->database);
	engine->database = PQconnectdb(engine->url);
	if (engine->database == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	if (PQstatus(engine->database) != CONNECTION_OK)
		return say_why(engine, NULL, error);
	(void)PQsetClientEncoding(engine->database, "UTF8"); /* it says so when it cannot */
	r = check_encoding(engine, error);
	if (r == 0)
		r = set_up(engine, error);
	return r == 0 ? run(engine, "select after from fedcat.place where federation = $1", 1,
			    federation, ret_after, error)
		      : r;
}

/* JSON may have a NUL in a text, and PostgreSQL's has not. */
static void leave_out_nuls(char *json)
{
	static const char nul[] = "\\u0000", instead[] = "\\ufffd";

	for (char *at = json; (at = strchr(at, '\\')) != NULL; at += 2) /* with what it escapes */
		if (strncmp(at, nul, sizeof nul - 1) == 0)
			memcpy(at, instead, sizeof instead - 1);
}

static int write_rows(struct engine *engine, const struct catalog_value *items,
		      struct node_error *error)
{
	struct catalog_buffer json = {0};
	int r = items != NULL ? catalog_json_write(items, CATALOG_JSON_COMPACT, &json) : -ENOMEM;

	engine->is_rejected = false;
	if (r == 0)
		r = catalog_buffer_append(&json, "", 1);
	if (r == 0) {
		const char *const batch[] = {(const char *)json.bytes};

		leave_out_nuls((char *)json.bytes);
		r = run(engine, upsert, 1, batch, NULL, error);
	} else {
		(void)node_error_set(error, r, "out of memory");
	}
	catalog_buffer_close(&json);
	return r;
}

/* Write one change, which is taken.  The transaction continues if the database rejects it. */
static int try_row(struct engine *engine, struct catalog_value *change, struct node_error *error)
{
	struct catalog_value *items = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, items, change);
	r = r == 0 ? run_script(engine, "savepoint change", error)
		   : node_error_set(error, r, "out of memory");
	if (r == 0)
		r = write_rows(engine, items, error);
	catalog_value_free(items);
	/* If this fails, so does the next statement. */
	PQclear(PQexec(engine->database,
		       r == 0 ? "release change" : "rollback to change; release change"));
	return r;
}

/* A rejected listing is written as withdrawn.  If that is rejected too, the feed stops. */
static int write_singly(struct engine *engine, const struct catalog_value *items,
			struct node_error *error)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const struct catalog_value *change = catalog_value_at(items, i, NULL);

		r = try_row(engine, catalog_value_clone(change), error);
		if (r == 0 || !engine->is_rejected)
			continue;
		tools_terminal_print(&engine->call->err, "fedcat: %s/%s was rejected: %s\n",
				     catalog_value_get_text(change, "member"),
				     catalog_value_get_text(change, "id"), error->text);
		r = try_row(engine, tools_feed_document_removal(change), error);
	}
	return r;
}

/* One batch and its place: all or nothing. */
static int take(void *arg, const struct catalog_value *items, const char *after,
		struct node_error *error)
{
	struct engine *engine = arg;
	const char *const place[] = {engine->federation, after};
	int r = run_script(engine, "begin", error);

	if (r == 0)
		r = write_rows(engine, items, error);
	if (r != 0 && engine->is_rejected &&
	    (r = run_script(engine, "rollback; begin", error)) == 0)
		r = write_singly(engine, items, error);
	if (r == 0)
		r = run(engine, keep_place, 2, place, NULL, error);
	return end_transaction(engine, r, error);
}

static bool is_lost(void *arg)
{
	const struct engine *engine = arg;

	return engine->is_lost;
}

static void close_engine(void *arg)
{
	struct engine *engine = arg;

	if (engine->database != NULL)
		PQfinish(engine->database);
	free(engine);
}

int tools_feed_postgresql_new(const struct tools_call *call, const char *url,
			      const char *federation, struct tools_feed_engine *ret_engine)
{
	struct engine *engine = calloc(1, sizeof *engine);

	if (engine == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	engine->call = call;
	engine->url = url;
	(void)snprintf(engine->federation, sizeof engine->federation, "%s",
		       federation); /* it fits */
	*ret_engine = (struct tools_feed_engine){.open = open_engine,
						 .take = take,
						 .is_lost = is_lost,
						 .close = close_engine,
						 .name = "the database",
						 .arg = engine};
	return 0;
}
