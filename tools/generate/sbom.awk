# Write an SPDX 2.3 document from sbom.txt, NOTICE and the facts that tools/generate/sbom collects.

function fail(message) {
	print "sbom: " message >"/dev/stderr"
	exit 1
}

function quote(text,    i, c, quoted) {
	for (i = 1; i <= length(text); i++) {
		c = substr(text, i, 1)
		quoted = quoted (c == "\\" || c == "\"" ? "\\" c : c < " " ? " " : c)
	}
	return "\"" quoted "\""
}

# A member of a package, unless its value is empty.
function member(name, value) {
	return value == "" ? "" : ",\n      \"" name "\": " quote(value)
}

function identifier(name) {
	gsub(/\+/, "p", name)
	gsub(/[^A-Za-z0-9.]/, "-", name)
	return "SPDXRef-" name
}

function purl(locator) {
	gsub(/\+/, "%2B", locator)
	return ",\n      \"externalRefs\": [{\"referenceCategory\": \"PACKAGE-MANAGER\", \"referenceType\": \"purl\", " \
	       "\"referenceLocator\": " quote("pkg:" locator) "}]"
}

function add_package(id, name, purpose, licence, members) {
	packages = packages (packages == "" ? "" : ",\n") "    {\n      \"SPDXID\": " quote(id) member("name", name) \
		   member("primaryPackagePurpose", purpose) member("downloadLocation", "NOASSERTION") \
		   ",\n      \"filesAnalyzed\": false" member("licenseConcluded", "NOASSERTION") \
		   member("licenseDeclared", licence == "" ? "NOASSERTION" : licence) members "\n    }"
}

function relate(from, type, to) {
	if ((from, to) in related)
		return
	related[from, to]
	relationships = relationships (relationships == "" ? "" : ",\n") "    {\"spdxElementId\": " quote(from) \
			", \"relationshipType\": " quote(type) ", \"relatedSpdxElement\": " quote(to) "}"
}

function without_usr(path) {
	sub(/^\/usr/, "", path)
	return path
}

function library_licence(file) {
	sub(/^lib/, "", file)
	sub(/(\.|-[0-9]).*/, "", file)
	return licences[file]
}

function add_debian_package(id, key, licence,    field, prefix) {
	split(installed[key], field, "\t")
	for (prefix in earlier)
		if (index(field[6] " " field[7], prefix) == 1)
			licence = earlier[prefix]
	add_package(id, field[3], "LIBRARY", licence, member("versionInfo", field[4]) \
		    member("supplier", vendor == "" ? "" : "Organization: " vendor) member("homepage", field[8]) \
		    member("sourceInfo", "built package from: " field[6] " " field[7]) \
		    member("licenseComments", "For details, see /usr/share/doc/" field[3] "/copyright.") \
		    purl("deb/" distribution "/" field[3] "@" field[4] "?arch=" field[5] \
			 (release == "" ? "" : "&distro=" distribution "-" release) "&upstream=" field[6]))
}

# Add the library's package, or else its file, unless that has been done.  Returns the identifier.
function add_library(path,    file, key, id) {
	file = path
	sub(/.*\//, "", file)
	key = owners[without_usr(path)]
	id = identifier("library-" (key in installed ? key : file))
	if (id in added)
		return id
	added[id]
	if (key in installed)
		add_debian_package(id, key, library_licence(file))
	else
		add_package(id, file, "LIBRARY", library_licence(file), \
			    ",\n      \"checksums\": [{\"algorithm\": \"SHA256\", \"checksumValue\": " \
			    quote(checksums[path]) "}]" purl("generic/" file "?checksum=sha256:" checksums[path]))
	return id
}

function add_data(paragraph,    i, id, field) {
	for (i = 1; i <= data_count && !index(paragraph, data_names[i]); i++)
		continue
	if (i > data_count)
		fail("sbom.txt has no line for this paragraph of NOTICE: " paragraph)
	if (split(data_lines[i], field, / \| /) < 6)
		fail("sbom.txt gives no supplier or version for " data_names[i])
	if (field[6] == "own") {
		field[6] = "fedcat-" version
		field[7] = "The supplier's release is not known.  The version identifies the excerpt that fedcat contains."
	}
	id = identifier("data-" data_names[i])
	add_package(id, data_names[i], "OTHER", field[3], member("versionInfo", field[6]) \
		    member("supplier", "Organization: " field[5]) member("homepage", field[4]) member("comment", field[7]) \
		    ",\n      \"attributionTexts\": [" quote(paragraph) "]")
	relate(ROOT, "CONTAINS", id)
}

function add_own(id, name, members) {
	add_package(id, name, "APPLICATION", "Apache-2.0", member("versionInfo", version) \
		    member("supplier", "Organization: The fedcat contributors") members)
}

BEGIN {
	FS = "\t"
	ROOT = "SPDXRef-fedcat"
	distribution = "debian"
}

part == "licences" && split($0, cell, / \| /) >= 3 {
	if (cell[1] == "library")
		for (n = split(cell[2], names, " "); n > 0; n--)
			licences[names[n]] = cell[3]
	if (cell[1] == "earlier")
		earlier[cell[2]] = cell[3]
	if (cell[1] == "data") {
		data_names[++data_count] = cell[2]
		data_lines[data_count] = $0
	}
}

# The title of NOTICE is paragraph 0.
part == "notice" && $0 == "" { is_between = 1 }
part == "notice" && $0 != "" {
	paragraph_count += is_between
	paragraphs[paragraph_count] = (is_between ? "" : paragraphs[paragraph_count] " ") $0
	is_between = 0
}

part != "facts" { next }
$1 == "version" { version = $2; build = $3 }
$1 == "created" { created = $2 }
$1 == "system" && $2 != "" { distribution = $2; release = $3; vendor = $4 }
$1 == "owner" { owners[without_usr($2)] = $3 }
$1 == "checksum" { checksums[$3] = $2 }
$1 == "package" { installed[$2] = $0 }
$1 == "use" { users[++use_count] = $2; used[use_count] = $3 }

END {
	if (version == "" || created == "")
		fail("the version of the programs or the time is unknown")
	add_own(ROOT, "fedcat", member("sourceInfo", build == "" ? "" : "build " build) purl("generic/fedcat@" version))
	relate("SPDXRef-DOCUMENT", "DESCRIBES", ROOT)
	for (u = 1; u <= use_count; u++) {
		program = identifier("program-" users[u])
		if (users[u] != users[u - 1])
			add_own(program, "bin/" users[u], "")
		relate(ROOT, "CONTAINS", program)
		relate(program, "DYNAMIC_LINK", add_library(used[u]))
	}
	for (p = 1; p <= paragraph_count; p++)
		add_data(paragraphs[p])
	print "{\n  \"spdxVersion\": \"SPDX-2.3\",\n  \"dataLicense\": \"CC0-1.0\",\n  \"SPDXID\": \"SPDXRef-DOCUMENT\","
	print "  \"name\": " quote("fedcat-" version) ","
	print "  \"documentNamespace\": " quote("https://spdx.org/spdxdocs/fedcat-" version "-" digest) ","
	print "  \"creationInfo\": {\"created\": " quote(created) ", \"creators\": [" quote("Tool: fedcat-sbom-" version) "]},"
	print "  \"packages\": [\n" packages "\n  ],\n  \"relationships\": [\n" relationships "\n  ]\n}"
}
