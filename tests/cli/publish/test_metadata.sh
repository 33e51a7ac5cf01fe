#!/bin/sh
# Metadata in XML: a saved answer of OAI-PMH is mirrored, deletions too; what is not read withdraws nothing.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
export FEDCAT_DIR="$work/hd/nbs"

iso='<MD_Metadata xmlns="http://www.isotc211.org/2005/gmd" xmlns:gco="http://www.isotc211.org/2005/gco">
<identificationInfo><MD_DataIdentification><citation><CI_Citation><title><gco:CharacterString>Soil map</gco:CharacterString>
</title></CI_Citation></citation></MD_DataIdentification></identificationInfo></MD_Metadata>'
answer() {
	echo '<OAI-PMH xmlns="http://www.openarchives.org/OAI/2.0/"><ListRecords>'
	cat
	echo '</ListRecords></OAI-PMH>'
}
record() { echo "<record><header><identifier>$1</identifier></header><metadata>$iso</metadata></record>"; }

{ record oai:x:1; record oai:x:2; } | answer >first.xml
expect 0 fedcat publish first.xml --json
jq -e '.read == 2 and .new == 2 and .repaired == 0 and .rejected == 0' out >/dev/null
expect 0 fedcat show oai:x:1
says out "Soil map"

{
	record oai:x:1
	echo '<record><header status="deleted"><identifier>oai:x:2</identifier></header></record>'
} | answer >second.xml
expect 0 fedcat publish second.xml --json
jq -e '.unchanged == 1 and .withdrawn == 1 and .live == 1' out >/dev/null

echo '<DIF><Entry_ID>soil</Entry_ID><Entry_Title>Soil map</Entry_Title></DIF>' >dif.xml
expect 1 fedcat publish dif.xml --withdraw-missing --yes
says err "unsupported input: NASA DIF metadata"
expect 0 fedcat status --json
jq -e '.listings == 1' out >/dev/null
