#!/bin/sh
# Listings that release 0.2.0 published under placeholders keep their ids; no other record takes them.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
# shellcheck source=tests/upgrade/fixture.sh
. "$srcdir/tests/upgrade/fixture.sh"
dir=$(dir nbs)

# publish FILTER ARGUMENT...: the report satisfies the filter.
publish() {
	filter=$1
	shift
	fedcat publish --json --dir "$dir" "$@" >report 2>err || :
	[ -s report ] && jq -e "$filter" report >/dev/null || fail "publish $*: not $filter: $(cat report err)"
}
# lists PREFIX ID=TITLE...: these are all listings whose ids begin with the prefix.  An opaque id is written "new".
lists() {
	prefix=$1
	shift
	fedcat export --format native --dir "$dir" | jq -r --arg prefix "$prefix" \
		'select(.id | startswith($prefix)) | "\(.id | ltrimstr($prefix))=\(.listing.title[])"' |
		sed -E 's/^[0-9a-f]{16}=/new=/' | sort >listed
	printf '%s\n' "$@" | sort | diff - listed || fail "other listings under $prefix"
}
crate() {
	cat <<-END
		{"@context": "https://w3id.org/ro/crate/1.1/context", "@graph": [
		 {"@id": "./", "@type": "Dataset", "name": "$1", "hasPart": {"@id": "https://example.org/$2.csv"}},
		 {"@id": "https://example.org/$2.csv", "@type": "File"}]}
	END
}
audits() {
	echo 'Title,Description,DOI,Released'
	for title in "$@"; do
		echo "${title%:*},Audit of ${title%:*},In Progress,${title#*:}"
	done
}
datajson() {
	jq -n '{dataset: [$ARGS.positional[] | {identifier: "N/A (no DOI)", title: ., description: .}]}' --args "$@"
}

audits Stroke:yes Asthma:yes >audits.csv
crate Soil codes >soil.json
datajson Rain >data.json
# The release read no link here, and made the id of the title.
echo '{"@context": "https://schema.org", "@type": "Dataset", "name": "Ice", "contentUrl": "https://example.org/i"}' >ice.json
# The release made ids of links with the text after them.
cat >remarks.csv <<-END
	Title,Landing page,Download URL,Released
	A,https://example.org/a (free registration),,yes
	B,,https://example.org/b/; ask the author,yes
	C,https://example.org/all,https://example.org/c.csv (large),yes
	D,https://example.org/all,https://example.org/d.csv,yes
	E,https://example.org/a (by request),,yes
END
cat >fgdc.xml <<-END
	<metadata><idinfo><citation><citeinfo><title>Bears</title>
	<onlink>https://example.org/bears and https://example.org/dens</onlink>
	</citeinfo></citation><descript><abstract>Dens</abstract></descript></idinfo></metadata>
END
create() {
	found nbs
	fedcat publish audits.csv --prefix t- --dir "$dir" || : # it rejects the second row
	fedcat publish data.json --dir "$dir"
	for file in c-:soil.json s-:ice.json r-:remarks.csv f-:fgdc.xml; do
		fedcat publish "${file#*:}" --prefix "${file%:*}" --dir "$dir"
	done
}
unpack placeholders 0.2.0 create
lists t- In-Progress=Stroke

publish '.changed == 1' ice.json --prefix s-
lists s- Ice=Ice

# A new record that comes first does not take the id.
audits Asthma:yes Stroke:yes >audits.csv
publish '.new == 1 and .changed == 1 and .rejected == 0 and .withdrawn == 0' audits.csv --prefix t- --withdraw-missing --yes
publish '.unchanged == 2 and .withdrawn == 0' audits.csv --prefix t- --withdraw-missing --yes
lists t- In-Progress=Stroke new=Asthma

# Only the record that has the id withdraws it by being private.
audits Asthma:no Stroke:yes Hip:yes >audits.csv
publish '.withdrawn == 1' audits.csv --prefix t- --yes
lists t- In-Progress=Stroke new=Hip
audits Stroke:no Hip:yes >audits.csv
publish '.withdrawn == 1' audits.csv --prefix t- --yes
lists t- new=Hip

# Rows with a placeholder and a common page are separate listings.
printf 'Title,DOI,Landing page\nA,TBC,https://example.org/\nB,TBC,https://example.org/\n' >page.csv
publish '.new == 2' page.csv --prefix p-
lists p- new=A new=B

# keeps FILE PREFIX COUNT: all listings of the file keep their ids.
keeps() {
	publish ".new == 0 and .withdrawn == 0 and .changed + .unchanged == $3" "$1" --prefix "$2" --withdraw-missing --yes
	publish ".unchanged == $3" "$1" --prefix "$2"
}
keeps remarks.csv r- 5
publish '.new == 5' remarks.csv --prefix n-
lists n- new=A new=B new=C new=D new=E
sed 's/yes$/no/; /^D/s/no$/yes/' remarks.csv >private.csv
publish '.withdrawn == 4' private.csv --prefix r- --yes
keeps fgdc.xml f- 1

start nbs
for title in Birds Fish; do
	crate "$title" "$title" >other.json
	publish '.new == 1' other.json --prefix c-
done
publish '.unchanged == 1' soil.json --prefix c-
lists c- ./=Soil new=Birds new=Fish

# A rejected record is not missing.
jq '.dataset[0].keyword = [range(3000) | "\(.)" + "k" * 190] | .dataset += [{title: "Wind"}]' data.json >large.json
publish '.rejected == 1 and .withdrawn == 0' large.json --withdraw-missing --yes

token=$(fedcat token make library --dir "$dir" 2>/dev/null)
datajson Snow Rain | curl -sS --max-time 60 -H "Authorization: Bearer $token" --data-binary @- \
	"http://$(address http nbs)/api/v1/listings" >report
[ -s report ] && jq -e '.new == 1 and .changed == 1' report >/dev/null || fail "push: $(cat report)"
lists N/A '-(no-DOI)=Rain'
stop nbs
