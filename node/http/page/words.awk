# Make C tables of gettext's .po files, whose strings and plural expressions are C already.
# Usage: LC_ALL=C awk -f words.awk words/*.po >words_made.c
#
# What is marked fuzzy or has no translation is left out: then the page says it in English.  Rows are sorted by
# their English, so that a sentence is found by halves.

function fail(why) {
	print FILENAME ":" FNR ": " why >"/dev/stderr"
	failed = 1
	exit 1
}

# The string of a line, still with C's escapes; "" "" and the like are one.
function text_of(line) {
	if (!match(line, /"([^"\\]|\\.)*"[ \t\r]*$/))
		fail("expected a string in double quotes")
	line = substr(line, RSTART + 1)
	sub(/"[ \t\r]*$/, "", line)
	return line
}

# As bytes compare at run time.
function plain(text) {
	gsub(/\\n/, "\n", text)
	gsub(/\\"/, "\"", text)
	gsub(/\\\\/, "\\", text)
	return text
}

function take_header(text,    rest) {
	if (!match(text, /Language: *[A-Za-z-]+/))
		fail("the header has no Language")
	language = substr(text, RSTART, RLENGTH)
	sub(/Language: */, "", language)
	if (!match(text, /plural=[^;]+;/))
		fail("the header has no Plural-Forms")
	plural = substr(text, RSTART + 7, RLENGTH - 8)
	if (plural ~ /[^n0-9 ?:%=!<>&|()+*-]/)
		fail("invalid plural expression: only n, numbers and operators are allowed")
}

function flush(    i, row) {
	if (id == "" && strings[0] != "")
		take_header(strings[0])
	if (id != "" && !is_fuzzy && strings[0] != "") {
		row = "\t{\"" id "\", {"
		for (i = 0; i < 6; i++)
			row = row (i > 0 ? ", " : "") (i in strings ? "\"" strings[i] "\"" : "NULL")
		keys[++count] = plain(id)
		rows[count] = row "}},"
	}
	id = ""
	is_fuzzy = 0
	split("", strings)
	state = ""
}

function write_language(    i, k, gap, key, row, symbol) {
	if (language == "")
		fail("the header is missing")
	for (gap = 364; gap > 0; gap = int(gap / 3)) # Shell sort
		for (i = gap + 1; i <= count; i++) {
			key = keys[i]
			row = rows[i]
			for (k = i - gap; k > 0 && keys[k] > key; k -= gap) {
				keys[k + gap] = keys[k]
				rows[k + gap] = rows[k]
			}
			if (k > 0 && keys[k] == key)
				fail("duplicate msgid: " key)
			keys[k + gap] = key
			rows[k + gap] = row
		}
	symbol = language
	gsub(/-/, "_", symbol)
	print "static unsigned plural_" symbol "(unsigned long n)\n{\n\t(void)n;\n\treturn (unsigned)(" plural ");\n}\n"
	if (count > 0) { # C has no empty arrays
		print "static const struct node_words_row rows_" symbol "[] = {"
		for (i = 1; i <= count; i++)
			print rows[i]
		print "};\n"
	}
	table = table "\t{\"" language "\", plural_" symbol ", " (count > 0 ? "rows_" symbol ", " count : "NULL, 0") ", NULL},\n"
	language = plural = ""
	count = 0
}

BEGIN {
	print "/* Made by node/http/page/words.awk. */\n#include \"node/http/page/words.h\"\n\n#include <stddef.h>\n"
}
FNR == 1 && NR > 1 {
	flush()
	write_language()
}
/^#,.*fuzzy/ { next_is_fuzzy = 1 }
/^#/ || /^[ \t\r]*$/ { next }
/^msgid / {
	flush()
	is_fuzzy = next_is_fuzzy
	next_is_fuzzy = 0
	state = "id"
	id = text_of($0)
	next
}
/^msgid_plural / { state = "many"; next }
/^msgstr / { state = "string"; at = 0; strings[0] = text_of($0); next }
/^msgstr\[[0-5]\] / { state = "string"; at = substr($0, 8, 1) + 0; strings[at] = text_of($0); next }
/^[ \t]*"/ {
	if (state == "id")
		id = id text_of($0)
	else if (state == "string")
		strings[at] = strings[at] text_of($0)
	else if (state != "many")
		fail("unexpected string: no msgid or msgstr precedes it")
	next
}
{ fail("expected msgid, msgstr or a string") }
END {
	if (failed)
		exit 1
	flush()
	write_language()
	print "const struct node_words node_words_table[] = {\n" table "};"
	print "const size_t node_words_count = sizeof node_words_table / sizeof node_words_table[0];"
}
