# Usage: awk -f sector_terms.awk sector_terms.txt terms/*.txt
# Prints "SECTOR WEIGHT LANGUAGE TERM" for mksectors, for each term that indicates a sector.
function emit(sector, language, term,    weight) {
	weight = sector == "none" ? 0 : sub(/\/weak$/, "", sector) ? 1 : 2
	print sector, weight, language, term
}

FNR == NR {
	if (/^#/ || NF == 0)
		next
	if (/^[a-z]/) {
		sector = substr($1, 1, length($1) - 1)
		$1 = ""
	}
	count = split($0, items, /\|/)
	for (i = 1; i <= count; i++) {
		gsub(/^ +| +$/, "", items[i])
		if (items[i] ~ /^[a-z][a-z]=/) {
			is_listed[tolower(items[i])] = 1
			if (items[i] ~ /^en=/ && sector ~ /\/weak$/) # also where other languages borrow it
				is_ambiguous[tolower(substr(items[i], 4))] = 1
			emit(sector, substr(items[i], 1, 2), substr(items[i], 4))
		} else {
			sector_of[items[i]] = sector
		}
	}
	next
}

FNR == 1 {
	file = FILENAME
	gsub(/.*\/|\.txt$/, "", file)
}
/^@languages / { split($2, languages, /\|/); next }
/^# / { section = file "/" substr($0, 3); next }

NF > 0 {
	count = split($0, cells, /\|/)
	split(cells[1], terms, /;/)
	key = (terms[1] in sector_of) ? terms[1] : (section in sector_of) ? section : file "/"
	if (!(key in sector_of))
		next
	used[key] = 1
	for (i = 1; i <= count && sector_of[key] != "none"; i++) {
		synonyms = split(cells[i], terms, /;/)
		for (k = 1; k <= synonyms; k++)
			# A single Chinese character (three bytes) is part of too many words.
			if (!(tolower(languages[i] "=" terms[k]) in is_listed) && !(tolower(terms[k]) in is_ambiguous) &&
			    !(languages[i] ~ /zh|ja/ && length(terms[k]) == 3 && terms[k] !~ /^[A-Z]/))
				emit(sector_of[key], languages[i], terms[k])
	}
}

END {
	for (key in sector_of)
		if (!(key in used)) {
			print "sector_terms.txt: terms/ has no \"" key "\"" | "cat >&2"
			status = 1
		}
	exit status
}
