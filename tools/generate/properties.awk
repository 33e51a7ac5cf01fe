# Compile the property table to C.  The header supplies the valid types.
# Usage: awk -f properties.awk catalog/model/property.h catalog/data/properties.txt

function fail(line, message) {
	printf "%s:%d: %s\n", FILENAME, line, message >"/dev/stderr"
	failed = 1
	exit 1
}

function constant(word) {
	gsub(/-/, "_", word)
	return "CATALOG_PROPERTY_" toupper(word)
}

function quote(text) {
	return text == "" ? "NULL" : "\"" text "\""
}

# Record the names of the current line: "EXPORT", "EXPORT < IMPORT..." or "< IMPORT...".
function read_names(format,    i, first) {
	first = $2 == "<" ? 3 : $3 == "<" ? 4 : 2
	if (first > NF || (first == 2 && NF > 2))
		fail(FNR, "expected NAME, NAME < NAME... or < NAME...")
	if ($2 != "<") {
		if ((class, format, $2) in is_exported)
			fail(FNR, "another property is exported as " $2)
		is_exported[class, format, $2] = 1
		export_name[count, format] = $2
	}
	for (i = first; i <= NF; i++) {
		if ((class, format, $i) in is_imported)
			fail(FNR, "another property is imported from " $i)
		is_imported[class, format, $i] = 1
		if (name[count] in stored)
			imports[format] = imports[format] mapping($i, count)
		else
			aliases[count] = aliases[count] quote($i) ", "
	}
}

function mapping(text, i) {
	return sprintf("\t{%s, &%s[%d]},\n", quote(text), class, i - 1)
}

# The exported names: those of an "order" line, then the others.
function exports(format,    ordered, n, i, at, done, rows) {
	n = split(order[format], ordered, " ")
	for (i = 1; i <= n + count; i++) {
		if (i <= n && !(ordered[i] in index_of))
			fail(class_line, "the order of [" class "] names an unknown property: " ordered[i])
		at = i <= n ? index_of[ordered[i]] : i - n
		if (!(at in done) && (at, format) in export_name)
			rows = rows mapping(export_name[at, format], at)
		done[at] = 1
	}
	return rows
}

# Print an array of mappings; return its initializer for struct catalog_property_class.
function print_mappings(member, format, rows,    array) {
	array = class "_" member "_" format
	gsub(/-/, "_", array)
	printf "static const struct catalog_property_mapping %s[] = {\n%s\t{NULL, NULL},\n};\n", array, rows
	return sprintf("\t\t.%s[%s] = %s,\n", member, constant(format), array)
}

function print_property(i,    is_extra) {
	is_extra = !(name[i] in stored)
	if (type[i] == "")
		fail(line_of[i], name[i] " has no type")
	if (is_extra && type[i] !~ /^(line|term|phrase|url|date|decimal|duration)$/)
		fail(line_of[i], name[i] " is not stored, so it cannot have the type " type[i])
	if (is_extra && (label[i] == "" || class !~ /^(dataset|distribution)$/))
		fail(line_of[i], name[i] " is not stored, so it needs a label and must be in [dataset] or [distribution]")
	printf "\t{%s, %s, %s, %s, %s},\n", quote(name[i]), quote(label[i]),
		is_extra ? "(const char *const[]){" aliases[i] "NULL}" : "NULL",
		constant(type[i]), is_list[i] ? "true" : "false"
}

function end_class(    i, key, members) {
	if (class == "")
		return
	for (key in stored)
		if (!(key in index_of))
			fail(class_line, "[" class "] has no entry for the stored key " key)
	printf "\nstatic const struct catalog_property %s[] = {\n", class
	for (i = 1; i <= count; i++)
		print_property(i)
	print "\t{.name = NULL},\n};"
	for (i = 1; i <= format_count; i++)
		members = members print_mappings("imports", formats[i], imports[formats[i]]) \
			print_mappings("exports", formats[i], exports(formats[i]))
	table = table sprintf("\t[%s] = {\n\t\t.properties = %s,\n%s\t},\n", constant(class), class, members)
	count = 0
	split("", stored); split("", order); split("", index_of); split("", imports)
	split("", export_name); split("", aliases); split("", type); split("", label); split("", seen)
}

BEGIN {
	format_count = split("dcat dcat-us dcat-us-3 ckan", formats, " ")
	for (i = 1; i <= format_count; i++)
		is_format[formats[i]] = 1
	print "/* Generated from catalog/data/properties.txt.  Do not edit. */"
	print "#include \"catalog/model/property.h\""
}

FNR == NR {
	if ($1 == "enum")
		in_types = $2 == "catalog_property_type"
	if (in_types && sub(/,$/, "", $1))
		type_number[$1] = ++type_count
	if ($2 == "CATALOG_PROPERTY_CLASSES")
		last_class = substr($3, 2)
	next
}

NF == 0 || $1 ~ /^#/ { next }
/["\\]/ { fail(FNR, "quotation marks and backslashes are not allowed") }

/^\[[a-z]+\]$/ {
	end_class()
	class = substr($1, 2, length($1) - 2)
	class_line = FNR
	if (!(constant(class) in type_number) || type_number[constant(class)] > type_number[last_class])
		fail(FNR, "unknown class " class "; see catalog/model/property.h")
	next
}

class == "" { fail(FNR, "expected [CLASS]") }

/^stored / && count == 0 {
	for (i = 2; i <= NF; i++)
		stored[$i] = 1
	next
}

/^order / && $2 in is_format {
	for (i = 3; i <= NF; i++)
		order[$2] = order[$2] " " $i
	next
}

/^[A-Za-z][A-Za-z0-9]*[ \t]*$/ {
	if ($1 in index_of)
		fail(FNR, $1 " is already defined on line " line_of[index_of[$1]])
	name[++count] = $1
	index_of[$1] = count
	line_of[count] = FNR
	next
}

!/^[ \t]/ || count == 0 || NF < 2 { fail(FNR, "expected a property name, or an indented attribute and its value") }
seen[count, $1]++ { fail(FNR, name[count] " has a second " $1) }

$1 == "type" {
	is_list[count] = NF == 4 && $2 == "list" && $3 == "of"
	type[count] = $NF
	if ((NF > 2 && !is_list[count]) || !(constant($NF) in type_number))
		fail(FNR, "unknown type; see catalog/model/property.h")
	next
}

$1 == "label" {
	for (i = 2; i <= NF; i++)
		label[count] = label[count] (i > 2 ? " " : "") $i
	next
}

$1 in is_format {
	read_names($1)
	next
}

{ fail(FNR, "unknown attribute " $1 "; expected type, label, dcat, dcat-us, dcat-us-3 or ckan") }

END {
	if (failed)
		exit 1
	end_class()
	printf "\nconst struct catalog_property_class catalog_property_table[CATALOG_PROPERTY_CLASSES] = {\n%s};\n", table
}
