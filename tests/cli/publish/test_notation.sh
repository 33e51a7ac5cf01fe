#!/bin/sh
# Another notation of the same date or size signs nothing, unless the run erases older versions.
. "${srcdir:?}/tests/cli/source.sh"
found one
export FEDCAT_DIR="$work/federation/one"

for options in '--prefix plain-' '--source named --accept-layout'; do
	# run DATE SIZE FILTER OPTION...
	run() {
		printf 'ID;Title;Issued;Download URL;Size\nq;Quays %s;%s;https://example.org/q%s.csv;%s\n' \
			"${#options}" "$1" "${#options}" "$2" >t.csv
		wanted=$3
		shift 3
		# shellcheck disable=SC2086
		gives "$wanted" publish t.csv $options "$@"
	}
	run 25.6.2021 '4,2 MB' '.new == 1'
	run 2021-06-25 4200000 '.unchanged == 1'
	run 6/25/2021 4.200.000 '.unchanged == 1'
	is_public 25.6.2021
	run 6/25/2021 4.200.000 '.changed == 1 and .erased_older == 1' --erase-older --dry-run
	run 6/25/2021 4.200.000 '.changed == 1 and .erased_older == 1' --erase-older --yes
	is_absent 25.6.2021
	is_public 6/25/2021
	run 6/25/2021 4.200.000 '.unchanged == 1 and .erased_older == 0' --erase-older --yes
	run 2021-06-25 4200000 '.unchanged == 1'
	run 2021-06-25 4200000 '.changed == 1' --erase-older --yes
	is_absent 6/25/2021
	run 6/26/2021 4200000 '.changed == 1'
done

# The cell formats of coordinates, with a row of totals below them.
box() { printf '%s\n' 'ID;Title;Description;West;South;East;North' "b;Bay;Depths;$1" "Total;;;$1" >t.csv; }
box '12.5;-7.25;13;-6.5'
gives '.new == 1 and .rejected == 0' publish t.csv --prefix box-
is_public '"bbox":[12.5,-7.25,13'
box '12,5;(7,25);13;6.5-'
gives '.unchanged == 1 and .rejected == 0' publish t.csv --prefix box-
box '1.25E+01;-7.25;１３;-6.5'
sed -i '$d' t.csv
gives '.unchanged == 1' publish t.csv --prefix box-

printf '%s\n' 'ID;Title;Description;Version' 'c;Coves;Depths;2,75' >t.csv
gives '.new == 1' publish t.csv --prefix version-
is_public '"version":"2.75"'
