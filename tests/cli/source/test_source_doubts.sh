#!/bin/sh
# With the proposed answers, a doubtful row waits, and an ordinary row is published.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

# holds NAME: each row of the standard input with an id such as w1 waits, and the others are published.
holds() {
	{ echo ID,Title,Description,Price; cat; } >"$1.csv"
	waiting=$(grep -c '^w' "$1.csv")
	gives ".new == $(grep -c '^p' "$1.csv") and
		([.questions[] | .ids[]? // .subject] | length == $waiting and all(startswith(\"$1-w\")))" \
		publish "$1.csv" --source "$1" --prefix "$1-" --accept-layout --answer rows=dataset
}

long=$(printf 'Hourly heights of the tide. %.0s' 1 2 3 4 5 6 7 8 9)
holds secret <<TABLE
w1,Flows,Monthly,"EUR 20 / month (confidential, Acme only)"
w2,Calls,Daily,EUR 8 (internal: floor is EUR 5)
w3,Rates,Weekly,EUR 40 (under NDA)
w4,Fuel,Yearly,EUR 80 CONFIDENTIAL
w5,仓储数据,仓储,20元/年（内部价）
w6,公路数据,公路,30元/年（保密）
w7,铁路数据,铁路,30元/年，请勿外传
w8,CONFIDENTIAL - Clients,Names,EUR 50
w9,Confidential: Margins,Shares,EUR 60
w10,"Costs, confidential",Sums,EUR 60
w11,机密-供应商名单,名单,10元
w12,Berths,CONFIDENTIAL. Built for Acme.,EUR 70
w13,Tides,CONFIDENTIAL. $long,EUR 70
w14,Swell,$long Confidential.,EUR 70
p1,Confidential Computing Benchmarks,Timings,EUR 10
p2,Internal Migration by County,Confidential fields were removed.,EUR 10 (not confidential)
p3,Secret Service Budget,"The levels are public, internal, confidential.",Free for subscribers only
p4,Secret-sharing schemes,Flags: c (confidential); p (provisional),EUR 10 for internal business use
p5,保密协议样本数据,不涉密,需付费
p6,Migration (internal),Moves,EUR 10
TABLE
gives '.new == 1' publish secret.csv --source secret --answer row:secret-w9=accept
sed 's/^p1,.*/p1,Confidential Computing Benchmarks,Timings,EUR 7 (under NDA)/' secret.csv >update.csv
gives '.changed == 0 and any(.questions[].ids[]?; . == "secret-p1")' publish update.csv --source secret
is_absent NDA

holds unsold <<'TABLE'
w1,Wells,Depths,Not for sale
w2,Pumps,Flows,Discontinued
w3,Dams,Levels,EUR 50 (discontinued)
w4,水库数据,水位,已停售
p1,Weirs,Heights,EUR 50 (not for resale)
p2,Discontinued medicines,Names,On request
TABLE

# One clear restriction does not make the unknown values of its column harmless.
cat >access.csv <<'TABLE'
ID,Title,Description,Availability
1,Posts,Texts,Not available (confidentiality restrictions)
2,Diaries,Texts,Not Available
3,Letters,Texts,Available via Signed Agreement
4,Essays,Texts,Freely available for download
5,Poems,Texts,
TABLE
gives '[.changes[] | select(.outcome == "new").id] == ["a-4", "a-5"] and .rows_waiting == 3' \
	publish access.csv --source access --prefix a- --accept-layout

# A guessed title with few values gives way to a column of distinct names, unless it was chosen.
echo resource_name,resource_summary,resource_format,organization_name,layer >layers.csv
for name in Firms Owners Permits Fines Audits; do
	echo "$name of the city,All $name,table,Registry,Staging"
done >>layers.csv
gives '[.changes[].title] | unique | length == 5' \
	publish layers.csv --source layers --accept-layout --answer rows=dataset --dry-run
gives '[.changes[].title] | unique == ["Staging"]' \
	publish layers.csv --source layers --accept-layout --answer rows=dataset --map layer=title --dry-run

cat >formats.csv <<'TABLE'
ID,Title,Description,Format
1,Ships,Names,.csv and .xls
2,Ports,Places,".csv, .json, and .xls"
3,Buoys,Marks,Comma and tab separated
TABLE
gives '.new == 3' publish formats.csv --source formats --prefix f- --accept-layout
exits 0 export --format native
jq -se '[.[] | select(.id | startswith("f-")) | [.listing.distribution[].format]] | sort ==
	[[".csv", ".json", ".xls"], [".csv", ".xls"], ["Comma and tab separated"]]' out >/dev/null ||
	fail "the formats are not split at a conjunction: $(grep '"f-' out)"
