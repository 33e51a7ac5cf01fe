# Make a C string of a style sheet, a script or a drawing: without indentation, empty lines and the comments
# that have lines of their own.
# Consecutive files with the same NAME become one string.  The site's scripts are joined in this way, so their
# imports and exports, which serve the type checker and the unit tests, are removed.
# Usage: awk -f embed.awk NAME=node_embedded_style style.css >>embedded.c
BEGIN { print "/* Made by node/http/page/assets/embed.awk. */\n#include \"node/http/page/assets/embedded.h\"\n" }
FNR == 1 && NAME != last {
	last = NAME
	if (open)
		print ";"
	printf "const char %s[] =", NAME
	open = 1
}
{
	sub(/^[ \t]+/, "")
	if (in_comment || /^\/\*/) {
		in_comment = !/\*\/[ \t]*$/
		next
	}
	if ($0 == "" || /^\/\//)
		next
	if (NAME ~ /^node_embedded_/) {
		if (/^import /)
			next
		sub(/^export /, "")
	}
	if (NAME ~ /style/) { # spaces that mean nothing
		gsub(/ \{ /, "{")
		gsub(/ \{$/, "{")
		gsub(/; \}/, "}")
		gsub(/; /, ";")
		gsub(/: /, ":")
		gsub(/, /, ",")
		gsub(/ > /, ">")
	} else { # the types of expressions
		gsub(/\/\*\* @type [^*]*\*\/ /, "")
	}
	gsub(/\\/, "&&") # as awks differ in what "\\\\" puts there
	gsub(/"/, "\\\"")
	printf "\n\t\"%s%s\"", $0, NAME ~ /style/ && /[{},;]$/ ? "" : "\\n"
}
END {
	if (open)
		print ";"
}
