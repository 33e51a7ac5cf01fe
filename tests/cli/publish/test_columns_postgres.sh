#!/bin/bash
# The query in docs/reference/tables.md gives the columns of a real PostgreSQL database.
. "${srcdir:?}/tests/cli/nodes.sh"
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | tail -n 1)
[ -x "$bin/initdb" ] || {
	echo "skipped: PostgreSQL is not installed"
	exit 77
}
run() { "$@" >out 2>&1 || fail "$*: $(cat out)"; }
as=() # PostgreSQL does not run as root
mkdir -m 700 db sockets
if [ "$(id -u)" -eq 0 ]; then
	as=(setpriv --reuid=postgres --regid=postgres --clear-groups)
	chmod 755 "$work"
	chown postgres db sockets
fi
run "${as[@]}" "$bin/initdb" -D db -A trust -U steward -E UTF8 --no-sync
"${as[@]}" "$bin/postgres" -D db -k "$work/sockets" -c listen_addresses= -c fsync=off >postgres.out 2>&1 &
nodes="$nodes $!"
export PGHOST=$work/sockets PGUSER=steward PGDATABASE=postgres
within 60 "$bin/pg_isready" -q

run "$bin/psql" -X -v ON_ERROR_STOP=1 <<'X'
CREATE TABLE orders (id bigint PRIMARY KEY, gone text, "Net Price" numeric(8, 2), tags text[]);
ALTER TABLE orders DROP COLUMN gone;
COMMENT ON TABLE orders IS 'Orders, since 2019';
COMMENT ON COLUMN orders."Net Price" IS 'In €, "net"; no VAT';
CREATE VIEW prices AS SELECT "Net Price" FROM orders;
CREATE TABLE events (day date) PARTITION BY RANGE (day);
CREATE TABLE events_all PARTITION OF events DEFAULT;
CREATE SCHEMA hr;
CREATE TABLE hr.salaries (amount integer);
X
sed -n '/^    SELECT /,/;$/s/^    //p' "$srcdir/docs/reference/tables.md" >columns.sql
command=$(sed -n 's/^    \(psql .*\)/\1/p' "$srcdir/docs/reference/tables.md")
PATH=$bin:$PATH run bash -c "$command"

found a
run fedcat publish columns.csv --source database --accept-layout --force-new-log --dir "$(dir a)"
fedcat export --format native --dir "$(dir a)" | jq -s 'map(.listing | {(.title.und): .}) | add' >out
jq -e 'keys == ["events", "orders", "prices"] and (.orders |
	.identifier == ["public.orders"] and .description.und == "Orders, since 2019" and .extra == {tables: [{columns: [
		{name: "id", type: "bigint"},
		{name: "Net Price", type: "numeric(8,2)", description: "In €, \"net\"; no VAT"},
		{name: "tags", type: "text[]"}]}]})' out >/dev/null || fail "$(cat out)"
