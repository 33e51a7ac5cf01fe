# CITATION.cff, version 1.2 of the Citation File Format.  The reader has converted its YAML to JSON.
#
# detect 250: cff-version type=dataset

# "de Vries, Ann", if the parts of the name are given.
def with_name:
  text("name-particle") as $particle
  | ([text("family-names", "given-names")] | join_texts(", ")) as $name
  | when(type == "object" and $name != "";
         .name = ([$particle, $name] | join_texts(" "))
         | del(.["name-particle", "family-names", "given-names"]));

def with_name_type: when(first_text("family-names", "given-names") != ""; .nameType = "Personal");

def record:
  when(has("doi"); .page = .doi)
  | set_list("authors"; .authors | children | with_name_type | with_name)
  | set_list("contact"; .contact | children | with_name);

def person: [["name", "name"], ["orcid", "id"], ["email", "email"], ["website", "url"]];
def contact: [["name", "fn"], ["email", "hasEmail"], ["website", "hasURL"], ["tel", "phone"]];

def fields: [
  ["doi", "identifier"],
  ["title", "title"],
  ["abstract", "description"],
  ["authors", "creator", person],
  ["contact", "contactPoint", contact],
  ["date-released", "issued"],
  ["version", "version"],
  ["license-url", "license"],
  ["license", "license"],
  ["keywords", "keyword"],
  ["url", "landingPage"],
  ["page", "landingPage", "doi"],
  ["repository", "references"],
  ["repository-artifact", "references"],
  ["repository-code", "references"],
  {drop: ["cff-version", "message", "page", "type"]}
];
