#!/bin/sh
# With --url, changed, substituted and replayed responses are detected.
. "${srcdir:?}/tests/cli/remote.sh"

expect 0 fedcat federation create Other --out other --member "nbs=Impostor,country=KE"
found nbs
lines 1 3 >first.jsonl
expect 0 fedcat publish first.jsonl --dir other/nbs
expect 0 fedcat prove nbs/rice-1 --dir other/nbs --output foreign.proof
on nbs publish first.jsonl
on nbs prove nbs/rice-1 --output old.proof
on nbs prove nbs/rice-4 --absent --output absent.proof
cp "$(dir nbs)/charter" first.charter

# A copy of the node signs another history of the same length.
cp -a "$(dir nbs)" federation/twin
{ lines 1 1 forged && lines 4 4; } >twin.jsonl
on twin publish twin.jsonl --force-new-log
on twin prove nbs/rice-1 --output fork.proof
{ lines 1 1 price && lines 4 4; } >second.jsonl
on nbs publish second.jsonl
on nbs prove nbs/rice-1 --output new.proof
on nbs prove nbs/rice-1 --entry "$(fedcat verify old.proof --charter first.charter --json | jq '.entry.index + 1')" \
	--output superseded.proof
start nbs
proxy mock nbs
FEDCAT_URL=http://127.0.0.1:$(cat mock/port)/cat
export FEDCAT_URL

# served NAME FILE COMMAND...: run the command while the proxy answers with the file.
served() {
	replaced=mock/$1
	cp "$2" "$replaced"
	shift 2
	"$@"
	rm "$replaced"
}

# An old receipt is accepted only until a newer checkpoint has been seen.
served receipt old.proof expect 0 fedcat show nbs/rice-1
says out "Rice yield"
expect 0 fedcat show nbs/rice-1
says out "Rice price"
served receipt old.proof refuses 6 "may simply be behind" fedcat show nbs/rice-1
served receipt absent.proof refuses 6 "older checkpoint" fedcat show nbs/rice-4
served receipt fork.proof refuses 6 "is forked" fedcat show nbs/rice-1
served receipt superseded.proof refuses 6 "superseded" fedcat show nbs/rice-1
served receipt new.proof refuses 6 "another listing, nbs/rice-1" fedcat show nbs/rice-2
served receipt foreign.proof refuses 6 "different federations" fedcat show nbs/rice-1

{
	sed -n 1p new.proof
	echo "extra $(sed -n 's/^extra //p' new.proof | base64 -d | LC_ALL=C sed 's/Rice price/Rice fraud/' | base64 -w 0)"
	sed 1,2d new.proof
} >changed.proof
served receipt changed.proof refuses 6 "does not match the checkpoint root" fedcat show nbs/rice-1
head -c 9000000 /dev/zero >large
served receipt large refuses 1 "too large" fedcat show nbs/rice-1
served search large refuses 1 "too large" fedcat search

# Another federation is refused until the user accepts it in one of the two ways that the message names.
served charter first.jsonl refuses 6 "not a valid charter" fedcat search
cp other/nbs/charter mock/charter
cp foreign.proof mock/receipt
refuses 6 "is the charter of federation" fedcat show nbs/rice-1 --charter first.charter
refuses 6 "has changed" fedcat search
refuses 6 "has changed" fedcat show nbs/rice-1
pin=$(sed 's/.* or remove //' err)
rm "$pin"
expect 0 fedcat show nbs/rice-1
says err "First use"
rm mock/charter mock/receipt
expect 0 fedcat show nbs/rice-1 --charter first.charter
expect 0 fedcat show nbs/rice-1
is_empty err
echo damaged >"$pin"
refuses 1 "$pin is damaged" fedcat search
expect 0 fedcat search --charter first.charter

# Search results are untrusted text of any shape.
for answer in '[]' '{"hits": [1]}' '{"hits": [{"formats": [1]}]}' '{"hits": [], "facets": [[1]]}' \
	'{"hits": [], "facets": {"a": [1]}}' '{"hits": [], "left_out": [1]}' \
	'{"hits": [], "others": {"searched": [{"translations": [1]}]}}'; do
	echo "$answer" >answer
	served search answer refuses 1 "valid search results" fedcat search
done
e='\u001b]0;x\u0007'
printf '%s' '{"total": 9, "cursor": "@", "did_you_mean": "@", "left_out": {"@": 1}, "understood": [{"name": "@"}],
	"hits": [{"title": "@", "member": "@", "id": "@", "snippet": "@", "modified": "@", "formats": ["@"]}],
	"facets": {"@": [{"value": "@", "label": "@"}]}, "others": {"left_out": "@"}, "detail": "@"}' |
	E=$e awk '{ n = split($0, part, "@"); for (i = 1; i <= n; i++) printf "%s%s", part[i], i < n ? ENVIRON["E"] : "" }' >answer
served search answer expect 0 python3 -c 'import pty; pty.spawn(["fedcat", "search", "--cursor", "x"])' </dev/null
says out "More:"
says out "Not searched"
! grep -q "$(printf '\033')]" out || fail "an escape sequence reached the terminal"
echo 503 >mock/status
served search answer refuses 7 "HTTP 503" fedcat search
! grep -q "$(printf '\033')" err || fail "an escape sequence is in the error"
rm mock/status

# Amendments that extend the charter are accepted, and cannot be taken back.
amend() {
	node=$1
	shift
	on "$node" charter propose "$@" --output amendment.txt
	on "$node" charter submit amendment.txt
	rm amendment.txt
}
on nbs prove nbs/rice-2 --output delisted.proof
amend nbs --delist nbs/rice-2 --reason legal
amend twin --delist nbs/rice-3 --reason legal
expect 0 fedcat show nbs/rice-1 --charter first.charter
served charter first.charter refuses 6 "older charter" fedcat show nbs/rice-1
served charter first.charter refuses 6 "older charter" fedcat search --charter first.charter
served charter first.charter refuses 6 "older charter" env XDG_STATE_HOME="$work/fresh" fedcat search \
	--charter "$(dir nbs)/charter"
served charter "$(dir twin)/charter" refuses 6 "conflicting amendments" fedcat show nbs/rice-1
served receipt delisted.proof refuses 4 "delisted" fedcat show nbs/rice-2

# After a key rotation, earlier entries remain valid, but the old key cannot present an older log.
stop nbs
on nbs key rotate
start nbs
address http nbs >mock/upstream
expect 0 fedcat show nbs/rice-1
served receipt old.proof refuses 6 "in the charter" env XDG_STATE_HOME="$work/fresh" fedcat show nbs/rice-1
lines 5 5 >third.jsonl
on nbs publish third.jsonl
expect 0 fedcat show nbs/rice-5

# A member's receipt does not answer for another member.  A suspension revokes later checkpoints, also remembered ones.
stop nbs
rm -r federation
found a b
on a publish first.jsonl
on b publish first.jsonl
on b prove b/rice-1 --output before.proof
size=$(fedcat verify before.proof --dir "$(dir b)" --json | jq .checkpoint.size)
on b charter propose --suspend b --output suspend.txt
on a charter sign suspend.txt
on b publish second.jsonl
on b prove b/rice-1 --output after.proof
cp "$(dir a)/charter" mock/charter
served receipt before.proof refuses 6 "another listing, b/rice-1" fedcat show a/rice-1 --charter mock/charter
# Add a false cosignature of a, and correct the receipt's checksum.
python3 - "$(fedcat show a/rice-1 --dir "$(dir a)" --json | jq -r .member.key)" >cosigned.proof <<'END'
import base64, hashlib, sys
proof, note = open("before.proof", "rb").read().split(b"\n\n", 1)
header, extra, path = proof.split(b"\n", 2)
name = note.split(b"\n")[0][:-1] + b"a"
key_id = hashlib.sha256(name + b"\n\4" + bytes.fromhex(sys.argv[1])).digest()[:4]
note += "\u2014 ".encode() + name + b" " + base64.b64encode(key_id + bytes(72)) + b"\n"
extra = base64.b64decode(extra.split()[1])[:-8]
extra += hashlib.sha256(extra[:-2] + note).digest()[:8]
sys.stdout.buffer.write(b"\n".join([header, b"extra " + base64.b64encode(extra), path, b"", note]))
END
served receipt cosigned.proof refuses 6 "cosignature" fedcat show b/rice-1
served receipt after.proof expect 0 fedcat show b/rice-1
on a charter submit suspend.txt
cp "$(dir a)/charter" mock/charter
served receipt after.proof refuses 6 "revoked" fedcat show b/rice-1
served receipt before.proof expect 0 fedcat show b/rice-1
says err "b is suspended"
says out "$size entries"
