# CSL-JSON, as Zotero, Mendeley and the DOI services write it.  Only datasets are read.
#
# detect 190: issued.date-parts|author.family type

def record:
  select(text("type") == "dataset")
  | when(has("DOI"); .page_of_doi = .DOI)
  | set_list("author"; .author | items | when(text("literal") != ""; .name = .literal | del(.literal)));

# {"date-parts": [[2020, 3, 4]]}, whose numbers may be strings.
def csl_date:
  ([member("date-parts") | first_child | children][:3]
   | map(scalar)
   | leading(. != null and utf8bytelength <= 4)
   | map(when(utf8bytelength == 1; "0" + .))
   | join("-")) as $date
  | if $date != "" then $date else member("raw") end;

def fields: [
  ["DOI", "identifier"],
  ["id", "identifier"],
  ["title", "title"],
  ["abstract", "description"],
  ["author", "creator"],
  ["publisher", "publisher.name"],
  ["issued", "issued", "csl_date"],
  ["version", "version"],
  ["keyword", "keyword"],
  ["categories", "keyword"],
  ["license", "license"],
  ["copyright", "license"],
  ["URL", "landingPage"],
  ["page_of_doi", "landingPage", "doi"],
  {drop: ["page_of_doi", "type", "accessed", "source"]}
];
