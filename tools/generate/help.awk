# Compile help files to a C header.  tools/command/help/README.md describes the syntax.
# Usage: awk -v output=commands|handlers|settings -f help.awk FILE...

function fail(place, message) {
	print place ": " message >"/dev/stderr"
	exit 1
}

function quote(text,    result, i, c) {
	if (text == "")
		return "NULL"
	for (i = 1; i <= length(text); i++) {
		c = substr(text, i, 1)
		result = result (c == "\n" ? "\\n" : c == "\\" || c == "\"" || c == "?" ? "\\" c : c)
	}
	return "\"" result "\""
}

function quote_or_empty(text) {
	return text == "" ? "\"\"" : quote(text)
}

function constant(word) {
	gsub(/-/, "_", word)
	return toupper(word)
}

function limited(place, text, limit, name) {
	if (length(text) > limit)
		fail(place, name " has " length(text) " characters (limit " limit ")")
	return text
}

# Set a field that a page has only once.
function set(name, value) {
	if ((page, name) in field)
		fail(here, "duplicate " name)
	field[page, name] = value
	place_of[page, name] = here
}

function add_paragraph(kind, term, text) {
	paragraphs[page, part] = paragraphs[page, part] \
		"\t\t\t{TOOLS_PARAGRAPH_" kind ", " quote(term) ", " quote(text) "},\n"
}

# Give the indented lines that were read to the keyword above them.
function end_paragraph(    copy) {
	if (text == "")
		return
	copy = text
	if (!is_literal && gsub(/`/, "", copy) % 2 != 0)
		fail(text_place, "unbalanced backquotes")
	if (target == "body" && paragraphs[page, part] == "" && part == "description" && !is_literal)
		limited(text_place, text, 320, "the first paragraph")
	if (target == "body")
		add_paragraph(is_literal ? "LITERAL" : "TEXT", "", text)
	else if (target == "" || is_literal)
		fail(text_place, "unexpected text")
	else if (target == "item")
		add_paragraph("ITEM", term, text)
	else if (target == "example")
		field[page, "example text"] = text
	else if (target == "exit")
		exit_rows = exit_rows "\t{TOOLS_EXIT_" constant(term) ", " quote(term) ", " quote(text) "},\n"
	else if (brief[option] == "")
		brief[option] = limited(text_place, text, 144, "the first paragraph of an option")
	else
		details[option] = details[option] (details[option] == "" ? "" : "\n") text
	target = target == "item" ? "body" : target == "example" || target == "exit" ? "" : target
	text = needs_text = ""
}

function read_text(line,    literal) {
	literal = line ~ /^\t\t/
	if (literal != is_literal)
		end_paragraph()
	is_literal = literal
	if (text == "")
		text_place = here
	text = text (text == "" ? "" : literal ? "\n" : " ") substr(line, literal ? 3 : 2)
}

function expect_text(name) {
	target = name
	needs_text = here
}

function end_block() {
	end_paragraph()
	if (needs_text != "")
		fail(needs_text, "expected indented text below this line")
	target = ""
}

function begin_page(keyword, rest) {
	if (page != "" || !match(rest, /^[a-z]+( [a-z]+)?/))
		fail(here, "expected one \"" keyword " NAME [ARGUMENTS]\" at the start of the file")
	page = substr(rest, 1, RLENGTH)
	set("kind", keyword)
	set("arguments", substr(rest, RLENGTH + 2))
	file_of[page] = page
	gsub(/ /, "-", file_of[page])
	if (here !~ "(^|/)" file_of[page] "\\.txt:")
		fail(here, "the file must be named " file_of[page] ".txt")
	pages[++page_count] = page
}

function add_option(name, value) {
	if (name !~ /^[a-z][a-z-]*$/)
		fail(here, "expected \"option --NAME [VALUE]\" or \"setting NAME VALUE\"")
	if ((page, name) in option_place)
		fail(here, name " is already defined at " option_place[page, name])
	option_place[page, name] = here
	option = page SUBSEP (++option_count[page])
	option_name[option] = name
	option_value[option] = value
	expect_text("option")
}

function read_keyword(line, folder,    word, count, keyword, rest) {
	count = split(line, word, " ")
	keyword = word[1]
	rest = substr(line, length(keyword) + 2)
	if (keyword == "choices" || keyword == "default") {
		if (target != "option" || rest == "")
			fail(here, "expected \"" keyword " VALUE\" below an option or setting")
		attribute[option, keyword] = attribute[option, keyword] " " rest
		return
	}
	end_block()
	if (keyword == "command" || keyword == "program")
		begin_page(keyword, rest)
	else if (keyword == "setting" && count == 3 && output == "settings")
		add_option(word[2], word[3])
	else if (page == "")
		fail(here, "expected " (output == "settings" ? "\"setting NAME VALUE\"" : "\"command NAME\""))
	else if (keyword == "option" && count <= 3)
		add_option(word[2] ~ /^--/ ? substr(word[2], 3) : "", word[3])
	else if (keyword == "facets" && count == 1)
		option_count[page]++ # a row without a name
	else if (keyword == "include" && count == 2)
		read_file(folder "shared/" word[2] ".txt", here)
	else if (keyword == "description" || (keyword == "section" && count > 1)) {
		part = keyword
		if (rest != "")
			add_paragraph(keyword == "section" ? "HEADING" : "SUBHEADING", "", rest)
		expect_text("body")
	} else if ((keyword == "item" && count > 1 && part != "") || (keyword == "exit" && count == 2)) {
		term = rest
		is_exit[keyword, term] = 1
		expect_text(keyword)
	} else if (keyword == "heading" && count > 1)
		group_number[rest] = ++group_count
	else if (keyword == "example" && count > 1) {
		set(keyword, limited(here, rest, 72, "the example"))
		expect_text(keyword)
	} else if (keyword == "summary" && count > 1)
		set(keyword, limited(here, rest, 60, "the summary"))
	else if (line ~ /^(group [A-Z].* [0-9]+|handler [^ ]+\.h [a-z_]+|max-arguments [0-9]+|(exits|see) .+)$/)
		set(keyword, rest)
	else
		fail(here, "invalid line; see tools/command/help/README.md")
}

function read_file(path, caller,    line, number, status, folder) {
	if (path in is_open)
		fail(caller, path " includes itself")
	is_open[path] = 1
	folder = path
	sub(/(shared\/)?[^\/]*$/, "", folder)
	while ((status = (getline line <path)) > 0) {
		here = path ":" ++number
		if (line ~ /^[ \t]*$/)
			end_paragraph()
		else if (line ~ /^\t/)
			read_text(line)
		else if (line ~ /^ /)
			fail(here, "indent with tabs")
		else if (line !~ /^#/) {
			if (line ~ /^item / && target == "body")
				needs_text = "" # a list may follow its heading directly
			read_keyword(line, folder)
		}
	}
	if (status < 0)
		fail(caller, "cannot read " path)
	close(path)
	delete is_open[path]
	end_block()
}

# Check the references of a page, and compute its position in the overview.
function check_page(page,    required, word, i, group) {
	split("summary example" (field[page, "kind"] == "command" ? " group handler" : ""), required, " ")
	for (i in required)
		if (!((page, required[i]) in field))
			fail(place_of[page, "kind"], page " has no " required[i])
	if (paragraphs[page, "description"] !~ /^\t*\{TOOLS_PARAGRAPH_TEXT/)
		fail(place_of[page, "kind"], page " needs a description that starts with a paragraph")
	for (i = split(field[page, "exits"], word, " "); i > 0; i--)
		if (!(("exit", word[i]) in is_exit))
			fail(place_of[page, "exits"], "unknown exit status " word[i])
	for (i = split(field[page, "see"], word, ", "); i > 0; i--)
		if (!(word[i] in file_of) || field[word[i], "kind"] != "command")
			fail(place_of[page, "see"], "unknown command " word[i])
	if (field[page, "kind"] != "command")
		return
	group = field[page, "group"]
	match(group, / [0-9]+$/)
	group_of[page] = substr(group, 1, RSTART - 1)
	if (!(group_of[page] in group_number))
		fail(place_of[page, "group"], "fedcat.txt has no heading " group_of[page])
	position[page] = sprintf("%05d %05d %s", group_number[group_of[page]], substr(group, RSTART), page)
	for (i = ++command_count; i > 1 && position[commands[i - 1]] > position[page]; i--)
		commands[i] = commands[i - 1]
	commands[i] = page
}

function print_options(page,    i, key, choices) {
	print "\t\t.options = (const struct tools_option[]){"
	for (i = 1; i <= option_count[page]; i++) {
		key = page SUBSEP i
		choices = quote(substr(attribute[key, "choices"], 2))
		sub(/@formats"$/, "\" CATALOG_READER_GENERATED_NAMES", choices)
		if (option_name[key] == "")
			print "\t\t\tCATALOG_INDEX_FACETS(FACET_OPTION)"
		else
			printf "\t\t\t{%s, %s, %s, %s, %s},\n", quote(option_name[key]), quote(option_value[key]),
				quote(brief[key]), choices, quote(details[key])
	}
	print "\t\t\t{0},\n\t\t},"
}

function print_page(page,    arguments, most, word, count, i, exits, related) {
	arguments = field[page, "arguments"]
	most = field[page, "max-arguments"]
	if (most == "")
		most = arguments ~ /\.\.\./ ? "SIZE_MAX" : split(arguments, word, " ")
	for (i = split(field[page, "exits"], word, " "); i > 0; i--)
		exits = "TOOLS_EXIT_" constant(word[i]) ", " exits
	count = split(field[page, "see"], word, ", ")
	for (i = 1; i <= count; i++)
		related = related quote(word[i]) ", "
	printf "\t{\n\t\t.name = %s,\n\t\t.group = %s,\n", quote(page), quote(group_of[page])
	printf "\t\t.arguments = %s,\n", quote_or_empty(arguments)
	printf "\t\t.argument_least = %d,\n", arguments != "" && arguments !~ /^\[.*\]$/
	printf "\t\t.argument_most = %s,\n\t\t.sentence = %s,\n", most, quote(field[page, "summary"])
	printf "\t\t.example = %s,\n", quote(field[page, "example"])
	printf "\t\t.example_text = %s,\n", quote(field[page, "example text"])
	printf "\t\t.exits = (const enum tools_exit[]){%sTOOLS_EXIT_OK},\n", exits
	printf "\t\t.related = (const char *const[]){%sNULL},\n", related
	print "\t\t.description = (const struct tools_paragraph[]){\n" paragraphs[page, "description"] "\t\t\t{0},\n\t\t},"
	print "\t\t.sections = (const struct tools_paragraph[]){\n" paragraphs[page, "section"] "\t\t\t{0},\n\t\t},"
	print_options(page)
	print "\t}"
}

function print_commands(    i) {
	print "static const struct tools_exit_row exits[] = {\n" exit_rows "};"
	for (i = 1; i <= page_count; i++) {
		if (field[pages[i], "kind"] != "program")
			continue
		print "const struct tools_command tools_command_" pages[i] " ="
		print_page(pages[i])
		print ";"
	}
	print "static const struct tools_command commands[] = {"
	for (i = 1; i <= command_count; i++) {
		print_page(commands[i])
		print ","
	}
	print "};"
}

# With "#line", the compiler reports an unknown header or function at its place in the help file.
function print_handlers(    i, word, place, mark, rows) {
	for (i = 1; i <= command_count; i++) {
		split(field[commands[i], "handler"], word, " ")
		place = place_of[commands[i], "handler"]
		match(place, /:[0-9]+$/)
		mark = "#line " substr(place, RSTART + 1) " " quote(substr(place, 1, RSTART - 1))
		print mark "\n#include " quote(word[1])
		rows = rows mark "\n\t" word[2] ",\n"
	}
	print "static int (*const handlers[])(const struct tools_call *call) = {\n" rows "};"
}

function print_settings(    i, key, rows) {
	print "enum setting {"
	for (i = 1; i <= option_count[""]; i++) {
		key = "" SUBSEP i
		print "\tSETTING_" constant(option_name[key]) ","
		rows = rows "\t{" quote(option_name[key]) ", " quote(option_value[key]) ", " \
			quote_or_empty(substr(attribute[key, "default"], 2)) ", " \
			quote(brief[key]) ", " quote(details[key]) "},\n"
	}
	print "\tSETTING_COUNT\n};"
	print "const struct node_config_setting node_config_table_rows[] = {\n" rows "};"
}

BEGIN {
	for (argument = 1; argument < ARGC; argument++) {
		page = part = ""
		read_file(ARGV[argument], "help.awk")
	}
	for (argument = 1; argument <= page_count; argument++)
		check_page(pages[argument])
	print "/* Generated by tools/generate/help.awk.  Do not edit. */"
	if (output == "commands")
		print_commands()
	else if (output == "handlers")
		print_handlers()
	else
		print_settings()
}
