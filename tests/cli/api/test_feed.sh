#!/bin/sh
# fedcat feed: a real PostgreSQL database holds what the node has, whoever is killed meanwhile.
. "${srcdir:?}/tests/cli/nodes.sh"
bin=$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1)
as= # PostgreSQL does not run as root
if [ "$(id -u)" -eq 0 ]; then
	as="setpriv --reuid=postgres --regid=postgres --clear-groups"
	chmod 755 "$work"
	mkdir -m 700 db sockets && chown postgres db sockets
else
	mkdir db sockets
fi
$as "$bin/initdb" -D db -A trust -U feeder --no-sync >initdb.out 2>&1 || fail "no database: $(cat initdb.out)"
begin_database() {
	$as "$bin/postgres" -D db -k "$work/sockets" -c listen_addresses= -c fsync=off >postgres.out 2>&1 &
	database=$! nodes="$nodes $!"
	within 60 "$bin/pg_isready" -q -h "$work/sockets"
}
catalogue=postgres
sql() { "$bin/psql" -h "$work/sockets" -U feeder -d "$catalogue" -Atq -c "$1"; }
url="postgresql://feeder@/postgres?host=$work/sockets"
begin_database

found nbs
start nbs
dir=$(dir nbs)
lines 1 40 >forty.jsonl
printf '%s\n' '{"id": "odd", "listing": {"title": {"fr": "L'"'"'eau \"potable\" \\ </b>"}, "spatial": [{"bbox": [33.9, -4.7, 41.9, 5.5]}], "extra": {"x": "a\u0000b"}}}' >>forty.jsonl
fedcat publish --force-new-log --dir "$dir" forty.jsonl >out 2>&1 || fail "not published: $(cat out)"
fedcat feed "$url" --once --dir "$dir" --json >out || fail "not fed: $(cat out)"
[ "$(jq .changes out)" -eq 41 ] || fail "not all: $(cat out)"
[ "$(sql "select count(*) from fedcat.listing where words @@ 'county'")" -eq 40 ] || fail "no words"
[ "$(sql "select title from fedcat.listing where area && box '(37,0),(36,-1)'")" = "L'eau \"potable\" \\ </b>" ] || fail "no place, or another title"
fedcat feed "$url" --once --dir "$dir" --json | jq -e '.changes == 0 and .level' >/dev/null || fail "fed twice"

# It follows; a node, a database or a feed that is killed costs nothing.
fedcat feed "$url" --dir "$dir" 2>feed.err &
feeder=$! nodes="$nodes $!"
kill -9 "$database"
wait "$database" 2>/dev/null || :
rm -f db/postmaster.pid "$work"/sockets/.s.* "$work"/sockets/.s.*.lock
fedcat withdraw rice-7 --dir "$dir" >out || fail "not withdrawn"
lines 41 60 >more.jsonl
fedcat publish --dir "$dir" more.jsonl >out || fail "not published"
begin_database
is_level() { [ "$(sql 'select count(*) filter (where not withdrawn), count(*) filter (where withdrawn) from fedcat.listing')" = "60|1" ]; }
within 60 is_level
crash nbs
start nbs
fedcat withdraw rice-8 --dir "$dir" >out || fail "not withdrawn"
has_two() { [ "$(sql 'select count(*) from fedcat.listing where withdrawn')" -eq 2 ]; }
within 60 has_two
kill -9 "$feeder"
wait "$feeder" 2>/dev/null || :
lines 61 70 >last.jsonl
fedcat publish --dir "$dir" last.jsonl >out || fail "not published"
fedcat feed "$url" --once --dir "$dir" --json | jq -e '.changes == 10' >/dev/null || fail "not where it was"

# Hiding removes a listing's text and unhiding restores it, although the version is the same.
row() { sql "select version, withdrawn, title, length(words) > 0 from fedcat.listing where id = 'rice-9'"; }
shown=$(row)
fedcat hide nbs/rice-9 --reason legal --dir "$dir" >out || fail "not hidden"
fedcat feed "$url" --once --dir "$dir" >out || fail "not fed"
grep -q "^1 change written" out || fail "wrong summary: $(cat out)"
[ "$(row)" = "${shown%%|*}|t||f" ] || fail "still shown: $(row)"
fedcat unhide nbs/rice-9 --dir "$dir" >out || fail "not unhidden"
fedcat feed "$url" --once --dir "$dir" >out || fail "not fed"
[ "$(row)" = "$shown" ] || fail "still hidden: $(row)"

# An unsuitable encoding is refused before anything is written.
sql "create database latin encoding 'LATIN1' locale 'C' template template0" >out
fedcat feed "postgresql://feeder@/latin?host=$work/sockets" --dir "$dir" >out 2>err && fail "fed a LATIN1 database"
grep -q 'encoding LATIN1 cannot store' err || fail "the encoding is not reported: $(cat err)"

# A role that has its own schema, but may not create one.
sql 'create role guest login' >out
sql 'create database hosted' >out
catalogue=hosted
is() { [ "$(sql "$1")" = "$2" ]; }
expect() { is "$@" || fail "$1: \"$(sql "$1")\" instead of \"$2\""; }
url="postgresql://guest@/hosted?host=$work/sockets"
fedcat feed "$url" --dir "$dir" >out 2>err && fail "fed without a schema"
grep -q 'permission denied for database' err || fail "a permanent error is not reported: $(cat err)"
sql 'create schema fedcat authorization guest'
echo '{"id": "strait", "listing": {"title": {"en": "Sea ice"}, "spatial": [{"bbox": [170, 60, -165, 68]}]}}' >strait.jsonl
fedcat publish --dir "$dir" strait.jsonl >out || fail "not published"
fedcat feed "$url" --once --dir "$dir" >out 2>&1 || fail "not fed in its own schema: $(cat out)"
expect 'select count(*) from fedcat.listing' 72

# A box that crosses the date line is found on both sides, and with fedcat.boxes() nowhere else.
in_box() { echo "select id from fedcat.listing where area && box '$1' and box '$1' && any (fedcat.boxes(listing))"; }
check_areas() {
	expect "$(in_box '(175,62),(176,63)')" strait
	expect "$(in_box '(-170,62),(-169,63)')" strait
	expect "$(in_box '(10,62),(11,63)')" ''
	expect "select area from fedcat.listing where id = 'odd'" '(41.9,5.5),(33.9,-4.7)'
}
check_areas

# The generated column of earlier releases is corrected, and a view on it survives.
sql "set client_min_messages = warning; drop function fedcat.set_area, fedcat.boxes cascade;
	alter table fedcat.listing drop area, add area box generated always as (box(
		point((listing #>> '{spatial,0,bbox,0}')::float8, (listing #>> '{spatial,0,bbox,1}')::float8),
		point((listing #>> '{spatial,0,bbox,2}')::float8, (listing #>> '{spatial,0,bbox,3}')::float8))) stored;
	create view map as select id, area from fedcat.listing"
expect "select area from map where id = 'strait'" '(170,68),(-165,60)'
fedcat feed "$url" --once --dir "$dir" >out 2>&1 || fail "not upgraded: $(cat out)"
expect "select area from map where id = 'strait'" '(180,68),(-180,60)'
check_areas

# All places count.  The function of 0.3.0 read only the first; its owner replaces it and corrects the rows.
cat >places.jsonl <<'END'
{"id": "rice-1", "listing": {"title": {"en": "Wells"}, "spatial": [{"country": "KE"}, {"bbox": [50, 10, 51, 11]}]}}
{"id": "rice-2", "listing": {"title": {"en": "Ports"}, "spatial": [{"bbox": [0, 0, 1, 1]}, {"bbox": [4, 4, 5, 5]}, {"bbox": [8, 8, 9, 9]}]}}
END
fedcat publish --dir "$dir" places.jsonl >out || fail "not published"
check_places() {
	fedcat feed "$url" --once --dir "$dir" >out 2>&1 || fail "not fed: $(cat out)"
	expect "$(in_box '(50,10),(52,12)')" rice-1
	expect "select area from map where id = 'rice-2'" '(9,9),(0,0)'
	expect "$(in_box '(2,2),(3,3)')" ''
	check_areas
}
check_places
sql "create or replace function fedcat.boxes(listing jsonb) returns box[] language sql as \$\$
		select array[box(point((b->>0)::float8, (b->>1)::float8), point((b->>2)::float8, (b->>3)::float8))]
		from (select listing #> '{spatial,0,bbox}' b) place \$\$;
	update fedcat.listing set area = null;
	create role writer login; grant usage on schema fedcat to writer;
	grant select, insert, update on all tables in schema fedcat to writer"
fedcat feed "postgresql://writer@/hosted?host=$work/sockets" --once --dir "$dir" >out 2>&1 &&
	grep -q 'once as the owner' out || fail "a role that cannot upgrade: $(cat out)"
expect "select area from map where id = 'rice-2'" '(1,1),(0,0)'
check_places

# Temporary errors on a live connection: the feed waits, and then continues.
fedcat feed "$url" --dir "$dir" >out 2>feed.log &
feeder=$! nodes="$nodes $!"
count=72
publish_one() {
	count=$((count + 1))
	lines "$count" "$count" >one.jsonl
	fedcat publish --dir "$dir" one.jsonl >out || fail "not published"
}
has_all() { is 'select count(*) from fedcat.listing' "$count" 2>/dev/null; }
set_read_only() {
	sql "alter system set default_transaction_read_only = $1"
	sql 'select pg_reload_conf()' >out
	within 60 is 'show default_transaction_read_only' "$1"
}
set_read_only on
publish_one
within 60 grep -q 'read-only transaction; trying again in 2 s' feed.log
set_read_only off
within 60 has_all
for state in 40P01 53100 57014; do
	sql "create function fault() returns trigger language plpgsql as 'begin raise sqlstate ''$state''; end';
		create trigger fault before insert on fedcat.listing execute function fault()"
	publish_one
	within 60 grep -q "$state; trying again" feed.log
	sql 'set client_min_messages = warning; drop function fault cascade'
	within 60 has_all
done

# A dropped table is filled from the beginning.
sql 'drop view map; drop table fedcat.listing'
publish_one
within 60 has_all
kill -INT "$feeder"
wait "$feeder" || fail "the feed did not exit cleanly"

# A rejected listing is named, and its older copy is removed.  Other forms of connection strings work too.
pairs="host=$work/sockets user=feeder dbname = $catalogue"
state_of() { sql "select withdrawn, title from fedcat.listing where id = '$1'"; }
sql "alter table fedcat.listing add constraint picky check (title <> 'Rice harvest in county 21')"
lines 20 22 harvest | fedcat publish - --dir "$dir" >out || fail "not published"
fedcat feed "$pairs" --once --dir "$dir" >out 2>err || fail "one listing stopped the feed: $(cat err)"
grep -q 'nbs/rice-21 was rejected: .*picky' err || fail "it is not named: $(cat err)"
[ "$(state_of rice-21) $(state_of rice-22)" = "t| f|Rice harvest in county 22" ] || fail "$(state_of rice-21)"

# A withdrawal is never skipped.
sql "alter table fedcat.listing add constraint keeps check (id <> 'rice-22' or not withdrawn)"
fedcat withdraw rice-22 --erase --dir "$dir" >out || fail "not erased"
! fedcat feed "$pairs" --once --dir "$dir" >out 2>err || fail "an erasure was skipped"
sql "alter table fedcat.listing drop constraint keeps"
PGHOST=$work/sockets PGUSER=feeder PGDATABASE=$catalogue fedcat feed "" --once --dir "$dir" >out || fail "no defaults"
[ "$(state_of rice-22)" = "t|" ] || fail "the erasure was lost"
stop nbs
