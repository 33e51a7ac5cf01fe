#!/bin/sh
# Foreign files are parsed by fedcat-reader alone, which is confined; its failure costs no listing.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
dir=$(dir nbs)
has() { grep -qF -e "$2" "$1" || fail "$1 lacks \"$2\": $(cat "$1")"; }
listings() { fedcat status --dir "$dir" --json | jq .listings; }
shows() { fedcat show "nbs/$1" --dir "$dir" --json >shown && jq -e ".listing | $2" shown >/dev/null || fail "not $2: $(cat shown)"; }

# Only the reader links the parsers.
for program in fedcat fedcatd; do
	never 'lib(xml2|raptor2|yaml|archive|proj|jq)[-.]' readelf -d "$top_builddir/$program"
	never ' catalog_reader_sink_put$' nm "$top_builddir/$program"
done
ldd "$top_builddir/fedcatd" | grep -vE 'linux-vdso|lib[a-z]+san' >libraries
! grep curl libraries || fail "fedcatd links libcurl"
[ "$(wc -l <libraries)" -le 32 ] || fail "fedcatd has too many libraries: $(cat libraries)"

# It can use PROJ's database, iconv's modules and temporary files.
python3 "$srcdir/tests/cli/reader.py" workbook inventory.xlsx
jq -n '{dataset: [{identifier: "grid", title: "Grid", description: "Cells.", spatial:
	"<http://www.opengis.net/def/crs/EPSG/0/27700> POLYGON((500000 150000, 550000 150000, 550000 200000, 500000 150000))"}]}' |
	gzip >grid.json.gz
fedcat publish grid.json.gz inventory.xlsx --map 'Gebiet X=spatial' --dir "$dir" >out 2>&1 || fail "$(cat out)"
shows grid '[.spatial | .. | .bbox? // empty][0][1] | floor == 51'
shows wells '[.title[]] == ["Wells, 5 €"]'

# It inherits neither descriptors nor secrets.  The command waits for its second file meanwhile.
mkfifo pipe
lines 1 3 >first.jsonl
SECRET=for-the-parent fedcat publish first.jsonl - --withdraw-missing --yes --dir "$dir" <pipe >out 2>&1 7<"$dir/charter" &
command=$!
exec 8>pipe
head -c 200000 /dev/zero >&8 # more than a pipe holds, so the first file is done
reader=$(cat /proc/[0-9]*/stat 2>/dev/null | awk -v parent="$command" '$2 == "(fedcat-reader)" && $4 == parent {print $1}')
[ -n "$reader" ] || fail "no reader: $(cat out)"
grep -qE '^Seccomp:[[:space:]]+2' "/proc/$reader/status" || fail "no seccomp filter"
[ "$(cd "/proc/$reader/fd" && echo *)" = "0 1 2 3" ] || fail "descriptors: $(ls -l "/proc/$reader/fd")"
! grep -qa SECRET "/proc/$reader/environ" || fail "the reader has the environment of its parent"

# Its crash rejects the file, and nothing is withdrawn.
kill -KILL "$reader"
exec 8>&-
code=0
wait "$command" || code=$?
[ "$code" -eq 1 ] || fail "exit status $code: $(cat out)"
tr -s ' \n' ' ' <out >said
has said "-: fedcat-reader crashed (Killed)"
has said "nothing was withdrawn"
[ "$(listings)" -eq 5 ] || fail "$(listings) listings after the crash"

# Standard input serves both passes of --strict.
lines 1 3 | fedcat publish - --strict --dir "$dir" --json >out 2>&1 || fail "$(cat out)"
jq -e '.unchanged == 3' out >/dev/null || fail "the second pass lacks standard input: $(cat out)"

# post STATUS FILE FILTER
post() {
	status=$(curl -sS --max-time 120 -o answer -w '%{http_code}' -H "Authorization: Bearer $token" --data-binary "@$2" \
		"http://$(address http nbs)/api/v1/listings")
	[ "$status" = "$1" ] && jq -e "$3" answer >/dev/null || fail "$2: status $status: $(cat answer)"
}
# diagnosed STATE TEXT
diagnosed() {
	fedcat doctor --dir "$dir" --json >out || :
	jq -e --arg state "$1" --arg text "$2" '.checks[] | select(.check == "reader") | .state == $state and (tostring | contains($text))' \
		out >/dev/null || fail "doctor: $(cat out)"
}

# Over HTTP a file gives the same listings as with the command, kept column mappings included.
token=$(fedcat token make portal --dir "$dir" 2>err) || fail "no token: $(cat err)"
start nbs
post 200 inventory.xlsx '.unchanged == 1 and .new + .changed + .rejected == 0'
post 200 grid.json.gz '.unchanged == 1'
post 200 first.jsonl '.unchanged == 3'
gzip -k first.jsonl
post 200 first.jsonl.gz '.unchanged == 3'
echo '{"result": {"results": [{"id": "1", "name": "open", "title": "Open", "notes": "For all.", "resources": []},
	{"id": "2", "name": "closed", "title": "Closed", "notes": "For staff.", "resources": [], "private": true}]}}' >ckan.json
post 200 ckan.json '.new == 1 and .rejected == 0 and .left_out_as.private == 1'
echo '{"identifier": "bare", "title": "A line without id and listing", "description": "Text."}' >bare.jsonl
post 422 bare.jsonl '.rejected == 1'
head -c 300 inventory.xlsx >cut.xlsx
post 400 cut.xlsx '.detail'
# 513 MiB in gzip members, with padding that keeps the ratio below the limit for all files.
head -c 1048576 /dev/zero | gzip >member.gz
{ yes member.gz | head -n 513 | xargs cat && head -c 3000000 /dev/zero; } >large.gz
post 400 large.gz '.detail | contains("temporary file limit of 512 MiB")'
[ "$(listings)" -eq 6 ] || fail "$(listings) listings"
fedcat doctor --dir "$dir" --json | jq -e '.checks[] | select(.check == "reader") | .state != "bad"' >/dev/null || fail "no working reader"
stop nbs

# doctor reports the daemon's confinement, not its own.
mkdir bin
printf '#!/bin/sh\nexec python3 "%s" without-landlock "%s" "$@"\n' "$srcdir/tests/cli/reader.py" "$top_builddir/fedcatd" >bin/fedcatd
chmod +x bin/fedcatd
PATH=$work/bin:$PATH
start nbs
diagnosed warning "Landlock is unavailable"
post 200 inventory.xlsx '.unchanged == 1'
stop nbs

# Plain lines need no reader.
cp "$top_builddir/fedcatd" bin/fedcatd
printf '#!/bin/sh\nexit 127\n' >bin/fedcat-reader
chmod +x bin/fedcat-reader
start nbs
diagnosed bad "did not start (exit status 127)"
post 200 first.jsonl '.unchanged == 3'
post 500 inventory.xlsx '.detail'
stop nbs

# A reader that is at work does not delay the daemon's stop, and the client may try again.
mkfifo started
printf '#!/bin/sh\necho >"%s"\nexec cat <&3\n' "$work/started" >bin/fedcat-reader
start nbs
post 503 inventory.xlsx '.detail | contains("shutting down")' &
client=$!
read -r _ <started
stop nbs
wait "$client" || fail "no 503 from a node that stops"

# systemd sends SIGTERM to the reader as well; that is no crash.
cat >bin/fedcat-reader <<END
#!$(python3 -c 'import sys; print(sys.executable)')
import os, signal, sys
os.kill(os.getpid(), signal.SIGTERM)
os.execv("$top_builddir/fedcat-reader", sys.argv)
END
start nbs
post 200 inventory.xlsx '.unchanged == 1'
stop nbs

# Records that came before any error of the reader are published, as the response says.
cat >bin/fedcat-reader <<END
#!$(python3 -c 'import sys; print(sys.executable)')
import errno, os, socket, struct, sys
parent = socket.socket(fileno=os.dup(3))
ours, theirs = socket.socketpair()
if os.fork() == 0:
    os.dup2(theirs.fileno(), 3)
    os.execv("$top_builddir/fedcat-reader", sys.argv)
responses, has_records = ours.makefile("rb"), False
while header := responses.read(5):
    length, kind = struct.unpack("=IB", header)
    payload = responses.read(length)
    has_records |= b"rice-5" in payload
    if kind == 1 and has_records:  # DONE
        parent.sendall(header + struct.pack("=Q", errno.ENOSPC) + payload[8:])
        break
    parent.sendall(header + payload)
    if kind in (0, 1, 2):  # HELLO and TEMPORARY are answered, and a request follows DONE
        request, files, _, _ = socket.recv_fds(parent, 1 << 16, 1)
        socket.send_fds(ours, [request], files)
END
start nbs
before=$(listings)
lines 4 5 | gzip >second.jsonl.gz
post 507 second.jsonl.gz '.detail | contains("before the error were published")'
[ "$(listings)" -eq $((before + 2)) ] || fail "$(listings) listings, and $before before"
stop nbs

# An interruption while records that are not public are checked still ends the run in order.
cp "$top_builddir/fedcat" bin/fedcat
cat >bin/fedcat-reader <<END
#!$(python3 -c 'import sys; print(sys.executable)')
import os, select, signal, socket, sys
parent = socket.socket(fileno=os.dup(3))
ours, theirs = socket.socketpair()
if os.fork() == 0:
    os.dup2(theirs.fileno(), 3)
    os.execv("$top_builddir/fedcat-reader", sys.argv)
while True:
    source = select.select([parent, ours], [], [])[0][0]
    data, files, _, _ = socket.recv_fds(source, 1 << 16, 1)
    if not data:
        break
    if source is parent and data[4] == 11:  # HAS
        os.kill(os.getppid(), signal.SIGINT)
    else:
        socket.send_fds(ours if source is parent else parent, [data], files)
END
code=0
bin/fedcat publish ckan.json --dir "$dir" >out 2>&1 || code=$?
tr -s ' \n' ' ' <out >said
[ "$code" -eq 130 ] || fail "exit status $code: $(cat out)"
has said "interrupted: the records read so far were published and signed"
